//! Fills the form with the texts and the settings of another proposal.

use aegis_answers::Time;
use aegis_answers::proposals::{DocumentOption, Proposal};
use aegis_explain::time::duration;
use aegis_explain::{ElectionOutcome, OptionLabels};
use aegis_language::{Language, t};
use aegis_ledger::{
    AgentType, Category, Deadline, Document, Electorate, LedgerTime, Level, Majority, Method, NONE_OPTION,
    ProposalSettings, Ratio,
};
use jiff::Timestamp;
use serde_json::json;

use super::choices::UNTIL;
use super::drafting::TITLE_CHARS_MAX;
use super::fields::ProposalFields;

/// Adds the fields of a copy. Times that have passed are left out.
pub(super) fn copy(fields: &mut ProposalFields, proposal: &Proposal, document: &Document, now: Timestamp) {
    fields.add("title", &document.title);
    fields.add("text", &document.description);
    fields.add("why", proposal.justification.as_deref().unwrap_or_default());
    let review = proposal.review();
    fields.add("expect", review.expect.unwrap_or_default());
    fields.add("review", review.after_s.map(typed_duration).unwrap_or_default());
    copy_answers(fields, proposal, document);
    copy_electors(fields, document);
    if document.category != Category::Standard {
        fields.add("category", document.category.as_str());
    }
    let counting = document.counting();
    fields.add("tie", counting.tie.as_str());
    fields.add("needs", counting.later.majority.map_or("", Majority::as_str));
    fields.add("none", if counting.later.none_of_these { "yes" } else { "" });
    if counting.complete {
        fields.add("complete", "yes");
    }
    let seats = Some(counting.seats).filter(|seats| *seats > 1);
    let numbers = [
        ("seats", seats.map(|it| it.to_string())),
        ("choose", counting.choose.map(|it| it.to_string())),
        ("quorum", document.quorum.map(typed_share)),
        ("threshold", document.threshold.or(counting.threshold).map(typed_share)),
        ("absent", counting.absent.map(typed_share)),
        ("hold", counting.hold_s.map(typed_duration)),
        ("rounds", document.max_rounds.map(|it| it.to_string())),
    ];
    for (name, number) in numbers {
        fields.add(name, number.unwrap_or_default());
    }
    copy_schedule(fields, document, now);
}

/// Whether a vote has ended in a tie that decides nothing.
pub(in crate::pages) fn needs_run_off(proposal: &Proposal) -> bool {
    let is_tied = ElectionOutcome::of(proposal).is_some_and(|outcome| outcome.is_undecided());
    proposal.state.meeting().is_none() && (is_tied || !proposal.state.run_off.is_empty())
}

fn is_none(proposal: &Proposal, id: &str) -> bool {
    id == NONE_OPTION && proposal.state.counting.as_ref().is_some_and(|counting| counting.none_of_these)
}

/// Turns a copy into a single vote between the tied options, for the seats that are still empty.
pub(super) fn narrow_to_run_off(fields: &mut ProposalFields, proposal: &Proposal, language: Language) {
    let title = t!("propose-run-off", title = proposal.title).in_language(language);
    fields.set("title", String::from_iter(title.chars().take(TITLE_CHARS_MAX)));
    let labels = OptionLabels::of(proposal);
    let state = &proposal.state;
    let left = if state.run_off.is_empty() { &state.tied } else { &state.run_off };
    let is_left = |id: &&str| left.iter().any(|left| left.as_str() == *id) && !is_none(proposal, id);
    fields.set("options", labels.names(labels.ids().filter(is_left)).join("\n"));
    fields.set("needs", "");
    let seats = ElectionOutcome::of(proposal).map_or(state.seats() as usize, |outcome| outcome.tied_seats());
    fields.set("seats", seats);
    if fields.has("choose") {
        fields.set("choose", seats);
    }
    for of_series in ["every", "times", "until", "until-instant"] {
        fields.set(of_series, "");
    }
}

fn copy_answers(fields: &mut ProposalFields, proposal: &Proposal, document: &Document) {
    let Some(method) = document.method else {
        return;
    };
    match method {
        _ if document.options.is_empty() => return fields.add("majority", method.as_str()),
        Method::RankedChoice | Method::Condorcet => {
            fields.add("kind", "ranking");
            fields.add("ranking", method.as_str());
        }
        _ => fields.add("kind", method.as_str()),
    }
    let labels = OptionLabels::of(proposal);
    let options = proposal.options().iter().filter(|option| !is_none(proposal, option.id()));
    let lines = options.map(|option| {
        let name = labels.label(option.id()).unwrap_or(option.id());
        match option {
            DocumentOption::Costly { cost, .. } => format!("{name}: {cost}"),
            DocumentOption::Named(_) => name.to_owned(),
        }
    });
    fields.add("options", lines.collect::<Vec<_>>().join("\n"));
    if let Some(budget) = proposal.budget {
        fields.add("budget", budget);
        fields.add("currency", proposal.currency().unwrap_or_default());
    }
}

fn copy_electors(fields: &mut ProposalFields, document: &Document) {
    match &document.electorate {
        None => {}
        Some(Electorate::Agents(ids)) => ids.iter().for_each(|id| fields.add("who", id)),
        Some(Electorate::Filter(filter)) => {
            for group in filter.groups.iter().flatten() {
                fields.add("group", group);
            }
            if filter.types.as_deref() == Some(&[AgentType::Human]) {
                fields.add("people", "yes");
            }
        }
    }
}

fn copy_schedule(fields: &mut ProposalFields, document: &Document, now: Timestamp) {
    let future = |time: LedgerTime| Some(Time(time).timestamp()).filter(|time| *time > now);
    match document.deadline {
        Deadline::After(seconds) => fields.add("period", seconds),
        Deadline::At(deadline) => {
            if let Some(deadline) = future(deadline) {
                fields.add("period", UNTIL);
                fields.add_time("closes", deadline);
            }
        }
        Deadline::Policy => {}
    }
    // Old documents can have anything in the place of the settings.
    let settings = ProposalSettings::read(document.settings.as_deref(), Level::LATEST).unwrap_or_default();
    if let Some(opens) = settings.opens_at.and_then(future) {
        fields.add("start", "later");
        fields.add_time("opens", opens);
    }
    let results = json!(settings.results);
    let results = results.as_str().filter(|results| *results != "always");
    fields.add("results", results.unwrap_or_default());
    let Some(repeats) = settings.repeats else {
        return;
    };
    for (unit, count) in json!(repeats.every).as_object().into_iter().flatten() {
        fields.add("every", count);
        fields.add("unit", unit);
    }
    if let Some(times) = repeats.times {
        fields.add("times", times);
    }
    if let Some(until) = repeats.until.and_then(future) {
        fields.add_time("until", until);
    }
}

/// Writes a share as a percentage if that is exact.
fn typed_share(share: Ratio) -> String {
    let percent = share.ceil_of(100);
    if Ratio::new(percent, 100).is_ok_and(|whole| whole == share) { format!("{percent} %") } else { share.to_string() }
}

/// Writes a duration as the form reads it in every language.
fn typed_duration(seconds: u64) -> String {
    duration(seconds).to_string()
}
