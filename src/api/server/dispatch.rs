//! Handles a request: routing, reading the body, running the handler, and recording the result.

use std::fmt;
use std::net::IpAddr;
use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use aegis_answers::cluster::LOG_LINES;
use aegis_http::{Holder, RequestSource, body};
use aegis_ledger::ProblemCode;
use axum::body::Body;
use axum::extract::Request;
use axum::response::Response;
use futures::FutureExt as _;
use http::request::Parts;
use http::{HeaderName, HeaderValue, Method, StatusCode, Version};

use super::call::{Call, MatchedRoute};
use super::reply::{CommonHeaders, Reply, X_REQUEST_ID};
use super::route::{MeasuredRoute, Route, RouteTimeout, count};
use super::traced::Traced;
use crate::edge::Edge;
use crate::problem::Problem;

/// The maximum length of a request id that a client chooses, in bytes.
const REQUEST_ID_BYTES_MAX: usize = 64;
const REPLAYED: HeaderName = HeaderName::from_static("idempotent-replayed");
/// The timeout of an operation that reads the whole state.
const WHOLE_STATE_TIMEOUT: Duration = Duration::from_secs(600);
/// Routes that monitoring, health checks and continuous backups request every few seconds. Their successful requests are
/// only logged at the level `debug`.
const PROBES: [&str; 7] = ["/health", "/livez", "/metrics", "/readyz", "/status", "/cluster/log", "/cluster/backups"];
/// The label `route` in the metrics of requests that match no route.
const NO_ROUTE: &str = "none";

/// The result of routing a request.
pub(crate) enum RouteTarget {
    /// An operation, with the value of its path's parameter.
    Found(Arc<MeasuredRoute>, Option<String>),
    /// The path exists, but does not support the method. Axum lists the supported ones in `Allow`.
    OtherMethod,
    /// No route has this path.
    Nothing,
}

/// Answers a request.
pub(crate) async fn dispatch(
    edge: Arc<Edge>,
    target: RouteTarget,
    request: Request,
    source: RequestSource,
) -> Response {
    let started = Instant::now();
    let (head, incoming) = request.into_parts();
    let request_id = request_id(&edge, &head);
    let closes_connection = source.closes_connection && head.version < Version::HTTP_2;
    let method = head.method.clone();
    let (operation, reply, principal) = match target {
        RouteTarget::Found(operation, param) => {
            let traced = Traced::begin(edge.settings.traces, &head, operation.route.path);
            let ran = run(&edge, &operation, param, source, head, incoming);
            let (reply, principal) = traced.within(ran).await;
            traced.end(reply.status);
            (Some(operation), reply, principal)
        }
        RouteTarget::OtherMethod => (None, refuse(Problem::method_not_allowed()), None),
        RouteTarget::Nothing => (None, refuse(no_route()), None),
    };
    let record = RequestLog {
        method,
        operation: operation.as_deref(),
        status: reply.status,
        refusal: reply.refusal,
        started,
        principal,
        client: source.client,
        request_id: &request_id,
    };
    record.write();
    let response = reply.into_response(CommonHeaders {
        index: Some(edge.service.backend.applied_index()),
        request_id: Some(request_id),
        closes_connection,
    });
    response.map(Body::new)
}

fn refuse(problem: Problem) -> Reply {
    problem.count();
    Reply::of_problem(&problem)
}

fn no_route() -> Problem {
    Problem::not_found("there is no such route; GET /openapi.json lists all routes")
}

/// Returns the request id that the client chose, so that the client's logs can be matched with the node's, or else a
/// new one.
fn request_id(edge: &Edge, head: &Parts) -> HeaderValue {
    let named = head.headers.get(X_REQUEST_ID).filter(|value| {
        let bytes = value.as_bytes();
        (1..=REQUEST_ID_BYTES_MAX).contains(&bytes.len()) && bytes.iter().all(u8::is_ascii_graphic)
    });
    named.cloned().unwrap_or_else(|| edge.request_id())
}

