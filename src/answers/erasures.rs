//! Erasures.

use crate::path::{ApiPath, Raw};

pub const LIST: ApiPath<Raw> = ApiPath::new("/erasures");
pub const READ: ApiPath<Raw> = ApiPath::new("/erasures/{id}");
pub const RULES: ApiPath<Raw> = ApiPath::new("/retention-rules");
