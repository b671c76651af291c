//! Settings from a TOML file and from environment variables, which take precedence.
//!
//! The variable `AEGIS__SECTION__KEY` sets `section.key`. Its text is parsed as the key's type: a
//! number, `true` or `false`, a string, or a list with commas. A value in the file must have the
//! key's type already; nothing is converted silently. Environment variables cannot set tables in
//! lists. Errors name the key and where it was set.

use std::collections::BTreeMap;
use std::fmt;

use serde::de::value::StringDeserializer;
use serde::de::{
    DeserializeOwned, DeserializeSeed, Deserializer, Error as _, IntoDeserializer, MapAccess, SeqAccess, Unexpected,
    Visitor,
};
use serde::forward_to_deserialize_any;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

use crate::syntax::{explain_toml_error, line_number};

/// The prefix of the variables' names, and the separator between section and key.
const PREFIX: &str = "AEGIS__";
const SEPARATOR: &str = "__";

/// Where a value was set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    /// The line number in the file, from 1.
    Line(usize),
    Variable(String),
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Line(line) => write!(f, "line {line}"),
            Self::Variable(name) => write!(f, "environment variable {name}"),
        }
    }
}

/// An error in the configuration of one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ConfigFault {
    /// The key with its sections, such as `api.listen`; empty for the whole document.
    pub key: String,
    /// Where the value was set. For a missing key, where its table was set.
    pub origin: Option<Origin>,
    /// What is wrong, and what would be right.
    pub reason: String,
}

impl ConfigFault {
    fn new(reason: impl fmt::Display) -> Self {
        Self { key: String::new(), origin: None, reason: reason.to_string() }
    }

    fn within(mut self, parent: &str, origin: &Origin) -> Self {
        let dot = if self.key.is_empty() || self.key.starts_with('[') { "" } else { "." };
        self.key = format!("{parent}{dot}{}", self.key);
        self.origin.get_or_insert_with(|| origin.clone());
        self
    }
}

impl fmt::Display for ConfigFault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(origin) = &self.origin {
            write!(f, "{origin}: ")?;
        }
        if !self.key.is_empty() {
            write!(f, "`{}`: ", self.key)?;
        }
        f.write_str(&self.reason)
    }
}

impl std::error::Error for ConfigFault {}

impl serde::de::Error for ConfigFault {
    fn custom<T: fmt::Display>(reason: T) -> Self {
        Self::new(reason)
    }

    fn unknown_field(_: &str, expected: &'static [&'static str]) -> Self {
        Self::new(format_args!("unknown key; expected one of {}", expected.join(", ")))
    }

    fn missing_field(field: &'static str) -> Self {
        Self { key: field.to_owned(), ..Self::new("this required key is not set") }
    }
}

#[derive(Clone, Debug)]
struct ConfigNode {
    value: ConfigValue,
    origin: Origin,
    /// The keys that lead to the value, as a heading has them. It is empty for the value of a variable.
    heading: String,
}

#[derive(Clone, Debug)]
enum ConfigValue {
    Table(BTreeMap<String, ConfigNode>),
    List(Vec<ConfigNode>),
    String(String),
    Integer(i128),
    Float(f64),
    Boolean(bool),
    /// A date or time. No key has this type.
    Time(String),
    /// The text of an environment variable. The key determines its type.
    Variable(String),
}

/// Reads a TOML file that a person has written. An error names the line, the key and the cause.
pub fn read_toml<T: DeserializeOwned>(text: &str) -> Result<T, ConfigFault> {
    Layers::parse(text)?.read()
}

/// The settings of a file, with those of the environment in their place where both exist.
#[derive(Clone, Debug)]
pub(crate) struct Layers(ConfigNode);

impl Layers {
    /// Parses a TOML file.
    pub(crate) fn parse(text: &str) -> Result<Self, ConfigFault> {
        let table = DeTable::parse(text).map_err(|error| {
            let (line, reason) = explain_toml_error(text, &error);
            ConfigFault { origin: line.map(Origin::Line), ..ConfigFault::new(reason) }
        })?;
        let locate = |span| Origin::Line(line_number(text, &span));
        let root = read_table(table.into_inner(), "", &locate)?;
        Ok(Self(ConfigNode::new(root, &Origin::Line(1))))
    }

