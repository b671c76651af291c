//! The tasks of a service, and whether the service is ready.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use aegis_locks::Mutex;

use crate::task::WatchedTask;

/// The tasks of a service, by name. Clones share them. The default is for a service that nobody asks.
#[derive(Clone, Default)]
pub struct ServiceHealth(Arc<Mutex<BTreeMap<String, ListedTask>>>);

struct ListedTask {
    task: WatchedTask,
    is_essential: bool,
}

/// The state of a task at one moment.
pub(crate) struct TaskReading {
    pub(crate) name: String,
    pub(crate) behind: Option<Duration>,
    is_essential: bool,
}

impl TaskReading {
    pub(crate) fn prevents_readiness(&self) -> bool {
        self.is_essential && self.behind.is_some()
    }
}

impl ServiceHealth {
    /// Returns the task of this name. The service is not ready while the task is behind.
    pub fn task(&self, name: &str) -> WatchedTask {
        self.list(name, true)
    }

    /// Returns the task of this name. The service stays ready while the task is behind, since it can still serve.
    pub fn chore(&self, name: &str) -> WatchedTask {
        self.list(name, false)
    }

    fn list(&self, name: &str, is_essential: bool) -> WatchedTask {
        let new = || ListedTask { task: WatchedTask::default(), is_essential };
        let mut tasks = self.0.lock();
        tasks.entry(name.to_owned()).or_insert_with(new).task.clone()
    }

    pub(crate) fn readings(&self) -> Vec<TaskReading> {
        let read = |(name, listed): (&String, &ListedTask)| TaskReading {
            name: name.clone(),
            behind: listed.task.behind(),
            is_essential: listed.is_essential,
        };
        self.0.lock().iter().map(read).collect()
    }
}
