//! Explains how a vote is decided.

use aegis_answers::results::Counting;
use aegis_language::{Text, ToText, t};
use aegis_ledger::{Majority, Method, Ratio, Terms};

use crate::results::{exact_percent, share_name};
use crate::standing;

/// Says in a few sentences how a vote with these terms is decided. `quorum` is the number of voters that must take part.
#[must_use]
pub fn rules(terms: &Terms, counting: Option<&Counting>, quorum: u64) -> Vec<Text> {
    let method = Method::ALL
        .into_iter()
        .chain([Method::KOfN])
        .find(|method| method.as_str() == terms.method);
    let Some(method) = method else {
        return vec![t!("rules-decided-method", method = terms.method)];
    };
    if method == Method::KOfN {
        return vec![t!("rules-one-person-people-approve", needed = quorum)];
    }
    let mut sentences = vec![match counting.map_or(1, |counting| counting.seats) {
        1 => winner(method, terms),
        seats => winners(method, seats),
    }];
    if let Some(limit) = counting.and_then(|counting| counting.choose) {
        sentences.push(t!("rules-each-voter-can", limit));
    }
    if counting.is_some_and(|counting| counting.complete) {
        sentences.push(t!("rules-if-money-left"));
    }
    sentences.extend(standing::rules(counting));
    sentences.extend(
        counting
            .into_iter()
            .flat_map(|it| majority_rules(it, !terms.options.is_empty())),
    );
    if quorum > 1 && method != Method::Unanimous {
        sentences.push(t!("rules-least-person-people", quorum));
    }
    if terms.critical {
        sentences.push(t!("rules-most-trusted-members"));
    }
    if terms.max_rounds > 1 {
        let rounds = terms.max_rounds;
        sentences.push(t!("rules-if-there-no", rounds));
    }
    sentences
}

/// Says what wins the vote.
fn winner(method: Method, terms: &Terms) -> Text {
    let share = terms
        .threshold
        .parse()
        .map_or_else(|_| terms.threshold.to_text(), share_text);
    let has_options = !terms.options.is_empty();
    match method {
        Method::SimpleMajority | Method::SuperMajority => {
            t!("rules-passes-if-votes-against", share)
        }
        Method::Unanimous => t!("rules-passes-only-if"),
        Method::ConfidenceWeighted => t!("rules-surer-you-more", share),
        Method::Quadratic if has_options => {
            t!("rules-you-share-your")
        }
        Method::Quadratic => t!("rules-you-spend-credits", share),
        Method::Plurality => t!("rules-option-most-votes-wins"),
        Method::Approval => t!("rules-option-most-voters"),
        Method::RankedChoice => {
            t!("rules-option-wins-more")
        }
        Method::Condorcet => {
            t!("rules-option-most-voters-prefer")
        }
        Method::Budget => t!("rules-every-voter-equal", budget = terms.budget),
        Method::KOfN => Text::default(),
    }
}

/// Says what wins a seat if there are several.
fn winners(method: Method, seats: u32) -> Text {
    match method {
        Method::RankedChoice => t!("rules-there-one-seat", seats),
        Method::Condorcet => t!("rules-options-put-order", seats),
        Method::Quadratic => t!("rules-you-share-your-credits", seats),
        _ => t!("rules-options-most-votes-elected", seats),
    }
}

/// Puts a threshold into words. Because a tie rejects, one half means more than half.
#[must_use]
pub fn share_text(threshold: Ratio) -> Text {
    let share = match (share_name(threshold.ppb()), threshold.to_string()) {
        (Some(name), _) if name.is_exceeded => return name.words,
        (Some(name), _) => name.words,
        (None, fraction) if fraction.contains('/') => fraction.to_text(),
        (None, _) => exact_percent(threshold.ppb()),
    };
    t!("share-at-least", share)
}

/// Says what the settings `majority` and `none_of_these` mean, in a sentence for each one that a vote has.
fn majority_rules(counting: &Counting, has_options: bool) -> impl Iterator<Item = Text> + use<> {
    let majority = counting
        .majority
        .as_ref()
        .and_then(|majority| majority.known())
        .map(|majority| match (majority, has_options) {
            (Majority::Absolute, _) => {
                t!("rules-win-option-needs")
            }
            (Majority::Present, true) => {
                t!("rules-win-option-needs-more")
            }
            (Majority::Present, false) => {
                t!("rules-whoever-present-abstains")
            }
        });
    let none = counting.none_of_these.then_some(t!("rules-if-option-none"));
    majority.into_iter().chain(none)
}

#[cfg(test)]
mod tests {
    use aegis_crypto::Digest;

    use super::*;

    fn terms(method: Method, threshold: &str) -> Terms {
        Terms {
            policy: String::new(),
            method: method.as_str().to_owned(),
            threshold: threshold.to_owned(),
            power: "equal".to_owned(),
            max_rounds: 1,
            critical: false,
            options: Vec::new(),
            budget: 0,
            electorate_root: Digest::of(""),
            deadline_ms: 0,
            joint_key: None,
        }
    }

    #[test]
    fn the_threshold_and_the_quorum_are_explained() {
        let mut two_thirds = terms(Method::SuperMajority, "2/3");
        two_thirds.max_rounds = 3;
        assert_eq!(
            rules(&two_thirds, None, 4),
            [
                "It passes if at least two thirds of the votes for and against are for it.",
                "At least 4 people must vote.",
                "If there is no decision, everybody votes again, in up to 3 rounds.",
            ]
        );
        for (threshold, expected) in [
            ("0.5", "more than half"),
            ("0.500000001", "more than half"),
            ("0.666666667", "more than two thirds"),
            ("0.6667", "at least 66.67 %"),
            ("0.67", "at least 67.0 %"),
            ("0.8", "at least four fifths"),
            ("5/7", "at least 5/7"),
        ] {
            assert_eq!(share_text(threshold.parse().unwrap()), expected);
        }
    }

    #[test]
    fn every_method_has_an_explanation() {
        for method in Method::ALL.into_iter().chain([Method::KOfN]) {
            let sentences = rules(&terms(method, "0.5"), None, 2);
            assert!(!Text::paragraph(&sentences).is_empty(), "{method:?}");
            assert!(
                sentences
                    .iter()
                    .all(|sentence| sentence.to_string().ends_with('.')),
                "{sentences:?}"
            );
        }
    }
}
