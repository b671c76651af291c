//! Runs a node's validator. It follows the local ledger, recounts every closing from its ballots,
//! exchanges messages with the other validators, and submits certificates to the replicated ledger.
//!
//! ```text
//!   ledger ─ change ─▶ ┌───────────────────────────┐ ── certificates ──▶ leader
//!   nodes ── messages ▶│ inbox ─▶ thread ─▶ outbox │ ── messages ──────▶ nodes
//!                      └─────────────┬─────────────┘
//!                          safety module ── records ──▶ store
//! ```
//!
//! One thread owns the PBFT protocol ([`aegis_pbft::Validator`]) and its whole state. Incoming messages wait in an
//! inbox. It limits the messages of each node, and the thread takes them from the nodes in turn. Outgoing messages wait
//! in a queue for each node. The safety module ([`aegis_pbft::Guard`]) writes every vote to disk before it signs it.
//!
//! Nodes also tell all validators about the ballots that they receive. If the ledger still lacks a ballot a moment later,
//! validators submit it again. If a closing at its deadline omits a ballot that came in time, they object to the
//! closing. If more than f validators object, the closing is contested (f is the number of dishonest seats that the
//! committee tolerates). They object in the same way to a vote that was cut short by their own clocks.
//!
//! A validator accepts only what its own node has applied and what it has recounted from the ballots. It rejects any
//! other result that the primary proposes, and logs the field that differs. It does not run while its node cannot trust
//! its tables ([`SigningGate`]).

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod backdating;
mod ballots;
mod counts;
mod delays;
mod disk;
mod distrust;
mod error;
mod follow;
mod gate;
mod inbox;
mod leader;
mod memory;
mod network;
mod notice;
mod objections;
mod observer;
mod outbox;
mod presence;
mod published;
mod record;
mod seat;
mod secret;
mod service;
mod status;
mod sums;
mod unrecorded;
mod validator;
mod verdicts;

pub use aegis_pbft::PbftSettings;
pub use backdating::CommitReport;
pub use ballots::fetch::{FETCH, Fetcher};
pub use ballots::forwarder::{BallotForwarder, BallotForwarderConfig, ForwardedEntry};
pub use ballots::kept::KeptEntries;
pub use delays::SeatDelays;
pub use disk::{Arrangement, KeyPrefix};
pub use distrust::{DistrustError, DistrustedNodes, Leader, LeaderFault};
pub use gate::SigningGate;
pub use inbox::{AcceptedBallot, BallotOutcomes, Inbox};
pub use leader::leader_monitor::LeaderReport;
pub use memory::SignatureMemory;
pub use network::{InProcess, MESSAGES, NOTICES, Network};
pub use observer::{Dropped, ValidatorObserver};
pub use presence::{PresenceChallenge, SeatPresence};
pub use record::{RecordError, Recorder};
pub use seat::{CommitteeSeat, SeatConfig, SeatHandle, ValidatorStartError};
pub use status::ValidatorStatus;

pub use error::{DiskError, ValidatorError};
