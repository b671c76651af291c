//! Streams of messages over an HTTP/2 stream, with flow control on both sides. A sender takes the next message only
//! when there is room for the previous one. A receiver makes room only after its consumer has taken a message.

use std::future::poll_fn;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll, ready};

use bytes::{Buf, BufMut, Bytes, BytesMut};
use futures::{Stream, StreamExt};
use h2::{RecvStream, SendStream};
use thiserror::Error;
use tracing::debug;

use crate::pacing::Pacer;
use crate::wire::{LENGTH_BYTES, Outgoing, WIRE_VERSION};
use crate::{PeerRefusal, RefusalCode};

/// The messages in one direction of a stream. The stream ends after an error.
pub type FrameStream = Pin<Box<dyn Stream<Item = Result<Bytes, StreamError>> + Send>>;

/// Why a stream of messages ended early.
#[derive(Debug, Error)]
pub enum StreamError {
    /// The peer ended the stream with a refusal, which names the reason.
    #[error("the peer ended the stream")]
    Refused(#[from] PeerRefusal),
    /// The connection or the stream was closed before the last message.
    #[error("the stream broke")]
    Broken { source: Box<dyn std::error::Error + Send + Sync> },
    #[error("the stream ended within a message, after {received} of its bytes")]
    Truncated {
        /// The number of bytes that were received of the message, including its length.
        received: usize,
    },
    #[error("a message of {bytes} bytes exceeds the limit of {bytes_max}")]
    TooLarge { bytes: usize, bytes_max: usize },
    #[error("the stream has protocol version {theirs}, but this node uses {ours}")]
    Version { ours: u8, theirs: u8 },
    #[error("the peer is no longer a member")]
    NotAdmitted,
    #[error("the server is stopping")]
    ShuttingDown,
}

impl StreamError {
    fn broken(source: h2::Error) -> Self {
        Self::Broken { source: source.into() }
    }

    /// Converts the error to the refusal that the peer gets.
    pub(crate) fn to_refusal(&self) -> PeerRefusal {
        let code = match self {
            Self::Refused(refusal) => return refusal.clone(),
            Self::TooLarge { .. } => RefusalCode::TooLarge,
            Self::Version { .. } => RefusalCode::Version,
            Self::Truncated { .. } => RefusalCode::Malformed,
            Self::NotAdmitted => RefusalCode::NotAdmitted,
            Self::ShuttingDown => RefusalCode::ShuttingDown,
            Self::Broken { .. } => RefusalCode::Failed,
        };
        PeerRefusal::new(code, self)
    }
}

/// Reads the messages of a stream.
pub(crate) struct FrameReader {
    receiver: RecvStream,
    bytes_max: usize,
    /// The received bytes that were not consumed yet.
    chunk: Bytes,
    /// The part of the flow-control window that `chunk` occupies.
    chunk_bytes: usize,
    state: ReadState,
}

enum ReadState {
    /// Reading the length of the next message.
    Length { bytes: [u8; LENGTH_BYTES], filled: usize },
    /// Reading the payload of a message that arrives in several chunks.
    Payload { collected: BytesMut, length: usize },
    /// The stream has ended, normally or with an error.
    Ended,
}

impl ReadState {
    const START: Self = Self::Length { bytes: [0; LENGTH_BYTES], filled: 0 };
}

impl FrameReader {
    pub(crate) fn new(receiver: RecvStream, bytes_max: usize) -> Self {
        Self { receiver, bytes_max, chunk: Bytes::new(), chunk_bytes: 0, state: ReadState::START }
    }

    /// Stops reading, so no more messages are returned.
    pub(crate) fn stop(&mut self) {
        self.state = ReadState::Ended;
    }

    /// Reads the version at the start of the stream.
    pub(crate) async fn read_version(&mut self) -> Result<(), StreamError> {
        if !poll_fn(|cx| self.poll_chunk(cx)).await? {
            return Err(StreamError::Truncated { received: 0 });
        }
        match self.chunk.get_u8() {
            WIRE_VERSION => Ok(()),
            theirs => Err(StreamError::Version { ours: WIRE_VERSION, theirs }),
        }
    }

    /// Waits until `chunk` has at least one byte. Returns false at the end of the stream.
    fn poll_chunk(&mut self, cx: &mut Context<'_>) -> Poll<Result<bool, StreamError>> {
        while self.chunk.is_empty() {
            if self.chunk_bytes > 0 {
                self.receiver
                    .flow_control()
                    .release_capacity(std::mem::take(&mut self.chunk_bytes))
                    .map_err(StreamError::broken)?;
            }
            match ready!(self.receiver.poll_data(cx)) {
                Some(Ok(chunk)) => {
                    self.chunk_bytes = chunk.len();
                    self.chunk = chunk;
                }
                Some(Err(error)) => return Poll::Ready(Err(StreamError::broken(error))),
                None => return self.poll_end(cx),
            }
        }
        Poll::Ready(Ok(true))
    }

