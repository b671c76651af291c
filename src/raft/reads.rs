//! Linearizable reads on any node.
//!
//! A read barrier is the ReadIndex protocol (Ongaro's dissertation, section 6.4). The leader confirms with a round of
//! heartbeats that it still leads, and returns its commit index. The reader then waits until its own node has applied
//! that index. Leases are never used. Readers that arrive during a round share the next one, because only a round that
//! began after a read arrived can confirm the read. So a follower asks its leader once for many readers.
//!
//! If a round fails because there is no leader or leadership is being transferred, it is repeated until the deadline.
//! If the cluster has been without a leader for longer than the deadline, a read fails almost at once.

mod gathering;

use std::sync::Arc;
use std::time::Duration;

use futures::StreamExt;
use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;
use openraft::LinearizerOption;
use tokio::sync::{mpsc, oneshot, watch};
use tokio::time::{Instant, sleep_until, timeout_at};
use tokio_util::sync::CancellationToken;

use self::gathering::GatheredReaders;
use crate::apply::state::Core;
use crate::leader_access::LeaderAccess;
use crate::retry::RetryPause;
use crate::status::Leaderless;
use crate::types::{RawId, node_id};
use crate::wire::{self, BARRIER, Barrier, BarrierAnswer};

/// The maximum number of waiting readers. Further readers get an error at once.
const READERS_MAX: usize = 65_536;
/// The maximum number of rounds in progress: one waits for the leader's confirmation, and the others wait until this
/// node has applied their index.
const ROUNDS_MAX: usize = 4;

/// Why a linearizable read is not possible.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BarrierError {
    #[error("too many reads are waiting; the limit is {limit}")]
    Busy { limit: usize },
    #[error("no leader has confirmed the read within {after:?}")]
    NoLeader { after: Duration },
    /// A leader confirmed the read, but this node has not applied the required index in time.
    #[error("this node still has to apply {entries} committed entries before it can answer")]
    Behind { entries: u64 },
    #[error("this node is stopping")]
    Stopping,
}

struct WaitingReader {
    reply: oneshot::Sender<Result<u64, BarrierError>>,
    deadline: Instant,
}

/// Requests read barriers from the [`ReadRounds`] task. Cheap to clone.
#[derive(Clone)]
pub(crate) struct ReadBarriers {
    queue: mpsc::Sender<WaitingReader>,
    gathered: Arc<GatheredReaders>,
    leader_access: LeaderAccess,
    deadline: Duration,
    leaderless: watch::Receiver<Option<Leaderless>>,
}

impl ReadBarriers {
    /// Creates the handle for readers, and the task that serves them.
    pub(crate) fn new(
        leader_access: LeaderAccess,
        applied: watch::Receiver<Option<u64>>,
        deadline: Duration,
        leaderless: watch::Receiver<Option<Leaderless>>,
    ) -> (Self, ReadRounds) {
        let context = RoundContext { leader_access: leader_access.clone(), applied };
        let (queue, readers) = mpsc::channel(READERS_MAX);
        let rounds = ReadRounds {
            readers,
            context,
            waiting: Vec::new(),
            rounds: FuturesUnordered::new(),
            pause: RetryPause::new(),
        };
        let this = Self { queue, gathered: Arc::default(), leader_access, deadline, leaderless };
        (this, rounds)
    }

    /// Waits until this node has applied all entries that were committed on any node when the call began. Returns the
    /// index that this node has applied.
    pub(crate) async fn wait(&self) -> Result<u64, BarrierError> {
        self.gathered.share(|| self.clone().request()).await
    }

    async fn request(self) -> Result<u64, BarrierError> {
        let (reply, result) = oneshot::channel();
        let timeout = match &*self.leaderless.borrow() {
            Some(leaderless) => leaderless.read_timeout(self.deadline),
            None => self.deadline,
        };
        let reader = WaitingReader { reply, deadline: Instant::now() + timeout };
        self.queue.try_send(reader).map_err(|error| match error {
            mpsc::error::TrySendError::Full(_) => BarrierError::Busy { limit: READERS_MAX },
            mpsc::error::TrySendError::Closed(_) => BarrierError::Stopping,
        })?;
        result.await.unwrap_or(Err(BarrierError::NoLeader { after: timeout }))
    }

    /// Returns true if a leader that has a majority answers within this time.
    pub(crate) async fn is_led(&self, within: Duration) -> bool {
        self.leader_index(within).await.is_some()
    }

    /// Returns the commit index of a leader that has a majority and answers within this time.
    pub(crate) async fn leader_index(&self, within: Duration) -> Option<u64> {
        let leader = self.leader_access.leadership.borrow().leader?;
        confirm(&self.leader_access, leader, Instant::now() + within).await
    }
}

/// The access to the leader and the applied index, which a round needs.
#[derive(Clone)]
struct RoundContext {
    leader_access: LeaderAccess,
    applied: watch::Receiver<Option<u64>>,
}

/// The result of a round.
enum BarrierRound {
    /// This node has applied this index, which includes all entries that the readers must see.
    Applied(u64),
    /// This node still has to apply this many entries.
    Behind(u64),
    /// No leader confirmed the round.
    Failed,
}

