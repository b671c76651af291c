//! The first pass over a table, which finds the headings and examines the columns.

use aegis_spreadsheets::{DecodedFile, FileOrigin, Sheet, SheetRow};

use super::column::{Column, ColumnRole};
use super::lists;
use crate::ReadOptions;
use crate::fault::{FileFault, UncountableFile, listed, quoted};
use crate::names::key;

/// The most columns of a table. Excel has the same limit.
const COLUMNS_MAX: usize = 16_384;
/// The most rows in the sample.
const SAMPLE_MAX: usize = 1_024;
/// Headings of the column with the number of voters of a ballot.
const COUNTS: [&str; 4] = ["count", "ballots", "numberofballots", "numberofvoters"];
/// The first cells of a last row that sums up the others.
const TOTALS: [&str; 8] = [
    "total",
    "totals",
    "grand total",
    "sum",
    "average",
    "mean",
    "summe",
    "gesamt",
];

/// A table whose columns have been examined.
pub(super) struct ElectionTable<'t> {
    sheet: Sheet<'t>,
    /// Whether the table is from a workbook, whose numbers have a decimal point and whose cells cannot be split by mistake.
    pub(super) is_workbook: bool,
    /// Whether there are rows above the headings.
    has_title: bool,
    /// The number of the line with the headings.
    pub(super) head: u64,
    headings: SheetRow,
    /// The number of headings that are not empty.
    filled: usize,
    /// The first line that repeats the headings, as in files that were joined.
    repeated_head: Option<u64>,
    pub(super) columns: Vec<Column>,
    /// The number of rows with ballots.
    pub(super) rows: u64,
    /// Rows at even distances. Of a small table, all of them.
    pub(super) sample: Vec<SheetRow>,
}

impl<'t> ElectionTable<'t> {
    pub(super) fn survey(file: &'t DecodedFile) -> Result<Self, UncountableFile> {
        let (sheet, is_workbook) = (
            file.sheet(),
            matches!(file.origin(), FileOrigin::Workbook(_)),
        );
        let table = Self::examine(sheet, is_workbook)?;
        // A single column with lists like `Ann;Bob;` looks like a title above several columns.
        if let Some(undivided) = sheet
            .undivided()
            .filter(|_| table.has_title && sheet.separator().is_some())
            && let Ok(single) = Self::examine(undivided, is_workbook)
            && single
                .columns
                .first()
                .is_some_and(lists::has_complete_rankings)
        {
            return Ok(single);
        }
        Ok(table)
    }

    fn examine(sheet: Sheet<'t>, is_workbook: bool) -> Result<Self, UncountableFile> {
        let (headings, has_title) = find_headings(sheet)?;
        let mut table = Self {
            sheet,
            is_workbook,
            has_title,
            head: headings.line(),
            filled: headings.filled(),
            headings,
            repeated_head: None,
            columns: Vec::new(),
            rows: 0,
            sample: Vec::new(),
        };
        let (mut stride, mut totals) = (1, None);
        let mut rows = sheet.rows();
        table
            .widen(table.headings.width())
            .map_err(|fault| fault.at(table.head))?;
        while let Some(row) = rows.next_row()? {
            if row.line() <= table.head || row.is_blank() || is_comment(row) {
                continue;
            }
            if table.repeats_headings(row) {
                table.repeated_head.get_or_insert(row.line());
                continue;
            }
            totals = table.totals(row).map(|fault| fault.at(row.line()));
            table
                .examine_row(row)
                .map_err(|fault| fault.at(row.line()))?;
            if table.rows.is_multiple_of(stride) {
                // A clone would keep the memory of the longest row before it.
                table.sample.push(row.shortened(table.columns.len()));
            }
            table.rows += 1;
            if table.sample.len() == SAMPLE_MAX {
                table.sample = table.sample.into_iter().step_by(2).collect();
                stride *= 2;
            }
        }
        totals.map_or(Ok(table), Err)
    }

    fn widen(&mut self, width: usize) -> Result<(), FileFault> {
        if width > COLUMNS_MAX {
            return Err(FileFault::TooMany {
                what: "columns",
                most: COLUMNS_MAX,
            });
        }
        let added = (self.columns.len()..width).map(|at| Column::new(at, self.headings.cell(at)));
        self.columns.extend(added);
        Ok(())
    }

    fn examine_row(&mut self, row: &SheetRow) -> Result<(), FileFault> {
        let headings = self.headings.width();
        if let Some(last) = (headings..row.width()).rfind(|at| !row.cell(*at).is_empty()) {
            if !self.is_workbook {
                return Err(FileFault::Overlong {
                    found: last + 1,
                    headings,
                });
            }
            self.widen(last + 1)?;
        }
        for (column, cell) in self.columns.iter_mut().zip(row.cells()) {
            column.examine_cell(cell, row.line());
        }
        Ok(())
    }

