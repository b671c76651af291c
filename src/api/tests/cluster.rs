//! The node and the cluster: status, health, membership, and failures of either.

use std::time::Duration;

use aegis_api::*;
use aegis_crypto::Digest;
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use crate::support::node::{SNAPSHOT, member};
use crate::support::world::*;

/// Creates an error for a test.
type MakeError<E> = fn() -> E;

#[tokio::test]
async fn status_describes_the_node_and_the_cluster() {
    let world = ApiWorld::with_agents(1).await;
    world.propose().await;
    world.propose_with(json!({})).await;
    let status = world.read("/status").await;
    for (field, value) in [
        ("cluster_id", json!(world.cluster_id().to_string())),
        ("cluster_name", json!("test")),
        ("incarnation", json!(0)),
        ("node_id", json!(1)),
        ("node_name", json!("n1")),
        ("role", json!("leader")),
        ("leader", json!(1)),
        ("term", json!(3)),
        ("applied_index", json!(world.node.index())),
        ("version", json!("0.0.0")),
        ("alarms", json!([{"code": "low_space", "detail": "an alarm", "remedy": null, "since": null}])),
    ] {
        assert_eq!(status[field], value, "{field}");
    }
    assert_eq!(status["proposals"]["voting"], 1);
    assert_eq!(status["proposals"]["draft"], 1);
    assert_eq!(status["proposals"]["approved"], 0);
    assert_eq!(
        status["members"],
        json!([{
            "id": 1, "name": "n1", "role": "voter", "peer_address": "127.0.0.1:8004",
            "api_address": "127.0.0.1:8003", "witness": false, "state": "leading", "lag": 0, "last_contact_ms": null,
            "standby": false, "zone": null, "silent_since": null, "last_absence": null,
        }])
    );
    let genesis = world.get("/genesis").send().await;
    assert_eq!(Digest::of(&genesis.body), world.cluster_id());
}

#[tokio::test]
async fn health_fails_if_one_check_fails() {
    let world = ApiWorld::new().await;
    let healthy = world.read("//health").await;
    assert_eq!(healthy["status"], "ok");
    let names: Vec<_> = healthy["parts"].as_array().unwrap().iter().map(|part| &part["name"]).collect();
    assert_eq!(names, ["process", "leader"]);
    assert_eq!(healthy["alarms"][0]["code"], "low_space");
    world.node.set_faults(|faults| faults.unready = true);
    for path in ["//health", "//readyz"] {
        let reply = world.get(path).send().await.ok(503);
        assert_eq!(reply["status"], "failing");
    }
    assert_eq!(world.read("//livez").await["parts"][0]["ok"], true);
}

