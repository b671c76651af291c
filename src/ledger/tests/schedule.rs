//! Proposals that open automatically at the time that their author has set.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::{Value, json};

const HOUR_MS: u64 = 3_600_000;

/// Returns a decision that opens in `ms` milliseconds, with extra fields.
fn opening_in(world: &World, ms: u64, extra: Value) -> Value {
    let opens_at = LedgerTime(world.now + ms).rfc3339();
    let mut document = json!({
        "open": false, "voting_period_s": 60, "metadata": {"aegis": {"opens_at": opens_at}},
    });
    for (member, value) in extra.as_object().unwrap() {
        document[member] = value.clone();
    }
    document
}

fn scheduled(world: &mut World, extra: Value) -> ProposalNo {
    let document = opening_in(world, HOUR_MS, extra);
    world.propose_with(document).unwrap()
}

/// Returns the reason why a proposal did not open.
fn reason_for_not_opening(world: &World, no: ProposalNo) -> String {
    let view = world.view(no);
    assert_eq!(view.record.status, Status::Expired);
    assert_eq!(world.ledger.next_due(), None, "the ledger would try again");
    view.schedule.unopened.unwrap().to_string()
}

#[test]
fn voting_opens_at_the_set_time_and_lasts_its_full_period() {
    let mut world = World::with_agents(3);
    let no = scheduled(&mut world, json!({}));
    let opens_at = world.now + HOUR_MS;
    world.restart();
    assert_eq!(world.ledger.next_due(), Some(LedgerTime(opens_at)));
    world.tick_at(opens_at);
    let early = world.cast(1, no, Choice::For).unwrap_err();
    assert_eq!(early.code(), "not_open");
    world.tick_at(opens_at + 1);
    world.restart();
    let record = world.view(no).record;
    assert_eq!((record.status, record.next_at), (Status::Voting, None));
    let frozen = record.frozen.unwrap();
    assert_eq!(frozen.opened_at, LedgerTime(opens_at + 1));
    assert_eq!(frozen.deadline, LedgerTime(opens_at + 1 + 60_000));
    world.approve(no, 1..=3);
}

#[test]
fn agents_that_join_before_voting_opens_can_vote() {
    let mut world = World::with_agents(1);
    let no = scheduled(&mut world, json!({}));
    let other = world.attested(2);
    world.register(vec![other]).remove(0).unwrap();
    world.tick_at(world.now + HOUR_MS + 1);
    world.approve(no, 1..=2);
}

const DAY_MS: u64 = 24 * HOUR_MS;

/// Changes the policy `standard` by a decision of the agents.
fn change_policy(world: &mut World, set: impl FnOnce(&mut Policy)) {
    let policy = standard(set);
    let update = json!({"type": "policy_update", "content": {"policy": policy}});
    let update = world.propose_with(update).unwrap();
    world.approve(update, 1..=2);
    world.tick_at(world.now + 5 * DAY_MS);
}

#[test]
fn a_proposal_that_cannot_open_ends_with_the_reason() {
    let leave = |world: &mut World| {
        for n in 1..=2 {
            world.admin(Command::RemoveAgent { agent: id(n) }).unwrap();
        }
    };
    let ask_for_more = |world: &mut World| change_policy(world, |policy| policy.min_participants = 9);
    let vote_for_longer = |world: &mut World| {
        change_policy(world, |policy| policy.voting_period_min_s = 86_400);
    };
    type Change = dyn Fn(&mut World);
    let cases: [(&Change, &str); 3] = [
        (&leave, "the electorate has 0 agents"),
        (&ask_for_more, "the policy asks for 9"),
        (&vote_for_longer, "outside what the policy standard allows"),
    ];
    for (change, expected) in cases {
        let mut world = World::with_agents(2);
        let document = opening_in(&world, 10 * DAY_MS, json!({}));
        let opens_at = world.now + 10 * DAY_MS;
        let no = world.propose_with(document).unwrap();
        change(&mut world);
        world.tick_at(opens_at + 1);
        let reason = reason_for_not_opening(&world, no);
        assert!(reason.contains(expected), "{reason}");
        world.restart();
    }
}

#[test]
fn proposals_of_removed_authors_do_not_open() {
    let mut world = World::with_agents(2);
    let mut document = opening_in(&world, HOUR_MS, json!({}));
    for (member, value) in [("title", "T"), ("description", "D"), ("type", "decision")] {
        document[member] = json!(value);
    }
    document["content"] = json!({});
    let no = world.propose_document(agent(1), &document.to_string()).unwrap();
    world.admin(Command::RemoveAgent { agent: id(1) }).unwrap();
    world.tick_at(world.now + HOUR_MS + 1);
    assert_eq!(reason_for_not_opening(&world, no), "agent a1 was removed");
}

#[test]
fn an_author_may_open_voting_earlier_or_not_at_all() {
    let mut world = World::with_agents(2);
    let opens_at = world.now + HOUR_MS;
    let [early, late] = [(); 2].map(|()| scheduled(&mut world, json!({})));
    for (proposal, step) in [(early, Step::Review), (early, Step::Open), (late, Step::Cancel)] {
        world.admin(Command::Step { proposal, step }).unwrap();
    }
    let frozen = world.view(early).record.frozen.unwrap();
    assert_eq!(frozen.opened_at, LedgerTime(world.now));
    world.approve(early, 1..=2);
    world.tick_at(opens_at + 1);
    assert_eq!(world.status(late), Status::Cancelled);
}

#[test]
fn impossible_opening_times_are_refused() {
    let mut world = World::with_agents(2);
    let now = LedgerTime(world.now);
    let time = |ms: u64| json!(LedgerTime(now.0 + ms).rfc3339());
    let opens = |at: Value| json!({"aegis": {"opens_at": at}});
    for (extra, expected) in [
        (json!({"metadata": opens(time(0))}), "it has passed"),
        (json!({"metadata": opens(time(367 * DAY_MS))}), "the latest time"),
        (json!({"metadata": opens(json!("soon"))}), "RFC 3339"),
        (json!({"open": true, "metadata": opens(time(HOUR_MS))}), "at once"),
        (json!({"metadata": opens(time(2 * HOUR_MS)), "voting_deadline": time(HOUR_MS)}), "a deadline of"),
    ] {
        let document = [json!({"open": false}), extra];
        let mut all = json!({});
        for (member, value) in document.iter().flat_map(|it| it.as_object().unwrap()) {
            all[member] = value.clone();
        }
        let refusal = world.propose_with(all).unwrap_err().to_string();
        assert!(refusal.contains(expected), "{refusal}");
    }
}

#[test]
fn below_level_3_the_opening_time_is_ignored() {
    let mut world = World::at(Level::Two).and_agents(2);
    let no = scheduled(&mut world, json!({}));
    world.tick_at(world.now + HOUR_MS + 1);
    assert_eq!(world.status(no), Status::Draft);
}

/// Each log entry opens only one vote, since electorates can be large. The next entries open the others, and no
/// deadline is missed.
#[test]
fn proposals_that_are_due_together_open_one_by_one() {
    let mut world = World::with_agents(2);
    let all = [(); 5].map(|()| scheduled(&mut world, json!({})));
    world.tick_at(world.now + HOUR_MS + 1);
    let open = |world: &World| {
        let open = all.iter().filter(|no| world.status(**no) == Status::Voting);
        open.count()
    };
    for expected in 1..=all.len() {
        assert_eq!(open(&world), expected);
        world.tick_at(world.now);
    }
    assert!(world.ledger.next_due() > Some(LedgerTime(world.now)));
}
