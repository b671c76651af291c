//! Condorcet voting with the Schulze method ("A new monotonic, clone-independent, reversal symmetric, and
//! Condorcet-consistent single-winner election method", 2011).
//!
//! The strength of a link is measured by winning votes, as in section 2.1 of the paper: the link with more support is
//! stronger, and among links with the same support the one with less opposition. For proposals that opened at level 1,
//! only the support counts ([`schulze_by_support`]).

use std::cmp::Reverse;
use std::iter;

use serde::{Deserialize, Serialize};

use super::{OptionNo, OptionSet, Weight, Winners};

/// A value for each ordered pair of options: the row is the first option, the column the second.
type Matrix<T = u128> = Vec<Vec<T>>;

/// The result of comparing all pairs of options.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Schulze {
    /// The power of the ballots that rank the row's option above the column's option.
    pub pairwise: Vec<Vec<u128>>,
    /// The support of the strongest path from the row's option to the column's option. Each link of a path leads from
    /// an option to one that it beats. The support of a link is the power that ranks the winner above the loser. A path
    /// is as strong as its weakest link.
    pub paths: Vec<Vec<u128>>,
    /// The opposition of the same paths: the power that ranks the loser of the weakest link above its winner. Absent if
    /// only the support counts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub opposition: Option<Vec<Vec<u128>>>,
    /// The options that no other option beats by a stronger path, sorted by id. Several options are a tie.
    pub winners: Vec<OptionNo>,
}

impl Schulze {
    /// Returns the first of the winners. Returns `None` if no ballot with power ranks an option.
    pub fn winner(&self) -> Option<OptionNo> {
        self.winners.first().copied()
    }

    /// Returns all options in groups of equal ones, best first. Each group has the options that no later option beats.
    pub fn order(&self) -> Vec<Vec<OptionNo>> {
        let opposition = self.opposition.as_ref();
        let paths = matrix(self.paths.len(), |from, to| Strength {
            support: at(&self.paths, from, to),
            opposition: Reverse(opposition.map_or(0, |opposition| at(opposition, from, to))),
        });
        let mut left: OptionSet = OptionNo::all(paths.len()).collect();
        let next_group = || {
            let group = unbeaten(&paths, left);
            left = left.without(group.iter().copied().collect());
            (!group.is_empty()).then_some(group)
        };
        iter::from_fn(next_group).collect()
    }
}

/// The comparison of all pairs of options, in a result that has no single winner. The matrices are those of [`Schulze`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SchulzeOrder {
    pub pairwise: Vec<Vec<u128>>,
    pub paths: Vec<Vec<u128>>,
    pub opposition: Vec<Vec<u128>>,
    /// See [`Schulze::order`].
    pub order: Vec<Vec<OptionNo>>,
}

impl From<Schulze> for SchulzeOrder {
    fn from(schulze: Schulze) -> Self {
        Self {
            order: schulze.order(),
            pairwise: schulze.pairwise,
            paths: schulze.paths,
            opposition: schulze.opposition.unwrap_or_default(),
        }
    }
}

/// The strength of a link or a path. A strength without support means that there is no path.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Strength {
    support: u128,
    opposition: Reverse<u128>,
}

impl Strength {
    const fn of_link(support: u128, opposition: u128) -> Self {
        Self { support, opposition: Reverse(opposition) }
    }
}

/// Counts rankings. Each ballot lists groups of equal options, best first. Options that a ballot does not name are
/// equal, and rank last.
pub fn schulze<R: IntoIterator<Item: AsRef<[OptionNo]>>>(
    options: usize,
    ballots: impl IntoIterator<Item = (R, Weight)>,
) -> Schulze {
    Preferences::of(options, ballots).schulze()
}

/// Like [`schulze`], but gives seats to the first options of the order.
pub fn schulze_seats<R: IntoIterator<Item: AsRef<[OptionNo]>>>(
    options: usize,
    seats: usize,
    ballots: impl IntoIterator<Item = (R, Weight)>,
) -> (SchulzeOrder, Winners) {
    Preferences::of(options, ballots).seats(seats)
}

/// Like [`schulze`], but the strength of a link depends only on its support.
pub fn schulze_by_support<R: IntoIterator<Item: AsRef<[OptionNo]>>>(
    options: usize,
    ballots: impl IntoIterator<Item = (R, Weight)>,
) -> Schulze {
    let by_support = |support, _| Strength::of_link(support, 0);
    Schulze { opposition: None, ..count(Preferences::of(options, ballots), by_support) }
}

