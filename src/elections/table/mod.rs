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

use csv::{ReaderBuilder, StringRecord};

use super::fault::{FileFault, UncountableFile, number, quoted};
use super::{Ballots, Election, bounds};
use heading::{ChoiceColumns, rank};

/// Characters that can separate cells.
const SEPARATORS: [u8; 4] = [b',', b';', b'\t', b'|'];
/// The number of rows from which the separator is detected.
const SAMPLE_ROWS: usize = 50;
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
    text: &'t str,
    separator: u8,
    /// The number of lines in the file before `text`.
    before: u64,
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

pub(super) fn parse(text: &str) -> Result<Election, UncountableFile> {
    let table = ElectionTable::survey(text)?;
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
    fn survey(text: &'t str) -> Result<Self, UncountableFile> {
        // A first line like `sep=;` tells Excel the separator.
        let hint = text
            .strip_prefix("sep=")
            .and_then(|rest| rest.split_once('\n'));
        let (text, hinted, before) = match hint {
            Some((hint, rest)) => (rest, hint.bytes().next(), 1),
            None => (text, None, 0),
        };
        let separator = hinted.or_else(|| separator_of(text));
        // A row with a single cell is a title above the table, unless all rows have only one cell.
        let least = if separator.is_some() { 2 } else { 1 };
        let separator = separator.unwrap_or(b',');
        let mut table = Self {
            text,
            separator,
            before,
            head: 0,
            columns: Vec::new(),
            counts: None,
        };
        let (mut columns, mut head) = (Vec::<Column>::new(), None);
        let mut last = (0, false);
        table.rows(|line, row| {
            last = (line, row.as_slice().contains('\n'));
            if head.is_some() {
                for (column, cell) in columns.iter_mut().zip(row) {
                    column.examine_cell(content(cell), line);
                }
                return Ok(());
            }
            let filled = row.iter().filter(|cell| !cell.trim().is_empty()).count();
            let is_remark = row.get(0).is_some_and(|cell| cell.starts_with('#')) && filled == 1;
            if !is_remark && filled >= least {
                head = Some(line);
                let headings = row.iter().map(|cell| content(cell).replace('\n', " "));
                columns = headings
                    .map(|heading| Column {
                        heading,
                        ..Column::default()
                    })
                    .collect();
            }
            Ok(())
        })?;
        // If a closing quotation mark is missing, the rest of the file is in the last cell.
        if last.1 && text.bytes().filter(|byte| *byte == b'"').count() % 2 == 1 {
            return Err(FileFault::Quotation.at(last.0));
        }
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
        mut take: impl FnMut(u64, &StringRecord) -> Result<(), FileFault>,
    ) -> Result<u64, UncountableFile> {
        let mut builder = ReaderBuilder::new();
        builder
            .has_headers(false)
            .flexible(true)
            .delimiter(self.separator);
        let mut reader = builder.from_reader(self.text.as_bytes());
        let (mut row, mut empty, mut between) = (StringRecord::new(), 0, 0);
        loop {
            let line = self.before + reader.position().line();
            let has_row = reader.read_record(&mut row);
            if !has_row.map_err(|_| FileFault::Quotation.at(line))? {
                return Ok(between);
            }
            if row.iter().all(|cell| cell.trim().is_empty()) {
                empty += u64::from(row.len() > 1 && self.head > 0 && line > self.head);
                continue;
            }
            between += std::mem::take(&mut empty);
            let line = self.before + row.position().map_or(0, csv::Position::line);
            take(line, &row).map_err(|fault| fault.at(line))?;
        }
    }

    /// Calls `take` for each ballot, with its number of voters. Blank ballots are only counted, in `ballots`.
    fn ballots(
        &self,
        ballots: &mut Ballots,
        mut take: impl FnMut(u64, &StringRecord) -> Result<(), FileFault>,
    ) -> Result<(), UncountableFile> {
        let blank = self.rows(|line, row| {
            if line <= self.head {
                return Ok(());
            }
            let count = self.counts.and_then(|at| row.get(at));
            let count = match count {
                Some(count) => number(
                    "the number of voters",
                    content(count),
                    1,
                    u64::from(u32::MAX),
                )?,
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

/// Detects the separator: the one with which the most rows have the same number of cells, and of several, the one with the
/// most cells. Returns `None` if every row has a single cell.
fn separator_of(text: &str) -> Option<u8> {
    let regularity = |separator: &u8| {
        let mut builder = ReaderBuilder::new();
        builder
            .has_headers(false)
            .flexible(true)
            .delimiter(*separator);
        let mut reader = builder.from_reader(text.as_bytes());
        let widths = reader
            .records()
            .take(SAMPLE_ROWS)
            .map_while(Result::ok)
            .map(|row| row.len());
        let widths: Vec<_> = widths.filter(|width| *width > 1).collect();
        let alike = |width: &usize| widths.iter().filter(|other| *other == width).count();
        widths.iter().map(|width| (alike(width), *width)).max()
    };
    let found = SEPARATORS
        .iter()
        .rev()
        .filter_map(|separator| Some((regularity(separator)?, *separator)));
    found
        .max_by_key(|(regularity, _)| *regularity)
        .map(|(_, separator)| separator)
}

/// Returns the text of a cell. The CSV parser leaves quotation marks that follow a space; they are removed here.
fn content(cell: &str) -> &str {
    let cell = cell.trim();
    let inner = cell
        .strip_prefix('"')
        .and_then(|cell| cell.strip_suffix('"'));
    inner.map_or(cell, str::trim)
}
