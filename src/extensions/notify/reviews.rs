//! Reminds the author of a decision to report on its effect, once, when the report is due.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use aegis_answers::events::EventDetails;
use aegis_answers::outcomes::PROPOSALS_MAX;
use aegis_answers::proposals::{Proposal, ProposalQuery};
use aegis_answers::{PAGE_ITEMS_MAX, plain, quoted};
use aegis_client::follow::{self, EventFollower, FollowedEvent};
use aegis_client::{Client, until_answered};
use aegis_crypto::Hasher;
use aegis_files::state;
use aegis_ledger::{EventPosition, Outcome, Status};
use aegis_probes::WatchedTask;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::addresses::{Address, AddressBook};
use crate::cluster::NotifyingCluster;
use crate::config::NotifyConfig;
use crate::error::NotifyError;
use crate::events;
use crate::notes::Notes;
use crate::notice::Notice;
use crate::schedule::{Retries, Schedule};
use crate::voters::read_vote;

/// The position among the events is saved at the latest after this many events.
const OTHERS_MAX: u32 = 1_000;

/// The state that the notifier keeps across restarts. It contains no texts, which may be erased later.
#[derive(Default, Serialize, Deserialize)]
struct AwaitedReports {
    /// The position of the next event.
    next: Option<EventPosition>,
    /// The decisions that wait for a report, each with the numbers of the addresses that have got the reminder.
    reminded: BTreeMap<String, BTreeSet<usize>>,
}

pub(crate) struct ReportReminder {
    addresses: AddressBook,
    cluster: NotifyingCluster,
    file: PathBuf,
    reports: AwaitedReports,
    retries: Retries,
}

impl ReportReminder {
    pub(crate) fn open(
        config: &NotifyConfig,
        cluster: NotifyingCluster,
        task: WatchedTask,
    ) -> Result<Self, NotifyError> {
        let file = config.dir.join("reports.json");
        let reports: Option<AwaitedReports> = state::read_json(&file)?;
        Ok(Self {
            addresses: Address::book(config, config.people())?,
            cluster,
            file,
            reports: reports.unwrap_or_default(),
            retries: Retries::new(task),
        })
    }

    /// Sends the reminders, until the process ends.
    pub(crate) async fn run(mut self, client: &Client, notes: &Notes) -> Result<(), NotifyError> {
        let from = match self.reports.next {
            Some(next) => next,
            None => self.begin(client).await?,
        };
        let mut follower = EventFollower::new(client, from);
        let mut schedule = Schedule::new(self.reports.reminded.keys().cloned());
        let mut others = 0;
        loop {
            tokio::select! {
                event = follower.next() => {
                    let id = self.concerned(client, &event?).await?;
                    others += 1;
                    if id.is_some() || others >= OTHERS_MAX {
                        self.reports.next = Some(follower.place());
                        self.keep()?;
                        others = 0;
                    }
                    if let Some(id) = id {
                        schedule.set(id, Some(Timestamp::now()));
                    }
                }
                id = schedule.next() => {
                    let again = self.remind(client, &id, notes).await?;
                    schedule.set(id, again);
                }
            }
        }
    }

    /// Finds the decisions from before the first start, among the newest proposals. Returns the position of the next
    /// event, which is read first so that no decision is missed.
    async fn begin(&mut self, client: &Client) -> Result<EventPosition, NotifyError> {
        let from = until_answered(|| follow::now(client)).await?;
        let (mut cursor, mut read) = (None, 0);
        while read < PROPOSALS_MAX {
            let list = ProposalQuery::default().target(PAGE_ITEMS_MAX).with_some("cursor", cursor);
            let page = until_answered(|| client.read(&list)).await?.value;
            for proposal in &page.proposals {
                self.watch(proposal);
            }
            read += page.proposals.len();
            cursor = page.next_cursor;
            if cursor.is_none() {
                break;
            }
        }
        self.reports.next = Some(from);
        self.keep()?;
        Ok(from)
    }

    /// Remembers a proposal if its author will need a reminder.
    fn watch(&mut self, proposal: &Proposal) {
        if proposal.plans_report() && self.addresses.contains_key(&proposal.author.to_string()) {
            let id = proposal.proposal_id.to_string();
            self.reports.reminded.entry(id).or_default();
        }
    }

