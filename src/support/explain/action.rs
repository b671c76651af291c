//! Writes an action so that no other action looks the same, in terminals and on pages.
//!
//! A text has quotes if it could be taken for a number, a list or a further field. A text of several lines is a block.
//! The marks of blocks, wraps and escapes are escaped wherever a text has them.

use aegis_answers::plain;
use aegis_crypto::Digest;
use aegis_crypto::json::digits;
use aegis_files::text::is_invisible;
use aegis_language::{Text, t};
use serde::de::IgnoredAny;
use serde_json::{Map, Value};
use unicode_normalization::is_nfc;
use unicode_width::UnicodeWidthChar as _;

/// The longest line, in columns. It fits into a terminal of 80 columns.
pub(crate) const WIDTH: usize = 78;
/// The narrowest column for a value, even if its line then exceeds `WIDTH`.
pub(crate) const VALUE_WIDTH_MIN: usize = 20;
/// The widest name that values are aligned to.
const NAME_WIDTH_MAX: usize = 16;
const MARKS: [char; 6] = ['│', '└', '↩', '⇥', '⟨', char::REPLACEMENT_CHARACTER];

type Label = fn() -> Text;

/// The fields of a command that `aegis gate` describes, most important first, each with its label.
const COMMAND: [(&str, Label); 12] = [
    ("program", || t!("command-program")),
    ("arguments", || t!("command-arguments")),
    ("folder", || t!("command-folder")),
    ("machine", || t!("command-machine")),
    ("user", || t!("command-user")),
    ("private_copy", || t!("command-private-copy")),
    ("standard_input", || t!("command-standard-input")),
    ("not_fixed", || t!("command-not-fixed")),
    ("files", || t!("command-files")),
    ("found_at", || t!("command-found-at")),
    ("secret_environment", || t!("command-secret-environment")),
    ("environment", || t!("command-environment")),
];
/// The fields of a command that are written as for a shell.
const WORD_LISTS: [&str; 3] = ["arguments", "not_fixed", "secret_environment"];

pub struct ShownField {
    /// Its name in a command of `aegis gate`. `None` for all other fields.
    pub known_as: Option<&'static str>,
    pub name: Text,
    pub value: ShownValue,
}

pub enum ShownValue {
    Beside(String),
    Below(Vec<String>),
}

/// Parses an object, and keeps the digits of its numbers for this module.
/// Fails if the text is no JSON object.
pub fn parse_fields(json: &str) -> serde_json::Result<Map<String, Value>> {
    serde_json::from_str(&digits::wrap(json, digits::is_rewritten))
}

fn text_of(value: &Value) -> Option<&str> {
    value.as_str().filter(|_| digits::wrapped_number(value).is_none())
}

fn shell_words<'v>(items: impl IntoIterator<Item = &'v Value>) -> Option<String> {
    let words = items.into_iter().map(|it| text_of(it).map(|_| escaped(&word(it))));
    Some(words.collect::<Option<Vec<_>>>()?.join(" "))
}

/// Writes the program and its arguments as for a shell. Returns `None` if the action is not a command.
pub fn command_line(action: &Map<String, Value>) -> Option<String> {
    shell_words([action.get("program")?].into_iter().chain(action.get("arguments")?.as_array()?))
}

pub fn shown_fields(action: &Map<String, Value>) -> Vec<ShownField> {
    let is_command = command_line(action).is_some();
    let known = COMMAND.iter().filter(|_| is_command).filter_map(|(name, label)| {
        let value = match action.get(*name)? {
            Value::Array(items) if items.is_empty() => ShownValue::Beside("[]".to_owned()),
            list if WORD_LISTS.contains(name) => ShownValue::Beside(shell_words(list.as_array()?)?),
            value => shown(value),
        };
        Some(ShownField { known_as: Some(name), name: label(), value })
    });
    let mut fields = Vec::from_iter(known);
    let known = Vec::from_iter(fields.iter().filter_map(|it| it.known_as));
    for (name, value) in action.iter().filter(|(name, _)| !known.contains(&name.as_str())) {
        // Without quotes, a name could be taken for a label.
        let name = Text::verbatim(if is_command { quoted(name) } else { named(name) });
        fields.push(ShownField { known_as: None, name, value: shown(value) });
    }
    fields
}

