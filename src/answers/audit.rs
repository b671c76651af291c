//! Audit.

use crate::path::{ApiPath, Raw};

pub const LIST: ApiPath<Raw> = ApiPath::new("/audit");
pub const VERIFY: ApiPath<Raw> = ApiPath::new("/audit/verify");
pub const EXPORT: ApiPath<Raw> = ApiPath::new("/audit/export");
pub const PROOF: ApiPath<Raw> = ApiPath::new("/audit/proof");
pub const CONSISTENCY: ApiPath<Raw> = ApiPath::new("/audit/consistency");
