//! Node.

use crate::path::{ApiPath, Raw};

pub const STATUS: ApiPath<Raw> = ApiPath::new("/status");
pub const READINGS: ApiPath<Raw> = ApiPath::new("/status/nodes");
pub const GENESIS: ApiPath<Raw> = ApiPath::new("/genesis");
pub const HEALTH: ApiPath<Raw> = ApiPath::new("/health");
pub const LIVEZ: ApiPath<Raw> = ApiPath::new("/livez");
pub const READYZ: ApiPath<Raw> = ApiPath::new("/readyz");
pub const METRICS: ApiPath<Raw> = ApiPath::new("/metrics");
pub const OPENAPI: ApiPath<Raw> = ApiPath::new("/openapi.json");
pub const DOCS: ApiPath<Raw> = ApiPath::new("/docs");
pub const DOCS_INDEX: ApiPath<Raw> = ApiPath::new("/docs/");
pub const DOCS_FILE: ApiPath<Raw> = ApiPath::new("/docs/{file}");
