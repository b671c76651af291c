//! A queue for expensive work, in which callers take turns.

use std::collections::BTreeMap;
use std::sync::{Arc, MutexGuard};

use aegis_http::Holder;
use aegis_locks::Mutex;
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use tokio::time::Instant;

/// Limits how many tasks run at the same time. Each caller can only have a few tasks in the queue, so that nobody has
/// to wait for all tasks of another caller.
pub struct FairQueue {
    permits: Arc<Semaphore>,
    /// The maximum number of tasks of one caller that run or wait in the queue.
    per_caller: usize,
    callers: Arc<Mutex<Callers>>,
}

type Callers = BTreeMap<Holder, CallerTasks>;

struct CallerTasks {
    caller_permits: Arc<Semaphore>,
    backlog: Backlog,
}

#[derive(Clone, Copy)]
pub(crate) struct Backlog {
    /// The number of tasks of a caller, including those that wait to enter the queue.
    pub(crate) tasks: usize,
    /// The last time at which the caller had none.
    pub(crate) since: Instant,
}

/// The right to run a task, until this value is dropped.
pub struct Turn {
    _permit: OwnedSemaphorePermit,
    _caller_permit: OwnedSemaphorePermit,
    _queued_task: QueuedTask,
}

/// A task in the queue. Dropping a caller's last task deletes the caller's entry.
struct QueuedTask {
    callers: Arc<Mutex<Callers>>,
    caller: Holder,
}

impl FairQueue {
    /// Allows `permits` tasks at the same time, and at most `per_caller` from one caller.
    pub fn new(permits: usize, per_caller: usize) -> Self {
        Self { permits: Arc::new(Semaphore::new(permits)), per_caller, callers: Arc::default() }
    }

    /// Waits for the caller's turn.
    pub async fn wait(&self, caller: Holder) -> Turn {
        self.wait_as(caller, 1).await
    }

    pub(crate) fn backlog(&self, caller: &Holder) -> Option<Backlog> {
        lock(&self.callers).get(caller).map(|it| it.backlog)
    }

    /// Like [`Self::wait`], for a task that counts as so many.
    pub(crate) async fn wait_as(&self, caller: Holder, count: usize) -> Turn {
        let count = u32::try_from(count.min(self.per_caller)).unwrap_or(u32::MAX);
        let caller_permits = {
            let mut callers = lock(&self.callers);
            let entry = callers.entry(caller.clone()).or_insert_with(|| CallerTasks {
                caller_permits: Arc::new(Semaphore::new(self.per_caller)),
                backlog: Backlog { tasks: 0, since: Instant::now() },
            });
            entry.backlog.tasks += 1;
            Arc::clone(&entry.caller_permits)
        };
        let queued_task = QueuedTask { callers: Arc::clone(&self.callers), caller };
        let caller_permit = caller_permits.acquire_many_owned(count).await.expect("the semaphore is never closed");
        let permit = Arc::clone(&self.permits).acquire_many_owned(count).await;
        Turn {
            _permit: permit.expect("the semaphore is never closed"),
            _caller_permit: caller_permit,
            _queued_task: queued_task,
        }
    }
}

impl Drop for QueuedTask {
    fn drop(&mut self) {
        let mut callers = lock(&self.callers);
        if let Some(caller) = callers.get_mut(&self.caller) {
            caller.backlog.tasks -= 1;
            if caller.backlog.tasks == 0 {
                callers.remove(&self.caller);
            }
        }
    }
}

fn lock(callers: &Mutex<Callers>) -> MutexGuard<'_, Callers> {
    callers.lock()
}

#[cfg(test)]
mod tests {
    use futures::{FutureExt as _, poll};

    use super::*;

    fn caller(number: u8) -> Holder {
        Holder::at([10, 0, 0, number].into())
    }

    #[tokio::test]
    async fn callers_take_turns() {
        let queue = FairQueue::new(2, 1);
        let first = queue.wait(caller(1)).await;
        let mut rest: Vec<_> = (0..50).map(|_| Box::pin(queue.wait(caller(1)))).collect();
        for next in &mut rest {
            assert!(poll!(next).is_pending(), "one caller ran two tasks at the same time");
        }
        let second = queue.wait(caller(2)).now_or_never().expect("one permit is free");
        let mut third = Box::pin(queue.wait(caller(3)));
        assert!(poll!(&mut third).is_pending(), "a third task ran, although there are two permits");
        drop(first);
        assert!(poll!(&mut third).is_ready(), "the third caller had to wait for another task of the first caller");
        drop(rest);
        drop(second);
        assert!(lock(&queue.callers).is_empty(), "callers without tasks were not deleted");
    }
}
