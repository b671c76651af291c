//! Finds the rows that sum up the others.

use aegis_spreadsheets::{SheetRow, is_total};

use super::ElectionTable;
use super::subtotals::{Subtotal, is_near};
use crate::fault::FileFault;
use crate::table::ReadingDoubt;
use crate::table::column::{Column, tick};
use crate::table::text::cells::{is_address, is_time};
use crate::table::text::heading::is_proper;
use crate::{CellContent, ReadFlag};

/// The search ends after so many rows of sums, since each can take another pass over the table.
pub(super) const SUMS_MAX: usize = 4;

/// What a row that looks like sums is taken for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum SumGuess {
    Sums,
    LikelySums,
    LikelyBallot,
}

/// Returns whether more rows are left out from now on.
pub(super) fn leave_out(table: &mut ElectionTable<'_>, last: &[SheetRow], subtotals: &[Subtotal]) -> bool {
    if !table.options.sums.is_empty() || table.source.sums.len() >= SUMS_MAX {
        return false;
    }
    let lines = Vec::from_iter(subtotals.iter().map(|it| it.line));
    let (lines, guess) = match at_the_edges(table, last) {
        Some((line, guess)) if lines.iter().all(|it| *it == line) => (vec![line], guess),
        // Percentages below the sums go first.
        Some((line, guess @ SumGuess::LikelySums)) if !lines.contains(&line) => (vec![line], guess),
        _ if lines.is_empty() => return false,
        _ if subtotals.iter().all(|it| it.is_labelled) => (lines, SumGuess::Sums),
        _ => (lines, SumGuess::LikelyBallot),
    };
    let source = &mut table.source;
    let flags = |more: &[u64]| Vec::from_iter(source.sums.iter().chain(more).copied().map(ReadFlag::Sums));
    if guess != SumGuess::Sums {
        source.doubts.push(ReadingDoubt {
            other: flags(if guess == SumGuess::LikelySums { &[0] } else { &lines }),
            refusal: FileFault::UnclearSums.or(flags(&lines)).or(flags(&[0])).at(lines[0]),
        });
    }
    if guess != SumGuess::LikelyBallot {
        source.sums.extend(lines);
    }
    guess != SumGuess::LikelyBallot
}

/// Tests the first row and the last ones, since notes can follow the sums.
fn at_the_edges(table: &ElectionTable<'_>, last: &[SheetRow]) -> Option<(u64, SumGuess)> {
    let end = last.iter().map(SheetRow::line).max();
    last.iter()
        .chain(table.sample.first())
        .filter_map(|row| Some((row.line(), guess(table, row)?)))
        .filter(|(line, guess)| Some(*line) == end || *guess != SumGuess::LikelyBallot)
        .max_by_key(|(line, _)| *line)
}

/// Sums are numbers, after at most one label that no other row has.
fn guess(table: &ElectionTable<'_>, row: &SheetRow) -> Option<SumGuess> {
    let mut cells = table.columns.iter().zip(row.cells()).filter(|(_, cell)| !cell.is_empty()).peekable();
    let label = cells.next_if(|(column, cell)| column.number(cell).is_none()).map_or("", |(_, cell)| cell);
    let cells = Vec::from_iter(cells);
    let uses: u32 = table.columns.iter().map(|it| it.count(|cell| cell == label)).sum();
    if cells.is_empty()
        || uses > 1
        || is_time(label)
        || is_address(label)
        || cells.iter().any(|(_, cell)| cell.contains(char::is_alphabetic))
    {
        return None;
    }
    let is_only_ratio = |(column, cell): &(&Column, &str)| is_ratio(cell) && column.count(is_ratio) == 1;
    if table.rows > 2 && cells.len() > 1 && cells.iter().all(is_only_ratio) {
        return Some(SumGuess::LikelySums);
    }
    let adds_up = table.rows > 2
        && !cells.iter().all(|(column, _)| column.is_serial() || column.is_id())
        && (0..3).any(|way| cells.iter().all(|(column, cell)| adds_up(column, cell)[way]));
    if is_total(label) || !adds_up {
        return is_total(label).then_some(if adds_up { SumGuess::Sums } else { SumGuess::LikelySums });
    }
    let numbers = cells.iter().filter_map(|(column, cell)| column.rank(cell));
    let highest = numbers.clone().max().unwrap_or(0);
    let is_highest = cells.iter().all(|(column, _)| {
        column.greatest.as_ref().is_none_or(|(number, cell)| *number < highest || cell.line == row.line())
    });
    let has_gaps =
        table.columns.iter().any(|it| it.firsts > 0 && !it.is_serial() && !it.is_id() && row.cell(it.at).is_empty());
    let has_scores = matches!(table.options.cells, Some(CellContent::Scores | CellContent::Shares));
    if highest > 1 && cells.iter().any(|(column, _)| column.numbers == 1 && column.texts > 1) {
        Some(SumGuess::Sums)
    } else if highest < 2 || !is_highest {
        None
    } else if cells.len() < 2 || has_gaps || is_proper(numbers) || (has_scores && highest <= 10) {
        Some(SumGuess::LikelyBallot)
    } else if cells.iter().all(|(column, _)| column.count(|it| tick(column, it).is_none()) <= 1) {
        Some(SumGuess::Sums)
    } else if label.is_empty() && highest <= 10 {
        // Among a few ranks or scores, a ballot can add up by chance.
        Some(SumGuess::LikelyBallot)
    } else {
        Some(SumGuess::LikelySums)
    }
}

/// Whether a cell is like `40%` or `2:0:1`.
fn is_ratio(cell: &str) -> bool {
    cell.starts_with(|it: char| it.is_ascii_digit()) && cell.contains(['%', ':'])
}

/// Whether a cell is the sum of the other numbers in its column, the number of its other ticks, and that of its answers.
fn adds_up(column: &Column, cell: &str) -> [bool; 3] {
    let Some(number) = column.number(cell) else {
        return [false; 3];
    };
    let ticks =
        column.count(|it| tick(column, it) == Some(true)).saturating_sub(u32::from(tick(column, cell) == Some(true)));
    let answers = column.count(|_| true) - 1;
    [column.sum - number, ticks.into(), answers.into()].map(|sum| is_near(sum, number))
}
