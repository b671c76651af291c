//! Checks a leader's requests before openraft sees them, since openraft believes whoever claims to lead (ADR 52).
//!
//! Most requests pass at a glance. About a doubtful one, the node asks the other members. It waits only a moment for
//! them. Their silence is a reason to refuse only a learner, so a majority of the voters still needs nobody else.

use std::collections::BTreeSet;
use std::sync::Arc;
use std::time::Duration;

use aegis_locks::Mutex;
use aegis_peers::{NodeId, PeerError, PeerRefusal, Peers, RefusalCode};
use bytes::Bytes;
use futures::StreamExt as _;
use futures::stream::FuturesUnordered;
use openraft::async_runtime::watch::WatchReceiver as _;
use openraft::raft::AppendEntriesRequest;

use crate::admission::Admission;
use crate::apply::state::Core;
use crate::clock::Clock;
use crate::observer::Observer;
use crate::protocol::claims::LeaderClaims;
use crate::protocol::contact::LeaderContacts;
use crate::protocol::fork::{self, ForkWatch, HistoryHashes};
use crate::protocol::milestones::Milestones;
use crate::protocol::shape;
use crate::record;
use crate::types::{LogId, Payload, RaftEntry, RaftVote, RawId, StoredMembership, Types, node_id};
use crate::wire::{
    self, HistoryEnd, HistoryProof, INQUIRY, Inquiry, InquiryAnswer, Question, StreamOpening, check_sender,
};

const LOG_TARGET: &str = "aegis_raft::screening";

/// The timeout of a question to another member. It is shorter than the timeout of replication.
const INQUIRY_TIMEOUT: Duration = Duration::from_millis(500);

/// The reason why this node refuses an append.
pub(crate) enum Rejection {
    /// An entry has this timestamp, which is ahead of this node's clock.
    Ahead {
        stamp_ms: u64,
    },
    Refusal(PeerRefusal),
}

impl From<PeerRefusal> for Rejection {
    fn from(refusal: PeerRefusal) -> Self {
        Self::Refusal(refusal)
    }
}

#[derive(Clone)]
pub(crate) struct Screening {
    pub(crate) id: RawId,
    /// The term in which this node led when it stopped.
    pub(crate) won_term: Option<u64>,
    pub(crate) core: Core,
    pub(crate) peers: Peers,
    pub(crate) clock: Arc<dyn Clock>,
    pub(crate) clock_tolerance: Duration,
    pub(crate) admission: Arc<dyn Admission>,
    pub(crate) observer: Arc<dyn Observer>,
    pub(crate) contacts: LeaderContacts,
    pub(crate) forks: ForkWatch,
    pub(crate) claims: Arc<Mutex<LeaderClaims>>,
    pub(crate) hashes: HistoryHashes,
    pub(crate) milestones: Milestones,
}

/// Another member's reply to a [`Question`].
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reply {
    Yes,
    No,
    Silence,
}

impl Screening {
    /// Refuses a leader or candidate that may not lead.
    pub(crate) async fn check_leader(&self, from: NodeId, vote: &RaftVote) -> Result<(), PeerRefusal> {
        self.check_node(from, vote).await?;
        self.check_term(vote)
    }

    /// After a restart, openraft takes a leader for a candidate, and would follow a second leader of its term.
    fn check_term(&self, vote: &RaftVote) -> Result<(), PeerRefusal> {
        let term = vote.leader_id.term;
        if vote.committed && self.won_term == Some(term) {
            return Err(PeerRefusal::unavailable(format_args!("node {} was the leader of term {term}", self.id)));
        }
        Ok(())
    }

    async fn check_node(&self, from: NodeId, vote: &RaftVote) -> Result<(), PeerRefusal> {
        check_sender(from, vote)?;
        self.milestones.check_leader(vote).await?;
        let why = if !self.admission.may_lead(from) {
            "validators reported it"
        } else if self.forks.refuses(vote) {
            return Err(forked(from));
        } else if self.is_no_voter(vote).await {
            tracing::warn!(
                target: LOG_TARGET,
                node = from.get(),
                "refused a member that is no voter, and acts as the leader"
            );
            "it is no voter"
        } else {
            return Ok(());
        };
        Err(PeerRefusal::unavailable(format_args!("node {from} may not lead, because {why}")))
    }

