//! The times of recurring votes.
//!
//! All times are counted from the first vote, so they do not drift: one month after 31 January is 28 February, and two
//! months after 31 January is 31 March. Days and months are those of the series' time zone, or of UTC.

use jiff_0_2::{Span, Timestamp, tz::TimeZone};
use serde::{Deserialize, Serialize};

use crate::documents::ZoneOffsets;
use crate::documents::zone::LocalTime;
use crate::types::LedgerTime;

/// The maximum number of votes in a series.
pub const REPEATS_MAX: u32 = 1_000;
/// The longest interval, in the units of [`Interval`].
pub(crate) const INTERVAL_MAX: u32 = 1_000;
const MINUTE_S: u64 = 60;
const DAY_S: u64 = 86_400;

/// The interval and the end of a series of votes. An author sets either `times` or `until`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Repeats {
    /// The time between two openings.
    pub every: Interval,
    /// The number of votes, including the first one.
    #[serde(default)]
    pub times: Option<u32>,
    /// The latest time at which a vote of the series may open.
    #[serde(default, with = "crate::refusals::moment::optional")]
    pub until: Option<LedgerTime>,
}

/// The time between two votes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Interval {
    /// A number of minutes.
    Minutes(u32),
    /// A number of hours.
    Hours(u32),
    /// A number of days.
    Days(u32),
    /// A number of weeks.
    Weeks(u32),
    /// A number of calendar months.
    Months(u32),
}

impl Interval {
    pub(crate) const fn count(self) -> u32 {
        match self {
            Self::Minutes(count)
            | Self::Hours(count)
            | Self::Days(count)
            | Self::Weeks(count)
            | Self::Months(count) => count,
        }
    }

    /// The minimum length in seconds. Calendar months differ in length.
    pub(crate) fn least_s(self) -> u64 {
        let unit_s = match self {
            Self::Minutes(_) => MINUTE_S,
            Self::Hours(_) => 60 * MINUTE_S,
            Self::Days(_) => DAY_S,
            Self::Weeks(_) => 7 * DAY_S,
            Self::Months(_) => 28 * DAY_S,
        };
        unit_s.saturating_mul(self.count().into())
    }

    /// Returns true for days, weeks and months, which end at the same time of day as they begin.
    pub const fn is_of_calendar(self) -> bool {
        match self {
            Self::Minutes(_) | Self::Hours(_) => false,
            Self::Days(_) | Self::Weeks(_) | Self::Months(_) => true,
        }
    }

    /// The time that is `intervals` intervals after the first vote. `None` if the calendar does not have it.
    pub fn after(self, first: LedgerTime, intervals: u32, zone: Option<&ZoneOffsets>) -> Option<LedgerTime> {
        let zone = zone.unwrap_or(ZoneOffsets::UTC);
        let LocalTime(first_ms) = zone.local_time(first);
        let then_ms = match self {
            Self::Months(count) => months_later(first_ms, count.checked_mul(intervals)?)?,
            Self::Minutes(_) | Self::Hours(_) | Self::Days(_) | Self::Weeks(_) => {
                let length_s = self.least_s().checked_mul(intervals.into())?;
                first_ms.checked_add_unsigned(length_s.checked_mul(1_000)?)?
            }
        };
        zone.instant(LocalTime(then_ms))
    }
}

fn months_later(time_ms: i64, months: u32) -> Option<i64> {
    let span = Span::new().try_months(months).ok()?;
    let time = Timestamp::from_millisecond(time_ms).ok()?;
    let later = time.to_zoned(TimeZone::UTC).checked_add(span).ok()?;
    Some(later.timestamp().as_millisecond())
}

