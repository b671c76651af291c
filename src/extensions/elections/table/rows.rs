//! Tells the rows with ballots from the other rows of a table.

use std::collections::BTreeSet;

use aegis_spreadsheets::{Sheet, SheetRow};
use hashbrown::HashSet;

use super::ReadingDoubt;
use super::text::form::TableHead;
use super::titles;
use crate::ReadOptions;
use crate::fault::{FileFault, LISTED_MAX, UncountableFile, listed};

/// The most columns of a table. Excel has the same limit.
pub(super) const COLUMNS_MAX: usize = 16_384;
/// The number of rows from which the headings are guessed.
const TOP_ROWS: usize = 20;

pub(super) struct TableRows<'t> {
    sheet: Sheet<'t>,
    options: &'t ReadOptions,
    /// The text of the rows above the headings.
    pub(super) title: String,
    pub(super) head: TableHead,
    /// The lines of voters who have another row that counts.
    pub(super) superseded: HashSet<u64>,
    /// The lines that sum up the others.
    pub(super) sums: BTreeSet<u64>,
    pub(super) doubts: Vec<ReadingDoubt>,
    /// The first rows, from the headings on.
    top: Vec<SheetRow>,
}

/// The rows of a table that have no ballot.
#[derive(Default)]
pub(super) struct SkippedRows {
    /// Empty rows between ballots, which are blank ballots. Spreadsheets write more of them below the data.
    pub(super) empty: u64,
    /// The first line that repeats the headings, as in files that were joined.
    pub(super) repeated_head: Option<u64>,
    pub(super) previews: u64,
    pub(super) unfinished: u64,
    /// The first lines that are left out, and the number of all. Empty ones and the headings are not among them.
    first_lines: Vec<u64>,
    lines: usize,
}

impl<'t> TableRows<'t> {
    pub(super) fn find(sheet: Sheet<'t>, options: &'t ReadOptions) -> Result<Self, UncountableFile> {
        // A row with a single cell is a title above the table, unless all rows have only one cell.
        let least = if sheet.separator().is_some() { 2 } else { 1 };
        let (mut rows, mut title, mut found) = (sheet.rows(), String::new(), Vec::new());
        while found.len() < TOP_ROWS
            && let Some(row) = rows.next_row()?
        {
            let filled = row.filled();
            let is_head = match options.headings {
                Some(0) => filled > 0,
                Some(line) => row.line() == line,
                None => filled >= least && !(row.cell(0).starts_with('#') && filled == 1),
            };
            if is_head || !found.is_empty() {
                if row.filled_width() > COLUMNS_MAX {
                    return Err(FileFault::TooMany { what: "columns", most: COLUMNS_MAX }.at(row.line()));
                }
                found.push(row.shortened(COLUMNS_MAX));
            } else if filled > 0 {
                title.extend(row.cells().chain([" "]));
            }
        }
        if found.is_empty() {
            return Err(match options.headings {
                Some(line @ 1..) => FileFault::UnknownLine { option: "--headings" }.at(line),
                _ => FileFault::NoLayout.at(1),
            });
        }
        let head = match options.headings {
            Some(0) => TableHead::missing(&found),
            _ => TableHead::read(found[0].clone(), &found[1..found.len().min(4)]),
        };
        Ok(Self {
            sheet,
            options,
            title,
            head,
            superseded: HashSet::new(),
            sums: options.sums.iter().copied().filter(|line| *line > 0).collect(),
            doubts: Vec::new(),
            top: found,
        })
    }

    pub(super) fn check_head(&self) -> Result<(), UncountableFile> {
        if self.options.headings.is_none() && self.head.program.is_none() && self.head.rows.len() == 1 {
            titles::check_is_no_title(&self.top)
        } else {
            Ok(())
        }
    }

    /// Calls `take` for each row with a ballot.
    pub(super) fn each(
        &self,
        mut take: impl FnMut(&SheetRow) -> Result<(), FileFault>,
    ) -> Result<SkippedRows, UncountableFile> {
        let (mut rows, mut skipped, mut empty) = (self.sheet.rows(), SkippedRows::default(), 0);
        let (head, mut sums) = (self.head.last_line(), self.sums.clone());
        while let Some(row) = rows.next_row()? {
            let is_other = row.line() <= head
                || is_comment(row)
                || sums.remove(&row.line())
                || self.superseded.contains(&row.line());
            if is_other {
                if !row.is_blank() && self.head.rows.iter().all(|it| it.line() != row.line()) {
                    skipped.add_line(row);
                }
                continue;
            }
            if row.is_blank() {
                empty += u64::from(row.width() > 1);
                continue;
            }
            if self.head.rows.iter().any(|headings| repeats(headings, row)) {
                skipped.repeated_head.get_or_insert(row.line());
            } else if self.head.is_preview(row) {
                skipped.previews += 1;
            } else if !self.options.counts_unfinished && self.head.is_unfinished(row) {
                skipped.unfinished += 1;
            } else {
                skipped.empty += std::mem::take(&mut empty);
                let taken = if self.options.replacements.is_empty() {
                    take(row)
                } else {
                    take(&row.mapped(|cell| self.options.replaced(cell)))
                };
                taken.map_err(|fault| fault.at(row.line()))?;
                continue;
            }
            skipped.add_line(row);
        }
        sums.first().map_or(Ok(skipped), |line| Err(FileFault::UnknownLine { option: "--sums" }.at(*line)))
    }
}

impl SkippedRows {
    fn add_line(&mut self, row: &SheetRow) {
        self.lines += 1;
        self.first_lines.extend((self.lines <= LISTED_MAX).then_some(row.line()));
    }

    pub(super) fn lines(&self) -> Option<String> {
        let all = (0..self.lines).map(|at| self.first_lines[at].to_string());
        (self.lines > 0).then(|| format!("Lines left out: {}", listed(all)))
    }

    pub(super) fn remarks(&self) -> impl Iterator<Item = String> {
        let (previews, unfinished) = (self.previews, self.unfinished);
        let all = [
            self.repeated_head.map(|line| format!("Line {line} repeats the headings. Such rows are not counted.")),
            (previews > 0).then(|| format!("Previews and tests of the form, which are not counted: {previews}.")),
            (unfinished > 0)
                .then(|| format!("Answers that were not submitted: {unfinished}. To count them, add --unfinished.")),
        ];
        all.into_iter().flatten()
    }
}

fn repeats(headings: &SheetRow, row: &SheetRow) -> bool {
    // A joined file can also repeat its byte order mark.
    let cells = row.cells().map(|cell| cell.trim_start_matches('\u{feff}'));
    headings.cells().zip(cells).all(|(heading, cell)| heading == cell)
        && row.filled() == headings.filled()
        // Below headings that are only numbers, the same numbers are a ballot.
        && row.cells().any(|cell| cell.contains(char::is_alphabetic))
}

fn is_comment(row: &SheetRow) -> bool {
    row.cell(0).starts_with("# ") && row.filled() == 1
}
