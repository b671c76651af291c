//! Reads files of elections that were held outside of Aegis.
//!
//! A file is decoded as text. Its format is detected from its content, not from its name. Every format
//! becomes an [`Election`]:
//!
//! | format | written by |
//! | --- | --- |
//! | PrefLib: `.soc .soi .toc .toi .cat` | PrefLib, since September 2022 |
//! | BLT: `.blt` | OpenSTV, Opavote, the tabulators of Scottish councils |
//! | ABIF: `.abif` | abiftool |
//! | tables: `.csv`, `.tsv`, `.txt`, `.xlsx` | spreadsheets, surveys, tabulators |
//!
//! `Ballots::cast` and [`RankedBallots::until_overvote`] have the rules for ballots that were not filled in
//! correctly. They are the same for all formats.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod abif;
mod blt;
mod bounds;
mod fault;
mod preflib;
mod table;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::io;
use std::path::{Path, PathBuf};

use aegis_ledger::OptionId;
use aegis_ledger::count::{OPTIONS_MAX, OptionNo};
use aegis_spreadsheets::{DecodedFile, FileOrigin, ForeignFile};
use unicode_normalization::UnicodeNormalization as _;

use fault::FileFault;
pub use fault::UncountableFile;

/// The longest file that is read, in bytes.
const FILE_BYTES_MAX: usize = 256 << 20;
/// The longest name of a candidate, in characters.
const NAME_CHARS_MAX: usize = 100;
/// The longest title, in characters. Longer ones are cut off.
const TITLE_CHARS_MAX: usize = 200;
/// The longest id that is made from a name, in characters.
const ID_CHARS_MAX: usize = 40;
const JSON: ForeignFile = ForeignFile {
    what: "JSON, for which there is no common election format",
    way_out: "export it as CSV, .blt or ABIF",
};

/// An election with all its ballots.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Election {
    pub title: Option<String>,
    /// The candidates in the order of their ids. The ledger uses the same order, so ties are broken in the same way.
    pub candidates: Vec<Candidate>,
    /// The ballots. Equal ones are merged.
    pub ballots: Vec<RankedBallots>,
    pub remarks: FileRemarks,
}

/// A candidate, whom voters can rank.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Candidate {
    pub id: OptionId,
    pub name: String,
}

/// A ranking, and the number of voters who gave it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RankedBallots {
    pub count: u64,
    /// The candidates of each rank, the best rank first. No candidate has two ranks. Only the first rank can be empty, and
    /// only in a `.cat` file.
    pub ranks: Vec<Vec<OptionNo>>,
}

/// Remarks for the user about the file and its ballots.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FileRemarks {
    /// Ballots without any mark.
    pub blank: u64,
    /// Ballots that leave out a rank before a later one.
    pub skipped: u64,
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
    Uncountable {
        path: PathBuf,
        source: UncountableFile,
    },
}

/// Reads a file. Without `encoding`, the text encoding is detected.
pub fn read(file: &Path, encoding: Option<&str>) -> Result<Election, ReadElectionError> {
    let path = file.to_owned();
    let unreadable = |source| ReadElectionError::Unreadable {
        path: file.to_owned(),
        source,
    };
    let bytes = std::fs::metadata(file).map_err(unreadable)?.len();
    if !usize::try_from(bytes).is_ok_and(|bytes| bytes <= FILE_BYTES_MAX) {
        return Err(ReadElectionError::TooLong { path, bytes });
    }
    let content = std::fs::read(file).map_err(unreadable)?;
    parse(content, encoding).map_err(|source| ReadElectionError::Uncountable { path, source })
}

