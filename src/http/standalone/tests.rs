//! HTTP servers that are not nodes, like the registrar, have the same limits as nodes.

use std::time::Duration;

use axum::Router;
use axum::routing::post;
use tokio::io::{AsyncReadExt as _, AsyncWriteExt as _};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::oneshot;

use super::HttpService;

const SHORT: Duration = Duration::from_secs(2);
/// A timeout that is much longer than all limits in these tests.
const SOON: Duration = Duration::from_secs(10);
const HEAD: &str = "POST / HTTP/1.1\r\nhost: x\r\ncontent-type: application/json\r\n";

#[tokio::test]
async fn standalone_servers_limit_time_and_connections() {
    let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
    let address = listener.local_addr().unwrap();
    let app = Router::new().route("/", post(|body: String| async move { body }));
    let (stop, stopped) = oneshot::channel::<()>();
    let service = HttpService {
        name: "test",
        routes: app,
        uploads: Router::new(),
        listener,
        trusted_proxies: Vec::new(),
        connections_max: 2,
        request_timeout: SHORT,
        stop: Box::pin(async { stopped.await.unwrap() }),
    };
    let served = tokio::spawn(service.serve());
    let begin = async |sent: &str| {
        let mut stream = TcpStream::connect(address).await.unwrap();
        stream.write_all(sent.as_bytes()).await.unwrap();
        stream
    };
    let rest = async |mut stream: TcpStream| {
        let mut read = Vec::new();
        let ended = tokio::time::timeout(SOON, stream.read_to_end(&mut read));
        // The connection may be reset after the answer.
        if let Err(error) = ended.await.unwrap() {
            assert_eq!(error.kind(), std::io::ErrorKind::ConnectionReset);
        }
        String::from_utf8(read).unwrap()
    };
    // One client sends half a head, and another one half a body. Only the second gets an answer.
    let slow_head = begin("POST / HTTP/1.1\r\nhost:").await;
    let slow_body = begin(&format!("{HEAD}content-length: 4\r\n\r\n\"a")).await;
    let refused = rest(begin("GET / HTTP/1.1\r\n\r\n").await).await;
    assert!(refused.starts_with("HTTP/1.1 503 "), "{refused}");
    assert!(refused.contains("too_many_connections"), "{refused}");
    assert!(refused.contains("retry-after: 1\r\n"), "{refused}");
    assert!(refused.contains("connection: close\r\n"), "{refused}");
    let (head, body) = tokio::join!(rest(slow_head), rest(slow_body));
    assert!(!head.contains("200"), "{head}");
    assert!(body.starts_with("HTTP/1.1 408 "), "{body}");
    // A complete request is served, even while the listener is stopping.
    let mut whole = begin(&format!("{HEAD}content-length: 4\r\n\r\n\"ab\"")).await;
    let mut begun = [0; 15];
    whole.read_exact(&mut begun).await.unwrap();
    assert_eq!(&begun, b"HTTP/1.1 200 OK");
    let long = "a".repeat(1 << 17);
    let long = begin(&format!("{HEAD}content-length: {}\r\n\r\n{long}", long.len())).await;
    let too_long = rest(long).await;
    assert!(too_long.starts_with("HTTP/1.1 413 "), "{too_long}");
    stop.send(()).unwrap();
    tokio::time::timeout(SOON, served).await.unwrap().unwrap();
}
