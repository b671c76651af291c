//! Finds blocs: groups of voters who vote alike.
//!
//! A bloc is a maximal clique in the graph that connects voters who agree often enough. Blocs are listed with the
//! algorithm of Bron and Kerbosch, using the pivots of Tomita, Tanaka and Takahashi ("The worst-case time complexity
//! for generating all maximal cliques", 2006). A graph can have exponentially many maximal cliques, so the number of
//! steps is limited.

use super::agreement::{Agreement, PairAgreement};
use super::bits::Bits;
use crate::types::{AgentId, Ratio};

/// The maximum number of steps of a search. Each set of voters that the search tries to extend is a step, and so is
/// each member of a bloc that it finds. This limits both the time and the size of the result.
pub const STEPS_MAX: usize = 100_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("too many voters agree with each other to list their blocs: gave up after {steps} steps")]
pub struct TooDense {
    /// The number of steps after which the search stopped: [`STEPS_MAX`].
    pub steps: usize,
}

impl Agreement {
    /// Returns the largest groups of at least two voters in which every pair shares at least `shared_min` proposals and
    /// agrees on at least `threshold` of them. The largest groups come first; groups of the same size are sorted by
    /// their members. A voter can be in several groups.
    /// Fails if the search would take more than [`STEPS_MAX`] steps.
    pub fn blocs(&self, threshold: Ratio, shared_min: u32) -> Result<Vec<Vec<AgentId>>, TooDense> {
        let near = |(voter, row): (usize, &Vec<PairAgreement>)| {
            let others = row.iter().enumerate().filter(|(other, _)| *other != voter);
            let near = others.filter(|(_, accord)| accord.shared >= shared_min && accord.reaches(threshold));
            Bits::new(row.len(), near.map(|(other, _)| other))
        };
        let mut search = BlocSearch {
            near: self.rows().iter().enumerate().map(near).collect(),
            steps_left: STEPS_MAX,
            found: Vec::new(),
        };
        let voters = self.voters().len();
        let (all, none) = (Bits::new(voters, 0..voters), Bits::new(voters, []));
        search.extend(&mut Vec::new(), all, none)?;
        let mut blocs = search.found;
        blocs.iter_mut().for_each(|bloc| bloc.sort_unstable());
        blocs.sort_unstable_by(|a, b| b.len().cmp(&a.len()).then_with(|| a.cmp(b)));
        Ok(blocs.iter().map(|bloc| self.ids(bloc)).collect())
    }
}

struct BlocSearch {
    /// For each voter, the voters who agree with it often enough.
    near: Vec<Bits>,
    steps_left: usize,
    found: Vec<Vec<usize>>,
}

impl BlocSearch {
    /// Finds the maximal cliques that contain `clique`, other voters only from `open`, and no voter from `done`. Both
    /// sets contain only neighbours of the whole clique. The recursion is as deep as the largest clique has members.
    fn extend(&mut self, clique: &mut Vec<usize>, mut open: Bits, mut done: Bits) -> Result<(), TooDense> {
        self.count_steps(1)?;
        let Some(pivot) = self.pivot(&open, &done) else {
            if clique.len() > 1 {
                self.count_steps(clique.len())?;
                self.found.push(clique.clone());
            }
            return Ok(());
        };
        // Each maximal clique contains the pivot or a voter who is not its neighbour.
        for voter in open.without(pivot).iter() {
            let near = self.near.get(voter).expect("there is a row for each voter");
            let (still_open, still_done) = (open.and(near), done.and(near));
            clique.push(voter);
            self.extend(clique, still_open, still_done)?;
            clique.pop();
            open.remove(voter);
            done.insert(voter);
        }
        Ok(())
    }

    fn count_steps(&mut self, steps: usize) -> Result<(), TooDense> {
        let left = self.steps_left.checked_sub(steps);
        self.steps_left = left.ok_or(TooDense { steps: STEPS_MAX })?;
        Ok(())
    }

