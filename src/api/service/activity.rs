//! Counts the votes and decisions of the last minutes. Each event is read once, and only if somebody asks.

use std::collections::BTreeMap;

use aegis_answers::Time;
use aegis_answers::node::Activity;
use aegis_ledger::query::{self, EventsPage};
use aegis_ledger::{Archive, ArchiveError, Event, EventKind, LedgerTime, ReadAccess, SpaceId, SpaceRecord};
use aegis_locks::Mutex;

const INTERVAL_MS: u64 = 10_000;
const INTERVALS: u64 = 30;
/// A request reads at most this many events. If there are more new ones, the answer begins later.
const EVENTS_MAX: u64 = 50_000;
const PAGE_EVENTS: usize = 1_000;

#[derive(Default)]
pub(crate) struct ActivityCounts(Mutex<Counted>);

#[derive(Default)]
struct Counted {
    /// The number of the first event that was not read.
    next: u64,
    /// The first interval of which no event was skipped.
    complete_from: u64,
    spaces: BTreeMap<Option<SpaceId>, SpaceCounts>,
}

struct SpaceCounts {
    /// `None` stands for `default`.
    space: Option<SpaceRecord>,
    /// The votes and the decisions in each interval.
    intervals: BTreeMap<u64, [u64; 2]>,
}

impl ActivityCounts {
    /// `archive` must show all spaces.
    pub(crate) fn read(
        &self,
        archive: &dyn Archive,
        reader: &ReadAccess,
        now: LedgerTime,
    ) -> Result<Activity, ArchiveError> {
        let last = now.0 / INTERVAL_MS;
        let first = last.saturating_sub(INTERVALS - 1);
        let mut counted = self.0.lock();
        counted.catch_up(archive, first)?;
        counted.spaces.retain(|_, SpaceCounts { intervals, .. }| {
            intervals.retain(|interval, _| *interval >= first);
            !intervals.is_empty()
        });
        let visible = Vec::from_iter(counted.spaces.values().filter(|it| reader.sees(it.space.as_ref())));
        let first = counted.complete_from.clamp(first, last);
        let [votes, decisions] = [0, 1].map(|kind| {
            let sum = |interval| visible.iter().filter_map(|it| Some(it.intervals.get(&interval)?[kind])).sum();
            (first..=last).map(sum).collect()
        });
        let starts_at = Time(LedgerTime(first * INTERVAL_MS));
        Ok(Activity { starts_at, interval_s: INTERVAL_MS / 1_000, votes, decisions })
    }
}

impl Counted {
    fn catch_up(&mut self, archive: &dyn Archive, first: u64) -> Result<(), ArchiveError> {
        let end = query::core(archive)?.events;
        let mut has_skipped = end.saturating_sub(self.next) > EVENTS_MAX;
        self.next = self.next.max(end.saturating_sub(EVENTS_MAX));
        while self.next < end {
            match query::events(archive, self.next, PAGE_EVENTS)? {
                EventsPage::Gone { oldest } => {
                    (self.next, has_skipped) = (query::event_number(archive, oldest)?.unwrap_or(end), true);
                }
                EventsPage::Page { events, next } => {
                    if let Some(event) = events.first().filter(|_| std::mem::take(&mut has_skipped)) {
                        self.complete_from = event.time.0 / INTERVAL_MS + 1;
                    }
                    self.count(archive, &events, first)?;
                    self.next = next;
                }
            }
        }
        Ok(())
    }

    fn count(&mut self, archive: &dyn Archive, events: &[Event], first: u64) -> Result<(), ArchiveError> {
        let recent = &events[events.partition_point(|event| event.time.0 / INTERVAL_MS < first)..];
        for run in recent.chunk_by(|one, other| one.kind.proposal() == other.kind.proposal()) {
            let space = query::space_of_event(archive, &run[0].kind)?;
            let counts = self.spaces.entry(space.as_ref().map(|space| space.id.clone()));
            let intervals = &mut counts.or_insert(SpaceCounts { space, intervals: BTreeMap::new() }).intervals;
            for event in run {
                let [votes, decisions] = intervals.entry(event.time.0 / INTERVAL_MS).or_default();
                *votes += u64::from(matches!(event.kind, EventKind::VoteCast { .. }));
                *decisions += u64::from(matches!(event.kind, EventKind::ConsensusReached { .. }));
            }
        }
        Ok(())
    }
}
