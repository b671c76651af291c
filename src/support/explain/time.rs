//! Times and durations as people read and type them.

use aegis_language::{Text, t};
use jiff::civil::{Date, DateTime};
use jiff::fmt::temporal::{Pieces, TimeZoneAnnotation, TimeZoneAnnotationKind};
use jiff::tz::{AmbiguousOffset, TimeZone};
use jiff::{Span, SpanRelativeTo, Timestamp, ZonedDateTime};

/// Formats a time in this machine's time zone, and names the zone.
pub fn local(time: Timestamp) -> String {
    in_zone(time, &TimeZone::system())
}

fn in_zone(time: Timestamp, zone: &TimeZone) -> String {
    let time = time.to_zoned_datetime(zone.clone());
    let format = if time.offset().is_zero() { "%Y-%m-%d %H:%M UTC" } else { "%Y-%m-%d %H:%M UTC%:z" };
    time.strftime(format).to_string()
}

/// Writes a day with digits, in the order of the language.
pub fn numeric_day(date: Date) -> Text {
    let [day, month] = ["%d", "%m"].map(|format| Text::number(date.strftime(format)));
    t!("time-numeric-day", year = i32::from(date.year()), month, day)
}

/// Writes a time with digits, and names its zone. It needs no names of days and months.
pub fn numeric(time: &ZonedDateTime) -> Text {
    let clock = time.strftime("%H:%M %Z").to_string();
    t!("time-numeric", day = numeric_day(time.date()), clock)
}

/// Formats the time that is left until a deadline, roughly.
pub fn left(deadline: Timestamp, now: Timestamp) -> Text {
    let seconds = deadline.duration_since(now).as_secs();
    let minutes = seconds / 60;
    match minutes {
        _ if seconds < 0 => t!("time-over"),
        ..2 => t!("time-in-s", seconds),
        2..120 => t!("time-min", minutes),
        120..2_880 => t!("time-hour-hours", hours = minutes / 60),
        _ => t!("time-day-days", days = minutes / 1_440),
    }
}

/// Writes a duration in the largest unit that fits it exactly.
pub fn duration(seconds: u64) -> Text {
    let count = |unit_s| seconds.is_multiple_of(unit_s).then_some(seconds / unit_s);
    match [86_400, 3_600, 60].map(count) {
        [Some(count), ..] => t!("time-days", count),
        [_, Some(count), _] => t!("time-hours", count),
        [.., Some(count)] => t!("time-minutes", count),
        _ => t!("time-seconds", count = seconds),
    }
}

/// Parses a time, which must end with its offset, or with a time zone like `[Europe/Berlin]`.
pub fn parse_moment(text: &str) -> Result<Timestamp, String> {
    parse_moment_in(text, &TimeZone::system())
}

fn parse_moment_in(text: &str, zone: &TimeZone) -> Result<Timestamp, String> {
    if let Ok(time) = text.parse() {
        return Ok(time);
    }
    let is_of_last_year = |pieces: Pieces<'_>| pieces.date().year() == 9999 && pieces.offset().is_some();
    if Pieces::parse(text).is_ok_and(is_of_last_year) {
        return Err("the latest time that can be given is 9999-12-30T22:00:00Z".to_owned());
    }
    if let Some(named) = zone_in(text)? {
        return parse_local(text, &named);
    }
    let Ok(local) = text.parse::<DateTime>() else {
        return Err("write it like 2027-12-31T23:59:59Z".to_owned());
    };
    let here = local.to_zoned_datetime(zone.clone());
    let here = here.map_or_else(|_| String::new(), |here| here.strftime("%:z").to_string());
    let written = local.strftime("%Y-%m-%dT%H:%M:%S");
    Err(format!(
        "the time zone is missing: write {written}Z for UTC, {written}{here} for local time, or a zone like \
         '{written}[Europe/Berlin]'"
    ))
}

/// Looks up a time zone like `Europe/Berlin` in this machine's data.
pub fn parse_zone(name: &str) -> Result<TimeZone, String> {
    TimeZone::get(name).map_err(|_| {
        if jiff::tz::db().is_definitively_empty() {
            "this machine has no data on time zones; install the package tzdata".to_owned()
        } else {
            format!("there is no time zone {name:?}; use a name like Europe/Berlin")
        }
    })
}

/// Returns the time zone that a time names in square brackets.
pub fn zone_in(text: &str) -> Result<Option<TimeZone>, String> {
    let pieces = Pieces::parse(text).ok();
    match pieces.as_ref().and_then(Pieces::time_zone_annotation).map(TimeZoneAnnotation::kind) {
        Some(TimeZoneAnnotationKind::Named(name)) => parse_zone(name.as_str()).map(Some),
        _ => Ok(None),
    }
}

