//! The limits of a list, and the reasons why a list or one of its rows is refused.

use aegis_language::{Text, ToText, t};
use aegis_ledger::{AgentId, WEIGHT_MAX};
use aegis_spreadsheets::{SheetError, SheetFault};
use serde::{Serialize, Serializer};

/// The size of the largest list.
pub const BYTES_MAX: usize = 20 << 20;
/// The most rows below the headings.
pub const ROWS_MAX: usize = 100_000;
pub(super) const COLUMNS_MAX: usize = 500;
/// The ledger's limit for display names.
pub(super) const NAME_CHARS_MAX: usize = 200;

/// Nobody in a list can be invited.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.to_text())]
pub enum UnreadableList {
    #[error(transparent)]
    File(#[from] SheetError),
    Markup,
    Json,
    AddressBook,
    Empty,
    TooManyRows,
    TooManyColumns {
        line: u64,
    },
    NoNameColumn {
        line: u64,
    },
    SheetWithoutHeadings {
        sheet: String,
    },
    RepeatedColumn {
        line: u64,
        heading: String,
    },
}

impl ToText for UnreadableList {
    fn to_text(&self) -> Text {
        match self {
            Self::File(error) => unreadable_file(error),
            Self::Markup => t!("registrar-list-is-markup"),
            Self::Json => t!("registrar-list-is-json"),
            Self::AddressBook => t!("registrar-list-is-vcard"),
            Self::Empty => t!("registrar-list-names-nobody"),
            Self::TooManyRows => t!("registrar-list-more-than", max = ROWS_MAX).figures(),
            Self::TooManyColumns { line } => {
                t!("registrar-line-list-more", max = COLUMNS_MAX, line)
            }
            Self::NoNameColumn { line } => t!("registrar-line-not-clear", line),
            Self::SheetWithoutHeadings { sheet } => t!("registrar-sheet-no-heading", sheet),
            Self::RepeatedColumn { line, heading } => {
                t!("registrar-line-two-columns", line, heading)
            }
        }
    }
}

/// English keeps the words of the error, which also say what kind of file it is.
fn unreadable_file(error: &SheetError) -> Text {
    let in_line = |reason| match error.line {
        Some(line) => t!("registrar-fault-in-line", line, reason),
        None => reason,
    };
    let reason = match &error.fault {
        SheetFault::Foreign(_) => t!("registrar-kind-file-cannot"),
        SheetFault::TooLarge { bytes_max } => {
            t!("registrar-file-larger-than", size = bytes_max >> 20)
        }
        SheetFault::UnpacksTooLarge { bytes_max } => {
            t!("registrar-workbook-too-large", size = bytes_max >> 20)
        }
        SheetFault::RowTooLong { bytes_max } => {
            t!("registrar-row-longer-than", size = bytes_max >> 20)
        }
        SheetFault::RowTooWide { .. } => {
            return UnreadableList::TooManyColumns { line: error.line.unwrap_or(1) }.to_text();
        }
        SheetFault::DamagedWorkbook { .. } => t!("registrar-workbook-damaged-open"),
        // The error names an option of the command line, where the page has a choice.
        SheetFault::Undecodable { encoding } => return in_line(t!("registrar-choose-encoding", encoding)),
        SheetFault::Quotation => t!("registrar-quotation-mark-missing"),
        // The page offers only known encodings.
        SheetFault::UnknownEncoding { .. } => return Text::untranslated(error),
    };
    Text::english_or(error, in_line(reason))
}

/// A row for which nobody is invited.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct RefusedRow {
    pub line: u64,
    pub reason: RowFault,
}

/// Each message says why a row is doubtful, and what the user can do.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.to_text())]
pub enum RowFault {
    NoName,
    NotAPerson(String),
    MayBeHeading(String),
    NotAName(String),
    SeveralNames(String),
    NotAnAddress(String),
    Garbled(String),
    LongName,
    LongCell,
    ExtraCells,
    Misaligned,
    AboveHeadings,
    Id(String),
    Weight(String),
    WeightNotAllowed,
    RepeatedId(u64),
    RepeatedPerson(u64),
    IdOfAnother(String),
    MayBeKnown { name: String, id: AgentId },
}

impl ToText for RowFault {
    fn to_text(&self) -> Text {
        match self {
            Self::NoName => t!("registrar-name-missing"),
            Self::NotAPerson(cell) => t!("registrar-looks-like-title", cell),
            Self::MayBeHeading(cell) => t!("registrar-looks-like-title-heading", cell),
            Self::NotAName(cell) => t!("registrar-not-single-name", cell),
            Self::SeveralNames(cell) => t!("registrar-several-names", cell),
            Self::NotAnAddress(cell) => t!("registrar-not-an-address", cell),
            Self::Garbled(name) => t!("registrar-name-damaged-letters", name),
            Self::LongName => t!("registrar-name-longer-than", max = NAME_CHARS_MAX),
            Self::LongCell => t!("registrar-cell-too-long"),
            Self::ExtraCells => t!("registrar-row-more-cells"),
            Self::Misaligned => t!("registrar-mail-address-wrong"),
            Self::AboveHeadings => t!("registrar-row-above-headings"),
            Self::Id(cell) => t!("registrar-not-valid-id", cell),
            Self::Weight(cell) => t!("registrar-weight-not-whole", max = WEIGHT_MAX, cell),
            Self::WeightNotAllowed => t!("registrar-only-owner-can"),
            Self::RepeatedId(line) => t!("registrar-line-same-id", line),
            Self::RepeatedPerson(line) => t!("registrar-line-seems-same", line),
            Self::IdOfAnother(name) => t!("registrar-id-belongs-correct", name),
            Self::MayBeKnown { name, id } => t!("registrar-may-who-invited", name, id),
        }
    }
}

impl Serialize for RowFault {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}
