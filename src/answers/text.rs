//! Makes texts that other people have written safe to print on a terminal.

/// Replaces all characters that could control the terminal. Use it for every text from a node or a file.
pub fn plain(text: &str) -> String {
    text.chars().map(|char| if commands(char) { '\u{fffd}' } else { char }).collect()
}

/// Whether a character can move the cursor, end a line, or reverse the direction of the text after it.
fn commands(char: char) -> bool {
    char.is_control() || matches!(char, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn control_characters_are_replaced() {
        assert_eq!(plain("a\x1b[2Jb\r\n"), "a\u{fffd}[2Jb\u{fffd}\u{fffd}");
        // A terminal that obeys U+202E shows `rm harmless`.
        assert_eq!(plain("rm \u{202e}sselmrah"), "rm \u{fffd}sselmrah");
    }
}
