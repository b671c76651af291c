//! Traces requests with OpenTelemetry.

use futures::FutureExt as _;
use http::StatusCode;
use http::request::Parts;
use opentelemetry::trace::{FutureExt as _, SpanKind, Status, TraceContextExt as _, Tracer as _, TracerProvider as _};
use opentelemetry::{Context, KeyValue, global};
use opentelemetry_http::HeaderExtractor;

/// A request that may be traced.
pub(crate) struct Traced(Option<Context>);

impl Traced {
    /// Starts a span. It continues the trace that the request names (W3C Trace Context), or begins a new one. Does
    /// nothing if `is_on` is false.
    pub(crate) fn begin(is_on: bool, head: &Parts, route: &'static str) -> Self {
        if !is_on {
            return Self(None);
        }
        let headers = HeaderExtractor(&head.headers);
        let parent = global::get_text_map_propagator(|names| names.extract(&headers));
        let tracer = global::tracer_provider().tracer("aegis");
        let span =
            tracer.span_builder(format!("{} {route}", head.method)).with_kind(SpanKind::Server).with_attributes([
                KeyValue::new("http.request.method", head.method.to_string()),
                KeyValue::new("http.route", route),
            ]);
        let span = span.start_with_context(&tracer, &parent);
        Self(Some(parent.with_span(span)))
    }

    /// Runs the work for a request within its trace.
    pub(crate) async fn within<T>(&self, work: impl Future<Output = T>) -> T {
        match &self.0 {
            Some(trace) => work.with_context(trace.clone()).left_future(),
            None => work.right_future(),
        }
        .await
    }

    /// Ends the span with the status of the answer.
    pub(crate) fn end(self, status: StatusCode) {
        let Some(trace) = self.0 else {
            return;
        };
        let (span, code) = (trace.span(), i64::from(status.as_u16()));
        span.set_attribute(KeyValue::new("http.response.status_code", code));
        if status.is_server_error() {
            span.set_status(Status::error(""));
        }
        span.end();
    }
}
