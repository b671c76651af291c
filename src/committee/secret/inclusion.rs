//! Submits the seats' contributions again while the ledger lacks them, and finds out if the leader drops them.
//!
//! A leader could otherwise prevent new keys, or learn a result from the partial decryptions and hold it back. It is
//! enough for it to drop the contribution of one seat, but one complaint replaces no leader. So a seat sends a missing
//! contribution to all others, which submit it too.
//!
//! Statements for meetings take the same way. The node that receives one sends it to all seats at once.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_crypto::Digest;
use aegis_ledger::query::MeetingStatement;
use aegis_ledger::{Command, LedgerTime, ProposalNo, SignatureId, SigningMessage, key, query};
use aegis_locks::Mutex;
use aegis_peers::NodeId;
use futures::future::join_all;
use tokio::sync::Notify;
use tokio::task::spawn_blocking;
use tokio::time::{sleep, timeout};

use super::SeatLedger;
use crate::distrust::Leader;
use crate::error::ValidatorError;
use crate::notice::CommitteeNotice;
use crate::outbox::Outbox;
use crate::record::{RecordError, Recorder};

/// The pause between two checks of the ledger.
const CHECK_INTERVAL: Duration = Duration::from_secs(1);
/// The timeout of a submission. Without it, a leader that never answers could stop the checks.
const ANSWER_WITHIN: Duration = Duration::from_secs(1);
/// Maximum number of contributions that are held for each other node. It sends the others again later.
const HELD_PER_NODE_MAX: usize = 16;
/// Maximum number of statements for meetings that are held for each node. An honest leader frees them within two checks.
const STATEMENTS_PER_NODE_MAX: usize = 1_024;
/// After so many checks that miss nothing, the leader has stopped dropping contributions. One check is not enough:
/// nothing is missing for a moment when the seats give up a key and begin the next one.
const QUIET_CHECKS_MAX: u32 = 5;

/// The purpose of a contribution. A seat has at most one pending contribution for each subject.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    JointKey(u64),
    Decryption(ProposalNo),
    Signature(SignatureId),
    /// The seat's address for the signer whose space and name have this digest.
    Address(Digest),
    /// The statement for a meeting whose command has this digest.
    Statement(Digest),
}

impl Subject {
    const fn is_statement(self) -> bool {
        matches!(self, Self::Statement(_))
    }
}

/// The node that sent a contribution, or `None` for this seat, and its subject.
type Slot = (Option<NodeId>, Subject);

#[derive(Clone, Debug)]
struct HeldContribution {
    command: Command,
    /// True once a check has seen the contribution. Until then, its first submission may be on its way.
    is_due: bool,
    /// The working leader to which the contribution was last submitted.
    submitted_to: Option<Leader>,
}

/// A leader that has left out contributions.
#[derive(Clone, Copy, Debug)]
struct Suspicion {
    leader: Leader,
    since: Instant,
    /// The number of checks since a contribution was last missing.
    quiet_checks: u32,
}

#[derive(Debug, Default)]
struct HeldState {
    held: BTreeMap<Slot, HeldContribution>,
    suspicion: Option<Suspicion>,
}

/// The contributions that the ledger may lack.
#[derive(Debug, Default)]
pub(crate) struct HeldContributions {
    state: Mutex<HeldState>,
    added: Notify,
}

impl HeldContributions {
    /// Holds a contribution of this seat, or one that another node has sent. Returns false if the command is no
    /// contribution, or if the node has sent too many.
    pub(crate) fn hold(&self, from: Option<NodeId>, command: Command) -> bool {
        let subject = match &command {
            Command::JointKey(message) => Subject::JointKey(message.key),
            Command::Decrypt { proposal, .. } => Subject::Decryption(*proposal),
            Command::Sign(message) => match &**message {
                SigningMessage::Step(step, _) => Subject::Signature(step.turn.signature),
                SigningMessage::OwnerSignature(id, _) => Subject::Signature(*id),
                SigningMessage::Address(claim, _) => {
                    Subject::Address(Digest::of(key::signer(claim.space.as_ref(), &claim.signer)))
                }
            },
            _ if MeetingStatement::of(&command).is_some() => Subject::Statement(command.digest()),
            _ => return false,
        };
        let held = &mut self.state.lock().held;
        let before = held.get(&(from, subject));
        let is_statement = subject.is_statement();
        let of_node = held.keys().filter(|(node, other)| *node == from && other.is_statement() == is_statement);
        let max = if is_statement { STATEMENTS_PER_NODE_MAX } else { HELD_PER_NODE_MAX };
        if from.is_some() && before.is_none() && of_node.count() >= max {
            return false;
        }
        if before.is_none_or(|before| before.command != command) {
            let contribution =
                HeldContribution { command, is_due: from.is_some() && !is_statement, submitted_to: None };
            held.insert((from, subject), contribution);
            self.added.notify_one();
        }
        true
    }

