//! The result of a restore.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

use serde::{Deserialize, Serialize};

/// The result of a restoration.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RestoreResult {
    /// The new incarnation of the cluster.
    pub incarnation: u64,
    /// The log index at which the new incarnation begins.
    pub index: u64,
    /// The data folders that were created.
    pub folders: Vec<PathBuf>,
    /// The revocations and stricter rules from after the snapshot that the restore has repeated.
    pub ended_again: Vec<String>,
    /// The revocations and removals that the operator has asked not to repeat.
    pub not_repeated: Vec<String>,
    /// The changes from after the snapshot that people have to repeat.
    pub to_end_again: Vec<String>,
    /// The secret votes whose ballots are void, and which begin again.
    pub repeated_votes: Vec<String>,
    /// The open votes of meetings, which are cancelled.
    pub cancelled_votes: Vec<String>,
    /// The proposals whose time for ballots, appeals or rulings has ended since the snapshot, each with an explanation.
    pub overdue: Vec<String>,
    /// The other votes that are open in the restored cluster.
    pub open_votes: Vec<String>,
    /// The decisions from after the snapshot, each with its outcome.
    pub lost_decisions: Vec<String>,
    /// All other writes that the restored cluster lacks.
    pub lost_writes: Vec<String>,
    /// All data that was compared with the snapshot.
    pub inventory: Vec<ComparedData>,
    /// The incarnations whose nodes stop when they reach a restored one.
    pub ended_incarnations: BTreeSet<u64>,
    /// The numbers of records from after the snapshot, by their kind.
    pub lost: BTreeMap<String, u64>,
    /// The orders and rules by which the restored cluster erases or deletes, each with the command that stops it.
    pub to_be_destroyed: Vec<String>,
    /// The newer data that was compared with the snapshot.
    pub compared: Vec<String>,
    /// Whether compared data is taken to reach up to the end of the cluster.
    pub knows_the_end: bool,
    pub revocations_known_until: String,
    pub erasures_known_until: String,
    /// Whether the cluster has signers, whose keys change.
    pub has_signers: bool,
    /// The first number of new proposals and tokens.
    pub numbers_from: u64,
    /// The number of restores, including this one.
    pub restores: u64,
    /// The number of restored drafts, threads and shared objects, or `None` without a file of drafts.
    pub drafts: Option<usize>,
}

/// A data folder or a backup, and how much of it the restored cluster lacks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ComparedData {
    pub name: String,
    pub last_write_at: String,
    pub lost_writes: u64,
    pub lost_decisions: Vec<String>,
}
