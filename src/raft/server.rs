//! The server side of the Raft protocol: handles the requests of other nodes.

use std::sync::{Arc, Mutex, PoisonError};
use std::time::Duration;

use aegis_peers::{
    FrameStream, Peer, PeerMethod, PeerRefusal, PeerService, RefusalCode, StreamError,
};
use bytes::Bytes;
use futures::future::BoxFuture;
use futures::{FutureExt, StreamExt, future, stream};
use openraft::errors::Fatal;
use openraft::raft::{
    AppendEntriesRequest, StreamAppendError, StreamAppendResult, TransferLeaderError,
    TransferLeaderRequest, VoteRequest,
};
use tokio::sync::watch;
use tokio::time::timeout;

use crate::admission::{Admission, Decline};
use crate::clock::Clock;
use crate::failover::Failover;
use crate::leader_access::RaftLeadership;
use crate::observer::Observer;
use crate::reach::LeaderReach;
use crate::reads::read_index;
use crate::record;
use crate::snapshot_transfer::TransferReceiver;
use crate::state::Core;
use crate::submit::{MAJORITY_TIMEOUT, RaftSubmitError, SubmitOutcome, Submitter};
use crate::types::{Payload, RaftVote, RawId, Types};
use crate::wire::{self, AppendAnswer, AppendResult, Blob, Forward, ForwardAnswer, check_sender};

/// Handles requests to the methods in [`wire::METHODS`].
#[derive(Clone)]
pub(crate) struct Handlers {
    pub(crate) id: RawId,
    pub(crate) core: Core,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) clock_tolerance: Duration,
    pub(crate) leadership: watch::Receiver<RaftLeadership>,
    pub(crate) applied: watch::Receiver<Option<u64>>,
    pub(crate) submitter: Submitter,
    pub(crate) admission: Arc<dyn Admission>,
    pub(crate) failover: Failover,
    pub(crate) reach: LeaderReach,
    pub(crate) receiver: Arc<TransferReceiver>,
    pub(crate) observer: Arc<dyn Observer>,
}

impl PeerService for Handlers {
    fn call(
        &self,
        from: Peer,
        method: PeerMethod,
        body: Bytes,
    ) -> BoxFuture<'static, Result<Bytes, PeerRefusal>> {
        let this = self.clone();
        async move {
            let leads = [
                wire::APPEND,
                wire::VOTE,
                wire::PRE_VOTE,
                wire::TRANSFER,
                wire::SNAPSHOT,
            ];
            if leads.contains(&method) {
                this.check_leader(from)?;
            }
            match method {
                wire::APPEND => this.append(from, body).await,
                wire::VOTE => this.vote(from, body, false).await,
                wire::PRE_VOTE => this.vote(from, body, true).await,
                wire::TRANSFER => this.transfer(from, body).await,
                wire::FORWARD => this.forward(body).await,
                wire::BARRIER => this.barrier(from, body).await,
                wire::REACH => this.reach.answer(&body),
                wire::APPLIED => this.applied(body).await,
                wire::CLOCK => this.clock_time(&body),
                wire::SNAPSHOT => this.receiver.step(from.node_id, body).await,
                _ => Err(unknown_method(method)),
            }
        }
        .boxed()
    }

    fn stream(
        &self,
        from: Peer,
        method: PeerMethod,
        input: FrameStream,
    ) -> BoxFuture<'static, Result<FrameStream, PeerRefusal>> {
        let answer = match method {
            wire::REPLICATE => Ok(self.replicate(from, input)),
            _ => Err(unknown_method(method)),
        };
        future::ready(answer).boxed()
    }
}

fn unknown_method(method: PeerMethod) -> PeerRefusal {
    PeerRefusal::new(RefusalCode::UnknownMethod, method.path())
}

/// The refusal for a request that the core did not accept because it has stopped.
fn stopped(fatal: &Fatal<Types>) -> PeerRefusal {
    PeerRefusal::unavailable(fatal)
}

/// Why this node ends a stream of appends.
enum StreamEnd {
    Answer(AppendResult),
    Refusal(PeerRefusal),
}

impl Handlers {
    fn answer(&self, result: AppendResult) -> Bytes {
        wire::encode(&AppendAnswer::V1 {
            result,
            clock_ms: self.clock.now_ms(),
        })
    }

    /// Refuses the requests of a leader or candidate that may not lead.
    fn check_leader(&self, from: Peer) -> Result<(), PeerRefusal> {
        if self.admission.may_lead(from.node_id) {
            return Ok(());
        }
        Err(PeerRefusal::unavailable(format_args!(
            "node {} may not lead, because validators reported it",
            from.node_id
        )))
    }

    /// Decodes an append, and checks its sender and its timestamps.
    fn decode_append(
        &self,
        from: Peer,
        frame: &Bytes,
    ) -> Result<AppendEntriesRequest<Types>, StreamEnd> {
        let request =
            wire::append_to_core(frame).map_err(|error| StreamEnd::Refusal(error.to_refusal()))?;
        check_sender(from.node_id, &request.vote).map_err(StreamEnd::Refusal)?;
        match self.timestamp_ahead(&request) {
            Some(stamp_ms) => Err(StreamEnd::Answer(AppendResult::Ahead { stamp_ms })),
            None => Ok(request),
        }
    }

