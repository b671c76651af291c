//! The input of a restore.

use std::path::Path;

use aegis_crypto::{Digest, SecretKey};

use crate::offline::members::SavedMember;

/// Everything from which a restore makes the new incarnation.
#[derive(Clone, Copy)]
pub struct RestoreInput<'a> {
    pub snapshot: &'a Path,
    /// The members of the new incarnation.
    pub members: &'a [SavedMember],
    /// Newer data, if there is any: a stopped node's folder, a newer snapshot, or an export of the audit log. The restore
    /// repeats the revocations and the stricter rules that it shows.
    pub newer: Option<&'a Path>,
    /// A file with drafts, comments and shared state, from `aegis snapshot save`.
    pub drafts: Option<&'a Path>,
    /// An administrator's key. It signs the repeated commands if the cluster has a committee.
    pub administrator: Option<&'a SecretKey>,
    /// The number of earlier restores that are known.
    pub restores: u64,
}

/// The files from which one node of a planned restore gets its data.
#[derive(Clone, Copy)]
pub struct PlannedFiles<'a> {
    pub snapshot: &'a Path,
    /// The digest of the snapshot, which has been checked.
    pub digest: Digest,
    pub plan: &'a Path,
    pub drafts: Option<&'a Path>,
    /// The number of the last restore of this node, or 0.
    pub restores: u64,
}