#[tokio::test]
async fn documentation_is_served() {
    let world = ApiWorld::new().await;
    let document = world.read("//openapi.json").await;
    assert!(document["openapi"].as_str().unwrap().starts_with("3."));
    assert!(document["paths"]["/api/v1/consensus/votes"]["post"].is_object());
    let docs = world.get("//docs").send().await;
    assert_eq!((docs.status.as_u16(), docs.header("location")), (308, "/docs/"));
    let index = world.get("//docs/").send().await;
    assert_eq!(index.header("content-type"), "text/html");
    // The page that sends reads can load no script, and the library's scripts run in a sandbox.
    let policy = index.header("content-security-policy");
    assert!(policy.contains("script-src 'unsafe-inline';") && policy.contains("connect-src 'self';"), "{policy}");
    assert!(String::from_utf8_lossy(&index.body).contains(r#"src="./frame.html""#));
    let frame = world.get("//docs/frame.html").send().await;
    let policy = frame.header("content-security-policy");
    assert!(policy.starts_with("sandbox ") && !policy.contains("allow-same-origin"), "{policy}");
    // Any site can have a sandbox, so the API does not answer one.
    let from_sandbox = world.get("/status").header("origin", "null").send().await;
    assert!(!from_sandbox.headers.contains_key("access-control-allow-origin"));
    let page = String::from_utf8(frame.body.to_vec()).unwrap();
    // The node also serves all files to which the page refers.
    let files: Vec<_> = page
        .split(['"', '\''])
        .filter_map(|text| text.strip_prefix("./"))
        .filter(|file| file.ends_with(".js") || file.ends_with(".css"))
        .collect();
    assert!(files.len() >= 3, "{files:?}");
    for file in files {
        assert_eq!(world.get(&format!("//docs/{file}")).send().await.status, 200, "{file}");
    }
    let script = world.get("//docs/swagger-initializer.js").send().await;
    assert!(String::from_utf8_lossy(&script.body).contains("/docs/grouped.json"));
    let metrics = world.get("//metrics").send().await;
    assert_eq!(metrics.status, 200);
    assert!(metrics.header("content-type").starts_with("text/plain; version=0.0.4"));
}

#[tokio::test]
async fn every_answer_has_the_log_index_it_reflects() {
    let world = ApiWorld::with_agents(2).await;
    let proposal = world.propose().await;
    world.node.fall_behind();
    let before = world.node.index();
    world.cast(1, &proposal, "for").await;
    assert_eq!(world.get(&format!("/proposals/{proposal}")).send().await.index(), before + 1);
    let stale = world.get(&format!("/proposals/{proposal}?consistency=stale")).send().await;
    assert_eq!(stale.index(), before);
    assert_eq!(stale.ok(200)["votes"]["total"], 0);
    for path in ["//livez", "//metrics", "//openapi.json", "/nothing", "/votes"] {
        assert_eq!(world.get(path).send().await.index(), before + 1, "{path}");
    }
    let named = world.get("//livez").header("x-request-id", "mine-1").send().await;
    assert_eq!(named.header("x-request-id"), "mine-1");
    let (one, other) = (world.get("//livez").send().await, world.get("//livez").send().await);
    assert_ne!(one.header("x-request-id"), other.header("x-request-id"));
    let long = world.get("//livez").header("x-request-id", &"x".repeat(65)).send().await;
    assert_ne!(long.header("x-request-id"), "x".repeat(65));
}

#[tokio::test]
async fn failed_writes_have_a_code_and_retry_after() {
    let world = ApiWorld::with_agents(1).await;
    let proposal = world.propose().await;
    let vote = ballot(1, &world.vote(1, &proposal, "for").await);
    let faults: [(MakeError<SubmitError>, u16, &str, Option<&str>); 5] = [
        (|| SubmitError::Busy { retry_after: Duration::from_millis(1_500) }, 429, "busy", Some("2")),
        (|| SubmitError::NoLeader { retry_after: Duration::from_millis(300) }, 503, "no_leader", Some("1")),
        (|| SubmitError::Unknown, 504, "outcome_unknown", None),
        (|| SubmitError::LowSpace { free_bytes: 1, floor_bytes: 2 }, 507, "low_space", Some("1")),
        (|| SubmitError::Stopping, 503, "stopping", Some("1")),
    ];
    for (fault, status, code, retry_after) in faults {
        world.node.set_faults(|faults| faults.submit = Some(fault));
        for (path, body) in [
            ("/votes", vote.clone()),
            ("/votes/batch", json!({"votes": [vote.clone()]})),
            ("/proposals", document(json!({}))),
        ] {
            let reply = world.admin(path, &body).await;
            reply.problem(status, code);
            let found = reply.headers.get("retry-after").map(|value| value.to_str().unwrap());
            assert_eq!(found, retry_after, "{code}");
        }
        world.node.set_faults(|faults| faults.submit = None);
    }
    // Validators keep the ballot, and submit it to the next leader.
    let held = || SubmitError::Held(Box::new(SubmitError::Stopping));
    world.node.set_faults(|faults| faults.submit = Some(held));
    let refused = world.post("/votes").json(&vote).send().await;
    let detail = refused.problem(504, "outcome_unknown");
    assert!(detail.contains("may still count"), "{detail}");
    world.node.set_faults(|faults| faults.submit = None);
    world.post("/votes").json(&vote).send().await.ok(201);
}

#[tokio::test]
async fn stale_reads_work_when_linearizable_reads_fail() {
    let world = ApiWorld::with_agents(1).await;
    let proposal = world.propose().await;
    let mut claims = world.vote(1, &proposal, "for").await;
    let vote = ballot(1, &claims);
    claims.sub = "nobody".to_owned();
    let unknown = ballot(9, &claims);
    let faults: [(MakeError<ReadError>, u16, &str, Option<&str>); 5] = [
        (|| ReadError::Busy { retry_after: Duration::from_millis(1_500) }, 429, "busy", Some("2")),
        (|| ReadError::NoLeader { retry_after: Duration::from_secs(1) }, 503, "no_leader", Some("1")),
        (|| ReadError::Behind { entries: 17, retry_after: Duration::from_secs(1) }, 503, "node_behind", Some("1")),
        (|| ReadError::Stopping, 503, "stopping", Some("1")),
        (|| ReadError::Failed { reason: "a bad sector".to_owned() }, 500, "internal", None),
    ];
    for (fault, status, code, retry_after) in faults {
        world.node.set_faults(|faults| faults.read = Some(fault));
        let counts = "/status?consistency=linearizable";
        for path in ["/proposals", counts, "/audit/verify", "/agents/a1"] {
            let reply = world.get(path).send().await;
            let detail = reply.problem(status, code);
            assert!(!detail.contains("sector"), "{detail}");
            let found = reply.headers.get("retry-after");
            assert_eq!(found.map(|value| value.to_str().unwrap()), retry_after);
        }
        // A write that needs a read first fails in the same way.
        let reply = world.post("/votes").json(&unknown).send().await;
        reply.problem(status, code);
    }
    // The node's own status is available without a leader.
    world.get("/status").send().await.ok(200);
    for path in ["/proposals", "/status", "/audit/verify", "/agents/a1", "/decisions"] {
        world.get(&format!("{path}?consistency=stale")).send().await.ok(200);
    }
    // A vote by an agent with a cached key needs no read.
    let reply = world.post("/votes").json(&vote).send().await;
    reply.ok(201);
}

#[tokio::test]
async fn unreadable_records_are_an_internal_error() {
    let world = ApiWorld::with_agents(1).await;
    let damage = |record: &mut Vec<u8>| record.truncate(3);
    world.node.state.lock().unwrap().tables.alter(aegis_ledger::Table::Agents, b"a1", damage);
    world.get("/agents/a1").send().await.problem(500, "internal");
    world.get("/agents").send().await.problem(500, "internal");
}

#[tokio::test]
async fn leadership_can_be_transferred() {
    let world = ApiWorld::new().await;
    let leads = world.admin("/cluster/transfer-leader", &json!({"to": 2})).await.ok(200);
    assert_eq!(leads, json!({"leader": 2, "term": 4}));
    world.admin("/cluster/transfer-leader", &json!({"to": 3, "timeout_ms": 500})).await.ok(200);
    assert_eq!(*world.node.orders.lock().unwrap(), ["transfer 2 10000", "transfer 3 500"]);
    for timeout_ms in [0, 25_001] {
        let body = json!({"to": 2, "timeout_ms": timeout_ms});
        world.admin("/cluster/transfer-leader", &body).await.problem(422, "invalid_field");
    }
}

#[tokio::test]
async fn failed_cluster_changes_have_their_codes() {
    let world = ApiWorld::new().await;
    let faults: [(MakeError<ChangeError>, u16, &str); 12] = [
        (|| ChangeError::UnknownMember { node: NodeNumber(2) }, 404, "unknown_member"),
        (|| ChangeError::AlreadyMember { node: NodeNumber(2) }, 409, "already_member"),
        (
            || ChangeError::WrongRole { node: NodeNumber(2), role: MemberRole::Learner, expected: MemberRole::Voter },
            409,
            "wrong_role",
        ),
        (|| ChangeError::LastVoter { node: NodeNumber(2) }, 409, "last_voter"),
        (|| ChangeError::Lagging { node: NodeNumber(2), lag: 9, max: 3 }, 409, "lagging"),
        (|| ChangeError::Unreachable { node: NodeNumber(2) }, 409, "unreachable"),
        (|| ChangeError::InProgress, 409, "change_in_progress"),
        (|| ChangeError::Invalid { reason: "no port".to_owned() }, 422, "invalid_member"),
        (|| ChangeError::NoLeader { retry_after: Duration::ZERO }, 503, "no_leader"),
        (|| ChangeError::TimedOut { deadline: Duration::from_secs(1) }, 504, "change_timed_out"),
        (|| ChangeError::Stopping, 503, "stopping"),
        (|| ChangeError::Failed { reason: "core".to_owned() }, 500, "internal"),
    ];
    for (fault, status, code) in faults {
        world.node.set_faults(|faults| faults.change = Some(fault));
        let reply = world.admin("/cluster/transfer-leader", &json!({"to": 2})).await;
        reply.problem(status, code);
        world.admin("/cluster/learners", &learner(4)).await.problem(status, code);
    }
}

fn learner(id: u64) -> Value {
    json!({
        "id": id, "name": "n4", "peer_address": "10.0.0.4:8004", "api_address": "10.0.0.4:8003",
    })
}

#[tokio::test]
async fn a_member_cannot_get_the_name_or_an_address_of_another() {
    let world = ApiWorld::new().await;
    let mut members = [1, 2, 3].map(|id| member(id, MemberRole::Voter));
    members[2].state = MemberState::Silent.into();
    *world.node.members.lock().unwrap() = members.to_vec();
    let add = async |field: &str, value: &str| {
        let mut learner = learner(4);
        learner[field] = json!(value);
        world.admin("/cluster/learners", &learner).await
    };
    for (field, value) in [
        ("name", "n2"),
        ("peer_address", "127.0.0.1:8014"),
        ("peer_address", "127.0.0.1:8013"),
        ("api_address", "127.0.0.1:8013"),
    ] {
        let detail = add(field, value).await.problem(422, "invalid_member").to_owned();
        assert!(detail.starts_with("node 2 has") && detail.contains(value), "{detail}");
    }
    let of_node_2 = json!({"peer_address": "127.0.0.1:8014", "api_address": "127.0.0.1:8013"});
    let moved = world.admin("/cluster/members/1/address", &of_node_2).await;
    moved.problem(422, "invalid_member");
    let stayed = world.admin("/cluster/members/2/address", &of_node_2).await;
    assert_eq!(stayed.status, 204);

    // A new node may run on the machine of a lost one, but under a name of its own.
    add("name", "n3").await.problem(422, "invalid_member");
    add("peer_address", "127.0.0.1:8024").await.ok(201);
    for member in world.node.members.lock().unwrap().iter_mut() {
        member.api_address = "balancer:443".to_owned();
    }
    add("api_address", "balancer:443").await.ok(201);
}

#[tokio::test]
async fn membership_changes_that_risk_the_quorum_need_force() {
    let world = ApiWorld::new().await;
    let voters = |count| (1..=count).map(|id| member(id, MemberRole::Voter)).collect();
    *world.node.members.lock().unwrap() = voters(3);
    let added = world.admin("/cluster/learners", &learner(4)).await.ok(201);
    assert_eq!(added, json!({"id": 4, "role": "learner"}));
    world.node.members.lock().unwrap().push(member(4, MemberRole::Learner));
    let promoted = world.admin("/cluster/members", &json!({"id": 4})).await.ok(200);
    assert_eq!(promoted, json!({"id": 4, "role": "voter"}));
    let witness = world.admin("/cluster/members", &json!({"id": 9})).await;
    witness.problem(409, "quorum_risk");
    let addresses = json!({"peer_address": "10.0.0.9:8004", "api_address": "10.0.0.9:8003"});
    let moved = world.admin("/cluster/members/4/address", &addresses).await;
    assert_eq!(moved.status, 204);
    *world.node.members.lock().unwrap() = voters(4);
    assert_eq!(world.delete("/cluster/members/4").token(ADMIN).send().await.status, 204);
    *world.node.members.lock().unwrap() = voters(3);

    let remove = |query: &str| {
        let path = format!("/cluster/members/3{query}");
        world.delete(&path).token(ADMIN).send()
    };
    let detail = remove("").await.problem(409, "quorum_risk");
    assert!(detail.contains("force the change"), "{detail}");
    remove("?force=false").await.problem(409, "quorum_risk");
    remove("?force=yes").await.problem(400, "invalid_query");
    assert_eq!(remove("?force=true").await.status, 204);
    world.node.members.lock().unwrap()[1].state = MemberState::Silent.into();
    remove("").await.problem(409, "quorum_lost");
    remove("?force=true").await.problem(409, "quorum_lost");
    assert_eq!(
        *world.node.orders.lock().unwrap(),
        [
            "learner 4 n4 10.0.0.4:8004 10.0.0.4:8003",
            "promote 4",
            "relocate 4 10.0.0.9:8004 10.0.0.9:8003",
            "remove 4",
            "remove 3"
        ]
    );
    for id in ["x", "-1", "99999999999999999999"] {
        let reply = world.delete(&format!("/cluster/members/{id}")).token(ADMIN).send().await;
        reply.problem(404, "unknown_member");
    }
}

#[tokio::test]
async fn writing_a_snapshot_may_take_longer_than_every_timeout() {
    let world = ApiWorld::with_agents(1).await;
    let day = Duration::from_secs(86_400);
    world.node.set_faults(|faults| faults.snapshot_delay = day);
    tokio::time::pause();
    for path in ["/cluster/snapshot", "/cluster/snapshot/stream"] {
        let reply = world.get(path).token(ADMIN).send().await;
        assert_eq!(reply.body, SNAPSHOT, "{path}");
        assert_eq!(reply.index(), world.node.index(), "{path}");
    }
}

#[tokio::test]
async fn a_snapshot_is_streamed_with_its_digest() {
    let world = ApiWorld::with_agents(1).await;
    let reply = world.get("/cluster/snapshot").token(ADMIN).send().await;
    assert_eq!(reply.body, SNAPSHOT);
    assert_eq!(reply.header("content-length"), SNAPSHOT.len().to_string());
    let digest = STANDARD.encode(Digest::of(SNAPSHOT).as_bytes());
    assert_eq!(reply.header("repr-digest"), format!("sha-256=:{digest}:"));
    assert_eq!(reply.index(), world.node.index());
    let faults: [(MakeError<SnapshotError>, u16, &str); 3] = [
        (|| SnapshotError::Busy { retry_after: Duration::from_secs(1) }, 429, "busy"),
        (|| SnapshotError::Stopping, 503, "stopping"),
        (|| SnapshotError::Failed { reason: "disk".to_owned() }, 500, "internal"),
    ];
    for (fault, status, code) in faults {
        world.node.set_faults(|faults| faults.snapshot = Some(fault));
        world.get("/cluster/snapshot").token(ADMIN).send().await.problem(status, code);
    }
}
