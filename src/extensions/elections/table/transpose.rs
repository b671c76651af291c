//! Tables with a column for each voter.

use aegis_ledger::count::OPTIONS_MAX;
use aegis_spreadsheets::{DecodedFile, SheetRow};

use super::column::Column;
use super::ranks;
use super::rows::COLUMNS_MAX;
use super::survey::ElectionTable;
use super::text::cells::is_date;
use super::text::heading::{has_word, is_proper, names_choice};
use crate::fault::{FileFault, UncountableFile};
use crate::{CellContent, FILE_BYTES_MAX, ReadFlag};

#[rustfmt::skip]
const CANDIDATE_WORDS: [&str; 12] = [
    "candidate", "candidates", "option", "options", "nominee", "nominees", "project", "projects", "contestant",
    "alternative", "kandidat", "candidat",
];

/// Returns the table with its rows as columns.
pub(super) fn transposed(file: &DecodedFile) -> Result<DecodedFile, UncountableFile> {
    let (mut reader, mut rows, mut width) = (file.sheet().rows(), Vec::<SheetRow>::new(), 0);
    while let Some(row) = reader.next_row()? {
        // A row with one cell above the others is a title.
        if row.filled() > usize::from(rows.is_empty()) {
            width = width.max(row.filled_width());
            rows.push(row.shortened(row.filled_width()));
        }
        let most = COLUMNS_MAX.min(FILE_BYTES_MAX / 4 / width.max(1));
        if rows.len() > most {
            return Err(FileFault::TooMany { what: "rows to transpose", most }.at(row.line()));
        }
    }
    let line = |at| {
        let cells: Vec<_> = rows.iter().map(|row| row.cell(at).replace('"', "\"\"")).collect();
        format!("\"{}\"\n", cells.join("\",\""))
    };
    let text: String = (0..width).map(line).collect();
    Ok(DecodedFile::read(text.into(), Some("utf-8"), FILE_BYTES_MAX)?)
}

/// Refuses a table whose first column names the candidates or the choices.
pub(super) fn check(table: &ElectionTable<'_>) -> Result<(), FileFault> {
    let is_said = table.options.transposes.is_some();
    let mut filled = table.open().filter(|column| !column.is_empty());
    let Some(labels) = filled.next().filter(|_| !is_said && (2..=OPTIONS_MAX as u64).contains(&table.rows)) else {
        return Ok(());
    };
    let voters: Vec<_> = filled.collect();
    let has_labels = labels.answers().count() as u64 == table.rows && voters.len() > 1;
    let has_numbers = voters.iter().filter(|column| column.numbers > column.texts).count() * 2 > voters.len();
    let names_candidates =
        has_word(&labels.heading, &CANDIDATE_WORDS) && labels.heading.split_whitespace().count() <= 2;
    let are_places = labels.is_serial() && !has_numbers && has_word(&labels.heading, &["place", "rank", "choice"]);
    // Under an empty corner, only ranks, dates and sums show which way the ballots go.
    let has_ranks = has_numbers && table.options.cells.is_none_or(|cells| cells == CellContent::Ranks);
    let has_dates = table.source.head.rows.len() > 1 || voters.iter().all(|it| is_date(&it.heading));
    let is_unclear = labels.heading.is_empty() && !has_ranks && !has_dates && table.source.sums.is_empty();
    // The corner can name the voters beside it as well as those below it, but two rows show little.
    let names_voters = (labels.is_ballot() || labels.is_id()) && table.rows == 2;
    let is_transposed = labels.answers().all(names_choice)
        || are_places
        || (labels.numbers == 0
            && !names_voters
            && (names_candidates
                || is_unclear
                || voters.iter().all(|column| column.is_ballot())
                || (has_numbers && are_rankings(table, &voters))));
    if has_labels && is_transposed {
        Err(FileFault::Transposed.or_any([true, false].map(ReadFlag::Transpose)))
    } else {
        Ok(())
    }
}

/// Whether nearly all columns are rankings, and a smaller share of the rows is.
fn are_rankings(table: &ElectionTable<'_>, columns: &[&Column]) -> bool {
    let rank = |row: &SheetRow, column: &Column| column.rank(row.cell(column.at)).unwrap_or(0);
    let proper = columns
        .iter()
        .filter(|column| column.numbers > 1 && is_proper(table.sample.iter().map(|row| rank(row, column))));
    proper.count() * 4 >= columns.len() * 3 && !ranks::are_rankings(table, columns)
}
