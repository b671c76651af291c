//! Brings the copy up to date. One sync has these steps:
//!
//! | step | module |
//! | --- | --- |
//! | ask every endpoint of `--from` what it has, and choose | `source` |
//! | follow a restore | `restores` |
//! | remove the texts that are erased | `erasures` |
//! | verify the checkpoint, and grow the tree to its root | `log` |
//! | store the certificates of new closings, oldest first, which also shows new committees | `listing` |
//! | fetch and recount their bundles | `bundles`, with `neighbours` and `intake` |
//! | fetch and verify the verdicts of their proposals | `verdicts` |
//!
//! Only the source says what is public and what is erased, since no signature does. Neighbours deliver bytes that are
//! verified against the source's certificates and checkpoints.
//!
//! The [`Follower`](follower::Follower) runs on a thread of its own, since it mostly counts and writes files.

mod bundles;
mod certificates;
mod erasures;
pub(crate) mod error;
pub(crate) mod follower;
mod intake;
mod listing;
mod log;
mod neighbours;
mod restores;
mod round;
mod source;
mod verdicts;
