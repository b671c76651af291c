//! Tests the client with mock nodes.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Arc, Mutex};

use serde_json::json;

use super::*;
use crate::certificate::certificate;
use crate::follow::EventFollower;

/// A mock node. It gives one prepared answer to each request, and records the requests.
struct MockNode {
    endpoint: String,
    asked: Arc<Mutex<Vec<String>>>,
}

impl MockNode {
    fn answering(answers: &[&str]) -> Self {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let endpoint = format!("http://{}", listener.local_addr().unwrap());
        let asked = Arc::new(Mutex::new(Vec::new()));
        let (answers, log): (Vec<String>, _) =
            (answers.iter().map(|&answer| answer.to_owned()).collect(), Arc::clone(&asked));
        std::thread::spawn(move || {
            for answer in answers {
                let (stream, _) = listener.accept().unwrap();
                serve(stream, &answer, &log);
            }
        });
        Self { endpoint, asked }
    }

    /// An endpoint without a server.
    fn down() -> String {
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        format!("http://{}", listener.local_addr().unwrap())
    }

    fn asked(&self) -> Vec<String> {
        self.asked.lock().unwrap().clone()
    }
}

/// Reads a request, answers it, and closes the connection.
fn serve(mut stream: TcpStream, answer: &str, log: &Mutex<Vec<String>>) {
    let mut reader = BufReader::new(stream.try_clone().unwrap());
    let (mut head, mut length) = (String::new(), 0);
    loop {
        let mut line = String::new();
        if reader.read_line(&mut line).unwrap() <= 2 {
            break;
        }
        if let Some(value) = line.to_lowercase().strip_prefix("content-length:") {
            length = value.trim().parse().unwrap();
        }
        head.push_str(&line);
    }
    let mut body = vec![0; length];
    reader.read_exact(&mut body).unwrap();
    let request = format!("{head}\n{}", String::from_utf8(body).unwrap());
    log.lock().unwrap().push(request);
    stream.write_all(answer.as_bytes()).unwrap();
}

fn reply(status: &str, headers: &str, body: &str) -> String {
    format!("HTTP/1.1 {status}\r\nconnection: close\r\ncontent-length: {}\r\n{headers}\r\n{body}", body.len())
}

fn client(endpoints: &[&str], timeout: Duration) -> Client {
    let endpoints: Vec<String> = endpoints.iter().map(|&endpoint| endpoint.to_owned()).collect();
    let token = Zeroizing::new("s3cret\n".to_owned());
    // An error means that another test has already installed the provider.
    drop(rustls::crypto::aws_lc_rs::default_provider().install_default());
    Client::new(&endpoints, Some(&token), None, timeout).unwrap()
}

fn ask<T>(work: impl Future<Output = Result<T, ClientError>>) -> Result<T, ClientError> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.unwrap().block_on(work)
}

const LONG: Duration = Duration::from_secs(20);
const BUSY: &str = r#"{"status": 503, "code": "no_leader", "title": "No leader", "detail": "send it again"}"#;

#[test]
fn events_continue_on_the_next_node_when_one_ends_its_stream() {
    let stream = |events| reply("200 OK", "", events);
    let cut_off =
        MockNode::answering(&[&stream("id: 1.0\ndata: first\n\n"), &stream("id: 2.0\ndata: asked again\n\n")]);
    let other = MockNode::answering(&[&stream("id: 2.0\ndata: second\n\n")]);
    let client = client(&[&cut_off.endpoint, &other.endpoint], LONG);
    let mut follower = EventFollower::new(&client, "0.0".parse().unwrap());
    let events = ask(async { Ok([follower.next().await?, follower.next().await?]) });
    assert_eq!(events.unwrap().map(|it| it.text), ["first", "second"]);
    assert!(other.asked()[0].contains("from=1.1"));
}

#[test]
fn the_next_node_serves_if_one_is_down_and_is_asked_first_later() {
    let (down, node) = (MockNode::down(), MockNode::answering(&[&reply("200 OK", "", "1"), &reply("200 OK", "", "2")]));
    let client = client(&[&down, &node.endpoint], LONG);
    for expected in [1, 2] {
        let answer = ask(client.get("/x?y=1")).unwrap();
        assert_eq!(answer.endpoint, node.endpoint);
        assert_eq!(answer.read::<u32>().unwrap(), expected);
    }
    let asked = node.asked();
    assert!(asked[0].starts_with("GET /api/v1/consensus/x?y=1 HTTP/1.1\r\n"), "{asked:?}");
    assert!(asked[0].contains("authorization: Bearer s3cret\r\n"), "{asked:?}");
    assert_eq!(client.rotation().next().unwrap().text, node.endpoint);
}

#[test]
fn a_proxys_path_comes_before_the_path_of_the_api() {
    let node = MockNode::answering(&[&reply("200 OK", "", "1"), &reply("200 OK", "", "ready")]);
    let client = client(&[&format!("{}/aegis/", node.endpoint)], LONG);
    ask(client.get("/x?y=1")).unwrap();
    ask(client.get_root("/readyz")).unwrap();
    let asked = node.asked();
    for (request, path) in asked.iter().zip(["/aegis/api/v1/consensus/x?y=1", "/aegis/readyz"]) {
        assert!(request.starts_with(&format!("GET {path} ")), "{request}");
    }
}

