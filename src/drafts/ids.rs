//! Identifiers. Those of new things are derived from the author and the id of the request, so that a retry names the
//! same thing on every node.

use std::fmt;
use std::str::FromStr;

use aegis_crypto::Hasher;
use aegis_ledger::{AgentId, IdError};
use aegis_words::words;
use serde::{Deserialize, Serialize};

/// Crockford's base 32, which leaves out letters that look like others.
const ALPHABET: &str = "0123456789abcdefghjkmnpqrstvwxyz";
const RANDOM_CHARS: usize = 12;

pub(crate) fn id_error(text: &str, expected: &'static str) -> IdError {
    let text = text.chars().take(80).collect();
    IdError { text, expected }
}

pub(crate) fn request_hasher(purpose: &str, author: &AgentId, request: &str) -> Hasher {
    Hasher::tagged("aegis/draft-request/v1")
        .bytes(purpose.as_bytes())
        .bytes(author.as_str().as_bytes())
        .bytes(request.as_bytes())
}

pub(crate) fn short_digest(hasher: Hasher) -> [u8; 8] {
    let digest = hasher.finish();
    let first = digest.as_bytes().first_chunk();
    *first.expect("a digest has more than 8 bytes")
}

fn derived(prefix: &str, author: &AgentId, request: &str) -> String {
    let digest = request_hasher(prefix, author, request).finish();
    let letter = |byte: &u8| char::from(ALPHABET.as_bytes()[usize::from(byte % 32)]);
    let letters = digest.as_bytes().iter().take(RANDOM_CHARS).map(letter);
    prefix.chars().chain(letters).collect()
}

fn is_derived(text: &str, prefixes: &[&str]) -> bool {
    let mut rests = prefixes.iter().filter_map(|it| text.strip_prefix(it));
    rests.any(|rest| rest.len() == RANDOM_CHARS && rest.chars().all(|it| ALPHABET.contains(it)))
}

fn is_name(text: &str) -> bool {
    let is_plain = |it: char| it.is_ascii_alphanumeric() || "._:-".contains(it);
    text.len() <= 64 && text.starts_with(|it: char| it.is_ascii_alphanumeric()) && text.chars().all(is_plain)
}

macro_rules! checked_ids {
    ($($(#[$doc:meta])+ $name:ident if $is_valid:expr, $expected:literal;)+) => {$(
        $(#[$doc])+
        #[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        #[serde(try_from = "String")]
        pub struct $name(String);

        impl $name {
            pub fn as_str(&self) -> &str {
                &self.0
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(&self.0)
            }
        }

        impl TryFrom<String> for $name {
            type Error = IdError;

            fn try_from(text: String) -> Result<Self, IdError> {
                let is_valid: fn(&str) -> bool = $is_valid;
                match is_valid(&text) {
                    true => Ok(Self(text)),
                    false => Err(id_error(&text, $expected)),
                }
            }
        }

        impl FromStr for $name {
            type Err = IdError;

            fn from_str(text: &str) -> Result<Self, IdError> {
                text.to_owned().try_into()
            }
        }
    )+};
}

checked_ids! {
    /// The id of a draft.
    DraftId if |text| is_derived(text, &["d-"]), "a draft id like d-7f3k9q2mx4ab";
    /// The id of a comment (`c-`), a suggestion (`s-`) or a kept copy (`k-`).
    NoteId if |text| is_derived(text, &["c-", "s-", "k-"]),
        "the id of a comment, a suggestion or a kept copy, like c-7f3k9q2mx4ab";
    /// The name of a shared object within its space.
    SharedName if is_name, "a name of 1 to 64 of A-Z a-z 0-9 . _ : -, beginning with a letter or digit";
}

impl DraftId {
    pub fn derive(owner: &AgentId, request: &str) -> Self {
        Self(derived("d-", owner, request))
    }
}

impl NoteId {
    pub(crate) fn of_comment(author: &AgentId, request: &str) -> Self {
        Self(derived("c-", author, request))
    }

    pub(crate) fn of_suggestion(author: &AgentId, request: &str) -> Self {
        Self(derived("s-", author, request))
    }

    pub(crate) fn of_kept_copy(author: &AgentId, request: &str) -> Self {
        Self(derived("k-", author, request))
    }
}

words! {
    /// One of the three texts of a draft.
    #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
    #[serde(rename_all = "snake_case")]
    pub enum DraftText {
        Title = "title",
        Text = "text",
        /// This text has one option on each line.
        Options = "options",
    }
}

impl FromStr for DraftText {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Self, IdError> {
        Self::from_word(text).ok_or_else(|| id_error(text, "title, text or options"))
    }
}
