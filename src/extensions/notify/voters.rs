//! Reminds people to vote, once before the end of each round.
//!
//! If a secret vote is repeated, they are told at once. People who have voted or delegated their vote are not reminded. Each message is sent in its own task, so a slow
//! chat delays nobody else.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::Arc;

use aegis_answers::events::EventDetails;
use aegis_answers::proposals::{Proposal, ProposalCore, ProposalQuery, SecretRoundStage};
use aegis_answers::{Time, plain};
use aegis_client::follow::{self, EventFollower, FollowedEvent};
use aegis_client::{Client, ClientError, until_answered};
use aegis_crypto::Hasher;
use aegis_explain::repeated_round;
use aegis_explain::standing::early_end;
use aegis_explain::time::{local, numeric};
use aegis_files::state;
use aegis_language::{Text, t};
use aegis_ledger::{AgentId, ProposalType, Status};
use aegis_probes::WatchedTask;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, Timestamp};
use tokio::task::JoinSet;

use crate::addresses::Address;
use crate::cluster::NotifyingCluster;
use crate::config::NotifyConfig;
use crate::error::NotifyError;
use crate::events;
use crate::notes::Notes;
use crate::notice::Notice;
use crate::outbound::DeliveryError;
use crate::schedule::{AddressedMessage, PAUSES, Retries, Schedule};

/// The most messages that are sent at the same time.
const SENDING_MAX: usize = 16;

/// The messages that were sent about each open vote. Each is named after its round, the voter and the number of the
/// address, like `1 alice 0`.
type SentReminders = BTreeMap<String, BTreeSet<String>>;

/// A proposal that people may be reminded of.
#[derive(Clone, Debug)]
pub(crate) struct RemindedVote(pub(crate) Proposal);

impl RemindedVote {
    /// Why people who have voted in a secret vote must vote again.
    pub(crate) fn repeated(&self) -> Option<Text> {
        let round = self.0.state.secret_round.as_ref()?;
        repeated_round(round).map(Text::sentence)
    }

    /// The time when voting ends; `None` if nobody can vote now. It is also `None` for approvals, whose approvers get
    /// other messages.
    pub(crate) fn until(&self, now: Timestamp) -> Option<Timestamp> {
        let is_open = self.0.status == Status::Voting && self.0.r#type != ProposalType::Approval;
        let deadline = self.0.state.voting_deadline.map(Time::timestamp);
        deadline.filter(|until| is_open && *until > now)
    }

    /// The time of the reminder: `before` is how long before the end of voting it is sent, but never in the first half
    /// of the voting period, unless the vote is repeated.
    pub(crate) fn remind_at(&self, until: Timestamp, before: SignedDuration) -> Timestamp {
        let opened_at = self.0.state.voting_opened_at.map_or(until, Time::timestamp);
        if self.repeated().is_some() {
            return opened_at;
        }
        let half = until.duration_since(opened_at) / 2;
        until - before.min(half)
    }

    /// Says how long people can vote.
    pub(crate) fn time_to_vote(&self, until: Timestamp) -> Text {
        let end = t!("letter-you-can-vote-until", until = local_time(until));
        Text::paragraph([Some(end), early_end(&self.0)])
    }

    fn notice(&self, until: Timestamp, cluster: &NotifyingCluster) -> Notice {
        let ProposalCore { proposal_id: id, title, description, author, .. } = &self.0.core;
        let subject = format!("[{}] Your vote on {id} is missing", plain(&cluster.name));
        // Without a description by the author, `aegis propose` repeats the title as the description.
        let more = Some(description).filter(|more| *more != title);
        let words: Vec<_> = [Some(title), more].into_iter().flatten().map(String::as_str).collect();
        let words: Vec<_> = words.join("\n\n").lines().map(plain).collect();
        let text = format!("{author} has proposed this:\n\n{}\n", words.join("\n").trim());
        let repeated = self.repeated().map(|why| format!("{why}\n"));
        let answer = format!(
            "{}{}\nRead it, and see how to vote: aegis proposal show {id}",
            repeated.unwrap_or_default(),
            self.time_to_vote(until)
        );
        Notice::new(&subject, &text, &answer).linked(cluster.page_of(id.0))
    }
}

