//! The server side of the Raft protocol: handles the requests of other nodes.

use std::sync::Arc;

use aegis_locks::Mutex;
use aegis_peers::{FrameStream, Peer, PeerMethod, PeerRefusal, PeerService, RefusalCode, StreamError};
use bytes::Bytes;
use futures::future::BoxFuture;
use futures::{FutureExt, StreamExt, TryFutureExt as _, future, stream};
use openraft::errors::Fatal;
use openraft::raft::{AppendError, TransferLeaderError, TransferLeaderRequest, VoteRequest};
use tokio::sync::watch;
use tokio::time::timeout;

use crate::admission::{Admission, Decline};
use crate::apply::roster::Roster;
use crate::apply::state::Core;
use crate::clock::Clock;
use crate::leader_access::RaftLeadership;
use crate::leadership::failover::Failover;
use crate::leadership::reach::LeaderReach;
use crate::log::commits::UrgentCommits;
use crate::protocol::screening::{Rejection, Screening};
use crate::protocol::shape;
use crate::protocol::snapshot_transfer::TransferReceiver;
use crate::reads::{ReadBarriers, read_index};
use crate::submit::{MAJORITY_TIMEOUT, RaftSubmitError, SubmitOutcome, Submitter};
use crate::types::{AppendOutcome, RaftVote, RawId, Types};
use crate::wire::{self, AppendAnswer, AppendResult, Blob, Forward, ForwardAnswer};

/// Handles requests to the methods in [`wire::METHODS`].
#[derive(Clone)]
pub(crate) struct Handlers {
    pub(crate) id: RawId,
    pub(crate) core: Core,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) screening: Screening,
    pub(crate) leadership: watch::Receiver<RaftLeadership>,
    pub(crate) applied: watch::Receiver<Option<u64>>,
    pub(crate) submitter: Submitter,
    pub(crate) admission: Arc<dyn Admission>,
    pub(crate) barriers: ReadBarriers,
    pub(crate) failover: Failover,
    pub(crate) reach: LeaderReach,
    pub(crate) roster: Arc<Roster>,
    pub(crate) urgent: UrgentCommits,
    pub(crate) receiver: Arc<TransferReceiver>,
}

impl PeerService for Handlers {
    fn call(&self, from: Peer, method: PeerMethod, body: Bytes) -> BoxFuture<'static, Result<Bytes, PeerRefusal>> {
        let this = self.clone();
        async move {
            match method {
                wire::APPEND => this.append(from, body).await,
                wire::VOTE => this.vote(from, body, false).await,
                wire::PRE_VOTE => this.vote(from, body, true).await,
                wire::TRANSFER => this.transfer(from, body).await,
                wire::FORWARD => this.forward(from, body).await,
                wire::BARRIER => this.barrier(from, body).await,
                wire::REACH => this.reach.answer(&body),
                wire::APPLIED => this.applied(body).await,
                wire::CLOCK => this.clock_time(&body),
                wire::INQUIRY => this.screening.answer(&body).await,
                wire::MILESTONE => this.screening.milestones.answer(from.node_id, &body),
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
            wire::CONTINUE => Ok(self.clone().replicate_after_proof(from, input)),
            _ => Err(unknown_method(method)),
        };
        future::ready(answer).boxed()
    }
}

async fn next_frame(input: &mut FrameStream) -> Result<Bytes, StreamError> {
    let ended =
        || StreamError::Refused(PeerRefusal::new(RefusalCode::Malformed, "the stream has ended without a proof"));
    input.next().await.ok_or_else(ended)?
}

fn unknown_method(method: PeerMethod) -> PeerRefusal {
    PeerRefusal::new(RefusalCode::UnknownMethod, method.path())
}

/// The refusal for a request that the core did not accept because it has stopped.
fn stopped(fatal: &Fatal<Types>) -> PeerRefusal {
    PeerRefusal::unavailable(fatal)
}

impl Handlers {
    fn answer(&self, result: AppendResult) -> Bytes {
        if let AppendResult::Matches(Some(last)) = result {
            self.screening.forks.matched(last.index);
        }
        wire::encode(&AppendAnswer::V1 { result, clock_ms: self.clock.now_ms() })
    }

