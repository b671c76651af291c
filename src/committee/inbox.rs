//! The inbox of the validator's thread: messages from other nodes, which are limited for each node and taken from the
//! nodes in turn, and notifications from the ledger.

use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;
use std::time::Instant;

use aegis_crypto::{Digest, SeatNo};
use aegis_ledger::{Ordinal, SignedBallot, VoteId};
use aegis_locks::{Condvar, Mutex};
use aegis_peers::NodeId;
use bytes::Bytes;
use tokio::sync::Notify;

use crate::unrecorded::SubmissionEnd;

/// Maximum number of protocol messages that wait for each sending node.
const MESSAGES_PER_NODE_MAX: usize = 4_096;
/// Maximum size of the protocol messages that wait for each sending node: two messages of the maximum size.
const BYTES_PER_NODE_MAX: usize = 2 * aegis_pbft::MESSAGE_BYTES_MAX;
/// Maximum number of notices that wait for each sending node. Notices are messages outside the PBFT protocol, such as
/// ballots and objections.
const NOTICES_PER_NODE_MAX: usize = 1_024;
/// Maximum number of hashes of settled ballots that wait for the validator.
const SETTLED_MAX: usize = 1 << 18;
/// Maximum size of the statements of the accepted ballots that wait for the validator.
const ACCEPTED_BYTES_MAX: usize = 16 << 20;
/// Maximum number of messages that the validator takes at once. One write to disk is enough for all votes that result
/// from them.
const BATCH_MAX: usize = 256;
/// The validator is woken when the ledger has this many new ballots. It counts fewer ballots together with its next
/// task, at the latest when the vote closes, because waking the thread takes longer than counting a ballot.
const UNCOUNTED_MAX: usize = 16;
/// Maximum number of notices that the validator takes at once from each node.
const NOTICES_BATCH_MAX: usize = 8;
/// Maximum number of bytes that are accepted from a node in a second. This is more than the busiest
/// honest validator sends.
const BYTES_PER_SECOND_MAX: u64 = 32 << 20;

/// A ballot that the local ledger has just stored.
pub type AcceptedBallot = (VoteId, Arc<SignedBallot>);

/// The ballots of some entries, grouped by their outcome in the ledger.
#[derive(Debug, Default)]
pub struct BallotOutcomes {
    /// Leaf hashes of the ballots that it has stored, or has refused for good.
    pub settled: Vec<Digest>,
    /// Leaf hashes of the ballots that it has refused because of their voters' present rights.
    pub refused: Vec<Digest>,
    pub accepted: Vec<AcceptedBallot>,
}

/// The messages of one node, in order.
#[derive(Debug, Default)]
struct NodeQueue {
    messages: VecDeque<Bytes>,
    bytes: usize,
    /// The second to which `accepted` refers, counted from the creation of the inbox.
    second: u64,
    /// Number of bytes that were accepted from the node in that second.
    accepted: u64,
}

impl NodeQueue {
    fn has_room(&self, len: usize, messages_max: usize) -> bool {
        self.messages.len() < messages_max && self.bytes + len <= BYTES_PER_NODE_MAX
    }

    /// Adds a message if the limits allow it.
    fn push(&mut self, message: Bytes, second: u64, messages_max: usize) -> bool {
        let is_added = self.has_room(message.len(), messages_max) && self.is_within_rate(second, message.len());
        if is_added {
            self.bytes += message.len();
            self.messages.push_back(message);
        }
        is_added
    }

    fn pop(&mut self) -> Option<Bytes> {
        let message = self.messages.pop_front()?;
        self.bytes -= message.len();
        Some(message)
    }

    fn is_within_rate(&mut self, second: u64, len: usize) -> bool {
        if self.second != second {
            (self.second, self.accepted) = (second, 0);
        }
        let len = u64::try_from(len).unwrap_or(u64::MAX);
        let accepted = self.accepted.saturating_add(len);
        let is_within_rate = accepted <= BYTES_PER_SECOND_MAX;
        if is_within_rate {
            self.accepted = accepted;
        }
        is_within_rate
    }
}

#[derive(Debug, Default)]
struct InboxState {
    queues: BTreeMap<NodeId, NodeQueue>,
    /// Messages outside the PBFT protocol, such as ballots and objections.
    notices: BTreeMap<NodeId, NodeQueue>,
    /// Leaf hashes of the ballots that the ledger has stored or has rejected for good.
    settled: Vec<Digest>,
    refused: Vec<Digest>,
    /// Set when ballots were submitted again. True if the leader could have added them, so it is to blame if the ledger
    /// still lacks them.
    submitted: Option<bool>,
    /// The node that was served last.
    last_served: Option<NodeId>,
    /// True if the ledger has changed since the last `take`.
    ledger_changed: bool,
    accepted: Vec<AcceptedBallot>,
    accepted_bytes: usize,
    ended_submissions: Vec<(Ordinal, SubmissionEnd)>,
    behind: BTreeSet<SeatNo>,
    stopping: bool,
}

