//! Finds the decisions that would have been different without some agents.

use std::collections::{BTreeMap, BTreeSet};

use aegis_answers::Text;
use aegis_answers::sybil::{Influence, TippedDecision, TippedPage};
use aegis_ledger::query::{self, ClosedVote, HISTORY_BALLOTS_MAX, ProposalFilter};
use aegis_ledger::{
    AgentId, Archive, ArchiveError, Effect, ProposalNo, ProposalRecord, Record as _, Status, UndoRecord,
};

use crate::newest::newest_proposals;

/// Counts up to `count` decisions before `before` again without these agents. Also returns the `before` of the next
/// page, for which the caller sets the cursor.
pub fn tipped_by(
    archive: &dyn Archive,
    agents: &BTreeSet<AgentId>,
    before: Option<ProposalNo>,
    count: usize,
) -> Result<(TippedPage, Option<ProposalNo>), ArchiveError> {
    let finder = InfluenceFinder::new(archive)?;
    let mut page = TippedPage::default();
    let next = each_decision(archive, before, count, |record, vote| {
        page.analysed += 1;
        finder.add(&mut page.influence, agents, record, vote)
    })?;
    Ok((page, next))
}

/// Visits up to `count` decisions before `before`, newest first, and fewer if they have very many electors. Returns the
/// last one if older proposals are left.
pub(super) fn each_decision(
    archive: &dyn Archive,
    before: Option<ProposalNo>,
    count: usize,
    mut visit: impl FnMut(&ProposalRecord, &ClosedVote) -> Result<(), ArchiveError>,
) -> Result<Option<ProposalNo>, ArchiveError> {
    let (mut decisions, mut electors, mut last) = (0, 0, None);
    for record in newest_proposals(archive, ProposalFilter::default(), before) {
        if decisions == count || electors >= HISTORY_BALLOTS_MAX {
            return Ok(last);
        }
        let record = record?;
        if let Some(vote) = ClosedVote::read(archive, &record)? {
            visit(&record, &vote)?;
            decisions += 1;
            electors += vote.electors().len() as u64;
            last = Some(record.no);
        } else if query::deleted_ballots(archive, record.no)?.is_some() {
            decisions += 1;
            last = Some(record.no);
        }
    }
    Ok(None)
}

/// Compares the counts of decisions with and without some agents.
pub(super) struct InfluenceFinder<'a> {
    archive: &'a dyn Archive,
    /// The undecided proposals for rollbacks, by the decisions that they would undo.
    rollbacks: BTreeMap<ProposalNo, ProposalNo>,
}

impl<'a> InfluenceFinder<'a> {
    pub(super) fn new(archive: &'a dyn Archive) -> Result<Self, ArchiveError> {
        let undecided = ProposalFilter {
            statuses: Vec::from_iter(Status::ALL.into_iter().filter(|it| it.is_active())),
            ..ProposalFilter::default()
        };
        let mut rollbacks = BTreeMap::new();
        for record in newest_proposals(archive, undecided, None) {
            let record = record?;
            if let Some(Effect::Rollback(target)) = record.effect {
                rollbacks.insert(target, record.no);
            }
        }
        Ok(Self { archive, rollbacks })
    }

    /// Adds a decision to `influence` if the agents have tipped it, or if nobody can tell.
    pub(super) fn add(
        &self,
        influence: &mut Influence,
        agents: &BTreeSet<AgentId>,
        record: &ProposalRecord,
        vote: &ClosedVote,
    ) -> Result<(), ArchiveError> {
        if !vote.electors().iter().any(|it| agents.contains(&it.id)) {
            return Ok(());
        }
        if vote.is_secret() {
            influence.secret.push(Text(record.no));
            return Ok(());
        }
        let with = vote.count_without(&BTreeSet::new());
        let without = vote.count_without(agents);
        if !with.has_same_effect(&without) {
            let undo = UndoRecord::read(self.archive, record.no)?;
            influence.tipped.push(TippedDecision {
                proposal_id: Text(record.no),
                title: record.title.clone(),
                with: with.into(),
                without: without.into(),
                can_roll_back: undo.is_some(),
                rollback_id: self.rollbacks.get(&record.no).copied().map(Text),
            });
        }
        Ok(())
    }
}
