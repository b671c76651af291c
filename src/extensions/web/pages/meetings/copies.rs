//! The page on which the chair puts an item again: after a cancellation or too few votes, as amended, with other candidates, or as a run-off.

use std::collections::BTreeMap;

use aegis_answers::meetings::MeetingAnswer;
use aegis_answers::proposals::{self, Proposal};
use aegis_crypto::canonicalize;
use aegis_explain::OptionLabels;
use aegis_explain::meeting::title_of;
use aegis_language::{Language, Text, t};
use aegis_ledger::{NONE_OPTION, Status, TieRule};
use askama::Template;
use serde_json::value::{RawValue, to_raw_value};
use serde_json::{Value, json};

use super::address_of;
use super::agenda::Agenda;
use super::form::{SigningButton, SigningForm, render};
use crate::api::{Api, ApiError, read};
use crate::page::HtmlPage;
use crate::pages::markdown::Description;
use crate::pages::signed_form::{fields, refusal};
use crate::request::BrowserRequest;
use crate::shell::Shell;

#[derive(Template)]
#[template(path = "meeting-copy.html")]
struct CopyPage {
    shell: Shell,
    title: Text,
    original: Proposal,
    remark: Option<Text>,
    candidates: Vec<Candidate>,
    can_add: bool,
    /// `None` while the chair chooses the candidates.
    button: Option<SigningButton>,
    back: String,
    refusal: Option<Text>,
}

struct Candidate {
    id: String,
    name: String,
}

/// Sets a field in a JSON object, or removes it for `null`. All other values stay as they are written.
fn with_field(object: &str, path: &[&str], value: &Value) -> serde_json::Result<Box<RawValue>> {
    let Some((name, rest)) = path.split_first() else {
        return to_raw_value(value);
    };
    let mut fields: BTreeMap<String, Box<RawValue>> = serde_json::from_str(object)?;
    let inner = fields.remove(*name);
    if !value.is_null() || !rest.is_empty() {
        fields.insert((*name).to_owned(), with_field(inner.as_deref().map_or("{}", RawValue::get), rest, value)?);
    }
    to_raw_value(&fields)
}