impl RoundContext {
    async fn round(mut self, leader: RawId, deadline: Instant) -> BarrierRound {
        let Some(index) = confirm(&self.leader_access, leader, deadline).await else {
            return BarrierRound::Failed;
        };
        let reflects = |applied: &Option<u64>| *applied >= Some(index);
        let applied = timeout_at(deadline, self.applied.wait_for(reflects)).await;
        match applied.map(|applied| applied.map(|applied| *applied)) {
            Ok(Ok(Some(applied))) => BarrierRound::Applied(applied),
            // The wait for the applied index ended because the node is stopping.
            Ok(_) => BarrierRound::Failed,
            Err(_) => {
                let applied = self.applied.borrow().unwrap_or(0);
                BarrierRound::Behind(index.saturating_sub(applied))
            }
        }
    }
}

/// Returns the index that a read must wait for, if `leader` still leads.
async fn confirm(leader_access: &LeaderAccess, leader: RawId, deadline: Instant) -> Option<u64> {
    let mut leadership = leader_access.leadership.clone();
    let replaced = leadership.wait_for(|now| now.leader != Some(leader));
    tokio::select! {
        index = ask_leader(leader_access, leader, deadline) => index,
        _ = replaced => None,
    }
}

async fn ask_leader(leader_access: &LeaderAccess, leader: RawId, deadline: Instant) -> Option<u64> {
    if leader == leader_access.id {
        return timeout_at(deadline, read_index(&leader_access.core)).await.ok()?;
    }
    let within = deadline.saturating_duration_since(Instant::now());
    let answer = leader_access.peers.call(node_id(leader), BARRIER, wire::encode(&Barrier::V1), within).await;
    let answer = answer.inspect_err(|error| tracing::debug!(leader, %error, "no answer to a read barrier")).ok()?;
    match wire::decode(&answer) {
        Ok(BarrierAnswer::V1 { index }) => index,
        Err(error) => {
            tracing::warn!(leader, %error, "cannot decode the leader's answer to a read barrier");
            None
        }
    }
}

/// Confirms that this node still leads, and returns the index for which a read must wait. openraft combines concurrent
/// confirmations into one round of heartbeats.
pub(crate) async fn read_index(core: &Core) -> Option<u64> {
    let fresh_round = LinearizerOption::new(Some(Duration::ZERO), true);
    let linearizer = core.get_read_linearizer(fresh_round).await.ok()?;
    Some(linearizer.read_log_id().log_id().index)
}

/// A round that has ended.
struct FinishedRound {
    readers: Vec<WaitingReader>,
    round: BarrierRound,
}

/// The task that runs the rounds of read barriers.
pub(crate) struct ReadRounds {
    readers: mpsc::Receiver<WaitingReader>,
    context: RoundContext,
    waiting: Vec<WaitingReader>,
    rounds: FuturesUnordered<BoxFuture<'static, FinishedRound>>,
    pause: RetryPause,
}

impl ReadRounds {
    /// Runs until `stop` is cancelled. Readers that are still waiting then get an error.
    pub(crate) async fn run(mut self, stop: CancellationToken) {
        loop {
            self.start_round();
            let paused_until = self.pause.closed_until();
            tokio::select! {
                () = stop.cancelled() => return,
                Some(finished) = self.rounds.next() => self.finish_round(finished),
                count = self.readers.recv_many(&mut self.waiting, READERS_MAX) => if count == 0 { return },
                Ok(()) = self.context.leader_access.leadership.changed() => self.pause.reset(),
                () = sleep_until(paused_until.unwrap_or_else(Instant::now)), if paused_until.is_some() => {
                    self.pause.open();
                    self.expire();
                }
            }
        }
    }

    /// Starts a round for all waiting readers, if one may start now.
    fn start_round(&mut self) {
        if self.waiting.is_empty() || self.rounds.len() >= ROUNDS_MAX || self.pause.closed_until().is_some() {
            return;
        }
        let Some(leader) = self.context.leader_access.leadership.borrow().leader else {
            self.pause.close(Instant::now());
            return;
        };
        let readers = std::mem::take(&mut self.waiting);
        let deadline = readers.iter().map(|reader| reader.deadline).min().unwrap_or_else(Instant::now);
        let round = self.context.clone().round(leader, deadline);
        self.rounds.push(Box::pin(async move { FinishedRound { round: round.await, readers } }));
    }

    fn finish_round(&mut self, finished: FinishedRound) {
        match finished.round {
            BarrierRound::Applied(index) => {
                self.pause.reset();
                for reader in finished.readers {
                    // Sending fails if the reader no longer waits, which does no harm.
                    reader.reply.send(Ok(index)).ok();
                }
            }
            BarrierRound::Behind(entries) => {
                let now = Instant::now();
                let (late, waiting): (Vec<_>, Vec<_>) =
                    finished.readers.into_iter().partition(|reader| reader.deadline <= now);
                for reader in late {
                    reader.reply.send(Err(BarrierError::Behind { entries })).ok();
                }
                self.waiting.extend(waiting);
            }
            BarrierRound::Failed => {
                self.pause.close(Instant::now());
                self.waiting.extend(finished.readers);
                self.expire();
            }
        }
    }

    /// Drops readers that have waited for too long, which get an error, and readers that no longer wait.
    fn expire(&mut self) {
        let now = Instant::now();
        self.waiting.retain(|reader| reader.deadline > now && !reader.reply.is_closed());
    }
}
