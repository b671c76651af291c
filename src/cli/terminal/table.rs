//! Text tables.

use std::fmt;

use unicode_width::UnicodeWidthStr as _;

use crate::terminal::console::plain;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Align {
    Left,
    Right,
}

/// A table with headings. Each column is as wide as its widest cell.
pub(crate) struct TextTable {
    columns: Vec<(String, Align)>,
    rows: Vec<Vec<String>>,
}

impl TextTable {
    /// Creates a table without rows. A `>` before a heading aligns its column to the right.
    pub(crate) fn new(headings: &[impl AsRef<str>]) -> Self {
        let columns = headings
            .iter()
            .map(|heading| match heading.as_ref().strip_prefix('>') {
                Some(heading) => (heading.to_owned(), Align::Right),
                None => (heading.as_ref().to_owned(), Align::Left),
            })
            .collect();
        Self { columns, rows: Vec::new() }
    }

    /// Adds a row with a cell for each column.
    pub(crate) fn row(&mut self, cells: &[&dyn fmt::Display]) {
        assert_eq!(cells.len(), self.columns.len(), "a row has a cell for each column");
        let row = cells.iter().map(|cell| plain(&cell.to_string())).collect();
        self.rows.push(row);
    }

    fn widths(&self) -> Vec<usize> {
        let cell_width = |row: &Vec<String>, column: usize| row.get(column).map_or(0, |cell| width(cell));
        let widths = self.columns.iter().enumerate().map(|(column, (heading, _))| {
            let cells = self.rows.iter().map(|row| cell_width(row, column));
            cells.max().unwrap_or(0).max(width(heading))
        });
        widths.collect()
    }
}

impl fmt::Display for TextTable {
    /// Writes the headings and the rows, without a newline at the end.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let widths = self.widths();
        let line = |cells: Vec<&str>| {
            let cells = cells.into_iter().zip(&self.columns).zip(&widths);
            let padded: Vec<String> = cells
                .map(|((cell, (_, align)), column)| {
                    let gap = " ".repeat(column.saturating_sub(width(cell)));
                    match align {
                        Align::Left => format!("{cell}{gap}"),
                        Align::Right => format!("{gap}{cell}"),
                    }
                })
                .collect();
            padded.join("  ").trim_end().to_owned()
        };
        let headings = self.columns.iter().map(|(heading, _)| heading.as_str());
        f.write_str(&line(headings.collect()))?;
        self.rows.iter().try_for_each(|row| write!(f, "\n{}", line(row.iter().map(String::as_str).collect())))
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
