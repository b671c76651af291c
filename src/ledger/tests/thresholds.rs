//! No setting of an author lowers the threshold of a category above `standard`.

use aegis_crypto::canonicalize;
use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;
use proptest::sample::select;
use serde_json::{Value, json};

use crate::driver::check;

const DAY_S: u64 = 86_400;
const ELECTORS: u32 = 5;
/// With the method `confidence_weighted`, a shorter reason is evidence against its voter.
const REASON: &str = "I have read the whole proposal twice, and I have asked two people about it.";

fn cluster(level: Level, weights: &[u32], critical: Policy) -> World {
    let mut world = World::at(level).and_weights(weights);
    world.install(critical).unwrap();
    world
}

fn five(level: Level, alter: impl FnOnce(&mut Policy)) -> World {
    cluster(level, &[1; 5], policy(Category::Critical, alter))
}

fn critical(mut settings: Value) -> Value {
    settings["category"] = json!("critical");
    settings
}

/// Casts the ballot that supports or opposes a proposal as strongly as its method allows. Supporters of a proposal with
/// options choose `a`.
fn cast(world: &mut World, voter: u32, weight: u32, no: ProposalNo, choice: Choice) {
    let frozen = world.view(no).record.frozen.unwrap();
    let side = match (frozen.options.is_empty(), choice) {
        (false, Choice::For) => "a",
        (false, Choice::Against) => "b",
        _ => choice.as_str(),
    };
    let said = match frozen.method {
        Method::ConfidenceWeighted => {
            world.reason(voter, no, choice, "1", REASON).unwrap();
            return;
        }
        _ if choice == Choice::Abstain => side.into(),
        Method::Quadratic => allocation(&[(side, weight * frozen.policy.credits_per_weight)]),
        Method::Approval | Method::Budget => approvals(&[side]),
        Method::RankedChoice | Method::Condorcet => ranking(&[side]),
        _ => side.into(),
    };
    world.say(voter, no, said).unwrap();
}

/// Casts the same ballots in every round. Returns true if the proposal is approved, or left to the arbiter.
fn passes(world: &mut World, no: ProposalNo, weights: &[u32], choices: &[Choice]) -> bool {
    while world.status(no) == Status::Voting {
        for ((voter, weight), choice) in (1..).zip(weights).zip(choices) {
            cast(world, voter, *weight, no, *choice);
        }
    }
    matches!(world.status(no), Status::Approved | Status::Escalated)
}

const THREE_OF_FIVE: [Choice; 5] = [Choice::For, Choice::For, Choice::For, Choice::Against, Choice::Against];

#[test]
fn three_of_five_votes_pass_a_critical_proposal_only_below_level_6() {
    let weighted = json!({"method": "confidence_weighted"});
    for (settings, rule) in [
        (weighted, "consensus_threshold"),
        (json!({"method": "confidence_weighted", "consensus_threshold": 0.51, "max_rounds": 1}), "consensus_threshold"),
        (json!({"method": "confidence_weighted", "consensus_threshold": 0.9}), "max_rounds"),
        (json!({"method": "plurality", "options": ["a", "b"]}), "options"),
    ] {
        let mut before = five(Level::Five, |_| {});
        let no = before.propose_with(critical(settings.clone())).unwrap();
        assert!(passes(&mut before, no, &[1; 5], &THREE_OF_FIVE), "{settings}");

        let mut world = five(Level::Six, |_| {});
        for open in [true, false] {
            let mut document = critical(settings.clone());
            document["open"] = json!(open);
            let refusal = world.propose_with(document).unwrap_err();
            assert!(
                matches!(&refusal, Refusal::PolicyViolation { rule: found, .. } if found == rule),
                "{settings}: {refusal}"
            );
        }
        world.propose_with(settings).unwrap();
    }
}

/// Policies that differ in everything that a method reads.
fn policies() -> impl Strategy<Value = Policy> {
    let methods = &Method::ALL[..5];
    let powers = &[PowerSource::Equal, PowerSource::Equal, PowerSource::Weight][..];
    let counting = (select(methods), select(&[510, 667, 750, 900][..]), select(powers));
    let rest = (select(&[1, 1, 3, 4][..]), any::<bool>(), any::<bool>());
    (counting, rest).prop_map(|((method, threshold, power), (rounds, abstain, arbiter))| {
        policy(Category::Critical, |policy| {
            policy.method = method;
            policy.threshold = Ratio::per_mille(threshold);
            policy.power = power;
            policy.max_rounds = rounds;
            policy.abstain_in_threshold = abstain;
            policy.arbiter = arbiter.then(|| id(1));
        })
    })
}

