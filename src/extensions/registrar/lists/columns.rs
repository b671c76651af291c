//! Decides from the headings what each column of a list means.

use aegis_language::{Text, ToText, t};
use aegis_spreadsheets::{ColumnHeading, HeadingKind, SheetRow, name_columns, words};
use serde::Serialize;

use super::error::UnreadableList;
use super::text::quoted;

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
        matches!(self, Self::Name | Self::FirstName | Self::MiddleName | Self::LastName)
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
    let names = name_columns(headings).ok_or(UnreadableList::NoNameColumn { line })?;
    let mut used = Vec::from_iter(names.into_iter().map(|(at, part)| match part {
        HeadingKind::FirstName => (at, Meaning::FirstName),
        HeadingKind::MiddleName => (at, Meaning::MiddleName),
        HeadingKind::LastName => (at, Meaning::LastName),
        _ => (at, Meaning::Name),
    }));
    for (kind, meaning) in
        [(HeadingKind::Mail, Meaning::Mail), (HeadingKind::Id, Meaning::Id), (HeadingKind::Weight, Meaning::Weight)]
    {
        used.extend(headings.iter().position(|it| it.kind == Some(kind)).map(|at| (at, meaning)));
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
        is_kept: !matches!(meaning, Meaning::Name | Meaning::Id) && heading.kind != Some(HeadingKind::Link),
    });
    Ok(columns.collect())
}

/// Returns the cells with this meaning that are not empty.
pub(super) fn cells<'r>(row: &'r SheetRow, columns: &[ListColumn], meaning: Meaning) -> impl Iterator<Item = &'r str> {
    let columns = columns.iter().filter(move |it| it.meaning == meaning);
    let cells = columns.map(|column| row.cell(column.at));
    cells.filter(|cell| !cell.is_empty())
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
