//! Text tables.

use std::fmt;

use comfy_table::{CellAlignment, Table, presets};
use unicode_width::UnicodeWidthStr as _;

use crate::terminal::console::plain;

/// A table with headings. Each column is as wide as its widest cell.
pub(crate) struct TextTable(Table);

impl TextTable {
    /// Creates a table without rows. A `>` before a heading aligns its column to the right.
    pub(crate) fn new(headings: &[impl AsRef<str>]) -> Self {
        let (mut table, headings) = (Table::new(), headings.iter().map(AsRef::as_ref));
        table.load_style(presets::NOTHING).set_header(headings.clone().map(|it| it.strip_prefix('>').unwrap_or(it)));
        for (column, heading) in table.column_iter_mut().zip(headings) {
            column.set_padding((0, 2));
            if heading.starts_with('>') {
                column.set_cell_alignment(CellAlignment::Right);
            }
        }
        Self(table)
    }

    /// Adds a row with a cell for each column.
    pub(crate) fn row(&mut self, cells: &[&dyn fmt::Display]) {
        assert_eq!(cells.len(), self.0.column_iter().count(), "a row has a cell for each column");
        self.0.add_row(cells.iter().map(|cell| plain(&cell.to_string())));
    }
}

impl fmt::Display for TextTable {
    /// Writes the headings and the rows, without a newline at the end.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.trim_fmt())
    }
}

/// Returns the width of a text on a terminal. A character like 山 is two columns wide.
pub(crate) fn width(text: &str) -> usize {
    text.width()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn columns_are_as_wide_as_their_widest_cell() {
        let mut table = TextTable::new(&["NAME", ">VOTES", "WHY"]);
        table.row(&[&"a", &12_345_678, &""]);
        table.row(&[&"zwölf", &7, &"x\ny"]);
        table.row(&[&"花子", &10, &"-"]);
        let expected = "NAME      VOTES  WHY\n\
                        a      12345678\n\
                        zwölf         7  x\u{fffd}y\n\
                        花子         10  -";
        assert_eq!(table.to_string(), expected);
    }

    #[test]
    fn a_table_without_rows_shows_only_its_headings() {
        assert_eq!(TextTable::new(&["A", ">B"]).to_string(), "A  B");
    }
}
