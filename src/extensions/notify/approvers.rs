//! Tells approvers that a request waits for their answer: at once, and again when a quarter of the time is left. Also
//! tells them and the requester how the request ended.
//!
//! Each message is sent in its own task, so a slow chat delays nobody else. A message only describes the request and
//! how to answer it: nothing in the message can approve.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use aegis_answers::approvals::{ApprovalDetails, ApprovalSelection};
use aegis_answers::events::EventDetails;
use aegis_answers::{Time, plain};
use aegis_client::follow::{self, EventFollower, FollowedEvent};
use aegis_client::{Client, ClientError, until_answered};
use aegis_crypto::Hasher;
use aegis_files::{secret, state};
use aegis_ledger::query::ApprovalStatus;
use aegis_ledger::{EventPosition, ProposalType};
use aegis_probes::WatchedTask;
use jiff::Timestamp;
use tokio::task::JoinSet;

use crate::addresses::{Address, AddressBook};
use crate::cluster::NotifyingCluster;
use crate::config::NotifyConfig;
use crate::ending::EndedRequest;
use crate::error::NotifyError;
use crate::events;
use crate::notes::Notes;
use crate::notice::Notice;
use crate::outbound::DeliveryError;
use crate::schedule::{AddressedMessage, PAUSES, Retries, Schedule};

/// The most messages that are sent to one address at the same time.
const SENDING_MAX: usize = 4;
/// The delay between a change and the messages about it. A command that ends within this time needs one message instead
/// of two.
const SETTLING_TIME: Duration = Duration::from_secs(3);
/// An approval is followed for this long after its end, since the report on a command that runs for hours comes late.
const FOLLOWED_FOR: Duration = Duration::from_secs(86_400);
/// The position among the events is saved at the latest after this many events.
const OTHERS_MAX: u32 = 1_000;
/// The prefix of an override's id. The position of the override's event follows it.
const OVERRIDE: &str = "override ";

/// The messages that were sent about each approval, each with the time of its reminder; `None` if no reminder follows.
/// An address is named after its agent and its number, like `alice 0`, and a message after its address and its topic,
/// like `alice 0 decision`.
type ApprovalMessages = BTreeMap<String, BTreeMap<String, Option<Timestamp>>>;

/// The result of sending a message.
struct SentRequest {
    message: AddressedMessage,
    /// The name of the address.
    name: String,
    /// The deadline for the answer; `None` if the message asks for no answer.
    until: Option<Timestamp>,
    result: Result<String, DeliveryError>,
}

/// Sends messages about approvals, and keeps track of them.
pub(crate) struct ApprovalNotifier {
    addresses: AddressBook,
    cluster: NotifyingCluster,
    file: PathBuf,
    told: ApprovalMessages,
    retries: Retries,
    /// The messages that are being sent, by address.
    sending: BTreeMap<String, Vec<AddressedMessage>>,
    tasks: JoinSet<SentRequest>,
}

/// The topic of a message about an approval. Everybody gets one message about each topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Topic {
    /// The request waits for an answer. This message is repeated once.
    Question,
    /// The request was decided, or withdrawn.
    Decision,
    /// The action was carried out.
    Run,
    /// The approval was withdrawn after it had been given.
    Withdrawal,
}

impl Topic {
    /// The name of a message to an address.
    fn message_name(self, address: &str) -> String {
        match self {
            Self::Question => address.to_owned(),
            Self::Decision => format!("{address} decision"),
            Self::Run => format!("{address} run"),
            Self::Withdrawal => format!("{address} withdrawal"),
        }
    }
}

/// The agents who are told how a request ended.
fn involved(approval: &ApprovalDetails) -> Vec<String> {
    let asked = [&approval.approved_by, &approval.refused_by, &approval.awaits];
    let asked = asked.into_iter().flatten().map(ToString::to_string);
    asked.chain([approval.requester.clone()]).collect()
}

