//! Delegations: which ballot counts for an elector.

use aegis_crypto::claims::BallotAnswer;
use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};

pub fn delegate(scope: &str, to: u32) -> Act {
    Act::Delegate(acts::Delegate { scope: scope.parse().unwrap(), to: id(to) })
}

fn revoke(scope: &str) -> Act {
    let scope = scope.parse().unwrap();
    Act::Revoke(acts::Revoke { scope })
}

/// Lets each of these agents delegate all its votes to the next one.
fn chain(world: &mut World, agents: std::ops::Range<u32>) {
    for n in agents {
        world.act(agent(n), delegate("all", n + 1)).unwrap();
    }
}

#[test]
fn the_narrowest_delegation_applies() {
    let mut world = World::with_agents(4);
    for (scope, to) in [("all", 2), ("category:standard", 3), ("type:decision", 4)] {
        world.act(agent(1), delegate(scope, to)).unwrap();
    }
    let delegate_of = |world: &mut World, document: Value| {
        let no = world.propose_with(document).unwrap();
        let electors = query::electorate(&world.tables, no).unwrap().unwrap().electors;
        electors[0].delegate.map(|index| index + 1)
    };
    let module = json!({"type": "module_management", "content": {"module": "m", "enabled": true}});
    let change = json!({"type": "configuration_change", "content": {"a": 1}});
    assert_eq!(delegate_of(&mut world, json!({})), Some(4), "the delegation for the type did not apply");
    assert_eq!(delegate_of(&mut world, json!({"category": "critical"})), Some(4));
    assert_eq!(delegate_of(&mut world, module.clone()), Some(3), "the delegation for the category did not apply");
    assert_eq!(delegate_of(&mut world, change), Some(2));
    world.act(agent(1), revoke("category:standard")).unwrap();
    world.act(agent(1), revoke("category:standard")).unwrap();
    assert_eq!(delegate_of(&mut world, module), Some(2));
    world.act(agent(1), revoke("all")).unwrap();
    world.act(agent(1), revoke("type:decision")).unwrap();
    world.restart();
    assert_eq!(delegate_of(&mut world, json!({})), None);
    assert_eq!(world.tables.rows(Table::Delegations), 0);
}

#[test]
fn from_level_2_delegates_without_a_vote_pass_votes_on() {
    let without_the_second = json!({"electorate": ["a1", "a3"]});
    for (mut world, expected) in [(World::at(Level::One).and_agents(3), None), (World::with_agents(3), Some(1))] {
        chain(&mut world, 1..3);
        let no = world.propose_with(without_the_second.clone()).unwrap();
        let electorate = query::electorate(&world.tables, no).unwrap().unwrap();
        assert_eq!(electorate.electors[0].delegate, expected);
        assert_eq!(electorate.electors[1].delegate, None);
    }
}

#[test]
fn all_delegations_can_be_revoked_together() {
    let mut world = World::with_agents(3);
    for (scope, to) in [("all", 2), ("category:critical", 3), ("type:decision", 3)] {
        world.act(agent(1), delegate(scope, to)).unwrap();
    }
    world.act(agent(2), delegate("all", 3)).unwrap();
    for _ in 0..2 {
        world.act(agent(1), acts::RevokeAll {}.into()).unwrap();
        assert_eq!(world.tables.rows(Table::Delegations), 1, "not only the delegation of agent 2 is left");
    }
    world.restart();
}

#[test]
fn an_electors_own_ballot_replaces_its_delegates() {
    for delegator_first in [true, false] {
        let mut world = World::with_committee(4).and_agents(4);
        for n in [1, 2] {
            world.act(agent(n), delegate("all", 3)).unwrap();
        }
        let no = world.propose();
        let order = if delegator_first { [1, 3] } else { [3, 1] };
        for voter in order {
            let choice = if voter == 1 { Choice::Against } else { Choice::For };
            world.cast(voter, no, choice).unwrap();
            world.restart();
        }
        let tally = world.view(no).tally;
        assert_eq!((tally.heads, tally.delegated, tally.cast), ([2, 1, 0], 1, 2));
        assert_eq!(world.status(no), Status::Voting, "voting closed although agent 2 can still vote");
        world.end_round(no);
        let recounted = world.recount_and_certify(no);
        assert_eq!(recounted.outcome(), Outcome::Approved);
        assert_eq!(world.result(no)["delegated"], "1");
    }
}

