//! Measures how many signed votes a second a cluster handles, and how long decisions take. This is `aegis bench`.
//!
//! The agents of a measurement are guests, which are not part of the electorate of other proposals. Only approvals need
//! ordinary agents. At the end the agents are removed, and proposals that are still open are cancelled.
//!
//! All ballots are different. They are signed and written as request bodies before the measurement begins. Then a
//! number of connections send them in a closed loop: each sends its next ballot when its last one was answered. The
//! generator can share a machine with the nodes, since a request costs it little more than its system calls. The
//! latencies are not corrected for coordinated omission.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod approvals;
mod cpu;
mod decisions;
mod error;
mod federation;
mod load;
mod measurement;
mod opened;
mod prepare;
mod report;
mod signatures;
mod votes;

use std::time::Duration;

pub use approvals::{APPROVAL_AGENTS, ApprovalRun};
pub use decisions::{DecisionPlan, DecisionRun};
pub use error::BenchError;
pub use federation::FederationRun;
pub use load::{LoadSettings, LoadTarget};
pub use measurement::{Measurement, NewCluster, leader_of, registered};
pub use opened::OpenedProposals;
pub use prepare::BallotPlan;
pub use report::{BallotRun, MeasuredRun};
pub use signatures::SignatureRun;

/// The prefix of the ids of a measurement's agents.
pub const PREFIX: &str = "bench";
/// The timeout of a request during a measurement.
pub const PATIENCE: Duration = Duration::from_secs(60);

/// A time in whole microseconds.
fn us(duration: Duration) -> u64 {
    u64::try_from(duration.as_micros()).unwrap_or(u64::MAX)
}
