//! The flags of `aegis propose` that say when a vote opens, and how it recurs.

use aegis_answers::proposals::DraftSettings;
use aegis_explain::time::{local, parse_local, parse_moment, parse_zone, zone_in};
use aegis_ledger::Interval;
use clap::Args;
use jiff::tz::TimeZone;
use jiff::{Span, Timestamp};

use crate::terminal::failure::{Exit, Failure};

#[derive(Debug, Default, Args)]
pub(crate) struct ScheduleFlags {
    /// Open voting at this time, like 2027-01-04T09:00+01:00 or '2027-01-04T09:00[Europe/Berlin]'; --period is counted
    /// from then
    #[arg(long, value_name = "TIME", conflicts_with = "open", hide_short_help = true)]
    opens: Option<String>,
    /// Start a new vote on the same text at this interval, like 1w, 14d or 1mo; needs --times or --until
    #[arg(long, value_name = "INTERVAL", requires = "end_of_series", value_parser = parse_interval, hide_short_help = true)]
    every: Option<Interval>,
    /// With --every: how many votes there are, including the first
    #[arg(long, value_name = "N", requires = "every", group = "end_of_series", hide_short_help = true)]
    times: Option<u32>,
    /// With --every: the latest time at which a vote can open
    #[arg(long, value_name = "TIME", requires = "every", group = "end_of_series", hide_short_help = true)]
    until: Option<String>,
    /// With --every: keep the local time in this zone, like Europe/Berlin, when its clocks change. By default it is the
    /// zone that --opens names, or else UTC
    #[arg(long, value_name = "ZONE", requires = "every", value_parser = parse_zone, hide_short_help = true)]
    time_zone: Option<TimeZone>,
}

impl ScheduleFlags {
    pub(crate) fn settings(&self, now: Timestamp) -> Result<DraftSettings, Failure> {
        let zone = self.zone()?;
        let time = |flag, typed: &Option<String>| {
            let time = typed.as_deref().map(|typed| match &zone {
                Some(zone) if !typed.ends_with(']') => parse_local(typed, zone),
                _ => parse_moment(typed),
            });
            time.transpose().map_err(|advice| invalid(flag, &advice))
        };
        let mut settings = DraftSettings {
            opens_at: time("--opens", &self.opens)?,
            every: self.every,
            times: self.times,
            until: time("--until", &self.until)?,
            ..DraftSettings::default()
        };
        settings.time_zone = zone.and_then(|zone| settings.offsets_in(&zone, now));
        if self.time_zone.is_some() && self.every.is_some_and(|every| !every.is_of_calendar()) {
            let advice = "only days, weeks and months keep a local time; leave it out, or change --every";
            return Err(invalid("--time-zone", advice));
        }
        Ok(settings)
    }

    /// The zone that the series follows, and in which times without an offset are read.
    fn zone(&self) -> Result<Option<TimeZone>, Failure> {
        match (&self.time_zone, &self.opens) {
            (None, Some(opens)) if self.every.is_some() => zone_in(opens).map_err(|advice| invalid("--opens", &advice)),
            (zone, _) => Ok(zone.clone()),
        }
    }
}

fn invalid(flag: &str, advice: &str) -> Failure {
    Failure::say(Exit::Usage, format_args!("invalid value for {flag}: {advice}"))
}

/// Says in the author's own time zone when voting opens.
pub(crate) fn describe_opening(settings: &DraftSettings) -> Option<String> {
    let opens = settings.opens_at?;
    Some(format!("voting opens by itself at {}", local(opens)))
}

/// Warns if a series follows UTC, although the clocks in the author's own zone change during it.
pub(crate) fn utc_warning(settings: &DraftSettings, own: &TimeZone, now: Timestamp) -> Option<String> {
    let started = DraftSettings { opens_at: settings.opens_at.or(Some(now)), ..settings.clone() };
    let offsets = started.offsets_in(own, now)?;
    (settings.time_zone.is_none() && !offsets.changes.is_empty()).then(|| {
        format!(
            "these votes follow UTC, so their local time moves when the clocks change; `--time-zone {}` would keep it",
            offsets.name
        )
    })
}

