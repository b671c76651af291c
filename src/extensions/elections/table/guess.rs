//! Chooses the reading of a table: its question, the meaning of the cells, and the rows that count.

use std::collections::BTreeSet;

use super::cast::ChosenReading;
use super::column::{ColumnRole, has_ticks};
use super::form::FormProgram;
use super::questions::{QuestionLayout, TableQuestion};
use super::survey::ElectionTable;
use super::voters::{VoterColumns, has_amounts};
use super::{grid, places, ranks, repeats, selection, snapshot, titles, transpose};
use crate::fault::{FileFault, UncountableFile, listed, quoted};

pub(super) fn reading(table: &mut ElectionTable<'_>) -> Result<ChosenReading, UncountableFile> {
    let question = find_question(table)?;
    let repeats = repeats::settle(table, &question.columns)?;
    let voters = VoterColumns::find(table, &question)?;
    let mut cells = match question.has_candidate_columns() {
        true => grid::guess(table, &question, &voters),
        false => places::guess(table, &question, &voters),
    }?;
    let (sums, replacements) = (table.source.sums.iter(), table.options.replacements.iter());
    let remarks = &mut cells.remarks;
    remarks.extend(table.skipped.remarks().chain(repeats));
    remarks.extend(sums.map(|line| format!("Line {line} sums up the others, and is not counted.")));
    remarks.extend(replacements.map(|(from, to)| format!("{from:?} is read as {to:?}.")));
    remarks.extend(voters.remarks(table));
    remarks.extend(remarks_on_others(table, &question, &voters));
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

/// Names the columns that are not counted, and those of them that may be weights.
fn remarks_on_others(table: &ElectionTable<'_>, question: &TableQuestion, voters: &VoterColumns) -> Vec<String> {
    let others = table.columns.iter().filter(|column| {
        let is_used = question.columns.contains(&column.at) || voters.contains(column.at);
        let is_padding = column.heading.is_empty() && column.is_empty();
        !is_used && !is_padding
    });
    let labels: Vec<_> = others.clone().map(|column| column.label()).collect();
    let labels = (!labels.is_empty()).then(|| format!("Columns that are not counted: {}.", listed(labels.into_iter())));
    let numeric = others.filter(|column| {
        let is_open = column.role == ColumnRole::Open && !question.others.contains(&column.at);
        is_open
            && column.numbers + column.texts == table.rows
            && has_amounts(column)
            && !column.asks()
            && !column.is_serial()
            && !column.is_id()
    });
    let numeric = numeric.map(|column| {
        let label = quoted(&column.label());
        format!("The column {label:?} has numbers. If they are weights, which can change the result, name it with --weights.")
    });
    labels.into_iter().chain(numeric).collect()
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
