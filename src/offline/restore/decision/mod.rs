//! Decides what a restore does, from what its survey has found. Nothing here reads a file or asks a machine (ADR 71).

mod confirmed;
mod members;
mod named;
mod old_cluster;
mod refusal;
mod seats;
mod successors;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;

use aegis_answers::plain;
use aegis_raft::restores_before;

pub use confirmed::{CandidateTables, confirmed};
pub use members::{KnownMembers, members_after_lie, recorded_members};
pub use named::{configured_members, named_members};
pub use old_cluster::{OldCluster, RunningNodes};
pub use refusal::RestoreRefusal;
pub use seats::{LostSeat, RestoredSeats, assign_seats};
pub use successors::{NodeChoice, NodeFacts, Successor, Successors};

use crate::folder::{FolderState, Register};
use crate::{SavedMember, SnapshotSummary, StoredData};

/// A node may know of this many more restores than the operator's folder and the backups.
const UNKNOWN_RESTORES_MAX: u64 = 100;
/// A data folder needs this much beside its tables.
const FILES_BYTES: u64 = 4 << 20;

pub struct RestoreSurvey<'a> {
    pub source: &'a SnapshotSummary,
    /// The members of the source, or of the data that the operator has named.
    pub members: &'a [SavedMember],
    /// Newer backups. The oldest comes first.
    pub later: &'a [SnapshotSummary],
    /// The copies of the operator's folder. The first one signs.
    pub registers: &'a [Register],
    /// The number of earlier restores that the backups show.
    pub restores: u64,
    /// The name and the state of the machine of each restored node. Empty if the machines cannot be reached.
    pub machines: &'a [(String, FolderState)],
    pub data: &'a [SurveyedData<'a>],
    pub running: &'a RunningNodes,
    /// False after a node has lied.
    pub believes_nodes: bool,
    /// The incarnation that the operator gives up, although it may work.
    pub given_up: Option<u64>,
}

/// A data folder of the cluster, on any machine that was asked.
pub struct SurveyedData<'a> {
    /// The place of its machine in [`RestoreSurvey::machines`].
    pub machine: Option<usize>,
    pub is_source: bool,
    pub data: &'a StoredData,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Belief {
    /// The restore repeats the erasures and revocations in this data.
    Believed,
    /// The restore only names its writes, and if it `may_be_newer`, also its rights and rules.
    Doubted { may_be_newer: bool },
}

#[derive(Debug)]
pub struct RestoreDecision {
    /// The number of earlier restores.
    pub restores: u64,
    /// One for each folder in [`RestoreSurvey::data`].
    pub beliefs: Vec<Belief>,
    /// Whether most machines have data that reaches the source, so that one of them has every acknowledged write.
    pub knows_the_end: bool,
    pub old_cluster: OldCluster,
    pub warnings: Vec<String>,
}

impl RestoreSurvey<'_> {
    /// `members` are those of the restored cluster.
    pub fn decide(&self, members: &[SavedMember]) -> Result<RestoreDecision, RestoreRefusal> {
        let mut restores = self.registers.iter().map(|it| it.restores).fold(self.restores, u64::max);
        let mut warnings = Vec::new();
        for (name, state) in self.machines {
            restores = restores.max(self.check_machine(name, state, restores)?);
            warnings.extend(state.warnings.iter().map(|it| format!("{name}: {}", plain(it))));
            let running = state.node.iter().filter(|node| node.is_running);
            warnings.extend(
                running
                    .map(|it| format!("node {} runs, so its data was not compared. Stop it before a restore.", it.id)),
            );
        }
        let beliefs = Vec::from_iter(self.data.iter().map(|found| self.belief(found)));
        let believed = self.data.iter().zip(&beliefs).filter(|(_, belief)| **belief == Belief::Believed);
        let newer = self.later.iter().map(|it| (it.index, &it.members));
        let newer = newer.chain(believed.map(|(it, _)| (it.data.last_index(), &it.data.members)));
        let last = newer.max_by_key(|(index, _)| *index).map_or(&[][..], |(_, members)| members);
        let with_newer = self.data.iter().filter(|it| self.may_be_newer(it.data)).filter_map(|it| it.machine);
        Ok(RestoreDecision {
            restores,
            knows_the_end: 2 * BTreeSet::from_iter(with_newer).len() > self.machines.len(),
            old_cluster: self.old_cluster(members, last)?,
            beliefs,
            warnings,
        })
    }

    /// Returns the number of restores that the machine has seen.
    fn check_machine(&self, name: &str, state: &FolderState, known_restores: u64) -> Result<u64, RestoreRefusal> {
        let (machine, expected) = (name.to_owned(), self.source.cluster_id);
        let of_data = state.newest(expected).map(|it| restores_before(it.position.index));
        let restores = of_data.max(state.node.as_ref().map(|it| it.last_restore)).unwrap_or(0);
        if restores > known_restores.saturating_add(UNKNOWN_RESTORES_MAX) {
            return Err(RestoreRefusal::FalseRestores { machine, restores });
        }
        let needed = self.source.bytes + FILES_BYTES;
        if let Some(free) = state.free_bytes.filter(|free| *free < needed) {
            return Err(RestoreRefusal::NoSpace {
                machine,
                free_mib: free >> 20,
                needed_mib: needed.div_ceil(1 << 20),
            });
        }
        match state.node.as_ref().filter(|node| node.cluster_id != expected) {
            Some(node) => Err(RestoreRefusal::OtherCluster { machine, id: node.id, found: node.cluster_id, expected }),
            None => Ok(restores),
        }
    }

    /// Drafts change without a log entry, so data with the source's index can be newer.
    fn may_be_newer(&self, data: &StoredData) -> bool {
        data.last_index() >= self.source.index
    }

    fn belief(&self, found: &SurveyedData<'_>) -> Belief {
        let may_be_newer = self.may_be_newer(found.data);
        if self.believes_nodes && may_be_newer && found.machine.is_some() && !found.is_source {
            return Belief::Believed;
        }
        // The indexes of two histories of one incarnation say nothing about their order.
        let is_rival = found.data.position.incarnation == self.source.incarnation;
        Belief::Doubted { may_be_newer: !self.believes_nodes && (may_be_newer || is_rival) }
    }
}
