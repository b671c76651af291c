//! Lets callers take turns at writing, before their signatures cost any time (ADR 90).
//!
//! A write that waits holds its connection, so a caller's further requests stay with the caller.

use std::num::NonZeroU32;
use std::time::Duration;

use aegis_http::{Holder, LimitedResource, Share};
use tokio::time::Instant;

use super::rate_limit::RateLimit;
use crate::fair_queue::{FairQueue, Turn};

/// So many writes of one caller keep a cluster busy, also on a long link. Further ones would only delay other callers.
const IN_PROGRESS_MAX: usize = 512;
/// So many items of a batch cost as much as a single write.
const ITEMS_PER_WRITE: usize = 4;
/// A caller with more writes than this is told to slow down, unless they are a burst.
const BACKLOG_MAX: usize = 1_024;
const BURST_MAX: Duration = Duration::from_secs(2);
/// A refusal costs a third of a vote. More than these would take the time that they should save.
const REFUSALS_PER_SECOND: NonZeroU32 = NonZeroU32::new(100).expect("100 is not zero");
/// Only HTTP/2 lets a caller send more than this.
const WAITING_MAX: usize = 8_192;

pub(super) struct WriteQueue {
    places: LimitedResource,
    turns: FairQueue,
    refusals: RateLimit<Holder>,
}

/// The right to write, until this value is dropped.
pub(super) struct WriteTurn {
    _turn: Turn,
    _place: Share,
}

#[derive(Debug)]
pub(super) struct Overloaded;

impl WriteQueue {
    /// `writes_max` limits the writes in progress of all callers together.
    pub(super) fn new(writes_max: usize) -> Self {
        Self {
            places: LimitedResource::per_holder(WAITING_MAX),
            turns: FairQueue::new(writes_max, IN_PROGRESS_MAX.min(writes_max.div_ceil(2))),
            refusals: RateLimit::new(REFUSALS_PER_SECOND, Duration::from_secs(1)),
        }
    }

    /// Returns true for a few writes of a caller with a lasting backlog.
    pub(super) fn tells_to_slow_down(&self, caller: &Holder) -> bool {
        let backlog = self.turns.backlog(caller);
        backlog.is_some_and(|it| it.tasks >= BACKLOG_MAX && it.since.elapsed() >= BURST_MAX)
            && self.refusals.admit(caller, Instant::now().into_std()).is_ok()
    }

    /// Waits for the turn of a write with so many items. Fails at once if the queue is full.
    pub(super) async fn wait(&self, caller: Holder, items: usize) -> Result<WriteTurn, Overloaded> {
        let place = self.places.take_one(vec![caller.clone()]).ok_or(Overloaded)?;
        Ok(WriteTurn { _turn: self.turns.wait_as(caller, items.div_ceil(ITEMS_PER_WRITE)).await, _place: place })
    }
}

#[cfg(test)]
mod tests {
    use std::task::Poll;

    use futures::FutureExt as _;
    use futures::future::BoxFuture;
    use tokio::task::unconstrained;
    use tokio::time::sleep;

    use super::*;

    /// The writes of one caller.
    #[derive(Default)]
    struct Writes<'q> {
        running: Vec<WriteTurn>,
        waiting: Vec<BoxFuture<'q, Result<WriteTurn, Overloaded>>>,
        refused: usize,
    }

    impl Writes<'_> {
        fn counts(&self) -> [usize; 3] {
            [self.running.len(), self.waiting.len(), self.refused]
        }
    }

    async fn send(queue: &WriteQueue, host: u8, count: usize, items: usize) -> Writes<'_> {
        let mut writes = Writes::default();
        let caller = Holder::at([192, 0, 2, host].into());
        for _ in 0..count {
            if queue.tells_to_slow_down(&caller) {
                writes.refused += 1;
                continue;
            }
            let mut write = unconstrained(queue.wait(caller.clone(), items)).boxed();
            match futures::poll!(&mut write) {
                Poll::Ready(Ok(turn)) => writes.running.push(turn),
                Poll::Ready(Err(Overloaded)) => writes.refused += 1,
                Poll::Pending => writes.waiting.push(write),
            }
        }
        writes
    }

    #[tokio::test(start_paused = true)]
    async fn an_excess_waits_and_only_a_lasting_one_gets_a_few_refusals() {
        let queue = WriteQueue::new(4_096);
        let burst = send(&queue, 1, 3_000, 1).await;
        assert_eq!(burst.counts(), [512, 2_488, 0]);
        sleep(BURST_MAX).await;
        assert_eq!(send(&queue, 1, 1, 1).await.counts(), [0, 0, 1]);
        assert_eq!(send(&queue, 1, 1_000, 1).await.counts(), [0, 901, 99]);
        assert_eq!(send(&queue, 2, 500, 1).await.counts(), [500, 0, 0], "the phones of a meeting");
        drop(burst);
        assert_eq!(send(&queue, 1, 3_000, 1).await.counts(), [512, 2_488, 0]);
    }

    #[tokio::test(start_paused = true)]
    async fn the_queue_is_bounded_and_has_room_for_others() {
        let queue = WriteQueue::new(4_096);
        let flood = send(&queue, 1, 10_000, 256).await;
        assert_eq!(flood.counts(), [8, 8_184, 1_808]);
        assert_eq!(send(&queue, 2, 500, 1).await.counts(), [500, 0, 0]);
        assert_eq!(send(&WriteQueue::new(2), 1, 2, 256).await.counts(), [1, 1, 0]);
    }
}
