//! The errors of election files.

use aegis_ledger::count::OPTIONS_MAX;
use aegis_spreadsheets::{ForeignFile, SheetError, SheetFault};

use crate::{BallotList, CellContent, ReadFlag};

/// The longest quotation of the file in an error, in characters.
const QUOTED_CHARS_MAX: usize = 40;
/// The most columns or questions that an error lists.
pub(super) const LISTED_MAX: usize = 30;

/// The error of a file that cannot be counted.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}{fault}", line.map_or_else(String::new, |line| format!("line {line}: ")))]
pub struct UncountableFile {
    line: Option<u64>,
    fault: FileFault,
    /// The readings with which the file can be counted.
    pub readings: Vec<OfferedReading>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OfferedReading {
    /// The reading in words.
    pub lines: Vec<String>,
    /// The options to add.
    pub flags: Vec<ReadFlag>,
    pub(super) ballots: BallotList,
}

/// What is wrong with a file, and what the user can do.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub(super) enum FileFault {
    #[error("{fault}")]
    Avoidable { fault: Box<Self>, readings: Vec<Vec<ReadFlag>> },
    #[error("the file is not read as expected: the reading {differences}")]
    Unexpected { differences: String },
    #[error(
        "--repeated-voters needs a column that names the voters, and none has a heading like `Name`, `Email` or `Member \
         number`; give it such a heading, or leave out the option"
    )]
    NoVoters,
    #[error("the file is empty")]
    Empty,
    #[error(transparent)]
    Unreadable(SheetFault),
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
    Claim { key: String, claimed: u64, found: u64 },
    #[error("{what} is {found:?}, but must be a number from {least} to {most}")]
    Number { what: &'static str, found: String, least: u64, most: u64 },
    #[error("{found:?} is not a valid name: it is empty, too long, or has control characters")]
    Name { found: String },
    #[error("two candidates are called {name:?}; tell them apart in the file")]
    SameName { name: String },
    #[error("the file has {found} candidates, but 2 to {OPTIONS_MAX} can be counted")]
    Candidates { found: usize },
    #[error("the file has no ballots")]
    NoBallots,
    #[error("a line with ballots must look like `{example}`, but this one is {found:?}")]
    Ballot { example: &'static str, found: String },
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
        "no column of this table looks like a question with names, ranks or ticks; name one with --question; the table needs \
         a row of headings and a row for each ballot, and in a workbook it must be the first sheet"
    )]
    NoLayout,
    #[error(
        "the numbers can mean ranks or candidates; add --cells ranks if each column is a candidate, or --cells choices if the \
         first column has the first choices"
    )]
    Ambiguous,
    #[error(
        "the column {column:?} has {found:?}, which is not {expected}; {hint}if it means no choice, add --replace {replacement:?}; \
         if the column is not a candidate, name it with --ignore or --weights",
        replacement = format!("{found}=")
    )]
    Cell { column: String, found: String, expected: &'static str, hint: &'static str },
    #[error(
        "the numbers seem to be scores, since {evidence}; add --cells scores if the highest is best, or --cells ranks if 1 is best; \
         --question names another question"
    )]
    Scores { evidence: String },
    #[error("--cells {cells} does not fit the question {question:?}; choose another one with --question")]
    UnfitCells { cells: &'static str, question: String },
    #[error(
        "the table seems to have a row for each candidate or choice, and a column for each voter; add --transpose, or \
         --no-transpose if each row is a ballot"
    )]
    Transposed,
    #[error(
        "the same voter, {voter:?}, is in the lines {lines}; say which rows count with --repeated-voters first, last or all, \
         or add --ignore {column:?} if that column does not name voters"
    )]
    RepeatedVoter { voter: String, lines: String, column: String },
    #[error(
        "this export from Snapshot does not say what kind of vote it was; add --cells approvals, --cells shares for a weighted \
         vote, or --cells choices for rankings; a quadratic vote looks like a weighted one, and cannot be counted"
    )]
    SnapshotKind,
    #[error("--names gives the names of the candidates 1 to {names}, but the file has the candidate {found:?}")]
    Unnumbered { found: String, names: usize },
    #[error("this ballot comes after the 0 that ends the ballots in line {end}; remove that 0")]
    EndedEarly { end: u64 },
    #[error("options about columns, rows and cells are only for tables, and this file has another format")]
    NoTable,
    #[error("there are more than {most} {what}; remove those that are not needed")]
    TooMany { what: &'static str, most: usize },
    #[error("{option} {given:?} does not name one column; the columns are {columns}")]
    UnknownColumn { option: &'static str, given: String, columns: String },
    #[error("the table has several questions; choose one with --question and its number: {questions}{hint}")]
    Questions { questions: String, hint: &'static str },
    #[error("--question {given:?} does not name one question; the questions are {questions}")]
    UnknownQuestion { given: String, questions: String },
    #[error(
        "the column {column:?} looks like a choice, but its rank is not clear; name the columns of all choices with \
         --choice, the best first, or this one with --ignore"
    )]
    UnplacedChoice { column: String },
    #[error(
        "it is not clear whether the column {column:?} is a candidate; name it with --candidate, --weights or --ignore"
    )]
    UnclearColumn { column: String },
    #[error("{column} has ranks, but no heading; add the candidate's name, or use --ignore {column:?}")]
    NoHeading { column: String },
    #[error(
        "the heading {found:?} is a ballot; if the first row is one, add --headings 0, or a row with headings like `1st choice`"
    )]
    NoHeadings { found: String },
    #[error("this row seems to be a title, and line {below} the headings; name their line with --headings")]
    Title { below: u64 },
    #[error("{option} names this line, but the table has no such row")]
    UnknownLine { option: &'static str },
    #[error("this row can be a ballot, or sum up the others; name the lines with sums with --sums, or add --sums 0")]
    UnclearSums,
    #[error("the columns seem to belong to several questions; choose one with --question: {questions}")]
    MixedQuestions { questions: String },
    #[error("the headings name choices, but the ballots are no rankings: they have marks, or name somebody twice")]
    NoRankings,
    #[error(
        "the {columns} columns can be a ranking, of which `approval` counts only the first choice (--cells choices); to count \
         all, add --choose {columns} or --cells approvals"
    )]
    UnclearOrder { columns: usize },
    #[error("{found:?} can be a candidate, or a tabulator's word for an invalid choice; say it with --replace")]
    UnclearMark { found: String },
    #[error(
        "--question names one column, which can be a question of its own (--cells choices), or one candidate among the others \
         (--cells {cells})"
    )]
    UnclearQuestion { cells: &'static str },
    #[error("most ballots have an x beside other ticks, so it can mean no; say it with --replace")]
    UnclearCross,
    #[error("the options say two different things about the column {column:?}; leave one out")]
    TwoRoles { column: String },
    #[error(
        "a second question seems to begin at the column {column:?}, since ballots have two first ranks; name the columns of \
         the other question with --ignore, or, if it is one question, this column with --candidate"
    )]
    JoinedQuestions { column: String },
    #[error(
        "the lists in the column {column:?} do not all name every candidate, so their order may mean nothing; add --cells \
         approvals for check boxes, --cells ranks for rankings, or --cells choices if each cell is one answer"
    )]
    UnclearLists { column: String },
    #[error(
        "the commas in the column {column:?} can separate answers or belong to one; add --cells approvals for check boxes, \
         or --cells choices if each cell is one answer"
    )]
    UnclearCommas { column: String },
    #[error("it is not clear which candidates {found:?} names; say it with --replace, with `|` between the names")]
    SharedRank { found: String },
    #[error("--candidate is for tables with a column for each candidate, but this question has names in its cells")]
    NoCandidateColumns,
    #[error("the columns {first:?} and {second:?} both look like weights; choose one with --weights")]
    SeveralWeights { first: String, second: String },
    #[error("the column {column:?} may have weights; name it with --weights or --ignore")]
    UnclearWeights { column: String },
    #[error("{what} is {found:?}, but must be a number like 12 or 0.75, from 0 to 10^15")]
    Amount { what: String, found: String },
    #[error(
        "{what} is {found:?}, where the mark can separate thousands or decimals; remove the mark, or add a fourth \
         decimal"
    )]
    AmbiguousAmount { what: String, found: String },
    #[error(
        "this row has {found} cells, but there are {headings} headings; put quotation marks around a cell that contains \
         the separator, or add the missing heading"
    )]
    Overlong { found: usize, headings: usize },
    #[error("{what} is missing: the file is incomplete or was edited")]
    Lacks { what: String },
    #[error("{what} appears twice; remove one")]
    Twice { what: String },
    #[error("the vote_type is {found:?}, but must be approval, choose-1, ordinal, cumulative or scoring")]
    VoteType { found: String },
    #[error("the file has {found} projects, but at most {OPTIONS_MAX} can be counted")]
    Projects { found: usize },
    #[error("the budget and the costs have too many digits; round them to two decimals")]
    Decimals,
    #[error("this ballot names the project {found:?}, which is not in the section PROJECTS")]
    UnknownProject { found: String },
    #[error("this ballot has {projects} projects, but points for {points}")]
    Points { projects: usize, points: usize },
    #[error("a quotation mark is missing")]
    Quotation,
}

