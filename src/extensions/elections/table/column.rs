//! What a column of a table contains.

use aegis_spreadsheets::HeadingKind;
use hashbrown::HashMap;

use super::text::cells::{
    NO, TICKED, UNTICKED, YES, is_address, is_among, is_empty_or_option, is_no_opinion, is_time, is_unranked,
};
use super::text::form::FormHeading;
use super::text::heading::{bracketed, has_word, letters, names_choice, numbered, rank};
use super::text::identity::Identities;
use super::text::scale::{direction, labelled};
use crate::ReadFlag;
use crate::fault::{FileFault, quoted};
use crate::names::name;

/// The number of different cells that are kept of each column.
const EXAMPLES_MAX: usize = 16;
/// The number of different cells of each column whose kind is remembered, which is enough for all candidates.
const KINDS_MAX: usize = 128;
/// Headings of columns that identify a ballot or where it was cast.
const IDS: [&str; 17] = [
    "ip",
    "ipaddress",
    "ballotstyle",
    "batch",
    "batchid",
    "id",
    "ballot",
    "ballotid",
    "voter",
    "nr",
    "overvoterank",
    "responseid",
    "respondentid",
    "castvoterecord",
    "precinct",
    "precinctid",
    "timestamp",
];
/// Words in headings of columns that say who has voted. Candidates can be voters too.
const VOTER_WORDS: [&str; 10] =
    ["email", "mail", "address", "id", "name", "voter", "member", "respondent", "user", "username"];

/// What the user or a heading says about a column.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum ColumnRole {
    #[default]
    Open,
    Candidate,
    /// The number of voters with the ballot.
    Count,
    Weights,
    Ignored,
    /// A form program has added it.
    Form,
    /// `--question` names other columns.
    Outside,
}

/// A column, with statistics about its cells.
#[derive(Default)]
pub(super) struct Column {
    /// The position in the table, from 0.
    pub(super) at: usize,
    pub(super) heading: String,
    /// The form program's id for the column.
    pub(super) code: String,
    /// Whether the heading is like `Question [Ann]`, so that a number with any label is a rank.
    pub(super) is_in_grid: bool,
    /// Whether another column has the same heading.
    pub(super) has_namesake: bool,
    pub(super) identities: Identities,
    pub(super) has_no_opinion: bool,
    /// The letters and digits of the heading, in lower case.
    letters: String,
    pub(super) role: ColumnRole,
    /// The number of cells with a rank or another number.
    pub(super) numbers: u64,
    pub(super) texts: u64,
    pub(super) sum: f64,
    /// The number of cells with the rank 1.
    pub(super) firsts: u64,
    /// The first cell with a word for "not ranked".
    pub(super) unranked: Option<String>,
    /// The first cell that is not a rank.
    pub(super) odd: Option<Cell>,
    /// The greatest rank.
    pub(super) greatest: Option<(u64, Cell)>,
    /// The first different cells with a number or a text.
    pub(super) examples: Vec<String>,
    /// The last number, and how many numbers were greater by 1 than the one before.
    steps: (Option<u64>, u64),
    /// The kinds and counts of the first different cells. Most columns repeat a few cells, and to find a kind takes long.
    kinds: HashMap<Box<str>, (CellKind, u32)>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum CellKind {
    Unranked,
    Whole(u64),
    /// A number like 1.5 or -1.
    OtherNumber,
    /// The address of a mailbox or a wallet.
    Address,
    Text,
}

impl CellKind {
    fn of(text: &str, is_in_grid: bool) -> Self {
        // Times and addresses differ in each row, so the slow checks would run for each.
        if is_address(text) {
            return Self::Address;
        }
        if is_time(text) {
            return Self::Text;
        }
        let label = || labelled(text).filter(|_| is_in_grid || direction(text).is_some());
        match rank(text).or_else(label) {
            Some(number) => Self::Whole(number),
            None if is_unranked(text) || is_empty_or_option(text) => Self::Unranked,
            None if number(text).is_some() => Self::OtherNumber,
            None => Self::Text,
        }
    }

