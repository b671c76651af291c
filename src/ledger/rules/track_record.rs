//! An agent's record of right and wrong answers, and the voting power that follows from it.
//!
//! The power is the square of the margin by which the agent beats a coin, relative to that of a new agent. ADR 78 compares
//! this rule with others.

use serde::{Deserialize, Serialize};

use crate::types::{Ppb, ProposalNo};

/// A record has the answers to this many proposals at most.
const ANSWERS_MAX: usize = 100;
/// The share of its weight that an answer keeps with each later one.
const KEPT: Ppb = Ppb(980_000_000);
/// Every agent begins as if it had given these answers.
const ASSUMED_RIGHT: u64 = 4_500_000_000;
const ASSUMED_WRONG: u64 = 1_500_000_000;
const MARGIN_MIN: Ppb = Ppb(30_000_000);

/// An agent's latest answers whose truth is known.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TrackRecord {
    /// Whether each answer was right, sorted by proposal.
    answers: Vec<(ProposalNo, bool)>,
}

impl TrackRecord {
    /// No record gives more power than this.
    pub(crate) const POWER_MAX: Ppb = Ppb::whole(4);

    /// Adds or corrects the answer to a proposal. `None` removes it.
    pub(crate) fn set(&mut self, proposal: ProposalNo, is_right: Option<bool>) {
        self.answers.retain(|(no, _)| *no != proposal);
        if let Some(is_right) = is_right {
            self.answers.insert(self.answers.partition_point(|(no, _)| *no < proposal), (proposal, is_right));
        }
        self.answers.drain(..self.answers.len().saturating_sub(ANSWERS_MAX));
    }

    pub const fn is_empty(&self) -> bool {
        self.answers.is_empty()
    }

    /// Returns the numbers of right and of wrong answers.
    pub fn right_and_wrong(&self) -> (u32, u32) {
        let count = |wanted| self.answers.iter().filter(|(_, is_right)| *is_right == wanted).count();
        [true, false].map(|wanted| u32::try_from(count(wanted)).unwrap_or(u32::MAX)).into()
    }

    /// Returns the voting power. It is 1 for an empty record, and never 0.
    pub fn power(&self) -> Ppb {
        let faded = |wanted: bool| {
            self.answers.iter().fold(0_u64, |sum, (_, is_right)| {
                Ppb(sum).times(KEPT).0.saturating_add(if *is_right == wanted { Ppb::ONE.0 } else { 0 })
            })
        };
        let (right, wrong) = (faded(true).saturating_add(ASSUMED_RIGHT), faded(false).saturating_add(ASSUMED_WRONG));
        let margin = Ppb::fraction(right.saturating_sub(wrong).into(), right.saturating_add(wrong).into());
        let relative = Ppb(margin.max(MARGIN_MIN).0.saturating_mul(2));
        relative.times(relative)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn record(answers: impl IntoIterator<Item = bool>) -> TrackRecord {
        let mut record = TrackRecord::default();
        for (no, is_right) in (1..).zip(answers) {
            record.set(ProposalNo(no), Some(is_right));
        }
        record
    }

    #[test]
    fn the_power_is_that_of_the_manual() {
        assert_eq!(record([]).power(), Ppb::ONE);
        // (2 × 4/7)² and (2 × 2/7)², with the margin truncated to nine decimals.
        assert_eq!(record([true]).power(), Ppb(1_306_122_447));
        assert_eq!(record([false]).power(), Ppb(326_530_610));
        assert_eq!(record([false; 500]).power(), Ppb(3_600_000));
        assert!(record([true; 500]).power() < TrackRecord::POWER_MAX);
    }

    #[test]
    fn a_right_answer_never_gives_less_power_than_a_wrong_one() {
        let of_bits = |bits: u32| record((0..10).map(|at| bits >> at & 1 == 1)).power();
        for (bits, at) in (0..1 << 10).flat_map(|bits| (0..10).map(move |at| (bits, at))) {
            assert!(of_bits(bits | 1 << at) >= of_bits(bits) && of_bits(bits) > Ppb(0));
        }
    }

    #[test]
    fn the_order_of_confirmations_and_corrections_does_not_matter() {
        let mut corrected = TrackRecord::default();
        for (no, is_right) in [(3, Some(false)), (4, Some(true)), (1, Some(true)), (2, Some(false)), (3, Some(true))] {
            corrected.set(ProposalNo(no), is_right);
        }
        corrected.set(ProposalNo(4), None);
        assert_eq!(corrected, record([true, false, true]));
    }

    #[test]
    fn only_the_latest_answers_are_kept() {
        assert_eq!(record((0..150).map(|no| no >= 51)).right_and_wrong(), (99, 1));
    }
}
