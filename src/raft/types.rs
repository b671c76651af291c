//! The concrete types for openraft's generic parameters.
//!
//! Leader ids are openraft's standard ones, with one leader for each term. So a log position consists only of index and
//! term. All nodes that found a cluster from the same genesis document therefore write the same first entry.

use std::fmt;

use aegis_peers::NodeId;
use bytes::Bytes;
use openraft::vote::leader_id_std;

use crate::addresses::MemberAddresses;
use crate::machine::MachineAnswer;

/// A node's id in openraft. Code outside the adapters uses [`aegis_peers::NodeId`].
pub(crate) type RawId = u64;

openraft::declare_raft_types!(
    /// The types that openraft uses in this crate.
    pub(crate) Types:
        D = RaftCommand,
        R = MachineAnswer,
        NodeId = RawId,
        Node = MemberAddresses,
        Term = u64,
        LeaderId = leader_id_std::LeaderId<u64, RawId>,
);

/// The content of a normal entry: the encoded record with its timestamp, exactly as it is stored
/// and sent (see [`record`](crate::record)).
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct RaftCommand(pub(crate) Bytes);

impl fmt::Debug for RaftCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Command({} bytes)", self.0.len())
    }
}

impl fmt::Display for RaftCommand {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}

pub(crate) type RaftCore<SM> = openraft::Raft<Types, SM>;
pub(crate) type LeaderId = leader_id_std::LeaderId<u64, RawId>;
pub(crate) type CommittedLeaderId = leader_id_std::CommittedLeaderId<u64>;
pub(crate) type LogId = openraft::LogId<CommittedLeaderId>;
pub(crate) type RaftVote = openraft::impls::Vote<LeaderId>;
pub(crate) type Payload = openraft::EntryPayload<RaftCommand, RaftMembership>;
pub(crate) type RaftEntry = openraft::Entry<CommittedLeaderId, Payload>;
pub(crate) type RaftMembership = openraft::Membership<RawId, MemberAddresses>;
pub(crate) type StoredMembership = openraft::StoredMembership<CommittedLeaderId, RaftMembership>;
pub(crate) type Metrics = openraft::RaftMetrics<Types>;
pub(crate) type AppendOutcome = openraft::raft::AppendResult<Types>;

/// Creates a log id from its two numbers.
pub(crate) fn log_id(term: u64, index: u64) -> LogId {
    LogId::new(CommittedLeaderId::new(term), index)
}

/// Converts openraft's node id.
pub(crate) fn node_id(raw: RawId) -> NodeId {
    NodeId::new(raw).expect("every id that enters a membership was a NodeId")
}
