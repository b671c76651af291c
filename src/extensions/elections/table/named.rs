//! Finds the question that `--question` names.

use std::collections::BTreeSet;

use super::answers;
use super::column::{Column, ColumnRole};
use super::discovery;
use super::questions::{Certainty, QuestionLayout, TableQuestion};
use super::survey::ElectionTable;
use super::text::form::stem;
use super::text::heading::prefix;
use super::ticks::may_be_motion;
use super::voters::may_be_weights;
use crate::CellContent;
use crate::names::key;

/// Finds a question by its number, its name, the text or id that its columns share, or a part of its name that no other has.
/// Any other column becomes a question if the user names it. Returns the position in `all`, to which it can add a question.
pub(super) fn named(table: &mut ElectionTable<'_>, all: &mut Vec<TableQuestion>, given: &str) -> Option<usize> {
    if let Some(number) = given.parse::<usize>().ok().filter(|number| (1..=all.len()).contains(number)) {
        return Some(number - 1);
    }
    let wanted = key(given);
    if let Some(at) = only(all, |it| !it.is_numbered && key(&it.name) == wanted) {
        return Some(at);
    }
    let columns = columns_with(table, &wanted);
    let has_all = |it: &TableQuestion| {
        !columns.is_empty() && it.columns.iter().filter(|at| columns.contains(at)).count() == columns.len()
    };
    // The columns of these questions can as well be several questions.
    let is_loose = |it: &TableQuestion| {
        it.is_numbered
            || (it.layout == QuestionLayout::Ranks
                && (columns.len() > 1 || columns.iter().any(|at| may_be_motion(&table.columns[*at]))))
    };
    let is_whole = |it: &TableQuestion| !is_loose(it) || it.columns.iter().all(|at| columns.contains(at));
    let fits = |it: &TableQuestion| key(&it.name).contains(&wanted) && (columns.is_empty() || is_whole(it));
    let found = only(all, |it| has_all(it) && is_whole(it) && (columns.len() > 1 || it.columns.len() == 1))
        .or_else(|| only(all, |it| it.certainty > Certainty::Plain && fits(it)))
        .or_else(|| only(all, fits));
    if let Some(at) = found {
        let question = &mut all[at];
        question.is_partly_named = question.layout == QuestionLayout::Ranks && columns.len() == 1;
        if !question.is_partly_named || table.options.cells != Some(CellContent::Choices) {
            return found;
        }
    }
    all.push(match Vec::from_iter(columns.iter().copied())[..] {
        [] => return None,
        [at] => answers::of_column(&table.columns[at], table.options),
        _ => of_columns(table, &columns, given)?,
    });
    Some(all.len() - 1)
}

fn only(all: &[TableQuestion], fits: impl Fn(&TableQuestion) -> bool) -> Option<usize> {
    let mut found = (0..all.len()).filter(|at| fits(&all[*at]));
    found.next().filter(|_| found.next().is_none())
}

/// Returns the columns whose heading or id is a text, or else begins with it, or else has it. A form's own columns come last.
fn columns_with(table: &ElectionTable<'_>, wanted: &str) -> BTreeSet<usize> {
    let tests: [fn(&str, &str) -> bool; 3] = [
        |text, wanted| text == wanted || prefix(text).is_some_and(|(question, _)| question == wanted),
        |text, wanted| text.strip_prefix(wanted).is_some_and(|rest| !rest.starts_with(char::is_alphanumeric)),
        |text, wanted| text.contains(wanted),
    ];
    let is_open = |it: &Column| matches!(it.role, ColumnRole::Open | ColumnRole::Candidate);
    let mut found = [true, false].into_iter().flat_map(|open| {
        tests.map(|test| {
            let fits = |it: &&Column| {
                is_open(it) == open
                    && [&it.label(), &it.code, stem(&it.code)].iter().any(|text| test(&key(text), wanted))
            };
            BTreeSet::from_iter(table.columns.iter().filter(fits).map(|it| it.at))
        })
    });
    found.find(|columns| !columns.is_empty()).unwrap_or_default()
}

/// Returns the question of these columns, if they are one.
fn of_columns(table: &mut ElectionTable<'_>, columns: &BTreeSet<usize>, name: &str) -> Option<TableQuestion> {
    let outside = Vec::from_iter(table.open().map(|it| it.at).filter(|at| !columns.contains(at)));
    outside.iter().for_each(|at| table.columns[*at].role = ColumnRole::Outside);
    let found = discovery::find(table);
    outside.iter().for_each(|at| table.columns[*at].role = ColumnRole::Open);
    let [mut question] = found.ok()?.try_into().ok()?;
    let prefixes = BTreeSet::from_iter(columns.iter().map(|at| prefix(&table.columns[*at].heading)));
    if let [Some((_, prefix))] = Vec::from_iter(prefixes)[..] {
        prefix.clone_into(&mut question.prefix);
    }
    question.others = outside.into_iter().filter(|at| !may_be_weights(&table.columns[*at])).collect();
    name.clone_into(&mut question.name);
    Some(question)
}
