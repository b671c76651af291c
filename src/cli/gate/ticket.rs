//! The ticket of a command that runs later: `--detach` writes it, and `--resume` needs it.

use std::fs;
use std::path::{Path, PathBuf};

use aegis_crypto::Digest;
use aegis_files::secret;
use aegis_ledger::ProposalNo;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use super::action::{Action, CommandDescription};
use super::current_folder;
use crate::terminal::failure::{Exit, Failure};

/// The content of a ticket's file, which only its owner may read.
#[derive(Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct Ticket {
    /// The approval, like `prop_17`.
    pub(super) approval: String,
    /// The cluster's id.
    pub(super) cluster: Digest,
    /// The random number of this run.
    pub(super) run: String,
    /// The time until which approvers can answer, by the clock of the machine that asked.
    pub(super) answer_until: Timestamp,
    /// The files that `--bind` named.
    pub(super) bound: Vec<PathBuf>,
    /// The request as it was signed.
    pub(super) document: String,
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
pub(super) struct TicketedCommand {
    pub(super) id: ProposalNo,
    pub(super) requester: String,
    /// The latest time at which the command can start.
    pub(super) use_until: Timestamp,
    shown: CommandDescription,
}

/// Creates an empty file for a ticket. If that fails, nobody is asked for approval.
pub(super) fn reserve(path: &Path) -> Result<(), Failure> {
    secret::create(path, "").map_err(Failure::failed)
}

pub(super) fn remove(path: &Path) -> Result<(), Failure> {
    let unable = format!("cannot remove {}", path.display());
    fs::remove_file(path).map_err(Failure::context(unable))
}

impl Ticket {
    pub(super) fn write(&self, path: &Path) -> Result<(), Failure> {
        let text = serde_json::to_string(self).map_err(Failure::context("the ticket"))?;
        secret::replace(path, &text).map_err(Failure::failed)
    }

    pub(super) fn read(path: &Path) -> Result<Self, Failure> {
        let text = secret::read(path).map_err(Failure::failed)?;
        let name = path.display();
        if text.is_empty() {
            let what = format!(
                "{name} is empty: the `aegis gate --detach` that created it did not finish"
            );
            return Err(Failure::say(Exit::Failed, what).advise("ask again"));
        }
        serde_json::from_str(&text).map_err(Failure::context(format!("{name} is not a ticket")))
    }

    /// Reads the request, and checks that the ticket belongs to it.
    pub(super) fn open(&self) -> Result<TicketedCommand, Failure> {
        let TicketDocument { content, metadata } = serde_json::from_str(&self.document)
            .map_err(Failure::context("the ticket's request"))?;
        if Digest::of(&self.run) != content.run_sha256 {
            let what = "the ticket is damaged: its number does not belong to its request";
            return Err(Failure::say(Exit::Failed, what));
        }
        let id = self.approval.parse();
        Ok(TicketedCommand {
            id: id.map_err(Failure::context("the ticket's approval"))?,
            requester: content.requester,
            use_until: metadata.aegis.use_until,
            shown: content.action,
        })
    }

    /// Prepares the command. Fails if anything differs from what approvers saw.
    pub(super) fn action(&self, ticketed: &TicketedCommand) -> Result<Action, Failure> {
        Action::again(&ticketed.shown, &self.bound, &current_folder()?)
    }
}
