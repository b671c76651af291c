//! Turns short texts into sentences.

use aegis_language::{Text, ToText, t};

/// Names and values. A value can contain a requester's text, but no control characters.
pub type Facts = Vec<(Text, Text)>;

/// Formats an error message as a sentence, with a capital letter and a full stop.
pub fn sentence(text: &str) -> String {
    let text = capitalised(text);
    if text.ends_with(['.', '!', '?']) { text } else { format!("{text}.") }
}

/// Begins a text with a capital letter.
pub fn capitalised(text: &str) -> String {
    let mut chars = text.chars();
    let first = chars.next().into_iter().flat_map(char::to_uppercase);
    first.chain(chars).collect()
}

/// What stands between names in a list: a comma, or a semicolon if a name has a comma of its own.
pub fn separator<T: AsRef<str>>(names: &[T]) -> &'static str {
    if names.iter().any(|name| name.as_ref().contains(',')) { "; " } else { ", " }
}

/// Joins names, like `ann, ben and cem`. If there are several and one has a comma, all are put in quotes.
pub fn name_list<T: ToText>(names: &[T]) -> Text {
    let names = Vec::from_iter(names.iter().map(T::to_text));
    let needs_quotes = names.len() > 1 && has_comma(&names);
    Text::list(names.into_iter().map(|name| if needs_quotes { t!("language-quoted", name) } else { name }))
}

/// Joins names with the [`separator`] that they need.
pub fn name_series(names: &[Text]) -> Text {
    if has_comma(names) { Text::joined(names, "; ") } else { Text::series(names) }
}

fn has_comma(names: &[Text]) -> bool {
    names.iter().any(|name| name.to_string().contains(','))
}

/// Like [`name_list`], in English.
pub fn joined<T: AsRef<str>>(names: &[T]) -> String {
    name_list(&Vec::from_iter(names.iter().map(T::as_ref))).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_names_in_a_list_can_be_told_apart() {
        assert_eq!(joined(&["ann"]), "ann");
        assert_eq!(joined(&["ann", "ben", "cem"]), "ann, ben and cem");
        assert_eq!(joined(&["Arm, Ada"]), "Arm, Ada");
        assert_eq!(joined(&["Arm, Ada", "Bo"]), "“Arm, Ada” and “Bo”");
    }
}
