//! Panels: the policy `panel`, the truth about decisions, and the records of agents. Expected values follow docs/panels.md.

use aegis_crypto::claims::{AgentType, Step};
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::{Value, json};

use crate::hidden::read_by;

const ADMIN: Principal = Principal::Administrator;
/// The power after one right answer, and after one wrong answer.
const RIGHT: Ppb = Ppb(1_306_122_447);
const WRONG: Ppb = Ppb(326_530_610);

fn panel(agents: u32) -> World {
    let mut world = World::with_committee_at(Level::LATEST, 4).and_agents(agents);
    world.act(ADMIN, acts::InstallPanel { space: DEFAULT_SPACE.parse().unwrap() }.into()).unwrap();
    world
}

/// The agents give the same answers in all rounds.
fn ask(world: &mut World, document: Value, sides: &str) -> (ProposalNo, Outcome) {
    let no = world.propose_with(document).unwrap();
    loop {
        world.sides(no, sides);
        if world.status(no) == Status::Voting {
            world.end_round(no);
        }
        world.recount_and_certify(no);
        if let Some(closed) = world.view(no).record.closed {
            return (no, closed.outcome);
        }
    }
}

fn truth(proposal: ProposalNo, answer: &str) -> Act {
    acts::GiveTruth { proposal, answer: answer.to_owned() }.into()
}

fn record(world: &World, n: u32) -> TrackRecord {
    query::conduct(&world.tables, query::agent(&world.tables, &id(n)).unwrap().unwrap().no).unwrap().record
}

fn powers<const N: usize>(world: &mut World) -> [Ppb; N] {
    world.restart();
    std::array::from_fn(|at| record(world, u32::try_from(at).unwrap() + 1).power())
}

/// Creates a panel of five that has learned to believe only its first agent.
fn with_sage() -> World {
    let mut world = panel(5);
    for _ in 0..4 {
        let (no, _) = ask(&mut world, json!({}), "faaaa");
        world.act(ADMIN, truth(no, "for")).unwrap();
    }
    world
}

#[test]
fn without_the_truth_a_panel_counts_heads_and_needs_more_than_half_of_them() {
    for sides in (0..4_u32.pow(4))
        .map(|n| String::from_iter((0..4).map(|at| ['f', 'a', 'o', '.'][(n >> (2 * at) & 3) as usize])))
    {
        let [favour, against] = ['f', 'a'].map(|side| sides.matches(side).count());
        if !sides.chars().is_sorted() {
            continue;
        }
        let expected = match favour.cmp(&against) {
            _ if sides.matches('.').count() >= 2 => Outcome::NoQuorum,
            std::cmp::Ordering::Greater => Outcome::Approved,
            std::cmp::Ordering::Less => Outcome::Rejected,
            std::cmp::Ordering::Equal => Outcome::NoConsensus,
        };
        assert_eq!(ask(&mut panel(4), json!({}), &sides).1, expected, "{sides}");
    }
}

#[test]
fn a_record_counts_only_in_a_decision_without_an_action() {
    let world = with_sage();
    assert_eq!(ask(&mut world.again(), json!({}), "faaaa").1, Outcome::Approved);
    assert_eq!(ask(&mut world.again(), json!({}), "affff").1, Outcome::Rejected);
    for change in [
        json!({"action": "quarantine", "target": "a5"}),
        json!({"action": "deploy", "target": "production"}),
        json!({"type": "module_management", "content": {"module": "search", "enabled": true}}),
    ] {
        assert_eq!(ask(&mut world.again(), change.clone(), "faaaa").1, Outcome::Rejected, "{change}");
    }
}

#[test]
fn confidence_does_not_count() {
    let mut world = panel(5);
    let no = world.propose();
    for (voter, choice, confidence) in
        (1..=5).map(|n| if n == 1 { (n, Choice::Against, "1") } else { (n, Choice::For, "0") })
    {
        world.reason(voter, no, choice, confidence, "Yes").unwrap();
    }
    assert_eq!((world.status(no), world.evidence(no)), (Status::Approved, Vec::new()));
}

