//! Streams of events.

use std::time::Duration;

use aegis_ledger::{Change, Table, key};
use futures::{SinkExt as _, StreamExt as _};
use http::{Method, StatusCode};
use serde_json::{Value, json};
use tokio::net::TcpStream;
use tokio_tungstenite::client_async;
use tokio_tungstenite::tungstenite::client::IntoClientRequest as _;
use tokio_tungstenite::tungstenite::protocol::CloseFrame;
use tokio_tungstenite::tungstenite::protocol::frame::coding::CloseCode;
use tokio_tungstenite::tungstenite::{Error, Message};

use crate::support::client::{TestRequest, raw};
use crate::support::events::{SOON, SseReader, TestSubscriber, position_of};
use crate::support::world::*;

fn kinds(events: &[Value]) -> Vec<&str> {
    events.iter().map(|event| event["type"].as_str().unwrap()).collect()
}

/// Events are also available on the API's port. Subscribers there are notified when the node stops.
#[tokio::test]
async fn events_are_available_on_the_api_port() {
    let world = ApiWorld::with_agents(1).await;
    let mut subscriber = TestSubscriber::at(world.address, "", None).await.unwrap();
    let body = document(json!({}));
    world.admin("/proposals", &body).await.ok(201);
    assert_eq!(subscriber.event().await["type"], "proposal_created");
    world.stop.cancel();
    assert_eq!(subscriber.close().await.code, CloseCode::Restart);
}

/// Browsers allow every page to open a WebSocket to this machine, so the server must check the origin.
#[tokio::test]
async fn web_pages_of_other_hosts_cannot_read_events() {
    let world = ApiWorld::new().await;
    for address in [world.address, world.events] {
        for (origin, may) in [
            (None, true),
            (Some("http://aegis:3000"), true),
            (Some("https://AEGIS"), true),
            (Some("https://example.org"), false),
            (Some("http://aegis.example.org"), false),
            (Some("null"), false),
        ] {
            match TestSubscriber::at(address, "", origin).await {
                Ok(_) => assert!(may, "{origin:?}"),
                Err(Error::Http(answer)) => {
                    assert_eq!((may, answer.status()), (false, StatusCode::FORBIDDEN), "{origin:?}");
                }
                Err(other) => panic!("{other}"),
            }
        }
    }
}

#[tokio::test]
async fn events_arrive_in_log_order_with_all_members() {
    let world = ApiWorld::with_agents(2).await;
    let mut subscriber = TestSubscriber::new(&world, "").await;
    let body = document(json!({"metadata": {"ref": 1.50}}));
    let submitted = world.admin("/proposals", &body).await.ok(201);
    world.post("/proposals/prop_1/open").token(ADMIN).send().await.ok(200);
    world.cast(1, "prop_1", "for").await;
    world.cast(2, "prop_1", "for").await;
    let events = subscriber.events(6).await;
    assert_eq!(
        kinds(&events),
        ["proposal_created", "proposal_updated", "vote_cast", "vote_cast", "proposal_updated", "consensus_reached",]
    );
    let places: Vec<_> =
        events.iter().map(|event| (event["index"].as_u64().unwrap(), event["ordinal"].as_u64().unwrap())).collect();
    assert_eq!(places, [(3, 0), (4, 0), (5, 0), (6, 0), (6, 1), (6, 2)]);
    let created = &events[0]["proposal"];
    assert_eq!(created["proposal_id"], "prop_1");
    assert_eq!(created["status"], "draft");
    assert_eq!(created["digest"], submitted["digest"]);
    assert_eq!(created["author"], "administrator");
    assert_eq!(created["title"], body["title"]);
    assert_eq!(created["content"], body["content"]);
    assert_eq!(created["category"], "standard");
    assert!(events.iter().all(|event| event["time"].as_str().unwrap().ends_with('Z')));
    let without = |event: &Value, fields: [&str; 4]| {
        let mut event = event.clone();
        for field in fields {
            event.as_object_mut().unwrap().remove(field).unwrap();
        }
        event
    };
    let common = ["type", "index", "ordinal", "time"];
    let vote = json!({"proposal_id": "prop_1", "vote_id": "vote_1_2", "voter": "a2"});
    assert_eq!(without(&events[3], common), vote);
    let updated = json!({"proposal_id": "prop_1", "status": "approved", "carried_again": false});
    assert_eq!(without(&events[4], common), updated);
    let reached =
        json!({"proposal_id": "prop_1", "outcome": "approved", "certified": false, "carried": true, "winner": null});
    assert_eq!(without(&events[5], common), reached);
}

