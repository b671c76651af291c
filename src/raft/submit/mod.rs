//! Submits commands from callers on any node to the log, and returns the results.
//!
//! A submission waits in a queue of limited length, which refuses further submissions when it is full. Each node has
//! one task, the [`Proposer`], that takes all waiting submissions as one batch. It proposes the batch if this node
//! leads. If another node leads, it forwards the batch in one message. If there is no leader, if leadership is being
//! transferred or if the connection breaks, the batch is **held and retried** until its deadline. Part of a repeated
//! batch may have been written the first time, so every command must be idempotent (see [`machine`](crate::machine)).
//!
//! Only a few batches are in progress at the same time. Submissions that arrive in the meantime form the next batch, so
//! there are few large batches instead of many small ones.

mod batch;
pub(crate) mod congestion;
mod pace;
mod proposer;

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use bytes::Bytes;
use tokio::sync::{OwnedSemaphorePermit, Semaphore, mpsc, oneshot};
use tokio::time::Instant;

pub(crate) use self::pace::MAJORITY_TIMEOUT;
pub(crate) use self::proposer::Proposer;
use crate::admission::Decline;
use crate::machine::Committed;
use crate::observer::Observer;
use crate::wire::COMMAND_BYTES_MAX;

/// Why a submission failed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RaftSubmitError {
    /// The node has too many submitted commands without a result. The command was not written.
    #[error("this node has {pending} commands in progress, and the limit is {limit}")]
    Busy { pending: usize, limit: usize },
    /// The command is too large. It was not written.
    #[error("the command has {bytes} bytes; at most {bytes_max} are allowed")]
    TooLarge { bytes: usize, bytes_max: usize },
    /// No leader accepted the command in time. The command was not written.
    #[error("no leader took the command within {after:?}")]
    NoLeader { after: Duration },
    /// A leader may have accepted the command, so the command may already be committed, or may be committed later. It
    /// is safe to submit it again.
    #[error("the outcome of the command is unknown after {after:?}")]
    Unknown { after: Duration },
    /// The leader refused the command. The command was not written.
    #[error(transparent)]
    Declined(#[from] Decline),
    /// The node is stopping. The command was not written.
    #[error("this node is stopping")]
    Stopping,
}

impl RaftSubmitError {
    pub(crate) fn reason(&self) -> &'static str {
        match self {
            Self::Busy { .. } => "busy",
            Self::TooLarge { .. } => "too_large",
            Self::NoLeader { .. } => "no_leader",
            Self::Unknown { .. } => "unknown",
            Self::Declined(Decline::Busy) => "leader_busy",
            Self::Declined(Decline::LowSpace { .. }) => "leader_low_space",
            Self::Declined(Decline::Unreadable) => "leader_outdated",
            Self::Declined(Decline::Unauthorized) => "unauthorized",
            Self::Stopping => "stopping",
        }
    }
}

/// The outcome of a submitted command so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum SubmitOutcome {
    /// The command is committed and applied.
    Applied(Committed),
    /// The command was certainly not written.
    NotWritten,
    /// The command may have been written, or may still be written later.
    Unknown,
    /// The leader declined the command. It was certainly not written, and another attempt would not
    /// help.
    Declined(Decline),
}

impl SubmitOutcome {
    /// The length of the machine's answer, or 0 if there is none.
    pub(crate) fn answer_bytes(&self) -> usize {
        match self {
            Self::Applied(committed) => committed.answer.len(),
            Self::NotWritten | Self::Unknown | Self::Declined(_) => 0,
        }
    }
}

/// One or more commands whose results are returned together.
pub(crate) struct Submission {
    /// The commands without a final outcome, with their indexes in `outcomes`.
    open: Vec<(usize, Bytes)>,
    /// Goes to the leader with the commands, but not into the log.
    credential: Bytes,
    outcomes: Vec<SubmitOutcome>,
    reply: oneshot::Sender<Vec<SubmitOutcome>>,
    deadline: Instant,
    /// Whether failed attempts are repeated until the deadline. Commands from another node get only one attempt here,
    /// because that node repeats them itself.
    is_retried: bool,
    permit: OwnedSemaphorePermit,
}

impl Submission {
    fn answer(self) {
        let Self { outcomes, reply, permit, .. } = self;
        drop(permit);
        // Sending fails if the submitter no longer waits, which does no harm.
        reply.send(outcomes).ok();
    }

    fn is_abandoned(&self) -> bool {
        self.reply.is_closed()
    }
}

/// Puts submissions into the queue. Cheap to clone.
#[derive(Clone)]
pub(crate) struct Submitter {
    queue: mpsc::Sender<Submission>,
    permits: Arc<Semaphore>,
    limit: usize,
    deadline: Duration,
    is_refusing: Arc<AtomicBool>,
    observer: Arc<dyn Observer>,
}

