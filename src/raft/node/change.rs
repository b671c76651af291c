//! Changes of the membership. They add, promote, move or remove one node at a time, by joint consensus.
//!
//! Each change can have a `record`: a command that is committed after the checks, and before the change.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use aegis_peers::NodeId;
use bytes::Bytes;
use openraft::async_runtime::watch::WatchReceiver as _;
use openraft::errors::{ChangeMembershipError, ClientWriteError, RaftError};
use openraft::{ChangeMembers, Precondition};

use crate::addresses::MemberAddresses;
use crate::members::{lag, silence, silence_text};
use crate::node::RaftNode;
use crate::submit::RaftSubmitError;
use crate::types::{Metrics, RawId, Types, node_id};

/// Why the membership was not changed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum MembershipError {
    /// Only the leader can change the membership.
    #[error("this node is not the leader, {}", leader_text(*.leader))]
    NotLeader { leader: Option<NodeId> },
    /// An earlier membership change is not finished.
    #[error("another membership change is in progress")]
    InProgress,
    /// The id belonged to a member that was removed. An id is never used again for another node.
    #[error("node id {id} was used before; a node that lost its data must join with a new id")]
    UsedId { id: NodeId },
    /// A member with this id exists, and has another address.
    #[error("node {id} is a member already, at {}", .present.peer_addr)]
    AlreadyMember { id: NodeId, present: MemberAddresses },
    #[error("{address:?} is not an address of the form host:port")]
    BadAddress { address: String },
    #[error("node {id} is not a member")]
    NotMember { id: NodeId },
    /// The node lacks too many entries of the leader's log.
    #[error("node {id} lacks {lag} log entries; at most {lag_max} are allowed")]
    Lagging { id: NodeId, lag: u64, lag_max: u64 },
    #[error("node {id} {}", silence_text(*.silent_for))]
    Silent {
        id: NodeId,
        /// The time since the node last answered; `None` if it has never answered this leader.
        silent_for: Option<Duration>,
    },
    /// The voter is not dead, so it is not replaced.
    #[error("node {id} answers")]
    Answers { id: NodeId },
    #[error("node {id} is the last voter and cannot be removed")]
    LastVoter { id: NodeId },
    /// This node lost leadership before the change was committed. The list of members shows whether the change took
    /// effect.
    #[error("this node lost leadership during the change: look at the members to see whether it took effect")]
    Interrupted,
    #[error("this node is stopping")]
    Stopping,
}

fn leader_text(leader: Option<NodeId>) -> String {
    leader.map_or_else(|| "and no leader is known".to_owned(), |leader| format!("node {leader} is"))
}

/// A node's role before a change.
enum CurrentRole {
    Absent,
    Learner,
    Voter,
}

impl RaftNode {
    /// Adds a node that receives the log and does not vote. Adding the same node again changes nothing.
    pub async fn add_learner(
        &self,
        id: NodeId,
        node: MemberAddresses,
        record: Option<Bytes>,
    ) -> Result<(), MembershipError> {
        check_address(&node.peer_addr)?;
        let metrics = self.leading()?;
        match metrics.membership_config.membership().get_node(&id.get()) {
            Some(present) if *present == node => return self.prepare(record).await,
            Some(present) => {
                return Err(MembershipError::AlreadyMember { id, present: present.clone() });
            }
            None if self.roster.is_used(id.get()) => return Err(MembershipError::UsedId { id }),
            None => {}
        }
        self.change(ChangeMembers::AddNodes(BTreeMap::from([(id.get(), node)])), true, record).await
    }

    /// Makes a learner a voter. Fails if the learner is silent or lacks too many log entries.
    /// Promoting a voter changes nothing.
    pub async fn promote(&self, id: NodeId, record: Option<Bytes>) -> Result<(), MembershipError> {
        let metrics = self.leading()?;
        match current_role(&metrics, id.get()) {
            CurrentRole::Absent => return Err(MembershipError::NotMember { id }),
            CurrentRole::Voter => return Ok(()),
            CurrentRole::Learner => {}
        }
        self.check_learner(&metrics, id)?;
        self.change(ChangeMembers::AddVoterIds(BTreeSet::from([id.get()])), true, record).await
    }

    fn is_silent(&self, metrics: &Metrics, id: NodeId) -> bool {
        let silent_for = silence(metrics, id.get());
        id != self.id && silent_for.is_none_or(|silent| silent > self.settings.election_timeout_max)
    }

    /// Checks that a learner answers and has nearly the whole log.
    fn check_learner(&self, metrics: &Metrics, id: NodeId) -> Result<(), MembershipError> {
        if self.is_silent(metrics, id) {
            let silent_for = silence(metrics, id.get());
            return Err(MembershipError::Silent { id, silent_for });
        }
        let matched = metrics.replication.as_ref().and_then(|matched| matched.get(&id.get()).copied().flatten());
        let (lag, lag_max) = (lag(metrics, matched), self.settings.promote_lag_max);
        if lag > lag_max {
            return Err(MembershipError::Lagging { id, lag, lag_max });
        }
        Ok(())
    }