/// Parses a time that needs no offset, since its zone is known. If the clocks show it twice, it means the first time.
pub fn parse_local(text: &str, zone: &TimeZone) -> Result<Timestamp, String> {
    if let Ok(time) = text.parse() {
        return Ok(time);
    }
    let advice = |_| "write it like 2027-12-31T09:00".to_owned();
    let local = text.parse::<DateTime>().map_err(advice)?;
    let time = zone.to_ambiguous_timestamp(local);
    if let AmbiguousOffset::Gap { .. } = time.offset() {
        let skipped = local.strftime("%H:%M on %Y-%m-%d");
        return Err(format!("the clocks skip {skipped} in this time zone; choose another time"));
    }
    time.earlier().map_err(advice)
}

/// Parses a duration, like `3600` (seconds), `90m`, `12h` or `7 days`, and returns it in seconds.
pub fn parse_seconds(text: &str) -> Result<u64, String> {
    if let Ok(seconds) = text.parse() {
        return Ok(seconds);
    }
    let span = text.parse::<Span>().ok();
    let lasts = span.and_then(|span| span.to_duration(SpanRelativeTo::days_are_24_hours()).ok());
    let seconds = lasts.and_then(|lasts| u64::try_from(lasts.as_secs()).ok());
    seconds.ok_or_else(|| "write it in seconds, or like 90m, 12h or 7d".to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn berlin() -> TimeZone {
        TimeZone::posix("CET-1CEST,M3.5.0,M10.5.0/3").unwrap()
    }

    #[test]
    fn a_time_is_shown_in_the_local_time_zone() {
        for (time, zone, expected) in [
            ("2027-01-02T00:00:00Z", TimeZone::UTC, "2027-01-02 00:00 UTC"),
            ("2027-01-02T00:00:00Z", berlin(), "2027-01-02 01:00 UTC+01:00"),
            ("2027-07-02T00:00:00Z", berlin(), "2027-07-02 02:00 UTC+02:00"),
        ] {
            assert_eq!(in_zone(time.parse().unwrap(), &zone), expected);
        }
    }

    #[test]
    fn a_time_without_a_time_zone_is_refused_with_a_suggestion() {
        let expected: Timestamp = "2027-07-02T16:00:00Z".parse().unwrap();
        for text in ["2027-07-02T16:00:00Z", "2027-07-02 18:00+02:00"] {
            assert_eq!(parse_moment_in(text, &berlin()), Ok(expected), "{text}");
        }
        for text in ["2027-07-02T18:00:00", "2027-07-02 18:00"] {
            let told = parse_moment_in(text, &berlin()).unwrap_err();
            assert!(told.contains("2027-07-02T18:00:00Z for UTC"), "{told}");
            assert!(told.contains("2027-07-02T18:00:00+02:00 for local time"), "{told}");
        }
        let late = parse_moment_in("9999-12-31T23:59:59Z", &berlin());
        assert!(late.unwrap_err().contains("latest time"));
        assert!(parse_moment_in("tomorrow", &berlin()).unwrap_err().contains("like"));
    }

    #[test]
    fn a_time_can_name_its_zone() {
        for (text, expected) in [
            ("2027-03-22T09:00[Europe/Berlin]", "2027-03-22T08:00:00Z"),
            ("2027-03-29 09:00[europe/berlin]", "2027-03-29T07:00:00Z"),
            ("2027-10-31T02:30[Europe/Berlin]", "2027-10-31T00:30:00Z"),
            ("2027-10-31T02:30+01:00[Europe/Berlin]", "2027-10-31T01:30:00Z"),
        ] {
            assert_eq!(parse_moment(text), Ok(expected.parse().unwrap()), "{text}");
        }
        for (text, expected) in [
            ("2027-03-28T02:30[Europe/Berlin]", "the clocks skip 02:30 on 2027-03-28"),
            ("2027-03-22T09:00[Berlin]", "there is no time zone \"Berlin\""),
        ] {
            let told = parse_moment(text).unwrap_err();
            assert!(told.contains(expected), "{told}");
        }
    }

    #[test]
    fn a_duration_has_the_largest_unit_that_fits() {
        let written = [86_400, 604_800, 5_400, 7_200, 61].map(duration);
        let expected = ["1 day", "7 days", "90 minutes", "2 hours", "61 seconds"];
        assert_eq!(written, expected);
    }

    #[test]
    fn a_duration_can_be_typed_with_a_unit() {
        for (text, expected) in [("60", 60), ("90m", 5_400), ("12h", 43_200), ("7d", 604_800), ("1w", 604_800)] {
            assert_eq!(parse_seconds(text), Ok(expected), "{text}");
        }
        for text in ["", "soon", "-5", "-1h", "1 month"] {
            assert!(parse_seconds(text).is_err(), "{text}");
        }
    }
}
