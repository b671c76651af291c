//! Chooses the question to count.

use super::answers;
use super::column::{Column, ColumnRole};
use super::form::stem;
use super::heading::names_choice;
use super::questions::{Certainty, QuestionLayout, TableQuestion, unplaced};
use super::survey::ElectionTable;
use super::ticks::may_be_motion;
use crate::fault::{FileFault, listed, quoted};
use crate::names::{key, title};

/// Returns the question that the user has named, or else the only one that is more certain than the others.
pub(super) fn choose(
    table: &ElectionTable<'_>,
    mut all: Vec<TableQuestion>,
) -> Result<TableQuestion, FileFault> {
    let at = match &table.options.question {
        None => most_certain(table, &all)?,
        Some(given) => named(table, &mut all, given).ok_or_else(|| FileFault::UnknownQuestion {
            given: given.clone(),
            questions: described(all.iter().enumerate().collect()),
        })?,
    };
    let mut question = all.swap_remove(at);
    if table.options.question.is_some() {
        question.title = title(&question.name);
        // A column that seems to be a plain question can also be a lost part of this one.
        all.retain(|other| {
            other.certainty > Certainty::Plain || question.certainty <= Certainty::Plain
        });
        question.others = all.into_iter().flat_map(|other| other.columns).collect();
    }
    check_cells(table, &question)?;
    if question.has_candidate_columns() {
        let named = table
            .columns
            .iter()
            .filter(|column| column.role == ColumnRole::Candidate);
        question.columns.extend(named.map(|column| column.at));
        question.columns.sort_unstable();
        question.columns.dedup();
    }
    Ok(question)
}

/// Returns the question whose columns the user has named.
pub(super) fn of_choices(table: &ElectionTable<'_>) -> Result<TableQuestion, FileFault> {
    let named = table
        .options
        .choices
        .iter()
        .map(|given| table.named("--choice", given));
    let columns = named.collect::<Result<Vec<_>, _>>()?.concat();
    let name = table.columns[columns[0]].label();
    let question = TableQuestion::new(&name, QuestionLayout::Places, columns, Certainty::Certain);
    check_cells(table, &question)?;
    Ok(TableQuestion {
        others: (0..table.columns.len()).collect(),
        ..question
    })
}

fn check_cells(table: &ElectionTable<'_>, question: &TableQuestion) -> Result<(), FileFault> {
    match table
        .options
        .cells
        .filter(|cells| !question.can_have(*cells))
    {
        Some(cells) => Err(FileFault::UnfitCells {
            cells: cells.as_str(),
            question: quoted(&question.name),
        }),
        None => Ok(()),
    }
}

fn described(questions: Vec<(usize, &TableQuestion)>) -> String {
    let questions = questions.into_iter();
    listed(questions.map(|(at, question)| {
        format!("{} {:?}", at + 1, title(&question.name).unwrap_or_default())
    }))
}

fn most_certain(table: &ElectionTable<'_>, all: &[TableQuestion]) -> Result<usize, FileFault> {
    let fits = |question: &TableQuestion| {
        table
            .options
            .cells
            .is_none_or(|cells| question.can_have(cells))
    };
    let has_fitting = all.iter().any(fits);
    let mut rivals: Vec<_> = all
        .iter()
        .enumerate()
        .filter(|(_, question)| fits(question) || !has_fitting)
        .collect();
    let best = rivals.first().map(|(_, question)| question.certainty);
    let mut choices = table
        .open()
        .filter(|column| !column.is_empty() && names_choice(&column.heading));
    if best.is_none_or(|best| best <= Certainty::Plain)
        && let Some(column) = choices.next_back()
    {
        return Err(unplaced(column));
    }
    let best = best.ok_or(FileFault::NoLayout)?;
    let asks = |question: &TableQuestion| table.columns[question.columns[0]].asks();
    let is_single = rivals[0].1.columns.len() == 1;
    let is_unmarked = is_single && !asks(rivals[0].1);
    rivals.retain(|(_, question)| match (best, question.certainty) {
        (Certainty::Possible, Certainty::Plain) => true,
        (Certainty::Plausible, Certainty::Plain) => asks(question),
        (Certainty::Likely, Certainty::Plain) => is_single && asks(question),
        (Certainty::Plain, Certainty::Weak) => is_unmarked,
        (best, certainty) => certainty == best,
    });
    if let [(at, _)] = rivals[..] {
        return Ok(at);
    }
    let single = rivals
        .iter()
        .filter(|(_, question)| question.columns.len() == 1);
    let columns: Vec<_> = single
        .map(|(_, question)| &table.columns[question.columns[0]])
        .collect();
    let motions = columns
        .iter()
        .filter(|column| may_be_motion(column) && !column.asks());
    let shares_names = |pair: &[&Column]| {
        pair[0]
            .examples
            .iter()
            .any(|name| pair[1].examples.contains(name))
    };
    let hint = match (motions.count(), columns.windows(2).any(shares_names)) {
        (2.., _) => "; if the columns with yes and no are candidates, add --cells approvals",
        (_, true) => {
            "; if they are the choices of one ballot, name each with --choice, the best first"
        }
        _ => "",
    };
    Err(FileFault::Questions {
        questions: described(rivals),
        hint,
    })
}

/// Finds a question by its number, its name, its id in the form, or a part of its name that no other has. Any other column
/// becomes a question if the user names it.
fn named(table: &ElectionTable<'_>, all: &mut Vec<TableQuestion>, given: &str) -> Option<usize> {
    if let Some(number) = given
        .parse::<usize>()
        .ok()
        .filter(|number| (1..=all.len()).contains(number))
    {
        return Some(number - 1);
    }
    let wanted = key(given);
    let only = |all: &[TableQuestion], fits: &dyn Fn(&TableQuestion) -> bool| {
        let mut found = (0..all.len()).filter(|at| fits(&all[*at]));
        found.next().filter(|_| found.next().is_none())
    };
    let equals = |question: &TableQuestion| {
        let code = &table.columns[question.columns[0]].code;
        [question.name.as_str(), code, stem(code)]
            .iter()
            .any(|name| key(name) == wanted)
    };
    let contains = |question: &TableQuestion| key(&question.name).contains(&wanted);
    let columns = table.columns.iter().filter(|column| !column.is_empty());
    let mut columns: Vec<_> = columns
        .map(|column| answers::of_column(column, table.options))
        .collect();
    let found = only(all, &equals)
        .or_else(|| {
            only(all, &|question| {
                question.certainty > Certainty::Plain && contains(question)
            })
        })
        .or_else(|| only(all, &contains));
    if found.is_some() {
        return found;
    }
    let at = only(&columns, &equals).or_else(|| only(&columns, &contains))?;
    all.push(columns.swap_remove(at));
    Some(all.len() - 1)
}
