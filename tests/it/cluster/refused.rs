//! Requests that cannot be accepted now: the refusal tells the client what to do, and they are accepted later.

use reqwest::{Method, StatusCode};
use rustix::process::Signal;
use serde_json::Value;

use crate::support::cluster::{Cluster, HttpAnswer, PATIENCE, aegis_ok, client, eventually, metric};
use crate::support::four::Four;

/// Casts the same bytes again and again, until the ballot is counted.
async fn taken(cluster: &Cluster, node: u64, vote: &Value) {
    eventually("the ballot is accepted", async || {
        let (status, _) = cluster.post(node, "/votes", vote).await;
        status.is_success().then_some(())
    })
    .await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn without_a_quorum_clients_are_told_when_to_retry() {
    let mut cluster = Cluster::init(3);
    cluster.start_all_with(|command| {
        command.env("AEGIS__RAFT__SUBMIT_DEADLINE_MS", "1000").env("AEGIS__RAFT__READ_DEADLINE_MS", "1000");
    });
    cluster.ready().await;
    cluster.register(1, 3).await;
    let ballot = cluster.propose(1, "Without a quorum").await;
    let leader = cluster.leader().await;
    let (gone, survivor) = (leader % 3 + 1, (leader + 1) % 3 + 1);
    cluster.kill(leader);
    cluster.kill(gone);
    cluster.metric_is(survivor, "aegis_has_leader", 0.0).await;

    let vote = ballot.vote(1, "for");
    let write = HttpAnswer::to(cluster.request(Method::POST, survivor, "/votes").json(&vote)).await;
    write.assert_retry(StatusCode::SERVICE_UNAVAILABLE, "no_leader");
    let results = format!("/proposals/{}/results", ballot.proposal);
    let read = HttpAnswer::to(cluster.request(Method::GET, survivor, &results)).await;
    read.assert_retry(StatusCode::SERVICE_UNAVAILABLE, "no_leader");
    let stale = format!("{results}?consistency=stale");
    let stale = HttpAnswer::to(cluster.request(Method::GET, survivor, &stale)).await;
    assert_eq!(stale.status, StatusCode::OK, "{}", stale.body);
    assert_eq!(stale.body["results"]["total_votes"], 0);
    let (ready, _) = cluster.get_root(survivor, "/readyz").await;
    assert_eq!(ready, StatusCode::SERVICE_UNAVAILABLE);
    let (live, _) = cluster.get_root(survivor, "/livez").await;
    assert_eq!(live, StatusCode::OK);

    cluster.start_node(gone);
    cluster.node_ready(survivor).await;
    let (status, body) = cluster.post(survivor, "/votes", &vote).await;
    assert_eq!(status, StatusCode::CREATED, "the ballot was not accepted: {body}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_ballot_waits_while_the_queue_is_full() {
    let mut cluster = Cluster::init(3);
    cluster.start_all_with(|command| {
        command.env("AEGIS__RAFT__PROPOSALS_MAX", "1").env("AEGIS__RAFT__SUBMIT_DEADLINE_MS", "15000");
    });
    cluster.ready().await;
    let leader = cluster.leader().await;
    cluster.register(leader, 3).await;
    let ballot = cluster.propose(leader, "In a queue").await;
    cluster.metric_is(leader, "aegis_proposals_pending", 0.0).await;
    let (held, waiting) = (ballot.vote(1, "for"), ballot.vote(2, "for"));
    // Nobody confirms the first ballot, so it fills the queue until somebody does.
    let followers: Vec<_> = cluster.ids().into_iter().filter(|id| *id != leader).collect();
    for follower in &followers {
        cluster.signal(*follower, Signal::STOP);
    }
    let first = tokio::spawn(cluster.request(Method::POST, leader, "/votes").json(&held).send());
    cluster.metric_is(leader, "aegis_proposals_pending", 1.0).await;
    let second = tokio::spawn(cluster.request(Method::POST, leader, "/votes").json(&waiting).send());
    eventually("both ballots are there", async || {
        (cluster.metric(leader, "aegis_http_requests_in_flight").await? >= 3.0).then_some(())
    })
    .await;
    assert_eq!(cluster.metric(leader, "aegis_proposals_pending").await, Some(1.0));

    for follower in &followers {
        cluster.signal(*follower, Signal::CONT);
    }
    // Either the ballot was held until now and is counted, or its outcome is unknown. In the second case, sending the
    // same bytes again shows whether it counts.
    let first = first.await.unwrap().unwrap().status();
    assert!([StatusCode::CREATED, StatusCode::GATEWAY_TIMEOUT].contains(&first), "{first}");
    taken(&cluster, leader, &held).await;
    assert_ne!(second.await.unwrap().unwrap().status(), StatusCode::TOO_MANY_REQUESTS);
    taken(&cluster, leader, &waiting).await;
    cluster.metric_is(leader, "aegis_proposals_pending", 0.0).await;
    let results = cluster.results(leader, &ballot.proposal).await;
    assert_eq!(results["results"]["total_votes"], 2, "{results}");
    cluster.assert_states_agree().await;
}

/// The ledger never accepts a ballot on a proposal that its voter may not know about. Every node sends the ballots that
/// it accepts to the validators, which must notice this, and not wait for the ballot.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn validators_do_not_blame_a_leader_for_the_ballot_of_a_stranger() {
    let (four, http) = (Four::start().await, client(PATIENCE));
    let (key, registrar) = (four.path("bea.pem"), four.path("c/operator/registrar.pem"));
    aegis_ok(&["keygen", &key]);
    four.ok(&["space", "create", "board"]);
    let words = ["-o", "json", "agent", "register", "bea", "--space", "board"];
    let keys = ["--key", &key, "--registrar-key", &registrar];
    let member: Value = serde_json::from_str(&four.ok(&[&words[..], &keys].concat())).unwrap();
    let member = member["agent_id"].as_str().unwrap();
    let words = ["propose", "--quiet", "--open", "--title", "Ours"];
    let proposal = four.ok(&[&words[..], &["--agent", member, "--key", &key]].concat());
    let stranger = four.path("a.pem");
    let vote = ["vote", "--agent", "a", "--key", &stranger, proposal.trim(), "for"];
    assert_eq!(four.run(&vote).status.code(), Some(3));
    for node in four.endpoints() {
        let dropped = r#"aegis_committee_messages_dropped_total{reason="invalid"}"#;
        eventually("the validator has checked the ballot", async || {
            let dropped = metric(&http, &node, dropped).await?;
            (dropped > 0.5).then_some(())
        })
        .await;
        let again = "aegis_committee_resubmitted_ballots_total";
        assert_eq!(metric(&http, &node, again).await, Some(0.0));
    }
}
