//! Passes the panic of a blocking step on to the task that has waited for it, which ends the node.

use tokio::task::JoinError;

/// A step is only cancelled if the runtime ends, which is no failure.
pub(crate) fn end_with(error: JoinError) {
    if let Ok(panic) = error.try_into_panic() {
        std::panic::resume_unwind(panic);
    }
}
