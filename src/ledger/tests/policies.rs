//! Policies: their initial settings, how they change, and that a change does not affect open or closed votes.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::{Value, json};

const DAY_S: u64 = 86_400;

#[test]
fn each_category_begins_with_its_own_rules() {
    for (category, method, threshold, period_s, floor, early_close) in [
        (Category::Standard, "simple_majority", "0.501", 7 * DAY_S, 0, EarlyClose::AllVoted),
        (Category::Significant, "super_majority", "0.667", 7 * DAY_S, 0, EarlyClose::AllVoted),
        (Category::Critical, "super_majority", "0.9", 7 * DAY_S, 700_000_000, EarlyClose::AllVoted),
        (Category::Emergency, "super_majority", "0.9", DAY_S, 0, EarlyClose::Settled),
    ] {
        let policy = Policy::initial(category);
        policy.check().unwrap();
        assert_eq!(policy.method.as_str(), method);
        assert_eq!(policy.threshold.to_string(), threshold);
        assert_eq!((policy.voting_period_s, policy.awareness_floor), (period_s, Ppb(floor)));
        assert_eq!(policy.early_close, early_close);
        let common = (
            policy.quorum_minimum.to_string(),
            policy.quorum_heads_min,
            policy.abstain_counts_quorum,
            policy.abstain_in_threshold,
            policy.tie,
            policy.min_participants,
            policy.vote_change,
        );
        assert_eq!(common, ("0.333".to_owned(), 0, true, false, Tie::Reject, 1, false));
        assert_eq!(policy.appeal_window_s, 3 * DAY_S);
        assert_eq!(policy.review_period_s, 3 * DAY_S);
        assert_eq!(policy.implementation_delay_s, DAY_S);
        assert_eq!(policy.open_proposals_per_author, 10);
    }
}

#[test]
fn a_quorum_is_a_share_rounded_up_and_at_least_one() {
    let policy = |share: &str, heads| {
        standard(|policy| {
            policy.quorum_minimum = share.parse().unwrap();
            policy.quorum_heads_min = heads;
        })
    };
    for (share, heads, electorate, expected) in [
        ("0.333", 0, 1, 1),
        ("0.333", 0, 3, 1),
        ("0.333", 0, 4, 2),
        ("0.333", 0, 1_000, 333),
        ("0.333", 0, 1_001, 334),
        ("1/3", 0, 3, 1),
        ("1/2", 0, 4, 2),
        ("1/2", 0, 5, 3),
        ("0", 0, 9, 1),
        ("0", 5, 9, 5),
        ("1/2", 3, 9, 5),
    ] {
        let found = policy(share, heads).quorum_of(electorate, None);
        assert_eq!(found, expected, "{share} {heads} of {electorate}");
    }
    let half = policy("1/2", 0);
    for (asked, expected) in [("1/3", 5), ("2/3", 6), ("1", 9)] {
        assert_eq!(half.quorum_of(9, Some(asked.parse().unwrap())), expected);
    }
}

#[test]
fn a_document_has_the_category_of_its_action_or_its_type() {
    let mut world = World::with_agents(3);
    for (document, expected) in [
        (json!({}), Category::Standard),
        (json!({"category": "critical"}), Category::Critical),
        (json!({"type": "configuration_change"}), Category::Significant),
        (json!({"type": "policy_update"}), Category::Significant),
        (json!({"type": "module_management", "content": {"module": "m", "enabled": true}}), Category::Standard),
        (json!({"type": "emergency_action"}), Category::Emergency),
        (json!({"type": "emergency_action", "action": "restrict", "target": "a1"}), Category::Emergency),
        (json!({"type": "emergency_action", "action": "terminate", "target": "a1"}), Category::Critical),
        (json!({"type": "emergency_action", "action": "escalate", "target": "a1"}), Category::Critical),
    ] {
        let no = world.propose_with(document.clone()).unwrap();
        let record = world.view(no).record;
        assert_eq!(record.category, expected, "{document}");
        let frozen = record.frozen.unwrap();
        let policies = Policies::read(&world.tables).unwrap();
        assert_eq!(&frozen.policy, policies.for_category(expected));
        assert_eq!(
            frozen.deadline,
            frozen.opened_at.plus_s(frozen.policy.voting_period_s),
            "voting does not last as long as the policy says"
        );
    }
}

