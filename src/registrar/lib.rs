//! How people and programs join a cluster: the server of `aegis registrar`, and the client of `aegis join`.
//!
//! The registrar is a process of its own, and its key is not on any node. A new agent gets an invitation from an
//! operator or by logging in, creates a key, and proves that it holds the key. The registrar attests the key and
//! registers the agent.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod admission;
mod client;
mod devices;
mod invitation;
pub mod lists;
mod login;
mod messages;
mod pages;
mod provider;
mod queue;
mod refusal;
mod registered;
mod routes;
mod serve;
mod server;
mod signed;

pub use admission::JoinRules;
pub use client::{JoinError, RegistrarClient, base_url};
pub use invitation::{Invitation, NotEnrolled};
pub use login::Logins;
pub use messages::{ClusterFacts, Enrolled};
pub use provider::{Provider, ProviderError, ProviderSetupError};
pub use queue::{DeviceRequest, Invitee, JoinQueue, JoinRequest, QueueError};
pub use serve::{HttpService, ServeHttp};
pub use server::RegistrarServer;