#[test]
fn the_record_has_the_answers_of_the_first_round_and_follows_corrections() {
    let mut world = panel(5);
    let no = world.propose();
    for sides in ["ffaao", "fffff"] {
        world.refuse(ADMIN, truth(no, "for"), "illegal_transition");
        world.sides(no, sides);
        world.recount_and_certify(no);
    }
    world.refuse(ADMIN, truth(no, "abstain"), "invalid_field");
    world.refuse(agent(1), truth(no, "for"), "forbidden");
    let wrong = || acts::VerifyOutcome { proposal: no, right: false }.into();
    for (act, side, [first, second], accuracy) in [
        (wrong(), Choice::Against, [WRONG, RIGHT], 980_000_000),
        (wrong(), Choice::Against, [WRONG, RIGHT], 980_000_000),
        (truth(no, "for"), Choice::For, [RIGHT, WRONG], 1_000_000_000),
    ] {
        world.act(ADMIN, act).unwrap();
        assert_eq!(powers(&mut world), [first, first, second, second, Ppb::ONE]);
        assert_eq!(world.view(no).truth.unwrap().answer, TrueAnswer::Side(side));
        assert_eq!(world.scores(1).1, Ppb(accuracy));
    }
}

#[test]
fn the_truth_is_accepted_without_a_consensus_and_under_any_policy() {
    let mut world = panel(4);
    let (no, outcome) = ask(&mut world, json!({}), "ffaa");
    assert_eq!(outcome, Outcome::NoConsensus);
    world.act(ADMIN, acts::VerifyOutcome { proposal: no, right: false }.into()).unwrap();
    assert_eq!(powers(&mut world), [RIGHT, RIGHT, WRONG, WRONG]);

    let mut world = World::with_committee_at(Level::LATEST, 4).and_agents(3);
    let (no, _) = ask(&mut world, json!({}), "ffa");
    let scores = [1, 3].map(|n| world.scores(n));
    world.act(ADMIN, truth(no, "against")).unwrap();
    assert_eq!((powers(&mut world), [1, 3].map(|n| world.scores(n))), ([WRONG, WRONG, RIGHT], scores));
}

#[test]
fn the_truth_can_be_an_option() {
    for (method, ballots) in [
        ("approval", [approvals(&["a"]), approvals(&["a"]), approvals(&["b"]), approvals(&["a", "b"])]),
        ("condorcet", [ranking(&["a", "b"]), ranking(&["a"]), ranking(&["b", "a"]), ranking(&["a=b", "c"])]),
    ] {
        let mut world = panel(4);
        let no = world.propose_with(json!({"method": method, "options": ["a", "b", "c"]})).unwrap();
        for (voter, ballot) in (1..).zip(ballots) {
            world.say(voter, no, ballot).unwrap();
        }
        world.recount_and_certify(no);
        world.refuse(ADMIN, truth(no, "for"), "invalid_field");
        let verify = |right| acts::VerifyOutcome { proposal: no, right }.into();
        for (act, expected) in [
            (verify(true), [RIGHT, RIGHT, WRONG, Ppb::ONE]),
            (verify(false), [Ppb::ONE; 4]),
            (truth(no, "b"), [WRONG, WRONG, RIGHT, Ppb::ONE]),
            (truth(no, "c"), [WRONG; 4]),
        ] {
            world.act(ADMIN, act).unwrap();
            assert_eq!(powers(&mut world), expected, "{method}");
            assert_eq!(world.view(no).truth.unwrap().is_in_records, expected[0] != Ppb::ONE);
        }
    }
}

#[test]
fn only_questions_to_the_whole_panel_enter_the_record() {
    for (document, sides, expected) in [
        (json!({"electorate": ["a1", "a2"]}), "ff", Ppb::ONE),
        (json!({"action": "deploy", "target": "production"}), "fff", Ppb::ONE),
        (json!({"electorate": ["a1", "a2", "a3"]}), "fff", RIGHT),
    ] {
        let mut world = panel(3);
        let (no, _) = ask(&mut world, document, sides);
        world.act(ADMIN, truth(no, "for")).unwrap();
        assert_eq!((powers(&mut world), world.view(no).truth.unwrap().is_in_records), ([expected], expected == RIGHT));
    }
}

#[test]
fn an_oracle_on_the_panel_cannot_steer_it() {
    let mut world = panel(2);
    let oracle = |world: &mut World, n, weight| {
        let registration = Registration { weight, agent_type: AgentType::Oracle, ..unattested(n) };
        world.register(vec![attest(&world.genesis, registration, n)]).remove(0).unwrap();
    };
    oracle(&mut world, 3, 1);
    oracle(&mut world, 4, 0);
    let (no, _) = ask(&mut world, json!({}), "ffa");
    world.act(agent(3), acts::VerifyOutcome { proposal: no, right: false }.into()).unwrap();
    assert_eq!((powers(&mut world), world.view(no).truth.unwrap().is_in_records), ([Ppb::ONE; 3], false));
    world.act(agent(4), truth(no, "for")).unwrap();
    world.refuse(agent(3), truth(no, "against"), "policy_violation");
    // This oracle was no elector, but is on the panel now.
    oracle(&mut world, 5, 1);
    world.refuse(agent(5), truth(no, "against"), "policy_violation");
    assert_eq!(powers(&mut world), [RIGHT, RIGHT, WRONG]);
}

