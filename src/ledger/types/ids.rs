//! Identifiers and units. Each has exactly one textual form, and parsing is strict.

use std::fmt;
use std::str::FromStr;
use std::sync::Arc;

use aegis_crypto::json;
use serde::de::{self, Visitor};
use serde::{Deserialize, Deserializer, Serialize};

/// The name of the space that always exists.
pub const DEFAULT_SPACE: &str = "default";

/// A text is not a valid identifier of the expected kind.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("`{text}` is not {expected}")]
pub struct IdError {
    /// The text, cut to 80 characters.
    pub text: String,
    /// A description of valid identifiers.
    pub expected: &'static str,
}

impl IdError {
    fn new(text: &str, expected: &'static str) -> Self {
        Self { text: text.chars().take(80).collect(), expected }
    }
}

/// Parses decimal digits without sign, leading zero or overflow.
fn parse_number(digits: &str) -> Option<u64> {
    let canonical = digits == "0" || !digits.starts_with('0');
    let decimal = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    if canonical && decimal { digits.parse().ok() } else { None }
}

/// A proposal's number. Proposals are numbered from 1 in the order of submission; the text form is `prop_<number>`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ProposalNo(pub u64);

impl fmt::Display for ProposalNo {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "prop_{}", self.0)
    }
}

impl FromStr for ProposalNo {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Self, IdError> {
        text.strip_prefix("prop_")
            .and_then(parse_number)
            .map(Self)
            .ok_or_else(|| IdError::new(text, "a proposal id like prop_17"))
    }
}

/// The id of a ballot. The ballots of a proposal are numbered from 1 in the order of their acceptance; the text form is
/// `vote_<proposal>_<number>`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct VoteId {
    pub proposal: ProposalNo,
    pub number: u64,
}

impl fmt::Display for VoteId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "vote_{}_{}", self.proposal.0, self.number)
    }
}

impl FromStr for VoteId {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Self, IdError> {
        text.strip_prefix("vote_")
            .and_then(|rest| rest.split_once('_'))
            .and_then(|(proposal, number)| {
                Some(Self { proposal: ProposalNo(parse_number(proposal)?), number: parse_number(number)? })
            })
            .ok_or_else(|| IdError::new(text, "a vote id like vote_17_203"))
    }
}

/// Short names that people choose. They are checked when they are parsed. Clones share the memory of the text.
macro_rules! names {
    ($($(#[$doc:meta])+ $name:ident of $marks:literal, $expected:literal;)+) => {$(
        $(#[$doc])+
        #[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
        #[serde(transparent)]
        pub struct $name(Arc<str>);

        impl $name {
            /// The greatest length in bytes.
            pub const BYTES_MAX: usize = 64;

            pub fn as_str(&self) -> &str {
                &self.0
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(&self.0)
            }
        }

        impl FromStr for $name {
            type Err = IdError;

            fn from_str(text: &str) -> Result<Self, IdError> {
                if is_plain(text, $marks, Self::BYTES_MAX) {
                    Ok(Self(text.into()))
                } else {
                    Err(IdError::new(text, $expected))
                }
            }
        }

        impl TryFrom<String> for $name {
            type Error = IdError;

            fn try_from(text: String) -> Result<Self, IdError> {
                text.parse()
            }
        }

        impl<'de> Deserialize<'de> for $name {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                struct Text;

                impl Visitor<'_> for Text {
                    type Value = $name;

                    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                        f.write_str("a string")
                    }

                    fn visit_str<E: de::Error>(self, text: &str) -> Result<$name, E> {
                        // `json::refuse` marks the message as one of this project. A derived implementation would not.
                        text.parse().map_err(json::refuse)
                    }
                }

                deserializer.deserialize_str(Text)
            }
        }

        impl From<$name> for String {
            fn from(name: $name) -> Self {
                name.as_str().to_owned()
            }
        }
    )+};
}

names! {
    /// The id of an agent: 1 to 64 of `A-Z a-z 0-9 . _ : -`, beginning with a letter or digit.
    AgentId of b"._:-",
        "an agent id: 1 to 64 of A-Z a-z 0-9 . _ : - beginning with a letter or digit";
    /// The name of a validator: 1 to 64 of `A-Z a-z 0-9 . _ : / -`, beginning with a letter or digit. It is also the
    /// key name in signed notes (C2SP signed-note), which must not contain a space or a `+`.
    SeatName of b"._:/-",
        "a validator's name: 1 to 64 of A-Z a-z 0-9 . _ : / - beginning with a letter or digit";
    /// The id of an option of a proposal: 1 to 64 of `A-Z a-z 0-9 . _ : -`, beginning with a letter or digit.
    OptionId of b"._:-",
        "an option: 1 to 64 of A-Z a-z 0-9 . _ : - beginning with a letter or digit";
    /// The name of a policy, a parameter or a module: 1 to 64 of `A-Z a-z 0-9 . _ : -`, beginning
    /// with a letter or digit.
    Name of b"._:-",
        "a name: 1 to 64 of A-Z a-z 0-9 . _ : - beginning with a letter or digit";
}

