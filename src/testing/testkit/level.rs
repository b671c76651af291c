//! The level at which test clusters begin.

use aegis_ledger::{Command, Entry, Level, Principal};

/// The newest level, or the one in `AEGIS_TEST_LEVEL`, which `make test-levels` sets.
pub fn level_under_test() -> Level {
    std::env::var("AEGIS_TEST_LEVEL").map_or(Level::LATEST, |number| {
        let level = number.parse().ok().and_then(Level::from_number);
        level.unwrap_or_else(|| panic!("AEGIS_TEST_LEVEL={number} is not a level"))
    })
}

/// The entry that raises a cluster to this level. It changes nothing in a cluster with a higher level.
pub fn raising(to: Level) -> Entry {
    Entry { principal: Principal::System, request: None, command: Command::RaiseLevel { to } }
}
