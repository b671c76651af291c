//! A leader that leaves out or forges ballots, and a primary that proposes false results.

use aegis_committee::MESSAGES;
use aegis_ledger::{Ballot, Command, LEEWAY_S, Outcome, Principal, Receipt, SignedBallot, Statement};
use aegis_simulation::cluster::{AGENTS, BallotTerms, Cluster, proposal};
use aegis_simulation::lies::{decline, pre_prepare, submit};
use aegis_simulation::order::Declined;
use aegis_simulation::pretender::{Pretender, entry};
use aegis_testkit::{secret, sign_vote};

use crate::support::{assert_first_round_is_contested, assert_tables_agree, begun, seconds, set_seated};

const LIAR: u64 = 1;
const DISTRUSTED: &str = "aegis_nodes_distrusted";
/// With this patience, no validator complains during a scenario.
const NEVER_MS: u64 = 600_000;

/// Starts a cluster whose validators complain about a leader after this time.
fn led_by_liar(complaint_ms: u64) -> Cluster {
    let mut cluster = Cluster::with_committee();
    cluster.set("committee.complaint_ms", complaint_ms);
    // Its validator would be honest, and submit the dropped ballots itself.
    set_seated(&cluster, LIAR, false);
    begun(cluster)
}

/// The liar leaves out the ballots of `a3`. This sends one against the proposal through an honest node.
fn drop_ballot(cluster: &mut Cluster, terms: &BallotTerms) {
    decline(cluster, LIAR, Declined::ballots(3));
    let answer = cluster.vote(2, terms, 3, "against");
    assert!(matches!(answer.status, 429 | 500..), "{answer:?}");
}

fn behave(cluster: &mut Cluster) {
    decline(cluster, LIAR, Declined::default());
}

fn await_ballots(cluster: &mut Cluster, count: u32) {
    cluster.shown(2, "/proposals/prop_1/results", |it| it["results"]["total_votes"] == count);
}

#[test]
fn a_closing_that_omits_a_ballot_is_contested_and_voted_on_again() {
    let mut cluster = led_by_liar(NEVER_MS);
    let terms = cluster.open(2, "Skewed", 6);
    for voter in 1..=2 {
        cluster.vote(2, &terms, voter, "for").is(201);
    }
    drop_ballot(&mut cluster, &terms);
    assert_first_round_is_contested(&mut cluster, "prop_1");

    behave(&mut cluster);
    let again = cluster.ballot(2, "prop_1");
    assert_ne!(again.digest, terms.digest);
    for voter in 1..=AGENTS {
        let choice = if voter > 2 { "against" } else { "for" };
        cluster.vote(2, &again, voter, choice).is(201);
    }
    let statement = cluster.certified(2, "prop_1");
    assert_eq!((statement.outcome, statement.round), (Outcome::Rejected, 2));

    // Everybody can see the ballot that was left out, which explains the second vote.
    let first = &cluster.get(2, "/proposals/prop_1/rounds").is(200)["rounds"][0];
    assert!(first["outcome"] == "contested" && first["omitted"].to_string().contains("a3"), "{first}");
    let envelope = cluster.get(2, "/proposals/prop_1/certificate?round=1").text;
    let contested = Statement::parse(cluster.verify(&envelope).statement()).unwrap();
    assert_eq!((Some(contested.ordinal), contested.outcome), (statement.supersedes, Outcome::Contested));
    assert_tables_agree(&mut cluster);
}

/// The opponent has no other ballot, and the deadline is far away.
#[test]
fn a_hold_during_which_a_ballot_was_hidden_is_contested() {
    let mut cluster = led_by_liar(NEVER_MS);
    cluster.cli_ok("propose --open --title Tuesdays --hold 1");
    let terms = cluster.ballot(2, "prop_1");
    drop_ballot(&mut cluster, &terms);
    cluster.run_for(seconds(2));
    for voter in 1..=2 {
        cluster.vote(2, &terms, voter, "for").is(201);
    }
    assert_first_round_is_contested(&mut cluster, "prop_1");
    assert!(cluster.get(2, "/proposals/prop_1").is(200)["passing_since"].is_null());

    behave(&mut cluster);
    let again = cluster.ballot(2, "prop_1");
    for voter in 1..=2 {
        cluster.vote(2, &again, voter, "for").is(201);
    }
    let statement = cluster.certified(2, "prop_1");
    assert_eq!((statement.outcome, statement.round), (Outcome::Approved, 2));
}

