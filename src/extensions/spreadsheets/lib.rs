//! Reads tables as people save them, and writes tables that spreadsheets open safely.
//!
//! Reading has two steps. [`DecodedFile::read`] turns a text file or an Excel workbook into text.
//! [`Sheet`] splits this text into rows, each with the line at which the user finds it.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod archive;
mod error;
mod file;
mod foreign;
mod headings;
mod people;
mod sheet;
#[cfg(test)]
mod tests;
mod words;
mod workbook;
mod write;

pub use error::{SheetError, SheetFault};
pub use file::{DecodedFile, FileOrigin};
pub use foreign::ForeignFile;
pub use headings::{HeadingKind, is_title, is_total, mentions_names};
pub use people::{ColumnHeading, RepeatedPeople, name_columns};
pub use sheet::{Sheet, SheetRow, SheetRows};
pub use words::{loosely, words};
pub use workbook::WorkbookSheet;
pub use write::CsvWriter;