/// Everything that the validator takes from the inbox at once.
#[derive(Debug, Default)]
pub(crate) struct InboxBatch {
    /// Protocol messages, each with the node that sent it.
    pub(crate) messages: Vec<(NodeId, Bytes)>,
    /// Notices, each with the node that sent it.
    pub(crate) notices: Vec<(NodeId, Bytes)>,
    /// Leaf hashes of the ballots that the ledger has stored or has rejected for good.
    pub(crate) settled: Vec<Digest>,
    /// Leaf hashes of the ballots that the ledger has refused because of their voters' present rights.
    pub(crate) refused: Vec<Digest>,
    /// Set when ballots were submitted again. True if the leader could have added them, so it is to blame if the ledger
    /// still lacks them.
    pub(crate) submitted: Option<bool>,
    /// True if there may be new closings or certificates in the ledger.
    pub(crate) ledger_changed: bool,
    pub(crate) accepted: Vec<AcceptedBallot>,
    /// The seats that are in an earlier view.
    pub(crate) behind: BTreeSet<SeatNo>,
    /// The submissions of certificates that have ended.
    pub(crate) ended_submissions: Vec<(Ordinal, SubmissionEnd)>,
    pub(crate) stopping: bool,
}

/// The messages and notifications that wait for the validator.
#[derive(Debug)]
pub struct Inbox {
    state: Mutex<InboxState>,
    filled: Condvar,
    /// Notified when the seat may have new tasks for joint keys and secret votes.
    seat_tasks: Notify,
    /// Notified when there may be new heads of verdicts to sign.
    heads: Notify,
    created_at: Instant,
}

impl Inbox {
    /// Creates an inbox that drops all messages until a validator starts with it.
    pub fn closed() -> Self {
        let state = Mutex::new(InboxState { stopping: true, ..InboxState::default() });
        Self {
            state,
            filled: Condvar::default(),
            seat_tasks: Notify::new(),
            heads: Notify::new(),
            created_at: Instant::now(),
        }
    }

    /// Empties the inbox for a new validator.
    pub(crate) fn open(&self) {
        *self.state.lock() = InboxState::default();
    }

    /// Tells the validator that there may be new closings or certificates in the ledger.
    pub fn notify_ledger_change(&self) {
        self.state.lock().ledger_changed = true;
        self.filled.notify_one();
    }

    /// Tells the validator what the ledger has done with ballots, once that is on disk.
    pub fn pass_on(&self, outcomes: &BallotOutcomes) {
        self.settled(&outcomes.settled);
        let mut state = self.state.lock();
        if state.refused.len() + outcomes.refused.len() <= SETTLED_MAX {
            state.refused.extend_from_slice(&outcomes.refused);
        }
        drop(state);
        self.accepted(&outcomes.accepted);
    }

    /// Passes on ballots that the ledger has stored. If there is no room, the validator reads them from the disk later.
    fn accepted(&self, ballots: &[AcceptedBallot]) {
        let bytes: usize = ballots.iter().map(|(_, signed)| signed.jws().len()).sum();
        let mut state = self.state.lock();
        if state.accepted_bytes + bytes <= ACCEPTED_BYTES_MAX {
            state.accepted_bytes += bytes;
            state.accepted.extend_from_slice(ballots);
        }
        self.wake_if(state.accepted.len() >= UNCOUNTED_MAX);
    }

    pub(crate) fn take_accepted(&self) -> Vec<AcceptedBallot> {
        self.state.lock().take_accepted()
    }

    /// Tells the seat that it may have new tasks for joint keys and secret votes.
    pub fn notify_seat_tasks(&self) {
        self.seat_tasks.notify_one();
    }

    /// Completes when the seat may have new tasks, also if it was notified before the call.
    pub(crate) async fn new_seat_tasks(&self) {
        self.seat_tasks.notified().await;
    }

    pub fn notify_heads(&self) {
        self.heads.notify_one();
    }

    /// Completes when there may be new heads of verdicts, also if that was so before the call.
    pub(crate) async fn new_heads(&self) {
        self.heads.notified().await;
    }

