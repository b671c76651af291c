//! The time zone in which a recurring vote keeps its local time.
//!
//! Nodes never look a zone up, since their data on time zones can differ. The author's program writes the zone's offsets
//! into the document instead, and all times follow from these numbers.

use std::iter;
use std::ops::RangeInclusive;

use serde::{Deserialize, Serialize};

use crate::refusals::ZoneFault;
use crate::types::LedgerTime;

/// The maximum number of changes of the offset: those of a hundred years with daylight saving time.
pub const OFFSET_CHANGES_MAX: usize = 200;
const NAME_BYTES_MAX: usize = 64;
const OFFSETS_MINUTES: RangeInclusive<i16> = -720..=840;
/// The largest difference between two offsets. It limits how far an author can move a vote away from its interval.
const SPREAD_MINUTES_MAX: u16 = 120;
const CHANGES_APART_S_MIN: u64 = 86_400;

/// A time zone, with its offsets from UTC during a series of votes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ZoneOffsets {
    /// The zone's name in the IANA database. It is only shown.
    pub name: String,
    /// The offset before the first change. It is positive east of Greenwich.
    pub offset_minutes: i16,
    /// After the last change, the offset stays the same.
    #[serde(default)]
    pub changes: Vec<OffsetChange>,
}

/// A change of the clocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct OffsetChange {
    #[serde(with = "crate::refusals::moment")]
    pub at: LedgerTime,
    /// The offset from this time on.
    pub offset_minutes: i16,
}

/// What a clock on the wall shows, as milliseconds since it showed the beginning of 1970.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct LocalTime(pub(crate) i64);

impl LocalTime {
    fn new(time: LedgerTime, offset_minutes: i16) -> Self {
        let time_ms = i64::try_from(time.0).unwrap_or(i64::MAX);
        Self(time_ms.saturating_add(in_ms(offset_minutes)))
    }
}

fn in_ms(minutes: i16) -> i64 {
    i64::from(minutes).saturating_mul(60_000)
}

impl ZoneOffsets {
    /// The zone of a series that names none.
    pub(crate) const UTC: &Self = &Self { name: String::new(), offset_minutes: 0, changes: Vec::new() };

    /// Checks that these could be the offsets of a real time zone.
    /// Returns the first fault.
    pub fn check(&self) -> Result<(), ZoneFault> {
        let is_in_names = |byte: u8| byte.is_ascii_alphanumeric() || b"/_+-".contains(&byte);
        if !(1..=NAME_BYTES_MAX).contains(&self.name.len()) || !self.name.bytes().all(is_in_names) {
            return Err(ZoneFault::Name);
        }
        let (found, max) = (self.changes.len(), OFFSET_CHANGES_MAX);
        if found > max {
            return Err(ZoneFault::Changes { found, max });
        }
        let are_apart = |one: &OffsetChange, next: &OffsetChange| one.at.plus_s(CHANGES_APART_S_MIN) <= next.at;
        if !self.changes.is_sorted_by(are_apart) {
            return Err(ZoneFault::Order);
        }
        let later = self.changes.iter().map(|change| change.offset_minutes);
        let mut offsets = iter::once(self.offset_minutes).chain(later);
        let least = offsets.clone().fold(self.offset_minutes, i16::min);
        let is_usual = |offset: i16| OFFSETS_MINUTES.contains(&offset) && offset.abs_diff(least) <= SPREAD_MINUTES_MAX;
        offsets.all(is_usual).then_some(()).ok_or(ZoneFault::Offsets)
    }

    pub(crate) fn local_time(&self, time: LedgerTime) -> LocalTime {
        let last = self.changes.iter().rfind(|change| change.at <= time);
        let offset = last.map_or(self.offset_minutes, |change| change.offset_minutes);
        LocalTime::new(time, offset)
    }

    /// Returns the instant of a local time. A time that the clocks skip or show twice is read with the offset from
    /// before the change, as in iCalendar (RFC 5545, section 3.3.5).
    pub(crate) fn instant(&self, local: LocalTime) -> Option<LedgerTime> {
        let mut offset = self.offset_minutes;
        for change in &self.changes {
            if local < LocalTime::new(change.at, offset.max(change.offset_minutes)) {
                break;
            }
            offset = change.offset_minutes;
        }
        let time_ms = local.0.checked_sub(in_ms(offset))?;
        u64::try_from(time_ms).ok().map(LedgerTime)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn zone(name: &str, offset_minutes: i16, changes: &[(u64, i16)]) -> ZoneOffsets {
        let changes = changes
            .iter()
            .map(|&(hour, offset_minutes)| OffsetChange { at: LedgerTime(hour * 3_600_000), offset_minutes });
        ZoneOffsets { name: name.to_owned(), offset_minutes, changes: changes.collect() }
    }

    #[test]
    fn only_plausible_zones_are_accepted() {
        use ZoneFault::*;
        let many: Vec<_> = (0..201).map(|day| (24 * day, 0)).collect();
        let (found, max) = (201, 200);
        for (zone, expected) in [
            (zone("Antarctica/Troll", 0, &[(0, 120), (24, 0)]), Ok(())),
            (zone("Etc/GMT+12", -720, &[]), Ok(())),
            (zone("Etc/GMT-14", 840, &[]), Ok(())),
            (zone("UTC", 0, &many[..200]), Ok(())),
            (zone("UTC", 0, &many), Err(Changes { found, max })),
            (zone("", 0, &[]), Err(Name)),
            (zone("UTC. Vote for Ann", 0, &[]), Err(Name)),
            (zone(&"a".repeat(65), 0, &[]), Err(Name)),
            (zone("UTC", 0, &[(48, 60), (0, 0)]), Err(Order)),
            (zone("UTC", 0, &[(0, 60), (23, 0)]), Err(Order)),
            (zone("UTC", 841, &[]), Err(Offsets)),
            (zone("UTC", i16::MIN, &[(0, i16::MAX)]), Err(Offsets)),
            (zone("UTC", 0, &[(0, 61), (24, -60)]), Err(Offsets)),
        ] {
            assert_eq!(zone.check(), expected, "{zone:?}");
        }
    }
}
