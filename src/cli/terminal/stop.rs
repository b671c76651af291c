//! Lets commands react to Ctrl-C and SIGTERM.

use tokio::signal::unix::{Signal, SignalKind, signal};

use crate::terminal::failure::{Exit, Failure};

/// Runs `work` until it is done or the command is interrupted. An interruption drops `work`, which has to clean up when
/// it is dropped, and returns an error with `outcome`, for example "nothing was saved".
pub(crate) async fn unless_stopped<T>(
    work: impl Future<Output = Result<T, Failure>>,
    outcome: &str,
) -> Result<T, Failure> {
    let mut signals = StopSignals::new()?;
    tokio::select! {
        done = work => done,
        () = signals.asked() => {
            Err(Failure::say(Exit::Interrupted, format_args!("interrupted; {outcome}")))
        }
    }
}

/// The signals SIGINT (Ctrl-C) and SIGTERM.
pub(crate) struct StopSignals {
    interrupt: Signal,
    terminate: Signal,
}

impl StopSignals {
    pub(crate) fn new() -> Result<Self, Failure> {
        let listen = |kind| signal(kind).map_err(Failure::context("cannot listen for signals"));
        Ok(Self { interrupt: listen(SignalKind::interrupt())?, terminate: listen(SignalKind::terminate())? })
    }

    /// Returns when one of the signals arrives.
    pub(crate) async fn asked(&mut self) {
        tokio::select! {
            _ = self.interrupt.recv() => {}
            _ = self.terminate.recv() => {}
        }
    }

    /// Returns when SIGTERM arrives. Ctrl-C is ignored, since the terminal also sends it to the command that runs here.
    pub(crate) async fn terminated(&mut self) {
        let _ = self.terminate.recv().await;
    }
}
