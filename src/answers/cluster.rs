//! The operations for a cluster's operators: leadership, membership, levels, comparisons of tables, and backups.

mod autopilot;
mod backups;
mod comparison;
mod level;
mod logs;
mod members;
mod settings;

pub use autopilot::{AutopilotStatus, ReplacementObstacle, SilentVoter, Standby};
pub use backups::{BackupKind, BackupReport, BackupStatus};
pub use comparison::{ComparedNode, ComparisonReceipt, ComparisonState, TablesComparison};
pub use level::{Hindrance, HoldLevelRequest, KeptBack, LevelStatus, LevelUnknown, RaiseLevelRequest};
pub use logs::{LogLevel, NodeLog, NodeLogLine};
pub use members::{
    Absence, Leadership, Member, MemberRole, MemberState, MembershipChanged, NewLearner, NodeAddresses, NodeNumber,
    PromoteRequest, TransferRequest,
};
pub use settings::NodeSettings;

use crate::path::{ApiPath, Raw};

pub const TRANSFER_LEADER: ApiPath<Leadership> = ApiPath::new("/cluster/transfer-leader");
pub const ADD_LEARNER: ApiPath<MembershipChanged> = ApiPath::new("/cluster/learners");
pub const PROMOTE: ApiPath<MembershipChanged> = ApiPath::new("/cluster/members");
pub const REMOVE: ApiPath<Raw> = ApiPath::new("/cluster/members/{id}");
pub const RELOCATE: ApiPath<Raw> = ApiPath::new("/cluster/members/{id}/address");
pub const TRUST: ApiPath<Raw> = ApiPath::new("/cluster/distrusted/{id}");
pub const RAISE_LEVEL: ApiPath<Raw> = ApiPath::new("/cluster/level");
pub const HOLD_LEVEL: ApiPath<Raw> = ApiPath::new("/cluster/level/hold");
pub const COMPARE: ApiPath<ComparisonReceipt> = ApiPath::new("/cluster/comparisons");
pub const COMPARISON: ApiPath<TablesComparison> = ApiPath::new("/cluster/comparisons/{id}");
pub const AUTOPILOT: ApiPath<AutopilotStatus> = ApiPath::new("/cluster/autopilot");
pub const SETTINGS: ApiPath<NodeSettings> = ApiPath::new("/cluster/settings");
pub const LOG_LINES: ApiPath<NodeLog> = ApiPath::new("/cluster/logs");
pub const SNAPSHOT: ApiPath<Raw> = ApiPath::new("/cluster/snapshot");
pub const LIVE_SNAPSHOT: ApiPath<Raw> = ApiPath::new("/cluster/snapshot/stream");
pub const LOG: ApiPath<Raw> = ApiPath::new("/cluster/log");
pub const DRAFTS: ApiPath<Raw> = ApiPath::new("/cluster/drafts");
pub const DRAFT_DELETIONS: ApiPath<Raw> = ApiPath::new("/cluster/drafts/deletions");
pub const REPORT_BACKUP: ApiPath<Raw> = ApiPath::new("/cluster/backups");
