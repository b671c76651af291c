//! The limits of a list, and the reasons why a list or one of its rows is refused.

use aegis_ledger::{AgentId, WEIGHT_MAX};
use aegis_spreadsheets::SheetError;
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
pub enum UnreadableList {
    #[error(transparent)]
    File(#[from] SheetError),
    #[error("this is {0}, not a table; export the list as CSV or .xlsx")]
    NotATable(&'static str),
    #[error("the list names nobody")]
    Empty,
    #[error("the list has more than 100,000 rows; split it")]
    TooManyRows,
    #[error("line {line}: the list has more than {COLUMNS_MAX} columns")]
    TooManyColumns { line: u64 },
    #[error(
        "line {line}: it is not clear which column has the names; give it the heading \"Name\", or use two columns \
         \"First name\" and \"Last name\""
    )]
    NoNameColumn { line: u64 },
    #[error(
        "the sheet \"{sheet}\" has no heading like \"Name\"; add one, or move the sheet with the members to the front"
    )]
    SheetWithoutHeadings { sheet: String },
    #[error(
        "line {line}: two columns have a heading like \"{heading}\"; rename or remove one of them"
    )]
    RepeatedColumn { line: u64, heading: String },
}

/// A row for which nobody is invited.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct RefusedRow {
    pub line: u64,
    pub reason: RowFault,
}

/// Each message says why a row is doubtful, and what the user can do.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum RowFault {
    #[error("the name is missing")]
    NoName,
    #[error(
        "\"{0}\" looks like a title, a total or a note; remove the row, or add a mail address or an id if it is a member"
    )]
    NotAPerson(String),
    #[error(
        "\"{0}\" looks like a title or a heading; remove the row, or give the list the heading \"Name\""
    )]
    MayBeHeading(String),
    #[error("\"{0}\" is not a single name; check that the row fits the headings")]
    NotAName(String),
    #[error("the name \"{0}\" has damaged letters; correct it, or save the list as .xlsx")]
    Garbled(String),
    #[error("the name is longer than {NAME_CHARS_MAX} characters")]
    LongName,
    #[error("a cell is too long for a name, a mail address, an id or a weight")]
    LongCell,
    #[error(
        "the row has more cells than there are headings; put quotation marks around a text that contains the \
         separator"
    )]
    ExtraCells,
    #[error("the mail address is in the wrong column; check that the row fits the headings")]
    Misaligned,
    #[error("the row is above the headings; move it below them, or remove it")]
    AboveHeadings,
    #[error(
        "\"{0}\" is not a valid id; use letters from A to Z, digits, dots and hyphens, or leave the cell empty"
    )]
    Id(String),
    #[error(
        "the weight \"{0}\" is not a whole number from 1 to {WEIGHT_MAX}, without a dot or a comma"
    )]
    Weight(String),
    #[error("only an owner can give somebody a weight other than 1")]
    WeightNotAllowed,
    #[error("line {0} has the same id")]
    RepeatedId(u64),
    #[error(
        "line {0} seems to be the same person; if they are two, add something to a name that tells them apart"
    )]
    RepeatedPerson(u64),
    #[error("the id belongs to \"{0}\"; correct the id or the name")]
    IdOfAnother(String),
    #[error(
        "this may be \"{name}\", who was invited before; if so, remove the row or put {id} into a column \"id\"; \
         if not, list both people, with names that tell them apart"
    )]
    MayBeKnown { name: String, id: AgentId },
}

impl Serialize for RowFault {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}