impl Submitter {
    /// Creates the queue: the handle for submitters, and the task that processes the submissions.
    pub(crate) fn new(
        proposals_max: u32,
        deadline: Duration,
        observer: Arc<dyn Observer>,
    ) -> (Self, mpsc::Receiver<Submission>) {
        let limit = usize::try_from(proposals_max).unwrap_or(usize::MAX);
        let (queue, receiver) = mpsc::channel(limit);
        (
            Self {
                queue,
                permits: Arc::new(Semaphore::new(limit)),
                limit,
                deadline,
                is_refusing: Arc::default(),
                observer,
            },
            receiver,
        )
    }

    /// Submits commands, and waits for the outcomes of all of them.
    pub(crate) async fn submit(
        &self,
        payloads: Vec<Bytes>,
        credential: Bytes,
    ) -> Result<Vec<Result<Committed, RaftSubmitError>>, RaftSubmitError> {
        let count = payloads.len();
        let results = self.submit_with_retries(payloads, credential).await;
        match &results {
            Err(error) => self.observer.proposals_failed(count, error.reason()),
            Ok(results) => {
                for error in results.iter().filter_map(|result| result.as_ref().err()) {
                    self.observer.proposals_failed(1, error.reason());
                }
            }
        }
        results
    }

    async fn submit_with_retries(
        &self,
        payloads: Vec<Bytes>,
        credential: Bytes,
    ) -> Result<Vec<Result<Committed, RaftSubmitError>>, RaftSubmitError> {
        let after = self.deadline;
        let outcomes = self.enqueue(payloads, credential, true)?.await;
        let result = |outcome| match outcome {
            SubmitOutcome::Applied(committed) => Ok(committed),
            SubmitOutcome::NotWritten => Err(RaftSubmitError::NoLeader { after }),
            SubmitOutcome::Unknown => Err(RaftSubmitError::Unknown { after }),
            SubmitOutcome::Declined(why) => Err(why.into()),
        };
        // The proposer returns outcomes for every submission, unless the runtime is shut down.
        outcomes
            .map(|outcomes| outcomes.into_iter().map(result).collect())
            .map_err(|_| RaftSubmitError::Unknown { after })
    }

    /// Makes one attempt to propose the commands of another node. That node repeats failed attempts itself.
    pub(crate) async fn attempt(&self, payloads: Vec<Bytes>) -> Result<Vec<SubmitOutcome>, RaftSubmitError> {
        let count = payloads.len();
        let outcomes = self.enqueue(payloads, Bytes::new(), false)?.await;
        Ok(outcomes.unwrap_or_else(|_| vec![SubmitOutcome::Unknown; count]))
    }

    fn enqueue(
        &self,
        payloads: Vec<Bytes>,
        credential: Bytes,
        is_retried: bool,
    ) -> Result<oneshot::Receiver<Vec<SubmitOutcome>>, RaftSubmitError> {
        if let Some(large) = payloads.iter().find(|payload| payload.len() > COMMAND_BYTES_MAX) {
            return Err(RaftSubmitError::TooLarge { bytes: large.len(), bytes_max: COMMAND_BYTES_MAX });
        }
        if self.is_refusing.load(Ordering::Acquire) {
            return Err(RaftSubmitError::Stopping);
        }
        let count = u32::try_from(payloads.len()).unwrap_or(u32::MAX);
        let busy = || RaftSubmitError::Busy { pending: self.pending(), limit: self.limit };
        let permit = Arc::clone(&self.permits).try_acquire_many_owned(count).map_err(|_| busy())?;
        let (reply, outcomes) = oneshot::channel();
        let submission = Submission {
            outcomes: vec![SubmitOutcome::NotWritten; payloads.len()],
            open: payloads.into_iter().enumerate().collect(),
            credential,
            reply,
            deadline: Instant::now() + self.deadline,
            is_retried,
            permit,
        };
        self.queue.try_send(submission).map_err(|error| match error {
            mpsc::error::TrySendError::Closed(_) => RaftSubmitError::Stopping,
            mpsc::error::TrySendError::Full(_) => busy(),
        })?;
        Ok(outcomes)
    }

    /// The number of submitted commands without a result.
    pub(crate) fn pending(&self) -> usize {
        self.limit.saturating_sub(self.permits.available_permits())
    }

    /// Waits until every submitted command has a result.
    pub(crate) async fn drained(&self) {
        let all = u32::try_from(self.limit).unwrap_or(u32::MAX);
        drop(self.permits.acquire_many(all).await.expect("the permits are never closed"));
    }

    /// Refuses all further submissions.
    pub(crate) fn refuse(&self) {
        self.is_refusing.store(true, Ordering::Release);
    }
}
