//! A client for the nodes of a cluster. It asks them in turn, signs statements, and follows events.
//!
//! It knows neither a command line nor a console. Callers decide what a [`ClientError`] means for their users. Install a
//! rustls crypto provider before you create a [`Client`].
//!
//! The types in its signatures come from [`answers`], [`ledger`] and [`crypto`]. `examples/rust/decide.rs` is a complete
//! program.
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod advice;
mod agents;
mod analysis;
mod answer;
pub mod answering;
mod approval_rules;
mod approvals;
mod audit;
mod ballot;
mod certificate;
mod certified;
mod cluster;
mod command_keys;
mod commands;
mod committee;
pub mod committee_keys;
pub mod consent;
pub mod definitions;
pub mod download;
mod drafts;
pub mod encryption;
mod erasures;
mod error;
mod export;
pub mod follow;
mod governance;
pub mod home;
mod invitations;
mod meetings;
mod node;
mod nodes;
mod numbering;
pub mod outbound;
mod pause;
mod proposals;
pub mod proposing;
pub mod readings;
mod registering;
mod reporter;
mod results;
mod search;
mod secret;
pub mod shared;
mod signers;
mod spaces;
mod statements;
mod statuses;
mod submit;
pub mod temporary;
mod tiers;
mod tokens;
pub mod trusted;
mod votes;

pub use aegis_answers as answers;
pub use aegis_crypto as crypto;
pub use aegis_fetch as others;
pub use aegis_ledger as ledger;
pub use answer::Answer;
pub use ballot::CheckedBallotForm;
pub use certificate::{await_decision, certificate};
pub use command_keys::{CommandKey, CommandKeys};
pub use commands::{ActReceipt, CommandSigner, SigningRules};
pub use drafts::DraftClient;
pub use error::{ClientError, CommandKeyError, ProposingError, TrustError};
pub use nodes::{AnswerStream, Client, NodeAnswer};
pub use pause::{pause_for, until_answered};
pub use registering::Registrar;
pub use reporter::{ReportProgress, Reporter};
pub use secret::EncryptionError;
pub use signers::SignerDocument;
pub use statements::{NewAgent, Signer, VoterInput};
pub use submit::{ApprovalRequest, DOCUMENT_DEPTH_MAX};
