//! Traces of requests, from the HTTP request to the certificate of the decision, which are sent to an OpenTelemetry
//! collector with OTLP.
//!
//! The node that receives a request reports all spans of its trace. Replicated entries contain no trace ids, since the
//! log is kept for ever. Instead, the node recognizes an entry by its digest when it is applied, and a closing by its
//! number when its certificate is recorded.
//!
//! The standard environment variables of OpenTelemetry configure the collector and the sampling. Without them, tracing
//! is off and costs nothing.

use std::collections::HashMap;
use std::env;
use std::ops::Range;
use std::sync::Arc;
use std::time::{Duration, SystemTime};

use aegis_crypto::Digest;
use aegis_fetch::{check_credential_to, check_password_in, client_of_others};
use aegis_ledger::Command;
use aegis_locks::Mutex;
use anyhow::{Context as _, Result};
use async_trait::async_trait;
use bytes::Bytes;
use opentelemetry::trace::{Event, Span as _, TraceContextExt as _, Tracer as _, TracerProvider as _};
use opentelemetry::{Context, KeyValue, global};
use opentelemetry_http::{HttpClient, HttpError};
use opentelemetry_otlp::{SpanExporter, WithHttpConfig as _};
use opentelemetry_sdk::Resource;
use opentelemetry_sdk::propagation::TraceContextPropagator;
use opentelemetry_sdk::resource::EnvResourceDetector;
use opentelemetry_sdk::trace::{SdkTracer, SdkTracerProvider};
use tokio::runtime::{Builder, Runtime};
use url::Url;

use super::targets;