/// Every setting of a decision that can matter for its result, except its electors.
fn settings() -> impl Strategy<Value = Value> {
    let method = prop_oneof![
        3 => Just(Method::ConfidenceWeighted),
        5 => select(&Method::ALL[..5]),
        1 => select(&Method::ALL[..]),
    ];
    let threshold = proptest::option::of(select(&["0.51", "2/3", "0.75", "0.9", "1"][..]));
    let rounds = proptest::option::of(1..=5_u32);
    let quorum = proptest::option::of(select(&["1/2", "1"][..]));
    let results = select(&["always", "at_end"][..]);
    let flags = (proptest::bool::weighted(0.2), any::<bool>(), any::<bool>());
    (method, threshold, rounds, quorum, results, flags).prop_map(
        |(method, threshold, rounds, quorum, results, (has_options, open, recurs))| {
            let mut settings = json!({
                "method": method.as_str(), "quorum": quorum, "open": open,
                "voting_period_s": 7 * DAY_S, "metadata": {"aegis": {"results": results}},
            });
            if recurs {
                settings["metadata"]["aegis"]["repeats"] = json!({"every": {"weeks": 2}, "times": 2});
            }
            if method == Method::ConfidenceWeighted {
                settings["consensus_threshold"] = json!(threshold);
                settings["max_rounds"] = json!(rounds);
            } else {
                settings["max_rounds"] = json!(rounds.filter(|rounds| *rounds <= 2));
            }
            match method.takes_options() {
                _ if method == Method::Budget => {
                    settings["options"] = json!([{"id": "a", "cost": 1}, {"id": "b", "cost": 9}]);
                    settings["budget"] = json!(9);
                }
                TakesOptions::Always => settings["options"] = json!(["a", "b"]),
                TakesOptions::Maybe if has_options => settings["options"] = json!(["a", "b"]),
                TakesOptions::Maybe | TakesOptions::Never => {}
            }
            critical(settings)
        },
    )
}

/// The oracle is the same vote without any settings. Each case tries every number of supporters.
#[test]
fn what_passes_with_settings_also_passes_without_them() {
    let weights = || select(&[[1, 1, 1, 1, 1], [100, 1, 1, 1, 1], [1, 1, 1, 1, 100]][..]);
    check(
        || (policies(), weights(), proptest::collection::vec(settings(), 12)),
        |(policy, weights, all_settings)| {
            let world = cluster(Level::LATEST, &weights, policy);
            let mut plain = world.again();
            let without = plain.propose_with(critical(json!({}))).unwrap();
            for settings in all_settings {
                let mut world = world.again();
                let Ok(no) = world.propose_with(settings.clone()) else {
                    continue;
                };
                let (proposal, step) = (no, Step::Open);
                if settings["open"] == false && world.admin(Command::Step { proposal, step }).is_err() {
                    continue;
                }
                for others in [Choice::Against, Choice::Abstain] {
                    let choices = |supporters: u32| -> Vec<_> {
                        let choice = |n| if n < supporters { Choice::For } else { others };
                        (0..ELECTORS).map(choice).collect()
                    };
                    let mut all = (1..ELECTORS).map(choices);
                    if let Some(least) = all.find(|it| passes(&mut world.again(), no, &weights, it)) {
                        let is_enough = passes(&mut plain.again(), without, &weights, &least);
                        prop_assert!(is_enough, "{} passes with {:?}", settings, least);
                    }
                }
            }
            Ok(())
        },
    );
}

#[test]
fn a_method_is_refused_if_it_drops_a_demand_of_the_policy() {
    type Alter = fn(&mut Policy);
    let weighted = json!({"method": "confidence_weighted", "consensus_threshold": 0.9, "max_rounds": 1});
    let higher = json!({"method": "confidence_weighted", "consensus_threshold": 1, "max_rounds": 1});
    let majority = json!({"method": "super_majority"});
    let cases: [(Alter, &Value); 7] = [
        (|policy| (policy.method, policy.arbiter) = (Method::ConfidenceWeighted, Some(id(1))), &higher),
        (|policy| policy.method = Method::Unanimous, &majority),
        (|policy| policy.method = Method::ConfidenceWeighted, &majority),
        (|policy| policy.method = Method::Quadratic, &majority),
        (|policy| policy.power = PowerSource::Weight, &weighted),
        (|policy| policy.arbiter = Some(id(1)), &weighted),
        (|_| {}, &json!({"method": "quadratic"})),
    ];
    for (alter, settings) in cases {
        let critical_policy = policy(Category::Critical, alter);
        let mut world = cluster(Level::LATEST, &[100, 1, 1], critical_policy);
        let refusal = world.propose_with(critical(settings.clone())).unwrap_err();
        assert!(refusal.to_string().contains("leave out `method`"), "{refusal}");
        world.propose_with(critical(json!({"method": "unanimous"}))).unwrap();
    }
}

