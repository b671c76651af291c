//! Receives request bodies, with limits of size and time.

use std::time::Duration;

use axum::body::Body;
use bytes::{Bytes, BytesMut};
use http::HeaderMap;
use http::header::{CONTENT_LENGTH, CONTENT_TYPE};
use http::request::Parts;
use http_body_util::BodyExt as _;
use hyper::body::Body as _;

use crate::problem::HttpRefusal;
use crate::shares::Share;
use crate::targets;

/// The maximum size of a request body without long texts, in bytes.
pub const BODY_BYTES_MAX: usize = 64 * 1024;
/// How many bytes of a refused body are read and discarded. If the server closed the connection while the client is
/// still sending, the client might get a reset connection instead of the answer.
const DROPPED_BYTES_MAX: usize = 4 * 1024 * 1024;

/// The request body that an operation accepts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BodyRule {
    /// No body. If there is one, it is ignored.
    Nothing,
    /// JSON of at most this many bytes.
    Json(usize),
    /// JSON of at most this many bytes, or nothing.
    OptionalJson(usize),
    /// The fields of a web page's form, URL-encoded, of at most this many bytes.
    Form(usize),
}

/// A request body, and the memory that is reserved for it until this value is dropped.
pub struct ReceivedBody {
    pub bytes: Bytes,
    pub share: Share,
}

/// Receives a request body. Only the received bytes count towards the memory limit, not the declared length, so a
/// client that sends nothing cannot block others.
pub async fn read(
    rule: BodyRule,
    head: &Parts,
    incoming: Body,
    timeout: Duration,
    memory: Share,
) -> Result<ReceivedBody, HttpRefusal> {
    let nothing = |share| ReceivedBody { bytes: Bytes::new(), share };
    let (max, optional) = match rule {
        BodyRule::Nothing => return Ok(nothing(memory)),
        BodyRule::Json(max) => (max, false),
        BodyRule::OptionalJson(max) => (max, true),
        BodyRule::Form(max) => {
            return collect(incoming, &head.headers, max, timeout, memory).await;
        }
    };
    if optional && incoming.is_end_stream() {
        return Ok(nothing(memory));
    }
    check_content_type(&head.headers)?;
    collect(incoming, &head.headers, max, timeout, memory).await
}

/// Fails unless the content type is `application/json`. Its parameters are ignored, since JSON is always UTF-8.
fn check_content_type(headers: &HeaderMap) -> Result<(), HttpRefusal> {
    let essence = headers
        .get(CONTENT_TYPE)
        .and_then(|value| value.to_str().ok())
        .map(|value| value.split(';').next().unwrap_or(value).trim());
    if essence.is_some_and(|essence| essence.eq_ignore_ascii_case("application/json")) {
        return Ok(());
    }
    Err(HttpRefusal::NotJson)
}

async fn collect(
    mut incoming: Body,
    headers: &HeaderMap,
    max: usize,
    timeout: Duration,
    memory: Share,
) -> Result<ReceivedBody, HttpRefusal> {
    let declared = headers
        .get(CONTENT_LENGTH)
        .and_then(|value| value.to_str().ok())
        .and_then(|value| value.parse::<usize>().ok())
        .unwrap_or(0);
    if declared > max {
        if declared <= DROPPED_BYTES_MAX && !expects_continue(headers) {
            drop_rest(incoming, max, timeout).await;
        }
        return Err(HttpRefusal::TooLarge(max));
    }
    let gathered = tokio::time::timeout(timeout, gather(&mut incoming, max, memory)).await;
    match gathered.map_err(|_| HttpRefusal::TooSlow(timeout))?? {
        BodyOutcome::All(received) => Ok(received),
        BodyOutcome::Stopped { at, problem } => {
            drop_rest(incoming, at, timeout).await;
            Err(problem)
        }
    }
}

/// The result of receiving a body.
enum BodyOutcome {
    /// The whole body.
    All(ReceivedBody),
    /// The body was refused after `at` bytes. The client may still be sending the rest.
    Stopped { at: usize, problem: HttpRefusal },
}