    /// Returns true if a majority of the voters does not know a node as a voter. This node alone may have missed its
    /// promotion, but no majority can have. A doubted learner is no voter until a voter says so.
    async fn is_no_voter(&self, vote: &RaftVote) -> bool {
        let node = vote.leader_id.voted_for;
        let membership = {
            let metrics = self.core.metrics();
            let metrics = metrics.borrow_watched();
            // A leader stays in office until its own removal is committed.
            if (vote.committed && metrics.vote == *vote) || votes(&metrics.membership_config, node) {
                return false;
            }
            Arc::clone(&metrics.membership_config)
        };
        if self.knows(Question::IsVoter(node)).await {
            return false;
        }
        let voters = membership.voter_ids().filter(|voter| *voter != self.id);
        let mut replies = self.ask(voters, Question::IsVoter(node));
        let is_doubted = membership.membership().get_node(&node).is_some() && self.admission.doubts_learners();
        let mut denying = BTreeSet::from([self.id]);
        while !is_majority(&membership, &denying) {
            match replies.next().await {
                Some((voter, Reply::No)) => _ = denying.insert(voter),
                Some((_, Reply::Yes)) if is_doubted => return false,
                Some(_) => {}
                None => return is_doubted,
            }
        }
        true
    }

    /// Decodes an append, and checks its sender, its history and its entries.
    pub(crate) async fn append(&self, from: NodeId, frame: &Bytes) -> Result<AppendEntriesRequest<Types>, Rejection> {
        let mut request = wire::append_to_core(frame).map_err(|error| error.to_refusal())?;
        shape::check_append(&mut request)?;
        self.check_node(from, &request.vote).await?;
        self.contacts.record(from);
        self.check_history(from, &mut request).await?;
        if let Some(index) = self.hashes.find_twin(&request.entries).await.map_err(PeerRefusal::unavailable)? {
            return Err(self.refuse_history(from, request.vote, index).into());
        }
        // This comes after the comparison of the histories, so that a fork still raises its alarm.
        self.check_term(&request.vote)?;
        self.check_timestamps(&request).await?;
        self.check_commands(&request).await?;
        Ok(request)
    }

    /// Returns the leader that opens a stream, and the end of the history that it must continue.
    pub(crate) async fn open(&self, from: NodeId, frame: &[u8]) -> Result<(RaftVote, Option<HistoryEnd>), PeerRefusal> {
        let StreamOpening::V1 { leader } = wire::decode(frame).map_err(|error| error.to_refusal())?;
        let leader = RaftVote::from(leader);
        shape::check_leader(&leader, [])?;
        self.check_node(from, &leader).await?;
        Ok((leader, self.hashes.own_end(leader).await.map_err(PeerRefusal::unavailable)?))
    }

    /// Refuses a leader that admits another history. One that lies here is noticed by the certificates.
    pub(crate) async fn check_proof(
        &self,
        from: NodeId,
        (leader, end): (RaftVote, Option<HistoryEnd>),
        frame: &[u8],
    ) -> Result<(), PeerRefusal> {
        let HistoryProof::V1 { continues, previous } = wire::decode(frame).map_err(|error| error.to_refusal())?;
        if let Some(end) = end.filter(|_| !continues) {
            return Err(self.refuse_history(from, leader, end.index));
        }
        // After a restart, this node may not know that its last entries are committed.
        match previous {
            Some(entry) if self.hashes.has_twin_of(entry).await.map_err(PeerRefusal::unavailable)? => {
                Err(self.refuse_history(from, leader, entry.id.index))
            }
            _ => Ok(()),
        }
    }

    fn refuse_history(&self, from: NodeId, leader: RaftVote, index: u64) -> PeerRefusal {
        self.forks.record(leader, index);
        forked(from)
    }

