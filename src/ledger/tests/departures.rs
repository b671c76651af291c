//! A right to vote ends everywhere at once, whatever the cause.

use aegis_crypto::claims::VoteClaims;
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

use crate::delegation::delegate;
use crate::seats::{SeatWorld as _, Seats};

type Cause = fn(&mut World, u32);

fn remove(world: &mut World, n: u32) {
    world.administer(Ordered::RemoveAgent { agent: id(n) }).unwrap();
}

fn set_role(world: &mut World, n: u32, role: Role) {
    let act = acts::GrantRole { agent: id(n), role };
    world.act(Principal::Administrator, act.into()).unwrap();
}

fn quarantine(world: &mut World, n: u32) {
    let no = world.propose_with(json!({"type": "emergency_action", "action": "quarantine", "target": id(n)})).unwrap();
    for voter in (1..=6).rev().filter(|voter| *voter != n) {
        if world.status(no) == Status::Voting {
            world.cast(voter, no, Choice::For).unwrap();
        }
    }
    if world.status(no) == Status::Voting {
        world.end_round(no);
    }
    world.certify_waiting();
    world.wait_s(1);
}

const CAUSES: [Cause; 3] = [remove, |world, n| set_role(world, n, Role::Reader), quarantine];

/// Agents 1 to 3 vote, and agent 2 has delegated to agent 1.
fn benches(level: Level) -> (World, ProposalNo) {
    let mut world = World::with_committee_at(level, 4).and_agents(6);
    world.act(agent(2), delegate("all", 1)).unwrap();
    let no = world.propose_with(json!({"electorate": ["a1", "a2", "a3"]})).unwrap();
    (world, no)
}

/// Ends the vote, and returns its count and tally version after the validators' recount.
fn counted(world: &mut World, no: ProposalNo) -> ([u64; 3], String) {
    world.restart();
    if world.status(no) == Status::Voting {
        world.end_round(no);
    }
    let heads = world.recount_and_certify(no).tally().heads;
    (heads, world.result(no)["rules"]["tally_version"].as_str().unwrap().to_owned())
}

#[test]
fn a_later_ballot_of_a_delegate_does_not_count_for_an_elector_who_cannot_vote() {
    for cause in CAUSES {
        let (mut world, no) = benches(Level::Seven);
        cause(&mut world, 2);
        world.cast(2, no, Choice::For).unwrap_err();
        world.sides(no, "f.a");
        assert_eq!(world.status(no), Status::Rejected, "voting waits for her");
        assert_eq!(counted(&mut world, no), ([1, 1, 0], "6".to_owned()));
    }
    let (mut world, no) = benches(Level::Six);
    remove(&mut world, 2);
    world.sides(no, "f.a");
    assert_eq!(counted(&mut world, no), ([2, 1, 0], "2".to_owned()));
}

#[test]
fn what_has_counted_for_an_elector_stays_and_only_a_changed_count_has_a_new_version() {
    for cause in CAUSES {
        for (changes_vote, expected) in [(false, ([2, 1, 0], "2")), (true, ([1, 2, 0], "6"))] {
            let (mut world, no) = benches(Level::Seven);
            world.cast(1, no, Choice::For).unwrap();
            cause(&mut world, 2);
            if changes_vote {
                let claims = VoteClaims { seq: Some(world.index), ..world.vote(1, no, Choice::Against) };
                world.cast_ballot(world.sign(1, &claims)).unwrap();
            }
            world.cast(3, no, Choice::Against).unwrap();
            let (heads, version) = counted(&mut world, no);
            assert_eq!((heads, version.as_str()), expected);
        }
    }
}

#[test]
fn a_reader_who_gets_the_vote_back_counts_again() {
    let (mut world, no) = benches(Level::Seven);
    set_role(&mut world, 2, Role::Reader);
    world.cast(1, no, Choice::For).unwrap();
    set_role(&mut world, 2, Role::Member);
    world.cast(3, no, Choice::Against).unwrap();
    assert_eq!(world.status(no), Status::Voting);
    assert_eq!(counted(&mut world, no), ([2, 1, 0], "2".to_owned()));
}

#[test]
fn a_vote_that_waits_only_for_a_reader_closes_and_names_her() {
    for (level, expected) in [(Level::Six, Status::Voting), (Level::Seven, Status::Approved)] {
        let mut world = World::with_committee_at(level, 4).and_agents(4);
        let no = world.propose();
        world.sides(no, "ffa");
        set_role(&mut world, 4, Role::Reader);
        assert_eq!(world.status(no), expected);
        let named = query::departure(&world.tables, no, 1, &id(4)).unwrap();
        assert_eq!(named.map(|it| it.cause), (level == Level::Seven).then_some(DepartureCause::Reader));
        assert_eq!(counted(&mut world, no).1, "2");
    }
}

#[test]
fn a_removal_ends_the_delegations_from_and_to_the_member() {
    for (removed_at, expected) in [(Level::Six, 2), (Level::Seven, 0)] {
        let mut world = World::with_committee_at(removed_at, 4).and_agents(3);
        world.act(agent(1), delegate("all", 2)).unwrap();
        world.act(agent(2), delegate("all", 3)).unwrap();
        remove(&mut world, 2);
        let mut world = world.raised_to(Level::Seven);
        world.restart();
        let in_force = query::delegations(&world.tables, None, None, LedgerTime(world.now), None, 10).unwrap();
        assert!(in_force.items.len() <= expected);
        assert_eq!(query::delegations_to_former_members(&world.tables, &id(1)).unwrap().len(), 1);
        let no = world.propose();
        world.cast(3, no, Choice::For).unwrap();
        assert_eq!(counted(&mut world, no).0, [1, 0, 0], "agent 1 has never chosen agent 3");
    }
}

#[test]
fn secret_votes_can_be_allowed_later_and_tiers_can_forbid_them() {
    let mut world = World::with_committee_at(Level::Six, 4).and_agents(6);
    world.propose();
    let allow = || Act::from(acts::AllowSecretVotes {});
    world.refuse(Principal::Administrator, allow(), "policy_violation");
    let mut world = world.raised_to(Level::Seven);
    world.act(Principal::Administrator, allow()).unwrap();
    world.act(Principal::Administrator, spending(&json!({})).into()).unwrap();
    world.act(agent(2), delegate("all", 1)).unwrap();
    let mut seats = Seats::default();
    for (lift, amount, is_accepted) in
        [(None, 2_000, true), (Some(false), 2_000, false), (None, 5, true), (Some(true), 2_000, true)]
    {
        if let Some(lift) = lift {
            let name = "spending".parse().unwrap();
            world.act(Principal::Administrator, acts::RequireOpenVotes { name, lift }.into()).unwrap();
        }
        world.wait_s(1);
        seats.work(&mut world);
        match world.propose_secret(json!({"category": "significant", "content": {"amount": amount}})) {
            Ok(no) => assert_eq!((is_accepted, query::ignored_delegations(&world.tables, no).unwrap()), (true, 1)),
            Err(refusal) => assert!(!is_accepted && refusal.to_string().contains("delegations count"), "{refusal}"),
        }
    }
}
