//! The requests of one connection: the greeting, then calls and streams.

use std::net::SocketAddr;
use std::pin::Pin;
use std::sync::{Arc, OnceLock};
use std::task::{Context, Poll};

use bytes::Bytes;
use futures::{FutureExt, Stream, StreamExt};
use h2::RecvStream;
use h2::server::SendResponse;
use http::request::Parts;
use http::{HeaderValue, Method as HttpMethod, Request, Response};
use tokio::time::timeout;
use tokio_util::sync::{CancellationToken, WaitForCancellationFutureOwned};
use tracing::{debug, error, info};

use super::ServerShared;
use super::table::{ConnectionSlot, PeerEntry};
use crate::client::refusal_kind;
use crate::frames::{FrameReader, FrameWriter, send_message};
use crate::message::{BodyReadError, ErrorChain, content_length, message_bytes, read_message};
use crate::method::HELLO_PATH;
use crate::pacing::Pacer;
use crate::refusal::{SUCCESSION_FIELD, VERSION_FIELD};
use crate::silence::SilenceTimeout;
use crate::wire::{HELLO_BYTES, Hello, Outgoing, WIRE_VERSION};
use crate::{
    Direction, ExchangeKind, FailureKind, Lane, NodeId, Peer, PeerMethod, PeerRefusal, PinError, RefusalCode, StoreId,
    StreamError,
};

type Respond = SendResponse<Outgoing>;

/// The state that the requests of one connection share.
pub(super) struct Session {
    pub(super) pacer: Arc<Pacer>,
    shared: Arc<ServerShared>,
    node: NodeId,
    address: SocketAddr,
    quota: Arc<PeerEntry>,
    /// The peer's data folder, once its greeting is accepted.
    store: OnceLock<StoreId>,
    /// Cancelled when the peer's greeting is refused.
    greeting_refused: CancellationToken,
}

/// The target of a request.
enum RequestTarget {
    Hello,
    Call(PeerMethod),
    Stream(PeerMethod),
}

impl Session {
    pub(super) fn new(shared: Arc<ServerShared>, node: NodeId, address: SocketAddr) -> Self {
        Self {
            quota: shared.peers.peer(node),
            shared,
            node,
            address,
            store: OnceLock::new(),
            greeting_refused: CancellationToken::new(),
            pacer: Arc::default(),
        }
    }

    pub(super) fn shared(&self) -> &ServerShared {
        &self.shared
    }

    pub(super) fn node(&self) -> NodeId {
        self.node
    }

    pub(super) fn is_greeted(&self) -> bool {
        self.store.get().is_some()
    }

    pub(super) fn greeting_refused(&self) -> &CancellationToken {
        &self.greeting_refused
    }

    /// Adds the connection to those of its peer.
    pub(super) fn enter(&self) -> ConnectionSlot {
        self.quota.enter()
    }

    /// Reports that the peer was rejected.
    pub(super) fn reject(&self, kind: FailureKind, reason: &dyn std::fmt::Display) {
        self.shared.reject(Some(self.node), self.address, kind, reason);
    }

    /// Reports that the peer no longer answers pings.
    pub(super) fn report_ping_timeout(&self) {
        let observer = &self.shared.endpoint.observer;
        observer.failed(Some(self.node), Direction::Inbound, FailureKind::Silent);
        info!(peer = %self.node, "closed the connection to a peer that does not answer pings");
    }

    /// Starts a task for a request. The task may run longer than the connection exists, so no handler is stopped
    /// halfway because its caller has disconnected. The peer's quota limits the number of tasks.
    pub(super) fn start(self: &Arc<Self>, request: Request<RecvStream>, respond: Respond) {
        let session = Arc::clone(self);
        let aborting = self.shared.aborting.clone();
        self.shared.request_tasks.spawn(async move {
            let handling = session.handle(request, respond);
            aborting.run_until_cancelled(handling).await
        });
    }