    /// Returns the neighbours of the voter that leaves the fewest branches. Returns `None` if no voters are left, which
    /// means that the clique is maximal.
    fn pivot(&self, open: &Bits, done: &Bits) -> Option<&Bits> {
        let voters = open.or(done);
        let near = voters.iter().filter_map(|voter| self.near.get(voter));
        near.max_by_key(|near| near.common(open))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::super::fixture::{everyone, grid, history, opponents, voter};
    use super::*;

    const NINE_TENTHS: Ratio = Ratio::per_mille(900);

    fn agreement(grid: &[impl AsRef<str>]) -> Agreement {
        let history = history(grid);
        everyone(&history).agreement()
    }

    fn blocs(grid: &[&str], shared_min: u32) -> Vec<Vec<AgentId>> {
        agreement(grid).blocs(NINE_TENTHS, shared_min).unwrap()
    }

    #[test]
    fn blocs_are_sorted_by_size_and_have_two_or_more_voters() {
        let grid = ["yyy", "nnn", "yyy", "nnn", "yyy", "nyn", "???"];
        let expected = [vec![0, 2, 4], vec![1, 3]];
        let expected = expected.map(|bloc| bloc.into_iter().map(voter).collect::<Vec<_>>());
        assert_eq!(blocs(&grid, 1), expected);
        assert_eq!(blocs(&grid, 3), expected);
        assert!(blocs(&grid, 4).is_empty());
        assert!(blocs(&[], 0).is_empty());
        assert!(blocs(&["yyy"], 0).is_empty());
    }

    #[test]
    fn a_voter_can_be_in_several_blocs() {
        // The first and the last voter share one proposal, on which they disagree.
        let expected = [[voter(0), voter(1)], [voter(1), voter(2)]];
        assert_eq!(blocs(&["yy ?y", "yyyy?", " ?yyn"], 2), expected);
    }

    #[test]
    fn all_voters_can_be_one_bloc() {
        let rows = vec!["y"; crate::analysis::VOTERS_MAX];
        let found = agreement(&rows).blocs(NINE_TENTHS, 1).unwrap();
        assert_eq!(found, [(0..rows.len()).map(voter).collect::<Vec<_>>()]);
    }

    #[test]
    fn a_search_stops_after_the_maximum_number_of_steps() {
        let found = agreement(&opponents(12)).blocs(NINE_TENTHS, 1).unwrap();
        assert_eq!(found.len(), 1 << 12);
        let steps = STEPS_MAX;
        let found = agreement(&opponents(13)).blocs(NINE_TENTHS, 1);
        assert_eq!(found, Err(TooDense { steps }));
    }

    proptest! {
        #[test]
        fn blocs_equal_those_of_a_naive_search(
            grid in grid(10, 6),
            tenths in 0_u64..=10,
            shared_min in 0_u32..4,
        ) {
            let agreement = agreement(&grid);
            let threshold = Ratio::new(tenths, 10).unwrap();
            let voters = agreement.voters().len();
            let near = |a: usize, b: usize| {
                let accord = agreement.rows()[a][b];
                accord.shared >= shared_min && accord.share >= threshold.ppb()
            };
            let members = |set: u32| (0..voters).filter(move |voter| set >> voter & 1 == 1);
            let is_clique = |set: &u32| members(*set).all(|a| members(*set).all(|b| a == b || near(a, b)));
            let cliques: Vec<u32> = (0..1 << voters).filter(is_clique).collect();
            let is_maximal = |set: &&u32| !cliques.iter().any(|other| other != *set && other & *set == **set);
            let mut expected: Vec<Vec<AgentId>> = cliques
                .iter()
                .filter(is_maximal)
                .map(|set| members(*set).map(|voter| agreement.voters()[voter].clone()).collect())
                .filter(|bloc: &Vec<_>| bloc.len() > 1)
                .collect();
            expected.sort_by_key(|bloc| (std::cmp::Reverse(bloc.len()), bloc.clone()));
            prop_assert_eq!(agreement.blocs(threshold, shared_min), Ok(expected));
        }
    }
}
