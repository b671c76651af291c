//! Says what a proposal does if it is approved, from the bytes that its voters sign. Its title plays no part.

use std::collections::BTreeMap;

use aegis_answers::exact_json;
use aegis_answers::proposals::Proposal;
use aegis_language::{Text, t};
use aegis_ledger::{
    Approval, Document, KEEP_OLD_KEY_PARAMETER, LedgerChange, ParameterChange, ProposalType, SECRET_BALLOTS_PARAMETER,
    SIGNERS_PARAMETER, SIGNING_KEY_PARAMETER, SignerDefinition, SignerSubject, Standing,
};
use serde_json::{Map, Value, json};
use unicode_normalization::UnicodeNormalization as _;

use crate::action::{for_terminal, parse_fields};
use crate::approval::{requested_action, signer_subject};
use crate::parameters::describe_change;
use crate::signing::SubjectWords;

/// The parameters that Aegis reads itself.
const OWN_PARAMETERS: [&str; 4] =
    [SECRET_BALLOTS_PARAMETER, SIGNERS_PARAMETER, SIGNING_KEY_PARAMETER, KEEP_OLD_KEY_PARAMETER];
/// The fields that make the content of another type look like a change of the cluster.
const CHANGE_FIELDS: [&str; 5] = ["committee", "deciders", "policy", "policies", "report_weights"];

type Fields = Map<String, Value>;

/// The effect that a proposal has if it is approved.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DocumentEffect {
    /// A signer signs something, or is created, changed or ended.
    Signer(SubjectWords),
    /// The requester may run a command, or carry out another action, once.
    Action(Fields),
    /// The cluster changes as the remark says.
    Change { remark: Text, content: Fields },
    /// Parameters change that only other programs read.
    Parameters { remark: Text, content: Fields },
    /// The effects are outside Aegis. The fields are the document's content, action and target.
    Outside { fields: Fields, looks_like_change: bool },
    /// This version cannot read the document, so its effect can be anything.
    Unknown(String),
}

impl DocumentEffect {
    /// `present` is the definition that the document names, if it changes a signer.
    pub fn of(text: &str, present: Option<&SignerDefinition>) -> Self {
        let known = Document::read(text).ok().and_then(|document| Self::of_document(&document, present));
        known.unwrap_or_else(|| Self::Unknown(text.to_owned()))
    }

    fn of_document(document: &Document, present: Option<&SignerDefinition>) -> Option<Self> {
        let fields = |json: &str| parse_fields(json).ok();
        if let Some((named, subject)) = SignerSubject::of(document).ok()?
            && let Some(words) = SubjectWords::new(&named.name, &subject, present)
        {
            return Some(Self::Signer(words));
        }
        if document.is_approval() {
            return fields(Approval::read(&document.content).ok()?.action.get()).map(Self::Action);
        }
        let mut content = fields(&document.content)?;
        if let Some(change) = document.parameter_change() {
            return Some(match own_parameter_remark(&change).filter(|_| document.space.is_none()) {
                Some(remark) => Self::Change { remark, content },
                None => Self::Parameters { remark: describe_change(&change, &BTreeMap::new()), content },
            });
        }
        if let Some(remark) = document.change().and_then(|change| change_remark(change, document)) {
            return Some(Self::Change { remark, content });
        }
        let is_of_change = matches!(document.kind, ProposalType::PolicyUpdate | ProposalType::ConfigurationChange);
        let mut names = CHANGE_FIELDS.iter().chain(&OWN_PARAMETERS);
        let actions = [document.action.as_deref(), content.get("action").and_then(Value::as_str)];
        let looks_like_change = is_of_change
            || names.any(|name| content.keys().any(|key| key.trim().eq_ignore_ascii_case(name)))
            || ["module", "enabled"].iter().all(|name| content.contains_key(*name))
            || actions.into_iter().flatten().any(resembles_own_action);
        // The options show their labels.
        if !document.options.is_empty() {
            content.remove("alternatives");
        }
        let content = (!content.is_empty()).then(|| content.into());
        let [action, target] = [&document.action, &document.target].map(|text| text.clone().map(Value::from));
        let fields = [("action", action), ("target", target), ("content", content)].into_iter();
        let fields = fields.filter_map(|(name, value)| Some((name.to_owned(), value?))).collect();
        Some(Self::Outside { fields, looks_like_change })
    }