#[test]
fn at_level_1_a_ballot_counts_along_at_most_16_delegations() {
    let mut world = World::with_committee_at(Level::One, 4).and_agents(18);
    chain(&mut world, 1..18);
    let no = world.propose();
    world.cast(18, no, Choice::For).unwrap();
    let tally = world.view(no).tally;
    assert_eq!((tally.heads, tally.delegated), ([17, 0, 0], 16), "the ballot did not count for the whole chain");
    // A nearer delegate who votes takes over for all electors before it.
    world.cast(10, no, Choice::Against).unwrap();
    assert_eq!(world.view(no).tally.heads, [8, 10, 0]);
    world.end_round(no);
    world.recount_and_certify(no);

    let mut world = World::at(Level::One).and_agents(18);
    for n in (2..18).rev() {
        world.act(agent(n), delegate("all", n + 1)).unwrap();
    }
    world.refuse(agent(1), delegate("all", 2), "delegation_cycle");
    world.act(agent(1), delegate("all", 3)).unwrap();
}

/// A chain has the same greatest length no matter from which end it is built. Otherwise an agent could lose its vote
/// without an error.
#[test]
fn the_maximum_length_applies_to_both_ends_of_a_chain() {
    for from_its_end in [true, false] {
        let mut world = World::with_agents(20);
        let mut links: Vec<u32> = (1..=16).collect();
        if from_its_end {
            links.reverse();
        }
        for n in links {
            world.act(agent(n), delegate("all", n + 1)).unwrap();
        }
        world.refuse(agent(17), delegate("all", 18), "policy_violation");
        world.refuse(agent(17), delegate("type:decision", 18), "policy_violation");
        world.refuse(agent(18), delegate("category:standard", 1), "policy_violation");
        let no = world.propose();
        world.cast(17, no, Choice::For).unwrap();
        assert_eq!(world.view(no).tally.heads, [17, 0, 0]);

        // A chain ends where a delegation has another scope.
        world.act(agent(9), revoke("all")).unwrap();
        world.act(agent(9), delegate("category:critical", 10)).unwrap();
        world.act(agent(17), delegate("category:standard", 18)).unwrap();
        world.restart();
        world.refuse(agent(17), delegate("category:critical", 18), "policy_violation");
    }
}

#[test]
fn delegations_that_form_a_cycle_are_refused() {
    let mut world = World::with_agents(4);
    world.refuse(agent(1), delegate("all", 1), "delegation_cycle");
    chain(&mut world, 1..3);
    for scope in ["all", "type:decision", "category:emergency"] {
        world.refuse(agent(3), delegate(scope, 1), "delegation_cycle");
    }
    world.refuse(agent(4), delegate("all", 9), "unknown_agent");
    world.refuse(Principal::Administrator, delegate("all", 1), "forbidden");
    world.refuse(agent(9), delegate("all", 1), "unknown_agent");
    world.admin(Command::RemoveAgent { agent: id(4) }).unwrap();
    world.refuse(agent(3), delegate("all", 4), "agent_removed");
    world.refuse(agent(4), delegate("all", 3), "agent_removed");
    // If a new delegation is refused, the previous one stays.
    world.refuse(agent(2), delegate("all", 1), "delegation_cycle");
    let no = world.propose();
    world.cast(3, no, Choice::For).unwrap();
    assert_eq!(world.view(no).tally.heads, [3, 0, 0]);
}

#[test]
fn from_level_6_on_a_circle_is_called_a_circle() {
    let mut world = World::at(Level::Five).and_agents(17);
    chain(&mut world, 1..17);
    let refusal = world.act(agent(2), delegate("all", 1)).unwrap_err();
    assert!(refusal.to_string().contains("more than 16 times"));
    let mut world = world.raised_to(Level::Six);
    let circle = |through| format!("{} has delegated to you{through}; this would be a circle", id(1));
    for (from, expected) in [
        (1, "you cannot delegate to yourself".to_owned()),
        (2, circle("")),
        (3, circle(" through somebody else")),
        (17, circle(" through 15 others")),
    ] {
        let act = delegate("category:emergency", 1);
        let refusal = world.act(agent(from), act).unwrap_err();
        assert_eq!((refusal.code(), refusal.to_string()), ("delegation_cycle", expected));
    }
}

