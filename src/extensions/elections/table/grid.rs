//! Finds out what the cells mean in a question with a column for each candidate.

use aegis_spreadsheets::is_total;

use super::cast::CellReading;
use super::column::{Column, ColumnRole};
use super::questions::{QuestionLayout, TableQuestion};
use super::survey::ElectionTable;
use super::text::cells::is_no_opinion;
use super::text::form::FormProgram;
use super::text::heading::bracketed;
use super::ticks;
use super::voters::{VoterColumns, unclear};
use super::{ranks, scores, snapshot};
use crate::CellContent;
use crate::ballots::check_candidates;
use crate::fault::{FileFault, UncountableFile};
use crate::names::name;

pub(super) fn guess(
    table: &ElectionTable<'_>,
    question: &TableQuestion,
    voters: &VoterColumns,
) -> Result<CellReading, UncountableFile> {
    let at_head = |fault: FileFault| fault.at(table.head);
    let columns = table.pick(&question.columns);
    if columns.len() < 2 {
        return Err(at_head(FileFault::NoLayout));
    }
    check_candidates(columns.len()).map_err(at_head)?;
    // Only ranks can be skipped.
    let said = table.options.cells.or(question.cells).or(table.options.skipped_ranks_max.map(|_| CellContent::Ranks));
    let cells = said
        .unwrap_or_else(|| if ticks::are_ticks(table, &columns) { CellContent::Approvals } else { CellContent::Ranks });
    check(table, question, voters, (cells, said.is_some()))?;
    let candidates = names(table, &columns, &question.prefix).map_err(at_head)?;
    let mut words = columns.iter().filter_map(|column| column.unranked.as_deref());
    let word =
        words.find(|word| cells != CellContent::Approvals && !(cells == CellContent::Ranks && is_no_opinion(word)));
    let remark = word.map(|word| {
        format!("Cells like {word:?} count as empty: the candidate comes after all that the ballot ranks.")
    });
    let meaning = match cells {
        CellContent::Shares => "the shares of each voter's weight",
        CellContent::Approvals => "ticks",
        CellContent::Scores => "scores, the highest is best",
        _ if said.is_some() => "ranks, 1 is best",
        _ => "ranks, 1 is best (if the highest is, add --cells scores)",
    };
    Ok(CellReading { content: cells, meaning, candidates, choices: None, remarks: Vec::from_iter(remark) })
}

/// Tests the reading on the cells.
fn check(
    table: &ElectionTable<'_>,
    question: &TableQuestion,
    voters: &VoterColumns,
    (cells, is_said): (CellContent, bool),
) -> Result<(), UncountableFile> {
    let at_head = |fault: FileFault| fault.at(table.head);
    let (columns, is_guess) = (table.pick(&question.columns), cells == CellContent::Ranks && !is_said);
    if is_guess {
        scores::check_words(table, &columns).map_err(at_head)?;
    }
    match cells {
        CellContent::Ranks => ranks::check_cells(&columns)?,
        CellContent::Scores => scores::check_scale(&columns).map_err(at_head)?,
        _ => {}
    }
    if let Some(sum) = columns.iter().find(|it| {
        cells != CellContent::Ranks && it.role == ColumnRole::Open && it.numbers > 0 && is_total(&it.heading)
    }) {
        return Err(at_head(unclear(sum)));
    }
    let others = table.columns.iter().filter(|column| {
        column.role == ColumnRole::Open
            && !question.columns.contains(&column.at)
            && !question.others.contains(&column.at)
            && !voters.contains(column.at)
    });
    ranks::check_others(others, question).map_err(at_head)?;
    if cells == CellContent::Ranks && question.layout == QuestionLayout::Ranks {
        ranks::check_one_question(table, &columns).map_err(at_head)?;
    }
    if is_guess {
        scores::check_numbers(table, &columns).map_err(at_head)?;
    }
    Ok(())
}

/// Returns the candidates' names, without the question if all headings have the same.
fn names(table: &ElectionTable<'_>, columns: &[&Column], prefix: &str) -> Result<Vec<String>, FileFault> {
    if table.is_from(FormProgram::Snapshot) {
        let numbers = columns.iter().map(|column| snapshot::option_number(column));
        return numbers.map(|number| Ok(number.ok_or(FileFault::NoLayout)?.to_string())).collect();
    }
    let headings = columns.iter().map(|column| column.heading.as_str());
    let parts: Option<Vec<_>> = headings.map(bracketed).collect();
    let inner = parts.filter(|parts| parts.windows(2).all(|pair| pair[0].0 == pair[1].0));
    match inner {
        Some(parts) => parts.into_iter().map(|(_, inner)| name(inner)).collect(),
        None => columns.iter().map(|column| name(column.label().trim_start_matches(prefix))).collect(),
    }
}
