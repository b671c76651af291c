//! Reads all rows of a list, and describes what was understood.

use std::collections::HashMap;

use aegis_language::{Text, t};
use aegis_spreadsheets::{DecodedFile, FileOrigin, HeadingKind, RepeatedPeople, SheetRow, is_title, mentions_names};
use serde::Serialize;

use super::columns::{ListColumn, Meaning, cells};
use super::error::{BYTES_MAX, ROWS_MAX, RefusedRow, RowFault, UnreadableList};
use super::layout::{ListLayout, SHORT_TITLE_ROWS, check_width};
use super::name::{is_note, is_partial};
use super::person::ListedPerson;
use super::text::{address, is_data, lines, quoted};

/// The people in a list, and the rows that were refused.
#[derive(Clone, Debug)]
pub struct MemberList {
    pub(super) understood: Understood,
    pub(super) people: Vec<ListedPerson>,
    pub(super) refused: Vec<RefusedRow>,
    /// All columns, including empty ones.
    pub(super) columns: Vec<ListColumn>,
}

/// Describes how a list was read, so that the user can check it before anybody is invited.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Understood {
    /// The kind of file, like "a table with semicolons, in UTF-8".
    pub format: Text,
    /// The columns that are not empty.
    pub columns: Vec<ListColumn>,
    /// Whole sentences about choices that may have been wrong.
    pub notes: Vec<Text>,
}

/// Collects the people of a list, row by row.
struct ListReader<'l> {
    layout: &'l ListLayout<'l>,
    people: Vec<ListedPerson>,
    refused: Vec<RefusedRow>,
    /// The number of rows below the headings that were not blank.
    rows: usize,
    /// The line of the last row that was not blank.
    previous_line: u64,
    /// Whether a person so far had nothing but a name.
    has_bare_names: bool,
    is_column_filled: Vec<bool>,
    skipped: Vec<u64>,
    with_partial_name: Vec<u64>,
    without_address: Vec<u64>,
    without_weight: Vec<u64>,
}

impl MemberList {
    /// Reads CSV, an Excel workbook, or a name on each line. `encoding` is the label that the user gave, if any.
    pub fn read(bytes: Vec<u8>, encoding: Option<&str>) -> Result<Self, UnreadableList> {
        let file = DecodedFile::read(bytes, encoding, BYTES_MAX)?;
        if let Some(error) = other_format(file.text()) {
            return Err(error);
        }
        let layout = ListLayout::find(&file)?;
        let mut reader = ListReader::new(&layout);
        let mut rows = layout.sheet.rows();
        while let Some(row) = rows.next_row()? {
            check_width(row)?;
            reader.take(row);
            if reader.rows > ROWS_MAX {
                return Err(UnreadableList::TooManyRows);
            }
        }
        if reader.people.is_empty() && reader.refused.is_empty() {
            return Err(UnreadableList::Empty);
        }
        Ok(reader.finish(file.origin()))
    }
}

fn other_format(text: &str) -> Option<UnreadableList> {
    let start = text.trim_start();
    let after_bracket = start.strip_prefix('[').map(str::trim_start);
    if start.starts_with('<') {
        Some(UnreadableList::Markup)
    } else if start.starts_with('{') || after_bracket.is_some_and(|it| it.starts_with(['{', '"'])) {
        Some(UnreadableList::Json)
    } else if start.starts_with("BEGIN:VCARD") {
        Some(UnreadableList::AddressBook)
    } else {
        None
    }
}

impl<'l> ListReader<'l> {
    fn new(layout: &'l ListLayout<'l>) -> Self {
        Self {
            layout,
            people: Vec::new(),
            refused: Vec::new(),
            rows: 0,
            previous_line: 0,
            has_bare_names: false,
            is_column_filled: vec![false; layout.columns.len()],
            skipped: Vec::new(),
            with_partial_name: Vec::new(),
            without_address: Vec::new(),
            without_weight: Vec::new(),
        }
    }

    fn take(&mut self, row: &SheetRow) {
        if row.is_blank() {
            return;
        }
        let line = row.line();
        let headings = self.layout.headings().last();
        self.rows += usize::from(headings.is_none_or(|headings| line > headings.line()));
        match self.person(row) {
            Ok(Some(person)) => self.add(person, row),
            Ok(None) => {}
            Err(reason) => self.refused.push(RefusedRow { line, reason }),
        }
        self.previous_line = line;
    }