#[test]
fn a_ballot_that_was_dropped_is_submitted_again() {
    let mut cluster = led_by_liar(NEVER_MS);
    let terms = cluster.propose(2, "Late");
    drop_ballot(&mut cluster, &terms);
    behave(&mut cluster);
    await_ballots(&mut cluster, 1);
}

/// The leader answers at once, so the validators get only the hash of the ballot from its node, which has no seat.
#[test]
fn a_ballot_that_was_answered_but_not_counted_is_fetched_and_submitted_again() {
    let mut cluster = led_by_liar(NEVER_MS);
    let terms = cluster.propose(2, "Early");
    let mut claims = cluster.claims(&terms, 3, "for");
    claims.iat += LEEWAY_S + 5;
    let answer = cluster.post(LIAR, "/votes", &Cluster::signed(3, &claims));
    assert_eq!(answer.body["code"], "expired_statement", "{answer:?}");
    await_ballots(&mut cluster, 1);
}

#[test]
fn a_leader_that_drops_ballots_is_replaced() {
    let mut cluster = led_by_liar(2_000);
    let terms = cluster.propose(2, "Dropped");
    cluster.vote(2, &terms, 1, "for").is(201);
    drop_ballot(&mut cluster, &terms);
    await_ballots(&mut cluster, 2);
    assert_ne!(cluster.leader(), LIAR);
    for id in 2..=4 {
        cluster.metric_is(id, DISTRUSTED, 1);
    }
    cluster.until("the status says how to trust node 1 again", |cluster| {
        cluster.cli_ok("status").contains("aegis committee trust 1").then_some(())
    });
    behave(&mut cluster);
    let remedy = cluster.finding("distrusted_node")["remedy"].to_string();
    let command = remedy.split('`').find_map(|part| part.strip_prefix("aegis "));
    assert_eq!(cluster.cli_ok(command.expect(&remedy)), "node 1 may lead again");
    for id in 2..=4 {
        cluster.metric_is(id, DISTRUSTED, 0);
    }
    assert!(!cluster.doctor().to_string().contains("distrusted_node"));
    cluster.lead(LIAR);
}

#[test]
fn a_voter_that_is_down_does_not_excuse_a_leader_that_commits_and_drops_ballots() {
    let mut cluster = led_by_liar(2_000);
    let terms = cluster.propose(2, "Dropped");
    cluster.kill(3);
    cluster.run_for(seconds(6));
    drop_ballot(&mut cluster, &terms);
    cluster.until("the liar is distrusted", |cluster| {
        cluster.try_post(LIAR, "/proposals", None, &proposal("Other", 3_600));
        cluster.run_for(seconds(1));
        (cluster.metric(2, DISTRUSTED) == Some(1)).then_some(())
    });
}

/// One seat's complaint is not enough, so the others have to learn that its message is missing.
#[test]
fn a_leader_that_drops_the_key_messages_of_one_seat_is_replaced() {
    let mut cluster = led_by_liar(2_000);
    let declined = Declined { key_messages_of: Some(1), ..Declined::default() };
    decline(&mut cluster, LIAR, declined);
    cluster.cli_ok("policy allow-secret-votes");
    for id in 2..=4 {
        cluster.metric_is(id, DISTRUSTED, 1);
    }
    cluster.shown(2, "/committee", |it| it["joint_keys"]["ready"].as_u64() > Some(0));
}

#[test]
fn a_leader_that_raises_its_term_and_drops_ballots_is_replaced() {
    let mut cluster = begun(Cluster::with_committee());
    let terms = cluster.propose(1, "Dropped");
    let liar = Pretender::replace(&mut cluster, 3);
    let (began, mut sent) = (cluster.world.now(), None);
    cluster.until("the liar is distrusted", |cluster| {
        let term = liar.last.0 + 1 + (cluster.world.now() - began).as_secs() / 3;
        for node in [1, 2, 4] {
            liar.append(cluster, node, term, &[]);
        }
        if sent.is_none() {
            let vote = Cluster::signed(1, &cluster.claims(&terms, 1, "for"));
            sent = cluster.send(2, "/votes", None, &vote);
        }
        cluster.has_logged(2, "the leader is treated as failed").then_some(())
    });
    assert!(cluster.world.now() - began < seconds(20));
    await_ballots(&mut cluster, 1);
}