    /// Refuses an append that belongs to another history, or contradicts an earlier one of its leader.
    async fn check_history(&self, from: NodeId, request: &mut AppendEntriesRequest<Types>) -> Result<(), PeerRefusal> {
        let (vote, previous) = (request.vote, request.prev_log_id);
        // After a commit in the leader's term, all later entries have that term, so none can conflict.
        let is_plain = {
            let metrics = self.core.metrics();
            let metrics = metrics.borrow_watched();
            let follows =
                |committed: LogId| committed.leader_id.term == vote.leader_id.term && previous >= Some(committed);
            metrics.vote == vote && metrics.local_committed.is_some_and(follows)
        };
        if is_plain {
            return Ok(());
        }
        let entries = request.entries.iter().map(|entry| entry.log_id);
        let ids = Vec::from_iter(previous.into_iter().chain(entries).chain(request.leader_commit));
        let (claims, forks) = (Arc::clone(&self.claims), self.forks.clone());
        let is_in_office = self.core.with_raft_state(move |state| {
            // A leader that was deposed honestly sends other ids too.
            if vote.leader_id.term < state.vote_ref().leader_id.term {
                return Ok(false);
            }
            let own = |index| state.log_ids.get(index);
            if let Some(&committed) = state.local_committed()
                && ids.iter().any(|id| fork::contradicts(*id, committed, own))
            {
                forks.record(vote, committed.index);
                return Err(forked(from));
            }
            if vote.partial_cmp(state.vote_ref()).is_none() {
                return Ok(false);
            }
            let mut claims = claims.lock();
            *claims = claims
                .with(vote, &ids, own)
                .ok_or_else(|| PeerRefusal::new(RefusalCode::Malformed, "the leader contradicts itself"))?;
            Ok(true)
        });
        // openraft refuses the entries of another leader, but not its commit.
        if !is_in_office.await.map_err(PeerRefusal::unavailable)?? {
            request.leader_commit = None;
        }
        Ok(())
    }

    /// Refuses entries that are further ahead of this node's clock than the tolerance, since they could close votes too
    /// early. Those of an earlier term pass if they cannot be avoided: clocks may have been corrected since then, and
    /// all writes would stop until the clocks have reached those timestamps.
    async fn check_timestamps(&self, request: &AppendEntriesRequest<Types>) -> Result<(), Rejection> {
        let tolerance_ms = u64::try_from(self.clock_tolerance.as_millis()).unwrap_or(u64::MAX);
        let now_ms = self.clock.now_ms();
        let stamps = request.entries.iter().filter_map(|entry| Some((entry.log_id, command(entry)?.0)));
        let mut ahead = stamps.filter(|(_, stamp_ms)| *stamp_ms > now_ms.saturating_add(tolerance_ms));
        // A member that has an entry also has all entries before it.
        let Some((id, stamp_ms)) = ahead.next_back() else {
            return Ok(());
        };
        if id.leader_id.term < request.vote.leader_id.term {
            let holders = self.find_holders(&request.vote, id).await;
            if holders.exist || !holders.can_elect {
                return Ok(());
            }
        }
        let ahead = Duration::from_millis(stamp_ms - now_ms);
        tracing::warn!(
            target: LOG_TARGET,
            ?ahead,
            tolerance = ?self.clock_tolerance,
            "refused the leader's entries: their timestamps are ahead of this node's clock"
        );
        self.observer.append_refused(ahead);
        // Otherwise any member could get the present leader blamed.
        if self.core.metrics().borrow_watched().vote == request.vote {
            self.admission.stamp_refused();
        }
        Err(Rejection::Ahead { stamp_ms })
    }

    /// Refuses a command that this node knows to be false, unless it is too late: the entry may be committed already.
    async fn check_commands(&self, request: &AppendEntriesRequest<Types>) -> Result<(), PeerRefusal> {
        let is_false =
            |entry: &&RaftEntry| command(entry).is_some_and(|(_, payload)| self.admission.is_false(&payload));
        let Some(id) = request.entries.iter().rfind(is_false).map(|entry| entry.log_id) else {
            return Ok(());
        };
        let holders = self.find_holders(&request.vote, id).await;
        let is_inherited = id.leader_id.term < request.vote.leader_id.term;
        if holders.exist || (is_inherited && !holders.can_elect) {
            return Ok(());
        }
        let leader = request.vote.leader_id.voted_for;
        tracing::warn!(
            target: LOG_TARGET,
            leader,
            index = id.index,
            "refused the leader's entries: one of them is false"
        );
        Err(PeerRefusal::unavailable(format_args!("entry {} is false", id.index)))
    }