/// Writes a time in the notifier's time zone, and names the zone.
pub(crate) fn local_time(time: Timestamp) -> Text {
    Text::english_or(local(time), numeric(&time.to_zoned_datetime(TimeZone::system())))
}

/// Returns the id of the proposal on which voting has opened, if an event says so.
pub(crate) fn opened(told: &FollowedEvent) -> Option<String> {
    let (id, status) = match events::details(told).ok()? {
        EventDetails::ProposalCreated { proposal } => (proposal.proposal_id, proposal.status),
        EventDetails::ProposalUpdated { proposal_id, status, .. } => (proposal_id, status),
        _ => return None,
    };
    (status == Status::Voting).then(|| id.to_string())
}

/// The result of sending a message.
struct SentReminder {
    message: AddressedMessage,
    result: Result<String, DeliveryError>,
}

/// Reminds voters, and keeps track of the messages that were sent.
pub(crate) struct VoteReminder {
    addresses: Vec<(AgentId, Vec<Arc<Address>>)>,
    before: SignedDuration,
    cluster: NotifyingCluster,
    file: PathBuf,
    reminded: SentReminders,
    retries: Retries,
    sending: BTreeSet<AddressedMessage>,
    tasks: JoinSet<SentReminder>,
}

impl VoteReminder {
    pub(crate) fn open(
        config: &NotifyConfig,
        cluster: NotifyingCluster,
        task: WatchedTask,
    ) -> Result<Self, NotifyError> {
        let file = config.dir.join("votes.json");
        let reminded: Option<SentReminders> = state::read_json(&file)?;
        let mut book = Address::book(config, &config.voter)?;
        let addresses = config.voter.iter().filter_map(|it| Some((it.agent.clone(), book.remove(it.agent.as_str())?)));
        Ok(Self {
            addresses: addresses.collect(),
            before: config.reminders.before(),
            cluster,
            file,
            reminded: reminded.unwrap_or_default(),
            retries: Retries::new(task),
            sending: BTreeSet::new(),
            tasks: JoinSet::new(),
        })
    }

    /// Sends the reminders for all votes, until the process ends.
    pub(crate) async fn run(mut self, client: &Client, notes: &Notes) -> Result<(), NotifyError> {
        // The position in the events is read before the list, so that no vote that opens in between is missed.
        let from = until_answered(|| follow::now(client)).await?;
        let mut follower = EventFollower::new(client, from);
        let query = ProposalQuery::of_status(Status::Voting);
        let open = until_answered(|| client.all_proposals(&query)).await?;
        let open = open.iter().map(|vote| vote.proposal_id.to_string());
        let mut schedule = Schedule::new(open.chain(self.reminded.keys().cloned()));
        loop {
            tokio::select! {
                told = follower.next() => {
                    if let Some(id) = opened(&told?) {
                        schedule.set(id, Some(Timestamp::now()));
                    }
                }
                Some(sent) = self.tasks.join_next() => {
                    let sent = sent.map_err(NotifyError::SendingTask)?;
                    let id = sent.message.0.clone();
                    if let Some(again) = self.record(sent, notes).await? {
                        schedule.set_earlier(id, again);
                    }
                }
                id = schedule.next() => {
                    let again = self.send_due_reminders(client, &id).await?;
                    schedule.set(id, again);
                }
            }
        }
    }

