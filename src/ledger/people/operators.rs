//! Operators: agents that manage nodes, snapshots and spaces.
//!
//! This role applies to the whole cluster and is independent of the agent's role in its space, where it can be anything
//! from a reader to an owner.

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::memory::Ledger;
use crate::refusals::{Reason, Receipt};
use crate::tables::{AfterRestore, CommandResult, Transaction};
use crate::types::{AgentId, AuthorizedGroup, Level};

input! {
    /// Make an agent an operator
    ///
    /// Operators manage nodes, snapshots, spaces and the limits of spaces. They get no vote in other spaces.
    AppointOperator {
        /// The agent.
        agent: AgentId,
    }
}

impl Operation for AppointOperator {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Two,
        "appoint_operator",
        "POST /agents/{id}/operator",
        AuthorizedGroup::Administrator,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        Self::admit(ledger, tx, caller, PermissionSubject::Nothing, Reason::AppointOperators)?;
        ledger.set_operator(tx, &self.agent, true)
    }
}

input! {
    /// Take the role of an operator away from an agent
    DismissOperator {
        /// The agent.
        agent: AgentId,
    }
}

impl Operation for DismissOperator {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Two,
        "dismiss_operator",
        "DELETE /agents/{id}/operator",
        AuthorizedGroup::Administrator,
        AfterRestore::Repeated,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        Self::admit(ledger, tx, caller, PermissionSubject::Nothing, Reason::AppointOperators)?;
        ledger.set_operator(tx, &self.agent, false)
    }
}

impl Ledger {
    fn set_operator(&mut self, tx: &mut Transaction<'_>, id: &AgentId, is_operator: bool) -> CommandResult {
        let mut record = self.agent_record(tx, id)?;
        record.is_operator = is_operator;
        self.store_agent(tx, &record);
        Ok(Receipt::Done)
    }
}
