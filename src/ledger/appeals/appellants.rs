//! Counts those who appeal, and finds out whether they are enough for a second vote.
//!
//! With [elector rights](crate::ElectorRights), they must be as many as the supporters, and a delegate also appeals for
//! those who have left their voice to it. Without them, the appellants must be more than the supporters.

use std::collections::{BTreeMap, BTreeSet};
use std::iter;

use crate::memory::HOPS_MAX;
use crate::tables::{
    AppealRecord, ArchiveError, Change, ClosingRecord, DepartureRecord, Elector, ProposalRecord, Table, Transaction,
    key,
};
use crate::types::{AgentId, ProposalNo, Status};

/// The rows of the appellants beyond the first hundred.
type FurtherAppellants = BTreeMap<Vec<u8>, Vec<u8>>;

impl AppealRecord {
    /// Returns the value in the rows of this appeal's further appellants. It is empty for a proposal's first appeal.
    fn row_value(&self) -> Vec<u8> {
        match u64::try_from(self.dismissed.len()).unwrap_or(u64::MAX) {
            0 => Vec::new(),
            dismissed => dismissed.to_be_bytes().to_vec(),
        }
    }
}

impl Transaction<'_> {
    pub(super) fn add_further_appellant(&mut self, no: ProposalNo, appeal: &AppealRecord, agent: &AgentId) {
        let (key, value) = (key::appellant(no, agent), Some(appeal.row_value()));
        self.changes.push(Change { table: Table::FurtherAppellants, key, value });
    }

    fn further_appellants(&self, no: ProposalNo) -> Result<FurtherAppellants, ArchiveError> {
        let prefix = key::proposal(no);
        self.rows(Table::FurtherAppellants, &prefix, &prefix)
    }

    /// Returns true if the agent has joined this appeal or a dismissed one.
    pub(crate) fn has_appealed(
        &self,
        no: ProposalNo,
        appeal: &AppealRecord,
        agent: &AgentId,
    ) -> Result<bool, ArchiveError> {
        Ok(appeal.with_dismissed().flat_map(|it| &it.appellants).any(|one| one.agent == *agent)
            || self.before.get(Table::FurtherAppellants, &key::appellant(no, agent))?.is_some())
    }

    /// Returns the number of electors who have joined the last appeal.
    pub(crate) fn appellants(&self, no: ProposalNo) -> Result<u64, ArchiveError> {
        let Some(appeal) = self.read::<AppealRecord>(no)? else {
            return Ok(0);
        };
        let value = appeal.row_value();
        let further = self.further_appellants(no)?.into_values().filter(|it| *it == value).count();
        Ok(u64::try_from(appeal.appellants.len().saturating_add(further)).unwrap_or(u64::MAX))
    }

    /// Returns the number of appellants with which the electors vote again unless a reviewer decides.
    pub(crate) fn appellants_needed(&self, record: &ProposalRecord) -> Result<Option<u64>, ArchiveError> {
        let frozen = record.frozen.as_ref().filter(|it| it.safeguards_outside_meetings().is_some());
        let Some((frozen, closed)) = frozen.zip(record.closed.as_ref()).filter(|_| record.status == Status::Appealed)
        else {
            return Ok(None);
        };
        let closing = self.read::<ClosingRecord>(closed.ordinal)?;
        let closing = closing.ok_or_else(|| ArchiveError { reason: format!("{} has no closing", record.no) })?;
        let supporters = closing.tally.supporters();
        Ok(Some(match frozen.elector_rights() {
            Some(_) => supporters.saturating_sub(self.represented_by_appellants(record)?).max(1),
            None => supporters.saturating_add(1),
        }))
    }

    pub(crate) fn has_enough_appellants(&self, record: &ProposalRecord) -> Result<bool, ArchiveError> {
        self.appellants_needed(record)?.map_or(Ok(false), |needed| Ok(self.appellants(record.no)? >= needed))
    }

    /// Returns the number of electors who have neither voted nor appealed, and whose nearest delegate that has done one of
    /// these is in the pending appeal.
    fn represented_by_appellants(&self, record: &ProposalRecord) -> Result<u64, ArchiveError> {
        let no = record.no;
        let electors = self.electorate(no)?.map(|it| it.electors).unwrap_or_default();
        let voters: BTreeSet<_> = self.answers(no)?.into_iter().map(|answered| answered.agent).collect();
        let (appeal, further) = (self.appeal(no)?, self.further_appellants(no)?);
        let dismissed = appeal.dismissed.iter().flat_map(|it| &it.appellants).map(|one| (&one.agent, false));
        let first: BTreeMap<_, _> = dismissed.chain(appeal.appellants.iter().map(|one| (&one.agent, true))).collect();
        // Says whether an elector is in the pending appeal, or nothing if it has left its voice to its delegate.
        let appeals = |elector: &Elector| {
            let is_further = || Some(*further.get(&key::appellant(no, &elector.id))? == appeal.row_value());
            first.get(&elector.id).copied().or_else(is_further).or(voters.contains(&elector.agent).then_some(false))
        };
        let delegate_of = |it: &&Elector| electors.get(usize::try_from(it.delegate.or(it.ignored_delegate)?).ok()?);
        let mut represented = 0_u64;
        for elector in &electors {
            let mut delegates = iter::successors(delegate_of(&elector), delegate_of).take(HOPS_MAX);
            if delegates.find_map(appeals) == Some(true) && appeals(elector).is_none() {
                let departure = self.read::<DepartureRecord>((no, record.round, &elector.id))?;
                represented =
                    represented.saturating_add(departure.is_none_or(|it| it.counted_through.is_some()).into());
            }
        }
        Ok(represented)
    }
}
