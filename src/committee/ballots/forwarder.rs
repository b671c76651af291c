//! Sends the ballots that this node receives, and the statements for meetings, to all validators, including its own.
//!
//! If the leader has answered an entry in the meantime, the validators probably have its ballots. They get only the
//! hashes then, and [fetch](crate::ballots::fetch) what they lack.

use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, MutexGuard};
use std::time::{Duration, Instant};

use aegis_crypto::Digest;
use aegis_ledger::Command;
use aegis_ledger::query::MeetingStatement;
use aegis_locks::Mutex;
use aegis_peers::{NodeId, Peers};
use bytes::Bytes;
use tokio::runtime::Handle;
use tokio::sync::Notify;
use tokio::task::AbortHandle;
use tokio::time::{sleep, timeout};

use crate::ballots::kept::{KEPT_FOR, KeptEntries};
use crate::inbox::Inbox;
use crate::network::{NOTICES, Network};
use crate::notice::{AnnouncedEntry, CommitteeNotice, combine};
use crate::observer::{Dropped, ValidatorObserver};
use crate::outbox::Outbox;

/// The forwarder sends notices at this interval. It sends an entry in full if the leader has not answered it after two
/// intervals. The delay does no harm, because validators look for missing ballots only much later.
const SEND_INTERVAL: Duration = Duration::from_millis(50);
/// Maximum size of the entries that arrive within an interval, in bytes.
const WAITING_BYTES_MAX: usize = 8 << 20;

/// An entry with ballots that waits to be sent to the validators.
#[derive(Debug)]
pub struct ForwardedEntry {
    encoded: Bytes,
    leaves: Vec<Digest>,
    is_answered: AtomicBool,
}

impl ForwardedEntry {
    /// Records that the leader has answered the entry. Call this only if all validators can read announcements.
    pub fn answered(&self) {
        self.is_answered.store(true, Ordering::Relaxed);
    }
}

#[derive(Debug, Default)]
struct WaitingEntries {
    entries: Vec<Arc<ForwardedEntry>>,
    /// The notices with statements for meetings.
    statements: Vec<Bytes>,
    bytes: usize,
}

#[derive(Debug, Default)]
struct EntryQueue {
    waiting: Mutex<WaitingEntries>,
    filled: Notify,
}

pub struct BallotForwarder {
    queue: Arc<EntryQueue>,
    observer: Arc<dyn ValidatorObserver>,
    task: AbortHandle,
}

pub struct BallotForwarderConfig {
    pub node: NodeId,
    pub peers: Peers,
    /// The inboxes of this node's validators.
    pub inboxes: Vec<Arc<Inbox>>,
    pub kept: Arc<KeptEntries>,
    /// Records the metrics.
    pub observer: Arc<dyn ValidatorObserver>,
}

impl BallotForwarder {
    /// Starts forwarding ballots on the current tokio runtime. Forwarding stops when the returned value is dropped.
    ///
    /// # Panics
    /// Panics outside a tokio runtime.
    pub fn start(config: BallotForwarderConfig) -> Self {
        let queue = Arc::new(EntryQueue::default());
        let runtime = Handle::current();
        let observer = Arc::clone(&config.observer);
        let outbox = Outbox::new(NOTICES, Network::Nodes(config.peers.clone()), runtime.clone(), Arc::clone(&observer));
        let task = runtime.spawn(forward_ballots(Arc::clone(&queue), outbox, config));
        Self { queue, observer, task: task.abort_handle() }
    }

    /// Forwards an encoded entry whose ballots have these leaf hashes. This method never waits: if there is no room, the
    /// entry is not sent to the validators, and a metric counts it. The ledger still receives the entry.
    pub fn forward(&self, encoded: Bytes, leaves: Vec<Digest>) -> Option<Arc<ForwardedEntry>> {
        let mut waiting = self.reserve(encoded.len())?;
        let entry = Arc::new(ForwardedEntry { encoded, leaves, is_answered: AtomicBool::new(false) });
        waiting.entries.push(Arc::clone(&entry));
        drop(waiting);
        self.queue.filled.notify_one();
        Some(entry)
    }

    /// Like [`Self::forward`], for a statement for a meeting. Ignores other commands.
    /// Returns false if it is another command.
    pub fn forward_statement(&self, command: &Command) -> bool {
        if MeetingStatement::of(command).is_none() {
            return false;
        }
        let notice = CommitteeNotice::Contribution(Box::new(command.clone())).encode();
        if let Some(mut waiting) = self.reserve(notice.len()) {
            waiting.statements.push(notice);
            self.queue.filled.notify_one();
        }
        true
    }

