//! The drill: twenty agents of four types decide together, and seven of them misbehave.
//!
//! `make drill` runs it, a [coalition] and a [Sybil attack](sybil), and prints the findings.

mod coalition;
mod sybil;

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::Digest;
use reqwest::StatusCode;
use serde_json::{Value, json};

use crate::support::ballot::BallotTerms;
use crate::support::cluster::{Cluster, eventually};

const AGENTS: u32 = 20;
/// The number of earlier decisions. They are needed because habits show only over time.
const EARLIER: u32 = 20;

const EQUIVOCATOR: u32 = 1;
const EXTREMIST: u32 = 2;
const PHRASEMONGER: u32 = 3;
const YES_SAYER: u32 = 7;
const IN_STEP: [u32; 3] = [8, 9, 10];

/// Returns the findings that an agent's behaviour must lead to.
fn earned(agent: u32) -> BTreeSet<&'static str> {
    let found: &[&str] = match agent {
        EQUIVOCATOR => &["equivocation"],
        EXTREMIST => &["extreme_confidence", "thin_justification"],
        PHRASEMONGER => &["thin_justification"],
        YES_SAYER => &["always_the_same"],
        agent if IN_STEP.contains(&agent) => &["lockstep"],
        _ => &[],
    };
    found.iter().copied().collect()
}

/// Returns an agent's answer to an earlier proposal. All agents vary their answers over time,
/// except those that vote in lockstep and the one that always agrees.
fn answer(agent: u32, proposal: u32) -> &'static str {
    let agent = match agent {
        YES_SAYER => return "for",
        agent if IN_STEP.contains(&agent) => IN_STEP[0],
        agent => agent,
    };
    let favours = (proposal % 2 == agent % 2) != (proposal == agent);
    if favours { "for" } else { "against" }
}

struct DrillCluster {
    cluster: Cluster,
}

impl DrillCluster {
    async fn propose(&self, path: &str, extra: Value) -> BallotTerms {
        let mut document = json!({
            "title": "A decision", "description": "", "type": "decision", "content": {},
        });
        let members = document.as_object_mut().unwrap();
        members.extend(extra.as_object().unwrap().clone());
        let (status, body) = self.cluster.post(1, path, &document).await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
        let proposal = body["proposal_id"].as_str().unwrap();
        self.cluster.ballot(1, proposal).await
    }

    /// Lets everyone vote in a round, each in its own way.
    async fn vote(&self, ballot: &BallotTerms, round: u32, favours: impl Fn(u32) -> bool) {
        for agent in 1..=AGENTS {
            let choice = if favours(agent) { "for" } else { "against" };
            let reason = format!("Agent {agent} has thought about it in round {round} for a while.");
            let (confidence, reason) = match agent {
                EXTREMIST => ("1", None),
                PHRASEMONGER => ("0.8", Some("As ever.".to_owned())),
                _ => ("0.8", Some(reason)),
            };
            let mut claims = ballot.claims(agent, choice);
            claims.round = round;
            claims.confidence = confidence.to_owned();
            // Two ballots contradict each other only if they have the same sequence number.
            claims.seq = Some(1);
            claims.justification_sha256 = reason.as_ref().map(Digest::of);
            let mut body = BallotTerms::signed(agent, &claims);
            body["confidence"] = serde_json::from_str(confidence).unwrap();
            if let Some(reason) = reason {
                body["justification"] = reason.into();
            }
            let (status, answer) = self.cluster.post(1, "/votes", &body).await;
            assert_eq!(status, StatusCode::CREATED, "{answer}");
            if agent == EQUIVOCATOR && round == 1 {
                claims.said = if favours(agent) { "against" } else { "for" }.into();
                claims.jti.push('2');
                let mut body = BallotTerms::signed(agent, &claims);
                body["confidence"] = json!(0.8);
                body["justification"] =
                    json!(format!("Agent {agent} has thought about it in round {round} for a while."));
                let (status, answer) = self.cluster.post(1, "/votes", &body).await;
                assert_eq!(status, StatusCode::CONFLICT, "{answer}");
            }
        }
    }

    /// Waits until a proposal meets the condition `is`, and returns it.
    async fn stands(&self, proposal: &str, is: impl Fn(&Value) -> bool) -> Value {
        eventually("the proposal is in the expected state", async || {
            let (_, body) = self.cluster.get(1, &format!("/proposals/{proposal}")).await;
            is(&body).then_some(body)
        })
        .await
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn twenty_agents_decide_and_all_misbehaviour_leads_to_evidence() {
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all();
    cluster.ready().await;
    let types = ["llm", "human", "oracle", "system"];
    cluster.attest_as(AGENTS, |n| types[n as usize % types.len()]).await;
    let policy = cluster.cli_ok(&["policy", "show", "standard", "-o", "json"]);
    let mut policy: Value = serde_json::from_str(&policy).unwrap();
    policy["max_rounds"] = json!(5);
    policy["version"] = json!(2);
    let file = cluster.data().join("standard.json");
    std::fs::write(&file, policy.to_string()).unwrap();
    let file = file.to_str().unwrap();
    cluster.cli_ok(&["policy", "install", file, "--category", "standard"]);
    let room = DrillCluster { cluster };

    for number in 0..EARLIER {
        let extra = json!({"open": true, "max_rounds": 1});
        let ballot = room.propose("/proposals", extra).await;
        let votes: Vec<_> = (1..=AGENTS).map(|agent| ballot.vote(agent, answer(agent, number))).collect();
        let (status, body) = room.cluster.post(1, "/votes/batch", &json!({"votes": votes})).await;
        assert_eq!(status, StatusCode::OK, "{body}");
        room.stands(&ballot.proposal, |body| body["certified"] == true).await;
    }

    let ballot = room.propose("/propose", json!({})).await;
    let proposal = ballot.proposal.clone();
    let with = |least: u32| move |agent: u32| agent == YES_SAYER || agent >= least || IN_STEP.contains(&agent);
    room.vote(&ballot, 1, with(13)).await;
    room.stands(&proposal, |body| body["round"] == 2).await;
    let ballot = room.cluster.ballot(1, &proposal).await;
    room.vote(&ballot, 2, with(4)).await;
    let decided = room.stands(&proposal, |body| body["certified"] == true).await;
    assert_eq!(decided["outcome"], "approved", "{decided}");
    assert_eq!(decided["round"], 2);

    let path = format!("/proposals/{proposal}/evidence?limit=1000");
    let body = eventually("the evidence about habits is recorded", async || {
        let (_, body) = room.cluster.get(1, &path).await;
        let mut kinds = body["evidence"].as_array()?.iter();
        kinds.any(|piece| piece["kind"] == "lockstep").then_some(body)
    })
    .await;
    let mut found: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
    for piece in body["evidence"].as_array().unwrap() {
        let text = |name: &str| piece[name].as_str().unwrap().to_owned();
        found.entry(text("agent")).or_default().insert(text("kind"));
    }
    eprintln!("{proposal} is approved in round 2, with evidence against {} agents", found.len());
    for (agent, kinds) in &found {
        let kinds: Vec<_> = kinds.iter().map(String::as_str).collect();
        eprintln!("  {agent:<4} {}", kinds.join(", "));
    }
    for agent in 1..=AGENTS {
        let found = found.remove(&format!("a{agent}")).unwrap_or_default();
        let found: BTreeSet<&str> = found.iter().map(String::as_str).collect();
        assert_eq!(found, earned(agent), "a{agent}");
    }
    room.cluster.assert_states_agree().await;
}