    /// Starts to send the reminders of a vote that are due now. Returns the time of the next check; `None` if the vote
    /// is over.
    async fn send_due_reminders(&mut self, client: &Client, id: &str) -> Result<Option<Timestamp>, NotifyError> {
        let vote = match client.proposal(id).await {
            Ok(answer) => RemindedVote(answer.value),
            // The node answers 404 if the token may not read the proposal.
            Err(ClientError::Refused(problem)) if problem.status == 404 => return self.forget(id),
            Err(error @ ClientError::Refused(_)) => return Err(error.into()),
            Err(_) => return Ok(Some(Timestamp::now() + PAUSES.0)),
        };
        let now = Timestamp::now();
        // No event says when a secret vote that has closed begins again.
        let round = vote.0.state.secret_round.as_ref();
        if round.is_some_and(|round| round.stage != SecretRoundStage::Open) {
            return Ok(Some(now + PAUSES.0));
        }
        let Some(until) = vote.until(now) else {
            return self.forget(id);
        };
        let remind_at = vote.remind_at(until, self.before);
        if now < remind_at {
            return Ok(Some(remind_at));
        }
        let mut next = until;
        for (who, addresses) in self.addresses.clone() {
            let mut waiting = Vec::new();
            for (number, address) in addresses.into_iter().enumerate() {
                let message = (id.to_owned(), format!("{} {who} {number}", vote.0.state.round));
                match self.due(&message) {
                    Some(at) if at > now => next = next.min(at),
                    Some(_) => waiting.push((message, address)),
                    None => {}
                }
            }
            if waiting.is_empty() {
                continue;
            }
            match is_awaited(client, &vote.0, &who).await {
                Ok(false) => {}
                Ok(true) if self.tasks.len() < SENDING_MAX => {
                    for (message, address) in waiting {
                        self.send(&vote, until, message, address);
                    }
                }
                // The nodes cannot be reached, or [`SENDING_MAX`] messages are being sent already.
                _ => next = next.min(now + PAUSES.0),
            }
        }
        Ok(Some(next))
    }

    /// The time from which a message may be sent; `None` if it was sent, or is being sent.
    fn due(&self, message: &AddressedMessage) -> Option<Timestamp> {
        let (id, name) = message;
        let reminded = self.reminded.get(id);
        let is_done = reminded.is_some_and(|reminded| reminded.contains(name));
        if is_done || self.sending.contains(message) {
            return None;
        }
        Some(self.retries.at(message))
    }

    fn send(&mut self, vote: &RemindedVote, until: Timestamp, message: AddressedMessage, address: Arc<Address>) {
        let notice = vote.notice(until, &self.cluster);
        let id = Hasher::tagged("aegis/reminder/1")
            .digest(&self.cluster.id)
            .bytes(message.0.as_bytes())
            .bytes(message.1.as_bytes())
            .finish();
        self.sending.insert(message.clone());
        self.tasks.spawn(async move {
            let result = address.send(&notice, &id, None).await;
            SentReminder { message, result }
        });
    }

    /// Records the result of a message. Returns the time of the next attempt if it failed.
    async fn record(&mut self, sent: SentReminder, notes: &Notes) -> Result<Option<Timestamp>, NotifyError> {
        let SentReminder { message, result } = sent;
        self.sending.remove(&message);
        let Err(error) = result else {
            self.retries.succeed(&message);
            let (id, name) = message;
            self.reminded.entry(id).or_default().insert(name);
            self.keep()?;
            return Ok(None);
        };
        let (id, name) = (plain(&message.0), plain(&message.1));
        let who = name.split(' ').nth(1).unwrap_or_default();
        let pause = self.retries.fail(message, &error);
        let again = pause.as_secs();
        let note = format!("{id}: cannot remind {who}: {error}; next attempt in {again} s");
        notes.say(note).await?;
        Ok(Some(Timestamp::now() + pause))
    }

    fn forget(&mut self, id: &str) -> Result<Option<Timestamp>, NotifyError> {
        self.retries.forget(id);
        if self.reminded.remove(id).is_some() {
            self.keep()?;
        }
        Ok(None)
    }

    fn keep(&self) -> Result<(), NotifyError> {
        Ok(state::write_json(&self.file, &self.reminded)?)
    }
}

/// Returns `None` if the token may not read the vote.
pub(crate) async fn read_vote(client: &Client, id: &str) -> Result<Option<RemindedVote>, ClientError> {
    match client.proposal(id).await {
        Ok(answer) => Ok(Some(RemindedVote(answer.value))),
        Err(ClientError::Refused(problem)) if problem.status == 404 => Ok(None),
        Err(error) => Err(error),
    }
}

