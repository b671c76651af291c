//! Describes how far the results for a sample of agents apply to all agents.
//!
//! The margins hold for 19 of 20 samples (a confidence level of 95 %).

use aegis_answers::analysis::VoterSample;

/// A sample shows a bloc only if it has at least two of the bloc's members. If this many are expected in it, 19 of 20
/// samples do.
const EXPECTED: u64 = 5;

pub(super) fn describe(sample: VoterSample) -> String {
    let other = sample.seed.wrapping_add(1);
    format!(
        "A random sample of {} of {} agents that voted often enough; --seed {other} draws another one.",
        sample.compared, sample.voters
    )
}

pub(super) fn of_groups(sample: VoterSample) -> String {
    // Twice the standard error of a half, in percent.
    let margin = 10_000_u64.checked_div(sample.compared).unwrap_or(0).isqrt();
    let drawn = describe(sample);
    format!("{drawn}\nA group's share of all agents may differ by up to {margin} percentage points.")
}

pub(super) fn of_blocs(sample: VoterSample) -> String {
    let least = (EXPECTED * sample.voters).checked_div(sample.compared).unwrap_or(0);
    let drawn = describe(sample);
    format!("{drawn}\nBlocs with fewer than {least} members among all agents may be missing.")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sample_states_its_margin_of_error() {
        let sample = VoterSample { voters: 98_213, compared: 1_000, seed: 0 };
        let drawn = "A random sample of 1000 of 98213 agents that voted often enough; --seed 1 draws another one.";
        assert_eq!(
            of_groups(sample),
            format!("{drawn}\nA group's share of all agents may differ by up to 3 percentage points.")
        );
        assert_eq!(
            of_blocs(sample),
            format!("{drawn}\nBlocs with fewer than 491 members among all agents may be missing.")
        );
    }
}
