//! Helpers for requests and answers that the client and the server use.

use std::error::Error;
use std::fmt;

use bytes::{Buf, Bytes, BytesMut};
use h2::RecvStream;
use http::header::CONTENT_LENGTH;
use http::{HeaderMap, HeaderValue};
use thiserror::Error;

use crate::refusal::VERSION_FIELD;
use crate::wire::WIRE_VERSION;

/// Why the body of a call or of its answer cannot be read.
#[derive(Debug, Error)]
pub(crate) enum BodyReadError {
    #[error("there is no valid content-length")]
    NoLength,
    #[error("the body is empty, and so has no version")]
    Empty,
    #[error("a message of {bytes} bytes exceeds the limit of {bytes_max}")]
    TooLarge { bytes: usize, bytes_max: usize },
    #[error("the message has protocol version {theirs}, but this node uses {ours}")]
    Version { ours: u8, theirs: u8 },
    #[error("the connection broke before the end of the body")]
    Broken(#[source] h2::Error),
}

/// Returns the size of the message according to its header fields, without the version byte.
pub(crate) fn message_bytes(fields: &HeaderMap, bytes_max: usize) -> Result<usize, BodyReadError> {
    let length: usize = fields
        .get(CONTENT_LENGTH)
        .and_then(|value| value.to_str().ok()?.parse().ok())
        .ok_or(BodyReadError::NoLength)?;
    let bytes = length.checked_sub(1).ok_or(BodyReadError::Empty)?;
    if bytes > bytes_max {
        return Err(BodyReadError::TooLarge { bytes, bytes_max });
    }
    Ok(bytes)
}

pub(crate) fn content_length(bytes: usize) -> HeaderValue {
    HeaderValue::from(bytes + 1)
}

/// Reads a message of `bytes` bytes. HTTP/2 ensures that the body has the announced length. This function frees the
/// flow-control window at once, because the limits of calls already account for the memory.
pub(crate) async fn read_message(
    body: &mut RecvStream,
    bytes: usize,
    advanced: impl Fn(usize),
) -> Result<Bytes, BodyReadError> {
    let mut collected = BytesMut::new();
    while let Some(chunk) = body.data().await {
        let chunk = chunk.map_err(BodyReadError::Broken)?;
        advanced(chunk.len());
        body.flow_control().release_capacity(chunk.len()).map_err(BodyReadError::Broken)?;
        if collected.is_empty() && chunk.len() == bytes + 1 {
            return strip_version(chunk);
        }
        collected.reserve(bytes + 1 - collected.len().min(bytes + 1));
        collected.extend_from_slice(&chunk);
    }
    strip_version(collected.freeze())
}

fn strip_version(mut body: Bytes) -> Result<Bytes, BodyReadError> {
    match body.try_get_u8() {
        Ok(WIRE_VERSION) => Ok(body),
        Ok(theirs) => Err(BodyReadError::Version { ours: WIRE_VERSION, theirs }),
        Err(_) => Err(BodyReadError::Empty),
    }
}

/// Returns the protocol version of the node that sent a refusal, or 0 if the header fields do not contain it.
pub(crate) fn version_of(fields: &HeaderMap) -> u8 {
    fields.get(VERSION_FIELD).and_then(|value| value.to_str().ok()?.parse().ok()).unwrap_or(0)
}

/// Formats an error with all its causes, for a field in the log.
pub struct ErrorChain<'a>(pub &'a dyn Error);

impl fmt::Display for ErrorChain<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.0)?;
        let mut cause = self.0.source();
        while let Some(error) = cause {
            write!(f, ": {error}")?;
            cause = error.source();
        }
        Ok(())
    }
}
