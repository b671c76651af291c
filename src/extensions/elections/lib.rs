//! Reads and counts files of elections that were held outside of Aegis.
//!
//! A file is decoded as text. Its format is detected from its content, not from its name. Every format
//! becomes an [`Election`]:
//!
//! | format | written by |
//! | --- | --- |
//! | PrefLib: `.soc .soi .toc .toi .cat` | PrefLib, since September 2022 |
//! | BLT: `.blt` | OpenSTV, Opavote, the tabulators of Scottish councils |
//! | ABIF: `.abif` | abiftool |
//! | Pabulib: `.pb` | Pabulib, the library of participatory budgets |
//! | Scottish councils: `.csv` | the collection scot-elex |
//! | tables: `.csv`, `.tsv`, `.txt`, `.xlsx` | spreadsheets, surveys, tabulators |
//!
//! `Ballots::cast` and [`FileRanking::until_overvote`] have the rules for ballots that were not filled in
//! correctly. They are the same for all formats.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod abif;
mod amount;
mod ballots;
mod blt;
mod candidates;
mod count;
mod expectation;
mod fault;
mod names;
mod options;
mod pabulib;
mod preflib;
mod ranked;
mod reading;
mod scottish;
mod table;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};

use aegis_ledger::OptionId;
use aegis_spreadsheets::{DecodedFile, ForeignFile};

use ballots::Ballots;
pub use candidates::UnknownCandidate;
use fault::FileFault;
pub use fault::{OfferedReading, UncountableFile};
pub use options::{CellContent, Expectation, ReadFlag, ReadOptions, RepeatedVoters};
pub use ranked::{BallotList, FileRanking};
pub use reading::{FileReading, TableReading};

/// The longest file that is read, in bytes.
const FILE_BYTES_MAX: usize = 256 << 20;
const MARKDOWN: ForeignFile = ForeignFile { what: "Markdown", way_out: "remove the lines with ```" };
const JSON: ForeignFile = ForeignFile {
    what: "JSON, for which there is no common election format",
    way_out: "export it as CSV, .blt or ABIF",
};

/// Counts a reading by the user's rules. Returns groups of names, such as the winners of each method, or `None` if the rules
/// do not fit.
pub type WinnersOf<'w> = &'w dyn Fn(&Election) -> Option<Vec<BTreeSet<String>>>;

/// An election with all its ballots.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Election {
    pub title: Option<String>,
    /// The candidates in the order of their ids. The ledger uses the same order, so ties are broken in the same way.
    pub candidates: Vec<Candidate>,
    /// The ballots that are not blank.
    pub ballots: BallotList,
    /// Whether the ranks are categories, of which only the first means approval.
    pub has_categories: bool,
    /// The number of seats, if the file states it.
    pub seats: Option<u32>,
    /// The money to spend, if the candidates are projects.
    pub budget: Option<ElectionBudget>,
    pub reading: FileReading,
    pub remarks: FileRemarks,
}

/// The money of a participatory budget.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ElectionBudget {
    pub amount: u64,
    /// The cost of each candidate, in the order of `candidates`.
    pub costs: Vec<u64>,
    /// The figures above are the file's figures times this power of ten, which makes all of them whole.
    pub scale: u64,
    /// Whether the file names a rule that spends what equal shares leave over.
    pub is_completed: bool,
    /// The rule that the file names, in lower case.
    pub rule: Option<String>,
    pub scoring: BudgetScoring,
    /// The least score with which a project can be funded.
    pub score_min: u128,
}

/// What the score of a project consists of.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BudgetScoring {
    Votes,
    /// The first place of a ranking gives this many points, and each further place one less.
    Places(u128),
    /// The sum of each candidate's points, in parts per billion.
    Points(Vec<u128>),
}

/// A candidate, whom voters can rank.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidate {
    pub id: OptionId,
    pub name: String,
}

/// Remarks for the user about the file and its ballots.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FileRemarks {
    /// Ballots without any mark.
    pub blank: u64,
    /// Ballots that leave out a rank before a later one.
    pub skipped: u64,
    /// Those of them that leave out several ranks in a row, if the user has not said how many are allowed.
    pub skipped_twice: u64,
    /// Ballots that end where they leave out more ranks in a row than the user allows.
    pub ended_at_gap: u64,
    /// Ballots that name a candidate twice.
    pub repeated: u64,
    /// Ballots that say that several candidates share a rank, but not which ones.
    pub unnamed: u64,
    /// Remarks about the file, in whole sentences.
    pub file: Vec<String>,
}

/// An election file cannot be read.
#[derive(Debug, thiserror::Error)]
pub enum ReadElectionError {
    #[error("cannot read {}", path.display())]
    Unreadable { path: PathBuf, source: io::Error },
    #[error(
        "{} has {} MiB, but at most {} MiB can be read",
        path.display(), bytes >> 20, FILE_BYTES_MAX >> 20
    )]
    TooLong { path: PathBuf, bytes: u64 },
    #[error("{}", path.display())]
    Uncountable { path: PathBuf, source: Box<UncountableFile> },
}