#[test]
fn an_error_names_all_unreachable_nodes() {
    let (one, two) = (MockNode::down(), MockNode::down());
    let error = ask(client(&[&one, &two], LONG).get("/x")).unwrap_err();
    assert!(matches!(error, ClientError::Unreachable { .. }), "{error}");
    let text = error.to_string();
    assert!(text.contains(&one) && text.contains(&two) && text.contains("refused"), "{text}");
}

#[test]
fn an_unanswered_write_may_have_been_received() {
    let (silent, down) = (MockNode::answering(&[""]), MockNode::down());
    for (endpoint, is_in_doubt) in [(&silent.endpoint, true), (&down, false)] {
        let error = ask(client(&[endpoint], LONG).post_same("/x", &json!({}))).unwrap_err();
        let says_so = error.to_string().contains("may have received the request");
        assert_eq!(says_so, is_in_doubt, "{error}");
    }
}

#[test]
fn a_write_stays_in_doubt_after_any_answer_that_leaves_it_open() {
    let answer = |status: &str, members: &str| reply(status, "retry-after: 900\r\n", &format!("{{{members}}}"));
    let unserved = |members| answer("503 Service Unavailable", members);
    for (first, may_take_effect) in [
        (unserved(r#""may_take_effect": false"#), false),
        (unserved(r#""may_take_effect": true"#), true),
        (unserved(r#""reason": "ballot_held""#), true),
        (answer("502 Bad Gateway", ""), true),
        (String::new(), true),
    ] {
        for last in [
            unserved(r#""may_take_effect": false"#),
            answer("507 Insufficient Storage", ""),
            answer("401 Unauthorized", ""),
        ] {
            let nodes = [MockNode::answering(&[&first]), MockNode::answering(&[&last])];
            let client = client(&[&nodes[0].endpoint, &nodes[1].endpoint], LONG);
            let error = ask(client.post_same("/x", &json!({}))).unwrap_err();
            assert_eq!(error.may_take_effect(), may_take_effect, "{first}: {error}");
        }
    }
}

#[test]
fn the_client_waits_as_long_as_a_node_asks() {
    let busy = reply("503 Service Unavailable", "retry-after: 0\r\n", BUSY);
    let node = MockNode::answering(&[&busy, &busy, &reply("201 Created", "", "{}")]);
    ask(client(&[&node.endpoint], LONG).post("/x", &json!({}))).unwrap();
    assert_eq!(node.asked().len(), 3);
}

#[test]
fn a_write_refused_by_a_full_disk_is_repeated_only_for_a_moment() {
    let full = |after: &str| {
        let body = r#"{"status": 507, "code": "low_space"}"#;
        reply("507 Insufficient Storage", &format!("retry-after: {after}\r\n"), body)
    };
    let node = MockNode::answering(&[&full("0"), &reply("201 Created", "", "{}")]);
    ask(client(&[&node.endpoint], LONG).post("/x", &json!({}))).unwrap();
    let node = MockNode::answering(&[&full("9")]);
    let error = ask(client(&[&node.endpoint], LONG).post("/x", &json!({}))).unwrap_err();
    assert!(matches!(error, ClientError::Refused(_)), "{error}");
}

#[test]
fn a_request_fails_after_the_clients_timeout() {
    let busy = reply("503 Service Unavailable", "retry-after: 9\r\n", BUSY);
    let node = MockNode::answering(&[&busy]);
    let error = ask(client(&[&node.endpoint], Duration::from_secs(5)).get("/x")).unwrap_err();
    assert!(matches!(error, ClientError::Unserved { .. }), "{error}");
    assert!(error.to_string().contains("send it again [no_leader]"), "{error}");
}

#[test]
fn a_write_that_may_have_taken_effect_is_not_repeated() {
    let (silent, other) = (MockNode::answering(&[""]), MockNode::answering(&[]));
    let client = client(&[&silent.endpoint, &other.endpoint], LONG);
    let error = ask(client.post("/x", &json!({}))).unwrap_err();
    assert!(matches!(error, ClientError::Unknown { .. }), "{error}");

    let unknown = reply("504 Gateway Timeout", "", r#"{"code": "change_timed_out"}"#);
    let node = MockNode::answering(&[&unknown]);
    let error = ask(self::client(&[&node.endpoint], LONG).post("/x", &json!({}))).unwrap_err();
    assert!(matches!(error, ClientError::Refused(_)), "{error}");
}

#[test]
fn an_idempotent_write_is_repeated_unchanged() {
    let unknown = reply("504 Gateway Timeout", "", r#"{"code": "outcome_unknown"}"#);
    let silent = MockNode::answering(&[""]);
    // The answer of a proxy whose node has gone away.
    let gone = reply("502 Bad Gateway", "", "<html>");
    let node = MockNode::answering(&[&unknown, &gone, &reply("201 Created", "", "{}")]);
    let client = client(&[&silent.endpoint, &node.endpoint], LONG);
    ask(client.only(&node.endpoint, LONG).unwrap().post_once("/agents", &json!({"a": 1}))).unwrap();
    let asked = node.asked();
    assert_eq!(asked.len(), 3);
    assert!(asked.iter().all(|request| *request == asked[0]));
    assert!(asked[0].contains("idempotency-key: ") && asked[0].ends_with(r#"{"a":1}"#), "{asked:?}");

    let (silent, node) = (MockNode::answering(&[""]), MockNode::answering(&[&reply("200 OK", "", "{}")]));
    let client = self::client(&[&silent.endpoint, &node.endpoint], LONG);
    ask(client.post_same("/votes", &json!({}))).unwrap();
    assert_eq!((silent.asked().len(), node.asked().len()), (1, 1));
}

#[test]
fn a_certificate_is_awaited_by_long_polling_or_with_pauses() {
    let open = reply("404 Not Found", "", r#"{"code": "not_certified"}"#);
    let (found, asked) = (reply("200 OK", "", "{}"), Instant::now());
    let lines = |node: &MockNode| -> Vec<String> {
        let asked = node.asked().into_iter();
        let line = |request: String| request.lines().next().unwrap().to_owned();
        asked.map(line).collect()
    };
    let path = "GET /api/v1/consensus/proposals/prop_1/certificate";
    let holds = MockNode::answering(&[&found]);
    let held = client(&[&holds.endpoint], LONG);
    ask(certificate(&held, "prop_1", LONG)).unwrap();
    assert_eq!(lines(&holds), [format!("{path}?wait=10s HTTP/1.1")]);

    let stopping = MockNode::answering(&[&open, &open, &open, &found]);
    ask(certificate(&client(&[&stopping.endpoint], LONG), "prop_1", LONG)).unwrap();
    assert_eq!(lines(&stopping).len(), 4);
    assert!(asked.elapsed() >= Duration::from_millis(25 + 50 + 100));
}

#[test]
fn an_error_contains_the_nodes_own_message() {
    for (status, body, words) in [
        (
            "404 Not Found",
            r#"{"code": "unknown_proposal", "detail": "there is no prop_9"}"#,
            "there is no prop_9 [unknown_proposal]",
        ),
        (
            "409 Conflict",
            r#"{"code": "already_voted", "title": "Already voted", "detail": ""}"#,
            "Already voted [already_voted]",
        ),
        ("401 Unauthorized", r#"{"code": "unauthenticated", "detail": "no token"}"#, "no token [unauthenticated]"),
        ("500 Internal Server Error", "<html>", "Internal Server Error [500]"),
        ("307 Temporary Redirect", "", "Temporary Redirect [307]"),
    ] {
        let node = MockNode::answering(&[&reply(status, "location: http://elsewhere/\r\n", body)]);
        let error = ask(client(&[&node.endpoint], LONG).get("/x")).unwrap_err();
        assert!(matches!(error, ClientError::Refused(_)), "{error}");
        assert_eq!(error.to_string(), words);
    }
}

#[test]
fn an_answer_in_another_format_is_an_error() {
    let node = MockNode::answering(&[&reply("200 OK", "", "[]")]);
    let answer = ask(client(&[&node.endpoint], LONG).get("/x")).unwrap();
    let error = answer.read::<u32>().unwrap_err();
    assert!(error.to_string().starts_with(&node.endpoint), "{error}");
}

#[test]
fn an_interrupted_stream_is_an_error() {
    let whole = "HTTP/1.1 200 OK\r\nconnection: close\r\ncontent-length: 4\r\n\r\nabcd";
    let broken = "HTTP/1.1 200 OK\r\nconnection: close\r\ncontent-length: 9\r\n\r\nabcd";
    let node = MockNode::answering(&[whole, broken]);
    let client = client(&[&node.endpoint], LONG);
    let read = || async {
        let mut stream = client.stream("/x").await?;
        let (mut text, len) = (Vec::new(), stream.content_length());
        while let Some(piece) = stream.next().await? {
            text.extend_from_slice(&piece);
        }
        Ok((text, len))
    };
    assert_eq!(ask(read()).unwrap(), (b"abcd".to_vec(), Some(4)));
    let error = ask(read()).unwrap_err();
    assert!(error.to_string().contains("the answer broke off"), "{error}");
}

#[test]
fn endpoints_are_checked_before_they_are_used() {
    for (text, address) in [
        ("http://a:1/", "http://a:1"),
        (" https://example.org/aegis/ ", "https://example.org/aegis"),
        ("http://a:1/api/v1/consensus", "http://a:1"),
    ] {
        assert_eq!(NodeUrl::parse(text).unwrap().text, address);
    }
    for text in ["a:1", "ftp://a", "http://a?b", "http://u:p@a", "", "http://"] {
        let error = NodeUrl::parse(text).unwrap_err();
        assert!(matches!(error, ClientError::Endpoint { .. }), "{text}: {error}");
    }
}
