//! Traces, as a collector receives them.

use std::collections::BTreeMap;
use std::io::{BufRead as _, BufReader, Read as _, Write as _};
use std::net::{TcpListener, TcpStream};
use std::process::Command;
use std::sync::{Arc, Mutex};
use std::thread;

use opentelemetry_proto::tonic::collector::trace::v1::ExportTraceServiceRequest;
use opentelemetry_proto::tonic::common::v1::any_value::Value;
use opentelemetry_proto::tonic::trace::v1::Span;
use prost::Message as _;

use crate::extensions::examples::Dev;
use crate::support::cluster::{bin, eventually};

/// All spans that the collector has received.
type ReceivedSpans = Arc<Mutex<Vec<Span>>>;

/// Starts a collector. Returns its address, and the spans that it receives.
fn collector() -> (String, ReceivedSpans) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}", listener.local_addr().unwrap());
    let told = ReceivedSpans::default();
    let all = Arc::clone(&told);
    thread::spawn(move || {
        for stream in listener.incoming() {
            let request = take(stream.unwrap());
            let batches = request.resource_spans.into_iter();
            let spans = batches.flat_map(|batch| batch.scope_spans).flat_map(|scope| scope.spans);
            all.lock().unwrap().extend(spans);
        }
    });
    (url, told)
}

fn take(mut stream: TcpStream) -> ExportTraceServiceRequest {
    let mut reader = BufReader::new(stream.try_clone().unwrap());
    let (mut line, mut length) = (String::new(), 0);
    while reader.read_line(&mut line).unwrap() > 2 {
        if let Some(value) = line.to_lowercase().strip_prefix("content-length: ") {
            length = value.trim().parse().unwrap();
        }
        line.clear();
    }
    let mut body = vec![0; length];
    reader.read_exact(&mut body).unwrap();
    stream.write_all(b"HTTP/1.1 200 OK\r\ncontent-length: 0\r\nconnection: close\r\n\r\n").unwrap();
    ExportTraceServiceRequest::decode(&body[..]).unwrap()
}

fn number(span: &Span, name: &str) -> i64 {
    let named = span.attributes.iter().find(|attribute| attribute.key == name);
    let value = named.and_then(|attribute| attribute.value.as_ref()?.value.as_ref());
    match value {
        Some(Value::IntValue(number)) => *number,
        other => panic!("{name} is {other:?} in {span:?}"),
    }
}

#[tokio::test]
async fn a_trace_covers_a_vote_from_its_caller_to_the_certificate() {
    const TRACE: &str = "4bf92f3577b34da6a3ce929d0e0e4736";
    let (url, told) = collector();
    let dev = Dev::start_as(
        Command::new(bin()).env("OTEL_EXPORTER_OTLP_ENDPOINT", &url).env("OTEL_BSP_SCHEDULE_DELAY", "50"),
    );
    let (agent, key) = dev.agent(0);
    let words = ["propose", "--quiet", "--open", "--title", "T", "--electorate", agent];
    let proposal = dev.aegis(&words);
    let voted = Command::new(bin())
        .args(["vote", "--endpoint", dev.text("endpoint"), "--agent", agent])
        .args(["--key", key, proposal.trim(), "for"])
        .env("TRACEPARENT", format!("00-{TRACE}-00f067aa0ba902b7-01"))
        .output()
        .unwrap();
    assert!(voted.status.success(), "{voted:?}");

    let spans: BTreeMap<String, Span> = eventually("the certificate is in the trace", || async {
        let all = told.lock().unwrap();
        let ours = all.iter().filter(|span| hex::encode(&span.trace_id) == TRACE);
        let ours: BTreeMap<_, _> = ours.map(|span| (span.name.clone(), span.clone())).collect();
        (ours.contains_key("certify") && ours.contains_key("POST /votes")).then_some(ours)
    })
    .await;
    let request = &spans["POST /votes"];
    assert_eq!(hex::encode(&request.parent_span_id), "00f067aa0ba902b7");
    assert_eq!(number(request, "http.response.status_code"), 201);
    let [replicate, apply, certify] = ["replicate", "apply", "certify"].map(|name| &spans[name]);
    for part in [replicate, apply, certify] {
        assert_eq!(part.parent_span_id, request.span_id);
        assert!(part.start_time_unix_nano <= part.end_time_unix_nano);
    }
    assert!(request.start_time_unix_nano <= replicate.start_time_unix_nano);
    assert!(replicate.end_time_unix_nano <= apply.start_time_unix_nano);
    assert!(apply.start_time_unix_nano <= certify.start_time_unix_nano);
    assert_eq!(number(apply, "aegis.index"), number(replicate, "aegis.index"));
    assert_eq!(number(certify, "aegis.closing"), 1);
    let phases: Vec<_> = certify.events.iter().map(|event| &event.name[..]).collect();
    for phase in ["accepted", "prepared", "decided"] {
        assert!(phases.contains(&phase), "{phase}: {phases:?}");
    }
}
