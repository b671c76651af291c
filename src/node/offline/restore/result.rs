//! The result of a restore.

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
    /// The changes from after the snapshot that people have to repeat.
    pub to_end_again: Vec<String>,
    /// The secret votes whose ballots are void, and which begin again.
    pub repeated_votes: Vec<String>,
    /// The open votes of meetings, which are cancelled.
    pub cancelled_votes: Vec<String>,
    /// The proposals whose time for ballots, appeals or rulings has ended since the snapshot, each with an explanation.
    pub overdue: Vec<String>,
    /// Whether the cluster has signers, whose keys change.
    pub has_signers: bool,
    /// The first number of new proposals and tokens.
    pub numbers_from: u64,
    /// The number of restores, including this one.
    pub restores: u64,
    /// The number of restored drafts, threads and shared objects, or `None` without a file of drafts.
    pub drafts: Option<usize>,
}
