//! Times as people read them. Pages show them in UTC; a script changes them to the reader's time zone.

use aegis_answers::Time;
use aegis_language::{Text, ToText, t};

use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;

use crate::words::written_as_text;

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

impl Moment {
    /// Writes the time with its year, and with its zone also after the script has changed it.
    pub(crate) fn in_full(self) -> Text {
        self.words(true).within("time", &[("datetime", &self.0.to_string()), ("data-full", "")])
    }

    fn words(self, has_year: bool) -> Text {
        let time = self.0.to_zoned_datetime(TimeZone::UTC);
        let english = time.strftime(if has_year { "%A %-d %B %Y, %H:%M UTC" } else { "%A %-d %B, %H:%M UTC" });
        Text::english_or(english, aegis_explain::time::numeric(&time))
    }
}

impl ToText for Moment {
    fn to_text(&self) -> Text {
        let year = |time: Timestamp| time.to_zoned_datetime(TimeZone::UTC).year();
        let words = self.words(year(self.0) != year(Timestamp::now()));
        words.within("time", &[("datetime", &self.0.to_string())])
    }
}

written_as_text!(Moment);

pub(crate) fn day(date: Date) -> Text {
    aegis_explain::time::numeric_day(date).within("time", &[("datetime", &date.to_string())])
}

/// Says how much time is left for a vote in a meeting. A script counts the seconds of a last call.
pub(crate) fn time_left_in_meeting(last_call_ends: Option<Time>) -> Text {
    let Some(ends) = last_call_ends.map(Time::timestamp) else {
        return t!("time-voting-ends-after");
    };
    let attributes = [("class", "soon"), ("role", "timer"), ("data-countdown", &ends.as_millisecond().to_string())];
    t!("time-last-call-voting", time = ends.strftime("%H:%M:%S").to_string()).within("b", &attributes)
}

/// Says how much time is left until a deadline, as a sentence.
pub(crate) fn time_left(deadline: Timestamp, now: Timestamp) -> Text {
    let seconds = deadline.duration_since(now).as_secs();
    let (days, hours, minutes) = (seconds / 86_400, seconds / 3_600 % 24, seconds / 60 % 60);
    let both = |larger: Text, smaller: Text| t!("time-left", larger, smaller);
    match (days, hours, minutes) {
        _ if seconds <= 0 => t!("time-time-over"),
        (0, 0, 0) => t!("time-less-than-minute-left"),
        (0, 0, _) => t!("time-minute-minutes-left", minutes),
        (0, _, 0) => t!("time-hour-hours-left", hours),
        (0, ..) => both(t!("time-hours", count = hours), t!("time-minutes", count = minutes)),
        (_, 0, _) => t!("time-day-days-left", days),
        _ => both(t!("time-days", count = days), t!("time-hours", count = hours)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_moment_names_day_and_time_zone() {
        let moment = Moment("2004-01-09T17:05:00Z".parse().unwrap());
        let expected = "<time datetime=\"2004-01-09T17:05:00Z\">Friday 9 January 2004, 17:05 UTC</time>";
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
