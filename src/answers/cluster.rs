//! Cluster.

use crate::path::{ApiPath, Raw};

pub const TRANSFER_LEADER: ApiPath<Raw> = ApiPath::new("/cluster/transfer-leader");
pub const ADD_LEARNER: ApiPath<Raw> = ApiPath::new("/cluster/learners");
pub const PROMOTE: ApiPath<Raw> = ApiPath::new("/cluster/members");
pub const REMOVE: ApiPath<Raw> = ApiPath::new("/cluster/members/{id}");
pub const RELOCATE: ApiPath<Raw> = ApiPath::new("/cluster/members/{id}/address");
pub const TRUST: ApiPath<Raw> = ApiPath::new("/cluster/distrusted/{id}");
pub const RAISE_LEVEL: ApiPath<Raw> = ApiPath::new("/cluster/level");
pub const HOLD_LEVEL: ApiPath<Raw> = ApiPath::new("/cluster/level/hold");
pub const COMPARE: ApiPath<Raw> = ApiPath::new("/cluster/comparisons");
pub const COMPARISON: ApiPath<Raw> = ApiPath::new("/cluster/comparisons/{id}");
pub const AUTOPILOT: ApiPath<Raw> = ApiPath::new("/cluster/autopilot");
pub const SNAPSHOT: ApiPath<Raw> = ApiPath::new("/cluster/snapshot");
pub const REPORT_BACKUP: ApiPath<Raw> = ApiPath::new("/cluster/backups");
