//! Amendments and elections.

use aegis_ledger::MeetingFault::*;
use aegis_ledger::*;
use aegis_testkit::room::*;
use aegis_testkit::{ADMINISTRATOR, agent, spending};
use serde_json::{Value, json};

use super::{assert_is, refuses, running, settings};

fn election(options: &[&str], aegis: &Value) -> Value {
    json!({"method": "plurality", "options": options, "metadata": {"aegis": aegis}})
}

fn elected(room: &Room, no: ProposalNo) -> Vec<String> {
    room.world.view(no).winners.elected.iter().map(ToString::to_string).collect()
}

#[test]
fn an_amendment_comes_first_and_its_exact_wording_replaces_the_motion() {
    let (mut room, motion) = running(&json!({}));
    let easier = settings(&json!({"amends": motion.to_string(), "results": "always"}));
    assert_is(&room.submit(4, "Better", &easier).unwrap_err(), &OtherSettings(motion));
    let amendment = room.submit(4, "Better", &settings(&json!({"amends": motion.to_string()}))).unwrap();
    let amended = settings(&json!({"amends": motion.to_string(), "amendment": amendment.to_string()}));
    refuses(&room, CHAIR, room.opening(motion), &Amended(amendment));
    assert_is(&room.submit(CHAIR, "Better", &amended).unwrap_err(), &NotPassed(amendment));

    let mut failed = room.again();
    failed.decide(amendment, &["against"]);
    assert_eq!(failed.decide(motion, &["for"]), Outcome::Approved);

    room.decide(amendment, &["for"]);
    refuses(&room, CHAIR, room.opening(motion), &Amended(amendment));
    assert_is(&room.submit(CHAIR, "Worse", &amended).unwrap_err(), &OtherWording(amendment));
    assert_is(&room.submit(4, "Better", &amended).unwrap_err(), &Preside);
    let mut shed = room.again();
    cancel(&mut shed, motion);
    assert_is(&shed.submit(CHAIR, "Motion", &json!({})).unwrap_err(), &Amended(amendment));
    let executed = take_step(&mut room.again(), agent(4), amendment, Step::Execute);
    assert_is(&executed.unwrap_err(), &OnlyWording(motion));
    let copy = room.submit(CHAIR, "Better", &amended).unwrap();
    let record = room.record();
    assert_eq!(record.item(motion).unwrap().replaced_by, Some(copy));
    assert!(record.is_noticed(copy));
    assert_eq!(room.world.status(motion), Status::Cancelled);
    room.world.certify_waiting();
    assert_eq!(room.decide(copy, &["for"]), Outcome::Approved);
}

#[test]
fn an_amendment_of_a_higher_category_lacks_the_notice() {
    let (mut room, motion) = running(&json!({}));
    let higher = json!({"category": "significant", "metadata": {"aegis": {"amends": motion.to_string()}}});
    let amendment = room.submit(4, "More", &higher).unwrap();
    assert!(!room.record().is_noticed(amendment));
}

#[test]
fn an_amended_motion_adds_nothing_to_the_sum_of_the_chair() {
    let mut room = Room::planned(20, &json!({}));
    let tiers = spending(&json!({"window_s": 30 * 86_400}));
    room.world.act(Principal::Administrator, tiers.into()).unwrap();
    let costing = |amount: u64, aegis: Value| json!({"content": {"amount": amount}, "metadata": {"aegis": aegis}});
    let [own, motion] =
        [(CHAIR, "Own"), (4, "Motion")].map(|(by, title)| room.submit(by, title, &costing(900, json!({}))).unwrap());
    room.begin(1..=5);
    room.decide(own, &["for"]);
    let mut links = json!({"amends": motion.to_string()});
    let amendment = room.submit(5, "Less", &costing(800, links.clone())).unwrap();
    room.decide(amendment, &["for"]);
    links["amendment"] = json!(amendment.to_string());
    let copy = room.submit(CHAIR, "Less", &costing(800, links)).unwrap();
    room.world.certify_waiting();
    assert_eq!(room.decide(copy, &["for"]), Outcome::Approved);
}

#[test]
fn half_of_the_ballots_is_no_absolute_majority_and_leads_to_a_run_off() {
    let (mut room, no) = running(&election(&["oak", "elm", "fir", "yew"], &json!({"majority": "absolute"})));
    room.attend(6, false);
    let mut won = room.again();
    won.decide(no, &["oak", "oak", "elm", "abstain", "abstain"]);
    assert_eq!(elected(&won, no), ["oak"]);

    assert_eq!(room.decide(no, &["oak", "oak", "oak", "elm", "elm", "fir"]), Outcome::NoConsensus);
    let favouring = election(&["oak", "elm"], &json!({"narrows": no.to_string()}));
    assert_is(&room.submit(CHAIR, "Motion", &favouring).unwrap_err(), &OtherSettings(no));
    let narrows = json!({"narrows": no.to_string(), "tie": "undecided"});
    assert_is(&room.submit(CHAIR, "Motion", &election(&["oak", "fir"], &narrows)).unwrap_err(), &OtherCandidates(no));
    let run_off = room.submit(CHAIR, "Motion", &election(&["oak", "elm"], &narrows)).unwrap();
    room.decide(run_off, &["elm"]);
    assert_eq!(elected(&room, run_off), ["elm"]);
}