#[test]
fn a_forged_ballot_in_the_log_does_not_replace_the_voters_own_one() {
    let mut cluster = led_by_liar(NEVER_MS);
    let terms = cluster.propose(2, "Forged");
    let claims = cluster.claims(&terms, 3, "against");
    // The header and the claims are the voter's, but the signature is not.
    let [own, other] = [3, 4].map(|signer| sign_vote(signer, &claims));
    let jws = format!("{}.{}", own.rsplit_once('.').unwrap().0, other.rsplit_once('.').unwrap().1);
    let genuine = SignedBallot::parse(&other).unwrap();
    genuine.verify_for_others(&secret(4).public()).unwrap();
    let justification = None;
    let forged = entry(Principal::Voters, Command::Cast(vec![Ballot { jws, justification }]));
    let answer = submit(&mut cluster, LIAR, forged.encode_with_hints(vec![genuine.hint().unwrap()]));
    let Ok(Receipt::Cast(receipts)) = answer.unwrap().outcome else {
        panic!("the ledger has refused the whole entry");
    };
    assert_eq!(receipts[0].as_ref().unwrap_err().code(), "bad_signature");
    cluster.approve(2, &terms);
    assert_eq!(cluster.certified(2, "prop_1").ballots_count, u64::from(AGENTS));
    assert_tables_agree(&mut cluster);
}

/// The grace period after a deadline lets the ballot in.
#[test]
fn ballots_without_a_leader_count_even_if_the_deadline_passes() {
    let mut cluster = begun(Cluster::with_committee());
    let terms = cluster.open(1, "Outage", 4);
    cluster.kill(2);
    cluster.kill(3);
    assert!(cluster.vote(1, &terms, 1, "for").status >= 500);
    cluster.run_for(seconds(2));
    cluster.start_all();
    assert_eq!(cluster.certified(1, "prop_1").ballots_count, 1);
    assert_tables_agree(&mut cluster);
}

/// The primary of view 0 proposes these outcomes for the first closing, which is then certified in a later view.
fn with_lying_primary(outcomes: &[&str]) -> Cluster {
    let mut cluster = begun(Cluster::with_committee());
    cluster.lead(2);
    let liar = Pretender::replace(&mut cluster, LIAR);
    let proposals = outcomes.iter().map(|it| pre_prepare(&cluster, LIAR, 1, it)).collect();
    liar.stream(&mut cluster, MESSAGES, proposals);
    let proposal = cluster.decide(2, "A decision");
    assert_eq!(cluster.certified(2, &proposal).outcome, Outcome::Approved);
    let envelope = cluster.certificate(2, &proposal);
    assert!(cluster.verify(&envelope).view() > 0);
    cluster
}

#[test]
fn a_primary_whose_statement_contradicts_the_ledgers_is_replaced() {
    let mut cluster = with_lying_primary(&["rejected"]);
    for id in 2..=4 {
        let series = r#"aegis_committee_disagreements_total{seat="0",field="audit_entry"}"#;
        cluster.metric_is(id, series, 1);
        assert_eq!(cluster.logged(id, "differs from this ledger").field::<u8>("primary"), 0);
    }
}

#[test]
fn a_primary_that_equivocates_is_convicted_and_replaced() {
    let mut cluster = with_lying_primary(&["approved", "rejected"]);
    // Two validators that see the contradiction replace the primary, maybe before the third one has got both messages.
    let series = r#"aegis_committee_evidence_total{seat="0"}"#;
    let witnesses = Vec::from_iter((2..=4).filter(|id| cluster.metric(*id, series) == Some(1)));
    assert!(witnesses.len() >= 2, "{witnesses:?}");
    for id in witnesses {
        let endpoint = Cluster::endpoint(id);
        let said = cluster.cli_ok(&format!("--endpoint {endpoint} committee evidence --genesis c/genesis.json"));
        assert!(said.contains("pre_prepare") && said.contains("yes"), "{said}");
    }
}
