//! The first pass over a table, which finds the headings and examines the columns.

mod subtotals;
mod sums;

use aegis_spreadsheets::{DecodedFile, FileOrigin, SheetRow};
use hashbrown::HashMap;

use self::subtotals::SubtotalSearch;
use super::column::{Column, ColumnRole};
use super::lists;
use super::rows::{COLUMNS_MAX, SkippedRows, TableRows};
use super::text::form::{FormHeading, FormProgram};
use super::text::heading::numbered;
use crate::ReadOptions;
use crate::fault::{FileFault, UncountableFile, listed, quoted};
use crate::names::key;

/// The most rows in the sample.
const SAMPLE_MAX: usize = 1_024;
/// Headings of the column with the number of voters of a ballot.
const COUNTS: [&str; 4] = ["count", "ballots", "numberofballots", "numberofvoters"];

/// A table whose columns have been examined.
pub(super) struct ElectionTable<'t> {
    pub(super) options: &'t ReadOptions,
    pub(super) source: TableRows<'t>,
    /// Whether the table is from a workbook, whose numbers have a decimal point and whose cells cannot be split by mistake.
    pub(super) is_workbook: bool,
    /// The number of the first line with headings.
    pub(super) head: u64,
    pub(super) columns: Vec<Column>,
    /// The number of rows with ballots.
    pub(super) rows: u64,
    pub(super) skipped: SkippedRows,
    /// Rows at even distances. Of a small table, all of them.
    pub(super) sample: Vec<SheetRow>,
}

impl<'t> ElectionTable<'t> {
    pub(super) fn survey(file: &'t DecodedFile, options: &'t ReadOptions) -> Result<Self, UncountableFile> {
        let (sheet, is_workbook) = (file.sheet(), matches!(file.origin(), FileOrigin::Workbook(_)));
        let source = TableRows::find(sheet, options)?;
        // A single column with lists like `Ann;Bob;` looks like a title above several columns.
        let has_title = !source.title.is_empty()
            && (options.headings.is_none() || source.head.rows.iter().all(|it| it.filled() < 2));
        if let Some(undivided) = sheet.undivided().filter(|_| has_title && sheet.separator().is_some())
            && let Ok(single) =
                TableRows::find(undivided, options).and_then(|rows| Self::examine(rows, is_workbook, options))
            && single.columns.first().is_some_and(lists::is_whole_table)
        {
            return Ok(single);
        }
        source.check_head()?;
        Self::examine(source, is_workbook, options)
    }

    fn examine(source: TableRows<'t>, is_workbook: bool, options: &'t ReadOptions) -> Result<Self, UncountableFile> {
        let (head, headings) = (source.head.first_line(), &source.head.headings);
        let mut columns = Vec::new();
        widen(&mut columns, headings, headings.len()).map_err(|fault| fault.at(head))?;
        let (mut rows, mut stride, mut sample) = (0_u64, 1, Vec::new());
        let mut last = <[SheetRow; sums::SUMS_MAX]>::default();
        let (mut subtotals, mut numbers) = (SubtotalSearch::default(), Vec::new());
        let skipped = source.each(|row| {
            last.rotate_left(1);
            last[0].copy_from(row);
            if let Some(last) = (headings.len()..row.width()).rfind(|at| !row.cell(*at).is_empty()) {
                if !is_workbook {
                    return Err(FileFault::Overlong { found: last + 1, headings: headings.len() });
                }
                widen(&mut columns, headings, last + 1)?;
            }
            numbers.clear();
            for (column, cell) in columns.iter_mut().zip(row.cells()) {
                if let Some(number) = column.examine_cell(cell, row.line()) {
                    numbers.push((column.at, number));
                }
            }
            subtotals.add(row, &numbers);
            if rows.is_multiple_of(stride) {
                // A clone would keep the memory of the longest row before it.
                sample.push(row.shortened(columns.len()));
            }
            rows += 1;
            if sample.len() == SAMPLE_MAX {
                sample = std::mem::take(&mut sample).into_iter().step_by(2).collect();
                stride *= 2;
            }
            Ok(())
        })?;
        let mut table = Self { options, source, is_workbook, head, columns, rows, skipped, sample };
        if sums::leave_out(&mut table, &last, &subtotals.finish()) {
            Self::examine(table.source, is_workbook, options)
        } else {
            Ok(table)
        }
    }

