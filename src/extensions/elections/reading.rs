//! Says how a file was read, so that people can tell whether that is what it means.

use std::fmt;

use super::options::CellContent;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FileReading {
    /// `table`, or the name of another format.
    pub format: &'static str,
    pub table: Option<TableReading>,
    /// Whether a person has agreed to the reading, or it has met an expectation.
    pub is_confirmed: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TableReading {
    /// The program whose export the table is.
    pub program: Option<&'static str>,
    pub cells: CellContent,
    /// The meaning of the cells, in words.
    pub(super) meaning: &'static str,
    /// The headings of the columns that are counted.
    pub columns: Vec<String>,
    pub is_transposed: bool,
    /// The number of previews, unfinished answers and other rows of the same voters.
    pub rows_left_out: u64,
    /// The first and the last ballot in words, and the lines and columns that are left out.
    pub details: Vec<String>,
}

impl fmt::Display for FileReading {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some(table) = &self.table else {
            return write!(f, "Read as a file in the format {}.", self.format);
        };
        let (row, column) = if table.is_transposed { ("column", "row") } else { ("row", "column") };
        let plural = |count: u64| if count == 1 { "" } else { "s" };
        let (meaning, columns) = (table.meaning, joined(&table.columns));
        write!(f, "Read as {meaning}, from the {column}{} {columns}", plural(table.columns.len() as u64))?;
        if let Some(program) = table.program {
            write!(f, " of an export from {program}")?;
        }
        match table.rows_left_out {
            0 => f.write_str("."),
            count => write!(f, "; {count} {row}{} left out.", plural(count)),
        }
    }
}

/// Joins headings, and writes a question that all of them have only once: `Chair [Ann, Ben]`.
fn joined(headings: &[String]) -> String {
    let parts: Option<Vec<_>> = headings.iter().map(|heading| heading.strip_suffix(']')?.rsplit_once('[')).collect();
    match parts.as_deref() {
        Some(parts @ [(question, _), ..]) if parts.iter().all(|(other, _)| other == question) => {
            format!("{question}[{}]", Vec::from_iter(parts.iter().map(|(_, name)| *name)).join(", "))
        }
        _ => headings.join(", "),
    }
}
