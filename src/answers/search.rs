//! Search.

use crate::path::{ApiPath, Raw};

pub const SEARCH: ApiPath<Raw> = ApiPath::new("/search");