#[test]
fn from_level_6_on_a_round_records_the_electors_who_left_without_a_vote() {
    for (level, expected) in [(Level::Five, 0), (Level::Six, 1)] {
        let mut world = World::at(level).and_agents(5);
        world.act(agent(2), delegate("all", 1)).unwrap();
        let no = world.propose_with(json!({"quorum": 1})).unwrap();
        world.cast(3, no, Choice::For).unwrap();
        // The first of these counts through its delegate, and the second has voted.
        for n in 2..=4 {
            world.admin(Command::RemoveAgent { agent: id(n) }).unwrap();
        }
        world.restart();
        for n in [1, 5] {
            world.cast(n, no, Choice::For).unwrap();
        }
        assert_eq!(world.status(no), Status::NoQuorum);
        let round = query::round(&world.tables, no, 1).unwrap().unwrap();
        assert_eq!(round.departed, expected);
    }
}

/// An agent can always revoke a delegation, even if its other delegations then form a cycle.
#[test]
fn in_a_cycle_the_nearest_ballot_counts() {
    let mut world = World::with_committee(4).and_agents(3);
    let narrow = ProposalType::ALL.map(|kind| DelegationScope::Type(kind).to_string());
    for scope in &narrow {
        world.act(agent(1), delegate(scope, 3)).unwrap();
    }
    world.act(agent(1), delegate("all", 2)).unwrap();
    world.act(agent(2), delegate("all", 1)).unwrap();
    world.act(agent(1), revoke("type:decision")).unwrap();
    let no = world.propose();
    world.cast(3, no, Choice::Against).unwrap();
    assert_eq!(world.view(no).tally.heads, [0, 1, 0], "a ballot counted for a cycle in which nobody has voted");
    world.cast(1, no, Choice::For).unwrap();
    assert_eq!(world.view(no).tally.heads, [2, 1, 0]);
    world.cast(2, no, Choice::Against).unwrap();
    assert_eq!(world.view(no).tally.heads, [1, 2, 0]);
    world.recount_and_certify(no);
}

#[test]
fn at_level_1_a_delegate_outside_the_electorate_is_not_counted() {
    let mut world = World::with_committee_at(Level::One, 4).and_agents(4);
    chain(&mut world, 1..4);
    // The second agent is in the middle of the chain, but cannot vote on this proposal.
    let no = world.propose_with(json!({"electorate": ["a1", "a3", "a4"]})).unwrap();
    world.cast(4, no, Choice::For).unwrap();
    let tally = world.view(no).tally;
    assert_eq!((tally.heads, tally.delegated), ([2, 0, 0], 1));
    assert_eq!(world.cast(2, no, Choice::For).unwrap_err().code(), "not_eligible");
    world.end_round(no);
    world.recount_and_certify(no);
}

#[test]
fn delegations_are_fixed_when_voting_opens() {
    let mut world = World::with_agents(3);
    world.act(agent(1), delegate("all", 3)).unwrap();
    let no = world.propose();
    world.act(agent(1), revoke("all")).unwrap();
    world.act(agent(2), delegate("all", 3)).unwrap();
    world.cast(3, no, Choice::For).unwrap();
    assert_eq!(world.view(no).tally.heads, [2, 0, 0], "the delegations changed after voting had opened");
    let next = world.propose();
    world.cast(3, next, Choice::For).unwrap();
    let electors = query::electorate(&world.tables, next).unwrap().unwrap().electors;
    let delegates: Vec<_> = electors.iter().map(|elector| elector.delegate).collect();
    assert_eq!(delegates, [None, Some(2), None]);
}

