//! Selects the voters who are compared with each other.
//!
//! The cost of comparing all pairs grows with the square of the number of voters. A [`Panel`] therefore has a limited
//! size: it contains all voters if they are few, and otherwise a [`Sample`].

use std::collections::BTreeMap;

use serde::Serialize;

use super::agreement::{Agreement, Sides};
use super::bits::Bits;
use super::blocs::TooDense;
use super::figures::count;
use super::history::{History, Side, VoterHistory};
use crate::types::{AgentId, ProposalNo, Ratio};

/// The maximum number of voters in a panel.
pub const VOTERS_MAX: usize = 1_000;

/// The criteria by which the voters of a panel are selected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PanelCriteria {
    /// The minimum number of votes that a voter must have cast.
    pub answers_min: u32,
    /// The maximum number of voters to select; at most [`VOTERS_MAX`].
    pub voters_max: usize,
    /// The seed of the random selection. It is used only if there are more than `voters_max` voters.
    pub seed: u32,
}

/// Describes the simple random sample that a panel contains.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Sample {
    /// The number of voters who voted often enough.
    pub voters: u64,
    /// The number of voters in the sample.
    pub compared: u64,
    /// The seed of the random selection.
    pub seed: u32,
}

/// The proposals on which a voter took a side, by their indices in the panel.
#[derive(Default)]
pub(crate) struct SidesTaken {
    pub(crate) favour: Vec<usize>,
    pub(crate) against: Vec<usize>,
}

impl SidesTaken {
    fn sides(self, places: usize) -> Sides {
        Sides::new(Bits::new(places, self.favour), Bits::new(places, self.against))
    }
}

/// Voters to compare with each other, and the sides that they took.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Panel {
    /// The compared proposals. `Sides` has one bit for each, in this order.
    pub(super) proposals: Vec<ProposalNo>,
    /// The voters. The voters of a sample are in the random order in which they were drawn.
    pub(super) voters: Vec<(AgentId, Sides)>,
    /// Set if the panel is a sample. `None` if it contains everybody who voted often enough.
    pub sample: Option<Sample>,
}

impl Panel {
    /// Creates a panel from `voters`, in the order in which they were drawn. `among` is the number of voters from whom
    /// they were drawn.
    pub(crate) fn drawn(
        proposals: Vec<ProposalNo>,
        voters: impl Iterator<Item = (AgentId, SidesTaken)>,
        among: usize,
        seed: u32,
    ) -> Self {
        let places = proposals.len();
        let voters: Vec<_> = voters.map(|(id, taken)| (id, taken.sides(places))).collect();
        let sample = Sample { voters: u64::try_from(among).unwrap_or(u64::MAX), compared: count(voters.iter()), seed };
        Self { proposals, voters, sample: Some(sample).filter(|sample| sample.compared < sample.voters) }
    }

    /// Computes the agreement between the voters.
    pub fn agreement(&self) -> Agreement {
        self.agreement_on(|_| true)
    }

    /// Computes the agreement on the proposals for which `counts` returns true.
    pub(super) fn agreement_on(&self, counts: impl Fn(ProposalNo) -> bool) -> Agreement {
        let places = self.proposals.iter().zip(0..);
        let counted = places.filter(|(proposal, _)| counts(**proposal));
        let counted = Bits::new(self.proposals.len(), counted.map(|(_, index)| index));
        let voters = self.voters.iter().map(|(id, sides)| (id.clone(), sides.only(&counted)));
        Agreement::new(voters.collect())
    }

    /// Returns the [blocs](Agreement::blocs) among the voters of the panel. If a sample has too many blocs to list,
    /// half of its voters are dropped, repeatedly if necessary.
    /// Fails if there are too many blocs and the panel is not a sample.
    pub fn blocs(&mut self, threshold: Ratio, shared_min: u32) -> Result<Vec<Vec<AgentId>>, TooDense> {
        loop {
            let found = self.agreement().blocs(threshold, shared_min);
            match &mut self.sample {
                Some(sample) if found.is_err() => {
                    self.voters.truncate(self.voters.len() / 2);
                    sample.compared = count(self.voters.iter());
                }
                _ => return found,
            }
        }
    }
}

impl History {
    /// Returns a panel of all electors who voted often enough, or `None` if they are too many.
    pub fn panel(&self, draw: &PanelCriteria) -> Option<Panel> {
        let proposals: Vec<ProposalNo> = self.calls.keys().copied().collect();
        let places: BTreeMap<ProposalNo, usize> = proposals.iter().copied().zip(0..).collect();
        let sides = |voter: &VoterHistory| {
            let on = |side| {
                let taken = voter.answers.iter().filter(|(_, given)| given.side == side);
                let found = taken.filter_map(|(proposal, _)| places.get(proposal).copied());
                found.collect()
            };
            let (favour, against) = (on(Side::For), on(Side::Against));
            SidesTaken { favour, against }.sides(places.len())
        };
        let answers_min = draw.answers_min as usize;
        let voters = self.voters.iter().filter(|(_, voter)| voter.answers.len() >= answers_min);
        let voters = voters.take(draw.voters_max.saturating_add(1)).map(|(id, voter)| (id.clone(), sides(voter)));
        let voters: Vec<_> = voters.collect();
        (voters.len() <= draw.voters_max).then_some(Panel { proposals, voters, sample: None })
    }
}

#[cfg(test)]
mod tests {
    use super::super::fixture::{everyone, history, opponents, voter};
    use super::*;

    #[test]
    fn a_panel_contains_all_voters_who_voted_often_enough() {
        let history = history(&["yn?", "-- ", "y--", "?? "]);
        let panel = |answers_min, voters_max| {
            let draw = PanelCriteria { answers_min, voters_max, seed: 0 };
            let voters = history.panel(&draw)?.voters.into_iter();
            Some(voters.map(|(id, _)| id).collect::<Vec<_>>())
        };
        assert_eq!(panel(0, 4), Some([0, 1, 2, 3].map(voter).into()));
        assert_eq!(panel(0, 3), None);
        assert_eq!(panel(1, 3), Some([0, 2, 3].map(voter).into()));
        assert_eq!(panel(2, 3), Some([0, 3].map(voter).into()));
        assert_eq!(panel(4, 0), Some(vec![]));
    }

    #[test]
    fn a_sample_shrinks_until_its_blocs_can_be_listed() {
        let mut panel = everyone(&history(&opponents(13)));
        assert!(panel.blocs(Ratio::per_mille(900), 1).is_err());
        panel.sample = Some(Sample { voters: 100, compared: 26, seed: 0 });
        let found = panel.blocs(Ratio::per_mille(900), 1).unwrap();
        // Of the 26 voters, 13 are left: six pairs of opponents, and one voter alone. Choosing one voter from each pair
        // gives a bloc.
        assert_eq!(found.len(), 1 << 6);
        assert_eq!(panel.sample.map(|sample| sample.compared), Some(13));
    }
}
