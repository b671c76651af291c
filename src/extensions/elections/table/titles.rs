//! Tests whether the first row of a table has the headings, or is a title or a ballot.

use std::collections::BTreeSet;

use aegis_spreadsheets::{HeadingKind, SheetRow};

use super::text::cells::{is_address, is_date, is_mark, is_time, is_unranked};
use super::text::form::TableHead;
use super::text::heading::names_choice;
use crate::ReadFlag;
use crate::fault::{FileFault, UncountableFile, quoted};

/// The most rows with several cells above the headings.
const TITLES_MAX: usize = 5;
/// The most columns that are compared.
const COMPARED_MAX: usize = 100;

/// Refuses the first of these rows if a later one looks more like headings.
pub(super) fn check_is_no_title(rows: &[SheetRow]) -> Result<(), UncountableFile> {
    let first = &rows[0];
    let found = (1..rows.len() - 1).take(TITLES_MAX).find(|at| {
        let (row, below) = (&rows[*at], &rows[at + 1..]);
        let is_sparse = (1..row.width()).any(|at| first.cell(at).is_empty() && !row.cell(at).is_empty());
        let is_dated = first.cells().any(is_date);
        TableHead::read(row.clone(), &[]).program.is_some()
            || (may_be_headings(row, below)
                && evidence(row, below) + usize::from(is_sparse || is_dated) > evidence(first, &rows[1..]))
    });
    found.map(|at| rows[at].line()).map_or(Ok(()), |below| {
        Err(FileFault::Title { below }.or_any([below, first.line()].map(ReadFlag::Headings)).at(first.line()))
    })
}

fn is_data(cell: &str) -> bool {
    is_mark(cell) || is_time(cell) || is_address(cell)
}

fn cells_at(rows: &[SheetRow], at: usize) -> impl Iterator<Item = &str> {
    rows.iter().map(move |row| row.cell(at)).filter(|cell| !is_unranked(cell))
}

/// Whether a row has a text above every column but the first, and none of these texts is an answer.
fn may_be_headings(row: &SheetRow, below: &[SheetRow]) -> bool {
    let answers = BTreeSet::from_iter(below.iter().flat_map(|row| row.cells().take(COMPARED_MAX)));
    !row.is_blank()
        && (0..COMPARED_MAX).all(|at| match row.cell(at) {
            "" => at == 0 || cells_at(below, at).next().is_none(),
            cell => !answers.contains(cell) && (!is_data(cell) || names_choice(cell)),
        })
}

/// Counts the cells that are usual headings, or texts above data.
fn evidence(row: &SheetRow, below: &[SheetRow]) -> usize {
    let cells = row.cells().take(COMPARED_MAX).enumerate().filter(|(at, cell)| {
        let is_above_data =
            !cell.is_empty() && cells_at(below, *at).next().is_some() && cells_at(below, *at).all(is_data);
        is_above_data || cell.ends_with(['?', ']']) || names_choice(cell) || HeadingKind::of(cell).is_some()
    });
    cells.count()
}

pub(super) fn no_headings(heading: &str) -> FileFault {
    FileFault::NoHeadings { found: quoted(heading) }.or([ReadFlag::Headings(0)])
}
