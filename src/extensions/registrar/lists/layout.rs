//! Finds the headings of a list below its titles, or the column with the names if there are no headings.

use aegis_spreadsheets::{ColumnHeading, DecodedFile, FileOrigin, HeadingKind, Sheet, SheetRow, name_columns, words};

use super::columns::{self, ListColumn, Meaning};
use super::error::{COLUMNS_MAX, UnreadableList};
use super::text::{address, cleaned, is_data};

/// The headings must be among this many rows that are not blank.
const HEAD_ROWS: usize = 30;
/// The most rows of titles above a list with a single column. Further down, a heading is more likely a rare name.
pub(super) const SHORT_TITLE_ROWS: usize = 3;
/// Longer headings are cut off.
const HEADING_CHARS_MAX: usize = 200;

/// The arrangement of a list in its file.
pub(super) struct ListLayout<'t> {
    pub(super) sheet: Sheet<'t>,
    pub(super) columns: Vec<ListColumn>,
    /// The columns that have a meaning.
    pub(super) used: Vec<ListColumn>,
    /// The first rows that are not blank, including titles and headings.
    pub(super) head: Vec<SheetRow>,
    /// The positions of the headings in `head`. The range is empty if there are none.
    pub(super) heading_rows: std::ops::Range<usize>,
}

/// One or two rows that may be the headings.
struct HeadingRows {
    rows: std::ops::Range<usize>,
    headings: Vec<ColumnHeading>,
}

impl<'t> ListLayout<'t> {
    pub(super) fn find(file: &'t DecodedFile) -> Result<Self, UnreadableList> {
        let mut sheet = file.sheet();
        let mut head = first_rows(sheet)?;
        let mut found = best_headings(&head);
        let has_one_column = match &found {
            Some(found) => found.headings.len() == 1,
            None => has_commas_within_names(file.text(), sheet, &head),
        };
        if let Some(undivided) = sheet.undivided().filter(|_| has_one_column) {
            (sheet, head) = (undivided, first_rows(undivided)?);
            found = best_headings(&head);
        }
        let workbook = match file.origin() {
            FileOrigin::Workbook(workbook) => Some(workbook),
            FileOrigin::Text { .. } => None,
        };
        let HeadingRows { rows, mut headings } = match (found, workbook) {
            (Some(found), _) => found,
            // The first of several sheets may hold only instructions.
            (None, Some(workbook)) if !workbook.later_sheets.is_empty() => {
                let sheet = workbook.name.clone();
                return Err(UnreadableList::SheetWithoutHeadings { sheet });
            }
            (None, _) => by_content(&head)?,
        };
        // A workbook does not store empty headings, and no separator in a text can shift its cells.
        if let Some(workbook) = workbook {
            headings.resize(workbook.columns.min(COLUMNS_MAX), ColumnHeading::default());
        }
        prefer_filled(&mut headings, &head[rows.end..]);
        let columns = columns::of(&headings, head[rows.start].line())?;
        let used = columns.iter().filter(|it| it.meaning != Meaning::Other);
        Ok(Self { sheet, used: used.cloned().collect(), columns, head, heading_rows: rows })
    }

    pub(super) fn headings(&self) -> &[SheetRow] {
        &self.head[self.heading_rows.clone()]
    }
}

/// An anonymous form leaves its own columns for the name and the address unused, and asks for them in others.
fn prefer_filled(headings: &mut [ColumnHeading], rows: &[SheetRow]) {
    let mut filled = headings.to_vec();
    for (at, heading) in filled.iter_mut().enumerate() {
        let mut cells = rows.iter().map(|row| row.cell(at));
        heading.kind = heading.kind.filter(|kind| match kind {
            HeadingKind::Mail => cells.any(|cell| cell.contains('@')),
            HeadingKind::Person => false,
            _ => cells.any(|cell| !cell.is_empty()),
        });
    }
    let has_names = name_columns(&filled).is_some();
    let has_mail = filled.iter().any(|it| it.kind == Some(HeadingKind::Mail));
    for (heading, filled) in headings.iter_mut().zip(filled) {
        if heading.kind.is_some_and(|it| (has_names && it.is_name()) || (has_mail && it == HeadingKind::Mail)) {
            heading.kind = filled.kind;
        }
    }
}

