//! The commands that need a node's code, but no running node.

mod lists;
mod members;
mod packing;
pub(crate) mod random;
mod restore;
mod snapshot_status;
mod start_check;

pub use aegis_drafting::merge_deletion_lists;
pub use lists::{deleted_drafts, erased_texts};
pub use members::SavedMember;
pub use restore::{
    PlannedFiles, RestoreInput, RestoreResult, follow_plan, members_in, restore, write_plan,
};
pub use snapshot_status::{SnapshotStatusError, SnapshotSummary, snapshot_summary};
pub use start_check::{StartOutlook, check_files, outlook};
