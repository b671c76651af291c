//! The client side of the Raft protocol: implements openraft's network with [`Peers`].
//!
//! Replication uses one long, pipelined stream for each follower. Requests are sent as the log grows and as flow
//! control allows, and the answers arrive in the same order. Heartbeats, including those that confirm reads, are
//! separate calls, which overtake a large append. Snapshots use another connection.
//!
//! openraft's own timeouts are too short for a slow link or disk, and it accepts later answers.

use std::collections::VecDeque;
use std::sync::Arc;
use std::time::Duration;

use aegis_locks::Mutex;
use aegis_peers::{FrameStream, Peers};
use aegis_storage::Store;
use bytes::Bytes;
use futures::future::{BoxFuture, ready};
use futures::stream::{self, BoxStream};
use futures::{FutureExt as _, Stream, StreamExt};
use openraft::RaftNetworkFactory;
use openraft::errors::{Fatal, ReplicationClosed, StreamingError};
use openraft::network::{Backoff, NetBackoff, NetSnapshot, NetStreamAppend, NetTransferLeader, NetVote, RPCOption};
use openraft::raft::{
    AppendEntriesRequest, AppendError, ConflictHint, SnapshotResponse, TransferLeaderError, TransferLeaderRequest,
    TransferLeaderResponse, VoteRequest, VoteResponse,
};
use openraft::type_config::alias::SnapshotOf;
use tokio::sync::oneshot;
use tokio::time::timeout;
use tokio_util::sync::CancellationToken;

use crate::addresses::MemberAddresses;
use crate::apply::roster::Roster;
use crate::clock::check::ClockOffsets;
use crate::log::commits::{self, UrgentCommits};
use crate::log::disk::read_applied;
use crate::log::set_back::Acknowledgements;
use crate::protocol::answers::{FalseAnswer, LaterTerms, SentAppend};
use crate::protocol::milestones::Milestones;
use crate::protocol::rpc_error::{RpcError, network_error, rpc_error, unreachable};
use crate::protocol::snapshot_transfer::Transmission;
use crate::protocol::{fork, probe};
use crate::snapshot::{SnapshotData, Snapshots, blocking};
use crate::submit::Submitter;
use crate::types::{AppendOutcome, RaftVote, RawId, Types, node_id};
use crate::wire::{
    self, APPEND, AppendAnswer, AppendResult, CONTINUE, HistoryQuestion, PRE_VOTE, StreamOpening, TRANSFER,
    TransferAnswer, VOTE,
};

const LOG_TARGET: &str = "aegis_raft::network";

/// A voter answers after it has written its vote. openraft ignores answers in an election that has ended.
const VOTE_TIMEOUT: Duration = Duration::from_secs(10);

type AppendAnswers<'s> = BoxStream<'s, Result<AppendOutcome, RpcError>>;

/// Creates the clients for the other nodes.
#[derive(Clone)]
pub(crate) struct NodeClients {
    pub(crate) peers: Peers,
    pub(crate) snapshots: Snapshots,
    pub(crate) submitter: Submitter,
    pub(crate) offsets: Arc<ClockOffsets>,
    pub(crate) acknowledgements: Arc<Acknowledgements>,
    pub(crate) replication_timeout: Duration,
    /// The answer to a heartbeat counts for this long.
    pub(crate) lease: Duration,
    pub(crate) stop: CancellationToken,
    pub(crate) urgent: UrgentCommits,
    pub(crate) roster: Arc<Roster>,
    pub(crate) later_terms: Arc<LaterTerms>,
    pub(crate) milestones: Milestones,
    pub(crate) store: Store,
}

impl NodeClients {
    fn client(&self, target: RawId, node: &MemberAddresses, kind: AppendKind) -> RaftClient {
        match node.peer_addr.parse() {
            Ok(address) => self.peers.set_address(node_id(target), address),
            // Without an address, every request to this member fails with `UnknownPeer`.
            Err(error) => tracing::error!(
                target: LOG_TARGET,
                node = target,
                %error,
                "the address of a member is invalid; `aegis cluster move` changes it"
            ),
        }
        RaftClient { network: self.clone(), target, kind }
    }
}

impl RaftNetworkFactory<Types> for NodeClients {
    type Network = RaftClient;

    async fn new_client(&mut self, target: RawId, node: &MemberAddresses) -> RaftClient {
        self.client(target, node, AppendKind::Entries)
    }

