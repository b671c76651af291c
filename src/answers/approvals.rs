//! Approvals.

use crate::path::{ApiPath, Raw};

pub const ASK: ApiPath<Raw> = ApiPath::new("/approvals");
pub const LIST: ApiPath<Raw> = ApiPath::new("/approvals");
pub const READ: ApiPath<Raw> = ApiPath::new("/approvals/{id}");
pub const USE_ONCE: ApiPath<Raw> = ApiPath::new("/approvals/{id}/use");
