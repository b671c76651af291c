//! Puts the [`Requirement`] of a vote into words, for the ballot, the result, the minutes and the verifier.

use aegis_language::{Text, ToText as _, t};
use aegis_ledger::{LeadRule, Policy, Ppb, Ratio, Requirement, ShareBase, ShareComparison};

use crate::percent::exact_percent;

/// Writes "at least" or "more than", and a share. The next number after a common share stands for more than that share.
pub(crate) fn share_text(comparison: ShareComparison, share: Ratio) -> Text {
    share_with_number(comparison, share).0
}

/// Also returns whether the share is plural, like "two thirds".
pub(crate) fn share_with_number(comparison: ShareComparison, share: Ratio) -> (Text, bool) {
    let names = [
        ((1, 2), t!("share-half")),
        ((2, 3), t!("share-two-thirds")),
        ((3, 4), t!("share-three-quarters")),
        ((4, 5), t!("share-four-fifths")),
    ];
    let named = names.into_iter().find_map(|((part, whole), name)| {
        match share.ppb().0.checked_sub(Ppb::fraction(part, whole).0)? {
            0 if share.is_reached_by(part, whole) => Some((comparison, name, part > 1)),
            0 | 1 => Some((ShareComparison::MoreThan, name, part > 1)),
            _ => None,
        }
    });
    let (comparison, share, is_plural) = named.unwrap_or_else(|| match share.to_string() {
        fraction if fraction.contains('/') => (comparison, fraction.to_text(), false),
        _ => (comparison, exact_percent(share.ppb()), false),
    });
    let text = match comparison {
        ShareComparison::AtLeast => t!("share-at-least", share),
        ShareComparison::MoreThan => t!("share-more-than", share),
    };
    (text, is_plural)
}

/// Names the share that a policy's own method needs.
pub fn share_of_policy(policy: &Policy) -> Text {
    let requirement = policy.requirement(policy.method, policy.threshold, None);
    share_text(requirement.comparison, requirement.share)
}

/// Says when a proposal passes.
pub fn passes_if(requirement: Requirement) -> Text {
    let share = share_text(requirement.comparison, requirement.share);
    let main = match requirement.of {
        ShareBase::ForAndAgainst => t!("rules-passes-if-votes-against", share),
        ShareBase::Votes => t!("rules-passes-if-all-votes", share),
        ShareBase::Present => t!("rules-passes-if-present", share),
        ShareBase::Electors => t!("rules-passes-only-if"),
    };
    let lead = requirement.lead.map(|lead| match lead {
        LeadRule::Needed => t!("rules-lead-needed"),
        LeadRule::Enough => t!("rules-lead-enough"),
    });
    Text::paragraph([Some(main), lead])
}

/// Says how many of those present have voted `for`, if all votes are equal.
pub(crate) fn support_of_present(requirement: Requirement, favour: u64, all: u64) -> Text {
    let needed = t!("result-votes-needed", votes = requirement.votes_needed(all));
    t!("result-present-voted", favour, all, needed)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_share_is_named_exactly() {
        for (share, expected) in [
            ("0.5", "at least half"),
            ("0.500000001", "more than half"),
            ("2/3", "at least two thirds"),
            ("0.666666667", "more than two thirds"),
            ("0.6667", "at least 66.67 %"),
            ("0.333333334", "at least 33.3333334 %"),
            ("0.67", "at least 67.0 %"),
            ("0.8", "at least four fifths"),
            ("5/7", "at least 5/7"),
        ] {
            assert_eq!(share_text(ShareComparison::AtLeast, share.parse().unwrap()), expected);
        }
    }
}