impl From<SheetError> for UncountableFile {
    fn from(error: SheetError) -> Self {
        FileFault::Unreadable(error.fault).at(error.line.unwrap_or(1))
    }
}

impl UncountableFile {
    /// The flags of the readings that avoid this fault. They can have other faults.
    pub(super) fn alternatives(&self) -> &[Vec<ReadFlag>] {
        match &self.fault {
            FileFault::Avoidable { readings, .. } => readings,
            _ => &[],
        }
    }
}

impl FileFault {
    pub(super) const fn foreign(file: ForeignFile) -> Self {
        Self::Unreadable(SheetFault::Foreign(file))
    }

    pub(super) const fn at(self, line: u64) -> UncountableFile {
        UncountableFile { line: Some(line), fault: self, readings: Vec::new() }
    }

    pub(super) const fn of_whole_file(self) -> UncountableFile {
        UncountableFile { line: None, fault: self, readings: Vec::new() }
    }

    /// Adds a reading that avoids this fault.
    pub(super) fn or(self, flags: impl IntoIterator<Item = ReadFlag>) -> Self {
        let (fault, mut readings) = match self {
            Self::Avoidable { fault, readings } => (fault, readings),
            fault => (Box::new(fault), Vec::new()),
        };
        readings.push(flags.into_iter().collect());
        Self::Avoidable { fault, readings }
    }

