//! Approval rules.

use crate::path::{ApiPath, Raw};

pub const LIST: ApiPath<Raw> = ApiPath::new("/approval-rules");
pub const READ: ApiPath<Raw> = ApiPath::new("/approval-rules/{name}");
pub const OVERRIDES: ApiPath<Raw> = ApiPath::new("/approval-overrides");
