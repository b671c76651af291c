//! The ticket of a command that runs later: `--detach` writes it, and `--resume` needs it.

use std::fs;
use std::path::{Path, PathBuf};

use aegis_client::{Client, ClientError};
use aegis_crypto::Digest;
use aegis_files::secret;
use aegis_ledger::ProposalNo;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::action::{Action, CommandDescription};
use crate::error::{ActionError, GateError};

/// The content of a ticket's file, which only its owner may read.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Ticket {
    /// The approval, like `prop_17`.
    pub approval: String,
    /// The cluster's id.
    pub cluster: Digest,
    /// The random number of this run.
    pub run: String,
    /// The time until which approvers can answer, by the clock of the machine that asked.
    pub answer_until: Timestamp,
    /// The files that `--bind` named.
    pub bound: Vec<PathBuf>,
    /// The request as it was signed.
    pub document: String,
}

/// The parts of a request that its ticket is checked against.
#[derive(Debug, Deserialize)]
struct TicketDocument {
    content: TicketContent,
    metadata: TicketMetadata,
}

#[derive(Debug, Deserialize)]
struct TicketContent {
    requester: String,
    run_sha256: Digest,
    action: CommandDescription,
}

#[derive(Debug, Deserialize)]
struct TicketMetadata {
    aegis: TicketSettings,
}

#[derive(Debug, Deserialize)]
struct TicketSettings {
    use_until: Timestamp,
}

/// A command that its ticket allows to run.
#[derive(Debug)]
pub struct TicketedCommand {
    pub id: ProposalNo,
    requester: String,
    /// The latest time at which the command can start.
    pub use_until: Timestamp,
    shown: CommandDescription,
}

impl Ticket {
    /// Creates an empty file for a ticket. If that fails, nobody is asked for approval.
    pub fn reserve(path: &Path) -> Result<(), ClientError> {
        secret::create(path, "").map_err(ClientError::Secret)
    }

    pub fn remove(path: &Path) -> Result<(), ClientError> {
        let unable = format!("cannot remove {}", path.display());
        fs::remove_file(path).map_err(ClientError::context(unable))
    }

    pub fn write(&self, path: &Path) -> Result<(), ClientError> {
        let text = serde_json::to_string(self).map_err(ClientError::context("the ticket"))?;
        secret::replace(path, &text).map_err(ClientError::Secret)
    }

    pub fn read(path: &Path) -> Result<Self, GateError> {
        let text = secret::read(path).map_err(ClientError::Secret)?;
        if text.is_empty() {
            return Err(GateError::EmptyTicket(path.to_owned()));
        }
        let unreadable = ClientError::context(format!("{} is not a ticket", path.display()));
        Ok(serde_json::from_str(&text).map_err(unreadable)?)
    }

    /// Reads the request, and checks that the ticket belongs to it.
    pub fn open(&self) -> Result<TicketedCommand, GateError> {
        let TicketDocument { content, metadata } =
            serde_json::from_str(&self.document).map_err(ClientError::context("the ticket's request"))?;
        if Digest::of(&self.run) != content.run_sha256 {
            return Err(GateError::DamagedTicket);
        }
        let id = self.approval.parse();
        Ok(TicketedCommand {
            id: id.map_err(ClientError::context("the ticket's approval"))?,
            requester: content.requester,
            use_until: metadata.aegis.use_until,
            shown: content.action,
        })
    }

    /// Fails unless the ticket belongs to this cluster and this requester.
    pub async fn check_origin(
        &self,
        ticketed: &TicketedCommand,
        client: &Client,
        requester: &str,
    ) -> Result<(), GateError> {
        if client.cluster_id().await? != self.cluster {
            return Err(GateError::ForeignTicket(self.cluster));
        }
        if ticketed.requester != requester {
            return Err(GateError::OtherRequester {
                id: ticketed.id,
                asked: ticketed.requester.clone(),
                now: requester.to_owned(),
            });
        }
        Ok(())
    }

    /// Prepares the command in the current folder. Fails if anything differs from what approvers saw.
    pub fn action(&self, ticketed: &TicketedCommand, folder: &Path) -> Result<Action, ActionError> {
        Action::again(&ticketed.shown, &self.bound, folder)
    }
}
