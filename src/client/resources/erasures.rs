//! Reads erasures of texts, and retention rules.

use aegis_answers::erasures::{self, Erasure, ErasureReceipt, RetentionRuleList};
use aegis_ledger::{AgentId, ErasureNo};

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

impl Client {
    /// Lists erasures, newest first: all, or those of one agent's texts.
    pub async fn erasures(&self, agent: Option<&AgentId>) -> Result<Vec<Erasure>, ClientError> {
        let list = erasures::LIST.target().with_some("agent", agent);
        self.read_all(&list.largest_pages()).await
    }

    /// Reads an erasure, with what it waits for and which nodes have finished it.
    pub async fn erasure(&self, id: ErasureNo) -> Result<Answer<ErasureReceipt>, ClientError> {
        self.read(&erasures::READ.of(id)).await
    }

    /// Lists the rules that erase texts automatically.
    pub async fn retention_rules(&self) -> Result<Answer<RetentionRuleList>, ClientError> {
        self.read(&erasures::RULES.target()).await
    }
}
