//! The order to delete a space.

use std::ops::ControlFlow;

use aegis_crypto::claims::AgentType;

use crate::authority::{Caller, Operation, OperationSpec, input};
use crate::federation::BodyReport;
use crate::memory::{ErasureSubject, Ledger};
use crate::refusals::{DeletionFault, Reason, Receipt, Refusal};
use crate::signers::signers;
use crate::tables::{
    AfterRestore, AgentSummary, Archive, ArchiveError, BallotRecord, CommandResult, Record as _, ScanOrder, Table,
    Transaction, key,
};
use crate::texts::{ERASURE_DELAY_S, owned_space, vote_of};
use crate::types::{AgentId, AuthorizedGroup, ErasureGround, Level, Name, Role, SpaceId};

input! {
    /// Delete a space
    ///
    /// The space is closed at once. After seven days, its open votes are cancelled, and its members, proposals, ballots
    /// and rules are deleted. Until then the order can be suspended or withdrawn like one to erase texts.
    DeleteSpace {
        /// The space.
        space: Name,
    }
}

impl Operation for DeleteSpace {
    const DECLARED: OperationSpec = OperationSpec {
        role: Some(Role::Owner),
        ..OperationSpec::new::<Self>(
            Level::Seven,
            "delete_space",
            "POST /spaces/{id}/deletion",
            AuthorizedGroup::Administrator,
            AfterRestore::Repeated,
        )
    };

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let refuse = |fault: DeletionFault| Refusal::invalid("space", Reason::from(fault));
        let space = owned_space::<Self>(ledger, tx, caller, &self.space, DeletionFault::DeleteSpace.into())?;
        let space = space.ok_or_else(|| refuse(DeletionFault::DefaultSpace))?;
        let dependent = dependent_of(tx.before, &space)?;
        let subject = ErasureSubject::Space(space);
        if let Some(fault) = ledger.erasures.open_for(&subject).map(DeletionFault::AlreadyOrdered).or(dependent) {
            return Err(refuse(fault).into());
        }
        let due = tx.time.plus_s(ERASURE_DELAY_S);
        let erasure = ledger.add_erasure(tx, subject, ErasureGround::Request, caller.by.clone(), due);
        Ok(Receipt::ErasureOrdered { erasure, due })
    }
}

/// Finds something outside the space that depends on it. Deciders never do, since they belong to `default`.
pub(crate) fn dependent_of(archive: &dyn Archive, space: &SpaceId) -> Result<Option<DeletionFault>, ArchiveError> {
    if let Some(signer) = signers(archive, Some(space))?.pop() {
        return Ok(Some(DeletionFault::Signer(signer.name)));
    }
    let (from, to, mut found) = (key::agent(&space.first_agent()), key::agent(&space.after_agents()), None);
    AgentSummary::each(archive, &from, Some(&to), |_, agent| {
        if found.is_some() || agent.standing.is_final() {
            return Ok(());
        }
        if agent.is_operator {
            found = Some(DeletionFault::Operator(agent.id));
        } else if agent.agent_type == AgentType::System && has_voted_as_body(archive, &agent.id)? {
            found = Some(DeletionFault::Body(agent.id));
        }
        Ok(())
    })?;
    Ok(found)
}

/// The ledger recognises the body of a federation only by its last ballot.
fn has_voted_as_body(archive: &dyn Archive, agent: &AgentId) -> Result<bool, ArchiveError> {
    let (prefix, mut last) = (key::voter(agent), None);
    let end = key::after_prefix(&prefix);
    archive.scan(Table::VotesByVoter, &prefix, end.as_deref(), ScanOrder::Descending, &mut |row_key, _| {
        last = Some(vote_of(row_key));
        ControlFlow::Break(())
    })?;
    let ballot = last.map(|vote| BallotRecord::read(archive, vote)).transpose()?.flatten();
    Ok(ballot.is_some_and(|ballot| BodyReport::statement_in(&ballot.jti).is_some()))
}
