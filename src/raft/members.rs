//! The members of the cluster and their state.

use std::collections::BTreeMap;
use std::time::Duration;

use aegis_peers::NodeId;
use openraft::Instant as _;
use serde::{Deserialize, Serialize};

use crate::addresses::MemberAddresses;
use crate::types::{self, Metrics, RawId, node_id};

/// A member's role in the cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum RaftMemberRole {
    /// Counts towards the quorum and may lead.
    Voter,
    /// Receives the log, but neither votes nor leads.
    Learner,
}

impl RaftMemberRole {
    pub(crate) const fn of(votes: bool) -> Self {
        if votes { Self::Voter } else { Self::Learner }
    }
}

/// The state of a member, as far as the queried node knows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum RaftMemberState {
    Leading,
    /// The member has answered the leader within the leader's lease.
    Following,
    /// The member has not answered the leader within the leader's lease.
    Silent,
    /// The queried node does not lead, and only the leader knows the state.
    Unknown,
}

/// A member of the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RaftMember {
    pub id: NodeId,
    pub node: MemberAddresses,
    pub role: RaftMemberRole,
    pub state: RaftMemberState,
    /// The last index at which the member's log is known to match the leader's log. `None` if the queried node does not
    /// lead.
    pub matched_index: Option<u64>,
    /// The number of entries that the member's log lacks. `None` if the queried node does not lead, or if the member
    /// has not answered it yet.
    pub lag: Option<u64>,
    /// The time since the member last answered the leader. `None` if the queried node does not lead, and for the leader
    /// itself.
    pub silent_for: Option<Duration>,
}

/// Returns the members in `metrics`. A member counts as silent if it has not answered for longer than `lease`.
pub(crate) fn members(metrics: &Metrics, lease: Duration) -> Vec<RaftMember> {
    let membership = metrics.membership_config.membership();
    let voters: std::collections::BTreeSet<RawId> = membership.voter_ids().collect();
    let member = |(&id, node): (&RawId, &MemberAddresses)| {
        let matched = metrics.replication.as_ref().map(|matched| matched.get(&id).copied().flatten());
        let silent_for = silence(metrics, id);
        RaftMember {
            id: node_id(id),
            node: node.clone(),
            role: RaftMemberRole::of(voters.contains(&id)),
            state: match &metrics.heartbeat {
                _ if metrics.current_leader == Some(id) => RaftMemberState::Leading,
                None => RaftMemberState::Unknown,
                Some(_) if silent_for.is_some_and(|silent| silent < lease) => RaftMemberState::Following,
                Some(_) => RaftMemberState::Silent,
            },
            matched_index: matched.flatten().map(|matched| matched.index),
            lag: matched
                .filter(|matched| matched.is_some() || silent_for.is_some())
                .map(|matched| lag(metrics, matched)),
            silent_for,
        }
    };
    membership.nodes().map(member).collect()
}

/// The number of entries after `matched` in the leader's log, which the follower may lack.
pub(crate) fn lag(metrics: &Metrics, matched: Option<types::LogId>) -> u64 {
    let next = |index: Option<u64>| index.map_or(0, |index| index.saturating_add(1));
    next(metrics.last_log_index).saturating_sub(next(matched.map(|matched| matched.index)))
}

/// Returns the last entry up to which the log of `id` is known to match the leader's.
pub(crate) fn matched(metrics: &Metrics, id: RawId) -> Option<types::LogId> {
    metrics.replication.as_ref()?.get(&id).copied().flatten()
}

/// The voters besides this node.
pub(crate) fn other_voters(metrics: &Metrics) -> Vec<RawId> {
    let voters = metrics.membership_config.membership().voter_ids();
    voters.filter(|voter| *voter != metrics.id).collect()
}

/// Describes for an error message how long a node has not answered.
pub(crate) fn silence_text(silent_for: Option<Duration>) -> String {
    match silent_for {
        Some(time) => format!("has not answered for {time:?}"),
        None => "has never answered this leader".to_owned(),
    }
}

/// Returns the time since the leader sent the last message that `id` has answered.
pub(crate) fn silence(metrics: &Metrics, id: RawId) -> Option<Duration> {
    if id == metrics.id {
        return None;
    }
    metrics.heartbeat.as_ref()?.get(&id)?.map(|answered| answered.elapsed())
}

/// Returns the nodes of a membership with their addresses.
pub(crate) fn nodes(membership: &types::StoredMembership) -> BTreeMap<RawId, MemberAddresses> {
    membership.membership().nodes().map(|(id, node)| (*id, node.clone())).collect()
}
