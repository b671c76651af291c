//! Key figures about the cluster's voters.

use serde::Serialize;

use super::figures::{count, mean};
use crate::rules::Policy;
use crate::types::Ppb;

/// Totals since the cluster began.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct ClusterTotals {
    /// Registered agents.
    pub agents: u64,
    /// Submitted proposals.
    pub proposals: u64,
    /// Accepted ballots.
    pub ballots: u64,
}

/// The reputations of the agents that can vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Reputation {
    pub average: Ppb,
    pub minimum: Ppb,
    pub maximum: Ppb,
    /// The number of agents with a reputation below 0.5.
    pub low: u64,
    /// The number of agents with a reputation above 0.8.
    pub high: u64,
}

/// Key figures about the cluster's voters.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Health {
    pub totals: ClusterTotals,
    /// The number of agents that can vote.
    pub active: u64,
    /// The reputations of the agents that can vote. `None` if no agent can vote.
    pub reputation: Option<Reputation>,
    /// How many of the `n` agents that can vote can be faulty without preventing agreement among the others: the
    /// greatest `f` with `3f < n`.
    pub faulty_max: u64,
    /// How many of the agents that can vote must agree so that two such majorities always have an honest agent in
    /// common: the least `q` with `2q > n + f`.
    pub quorum: u64,
    /// How many of the agents that can vote are a quorum under the policy of the category `standard`.
    pub policy_quorum: u64,
}

impl Health {
    /// Computes the figures. `reputations` has one entry for each agent that can vote.
    pub fn new(totals: ClusterTotals, reputations: &[Ppb], standard: &Policy) -> Self {
        let active = count(reputations.iter());
        let faulty_max = active.saturating_sub(1) / 3;
        Self {
            totals,
            active,
            reputation: Reputation::of(reputations),
            faulty_max,
            quorum: active.saturating_add(faulty_max).saturating_add(1).div_ceil(2),
            policy_quorum: standard.quorum_of(active, None),
        }
    }
}

impl Reputation {
    const LOW: Ppb = Ppb(500_000_000);
    const HIGH: Ppb = Ppb(800_000_000);

    fn of(all: &[Ppb]) -> Option<Self> {
        Some(Self {
            average: Ppb(mean(all.iter().map(|reputation| reputation.0))?),
            minimum: *all.iter().min()?,
            maximum: *all.iter().max()?,
            low: count(all.iter().filter(|reputation| **reputation < Self::LOW)),
            high: count(all.iter().filter(|reputation| **reputation > Self::HIGH)),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reputations_are_summarized() {
        let reputations = [500_000_000, 300_000_001, 800_000_000, 1_000_000_000].map(Ppb);
        let health =
            Health::new(ClusterTotals::default(), &reputations, &crate::Policy::initial(crate::Category::Standard));
        let expected = Reputation {
            average: Ppb(650_000_000),
            minimum: Ppb(300_000_001),
            maximum: Ppb(1_000_000_000),
            low: 1,
            high: 1,
        };
        assert_eq!((health.active, health.reputation), (4, Some(expected)));
        assert_eq!(
            Health::new(ClusterTotals::default(), &[], &crate::Policy::initial(crate::Category::Standard)).reputation,
            None
        );
    }

    #[test]
    fn two_quorums_always_have_an_honest_agent_in_common() {
        for (agents, faulty_max, quorum) in [(1, 0, 1), (3, 0, 2), (4, 1, 3), (7, 2, 5), (435, 144, 290)] {
            let health = Health::new(
                ClusterTotals::default(),
                &vec![Ppb::ONE; agents],
                &crate::Policy::initial(crate::Category::Standard),
            );
            assert_eq!((health.faulty_max, health.quorum), (faulty_max, quorum), "{agents}");
        }
        for agents in 1..100 {
            let health = Health::new(
                ClusterTotals::default(),
                &vec![Ppb::ONE; agents],
                &crate::Policy::initial(crate::Category::Standard),
            );
            let (n, f, q) = (health.active, health.faulty_max, health.quorum);
            assert!(3 * f < n && 3 * (f + 1) >= n);
            assert!(2 * q > n + f && 2 * (q - 1) <= n + f);
        }
    }
}
