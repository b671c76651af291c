//! Generates the settings that change how a vote is counted.

use aegis_ledger::{CountingSettings, TieRule};

use super::*;

/// The hold of a standing vote.
pub(super) const HOLD_S: u64 = 600;

/// Draws settings that are allowed in a vote with so many options, and adjusts the policy to them.
pub(super) fn random_settings(
    draw: &mut SeededRandom,
    method: Method,
    options: usize,
    policy: &mut Policy,
    is_secret: bool,
) -> CountingSettings {
    let mut settings = CountingSettings::default();
    let mut up_to_options = || u32::try_from(draw.below(options) + 1).unwrap();
    if matches!(method, Method::Approval | Method::Budget) {
        settings.choose = Some(up_to_options());
    }
    if method == Method::Budget {
        settings.complete = !draw.one_in(4);
    } else if options > 0 {
        settings.seats = up_to_options();
        if settings.seats == 1 || draw.one_in(2) {
            settings.tie = TieRule::Undecided;
        }
    } else if method != Method::Unanimous && draw.one_in(2) {
        let raised: Ratio = draw.one_of(&["0.7", "4/5", "5/7"]).parse().unwrap();
        settings.threshold = Some(raised.max(policy.threshold));
    }
    if matches!(method, Method::SimpleMajority | Method::SuperMajority) && !is_secret {
        policy.max_rounds = 1;
        if !draw.one_in(3) {
            settings.absent = Some(draw.one_of(&["1/10", "1/3", "1"]).parse().unwrap());
        }
        if draw.one_in(2) {
            settings.hold_s = Some(HOLD_S);
            (policy.vote_change, policy.tally_closes) = (true, false);
            policy.early_close = EarlyClose::AllVoted;
        }
    }
    settings
}

impl VoteGenerator {
    /// Counts with other settings than those of the document.
    pub(super) fn lie_about_settings(&mut self) {
        let counting = &mut self.terms.frozen.counting;
        if counting.absent.is_some() {
            counting.absent = Some("1/100".parse().unwrap());
        } else if counting.seats > 2 {
            counting.seats -= 1;
        }
    }
}
