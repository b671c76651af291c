//! Events.

use crate::path::{ApiPath, Raw};

pub const FOLLOW: ApiPath<Raw> = ApiPath::new("/events");