#[test]
fn a_round_is_blind_until_its_closing_is_certified() {
    let mut world = panel(5);
    let no = world.propose();
    let shown = |world: &World| {
        let ballots = query::ballots(&read_by(world, Some(5)), no, None, 20).unwrap().items;
        String::from_iter(ballots.iter().map(|(_, ballot)| if ballot.is_hidden() { '?' } else { 'x' }))
    };
    world.sides(no, "fffaa");
    assert_eq!(shown(&world), "????x");
    world.recount_and_certify(no);
    world.restart();
    world.sides(no, "ff");
    assert_eq!(shown(&world), "xxxxx??");
    assert_eq!(query::proposal(&read_by(&world, None), no).unwrap().unwrap().tally.heads, [0; 3]);
    world.administer(Ordered::Step { proposal: no, step: Step::Cancel }).unwrap();
    world.certify_waiting();
    assert_eq!(shown(&world), "xxxxx??");
}

#[test]
fn an_installed_policy_named_panel_is_never_replaced() {
    let install = |space: &str| acts::InstallPanel { space: space.parse().unwrap() }.into();
    let mut world = World::with_committee_at(Level::LATEST, 4).and_agents(3);
    let mut other = world.again();
    other.install(Policy { power: PowerSource::Equal, ..Policy::panel() }).unwrap();
    other.refuse(ADMIN, install("default"), "policy_violation");

    world.install(Policy { max_rounds: 2, ..Policy::panel() }).unwrap();
    world.refuse(ADMIN, install("nowhere"), "invalid_field");
    world.act(ADMIN, install("default")).unwrap();
    let no = world.propose();
    assert_eq!(world.view(no).policy, Policy { max_rounds: 2, ..Policy::panel() });
    world.refuse(ADMIN, install("default"), "policy_violation");
}

#[test]
fn the_source_record_is_unknown_below_level_9() {
    let mut world = World::at(Level::Eight).and_agents(3);
    let install = acts::InstallPolicy { policy: Box::new(Policy::panel()), category: None };
    assert_eq!(Command::Act(install.into()).level(), Level::Nine);
    for content in [json!({"policy": Policy::panel()}), json!({"policies": [Policy::panel()]})] {
        let refusal = world.propose_with(json!({"type": "policy_update", "content": content})).unwrap_err().to_string();
        assert!(refusal.contains("stake") && !refusal.contains("record"), "{refusal}");
    }
}

#[test]
fn a_trial_decides_as_the_ledger_does() {
    let mut random = fastrand::Rng::with_seed(1);
    let by_confidence = |waits| {
        let world = World::with_committee_at(Level::LATEST, 4).and_agents(5);
        (world, Trial::of_confidence(5, waits), Some(standard(|it| it.accuracy_when_verified = waits)))
    };
    for (mut world, mut trial, policy) in
        [(panel(5), Trial::of_panel(5), None), by_confidence(true), by_confidence(false)]
    {
        let document = policy.map_or(json!({}), |policy| {
            world.install(Policy { open_proposals_per_author: 100, ..policy }).unwrap();
            json!({"method": "confidence_weighted"})
        });
        for _ in 0..25 {
            let sides = [95, 70, 50, 30, 20]
                .map(|percent| if random.u8(..100) < percent { Choice::For } else { Choice::Against });
            let no = world.propose_with(document.clone()).unwrap();
            while world.status(no) == Status::Voting {
                for (voter, side) in (1..).zip(sides) {
                    world.reason(voter, no, side, "0.8", &format!("This is the reason of voter {voter}.")).unwrap();
                }
                world.recount_and_certify(no);
            }
            world.act(ADMIN, truth(no, "for")).unwrap();
            world.settle();
            let winner = trial.decide(&sides.map(|side| Some((side, Ppb(800_000_000)))), Some(Choice::For));
            assert_eq!(winner == Some(Choice::For), world.status(no) == Status::Approved);
        }
        let no = world.propose_with(document).unwrap();
        let electors = query::electorate(&world.tables, no).unwrap().unwrap().electors;
        // Scores recover a little with the ledger's time.
        assert!(electors.iter().zip(trial.powers()).all(|(it, power)| it.power.0.abs_diff(power.0) < 100_000));
    }
}
