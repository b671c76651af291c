//! Analysis.

use crate::path::{ApiPath, Raw};

pub const PARTICIPATION: ApiPath<Raw> = ApiPath::new("/analysis/participation");
pub const AGREEMENT: ApiPath<Raw> = ApiPath::new("/analysis/agreement");
pub const BLOCS: ApiPath<Raw> = ApiPath::new("/analysis/blocs");
pub const CLUSTERS: ApiPath<Raw> = ApiPath::new("/analysis/clusters");
pub const TIMELINESS: ApiPath<Raw> = ApiPath::new("/analysis/timeliness");
pub const CONFLICTS: ApiPath<Raw> = ApiPath::new("/analysis/conflicts");
pub const DEADLOCKS: ApiPath<Raw> = ApiPath::new("/analysis/deadlocks");
pub const HEALTH: ApiPath<Raw> = ApiPath::new("/analysis/health");
pub const SUMMARY: ApiPath<Raw> = ApiPath::new("/analysis/summary");
