//! A leader runs twice with one key, and gives the seats different histories.

use aegis_sim::twins::{FIRST_SEED_WITH_TIMEOUTS, HistoryCheck, HistoryViolation, run};

const SEEDS: u64 = FIRST_SEED_WITH_TIMEOUTS + 100;

#[test]
fn all_certificates_lie_on_one_audit_log_and_no_seat_loses_an_entry() {
    let (mut certificates, mut refused, mut installed, mut later) = (0, 0, 0, 0);
    for seed in 0..SEEDS {
        let report = run(seed, None);
        assert!(report.violations.is_empty(), "seed {seed}: {report:?}");
        certificates += report.certificates;
        refused += report.refused_snapshots;
        installed += report.installed_snapshots;
        later += report.of_later_views;
    }
    assert!(later > 20, "{later} certificates after a view change");
    assert!(certificates > 100 && refused > 100 && installed > 100, "{certificates}, {refused}, {installed}");
}

/// Canaries. The seeds are those of the test above.
#[test]
fn each_check_that_is_left_out_is_detected() {
    for check in [
        HistoryCheck::AnchorInSnapshot,
        HistoryCheck::SavedAnchor,
        HistoryCheck::MovedAnchor,
        HistoryCheck::AnchorInReview,
    ] {
        let is_detected =
            (0..SEEDS).any(|seed| run(seed, Some(check)).violations.contains(&HistoryViolation::LostEntry));

        assert!(is_detected, "{check:?}");
    }
}

/// A canary for the other invariant. A lost entry leads to a second certificate only if two honest seats go on with it.
#[test]
fn two_certified_histories_are_detected() {
    let violations = |seed| run(seed, Some(HistoryCheck::SavedAnchor)).violations;

    assert!((0..SEEDS).any(|seed| violations(seed).contains(&HistoryViolation::TwoHistories)));
}
