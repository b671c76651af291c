//! Sends events to a WebSocket subscriber.

use std::convert::Infallible;
use std::time::Duration;

use futures::{SinkExt as _, StreamExt as _};
use hyper::upgrade::Upgraded;
use hyper_util::rt::TokioIo;
use tokio::time::{Instant, interval_at, timeout};
use tokio_tungstenite::WebSocketStream;
use tokio_tungstenite::tungstenite::protocol::CloseFrame;
use tokio_tungstenite::tungstenite::{Error, Message};
use tokio_util::sync::CancellationToken;

use super::SubscriberCount;
use super::handshake::Subscription;
use super::reader::{EventReader, Interruption};
use crate::metrics::{EVENT_SUBSCRIBERS_CLOSED, EVENTS_SENT};
use crate::settings::EventLimits;

/// The number of consecutive pings that a subscriber may leave unanswered.
const PINGS_MISSED_MAX: u32 = 2;

/// The reason why a subscription ended.
#[derive(Debug)]
enum End {
    Interrupted(Interruption),
    /// The client took too long to receive an event.
    Slow,
    /// The client closed the connection.
    Closed,
    /// The connection is lost, or the client does not answer.
    Lost,
}

impl From<Interruption> for End {
    fn from(interruption: Interruption) -> Self {
        Self::Interrupted(interruption)
    }
}

impl End {
    /// The close frame with the reason. `None` if the client has closed the connection or is gone.
    fn close_frame(&self) -> Option<CloseFrame> {
        use Interruption::{BeyondLog, CutOff, Failed, Gone, InvalidToken, Stopping};
        let (code, reason) = match self {
            Self::Interrupted(Gone(oldest)) => {
                (4410, &*format!("the requested events are no longer stored; the oldest is {oldest}"))
            }
            Self::Interrupted(BeyondLog) => (4409, "the position is beyond the end of this cluster's log"),
            Self::Interrupted(Stopping) => (1012, "the node is stopping; continue on another one"),
            Self::Interrupted(CutOff) => (1013, "the node has no leader; continue on another one"),
            Self::Interrupted(Failed) => (1011, "this node cannot read its events"),
            Self::Interrupted(InvalidToken) => (1008, "the token is no longer valid"),
            Self::Slow => (1013, "too slow; reconnect and continue after the last event"),
            Self::Closed | Self::Lost => return None,
        };
        Some(CloseFrame { code: code.into(), reason: reason.into() })
    }

    const fn label(&self) -> &'static str {
        match self {
            Self::Interrupted(Interruption::Gone(_)) => "4410",
            Self::Interrupted(Interruption::BeyondLog) => "4409",
            Self::Interrupted(Interruption::Stopping) => "1012",
            Self::Interrupted(Interruption::CutOff) | Self::Slow => "1013",
            Self::Interrupted(Interruption::Failed) => "1011",
            Self::Interrupted(Interruption::InvalidToken) => "1008",
            Self::Closed | Self::Lost => "left",
        }
    }
}

/// A WebSocket connection to which events are sent.
pub(super) struct Subscriber {
    pub(super) socket: WebSocketStream<TokioIo<Upgraded>>,
    pub(super) limits: EventLimits,
}

impl Subscriber {
    pub(super) async fn run(mut self, subscription: Subscription, stop: &CancellationToken) {
        let _counted = SubscriberCount::new();
        let Err(end) = match subscription {
            Ok(reader) => self.follow(reader, stop).await,
            Err(oldest) => Err(Interruption::Gone(oldest).into()),
        };
        EVENT_SUBSCRIBERS_CLOSED.with([("code", end.label())]).increment(1);
        if !matches!(end, End::Lost) {
            // A client that never answers is disconnected after this time.
            let closing = close(&mut self.socket, end.close_frame());
            let closed = timeout(self.limits.close_timeout, closing).await;
            tracing::debug!(?end, answered = closed.is_ok(), "subscriber closed");
        }
    }

    async fn follow(&mut self, mut reader: EventReader, stop: &CancellationToken) -> Result<Infallible, End> {
        let (period, sent) = (self.limits.ping_interval, EVENTS_SENT.with([]));
        let mut pings = interval_at(Instant::now() + period, period);
        let mut missed = 0;
        loop {
            tokio::select! {
                () = stop.cancelled() => return Err(Interruption::Stopping.into()),
                message = self.socket.next() => match message {
                    Some(Ok(Message::Close(_))) => return Err(End::Closed),
                    Some(Err(_)) | None => return Err(End::Lost),
                    Some(Ok(_)) => missed = 0,
                },
                _ = pings.tick() => {
                    if missed == PINGS_MISSED_MAX {
                        return Err(End::Lost);
                    }
                    missed += 1;
                    reader.check().await?;
                    self.send(Message::Ping(Default::default())).await?;
                    self.flush().await?;
                },
                more = reader.wait() => {
                    more?;
                    for event in reader.page().await? {
                        self.send(Message::Text(event.text)).await?;
                        sent.increment(1);
                    }
                    self.flush().await?;
                }
            }
        }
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