fn shown(value: &Value) -> ShownValue {
    if let Some(line) = scalar(value, |text| !text.contains("  ") && text.trim() == text) {
        return ShownValue::Beside(line);
    }
    ShownValue::Below(match value {
        Value::Object(fields) => {
            // This variable is the longest and least important one.
            let (last, first): (Vec<_>, Vec<_>) = fields.iter().partition(|(name, _)| *name == "PATH");
            rows(first.into_iter().chain(last).map(|(name, it)| (named(name), shown(it))).collect())
        }
        Value::Array(items) => {
            let words = items.iter().map(|it| scalar(it, |text| !text.contains([' ', ',', ']'])));
            if let Some(words) = words.collect::<Option<Vec<_>>>() {
                return ShownValue::Beside(format!("[{}]", words.join(", ")));
            }
            rows((1_u32..).zip(items).map(|(number, it)| (format!("[{number}]"), shown(it))).collect())
        }
        text => {
            let lines = text.as_str().unwrap_or_default().split('\n');
            lines.map(|line| format!("│ {}", escaped(line)).trim_end().to_owned()).chain(["└".to_owned()]).collect()
        }
    })
}

/// Returns `None` if the value has parts, or several lines.
fn scalar(value: &Value, can_be_bare: fn(&str) -> bool) -> Option<String> {
    let Some(text) = text_of(value) else {
        let has_parts = value.get(0).is_some() || value.as_object().is_some_and(|it| !it.is_empty());
        return (!has_parts).then(|| digits::unwrap(&value.to_string()));
    };
    let is_like_json =
        text.is_empty() || text.starts_with(['"', '[', '{']) || serde_json::from_str::<IgnoredAny>(text).is_ok();
    let is_bare = can_be_bare(text) && !is_like_json;
    (!text.contains('\n')).then(|| if is_bare { escaped(text) } else { quoted(text) })
}

fn quoted(text: &str) -> String {
    escaped(&format!("\"{}\"", text.replace('\\', r"\\").replace('"', "\\\"")))
}

/// Writes the code of each character that cannot be seen, or that can be taken for another one.
fn escaped(text: &str) -> String {
    let (mut shown, is_composed) = (String::new(), is_nfc(text));
    let before_spaces = text.trim_end_matches(' ');
    for word in before_spaces.split_inclusive(|it: char| !it.is_alphabetic()) {
        let has_latin = word.contains(|it: char| it.is_ascii_alphabetic());
        for char in word.chars() {
            let is_blank =
                char.is_whitespace() || is_invisible(char) || matches!(char, '\u{2800}' | '\u{fff9}'..='\u{fffc}');
            let is_greek_or_cyrillic = matches!(char, '\u{370}'..='\u{52f}');
            let takes_marks = |it: char| !it.is_ascii() && (it.is_alphabetic() || it.width() == Some(0));
            let misleads = is_blank
                || (char.width() == Some(0) && !shown.ends_with(takes_marks))
                || MARKS.contains(&char)
                || !is_composed
                || (has_latin && is_greek_or_cyrillic);
            match char {
                '\t' => shown.push('⇥'),
                _ if char.is_control() || (!char.is_ascii() && misleads) => {
                    shown += &format!("⟨U+{:04X}⟩", u32::from(char))
                }
                _ => shown.push(char),
            }
        }
    }
    shown + &"⟨space⟩".repeat(text.len() - before_spaces.len())
}

pub(crate) fn name_width<'n>(names: impl Iterator<Item = &'n String>) -> usize {
    names.map(|name| width(name)).filter(|width| *width <= NAME_WIDTH_MAX).max().unwrap_or(0)
}

fn rows(fields: Vec<(String, ShownValue)>) -> Vec<String> {
    let (mut lines, name_width) = (Vec::new(), name_width(fields.iter().map(|(name, _)| name)));
    for (name, value) in fields {
        match value {
            ShownValue::Beside(value) => {
                let space = " ".repeat(name_width.saturating_sub(width(&name)));
                lines.push(format!("{name}{space}  {value}"));
            }
            ShownValue::Below(below) => {
                lines.push(name);
                lines.extend(below.iter().map(|line| format!("  {line}")));
            }
        }
    }
    lines
}

