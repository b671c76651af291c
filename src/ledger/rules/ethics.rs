//! Ethical rules: which proposals a policy refuses when they are submitted.
//!
//! A rule lists fields that a document must have, combinations of values that are forbidden, and how many pieces of
//! evidence are required. Values are compared as text. Rules contain no arithmetic, time or randomness, so nodes of all
//! versions apply them in the same way.
//!
//! A field is given by its path, such as `impact.affected`.

use std::collections::BTreeMap;

use aegis_crypto::{JsonLimits, from_slice_strict};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

use crate::refusals::{Reason, Refusal};
use crate::types::{Condition, Field, Level, Name, ProposalType};

/// The maximum number of rules that a policy can have.
const RULES_MAX: usize = 32;
/// The maximum number of items in each list of a rule.
const ITEMS_MAX: usize = 16;

/// The ethical principle that a rule protects.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Principle {
    Beneficence,
    NonMaleficence,
    Autonomy,
    Justice,
}

/// An ethical rule. An empty list of types or actions means that the rule applies to all.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct EthicalRule {
    /// The rule's name, which refusals mention.
    pub name: Name,
    pub principle: Principle,
    /// The types of proposals to which the rule applies.
    pub types: Vec<ProposalType>,
    /// The emergency actions to which the rule applies.
    pub actions: Vec<String>,
    /// Fields that the document must have.
    pub requires: Vec<Field>,
    /// Forbidden combinations: the proposal is refused if all conditions of one inner list are true.
    pub forbids: Vec<Vec<Condition>>,
    /// The minimum number of pieces of evidence.
    pub evidence_min: u32,
}

/// The parts of a proposal that rules examine.
pub(crate) struct RuleInput<'a> {
    pub(crate) kind: ProposalType,
    pub(crate) action: Option<&'a str>,
    pub(crate) evidence: usize,
    /// The document in canonical form.
    pub(crate) text: &'a str,
    pub(crate) level: Level,
}

impl EthicalRule {
    /// Checks that a policy can have these rules.
    pub(crate) fn check_all(rules: &[Self]) -> Result<(), Refusal> {
        let invalid = |index: usize, reason: Reason| Err(Refusal::invalid(&format!("policy.rules[{index}]"), reason));
        if rules.len() > RULES_MAX {
            let (found, max) = (rules.len(), RULES_MAX);
            return invalid(RULES_MAX, Reason::Rules { found, max });
        }
        for (index, rule) in rules.iter().enumerate() {
            let lists = [rule.types.len(), rule.actions.len(), rule.requires.len(), rule.forbids.len()];
            let conditions = rule.forbids.iter().map(Vec::len);
            let longest = lists.into_iter().chain(conditions).max().unwrap_or(0);
            if longest > ITEMS_MAX {
                let (found, max) = (longest, ITEMS_MAX);
                return invalid(index, Reason::ListOfRule { found, max });
            }
            let is_empty = rule.requires.is_empty() && rule.forbids.is_empty() && rule.evidence_min == 0;
            let mut conditions = rule.forbids.iter().flatten();
            if let Some(inexact) = conditions.find(|condition| !condition.is.is_exact()) {
                return invalid(index, Reason::Inexact(inexact.is.clone()));
            }
            if is_empty || rule.forbids.iter().any(Vec::is_empty) {
                return invalid(index, Reason::EmptyRule);
            }
        }
        Ok(())
    }

    fn applies_to(&self, subject: &RuleInput<'_>) -> bool {
        let of_type = self.types.is_empty() || self.types.contains(&subject.kind);
        let action = subject.action.unwrap_or_default();
        of_type && (self.actions.is_empty() || self.actions.iter().any(|one| one == action))
    }