type Changes = Vec<(Vec<&'static str>, Value)>;

fn setting(name: &'static str, value: Value) -> (Vec<&'static str>, Value) {
    (vec!["metadata", "aegis", name], value)
}

fn has_none(election: &Proposal) -> bool {
    election.state.counting.as_ref().is_some_and(|it| it.none_of_these)
}

/// Returns the candidates who can stand again.
fn candidates_of(election: &Proposal) -> Vec<Candidate> {
    let (labels, run_off) = (OptionLabels::of(election), &election.state.run_off);
    let ids = labels.ids().filter(|id| !has_none(election) || *id != NONE_OPTION);
    let ids = ids.filter(|id| run_off.is_empty() || run_off.iter().any(|left| left.as_str() == *id));
    ids.map(|id| Candidate { id: id.to_owned(), name: labels.label(id).unwrap_or(id).to_owned() }).collect()
}

/// Adds a candidate for each new name. Their ids sort last, so that they win no tie. Without labels, the names are the ids.
fn add_candidates(candidates: &mut Vec<Candidate>, election: &Proposal, names: &str) {
    let labels = OptionLabels::of(election);
    let numbers = labels.ids().filter_map(|id| id.strip_prefix("option-")?.parse::<u16>().ok());
    let names = names.lines().map(str::trim).filter(|it| !it.is_empty());
    for (number, name) in (u32::from(numbers.max().unwrap_or(0)) + 1..).zip(names) {
        if candidates.iter().all(|it| it.name.to_lowercase() != name.to_lowercase()) {
            let id = if labels.has_labels() { format!("option-{number:02}") } else { name.replace(' ', "-") };
            candidates.push(Candidate { id, name: name.to_owned() });
        }
    }
}

/// Returns the changes that give an election these candidates. It adds "None of these" to them where that is needed.
fn with_candidates(election: &Proposal, candidates: &mut Vec<Candidate>, language: Language) -> Changes {
    let (state, labels) = (&election.state, OptionLabels::of(election));
    let mut changes = vec![setting("narrows", json!(election.proposal_id))];
    if has_none(election) || candidates.len() < 2 {
        let name =
            labels.label(NONE_OPTION).map_or_else(|| t!("ballot-none-label").in_language(language), str::to_owned);
        candidates.push(Candidate { id: NONE_OPTION.to_owned(), name });
        changes.push(setting("none_of_these", json!(true)));
    }
    let seats = (state.seats() as usize).saturating_sub(state.elected.len()).min(candidates.len());
    let mut choices_max = candidates.len();
    if !state.run_off.is_empty() {
        choices_max = seats;
        changes.extend([setting("majority", Value::Null), setting("tie", json!(TieRule::Undecided))]);
    }
    changes.push(setting("seats", json!((seats > 1).then_some(seats))));
    changes.push(setting("choose", json!(state.choose().map(|limit| (limit as usize).min(choices_max)))));
    if labels.has_labels() {
        changes.push((vec!["content", "alternatives"], candidates.iter().map(|it| &*it.name).collect()));
    }
    // The option of a budget keeps its cost.
    let option = |new: &Candidate| {
        let known = election.options().iter().find(|it| it.id() == new.id);
        known.map_or_else(|| json!(new.id), |it| json!(it))
    };
    changes.push((vec!["options"], candidates.iter().map(option).collect()));
    changes
}

async fn changed_document(api: &dyn Api, original: &Proposal, changes: Changes) -> Result<String, ApiError> {
    let target = proposals::DOCUMENT.of(original.proposal_id);
    let mut text = String::from_utf8_lossy(&api.get(&target).await?).into_owned();
    for (path, value) in changes {
        let changed =
            with_field(&text, &path, &value).map_err(|error| ApiError::unreadable(target.as_str(), &error))?;
        changed.get().clone_into(&mut text);
    }
    canonicalize(&text, u8::MAX).map_err(|error| ApiError::unreadable(target.as_str(), &error))
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    meeting: MeetingAnswer,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let agenda = Agenda(&meeting);
    let item = request.parameter("of").and_then(|id| agenda.item(id.parse().ok()?)).ok_or_else(ApiError::hidden)?;
    let amendment = item.passed_amendment;
    let original = read(api, proposals::READ.of(amendment.unwrap_or(item.proposal_id))).await?;
    let can_add = item.takes_candidates && original.budget.is_none();
    let (mut candidates, kept) = (candidates_of(&original), fields(request.query, "keep"));
    let (remark, changes) = if amendment.is_some() {
        (Some(t!("meeting-wording-takes-place-motion")), Some(vec![setting("amendment", json!(original.proposal_id))]))
    } else if original.options().is_empty() || item.status == Status::NoQuorum {
        (None, Some(Changes::new()))
    } else if item.needs_run_off {
        (Some(t!("meeting-most-votes-win")), Some(with_candidates(&original, &mut candidates, shell.language)))
    } else if kept.is_empty() {
        (None, None)
    } else {
        candidates.retain(|it| kept.contains(&it.id));
        add_candidates(&mut candidates, &original, &request.parameter("add").unwrap_or_default());
        (None, Some(with_candidates(&original, &mut candidates, shell.language)))
    };
    let (back, mut button) = (address_of(&meeting), None);
    if let Some(changes) = changes {
        // An old original may lack the rule for ties, which a new document needs.
        let has_seats = !original.options().is_empty() && original.budget.is_none();
        let tie = original.state.counting.as_ref().map_or(json!(TieRule::ById), |it| json!(it.tie));
        let changes = has_seats.then(|| setting("tie", tie)).into_iter().chain(changes).collect();
        let document = changed_document(api, &original, changes).await?;
        button = Some(SigningForm::of_proposal(document, back.clone()).button(t!("meeting-put-meeting")));
    }
    let title = match amendment {
        Some(_) => Text::verbatim(&original.title),
        None => title_of(&original),
    };
    let page =
        CopyPage { shell, title, original, remark, candidates, can_add, button, back, refusal: refusal(request) };
    Ok(render(&page, &page.shell))
}
