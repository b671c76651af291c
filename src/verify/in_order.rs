//! Does work on all cores, and passes on the results in the order of the input.

use std::cell::LazyCell;
use std::collections::VecDeque;
use std::mem::take;
use std::num::NonZeroUsize;
use std::panic::resume_unwind;
use std::thread::{self, ScopedJoinHandle, available_parallelism};

/// The size of the batch that one thread works on, in bytes. It has room for about 60 ballots, which take a hundred
/// times as long as starting the thread.
const BATCH_BYTES: usize = 128 << 10;
/// The number of batches in progress for each core. The second one keeps the core busy while results are passed on.
const BATCHES: usize = 2;

/// The receiver of the results has stopped the work.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReceiverStopped;

/// Runs `work` on each piece that `give` passes on, and calls `done_with` with the results, in the same order. If
/// `done_with` fails, `give` gets [`ReceiverStopped`] for its next piece, and the error of `done_with` is returned.
/// Otherwise returns the result of `give`.
pub(crate) fn in_order<P: Send, R: Send, E, G>(
    bytes_of: impl Fn(&P) -> usize,
    work: impl Fn(P) -> R + Sync,
    mut done_with: impl FnMut(R) -> Result<(), E>,
    give: impl FnOnce(&mut dyn FnMut(P) -> Result<(), ReceiverStopped>) -> G,
) -> Result<G, E> {
    let under_way_max = LazyCell::new(|| available_parallelism().map_or(1, NonZeroUsize::get).saturating_mul(BATCHES));
    let work = &work;
    thread::scope(|scope| {
        let begin = |batch: Vec<P>| scope.spawn(move || batch.into_iter().map(work).collect::<Vec<_>>());
        let mut end = |batch| results(batch).into_iter().try_for_each(&mut done_with);
        let mut under_way = VecDeque::new();
        let (mut batch, mut bytes) = (Vec::new(), 0_usize);
        let mut refused = None;
        let given = give(&mut |piece| {
            bytes = bytes.saturating_add(bytes_of(&piece));
            batch.push(piece);
            if bytes < BATCH_BYTES {
                return Ok(());
            }
            bytes = 0;
            under_way.push_back(begin(take(&mut batch)));
            if under_way.len() > *under_way_max
                && let Some(first) = under_way.pop_front()
            {
                end(first).map_err(|error| {
                    refused = Some(error);
                    ReceiverStopped
                })?;
            }
            Ok(())
        });
        if let Some(error) = refused {
            return Err(error);
        }
        let last = Vec::from_iter(batch.into_iter().map(work));
        under_way.into_iter().try_for_each(end)?;
        last.into_iter().try_for_each(done_with)?;
        Ok(given)
    })
}

fn results<R>(batch: ScopedJoinHandle<'_, Vec<R>>) -> Vec<R> {
    batch.join().unwrap_or_else(|panic| resume_unwind(panic))
}

#[cfg(test)]
mod tests {
    use super::*;

    const PIECES: u64 = 5_000;

    /// Processes all pieces, a few in each batch, and fails at the result of the piece `refused`. Returns the number of
    /// results before that.
    fn work_until(refused: u64) -> (Result<bool, u64>, u64) {
        let mut done = 0;
        let given = in_order(
            |_| BATCH_BYTES / 7,
            // Some batches take much longer than the ones after them.
            |piece| (piece, (0..piece % 100 * 100).fold(piece, u64::wrapping_add)),
            |(piece, _)| {
                assert_eq!(piece, done, "out of order");
                if piece == refused {
                    return Err(piece);
                }
                done += 1;
                Ok(())
            },
            |give| (0..PIECES).try_for_each(give).is_ok(),
        );
        (given, done)
    }

    #[test]
    fn results_come_in_order_until_one_is_refused() {
        assert_eq!(work_until(PIECES), (Ok(true), PIECES));
        for refused in [0, 999, PIECES - 1] {
            assert_eq!(work_until(refused), (Err(refused), refused));
        }
    }
}
