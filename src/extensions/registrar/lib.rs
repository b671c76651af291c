//! How people and programs join a cluster: the server of `aegis registrar`, and the client of `aegis join`.
//!
//! The registrar is a process of its own, and its key is not on any node. A new agent gets an invitation from an
//! operator, an owner or a manager, or by logging in, creates a key, and proves that it holds the key. The registrar
//! attests the key and registers the agent.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod chores;
mod client;
mod folder;
mod invitation;
mod invitations;
mod inviter;
mod joining;
mod keys;
mod languages;
pub mod lists;
mod login;
mod mail;
mod messages;
mod refusal;
mod routes;
mod serve;
mod server;
mod signed;

pub use client::{JoinError, RegistrarClient, base_url};
pub use folder::invitees::{Invitee, Invitees};
pub use folder::queue::{DeviceRequest, JoinQueue, JoinRequest, QueueError, ReplacementLink};
pub use invitation::{Invitation, NotEnrolled};
pub use invitations::roster::Roster;
pub use inviter::{InviteError, Inviter};
pub use login::Logins;
pub use login::admission::JoinRules;
pub use login::provider::{Provider, ProviderError, ProviderSetupError};
pub use messages::{ClusterFacts, Enrolled};
pub use server::RegistrarServer;
