//! Stores drafts, the threads of proposals and shared state on a node, and replicates them without Raft.
//!
//! Each of them is an *object*: a [`Crdt`](aegis_drafts::Crdt) with an [`ObjectKey`] and a file. [`Drafting`] runs all
//! reads and writes of a node one after the other, on a thread for blocking work, and syncs the files once for all that
//! have waited together. Only then does it answer, and push the changes to the other nodes. Every five seconds it also
//! compares digests with each node, and sends what that node lacks.
//!
//! A node without objects has no folder, thread, timer or traffic for them. No failure here stops a node: a damaged
//! file keeps its intact beginning, and other nodes send the rest.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod backup;
mod cache;
mod cluster;
mod deletions;
mod digests;
mod erasures;
mod error;
mod files;
mod key;
mod link;
mod objects;
mod protocol;
mod record;
mod restore;
mod service;
mod summary;
mod tasks;
#[cfg(test)]
mod tests;
mod worker;

pub use backup::{BackupError, DraftsBackup, write_folder_backup};
pub use cluster::{CallFailure, DraftCluster};
pub use deletions::{BadDeletionLine, DeletionList, merge_deletion_lists};
pub use error::DraftingError;
pub use key::ObjectKey;
pub use objects::Objects;
pub use restore::DraftsRestore;
pub use service::{Drafting, DraftingHealth};
pub use summary::ObjectSummary;

/// The name of the objects' folder within a node's data folder.
pub const FOLDER: &str = "drafts";
