//! The parameters of a simulated run.

use aegis_pbft::PbftSettings;

use crate::net::LinkConditions;

/// The parameters of a run, which reproduce it exactly.
#[derive(Clone, Copy, Debug)]
pub struct Plan {
    /// The seed of all random choices.
    pub seed: u64,
    /// The number of seats in the committee.
    pub seats: u8,
    /// The timeouts of the validators.
    pub settings: PbftSettings,
    pub conditions: LinkConditions,
    /// The maximum delay until a validator's ledger has a new entry.
    pub lag_ms_max: u64,
    /// The maximum delay of a verdict about a proposed value, and of a submission to the ledger.
    pub answer_ms_max: u64,
    /// By how many thousandths a clock may be fast or slow.
    pub skew_permille: u64,
    /// If false, the simulation has a planted bug: nodes install and trust every snapshot.
    pub checks_snapshots: bool,
}

impl Plan {
    /// Creates a plan without faults.
    pub fn new(seed: u64, seats: u8) -> Self {
        Self {
            seed,
            seats,
            settings: PbftSettings { timeout_max_ms: 8_000, ..PbftSettings::default() },
            conditions: LinkConditions::default(),
            lag_ms_max: 20,
            answer_ms_max: 10,
            skew_permille: 0,
            checks_snapshots: true,
        }
    }
}
