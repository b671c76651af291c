//! Decides when followers learn that entries are committed.
//!
//! A commit index is usually sent together with the next entries, or after a short delay if there are no new entries.
//! So a write of a single client needs one message to each follower instead of two. Even appends with entries do not
//! always carry the newest commit index. Followers then apply several entries at once, which is cheaper than waking up
//! for each entry. A commit index is sent at once if another node waits for an entry.
//!
//! No commit waits for a learner, such as a witness. So a learner gets its entries only as often as a new commit index,
//! and writes them with one sync.

use std::time::Duration;

use futures::{Stream, StreamExt, stream};
use openraft::raft::AppendEntriesRequest;
use tokio::sync::watch;
use tokio::time::{Instant, sleep, timeout_at};

use crate::record;
use crate::types::{LogId, Types};

/// How long a commit index waits for entries with which it can be sent. A single client normally sends its next write
/// within this time, even on a slow machine. Reads do not wait for this delay, because the heartbeats that confirm the
/// leader carry the commit index as well.
const COMMIT_DELAY: Duration = Duration::from_millis(5);
/// For this time after a commit index was sent, appends with entries carry no newer one.
const COMMIT_INTERVAL: Duration = Duration::from_millis(10);
/// After an append of this size, a learner gets the next one without a pause, since it may be catching up.
const LARGE_APPEND_BYTES: usize = 32 << 10;

pub(crate) fn is_large(append: &AppendEntriesRequest<Types>) -> bool {
    let sizes = append.entries.iter().map(|entry| record::encode(&entry.payload).len());
    sizes.sum::<usize>() >= LARGE_APPEND_BYTES
}

/// The index of the last entry that other nodes wait to apply. The initial value is 0, the index of the entry that
/// founds the cluster, because no node waits for that entry.
#[derive(Clone, Debug, Default)]
pub(crate) struct UrgentCommits(watch::Sender<u64>);

impl UrgentCommits {
    /// Records that other nodes wait for this committed entry.
    pub(crate) fn add(&self, index: u64) {
        self.0.send_modify(|last| *last = index.max(*last));
    }

    pub(crate) fn subscribe(&self) -> watch::Receiver<u64> {
        self.0.subscribe()
    }
}

/// Reduces how often a follower learns of new commits. An append without entries, which only carries a commit index, is
/// skipped if another append follows soon. For some time, appends with entries repeat the last commit index that was
/// sent, unless a commit is urgent. openraft matches answers to appends by log position, so it accepts that the number
/// of answers differs from the number of appends.
pub(crate) fn throttle_commits<S>(
    input: S,
    urgent: watch::Receiver<u64>,
    is_learner: impl Fn() -> bool + Send,
) -> impl Stream<Item = AppendEntriesRequest<Types>> + Send
where
    S: Stream<Item = AppendEntriesRequest<Types>> + Send + Unpin + 'static,
{
    let throttle = CommitThrottle { input: input.fuse(), urgent, last_sent: None, unsent: None, learner_pause: None };
    stream::unfold((throttle, is_learner), |(mut throttle, is_learner)| async move {
        let request = if is_learner() && throttle.unsent.is_none() {
            throttle.next_for_learner().await?
        } else {
            throttle.next_for_voter().await?
        };
        Some((request, (throttle, is_learner)))
    })
}

/// Decides which commit indexes are sent to one follower.
struct CommitThrottle<S> {
    input: S,
    urgent: watch::Receiver<u64>,
    /// The last commit that was sent to the follower, and the time of sending.
    last_sent: Option<(LogId, Instant)>,
    /// An append without entries, for the commit index that the last entries did not carry.
    unsent: Option<AppendEntriesRequest<Types>>,
    /// The time until which a learner gets no further append, unless a commit is urgent.
    learner_pause: Option<Instant>,
}

impl<S> CommitThrottle<S>
where
    S: Stream<Item = AppendEntriesRequest<Types>> + Unpin,
{
    fn sent_index(&self) -> u64 {
        self.last_sent.map_or(0, |(commit, _)| commit.index)
    }

    /// openraft reads the log only when it is asked for an append, so the append has all entries of the pause.
    async fn next_for_learner(&mut self) -> Option<AppendEntriesRequest<Types>> {
        if let Some(until) = self.learner_pause {
            let sent_index = self.sent_index();
            let urgent = self.urgent.wait_for(|index| *index > sent_index);
            drop(timeout_at(until, urgent).await);
        }
        let request = self.input.next().await?;
        let now = Instant::now();
        self.learner_pause = (!is_large(&request)).then_some(now + COMMIT_INTERVAL);
        self.last_sent = request.leader_commit.map(|commit| (commit, now));
        Some(request)
    }

    async fn next_for_voter(&mut self) -> Option<AppendEntriesRequest<Types>> {
        let sent_index = self.sent_index();
        let mut request = match self.unsent.take() {
            Some(unsent) => unsent,
            None => self.input.next().await?,
        };
        while request.entries.is_empty() {
            let next = tokio::select! {
                next = self.input.next() => next,
                // `wait_for` fails only if no sender exists, but the source of these appends holds one.
                _ = self.urgent.wait_for(|index| *index > sent_index) => None,
                () = sleep(COMMIT_DELAY) => None,
            };
            match next {
                Some(next) => request = next,
                None => break,
            }
        }
        let is_urgent = *self.urgent.borrow() > sent_index;
        match (self.last_sent, request.entries.last()) {
            (Some((commit, at)), Some(last)) if !is_urgent && at.elapsed() < COMMIT_INTERVAL => {
                let is_newer = request.leader_commit > Some(commit);
                self.unsent = is_newer.then(|| AppendEntriesRequest {
                    vote: request.vote,
                    prev_log_id: Some(last.log_id),
                    entries: Vec::new(),
                    leader_commit: request.leader_commit,
                });
                request.leader_commit = Some(commit);
            }
            _ => self.last_sent = request.leader_commit.map(|commit| (commit, Instant::now())),
        }
        Some(request)
    }
}

