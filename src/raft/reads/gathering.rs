//! Lets readers that arrive together share one barrier. A barrier costs every node a message, and wakes another thread twice.

use std::sync::Arc;
use std::sync::atomic::{AtomicUsize, Ordering};

use aegis_locks::Mutex;
use tokio::sync::watch;
use tokio::task::yield_now;

use super::BarrierError;

/// A group waits for no further readers once it has this many.
const GROUP_READERS: usize = 128;
/// A group waits for no further readers once the runtime has looked this often for requests, and none has added one.
const IDLE_POLLS: u32 = 4;

type BarrierResult = Result<u64, BarrierError>;
type ReaderGroup = watch::Receiver<Option<BarrierResult>>;

#[derive(Default)]
pub(super) struct GatheredReaders {
    /// The group whose barrier has not been requested yet.
    open: Mutex<Option<ReaderGroup>>,
    waiting: AtomicUsize,
}

struct CountedReader<'r>(&'r AtomicUsize);

impl Drop for CountedReader<'_> {
    fn drop(&mut self) {
        self.0.fetch_sub(1, Ordering::Relaxed);
    }
}

impl GatheredReaders {
    /// Returns the result of a barrier that was first polled after this call. A lone reader waits for nobody.
    pub(super) async fn share<F>(self: &Arc<Self>, barrier: impl FnOnce() -> F) -> BarrierResult
    where
        F: Future<Output = BarrierResult> + Send + 'static,
    {
        let others = self.waiting.fetch_add(1, Ordering::Relaxed);
        let _counted = CountedReader(&self.waiting);
        if others == 0 {
            return barrier().await;
        }
        let mut group = {
            let mut open = self.open.lock();
            // The runtime of its first reader can have ended.
            open.take_if(|group| group.has_changed().is_err());
            let group = open.get_or_insert_with(|| {
                let (result, group) = watch::channel(None);
                tokio::spawn(Arc::clone(self).gather(result, barrier()));
                group
            });
            group.clone()
        };
        let result = group.wait_for(Option::is_some).await;
        result.ok().and_then(|result| result.clone()).unwrap_or(Err(BarrierError::Stopping))
    }

    async fn gather(
        self: Arc<Self>,
        result: watch::Sender<Option<BarrierResult>>,
        barrier: impl Future<Output = BarrierResult>,
    ) {
        let (mut most, mut idle) = (0, 0);
        while idle < IDLE_POLLS && most < GROUP_READERS {
            yield_now().await;
            let readers = result.receiver_count();
            (most, idle) = if readers > most { (readers, 0) } else { (most, idle + 1) };
        }
        *self.open.lock() = None;
        result.send_replace(Some(barrier.await));
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use futures::future::join_all;
    use tokio::time::sleep;

    use super::*;

    #[tokio::test(start_paused = true)]
    async fn a_reader_shares_only_a_barrier_that_begins_after_it() {
        let (readers, begun) = (&Arc::new(GatheredReaders::default()), &Arc::new(AtomicUsize::new(0)));
        let read = |at_ms| async move {
            sleep(Duration::from_millis(at_ms)).await;
            let begun = Arc::clone(begun);
            let barrier = || async move {
                let number = begun.fetch_add(1, Ordering::Relaxed);
                sleep(Duration::from_millis(30)).await;
                Ok(number as u64)
            };
            readers.share(barrier).await.unwrap()
        };
        assert_eq!(join_all([1, 2, 2, 2, 9, 9, 99].map(read)).await, [0, 1, 1, 1, 2, 2, 3]);
    }
}
