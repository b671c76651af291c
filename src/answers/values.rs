//! The JSON forms of ids, times, exact numbers and words.

use std::fmt::{self, Display};
use std::ops::Deref;
use std::str::FromStr;

use aegis_ledger::{LedgerTime, Ppb};
use jiff::Timestamp;
use jiff::civil::{DateTime, date};
use serde::de::Unexpected;
use serde::{Deserialize, Deserializer, Serialize, Serializer, de, ser};
use serde_json::value::RawValue;

/// A value that is a string in JSON, as [`Display`] writes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Text<T>(pub T);

impl<T> Deref for Text<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T: Display> Display for Text<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.0.to_string())
    }
}

impl<T: Display> Serialize for Text<T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(&self.0)
    }
}

impl<'de, T: FromStr<Err: Display>> Deserialize<'de> for Text<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        text.parse().map(Self).map_err(de::Error::custom)
    }
}

/// A time as RFC 3339 in UTC.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Time(pub LedgerTime);

impl Time {
    /// Converts the time. Times after the year 9999 become the latest [`Timestamp`].
    pub fn timestamp(self) -> Timestamp {
        let milliseconds = i64::try_from(self.0.0).unwrap_or(i64::MAX);
        Timestamp::from_millisecond(milliseconds).unwrap_or(Timestamp::MAX)
    }
}

impl Serialize for Time {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.0.rfc3339())
    }
}

impl<'de> Deserialize<'de> for Time {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        // A `Timestamp` cannot hold the last hours of the year 9999.
        let text = String::deserialize(deserializer)?;
        let time = text.strip_suffix('Z').and_then(|time| time.parse().ok());
        let since = |time: DateTime| time.duration_since(date(1970, 1, 1).into());
        let milliseconds = time.and_then(|time| u64::try_from(since(time).as_millis()).ok());
        let invalid = || de::Error::invalid_value(Unexpected::Str(&text), &"a time in UTC");
        Ok(Self(LedgerTime(milliseconds.ok_or_else(invalid)?)))
    }
}

/// A decimal as a JSON number with all its digits. Serde cannot read it inside of a flattened or untagged type.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Decimal(pub Ppb);

impl Display for Decimal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(&self.0.to_string())
    }
}

impl Serialize for Decimal {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        RawValue::from_string(self.0.to_string()).map_err(ser::Error::custom)?.serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Decimal {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let number = Box::<RawValue>::deserialize(deserializer)?;
        number.get().parse().map(Self).map_err(de::Error::custom)
    }
}

/// A word from a list to which a newer node can add, such as a status.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(untagged)]
pub enum Extensible<T> {
    Known(T),
    Unknown(String),
}

impl<T: Copy> Extensible<T> {
    pub const fn known(&self) -> Option<T> {
        match self {
            Self::Known(word) => Some(*word),
            Self::Unknown(_) => None,
        }
    }
}

impl<T> From<T> for Extensible<T> {
    fn from(word: T) -> Self {
        Self::Known(word)
    }
}

impl<T: PartialEq> PartialEq<T> for Extensible<T> {
    fn eq(&self, other: &T) -> bool {
        matches!(self, Self::Known(word) if word == other)
    }
}

/// Writes the word as it stands in JSON.
impl<T: Serialize> Display for Extensible<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.serialize(f)
    }
}

#[cfg(test)]
mod tests {
    use aegis_ledger::{ProposalNo, Status};

    use super::*;

    #[test]
    fn values_are_read_as_they_are_written() {
        type Values = (Text<ProposalNo>, Time, [Decimal; 3]);
        let json = r#"["prop_7","2026-05-28T20:26:40.123Z",[0.490196078,1,18446744073.709551615]]"#;
        let values: Values = serde_json::from_str(json).unwrap();
        assert_eq!(values.0, Text(ProposalNo(7)));
        assert_eq!(values.1, Time(LedgerTime(1_780_000_000_123)));
        assert_eq!(values.2.map(|it| it.0.0), [490_196_078, Ppb::ONE.0, u64::MAX]);
        assert_eq!(serde_json::to_string(&values).unwrap(), json);
    }

    #[test]
    fn the_latest_time_can_be_read() {
        let json = serde_json::to_string(&Time(LedgerTime(u64::MAX))).unwrap();
        let time: Time = serde_json::from_str(&json).unwrap();
        assert_eq!(time.0.rfc3339(), "9999-12-31T23:59:59.999Z");
        assert_eq!(time.timestamp(), Timestamp::MAX);
    }

    #[test]
    fn a_word_of_a_newer_node_is_kept() {
        let json = r#"["voting","paused"]"#;
        let [known, new]: [Extensible<Status>; 2] = serde_json::from_str(json).unwrap();
        assert_eq!((known.known(), new.known()), (Some(Status::Voting), None));
        assert_eq!(format!("{known:7}|{new}"), "voting |paused");
        assert_eq!(serde_json::to_string(&[known, new]).unwrap(), json);
    }
}
