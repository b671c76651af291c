//! Combines ballots that arrive at the same time, so that they share a log entry.
//!
//! An entry has costs of its own on every node: a round of Raft, a sync, an audit entry. While an entry is in progress,
//! further ballots of its space wait until no more arrive, and then share the next entry. A ballot that arrives alone
//! never waits. Ballots of different spaces stay apart, because an audit entry concerns one space.

use std::collections::BTreeMap;
use std::mem;
use std::pin::pin;
use std::sync::{Arc, MutexGuard};
use std::time::Duration;

use aegis_ledger::{BATCH_MAX, ReceivedBallot, SpaceId};
use aegis_locks::Mutex;
use futures::future::BoxFuture;
use tokio::sync::oneshot;
use tokio::task::yield_now;
use tokio::time::{Instant, timeout};

use super::repetitions::CastBallot;
use crate::backend::SubmitError;
use crate::problem::Problem;

/// The number of entries with ballots of one space that are in progress at the same time.
const IN_PROGRESS_MAX: usize = 2;
/// An entry waits for no further ballots once it has this many.
const GROUP_BALLOTS: usize = 128;
/// An entry waits for no further ballots once the runtime has looked this often for requests, and none has added one.
const IDLE_POLLS: u32 = 4;
const GROUP_WAIT_MAX: Duration = Duration::from_millis(20);
/// After this time, an entry no longer holds back others. Validators learn of ballots only when they are submitted, so
/// a leader must not be able to delay them by withholding its answers.
const TURN_MAX: Duration = Duration::from_millis(100);
/// An entry holds back others only as long as nodes may need to process it. After that, it waits for a link or a disk.
const TURN_PER_ENTRY: Duration = Duration::from_millis(3);
const TURN_PER_BALLOT: Duration = Duration::from_micros(500);
/// An entry that has reached this size gets no further ballots.
const GROUP_BYTES: usize = 256 << 10;

/// The space that a voter's id names.
type VoterSpace = Option<SpaceId>;

type SubmittedEntry = BoxFuture<'static, Result<Vec<CastBallot>, Problem>>;

type Cast = Result<CastBallot, Problem>;

struct WaitingBallot {
    ballot: ReceivedBallot,
    result: oneshot::Sender<Cast>,
}

#[derive(Default)]
struct Group {
    /// The number of turns, including one that still collects ballots.
    in_progress: usize,
    is_collecting: bool,
    waiting: Vec<WaitingBallot>,
}

pub(super) struct BallotGroups {
    submit_entry: Box<dyn Fn(Vec<ReceivedBallot>) -> SubmittedEntry + Send + Sync>,
    by_space: Mutex<BTreeMap<VoterSpace, Group>>,
}

/// The right to have an entry in progress. When it is dropped, the waiting ballots get the right.
struct GroupTurn {
    groups: Arc<BallotGroups>,
    space: VoterSpace,
}

enum Joined {
    /// The ballot can be submitted at once.
    First(ReceivedBallot, GroupTurn),
    /// The ballot waits for the next entry.
    Waiting(oneshot::Receiver<Cast>),
}

impl BallotGroups {
    pub(super) fn new(
        submit_entry: impl Fn(Vec<ReceivedBallot>) -> SubmittedEntry + Send + Sync + 'static,
    ) -> Arc<Self> {
        Arc::new(Self { submit_entry: Box::new(submit_entry), by_space: Mutex::default() })
    }

    /// Submits a ballot, alone or with others, and returns its result.
    pub(super) async fn cast(self: &Arc<Self>, ballot: ReceivedBallot) -> Cast {
        match self.join(ballot) {
            Joined::First(ballot, turn) => {
                let mut cast = turn.submit(vec![ballot]).await;
                cast.pop().unwrap_or_else(|| Err(Problem::wrong_receipt()))
            }
            // The sender is dropped without a result only if the task that submits the ballots was aborted.
            Joined::Waiting(result) => result.await.unwrap_or_else(|_| Err(SubmitError::Unknown.into())),
        }
    }

    fn join(self: &Arc<Self>, ballot: ReceivedBallot) -> Joined {
        let space = ballot.signed.ballot().voter.space();
        let mut groups = self.by_space.lock();
        let group = groups.entry(space.clone()).or_default();
        if group.in_progress == 0 {
            return Joined::First(ballot, self.take_turn(group, space));
        }
        let (result, waiting) = oneshot::channel();
        group.waiting.push(WaitingBallot { ballot, result });
        self.start_next(groups, space);
        Joined::Waiting(waiting)
    }

