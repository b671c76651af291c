//! Correcting ledger time after all clocks were ahead.

use aegis_crypto::claims::ProposalClaims;
use aegis_crypto::{Digest, Typ, jws};
use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;

use crate::driver::check;
use crate::random_acts::{ActWithKey, Beginning, acts, beginnings, play_with};
use crate::replay::assert_replicas_agree;
use crate::walk::recount_every_closing;

const HOUR_MS: u64 = 3_600_000;
const YEAR_MS: u64 = 365 * 24 * HOUR_MS;

fn world(seats: u32) -> World {
    World::with_committee(seats).and_agents(3)
}

fn correct(world: &mut World, ledger_time: LedgerTime) -> Result<Receipt, Refusal> {
    let order = Ordered::Act(Act::CorrectTime(acts::CorrectTime { ledger_time }));
    match world.ledger.committee() {
        Some(_) => world.administer(order),
        None => world.admin(order.into()),
    }
}

fn ledger_time(world: &World) -> LedgerTime {
    world.ledger.core().time
}

#[test]
fn rounds_that_opened_at_a_wrong_time_are_repeated() {
    for seats in [0, 4] {
        let mut world = world(seats);
        let before = world.propose();
        world.now += YEAR_MS / 2;
        // The deadline has passed only according to the wrong clocks.
        world.tick_at(world.now);
        let during = world.propose();
        let period_ms = |world: &World| {
            let frozen = world.view(during).record.frozen.unwrap();
            frozen.deadline.since_ms(frozen.opened_at)
        };
        let period = period_ms(&world);
        world.cast(1, during, Choice::Against).unwrap();
        world.now -= YEAR_MS / 2 - 1_000;
        let wrong_time = ledger_time(&world);
        correct(&mut world, wrong_time).unwrap();
        assert_eq!(ledger_time(&world), LedgerTime(world.now));
        world.restart();
        if seats > 0 {
            assert_eq!(world.status(during), Status::Cancelled);
            world.certify(1);
        }
        let record = world.view(during).record;
        assert_eq!((record.status, record.round), (Status::Voting, 2));
        assert_eq!(period_ms(&world), period);
        assert_eq!(world.view(before).record.round, 1);
        for no in [before, during] {
            world.approve(no, 1..=3);
        }
        world.restart();
    }
}

#[test]
fn a_correction_keeps_closed_votes_and_shortens_waiting_periods() {
    let mut world = world(0);
    world.now += YEAR_MS;
    let no = world.propose();
    world.approve(no, 1..=3);
    let policy = world.view(no).record.frozen.unwrap().policy;
    world.now -= YEAR_MS;
    let wrong_time = ledger_time(&world);
    correct(&mut world, wrong_time).unwrap();
    world.tick_at(world.now + policy.appeal_window_s * 1_000);
    assert_eq!(world.status(no), Status::Approved);
    world.tick_at(world.now + 1);
    assert_eq!(world.status(no), Status::Implementation);
    // The decision waits for somebody to acknowledge it when the clocks are ahead again.
    world.now += YEAR_MS;
    let other = world.propose();
    world.approve(other, 1..=3);
    world.tick_at(world.now + policy.appeal_window_s * 1_000 + 1);
    assert_eq!(world.status(other), Status::Implementation);
    world.now -= YEAR_MS;
    let wrong_time = ledger_time(&world);
    correct(&mut world, wrong_time).unwrap();
    world.restart();
    world.now += policy.implementation_delay_s * 1_000;
    for proposal in [no, other] {
        let step = Step::Execute;
        world.admin(Command::Step { proposal, step }).unwrap();
    }
}