/// In a cluster with a committee, `consensus_reached` follows the certificate.
#[tokio::test]
async fn consensus_reached_follows_the_certificate() {
    let world = ApiWorld::with_committee(4, 1).await;
    let proposal = world.propose().await;
    let mut subscriber = TestSubscriber::new(&world, "").await;
    world.approve(&proposal, 1).await;
    let closed = subscriber.events(2).await;
    assert_eq!(kinds(&closed), ["vote_cast", "proposal_updated"]);
    world.certify(1);
    world.propose().await;
    let later = subscriber.events(2).await;
    assert_eq!(kinds(&later), ["consensus_reached", "proposal_created"]);
    let reached = json!({
        "type": "consensus_reached", "index": world.node.index() - 1, "ordinal": 0,
        "time": later[0]["time"], "proposal_id": proposal, "outcome": "approved",
        "certified": true, "carried": true, "winner": null,
    });
    assert_eq!(later[0], reached);
}

/// Returns `carried` and `pending`, after checking that the results, the proposal and the lists agree.
async fn state_of(world: &ApiWorld, proposal: &str) -> (bool, bool) {
    let results = world.read(&format!("/proposals/{proposal}/results")).await;
    let carried = results["carried"].as_bool().unwrap();
    assert_eq!(world.read(&format!("/proposals/{proposal}")).await["carried"], carried);
    for asked in [true, false] {
        let list = world.read(&format!("/proposals?carried={asked}")).await;
        let is_listed = list["proposals"].as_array().unwrap().iter().any(|it| it["proposal_id"] == proposal);
        assert_eq!(is_listed, asked == carried);
    }
    (carried, results["pending"].as_bool().unwrap())
}

#[tokio::test]
async fn a_proposal_is_not_carried_before_its_certificate() {
    let world = ApiWorld::with_committee(4, 1).await;
    let proposal = world.propose().await;
    world.approve(&proposal, 1).await;
    assert_eq!(state_of(&world, &proposal).await, (false, true));
    world.certify(1);
    assert_eq!(state_of(&world, &proposal).await, (true, false));
}

#[tokio::test]
async fn an_author_who_votes_alone_carries_nothing() {
    let world = ApiWorld::with_agents(8).await;
    let proposal = world.propose_with(json!({"electorate": ["a1"], "open": true})).await;
    let mut subscriber = TestSubscriber::new(&world, "").await;
    world.cast(1, &proposal, "for").await;
    let reached = &subscriber.events(3).await[2];
    assert_eq!((&reached["outcome"], &reached["carried"]), (&json!("approved"), &json!(false)));
    assert_eq!(state_of(&world, &proposal).await, (false, false));
}

#[tokio::test]
async fn a_proposal_is_not_carried_during_an_appeal_and_again_after_it() {
    let world = ApiWorld::with_agents(3).await;
    let proposal = world.propose().await;
    for n in 1..=3 {
        world.cast(n, &proposal, "for").await;
    }
    assert_eq!(state_of(&world, &proposal).await, (true, false));
    let mut subscriber = TestSubscriber::new(&world, "").await;
    let act = aegis_ledger::acts::Appeal { proposal: proposal.parse().unwrap(), grounds: "unheard".to_owned() };
    let appeal = world.signed(1, act, json!({"grounds": "unheard"}));
    world.post(&format!("/proposals/{proposal}/appeals")).json(&appeal).send().await.ok(200);
    assert_eq!(state_of(&world, &proposal).await, (false, true));
    let dismissal = json!({"revote": false, "reason": "they were heard"});
    world.admin(&format!("/appeals/{proposal}/decision"), &dismissal).await.ok(200);
    assert_eq!(state_of(&world, &proposal).await, (true, false));
    let events = subscriber.events(2).await;
    let updates = Vec::from_iter(events.iter().map(|it| json!([it["status"], it["carried_again"]])));
    assert_eq!(updates, [json!(["appealed", false]), json!(["approved", true])]);
}

