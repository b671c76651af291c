//! Tables with a column for each candidate, and ranks in the cells.
//!
//! Any column with small numbers looks like a candidate, and a heading like `No` or `Weight` can be one. So the ballots
//! decide: a candidate's ranks fit between those of the others, while other numbers collide with them.

use std::collections::BTreeSet;

use aegis_ledger::count::OPTIONS_MAX;
use aegis_spreadsheets::SheetRow;

use super::answers::is_beside_the_vote;
use super::column::{Column, ColumnRole};
use super::questions::{QuestionLayout, TableQuestion, unplaced};
use super::survey::ElectionTable;
use super::text::heading::{bracketed, is_proper, names_choice, rank};
use super::text::scale::asks_for_ratings;
use super::voters::{looks_like_weights, may_be_weights, unclear};
use crate::fault::{FileFault, UncountableFile, quoted};
use crate::{CellContent, ReadFlag};

/// The highest number that always counts as a rank. With more candidates, their number is the limit.
const RANKS_LEAST: usize = 10;
/// The fewest ballots that show a pattern.
pub(super) const PATTERN_ROWS_LEAST: usize = 3;
/// A column with ranks and at most so many different texts is a candidate's, with unknown words for "not ranked".
const UNKNOWN_WORDS_MAX: usize = 2;

/// Whether a column belongs to a candidate, as far as it shows by itself. It is empty if nobody has ranked the candidate.
pub(super) fn is_candidate(column: &Column) -> bool {
    let is_unranked = column.is_empty() && column.unranked.is_none() && !is_beside_the_vote(column);
    let is_row_number = column.is_serial() && usize::try_from(column.numbers).is_ok_and(|rows| rows > OPTIONS_MAX);
    let is_other =
        column.heading.is_empty() || column.is_id() || column.names_voters() || is_row_number || is_doubtful(column);
    !is_other && (is_unranked || has_ranks(column))
}

fn has_ranks(column: &Column) -> bool {
    let texts = column.examples.iter().filter(|cell| rank(cell).is_none());
    (column.numbers > 0 && column.numbers >= column.texts)
        || (has_small_numbers(column) && texts.count() <= UNKNOWN_WORDS_MAX)
}

fn has_small_numbers(column: &Column) -> bool {
    column.greatest.as_ref().is_some_and(|(rank, _)| usize::try_from(*rank).is_ok_and(|rank| rank <= OPTIONS_MAX))
}

/// Whether a heading can name a candidate as well as something else.
pub(super) fn is_doubtful(column: &Column) -> bool {
    column.is_called(&["no"]) || may_be_weights(column)
}

/// Adds the columns that only the other candidates show to be candidates.
pub(super) fn complete(table: &ElectionTable<'_>, question: &mut TableQuestion) -> Result<(), UncountableFile> {
    let at_head = |fault: FileFault| fault.at(table.head);
    let mut known = table.pick(&question.columns);
    let check_most = |known: &[&Column]| match known.len() {
        found if found > OPTIONS_MAX => Err(at_head(FileFault::Candidates { found })),
        _ => Ok(()),
    };
    check_most(&known)?;
    let has_words = known.iter().any(|column| column.unranked.is_some());
    let has_yes = known.iter().any(|column| column.is_called(&["yes"]));
    let others =
        table.open().filter(|column| !question.columns.contains(&column.at) && !question.others.contains(&column.at));
    let (weights, others): (Vec<_>, Vec<_>) = others.partition(|column| may_be_weights(column));
    let is_candidate = |column: &&Column| {
        if !column.is_called(&["no"]) {
            return has_words && column.is_empty() && column.unranked.is_some() && !column.heading.is_empty();
        }
        let cells = table.sample.iter().map(|row| row.cell(column.at));
        let is_unique = cells.collect::<BTreeSet<_>>().len() == table.sample.len();
        has_yes || (has_ranks(column) && !(is_unique && RankFit::of(table, column, &known).collides))
    };
    let added: Vec<_> = others.into_iter().filter(is_candidate).collect();
    known.extend(added);
    check_most(&known)?;
    question.columns = known.iter().map(|column| column.at).collect();
    // Only ranks leave gaps that another column can fill.
    let are_ranks = table.options.cells.is_none_or(|cells| cells == CellContent::Ranks)
        && known.iter().all(|column| column.odd.is_none());
    for column in weights.into_iter().filter(|_| are_ranks) {
        match RankFit::of(table, column, &known) {
            RankFit { collides: true, fills: false } => {}
            RankFit { collides, fills } if collides == fills && looks_like_weights(column) => {
                return Err(at_head(unclear(column)));
            }
            RankFit { .. } => question.columns.push(column.at),
        }
    }
    question.columns.sort_unstable();
    Ok(())
}

/// How the numbers of a column relate to the ranks in other columns.
#[derive(Default)]
struct RankFit {
    /// On some ballot the number is no rank, another candidate's rank, or beyond the next free rank.
    collides: bool,
    /// On some ballot the number is a rank that the others leave out.
    fills: bool,
}