    /// Tells the validator that the ledger has these ballots on disk, or has rejected them for
    /// good. They are given by their leaf hashes.
    fn settled(&self, leaves: &[Digest]) {
        let mut state = self.state.lock();
        // Without room, the hashes are dropped. The validator then finds the ballots in the ledger when it next
        // checks the ballots that it holds.
        if state.settled.len() + leaves.len() <= SETTLED_MAX {
            state.settled.extend_from_slice(leaves);
        }
    }

    /// Adds a node's protocol message. Returns false if the node has exceeded its limits.
    pub(crate) fn push(&self, from: NodeId, message: Bytes) -> bool {
        let second = self.created_at.elapsed().as_secs();
        let mut state = self.state.lock();
        if state.stopping {
            return true;
        }
        let queue = state.queues.entry(from).or_default();
        self.wake_if(queue.push(message, second, MESSAGES_PER_NODE_MAX))
    }

    /// Returns true if a node has sent protocol messages, which only nodes with a seat do.
    pub(crate) fn has_heard_from(&self, node: NodeId) -> bool {
        self.state.lock().queues.contains_key(&node)
    }

    /// Adds a node's notice. Returns false if the node has exceeded its limits.
    pub(crate) fn push_notice(&self, from: NodeId, notice: Bytes) -> bool {
        let second = self.created_at.elapsed().as_secs();
        let mut state = self.state.lock();
        if state.stopping {
            return true;
        }
        let queue = state.notices.entry(from).or_default();
        self.wake_if(queue.push(notice, second, NOTICES_PER_NODE_MAX))
    }

    /// Wakes the validator if something was added.
    fn wake_if(&self, is_added: bool) -> bool {
        if is_added {
            self.filled.notify_one();
        }
        is_added
    }

    /// Reports that ballots were submitted again, and whether the leader could have added them.
    pub(crate) fn submitted(&self, worked: bool) {
        self.state.lock().submitted = Some(worked);
        self.filled.notify_one();
    }

    /// Reports how the submission of a certificate has ended.
    pub(crate) fn end_submission(&self, ordinal: Ordinal, end: SubmissionEnd) {
        self.state.lock().ended_submissions.push((ordinal, end));
        self.filled.notify_one();
    }

    pub(crate) fn stop(&self) {
        self.state.lock().stopping = true;
        self.filled.notify_one();
    }

    pub(crate) fn seat_is_behind(&self, seat: SeatNo) {
        self.state.lock().behind.insert(seat);
        self.filled.notify_one();
    }

    /// Waits until there is something to do, or until the time `until`.
    pub(crate) fn take(&self, until: Option<Instant>) -> InboxBatch {
        let limit = until.map(|until| until.saturating_duration_since(Instant::now()));
        self.filled.wait_while(self.state.lock(), limit, |state| !state.has_work()).drain()
    }
}

impl InboxState {
    fn has_work(&self) -> bool {
        // Settled ballots alone do not wake the validator.
        let mut queues = self.queues.values().chain(self.notices.values());
        queues.any(|queue| !queue.messages.is_empty())
            || !self.ended_submissions.is_empty()
            || !self.behind.is_empty()
            || self.ledger_changed
            || self.accepted.len() >= UNCOUNTED_MAX
            || self.submitted.is_some()
            || self.stopping
    }

    fn take_accepted(&mut self) -> Vec<AcceptedBallot> {
        self.accepted_bytes = 0;
        std::mem::take(&mut self.accepted)
    }

    fn drain(&mut self) -> InboxBatch {
        let mut batch = InboxBatch {
            messages: Vec::new(),
            notices: Vec::new(),
            settled: std::mem::take(&mut self.settled),
            refused: std::mem::take(&mut self.refused),
            submitted: std::mem::take(&mut self.submitted),
            ledger_changed: std::mem::take(&mut self.ledger_changed),
            accepted: self.take_accepted(),
            ended_submissions: std::mem::take(&mut self.ended_submissions),
            behind: std::mem::take(&mut self.behind),
            stopping: self.stopping,
        };
        while batch.messages.len() < BATCH_MAX {
            let Some(message) = self.next() else { break };
            batch.messages.push(message);
        }
        for (node, queue) in &mut self.notices {
            let notices = std::iter::from_fn(|| queue.pop()).take(NOTICES_BATCH_MAX);
            batch.notices.extend(notices.map(|notice| (*node, notice)));
        }
        batch
    }

