//! Decides from the headings what each column of a list means.

use aegis_language::{Text, ToText, t};
use aegis_spreadsheets::SheetRow;
use serde::Serialize;

use super::error::UnreadableList;
use super::headings::HeadingKind;
use super::text::{quoted, words};

/// A column of a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ListColumn {
    pub heading: String,
    pub meaning: Meaning,
    /// The position in a row.
    #[serde(skip)]
    pub(super) at: usize,
    #[serde(skip)]
    pub(super) kind: Option<HeadingKind>,
    /// Whether the table of links repeats the column.
    #[serde(skip)]
    pub(super) is_kept: bool,
}

/// The use that is made of a column.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Meaning {
    Name,
    FirstName,
    MiddleName,
    LastName,
    Mail,
    Id,
    Weight,
    Other,
}

/// The text above a column, and its kind if it is known.
#[derive(Clone, Debug, Default)]
pub(super) struct ColumnHeading {
    pub(super) text: String,
    pub(super) kind: Option<HeadingKind>,
}

impl ListColumn {
    /// The heading in the table of links, whose first column is already called `name`.
    pub(super) fn kept_heading(&self) -> &str {
        match (self.heading.eq_ignore_ascii_case("name"), self.meaning) {
            (false, _) => &self.heading,
            (true, Meaning::FirstName) => "First name",
            (true, Meaning::LastName) => "Last name",
            (true, _) => "Other name",
        }
    }
}

impl Meaning {
    pub(super) const fn is_name(self) -> bool {
        matches!(
            self,
            Self::Name | Self::FirstName | Self::MiddleName | Self::LastName
        )
    }
}

impl ToText for Meaning {
    fn to_text(&self) -> Text {
        match self {
            Self::Name => t!("registrar-column-name"),
            Self::FirstName => t!("registrar-column-first-name"),
            Self::MiddleName => t!("registrar-column-middle-name"),
            Self::LastName => t!("registrar-column-last-name"),
            Self::Mail => t!("registrar-column-mail"),
            Self::Id => t!("registrar-column-id"),
            Self::Weight => t!("registrar-column-weight"),
            Self::Other => t!("registrar-column-other"),
        }
    }
}

/// Gives each column its meaning. `line` is the line of the headings.
pub(super) fn of(headings: &[ColumnHeading], line: u64) -> Result<Vec<ListColumn>, UnreadableList> {
    let mut used = name_columns(headings).ok_or(UnreadableList::NoNameColumn { line })?;
    for (kind, meaning) in [
        (HeadingKind::Mail, Meaning::Mail),
        (HeadingKind::Id, Meaning::Id),
        (HeadingKind::Weight, Meaning::Weight),
    ] {
        used.extend(all(headings, kind).next().map(|at| (at, meaning)));
    }
    let mut meanings = vec![Meaning::Other; headings.len()];
    for (at, meaning) in used {
        // A second mail address is usual. A second column of names can be a second table.
        if meaning != Meaning::Mail && is_repeated(headings, at) {
            let heading = quoted(&headings[at].text);
            return Err(UnreadableList::RepeatedColumn { line, heading });
        }
        meanings[at] = meaning;
    }
    let columns = headings.iter().zip(meanings).enumerate();
    let columns = columns.map(|(at, (heading, meaning))| ListColumn {
        heading: heading.text.clone(),
        meaning,
        at,
        kind: heading.kind,
        is_kept: !matches!(meaning, Meaning::Name | Meaning::Id)
            && heading.kind != Some(HeadingKind::Link),
    });
    Ok(columns.collect())
}

/// Returns the cells with this meaning that are not empty.
pub(super) fn cells<'r>(
    row: &'r SheetRow,
    columns: &[ListColumn],
    meaning: Meaning,
) -> impl Iterator<Item = &'r str> {
    let columns = columns.iter().filter(move |it| it.meaning == meaning);
    let cells = columns.map(|column| row.cell(column.at));
    cells.filter(|cell| !cell.is_empty())
}

fn all(headings: &[ColumnHeading], kind: HeadingKind) -> impl Iterator<Item = usize> {
    (0..headings.len()).filter(move |at| headings[*at].kind == Some(kind))
}

fn is_repeated(headings: &[ColumnHeading], at: usize) -> bool {
    let heading = &headings[at];
    let mut others = (0..headings.len()).filter(|other| *other != at);
    others.any(|other| {
        let other = &headings[other];
        let are_weights = heading.kind == Some(HeadingKind::Weight);
        other.kind == heading.kind && (are_weights || words(&other.text) == words(&heading.text))
    })
}

/// Returns the columns that make up a name, or `None` if a part of it is missing.
fn name_columns(headings: &[ColumnHeading]) -> Option<Vec<(usize, Meaning)>> {
    let first_of = |kind| all(headings, kind).next();
    let is_called_name = |at: &usize| headings[*at].text.eq_ignore_ascii_case("name");
    let called_name = all(headings, HeadingKind::Name).find(is_called_name);
    let name = called_name.or(first_of(HeadingKind::Name));
    let full = first_of(HeadingKind::FullName);
    let last: Vec<_> = all(headings, HeadingKind::LastName).collect();
    let whole = |at: usize| vec![(at, Meaning::Name)];
    let (first, last) = match (first_of(HeadingKind::FirstName), last.is_empty()) {
        (None, true) => {
            let column = called_name.or(full).or(name);
            return column.or(first_of(HeadingKind::Person)).map(whole);
        }
        (Some(_), false) if called_name.is_some() => return called_name.map(whole),
        _ if full.is_some() => return full.map(whole),
        (Some(first), false) => (first, last),
        (Some(first), true) => (first, vec![name?]),
        (None, false) => (name?, last),
    };
    let middle = all(headings, HeadingKind::MiddleName).map(|at| (at, Meaning::MiddleName));
    let last = last.into_iter().map(|at| (at, Meaning::LastName));
    let parts = [(first, Meaning::FirstName)].into_iter();
    Some(parts.chain(middle).chain(last).collect())
}