impl RankFit {
    fn of(table: &ElectionTable<'_>, column: &Column, others: &[&Column]) -> Self {
        let mut fit = Self::default();
        for row in &table.sample {
            let cell = row.cell(column.at);
            if !cell.contains(char::is_numeric) && rank(cell).is_none() {
                continue;
            }
            let ranks = ranks_of(row, others);
            let last = ranks.iter().copied().max().unwrap_or(0);
            match rank(cell).filter(|rank| *rank > 0 && !ranks.contains(rank) && rank - 1 <= last) {
                Some(rank) => fit.fills |= rank < last,
                None => fit.collides = true,
            }
        }
        fit
    }
}

/// Whether most rows have the ranks 1, 2, 3 and so on.
pub(super) fn are_rankings(table: &ElectionTable<'_>, columns: &[&Column]) -> bool {
    let proper = table.sample.iter().filter(|row| is_proper(ranks_of(row, columns).into_iter()));
    proper.count() * 2 > table.sample.len()
}

/// The ranks in a row, with 0 for none.
pub(super) fn ranks_of(row: &SheetRow, columns: &[&Column]) -> Vec<u64> {
    columns.iter().map(|column| column.rank(row.cell(column.at)).unwrap_or(0)).collect()
}

pub(super) fn rank_max(columns: &[&Column]) -> usize {
    columns.len().max(RANKS_LEAST)
}

/// Refuses a cell that is not a rank.
pub(super) fn check_cells(columns: &[&Column]) -> Result<(), UncountableFile> {
    let most = u64::try_from(rank_max(columns)).unwrap_or(u64::MAX);
    for column in columns {
        let greatest = column.greatest.as_ref().filter(|(rank, _)| *rank > most);
        if let Some(cell) = column.odd.as_ref().or(greatest.map(|(_, cell)| cell)) {
            let hint = match column.score(&cell.text) {
                Ok(_) => "if the highest number is best, add --cells scores; ",
                Err(_) => "",
            };
            let fault = column.odd_cell(&cell.text, "a rank", hint);
            let others = [ReadFlag::Cells(CellContent::Scores), ReadFlag::Weights(column.reference())];
            return Err(fault.or_any(others.into_iter().filter(|_| !hint.is_empty())).at(cell.line));
        }
    }
    Ok(())
}

/// Refuses a column that is not counted, but may have a part of the ballots.
pub(super) fn check_others<'c>(
    others: impl Iterator<Item = &'c Column>,
    question: &TableQuestion,
) -> Result<(), FileFault> {
    for column in others {
        let may_be_ranks = has_small_numbers(column) && has_ranks(column);
        // Programs write the numbers of the rows into a first column without a heading.
        let is_index = column.at == 0 && column.is_serial();
        if may_be_ranks && column.heading.is_empty() && !is_index {
            return Err(FileFault::NoHeading { column: column.label() }
                .or_any([ReadFlag::Candidate, ReadFlag::Ignore].map(|flag| flag(column.reference()))));
        }
        let is_rating = bracketed(&column.heading).is_some_and(|(question, _)| asks_for_ratings(question));
        if may_be_ranks
            && question.layout == QuestionLayout::Grid
            && question.title.is_none()
            && is_candidate(column)
            && !column.asks()
            && !is_index
            && !is_rating
        {
            return Err(unclear(column));
        }
        if column.texts > 0 && question.layout == QuestionLayout::Ranks && names_choice(&column.heading) {
            return Err(unplaced(column));
        }
    }
    Ok(())
}

/// Refuses ballots that are proper rankings only without one column, or only up to one column.
pub(super) fn check_one_question(table: &ElectionTable<'_>, columns: &[&Column]) -> Result<(), FileFault> {
    let rows = table.sample.iter().map(|row| ranks_of(row, columns));
    let rows: Vec<_> = rows.filter(|ranks| ranks.iter().any(|rank| *rank > 0)).collect();
    // A table with nothing but ones has approvals.
    if rows.len() < PATTERN_ROWS_LEAST || rows.iter().flatten().all(|rank| *rank <= 1) {
        return Ok(());
    }
    let count = |holds: &dyn Fn(&[u64]) -> bool| rows.iter().filter(|ranks| holds(ranks)).count();
    let nearly_all = |holds: &dyn Fn(&[u64]) -> bool| count(holds) * 10 >= rows.len() * 9;
    if count(&|ranks| !is_proper(ranks.iter().copied())) * 2 <= rows.len() {
        return Ok(());
    }
    for (at, column) in columns.iter().enumerate().filter(|(_, column)| column.role == ColumnRole::Open) {
        if columns.len() > 2 && nearly_all(&|ranks| is_proper(ranks[..at].iter().chain(&ranks[at + 1..]).copied())) {
            return Err(unclear(column));
        }
    }
    let is_named = columns.iter().any(|column| column.role == ColumnRole::Candidate);
    for (at, column) in columns.iter().enumerate().skip(2).filter(|_| !is_named) {
        if nearly_all(&|ranks| is_proper(ranks[..at].iter().copied()) && ranks[at..].contains(&1)) {
            let without = |part: &[&Column]| Vec::from_iter(part.iter().map(|it| ReadFlag::Ignore(it.reference())));
            let fault = FileFault::JoinedQuestions { column: quoted(&column.label()) };
            return Err(fault
                .or(without(&columns[at..]))
                .or(without(&columns[..at]))
                .or([ReadFlag::Candidate(column.reference())]));
        }
    }
    Ok(())
}
