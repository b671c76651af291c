//! A cluster that `aegis init` has made without options.

use std::collections::BTreeSet;
use std::time::{SystemTime, UNIX_EPOCH};

use aegis_crypto::{Digest, Typ, jws};
use aegis_testkit::secret;
use reqwest::{Method, StatusCode};
use serde_json::{Value, json};
use tokio_tungstenite::tungstenite::Error;

use crate::support::cluster::Cluster;
use crate::support::script;

/// No stranger may see this text, which the cluster has in a title, a name and a reason.
const MARK: &str = "Zanzibar";

/// The operations that a stranger can call. All others answer 401, or take only what somebody has signed.
const OPEN: [&str; 9] = [
    "GET /docs",
    "GET /docs/",
    "GET /docs/{file}",
    "GET /genesis",
    "GET /health",
    "GET /livez",
    "GET /metrics",
    "GET /openapi.json",
    "GET /readyz",
];

/// People need these pages before they are members. All others begin with reading `/status`.
const OPEN_PAGES: [&str; 6] = ["/join", "/keys", "/keys/code", "/mail", "/propose", "/recover"];
const CLOSED_PAGES: [&str; 19] = [
    "/",
    "/cluster",
    "/cluster?seen=0",
    "/decisions",
    "/drafts",
    "/export",
    "/look",
    "/meetings",
    "/members",
    "/members/a1",
    "/minutes",
    "/outcomes",
    "/prop_1",
    "/prop_1/count.csv",
    "/prop_1?seen=",
    "/prop_1/questions",
    "/prop_1/votes",
    "/read/proposals",
    "/search?q=Zanz",
];

async fn with_a_vote() -> Cluster {
    let mut cluster = Cluster::with_defaults();
    cluster.start_all();
    cluster.ready().await;
    cluster.attest(3).await;
    let ballot = cluster.propose(1, MARK).await;
    let (_, cast) = cluster.post(1, "/votes", &ballot.vote(1, "for")).await;
    assert_eq!(cast["status"], "recorded", "{cast}");
    cluster
}

