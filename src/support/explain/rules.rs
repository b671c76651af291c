//! Explains how a vote is decided.

use aegis_answers::results::Counting;
use aegis_language::{Text, t};
use aegis_ledger::{FALLBACK_ROUND, Majority, Method, Policy, PowerSource, PresentRule, Terms};

use crate::requirement::passes_if;
use crate::standing;

/// Says in a few sentences how a vote with these terms is decided. `quorum` is the number of voters that must take part.
#[must_use]
pub fn rules(terms: &Terms, counting: Option<&Counting>, present: PresentRule, quorum: u64) -> Vec<Text> {
    let method = Method::ALL.into_iter().chain([Method::KOfN]).find(|method| method.as_str() == terms.method);
    let policy = serde_json::from_str::<Policy>(&terms.policy);
    let (Some(method), Ok(policy), Ok(threshold)) = (method, policy, terms.threshold.parse()) else {
        return vec![t!("rules-decided-method", method = terms.method)];
    };
    if method == Method::KOfN {
        return vec![t!("rules-one-person-people-approve", needed = quorum)];
    }
    let has_sides = terms.options.is_empty();
    let mut sentences = Vec::from_iter(match counting.map_or(1, |counting| counting.seats) {
        1 => method_rule(method, terms),
        seats => Some(winners(method, seats)),
    });
    let present = Some(present).filter(|_| majority(counting) == Some(Majority::Present));
    sentences.extend(match has_sides {
        true => Some(passes_if(policy.requirement(method, threshold, present))),
        false => majority_of_options(counting),
    });
    sentences.extend(present.map(|_| t!("rules-who-is-present")));
    if terms.power != PowerSource::Equal.as_str() && method != Method::Quadratic {
        sentences.push(t!("meeting-votes-count-members-weights"));
    }
    if let Some(limit) = counting.and_then(|counting| counting.choose) {
        sentences.push(t!("rules-each-voter-can", limit));
    }
    if counting.is_some_and(|counting| counting.complete) {
        sentences.push(t!("rules-if-money-left"));
    }
    sentences.extend(standing::rules(counting));
    if counting.is_some_and(|counting| counting.none_of_these) {
        sentences.push(t!("rules-if-option-none"));
    }
    if quorum > 1 {
        sentences.push(t!("rules-least-person-people", quorum));
        sentences.extend((!policy.abstain_counts_quorum).then(|| t!("rules-quorum-without-abstentions")));
    }
    if terms.critical && has_sides && !policy.trusted.is_empty() {
        sentences.push(t!("rules-most-trusted-members"));
    }
    if terms.max_rounds > 1 {
        let rounds = terms.max_rounds;
        sentences.push(t!("rules-if-there-no", rounds));
    }
    if has_sides && terms.max_rounds >= FALLBACK_ROUND && counting.is_none_or(|it| it.threshold.is_none()) {
        sentences.push(t!("rules-lead-enough-from-round", round = FALLBACK_ROUND));
    }
    sentences
}

/// Says how a method counts, unless the requirement says it all.
fn method_rule(method: Method, terms: &Terms) -> Option<Text> {
    Some(match method {
        Method::SimpleMajority | Method::SuperMajority | Method::Unanimous | Method::KOfN => {
            return None;
        }
        Method::ConfidenceWeighted => t!("rules-surer-you-more"),
        Method::Quadratic if terms.options.is_empty() => t!("rules-you-spend-credits"),
        Method::Quadratic => t!("rules-you-share-your"),
        Method::Plurality => t!("rules-option-most-votes-wins"),
        Method::Approval => t!("rules-option-most-voters"),
        Method::RankedChoice => {
            t!("rules-option-wins-more")
        }
        Method::Condorcet => {
            t!("rules-option-most-voters-prefer")
        }
        Method::Budget => t!("rules-every-voter-equal", budget = terms.budget),
    })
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

pub(crate) fn majority(counting: Option<&Counting>) -> Option<Majority> {
    counting?.majority.as_ref()?.known()
}

/// Says which majority an option needs, if it needs one.
pub(crate) fn majority_of_options(counting: Option<&Counting>) -> Option<Text> {
    Some(match majority(counting)? {
        Majority::Absolute => t!("rules-win-option-needs"),
        Majority::Present => t!("rules-win-option-needs-more"),
    })
}

#[cfg(test)]
mod tests {
    use aegis_crypto::Digest;

    use super::*;

    fn terms(method: Method, threshold: &str) -> Terms {
        Terms {
            policy: Policy::initial(aegis_ledger::Category::Standard).to_canonical(),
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
            rules(&two_thirds, None, PresentRule::MoreThanHalf, 4),
            [
                "It passes if at least two thirds of the votes for and against are for it.",
                "At least 4 people must vote.",
                "If there is no decision, everybody votes again, in up to 3 rounds.",
            ]
        );
    }

    #[test]
    fn every_method_has_an_explanation() {
        for method in Method::ALL.into_iter().chain([Method::KOfN]) {
            let sentences = rules(&terms(method, "0.5"), None, PresentRule::MoreThanHalf, 2);
            assert!(!Text::paragraph(&sentences).is_empty(), "{method:?}");
            assert!(sentences.iter().all(|sentence| sentence.to_string().ends_with('.')), "{sentences:?}");
        }
    }
}
