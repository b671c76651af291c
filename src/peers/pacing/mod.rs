//! Keeps the queues of a slow link short, and finds out that a connection is silent (ADR 70).
//!
//! The answer to a ping confirms all bytes that were sent before it. Streams and large messages wait while too many
//! bytes are unconfirmed, so heartbeats and pings overtake them.

mod window;

use std::time::Duration;

use h2::{Ping, PingPong};
use tokio::sync::{Mutex, watch};
use tokio::time::{Instant, timeout};
use tokio_util::sync::CancellationToken;

use self::window::SendWindow;
use crate::limits::TransportLimits;

/// Paces one direction of one connection.
#[derive(Default)]
pub(crate) struct Pacer {
    window: watch::Sender<SendWindow>,
    congested_at: watch::Sender<Option<Instant>>,
    /// Senders take turns.
    turn: Mutex<()>,
    closed: CancellationToken,
}

impl Pacer {
    /// Waits for room in the window, and passes its size to `send`, which returns the number of bytes that it has sent.
    /// Returns that number, or `None` if the connection has ended.
    pub(crate) async fn pace(&self, send: impl FnOnce(usize) -> Option<usize>) -> Option<usize> {
        let _turn = self.turn.lock().await;
        let mut window = self.window.subscribe();
        let opened = window.wait_for(|window| window.room() > 0);
        let room = self.closed.run_until_cancelled(opened).await?.ok()?.room();
        let sent = send(room)?;
        self.window.send_if_modified(|window| {
            window.send(sent);
            window.needs_ping()
        });
        Some(sent)
    }

    pub(crate) fn round_trip(&self) -> Option<Duration> {
        self.window.borrow().round_trip()
    }

    pub(crate) fn congested_at(&self) -> Option<Instant> {
        *self.congested_at.borrow()
    }

    /// Sends pings until one stays unanswered. The task that drives the connection must run this.
    pub(crate) async fn keep_alive(&self, mut pings: PingPong, limits: &TransportLimits) {
        let _closed = self.closed.drop_guard_ref();
        let mut window = self.window.subscribe();
        loop {
            let bytes = window.borrow().unconfirmed();
            // `h2` would write the ping ahead of the bytes that it still holds.
            tokio::task::yield_now().await;
            let sent_at = Instant::now();
            match timeout(limits.keep_alive_timeout, pings.ping(Ping::opaque())).await {
                Ok(Ok(_)) => {}
                // The connection is broken, and its task reports the reason.
                Ok(Err(_)) => std::future::pending().await,
                Err(_) => return,
            }
            if window.borrow().room() == 0 {
                self.congested_at.send_replace(Some(Instant::now()));
            }
            self.window.send_modify(|window| window.confirm(bytes, sent_at.elapsed()));
            let is_due = window.wait_for(SendWindow::needs_ping);
            drop(timeout(limits.keep_alive_interval, is_due).await);
        }
    }
}
