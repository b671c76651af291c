//! A timeout that does not end while a message advances.

use std::pin::pin;
use std::time::Duration;

use aegis_locks::Mutex;
use tokio::time::error::Elapsed;
use tokio::time::{Instant, timeout_at};

/// Each byte postpones the timeout by this time, which makes 64 kbit/s. So a peer cannot hold a call with a trickle.
const TIME_PER_BYTE: Duration = Duration::from_micros(125);

pub(crate) struct SilenceTimeout {
    timeout: Duration,
    deadline: Mutex<Instant>,
}

impl SilenceTimeout {
    pub(crate) fn new(timeout: Duration) -> Self {
        Self { timeout, deadline: Mutex::new(Instant::now() + timeout) }
    }

    pub(crate) fn advance(&self, bytes: usize) {
        let gained = TIME_PER_BYTE * u32::try_from(bytes).unwrap_or(u32::MAX);
        let mut deadline = self.deadline.lock();
        *deadline = (*deadline + gained).min(Instant::now() + self.timeout);
    }

    pub(crate) async fn limit<T>(&self, work: impl Future<Output = T>) -> Result<T, Elapsed> {
        let mut work = pin!(work);
        loop {
            let deadline = *self.deadline.lock();
            let result = timeout_at(deadline, &mut work).await;
            if result.is_ok() || deadline == *self.deadline.lock() {
                return result;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_message_may_take_long_but_may_not_pause_or_trickle() {
        for (bytes, pause_ms, arrives) in [(8_000, 900, true), (8_000_000, 1_100, false), (100, 100, false)] {
            let silence = SilenceTimeout::new(Duration::from_secs(1));
            let message = async {
                for _ in 0..100 {
                    silence.advance(bytes);
                    tokio::time::sleep(Duration::from_millis(pause_ms)).await;
                }
            };
            assert_eq!(silence.limit(message).await.is_ok(), arrives, "{bytes}");
        }
    }
}
