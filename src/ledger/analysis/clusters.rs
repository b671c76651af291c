//! Divides voters into groups that agree most.
//!
//! This is hierarchical clustering with average linkage. Each voter begins as a cluster of its own. The two clusters
//! whose members agree most on average are merged, until the wanted number is left. The averages are compared exactly,
//! by cross-multiplication of integers. Ties go to the pair with the smallest first member, then to the one with the
//! smallest second member.

use std::cmp::Reverse;
use std::num::NonZeroUsize;

use serde::Serialize;

use super::agreement::Agreement;
use crate::types::AgentId;

/// Groups of voters who agree more with each other than with others.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Clusters {
    /// The largest group comes first; groups of the same size are sorted by their smallest member. Within a group,
    /// voters who were merged early are next to each other.
    pub groups: Vec<Vec<AgentId>>,
    /// The voters who took a side too rarely to be assigned to a group, sorted by id.
    pub left_out: Vec<AgentId>,
}

impl Clusters {
    /// All voters, in an order in which a picture of the agreement matrix shows the groups as blocks.
    pub fn order(&self) -> impl Iterator<Item = &AgentId> {
        self.groups.iter().flatten().chain(&self.left_out)
    }
}

impl Agreement {
    /// Divides the voters who took a side at least `answers_min` times into `groups` groups, or into fewer if there are
    /// fewer such voters.
    pub fn clusters(&self, groups: NonZeroUsize, answers_min: u32) -> Clusters {
        // A voter shares with itself all proposals on which it took a side.
        let answers = |voter: usize| Some(self.rows().get(voter)?.get(voter)?.shared);
        let (placed, left_out): (Vec<_>, Vec<_>) =
            (0..self.voters().len()).partition(|voter| answers(*voter).is_some_and(|answers| answers >= answers_min));
        let mut linkage = Linkage::new(self, &placed);
        for _ in groups.get()..placed.len() {
            linkage.join_closest();
        }
        let clusters = linkage.clusters.into_iter().flatten();
        let mut groups: Vec<_> = clusters.map(|cluster| self.ids(&cluster.members)).collect();
        // The groups are in the order of their smallest members. A stable sort keeps that order.
        groups.sort_by_key(|group| Reverse(group.len()));
        Clusters { groups, left_out: self.ids(&left_out) }
    }
}

/// The clusters during the computation. Each has the index of its smallest member.
struct Linkage {
    clusters: Vec<Option<VoterCluster>>,
    /// For each cluster, the closest cluster with a higher index.
    closest: Vec<Option<ClusterPair>>,
}

struct VoterCluster {
    /// The members' row numbers in the matrix.
    members: Vec<usize>,
    /// For each other cluster, the sum of the agreements between all pairs of members. The entries for this cluster
    /// itself and for merged clusters are never read.
    sums: Vec<u64>,
}

/// Two clusters and their average agreement, which is `sum / pairs`.
#[derive(Clone, Copy)]
struct ClusterPair {
    between: [usize; 2],
    sum: u64,
    pairs: usize,
}

impl ClusterPair {
    fn is_closer_than(&self, other: &Self) -> bool {
        let scaled = |sum: u64, pairs: usize| u128::from(sum).saturating_mul(pairs as u128);
        scaled(self.sum, other.pairs) > scaled(other.sum, self.pairs)
    }

    fn has_any_of(&self, between: [usize; 2]) -> bool {
        self.between.iter().any(|index| between.contains(index))
    }

    /// Returns the closest link; the first one if there are several.
    fn closest(links: impl Iterator<Item = Self>) -> Option<Self> {
        links.reduce(|first, next| if next.is_closer_than(&first) { next } else { first })
    }
}

impl Linkage {
    fn new(agreement: &Agreement, placed: &[usize]) -> Self {
        let alone = |voter: &usize| {
            let row = agreement.rows().get(*voter)?;
            let shares = placed.iter().filter_map(|other| row.get(*other));
            Some(VoterCluster { members: vec![*voter], sums: shares.map(|accord| accord.share.0).collect() })
        };
        let clusters: Vec<_> = placed.iter().map(alone).collect();
        let indices = 0..clusters.len();
        Self { closest: indices.map(|index| closest_after(&clusters, index)).collect(), clusters }
    }

    fn join_closest(&mut self) {
        let links = self.closest.iter().copied().flatten();
        let Some(ClusterPair { between, .. }) = ClusterPair::closest(links) else {
            return;
        };
        self.join(between);
        // The other links stay valid. A cluster that was closer to a third one than to either of these two is not
        // closer to the merged cluster, since its average lies between theirs.
        for (index, closest) in self.closest.iter_mut().enumerate() {
            if closest.is_some_and(|link| link.has_any_of(between)) {
                *closest = closest_after(&self.clusters, index);
            }
        }
    }

