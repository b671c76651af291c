//! Pauses between repeated requests to the leader.

use std::time::Duration;

use tokio::time::Instant;

/// The first pause after a failed attempt; it doubles after each further failure.
const PAUSE_FIRST: Duration = Duration::from_millis(2);
/// The longest pause.
const PAUSE_MAX: Duration = Duration::from_millis(64);

/// Pauses the attempts after one of them found no leader that accepts requests. The pause ends when another leader is
/// known, or after a short time that grows with each failure. This time limit is needed because some problems end
/// without a new leader, for example when a leader renews its lease.
#[derive(Debug)]
pub(crate) struct RetryPause {
    closed_until: Option<Instant>,
    pause: Duration,
}

impl RetryPause {
    pub(crate) fn new() -> Self {
        Self { closed_until: None, pause: PAUSE_FIRST }
    }

    /// Returns the end of the pause, if there is one.
    pub(crate) fn closed_until(&self) -> Option<Instant> {
        self.closed_until
    }

    /// Begins a pause after a failed attempt.
    pub(crate) fn close(&mut self, now: Instant) {
        if self.closed_until.is_none() {
            self.closed_until = Some(now + self.pause);
            self.pause = (self.pause * 2).min(PAUSE_MAX);
        }
    }

    /// Ends the pause.
    pub(crate) fn open(&mut self) {
        self.closed_until = None;
    }

    /// Ends the pause after a success or a change of the leader. The next pause is short again.
    pub(crate) fn reset(&mut self) {
        *self = Self::new();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pauses_double_up_to_a_limit_and_reset_after_a_success() {
        let now = Instant::now();
        let mut retry = RetryPause::new();
        let mut pause = || {
            retry.close(now);
            let pause = retry.closed_until().unwrap() - now;
            retry.open();
            pause.as_millis()
        };
        assert_eq!([pause(), pause(), pause(), pause(), pause(), pause(), pause()], [2, 4, 8, 16, 32, 64, 64]);
        retry.reset();
        retry.close(now);
        assert_eq!(retry.closed_until().unwrap() - now, PAUSE_FIRST);
    }

    #[test]
    fn concurrent_failures_count_once() {
        let now = Instant::now();
        let mut retry = RetryPause::new();
        retry.close(now);
        retry.close(now);
        assert_eq!(retry.closed_until(), Some(now + PAUSE_FIRST));
        retry.open();
        retry.close(now);
        assert_eq!(retry.closed_until(), Some(now + PAUSE_FIRST * 2));
    }
}