/// Reads the body and runs the handler, each with a timeout.
async fn run(
    edge: &Arc<Edge>,
    operation: &MeasuredRoute,
    param: Option<String>,
    source: RequestSource,
    head: Parts,
    incoming: Body,
) -> (Reply, Option<Holder>) {
    let _in_flight = InFlight::begin(&edge.in_flight);
    let is_write = !head.method.is_safe();
    let fail = |problem: Problem, was_written, repetition| {
        refuse(if is_write { problem.of_write(was_written, repetition) } else { problem })
    };
    let limits = edge.settings.http;
    let route = &operation.route;
    let timeout = limits.body_timeout;
    let client = Holder::at(source.client);
    let memory = edge.body_memory.empty_share(vec![client.clone()]);
    let received = body::read(route.body, &head, incoming, timeout, memory).await;
    // The memory that is reserved for the body stays reserved until the request is answered.
    let (body, _share) = match received {
        Ok(received) => (received.bytes, received.share),
        Err(refusal) => return (fail(refusal.into(), false, None), None),
    };
    let time_limit = match route.time_limit {
        RouteTimeout::Request => limits.request_timeout,
        RouteTimeout::WholeState => limits.request_timeout.max(WHOLE_STATE_TIMEOUT),
        RouteTimeout::Unlimited => Duration::MAX,
    };
    let Route { path, operators_read_all, description, .. } = *route;
    let matched = MatchedRoute { path, param, operators_read_all, description };
    let call = Call::new(Arc::clone(edge), client, head, matched, body);
    let handled = async {
        if !route.is_at_every_level {
            call.service().check_is_served().await?;
        }
        if let Some(role) = route.role {
            call.service().require_role(&call.caller(), role).await?;
        }
        (route.handler)(&call).await
    };
    let handled = AssertUnwindSafe(handled).catch_unwind();
    let outcome = match tokio::time::timeout(time_limit, handled).await {
        Ok(Ok(outcome)) => outcome,
        Ok(Err(_)) => {
            // The panic hook has logged where and why.
            tracing::error!(route = route.path, "handler panicked");
            Err(Problem::internal("this node could not answer; its log has the reason"))
        }
        Err(_) => {
            Err(Problem::new(ProblemCode::TimedOut, format!("there was no answer within {} s", time_limit.as_secs())))
        }
    };
    let was_written = call.identity.was_written.load(Ordering::Relaxed);
    let mut reply = outcome.unwrap_or_else(|problem| fail(problem, was_written, call.identity.repetition.get()));
    if call.identity.is_replayed.load(Ordering::Relaxed) {
        reply = reply.header(REPLAYED, HeaderValue::from_static("true"));
    }
    (reply, call.identity.authenticated().cloned())
}

/// Counts a request as in progress until this value is dropped, which also happens if the client disconnects.
struct InFlight<'a>(&'a metrics::Gauge);

impl<'a> InFlight<'a> {
    fn begin(gauge: &'a metrics::Gauge) -> Self {
        gauge.increment(1.0);
        Self(gauge)
    }
}

impl Drop for InFlight<'_> {
    fn drop(&mut self) {
        self.0.decrement(1.0);
    }
}

/// What logs and metrics record about a request.
struct RequestLog<'a> {
    method: Method,
    operation: Option<&'a MeasuredRoute>,
    status: StatusCode,
    refusal: Option<ProblemCode>,
    started: Instant,
    principal: Option<Holder>,
    client: IpAddr,
    request_id: &'a HeaderValue,
}

impl RequestLog<'_> {
    fn write(self) {
        let took = self.started.elapsed();
        let status = self.status.as_u16();
        let route = match self.operation {
            Some(operation) => {
                operation.record(status, took.as_secs_f64());
                operation.route.path
            }
            None => {
                // A client can send any word as the method, so the method must not become a label.
                count("other", NO_ROUTE, status).increment(1);
                NO_ROUTE
            }
        };
        // This is a macro because `tracing` needs a constant level in each call.
        macro_rules! log {
            ($level:ident) => {
                tracing::$level!(
                    target: "aegis::http",
                    method = %self.method,
                    route,
                    status,
                    code = self.refusal.map(ProblemCode::as_str),
                    duration_us = u64::try_from(took.as_micros()).unwrap_or(u64::MAX),
                    principal = %PrincipalOrDash(self.principal.as_ref()),
                    client = %self.client,
                    request_id = self.request_id.to_str().unwrap_or_default(),
                    "request"
                )
            };
        }
        if route == LOG_LINES.template() && self.status.is_success() {
            // Whoever follows the logs would otherwise mostly read about that.
            log!(trace);
        } else if PROBES.contains(&route) && self.status.is_success() {
            log!(debug);
        } else {
            log!(info);
        }
    }
}

/// Shows who made a request, or a dash if that is unknown.
struct PrincipalOrDash<'a>(Option<&'a Holder>);

impl fmt::Display for PrincipalOrDash<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            Some(principal) => principal.fmt(f),
            None => f.write_str("-"),
        }
    }
}