    /// Checks a proposal.
    /// Returns a refusal with the rule's name if the proposal violates the rule.
    pub(crate) fn check(&self, subject: &RuleInput<'_>) -> Result<(), Refusal> {
        if !self.applies_to(subject) {
            return Ok(());
        }
        let refuse = |detail: Reason| Err(Refusal::violation(self.name.as_str(), detail));
        let missing = self.requires.iter().find(|field| find(subject.text, field).is_none());
        if let Some(field) = missing {
            return refuse(Reason::Required(field.clone()));
        }
        let is_met = |condition: &Condition| {
            let forbidden = condition.is.compared_at(subject.level);
            find(subject.text, &condition.field).is_some_and(|found| found == *forbidden)
        };
        if let Some(forbidden) = self.forbids.iter().find(|all| all.iter().all(is_met)) {
            return refuse(Reason::Together(forbidden.clone()));
        }
        let required = usize::try_from(self.evidence_min).unwrap_or(usize::MAX);
        if subject.evidence < required {
            let found = subject.evidence;
            return refuse(Reason::Evidence { found, asked: required });
        }
        Ok(())
    }
}

/// Returns the JSON text of a field, as the document has it.
pub(crate) fn find(document: &str, Field(field): &Field) -> Option<String> {
    let mut text = document.to_owned();
    for name in field.split('.') {
        let mut members: BTreeMap<String, Box<RawValue>> =
            from_slice_strict(text.as_bytes(), JsonLimits::default()).ok()?;
        text = members.remove(name)?.get().to_owned();
    }
    Some(text)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn rule(alter: serde_json::Value) -> Result<EthicalRule, String> {
        let mut rule = json!({
            "name": "no-harm", "principle": "non_maleficence", "types": ["emergency_action"],
            "actions": [], "requires": ["impact.affected"], "evidence_min": 1,
            "forbids": [[{"field": "impact.reversible", "is": false}, {"field": "action", "is": "terminate"}]],
        });
        for (member, value) in alter.as_object().unwrap() {
            rule[member] = value.clone();
        }
        let rule: Result<EthicalRule, _> = from_slice_strict(rule.to_string().as_bytes(), JsonLimits::default());
        rule.map_err(|error| error.stable_text())
    }

    fn check(rule: &EthicalRule, document: serde_json::Value, evidence: usize) -> Result<(), String> {
        let subject = RuleInput {
            kind: ProposalType::EmergencyAction,
            action: document["action"].as_str(),
            evidence,
            text: &document.to_string(),
            level: Level::LATEST,
        };
        rule.check(&subject).map_err(|refusal| refusal.to_string())
    }

    #[test]
    fn a_refusal_says_what_the_rule_requires() {
        let rule = rule(json!({})).unwrap();
        let document = |reversible| json!({"action": "terminate", "impact": {"affected": 3, "reversible": reversible}});
        assert_eq!(check(&rule, document(true), 1), Ok(()));
        let refused = |document, evidence| check(&rule, document, evidence).unwrap_err();
        assert_eq!(refused(json!({"impact": {}}), 1), "no-harm: `impact.affected` is required here");
        assert!(refused(document(false), 1).contains("may not stand together"));
        assert!(refused(document(true), 0).contains("1 are required"));
        let other =
            RuleInput { kind: ProposalType::Decision, action: None, evidence: 0, text: "{}", level: Level::LATEST };
        assert!(rule.check(&other).is_ok(), "the rule was applied to a decision");
    }

    #[test]
    fn ambiguous_and_empty_rules_are_refused() {
        let forbids = |is: &serde_json::Value| json!({"forbids": [[{"field": "a", "is": is}]]});
        for is in [json!([1]), json!({}), json!(null), json!("x".repeat(2_000))] {
            let message = rule(forbids(&is)).unwrap_err();
            assert!(message.contains("a text, a number"), "{is}: {message}");
        }
        for is in [json!(0.5), json!(1e300)] {
            let rule = rule(forbids(&is)).unwrap();
            let refusal = EthicalRule::check_all(&[rule]).unwrap_err();
            assert!(refusal.to_string().contains("many spellings"), "{refusal}");
        }
        assert!(rule(json!({"requires": ["a..b"]})).is_err());
        assert!(rule(json!({"random": true})).is_err());
        for empty in [
            json!({"requires": [], "forbids": [], "evidence_min": 0}),
            json!({"forbids": [[]]}),
            json!({"requires": vec!["a"; 17]}),
        ] {
            let rule = rule(empty.clone()).unwrap();
            assert!(EthicalRule::check_all(&[rule]).is_err(), "{empty}");
        }
    }
}