/// An event that is about an approval, or may be about one.
#[derive(Debug, PartialEq, Eq)]
enum ApprovalNews {
    /// An approval was asked for.
    Asked(String),
    /// The status of a proposal has changed. The proposal may be an approval.
    Changed(String),
    /// Somebody has overridden a rule. The text is the id of the override.
    Overridden(String),
}

impl ApprovalNews {
    fn of(told: &FollowedEvent) -> Option<Self> {
        match events::details(told).ok()? {
            EventDetails::ProposalCreated { proposal } if proposal.r#type == ProposalType::Approval => {
                Some(Self::Asked(proposal.proposal_id.to_string()))
            }
            EventDetails::ProposalUpdated { proposal_id, .. } => Some(Self::Changed(proposal_id.to_string())),
            EventDetails::ApprovalOverridden { .. } => Some(Self::Overridden(format!("{OVERRIDE}{}", told.at))),
            _ => None,
        }
    }
}

impl ApprovalNotifier {
    pub(crate) fn open(
        config: &NotifyConfig,
        cluster: NotifyingCluster,
        task: WatchedTask,
    ) -> Result<Self, NotifyError> {
        let file = config.dir.join("approvals.json");
        let told: Option<ApprovalMessages> = state::read_json(&file)?;
        Ok(Self {
            addresses: Address::book(config, &config.approver)?,
            cluster,
            file,
            told: told.unwrap_or_default(),
            retries: Retries::new(task),
            sending: BTreeMap::new(),
            tasks: JoinSet::new(),
        })
    }

    /// Sends the messages about all approvals, until the process ends.
    pub(crate) async fn run(mut self, client: &Client, notes: &Notes) -> Result<(), NotifyError> {
        // The position in the events is read before the list, so that no approval in between is missed.
        let from = match self.place()? {
            Some(place) => place,
            None => until_answered(|| follow::now(client)).await?,
        };
        let mut follower = EventFollower::new(client, from);
        let open = until_answered(|| client.approvals(ApprovalSelection::Pending, None)).await?;
        let open = open.iter().map(|approval| approval.approval_id.to_string());
        let mut schedule = Schedule::new(open.chain(self.told.keys().cloned()));
        let mut others = 0;
        loop {
            tokio::select! {
                told = follower.next() => {
                    let news = ApprovalNews::of(&told?);
                    others += 1;
                    if let Some(ApprovalNews::Asked(id) | ApprovalNews::Overridden(id)) = &news {
                        self.told.entry(id.clone()).or_default();
                        self.keep()?;
                        schedule.set(id.clone(), Some(Timestamp::now()));
                    }
                    if matches!(news, Some(ApprovalNews::Asked(_) | ApprovalNews::Overridden(_))) || others >= OTHERS_MAX {
                        self.keep_place(follower.place())?;
                        others = 0;
                    }
                    if let Some(ApprovalNews::Changed(id)) = news {
                        schedule.postpone(&id, Timestamp::now() + SETTLING_TIME);
                    }
                }
                Some(sent) = self.tasks.join_next() => {
                    let sent = sent.map_err(NotifyError::SendingTask)?;
                    schedule.set(sent.message.0.clone(), Some(Timestamp::now()));
                    self.record(sent, notes).await?;
                }
                id = schedule.next() => {
                    let again = self.send_due_messages(client, &id).await?;
                    schedule.set(id, again);
                }
            }
        }
    }

