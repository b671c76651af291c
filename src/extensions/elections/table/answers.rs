//! Questions in one column, with one answer or with check boxes. Their headings can be anything, so the cells decide: the
//! answers to a vote repeat, while those about the voter and free texts do not.

use std::collections::BTreeSet;

use aegis_ledger::count::OPTIONS_MAX;

use super::column::Column;
use super::lists::NameList;
use super::questions::{Certainty, QuestionLayout, TableQuestion};
use super::survey::ElectionTable;
use super::text::cells::is_time;
use super::text::commas::goes_on;
use super::text::heading::{bracketed, has_word, letters};
use super::voters::may_be_weights;
use crate::names::NAME_CHARS_MAX;
use crate::{CellContent, ReadOptions};

#[rustfmt::skip]
const COMMENT_WORDS: [&str; 14] = [
    "comment", "comments", "remark", "remarks", "feedback", "note", "notes", "why", "reason", "else", "suggestions",
    "kommentar", "bemerkungen", "commentaires",
];
/// So many answers that are all different are no vote.
const DIFFERENT_MAX: u64 = 10;

/// Whether a heading, or the kind of the cells, shows that a column has no choices.
pub(super) fn is_beside_the_vote(column: &Column) -> bool {
    // The times of a meeting can be what people vote on.
    let is_choice = column.answers().nth(1).is_some() && is_mostly_repeated(column);
    let has_times = !column.is_empty() && !is_choice && column.examples.iter().all(|cell| is_time(cell));
    let has_addresses = column.identities.has_addresses();
    let is_other = bracketed(&column.heading).is_some_and(|(_, name)| has_word(name, &["other", "sonstiges"]));
    column.is_id()
        || column.names_voters()
        || ((has_times || has_addresses) && !column.asks())
        || letters(&column.heading).trim_end_matches(char::is_numeric) == "address"
        || (is_other && !repeats(column))
        || is_comment(column)
}

/// A motion can have a word like `feedback`. Its answers are few, and most voters give one.
fn is_comment(column: &Column) -> bool {
    let words = column.heading.split_whitespace().count();
    has_word(&column.heading, &COMMENT_WORDS) && (words <= 2 || !is_mostly_repeated(column))
}

fn repeats(column: &Column) -> bool {
    column.texts + column.numbers > column.answers().count() as u64
}

fn is_mostly_repeated(column: &Column) -> bool {
    column.answers().count() as u64 * 3 <= column.texts * 2
}

pub(super) fn find(table: &ElectionTable<'_>, taken: &BTreeSet<usize>) -> Vec<TableQuestion> {
    let columns = table.open().filter(|column| !taken.contains(&column.at));
    let questions = columns.filter_map(|column| {
        let certainty = certainty(table, column)?;
        Some(TableQuestion { certainty, ..of_column(column, table.options) })
    });
    questions.collect()
}

fn certainty(table: &ElectionTable<'_>, column: &Column) -> Option<Certainty> {
    if column.heading.is_empty() || column.is_empty() || is_beside_the_vote(column) || may_be_weights(column) {
        return None;
    }
    let items: Vec<&str> = match NameList::among_answers(column, false) {
        Some(list) => column.answers().flat_map(|cell| list.items(cell)).collect(),
        None => column.answers().collect(),
    };
    let different: BTreeSet<_> = items.iter().collect();
    if different.len() > OPTIONS_MAX || different.iter().any(|item| item.chars().count() > NAME_CHARS_MAX) {
        return None;
    }
    if !repeats(column) && items.len() == different.len() {
        let may_be_tie = column.asks() && !column.is_about_voter() && table.rows <= DIFFERENT_MAX;
        return may_be_tie.then_some(Certainty::Plain);
    }
    // Qualtrics can write the numbers of the answers instead of their texts.
    let is_asked = column.asks() || !column.code.is_empty();
    Some(if is_asked || (different.len() > 1 && column.texts > column.numbers) {
        Certainty::Plain
    } else {
        Certainty::Weak
    })
}

pub(super) fn of_column(column: &Column, options: &ReadOptions) -> TableQuestion {
    let wants_lists = match options.cells {
        Some(cells) => matches!(cells, CellContent::Approvals | CellContent::Ranks),
        None => options.is_for_approval && may_have_lists(column),
    };
    let list = NameList::among_answers(column, wants_lists);
    let layout = list.map_or(QuestionLayout::Places, QuestionLayout::List);
    TableQuestion::new(&column.label(), layout, vec![column.at], Certainty::Plain)
}

/// Whether a comma is followed by what can be another answer. Only the rest of a sentence that no other cell has is none.
fn may_have_lists(column: &Column) -> bool {
    let mut pairs = column.answers().filter_map(|cell| cell.split_once(','));
    let mut seen = BTreeSet::new();
    pairs.any(|(before, after)| !goes_on(before, after.trim()) || !seen.insert(after))
}