/// The id of a space: 16 hexadecimal digits, derived from the log when the space is created. The ids of the space's
/// agents begin with it.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(transparent)]
pub struct SpaceId(String);

impl SpaceId {
    /// The length in characters.
    pub(crate) const CHARS: usize = 16;

    /// Wraps a new id. `hex` must have `CHARS` hexadecimal digits.
    pub(crate) const fn drawn(hex: String) -> Self {
        Self(hex)
    }

    pub fn as_str(&self) -> &str {
        &self.0
    }

    /// Returns the smallest id that an agent of this space can have. Used as the start of a range.
    pub(crate) fn first_agent(&self) -> AgentId {
        AgentId(format!("{}.", self.0).into())
    }

    /// Returns the smallest text after the ids of all agents of this space. Used as the start of a range.
    pub(crate) fn after_agents(&self) -> AgentId {
        AgentId(format!("{}/", self.0).into())
    }
}

impl fmt::Display for SpaceId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

impl FromStr for SpaceId {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Self, IdError> {
        let is_hex = |byte: u8| matches!(byte, b'0'..=b'9' | b'a'..=b'f');
        if text.len() == Self::CHARS && text.bytes().all(is_hex) {
            Ok(Self(text.to_owned()))
        } else {
            Err(IdError::new(text, "the id of a space: 16 of 0-9 a-f"))
        }
    }
}

impl<'de> Deserialize<'de> for SpaceId {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        let text = String::deserialize(deserializer)?;
        text.parse().map_err(json::refuse)
    }
}

impl AgentId {
    /// Returns the space that the id's prefix names. The space may not exist.
    pub fn space(&self) -> Option<SpaceId> {
        let (space, _) = self.0.split_once('.')?;
        space.parse().ok()
    }
}

/// Returns true if `text` has at most `bytes_max` bytes, begins with an ASCII letter or digit, and otherwise contains
/// only those and `marks`.
fn is_plain(text: &str, marks: &[u8], bytes_max: usize) -> bool {
    let head = text.bytes().next().is_some_and(|byte| byte.is_ascii_alphanumeric());
    let body = text.bytes().all(|byte| byte.is_ascii_alphanumeric() || marks.contains(&byte));
    head && body && text.len() <= bytes_max
}

/// An agent's number. Agents are numbered from 1 in the order of registration, and no number is used twice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct AgentNo(pub u32);

/// The public number of a bearer token; the text form is `tok_<number>`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct TokenNo(pub u64);

impl fmt::Display for TokenNo {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "tok_{}", self.0)
    }
}

impl FromStr for TokenNo {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Self, IdError> {
        text.strip_prefix("tok_")
            .and_then(parse_number)
            .map(Self)
            .ok_or_else(|| IdError::new(text, "a token id like tok_3"))
    }
}

/// The number of an order to erase texts; the text form is `erasure_<number>`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct ErasureNo(pub u64);

impl fmt::Display for ErasureNo {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "erasure_{}", self.0)
    }
}

impl FromStr for ErasureNo {
    type Err = IdError;

    fn from_str(text: &str) -> Result<Self, IdError> {
        text.strip_prefix("erasure_")
            .and_then(parse_number)
            .map(Self)
            .ok_or_else(|| IdError::new(text, "an order to erase texts, like erasure_3"))
    }
}

/// Ledger time: milliseconds since the Unix epoch. It follows the timestamps that leaders give to log entries, and goes
/// back only if an administrator corrects it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct LedgerTime(pub u64);

impl LedgerTime {
    /// Adds seconds. Saturates.
    #[must_use]
    pub const fn plus_s(self, seconds: u64) -> Self {
        Self(self.0.saturating_add(seconds.saturating_mul(1_000)))
    }

    /// Adds milliseconds. Saturates.
    #[must_use]
    pub const fn plus_ms(self, ms: u64) -> Self {
        Self(self.0.saturating_add(ms))
    }

    /// Milliseconds since `earlier`; 0 if `earlier` is later than this time.
    pub const fn since_ms(self, earlier: Self) -> u64 {
        self.0.saturating_sub(earlier.0)
    }

    /// The last millisecond that RFC 3339 can express.
    const RFC3339_MAX: Self = Self(253_402_300_799_999);