    /// Waits until a contribution is held, or a leader is suspected.
    async fn needs_check(&self) {
        let is_idle = |state: &HeldState| state.held.is_empty() && state.suspicion.is_none();
        while is_idle(&self.state.lock()) {
            self.added.notified().await;
        }
    }

    /// Returns the time since which the ledger has lacked contributions that were submitted to this leader.
    pub(crate) fn missing_since(&self, leader: Leader) -> Option<Instant> {
        let suspicion = self.state.lock().suspicion?;
        (suspicion.leader.node == leader.node && suspicion.quiet_checks == 0).then_some(suspicion.since)
    }

    fn due(&self) -> Vec<(Slot, HeldContribution)> {
        let mut due = Vec::new();
        for (slot, held) in &mut self.state.lock().held {
            if std::mem::replace(&mut held.is_due, true) {
                due.push((*slot, held.clone()));
            }
        }
        due
    }

    /// Records to which leader a contribution was submitted, unless a newer one has replaced it.
    fn submitted(&self, slot: Slot, command: &Command, leader: Option<Leader>) {
        let mut state = self.state.lock();
        if let Some(held) = state.held.get_mut(&slot).filter(|it| it.command == *command) {
            held.submitted_to = leader;
        }
    }

    /// Forgets a contribution, unless a newer one has replaced it.
    fn forget(&self, slot: Slot, command: &Command) {
        let held = &mut self.state.lock().held;
        if held.get(&slot).is_some_and(|it| it.command == *command) {
            held.remove(&slot);
        }
    }

    /// Records the result of a check: the leader that has left out a contribution, if there is one.
    fn checked(&self, dropped_by: Option<Leader>, now: Instant) {
        let suspicion = &mut self.state.lock().suspicion;
        *suspicion = match dropped_by {
            Some(leader) => {
                let before = suspicion.filter(|it| it.leader.node == leader.node);
                Some(Suspicion { leader, since: before.map_or(now, |it| it.since), quiet_checks: 0 })
            }
            None => suspicion
                .filter(|it| it.quiet_checks < QUIET_CHECKS_MAX)
                .map(|it| Suspicion { quiet_checks: it.quiet_checks + 1, ..it }),
        };
    }
}

/// Submits the held contributions until the ledger has them.
pub(super) struct Resubmitter {
    pub(super) ledger: SeatLedger,
    pub(super) held: Arc<HeldContributions>,
    pub(super) recorder: Arc<dyn Recorder>,
    pub(super) notices: Outbox,
}

impl Resubmitter {
    pub(super) async fn run(&mut self) -> Result<Infallible, ValidatorError> {
        loop {
            self.held.needs_check().await;
            sleep(CHECK_INTERVAL).await;
            let report = self.recorder.leader();
            let missing = if report.is_behind { Vec::new() } else { self.missing(report.now).await? };
            let was_submitted = |leader: &Leader| {
                let mut missing = missing.iter();
                missing.any(|(_, held)| held.submitted_to.is_some_and(|to| to.node == leader.node))
            };
            let dropped_by = report.leader.filter(was_submitted);
            self.held.checked(dropped_by, Instant::now());
            let (held, recorder) = (&*self.held, &*self.recorder);
            let submissions = missing.into_iter().map(|(slot, missing)| async move {
                let worked = submit(recorder, missing.command.clone()).await;
                held.submitted(slot, &missing.command, report.leader.filter(|_| worked));
            });
            join_all(submissions).await;
        }
    }

