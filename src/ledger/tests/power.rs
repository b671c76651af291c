//! Voting power: its sources, and that it is fixed when voting opens.

use aegis_ledger::*;
use aegis_testkit::*;
use serde_json::json;

const ONE: u64 = 1_000_000_000;

fn report(measured_at: u64, level: u64) -> Report {
    Report {
        measured_at,
        phi_ppb: level,
        coherence_ppb: level,
        stability_ppb: level,
        divergence_ppb: ONE - level,
        consciousness_level_ppb: level,
    }
}

fn tell(world: &mut World, n: u32, report: Report) -> Result<Receipt, Refusal> {
    let agent = id(n);
    world.admin(Command::Report { agent, report })
}

fn stake(n: u32, measured_at: u64, units: u32) -> Act {
    Act::ReportStake(acts::ReportStake { agent: id(n), measured_at: LedgerTime(measured_at), units })
}

/// Creates three agents: one with a weight of 2, a report of 0.5 and a stake of 7; one with a weight of 3, and a report
/// and a stake of 0; and one with a weight of 4 and nothing else.
fn world(power: PowerSource) -> World {
    let mut world = World::new().and_weights(&[2, 3, 4]);
    world.install(standard(|policy| policy.power = power)).unwrap();
    let now = world.now;
    for (n, level, units) in [(1, ONE / 2, 7), (2, 0, 0)] {
        tell(&mut world, n, report(now, level)).unwrap();
        world.act(Principal::Administrator, stake(n, now, units)).unwrap();
    }
    world
}

#[test]
fn each_source_gives_power_or_a_reason_for_having_none() {
    for (power, expected) in [
        (PowerSource::Equal, [(ONE, None), (ONE, None), (ONE, None)]),
        (PowerSource::Weight, [(2 * ONE, None), (3 * ONE, None), (4 * ONE, None)]),
        (PowerSource::Reputation, [(ONE, None), (ONE, None), (ONE, None)]),
        (PowerSource::Metrics, [(ONE / 2, None), (0, Some(NoPower::Reported)), (0, Some(NoPower::NoReport))]),
        (PowerSource::Stake, [(7 * ONE, None), (0, Some(NoPower::Reported)), (0, Some(NoPower::NoStake))]),
    ] {
        let mut world = world(power);
        let no = world.propose();
        let electorate = query::electorate(&world.tables, no).unwrap().unwrap();
        let found: Vec<_> = electorate.electors.iter().map(|one| (one.power.0, one.zero)).collect();
        assert_eq!(found, expected, "{power:?}");
        let total: u64 = expected.iter().map(|(power, _)| power).sum();
        assert_eq!(world.view(no).record.frozen.unwrap().power_total, u128::from(total));
    }
}

#[test]
fn later_changes_of_agents_do_not_affect_open_votes() {
    for power in [PowerSource::Metrics, PowerSource::Stake, PowerSource::Weight, PowerSource::Reputation] {
        let mut world = world(power);
        let running = world.propose();
        world.cast(1, running, Choice::For).unwrap();
        let closed = world.propose();
        world.sides(closed, "faf");
        let before = |world: &World| {
            let results = [running, closed].map(|no| world.result(no));
            let electorate = query::electorate(&world.tables, running).unwrap();
            (results, electorate, world.view(running).record.frozen)
        };
        let frozen = before(&world);

        world.now += 1_000;
        let now = world.now;
        for n in 1..=3 {
            tell(&mut world, n, report(now, ONE)).unwrap();
            world.act(Principal::Administrator, stake(n, now, 1_000)).unwrap();
        }
        world.act(Principal::Administrator, Act::ResetReputations(acts::ResetReputations {})).unwrap();
        let newcomer = unattested(9);
        world.register(vec![newcomer]).remove(0).unwrap();
        assert_eq!(before(&world), frozen, "{power:?}");
        let stranger = world.cast(9, running, Choice::Against).unwrap_err();
        assert_eq!(stranger.code(), "not_eligible");
        world.restart();

        let next = world.propose();
        let electorate = query::electorate(&world.tables, next).unwrap().unwrap();
        assert_eq!(electorate.electors.len(), 4, "the new proposal has other electors than expected");
        // Voting does not wait for an agent that was removed, but its power still counts in the total.
        world.admin(Command::RemoveAgent { agent: id(3) }).unwrap();
        world.cast(2, running, Choice::For).unwrap();
        assert_ne!(world.status(running), Status::Voting);
        let record = world.view(running).record;
        assert_eq!(Some(record.frozen.unwrap().power_total), frozen.2.map(|frozen| frozen.power_total));
    }
}