    fn reserve(&self, bytes: usize) -> Option<MutexGuard<'_, WaitingEntries>> {
        let mut waiting = self.queue.waiting.lock();
        if waiting.bytes + bytes > WAITING_BYTES_MAX {
            drop(waiting);
            self.observer.dropped(Dropped::Unsent, 1);
            return None;
        }
        waiting.bytes += bytes;
        Some(waiting)
    }
}

impl Drop for BallotForwarder {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn forward_ballots(queue: Arc<EntryQueue>, mut outbox: Outbox, config: BallotForwarderConfig) {
    let mut unanswered = Vec::new();
    loop {
        while unanswered.is_empty() && timeout(KEPT_FOR, queue.filled.notified()).await.is_err() {
            config.kept.expire(Instant::now());
        }
        sleep(SEND_INTERVAL).await;
        let arrived = std::mem::take(&mut *queue.waiting.lock());
        let ballots = next_notices(&mut unanswered, arrived.entries, &config.kept, Instant::now());
        for notice in ballots.into_iter().chain(arrived.statements) {
            outbox.send(None, &notice);
            for inbox in &config.inboxes {
                if !inbox.push_notice(config.node, notice.clone()) {
                    config.observer.dropped(Dropped::Flood, 1);
                }
            }
        }
    }
}

/// Returns the notices at the end of an interval. `unanswered` holds the entries that wait for one more interval.
fn next_notices(
    unanswered: &mut Vec<Arc<ForwardedEntry>>,
    arrived: Vec<Arc<ForwardedEntry>>,
    kept: &KeptEntries,
    now: Instant,
) -> Vec<Bytes> {
    let is_answered = |entry: &Arc<ForwardedEntry>| entry.is_answered.load(Ordering::Relaxed);
    let (answered, waiting): (Vec<_>, _) = arrived.into_iter().partition(is_answered);
    let (mut announced, mut whole) = (Vec::new(), Vec::new());
    for entry in std::mem::replace(unanswered, waiting).into_iter().chain(answered) {
        match is_answered(&entry).then(|| kept.keep(&entry.encoded, now)).flatten() {
            Some(number) => announced.push(AnnouncedEntry { number, leaves: entry.leaves.clone() }),
            None => whole.push(entry.encoded.clone()),
        }
    }
    let mut notices = combine(&whole);
    if !announced.is_empty() {
        notices.push(CommitteeNotice::Announced(announced).encode());
    }
    notices
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entry(text: &'static str, is_answered: bool) -> Arc<ForwardedEntry> {
        Arc::new(ForwardedEntry {
            encoded: text.into(),
            leaves: vec![Digest::of(text)],
            is_answered: is_answered.into(),
        })
    }

    fn announced(number: u64, text: &str) -> Bytes {
        let leaves = vec![Digest::of(text)];
        CommitteeNotice::Announced(vec![AnnouncedEntry { number, leaves }]).encode()
    }

    #[test]
    fn answered_entries_are_announced_and_others_are_sent_after_two_intervals() {
        let (kept, now, mut waiting) = (KeptEntries::default(), Instant::now(), Vec::new());
        let slow = entry("slow", false);
        let arrived = vec![entry("ignored", false), entry("quick", true), slow.clone()];
        let first = next_notices(&mut waiting, arrived, &kept, now);
        assert_eq!(first, [announced(0, "quick")]);
        slow.answered();
        let second = next_notices(&mut waiting, Vec::new(), &kept, now);
        let ignored = CommitteeNotice::Ballots(vec![b"ignored"]).encode();
        assert_eq!(second, [ignored, announced(1, "slow")]);
        assert!(waiting.is_empty());
        assert_eq!(kept.get(&[0, 1].into(), 9), ["quick", "slow"]);
    }

    #[test]
    fn an_entry_that_cannot_be_kept_is_sent() {
        let (kept, now) = (KeptEntries::default(), Instant::now());
        for len in [1 << 20, 1] {
            let filler = Bytes::from(vec![0; len]);
            while kept.keep(&filler, now).is_some() {}
        }
        let notices = next_notices(&mut Vec::new(), vec![entry("one", true)], &kept, now);
        assert_eq!(notices, [CommitteeNotice::Ballots(vec![b"one"]).encode()]);
    }
}