    /// Returns true if an approval lets something happen without another step of people, so that a person should confirm a vote
    /// for it.
    pub const fn needs_consent(&self) -> bool {
        !matches!(self, Self::Outside { .. } | Self::Parameters { .. })
    }

    /// Says in one sentence how the cluster changes, or that it does not although it seems so.
    pub fn remark(&self) -> Option<Text> {
        match self {
            Self::Change { remark, .. } | Self::Parameters { remark, .. } => Some(remark.clone()),
            Self::Outside { looks_like_change, .. } => looks_like_change.then(|| t!("effect-only-looks-like-change")),
            Self::Unknown(_) => Some(t!("effect-unknown-document")),
            Self::Signer(_) | Self::Action(_) => None,
        }
    }

    /// Warns if a document only looks like a change of the cluster.
    pub fn warning(text: &str) -> Option<Text> {
        let effect = Self::of(text, None);
        effect.remark().filter(|_| matches!(effect, Self::Outside { .. }))
    }

    /// Says from a node's answer which values a proposal replaces, or why it changes nothing.
    pub fn remark_of(proposal: &Proposal) -> Option<Text> {
        if let Some(later) = proposal.state.conflict {
            return Some(t!("effect-conflict", later = Text::verbatim(later)));
        }
        let document = json!({
            "title": proposal.title, "description": "", "type": proposal.r#type, "action": proposal.action,
            "target": proposal.target, "content": exact_json(proposal.content.get()).ok()?,
        });
        let document = document.to_string();
        match Document::read(&document).ok().and_then(|document| document.parameter_change()) {
            Some(change) => Some(describe_change(&change, &proposal.state.replaces)),
            None => Self::warning(&document).filter(|_| SubjectWords::of_decision(proposal, None).is_none()),
        }
    }

    /// Formats the effect for a terminal. The text is empty if the document says no more than its title and description.
    pub fn text(&self) -> String {
        let remark = self.remark().map(|remark| format!("{remark}\n")).unwrap_or_default();
        match self {
            Self::Signer(words) => signer_subject(words),
            Self::Action(fields) => requested_action(fields),
            Self::Change { content: fields, .. }
            | Self::Parameters { content: fields, .. }
            | Self::Outside { fields, .. } => remark + &for_terminal(fields),
            Self::Unknown(text) => {
                remark + &for_terminal(&Fields::from_iter([("document".to_owned(), text.as_str().into())]))
            }
        }
    }
}

/// Returns true if a word is an action of the ledger, apart from capitals, signs, the word "agent" and one typing error.
fn resembles_own_action(word: &str) -> bool {
    let letters = word.nfkd().filter(|it| it.is_alphabetic()).flat_map(char::to_lowercase);
    let letters = letters.collect::<String>().replace("agent", "");
    let stem = letters.trim_end_matches("ed");
    LedgerChange::actions().any(|action| strsim::osa_distance(stem, action) <= 1)
}

fn own_parameter_remark(change: &ParameterChange) -> Option<Text> {
    let sets = |own: &str| change.values.iter().any(|(name, _)| name.as_str() == own);
    if sets(SIGNING_KEY_PARAMETER) {
        return Some(t!("effect-signing-keys"));
    }
    OWN_PARAMETERS.into_iter().any(sets).then(|| t!("effect-experiment"))
}

