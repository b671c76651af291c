//! Proposals.

use crate::path::{ApiPath, Raw};

pub const SUBMIT: ApiPath<Raw> = ApiPath::new("/proposals");
pub const PROPOSE: ApiPath<Raw> = ApiPath::new("/propose");
pub const LIST: ApiPath<Raw> = ApiPath::new("/proposals");
pub const READ: ApiPath<Raw> = ApiPath::new("/proposals/{id}");
pub const DOCUMENT: ApiPath<Raw> = ApiPath::new("/proposals/{id}/document");
pub const BALLOT: ApiPath<Raw> = ApiPath::new("/proposals/{id}/ballot");
pub const TERMS: ApiPath<Raw> = ApiPath::new("/proposals/{id}/terms");
pub const VOTING: ApiPath<Raw> = ApiPath::new("/proposals/{id}/voting");
pub const SECRET_BALLOT: ApiPath<Raw> = ApiPath::new("/proposals/{id}/secret-ballot");