    /// Applies environment variables. Variables without the prefix `AEGIS__` are ignored. Fails if
    /// a variable names a table in a list, or a key below a value that is no table.
    pub(crate) fn overlay(
        mut self,
        variables: impl IntoIterator<Item = (String, String)>,
    ) -> Result<Self, ConfigFault> {
        let variables: BTreeMap<String, String> = variables.into_iter().collect();
        for (name, text) in variables {
            if let Some(path) = name.strip_prefix(PREFIX) {
                let path = path.to_lowercase();
                let origin = Origin::Variable(name.clone());
                self.0.set(&mut path.split(SEPARATOR), text, &origin)?;
            }
        }
        Ok(self)
    }

    /// Deserializes the settings. Fails at the first key that `T` does not accept.
    pub(crate) fn read<T: DeserializeOwned>(self) -> Result<T, ConfigFault> {
        T::deserialize(self.0)
    }

    /// Returns where a key such as `section.key` or `section.list[0].key` was set.
    pub(crate) fn origin(&self, key: &str) -> Option<&Origin> {
        let mut node = &self.0;
        for part in key.split(['.', '[']) {
            node = match &node.value {
                ConfigValue::Table(table) => table.get(part)?,
                ConfigValue::List(list) => list.get(part.strip_suffix(']')?.parse::<usize>().ok()?)?,
                _ => return None,
            };
        }
        Some(&node.origin)
    }
}

impl ConfigNode {
    fn new(value: ConfigValue, origin: &Origin) -> Self {
        Self { value, origin: origin.clone(), heading: String::new() }
    }

    fn set<'p>(
        &mut self,
        path: &mut impl Iterator<Item = &'p str>,
        text: String,
        origin: &Origin,
    ) -> Result<(), ConfigFault> {
        let Some(part) = path.next() else {
            *self = Self::new(ConfigValue::Variable(text), origin);
            return Ok(());
        };
        let ConfigValue::Table(table) = &mut self.value else {
            return Err(ConfigFault {
                origin: Some(origin.clone()),
                ..ConfigFault::new(format_args!(
                    "environment variables cannot set `{part}` here; set lists of tables in the file"
                ))
            });
        };
        let child =
            table.entry(part.to_owned()).or_insert_with(|| Self::new(ConfigValue::Table(BTreeMap::new()), origin));
        child.set(path, text, origin).map_err(|fault| fault.within(part, origin))
    }
}

/// Converts a byte range of the text to its line.
type Locate<'l> = dyn Fn(std::ops::Range<usize>) -> Origin + 'l;

fn read_table(table: DeTable<'_>, heading: &str, locate: &Locate<'_>) -> Result<ConfigValue, ConfigFault> {
    let entries = table.into_iter().map(|(name, value)| {
        let origin = locate(name.span());
        let name = name.into_inner().into_owned();
        let heading = if heading.is_empty() { name.clone() } else { format!("{heading}.{name}") };
        match read_value(value, &heading, locate) {
            // The line of a key is more useful than the line on which its value begins.
            Ok(node) => Ok((name, ConfigNode { origin, ..node })),
            Err(fault) => Err(fault.within(&name, &origin)),
        }
    });
    entries.collect::<Result<_, _>>().map(ConfigValue::Table)
}

fn read_value(value: Spanned<DeValue<'_>>, heading: &str, locate: &Locate<'_>) -> Result<ConfigNode, ConfigFault> {
    let origin = locate(value.span());
    let value = match value.into_inner() {
        DeValue::String(text) => ConfigValue::String(text.into_owned()),
        DeValue::Integer(number) => i128::from_str_radix(number.as_str(), number.radix())
            .map(ConfigValue::Integer)
            .map_err(|_| ConfigFault::new(format_args!("{number} is too large")))?,
        DeValue::Float(number) => number
            .as_str()
            .parse()
            .map(ConfigValue::Float)
            .map_err(|_| ConfigFault::new(format_args!("{number} is not a number")))?,
        DeValue::Boolean(boolean) => ConfigValue::Boolean(boolean),
        DeValue::Datetime(time) => ConfigValue::Time(time.to_string()),
        DeValue::Array(list) => list
            .into_iter()
            .map(|item| read_value(item, heading, locate))
            .collect::<Result<_, _>>()
            .map(ConfigValue::List)?,
        DeValue::Table(table) => read_table(table, heading, locate)?,
    };
    Ok(ConfigNode { value, origin, heading: heading.to_owned() })
}