    async fn handle(&self, request: Request<RecvStream>, mut respond: Respond) {
        let (head, mut body) = request.into_parts();
        let outcome = match self.route(&head) {
            Ok(RequestTarget::Hello) => {
                let within = self.shared.endpoint.limits().handshake_timeout;
                let greeted = timeout(within, self.greet(&head, &mut body, &mut respond)).await;
                greeted.unwrap_or_else(|_| Err(too_slow()))
            }
            Ok(RequestTarget::Call(method)) => self.call(method, &head, &mut body, &mut respond).await,
            Ok(RequestTarget::Stream(method)) => self.handle_stream(method, body, &mut respond).await,
            Err(refusal) => Err(refusal),
        };
        if let Err(refusal) = outcome {
            self.refuse(&mut respond, &refusal);
        }
    }

    /// Returns the target of a request. Fails if the peer may not send requests, or if the request is invalid.
    fn route(&self, head: &Parts) -> Result<RequestTarget, PeerRefusal> {
        if !self.is_admitted() {
            return Err(PeerRefusal::new(RefusalCode::NotAdmitted, format_args!("node {} is not a member", self.node)));
        }
        if head.method != HttpMethod::POST {
            return Err(PeerRefusal::new(RefusalCode::Malformed, "requests are POST"));
        }
        let path = head.uri.path();
        if path == HELLO_PATH {
            return Ok(RequestTarget::Hello);
        }
        if !self.is_greeted() {
            return Err(PeerRefusal::new(RefusalCode::NoGreeting, "the connection must begin with a greeting"));
        }
        match self.shared.methods.get(path) {
            Some(method) => Ok(match method.shape() {
                ExchangeKind::Call => RequestTarget::Call(method),
                ExchangeKind::Stream => RequestTarget::Stream(method),
            }),
            None => Err(PeerRefusal::new(RefusalCode::UnknownMethod, format_args!("there is no method {path}"))),
        }
    }

    fn is_admitted(&self) -> bool {
        self.shared.endpoint.membership.admits(self.node)
    }

    /// Handles the peer's greeting, and answers with the greeting of this node.
    async fn greet(&self, head: &Parts, body: &mut RecvStream, respond: &mut Respond) -> Result<(), PeerRefusal> {
        let bytes = message_bytes(&head.headers, HELLO_BYTES - 1).map_err(unreadable)?;
        let message = read_message(body, bytes, drop).await.map_err(unreadable)?;
        let theirs = Hello::decode(&message)
            .ok_or_else(|| PeerRefusal::new(RefusalCode::Malformed, "the greeting is malformed"))?;
        let identity = self.shared.endpoint.identity;
        if theirs.incarnation != identity.incarnation {
            return Err(PeerRefusal::new(
                RefusalCode::OtherIncarnation,
                format_args!(
                    "this node belongs to incarnation {} of the cluster, not {}",
                    identity.incarnation, theirs.incarnation
                ),
            ));
        }
        let membership = &self.shared.endpoint.membership;
        membership.pin_store(self.node, theirs.store_id).await.map_err(|error| unpinned(&error))?;
        if self.store.set(theirs.store_id).is_err() {
            return Err(PeerRefusal::new(RefusalCode::Malformed, "a connection may have only one greeting"));
        }
        self.shared.rejections.forget(self.node);
        let observer = &self.shared.endpoint.observer;
        observer.connected(self.node, Direction::Inbound);
        info!(peer = %self.node, address = %self.address, "peer accepted");
        let ours = Hello { incarnation: identity.incarnation, store_id: identity.store_id };
        answer_with(respond, &self.pacer, ours.encode()).await;
        Ok(())
    }

