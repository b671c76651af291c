//! The operator's tools, which need a node's code but no running node: `aegis init`, backups, restores and checks.
//! This crate prints nothing.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod backup_file;
mod backup_folder;
mod counted;
pub mod folder;
mod lists;
mod log_end;
mod members;
mod packing;
mod random;
mod restore;
mod restore_result;
mod snapshot_status;
mod start_check;
mod stopped;
mod testimony;
#[cfg(test)]
mod tests;
mod writes;

pub use aegis_drafting::merge_deletion_lists;
pub use aegis_node::stopped::{LOG_FILE_BYTES_MAX, LogFile, aside_name, store_folder};
pub use aegis_raft::restores_before;
pub use backup_file::{BackupHead, BackupPart, BackupReader, BackupWriter, is_backup, read_part};
pub use backup_folder::{BackupFolder, BackupOrigin, FullBackup, LogName, ONE_FILE, SNAPSHOT};
pub use counted::{ByteProgress, CountedBytes};
pub use lists::{deleted_drafts, erased_texts};
pub use log_end::LogEnd;
pub use members::SavedMember;
pub use restore::{
    Moment, MomentReplay, NewerSource, RestoreInput, RestorePlan, RestoredFiles, UnbelievedSource, UndoneWrites,
    decision,
};
pub use restore_result::{ComparedData, RestoreResult};
pub use snapshot_status::{
    DataPosition, SnapshotStatusError, SnapshotSummary, position_of, snapshot_summary, starts_like_backup,
};
pub use start_check::{StartOutlook, check_files, outlook};
pub use stopped::{StoredData, back_up_folder, export_log};
pub use testimony::{HistoryMark, SeatTestimony, TablesScan};