/// Empty cells at the end do not count, since Excel saves thousands of them for a row with a colour.
pub(super) fn check_width(row: &SheetRow) -> Result<(), UnreadableList> {
    if row.filled_width() <= COLUMNS_MAX { Ok(()) } else { Err(UnreadableList::TooManyColumns { line: row.line() }) }
}

fn first_rows(sheet: Sheet<'_>) -> Result<Vec<SheetRow>, UnreadableList> {
    let (mut rows, mut head) = (sheet.rows(), Vec::new());
    while head.len() < HEAD_ROWS
        && let Some(row) = rows.next_row()?
    {
        if row.is_blank() {
            continue;
        }
        check_width(row)?;
        head.push(row.shortened(COLUMNS_MAX));
    }
    if head.is_empty() { Err(UnreadableList::Empty) } else { Ok(head) }
}

/// Returns the rows with a heading of names, and with the most known headings. Of equally good ones it takes the first, and
/// two rows before one.
fn best_headings(head: &[SheetRow]) -> Option<HeadingRows> {
    let rows: Vec<_> = head.iter().map(headings_in).collect();
    let mut candidates = Vec::new();
    for (at, upper) in rows.iter().enumerate() {
        let next = head.get(at + 1);
        if let Some(lower) = rows.get(at + 1)
            && !head[at..=at + 1].iter().any(has_address)
            && let Some(headings) = merged(upper, lower)
        {
            let rows = at..at + 2;
            candidates.push(HeadingRows { rows, headings });
        }
        let is_alone = head[at].filled() == 1;
        let is_title = is_alone && score(upper) == 1 && next.is_some_and(|next| next.cells().skip(1).any(is_data));
        let is_person = has_address(&head[at]) || (is_alone && at > SHORT_TITLE_ROWS);
        if !is_person && !is_title {
            let (rows, headings) = (at..at + 1, upper.clone());
            candidates.push(HeadingRows { rows, headings });
        }
    }
    candidates.retain(|candidate| score(&candidate.headings) > 0);
    let candidates = candidates.into_iter().rev();
    candidates.max_by_key(|HeadingRows { headings, .. }| {
        let mut kinds = headings.iter().filter_map(|heading| heading.kind);
        let has_names = kinds.any(|kind| kind.is_name() && kind != HeadingKind::Person);
        (has_names, score(headings))
    })
}

fn headings_in(row: &SheetRow) -> Vec<ColumnHeading> {
    let headings = row.cells().map(|cell| {
        let start = cell.chars().take(HEADING_CHARS_MAX).map(|char| if char.is_control() { ' ' } else { char });
        let text = cleaned(&start.collect::<String>());
        let kind = HeadingKind::of(&text);
        ColumnHeading { text, kind }
    });
    let mut headings: Vec<_> = headings.collect();
    // "First" and "Last" are only names if both occur.
    let called = |word: &str| headings.iter().position(|it| words(&it.text) == [word]);
    if let (Some(first), Some(last)) = (called("first"), called("last")) {
        headings[first].kind = Some(HeadingKind::FirstName);
        headings[last].kind = Some(HeadingKind::LastName);
    }
    headings
}

/// Measures how much a row looks like headings.
fn score(headings: &[ColumnHeading]) -> usize {
    let filled = headings.iter().filter(|heading| !heading.text.is_empty());
    let points = filled.enumerate().map(|(at, heading)| match heading.kind {
        // After a name, "Member" is more likely a role.
        Some(HeadingKind::Person) => usize::from(at == 0),
        None | Some(HeadingKind::Shares | HeadingKind::Link | HeadingKind::Account | HeadingKind::Token) => 0,
        Some(kind) if kind.is_name() => 3,
        Some(_) => 2,
    });
    points.sum()
}

