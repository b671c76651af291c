//! The commands that need a node's code, but no running node.

mod backup_file;
mod counted;
mod lists;
mod log_tail;
mod members;
mod packing;
pub(crate) mod random;
mod restore;
mod snapshot_status;
mod start_check;
mod stopped;
mod testimony;
mod writes;

pub use aegis_drafting::merge_deletion_lists;
pub use aegis_raft::restores_before;
pub use backup_file::{BackupHead, BackupPart, BackupReader, BackupWriter};
pub use counted::{ByteProgress, CountedBytes};
pub use lists::{deleted_drafts, erased_texts};
pub use log_tail::LogEnd;
pub use members::SavedMember;
pub use restore::{
    ComparedData, NewerSource, RestoreInput, RestorePlan, RestoreResult, RestoredFiles, UnbelievedSource,
};
pub use snapshot_status::{
    DataPosition, SnapshotStatusError, SnapshotSummary, position_of, snapshot_summary, starts_like_backup,
};
pub use start_check::{StartOutlook, check_files, outlook};
pub(crate) use stopped::count_missing_writes;
pub use stopped::{StoredData, aside_name, back_up_folder, store_folder};
pub use testimony::{HistoryMark, SeatTestimony, TablesScan};
