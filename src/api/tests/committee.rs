//! The committee over HTTP: its seats, its checkpoint, and evidence against its validators.

use std::sync::Arc;

use aegis_api::Contradiction;
use aegis_crypto::note::{CheckpointBody, Note};
use aegis_crypto::{Committee, Digest, SeatNo};
use aegis_ledger::{Ordered, Ordinal, acts};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use bytes::Bytes;
use serde_json::{Value, json};

use crate::support::world::*;
use crate::votes::walk;

#[tokio::test]
async fn the_committee_is_shown_with_keys_and_quorum() {
    let world = ApiWorld::with_committee(4, 1).await;
    let shown = world.read("/committee").await;
    for (field, value) in [
        ("epoch", json!(0)),
        ("since", json!(1)),
        ("n", json!(4)),
        ("tolerates", json!(1)),
        ("quorum", json!(3)),
        // This node has no seat.
        ("seat", json!(null)),
        ("view", json!(null)),
        ("primary", json!(null)),
        ("changing_view", json!(null)),
        ("watermarks", json!(null)),
        ("certified_through", json!(null)),
        ("stable_checkpoint", json!(null)),
    ] {
        assert_eq!(shown[field], value, "{field}");
    }
    assert!(shown.get("warning").is_none());
    let member = |n: u32| {
        let kid = secret(VALIDATOR + n).public().kid().to_string();
        json!({
            "seat": n, "name": format!("v{n}"), "public_key": jwk(VALIDATOR + n), "kid": kid,
            "committed": null, "node": null,
        })
    };
    assert_eq!(shown["members"], json!([member(0), member(1), member(2), member(3)]));
}

#[tokio::test]
async fn a_node_with_a_seat_shows_its_progress() {
    let world = ApiWorld::with_committee(4, 1).await;
    let proposal = world.propose().await;
    world.approve(&proposal, 1).await;
    world.certify(1);
    world.seat(0, Some(world.checkpoint(1)));
    let shown = world.read("/committee").await;
    for (field, value) in [
        ("seat", json!(2)),
        ("view", json!(7)),
        ("primary", json!(3)),
        ("changing_view", json!(false)),
        ("watermarks", json!({"low": 0, "high": 128})),
        ("certified_through", json!(4)),
        ("stable_checkpoint", json!(1)),
    ] {
        assert_eq!(shown[field], value, "{field}");
    }
    let members = shown["members"].as_array().unwrap().iter();
    let committed: Vec<_> = members.map(|member| member["committed"].clone()).collect();
    assert_eq!(committed, [5, 4, 5, 0]);
    // The fields about the node's seat are null if the seat belongs to another epoch.
    world.seat(1, None);
    assert_eq!(world.read("/committee").await["view"], json!(null));
}

#[tokio::test]
async fn small_committees_show_a_warning() {
    for (seats, quorum) in [(1, 1), (2, 2), (3, 2)] {
        let world = ApiWorld::with_committee(seats, 0).await;
        let shown = world.read("/committee").await;
        assert_eq!((&shown["tolerates"], &shown["quorum"]), (&json!(0), &json!(quorum)));
        let warning = shown["warning"].as_str().unwrap();
        assert!(warning.contains("needs 4 to tolerate a dishonest validator"), "{warning}");
    }
}

#[tokio::test]
async fn earlier_committees_can_be_read() {
    let world = ApiWorld::with_committee(4, 1).await;
    let added = json!({"add": {"name": "v4", "public_key": jwk(VALIDATOR + 4)}});
    let proposal = world
        .propose_with(json!({
            "type": "configuration_change", "content": {"committee": added}, "open": true,
        }))
        .await;
    world.approve(&proposal, 1).await;
    let before = world.read("/committee").await;
    let detail = world.get("/committee?epoch=1").send().await.problem(404, "unknown_epoch");
    assert!(detail.contains("newest is epoch 0"), "{detail}");
    let certificate = world.certify(1);
    let mut after = world.read("/committee").await;
    assert_eq!((&after["epoch"], &after["since"], &after["n"]), (&json!(1), &json!(2), &json!(5)));
    assert_eq!(after["members"][4]["name"], "v4");
    assert_eq!(after.get("certificate"), None);
    after["certificate"] = json!(certificate);
    assert_eq!(world.read("/committee?epoch=1").await, after);
    assert_eq!(world.read("/committee?epoch=0").await, before);
    for text in ["-1", "x", "1.0", "18446744073709551616", "0&epoch=1"] {
        let path = format!("/committee?epoch={text}");
        world.get(&path).send().await.problem(400, "invalid_query");
    }
    let path = format!("/committee?epoch={}", u64::MAX);
    world.get(&path).send().await.problem(404, "unknown_epoch");
}

