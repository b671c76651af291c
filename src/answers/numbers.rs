//! Numbers in an author's JSON.

use aegis_crypto::json::digits::{is_rewritten, parse_quoting};
use serde_json::Value;

/// Parses JSON for people to read. A number that would be shown in another way than it was written becomes a string.
/// Fails if the text is not JSON, or is too deep.
pub fn exact_json(text: &str) -> serde_json::Result<Value> {
    parse_quoting(text, is_rewritten)
}
