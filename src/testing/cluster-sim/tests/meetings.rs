//! A meeting goes on while its leader lies or dies, and while its committee changes.

use std::fs;
use std::time::Duration;

use aegis_crypto::claims::{CommandClaims, OrderClaims};
use aegis_crypto::{Digest, Typ, jws};
use aegis_ledger::{LedgerTime, Outcome};
use aegis_simulation::cluster::{AGENTS, Answer, BallotTerms, Cluster};
use aegis_simulation::lies::decline;
use aegis_simulation::order::Declined;
use aegis_testkit::room::rules_document;
use aegis_testkit::{secret, sign_command};
use serde_json::{Value, json};

use crate::support::{HOUR_MS, assert_tables_agree, begun, minutes, seconds, set_seated, verify_bundle, vote_secretly};

const CHAIR: u32 = 1;
const MOTION: &str = "prop_2";

fn act(cluster: &mut Cluster, member: u32, kind: (&str, &str), fields: Value) -> Value {
    let answer = try_act(cluster, member, kind, fields);
    assert!(answer.status < 300, "{answer:?}");
    answer.body
}

/// Signs an act as a member, and sends it to node 2.
fn try_act(cluster: &mut Cluster, member: u32, (name, route): (&str, &str), mut fields: Value) -> Answer {
    let document = aegis_crypto::canonicalize(&json!({name: fields}).to_string(), 16).unwrap();
    let claims = CommandClaims {
        aud: cluster.genesis().cluster_id(),
        sub: format!("a{member}"),
        order: OrderClaims::Act { digest: Digest::of(document) },
        jti: None,
        seq: Some(cluster.now_ms()),
        iat: (cluster.now_ms() / 1_000).cast_signed(),
        exp: None,
    };
    fields["signature"] = json!(sign_command(member, &claims));
    let meeting = fields.as_object_mut().unwrap().remove("meeting");
    let path = meeting.map_or_else(String::new, |id| format!("/{}/{route}", id.as_str().unwrap()));
    cluster.post(2, &format!("/meetings{path}"), &fields)
}

/// Opens a vote with these settings, and returns the meeting's id.
fn open_motion(cluster: &mut Cluster, present: u32, mut settings: Value) -> Value {
    cluster.cli_ok("space role a1 manager");
    cluster.post(2, "/proposals", &rules_document(&json!({"notice_days": 0, "last_call_s": 15}))).is(201);
    let terms = cluster.ballot(2, "prop_1");
    for member in 1..=present {
        cluster.vote(2, &terms, member, "for").is(201);
    }
    cluster.certificate(2, "prop_1");
    // The time for appeals and the delay of the rules pass.
    for _ in 0..2 {
        cluster.skip(minutes(4 * 24 * 60));
        cluster.run_for(seconds(3));
    }
    cluster.shown(2, "/meetings", |it| it["rules"].is_object());
    let start = cluster.now_ms() / 1_000 * 1_000;
    let [starts_at, ends_at] = [start, start + HOUR_MS].map(|ms| LedgerTime(ms).rfc3339());
    let plan = json!({
        "title": "Meeting", "place": "Hall", "starts_at": starts_at, "ends_at": ends_at, "chair": "a1", "secretary": "a2", "deputy": null,
    });
    let meeting = act(cluster, CHAIR, ("plan_meeting", ""), plan)["meeting_id"].take();
    act(cluster, CHAIR, ("give_notice", "notice"), json!({"meeting": meeting, "proposals": [], "agenda": null}));
    settings["meeting"] = meeting.clone();
    let mut motion = json!({
        "title": "Motion", "description": "", "type": "decision", "content": {}, "voting_deadline": ends_at,
        "metadata": {"aegis": settings},
    });
    let digest = Digest::of(aegis_crypto::canonicalize(&motion.to_string(), 16).unwrap());
    let claims =
        json!({"aud": terms.aud, "sub": "a1", "digest": digest, "jti": "motion", "iat": cluster.now_ms() / 1_000});
    motion["signature"] = json!(jws::sign(Typ::PROPOSAL, &secret(CHAIR), &claims).unwrap());
    cluster.post(2, "/proposals", &motion).is(201);
    for member in 1..=present {
        act(cluster, member, ("attend", "attendance"), json!({"meeting": meeting, "leave": false}));
    }
    act(cluster, CHAIR, ("open_vote", "votes"), json!({"meeting": meeting, "proposal": MOTION}));
    meeting
}

