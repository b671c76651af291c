//! The metrics of the committee, which come from this node's ledger and from the status of the other members. Nodes
//! without a seat have these metrics too.

use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

use aegis_api::metrics as catalogue;
use aegis_crypto::SeatNo;
use aegis_ledger::{Archive, ArchiveError, Genesis, LedgerTime, query};

use super::values::value;

/// The state of the committee in the ledger.
pub(super) struct CommitteeReading {
    /// The number of seats in the committee.
    seats: u8,
    /// The number of closed rounds that have no certificate yet.
    undecided: u64,
    /// When the oldest round without a certificate closed.
    oldest: Option<LedgerTime>,
    /// When the oldest secret vote closed that waits for its decryption.
    undecrypted: Option<LedgerTime>,
}

impl CommitteeReading {
    /// Reads the ledger; returns `None` if there is no committee.
    pub(super) fn read(archive: &dyn Archive, genesis: &Genesis) -> Result<Option<Self>, ArchiveError> {
        let Some(committee) = query::newest_committee(archive, genesis)? else {
            return Ok(None);
        };
        let core = query::core(archive)?;
        let first = query::first_uncertified(archive)?;
        Ok(Some(Self {
            seats: u8::try_from(committee.seats.len()).unwrap_or(u8::MAX),
            undecided: core.uncertified(query::certified_from(archive, genesis)?),
            oldest: query::closing(archive, first)?.map(|closing| closing.at),
            undecrypted: query::oldest_sealed_round(archive, genesis)?.map(|round| round.since),
        }))
    }
}

/// Updates the metrics of the committee.
#[derive(Default)]
pub(super) struct CommitteeMetrics {
    /// For each seat that no reachable member holds, the time since when this has been the case.
    silent_since: BTreeMap<SeatNo, Instant>,
}

impl CommitteeMetrics {
    /// Updates the metrics. `held` has the seats of all members that respond to this node.
    pub(super) fn update(&mut self, reading: &CommitteeReading, held: &BTreeSet<SeatNo>, now: LedgerTime) {
        catalogue::COMMITTEE_UNDECIDED.with([]).set(value(reading.undecided));
        let waited = |since: Option<LedgerTime>| {
            let waited_ms = since.map_or(0, |since| now.0.saturating_sub(since.0));
            Duration::from_millis(waited_ms).as_secs_f64()
        };
        catalogue::COMMITTEE_WAITING.with([]).set(waited(reading.oldest));
        catalogue::COMMITTEE_UNDECRYPTED.with([]).set(waited(reading.undecrypted));
        for (seat, silent) in self.silences(reading.seats, held, Instant::now()) {
            catalogue::COMMITTEE_SEAT_SILENT.with([("seat", &*seat.to_string())]).set(silent.as_secs_f64());
        }
    }

    /// Returns how long each seat has been silent, which means that no reachable member holds it.
    fn silences(&mut self, seats: u8, held: &BTreeSet<SeatNo>, now: Instant) -> Vec<(SeatNo, Duration)> {
        let seats = (0..seats).map(SeatNo);
        let silences = seats.map(|seat| {
            if held.contains(&seat) {
                self.silent_since.remove(&seat);
                return (seat, Duration::ZERO);
            }
            let since = *self.silent_since.entry(seat).or_insert(now);
            (seat, now.saturating_duration_since(since))
        });
        silences.collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_seat_is_silent_while_no_member_holds_it() {
        let mut metrics = CommitteeMetrics::default();
        let began = Instant::now();
        let mut silences = |held: &[u8], after_s| {
            let held = held.iter().copied().map(SeatNo).collect();
            let now = began + Duration::from_secs(after_s);
            let silences = metrics.silences(3, &held, now);
            let seconds = silences.iter().map(|(_, silent)| silent.as_secs());
            seconds.collect::<Vec<_>>()
        };
        assert_eq!(silences(&[0, 1], 0), [0, 0, 0]);
        assert_eq!(silences(&[0], 10), [0, 0, 10]);
        assert_eq!(silences(&[0, 2], 30), [0, 20, 0]);
        assert_eq!(silences(&[0], 40), [0, 30, 0]);
    }
}
