//! The commands with which programs read what was decided.

pub(crate) mod follow;
pub(crate) mod parameter;
mod trust;

use tokio::sync::watch;

use crate::connection::context::Context;
use crate::terminal::console::plain;

/// Waits for the next verdict or value, and warns if no node can give it.
async fn warn_of_stalls<T>(
    context: &mut Context<'_>,
    mut stalls: watch::Receiver<String>,
    next: impl Future<Output = T>,
) -> T {
    let mut next = std::pin::pin!(next);
    loop {
        tokio::select! {
            biased;
            next = &mut next => return next,
            Ok(()) = stalls.changed() => {
                let reasons = stalls.borrow_and_update().clone();
                context.console.warn(format_args!("still waiting: {}", plain(&reasons)));
            }
        }
    }
}
