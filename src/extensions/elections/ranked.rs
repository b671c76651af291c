//! The ballots of an election in memory. Equal ballots are merged, and each different one takes 48 bytes and a byte for each
//! candidate that it names.

use std::hash::BuildHasher as _;

use aegis_ledger::count::{OptionNo, Weight};
use hashbrown::hash_table::Entry;
use hashbrown::{DefaultHashBuilder, HashTable};

/// The ballots of an election, in the order of the file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BallotList {
    /// The candidates of all rankings, one ranking after the other.
    named: Vec<OptionNo>,
    entries: Vec<ListedRanking>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct ListedRanking {
    // A `Weight` in place of these two would add 16 bytes of padding.
    power: u128,
    heads: u64,
    ties: u64,
    unjudged: u64,
    /// The position of the first candidate in `named`.
    start: u32,
    length: u8,
    is_first_empty: bool,
}

/// The candidates that a ballot names, the best first. No candidate has two ranks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct FileRanking<'b> {
    pub(super) named: &'b [OptionNo],
    /// Bit `n` is set if the candidate at position `n` has the same rank as the next one. The candidates of a rank are sorted.
    pub(super) ties: u64,
    /// A bit for each candidate about whom the voter has no opinion.
    pub(super) unjudged: u64,
    /// Whether the voter approves nobody, and still orders some candidates. Only a `.cat` file can say this.
    pub(super) is_first_empty: bool,
}

/// Builds a [`BallotList`].
#[derive(Debug, Default)]
pub(super) struct BallotMerger {
    list: BallotList,
    /// The positions in the list, by the hashes of their rankings. Each comes with its hash, so that the table can grow
    /// without reading the rankings again.
    positions: HashTable<(u32, u32)>,
    hasher: DefaultHashBuilder,
}

impl BallotList {
    /// Returns each ranking with the number and the weight of the voters who gave it.
    pub fn iter(&self) -> impl Iterator<Item = (FileRanking<'_>, Weight)> + Clone {
        self.entries.iter().map(|entry| {
            let (heads, power) = (entry.heads, entry.power);
            (entry.ranking(&self.named), Weight { heads, power })
        })
    }

    /// Gives each candidate the number that `numbers` has at its position, or removes it. No two candidates may get the same.
    /// Returns the number of ballots that have become blank.
    pub(super) fn renumber(&mut self, numbers: &[Option<OptionNo>], has_categories: bool) -> u64 {
        let number = |option: OptionNo| numbers[usize::from(option.0)];
        let (mut blank, mut end) = (0, 0);
        self.entries.retain_mut(|entry| {
            let (start, mut next, mut ties) = (end, entry.start as usize, 0);
            for length in rank_lengths(entry.length.into(), entry.ties) {
                let rank = end;
                for at in next..next + length {
                    if let Some(option) = number(self.named[at]) {
                        self.named[end] = option;
                        end += 1;
                    }
                }
                self.named[rank..end].sort_unstable();
                ties = (rank + 1..end).fold(ties, |ties, at| ties | 1 << (at - 1 - start));
                entry.is_first_empty |= has_categories && end == start;
                next += length;
            }
            let unjudged = options_in(entry.unjudged).filter_map(number);
            entry.unjudged = unjudged.fold(0, |bits, option| bits | 1 << option.0);
            entry.start = start.try_into().expect("it has not grown");
            entry.length = (end - start).try_into().expect("it has not grown");
            entry.ties = ties;
            blank += u64::from(end == start) * entry.heads;
            end > start
        });
        self.named.truncate(end);
        blank
    }

    /// Reads "No opinion" like an empty cell.
    pub fn rank_unjudged_last(&mut self) {
        self.entries.iter_mut().for_each(|entry| entry.unjudged = 0);
    }
}

impl ListedRanking {
    fn ranking<'b>(&self, named: &'b [OptionNo]) -> FileRanking<'b> {
        FileRanking {
            named: &named[self.start as usize..][..self.length.into()],
            ties: self.ties,
            unjudged: self.unjudged,
            is_first_empty: self.is_first_empty,
        }
    }
}

