//! The proposals that a measurement opens. They are cancelled at its end.

use aegis_client::{Client, ClientError, CommandKeys};
use aegis_ledger::{ProposalNo, Step};
use aegis_locks::Mutex;
use serde_json::{Value, json};

use crate::error::BenchError;

/// The voting period of a proposal, in seconds. It is longer than any measurement. If a measurement is killed, its
/// proposals end after this time.
pub(super) const PERIOD_S: u64 = 6 * 3_600;

/// Proposals that may still be open.
#[derive(Debug, Default)]
pub struct OpenedProposals(Mutex<Vec<ProposalNo>>);

impl OpenedProposals {
    /// Opens a proposal on which these agents vote, or the guests of a single named agent.
    pub(super) async fn open(
        &self,
        client: &Client,
        title: String,
        electorate: Vec<&str>,
        is_secret: bool,
    ) -> Result<String, BenchError> {
        let mut document: Value = json!({
            "title": title, "description": "A measurement.", "type": "decision", "content": {},
            "electorate": electorate, "voting_period_s": PERIOD_S, "open": true,
        });
        if is_secret {
            document["secret"] = true.into();
        }
        let id = *client.submit(&document).await?.proposal_id;
        self.all().push(id);
        Ok(id.to_string())
    }

    /// Adds a proposal that the caller has opened.
    pub(super) fn add(&self, id: &str) -> Result<(), BenchError> {
        let proposal = id.parse().map_err(ClientError::context("the node's receipt"))?;
        self.all().push(proposal);
        Ok(())
    }

    fn all(&self) -> std::sync::MutexGuard<'_, Vec<ProposalNo>> {
        self.0.lock()
    }

    /// Cancels the proposals that are still open, as an administrator.
    pub async fn cancel(&self, client: &Client, by: &CommandKeys) -> Result<(), BenchError> {
        let proposals = std::mem::take(&mut *self.all());
        for proposal in proposals {
            match by.step(client, proposal, Step::Cancel).await {
                Ok(_) => {}
                // The proposal has been decided already.
                Err(failure) if failure.refusal() == Some("illegal_transition") => {}
                Err(failure) => {
                    let (hours, source) = (PERIOD_S / 3_600, Box::new(failure));
                    return Err(BenchError::StayOpen { hours, source });
                }
            }
        }
        Ok(())
    }
}
