//! Answers to requests.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll};

use aegis_answers::erasures::ErasureOrdered;
use aegis_answers::proposals::ProposalStepped;
use aegis_answers::{ProblemDocument, Text, Time};
use aegis_http::HttpRefusal;
use aegis_ledger::{LogIndex, ProblemCode, Receipt};
use bytes::Bytes;
use futures::Stream as _;
use futures::stream::BoxStream;
use http::header::{CONTENT_TYPE, LOCATION};
use http::{HeaderName, HeaderValue, StatusCode};
use hyper::body::{Frame, SizeHint};
use serde::Serialize;

use crate::edge::Edge;
use crate::problem::Problem;

/// The result of a handler.
pub type HandlerResult = Result<Reply, Problem>;

/// A successful answer.
pub struct Reply {
    pub(crate) status: StatusCode,
    /// The log index that the answer reflects. `None` stands for the node's current index.
    pub(crate) index: Option<LogIndex>,
    pub(crate) headers: Vec<(HeaderName, HeaderValue)>,
    pub(crate) content_type: Option<HeaderValue>,
    pub(crate) body: Body,
    /// The code of the problem, for the log.
    pub(crate) refusal: Option<ProblemCode>,
}

impl Reply {
    /// The answer to a command. It has the proposal's new status if the command changed it.
    pub(crate) fn of_order(index: LogIndex, receipt: Receipt) -> HandlerResult {
        let reply = match receipt {
            Receipt::Stepped { proposal, status } => {
                Self::json(&ProposalStepped { proposal_id: Text(proposal), status: status.into() })
            }
            Receipt::ErasureOrdered { erasure, due } => {
                Self::json(&ErasureOrdered { erasure_id: Text(erasure), due_at: Time(due) })
            }
            Receipt::MeetingPlanned(meeting_id) => Self::json(&aegis_answers::meetings::MeetingPlanned { meeting_id }),
            Receipt::Done => Self::no_content(),
            _ => return Err(Problem::wrong_receipt()),
        };
        Ok(reply.at(index))
    }

    pub(crate) fn json(value: &impl Serialize) -> Self {
        let body = serde_json::to_vec(value).expect("answers have only text keys");
        Self::bytes("application/json", body)
    }

    pub fn bytes(content_type: &'static str, body: impl Into<Bytes>) -> Self {
        Self {
            status: StatusCode::OK,
            index: None,
            headers: Vec::new(),
            content_type: Some(HeaderValue::from_static(content_type)),
            body: Body::Full(body.into()),
            refusal: None,
        }
    }

    /// An answer without a body.
    pub fn no_content() -> Self {
        Self {
            status: StatusCode::NO_CONTENT,
            index: None,
            headers: Vec::new(),
            content_type: None,
            body: Body::Full(Bytes::new()),
            refusal: None,
        }
    }

    pub(crate) fn stream(
        content_type: &'static str,
        len: Option<u64>,
        stream: BoxStream<'static, io::Result<Bytes>>,
    ) -> Self {
        Self { body: Body::Stream { len, stream }, ..Self::bytes(content_type, Bytes::new()) }
    }

    pub const fn status(mut self, status: StatusCode) -> Self {
        self.status = status;
        self
    }

    pub(crate) const fn at(mut self, index: LogIndex) -> Self {
        self.index = Some(index);
        self
    }

    pub fn header(mut self, name: HeaderName, value: HeaderValue) -> Self {
        self.headers.push((name, value));
        self
    }

    /// Sets the status 201 and the path of the new object.
    pub(crate) fn created(self, location: String) -> Self {
        let location = HeaderValue::try_from(location).expect("paths of ids are visible ASCII");
        self.status(StatusCode::CREATED).header(LOCATION, location)
    }

    /// Converts a problem to an answer.
    pub(crate) fn of_problem(problem: &Problem) -> Self {
        let mut reply = Self::bytes("application/problem+json", problem.to_json());
        reply.status = problem.status();
        reply.index = problem.index();
        reply.refusal = Some(problem.code());
        reply.headers.extend(problem.header().cloned());
        reply
    }

