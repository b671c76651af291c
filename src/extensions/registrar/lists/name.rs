//! Puts a name together from its cells, and recognises texts that are not names.

use aegis_spreadsheets::{HeadingKind, SheetRow};

use super::columns::{ListColumn, Meaning, cells};
use super::error::{NAME_CHARS_MAX, RowFault};
use super::text::{cleaned, quoted};

/// Programs write these instead of a missing value. A formula that refers to an empty cell gives 0. "Null" is a surname.
const PLACEHOLDERS: [&str; 8] = ["n/a", "N/A", "#N/A", "null", "NULL", "tbd", "TBD", "0"];

pub(super) fn name_in(row: &SheetRow, used: &[ListColumn]) -> String {
    if let Some(whole) = cells(row, used, Meaning::Name).next() {
        return cleaned(whole);
    }
    let part = |meaning| cleaned(&parts(row, used, meaning).collect::<Vec<_>>().join(" "));
    let (first, last) = (part(Meaning::FirstName), part(Meaning::LastName));
    // A column "Name" beside a part of the name can also hold the whole name.
    let is_whole = |meaning, text: &str, other: &str| {
        let mut columns = used.iter().filter(|column| column.meaning == meaning);
        columns.any(|column| column.kind == Some(HeadingKind::Name))
            && text != other
            && format!(" {} ", text.replace(',', " ")).contains(&format!(" {other} "))
    };
    let name = if is_whole(Meaning::LastName, &last, &first) {
        last
    } else if is_whole(Meaning::FirstName, &first, &last) {
        first
    } else if first.starts_with(is_east_asian) && last.starts_with(is_east_asian) {
        format!("{last} {first}")
    } else {
        format!("{first} {} {last}", part(Meaning::MiddleName))
    };
    cleaned(&name)
}

/// Whether a list has columns for first and last names, and the row lacks one of them.
pub(super) fn is_partial(row: &SheetRow, used: &[ListColumn]) -> bool {
    let has = |meaning| parts(row, used, meaning).next().is_some();
    has(Meaning::FirstName) != has(Meaning::LastName)
}

fn parts<'r>(row: &'r SheetRow, used: &[ListColumn], meaning: Meaning) -> impl Iterator<Item = &'r str> {
    cells(row, used, meaning).filter(|cell| !is_placeholder(cell))
}

/// Whether a character is Chinese, Japanese or Korean. Names in these scripts begin with the family name.
const fn is_east_asian(char: char) -> bool {
    matches!(char, '\u{3040}'..='\u{9fff}' | '\u{ac00}'..='\u{d7af}' | '\u{f900}'..='\u{faff}' | '\u{20000}'..='\u{3ffff}')
}

pub(super) fn check(name: &str) -> Result<(), RowFault> {
    let has_cells = name.contains([';', '\t', '\n', '|'])
        || (name.contains('@') && name.contains([',', '<', '(', '[']))
        || (name.starts_with('"') && name.matches('"').count() == 1);
    if name.chars().count() > NAME_CHARS_MAX {
        Err(RowFault::LongName)
    } else if has_cells || (is_date(name) && !name.contains(char::is_alphabetic)) {
        Err(RowFault::NotAName(quoted(name)))
    } else if is_garbled(name) {
        Err(RowFault::Garbled(quoted(name)))
    } else if is_placeholder(name) {
        Err(RowFault::NoName)
    } else {
        Ok(())
    }
}

/// Whether a text stands for a missing name: nothing, a dash, or a spreadsheet's error like `#REF!`.
fn is_placeholder(name: &str) -> bool {
    let is_punctuation = |char: char| char.is_ascii_punctuation() || " –—".contains(char);
    name.chars().all(is_punctuation) || (name.starts_with('#') && name.ends_with('!')) || PLACEHOLDERS.contains(&name)
}

/// Whether an earlier program has damaged a name. Excel saves `?` for letters that its encoding lacks, and `Ã¼` for `ü`
/// after it has read UTF-8 as Windows-1252.
fn is_garbled(name: &str) -> bool {
    let is_lost = |char: char| char.is_control() || matches!(char, '?' | '\u{fffd}');
    let mut pairs = name.chars().zip(name.chars().skip(1));
    name.contains(is_lost)
        || pairs.any(|pair| {
            matches!(pair, ('Â'..='Å' | 'Ð' | 'Ñ', '\u{a1}'..='\u{bf}') | ('Ã', 'Ÿ' | '–' | 'œ' | '„' | '‰'))
        })
}

/// Whether a text is a remark, like `# Members`, `Board:` or `Exported 2026-01-02`.
pub(super) fn is_note(text: &str) -> bool {
    text.starts_with(['#', '(', '*']) || text.ends_with(':') || text.contains(": ") || text.split(' ').any(is_date)
}

fn is_date(word: &str) -> bool {
    let parts = word.split(['-', '/', '.']);
    parts.filter(|part| part.parse::<u16>().is_ok()).count() == 3
}
