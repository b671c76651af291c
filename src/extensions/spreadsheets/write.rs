//! Writes CSV in which no text can become a formula.

use std::borrow::Cow;

/// Spreadsheets run a cell as a formula if it begins with one of these characters, even if it is quoted. East Asian
/// versions also accept the wide forms.
const FORMULA_SIGNS: [char; 8] = ['=', '+', '-', '@', '＝', '＋', '－', '＠'];
/// These characters begin a new cell or row in a spreadsheet that expects another separator than a comma, since it then
/// does not see the quotation marks at the start of a cell.
const CELL_BREAKS: [char; 4] = [';', '\t', '\r', '\n'];

/// A table that is being written as CSV.
pub struct CsvWriter(csv::Writer<Vec<u8>>);

impl CsvWriter {
    pub fn new<T: AsRef<str>>(headings: impl IntoIterator<Item = T>) -> Self {
        let writer = csv::WriterBuilder::new().flexible(true).from_writer(Vec::new());
        let mut table = Self(writer);
        table.row(headings);
        table
    }

    pub fn row<T: AsRef<str>>(&mut self, cells: impl IntoIterator<Item = T>) {
        for (at, cell) in cells.into_iter().enumerate() {
            let text = match cell.as_ref() {
                // A dash stands for no value. Only at the start of a line could it run on into the next cell.
                "-" if at > 0 => Cow::Borrowed("-"),
                text => guarded(text),
            };
            let written = self.0.write_field(text.as_bytes());
            written.expect("writing to memory cannot fail");
        }
        let ended = self.0.write_record(None::<&[u8]>);
        ended.expect("writing to memory cannot fail");
    }

    /// Returns the table for programs, without a byte order mark.
    pub fn plain(self) -> String {
        let bytes = self.0.into_inner().expect("writing to memory cannot fail");
        String::from_utf8(bytes).expect("all cells are UTF-8")
    }

    /// Returns the table with a byte order mark. Without it, Excel reads a file in the computer's older encoding.
    pub fn for_excel(self) -> String {
        format!("\u{feff}{}", self.plain())
    }
}

/// Puts an apostrophe wherever a formula could begin.
fn guarded(text: &str) -> Cow<'_, str> {
    if !text.contains(FORMULA_SIGNS) {
        return text.into();
    }
    let mut guarded = String::with_capacity(text.len() + 1);
    for piece in text.split_inclusive(CELL_BREAKS) {
        let start = piece.trim_start_matches([' ', '"']);
        if start.starts_with(FORMULA_SIGNS) {
            guarded.push('\'');
        }
        guarded.push_str(piece);
    }
    guarded.into()
}
