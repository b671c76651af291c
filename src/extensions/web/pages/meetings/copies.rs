//! The page on which the chair puts an amended motion, a run-off, or an election without a candidate who has withdrawn.

use std::collections::BTreeMap;

use aegis_answers::meetings::MeetingAnswer;
use aegis_answers::proposals::{self, NONE_LABEL, Proposal};
use aegis_crypto::canonicalize;
use aegis_explain::OptionLabels;
use aegis_language::{Text, ToText, t};
use aegis_ledger::{NONE_OPTION, TieRule};
use serde_json::value::{RawValue, to_raw_value};
use serde_json::{Value, json};

use super::address_of;
use super::calling::CheckPage;
use super::form::{SigningForm, render};
use crate::api::{Api, ApiError, read};
use crate::page::HtmlPage;
use crate::pages::signed_form::refusal;
use crate::request::BrowserRequest;
use crate::shell::Shell;

/// Sets a field in a JSON object, or removes it for `null`. All other values stay as they are written.
fn with_field(object: &str, path: &[&str], value: &Value) -> serde_json::Result<Box<RawValue>> {
    let Some((name, rest)) = path.split_first() else {
        return to_raw_value(value);
    };
    let mut fields: BTreeMap<String, Box<RawValue>> = serde_json::from_str(object)?;
    let inner = fields.remove(*name);
    if !value.is_null() || !rest.is_empty() {
        fields.insert(
            (*name).to_owned(),
            with_field(inner.as_deref().map_or("{}", RawValue::get), rest, value)?,
        );
    }
    to_raw_value(&fields)
}

type Changes = Vec<(Vec<&'static str>, Value)>;

fn setting(name: &'static str, value: Value) -> (Vec<&'static str>, Value) {
    (vec!["metadata", "aegis", name], value)
}

/// Returns the changes that make an election its run-off, or a copy `without` an option, and the names that are left.
fn narrowed(election: &Proposal, without: Option<&str>) -> (Changes, Vec<String>) {
    let (state, labels) = (&election.state, OptionLabels::of(election));
    let has_none = state
        .counting
        .as_ref()
        .is_some_and(|counting| counting.none_of_these);
    let is_left = |id: &&str| match without {
        _ if has_none && *id == NONE_OPTION => true,
        Some(withdrawn) => *id != withdrawn,
        None => state.run_off.iter().any(|left| left.as_str() == *id),
    };
    let mut ids: Vec<_> = labels.ids().filter(is_left).collect();
    let mut shown: Vec<_> = ids.iter().map(|id| json!(labels.label(id))).collect();
    let mut changes = vec![setting("narrows", json!(election.proposal_id))];
    let mut names = labels.names(ids.iter().copied());
    if ids.len() < 2 {
        ids.push(NONE_OPTION);
        shown.push(json!(NONE_LABEL));
        names.push(NONE_LABEL.to_owned());
        changes.push(setting("none_of_these", json!(true)));
    }
    let open_seats = (state.seats() as usize).saturating_sub(state.elected.len());
    let seats = open_seats.min(ids.len());
    changes.push(setting("seats", json!((seats > 1).then_some(seats))));
    changes.push(setting(
        "choose",
        json!(
            state
                .choose()
                .map(|limit| (limit as usize).min(if without.is_some() {
                    ids.len()
                } else {
                    seats
                }))
        ),
    ));
    if without.is_none() {
        changes.extend([
            setting("majority", Value::Null),
            setting("tie", json!(TieRule::Undecided)),
        ]);
    }
    if shown[0].is_string() {
        changes.push((vec!["content", "alternatives"], shown.into()));
    }
    changes.push((vec!["options"], json!(ids)));
    (changes, names)
}

pub(super) async fn page(
    api: &dyn Api,
    shell: Shell,
    meeting: MeetingAnswer,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let id = request.parameter("of").ok_or_else(ApiError::hidden)?;
    let (original, without) = (
        read(api, proposals::READ.of(&id)).await?,
        request.parameter("without"),
    );
    let mut sentences = vec![original.description.to_text()];
    let (heading, changes) = if original.options().is_empty() {
        sentences.push(t!("meeting-wording-takes-place-motion"));
        (
            t!("meeting-put-amended-motion"),
            vec![setting("amendment", json!(original.proposal_id))],
        )
    } else {
        let (changes, names) = narrowed(&original, without.as_deref());
        sentences.push(t!("meeting-options", names = Text::series(names)));
        sentences.extend(without.is_none().then(|| t!("meeting-most-votes-win")));
        (
            if without.is_some() {
                t!("meeting-put-election-again")
            } else {
                t!("meeting-put-run-off")
            },
            changes,
        )
    };
    let target = proposals::DOCUMENT.of(&id);
    let mut text = String::from_utf8_lossy(&api.get(&target).await?).into_owned();
    for (path, value) in changes {
        let changed = with_field(&text, &path, &value)
            .map_err(|error| ApiError::unreadable(target.as_str(), &error))?;
        changed.get().clone_into(&mut text);
    }
    let document = canonicalize(&text, u8::MAX)
        .map_err(|error| ApiError::unreadable(target.as_str(), &error))?;
    let page = CheckPage {
        heading,
        title: original.title.to_text(),
        times: None,
        people: Vec::new(),
        sentences,
        button: SigningForm::of_proposal(document, address_of(&meeting))
            .button(t!("meeting-put-meeting")),
        back: address_of(&meeting),
        refusal: refusal(request),
        shell,
    };
    Ok(render(&page, &page.shell))
}
