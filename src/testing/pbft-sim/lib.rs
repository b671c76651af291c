//! Deterministic simulation of a committee with an unreliable network, failing disks, wrong clocks and faulty
//! validators.
//!
//! The validators are real [`aegis_pbft::Validator`]s. They sign with real keys, and their messages are encoded,
//! decoded and verified. Everything around them is simulated in a single thread, in an order that a seed determines:
//!
//! - a [network](net::Net) that delays, reorders, duplicates and drops messages, and that can be partitioned,
//! - [disks](disk::SimDisk) that can fail, but keep all data that they have acknowledged,
//! - [clocks](clock::SimulatedClock) that start at different times and run at different rates,
//! - a [ledger](history::RunHistory), of which each validator has a copy with its own delay,
//! - [actors]: faulty validators in up to f seats, each with its own behaviour.
//!
//! The [invariants] are checked after every event. The report of a violation contains the [plan](plan::Plan), which
//! reproduces the run, and the last events. [`soak`] creates plans, faults and faulty validators from a seed.
//!
//! [`twins`] is a second, smaller world, in which the leader gives the seats different histories.
//!
//! [`replay`] checks the steps of a run against the proof of agreement. The runs use no real network, file or clock.

pub mod actors;
pub mod clock;
pub mod disk;
pub mod fault;
pub mod forge;
pub mod history;
pub mod invariants;
pub mod net;
pub mod node;
mod packet;
pub mod plan;
pub mod random;
pub mod replay;
pub mod soak;
pub mod trace;
pub mod twins;
pub mod world;

pub use fault::Fault;
pub use plan::Plan;
pub use world::{RunFailure, Simulation};