/// Combines two rows of headings, such as `Name,,Mail` above `First,Last,`. Returns `None` if one of them is a title or a
/// person.
fn merged(upper: &[ColumnHeading], lower: &[ColumnHeading]) -> Option<Vec<ColumnHeading>> {
    let is_number = |heading: &ColumnHeading| heading.text.parse::<u64>().is_ok();
    if score(upper) < 2 || lower.iter().any(is_number) {
        return None;
    }
    let (none, mut adds_kind) = (ColumnHeading::default(), false);
    let mut headings = Vec::new();
    for at in 0..upper.len().max(lower.len()) {
        let (above, below) = (upper.get(at).unwrap_or(&none), lower.get(at).unwrap_or(&none));
        if below.text.is_empty() {
            headings.push(above.clone());
            continue;
        }
        let joined = format!("{} {}", above.text, below.text);
        // "First" above "name" is one heading, but "Name" above "Vorname" is the title of several columns.
        let can_join = !above.text.is_empty()
            && !above.text.contains(['(', '（'])
            && below.kind.is_none_or(|it| it == HeadingKind::Name);
        let joined_kind = HeadingKind::of(&joined).filter(|_| can_join);
        let is_remark = below.text.starts_with(['(', '[']);
        let kind = joined_kind.or(below.kind);
        if kind.is_none() && !is_remark && above.kind.is_some_and(HeadingKind::is_name) {
            return None;
        }
        adds_kind |= kind.is_some_and(|kind| !matches!(kind, HeadingKind::Person | HeadingKind::Account));
        let text = match joined_kind {
            Some(_) => joined,
            None => below.text.clone(),
        };
        let kind = kind.or(above.kind.filter(|_| is_remark));
        headings.push(ColumnHeading { text, kind });
    }
    adds_kind.then_some(headings)
}

fn has_address(row: &SheetRow) -> bool {
    row.cells().any(|cell| address(cell).is_some())
}

/// Whether a list without headings has a name on each line, although some have a comma like `Lee, Ann`: either most lines
/// have none, or a space follows each, which programs do not write after a separator.
fn has_commas_within_names(text: &str, sheet: Sheet<'_>, head: &[SheetRow]) -> bool {
    let lines = text.lines().filter(|line| !line.trim().is_empty());
    let mut after_commas = lines.take(HEAD_ROWS).flat_map(|line| line.split(',').skip(1));
    let later_cells = || head.iter().flat_map(|row| row.cells().skip(1));
    let are_rare = 2 * head.iter().filter(|row| row.width() > 1).count() <= head.len()
        && !later_cells().any(|cell| cell.contains('@'));
    let are_spaced = after_commas.all(|rest| rest.starts_with(' ')) && !later_cells().any(is_data);
    sheet.separator() == Some(',') && (are_rare || are_spaced)
}

/// Finds the names and the mail addresses of a list without headings. The names must come first.
fn by_content(head: &[SheetRow]) -> Result<HeadingRows, UnreadableList> {
    let width = head.iter().map(SheetRow::width).max().unwrap_or_default();
    let cells = |at| head.iter().map(move |row| row.cell(at));
    let filled = |at| cells(at).filter(|cell| !cell.is_empty());
    let mostly = |at, holds: fn(&str) -> bool| 2 * filled(at).filter(|cell| holds(cell)).count() > filled(at).count();
    let mut used = (0..width).filter(|at| filled(*at).next().is_some());
    let name = used.next().ok_or(UnreadableList::Empty)?;
    let others: Vec<_> = used.collect();
    // A first row of headings in an unknown language has words where all others have data.
    let has_other_headings = others.iter().any(|at| {
        let mut below = cells(*at).skip(1).filter(|cell| !cell.is_empty());
        let top = head[0].cell(*at);
        let is_odd = !top.is_empty() || head[0].width() == 1;
        is_odd && !is_data(top) && below.clone().next().is_some() && below.all(is_data)
    });
    let are_names = mostly(name, |cell| cell.contains(char::is_alphabetic) && !cell.contains('@'));
    // Beside a single word, another word may be the rest of the name.
    let are_whole = mostly(name, |cell| cell.contains(' ')) || others.iter().all(|at| mostly(*at, is_data));
    if !others.is_empty() && (has_other_headings || !are_names || !are_whole) {
        let line = head[0].line();
        return Err(UnreadableList::NoNameColumn { line });
    }
    let mut headings = vec![ColumnHeading::default(); width];
    headings[name].kind = Some(HeadingKind::FullName);
    let is_mail = |at: &&usize| mostly(**at, |cell| address(cell).is_some());
    if let Some(mail) = others.iter().find(is_mail) {
        headings[*mail].kind = Some(HeadingKind::Mail);
    }
    let rows = 0..0;
    Ok(HeadingRows { rows, headings })
}