    /// Starts to send the messages about an approval that are due now. Returns the time of the next check; `None` if
    /// everybody has been told how the request ended.
    async fn send_due_messages(&mut self, client: &Client, id: &str) -> Result<Option<Timestamp>, NotifyError> {
        if let Some(place) = id.strip_prefix(OVERRIDE) {
            return self.check_override(client, id, place).await;
        }
        let approval = match client.approval(id).await {
            Ok(answer) => answer.value,
            // The node answers 404 if the token may not read the approval.
            Err(ClientError::Refused(problem)) if problem.status == 404 => return self.forget(id),
            Err(error @ ClientError::Refused(_)) => return Err(error.into()),
            Err(_) => return Ok(Some(Timestamp::now() + PAUSES.0)),
        };
        let (now, until) = (Timestamp::now(), approval.until.timestamp());
        if now > approval.use_until.map_or(until, Time::timestamp) + FOLLOWED_FOR {
            return self.forget(id);
        }
        let later = now + PAUSES.1;
        if approval.status == ApprovalStatus::Pending {
            if until <= now {
                // The answers are being counted.
                return Ok(Some(later));
            }
            let awaited: Vec<_> = approval.awaits.iter().map(ToString::to_string).collect();
            let notice = Notice::of(&approval, &self.cluster);
            let next = self.tell(id, Some(until), &awaited, Topic::Question, notice);
            return Ok(Some(next.unwrap_or(later).min(until)));
        }
        let ended = match EndedRequest::read(client, &approval).await {
            Ok(ended) => ended,
            Err(error) if error.is_unanswered() => return Ok(Some(now + PAUSES.0)),
            Err(error) => return Err(error.into()),
        };
        let topic = match ended {
            EndedRequest::Ran(_) => Topic::Run,
            _ if approval.withdrawn => Topic::Withdrawal,
            EndedRequest::Approved | EndedRequest::Without(_) => Topic::Decision,
        };
        let notice = ended.notice(&approval, &self.cluster);
        match self.tell(id, None, &involved(&approval), topic, notice) {
            None if ended.is_final() => self.forget(id),
            next => Ok(Some(next.unwrap_or(later).min(later))),
        }
    }

    /// Tells everybody that somebody has overridden a rule. `place` is the position of the event.
    async fn check_override(
        &mut self,
        client: &Client,
        id: &str,
        place: &str,
    ) -> Result<Option<Timestamp>, NotifyError> {
        let place = place.parse().map_err(NotifyError::OverrideRecord)?;
        let told = EventFollower::new(client, place).next().await?;
        let details = events::details(&told).map_err(NotifyError::Event)?;
        let EventDetails::ApprovalOverridden { agent_id, rule, reason, .. } = details else {
            return Err(NotifyError::NoOverride(place));
        };
        let notice = Notice::overridden(&self.cluster, agent_id.as_str(), rule.as_str(), &reason);
        let everybody: Vec<_> = self.addresses.keys().cloned().collect();
        match self.tell(id, None, &everybody, Topic::Decision, notice) {
            None => self.forget(id),
            next => Ok(next),
        }
    }

    /// Starts to send a notice to those of the agents `who` to whom a message is due now. Returns the time at which the
    /// next message is due; `None` if everybody has received the notice.
    fn tell(
        &mut self,
        id: &str,
        until: Option<Timestamp>,
        who: &[String],
        topic: Topic,
        notice: Notice,
    ) -> Option<Timestamp> {
        let (now, notice) = (Timestamp::now(), Arc::new(notice));
        let reached = who.iter().flat_map(|who| {
            let addresses = self.addresses.get(who).into_iter().flatten().enumerate();
            addresses.map(move |(number, address)| (format!("{who} {number}"), Arc::clone(address)))
        });
        let mut next = None;
        for (name, address) in reached.collect::<Vec<_>>() {
            let message = (id.to_owned(), topic.message_name(&name));
            let Some(at) = self.due(&message) else {
                continue;
            };
            let sending = self.sending.get(&name).map_or(&[][..], Vec::as_slice);
            let again = if at > now {
                at
            } else {
                if sending.len() < SENDING_MAX && !sending.contains(&message) {
                    let notice = Arc::clone(&notice);
                    self.send(until, name, message, address, notice, topic);
                }
                // If the message is sent or fails before that time, another check follows at once.
                now + PAUSES.0
            };
            next = Some(next.map_or(again, |next: Timestamp| next.min(again)));
        }
        next
    }

