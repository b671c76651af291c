//! Tables with a column for each candidate, and numbers of which the highest is the best.

use super::column::{Column, ColumnRole};
use super::survey::ElectionTable;
use super::text::heading::bracketed;
use super::text::scale::speaks_of_scores;
use super::voters::unclear;
use crate::CellContent;
use crate::fault::{FileFault, quoted};

fn seem_scores(evidence: String) -> FileFault {
    FileFault::Scores { evidence }.or_cells(&[CellContent::Scores, CellContent::Ranks])
}

/// Refuses to read ranks where a title, the headings or the cells' labels speak of scores.
pub(super) fn check_words(table: &ElectionTable<'_>, columns: &[&Column]) -> Result<(), FileFault> {
    // One candidate can be called `Five Stars`.
    let questions = columns
        .iter()
        .map(|column| bracketed(&column.heading).map_or(column.heading.as_str(), |(question, _)| question));
    let heading = questions.clone().next().filter(|_| questions.clone().all(speaks_of_scores));
    let labels = columns.iter().flat_map(|column| &column.examples);
    let mut others = labels.chain([&table.source.title]).map(String::as_str);
    match heading.or_else(|| others.find(|text| speaks_of_scores(text))) {
        Some(text) => Err(seem_scores(format!("the file says {:?}", quoted(text.trim())))),
        None => Ok(()),
    }
}

/// Refuses to read ranks if many ballots have numbers above the number of candidates.
pub(super) fn check_numbers(table: &ElectionTable<'_>, columns: &[&Column]) -> Result<(), FileFault> {
    let ignored =
        table.columns.iter().filter(|column| column.role == ColumnRole::Ignored && column.numbers > column.texts);
    let candidates = (columns.len() + ignored.count()) as u64;
    let greatest = table.sample.iter().filter_map(|row| columns.iter().filter_map(|it| it.rank(row.cell(it.at))).max());
    let (ballots, above) =
        greatest.fold((0, 0), |(all, above), rank| (all + 1, above + usize::from(rank > candidates)));
    if above >= ballots.clamp(1, 2) && above * 5 >= ballots {
        Err(seem_scores(format!("many ballots have numbers above {candidates}, the number of candidates")))
    } else {
        Ok(())
    }
}

/// Refuses a column of numbers that are on another scale than the others, such as an age, or that count the rows.
pub(super) fn check_scale(columns: &[&Column]) -> Result<(), FileFault> {
    let greatest = |column: &Column| column.greatest.as_ref().map_or(0, |(number, _)| *number);
    let mut sorted: Vec<_> = columns.iter().map(|column| greatest(column)).collect();
    sorted.sort_unstable();
    let usual = sorted[(sorted.len() - 1) / 2].max(5);
    let is_other = |column: &&&Column| (greatest(column) / 2 > usual) || (column.is_serial() && column.numbers > 4);
    let mut open = columns.iter().filter(|column| column.role == ColumnRole::Open);
    open.find(is_other).map_or(Ok(()), |column| Err(unclear(column)))
}