/// Returns true if an agent may vote in this round, has not voted, and has not delegated the vote.
pub(crate) async fn is_awaited(client: &Client, vote: &Proposal, who: &AgentId) -> Result<bool, ClientError> {
    let id = *vote.proposal_id;
    let electors = match client.elector(id, who).await {
        // The agent may not vote in this round.
        Err(ClientError::Refused(_)) => return Ok(false),
        found => found?.value.electors,
    };
    if electors.iter().any(|elector| elector.delegate.is_some()) {
        return Ok(false);
    }
    let cast = client.votes_of(who, Some(id)).await?;
    Ok(cast.iter().all(|cast| cast.round != vote.state.round))
}

#[cfg(test)]
pub(crate) mod tests {
    use aegis_crypto::Digest;

    use super::*;
    use crate::events::tests::{created, updated, voted};

    const DEADLINE: &str = "2027-01-08T09:00:00Z";
    use crate::cluster::tests::cluster;

    pub(crate) fn vote(opened_at: &str) -> RemindedVote {
        let proposal = serde_json::json!({
            "proposal_id": "prop_7", "title": "Benches\u{1b}[2J", "description": "New ones", "author": "ann",
            "type": "decision", "status": "voting", "round": 1, "voting_opened_at": opened_at,
            "voting_deadline": DEADLINE, "created_at": opened_at, "digest": Digest::ZERO, "content": {},
            "category": "standard", "method": "simple_majority", "policy": {"name": "standard", "version": 1},
            "votes": {"for": 0, "against": 0, "abstain": 0, "total": 0}, "certified": false,
        });
        RemindedVote(serde_json::from_value(proposal).unwrap())
    }

    pub(crate) fn time(text: &str) -> Timestamp {
        text.parse().unwrap()
    }

    #[test]
    fn a_reminder_comes_before_the_end_but_not_right_after_the_opening() {
        let until = time("2027-01-08T09:00:00Z");
        for (opened_at, expected) in
            [("2027-01-01T09:00:00Z", "2027-01-07T09:00:00Z"), ("2027-01-08T08:00:00Z", "2027-01-08T08:30:00Z")]
        {
            let at = vote(opened_at).remind_at(until, SignedDuration::from_hours(24));
            assert_eq!(at, time(expected));
        }
    }

    #[test]
    fn voters_are_told_at_once_why_a_secret_vote_is_repeated() {
        let round = serde_json::json!({"stage": "open", "without_share": [], "waits_for": [], "repeated": "restore"});
        let mut vote = vote("2027-01-01T09:00:00Z");
        vote.0.state.secret_round = serde_json::from_value(round).unwrap();
        let until = time(DEADLINE);
        let at = vote.remind_at(until, SignedDuration::from_hours(24));
        assert_eq!(at, time("2027-01-01T09:00:00Z"));
        let text = vote.notice(until, &cluster("prod")).text(4_000);
        assert!(text.contains("restored from a backup"), "{text}");
    }

    #[test]
    fn reminders_are_sent_only_for_open_votes() {
        let now = time("2027-01-02T00:00:00Z");
        let open = vote("2027-01-01T09:00:00Z");
        let until = time(DEADLINE);
        assert_eq!(open.until(now), Some(until));
        assert_eq!(open.until(until), None);
        let mut closed = open.clone();
        closed.0.core.status = Status::Approved.into();
        assert_eq!(closed.until(now), None);
        let mut approval = open;
        approval.0.core.r#type = ProposalType::Approval.into();
        assert_eq!(approval.until(now), None);
    }

    #[test]
    fn an_event_says_that_voting_has_opened() {
        for (status, expected) in [("voting", Some("prop_7")), ("draft", None)] {
            assert_eq!(opened(&created("decision", status)).as_deref(), expected);
            assert_eq!(opened(&updated(status)).as_deref(), expected);
        }
        assert_eq!(opened(&voted()), None);
    }

    #[test]
    fn a_reminder_says_how_to_vote() {
        let vote = vote("2027-01-01T09:00:00Z");
        let notice = vote.notice(time(DEADLINE), &cluster("prod"));
        assert_eq!(notice.subject, "[prod] Your vote on prop_7 is missing");
        let text = notice.text(4_000);
        for part in ["ann has proposed", "Benches", "New ones", "aegis proposal show prop_7"] {
            assert!(text.contains(part), "{text}");
        }
        assert!(!text.contains('\u{1b}'), "{text}");
    }
}
