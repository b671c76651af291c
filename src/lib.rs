//! Combines the crates in `src/` into a node and its command line. Each crate does one thing.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

pub mod admin;
pub mod admission;
pub mod api_certificate;
mod autopilot;
pub mod backend;
mod backup;
mod cleaning;
mod comparison;
mod contacts;
pub mod edge;
mod hand_over;
mod leader_tasks;
mod leaderless;
pub mod level;
mod lines;
pub mod local;
pub mod machine;
pub mod node;
pub mod observe;
mod packing;
pub mod random;
mod readings;
mod restore;
mod seat;
mod start_check;
pub mod telemetry;
pub mod traces;
