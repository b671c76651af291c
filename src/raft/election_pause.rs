//! Keeps this node from starting an election while the last one may still succeed (ADR 70).
//!
//! openraft's timeouts are fixed, and count the time in which a node writes its vote.

use std::time::Duration;

use tokio::sync::watch;
use tokio::time::{Instant, sleep_until};
use tokio_util::sync::CancellationToken;

/// The candidate and the voters each write a vote, and then its result.
const SYNCS_PER_ELECTION: u32 = 4;
/// One write that has hung must not keep a node from elections for long.
const FIRST_PAUSE_MAX: Duration = Duration::from_secs(3);
const BACKOFF_STEP: Duration = Duration::from_millis(150);
const DOUBLINGS_MAX: u32 = 6;

#[derive(Clone, Default)]
pub(crate) struct ElectionPause(watch::Sender<PauseState>);

#[derive(Clone, Copy, Default)]
struct PauseState {
    holds: usize,
    until: Option<Instant>,
    /// The number of votes that this node has written since it last had a leader.
    elections: u32,
}

impl ElectionPause {
    /// Pauses elections until the returned value is dropped.
    pub(crate) fn hold(&self) -> ElectionHold {
        self.0.send_modify(|state| state.holds += 1);
        ElectionHold(self.clone())
    }

    /// Pauses elections for this time, or until the next vote.
    pub(crate) fn begin(&self, time: Duration) {
        self.0.send_modify(|state| state.until = Some(Instant::now() + time));
    }

    pub(crate) fn record_vote(&self, has_leader: bool, sync: Duration) {
        self.0.send_modify(|state| {
            state.elections = if has_leader { 0 } else { state.elections.saturating_add(1) };
        });
        let pause = shortest_pause(self.0.borrow().elections.saturating_sub(1), sync);
        // Nodes that split their votes must not return at the same time.
        let share = f64::from(getrandom::u32().unwrap_or(0)) / f64::from(u32::MAX);
        self.begin(pause.mul_f64(1.0 + share));
    }

    /// Tells `allow` whether elections may start, until `stop` is cancelled.
    pub(crate) async fn run(self, allow: impl Fn(bool), stop: CancellationToken) {
        let mut changes = self.0.subscribe();
        loop {
            let (state, now) = (*changes.borrow_and_update(), Instant::now());
            let until = state.until.unwrap_or(now);
            allow(state.holds == 0 && until <= now);
            tokio::select! {
                () = stop.cancelled() => return,
                _ = changes.changed() => {}
                () = sleep_until(until), if until > now => {}
            }
        }
    }
}

fn shortest_pause(failures: u32, sync: Duration) -> Duration {
    let backoff = BACKOFF_STEP * ((1 << failures.min(DOUBLINGS_MAX)) - 1);
    (sync * SYNCS_PER_ELECTION).min(FIRST_PAUSE_MAX) + backoff
}

pub(crate) struct ElectionHold(ElectionPause);

impl Drop for ElectionHold {
    fn drop(&mut self) {
        self.0.0.send_modify(|state| state.holds -= 1);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_pause_grows_with_slow_syncs_and_with_failures_up_to_a_limit() {
        let pause = |failures, ms| shortest_pause(failures, Duration::from_millis(ms)).as_millis();
        assert_eq!([pause(0, 1), pause(0, 500), pause(0, 60_000)], [4, 2_000, 3_000]);
        assert_eq!([pause(1, 0), pause(2, 0), pause(u32::MAX, 0)], [150, 450, 9_450]);
    }
}