    /// Returns `None` for a title or for headings.
    fn person(&mut self, row: &SheetRow) -> Result<Option<ListedPerson>, RowFault> {
        let headings = self.layout.headings();
        if headings.iter().any(|heading| heading.line() == row.line()) {
            return Ok(None);
        }
        let is_above = headings.first().is_some_and(|top| row.line() < top.line());
        if is_above && self.fits_columns(row) {
            return Err(RowFault::AboveHeadings);
        }
        // Lists that were joined, or printed on several pages, repeat their headings.
        let repeats = |heading: &SheetRow| {
            let is_same = |(at, cell): (usize, &str)| {
                let again = row.cell(at).trim_start_matches('\u{feff}');
                again.eq_ignore_ascii_case(cell)
            };
            heading.cells().enumerate().all(is_same)
        };
        if is_above || headings.iter().any(repeats) {
            self.skipped.push(row.line());
            return Ok(None);
        }
        let person = ListedPerson::read(row, self.layout)?;
        if person.mail.is_none() && self.is_apart(row) {
            return Err(RowFault::NotAPerson(quoted(&person.name)));
        }
        if person.mail.is_none() && headings.is_empty() && self.may_be_heading(row) {
            return Err(RowFault::MayBeHeading(quoted(&person.name)));
        }
        if headings.is_empty() && person.name.matches(',').count() > 1 {
            return Err(RowFault::NotAName(quoted(&person.name)));
        }
        Ok(Some(person))
    }

    /// Whether a row above the headings is more like a person than like a title. Sorting can move headings into a list.
    fn fits_columns(&self, row: &SheetRow) -> bool {
        let used = &self.layout.used;
        let mut names = used.iter().filter(|column| column.meaning.is_name());
        let has_details = names.any(|column| !row.cell(column.at).is_empty())
            && row.filled() > 1
            && row.cells().any(is_data)
            && !row.cells().any(|cell| is_note(cell) || is_title(cell));
        has_details || cells(row, used, Meaning::Mail).any(|cell| address(cell).is_some())
    }

    /// Whether a row is a single cell after an empty line, below people who all have more.
    fn is_apart(&self, row: &SheetRow) -> bool {
        let follows_gap = row.line() > self.previous_line + 1;
        follows_gap && !self.has_bare_names && !self.people.is_empty() && row.filled() == 1
    }

    /// Whether a row at the top of a list without headings has a word like "name", or is set off by the only gap.
    fn may_be_heading(&self, row: &SheetRow) -> bool {
        let head = &self.layout.head;
        let mut top = head.iter().take(SHORT_TITLE_ROWS);
        let Some(at) = top.position(|top| top.line() == row.line()) else {
            return false;
        };
        let mut gaps = (1..head.len()).filter(|at| head[*at].line() > head[at - 1].line() + 1);
        let is_set_off = match (gaps.next(), gaps.next()) {
            (Some(gap), None) => at < gap && gap <= SHORT_TITLE_ROWS && head.len() > 2 * gap,
            _ => false,
        };
        (is_set_off && row.filled() == 1) || row.cells().any(mentions_names)
    }

    fn add(&mut self, person: ListedPerson, row: &SheetRow) {
        let has = |meaning| self.layout.used.iter().any(|column| column.meaning == meaning);
        if is_partial(row, &self.layout.used) {
            self.with_partial_name.push(person.line);
        }
        if person.mail.is_none() && has(Meaning::Mail) {
            self.without_address.push(person.line);
        }
        if person.weight.is_none() && has(Meaning::Weight) {
            self.without_weight.push(person.line);
        }
        for (is_filled, cell) in self.is_column_filled.iter_mut().zip(row.cells()) {
            *is_filled |= !cell.is_empty();
        }
        self.has_bare_names |= row.filled() == 1;
        self.people.push(person);
    }