    async fn new_heartbeat_client(&mut self, target: RawId, node: &MemberAddresses) -> RaftClient {
        self.client(target, node, AppendKind::Heartbeats)
    }

    async fn new_snapshot_client(&mut self, target: RawId, node: &MemberAddresses) -> RaftClient {
        self.client(target, node, AppendKind::Entries)
    }
}

/// The kind of appends that a client sends.
#[derive(Clone, Copy)]
enum AppendKind {
    /// Log entries, as a stream.
    Entries,
    /// No entries: one heartbeat at a time.
    Heartbeats,
}

/// A client of one other node.
pub(crate) struct RaftClient {
    network: NodeClients,
    target: RawId,
    kind: AppendKind,
}

impl RaftClient {
    async fn call(&self, method: aegis_peers::PeerMethod, body: Bytes, within: Duration) -> Result<Bytes, RpcError> {
        let answer = self.network.peers.call(node_id(self.target), method, body, within);
        self.until_stop(answer).await?.map_err(|error| rpc_error(&error))
    }

    /// openraft lets its calls outlive the core, and they would keep the connections open.
    async fn until_stop<T>(&self, call: impl Future<Output = T>) -> Result<T, RpcError> {
        let answer = self.network.stop.run_until_cancelled(call).await;
        answer.ok_or_else(|| unreachable(&Fatal::<Types>::Stopped))
    }

    async fn request_vote(
        &self,
        method: aegis_peers::PeerMethod,
        request: &VoteRequest<Types>,
    ) -> Result<VoteResponse<Types>, RpcError> {
        let allowed = self.network.milestones.check_candidate(request, method == PRE_VOTE);
        self.until_stop(allowed).await?.map_err(|refusal| unreachable(&refusal))?;
        let peers = &self.network.peers;
        let answer = request_vote(peers, self.target, method, request, VOTE_TIMEOUT);
        self.until_stop(answer).await?
    }

    /// Returns true if appends have lately been waiting for a link that carries them.
    fn is_sending(&self) -> bool {
        let status = self.network.peers.status(node_id(self.target));
        let congested_at = status.and_then(|it| it.control.congested_at);
        congested_at.is_some_and(|at| at.elapsed() < self.network.replication_timeout)
    }

    /// Sends each append as a separate call.
    fn call_each<'s, S>(&'s mut self, input: S, within: Duration) -> AppendAnswers<'s>
    where
        S: Stream<Item = AppendEntriesRequest<Types>> + Send + Unpin + 'static,
    {
        let client = &*self;
        input
            .then(move |request| async move {
                let answer = client.call(APPEND, wire::append_to_wire(&request), within).await?;
                client.network.read_append_answer(client.target, SentAppend::of(&request), &answer)
            })
            .boxed()
    }

    /// Opens a stream once there is an append to send. openraft waits for its backoff only before it returns the first
    /// append. If this function failed earlier, openraft would retry at once, again and again, while the peer is down.
    async fn stream_all<'s, S>(&'s mut self, mut input: S, within: Duration) -> Result<AppendAnswers<'s>, RpcError>
    where
        S: Stream<Item = AppendEntriesRequest<Types>> + Send + Unpin + 'static,
    {
        let Some(mut first) = input.next().await else {
            return Ok(stream::empty().boxed());
        };
        if has_gap(&first) {
            return Err(unreachable(&EntriesPurged { node: self.target }));
        }
        let ask = |probe| self.call(APPEND, probe, within);
        if let Some(refusal) = probe::skip_held_entries(&mut first, ask).await? {
            let refusal = self.network.read_append_answer(self.target, SentAppend::of(&first), &refusal);
            return Ok(stream::iter([refusal]).boxed());
        }
        let (leader, previous) = (first.vote, first.prev_log_id.map(|id| id.index));
        // A later gap ends this stream, and openraft begins the next one with it.
        let rest = input.take_while(|request| ready(!has_gap(request)));
        let input = stream::iter([first]).chain(rest);
        let unanswered = UnansweredAppends::default();
        let sent = unanswered.clone();
        let (roster, target) = (Arc::clone(&self.network.roster), self.target);
        let is_learner = move || roster.is_learner(target);
        let input = commits::throttle_commits(input, self.network.urgent.subscribe(), is_learner);
        let frames = input.map(move |request| {
            sent.0.lock().push_back(SentAppend::of(&request));
            wire::append_to_wire(&request)
        });
        let answers = self.open_stream(leader, previous, frames.boxed(), within).await?;
        let session = AppendSession { client: self, answers, unanswered, has_answered: false };
        let next = |session: Option<AppendSession<'s>>| async move {
            let mut session = session?;
            let answer = session.next().await?;
            // An error or a rejected append ends the stream.
            let continues = matches!(answer, Ok(Ok(_)));
            Some((answer, continues.then_some(session)))
        };
        Ok(stream::unfold(Some(session), next).boxed())
    }

    /// Proves to the follower that this node continues its history, and then sends the appends. They follow the entry `previous`.
    async fn open_stream(
        &self,
        leader: RaftVote,
        previous: Option<u64>,
        appends: Frames,
        within: Duration,
    ) -> Result<FrameStream, RpcError> {
        let (peers, node) = (&self.network.peers, self.target);
        let (frames, send_rest) = beginning_with(wire::encode(&StreamOpening::V1 { leader: leader.into() }));
        let mut answers =
            peers.stream(node_id(node), CONTINUE, frames, within).await.map_err(|error| rpc_error(&error))?;
        let after = self.network.replication_timeout;
        let question =
            timeout(after, answers.next()).await.map_err(|_| network_error(&AppendTimeout { node, after }))?;
        let question = question.ok_or_else(|| unreachable(&StreamUnanswered { node }))?;
        let question = question.map_err(|error| network_error(&error))?;
        let HistoryQuestion::V1(end) = wire::decode(&question).map_err(|error| unreachable(&error))?;
        let store = self.network.store.clone();
        let proof = blocking(move || fork::prove(&store, end, previous)).await.map_err(|error| unreachable(&error))?;
        let sent = send_rest.send(stream::iter([wire::encode(&proof)]).chain(appends).boxed());
        sent.map(|()| answers).map_err(|_| unreachable(&StreamUnanswered { node }))
    }
}

