//! Renaming agents and spaces. Everything else refers to them by their ids, which never change.

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::memory::Ledger;
use crate::people::agents::check_name;
use crate::people::unknown;
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{AfterRestore, CommandResult, Transaction};
use crate::types::{AgentId, AuthorizedGroup, DEFAULT_SPACE, Level, Name, Role};

input! {
    /// Rename an agent
    ///
    /// The agent's id does not change.
    RenameAgent {
        /// The agent.
        agent: AgentId,
        /// The new name, of 1 to 200 characters.
        name: String,
    }
}

impl Operation for RenameAgent {
    const DECLARED: OperationSpec = OperationSpec {
        role: Some(Role::Owner),
        ..OperationSpec::new::<Self>(
            Level::Three,
            "rename_agent",
            "POST /agents/{id}/name",
            AuthorizedGroup::RegistrarOrAgent,
            AfterRestore::Reported,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { agent: id, name } = self;
        let refused = Reason::RenameAgent(id.clone());
        Self::admit(ledger, tx, caller, PermissionSubject::Agent(&id), refused)?;
        check_name(&name)?;
        let mut record = ledger.agent_record(tx, &id)?;
        record.name = name;
        ledger.store_agent(tx, &record);
        Ok(Receipt::Done)
    }
}

input! {
    /// Rename a space
    ///
    /// The ids of the space and of its agents do not change.
    RenameSpace {
        /// The space.
        space: Name,
        /// The new name.
        name: Name,
    }
}

impl Operation for RenameSpace {
    const DECLARED: OperationSpec = OperationSpec {
        role: Some(Role::Owner),
        ..OperationSpec::new::<Self>(
            Level::Three,
            "rename_space",
            "POST /spaces/{id}/name",
            AuthorizedGroup::Operator,
            AfterRestore::Reported,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { space, name } = self;
        let found = ledger.spaces.named(&space).cloned();
        let about = match &found {
            Some(space) => PermissionSubject::Space(Some(&space.id)),
            None => PermissionSubject::Nothing,
        };
        Self::admit(ledger, tx, caller, about, Reason::RenameSpaces)?;
        let mut space = found.ok_or_else(|| unknown(&space))?;
        if name.as_str() == DEFAULT_SPACE || ledger.spaces.named(&name).is_some() {
            return Err(Refusal::invalid("name", Reason::SpaceExists(name)).into());
        }
        space.name = name;
        tx.record_space(&space.id);
        ledger.spaces.keep(tx, space);
        ledger.core.spaces_renamed = ledger.core.spaces_renamed.saturating_add(1);
        Ok(Receipt::Done)
    }
}
