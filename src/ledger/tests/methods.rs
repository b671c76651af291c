//! Tests each voting method from the proposal to the certified result.

use aegis_crypto::claims::BallotAnswer;
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::{Value, json};

/// Votes with two sides. The weights of the voters test thresholds, quorums and ties from both sides.
#[test]
fn votes_with_two_sides_are_decided_exactly_at_each_threshold() {
    type Alter = fn(&mut Policy);
    let exact: Alter = |p| p.threshold = Ratio::new(2, 3).unwrap();
    let decimal: Alter = |p| p.threshold = Ratio::per_mille(667);
    let half: Alter = |p| p.threshold = Ratio::per_mille(500);
    let tie: Alter = |p| {
        p.threshold = Ratio::per_mille(500);
        p.tie = Tie::Approve;
    };
    let tie_alone: Alter = |p| p.tie = Tie::Approve;
    let nothing: Alter = |p| {
        p.threshold = Ratio::per_mille(0);
        p.tie = Tie::Approve;
    };
    let whole: Alter = |p| p.abstain_in_threshold = true;
    let takers: Alter = |p| p.abstain_counts_quorum = false;
    let four: Alter = |p| p.quorum_heads_min = 4;
    let unanimous: Alter = |p| p.method = Method::Unanimous;
    let plain: Alter = |_| ();
    for (alter, weights, sides, expected) in [
        (plain, [501, 499, 1, 1], "fa..", Outcome::Approved),
        (plain, [500, 500, 1, 1], "fa..", Outcome::Rejected),
        (plain, [5_009, 4_991, 1, 1], "fa..", Outcome::Rejected),
        (exact, [2, 1, 1, 1], "fa..", Outcome::Approved),
        (decimal, [2, 1, 1, 1], "fa..", Outcome::Rejected),
        (decimal, [667, 333, 1, 1], "fa..", Outcome::Approved),
        (half, [1, 1, 1, 1], "fa..", Outcome::Rejected),
        (tie, [1, 1, 1, 1], "fa..", Outcome::Approved),
        (tie_alone, [1, 1, 1, 1], "fa..", Outcome::Rejected),
        (nothing, [1, 1, 1, 1], "oo..", Outcome::Rejected),
        (nothing, [1, 9, 1, 1], "fa..", Outcome::Approved),
        (plain, [1, 1, 1, 1], "oooo", Outcome::Rejected),
        (plain, [1, 1, 1, 1], "fooo", Outcome::Approved),
        (whole, [501, 1, 498, 1], "foo.", Outcome::Approved),
        (whole, [501, 1, 499, 1], "foo.", Outcome::Rejected),
        (plain, [1, 1, 1, 1], "....", Outcome::NoQuorum),
        (plain, [9, 1, 1, 1], "f...", Outcome::NoQuorum),
        (plain, [9, 1, 1, 1], "fo..", Outcome::Approved),
        (takers, [9, 1, 1, 1], "fo..", Outcome::NoQuorum),
        (takers, [9, 1, 1, 1], "fa..", Outcome::Approved),
        (four, [1, 1, 1, 1], "fff.", Outcome::NoQuorum),
        (four, [1, 1, 1, 1], "ffff", Outcome::Approved),
        (unanimous, [1, 1, 1, 1], "fff.", Outcome::Rejected),
        (unanimous, [1, 1, 1, 1], "fffo", Outcome::Rejected),
        (unanimous, [1, 1, 1, 1], "ffff", Outcome::Approved),
    ] {
        let mut world = World::with_committee(4).and_weights(&weights);
        let policy = standard(|policy| {
            policy.power = PowerSource::Weight;
            alter(policy);
        });
        world.install(policy.clone()).unwrap();
        let no = world.propose();
        world.sides(no, sides);
        if world.status(no) == Status::Voting {
            world.end_round(no);
        }
        let recounted = world.recount_and_certify(no);
        assert_eq!(recounted.outcome(), expected, "{weights:?} {sides} {policy:?}");
        assert_eq!(world.view(no).record.closed.unwrap().outcome, expected);
    }
}

