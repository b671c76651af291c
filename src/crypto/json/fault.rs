//! Deserialization errors whose text never comes from a library.
//!
//! A `Deserialize` reports errors through [`de::Error`], whose default methods use serde's texts. An error may become
//! part of the replicated state, which must not depend on the version of a library. [`JsonFault`] therefore stores the
//! arguments of these methods and builds the text itself. The names of fields and variants come from this program, and
//! the description of the invalid value comes from the document.
//!
//! [`de::Error::custom`] is an exception: it receives only a text, which may come from a library. So texts of this
//! project are marked with [`OwnText`]. A text without this mark is never replicated.

use std::fmt;

use serde::de::{self, Expected, Unexpected};

use super::reader::JsonToken;
use super::{JsonError, Place};
use crate::quoted::shortened;

/// Maximum length of a type's error text in bytes. The text may quote the document.
const TEXT_BYTES: usize = 300;

/// Marks a text of this project in the alternate format (`{:#}`) of [`OwnText`].
const MARK: char = '\u{1}';

/// Returns an error with a text of this project, for types whose `Deserialize` rejects a value.
///
/// `words` must not contain an error text of another crate, because the ledger replicates `words`.
pub fn refuse<E: de::Error>(words: impl fmt::Display) -> E {
    E::custom(OwnText(words))
}

/// Marks a text of this project, for errors and for [`de::Visitor::expecting`].
///
/// The mark appears only in the alternate format (`{:#}`), which only `JsonFault` uses. With other deserializers, the
/// text has no mark.
pub struct OwnText<T>(pub T);

impl<T: fmt::Display> fmt::Display for OwnText<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if f.alternate() {
            write!(f, "{MARK}")?;
        }
        write!(f, "{}", self.0)
    }
}

/// The kind of value that a type expects.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum ExpectedValue {
    Text(&'static str),
    OneOf(&'static [&'static str]),
    Elements(usize),
    Struct,
}

impl fmt::Display for ExpectedValue {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Text(text) => f.write_str(text),
            Self::OneOf(names) => {
                f.write_str("one of ")?;
                list(f, names)
            }
            Self::Elements(count) => write!(f, "an array of {count}"),
            Self::Struct => f.write_str("an object"),
        }
    }
}

fn list(f: &mut fmt::Formatter<'_>, names: &[&str]) -> fmt::Result {
    for (index, name) in names.iter().enumerate() {
        let separator = if index > 0 { ", " } else { "" };
        write!(f, "{separator}`{name}`")?;
    }
    Ok(())
}

/// Why a value is rejected, without its position.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum JsonFault {
    Missing(&'static str),
    /// A field occurs twice, under two of its names.
    Twice(&'static str),
    /// An unknown field, with the known ones.
    Unknown(&'static [&'static str]),
    /// An unknown variant, with the known ones.
    UnknownVariant(&'static [&'static str]),
    /// The value has the wrong type or is out of range.
    Unfit(Option<ExpectedValue>),
    /// Like `Unfit`, but with a text of this project that describes the expected value.
    UnfitFor(String),
    /// The `Deserialize` of a type rejected the value. The text is from this project.
    OwnText(String),
    /// The `Deserialize` of a type rejected the value. The text may come from a library.
    Foreign(String),
}

impl JsonFault {
    /// Adds the expected kind of value if the fault does not name one yet.
    pub(super) fn or_wanted(self, wanted: ExpectedValue) -> Self {
        match self {
            Self::Unfit(None) => Self::Unfit(Some(wanted)),
            known => known,
        }
    }

    /// Creates the error for a document that has `found` at the position `at`.
    pub(super) fn at(self, at: Place, found: &JsonToken<'_>) -> JsonError {
        match self {
            Self::Foreign(reason) => JsonError::Refused { at, reason },
            fault => {
                let reason = FaultMessage { fault: &fault, found }.to_string();
                JsonError::Mismatch { at, reason }
            }
        }
    }

