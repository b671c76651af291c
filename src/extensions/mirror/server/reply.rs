//! Answers, with the headers that let a proxy or a CDN keep them.

use std::fs::File;

use aegis_crypto::Digest;
use aegis_web::HtmlPage;
use axum::body::Body;
use axum::response::{IntoResponse as _, Response};
use bytes::Bytes;
use futures::StreamExt as _;
use http::{HeaderMap, HeaderValue, StatusCode, header};
use serde::Serialize;
use tokio_util::io::ReaderStream;

use super::turns::HeldTurn;
use crate::problem::problem;
use crate::store::disk::MirrorFileError;

pub(super) const JSON: &str = "application/json";
pub(super) const TEXT: &str = "text/plain; charset=utf-8";
/// A bundle is sent in pieces of this size.
const PIECE_BYTES: usize = 128 << 10;

/// The error is a refusal, which nobody may keep.
pub(super) type ReplyResult = Result<MirrorReply, Box<Response>>;

/// How long others may keep an answer.
#[derive(Clone, Copy)]
pub(super) enum Caching {
    Never,
    /// It changes with every decision.
    Seconds,
    /// It can be erased or replaced, so no cache may serve it for long, not even while the mirror is down.
    Minute,
    Forever,
}

impl Caching {
    const fn header(self) -> HeaderValue {
        HeaderValue::from_static(match self {
            Self::Never => "no-store",
            Self::Seconds => "public, max-age=5, must-revalidate",
            Self::Minute => "public, max-age=60, must-revalidate",
            Self::Forever => "public, max-age=31536000, immutable",
        })
    }
}

pub(super) struct MirrorReply {
    status: StatusCode,
    content_type: &'static str,
    caching: Caching,
    /// The content security policy of a page.
    policy: Option<String>,
    /// Changes whenever the body does.
    version: Digest,
    body: ReplyBody,
}

enum ReplyBody {
    Bytes(Bytes),
    File(File, u64),
}

impl MirrorReply {
    pub(super) fn bytes(content_type: &'static str, caching: Caching, body: impl Into<Bytes>) -> Self {
        let body = body.into();
        Self {
            status: StatusCode::OK,
            content_type,
            caching,
            policy: None,
            version: Digest::of(&body),
            body: ReplyBody::Bytes(body),
        }
    }

    pub(super) fn json(caching: Caching, value: &impl Serialize) -> Self {
        let body = serde_json::to_vec(value).expect("answers have only text keys");
        Self::bytes(JSON, caching, body)
    }

    pub(super) fn page(caching: Caching, page: HtmlPage) -> Self {
        Self {
            status: StatusCode::from_u16(page.status).expect("pages have valid statuses"),
            policy: Some(page.policy),
            ..Self::bytes(page.content_type, caching, page.body)
        }
    }

    /// A bundle is too large to be hashed for each request. It gets a new file whenever it changes.
    pub(super) fn bundle(file: File) -> std::io::Result<Self> {
        let metadata = file.metadata()?;
        let (bytes, written) = (metadata.len(), metadata.modified()?);
        Ok(Self {
            version: Digest::of(format!("{bytes} {written:?}")),
            body: ReplyBody::File(file, bytes),
            ..Self::bytes(JSON, Caching::Minute, Bytes::new())
        })
    }

    /// `download` is called for the turn that a file needs until it is sent.
    pub(super) fn into_response(
        self,
        request: &HeaderMap,
        download: impl FnOnce() -> Result<HeldTurn, Box<Response>>,
    ) -> Result<Response, Box<Response>> {
        let value = |text: &str| HeaderValue::from_str(text).expect("the text is printable ASCII");
        let tag = format!("\"{}\"", self.version);
        let mut headers = HeaderMap::new();
        headers.insert(header::CACHE_CONTROL, self.caching.header());
        headers.insert(header::ETAG, value(&tag));
        if self.policy.is_some() {
            headers.insert(header::VARY, HeaderValue::from_static("cookie, accept-language"));
        }
        // A proxy that compresses answers makes their tags weak.
        let known = request.get_all(header::IF_NONE_MATCH).iter();
        let mut known = known.flat_map(|line| line.to_str().unwrap_or_default().split(','));
        if self.status.is_success() && known.any(|it| it.trim().trim_start_matches("W/") == tag) {
            return Ok((StatusCode::NOT_MODIFIED, headers).into_response());
        }
        headers.insert(header::CONTENT_TYPE, value(self.content_type));
        headers.extend(self.policy.map(|it| (header::CONTENT_SECURITY_POLICY, value(&it))));
        let body = match self.body {
            ReplyBody::Bytes(bytes) => Body::from(bytes),
            ReplyBody::File(file, bytes) => {
                headers.insert(header::CONTENT_LENGTH, bytes.into());
                let turn = download()?;
                let pieces = ReaderStream::with_capacity(tokio::fs::File::from_std(file), PIECE_BYTES);
                Body::from_stream(pieces.inspect(move |_| _ = &turn))
            }
        };
        Ok((self.status, headers, body).into_response())
    }
}

/// Pages of any origin may read a mirror, since it has no secrets and knows no readers.
pub(super) fn with_common_headers(mut response: Response) -> Response {
    let (headers, value) = (response.headers_mut(), HeaderValue::from_static);
    headers.entry(header::CACHE_CONTROL).or_insert(Caching::Never.header());
    headers.insert(header::ACCESS_CONTROL_ALLOW_ORIGIN, value("*"));
    headers.insert(header::X_CONTENT_TYPE_OPTIONS, value("nosniff"));
    headers.insert(header::REFERRER_POLICY, value("no-referrer"));
    response
}

pub(super) fn refusal(status: StatusCode, code: &str, detail: impl Into<String>) -> Box<Response> {
    Box::new(problem(status, code, detail.into()))
}

pub(super) fn internal(cause: &dyn std::fmt::Display) -> Box<Response> {
    let detail = format!("the mirror cannot read its copy: {cause}");
    refusal(StatusCode::INTERNAL_SERVER_ERROR, "internal", detail)
}

/// The answer has the cause, but not the path.
impl From<MirrorFileError> for Box<Response> {
    fn from(error: MirrorFileError) -> Self {
        internal(std::error::Error::source(&error).unwrap_or(&error))
    }
}