/// Each delegator spends the same share of its own credits as its delegate, and the square root is computed for each
/// separately.
#[test]
fn square_roots_are_computed_for_each_delegator() {
    let spend_all = || allocation(&[("for", 100)]);
    let mut world = World::with_committee(4).and_weights(&[1, 1, 4, 1]);
    for n in 1..=3 {
        world.act(agent(n), delegate("all", 4)).unwrap();
    }
    for (said, expected) in [(spend_all(), 10 + 10 + 20 + 10), (allocation(&[("for", 25)]), 5 + 5 + 10 + 5)] {
        let no = world.propose_with(json!({"method": "quadratic"})).unwrap();
        world.say(4, no, said).unwrap();
        let tally = world.view(no).tally;
        assert_eq!(tally.power, [expected * 1_000_000_000, 0, 0]);
        world.end_round(no);
        world.recount_and_certify(no);
    }
    let options = json!({"method": "quadratic", "options": ["a", "b"]});
    let no = world.propose_with(options).unwrap();
    world.say(4, no, allocation(&[("a", 36), ("b", 64)])).unwrap();
    world.end_round(no);
    let result = world.result(no);
    let strength = |option: &str| result.pointer(&format!("/count/options/{option}/power")).cloned();
    assert_eq!(strength("0"), Some(json!((6 + 6 + 12 + 6_u64).to_string() + "000000000")));
    assert_eq!(strength("1"), Some(json!((8 + 8 + 16 + 8_u64).to_string() + "000000000")));
    world.recount_and_certify(no);
}

#[test]
fn every_method_counts_delegators_as_if_they_had_voted() {
    let options = ["a", "b"];
    let ballots: [(&str, BallotAnswer); 8] = [
        ("simple_majority", "for".into()),
        ("unanimous", "for".into()),
        ("plurality", "b".into()),
        ("approval", approvals(&["b"])),
        ("ranked_choice", ranking(&["b", "a"])),
        ("condorcet", ranking(&["b", "a"])),
        ("quadratic", allocation(&[("b", 1)])),
        ("budget", approvals(&["b"])),
    ];
    let mut world = World::with_committee(4).and_agents(3);
    chain(&mut world, 1..3);
    for (method, said) in ballots {
        let document = match method {
            "simple_majority" | "unanimous" => json!({"method": method}),
            "budget" => json!({"method": method, "budget": 3, "options": [
                {"id": "a", "cost": 1}, {"id": "b", "cost": 3},
            ]}),
            _ => json!({"method": method, "options": options}),
        };
        let no = world.propose_with(document).unwrap();
        world.say(3, no, said).unwrap();
        world.end_round(no);
        let recounted = world.recount_and_certify(no);
        assert_eq!(recounted.outcome(), Outcome::Approved, "{method}: {}", world.result(no));
        let tally = recounted.tally();
        assert_eq!((tally.heads_cast(), tally.delegated, tally.cast), (3, 2, 1), "{method}");
    }
}

#[test]
fn contradicting_ballots_are_excluded_for_all_delegators() {
    let mut world = World::with_committee(4).and_agents(4).and_equal_seqs();
    chain(&mut world, 1..3);
    let no = world.propose();
    world.cast(3, no, Choice::For).unwrap();
    world.cast(3, no, Choice::Against).unwrap_err();
    world.cast(4, no, Choice::Against).unwrap();
    let tally = world.view(no).tally;
    assert_eq!((tally.heads, tally.excluded), ([0, 1, 0], [3, 0]));
    world.cast(1, no, Choice::For).unwrap();
    let tally = world.view(no).tally;
    assert_eq!((tally.heads, tally.excluded), ([1, 1, 0], [2, 0]), "the ballot of agent 1 did not count");
    world.restart();
    world.end_round(no);
    assert_eq!(world.recount_and_certify(no).outcome(), Outcome::Rejected);
}

/// An elector whose vote counts through a delegate can still vote itself, so the outcome is not settled. An elector
/// that left can no longer do that, but below level 7 its delegate's ballot still counts for it.
#[test]
fn a_vote_stays_open_while_delegators_can_change_the_outcome() {
    let settled = standard(|policy| policy.early_close = EarlyClose::Settled);
    let mut world = World::with_policy(0, 5, settled.clone());
    for n in 1..=2 {
        world.act(agent(n), delegate("all", 3)).unwrap();
    }
    let no = world.propose();
    world.cast(3, no, Choice::For).unwrap();
    assert_eq!(world.view(no).tally.heads, [3, 0, 0]);
    assert_eq!(world.status(no), Status::Voting, "voting closed although both delegators can still vote");
    world.cast(1, no, Choice::For).unwrap();
    assert_eq!(world.status(no), Status::Voting);
    world.cast(2, no, Choice::For).unwrap();
    assert_eq!(world.status(no), Status::Approved);

    // Two electors who have left count through the fifth agent, whose vote can still change 2 to 0 into 2 to 3.
    let mut world = World::at(Level::Six).and_agents(5);
    world.install(settled).unwrap();
    for n in 1..=2 {
        world.act(agent(n), delegate("all", 5)).unwrap();
    }
    let no = world.propose();
    for n in 1..=2 {
        world.admin(Command::RemoveAgent { agent: id(n) }).unwrap();
    }
    world.cast(3, no, Choice::For).unwrap();
    world.cast(4, no, Choice::For).unwrap();
    assert_eq!(world.status(no), Status::Voting);
    world.cast(5, no, Choice::Against).unwrap();
    assert_eq!(world.view(no).tally.heads, [2, 3, 0]);
    assert_eq!(world.status(no), Status::Rejected);
}

