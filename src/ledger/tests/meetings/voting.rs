//! The opening, the count and the closing of a vote in a meeting.

use aegis_crypto::SeatNo;
use aegis_ledger::MeetingFault::*;
use aegis_ledger::*;
use aegis_testkit::room::*;
use aegis_testkit::*;
use serde_json::json;

use super::{assert_is, refuses, running, settings};
use crate::foundings::{claims, found, sign};
use crate::replay::restore_in_place;
use crate::seats::{SeatWorld as _, Seats};

fn last_call(room: &Room, no: ProposalNo) -> Option<LastCall> {
    room.world.view(no).record.frozen.unwrap().last_call()
}

fn step(room: &mut Room, proposal: ProposalNo, step: Step) -> Refusal {
    room.world.administer(Ordered::Step { proposal, step }).unwrap_err()
}

#[test]
fn only_the_chair_or_the_deputy_opens_and_closes_one_vote_at_a_time() {
    let (mut room, no) = running(&json!({}));
    let next = room.submit(4, "Another", &json!({})).unwrap();
    assert_is(&step(&mut room, no, Step::Open), &ChairOpens);
    refuses(&room, SECRETARY, room.opening(no), &Preside);
    room.open(no);
    refuses(&room, CHAIR, room.opening(next), &VoteRunning(no));
    assert_is(&step(&mut room, no, Step::Cancel), &ChairCancels);
    room.world.administer(Ordered::Step { proposal: no, step: Step::Tally }).ok();
    assert_eq!(room.world.status(no), Status::Voting);
    refuses(&room, SECRETARY, room.last_call(no), &Preside);
    refuses(&room, SECRETARY, room.cancelling(no, None), &Preside);

    room.cast(no, &["for", "for", "against"]);
    room.act(DEPUTY, room.last_call(no)).unwrap();
    refuses(&room, CHAIR, room.last_call(no), &Called);
    refuses(&room, CHAIR, room.cancelling(no, Some("I lose")), &Called);
    room.world.restart();
    room.world.end_last_call(no);
    // The committee can still contest the closing.
    refuses(&room, CHAIR, room.opening(next), &VoteRunning(no));
    room.world.recount_and_certify(no);
    assert_eq!(room.world.result(no)["rules"]["in_meeting"]["is_noticed"], true);
    assert_eq!(room.decide(next, &["against"]), Outcome::Rejected);
    assert_eq!(room.world.result(next)["rules"]["in_meeting"]["is_noticed"], false);
}

#[test]
fn the_end_of_a_last_call_is_the_deadline() {
    let (mut room, no) = running(&json!({}));
    room.open(no);
    room.cast(no, &["for"]);
    room.act(CHAIR, room.last_call(no)).unwrap();
    let call = last_call(&room, no).unwrap();
    assert_eq!(call.ends, call.at.plus_s(LAST_CALL_S));
    room.world.tick_at(call.ends.0 - 1_000);
    // The second voter has not signed in.
    for voter in [2, 9] {
        room.world.cast(voter, no, Choice::Against).unwrap();
    }
    room.world.end_last_call(no);
    room.world.cast(3, no, Choice::For).unwrap_err();
    room.world.recount_and_certify(no);
    assert_eq!(room.world.status(no), Status::Rejected);
}

#[test]
fn a_vote_without_a_chair_ends_with_the_meeting() {
    let (mut room, no) = running(&json!({}));
    room.open(no);
    room.cast(no, &["for"]);
    room.world.wait_s(3 * 3_600 - 60);
    assert_eq!(room.world.status(no), Status::Voting);
    room.world.end_round(no);
    room.world.recount_and_certify(no);
    assert_eq!(room.world.view(no).record.closed.unwrap().outcome, Outcome::Approved);
}

