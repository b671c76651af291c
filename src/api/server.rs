//! The HTTP server: connections, routing, and everything that all requests and answers share.

mod activity;
pub(crate) mod body;
pub(crate) mod call;
mod client;
pub(crate) mod connection;
pub(crate) mod declared;
pub(crate) mod dispatch;
pub(crate) mod dns_rebinding;
mod io;
pub(crate) mod listener;
pub(crate) mod page;
pub(crate) mod query;
pub(crate) mod receive;
pub(crate) mod reply;
pub(crate) mod route;
pub(crate) mod router;
pub(crate) mod secure;
pub(crate) mod shortcut;
mod traced;