/// Opens a vote in which the chair is for the motion and one member against. Returns its terms and the meeting's id.
fn tied_vote(cluster: &mut Cluster) -> (BallotTerms, Value) {
    let meeting = open_motion(cluster, AGENTS, json!({}));
    let terms = cluster.ballot(2, MOTION);
    cluster.vote(2, &terms, CHAIR, "for").is(201);
    cluster.vote(2, &terms, 2, "against").is(201);
    (terms, meeting)
}

/// Begins the last call, and returns its end.
fn call_last(cluster: &mut Cluster, meeting: &Value, round: u32) -> u64 {
    act(cluster, CHAIR, ("call_last", "last-call"), json!({"meeting": meeting, "proposal": MOTION, "round": round}));
    cluster.now_ms() + 15_000
}

fn run_until(cluster: &mut Cluster, ms: u64) {
    cluster.run_for(Duration::from_millis(ms - cluster.now_ms()));
}

#[test]
fn a_leader_that_drops_the_last_ballot_of_a_meeting_makes_it_vote_again() {
    let mut cluster = Cluster::with_committee();
    cluster.set("committee.complaint_ms", 600_000);
    set_seated(&cluster, 1, false);
    let mut cluster = begun(cluster);
    let (terms, meeting) = tied_vote(&mut cluster);
    let end = call_last(&mut cluster, &meeting, 1);
    decline(&mut cluster, 1, Declined::ballots(3));
    run_until(&mut cluster, end - 1_000);
    assert_ne!(cluster.vote(2, &terms, 3, "for").status, 201);
    cluster.shown(2, &format!("/proposals/{MOTION}"), |it| it["round"] == 2);

    decline(&mut cluster, 1, Declined::default());
    let again = cluster.ballot(2, MOTION);
    cluster.vote(2, &again, 3, "for").is(201);
    call_last(&mut cluster, &meeting, 2);
    let statement = cluster.certified(2, MOTION);
    assert_eq!((statement.outcome, statement.round), (Outcome::Approved, 2));
    for round in [1, 2] {
        cluster.cli_ok(&format!("proposals bundle {MOTION} --round {round} --out bundle-{round}"));
        let said = cluster.cli_ok(&format!("verify --genesis c/genesis.json --bundle bundle-{round}"));
        assert!(round == 2 || said.contains("contested"), "{said}");
    }
    assert_tables_agree(&mut cluster);
}

#[test]
fn the_last_ballot_of_a_meeting_counts_although_the_leader_dies_during_the_call() {
    let mut cluster = begun(Cluster::with_committee());
    let (terms, meeting) = tied_vote(&mut cluster);
    let end = call_last(&mut cluster, &meeting, 1);
    run_until(&mut cluster, end - 1_200);
    cluster.kill(1);
    run_until(&mut cluster, end - 1_000);
    cluster.vote(2, &terms, 3, "for");
    let statement = cluster.certified(2, MOTION);
    assert_eq!((statement.outcome, statement.round), (Outcome::Approved, 1));
}

#[test]
fn a_leader_that_drops_a_departure_is_replaced_and_the_departure_counts() {
    let mut cluster = Cluster::with_committee();
    cluster.set("committee.complaint_ms", 2_000);
    set_seated(&cluster, 1, false);
    let mut cluster = begun(cluster);
    let (_, meeting) = tied_vote(&mut cluster);
    decline(&mut cluster, 1, Declined { meeting_statements: true, ..Declined::default() });
    try_act(&mut cluster, 4, ("attend", "attendance"), json!({"meeting": meeting, "leave": true}));
    cluster.shown(3, &format!("/meetings/{}", meeting.as_str().unwrap()), |it| it["present"] == AGENTS - 1);
    assert_ne!(cluster.leader(), 1);
}