/// A world in which two agents have decided three proposals. Each proposal has 5 events, so there are 15.
async fn world_with_three_decisions() -> ApiWorld {
    let world = ApiWorld::with_agents(2).await;
    for _ in 0..3 {
        let proposal = world.propose().await;
        world.cast(1, &proposal, "for").await;
        world.cast(2, &proposal, "against").await;
    }
    world
}

/// A subscriber that continues from any position gets the same events, on every node.
#[tokio::test]
async fn a_subscription_can_resume_at_any_event() {
    let world = world_with_three_decisions().await;
    let all = TestSubscriber::new(&world, "?from=0.0").await.events(15).await;
    for (skipped, event) in all.iter().enumerate() {
        let mut resumed = TestSubscriber::new(&world, &format!("?from={}", position_of(event))).await;
        assert_eq!(resumed.events(15 - skipped).await, all[skipped..]);
    }
    let other = ApiWorld::over(world.node.clone(), |_| ()).await;
    assert_eq!(TestSubscriber::new(&other, "?from=0.0").await.events(15).await, all);

    // Positions between two events and after all events work too.
    let last = &all[14];
    let after = format!("?from={}.{}", last["index"], last["ordinal"].as_u64().unwrap() + 1);
    let mut next = TestSubscriber::new(&world, &after).await;
    let ahead = world.node.index() + 1;
    let mut later = TestSubscriber::new(&world, &format!("?from={ahead}.0")).await;
    let mut live = TestSubscriber::new(&world, "").await;
    for _ in 0..3 {
        world.propose_with(json!({})).await;
    }
    let indices =
        |events: Vec<Value>| -> Vec<u64> { events.iter().map(|event| event["index"].as_u64().unwrap()).collect() };
    assert_eq!(indices(next.events(3).await), [ahead, ahead + 1, ahead + 2]);
    assert_eq!(indices(live.events(3).await), [ahead, ahead + 1, ahead + 2]);
    assert_eq!(indices(later.events(1).await), [ahead]);
}

#[tokio::test]
async fn all_subscribers_get_the_same_events() {
    let world = ApiWorld::with_agents(1).await;
    let mut subscribers = Vec::new();
    for _ in 0..20 {
        subscribers.push(TestSubscriber::new(&world, "").await);
    }
    for n in 0..400 {
        world.node.apply(aegis_ledger::Entry {
            principal: aegis_ledger::Principal::Administrator,
            request: None,
            command: aegis_ledger::Command::Propose {
                document: aegis_crypto::canonicalize(&document(json!({"title": format!("P{n}")})).to_string(), 16)
                    .unwrap(),
                signature: None,
            },
        });
    }
    let first = subscribers[0].events(400).await;
    let titles: Vec<_> = first.iter().map(|event| event["proposal"]["title"].clone()).collect();
    let expected: Vec<_> = (0..400).map(|n| json!(format!("P{n}"))).collect();
    assert_eq!(titles, expected);
    for subscriber in &mut subscribers[1..] {
        assert_eq!(subscriber.events(400).await, first);
    }
}

