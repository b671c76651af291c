//! The action that approvers are asked to approve.

use aegis_answers::approvals::ApprovalDetails;
use aegis_answers::proposals::{self, Proposal};
use aegis_explain::approval::{COMMAND, command_line, named, word};
use aegis_explain::capitalised;
use aegis_explain::signing::{self, SubjectWords, definition_in, signer_of};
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
    heading: Option<String>,
    shown: Vec<(String, String)>,
    folded: Vec<(String, String)>,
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
                shown: vec![("Action".to_owned(), approval.action.get().to_owned())],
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
                "compared with",
                "the present definition, as the node reports it".to_owned(),
            )
        }));
        let names = Names::read(api, &subject.people).await?;
        let mut people: Vec<_> = subject.people.iter().map(|id| names.of(id)).collect();
        people.sort();
        let facts = subject
            .facts
            .into_iter()
            .filter(|(name, _)| *name != "people");
        Ok(Self {
            heading: Some(capitalised(&subject.heading)),
            shown: facts
                .map(|(name, value)| (capitalised(name), value))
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
            list.extend(value.map(|value| (capitalised(label), written(&value))));
        }
        let others = fields.iter();
        view.shown
            .extend(others.map(|(name, value)| (named(name), written(value))));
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

    fn pairs(pairs: &[(&str, &str)]) -> Vec<(String, String)> {
        let owned = |&(name, value): &(&str, &str)| (name.to_owned(), value.to_owned());
        pairs.iter().map(owned).collect()
    }

    #[test]
    fn only_the_long_fields_of_a_command_are_folded() {
        let action = json!({
            "environment": {"STAGE": "x\nPATH: /"}, "arguments": ["a b", "c"], "program": "./deploy",
            "machine": "build-7", "not_fixed": ["prod.db"], "pay": 100,
        });
        let expected = ActionView {
            command: Some("./deploy 'a b' c".to_owned()),
            heading: None,
            people: Vec::new(),
            shown: pairs(&[
                ("Machine", "build-7"),
                ("May change", "prod.db"),
                ("pay", "100"),
            ]),
            folded: pairs(&[("Environment", r"STAGE: $'x\nPATH: /'")]),
        };
        assert_eq!(view(&action), expected);
    }

    #[test]
    fn nothing_is_folded_in_other_actions() {
        let view = view(&json!({"files": ["a"], "program": 1}));
        assert_eq!(view.shown, pairs(&[("files", "a"), ("program", "1")]));
        assert!(view.command.is_none() && view.folded.is_empty());
    }
}
