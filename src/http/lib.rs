//! The HTTP server of nodes, registrars and mirrors: connections, TLS, request bodies, and the limits of all three.
//!
//! This crate knows no routes. A node builds an [`HttpServer`], and other programs use the simpler [`HttpService`].
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod activity;
pub mod body;
mod client;
mod connection;
mod io;
mod limits;
pub mod listener;
mod problem;
mod receive;
mod secure;
mod shares;
mod standalone;
mod targets;

pub use connection::{HttpServer, Protocols, RequestHandler, RequestSource};
pub use limits::HttpLimits;
pub use problem::{HttpRefusal, problem_document, status_of};
pub use receive::receive;
pub use secure::Security;
pub use shares::{Holder, LimitedResource, Share, total_for};
pub use standalone::HttpService;
