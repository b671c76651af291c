//! Explains how a vote is decided.

use aegis_answers::results::Counting;
use aegis_ledger::{Majority, Method, Ratio, Terms};

use crate::results::{exact_percent, share_name};
use crate::standing;

/// Says in a few sentences how a vote with these terms is decided. `quorum` is the number of voters that must take part.
#[must_use]
pub fn rules(terms: &Terms, counting: Option<&Counting>, quorum: u64) -> Vec<String> {
    let method = Method::ALL
        .into_iter()
        .chain([Method::KOfN])
        .find(|method| method.as_str() == terms.method);
    let Some(method) = method else {
        return vec![format!("It is decided by the method {}.", terms.method)];
    };
    if method == Method::KOfN {
        return vec![match quorum {
            1 => "One person has to approve.".to_owned(),
            needed => format!("{needed} people have to approve."),
        }];
    }
    let mut sentences = vec![match counting.map_or(1, |counting| counting.seats) {
        1 => winner(method, terms),
        seats => winners(method, seats),
    }];
    if let Some(limit) = counting.and_then(|counting| counting.choose) {
        sentences.push(format!("Each voter can choose at most {limit}."));
    }
    if counting.is_some_and(|counting| counting.complete) {
        sentences.push(
            "If money is left, all shares are raised until nothing more fits into the budget."
                .to_owned(),
        );
    }
    sentences.extend(standing::rules(counting));
    sentences.extend(
        counting
            .into_iter()
            .flat_map(|it| majority_rules(it, !terms.options.is_empty())),
    );
    if quorum > 1 && method != Method::Unanimous {
        sentences.push(format!("At least {quorum} people must vote."));
    }
    if terms.critical {
        sentences.push("Most of the trusted members must be for it, too.".to_owned());
    }
    if terms.max_rounds > 1 {
        let rounds = terms.max_rounds;
        sentences.push(format!(
            "If there is no decision, everybody votes again, in up to {rounds} rounds."
        ));
    }
    sentences
}

/// Says what wins the vote.
fn winner(method: Method, terms: &Terms) -> String {
    let share = terms
        .threshold
        .parse()
        .map_or_else(|_| terms.threshold.clone(), share_text);
    let has_options = !terms.options.is_empty();
    match method {
        Method::SimpleMajority | Method::SuperMajority => {
            format!("It passes if {share} of the votes for and against are for it.")
        }
        Method::Unanimous => "It passes only if everybody who may vote is for it.".to_owned(),
        Method::ConfidenceWeighted => format!(
            "The surer you are, the more your vote counts. A side needs {share} of that weight."
        ),
        Method::Quadratic if has_options => {
            "You share your credits between the options. Four times as many credits count twice as much. The option \
             with the most support wins."
                .to_owned()
        }
        Method::Quadratic => format!(
            "You spend credits on a side. Four times as many credits count twice as much. It passes with {share} of \
             the support."
        ),
        Method::Plurality => "The option with the most votes wins.".to_owned(),
        Method::Approval => "The option that the most voters approve of wins.".to_owned(),
        Method::RankedChoice => {
            "An option wins with more than half of the votes. Until one has that, the weakest option is eliminated, \
             and its votes go to the next choice on each ballot."
                .to_owned()
        }
        Method::Condorcet => {
            "The option that most voters prefer to each of the others wins.".to_owned()
        }
        Method::Budget => format!(
            "Every voter has an equal share of the budget of {}. An option is funded if those who approve of it can pay \
             for it from their shares.",
            terms.budget
        ),
        Method::KOfN => String::new(),
    }
}

/// Says what wins a seat if there are several.
fn winners(method: Method, seats: u32) -> String {
    match method {
        Method::RankedChoice => format!(
            "There are {seats} seats. An option is elected when it has enough votes for one. Votes that it does not \
             need, and those of the weakest option, go to the next choice on each ballot."
        ),
        Method::Condorcet => format!(
            "The options are put in order by comparing each with each other one. The first {seats} are elected."
        ),
        Method::Quadratic => format!(
            "You share your credits between the options. Four times as many credits count twice as much. The {seats} \
             options with the most support are elected."
        ),
        _ => format!("The {seats} options with the most votes are elected."),
    }
}

/// Puts a threshold into words. Because a tie rejects, one half means more than half.
#[must_use]
pub fn share_text(threshold: Ratio) -> String {
    match (share_name(threshold.ppb()), threshold.to_string()) {
        (Some(name), _) if name.starts_with("more than") => name,
        (Some(name), _) => format!("at least {name}"),
        (None, fraction) if fraction.contains('/') => format!("at least {fraction}"),
        (None, _) => format!("at least {}", exact_percent(threshold.ppb())),
    }
}

/// Says what the settings `majority` and `none_of_these` mean, in a sentence for each one that a vote has.
fn majority_rules(counting: &Counting, has_options: bool) -> impl Iterator<Item = String> + use<> {
    let majority = counting
        .majority
        .as_ref()
        .and_then(|majority| majority.known())
        .map(|majority| match (majority, has_options) {
            (Majority::Absolute, _) => {
                "To win, an option needs more than half of the ballots that do not abstain."
            }
            (Majority::Present, true) => {
                "To win, an option needs more than half of all who are present or represented."
            }
            (Majority::Present, false) => {
                "Whoever is present and abstains or does not vote counts against it."
            }
        });
    let none = counting
        .none_of_these
        .then_some("If the option for none of them wins, the seat stays empty.");
    majority.into_iter().chain(none).map(str::to_owned)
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
            assert!(!sentences.join("").is_empty(), "{method:?}");
            assert!(
                sentences.iter().all(|sentence| sentence.ends_with('.')),
                "{sentences:?}"
            );
        }
    }
}
