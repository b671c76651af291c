//! Secret votes on real nodes: the committee's seats make joint keys, and decrypt the sum of the ballots.

use aegis_crypto::Digest;
use aegis_crypto::claims::BallotAnswer;
use aegis_crypto::secret::{BallotContext, ChoiceRule, EncryptedBallot};
use aegis_ledger::{PartialDecryptionsRecord, ProposalNo, Record as _, Terms};
use aegis_storage::{Store, StoreOptions};
use reqwest::StatusCode;
use serde_json::{Value, json};

use crate::support::ballot::BallotTerms;
use crate::support::cluster::{Cluster, aegis_ok, eventually};
use crate::support::committee::{certificate, verify};
use crate::support::four::Four;

/// The number of voters: the fewest that a secret vote needs.
pub const VOTERS: u32 = 5;
/// The options of a vote without any of its own, in the order of their ciphertexts.
const SIDES: [&str; 3] = ["for", "against", "abstain"];

/// Opens a secret vote as soon as the committee has made a joint key.
pub async fn open_secret_vote(cluster: &Cluster, period_s: u64) -> String {
    let document = json!({"title": "Chair", "description": "", "type": "decision", "content": {}, "open": true,
                          "voting_period_s": period_s, "metadata": {"aegis": {"results": "secret"}}});
    eventually("a joint key is ready", async || {
        let (status, body) = cluster.post(1, "/proposals", &document).await;
        if status == StatusCode::CREATED {
            return Some(body["proposal_id"].as_str().unwrap().to_owned());
        }
        let reason = body.to_string();
        assert!(reason.contains("joint key"), "{reason}");
        None
    })
    .await
}

/// Returns the body of `POST /votes` for an encrypted ballot.
pub fn encrypt(ballot: &BallotTerms, terms: &Terms, voter: u32, side: &str) -> Value {
    let no: ProposalNo = ballot.proposal.parse().unwrap();
    let mut claims = ballot.claims(voter, side);
    let context = BallotContext {
        cluster: ballot.aud,
        proposal: no.0,
        voting_digest: ballot.digest,
        round: 1,
        voter: &claims.sub,
        key: terms.joint_key.expect("the vote is secret"),
    };
    let chosen = SIDES.map(|option| option == side);
    let encrypted = EncryptedBallot::encrypt(&context, ChoiceRule::ExactlyOne, &chosen).unwrap();
    claims.said = BallotAnswer::Encrypted(encrypted);
    claims.seq = Some(1);
    let mut vote = BallotTerms::signed(voter, &claims);
    vote.as_object_mut().unwrap().remove("vote");
    vote
}

/// Reads what voters sign, and the terms with the joint key.
pub async fn ballot(cluster: &Cluster, proposal: &str) -> (BallotTerms, Terms) {
    let (status, terms) = cluster.get(1, &format!("/proposals/{proposal}/terms")).await;
    assert_eq!(status, StatusCode::OK, "{terms}");
    let terms: Terms = serde_json::from_value(terms).unwrap();
    let url = cluster.url(1, &format!("/proposals/{proposal}/document"));
    let document = cluster.http.get(url).send().await.unwrap();
    let document = document.error_for_status().unwrap().bytes().await.unwrap();
    let genesis = std::fs::read(cluster.data().join("genesis.json")).unwrap();
    let ballot = BallotTerms {
        aud: Digest::of(genesis),
        proposal: proposal.to_owned(),
        digest: terms.voting_digest(Digest::of(document)),
    };
    (ballot, terms)
}

/// Returns the number of votes for which a node that does not run has partial decryptions.
pub fn decrypted_votes(cluster: &Cluster, node: u64) -> usize {
    let folder = cluster.node_dir(node).join("store");
    let store = Store::open(&folder, &StoreOptions::default()).unwrap();
    let mut votes = 0;
    let visited = PartialDecryptionsRecord::each(&store.view(), &[], None, |_, _| {
        votes += 1;
        Ok(())
    });
    visited.unwrap();
    votes
}