#[tokio::test]
async fn the_error_without_a_committee_says_how_to_found_one() {
    let world = ApiWorld::new().await;
    for path in ["/committee", "/committee?epoch=0", "/committee/evidence"] {
        let detail = world.get(path).send().await.problem(404, "no_committee");
        assert!(detail.contains("aegis committee found"), "{detail}");
    }
    let detail = world.get("/checkpoint").send().await.problem(404, "no_checkpoint");
    assert!(detail.contains("no committee"), "{detail}");
    assert_eq!(world.read("/status").await["committee"], json!(null));
}

#[tokio::test]
async fn checkpoints_are_served_unchanged() {
    let world = ApiWorld::with_committee(4, 1).await;
    for (why, seat) in [("no seat", false), ("signed no checkpoint yet", true)] {
        if seat {
            world.seat(0, None);
        }
        for path in ["/checkpoint", "/tlog/checkpoint"] {
            let refused = world.get(path).send().await;
            let detail = refused.problem(404, "no_checkpoint");
            assert!(detail.contains(why), "{detail}");
        }
    }
    let proposal = world.propose().await;
    world.approve(&proposal, 1).await;
    world.certify(1);
    let note = world.checkpoint(1);
    world.seat(0, Some(note.clone()));
    let served = world.get("/checkpoint").send().await;
    assert_eq!(served.status, 200);
    assert_eq!(served.header("content-type"), "text/plain; charset=utf-8");
    assert_eq!(served.body, note);
    let published = world.get("/tlog/checkpoint").send().await;
    assert_eq!(published.header("content-type"), "text/plain; charset=utf-8");
    assert_eq!(published.body, format!("published: {note}"));
    // The checkpoint can be verified with the keys from GET /committee, and proofs match its root.
    let committee = world.node.genesis.committee().unwrap();
    let note = Note::parse(&served.body).unwrap();
    assert_eq!(signers(&note, &world.cluster_id(), committee), 3);
    let body = CheckpointBody::parse(note.text()).unwrap();
    let proof = world.read(&format!("/audit/proof?entry=0&size={}", body.size())).await;
    assert_eq!(proof["root"], body.root().to_string());
}

/// The number of seats that have signed a note.
pub fn signers(note: &Note, cluster: &Digest, committee: &Committee) -> usize {
    let seats = committee.seats().iter();
    let keys: Vec<_> = seats.map(|seat| note_key(cluster, committee, seat)).collect();
    note.verify(&keys).unwrap().len()
}

fn contradiction(n: u8, bytes: usize) -> Contradiction {
    Contradiction {
        seat: SeatNo(n % 4),
        epoch: 0,
        kind: if n == 0 { "checkpoint" } else { "prepare" },
        view: (n > 0).then_some(3),
        sequence: Ordinal(17),
        first: Digest::of([n, 1]),
        second: Digest::of([n, 2]),
        encoded: Bytes::from(vec![n; bytes]),
    }
}

#[tokio::test]
async fn evidence_has_both_signed_messages() {
    let world = ApiWorld::with_committee(4, 1).await;
    let empty = json!({"evidence": [], "next_cursor": null});
    assert_eq!(world.read("/committee/evidence").await, empty);
    *world.node.contradictions.lock().unwrap() = vec![contradiction(0, 40), contradiction(2, 50)];
    let shown = world.read("/committee/evidence").await;
    let mut expected: Vec<Value> = [(0, json!(null), "checkpoint", 40), (2, json!(3), "prepare", 50)]
        .into_iter()
        .map(|(n, view, kind, bytes)| {
            let encoded = vec![n; bytes];
            json!({
                "id": Digest::of(&encoded), "seat": n, "epoch": 0, "kind": kind, "view": view,
                "sequence": 17, "first": Digest::of([n, 1]), "second": Digest::of([n, 2]),
                "encoded": STANDARD.encode(encoded),
            })
        })
        .collect();
    expected.sort_by_key(|piece| piece["id"].as_str().unwrap().to_owned());
    assert_eq!(shown, json!({"evidence": expected, "next_cursor": null}));
}

#[tokio::test]
async fn evidence_is_paged_by_size() {
    let world = ApiWorld::with_committee(4, 1).await;
    let kept = (0..9).map(|n| contradiction(n, 300_000)).collect();
    *world.node.contradictions.lock().unwrap() = kept;
    // A page ends after a megabyte, even below its limit of items.
    let first = world.read("/committee/evidence").await;
    assert!(first["evidence"].as_array().unwrap().len() < 9);
    assert!(first["next_cursor"].is_string());
    let all = walk(&world, "/committee/evidence?limit=2", "evidence", 2).await;
    let ids: Vec<_> = all.iter().map(|piece| piece["id"].as_str().unwrap()).collect();
    assert_eq!(ids.len(), 9);
    assert!(ids.is_sorted());
    let other = world.read("/audit?limit=1").await["next_cursor"].clone();
    let path = format!("/committee/evidence?cursor={}", other.as_str().unwrap_or("x"));
    world.get(&path).send().await.problem(400, "invalid_query");
}

