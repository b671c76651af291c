//! Removing agents, one at a time or in batches.

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::memory::Ledger;
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{AfterRestore, CommandError, CommandResult, Transaction};
use crate::types::{AgentId, AuthorizedGroup, Level, Role, Standing};

pub(crate) const REMOVE: OperationSpec = OperationSpec {
    role: Some(Role::Owner),
    ..OperationSpec::without_input(
        Level::One,
        "remove_agent",
        "DELETE /agents/{id}",
        AuthorizedGroup::RegistrarOrAgent,
        AfterRestore::Repeated,
        &["Remove an agent"],
    )
};

input! {
    /// Remove up to 100 agents of one space
    ///
    /// If one of them cannot be removed, none is.
    RemoveAgents {
        /// The agents.
        agents: Vec<AgentId>,
    }
}

impl Operation for RemoveAgents {
    const DECLARED: OperationSpec = OperationSpec {
        role: REMOVE.role,
        ..OperationSpec::new::<Self>(
            Level::Seven,
            "remove_agents",
            "POST /agent-removals",
            REMOVE.by,
            REMOVE.after_restore,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        for id in &self.agents {
            ledger.check_removal(tx, caller, id)?;
        }
        // An entry of the audit log belongs to one space.
        let space_of = |id| ledger.spaces.space_of(id).map(|space| &space.id);
        let mut spaces = self.agents.iter().map(space_of);
        if spaces.next().is_none_or(|first| spaces.any(|other| other != first)) {
            return Err(Refusal::invalid("agents", Reason::AgentsOfOneSpace).into());
        }
        // Guests would otherwise be removed faster than they are deleted.
        ledger.delete_removed_guests(tx, self.agents.len())?;
        for id in &self.agents {
            ledger.change_standing(tx, id, Standing::Removed)?;
        }
        Ok(Receipt::Done)
    }
}

impl Ledger {
    /// Removes an agent permanently. Its ballots stay valid, and open votes no longer wait for it.
    pub(crate) fn remove_agent(&mut self, tx: &mut Transaction<'_>, caller: Caller<'_>, id: &AgentId) -> CommandResult {
        self.check_removal(tx, caller, id)?;
        self.change_standing(tx, id, Standing::Removed)?;
        Ok(Receipt::Done)
    }

    fn check_removal(&self, tx: &Transaction<'_>, caller: Caller<'_>, id: &AgentId) -> Result<(), CommandError> {
        let (by, refused) = match caller.statement {
            Some(_) => (REMOVE.by, Reason::RemoveAgent(id.clone())),
            // A token is sufficient only for administrators.
            None => (AuthorizedGroup::Administrator, Reason::RemoveAgents),
        };
        let who = OperationSpec { by, ..REMOVE };
        self.require(tx, caller.by, &who, PermissionSubject::Agent(id), refused)?;
        self.present_agent(id)?;
        Ok(())
    }
}
