//! Operators: agents that manage nodes, snapshots and spaces.
//!
//! This role applies to the whole cluster and is independent of the agent's role in its space, where it can be anything
//! from a reader to an owner.

use crate::authority::operation::{Caller, Operation, OperationSpec, input};
use crate::authority::permission::PermissionSubject;
use crate::memory::state::Ledger;
use crate::refusals::answer::Receipt;
use crate::refusals::reason::Reason;
use crate::tables::duties::AfterRestore;
use crate::tables::transaction::{CommandResult, Transaction};
use crate::types::ids::AgentId;
use crate::types::level::Level;
use crate::types::principal::AuthorizedGroup;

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
