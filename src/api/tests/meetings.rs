//! The files of a meeting, as a node serves them. Both verifiers check them, also after a leader has forged its tables and
//! the whole committee has certified the result.

use std::io::Cursor;
use std::path::Path;

use aegis_crypto::Digest;
use aegis_explain::{DecisionTexts, Explanation};
use aegis_ledger::meetings::{MeetingEntry, MeetingEvent, RoundOf};
use aegis_ledger::*;
use aegis_testkit::room::*;
use aegis_verify::{BundleFile, Checks, ProvenMinutes};
use serde_json::{Value, json};

use crate::support::node::{TestNode, TestNodeState};
use crate::support::world::*;

async fn serving(room: &Room) -> ApiWorld {
    let World { ledger, tables, index, genesis, .. } = room.world.again();
    let node = TestNode::new(genesis);
    *node.state.lock().unwrap() = TestNodeState { ledger, tables, index };
    ApiWorld::over(node, |_| ()).await
}

/// Returns the message of the check that fails.
fn verdict(verify: impl FnOnce(&mut Checks<'_>) -> Result<(), aegis_verify::VerifyError>) -> Result<(), String> {
    verify(&mut Checks::new(&mut Vec::new())).map_err(|error| format!("{error:?}"))
}

/// Returns the verdict on a bundle, after checking that `examples/verify_bundle.py` agrees.
async fn verify_bundle(room: &Room, no: ProposalNo, name: &str) -> Result<(), String> {
    let (node, genesis) = (serving(room).await, &room.world.genesis);
    let bundle = node.read(&format!("/proposals/{no}/bundle")).await.to_string();
    let own = verdict(|checks| {
        let file = BundleFile::open(checks, Cursor::new(bundle.clone()))?;
        file.recount(checks, genesis, Vec::new()).map(drop)
    });
    assert_python_agrees(genesis, name, &bundle, &own);
    own
}

fn assert_python_agrees(genesis: &Genesis, name: &str, bundle: &str, own: &Result<(), String>) {
    aegis_testkit::needs!("python3-cryptography");
    let folder = tempfile::tempdir().unwrap();
    let files = [("genesis.json", genesis.bytes()), (name, bundle.as_bytes())].map(|(name, bytes)| {
        std::fs::write(folder.path().join(name), bytes).unwrap();
        folder.path().join(name)
    });
    let script = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../examples/verify_bundle.py");
    let other = std::process::Command::new("/usr/bin/python3").arg("-B").arg(script).args(files).output().unwrap();
    assert!(other.stderr.is_empty() && other.status.success() == own.is_ok(), "{name}: {own:?}, {other:?}");
}

fn election(aegis: &Value) -> Value {
    json!({"method": "plurality", "options": ["oak", "elm", NONE_OPTION], "metadata": {"aegis": aegis}})
}

/// Returns a meeting that has ended, and its votes.
fn held() -> (Room, Vec<ProposalNo>) {
    let mut room = Room::planned(12, &json!({}));
    let votes = [
        ("Motion", json!({"metadata": {"aegis": {"majority": "present"}}})),
        ("Chair", election(&json!({"majority": "absolute", "none_of_these": true}))),
        ("Treasurer", election(&json!({"tie": "undecided"}))),
        ("Picnic", json!({"metadata": {"aegis": {"results": "always"}}})),
        ("Alarm", json!({})),
    ];
    let votes = votes.map(|(title, changes)| room.submit(CHAIR, title, &changes).unwrap());
    room.begin(1..=5);
    room.give_proxy(10, 5);
    room.decide(votes[0], &["for", "for", "for"]);
    room.decide(votes[1], &["oak", "oak", "elm", NONE_OPTION]);
    room.decide(votes[2], &["oak", "elm"]);
    for member in [CHAIR, 4] {
        room.act(member, acts::RecordLot { meeting: room.id, proposal: votes[2], winners: vec!["elm".to_owned()] })
            .unwrap();
    }
    room.open(votes[3]);
    room.cast(votes[3], &["against", "against", "for", "abstain"]);
    room.world.administer(Ordered::RemoveAgent { agent: id(4) }).unwrap();
    room.world.cast(5, votes[3], Choice::For).unwrap();
    room.close(votes[3]);
    room.open(votes[4]);
    room.cast(votes[4], &["for"]);
    room.act(DEPUTY, room.cancelling(votes[4], Some("A fire alarm"))).unwrap();
    room.world.certify_waiting();
    (room, votes.into())
}

#[tokio::test]
async fn both_verifiers_accept_the_votes_of_a_meeting() {
    let (room, votes) = held();
    // The certificate of the cancelled vote is as hidden as its answers.
    for no in votes[..4].iter().copied().chain([room.record().meeting.basis.adopted_by]) {
        assert_eq!(verify_bundle(&room, no, &format!("{no}.json")).await, Ok(()));
    }
}

/// Opens a vote among six who are present, and raises the level while it is open.
fn vote_of_six(level: Level, answers: &[&str]) -> (Room, ProposalNo) {
    let mut room = Room::planned_in(World::with_committee_at(level, 4).and_agents(9), 9, &json!({}));
    let settings = json!({"metadata": {"aegis": {"majority": "present", "results": "always"}}});
    let no = room.submit(CHAIR, "Motion", &settings).unwrap();
    room.begin(1..=5);
    room.give_proxy(6, 5);
    room.open(no);
    room.cast(no, answers);
    room.world = room.world.raised_to(Level::LATEST);
    room.world.restart();
    (room, no)
}

#[tokio::test]
async fn half_of_those_present_are_a_majority_only_in_a_vote_that_opened_at_level_7() {
    let (half, more) = (["for", "for", "for", "abstain", "against"], ["for", "for", "for", "for", "against"]);
    for (level, answers, outcome, version, rule, support) in [
        (Level::Seven, half, Outcome::Approved, "8", "at least half", "3 of the 6 present voted for it; 3 are needed"),
        (
            Level::Eight,
            half,
            Outcome::Rejected,
            "11",
            "more than half",
            "3 of the 6 present voted for it; 4 are needed",
        ),
        (Level::Eight, more, Outcome::Approved, "8", "more than half", "4 of the 6 present voted for it; 4 are needed"),
    ] {
        let (mut room, no) = vote_of_six(level, &answers);
        assert_eq!(room.close(no), outcome);
        assert_eq!(verify_bundle(&room, no, "bundle.json").await, Ok(()));
        let node = serving(&room).await;
        let results = node.read(&format!("/proposals/{no}/results")).await;
        let is_affected = results["outcome"] == "approved" && results["present"]["shares"]["for"] == 0.5;
        assert_eq!(is_affected, level == Level::Seven);
        let mut bundle = node.read(&format!("/proposals/{no}/bundle")).await;
        assert_eq!(bundle["terms"]["tally_version"], version);
        let recount = |bundle: &Value| {
            let mut lines = Vec::new();
            let checks = &mut Checks::new(&mut lines);
            BundleFile::open(checks, Cursor::new(bundle.to_string()))?.recount(checks, &room.world.genesis, Vec::new())
        };
        let proven = recount(&bundle).unwrap();
        let without_policy = DecisionTexts::read(proven.document(), proven.result().as_canonical());
        for texts in [DecisionTexts::of_bundle(&proven), without_policy] {
            let rows = Explanation::of_decision(&proven.decision().statement, &texts.unwrap(), None).rows;
            let row = |name| rows.iter().find(|row| row.name == name).unwrap().value.as_str();
            assert_eq!((row("threshold"), row("support")), (rule, support));
        }
        bundle["terms"]["tally_version"] = json!(if version == "8" { "11" } else { "8" });
        assert!(recount(&bundle).is_err());
    }
}

#[tokio::test]
async fn a_vote_that_is_cancelled_at_exactly_half_keeps_the_released_tally_version() {
    let (mut room, no) = vote_of_six(Level::Eight, &["for", "abstain"]);
    room.act(CHAIR, room.cancelling(no, Some("A fire alarm"))).unwrap();
    room.world.recount_and_certify(no);
    assert_eq!(room.world.result(no)["rules"]["tally_version"], "8");
    assert_eq!(verify_bundle(&room, no, "bundle.json").await, Ok(()));
}

#[tokio::test]
async fn a_departure_can_leave_exactly_half_of_those_present() {
    let (mut room, no) = vote_of_six(Level::Eight, &["for", "for", "against", "against"]);
    room.world.administer(Ordered::RemoveAgent { agent: id(6) }).unwrap();
    room.world.cast(5, no, Choice::For).unwrap();
    assert_eq!(room.close(no), Outcome::Rejected);
    assert_eq!(room.world.result(no)["rules"]["tally_version"], "12");
    assert_eq!(verify_bundle(&room, no, "bundle.json").await, Ok(()));
}

#[tokio::test]
async fn the_minutes_name_a_member_who_was_a_reader_for_one_vote() {
    let mut room = Room::planned(12, &json!({}));
    let votes = ["First", "Second"].map(|title| room.submit(CHAIR, title, &json!({})).unwrap());
    room.begin(1..=5);
    for (no, role) in votes.into_iter().zip([Role::Reader, Role::Member]) {
        let granted = acts::GrantRole { agent: id(9), role };
        room.world.act(Principal::Administrator, granted.into()).unwrap();
        room.decide(no, &["for"]);
    }
    let minutes = serving(&room).await.read(&format!("/meetings/{}/minutes", room.id)).await;
    let [first, second] = votes.map(|no| no.to_string());
    let expected = json!([
        {"agent_id": id(9), "proposal_id": first, "before": 1, "after": null},
        {"agent_id": id(9), "proposal_id": second, "before": null, "after": 1},
    ]);
    assert_eq!(minutes["changes"], expected);
}

fn alter<R: Record>(room: &mut Room, row_key: Vec<u8>, change: impl FnOnce(&mut R)) {
    let mut record = R::read_row(&room.world.tables, &row_key).unwrap().unwrap();
    change(&mut record);
    room.world.tables.write(vec![record.put_row(row_key)]);
}

/// Appends an entry to the log, and lets an open vote end a number of seconds from now.
fn forge(room: &mut Room, no: ProposalNo, entries: &[MeetingEntry], seconds: u64) {
    let mut record = room.record();
    let row_key = room.world.tables.get(Table::MeetingKeys, room.id.as_bytes()).unwrap().unwrap();
    let meeting = &mut record.meeting;
    for entry in entries {
        room.world.tables.write(vec![entry.put_row([&row_key[..], &meeting.entries.to_be_bytes()].concat())]);
        (meeting.entries, meeting.root) = (meeting.entries + 1, entry.root_after(meeting.root));
    }
    let (entries, root, at) = (meeting.entries, meeting.root, LedgerTime(room.world.now));
    room.world.tables.write(vec![record.put_row(row_key)]);
    alter(room, key::proposal(no), |vote: &mut ProposalRecord| {
        let terms = vote.frozen.as_mut().unwrap().meeting.as_mut().unwrap();
        *terms = MeetingTerms { entries, root, last_call: Some(LastCall { at, ends: at.plus_s(seconds) }), ..*terms };
    });
    room.world.ledger = Ledger::load(&room.world.tables, &room.world.genesis).unwrap();
    room.world.end_last_call(no);
}

#[tokio::test]
async fn neither_validators_nor_verifiers_accept_a_forged_last_call_or_attendee() {
    let open = |results| {
        let mut room = Room::planned(9, &json!({}));
        let no = room.submit(CHAIR, "Motion", &json!({"metadata": {"aegis": {"results": results}}})).unwrap();
        room.begin(1..=4);
        room.open(no);
        room.cast(no, &["for"]);
        room.world.wait_s(60);
        (room, no)
    };
    let ((hidden, no), (visible, _)) = (open("at_end"), open("always"));
    let call = |room: &Room, signer| room.signed_entry(CHAIR, signer, MeetingEvent::CallLast(room.last_call(no)));
    let invented = hidden.signed_entry(9, 8, MeetingEvent::Attend(acts::Attend { meeting: hidden.id, leave: false }));
    let event = MeetingEvent::AllVoted(RoundOf { proposal: no, round: 1 });
    let all_voted = MeetingEntry { by: None, statement: None, event, ..call(&hidden, CHAIR) };
    for (name, room, entries, seconds) in [
        ("honest", &hidden, vec![call(&hidden, CHAIR)], LAST_CALL_S),
        ("forged-shorter", &hidden, vec![call(&hidden, CHAIR)], LAST_CALL_S - 1),
        ("forged-uncalled", &hidden, vec![], LAST_CALL_S),
        ("forged-other-key", &hidden, vec![call(&hidden, 4)], LAST_CALL_S),
        ("forged-all-voted", &hidden, vec![all_voted], LAST_CALL_S),
        ("forged-attendee", &hidden, vec![invented, call(&hidden, CHAIR)], LAST_CALL_S),
        ("forged-visible", &visible, vec![call(&visible, CHAIR)], LAST_CALL_S),
    ] {
        let mut room = room.again();
        forge(&mut room, no, &entries, seconds);
        let world = &mut room.world;
        let recount = query::recount(&world.tables, &world.genesis, no).unwrap().unwrap();
        let recounted = recount
            .map_err(|error| error.to_string())
            .and_then(|it| it.check(&world.statement(2).unwrap()).map_err(|error| error.to_string()));
        assert_eq!(recounted.is_ok(), name == "honest", "{name}: {recounted:?}");
        world.certify_waiting();
        // A node cannot even write the bundle if it knows no key for a signature.
        if serving(&room).await.get(&format!("/proposals/{no}/bundle")).send().await.status.is_success() {
            let verdict = verify_bundle(&room, no, &format!("{name}.json")).await;
            assert_eq!(verdict.is_ok(), name == "honest", "{name}: {verdict:?}");
        } else {
            assert!(["forged-other-key", "forged-attendee"].contains(&name), "{name}");
        }
    }
}

#[tokio::test]
async fn minutes_verify_only_if_they_are_signed_and_complete() {
    let (mut room, _) = held();
    let (meeting, digest, genesis) = (room.id, room.draft("The elm has declined.").digest, room.world.genesis.clone());
    let download = async |room: &Room| serving(room).await.read(&format!("/meetings/{meeting}/bundle")).await;
    let verify = |file: &Value| {
        verdict(|checks| ProvenMinutes::verify(checks, file.to_string().as_bytes(), &genesis, &[]).map(drop))
    };
    room.act(SECRETARY, acts::SignMinutes { meeting, digest }).unwrap();
    assert!(verify(&download(&room).await).unwrap_err().contains("Unsigned(1)"));
    room.act(CHAIR, acts::SignMinutes { meeting, digest }).unwrap();
    let file = download(&room).await;
    assert_eq!(verify(&file), Ok(()));

    let notes = file.to_string().replace("The elm has", "The oak has");
    assert!(verify(&notes.parse().unwrap()).unwrap_err().contains("Text"));
    // The first bundle is that of the rules. The last two entries are the signatures.
    for (list, places) in [("/bundles", 1..5), ("/meeting/log", 0..file["meeting"]["log"].as_array().unwrap().len())] {
        for place in places {
            let mut shorter = file.clone();
            shorter.pointer_mut(list).unwrap().as_array_mut().unwrap().remove(place);
            assert!(verify(&shorter).is_err(), "{list} without {place}");
        }
    }

    let erase = acts::EraseTexts { agent: id(SECRETARY), proposal: None, ground: None };
    room.world.act(Principal::Administrator, erase.into()).unwrap();
    while let Some(due) = room.world.ledger.next_erasure_at() {
        room.world.tick_at(due.0.max(room.world.now));
    }
    let erased = download(&room).await;
    assert!(!erased.to_string().contains("declined"));
    assert_eq!(verify(&erased), Ok(()));
    assert_eq!(serving(&room).await.get(&format!("/meetings/{}", Digest::ZERO)).send().await.status, 404);
}
