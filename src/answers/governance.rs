//! Governance.

use crate::path::{ApiPath, Raw};

pub const EVIDENCE: ApiPath<Raw> = ApiPath::new("/proposals/{id}/evidence");
pub const ELECTORATE: ApiPath<Raw> = ApiPath::new("/proposals/{id}/electorate");
pub const APPEAL: ApiPath<Raw> = ApiPath::new("/proposals/{id}/appeals");
pub const EFFECTIVENESS: ApiPath<Raw> = ApiPath::new("/proposals/{id}/effectiveness");
pub const POLICIES: ApiPath<Raw> = ApiPath::new("/policies");
pub const POLICY: ApiPath<Raw> = ApiPath::new("/policies/{name}");
pub const PARAMETERS: ApiPath<Raw> = ApiPath::new("/parameters");
pub const MODULES: ApiPath<Raw> = ApiPath::new("/modules");
pub const DELEGATIONS: ApiPath<Raw> = ApiPath::new("/delegations");
