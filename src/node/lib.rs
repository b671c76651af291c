//! A node. [`start()`] puts it together from its parts, [`Node`] stops them, and [`serve`] does both for `aegis serve`.
//!
//! | module | job |
//! | --- | --- |
//! | [`folder`] | the files of a cluster and its nodes, as `aegis init` writes them |
//! | [`offline`] | restores and checks, which need no running node |
//! | [`cluster`] | manages the members, the leader and the level |
//! | [`observe`] | metrics, logs and traces |
//!
//! The other modules are the parts of a running node. This crate prints nothing.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod admission;
mod alarms;
mod api_certificate;
mod backend;
mod changed_files;
mod cleaning;
mod cleaning_failure;
pub mod cluster;
mod comparison;
mod conduct;
mod connections;
mod data_folder;
mod delays;
mod drafts;
mod file_budget;
pub mod folder;
mod founders;
mod key_choice;
mod leaderless;
mod lost_files;
mod machine;
pub mod observe;
pub mod offline;
mod outside;
mod own_records;
mod ownership;
mod preparer;
mod process;
mod received;
mod recorder;
mod renewal;
mod replica;
mod running;
mod seat;
mod seat_keys;
mod servers;
mod setup;
mod start;
mod stop_deadline;
mod succession;
mod tasks;
#[cfg(test)]
mod tests;
mod validator_links;
mod waiting;

pub use api_certificate::follow_certificate;
pub use conduct::NodeConduct;
pub use process::{ReadyCallback, serve};
pub use running::Node;
pub use servers::peer_methods;
pub use start::start;
pub use waiting::answer_probes;
