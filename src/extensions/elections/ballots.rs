//! Collects the ballots of a file, with the same rules for all formats.

use std::collections::BTreeSet;

use aegis_ledger::count::{OPTIONS_MAX, OptionNo, Weight};

use super::amount::ONE_PPB;
use super::fault::FileFault;
use super::names::{ids, numbered_names};
use super::ranked::{BallotMerger, FileRanking, options_in};
use super::{Candidate, Election, FileReading, FileRemarks, ReadOptions};

/// The ballots while a file is read. Candidates have their positions in the file.
#[derive(Debug, Default)]
pub(super) struct Ballots {
    merger: BallotMerger,
    skipped_ranks_max: Option<usize>,
    pub(super) remarks: FileRemarks,
    /// Whether the ranks are categories, as in a `.cat` file. An empty one is then no mistake.
    pub(super) has_categories: bool,
    /// Whether all voters can have chosen the same candidate, so that the file names no other.
    pub(super) allows_one: bool,
    /// The candidates that the election leaves out.
    pub(super) withdrawn: BTreeSet<OptionNo>,
    /// The names of the candidates that the file calls by their numbers.
    given_names: Vec<String>,
}

/// The candidates that a voter has marked for one rank.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct MarkedRank {
    /// A bit for each candidate.
    marks: u64,
    is_repeated: bool,
}

impl MarkedRank {
    pub(super) const fn mark(&mut self, option: OptionNo) {
        self.join(Self { marks: 1 << option.0, is_repeated: false });
    }

    const fn join(&mut self, other: Self) {
        self.is_repeated |= other.is_repeated || self.marks & other.marks != 0;
        self.marks |= other.marks;
    }

    pub(super) const fn len(self) -> usize {
        self.marks.count_ones() as usize
    }

    pub(super) const fn is_empty(self) -> bool {
        self.marks == 0
    }
}

impl From<OptionNo> for MarkedRank {
    fn from(option: OptionNo) -> Self {
        let mut rank = Self::default();
        rank.mark(option);
        rank
    }
}

impl<M: Into<Self>> FromIterator<M> for MarkedRank {
    fn from_iter<I: IntoIterator<Item = M>>(marks: I) -> Self {
        let mut rank = Self::default();
        marks.into_iter().for_each(|mark| rank.join(mark.into()));
        rank
    }
}

impl Ballots {
    pub(super) fn new(options: &ReadOptions) -> Self {
        Self { skipped_ranks_max: options.skipped_ranks_max, given_names: options.names.clone(), ..Self::default() }
    }

    /// Counts the empty rows between the others of a table.
    pub(super) fn add_empty_rows(&mut self, rows: u64) {
        self.remarks.blank += rows;
        if rows > 0 {
            let remark = format!("Empty rows that count as blank ballots: {rows}.");
            self.remarks.file.push(remark);
        }
    }

    /// Adds a ballot that these voters gave.
    ///
    /// If a rank is left out, the next one takes its place. If a candidate is named more than once, the best rank counts.
    /// There is a remark for both.
    pub(super) fn cast(&mut self, voters: Weight, ranks: &[MarkedRank]) {
        self.cast_judged(voters, ranks, MarkedRank::default());
    }

    /// Like [`Self::cast`], for voters who have no opinion about some candidates.
    pub(super) fn cast_judged(&mut self, voters: Weight, ranks: &[MarkedRank], unjudged: MarkedRank) {
        if voters == Weight::default() {
            return;
        }
        let ranks = if self.has_categories { ranks } else { self.until_long_gap(voters, ranks) };
        let mut named = [OptionNo(0); OPTIONS_MAX];
        let (mut seen, mut length, mut ties) = (MarkedRank::default(), 0, 0);
        for rank in ranks {
            let (new, start) = (rank.marks & !seen.marks, length);
            seen.join(*rank);
            for option in options_in(new) {
                if length > start {
                    ties |= 1 << (length - 1);
                }
                named[length] = option;
                length += 1;
            }
        }
        if seen.is_empty() {
            self.remarks.blank += voters.heads;
            return;
        }
        self.remarks.repeated += u64::from(seen.is_repeated) * voters.heads;
        let ranking = FileRanking {
            named: &named[..length],
            ties,
            unjudged: unjudged.marks,
            is_first_empty: self.has_categories && ranks[0].is_empty(),
        };
        self.merger.add(ranking, voters);
    }

    /// Returns the ranks before the first gap that is too long, and notes the other gaps.
    fn until_long_gap<'r>(&mut self, voters: Weight, ranks: &'r [MarkedRank]) -> &'r [MarkedRank] {
        let (mut gap, mut longest) = (0, 0);
        for (at, rank) in ranks.iter().enumerate() {
            if rank.is_empty() {
                gap += 1;
            } else if self.skipped_ranks_max.is_some_and(|most| gap > most) {
                self.remarks.ended_at_gap += voters.heads;
                return &ranks[..at];
            } else {
                (gap, longest) = (0, longest.max(gap));
            }
        }
        self.remarks.skipped += u64::from(longest > 0) * voters.heads;
        if longest > 1 && self.skipped_ranks_max.is_none() {
            self.remarks.skipped_twice += voters.heads;
        }
        ranks
    }

    /// Builds the election. There must be at most [`OPTIONS_MAX`] names, all different.
    pub(super) fn into_election(mut self, title: Option<String>, names: Vec<String>) -> Result<Election, FileFault> {
        let names = numbered_names(names, &self.given_names)?;
        if !(self.allows_one && names.len() == 1) {
            check_candidates(names.len())?;
        }
        let mut numbers = vec![None; names.len()];
        let (withdrawn, standing): (Vec<_>, Vec<_>) =
            (0..).map(OptionNo).zip(names).partition(|(in_file, _)| self.withdrawn.contains(in_file));
        let withdrawn = withdrawn.iter();
        let withdrawn = withdrawn.map(|(_, name)| format!("{name} has withdrawn and is not counted."));
        self.remarks.file.extend(withdrawn);
        let (in_file, names): (Vec<_>, Vec<_>) = standing.into_iter().unzip();
        if !self.withdrawn.is_empty() {
            check_candidates(names.len())?;
        }
        let mut known = BTreeSet::new();
        if let Some(name) = names.iter().find(|name| !known.insert(name.as_str())) {
            return Err(FileFault::SameName { name: name.clone() });
        }
        let mut order: Vec<_> = ids(&names).into_iter().zip(names).zip(in_file).collect();
        order.sort_unstable();
        for (number, (_, in_file)) in (0..).zip(&order) {
            numbers[usize::from(in_file.0)] = Some(OptionNo(number));
        }
        let mut ballots = self.merger.finish();
        if ballots.iter().next().is_none() && self.remarks.blank == 0 {
            return Err(FileFault::NoBallots);
        }
        self.remarks.blank += ballots.renumber(&numbers, self.has_categories);
        let candidates = order.into_iter().map(|((id, name), _)| Candidate { id, name });
        Ok(Election {
            title,
            candidates: candidates.collect(),
            ballots,
            has_categories: self.has_categories,
            seats: None,
            budget: None,
            reading: FileReading::default(),
            remarks: self.remarks,
        })
    }
}

pub(super) fn check_candidates(found: usize) -> Result<(), FileFault> {
    if (2..=OPTIONS_MAX).contains(&found) {
        return Ok(());
    }
    Err(FileFault::Candidates { found })
}

/// The weight of `count` voters with one vote each.
pub(super) fn unweighted(count: u64) -> Weight {
    Weight { heads: count, power: u128::from(count) * ONE_PPB }
}
