//! base64url without padding (RFC 4648, section 5), with error messages that do not depend on the
//! decoding library.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use serde::{Deserialize, Serialize};
use thiserror::Error;

/// Why a text is not canonical base64url without padding.
///
/// The reason is derived from the text, not from the decoding library's error: replicas with
/// different versions of the library must report the same reason. Append variants, never reorder
/// them, and do not change the messages: the ledger stores both.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Error, Serialize, Deserialize)]
pub enum Base64Error {
    /// A character outside the alphabet, such as padding or white space.
    #[error("byte {offset} is not one of A-Z a-z 0-9 - _")]
    Character {
        /// Position of the first invalid byte, from zero.
        offset: usize,
    },
    /// One character is left after the last group of four, but a byte needs at least two.
    #[error("no bytes take {found} characters")]
    Length {
        /// Number of characters in the text.
        found: usize,
    },
    /// The last character has bits after the end of the last byte, and these bits are not zero.
    #[error("the last character has bits beyond the last byte")]
    TrailingBits,
}

impl Base64Error {
    /// Returns the reason why `text` cannot be decoded.
    pub(crate) fn of(text: &[u8]) -> Self {
        let known = |byte: &u8| byte.is_ascii_alphanumeric() || matches!(byte, b'-' | b'_');
        match text.iter().position(|byte| !known(byte)) {
            Some(offset) => Self::Character { offset },
            None if text.len() % 4 == 1 => Self::Length { found: text.len() },
            None => Self::TrailingBits,
        }
    }
}

pub(crate) fn encode(bytes: &[u8]) -> String {
    URL_SAFE_NO_PAD.encode(bytes)
}

pub(crate) fn decode(text: &str) -> Result<Vec<u8>, Base64Error> {
    URL_SAFE_NO_PAD.decode(text).map_err(|_| Base64Error::of(text.as_bytes()))
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;

    #[test]
    fn each_base64url_error_has_its_own_text() {
        for (text, expected) in [
            ("AA==", "byte 2 is not one of A-Z a-z 0-9 - _"),
            ("é", "byte 0 is not one of A-Z a-z 0-9 - _"),
            ("AAAAA", "no bytes take 5 characters"),
            ("AB", "the last character has bits beyond the last byte"),
        ] {
            assert_eq!(decode(text).unwrap_err().to_string(), expected, "{text}");
        }
        assert_eq!(decode("AA"), Ok(vec![0]));
    }

    proptest! {
        /// The library must reject a text exactly if one of the reasons in this module applies.
        #[test]
        fn the_library_rejects_a_text_exactly_if_a_reason_applies(text in "[A-D_=+-]{0,9}") {
            let wrong = text.bytes().position(|byte| matches!(byte, b'=' | b'+'));
            match (decode(&text), wrong) {
                (Ok(bytes), None) => prop_assert_eq!(URL_SAFE_NO_PAD.encode(bytes), text),
                (Err(Base64Error::Character { offset }), Some(first)) => {
                    prop_assert_eq!(offset, first);
                }
                (Err(Base64Error::Length { found }), None) => {
                    prop_assert_eq!((found, found % 4), (text.len(), 1));
                }
                (Err(Base64Error::TrailingBits), None) => prop_assert!(text.len() % 4 > 1),
                other => prop_assert!(false, "{text}: {other:?}"),
            }
        }
    }
}
