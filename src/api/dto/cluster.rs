//! The node and the cluster in the API's requests and answers.

use std::collections::BTreeMap;

use aegis_answers::agents::Deciders;
use aegis_crypto::Digest;
use aegis_ledger::{CoreRecord, Name, Status};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::committee::CommitteeStatus;
use super::text::Time;
use crate::backend::{
    Alarm, HealthPart, KeptBack, Member, MemberRole, NodeNumber, NodeRole, NodeStatus,
};

/// The state of a node and its cluster, as far as the node knows.
#[derive(Serialize, ToSchema)]
#[schema(as = Status)]
pub(crate) struct StatusBody {
    /// The cluster's id: SHA-256 of its genesis document.
    #[schema(value_type = String)]
    cluster_id: Digest,
    /// The cluster's name.
    cluster_name: String,
    /// The cluster's incarnation. It changes when the cluster is restored from a snapshot.
    incarnation: u64,
    /// The URL at which clients reach the cluster, or null if its operator has not set one.
    public_url: Option<String>,
    /// The node's number.
    node_id: NodeNumber,
    /// The node's name.
    node_name: String,
    /// The node's role.
    role: NodeRole,
    /// The number of the leader, or null if the node knows none.
    leader: Option<NodeNumber>,
    /// The time since which no leader has answered the node, or null while there is a leader. The alarm `no_leader`
    /// names the voting nodes that must run again.
    #[schema(value_type = Option<String>)]
    leaderless_since: Option<Time>,
    /// The Raft term.
    term: u64,
    /// The index of the last entry in the node's log.
    last_index: u64,
    /// The index of the last entry that the node knows to be committed.
    committed_index: u64,
    /// The index of the last entry that the node has applied.
    applied_index: u64,
    /// The ledger time, which decides whether a deadline has passed: the latest time at which a log entry was written.
    #[schema(value_type = String)]
    ledger_time: Time,
    /// The members of the cluster.
    members: Vec<Member>,
    /// The number of proposals in each status.
    proposals: BTreeMap<&'static str, u64>,
    /// The committee that certifies decisions, or null if the cluster has none.
    committee: Option<CommitteeStatus>,
    /// The free space on the file system of the node's data folder, in bytes.
    free_bytes: u64,
    /// Whether the node's data folder is encrypted: by the kernel (`disk`), by the file system (`folder`), as the operator
    /// declares (`declared`), or not (`none`). `unknown` if the node cannot find out.
    disk_encryption: &'static str,
    /// Problems that an operator should look at.
    alarms: Vec<Alarm>,
    /// The version of the node's program.
    version: String,
    /// The cluster's level, which determines its rules and formats.
    level: LevelBody,
    /// The agents that vote on decisions that affect all spaces.
    deciders: Deciders,
}

impl StatusBody {
    pub(crate) fn new(
        genesis: &aegis_ledger::Genesis,
        status: NodeStatus,
        core: &CoreRecord,
        committee: Option<CommitteeStatus>,
        older_policies: Vec<Name>,
        public_url: Option<String>,
        deciders: Deciders,
    ) -> Self {
        Self {
            cluster_id: genesis.cluster_id(),
            cluster_name: genesis.name().to_owned(),
            incarnation: status.incarnation,
            public_url,
            deciders,
            node_id: status.id,
            node_name: status.name,
            role: status.role,
            leader: status.leader,
            leaderless_since: status.leaderless_since.map(Time),
            term: status.term,
            last_index: status.last_index.0,
            committed_index: status.committed_index.0,
            applied_index: status.applied_index.0,
            ledger_time: Time(core.time),
            members: status.members,
            proposals: Status::ALL
                .into_iter()
                .map(Status::as_str)
                .zip(core.statuses)
                .collect(),
            committee,
            free_bytes: status.free_bytes,
            disk_encryption: status.disk_encryption,
            alarms: status.alarms,
            version: status.version,
            level: LevelBody {
                number: status.level.number,
                known: status.level.known,
                kept_back: status.level.kept_back,
                rises_in_s: status.level.rises_in.map(|left| left.as_secs()),
                older_policies,
            },
        }
    }
}

/// The cluster's level determines which rules apply and which formats are written. It rises by itself once every member
/// has supported the next level for a while.
#[derive(Serialize, ToSchema)]
#[schema(as = Level)]
struct LevelBody {
    /// The level that applies now.
    number: u32,
    /// The highest level that the node supports.
    known: u32,
    /// The members that keep the cluster from rising to the next level, with the reasons.
    kept_back: Vec<KeptBack>,
    /// The number of seconds until the level rises, or null if a member prevents it or there is no next level.
    rises_in_s: Option<u64>,
    /// Policies that still have the default rules of an earlier level. `aegis policy upgrade` proposes the new ones.
    #[schema(value_type = Vec<String>)]
    older_policies: Vec<Name>,
}

/// A request to raise the cluster's level now.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = RaiseLevelRequest)]
pub(crate) struct RaiseLevelRequest {
    /// The numbers of members to ignore, because they have an older version or do not answer. A member that does not
    /// support the new level stops until it is upgraded.
    #[serde(default)]
    pub(crate) without: Vec<NodeNumber>,
}

/// A request to make another node the leader.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = TransferRequest)]
pub(crate) struct TransferRequest {
    /// The number of the node that should lead.
    pub(crate) to: NodeNumber,
    /// The time limit in milliseconds; 10,000 if absent.
    pub(crate) timeout_ms: Option<u64>,
}

/// A request to make a learner a voter.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = PromoteRequest)]
pub(crate) struct PromoteRequest {
    /// The learner's number.
    pub(crate) id: NodeNumber,
}

/// A request to hold the cluster's level, or to let it rise again.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = HoldLevelRequest)]
pub(crate) struct HoldLevelRequest {
    /// True to keep the level from rising, false to let it rise again.
    pub(crate) hold: bool,
}

/// A committed change of the cluster's membership.
#[derive(Serialize, ToSchema)]
#[schema(as = MembershipChanged)]
pub(crate) struct ChangedBody {
    /// The node's number.
    pub(crate) id: NodeNumber,
    /// The node's new role.
    pub(crate) role: MemberRole,
}

/// The health of a node.
#[derive(Serialize, ToSchema)]
#[schema(as = Health)]
pub(crate) struct HealthBody {
    /// `ok` or `failing`.
    pub(crate) status: &'static str,
    /// The checks on which the status depends.
    pub(crate) parts: Vec<HealthPart>,
    /// Problems that an operator should look at.
    pub(crate) alarms: Vec<Alarm>,
}
