//! Public keys in arguments.

use aegis_crypto::Jwk;

/// Parses a public key from an argument.
pub(crate) fn parse_jwk(text: &str) -> Result<Jwk, String> {
    Jwk::given(text).map_err(|error| error.to_string())
}
