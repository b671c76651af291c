//! The task that processes a node's submissions.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

use futures::StreamExt;
use futures::future::BoxFuture;
use futures::stream::FuturesUnordered;
use tokio::sync::{mpsc, watch};
use tokio::time::{Instant, sleep_until};
use tokio_util::sync::CancellationToken;

use super::batch::{AttemptedBatch, Batch};
use super::pace::ProposalLimiter;
use super::{Submission, SubmitOutcome};
use crate::admission::Decline;
use crate::clock::check::ClockOffsets;
use crate::leader_access::LeaderAccess;
use crate::retry::RetryPause;
use crate::wire::BATCH_BYTES_MAX;

/// The maximum number of commands in a batch. Their results must also fit into one message.
const BATCH_COMMANDS_MAX: usize = 512;
/// The maximum number of batches in progress. With fewer, commands wait for a turn on a long link.
const BATCHES_MAX: usize = 16;

/// Forms batches, starts attempts, holds submissions for further attempts, and returns the results.
pub(crate) struct Proposer {
    queue: mpsc::Receiver<Submission>,
    leader_access: LeaderAccess,
    offsets: Arc<ClockOffsets>,
    clock_tolerance: Duration,
    /// Submissions that wait for their first attempt, or for another one.
    waiting: VecDeque<Submission>,
    attempts: FuturesUnordered<BoxFuture<'static, AttemptedBatch>>,
    pause: RetryPause,
    limiter: ProposalLimiter,
}

impl Proposer {
    pub(crate) fn new(
        queue: mpsc::Receiver<Submission>,
        leader_access: LeaderAccess,
        applied: watch::Receiver<Option<u64>>,
        offsets: Arc<ClockOffsets>,
        clock_tolerance: Duration,
    ) -> Self {
        Self {
            queue,
            limiter: ProposalLimiter::new(leader_access.clone(), applied),
            leader_access,
            offsets,
            clock_tolerance,
            waiting: VecDeque::new(),
            attempts: FuturesUnordered::new(),
            pause: RetryPause::new(),
        }
    }

    /// Runs until `stop` is cancelled. Submissions that are still waiting then get an error.
    pub(crate) async fn run(mut self, stop: CancellationToken) {
        let mut new_submissions = Vec::new();
        loop {
            self.dispatch();
            let paused_until = self.pause.closed_until();
            let next = self.waiting.front().map(|next| next.deadline);
            let held_until = next.filter(|_| self.is_leader() && !self.limiter.may_propose());
            tokio::select! {
                () = stop.cancelled() => break,
                Some(attempted) = self.attempts.next() => self.finish_attempt(attempted),
                () = self.limiter.caught_up() => {}
                () = sleep_until(held_until.unwrap_or_else(Instant::now)), if held_until.is_some() => {
                    self.decline_late();
                }
                count = self.queue.recv_many(&mut new_submissions, BATCH_COMMANDS_MAX) => {
                    if count == 0 {
                        break;
                    }
                    self.waiting.extend(new_submissions.drain(..));
                }
                Ok(()) = self.leader_access.leadership.changed() => self.pause.reset(),
                () = sleep_until(paused_until.unwrap_or_else(Instant::now)), if paused_until.is_some() => {
                    self.pause.open();
                    self.expire();
                }
            }
        }
        self.finish();
    }

    fn is_leader(&self) -> bool {
        self.leader_access.leadership.borrow().leader == Some(self.leader_access.id)
    }

    /// Starts attempts up to the maximum number of batches in progress.
    fn dispatch(&mut self) {
        while !self.waiting.is_empty() && self.attempts.len() < BATCHES_MAX && self.pause.closed_until().is_none() {
            let Some(leader) = self.leader_access.leadership.borrow().leader else {
                self.pause.close(Instant::now());
                return;
            };
            let is_leader = leader == self.leader_access.id;
            if is_leader && !self.limiter.may_propose() {
                return;
            }
            if let Some(batch) = self.take_batch(is_leader) {
                if is_leader {
                    self.limiter.propose(batch.bytes());
                }
                self.attempts.push(Box::pin(batch.attempt(
                    leader,
                    self.leader_access.clone(),
                    Arc::clone(&self.offsets),
                    self.clock_tolerance,
                )));
            }
        }
    }

