//! Quotes untrusted text in error messages.

use std::fmt;

/// Maximum length of a quoted text in characters.
const CHARS_MAX: usize = 64;

/// Returns the first [`CHARS_MAX`] characters of a text.
pub(crate) fn shortened(text: &str) -> String {
    text.chars().take(CHARS_MAX).collect()
}

/// Puts a text in quotes and escapes everything except printable ASCII.
///
/// `{:?}` cannot be used here, because its output depends on the Unicode tables of the standard library. Replicas that
/// were built with different compilers could then produce different errors.
pub(crate) struct Quoted<'a>(pub(crate) &'a str);

impl fmt::Display for Quoted<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("\"")?;
        for char in self.0.chars() {
            match char {
                '"' | '\\' => write!(f, "\\{char}")?,
                ' '..='~' => write!(f, "{char}")?,
                char => write!(f, "\\u{{{:x}}}", u32::from(char))?,
            }
        }
        f.write_str("\"")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quotes_are_plain_ascii() {
        let quoted = |text| Quoted(text).to_string();
        assert_eq!(quoted("x5t#S256 'a'"), r#""x5t#S256 'a'""#);
        assert_eq!(quoted("\"\\"), r#""\"\\""#);
        assert_eq!(quoted("\n\u{7f}é\u{1f600}"), r#""\u{a}\u{7f}\u{e9}\u{1f600}""#);
        assert_eq!(shortened(&"é".repeat(100)), "é".repeat(64));
    }
}