    /// Takes a message of the node whose turn it is.
    fn next(&mut self) -> Option<(NodeId, Bytes)> {
        let waiting = |(node, queue): (&NodeId, &NodeQueue)| (!queue.messages.is_empty()).then_some(*node);
        let after = self.last_served.and_then(|last_served| {
            let after = (std::ops::Bound::Excluded(last_served), std::ops::Bound::Unbounded);
            self.queues.range(after).find_map(waiting)
        });
        let node = after.or_else(|| self.queues.iter().find_map(waiting))?;
        self.last_served = Some(node);
        let message = self.queues.get_mut(&node)?.pop()?;
        Some((node, message))
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use aegis_crypto::claims::VoteClaims;
    use aegis_crypto::{SecretKey, Typ, jws};

    use super::*;

    fn opened() -> Inbox {
        let inbox = Inbox::closed();
        inbox.open();
        inbox
    }

    fn node(id: u64) -> NodeId {
        NodeId::new(id).unwrap()
    }

    #[test]
    fn messages_are_taken_from_the_nodes_in_turn() {
        let inbox = opened();
        for _ in 0..MESSAGES_PER_NODE_MAX {
            assert!(inbox.push(node(1), Bytes::from_static(b"a")));
        }
        assert!(!inbox.push(node(1), Bytes::from_static(b"a")), "a message was accepted above the node's limit");
        assert!(inbox.push(node(2), Bytes::from_static(b"b")));
        assert!(inbox.push(node(3), Bytes::from_static(b"c")));
        let batch = inbox.take(None);
        let first: Vec<_> = batch.messages.iter().take(4).map(|(from, _)| from.get()).collect();
        assert_eq!(first, [1, 2, 3, 1]);
        assert_eq!(batch.messages.len(), BATCH_MAX);
        assert!(inbox.push(node(1), Bytes::from_static(b"a")), "a message was refused although the queue has room");
    }

    #[test]
    fn the_rate_of_each_node_is_limited() {
        let inbox = opened();
        let large = Bytes::from(vec![0; 8 << 20]);
        let mut taken = 0_u64;
        while inbox.push(node(1), large.clone()) {
            taken += 1;
            inbox.take(None);
            assert!(taken <= 8, "more than the bytes of two seconds were accepted at once");
        }
        assert!(inbox.push(node(2), large), "the limit of one node applied to another node");
    }

    #[test]
    fn each_notification_wakes_the_validator() {
        let inbox = opened();
        assert!(!inbox.state.lock().has_work());
        inbox.notify_ledger_change();
        assert!(inbox.take(None).ledger_changed);
        inbox.accepted(&ballots(UNCOUNTED_MAX));
        assert_eq!(inbox.take(None).accepted.len(), UNCOUNTED_MAX);
        inbox.end_submission(Ordinal(7), SubmissionEnd::Failed);
        assert_eq!(inbox.take(None).ended_submissions, [(Ordinal(7), SubmissionEnd::Failed)]);
        inbox.stop();
        assert!(inbox.take(None).stopping);
    }

    #[test]
    fn a_few_ballots_do_not_wake_the_validator() {
        let inbox = opened();
        inbox.accepted(&ballots(2));
        assert!(!inbox.state.lock().has_work());
        let soon = Instant::now() + Duration::from_millis(1);
        assert_eq!(inbox.take(Some(soon)).accepted.len(), 2);
        inbox.accepted(&ballots(2));
        inbox.accepted(&ballots(1));
        inbox.notify_ledger_change();
        let batch = inbox.take(None);
        assert_eq!((batch.ledger_changed, batch.accepted.len()), (true, 3));
    }

    #[test]
    fn the_accepted_ballots_that_wait_are_limited() {
        let (inbox, one) = (opened(), ballots(1));
        let fitting = ACCEPTED_BYTES_MAX / one[0].1.jws().len();
        for _ in 0..2 {
            (0..fitting + 9).for_each(|_| inbox.accepted(&one));
            assert_eq!(inbox.take(None).accepted.len(), fitting);
        }
    }

    fn ballots(count: usize) -> Vec<AcceptedBallot> {
        let claims = VoteClaims {
            aud: Digest::ZERO,
            sub: "ada".to_owned(),
            proposal: "prop_1".to_owned(),
            digest: Digest::ZERO,
            round: 1,
            said: "for".into(),
            confidence: "1".to_owned(),
            justification_sha256: None,
            jti: "1".to_owned(),
            iat: 0,
            exp: None,
            seq: None,
        };
        let jws = jws::sign(Typ::VOTE, &SecretKey::from_seed(&[1; 32]), &claims).unwrap();
        let signed = SignedBallot::parse(&jws).unwrap();
        vec![("vote_1_1".parse().unwrap(), signed.into()); count]
    }
}
