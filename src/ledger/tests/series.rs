//! Recurring votes. Each one is a separate proposal with its own ballots and certificate.

use aegis_crypto::claims::ProposalClaims;
use aegis_crypto::{Digest, Typ, canonicalize, jws};
use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::{Value, json};

const WEEK_MS: u64 = 7 * 86_400_000;

fn document(repeats: Value) -> Value {
    json!({
        "title": "Shifts", "description": "Who works when?", "type": "decision", "content": {},
        "open": true, "voting_period_s": 3_600, "metadata": {"aegis": {"repeats": repeats}},
    })
}

/// Submits a recurring vote that an agent has signed.
fn propose(world: &mut World, author: u32, repeats: Value) -> Result<ProposalNo, Refusal> {
    let document = canonicalize(&document(repeats).to_string(), 16).unwrap();
    let claims = ProposalClaims {
        aud: world.genesis.cluster_id(),
        sub: id(author).into(),
        digest: Digest::of(&document),
        jti: "series".to_owned(),
        iat: (world.now / 1_000) as i64,
        exp: None,
    };
    let signature = jws::sign(Typ::PROPOSAL, &secret(author), &claims).unwrap();
    let signature = Some(signature);
    let command = Command::Propose { document, signature };
    match world.run(agent(author), command)? {
        Receipt::Proposed { proposal, .. } => Ok(proposal),
        other => panic!("{other:?}"),
    }
}

fn series(world: &World, no: ProposalNo) -> Series {
    world.view(no).schedule.series.unwrap()
}

#[test]
fn each_vote_of_a_series_is_a_separate_proposal() {
    for seats in [0, 4] {
        let mut world = World::with_committee(seats).and_agents(3);
        let first = propose(&mut world, 1, json!({"every": {"weeks": 1}, "times": 3})).unwrap();
        let (start, mut no, mut digests) = (world.now, first, Vec::new());
        for number in 1..=3_u32 {
            let record = world.view(no).record;
            assert_eq!((record.status, record.author), (Status::Voting, agent(1)));
            let recorded = series(&world, no);
            assert_eq!((recorded.first, recorded.place), (first, number));
            digests.push(record.frozen.unwrap().voting_digest);
            let ballot = world.sign(3, &world.vote(3, no, Choice::For));
            world.cast_ballot(ballot.clone()).unwrap();
            world.approve(no, 1..=2);
            if seats > 0 {
                world.recount_and_certify(no);
            }
            world.restart();
            let Some(next) = recorded.next else {
                assert_eq!(number, 3);
                break;
            };
            let waiting = world.view(next).record;
            let opens_at = start + u64::from(number) * WEEK_MS;
            assert_eq!(waiting.opens_at(), Some(LedgerTime(opens_at)));
            world.tick_at(opens_at + 1);
            // A ballot contains its proposal and its terms, so it cannot be used for the next vote.
            let again = world.cast_altered(3, next, |claims| {
                claims.digest = digests[0];
            });
            assert_eq!(again.unwrap_err().code(), "statement_mismatch");
            assert_eq!(world.cast_ballot(ballot).map(|cast| cast.repeated), Ok(true));
            assert_eq!(world.view(next).tally.heads_cast(), 0);
            no = next;
        }
        assert_eq!(world.ledger.core().proposals, 3);
        digests.dedup();
        assert_eq!(digests.len(), 3);
    }
}

#[test]
fn cancelling_the_next_vote_ends_the_series() {
    let mut world = World::with_agents(2);
    let first = propose(&mut world, 1, json!({"every": {"weeks": 1}, "times": 9})).unwrap();
    let proposal = series(&world, first).next.unwrap();
    let step = Step::Cancel;
    world.run(agent(1), Command::Step { proposal, step }).unwrap();
    world.tick_at(world.now + 3 * WEEK_MS);
    world.tick_at(world.now + INCLUSION_GRACE_MS + 1);
    assert_eq!(world.status(proposal), Status::Cancelled);
    assert_eq!(world.ledger.core().proposals, 2);
    world.settle();
    assert_eq!(world.ledger.next_due(), None);
}

#[test]
fn a_series_ends_when_its_author_leaves() {
    let mut world = World::with_agents(2);
    let first = propose(&mut world, 1, json!({"every": {"weeks": 1}, "times": 9})).unwrap();
    let next = series(&world, first).next.unwrap();
    world.admin(Command::RemoveAgent { agent: id(1) }).unwrap();
    world.cast(2, first, Choice::For).unwrap();
    world.tick_at(world.now + WEEK_MS + 1);
    let ended = world.view(next);
    assert_eq!(ended.record.status, Status::Expired);
    assert_eq!(ended.schedule.unopened.unwrap().code(), "agent_removed");
    assert_eq!(world.ledger.core().proposals, 2);
}

/// If a vote cannot open, or its time passes while the cluster is down, the series continues with the next one.
#[test]
fn a_series_continues_after_a_missed_vote() {
    let mut world = World::with_agents(1);
    let start = world.now;
    let repeats = json!({"every": {"weeks": 1}, "times": 9});
    let raw = document(repeats).to_string();
    let first = world.propose_document(Principal::Administrator, &raw).unwrap();
    world.approve(first, 1..=1);
    world.admin(Command::RemoveAgent { agent: id(1) }).unwrap();
    let second = series(&world, first).next.unwrap();
    world.now = start + 3 * WEEK_MS + 1;
    let other = world.attested(2);
    world.register(vec![other]).remove(0).unwrap();
    assert_eq!(world.status(second), Status::Expired, "the missed vote did not expire");
    let next = series(&world, second).next.unwrap();
    assert_eq!(series(&world, next).place, 5);
    let opens_at = world.view(next).record.opens_at();
    assert_eq!(opens_at, Some(LedgerTime(start + 4 * WEEK_MS)));
    world.tick_at(start + 4 * WEEK_MS + 1);
    world.approve(next, 2..=2);
}