type Frames = BoxStream<'static, Bytes>;

/// Returns a stream with one frame, and a channel for the frames that follow.
fn beginning_with(first: Bytes) -> (Frames, oneshot::Sender<Frames>) {
    let (sender, rest) = oneshot::channel();
    (stream::iter([first]).chain(rest.into_stream().flat_map(stream::iter).flatten()).boxed(), sender)
}

/// The log skips purged entries when it is read, and openraft does not check that. A follower cannot see the gap, since
/// it numbers the entries of an append itself.
fn has_gap(request: &AppendEntriesRequest<Types>) -> bool {
    let previous = request.prev_log_id.map(|id| id.index);
    let first = request.entries.first();
    first.is_some_and(|entry| entry.log_id.index.checked_sub(1) != previous)
}

/// The leader's side of one stream of appends.
struct AppendSession<'s> {
    client: &'s RaftClient,
    answers: FrameStream,
    unanswered: UnansweredAppends,
    has_answered: bool,
}

/// It has at most one item for each entry in the log, and for each new commit index.
#[derive(Clone, Default)]
struct UnansweredAppends(Arc<Mutex<VecDeque<SentAppend>>>);

impl AppendSession<'_> {
    /// Returns the next answer, or an error if the follower does not answer an append in time. If all appends are
    /// answered, the stream may be idle for any time.
    async fn next(&mut self) -> Option<Result<AppendOutcome, RpcError>> {
        loop {
            let is_waiting = !self.unanswered.0.lock().is_empty();
            match timeout(self.client.network.replication_timeout, self.answers.next()).await {
                // Without an error, openraft would resume its last replication, even if a snapshot has replaced it.
                Ok(None) if !self.has_answered => {
                    let node = self.client.target;
                    return Some(Err(unreachable(&StreamUnanswered { node })));
                }
                Ok(None) => return None,
                Ok(Some(Ok(answer))) => {
                    self.has_answered = true;
                    let (node, sent) = (self.client.target, self.unanswered.0.lock().pop_front());
                    return Some(match sent {
                        Some(sent) => self.client.network.read_append_answer(node, sent, &answer),
                        None => Err(unreachable(&FalseAnswer { node })),
                    });
                }
                Ok(Some(Err(error))) => return Some(Err(network_error(&error))),
                Err(_) if is_waiting && !self.client.is_sending() => {
                    let silence =
                        AppendTimeout { node: self.client.target, after: self.client.network.replication_timeout };
                    return Some(Err(network_error(&silence)));
                }
                Err(_) => {}
            }
        }
    }
}

