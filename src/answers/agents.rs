//! Agents.

use crate::path::{ApiPath, Raw};

pub const REGISTER: ApiPath<Raw> = ApiPath::new("/agents");
pub const LIST: ApiPath<Raw> = ApiPath::new("/agents");
pub const REGISTER_BATCH: ApiPath<Raw> = ApiPath::new("/agents/batch");
pub const READ: ApiPath<Raw> = ApiPath::new("/agents/{id}");
pub const REMOVE: ApiPath<Raw> = ApiPath::new("/agents/{id}");
pub const REPLACE_KEY: ApiPath<Raw> = ApiPath::new("/agents/{id}/keys");
pub const REPORT: ApiPath<Raw> = ApiPath::new("/agents/{id}/reports");
