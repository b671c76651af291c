//! Explains results that no ledger has to compute first.

use aegis_ledger::Outcome;
use serde_json::{Value, json};

use crate::texts::DecisionTexts;

const DOCUMENT: &str = r#"{"title":"Lunch"}"#;

/// The full result of a vote with five electors and no abstentions. `others` has further fields.
fn texts(method: &str, threshold: &str, choices: [u64; 2], others: &Value) -> DecisionTexts {
    let weight = |heads: u64| {
        let power = heads * 1_000_000_000;
        json!({"heads": heads.to_string(), "power": power.to_string()})
    };
    let [favour, against] = choices.map(weight);
    let options = match others.get("count") {
        Some(_) => json!([{"cost": "0", "id": "coffee"}, {"cost": "0", "id": "milk"},
            {"cost": "0", "id": "tea"}]),
        None => json!([]),
    };
    let on_options = if others.get("count").is_some() { 5 } else { 0 };
    let mut result = json!({
        "choices": {"abstain": weight(0), "against": against, "for": favour},
        "delegated": "0", "excluded": "0", "flagged": "0", "options": weight(on_options),
        "rules": {
            "electorate_size": "5", "method": method, "options": options,
            "policy": {"name": "quick", "version": "2"}, "quorum_required": "2",
            "tally_version": "1", "threshold": threshold,
        },
    });
    let members = result.as_object_mut().unwrap();
    members.extend(others.as_object().unwrap().clone());
    DecisionTexts::read(DOCUMENT, &result.to_string()).unwrap()
}

fn value(texts: &DecisionTexts, name: &str) -> Option<String> {
    let rows = texts.rows(Outcome::Approved).into_iter();
    rows.clone().find(|(found, _)| *found == name).map(|(_, value)| value)
}

#[test]
fn common_thresholds_are_written_in_words() {
    for (method, threshold, choices, expected) in [
        ("simple_majority", "0.5", [3, 2], "more than half"),
        ("simple_majority", "0.5", [2, 2], "at least half"),
        ("super_majority", "2/3", [4, 1], "at least two thirds"),
        ("super_majority", "0.667", [4, 1], "at least 66.7 %"),
        ("unanimous", "0.9", [5, 0], "every elector must vote for it"),
    ] {
        let texts = texts(method, threshold, choices, &json!({}));
        let found = value(&texts, "threshold");
        assert_eq!(found.as_deref(), Some(expected), "{method} {threshold}");
    }
}

#[test]
fn winning_or_leading_options_are_named() {
    let weight = |heads: &str, power: &str| json!({"heads": heads, "power": power});
    let (none, two, three) = (weight("0", "0"), weight("2", "2000000000"), weight("3", "3000000000"));
    let totals = json!({"leaders": ["1", "2"], "options": [none, two, two]});
    let runoff = json!({"rounds": [
        {"continuing": {"0": two, "1": weight("1", "1000000000"), "2": two}},
        {"continuing": {"0": two, "2": three}},
    ]});
    let shares = json!({"left_ppb": "0", "funded": [{"option": "2", "supporters": three}]});
    let unnamed = "; this version of the result names no winner";
    for (method, others, name, chosen, votes) in [
        (
            "approval",
            json!({"count": totals}),
            "ahead",
            format!("milk and tea, tied{unnamed}"),
            "milk 2, tea 2, coffee 0; 0 abstained",
        ),
        (
            "ranked_choice",
            json!({"count": runoff}),
            "ahead",
            format!("tea{unnamed}"),
            "tea 3, coffee 2 in the last of 2 counts; 0 abstained",
        ),
        (
            "condorcet",
            json!({"count": {"winners": ["0"], "pairwise": [], "paths": []}}),
            "ahead",
            format!("coffee{unnamed}"),
            "5 on the options; 0 abstained",
        ),
        ("budget", json!({"count": shares}), "funded", "tea".to_owned(), "tea 3; 0 abstained"),
        (
            "quadratic",
            json!({"count": {"leaders": ["0"], "options": [weight("2", "4500000000")]}}),
            "ahead",
            format!("coffee{unnamed}"),
            "coffee 2 with power 4.5; 0 abstained",
        ),
    ] {
        let texts = texts(method, "0.5", [0, 0], &others);
        assert_eq!(value(&texts, name), Some(chosen), "{method}");
        assert_eq!(value(&texts, "votes").as_deref(), Some(votes), "{method}");
        assert_eq!(value(&texts, "threshold"), None, "{method} has a threshold");
        let rejected = texts.rows(Outcome::Rejected);
        assert!(!rejected.iter().any(|(found, _)| *found == name), "{method}");
    }
}

#[test]
fn a_verified_result_names_its_tie_and_uses_labels() {
    let document = json!({"title": "Board", "options": ["c", "b", "a"],
        "content": {"alternatives": ["Cyd", "Müller", "Arm, Ada"]}});
    let weight = |heads: u64| json!({"heads": heads.to_string(), "power": (heads * 1_000_000_000).to_string()});
    let rows = |version: &str, settings: Value, others: Value, outcome| {
        let mut result = json!({
            "choices": {"abstain": weight(0), "against": weight(0), "for": weight(0)},
            "delegated": "0", "excluded": "0", "flagged": "0", "options": weight(3),
            "rules": {
                "electorate_size": "3", "method": "approval", "options": [{"id": "a"}, {"id": "b"}, {"id": "c"}],
                "policy": {"name": "quick", "version": "2"}, "quorum_required": "2", "tally_version": version,
                "threshold": "0.5",
            },
        });
        let members = |value: Value| value.as_object().unwrap().clone();
        result["rules"].as_object_mut().unwrap().extend(members(settings));
        result.as_object_mut().unwrap().extend(members(others));
        let texts = DecisionTexts::read(&document.to_string(), &result.to_string()).unwrap();
        let rows = texts.rows(outcome).into_iter();
        rows.map(|(name, value)| format!("{name}: {value}")).collect::<Vec<_>>()
    };
    let count = json!({"leaders": ["0", "1"], "options": [weight(2), weight(2), weight(1)]});
    assert_eq!(
        rows("2", json!({}), json!({"count": count, "winner": "a"}), Outcome::Approved)[..3],
        [
            "winner: Arm, Ada",
            "tie: “Arm, Ada” and “Müller” are tied. By the rule for ties, Arm, Ada wins.",
            "votes: Arm, Ada 2; Müller 2; Cyd 1; 0 abstained",
        ]
    );
    let settings = json!({"seats": "2", "choose": "2", "tie": "undecided"});
    let count = json!({"options": [weight(1), weight(1), weight(3)]});
    let others = json!({"count": count, "elected": ["c"], "tied": ["a", "b"]});
    let shown = rows("5", settings, others, Outcome::NoConsensus);
    assert_eq!(shown[0], "elected: Cyd");
    assert!(shown[1].starts_with("tie: “Arm, Ada” and “Müller” are tied for the last seat."));
    assert_eq!(shown[4], "method: approval, 2 seats, at most 2 on a ballot");
    assert!(shown.last().unwrap().starts_with("ballots: secret"));
}