fn count(preferences: Preferences, strength: impl Fn(u128, u128) -> Strength) -> Schulze {
    let Preferences { pairwise, ranked } = preferences;
    let options = pairwise.len();
    let paths = strongest_paths(&matrix(options, |winner, loser| {
        let (support, opposition) = (at(&pairwise, winner, loser), at(&pairwise, loser, winner));
        if support > opposition { strength(support, opposition) } else { Strength::default() }
    }));
    let winners =
        if ranked == OptionSet::EMPTY { Vec::new() } else { unbeaten(&paths, OptionNo::all(options).collect()) };
    let of_paths = |figure: fn(Strength) -> u128| matrix(options, |from, to| figure(at(&paths, from, to)));
    Schulze {
        paths: of_paths(|path| path.support),
        opposition: Some(of_paths(|path| path.opposition.0)),
        pairwise,
        winners,
    }
}

/// The sums of all ballots.
#[derive(Clone, Debug)]
pub struct Preferences {
    pairwise: Matrix,
    /// The options that a ballot with power ranks.
    ranked: OptionSet,
}

impl Preferences {
    pub fn new(options: usize) -> Self {
        Self { pairwise: matrix(options, |_, _| 0), ranked: OptionSet::EMPTY }
    }

    fn of<R: IntoIterator<Item: AsRef<[OptionNo]>>>(
        options: usize,
        ballots: impl IntoIterator<Item = (R, Weight)>,
    ) -> Self {
        let mut preferences = Self::new(options);
        for (ranking, weight) in ballots {
            preferences.add(ranking, [], weight);
        }
        preferences
    }

    /// Adds a ballot. It counts in no pair with an option that it leaves `unjudged`.
    pub fn add(
        &mut self,
        ranking: impl IntoIterator<Item: AsRef<[OptionNo]>>,
        unjudged: impl IntoIterator<Item = OptionNo>,
        weight: Weight,
    ) {
        if weight.power == 0 {
            return;
        }
        let all: OptionSet = OptionNo::all(self.pairwise.len()).collect();
        let judged = all.without(unjudged.into_iter().collect());
        let mut below = judged;
        for group in ranking {
            let group = group.as_ref();
            below = below.without(group.iter().copied().collect());
            for option in group {
                prefer(&mut self.pairwise, *option, below, weight.power);
            }
        }
        self.ranked = self.ranked.union(judged.without(below));
    }

    /// See [`schulze`].
    pub fn schulze(self) -> Schulze {
        count(self, Strength::of_link)
    }

    /// See [`schulze_seats`].
    pub fn seats(self, seats: usize) -> (SchulzeOrder, Winners) {
        let ranked = self.ranked;
        let counted = SchulzeOrder::from(self.schulze());
        let groups = counted.order.iter().map(|group| {
            let options = group.iter().copied();
            options.filter(|option| ranked.contains(*option)).collect()
        });
        let winners = Winners::of_order(groups, seats);
        (counted, winners)
    }
}

/// Adds a ballot's power to the pairs of an option with those that the ballot ranks below it.
fn prefer(pairwise: &mut Matrix, option: OptionNo, below: OptionSet, power: u128) {
    let Some(row) = pairwise.get_mut(option.index()) else {
        return;
    };
    for (other, sum) in OptionNo::all(row.len()).zip(row) {
        if below.contains(other) {
            *sum = sum.saturating_add(power);
        }
    }
}

/// The Floyd–Warshall algorithm, where the weakest link determines the strength of a path.
fn strongest_paths(links: &Matrix<Strength>) -> Matrix<Strength> {
    let options = links.len();
    (0..options).fold(links.clone(), |paths, via| {
        matrix(options, |from, to| {
            let detour = at(&paths, from, via).min(at(&paths, via, to));
            at(&paths, from, to).max(detour)
        })
    })
}

fn unbeaten(paths: &Matrix<Strength>, among: OptionSet) -> Vec<OptionNo> {
    let options = || among.options();
    let beats = |a: OptionNo, b: OptionNo| at(paths, a.index(), b.index()) > at(paths, b.index(), a.index());
    options().filter(|option| !options().any(|other| beats(other, *option))).collect()
}

/// Creates a matrix. The diagonal, which would compare options with themselves, has default values.
fn matrix<T: Default>(options: usize, cell: impl Fn(usize, usize) -> T) -> Matrix<T> {
    let indices = || OptionNo::all(options).map(OptionNo::index);
    let value = |row, column| {
        if row == column { T::default() } else { cell(row, column) }
    };
    indices().map(|row| indices().map(|column| value(row, column)).collect()).collect()
}

fn at<T: Copy + Default>(matrix: &Matrix<T>, row: usize, column: usize) -> T {
    let cell = matrix.get(row).and_then(|row| row.get(column));
    cell.copied().unwrap_or_default()
}