    /// Gives the vote of a silent node to a learner, in one change. The silent node stays in the cluster as a learner.
    /// Fails if the voter answers, or if the learner is silent or lacks too many log entries.
    pub async fn replace_voter(&self, id: NodeId, by: NodeId, record: Option<Bytes>) -> Result<(), MembershipError> {
        let metrics = self.leading()?;
        // During a joint membership, the caller cannot have known which voters remain.
        if metrics.membership_config.membership().get_joint_config().len() > 1 {
            return Err(MembershipError::InProgress);
        }
        if !matches!(current_role(&metrics, id.get()), CurrentRole::Voter) {
            return Err(MembershipError::NotMember { id });
        }
        if !matches!(current_role(&metrics, by.get()), CurrentRole::Learner) {
            return Err(MembershipError::NotMember { id: by });
        }
        if !self.is_silent(&metrics, id) {
            return Err(MembershipError::Answers { id });
        }
        self.check_learner(&metrics, by)?;
        let change = ChangeMembers::Batch(vec![
            ChangeMembers::AddVoterIds(BTreeSet::from([by.get()])),
            ChangeMembers::RemoveVoters(BTreeSet::from([id.get()])),
        ]);
        // If somebody else changes the members first, this change fails.
        let unchanged =
            Precondition::LastMembershipLogId { last_membership_log_id: *metrics.membership_config.log_id() };
        self.prepare(record).await?;
        let changed = self.core.change_membership_if(change, true, [unchanged]);
        written(changed.await)
    }

    /// Changes a member's addresses. The new address need not be checked, because the node's certificate proves its
    /// identity.
    pub async fn relocate(
        &self,
        id: NodeId,
        peer_addr: String,
        api_addr: String,
        record: Option<Bytes>,
    ) -> Result<(), MembershipError> {
        check_address(&peer_addr)?;
        let metrics = self.leading()?;
        let present = metrics.membership_config.membership().get_node(&id.get());
        let present = present.ok_or(MembershipError::NotMember { id })?;
        let node = MemberAddresses { name: present.name.clone(), peer_addr, api_addr };
        if *present == node {
            return Ok(());
        }
        let nodes = BTreeMap::from([(id.get(), node)]);
        self.change(ChangeMembers::SetNodes(nodes), true, record).await
    }

    /// Removes a member for good. If a leader removes itself, it keeps leading until the removal is committed. Then it
    /// transfers leadership and stops leading.
    pub async fn remove(&self, id: NodeId, record: Option<Bytes>) -> Result<(), MembershipError> {
        let metrics = self.leading()?;
        let ids = BTreeSet::from([id.get()]);
        match current_role(&metrics, id.get()) {
            CurrentRole::Absent => Err(MembershipError::NotMember { id }),
            CurrentRole::Learner => self.change(ChangeMembers::RemoveNodes(ids), false, record).await,
            CurrentRole::Voter if metrics.membership_config.membership().voter_ids().count() == 1 => {
                Err(MembershipError::LastVoter { id })
            }
            CurrentRole::Voter => self.change(ChangeMembers::RemoveVoters(ids), false, record).await,
        }
    }

    /// Returns the metrics of this node if it leads.
    fn leading(&self) -> Result<Metrics, MembershipError> {
        let metrics = self.core.metrics().borrow_watched().clone();
        if metrics.current_leader == Some(metrics.id) {
            Ok(metrics)
        } else {
            Err(MembershipError::NotLeader { leader: metrics.current_leader.map(node_id) })
        }
    }

    /// Changes the membership. If `retain` is true, removed voters stay members as learners.
    async fn change(
        &self,
        change: ChangeMembers<RawId, MemberAddresses>,
        retain: bool,
        record: Option<Bytes>,
    ) -> Result<(), MembershipError> {
        self.prepare(record).await?;
        written(self.core.change_membership(change, retain).await)
    }

    /// openraft refuses a change until the leader has committed an entry of its own term.
    async fn prepare(&self, record: Option<Bytes>) -> Result<(), MembershipError> {
        let is_settled = |now: &Metrics| {
            let term = now.local_committed.map(|id| id.leader_id.term);
            now.current_leader != Some(now.id) || term == Some(now.current_term)
        };
        let wait = self.core.wait(Some(self.settings.submit_deadline));
        // After a timeout, the change itself reports the problem.
        drop(wait.metrics(is_settled, "the first commit").await);
        let Some(record) = record else { return Ok(()) };
        match self.submit(record).await {
            Ok(_) => Ok(()),
            Err(RaftSubmitError::Stopping) => Err(MembershipError::Stopping),
            Err(RaftSubmitError::Busy { .. }) => Err(MembershipError::InProgress),
            Err(_) => Err(MembershipError::NotLeader { leader: None }),
        }
    }
}

fn written<T>(result: Result<T, RaftError<Types, ClientWriteError<Types>>>) -> Result<(), MembershipError> {
    match result {
        Ok(_) => Ok(()),
        Err(RaftError::APIError(error)) => Err(change_error(error)),
        Err(RaftError::Fatal(_)) => Err(MembershipError::Stopping),
    }
}

fn check_address(address: &str) -> Result<(), MembershipError> {
    match address.parse::<aegis_peers::PeerAddress>() {
        Ok(_) => Ok(()),
        Err(_) => Err(MembershipError::BadAddress { address: address.to_owned() }),
    }
}

fn current_role(metrics: &Metrics, id: RawId) -> CurrentRole {
    let membership = metrics.membership_config.membership();
    if membership.voter_ids().any(|voter| voter == id) {
        CurrentRole::Voter
    } else if membership.get_node(&id).is_some() {
        CurrentRole::Learner
    } else {
        CurrentRole::Absent
    }
}

fn change_error(error: ClientWriteError<Types>) -> MembershipError {
    match error {
        ClientWriteError::ForwardToLeader(forward) => {
            MembershipError::NotLeader { leader: forward.leader_id.map(node_id) }
        }
        ClientWriteError::ChangeMembershipError(ChangeMembershipError::LearnerNotFound(learner)) => {
            MembershipError::NotMember { id: node_id(learner.node_id) }
        }
        ClientWriteError::ChangeMembershipError(_) => MembershipError::InProgress,
        ClientWriteError::LogEntryDiscarded(_) | ClientWriteError::PreconditionFailed(_) => {
            MembershipError::Interrupted
        }
    }
}