    fn reject(&self, rejection: Rejection) -> Result<Bytes, PeerRefusal> {
        match rejection {
            Rejection::Ahead { stamp_ms } => Ok(self.answer(AppendResult::Ahead { stamp_ms })),
            Rejection::Refusal(refusal) => Err(refusal),
        }
    }

    async fn append(&self, from: Peer, body: Bytes) -> Result<Bytes, PeerRefusal> {
        let request = match self.screening.append(from.node_id, &body).await {
            Ok(request) => request,
            Err(rejection) => return self.reject(rejection),
        };

        let response = self.core.append_entries(request).await.map_err(PeerRefusal::unavailable)?;
        Ok(self.answer(append_result(response)))
    }

    /// Asks the leader within its own stream for a proof of its history, so that no other connection is needed.
    fn replicate_after_proof(self, from: Peer, mut input: FrameStream) -> FrameStream {
        let ask = async move {
            let asked = self.screening.open(from.node_id, &next_frame(&mut input).await?).await;
            let asked = asked.map_err(StreamError::Refused)?;
            let answers = async move {
                let checked = self.screening.check_proof(from.node_id, asked, &next_frame(&mut input).await?).await;
                checked.map(|()| self.replicate(from, input)).map_err(StreamError::Refused)
            };
            let question = wire::encode(&wire::HistoryQuestion::V1(asked.1));
            Ok(stream::iter([Ok(question)]).chain(answers.try_flatten_stream()))
        };
        ask.try_flatten_stream().boxed()
    }

    /// Passes a stream of appends to the core, and returns the stream of answers. The stream ends after the first
    /// rejected append.
    fn replicate(&self, from: Peer, input: FrameStream) -> FrameStream {
        let stop = Arc::new(Mutex::new(None));
        let state = (input, self.screening.clone(), Arc::clone(&stop));
        let requests = stream::unfold(state, move |(mut input, screening, stop)| async move {
            let request = match input.next().await? {
                Ok(frame) => screening.append(from.node_id, &frame).await,
                // The leader has closed the stream, so no node receives this refusal.
                Err(error) => Err(PeerRefusal::new(RefusalCode::Malformed, error).into()),
            };
            let keep = |rejection| *stop.lock() = Some(rejection);
            let request = request.map_err(keep).ok()?;
            Some((request, (input, screening, stop)))
        });

        let this = self.clone();
        let answers = self.core.stream_append(requests).map(move |result| match result {
            Ok(result) => Ok(this.answer(append_result(result))),
            Err(fatal) => Err(StreamError::Refused(stopped(&fatal))),
        });
        let this = self.clone();
        let last = stream::iter([()]).filter_map(move |()| {
            let reason = stop.lock().take();
            future::ready(reason.map(|reason| this.reject(reason).map_err(StreamError::Refused)))
        });

        answers.chain(last).boxed()
    }

    async fn vote(&self, from: Peer, body: Bytes, is_pre_vote: bool) -> Result<Bytes, PeerRefusal> {
        let wire::ElectionRequest::V1 { vote, last, transfer } =
            wire::decode(&body).map_err(|error| error.to_refusal())?;
        let mut request = VoteRequest::new(RaftVote::from(vote), last.map(Into::into));
        shape::check_candidacy(&request)?;
        if transfer {
            // The message does not name the leader that has handed over.
            let leader = self.core.with_raft_state(|state| *state.vote_ref()).await;
            request.leadership_transfer_from = Some(leader.map_err(PeerRefusal::unavailable)?);
        }
        self.screening.check_leader(from.node_id, &request.vote).await?;
        self.screening.milestones.check_candidate(&request, is_pre_vote).await?;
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
        let wire::Transfer::V1 { leader, to, last } = wire::decode(&body).map_err(|error| error.to_refusal())?;
        let leader = RaftVote::from(leader);
        shape::check_leader(&leader, last.map(Into::into))?;
        self.screening.check_leader(from.node_id, &leader).await?;
        if to == self.id {
            self.screening.milestones.check_transfer(last.map(Into::into)).await?;
        }
        let request = TransferLeaderRequest::new(leader, to, last.map(Into::into));
        let result = match self.core.handle_transfer_leader(request).await.map_err(PeerRefusal::unavailable)? {
            Ok(()) => wire::TransferResult::Accepted,
            Err(TransferLeaderError::VoteChanged { actual, .. }) => {
                wire::TransferResult::Outvoted { actual: actual.into() }
            }
            Err(TransferLeaderError::LogNotFlushed { actual, .. }) => {
                wire::TransferResult::Behind { actual: actual.map(Into::into) }
            }
        };
        Ok(wire::encode(&wire::TransferAnswer::V1(result)))
    }

