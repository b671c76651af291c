//! Turns the bytes of a file into text. The content decides how, not the file's name.

use aegis_files::text::{self, Encoding};

use crate::error::{SheetError, SheetFault};
use crate::foreign::ForeignFile;
use crate::sheet::Sheet;
use crate::workbook::{self, WorkbookSheet};

/// The text of a file. Its lines end with `\n`, and it has no null character. A workbook's sheet becomes CSV with a line
/// for each row.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DecodedFile {
    text: String,
    origin: FileOrigin,
    row_bytes_max: usize,
}

/// The kind of file from which a text was read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FileOrigin {
    Text { encoding: &'static str },
    Workbook(WorkbookSheet),
}

impl DecodedFile {
    /// Reads a text or an Excel workbook. `encoding` is the label that the user gave, if any. `bytes_max` limits both the
    /// file and the text in a workbook's cells. A row can have a quarter of that, since each of its cells takes memory.
    pub fn read(bytes: Vec<u8>, encoding: Option<&str>, bytes_max: usize) -> Result<Self, SheetError> {
        if bytes.len() > bytes_max {
            return Err(SheetFault::TooLarge { bytes_max }.into());
        }
        if let Some(foreign) = ForeignFile::by_signature(&bytes) {
            return Err(SheetFault::Foreign(foreign).into());
        }
        let row_bytes_max = bytes_max / 4;
        if bytes.starts_with(b"PK\x03\x04") {
            let (sheet, text) = workbook::read(&bytes, bytes_max)?;
            let origin = FileOrigin::Workbook(sheet);
            return Ok(Self { text, origin, row_bytes_max });
        }
        let named = |label: &str| {
            Encoding::for_label(label.as_bytes()).ok_or_else(|| SheetFault::UnknownEncoding { label: label.to_owned() })
        };
        let encoding = text::encoding_of(&bytes, encoding.map(named).transpose()?);
        let mut text = text::decode(&bytes, Some(encoding))?;
        drop(bytes);
        if text.contains('\r') {
            text = text.replace("\r\n", "\n");
            text = text.replace('\r', "\n");
        }
        Ok(Self { text, origin: FileOrigin::Text { encoding: encoding.name() }, row_bytes_max })
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    pub const fn origin(&self) -> &FileOrigin {
        &self.origin
    }

    /// Returns the text as a table.
    pub fn sheet(&self) -> Sheet<'_> {
        match &self.origin {
            FileOrigin::Text { .. } => Sheet::detect(&self.text, self.row_bytes_max),
            FileOrigin::Workbook(sheet) => Sheet::of_workbook(&self.text, sheet.columns, self.row_bytes_max),
        }
    }
}

impl FileOrigin {
    /// Sentences that tell the user about choices that may have been wrong.
    pub fn remarks(&self) -> Vec<String> {
        let mut remarks = Vec::new();
        if let Self::Workbook(sheet) = self {
            if !sheet.later_sheets.is_empty() {
                let (name, later) = (&sheet.name, sheet.later_sheets.join("\", \""));
                remarks.push(format!("Only the sheet \"{name}\" was read, not \"{later}\"."));
            }
            if sheet.has_hidden_rows {
                remarks.push("The workbook has hidden or filtered rows. They are read like all others.".to_owned());
            }
        }
        remarks
    }
}
