//! Times as people read them. Pages show them in UTC; a script changes them to the reader's time zone.

use std::fmt;

use aegis_answers::Time;
use askama::filters::HtmlSafe;
use jiff::Timestamp;
use jiff::tz::TimeZone;

/// A time, like `Friday 8 January, 17:05 UTC`. The year is left out if it is the present one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Moment(pub(crate) Timestamp);

impl From<Timestamp> for Moment {
    fn from(time: Timestamp) -> Self {
        Self(time)
    }
}

impl From<Time> for Moment {
    fn from(time: Time) -> Self {
        Self(time.timestamp())
    }
}

impl fmt::Display for Moment {
    /// Writes a `time` element.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let time = self.0.to_zoned(TimeZone::UTC);
        let is_of_this_year = time.year() == Timestamp::now().to_zoned(TimeZone::UTC).year();
        let shown = time.strftime(match is_of_this_year {
            true => "%A %-d %B, %H:%M UTC",
            false => "%A %-d %B %Y, %H:%M UTC",
        });
        write!(f, "<time datetime=\"{}\">{shown}</time>", self.0)
    }
}

/// A `time` element consists only of digits, names of days and months, and its tags.
impl HtmlSafe for Moment {}

/// The time that is left for voting.
#[derive(Clone, Debug)]
pub(crate) enum TimeLeft {
    /// A sentence without users' texts.
    Words(String),
    /// A script counts the seconds until this time.
    LastCall(Timestamp),
}

impl TimeLeft {
    pub(crate) fn in_meeting(last_call_ends: Option<Time>) -> Self {
        match last_call_ends {
            Some(ends) => Self::LastCall(ends.timestamp()),
            None => Self::Words("Voting ends after a last call.".to_owned()),
        }
    }
}

impl fmt::Display for TimeLeft {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Words(words) => f.write_str(words),
            Self::LastCall(ends) => write!(
                f,
                "<b class=\"soon\" role=\"timer\" data-countdown=\"{}\">Last call: voting ends at {} UTC.</b>",
                ends.as_millisecond(),
                ends.strftime("%H:%M:%S")
            ),
        }
    }
}

impl HtmlSafe for TimeLeft {}

/// Says how much time is left until a deadline, as a sentence.
pub(crate) fn time_left(deadline: Timestamp, now: Timestamp) -> String {
    let seconds = deadline.duration_since(now).as_secs();
    if seconds <= 0 {
        return "The time is over.".to_owned();
    }
    let parts = [
        (seconds / 86_400, "day"),
        (seconds / 3_600 % 24, "hour"),
        (seconds / 60 % 60, "minute"),
    ];
    // The largest unit and the one below it.
    let first = parts.iter().position(|(count, _)| *count > 0);
    let Some(first) = first else {
        return "Less than a minute is left.".to_owned();
    };
    let shown: Vec<_> = parts
        .iter()
        .skip(first)
        .take(2)
        .filter(|(count, _)| *count > 0)
        .collect();
    let texts = shown.iter().map(|(count, unit)| match count {
        1 => format!("1 {unit}"),
        count => format!("{count} {unit}s"),
    });
    let texts: Vec<_> = texts.collect();
    let verb = match shown.as_slice() {
        [(1, _)] => "is",
        _ => "are",
    };
    format!("{} {verb} left.", texts.join(" and "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_moment_names_day_and_time_zone() {
        let moment = Moment("2004-01-09T17:05:00Z".parse().unwrap());
        let expected =
            "<time datetime=\"2004-01-09T17:05:00Z\">Friday 9 January 2004, 17:05 UTC</time>";
        assert_eq!(moment.to_string(), expected);
    }

    #[test]
    fn the_time_left_has_at_most_two_units() {
        let now: Timestamp = "2027-01-01T00:00:00Z".parse().unwrap();
        for (deadline, expected) in [
            ("2027-01-03T04:05:06Z", "2 days and 4 hours are left."),
            ("2027-01-02T00:00:59Z", "1 day is left."),
            ("2027-01-01T01:38:00Z", "1 hour and 38 minutes are left."),
            ("2027-01-01T00:01:00Z", "1 minute is left."),
            ("2027-01-01T00:00:59Z", "Less than a minute is left."),
            ("2027-01-01T00:00:00Z", "The time is over."),
        ] {
            assert_eq!(time_left(deadline.parse().unwrap(), now), expected);
        }
    }
}