    /// Returns this leader's latest timestamp in the append if it is further ahead of this node's clock than the
    /// tolerance. In that case, one of the two clocks is wrong, and the entries could close votes too early. Timestamps
    /// of earlier leaders are accepted: clocks may have been corrected since then, and if this node refused the log,
    /// all writes would stop until the clocks have reached those timestamps.
    fn timestamp_ahead(&self, request: &AppendEntriesRequest<Types>) -> Option<u64> {
        let tolerance_ms = u64::try_from(self.clock_tolerance.as_millis()).unwrap_or(u64::MAX);
        let now_ms = self.clock.now_ms();
        let term = request.vote.leader_id.term;
        let own = request.entries.iter();
        let stamps = own
            .filter(|entry| entry.log_id.leader_id.term == term)
            .filter_map(|entry| match &entry.payload {
                Payload::Normal(command) => record::split_command(command)
                    .ok()
                    .map(|(stamp_ms, _)| stamp_ms),
                _ => None,
            });
        let latest_ms = stamps
            .max()
            .filter(|stamp_ms| *stamp_ms > now_ms.saturating_add(tolerance_ms))?;
        let ahead = Duration::from_millis(latest_ms - now_ms);
        tracing::warn!(
            ?ahead,
            tolerance = ?self.clock_tolerance,
            "refused the leader's entries: their timestamps are ahead of this node's clock"
        );
        self.observer.append_refused(ahead);
        self.admission.stamp_refused();
        Some(latest_ms)
    }

    async fn append(&self, from: Peer, body: Bytes) -> Result<Bytes, PeerRefusal> {
        let request = match self.decode_append(from, &body) {
            Ok(request) => request,
            Err(StreamEnd::Answer(result)) => return Ok(self.answer(result)),
            Err(StreamEnd::Refusal(refusal)) => return Err(refusal),
        };
        let previous = request.prev_log_id;
        let last = request
            .entries
            .last()
            .map(|entry| entry.log_id)
            .or(previous);
        let response = self
            .core
            .append_entries(request)
            .await
            .map_err(PeerRefusal::unavailable)?;
        Ok(self.answer(append_result(response.into_stream_result(previous, last))))
    }

    /// Passes a stream of appends to the core, and returns the stream of answers. The stream ends after the first
    /// rejected append.
    fn replicate(&self, from: Peer, input: FrameStream) -> FrameStream {
        let stop = Arc::new(Mutex::new(None));
        let this = self.clone();
        let stopper = Arc::clone(&stop);
        let requests = input.scan((), move |(), frame| {
            let request = match frame {
                Ok(frame) => this
                    .check_leader(from)
                    .map_err(StreamEnd::Refusal)
                    .and_then(|()| this.decode_append(from, &frame)),
                // The leader has closed the stream, so no node receives this refusal.
                Err(error) => Err(StreamEnd::Refusal(PeerRefusal::new(
                    RefusalCode::Malformed,
                    error,
                ))),
            };
            let keep =
                |reason| *stopper.lock().unwrap_or_else(PoisonError::into_inner) = Some(reason);
            future::ready(request.map_err(keep).ok())
        });
        let this = self.clone();
        let answers = self
            .core
            .stream_append(requests)
            .map(move |result| match result {
                Ok(result) => Ok(this.answer(append_result(result))),
                Err(fatal) => Err(StreamError::Refused(stopped(&fatal))),
            });
        let this = self.clone();
        let last = stream::iter([()]).filter_map(move |()| {
            let reason = stop.lock().unwrap_or_else(PoisonError::into_inner).take();
            future::ready(reason.map(|reason| match reason {
                StreamEnd::Answer(result) => Ok(this.answer(result)),
                StreamEnd::Refusal(refusal) => Err(StreamError::Refused(refusal)),
            }))
        });
        answers.chain(last).boxed()
    }

    async fn vote(&self, from: Peer, body: Bytes, is_pre_vote: bool) -> Result<Bytes, PeerRefusal> {
        let wire::ElectionRequest::V1 {
            vote,
            last,
            transfer,
        } = wire::decode(&body).map_err(|error| error.to_refusal())?;
        let mut request = VoteRequest::new(RaftVote::from(vote), last.map(Into::into));
        request.leadership_transfer = transfer;
        check_sender(from.node_id, &request.vote)?;
        let answer = if is_pre_vote && transfer {
            self.failover.pre_vote(&request).await.map_err(Into::into)
        } else if is_pre_vote {
            self.core.pre_vote(request).await
        } else {
            self.core.vote(request).await
        };
        let answer = answer.map_err(PeerRefusal::unavailable)?;
        Ok(wire::encode(&wire::VoteAnswer::V1 {
            vote: answer.vote.into(),
            granted: answer.vote_granted,
            last: answer.last_log_id.map(Into::into),
        }))
    }

