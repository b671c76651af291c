//! Reads invitations.

use aegis_answers::invitations::{self, AgentInvitations};
use aegis_ledger::AgentId;

use crate::error::ClientError;
use crate::nodes::Client;

impl Client {
    /// Reads an agent's invitations. Returns `None` if none was recorded.
    pub async fn invitations_of(&self, id: &AgentId) -> Result<Option<AgentInvitations>, ClientError> {
        match self.read(&invitations::READ.of(id)).await {
            Ok(answer) => Ok(Some(answer.value)),
            Err(ClientError::Refused(problem)) if problem.status == 404 => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// Lists the invitations that the client may read.
    pub async fn invitations(&self) -> Result<Vec<AgentInvitations>, ClientError> {
        self.read_all(&invitations::LIST.target().largest_pages()).await
    }
}