    /// Reads the trailer fields. They contain a refusal if the peer ended the stream because of an
    /// error.
    fn poll_end(&mut self, cx: &mut Context<'_>) -> Poll<Result<bool, StreamError>> {
        let trailers = ready!(self.receiver.poll_trailers(cx)).map_err(StreamError::broken)?;
        Poll::Ready(match trailers.as_ref().and_then(PeerRefusal::from_fields) {
            Some(refusal) => Err(StreamError::Refused(refusal)),
            None => Ok(false),
        })
    }

    fn poll_message(&mut self, cx: &mut Context<'_>) -> Poll<Result<Option<Bytes>, StreamError>> {
        loop {
            if matches!(self.state, ReadState::Ended) {
                return Poll::Ready(Ok(None));
            }
            if let Some(message) = self.take_from_chunk()? {
                return Poll::Ready(Ok(Some(message)));
            }
            if !ready!(self.poll_chunk(cx))? {
                return Poll::Ready(match self.received() {
                    0 => Ok(None),
                    received => Err(StreamError::Truncated { received }),
                });
            }
        }
    }

    /// Takes the next message, or the missing part of it, from the chunk. Returns the message if it is complete.
    fn take_from_chunk(&mut self) -> Result<Option<Bytes>, StreamError> {
        if let ReadState::Length { bytes, filled } = &mut self.state {
            let count = (LENGTH_BYTES - *filled).min(self.chunk.len());
            self.chunk.copy_to_slice(&mut bytes[*filled..*filled + count]);
            *filled += count;
            if *filled < LENGTH_BYTES {
                return Ok(None);
            }
            let length = usize::try_from(u32::from_be_bytes(*bytes)).unwrap_or(usize::MAX);
            if length > self.bytes_max {
                return Err(StreamError::TooLarge { bytes: length, bytes_max: self.bytes_max });
            }
            if length <= self.chunk.len() {
                self.state = ReadState::START;
                return Ok(Some(self.chunk.split_to(length)));
            }
            self.state = ReadState::Payload { collected: BytesMut::with_capacity(length), length };
        }
        if let ReadState::Payload { collected, length } = &mut self.state {
            let count = (*length - collected.len()).min(self.chunk.len());
            collected.extend_from_slice(&self.chunk.split_to(count));
            if collected.len() == *length {
                let message = std::mem::take(collected).freeze();
                self.state = ReadState::START;
                return Ok(Some(message));
            }
        }
        Ok(None)
    }

    /// The number of received bytes of an unfinished message.
    fn received(&self) -> usize {
        match &self.state {
            ReadState::Length { filled, .. } => *filled,
            ReadState::Payload { collected, .. } => LENGTH_BYTES + collected.len(),
            ReadState::Ended => 0,
        }
    }
}

impl Stream for FrameReader {
    type Item = Result<Bytes, StreamError>;

    fn poll_next(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        let message = ready!(self.poll_message(cx));
        if !matches!(message, Ok(Some(_))) {
            self.state = ReadState::Ended;
        }
        Poll::Ready(message.transpose())
    }
}

/// Messages up to this size share a frame in a stream, and are not paced in a call.
const SMALL_BYTES_MAX: usize = 4 << 10;

/// A frame of small messages is sent when it has reached this size.
const BATCH_BYTES: usize = 16 << 10;

/// Writes the messages of a stream. Small messages that are ready at the same time share an HTTP/2 frame. This is
/// faster. It also avoids large numbers of small frames: HTTP/2 implementations accept only a few unread ones (`h2`
/// then closes the connection).
pub(crate) struct FrameWriter {
    sender: SendStream<Outgoing>,
    pacer: Arc<Pacer>,
    bytes_max: usize,
}

impl FrameWriter {
    /// Creates a writer for a stream whose header fields were sent, and sends the version.
    pub(crate) fn start(
        mut sender: SendStream<Outgoing>,
        pacer: Arc<Pacer>,
        bytes_max: usize,
    ) -> Result<Self, h2::Error> {
        sender.send_data(Outgoing::stream_version(), false)?;
        Ok(Self { sender, pacer, bytes_max })
    }

