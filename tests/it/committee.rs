//! The committee with real processes: every decision gets a certificate, no matter what one of the
//! four machines does.

mod comparisons;

use std::time::{Duration, Instant};

use aegis_crypto::certificate::Certificate;
use reqwest::StatusCode;
use serde_json::json;

use crate::ballot::BallotTerms;
use crate::cluster::{Cluster, aegis_ok, eventually};

/// The number of agents that vote in these tests.
pub const AGENTS: u32 = 5;

/// Starts three voters and a witness, each with a seat, and registers agents with attestations.
async fn committee() -> Cluster {
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all();
    cluster.ready().await;
    cluster.attest(AGENTS).await;
    cluster
}

/// Lets everyone vote for a proposal through one node, which closes the proposal.
pub async fn decide(cluster: &Cluster, node: u64, title: &str) -> String {
    let ballot = cluster.propose(node, title).await;
    for voter in 1..=AGENTS {
        cast(cluster, node, &ballot, voter).await;
    }
    ballot.proposal
}

async fn cast(cluster: &Cluster, node: u64, ballot: &BallotTerms, voter: u32) {
    let vote = ballot.vote(voter, "for");
    let (status, body) = cluster.post(node, "/votes", &vote).await;
    assert_eq!(status, StatusCode::CREATED, "{body}");
}

/// Waits until a node has the certificate of a proposal, and returns it.
pub async fn certificate(cluster: &Cluster, node: u64, proposal: &str) -> String {
    let url = cluster.url(
        node,
        &format!("/proposals/{proposal}/certificate?consistency=stale"),
    );
    eventually(&format!("{proposal} is certified"), async || {
        let answer = cluster.http.get(&url).send().await.ok()?;
        let certified = answer.status() == StatusCode::OK;
        if certified {
            answer.text().await.ok()
        } else {
            None
        }
    })
    .await
}

/// Verifies a certificate offline, with only the genesis document.
pub fn verify(cluster: &Cluster, envelope: &str) -> Certificate {
    let genesis = std::fs::read(cluster.data().join("genesis.json")).unwrap();
    let genesis = aegis_ledger::Genesis::parse(genesis).unwrap();
    Certificate::parse(envelope.as_bytes())
        .unwrap()
        .verify(genesis.committee().unwrap())
        .unwrap()
}

#[tokio::test]
async fn every_decision_gets_one_certificate_that_verifies_offline() {
    let cluster = committee().await;
    for round in 1..=5 {
        let proposal = decide(&cluster, 1 + round % 4, &format!("Decision {round}")).await;
        let envelope = certificate(&cluster, 4, &proposal).await;
        let certificate_ = verify(&cluster, &envelope);
        assert_eq!(certificate_.signers().len(), 3);
        for node in 1..=4 {
            let same = certificate(&cluster, node, &proposal).await;
            assert_eq!(same, envelope, "two nodes have different certificates");
        }
        let (_, body) = cluster.get(1, &format!("/proposals/{proposal}")).await;
        assert_eq!(
            (&body["status"], &body["certified"]),
            (&json!("approved"), &json!(true))
        );
        let file = cluster.dir.path().join("certificate.json");
        std::fs::write(&file, &envelope).unwrap();
        let genesis = cluster.data().join("genesis.json");
        aegis_ok(&[
            "verify",
            file.to_str().unwrap(),
            "--genesis",
            genesis.to_str().unwrap(),
        ]);
    }
    cluster.assert_states_agree().await;
}

#[tokio::test]
async fn a_silent_primary_is_replaced_and_can_come_back() {
    let mut cluster = committee().await;
    // The witness never leads in Raft, so this affects only the committee, which has to replace its
    // primary.
    let first = decide(&cluster, 1, "Before").await;
    certificate(&cluster, 1, &first).await;
    cluster.kill(1);
    let node = cluster.leader_other_than(1).await;
    let began = Instant::now();
    let second = decide(&cluster, node, "Without the primary").await;
    let envelope = certificate(&cluster, node, &second).await;
    assert_eq!(verify(&cluster, &envelope).view(), 1);
    assert!(
        began.elapsed() < Duration::from_secs(20),
        "it took too long to replace the silent primary: {:?}",
        began.elapsed()
    );
    cluster.start_node(1);
    cluster.node_ready(1).await;
    // A validator that still uses the old view is told about the new one.
    eventually(
        "the validator has changed to the view of the others",
        async || {
            let next = decide(&cluster, 1, "After its return").await;
            certificate(&cluster, 1, &next).await;
            let view = cluster.metric(1, "aegis_committee_view").await?;
            (view >= 1.0).then_some(())
        },
    )
    .await;
    cluster.assert_states_agree().await;
}

#[tokio::test]
async fn a_committee_continues_after_all_of_its_nodes_are_killed() {
    let mut cluster = committee().await;
    let mut open = Vec::new();
    for number in 0..10 {
        open.push(decide(&cluster, 1, &format!("Decision {number}")).await);
    }
    // At this moment, some decisions are certified and others are not, and votes are in progress.
    cluster.kill_all();
    cluster.start_all();
    cluster.ready().await;
    for proposal in open {
        let envelope = certificate(&cluster, 2, &proposal).await;
        verify(&cluster, &envelope);
    }
    let again = decide(&cluster, 2, "After the crash").await;
    certificate(&cluster, 3, &again).await;
    cluster.assert_states_agree().await;
}

/// Validators that restart while they wait for a silent primary ask for the same next view as
/// before, and do not contradict themselves.
#[tokio::test]
async fn validators_that_restart_during_a_timeout_stay_consistent() {
    let mut cluster = committee().await;
    let first = decide(&cluster, 1, "Before").await;
    certificate(&cluster, 1, &first).await;
    cluster.kill(1);
    let node = cluster.leader_other_than(1).await;
    let mut waiting = Vec::new();
    for number in 0..4 {
        waiting.push(decide(&cluster, node, &format!("Waiting {number}")).await);
        // Without the witness there is no quorum, so the timeouts of the other validators go on.
        cluster.kill(4);
        cluster.start_node(4);
    }
    for proposal in waiting {
        let envelope = certificate(&cluster, node, &proposal).await;
        assert!(verify(&cluster, &envelope).view() > 0);
    }
    cluster.start_node(1);
    cluster.node_ready(1).await;
    let last = decide(&cluster, 1, "After").await;
    certificate(&cluster, 1, &last).await;
    cluster.assert_nobody_is_convicted().await;
    cluster.assert_states_agree().await;
}

#[tokio::test]
async fn without_a_quorum_nothing_is_certified_and_nothing_is_lost() {
    let mut cluster = committee().await;
    // Two of the four validators are down, but two of the three voters are running.
    cluster.kill(4);
    cluster.kill(3);
    // The two running nodes are a majority of the three voters.
    let node = eventually("a node that runs leads", async || {
        let leader = cluster.status(1).await?["leader"].as_u64()?;
        cluster.running().contains(&leader).then_some(leader)
    })
    .await;
    let proposal = decide(&cluster, node, "Waiting").await;
    let (status, body) = cluster
        .get(node, &format!("/proposals/{proposal}/certificate"))
        .await;
    assert_eq!(
        (status, body["code"].as_str()),
        (StatusCode::NOT_FOUND, Some("not_certified"))
    );
    let (_, body) = cluster.get(node, &format!("/proposals/{proposal}")).await;
    assert_eq!(
        (&body["status"], &body["certified"]),
        (&json!("approved"), &json!(false))
    );
    cluster.start_node(4);
    let envelope = certificate(&cluster, node, &proposal).await;
    verify(&cluster, &envelope);
}
