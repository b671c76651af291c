//! The asynchronous runtime of the commands.

use tokio::runtime::{Builder, Runtime};

use crate::terminal::failure::Failure;

fn runtime() -> Result<Runtime, Failure> {
    let built = Builder::new_current_thread().enable_all().build();
    built.map_err(Failure::context("cannot start the asynchronous runtime"))
}

/// Runs an asynchronous command to its end.
pub(crate) fn block_on<T>(work: impl Future<Output = Result<T, Failure>>) -> Result<T, Failure> {
    runtime()?.block_on(work)
}

/// Runs a command that can end during a read of the standard input, which cannot be cancelled.
pub(crate) fn block_on_reader<T>(work: impl Future<Output = Result<T, Failure>>) -> Result<T, Failure> {
    let runtime = runtime()?;
    let done = runtime.block_on(work);
    runtime.shutdown_background();
    done
}