    async fn transfer(&self, from: Peer, body: Bytes) -> Result<Bytes, PeerRefusal> {
        let wire::Transfer::V1 { leader, to, last } =
            wire::decode(&body).map_err(|error| error.to_refusal())?;
        let leader = RaftVote::from(leader);
        check_sender(from.node_id, &leader)?;
        let request = TransferLeaderRequest::new(leader, to, last.map(Into::into));
        let result = match self
            .core
            .handle_transfer_leader(request)
            .await
            .map_err(PeerRefusal::unavailable)?
        {
            Ok(()) => wire::TransferResult::Accepted,
            Err(TransferLeaderError::VoteChanged { actual, .. }) => {
                wire::TransferResult::Outvoted {
                    actual: actual.into(),
                }
            }
            Err(TransferLeaderError::LogNotFlushed { actual, .. }) => {
                wire::TransferResult::Behind {
                    actual: actual.map(Into::into),
                }
            }
        };
        Ok(wire::encode(&wire::TransferAnswer::V1(result)))
    }

    /// If this node leads, proposes the commands that another node forwards.
    async fn forward(&self, body: Bytes) -> Result<Bytes, PeerRefusal> {
        let Forward::V1 { payloads } = wire::decode(&body).map_err(|error| error.to_refusal())?;
        if self.leadership.borrow().leader != Some(self.id) {
            return Err(PeerRefusal::unavailable("this node is not the leader"));
        }
        let verdicts: Vec<_> = payloads
            .iter()
            .map(|payload| self.admission.admit(payload.0))
            .collect();
        let admitted = payloads
            .iter()
            .zip(&verdicts)
            .filter(|(_, verdict)| verdict.is_ok())
            .map(|(payload, _)| body.slice_ref(payload.0))
            .collect();
        let mut attempted = self.attempt(admitted).await?.into_iter();
        let outcomes: Vec<_> = verdicts
            .into_iter()
            .map(|verdict| match verdict {
                Ok(()) => attempted.next().unwrap_or(SubmitOutcome::Unknown),
                Err(why) => SubmitOutcome::Declined(why),
            })
            .collect();
        let answer_bytes = outcomes.iter().map(SubmitOutcome::answer_bytes).sum();
        let outcomes = outcomes.iter().map(|outcome| match outcome {
            SubmitOutcome::Applied(committed) => wire::WireOutcome::Applied {
                at: crate::types::log_id(committed.position.term, committed.position.index).into(),
                answer: Blob(&committed.answer),
            },
            SubmitOutcome::NotWritten => wire::WireOutcome::NotWritten,
            SubmitOutcome::Unknown => wire::WireOutcome::Unknown,
            SubmitOutcome::Declined(why) => wire::WireOutcome::Declined((*why).into()),
        });
        let outcomes: Vec<_> = outcomes.collect();
        let count = outcomes.len();
        Ok(wire::encode_large(
            &ForwardAnswer::V1 { outcomes },
            count,
            answer_bytes,
        ))
    }

    async fn attempt(&self, payloads: Vec<Bytes>) -> Result<Vec<SubmitOutcome>, PeerRefusal> {
        let count = payloads.len();
        if count == 0 {
            return Ok(Vec::new());
        }
        match self.submitter.attempt(payloads).await {
            Ok(outcomes) => Ok(outcomes),
            Err(RaftSubmitError::Busy { .. }) => {
                Ok(vec![SubmitOutcome::Declined(Decline::Busy); count])
            }
            Err(error) => Err(PeerRefusal::unavailable(error)),
        }
    }

    async fn barrier(&self, from: Peer, body: Bytes) -> Result<Bytes, PeerRefusal> {
        self.reach.record_call(from.node_id);
        let wire::Barrier::V1 = wire::decode(&body).map_err(|error| error.to_refusal())?;
        Ok(wire::encode(&wire::BarrierAnswer::V1 {
            index: read_index(&self.core).await,
        }))
    }

    fn clock_time(&self, body: &[u8]) -> Result<Bytes, PeerRefusal> {
        let wire::AskClock::V1 = wire::decode(body).map_err(|error| error.to_refusal())?;
        Ok(wire::encode(&wire::ClockAnswer::V1 {
            clock_ms: self.clock.now_ms(),
        }))
    }

    /// Answers after this node has applied the index, or after [`MAJORITY_TIMEOUT`], because the leader does not wait
    /// longer.
    async fn applied(&self, body: Bytes) -> Result<Bytes, PeerRefusal> {
        let wire::AwaitApplied::V1 { index } =
            wire::decode(&body).map_err(|error| error.to_refusal())?;
        let mut applied = self.applied.clone();
        let reached = applied.wait_for(|applied| *applied >= Some(index));
        timeout(MAJORITY_TIMEOUT, reached).await.ok();
        Ok(Bytes::new())
    }
}

fn append_result(result: StreamAppendResult<Types>) -> AppendResult {
    match result {
        Ok(matching) => AppendResult::Matches(matching.map(Into::into)),
        Err(StreamAppendError::Conflict(at)) => AppendResult::Conflicts(at.into()),
        Err(StreamAppendError::HigherVote(vote)) => AppendResult::Outvoted(vote.into()),
    }
}
