//! Turns a row of a list into a person, or says why it is doubtful.

use aegis_crypto::Digest;
use aegis_ledger::{AgentId, WEIGHT_MAX};
use aegis_spreadsheets::SheetRow;
use serde::{Deserialize, Serialize};

use super::columns::{ListColumn, Meaning};
use super::error::{NAME_CHARS_MAX, RowFault};
use super::headings::is_total;
use super::text::{address, cleaned, named_address, quoted};

/// Separates the cells of a person. No decoded text contains this character.
const CELL_END: char = '\0';

/// A person in a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ListedPerson {
    pub line: u64,
    pub name: String,
    pub mail: Option<String>,
    pub weight: Option<u32>,
    /// The id as the list has it, usually without its space.
    #[serde(skip)]
    pub(super) id: Option<AgentId>,
    /// The cells of all columns. A string for each would take many times the list's size.
    #[serde(skip)]
    cells: String,
}

/// Tells people with the same name apart when a list is loaded again. It holds only digests.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RowFingerprint {
    pub(super) row: Digest,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) mail: Option<Digest>,
}

impl ListedPerson {
    pub(super) fn read(
        row: &SheetRow,
        columns: &[ListColumn],
        is_encoding_guessed: bool,
    ) -> Result<Self, RowFault> {
        let first = row.cells().find(|cell| !cell.is_empty());
        if let Some(total) = first.filter(|cell| is_total(cell)) {
            return Err(RowFault::NotAPerson(quoted(total)));
        }
        if row.cells().skip(columns.len()).any(|cell| !cell.is_empty()) {
            return Err(RowFault::ExtraCells);
        }
        let cell = |meaning| cells(row, columns, meaning).next();
        let written = name_in(row, columns)?;
        let name = named_address(&written).map_or(&*written, |(name, _)| name);
        let mail = cell(Meaning::Mail).map(cleaned);
        if name.contains('@') && mail.as_ref().is_some_and(|mail| !mail.contains('@')) {
            return Err(RowFault::NotAName(quoted(name)));
        }
        let id = cell(Meaning::Id).map(id).transpose()?;
        check_name(name, is_encoding_guessed)?;
        if id.is_none() && is_note(name) {
            return Err(RowFault::NotAPerson(quoted(name)));
        }
        let mut cells = String::new();
        for cell in row.cells().take(columns.len()) {
            cells.push_str(cell);
            cells.push(CELL_END);
        }
        Ok(Self {
            line: row.line(),
            name: name.to_owned(),
            mail: address(mail.as_ref().unwrap_or(&written)).map(str::to_owned),
            weight: cell(Meaning::Weight).map(weight).transpose()?,
            id,
            cells,
        })
    }

    /// The row's cell for each column, and then empty ones without end.
    pub(super) fn cells(&self) -> impl Iterator<Item = &str> {
        self.cells.split(CELL_END).chain(std::iter::repeat(""))
    }

    #[must_use]
    pub fn fingerprint(&self) -> RowFingerprint {
        let mail = self.mail.as_ref();
        RowFingerprint {
            row: Digest::of(self.cells.trim_end_matches(CELL_END).to_lowercase()),
            mail: mail.map(|mail| Digest::of(mail.to_lowercase())),
        }
    }
}

/// Returns the cells with this meaning that are not empty.
pub(super) fn cells<'r>(
    row: &'r SheetRow,
    columns: &[ListColumn],
    meaning: Meaning,
) -> impl Iterator<Item = &'r str> {
    let places = (0..columns.len()).filter(move |at| columns[*at].meaning == meaning);
    places
        .map(|at| row.cell(at))
        .filter(|cell| !cell.is_empty())
}

fn name_in(row: &SheetRow, columns: &[ListColumn]) -> Result<String, RowFault> {
    let part = |meaning| {
        let text = cells(row, columns, meaning).collect::<Vec<_>>().join(" ");
        // A character takes at most four bytes, and spaces and separate accents may still be removed.
        match text.len() > 16 * NAME_CHARS_MAX {
            true => Err(RowFault::LongName),
            false => Ok(cleaned(&text)),
        }
    };
    if columns.iter().any(|column| column.meaning == Meaning::Name) {
        return part(Meaning::Name);
    }
    let (first, last) = (part(Meaning::FirstName)?, part(Meaning::LastName)?);
    let middle = part(Meaning::MiddleName)?;
    // A column "Name" beside a part of the name can also hold the whole name.
    let contains = |whole: &str, part: &str| {
        whole != part && format!(" {} ", whole.replace(',', " ")).contains(&format!(" {part} "))
    };
    let name = if !first.is_empty() && contains(&last, &first) {
        last
    } else if !last.is_empty() && contains(&first, &last) {
        first
    } else if first.starts_with(is_east_asian) && last.starts_with(is_east_asian) {
        format!("{last} {first}")
    } else {
        format!("{first} {middle} {last}")
    };
    Ok(cleaned(&name))
}

