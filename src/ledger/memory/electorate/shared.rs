//! Electorates that share their parts, so that another vote of the same members adds almost nothing.
//!
//! A part ends at an elector whose id has a certain hash, so a new member changes only one part. Each part is stored as
//! three columns, which change independently: ids, voting powers and delegates. A column is stored once in a space, under
//! its digest, with the number of its uses.

use std::collections::BTreeMap;

use aegis_crypto::Digest;
use serde::de::DeserializeOwned;

use super::to_usize;
use crate::tables::{
    Archive as _, ArchiveError, Change, Elector, ElectorIndex, NoPower, Table, Transaction, key, record,
};
use crate::types::{AgentId, AgentNo, Ppb, ProposalNo, SpaceId, codec};

/// The least number of electors in a part, except the last. It limits the number of parts, whatever ids people choose.
pub(super) const PART_LEN_MIN: usize = 128;
const PART_LEN_MAX: usize = 512;
/// The size of a part's entry in a proposal's row: the index after its last elector, and the digests of its columns.
const ENTRY_BYTES: usize = 4 + 3 * 32;

type Ids = Vec<(AgentNo, AgentId)>;
/// The voting power of each elector, the reason why it has none, and its credits.
type Powers = Vec<(Ppb, Option<NoPower>, u32)>;
/// The positions in the part of those who have a delegate, each with the delegate's index in the electorate. The position
/// is greater by [`IGNORED`] if the delegate is ignored.
type Delegates = BTreeMap<u32, ElectorIndex>;
const IGNORED: u32 = 1 << 16;

#[derive(serde::Serialize, serde::Deserialize)]
struct Uses(u64);

record!(Uses in PartUses, "number of uses", SharedElectorate::key(shared: &'a SharedElectorate, column: &'a Digest));

/// The row of a proposal. Its entries have a fixed size, so a search does not have to decode them all.
pub(super) struct SharedElectorate {
    space: Option<SpaceId>,
    row: Vec<u8>,
}

impl SharedElectorate {
    pub(super) fn read(tx: &Transaction<'_>, no: ProposalNo) -> Result<Option<Self>, ArchiveError> {
        let row = tx.with_changes().get(Table::SharedElectorates, &key::proposal(no))?;
        let with_space = |row| tx.space_of(no).map(|space| Self { space, row });
        row.map(with_space).transpose()
    }

    pub(super) fn store(tx: &mut Transaction<'_>, no: ProposalNo, electors: &[Elector]) -> Result<(), ArchiveError> {
        let (mut row, mut end, mut columns) = (Vec::new(), 0_u32, BTreeMap::new());
        for part in parts_of(electors) {
            end = end.saturating_add(u32::try_from(part.len()).unwrap_or(u32::MAX));
            row.extend(end.to_be_bytes());
            for column in columns_of(part) {
                let digest = Digest::of(&column);
                row.extend(digest.as_bytes());
                columns.insert(digest, column);
            }
        }
        let space = tx.space_of(no)?;
        let shared = Self { space, row };
        for (digest, added, before) in shared.uses(tx)? {
            if before == 0 {
                tx.changes.push(Change {
                    table: Table::ElectorateParts,
                    key: shared.key(&digest),
                    value: columns.remove(&digest),
                });
            }
            tx.put((&shared, &digest), &Uses(before.saturating_add(added)));
        }
        tx.changes.push(Change { table: Table::SharedElectorates, key: key::proposal(no), value: Some(shared.row) });
        Ok(())
    }

    /// Removes a proposal's electorate if it is shared, and the columns that no other one uses.
    pub(super) fn remove(tx: &mut Transaction<'_>, no: ProposalNo) -> Result<(), ArchiveError> {
        let Some(shared) = Self::read(tx, no)? else {
            return Ok(());
        };
        for (digest, removed, before) in shared.uses(tx)? {
            match before.saturating_sub(removed) {
                0 => {
                    tx.delete(Table::ElectorateParts, shared.key(&digest));
                    tx.remove::<Uses>((&shared, &digest));
                }
                left => tx.put((&shared, &digest), &Uses(left)),
            }
        }
        tx.delete(Table::SharedElectorates, key::proposal(no));
        Ok(())
    }

    /// Returns up to `count` electors, beginning with the elector at index `first`.
    pub(super) fn electors(
        &self,
        tx: &Transaction<'_>,
        first: ElectorIndex,
        count: usize,
    ) -> Result<Vec<Elector>, ArchiveError> {
        let skipped = self.entries().partition_point(|entry| end_of(entry) <= first);
        let mut inside = to_usize(first.saturating_sub(self.start_of(skipped)));
        let mut found = Vec::new();
        for entry in self.entries().iter().skip(skipped) {
            let missing = count.saturating_sub(found.len());
            if missing == 0 {
                break;
            }
            let part = self.part(tx, entry)?.into_iter();
            found.extend(part.skip(std::mem::take(&mut inside)).take(missing));
        }
        Ok(found)
    }

