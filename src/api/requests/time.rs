//! Parses the times in requests.

use aegis_ledger::LedgerTime;
use jiff::Timestamp;
use jiff::fmt::temporal::Pieces;

use crate::problem::Problem;

/// Parses an RFC 3339 time. If it has no time zone, the error says so.
pub(crate) fn parse_time(field: &str, text: &str) -> Result<LedgerTime, Problem> {
    let time: Result<Timestamp, _> = text.parse();
    time.ok().and_then(ledger_time).ok_or_else(|| {
        let reason = if is_after_last(text) {
            "it is later than 9999-12-30T22:00:00Z, the latest time that is supported"
        } else if text.parse::<jiff::civil::DateTime>().is_ok() {
            "it has no time zone: end it with Z for UTC, or with an offset like +01:00"
        } else {
            "it is not an RFC 3339 time like 2027-12-31T23:59:59Z"
        };
        Problem::invalid_field(field, reason)
    })
}

/// Parses the time when something ends. Many programs write the end of the year 9999 if there is no end. This is
/// replaced by the latest time that every client can read.
pub(crate) fn parse_end(field: &str, text: &str) -> Result<LedgerTime, Problem> {
    let last = is_after_last(text).then(|| ledger_time(Timestamp::MAX));
    last.flatten().map_or_else(|| parse_time(field, text), Ok)
}

fn ledger_time(time: Timestamp) -> Option<LedgerTime> {
    u64::try_from(time.as_millisecond()).ok().map(LedgerTime)
}

/// Whether a text is an RFC 3339 time in the last hours of the year 9999, which are too late for a [`Timestamp`].
fn is_after_last(text: &str) -> bool {
    let of_last_year = |pieces: Pieces<'_>| pieces.date().year() == 9999 && pieces.offset().is_some();
    text.parse::<Timestamp>().is_err() && Pieces::parse(text).is_ok_and(of_last_year)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_end_may_be_in_the_year_9999() {
        let last = ledger_time(Timestamp::MAX).unwrap();
        for text in ["9999-12-31T23:59:59Z", "9999-12-31T23:59:59.999+00:00", "9999-12-31T23:59:59-12:00"] {
            assert_eq!(parse_end("end", text).unwrap(), last, "{text}");
            let refused = parse_time("time", text).unwrap_err();
            assert!(refused.detail().contains("latest time"), "{refused:?}");
        }
        let early = "9999-12-30T00:00:00Z";
        assert!(parse_end("end", early).unwrap() < last);
        for wrong in ["9999-12-31T23:59:59", "9999-13-31T23:59:59Z", "10000-01-01T00:00:00Z", ""] {
            let refused = parse_end("end", wrong).unwrap_err();
            assert!(!refused.detail().contains("latest time"), "{refused:?}");
        }
    }
}
