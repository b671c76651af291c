//! Explains how a vote is decided.

use aegis_answers::proposals::Proposal;
use aegis_answers::results::{Counting, LackingSupport, NeededSupport, VoteRule};
use aegis_language::{Text, t};
use aegis_ledger::{Majority, Method, ShareBase};

use crate::requirement::passes_if;
use crate::standing;

/// Says how a proposal is decided. Before voting opens, only the author's settings are known.
pub fn rules_of(proposal: &Proposal) -> Vec<Text> {
    let (state, counting) = (&proposal.state, proposal.state.counting.as_ref());
    match &state.rule {
        Some(rule) => rules(rule, counting),
        None => standing::rules(counting).into_iter().collect(),
    }
}

/// Says in a few sentences how a vote is decided, in all of its rounds.
pub fn rules(rule: &VoteRule, counting: Option<&Counting>) -> Vec<Text> {
    let requirement = rule.requirement.as_ref().map(|it| it.known());
    let (Some(method), None | Some(Some(_))) = (rule.method.known(), requirement) else {
        return vec![t!("rules-decided-method", method = rule.method.to_string())];
    };
    if method == Method::KOfN {
        return vec![t!("rules-one-person-people-approve", needed = rule.quorum)];
    }
    let requirement = requirement.flatten();
    let needs_everybody =
        requirement.is_some_and(|it| it.of == ShareBase::Electors) && rule.lead_wins_from_round.is_none();
    let mut sentences = Vec::from_iter(match counting.map_or(1, |counting| counting.seats) {
        1 => method_rule(method, rule),
        seats => Some(winners(method, seats)),
    });
    sentences.extend(requirement.map(passes_if).or_else(|| majority_of_options(counting)));
    sentences.extend((majority(counting) == Some(Majority::Present)).then(|| t!("rules-who-is-present")));
    if rule.weighted && method != Method::Quadratic {
        sentences.push(if rule.by_record {
            t!("rules-power-by-record")
        } else {
            t!("meeting-votes-count-members-weights")
        });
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
    if rule.quorum > 1 {
        sentences.push(t!("rules-least-person-people", quorum = rule.quorum));
        sentences.extend((!rule.abstain_counts_quorum).then(|| t!("rules-quorum-without-abstentions")));
    }
    if let Some(support) = rule.support.filter(|_| !needs_everybody) {
        sentences.extend(support_rules(support, requirement.is_none()));
    }
    sentences.extend(rule.overrules_target_with.map(|supporters| t!("rules-target-overruled", supporters)));
    sentences.extend(rule.needs_trusted.then(|| t!("rules-most-trusted-members")));
    sentences.extend((rule.rounds > 1).then(|| t!("rules-if-there-no", rounds = rule.rounds)));
    sentences.extend(rule.lead_wins_from_round.map(|round| t!("rules-lead-enough-from-round", round)));
    sentences
}

fn support_rules(support: NeededSupport, has_options: bool) -> impl Iterator<Item = Text> {
    let supporters = support.supporters;
    let short = support.short.then(|| {
        if support.authors_method {
            t!("rules-short-unless-everybody", supporters)
        } else {
            t!("rules-short-unless-settled", supporters)
        }
    });
    let outnumbered = support.authors_method.then(|| {
        if has_options {
            t!("rules-abstainers-outnumber", supporters)
        } else if support.needs_lead {
            t!("rules-supporters-need-lead", supporters)
        } else {
            t!("rules-opponents-outnumber", supporters)
        }
    });
    let left_out = support.ignores_delegations.then(|| t!("rules-delegators-left-out", supporters));
    [short, left_out, support.own_ballots.then(|| t!("rules-supporters-vote-themselves")), outnumbered]
        .into_iter()
        .flatten()
}

/// Says why a proposal has failed although its votes would have been enough.
pub fn lacking_support(LackingSupport { supporters, opponents, needed }: LackingSupport, is_rejected: bool) -> Text {
    if is_rejected && supporters == opponents {
        t!("result-supporters-tied", supporters)
    } else if is_rejected {
        t!("result-supporters-outnumbered", supporters, opponents)
    } else {
        t!("result-too-few-supporters", supporters, needed)
    }
}

/// Says how a method counts, unless the requirement says it all.
fn method_rule(method: Method, rule: &VoteRule) -> Option<Text> {
    Some(match method {
        Method::SimpleMajority | Method::SuperMajority | Method::Unanimous | Method::KOfN => {
            return None;
        }
        Method::ConfidenceWeighted => t!("rules-surer-you-more"),
        Method::Quadratic if rule.requirement.is_some() => t!("rules-you-spend-credits"),
        Method::Quadratic => t!("rules-you-share-your"),
        Method::Plurality => t!("rules-option-most-votes-wins"),
        Method::Approval => t!("rules-option-most-voters"),
        Method::RankedChoice => {
            t!("rules-option-wins-more")
        }
        Method::Condorcet => {
            t!("rules-option-most-voters-prefer")
        }
        Method::Budget => t!("rules-every-voter-equal", budget = rule.budget?),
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
    use serde_json::json;

    use super::*;

    fn rule(method: Method) -> VoteRule {
        let rule = json!({
            "method": method, "weighted": false, "budget": 9, "rounds": 3, "quorum": 4, "abstain_counts_quorum": true,
            "needs_trusted": false, "requirement": {"comparison": "at_least", "share": "2/3", "of": "for_and_against"},
        });
        serde_json::from_str(&rule.to_string()).unwrap()
    }

    #[test]
    fn the_threshold_and_the_quorum_are_explained() {
        assert_eq!(
            rules(&rule(Method::SuperMajority), None),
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
            let sentences = rules(&rule(method), None);
            assert!(!Text::paragraph(&sentences).is_empty(), "{method:?}");
            assert!(sentences.iter().all(|sentence| sentence.to_string().ends_with('.')), "{sentences:?}");
        }
    }
}