impl BallotMerger {
    pub(super) fn add(&mut self, ranking: FileRanking<'_>, voters: Weight) {
        const FITS: &str = "a file has fewer candidates on its ballots than bytes";
        // The table uses both the lowest and the highest bits of a hash.
        let widened = |hash: u32| u64::from(hash) << 32 | u64::from(hash);
        let hash = (self.hasher.hash_one(ranking) >> 32) as u32;
        let BallotList { named, entries } = &mut self.list;
        let is_same = |(at, other): &(u32, u32)| *other == hash && entries[*at as usize].ranking(named) == ranking;
        let rehash = |(_, hash): &(u32, u32)| widened(*hash);
        match self.positions.entry(widened(hash), is_same, rehash) {
            Entry::Occupied(found) => {
                let entry = &mut entries[found.get().0 as usize];
                entry.heads = entry.heads.saturating_add(voters.heads);
                entry.power = entry.power.saturating_add(voters.power);
            }
            Entry::Vacant(free) => {
                free.insert((entries.len().try_into().expect(FITS), hash));
                entries.push(ListedRanking {
                    power: voters.power,
                    heads: voters.heads,
                    ties: ranking.ties,
                    unjudged: ranking.unjudged,
                    start: named.len().try_into().expect(FITS),
                    length: u8::try_from(ranking.named.len()).expect("there are at most 64 candidates"),
                    is_first_empty: ranking.is_first_empty,
                });
                named.extend_from_slice(ranking.named);
            }
        }
    }

    pub(super) fn finish(self) -> BallotList {
        self.list
    }
}

impl<'b> FileRanking<'b> {
    pub const fn named(self) -> &'b [OptionNo] {
        self.named
    }

    /// Returns the candidates of each rank that has any.
    pub fn ranks(self) -> impl Iterator<Item = &'b [OptionNo]> {
        let mut rest = self.named;
        let lengths = rank_lengths(rest.len(), self.ties);
        lengths.filter_map(move |length| rest.split_off(..length))
    }

    /// The candidates about whom the voter has no opinion.
    pub fn unjudged(self) -> impl Iterator<Item = OptionNo> {
        options_in(self.unjudged)
    }

    /// The candidates of the first rank.
    pub fn first(self) -> &'b [OptionNo] {
        let first = self.ranks().next().filter(|_| !self.is_first_empty);
        first.unwrap_or_default()
    }

    /// Returns the candidates of as many whole ranks as have at most `most` candidates together.
    pub fn best(self, most: usize) -> &'b [OptionNo] {
        let ends = self.ranks().scan(0, |end, rank| {
            *end += rank.len();
            Some(*end)
        });
        &self.named[..ends.take_while(|end| *end <= most).last().unwrap_or(0)]
    }

    /// Returns the candidates in the order in which a run-off counts them. If several candidates share a rank, the voter's
    /// choice there is unknown, so the ballot ends before that rank.
    pub fn until_overvote(self) -> &'b [OptionNo] {
        &self.named[..self.named.len().min(self.ties.trailing_zeros() as usize)]
    }

    /// Whether several candidates share a rank.
    pub const fn is_overvoted(self) -> bool {
        self.ties != 0
    }
}

/// Returns the candidates whose bits are set.
pub(super) fn options_in(mut bits: u64) -> impl Iterator<Item = OptionNo> {
    std::iter::from_fn(move || {
        let first = u8::try_from(bits.trailing_zeros()).expect("a set has 64 bits");
        bits &= bits.checked_sub(1)?;
        Some(OptionNo(first))
    })
}

/// Returns the number of candidates in each rank of a ranking.
fn rank_lengths(named: usize, ties: u64) -> impl Iterator<Item = usize> {
    let mut start = 0;
    std::iter::from_fn(move || {
        let length = (start < named).then(|| (ties >> start).trailing_ones() as usize + 1)?;
        start += length;
        Some(length)
    })
}
