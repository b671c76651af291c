//! Fixtures for tests and benchmarks: keys, signed statements, and a ledger with tables in memory.
//! No program depends on this crate.

#![allow(clippy::unwrap_used, clippy::panic, clippy::cast_possible_wrap, reason = "only tests use it")]

pub mod actions;
pub mod files;
mod genesis;
pub mod house;
mod keys;
mod made_log;
mod orders;
mod recorder;
pub mod released;
pub mod rights;
pub mod room;
mod rules;
pub mod samples;
pub mod scene;
pub mod scene_meeting;
mod statements;
mod tables;
pub mod tools;
pub mod verdicts;
mod world;

pub use genesis::{genesis_document, genesis_with};
pub use keys::{ADMINISTRATOR, REGISTRAR, VALIDATOR, agent, id, jwk, secret, seed, validator};
pub use made_log::MadeLog;
pub use orders::{inviting, spending, using, using_with_weight};
pub use recorder::{EncodedLog, RecordedLog, folder_of_recorded_logs};
pub use rules::{allocation, approvals, policy, ranking, standard};
pub use statements::{
    attest, certificate, committee_of, registration_claims, sign_command, sign_vote, signed, unattested,
};
pub use tables::{BatchTables, CountedTables, Tables};
pub use world::{Log, START_MS, World, accept_all_signatures, raising};