/// Writes indented lines. One that is too long ends with a mark, and goes on with exactly the next character.
pub(crate) fn for_terminal(action: &Map<String, Value>) -> String {
    let fields = shown_fields(action).into_iter().map(|it| (it.name.to_string(), it.value));
    let mut text = String::new();
    for line in rows(fields.collect()) {
        let (mut rest, mut indent) = (line.trim_start(), line.len() - line.trim_start().len() + 2);
        let hanging = indent + 4;
        let has_digest = rest.split_once("  ").is_some_and(|(_, it)| it.trim_start().parse::<Digest>().is_ok());
        while !has_digest && let Some(end) = end_of_line(rest, WIDTH.saturating_sub(indent + 2).max(VALUE_WIDTH_MIN)) {
            let (first, next) = rest.split_at(end + usize::from(rest[end..].starts_with(' ')));
            text += &format!("{:indent$}{first}↩\n", "");
            (rest, indent) = (next, hanging);
        }
        text += &format!("{:indent$}{rest}\n", "");
    }
    text
}

/// Returns a field's name, in quotes if it could be mistaken for a name with a value.
pub fn named(name: &str) -> String {
    let is_plain = |char: char| char.is_alphanumeric() || "_-.,/:@+~%=".contains(char);
    if !name.is_empty() && name.chars().all(is_plain) { escaped(name) } else { quoted(name) }
}

/// Quotes an item of a list as for a shell. This shows where each item begins and ends.
pub fn word(item: &Value) -> String {
    let Value::String(item) = item else {
        return item.to_string();
    };
    let is_plain = |char: char| char.is_alphanumeric() || "_-.,/:@+%=".contains(char);
    if !item.is_empty() && item.chars().all(is_plain) {
        return item.clone();
    }
    if *item == plain(item) {
        return format!("'{}'", item.replace('\'', r"'\''"));
    }
    let escaped = item.chars().map(|char| match char {
        '\n' => r"\n".to_owned(),
        '\t' => r"\t".to_owned(),
        '\\' | '\'' => format!(r"\{char}"),
        char if plain(&char.to_string()) != char.to_string() => {
            format!(r"\u{:04x}", u32::from(char))
        }
        char => char.to_string(),
    });
    format!("$'{}'", escaped.collect::<String>())
}

pub(crate) fn width(text: &str) -> usize {
    text.chars().filter_map(char::width).sum()
}

/// Returns where to break a line that is wider than `room`: at the last space that fits, if there is one.
pub(crate) fn end_of_line(line: &str, room: usize) -> Option<usize> {
    let mut used = 0;
    let overflows = |(_, char): &(usize, char)| {
        used += char.width().unwrap_or(0);
        used > room
    };
    let (end, _) = line.char_indices().find(overflows)?;
    let space = line.get(..end)?.rfind(' ').filter(|space| *space > 0);
    Some(space.unwrap_or(end))
}

#[cfg(test)]
mod tests {
    use std::collections::HashMap;

    use aegis_testkit::actions::similar_actions;

    use super::*;

    /// Simulates a terminal, which wraps lines without a mark and hides trailing spaces.
    fn on_screen(text: &str, columns: usize) -> String {
        let mut screen = String::new();
        for line in text.lines() {
            let seen = Vec::from_iter(line.chars().filter(|it| it.width() > Some(0)));
            for row in seen.chunks(columns) {
                screen = screen + String::from_iter(row).trim_end() + "\n";
            }
        }
        screen
    }

    #[test]
    fn different_actions_never_look_the_same_at_any_width() {
        let actions = similar_actions(4_000);
        let texts = Vec::from_iter(actions.iter().map(|it| for_terminal(&parse_fields(it).unwrap())));
        for columns in 4..=WIDTH + 2 {
            let mut screens = HashMap::new();
            for (action, text) in actions.iter().zip(&texts) {
                assert_eq!(screens.insert(on_screen(text, columns), action), None, "{action} in {columns} columns");
            }
        }
    }

    #[test]
    fn a_file_has_its_lines_and_a_wrap_keeps_its_space() {
        let path = "x".repeat(60);
        let action =
            serde_json::json!({"cmd": format!("rm -rf {path} /home"), "file": "if x:\n\tpаy() \n", "n": ["1", 1]});
        assert_eq!(
            for_terminal(action.as_object().unwrap()),
            format!(
                "  cmd   rm -rf {path} ↩\n      /home\n  file\n    │ if x:\n    │ ⇥p⟨U+0430⟩y()⟨space⟩\n    │\n    └\n  n     [\"1\", 1]\n"
            )
        );
    }
}
