//! Reads text files that people have written.

use std::fmt;
use std::io::Read;
use std::path::Path;

use aegis_crypto::JsonError;
use aegis_files::text;

use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

/// Reads a text of at most `bytes_max` bytes from a file, or from standard input if the path is `-`.
pub(crate) fn read(path: &Path, bytes_max: usize) -> Result<String, Failure> {
    text::decode(&read_bytes(path, bytes_max)?, None)
        .map_err(Failure::context(format!("cannot read {}", name_of(path))))
}

/// Names a file in a message.
pub(crate) fn name_of(path: &Path) -> String {
    if path == Path::new("-") { "standard input".to_owned() } else { path.display().to_string() }
}

/// Reads a file like [`read`], without decoding it.
pub(crate) fn read_bytes(path: &Path, bytes_max: usize) -> Result<Vec<u8>, Failure> {
    let shown = name_of(path);
    let mut bytes = Vec::new();
    // One byte more than allowed is enough to see that the text is too long.
    let read_max = u64::try_from(bytes_max).unwrap_or(u64::MAX).saturating_add(1);
    let (read, found) = if path == Path::new("-") {
        (std::io::stdin().lock().take(read_max).read_to_end(&mut bytes), None)
    } else {
        let opened = std::fs::File::open(path);
        let file = opened.map_err(Failure::context(format!("cannot read {shown}")))?;
        let found = file.metadata().map(|file| file.len()).ok();
        (file.take(read_max).read_to_end(&mut bytes), found)
    };
    read.map_err(Failure::context(format!("cannot read {shown}")))?;
    if bytes.len() > bytes_max {
        let found = found.map_or_else(String::new, |found| format!(" ({found} bytes)"));
        let text = format!("{shown} is too long{found}: at most {bytes_max} bytes are allowed");
        return Err(Failure::say(Exit::Failed, text));
    }
    if bytes.trim_ascii().is_empty() {
        return Err(Failure::say(Exit::Failed, format_args!("{shown} is empty")));
    }
    Ok(bytes)
}

/// Creates the failure for a text that is not the expected JSON, with advice on common mistakes.
pub(crate) fn json_fault(of: impl fmt::Display, text: &str, error: &JsonError) -> Failure {
    let reason = plain(&error.to_string());
    let failure = Failure::say(Exit::Failed, format_args!("{of}: {reason}"));
    match habit(text, error) {
        Some(advice) => failure.advise(advice),
        None => failure,
    }
}

/// Returns advice on common mistakes in JSON, chosen by the characters at the error.
fn habit(text: &str, error: &JsonError) -> Option<&'static str> {
    let (JsonError::Syntax { at, .. } | JsonError::TrailingData { at }) = error else {
        return None;
    };
    let before = text.split('\n').take(at.line.checked_sub(1)?);
    let start = before.map(|line| line.len() + 1).sum::<usize>();
    let (before, rest) = text.split_at_checked(start + at.column.checked_sub(1)?)?;
    Some(match rest.chars().next()? {
        '}' | ']' if before.trim_end().ends_with(',') => "remove the comma before } or ], which JSON does not allow",
        '/' | '#' => "remove the comments, which JSON does not allow",
        '`' => "remove the lines with ```, which are Markdown",
        '\'' | '\u{201c}' | '\u{201d}' | '\u{201e}' | '\u{ab}' | '\u{bb}' => {
            "put names and texts in straight double quotation marks"
        }
        letter if letter.is_alphabetic() => {
            "put names and texts in double quotation marks; only numbers, true, false and null have none"
        }
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn common_mistakes_in_json_are_refused_with_a_suggestion() {
        for (text, expected) in [
            ("{\"a\": 1,\n}", "comma before }"),
            ("{\"a\": [1, 2,],\n \"b\": 3}", "comma before }"),
            ("{\n  // why\n  \"a\": 1}", "comments"),
            ("{\"a\": 1} # done", "comments"),
            ("```json\n{\"a\": 1}\n```", "```"),
            ("{\"a\": 1}\n```\n", "```"),
            ("{'a': 1}", "straight double"),
            ("{\u{201c}a\u{201d}: 1}", "straight double"),
            ("{a: 1}", "in double"),
            ("{\"a\": True}", "true, false and null"),
        ] {
            let error = aegis_crypto::canonicalize(text, 16).unwrap_err();
            let reason = json_fault("x.json", text, &error).to_string();
            assert!(reason.starts_with("x.json: line "), "{reason}");
            assert!(reason.lines().nth(1).unwrap().contains(expected), "{reason}");
        }
    }

    #[test]
    fn an_error_about_a_long_file_names_its_size_and_the_limit() {
        let file = tempfile::NamedTempFile::new().unwrap();
        std::fs::write(file.path(), "x".repeat(70)).unwrap();
        assert_eq!(read(file.path(), 70).unwrap().len(), 70);
        let reason = read(file.path(), 64).unwrap_err().to_string();
        assert!(reason.ends_with("is too long (70 bytes): at most 64 bytes are allowed"), "{reason}");
    }
}