#[cfg(test)]
mod tests {
    use futures::channel::mpsc;
    use tokio::time::{advance, timeout};

    use super::*;
    use crate::types::{Payload, RaftEntry, RaftVote, log_id};

    fn append(committed: u64, entry: Option<u64>) -> AppendEntriesRequest<Types> {
        let entry = entry.map(|index| RaftEntry { log_id: log_id(1, index), payload: Payload::Blank });
        AppendEntriesRequest {
            vote: RaftVote::new_committed(1, 1),
            prev_log_id: None,
            entries: entry.into_iter().collect(),
            leader_commit: Some(log_id(1, committed)),
        }
    }

    /// Returns the index of the append's entry, if it has one, and its commit index.
    fn read(request: Option<AppendEntriesRequest<Types>>) -> (Option<u64>, u64) {
        let request = request.unwrap();
        let entry = request.entries.first().map(|entry| entry.log_id.index);
        (entry, request.leader_commit.unwrap().index)
    }

    #[tokio::test(start_paused = true)]
    async fn a_commit_is_sent_with_the_next_entry_unless_it_is_urgent() {
        let urgent = UrgentCommits::default();
        let (appends, input) = mpsc::unbounded();
        let output = throttle_commits(input, urgent.subscribe(), || false);
        let mut output = std::pin::pin!(output);

        appends.unbounded_send(append(4, None)).unwrap();
        let early = timeout(COMMIT_DELAY / 2, output.next()).await;
        assert!(early.is_err(), "the commit was sent without waiting for an entry");

        let began = Instant::now();
        appends.unbounded_send(append(4, None)).unwrap();
        appends.unbounded_send(append(4, Some(5))).unwrap();
        assert_eq!(read(output.next().await), (Some(5), 4));
        assert_eq!(began.elapsed(), Duration::ZERO, "the commit was not sent together with the entry");

        appends.unbounded_send(append(5, None)).unwrap();
        assert_eq!(read(output.next().await), (None, 5));
        assert_eq!(began.elapsed(), COMMIT_DELAY, "the commit was not sent after the delay");

        let began = Instant::now();
        urgent.add(6);
        appends.unbounded_send(append(6, None)).unwrap();
        assert_eq!(read(output.next().await), (None, 6));
        assert_eq!(began.elapsed(), Duration::ZERO);

        appends.unbounded_send(append(7, None)).unwrap();
        assert_eq!(read(output.next().await), (None, 7));
        assert_eq!(began.elapsed(), COMMIT_DELAY, "commit 7 was sent before the delay");
    }

    #[tokio::test(start_paused = true)]
    async fn entries_carry_a_new_commit_only_after_a_pause() {
        let urgent = UrgentCommits::default();
        let (appends, input) = mpsc::unbounded();
        let output = throttle_commits(input, urgent.subscribe(), || false);
        let mut output = std::pin::pin!(output);
        let began = Instant::now();
        for (committed, entry, expected) in [(4, 5, 4), (5, 6, 4), (6, 7, 4)] {
            appends.unbounded_send(append(committed, Some(entry))).unwrap();
            assert_eq!(read(output.next().await), (Some(entry), expected));
        }
        urgent.add(5);
        assert_eq!(read(output.next().await), (None, 6));
        assert_eq!(began.elapsed(), Duration::ZERO, "the urgent commit 5 was delayed");

        appends.unbounded_send(append(7, Some(8))).unwrap();
        assert_eq!(read(output.next().await), (Some(8), 6));
        assert_eq!(read(output.next().await), (None, 7));
        assert_eq!(began.elapsed(), COMMIT_DELAY, "the commit was not sent after the delay");

        advance(COMMIT_INTERVAL).await;
        appends.unbounded_send(append(8, Some(9))).unwrap();
        assert_eq!(read(output.next().await), (Some(9), 8), "the entry does not carry the new commit after the pause");
        appends.unbounded_send(append(8, Some(10))).unwrap();
        assert_eq!(read(output.next().await), (Some(10), 8));
        let more = timeout(COMMIT_DELAY * 2, output.next()).await;
        assert!(more.is_err(), "an append was sent although the commit is not new");
    }

    #[tokio::test(start_paused = true)]
    async fn a_learner_waits_for_more_entries_unless_they_are_urgent_or_many() {
        let urgent = UrgentCommits::default();
        let (appends, input) = mpsc::unbounded();
        let output = throttle_commits(input, urgent.subscribe(), || true);
        let mut output = std::pin::pin!(output);
        let mut delay_of = async |request: AppendEntriesRequest<Types>| {
            let (began, expected) = (Instant::now(), read(Some(request.clone())));
            appends.unbounded_send(request).unwrap();
            assert_eq!(read(output.next().await), expected);
            began.elapsed()
        };
        assert_eq!(delay_of(append(4, Some(5))).await, Duration::ZERO);
        assert_eq!(delay_of(append(5, Some(6))).await, COMMIT_INTERVAL);
        assert_eq!(delay_of(append(6, None)).await, COMMIT_INTERVAL);

        urgent.add(7);
        urgent.add(6);
        assert_eq!(delay_of(append(7, Some(7))).await, Duration::ZERO);

        let mut large = append(9, Some(8));
        large.entries[0].payload = Payload::Normal(record::command(0, &[0; LARGE_APPEND_BYTES]));
        assert_eq!(delay_of(large).await, COMMIT_INTERVAL);
        assert_eq!(delay_of(append(9, Some(9))).await, Duration::ZERO);
    }
}
