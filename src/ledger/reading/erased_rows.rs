//! Finds the keys at which orders have erased something, so that a node has to rewrite only the files with these keys.
//!
//! The keys follow from the orders in the tables. So a node has to remember only when it last cleaned its files.

use crate::approvals::OverrideRecord;
use crate::memory::{CleanedNodeRecord, ErasureRecord, ErasureState, ErasureSubject, OldBallots};
use crate::reading::query::deleted_ballots;
use crate::tables::{Archive, ArchiveError, BallotRecord, ClosingRecord, Record as _, Table, key};
use crate::texts::{rows_after, vote_of};
use crate::types::AgentId;

/// The tables that have something of a ballot's reason. Their keys begin with the proposal.
const OF_REASONS: [Table; 3] = [Table::Ballots, Table::Texts, Table::Answers];
/// The tables with the other texts that an agent writes about a proposal.
const OF_FOLLOW_UPS: [Table; 2] = [Table::Appeals, Table::Effectiveness];
/// A node's clock and ledger time differ by less than this, in seconds.
const CLOCK_MARGIN_S: u64 = 600;

/// The rows of a table whose keys are in `[from, to)`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RowRange {
    pub table: Table,
    pub from: Vec<u8>,
    /// `None` stands for the end of the table.
    pub to: Option<Vec<u8>>,
}

impl RowRange {
    /// The rows whose keys begin with a prefix. The empty prefix gives the whole table.
    pub fn under(table: Table, prefix: &[u8]) -> Self {
        Self { table, from: prefix.to_vec(), to: key::after_prefix(prefix) }
    }

    pub fn contains(&self, table: Table, row_key: &[u8]) -> bool {
        self.table == table && *self.from <= *row_key && self.to.as_deref().is_none_or(|to| row_key < to)
    }
}

/// Returns ranges that cover every row from which something was erased after a node's last cleaning.
/// Fails if the archive cannot be read.
pub fn erased_rows(archive: &dyn Archive, last: Option<CleanedNodeRecord>) -> Result<Vec<RowRange>, ArchiveError> {
    // Up to level 3, the reasons were in this table.
    let mut ranges = Vec::from_iter(last.is_none().then(|| RowRange::under(Table::Justifications, &[])));
    ErasureRecord::each(archive, &[], None, |_, order| {
        if !order.has_erased_after(last) {
            return Ok(());
        }
        match (&order.subject, order.subject.proposal().map(key::proposal)) {
            (ErasureSubject::Space(_), _) => ranges.extend(Table::ALL.map(|table| RowRange::under(table, &[]))),
            (ErasureSubject::Ballots(old), _) => add_old_ballots(archive, old, &mut ranges)?,
            (ErasureSubject::Agent(agent, _), None) => add_agent(archive, agent, &mut ranges)?,
            (subject, proposal) => {
                let prefix = proposal.unwrap_or_default();
                let mut tables = [&OF_REASONS[..], &OF_FOLLOW_UPS].concat();
                if subject.agent().is_none() {
                    tables.extend([Table::Proposals, Table::Documents]);
                    ranges.push(RowRange::under(Table::Rulings, &[]));
                }
                ranges.extend(tables.into_iter().map(|table| RowRange::under(table, &prefix)));
            }
        }
        Ok(())
    })?;
    Ok(ranges)
}

impl ErasureRecord {
    /// An order that a restore has repeated can remove the digests of words later than their texts, and does not
    /// record that entry. So the time of its end counts too.
    fn has_erased_after(&self, last: Option<CleanedNodeRecord>) -> bool {
        let is_recent = |last: CleanedNodeRecord| match self.state {
            _ if self.last_index > last.index => true,
            ErasureState::Done(at) => !self.subject.is_deletion() && at.plus_s(CLOCK_MARGIN_S) > last.at,
            ErasureState::Withdrawn(_) => false,
            ErasureState::Waiting | ErasureState::Running(_) => !self.subject.is_deletion(),
        };
        self.last_index.0 > 0 && last.is_none_or(is_recent)
    }
}

fn add_agent(archive: &dyn Archive, agent: &AgentId, ranges: &mut Vec<RowRange>) -> Result<(), ArchiveError> {
    ranges.extend(OF_FOLLOW_UPS.map(|table| RowRange::under(table, &[])));
    ranges.push(RowRange::under(Table::MinutesTexts, &key::voter(agent)));
    for row_key in rows_after(archive, Table::VotesByVoter, &key::voter(agent), &[], usize::MAX)? {
        let vote = vote_of(&row_key);
        if BallotRecord::read(archive, vote)?.is_some_and(|it| it.justification.is_some()) {
            ranges.extend([Table::Ballots, Table::Texts].map(|table| RowRange::under(table, &key::vote(vote))));
            ranges.push(RowRange::under(Table::Answers, &key::proposal(vote.proposal)));
        }
    }
    let mut has_overrides = false;
    OverrideRecord::each(archive, &[], None, |_, record| {
        has_overrides |= record.agent == *agent;
        Ok(())
    })?;
    if has_overrides {
        ranges.extend([Table::Overrides, Table::Events].map(|table| RowRange::under(table, &[])));
    }
    Ok(())
}

fn add_old_ballots(archive: &dyn Archive, old: &OldBallots, ranges: &mut Vec<RowRange>) -> Result<(), ArchiveError> {
    for row_key in old.closings(archive, old.first, usize::MAX)? {
        let Some(ClosingRecord { proposal, .. }) = ClosingRecord::read_row(archive, &row_key)? else {
            continue;
        };
        if let Some(deleted) = deleted_ballots(archive, proposal)? {
            ranges.extend(OF_REASONS.map(|table| RowRange::under(table, &key::proposal(proposal))));
            let (from, to) = (key::number(deleted.events.start), key::number(deleted.events.end));
            ranges.extend((from < to).then_some(RowRange { table: Table::Events, from, to: Some(to) }));
        }
    }
    Ok(())
}
