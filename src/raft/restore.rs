//! Starts a new incarnation of the cluster from a snapshot.

use std::collections::{BTreeMap, BTreeSet};
use std::io;

use aegis_peers::NodeId;
use aegis_storage::{Applied, SnapshotHeader};
use bytes::Bytes;

use crate::addresses::MemberAddresses;
use crate::log::disk::{AppliedState, encode_log_id};
use crate::members::RaftMemberRole;
use crate::types::{RaftMembership, RawId, StoredMembership, log_id, node_id};
use crate::wire::SPARE_TERMS;

/// The log of a new incarnation begins at the next multiple of this index, which the old log cannot have reached. So
/// the same index never belongs to two different entries. A client that had read events after the snapshot continues
/// with the first event of the new incarnation.
const INCARNATION_ENTRIES: u64 = 1_000_000_000_000;

/// The first data in a folder that is restored from a snapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IncarnationStart {
    /// How often the cluster was restored, including this time.
    pub restores: u64,
    /// The applied position, with the new members.
    pub applied: Applied,
    /// The position of the last purged entry. The new log is empty, so this equals the applied
    /// position.
    pub purged: Bytes,
}

/// Why a cluster cannot begin from a snapshot.
#[derive(Debug, thiserror::Error)]
pub enum IncarnationStartError {
    /// No entry was ever applied in the snapshot's cluster.
    #[error("the snapshot is empty: its cluster has never applied an entry")]
    Empty,
    /// The state that is stored with the applied position (members and used node ids) cannot be
    /// decoded.
    #[error("the snapshot's applied position cannot be read")]
    Applied(#[source] io::Error),
    /// The new members cannot form a valid membership.
    #[error("these members cannot form a cluster: {reason}")]
    Members { reason: String },
}

/// Returns the number of restores before a log entry.
pub const fn restores_before(index: u64) -> u64 {
    index / INCARNATION_ENTRIES
}

/// Returns the members at an applied position, with their roles.
pub fn members_at(
    applied: &Applied,
) -> Result<BTreeMap<NodeId, (MemberAddresses, RaftMemberRole)>, IncarnationStartError> {
    let state = read(applied)?;
    let membership = state.membership.membership();
    let voters: BTreeSet<RawId> = membership.voter_ids().collect();
    let members = membership.nodes().map(|(id, node)| {
        let role = RaftMemberRole::of(voters.contains(id));
        (node_id(*id), (node.clone(), role))
    });
    Ok(members.collect())
}

fn read(applied: &Applied) -> Result<AppliedState, IncarnationStartError> {
    AppliedState::decode(Some(applied)).map_err(|error| IncarnationStartError::Applied(io::Error::other(error)))
}

/// Creates the first data of an incarnation from a snapshot, with these voters and learners. All of them must be
/// restored from the same snapshot. `restores` is the number of earlier restores, as far as it is known.
pub fn incarnation_start(
    snapshot: &SnapshotHeader,
    voters: BTreeMap<NodeId, MemberAddresses>,
    learners: BTreeMap<NodeId, MemberAddresses>,
    restores: u64,
) -> Result<IncarnationStart, IncarnationStartError> {
    let mut state = read(&snapshot.applied)?;
    let before = state.last.ok_or(IncarnationStartError::Empty)?;
    let restores = restores.max(restores_before(before.index)) + 1;
    let last = log_id(
        // A liar may have used up the terms.
        before.leader_id.term.min(SPARE_TERMS / 2),
        restores.saturating_mul(INCARNATION_ENTRIES),
    );
    state.last = Some(last);
    let voting: BTreeSet<RawId> = voters.keys().map(|id| id.get()).collect();
    let members = voters.into_iter().chain(learners);
    let nodes: BTreeMap<RawId, MemberAddresses> = members.map(|(id, node)| (id.get(), node)).collect();
    let membership = RaftMembership::new(vec![voting], nodes)
        .map_err(|error| IncarnationStartError::Members { reason: error.to_string() })?;
    state.used.extend(membership.nodes().map(|(id, _)| *id));
    state.membership = StoredMembership::new(Some(last), membership);
    Ok(IncarnationStart {
        restores,
        applied: state.encode().ok_or(IncarnationStartError::Empty)?,
        purged: encode_log_id(last),
    })
}
