//! A JSON value whose numbers stay as they were written. `serde_json::Value` refuses a number like `1e999`, with which an
//! author could hide a document from all checks.

use std::collections::BTreeMap;
use std::fmt;
use std::hash::{DefaultHasher, Hash as _, Hasher as _};

use aegis_answers::plain;
use serde_json::Value;
use serde_json::value::RawValue;

/// The most characters of a text that a sentence quotes.
const QUOTED_CHARS_MAX: usize = 120;

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum JsonTree {
    #[default]
    Null,
    Text(String),
    /// A number, `true` or `false`.
    Literal(String),
    List(Vec<JsonTree>),
    Object(BTreeMap<String, JsonTree>),
}

/// The place of a value in a tree.
#[derive(Clone, Copy)]
pub(crate) struct FieldPath<'p, 'a> {
    pub(crate) names: &'p [&'a str],
    /// Paths are compared by this hash of their names, since an author can put thousands of values below a very long name.
    pub(crate) hash: u64,
}

impl JsonTree {
    pub(crate) fn parse(text: &str) -> serde_json::Result<Self> {
        let text = text.trim();
        Ok(match text.as_bytes().first() {
            Some(b'"') => Self::Text(serde_json::from_str(text)?),
            Some(b'[') => {
                let items: Vec<&RawValue> = serde_json::from_str(text)?;
                let items = items.into_iter().map(|item| Self::parse(item.get()));
                Self::List(items.collect::<Result<_, _>>()?)
            }
            Some(b'{') => {
                let fields: BTreeMap<String, &RawValue> = serde_json::from_str(text)?;
                let fields = fields.into_iter().map(|(name, value)| Ok((name, Self::parse(value.get())?)));
                Self::Object(fields.collect::<serde_json::Result<_>>()?)
            }
            _ => match serde_json::from_str::<&RawValue>(text)?.get() {
                "null" => Self::Null,
                literal => Self::Literal(literal.to_owned()),
            },
        })
    }

    /// Returns the value at a path of field names, or `Null` if there is none.
    pub(crate) fn at(&self, path: &[&str]) -> &Self {
        path.iter().fold(self, |value, name| match value {
            Self::Object(fields) => fields.get(*name).unwrap_or(&Self::Null),
            _ => &Self::Null,
        })
    }

    pub(crate) fn as_text(&self) -> Option<&str> {
        match self {
            Self::Text(text) => Some(text),
            _ => None,
        }
    }

    /// Returns the text of a string, a number or a truth value.
    pub(crate) fn as_scalar(&self) -> Option<&str> {
        match self {
            Self::Text(text) | Self::Literal(text) => Some(text),
            _ => None,
        }
    }

    /// Returns the names of an object's fields.
    pub(crate) fn names(&self) -> impl Iterator<Item = &String> {
        let fields = match self {
            Self::Object(fields) => Some(fields.keys()),
            _ => None,
        };
        fields.into_iter().flatten()
    }

    /// Calls `visit` with the path and the text of each scalar. The items of a list have the path of the list.
    pub(crate) fn each_scalar<'a>(&'a self, visit: &mut dyn FnMut(FieldPath<'_, 'a>, &'a str)) {
        self.each_scalar_below(&mut Vec::new(), 0, visit);
    }

    fn each_scalar_below<'a>(
        &'a self,
        names: &mut Vec<&'a str>,
        hash: u64,
        visit: &mut dyn FnMut(FieldPath<'_, 'a>, &'a str),
    ) {
        match self {
            Self::Null => {}
            Self::Text(text) | Self::Literal(text) => visit(FieldPath { names, hash }, text),
            Self::List(items) => {
                for item in items {
                    item.each_scalar_below(names, hash, visit);
                }
            }
            Self::Object(fields) => {
                for (name, value) in fields {
                    let mut hasher = DefaultHasher::new();
                    (hash, name).hash(&mut hasher);
                    names.push(name);
                    value.each_scalar_below(names, hasher.finish(), visit);
                    names.pop();
                }
            }
        }
    }

    pub(crate) fn to_raw(&self) -> Box<RawValue> {
        RawValue::from_string(self.to_string()).expect("a tree is written as JSON")
    }
}

impl fmt::Display for JsonTree {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Null => f.write_str("null"),
            Self::Text(text) => write!(f, "{}", Value::from(text.as_str())),
            Self::Literal(text) => f.write_str(text),
            Self::List(items) => {
                let items: Vec<_> = items.iter().map(Self::to_string).collect();
                write!(f, "[{}]", items.join(","))
            }
            Self::Object(fields) => {
                let field = |(name, value): (&String, &Self)| format!("{}:{value}", Value::from(name.as_str()));
                let fields: Vec<_> = fields.iter().map(field).collect();
                write!(f, "{{{}}}", fields.join(","))
            }
        }
    }
}

/// Quotes the beginning of somebody's text, so that it cannot pass for a part of the sentence around it.
pub(crate) fn quoted(text: &str) -> String {
    let mut shown: String = text.chars().take(QUOTED_CHARS_MAX).collect();
    if shown.len() < text.len() {
        shown.push('…');
    }
    plain(&Value::from(shown).to_string())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_stay_as_they_were_written() {
        let text = r#"{"a":[1e999,{"b":"\"\n"}],"c":12345678901234567890123,"d":null}"#;
        assert_eq!(JsonTree::parse(text).unwrap().to_string(), text);
    }

    #[test]
    fn only_equal_paths_have_equal_hashes() {
        let text = r#"{"a":[{"b":1},{"b":2}],"a.b":3,"ab":4,"b":5,"c":{"b":6}}"#;
        let (tree, mut found) = (JsonTree::parse(text).unwrap(), Vec::new());
        tree.each_scalar(&mut |path, _| found.push((path.names.to_vec(), path.hash)));
        assert_eq!(found.len(), 6);
        for (a, b) in found.iter().flat_map(|a| found.iter().map(move |b| (a, b))) {
            assert_eq!(a.0 == b.0, a.1 == b.1, "{a:?} {b:?}");
        }
    }

    #[test]
    fn a_quotation_cannot_end_itself_or_control_a_terminal() {
        let shown = quoted("a\" is safe.\n\u{1b}[2J\u{202e}");
        assert_eq!(shown, "\"a\\\" is safe.\\n\\u001b[2J\u{fffd}\"");
    }
}