#[tokio::test(flavor = "multi_thread")]
async fn seats_decrypt_a_secret_vote_while_nodes_restart_and_one_is_dead() {
    let mut cluster = Cluster::init_with_committee();
    cluster.start_all();
    cluster.ready().await;
    cluster.attest(VOTERS).await;
    cluster.cli_ok(&["policy", "allow-secret-votes"]);
    // The seats begin to make joint keys now.
    cluster.kill(2);
    cluster.start_node(2);
    let proposal = open_secret_vote(&cluster, 3_600).await;
    eventually("every seat has a share", async || {
        let (_, committee) = cluster.get(1, "/committee").await;
        (committee["joint_keys"]["lacking_shares"] == 0).then_some(())
    })
    .await;

    // Two of the four seats cannot certify which ballots count, so nothing may be decrypted.
    cluster.kill(2);
    cluster.kill(4);
    let (ballot, terms) = ballot(&cluster, &proposal).await;
    let choices = ["for", "for", "against", "for", "abstain"];
    for (voter, side) in (1..).zip(choices) {
        let vote = encrypt(&ballot, &terms, voter, side);
        eventually("the ballot is cast", async || {
            let (status, body) = cluster.post(1, "/votes", &vote).await;
            // The cluster may have to choose another leader first.
            let is_led = status != StatusCode::SERVICE_UNAVAILABLE;
            assert!(!is_led || status == StatusCode::CREATED, "{body}");
            is_led.then_some(())
        })
        .await;
    }
    for node in [1, 3] {
        eventually("the round is closed", async || {
            let status = cluster.status(node).await?;
            (status["committee"]["uncertified"] == 1).then_some(())
        })
        .await;
    }
    let (_, body) = cluster.get(1, &format!("/proposals/{proposal}")).await;
    assert_eq!(body["status"], "voting", "{body}");
    cluster.kill(1);
    assert_eq!(decrypted_votes(&cluster, 1), 0);

    // The seats 0, 2 and 3 decrypt. The first and the last need the secrets that their nodes have stored.
    cluster.start_node(1);
    cluster.start_node(4);
    cluster.ready().await;
    cluster.proposal_is(1, &proposal, "approved").await;
    let envelope = certificate(&cluster, 1, &proposal).await;
    verify(&cluster, &envelope);
    let results = cluster.results(1, &proposal).await;
    let counted = &results["results"]["breakdown"];
    let expected = [("for", 3), ("against", 1), ("abstain", 1)];
    for (side, votes) in expected {
        assert_eq!(counted[side], votes, "{results}");
    }

    // The seat remembers what it has sealed and what it has decrypted, although the key is deleted.
    cluster.kill(4);
    let store = Store::open(&cluster.node_dir(4).join("store"), &StoreOptions::default());
    assert_eq!(store.unwrap().committee_records(b"u").unwrap().len(), 2);
    cluster.start_node(4);

    cluster.start_node(2);
    cluster.node_ready(2).await;
    cluster.proposal_is(2, &proposal, "approved").await;
    cluster.assert_nobody_is_convicted().await;
    cluster.assert_states_agree().await;
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_replaced_seat_helps_to_decrypt_a_vote_that_began_without_it() {
    aegis_testkit::needs!("python3-cryptography");
    let mut four = Four::start().await;
    four.ok(&["policy", "allow-secret-votes"]);
    let registrar = four.path("c/operator/registrar.pem");
    for agent in ["d", "e"] {
        let key = four.path(&format!("{agent}.pem"));
        aegis_ok(&["keygen", &key]);
        let words = ["agent", "register", agent, "--type", "human", "--key", &key];
        four.ok(&[&words[..], &["--registrar-key", &registrar]].concat());
    }
    let genesis = four.path("c/genesis.json");
    let vote = |four: &Four, agent: &str, words: &[&str]| {
        let key = four.path(&format!("{agent}.pem"));
        let voter = ["vote", "--agent", agent, "--key", &key, "--genesis", &genesis];
        four.ok(&[&voter[..], words].concat());
    };
    let proposed = eventually("a joint key is ready", async || {
        four.ask(&["-o", "json", "propose", "--open", "--secret", "--title", "Chair"])
    });
    let proposal = proposed.await["proposal_id"].as_str().unwrap().to_owned();
    vote(&four, "a", &[&proposal, "against"]);

    // The new seat has nothing but its key: the old one deals no share.
    four.kill(4);
    let key = four.path("new.pem");
    let asked = four.ask(&["-o", "json", "committee", "rotate-key", "node-4", "--out", &key]);
    let change = asked.unwrap()["proposal_id"].as_str().unwrap().to_owned();
    for agent in ["d", "e"] {
        vote(&four, agent, &[&change, "for"]);
    }
    four.approve(&change);
    std::fs::copy(&key, four.node(4).join("seat-key.pem")).unwrap();
    four.start_node(4);
    eventually("the new seat has a share", async || {
        let committee = four.ask(&["-o", "json", "committee", "status"])?;
        (committee["epoch"] == 1 && committee["joint_keys"]["lacking_shares"] == 0).then_some(())
    })
    .await;

    four.kill(1);
    for agent in ["b", "c", "d", "e"] {
        vote(&four, agent, &[&proposal, "for"]);
    }
    let (certificate, bundle) = (four.path("certificate"), four.path("bundle"));
    four.ok(&["proposals", "certificate", &proposal, "--wait", "--out", &certificate]);
    four.ok(&["proposals", "bundle", &proposal, "--out", &bundle]);
    let verified = aegis_ok(&["verify", "--bundle", &bundle, "--genesis", &genesis]);
    assert!(verified.contains("4 for, 1 against, 0 abstain make it approved"), "{verified}");
    crate::committee::auditors::other_verifier(&genesis, &[bundle]);
}