    /// Returns the id of a decision that waits for a report, if an event has changed it.
    async fn concerned(&mut self, client: &Client, event: &FollowedEvent) -> Result<Option<String>, NotifyError> {
        let id = match events::details(event) {
            Ok(EventDetails::ProposalUpdated { proposal_id, .. }) => proposal_id.to_string(),
            Ok(EventDetails::ConsensusReached { proposal_id, outcome, .. }) if outcome == Outcome::Approved => {
                let id = proposal_id.to_string();
                if let Some(vote) = until_answered(|| read_vote(client, &id)).await? {
                    self.watch(&vote.0);
                }
                id
            }
            _ => return Ok(None),
        };
        Ok(self.reports.reminded.contains_key(&id).then_some(id))
    }

    /// Sends the reminders for a decision if they are due. Returns the time of the next check, or `None` if only an
    /// event can change anything.
    async fn remind(&mut self, client: &Client, id: &str, notes: &Notes) -> Result<Option<Timestamp>, NotifyError> {
        let vote = until_answered(|| read_vote(client, id)).await?;
        let Some(decision) = vote.map(|vote| vote.0).filter(|it| it.plans_report()) else {
            self.retries.forget(id);
            self.reports.reminded.remove(id);
            return self.keep().map(|()| None);
        };
        match decision.report_due_at().map(|due_at| due_at.timestamp()) {
            Some(due_at) if due_at <= Timestamp::now() => self.send(&decision, notes).await,
            due_at => Ok(due_at),
        }
    }

    /// Sends the reminder to the author's addresses that lack it. Returns when to try again if one has failed.
    async fn send(&mut self, decision: &Proposal, notes: &Notes) -> Result<Option<Timestamp>, NotifyError> {
        let (id, author) = (decision.proposal_id.to_string(), decision.author.to_string());
        let notice = notice(decision, &self.cluster);
        let addresses = self.addresses.get(&author).cloned().unwrap_or_default();
        let mut next_attempts = Vec::new();
        for (number, address) in addresses.iter().enumerate() {
            let reminded = self.reports.reminded.entry(id.clone()).or_default();
            if reminded.contains(&number) {
                continue;
            }
            let message = (id.clone(), number.to_string());
            let message_id = Hasher::tagged("aegis/report-reminder/1")
                .digest(&self.cluster.id)
                .bytes(id.as_bytes())
                .bytes(message.1.as_bytes())
                .finish();
            match address.send(&notice, &message_id, None).await {
                Ok(_) => {
                    reminded.insert(number);
                    self.keep()?;
                }
                Err(error) => {
                    let pause = self.retries.fail(message, &error);
                    let again = pause.as_secs();
                    let note =
                        format!("{id}: cannot remind {author} of the report: {error}; next attempt in {again} s");
                    notes.say(note).await?;
                    next_attempts.push(Timestamp::now() + pause);
                }
            }
        }
        Ok(next_attempts.into_iter().min())
    }

    fn keep(&self) -> Result<(), NotifyError> {
        Ok(state::write_json(&self.file, &self.reports)?)
    }
}

fn notice(decision: &Proposal, cluster: &NotifyingCluster) -> Notice {
    let id = decision.proposal_id;
    let subject = format!("[{}] Your report on {id} is due", plain(&cluster.name));
    let mut text = format!("You proposed: {}", plain(&decision.title));
    if let Some(expected) = decision.review().expect {
        text = format!("{text}\nYou expected: {}", plain(&expected));
    }
    let signer = format!("--agent {} --key FILE", quoted(&decision.author.to_string()));
    let first = if decision.status == Status::Implementation {
        format!("Once it is carried out, record that:\n  aegis proposal execute {id} {signer}\n")
    } else {
        String::new()
    };
    let answer = format!(
        "{first}Report whether it had the intended effect, and add --ineffective if it had not:\n  \
         aegis proposal report {id} 'What happened' {signer}"
    );
    Notice::new(&subject, &text, &answer).linked(cluster.page(&format!("{id}/report")))
}
