//! Ledger times in serialised data: RFC 3339 text in JSON, milliseconds in binary formats.

use aegis_crypto::json;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use crate::refusals::{Reason, Refusal};
use crate::types::LedgerTime;

/// Reads an RFC 3339 time.
pub(crate) fn parse_time(field: &str, text: &str) -> Result<LedgerTime, Refusal> {
    let not_a_time = || {
        let shown = text.chars().take(40).collect();
        Refusal::invalid(field, Reason::NotATime(shown))
    };
    let timestamp: jiff_0_2::Timestamp = text.parse().map_err(|_| not_a_time())?;
    u64::try_from(timestamp.as_millisecond()).map(LedgerTime).map_err(|_| not_a_time())
}

pub(crate) fn serialize<S: Serializer>(time: &LedgerTime, to: S) -> Result<S::Ok, S::Error> {
    if to.is_human_readable() { to.serialize_str(&time.rfc3339()) } else { time.serialize(to) }
}

pub(crate) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<LedgerTime, D::Error> {
    if !from.is_human_readable() {
        return LedgerTime::deserialize(from);
    }
    let text = String::deserialize(from)?;
    parse_time("time", &text).map_err(json::refuse)
}

/// Serialises an optional time like [`serialize`] and [`deserialize`].
pub(crate) mod optional {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    use crate::types::LedgerTime;

    #[derive(Serialize, Deserialize)]
    #[serde(transparent)]
    struct Moment(#[serde(with = "crate::refusals::moment")] LedgerTime);

    pub(crate) fn serialize<S: Serializer>(time: &Option<LedgerTime>, to: S) -> Result<S::Ok, S::Error> {
        time.map(Moment).serialize(to)
    }

    pub(crate) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Option<LedgerTime>, D::Error> {
        Ok(Option::<Moment>::deserialize(from)?.map(|Moment(time)| time))
    }
}
