//! Limits on the rates of reads and writes.

use std::num::NonZeroU32;
use std::sync::atomic::Ordering;

use aegis_api::RateLimits;
use serde_json::json;

use crate::support::client::ServerReply;
use crate::support::world::*;

/// Creates a node with three agents, which trusts the header `X-Forwarded-For`.
async fn limited(set: impl FnOnce(&mut RateLimits)) -> ApiWorld {
    let world = ApiWorld::with_settings(|settings| {
        settings.trusted_proxies = vec!["127.0.0.1/32".parse().unwrap()];
        set(&mut settings.rates);
    });
    let world = world.await;
    world.register(3);
    world
}

#[track_caller]
fn assert_limited(reply: &ServerReply, acts: &str) {
    let detail = reply.problem(429, "busy");
    assert!(detail.contains(&format!("{acts} a minute")), "{detail}");
    assert!((2..=60).contains(&reply.header("retry-after").parse::<u32>().unwrap()));
}

#[tokio::test]
async fn reads_are_limited_for_each_address_but_not_for_health_checks() {
    let world = limited(|rates| rates.reads_per_minute = NonZeroU32::new(1)).await;
    let read = |address| world.get("/proposals").header("x-forwarded-for", address);
    read("192.0.2.1").send().await.ok(200);
    assert_limited(&read("192.0.2.1").send().await, "1 reads");
    assert_limited(&read("192.0.2.1").token("aegis_1_invented").send().await, "1 reads");
    read("192.0.2.2").send().await.ok(200);
    for _ in 0..3 {
        read("192.0.2.1").token(ADMIN).send().await.ok(200);
        world.get("//readyz").send().await.ok(200);
    }
}

#[tokio::test]
async fn a_token_has_one_allowance_for_all_addresses() {
    let world = limited(|rates| rates.writes_per_minute = NonZeroU32::new(1)).await;
    let propose = async |token: &str, address| {
        let request = world.post("/proposals").header("x-forwarded-for", address);
        request.token(token).json(&document(json!({}))).send().await
    };
    let (first, second) = (world.token("a1").await, world.token("a2").await);
    propose(&first, "192.0.2.1").await.ok(201);
    assert_limited(&propose(&first, "192.0.2.2").await, "1 writes");
    propose(&second, "192.0.2.1").await.ok(201);
}

#[tokio::test]
async fn refused_writes_stop_before_the_log() {
    let world = limited(|rates| rates.refusals_per_minute = NonZeroU32::new(2)).await;
    let token = world.token("a1").await;
    let propose = |extra| world.post("/proposals").token(&token).json(&document(extra)).send();
    for _ in 0..3 {
        propose(json!({})).await.ok(201);
    }
    let refused = || propose(json!({"open": true, "electorate": ["nobody"]}));
    for _ in 0..2 {
        assert_ne!(refused().await.status, 429);
    }
    let entries = world.node.submitted.load(Ordering::SeqCst);
    assert_limited(&refused().await, "2 refused writes");
    assert_eq!(world.node.submitted.load(Ordering::SeqCst), entries);
}

#[tokio::test]
async fn each_refused_ballot_of_a_batch_counts() {
    let world = limited(|rates| rates.refusals_per_minute = NonZeroU32::new(2)).await;
    let proposal = world.propose().await;
    let mut votes = vec![ballot(1, &world.vote(1, &proposal, "for").await)];
    for voter in [2, 3] {
        let mut invalid = world.vote(voter, &proposal, "for").await;
        invalid.digest = aegis_crypto::Digest::ZERO;
        votes.push(ballot(voter, &invalid));
    }
    let batch = json!({"votes": votes});
    world.post("/votes/batch").json(&batch).send().await.ok(200);
    assert_limited(&world.post("/votes/batch").json(&batch).send().await, "2 refused writes");
}

#[tokio::test]
async fn a_first_valid_ballot_is_never_limited() {
    let world = limited(|rates| rates.writes_per_minute = NonZeroU32::new(1)).await;
    let proposals = [world.propose().await, world.propose().await];
    let signed = async |n, proposal: usize, choice| ballot(n, &world.vote(n, &proposals[proposal], choice).await);
    let cast = async |ballot| world.post("/votes").json(&ballot).send().await;
    cast(signed(1, 0, "for").await).await.ok(201);
    assert_limited(&cast(signed(1, 0, "against").await).await, "1 writes");
    let mut invalid = world.vote(1, &proposals[1], "for").await;
    invalid.digest = aegis_crypto::Digest::ZERO;
    assert_limited(&cast(ballot(1, &invalid)).await, "1 writes");
    cast(signed(1, 1, "for").await).await.ok(201);

    let batch = async |votes| world.post("/votes/batch").json(&json!({"votes": votes})).send().await;
    batch(vec![signed(2, 0, "for").await]).await.ok(200);
    let mixed = batch(vec![signed(2, 0, "against").await, signed(2, 1, "for").await]).await.ok(200);
    assert_eq!([&mixed["results"][0]["status"], &mixed["results"][1]["status"]], [429, 201]);
    assert_limited(&batch(vec![signed(2, 1, "against").await]).await, "1 writes");
}

#[tokio::test]
async fn nobody_uses_up_the_allowance_of_another_voter() {
    let world = limited(|rates| rates.writes_per_minute = NonZeroU32::new(2)).await;
    let proposal = world.propose().await;
    let public = ballot(1, &world.vote(1, &proposal, "for").await);
    let cast = |address| world.post("/votes").header("x-forwarded-for", address).json(&public).send();
    for _ in 0..2 {
        assert!(cast("192.0.2.66").await.status.is_success());
    }
    assert_limited(&cast("192.0.2.66").await, "2 writes");
    assert!(cast("192.0.2.1").await.status.is_success());
}