/// A proposal with options, its ballots and the expected result.
struct Case {
    document: Value,
    ballots: Vec<BallotAnswer>,
    winner: Option<&'static str>,
    status: Status,
    /// Expected fields of the result, as JSON pointers and values.
    figures: Vec<(&'static str, Value)>,
}

fn weight(heads: u64, power_ppb: u64) -> Value {
    json!({"heads": heads.to_string(), "power": power_ppb.to_string()})
}

const ONE: u64 = 1_000_000_000;

fn many_options() -> Vec<Case> {
    let abc = |method: &str| json!({"method": method, "options": ["c", "a", "b"]});
    let choices = |options: [&str; 5]| options.map(BallotAnswer::from).to_vec();
    vec![
        Case {
            document: abc("plurality"),
            ballots: choices(["b", "c", "b", "c", "a"]),
            winner: Some("b"),
            status: Status::Approved,
            figures: vec![
                ("/count/leaders", json!(["1", "2"])),
                ("/count/options/0", weight(1, ONE)),
                ("/count/options/1", weight(2, 2 * ONE)),
                ("/options", weight(5, 5 * ONE)),
                ("/rules/options/0/id", json!("a")),
            ],
        },
        Case {
            document: abc("plurality"),
            ballots: choices(["abstain", "abstain", "abstain", "a", "a"]),
            winner: Some("a"),
            status: Status::Approved,
            figures: vec![("/choices/abstain", weight(3, 3 * ONE))],
        },
        Case {
            document: abc("approval"),
            ballots: vec![
                approvals(&["a", "b"]),
                approvals(&["b"]),
                approvals(&["c", "b"]),
                approvals(&["a"]),
                "abstain".into(),
            ],
            winner: Some("b"),
            status: Status::Approved,
            figures: vec![
                ("/count/options/0", weight(2, 2 * ONE)),
                ("/count/options/1", weight(3, 3 * ONE)),
                ("/options", weight(4, 4 * ONE)),
            ],
        },
        Case {
            document: abc("ranked_choice"),
            ballots: vec![
                ranking(&["a"]),
                ranking(&["a"]),
                ranking(&["b"]),
                ranking(&["b"]),
                ranking(&["c", "b", "a"]),
            ],
            winner: Some("b"),
            status: Status::Approved,
            figures: vec![
                ("/count/rounds/0/elimination/option", json!("2")),
                ("/count/rounds/0/elimination/transfers/to", json!({"1": weight(1, ONE)})),
                ("/count/rounds/1/continuing/1", weight(3, 3 * ONE)),
            ],
        },
        Case {
            // All options are tied, and no earlier round separates them. The option with the greatest id is eliminated,
            // and its ballot is exhausted. Half of the remaining ballots are no majority.
            document: abc("ranked_choice"),
            ballots: vec![ranking(&["a"]), ranking(&["b"]), ranking(&["c"]), "abstain".into(), "abstain".into()],
            winner: Some("a"),
            status: Status::Approved,
            figures: vec![
                ("/count/rounds/0/elimination/option", json!("2")),
                ("/count/rounds/0/elimination/tie/by_id", json!(true)),
                ("/count/rounds/1/elimination/option", json!("1")),
                ("/count/rounds/1/exhausted", weight(1, ONE)),
                ("/count/rounds/2/exhausted", weight(2, 2 * ONE)),
            ],
        },
        Case {
            // A cycle: a beats b, b beats c, and c beats a.
            document: abc("condorcet"),
            ballots: vec![
                ranking(&["a", "b", "c"]),
                ranking(&["a", "b"]),
                ranking(&["b", "c", "a"]),
                ranking(&["b", "c"]),
                ranking(&["c", "a", "b"]),
            ],
            winner: Some("a"),
            status: Status::Approved,
            figures: vec![
                (
                    "/count/pairwise",
                    json!([
                        ["0", "3000000000", "2000000000"],
                        ["2000000000", "0", "4000000000"],
                        ["3000000000", "1000000000", "0"]
                    ]),
                ),
                ("/count/winners", json!(["0", "1"])),
            ],
        },
        Case {
            // Options with equal rank, and options that are not ranked, do not beat each other.
            document: abc("condorcet"),
            ballots: vec![
                ranking(&["b=c"]),
                ranking(&["c", "a=b"]),
                "abstain".into(),
                "abstain".into(),
                "abstain".into(),
            ],
            winner: Some("c"),
            status: Status::Approved,
            figures: vec![(
                "/count/pairwise",
                json!([["0", "0", "0"], ["1000000000", "0", "0"], ["2000000000", "1000000000", "0"]]),
            )],
        },
        Case {
            // The strength is the square root of the credits: 10 from one voter against 3 from each of four voters.
            document: abc("quadratic"),
            ballots: vec![
                allocation(&[("a", 100)]),
                allocation(&[("b", 9)]),
                allocation(&[("b", 9)]),
                allocation(&[("b", 9), ("c", 91)]),
                allocation(&[("b", 9)]),
            ],
            winner: Some("b"),
            status: Status::Approved,
            figures: vec![
                ("/count/options/0", weight(1, 10 * ONE)),
                ("/count/options/1", weight(4, 12 * ONE)),
                ("/count/options/2", weight(1, 9_539_392_014)),
            ],
        },
        Case {
            document: json!({"method": "quadratic"}),
            ballots: vec![
                allocation(&[("for", 100)]),
                allocation(&[("for", 1)]),
                allocation(&[("against", 4)]),
                allocation(&[("against", 4)]),
                allocation(&[("against", 4)]),
            ],
            winner: None,
            status: Status::Approved,
            figures: vec![("/choices/for", weight(2, 11 * ONE)), ("/choices/against", weight(3, 6 * ONE))],
        },
        Case {
            // Each voter has 20 of 100. Three voters pay for a, two pay for b, and nothing is left for c.
            document: json!({"method": "budget", "budget": 100, "options": [
                {"id": "a", "cost": 60}, {"id": "b", "cost": 40}, {"id": "c", "cost": 1},
            ]}),
            ballots: vec![
                approvals(&["a"]),
                approvals(&["a"]),
                approvals(&["a", "c"]),
                approvals(&["b"]),
                approvals(&["b"]),
            ],
            winner: None,
            status: Status::Approved,
            figures: vec![
                ("/rules/budget", json!("100")),
                ("/count/funded/0/option", json!("0")),
                ("/count/funded/1/option", json!("1")),
            ],
        },
        Case {
            // The supporters of neither option can pay for it.
            document: json!({"method": "budget", "budget": 100, "options": [
                {"id": "a", "cost": 61}, {"id": "b", "cost": 41},
            ]}),
            ballots: vec![
                approvals(&["a"]),
                approvals(&["a"]),
                approvals(&["a"]),
                approvals(&["b"]),
                approvals(&["b"]),
            ],
            winner: None,
            status: Status::Rejected,
            figures: vec![("/count/funded", json!([]))],
        },
    ]
}

#[test]
fn votes_on_options_have_the_expected_results() {
    let mut world = World::with_committee(4).and_agents(5);
    for case in many_options() {
        let no = world.propose_with(case.document.clone()).unwrap();
        for (voter, said) in (1..).zip(case.ballots) {
            world.say(voter, no, said).unwrap();
        }
        let record = world.view(no).record;
        let winner = record.closed.unwrap().winner;
        let result = world.result(no);
        assert_eq!(record.status, case.status, "{} {result}", case.document);
        assert_eq!(winner.as_ref().map(OptionId::as_str), case.winner, "{result}");
        for (pointer, expected) in case.figures {
            assert_eq!(result.pointer(pointer), Some(&expected), "{pointer} {result:#}");
        }
        let recounted = world.recount_and_certify(no);
        assert_eq!(recounted.winner(), winner.as_ref());
        assert_eq!(recounted.result().digest(), aegis_crypto::Digest::of(recounted.result().as_canonical()));
    }
}

#[test]
fn without_ballots_no_method_decides() {
    let mut world = World::with_committee(4).and_agents(3);
    for method in Method::ALL {
        let document = match method.takes_options() {
            TakesOptions::Always if method == Method::Budget => json!({
                "method": "budget", "budget": 2, "options": [{"id": "a", "cost": 1}, {"id": "b", "cost": 1}],
            }),
            TakesOptions::Always => json!({"method": method.as_str(), "options": ["a", "b"]}),
            _ => json!({"method": method.as_str()}),
        };
        let abstained = world.propose_with(document.clone()).unwrap();
        world.sides(abstained, "ooo");
        let expected = match method {
            // Neither side reaches the threshold, and the proposal has further rounds.
            Method::ConfidenceWeighted => Outcome::NoConsensus,
            _ => Outcome::Rejected,
        };
        let recounted = world.recount_and_certify(abstained);
        assert_eq!((recounted.outcome(), recounted.winner()), (expected, None), "{method:?}");

        let without_ballots = world.propose_with(document).unwrap();
        world.end_round(without_ballots);
        let recounted = world.recount_and_certify(without_ballots);
        assert_eq!(recounted.outcome(), Outcome::NoQuorum, "{method:?}");
    }
}

/// The weight of a ballot is the voter's reputation times the confidence. A side needs 0.67 of the total weight.
#[test]
fn ballots_are_weighted_by_confidence() {
    for (ballots, expected) in [
        ([("for", "0.67"), ("for", "0.67"), ("against", "0.66")], Outcome::Approved),
        ([("for", "0.66"), ("for", "0.67"), ("against", "0.67")], Outcome::NoConsensus),
        ([("against", "0.67"), ("against", "0.67"), ("for", "0.66")], Outcome::Rejected),
        // Abstentions count in the total, but cannot win.
        ([("for", "0.5"), ("for", "0.5"), ("abstain", "0.5")], Outcome::NoConsensus),
        ([("abstain", "0.9"), ("abstain", "0.9"), ("for", "0.1")], Outcome::NoConsensus),
    ] {
        let mut world = World::with_committee(4).and_agents(3);
        let no = world.propose_with(json!({"method": "confidence_weighted"})).unwrap();
        let frozen = world.view(no).record.frozen.unwrap();
        assert_eq!((frozen.power, frozen.max_rounds), (PowerSource::Reputation, 5));
        for (voter, (side, confidence)) in (1..).zip(ballots) {
            let text = format!("Reason {voter}, at some length");
            let choice = Choice::parse(side).unwrap();
            world.reason(voter, no, choice, confidence, &text).unwrap();
        }
        assert_eq!(world.recount_and_certify(no).outcome(), expected, "{ballots:?}");
    }
}

#[test]
fn an_author_can_set_a_confidence_threshold_above_one_half() {
    let mut world = World::with_agents(3);
    let with = |threshold: Value| json!({"method": "confidence_weighted", "consensus_threshold": threshold});
    let refusal = world.propose_with(with(json!("1/2"))).unwrap_err();
    assert_eq!(refusal.code(), "policy_violation");
    let other = json!({"method": "unanimous", "consensus_threshold": 0.6});
    assert_eq!(world.propose_with(other).unwrap_err().code(), "policy_violation");
    let no = world.propose_with(with(json!(0.51))).unwrap();
    assert_eq!(world.view(no).record.frozen.unwrap().threshold, Ratio::per_mille(510));
    let mut pair = World::with_agents(2);
    let refusal = pair.propose_with(with(json!(0.51))).unwrap_err();
    assert_eq!(refusal.code(), "policy_violation", "the method was allowed with fewer than three agents");
}

/// Contents of ballots that each method refuses. Refused ballots are not counted.
#[test]
fn ballots_that_do_not_fit_the_method_are_refused() {
    let options = json!(["a", "b", "c"]);
    let cases: [(Value, Vec<BallotAnswer>); 8] = [
        (
            json!({"method": "simple_majority"}),
            vec!["a".into(), "".into(), approvals(&["for"]), allocation(&[("for", 1)])],
        ),
        (
            json!({"method": "plurality", "options": options}),
            vec!["for".into(), "d".into(), "A".into(), approvals(&["a"])],
        ),
        (
            json!({"method": "approval", "options": options}),
            vec!["a".into(), approvals(&[]), approvals(&["a", "d"]), approvals(&["a", "a"])],
        ),
        (
            json!({"method": "ranked_choice", "options": options}),
            vec![
                ranking(&[]),
                ranking(&["a", "b", "a"]),
                ranking(&["a", "d"]),
                ranking(&["a=b", "c"]),
                ranking(&["a", "", "c"]),
            ],
        ),
        (
            json!({"method": "condorcet", "options": options}),
            vec![
                ranking(&["a=a"]),
                ranking(&["a=b", "b"]),
                ranking(&["a=d"]),
                BallotAnswer::Ranking(vec![aegis_crypto::claims::Rank::Equal(vec![])]),
            ],
        ),
        (
            json!({"method": "quadratic", "options": options}),
            vec![
                allocation(&[]),
                allocation(&[("a", 101)]),
                allocation(&[("a", 50), ("b", 51)]),
                allocation(&[("a", u32::MAX), ("b", u32::MAX)]),
                allocation(&[("a", 1), ("b", 0)]),
                allocation(&[("for", 1)]),
            ],
        ),
        (
            json!({"method": "quadratic"}),
            vec![
                "for".into(),
                allocation(&[("for", 101)]),
                allocation(&[("for", 0)]),
                allocation(&[("for", 1), ("against", 1)]),
                allocation(&[("abstain", 1)]),
            ],
        ),
        (
            json!({"method": "budget", "budget": 9, "options": [{"id": "a", "cost": 1}, {"id": "b", "cost": 1}]}),
            vec![approvals(&["a", "a"]), approvals(&["c"]), ranking(&["a"])],
        ),
    ];
    let mut world = World::with_agents(2);
    for (document, ballots) in cases {
        let no = world.propose_with(document.clone()).unwrap();
        let before = world.rows_without_log();
        for said in ballots {
            let refusal = world.say(1, no, said.clone()).unwrap_err();
            assert_eq!(refusal.code(), "invalid_choice", "{document} {said:?}");
        }
        assert_eq!(world.rows_without_log(), before, "{document}");
        assert_eq!(world.view(no).tally, Tally::default());
    }
    // A voter can spend all of its credits.
    let no = world.propose_with(json!({"method": "quadratic"})).unwrap();
    world.say(1, no, allocation(&[("for", 100)])).unwrap();
}

#[test]
fn options_need_a_method_that_decides_between_them() {
    let mut world = World::with_agents(1);
    let many: Vec<_> = (0..65).map(|n| format!("o{n}")).collect();
    let priced = |cost: u64| json!([{"id": "a", "cost": cost}, {"id": "b", "cost": 1}]);
    for (document, code) in [
        (json!({"options": ["a", "b"]}), "policy_violation"),
        (json!({"method": "unanimous", "options": ["a", "b"]}), "policy_violation"),
        (json!({"method": "plurality"}), "invalid_field"),
        (json!({"method": "plurality", "options": ["a"]}), "invalid_field"),
        (json!({"method": "plurality", "options": many}), "invalid_field"),
        (json!({"method": "plurality", "options": ["a", "a"]}), "invalid_field"),
        (json!({"method": "plurality", "options": ["a", "abstain"]}), "invalid_field"),
        (json!({"method": "plurality", "options": priced(1)}), "invalid_field"),
        (json!({"method": "budget", "options": priced(1)}), "invalid_field"),
        (json!({"method": "budget", "options": priced(0), "budget": 1}), "invalid_field"),
        (json!({"method": "budget", "options": priced(1), "budget": 0}), "invalid_field"),
        (json!({"method": "budget", "options": priced(1), "budget": 1_000_000_000_000_001_u64}), "invalid_field"),
    ] {
        let refusal = world.propose_with(document.clone()).unwrap_err();
        assert_eq!(refusal.code(), code, "{document}: {refusal}");
    }
    assert_eq!(query::core(&world.tables).unwrap().proposals, 0);
}
