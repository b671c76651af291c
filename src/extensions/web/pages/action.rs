//! The action that approvers are asked to approve.

use aegis_answers::approvals::ApprovalDetails;
use aegis_answers::proposals::{self, Proposal};
use aegis_explain::action::{ShownField, ShownValue, command_line, parse_fields, shown_fields};
use aegis_explain::signing::{self, SubjectWords, definition_in, people_label, signer_of};
use aegis_language::{Text, ToText, t};
use aegis_ledger::{Document, ProposalNo, SignerDefinition};
use askama::Template;
use askama::filters::HtmlSafe;
use serde_json::{Map, Value};

use crate::api::{Api, ApiError};
use crate::people::{Names, Person};

/// The long fields of a command. Fields that `aegis gate` does not write are never folded.
const FOLDED: [&str; 5] = ["private_copy", "files", "found_at", "secret_environment", "environment"];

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
    pub(super) async fn read(api: &dyn Api, approval: &ApprovalDetails, proposal: &Proposal) -> Result<Self, ApiError> {
        let present = replaced_definition(api, proposal).await?;
        if let Some(subject) = SubjectWords::of_approval(approval, present.as_ref()) {
            return Self::of_signer(api, subject, present.is_some()).await;
        }
        Ok(match parse_fields(approval.action.get()) {
            Ok(fields) => Self::of(&fields),
            // Only a faulty node sends an action that is no object.
            Err(_) => Self { shown: vec![(t!("action-action"), approval.action.get().to_text())], ..Self::default() },
        })
    }

    /// Returns `None` unless the decision is about a signer.
    pub(super) async fn of_decision(api: &dyn Api, proposal: &Proposal) -> Result<Option<Self>, ApiError> {
        let present = replaced_definition(api, proposal).await?;
        match SubjectWords::of_decision(proposal, present.as_ref()) {
            Some(subject) => Self::of_signer(api, subject, present.is_some()).await.map(Some),
            None => Ok(None),
        }
    }

    async fn of_signer(api: &dyn Api, mut subject: SubjectWords, is_compared: bool) -> Result<Self, ApiError> {
        subject.facts.extend(is_compared.then(|| (t!("signer-label-compared-with"), t!("signer-present-definition"))));
        let names = Names::read(api, &subject.people).await?;
        let mut people: Vec<_> = subject.people.iter().map(|id| names.of(id)).collect();
        people.sort();
        let facts = subject.facts.into_iter().filter(|(name, _)| *name != people_label());
        Ok(Self {
            heading: Some(subject.heading.capitalised()),
            shown: facts.map(|(name, value)| (name.capitalised(), value)).collect(),
            people,
            ..Self::default()
        })
    }

    fn of(fields: &Map<String, Value>) -> Self {
        let mut view = Self { command: command_line(fields), ..Self::default() };
        for ShownField { known_as, name, value } in shown_fields(fields) {
            let value = match value {
                ShownValue::Beside(line) => marked(&line),
                ShownValue::Below(lines) => Text::joined(lines.iter().map(|line| marked(line)), ""),
            };
            match known_as {
                None => view.shown.push((marked(&name.to_string()), value)),
                Some("program" | "arguments") => {}
                Some(known) if FOLDED.contains(&known) => view.folded.push((name.capitalised(), value)),
                Some(_) => view.shown.push((name.capitalised(), value)),
            }
        }
        view
    }
}

/// A browser wraps a line wherever it must. So the style sheet indents the rest of it, and draws a dot for each space.
fn marked(line: &str) -> Text {
    let chars = Vec::from_iter(line.chars());
    let runs =
        chars.chunk_by(|a, b| (*a == ' ') == (*b == ' ')).map(|run| match Text::verbatim(String::from_iter(run)) {
            spaces if run[0] == ' ' => spaces.within("i", &[]),
            word => word,
        });
    Text::joined(runs, "").within("span", &[("class", "line"), ("dir", "ltr")])
}

/// Reads the definition that a proposal replaces, if it changes a signer.
async fn replaced_definition(api: &dyn Api, proposal: &Proposal) -> Result<Option<SignerDefinition>, ApiError> {
    if signer_of(proposal).is_none() {
        return Ok(None);
    }
    let document = async |id: ProposalNo| {
        let text = api.get(&proposals::DOCUMENT.of(id)).await?;
        Ok::<_, ApiError>(Document::read(&String::from_utf8_lossy(&text)).ok())
    };
    let Some(replaced) = document(*proposal.proposal_id).await?.as_ref().and_then(signing::replaced_definition) else {
        return Ok(None);
    };
    Ok(document(replaced).await?.as_ref().and_then(definition_in).map(|(_, definition)| definition))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn view(action: &Value) -> ActionView {
        ActionView::of(action.as_object().unwrap())
    }

    fn lines(pairs: &[(Text, Text)]) -> Vec<String> {
        pairs.iter().map(|(name, value)| format!("{name}: {value}")).collect()
    }

    #[test]
    fn only_the_long_fields_of_a_command_are_folded() {
        let action = json!({
            "environment": {"STAGE": "x\nPATH: /"}, "arguments": ["a b", "c"], "program": "./deploy",
            "machine": "build-7", "not_fixed": ["prod.db"], "pay": 100,
        });
        let view = view(&action);
        assert_eq!(view.command.unwrap(), "./deploy 'a b' c");
        assert_eq!(lines(&view.shown), ["Machine: build-7", "May change: prod.db", "\"pay\": 100"]);
        assert_eq!(lines(&view.folded), ["Environment: STAGE  │ x  │ PATH: /  └"]);
    }

    #[test]
    fn different_actions_never_look_the_same() {
        let mut pages = std::collections::HashMap::new();
        for action in aegis_testkit::actions::similar_actions(4_000) {
            let view = ActionView::of(&parse_fields(&action).unwrap());
            let html = crate::page::HtmlPage::part(aegis_language::Language::ENGLISH, &view).body;
            let html = String::from_utf8(html.into()).unwrap();
            let mut seen = html
                .split("<i>")
                .map(|it| match it.split_once("</i>") {
                    Some((spaces, rest)) => "·".repeat(spaces.len()) + rest,
                    None => it.to_owned(),
                })
                .collect::<String>();
            seen.retain(|it| !it.is_whitespace() && !aegis_files::text::is_invisible(it));
            assert_eq!(pages.insert(seen, action.clone()), None, "{action}");
        }
    }

    #[test]
    fn nothing_is_folded_in_other_actions() {
        let view = view(&json!({"files": ["a"], "program": 1}));
        assert_eq!(lines(&view.shown), ["files: [a]", "program: 1"]);
        assert!(view.command.is_none() && view.folded.is_empty());
    }
}
