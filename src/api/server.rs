//! The HTTP server: routing, and everything that all requests and answers share.

pub(crate) mod call;
pub(crate) mod declared;
pub(crate) mod dispatch;
pub(crate) mod page;
pub(crate) mod query;
pub(crate) mod reply;
pub(crate) mod route;
pub(crate) mod router;
pub(crate) mod shortcut;
mod traced;
