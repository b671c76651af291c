//! Reads rules for approvals, and their overrides.

use aegis_answers::approval_rules::{self, ApprovalRule, ApprovalRuleAnswer, Override};
use aegis_ledger::{Name, Principal};

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

impl Client {
    /// Lists the rules in force.
    pub async fn approval_rules(&self) -> Result<Vec<ApprovalRule>, ClientError> {
        self.read_all(&approval_rules::LIST.target().largest_pages()).await
    }

    /// Reads the newest version of a rule. With `requester`, the answer has the fields that its request must have.
    pub async fn approval_rule(
        &self,
        name: &Name,
        requester: Option<&Principal>,
    ) -> Result<Answer<ApprovalRuleAnswer>, ClientError> {
        let rule = approval_rules::READ.of(name);
        self.read(&rule.with_some("requester", requester)).await
    }

    /// Lists the overrides of rules, the newest signature first.
    pub async fn overrides(&self) -> Result<Vec<Override>, ClientError> {
        self.read_all(&approval_rules::OVERRIDES.target().largest_pages()).await
    }
}
