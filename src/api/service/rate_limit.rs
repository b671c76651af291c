//! Limits how often each caller does something, with the generic cell rate algorithm.

use std::collections::BTreeMap;
use std::num::NonZeroU32;
use std::time::{Duration, Instant};

use aegis_locks::Mutex;

/// Allows each caller a number of acts in a period. A caller that has rested can use them all at once.
pub(super) struct RateLimit<K> {
    count: NonZeroU32,
    period: Duration,
    table: Mutex<RateTable<K>>,
}

struct RateTable<K> {
    /// The time at which each caller has its whole allowance again.
    rested_at: BTreeMap<K, Instant>,
    /// The size of the table at which rested callers are removed.
    sweep_at: usize,
}

impl<K: Ord + Clone> RateLimit<K> {
    pub(super) const fn new(count: NonZeroU32, period: Duration) -> Self {
        let table = RateTable { rested_at: BTreeMap::new(), sweep_at: 0 };
        Self { count, period, table: Mutex::new(table) }
    }

    pub(super) const fn count(&self) -> NonZeroU32 {
        self.count
    }

    /// Counts an act if the caller may do it. Otherwise returns the time after which it may.
    pub(super) fn admit(&self, caller: &K, now: Instant) -> Result<(), Duration> {
        let mut table = self.table.lock();
        self.check_in(&table, caller, now)?;
        self.charge_in(&mut table, caller, now);
        Ok(())
    }

    /// Like [`Self::admit`], but counts nothing.
    pub(super) fn check(&self, caller: &K, now: Instant) -> Result<(), Duration> {
        self.check_in(&self.table.lock(), caller, now)
    }

    /// Counts an act that has happened, even beyond the allowance. The caller then has to wait longer.
    pub(super) fn charge(&self, caller: &K, now: Instant) {
        self.charge_in(&mut self.table.lock(), caller, now);
    }

    fn check_in(&self, table: &RateTable<K>, caller: &K, now: Instant) -> Result<(), Duration> {
        let rested_at = self.rested_after_act(table, caller, now);
        match rested_at.saturating_duration_since(now + self.period) {
            Duration::ZERO => Ok(()),
            pause => Err(pause),
        }
    }

    fn charge_in(&self, table: &mut RateTable<K>, caller: &K, now: Instant) {
        if table.rested_at.len() >= table.sweep_at {
            table.rested_at.retain(|_, rested_at| *rested_at > now);
            table.sweep_at = 2 * table.rested_at.len() + 64;
        }
        let rested_at = self.rested_after_act(table, caller, now);
        table.rested_at.insert(caller.clone(), rested_at);
    }

    fn rested_after_act(&self, table: &RateTable<K>, caller: &K, now: Instant) -> Instant {
        let rested_at = table.rested_at.get(caller).map_or(now, |at| now.max(*at));
        rested_at + self.period / self.count.get()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: Duration = Duration::from_secs(1);

    fn twenty_a_second() -> RateLimit<u32> {
        RateLimit::new(NonZeroU32::new(20).unwrap(), SECOND)
    }

    #[test]
    fn each_caller_has_an_allowance_that_returns_evenly() {
        let (limit, start) = (twenty_a_second(), Instant::now());
        let admitted = |caller, after_ms| {
            let now = start + Duration::from_millis(after_ms);
            (0..100).flat_map(|_| limit.admit(&caller, now)).count()
        };
        assert_eq!(admitted(1, 0), 20);
        assert_eq!(admitted(2, 0), 20);
        assert_eq!(admitted(1, 250), 5);
        assert_eq!(admitted(1, 60_000), 20);
    }

    #[test]
    fn acts_beyond_the_allowance_make_the_pause_longer() {
        let (limit, now) = (twenty_a_second(), Instant::now());
        (0..59).for_each(|_| limit.charge(&1, now));
        assert_eq!(limit.check(&1, now), Err(2 * SECOND));
        assert_eq!(limit.check(&1, now + 2 * SECOND), Ok(()));
    }

    #[test]
    fn rested_callers_are_forgotten() {
        let (limit, start) = (twenty_a_second(), Instant::now());
        (0..10_000).for_each(|caller| limit.charge(&caller, start + caller * SECOND));
        assert!(limit.table.lock().rested_at.len() <= 66);
    }
}
