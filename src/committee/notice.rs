//! Messages to validators that are not part of the PBFT protocol: ballots that nodes have received, objections,
//! complaints, signed checkpoints of the audit log, and missing contributions to secret votes.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use aegis_ledger::Command;
use aegis_peers::{NodeId, Peers};
use bytes::Bytes;
use serde::{Deserialize, Serialize};
use tokio::runtime::Handle;
use tokio::sync::Notify;
use tokio::task::AbortHandle;

use crate::distrust::Complaint;
use crate::inbox::Inbox;
use crate::network::{NOTICES, Network};
use crate::objections::Objection;
use crate::observer::{Dropped, ValidatorObserver};
use crate::outbox::Outbox;

/// Ballots are combined into notices of at most this size. Only a notice with a single large entry may be larger.
const COMBINED_BYTES: usize = 256 << 10;
/// How long ballots wait for more ballots before they are sent. The delay does no harm, because validators look for
/// missing ballots only much later.
const COMBINE_WITHIN: Duration = Duration::from_millis(100);
/// Maximum size of the ballots that wait to be sent, in bytes.
const WAITING_BYTES_MAX: usize = 8 << 20;

/// A message that is not part of the PBFT protocol.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum CommitteeNotice<'a> {
    /// Ledger entries with ballots, each encoded as it was submitted.
    #[serde(borrow)]
    Ballots(Vec<&'a [u8]>),
    Objection(Box<Objection>),
    /// A complaint about a leader.
    Complaint(Box<Complaint>),
    /// A checkpoint of the audit log, as a note that a seat has signed.
    Head(&'a str),
    /// A seat's contribution to a joint key or to a decryption, which the ledger lacks.
    Contribution(Box<Command>),
}

#[derive(Serialize, Deserialize)]
enum VersionedNotice<'a> {
    #[serde(borrow)]
    V1(CommitteeNotice<'a>),
}

impl<'a> CommitteeNotice<'a> {
    pub(crate) fn encode(self) -> Bytes {
        postcard::to_allocvec(&VersionedNotice::V1(self))
            .expect("notices have only encodable fields")
            .into()
    }

    /// Decodes a notice. Returns `None` if the bytes are not a valid notice.
    pub(crate) fn decode(bytes: &'a [u8]) -> Option<Self> {
        match postcard::take_from_bytes(bytes) {
            Ok((VersionedNotice::V1(notice), [])) => Some(notice),
            Ok(_) | Err(_) => None,
        }
    }
}

#[derive(Debug, Default)]
struct WaitingNotices {
    entries: Vec<Bytes>,
    bytes: usize,
}

#[derive(Debug, Default)]
struct NoticeQueue {
    waiting: Mutex<WaitingNotices>,
    filled: Notify,
}

/// Sends the ballots that this node receives to all validators, including its own.
pub struct BallotForwarder {
    queue: Arc<NoticeQueue>,
    observer: Arc<dyn ValidatorObserver>,
    task: AbortHandle,
}

pub struct BallotForwarderConfig {
    pub node: NodeId,
    pub peers: Peers,
    /// The inboxes of this node's validators; empty if it has no seat.
    pub inboxes: Vec<Arc<Inbox>>,
    /// Records the metrics.
    pub observer: Arc<dyn ValidatorObserver>,
}

impl BallotForwarder {
    /// Starts forwarding ballots on the current tokio runtime. Forwarding stops when the returned value is dropped.
    ///
    /// # Panics
    /// Panics outside a tokio runtime.
    #[must_use]
    pub fn start(config: BallotForwarderConfig) -> Self {
        let queue = Arc::new(NoticeQueue::default());
        let runtime = Handle::current();
        let observer = Arc::clone(&config.observer);
        let outbox = Outbox::new(
            NOTICES,
            Network::Nodes(config.peers.clone()),
            runtime.clone(),
            Arc::clone(&observer),
        );
        let task = runtime.spawn(forward_ballots(Arc::clone(&queue), outbox, config));
        Self {
            queue,
            observer,
            task: task.abort_handle(),
        }
    }

    /// Forwards an encoded entry with ballots. This method never waits: if there is no room, the entry is not sent to
    /// the validators, and a metric counts it. The ledger still receives the entry.
    pub fn forward(&self, entry: Bytes) {
        let mut waiting = self.queue.lock();
        if waiting.bytes + entry.len() > WAITING_BYTES_MAX {
            drop(waiting);
            return self.observer.dropped(Dropped::Unsent, 1);
        }
        waiting.bytes += entry.len();
        waiting.entries.push(entry);
        drop(waiting);
        self.queue.filled.notify_one();
    }
}

impl Drop for BallotForwarder {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl NoticeQueue {
    // No code panics while it holds the lock, so the data is consistent even if the lock is
    // poisoned.
    fn lock(&self) -> std::sync::MutexGuard<'_, WaitingNotices> {
        self.waiting.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

async fn forward_ballots(
    queue: Arc<NoticeQueue>,
    mut outbox: Outbox,
    config: BallotForwarderConfig,
) {
    loop {
        queue.filled.notified().await;
        tokio::time::sleep(COMBINE_WITHIN).await;
        let entries = std::mem::take(&mut *queue.lock()).entries;
        for notice in combine(&entries) {
            outbox.send(None, &notice);
            for inbox in &config.inboxes {
                if !inbox.push_notice(config.node, notice.clone()) {
                    config.observer.dropped(Dropped::Flood, 1);
                }
            }
        }
    }
}

/// Combines entries into as few notices as possible.
fn combine(entries: &[Bytes]) -> Vec<Bytes> {
    let mut notices = Vec::new();
    let (mut group, mut bytes) = (Vec::new(), 0);
    for entry in entries {
        if bytes + entry.len() > COMBINED_BYTES && !group.is_empty() {
            notices.push(CommitteeNotice::Ballots(std::mem::take(&mut group)).encode());
            bytes = 0;
        }
        bytes += entry.len();
        group.push(&entry[..]);
    }
    if !group.is_empty() {
        notices.push(CommitteeNotice::Ballots(group).encode());
    }
    notices
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::network::NOTICE_BYTES_MAX;

    #[test]
    fn notices_survive_encoding_and_other_bytes_are_rejected() {
        let notice = CommitteeNotice::Ballots(vec![b"one", b"two"]).encode();
        assert_eq!(
            CommitteeNotice::decode(&notice),
            Some(CommitteeNotice::Ballots(vec![b"one", b"two"]))
        );
        assert_eq!(CommitteeNotice::decode(&[&notice[..], &[0]].concat()), None);
        for cut in 0..notice.len() {
            assert_eq!(CommitteeNotice::decode(&notice[..cut]), None);
        }
        assert_eq!(
            CommitteeNotice::decode(&[1, 0, 0]),
            None,
            "a notice of an unknown kind was decoded"
        );
    }

    #[test]
    fn entries_are_combined_up_to_a_size_limit() {
        assert!(combine(&[]).is_empty());
        let small = Bytes::from(vec![1; 1_000]);
        assert_eq!(combine(&vec![small.clone(); 100]).len(), 1);
        assert_eq!(combine(&vec![small.clone(); 600]).len(), 3);
        let large = Bytes::from(vec![1; COMBINED_BYTES + 1]);
        let notices = combine(&[small.clone(), large, small]);
        assert_eq!(notices.len(), 3);
        assert!(notices.iter().all(|notice| notice.len() < NOTICE_BYTES_MAX));
    }
}