    /// Takes submissions from the front of the queue, up to the limits of a batch, but at least one. Submissions from
    /// other nodes are not forwarded again. If this node does not lead, they get their outcome at once.
    fn take_batch(&mut self, is_leader: bool) -> Option<Batch> {
        let now = Instant::now();
        let (mut commands, mut bytes) = (0, 0);
        let mut submissions = Vec::new();
        while let Some(next) = self.waiting.front() {
            commands += next.open.len();
            bytes += next.open.iter().map(|(_, payload)| payload.len() + next.credential.len()).sum::<usize>();
            if !submissions.is_empty() && (commands > BATCH_COMMANDS_MAX || bytes > BATCH_BYTES_MAX) {
                break;
            }
            let next = self.waiting.pop_front().expect("the queue is not empty");
            if next.deadline <= now {
                next.decline(Decline::Busy);
            } else if !(is_leader || next.is_retried) {
                next.answer();
            } else if !next.is_abandoned() {
                submissions.push(next);
            }
        }
        let deadline = submissions.iter().map(|submission| submission.deadline).min()?;
        Some(Batch { submissions, deadline })
    }

    /// Returns the results of the submissions whose outcomes are final, and puts the others back at the front of the
    /// queue.
    fn finish_attempt(&mut self, attempted: AttemptedBatch) {
        let AttemptedBatch { submissions, outcomes } = attempted;
        let mut outcomes = outcomes.into_iter();
        let mut undecided = Vec::new();
        for mut submission in submissions {
            let open = std::mem::take(&mut submission.open);
            for ((index, payload), outcome) in open.into_iter().zip(&mut outcomes) {
                if matches!(outcome, SubmitOutcome::NotWritten | SubmitOutcome::Unknown) {
                    submission.open.push((index, payload));
                }
                submission.record(index, outcome);
            }
            if submission.open.is_empty() || !submission.is_retried {
                submission.answer();
            } else {
                undecided.push(submission);
            }
        }
        if undecided.is_empty() {
            self.pause.reset();
            return;
        }
        self.pause.close(Instant::now());
        for submission in undecided.into_iter().rev() {
            self.waiting.push_front(submission);
        }
    }

    /// Refuses submissions whose deadline has passed although this node leads, because it was too busy for them.
    fn decline_late(&mut self) {
        let now = Instant::now();
        while let Some(late) = self.waiting.pop_front_if(|next| next.deadline <= now) {
            late.decline(Decline::Busy);
        }
    }

    /// Returns an error for submissions that have waited too long for a leader.
    fn expire(&mut self) {
        let now = Instant::now();
        let (late, waiting): (VecDeque<_>, _) =
            std::mem::take(&mut self.waiting).into_iter().partition(|s| s.deadline <= now || s.is_abandoned());
        self.waiting = waiting;
        late.into_iter().for_each(Submission::answer);
    }

    /// Ends all submissions. Attempts in progress are dropped, so the outcome of their commands is unknown.
    fn finish(mut self) {
        self.queue.close();
        while let Ok(submission) = self.queue.try_recv() {
            submission.answer();
        }
        self.waiting.drain(..).for_each(Submission::answer);
    }
}

impl Submission {
    /// Records that the leader refused the commands without a final outcome.
    fn decline(mut self, why: Decline) {
        for (index, _) in std::mem::take(&mut self.open) {
            self.record(index, SubmitOutcome::Declined(why));
        }
        self.answer();
    }

    /// Records the outcome of an attempt. If the outcome of an earlier attempt is unknown, it stays unknown when a
    /// later attempt did not write the command.
    fn record(&mut self, index: usize, outcome: SubmitOutcome) {
        if let Some(recorded) = self.outcomes.get_mut(index)
            && !(matches!(recorded, SubmitOutcome::Unknown)
                && matches!(outcome, SubmitOutcome::NotWritten | SubmitOutcome::Declined(_)))
        {
            *recorded = outcome;
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use bytes::Bytes;
    use tokio::sync::{Semaphore, oneshot};

    use super::*;
    use crate::machine::{Committed, Position};

    #[tokio::test]
    async fn an_unknown_outcome_stays_unknown_until_the_command_is_applied() {
        let (reply, _outcomes) = oneshot::channel();
        let permit = Arc::new(Semaphore::new(1)).try_acquire_owned().unwrap();
        let mut submission = Submission {
            open: vec![(0, Bytes::new())],
            credential: Bytes::new(),
            outcomes: vec![SubmitOutcome::NotWritten],
            reply,
            deadline: Instant::now(),
            is_retried: true,
            permit,
        };
        let applied = SubmitOutcome::Applied(Committed { position: Position::default(), answer: Bytes::new() });
        for (outcome, recorded) in [
            (SubmitOutcome::NotWritten, SubmitOutcome::NotWritten),
            (SubmitOutcome::Unknown, SubmitOutcome::Unknown),
            (SubmitOutcome::Declined(Decline::Busy), SubmitOutcome::Unknown),
            (SubmitOutcome::NotWritten, SubmitOutcome::Unknown),
            (applied.clone(), applied),
        ] {
            submission.record(0, outcome);
            assert_eq!(submission.outcomes, [recorded]);
        }
    }
}
