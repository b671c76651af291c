//! Explains the errors of the TOML parser.
//!
//! Text from a web page or a word processor has characters that are invisible, or look like TOML's own. The parser then
//! complains about a line that looks right, so the explanation names the character.

use std::ops::Range;

/// Returns the number of the line with an error, and what is wrong there. It quotes no value, since that may be a secret.
pub(crate) fn explain_toml_error(text: &str, error: &toml::de::Error) -> (Option<usize>, String) {
    let Some(span) = error.span() else {
        return (None, error.message().to_owned());
    };
    let number = line_number(text, &span);
    let line = text.lines().nth(number - 1).unwrap_or_default();
    let reason = match (stray_character(line), error.message(), text.get(span)) {
        (Some(reason), ..) => reason,
        (None, "duplicate key", Some(key)) => {
            format!("duplicate key `{key}`; write each section and key only once")
        }
        (None, _, _) if let Some(word) = misspelt_boolean(line) => format!("write `{word}`"),
        (None, _, _) if lacks_quotes(line) => {
            "the value is neither a number nor true or false; put quotation marks around each text".to_owned()
        }
        (None, message, _) => message.to_owned(),
    };
    (Some(number), reason)
}

/// Returns TOML's word for a truth value that the line spells as other languages do.
fn misspelt_boolean(line: &str) -> Option<bool> {
    let value = line.split_once('=')?.1.split('#').next()?.trim();
    match value.to_lowercase().as_str() {
        _ if value.parse::<bool>().is_ok() => None,
        "true" | "yes" | "on" => Some(true),
        "false" | "no" | "off" => Some(false),
        _ => None,
    }
}

/// Whether a line is invalid, and would be valid with its value in quotation marks.
fn lacks_quotes(line: &str) -> bool {
    let is_valid = |line: &str| toml::de::DeTable::parse(line).is_ok();
    line.split_once('=').is_some_and(|(key, value)| {
        value.contains(char::is_alphanumeric)
            && !value.contains(['"', '\''])
            && !is_valid(line)
            && is_valid(&format!("{key}='{value}'"))
    })
}

pub(crate) fn line_number(text: &str, span: &Range<usize>) -> usize {
    let before = text.get(..span.start).unwrap_or(text);
    before.matches('\n').count() + 1
}

/// Describes the first misleading character of a line that is outside of strings and comments, or was meant to end a string.
fn stray_character(line: &str) -> Option<String> {
    let mut chars = (1..).zip(line.chars());
    let describe = |column: usize, char: char| {
        let (what, advice) = misleading(char)?;
        let code = u32::from(char);
        Some(format!("column {column} has {what} (U+{code:04X}); {advice}"))
    };
    while let Some((column, char)) = chars.next().filter(|(_, char)| *char != '#') {
        if !matches!(char, '"' | '\'') {
            match describe(column, char) {
                None => continue,
                found => return found,
            }
        }
        let (quote, mut curly) = (char, None);
        loop {
            match chars.next() {
                None => return curly,
                Some((_, char)) if char == quote => break,
                Some((_, '\\')) if quote == '"' => drop(chars.next()),
                Some((column, char)) if is_curly_quote(char) => curly = describe(column, char),
                Some(_) => {}
            }
        }
    }
    None
}

const fn is_curly_quote(char: char) -> bool {
    matches!(char, '\u{2018}'..='\u{201f}' | '«' | '»')
}

/// Returns what a misleading character is, and what to do about it.
fn misleading(char: char) -> Option<(&'static str, &'static str)> {
    const PLAIN_SPACE: &str = "replace it with a plain space";
    Some(match char {
        _ if char.is_ascii() => return None,
        '\u{a0}' | '\u{2007}' | '\u{202f}' => ("a no-break space", PLAIN_SPACE),
        _ if char.is_whitespace() => ("a special space", PLAIN_SPACE),
        _ if aegis_files::text::is_invisible(char) => ("an invisible character", "remove it"),
        _ if is_curly_quote(char) => ("a typographic quotation mark", "replace it with \""),
        '\u{2010}'..='\u{2015}' | '\u{2212}' => ("a typographic dash", "replace it with -"),
        '\u{ff01}'..='\u{ff5e}' => ("a full-width character", "replace it with the ASCII one"),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use crate::layers::Layers;

    fn refusal(line: &str) -> String {
        let text = format!("[api]\n{line}\n");
        Layers::parse(&text).unwrap_err().to_string()
    }

    #[test]
    fn the_error_names_a_character_that_is_invisible_or_looks_right() {
        assert_eq!(
            refusal("listen\u{a0}= \"a\""),
            "line 2: column 7 has a no-break space (U+00A0); replace it with a plain space"
        );
        for (line, expected) in [
            ("listen =\u{202f}1", "column 9 has a no-break space (U+202F)"),
            ("\u{3000}listen = 1", "column 1 has a special space"),
            ("listen = \"a\\\"\u{a0}\"\u{a0}", "column 16 has a no-break space"),
            ("[log]\u{200b}", "column 6 has an invisible character"),
            ("\u{feff}[log]", "column 1 has an invisible character"),
            ("listen = “a”", "column 10 has a typographic quotation mark"),
            ("listen = \"a”", "column 12 has a typographic quotation mark"),
            ("listen ＝ 1", "column 8 has a full-width character"),
            ("listen = –1", "column 10 has a typographic dash"),
        ] {
            let refusal = refusal(line);
            assert!(refusal.starts_with(&format!("line 2: {expected}")), "{refusal}");
        }
    }

    #[test]
    fn a_text_without_quotation_marks_is_named() {
        for value in ["127.0.0.1:8003", "localhost", "/var/lib/aegis", "[::1]:8003", "[10.0.0.1, 10.0.0.2]"] {
            let refusal = refusal(&format!("listen = {value}"));
            assert!(refusal.starts_with("line 2: ") && refusal.contains("put quotation marks"), "{refusal}");
        }
    }

    #[test]
    fn a_truth_value_of_another_language_is_named() {
        for (value, word) in [("False", false), ("TRUE # why", true), ("yes", true), ("off", false)] {
            assert_eq!(refusal(&format!("plain_http = {value}")), format!("line 2: write `{word}`"));
        }
    }

    #[test]
    fn a_host_name_in_place_of_an_ip_address_is_named() {
        for line in ["listen = 'localhost:8003'", "events_listen = '0.0.0.0'", "listen = 8003"] {
            let refusal = crate::read_toml::<crate::ApiConfig>(line).unwrap_err().to_string();
            assert!(refusal.contains("listen`: use an IP address and a port, like \"127.0.0.1:8003\""), "{refusal}");
        }
    }

    #[test]
    fn such_characters_are_allowed_in_strings_and_comments() {
        assert!(Layers::parse("name = \"“a”\u{a0}b\" # c\u{a0}d\n").is_ok());
        let refusal = refusal("name = '“a”\u{a0}' b # c\u{a0}d");
        assert!(!refusal.contains("U+"), "{refusal}");
    }
}
