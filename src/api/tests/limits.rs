//! Timeouts, limits of numbers, internal errors, and an orderly stop.

use std::collections::BTreeMap;
use std::sync::atomic::Ordering;
use std::time::{Duration, Instant};

use bytes::Bytes;
use http::{Method, Request};
use http_body_util::{BodyExt as _, Full};
use hyper::client::conn::http2::{self, SendRequest};
use hyper_util::rt::{TokioExecutor, TokioIo};
use serde_json::{Value, json};
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpSocket, TcpStream};
use tokio::task::JoinHandle;

use crate::support::client::{TestRequest, raw, read_all};
use crate::support::world::*;

const SHORT: Duration = Duration::from_millis(300);
/// A timeout that is much longer than the limits in these tests, but much shorter than their defaults.
const SOON: Duration = Duration::from_secs(10);

/// Reads until the server closes the connection, which must happen soon.
async fn closed(stream: &mut TcpStream) -> String {
    tokio::time::timeout(SOON, read_all(stream)).await.unwrap()
}

#[tokio::test]
async fn slow_heads_time_out() {
    let world = ApiWorld::with_settings(|settings| settings.http.header_timeout = SHORT).await;
    for begun in ["", "P", "PRI * HTTP/2.0\r\n", "GET /livez HTTP/1.1\r\nhost: x\r\n"] {
        let mut stream = TcpStream::connect(world.address).await.unwrap();
        stream.write_all(begun.as_bytes()).await.unwrap();
        let since = Instant::now();
        let answer = closed(&mut stream).await;
        assert!(!answer.contains("200"), "{answer}");
        assert!(since.elapsed() >= SHORT / 2, "{begun}");
    }
    // Sending single bytes does not extend the timeout.
    let mut stream = TcpStream::connect(world.address).await.unwrap();
    let drip = async {
        for byte in b"GET /livez HTTP/1.1\r\nhost: x\r\n".iter().cycle() {
            tokio::time::sleep(SHORT / 10).await;
            if stream.write_all(&[*byte]).await.is_err() {
                return;
            }
        }
    };
    tokio::time::timeout(SOON, drip).await.unwrap();
    world.get("//livez").send().await.ok(200);
}

