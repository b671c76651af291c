//! Absent electors who count against a proposal, and standing votes.

use aegis_crypto::Signatures;
use aegis_ledger::query::Inclusion;
use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;
use serde_json::{Value, json};

use crate::contested::contest;
use crate::given_keys::{abstain, give_key};
use crate::restores::restored;

const HOLD_S: u64 = 100;
const PERIOD_S: u64 = 1_000;

fn propose(world: &mut World, settings: &Value, mut more: Value) -> Result<ProposalNo, Refusal> {
    more["metadata"] = json!({"aegis": settings});
    world.propose_with(more)
}

/// Installs a standard policy under which votes can change, and one voter is a quorum.
fn install(world: &mut World, alter: impl FnOnce(&mut Policy)) {
    let version = query::policies(&world.tables).unwrap();
    let version = version.for_category(Category::Standard).version + 1;
    let policy = standard(|policy| {
        (policy.version, policy.vote_change) = (version, true);
        (policy.threshold, policy.quorum_minimum) = (Ratio::per_mille(500), Ratio::per_mille(1));
        alter(policy);
    });
    world.install(policy).unwrap();
}

/// Opens a standing vote of five electors, of whom two are a quorum.
fn standing() -> (World, ProposalNo) {
    let mut world = World::with_committee(4).and_agents(5);
    let period = json!({"voting_period_s": PERIOD_S});
    let no = propose(&mut world, &json!({"hold_s": HOLD_S}), period).unwrap();
    (world, no)
}

/// Returns a ballot that replaces all earlier ones of its voter.
fn ballot(world: &World, voter: u32, no: ProposalNo, choice: Choice) -> Ballot {
    let mut claims = world.vote(voter, no, choice);
    (claims.seq, claims.jti) = (Some(world.index), world.index.to_string());
    world.sign(voter, &claims)
}

fn vote(world: &mut World, voter: u32, no: ProposalNo, choice: Choice) {
    world.cast_ballot(ballot(world, voter, no, choice)).unwrap();
    world.restart();
}

fn passing_since(world: &World, no: ProposalNo) -> Option<u64> {
    world.view(no).record.passing_since.map(|since| since.0)
}

/// Adds the ticks that an honest leader adds until voting closes. Returns the time of the closing.
fn until_closed(world: &mut World, no: ProposalNo) -> u64 {
    while world.status(no) == Status::Voting {
        world.tick_at(world.ledger.next_due().unwrap().0.max(world.now) + 1);
        world.restart();
    }
    world.now
}

/// The time at which a vote closes if it has been passing since `since`.
const fn held_until(since: u64) -> u64 {
    since + HOLD_S * 1_000 + 1 + INCLUSION_GRACE_MS + 1
}

fn timing(world: &mut World, no: ProposalNo) -> (Outcome, Timing) {
    let recounted = world.recount_and_certify(no);
    let ordinal = world.view(no).record.closed.unwrap().ordinal;
    let statement = world.statement(ordinal.0).unwrap();
    (recounted.outcome(), recounted.timing(&statement).unwrap())
}

#[test]
fn a_low_turnout_needs_a_larger_majority() {
    let policy = standard(|it| it.threshold = Ratio::per_mille(500));
    for (favour, against, is_approved) in [
        (96, 4, true),
        (95, 5, false),
        (163, 87, true),
        (162, 88, false),
        (276, 224, true),
        (275, 225, false),
        (501, 499, true),
    ] {
        let tally = Tally {
            heads: [favour, against, 0],
            power: [favour, against, 0].map(|heads| u128::from(heads * Ppb::ONE.0)),
            ..Tally::default()
        };
        let rules = TallyRules {
            present: None,
            silent: 0,
            policy: &policy,
            method: Method::SimpleMajority,
            threshold: policy.threshold,
            is_threshold_raised: false,
            electorate_size: 1_000,
            power_total: u128::from(1_000 * Ppb::ONE.0),
            absent: Some(Ratio::per_mille(100)),
            quorum_required: 1,
            critical: false,
            round: 1,
            max_rounds: 1,
            has_options: false,
            is_safeguarded: false,
            support: None,
        };
        let found = tally.outcome(&rules) == Outcome::Approved;
        assert_eq!(found, is_approved, "{favour} to {against}");
    }
}

