//! Rules, notice, attendance, proxies and minutes.

use aegis_crypto::Digest;
use aegis_ledger::MeetingFault::*;
use aegis_ledger::*;
use aegis_testkit::room::*;
use aegis_testkit::*;
use serde_json::json;

use super::{assert_is, refuses, running};

#[test]
fn only_a_significant_vote_of_all_members_adopts_rules() {
    let mut world = World::with_committee_at(Level::LATEST, 4).and_agents(9);
    let weak = standard(|policy| policy.quorum_minimum = "0".parse().unwrap());
    world.install(weak).unwrap();
    let mut own = rules_document(&json!({}));
    own["electorate"] = json!(["a1"]);
    world.propose_signed(1, &own.to_string()).unwrap_err();
    let mut mixed = rules_document(&json!({}));
    mixed["content"]["motto"] = json!("Onward");
    assert_is(&world.propose_signed(1, &mixed.to_string()).unwrap_err(), &RulesNotAlone);
    let hasty = rules_document(&json!({"last_call_s": 14}));
    world.propose_signed(1, &hasty.to_string()).unwrap_err();

    let no = world.adopt_rules(1..=1, &json!({"quorum_members": 1}));
    assert_eq!(world.status(no), Status::NoQuorum);
    assert_eq!(query::meeting_rules(&world.tables, None).unwrap(), None);
}

#[test]
fn new_rules_call_off_a_meeting_that_has_not_started() {
    let mut room = Room::planned(5, &json!({}));
    let [starts_at, ends_at] = [0, 60].map(|seconds| room.plan().starts_at.plus_s(30 * 86_400 + seconds));
    room.plan_again(acts::PlanMeeting { starts_at, ends_at, ..room.plan() });
    room.world.adopt_rules(1..=5, &json!({"quorum_members": 5}));
    refuses(&room, CHAIR, room.notice(), &RulesChanged);
    let called_off = room.record().meeting;
    room.world.now = starts_at.0;
    room.world.adopt_rules(1..=5, &json!({"quorum_members": 4}));
    let newest = query::meeting_rules(&room.world.tables, None).unwrap();
    assert!(newest.unwrap().voids(&called_off));
}

#[test]
fn a_manager_gives_notice_once_and_in_time() {
    let mut room = Room::planned(5, &json!({}));
    refuses(&room, 4, room.plan(), &Call);
    refuses(&room, 4, room.notice(), &Call);
    refuses(&room, CHAIR, room.plan(), &Planned);
    refuses(&room, CHAIR, acts::PlanMeeting { secretary: id(CHAIR), ..room.plan() }, &SameOfficer);
    refuses(&room, CHAIR, acts::PlanMeeting { secretary: id(9), ..room.plan() }, &NoVoter(id(9)));
    let ends_at = room.plan().starts_at.plus_s(86_401);
    refuses(&room, CHAIR, acts::PlanMeeting { ends_at, ..room.plan() }, &Length);
    refuses(&room, CHAIR, acts::GiveNotice { proposals: vec![Digest::ZERO], ..room.notice() }, &NotAnItem);

    let mut late = room.again();
    late.world.wait_s(86_401);
    let refusal = late.act(CHAIR, late.notice()).unwrap_err();
    assert!(refusal.to_string().contains("of notice"), "{refusal}");

    room.act(CHAIR, room.notice()).unwrap();
    refuses(&room, CHAIR, room.notice(), &Noticed);
    let doors_open = room.record().meeting.doors_open();
    refuses(&room, 4, acts::Attend { meeting: room.id, leave: false }, &TooEarly(doors_open));
}

#[test]
fn the_quorum_counts_those_who_are_present_or_represented() {
    let mut room = Room::planned(20, &json!({"quorum_share": "1/4"}));
    let no = room.submit(CHAIR, "Motion", &json!({})).unwrap();
    room.begin(1..=4);
    let lacking = |found| NoQuorum { found, needed: 5 };
    refuses(&room, CHAIR, room.opening(no), &lacking(4));
    // A proxy counts once it is accepted, and while its holder is present.
    room.act(10, room.giving(4)).unwrap();
    room.give_proxy(11, 12);
    refuses(&room, CHAIR, room.opening(no), &lacking(4));
    room.act(4, room.accepting(10)).unwrap();
    room.attend(4, true);
    refuses(&room, CHAIR, room.opening(no), &lacking(3));
    room.attend(4, false);

    let mut without_giver = room.again();
    without_giver.world.administer(Ordered::RemoveAgent { agent: id(10) }).unwrap();
    refuses(&without_giver, CHAIR, room.opening(no), &lacking(4));
    assert_eq!(room.decide(no, &["for"]), Outcome::Approved);
}

