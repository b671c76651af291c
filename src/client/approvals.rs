//! Reads approvals.

use std::fmt::Display;
use std::time::Duration;

use aegis_answers::approvals::{self, ApprovalDetails, ApprovalSelection};
use aegis_ledger::AgentId;

use crate::answer::Answer;
use crate::error::ClientError;
use crate::nodes::Client;

impl Client {
    /// Reads an approval.
    pub async fn approval(&self, id: impl Display) -> Result<Answer<ApprovalDetails>, ClientError> {
        self.read(&approvals::READ.of(id)).await
    }

    /// Reads an approval once it is no longer pending, a further agent has answered, or `wait` is over. `wait` counts
    /// in whole seconds, and should not exceed [`held_for`](Self::held_for).
    pub async fn approval_on_change(
        &self,
        id: impl Display,
        wait: Duration,
    ) -> Result<Answer<ApprovalDetails>, ClientError> {
        let wait = format!("{}s", wait.as_secs());
        self.read(&approvals::READ.of(id).with("wait", wait)).await
    }

    /// Lists approvals, newest first. With `approver`, lists only those for which this agent was asked and which it has
    /// not refused.
    pub async fn approvals(
        &self,
        selection: ApprovalSelection,
        approver: Option<&AgentId>,
    ) -> Result<Vec<ApprovalDetails>, ClientError> {
        let list = selection.target().with_some("approver", approver);
        self.read_all(&list.largest_pages()).await
    }
}
