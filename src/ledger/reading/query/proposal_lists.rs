//! Filtered lists of proposals.

use std::cmp::Reverse;

use super::rows::{Page, Rows};
use super::{ApprovalEnding, ProposalView, approval, with_tally};
use crate::secret::progress::{SealedRound, oldest_sealed_among};
use crate::secret::waiting_secret_votes;
use crate::tables::proposal_index::{IndexCondition, IndexTerm};
use crate::tables::{Archive, ArchiveError, Genesis, Index, ProposalRecord, Record as _, Table, key, last_number};
use crate::types::{AgentId, LedgerTime, Outcome, Principal, ProposalNo, ProposalType, Status};

/// The filter of a list of proposals. All of its conditions must be met.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ProposalFilter {
    /// The proposal has one of these statuses. An empty list allows all.
    pub statuses: Vec<Status>,
    /// Voting has ended with this outcome.
    pub outcome: Option<Outcome>,
    /// The proposal has this type.
    pub kind: Option<ProposalType>,
    /// The proposal has this author.
    pub author: Option<Principal>,
    /// The proposal is an approval, and this agent was asked for it and has not refused it.
    pub approver: Option<AgentId>,
    /// The proposal is an approval that was not given for this reason.
    pub ending: Option<ApprovalEnding>,
    /// The proposal was submitted at this time or later.
    pub since: Option<LedgerTime>,
    /// The proposal was submitted before this time.
    pub until: Option<LedgerTime>,
}

impl ProposalFilter {
    fn conditions(&self) -> Vec<IndexCondition> {
        let statuses = Vec::from_iter(self.statuses.iter().copied().map(IndexTerm::Status));
        let others = [
            self.outcome.map(IndexTerm::Outcome),
            self.kind.map(IndexTerm::Kind),
            self.author.clone().map(IndexTerm::Author),
        ];
        others.into_iter().map(Vec::from_iter).chain([statuses]).filter(|terms| !terms.is_empty()).collect()
    }

    fn matches(&self, record: &ProposalRecord) -> bool {
        (self.statuses.is_empty() || self.statuses.contains(&record.status))
            && (self.outcome.is_none() || self.outcome == record.closed.as_ref().map(|it| it.outcome))
            && self.kind.is_none_or(|kind| kind == record.kind)
            && self.author.as_ref().is_none_or(|author| *author == record.author)
            && self.since.is_none_or(|since| since <= record.created_at)
            && self.until.is_none_or(|until| record.created_at < until)
    }

    /// Returns the proposal if it matches.
    fn keep(
        &self,
        archive: &dyn Archive,
        record: Option<ProposalRecord>,
    ) -> Result<Option<ProposalRecord>, ArchiveError> {
        let record = record.filter(|record| self.matches(record));
        let Some(found) = record.as_ref().filter(|_| self.approver.is_some() || self.ending.is_some()) else {
            return Ok(record);
        };
        let matches = approval(archive, found.no)?.is_some_and(|approval| {
            self.approver.as_ref().is_none_or(|id| approval.approved_by.contains(id) || approval.awaits.contains(id))
                && (self.ending.is_none() || self.ending == approval.ending())
        });
        Ok(record.filter(|_| matches))
    }
}

/// Lists proposals, newest first. The list begins before `before`.
pub fn proposals(
    archive: &dyn Archive,
    filter: &ProposalFilter,
    before: Option<ProposalNo>,
    limit: usize,
) -> Result<Page<ProposalView, ProposalNo>, ArchiveError> {
    let found = proposal_records(archive, filter, before, limit)?;
    let items = found.items.into_iter().map(|record| with_tally(archive, record)).collect::<Result<_, _>>()?;
    Ok(Page { items, next: found.next })
}

/// Lists proposals like [`proposals`], without their tallies.
pub fn proposal_records(
    archive: &dyn Archive,
    filter: &ProposalFilter,
    before: Option<ProposalNo>,
    limit: usize,
) -> Result<Page<ProposalRecord, ProposalNo>, ArchiveError> {
    let mut conditions = filter.conditions();
    if !conditions.is_empty() && !Index::Proposals.is_complete(archive)? {
        if !filter.statuses.is_empty() && filter.statuses.iter().all(|status| status.is_active()) {
            return active_proposals(archive, filter, before, limit);
        }
        conditions.clear();
    }
    let rows = Rows::of_proposals(conditions, before);
    rows.page(archive, limit, |_, value| {
        let record = ProposalRecord::decode(value)?;
        Ok((record.no, filter.keep(archive, Some(record))?))
    })
}

/// Returns the round that has waited longest for its decryption.
pub fn oldest_sealed_round(archive: &dyn Archive, genesis: &Genesis) -> Result<Option<SealedRound>, ArchiveError> {
    let filter =
        ProposalFilter { statuses: vec![Status::Voting], outcome: Some(Outcome::Sealed), ..Default::default() };
    oldest_sealed_among(archive, genesis, all_proposal_records(archive, &filter)?)
}

pub(super) fn all_proposal_records(
    archive: &dyn Archive,
    filter: &ProposalFilter,
) -> Result<Vec<ProposalRecord>, ArchiveError> {
    let (mut records, mut next) = (Vec::new(), Some(None));
    while let Some(before) = next {
        let page = proposal_records(archive, filter, before, usize::MAX)?;
        records.extend(page.items);
        next = page.next.map(Some);
    }
    Ok(records)
}

/// Finds active proposals without the index, through the table of open proposals and the joint keys.
fn active_proposals(
    archive: &dyn Archive,
    filter: &ProposalFilter,
    before: Option<ProposalNo>,
    limit: usize,
) -> Result<Page<ProposalRecord, ProposalNo>, ArchiveError> {
    let rows = Rows::before(Table::Open, before.map(key::proposal));
    let Page { mut items, next } = rows.page(archive, limit, |row_key, _| {
        let record = ProposalRecord::read_row(archive, row_key)?;
        let record = filter.keep(archive, record)?;
        Ok((ProposalNo(last_number(row_key, "proposal")?), record))
    })?;
    for no in waiting_secret_votes(archive)? {
        if before.is_none_or(|before| no < before) && next.is_none_or(|next| next < no) {
            let record = ProposalRecord::read(archive, no)?;
            items.extend(filter.keep(archive, record)?);
        }
    }
    items.sort_by_key(|record| Reverse(record.no));
    if items.len() <= limit {
        return Ok(Page { items, next });
    }
    items.truncate(limit);
    let next = items.last().map(|record| record.no);
    Ok(Page { items, next })
}