    /// Returns `Ok` with an agent's index, or `Err` with the index that it would have.
    pub(super) fn index_of(
        &self,
        tx: &Transaction<'_>,
        agent: &AgentId,
    ) -> Result<Result<ElectorIndex, ElectorIndex>, ArchiveError> {
        let (mut low, mut high) = (0_usize, self.entries().len());
        while let Some(entry) = self.entries().get(low.midpoint(high)).filter(|_| low < high) {
            let (middle, [ids, ..]) = (low.midpoint(high), digests_of(entry));
            let ids: Ids = self.column(tx, &ids)?;
            let index = |inside: usize| {
                let inside = ElectorIndex::try_from(inside).unwrap_or(ElectorIndex::MAX);
                self.start_of(middle).saturating_add(inside)
            };
            match ids.binary_search_by(|(_, id)| id.cmp(agent)) {
                Err(0) => high = middle,
                Err(inside) if inside == ids.len() => low = middle.saturating_add(1),
                found => return Ok(found.map(index).map_err(index)),
            }
        }
        Ok(Err(self.start_of(low)))
    }

    fn entries(&self) -> &[[u8; ENTRY_BYTES]] {
        self.row.as_chunks().0
    }

    /// Returns the index of the first elector of a part.
    fn start_of(&self, part: usize) -> ElectorIndex {
        let before = part.checked_sub(1).and_then(|it| self.entries().get(it));
        before.map_or(0, end_of)
    }

    fn key(&self, column: &Digest) -> Vec<u8> {
        [&key::of_space(self.space.as_ref())[..], column.as_bytes()].concat()
    }

    /// Returns each column with the number of its uses in this electorate, and with the stored number.
    fn uses(&self, tx: &Transaction<'_>) -> Result<Vec<(Digest, u64, u64)>, ArchiveError> {
        let mut own = BTreeMap::new();
        for digest in self.entries().iter().flat_map(digests_of) {
            let count = own.entry(digest).or_insert(0_u64);
            *count = count.saturating_add(1);
        }
        let with_stored = |(digest, own)| {
            let stored = tx.read::<Uses>((self, &digest))?;
            Ok((digest, own, stored.map_or(0, |Uses(count)| count)))
        };
        own.into_iter().map(with_stored).collect()
    }

    fn part(&self, tx: &Transaction<'_>, entry: &[u8; ENTRY_BYTES]) -> Result<Vec<Elector>, ArchiveError> {
        let [ids, powers, delegates] = digests_of(entry);
        let ids: Ids = self.column(tx, &ids)?;
        let powers: Powers = self.column(tx, &powers)?;
        let delegates: Delegates = self.column(tx, &delegates)?;
        let electors = ids.into_iter().zip(powers).zip(0..);
        let electors = electors.map(|(((agent, id), (power, zero, credits)), position)| Elector {
            agent,
            id,
            power,
            zero,
            credits,
            delegate: delegates.get(&position).copied(),
            ignored_delegate: delegates.get(&(position | IGNORED)).copied(),
        });
        Ok(electors.collect())
    }

    fn column<T: DeserializeOwned>(&self, tx: &Transaction<'_>, digest: &Digest) -> Result<T, ArchiveError> {
        let stored = tx.with_changes().get(Table::ElectorateParts, &self.key(digest))?;
        let stored =
            stored.ok_or_else(|| ArchiveError { reason: format!("the part {digest} of an electorate is missing") })?;
        Ok(codec::decode_record(&stored, "part of an electorate")?)
    }
}

fn end_of(entry: &[u8; ENTRY_BYTES]) -> ElectorIndex {
    let [a, b, c, d, ..] = *entry;
    ElectorIndex::from_be_bytes([a, b, c, d])
}

fn digests_of(entry: &[u8; ENTRY_BYTES]) -> [Digest; 3] {
    let mut digests = entry.as_rchunks().1.iter().copied().map(Digest::from_bytes);
    std::array::from_fn(|_| digests.next().unwrap_or(Digest::ZERO))
}

/// Cuts an electorate into parts of about 190 electors.
fn parts_of(electors: &[Elector]) -> impl Iterator<Item = &[Elector]> {
    let mut rest = electors;
    std::iter::from_fn(move || {
        let mut candidates = (1..=PART_LEN_MAX).zip(rest).skip(PART_LEN_MIN.saturating_sub(1));
        let end = candidates.find(|(_, elector)| can_end_part(elector));
        let len = end.map_or(rest.len().min(PART_LEN_MAX), |(len, _)| len);
        let (part, later) = rest.split_at_checked(len).filter(|_| len > 0)?;
        rest = later;
        Some(part)
    })
}