async fn gather(incoming: &mut Body, max: usize, mut share: Share) -> Result<BodyOutcome, HttpRefusal> {
    // A body in a single piece, which often arrives together with the head, is not copied.
    let mut first = Bytes::new();
    let mut whole = BytesMut::new();
    while let Some(frame) = incoming.frame().await {
        let Ok(piece) = frame.map_err(HttpRefusal::CutShort)?.into_data() else {
            continue;
        };
        let at = first.len() + whole.len() + piece.len();
        let result = if at > max {
            Err(HttpRefusal::TooLarge(max))
        } else if share.grow_to(at) {
            Ok(())
        } else {
            Err(HttpRefusal::NoMemory)
        };
        if let Err(problem) = result {
            return Ok(BodyOutcome::Stopped { at, problem });
        }
        if first.is_empty() && whole.is_empty() {
            first = piece;
            continue;
        }
        if whole.is_empty() {
            whole.extend_from_slice(&std::mem::take(&mut first));
        }
        whole.extend_from_slice(&piece);
    }
    let bytes = if whole.is_empty() { first } else { whole.freeze() };
    Ok(BodyOutcome::All(ReceivedBody { bytes, share }))
}

/// Returns true if the client sends the body only after the server has answered `100 Continue`.
fn expects_continue(headers: &HeaderMap) -> bool {
    headers.contains_key(http::header::EXPECT)
}

/// Reads and discards the rest of a refused body, with a time limit.
async fn drop_rest(mut incoming: Body, read: usize, timeout: Duration) {
    let dropping = async {
        let mut dropped = read;
        while dropped <= DROPPED_BYTES_MAX {
            match incoming.frame().await {
                Some(Ok(frame)) => dropped += frame.data_ref().map_or(0, Bytes::len),
                Some(Err(_)) | None => return,
            }
        }
    };
    if tokio::time::timeout(timeout, dropping).await.is_err() {
        tracing::debug!(target: targets::BODY, "a refused body did not end");
    }
}

#[cfg(test)]
mod tests {
    use futures::{StreamExt as _, poll, stream};

    use super::*;
    use crate::shares::{Holder, LimitedResource};

    const UNIT: usize = 1_024;

    /// The head of a request with a JSON body.
    fn json_head() -> Parts {
        let request = http::Request::post("/").header(CONTENT_TYPE, "application/json");
        request.body(()).unwrap().into_parts().0
    }

    /// A body of `units` pieces. Afterwards it ends or stalls.
    fn body(units: usize, ends: bool) -> Body {
        let piece = || Ok::<_, std::io::Error>(Bytes::from(vec![b' '; UNIT]));
        let pieces = stream::iter((0..units).map(move |_| piece()));
        if ends { Body::from_stream(pieces) } else { Body::from_stream(pieces.chain(stream::pending())) }
    }

    #[tokio::test(start_paused = true)]
    async fn a_stalled_body_holds_its_memory_until_the_timeout() {
        const TIMEOUT: Duration = Duration::from_secs(30);
        // One sender may use eight units of memory, and all together nine.
        let (memory, head) = (LimitedResource::per_holder(8 * UNIT), json_head());
        let free = || memory.free().div_euclid(UNIT);
        let sender = |number| Holder::at([10, 0, 0, number].into());
        let read = |number, body| {
            let share = memory.empty_share(vec![sender(number)]);
            read(BodyRule::Json(1 << 20), &head, body, TIMEOUT, share)
        };
        let mut stalled = Box::pin(read(1, body(6, false)));
        assert!(poll!(&mut stalled).is_pending());
        assert_eq!(free(), 3);
        let refused = read(1, body(3, true)).await.err().unwrap();
        assert_eq!(refused.code().as_str(), "busy");
        assert_eq!(free(), 3);
        let small = read(1, body(2, true)).await.unwrap();
        assert_eq!((small.bytes.len(), free()), (2 * UNIT, 1));
        let of_another = read(2, body(1, true)).await.unwrap();
        assert_eq!((of_another.bytes.len(), free()), (UNIT, 0));
        drop((small, of_another));
        let cut = stalled.await.err().unwrap();
        assert_eq!(cut.code().as_str(), "request_timeout");
        assert_eq!(free(), 9);
        // A client that is refused and then stops sending gets the first error, not a timeout.
        let refused = read(1, body(9, false)).await.err().unwrap();
        assert_eq!(refused.code().as_str(), "busy");
        assert_eq!(free(), 9);
    }
}
