//! The bodies of requests. They are parsed strictly: an unknown field is refused.

pub(crate) mod agents;
pub(crate) mod metadata;
pub(crate) mod proposals;
pub(crate) mod time;
pub(crate) mod tokens;
pub(crate) mod votes;
