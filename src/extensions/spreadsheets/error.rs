//! The reasons why a file cannot be read as a table.

use aegis_files::text::NotText;

use crate::foreign::ForeignFile;

/// A file cannot be read as a table.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}{fault}", line.map(|line| format!("line {line}: ")).unwrap_or_default())]
pub struct SheetError {
    /// The line with the fault, or `None` if it concerns the whole file.
    pub line: Option<u64>,
    pub fault: SheetFault,
}

/// Each message says what is wrong with a file, and what the user can do.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum SheetFault {
    #[error("this is {}; {}", .0.what, .0.way_out)]
    Foreign(ForeignFile),
    #[error("the file is larger than {} MB; split it", bytes_max >> 20)]
    TooLarge { bytes_max: usize },
    #[error(
        "the workbook is too large when it is unpacked; save the sheet as CSV of at most {} MB",
        bytes_max >> 20
    )]
    UnpacksTooLarge { bytes_max: usize },
    #[error("the row is longer than {} MB; remove columns", bytes_max >> 20)]
    RowTooLong { bytes_max: usize },
    #[error("this row has more than {cells_max} cells; remove the columns that are not needed")]
    RowTooWide { cells_max: usize },
    #[error("the workbook is damaged ({reason}); open it and save it again")]
    DamagedWorkbook { reason: String },
    #[error("{label:?} is not a known encoding; use one like utf-8, windows-1252 or shift_jis")]
    UnknownEncoding { label: String },
    #[error(
        "the text is not valid {encoding}; name its encoding, like --encoding windows-1252, save it in Excel as \
         \"CSV UTF-8\", or use the workbook (.xlsx) itself"
    )]
    Undecodable { encoding: &'static str },
    #[error("a quotation mark is missing")]
    Quotation,
}

impl SheetFault {
    pub(crate) const fn at(self, line: u64) -> SheetError {
        SheetError { line: Some(line), fault: self }
    }

    pub(crate) fn damaged(reason: impl ToString) -> Self {
        // The libraries quote the file in their errors, at any length.
        const REASON_CHARS_MAX: usize = 100;
        let reason = reason.to_string();
        let reason = reason.chars().filter(|char| !char.is_control());
        Self::DamagedWorkbook { reason: reason.take(REASON_CHARS_MAX).collect() }
    }
}

impl From<NotText> for SheetError {
    fn from(error: NotText) -> Self {
        match error {
            NotText::Malformed { line, encoding } => SheetFault::Undecodable { encoding }.at(line),
            NotText::ZeroByte => SheetFault::Foreign(ForeignFile::BINARY).into(),
        }
    }
}

impl From<SheetFault> for SheetError {
    fn from(fault: SheetFault) -> Self {
        Self { line: None, fault }
    }
}
