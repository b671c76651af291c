//! The votes and the certificates of the last minutes.

use aegis_answers::node::Activity;
use aegis_language::{Text, t};

pub(super) const HEIGHT: u64 = 40;

pub(super) struct ActivityChart {
    pub(super) label: Text,
    /// The height of the bar of each interval.
    pub(super) bars: Vec<u64>,
}

impl ActivityChart {
    pub(super) fn both(activity: &Activity, has_committee: bool) -> [Self; 2] {
        let decisions = if has_committee { t!("cluster-certificates") } else { t!("decisions-decisions") };
        [Self::new(&t!("count-votes"), &activity.votes), Self::new(&decisions, &activity.decisions)]
    }

    fn new(name: &Text, counts: &[u64]) -> Self {
        let highest = counts.iter().copied().max().unwrap_or(0).max(1);
        Self {
            label: t!("language-labelled", label = name, value = counts.iter().sum::<u64>()),
            bars: counts.iter().map(|count| (count * HEIGHT).div_ceil(highest)).collect(),
        }
    }
}