#[tokio::test]
async fn silent_http2_clients_are_disconnected() {
    let world = ApiWorld::with_settings(|settings| settings.http.header_timeout = SHORT).await;
    let mut stream = TcpStream::connect(world.address).await.unwrap();
    stream.write_all(b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n").await.unwrap();
    closed(&mut stream).await;
}

#[tokio::test]
async fn idle_connections_are_closed() {
    let world = ApiWorld::with_settings(|settings| settings.http.header_timeout = SHORT).await;
    let mut stream = TcpStream::connect(world.address).await.unwrap();
    stream.write_all(b"GET /livez HTTP/1.1\r\nhost: x\r\n\r\n").await.unwrap();
    let answer = closed(&mut stream).await;
    assert!(answer.starts_with("HTTP/1.1 200 "), "{answer}");
}

/// Opens an HTTP/2 connection. The task returns when it is closed.
async fn http2(world: &ApiWorld, window_bytes: u32) -> (SendRequest<Full<Bytes>>, JoinHandle<hyper::Result<()>>) {
    let stream = TcpStream::connect(world.address).await.unwrap();
    let (sender, connection) = http2::Builder::new(TokioExecutor::new())
        .initial_stream_window_size(window_bytes)
        .handshake(TokioIo::new(stream))
        .await
        .unwrap();
    (sender, tokio::spawn(connection))
}

const WINDOW_BYTES: u32 = 64 * 1024;

fn livez() -> Request<Full<Bytes>> {
    Request::get("http://x/livez").body(Full::default()).unwrap()
}

/// An idle connection is closed even if it answers all pings.
#[tokio::test]
async fn idle_http2_connections_are_closed() {
    let world = ApiWorld::with_settings(|settings| {
        settings.http.header_timeout = SHORT;
        settings.http.connections_max = 1;
    })
    .await;
    let (mut sender, driver) = http2(&world, WINDOW_BYTES).await;
    let reply = sender.send_request(livez()).await.unwrap();
    assert_eq!(reply.status(), 200);
    reply.into_body().collect().await.unwrap();
    let ended = tokio::time::timeout(SOON, driver).await.unwrap().unwrap();
    assert!(ended.is_ok(), "the server cut the connection instead of closing it in order: {ended:?}");
    assert!(sender.send_request(livez()).await.is_err());
    // A new connection is accepted again.
    world.get("//livez").send().await.ok(200);
}

#[tokio::test]
async fn http2_clients_that_do_not_read_are_disconnected() {
    let world = ApiWorld::with_settings(|settings| {
        settings.http.header_timeout = SHORT;
        settings.http.write_timeout = SHORT;
    })
    .await;
    let (mut sender, driver) = http2(&world, 0).await;
    let reply = sender.send_request(livez()).await.unwrap();
    assert_eq!(reply.status(), 200);
    let ended = tokio::time::timeout(SOON, driver).await.unwrap();
    drop(ended);
    assert!(reply.into_body().collect().await.is_err());
}

/// A request may take longer than the timeout for idle connections.
#[tokio::test]
async fn a_long_request_keeps_its_http2_connection() {
    let world = ApiWorld::with_settings(|settings| {
        settings.http.header_timeout = SHORT;
        settings.http.write_timeout = SHORT;
    })
    .await;
    let permits = world.node.gate.available_permits();
    world.node.gate.forget_permits(permits);
    let (mut sender, _driver) = http2(&world, WINDOW_BYTES).await;
    let request = Request::post("http://x/api/v1/consensus/proposals")
        .header("authorization", format!("Bearer {ADMIN}"))
        .header("content-type", "application/json")
        .body(Full::new(Bytes::from(document(json!({})).to_string())))
        .unwrap();
    let answered = sender.send_request(request);
    let release = async {
        tokio::time::sleep(3 * SHORT).await;
        world.node.gate.add_permits(1);
    };
    let (reply, ()) = tokio::join!(answered, release);
    assert_eq!(reply.unwrap().status(), 201);
}

#[tokio::test]
async fn large_http2_heads_are_refused() {
    let world = ApiWorld::new().await;
    let (mut sender, _driver) = http2(&world, WINDOW_BYTES).await;
    let request = Request::get("http://x/livez").header("x", "x".repeat(20_000));
    let reply = sender.send_request(request.body(Full::default()).unwrap());
    assert_eq!(reply.await.unwrap().status(), 431);
    let reply = sender.send_request(livez()).await.unwrap();
    assert_eq!(reply.status(), 200);
}

/// The head of a request with a batch of votes of one megabyte. The client waits for `100 Continue` before it sends the
/// body.
const BATCH_HEAD: &str = "POST /api/v1/consensus/votes/batch HTTP/1.1\r\nhost: x\r\n\
    content-type: application/json\r\ncontent-length: 1048576\r\nexpect: 100-continue\r\n\r\n";

/// Opens a connection with a request whose body is missing.
async fn sender_of_a_batch(world: &ApiWorld) -> TcpStream {
    let mut stream = TcpStream::connect(world.address).await.unwrap();
    stream.write_all(BATCH_HEAD.as_bytes()).await.unwrap();
    let mut interim_answer = [0; 25];
    stream.read_exact(&mut interim_answer).await.unwrap();
    assert_eq!(&interim_answer, b"HTTP/1.1 100 Continue\r\n\r\n");
    stream
}

#[tokio::test]
async fn bodies_that_never_arrive_use_no_memory() {
    let world = ApiWorld::with_settings(|settings| settings.body_memory_bytes = 1 << 20).await;
    world.register(2);
    let proposal = world.propose().await;
    let mut idle = Vec::new();
    for _ in 0..20 {
        idle.push(sender_of_a_batch(&world).await);
    }
    world.cast(1, &proposal, "for").await;
}

#[tokio::test]
async fn a_body_that_exceeds_the_memory_limit_is_refused() {
    let world = ApiWorld::with_settings(|settings| settings.body_memory_bytes = 64 << 10).await;
    world.register(2);
    let proposal = world.propose().await;
    let large = world.post("/votes/batch").text(vec![b'x'; 100 << 10]);
    let refused = large.send().await;
    refused.problem(429, "busy");
    assert_eq!(refused.header("retry-after"), "1");
    world.cast(1, &proposal, "for").await;
}

/// A connection from another address than the other clients in this test.
async fn connect_from_another_address(world: &ApiWorld) -> TcpStream {
    let socket = TcpSocket::new_v4().unwrap();
    socket.bind("127.0.0.2:0".parse().unwrap()).unwrap();
    socket.connect(world.address).await.unwrap()
}

#[tokio::test]
async fn one_address_cannot_use_all_connections() {
    let world = ApiWorld::with_settings(|settings| settings.http.connections_max = 2).await;
    let request = b"GET /livez HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n";
    let mut held = Vec::new();
    for _ in 0..2 {
        held.push(sender_of_a_batch(&world).await);
    }
    let refused = raw(world.address, request).await;
    assert!(refused.starts_with("HTTP/1.1 503 "), "{refused}");
    assert!(refused.contains("api.connections_max"), "{refused}");
    let mut other = connect_from_another_address(&world).await;
    other.write_all(request).await.unwrap();
    let answer = closed(&mut other).await;
    assert!(answer.starts_with("HTTP/1.1 200 "), "{answer}");
}

#[tokio::test]
async fn only_configured_origins_may_use_the_api() {
    const ALLOW: &str = "access-control-allow-origin";
    let world = ApiWorld::with_settings(|settings| {
        settings.origins = vec!["https://example.org".parse().unwrap()];
    })
    .await;
    for (origin, allowed) in [("https://example.org", Some("https://example.org")), ("https://evil.example", None)] {
        let answer = world.get("/status").header("origin", origin).send().await;
        answer.ok(200);
        let found = answer.headers.get(ALLOW);
        assert_eq!(found.map(|value| value.to_str().unwrap()), allowed);
        let asked = TestRequest::new(world.address, Method::OPTIONS, "/votes")
            .header("origin", origin)
            .header("access-control-request-method", "POST")
            .header("access-control-request-headers", "authorization,content-type")
            .send()
            .await;
        assert_eq!(asked.headers.contains_key(ALLOW), allowed.is_some());
    }
    let closed = ApiWorld::new().await;
    let answer = closed.get("/status").header("origin", "https://example.org");
    assert!(!answer.send().await.headers.contains_key(ALLOW));
}

#[tokio::test]
async fn slow_bodies_time_out() {
    let world = ApiWorld::with_settings(|settings| settings.http.body_timeout = SHORT).await;
    let head = "POST /api/v1/consensus/votes HTTP/1.1\r\nhost: x\r\n\
        content-type: application/json\r\ncontent-length: 100\r\n\r\n{\"proposal";
    let answer = tokio::time::timeout(SOON, raw(world.address, head.as_bytes())).await.unwrap();
    assert!(answer.starts_with("HTTP/1.1 408 "), "{answer}");
    assert!(answer.contains("request_timeout"), "{answer}");
}

#[tokio::test]
async fn incomplete_bodies_are_discarded() {
    let world = ApiWorld::new().await;
    let mut stream = TcpStream::connect(world.address).await.unwrap();
    let head = "POST /api/v1/consensus/proposals HTTP/1.1\r\nhost: x\r\n\
        content-type: application/json\r\ncontent-length: 100\r\n\r\n{\"title\":\"T\"}";
    stream.write_all(head.as_bytes()).await.unwrap();
    stream.shutdown().await.unwrap();
    closed(&mut stream).await;
    assert_eq!(world.node.submitted.load(Ordering::SeqCst), 0);
}

#[tokio::test]
async fn large_heads_are_refused() {
    let world = ApiWorld::new().await;
    for head in [
        format!("GET /livez HTTP/1.1\r\nhost: x\r\nx: {}\r\n\r\n", "x".repeat(20_000)),
        format!("GET /{} HTTP/1.1\r\nhost: x\r\n\r\n", "x".repeat(20_000)),
        format!("GET /livez HTTP/1.1\r\nhost: x\r\n{}\r\n", "x: y\r\n".repeat(100)),
    ] {
        let answer = raw(world.address, head.as_bytes()).await;
        let expected = "HTTP/1.1 431 Request Header Fields Too Large\r\n";
        assert!(answer.starts_with(expected), "{answer}");
        assert!(answer.ends_with("\r\n\r\n"), "{answer}");
        world.get("//livez").send().await.ok(200);
    }
    let fits = format!("GET /livez HTTP/1.1\r\nhost: x\r\nconnection: close\r\nx: {}\r\n\r\n", "x".repeat(8_000));
    assert!(raw(world.address, fits.as_bytes()).await.starts_with("HTTP/1.1 200 "));
}

#[tokio::test]
async fn connections_over_the_limit_get_an_error() {
    let world = ApiWorld::with_settings(|settings| settings.http.connections_max = 2).await;
    let mut kept = Vec::new();
    for _ in 0..2 {
        let mut stream = TcpStream::connect(world.address).await.unwrap();
        stream.write_all(b"GET /livez HTTP/1.1\r\nhost: x\r\n\r\n").await.unwrap();
        let mut begun = [0; 15];
        stream.read_exact(&mut begun).await.unwrap();
        assert_eq!(&begun, b"HTTP/1.1 200 OK");
        kept.push(stream);
    }
    world.register(1);
    let answer = raw(world.address, b"GET /livez HTTP/1.1\r\nhost: x\r\n\r\n").await;
    let (head, body) = answer.split_once("\r\n\r\n").unwrap();
    let mut lines = head.split("\r\n");
    assert_eq!(lines.next(), Some("HTTP/1.1 503 Service Unavailable"));
    let headers: BTreeMap<_, _> = lines.map(|line| line.split_once(": ").unwrap()).collect();
    for (name, value) in [
        ("aegis-index", "2"),
        ("connection", "close"),
        ("content-length", &body.len().to_string()),
        ("content-type", "application/problem+json"),
        ("retry-after", "1"),
    ] {
        assert_eq!(headers.get(name), Some(&value), "{answer}");
    }
    assert!(headers.contains_key("x-request-id"), "{answer}");
    let problem: Value = serde_json::from_str(body).unwrap();
    assert_eq!(problem["code"], "too_many_connections");
    assert_eq!(problem["status"], 503);
    // When a connection is closed, another one is accepted.
    kept.pop();
    let served = async {
        loop {
            let request = b"GET /livez HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n";
            if raw(world.address, request).await.starts_with("HTTP/1.1 200 ") {
                return;
            }
        }
    };
    tokio::time::timeout(SOON, served).await.unwrap();
}

#[tokio::test]
async fn a_slow_request_gets_a_timeout_error() {
    let world = ApiWorld::with_settings(|settings| settings.http.request_timeout = SHORT).await;
    let permits = world.node.gate.available_permits();
    assert_eq!(world.node.gate.forget_permits(permits), permits);
    let reply = world.admin("/proposals", &document(json!({}))).await;
    assert!(reply.problem(504, "timed_out").contains("Idempotency-Key"));
}

#[tokio::test]
async fn a_panic_only_fails_its_own_request() {
    let world = ApiWorld::new().await;
    world.node.set_faults(|faults| faults.panic = true);
    world.get("/status").send().await.problem(500, "internal");
    world.get("/genesis").send().await.ok(200);
    world.node.set_faults(|faults| faults.panic = false);
    world.get("/status").send().await.ok(200);
}

#[tokio::test]
async fn a_client_that_does_not_read_is_disconnected() {
    let world = ApiWorld::with_settings(|settings| {
        settings.http.write_timeout = SHORT;
        settings.http.connections_max = 1;
    })
    .await;
    for _ in 0..80 {
        let text = "x".repeat(60_000);
        world.node.apply(aegis_ledger::Entry {
            principal: aegis_ledger::Principal::Administrator,
            request: None,
            command: aegis_ledger::Command::Propose {
                document: aegis_crypto::canonicalize(&document(json!({"content": {"text": text}})).to_string(), 16)
                    .unwrap(),
                signature: None,
            },
        });
    }
    // Answers of several megabytes fill all buffers if the client does not read them.
    let mut stream = TcpStream::connect(world.address).await.unwrap();
    let ask = "GET /api/v1/consensus/proposals?limit=1000 HTTP/1.1\r\nhost: x\r\n\r\n";
    stream.write_all(ask.repeat(32).as_bytes()).await.unwrap();
    let served = async {
        loop {
            let ask = b"GET /livez HTTP/1.1\r\nhost: x\r\nconnection: close\r\n\r\n";
            if raw(world.address, ask).await.starts_with("HTTP/1.1 200 ") {
                return;
            }
        }
    };
    tokio::time::timeout(SOON, served).await.unwrap();
}

#[tokio::test]
async fn http2_works_with_prior_knowledge() {
    let world = ApiWorld::with_agents(2).await;
    let proposal = world.propose().await;
    let (mut sender, driver) = http2(&world, WINDOW_BYTES).await;
    for n in 1..=2 {
        let body = ballot(n, &world.vote(n, &proposal, "for").await).to_string();
        let request = Request::post("http://x/api/v1/consensus/votes")
            .header("content-type", "application/json")
            .body(Full::new(Bytes::from(body)))
            .unwrap();
        let reply = sender.send_request(request).await.unwrap();
        assert_eq!(reply.status(), 201);
        assert_eq!(reply.version(), http::Version::HTTP_2);
        let body = reply.into_body().collect().await.unwrap().to_bytes();
        let body: Value = serde_json::from_slice(&body).unwrap();
        assert_eq!(body["vote_id"], format!("vote_1_{n}"));
    }
    drop(sender);
    driver.await.unwrap().unwrap();
}

/// No request fails when the node stops: requests in progress are answered, and clients are told to close connections
/// before they reuse them.
#[tokio::test]
async fn a_stopping_node_answers_requests_in_progress() {
    let mut world = ApiWorld::with_agents(1).await;
    let permits = world.node.gate.available_permits();
    world.node.gate.forget_permits(permits);
    let mut reused = TcpStream::connect(world.address).await.unwrap();
    let livez = b"GET /livez HTTP/1.1\r\nhost: x\r\n\r\n";
    reused.write_all(livez).await.unwrap();
    let mut begun = [0; 15];
    reused.read_exact(&mut begun).await.unwrap();
    let mut idle = TcpStream::connect(world.address).await.unwrap();

    let under_way = {
        let ask = world.post("/proposals").token(ADMIN).json(&document(json!({})));
        tokio::spawn(ask.send())
    };
    while world.node.submitted.load(Ordering::SeqCst) == 0 {
        tokio::task::yield_now().await;
    }
    world.stop.cancel();
    // One more request is answered on a connection that is already open.
    reused.write_all(livez).await.unwrap();
    let answers = closed(&mut reused).await;
    assert_eq!(answers.matches("HTTP/1.1 200 OK").count(), 1, "{answers}");
    assert!(answers.contains("connection: close"), "{answers}");
    closed(&mut idle).await;
    assert!(TcpStream::connect(world.address).await.is_err());

    world.node.gate.add_permits(1);
    let reply = under_way.await.unwrap();
    reply.ok(201);
    assert_eq!(reply.header("connection"), "close");
    tokio::time::timeout(SOON, &mut world.served).await.unwrap().unwrap();
}

#[tokio::test]
async fn a_stopping_node_cuts_requests_after_a_timeout() {
    let mut world = ApiWorld::with_settings(|settings| {
        settings.http.linger = Duration::from_millis(10);
        settings.http.drain_timeout = SHORT;
    })
    .await;
    let permits = world.node.gate.available_permits();
    world.node.gate.forget_permits(permits);
    let mut stream = TcpStream::connect(world.address).await.unwrap();
    let body = document(json!({})).to_string();
    let request = format!(
        "POST /api/v1/consensus/proposals HTTP/1.1\r\nhost: x\r\nauthorization: Bearer {ADMIN}\r\n\
         content-type: application/json\r\ncontent-length: {}\r\n\r\n{body}",
        body.len()
    );
    stream.write_all(request.as_bytes()).await.unwrap();
    while world.node.submitted.load(Ordering::SeqCst) == 0 {
        tokio::task::yield_now().await;
    }
    world.stop.cancel();
    tokio::time::timeout(SOON, &mut world.served).await.unwrap().unwrap();
    assert_eq!(closed(&mut stream).await, "");
}
