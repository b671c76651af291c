//! Conditions on a proposal's document, used by ethical rules.

use std::borrow::Cow;
use std::fmt;

use aegis_crypto::{canonicalize, json};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::value::RawValue;

use crate::types::Level;

/// The longest path to a field of the document, in bytes.
const FIELD_BYTES_MAX: usize = 200;
/// The longest JSON text of a value, in bytes.
const SCALAR_BYTES_MAX: usize = 1_024;

/// A condition on a document: one of its fields has a certain value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Condition {
    pub field: Field,
    /// The value that the field must have.
    pub is: Scalar,
}

/// The path to a field of the document, such as `impact.affected`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(transparent)]
pub struct Field(pub(crate) String);

impl fmt::Display for Field {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl<'de> Deserialize<'de> for Field {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        if text.len() <= FIELD_BYTES_MAX && text.split('.').all(|name| !name.is_empty()) {
            Ok(Self(text))
        } else {
            Err(json::refuse("a member like impact.affected is expected"))
        }
    }
}

/// The JSON text of a string, number or boolean.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Scalar(String);

impl Scalar {
    pub fn as_json(&self) -> &str {
        &self.0
    }

    /// Parses a JSON text. Returns `None` for arrays, objects, `null`, text that is too long, and invalid JSON.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let is_nested = text.starts_with(['{', '[']) || text == "null";
        let is_json = || serde_json::from_str::<&RawValue>(text).is_ok_and(|raw| raw.get() == text);
        (!is_nested && text.len() <= SCALAR_BYTES_MAX && is_json()).then(|| Self(text.to_owned()))
    }

    /// The text to compare with a value in a document. From level 2 on it is canonical, as documents are; at level 1 it
    /// is the text as the rule has it.
    pub(crate) fn compared_at(&self, level: Level) -> Cow<'_, str> {
        if !level.compares_canonical_values() {
            return Cow::Borrowed(&self.0);
        }
        // A document is canonical, so it cannot contain a value without a canonical form.
        canonicalize(&self.0, 1).map_or(Cow::Borrowed(&*self.0), Cow::Owned)
    }

    /// Returns false for decimals, since they can be written in several ways.
    pub(crate) fn is_exact(&self) -> bool {
        let digits = self.0.strip_prefix('-').unwrap_or(&self.0);
        let is_number = digits.starts_with(|first: char| first.is_ascii_digit());
        !is_number || digits.bytes().all(|byte| byte.is_ascii_digit())
    }
}

impl Serialize for Scalar {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if !serializer.is_human_readable() {
            return self.0.serialize(serializer);
        }
        let raw: &RawValue = serde_json::from_str(&self.0).map_err(serde::ser::Error::custom)?;
        raw.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Scalar {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = if deserializer.is_human_readable() {
            Box::<RawValue>::deserialize(deserializer)?.get().to_owned()
        } else {
            String::deserialize(deserializer)?
        };
        let expected = "a text, a number, true or false is expected";
        Self::parse(&text).ok_or_else(|| json::refuse(expected))
    }
}