#[test]
fn the_seat_stays_empty_if_none_of_these_wins() {
    let (mut room, no) = running(&election(&["oak", NONE_OPTION], &json!({"none_of_these": true})));
    assert_ne!(room.decide(no, &["oak", NONE_OPTION, NONE_OPTION]), Outcome::Approved);
    assert!(elected(&room, no).is_empty());
}

#[test]
fn a_withdrawal_keeps_the_notice() {
    let (mut room, no) = running(&election(&["oak", "elm", "fir"], &json!({})));
    let narrows = json!({"narrows": no.to_string()});
    assert_is(&room.submit(CHAIR, "Motion", &election(&["ash", "yew"], &narrows)).unwrap_err(), &OtherCandidates(no));
    let copy = room.submit(CHAIR, "Motion", &election(&["oak", "elm"], &narrows)).unwrap();
    assert!(room.record().is_noticed(copy));
    assert_eq!(room.world.status(no), Status::Cancelled);
}

#[test]
fn numbers_in_labels_are_compared_as_each_level_does() {
    for (label, copied, is_same_at_7, is_same_at_8) in [
        ("9.42e-24", "9.42e-24", true, true),
        ("9.42e-24", "9.419999999999998e-24", true, false),
        ("9.42e-24", "9.420e-24", false, true),
        ("25000000000000000001", "25000000000000000002", true, false),
    ] {
        for (level, is_same) in [(Level::Seven, is_same_at_7), (Level::Eight, is_same_at_8)] {
            let mut room =
                Room::planned_in(aegis_testkit::World::with_committee_at(level, 4).and_agents(5), 5, &json!({}));
            let mut submit = |options: &[&str], aegis: Value, label: &str| {
                let mut document = room.world.motion(room.id, "Motion", &election(options, &aegis));
                document["content"]["alternatives"] = json!(["LABEL", "Elm"]);
                room.world.propose_signed(CHAIR, &document.to_string().replace("\"LABEL\"", label))
            };
            let no = submit(&["oak", "elm", "fir"], json!({}), label).unwrap();
            let copy = submit(&["oak", "elm"], json!({"narrows": no.to_string()}), copied);
            assert_eq!(copy.is_ok(), is_same, "{copied} at level {level}: {copy:?}");
        }
    }
}

#[test]
fn the_chair_and_a_witness_record_one_lot_after_a_tie() {
    let (mut room, proposal) = running(&election(&["oak", "elm", "fir"], &json!({"tie": "undecided"})));
    let meeting = room.id;
    let lot = |winner: &str| acts::RecordLot { meeting, proposal, winners: vec![winner.to_owned()] };
    refuses(&room, CHAIR, lot("oak"), &NoTie(proposal));
    room.decide(proposal, &["oak", "elm"]);
    let certified = room.world.view(proposal).record.closed;
    refuses(&room, CHAIR, lot("fir"), &LotOptions(1));
    refuses(&room, 4, lot("oak"), &Preside);
    room.act(CHAIR, lot("oak")).unwrap();
    for (member, winner) in [(CHAIR, "oak"), (CHAIR, "elm"), (4, "elm"), (9, "oak")] {
        refuses(&room, member, lot(winner), &LotWitness);
    }
    room.act(4, lot("oak")).unwrap();
    refuses(&room, 5, lot("oak"), &LotRecorded);
    assert_eq!(room.world.view(proposal).record.closed, certified);
}

fn take_step(room: &mut Room, by: Principal, proposal: ProposalNo, step: Step) -> Result<Receipt, Refusal> {
    let signer = match &by {
        Principal::Agent(id) => id.as_str()[1..].parse().unwrap(),
        _ => ADMINISTRATOR,
    };
    room.world.order_by(by, signer, Ordered::Step { proposal, step })
}

fn cancel(room: &mut Room, no: ProposalNo) {
    room.act(CHAIR, room.cancelling(no, None)).unwrap();
    room.world.certify_waiting();
}

#[test]
fn a_cancelled_election_gives_the_chair_no_second_try() {
    let ballot = election(&["oak", "elm", "fir"], &json!({}));
    let (mut room, first) = running(&ballot);
    cancel(&mut room, first);
    let again = room.submit(CHAIR, "Motion", &ballot).unwrap();
    room.decide(again, &["oak"]);
    let without_winner = election(&["elm", "fir"], &json!({"narrows": first.to_string()}));
    assert_is(&room.submit(CHAIR, "Motion", &without_winner).unwrap_err(), &Twice(again));
}

