//! Proposals with several rounds, and how they end.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

const HOUR_S: u64 = 3_600;

/// A policy with a threshold of two thirds and rounds of one hour. With `arbiter`, agent a9 is the arbiter.
fn rounds(max_rounds: u32, arbiter: bool) -> Policy {
    standard(|policy| {
        policy.threshold = Ratio::per_mille(667);
        policy.max_rounds = max_rounds;
        policy.voting_period_s = HOUR_S * u64::from(max_rounds);
        policy.arbiter = arbiter.then(|| id(9));
    })
}

/// Creates a cluster with three voters, and the arbiter a9, who cannot vote.
fn world(seats: u32, policy: Policy) -> World {
    let mut world = World::with_committee(seats).and_agents(3);
    let oracle = world.attested_as(9, AgentType::Oracle);
    world.register(vec![oracle]).remove(0).unwrap();
    world.install(policy).unwrap();
    world
}

fn propose(world: &mut World) -> ProposalNo {
    world.propose_with(json!({"electorate": ["a1", "a2", "a3"]})).unwrap()
}

#[test]
fn each_round_starts_without_ballots_until_a_majority_decides() {
    let mut world = world(4, rounds(5, false));
    let no = propose(&mut world);
    let first = world.view(no).record.frozen.unwrap();
    assert_eq!(first.deadline, first.opened_at.plus_s(HOUR_S), "the round does not last an equal share of the time");
    for round in 1..=4 {
        assert_eq!(world.view(no).record.round, round);
        assert_eq!(world.view(no).tally, Tally::default());
        let old = world.vote(3, no, Choice::Against);
        world.sides(no, "ffa");
        if round < 4 {
            assert_eq!(world.status(no), Status::NoConsensus, "2 of 3 reached a threshold of 0.667");
            let recounted = world.recount_and_certify(no);
            assert_eq!(recounted.outcome(), Outcome::NoConsensus);
            let statement = world.statement(u64::from(round)).unwrap();
            assert_eq!(statement.next_round, Some(round + 1));
            // A ballot of the previous round no longer counts.
            let late = world.sign(3, &old);
            assert_eq!(world.cast_ballot(late).unwrap_err().code(), "statement_mismatch");
        }
    }
    assert_eq!(world.recount_and_certify(no).outcome(), Outcome::Approved);
    assert_eq!(world.status(no), Status::Approved);
}

#[test]
fn a_tie_in_every_round_ends_without_consensus() {
    let mut world = world(0, rounds(5, false));
    let no = propose(&mut world);
    for round in 1..=5 {
        assert_eq!((world.status(no), world.view(no).record.round), (Status::Voting, round));
        world.sides(no, "fao");
    }
    assert_eq!(world.status(no), Status::NoConsensus);
    let participants = query::rounds(&world.tables, no, None, 10).unwrap().items;
    let ballots: Vec<_> = participants
        .iter()
        .map(|(number, round)| {
            let closing = query::closing(&world.tables, round.closing).unwrap().unwrap();
            (*number, closing.ballots, closing.tally.heads, closing.outcome)
        })
        .collect();
    let each = |n| (n, 3, [1, 1, 1], Outcome::NoConsensus);
    assert_eq!(ballots, (1..=5).map(each).collect::<Vec<_>>());
}

/// The status after the fourth of five rounds, in which neither side reaches the threshold.
#[test]
fn from_round_four_on_more_than_half_decides() {
    for (sides, expected) in [
        ("ffa", Status::Approved),
        ("aaf", Status::Rejected),
        ("foo", Status::Approved),
        ("fao", Status::Voting),
        ("ooo", Status::Voting),
    ] {
        let whole = rounds(5, false);
        let mut world = world(0, Policy { abstain_in_threshold: true, ..whole });
        let no = propose(&mut world);
        for _ in 1..4 {
            world.sides(no, "fao");
        }
        world.sides(no, sides);
        assert_eq!(world.status(no), expected, "{sides}");
    }
}