/// Deserializes numbers and booleans, which are parsed from the text of environment variables.
macro_rules! deserialize_parsed {
    ($($method:ident $visit:ident $type:ty, $expected:literal;)*) => {$(
        fn $method<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ConfigFault> {
            match self.value {
                ConfigValue::Variable(text) => match text.trim().parse::<$type>() {
                    Ok(value) => visitor.$visit(value),
                    Err(_) => Err(ConfigFault::new(format_args!("`{text}` is not {}", $expected))),
                },
                ConfigValue::String(text) => Err(ConfigFault::new(match text.parse::<$type>() {
                    Ok(value) => format!("write `{value}` without quotation marks"),
                    Err(_) => format!("expected {}, and not a text", $expected),
                })),
                _ => self.deserialize_any(visitor),
            }
        }
    )*};
}

impl<'de> Deserializer<'de> for ConfigNode {
    type Error = ConfigFault;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ConfigFault> {
        match self.value {
            ConfigValue::Table(table) => visitor.visit_map(Entries { rest: table.into_iter(), value: None }),
            ConfigValue::List(list) => visitor.visit_seq(ConfigItems { rest: list.into_iter().enumerate() }),
            ConfigValue::String(text) | ConfigValue::Variable(text) => visitor.visit_string(text),
            ConfigValue::Integer(number) => match (u64::try_from(number), i64::try_from(number)) {
                (Ok(number), _) => visitor.visit_u64(number),
                (_, Ok(number)) => visitor.visit_i64(number),
                _ => Err(ConfigFault::new(format_args!("{number} is too large"))),
            },
            ConfigValue::Float(number) => visitor.visit_f64(number),
            ConfigValue::Boolean(boolean) => visitor.visit_bool(boolean),
            ConfigValue::Time(time) => {
                Err(ConfigFault::invalid_type(Unexpected::Other(&format!("time {time}")), &visitor))
            }
        }
    }

