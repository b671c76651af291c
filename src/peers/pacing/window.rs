//! Decides how many bytes may be on their way over a connection.

use std::collections::VecDeque;
use std::time::Duration;

/// The window is as large as the link can carry in this time. So a heartbeat waits about this long behind other data.
const QUEUE_DELAY: Duration = Duration::from_millis(100);
const BYTES_MIN: usize = 8 << 10;
const BYTES_MAX: usize = 16 << 20;
const ROUND_TRIPS_KEPT: usize = 4;
/// After this many full windows, senders wait for a ping on the empty link, since the route may have changed.
const FULL_WINDOWS_MAX: u32 = 8;

pub(super) struct SendWindow {
    bytes: usize,
    unconfirmed: usize,
    full_windows: u32,
    /// The times of the last pings that had little data ahead of them.
    round_trips: VecDeque<Duration>,
}

impl Default for SendWindow {
    fn default() -> Self {
        Self { bytes: 2 * BYTES_MIN, unconfirmed: 0, full_windows: 0, round_trips: VecDeque::new() }
    }
}

impl SendWindow {
    pub(super) const fn unconfirmed(&self) -> usize {
        self.unconfirmed
    }

    pub(super) const fn room(&self) -> usize {
        if self.full_windows >= FULL_WINDOWS_MAX {
            return 0;
        }
        self.bytes.saturating_sub(self.unconfirmed)
    }

    pub(super) const fn needs_ping(&self) -> bool {
        2 * self.room() <= self.bytes
    }

    pub(super) fn round_trip(&self) -> Option<Duration> {
        self.round_trips.iter().min().copied()
    }

    pub(super) const fn send(&mut self, bytes: usize) {
        self.unconfirmed += bytes;
    }

    /// Records the answer to a ping that has followed `bytes` bytes.
    pub(super) fn confirm(&mut self, bytes: usize, took: Duration) {
        let is_full = self.unconfirmed >= self.bytes;
        self.full_windows += u32::from(is_full);
        if bytes < BYTES_MIN {
            self.full_windows = 0;
            self.round_trips.push_front(took);
            self.round_trips.truncate(ROUND_TRIPS_KEPT);
        }
        let round_trip = self.round_trip().unwrap_or_default();
        let delay = took.saturating_sub(round_trip);
        // TCP with BBR spreads a burst over a third of a round trip, even on an empty link.
        let delay_max = QUEUE_DELAY.max(round_trip / 2);
        let fitting = self.bytes as u128 * delay_max.as_micros() / delay.as_micros().max(1);
        // A window that was not used up says nothing about a larger one.
        let growth = if is_full { 2 } else { 1 };
        self.bytes = usize::try_from(fitting)
            .unwrap_or(usize::MAX)
            .clamp(self.bytes / 2, self.bytes * growth)
            .clamp(BYTES_MIN, BYTES_MAX);
        self.unconfirmed -= bytes;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns the time for which the window occupies the link after many full ones.
    fn saturate(window: &mut SendWindow, bytes_per_s: u64, round_trip_ms: u64) -> u128 {
        let delay = |bytes| Duration::from_micros(bytes as u64 * 1_000_000 / bytes_per_s);
        for _ in 0..100 {
            let bytes = window.room();
            window.send(bytes);
            window.confirm(bytes, delay(bytes) + Duration::from_millis(round_trip_ms));
        }
        delay(window.bytes).as_millis()
    }

    #[test]
    fn the_window_follows_the_link() {
        let window = &mut SendWindow::default();
        window.confirm(0, Duration::from_millis(1));
        for (bytes_per_s, round_trip_ms) in [(100_000_000, 1), (125_000, 1), (10_000_000, 300), (1_000_000, 20)] {
            let delay_ms = saturate(window, bytes_per_s, round_trip_ms);
            assert!((90..=160).contains(&delay_ms), "{delay_ms} ms at {bytes_per_s}");
        }
    }

    #[test]
    fn a_trickle_does_not_open_the_window() {
        let mut window = SendWindow::default();
        let room = window.room();
        for _ in 0..50 {
            window.send(room / 2);
            window.confirm(room / 2, Duration::from_millis(1));
        }
        assert_eq!(window.room(), room);
    }
}
