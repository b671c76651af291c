//! Strict JSON, which every parser reads in the same way.
//!
//! JSON parsers disagree about repeated members, deep nesting, arrays in place of objects, and numbers that do not fit
//! a float. A signed text must mean the same to its signer and to every replica, so [`from_slice_strict`] rejects
//! ambiguous documents. [`canonicalize`] writes equal documents as equal bytes.
//!
//! A document is read twice. First, the module `reader` checks the grammar, the depth and all member names, even inside
//! a [`serde_json::value::RawValue`]. Then the module `strict` builds the value with serde.
//!
//! Errors may become part of the replicated state, so their text must not depend on the version of a library.
//! [`JsonError::stable_text`] contains only texts from this crate and from callers of [`refuse`].

mod canonical;
pub mod digits;
mod fault;
mod inexact;
mod number;
pub(crate) mod reader;
mod strict;

use std::borrow::Cow;
use std::fmt;

use serde::de::Deserialize;
use thiserror::Error;

pub use canonical::canonicalize;
pub use fault::{OwnText, refuse};
pub use inexact::parse_inexactly;
pub use number::{NumberText, ParseNumberError};

use reader::JsonReader;

/// Limits for documents from untrusted senders.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Limits {
    /// Maximum nesting depth of arrays and objects. Higher values than [`Limits::DEPTH_MAX`] have
    /// no effect.
    pub depth: u8,
    /// Maximum length of the text in bytes.
    pub bytes: usize,
}

impl Limits {
    /// The highest depth limit that can be set. It is below serde_json's own limit.
    pub const DEPTH_MAX: u8 = 120;
}

impl Default for Limits {
    /// 16 levels and 64 KiB.
    fn default() -> Self {
        Self { depth: 16, bytes: 64 * 1024 }
    }
}

/// A position in a document.
#[derive(Debug, Clone, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Place {
    /// Line number, starting at 1.
    pub line: usize,
    /// Byte position within the line, starting at 1.
    pub column: usize,
    /// JSON Pointer (RFC 6901) to the value; empty for the whole document. Long names are shortened.
    pub path: String,
}

impl fmt::Display for Place {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {} column {}", self.line, self.column)?;
        if !self.path.is_empty() {
            write!(f, " ({})", self.path)?;
        }
        Ok(())
    }
}

/// Why a document is rejected.
///
/// Append variants, never reorder them. Do not change the messages or the texts in `expected` and
/// `reason` either: the ledger stores these errors in binary form, with their texts.
#[derive(Debug, Clone, PartialEq, Eq, Error, serde::Serialize, serde::Deserialize)]
pub enum JsonError {
    #[error("the JSON text has {found} bytes, more than the {max} allowed")]
    TooLong { found: usize, max: usize },
    #[error("the JSON text is not UTF-8 at byte {offset}")]
    NotUtf8 {
        /// Position of the first invalid byte, from zero.
        offset: usize,
    },
    #[error("{at}: expected {expected}")]
    Syntax {
        at: Place,
        /// The tokens that the grammar allows at this position.
        expected: Cow<'static, str>,
    },
    #[error("{at}: nested deeper than the {max} levels allowed")]
    TooDeep {
        /// Position of the first bracket that is nested too deep.
        at: Place,
        max: u8,
    },
    #[error("{at}: the member occurs twice in its object")]
    DuplicateMember {
        /// Position of the second occurrence.
        at: Place,
    },
    #[error("{at}: something follows the end of the document")]
    TrailingData { at: Place },
    /// The document is valid JSON, but does not fit the expected type: it has an array instead of an object, an unknown
    /// or missing member, or a value that has the wrong type or is out of range.
    #[error("{at}: {reason}")]
    Mismatch {
        at: Place,
        /// Description of the problem. This text never comes from a library.
        reason: String,
    },
    /// The `Deserialize` of a type rejected the value, and did not use [`refuse`] for its error.
    #[error("{at}: {reason}")]
    Refused {
        at: Place,
        /// The text of the type, or of a library that the type uses. This text is never replicated.
        #[serde(skip)]
        reason: String,
    },
}

impl JsonError {
    /// Returns the error as text. The replicated state may contain this text, so it depends only on the version of this
    /// program, and not on its libraries.
    pub fn stable_text(&self) -> String {
        match self {
            Self::Refused { at, .. } => format!("{at}: the value is refused"),
            error => error.to_string(),
        }
    }
}

/// Parses a whole document as a `T` and rejects ambiguous documents.
///
/// In addition to serde_json's checks, it rejects
///
/// - an array in place of a struct, which a derived `Deserialize` would read by position;
/// - a member that occurs twice in an object, even inside a map, an ignored value or a `RawValue`;
/// - nesting or length beyond `limits`.
///
/// Unknown members are rejected only if `T` denies them.
///
/// Do not use internally tagged or untagged enums or flattened structs for untrusted input. They
/// buffer their content, and an array in place of a struct inside them is not detected.
pub fn from_slice_strict<'de, T: Deserialize<'de>>(bytes: &'de [u8], limits: Limits) -> Result<T, JsonError> {
    let text = checked_text(bytes, limits)?;
    let mut reader = JsonReader::new(text, limits.depth);
    while reader.next()?.is_some() {}
    strict::deserialize(text)
}

fn checked_text(bytes: &[u8], limits: Limits) -> Result<&str, JsonError> {
    if bytes.len() > limits.bytes {
        return Err(JsonError::TooLong { found: bytes.len(), max: limits.bytes });
    }
    std::str::from_utf8(bytes).map_err(|error| JsonError::NotUtf8 { offset: error.valid_up_to() })
}

/// (De)serializes optional members that must not be `null`. Use this module in `#[serde(default, with = "present",
/// skip_serializing_if = "Option::is_none")]`.
pub mod present {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub fn serialize<T: Serialize, S: Serializer>(value: &Option<T>, serializer: S) -> Result<S::Ok, S::Error> {
        value.serialize(serializer)
    }

    pub fn deserialize<'de, T, D>(deserializer: D) -> Result<Option<T>, D::Error>
    where
        T: Deserialize<'de>,
        D: Deserializer<'de>,
    {
        T::deserialize(deserializer).map(Some)
    }
}

#[cfg(test)]
mod tests;
