//! Tests with clusters in one process: real disks, real sockets, and a network with faults that a test controls.

#![allow(clippy::unwrap_used, clippy::panic, reason = "tests")]
#![expect(unreachable_pub, reason = "a test binary has no public interface")]

mod clocks;
mod cluster;
mod elections;
mod failover;
mod faults;
mod forks;
mod journal;
mod load;
mod membership;
mod pace;
mod running;
mod snapshots;
mod stops;
