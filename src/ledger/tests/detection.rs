//! The detection of suspicious ballots, and its consequences.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::{Value, json};

const ONE: u64 = 1_000_000_000;
const FINE: &str = "A reason of more than fifty characters, which is enough for anything.";

fn weighted() -> Value {
    json!({"method": "confidence_weighted"})
}

fn judge(proposal: ProposalNo, n: u32, severe: bool) -> Act {
    Act::Judge(acts::Judge { proposal, agent: id(n), misbehaved: true, severe })
}

/// Lowers an agent's behaviour score to 0.25.
fn lower_behaviour(world: &mut World, n: u32) {
    for _ in 0..5 {
        let no = world.propose_with(json!({"open": false})).unwrap();
        world.act(Principal::Administrator, judge(no, n, true)).unwrap();
    }
    assert_eq!(world.scores(n).0, Ppb(ONE / 4));
}

#[test]
fn confidence_without_a_justification_is_evidence() {
    use EvidenceKind::{ExtremeConfidence, ThinJustification};
    let text = |chars: usize| "é".repeat(chars);
    for (confidence, chars, expected) in [
        ("1", 50, vec![]),
        ("1", 49, vec![ExtremeConfidence]),
        ("0", 49, vec![ExtremeConfidence]),
        ("0.999999999", 20, vec![]),
        ("0.5", 19, vec![ThinJustification]),
        ("1", 19, vec![ExtremeConfidence, ThinJustification]),
        ("1", 0, vec![ExtremeConfidence, ThinJustification]),
    ] {
        let mut world = World::with_agents(3);
        let other = world.propose();
        world.reason(1, other, Choice::For, confidence, &text(chars)).unwrap();
        assert_eq!(world.found(other, 1), [], "a missing justification was evidence under another method");
        lower_behaviour(&mut world, 2);
        let no = world.propose_with(weighted()).unwrap();
        for (voter, excludes) in [(1, false), (2, true)] {
            world.reason(voter, no, Choice::For, confidence, &text(chars)).unwrap();
            let expected: Vec<_> = expected.iter().map(|kind| (*kind, excludes)).collect();
            assert_eq!(world.found(no, voter), expected, "{confidence} {chars}");
        }
        let tally = world.view(no).tally;
        let flagged = u64::from(!expected.is_empty());
        assert_eq!((tally.heads[0], tally.excluded), (2 - flagged, [flagged, 0]));
        assert_eq!((tally.heads_cast(), tally.flagged), (2, 2 * flagged));
        assert_eq!(world.result(no)["flagged"], (2 * flagged).to_string());
        world.restart();
    }
}

#[test]
fn contradicting_ballots_count_only_towards_the_quorum() {
    let mut world = World::with_committee(4).and_agents(3).and_equal_seqs();
    let no = world.propose();
    world.cast(1, no, Choice::For).unwrap();
    // The same vote signed again is not a contradiction.
    let again = world.cast_altered(1, no, |claims| claims.jti = "again".into());
    assert_eq!(again.unwrap_err().code(), "already_voted");
    assert_eq!(world.found(no, 1), []);
    let other = world.cast(1, no, Choice::Against).unwrap_err();
    assert!(matches!(other, Refusal::AlreadyVoted { conflicting: true, .. }));
    assert_eq!(world.found(no, 1), [(EvidenceKind::Equivocation, true)]);
    assert_eq!(world.scores(1).0, Ppb::ONE, "the score changed before the round closed");
    world.sides(no, ".oo");
    assert_eq!(world.scores(1).0, Ppb::ONE, "the score changed before the certificate");
    let recounted = world.recount_and_certify(no);
    assert_eq!(recounted.outcome(), Outcome::Rejected);
    assert_eq!(recounted.tally().heads_cast(), 3);
    assert_eq!(recounted.tally().heads, [0, 0, 2]);
    assert_eq!(world.scores(1).0, Ppb(850_000_000));
}

/// If ballots are weighted by confidence, two ballots with different confidence contradict each other.
#[test]
fn different_confidence_is_a_contradiction_if_it_is_counted() {
    for (document, expected) in [(json!({}), vec![]), (weighted(), vec![(EvidenceKind::Equivocation, true)])] {
        let mut world = World::with_agents(3).and_equal_seqs();
        let no = world.propose_with(document).unwrap();
        world.reason(1, no, Choice::For, "0.5", FINE).unwrap();
        world.reason(1, no, Choice::For, "0.9", FINE).unwrap_err();
        assert_eq!(world.found(no, 1), expected);
    }
}

