//! Votes.

use crate::path::{ApiPath, Raw};

pub const CAST: ApiPath<Raw> = ApiPath::new("/votes");
pub const CAST_BATCH: ApiPath<Raw> = ApiPath::new("/votes/batch");
pub const READ: ApiPath<Raw> = ApiPath::new("/votes/{id}");
pub const PROVE: ApiPath<Raw> = ApiPath::new("/votes/{id}/proof");
pub const OF_PROPOSAL: ApiPath<Raw> = ApiPath::new("/proposals/{id}/votes");
pub const OF_AGENT: ApiPath<Raw> = ApiPath::new("/agents/{id}/votes");
pub const OPEN_OF_AGENT: ApiPath<Raw> = ApiPath::new("/agents/{id}/open-votes");
