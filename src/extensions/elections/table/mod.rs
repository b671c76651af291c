//! Tables of ballots from spreadsheets, surveys and tabulators: headings, and a row for each ballot.
//!
//! [`form`] recognizes the export of a form program, [`rows`] tells ballots from other rows, and [`survey`] finds out what each
//! column contains. [`discovery`] finds the questions, and [`selection`] chooses one. It has one of these layouts:
//!
//! | read by | headings | cells |
//! | --- | --- | --- |
//! | [`places`] | `1st choice`, `2nd choice`, or `3 points`, `2 points` | names |
//! | [`places`] | the question | one name ([`answers`]), or several ([`lists`]) |
//! | [`grid`] | names | [`ranks`], [`scores`] or [`ticks`] |
//!
//! Each guess is tested on the cells, and a table with two readings is refused with the option that decides. Further columns
//! can have the number of [`voters`] with a ballot and their weight, or show [`repeats`] of a voter. Other columns are ignored,
//! with a remark. If one of them looks like a part of the question, the table is refused.

mod answers;
mod column;
mod commas;
mod discovery;
mod form;
mod grid;
mod heading;
mod identity;
mod lists;
mod places;
mod questions;
mod ranks;
mod repeats;
mod rows;
mod scale;
mod scores;
mod selection;
mod snapshot;
mod spellings;
mod survey;
mod ticks;
mod transpose;
mod voters;

use aegis_spreadsheets::DecodedFile;

use super::ballots::Ballots;
use super::fault::{FileFault, UncountableFile, listed, quoted};
use super::names::title;
use super::{Election, ReadOptions, TableReading};
use column::ColumnRole;
use form::FormProgram;
use questions::{QuestionLayout, TableQuestion};
use survey::ElectionTable;
use voters::{VoterColumns, has_amounts};

pub(super) fn parse(
    file: &DecodedFile,
    options: &ReadOptions,
    mut ballots: Ballots,
) -> Result<Election, UncountableFile> {
    let transposed = options
        .transposes
        .is_some_and(|it| it)
        .then(|| transpose::transposed(file))
        .transpose()?;
    let mut table = ElectionTable::survey(transposed.as_ref().unwrap_or(file), options)?;
    let question = find_question(&mut table)?;
    let repeats = repeats::settle(&mut table, &question.columns)?;
    let voters = VoterColumns::find(&table, &question)?;
    ballots.add_empty_rows(table.skipped.empty);
    let (mut election, (cells, meaning)) = match question.has_candidate_columns() {
        true => grid::parse(&table, &question, &voters, ballots),
        false => places::parse(&table, &question, &voters, ballots),
    }?;
    election.title = question.title.clone();
    let columns = table.pick(&question.columns).into_iter();
    election.reading.table = Some(TableReading {
        program: table.source.head.program.map(FormProgram::name),
        cells,
        meaning,
        columns: columns
            .map(|column| title(&column.label()).unwrap_or_default())
            .collect(),
        is_transposed: transposed.is_some(),
        rows_left_out: table.skipped.previews
            + table.skipped.unfinished
            + u64::from(table.source.totals.is_some())
            + table.source.superseded.len() as u64,
    });
    let remarks = &mut election.remarks.file;
    remarks.extend(table.skipped.remarks().chain(repeats));
    remarks.extend(
        table
            .source
            .totals
            .map(|line| format!("Line {line} sums up the others, and is not counted.")),
    );
    remarks.extend(
        options
            .replacements
            .iter()
            .map(|(from, to)| format!("{from:?} is read as {to:?}.")),
    );
    remarks.extend(voters.remarks(&table));
    remarks.extend(remarks_on_others(&table, &question, &voters));
    Ok(election)
}

fn find_question(table: &mut ElectionTable<'_>) -> Result<TableQuestion, UncountableFile> {
    let head = table.head;
    let at_head = |fault: FileFault| fault.at(head);
    table.assign_roles().map_err(at_head)?;
    if table.is_from(FormProgram::Snapshot) {
        return snapshot::question(table);
    }
    if !table.options.choices.is_empty() {
        return selection::of_choices(table).map_err(at_head);
    }
    transpose::check(table).map_err(at_head)?;
    let all = discovery::find(table).map_err(at_head)?;
    let mut question = selection::choose(table, all).map_err(at_head)?;
    if question.layout == QuestionLayout::Ranks && question.cells.is_none() {
        ranks::complete(table, &mut question)?;
    }
    Ok(question)
}

/// Names the columns that are not counted, and those of them that may be weights.
fn remarks_on_others(
    table: &ElectionTable<'_>,
    question: &TableQuestion,
    voters: &VoterColumns,
) -> Vec<String> {
    let others = table.columns.iter().filter(|column| {
        let is_used = question.columns.contains(&column.at) || voters.contains(column.at);
        let is_padding = column.heading.is_empty() && column.is_empty();
        !is_used && !is_padding
    });
    let labels: Vec<_> = others.clone().map(|column| column.label()).collect();
    let labels = (!labels.is_empty()).then(|| {
        format!(
            "Columns that are not counted: {}.",
            listed(labels.into_iter())
        )
    });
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
