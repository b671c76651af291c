//! Server-sent events (HTML standard), for clients that only know HTTP. An `EventSource` reconnects by itself and sends
//! the id of the last event that it received.

use std::sync::Arc;

use aegis_http::{Holder, HttpRefusal, Share};
use aegis_ledger::LogIndex;
use bytes::{Bytes, BytesMut};
use futures::StreamExt as _;
use http::{HeaderName, HeaderValue};
use tokio::time::{Interval, interval};

use super::SubscriberCount;
use super::reader::{EventFilter, EventReader, Interruption};
use crate::backend::LedgerView;
use crate::edge::Edge;
use crate::metrics::EVENTS_SENT;
use crate::problem::Problem;
use crate::server::reply::{HandlerResult, Reply};

/// Tells proxies like nginx to forward each event at once.
const X_ACCEL_BUFFERING: HeaderName = HeaderName::from_static("x-accel-buffering");
/// No log entry has this many events.
const PAST_ALL_ORDINALS: u32 = 999_999_999;
/// A comment that is sent regularly, so that both sides notice a lost connection.
const HEARTBEAT: Bytes = Bytes::from_static(b":\n\n");

/// Streams events to a client. The stream ends when the token is no longer valid, or when the node is cut off.
pub(crate) async fn stream(
    edge: &Arc<Edge>,
    client: Holder,
    token: Option<&str>,
    view: LedgerView,
    filter: EventFilter,
) -> HandlerResult {
    let share = edge.subscribers.take_one(vec![client]);
    let share = share.ok_or(HttpRefusal::TooManyConnections)?;
    let start = filter.from.is_none().then(|| Ok(start_after(view.index)));
    let follower = SseClient {
        reader: EventReader::open(edge, token, view, filter).await?.map_err(Problem::history_gone)?,
        edge: Arc::clone(edge),
        heartbeats: interval(edge.settings.events.ping_interval),
        _share: share,
        _counted: SubscriberCount::new(),
    };
    let pieces = futures::stream::unfold(follower, |mut follower| async {
        let piece = follower.piece().await.ok()?;
        Some((Ok(piece), follower))
    });
    let pieces = futures::stream::iter(start).chain(pieces);
    let reply = Reply::stream("text/event-stream", None, Box::pin(pieces))
        .header(X_ACCEL_BUFFERING, HeaderValue::from_static("no"));
    Ok(reply)
}

/// Gives a client an id from which it can continue if it loses the connection before its first event. Released clients skip
/// this message, since it has no spaces after the colons.
fn start_after(LogIndex(index): LogIndex) -> Bytes {
    let data = format!(r#"{{"type":"position","index":{index},"ordinal":{PAST_ALL_ORDINALS}}}"#);
    format!("event:position\nid:{index}.{PAST_ALL_ORDINALS}\ndata:{data}\n\n").into()
}

/// A client that receives server-sent events. The next piece is read when the client has received the previous one, so
/// nothing is buffered for it. Like other clients, it is disconnected if it stops reading.
struct SseClient {
    edge: Arc<Edge>,
    reader: EventReader,
    heartbeats: Interval,
    _share: Share,
    _counted: SubscriberCount,
}

impl SseClient {
    /// Returns the next piece to send. After an interruption, the client gets the reason when it reconnects.
    async fn piece(&mut self) -> Result<Bytes, Interruption> {
        let mut text = BytesMut::new();
        while text.is_empty() {
            tokio::select! {
                () = self.edge.stop.cancelled() => return Err(Interruption::Stopping),
                _ = self.heartbeats.tick() => return self.reader.check().await.map(|()| HEARTBEAT),
                more = self.reader.wait() => more?,
            }
            let events = self.reader.page().await?;
            EVENTS_SENT.with([]).increment(events.len() as u64);
            for event in events {
                let head = format!("id: {}\ndata: ", event.position);
                for part in [head.as_bytes(), event.text.as_bytes(), b"\n\n"] {
                    text.extend_from_slice(part);
                }
            }
        }
        Ok(text.freeze())
    }
}