#[test]
fn visible_answers_end_early_only_once_all_who_are_present_have_voted() {
    let (mut room, no) = running(&settings(&json!({"results": "always"})));
    room.open(no);
    room.cast(no, &["for"; 4]);
    refuses(&room, CHAIR, room.last_call(no), &VisibleAnswers);
    room.attend(6, false);
    room.world.cast(5, no, Choice::For).unwrap();
    assert_eq!(last_call(&room, no), None);

    let (mut left, mut removed) = (room.again(), room.again());
    left.attend(6, true);
    removed.world.administer(Ordered::RemoveAgent { agent: id(6) }).unwrap();
    room.world.cast(6, no, Choice::Against).unwrap();
    for mut room in [room, left, removed] {
        assert!(last_call(&room, no).is_some());
        assert_eq!(room.close(no), Outcome::Approved);
    }
}

#[test]
fn a_holder_votes_for_its_givers_and_other_delegations_do_not_count() {
    let (mut room, no) = running(&json!({}));
    room.give_proxy(10, 3);
    room.give_proxy(11, 3);
    for delegator in 12..=16 {
        room.world.act(agent(delegator), crate::delegation::delegate("all", 1)).unwrap();
    }
    room.open(no);
    room.cast(no, &["against", "against", "for"]);
    let mut overruled = room.again();
    overruled.world.cast(10, no, Choice::Against).unwrap();
    assert_eq!(room.close(no), Outcome::Approved);
    assert_eq!(overruled.close(no), Outcome::Rejected);
}

#[test]
fn a_majority_of_those_present_counts_their_silence() {
    let (mut room, no) = running(&settings(&json!({"majority": "present"})));
    room.open(no);
    room.cast(no, &["for", "for"]);
    // Those who leave after the opening still count.
    room.attend(4, true);
    room.attend(5, true);
    let mut three = room.again();
    three.world.cast(3, no, Choice::For).unwrap();
    assert_eq!(room.close(no), Outcome::Rejected);
    assert_eq!(three.close(no), Outcome::Approved);
}

#[test]
fn members_of_a_meeting_can_always_say_no_to_options() {
    let (mut room, mut seats, _) = with_secret_vote();
    let mut submit = |options: &[&str], aegis: serde_json::Value| {
        let changes = json!({"method": "plurality", "options": options, "metadata": {"aegis": aegis}});
        room.submit(CHAIR, "Raise the fee", &changes).unwrap()
    };
    let open = submit(&["by-50", "by-100"], json!({}));
    let absolute = submit(&["by-50", "by-100"], json!({"majority": "absolute"}));
    let secret = submit(&["by-50", "by-100"], json!({"results": "secret"}));
    let with_none = submit(&["by-100", "none"], json!({"none_of_these": true}));
    room.begin(1..=7);
    let one_of_seven = |others| ["by-100", others, others, others, others, others, others];
    for (no, others, expected) in [
        (open, "abstain", Outcome::Rejected),
        (absolute, "abstain", Outcome::Rejected),
        (open, "by-50", Outcome::Approved),
        (with_none, "none", Outcome::Rejected),
        // Those who could have said no have left the choice to the others.
        (with_none, "abstain", Outcome::Approved),
    ] {
        assert_eq!(room.again().decide(no, &one_of_seven(others)), expected, "{no} {others}");
    }
    room.open(secret);
    for (voter, answer) in (1..).zip(one_of_seven("abstain")) {
        room.world.cast_secret(voter, secret, &[answer]).unwrap();
    }
    room.close(secret);
    seats.work(&mut room.world);
    room.world.recount_and_certify(secret);
    assert_eq!(room.world.status(secret), Status::Rejected);
}

