//! Committee.

use crate::path::{ApiPath, Raw};

pub const READ: ApiPath<Raw> = ApiPath::new("/committee");
pub const EVIDENCE: ApiPath<Raw> = ApiPath::new("/committee/evidence");
pub const DRAFT: ApiPath<Raw> = ApiPath::new("/committee/founding");
pub const FOUND: ApiPath<Raw> = ApiPath::new("/committee/founding");
pub const CHECKPOINT: ApiPath<Raw> = ApiPath::new("/checkpoint");
pub const HEAD: ApiPath<Raw> = ApiPath::new("/tlog/checkpoint");