    /// Adds a reading for each flag.
    pub(super) fn or_any(self, flags: impl IntoIterator<Item = ReadFlag>) -> Self {
        flags.into_iter().fold(self, |fault, flag| fault.or([flag]))
    }

    pub(super) fn or_cells(self, cells: &[CellContent]) -> Self {
        self.or_any(cells.iter().copied().map(ReadFlag::Cells))
    }
}

pub(super) fn quoted(text: &str) -> String {
    text.chars().take(QUOTED_CHARS_MAX).collect()
}

/// Parses a number. `what` names it in the error.
pub(super) fn number(what: &'static str, text: &str, least: u64, most: u64) -> Result<u64, FileFault> {
    let text = text.trim();
    let number = text.parse().ok().filter(|number| (least..=most).contains(number));
    number.ok_or_else(|| FileFault::Number { what, found: quoted(text), least, most })
}

/// Compares a number that the file states with the number that was counted.
pub(super) fn check_claim(key: &'static str, stated: &str, found: u64) -> Result<(), FileFault> {
    let claimed = number(key, stated, 0, u64::MAX)?;
    if claimed == found {
        return Ok(());
    }
    let key = key.to_owned();
    Err(FileFault::Claim { key, claimed, found })
}

/// Joins the first items of a list for an error.
pub(super) fn listed(items: impl ExactSizeIterator<Item = String>) -> String {
    let more = items.len().saturating_sub(LISTED_MAX);
    let shown: Vec<_> = items.take(LISTED_MAX).collect();
    match more {
        0 => shown.join(", "),
        more => format!("{} and {more} more", shown.join(", ")),
    }
}