#[test]
fn exactly_half_of_those_present_are_no_majority() {
    let (mut room, mut seats, _) = with_secret_vote();
    let [open, secret] = ["always", "secret"].map(|results| {
        room.submit(CHAIR, results, &settings(&json!({"majority": "present", "results": results}))).unwrap()
    });
    room.begin(1..=6);
    let assert_rejected = |room: &Room, no, version: &str| {
        assert_eq!(room.world.status(no), Status::Rejected);
        assert_eq!(room.world.result(no)["rules"]["tally_version"], version);
    };
    let half = ["for", "for", "for", "abstain", "against", "against"];

    let mut with_proxy = room.again();
    with_proxy.give_proxy(7, 1);
    with_proxy.give_proxy(8, 1);
    with_proxy.open(open);
    with_proxy.world.administer(Ordered::RemoveAgent { agent: id(7) }).unwrap();
    with_proxy.cast(open, &half);
    with_proxy.close(open);
    assert_rejected(&with_proxy, open, "12");

    room.decide(open, &half);
    assert_rejected(&room, open, "11");

    room.open(secret);
    for (voter, answer) in (1..).zip(half) {
        room.world.cast_secret(voter, secret, &[answer]).unwrap();
    }
    room.close(secret);
    seats.work(&mut room.world);
    room.world.recount_and_certify(secret);
    assert_rejected(&room, secret, "13");
}

#[test]
fn votes_outside_of_the_meeting_go_on_after_a_restore() {
    let (mut room, mut seats, in_meeting) = with_secret_vote();
    room.begin(1..=5);
    room.open(in_meeting);
    seats.work(&mut room.world);
    let others = [json!({}), settings(&json!({"results": "secret"})), settings(&json!({"hold_s": 60}))];
    let others = others.map(|changes| room.world.propose_with(changes).unwrap());
    room.world.sides(others[2], "fffff");
    restore_in_place(&mut room.world);
    room.world.certify_waiting();
    seats.work(&mut room.world);
    assert_eq!(room.world.status(in_meeting), Status::Cancelled);
    assert_eq!(others.map(|no| room.world.status(no)), [Status::Voting; 3]);
}

#[test]
fn weights_count_only_if_the_rules_say_so() {
    for (weighted, outcome) in [(false, Outcome::Rejected), (true, Outcome::Approved)] {
        let mut world = World::with_committee_at(Level::LATEST, 4).and_agents(4);
        let heavy = Registration { weight: 9, ..unattested(5) };
        world.register(vec![attest(&world.genesis, heavy, 5)]);
        let mut room = Room::planned_in(world, 5, &json!({"weighted": weighted}));
        let no = room.submit(CHAIR, "Motion", &json!({})).unwrap();
        room.begin(1..=5);
        assert_eq!(room.decide(no, &["against", "against", "against", "against", "for"]), outcome);
    }
}

#[test]
fn only_a_notice_replaces_the_shortest_period_of_a_significant_vote() {
    let significant = json!({"category": "significant"});
    let (mut room, named) = running(&significant);
    let surprise = room.submit(CHAIR, "Surprise", &significant).unwrap();
    for (no, seconds) in [(named, LAST_CALL_S), (surprise, 3_600)] {
        let opened_at = LedgerTime(room.world.now);
        assert_eq!(room.decide(no, &["for"]), Outcome::Approved);
        assert!(last_call(&room, no).unwrap().ends.0.abs_diff(opened_at.plus_s(seconds).0) < 1_000);
    }

    let mut room = Room::planned(5, &json!({"only_noticed": true}));
    let unnamed = room.submit(CHAIR, "Motion", &json!({})).unwrap();
    room.act(CHAIR, acts::GiveNotice { proposals: Vec::new(), ..room.notice() }).unwrap();
    room.world.wait_s(2 * 86_400);
    (1..=5).for_each(|member| room.attend(member, false));
    refuses(&room, CHAIR, room.opening(unnamed), &NotOnAgenda);
    assert_is(&room.submit(CHAIR, "Surprise", &json!({})).unwrap_err(), &NotOnAgenda);
}

#[test]
fn a_cancellation_after_the_first_ballot_needs_a_reason() {
    let (mut room, no) = running(&json!({}));
    room.open(no);
    room.cast(no, &["for"]);
    refuses(&room, CHAIR, room.cancelling(no, None), &NoReason);
    room.act(CHAIR, room.cancelling(no, Some("A fire alarm"))).unwrap();
    room.world.recount_and_certify(no);
    assert_eq!(room.world.status(no), Status::Cancelled);
}

