//! Replicates one log with Raft, and applies it to a deterministic state machine.
//!
//! This crate connects openraft with a [`Store`](aegis_storage::Store), which makes the log
//! durable, with [`Peers`](aegis_peers::Peers), which carry messages, and with a [`Machine`], which
//! defines what commands do. No openraft type is visible outside.
//!
//! # Guarantees
//!
//! - An answer to [`RaftNode::submit`] means that the command is on the disks of a majority and was
//!   applied on this node or on the leader. [`RaftSubmitError`] says what a missing answer means.
//! - Any node accepts submissions and linearizable reads; followers forward them to the leader.
//!   While there is no leader, they are held and retried until a deadline. A transfer of leadership
//!   or a graceful stop fails no request.
//! - Commands are applied **at least once**: the machine must recognise a command that it has
//!   applied before ([`machine`]).
//! - After [`RaftNode::read_barrier`], this node shows everything that was committed anywhere when
//!   the call began. Leases are never used.
//! - A node never gives up an entry that it has committed, whatever a leader sends.
//!
//! # Modules
//!
//! | module | owns |
//! | --- | --- |
//! | `node` | starting and stopping, changes of the members, transfers of leadership, early purges |
//! | `submit` | the queue of submissions, batches, retries, and how fast a leader proposes |
//! | `reads` | rounds of read barriers |
//! | `leadership` | whether there is a leader, the early election after its process has died, when and how it stops leading |
//! | `log`, `record` | the log and its bytes, a stalled disk, followers that lack entries, and when they learn of commits |
//! | `replay`, `restore` | the log outside of Raft, and the start of a new incarnation |
//! | `retention` | when old entries leave the log |
//! | `apply`, `machine` | the thread that applies |
//! | `snapshot` | building, checking and installing snapshots |
//! | `protocol` | the client, the transfer of snapshots, and which leaders, histories and entries a follower refuses |
//! | `server`, `wire` | the server and the messages of the protocol |
//! | `clock` | whether this node's clock agrees with the others' |

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod addresses;
mod admission;
mod apply;
mod clock;
mod election_pause;
mod leader_access;
mod leadership;
mod log;
pub mod machine;
mod members;
mod node;
mod observer;
mod protocol;
mod reads;
mod record;
mod replay;
mod restore;
mod retention;
mod retry;
mod server;
mod settings;
mod snapshot;
mod status;
mod submit;
mod types;
mod wire;

#[cfg(test)]
mod suite;

pub use addresses::MemberAddresses;
pub use admission::{Admission, Decline};
pub use apply::overlay::{Overlay, PendingChanges};
pub use apply::roster::{Roster, RosterError};
pub use clock::check::ClockError;
pub use clock::{Clock, SystemClock};
pub use leadership::leaderless::ConfirmedCommit;
pub use leadership::transfer_error::TransferError;
pub use machine::{AppliedCommand, Committed, CommittedEntry, Machine, MachineAnswer, MachineError, Position};
pub use members::{RaftMember, RaftMemberRole, RaftMemberState};
pub use node::change::MembershipError;
pub use node::purge::LogInUse;
pub use node::transfer::StopResult;
pub use node::{BootstrapError, RaftNode, RaftParts, RecoverError, StartError};
pub use observer::{NoObserver, Observer};
pub use protocol::milestones::{LostWrites, OwnPast};
pub use reads::BarrierError;
pub use replay::{LogCursor, NextEntry};
pub use restore::{IncarnationStart, IncarnationStartError, incarnation_start, members_at, restores_before};
pub use retention::{LogRetention, NoRetention};
pub use settings::{RaftSettings, SettingsError};
pub use snapshot::failures::{SnapshotRefusal, SnapshotRefusalCause, UnwrittenSnapshot};
pub use snapshot::guard::{Installation, NoGuard, ReceivedSnapshot, SnapshotGuard};
pub use snapshot::progress::{SnapshotStalled, while_snapshot_grows};
pub use status::{Leaderless, RaftRole, RaftStatus, StatusWatch};
pub use submit::RaftSubmitError;
#[cfg(fuzzing)]
pub use wire::decode_any;
pub use wire::{COMMAND_BYTES_MAX, METHODS, methods};
