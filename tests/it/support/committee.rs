//! Decisions and certificates in a cluster with a committee.

use aegis_crypto::certificate::Certificate;
use reqwest::StatusCode;

use crate::support::ballot::BallotTerms;
use crate::support::cluster::{Cluster, eventually};

/// The number of agents that vote in these tests.
pub const AGENTS: u32 = 5;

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
    let url = cluster.url(node, &format!("/proposals/{proposal}/certificate?consistency=stale"));
    eventually(&format!("{proposal} is certified"), async || {
        let answer = cluster.http.get(&url).send().await.ok()?;
        let certified = answer.status() == StatusCode::OK;
        if certified { answer.text().await.ok() } else { None }
    })
    .await
}

/// Verifies a certificate offline, with only the genesis document.
pub fn verify(cluster: &Cluster, envelope: &str) -> Certificate {
    let genesis = std::fs::read(cluster.data().join("genesis.json")).unwrap();
    let genesis = aegis_ledger::Genesis::parse(genesis).unwrap();
    Certificate::parse(envelope.as_bytes()).unwrap().verify(genesis.committee().unwrap()).unwrap()
}