/// The acts of a small electorate: first the delegations, then votes and removals.
#[derive(Clone, Debug)]
struct ElectorateActs {
    delegates: Vec<Option<u32>>,
    moves: Vec<(u32, Option<Choice>)>,
}

fn play(agents: u32) -> impl Strategy<Value = ElectorateActs> {
    let choice = prop_oneof![
        6 => proptest::sample::select(&Choice::ALL[..]).prop_map(Some),
        2 => Just(None),
    ];
    let delegates = proptest::collection::vec(proptest::option::of(1..=agents), agents as usize);
    let moves = proptest::collection::vec((1..=agents, choice), 1..8);
    (delegates, moves).prop_map(|(delegates, moves)| ElectorateActs { delegates, moves })
}

/// A naive model of an electorate: the delegates when voting opened, and the ballots.
#[derive(Clone)]
struct NaiveElectorate {
    delegates: Vec<Option<usize>>,
    cast: Vec<Option<Choice>>,
    contradicted: Vec<bool>,
    /// For an elector who has left: whose ballots can count for it.
    gone: Vec<Option<Vec<bool>>>,
}

impl NaiveElectorate {
    fn leave(&mut self, elector: usize, level: Level) {
        let counts = |ballot: &Option<Choice>| ballot.is_some() || level < Level::Seven;
        self.gone[elector].get_or_insert(self.cast.iter().map(counts).collect());
    }

    /// Returns the number of electors for each choice, and the number of excluded ones.
    fn count(&self) -> ([u64; 3], u64) {
        let (mut heads, mut excluded) = ([0; 3], 0);
        for elector in 0..self.cast.len() {
            let known = self.gone[elector].as_ref();
            let ballot = |one: usize| self.cast[one].filter(|_| known.is_none_or(|known| known[one]));
            let mut at = Some(elector);
            for _ in 0..=HOPS_MAX {
                at = match at {
                    Some(one) if ballot(one).is_none() => self.delegates[one],
                    other => other,
                };
            }
            match at.and_then(|one| Some((one, ballot(one)?))) {
                Some((one, _)) if self.contradicted[one] => excluded += 1,
                Some((_, choice)) => heads[choice as usize] += 1,
                None => {}
            }
        }
        (heads, excluded)
    }

    /// Returns the outcome under the standard policy, for electorates of up to six.
    fn approves(&self) -> Option<bool> {
        let ([favour, against, abstained], excluded) = self.count();
        let quorum = if self.cast.len() > 3 { 2 } else { 1 };
        let has_quorum = favour + against + abstained + excluded >= quorum;
        has_quorum.then_some(favour > against && 1_000 * favour >= 501 * (favour + against))
    }

    /// Collects all outcomes that further ballots can cause.
    fn reachable(&self, from: usize, outcomes: &mut Vec<Option<bool>>) {
        let outcome = self.approves();
        if !outcomes.contains(&outcome) {
            outcomes.push(outcome);
        }
        for elector in from..self.cast.len() {
            if self.cast[elector].is_none() && self.gone[elector].is_none() {
                for choice in Choice::ALL {
                    let mut next = self.clone();
                    next.cast[elector] = Some(choice);
                    next.reachable(elector + 1, outcomes);
                }
            }
        }
    }
}

