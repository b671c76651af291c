//! Turns a row of a list into a person, or says why it is doubtful.

use aegis_crypto::Digest;
use aegis_ledger::{AgentId, WEIGHT_MAX};
use aegis_spreadsheets::{HeadingKind, SheetRow, is_title, is_total, loosely};
use serde::{Deserialize, Serialize};
use unicode_normalization::UnicodeNormalization as _;

use super::columns::{ListColumn, Meaning, cells};
use super::error::{NAME_CHARS_MAX, RowFault};
use super::layout::ListLayout;
use super::name::{self, is_note, name_in};
use super::text::{address, cleaned, named_address, quoted};

/// The longest cell that is interpreted. A character takes at most four bytes, and spaces and separate accents may still
/// be removed.
const CELL_BYTES_MAX: usize = 16 * NAME_CHARS_MAX;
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
    /// The digest of the member's number or user name.
    #[serde(skip)]
    account: Option<Digest>,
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
    pub(super) fn read(row: &SheetRow, layout: &ListLayout<'_>) -> Result<Self, RowFault> {
        let (columns, used) = (&layout.columns, &layout.used);
        if used.iter().any(|it| row.cell(it.at).len() > CELL_BYTES_MAX) {
            return Err(RowFault::LongCell);
        }
        let cell = |meaning| cells(row, used, meaning).next();
        let written = name_in(row, used);
        let name = named_address(&written).map_or(&*written, |(name, _)| name);
        let mail_cell = cell(Meaning::Mail).map(cleaned);
        let mail = address(mail_cell.as_ref().unwrap_or(&written));
        if let Some(remark) = mail.is_none().then(|| remark_in(row, used, name)).flatten() {
            return Err(RowFault::NotAPerson(quoted(remark)));
        }
        if row.cells().skip(columns.len()).any(|cell| !cell.is_empty()) {
            return Err(RowFault::ExtraCells);
        }
        if mail_cell.as_ref().is_some_and(|cell| !cell.contains('@')) {
            check_is_aligned(row, layout, name)?;
        }
        let id = cell(Meaning::Id).map(id).transpose()?;
        name::check(name)?;
        let account = columns.iter().find(|it| it.kind == Some(HeadingKind::Account)).map(|it| row.cell(it.at));
        let account = account.filter(|cell| cell.contains(char::is_alphanumeric));
        let mut cells = String::new();
        for cell in row.cells().take(columns.len()) {
            cells.push_str(cell);
            cells.push(CELL_END);
        }
        Ok(Self {
            line: row.line(),
            name: name.to_owned(),
            mail: mail.map(str::to_owned),
            weight: cell(Meaning::Weight).map(weight).transpose()?,
            id,
            account: account.map(|cell| Digest::of(cell.to_lowercase())),
            cells,
        })
    }

    /// The row's cell for each column, and then empty ones without end.
    pub(super) fn cells(&self) -> impl Iterator<Item = &str> {
        self.cells.split(CELL_END).chain(std::iter::repeat(""))
    }

    /// What two rows of one person have in common. It is not the id, since forms number their answers.
    pub(super) fn identity(&self) -> (String, Digest) {
        let RowFingerprint { row, mail } = self.fingerprint();
        (loosely(&self.name), mail.unwrap_or(row))
    }

    /// Identifies a member by name and number, whatever the mail address. The number is not enough, since a family can share one.
    pub(super) fn membership(&self) -> Option<(String, Digest)> {
        self.account.map(|account| (loosely(&self.name), account))
    }

    pub fn fingerprint(&self) -> RowFingerprint {
        let mail = self.mail.as_ref();
        RowFingerprint {
            row: Digest::of(self.cells.trim_end_matches(CELL_END).to_lowercase()),
            mail: mail.map(|mail| Digest::of(mail.to_lowercase())),
        }
    }
}

/// Returns the text by which a row without a mail address seems to be a total, a note or a heading.
fn remark_in<'r>(row: &'r SheetRow, used: &[ListColumn], name: &'r str) -> Option<&'r str> {
    let parts = || used.iter().filter(|column| column.meaning.is_name());
    let mut before_name = row.cells().take(parts().next()?.at);
    let label = before_name.find(|cell| !cell.is_empty());
    let id = cells(row, used, Meaning::Id).find(|id| HeadingKind::of(id) != Some(HeadingKind::Id));
    // The number beside a total can stand in the column of ids.
    let is_sum = is_total(name) && !id.is_some_and(|id| id.contains(char::is_alphabetic));
    let is_heading = |cell| HeadingKind::of(cell).is_some_and(HeadingKind::is_name);
    let is_remark = || {
        is_note(name) || parts().all(|column| is_heading(row.cell(column.at))) || (is_title(name) && row.filled() == 1)
    };
    let remark = (is_sum || (id.is_none() && is_remark())).then_some(name);
    label.filter(|label| is_total(label)).or(remark)
}

/// Checks a row whose mail cell has other text. The address may be in the name's cell, or have moved to the next one
/// because of a comma in the name.
fn check_is_aligned(row: &SheetRow, layout: &ListLayout<'_>, name: &str) -> Result<(), RowFault> {
    let mail = layout.used.iter().find(|it| it.meaning == Meaning::Mail);
    let next = mail.and_then(|mail| layout.columns.get(mail.at + 1));
    let has_moved = |next: &ListColumn| next.kind != Some(HeadingKind::Mail) && address(row.cell(next.at)).is_some();
    if name.contains('@') || next.is_some_and(has_moved) { Err(RowFault::Misaligned) } else { Ok(()) }
}

fn id(cell: &str) -> Result<AgentId, RowFault> {
    let id = cleaned(cell).parse();
    id.map_err(|_| RowFault::Id(quoted(cell)))
}

/// Reads `3`, `3.0`, `3,00` or `1 000`. `1.000` is refused, since it means 1 in some countries and 1000 in others.
fn weight(cell: &str) -> Result<u32, RowFault> {
    let text: String = cleaned(cell).nfkc().collect();
    let whole = match text.split_once(['.', ',']) {
        Some((whole, "0" | "00")) => whole,
        _ => &text,
    };
    let is_grouped = whole.split(' ').skip(1).all(|group| group.len() == 3);
    let weight = whole.replace(' ', "").parse().ok();
    let weight = weight.filter(|weight| is_grouped && (1..=WEIGHT_MAX).contains(weight));
    weight.ok_or_else(|| RowFault::Weight(quoted(cell)))
}
