//! Tables of ballots from spreadsheets, surveys and tabulators: a row of headings, and a row for each ballot.
//!
//! [`survey`] finds out what each column contains, and [`discovery`] which columns form a question. Then the ballots of one
//! question are read. It has one of three layouts:
//!
//! | layout | headings | cells |
//! | --- | --- | --- |
//! | [`places`] | `1st choice`, `2nd choice` | names |
//! | [`lists`] | the question | names in a list, `Ann;Bob;` |
//! | [`ranks`] | names | ranks, from 1 |
//!
//! Further columns can have the number of [`voters`] with a ballot, and their weight. Other columns, such as the time of a
//! survey's answer, are ignored, with a remark. If one of them looks like a part of the question, the table is refused.

mod column;
mod discovery;
mod heading;
mod lists;
mod places;
mod questions;
mod ranks;
mod spellings;
mod survey;
mod voters;

use aegis_spreadsheets::DecodedFile;

use super::ballots::Ballots;
use super::fault::{UncountableFile, quoted};
use super::{Election, ReadOptions};
use column::ColumnRole;
use questions::{QuestionLayout, TableQuestion};
use survey::ElectionTable;
use voters::{VoterColumns, has_amounts};

pub(super) fn parse(
    file: &DecodedFile,
    options: &ReadOptions,
    ballots: Ballots,
) -> Result<Election, UncountableFile> {
    let mut table = ElectionTable::survey(file)?;
    let head = table.head;
    table
        .assign_roles(options)
        .map_err(|fault| fault.at(head))?;
    let question = discovery::choose(&table, options.question.as_deref());
    let mut question = question.map_err(|fault| fault.at(head))?;
    if question.layout == QuestionLayout::Ranks {
        ranks::complete(&table, &mut question)?;
    }
    let voters = VoterColumns::find(&table, &question)?;
    let mut election = match question.layout {
        QuestionLayout::Places => places::parse(&table, &question, &voters, None, ballots),
        QuestionLayout::List(list) => {
            places::parse(&table, &question, &voters, Some(list), ballots)
        }
        QuestionLayout::Ranks | QuestionLayout::Grid => {
            ranks::parse(&table, &question, &voters, ballots)
        }
    }?;
    election.title = question.title.clone();
    let remarks = &mut election.remarks.file;
    remarks.extend(table.remark());
    remarks.extend(voters.remarks(&table));
    remarks.extend(remarks_on_others(&table, &question, &voters));
    Ok(election)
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
    let labels = (!labels.is_empty())
        .then(|| format!("Columns that are not counted: {}.", labels.join(", ")));
    let numeric = others.filter(|column| {
        let is_open = column.role == ColumnRole::Open && !question.others.contains(&column.at);
        is_open
            && column.numbers + column.texts == table.rows
            && has_amounts(column)
            && !column.is_serial()
            && !column.is_id()
    });
    let numeric = numeric.map(|column| {
        let label = quoted(&column.label());
        format!("The column {label:?} has numbers. If they are weights, which can change the result, name it with --weights.")
    });
    labels.into_iter().chain(numeric).collect()
}
