//! Verifies decisions offline: verdicts, certificates, decision files, bundles and checkpoints.
//!
//! A certificate proves that a quorum of the committee counted the ballots and got this result. A decision file adds
//! the texts whose digests are certified, which makes it readable. A bundle also contains the ballots, so they can be
//! counted again. All that has to be trusted is the genesis document.
//!
//! | to verify | use |
//! | --- | --- |
//! | that a group has said yes, for good | [`ProvenVerdict`], with an [`Expectation`] |
//! | a certificate or a decision file | [`CertificateFile`], with the committees in [`Epochs`] |
//! | a bundle | [`BundleFile`], which becomes a [`ProvenBundle`] |
//! | the minutes of a meeting | [`ProvenMinutes`] |
//! | a checkpoint | [`verify_checkpoint`] |
//! | a decision, without trusting Ed25519 | [`ProvenBundle::check_anchor`] |
//! | the decisions of bodies behind their ballots | [`check_bodies`] |
//! | the audit log | [`AuditVerifier`] |
//! | a fork | [`ForkProof`], which [`SignedHistory`] makes |
//!
//! Each check is passed to a [`CheckReporter`] as soon as it is made, since a bundle can have a million ballots.
//! `Vec<Check>` is a report too. This crate opens no files and prints nothing. Its sentences can contain text from the
//! verified files: remove control characters before you print them on a terminal.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod audit_log;
mod bundle;
mod certificate;
mod checkpoint;
mod checks;
mod committee_chain;
mod cosigned;
mod decision_file;
mod epochs;
mod expectation;
mod fault;
mod feed;
mod findings;
mod fork;
mod fork_file;
mod in_order;
mod issued;
mod many_bundles;
mod meeting;
mod memory;
mod minutes;
mod minutes_fault;
mod parameter;
mod recount;
#[cfg(test)]
mod tests;
mod tlog_proof;
mod verdict;

pub use audit_log::{AuditExportError, AuditVerifier, VerifiedAuditLog, audit_entry, read_audit_export};
pub use bundle::BundleError;
pub use certificate::{first_committee, next_committee};
pub use checkpoint::{CheckpointFault, SignedCheckpoint, verify_checkpoint};
pub use checks::{Check, CheckReporter, Checks, VerifyError};
pub use committee_chain::{CommitteeChain, newest_changes};
pub use cosigned::{CosignedCheckpoint, verify_cosigned};
pub use decision_file::{CertificateFile, DecisionFile, FormError};
pub use epochs::{Decision, EpochCommittee, EpochError, Epochs};
pub use expectation::{Expectation, OtherDecision, group_of};
pub use fault::{AnchorFault, AuthorFault, BodyFault, CheckFault, RuleFault};
pub use feed::{InvalidCursor, LostVerdicts, PageFault, VerdictCursor};
pub use findings::FindingFault;
pub use fork::{ForkConflict, ForkFault, ForkProof, ForkSigners, ProvenFork, SignedHistory};
pub use fork_file::verify_fork;
pub use in_order::ReceiverStopped;
pub use issued::Pin;
pub use many_bundles::BundleVerifier;
pub use minutes::ProvenMinutes;
pub use minutes_fault::MinutesFault;
pub use recount::anchor::Anchor;
pub use recount::approvers::{ApproverAnswer, Approvers};
pub use recount::author::{requester_of, verify_author};
pub use recount::bodies::check_bodies;
pub use recount::last_ballot::{last_ballot, last_ballots};
pub use recount::rule::DemandedRule;
pub use recount::{BundleFile, ProvenBundle};
pub use tlog_proof::TlogProof;
pub use verdict::{ProvenVerdict, VerdictFault, VerdictTrust};
