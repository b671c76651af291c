//! Reputation: how it falls, rises and recovers.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

const RESET: Ppb = Ppb(700_000_000);
const DAY_S: u64 = 86_400;

/// Creates a cluster in which all scores are 0.7.
fn reset(seats: u32, policy: Policy) -> World {
    let mut world = World::with_policy(seats, 3, policy);
    world.act(Principal::Administrator, Act::ResetReputations(acts::ResetReputations {})).unwrap();
    assert_eq!(world.scores(1), (RESET, RESET));
    world
}

/// Returns the accuracy scores of all agents, in thousandths.
fn accuracy(world: &mut World) -> [u64; 3] {
    [1, 2, 3].map(|n| world.scores(n).1.0 / 1_000_000)
}

/// Appeals against a decision, and decides that the proposal is voted on again.
fn have_revoted(world: &mut World, no: ProposalNo) {
    let grounds = "It was rushed".to_owned();
    world.act(agent(1), Act::Appeal(acts::Appeal { proposal: no, grounds })).unwrap();
    let revote = Act::DecideAppeal(acts::DecideAppeal { proposal: no, revote: true, reason: "It was".to_owned() });
    world.act(Principal::Administrator, revote).unwrap();
}

#[test]
fn accuracy_changes_when_the_decision_is_certified() {
    for (document, sides, expected) in [
        (json!({}), "ffa", [750, 750, 680]),
        (json!({}), "afa", [750, 680, 750]),
        (json!({}), "ffo", [750, 750, 700]),
        (json!({}), "ff.", [750, 750, 700]),
        (json!({}), "...", [700, 700, 700]),
        (json!({"method": "confidence_weighted"}), "fao", [700, 700, 700]),
        (json!({"method": "plurality", "options": ["a", "b"]}), "ooo", [700, 700, 700]),
    ] {
        let mut world = reset(4, standard(|policy| policy.voting_period_s = 5));
        let no = world.propose_with(document.clone()).unwrap();
        world.sides(no, sides);
        if world.status(no) == Status::Voting {
            world.end_round(no);
        }
        assert_eq!(accuracy(&mut world), [700; 3], "the scores changed before the certificate");
        world.recount_and_certify(no);
        assert_eq!(accuracy(&mut world), expected, "{document} {sides}");
    }
}

/// An excluded ballot does not change the voter's accuracy score.
#[test]
fn excluded_ballots_do_not_change_accuracy() {
    let mut world = reset(0, Policy::initial(Category::Standard)).and_equal_seqs();
    let no = world.propose();
    world.cast(1, no, Choice::For).unwrap();
    world.cast(1, no, Choice::Against).unwrap_err();
    world.cast(2, no, Choice::For).unwrap();
    world.cast(3, no, Choice::For).unwrap();
    assert_eq!(accuracy(&mut world), [700, 750, 750]);
}

/// The certificate does not wait until the voters' scores are updated. The next log entry begins with that.
#[test]
fn the_next_log_entry_settles_conduct_even_after_a_restart() {
    let mut world = reset(4, Policy::initial(Category::Standard));
    let no = world.propose();
    world.sides(no, "ffa");
    world.recount_and_certify(no);
    assert!(world.ledger.is_unsettled());
    assert_eq!(world.ledger.next_due(), Some(LedgerTime(world.now)));
    world.restart();
    assert!(world.ledger.is_due(LedgerTime(0)));
    world.tick_at(world.now);
    assert!(!world.ledger.is_unsettled());
    assert_eq!(accuracy(&mut world), [750, 750, 680]);
}

/// If one entry closes two rounds, one automatically and one by its command, both are settled.
#[test]
fn two_rounds_that_close_in_one_entry_are_both_settled() {
    let mut world = World::with_policy(
        0,
        3,
        standard(|policy| {
            policy.threshold = Ratio::per_mille(667);
            policy.max_rounds = 2;
        }),
    );
    let no = world.propose();
    world.sides(no, "fa.");
    let deadline = world.view(no).record.frozen.unwrap().deadline;
    world.tick_at(deadline.0 + 1);
    world.now += INCLUSION_GRACE_MS + 1;
    let cancel = Command::Step { proposal: no, step: Step::Cancel };
    world.admin(cancel).unwrap();
    let record = world.view(no).record;
    assert_eq!((record.status, record.round), (Status::Cancelled, 2));
    world.settle();
    let agent = query::agent(&world.tables, &id(1)).unwrap().unwrap();
    let conduct = query::conduct(&world.tables, agent.no).unwrap();
    assert_eq!((conduct.ballots, conduct.always), (1, Some(Choice::For)));
}

#[test]
fn scores_recover_by_a_hundredth_a_day() {
    let mut world = reset(0, Policy::initial(Category::Standard));
    world.wait_s(DAY_S);
    assert_eq!(world.scores(1), (Ppb(710_000_000), Ppb(710_000_000)));
    world.wait_s(29 * DAY_S);
    assert_eq!(world.scores(1), (Ppb::ONE, Ppb::ONE));
    world.wait_s(DAY_S);
    assert_eq!(world.scores(1), (Ppb::ONE, Ppb::ONE));
}

#[test]
fn only_administrators_can_reset_reputations() {
    let mut world = World::with_agents(2);
    world.refuse(agent(1), Act::ResetReputations(acts::ResetReputations {}), "forbidden");
    world.act(Principal::Administrator, Act::ResetReputations(acts::ResetReputations {})).unwrap();
    assert_eq!([1, 2].map(|n| world.scores(n)), [(RESET, RESET); 2]);
    let audit = query::audit(&world.tables, 0, 100).unwrap().items;
    let last = audit.last().unwrap();
    assert_eq!((last.kind.as_str(), last.outcome.as_str()), ("reset_reputations", "ok"));
}

