//! The safeguards keep a few voters from deciding for the group, whichever period, method and settings the author chooses.
//!
//! They hold for votes that open at level 9 or later. A proposal is *backed* if more than a third of the electors support
//! it. One that is not backed gets no shortcut: it needs the *fair time*, it cannot win by a method that outweighs more
//! opponents, and it waits for its appeal window. From level 10 on, the [electors have rights](crate::ElectorRights)
//! too. SECURITY.md states the promise that follows.

use crate::rules::Policy;

const DAY_MS: u64 = 86_400_000;

pub(crate) fn round_ms(period_s: u64, rounds: u32) -> u64 {
    period_s.saturating_mul(1_000).checked_div(rounds.into()).unwrap_or(0)
}

/// The support that a vote needs besides its threshold and its quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SupportRule {
    /// The number of supporters who back the proposal.
    pub supporters: u64,
    /// Whether only those count who have voted themselves. This holds for a change of the cluster.
    pub own_ballots: bool,
    /// Whether the round or its hold is shorter than the fair time. Missing ballots must then be unable to matter.
    pub is_short: bool,
    /// Whether the author has chosen the method or options. Opponents must then not outnumber the supporters.
    pub has_authors_method: bool,
    /// Whether the author's method also fails with as many opponents as supporters.
    pub needs_lead: bool,
    /// Whether the supporters must back the proposal and outnumber the electors whom a setting leaves out, if there are any.
    pub outnumbers_left_out: bool,
    /// Whether the ballot of a suspension's target cannot reject the proposal if it is backed.
    pub overrules_target: bool,
}

impl Policy {
    /// Returns the time that electors need to answer in one round.
    pub fn fair_time_ms(&self, changes_cluster: bool) -> u64 {
        let round_ms = round_ms(self.voting_period_s, self.max_rounds);
        if changes_cluster { round_ms } else { round_ms.min(DAY_MS) }
    }

    /// Returns true if an elector who is away for an hour can neither vote nor appeal.
    pub const fn has_only_short_votes(&self) -> bool {
        self.voting_period_s < 3_600 && self.appeal_window_s == 0
    }
}

/// Returns the least number that is more than a third of `all`.
pub(crate) const fn more_than_a_third(all: u64) -> u64 {
    (all / 3).saturating_add(1)
}
