//! Groups of agents. Proposals can ask the members of a group instead of the whole space.

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::memory::Ledger;
use crate::refusals::{Reason, Receipt, Refusal};
use crate::tables::{AfterRestore, AgentRecord, CommandResult, Transaction};
use crate::types::{AgentId, AuthorizedGroup, Level, Name, Role};

/// The maximum number of groups of an agent.
pub const GROUPS_MAX: usize = 64;

input! {
    /// Add an agent to a group
    ///
    /// A vote can be limited to the members of a group. If a rule for approvals names the group, only owners of the
    /// space can change it.
    JoinGroup {
        /// The agent.
        agent: AgentId,
        /// The group. It exists as long as it has members.
        group: Name,
    }
}

impl Operation for JoinGroup {
    const DECLARED: OperationSpec = OperationSpec {
        role: Some(Role::Manager),
        ..OperationSpec::new::<Self>(
            Level::Two,
            "join_group",
            "POST /agents/{id}/groups",
            AuthorizedGroup::Administrator,
            AfterRestore::Reported,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { agent: id, group } = self;
        Self::admit(ledger, tx, caller, PermissionSubject::Agent(&id), Reason::ChangeGroups)?;
        ledger.check_group_of_rule(tx, caller.by, &id, &group)?;
        let mut record = ledger.agent_record(tx, &id)?;
        if record.groups.len() >= GROUPS_MAX && !record.groups.contains(&group) {
            let reason = Reason::Groups { max: GROUPS_MAX };
            return Err(Refusal::violation("groups_max", reason).into());
        }
        record.groups.insert(group);
        ledger.store_groups(tx, &record)
    }
}

input! {
    /// Remove an agent from a group
    ///
    /// If a rule for approvals names the group, only owners of the space can change it. The agent's approvals under that
    /// rule no longer count, unless they were used already.
    LeaveGroup {
        /// The agent.
        agent: AgentId,
        /// The group.
        group: Name,
    }
}

impl Operation for LeaveGroup {
    const DECLARED: OperationSpec = OperationSpec {
        role: Some(Role::Manager),
        ..OperationSpec::new::<Self>(
            Level::Two,
            "leave_group",
            "POST /agents/{id}/groups/leave",
            AuthorizedGroup::Administrator,
            AfterRestore::Repeated,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let Self { agent: id, group } = self;
        Self::admit(ledger, tx, caller, PermissionSubject::Agent(&id), Reason::ChangeGroups)?;
        ledger.check_group_of_rule(tx, caller.by, &id, &group)?;
        let mut record = ledger.agent_record(tx, &id)?;
        ledger.note_special_rights(tx, &id)?;
        record.groups.remove(&group);
        ledger.store_groups(tx, &record)
    }
}

impl Ledger {
    /// Stores an agent whose groups have changed, which can decide the requests that ask it.
    fn store_groups(&mut self, tx: &mut Transaction<'_>, record: &AgentRecord) -> CommandResult {
        self.store_agent(tx, record);
        if self.core.level.requires_approvers_in_groups() {
            self.review_approvals_of(tx, &record.id)?;
        }
        Ok(Receipt::Done)
    }
}
