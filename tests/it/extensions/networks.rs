//! The clients and the command line in difficult networks: behind a proxy, and with nodes that do not answer.

use std::fs;
use std::net::{Ipv4Addr, SocketAddr};
use std::process::{Command, Output};

use tokio::io::{AsyncBufReadExt as _, AsyncWriteExt as _, BufReader, copy_bidirectional};
use tokio::net::{TcpListener, TcpStream};

use crate::support::cluster::{Cluster, aegis_ok, bin};
use crate::support::files::project;

/// The name in the node's certificate, which only the proxy can resolve.
const NAME: &str = "aegis.test";

/// Starts the proxy of a company, behind which the node has a name. Returns the address of the proxy.
async fn proxy_to(node: SocketAddr) -> String {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
    let address = format!("http://{}", listener.local_addr().unwrap());
    tokio::spawn(async move {
        loop {
            let (client, _) = listener.accept().await.unwrap();
            tokio::spawn(tunnel(client, node));
        }
    });
    address
}

async fn tunnel(client: TcpStream, node: SocketAddr) {
    let mut client = BufReader::new(client);
    let (mut request, mut line) = (String::new(), String::new());
    client.read_line(&mut request).await.unwrap();
    while line != "\r\n" {
        line.clear();
        client.read_line(&mut line).await.unwrap();
    }
    assert!(request.starts_with(&format!("CONNECT {NAME}:8003 ")), "{request}");
    client.write_all(b"HTTP/1.1 200 OK\r\n\r\n").await.unwrap();
    let mut node = TcpStream::connect(node).await.unwrap();
    // Either side may end the connection without closing it properly.
    copy_bidirectional(&mut client, &mut node).await.ok();
}

fn stdout_of(output: Output) -> String {
    let [told, complaints] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
    assert!(output.status.success(), "{told}{complaints}");
    told
}

/// Runs a program in Python and in JavaScript, and returns what each of them printed.
async fn run_both(name: &str, arguments: &[&str], alter: impl Fn(&mut Command)) -> [String; 2] {
    // Only the system's own Python finds the packages of the distribution.
    let programs = [("/usr/bin/python3", format!("{name}.py")), ("node", format!("{name}.mjs"))];
    let commands = programs.map(|(interpreter, program)| {
        let mut command = Command::new(interpreter);
        command.arg(project("tests/clients").join(program)).args(arguments).env("PYTHONDONTWRITEBYTECODE", "1");
        alter(&mut command);
        command
    });
    let ended = tokio::task::spawn_blocking(|| commands.map(|mut command| stdout_of(command.output().unwrap())));
    ended.await.unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_companys_proxy_is_used() {
    aegis_testkit::needs!("node_modules", "python3-cryptography");
    let mut cluster = Cluster::init(1);
    let (data, host) = (cluster.data(), cluster.ip(1).to_string());
    let folder = data.to_str().unwrap();
    aegis_ok(&["init", "--dir", folder, "--renew", "1", "--host", &host, "--host", NAME]);
    for name in ["api.pem", "api-key.pem"] {
        fs::rename(data.join("renewed-1").join(name), cluster.node_dir(1).join(name)).unwrap();
    }
    cluster.start_all();
    cluster.ready().await;
    let (_, status) = cluster.get(1, "/status").await;

    let proxy = proxy_to((cluster.ip(1), 8003).into()).await;
    let authority = data.join("ca.pem").to_str().unwrap().to_owned();
    let through = |command: &mut Command| {
        command.env("HTTPS_PROXY", &proxy).env("NODE_USE_ENV_PROXY", "1").env("NODE_EXTRA_CA_CERTS", &authority);
    };
    let endpoint = format!("https://{NAME}:8003");
    let reached = format!("reached {}\n", status["cluster_id"].as_str().unwrap());
    let read = run_both("network", &[&endpoint, "20", &authority], through).await;
    assert_eq!(read, [reached.clone(), reached]);

    let mut command = Command::new(bin());
    let words = ["--endpoint", &endpoint, "--ca-file", &authority, "status"];
    through(command.args(words));
    let output = tokio::task::spawn_blocking(move || command.output().unwrap());
    assert!(stdout_of(output.await.unwrap()).contains("node-1"));
}

#[tokio::test(flavor = "multi_thread")]
async fn the_timeout_covers_all_nodes_together() {
    aegis_testkit::needs!("node_modules", "python3-cryptography");
    // The kernel accepts connections to these nodes, but nobody answers.
    let mut silent = Vec::new();
    for _ in 0..3 {
        silent.push(TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap());
    }
    let endpoints = silent.iter().map(|node| node.local_addr().unwrap());
    let endpoints: Vec<_> = endpoints.map(|node| format!("http://{node}")).collect();
    let any = project("Cargo.toml");
    let arguments = [&endpoints.join(","), "1", any.to_str().unwrap()];
    for told in run_both("network", &arguments, |_| {}).await {
        let seconds = told.strip_prefix("Unserved after ");
        let seconds = seconds.and_then(|told| told.strip_suffix(" s\n")?.parse().ok());
        // A single node would have been given 15 s.
        assert!(seconds.is_some_and(|seconds: u32| seconds < 10), "{told}");
    }
}

/// Starts a node that gives this answer to every request, and returns its endpoint.
async fn answering(status: u16, problem: &'static str) -> String {
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
    let endpoint = format!("http://{}", listener.local_addr().unwrap());
    let status = reqwest::StatusCode::from_u16(status).unwrap();
    let node = axum::Router::new().fallback(async move |_body: String| (status, problem));
    tokio::spawn(axum::serve(listener, node).into_future());
    endpoint
}

#[tokio::test(flavor = "multi_thread")]
async fn a_write_stays_in_doubt_after_any_answer_that_leaves_it_open() {
    aegis_testkit::needs!("node_modules", "python3-cryptography");
    let undone = answering(503, r#"{"detail": "", "may_take_effect": false}"#).await;
    let open = answering(503, r#"{"detail": "", "may_take_effect": true}"#).await;
    let held_by_release = answering(503, r#"{"detail": "", "reason": "ballot_held"}"#).await;
    let proxy = answering(502, "Bad Gateway").await;
    let refusing = answering(401, r#"{"detail": "", "may_take_effect": false}"#).await;
    let cases = [
        (format!("{undone},{undone}"), "Unserved\n"),
        (format!("{open},{undone}"), "Unanswered\n"),
        (format!("{held_by_release},{undone}"), "Unanswered\n"),
        (format!("{proxy},{undone}"), "Unanswered\n"),
        (format!("{undone},{refusing}"), "Refused\n"),
        (format!("{open},{refusing}"), "Refused?\n"),
    ];
    let (nodes, expected): (Vec<_>, String) = cases.iter().map(|(nodes, error)| (nodes.as_str(), *error)).unzip();
    assert_eq!(run_both("failed_write", &nodes, |_| {}).await, [expected.clone(), expected]);
}
