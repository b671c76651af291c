//! Finds the links in texts of users, and shortens texts.

/// The length to which notices and lists shorten a text, in characters.
const SHORT_CHARS_MAX: usize = 400;

pub(super) fn shortened(text: &str) -> String {
    match text.char_indices().nth(SHORT_CHARS_MAX) {
        Some((end, _)) => format!("{} …", &text[..end]),
        None => text.to_owned(),
    }
}

/// Chinese and Japanese have no spaces around their punctuation.
pub(super) fn separates_words(char: char) -> bool {
    char.is_whitespace() || "，。、：；！？（）「」".contains(char)
}

/// A part of a text. A part with an address is a link.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct TextPart {
    pub(super) text: String,
    pub(super) address: Option<String>,
}

/// Finds the links in a text: web addresses, and ids of proposals like `prop_17`. The parts together are the whole text.
pub(super) fn with_links(text: &str) -> Vec<TextPart> {
    let mut parts: Vec<TextPart> = Vec::new();
    for word in text.split_inclusive(separates_words) {
        let bare = word.trim_end_matches(separates_words);
        let start = bare.trim_start_matches(['(', '<', '"', '\'']);
        // Addresses cannot contain these characters.
        let start = start.split(['"', '<', '>']).next().unwrap_or_default();
        let start = without_punctuation(start);
        let address = address_of(start);
        let mut put = |text: &str, address: Option<String>| match parts.last_mut() {
            _ if text.is_empty() => {}
            Some(last) if last.address.is_none() && address.is_none() => last.text.push_str(text),
            _ => parts.push(TextPart { text: text.to_owned(), address }),
        };
        match address {
            None => put(word, None),
            Some(address) => {
                let (before, rest) = word.split_once(start).unwrap_or((word, ""));
                put(before, None);
                put(start, Some(address));
                put(rest, None);
            }
        }
    }
    parts
}

/// Returns the address to which a word leads, if it is a web address or the id of a proposal.
pub(super) fn address_of(word: &str) -> Option<String> {
    let Some(rest) = word.strip_prefix("https://").or(word.strip_prefix("http://")) else {
        return super::is_proposal(word).then(|| format!("/{word}"));
    };
    // A user name, an escape or a letter that looks like another one would disguise the host.
    let host = rest.split(['/', '?', '#']).next().unwrap_or_default();
    let is_plain = |byte: u8| byte.is_ascii_alphanumeric() || b".-:[]".contains(&byte);
    (!host.is_empty() && host.bytes().all(is_plain)).then(|| word.to_owned())
}

/// Removes the punctuation after a word. A parenthesis stays if it closes one within the word.
fn without_punctuation(word: &str) -> &str {
    let bare = word.trim_end_matches(['.', ',', ';', ':', '!', '?', ')', '\'']);
    let closing = word[bare.len()..].bytes().take_while(|byte| *byte == b')');
    let open = bare.matches('(').count().saturating_sub(bare.matches(')').count());
    &word[..bare.len() + closing.take(open).count()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_are_found_and_the_text_stays_complete() {
        let text = "See prop_9, (https://example.org/a?b=1&c) or\njavascript:alert(1) prop_x \
                    <a href=https://example.org/\"x\"> (prop_7).";
        let parts = with_links(text);
        let whole: String = parts.iter().map(|part| part.text.as_str()).collect();
        assert_eq!(whole, text);
        let links: Vec<_> = parts.iter().filter_map(|part| part.address.as_deref()).collect();
        assert_eq!(links, ["/prop_9", "https://example.org/a?b=1&c", "/prop_7"]);
    }

    #[test]
    fn an_address_with_a_disguised_host_is_no_link() {
        for host in [
            "bank.example@evil.example",
            "evil.example\\.bank.example",
            "evil.example%2f.bank.example",
            "b\u{430}nk.example",
            "evil.example\u{2215}.bank.example",
            "/evil.example",
        ] {
            assert_eq!(address_of(&format!("https://{host}/a")), None, "{host}");
        }
        assert!(address_of("https://ja.example:8443/東京?a=b@c").is_some());
    }
}