/// Parses the time between two votes: a number with a single unit, like 14d.
fn parse_interval(text: &str) -> Result<Interval, String> {
    let span: Option<Span> = text.parse().ok();
    let parts = span.map_or([0; 6], |span| {
        [
            span.get_years().into(),
            span.get_months().into(),
            span.get_weeks().into(),
            span.get_days().into(),
            span.get_hours().into(),
            span.get_minutes(),
        ]
    });
    let interval = match parts.map(|count: i64| u32::try_from(count).ok()) {
        [Some(years), Some(0), Some(0), Some(0), Some(0), Some(0)] => years.checked_mul(12).map(Interval::Months),
        [Some(0), Some(months), Some(0), Some(0), Some(0), Some(0)] => Some(Interval::Months(months)),
        [Some(0), Some(0), Some(weeks), Some(0), Some(0), Some(0)] => Some(Interval::Weeks(weeks)),
        [Some(0), Some(0), Some(0), Some(days), Some(0), Some(0)] => Some(Interval::Days(days)),
        [Some(0), Some(0), Some(0), Some(0), Some(hours), Some(0)] => Some(Interval::Hours(hours)),
        [Some(0), Some(0), Some(0), Some(0), Some(0), Some(minutes)] => Some(Interval::Minutes(minutes)),
        _ => None,
    };
    let is_rounded = span.is_some_and(|span| span.get_seconds() != 0);
    let interval = interval.filter(|_| parts != [0; 6] && !is_rounded);
    interval.ok_or_else(|| "write it like 1w, 14d, 12h or 1mo".to_owned())
}

#[cfg(test)]
mod tests {
    use clap::Parser;
    use serde_json::json;

    use super::*;

    #[derive(Parser)]
    struct Typed {
        #[arg(long)]
        open: bool,
        #[command(flatten)]
        flags: ScheduleFlags,
    }

    fn now() -> Timestamp {
        "2027-01-01T00:00:00Z".parse().unwrap()
    }

    fn typed(words: &str) -> Result<DraftSettings, Failure> {
        let words = ["propose"].into_iter().chain(words.split(' '));
        Typed::try_parse_from(words).unwrap().flags.settings(now())
    }

    #[test]
    fn a_named_zone_brings_its_offsets_into_the_document() {
        aegis_testkit::needs!("tzdata");
        let changes = json!([{"at": "2027-03-28T01:00:00.000Z", "offset_minutes": 120}]);
        let expected = json!({"name": "Europe/Berlin", "offset_minutes": 60, "changes": changes});
        for words in [
            "--opens 2027-03-22T09:00[Europe/Berlin] --times 3",
            "--opens 2027-03-22T09:00[Europe/Berlin] --until 2027-04-05T09:00",
            "--opens 2027-03-22T09:00 --time-zone Europe/Berlin --times 3",
            "--opens 2027-03-22T04:00[America/New_York] --time-zone Europe/Berlin --times 3",
        ] {
            let settings = typed(&format!("{words} --every 1w")).unwrap();
            let settings = &settings.metadata().unwrap()["aegis"];
            assert_eq!(settings["opens_at"], "2027-03-22T08:00:00Z", "{words}");
            assert_eq!(settings["time_zone"], expected, "{words}");
        }
        let longest = typed("--time-zone Australia/Sydney --every 1y --times 1000").unwrap();
        assert_eq!(longest.time_zone.unwrap().check(), Ok(()));
    }

    #[test]
    fn only_days_weeks_and_months_follow_a_zone() {
        aegis_testkit::needs!("tzdata");
        for more in ["", " --every 12h --times 3"] {
            let settings = typed(&format!("--opens 2027-03-22T09:00[Europe/Berlin]{more}"));
            assert_eq!(settings.unwrap().time_zone, None);
        }
        for (words, expected) in [
            ("--time-zone UTC --every 12h --times 3", "only days"),
            ("--opens 2027-03-22T09:00", "the time zone is missing"),
        ] {
            let told = typed(words).unwrap_err().to_string();
            assert!(told.contains(expected), "{told}");
        }
    }

    #[test]
    fn an_author_is_warned_if_the_votes_will_move() {
        aegis_testkit::needs!("tzdata");
        let berlin = parse_zone("Europe/Berlin").unwrap();
        let warning = |words| utc_warning(&typed(words).unwrap(), &berlin, now());
        let told = warning("--every 1w --times 20").unwrap();
        assert!(told.contains("--time-zone Europe/Berlin"), "{told}");
        assert_eq!(warning("--every 1w --times 3"), None);
        assert_eq!(warning("--every 1w --times 20 --time-zone UTC"), None);
    }

    #[test]
    fn an_interval_has_a_single_unit() {
        aegis_testkit::needs!("tzdata");
        for (text, expected) in [
            ("1w", Interval::Weeks(1)),
            ("14d", Interval::Days(14)),
            ("1 month", Interval::Months(1)),
            ("2y", Interval::Months(24)),
            ("90m", Interval::Minutes(90)),
            ("12h", Interval::Hours(12)),
        ] {
            assert_eq!(parse_interval(text), Ok(expected), "{text}");
        }
        for text in ["", "weekly", "0d", "-1w", "1w 1d", "30s", "1m 30s"] {
            assert!(parse_interval(text).is_err(), "{text}");
        }
    }
}
