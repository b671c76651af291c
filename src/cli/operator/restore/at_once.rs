//! Works on several nodes at the same time.

use std::{panic, thread};

use crate::terminal::console::Console;

/// Runs `step` for each node in a thread of its own, and returns the results in the order of the nodes.
pub(super) fn at_once<N: Send, T: Send>(
    nodes: impl IntoIterator<Item = N>,
    step: impl Fn(&mut Console, N) -> T + Sync,
) -> Vec<T> {
    thread::scope(|scope| {
        let threads = nodes.into_iter().map(|node| scope.spawn(|| step(&mut Console::beside_others(), node)));
        let joined = Vec::from_iter(threads).into_iter().map(thread::ScopedJoinHandle::join);
        joined.map(|ended| ended.unwrap_or_else(|panic| panic::resume_unwind(panic))).collect()
    })
}