    /// Merges the second cluster into the first.
    fn join(&mut self, [into, from]: [usize; 2]) {
        let Some(gone) = self.clusters.get_mut(from).and_then(Option::take) else {
            return;
        };
        // The matrix is symmetric, so `gone.sums` also contains the sums that the other clusters have for `gone`.
        for (cluster, more) in self.clusters.iter_mut().zip(&gone.sums) {
            let sums = cluster.as_mut().map(|cluster| &mut cluster.sums);
            if let Some(sum) = sums.and_then(|sums| sums.get_mut(into)) {
                *sum = sum.saturating_add(*more);
            }
        }
        if let Some(Some(cluster)) = self.clusters.get_mut(into) {
            for (sum, more) in cluster.sums.iter_mut().zip(&gone.sums) {
                *sum = sum.saturating_add(*more);
            }
            cluster.members.extend(gone.members);
        }
    }
}

fn closest_after(clusters: &[Option<VoterCluster>], index: usize) -> Option<ClusterPair> {
    let one = clusters.get(index)?.as_ref()?;
    let others = clusters.iter().zip(&one.sums).enumerate();
    let later = others.skip(index.saturating_add(1));
    ClusterPair::closest(later.filter_map(|(other, (cluster, sum))| {
        let size = cluster.as_ref()?.members.len();
        Some(ClusterPair { between: [index, other], sum: *sum, pairs: one.members.len().saturating_mul(size) })
    }))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::super::fixture::{everyone, grid, history, voter};
    use super::*;

    fn agreement(grid: &[impl AsRef<str>]) -> Agreement {
        let history = history(grid);
        everyone(&history).agreement()
    }

    fn clusters(grid: &[&str], groups: usize, answers_min: u32) -> (Vec<Vec<usize>>, Vec<usize>) {
        let groups = NonZeroUsize::new(groups).unwrap();
        let clusters = agreement(grid).clusters(groups, answers_min);
        let rows = |ids: &Vec<AgentId>| ids.iter().map(|id| id.as_str()[1..].parse().unwrap()).collect();
        (clusters.groups.iter().map(rows).collect(), rows(&clusters.left_out))
    }

    const GRID: [&str; 7] = ["yyyy", "nnnn", "nnny", "?y??", "yyyn", "nnnn", "????"];

    #[test]
    fn voters_who_agree_most_are_merged_first() {
        // Voters 1 and 5 always agree, and 2 joins them. Voters 0 and 3 always agree, and 4 joins them.
        let expected = vec![vec![0, 3, 4], vec![1, 5, 2]];
        assert_eq!(clusters(&GRID, 2, 1), (expected, vec![6]));
        let expected = vec![vec![1, 5, 2], vec![0, 4]];
        assert_eq!(clusters(&GRID, 2, 2), (expected, vec![3, 6]));
    }

    #[test]
    fn there_are_no_more_groups_than_voters() {
        let alone = vec![vec![0], vec![1], vec![2], vec![4], vec![5]];
        for groups in [5, 6, 1_000] {
            assert_eq!(clusters(&GRID, groups, 4), (alone.clone(), vec![3, 6]));
        }
        assert_eq!(clusters(&[], 1, 0), (vec![], vec![]));
        assert_eq!(clusters(&["y"], 1, 0), (vec![vec![0]], vec![]));
        assert_eq!(clusters(&["?", "?"], 1, 1), (vec![], vec![0, 1]));
    }

    #[test]
    fn order_lists_all_voters_by_group() {
        let clusters = agreement(&GRID).clusters(NonZeroUsize::new(2).unwrap(), 2);
        assert!(clusters.order().eq(&[1, 5, 2, 0, 4, 3, 6].map(voter)));
    }

    /// A naive implementation that computes all averages again before each step.
    fn naive(agreement: &Agreement, groups: usize) -> Vec<Vec<usize>> {
        let average = |one: &[usize], other: &[usize]| {
            let pairs = one.iter().flat_map(|a| other.iter().map(move |b| (*a, *b)));
            let sum: u128 = pairs.map(|(a, b)| u128::from(agreement.rows()[a][b].share.0)).sum();
            (sum, (one.len() * other.len()) as u128)
        };
        let mut clusters: Vec<Vec<usize>> = (0..agreement.voters().len()).map(|v| vec![v]).collect();
        while clusters.len() > groups {
            let mut best = ((0, 1), (0, 0));
            for b in 0..clusters.len() {
                for a in 0..b {
                    let found = average(&clusters[a], &clusters[b]);
                    let (now, then) = (found.0 * best.0.1, best.0.0 * found.1);
                    if best.1 == (0, 0) || now > then || (now == then && (a, b) < best.1) {
                        best = (found, (a, b));
                    }
                }
            }
            let joined = clusters.remove(best.1.1);
            clusters[best.1.0].extend(joined);
        }
        clusters.sort_by_key(|cluster| (Reverse(cluster.len()), cluster[0]));
        clusters
    }

    proptest! {
        #[test]
        fn clusters_equal_those_of_a_naive_computation(grid in grid(12, 8), groups in 1_usize..5) {
            let agreement = agreement(&grid);
            let found = agreement.clusters(NonZeroUsize::new(groups).unwrap(), 0);
            let expected = naive(&agreement, groups);
            let expected: Vec<_> = expected.iter().map(|rows| agreement.ids(rows)).collect();
            prop_assert_eq!(found.groups, expected);
            prop_assert!(found.left_out.is_empty());
        }
    }
}
