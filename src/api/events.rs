//! Streams of events, over WebSocket and as server-sent events.
//!
//! A subscriber reads pages of events from the tables, and is notified when there are more. Nothing is buffered for
//! slow subscribers. The position of a subscriber is a number in the replicated order of events, so it can continue on
//! any node without missing events or getting them twice.

mod handshake;
mod reader;
mod stream;
mod subscriber;

use std::sync::Arc;

use aegis_http::listener::{ListenerLimits, ShutdownStages};
use aegis_http::{Holder, HttpRefusal, RequestSource, listener};
use axum::body::Body;
use axum::extract::Request;
use axum::response::Response;
use hyper::upgrade::Upgraded;
use hyper_util::rt::TokioIo;
use tokio::net::{TcpListener, TcpStream};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::protocol::{Role, WebSocketConfig};

use crate::edge::Edge;
use crate::metrics::{EVENT_SUBSCRIBERS, EVENTS_SENT, connection_counts};
pub(crate) use handshake::EVENTS_PATH;
use handshake::Subscription;
pub(crate) use reader::EventFilter;
pub(crate) use stream::stream;
use subscriber::Subscriber;

/// The maximum size of incoming messages, in bytes. Subscribers only send control frames.
const INCOMING_BYTES_MAX: usize = 4 * 1024;
/// The size of the write buffer, in bytes. It collects several events.
const WRITE_BUFFER_BYTES: usize = 16 * 1024;
/// The maximum number of bytes that wait for one subscriber. It is much larger than the largest event.
const WAITING_BYTES_MAX: usize = 1024 * 1024;

impl Edge {
    /// Serves events on their own listener until the API is stopped, and returns once all subscribers are disconnected.
    pub async fn serve_events(self: Arc<Self>, listener: TcpListener) {
        // Report zero, instead of no value, until the first subscriber connects.
        EVENT_SUBSCRIBERS.with([]).set(0.0);
        EVENTS_SENT.with([]).absolute(0);
        let limits = self.settings.events;
        let bounds = ListenerLimits {
            name: "events",
            counts: connection_counts("events"),
            connections_max: limits.clients_max,
            // All subscribers are notified at once, and each has this time to answer the close.
            linger: limits.close_timeout,
            drain_timeout: limits.close_timeout,
        };
        let edge = Arc::clone(&self);
        let refusal = move |refusal| edge.refusal(refusal);
        let stop = self.stop.clone();
        listener::run(listener, bounds, stop, &refusal, |stream, stages| serve(Arc::clone(&self), stream, stages))
            .await;
    }
}

/// Serves one client from its handshake until it disconnects.
async fn serve(edge: Arc<Edge>, stream: TcpStream, stages: ShutdownStages) {
    tokio::select! {
        () = follow(edge, stream, &stages) => {}
        () = stages.abort.cancelled() => {}
    }
}

async fn follow(edge: Arc<Edge>, stream: TcpStream, stages: &ShutdownStages) {
    let limits = edge.settings.events;
    let accepted = tokio::select! {
        accepted = tokio::time::timeout(
            limits.handshake_timeout,
            handshake::accept_subscription(Arc::clone(&edge), stream),
        ) => accepted,
        () = stages.close_idle.cancelled() => return,
    };
    let Ok(Some((upgraded, subscription))) = accepted else {
        return;
    };
    serve_subscriber(edge, upgraded, subscription, stages).await;
}

/// Answers a request for a WebSocket on the API's port. The connection then belongs to the subscriber.
pub(crate) async fn subscribe(
    edge: Arc<Edge>,
    stages: ShutdownStages,
    source: RequestSource,
    mut request: Request,
) -> Response {
    let upgrade = hyper::upgrade::on(&mut request);
    let (request, _) = request.into_parts();
    let client = Holder::at(source.client);
    let accepted = match edge.subscribers.take_one(vec![client]) {
        Some(share) => handshake::accept(&edge, &request).await.map(|accepted| (share, accepted)),
        None => Err(HttpRefusal::TooManyConnections.into()),
    };
    let outcome = accepted.map(|(share, (reply, subscription))| {
        let (edge, tasks) = (Arc::clone(&edge), stages.tasks.clone());
        tasks.spawn(async move {
            match upgrade.await {
                Ok(upgraded) => tokio::select! {
                    () = serve_subscriber(edge, upgraded, subscription, &stages) => {}
                    () = stages.abort.cancelled() => {}
                },
                Err(error) => tracing::debug!(%error, "upgrade failed"),
            }
            drop(share);
        });
        reply
    });
    handshake::respond(&edge, outcome).map(Body::new)
}

/// Counts a subscriber in the metrics until this value is dropped.
struct SubscriberCount(metrics::Gauge);

impl SubscriberCount {
    fn new() -> Self {
        let gauge = EVENT_SUBSCRIBERS.with([]);
        gauge.increment(1.0);
        Self(gauge)
    }
}

impl Drop for SubscriberCount {
    fn drop(&mut self) {
        self.0.decrement(1.0);
    }
}

/// Sends events until either side closes the connection.
async fn serve_subscriber(edge: Arc<Edge>, upgraded: Upgraded, subscription: Subscription, stages: &ShutdownStages) {
    let config = WebSocketConfig::default()
        .read_buffer_size(INCOMING_BYTES_MAX)
        .write_buffer_size(WRITE_BUFFER_BYTES)
        .max_write_buffer_size(WAITING_BYTES_MAX)
        .max_message_size(Some(INCOMING_BYTES_MAX))
        .max_frame_size(Some(INCOMING_BYTES_MAX));
    let socket = WebSocketStream::from_raw_socket(TokioIo::new(upgraded), Role::Server, Some(config)).await;
    Subscriber { socket, limits: edge.settings.events }.run(subscription, &stages.stop).await;
}
