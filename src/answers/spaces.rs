//! Spaces.

use crate::path::{ApiPath, Raw};

pub const LIST: ApiPath<Raw> = ApiPath::new("/spaces");
pub const READ: ApiPath<Raw> = ApiPath::new("/spaces/{id}");