#[test]
fn a_copy_of_an_election_changes_only_its_candidates() {
    let (mut room, no) = running(&election(&["oak", "elm", "fir", "yew"], &json!({"seats": 2})));
    let copy = |seats: u32| election(&["oak", "elm", "fir"], &json!({"narrows": no.to_string(), "seats": seats}));
    assert_is(&room.submit(CHAIR, "Motion", &copy(1)).unwrap_err(), &OtherSettings(no));
    for (field, value) in [("content", json!({"term": "for life"})), ("justification", json!("Why not"))] {
        let mut changed = copy(2);
        changed[field] = value;
        assert_is(&room.submit(CHAIR, "Motion", &changed).unwrap_err(), &OtherCandidates(no));
    }
    room.submit(CHAIR, "Motion", &copy(2)).unwrap();
}

#[test]
fn a_noticed_proposal_can_be_cancelled_as_usual_once_its_meeting_is_over() {
    let (mut room, no) = running(&json!({}));
    assert_is(&take_step(&mut room.again(), agent(CHAIR), no, Step::Cancel).unwrap_err(), &ChairCancels);
    take_step(&mut room.again(), Principal::Administrator, no, Step::Cancel).unwrap();
    room.act(CHAIR, acts::EndMeeting { meeting: room.id }).unwrap();
    take_step(&mut room, agent(CHAIR), no, Step::Cancel).unwrap();
    assert_eq!(room.world.status(no), Status::Cancelled);
}

#[test]
fn candidates_are_added_only_before_the_first_ballot() {
    let ballot = election(&["oak", "elm"], &json!({}));
    let (mut room, no) = running(&ballot);
    let with_yew = |no: ProposalNo| election(&["oak", "elm", "yew"], &json!({"narrows": no.to_string()}));
    let mut early = room.again();
    let copy = early.submit(CHAIR, "Motion", &with_yew(no)).unwrap();
    assert!(early.record().is_noticed(copy));

    room.open(no);
    assert_is(&room.submit(CHAIR, "Motion", &with_yew(no)).unwrap_err(), &OtherCandidates(no));
    room.cast(no, &["oak"]);
    room.act(CHAIR, room.cancelling(no, Some("Wrong item"))).unwrap();
    let again = room.submit(CHAIR, "Motion", &ballot).unwrap();
    assert_is(&room.submit(CHAIR, "Motion", &with_yew(again)).unwrap_err(), &OtherCandidates(again));
}

#[test]
fn a_vote_is_put_again_only_if_it_is_cancelled_and_nobody_has_seen_a_count() {
    for (results, answers) in [("at_end", &["against"][..]), ("always", &[]), ("always", &["against"])] {
        let changes = settings(&json!({"results": results}));
        let (mut room, no) = running(&changes);
        room.open(no);
        room.cast(no, answers);
        assert_is(&room.submit(CHAIR, "Motion", &changes).unwrap_err(), &Twice(no));
        room.act(CHAIR, room.cancelling(no, Some("Wrong item"))).unwrap();
        let again = room.submit(CHAIR, "Motion", &changes);
        match (results, answers) {
            ("always", [_]) => assert_is(&again.unwrap_err(), &CountSeen(no)),
            _ => assert!(room.record().is_noticed(again.unwrap())),
        }
    }
}

#[test]
fn neither_a_second_amendment_nor_a_cancellation_loses_one_that_has_passed() {
    let amending = |motion: ProposalNo| settings(&json!({"amends": motion.to_string()}));
    let amended = |motion: ProposalNo, by: ProposalNo| {
        settings(&json!({"amends": motion.to_string(), "amendment": by.to_string()}))
    };
    let (mut room, motion) = running(&json!({}));
    let [first, second] = ["60", "June"].map(|title| room.submit(4, title, &amending(motion)).unwrap());
    room.decide(first, &["for"]);
    refuses(&room, CHAIR, room.opening(second), &Overtaken(first));

    cancel(&mut room, motion);
    let copy = room.submit(CHAIR, "60", &amended(motion, first)).unwrap();
    let moved = room.submit(4, "60, June", &amending(copy)).unwrap();
    room.decide(moved, &["for"]);
    cancel(&mut room, copy);
    assert_is(&room.submit(CHAIR, "60", &amended(motion, first)).unwrap_err(), &Amended(moved));
    let last = room.submit(CHAIR, "60, June", &amended(copy, moved)).unwrap();
    assert_eq!(room.decide(last, &["against"]), Outcome::Rejected);
    assert_is(&room.submit(CHAIR, "60, June", &amended(copy, moved)).unwrap_err(), &Twice(last));
}