    /// Sends `messages` until they end or fail, or until the peer closes the stream. Reports the size of each message
    /// to `sent`. Returns the error of `messages`, or an error if a message is too large. If the peer closes the
    /// stream, this function returns no error, because the caller gets the reason when it reads the peer's messages.
    pub(crate) async fn send_all(
        mut self,
        mut messages: impl Stream<Item = Result<Bytes, StreamError>> + Unpin,
        sent: impl Fn(usize),
    ) -> Result<(), StreamError> {
        let mut batch = BytesMut::new();
        let outcome = loop {
            let message = match self.next(&mut messages, !batch.is_empty()).await {
                WriterEvent::Message(message) => message,
                WriterEvent::Pause => match self.flush(&mut batch).await {
                    Ok(()) => continue,
                    Err(PeerLeft) => return Ok(()),
                },
                WriterEvent::End => break Ok(()),
                WriterEvent::Error(error) => break Err(error),
                WriterEvent::Left => return Ok(()),
            };
            let (bytes, bytes_max) = (message.len(), self.bytes_max);
            if bytes > bytes_max {
                break Err(StreamError::TooLarge { bytes, bytes_max });
            }
            match self.add(&mut batch, message).await {
                Ok(()) => sent(bytes),
                Err(PeerLeft) => return Ok(()),
            }
        };
        if let Err(PeerLeft) = self.flush(&mut batch).await {
            return Ok(());
        }
        match outcome {
            Ok(()) => {
                self.end();
                Ok(())
            }
            Err(error) => Err(self.refuse(error)),
        }
    }

    /// Returns the next message. If `flush` is set, does not wait for a message, so the caller can send the messages
    /// that it has collected.
    async fn next(
        &mut self,
        messages: &mut (impl Stream<Item = Result<Bytes, StreamError>> + Unpin),
        flush: bool,
    ) -> WriterEvent {
        poll_fn(|cx| {
            if self.sender.poll_reset(cx).is_ready() {
                return Poll::Ready(WriterEvent::Left);
            }
            match messages.poll_next_unpin(cx) {
                Poll::Ready(Some(Ok(message))) => Poll::Ready(WriterEvent::Message(message)),
                Poll::Ready(Some(Err(error))) => Poll::Ready(WriterEvent::Error(error)),
                Poll::Ready(None) => Poll::Ready(WriterEvent::End),
                Poll::Pending if flush => Poll::Ready(WriterEvent::Pause),
                Poll::Pending => Poll::Pending,
            }
        })
        .await
    }

    /// Sends a large message directly, and collects small ones until they fill a frame.
    async fn add(&mut self, batch: &mut BytesMut, message: Bytes) -> Result<(), PeerLeft> {
        if message.len() > SMALL_BYTES_MAX {
            self.flush(batch).await?;
            return send_message(&mut self.sender, &self.pacer, Outgoing::frame(message), false, drop).await;
        }
        batch.put(Outgoing::frame(message));
        if batch.len() >= BATCH_BYTES {
            self.flush(batch).await?;
        }
        Ok(())
    }

    async fn flush(&mut self, batch: &mut BytesMut) -> Result<(), PeerLeft> {
        let gathered = Outgoing::gathered(batch.split().freeze());
        send_message(&mut self.sender, &self.pacer, gathered, false, drop).await
    }

    /// Ends the stream normally.
    fn end(&mut self) {
        if let Err(error) = self.sender.send_data(Outgoing::end(), true) {
            debug!(%error, "peer left the stream before its end");
        }
    }

    /// Ends the stream with the reason in its trailer fields.
    fn refuse(&mut self, error: StreamError) -> StreamError {
        if let Err(gone) = self.sender.send_trailers(error.to_refusal().to_fields()) {
            debug!(error = %gone, "peer left the stream before its end");
        }
        error
    }
}

/// The next event for a writer.
enum WriterEvent {
    Message(Bytes),
    Error(StreamError),
    /// There is no message yet.
    Pause,
    End,
    /// The peer has closed the stream.
    Left,
}

/// Sends a message in pieces, as the link and the peer's flow-control windows allow. If `end` is set, the stream ends
/// after this message.
pub(crate) async fn send_message(
    sender: &mut SendStream<Outgoing>,
    pacer: &Pacer,
    mut message: Outgoing,
    end: bool,
    advanced: impl Fn(usize),
) -> Result<(), PeerLeft> {
    if end && message.remaining() <= SMALL_BYTES_MAX {
        return sender.send_data(message, true).map_err(|_| PeerLeft);
    }
    while message.has_remaining() {
        sender.reserve_capacity(message.remaining());
        while sender.capacity() == 0 {
            match poll_fn(|cx| sender.poll_capacity(cx)).await {
                Some(Ok(_)) => {}
                Some(Err(_)) | None => return Err(PeerLeft),
            }
        }
        let sent = pacer.pace(|room| {
            let piece = message.split_to(sender.capacity().min(room.max(SMALL_BYTES_MAX)));
            let (bytes, is_last) = (piece.remaining(), end && !message.has_remaining());
            sender.send_data(piece, is_last).ok().map(|()| bytes)
        });
        advanced(sent.await.ok_or(PeerLeft)?);
    }
    Ok(())
}

#[derive(Debug, Error)]
#[error("the peer has left the stream")]
pub(crate) struct PeerLeft;