#[test]
fn a_contested_round_is_repeated_with_another_last_call() {
    let (mut room, no) = running(&json!({}));
    room.open(no);
    room.cast(no, &["for"]);
    let (seat, jws) = (SeatNo(0), room.world.sign(2, &room.world.vote(2, no, Choice::Against)).jws);
    room.act(CHAIR, room.last_call(no)).unwrap();
    room.world.end_last_call(no);
    let world = &mut room.world;
    let ordinal = world.view(no).record.closed.unwrap().ordinal.0;
    let statement = world.statement(ordinal).unwrap().contested(objections_digest([(seat, jws.as_str())]));
    let envelope = certificate(&world.committee_of(ordinal), 0, 0, ordinal, &statement.to_canonical());
    world.record_contested(ordinal, envelope, &[OmittedBallot { seat, jws }]).unwrap();

    assert_eq!((room.world.view(no).record.round, last_call(&room, no)), (2, None));
    refuses(&room, CHAIR, acts::CallLast { round: 1, ..room.last_call(no) }, &NotOpen);
    room.cast(no, &["for", "against", "against"]);
    assert_eq!(room.close(no), Outcome::Rejected);
}

#[test]
fn a_restore_cancels_the_open_vote() {
    let (mut room, no) = running(&json!({}));
    room.open(no);
    room.cast(no, &["for"]);
    room.world = room.world.restored_as(1);
    assert_eq!(room.world.status(no), Status::Cancelled);
    room.world.certify_waiting();
    let again = room.submit(CHAIR, "Motion", &json!({})).unwrap();
    assert!(room.record().is_noticed(again));
    room.open(again);
}

/// Opens a vote, in which five members each sign two different ballots with one `seq`.
fn equivocate(room: &mut Room) -> ProposalNo {
    let no = room.submit(CHAIR, "Motion", &json!({})).unwrap();
    room.begin(1..=5);
    room.open(no);
    room.world = room.world.again().and_equal_seqs();
    for voter in 1..=5 {
        room.world.cast(voter, no, Choice::For).unwrap();
        room.world.cast(voter, no, Choice::Against).unwrap_err();
    }
    no
}

#[test]
fn the_first_committee_cancels_an_open_or_halted_vote_and_certifies_later_ones() {
    let mut open = Room::planned_in(World::new().and_agents(5), 5, &json!({}));
    let no = equivocate(&mut open);
    let mut halted = open.again();
    halted.world.end_last_call(no);
    assert_eq!(halted.world.status(no), Status::Halted);
    for mut world in [open.world, halted.world] {
        let statement = sign(&claims(&world), ADMINISTRATOR);
        found(&mut world, vec![statement]).unwrap();
        assert_eq!(world.status(no), Status::Cancelled);
        let later = world.propose();
        world.approve(later, 1..=5);
        world.certify_waiting();
        assert!(world.view(later).record.is_certified());
    }
}

#[test]
fn a_halted_vote_in_the_minutes_is_not_resumed() {
    let mut room = Room::planned(5, &json!({}));
    let proposal = equivocate(&mut room);
    assert_eq!(room.close(proposal), Outcome::Halted);
    let resume = |mut room: Room| room.world.act(Principal::Administrator, acts::Resume { proposal }.into());
    resume(room.again()).unwrap();
    room.draft("The vote was halted.");
    assert_is(&resume(room).unwrap_err(), &Over);
}

/// Returns a meeting with a quorum of five, whose notice will name a secret vote.
fn with_secret_vote() -> (Room, Seats, ProposalNo) {
    let mut room =
        Room::planned_in(World::with_committee_at(Level::LATEST, 4).and_agents(9), 9, &json!({"quorum_members": 5}));
    room.world.act(Principal::Administrator, acts::AllowSecretVotes {}.into()).unwrap();
    let mut seats = Seats::default();
    seats.work(&mut room.world);
    let no = room.submit(CHAIR, "Motion", &settings(&json!({"results": "secret"}))).unwrap();
    (room, seats, no)
}