/// Returns true for one id in 64.
fn can_end_part(elector: &Elector) -> bool {
    matches!(Digest::of(elector.id.as_str()).as_bytes(), [0..4, ..])
}

fn columns_of(part: &[Elector]) -> [Vec<u8>; 3] {
    let ids: Ids = part.iter().map(|it| (it.agent, it.id.clone())).collect();
    let powers: Powers = part.iter().map(|it| (it.power, it.zero, it.credits)).collect();
    let delegate = |(position, it): (u32, &Elector)| {
        it.delegate.map(|to| (position, to)).or(it.ignored_delegate.map(|to| (position | IGNORED, to)))
    };
    let delegates: Delegates = (0..).zip(part).filter_map(delegate).collect();
    [
        codec::encode_record(&ids, codec::USUAL_BYTES),
        codec::encode_record(&powers, codec::USUAL_BYTES),
        codec::encode_record(&delegates, codec::USUAL_BYTES),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tables::{Archive, ScanOrder, Visitor};
    use crate::types::Level;

    struct NoRows;

    impl Archive for NoRows {
        fn get(&self, _: Table, _: &[u8]) -> Result<Option<Vec<u8>>, ArchiveError> {
            Ok(None)
        }

        fn scan(&self, _: Table, _: &[u8], _: Option<&[u8]>, _: ScanOrder, _: Visitor<'_>) -> Result<(), ArchiveError> {
            Ok(())
        }
    }

    fn electors(numbers: impl Iterator<Item = u32>) -> Vec<Elector> {
        let elector = |n: u32| Elector {
            agent: AgentNo(n),
            id: format!("a{n:07}").parse().unwrap(),
            power: Ppb::ONE,
            zero: n.is_multiple_of(7).then_some(NoPower::NoStake),
            credits: n % 3,
            delegate: n.is_multiple_of(50).then_some(n / 100),
            ignored_delegate: (n % 50 == 1).then_some(n / 100),
        };
        numbers.map(elector).collect()
    }

    /// Returns the tables in which the changes leave rows, once for each row.
    fn rows(tx: &Transaction<'_>) -> Vec<Table> {
        let rows = tx.changes.iter().map(|it| ((it.table, &it.key), it.value.is_some()));
        let rows = BTreeMap::from_iter(rows).into_iter();
        rows.filter(|(_, exists)| *exists).map(|((table, _), _)| table).collect()
    }

    #[test]
    fn every_index_and_id_is_found_as_in_a_list() {
        let (mut tx, no) = (Transaction::reading(&NoRows), ProposalNo(1));
        let all = electors((1..1_500).step_by(2));
        tx.put_electorate(no, &all, Level::Seven).unwrap();
        let shared = SharedElectorate::read(&tx, no).unwrap().unwrap();
        assert!(shared.entries().len() > 1);
        for probe in electors(0..1_502) {
            let expected = all.binary_search_by(|it| it.id.cmp(&probe.id));
            let found = shared.index_of(&tx, &probe.id).unwrap();
            assert_eq!(found.map(to_usize).map_err(to_usize), expected);
            if let Ok(index) = found {
                let page = Vec::from_iter(all.iter().skip(to_usize(index)).take(2).cloned());
                assert_eq!(shared.electors(&tx, index, 2).unwrap(), page);
            }
        }
        assert_eq!(shared.electors(&tx, 750, 2).unwrap(), []);
    }

    #[test]
    fn a_column_is_deleted_with_its_last_use() {
        let mut tx = Transaction::reading(&NoRows);
        let (large, small) = (electors(0..1_000), electors(0..3));
        let mut put = |no, electors: &[Elector], level| {
            tx.put_electorate(ProposalNo(no), electors, level).unwrap();
            let read = |no| tx.electorate(ProposalNo(no)).unwrap().map(|it| it.electors);
            (read(1), read(2), rows(&tx))
        };
        put(1, &large, Level::Six);
        assert!(!put(1, &large, Level::Seven).2.contains(&Table::Electorates));
        put(2, &large, Level::Seven);
        let (first, second, _) = put(1, &large[1..], Level::Seven);
        assert_eq!((first.unwrap(), second.unwrap()), (large[1..].to_vec(), large.clone()));
        assert_eq!(put(1, &small, Level::Seven).1.unwrap(), large);
        assert_eq!(put(2, &small, Level::Seven).2, [Table::Electorates; 2]);
    }

    #[test]
    fn chosen_ids_give_neither_tiny_nor_huge_parts() {
        let (ending, others): (Vec<_>, Vec<_>) = electors(0..12_000).into_iter().partition(can_end_part);
        let first_len = |electors: &[Elector]| parts_of(electors).next().unwrap().len();
        assert_eq!((first_len(&ending), first_len(&others)), (PART_LEN_MIN, PART_LEN_MAX));
    }
}