    fn number(self, text: &str) -> Option<f64> {
        match self {
            Self::Whole(number) => Some(u32::try_from(number).map_or(f64::MAX, f64::from)),
            Self::OtherNumber => number(text),
            _ => None,
        }
    }

    const fn whole(self) -> Option<u64> {
        match self {
            Self::Whole(number) => Some(number),
            _ => None,
        }
    }
}

#[derive(Clone)]
pub(super) struct Cell {
    pub(super) line: u64,
    pub(super) text: String,
}

fn number(text: &str) -> Option<f64> {
    let has_digit = !text.starts_with(char::is_alphabetic) && text.bytes().any(|byte| byte.is_ascii_digit());
    let number = has_digit.then(|| text.replace(',', ".").parse::<f64>());
    number?.ok().filter(|number| number.is_finite())
}

impl Column {
    pub(super) fn new(at: usize, FormHeading { text, code, is_own }: FormHeading) -> Self {
        Self {
            at,
            code,
            role: if is_own { ColumnRole::Form } else { ColumnRole::Open },
            is_in_grid: bracketed(&text).is_some_and(|(_, name)| !names_choice(name) && rank(name).is_none()),
            identities: Identities::of(&text),
            letters: letters(&text),
            heading: text.replace('\n', " "),
            ..Self::default()
        }
    }

    /// Returns the cell's number.
    pub(super) fn examine_cell(&mut self, text: &str, line: u64) -> Option<f64> {
        if text.is_empty() {
            return None;
        }
        let kind = match self.kinds.get_mut(text) {
            Some((kind, count)) => {
                *count += 1;
                *kind
            }
            None => self.examine_new_cell(text),
        };
        if kind == CellKind::Unranked {
            return None;
        }
        let (found, number) = (kind.whole(), kind.number(text));
        if kind == CellKind::Address || self.identities.kind.is_some() {
            self.identities.add(text, line);
        }
        self.sum += number.unwrap_or(0.0);
        let cell = || Cell { line, text: quoted(text) };
        let (before, steps) = self.steps;
        let is_step = found.is_some() && before.and_then(|before| before.checked_add(1)) == found;
        self.steps = (found, steps + u64::from(is_step));
        match found {
            Some(rank) if rank > 0 => {
                self.numbers += 1;
                self.firsts += u64::from(rank == 1);
                if self.greatest.as_ref().is_none_or(|(greatest, _)| rank > *greatest) {
                    self.greatest = Some((rank, cell()));
                }
            }
            _ => {
                // A 0 for "not ranked", or 1.5, is also meant as a rank.
                match kind {
                    CellKind::Text | CellKind::Address => self.texts += 1,
                    _ => self.numbers += 1,
                }
                self.odd.get_or_insert_with(cell);
            }
        }
        number
    }

    fn examine_new_cell(&mut self, text: &str) -> CellKind {
        let kind = CellKind::of(text, self.is_in_grid);
        if kind == CellKind::Unranked {
            self.has_no_opinion |= is_no_opinion(text);
            self.unranked.get_or_insert_with(|| text.to_owned());
        } else if self.examples.len() < EXAMPLES_MAX && !self.examples.iter().any(|known| known == text) {
            self.examples.push(text.to_owned());
        }
        if self.kinds.len() < KINDS_MAX {
            self.kinds.insert(text.into(), (kind, 1));
        }
        kind
    }

    fn kind(&self, text: &str) -> CellKind {
        let known = self.kinds.get(text).map(|(kind, _)| *kind);
        known.unwrap_or_else(|| match text {
            "" => CellKind::Unranked,
            text => CellKind::of(text, self.is_in_grid),
        })
    }

    /// Returns the rank in a cell of this column.
    pub(super) fn rank(&self, text: &str) -> Option<u64> {
        self.kind(text).whole()
    }

    /// Returns the number in a cell of this column, or `None` for no choice.
    pub(super) fn score(&self, text: &str) -> Result<Option<f64>, FileFault> {
        match self.kind(text) {
            CellKind::Text | CellKind::Address => Err(self.odd_cell(text, "a number", "")),
            kind => Ok(kind.number(text)),
        }
    }

