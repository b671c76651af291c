//! Removing empty spaces.

use std::ops::ControlFlow;

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::memory::{Ledger, ProposalSpace};
use crate::people::unknown;
use crate::refusals::{DeletionFault, Reason, Receipt, Refusal};
use crate::tables::{
    AfterRestore, ArchiveError, CommandResult, Index, Record as _, ScanOrder, SpaceDeletion, Table, Transaction,
    space_index,
};
use crate::types::{AuthorizedGroup, Level, Name, SpaceId};

input! {
    /// Remove an empty space
    ///
    /// A space can be removed if it never had a member or a proposal. Others can be closed, by setting the
    /// limits of their members and proposals to 0, or deleted with `delete_space`.
    RemoveSpace {
        /// The space.
        space: Name,
    }
}

impl Operation for RemoveSpace {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Four,
        "remove_space",
        "DELETE /spaces/{id}",
        AuthorizedGroup::Operator,
        AfterRestore::Repeated,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let about = PermissionSubject::Nothing;
        Self::admit(ledger, tx, caller, about, Reason::RemoveSpaces)?;
        let space = ledger.spaces.named(&self.space);
        let id = space.ok_or_else(|| unknown(&self.space))?.id.clone();
        let mut agents = ledger.agents.from(id.first_agent());
        let has_agents = agents.next().is_some_and(|agent| agent.id.space().as_ref() == Some(&id));
        // The order to delete the space would belong to `default` afterwards.
        if tx.read::<SpaceDeletion>(Some(&id))?.is_some() {
            return Err(Refusal::violation("space", DeletionFault::Closed.into()).into());
        }
        if has_agents || has_proposals(tx, &id)? {
            return Err(Refusal::invalid("space", Reason::SpaceNotEmpty).into());
        }
        tx.record_space(&id);
        tx.remove_look(&id)?;
        if ledger.erasures.ballot_rules.get(&Some(id.clone())).is_some() {
            ledger.erasures.ballot_rules.delete(tx, &id);
        }
        ledger.spaces.remove(tx, &id);
        Ok(Receipt::Done)
    }
}

fn has_proposals(tx: &Transaction<'_>, space: &SpaceId) -> Result<bool, ArchiveError> {
    if Index::Spaces.is_complete(tx.before)? {
        let first = space_index::first_keys(tx.before, Some(space), Table::Proposals, 1)?;
        return Ok(!first.is_empty());
    }
    let (mut found, mut fault) = (false, Ok(()));
    let mut visit = |_: &[u8], value: &[u8]| {
        match ProposalSpace::decode(value) {
            Ok(ProposalSpace(of)) => found = of == *space,
            Err(error) => fault = Err(error),
        }
        if found || fault.is_err() { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    };
    let order = ScanOrder::Descending;
    tx.before.scan(Table::ProposalSpaces, &[], None, order, &mut visit)?;
    fault.map(|()| found)
}
