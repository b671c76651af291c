//! Sends events to a WebSocket subscriber.

use std::sync::Arc;
use std::time::Duration;

use aegis_ledger::EventPosition;
use futures::{SinkExt as _, StreamExt as _};
use http::StatusCode;
use hyper::upgrade::Upgraded;
use hyper_util::rt::TokioIo;
use tokio::time::{Instant, interval_at, timeout};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::protocol::CloseFrame;
use tokio_tungstenite::tungstenite::{Error, Message};
use tokio_util::sync::CancellationToken;

use super::SubscriberCount;
use super::handshake::SubscriptionStart;
use super::reader::EventReader;
use crate::edge::Edge;
use crate::feed::{FeedPage, wait_for_more_than};
use crate::metrics::{EVENT_SUBSCRIBERS_CLOSED, EVENTS_SENT};
use crate::problem::Problem;
use crate::settings::EventLimits;

/// The number of consecutive pings that a subscriber may leave unanswered.
const PINGS_MISSED_MAX: u32 = 2;

/// The reason why a subscription ended.
#[derive(Debug)]
enum End {
    /// The requested events are no longer stored. The value is the position of the oldest stored event.
    Gone(EventPosition),
    /// The client took too long to receive an event.
    Slow,
    /// The node is stopping.
    Stopping,
    /// The node has no leader, so it gets no new events.
    CutOff,
    /// The events cannot be read.
    Failed,
    /// The client's token is no longer valid.
    InvalidToken,
    /// The client closed the connection.
    Closed,
    /// The connection is lost, or the client does not answer.
    Lost,
}

impl End {
    fn of(problem: &Problem) -> Self {
        if problem.status() == StatusCode::UNAUTHORIZED {
            return Self::InvalidToken;
        }
        tracing::warn!(detail = problem.detail(), "events cannot be read");
        Self::Failed
    }

    /// The close frame with the reason. `None` if the client has closed the connection or is gone.
    fn close_frame(&self) -> Option<CloseFrame> {
        let (code, reason) = match self {
            Self::Gone(oldest) => {
                let reason = format!("the requested events are no longer stored; the oldest is {oldest}");
                (4410, reason)
            }
            Self::Slow => (1013, "too slow; reconnect and continue after the last event".to_owned()),
            Self::Stopping => (1012, "the node is stopping; continue on another one".to_owned()),
            Self::CutOff => (1013, "the node has no leader; continue on another one".to_owned()),
            Self::Failed => (1011, "this node cannot read its events".to_owned()),
            Self::InvalidToken => (1008, "the token is no longer valid".to_owned()),
            Self::Closed | Self::Lost => return None,
        };
        Some(CloseFrame { code: code.into(), reason: reason.into() })
    }

    const fn label(&self) -> &'static str {
        match self {
            Self::Gone(_) => "4410",
            Self::Slow | Self::CutOff => "1013",
            Self::Stopping => "1012",
            Self::Failed => "1011",
            Self::InvalidToken => "1008",
            Self::Closed | Self::Lost => "left",
        }
    }
}

/// A WebSocket connection to which events are sent.
pub(super) struct Subscriber {
    edge: Arc<Edge>,
    socket: WebSocketStream<TokioIo<Upgraded>>,
    limits: EventLimits,
    reader: EventReader,
    sent: metrics::Counter,
}

impl Subscriber {
    pub(super) fn new(edge: Arc<Edge>, socket: WebSocketStream<TokioIo<Upgraded>>, reader: EventReader) -> Self {
        Self { limits: edge.settings.events, edge, socket, reader, sent: EVENTS_SENT.with([]) }
    }

