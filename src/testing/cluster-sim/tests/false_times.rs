//! A member that chooses false timestamps gets no vote certified that electors could not take part in.

use aegis_crypto::claims::BallotAnswer;
use aegis_crypto::secret::{BallotContext, ChoiceRule, EncryptedBallot};
use aegis_crypto::{Digest, SecretKey, Typ, jws};
use aegis_ledger::{Outcome, PartialDecryptionsRecord, ProposalNo, Record as _, Terms};
use aegis_simulation::cluster::{AGENTS, BallotTerms, Cluster, OPERATOR, proposal};
use aegis_simulation::pretender::{LogRecord, Pretender};
use serde_json::{Value, json};

use crate::support::{
    HOUR_MS, MINUTE_MS, WITNESS, assert_first_round_is_contested, begun, minutes, seconds, vote_of_an_hour, with_store,
};

/// The ticks that end a vote whose deadline is at this time, and its grace period.
fn ticks_after(term: u64, deadline_ms: u64) -> [LogRecord; 2] {
    [100_000, 103_000].map(|later| LogRecord::tick(term, deadline_ms + later))
}

/// Lets node 1 move the time ahead on node 2, which has nobody to ask about the timestamps. Then starts node 3.
fn end_early(cluster: &mut Cluster, ahead_ms: u64) {
    cluster.settled();
    cluster.ids().into_iter().skip(2).for_each(|id| cluster.kill(id));
    let liar = Pretender::replace(cluster, 1);
    let [deadline, end] = ticks_after(liar.last.0 + 1, cluster.now_ms() + ahead_ms);
    let term = liar.last.0 + 2;
    assert!(liar.append(cluster, 2, term, &[deadline, end, LogRecord::blank(term)]));
    cluster.settled();
    cluster.start(3);
    for id in [2, 3] {
        cluster.node_ready(id);
    }
}

#[test]
fn the_witness_cannot_act_as_the_leader() {
    let mut cluster = Cluster::with_committee();
    let terms = vote_of_an_hour(&mut cluster);
    let witness = Pretender::replace(&mut cluster, WITNESS);
    let term = witness.last.0;
    let ticks = ticks_after(term + 1, cluster.now_ms() + HOUR_MS);
    for node in 1..=3 {
        assert!(!witness.append(&mut cluster, node, term + 2, &ticks));
        assert!(!witness.append(&mut cluster, node, term + 2, &[]));
        assert_eq!(cluster.status(node).unwrap()["term"], term);
    }
    cluster.vote(1, &terms, 3, "against").is(201);
}

#[test]
fn a_vote_that_was_ended_early_turns_nobody_away_and_is_repeated() {
    let mut cluster = Cluster::with_committee();
    let terms = vote_of_an_hour(&mut cluster);
    end_early(&mut cluster, HOUR_MS);
    assert_eq!(cluster.ballot(3, "prop_1").digest, terms.digest);
    cluster.vote(3, &terms, 3, "against").is_temporary("closed_early");

    cluster.start(WITNESS);
    assert_first_round_is_contested(&mut cluster, "prop_1");
    assert_eq!(cluster.metric(3, "aegis_nodes_distrusted"), Some(0));
    let again = cluster.ballot(2, "prop_1");
    cluster.approve(2, &again);
    let statement = cluster.certified(2, "prop_1");
    assert_eq!((statement.outcome, statement.round), (Outcome::Approved, 2));
}

#[test]
fn one_wrong_clock_among_three_seats_changes_no_result() {
    // Node 1 has the primary's seat.
    for (leader, wrong, offset_ms) in [(2, 1, 60_000), (1, 3, 60_000), (1, 3, -60_000)] {
        let mut cluster = begun(Cluster::with_three_seats());
        cluster.lead(leader);
        cluster.set_clock(wrong, offset_ms);
        cluster.run_for(seconds(5));
        let terms = cluster.open(leader, "Roof", 20);
        for voter in 1..AGENTS {
            cluster.vote(leader, &terms, voter, "for").is(201);
        }
        cluster.run_for(seconds(5));
        cluster.set_clock(wrong, 0);
        let statement = cluster.certified(leader, &terms.proposal);
        assert_eq!((statement.outcome, statement.round), (Outcome::Approved, 1));
        assert!(!cluster.has_logged(wrong, "the leader's timestamps are behind"));
    }
}

/// Node 3 cannot compare its clock with that of node 2, so it believes its own.
#[test]
fn one_objection_among_three_seats_contests_nothing() {
    let mut cluster = begun(Cluster::with_three_seats());
    cluster.kill(2);
    cluster.run_for(seconds(11));
    cluster.set_clock(3, 60_000);
    cluster.run_for(seconds(3));
    let terms = cluster.open(1, "Roof", 20);
    for voter in 1..AGENTS {
        cluster.vote(1, &terms, voter, "for").is(201);
    }
    cluster.logged(3, "the leader's timestamps are behind");
    cluster.set_clock(3, 0);
    assert_eq!(cluster.certified(1, &terms.proposal).outcome, Outcome::Approved);
    assert!(cluster.has_logged(3, "objects to a closing that cuts a vote short"));
}