    pub(super) fn is_from(&self, program: FormProgram) -> bool {
        self.source.head.program == Some(program)
    }

    /// Notes the columns that the user has named, and finds the one with the number of voters.
    pub(super) fn assign_roles(&mut self) -> Result<(), FileFault> {
        let options = self.options;
        for (option, given, role) in [
            ("--ignore", options.ignored.as_slice(), ColumnRole::Ignored),
            ("--candidate", options.candidates.as_slice(), ColumnRole::Candidate),
            ("--weights", options.weights.as_slice(), ColumnRole::Weights),
        ] {
            for given in given {
                for at in self.named(option, given)? {
                    let before = std::mem::replace(&mut self.columns[at].role, role);
                    if ![role, ColumnRole::Open, ColumnRole::Form].contains(&before) {
                        return Err(FileFault::TwoRoles { column: quoted(given) });
                    }
                }
            }
        }
        let mut seen = HashMap::new();
        for at in 0..self.columns.len() {
            if let Some(other) = seen.insert(key(&self.columns[at].heading), at) {
                (self.columns[at].has_namesake, self.columns[other].has_namesake) = (true, true);
            }
        }
        let last = self.columns.iter().rposition(|column| !column.heading.is_empty());
        let mut open = self.columns.iter_mut().filter(|column| column.role == ColumnRole::Open);
        if let Some(counts) =
            open.find(|column| column.is_called(&COUNTS) || (column.heading == "#" && Some(column.at) == last))
        {
            counts.role = ColumnRole::Count;
        }
        Ok(())
    }

    /// Finds the columns with a heading, or the only one whose heading begins with it.
    pub(super) fn named(&self, option: &'static str, given: &str) -> Result<Vec<usize>, FileFault> {
        let wanted = key(given);
        let labels: Vec<_> = self.columns.iter().map(|column| key(&column.label())).collect();
        let with = |fits: fn(&str, &str) -> bool| -> Vec<usize> {
            (0..labels.len())
                .filter(|at| fits(&labels[*at], &wanted) || self.columns[*at].code == given || numbered(*at) == wanted)
                .collect()
        };
        match (with(|label, wanted| label == wanted), with(|label, wanted| label.starts_with(wanted))) {
            (equal, _) if !equal.is_empty() => Ok(equal),
            (_, beginning) if beginning.len() == 1 => Ok(beginning),
            _ => Err(FileFault::UnknownColumn {
                option,
                given: given.to_owned(),
                columns: listed(self.columns.iter().map(|column| format!("{:?}", quoted(&column.label())))),
            }),
        }
    }

    /// The columns that may belong to a question.
    pub(super) fn open(&self) -> impl DoubleEndedIterator<Item = &Column> + Clone {
        self.columns.iter().filter(|column| column.role == ColumnRole::Open)
    }

    /// Returns the columns at these positions.
    pub(super) fn pick(&self, positions: &[usize]) -> Vec<&Column> {
        positions.iter().map(|at| &self.columns[*at]).collect()
    }

    /// Calls `take` for each row with a ballot.
    pub(super) fn ballots(&self, take: impl FnMut(&SheetRow) -> Result<(), FileFault>) -> Result<(), UncountableFile> {
        self.source.each(take).map(drop)
    }
}

fn widen(columns: &mut Vec<Column>, headings: &[FormHeading], width: usize) -> Result<(), FileFault> {
    if width > COLUMNS_MAX {
        return Err(FileFault::TooMany { what: "columns", most: COLUMNS_MAX });
    }
    let added = (columns.len()..width).map(|at| Column::new(at, headings.get(at).cloned().unwrap_or_default()));
    columns.extend(added);
    Ok(())
}