    pub(super) async fn run(mut self, start: SubscriptionStart, stop: &CancellationToken) {
        let _counted = SubscriberCount::new();
        let end = match start {
            SubscriptionStart::Gone(oldest) => End::Gone(oldest),
            SubscriptionStart::At { number, position } => self.follow(number, position, stop).await,
        };
        EVENT_SUBSCRIBERS_CLOSED.with([("code", end.label())]).increment(1);
        if !matches!(end, End::Lost) {
            // A client that never answers is disconnected after this time.
            let closing = close(&mut self.socket, end.close_frame());
            let closed = timeout(self.limits.close_timeout, closing).await;
            tracing::debug!(?end, answered = closed.is_ok(), "subscriber closed");
        }
    }

    /// Sends events, beginning with the number `next`, but leaves out those before `position`.
    async fn follow(&mut self, mut next: u64, position: Option<EventPosition>, stop: &CancellationToken) -> End {
        let mut event_count = self.edge.feed.event_count();
        let period = self.limits.ping_interval;
        let mut pings = interval_at(Instant::now() + period, period);
        let mut missed = 0;
        loop {
            tokio::select! {
                () = stop.cancelled() => return End::Stopping,
                message = self.socket.next() => match message {
                    Some(Ok(Message::Close(_))) => return End::Closed,
                    Some(Err(_)) | None => return End::Lost,
                    Some(Ok(_)) => missed = 0,
                },
                _ = pings.tick() => {
                    if missed == PINGS_MISSED_MAX {
                        return End::Lost;
                    }
                    missed += 1;
                    if let Err(problem) = self.reader.check_token().await {
                        return End::of(&problem);
                    }
                    if self.reader.is_cut_off(next) {
                        return End::CutOff;
                    }
                    if let Err(end) = self.send(Message::Ping(Default::default())).await {
                        return end;
                    }
                    if let Err(end) = self.flush().await {
                        return end;
                    }
                },
                more = wait_for_more_than(&mut event_count, next) => {
                    if more.is_err() {
                        return End::Stopping;
                    }
                    match self.send_page(next, position).await {
                        Ok(after) => next = after,
                        Err(end) => return end,
                    }
                }
            }
        }
    }

    /// Sends the events of one page, and returns the number of the next event.
    async fn send_page(&mut self, from: u64, position: Option<EventPosition>) -> Result<u64, End> {
        let (events, next) = match self.reader.page(from).await {
            Ok(FeedPage::Events(events, next)) if next > from => (events, next),
            Ok(FeedPage::Events(..)) => {
                // Do not read the page again: if the events never appear, the loop would never end.
                tracing::warn!(from, "announced events are missing");
                return Err(End::Failed);
            }
            Ok(FeedPage::Gone(oldest)) => return Err(End::Gone(oldest)),
            Err(problem) => {
                return Err(End::of(&problem));
            }
        };
        for event in events {
            let is_visible = self.reader.sees(&event);
            if is_visible && position.is_none_or(|position| event.position >= position) {
                self.send(Message::Text(event.text)).await?;
                self.sent.increment(1);
            }
        }
        self.flush().await?;
        Ok(next)
    }

    async fn send(&mut self, message: Message) -> Result<(), End> {
        in_time(self.limits.send_timeout, self.socket.feed(message)).await
    }

    async fn flush(&mut self) -> Result<(), End> {
        in_time(self.limits.send_timeout, self.socket.flush()).await
    }
}

/// Fails if a write does not succeed in time.
async fn in_time(time: Duration, write: impl Future<Output = Result<(), Error>>) -> Result<(), End> {
    match timeout(time, write).await {
        Ok(Ok(())) => Ok(()),
        Ok(Err(error)) => {
            tracing::debug!(%error, "subscriber lost");
            Err(End::Lost)
        }
        Err(_) => Err(End::Slow),
    }
}

/// Sends the close frame, or answers the client's close frame. Then reads until the client closes the connection: if
/// the server closed it first, the client might not receive the close frame (RFC 6455, section 7.1.1).
async fn close(socket: &mut WebSocketStream<TokioIo<Upgraded>>, frame: Option<CloseFrame>) -> Result<(), Error> {
    if frame.is_some() {
        socket.close(frame).await?;
    }
    while let Some(message) = socket.next().await {
        message?;
    }
    Ok(())
}