#[test]
fn a_round_without_a_quorum_is_followed_unless_it_is_the_last() {
    let mut world = world(4, Policy { quorum_heads_min: 2, ..rounds(2, true) });
    let no = propose(&mut world);
    for (round, followed) in [(1, true), (2, false)] {
        world.cast(1, no, Choice::For).unwrap();
        world.end_round(no);
        assert_eq!(world.status(no), Status::NoQuorum);
        assert_eq!(world.recount_and_certify(no).outcome(), Outcome::NoQuorum);
        let record = world.view(no).record;
        let now = if followed { (Status::Voting, round + 1) } else { (Status::NoQuorum, round) };
        assert_eq!((record.status, record.round), now);
    }
}

fn rule(no: ProposalNo, approve: bool) -> Act {
    Act::Rule(acts::Rule { proposal: no, approve, reason: "Both have a point".to_owned() })
}

#[test]
fn the_arbiter_decides_if_the_last_round_did_not() {
    for approve in [true, false] {
        let mut world = world(4, rounds(2, true));
        let no = propose(&mut world);
        world.refuse(agent(9), rule(no, approve), "illegal_transition");
        world.sides(no, "fao");
        world.recount_and_certify(no);
        world.sides(no, "fao");
        assert_eq!(world.status(no), Status::Escalated);
        world.refuse(agent(9), rule(no, approve), "not_certified");
        assert_eq!(world.recount_and_certify(no).outcome(), Outcome::Escalated);
        world.refuse(agent(1), rule(no, approve), "forbidden");
        world.refuse(Principal::Administrator, rule(no, approve), "forbidden");

        world.act(agent(9), rule(no, approve)).unwrap();
        let (status, outcome) =
            if approve { (Status::Approved, Outcome::Approved) } else { (Status::Rejected, Outcome::Rejected) };
        assert_eq!(world.status(no), status);
        world.refuse(agent(9), rule(no, !approve), "illegal_transition");
        let statement = world.statement(3).unwrap();
        assert_eq!((statement.outcome, statement.supersedes), (outcome, Some(Ordinal(2))));
        assert_eq!(statement.ruling, Some(rule(no, approve).digest()));
        world.recount_and_certify(no);
        world.restart();
        world.final_file(no);
        let verdict = world.verdict(no).unwrap();
        assert_eq!((verdict.outcome, verdict.asked, verdict.is_of_group()), (outcome, Asked::Arbiter, false));
    }
}

#[test]
fn without_a_ruling_there_is_no_consensus() {
    let mut world = world(0, rounds(2, true));
    let no = propose(&mut world);
    world.sides(no, "fao");
    world.sides(no, "fao");
    let review_s = world.view(no).policy.review_period_s;
    world.wait_s(review_s);
    assert_eq!(world.status(no), Status::Escalated, "the arbiter had less time than the review period");
    world.tick_at(world.now + 1);
    assert_eq!(world.status(no), Status::NoConsensus);
    world.refuse(agent(9), rule(no, true), "illegal_transition");
    world.restart();
}

#[test]
fn a_removed_arbiter_cannot_decide() {
    let mut world = world(0, rounds(2, true));
    let no = propose(&mut world);
    world.sides(no, "fao");
    world.sides(no, "fao");
    world.admin(Command::RemoveAgent { agent: id(9) }).unwrap();
    world.refuse(agent(9), rule(no, true), "agent_removed");
}

#[test]
fn an_author_may_ask_for_fewer_rounds() {
    let mut world = world(0, rounds(3, false));
    let refusal = world.propose_with(json!({"max_rounds": 4})).unwrap_err();
    assert_eq!(refusal.code(), "policy_violation");
    let no = world.propose_with(json!({"max_rounds": 1, "electorate": ["a1", "a2", "a3"]})).unwrap();
    world.sides(no, "ffa");
    assert_eq!(world.status(no), Status::Rejected, "a single round ended without a decision");
}