    /// The time at which the next message is due; `None` if all messages were sent.
    fn due(&self, message: &AddressedMessage) -> Option<Timestamp> {
        let (id, name) = message;
        let told = self.told.get(id).and_then(|told| told.get(name));
        let again = told.copied().unwrap_or(Some(Timestamp::MIN))?;
        Some(again.max(self.retries.at(message)))
    }

    fn is_told(&self, (id, name): &AddressedMessage) -> bool {
        self.told.get(id).is_some_and(|told| told.contains_key(name))
    }

    fn send(
        &mut self,
        until: Option<Timestamp>,
        name: String,
        message: AddressedMessage,
        address: Arc<Address>,
        notice: Arc<Notice>,
        topic: Topic,
    ) {
        let id_of = |message: &AddressedMessage, is_reminder| {
            Hasher::tagged("aegis/notice/1")
                .digest(&self.cluster.id)
                .bytes(message.0.as_bytes())
                .bytes(message.1.as_bytes())
                .u8(is_reminder)
                .finish()
        };
        let question = (message.0.clone(), Topic::Question.message_name(&name));
        let was_asked = self.is_told(&question);
        let is_reminder = topic == Topic::Question && was_asked;
        let id = id_of(&message, u8::from(is_reminder));
        let first = was_asked.then(|| id_of(&question, 0));
        let sending = self.sending.entry(name.clone()).or_default();
        sending.push(message.clone());
        self.tasks.spawn(async move {
            let result = address.send(&notice, &id, first.as_ref()).await;
            SentRequest { message, name, until, result }
        });
    }

    /// Records the result of a message, and schedules the reminder or the next attempt.
    async fn record(&mut self, sent: SentRequest, notes: &Notes) -> Result<(), NotifyError> {
        let SentRequest { message, name, until, result } = sent;
        let now = Timestamp::now();
        if let Some(sending) = self.sending.get_mut(&name) {
            sending.retain(|other| *other != message);
        }
        match result {
            Ok(_) => {
                let until = until.filter(|_| !self.is_told(&message));
                let again = until.map(|until| now + until.duration_since(now) / 4 * 3);
                self.retries.succeed(&message);
                let (id, name) = message;
                self.told.entry(id).or_default().insert(name, again);
                self.keep()
            }
            Err(error) => {
                let (id, who) = (plain(&message.0), plain(&name));
                let who = who.rsplit_once(' ').map_or(who.as_str(), |(who, _)| who);
                let again = self.retries.fail(message, &error).as_secs();
                let note = format!("{id}: cannot notify {who}: {error}; next attempt in {again} s");
                notes.say(note).await
            }
        }
    }

    fn forget(&mut self, id: &str) -> Result<Option<Timestamp>, NotifyError> {
        self.retries.forget(id);
        if self.told.remove(id).is_some() {
            self.keep()?;
        }
        Ok(None)
    }

    /// The position of the next event; `None` if this process has never run.
    fn place(&self) -> Result<Option<EventPosition>, NotifyError> {
        Ok(state::read(&self.place_file())?)
    }

    fn keep_place(&self, place: EventPosition) -> Result<(), NotifyError> {
        Ok(secret::replace(&self.place_file(), &format!("{place}\n"))?)
    }

    fn place_file(&self) -> PathBuf {
        self.file.with_extension("next")
    }

    fn keep(&self) -> Result<(), NotifyError> {
        Ok(state::write_json(&self.file, &self.told)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::events::tests::{created, updated, voted};

    #[test]
    fn events_name_the_approvals_to_check() {
        let news = |told| ApprovalNews::of(&told);
        let id = || "prop_7".to_owned();
        assert_eq!(news(created("approval", "voting")), Some(ApprovalNews::Asked(id())));
        assert_eq!(news(created("policy_update", "voting")), None);
        assert_eq!(news(updated("closed")), Some(ApprovalNews::Changed(id())));
        assert_eq!(news(voted()), None);
    }
}