    /// Returns the contributions that the ledger should have by now, and tells the other seats about this seat's.
    /// Forgets those that the ledger does not wait for.
    async fn missing(&mut self, now: LedgerTime) -> Result<Vec<(Slot, HeldContribution)>, ValidatorError> {
        let due = self.held.due();
        if due.is_empty() {
            return Ok(due);
        }
        let (ledger, held) = (self.ledger.clone(), Arc::clone(&self.held));
        let check = move || {
            let (view, mut missing) = (ledger.store.view(), Vec::new());
            for (slot, due) in due {
                let is_awaited = match MeetingStatement::of(&due.command) {
                    Some(statement) => statement.is_awaited(&view, &ledger.genesis, now)?,
                    None => query::awaits_contribution(&view, &ledger.genesis, &due.command)?,
                };
                if is_awaited { missing.push((slot, due)) } else { held.forget(slot, &due.command) }
            }
            Ok::<_, ValidatorError>(missing)
        };
        let missing = spawn_blocking(check).await??;
        for (_, own) in missing.iter().filter(|((from, _), _)| from.is_none()) {
            let notice = CommitteeNotice::Contribution(Box::new(own.command.clone()));
            self.notices.send(None, &notice.encode());
        }
        Ok(missing)
    }
}

/// Submits a contribution. Returns true if the leader could have added it.
async fn submit(recorder: &dyn Recorder, command: Command) -> bool {
    match timeout(ANSWER_WITHIN, recorder.contribute(command)).await {
        Ok(Ok(()) | Err(RecordError::Refused(_))) => true,
        Ok(Err(RecordError::Busy)) => false,
        Ok(Err(RecordError::NotAccepted(_))) | Err(_) => recorder.is_led().await,
    }
}

#[cfg(test)]
mod tests {
    use aegis_crypto::SeatNo;
    use aegis_ledger::{JointKeyMessage, JointKeyStep, SeatSignature};

    use super::*;

    const LEADER: Leader = Leader { node: 1, term: 3 };

    fn message(key: u64, step: JointKeyStep) -> Command {
        Command::JointKey(Box::new(JointKeyMessage {
            key,
            seat: SeatNo(0),
            step,
            signature: SeatSignature::new(&[0; 64]),
        }))
    }

    #[test]
    fn another_node_cannot_fill_the_memory() {
        let held = HeldContributions::default();
        let count = |from| {
            let keys = 0..100;
            keys.filter(|key| held.hold(from, message(*key, JointKeyStep::AskForShare))).count()
        };
        assert_eq!(count(NodeId::new(2)), HELD_PER_NODE_MAX);
        assert_eq!(count(NodeId::new(3)), HELD_PER_NODE_MAX);
        assert_eq!(count(None), 100);
        assert!(!held.hold(NodeId::new(4), Command::Tick));
    }

    #[test]
    fn a_check_of_one_step_does_not_forget_the_next_one() {
        let held = HeldContributions::default();
        let first = message(1, JointKeyStep::AskForShare);
        let next = message(1, JointKeyStep::Confirm(Digest::ZERO));
        held.hold(None, first.clone());
        assert!(held.due().is_empty());
        let (slot, _) = held.due().remove(0);
        held.hold(None, next.clone());
        held.submitted(slot, &first, Some(LEADER));
        held.forget(slot, &first);
        assert!(held.due().is_empty());
        let (_, due) = held.due().remove(0);
        assert_eq!((due.command, due.submitted_to), (next, None));
    }

    #[test]
    fn a_leader_is_suspected_across_attempts_to_make_a_key() {
        let (held, began) = (HeldContributions::default(), Instant::now());
        let later = began + Duration::from_secs(12);
        held.checked(Some(LEADER), began);
        held.checked(None, began);
        assert_eq!(held.missing_since(LEADER), None);
        held.checked(Some(LEADER), later);
        assert_eq!(held.missing_since(LEADER), Some(began));
        assert_eq!(held.missing_since(Leader { node: 1, term: 4 }), Some(began));
        assert_eq!(held.missing_since(Leader { node: 2, term: 4 }), None);

        for _ in 0..=QUIET_CHECKS_MAX {
            held.checked(None, later);
        }
        held.checked(Some(LEADER), later);
        assert_eq!(held.missing_since(LEADER), Some(later));
    }
}
