//! Chooses the reading of a table: its question, the meaning of the cells, and the rows that count.

use std::collections::BTreeSet;

use super::cast::ChosenReading;
use super::column::has_ticks;
use super::questions::{QuestionLayout, TableQuestion};
use super::survey::ElectionTable;
use super::text::form::FormProgram;
use super::voters::{VoterColumns, can_be_weights};
use super::{grid, places, ranks, repeats, selection, snapshot, titles, transpose};
use crate::fault::{FileFault, UncountableFile, quoted};

pub(super) fn reading(table: &mut ElectionTable<'_>) -> Result<ChosenReading, UncountableFile> {
    let question = find_question(table)?;
    let repeats = repeats::settle(table, &question.columns)?;
    let voters = VoterColumns::find(table, &question)?;
    let mut cells = if question.has_candidate_columns() {
        grid::guess(table, &question, &voters)
    } else {
        places::guess(table, &question, &voters)
    }?;
    let (sums, replacements) = (table.source.sums.iter(), table.options.replacements.iter());
    let remarks = &mut cells.remarks;
    remarks.extend(table.skipped.remarks().chain(repeats));
    remarks.extend(sums.map(|line| format!("Line {line} sums up the others, and is not counted.")));
    remarks.extend(replacements.map(|(from, to)| format!("{from:?} is read as {to:?}.")));
    remarks.extend(voters.remarks(table));
    remarks.extend(remarks_on_weights(table, &question, &voters));
    Ok(ChosenReading { question, voters, cells })
}

fn find_question(table: &mut ElectionTable<'_>) -> Result<TableQuestion, UncountableFile> {
    let head = table.head;
    let at_head = |fault: FileFault| fault.at(head);
    check_is_no_ballot(table).map_err(at_head)?;
    table.assign_roles().map_err(at_head)?;
    if !table.options.choices.is_empty() {
        return selection::of_choices(table).map_err(at_head);
    }
    if table.is_from(FormProgram::Snapshot) {
        return snapshot::question(table);
    }
    transpose::check(table).map_err(at_head)?;
    let mut question = selection::choose(table).map_err(at_head)?;
    if question.layout == QuestionLayout::Ranks && question.cells.is_none() {
        ranks::complete(table, &mut question)?;
    }
    Ok(question)
}

/// Names the columns that are not counted, and may have weights.
fn remarks_on_weights(table: &ElectionTable<'_>, question: &TableQuestion, voters: &VoterColumns) -> Vec<String> {
    let others = table.open().filter(|column| {
        !question.columns.contains(&column.at) && !question.others.contains(&column.at) && !voters.contains(column.at)
    });
    let numeric = others.filter(|column| can_be_weights(table, column)).map(|column| {
        let label = quoted(&column.label());
        format!("The column {label:?} has numbers. If they are weights, which can change the result, name it with --weights.")
    });
    numeric.collect()
}

/// Refuses a table in which several headings are also answers.
fn check_is_no_ballot(table: &ElectionTable<'_>) -> Result<(), FileFault> {
    let columns = table.open().filter(|it| table.options.headings.is_none() && it.texts > it.numbers && !has_ticks(it));
    let answers = BTreeSet::from_iter(columns.clone().flat_map(|it| it.answers()));
    let headings = BTreeSet::from_iter(columns.clone().map(|it| it.heading.as_str()));
    let repeated = Vec::from_iter(
        columns.filter(|it| answers.contains(it.heading.as_str()) && it.answers().any(|cell| headings.contains(cell))),
    );
    match repeated[..] {
        [first, _, ..] => Err(titles::no_headings(&first.heading)),
        _ => Ok(()),
    }
}
