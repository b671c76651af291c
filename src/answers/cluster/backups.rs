//! How far the backups of a cluster reach.

use aegis_words::words;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::Time;

/// What a node has heard of the backups.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
pub struct BackupStatus {
    /// The time of the last full backup.
    #[schema(value_type = Option<String>)]
    pub saved_at: Option<Time>,
    /// The time of the last drill that has succeeded.
    #[schema(value_type = Option<String>)]
    pub drilled_at: Option<Time>,
    /// The last log entry that a restore would reach.
    pub index: Option<u64>,
    /// The age of the oldest write that no backup has, in seconds; 0 if they have all. Null if that is unknown.
    pub lag_s: Option<u64>,
    /// Whether `aegis snapshot follow` has made the last report.
    pub is_followed: bool,
}

words! {
    /// What a report is about: a full backup, the log after one, or a restore that was tried.
    #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, ToSchema)]
    #[serde(rename_all = "snake_case")]
    pub enum BackupKind {
        #[default]
        Full = "full",
        Log = "log",
        Drill = "drill",
    }
}

/// The parameters of `POST /cluster/backups`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct BackupReport {
    pub kind: BackupKind,
    pub incarnation: Option<u64>,
    /// The last log entry that a restore would reach.
    pub index: Option<u64>,
    /// The last log entry that the follower has on its own disk.
    pub received: Option<u64>,
}