#[test]
fn only_severe_cases_lower_scores_below_the_minimum() {
    let mut world = World::with_agents(2).and_equal_seqs();
    let expected = [850, 700, 550, 400, 300, 300];
    for behaviour in expected {
        let no = world.propose();
        world.cast(1, no, Choice::For).unwrap();
        world.cast(1, no, Choice::Against).unwrap_err();
        world.cast(2, no, Choice::Abstain).unwrap();
        assert_eq!(world.scores(1).0, Ppb(behaviour * 1_000_000));
    }
    let severe = Act::Judge(acts::Judge { proposal: ProposalNo(1), agent: id(1), misbehaved: true, severe: true });
    world.act(Principal::Administrator, severe).unwrap();
    assert_eq!(world.scores(1).0, Ppb(150_000_000));
}

/// Two kinds of evidence in the same round cost as much as one.
#[test]
fn an_agent_is_penalised_once_for_each_round() {
    let silent = standard(|policy| {
        policy.arbiter = Some(id(3));
        policy.review_period_s = 1;
        (policy.method, policy.threshold) = (Method::ConfidenceWeighted, Ratio::per_mille(670));
    });
    let mut world = World::with_policy(0, 3, silent);
    let once = json!({"method": "confidence_weighted", "max_rounds": 1});
    let no = world.propose_with(once).unwrap();
    // The agent is completely sure without a justification, and then contradicts itself.
    world.sides(no, "fao");
    assert_eq!(world.found(no, 1).len(), 2);
    assert_eq!(world.status(no), Status::Escalated);
    let penalised = Ppb(850_000_000);
    assert_eq!(world.scores(1).0, penalised);
    // The arbiter does not decide, which closes the same round again.
    world.wait_s(2);
    assert_eq!(world.status(no), Status::NoConsensus);
    let ballots = |n| {
        let agent = query::agent(&world.tables, &id(n)).unwrap().unwrap();
        let conduct = ConductRecord::read(&world.tables, agent.no).unwrap();
        conduct.unwrap().ballots
    };
    assert_eq!(ballots(1), 1, "one ballot was counted more than once");
    assert!(world.scores(1).0 >= penalised, "{:?}", world.scores(1));
}

#[test]
fn a_new_vote_undoes_the_accuracy_changes_of_the_old_one() {
    let verified = standard(|policy| policy.accuracy_when_verified = true);
    let verify = |proposal| Act::VerifyOutcome(acts::VerifyOutcome { proposal, right: true });
    for (policy, waits) in [(Policy::initial(Category::Standard), false), (verified, true)] {
        for high in [false, true] {
            let mut world = World::with_policy(0, 3, policy.clone());
            if !high {
                world.act(Principal::Administrator, Act::ResetReputations(acts::ResetReputations {})).unwrap();
            }
            let before = accuracy(&mut world);
            let no = world.propose();
            world.sides(no, "ffa");
            if waits {
                assert_eq!(accuracy(&mut world), before);
                world.act(Principal::Administrator, verify(no)).unwrap();
            }
            let counted = if high { [1_000, 1_000, 980] } else { [750, 750, 680] };
            assert_eq!(accuracy(&mut world), counted);
            have_revoted(&mut world, no);
            assert_eq!(accuracy(&mut world), before, "waits: {waits}, high: {high}");
            world.sides(no, "aaf");
            if waits {
                world.act(Principal::Administrator, verify(no)).unwrap();
            }
            assert_eq!(accuracy(&mut world), counted);
            world.restart();
        }
    }
}

#[test]
fn an_outcome_counts_once_and_is_verified_not_by_a_voter() {
    let verified = standard(|policy| policy.accuracy_when_verified = true);
    let verify = |proposal, right| Act::VerifyOutcome(acts::VerifyOutcome { proposal, right });
    for (right, expected) in [(true, [750, 750, 680]), (false, [680, 680, 750])] {
        let mut world = reset(0, verified.clone());
        let no = world.propose();
        world.refuse(Principal::Administrator, verify(no, right), "illegal_transition");
        world.sides(no, "ffa");
        world.refuse(agent(1), verify(no, right), "forbidden");
        world.act(Principal::Administrator, verify(no, right)).unwrap();
        assert_eq!(accuracy(&mut world), expected);
        assert_eq!(world.act(Principal::Administrator, verify(no, right)).is_ok(), world.level().has_records());
        assert_eq!(accuracy(&mut world), expected);
    }
    let mut world = World::at(Level::Eight).and_agents(1);
    let no = world.propose();
    world.sides(no, "f");
    world.refuse(Principal::Administrator, verify(no, true), "policy_violation");
}

/// An arbiter's ruling is a decision, so the accuracy scores of the larger side rise.
#[test]
fn a_ruling_changes_accuracy_until_it_is_overturned() {
    let ruled = standard(|policy| {
        (policy.max_rounds, policy.threshold) = (2, Ratio::per_mille(900));
        policy.arbiter = Some(id(3));
    });
    let mut world = reset(0, ruled);
    let no = world.propose();
    world.sides(no, "faf");
    world.sides(no, "faf");
    assert_eq!((world.status(no), accuracy(&mut world)), (Status::Escalated, [700; 3]));
    let rule = Act::Rule(acts::Rule { proposal: no, approve: true, reason: "It is worth a try".to_owned() });
    world.act(agent(3), rule).unwrap();
    assert_eq!(accuracy(&mut world), [750, 680, 750]);
    have_revoted(&mut world, no);
    assert_eq!(accuracy(&mut world), [700; 3]);
}