    async fn call(
        &self,
        method: PeerMethod,
        head: &Parts,
        body: &mut RecvStream,
        respond: &mut Respond,
    ) -> Result<(), PeerRefusal> {
        let bytes = message_bytes(&head.headers, method.request_bytes_max()).map_err(unreadable)?;
        // The permit is kept until the answer was sent, because the answer needs memory too.
        let _admitted = self.quota.admit_call(method, bytes)?;
        let silence = SilenceTimeout::new(self.shared.endpoint.limits().body_timeout);
        let message = silence
            .limit(read_message(body, bytes, |bytes| silence.advance(bytes)))
            .await
            .map_err(|_| too_slow())?
            .map_err(unreadable)?;
        self.received(method.lane(), message.len());
        let answer = self.shared.service.call(self.peer()?, method, message).await?;
        let (bytes, bytes_max) = (answer.len(), method.response_bytes_max());
        if bytes > bytes_max {
            error!(method = method.path(), bytes, bytes_max, "answer exceeds the limit of its method");
            return Err(PeerRefusal::failed(format_args!(
                "the answer of {bytes} bytes exceeds the limit of {bytes_max}"
            )));
        }
        answer_with(respond, &self.pacer, answer).await;
        self.sent(method.lane(), bytes);
        Ok(())
    }

    async fn handle_stream(
        &self,
        method: PeerMethod,
        body: RecvStream,
        respond: &mut Respond,
    ) -> Result<(), PeerRefusal> {
        let _admitted = self.quota.admit_stream(method.lane())?;
        let mut reader = FrameReader::new(body, method.request_bytes_max());
        timeout(self.shared.endpoint.limits().body_timeout, reader.read_version())
            .await
            .map_err(|_| too_slow())?
            .map_err(|error| error.to_refusal())?;
        let (peer, lane) = (self.peer()?, method.lane());
        let input = Box::pin(PeerMessages {
            reader,
            lane,
            peer,
            shared: Arc::clone(&self.shared),
            stopping: Box::pin(self.shared.stopping.clone().cancelled_owned()),
            ended: false,
        });
        let output = self.shared.service.stream(peer, method, input).await?;
        let output = output.map(|message| match message {
            Ok(_) if !self.is_admitted() => Err(StreamError::NotAdmitted),
            message => message,
        });
        // The peer may disconnect from now on. `input` and `output` detect this themselves.
        let begun = respond
            .send_response(Response::new(()), false)
            .and_then(|sender| FrameWriter::start(sender, Arc::clone(&self.pacer), method.response_bytes_max()));
        match begun {
            Ok(writer) => {
                let sent = |bytes| self.sent(lane, bytes);
                if let Err(error) = writer.send_all(output, sent).await {
                    debug!(peer = %self.node, method = method.path(), error = %ErrorChain(&error), "stream ended");
                }
            }
            Err(error) => {
                debug!(peer = %self.node, method = method.path(), %error, "cannot start the stream");
            }
        }
        Ok(())
    }

    fn peer(&self) -> Result<Peer, PeerRefusal> {
        let store_id = *self
            .store
            .get()
            .ok_or_else(|| PeerRefusal::new(RefusalCode::NoGreeting, "the connection must begin with a greeting"))?;
        Ok(Peer { node_id: self.node, store_id, address: self.address })
    }

    fn received(&self, lane: Lane, bytes: usize) {
        let observer = &self.shared.endpoint.observer;
        observer.received(self.node, lane, bytes);
    }

    fn sent(&self, lane: Lane, bytes: usize) {
        let observer = &self.shared.endpoint.observer;
        observer.sent(self.node, lane, bytes);
    }

    /// Answers with a refusal, and closes the connection if its greeting was not accepted.
    fn refuse(&self, respond: &mut Respond, refusal: &PeerRefusal) {
        let mut response = Response::new(());
        *response.status_mut() = refusal.code().status();
        *response.headers_mut() = refusal.to_fields();
        let version = HeaderValue::from(u16::from(WIRE_VERSION));
        response.headers_mut().insert(VERSION_FIELD, version);
        let succession = self.shared.endpoint.succession.as_ref().filter(|_| !self.is_greeted());
        if let Some(statement) = succession.and_then(|it| HeaderValue::from_str(it.own()?).ok()) {
            response.headers_mut().insert(SUCCESSION_FIELD, statement);
        }
        send_head(respond, response, true);

        let kind = refusal_kind(refusal.code());
        if is_about_the_peer(kind) {
            self.reject(kind, refusal);
        } else {
            let observer = &self.shared.endpoint.observer;
            observer.failed(Some(self.node), Direction::Inbound, kind);
            debug!(peer = %self.node, %refusal, "request refused");
        }
        if !self.is_greeted() {
            self.greeting_refused.cancel();
        }
    }
}

