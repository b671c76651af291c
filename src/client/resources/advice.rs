//! Advice.

use std::fmt::Display;

use aegis_answers::advice::{self, Advice};
use aegis_explain::advice::{AdviceLine, findings};
use aegis_ledger::{AgentId, ProposalNo};

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

impl Client {
    /// Reads changes, warnings, precedents and forecasts for a proposal. `agent` says who asks, unless the token does.
    pub async fn advice(&self, proposal: impl Display, agent: Option<&AgentId>) -> Result<Answer<Advice>, ClientError> {
        self.read(&advice::target(proposal, agent)).await
    }

    /// Reads the findings for a command that works without them. A failure becomes a line, so
    /// that nobody takes it for the absence of warnings.
    pub async fn advice_in_passing(&self, proposal: ProposalNo, agent: Option<&AgentId>) -> Vec<AdviceLine> {
        match self.advice(proposal, agent).await {
            Ok(advice) => findings(&advice),
            Err(error) => {
                let text = format!("It could not be compared with earlier proposals: {error}");
                vec![AdviceLine::new("warning", text)]
            }
        }
    }
}