#[tokio::test]
async fn server_sent_events_are_the_same_and_can_resume() {
    let world = world_with_three_decisions().await;
    let all = TestSubscriber::new(&world, "?from=0.0").await.events(15).await;
    let mut reader = SseReader::new(&world, "?from=0.0", "").await;
    assert_eq!(reader.next("content-type: ").await.unwrap(), "text/event-stream");
    assert_eq!(reader.events(15).await, all);
    for (number, last) in all.iter().enumerate().take(14) {
        let header = format!("last-event-id: {}\r\n", position_of(last));
        let mut resumed = SseReader::new(&world, "?from=0.0", &header).await;
        assert_eq!(resumed.events(14 - number).await, all[number + 1..]);
    }
    let mut of_one = SseReader::new(&world, "?from=0.0&proposal=prop_2", "").await;
    assert_eq!(of_one.events(5).await, all[5..10]);

    world.propose().await;
    assert_eq!(kinds(&reader.events(1).await), ["proposal_created"]);
    world.stop.cancel();
    assert_eq!(reader.next("id: ").await, None);
}

#[tokio::test]
async fn a_client_that_loses_its_connection_before_the_first_event_misses_none() {
    let world = ApiWorld::with_agents(1).await;
    let proposal = world.propose().await;
    for query in [format!("?proposal={proposal}"), String::new()] {
        let mut steady = SseReader::new(&world, &query, "").await;
        assert_eq!(steady.next("event:").await.unwrap(), "position");
        let id = steady.next("id:").await.unwrap();
        let data: Value = steady.next("data:").await.unwrap().parse().unwrap();
        assert_eq!((&data["type"], position_of(&data)), (&json!("position"), id.clone()));
        let proposal = if query.is_empty() { world.propose().await } else { proposal.clone() };
        world.cast(1, &proposal, "for").await;
        let mut resumed = SseReader::new(&world, &query, &format!("last-event-id: {id}\r\n")).await;
        assert_eq!(resumed.events(3).await, steady.events(3).await);
    }
}

#[tokio::test]
async fn invalid_event_requests_are_refused_with_a_reason() {
    let world = ApiWorld::with_agents(1).await;
    let ask = |query| world.get(&format!("/events{query}"));
    let refusal = ask("?from=yesterday").send().await;
    refusal.problem(400, "invalid_query");
    let refusal = ask("").header("last-event-id", "7").send().await;
    refusal.problem(400, "invalid_header");
    for _ in 0..10 {
        world.propose_with(json!({})).await;
    }
    for beyond in [world.node.index() + 2, 99_999_999] {
        world.get(&format!("/events?from={beyond}.0")).send().await.problem(409, "beyond_log");
        ask("").header("last-event-id", &format!("{beyond}.0")).send().await.problem(409, "beyond_log");
        let stream = TcpStream::connect(world.address).await.unwrap();
        let refused = client_async(format!("ws://{}/consensus?from={beyond}.0", world.address), stream).await;
        assert!(matches!(refused, Err(Error::Http(answer)) if answer.status() == 409));
    }
    forget(&world, 5);
    let gone = ask("?from=2.0").send().await;
    let detail = gone.problem(410, "history_gone");
    assert!(detail.contains("the oldest is 8.0"), "{detail}");
}

/// A subscription ends when its token is revoked.
#[tokio::test]
async fn revoking_a_token_ends_its_subscriptions() {
    let world = ApiWorld::with_settings(|settings| {
        settings.reads_need_token = true;
        settings.events.ping_interval = Duration::from_millis(20);
    })
    .await;
    world.register(1);
    let issued = world.admin("/tokens", &json!({"agent_id": "a1"})).await;
    let issued = issued.ok(201);
    let header = format!("authorization: Bearer {}\r\n", issued["token"].as_str().unwrap());
    let mut reader = SseReader::new(&world, "", &header).await;
    assert!(reader.next(":").await.is_some());
    let path = format!("/tokens/{}", issued["token_id"].as_str().unwrap());
    TestRequest::new(world.address, Method::DELETE, &path).token(ADMIN).send().await.done();
    while reader.next(":").await.is_some() {}
}