    fn take_turn(self: &Arc<Self>, group: &mut Group, space: VoterSpace) -> GroupTurn {
        group.in_progress += 1;
        let groups = Arc::clone(self);
        GroupTurn { groups, space }
    }

    /// Begins to collect the next entry, if ballots wait and a turn is free.
    fn start_next(self: &Arc<Self>, mut groups: MutexGuard<'_, BTreeMap<VoterSpace, Group>>, space: VoterSpace) {
        let Some(group) = groups.get_mut(&space) else {
            return;
        };
        if group.waiting.is_empty() && group.in_progress == 0 {
            groups.remove(&space);
        } else if !group.waiting.is_empty() && !group.is_collecting && group.in_progress < IN_PROGRESS_MAX {
            group.is_collecting = true;
            let turn = self.take_turn(group, space);
            // A runtime that is shutting down drops the turn at once, which takes the lock.
            drop(groups);
            tokio::spawn(turn.cast_waiting());
        }
    }

    /// Submits ballots in one entry, and returns a result for each.
    async fn submit(&self, ballots: Vec<ReceivedBallot>) -> Vec<Cast> {
        let count = ballots.len();
        match (self.submit_entry)(ballots).await {
            Ok(cast) => cast.into_iter().map(Ok).collect(),
            Err(problem) => (0..count).map(|_| Err(problem.clone())).collect(),
        }
    }
}

impl GroupTurn {
    async fn cast_waiting(self) {
        let waiting = self.collect().await.into_iter();
        let (ballots, results): (Vec<_>, Vec<_>) = waiting.map(|it| (it.ballot, it.result)).unzip();
        let cast = self.submit(ballots).await;
        for (result, cast) in results.into_iter().zip(cast) {
            // Sending fails only if the client has disconnected.
            drop(result.send(cast));
        }
    }

    async fn submit(self, ballots: Vec<ReceivedBallot>) -> Vec<Cast> {
        let groups = Arc::clone(&self.groups);
        let count = u32::try_from(ballots.len()).unwrap_or(u32::MAX);
        let turn = TURN_MAX.min(TURN_PER_ENTRY + TURN_PER_BALLOT * count);
        let mut submitted = pin!(groups.submit(ballots));
        let in_time = timeout(turn, &mut submitted).await;
        drop(self);
        match in_time {
            Ok(cast) => cast,
            Err(_) => submitted.await,
        }
    }

    /// Lets the requests that are ready run first, for as long as they add ballots.
    async fn collect(&self) -> Vec<WaitingBallot> {
        let (began, mut before, mut idle) = (Instant::now(), 0, 0);
        loop {
            {
                let mut groups = self.groups.by_space.lock();
                let group = groups.entry(self.space.clone()).or_default();
                let count = group.waiting.len();
                idle = if count == before { idle + 1 } else { 0 };
                if idle == IDLE_POLLS || count >= GROUP_BALLOTS || began.elapsed() >= GROUP_WAIT_MAX {
                    let next = take_next(&mut group.waiting);
                    group.is_collecting = false;
                    self.groups.start_next(groups, self.space.clone());
                    return next;
                }
                before = count;
            }
            yield_now().await;
        }
    }
}

impl Drop for GroupTurn {
    fn drop(&mut self) {
        let mut groups = self.groups.by_space.lock();
        if let Some(group) = groups.get_mut(&self.space) {
            group.in_progress -= 1;
        }
        self.groups.start_next(groups, self.space.take());
    }
}

/// Takes the ballots for the next entry, in the order in which they arrived.
fn take_next(waiting: &mut Vec<WaitingBallot>) -> Vec<WaitingBallot> {
    let mut bytes = 0;
    let fitting = waiting.iter().take(BATCH_MAX).take_while(|waiting| {
        let is_open = bytes < GROUP_BYTES;
        let ReceivedBallot { signed, justification } = &waiting.ballot;
        bytes += signed.jws().len() + justification.as_ref().map_or(0, String::len);
        is_open
    });
    let count = fitting.count();
    let rest = waiting.split_off(count);
    mem::replace(waiting, rest)
}

#[cfg(test)]
mod tests;
