//! The agreement between voters.

use std::collections::BTreeMap;

use serde::Serialize;

use super::bits::Bits;
use crate::types::{AgentId, Ppb, Ratio};

/// How often two voters agree on the proposals that they share: those on which both took a side.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct PairAgreement {
    /// The share of their shared proposals on which they took the same side. It is 0 if they share none, and 1 for a
    /// voter compared with itself.
    pub share: Ppb,
    /// The number of proposals on which they took the same side.
    pub same: u32,
    /// The number of proposals on which both took a side.
    pub shared: u32,
}

impl PairAgreement {
    /// Returns true if the agreement is at least `threshold`. The comparison is exact.
    pub(super) fn reaches(&self, threshold: Ratio) -> bool {
        // Voters who share no proposal have an agreement of 0.
        threshold.is_reached_by(self.same.into(), self.shared.max(1).into())
    }
}

/// The agreement between all pairs of voters in a panel, as a symmetric matrix.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Agreement {
    voters: Vec<AgentId>,
    rows: Vec<Vec<PairAgreement>>,
}

impl Agreement {
    /// Computes the agreement from the sides that each voter took.
    pub(super) fn new(voters: BTreeMap<AgentId, Sides>) -> Self {
        let (voters, sides): (Vec<_>, Vec<_>) = voters.into_iter().unzip();
        let row = |one: &Sides| sides.iter().map(|other| one.agreement_with(other)).collect();
        let mut rows: Vec<Vec<PairAgreement>> = sides.iter().map(row).collect();
        for (voter, row) in rows.iter_mut().enumerate() {
            if let Some(with_itself) = row.get_mut(voter) {
                with_itself.share = Ppb::ONE;
            }
        }
        Self { voters, rows }
    }

    /// The voters, sorted by id.
    pub fn voters(&self) -> &[AgentId] {
        &self.voters
    }

    /// The matrix: one row for each voter, with one column for each voter.
    pub fn rows(&self) -> &[Vec<PairAgreement>] {
        &self.rows
    }

    /// Returns the ids of the voters with these row numbers.
    pub(super) fn ids(&self, rows: &[usize]) -> Vec<AgentId> {
        let voters = rows.iter().filter_map(|row| self.voters.get(*row));
        voters.cloned().collect()
    }
}

/// The proposals on which a voter took a side, by their indices in the panel.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Sides {
    favour: Bits,
    against: Bits,
    either: Bits,
}

impl Sides {
    pub(super) fn new(favour: Bits, against: Bits) -> Self {
        Self { either: favour.or(&against), favour, against }
    }

    /// Keeps only the proposals in `proposals`.
    pub(super) fn only(&self, proposals: &Bits) -> Self {
        Self::new(self.favour.and(proposals), self.against.and(proposals))
    }

    fn agreement_with(&self, other: &Self) -> PairAgreement {
        let favour = self.favour.common(&other.favour);
        let same = favour.saturating_add(self.against.common(&other.against));
        let shared = self.either.common(&other.either);
        PairAgreement { share: Ppb::fraction(same.into(), shared.into()), same, shared }
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::super::fixture::{everyone, grid, history, voter};
    use super::*;

    fn accord(same: u32, shared: u32) -> PairAgreement {
        let share = Ppb::fraction(same.into(), shared.into());
        PairAgreement { share, same, shared }
    }

    #[test]
    fn abstentions_are_not_compared() {
        let history = history(&["yyn?", "ynny", "??- "]);
        let agreement = everyone(&history).agreement();
        assert_eq!(agreement.voters(), [voter(0), voter(1), voter(2)]);
        let nothing_shared = accord(0, 0);
        let with_itself = PairAgreement { share: Ppb::ONE, ..nothing_shared };
        assert_eq!(
            agreement.rows(),
            [
                [accord(3, 3), accord(2, 3), nothing_shared],
                [accord(2, 3), accord(4, 4), nothing_shared],
                [nothing_shared, nothing_shared, with_itself],
            ]
        );
    }

    #[test]
    fn thresholds_are_compared_exactly() {
        let two_thirds = Ratio::new(2, 3).unwrap();
        assert!(accord(2, 3).reaches(two_thirds));
        assert!(!accord(665, 998).reaches(two_thirds));
        assert!(!accord(0, 0).reaches(Ratio::per_mille(1)));
        assert!(accord(0, 0).reaches(Ratio::per_mille(0)));
    }

    proptest! {
        #[test]
        fn agreement_equals_a_naive_count(grid in grid(8, 80)) {
            let history = history(&grid);
            let agreement = everyone(&history).agreement();
            let votes = |id: &AgentId| grid[id.as_str()[1..].parse::<usize>().unwrap()].chars();
            let takes_side = |mark| mark == 'y' || mark == 'n';
            for (one, row) in agreement.voters().iter().zip(agreement.rows()) {
                for (other, found) in agreement.voters().iter().zip(row) {
                    let (mut same, mut shared) = (0, 0);
                    for (a, b) in votes(one).zip(votes(other)) {
                        if takes_side(a) && takes_side(b) {
                            shared += 1;
                            same += u32::from(a == b);
                        }
                    }
                    let mut expected = accord(same, shared);
                    if one == other {
                        expected.share = Ppb::ONE;
                    }
                    prop_assert_eq!(*found, expected);
                }
            }
        }
    }
}
