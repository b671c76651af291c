//! Mail addresses that people have typed.

use std::fmt;
use std::str::FromStr;

use aegis_language::{Text, ToText, t};
use serde::{Deserialize, Serialize};

/// The longest address, and the longest part before its `@` (RFC 5321).
const BYTES_MAX: (usize, usize) = (254, 64);
/// The longest part of a domain between two dots (RFC 1035).
const LABEL_BYTES_MAX: usize = 63;

/// An ordinary address on the internet. It has no display name, comment, quotes or route (`%` and `!`), since they could
/// carry a text or spell the same mailbox in many ways.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct MailAddress {
    local: String,
    domain: String,
}

#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.to_text())]
pub struct InvalidMailAddress;

impl ToText for InvalidMailAddress {
    fn to_text(&self) -> Text {
        t!("registrar-not-mail-address")
    }
}

fn is_word(text: &str, marks: &[u8]) -> bool {
    let is_allowed = |byte: u8| byte.is_ascii_alphanumeric() || marks.contains(&byte);
    !text.is_empty() && text.bytes().all(is_allowed)
}

fn is_domain(domain: &str) -> bool {
    let is_label =
        |label: &str| is_word(label, b"-") && label.len() <= LABEL_BYTES_MAX && label.trim_matches('-') == label;
    let has_top_level =
        domain.rsplit_once('.').is_some_and(|(_, top)| top.starts_with(|char: char| char.is_ascii_alphabetic()));
    has_top_level && domain.split('.').all(is_label)
}

impl FromStr for MailAddress {
    type Err = InvalidMailAddress;

    fn from_str(text: &str) -> Result<Self, InvalidMailAddress> {
        let text = text.trim();
        let (local, domain) = text.split_once('@').ok_or(InvalidMailAddress)?;
        let is_valid = text.len() <= BYTES_MAX.0
            && local.len() <= BYTES_MAX.1
            && !local.starts_with(['+', '-'])
            && local.split('.').all(|word| is_word(word, b"&'+-_"))
            && !local.contains(".+")
            && is_domain(domain);
        let address = Self { local: local.to_owned(), domain: domain.to_ascii_lowercase() };
        is_valid.then_some(address).ok_or(InvalidMailAddress)
    }
}

impl MailAddress {
    /// The address without a suffix like `+votes`, in which anybody can put words.
    pub fn without_suffix(&self) -> Self {
        let local = self.local.split('+').next().unwrap_or_default();
        Self { local: local.to_owned(), domain: self.domain.clone() }
    }

    /// A text that is the same for all usual spellings of a mailbox.
    pub(crate) fn mailbox(&self) -> String {
        let local = self.without_suffix().local.to_ascii_lowercase();
        match self.domain.as_str() {
            "gmail.com" | "googlemail.com" => format!("{}@gmail.com", local.replace('.', "")),
            domain => format!("{local}@{domain}"),
        }
    }
}

impl fmt::Display for MailAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}@{}", self.local, self.domain)
    }
}

impl TryFrom<String> for MailAddress {
    type Error = InvalidMailAddress;

    fn try_from(text: String) -> Result<Self, InvalidMailAddress> {
        text.parse()
    }
}

impl From<MailAddress> for String {
    fn from(address: MailAddress) -> Self {
        address.to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_spellings_of_an_address_name_one_mailbox() {
        for (text, mailbox) in [
            (" Ann@Example.ORG\n", "ann@example.org"),
            ("ann+1+2@example.org", "ann@example.org"),
            ("a.o'neil@xn--bcher-kva.de", "a.o'neil@xn--bcher-kva.de"),
            ("A.n.n+x@googlemail.com", "ann@gmail.com"),
        ] {
            assert_eq!(text.parse::<MailAddress>().unwrap().mailbox(), mailbox);
        }
    }

    #[test]
    fn an_address_carries_nothing_else() {
        for text in [
            "",
            "ann",
            "ann@localhost",
            "ann@example.org.",
            "ann@-example.org",
            "ann@192.0.2.1",
            "ann@[192.0.2.1]",
            "Buy now <ann@example.org>",
            "\"ann\"@example.org",
            "ann(buy)@example.org",
            "ann%example.net@example.org",
            "ann@example.org,bob@example.org",
            "ann@example.org\r\nBcc: bob@example.org",
            "=?utf-8?q?a?=@example.org",
            "+ann@example.org",
            "ann.+x@example.org",
            "änn@example.org",
            &format!("{}@example.org", "a".repeat(65)),
        ] {
            assert_eq!(text.parse::<MailAddress>(), Err(InvalidMailAddress), "{text}");
        }
    }
}
