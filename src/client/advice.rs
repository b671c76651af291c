//! Advice.

use std::fmt::Display;

use aegis_answers::advice::{self, Advice};
use aegis_ledger::AgentId;

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

impl Client {
    /// Reads changes, warnings, precedents and forecasts for a proposal. `agent` says who asks, unless the token does.
    pub async fn advice(
        &self,
        proposal: impl Display,
        agent: Option<&AgentId>,
    ) -> Result<Answer<Advice>, ClientError> {
        self.read(&advice::target(proposal, agent)).await
    }
}