/// Whether a character is Chinese, Japanese or Korean. Names in these scripts begin with the family name.
const fn is_east_asian(char: char) -> bool {
    matches!(char, '\u{3040}'..='\u{9fff}' | '\u{ac00}'..='\u{d7af}' | '\u{f900}'..='\u{faff}' | '\u{20000}'..='\u{3ffff}')
}

fn check_name(name: &str, is_encoding_guessed: bool) -> Result<(), RowFault> {
    let has_cells =
        name.contains([';', '\t', '\n', '|']) || (name.contains('@') && name.contains([',', '<']));
    if name.is_empty() {
        Err(RowFault::NoName)
    } else if name.chars().count() > NAME_CHARS_MAX {
        Err(RowFault::LongName)
    } else if has_cells {
        Err(RowFault::NotAName(quoted(name)))
    } else if is_garbled(name) || (is_encoding_guessed && is_misdecoded(name)) {
        Err(RowFault::Garbled(quoted(name)))
    } else {
        Ok(())
    }
}

/// Whether an earlier program has damaged a name. Excel saves `?` for letters that its encoding lacks, and `Ã¼` for `ü`
/// after it has read UTF-8 as Windows-1252.
fn is_garbled(name: &str) -> bool {
    let is_lost = |char: char| char.is_control() || matches!(char, '?' | '\u{fffd}');
    let mut pairs = name.chars().zip(name.chars().skip(1));
    name.contains(is_lost)
        || pairs.any(|pair| {
            matches!(
                pair,
                ('Â'..='Å' | 'Ð' | 'Ñ', '\u{a1}'..='\u{bf}') | ('Ã', 'Ÿ' | '–' | 'œ' | '„' | '‰')
            )
        })
}

/// Whether a name shows that the wrong encoding was guessed: `MŸller` and `Ren‚e` come from files of the Macintosh and
/// of DOS.
fn is_misdecoded(name: &str) -> bool {
    let is_symbol = |char: char| {
        matches!(char, '\u{a1}'..='\u{2fff}') && !char.is_alphabetic() && !"’´·–".contains(char)
    };
    let chars: Vec<_> = name.chars().collect();
    let is_odd_capital = |at: usize| {
        let follows_letter = chars[at - 1].is_alphabetic();
        let beside = [chars.get(at - 1), chars.get(at + 1)];
        let is_among_small = beside.into_iter().flatten().any(char::is_ascii_lowercase);
        !chars[at].is_ascii() && chars[at].is_uppercase() && follows_letter && is_among_small
    };
    name.contains(is_symbol) || (1..chars.len()).any(is_odd_capital)
}

/// Whether a text in the column of names is a remark, a date, a placeholder or a spreadsheet's error like `#N/A`.
fn is_note(name: &str) -> bool {
    let is_date = |word: &str| {
        let parts = word.split(['-', '/', '.']);
        let numbers = parts.filter(|part| part.parse::<u16>().is_ok());
        numbers.count() == 3
    };
    let is_placeholder = ["n/a", "null", "tbd"].contains(&name.to_ascii_lowercase().as_str());
    name.starts_with(['#', '(', '*'])
        || name.ends_with(':')
        || name.contains(": ")
        || name.split(' ').any(is_date)
        || is_placeholder
        || name
            .chars()
            .all(|char| char.is_ascii_punctuation() || " –—".contains(char))
}

fn id(cell: &str) -> Result<AgentId, RowFault> {
    let id = cleaned(cell).parse();
    id.map_err(|_| RowFault::Id(quoted(cell)))
}

/// Reads `3`, `3.0` or `3,00`. `1.000` is refused, since it means 1 in some countries and 1000 in others.
fn weight(cell: &str) -> Result<u32, RowFault> {
    let digits = cleaned(cell).replace(' ', "");
    let whole = match digits.split_once(['.', ',']) {
        Some((whole, "0" | "00")) => whole,
        _ => &digits,
    };
    let weight = whole.parse().ok();
    let weight = weight.filter(|weight| (1..=WEIGHT_MAX).contains(weight));
    weight.ok_or_else(|| RowFault::Weight(quoted(cell)))
}
