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
//! | `submit` | the queue of submissions, batches, retries, and how fast a leader proposes |
//! | `reads` | rounds of read barriers |
//! | `leaderless` | whether there is a leader, and which voters answer if there is none |
//! | `failover` | the early election after the leader's process has died |
//! | `log_store`, `disk`, `record` | the log, and its bytes |
//! | `retention`, `purge` | when old entries leave the log |
//! | `set_back`, `backlog` | followers that have lost entries, and for how long this node has lacked some |
//! | `stall` | whether the disk has stopped finishing writes |
//! | `state`, `overlay`, `machine` | the thread that applies |
//! | `snapshot`, `snapshot_transfer`, `snapshot_failures`, `guard` | building, sending, receiving, checking, installing |
//! | `network`, `server`, `wire` | client, server and messages of the protocol |
//! | `screening`, `fork` | which leaders, histories and entries a follower refuses |
//! | `commits` | when followers learn that entries are committed |
//! | `change`, `joint`, `transfer`, `roster`, `members` | members and leadership |
//! | `chores`, `succession`, `reach` | when and how a leader stops leading |
//! | `clock_check`, `clock_watch` | whether this node's clock agrees with the others' |

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod addresses;
mod admission;
mod applier;
mod backlog;
mod change;
mod chores;
mod clock;
mod clock_check;
mod clock_watch;
mod commits;
mod disk;
mod failover;
mod fork;
mod guard;
mod joint;
mod leader_access;
mod leaderless;
mod log_store;
pub mod machine;
mod members;
mod network;
mod node;
mod observer;
mod overlay;
mod purge;
mod reach;
mod reads;
mod record;
mod restore;
mod retention;
mod retry;
mod roster;
mod rpc_error;
mod screening;
mod server;
mod set_back;
mod settings;
mod snapshot;
mod snapshot_failures;
mod snapshot_progress;
mod snapshot_transfer;
mod stall;
mod state;
mod status;
mod submit;
mod succession;
mod transfer;
mod transfer_error;
mod types;
mod wire;

#[cfg(test)]
mod suite;

pub use addresses::MemberAddresses;
pub use admission::{Admission, Decline};
pub use change::MembershipError;
pub use clock::{Clock, SystemClock};
pub use clock_check::ClockError;
pub use guard::{Installation, NoGuard, ReceivedSnapshot, SnapshotGuard};
pub use leaderless::ConfirmedCommit;
pub use machine::{
    AppliedCommand, Committed, CommittedEntry, Machine, MachineAnswer, MachineError, Position,
};
pub use members::{RaftMember, RaftMemberRole, RaftMemberState};
pub use node::{BootstrapError, RaftNode, RaftParts, RecoverError, StartError};
pub use observer::{NoObserver, Observer};
pub use overlay::{Overlay, PendingChanges};
pub use purge::LogInUse;
pub use reads::BarrierError;
pub use restore::{IncarnationStart, IncarnationStartError, incarnation_start, members_at};
pub use retention::{LogRetention, NoRetention};
pub use roster::{Roster, RosterError};
pub use settings::{RaftSettings, SettingsError};
pub use snapshot_failures::{SnapshotRefusal, SnapshotRefusalCause, UnwrittenSnapshot};
pub use snapshot_progress::{SnapshotStalled, while_snapshot_grows};
pub use status::{Leaderless, RaftRole, RaftStatus, StatusWatch};
pub use submit::RaftSubmitError;
pub use transfer::StopResult;
pub use transfer_error::TransferError;
pub use wire::{COMMAND_BYTES_MAX, methods};