fn example(path: &str) -> String {
    let id = match path.split('/').nth(4) {
        Some("agents") => "a1",
        Some("spaces") => "default",
        Some("votes") => "vote_1_1",
        Some("proposals" | "approvals") => "prop_1",
        Some("erasures") => "erasure_1",
        Some("meetings") => &Digest::ZERO.to_string(),
        _ if path.starts_with("/docs") => "index.css",
        _ => "1",
    };
    let query = match path.trim_start_matches("/api/v1/consensus") {
        "/analysis/tipped" => "?agents=a1",
        "/audit/consistency" => "?from=1",
        "/audit/proof" => "?entry=1",
        "/search" => "?q=Zanz",
        _ => "",
    };
    path.split('/').map(|part| if part.starts_with('{') { id } else { part }).collect::<Vec<_>>().join("/") + query
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn strangers_read_nothing() {
    let cluster = with_a_vote().await;
    cluster.cli_ok(&["space", "create", "square", "--public"]);
    let ask = async |method: Method, path: &str, body: Option<Value>| {
        let request = cluster.http.request(method, cluster.root(1) + path);
        let request = request.header("accept", "application/json, text/event-stream");
        let answer = body.iter().fold(request, |request, body| request.json(body)).send().await.unwrap();
        let (status, text) = (answer.status(), answer.text().await.unwrap());
        assert!(!text.contains(MARK) && !text.contains("Agent 1"), "{path}: {text}");
        (status, text)
    };

    let (_, document) = cluster.get_root(1, "/openapi.json").await;
    let (mut open, mut unclear) = (BTreeSet::new(), Vec::new());
    for (path, methods) in document["paths"].as_object().unwrap() {
        for method in methods.as_object().unwrap().keys() {
            let method: Method = method.to_uppercase().parse().unwrap();
            let body = matches!(method, Method::POST | Method::PUT).then(|| json!({}));
            let (status, text) = ask(method.clone(), &example(path), body).await;
            let operation = format!("{method} {}", path.trim_start_matches("/api/v1/consensus"));
            if status.is_success() {
                open.insert(operation);
            } else if method == Method::GET && status != StatusCode::UNAUTHORIZED {
                unclear.push(format!("{operation}: {text}"));
            }
        }
    }
    assert_eq!(open, BTreeSet::from(OPEN.map(str::to_owned)));
    assert!(unclear.is_empty(), "these reads have not come as far as the check of the caller: {unclear:#?}");
    let ballot =
        ask(Method::POST, "/api/v1/consensus/proposals/prop_1/ballot", Some(json!({"agent": "a1", "vote": "for"})));
    assert_eq!(ballot.await.0, StatusCode::UNAUTHORIZED);
    let public_space = ask(Method::GET, "/api/v1/consensus/proposals?space=square", None).await;
    assert_eq!(public_space.0, StatusCode::UNAUTHORIZED);

    for page in OPEN_PAGES.into_iter().chain(CLOSED_PAGES) {
        let (status, _) = ask(Method::GET, page, None).await;
        assert_eq!(status.is_success(), OPEN_PAGES.contains(&page), "{page}: {status}");
    }
    let query = json!({"query": "{ proposal(id: \"prop_1\") { title } }"});
    assert!(ask(Method::POST, "/graphql", Some(query)).await.1.contains("unauthenticated"));
    let call = json!({"name": "read_proposal", "arguments": {"id": "prop_1"}});
    let call = json!({"jsonrpc": "2.0", "id": 1, "method": "tools/call", "params": call});
    let (_, answer) = ask(Method::POST, "/mcp", Some(call)).await;
    assert!(answer.contains("not public"), "{answer}");
    let socket = tokio_tungstenite::connect_async(format!("ws://{}:8006/consensus?from=0.0", cluster.ip(1))).await;
    assert!(matches!(socket, Err(Error::Http(answer)) if answer.status() == StatusCode::UNAUTHORIZED));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_read_pass_only_reads_and_ends_with_its_key() {
    let cluster = with_a_vote().await;
    let aud = Digest::of(std::fs::read(cluster.data().join("genesis.json")).unwrap());
    let now = SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_secs();
    let sign = |typ, key, changes: Value| {
        let mut claims = json!({"aud": aud, "sub": "a2", "iat": now, "exp": now + 600, "origin": ""});
        claims.as_object_mut().unwrap().extend(changes.as_object().unwrap().clone());
        jws::sign(typ, &secret(key), &claims).unwrap()
    };
    let read = async |path: &str, pass: &str| {
        cluster.http.get(cluster.url(2, path)).bearer_auth(pass).send().await.unwrap().status()
    };
    let pass = sign(Typ::READ_PASS, 2, json!({}));
    assert_eq!(read("/proposals/prop_1", &pass).await, StatusCode::OK);
    for path in ["/tokens", "/cluster/snapshot"] {
        assert_eq!(read(path, &pass).await, StatusCode::UNAUTHORIZED, "{path}");
    }
    let written = cluster.http.post(cluster.url(2, "/proposals")).bearer_auth(&pass).json(&json!({"title": "Mine"}));
    assert_eq!(written.send().await.unwrap().status(), StatusCode::UNAUTHORIZED);

    let (signed, _) = pass.rsplit_once('.').unwrap();
    let other = sign(Typ::READ_PASS, 2, json!({"exp": now + 601}));
    for invalid in [
        sign(Typ::READ_PASS, 3, json!({})),
        sign(Typ::DRAFT_PASS, 2, json!({})),
        sign(Typ::READ_PASS, 2, json!({"aud": Digest::ZERO})),
        sign(Typ::READ_PASS, 2, json!({"iat": now - 60, "exp": now - 1})),
        sign(Typ::READ_PASS, 2, json!({"origin": "https://example.org"})),
        format!("{signed}.{}", other.rsplit_once('.').unwrap().1),
    ] {
        assert_eq!(read("/proposals/prop_1", &invalid).await, StatusCode::UNAUTHORIZED, "{invalid}");
    }
    cluster.cli_ok(&["agent", "remove", "a2"]);
    assert_eq!(read("/proposals/prop_1", &pass).await, StatusCode::UNAUTHORIZED);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn commands_are_safe_by_default() {
    aegis_testkit::needs!("jq");
    let mut cluster = Cluster::with_defaults();
    cluster.start_all();
    cluster.ready().await;
    script::run("tests/it/cluster/defaults.sh", &[&cluster.endpoints(), cluster.data().to_str().unwrap()]);
}
