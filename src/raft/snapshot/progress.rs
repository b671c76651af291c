//! Waits for a snapshot file for as long as it grows.

use std::pin::pin;
use std::time::Duration;

use aegis_storage::SnapshotDir;
use tokio::time::{Instant, timeout};

/// The time between two looks at the number of written bytes.
const WATCH_INTERVAL: Duration = Duration::from_secs(1);

#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("the disk has accepted nothing of the snapshot for {} s", .0.as_secs())]
pub struct SnapshotStalled(Duration);

/// Waits for `saving`, however long it takes. Fails if nothing is written to the folder for the time `patience`.
pub async fn while_snapshot_grows<T>(
    folder: &SnapshotDir,
    patience: Duration,
    saving: impl Future<Output = T>,
) -> Result<T, SnapshotStalled> {
    while_growing(|| folder.bytes_saved(), patience, saving).await
}

async fn while_growing<T>(
    size: impl Fn() -> u64,
    patience: Duration,
    work: impl Future<Output = T>,
) -> Result<T, SnapshotStalled> {
    let mut work = pin!(work);
    let (mut last, mut grown) = (size(), Instant::now());
    loop {
        if let Ok(done) = timeout(WATCH_INTERVAL, &mut work).await {
            return Ok(done);
        }
        let now = size();
        if now != last {
            (last, grown) = (now, Instant::now());
        } else if grown.elapsed() >= patience {
            return Err(SnapshotStalled(patience));
        }
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::sleep;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn the_wait_ends_only_if_the_file_stops_growing() {
        let (patience, hour) = (Duration::from_secs(60), Duration::from_secs(3_600));
        let began = Instant::now();
        let for_an_hour = || began.elapsed().min(hour).as_secs() / 50;
        let done = while_growing(for_an_hour, patience, sleep(hour / 2)).await;
        assert_eq!(done, Ok(()));
        let stalled = while_growing(for_an_hour, patience, sleep(hour * 9)).await;
        assert_eq!(stalled, Err(SnapshotStalled(patience)));
        assert_eq!(began.elapsed().as_secs() / 60, 61);
    }
}
