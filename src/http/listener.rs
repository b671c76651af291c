//! Accepts connections, limits their number, and stops in an orderly way.
//!
//! A listener stops in three steps. First it accepts the connections that are already waiting, and then no more. Busy
//! connections are closed after their next answer, which announces this, so that a client never reuses a closed
//! connection. After [`HttpLimits::linger`](crate::HttpLimits::linger), idle connections are closed. After
//! [`HttpLimits::drain_timeout`](crate::HttpLimits::drain_timeout), the remaining ones are cut.

use std::io;
use std::sync::Arc;
use std::time::Duration;

use http::Response;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::Semaphore;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use crate::problem::HttpRefusal;
use crate::shares::{Holder, LimitedResource, total_for};
use crate::targets;

/// The pause after a failed accept, which usually means that the process has no more file descriptors or memory.
const ACCEPT_PAUSE: Duration = Duration::from_millis(100);
/// The maximum number of waiting connections in the kernel, as tokio sets it.
const BACKLOG: usize = 1024;
/// The maximum number of refused connections that get an answer at the same time. Others are closed without one.
const REFUSALS_MAX: usize = 64;
/// A listener for few connections answers fewer, since each refusal needs a file descriptor.
const REFUSALS_MIN: usize = 8;
/// How long a refused client may take to read the answer.
const REFUSAL_TIMEOUT: Duration = Duration::from_secs(1);

/// The steps in which a listener stops.
#[derive(Clone)]
pub struct ShutdownStages {
    /// The listener is stopping. Answers announce that the connection will be closed.
    pub stop: CancellationToken,
    /// Idle connections close.
    pub close_idle: CancellationToken,
    /// All connections are cut.
    pub abort: CancellationToken,
    /// The tasks for which the listener waits before it returns.
    pub tasks: TaskTracker,
}

pub struct ListenerLimits {
    /// The listener's name in logs.
    pub name: &'static str,
    pub counts: ConnectionCounts,
    pub connections_max: usize,
    pub linger: Duration,
    pub drain_timeout: Duration,
}

/// The metrics of a listener.
#[derive(Clone)]
pub struct ConnectionCounts {
    pub open: metrics::Gauge,
    pub refused: metrics::Counter,
}

/// Creates the answer for a connection that is refused.
pub type RefusalAnswer = dyn Fn(HttpRefusal) -> Response<Vec<u8>> + Send + Sync;

/// Accepts connections until `stop` is cancelled, and runs `serve` for each. Returns once all are closed.
pub async fn run<F>(
    listener: TcpListener,
    limits: ListenerLimits,
    stop: CancellationToken,
    refusal: &RefusalAnswer,
    serve: impl Fn(TcpStream, ShutdownStages) -> F,
) where
    F: Future<Output = ()> + Send + 'static,
{
    let tasks = TaskTracker::new();
    let stages = ShutdownStages {
        stop,
        close_idle: CancellationToken::new(),
        abort: CancellationToken::new(),
        tasks: tasks.clone(),
    };
    accept(listener, &limits, &stages, refusal, serve).await;
    tasks.close();
    if ended_within(&tasks, limits.linger).await {
        return;
    }
    stages.close_idle.cancel();
    if ended_within(&tasks, limits.drain_timeout).await {
        return;
    }
    let left = tasks.len();
    tracing::warn!(target: targets::LISTENER, listener = limits.name, left, "connections cut");
    stages.abort.cancel();
    tasks.wait().await;
}

/// Returns the most sockets that a listener with this limit for one address has open.
pub fn sockets_max(connections_max: usize) -> usize {
    total_for(connections_max).saturating_add(refusals_max(connections_max))
}

fn refusals_max(connections_max: usize) -> usize {
    connections_max.clamp(REFUSALS_MIN, REFUSALS_MAX)
}

async fn ended_within(tasks: &TaskTracker, time: Duration) -> bool {
    tokio::time::timeout(time, tasks.wait()).await.is_ok()
}