    pub(super) fn odd_cell(&self, text: &str, expected: &'static str, hint: &'static str) -> FileFault {
        FileFault::Cell { column: self.label(), found: quoted(text), expected, hint }
            .or_any(
                (text == "0" || self.number(text).is_none()).then(|| ReadFlag::Replace(text.to_owned(), String::new())),
            )
            .or([ReadFlag::Ignore(self.reference())])
    }

    pub(super) fn number(&self, text: &str) -> Option<f64> {
        self.kind(text).number(text)
    }

    /// Counts the cells that meet a condition, among the first different ones.
    pub(super) fn count(&self, holds: impl Fn(&str) -> bool) -> u32 {
        self.kinds.iter().filter(|(text, _)| holds(text)).map(|(_, (_, count))| count).sum()
    }

    /// The text by which an option names this column and no other.
    pub(super) fn reference(&self) -> String {
        if self.has_namesake || !name(&self.heading).is_ok_and(|it| it == self.heading) {
            numbered(self.at)
        } else {
            self.heading.clone()
        }
    }

    /// Whether the column has the voters' accounts or names. Above ticks or ranks, a word for "name" is a candidate.
    pub(super) fn names_voters(&self) -> bool {
        match self.identities.kind {
            None | Some(HeadingKind::Person) => false,
            Some(HeadingKind::Account | HeadingKind::Token) => true,
            Some(_) => self.is_empty() || self.is_serial() || (self.firsts == 0 && !has_ticks(self)),
        }
    }

    /// The first different cells that say something, in no order.
    pub(super) fn answers(&self) -> impl Iterator<Item = &str> + Clone {
        let kinds = self.kinds.iter().filter(|(_, (kind, _))| *kind != CellKind::Unranked);
        kinds.map(|(text, _)| &**text)
    }

    /// The candidate in a heading like `Question [Ann]`, or else the heading.
    pub(super) fn name(&self) -> &str {
        bracketed(&self.heading).map_or(&self.heading, |(_, name)| name)
    }

    /// Whether the heading has a question mark.
    pub(super) fn asks(&self) -> bool {
        self.heading.contains(['?', '？', '؟'])
    }

    /// The heading, or the position if there is none.
    pub(super) fn label(&self) -> String {
        if self.heading.is_empty() { numbered(self.at) } else { self.heading.clone() }
    }

    /// Whether the heading is one of these, which are written without spaces and punctuation.
    pub(super) fn is_called(&self, names: &[&str]) -> bool {
        names.contains(&self.letters.as_str())
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.numbers == 0 && self.texts == 0
    }

    /// Whether the cells count upwards, as the numbers of rows do.
    pub(super) const fn is_serial(&self) -> bool {
        self.texts == 0 && self.numbers > 1 && self.steps.1 + 1 == self.numbers
    }

    /// Whether the heading is like `Ballot 7`, as in a table with a column instead of a row for each ballot.
    pub(super) fn is_ballot(&self) -> bool {
        ["ballot", "voter", "judge", "juror", "member", "reviewer"]
            .contains(&self.letters.trim_end_matches(char::is_numeric))
    }

    pub(super) fn is_id(&self) -> bool {
        self.heading == "#" || self.is_called(&IDS)
    }

    pub(super) fn is_about_voter(&self) -> bool {
        self.is_id() || self.identities.kind.is_some() || has_word(&self.heading, &VOTER_WORDS)
    }
}

/// Returns whether a cell has a tick, or `None` if it has something else.
pub(super) fn tick(column: &Column, cell: &str) -> Option<bool> {
    match rank(cell) {
        Some(number) => (number <= 1).then_some(number == 1),
        None if cell == column.name() || is_among(cell, &TICKED) || is_among(cell, &YES) => Some(true),
        None => (is_unranked(cell) || is_among(cell, &UNTICKED) || is_among(cell, &NO)).then_some(false),
    }
}

pub(super) fn has_ticks(column: &Column) -> bool {
    let has_abstentions = column.unranked.as_deref().is_some_and(is_empty_or_option);
    !has_abstentions && !column.has_no_opinion && column.answers().all(|cell| tick(column, cell).is_some())
}