#[tokio::test]
async fn a_node_without_a_leader_sends_its_events_and_then_ends_the_subscriptions() {
    let world = ApiWorld::with_settings(|settings| {
        settings.events.ping_interval = Duration::from_millis(20);
    })
    .await;
    world.propose_with(json!({})).await;
    let cluster = &world.node.draft_cluster;
    *cluster.leaderless_since_ms.lock().unwrap() = Some(0);
    let mut reader = SseReader::new(&world, "?from=0.0", "").await;
    assert_eq!(kinds(&reader.events(1).await), ["proposal_created"]);
    while reader.next(":").await.is_some() {}
    let close = TestSubscriber::new(&world, "").await.close().await;
    assert_eq!(u16::from(close.code), 1013);
}

/// Deletes the oldest events.
fn forget(world: &ApiWorld, count: u64) {
    let gone = (0..count).map(|number| Change { table: Table::Events, key: key::number(number), value: None });
    let mut state = world.node.state.lock().unwrap();
    state.tables.write(gone.collect());
}

#[tokio::test]
async fn deleted_events_close_the_subscription_with_4410() {
    let world = ApiWorld::with_agents(1).await;
    for _ in 0..10 {
        world.propose_with(json!({})).await;
    }
    forget(&world, 5);
    let close = TestSubscriber::new(&world, "?from=2.0").await.close().await;
    assert_eq!(u16::from(close.code), 4410);
    // The first proposal was entry 3 of the log, so event 5 came from entry 8.
    assert!(close.reason.contains("the oldest is 8.0"), "{}", close.reason);
    let mut live = TestSubscriber::new(&world, "").await;
    world.propose_with(json!({})).await;
    assert_eq!(live.event().await["index"], 13);
}

#[tokio::test]
async fn a_close_frame_is_answered() {
    let world = ApiWorld::new().await;
    let mut subscriber = TestSubscriber::new(&world, "").await;
    let frame = CloseFrame { code: CloseCode::Normal, reason: "done".into() };
    subscriber.0.close(Some(frame.clone())).await.unwrap();
    assert_eq!(subscriber.close().await, frame);
    assert!(subscriber.0.next().await.is_none());
}

#[tokio::test]
async fn a_stopping_server_closes_with_1012() {
    let mut world = ApiWorld::new().await;
    let mut subscriber = TestSubscriber::new(&world, "").await;
    world.stop.cancel();
    let close = subscriber.close().await;
    assert_eq!(u16::from(close.code), 1012);
    assert!(subscriber.0.next().await.is_none());
    tokio::time::timeout(SOON, &mut world.served_events).await.unwrap().unwrap();
    assert!(TcpStream::connect(world.events).await.is_err());
}

#[tokio::test]
async fn a_slow_subscriber_is_closed_with_1013() {
    let world = ApiWorld::with_settings(|settings| {
        settings.events.send_timeout = Duration::from_millis(300);
        settings.events.close_timeout = SOON;
    })
    .await;
    // Other tests close subscribers with the same code, so this thread counts for itself.
    let recorder = metrics_exporter_prometheus::PrometheusBuilder::new().build_recorder();
    let _counting = ::metrics::set_default_local_recorder(&recorder);
    let mut slow = TestSubscriber::new(&world, "").await;
    let mut quick = TestSubscriber::new(&world, "").await;
    let text = "x".repeat(60_000);
    let body = document(json!({"content": {"text": text}})).to_string();
    let canonical = aegis_crypto::canonicalize(&body, 16).unwrap();
    // These events are larger than the buffers on both sides.
    for _ in 0..400 {
        world.node.apply(aegis_ledger::Entry {
            principal: aegis_ledger::Principal::Administrator,
            request: None,
            command: aegis_ledger::Command::Propose { document: canonical.clone(), signature: None },
        });
        quick.event().await;
    }
    // The client only reads again after the server has given up.
    let given_up = async {
        while !recorder.handle().render().contains("subscribers_closed_total{code=\"1013\"}") {
            tokio::task::yield_now().await;
        }
    };
    tokio::time::timeout(SOON, given_up).await.unwrap();
    let close = slow.close().await;
    assert_eq!(u16::from(close.code), 1013);
}