    /// RFC 3339 in UTC with milliseconds. Times after the year 9999 are shown as its last millisecond. Implemented
    /// here, not by a library, because replicated refusals contain the text.
    pub fn rfc3339(self) -> String {
        let Self(ms) = self.min(Self::RFC3339_MAX);
        let (seconds, millis) = (ms / 1_000, ms % 1_000);
        let (days, second) = (seconds / 86_400, seconds % 86_400);
        let (hour, minute, second) = (second / 3_600, second / 60 % 60, second % 60);
        let (year, month, day) = date_of(days);
        format!("{year:04}-{month:02}-{day:02}T{hour:02}:{minute:02}:{second:02}.{millis:03}Z")
    }
}

/// Converts days since 1970-01-01 to year, month and day in the Gregorian calendar.
///
/// Implements `civil_from_days` from Hinnant's "chrono-Compatible Low-Level Date Algorithms". Years begin in March, so
/// the leap day is the last day of its year, and months begin at multiples of 153/5 days. An era is a period of 400
/// years, after which the calendar repeats.
#[expect(
    clippy::arithmetic_side_effects,
    reason = "no day is beyond the year 9999, and every part is taken from a larger whole"
)]
const fn date_of(days: u64) -> (u64, u64, u64) {
    const DAYS_OF_ERA: u64 = 146_097;
    // Days since 0000-03-01.
    let days = days + 719_468;
    let (era, day) = (days / DAYS_OF_ERA, days % DAYS_OF_ERA);
    let leaps = day / 1_460 - day / 36_524 + day / (DAYS_OF_ERA - 1);
    let year = (day - leaps) / 365;
    let day = day - (365 * year + year / 4 - year / 100);
    let month = (5 * day + 2) / 153;
    let day = day - (153 * month + 2) / 5 + 1;
    let (month, next) = if month < 10 { (month + 3, 0) } else { (month - 9, 1) };
    (era * 400 + year + next, month, day)
}

/// An index in the replicated log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct LogIndex(pub u64);

/// The number of a closing. Closings are numbered from 1 in the whole cluster, and the committee uses the number as its
/// sequence number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Ordinal(pub u64);

impl Ordinal {
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }
}

impl fmt::Display for Ordinal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_id_has_exactly_one_text_form() {
        assert_eq!("prop_17".parse(), Ok(ProposalNo(17)));
        assert_eq!("vote_17_203".parse::<VoteId>().map(|id| id.to_string()), Ok("vote_17_203".to_owned()));
        for text in ["prop_", "prop_017", "prop_+1", "prop_-1", "prop_1 ", "vote_1", "prop_18446744073709551616"] {
            assert!(text.parse::<ProposalNo>().is_err(), "{text}");
            assert!(text.parse::<VoteId>().is_err(), "{text}");
        }
    }

    #[test]
    fn agent_ids_are_plain_ascii() {
        assert!("agent-1.a:b_c".parse::<AgentId>().is_ok());
        for text in ["", "-a", "a b", "a/b", "é", "a\n", &"a".repeat(65)] {
            assert!(text.parse::<AgentId>().is_err(), "{text}");
        }
    }

    /// Seat names are written into signed notes, where a `+` or a space would end them.
    #[test]
    fn seat_names_are_plain_ascii() {
        for text in ["v1", "example.com/aegis/v-1_a:b", &"a".repeat(64)] {
            assert!(text.parse::<SeatName>().is_ok(), "{text}");
        }
        for text in ["", "-a", "a b", "a+b", "é", "a\n", "a\u{a0}b", &"a".repeat(65)] {
            assert!(text.parse::<SeatName>().is_err(), "{text}");
        }
    }

    #[test]
    fn time_prints_as_rfc3339() {
        assert_eq!(LedgerTime(1_500).rfc3339(), "1970-01-01T00:00:01.500Z");
        assert_eq!(LedgerTime(u64::MAX).rfc3339(), "9999-12-31T23:59:59.999Z");
        assert_eq!(LedgerTime::RFC3339_MAX.rfc3339(), "9999-12-31T23:59:59.999Z");
        assert_eq!(LedgerTime(951_782_400_000).rfc3339(), "2000-02-29T00:00:00.000Z");
    }

    fn jiff(time: LedgerTime) -> String {
        let time = jiff_0_2::Timestamp::from_millisecond(i64::try_from(time.0).unwrap()).unwrap();
        format!("{time:.3}")
    }

    #[test]
    fn dates_are_right_for_every_day() {
        // jiff cannot represent the last day.
        for day in 0..LedgerTime::RFC3339_MAX.0 / 86_400_000 {
            let time = LedgerTime(day * 86_400_000);
            assert_eq!(time.rfc3339(), jiff(time));
        }
    }

    proptest::proptest! {
        #[test]
        fn times_are_right_for_every_millisecond(ms in 0_u64..253_402_000_000_000) {
            proptest::prop_assert_eq!(LedgerTime(ms).rfc3339(), jiff(LedgerTime(ms)));
        }
    }
}
