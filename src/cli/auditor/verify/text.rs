//! Formats explanations for a terminal.

use std::fmt::Write as _;

use aegis_explain::Explanation;
use aegis_ledger::{DEFAULT_SPACE, Document, SpaceId, Statement};

use crate::terminal::console::plain;

/// Formats an explanation as a title and named values. Control characters are removed, since others wrote some of the
/// values.
pub(super) fn to_text(explanation: &Explanation) -> String {
    let mut text = plain(&explanation.title);
    let mut put = |name: &str, value: &str| {
        write!(text, "\n  {name:<10}{}", plain(value)).expect("writing to a string cannot fail");
    };
    for row in &explanation.rows {
        put(row.name, &row.value);
        for line in row.reason.iter().flat_map(|reason| reason.lines()) {
            put("", &format!("| {line}"));
        }
    }
    text
}

/// Says that a file shows one round, and in which space. Only the `document` names the space.
pub(super) fn one_round(statement: &Statement, document: Option<&str>) -> String {
    let place = match document.and_then(|text| Document::parse(text).ok()) {
        Some(document) => format!("in the space {}", document.space.as_ref().map_or(DEFAULT_SPACE, SpaceId::as_str)),
        None => "and not its space".to_owned(),
    };
    let (round, proposal) = (statement.round, statement.proposal);
    format!(
        "This file shows only round {round} of {proposal}, {place}. It does not show whether the decision\n\
         is final, or whether an appeal or a later round has replaced it. The verdict does:\n  \
         aegis proposal verdict {proposal} --out FILE"
    )
}