/// Returns `None` for parameters, since the ledger refuses those that get here.
fn change_remark(change: LedgerChange, document: &Document) -> Option<Text> {
    let target = aegis_answers::plain(document.target.as_deref().unwrap_or_default());
    Some(match change {
        LedgerChange::Committee => t!("effect-committee"),
        LedgerChange::Deciders => t!("effect-deciders"),
        LedgerChange::MeetingRules => t!("effect-meeting-rules"),
        LedgerChange::Parameters => return None,
        LedgerChange::Policies => t!("effect-policies"),
        LedgerChange::Category => t!("effect-category-policy"),
        LedgerChange::ReportWeights => t!("effect-report-weights"),
        LedgerChange::Module => t!("effect-module"),
        LedgerChange::Rollback => t!("effect-rollback", target),
        LedgerChange::Standing(Standing::Active) => t!("effect-agent-active", target),
        LedgerChange::Standing(Standing::Removed) => t!("effect-agent-removed", target),
        LedgerChange::Standing(Standing::Restricted) => t!("effect-agent-restricted", target),
        LedgerChange::Standing(Standing::Quarantined) => t!("effect-agent-quarantined", target),
        LedgerChange::Standing(Standing::Escalated) => t!("effect-agent-escalated", target),
        LedgerChange::Standing(Standing::Terminated) => t!("effect-agent-terminated", target),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn effect(fields: &Value) -> DocumentEffect {
        let mut document = json!({"title": "Tidy up", "description": "", "type": "decision", "content": {}});
        document.as_object_mut().unwrap().extend(fields.as_object().unwrap().clone());
        DocumentEffect::of(&document.to_string(), None)
    }

    #[test]
    fn a_harmless_title_hides_no_effect() {
        let approval =
            json!({"requester": "ann", "run_sha256": "0".repeat(64), "action": {"program": "rm", "arguments": ["-r"]}});
        for (fields, expected) in [
            (json!({"action": "terminate", "target": "ben"}), "the agent ben is terminated"),
            (json!({"action": "rollback", "target": "prop_3"}), "the changes of prop_3 are undone"),
            (json!({"type": "configuration_change", "content": {"deciders": ["eve"]}}), "deciders  [eve]"),
            (json!({"type": "emergency_action", "content": {"signers.new_key": "2"}}), "every signer gets a new key"),
            (json!({"type": "approval", "electorate": ["ben"], "quorum": "1", "content": approval}), "program    rm"),
            (json!({"added_later": "pays"}), "pays"),
        ] {
            let effect = effect(&fields);
            assert!(effect.needs_consent() && effect.text().contains(expected), "{}", effect.text());
        }
    }

    #[test]
    fn every_other_spelling_of_an_action_says_that_it_changes_nothing() {
        let warns = |fields| effect(&fields).text().contains("changes nothing in Aegis");
        for action in ["quarantine", "restrict", "escalate", "terminate", "release", "rollback"] {
            assert!(!warns(json!({"action": action, "target": "ben"})));
            assert!(warns(json!({"content": {"action": action}})));
            let (head, tail) = action.split_at(4);
            for spelling in [
                action.to_uppercase(),
                format!("{}{tail}", head.to_uppercase()),
                format!("{head}_{tail}"),
                format!("{head}{}", &tail[1..]),
                format!("{action} "),
                format!("{action}_agent"),
                format!("{}ed", action.trim_end_matches('e')),
            ] {
                assert!(warns(json!({"action": spelling, "target": "ben"})), "{spelling}");
            }
        }
        for action in ["deploy", "restart", "fallback", "release_notes"] {
            assert!(!warns(json!({"action": action})), "{action}");
        }
    }

    #[test]
    fn a_proposal_that_only_looks_like_a_change_says_so() {
        for fields in [
            json!({"type": "policy_update", "content": {"threshold": "2/3"}}),
            json!({"content": {"experiments.signers": true}}),
            json!({"type": "emergency_action", "content": {"signers.new_key": "2", "why": "stolen"}}),
        ] {
            let effect = effect(&fields);
            assert!(!effect.needs_consent() && effect.text().starts_with("this looks like a change"), "{fields}");
        }
        assert_eq!(effect(&json!({})).text(), "");
        assert_eq!(effect(&json!({"content": {"amount": 5}})).text(), "  content\n    amount  5\n");
    }
}