/// Without this rule an author could open all votes of a series at once.
#[test]
fn the_next_vote_opens_early_only_if_the_previous_one_is_closed() {
    let mut world = World::with_agents(2);
    let first = propose(&mut world, 1, json!({"every": {"weeks": 1}, "times": 9})).unwrap();
    let next = series(&world, first).next.unwrap();
    let open = |world: &mut World| {
        let (proposal, step) = (next, Step::Open);
        world.run(agent(1), Command::Step { proposal, step })
    };
    assert_eq!(open(&mut world).unwrap_err().code(), "too_early");
    world.approve(first, 1..=2);
    open(&mut world).unwrap();
    let third = series(&world, next).next.unwrap();
    let opens_at = LedgerTime(START_MS + 2 * WEEK_MS);
    assert_eq!(world.view(third).record.opens_at(), Some(opens_at));
    world.restart();
}

#[test]
fn a_series_ends_when_votes_last_longer_than_its_interval() {
    let mut world = World::with_agents(2);
    let mut daily = document(json!({"every": {"days": 1}, "times": 99}));
    daily["voting_period_s"] = json!(null);
    let quick = |seconds: u64| standard(|policy| policy.voting_period_s = seconds);
    world.install(quick(3_600)).unwrap();
    let first = world.propose_document(agent(1), &daily.to_string());
    let first = first.unwrap();
    let longer = json!({"type": "policy_update", "content": {"policy": quick(90_000)}});
    let longer = world.propose_with(longer).unwrap();
    world.approve(longer, 1..=2);
    let mut last = first;
    for _ in 0..9 {
        let Some(next) = series(&world, last).next else {
            break;
        };
        let opens_at = world.view(next).record.opens_at().unwrap();
        world.tick_at(opens_at.0 + 1);
        last = next;
    }
    let reason = series(&world, last).ended.unwrap().to_string();
    assert!(reason.contains("voting lasts 90000 s"), "{reason}");
}

/// Without a new time, the series would pause until ledger time reaches the wrong one.
#[test]
fn a_correction_of_time_reschedules_a_series() {
    const YEAR_MS: u64 = 52 * WEEK_MS;
    let mut world = World::with_agents(2);
    let start = world.now;
    let first = propose(&mut world, 1, json!({"every": {"weeks": 1}, "times": 99})).unwrap();
    world.approve(first, 1..=2);
    world.tick_at(start + YEAR_MS + 1);
    let second = series(&world, first).next.unwrap();
    let third = series(&world, second).next.unwrap();
    assert_eq!(series(&world, third).place, 54);
    let ledger_time = LedgerTime(world.now);
    world.now = start + 1_000;
    let correct = acts::CorrectTime { ledger_time };
    world.admin(Command::Act(correct.into())).unwrap();
    world.restart();
    assert_eq!(series(&world, third).place, 3);
    let opens_at = world.view(third).record.opens_at();
    assert_eq!(opens_at, Some(LedgerTime(start + 2 * WEEK_MS)));
    world.tick_at(start + 2 * WEEK_MS + 1);
    assert_eq!(world.status(third), Status::Voting);
    assert_eq!(series(&world, third).place, 3);
}

/// The thousandth vote would be beyond the last year of the calendar, but the series ends long before.
#[test]
fn a_series_can_have_intervals_of_many_months() {
    let mut world = World::with_agents(2);
    let until = "2099-01-01T00:00:00Z";
    let rarely = json!({"every": {"months": 100}, "until": until});
    let first = propose(&mut world, 1, rarely).unwrap();
    assert!(series(&world, first).next.is_some());
}

#[test]
fn a_series_without_an_end_is_refused() {
    let mut world = World::with_agents(2);
    let until = |ms: u64| json!(LedgerTime(world.now + ms).rfc3339());
    let (late, early) = (until(2_000 * WEEK_MS), until(0));
    let week = json!({"weeks": 1});
    for (repeats, expected) in [
        (json!({"every": week}), "either `times`"),
        (json!({"every": week, "times": 1_001}), "from 2 to 1000"),
        (json!({"every": week, "times": 3, "until": &late}), "either `times`"),
        (json!({"every": week, "until": &late}), "either `times`"),
        (json!({"every": week, "until": early}), "either `times`"),
        (json!({"every": {"weeks": 0}, "times": 3}), "use 1 to"),
        (json!({"every": {"minutes": 59}, "times": 3}), "voting lasts 3600 s"),
        (json!({"every": {"fortnights": 1}, "times": 3}), "fortnights"),
    ] {
        let refusal = propose(&mut world, 1, repeats).unwrap_err().to_string();
        assert!(refusal.contains(expected), "{refusal}");
    }
    let mut used = document(json!({"every": week, "times": 3}));
    used["metadata"]["aegis"]["use_until"] = late.clone();
    let refusal = world.propose_document(agent(1), &used.to_string());
    assert!(refusal.unwrap_err().to_string().contains("no `use_until`"));
    let mut change = document(json!({"every": week, "times": 3}));
    (change["type"], change["content"]) = (json!("configuration_change"), json!({"a": 1}));
    let refusal = world.propose_document(agent(1), &change.to_string());
    assert!(refusal.unwrap_err().to_string().contains("only a `decision`"));
}
