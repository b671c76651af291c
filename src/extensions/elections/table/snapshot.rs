//! Exports of votes from Snapshot. They have `choice` or `choice.1`, `choice.2` and so on, and do not say the kind of vote.
//!
//! | kind | cells |
//! | --- | --- |
//! | one choice | the number of the option |
//! | ranked choice | the numbers of all options, the best first |
//! | approval | the numbers of the approved options |
//! | weighted, quadratic | in `choice.2`, the share of option 2 |

use super::column::Column;
use super::questions::{Certainty, QuestionLayout, TableQuestion};
use super::survey::ElectionTable;
use crate::CellContent;
use crate::fault::{FileFault, UncountableFile};
use crate::names::key;

/// Returns the number in a heading like `choice.2`.
pub(super) fn option_number(column: &Column) -> Option<u32> {
    column.heading.strip_prefix("choice.")?.parse().ok()
}

pub(super) fn question(table: &ElectionTable<'_>) -> Result<TableQuestion, UncountableFile> {
    if let Some(given) = table.options.question.clone().filter(|it| it != "1" && !"choice".contains(&key(it))) {
        let questions = "1 \"choice\"".to_owned();
        return Err(FileFault::UnknownQuestion { given, questions }.at(table.head));
    }
    let mut columns: Vec<_> =
        table.open().filter(|column| column.heading == "choice" || option_number(column).is_some()).collect();
    columns.sort_by_key(|column| option_number(column));
    let (mut are_lists, mut are_rankings) = (true, true);
    table.ballots(|row| {
        let mut numbers: Vec<_> = columns.iter().map(|column| column.rank(row.cell(column.at))).collect();
        let length = numbers.iter().rposition(Option::is_some).map_or(0, |last| last + 1);
        numbers.truncate(length);
        numbers.sort_unstable();
        numbers.dedup();
        are_lists &= numbers.len() == length && !numbers.contains(&None) && !numbers.contains(&Some(0));
        are_rankings &= numbers.into_iter().eq((1..).map(Some).take(columns.len()));
        Ok(())
    })?;
    let cells = match table.options.cells {
        Some(CellContent::Shares | CellContent::Scores) => table.options.cells,
        Some(cells) => are_lists.then_some(cells),
        None if columns.len() == 1 || are_rankings => Some(CellContent::Choices),
        None => (are_lists && table.options.is_for_approval).then_some(CellContent::Approvals),
    };
    let kinds = [CellContent::Approvals, CellContent::Shares, CellContent::Choices];
    let layout = match cells.ok_or_else(|| FileFault::SnapshotKind.or_cells(&kinds).at(table.head))? {
        CellContent::Shares | CellContent::Scores => QuestionLayout::Grid,
        _ => QuestionLayout::Places,
    };
    let positions = columns.iter().map(|column| column.at).collect();
    Ok(TableQuestion { cells, ..TableQuestion::new("choice", layout, positions, Certainty::Certain) })
}
