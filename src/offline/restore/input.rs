//! The input of a restore.

use std::path::{Path, PathBuf};

use aegis_crypto::SecretKey;
use aegis_ledger::{Genesis, LearnerRecord};

use super::UndoneWrites;
use crate::members::SavedMember;

/// Everything from which a restore makes the new incarnation.
#[derive(Clone, Copy)]
pub struct RestoreInput<'a> {
    pub files: RestoredFiles<'a>,
    pub genesis: &'a Genesis,
    /// The members of the new incarnation.
    pub members: &'a [SavedMember],
    /// The oldest comes first.
    pub newer: &'a [NewerSource],
    pub unbelieved: &'a [UnbelievedSource],
    pub undone: &'a UndoneWrites,
    /// The roles of the new nodes without a vote.
    pub roles: &'a [(u64, LearnerRecord)],
    /// The folders that may have lists of erased texts and of deleted drafts.
    pub lists: &'a [PathBuf],
    /// An administrator's key. It signs the repeated commands if the cluster has a committee.
    pub administrator: Option<&'a SecretKey>,
    /// The number of earlier restores that are known.
    pub restores: u64,
    /// The new incarnation gets a greater number than this one, and than that of the snapshot.
    pub last_incarnation: u64,
}

/// The files from which each node gets its data.
#[derive(Clone, Copy)]
pub struct RestoredFiles<'a> {
    pub snapshot: &'a Path,
    /// A file with drafts, comments and shared state.
    pub drafts: Option<&'a Path>,
}

/// Data whose erasures, revocations and stricter rules a restore repeats.
pub struct NewerSource {
    /// A snapshot, or an export of the audit log.
    pub path: PathBuf,
    /// The file with its drafts, comments and shared state.
    pub drafts: Option<PathBuf>,
    /// The name in messages.
    pub name: String,
    /// Whether the restore fails unless the data continues the history of the snapshot.
    pub is_required: bool,
    /// Whether the data is taken to reach up to the end of the cluster.
    pub is_final: bool,
}

/// Data from which a restore repeats nothing, because it is older, or its node may have lied. Its writes are only named.
pub struct UnbelievedSource {
    pub path: PathBuf,
    pub drafts: Option<PathBuf>,
    pub name: String,
    /// Whether the restore also names the rights and rules that differ.
    pub may_be_newer: bool,
}