#[test]
fn a_higher_category_is_refused_if_its_policy_is_weaker() {
    let mut world = five(Level::LATEST, |policy| policy.method = Method::Unanimous);
    let mut terminate = json!({"type": "emergency_action", "action": "terminate", "target": "a5"});
    world.propose_with(terminate.clone()).unwrap();
    terminate["category"] = json!("emergency");
    let refusal = world.propose_with(terminate.clone()).unwrap_err();
    assert!(refusal.to_string().contains("leave out `category`"), "{refusal}");
    five(Level::LATEST, |_| {}).propose_with(terminate).unwrap();
}

#[test]
fn drafts_and_series_from_level_5_do_not_open_with_a_lower_threshold() {
    let mut world = five(Level::Five, |_| {});
    let draft = json!({"method": "confidence_weighted", "open": false});
    let proposal = world.propose_with(critical(draft)).unwrap();
    let repeats = json!({"aegis": {"repeats": {"every": {"weeks": 1}, "times": 9}}});
    let series = json!({"method": "confidence_weighted", "metadata": repeats});
    let first = world.propose_with(critical(series)).unwrap();
    let second = world.view(first).schedule.series.unwrap().next.unwrap();

    let mut world = world.raised_to(Level::Six);
    let step = Step::Open;
    let refusal = world.admin(Command::Step { proposal, step }).unwrap_err();
    world.wait_s(7 * DAY_S + 1);
    let view = world.view(second);
    assert_eq!(view.record.status, Status::Expired);
    assert_eq!(view.schedule.unopened.as_ref(), Some(&refusal));
    let series = view.schedule.series.unwrap();
    assert_eq!((series.next, series.ended), (None, Some(refusal)));
}

/// The rounds after an appeal have the numbers 4 to 6, but a majority decides none of them.
#[test]
fn a_new_vote_after_an_appeal_needs_the_threshold_in_every_round() {
    let mut world = five(Level::LATEST, |_| {});
    let settings = json!({"method": "confidence_weighted", "consensus_threshold": 0.9, "max_rounds": 3});
    let proposal = world.propose_with(critical(settings)).unwrap();
    for choices in [THREE_OF_FIVE, THREE_OF_FIVE, [Choice::For; 5]] {
        for (voter, choice) in (1..).zip(choices) {
            cast(&mut world, voter, 1, proposal, choice);
        }
    }
    let grounds = "It was a mistake.".to_owned();
    let appeal = acts::Appeal { proposal, grounds };
    world.act(agent(5), appeal.into()).unwrap();
    let decide = acts::DecideAppeal { proposal, revote: true, reason: "Vote again.".to_owned() };
    world.act(Principal::Administrator, decide.into()).unwrap();
    assert!(!passes(&mut world, proposal, &[1; 5], &THREE_OF_FIVE));
    assert_eq!(world.view(proposal).record.round, 6);
}

#[test]
fn a_document_is_completed_with_what_its_policy_needs() {
    let completed = |settings: Value, policy: &Policy| {
        let mut document = critical(settings);
        for (name, value) in [("title", "T"), ("description", ""), ("type", "decision")] {
            document[name] = json!(value);
        }
        document["content"] = json!({});
        document["method"] = json!("confidence_weighted");
        let text = canonicalize(&document.to_string(), 16).unwrap();
        let text = Document::parse(&text).unwrap().completed(&text, policy);
        let document = Document::parse(&text).unwrap();
        (document.threshold.map(|it| it.to_string()), document.max_rounds)
    };
    let initial = Policy::initial(Category::Critical);
    assert_eq!(completed(json!({}), &initial), (Some("0.9".into()), Some(3)));
    let own = json!({"consensus_threshold": 0.6, "max_rounds": 5});
    assert_eq!(completed(own, &initial), (Some("0.6".into()), Some(5)));
    let lenient = policy(Category::Critical, |policy| {
        policy.threshold = Ratio::per_mille(600);
        policy.max_rounds = 4;
    });
    assert_eq!(completed(json!({}), &lenient), (None, None));
}
