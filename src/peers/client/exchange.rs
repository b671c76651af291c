//! One call or one stream.

use std::error::Error;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};
use std::time::Duration;

use bytes::Bytes;
use futures::{FutureExt, Stream, StreamExt};
use h2::{Reason, RecvStream};
use http::Response;
use tokio::runtime::Handle;
use tokio::sync::{OwnedSemaphorePermit, oneshot};
use tokio_util::task::AbortOnDropHandle;
use tracing::debug;

use super::dial::{read_answer, refused, request};
use super::link::{self, Link, OpenedRequest};
use super::{CallMessage, LinkError, PeerError};
use crate::frames::{FrameReader, FrameWriter, send_message};
use crate::message::{BodyReadError, version_of};
use crate::silence::SilenceTimeout;
use crate::wire::{Outgoing, WIRE_VERSION};
use crate::{Endpoint, FrameStream, NodeId, PeerMethod, RefusalCode, StreamError};

/// The context of a call or a stream.
pub(super) struct Exchange {
    pub(super) endpoint: Arc<Endpoint>,
    pub(super) runtime: Handle,
    pub(super) link: Arc<Link>,
    pub(super) node: NodeId,
    pub(super) method: PeerMethod,
    pub(super) timeout: Duration,
    pub(super) silence: SilenceTimeout,
}

impl Exchange {
    pub(super) async fn call(self, body: Bytes) -> Result<Bytes, PeerError> {
        let bytes = body.len();
        let bytes_max = self.method.request_bytes_max();
        if bytes > bytes_max {
            return Err(self.too_large(CallMessage::Request, bytes, bytes_max));
        }
        let _admitted = self.admit_call(bytes).await?;
        let (response, mut sender, pacer) = self.open(Some(bytes)).await?;
        let answered = async {
            let advanced = |bytes| self.silence.advance(bytes);
            let sent = send_message(&mut sender, &pacer, Outgoing::message(body), true, advanced);
            // After a failure, the response has the reason.
            if sent.await.is_ok() {
                self.sent(bytes);
            }
            let response = response.await.map_err(|error| self.broken(error))?;
            self.check(&response)?;
            let answer = read_answer(response, self.method.response_bytes_max(), advanced).await;
            answer.map_err(|error| self.unreadable(error))
        };
        let answer = self.silence.limit(answered).await.map_err(|_| self.timed_out())??;
        self.received(answer.len());
        Ok(answer)
    }

    pub(super) async fn stream(
        self,
        input: impl Stream<Item = Bytes> + Send + 'static,
    ) -> Result<FrameStream, PeerError> {
        let admitted = self.admit_stream().await?;
        let (response, sender, pacer) = self.open(None).await?;
        let (failed, failure) = oneshot::channel();
        let writer =
            FrameWriter::start(sender, pacer, self.method.request_bytes_max()).map_err(|error| self.broken(error))?;
        let sent = {
            let (endpoint, node, lane) = (Arc::clone(&self.endpoint), self.node, self.method.lane());
            move |bytes| endpoint.observer.sent(node, lane, bytes)
        };
        let sender = self.runtime.spawn(async move {
            let input = Box::pin(input.map(Ok));
            if let Err(error) = writer.send_all(input, sent).await
                && let Err(error) = failed.send(error)
            {
                debug!(%error, "sending to a stream failed after its answers were dropped");
            }
        });
        let sender = AbortOnDropHandle::new(sender);
        let opened = async {
            let response = response.await.map_err(|error| self.broken(error))?;
            self.check(&response)?;
            let mut reader = FrameReader::new(response.into_body(), self.method.response_bytes_max());
            match reader.read_version().await {
                Ok(()) => Ok(reader),
                Err(StreamError::Refused(source)) => Err(PeerError::Refused { node: self.node, source }),
                Err(error) => Err(self.lost(error)),
            }
        };
        let reader = self.silence.limit(opened).await.map_err(|_| self.timed_out())??;
        Ok(Box::pin(Answers { reader, failure: Some(failure), exchange: self, _sender: sender, _admitted: admitted }))
    }

    /// Waits until the limits allow another call.
    async fn admit_call(&self, bytes: usize) -> Result<(OwnedSemaphorePermit, OwnedSemaphorePermit), PeerError> {
        let limits = self.endpoint.limits();
        let (calls, call_bytes) = (limits.calls_in_flight_max, limits.call_bytes_in_flight_max);
        let call = self
            .silence
            .limit(link::acquire(&self.link.calls, 1))
            .await
            .map_err(|_| self.saturated("calls_in_flight_max", calls))?;
        let bytes = limits.call_bytes(self.method, bytes);
        let room = self
            .silence
            .limit(link::acquire(&self.link.call_bytes, bytes))
            .await
            .map_err(|_| self.saturated("call_bytes_in_flight_max", call_bytes))?;
        Ok((call, room))
    }

