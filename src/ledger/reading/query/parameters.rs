//! Parameters, their history and their proofs.

use aegis_crypto::{Digest, merkle};

use super::rows::{Page, Rows};
use super::verdicts::proved_verdict;
use crate::memory::space_of;
use crate::tables::{
    Archive, ArchiveError, ChangesRecord, Effect, Genesis, ParameterRecord, ParameterVersion, ProposalRecord, Record,
    SettingRecord, Transaction, UndoRecord, as_u64, key,
};
use crate::types::{LogIndex, Name, Outcome, ProposalNo, Scalar, SpaceId, Status};
use crate::verdicts::file::VerdictFile;

/// Lists the parameters that have a value, sorted by name.
pub fn parameters(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    after: Option<&Name>,
    limit: usize,
) -> Result<Page<ParameterRecord, Name>, ArchiveError> {
    let listed = |record: ParameterRecord| (record.name.clone(), record.value.is_some().then_some(record));
    if space.is_none() {
        let rows = Rows::under(SettingRecord::<Scalar>::TABLE, &[], after.map(key::name).as_deref());
        let page = rows.page(archive, limit, |row_key, value| {
            ParameterRecord::of_setting(row_key, &SettingRecord::decode(value)?).map(listed)
        })?;
        if !page.items.is_empty() {
            return Ok(page);
        }
    }
    let after = after.map(|name| key::parameter(space, name));
    let rows = Rows::under(ParameterRecord::TABLE, &key::of_space(space), after.as_deref());
    rows.page(archive, limit, |_, value| ParameterRecord::decode(value).map(listed))
}

/// Lists the versions of a parameter after the version `after`, oldest first.
pub fn parameter_history(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    name: &Name,
    after: u64,
    limit: usize,
) -> Result<Page<ParameterRecord, u64>, ArchiveError> {
    let after_key = key::parameter_version(space, name, after);
    let rows = Rows::under(ParameterVersion::TABLE, &key::versions_of_parameter(space, name), Some(&after_key));
    let mut page = rows.page(archive, limit, |_, value| {
        ParameterVersion::decode(value).map(|ParameterVersion(record)| (record.version, Some(record)))
    })?;
    if page.items.is_empty() && after == 0 {
        page.items.extend(ParameterRecord::find(archive, space, name)?);
    }
    Ok(page)
}

/// Whether a verdict covers a version of a parameter.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParameterEvidence {
    /// It was set below level 10.
    Never,
    /// Its decision is not final yet, or the seats have yet to sign the verdict.
    Pending,
    /// The path leads from the [leaf](ParameterRecord::leaf) to the verdict's `changes`. The file has no document.
    Proved { index: u64, size: u64, path: Vec<Digest>, verdict: Box<VerdictFile> },
}

pub fn parameter_evidence(
    archive: &dyn Archive,
    genesis: &Genesis,
    record: &ParameterRecord,
) -> Result<ParameterEvidence, ArchiveError> {
    let (leaves, leaf) = (ChangesRecord::read(archive, record.proposal)?.unwrap_or_default(), record.leaf_hash());
    let Some(index) = leaves.parameters.iter().position(|it| *it == leaf) else {
        return Ok(ParameterEvidence::Never);
    };
    let Some(verdict) = proved_verdict(archive, genesis, record.proposal)? else {
        return Ok(ParameterEvidence::Pending);
    };
    let (index, size) = (as_u64(index), as_u64(leaves.parameters.len()));
    let path = merkle::inclusion_proof(&leaves.parameters, index, size).expect("the leaf is in the tree");
    Ok(ParameterEvidence::Proved { index, size, path, verdict: Box::new(verdict) })
}

/// Returns the values that a change of parameters would replace now, or has replaced. The list is empty if the proposal
/// has ended without a change, or was rolled back.
pub fn replaced_values(
    archive: &dyn Archive,
    record: &ProposalRecord,
) -> Result<Vec<(Name, Option<String>)>, ArchiveError> {
    let Some(change) = record.effect.as_ref().and_then(Effect::parameter_change) else {
        return Ok(Vec::new());
    };
    if record.executed_at.is_some() || !record.status.is_active() {
        let undo = UndoRecord::read(archive, record.no)?.and_then(|undo| undo.effect.parameter_change());
        return Ok(undo.unwrap_or_default().values);
    }
    let space = space_of(archive, record.no)?.map(|space| space.id);
    let present = |(name, _)| {
        let found = ParameterRecord::find(archive, space.as_ref(), &name)?;
        Ok((name, found.and_then(|found| found.value)))
    };
    change.values.into_iter().map(present).collect()
}

/// Returns the decision because of which this one changes nothing, although it is approved.
pub(super) fn conflict(archive: &dyn Archive, record: &ProposalRecord) -> Result<Option<ProposalNo>, ArchiveError> {
    let is_approved = record.closed.as_ref().is_some_and(|closed| closed.outcome == Outcome::Approved);
    if !is_approved || record.status == Status::Cancelled {
        return Ok(None);
    }
    Transaction::reading(archive).conflict_of(record)
}

/// Returns the conflict that the ledger had found with the entry `index`. Later entries do not change the result.
pub fn conflict_at(archive: &dyn Archive, no: ProposalNo, index: LogIndex) -> Result<Option<ProposalNo>, ArchiveError> {
    let found = ChangesRecord::read(archive, no)?.and_then(|changes| changes.found_conflict);
    Ok(found.and_then(|(later, since)| (since <= index).then_some(later)))
}