    /// Answers a batch. A refused item is the problem document that a single request would have got.
    pub(crate) fn of_batch<T: Serialize>(
        index: Option<LogIndex>,
        results: impl IntoIterator<Item = Result<T, Problem>>,
    ) -> Self {
        #[derive(Serialize)]
        #[serde(untagged)]
        enum BatchItem<T> {
            Accepted(T),
            Refused(Box<ProblemDocument>),
        }
        let items = results.into_iter().map(|result| match result {
            Ok(receipt) => BatchItem::Accepted(receipt),
            Err(problem) => BatchItem::Refused(Box::new(problem.of_write(false, None).document())),
        });
        Self { index, ..Self::json(&std::collections::BTreeMap::from([("results", Vec::from_iter(items))])) }
    }

    /// Adds the headers that all answers have.
    pub(crate) fn into_response(self, common: CommonHeaders) -> http::Response<Body> {
        let mut response = http::Response::new(self.body);
        *response.status_mut() = self.status;
        let headers = response.headers_mut();
        headers.reserve(self.headers.len() + COMMON_HEADERS);
        if let Some(content_type) = self.content_type {
            headers.insert(CONTENT_TYPE, content_type);
        }
        if let Some(index) = self.index.or(common.index) {
            headers.insert(AEGIS_INDEX, HeaderValue::from(index.0));
        }
        if let Some(request_id) = common.request_id {
            headers.insert(X_REQUEST_ID, request_id);
        }
        headers.insert(http::header::X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
        if common.closes_connection {
            headers.insert(http::header::CONNECTION, HeaderValue::from_static("close"));
        }
        headers.extend(self.headers);
        // Otherwise a shared cache may choose a lifetime, and serve old results or erased texts.
        headers.entry(http::header::CACHE_CONTROL).or_insert(HeaderValue::from_static("no-store"));
        response
    }
}

const AEGIS_INDEX: HeaderName = HeaderName::from_static("aegis-index");
pub(crate) const X_REQUEST_ID: HeaderName = HeaderName::from_static("x-request-id");
/// The number of headers that [`Reply::into_response`] can add.
const COMMON_HEADERS: usize = 6;

/// Converts a problem to an answer, for requests that `dispatch` does not handle.
pub fn problem_response(problem: &Problem) -> axum::response::Response {
    problem.count();
    Reply::of_problem(problem).into()
}

impl From<Reply> for axum::response::Response {
    fn from(reply: Reply) -> Self {
        reply.into_response(CommonHeaders::default()).map(axum::body::Body::new)
    }
}

/// The headers that all answers have.
#[derive(Default)]
pub(crate) struct CommonHeaders {
    /// The node's current log index, for answers without an index of their own.
    pub(crate) index: Option<LogIndex>,
    pub(crate) request_id: Option<HeaderValue>,
    /// Whether the connection closes after this answer.
    pub(crate) closes_connection: bool,
}

pub(crate) enum Body {
    /// The whole body.
    Full(Bytes),
    /// A body that is sent piece by piece.
    Stream { len: Option<u64>, stream: BoxStream<'static, io::Result<Bytes>> },
}

impl hyper::body::Body for Body {
    type Data = Bytes;
    type Error = io::Error;

    fn poll_frame(self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<io::Result<Frame<Bytes>>>> {
        match self.get_mut() {
            Self::Full(bytes) if bytes.is_empty() => Poll::Ready(None),
            Self::Full(bytes) => Poll::Ready(Some(Ok(Frame::data(std::mem::take(bytes))))),
            Self::Stream { stream, .. } => {
                Pin::new(stream).poll_next(context).map(|next| next.map(|piece| piece.map(Frame::data)))
            }
        }
    }

    fn is_end_stream(&self) -> bool {
        matches!(self, Self::Full(bytes) if bytes.is_empty())
    }

    fn size_hint(&self) -> SizeHint {
        match self {
            Self::Full(bytes) => SizeHint::with_exact(u64::try_from(bytes.len()).unwrap_or(u64::MAX)),
            Self::Stream { len: Some(len), .. } => SizeHint::with_exact(*len),
            Self::Stream { len: None, .. } => SizeHint::default(),
        }
    }
}

impl Edge {
    /// The answer for a connection that is refused.
    pub(crate) fn refusal(&self, refusal: HttpRefusal) -> http::Response<Vec<u8>> {
        let problem = Problem::from(refusal);
        problem.count();
        let common = CommonHeaders {
            index: Some(self.service.backend.applied_index()),
            request_id: Some(self.request_id()),
            ..CommonHeaders::default()
        };
        let answer = Reply::of_problem(&problem).into_response(common);
        answer.map(|_| problem.to_json())
    }
}
