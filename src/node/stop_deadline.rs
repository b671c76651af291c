//! Ends a process that does not stop in time. This has its own thread, since a disk or a log that hangs can block all others.

use std::time::Duration;
use std::{io, thread};

use tokio::runtime::Builder;
use tokio::signal::unix::{SignalKind, signal};
use tokio::task::spawn_blocking;
use tokio::time::{sleep, timeout};
use tokio_util::sync::CancellationToken;

use crate::observe::targets;

const FAILED: i32 = 1;
const LAST_LINE_TIMEOUT: Duration = Duration::from_secs(1);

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
        sleep(limit).await;
        let logging = spawn_blocking(move || {
            tracing::error!(
                target: targets::PROCESS, ?limit,
                "the node did not stop in time, and ends now; check its disk"
            );
        });
        // If the log hangs too, there is nowhere to report that.
        timeout(LAST_LINE_TIMEOUT, logging).await.ok();
        aegis_storage::exit_now(FAILED);
    };
    thread::Builder::new().name("stop-deadline".to_owned()).spawn(move || runtime.block_on(watching))?;
    Ok(token)
}
