//! Splits a text into rows and cells, with the separator that its author used.

use csv_core::{ReadRecordResult, Reader, ReaderBuilder};

use crate::error::{SheetError, SheetFault};

/// The characters that can separate cells. If two fit equally well, the later one is chosen, since it is rarer within
/// a cell.
const SEPARATORS: [u8; 4] = *b"|,;\t";
/// The separator is detected from this many rows.
const SAMPLE_ROWS: usize = 50;
/// The separator is detected from at most this many bytes.
const SAMPLE_BYTES: usize = 1 << 20;
/// The most cells of a row that are stored. Further ones must be empty.
const CELLS_MAX: usize = 1 << 20;

/// A text with rows and cells.
#[derive(Clone, Copy, Debug)]
pub struct Sheet<'t> {
    text: &'t str,
    separator: Option<u8>,
    /// Whether the file itself says how its cells are separated.
    is_declared: bool,
    /// The number of lines in the file before `text`.
    lines_before: u64,
    row_bytes_max: usize,
}

/// A row of a table.
#[derive(Clone, Debug, Default)]
pub struct SheetRow {
    line: u64,
    /// All cells, one after the other.
    text: String,
    /// The end of each cell in `text`.
    ends: Vec<usize>,
}

/// Reads the rows of a sheet, one at a time.
pub struct SheetRows<'t> {
    sheet: Sheet<'t>,
    reader: Reader,
    unread: &'t [u8],
    /// The parser writes parts of a row into these.
    buffers: (Vec<u8>, Vec<usize>),
    row: SheetRow,
}

impl<'t> Sheet<'t> {
    pub(crate) fn detect(text: &'t str, row_bytes_max: usize) -> Self {
        match declared_separator(text) {
            Some((separator, text)) => {
                Self { text, separator: Some(separator), is_declared: true, lines_before: 1, row_bytes_max }
            }
            None => {
                Self { text, separator: likely_separator(text), is_declared: false, lines_before: 0, row_bytes_max }
            }
        }
    }

    pub(crate) fn of_workbook(csv: &'t str, columns: usize, row_bytes_max: usize) -> Self {
        Self { text: csv, separator: (columns > 1).then_some(b','), is_declared: true, lines_before: 0, row_bytes_max }
    }

    /// The character between cells, or `None` if every row is a single cell.
    pub fn separator(&self) -> Option<char> {
        self.separator.map(char::from)
    }

    /// Returns the same text with each line as a single cell, or `None` if the file declares its separator.
    pub fn undivided(self) -> Option<Self> {
        (!self.is_declared).then_some(Self { separator: None, ..self })
    }

    pub fn rows(self) -> SheetRows<'t> {
        SheetRows {
            sheet: self,
            // A decoded text has no null character, so that separator never divides a line.
            reader: ReaderBuilder::new().delimiter(self.separator.unwrap_or(0)).build(),
            unread: self.text.as_bytes(),
            buffers: (vec![0; 8_192], vec![0; 1_024]),
            row: SheetRow::default(),
        }
    }
}

impl SheetRows<'_> {
    /// Returns the next row. Empty lines are skipped, but rows of empty cells are not.
    pub fn next_row(&mut self) -> Result<Option<&SheetRow>, SheetError> {
        let bytes_max = self.sheet.row_bytes_max;
        let empty_lines = self.unread.iter().take_while(|byte| **byte == b'\n').count();
        let line = self.sheet.lines_before + self.reader.line() + empty_lines as u64;
        let start = &self.unread[empty_lines..];
        let Some(text) = self.parse_row(empty_lines + bytes_max + 1) else {
            return Ok(None);
        };
        let read = &start[..start.len() - self.unread.len()];
        if text.contains(&b'\n') && !is_well_quoted(read, self.sheet.separator) {
            return Err(SheetFault::Quotation.at(line));
        }
        if read.len() > bytes_max {
            return Err(SheetFault::RowTooLong { bytes_max }.at(line));
        }
        if self.row.ends.last().is_some_and(|end| !text[*end..].trim_ascii().is_empty()) {
            return Err(SheetFault::RowTooWide { cells_max: CELLS_MAX }.at(line));
        }
        self.row.line = line;
        self.row.text = String::from_utf8(text).expect("the text is UTF-8, and its separator is ASCII");
        Ok(Some(&self.row))
    }

    /// Stores where the cells of the next row end, and returns their text.
    fn parse_row(&mut self, mut bytes_left: usize) -> Option<Vec<u8>> {
        let mut text = std::mem::take(&mut self.row.text).into_bytes();
        text.clear();
        self.row.ends.clear();
        let (bytes, ends) = &mut self.buffers;
        loop {
            let input = &self.unread[..self.unread.len().min(bytes_left)];
            let (result, read, written, cells) = self.reader.read_record(input, bytes, ends);
            (self.unread, bytes_left) = (&self.unread[read..], bytes_left - read);
            text.extend_from_slice(&bytes[..written]);
            let stored = cells.min(CELLS_MAX - self.row.ends.len());
            self.row.ends.extend_from_slice(&ends[..stored]);
            match result {
                ReadRecordResult::Record => return Some(text),
                ReadRecordResult::End => return None,
                _ => {}
            }
        }
    }
}