#[test]
fn two_of_three_seats_contest_a_vote_that_was_ended_early() {
    let mut cluster = Cluster::with_three_seats();
    vote_of_an_hour(&mut cluster);
    end_early(&mut cluster, HOUR_MS);
    assert_first_round_is_contested(&mut cluster, "prop_1");
}

#[test]
fn the_correction_of_a_false_time_names_its_votes_and_lets_deadlines_pass() {
    for operator_ahead_ms in [-2_000, 2_000] {
        let mut cluster = begun(Cluster::with_committee());
        end_early(&mut cluster, HOUR_MS);
        cluster.start(WITNESS);
        cluster.post(2, "/proposals", &proposal("Roof", 60)).is(201);
        let decided = cluster.decide(2, "Door");
        cluster.skip(minutes(2));
        cluster.raises(2, "ledger_time_ahead");

        cluster.set_clock(OPERATOR, operator_ahead_ms);
        let mut correct = || {
            let report = cluster.cli_json("cluster correct-time --yes");
            ["started_again", "closed_early"].map(|list| {
                let votes = report[list].as_array().unwrap().iter();
                Value::from_iter(votes.map(|vote| vote["proposal_id"].clone()))
            })
        };
        assert_eq!(correct(), [json!(["prop_1"]), json!([decided])]);
        assert_eq!(correct(), [json!([]), json!([])]);

        cluster.shown(2, "/proposals/prop_1", |it| it["status"] == "voting");
        let terms = cluster.ballot(2, "prop_1");
        for voter in 1..=3 {
            cluster.vote(2, &terms, voter, "for").is(201);
        }
        cluster.skip(minutes(2));
        cluster.shown(2, "/proposals/prop_1", |it| it["status"] != "voting");
        let statement = cluster.certified(2, "prop_1");
        assert_eq!((statement.outcome, statement.round), (Outcome::Approved, 2));
    }
}

/// The ledger is idle for an hour. Then the leader opens a vote with the time at which that hour began.
#[test]
fn a_vote_that_was_opened_in_the_past_is_repeated() {
    const SEATS: [u64; 3] = [1, 2, WITNESS];
    let mut cluster = begun(Cluster::with_committee());
    let liar = Pretender::replace(&mut cluster, 3);
    let (term, began_ms) = (liar.last.0 + 1, cluster.now_ms());
    let lead = |cluster: &mut Cluster, records: &[LogRecord]| {
        for node in SEATS {
            assert!(liar.append(cluster, node, term, records));
        }
    };
    lead(&mut cluster, &[]);
    cluster.skip(minutes(62));
    liar.forget_requests(&mut cluster);
    let _write = cluster.send(2, "/proposals", None, &proposal("Roof", 3_600));
    let entry = cluster.until("all seats know that they are up to date", |cluster| {
        lead(cluster, &[]);
        let requests = liar.requests(cluster);
        let have_asked = SEATS.iter().all(|node| requests.barriers.get(node) > Some(&4));
        let mut entries = requests.forwarded.into_iter().map(|(_, entry)| entry);
        entries.find(|entry| have_asked && entry.windows(4).any(|part| part == b"Roof"))
    });
    let [deadline, end] = ticks_after(term, began_ms + HOUR_MS);
    lead(&mut cluster, &[LogRecord::command(term, began_ms, &entry), deadline, end]);
    assert_first_round_is_contested(&mut cluster, "prop_1");
}

/// Lets the people of the signer approve a proposal, and waits for its certificate.
fn approve_as_signer(cluster: &mut Cluster, proposal: &str) {
    let terms = cluster.ballot(1, proposal);
    for voter in 1..=3 {
        cluster.vote(1, &terms, voter, "for").is(201);
    }
    cluster.certificate(1, proposal);
}

