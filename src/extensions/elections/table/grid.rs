//! Reads a question with a column for each candidate: finds out what the cells mean, and casts the ballots.

use super::column::{Column, ColumnRole, is_no_opinion};
use super::form::FormProgram;
use super::heading::bracketed;
use super::questions::{CellReading, QuestionLayout, TableQuestion, unclear};
use super::survey::{ElectionTable, TOTALS};
use super::ticks::{self, TickedCells};
use super::voters::VoterColumns;
use super::{ranks, scores, snapshot};
use crate::ballots::{Ballots, check_candidates};
use crate::fault::{FileFault, UncountableFile};
use crate::names::name;
use crate::{CellContent, Election};

pub(super) fn parse(
    table: &ElectionTable<'_>,
    question: &TableQuestion,
    voters: &VoterColumns,
    mut ballots: Ballots,
) -> Result<(Election, CellReading), UncountableFile> {
    let at_head = |fault: FileFault| fault.at(table.head);
    let columns = table.pick(&question.columns);
    if columns.len() < 2 {
        return Err(at_head(FileFault::NoLayout));
    }
    check_candidates(columns.len()).map_err(at_head)?;
    // Only ranks can be skipped.
    let said = table
        .options
        .cells
        .or(question.cells)
        .or(table.options.skipped_ranks_max.map(|_| CellContent::Ranks));
    let cells = said.unwrap_or_else(|| match ticks::are_ticks(table, &columns) {
        true => CellContent::Approvals,
        false => CellContent::Ranks,
    });
    check(table, question, voters, (cells, said.is_some()))?;
    let names = names(table, &columns).map_err(at_head)?;
    let (mut ranks, mut ticked) = (Vec::new(), TickedCells::new(&columns));
    table.ballots(|row| {
        let voters = voters.of(row)?;
        match cells {
            CellContent::Shares => scores::divide(row, &columns, voters, &mut ballots)?,
            CellContent::Approvals => ballots.cast(voters, &[ticked.of(row)?]),
            CellContent::Scores => {
                scores::order(row, &columns, &mut ranks)?;
                ballots.cast(voters, &ranks);
            }
            CellContent::Ranks | CellContent::Choices => {
                let unjudged = ranks::order(row, &columns, &mut ranks);
                ballots.cast_judged(voters, &ranks, unjudged);
            }
        }
        Ok(())
    })?;
    let mut words = columns
        .iter()
        .filter_map(|column| column.unranked.as_deref());
    if let Some(word) = words.find(|word| {
        cells != CellContent::Approvals && !(cells == CellContent::Ranks && is_no_opinion(word))
    }) {
        let remark = format!(
            "Cells like {word:?} count as empty: the candidate comes after all that the ballot ranks."
        );
        ballots.remarks.file.push(remark);
    }
    let meaning = match cells {
        CellContent::Shares => "the shares of each voter's weight",
        CellContent::Approvals => "ticks",
        CellContent::Scores => "scores, the highest is best",
        _ if said.is_some() => "ranks, 1 is best",
        _ => "ranks, 1 is best (if the highest is, add --cells scores)",
    };
    Ok((
        ballots.into_election(None, names).map_err(at_head)?,
        (cells, meaning),
    ))
}

/// Tests the reading on the cells.
fn check(
    table: &ElectionTable<'_>,
    question: &TableQuestion,
    voters: &VoterColumns,
    (cells, is_said): (CellContent, bool),
) -> Result<(), UncountableFile> {
    let at_head = |fault: FileFault| fault.at(table.head);
    let (columns, is_guess) = (
        table.pick(&question.columns),
        cells == CellContent::Ranks && !is_said,
    );
    if is_guess {
        scores::check_words(table, &columns).map_err(at_head)?;
    }
    match cells {
        CellContent::Ranks => ranks::check_cells(&columns)?,
        CellContent::Scores => scores::check_scale(&columns).map_err(at_head)?,
        _ => {}
    }
    if let Some(sum) = columns.iter().find(|it| {
        cells != CellContent::Ranks && it.role == ColumnRole::Open && it.is_called(&TOTALS)
    }) {
        return Err(at_head(unclear(sum)));
    }
    let others = table.columns.iter().filter(|column| {
        column.role == ColumnRole::Open
            && !question.columns.contains(&column.at)
            && !question.others.contains(&column.at)
            && !voters.contains(column.at)
    });
    ranks::check_others(others, question.layout).map_err(at_head)?;
    // High numbers in one column alone are more likely something else than a candidate's.
    if is_guess {
        scores::check_numbers(table, &columns, 2).map_err(at_head)?;
    }
    if cells == CellContent::Ranks && question.layout == QuestionLayout::Ranks {
        ranks::check_one_question(table, &columns).map_err(at_head)?;
    }
    if is_guess {
        scores::check_numbers(table, &columns, 1).map_err(at_head)?;
    }
    Ok(())
}

/// Returns the candidates' names, without the question if all headings have the same.
fn names(table: &ElectionTable<'_>, columns: &[&Column]) -> Result<Vec<String>, FileFault> {
    if table.is_from(FormProgram::Snapshot) {
        let numbers = columns.iter().map(|column| snapshot::option_number(column));
        return numbers
            .map(|number| Ok(number.ok_or(FileFault::NoLayout)?.to_string()))
            .collect();
    }
    let headings = columns.iter().map(|column| column.heading.as_str());
    let parts: Option<Vec<_>> = headings.map(bracketed).collect();
    let inner = parts.filter(|parts| parts.windows(2).all(|pair| pair[0].0 == pair[1].0));
    match inner {
        Some(parts) => parts.into_iter().map(|(_, inner)| name(inner)).collect(),
        None => columns.iter().map(|column| name(&column.label())).collect(),
    }
}
