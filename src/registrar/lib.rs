//! How people and programs join a cluster: the server of `aegis registrar`, and the client of `aegis join`.
//!
//! The registrar is a process of its own, and its key is not on any node. A new agent gets an invitation from an
//! operator, an owner or a manager, or by logging in, creates a key, and proves that it holds the key. The registrar
//! attests the key and registers the agent.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod admission;
mod busy_spaces;
mod chores;
mod client;
mod devices;
mod folder;
mod invitation;
mod invitee_erasure;
mod invitees;
mod inviter;
mod inviting;
mod joining;
mod key_list;
mod key_notes;
pub mod lists;
mod login;
mod mail_desk;
mod mail_erasure;
mod mail_routes;
mod messages;
mod owners;
mod pages;
mod provider;
mod qr;
mod queue;
mod refusal;
mod registered;
mod replacement;
mod roster;
mod routes;
mod serve;
mod server;
mod signed;
mod used_statements;
mod waiting_keys;

pub use admission::JoinRules;
pub use client::{JoinError, RegistrarClient, base_url};
pub use invitation::{Invitation, NotEnrolled};
pub use invitees::{Invitee, Invitees};
pub use inviter::{InviteError, Inviter};
pub use login::Logins;
pub use messages::{ClusterFacts, Enrolled};
pub use provider::{Provider, ProviderError, ProviderSetupError};
pub use queue::{DeviceRequest, JoinQueue, JoinRequest, QueueError, ReplacementLink};
pub use roster::Roster;
pub use server::RegistrarServer;
