//! A node. [`start()`] puts it together from its parts, [`Node`] stops them, and [`serve`] does both for `aegis serve`.
//!
//! | module | job |
//! | --- | --- |
//! | [`cluster`] | manages the members, the leader and the level |
//! | [`observe`] | metrics, logs and traces |
//!
//! The other modules are the parts of a running node. This crate prints nothing.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod admission;
mod alarms;
pub mod api_certificate;
mod backend;
mod backup_progress;
mod changed_files;
mod cleaning;
pub mod cluster;
pub mod comparison;
mod conduct;
mod connections;
pub mod disk;
mod drafts;
mod founders;
mod leaderless;
mod machine;
pub mod observe;
mod outside;
mod panics;
mod preparer;
mod process;
mod received;
mod recorder;
mod renewal;
mod replica;
mod running;
mod seat;
pub mod servers;
pub mod setup;
mod start;
mod stop_deadline;
pub mod stopped;
pub mod succession;
mod tasks;
pub mod validators;
mod waiting;

pub use api_certificate::follow_certificate;
pub use conduct::{Honest, NodeConduct};
pub use process::{ReadyCallback, serve};
pub use running::Node;
pub use servers::peer_methods;
pub use start::start;
pub use waiting::answer_probes;
