//! The targets of this crate's log lines. Operators filter lines by their target, so these do not follow the modules.

pub(crate) const BODY: &str = "aegis_api::server::body";
pub(crate) const CONNECTION: &str = "aegis_api::server::connection";
pub(crate) const LISTENER: &str = "aegis_api::server::listener";
pub(crate) const SECURE: &str = "aegis_api::server::secure";