/// Reads a file.
pub fn read(file: &Path, options: &ReadOptions, winners: WinnersOf<'_>) -> Result<Election, ReadElectionError> {
    let path = file.to_owned();
    let unreadable = |source| ReadElectionError::Unreadable { path: file.to_owned(), source };
    let bytes = std::fs::metadata(file).map_err(unreadable)?.len();
    if !usize::try_from(bytes).is_ok_and(|bytes| bytes <= FILE_BYTES_MAX) {
        return Err(ReadElectionError::TooLong { path, bytes });
    }
    let content = std::fs::read(file).map_err(unreadable)?;
    parse(content, options, winners).map_err(|source| ReadElectionError::Uncountable { path, source: source.into() })
}

/// Parses the content of a file.
pub fn parse(bytes: Vec<u8>, options: &ReadOptions, winners: WinnersOf<'_>) -> Result<Election, UncountableFile> {
    let file = DecodedFile::read(bytes, options.encoding.as_deref(), FILE_BYTES_MAX)?;
    let mut election = ElectionFormat::of(file.text())?.parse(&file, options, winners)?;
    election.remarks.file.extend(file.origin().remarks());
    Ok(election)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ElectionFormat {
    Preflib,
    Blt,
    Abif,
    Pabulib,
    Scottish,
    Table,
}

impl ElectionFormat {
    /// Detects the format from the first lines that are not empty.
    fn of(text: &str) -> Result<Self, UncountableFile> {
        let mut lines = (1..)
            .zip(text.lines().map(str::trim))
            .filter(|(at, line)| !line.is_empty() && (*at > 1 || !line.starts_with("sep=")));
        let head = lines.clone().take_while(|(_, line)| line.starts_with('#'));
        if head.into_iter().any(|(_, line)| preflib::is_head(line)) {
            return Ok(Self::Preflib);
        }
        let Some((at, first)) = lines.find(|(_, line)| !line.starts_with('#')) else {
            return Err(FileFault::Empty.at(1));
        };
        let mut rest = lines.map(|(_, line)| line);
        if pabulib::is_head(first) {
            Ok(Self::Pabulib)
        } else if scottish::is_scottish(first, rest.clone()) {
            Ok(Self::Scottish)
        } else if blt::is_blt(first, rest.clone()) {
            Ok(Self::Blt)
        } else if preflib::is_old_head(first, rest.next()) {
            Err(FileFault::OldPreflib.at(at))
        } else if preflib::is_order(first) {
            Err(FileFault::Headless.at(at))
        } else if first.starts_with('<') {
            Err(FileFault::foreign(ForeignFile::MARKUP).at(at))
        } else if first.starts_with("```") {
            Err(FileFault::foreign(MARKDOWN).at(at))
        } else if abif::is_line(first) {
            Ok(Self::Abif)
        } else if first.starts_with(['{', '[']) {
            Err(FileFault::foreign(JSON).at(at))
        } else {
            Ok(Self::Table)
        }
    }

    fn parse(
        self,
        file: &DecodedFile,
        options: &ReadOptions,
        winners: WinnersOf<'_>,
    ) -> Result<Election, UncountableFile> {
        if options.are_for_tables() && self != Self::Table {
            return Err(FileFault::NoTable.at(1));
        }
        let (text, ballots) = (file.text(), Ballots::new(options));
        let (format, election) = match self {
            Self::Preflib => ("PrefLib", preflib::parse(text, ballots)),
            Self::Blt => ("BLT", blt::parse(text, ballots)),
            Self::Abif => ("ABIF", abif::parse(text, ballots)),
            Self::Pabulib => ("Pabulib", pabulib::parse(file.sheet(), ballots)),
            Self::Scottish => ("scot-elex", scottish::parse(file.sheet(), ballots)),
            Self::Table => ("table", table::parse(file, options, winners)),
        };
        let mut election = election?;
        election.reading.format = format;
        options.expected.check(&election).map_err(FileFault::of_whole_file)?;
        Ok(election)
    }
}

impl Election {
    /// The number of ballots in the file, including blank ones.
    pub fn voters(&self) -> u64 {
        self.voters_with(|_| true) + self.remarks.blank
    }

    /// The number of ballots whose ranking meets a condition.
    pub fn voters_with(&self, holds: impl Fn(FileRanking<'_>) -> bool) -> u64 {
        let ballots = self.ballots.iter().filter(|(ranking, _)| holds(*ranking));
        ballots.map(|(_, voters)| voters.heads).sum()
    }

    /// The lines from which a person can tell whether the file was read as it is meant.
    pub fn reading_in_words(&self) -> Vec<String> {
        let weighted = if self.is_weighted() { ", with weights" } else { "" };
        let general = [
            self.reading.to_string(),
            format!("Candidates: {}", self.names().join("; ")),
            format!("Ballots: {}{weighted}", self.voters()),
        ];
        general.into_iter().chain(self.reading.table.iter().flat_map(|table| table.details.clone())).collect()
    }

    /// Whether some ballots count more or less than one vote.
    pub fn is_weighted(&self) -> bool {
        let mut ballots = self.ballots.iter();
        ballots.any(|(_, voters)| voters != ballots::unweighted(voters.heads))
    }

    /// The candidates' names, in the order of `candidates`.
    pub fn names(&self) -> Vec<String> {
        let names = self.candidates.iter().map(|candidate| candidate.name.clone());
        names.collect()
    }
}
