//! The unfinished work of one task.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use aegis_locks::Mutex;
use tokio::time::Instant;

/// A task of a service. Clones share their setbacks. The default is a task that no service reports.
#[derive(Clone, Default)]
pub struct WatchedTask(Arc<Mutex<OpenSetbacks>>);

#[derive(Default)]
struct OpenSetbacks {
    next_id: u64,
    by_id: BTreeMap<u64, SetbackTimes>,
}

struct SetbackTimes {
    began_at: Instant,
    /// The time for which the work had already been waiting when the setback began.
    waited: Duration,
    lapses_at: Option<Instant>,
}

impl SetbackTimes {
    fn age(&self) -> Option<Duration> {
        let is_open = self.lapses_at.is_none_or(|at| Instant::now() < at);
        is_open.then(|| self.waited.saturating_add(self.began_at.elapsed()))
    }
}

impl WatchedTask {
    /// Reports work that cannot be finished now.
    pub fn setback(&self) -> Setback {
        self.overdue(Duration::ZERO)
    }

    /// Reports work that has already been waiting for the time `waited`.
    pub fn overdue(&self, waited: Duration) -> Setback {
        let mut open = self.0.lock();
        let id = open.next_id;
        open.next_id += 1;
        let times = SetbackTimes { began_at: Instant::now(), waited, lapses_at: None };
        open.by_id.insert(id, times);
        let task = self.clone();
        Setback { task, id }
    }

    /// Records the result of an attempt in `setback`, which then lasts from the first failure to the next success.
    pub fn record(&self, setback: &mut Option<Setback>, has_failed: bool) {
        *setback = has_failed.then(|| setback.take().unwrap_or_else(|| self.setback()));
    }

    /// The age of the oldest setback; `None` if the task keeps up.
    pub fn behind(&self) -> Option<Duration> {
        self.0.lock().by_id.values().filter_map(SetbackTimes::age).max()
    }
}

/// A piece of work that a task cannot finish. The task is behind until this value is dropped.
#[must_use]
pub struct Setback {
    task: WatchedTask,
    id: u64,
}

impl Setback {
    /// Lets the setback lapse after `time`, unless this is called again. It suits work that a task may abandon without
    /// noticing. A setback that has lapsed begins anew.
    pub fn keep_for(&self, time: Duration) {
        if let Some(times) = self.task.0.lock().by_id.get_mut(&self.id) {
            let now = Instant::now();
            if times.age().is_none() {
                (times.began_at, times.waited) = (now, Duration::ZERO);
            }
            times.lapses_at = Some(now + time);
        }
    }
}

impl Drop for Setback {
    fn drop(&mut self) {
        self.task.0.lock().by_id.remove(&self.id);
    }
}

#[cfg(test)]
mod tests {
    use tokio::time::advance;

    use super::*;

    const MINUTE: Duration = Duration::from_secs(60);

    #[tokio::test(start_paused = true)]
    async fn a_task_is_behind_by_its_oldest_setback() {
        let (task, mut first) = (WatchedTask::default(), None);
        task.record(&mut first, true);
        advance(3 * MINUTE).await;
        task.record(&mut first, true);
        let second = task.overdue(MINUTE);
        assert_eq!(task.behind(), Some(3 * MINUTE));
        task.record(&mut first, false);
        assert_eq!(task.behind(), Some(MINUTE));
        drop(second);
        assert_eq!(task.behind(), None);
    }

    #[tokio::test(start_paused = true)]
    async fn a_setback_lapses_unless_it_is_kept() {
        let task = WatchedTask::default();
        let setback = task.setback();
        for _ in 0..3 {
            setback.keep_for(2 * MINUTE);
            advance(MINUTE).await;
        }
        assert_eq!(task.behind(), Some(3 * MINUTE));
        advance(MINUTE).await;
        assert_eq!(task.behind(), None);
        setback.keep_for(MINUTE);
        assert_eq!(task.behind(), Some(Duration::ZERO));
    }
}
