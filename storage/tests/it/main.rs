//! Tests of the storage through its public interface, including damaged folders and failing disks.

#![allow(clippy::unwrap_used, clippy::panic, reason = "tests")]

mod clean;
mod committee;
mod disk_full;
mod log;
mod model;
mod refusals;
#[path = "../../../tests/it/rights.rs"]
#[expect(unreachable_pub, reason = "the tests of the whole program use it too")]
mod rights;
mod snapshots;
mod support;
mod tables;
mod transfer;