impl SheetRow {
    /// The number of the row's first line in the file, or its number in a workbook. It begins at 1.
    pub const fn line(&self) -> u64 {
        self.line
    }

    /// Returns a cell without the spaces around it. A cell beyond the end of the row is empty.
    #[inline]
    pub fn cell(&self, column: usize) -> &str {
        content(self.written(column))
    }

    pub fn cells(&self) -> impl Iterator<Item = &str> {
        (0..self.width()).map(|column| self.cell(column))
    }

    #[inline]
    fn written(&self, column: usize) -> &str {
        let Some(end) = self.ends.get(column) else {
            return "";
        };
        &self.text[column.checked_sub(1).map_or(0, |before| self.ends[before])..*end]
    }

    fn with_cells<'c>(&self, cells: impl Iterator<Item = &'c str>) -> Self {
        let mut text = String::new();
        let ends = cells.map(|cell| {
            text.push_str(cell);
            text.len()
        });
        Self { line: self.line, ends: ends.collect(), text }
    }

    /// Becomes a copy of another row, in the memory that it has.
    pub fn copy_from(&mut self, row: &Self) {
        self.line = row.line;
        self.text.clone_from(&row.text);
        self.ends.clone_from(&row.ends);
    }

    /// Returns a copy with at most this many cells.
    pub fn shortened(&self, width: usize) -> Self {
        self.with_cells((0..width.min(self.width())).map(|column| self.written(column)))
    }

    /// Returns a copy with other texts in its cells.
    pub fn mapped<'r>(&'r self, change: impl Fn(&'r str) -> &'r str) -> Self {
        self.with_cells(self.cells().map(change))
    }

    /// The number of cells, including empty ones.
    pub fn width(&self) -> usize {
        self.ends.len()
    }

    /// The number of cells up to the last one that is not empty.
    pub fn filled_width(&self) -> usize {
        (0..self.width()).rfind(|at| !self.cell(*at).is_empty()).map_or(0, |last| last + 1)
    }

    /// The number of cells that are not empty.
    pub fn filled(&self) -> usize {
        self.cells().filter(|cell| !cell.is_empty()).count()
    }

    pub fn is_blank(&self) -> bool {
        self.cells().all(str::is_empty)
    }
}

/// Returns the text of a cell. The CSV parser leaves quotation marks that follow a space; they are removed here.
#[inline]
fn content(cell: &str) -> &str {
    let ends = cell.as_bytes().first().zip(cell.as_bytes().last());
    if ends.is_none_or(|(first, last)| first.is_ascii_graphic() && last.is_ascii_graphic()) {
        return cell;
    }
    let trimmed = cell.trim();
    let inner = trimmed.strip_prefix('"').filter(|_| !cell.starts_with('"')).and_then(|inner| inner.strip_suffix('"'));
    inner.map_or(trimmed, str::trim)
}

/// Whether every quoted cell of a row is closed at its end. Otherwise a stray quotation mark has swallowed the following
/// rows, which the CSV parser accepts.
fn is_well_quoted(row: &[u8], separator: Option<u8>) -> bool {
    let ends_cell = |byte: u8| byte == b'\n' || Some(byte) == separator;
    let (mut bytes, mut is_start) = (row.iter().copied().peekable(), true);
    while let Some(byte) = bytes.next() {
        if is_start && byte == b'"' {
            loop {
                if !bytes.any(|byte| byte == b'"') {
                    return false;
                }
                if bytes.next_if_eq(&b'"').is_none() {
                    break;
                }
            }
            while bytes.next_if_eq(&b' ').is_some() {}
            if bytes.peek().is_some_and(|next| !ends_cell(*next)) {
                return false;
            }
        }
        is_start = ends_cell(byte);
    }
    true
}

/// Reads a first line like `sep=;`, which tells Excel the separator. Also returns the text after it.
fn declared_separator(text: &str) -> Option<(u8, &str)> {
    let (line, rest) = text.split_once('\n')?;
    let (key, value) = line.trim_start_matches('"').split_once('=')?;
    let separator = value.bytes().next()?;
    let is_separator = separator.is_ascii() && !separator.is_ascii_alphanumeric();
    (key.eq_ignore_ascii_case("sep") && is_separator && separator != b'"').then_some((separator, rest))
}

/// Detects the separator: the one with which the most rows have the same number of cells, and of several, the one with the
/// most cells. Returns `None` if every row has a single cell.
fn likely_separator(text: &str) -> Option<u8> {
    let sample = &text.as_bytes()[..text.len().min(SAMPLE_BYTES)];
    let regularity = |separator: u8| {
        let mut builder = csv::ReaderBuilder::new();
        builder.has_headers(false).flexible(true).delimiter(separator);
        let rows = builder.from_reader(sample).into_byte_records().take(SAMPLE_ROWS).map_while(Result::ok);
        let widths: Vec<_> = rows.map(|row| row.len()).filter(|len| *len > 1).collect();
        let alike = |width: &usize| widths.iter().filter(|other| *other == width).count();
        widths.iter().map(|width| (alike(width), *width)).max()
    };
    let found = SEPARATORS.into_iter().filter_map(|separator| Some((regularity(separator)?, separator)));
    let (_, separator) = found.max_by_key(|(regularity, _)| *regularity)?;
    Some(separator)
}