#[test]
fn a_low_behaviour_score_excludes_ballots_without_a_penalty() {
    let half = standard(|policy| policy.reputation_threshold = Ppb(ONE / 2));
    let mut world = World::with_policy(0, 3, half);
    // Three penalties lower the score to 0.55, and a fourth one to 0.4.
    for (severe, behaviour, expected) in
        [(3, 550_000_000, vec![]), (1, 400_000_000, vec![(EvidenceKind::LowReputation, true)])]
    {
        for _ in 0..severe {
            let no = world.propose_with(json!({"open": false})).unwrap();
            world.act(Principal::Administrator, judge(no, 1, true)).unwrap();
        }
        let no = world.propose();
        world.sides(no, "faa");
        assert_eq!(world.found(no, 1), expected);
        assert_eq!(world.scores(1).0, Ppb(behaviour), "a low score caused a penalty");
    }
    // Ten days later the score is 0.5, which is high enough.
    world.wait_s(10 * 86_400);
    let no = world.propose();
    world.sides(no, "f..");
    assert_eq!(world.found(no, 1), []);
}

#[test]
fn an_analysers_score_of_three_quarters_is_evidence() {
    let mut world = World::with_agents(3);
    let system = world.attested_as(8, AgentType::System);
    let oracle = world.attested_as(9, AgentType::Oracle);
    for receipt in world.register(vec![system, oracle]) {
        receipt.unwrap();
    }
    lower_behaviour(&mut world, 2);
    let no = world.propose();
    world.sides(no, "ff.");
    let verdict =
        |n, round, score| Act::Analyse(acts::Analyse { proposal: no, round, agent: id(n), score: Ppb(score) });
    world.refuse(agent(1), verdict(2, 1, ONE), "forbidden");
    world.refuse(agent(9), verdict(1, 1, ONE + 1), "invalid_field");
    world.refuse(agent(9), verdict(3, 1, ONE), "no_ballot");
    world.refuse(agent(9), verdict(1, 2, ONE), "no_ballot");
    world.refuse(agent(9), verdict(7, 1, ONE), "unknown_agent");
    let before = world.rows_without_log();
    world.act(agent(9), verdict(1, 1, 749_999_999)).unwrap();
    assert_eq!(world.rows_without_log(), before);
    world.act(agent(9), verdict(1, 1, 750_000_000)).unwrap();
    world.act(agent(8), verdict(2, 1, ONE)).unwrap();
    assert_eq!(world.found(no, 1), [(EvidenceKind::Analysed, false)]);
    assert_eq!(world.found(no, 2), [(EvidenceKind::Analysed, true)]);
    assert_eq!(world.view(no).tally.heads, [1, 0, 0]);
    world.restart();
    let behaviour = world.scores(1);
    world.end_round(no);
    assert_eq!(world.scores(1), behaviour, "an analyser's report caused a penalty");
    world.refuse(agent(9), verdict(1, 1, ONE), "no_ballot");
}

#[test]
fn a_justification_of_three_voters_is_shown_to_people() {
    for (texts, expected) in
        [(["Good idea", " good\n\tIDEA ", "Good idea."], false), (["Good idea", " good\n\tIDEA ", "GOOD idea"], true)]
    {
        let mut world = World::with_agents(3);
        let no = world.propose();
        for (voter, text) in (1..).zip(texts) {
            world.reason(voter, no, Choice::For, "1", text).unwrap();
        }
        world.settle();
        let found = expected.then_some((EvidenceKind::SharedJustification, false));
        for voter in 1..=3 {
            assert_eq!(world.found(no, voter), Vec::from_iter(found));
        }
        let tally = world.view(no).tally;
        assert_eq!((tally.heads, tally.flagged), ([3, 0, 0], 0));
        assert_eq!(world.scores(1).0, Ppb::ONE);
    }
}

/// There are twenty proposals on which the first two agents always agree and the third never agrees with them. If the
/// smaller side is too small, agreement means nothing.
#[test]
fn voting_habits_are_detected_in_the_twentieth_ballot() {
    use EvidenceKind::{AlwaysTheSame, Lockstep};
    for (sides, expected) in [
        (["ffa", "aaf"], [vec![Lockstep], vec![Lockstep], vec![]]),
        (["fff", "aaa"], [vec![], vec![], vec![]]),
        (["ffa", "fao"], [vec![AlwaysTheSame], vec![], vec![]]),
    ] {
        let mut world = World::with_agents(3);
        let mut last: Vec<Vec<_>> = Vec::new();
        for n in 0..20 {
            assert!(last.iter().all(Vec::is_empty), "after {n}");
            let no = world.propose();
            world.sides(no, sides[n % 2]);
            world.settle();
            last = (1..=3).map(|voter| world.found(no, voter)).collect();
        }
        let expected = expected.map(|kinds| Vec::from_iter(kinds.into_iter().map(|kind| (kind, false))));
        assert_eq!(last, expected, "{sides:?}");
        assert_eq!(world.scores(1).0, Ppb::ONE);
        world.restart();
    }
}

/// Casts `cast` ballots, of which the first `flagged` are suspicious.
fn flag(world: &mut World, no: ProposalNo, cast: u32, flagged: u32) {
    for voter in 1..=cast {
        let text = if voter <= flagged { "No reason" } else { FINE };
        world.reason(voter, no, Choice::For, "0.9", text).unwrap();
    }
}