/// Sets up the delegations and a proposal in a cluster, and returns the naive model.
fn set_up(world: &mut World, delegates: &[Option<u32>]) -> (ProposalNo, NaiveElectorate) {
    for (from, to) in (1..).zip(delegates) {
        if let Some(to) = to {
            // A delegation that would form a cycle is refused, and the agent then has no delegate.
            let _ = world.act(agent(from), delegate("all", *to));
        }
    }
    let no = world.propose();
    let electors = query::electorate(&world.tables, no).unwrap().unwrap().electors;
    let delegates = electors.iter().map(|elector| elector.delegate.map(|to| to as usize));
    let count = electors.len();
    let naive = NaiveElectorate {
        delegates: delegates.collect(),
        cast: vec![None; count],
        contradicted: vec![false; count],
        gone: vec![None; count],
    };
    (no, naive)
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 256,
        rng_seed: RngSeed::Fixed(16),
        failure_persistence: None,
        ..ProptestConfig::default()
    })]

    /// Electors vote, contradict themselves or leave, in any order.
    #[test]
    fn delegated_votes_equal_a_naive_count(play in play(6)) {
        let open = standard(|policy| policy.early_close = EarlyClose::Never);
        let mut world = World::with_policy(0, 6, open).and_equal_seqs();
        let (no, mut naive) = set_up(&mut world, &play.delegates);
        for (voter, choice) in play.moves {
            let index = voter as usize - 1;
            let Some(choice) = choice else {
                naive.leave(index, world.level());
                let _ = world.admin(Command::RemoveAgent { agent: id(voter) });
                continue;
            };
            let accepted = world.cast(voter, no, choice).is_ok();
            match naive.cast[index] {
                _ if naive.gone[index].is_some() => prop_assert!(!accepted || naive.cast[index] == Some(choice)),
                None => naive.cast[index] = Some(choice),
                Some(before) => naive.contradicted[index] |= before != choice,
            }
            let tally = world.view(no).tally;
            prop_assert_eq!((tally.heads, tally.excluded.iter().sum()), naive.count());
        }
        world.restart();
        let recounted = query::recount(&world.tables, &world.genesis, no).unwrap().unwrap().unwrap();
        prop_assert_eq!(*recounted.tally(), world.view(no).tally);
    }

    /// Once a vote is settled, no further ballot can change the outcome.
    #[test]
    fn the_outcome_of_a_settled_vote_cannot_change(play in play(5)) {
        let settled = standard(|policy| policy.early_close = EarlyClose::Settled);
        let mut world = World::with_policy(0, 5, settled);
        let (no, mut naive) = set_up(&mut world, &play.delegates);
        for (voter, choice) in play.moves {
            let index = voter as usize - 1;
            match choice {
                None => {
                    naive.leave(index, world.level());
                    let _ = world.admin(Command::RemoveAgent { agent: id(voter) });
                }
                Some(choice) if naive.cast[index].is_none() => {
                    if world.cast(voter, no, choice).is_ok() {
                        naive.cast[index] = Some(choice);
                    }
                }
                Some(_) => continue,
            }
            if world.status(no) != Status::Voting {
                let mut outcomes = Vec::new();
                naive.reachable(0, &mut outcomes);
                let expected = match world.status(no) {
                    Status::Approved => Some(true),
                    Status::Rejected => Some(false),
                    _ => None,
                };
                prop_assert_eq!(outcomes, [expected]);
                break;
            }
        }
    }
}

#[test]
fn a_delegation_applies_to_votes_that_open_before_its_end() {
    let mut world = World::with_agents(3);
    let until = LedgerTime(world.now + 60_000);
    let ends = |to, until| {
        let scope = "type:decision".parse().unwrap();
        let to = id(to);
        Act::DelegateUntil(acts::DelegateUntil { scope, to, until })
    };
    world.act(agent(1), delegate("all", 3)).unwrap();
    world.act(agent(1), ends(2, until)).unwrap();
    let delegate_of = |world: &mut World| {
        let no = world.propose();
        let electorate = query::electorate(&world.tables, no).unwrap().unwrap();
        let index = electorate.electors[0].delegate.unwrap();
        electorate.electors[index as usize].id.clone()
    };
    let listed = |world: &World| {
        let now = LedgerTime(world.now);
        let all = query::delegations(&world.tables, None, None, now, None, 10).unwrap();
        all.items.len()
    };
    assert_eq!((delegate_of(&mut world), listed(&world)), (id(2), 2));
    world.now = until.0 - 1;
    assert_eq!((delegate_of(&mut world), listed(&world)), (id(2), 2));
    world.now = until.0;
    assert_eq!((delegate_of(&mut world), listed(&world)), (id(3), 1));
    world.restart();
    assert_eq!(delegate_of(&mut world), id(3));
    world.refuse(agent(1), ends(2, until), "invalid_field");
}
