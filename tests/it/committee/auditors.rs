//! Auditors: this program recounts what a cluster proves, and so does a verifier that was written from the
//! documentation alone.

use std::fs;
use std::process::Command;

use aegis_crypto::claims::{BallotAnswer, Rank};
use aegis_crypto::{Digest, Typ, jws};
use aegis_ledger::Policy;
use aegis_testkit::secret;
use reqwest::StatusCode;
use serde_json::{Value, json};

use crate::support::ballot::BallotTerms;
use crate::support::cluster::{Cluster, aegis_ok};
use crate::support::committee::certificate;
use crate::support::files::{project, read};
use crate::support::released::Release;

fn ballot_answer(voter: u32, method: &str) -> BallotAnswer {
    let names = ["tea", "coffee", "milk"];
    let choice = |step: usize| names[(voter as usize + step) % 3].to_owned();
    let [first, second, third] = [0, 1, 2].map(choice);
    match method {
        "plurality" => BallotAnswer::Choice(first),
        "approval" | "budget" => BallotAnswer::Approvals(vec![first, second]),
        "ranked_choice" => BallotAnswer::Ranking(vec![Rank::One(first), Rank::One(second)]),
        "condorcet" => BallotAnswer::Ranking(vec![Rank::One(first), Rank::Equal(vec![second, third])]),
        "quadratic" => BallotAnswer::Allocation([(first, 60 + voter), (second, 20)].into()),
        _ if voter == 5 => BallotAnswer::Choice("reject".to_owned()),
        _ => BallotAnswer::Choice("for".to_owned()),
    }
}

/// Lets five agents decide with a method, and returns the file of the bundle.
async fn decided(cluster: &Cluster, method: &str) -> String {
    let mut document = json!({
        "title": method, "description": "", "type": "decision", "content": {}, "open": true,
        "method": method,
    });
    if method == "budget" {
        let option = |(id, cost)| json!({"id": id, "cost": cost});
        document["options"] = json!([("tea", 30), ("coffee", 40), ("milk", 50)].map(option));
        document["budget"] = 100.into();
    } else if ballot_answer(1, method).choice() != Some("for") {
        document["options"] = json!(["tea", "coffee", "milk"]);
    }
    let (status, body) = cluster.post(1, "/proposals", &document).await;
    assert_eq!(status, StatusCode::CREATED, "{body}");
    let ballot = cluster.ballot(1, body["proposal_id"].as_str().unwrap()).await;
    for voter in 1..=5 {
        let mut claims = ballot.claims(voter, "for");
        claims.said = ballot_answer(voter, method);
        let signature = jws::sign(Typ::VOTE, &secret(voter), &claims).unwrap();
        let written = serde_json::to_value(&claims).unwrap();
        let mut vote = json!({"proposal_id": claims.proposal, "signature": signature});
        for (claim, member) in
            [("choice", "vote"), ("approvals", "approvals"), ("ranking", "ranking"), ("allocation", "allocation")]
        {
            if let Some(value) = written.get(claim) {
                vote[member] = value.clone();
            }
        }
        let (status, body) = cluster.post(1, "/votes", &vote).await;
        assert_eq!(status, StatusCode::CREATED, "{method}: {body}");
    }
    bundle(cluster, &ballot.proposal, method).await
}

/// Lets two of four agents approve something, one of whom takes the approval back. Returns the file of the bundle.
async fn approved(cluster: &Cluster) -> String {
    let document = json!({
        "title": "Deploy 4f2a", "description": "", "type": "approval", "quorum": "2/4",
        "electorate": ["a1", "a2", "a3", "a4"],
        "content": {
            "requester": "administrator", "run_sha256": Digest::of("drawn"), "action": {"deploy": "4f2a"},
        },
    });
    let (status, body) = cluster.post(1, "/approvals", &document).await;
    assert_eq!(status, StatusCode::CREATED, "{body}");
    let proposal = body["proposal_id"].as_str().unwrap();
    let ballot = cluster.ballot(1, proposal).await;
    for (seq, (voter, choice)) in [(1, "for"), (1, "against"), (2, "for"), (3, "for")].into_iter().enumerate() {
        let mut claims = ballot.claims(voter, choice);
        claims.seq = Some(seq as u64);
        let (status, body) = cluster.post(1, "/votes", &BallotTerms::signed(voter, &claims)).await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
    }
    bundle(cluster, proposal, "approved").await
}

