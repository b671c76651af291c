//! The mail addresses of members.

pub(crate) mod mail_erasure;
pub(crate) mod mail_routes;