#[test]
fn only_administrators_can_correct_time_and_only_once_per_order() {
    let mut world = world(4);
    world.tick_at(world.now + YEAR_MS);
    world.now -= YEAR_MS;
    let wrong_time = ledger_time(&world);
    let order = Ordered::Act(Act::CorrectTime(acts::CorrectTime { ledger_time: wrong_time }));
    let by_agent = world.order_by(agent(1), 1, order.clone());
    assert_eq!(by_agent.unwrap_err().code(), "forbidden");
    let other = correct(&mut world, wrong_time.plus_ms(1)).unwrap_err();
    assert_eq!(other.code(), "statement_mismatch");
    // A leader cannot keep the command and use it at another time, or give it an old timestamp.
    let claims = world.order(&Principal::Administrator, &order);
    let command = signed(order, ADMINISTRATOR, &claims);
    let now = world.now;
    for stamp in [now - HOUR_MS, now + 25 * HOUR_MS] {
        world.now = stamp;
        let refused = world.admin(command.clone()).unwrap_err();
        assert_eq!(refused.code(), "expired_statement");
    }
    world.now = now;
    world.admin(command.clone()).unwrap();
    assert_eq!(ledger_time(&world), LedgerTime(now));
    assert!(world.admin(command).is_err(), "an order was carried out twice");
}

/// According to the wrong clocks, the day for which the `jti` is stored had passed.
#[test]
fn a_correction_does_not_allow_replays_of_statements() {
    let mut world = world(0);
    let document = r#"{"content":{},"description":"D","title":"T","type":"decision"}"#;
    let claims = ProposalClaims {
        aud: world.genesis.cluster_id(),
        sub: id(1).into(),
        digest: Digest::of(document),
        jti: "once".to_owned(),
        iat: (world.now / 1_000) as i64,
        exp: None,
    };
    let submit = Command::Propose {
        document: document.to_owned(),
        signature: Some(jws::sign(Typ::PROPOSAL, &secret(1), &claims).unwrap()),
    };
    world.run(agent(1), submit.clone()).unwrap();
    world.tick_at(world.now + YEAR_MS);
    world.now -= YEAR_MS - HOUR_MS;
    let wrong_time = ledger_time(&world);
    correct(&mut world, wrong_time).unwrap();
    let again = world.run(agent(1), submit).unwrap_err();
    assert_eq!(again.code(), "expired_statement");
}

/// Plays a history in which the clocks are a year ahead between two acts.
pub fn play_with_wrong_clocks(beginning: Beginning, acts: &[ActWithKey], from: usize, until: usize) -> World {
    play_with(beginning, acts, |world, position| {
        if position == from {
            world.apply(raising(Level::Two));
            world.now += YEAR_MS;
        }
        if position == until {
            world.now -= YEAR_MS;
            let correct = acts::CorrectTime { ledger_time: ledger_time(world) };
            world.act(Principal::Administrator, correct.into()).unwrap();
            assert_eq!(ledger_time(world), LedgerTime(world.now));
        }
    })
}

/// No matter when the clocks are ahead and what happens in the meantime, replicas agree, and nothing waits for a time
/// in the distant future.
#[test]
fn replicas_agree_whenever_time_is_corrected() {
    let position = any::<prop::sample::Index>;
    check(
        || (beginnings(), acts(1..80), position(), position(), 2..9_usize),
        |(beginning, acts, ahead_from, corrected_at, batch)| {
            let from = ahead_from.index(acts.len());
            let until = from + corrected_at.index(acts.len() - from);
            let world = &play_with_wrong_clocks(beginning, &acts, from, until);
            let now = ledger_time(world);
            let page = query::proposals(&world.tables, &Default::default(), None, 1_000);
            for view in page.unwrap().items {
                let record = view.record;
                let is_open = record.status == Status::Voting;
                let opened = record.frozen.as_ref().map(|frozen| frozen.opened_at);
                prop_assert!(!is_open || opened <= Some(now), "{:?}", record);
                let month = now.plus_s(31 * 86_400);
                prop_assert!(record.next_at <= Some(month), "{:?}", record);
            }
            assert_replicas_agree(world, batch);
            recount_every_closing(beginning.seats, world.recorded().clone())
        },
    );
}
