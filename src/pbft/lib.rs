//! Byzantine fault-tolerant agreement among validators: the PBFT protocol of Castro and Liskov
//! ("Practical Byzantine Fault Tolerance", OSDI '99; TOCS '02) with signed messages. It tolerates f
//! faulty validators, which may lie.
//!
//! The validators agree on one [`Value`] for each [`Sequence`] number. The value is a statement
//! about a closing, which is the end of a vote in the ledger; the ordinal of the closing is the
//! sequence number. The result is a [certificate](aegis_crypto::certificate) with a quorum of
//! signatures.
//!
//! ```text
//!  ledger ── Request ──▶ ┌───────────┐ ── Sign(Draft) ──▶ ┌─────────┐ ── write ──▶ disk
//!  network ─ Received ─▶ │  Replica  │                    │  Guard  │
//!  clock ─── Wake ─────▶ │  (pure)   │ ◀────── Own ────── │ (rules, │
//!                        └───────────┘                    │   key)  │ ── Send ───▶ network
//!                              └──── Decided, Stable ──▶  └─────────┘
//! ```
//!
//! [`Replica`] decides what to send. [`Guard`] checks each draft against everything that this seat
//! has signed before, writes it to disk and only then signs it. [`Validator`] combines both.
//! [`MessageVerifier`] checks incoming messages, since a validator accepts only a [`VerifiedFrame`].
//! [`Confirmations`] decides whether a node can trust the tables in a snapshot.
//!
//! # Terms
//! In this crate, a *proposal* is the value that the primary proposes for a closing in its pre-prepare. It is not a
//! proposal on which people vote. A *vote* is a validator's pre-prepare, prepare or commit, and a *certificate* is the
//! committee's certificate of a decision.
//!
//! # Differences from the paper
//! - **Quorums** have ceil((n + f + 1) / 2) seats, which equals 2f + 1 only if n = 3f + 1. The
//!   signers of a prepared proof are a quorum that includes the primary.
//! - **Requests** come from each validator's own ledger, not from clients. A validator accepts a
//!   proposal at once if it equals what the local ledger says. Otherwise it asks its caller to
//!   [judge](ReplicaEffect::Judge) the proposal.
//! - **A commit signs the certificate's payload** and carries the statement, so it can be verified
//!   without the proposal. A quorum of commits of one view is a proof in itself, and a validator
//!   accepts it in any view.
//! - **There are no null requests**, since each sequence number belongs to a real closing. If
//!   nobody has prepared a sequence number, a new view leaves it open, and the new primary proposes
//!   a value for it.
//! - **Execution** means that the replicated ledger records the certificate ([`Input::Recorded`]).
//!   Sequence numbers can be decided in any order, but they are executed in ascending order.
//! - **A checkpoint signs the note** of the transparency log. There is also a checkpoint after a
//!   period without undecided closings.
//! - **Each closing has its own timeout**, so a primary cannot delay one closing by deciding
//!   others. A primary that delays many proposals in a row is replaced too. In a backlog, only the
//!   timeouts of the first eight closings run.
//! - **A validator joins a view change** to the highest view that f + 1 others have requested or
//!   passed, not to the lowest view that one of them requests.
//! - **Messages are repeated** at growing intervals while a validator waits for others. A validator
//!   that is ahead answers with what the other one lacks: the certificate, the stable checkpoint or
//!   the new view.
//!
//! # No side effects
//! This crate does not use networks, files, clocks, threads or randomness.

#![cfg_attr(
    not(test),
    deny(
        clippy::arithmetic_side_effects,
        clippy::float_arithmetic,
        clippy::indexing_slicing,
        clippy::string_slice,
        clippy::disallowed_types
    )
)]
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod assertion;
mod confirmation;
mod draft;
mod effect;
mod evidence;
mod guard;
mod ids;
mod message;
mod normal_case;
mod proof;
mod publication;
mod replica;
mod safety;
mod settings;
mod signature;
mod step;
#[cfg(test)]
mod testing;
mod validator;
mod value;
mod verify;

pub use assertion::Assertion;
pub use confirmation::{Confirmations, SnapshotVerdict, Testimony};
pub use draft::Draft;
pub use effect::{ProtocolStep, ReplicaEffect, To, ViewChangeReason};
pub use evidence::Evidence;
pub use guard::{Disk, Guard, GuardOpenError, GuardSignError, SignOutcome};
pub use ids::{MonotonicTime, Scope, Sequence, View};
pub use message::{Frame, MESSAGE_BYTES_MAX, Message, MessageDecodeError, NewView, ViewChange};
pub use normal_case::{Checkpoint, Commit, Head, PrePrepare, Prepare};
pub use proof::{PreparedProof, QuorumProofError, StableCheckpoint};
pub use replica::{EpochStart, Input, Output, Replica, ReplicaStatus, Request};
pub use safety::{Phase, PhaseVote, QuorumRecord, Safety, SafetyRestoreError, SafetyWrite, UnsafeDraft};
pub use settings::{EARLY_PER_SEAT_MAX, PbftSettings, SLOW_PROPOSALS_MAX, WINDOW};
pub use signature::Signature;
pub use step::GuardStep;
pub use validator::{Setup, Validator};
pub use value::{STATEMENT_BYTES_MAX, Value, ValueTooLong};
pub use verify::{Invalid, MessageVerifier, VerifiedFrame};
