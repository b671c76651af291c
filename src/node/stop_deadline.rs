//! Ends a process that does not stop in time. This has its own thread, since a disk that hangs can block all others.

use std::time::Duration;
use std::{io, thread};

use tokio::runtime::Builder;
use tokio::signal::unix::{SignalKind, signal};
use tokio_util::sync::CancellationToken;

use crate::observe::{logs, targets};

const FAILED: i32 = 1;
/// The time in which the caller of a failed node prints the error. Nobody may be reading it.
const LAST_WORDS: Duration = Duration::from_secs(3);

/// Returns a token that SIGTERM and SIGINT cancel. The process ends once it has been cancelled for the time `limit`.
pub(crate) fn watch(limit: Duration) -> io::Result<CancellationToken> {
    let runtime = Builder::new_current_thread().enable_all().build()?;
    let (mut terminate, mut interrupt) = {
        let _entered = runtime.enter();
        (signal(SignalKind::terminate())?, signal(SignalKind::interrupt())?)
    };
    let token = CancellationToken::new();
    let stop = token.clone();
    let watching = async move {
        tokio::select! {
            _ = terminate.recv() => stop.cancel(),
            _ = interrupt.recv() => stop.cancel(),
            () = stop.cancelled() => {}
        }
        tokio::time::sleep(limit).await;
        tracing::error!(
            target: targets::PROCESS, ?limit,
            "the node did not stop in time, and ends now; check its disk"
        );
        logs::close();
        aegis_storage::exit_now(FAILED);
    };
    thread::Builder::new().name("stop-deadline".to_owned()).spawn(move || runtime.block_on(watching))?;
    Ok(token)
}

/// Ends the process of a node that has failed, unless it soon ends by itself.
pub(crate) fn end_soon() {
    let ending = thread::Builder::new().spawn(|| {
        thread::sleep(LAST_WORDS);
        aegis_storage::exit_now(FAILED)
    });
    if ending.is_err() {
        aegis_storage::exit_now(FAILED);
    }
}
