//! The values that validators agree on.

use std::sync::Arc;

use aegis_crypto::{Digest, Hasher};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de};
use thiserror::Error;

/// The maximum size of a statement.
pub const STATEMENT_BYTES_MAX: usize = 16 * 1024;
/// The maximum size of an attachment.
pub(crate) const ATTACHMENT_BYTES_MAX: usize = 192 * 1024;

/// A statement about a closing, with an attachment that is needed to check the statement.
///
/// The digest of a value is the SHA-256 of the statement alone, which contains neither view nor epoch. A decision
/// therefore has the same digest in every view.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Value {
    statement: Arc<str>,
    attachment: Arc<[u8]>,
    digest: Digest,
}

#[derive(Clone, Debug, PartialEq, Eq, Error)]
#[error("the {part} has {found} bytes, at most {max}")]
pub struct ValueTooLong {
    pub part: &'static str,
    pub found: usize,
    pub max: usize,
}

impl Value {
    /// Creates a value. The statement must be RFC 8785 JSON. The attachment may be empty. If a statement needs an
    /// attachment, the statement contains the attachment's digest.
    ///
    /// The statement must be an object with at least the members `cluster`, `incarnation` and `ordinal`, with numbers
    /// as strings. These members bind a commit to its scope.
    /// Fails if the statement or the attachment is too long.
    pub fn new(statement: &str, attachment: &[u8]) -> Result<Self, ValueTooLong> {
        let bounded = |part, found, max| {
            if found <= max { Ok(()) } else { Err(ValueTooLong { part, found, max }) }
        };
        bounded("statement", statement.len(), STATEMENT_BYTES_MAX)?;
        bounded("attachment", attachment.len(), ATTACHMENT_BYTES_MAX)?;
        Ok(Self { digest: Digest::of(statement), statement: statement.into(), attachment: attachment.into() })
    }

    pub fn statement(&self) -> &str {
        &self.statement
    }

    /// The data that is needed to check the statement, in addition to the ledger.
    pub fn attachment(&self) -> &[u8] {
        &self.attachment
    }

    /// Returns the value without its attachment.
    pub fn without_attachment(&self) -> Self {
        Self { attachment: Arc::default(), ..self.clone() }
    }

    /// SHA-256 of the statement.
    pub const fn digest(&self) -> Digest {
        self.digest
    }

    /// Digest of the statement and its attachment. Without an attachment, it equals [`Value::digest`]. Pre-prepares and
    /// prepares sign this digest. An accepted value therefore keeps its attachment in every later view, and nobody can
    /// replace the attachment to get the value rejected.
    pub fn full_digest(&self) -> Digest {
        if self.attachment.is_empty() {
            return self.digest;
        }
        Hasher::tagged("aegis/pbft/value/1").digest(&self.digest).bytes(&self.attachment).finish()
    }
}

#[derive(Serialize, Deserialize)]
struct ValueParts<'a> {
    statement: &'a str,
    attachment: &'a [u8],
}

impl Serialize for Value {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        ValueParts { statement: &self.statement, attachment: &self.attachment }.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Value {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let parts = ValueParts::deserialize(deserializer)?;
        Self::new(parts.statement, parts.attachment).map_err(de::Error::custom)
    }
}