    fn repeats_headings(&self, row: &SheetRow) -> bool {
        // A joined file can also repeat its byte order mark.
        let cells = row.cells().map(|cell| cell.trim_start_matches('\u{feff}'));
        self.headings
            .cells()
            .zip(cells)
            .all(|(heading, cell)| heading == cell)
            && row.filled() == self.filled
            // Below headings that are only numbers, the same numbers are a ballot.
            && row.cells().any(|cell| cell.contains(char::is_alphabetic))
    }

    /// Returns the fault for a row that begins with a word like `Total`, unless rows above have it as a name.
    fn totals(&self, row: &SheetRow) -> Option<FileFault> {
        let first = row.cells().find(|cell| !cell.is_empty())?;
        let word = first.trim_end_matches(':');
        let is_totals = TOTALS
            .iter()
            .any(|totals| word.eq_ignore_ascii_case(totals));
        let mut columns = self.columns.iter().take(row.width());
        let is_new =
            is_totals && !columns.any(|column| column.examples.iter().any(|known| known == first));
        is_new.then(|| FileFault::Totals {
            found: quoted(first),
        })
    }

    /// Notes the columns that the user has named, and finds the one with the number of voters.
    pub(super) fn assign_roles(&mut self, options: &ReadOptions) -> Result<(), FileFault> {
        for (option, given, role) in [
            ("--ignore", options.ignored.as_slice(), ColumnRole::Ignored),
            (
                "--candidate",
                options.candidates.as_slice(),
                ColumnRole::Candidate,
            ),
            ("--weights", options.weights.as_slice(), ColumnRole::Weights),
        ] {
            for given in given {
                for at in self.named(option, given)? {
                    self.columns[at].role = role;
                }
            }
        }
        let last = self
            .columns
            .iter()
            .rposition(|column| !column.heading.is_empty());
        let mut open = self
            .columns
            .iter_mut()
            .filter(|column| column.role == ColumnRole::Open);
        if let Some(counts) = open.find(|column| {
            column.is_called(&COUNTS) || (column.heading == "#" && Some(column.at) == last)
        }) {
            counts.role = ColumnRole::Count;
        }
        Ok(())
    }

    /// Finds the columns with a heading, or the only one whose heading begins with it.
    fn named(&self, option: &'static str, given: &str) -> Result<Vec<usize>, FileFault> {
        let wanted = key(given);
        let labels: Vec<_> = self
            .columns
            .iter()
            .map(|column| key(&column.label()))
            .collect();
        let with = |fits: fn(&str, &str) -> bool| -> Vec<usize> {
            (0..labels.len())
                .filter(|at| fits(&labels[*at], &wanted))
                .collect()
        };
        match (
            with(|label, wanted| label == wanted),
            with(|label, wanted| label.starts_with(wanted)),
        ) {
            (equal, _) if !equal.is_empty() => Ok(equal),
            (_, beginning) if beginning.len() == 1 => Ok(beginning),
            _ => Err(FileFault::UnknownColumn {
                option,
                given: given.to_owned(),
                columns: listed(
                    self.columns
                        .iter()
                        .map(|column| format!("{:?}", quoted(&column.label()))),
                ),
            }),
        }
    }

    /// The columns that may belong to a question.
    pub(super) fn open(&self) -> impl DoubleEndedIterator<Item = &Column> + Clone {
        self.columns
            .iter()
            .filter(|column| column.role == ColumnRole::Open)
    }

    /// Calls `take` for each row with a ballot. Returns the number of empty rows between them, which are blank ballots. Empty
    /// rows at the end do not count, since spreadsheets write them below the data.
    pub(super) fn ballots(
        &self,
        mut take: impl FnMut(&SheetRow) -> Result<(), FileFault>,
    ) -> Result<u64, UncountableFile> {
        let (mut rows, mut empty, mut between) = (self.sheet.rows(), 0, 0);
        while let Some(row) = rows.next_row()? {
            if row.line() <= self.head || is_comment(row) || self.repeats_headings(row) {
                continue;
            }
            if row.is_blank() {
                empty += u64::from(row.width() > 1);
                continue;
            }
            between += std::mem::take(&mut empty);
            take(row).map_err(|fault| fault.at(row.line()))?;
        }
        Ok(between)
    }

    pub(super) fn remark(&self) -> Option<String> {
        self.repeated_head
            .map(|line| format!("Line {line} repeats the headings. Such rows are not counted."))
    }
}

/// Returns the row with the headings, and whether other rows come before it.
fn find_headings(sheet: Sheet<'_>) -> Result<(SheetRow, bool), UncountableFile> {
    // A row with a single cell is a title above the table, unless all rows have only one cell.
    let least = if sheet.separator().is_some() { 2 } else { 1 };
    let (mut rows, mut has_title) = (sheet.rows(), false);
    while let Some(row) = rows.next_row()? {
        let filled = row.filled();
        if filled >= least && !(row.cell(0).starts_with('#') && filled == 1) {
            return Ok((row.clone(), has_title));
        }
        has_title |= filled > 0;
    }
    Err(FileFault::NoLayout.at(1))
}

fn is_comment(row: &SheetRow) -> bool {
    row.cell(0).starts_with("# ") && row.filled() == 1
}
