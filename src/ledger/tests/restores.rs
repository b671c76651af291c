//! Numbers after a restore from a snapshot: none is used twice, and votes continue.

use aegis_ledger::*;
use aegis_testkit::*;

use crate::replay::restore;

/// Creates a cluster at this level whose proposals have two rounds.
fn begin(level: Level) -> World {
    let mut world = World::at(level).and_agents(5);
    let policy = Policy {
        name: "twice".parse().unwrap(),
        threshold: "0.8".parse().unwrap(),
        max_rounds: 2,
        ..Policy::initial(Category::Standard)
    };
    let install = acts::InstallPolicy { policy: Box::new(policy), category: Some(Category::Standard) };
    world.admin(Command::Act(install.into())).unwrap();
    world
}

/// Returns the cluster as it is after a restore from a snapshot of this moment.
pub fn restored(world: &World) -> World {
    let mut restored = world.again();
    restore(&mut restored.tables);
    restored.ledger = Ledger::load(&restored.tables, &restored.genesis).unwrap();
    restored
}

fn cast(world: &mut World, voter: u32, no: ProposalNo, choice: Choice) -> String {
    let round = world.view(no).record.round;
    let receipt = world.cast_altered(voter, no, |claims| {
        claims.said = choice.as_str().into();
        claims.jti = format!("{voter}-{round}");
    });
    receipt.unwrap().vote.to_string()
}

#[test]
fn after_a_restore_open_votes_skip_ballot_numbers() {
    use Choice::{Against, For};
    let mut world = begin(Level::Three);
    let no = world.propose();
    assert_eq!(cast(&mut world, 1, no, For), "vote_1_1");
    let mut after = restored(&world);
    assert_eq!(cast(&mut world, 2, no, For), "vote_1_2", "the ballot has an unexpected number");
    assert_eq!(cast(&mut after, 3, no, For), "vote_1_1000000002");
    after.restart();
    let mut twice = restored(&after);
    assert_eq!(cast(&mut twice, 2, no, For), "vote_1_2000000003");
    for (voter, number) in [(4, 4), (5, 5)] {
        let expected = format!("vote_1_200000000{number}");
        assert_eq!(cast(&mut twice, voter, no, Against), expected);
    }
    let record = twice.view(no).record;
    assert_eq!((record.round, record.status), (2, Status::Voting));
    twice.restart();
    assert_eq!(cast(&mut twice, 1, no, For), "vote_1_2000000006");
    twice.restart();
    for voter in 2..=5 {
        cast(&mut twice, voter, no, For);
    }
    assert_eq!(twice.status(no), Status::Approved);
    let recounted = query::recount(&twice.tables, &twice.genesis, no).unwrap();
    recounted.unwrap().unwrap();
    let history = query::history(&twice.tables, 10).unwrap();
    assert_eq!(history.voters().count(), 5);
    let new = twice.propose();
    assert_eq!(new, ProposalNo(2_000_001));
    assert_eq!(cast(&mut twice, 1, new, For), "vote_2000001_1");
}

#[test]
fn below_level_3_a_restore_does_not_skip_ballot_numbers() {
    let mut world = begin(Level::Two);
    let no = world.propose();
    cast(&mut world, 1, no, Choice::For);
    let mut after = restored(&world);
    assert_eq!(cast(&mut after, 3, no, Choice::For), "vote_1_2");
}