#[test]
fn electors_who_have_left_are_absent_but_those_who_abstain_are_not() {
    for (sides, expected) in [("ff", Outcome::Rejected), ("ffo", Outcome::Approved)] {
        let mut world = World::with_committee(4).and_agents(6);
        let no = propose(&mut world, &json!({"absent": 0.5}), json!({})).unwrap();
        world.sides(no, sides);
        world.administer(Ordered::RemoveAgent { agent: id(6) }).unwrap();
        world.end_round(no);
        let recounted = world.recount_and_certify(no);
        assert_eq!(recounted.outcome(), expected, "{sides}");
        assert_eq!(recounted.terms.frozen.tally_version, SETTINGS_TALLY_VERSION);
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn no_vote_against_helps_and_no_vote_for_harms(
        electors in proptest::collection::vec((1_u32..9, proptest::option::of(1_u32..=5)), 5),
        ballots in proptest::collection::vec((1_u32..=5, 0_usize..3), 1..10),
        (part, whole) in (1_u64..8).prop_flat_map(|whole| (1..=whole, Just(whole))),
        abstain_in_threshold in any::<bool>(),
    ) {
        let weights: Vec<_> = electors.iter().map(|(weight, _)| *weight).collect();
        let mut world = World::new().and_weights(&weights);
        install(&mut world, |it| (it.power, it.abstain_in_threshold) = (PowerSource::Weight, abstain_in_threshold));
        for (from, (_, to)) in (1..).zip(&electors) {
            // Only delegations to later agents are made, so there are no circles.
            if let Some(to) = to.filter(|to| *to > from) {
                let delegate = acts::Delegate { to: id(to), scope: DelegationScope::All };
                world.act(agent(from), delegate.into()).unwrap();
            }
        }
        let settings = json!({"absent": format!("{part}/{whole}"), "hold_s": HOLD_S});
        let no = propose(&mut world, &settings, json!({})).unwrap();
        for (voter, choice) in ballots {
            let (choice, was_passing) = (Choice::ALL[choice], passing_since(&world, no).is_some());
            vote(&mut world, voter, no, choice);
            let is_passing = passing_since(&world, no).is_some();
            prop_assert!(choice != Choice::Against || was_passing || !is_passing);
            prop_assert!(choice != Choice::For || !was_passing || is_passing);

            let [favour, against, abstained] = world.view(no).tally.power;
            let total = u128::from(weights.iter().sum::<u32>()) * u128::from(Ppb::ONE.0);
            let absent = total - favour - against - abstained;
            let against = against + (absent * u128::from(part)).div_ceil(whole.into());
            let others = against + abstained * u128::from(abstain_in_threshold);
            prop_assert_eq!(is_passing, favour > against && favour >= others);
        }
    }
}

#[test]
fn a_vote_is_approved_once_it_has_been_passing_for_its_whole_hold() {
    let (mut world, no) = standing();
    vote(&mut world, 1, no, Choice::For);
    assert_eq!(passing_since(&world, no), None, "it passes without a quorum");
    world.wait_s(10);
    let since = world.now;
    for voter in 2..=5 {
        vote(&mut world, voter, no, Choice::For);
        world.wait_s(1);
    }
    vote(&mut world, 5, no, Choice::Against);
    assert_eq!(Tables::from_bytes(&world.tables.to_bytes()), world.tables);
    assert_eq!(until_closed(&mut world, no), held_until(since));
    let statement = world.statement(1).unwrap();
    let recounted = world.recount_and_certify(no);
    assert_eq!(recounted.timing(&statement), Ok(Timing::Held));
    assert_eq!(world.status(no), Status::Approved);
    let too_early = Statement { closed_at: LedgerTime(START_MS + HOLD_S * 1_000), ..statement };
    assert!(recounted.timing(&too_early).is_err());
}

#[test]
fn one_failing_moment_restarts_the_hold() {
    let (mut world, no) = standing();
    world.sides(no, "ff.a");
    // The hold is over, and the grace period has begun.
    world.wait_s(HOLD_S + 1);
    world.now += INCLUSION_GRACE_MS;
    let both = [(3, Choice::Against), (5, Choice::For)];
    let both = both.map(|(voter, choice)| ballot(&world, voter, no, choice));
    world.run(Principal::Voters, Command::Cast(both.into())).unwrap();
    let since = world.now;
    assert_eq!(until_closed(&mut world, no), held_until(since));
}

#[test]
fn evidence_can_begin_and_end_a_hold() {
    let (mut world, no) = standing();
    let equivocate = |world: &mut World, voter, choice: Choice| {
        let other = world.cast_altered(voter, no, |claims| {
            (claims.said, claims.seq) = (choice.as_str().into(), Some(1));
            claims.jti = choice.as_str().to_owned();
        });
        other.is_ok()
    };
    world.sides(no, "..fa");
    assert!(equivocate(&mut world, 2, Choice::Against) && equivocate(&mut world, 1, Choice::For));
    assert_eq!(passing_since(&world, no), None);
    assert!(!equivocate(&mut world, 2, Choice::For));
    assert_eq!(passing_since(&world, no), Some(world.now));
    assert!(!equivocate(&mut world, 1, Choice::Against));
    assert_eq!(passing_since(&world, no), None);
}

#[test]
fn at_its_deadline_a_standing_vote_is_counted_as_usual() {
    for (last, expected) in [(Choice::For, Outcome::Approved), (Choice::Against, Outcome::Rejected)] {
        let (mut world, no) = standing();
        world.wait_s(PERIOD_S - 1);
        world.sides(no, "ffa");
        let late = ballot(&world, 4, no, last);
        world.wait_s(2);
        let marked = world.now;
        world.now += 1_000;
        world.cast_ballot(late).unwrap();
        assert_eq!(until_closed(&mut world, no), marked + INCLUSION_GRACE_MS + 1);
        assert_eq!(timing(&mut world, no), (expected, Timing::Deadline));
    }
}

#[test]
fn a_ballot_that_was_hidden_during_the_hold_contests_the_closing() {
    let (mut world, no) = standing();
    world.sides(no, "ff");
    world.wait_s(HOLD_S);
    let in_time = [1, 3].map(|voter| (voter, ballot(&world, voter, no, Choice::Against), true));
    world.tick_at(world.now + 1);
    world.now += 1_000;
    let late = [2, 4].map(|voter| (voter, ballot(&world, voter, no, Choice::Against), false));
    let closed_at = LedgerTime(until_closed(&mut world, no));

    let recount = query::begin_recount(&world.tables, &world.genesis, no);
    let mut recount = recount.unwrap().unwrap().unwrap();
    let mut keys = query::KnownKeys::default();
    let continued = query::continue_recount(&world.tables, &world.genesis, &mut recount, &mut keys);
    continued.unwrap().unwrap();
    let mut verifier = query::BallotVerifier::new(Signatures::default());
    for (voter, ballot, is_omitted) in in_time.into_iter().chain(late) {
        let found = query::inclusion(&world.tables, &world.genesis, &ballot.jws, closed_at, &mut verifier);
        let expected = if is_omitted { Inclusion::Omitted(Ordinal(1)) } else { Inclusion::NeverCounts };
        assert_eq!(found.unwrap(), expected, "a{voter}");
        let signed = recount.read(&ballot.jws).unwrap();
        let offline = recount.omits(&signed, &secret(voter).public(), closed_at);
        assert_eq!(offline.is_ok(), is_omitted, "a{voter}: {offline:?}");
    }
    contest(&mut world, 1);
    assert_eq!((world.status(no), passing_since(&world, no)), (Status::Voting, None));
    world.wait_s(5);
    world.sides(no, "ff");
    let since = world.now;
    assert_eq!(until_closed(&mut world, no), held_until(since));
    assert_eq!(timing(&mut world, no), (Outcome::Approved, Timing::Held));
}

#[test]
fn a_hold_survives_a_correction_of_ledger_time() {
    for passes_before in [true, false] {
        let (mut world, no) = standing();
        world.sides(no, if passes_before { "ff" } else { "f" });
        world.wait_s(5 * HOLD_S);
        world.cast(3, no, Choice::For).unwrap();
        let ledger_time = LedgerTime(world.now);
        world.now = START_MS + 7_000;
        let by = Principal::Administrator;
        world.act(by, acts::CorrectTime { ledger_time }.into()).unwrap();
        let since = if passes_before { START_MS } else { world.now };
        assert_eq!(until_closed(&mut world, no), held_until(since));
        assert_eq!(timing(&mut world, no), (Outcome::Approved, Timing::Held));
    }
}

#[test]
fn a_restore_and_a_given_key_restart_the_hold() {
    let (mut world, no) = standing();
    world.sides(no, "ff");
    let mut after = restored(&world);
    after.wait_s(2 * HOLD_S);
    let since = after.now;
    assert_eq!(until_closed(&mut after, no), held_until(since));

    give_key(&mut world, 3);
    abstain(&mut world, 3, no);
    let since = world.now;
    assert_eq!(until_closed(&mut world, no), held_until(since));
}

#[test]
fn impossible_settings_are_refused_when_they_are_proposed() {
    let mut world = World::with_agents(3);
    let hold = || json!({"hold_s": HOLD_S});
    let options = json!({"method": "plurality", "options": ["tea", "milk"]});
    let refused = |world: &mut World, settings: Value, more: Value, words: &str| {
        for is_open in [true, false] {
            let mut more = more.clone();
            more["open"] = json!(is_open);
            let refusal = propose(world, &settings, more).unwrap_err().to_string();
            assert!(refusal.contains(words), "{settings}: {refusal}");
        }
    };
    for (settings, more, words) in [
        (json!({"absent": 0}), json!({}), "more than 0"),
        (json!({"absent": 0.1}), options.clone(), "simple_majority"),
        (json!({"absent": 0.1, "results": "secret"}), json!({}), "secret"),
        (hold(), options, "simple_majority"),
        (hold(), json!({"method": "unanimous"}), "simple_majority"),
        (json!({"hold_s": HOLD_S, "results": "at_end"}), json!({}), "cannot be hidden"),
        (hold(), json!({"type": "configuration_change"}), "the type `decision`"),
        (hold(), json!({"action": "restrict", "target": "a1"}), "without an `action`"),
        (hold(), json!({"category": "critical"}), "at least 86400 s"),
        (json!({"hold_s": 0}), json!({}), "at least 1 s"),
        (json!({"hold_s": u64::MAX}), json!({}), "shorter than the voting period"),
        (hold(), json!({"voting_period_s": HOLD_S}), "shorter than the voting period"),
    ] {
        refused(&mut world, settings, more, words);
    }
    let deadline = LedgerTime(world.now).plus_s(2 * HOLD_S).rfc3339();
    let draft = json!({"open": false, "voting_deadline": deadline});
    let (proposal, step) = (propose(&mut world, &hold(), draft).unwrap(), Step::Open);
    world.wait_s(HOLD_S);
    let refusal = world.admin(Command::Step { proposal, step }).unwrap_err();
    assert!(refusal.to_string().contains("shorter than"), "{refusal}");

    let policies: [(fn(&mut Policy), _); 4] = [
        (|it| it.max_rounds = 2, "one round"),
        (|it| it.vote_change = false, "a policy with"),
        (|it| it.early_close = EarlyClose::Never, "a policy with"),
        (|it| it.tally_closes = true, "a policy with"),
    ];
    for (alter, words) in policies {
        let mut world = World::with_agents(3);
        install(&mut world, alter);
        refused(&mut world, hold(), json!({}), words);
    }
    let mut older = World::at(Level::Five).and_agents(3);
    refused(&mut older, hold(), json!({}), "unknown field");
}
