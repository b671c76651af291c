//! Collects the ballots of a file, with the same rules for all formats.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use aegis_ledger::count::{OPTIONS_MAX, OptionNo, Weight};

use super::amount::ONE_PPB;
use super::fault::FileFault;
use super::names::ids;
use super::{Candidate, Election, FileRemarks, RankedBallots};

/// The ballots while a file is read. Candidates have their positions in the file.
#[derive(Debug, Default)]
pub(super) struct Ballots {
    pub(super) counts: HashMap<Vec<Vec<OptionNo>>, Weight>,
    pub(super) remarks: FileRemarks,
    /// Whether an empty first rank means that the voter approves nobody, as in a `.cat` file.
    pub(super) has_categories: bool,
}

impl Ballots {
    /// Begins the ballots of a table that has this many empty rows between the others.
    pub(super) fn with_empty_rows(rows: u64) -> Self {
        let mut ballots = Self::default();
        ballots.remarks.blank = rows;
        if rows > 0 {
            ballots
                .remarks
                .file
                .push(format!("Empty rows that count as blank ballots: {rows}."));
        }
        ballots
    }

    /// Adds a ballot that these voters gave.
    ///
    /// If a rank is left out, the next one takes its place. If a candidate is named more than once, the best rank counts.
    /// There is a remark for both.
    pub(super) fn cast(&mut self, voters: Weight, ranks: Vec<Vec<OptionNo>>) {
        if voters.heads == 0 {
            return;
        }
        let mut seen = 0_u64;
        let (mut kept, mut is_repeated) = (Vec::with_capacity(ranks.len()), false);
        for mut rank in ranks {
            rank.retain(|OptionNo(place)| {
                let bit = 1_u64.checked_shl(u32::from(*place)).unwrap_or(0);
                let is_new = seen & bit == 0;
                seen |= bit;
                is_repeated |= !is_new;
                is_new
            });
            rank.sort_unstable();
            kept.push(rank);
        }
        let remarks = &mut self.remarks;
        if seen == 0 {
            remarks.blank = remarks.blank.saturating_add(voters.heads);
            return;
        }
        while kept.last().is_some_and(Vec::is_empty) {
            kept.pop();
        }
        let first = usize::from(self.has_categories);
        if !self.has_categories && !is_repeated && kept.iter().any(Vec::is_empty) {
            remarks.skipped = remarks.skipped.saturating_add(voters.heads);
        }
        if is_repeated {
            remarks.repeated = remarks.repeated.saturating_add(voters.heads);
        }
        let mut place = 0;
        kept.retain(|rank| {
            place += 1;
            place <= first || !rank.is_empty()
        });
        add(self.counts.entry(kept).or_default(), voters);
    }

    /// Builds the election. There must be 2 to [`OPTIONS_MAX`] names, all different.
    pub(super) fn into_election(
        self,
        title: Option<String>,
        names: Vec<String>,
    ) -> Result<Election, FileFault> {
        check_candidates(names.len())?;
        let mut known = BTreeSet::new();
        if let Some(name) = names.iter().find(|name| !known.insert(name.as_str())) {
            return Err(FileFault::SameName { name: name.clone() });
        }
        let mut order: Vec<_> = (0_u8..)
            .zip(ids(&names))
            .map(|(place, id)| (id, place))
            .collect();
        order.sort_unstable();
        let places: BTreeMap<OptionNo, OptionNo> = (0..)
            .zip(&order)
            .map(|(place, (_, in_file))| (OptionNo(*in_file), OptionNo(place)))
            .collect();
        let candidates = order.into_iter().filter_map(|(id, in_file)| {
            let name = names.get(usize::from(in_file))?.clone();
            Some(Candidate { id, name })
        });
        let ballots = self.counts.into_iter().map(|(mut ranks, voters)| {
            for rank in &mut ranks {
                for option in rank.iter_mut() {
                    *option = places.get(option).copied().unwrap_or(*option);
                }
                rank.sort_unstable();
            }
            RankedBallots {
                count: voters.heads,
                power_ppb: voters.power,
                ranks,
            }
        });
        let mut ballots: Vec<_> = ballots.collect();
        ballots.sort_unstable_by(|a, b| b.count.cmp(&a.count).then_with(|| a.ranks.cmp(&b.ranks)));
        if ballots.is_empty() && self.remarks.blank == 0 {
            return Err(FileFault::NoBallots);
        }
        Ok(Election {
            title,
            candidates: candidates.collect(),
            ballots,
            budget: None,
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
    Weight {
        heads: count,
        power: u128::from(count) * ONE_PPB,
    }
}

pub(super) const fn add(sum: &mut Weight, weight: Weight) {
    sum.heads = sum.heads.saturating_add(weight.heads);
    sum.power = sum.power.saturating_add(weight.power);
}