#[test]
fn each_newer_report_changes_power_by_at_most_a_tenth() {
    let mut world = world(PowerSource::Metrics);
    let start = world.now;
    let power = |world: &World| {
        let agent = query::agent(&world.tables, &id(1)).unwrap().unwrap();
        agent.metrics_power.0
    };
    // The expected value is the agent's power, which differs from the reported value.
    for (level, expected) in [(550, 500), (551, 551), (1_000, 651), (600, 600), (0, 500)] {
        world.now += 1_000;
        let now = world.now;
        tell(&mut world, 1, report(now, level * 1_000_000)).unwrap();
        assert_eq!(power(&world), expected * 1_000_000, "{level}");
    }
    let (now, newest) = (world.now, world.rows_without_log());
    for (report, code) in [
        (report(now, ONE), "stale_report"),
        (report(start, ONE), "stale_report"),
        (report(now + 60_001, ONE), "invalid_field"),
        (Report { phi_ppb: ONE + 1, ..report(now + 1, ONE) }, "invalid_field"),
    ] {
        assert_eq!(tell(&mut world, 1, report).unwrap_err().code(), code);
        assert_eq!(world.rows_without_log(), newest);
    }
    for (by, act, code) in [
        (Principal::Administrator, stake(1, start, 9), "stale_report"),
        (Principal::Administrator, stake(1, start - 1, 9), "stale_report"),
        (Principal::Administrator, stake(1, now + 60_001, 9), "invalid_field"),
        (Principal::Administrator, stake(9, now, 9), "unknown_agent"),
        (agent(2), stake(1, now, 9), "forbidden"),
    ] {
        world.refuse(by, act, code);
    }
}

#[test]
fn awareness_is_checked_when_a_ballot_arrives() {
    let mut world = World::with_agents(3);
    let no = world.propose_with(json!({"category": "critical"})).unwrap();
    let now = world.now;
    tell(&mut world, 1, report(now, 700_000_000)).unwrap();
    tell(&mut world, 2, report(now, 699_999_999)).unwrap();
    world.cast(1, no, Choice::For).unwrap();
    // From level 2 on, an agent without a report can vote.
    let unaware = if world.level() == Level::One { 2..=3 } else { 2..=2 };
    for unaware in unaware {
        let refusal = world.cast(unaware, no, Choice::For).unwrap_err();
        assert_eq!(refusal.code(), "not_eligible", "{refusal}");
    }
    // Earlier ballots still count. An agent can vote as soon as a new report is high enough.
    tell(&mut world, 1, report(now + 1, 0)).unwrap();
    tell(&mut world, 2, report(now + 1, 700_000_000)).unwrap();
    world.cast(2, no, Choice::For).unwrap();
    assert_eq!(world.view(no).tally.heads, [2, 0, 0]);
    assert_eq!(world.view(no).record.frozen.unwrap().electorate_size, 3);
}

#[test]
fn voters_without_power_cannot_approve() {
    // Later levels do not open such a vote.
    let mut world = World::with_committee_at(Level::One, 4).and_agents(3);
    world.install(standard(|policy| policy.power = PowerSource::Stake)).unwrap();
    let no = world.propose();
    world.sides(no, "fff");
    let recounted = world.recount_and_certify(no);
    assert_eq!(recounted.outcome(), Outcome::Rejected);
    assert_eq!((recounted.tally().heads, recounted.tally().power), ([3, 0, 0], [0; 3]));
}

#[test]
fn shares_include_the_power_of_abstentions() {
    let mut world = World::new().and_weights(&[3, 2, 5]);
    world.install(standard(|policy| policy.power = PowerSource::Weight)).unwrap();
    let no = world.propose();
    world.sides(no, "fao");
    let tally = world.view(no).tally;
    let shares = Choice::ALL.map(|choice| tally.share_of(choice).0);
    assert_eq!(shares, [300_000_000, 200_000_000, 500_000_000]);
    assert_eq!(world.status(no), Status::Approved, "the abstention counted against the proposal");
}