    /// Waits until the limit allows another stream.
    async fn admit_stream(&self) -> Result<OwnedSemaphorePermit, PeerError> {
        let streams = self.endpoint.limits().streams_open_max;
        self.silence
            .limit(link::acquire(&self.link.streams, 1))
            .await
            .map_err(|_| self.saturated("streams_open_max", streams))
    }

    /// Sends the head of the request, once there is a connection.
    async fn open(&self, bytes: Option<usize>) -> Result<OpenedRequest, PeerError> {
        let opened = self.link.open(request(self.method.path(), bytes));
        match self.silence.limit(opened).await {
            Ok(Ok(opened)) => Ok(opened),
            Ok(Err(cause)) => Err(self.unreachable(cause)),
            Err(_) => Err(self.unreachable(self.link.last_error())),
        }
    }

    /// Fails if the response is a refusal.
    fn check(&self, response: &Response<RecvStream>) -> Result<(), PeerError> {
        match refused(response) {
            None => Ok(()),
            Some(refusal) if refusal.code() == RefusalCode::Version => {
                Err(self.version(version_of(response.headers())))
            }
            Some(source) => Err(PeerError::Refused { node: self.node, source }),
        }
    }

    fn sent(&self, bytes: usize) {
        let observer = &self.endpoint.observer;
        observer.sent(self.node, self.method.lane(), bytes);
    }

    fn received(&self, bytes: usize) {
        let observer = &self.endpoint.observer;
        observer.received(self.node, self.method.lane(), bytes);
    }

    fn unreachable(&self, cause: Option<Arc<LinkError>>) -> PeerError {
        let node = self.node;
        match cause.as_deref() {
            Some(LinkError::Identity { source, .. }) => PeerError::WrongIdentity { node, source: source.clone() },
            // Other refusals of a greeting would suggest that this request may have had an effect, although it was
            // never sent.
            Some(LinkError::Refused(refusal)) if refusal.code().is_without_effect() => {
                PeerError::Refused { node, source: refusal.clone() }
            }
            Some(&LinkError::Version { ours, theirs }) => PeerError::Version { node, ours, theirs },
            _ => PeerError::Unreachable { node, source: cause },
        }
    }

    /// Converts an error that occurred after the head of the request was sent.
    fn broken(&self, error: h2::Error) -> PeerError {
        if is_unprocessed(&error) {
            return self.unreachable(Some(Arc::new(LinkError::Lost { source: error.into() })));
        }
        self.lost(error)
    }

    fn lost(&self, error: impl Error + Send + Sync + 'static) -> PeerError {
        PeerError::Broken { node: self.node, method: self.method.path(), source: error.into() }
    }

    fn unreadable(&self, error: BodyReadError) -> PeerError {
        match error {
            BodyReadError::Broken(error) => self.broken(error),
            BodyReadError::TooLarge { bytes, bytes_max } => self.too_large(CallMessage::Answer, bytes, bytes_max),
            // A peer that answers has carried the request out, even if this node cannot read the answer.
            BodyReadError::Version { .. } | BodyReadError::NoLength | BodyReadError::Empty => self.lost(error),
        }
    }

    fn version(&self, theirs: u8) -> PeerError {
        PeerError::Version { node: self.node, ours: WIRE_VERSION, theirs }
    }

    fn too_large(&self, what: CallMessage, bytes: usize, bytes_max: usize) -> PeerError {
        PeerError::TooLarge { what, method: self.method.path(), bytes, bytes_max }
    }

    fn timed_out(&self) -> PeerError {
        PeerError::TimedOut { node: self.node, method: self.method.path(), after: self.timeout }
    }

    fn saturated(&self, bound: &'static str, limit: u32) -> PeerError {
        PeerError::Saturated { node: self.node, bound, limit }
    }
}

/// Returns true if the peer reports that it has not processed the request (RFC 9113, sections 6.8 and 8.7). HTTP/2
/// reports the error of a GOAWAY only to streams after the last one that the peer has processed.
fn is_unprocessed(error: &h2::Error) -> bool {
    error.is_remote() && (error.is_go_away() || error.reason() == Some(Reason::REFUSED_STREAM))
}

/// The answers on a stream.
struct Answers {
    reader: FrameReader,
    /// Receives the error with which this side stopped sending messages, if there is one.
    failure: Option<oneshot::Receiver<StreamError>>,
    exchange: Exchange,
    _sender: AbortOnDropHandle<()>,
    _admitted: OwnedSemaphorePermit,
}

impl Stream for Answers {
    type Item = Result<Bytes, StreamError>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        if let Some(failure) = &mut self.failure
            && let Poll::Ready(failed) = failure.poll_unpin(cx)
        {
            self.failure = None;
            if let Ok(error) = failed {
                self.reader.stop();
                return Poll::Ready(Some(Err(error)));
            }
        }
        let next = self.reader.poll_next_unpin(cx);
        if let Poll::Ready(Some(Ok(message))) = &next {
            self.exchange.received(message.len());
        }
        next
    }
}