/// Parses the content of a file.
pub fn parse(bytes: Vec<u8>, encoding: Option<&str>) -> Result<Election, UncountableFile> {
    let file = DecodedFile::read(bytes, encoding, FILE_BYTES_MAX)?;
    let mut election = ElectionFormat::of(file.text())?.parse(&file)?;
    let mut remark = file.origin().remark();
    if let (Some(remark), FileOrigin::Text { .. }) = (&mut remark, file.origin()) {
        remark.push_str(" You can also name the encoding with --encoding.");
    }
    election.remarks.file.extend(remark);
    Ok(election)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ElectionFormat {
    Preflib,
    Blt,
    Abif,
    Table,
}

impl ElectionFormat {
    /// Detects the format from the first lines that are not empty.
    fn of(text: &str) -> Result<Self, UncountableFile> {
        let mut lines = (1..)
            .zip(text.lines().map(str::trim))
            .filter(|(_, line)| !line.is_empty());
        let head = lines.clone().take_while(|(_, line)| line.starts_with('#'));
        if head.into_iter().any(|(_, line)| preflib::is_head(line)) {
            return Ok(Self::Preflib);
        }
        let Some((at, first)) = lines.find(|(_, line)| !line.starts_with('#')) else {
            return Err(FileFault::Empty.at(1));
        };
        let mut rest = lines.map(|(_, line)| line);
        if blt::is_blt(first, rest.clone()) {
            Ok(Self::Blt)
        } else if preflib::is_old_head(first, rest.next()) {
            Err(FileFault::OldPreflib.at(at))
        } else if preflib::is_order(first) {
            Err(FileFault::Headless.at(at))
        } else if first.starts_with('<') {
            Err(FileFault::foreign(ForeignFile::MARKUP).at(at))
        } else if abif::is_line(first) {
            Ok(Self::Abif)
        } else if first.starts_with(['{', '[']) {
            Err(FileFault::foreign(JSON).at(at))
        } else {
            Ok(Self::Table)
        }
    }

    fn parse(self, file: &DecodedFile) -> Result<Election, UncountableFile> {
        let text = file.text();
        match self {
            Self::Preflib => preflib::parse(text),
            Self::Blt => blt::parse(text),
            Self::Abif => abif::parse(text),
            Self::Table => table::parse(file.sheet()),
        }
    }
}

impl Election {
    /// The number of ballots in the file, including blank ones.
    pub fn voters(&self) -> u64 {
        let ranked: u64 = self.ballots.iter().map(|ballot| ballot.count).sum();
        ranked + self.remarks.blank
    }

    /// The candidates' names, in the order of `candidates`.
    pub fn names(&self) -> Vec<String> {
        let names = self
            .candidates
            .iter()
            .map(|candidate| candidate.name.clone());
        names.collect()
    }
}

impl RankedBallots {
    /// Returns the candidates in the order in which a run-off counts them. If several candidates share a rank, the voter's
    /// choice there is unknown, so the ballot ends before that rank.
    pub fn until_overvote(&self) -> Vec<OptionNo> {
        let ranks = self.ranks.iter().filter(|rank| !rank.is_empty());
        let single = ranks.map_while(|rank| match rank.as_slice() {
            [one] => Some(*one),
            _ => None,
        });
        single.collect()
    }

    /// Whether several candidates share a rank.
    pub fn is_overvoted(&self) -> bool {
        self.ranks.iter().any(|rank| rank.len() > 1)
    }

    /// The candidates of the first rank.
    pub fn first(&self) -> &[OptionNo] {
        self.ranks.first().map_or(&[], Vec::as_slice)
    }
}

/// The ballots while a file is read. Candidates have their positions in the file.
#[derive(Debug, Default)]
struct Ballots {
    counts: HashMap<Vec<Vec<OptionNo>>, u64>,
    remarks: FileRemarks,
    /// Whether an empty first rank means that the voter approves nobody, as in a `.cat` file.
    has_categories: bool,
}

impl Ballots {
    /// Adds a ballot that `count` voters gave.
    ///
    /// If a rank is left out, the next one takes its place. If a candidate is named more than once, the best rank counts.
    /// There is a remark for both.
    fn cast(&mut self, count: u64, ranks: Vec<Vec<OptionNo>>) {
        let mut seen = 0_u64;
        let (mut kept, mut is_repeated) = (Vec::with_capacity(ranks.len()), false);
        for mut rank in ranks {
            rank.retain(|OptionNo(place)| {
                let bit = 1_u64.checked_shl(u32::from(*place)).unwrap_or(0);
                let is_new = seen & bit == 0;
                seen |= bit;
                is_repeated |= !is_new;
                is_new
            });
            rank.sort_unstable();
            kept.push(rank);
        }
        let (remarks, weight) = (&mut self.remarks, count);
        if seen == 0 {
            remarks.blank = remarks.blank.saturating_add(weight);
            return;
        }
        while kept.last().is_some_and(Vec::is_empty) {
            kept.pop();
        }
        let first = usize::from(self.has_categories);
        if !self.has_categories && !is_repeated && kept.iter().any(Vec::is_empty) {
            remarks.skipped = remarks.skipped.saturating_add(weight);
        }
        if is_repeated {
            remarks.repeated = remarks.repeated.saturating_add(weight);
        }
        let mut place = 0;
        kept.retain(|rank| {
            place += 1;
            place <= first || !rank.is_empty()
        });
        let voters = self.counts.entry(kept).or_default();
        *voters = voters.saturating_add(count);
    }

    /// Builds the election. There must be 2 to [`OPTIONS_MAX`] names, all different.
    fn into_election(
        self,
        title: Option<String>,
        names: Vec<String>,
    ) -> Result<Election, FileFault> {
        check_candidates(names.len())?;
        let mut known = BTreeSet::new();
        if let Some(name) = names.iter().find(|name| !known.insert(name.as_str())) {
            return Err(FileFault::SameName { name: name.clone() });
        }
        let mut order: Vec<_> = (0_u8..)
            .zip(ids(&names))
            .map(|(place, id)| (id, place))
            .collect();
        order.sort_unstable();
        let places: BTreeMap<OptionNo, OptionNo> = (0..)
            .zip(&order)
            .map(|(place, (_, in_file))| (OptionNo(*in_file), OptionNo(place)))
            .collect();
        let candidates = order.into_iter().filter_map(|(id, in_file)| {
            let name = names.get(usize::from(in_file))?.clone();
            Some(Candidate { id, name })
        });
        let ballots = self.counts.into_iter().map(|(mut ranks, count)| {
            for rank in &mut ranks {
                for option in rank.iter_mut() {
                    *option = places.get(option).copied().unwrap_or(*option);
                }
                rank.sort_unstable();
            }
            RankedBallots { count, ranks }
        });
        let mut ballots: Vec<_> = ballots.collect();
        ballots.sort_unstable_by(|a, b| b.count.cmp(&a.count).then_with(|| a.ranks.cmp(&b.ranks)));
        if ballots.is_empty() && self.remarks.blank == 0 {
            return Err(FileFault::NoBallots);
        }
        Ok(Election {
            title,
            candidates: candidates.collect(),
            ballots,
            remarks: self.remarks,
        })
    }
}

fn check_candidates(found: usize) -> Result<(), FileFault> {
    if (2..=OPTIONS_MAX).contains(&found) {
        return Ok(());
    }
    Err(FileFault::Candidates { found })
}

/// Normalizes a text: composed letters (macOS writes accents as separate characters) and single spaces.
fn line(text: &str) -> Option<String> {
    let words: Vec<&str> = text.split_whitespace().collect();
    let line: String = words.join(" ").nfc().collect();
    (!line.is_empty() && !line.chars().any(char::is_control)).then_some(line)
}

fn name(text: &str) -> Result<String, FileFault> {
    let name = line(text).filter(|name| name.chars().count() <= NAME_CHARS_MAX);
    name.ok_or_else(|| FileFault::Name {
        found: fault::quoted(text),
    })
}

fn title(text: &str) -> Option<String> {
    line(text).map(|title| title.chars().take(TITLE_CHARS_MAX).collect())
}

/// Makes an id from each name. Names with letters outside a to z get a number instead.
fn ids(names: &[String]) -> Vec<OptionId> {
    let mut taken = BTreeSet::new();
    let ids = (1..).zip(names).map(|(number, name): (usize, _)| {
        let id = id_of(name).filter(|id| !taken.contains(id));
        let id = id.unwrap_or_else(|| format!("option-{number}"));
        taken.insert(id.clone());
        id.parse().expect("it is plain ASCII and short")
    });
    ids.collect()
}

/// Makes an id like `zoe-adams` from `Zoë Adams`. Returns `None` if the name has other letters than a to z with accents.
fn id_of(name: &str) -> Option<String> {
    let mut id = String::new();
    let is_accent = unicode_normalization::char::is_combining_mark;
    for char in name
        .nfd()
        .filter(|char| !is_accent(*char))
        .take(ID_CHARS_MAX)
    {
        match char {
            _ if char.is_ascii_alphanumeric() => id.push(char.to_ascii_lowercase()),
            _ if char.is_alphanumeric() => return None,
            _ if id.ends_with('-') || id.is_empty() => {}
            _ => id.push('-'),
        }
    }
    let id = id.trim_end_matches('-').to_owned();
    let is_word = ["for", "against", "abstain", "approve", "reject"].contains(&id.as_str());
    (!id.is_empty() && !is_word && !id.starts_with("option-")).then_some(id)
}