    fn finish(mut self, origin: &FileOrigin) -> MemberList {
        let namesakes = self.refuse_repeated();
        let mut notes = notes_on(origin);
        let accented = self.people.iter().find(|person| !person.name.is_ascii());
        // Most bytes are valid in every older encoding, so only the user can see that the wrong one was named.
        let is_older = matches!(origin, FileOrigin::Text { encoding } if !encoding.starts_with("UTF-"));
        if let Some(ListedPerson { line, name, .. }) = accented.filter(|_| is_older) {
            notes.push(t!("registrar-check-line-name", line, name));
        }
        if self.layout.heading_rows.is_empty() {
            notes.push(t!("registrar-list-no-headings"));
        }
        let two_headings = match self.layout.headings() {
            [upper, lower] => vec![upper.line(), lower.line()],
            _ => Vec::new(),
        };
        for (numbers, note) in [
            (&two_headings, t!("registrar-two-rows-read-headings", lines = lines(&two_headings))),
            (&self.skipped, t!("registrar-titles-repeated-headings-skipped", lines = lines(&self.skipped))),
            (&self.with_partial_name, t!("registrar-first-last-name-missing", lines = lines(&self.with_partial_name))),
            (&self.without_address, t!("registrar-mail-address-missing", lines = lines(&self.without_address))),
            (&self.without_weight, t!("registrar-weight-missing-taken", lines = lines(&self.without_weight))),
            (&namesakes, t!("registrar-rows-same-name", lines = lines(&namesakes))),
        ] {
            if !numbers.is_empty() {
                notes.push(note);
            }
        }
        notes.extend(self.unused_columns());
        let mut columns = self.layout.columns.clone();
        let mut shown = Vec::new();
        for (at, column) in columns.iter_mut().enumerate() {
            if column.heading.is_empty() && !self.is_column_filled[at] {
                column.is_kept = false;
                continue;
            }
            if column.heading.is_empty() {
                column.heading = format!("Column {}", at + 1);
            }
            shown.push(column.clone());
        }
        MemberList {
            understood: Understood { format: format_of(origin, self.layout.sheet.separator()), columns: shown, notes },
            people: self.people,
            refused: self.refused,
            columns,
        }
    }

    /// Refuses rows that repeat a person with the same id, or with none. Returns the lines of those who only share a name.
    fn refuse_repeated(&mut self) -> Vec<u64> {
        let (mut seen, mut by_name) = (RepeatedPeople::default(), HashMap::<_, HashMap<_, _>>::new());
        self.people.retain(|person| {
            let (line, (name, details)) = (person.line, person.identity());
            let repeated = seen.add(line, [Some((name.clone(), details, person.id.clone()))]);
            by_name.entry(name).or_default().entry(details).or_insert(line);
            let reason = repeated.map(|(first, _)| RowFault::RepeatedPerson(first));
            self.refused.extend(reason.map(|reason| RefusedRow { line, reason }));
            repeated.is_none()
        });
        let shared = by_name.into_values().filter(|lines| lines.len() > 1);
        let mut namesakes: Vec<_> = shared.flat_map(HashMap::into_values).collect();
        namesakes.sort_unstable();
        namesakes
    }

    /// Points out columns that the user may expect to be used.
    fn unused_columns(&self) -> Vec<Text> {
        let columns = &self.layout.columns;
        let lacks = |meaning| columns.iter().all(|column| column.meaning != meaning);
        let first = self.people.first().into_iter();
        let others = columns.iter().zip(first.flat_map(ListedPerson::cells));
        let others = others.filter(|(column, _)| column.meaning == Meaning::Other);
        let notes = others.filter_map(|(ListColumn { heading, kind, .. }, cell)| {
            if lacks(Meaning::Weight) && *kind == Some(HeadingKind::Shares) {
                return Some(t!("registrar-everybody-gets-one", heading));
            }
            (lacks(Meaning::Mail) && address(cell).is_some()).then(|| t!("registrar-addresses-under-not", heading))
        });
        notes.collect()
    }
}

/// Says the same as [`FileOrigin::remarks`], in any language.
fn notes_on(origin: &FileOrigin) -> Vec<Text> {
    match origin {
        FileOrigin::Text { .. } => Vec::new(),
        FileOrigin::Workbook(sheet) => {
            let later = sheet.later_sheets.iter().map(|name| t!("registrar-sheet-name", name));
            let later = Text::series(later);
            let unread = (!later.is_empty()).then(|| t!("registrar-only-sheet-read-not", name = sheet.name, later));
            let hidden = sheet.has_hidden_rows.then(|| t!("registrar-workbook-hidden-filtered"));
            unread.into_iter().chain(hidden).collect()
        }
    }
}

fn format_of(origin: &FileOrigin, separator: Option<char>) -> Text {
    let encoding = match origin {
        FileOrigin::Workbook(sheet) => {
            return t!("registrar-format-workbook", name = quoted(&sheet.name));
        }
        FileOrigin::Text { encoding } => encoding,
    };
    match separator {
        None => t!("registrar-format-names", encoding),
        Some(',') => t!("registrar-format-commas", encoding),
        Some(';') => t!("registrar-format-semicolons", encoding),
        Some('\t') => t!("registrar-format-tabs", encoding),
        Some(other) => {
            let sign = format!("{other:?}");
            t!("registrar-format-other", sign, encoding)
        }
    }
}
