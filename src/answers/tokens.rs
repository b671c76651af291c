//! Tokens.

use crate::path::{ApiPath, Raw};

pub const LIST: ApiPath<Raw> = ApiPath::new("/tokens");
pub const ISSUE: ApiPath<Raw> = ApiPath::new("/tokens");
pub const REVOKE: ApiPath<Raw> = ApiPath::new("/tokens/{id}");
