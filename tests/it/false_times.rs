//! A member that chooses false timestamps gets no vote certified that electors could not take part in.

use std::process::Command;

use aegis_crypto::{SecretKey, Typ, jws};
use aegis_ledger::{Outcome, Statement};
use reqwest::{Method, StatusCode};
use serde_json::{Value, json};

use crate::auditors::other_verifier;
use crate::ballot::BallotTerms;
use crate::clocks::WrongClock;
use crate::cluster::{Cluster, aegis_ok, eventually, read};
use crate::committee::{AGENTS, certificate, decide, verify};
use crate::pretender::{Pretender, Stamped, now_ms};
use crate::secret;
use crate::upgrade::older_binary;

pub const MINUTE_MS: u64 = 60_000;
pub const HOUR_MS: u64 = 60 * MINUTE_MS;

pub fn at_level(level: u8) -> impl Fn(&mut Command) + Copy {
    move |node| {
        node.env("AEGIS__CLUSTER__LEVEL", level.to_string())
            .env("AEGIS__CLUSTER__LEVEL_MAX", level.to_string());
    }
}

pub fn proposal() -> Value {
    json!({"title": "Roof", "description": "", "type": "decision", "content": {}, "open": true, "voting_period_s": 3_600})
}

async fn led_by_node_1(alter: impl Fn(&mut Command)) -> Cluster {
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all_with(alter);
    cluster.ready().await;
    cluster.attest(AGENTS).await;
    cluster.lead(1).await;
    cluster
}

/// Opens a vote in which `a1` and `a2` have voted for the proposal. Node 1 leads.
pub async fn vote_of_an_hour(alter: impl Fn(&mut Command)) -> (Cluster, BallotTerms) {
    let cluster = led_by_node_1(alter).await;
    let (status, body) = cluster.post(1, "/proposals", &proposal()).await;
    assert_eq!(status, StatusCode::CREATED, "{body}");
    let terms = cluster.ballot(1, "prop_1").await;
    for voter in 1..=2 {
        let (status, body) = cluster.post(1, "/votes", &terms.vote(voter, "for")).await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
    }
    (cluster, terms)
}

/// The ticks that end a vote of an hour, and its grace period.
fn ticks_after_an_hour(term: u64) -> [Stamped; 2] {
    ticks_after(term, HOUR_MS)
}

fn ticks_after(term: u64, ahead_ms: u64) -> [Stamped; 2] {
    [100_000, 103_000].map(|later| Stamped::tick(term, now_ms() + ahead_ms + later))
}

/// Lets node 1 move the time ahead on node 2, which has nobody to ask about the timestamps. Then starts node 3.
async fn end_early(
    cluster: &mut Cluster,
    ahead_ms: u64,
    alter: impl Fn(&mut Command),
) -> Pretender {
    cluster.settled().await;
    cluster.kill(3);
    cluster.kill(4);
    let liar = Pretender::replace(cluster, 1).await;
    let (term, _) = liar.last;
    assert!(
        liar.append(2, term + 2, liar.last, &ticks_after(term + 1, ahead_ms))
            .await
    );
    cluster.settled().await;
    cluster.start_with(3, alter);
    cluster.ready().await;
    liar
}

