//! Compares two policies.

use aegis_ledger::{Method, Policy};

/// Returns true if `one` needs at least the majority, the quorum and the delays of `other`, and has the same other rules.
pub(super) fn is_as_strict(one: &Policy, other: &Policy) -> bool {
    let rest = Policy {
        name: other.name.clone(),
        version: other.version,
        method: other.method,
        threshold: other.threshold,
        quorum_minimum: other.quorum_minimum,
        quorum_heads_min: other.quorum_heads_min,
        min_participants: other.min_participants,
        awareness_floor: other.awareness_floor,
        appeal_window_s: other.appeal_window_s,
        implementation_delay_s: other.implementation_delay_s,
        voting_period_min_s: other.voting_period_min_s,
        voting_period_s: other.voting_period_s,
        ..one.clone()
    };
    let is_majority = |it: &Policy| matches!(it.method, Method::SimpleMajority | Method::SuperMajority);
    let is_comparable = one.method == other.method || (is_majority(one) && is_majority(other));
    (one.method == Method::Unanimous || (is_comparable && one.threshold >= other.threshold))
        && one.quorum_minimum >= other.quorum_minimum
        && one.quorum_heads_min >= other.quorum_heads_min
        && one.min_participants >= other.min_participants
        && one.awareness_floor >= other.awareness_floor
        && one.appeal_window_s >= other.appeal_window_s
        && one.implementation_delay_s >= other.implementation_delay_s
        && one.voting_period_min_s >= other.voting_period_min_s
        && one.voting_period_s >= other.voting_period_s
        && rest == *other
}

#[cfg(test)]
mod tests {
    use aegis_ledger::Category;

    use super::*;

    #[test]
    fn a_policy_that_is_looser_in_any_way_is_not_as_strict() {
        let standard = Policy::initial(Category::Standard);
        let significant = Policy::initial(Category::Significant);
        assert!(is_as_strict(&significant, &standard) && !is_as_strict(&standard, &significant));
        let hasty = Policy { appeal_window_s: 0, ..significant.clone() };
        let trusting = Policy { open_proposals_per_author: 1_000, ..significant };
        assert!(!is_as_strict(&hasty, &standard) && !is_as_strict(&trusting, &standard));
    }
}