/// Returns the file with the bundle of a decision, once the decision is certified.
async fn bundle(cluster: &Cluster, proposal: &str, name: &str) -> String {
    certificate(cluster, 1, proposal).await;
    let file = cluster.dir.path().join(format!("{name}.bundle"));
    let file = file.to_str().unwrap().to_owned();
    cluster.cli_ok(&["proposals", "bundle", proposal, "--out", &file]);
    file
}

/// Runs the verifier that shares no code with this program. Returns whether all bundles are valid, and the output.
fn judged(genesis: &str, bundles: &[String]) -> (bool, String) {
    // Only the system's own Python finds the packages of the distribution.
    let output = Command::new("/usr/bin/python3")
        .arg("-B")
        .arg(project("examples/verify_bundle.py"))
        .arg(genesis)
        .args(bundles)
        .output()
        .unwrap();
    let said = [output.stdout, output.stderr].concat();
    let said = String::from_utf8_lossy(&said);
    (output.status.success(), said.into_owned())
}

pub fn other_verifier(genesis: &str, bundles: &[String]) {
    let (holds, said) = judged(genesis, bundles);
    assert!(holds, "{said}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn bundles_of_every_method_can_be_recounted() {
    aegis_testkit::needs!("python3-cryptography");
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all();
    cluster.ready().await;
    cluster.attest(5).await;
    let genesis = cluster.data().join("genesis.json");
    let genesis = genesis.to_str().unwrap();
    let mut bundles = Vec::new();
    for method in aegis_ledger::Method::ALL {
        let bundle = decided(&cluster, method.as_str()).await;
        aegis_ok(&["verify", "--bundle", &bundle, "--genesis", genesis]);
        bundles.push(bundle);
    }
    other_verifier(genesis, &bundles);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn an_approvals_bundle_can_be_recounted_and_an_altered_one_is_refused() {
    aegis_testkit::needs!("python3-cryptography");
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all();
    cluster.ready().await;
    cluster.attest(5).await;
    let genesis = cluster.data().join("genesis.json");
    let genesis = genesis.to_str().unwrap();
    let bundle = approved(&cluster).await;
    aegis_ok(&["verify", "--bundle", &bundle, "--genesis", genesis]);
    other_verifier(genesis, std::slice::from_ref(&bundle));

    let whole: Value = serde_json::from_slice(&fs::read(&bundle).unwrap()).unwrap();
    let altered = |alter: &dyn Fn(&mut Value)| {
        let mut other = whole.clone();
        alter(&mut other);
        let file = format!("{bundle}.altered");
        fs::write(&file, other.to_string()).unwrap();
        let (holds, said) = judged(genesis, &[file]);
        assert!(!holds && said.contains("not valid"), "{said}");
        said
    };
    let said = altered(&|bundle| drop(bundle["ballots"].as_array_mut().unwrap().pop()));
    assert!(said.contains("as ballots_count"), "{said}");
    let said = altered(&|bundle| bundle["terms"]["quorum_required"] = json!("1"));
    assert!(said.contains("as quorum_required"), "{said}");
    // With this order, the voter who has taken the approval back would give it again.
    let said = altered(&|bundle| bundle["ballots"].as_array_mut().unwrap().swap(0, 1));
    assert!(said.contains("approves after that"), "{said}");
    let said = altered(&|bundle| {
        let document = bundle["document"].as_str().unwrap();
        bundle["document"] = document.replace("4f2a", "4f2b").into();
    });
    assert!(said.contains("not the one that was voted on"), "{said}");
}

#[test]
fn the_documentation_contains_the_rules_of_approvals() {
    let page = read("docs/counting.md");
    let (_, rules) = page.split_once("### Approvals").unwrap();
    let (_, rules) = rules.split_once("```json").unwrap();
    let (rules, _) = rules.split_once("```").unwrap();
    let policy: Policy = serde_json::from_str(rules).unwrap();
    assert_eq!(policy, Policy::approval());
}

#[test]
fn the_documentation_is_enough_to_recount_released_bundles() {
    aegis_testkit::needs!("python3-cryptography");
    for release in Release::all() {
        other_verifier(&release.path("genesis.json"), &release.bundles());
    }
}
