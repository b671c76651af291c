//! Thumbprints of keys as arguments.
//!
//! One thumbprint in 64 begins with a hyphen, so clap would read it as an option. [`mark`] puts a prefix before it, and
//! [`parse`] removes it again.

use std::ffi::OsString;

use aegis_crypto::Kid;
use aegis_crypto::key::ParseKidError;

const PREFIX: &str = "kid:";

/// Marks a word of the command line if it is a thumbprint that begins with a hyphen.
pub(crate) fn mark(word: OsString) -> OsString {
    match word.to_str() {
        Some(text) if text.starts_with('-') && text.parse::<Kid>().is_ok() => format!("{PREFIX}{text}").into(),
        _ => word,
    }
}

pub(crate) fn parse(text: &str) -> Result<Kid, ParseKidError> {
    text.strip_prefix(PREFIX).unwrap_or(text).parse()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_thumbprint_can_begin_with_a_hyphen() {
        let kid = "-eWNGMh_4f7Bym-P00dETqlo-e4aGvfVS_mHvaBdX94";
        for words in [
            &["registrar", "approve", kid, "--registrar-key", "r.pem"][..],
            &["registrar", "refuse", kid],
            &["agent", "revoke-key", "ann", kid],
            &["agent", "refuse-key", "ann", kid],
        ] {
            let words = std::iter::once(&"aegis").chain(words);
            let words = words.map(OsString::from).collect();
            let args = crate::line::read(words).unwrap_or_else(|error| panic!("{error}"));
            let shown = format!("{:?}", args.command);
            assert!(shown.contains(kid), "{shown}");
            assert!(!shown.contains("kid:-"), "{shown}");
        }
        for other in ["-o", "--help", "-", "eWNGMh_4f7Bym-P00dETqlo-e4aGvfVS_mHvaBdX940"] {
            assert_eq!(mark(other.into()), OsString::from(other));
        }
    }
}
