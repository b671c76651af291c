//! The action that approvers are asked to approve.

use aegis_answers::approvals::ApprovalDetails;
use aegis_answers::proposals::{self, Proposal};
use aegis_explain::approval::{COMMAND, command_line, named, word};

use aegis_explain::signing::{self, SubjectWords, definition_in, people_label, signer_of};
use aegis_language::{Text, ToText, t};
use aegis_ledger::{Document, ProposalNo, SignerDefinition};
use askama::Template;
use askama::filters::HtmlSafe;
use serde_json::{Map, Value};

use crate::api::{Api, ApiError};
use crate::people::{Names, Person};

/// The long fields of a command. Fields that `aegis gate` does not write are never folded.
const FOLDED: [&str; 5] = [
    "private_copy",
    "files",
    "found_at",
    "secret_environment",
    "environment",
];

/// An action as pairs of a name and a value.
#[derive(Debug, Default, PartialEq, Eq, Template)]
#[template(path = "action.html")]
pub(super) struct ActionView {
    /// The program with its arguments, if the action is a command.
    pub(super) command: Option<String>,
    /// Describes the signer's action, if the proposal is about one.
    heading: Option<Text>,
    shown: Vec<(Text, Text)>,
    folded: Vec<(Text, Text)>,
    /// The people whom a signer gets.
    people: Vec<Person>,
}

/// A template escapes its own values.
impl HtmlSafe for ActionView {}

impl ActionView {
    pub(super) async fn read(
        api: &dyn Api,
        approval: &ApprovalDetails,
        proposal: &Proposal,
    ) -> Result<Self, ApiError> {
        let present = replaced_definition(api, proposal).await?;
        if let Some(subject) = SubjectWords::of_approval(approval, present.as_ref()) {
            return Self::of_signer(api, subject, present.is_some()).await;
        }
        Ok(match approval.action_fields() {
            Ok(fields) => Self::of(fields),
            // Only a faulty node sends an action that is no object.
            Err(_) => Self {
                shown: vec![(t!("action-action"), approval.action.get().to_text())],
                ..Self::default()
            },
        })
    }

    /// Returns `None` unless the decision is about a signer.
    pub(super) async fn of_decision(
        api: &dyn Api,
        proposal: &Proposal,
    ) -> Result<Option<Self>, ApiError> {
        let present = replaced_definition(api, proposal).await?;
        match SubjectWords::of_decision(proposal, present.as_ref()) {
            Some(subject) => Self::of_signer(api, subject, present.is_some())
                .await
                .map(Some),
            None => Ok(None),
        }
    }

    async fn of_signer(
        api: &dyn Api,
        mut subject: SubjectWords,
        is_compared: bool,
    ) -> Result<Self, ApiError> {
        subject.facts.extend(is_compared.then(|| {
            (
                t!("signer-label-compared-with"),
                t!("signer-present-definition"),
            )
        }));
        let names = Names::read(api, &subject.people).await?;
        let mut people: Vec<_> = subject.people.iter().map(|id| names.of(id)).collect();
        people.sort();
        let facts = subject
            .facts
            .into_iter()
            .filter(|(name, _)| *name != people_label());
        Ok(Self {
            heading: Some(subject.heading.capitalised()),
            shown: facts
                .map(|(name, value)| (name.capitalised(), value))
                .collect(),
            people,
            ..Self::default()
        })
    }

    fn of(mut fields: Map<String, Value>) -> Self {
        let mut view = Self {
            command: command_line(&fields),
            ..Self::default()
        };
        for (name, label) in COMMAND.iter().filter(|_| view.command.is_some()) {
            let list = match FOLDED.contains(name) {
                true => &mut view.folded,
                false => &mut view.shown,
            };
            let value = fields.remove(*name);
            let value = value.filter(|_| !["program", "arguments"].contains(name));
            list.extend(value.map(|value| (label().capitalised(), written(&value).to_text())));
        }
        let others = fields.iter();
        view.shown
            .extend(others.map(|(name, value)| (named(name).to_text(), written(value).to_text())));
        view
    }
}

/// Reads the definition that a proposal replaces, if it changes a signer.
async fn replaced_definition(
    api: &dyn Api,
    proposal: &Proposal,
) -> Result<Option<SignerDefinition>, ApiError> {
    if signer_of(proposal).is_none() {
        return Ok(None);
    }
    let document = async |id: ProposalNo| {
        let text = api.get(&proposals::DOCUMENT.of(id)).await?;
        Ok::<_, ApiError>(Document::read(&String::from_utf8_lossy(&text)).ok())
    };
    let Some(replaced) = document(*proposal.proposal_id)
        .await?
        .as_ref()
        .and_then(signing::replaced_definition)
    else {
        return Ok(None);
    };
    Ok(document(replaced)
        .await?
        .as_ref()
        .and_then(definition_in)
        .map(|(_, definition)| definition))
}

/// Writes a text as it is, a list as for a shell, and an object with a line for each field.
fn written(value: &Value) -> String {
    let (parts, separator): (Vec<String>, _) = match value {
        Value::String(text) => return text.clone(),
        Value::Array(items) if !items.is_empty() => (items.iter().map(word).collect(), " "),
        Value::Object(fields) if !fields.is_empty() => {
            let line = |(name, value): (&String, _)| format!("{}: {}", named(name), word(value));
            (fields.iter().map(line).collect(), "\n")
        }
        other => return other.to_string(),
    };
    parts.join(separator)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn view(action: &Value) -> ActionView {
        ActionView::of(action.as_object().unwrap().clone())
    }

    fn lines(pairs: &[(Text, Text)]) -> Vec<String> {
        pairs
            .iter()
            .map(|(name, value)| format!("{name}: {value}"))
            .collect()
    }

    #[test]
    fn only_the_long_fields_of_a_command_are_folded() {
        let action = json!({
            "environment": {"STAGE": "x\nPATH: /"}, "arguments": ["a b", "c"], "program": "./deploy",
            "machine": "build-7", "not_fixed": ["prod.db"], "pay": 100,
        });
        let view = view(&action);
        assert_eq!(view.command.unwrap(), "./deploy 'a b' c");
        assert_eq!(
            lines(&view.shown),
            ["Machine: build-7", "May change: prod.db", "pay: 100"]
        );
        assert_eq!(lines(&view.folded), [r"Environment: STAGE: $'x\nPATH: /'"]);
    }

    #[test]
    fn nothing_is_folded_in_other_actions() {
        let view = view(&json!({"files": ["a"], "program": 1}));
        assert_eq!(lines(&view.shown), ["files: a", "program: 1"]);
        assert!(view.command.is_none() && view.folded.is_empty());
    }
}
