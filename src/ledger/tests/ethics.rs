//! Ethical rules, from the policy that contains them to the proposal that they refuse.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::{Value, json};

/// A rule for documents of one type. Documents of other types do not have the fields that it requires.
fn no_harm() -> Value {
    json!({
        "name": "no-harm", "principle": "non_maleficence", "types": ["decision"], "actions": [],
        "requires": ["impact.affected"], "evidence_min": 2,
        "forbids": [[{"field": "impact.reversible", "is": false}, {"field": "impact.affected", "is": "all"}]],
    })
}

fn policy_with(rule: &Value) -> Value {
    let mut policy = serde_json::to_value(Policy::initial(Category::Standard)).unwrap();
    policy["rules"] = json!([rule]);
    policy
}

#[test]
fn a_refusal_names_the_rule() {
    let policy: Policy = serde_json::from_value(policy_with(&no_harm())).unwrap();
    let mut world = World::with_policy(0, 2, policy);
    let document = |affected: Value, reversible: bool, evidence: usize| {
        let impact = json!({"affected": affected, "reversible": reversible});
        json!({"impact": impact, "evidence": vec!["a study"; evidence]})
    };
    let before = world.rows_without_log();
    for (document, expected_text) in [
        (json!({}), "`impact.affected` is required"),
        (json!({"impact": {"reversible": true}}), "`impact.affected` is required"),
        (document(json!("all"), false, 2), "may not stand together"),
        (document(json!("some"), false, 1), "1 pieces of evidence, 2 are required"),
    ] {
        let refusal = world.propose_with(document.clone()).unwrap_err();
        let Refusal::PolicyViolation { rule, detail } = &refusal else {
            panic!("{document}: {refusal}");
        };
        assert_eq!(rule, "no-harm");
        assert!(detail.to_string().contains(expected_text), "{document}: {detail}");
        assert_eq!(world.rows_without_log(), before);
    }
    for document in [
        document(json!("some"), false, 2),
        document(json!("all"), true, 2),
        json!({"type": "module_management", "content": {"module": "m", "enabled": true}}),
        // Other categories use other policies.
        json!({"category": "significant"}),
    ] {
        world.propose_with(document).unwrap();
    }
}

#[test]
fn invalid_rules_are_refused_when_proposed() {
    let mut world = World::with_agents(1);
    let with = |member: &str, value: Value| {
        let mut rule = no_harm();
        rule[member] = value;
        rule
    };
    let is = |value: Value| with("forbids", json!([[{"field": "impact.a", "is": value}]]));
    let before = world.rows_without_log();
    for rule in [
        is(json!(0.5)),
        is(json!([1])),
        is(json!(null)),
        with("forbids", json!([[]])),
        with("requires", json!(["impact..affected"])),
        with("requires", json!([""])),
        with("requires", json!(vec!["a"; 17])),
        with("principle", json!("profit")),
        with("types", json!(["wish"])),
        with("evidence_min", json!(-1)),
        with("name", json!("no harm")),
        with("script", json!("allow = true")),
        json!({"name": "empty"}),
        json!({
            "name": "empty", "principle": "justice", "types": [], "actions": [], "requires": [],
            "forbids": [], "evidence_min": 0,
        }),
    ] {
        let content = json!({"policy": policy_with(&rule)});
        let refusal = world.propose_with(json!({"type": "policy_update", "content": content}));
        assert_eq!(refusal.unwrap_err().code(), "invalid_field", "{rule}");
        assert_eq!(world.rows_without_log(), before);
    }
    let valid = json!({"policy": policy_with(&no_harm())});
    world.propose_with(json!({"type": "policy_update", "content": valid})).unwrap();
}