#[tokio::test]
async fn subscribers_that_do_not_answer_pings_are_closed() {
    let world = ApiWorld::with_settings(|settings| {
        settings.events.ping_interval = Duration::from_millis(100);
    })
    .await;
    let mut subscriber = TestSubscriber::new(&world, "").await;
    for _ in 0..5 {
        // The client library answers pings while it reads.
        assert!(matches!(subscriber.message().await, Message::Ping(_)));
    }
    // A raw client that never answers pings.
    let opening = opening("/consensus");
    let answer = tokio::time::timeout(SOON, raw(world.events, opening.as_bytes()));
    let answer = answer.await.unwrap();
    assert!(answer.starts_with("HTTP/1.1 101 "), "{answer}");
    let pings = answer.as_bytes().iter().filter(|byte| **byte == 0).count();
    assert!(pings <= 6, "{answer:?}");
}

fn opening(path: &str) -> String {
    format!(
        "GET {path} HTTP/1.1\r\nhost: x\r\nconnection: keep-alive, Upgrade\r\nupgrade: WebSocket\r\n\
         sec-websocket-version: 13\r\nsec-websocket-key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n"
    )
}

#[tokio::test]
async fn handshakes_follow_rfc_6455() {
    let world = ApiWorld::with_settings(|settings| {
        settings.events.ping_interval = Duration::from_millis(50);
    })
    .await;
    let answer = raw(world.events, opening("/consensus").as_bytes()).await;
    // The expected value is the example in RFC 6455, section 1.3.
    assert!(answer.contains("sec-websocket-accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo="), "{answer}");
    for (ask, status, code) in [
        (opening("/"), "404", "not_found"),
        (opening("/consensus/"), "404", "not_found"),
        (opening("/consensus?from=5"), "400", "invalid_query"),
        (opening("/consensus?from=x.0"), "400", "invalid_query"),
        (opening("/consensus?since=1.0"), "400", "invalid_query"),
        (opening("/consensus").replace("GET", "POST"), "405", "method_not_allowed"),
        (opening("/consensus").replace("version: 13", "version: 8"), "426", "upgrade_required"),
        (opening("/consensus").replace("upgrade: WebSocket\r\n", ""), "426", "upgrade_required"),
        ("GET /consensus HTTP/1.1\r\nhost: x\r\n\r\n".to_owned(), "426", "upgrade_required"),
    ] {
        let answer = raw(world.events, ask.as_bytes()).await;
        assert!(answer.starts_with(&format!("HTTP/1.1 {status} ")), "{ask}: {answer}");
        assert!(answer.contains(&format!("\"code\":\"{code}\"")), "{ask}: {answer}");
    }
}

#[tokio::test]
async fn large_handshakes_are_refused() {
    let world = ApiWorld::new().await;
    let request = format!("GET /consensus?{} HTTP/1.1\r\n\r\n", "x".repeat(20_000));
    let answer = raw(world.events, request.as_bytes()).await;
    assert!(answer.starts_with("HTTP/1.1 431 "), "{answer}");
    TestSubscriber::new(&world, "").await;
}

#[tokio::test]
async fn slow_handshakes_time_out() {
    let world = ApiWorld::with_settings(|settings| {
        settings.events.handshake_timeout = Duration::from_millis(200);
    })
    .await;
    let answer = tokio::time::timeout(SOON, raw(world.events, b"GET /consensus HTTP/1.1\r\n"));
    assert_eq!(answer.await.unwrap(), "");
}

#[tokio::test]
async fn the_number_of_subscribers_is_limited() {
    let world = ApiWorld::with_settings(|settings| settings.events.clients_max = 1).await;
    let first = TestSubscriber::new(&world, "").await;
    match TestSubscriber::try_new(&world, "").await {
        Err(Error::Http(reply)) => {
            assert_eq!(reply.status(), StatusCode::SERVICE_UNAVAILABLE);
            assert_eq!(reply.headers()["aegis-index"], "1");
        }
        Err(other) => panic!("{other:?}"),
        Ok(_) => panic!("admitted"),
    }
    drop(first);
    let admitted = async { while TestSubscriber::try_new(&world, "").await.is_err() {} };
    tokio::time::timeout(SOON, admitted).await.unwrap();
}

