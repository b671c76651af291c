//! Stands in front of an MCP server, and lets a guarded call through only with an approval. This is `aegis mcp proxy`.
//!
//! A guarded call reaches the server only after an approval for this server, tool and arguments was verified and used. One
//! approval lets at most one call through, and any doubt means no. The proxy keeps no file: a repeated call finds its request in
//! the ledger.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod binding;
mod calls;
mod error;
mod filter;
mod guard;
mod listen;
mod policy;
mod requests;
mod schema;
mod server;

pub use error::ProxyError;
pub use filter::GuardedServer;
pub use listen::listen;
pub use policy::{ProxyPolicy, policy_for};
pub use requests::ProxyAgent;
pub use server::ServerAddress;
