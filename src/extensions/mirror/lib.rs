//! A mirror: a read-only copy of a cluster's public decisions that anybody can run. It recounts every decision, serves it
//! while the cluster is down, and gossips with other mirrors to find forks. `docs/mirrors.md` is the manual.
//!
//! | module | job |
//! | --- | --- |
//! | `store` | the files |
//! | `sync` | the only writer: follows the source, verifies, recounts and erases |
//! | `gossip` | compares checkpoints with other mirrors, and keeps the proofs of forks |
//! | `server` | pages, certificates, bundles and tiles |
//! | `serve` | the listener for them |
//! | `running` | puts them together as a [`Mirror`] |
//!
//! A mirror never has a token, so it can hold only what anybody may read. This crate prints nothing.
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod gossip;
mod handle;
mod metrics;
mod paths;
mod problem;
mod running;
mod serve;
mod server;
mod settings;
mod state;
mod status;
mod store;
mod sync;
#[cfg(test)]
mod tests;
mod tiles;

pub use gossip::{GossipError, GossipSettings, MirrorUrl, MirrorUrlError};
pub use handle::MirrorHandle;
pub use metrics::metric_names;
pub use running::{Mirror, MirrorError};
pub use serve::serve;
pub use settings::MirrorSettings;
pub use state::{BundleDownloads, LostClosing, LostClosings, SyncProgress};
pub use status::{MirrorAlarm, MirrorAlarmKind, MirrorFork, MirrorNeighbour, MirrorStatus, STATUS};
pub use store::disk::MirrorFileError;
pub use store::folder::{ForgetOutcome, MirrorFolderError, forget};
pub use store::records::ClosingCounts;
pub use sync::error::SyncError;
