//! Converts a sheet of an Excel workbook (`.xlsx`) to CSV.
//!
//! The cells are read one at a time. calamine's ranges would allocate the whole rectangle between the first and the last
//! cell, and a copy of a shared string for each cell that uses it.

use std::borrow::Cow;
use std::io::Cursor;

use calamine::{DataRef, ExcelDateTime, Reader as _, SheetType, SheetVisible, Xlsx};

use crate::archive;
use crate::error::SheetFault;

/// Only this many sheets are opened, since an empty one can be as slow to read as a full one. New workbooks have up to
/// three.
const OPENED_SHEETS_MAX: usize = 3;
/// Excel's own limit. It applies here because a damaged file can have longer names.
const SHEET_NAME_CHARS_MAX: usize = 31;

/// The sheet of a workbook that was read: the first visible one that is not empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WorkbookSheet {
    pub name: String,
    /// The visible sheets after it, except those that are known to be empty.
    pub later_sheets: Vec<String>,
    /// The number of cells in the longest row.
    pub columns: usize,
    /// Whether any sheet of the workbook has hidden rows.
    pub has_hidden_rows: bool,
}

type Workbook<'b> = Xlsx<Cursor<&'b [u8]>>;

/// Returns the sheet, and its cells as CSV with a line for each row.
pub(crate) fn read(bytes: &[u8], bytes_max: usize) -> Result<(WorkbookSheet, String), SheetFault> {
    let counts = archive::check(bytes, bytes_max)?;
    let mut workbook = Xlsx::new(Cursor::new(bytes)).map_err(SheetFault::damaged)?;
    let sheets = workbook
        .sheets_metadata()
        .iter()
        .filter(|sheet| sheet.typ == SheetType::WorkSheet && sheet.visible == SheetVisible::Visible);
    let names: Vec<String> = sheets.map(|sheet| sheet.name.clone()).collect();
    for (at, name) in names.iter().enumerate().take(OPENED_SHEETS_MAX) {
        let (csv, columns) = convert(&mut workbook, name, bytes_max)?;
        if columns == 0 {
            continue;
        }
        let mut later_sheets = Vec::new();
        for (at, later) in names.iter().enumerate().skip(at + 1) {
            if at >= OPENED_SHEETS_MAX || has_values(&mut workbook, later)? {
                later_sheets.push(shortened(later));
            }
        }
        let sheet =
            WorkbookSheet { name: shortened(name), later_sheets, columns, has_hidden_rows: counts.hidden_rows > 0 };
        return Ok((sheet, csv));
    }
    Ok(Default::default())
}

fn has_values(workbook: &mut Workbook<'_>, sheet: &str) -> Result<bool, SheetFault> {
    let mut cells = workbook.worksheet_cells_reader(sheet).map_err(SheetFault::damaged)?;
    while let Some(cell) = cells.next_cell().map_err(SheetFault::damaged)? {
        if *cell.get_value() != DataRef::Empty {
            return Ok(true);
        }
    }
    Ok(false)
}

fn shortened(name: &str) -> String {
    let shown = name.chars().filter(|char| !char.is_control());
    shown.take(SHEET_NAME_CHARS_MAX).collect()
}

/// Returns a sheet as CSV, and the number of cells in its longest row.
fn convert(workbook: &mut Workbook<'_>, sheet: &str, bytes_max: usize) -> Result<(String, usize), SheetFault> {
    let mut cells = workbook.worksheet_cells_reader(sheet).map_err(SheetFault::damaged)?;
    let (mut csv, mut last) = (String::new(), None);
    // Blank cells count too, since each of them can refer to a long shared string of spaces.
    let (mut columns, mut blank_bytes) = (0, 0);
    while let Some(cell) = cells.next_cell().map_err(SheetFault::damaged)? {
        let text = text_of(cell.get_value());
        if csv.len() + blank_bytes + text.len() > bytes_max {
            return Err(SheetFault::UnpacksTooLarge { bytes_max });
        }
        if text.trim().is_empty() {
            blank_bytes += text.len();
            continue;
        }
        let place = cell.get_position();
        if last >= Some(place) {
            return Err(SheetFault::damaged("its cells are out of order"));
        }
        advance(&mut csv, last, place, columns > 1);
        push_cell(&mut csv, &text);
        last = Some(place);
        columns = columns.max(place.1 + 1);
    }
    let columns = usize::try_from(columns).map_err(SheetFault::damaged)?;
    Ok((csv, columns))
}

/// Writes the line ends and commas between two cells, each given as row and column.
fn advance(csv: &mut String, from: Option<(u32, u32)>, to: (u32, u32), has_columns: bool) {
    let (row, mut column) = from.unwrap_or_default();
    for next in row..to.0 {
        // A spreadsheet also saves an empty row within a table as empty cells. It can be a blank ballot.
        let is_empty_row = has_columns && next > row;
        csv.push_str(if is_empty_row { ",\n" } else { "\n" });
        column = 0;
    }
    csv.extend((column..to.1).map(|_| ','));
}

/// Writes a cell on a single line, so that each line keeps the number of its row.
fn push_cell(csv: &mut String, text: &str) {
    if !text.contains([',', '"', '\n', '\r', '\0']) {
        return csv.push_str(text);
    }
    csv.push('"');
    for char in text.chars() {
        match char {
            '"' => csv.push_str("\"\""),
            '\n' | '\r' | '\0' => csv.push(' '),
            char => csv.push(char),
        }
    }
    csv.push('"');
}

fn text_of<'c>(value: &'c DataRef<'_>) -> Cow<'c, str> {
    match value {
        DataRef::Empty => "".into(),
        DataRef::SharedString(text) => (*text).into(),
        DataRef::String(text) | DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => text.into(),
        DataRef::Int(number) => number.to_string().into(),
        DataRef::Float(number) => number.to_string().into(),
        DataRef::Bool(true) => "TRUE".into(),
        DataRef::Bool(false) => "FALSE".into(),
        DataRef::DateTime(time) => date(time).into(),
        DataRef::Error(error) => error.to_string().into(),
    }
}

/// Writes a date as in ISO 8601, with its time unless that is midnight.
fn date(time: &ExcelDateTime) -> String {
    /// Excel counts days, and shows them up to the year 9999.
    const DAYS: std::ops::Range<f64> = 0.0..2_957_000.0;
    if time.is_duration() || !DAYS.contains(&time.as_f64()) {
        return time.as_f64().to_string();
    }
    let (year, month, day, hour, minute, second, _) = time.to_ymd_hms_milli();
    let date = format!("{year}-{month:02}-{day:02}");
    let clock = format!("{hour:02}:{minute:02}:{second:02}");
    match (time.as_f64() < 1.0, (hour, minute, second) == (0, 0, 0)) {
        (true, _) => clock,
        (false, true) => date,
        (false, false) => format!("{date} {clock}"),
    }
}
