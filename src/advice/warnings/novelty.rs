//! Finds what no approved proposal had: a program, a machine, a requester, a recipient, or a number of this size.

use std::collections::BTreeMap;

use aegis_answers::advice::WarningKind;
use aegis_ledger::ProposalNo;

use super::list::{SAME_KIND_MAX, WarningList};
use crate::history::{ComparedProposal, SpaceHistory};
use crate::json::quoted;

/// Fields with these names say who receives something.
const RECIPIENTS: [&str; 7] = ["account", "beneficiary", "iban", "payee", "recipient", "recipients", "to"];

/// The number in a field whose name ends with one of these words names something, so its size means nothing.
const NAMING: [&str; 12] =
    ["at", "build", "id", "issue", "line", "pid", "port", "pr", "request", "ticket", "version", "zip"];

pub(super) fn check(subject: &ComparedProposal, history: &SpaceHistory, found: &mut WarningList) {
    // In the first request of a space, everything is new.
    if subject.is_approval() && !history.proposals.is_empty() {
        check_request(subject, history, found);
    }
    // The numbers in a command are versions, ports and ids.
    if subject.program().is_none() {
        check_numbers(subject, history, found);
        check_recipients(subject, history, found);
    }
}

fn check_request(subject: &ComparedProposal, history: &SpaceHistory, found: &mut WarningList) {
    let mut warn = |kind, text| found.add(kind, None, text);
    if history.accepted().next().is_none() {
        let text = "These approvers have approved none of the earlier requests.";
        return warn(WarningKind::FirstRequest, text.to_owned());
    }
    if let Some(callee) = subject.callee()
        && history.accepted().all(|it| it.callee() != Some(callee))
    {
        let kind = if subject.program().is_some() { "program" } else { "tool" };
        let text = format!("No approved request ran the {kind} {}.", quoted(callee));
        warn(WarningKind::NewProgram, text);
    }
    let requester = &subject.record.author;
    let mut own = history.accepted().filter(|it| it.record.author == *requester).peekable();
    if own.peek().is_none() {
        let text = format!("No approved request came from {requester}.");
        warn(WarningKind::NewRequester, text);
    } else if let Some(name) = machine(subject)
        && own.all(|it| machine(it) != Some(name))
    {
        let name = quoted(name);
        let text = format!("No approved request of {requester} came from the machine {name}.");
        warn(WarningKind::NewMachine, text);
    }
}

fn machine(request: &ComparedProposal) -> Option<&str> {
    request.content().at(&["machine"]).as_text()
}

/// A number, as it was written and as a float.
#[derive(Clone, Copy)]
struct Amount<'a> {
    text: &'a str,
    value: f64,
}

impl<'a> Amount<'a> {
    /// Reads a number, also from a string. Ids, times and recipients are no amounts.
    fn of(path: &[&str], text: &'a str) -> Option<Self> {
        let name = path.last()?;
        let last_word = name.rsplit(['_', '-']).next()?;
        let is_id = NAMING.iter().any(|word| word.eq_ignore_ascii_case(last_word)) || name.ends_with("Id");
        let text = text.trim().trim_start_matches('+');
        let is_number = text.starts_with(|char: char| char.is_ascii_digit());
        let value = text.parse().ok().filter(|_| is_number)?;
        (!is_id && !is_recipient(path)).then_some(Self { text, value })
    }
}

/// The largest number that the subject has in a field, and the largest approved one.
struct NumberField<'a> {
    names: Vec<&'a str>,
    asked: Amount<'a>,
    largest: Option<(Amount<'a>, ProposalNo)>,
}

fn check_numbers(subject: &ComparedProposal, history: &SpaceHistory, found: &mut WarningList) {
    let mut fields = BTreeMap::new();
    subject.content().each_scalar(&mut |path, text| {
        if let Some(asked) = Amount::of(path.names, text) {
            let field = fields.entry(path.hash).or_insert_with(|| NumberField {
                names: path.names.to_vec(),
                asked,
                largest: None,
            });
            if asked.value > field.asked.value {
                field.asked = asked;
            }
        }
    });
    if fields.is_empty() {
        return;
    }
    for other in history.accepted() {
        other.content().each_scalar(&mut |path, text| {
            if let Some(field) = fields.get_mut(&path.hash)
                && let Some(amount) = Amount::of(path.names, text)
                && amount.value > field.largest.map_or(0.0, |(largest, _)| largest.value)
            {
                field.largest = Some((amount, other.no()));
            }
        });
    }
    let compared = fields.values().filter_map(|field| {
        let (largest, no) = field.largest?;
        Some((field.asked.value / largest.value, field, largest, no))
    });
    let mut large: Vec<_> = compared.filter(|(times, ..)| *times > 2.0).collect();
    // The largest increases come first, so that an author cannot bury one under smaller ones.
    large.sort_by(|(a, ..), (b, ..)| b.total_cmp(a));
    for (times, field, largest, no) in large.into_iter().take(SAME_KIND_MAX) {
        let times = match (times * 10.0).floor() / 10.0 {
            times if times > 1e6 => "more than a million".to_owned(),
            times => times.to_string(),
        };
        let [asked, largest] = [field.asked, largest].map(|it| quoted(it.text).replace('"', ""));
        let text = format!(
            "{} is {asked}. That is {times} times the largest one approved so far, {largest} in {no}.",
            quoted(&field.names.join(".")),
        );
        found.add(WarningKind::LargeNumber, Some(no), text);
    }
}

fn is_recipient(path: &[&str]) -> bool {
    let is_known = |name: &&str| RECIPIENTS.iter().any(|it| it.eq_ignore_ascii_case(name));
    path.iter().any(is_known)
}

fn check_recipients(subject: &ComparedProposal, history: &SpaceHistory, found: &mut WarningList) {
    let mut unknown = BTreeMap::new();
    subject.content().each_scalar(&mut |path, text| {
        if is_recipient(path.names) {
            unknown.insert((text, path.hash), path.names.to_vec());
        }
    });
    let mut has_recipients = false;
    for other in history.accepted() {
        if unknown.is_empty() {
            return;
        }
        other.content().each_scalar(&mut |path, text| {
            if is_recipient(path.names) {
                has_recipients = true;
                unknown.remove(&(text, path.hash));
            }
        });
    }
    let unknown = unknown.into_iter().filter(|_| has_recipients);
    for ((name, _), field) in unknown.take(SAME_KIND_MAX) {
        let (field, name) = (quoted(&field.join(".")), quoted(name));
        let text = format!("Nothing that was approved so far had {name} as its {field}.");
        found.add(WarningKind::NewRecipient, None, text);
    }
}
