//! Scenarios, random simulations, and simulated bugs that the invariants must find.

#![allow(clippy::unwrap_used, clippy::panic)]

mod agreement;
mod canaries;
mod disks;
mod epochs;
mod random_drafts;
mod snapshots;
mod soak;
mod support;
mod twins;
mod views;
mod watermarks;
