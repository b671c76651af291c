//! Sends webhooks about events, and tells people that an approval or a vote waits for them. This is `aegis notify`.
//!
//! It runs as a separate process next to the cluster. People's addresses therefore stay out of the ledger, which keeps
//! everything, and no node needs the password of a mail server or connects to addresses that a user names.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod addresses;
mod approvers;
mod chat;
mod cluster;
mod comments;
mod config;
mod delivery;
mod ending;
mod error;
mod events;
mod mail;
mod members;
mod message;
mod names;
mod new_keys;
mod notes;
mod notice;
mod notifier;
mod outbound;
mod records;
mod reviews;
mod schedule;
mod signature;
mod trial;
mod verdicts;
mod voters;
mod webhook;

pub use cluster::NotifyingCluster;
pub use config::NotifyConfig;
pub use error::NotifyError;
pub use notifier::{Notifier, RunningNotifier};
pub use outbound::OutboundError;
pub use trial::{TrialAnswer, try_receivers};
pub use webhook::{WebhookStatus, WebhookSubscription};