#[test]
fn proxies_are_limited_and_never_passed_on() {
    let (mut room, _) = running(&json!({}));
    room.give_proxy(10, 4);
    room.give_proxy(11, 4);
    room.act(12, room.giving(4)).unwrap();
    refuses(&room, 4, room.accepting(12), &TooManyProxies(2));
    refuses(&room, 4, room.giving(5), &HoldsProxy);
    refuses(&room, 5, room.accepting(10), &NoProxy(id(10)));
    refuses(&room, 5, room.giving(5), &OwnProxy);
    room.act(13, room.giving(10)).unwrap();
    refuses(&room, 10, room.accepting(13), &GaveProxy);
    room.act(11, acts::GiveProxy { meeting: room.id, holder: None }).unwrap();
    room.act(4, room.accepting(12)).unwrap();

    let mut room = Room::planned(5, &json!({"proxies": 0}));
    room.begin(1..=3);
    refuses(&room, 5, room.giving(1), &NoProxies);
}

#[test]
fn two_officers_sign_the_newest_draft_of_the_minutes() {
    let (mut room, no) = running(&json!({}));
    let meeting = room.id;
    let drafting = || acts::DraftMinutes { meeting, salt: Digest::ZERO, notes: None };
    refuses(&room, SECRETARY, drafting(), &NotOver);
    room.open(no);
    refuses(&room, CHAIR, acts::EndMeeting { meeting }, &VoteRunning(no));
    room.close(no);
    let signing = |draft: meetings::MinutesDraft| acts::SignMinutes { meeting, digest: draft.digest };
    let first = signing(room.draft("First"));
    refuses(&room, 9, acts::Attend { meeting, leave: false }, &Over);
    room.act(CHAIR, first.clone()).unwrap();

    let (replaces, notes) = (Some(first.digest), Some("Second".to_owned()));
    room.act(SECRETARY, acts::ReviseMinutes { meeting, salt: Digest::ZERO, replaces, signed: true, notes }).unwrap();
    let second = signing(room.record().meeting.minutes.unwrap());
    refuses(&room, SECRETARY, first, &OtherDraft);
    refuses(&room, 4, second.clone(), &KeepMinutes);
    room.act(SECRETARY, second.clone()).unwrap();
    refuses(&room, SECRETARY, second.clone(), &MinutesSigned);
    room.act(DEPUTY, second).unwrap();
    refuses(&room, CHAIR, drafting(), &MinutesSigned);
}

#[test]
fn no_save_of_the_minutes_replaces_what_its_writer_has_not_seen() {
    let (mut room, _) = running(&json!({}));
    let (meeting, salt) = (room.id, Digest::ZERO);
    let revising = |replaces, signed| acts::ReviseMinutes { meeting, salt, replaces, signed, notes: None };
    let unnamed = || acts::DraftMinutes { meeting, salt, notes: None };
    let first = room.draft("First").digest;
    refuses(&room, CHAIR, revising(None, false), &OtherDraft);
    refuses(&room, CHAIR, unnamed(), &OtherDraft);

    let digest = room.draft("Corrected by its writer").digest;
    refuses(&room, CHAIR, revising(Some(first), false), &OtherDraft);
    room.act(SECRETARY, acts::SignMinutes { meeting, digest }).unwrap();
    refuses(&room, CHAIR, revising(Some(digest), false), &OtherDraft);
    refuses(&room, SECRETARY, unnamed(), &OtherDraft);
    room.act(CHAIR, revising(Some(digest), true)).unwrap();
}

#[test]
fn an_owner_ends_a_meeting_only_if_nobody_can_chair_it() {
    let (mut room, _) = running(&json!({}));
    let ending = acts::EndMeeting { meeting: room.id };
    let grant = |room: &mut Room, n: u32, role| {
        let granting = acts::GrantRole { agent: format!("a{n}").parse().unwrap(), role };
        room.world.administer(Ordered::Act(granting.into())).unwrap();
    };
    grant(&mut room, 4, Role::Owner);
    grant(&mut room, CHAIR, Role::Reader);
    refuses(&room, 4, ending.clone(), &Preside);
    grant(&mut room, DEPUTY, Role::Reader);
    refuses(&room, 5, ending.clone(), &Preside);
    room.act(4, ending).unwrap();
    assert!(room.record().meeting.ended_at.is_some());
}