/// The environment variables with the collector's address. The first that is set counts.
const ENDPOINTS: [&str; 2] = ["OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "OTEL_EXPORTER_OTLP_ENDPOINT"];
/// The timeout of a request to the collector.
const EXPORT_TIMEOUT: Duration = Duration::from_secs(10);
/// How long a stopping node tries to send the last traces.
const STOP_TIMEOUT: Duration = Duration::from_secs(2);
/// The maximum number of writes, and of closings, whose traces are open at the same time. At this limit, all open ones
/// are forgotten, so their traces end early.
const OPEN_MAX: usize = 8_192;

pub struct Traces {
    provider: SdkTracerProvider,
    tracer: SdkTracer,
    open: Mutex<OpenSpans>,
}

/// The spans that have not ended yet.
#[derive(Default)]
struct OpenSpans {
    /// Writes that this node has not applied yet, by the digests of their entries.
    writes: HashMap<Digest, OpenSpan>,
    /// Closings without a certificate, by their numbers.
    closings: HashMap<u64, OpenSpan>,
}

/// A span that has begun.
struct OpenSpan {
    trace: Context,
    since: SystemTime,
    /// The events within the span.
    events: Vec<Event>,
}

impl OpenSpan {
    const fn new(trace: Context, since: SystemTime) -> Self {
        Self { trace, since, events: Vec::new() }
    }
}

fn put<K: Eq + std::hash::Hash>(open: &mut HashMap<K, OpenSpan>, key: K, open_span: OpenSpan) {
    if open.len() >= OPEN_MAX {
        open.clear();
    }
    open.insert(key, open_span);
}

/// The variables with the headers that authenticate a node to its collector.
const HEADERS: [&str; 2] = ["OTEL_EXPORTER_OTLP_TRACES_HEADERS", "OTEL_EXPORTER_OTLP_HEADERS"];

fn variable(name: &str) -> Option<String> {
    env::var(name).ok().filter(|value| !value.is_empty())
}

/// Returns the address of the collector, or `None` if tracing is off.
fn endpoint() -> Option<String> {
    let is_off = |name, off| variable(name).is_some_and(|value| value.eq_ignore_ascii_case(off));
    if is_off("OTEL_SDK_DISABLED", "true") || is_off("OTEL_TRACES_EXPORTER", "none") {
        return None;
    }
    ENDPOINTS.into_iter().find_map(variable)
}

/// Describes this node to the collector.
fn resource(node: &str) -> Resource {
    let resource = Resource::builder_empty()
        .with_service_name("aegis")
        .with_attributes([
            KeyValue::new("service.version", env!("CARGO_PKG_VERSION")),
            KeyValue::new("service.instance.id", node.to_owned()),
        ])
        .with_detector(Box::new(EnvResourceDetector::new()));
    match variable("OTEL_SERVICE_NAME") {
        Some(name) => resource.with_service_name(name),
        None => resource,
    }
    .build()
}

/// An HTTP client that works on the exporter's thread, which has no tokio runtime.
#[derive(Debug)]
struct Sender {
    http: reqwest::Client,
    /// It is never dropped, since that would wait for the look-up of the collector's name.
    runtime: &'static Runtime,
}

#[async_trait]
impl HttpClient for Sender {
    async fn send_bytes(&self, request: http::Request<Bytes>) -> Result<http::Response<Bytes>, HttpError> {
        let http = self.http.clone();
        let sent = self.runtime.spawn(async move { http.send_bytes(request).await });
        sent.await?
    }
}

impl Traces {
    /// Starts tracing, if the environment names a collector.
    pub(crate) fn from_environment(node: &str) -> Result<Option<Arc<Self>>> {
        let Some(endpoint) = endpoint() else {
            return Ok(None);
        };
        let url = Url::parse(&endpoint).ok().filter(|url| ["http", "https"].contains(&url.scheme()));
        let url = url.with_context(|| {
            format!("`{endpoint}` is not the address of a collector, such as http://127.0.0.1:4318")
        })?;
        let has_headers = HEADERS.into_iter().any(|name| variable(name).is_some());
        if has_headers { check_credential_to(&url) } else { check_password_in(&url) }?;
        let mut runtime = Builder::new_multi_thread();
        let runtime = runtime.thread_name("traces").worker_threads(1).max_blocking_threads(1).enable_all().build()?;
        let sender = Sender { http: client_of_others(&url, EXPORT_TIMEOUT)?, runtime: Box::leak(Box::new(runtime)) };
        let exporter = SpanExporter::builder().with_http().with_http_client(sender).build()?;
        let provider = SdkTracerProvider::builder().with_batch_exporter(exporter).with_resource(resource(node)).build();
        global::set_text_map_propagator(TraceContextPropagator::new());
        global::set_tracer_provider(provider.clone());
        Ok(Some(Arc::new(Self { tracer: provider.tracer("aegis"), provider, open: Mutex::default() })))
    }

    /// Reports a span that has ended.
    fn report(&self, name: &'static str, open_span: OpenSpan, end: SystemTime, attribute: KeyValue) {
        let span = self
            .tracer
            .span_builder(name)
            .with_start_time(open_span.since)
            .with_attributes([attribute])
            .with_events(open_span.events);
        let mut span = span.start_with_context(&self.tracer, &open_span.trace);
        span.end_with_timestamp(end);
    }

    /// Begins the span of an entry that the current request submits, if the request is traced.
    pub(crate) fn submitted(&self, entry: &[u8]) {
        let trace = Context::current();
        if trace.span().span_context().is_sampled() {
            let (entry, open_span) = (Digest::of(entry), OpenSpan::new(trace, SystemTime::now()));
            put(&mut self.open.lock().writes, entry, open_span);
        }
    }

    /// Records that a validator of this node has reached a phase of certifying a closing.
    pub(crate) fn reached(&self, closing: u64, phase: &'static str) {
        if let Some(open_span) = self.open.lock().closings.get_mut(&closing) {
            let event = Event::new(phase, SystemTime::now(), Vec::new(), 0);
            open_span.events.push(event);
        }
    }

    /// Sends the traces that are still buffered.
    pub fn finish(&self) {
        if let Err(error) = self.provider.shutdown_with_timeout(STOP_TIMEOUT) {
            tracing::warn!(target: targets::TRACES, %error, "could not send the last traces");
        }
    }
}

/// The spans of the batch of entries that the ledger applies.
pub(crate) struct BatchSpans {
    traces: Arc<Traces>,
    /// The entry that is being applied, if it is traced, and its index.
    current: Option<(OpenSpan, u64)>,
    /// Applied entries that are not on disk yet, each with its index and the closings that it caused.
    applied: Vec<(OpenSpan, u64, Range<u64>)>,
    /// Closings whose certificates the batch records.
    certified: Vec<u64>,
}

impl BatchSpans {
    pub(crate) fn new(traces: Arc<Traces>) -> Self {
        Self { traces, current: None, applied: Vec::new(), certified: Vec::new() }
    }

    /// Ends the replication of an entry, and begins its application.
    pub(crate) fn begin(&mut self, index: u64, entry: &[u8], command: &Command) {
        if let Command::RecordCertificate { ordinal, .. } = command {
            self.certified.push(ordinal.0);
        }
        // Computing the digest takes most of the time of this function. So do it only if a traced write is waiting, and
        // without holding the lock.
        let is_any_awaited = !self.traces.open.lock().writes.is_empty();
        let entry = is_any_awaited.then(|| Digest::of(entry));
        let replicated = entry.and_then(|entry| self.traces.open.lock().writes.remove(&entry));
        self.current = replicated.map(|open_span| {
            let now = SystemTime::now();
            let next = OpenSpan::new(open_span.trace.clone(), now);
            let attribute = KeyValue::new("aegis.index", number(index));
            self.traces.report("replicate", open_span, now, attribute);
            (next, index)
        });
    }

    /// Records that the entry was applied and caused these closings.
    pub(crate) fn end(&mut self, closings: Range<u64>) {
        let current = self.current.take();
        self.applied.extend(current.map(|(open_span, index)| (open_span, index, closings)));
    }

    /// Ends the spans of all entries so far, which are on disk now.
    pub(crate) fn written(&mut self) {
        if self.applied.is_empty() && self.certified.is_empty() {
            return;
        }
        let now = SystemTime::now();
        for (open_span, index, closings) in self.applied.drain(..) {
            for closing in closings {
                let open_span = OpenSpan::new(open_span.trace.clone(), now);
                put(&mut self.traces.open.lock().closings, closing, open_span);
            }
            let attribute = KeyValue::new("aegis.index", number(index));
            self.traces.report("apply", open_span, now, attribute);
        }
        for closing in self.certified.drain(..) {
            let open_span = self.traces.open.lock().closings.remove(&closing);
            if let Some(open_span) = open_span {
                let attribute = KeyValue::new("aegis.closing", number(closing));
                self.traces.report("certify", open_span, now, attribute);
            }
        }
    }
}

fn number(value: u64) -> i64 {
    i64::try_from(value).unwrap_or(i64::MAX)
}