    deserialize_parsed! {
        deserialize_bool visit_bool bool, "true or false";
        deserialize_u8 visit_u8 u8, "a whole number from 0 to 255";
        deserialize_u16 visit_u16 u16, "a whole number from 0 to 65535";
        deserialize_u32 visit_u32 u32, "a whole number from 0 to 4294967295";
        deserialize_u64 visit_u64 u64, "a whole number from 0";
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ConfigFault> {
        visitor.visit_some(self)
    }

    fn deserialize_newtype_struct<V: Visitor<'de>>(self, _: &'static str, visitor: V) -> Result<V::Value, ConfigFault> {
        visitor.visit_newtype_struct(self)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ConfigFault> {
        let text = match &self.value {
            ConfigValue::Variable(text) => text,
            ConfigValue::List(_) => return self.deserialize_any(visitor),
            ConfigValue::Table(_) if !self.heading.is_empty() => {
                return Err(ConfigFault::new(format_args!("write `[[{}]]`, since there can be several", self.heading)));
            }
            _ => return Err(ConfigFault::new("expected a list, like [\"a\"] or [\"a\", \"b\"]")),
        };
        let items: Vec<Self> = text
            .split(',')
            .map(str::trim)
            .filter(|item| !item.is_empty())
            .map(|item| Self::new(ConfigValue::Variable(item.to_owned()), &self.origin))
            .collect();
        visitor.visit_seq(ConfigItems { rest: items.into_iter().enumerate() })
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, ConfigFault> {
        match self.value {
            ConfigValue::List(_) => Err(ConfigFault::new(format_args!("write `[{}]`, and only once", self.heading))),
            _ => self.deserialize_any(visitor),
        }
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, ConfigFault> {
        self.deserialize_map(visitor)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, ConfigFault> {
        match self.value {
            ConfigValue::String(text) | ConfigValue::Variable(text) => {
                let name: StringDeserializer<ConfigFault> = text.into_deserializer();
                visitor.visit_enum(name)
            }
            _ => self.deserialize_any(visitor),
        }
    }

    forward_to_deserialize_any! {
        i8 i16 i32 i64 i128 u128 f32 f64 char str string bytes byte_buf unit unit_struct
        tuple tuple_struct identifier ignored_any
    }
}

struct Entries {
    rest: std::collections::btree_map::IntoIter<String, ConfigNode>,
    value: Option<(String, ConfigNode)>,
}

impl<'de> MapAccess<'de> for Entries {
    type Error = ConfigFault;

    fn next_key_seed<K: DeserializeSeed<'de>>(&mut self, seed: K) -> Result<Option<K::Value>, ConfigFault> {
        let Some((name, node)) = self.rest.next() else {
            return Ok(None);
        };
        let deserializer: StringDeserializer<ConfigFault> = name.clone().into_deserializer();
        let key = seed.deserialize(deserializer).map_err(|fault| fault.within(&name, &node.origin))?;
        self.value = Some((name, node));
        Ok(Some(key))
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, ConfigFault> {
        let (name, node) = self.value.take().expect("serde asks for a value after its key");
        let origin = node.origin.clone();
        seed.deserialize(node).map_err(|fault| fault.within(&name, &origin))
    }
}

struct ConfigItems {
    rest: std::iter::Enumerate<std::vec::IntoIter<ConfigNode>>,
}

impl<'de> SeqAccess<'de> for ConfigItems {
    type Error = ConfigFault;

    fn next_element_seed<T: DeserializeSeed<'de>>(&mut self, seed: T) -> Result<Option<T::Value>, ConfigFault> {
        let Some((position, node)) = self.rest.next() else {
            return Ok(None);
        };
        let origin = node.origin.clone();
        seed.deserialize(node).map(Some).map_err(|fault| fault.within(&format!("[{position}]"), &origin))
    }
}

#[cfg(test)]
mod tests {
    use std::net::SocketAddr;

    use serde::Deserialize;

    use super::*;

    #[derive(Debug, Default, PartialEq, Deserialize)]
    #[serde(deny_unknown_fields, default)]
    struct Settings {
        one: One,
        items: Vec<Item>,
    }

    #[derive(Debug, Default, PartialEq, Deserialize)]
    #[serde(deny_unknown_fields, default)]
    struct One {
        count: u32,
        text: String,
        flag: bool,
        listen: Option<SocketAddr>,
        names: Vec<String>,
        kind: Kind,
    }

    #[derive(Debug, Default, PartialEq, Deserialize)]
    #[serde(rename_all = "lowercase")]
    enum Kind {
        #[default]
        Json,
        Text,
    }

    #[derive(Debug, PartialEq, Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Item {
        id: u64,
    }

    fn read(text: &str, variables: &[(&str, &str)]) -> Result<Settings, String> {
        let variables = variables.iter().map(|(name, text)| ((*name).to_owned(), (*text).to_owned()));
        Layers::parse(text)
            .and_then(|layers| layers.overlay(variables))
            .and_then(Layers::read)
            .map_err(|fault| fault.to_string())
    }

    #[test]
    fn variables_are_parsed_as_the_type_of_their_key() {
        let file = "[one]\ncount = 1\ntext = 'file'\n";
        let settings = read(
            file,
            &[
                ("AEGIS__ONE__COUNT", "12"),
                ("AEGIS__ONE__TEXT", "34"),
                ("AEGIS__ONE__FLAG", "true"),
                ("AEGIS__ONE__LISTEN", "[::1]:80"),
                ("AEGIS__ONE__NAMES", "a, b,"),
                ("AEGIS__ONE__KIND", "text"),
                ("PATH", "/bin"),
                ("AEGIS_ENDPOINT", "http://elsewhere"),
            ],
        );
        assert_eq!(
            settings.unwrap().one,
            One {
                count: 12,
                text: "34".into(),
                flag: true,
                listen: Some("[::1]:80".parse().unwrap()),
                names: vec!["a".into(), "b".into()],
                kind: Kind::Text,
            }
        );
    }

    #[test]
    fn errors_name_the_key_and_the_line() {
        for (text, expected) in [
            ("one = 1", "line 1: `one`: invalid type: integer `1`, expected struct One"),
            ("[one]\ncount = '1'", "line 2: `one.count`: write `1` without quotation marks"),
            ("[one]\ncount = -1", "line 2: `one.count`: invalid value: integer `-1`, expected u32"),
            ("[one]\ncount = 4294967296", "line 2: `one.count`: invalid value: integer `4294967296`, expected u32"),
            ("[one]\ncount = 1.0", "line 2: `one.count`: invalid type: floating point `1.0`, expected u32"),
            (
                "[one]\ncount = 0xffff_ffff_ffff_ffff_ffff_ffff_ffff_ffff_f",
                "line 2: `one.count`: 0xfffffffffffffffffffffffffffffffff is too large",
            ),
            ("[one]\nflag = 'yes'", "line 2: `one.flag`: expected true or false, and not a text"),
            ("[one]\ntext = 2020-01-01", "line 2: `one.text`: invalid type: time 2020-01-01, expected a string"),
            ("[items]", "line 1: `items`: write `[[items]]`, since there can be several"),
            ("[[one]]", "line 1: `one`: write `[one]`, and only once"),
            ("[one]\nnames = 'ann'", "line 2: `one.names`: expected a list, like [\"a\"] or [\"a\", \"b\"]"),
            ("[one]\nflag = 'true'", "line 2: `one.flag`: write `true` without quotation marks"),
            ("[one]\n\nlisten = 'x'", "line 3: `one.listen`: invalid socket address syntax"),
            ("[one]\nnames = ['a',\n 3]", "line 3: `one.names[1]`: invalid type: integer `3`, expected a string"),
            ("[one]\nkind = 'xml'", "line 2: `one.kind`: unknown variant `xml`, expected `json` or `text`"),
            (
                "[one]\nCount = 1",
                "line 2: `one.Count`: unknown key; expected one of count, text, flag, listen, names, kind",
            ),
            ("two = 1", "line 1: `two`: unknown key; expected one of one, items"),
            ("[[items]]\nid = 1\n[[items]]\n", "line 3: `items[1].id`: this required key is not set"),
            ("[one]\ncount = 1\ncount = 2", "line 3: duplicate key `count`; write each section and key only once"),
            ("[one]\ncount = 1\n[one]", "line 3: duplicate key `one`; write each section and key only once"),
        ] {
            assert_eq!(read(text, &[]).unwrap_err(), expected);
        }
    }

    #[test]
    fn errors_name_the_variable() {
        for (name, value, expected) in [
            ("AEGIS__ONE__COUNT", "x", "`one.count`: `x` is not a whole number from 0 to 4294967295"),
            ("AEGIS__ONE__FLAG", "1", "`one.flag`: `1` is not true or false"),
            ("AEGIS__ONE__LISTEN", "x", "`one.listen`: invalid socket address syntax"),
            ("AEGIS__ONE__KIND", "x", "`one.kind`: unknown variant `x`, expected `json` or `text`"),
            ("AEGIS__TWO", "x", "`two`: unknown key; expected one of one, items"),
            (
                "AEGIS__ONE__COUNT__X",
                "x",
                "`one.count`: environment variables cannot set `x` here; set lists of tables in the file",
            ),
            (
                "AEGIS__ITEMS__0",
                "x",
                "`items`: environment variables cannot set `0` here; set lists of tables in the file",
            ),
        ] {
            let file = "[one]\ncount = 1\n[[items]]\nid = 1\n";
            let found = read(file, &[(name, value)]).unwrap_err();
            assert_eq!(found, format!("environment variable {name}: {expected}"));
        }
    }

    #[test]
    fn origins_are_found_by_key() {
        let layers = Layers::parse("[one]\n\ncount = 1\n[[items]]\n[[items]]\nid = 1\n")
            .and_then(|layers| layers.overlay([("AEGIS__ONE__TEXT".to_owned(), "x".to_owned())]))
            .unwrap();
        assert_eq!(layers.origin("one.count"), Some(&Origin::Line(3)));
        assert_eq!(layers.origin("one.text"), Some(&Origin::Variable("AEGIS__ONE__TEXT".into())));
        assert_eq!(layers.origin("items[1].id"), Some(&Origin::Line(6)));
        assert_eq!(layers.origin("items[1]"), Some(&Origin::Line(5)));
        for unset in ["one.flag", "items[0].id", "items[2]", "items[x]", "items.id"] {
            assert_eq!(layers.origin(unset), None, "{unset}");
        }
        assert_eq!(layers.origin("one.count.x"), None);
    }
}
