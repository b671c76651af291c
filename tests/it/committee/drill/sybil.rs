//! A Sybil attack: one person's agents join among honest newcomers, vote alike, and switch off a module. The operator
//! finds them, and has the decision rolled back.

use std::collections::BTreeSet;

use aegis_crypto::Digest;
use reqwest::Method;
use serde_json::{Value, json};

use crate::support::cluster::Cluster;

const FOUNDERS: u32 = 20;
const AGENTS: u32 = 47;
/// The number of ordinary decisions after the newcomers have joined.
const DECISIONS: u32 = 12;

/// Two of three newcomers are attackers.
const fn is_attacker(agent: u32) -> bool {
    agent > FOUNDERS && !agent.is_multiple_of(3)
}

/// Returns true in about one of `n` cases, and the same for the same words.
fn one_in(n: u8, words: &str) -> bool {
    Digest::of(words).as_bytes()[0].is_multiple_of(n)
}

/// Honest agents belong to two parties, and leave the line of their party in one of five decisions.
fn favours(agent: u32, decision: u32) -> bool {
    if is_attacker(agent) {
        return one_in(2, &format!("attack {decision}"));
    }
    let line = one_in(2, &format!("party {} {decision}", agent % 2));
    line != one_in(5, &format!("agent {agent} {decision}"))
}

/// Lets agents vote. They must be all electors, so that the vote closes.
async fn vote(cluster: &Cluster, id: &str, agents: &[u32], favours: impl Fn(u32) -> bool) {
    let ballot = cluster.ballot(1, id).await;
    let answer = |agent| if favours(agent) { "for" } else { "against" };
    let votes = Vec::from_iter(agents.iter().map(|it| ballot.vote(*it, answer(*it))));
    let (status, body) = cluster.post(1, "/votes/batch", &json!({"votes": votes})).await;
    assert_eq!(status, 200, "{body}");
}

async fn decide(cluster: &Cluster, agents: u32, decision: u32) {
    let id = cluster.propose(1, &format!("Motion {decision}")).await;
    let agents = Vec::from_iter(1..=agents);
    vote(cluster, &id.proposal, &agents, |it| favours(it, decision)).await;
}

fn json_of(cluster: &Cluster, words: &[&str]) -> Value {
    serde_json::from_str(&cluster.cli_ok(&[words, &["-o", "json"]].concat())).unwrap()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn attackers_are_found_and_their_decision_is_rolled_back() {
    let cluster = Cluster::start(1).await;
    cluster.carry_out_decisions_at_once();
    cluster.register(1, FOUNDERS).await;
    decide(&cluster, FOUNDERS, 0).await;
    cluster.register(1, AGENTS).await;
    for decision in 1..=DECISIONS {
        decide(&cluster, AGENTS, decision).await;
    }
    let everybody = Vec::from_iter(1..=AGENTS);
    let (attackers, honest): (Vec<u32>, _) = everybody.iter().partition(|it| is_attacker(**it));
    let document = json!({
        "title": "Switch off the audit", "description": "", "type": "module_management", "open": true,
        "content": {"module": "audit", "enabled": false},
    });
    let (_, submitted) = cluster.post(1, "/proposals", &document).await;
    let attack = submitted["proposal_id"].as_str().unwrap();
    vote(&cluster, attack, &everybody, |it| is_attacker(it) || it <= 10).await;
    cluster.proposal_is(1, attack, "monitoring").await;

    eprintln!("\n{}", cluster.cli_ok(&["analysis", "newcomers"]));
    let groups = json_of(&cluster, &["analysis", "newcomers"])["groups"].take();
    let named = groups.as_array().unwrap().iter();
    let named = named.flat_map(|group| group["agents"].as_array().unwrap());
    let named = BTreeSet::from_iter(named.map(|id| id.as_str().unwrap()));
    let named_of = |agents: &[u32]| {
        let is_named = |agent: &&u32| named.contains(format!("a{agent}").as_str());
        agents.iter().filter(is_named).count()
    };
    assert_eq!((named_of(&attackers), named_of(&honest)), (attackers.len(), 0));

    let ids = Vec::from_iter(named.iter().copied()).join(",");
    let roll_back = ["analysis", "tipped", &ids, "--propose-rollbacks"];
    eprintln!("{}", cluster.cli_ok(&roll_back));
    // The second call finds the draft of the first.
    let tipped = json_of(&cluster, &roll_back)["influence"]["tipped"].take();
    assert_eq!(tipped[0]["proposal_id"], attack);
    assert_eq!(tipped[0]["without"]["outcome"], "rejected");
    let rollback = tipped[0]["rollback_id"].as_str().unwrap();
    let (_, drafts) = cluster.get(1, "/proposals?status=draft").await;
    assert_eq!(drafts["proposals"].as_array().unwrap().len(), 1, "{drafts}");

    for id in &named {
        let removal = cluster.request(Method::DELETE, 1, &format!("/agents/{id}"));
        assert!(removal.send().await.unwrap().status().is_success(), "{id}");
    }
    cluster.cli_ok(&["proposals", "open", rollback]);
    vote(&cluster, rollback, &honest, |it| it > 10).await;
    cluster.proposal_is(1, rollback, "monitoring").await;
    assert_eq!(cluster.get(1, "/modules").await.1["modules"], json!([]));
    eprintln!("The agents were removed, and {rollback} has undone {attack}.");
}