impl Repeats {
    /// Returns the number and the time of the first vote after number `previous` that opens later than `now`, or `None`
    /// if the series is over. Votes are numbered from 1. Votes whose time has passed, for example while the cluster was
    /// down, are skipped.
    pub(crate) fn next(
        &self,
        zone: Option<&ZoneOffsets>,
        first: LedgerTime,
        previous: u32,
        now: LedgerTime,
    ) -> Option<(u32, LedgerTime)> {
        let last = self.times.unwrap_or(REPEATS_MAX).min(REPEATS_MAX);
        let later = previous.saturating_add(1)..=last;
        let mut votes = later.map(|number| {
            let opens_at = self.every.after(first, number.saturating_sub(1), zone)?;
            Some((number, opens_at))
        });
        let next = votes.find(|vote| vote.is_none_or(|(_, opens_at)| opens_at > now)).flatten();
        next.filter(|(_, opens_at)| self.until.is_none_or(|until| *opens_at <= until))
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::documents::zone::OffsetChange;

    fn time(text: &str) -> LedgerTime {
        ledger_time(text.parse().unwrap())
    }

    fn repeats(every: Interval, times: Option<u32>, until: Option<LedgerTime>) -> Repeats {
        Repeats { every, times, until }
    }

    #[test]
    fn votes_at_the_end_of_a_month_stay_within_shorter_months() {
        let first = time("2027-01-31T09:00:00Z");
        for (months, expected) in
            [(1, "2027-02-28T09:00:00Z"), (2, "2027-03-31T09:00:00Z"), (13, "2028-02-29T09:00:00Z")]
        {
            assert_eq!(Interval::Months(1).after(first, months, None), Some(time(expected)));
        }
        assert_eq!(Interval::Months(1_000).after(first, u32::MAX, None), None);
    }

    #[test]
    fn a_series_skips_missed_votes_and_has_an_end() {
        let (first, day) = (LedgerTime(0), Interval::Days(1));
        let at = |days: u64| LedgerTime(days * DAY_S * 1_000);
        let three = repeats(day, Some(3), None);
        assert_eq!(three.next(None, first, 1, at(0)), Some((2, at(1))));
        assert_eq!(
            three.next(None, first, 1, at(1)),
            Some((3, at(2))),
            "the series did not continue after a missed vote"
        );
        assert_eq!(three.next(None, first, 3, at(2)), None);
        let until = repeats(day, None, Some(at(2)));
        assert_eq!(until.next(None, first, 2, at(1)), Some((3, at(2))));
        assert_eq!(until.next(None, first, 3, at(2)), None);
    }

    /// Berlin, New York, and Lord Howe Island, whose clocks change by half an hour.
    const ZONES: [&str; 3] =
        ["CET-1CEST,M3.5.0,M10.5.0/3", "EST5EDT,M3.2.0,M11.1.0", "<+1030>-10:30<+11>-11,M10.1.0,M4.1.0"];

    fn ledger_time(time: Timestamp) -> LedgerTime {
        LedgerTime(time.as_millisecond().try_into().unwrap())
    }

    /// The offsets from 2027 to 2046.
    fn offsets(zone: &TimeZone) -> ZoneOffsets {
        let start: Timestamp = "2027-01-01T00:00:00Z".parse().unwrap();
        let minutes = |time| i16::try_from(zone.to_offset(time).seconds() / 60).unwrap();
        let changes = zone.following(start).take(40).map(|change| OffsetChange {
            at: ledger_time(change.timestamp()),
            offset_minutes: minutes(change.timestamp()),
        });
        ZoneOffsets { name: String::new(), offset_minutes: minutes(start), changes: changes.collect() }
    }

    #[test]
    fn a_series_keeps_its_local_time_when_the_clocks_change() {
        use Interval::*;
        let berlin = offsets(&TimeZone::posix(ZONES[0]).unwrap());
        for (first, every, intervals, expected) in [
            ("2027-03-22T09:00+01", Weeks(1), 1, "2027-03-29T09:00+02"),
            // It is still 30 January in UTC.
            ("2027-01-31T00:30+01", Months(1), 1, "2027-02-28T00:30+01"),
            // The clocks skip 02:30 on 28 March, and show it twice on 31 October.
            ("2027-03-27T02:30+01", Days(1), 1, "2027-03-28T03:30+02"),
            ("2027-03-27T02:30+01", Days(1), 2, "2027-03-29T02:30+02"),
            ("2027-10-30T02:30+02", Days(1), 1, "2027-10-31T02:30+02"),
            ("2027-10-30T03:00+02", Days(1), 1, "2027-10-31T03:00+01"),
        ] {
            let found = every.after(time(first), intervals, Some(&berlin));
            assert_eq!(found, Some(time(expected)), "{first}");
        }
    }

    proptest! {
        #[test]
        fn local_times_are_those_of_a_calendar_library(
            rule in prop::sample::select(&ZONES[..]),
            quarter_hour in 0_i64..35_040,
            unit in 0_usize..3,
        ) {
            let zone = TimeZone::posix(rule).unwrap();
            let (offsets, first) = (offsets(&zone), 1_798_761_600 + 900 * quarter_hour);
            let first = Timestamp::from_second(first).unwrap().to_zoned(zone);
            let units = [
                (Interval::Days(1), Span::new().days(1)),
                (Interval::Weeks(2), Span::new().weeks(2)),
                (Interval::Months(1), Span::new().months(1)),
            ];
            let (every, span) = units[unit];
            for intervals in 1..200 {
                let expected = first.checked_add(span * i64::from(intervals)).unwrap();
                let found = every.after(ledger_time(first.timestamp()), intervals, Some(&offsets));
                prop_assert_eq!(found, Some(ledger_time(expected.timestamp())));
            }
        }

        /// Compares with a simple loop that goes from one vote to the next.
        #[test]
        fn fixed_intervals_equal_a_simple_loop(count in 1_u32..50, previous in 1_u32..50, now in 0_u64..10_000_000) {
            let every = Interval::Hours(count);
            let series = repeats(every, Some(REPEATS_MAX), None);
            let (mut at, mut expected) = (0_u64, 1_u32);
            while expected <= previous || at <= now * 1_000 {
                at += u64::from(count) * 3_600_000;
                expected += 1;
            }
            let next = series.next(None, LedgerTime(0), previous, LedgerTime(now * 1_000));
            prop_assert_eq!(next, (expected <= REPEATS_MAX).then_some((expected, LedgerTime(at))));
        }
    }
}