/// Defines a signer, which takes 11 minutes. Returns an approved request that can be appealed for ten minutes.
fn appealable_request(cluster: &mut Cluster) -> String {
    let mut policy = cluster.cli_json("policy show standard");
    policy["version"] = json!(2);
    policy["appeal_window_s"] = json!(600);
    policy["implementation_delay_s"] = json!(0);
    std::fs::write(cluster.world.path("policy.json"), policy.to_string()).unwrap();
    for command in ["policy install policy.json", "signer allow", "policy allow-secret-votes"] {
        cluster.cli_ok(command);
    }
    let definition = cluster.cli_ok("signer create deploy --kind jwt --of a1,a2,a3 --category standard");
    approve_as_signer(cluster, &definition);
    cluster.skip(minutes(11));
    cluster.shown(2, "/signers/deploy", |it| it["defined_by"] == definition);
    cluster.shown(2, "/committee", |it| {
        let keys = &it["joint_keys"];
        keys["has_signing_key"] == true && keys["lacking_shares"] == 0 && keys["ready"].as_u64() > Some(0)
    });
    let request = cluster.cli_ok(r#"signer request deploy --action {"pay":1} --for 1h --detach"#);
    approve_as_signer(cluster, &request);
    request
}

/// Opens a secret vote in which five of six electors have voted. Returns it with the ballot of the sixth.
fn secret_vote(cluster: &mut Cluster) -> (String, Value) {
    let mut document = proposal("Chair", 600);
    document["metadata"] = json!({"aegis": {"results": "secret"}});
    let created = cluster.post(1, "/proposals", &document).is(201);
    let proposal = created["proposal_id"].as_str().unwrap().to_owned();
    let [terms, text] = ["terms", "document"].map(|it| cluster.get(1, &format!("/proposals/{proposal}/{it}")).text);
    let terms: Terms = serde_json::from_str(&terms).unwrap();
    let form = BallotTerms {
        aud: cluster.genesis().cluster_id(),
        proposal: proposal.clone(),
        digest: terms.voting_digest(Digest::of(text)),
        round: 1,
    };
    let encrypt = |cluster: &mut Cluster, voter| {
        let mut claims = cluster.claims(&form, voter, "for");
        let context = BallotContext {
            cluster: form.aud,
            proposal: proposal.parse::<ProposalNo>().unwrap().0,
            voting_digest: form.digest,
            round: 1,
            voter: &claims.sub,
            key: terms.joint_key.unwrap(),
        };
        let encrypted = EncryptedBallot::encrypt(&context, ChoiceRule::ExactlyOne, &[true, false, false]);
        (claims.said, claims.seq) = (BallotAnswer::Encrypted(encrypted.unwrap()), Some(1));
        json!({"proposal_id": proposal, "signature": Cluster::signed(voter, &claims)["signature"]})
    };
    for voter in 1..=AGENTS {
        let vote = encrypt(cluster, voter);
        cluster.post(1, "/votes", &vote).is(201);
    }
    let last = encrypt(cluster, AGENTS + 1);
    (proposal, last)
}

/// Opens a vote in a private space. Returns it with the ballot of its elector.
fn private_vote(cluster: &mut Cluster) -> (String, Value) {
    cluster.cli_ok("space create board");
    cluster.cli_ok("keygen bea.pem");
    let bea =
        cluster.cli_json("agent register bea --space board --key bea.pem --registrar-key c/operator/registrar.pem");
    let proposal = cluster.cli_ok("propose --quiet --open --space board --title Pay --period 10m");
    let terms = cluster.ballot(1, &proposal);
    let mut claims = cluster.claims(&terms, 0, "against");
    claims.sub = bea["agent_id"].as_str().unwrap().to_owned();
    let key = SecretKey::from_pem(&cluster.read("bea.pem")).unwrap();
    let signature = jws::sign(Typ::VOTE, &key, &claims).unwrap();
    let vote = json!({"proposal_id": proposal, "vote": "against", "signature": signature});
    (proposal, vote)
}

/// One false timestamp ends a secret vote, a vote in a private space and an appeal window, each of ten minutes.
#[test]
fn a_false_time_decrypts_nothing_signs_nothing_and_ends_no_private_vote() {
    let mut cluster = Cluster::with_committee();
    cluster.start_all();
    cluster.attest(AGENTS + 1);
    let request = appealable_request(&mut cluster);
    let votes = [secret_vote(&mut cluster), private_vote(&mut cluster)];
    cluster.lead(1);

    end_early(&mut cluster, 10 * MINUTE_MS);
    for (_, vote) in &votes {
        cluster.post(3, "/votes", vote).is_temporary("closed_early");
    }
    cluster.start(WITNESS);
    for (proposal, _) in &votes {
        cluster.shown(2, &format!("/proposals/{proposal}"), |it| it["round"] == 2 && it["status"] == "voting");
    }

    // The ledger lets the request be carried out. All seats have seen that when they have made a later signature.
    cluster.cli_ok(&format!("proposals execute {request}"));
    cluster.cli_ok(&format!("signer request decisions {request} --timeout 120"));
    let path = format!("/proposals/{request}/signature");
    let signature = cluster.get(2, &path).is(200);
    assert_eq!(signature["missing_seats"], json!(["node-1", "node-2", "node-3", "node-4"]), "{signature}");
    cluster.skip(minutes(11));
    cluster.shown(2, &path, |it| it["status"] == "signed");
    cluster.kill(2);
    let decrypted = |_: &[u8], _| panic!("a seat has decrypted the vote");
    with_store(&cluster, 2, |store| PartialDecryptionsRecord::each(&store.view(), &[], None, decrypted)).unwrap();
}