#[test]
fn the_minutes_verify_although_the_committee_changes_during_a_vote() {
    let mut cluster = begun(Cluster::with_committee());
    let (terms, meeting) = tied_vote(&mut cluster);
    cluster.rotate_key(2, 3);
    cluster.vote(2, &terms, 3, "for").is(201);
    call_last(&mut cluster, &meeting, 1);
    cluster.certificate(2, MOTION);
    let ending = json!({"meeting": meeting});
    act(&mut cluster, CHAIR, ("end_meeting", "end"), ending);
    let draft = json!({"meeting": meeting, "salt": Digest::ZERO, "notes": null});
    act(&mut cluster, CHAIR, ("draft_minutes", "drafts"), draft);
    let path = format!("/meetings/{}", meeting.as_str().unwrap());
    let digest = cluster.get(2, &path).is(200)["minutes"]["digest"].take();
    for officer in [CHAIR, 2] {
        let signed = json!({"meeting": meeting, "digest": digest});
        act(&mut cluster, officer, ("sign_minutes", "signatures"), signed);
    }
    let file = cluster.get(2, &format!("{path}/bundle")).text;
    fs::write(cluster.world.path("minutes.json"), file).unwrap();
    let said = cluster.cli_ok("verify --genesis c/genesis.json --minutes minutes.json");
    assert!(said.contains("Motion") && said.contains("approved"), "{said}");
}

#[test]
fn half_of_those_present_reject_a_secret_motion_in_the_same_words_everywhere() {
    const RULE: &str = "It passes if more than half of all who are present or represented are for it.";
    let cluster = &mut Cluster::with_committee();
    cluster.start_all();
    cluster.attest(6);
    cluster.cli_ok("policy allow-secret-votes");
    let meeting = open_motion(cluster, 6, json!({"majority": "present", "results": "secret"}));
    let page = |cluster: &mut Cluster, path: &str| cluster.get_root(2, &format!("/{path}")).unwrap().text;
    for ballot in [page(cluster, MOTION), cluster.cli_ok(&format!("proposals show {MOTION}"))] {
        assert!(ballot.contains(RULE), "{ballot}");
    }
    for (voter, choice) in (1..).zip(["for", "for", "for", "against", "abstain"]) {
        vote_secretly(cluster, voter, MOTION, choice);
    }
    call_last(cluster, &meeting, 1);
    assert_eq!(cluster.certified(2, MOTION).outcome, Outcome::Rejected);
    cluster.cli_ok(&format!("proposals bundle {MOTION} --out bundle"));
    assert!(cluster.read("bundle").contains(r#""tally_version":"13""#));
    for said in [
        page(cluster, MOTION),
        page(cluster, "minutes"),
        page(cluster, &format!("meetings/{}/minutes", meeting.as_str().unwrap())),
        cluster.cli_ok(&format!("results {MOTION}")),
        verify_bundle(cluster),
    ] {
        assert!(said.contains(RULE) && said.contains("3 of the 6 present voted for it; 4 are needed"), "{said}");
    }
}

#[test]
fn a_restore_says_that_it_cancels_the_open_vote_of_a_meeting() {
    let mut cluster = begun(Cluster::with_committee());
    tied_vote(&mut cluster);
    cluster.cli_ok("snapshot save open");
    cluster.skip(minutes(24 * 60));
    let said = cluster.restore("open");
    assert!(said.contains(&format!("Tell their chairs:\n  {MOTION}")), "{said}");
    assert_eq!(said.matches(MOTION).count(), 1, "{said}");
    cluster.shown(2, &format!("/proposals/{MOTION}"), |it| it["status"] == "cancelled");
}
