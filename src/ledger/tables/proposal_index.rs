//! The index of proposals, with which a filtered list reads no proposals that it leaves out.
//!
//! A row is a bitmap for 128 consecutive proposals, and is deleted once it is empty. With a row for each proposal, a
//! scan of the running votes would step over a tombstone for every vote that has ended.

use std::ops::ControlFlow;

use serde::{Deserialize, Serialize};

use crate::tables::{
    Archive, ArchiveError, ProposalRecord, Record, ScanOrder, Table, Visitor, key, last_number, record,
};
use crate::types::{Outcome, Principal, ProposalNo, ProposalType, SpaceId, Status, codec};

const BLOCK: u64 = u128::BITS as u64;

/// Something by which proposals are found. The order of the variants is part of the stored format.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) enum IndexTerm {
    Status(Status),
    Outcome(Outcome),
    Kind(ProposalType),
    Author(Principal),
    Space(Option<SpaceId>),
}

/// A proposal meets the condition if it has any of the terms.
pub(crate) type IndexCondition = Vec<IndexTerm>;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ProposalBits(pub(crate) u128);

record!(ProposalBits in ProposalIndex, "bitmap of proposals", IndexTerm::key(term: &'a IndexTerm, block: u64));

impl IndexTerm {
    /// Returns the terms that are in a proposal's record, which its space is not.
    pub(crate) fn of(record: &ProposalRecord) -> Vec<Self> {
        let mut terms = vec![Self::Status(record.status), Self::Kind(record.kind), Self::Author(record.author.clone())];
        terms.extend(record.closed.as_ref().map(|closed| Self::Outcome(closed.outcome)));
        // Readers see such a vote as running.
        if record.status != Status::Voting && record.is_undecided_secret_vote() {
            terms.push(Self::Status(Status::Voting));
        }
        terms
    }

    /// No encoded term begins with another one.
    fn key(&self, block: u64) -> Vec<u8> {
        [codec::encode(self, 32), key::number(block)].concat()
    }

    /// Returns the key of the row that has a proposal under this term, and the proposal's bit.
    pub(crate) fn place_of(&self, no: ProposalNo) -> (Vec<u8>, u128) {
        (self.key(no.0 / BLOCK), 1 << (no.0 % BLOCK))
    }

    /// Returns the last block up to `last` that has a proposal with this term.
    fn last_block(&self, archive: &dyn Archive, last: u64) -> Result<Option<(u64, u128)>, ArchiveError> {
        let (end, mut found) = (self.key(last.saturating_add(1)), None);
        archive.scan(
            Table::ProposalIndex,
            &self.key(0),
            Some(&end),
            ScanOrder::Descending,
            &mut |row_key, value| {
                found =
                    Some(last_number(row_key, "block").and_then(|block| Ok((block, ProposalBits::decode(value)?.0))));
                ControlFlow::Break(())
            },
        )?;
        found.transpose()
    }
}

/// Returns the last block up to `last` with proposals that meet all conditions. Each condition skips the blocks that lack
/// its terms for all others.
fn last_common_block(
    archive: &dyn Archive,
    conditions: &[IndexCondition],
    mut last: u64,
) -> Result<Option<(u64, u128)>, ArchiveError> {
    let (mut common, mut met) = (u128::MAX, 0);
    for terms in conditions.iter().cycle() {
        let mut found = Vec::new();
        for term in terms {
            found.extend(term.last_block(archive, last)?);
        }
        let Some(block) = found.iter().map(|(block, _)| *block).max() else {
            break;
        };
        if block < last {
            (last, common, met) = (block, u128::MAX, 0_usize);
        }
        common &= found.iter().filter(|(it, _)| *it == block).fold(0, |any, (_, bits)| any | bits);
        met = met.saturating_add(1);
        match (common, last.checked_sub(1)) {
            (0, None) => break,
            (0, Some(earlier)) => (last, common, met) = (earlier, u128::MAX, 0),
            _ if met == conditions.len() => return Ok(Some((last, common))),
            _ => {}
        }
    }
    Ok(None)
}

/// Visits the rows of the proposals below `before` that meet all conditions, newest first. There must be a condition.
pub(crate) fn scan(
    archive: &dyn Archive,
    conditions: &[IndexCondition],
    before: ProposalNo,
    visit: Visitor<'_>,
) -> Result<(), ArchiveError> {
    let mut last = Some(before.0 / BLOCK);
    while let Some((block, bits)) = last.map(|last| last_common_block(archive, conditions, last)).transpose()?.flatten()
    {
        let numbers = (0..BLOCK).rev().filter(|bit| bits & (1 << bit) != 0);
        for no in numbers.map(|bit| block.saturating_mul(BLOCK).saturating_add(bit)).filter(|no| *no < before.0) {
            let row_key = key::number(no);
            if archive.get(Table::Proposals, &row_key)?.is_some_and(|value| visit(&row_key, &value).is_break()) {
                return Ok(());
            }
        }
        last = block.checked_sub(1);
    }
    Ok(())
}

/// Returns a row of the index with only the proposals of these spaces, unless none is left.
pub(crate) fn row_within(
    archive: &dyn Archive,
    spaces: &[Option<SpaceId>],
    row_key: &[u8],
    value: &[u8],
) -> Result<Option<Vec<u8>>, ArchiveError> {
    let (block, mut seen) = (last_number(row_key, "block")?, 0);
    for space in spaces {
        seen |= ProposalBits::read(archive, (&IndexTerm::Space(space.clone()), block))?.unwrap_or_default().0;
    }
    let bits = ProposalBits::decode(value)?.0 & seen;
    Ok((bits != 0).then(|| ProposalBits(bits).encode()))
}

/// Returns the key under which [`Table::EventIndex`] has a row of events.
pub(crate) fn event_key(no: ProposalNo, row_key: &[u8]) -> Vec<u8> {
    [&key::proposal(no)[..], row_key].concat()
}
