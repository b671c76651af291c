//! Server-sent events (HTML standard), for clients that only know HTTP. An `EventSource` reconnects by itself and sends
//! the id of the last event that it received.

use std::sync::Arc;

use aegis_http::{Holder, HttpRefusal, Share};
use aegis_ledger::{EventPosition, LogIndex, ProposalNo, SpaceId};
use bytes::{Bytes, BytesMut};
use futures::StreamExt as _;
use http::header::CACHE_CONTROL;
use http::{HeaderName, HeaderValue};
use tokio::sync::watch;
use tokio::time::{Interval, interval};

use super::SubscriberCount;
use super::handshake::SubscriptionStart;
use super::reader::EventReader;
use crate::backend::LedgerView;
use crate::edge::Edge;
use crate::feed::{FeedPage, wait_for_more_than};
use crate::metrics::EVENTS_SENT;
use crate::problem::Problem;
use crate::server::reply::{HandlerResult, Reply};

/// Tells proxies like nginx to forward each event at once.
const X_ACCEL_BUFFERING: HeaderName = HeaderName::from_static("x-accel-buffering");
/// No log entry has this many events.
const PAST_ALL_ORDINALS: u32 = 999_999_999;
/// A comment that is sent regularly, so that both sides notice a lost connection.
const HEARTBEAT: Bytes = Bytes::from_static(b":\n\n");

/// The events that a client wants.
pub(crate) struct EventFilter {
    /// The position of the first event. `None` stands for new events only.
    pub(crate) from: Option<EventPosition>,
    /// Only events about this proposal.
    pub(crate) proposal: Option<ProposalNo>,
    /// Only events of this space. The inner `None` stands for `default`.
    pub(crate) space: Option<Option<SpaceId>>,
}

/// Streams events to a client. The stream ends when the token is no longer valid, or when the node is cut off.
pub(crate) fn stream(
    edge: &Arc<Edge>,
    client: Holder,
    token: Option<&str>,
    view: &LedgerView,
    filter: EventFilter,
) -> HandlerResult {
    let share = edge.subscribers.take_one(vec![client]);
    let share = share.ok_or(HttpRefusal::TooManyConnections)?;
    let (next, position) = match SubscriptionStart::find(&*view.archive, filter.from)? {
        SubscriptionStart::At { number, position } => (number, position),
        SubscriptionStart::Gone(oldest) => return Err(Problem::history_gone(oldest)),
    };
    let follower = SseClient {
        event_count: edge.feed.event_count(),
        reader: EventReader::new(edge, token, filter.space, view)?,
        edge: Arc::clone(edge),
        next,
        position,
        proposal: filter.proposal,
        heartbeats: interval(edge.settings.events.ping_interval),
        _share: share,
        _counted: SubscriberCount::new(),
    };
    let pieces = futures::stream::unfold(follower, |mut follower| async {
        let piece = follower.piece().await?;
        Some((Ok(piece), follower))
    });
    let start = position.is_none().then(|| Ok(start_after(view.index)));
    let pieces = futures::stream::iter(start).chain(pieces);
    let reply = Reply::stream("text/event-stream", None, Box::pin(pieces))
        .header(CACHE_CONTROL, HeaderValue::from_static("no-store"))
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
    event_count: watch::Receiver<u64>,
    /// The number of the next event to read from the feed.
    next: u64,
    /// Events before this position are left out.
    position: Option<EventPosition>,
    /// Only events about this proposal are sent.
    proposal: Option<ProposalNo>,
    heartbeats: Interval,
    _share: Share,
    _counted: SubscriberCount,
}

impl SseClient {
    /// The next piece to send, or `None` if the subscription has ended.
    async fn piece(&mut self) -> Option<Bytes> {
        loop {
            tokio::select! {
                () = self.edge.stop.cancelled() => return None,
                _ = self.heartbeats.tick() => {
                    self.reader.check_token().await.ok()?;
                    return (!self.reader.is_cut_off(self.next)).then_some(HEARTBEAT);
                }
                more = wait_for_more_than(&mut self.event_count, self.next) => more.ok()?,
            }
            let events = self.page().await?;
            if !events.is_empty() {
                return Some(events);
            }
        }
    }

    /// The wanted events of the next page, or `None` if they cannot be read. The client gets the reason when it
    /// reconnects.
    async fn page(&mut self) -> Option<Bytes> {
        let (events, next) = match self.reader.page(self.next).await {
            Ok(FeedPage::Events(events, next)) if next > self.next => (events, next),
            Ok(FeedPage::Events(..) | FeedPage::Gone(_)) => return None,
            Err(problem) => {
                tracing::warn!(detail = problem.detail(), "events cannot be read");
                return None;
            }
        };
        let mut text = BytesMut::new();
        let mut sent = 0;
        self.next = next;
        for event in events {
            let is_new = self.position.is_none_or(|first| event.position >= first);
            let is_wanted = self.proposal.is_none_or(|proposal| event.proposal == Some(proposal));
            if is_new && is_wanted && self.reader.sees(&event) {
                let head = format!("id: {}\ndata: ", event.position);
                for part in [head.as_bytes(), event.text.as_bytes(), b"\n\n"] {
                    text.extend_from_slice(part);
                }
                sent += 1;
            }
        }
        EVENTS_SENT.with([]).increment(sent);
        Some(text.freeze())
    }
}
