//! Tests of the storage through its public interface, including damaged folders and failing disks.

#![allow(clippy::unwrap_used, clippy::panic, reason = "tests")]

mod clean;
mod committee;
mod disk_full;
mod log;
mod lost_files;
mod model;
mod power_loss;
mod refusals;
mod snapshots;
mod support;
mod tables;
mod transfer;
mod versions;