impl NodeClients {
    fn read_append_answer(&self, from: RawId, sent: SentAppend, answer: &[u8]) -> Result<AppendOutcome, RpcError> {
        let AppendAnswer::V1 { result, clock_ms } = wire::decode(answer).map_err(|error| unreachable(&error))?;
        if !sent.allows(result) {
            return Err(unreachable(&FalseAnswer { node: from }));
        }
        let term = sent.leader.leader_id.term;
        self.offsets.record_clock(from, clock_ms);
        self.acknowledgements.record(from, term, result);
        match result {
            AppendResult::Matches(matching) => Ok(Ok(matching.map(Into::into))),
            AppendResult::Conflicts(at) => {
                Ok(Err(AppendError::Conflict { log_id: at.into(), hint: self.guess_end_of_log(at.index)? }))
            }
            AppendResult::Outvoted(vote) => {
                let vote = self.later_terms.believe(from, sent.leader, vote.into());
                Ok(Err(AppendError::HigherVote(vote.map_err(|error| unreachable(&error))?)))
            }
            AppendResult::Ahead { stamp_ms } => {
                self.offsets.record_refusal(from, term, stamp_ms);
                Err(unreachable(&TimestampsAhead { node: from, stamp_ms, clock_ms }))
            }
        }
    }

    /// Tells openraft where to look first in the log of a follower that lacks an entry: a majority has the last applied one.
    /// Its binary search of the whole log takes many round trips, during which a new leader commits nothing.
    fn guess_end_of_log(&self, lacking: u64) -> Result<Option<ConflictHint<Types>>, RpcError> {
        let applied = read_applied(&self.store).map_err(|error| unreachable(&error))?.last;
        Ok(applied.filter(|applied| applied.index < lacking).map(|applied| ConflictHint::new(vec![applied])))
    }
}

impl NetBackoff<Types> for RaftClient {
    fn backoff(&self) -> Option<Backoff> {
        None
    }
}

impl NetStreamAppend<Types> for RaftClient {
    fn stream_append<'s, S>(&'s mut self, input: S, _: RPCOption) -> BoxFuture<'s, Result<AppendAnswers<'s>, RpcError>>
    where
        S: Stream<Item = AppendEntriesRequest<Types>> + Send + Unpin + 'static,
    {
        match self.kind {
            AppendKind::Heartbeats => Box::pin(async move { Ok(self.call_each(input, self.network.lease)) }),
            AppendKind::Entries => {
                let within = self.network.replication_timeout;
                Box::pin(self.stream_all(input, within))
            }
        }
    }
}

impl NetVote<Types> for RaftClient {
    async fn vote(&mut self, request: VoteRequest<Types>, _: RPCOption) -> Result<VoteResponse<Types>, RpcError> {
        self.request_vote(VOTE, &request).await
    }

    async fn pre_vote(&mut self, request: VoteRequest<Types>, _: RPCOption) -> Result<VoteResponse<Types>, RpcError> {
        self.request_vote(PRE_VOTE, &request).await
    }
}

pub(crate) async fn request_vote(
    peers: &Peers,
    voter: RawId,
    method: aegis_peers::PeerMethod,
    request: &VoteRequest<Types>,
    within: Duration,
) -> Result<VoteResponse<Types>, RpcError> {
    let body = wire::encode(&wire::ElectionRequest::V1 {
        vote: request.vote.into(),
        last: request.last_log_id.map(Into::into),
        transfer: request.leadership_transfer_from.is_some(),
    });
    let answer = peers.call(node_id(voter), method, body, within).await.map_err(|error| rpc_error(&error))?;
    let wire::VoteAnswer::V1 { vote, granted, last } = wire::decode(&answer).map_err(|error| unreachable(&error))?;
    let (mut vote, own) = (RaftVote::from(vote), request.vote.leader_id);
    // openraft adopts a later vote. One for this node would make it a candidate without an election.
    if vote.leader_id.voted_for == own.voted_for && vote.leader_id.term > own.term {
        vote = RaftVote::new(vote.leader_id.term, voter);
    }
    Ok(VoteResponse::new(vote, last.map(Into::into), granted))
}