#[tokio::test]
async fn unreadable_evidence_is_an_internal_error() {
    let world = ApiWorld::with_committee(4, 1).await;
    world.node.set_faults(|faults| faults.unreadable = true);
    world.get("/committee/evidence").send().await.problem(500, "internal");
}

#[tokio::test]
async fn status_counts_certified_and_uncertified_decisions() {
    let world = ApiWorld::with_committee(4, 1).await;
    let status = async || world.read("/status").await["committee"].clone();
    let none = json!({
        "epoch": 0, "view": null, "primary": null, "certified": 0, "uncertified": 0,
        "newest_certified": null, "contradicted": false, "certified_from": 1,
        "silent_seats": ["v0", "v1", "v2", "v3"], "seats": 4,
    });
    assert_eq!(status().await, none);
    for ordinal in 1..=3 {
        let proposal = world.propose().await;
        world.approve(&proposal, 1).await;
        if ordinal < 3 {
            world.certify(ordinal);
        }
    }
    world.seat(0, None);
    let some = json!({
        "epoch": 0, "view": 7, "primary": 3, "certified": 2, "uncertified": 1,
        "newest_certified": 2, "contradicted": false, "certified_from": 1,
        "silent_seats": ["v0", "v1", "v2", "v3"], "seats": 4,
    });
    assert_eq!(status().await, some);
}

/// Reads of the committee need a token exactly if other reads do.
#[tokio::test]
async fn committee_reads_need_a_token_like_other_reads() {
    let world = ApiWorld::with_settings(|settings| settings.reads_need_token = true).await;
    for path in [
        "/committee",
        "/committee/evidence",
        "/checkpoint",
        "/tlog/checkpoint",
        "/audit/proof?entry=0",
        "/audit/consistency?from=0",
        "/proposals/prop_1/certificate",
        "/proposals/prop_1/bundle",
    ] {
        world.get(path).send().await.problem(401, "unauthenticated");
        let read = world.get(path).token(ADMIN).send().await;
        assert!([200, 404, 422].contains(&read.status.as_u16()), "{path}: {read:?}");
    }
}

#[tokio::test]
async fn members_who_cannot_read_the_default_space_can_follow_the_committees() {
    let open = ApiWorld::with_committee(4, 1).await;
    let added = json!({"add": {"name": "v4", "public_key": jwk(VALIDATOR + 4)}});
    let change = json!({
        "type": "configuration_change", "content": {"committee": added}, "open": true,
    });
    let proposal = open.propose_with(change).await;
    open.approve(&proposal, 1).await;
    let certificate = open.certify(1);
    let create = acts::CreateSpace { space: "board".parse().unwrap(), public: false };
    let order = open.order("administrator", &Ordered::Act(create.into()));
    let signature = sign_command(ADMINISTRATOR, &order);
    let space = json!({"space": "board", "public": false, "signature": signature});
    open.admin("/spaces", &space).await.done();
    let spaces = open.get("/spaces").token(ADMIN).send().await.ok(200);
    let member = format!("{}.ann", spaces["spaces"][0]["id"].as_str().unwrap());
    open.register_all(vec![open.attested_as(member.parse().unwrap(), 11)]);
    let token = open.token(&member).await;

    let node = Arc::clone(&open.node);
    let closed = ApiWorld::over(node, |settings| settings.reads_need_token = true).await;
    let read = |path: &str| closed.get(path).token(&token).send();
    let hidden = read(&format!("/proposals/{proposal}/certificate")).await;
    hidden.problem(404, "unknown_proposal");
    for path in ["/committee?epoch=1", "/committee?epoch=1&space=board"] {
        assert_eq!(read(path).await.ok(200)["certificate"], certificate);
        let stranger = closed.get(path).send().await;
        stranger.problem(401, "unauthenticated");
    }
    for path in ["/genesis", "/policies", "/parameters", "/audit/proof?entry=0"] {
        read(path).await.ok(200);
    }
}

/// The node's own state is available without a leader.
#[tokio::test]
async fn the_nodes_own_state_needs_no_leader() {
    let world = ApiWorld::with_committee(4, 1).await;
    world.seat(0, Some("a note".to_owned()));
    world.node.set_faults(|faults| {
        faults.read = Some(|| aegis_api::ReadError::NoLeader { retry_after: std::time::Duration::from_secs(1) });
    });
    assert_eq!(world.get("/checkpoint").send().await.status, 200);
    world.read("/committee/evidence").await;
    world.get("/committee").send().await.problem(503, "no_leader");
    world.read("/committee?consistency=stale").await;
}
