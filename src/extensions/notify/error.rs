//! The errors of this crate.

use std::path::PathBuf;
use std::str::FromStr;

use aegis_client::ClientError;
use aegis_crypto::key::GenerateKeyError;
use aegis_files::secret::SecretError;
use aegis_files::state::StateError;
use aegis_ledger::{AgentId, EventPosition, Name};
use tokio::task::JoinError;

use crate::outbound::OutboundError;

/// Notifications cannot be sent. A receiver that fails is no such error: its messages are sent again.
#[derive(Debug, thiserror::Error)]
pub enum NotifyError {
    #[error("{}: {reason}", path.display())]
    Config { path: PathBuf, reason: String },
    #[error("the configuration has no webhook {name}")]
    UnknownWebhook { name: Name, known: Vec<Name> },
    #[error("webhook {name}")]
    Webhook { name: Name, source: OutboundError },
    #[error("the chat of {agent}")]
    Chat { agent: AgentId, source: OutboundError },
    #[error("another `aegis notify` already uses the folder {}", .0.display())]
    FolderInUse(PathBuf),
    #[error(transparent)]
    Secret(#[from] SecretError),
    #[error(transparent)]
    State(#[from] StateError),
    #[error("the record of an override")]
    OverrideRecord(#[source] <EventPosition as FromStr>::Err),
    #[error(
        "{} has no valid webhook secret: each line must be whsec_ and 24 to 64 bytes in base64", .0.display()
    )]
    WebhookSecret(PathBuf),
    #[error("cannot generate a secret")]
    NewSecret(#[source] getrandom::Error),
    #[error(transparent)]
    NewKey(GenerateKeyError),
    #[error(transparent)]
    Client(#[from] ClientError),
    #[error("an event")]
    Event(#[source] serde_json::Error),
    #[error("there is no event at {0}")]
    NoEvent(EventPosition),
    #[error("the event at {0} is not the override that was recorded")]
    NoOverride(EventPosition),
    /// A webhook has refused an event that an operator sent again.
    #[error("{id} was not accepted: {reason}")]
    NotAccepted { id: String, reason: String },
    #[error("a task of this process has failed")]
    Task(#[source] JoinError),
    #[error("a task that sends messages has failed")]
    SendingTask(#[source] JoinError),
    #[error("the task that prints notes has ended")]
    NotesClosed,
}