#[test]
fn resuming_cancels_a_vote_that_nobody_decrypts_so_the_minutes_can_be_drafted() {
    let (mut room, _, proposal) = with_secret_vote();
    room.begin(1..=5);
    room.open(proposal);
    for voter in 1..=5 {
        room.world.cast_secret(voter, proposal, &["for"]).unwrap();
    }
    assert_eq!(room.close(proposal), Outcome::Sealed);
    room.world.tick_at(room.world.now + 86_400_001);
    let resume = acts::Resume { proposal }.into();
    room.world.act(Principal::Administrator, resume).unwrap();
    room.world.certify_waiting();
    assert_eq!(room.world.status(proposal), Status::Cancelled);
    let draft = acts::DraftMinutes { meeting: room.id, salt: aegis_crypto::Digest::ZERO, notes: None };
    room.act(SECRETARY, draft).unwrap();
}

#[test]
fn a_secret_vote_with_too_few_ballots_can_be_put_again_once_that_is_certified() {
    let (mut room, mut seats, no) = with_secret_vote();
    let again = |room: &mut Room| room.submit(CHAIR, "Motion", &settings(&json!({"results": "secret"})));
    room.begin(1..=5);
    room.open(no);
    for voter in 1..=4 {
        room.world.cast_secret(voter, no, &["for"]).unwrap();
    }
    room.act(CHAIR, room.last_call(no)).unwrap();
    room.world.end_last_call(no);
    assert_is(&again(&mut room).unwrap_err(), &Twice(no));
    room.world.recount_and_certify(no);
    assert_eq!(room.world.status(no), Status::NoQuorum);
    let copy = again(&mut room).unwrap();
    assert!(room.record().is_noticed(copy));
    assert_is(&again(&mut room).unwrap_err(), &Twice(copy));
    seats.work(&mut room.world);
    room.open(copy);
}

#[test]
fn proxies_count_for_nothing_in_a_secret_vote() {
    let (mut room, mut seats, no) = with_secret_vote();
    room.begin(1..=4);
    room.give_proxy(8, 1);
    room.give_proxy(9, 1);
    refuses(&room, CHAIR, room.opening(no), &NoQuorum { found: 4, needed: 5 });
    room.attend(5, false);
    room.open(no);
    for (voter, answer) in (1..).zip(["for", "for", "against", "against", "against"]) {
        room.world.cast_secret(voter, no, &[answer]).unwrap();
    }
    assert_eq!(room.close(no), Outcome::Sealed);
    seats.work(&mut room.world);
    room.world.recount_and_certify(no);
    assert_eq!(room.world.status(no), Status::Rejected);
}

#[test]
fn a_meeting_takes_no_proposal_that_chooses_its_own_terms() {
    let (mut room, no) = running(&json!({}));
    for unfit in [
        json!({"electorate": ["a1"]}),
        json!({"open": true}),
        json!({"method": "quadratic"}),
        json!({"type": "configuration_change", "content": {"motto": "Onward"}}),
        json!({"voting_deadline": LedgerTime(room.world.now).plus_s(600).rfc3339()}),
        settings(&json!({"meeting": aegis_crypto::Digest::ZERO})),
    ] {
        assert!(room.submit(CHAIR, "Mine", &unfit).is_err(), "{unfit}");
    }
    assert_is(&room.submit(4, "Motion", &json!({})).unwrap_err(), &Twice(no));

    let outside = room.world.propose();
    refuses(&room, CHAIR, room.last_call(outside), &NotOpen);
    room.cast(outside, &["for"; 5]);
    room.world.end_round(outside);
    assert_eq!(room.world.status(outside), Status::NoQuorum);
}