/// Waits until the first round is contested, and checks its bundle with all verifiers.
async fn assert_first_round_is_contested(cluster: &Cluster) {
    eventually("the vote is repeated", async || {
        let (_, body) = cluster.get(2, "/proposals/prop_1?consistency=stale").await;
        assert_ne!(body["certified"], true, "{body}");
        (body["round"] == 2 && body["status"] == "voting").then_some(())
    })
    .await;
    let [genesis, bundle] = ["genesis.json", "contested.bundle"]
        .map(|name| cluster.data().join(name).display().to_string());
    cluster.cli_ok(&[
        "--endpoint",
        &cluster.root(2),
        "proposals",
        "bundle",
        "prop_1",
        "--round",
        "1",
        "--out",
        &bundle,
    ]);
    let words = ["verify", "--genesis", &genesis, "--bundle", &bundle];
    assert!(aegis_ok(&words).contains("contested"));
    if let Some(released) = older_binary() {
        assert!(
            Command::new(released)
                .args(words)
                .status()
                .unwrap()
                .success()
        );
    }
    other_verifier(&genesis, &[bundle]);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn the_witness_cannot_act_as_the_leader() {
    let (mut cluster, terms) = vote_of_an_hour(|_| {}).await;
    let witness = Pretender::replace(&mut cluster, 4).await;
    let (term, _) = witness.last;
    for node in 1..=3 {
        assert!(
            !witness
                .append(node, term + 2, witness.last, &ticks_after_an_hour(term + 1))
                .await
        );
        assert!(!witness.append(node, term + 2, witness.last, &[]).await);
        assert_eq!(cluster.status(node).await.unwrap()["term"], term);
    }
    let (status, body) = cluster.post(1, "/votes", &terms.vote(3, "against")).await;
    assert_eq!(status, StatusCode::CREATED, "{body}");
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vote_that_was_ended_early_turns_nobody_away_and_is_repeated() {
    let (mut cluster, terms) = vote_of_an_hour(|_| {}).await;
    let _liar = end_early(&mut cluster, HOUR_MS, |_| {}).await;
    assert_eq!(cluster.ballot(3, "prop_1").await.digest, terms.digest);
    let late = cluster
        .post_keyed(3, "/votes", "late", &terms.vote(3, "against"))
        .await;
    late.assert_retry(StatusCode::SERVICE_UNAVAILABLE, "closed_early");

    cluster.start_node(4);
    assert_first_round_is_contested(&cluster).await;
    assert_eq!(cluster.metric(3, "aegis_nodes_distrusted").await, Some(0.0));
    let again = cluster.ballot(2, "prop_1").await;
    for voter in 1..=AGENTS {
        let mut claims = again.claims(voter, "for");
        claims.round = 2;
        let (status, body) = cluster
            .post(2, "/votes", &BallotTerms::signed(voter, &claims))
            .await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
    }
    let certified = verify(&cluster, &certificate(&cluster, 2, "prop_1").await);
    let statement = Statement::parse(certified.statement()).unwrap();
    assert_eq!((statement.outcome, statement.round), (Outcome::Approved, 2));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn below_level_7_a_vote_that_was_ended_early_is_certified_at_its_time() {
    let clock = WrongClock::new();
    let alter = |node: &mut Command| {
        at_level(6)(node);
        clock.rule()(node);
    };
    let (mut cluster, _) = vote_of_an_hour(alter).await;
    let _liar = end_early(&mut cluster, HOUR_MS, alter).await;
    cluster.start_with(4, alter);
    for node in 2..=4 {
        cluster
            .logged(node, "a closing is ahead of this node's clock")
            .await;
    }
    decide(&cluster, 2, "Later").await;
    cluster.settled().await;
    assert_eq!(
        cluster.get(2, "/proposals/prop_1").await.1["certified"],
        false
    );

    clock.set("+62m");
    let certified = verify(&cluster, &certificate(&cluster, 2, "prop_1").await);
    assert_eq!(Statement::parse(certified.statement()).unwrap().round, 1);
    certificate(&cluster, 2, "prop_2").await;
}

/// The ledger is idle for an hour. Then the leader opens a vote with the time at which that hour began.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_vote_that_was_opened_in_the_past_is_repeated() {
    let clock = WrongClock::new();
    let mut cluster = led_by_node_1(clock.rule()).await;
    let liar = Pretender::replace(&mut cluster, 3).await;
    let (term, seats) = (liar.last.0 + 1, [1, 2, 4]);
    let lead = async |entries: &[Stamped]| {
        for node in seats {
            assert!(liar.append(node, term, liar.last, entries).await);
        }
    };
    lead(&[]).await;
    clock.set("+62m");
    liar.requests.lock().unwrap().barriers.clear();
    tokio::spawn(
        cluster
            .request(Method::POST, 2, "/proposals")
            .json(&proposal())
            .send(),
    );
    let entry = eventually("all seats know that they are up to date", async || {
        lead(&[]).await;
        let requests = liar.requests.lock().unwrap();
        let have_asked = seats
            .iter()
            .all(|node| requests.barriers.get(node) > Some(&4));
        let is_proposal = |entry: &&Vec<u8>| entry.windows(4).any(|part| part == b"Roof");
        requests
            .forwarded
            .iter()
            .map(|(_, entry)| entry)
            .find(is_proposal)
            .filter(|_| have_asked)
            .cloned()
    })
    .await;
    let opening = Stamped {
        term,
        stamp_ms: now_ms(),
        entry,
    };
    let [deadline, end] = ticks_after_an_hour(term);
    lead(&[opening, deadline, end]).await;
    assert_first_round_is_contested(&cluster).await;
}

/// Runs a command whose words are separated by spaces, and returns what it prints.
fn run(cluster: &Cluster, line: &str) -> String {
    let words: Vec<_> = line.split(' ').collect();
    cluster.cli_ok(&words).trim().to_owned()
}

/// Waits until node 2 answers a read with something that meets the condition.
async fn shown(cluster: &Cluster, path: &str, condition: impl Fn(&Value) -> bool) -> Value {
    eventually(path, async || {
        Some(cluster.get(2, path).await.1).filter(&condition)
    })
    .await
}

/// Lets the people of the signer approve a proposal, and waits for its certificate.
async fn approve(cluster: &Cluster, proposal: &str) {
    let terms = cluster.ballot(1, proposal).await;
    for voter in 1..=3 {
        let (status, body) = cluster.post(1, "/votes", &terms.vote(voter, "for")).await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
    }
    certificate(cluster, 1, proposal).await;
}

/// Defines a signer, which moves the clock 11 minutes ahead. Returns an approved request that can still be appealed.
async fn appealable_request(cluster: &Cluster, clock: &WrongClock) -> String {
    let definition = run(
        cluster,
        "signer create deploy --kind jwt --of a1,a2,a3 --category standard",
    );
    approve(cluster, &definition).await;
    clock.set("+11m");
    shown(cluster, "/signers/deploy", |it| {
        it["defined_by"] == definition
    })
    .await;
    shown(cluster, "/committee", |it| {
        it["joint_keys"]["has_signing_key"] == true && it["joint_keys"]["lacking_shares"] == 0
    })
    .await;
    let request = run(
        cluster,
        r#"seal deploy --action {"pay":1} --for 1h --detach"#,
    );
    approve(cluster, &request).await;
    request
}

/// Opens a secret vote in which five of six electors have voted. Returns it with the ballot of the sixth.
async fn secret_vote(cluster: &Cluster) -> (String, Value) {
    let proposal = secret::open_secret_vote(cluster, 600).await;
    let (ballot, terms) = secret::ballot(cluster, &proposal).await;
    for voter in 1..=secret::VOTERS {
        let vote = secret::encrypt(&ballot, &terms, voter, "for");
        let (status, body) = cluster.post(1, "/votes", &vote).await;
        assert_eq!(status, StatusCode::CREATED, "{body}");
    }
    (
        proposal,
        secret::encrypt(&ballot, &terms, secret::VOTERS + 1, "against"),
    )
}

/// Opens a vote in a private space. Returns it with the ballot of its elector.
async fn private_vote(cluster: &Cluster) -> (String, Value) {
    let [key, registrar] =
        ["bea.pem", "operator/registrar.pem"].map(|name| cluster.data().join(name));
    run(cluster, "space create board");
    aegis_ok(&["keygen", key.to_str().unwrap()]);
    let keys = format!(
        "--key {} --registrar-key {}",
        key.display(),
        registrar.display()
    );
    let bea = run(
        cluster,
        &format!("-o json agent register bea --space board {keys}"),
    );
    let bea: Value = serde_json::from_str(&bea).unwrap();
    let proposal = run(
        cluster,
        "propose --quiet --open --space board --title Pay --period 10m",
    );
    let mut claims = cluster.ballot(1, &proposal).await.claims(0, "against");
    claims.sub = bea["agent_id"].as_str().unwrap().to_owned();
    let key = SecretKey::from_pem(&read(&key)).unwrap();
    let signature = jws::sign(Typ::VOTE, &key, &claims).unwrap();
    let vote = json!({"proposal_id": proposal, "vote": "against", "signature": signature});
    (proposal, vote)
}

/// One false timestamp ends a secret vote, a vote in a private space and an appeal window, each of ten minutes.
#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_false_time_decrypts_nothing_signs_nothing_and_ends_no_private_vote() {
    let clock = WrongClock::new();
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all_with(clock.rule());
    cluster.ready().await;
    cluster.attest(secret::VOTERS + 1).await;
    cluster.carry_out_decisions_after(600);
    run(&cluster, "act allow-signers");
    run(&cluster, "act allow-secret-votes");
    let request = appealable_request(&cluster, &clock).await;
    let votes = [secret_vote(&cluster).await, private_vote(&cluster).await];
    cluster.lead(1).await;

    let _liar = end_early(&mut cluster, 21 * MINUTE_MS, clock.rule()).await;
    for (proposal, vote) in &votes {
        let late = cluster.post_keyed(3, "/votes", proposal, vote).await;
        late.assert_retry(StatusCode::SERVICE_UNAVAILABLE, "closed_early");
    }
    cluster.start_with(4, clock.rule());
    for (proposal, _) in &votes {
        let path = format!("/proposals/{proposal}");
        shown(&cluster, &path, |it| {
            it["round"] == 2 && it["status"] == "voting"
        })
        .await;
    }

    // The ledger lets the request be carried out. All seats have seen that when they have made a later signature.
    run(&cluster, &format!("proposals execute {request}"));
    run(&cluster, &format!("seal decisions {request} --timeout 120"));
    let path = format!("/proposals/{request}/signature");
    let (_, signature) = cluster.get(2, &path).await;
    assert_eq!(
        signature["missing_seats"],
        json!(["node-1", "node-2", "node-3", "node-4"]),
        "{signature}"
    );
    clock.set("+22m");
    shown(&cluster, &path, |it| it["status"] == "signed").await;
    cluster.kill(2);
    assert_eq!(secret::decrypted_votes(&cluster, 2), 0);
}
