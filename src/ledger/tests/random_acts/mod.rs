//! Plays random acts of all kinds that level 1 knows. Statements are signed for the state at that moment.

mod commands;
mod generators;
mod governance;

use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;

use commands::CommandWriter;
pub use commands::forge;
use generators::RegistrationForm;
pub use generators::{ActWithKey, RandomAct, SPLIT, acts, conflicting_votes, requests};
pub use governance::{ballot_answer, choices};

/// The number of agents with which a history begins. The fifth is an oracle.
const FOUNDERS: u32 = 6;

/// The committee and the level with which a random history starts.
#[derive(Clone, Copy, Debug)]
pub struct Beginning {
    /// The size of the committee; 0 means that there is none.
    pub seats: u32,
    pub level: Level,
}

const SEATS: [u32; 3] = [0, 1, 4];

/// Generates the size of the committee.
pub fn seats() -> impl Strategy<Value = u32> {
    prop::sample::select(&SEATS)
}

/// Generates the newest level for more than half of the histories.
pub fn levels() -> impl Strategy<Value = Level> {
    prop_oneof![Just(Level::LATEST), prop::sample::select(&Level::ALL)]
}

pub fn beginnings() -> impl Strategy<Value = Beginning> {
    (seats(), levels()).prop_map(|(seats, level)| Beginning { seats, level })
}

/// Consecutive seeds go through all combinations of a committee and a level.
pub fn beginning_of(seed: u64) -> Beginning {
    let seed = usize::try_from(seed).unwrap();
    Beginning { seats: SEATS[seed % SEATS.len()], level: Level::ALL[seed % Level::ALL.len()] }
}

/// Plays acts in a new cluster that records its log.
pub fn play(beginning: Beginning, acts: &[ActWithKey]) -> World {
    play_with(beginning, acts, |_, _| {})
}

/// Like [`play`], but calls `before` before each act.
pub fn play_with(
    Beginning { seats, level }: Beginning,
    acts: &[ActWithKey],
    mut before: impl FnMut(&mut World, usize),
) -> World {
    let mut world = World::recording(genesis_with(seats)).raised_to(level);
    let writer = CommandWriter { world: &world };
    let founders = (1..=FOUNDERS).map(|n| writer.registration(n, RegistrationForm::Attested));
    world.register(founders.collect());
    // Decisions of these categories would take days.
    for category in [Category::Significant, Category::Critical] {
        let policy = Box::new(policy(category, |it| it.voting_period_min_s = VOTING_PERIOD_MIN_S));
        let install = acts::InstallPolicy { policy, category: None };
        world.act(Principal::Administrator, install.into()).unwrap();
    }
    for (position, act) in acts.iter().enumerate() {
        before(&mut world, position);
        play_act(&mut world, act);
    }
    world
}

pub fn play_act(world: &mut World, (act, key): &ActWithKey) {
    match act {
        RandomAct::Wait(ms) => world.now += ms,
        RandomAct::Await(ms) => {
            let due = world.ledger.next_due().map_or(0, |due| due.0 + ms);
            world.now = due.max(world.now);
        }
        _ => {}
    }
    let entry = match act {
        RandomAct::Again(back) => world.recorded().iter().nth_back(*back).map(|it| it.1.clone()),
        act => CommandWriter { world }.command(act).map(|(principal, command)| Entry {
            principal,
            request: key.map(|key| RequestKey { key: format!("k{key}"), body: command.digest() }),
            command,
        }),
    };
    if let Some(entry) = entry {
        world.apply(entry);
    }
}

/// Counts back among the proposals with one of these statuses. Returns the newest one if there are too few.
pub fn newest(world: &World, statuses: &[Status], back: usize) -> Option<ProposalNo> {
    let filter = query::ProposalFilter { statuses: statuses.to_vec(), ..Default::default() };
    let page = query::proposals(&world.tables, &filter, None, back + 1).unwrap();
    let found = page.items.get(back).or(page.items.first());
    found.map(|view| view.record.no)
}