#[tokio::test]
async fn large_messages_from_subscribers_are_refused() {
    let world = ApiWorld::new().await;
    let mut subscriber = TestSubscriber::new(&world, "").await;
    subscriber.0.send(Message::text("hello")).await.unwrap();
    world.propose_with(json!({})).await;
    assert_eq!(subscriber.event().await["type"], "proposal_created");
    subscriber.0.send(Message::text("x".repeat(10_000))).await.unwrap();
    let ended = tokio::time::timeout(SOON, async { while subscriber.0.next().await.is_some_and(|m| m.is_ok()) {} });
    ended.await.unwrap();
}

#[tokio::test]
async fn events_need_a_token_if_reads_do() {
    let world = ApiWorld::with_settings(|settings| settings.reads_need_token = true).await;
    world.register(1);
    assert!(matches!(
        TestSubscriber::try_new(&world, "").await,
        Err(Error::Http(reply)) if reply.status() == StatusCode::UNAUTHORIZED
    ));
    let token = world.token("a1").await;
    let mut request = "ws://aegis/consensus".into_client_request().unwrap();
    let bearer = format!("Bearer {token}").parse().unwrap();
    request.headers_mut().insert("authorization", bearer);
    let stream = TcpStream::connect(world.events).await.unwrap();
    let (socket, _) = client_async(request, stream).await.unwrap();
    world.propose_with(json!({})).await;
    assert_eq!(TestSubscriber(socket).event().await["type"], "proposal_created");
}

/// Only members of a private space get its events. Other subscribers get the same events as before.
#[tokio::test]
async fn only_members_get_events_of_a_private_space() {
    let world = ApiWorld::with_agents(2).await;
    let create = json!({"space": "board", "public": false});
    world.admin("/spaces", &create).await.done();
    let agent = json!({"space": "board", "name": "B", "type": "human", "public_key": jwk(11)});
    let agent = world.admin("/agents", &agent).await.ok(201)["agent_id"].clone();
    let token = world.token(agent.as_str().unwrap()).await;
    let mut stranger = TestSubscriber::new(&world, "").await;
    let apart = world.post("/proposals").token(&token);
    apart.json(&document(json!({}))).send().await.ok(201);
    let common = world.propose_with(json!({})).await;
    let next_event = stranger.event().await;
    assert_eq!(next_event["proposal"]["proposal_id"], common);
}

#[tokio::test]
async fn a_removed_member_gets_no_later_event() {
    let world = ApiWorld::with_agents(2).await;
    world.admin("/spaces", &json!({"space": "board", "public": false})).await.done();
    let mut members = Vec::new();
    for key in [11, 12] {
        let agent = json!({"space": "board", "name": "B", "type": "human", "public_key": jwk(key)});
        let id = world.admin("/agents", &agent).await.ok(201)["agent_id"].as_str().unwrap().to_owned();
        members.push((world.token(&id).await, id));
    }
    let (token, removed) = &members[0];
    let mut sse = SseReader::new(&world, "", &format!("authorization: Bearer {token}\r\n")).await;
    let mut request = format!("ws://{}/consensus", world.address).into_client_request().unwrap();
    request.headers_mut().insert("authorization", format!("Bearer {token}").parse().unwrap());
    let (mut socket, _) = client_async(request, TcpStream::connect(world.address).await.unwrap()).await.unwrap();
    assert!(sse.next(":").await.is_some());

    let path = format!("/agents/{removed}");
    TestRequest::new(world.address, Method::DELETE, &path).token(ADMIN).send().await.done();
    world.post("/proposals").token(&members[1].0).json(&document(json!({}))).send().await.ok(201);
    assert_eq!(sse.next("data: ").await, None);
    let message = socket.next().await.unwrap().unwrap();
    assert!(matches!(&message, Message::Close(Some(frame)) if frame.code == CloseCode::Policy), "{message}");
}