#[test]
fn too_many_flags_halt_a_proposal() {
    for (cast, flagged, recalibrates, halts) in [
        (4, 4, false, false),
        (5, 1, false, false),
        (5, 2, true, false),
        (5, 3, true, true),
        (10, 3, false, false),
        (10, 4, true, false),
        (10, 5, true, true),
    ] {
        let mut world = World::with_agents(cast);
        let no = world.propose_with(weighted()).unwrap();
        flag(&mut world, no, cast, flagged);
        let tally = world.view(no).tally;
        assert_eq!(tally.needs_recalibration(), recalibrates, "{flagged} of {cast}");
        let expected = if halts { Status::Halted } else { Status::Approved };
        assert_eq!(world.status(no), expected, "{flagged} of {cast}");
    }
}

#[test]
fn a_halted_proposal_waits_for_an_administrator() {
    let weighs = standard(|it| (it.method, it.threshold) = (Method::ConfidenceWeighted, Ratio::per_mille(670)));
    let mut world = World::with_policy(4, 5, weighs);
    let resume = |proposal| Act::Resume(acts::Resume { proposal });
    let no = world.propose_with(weighted()).unwrap();
    world.refuse(Principal::Administrator, resume(no), "illegal_transition");
    flag(&mut world, no, 5, 3);
    world.refuse(Principal::Administrator, resume(no), "not_certified");
    let cancel = Ordered::Step { proposal: no, step: Step::Cancel };
    assert_eq!(world.administer(cancel.clone()).unwrap_err().code(), "not_certified");
    assert_eq!(world.recount_and_certify(no).outcome(), Outcome::Halted);
    let penalised = Ppb(850_000_000);
    assert_eq!([1, 3, 4].map(|n| world.scores(n).0), [penalised, penalised, Ppb::ONE]);
    world.refuse(agent(1), resume(no), "forbidden");
    world.act(Principal::Administrator, resume(no)).unwrap();
    let record = world.view(no).record;
    assert_eq!((record.status, record.round, record.round_of_series()), (Status::Voting, 2, 1));
    world.restart();

    flag(&mut world, no, 5, 3);
    world.recount_and_certify(no);
    let twice = Ppb(700_000_000);
    assert_eq!(world.scores(1).0, twice, "the second round did not cause exactly one penalty");
    world.administer(cancel).unwrap();
    assert_eq!(world.status(no), Status::Cancelled);
    world.recount_and_certify(no);
    assert_eq!(world.scores(1).0, twice, "closing the round again caused another penalty");
}

#[test]
fn critical_decisions_need_trusted_agents_who_are_never_excluded() {
    let critical = |reputation_threshold| {
        policy(Category::Critical, |policy| {
            policy.threshold = Ratio::per_mille(501);
            policy.awareness_floor = Ppb(0);
            policy.trusted = (1..=5).map(id).collect();
            policy.reputation_threshold = reputation_threshold;
        })
    };
    for (sides, category, expected) in [
        ("ffaaafff", "critical", Outcome::Rejected),
        ("fffaaffa", "critical", Outcome::Approved),
        ("fffaaaaa", "critical", Outcome::Rejected),
        ("ffoooooo", "critical", Outcome::Rejected),
        ("ffaaafff", "standard", Outcome::Approved),
    ] {
        let mut world = World::with_policy(4, 8, critical(Ppb(0)));
        let no = world.propose_with(json!({"category": category})).unwrap();
        world.sides(no, sides);
        assert_eq!(world.recount_and_certify(no).outcome(), expected, "{sides} {category}");
    }
    let mut world = World::with_policy(0, 8, critical(Ppb(ONE / 2)));
    for n in [5, 6] {
        lower_behaviour(&mut world, n);
    }
    let no = world.propose_with(json!({"category": "critical"})).unwrap();
    world.sides(no, "....ff..");
    assert_eq!(world.found(no, 5), [(EvidenceKind::LowReputation, false)]);
    assert_eq!(world.found(no, 6), [(EvidenceKind::LowReputation, true)]);
}

#[test]
fn an_agent_is_judged_once_for_a_proposal() {
    let mut world = World::with_agents(3).and_equal_seqs();
    let no = world.propose();
    world.cast(1, no, Choice::For).unwrap();
    world.cast(1, no, Choice::Against).unwrap_err();
    world.refuse(agent(2), judge(no, 1, false), "forbidden");
    world.refuse(Principal::Administrator, judge(no, 9, false), "unknown_agent");
    world.refuse(Principal::Administrator, judge(ProposalNo(9), 1, false), "unknown_proposal");
    for n in [1, 2] {
        world.act(Principal::Administrator, judge(no, n, false)).unwrap();
        world.refuse(Principal::Administrator, judge(no, n, true), "already_judged");
        let judgement = JudgementRecord::read(&world.tables, (no, &id(n)));
        let expected = JudgementRecord { misbehaved: true, flagged: n == 1 };
        assert_eq!(judgement.unwrap(), Some(expected));
    }
    assert_eq!(world.scores(2).0, Ppb::ONE, "a case that is not severe caused a penalty");
}