    async fn find_holders(&self, leader: &RaftVote, id: LogId) -> Holders {
        let question = Question::HasEntry(id.into());
        let leader = leader.leader_id.voted_for;
        let membership = Arc::clone(&self.core.metrics().borrow_watched().membership_config);
        let members = membership.nodes().map(|(member, _)| *member);
        let others = members.filter(|member| ![self.id, leader].contains(member));
        let mut exist = self.knows(question).await;
        let mut replies = self.ask(others, question);
        let mut answering = BTreeSet::from([self.id]);
        while !exist && let Some((member, reply)) = replies.next().await {
            exist = reply == Reply::Yes;
            answering.extend((reply == Reply::No).then_some(member));
        }
        Holders { exist, can_elect: is_majority(&membership, &answering) }
    }

    fn ask(
        &self,
        members: impl Iterator<Item = RawId>,
        question: Question,
    ) -> FuturesUnordered<impl Future<Output = (RawId, Reply)>> {
        let request = wire::encode(&Inquiry::V1(question));
        let ask = |member| {
            let answer = self.peers.call(node_id(member), INQUIRY, request.clone(), INQUIRY_TIMEOUT);
            async move { (member, reply(answer.await)) }
        };
        members.map(ask).collect()
    }

    /// Answers the question of another member.
    pub(crate) async fn answer(&self, body: &[u8]) -> Result<Bytes, PeerRefusal> {
        let Inquiry::V1(question) = wire::decode(body).map_err(|error| error.to_refusal())?;
        let is_so = self.knows(question).await;
        Ok(wire::encode(&InquiryAnswer::V1 { is_so }))
    }

    async fn knows(&self, question: Question) -> bool {
        let known = self.core.with_raft_state(move |state| match question {
            Question::IsVoter(node) => {
                let memberships = &state.membership_state;
                votes(memberships.effective(), node) || votes(memberships.committed(), node)
            }
            Question::HasEntry(id) => {
                let id = LogId::from(id);
                let is_purged = state.log_ids.purged().is_some_and(|purged| id.index < purged.index);
                is_purged || state.log_ids.get(id.index) == Some(id)
            }
        });
        // A core that has stopped knows nothing.
        known.await.unwrap_or(false)
    }
}

/// The result of asking all members except the leader whether they have an entry.
struct Holders {
    /// True if one of them has the entry.
    exist: bool,
    /// True if those that answer can elect another leader.
    can_elect: bool,
}

fn reply(answer: Result<Bytes, PeerError>) -> Reply {
    match answer.as_deref().map(wire::decode) {
        Ok(Ok(InquiryAnswer::V1 { is_so: true })) => Reply::Yes,
        Ok(Ok(InquiryAnswer::V1 { is_so: false })) => Reply::No,
        Ok(Err(_)) | Err(_) => Reply::Silence,
    }
}

fn votes(membership: &StoredMembership, node: RawId) -> bool {
    membership.voter_ids().any(|voter| voter == node)
}

/// Returns true if these nodes are a majority of each set of voters. A node that knows no members finds no majority.
pub(crate) fn is_majority(membership: &StoredMembership, nodes: &BTreeSet<RawId>) -> bool {
    let sets = membership.get_joint_config();
    !sets.is_empty() && sets.iter().all(|voters| voters.intersection(nodes).count() > voters.len() / 2)
}

/// Returns the timestamp and the payload of an entry that has a command.
fn command(entry: &RaftEntry) -> Option<(u64, Bytes)> {
    match &entry.payload {
        Payload::Normal(command) => record::split_command(command).ok(),
        Payload::Blank | Payload::Membership(_) => None,
    }
}

pub(crate) fn forked(leader: NodeId) -> PeerRefusal {
    PeerRefusal::unavailable(format_args!("the history of node {leader} lacks entries that this node has committed"))
}