/// Returns true if a refusal concerns the peer itself, and not only one request.
fn is_about_the_peer(kind: FailureKind) -> bool {
    matches!(kind, FailureKind::NotAdmitted | FailureKind::Incarnation | FailureKind::Store | FailureKind::Version)
}

/// Answers a call, as fast as the caller reads.
async fn answer_with(respond: &mut Respond, pacer: &Pacer, answer: Bytes) {
    let mut response = Response::new(());
    response.headers_mut().insert(http::header::CONTENT_LENGTH, content_length(answer.len()));
    if let Some(mut sender) = send_head(respond, response, false) {
        let sent = send_message(&mut sender, pacer, Outgoing::message(answer), true, drop).await;
        if let Err(error) = sent {
            debug!(%error, "the caller disconnected before it got the answer");
        }
    }
}

/// Sends the head of an answer. Returns `None` if the caller has disconnected.
fn send_head(respond: &mut Respond, response: Response<()>, end: bool) -> Option<h2::SendStream<Outgoing>> {
    match respond.send_response(response, end) {
        Ok(body) => Some(body),
        Err(error) => {
            debug!(%error, "the caller disconnected before it got the answer");
            None
        }
    }
}

fn unreadable(error: BodyReadError) -> PeerRefusal {
    let code = match error {
        BodyReadError::TooLarge { .. } => RefusalCode::TooLarge,
        BodyReadError::Version { .. } => RefusalCode::Version,
        BodyReadError::NoLength | BodyReadError::Empty | BodyReadError::Broken(_) => RefusalCode::Malformed,
    };
    PeerRefusal::new(code, ErrorChain(&error))
}

fn unpinned(error: &PinError) -> PeerRefusal {
    let code = match error {
        PinError::Mismatch { .. } => RefusalCode::OtherStore,
        PinError::Unavailable { .. } => RefusalCode::StoreUnpinned,
    };
    PeerRefusal::new(code, ErrorChain(error))
}

fn too_slow() -> PeerRefusal {
    PeerRefusal::new(RefusalCode::TooSlow, "the message did not arrive in time")
}

/// The messages that a peer sends on a stream. They end with an error if the peer is no longer a
/// member or the server stops.
struct PeerMessages {
    reader: FrameReader,
    lane: Lane,
    peer: Peer,
    shared: Arc<ServerShared>,
    stopping: Pin<Box<WaitForCancellationFutureOwned>>,
    ended: bool,
}

impl PeerMessages {
    fn poll_message(&mut self, cx: &mut Context<'_>) -> Poll<Option<Result<Bytes, StreamError>>> {
        if self.stopping.poll_unpin(cx).is_ready() {
            return Poll::Ready(Some(Err(StreamError::ShuttingDown)));
        }
        let next = self.reader.poll_next_unpin(cx);
        if let Poll::Ready(Some(Ok(message))) = &next {
            let endpoint = &self.shared.endpoint;
            if !endpoint.membership.admits(self.peer.node_id) {
                return Poll::Ready(Some(Err(StreamError::NotAdmitted)));
            }
            let observer = &endpoint.observer;
            observer.received(self.peer.node_id, self.lane, message.len());
        }
        next
    }
}

impl Stream for PeerMessages {
    type Item = Result<Bytes, StreamError>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        if self.ended {
            return Poll::Ready(None);
        }
        let next = self.poll_message(cx);
        self.ended = matches!(next, Poll::Ready(None | Some(Err(_))));
        next
    }
}