impl NetTransferLeader<Types> for RaftClient {
    /// Asks a peer to become the leader. At this point, this node accepts no more commands and cannot cancel the
    /// transfer, so it repeats a failed request.
    async fn transfer_leader(
        &mut self,
        request: TransferLeaderRequest<Types>,
        _: RPCOption,
    ) -> Result<TransferLeaderResponse<Types>, RpcError> {
        let body = wire::encode(&wire::Transfer::V1 {
            leader: (*request.from_leader()).into(),
            to: *request.to_node_id(),
            last: request.last_log_id().map(|last| (*last).into()),
        });
        let mut answer = self.call(TRANSFER, body.clone(), self.network.lease).await;
        for _ in 1..TRANSFER_ATTEMPTS {
            if answer.is_ok() {
                break;
            }
            answer = self.call(TRANSFER, body.clone(), self.network.lease).await;
        }
        let TransferAnswer::V1(result) = wire::decode(&answer?).map_err(|error| unreachable(&error))?;
        Ok(match result {
            wire::TransferResult::Accepted => Ok(()),
            wire::TransferResult::Outvoted { actual } => {
                Err(TransferLeaderError::VoteChanged { expected: *request.from_leader(), actual: actual.into() })
            }
            wire::TransferResult::Behind { actual } => Err(TransferLeaderError::LogNotFlushed {
                expected: request.last_log_id().copied(),
                actual: actual.map(Into::into),
            }),
        })
    }
}

/// How many times a leader asks its successor to become the leader.
const TRANSFER_ATTEMPTS: usize = 3;

impl NetSnapshot<Types> for RaftClient {
    type SnapshotData = SnapshotData;

    async fn full_snapshot(
        &mut self,
        vote: RaftVote,
        snapshot: SnapshotOf<Types, SnapshotData>,
        cancel: impl Future<Output = ReplicationClosed> + Send + 'static,
        option: RPCOption,
    ) -> Result<SnapshotResponse<Types>, StreamingError<Types>> {
        let is_connected = |id| self.network.peers.status(node_id(id)).is_some_and(|link| link.bulk.connected);
        let can_commit = self
            .network
            .roster
            .has_majority(|id| id == vote.leader_id.voted_for || (id != self.target && is_connected(id)));
        let transmission = Transmission {
            can_commit,
            snapshots: &self.network.snapshots,
            peers: &self.network.peers,
            submitter: &self.network.submitter,
            to: node_id(self.target),
            leader: vote,
            step_timeout: option.hard_ttl(),
        };
        let response = tokio::select! {
            closed = cancel => return Err(closed.into()),
            sent = transmission.send(snapshot) => sent?,
        };
        if response.vote == vote {
            return Ok(response);
        }
        let later = self.network.later_terms.believe(self.target, vote, response.vote);
        Ok(SnapshotResponse::new(later.map_err(|error| unreachable(&error))?))
    }
}

/// A follower did not answer an append in time.
#[derive(Debug, thiserror::Error)]
#[error("node {node} has not answered an append for {after:?}")]
struct AppendTimeout {
    node: RawId,
    after: Duration,
}

#[derive(Debug, thiserror::Error)]
#[error("node {node} has ended a stream of appends without an answer")]
struct StreamUnanswered {
    node: RawId,
}

#[derive(Debug, thiserror::Error)]
#[error("the next entries for node {node} are no longer in the log")]
struct EntriesPurged {
    node: RawId,
}

/// A follower refused an append because of its timestamps.
#[derive(Debug, thiserror::Error)]
#[error("node {node} refused the timestamp {stamp_ms}, because its own clock shows {clock_ms}")]
struct TimestampsAhead {
    node: RawId,
    stamp_ms: u64,
    clock_ms: u64,
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::{Payload, RaftEntry, log_id};

    fn append(previous: Option<u64>, entries: &[u64]) -> AppendEntriesRequest<Types> {
        let entry = |index: &u64| RaftEntry { log_id: log_id(1, *index), payload: Payload::Blank };
        AppendEntriesRequest {
            vote: RaftVote::new_committed(1, 1),
            prev_log_id: previous.map(|index| log_id(1, index)),
            entries: entries.iter().map(entry).collect(),
            leader_commit: None,
        }
    }

    #[test]
    fn an_append_has_a_gap_unless_its_entries_follow_the_previous_one() {
        assert!(!has_gap(&append(None, &[0, 1])));
        assert!(!has_gap(&append(Some(4), &[5, 6])));
        assert!(!has_gap(&append(Some(4), &[])));
        assert!(has_gap(&append(None, &[1])));
        assert!(has_gap(&append(Some(4), &[6, 7])));
    }
}