    fn unfit(expected: &dyn Expected) -> Self {
        match own(&format!("{expected:#}")) {
            Some(wanted) => Self::UnfitFor(wanted),
            None => Self::Unfit(None),
        }
    }
}

/// Removes the mark of [`OwnText`]. Returns `None` if the text is not marked.
fn own(text: &str) -> Option<String> {
    text.strip_prefix(MARK).map(cut)
}

fn cut(text: &str) -> String {
    match text.get(..text.floor_char_boundary(TEXT_BYTES)) {
        Some(start) if start.len() < text.len() => format!("{start}…"),
        Some(_) | None => text.to_owned(),
    }
}

impl de::Error for JsonFault {
    fn custom<T: fmt::Display>(text: T) -> Self {
        let text = format!("{text:#}");
        match own(&text) {
            Some(words) => Self::OwnText(words),
            None => Self::Foreign(cut(&text)),
        }
    }

    fn invalid_type(_: Unexpected<'_>, expected: &dyn Expected) -> Self {
        Self::unfit(expected)
    }

    fn invalid_value(_: Unexpected<'_>, expected: &dyn Expected) -> Self {
        Self::unfit(expected)
    }

    fn invalid_length(_: usize, expected: &dyn Expected) -> Self {
        Self::unfit(expected)
    }

    fn unknown_variant(_: &str, names: &'static [&'static str]) -> Self {
        Self::UnknownVariant(names)
    }

    fn unknown_field(_: &str, names: &'static [&'static str]) -> Self {
        Self::Unknown(names)
    }

    fn missing_field(name: &'static str) -> Self {
        Self::Missing(name)
    }

    fn duplicate_field(name: &'static str) -> Self {
        Self::Twice(name)
    }
}

impl std::error::Error for JsonFault {}

impl fmt::Display for JsonFault {
    /// serde requires this implementation, but its output is never shown.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Debug::fmt(self, f)
    }
}

/// A fault together with the value in the document, for formatting.
struct FaultMessage<'a> {
    fault: &'a JsonFault,
    found: &'a JsonToken<'a>,
}

impl fmt::Display for FaultMessage<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.fault {
            JsonFault::Missing(name) => write!(f, "missing field `{name}`"),
            JsonFault::Twice(name) => write!(f, "the field `{name}` is named twice"),
            JsonFault::Unknown([]) => f.write_str("unknown field; there are none"),
            JsonFault::Unknown(names) => {
                f.write_str("unknown field; the known ones are ")?;
                list(f, names)
            }
            JsonFault::UnknownVariant(names) => {
                write!(f, "expected {}", ExpectedValue::OneOf(names))
            }
            JsonFault::Unfit(wanted) => {
                let wanted = wanted.unwrap_or(ExpectedValue::Text("another value"));
                write!(f, "expected {wanted}, found ")?;
                describe(f, self.found)
            }
            JsonFault::UnfitFor(wanted) => {
                write!(f, "expected {wanted}, found ")?;
                describe(f, self.found)
            }
            JsonFault::OwnText(words) | JsonFault::Foreign(words) => f.write_str(words),
        }
    }
}

/// Describes a value. The description never contains the content of a string, which could be a secret.
fn describe(f: &mut fmt::Formatter<'_>, found: &JsonToken<'_>) -> fmt::Result {
    match found {
        JsonToken::String(_) | JsonToken::Name(_) => f.write_str("a string"),
        JsonToken::BeginArray | JsonToken::EndArray => f.write_str("an array"),
        JsonToken::BeginObject | JsonToken::EndObject => f.write_str("an object"),
        JsonToken::Bare(text) => {
            let number = text.starts_with(|first: char| first == '-' || first.is_ascii_digit());
            let float = number && text.contains(['.', 'e', 'E']);
            let kind = if float { "the floating point number " } else { "" };
            write!(f, "{kind}`{}`", shortened(text))
        }
    }
}
