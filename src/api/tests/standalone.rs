//! HTTP servers that are not nodes, like the registrar, have the same limits as nodes.

use std::time::Duration;

use aegis_api::{HttpLimits, serve_standalone};
use axum::Router;
use axum::routing::post;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::oneshot;

use crate::client::{raw, read_all};

const SHORT: Duration = Duration::from_secs(2);
/// A timeout that is much longer than all limits in these tests.
const SOON: Duration = Duration::from_secs(10);
const HEAD: &str = "POST / HTTP/1.1\r\nhost: x\r\ncontent-type: application/json\r\n";

#[tokio::test]
async fn standalone_servers_limit_time_and_connections() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let app = Router::new().route("/", post(|body: String| async move { body }));
    let limits = HttpLimits {
        connections_max: 2,
        header_timeout: SHORT,
        body_timeout: SHORT,
        ..HttpLimits::default()
    };
    let (stop, stopped) = oneshot::channel::<()>();
    let served = tokio::spawn(serve_standalone(
        "test",
        app,
        axum::Router::new(),
        limits,
        Vec::new(),
        listener,
        async {
            stopped.await.unwrap();
        },
    ));
    let begin = async |sent: &str| {
        let mut stream = TcpStream::connect(address).await.unwrap();
        stream.write_all(sent.as_bytes()).await.unwrap();
        stream
    };
    let rest = async |mut stream: TcpStream| {
        let read = tokio::time::timeout(SOON, read_all(&mut stream));
        read.await.unwrap()
    };
    // One client sends half a head, and another one half a body. Only the second gets an answer.
    let slow_head = begin("POST / HTTP/1.1\r\nhost:").await;
    let slow_body = begin(&format!("{HEAD}content-length: 4\r\n\r\n\"a")).await;
    let refused = raw(address, b"GET / HTTP/1.1\r\n\r\n").await;
    assert!(refused.starts_with("HTTP/1.1 503 "), "{refused}");
    assert!(refused.contains("too_many_connections"), "{refused}");
    assert!(!refused.contains("aegis-index"), "{refused}");
    let (head, body) = tokio::join!(rest(slow_head), rest(slow_body));
    assert!(!head.contains("200"), "{head}");
    assert!(body.starts_with("HTTP/1.1 408 "), "{body}");
    // A complete request is served, even while the listener is stopping.
    let mut whole = begin(&format!("{HEAD}content-length: 4\r\n\r\n\"ab\"")).await;
    let mut begun = [0; 15];
    whole.read_exact(&mut begun).await.unwrap();
    assert_eq!(&begun, b"HTTP/1.1 200 OK");
    let long = "a".repeat(1 << 17);
    let long = begin(&format!(
        "{HEAD}content-length: {}\r\n\r\n{long}",
        long.len()
    ))
    .await;
    let too_long = rest(long).await;
    assert!(too_long.starts_with("HTTP/1.1 413 "), "{too_long}");
    stop.send(()).unwrap();
    tokio::time::timeout(SOON, served).await.unwrap().unwrap();
}
