//! Characters that nobody sees. They can hide a message in a text, or change the order in which its words appear.
//!
//! `shownText` in `scripts/shown.js` replaces the same characters.

use aegis_files::text::is_invisible;

const REPLACEMENT: char = char::REPLACEMENT_CHARACTER;
const EMOJI_STYLE: char = '\u{fe0f}';
const JOINER: char = '\u{200d}';
const KEYCAP: char = '\u{20e3}';

/// Replaces control characters and invisible ones with a sign that everybody sees.
pub(crate) fn visible(text: &str) -> String {
    let text = replace_invisible(&text.replace("\r\n", "\n"), Some(REPLACEMENT));
    let is_control = |char: char| {
        (char.is_control() && !matches!(char, '\n' | '\t'))
            || matches!(char, '\u{2028}' | '\u{2029}' | '\u{fff9}'..='\u{fffb}')
    };
    text.replace(is_control, "\u{fffd}")
}

/// Removes the soft hyphens and marks of direction that word processors leave in a text, and keeps their line breaks.
pub(crate) fn cleaned(pasted: &str) -> String {
    let text = replace_invisible(&pasted.replace("\r\n", "\n"), None);
    text.replace(['\u{b}', '\u{2028}', '\u{2029}'], "\n")
}

/// One joiner or variation selector stays after a character outside of ASCII, since emoji and many scripts need that.
fn replace_invisible(text: &str, replacement: Option<char>) -> String {
    let can_be_shaped = |char: char| !char.is_ascii() && !is_invisible(char);
    let mut shown = String::with_capacity(text.len());
    let (mut before, mut last) = (' ', ' ');
    let mut chars = text.chars().peekable();
    while let Some(char) = chars.next() {
        let stays = !is_invisible(char)
            || (is_shaping(char) && can_be_shaped(last))
            || (char == JOINER && last == EMOJI_STYLE && can_be_shaped(before))
            || (char == EMOJI_STYLE && chars.peek() == Some(&KEYCAP));
        shown.extend(if stays { Some(char) } else { replacement });
        (before, last) = (last, char);
    }
    shown
}

const fn is_shaping(char: char) -> bool {
    matches!(char, '\u{180b}'..='\u{180f}' | '\u{200b}'..=JOINER | '\u{fe0e}' | EMOJI_STYLE | '\u{e0100}'..='\u{e010f}')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn characters_that_hide_or_reorder_text_become_visible() {
        for (text, expected) in [
            ("rm \u{202e}sselmrah\r\n\tx\u{1b}", "rm ?sselmrah\n\tx?"),
            // A browser would show `€ 500 1`.
            ("€\u{200f} 1 500", "€? 1 500"),
            // Programs read these tags as `no`.
            ("yes\u{e006e}\u{e006f}", "yes??"),
            ("prod\u{200b}.db", "prod?.db"),
            ("é\u{200c}\u{200d}\u{fe0f}", "é\u{200c}??"),
        ] {
            assert_eq!(visible(text), expected.replace('?', "\u{fffd}"));
        }
    }

    #[test]
    fn scripts_and_emoji_keep_what_they_need() {
        let text = "می\u{200c}خواهم ශ්\u{200d}රී 葛\u{e0100} ❤\u{fe0f}\u{200d}🔥 1\u{fe0f}\u{20e3}";
        assert_eq!(visible(text), text);
        assert_eq!(cleaned(text), text);
    }

    #[test]
    fn a_pasted_text_loses_only_what_nobody_sees() {
        let pasted = "\u{feff}Haus\u{ad}ordnung\u{2028}نعم!\u{200f}\r\n";
        assert_eq!(cleaned(pasted), "Hausordnung\nنعم!\n");
    }
}
