//! Work that depends on something outside of the cluster, such as a file beside the store. It may hang on all nodes at
//! once, so it runs on threads for which neither a runtime nor the end of the process waits (ADR 82).

use std::sync::Arc;
use std::thread;
use std::time::{Duration, Instant};

use aegis_locks::{Condvar, Mutex};
use anyhow::{Context as _, Result};
use tokio::sync::oneshot;

/// A caller waits this long for a read, and then gets the previous value.
const PATIENCE: Duration = Duration::from_millis(500);

pub(crate) fn spawn(work: impl FnOnce() + Send + 'static) -> Result<()> {
    thread::Builder::new().name("outside".to_owned()).spawn(work).map(drop).context("cannot start a thread")
}

pub(crate) async fn run<T: Send + 'static>(work: impl FnOnce() -> Result<T> + Send + 'static) -> Result<T> {
    let (done, result) = oneshot::channel();
    // Sending fails only if the caller has gone.
    spawn(move || drop(done.send(work())))?;
    result.await.context("a thread has panicked")?
}

/// A value that is read again for each use, by one thread at a time.
#[derive(Clone)]
pub(crate) struct OutsideValue<T>(Arc<Source<T>>);

struct Source<T> {
    read: Box<dyn Fn() -> T + Send + Sync>,
    state: Mutex<LastRead<T>>,
    ended: Condvar,
}

#[derive(Default)]
struct LastRead<T> {
    value: T,
    running_since: Option<Instant>,
}

impl<T: Clone + Default + Send + 'static> OutsideValue<T> {
    pub(crate) fn new(read: impl Fn() -> T + Send + Sync + 'static) -> Self {
        Self(Arc::new(Source { read: Box::new(read), state: Mutex::default(), ended: Condvar::default() }))
    }

    /// Returns the last value if the read hangs, or if no thread can be started.
    pub(crate) fn get(&self) -> T {
        let mut state = self.0.state.lock();
        if state.running_since.is_none() {
            let source = Arc::clone(&self.0);
            state.running_since = spawn(move || source.refresh()).ok().map(|()| Instant::now());
        }
        let left = state.running_since.map_or(Duration::ZERO, |since| PATIENCE.saturating_sub(since.elapsed()));
        self.0.ended.wait_while(state, Some(left), |state| state.running_since.is_some()).value.clone()
    }
}

impl<T> Source<T> {
    fn refresh(&self) {
        let value = (self.read)();
        *self.state.lock() = LastRead { value, running_since: None };
        self.ended.notify_all();
    }
}
