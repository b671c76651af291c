//! Carries numbers through the protocol's library, which would round them: they are [wrapped](digits::wrap) when a message
//! arrives, and unwrapped when one leaves.

use std::collections::BTreeMap;
use std::convert::Infallible;
use std::io;

use aegis_crypto::json::digits::{self, is_rewritten, is_rounded};
use bytes::{Bytes, BytesMut};
use http::Response;
use http_body_util::BodyExt as _;
use http_body_util::combinators::BoxBody;
use rmcp::transport::async_rw::DEFAULT_MAX_LINE_LENGTH;
use serde_json::Value;
use serde_json::value::RawValue;
use tokio::io::{AsyncRead, AsyncWrite};
use tokio_util::codec::{Decoder, Encoder, FramedRead, FramedWrite};
use tokio_util::io::{SinkWriter, StreamReader};

type HttpAnswer = Response<BoxBody<Bytes, Infallible>>;

/// Wraps the numbers in the part of a message that belongs to a tool. The library needs the other numbers itself.
pub(crate) fn wrap(message: Bytes) -> Bytes {
    wrap_part(&message).map_or(message, Bytes::from)
}

fn wrap_part(message: &[u8]) -> Option<String> {
    fn field<'j>(object: &'j str, names: &[&'static str]) -> Option<(&'static str, &'j str)> {
        let fields: BTreeMap<String, &RawValue> = serde_json::from_str(object).ok()?;
        names.iter().find_map(|name| Some((*name, fields.get(*name)?.get())))
    }
    let message = str::from_utf8(message).ok()?.trim_start_matches('\u{feff}');
    let (_, body) = field(message, &["params", "result", "error"])?;
    let (name, part) = field(body, &["arguments", "structuredContent", "tools", "data"])?;
    let wrapped = match name {
        "arguments" => digits::wrap(part, is_rounded),
        _ => digits::wrap(part, is_rewritten),
    };
    let start = part.as_ptr().addr() - message.as_ptr().addr();
    Some([&message[..start], &wrapped, &message[start + part.len()..]].concat())
}

fn unwrap(messages: &[u8]) -> Bytes {
    digits::unwrap(&String::from_utf8_lossy(messages)).into()
}

pub(crate) fn unwrapping(answer: HttpAnswer) -> HttpAnswer {
    answer.map(|body| body.map_frame(|frame| frame.map_data(|data| unwrap(&data))).boxed())
}

pub(crate) fn wrapping(pipe: impl AsyncRead + Unpin) -> impl AsyncRead + Unpin {
    StreamReader::new(FramedRead::new(pipe, MessageLines::default()))
}

pub(crate) fn stdio() -> (impl AsyncRead + Unpin, impl AsyncWrite + Unpin) {
    let (input, output) = rmcp::transport::stdio();
    let output = FramedWrite::new(output, MessageLines::default());
    (wrapping(input), SinkWriter::new(output))
}

/// Fails if an argument has a number that other readers of JSON would round too.
pub(crate) fn refuse_wrapped<'a>(mut arguments: impl Iterator<Item = &'a Value>) -> Result<(), String> {
    arguments.find_map(digits::wrapped_number).map_or(Ok(()), |_| {
        Err("an argument has a number whose digits cannot be kept; write it as a string".to_owned())
    })
}

/// Returns true if a value has a float that may have been an integer with more digits.
pub(crate) fn may_be_rounded(value: &Value) -> bool {
    match value {
        Value::Number(number) => number.is_f64() && number.as_f64().is_some_and(|it| it.abs() >= 9e18),
        Value::Array(items) => items.iter().any(may_be_rounded),
        Value::Object(fields) => fields.values().any(may_be_rounded),
        _ => false,
    }
}

#[derive(Default)]
struct MessageLines {
    searched: usize,
}

impl Decoder for MessageLines {
    type Item = Bytes;
    type Error = io::Error;

    fn decode(&mut self, buffer: &mut BytesMut) -> io::Result<Option<Bytes>> {
        let searched = std::mem::take(&mut self.searched);
        Ok(match buffer[searched..].iter().position(|byte| *byte == b'\n') {
            Some(end) => Some(wrap(buffer.split_to(searched + end + 1).freeze())),
            // The library refuses this line.
            None if buffer.len() > DEFAULT_MAX_LINE_LENGTH => Some(buffer.split().freeze()),
            None => {
                self.searched = buffer.len();
                None
            }
        })
    }
}

/// The library writes only whole messages.
impl Encoder<&[u8]> for MessageLines {
    type Error = io::Error;

    fn encode(&mut self, messages: &[u8], buffer: &mut BytesMut) -> io::Result<()> {
        buffer.extend_from_slice(&unwrap(messages));
        Ok(())
    }
}
