//! Tables of ballots from spreadsheets, surveys and tabulators: a row of headings, and a row for each ballot.
//!
//! There are two layouts. The content of the columns tells them apart:
//!
//! | layout | headings | cells |
//! | --- | --- | --- |
//! | [`places`] | `1st choice`, `2nd choice` | names |
//! | [`ranks`] | names | ranks, from 1 |
//!
//! A last column `#`, or one called `count`, has the number of voters with the ballot of its row. Other columns, such as
//! the time of a survey's answer, are ignored, with a remark.

mod heading;
mod places;
mod ranks;

use aegis_spreadsheets::{Sheet, SheetRow};

use super::fault::{FileFault, UncountableFile, number, quoted};
use super::{Ballots, Election, bounds};
use heading::{ChoiceColumns, rank};

/// Headings of columns whose numbers are not ranks.
const NO_CANDIDATES: [&str; 11] = [
    "id",
    "ballot",
    "ballot id",
    "ballotid",
    "ballot_id",
    "voter",
    "voter id",
    "voterid",
    "no",
    "nr",
    "overvote_rank",
];
/// Headings of the column with the number of voters of a ballot.
const COUNTS: [&str; 4] = ["count", "ballots", "number of ballots", "number of voters"];

/// A table whose columns have been examined.
struct ElectionTable<'t> {
    sheet: Sheet<'t>,
    /// The number of the line with the headings.
    head: u64,
    columns: Vec<Column>,
    /// The column with the number of voters of a ballot.
    counts: Option<usize>,
}

/// A column, with statistics about its cells.
#[derive(Default)]
struct Column {
    heading: String,
    ranks: u64,
    texts: u64,
    /// The first cell that is not a rank.
    odd: Option<Cell>,
    /// The greatest rank.
    greatest: Option<(u64, Cell)>,
}

#[derive(Clone)]
struct Cell {
    line: u64,
    text: String,
}

pub(super) fn parse(sheet: Sheet<'_>) -> Result<Election, UncountableFile> {
    let table = ElectionTable::survey(sheet)?;
    let headings = table.columns.iter();
    let places = ChoiceColumns::find(headings.map(|column| bounds::heading(&column.heading)));
    let has = |count: fn(&Column) -> u64| -> u64 {
        let columns = places
            .columns
            .iter()
            .filter_map(|at| table.columns.get(*at));
        columns.map(count).sum()
    };
    let (names, numbers) = (has(|column| column.texts), has(|column| column.ranks));
    if names > numbers || (numbers > 0 && places.are_said) {
        places::parse(&table, &places.columns)
    } else if numbers > 0 && places.are_bare {
        Err(FileFault::Ambiguous.at(table.head))
    } else {
        ranks::parse(&table)
    }
}

impl<'t> ElectionTable<'t> {
    fn survey(sheet: Sheet<'t>) -> Result<Self, UncountableFile> {
        // A row with a single cell is a title above the table, unless all rows have only one cell.
        let least = if sheet.separator().is_some() { 2 } else { 1 };
        let mut table = Self {
            sheet,
            head: 0,
            columns: Vec::new(),
            counts: None,
        };
        let (mut columns, mut head) = (Vec::<Column>::new(), None);
        table.rows(|line, row| {
            if head.is_some() {
                for (column, cell) in columns.iter_mut().zip(row.cells()) {
                    column.examine_cell(cell, line);
                }
                return Ok(());
            }
            let filled = row.filled();
            let is_remark = row.cell(0).starts_with('#') && filled == 1;
            if !is_remark && filled >= least {
                head = Some(line);
                let headings = row.cells().map(|cell| cell.replace('\n', " "));
                columns = headings
                    .map(|heading| Column {
                        heading,
                        ..Column::default()
                    })
                    .collect();
            }
            Ok(())
        })?;
        let last = columns
            .iter()
            .rposition(|column| !column.heading.is_empty());
        table.counts = columns.iter().enumerate().position(|(at, column)| {
            column.is_called(&COUNTS) || (column.heading == "#" && Some(at) == last)
        });
        table.head = head.ok_or_else(|| FileFault::NoLayout.at(1))?;
        table.columns = columns;
        Ok(table)
    }

    /// Calls `take` for each row that is not empty. Returns the number of empty rows between them. Empty rows at the end do
    /// not count, since spreadsheets write them below the data.
    fn rows(
        &self,
        mut take: impl FnMut(u64, &SheetRow) -> Result<(), FileFault>,
    ) -> Result<u64, UncountableFile> {
        let (mut rows, mut empty, mut between) = (self.sheet.rows(), 0, 0);
        while let Some(row) = rows.next_row()? {
            let line = row.line();
            if row.is_blank() {
                empty += u64::from(row.width() > 1 && self.head > 0 && line > self.head);
                continue;
            }
            between += std::mem::take(&mut empty);
            take(line, row).map_err(|fault| fault.at(line))?;
        }
        Ok(between)
    }

    /// Calls `take` for each ballot, with its number of voters. Blank ballots are only counted, in `ballots`.
    fn ballots(
        &self,
        ballots: &mut Ballots,
        mut take: impl FnMut(u64, &SheetRow) -> Result<(), FileFault>,
    ) -> Result<(), UncountableFile> {
        let blank = self.rows(|line, row| {
            if line <= self.head {
                return Ok(());
            }
            let count = self.counts.filter(|at| *at < row.width());
            let count = match count {
                Some(at) => number("the number of voters", row.cell(at), 1, u64::from(u32::MAX))?,
                None => 1,
            };
            take(count, row)
        })?;
        ballots.remarks.blank += blank;
        Ok(())
    }

    /// Adds a remark about the columns that are not counted.
    fn remark_on_others(&self, ballots: &mut Ballots, used: &[usize]) {
        let others = self.columns.iter().enumerate().filter(|(at, column)| {
            !used.contains(at) && self.counts != Some(*at) && !column.heading.is_empty()
        });
        let others: Vec<_> = others.map(|(_, column)| column.heading.as_str()).collect();
        if !others.is_empty() {
            let remark = format!("Columns that are not counted: {}.", others.join(", "));
            ballots.remarks.file.push(remark);
        }
    }
}

impl Column {
    fn examine_cell(&mut self, text: &str, line: u64) {
        if text.is_empty() {
            return;
        }
        let cell = || Cell {
            line,
            text: quoted(text),
        };
        match rank(text) {
            Some(rank) if rank > 0 => {
                self.ranks += 1;
                if self
                    .greatest
                    .as_ref()
                    .is_none_or(|(greatest, _)| rank > *greatest)
                {
                    self.greatest = Some((rank, cell()));
                }
            }
            found => {
                // A 0 for "not ranked", or 1.5, is also meant as a rank.
                let is_number = found.is_some() || text.parse::<f64>().is_ok_and(f64::is_finite);
                *if is_number {
                    &mut self.ranks
                } else {
                    &mut self.texts
                } += 1;
                self.odd.get_or_insert_with(cell);
            }
        }
    }

    fn is_called(&self, names: &[&str]) -> bool {
        names.contains(&self.heading.to_lowercase().as_str())
    }
}
