//! Pauses between attempts.

use std::hash::{BuildHasher as _, RandomState};
use std::time::Duration;

use crate::error::ClientError;

/// The first and the longest pause before the nodes are asked again.
const PAUSES: (Duration, Duration) = (Duration::from_millis(250), Duration::from_secs(5));

/// Repeats a request until a node answers. A refusal is an answer, too: waiting does not correct a wrong token.
pub async fn until_answered<T, F>(ask: impl Fn() -> F) -> Result<T, ClientError>
where
    F: Future<Output = Result<T, ClientError>>,
{
    let mut failures = 0;
    loop {
        match ask().await {
            Err(error) if error.is_unanswered() => {
                failures += 1;
                tokio::time::sleep(pause_for(failures, PAUSES.0, PAUSES.1, None)).await;
            }
            answered => return answered,
        }
    }
}

/// The pause after this many failures in a row. It doubles with each failure, up to `longest`.
pub(crate) fn pause_after(failures: u32, first: Duration, longest: Duration) -> Duration {
    let doubled = first.saturating_mul(2_u32.saturating_pow(failures.saturating_sub(1)));
    doubled.min(longest)
}

/// The longest pause that a server can ask for with `Retry-After`. Without this limit, a wrong date could make the
/// client wait for years.
const ASKED_MAX: Duration = Duration::from_secs(3_600);

/// The pause before the next request to a server that has failed: the growing pause of `pause_after`, or the one that
/// the server asks for if that is longer. Up to a quarter is added at random, so that clients that failed together do
/// not come back together.
pub fn pause_for(failures: u32, first: Duration, longest: Duration, asked: Option<Duration>) -> Duration {
    let asked = asked.unwrap_or_default().min(ASKED_MAX);
    let pause = pause_after(failures, first, longest).max(asked);
    let [random, ..] = RandomState::new().hash_one(failures).to_ne_bytes();
    pause + pause / 4 / 255 * u32::from(random)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_pause_grows_and_retry_after_can_only_extend_it() {
        let seconds = Duration::from_secs;
        let in_a_week = seconds(7 * 86_400);
        for (failures, asked, expected) in [
            (1, None, 2),
            (3, None, 8),
            (u32::MAX, None, 60),
            // The server sent `Retry-After: 0`, or a date in the past.
            (3, Some(Duration::ZERO), 8),
            (1, Some(seconds(30)), 30),
            (1, Some(in_a_week), 3_600),
            (1, Some(Duration::MAX), 3_600),
        ] {
            let pause = pause_for(failures, seconds(2), seconds(60), asked);
            let range = seconds(expected)..=seconds(expected) * 5 / 4;
            assert!(range.contains(&pause), "{failures} {asked:?}: {pause:?}");
        }
        let pauses: Vec<_> = (0..16).map(|_| pause_for(1, seconds(60), seconds(60), None)).collect();
        assert!(pauses.iter().any(|pause| *pause != pauses[0]), "{pauses:?}");
    }
}
