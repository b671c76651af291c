//! Fills the form with the texts and the settings of another proposal.

use aegis_answers::Time;
use aegis_answers::proposals::{DocumentOption, Proposal};
use aegis_ledger::{
    AgentType, Category, Deadline, Document, Electorate, LedgerTime, Level, Method,
    ProposalSettings, Ratio,
};
use jiff::Timestamp;
use serde_json::json;

use super::choices::UNTIL;
use super::fields::ProposalFields;

/// Adds the fields of a copy. Times that have passed are left out.
pub(super) fn copy(
    fields: &mut ProposalFields,
    proposal: &Proposal,
    document: &Document,
    now: Timestamp,
) {
    fields.add("title", &document.title);
    fields.add("text", &document.description);
    fields.add("why", proposal.justification.as_deref().unwrap_or_default());
    copy_answers(fields, proposal, document);
    copy_electors(fields, document);
    if document.category != Category::Standard {
        fields.add("category", document.category.as_str());
    }
    let numbers = [
        ("quorum", document.quorum.map(typed_share)),
        ("threshold", document.threshold.map(typed_share)),
        ("rounds", document.max_rounds.map(|it| it.to_string())),
    ];
    for (name, number) in numbers {
        fields.add(name, number.unwrap_or_default());
    }
    copy_schedule(fields, document, now);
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
    let names = proposal.option_names();
    let lines = proposal.options().iter().map(|option| {
        let name = names.get(option.id()).map_or(option.id(), String::as_str);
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
    let settings = ProposalSettings::read(document.settings.as_deref(), Level::LATEST);
    let settings = settings.unwrap_or_default();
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
    match Ratio::new(percent, 100).is_ok_and(|whole| whole == share) {
        true => format!("{percent} %"),
        false => share.to_string(),
    }
}