async fn accept<F>(
    listener: TcpListener,
    limits: &ListenerLimits,
    stages: &ShutdownStages,
    refusal: &RefusalAnswer,
    serve: impl Fn(TcpStream, ShutdownStages) -> F,
) where
    F: Future<Output = ()> + Send + 'static,
{
    let connections = LimitedResource::per_holder(limits.connections_max);
    let refusals = Arc::new(Semaphore::new(refusals_max(limits.connections_max)));
    let ConnectionCounts { open, refused } = &limits.counts;
    // Connections that the kernel accepted before the stop may have a request already, so they are served too, up to
    // the maximum number that could have been waiting.
    let mut queued_max = BACKLOG;
    loop {
        let accepted = tokio::select! {
            biased;
            accepted = listener.accept(), if queued_max > 0 => accepted,
            () = stages.stop.cancelled() => return,
        };
        if stages.stop.is_cancelled() {
            queued_max -= 1;
        }
        let (stream, peer) = match accepted {
            Ok(accepted) => accepted,
            Err(error) if is_of_one_client(&error) => continue,
            Err(error) => {
                tracing::warn!(target: targets::LISTENER, listener = limits.name, %error, "accept failed");
                tokio::select! {
                    () = stages.stop.cancelled() => return,
                    () = tokio::time::sleep(ACCEPT_PAUSE) => continue,
                }
            }
        };
        match connections.take_one(vec![Holder::at(peer.ip())]) {
            Some(share) => {
                if let Err(error) = stream.set_nodelay(true) {
                    tracing::debug!(target: targets::LISTENER, listener = limits.name, %error, "no TCP_NODELAY");
                }
                let (connection, open) = (serve(stream, stages.clone()), open.clone());
                stages.tasks.spawn(async move {
                    open.increment(1.0);
                    connection.await;
                    open.decrement(1.0);
                    drop(share);
                });
            }
            None => {
                refused.increment(1);
                if let Ok(slot) = Arc::clone(&refusals).try_acquire_owned() {
                    let refusal = refusal(HttpRefusal::TooManyConnections);
                    stages.tasks.spawn(async move {
                        let sent = refuse(stream, &refusal);
                        let sent = tokio::time::timeout(REFUSAL_TIMEOUT, sent).await;
                        tracing::debug!(target: targets::LISTENER, ?sent, "connection refused");
                        drop(slot);
                    });
                }
            }
        }
    }
}

/// Returns true for errors of accept(2) that only concern a single connection.
fn is_of_one_client(error: &io::Error) -> bool {
    matches!(
        error.kind(),
        io::ErrorKind::ConnectionAborted
            | io::ErrorKind::ConnectionReset
            | io::ErrorKind::ConnectionRefused
            | io::ErrorKind::Interrupted
    )
}

/// Sends the answer, and reads the rest of what the client sends. Closing the connection with unread bytes would reset
/// it, and the answer would be lost.
pub(crate) async fn refuse(mut stream: TcpStream, answer: &Response<Vec<u8>>) -> io::Result<()> {
    stream.write_all(&last_answer_bytes(answer)).await?;
    stream.shutdown().await?;
    let mut ignored = [0; 1_024];
    while stream.read(&mut ignored).await? > 0 {}
    Ok(())
}

/// Writes an answer as HTTP/1.1, and announces that the connection closes.
fn last_answer_bytes(answer: &Response<Vec<u8>>) -> Vec<u8> {
    let (status, body) = (answer.status(), answer.body());
    let length = body.len();
    let mut bytes = format!("HTTP/1.1 {status}\r\ncontent-length: {length}\r\n").into_bytes();
    for (name, value) in answer.headers() {
        for part in [name.as_str().as_bytes(), b": ", value.as_bytes(), b"\r\n"] {
            bytes.extend_from_slice(part);
        }
    }
    bytes.extend_from_slice(b"connection: close\r\n\r\n");
    bytes.extend_from_slice(body);
    bytes
}