    /// If this node leads, proposes the commands that another node forwards.
    async fn forward(&self, from: Peer, body: Bytes) -> Result<Bytes, PeerRefusal> {
        let commands = match wire::decode(&body).map_err(|error| error.to_refusal())? {
            Forward::V1 { payloads } => payloads.into_iter().map(|it| (it, Blob(&[]))).collect(),
            Forward::V2 { commands } => commands,
        };
        if self.leadership.borrow().leader != Some(self.id) {
            return Err(PeerRefusal::unavailable("this node is not the leader"));
        }
        let admit =
            |(payload, credential): &(Blob<'_>, Blob<'_>)| self.admission.admit(from.node_id, payload.0, credential.0);
        let mut verdicts = Vec::from_iter(commands.iter().map(admit));
        if verdicts.contains(&Err(Decline::Unauthorized)) {
            // The sender may have applied the caller's token or key before this node has.
            self.barriers.wait().await.map_err(PeerRefusal::unavailable)?;
            verdicts = commands.iter().map(admit).collect();
        }
        let admitted = commands
            .iter()
            .zip(&verdicts)
            .filter(|(_, verdict)| verdict.is_ok())
            .map(|((payload, _), _)| body.slice_ref(payload.0))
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
        Ok(wire::encode_large(&ForwardAnswer::V1 { outcomes }, count, answer_bytes))
    }

    async fn attempt(&self, payloads: Vec<Bytes>) -> Result<Vec<SubmitOutcome>, PeerRefusal> {
        let count = payloads.len();
        if count == 0 {
            return Ok(Vec::new());
        }
        match self.submitter.attempt(payloads).await {
            Ok(outcomes) => Ok(outcomes),
            Err(RaftSubmitError::Busy { .. }) => Ok(vec![SubmitOutcome::Declined(Decline::Busy); count]),
            Err(error) => Err(PeerRefusal::unavailable(error)),
        }
    }

    async fn barrier(&self, from: Peer, body: Bytes) -> Result<Bytes, PeerRefusal> {
        self.reach.record_call(from.node_id);
        let wire::Barrier::V1 = wire::decode(&body).map_err(|error| error.to_refusal())?;
        let index = read_index(&self.core).await;
        if let Some(index) = index.filter(|_| self.roster.is_learner(from.node_id.get())) {
            self.urgent.add(index);
        }
        Ok(wire::encode(&wire::BarrierAnswer::V1 { index }))
    }

    fn clock_time(&self, body: &[u8]) -> Result<Bytes, PeerRefusal> {
        let wire::AskClock::V1 = wire::decode(body).map_err(|error| error.to_refusal())?;
        Ok(wire::encode(&wire::ClockAnswer::V1 { clock_ms: self.clock.now_ms() }))
    }

    /// Answers after this node has applied the index, or after [`MAJORITY_TIMEOUT`], because the leader does not wait
    /// longer.
    async fn applied(&self, body: Bytes) -> Result<Bytes, PeerRefusal> {
        let wire::AwaitApplied::V1 { index } = wire::decode(&body).map_err(|error| error.to_refusal())?;
        let mut applied = self.applied.clone();
        let reached = applied.wait_for(|applied| *applied >= Some(index));
        timeout(MAJORITY_TIMEOUT, reached).await.ok();
        Ok(Bytes::new())
    }
}

fn append_result(result: AppendOutcome) -> AppendResult {
    match result {
        Ok(matching) => AppendResult::Matches(matching.map(Into::into)),
        Err(AppendError::Conflict { log_id, hint: _ }) => AppendResult::Conflicts(log_id.into()),
        Err(AppendError::HigherVote(vote)) => AppendResult::Outvoted(vote.into()),
    }
}
