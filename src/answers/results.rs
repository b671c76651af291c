//! Results.

use crate::path::{ApiPath, Raw};

pub const OF_PROPOSAL: ApiPath<Raw> = ApiPath::new("/proposals/{id}/results");
pub const ROUNDS: ApiPath<Raw> = ApiPath::new("/proposals/{id}/rounds");
pub const CERTIFICATE: ApiPath<Raw> = ApiPath::new("/proposals/{id}/certificate");
pub const BUNDLE: ApiPath<Raw> = ApiPath::new("/proposals/{id}/bundle");
pub const DECISIONS: ApiPath<Raw> = ApiPath::new("/decisions");
