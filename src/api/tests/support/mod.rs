//! The helpers for the tests of the API and of its fronts. Each of the two binaries defines `FRONTS`.

#![allow(dead_code, reason = "each binary uses only a part")]

pub mod board;
pub mod client;
pub mod events;
pub mod node;
pub mod world;
