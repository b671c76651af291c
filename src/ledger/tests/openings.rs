//! The terms of a vote at each level: whether anybody can vote, and the thresholds of voting methods.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

fn at(level: Level, agents: u32) -> World {
    World::at(level).and_agents(agents)
}

fn report(world: &mut World, n: u32, level_ppb: u64) {
    let figures = Report {
        measured_at: world.now,
        phi_ppb: 0,
        coherence_ppb: 0,
        stability_ppb: 0,
        divergence_ppb: 0,
        consciousness_level_ppb: level_ppb,
    };
    let agent = id(n);
    let reported = world.admin(Command::Report { agent, report: figures });
    reported.unwrap();
}

/// In a new cluster there are no reports, and its agents can still vote on critical proposals.
#[test]
fn the_awareness_floor_applies_only_to_agents_with_a_report() {
    for (level, outcome) in [(Level::One, Err("not_eligible")), (Level::Two, Ok(()))] {
        let mut world = at(level, 3);
        let no = world.propose_with(json!({"category": "critical"})).unwrap();
        let cast = world.cast(1, no, Choice::For);
        assert_eq!(cast.map(drop).map_err(|refusal| refusal.code()), outcome);
        report(&mut world, 2, 699_999_999);
        let refusal = world.cast(2, no, Choice::For).unwrap_err();
        assert_eq!(refusal.code(), "not_eligible", "{level}");
    }
}

#[test]
fn a_proposal_that_nobody_may_vote_on_does_not_open() {
    let by_stake = standard(|policy| policy.power = PowerSource::Stake);
    for level in Level::ALL {
        let mut world = at(level, 2);
        world.install(by_stake.clone()).unwrap();
        for n in [1, 2] {
            report(&mut world, n, 0);
        }
        for (document, rule) in [(json!({}), "electorate"), (json!({"category": "critical"}), "awareness_floor")] {
            match (level, world.propose_with(document)) {
                (Level::One, opened) => assert!(opened.is_ok()),
                (_, opened) => {
                    let refusal = opened.unwrap_err();
                    assert_eq!(refusal.code(), "policy_violation");
                    assert!(refusal.to_string().contains(rule), "{refusal}");
                }
            }
        }
    }
}

/// The chosen method determines the threshold, but it is never lower than the policy's.
#[test]
fn a_chosen_method_determines_the_threshold() {
    let cases = [
        ("standard", "super_majority", ["0.501", "2/3"]),
        ("standard", "simple_majority", ["0.501", "0.5"]),
        ("significant", "simple_majority", ["0.667", "2/3"]),
        ("critical", "quadratic", ["0.9", "0.9"]),
    ];
    for level in Level::ALL {
        let index = usize::from(level > Level::One);
        let mut world = at(level, 3);
        for policy in Policy::all_first(level) {
            world.install(policy).unwrap();
        }
        for (category, method, thresholds) in cases {
            let document = json!({"category": category, "method": method});
            let no = world.propose_with(document).unwrap();
            let frozen = world.view(no).record.frozen.unwrap();
            assert_eq!(frozen.threshold.to_string(), thresholds[index], "{category} {method}");
        }
    }
}

#[test]
fn two_thirds_are_a_super_majority() {
    for (sides, outcome) in [("ffffaa", Status::Approved), ("fffaa", Status::Rejected)] {
        let mut world = at(Level::Two, u32::try_from(sides.len()).unwrap());
        let no = world.propose_with(json!({"method": "super_majority"})).unwrap();
        world.sides(no, sides);
        assert_eq!(world.status(no), outcome, "{sides}");
    }
}