#[test]
fn contradictory_policies_are_refused() {
    let mut world = World::with_agents(5);
    let agents = |from: u32, to: u32| (from..=to).map(id).collect::<Vec<_>>();
    type Alter<'a> = &'a dyn Fn(&mut Policy);
    let cases: [(&str, Alter<'_>); 18] = [
        ("invalid_field", &|p| p.method = Method::Plurality),
        ("invalid_field", &|p| {
            p.method = Method::ConfidenceWeighted;
            p.threshold = Ratio::per_mille(500);
        }),
        ("invalid_field", &|p| {
            p.early_close = EarlyClose::Settled;
            p.vote_change = true;
        }),
        ("invalid_field", &|p| {
            p.early_close = EarlyClose::Settled;
            p.reputation_threshold = Ppb(1);
        }),
        ("invalid_field", &|p| {
            p.early_close = EarlyClose::Settled;
            p.method = Method::ConfidenceWeighted;
            p.threshold = Ratio::per_mille(670);
        }),
        ("invalid_field", &|p| p.max_rounds = 0),
        ("invalid_field", &|p| p.max_rounds = ROUNDS_MAX + 1),
        ("invalid_field", &|p| p.min_participants = 0),
        ("invalid_field", &|p| p.credits_per_weight = 0),
        ("invalid_field", &|p| p.voting_period_s = 0),
        ("invalid_field", &|p| p.voting_period_s = VOTING_PERIOD_MAX_S + 1),
        ("invalid_field", &|p| p.review_period_s = 0),
        ("invalid_field", &|p| p.open_proposals_per_author = 0),
        ("invalid_field", &|p| p.trusted = agents(1, 4)),
        ("unknown_agent", &|p| p.trusted = agents(2, 6)),
        ("unknown_agent", &|p| p.reviewers = agents(6, 6)),
        ("unknown_agent", &|p| p.arbiter = Some(id(6))),
        ("invalid_field", &|p| p.reviewers = vec![id(1); NAMED_MAX + 1]),
    ];
    for (code, alter) in cases {
        let policy = standard(alter);
        let install = Act::InstallPolicy(acts::InstallPolicy {
            policy: Box::new(policy.clone()),
            category: Some(Category::Standard),
        });
        world.refuse(Principal::Administrator, install, code);
        // A proposal with the same policy is refused too.
        let content = json!({"policy": serde_json::to_value(&policy).unwrap()});
        let refusal = world.propose_with(json!({"type": "policy_update", "content": content}));
        assert_eq!(refusal.unwrap_err().code(), code);
    }
    let good = standard(|policy| policy.trusted = agents(1, 5));
    let install = Act::InstallPolicy(acts::InstallPolicy { policy: Box::new(good.clone()), category: None });
    world.refuse(agent(1), install.clone(), "forbidden");
    world.install(good).unwrap();
    world.propose();
    world.refuse(Principal::Administrator, install, "policy_violation");
}

/// An important decision cannot be rushed so that opponents have no time to vote.
#[test]
fn the_voting_period_cannot_be_shorter_than_the_policy_allows() {
    let mut world = World::with_agents(3);
    for (category, least) in [("standard", 1), ("significant", 3_600), ("critical", 86_400)] {
        for open in [true, false] {
            let asked = |period| json!({"category": category, "open": open, "voting_period_s": period});
            if least > 1 {
                let refusal = world.propose_with(asked(least - 1)).unwrap_err();
                assert_eq!(refusal.code(), "policy_violation", "{refusal}");
            }
            if category != "critical" {
                world.propose_with(asked(least)).unwrap();
            }
        }
    }
    // An author cannot shorten the time by dividing it into rounds either.
    let rounds =
        |period| json!({"category": "significant", "method": "confidence_weighted", "voting_period_s": period});
    // From level 6 on, the category does not allow these rounds at all.
    let mut world = World::at(Level::Five).and_agents(3);
    let refusal = world.propose_with(rounds(5 * 3_600 - 1)).unwrap_err();
    assert_eq!(refusal.code(), "policy_violation", "{refusal}");
    world.propose_with(rounds(5 * 3_600)).unwrap();
}

/// Approves a proposal, and waits until the decision has been carried out.
fn carry_out(world: &mut World, document: Value, voters: u32) -> ProposalNo {
    let no = world.propose_with(document).unwrap();
    world.approve(no, 1..=voters);
    world.wait_s(3 * DAY_S + 1);
    world.wait_s(DAY_S + 1);
    assert_eq!(world.status(no), Status::Monitoring);
    no
}

#[test]
fn a_new_policy_does_not_change_open_or_closed_votes() {
    let mut world = World::with_agents(3);
    let closed = world.propose();
    world.sides(closed, "ffa");
    let running = world.propose();
    world.cast(1, running, Choice::For).unwrap();
    let draft = world.propose_with(json!({"open": false})).unwrap();
    let [closed_before, running_before] = [closed, running].map(|no| world.view(no).record.frozen);
    let result = world.result(closed);

    let stricter = standard(|policy| {
        policy.threshold = Ratio::per_mille(900);
        policy.quorum_minimum = Ratio::per_mille(1_000);
    });
    let content = json!({"policy": serde_json::to_value(&stricter).unwrap()});
    let update = carry_out(&mut world, json!({"type": "policy_update", "content": content}), 3);
    world.restart();

    let policies = Policies::read(&world.tables).unwrap();
    let installed = policies.get(&stricter.name).unwrap();
    let version = Policy { version: if world.level() == Level::One { 2 } else { 3 }, ..stricter };
    assert_eq!((&installed.policy, installed.proposal), (&version, Some(update)));
    assert_eq!(policies.for_category(Category::Standard), &version);

    assert_eq!(world.view(closed).record.frozen, closed_before);
    assert_eq!(world.result(closed), result);
    assert_eq!(world.view(running).record.frozen, running_before);
    world.cast(2, running, Choice::For).unwrap();
    world.cast(3, running, Choice::Against).unwrap();
    assert_eq!(world.status(running), Status::Approved, "the new policy changed an open vote");

    // A draft uses the policy of the day on which its voting opens.
    let open = Command::Step { proposal: draft, step: Step::Open };
    world.admin(open).unwrap();
    assert_eq!(world.view(draft).record.frozen.unwrap().policy, version);
    world.sides(draft, "ffa");
    assert_eq!(world.status(draft), Status::Rejected);
}

#[test]
fn a_decision_can_assign_another_policy_to_a_category() {
    let mut world = World::with_agents(2);
    let point = |policy: &str| json!({"type": "policy_update", "content": {"category": "standard", "policy": policy}});
    let refusal = world.propose_with(point("nothing")).unwrap_err();
    assert_eq!(refusal.code(), "unknown_policy");
    carry_out(&mut world, point("safety"), 2);
    let no = world.propose();
    assert_eq!(world.view(no).record.frozen.unwrap().policy, Policy::safety());
}

#[test]
fn voting_closes_early_as_the_policy_says() {
    let emergency = |early_close| {
        policy(Category::Standard, |policy| {
            policy.early_close = early_close;
            policy.quorum_minimum = Ratio::per_mille(500);
        })
    };
    // The votes, and whether each policy has closed the voting: `never`, `all_voted`, `settled`.
    for (sides, closed) in [
        ("f....", [false, false, false]),
        ("ff...", [false, false, false]),
        ("fff..", [false, false, true]),
        ("ffa..", [false, false, false]),
        ("faa..", [false, false, false]),
        ("faaa.", [false, false, true]),
        ("ffaa.", [false, false, false]),
        ("ffaaf", [false, true, true]),
        ("ooo..", [false, false, false]),
    ] {
        let rules = [EarlyClose::Never, EarlyClose::AllVoted, EarlyClose::Settled];
        for (early_close, closed) in rules.into_iter().zip(closed) {
            let mut world = World::with_policy(0, 5, emergency(early_close));
            let no = world.propose();
            world.sides(no, sides);
            let found = world.status(no) != Status::Voting;
            assert_eq!(found, closed, "{sides} {early_close:?}");
        }
    }
}

#[test]
fn the_safety_presets_have_the_expected_outcomes() {
    let safety = |critical| {
        if critical { Policy::safety_critical() } else { Policy::safety() }
    };
    for (critical, sides, expected) in [
        // Half of the electors must vote, and abstentions do not count.
        (false, "f...", Status::NoQuorum),
        (false, "fo..", Status::NoQuorum),
        (false, "fa..", Status::Approved),
        (false, "ffaa", Status::Approved),
        (false, "faa.", Status::Rejected),
        (false, "ffoo", Status::Approved),
        (true, "ffa.", Status::Approved),
        (true, "ffaa", Status::Rejected),
    ] {
        let mut world = World::with_agents(4);
        let install = Act::InstallPolicy(acts::InstallPolicy {
            policy: Box::new(safety(critical)),
            category: Some(Category::Standard),
        });
        world.act(Principal::Administrator, install).unwrap();
        let no = world.propose();
        world.sides(no, sides);
        assert_eq!(world.status(no), Status::Voting, "voting closed automatically");
        let tally = Command::Step { proposal: no, step: Step::Tally };
        let first = world.admin(tally.clone()).unwrap();
        assert_eq!(world.status(no), expected, "{critical} {sides}");
        world.settle();
        let (before, late) = (world.rows_without_log(), world.cast(4, no, Choice::Against));
        if !sides.ends_with('a') {
            assert_eq!(late.unwrap_err().code(), "voting_closed");
        }
        assert_eq!(world.admin(tally).unwrap(), first, "a second tally returned another result");
        assert!(world.rows_without_log() == before, "a second tally changed something");
    }
}

/// Casts a ballot with this `seq`.
fn change(world: &mut World, voter: u32, no: ProposalNo, choice: Choice, seq: u64) -> Ballot {
    let mut claims = world.vote(voter, no, choice);
    (claims.seq, claims.jti) = (Some(seq), format!("{voter}-{seq}-{choice:?}"));
    world.sign(voter, &claims)
}

#[test]
fn at_level_1_the_highest_seq_counts_where_votes_may_change() {
    let changing = standard(|policy| {
        policy.vote_change = true;
        policy.early_close = EarlyClose::Never;
    });
    let mut world = World::with_committee_at(Level::One, 4).and_agents(3);
    world.install(changing).unwrap();
    let no = world.propose();
    let [first, late, early] = [(Choice::For, 5), (Choice::Against, 9), (Choice::Abstain, 7)]
        .map(|(choice, seq)| change(&mut world, 1, no, choice, seq));
    let receipt = world.cast_ballot(first.clone()).unwrap();
    world.cast_ballot(late).unwrap();
    world.cast_ballot(early).unwrap();
    assert_eq!(world.view(no).tally.heads, [0, 1, 0]);
    world.restart();
    let again = world.cast_ballot(first).unwrap();
    assert_eq!((again.vote, again.repeated), (receipt.vote, true), "a repeated ballot got another receipt");
    let mut other = world.vote(1, no, Choice::For);
    (other.seq, other.jti) = (Some(11), "1-5-For".to_owned());
    let other = world.sign(1, &other);
    assert_eq!(world.cast_ballot(other).unwrap_err().code(), "replayed", "a `jti` was accepted twice");
    world.cast(2, no, Choice::Against).unwrap();
    assert!(world.evidence(no).is_empty(), "a changed vote was recorded as a contradiction");

    // Two different ballots with the same `seq` contradict each other.
    let other = change(&mut world, 1, no, Choice::For, 9);
    assert_eq!(world.cast_ballot(other).unwrap_err().code(), "already_voted");
    assert_eq!(world.found(no, 1), [(EvidenceKind::Equivocation, true)]);
    world.end_round(no);
    let recounted = world.recount_and_certify(no);
    assert_eq!((recounted.outcome(), recounted.ballots_count), (Outcome::Rejected, 4));
    assert_eq!(recounted.tally().heads, [0, 1, 0]);
    assert_eq!(recounted.tally().excluded, [1, 0]);
}

#[test]
fn an_electorate_may_be_too_small_to_open() {
    let three = standard(|policy| policy.min_participants = 3);
    let mut world = World::with_policy(0, 2, three);
    let refusal = world.propose_with(json!({})).unwrap_err();
    assert_eq!(refusal.code(), "policy_violation");
    let plain = unattested(3);
    world.register(vec![plain]).remove(0).unwrap();
    world.propose();
}
