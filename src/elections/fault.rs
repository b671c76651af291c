//! The errors of election files.

use aegis_ledger::count::OPTIONS_MAX;
use aegis_spreadsheets::{ForeignFile, SheetError, SheetFault};

/// The longest quotation of the file in an error, in characters.
const QUOTED_CHARS_MAX: usize = 40;

/// The error of a file that cannot be counted.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("line {line}: {fault}")]
pub struct UncountableFile {
    line: u64,
    fault: FileFault,
}

/// What is wrong with a file, and what the user can do.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum FileFault {
    #[error("the file is empty")]
    Empty,
    #[error(transparent)]
    Unreadable(SheetFault),
    #[error("the text is not valid {encoding}; pass its encoding with --encoding")]
    Undecodable { encoding: &'static str },
    #[error(
        "this is PrefLib's old format, from before September 2022; preflib.org has the same file in the \
         current format"
    )]
    OldPreflib,
    #[error(
        "this is a PrefLib file without its header, the lines like `# ALTERNATIVE NAME 1: Ann`; use the \
         complete file"
    )]
    Headless,
    #[error("the header has no line `# {key}: `")]
    Missing { key: String },
    #[error("the header has {key:?} twice")]
    Repeated { key: String },
    #[error("{key} is {claimed}, but the file has {found}: it is incomplete or was edited")]
    Claim {
        key: String,
        claimed: u64,
        found: u64,
    },
    #[error("{what} is {found:?}, but must be a number from {least} to {most}")]
    Number {
        what: &'static str,
        found: String,
        least: u64,
        most: u64,
    },
    #[error("{found:?} is not a valid name: it is empty, too long, or has control characters")]
    Name { found: String },
    #[error("two candidates are called {name:?}; tell them apart in the file")]
    SameName { name: String },
    #[error(
        "the file has {found} candidates, but 2 to {OPTIONS_MAX} can be counted; if there are more, remove the \
         weakest"
    )]
    Candidates { found: usize },
    #[error("the file has no ballots")]
    NoBallots,
    #[error("a line with ballots must look like `{example}`, but this one is {found:?}")]
    Ballot {
        example: &'static str,
        found: String,
    },
    #[error("the file is incomplete: after the ballots, the line with a single 0 is missing")]
    Unended,
    #[error(
        "a 0 inside this line can mean a skipped choice or the end of a ballot; write `-` for a skipped choice, or \
         put each ballot on its own line"
    )]
    Zeros,
    #[error("the file has {found} names for {candidates} candidates")]
    Names { found: usize, candidates: usize },
    #[error(
        "this table has no column with a heading like `1st choice`, and none with ranks; it needs a row for \
         each ballot, and a column for each choice or for each candidate"
    )]
    NoLayout,
    #[error(
        "the numbers can mean ranks or candidates; use the candidates' names as headings, or `Rank 1`, `Rank 2`"
    )]
    Ambiguous,
    #[error(
        "the column {column:?} has {found:?}, which is not a rank; leave the cell empty if there is none"
    )]
    Rank { column: String, found: String },
    #[error("a quotation mark is missing")]
    Quotation,
}

impl From<SheetError> for UncountableFile {
    fn from(error: SheetError) -> Self {
        let fault = match error.fault {
            SheetFault::Undecodable { encoding } => FileFault::Undecodable { encoding },
            fault => FileFault::Unreadable(fault),
        };
        fault.at(error.line.unwrap_or(1))
    }
}

impl FileFault {
    pub(super) const fn foreign(file: ForeignFile) -> Self {
        Self::Unreadable(SheetFault::Foreign(file))
    }

    pub(super) const fn at(self, line: u64) -> UncountableFile {
        UncountableFile { line, fault: self }
    }
}

pub(super) fn quoted(text: &str) -> String {
    text.chars().take(QUOTED_CHARS_MAX).collect()
}

/// Parses a number. `what` names it in the error.
pub(super) fn number(
    what: &'static str,
    text: &str,
    least: u64,
    most: u64,
) -> Result<u64, FileFault> {
    let text = text.trim();
    let number = text
        .parse()
        .ok()
        .filter(|number| (least..=most).contains(number));
    number.ok_or_else(|| FileFault::Number {
        what,
        found: quoted(text),
        least,
        most,
    })
}
