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
mod approval_rules;
mod approvals;
mod audit;
mod ballot;
mod certificate;
mod cluster;
mod commands;
mod committee;
mod drafts;
mod erasures;
mod error;
mod export;
pub mod follow;
mod governance;
mod invitations;
mod node;
mod nodes;
mod numbering;
pub mod others;
pub mod outbound;
mod pause;
mod proposals;
mod results;
mod search;
mod secret;
mod signers;
mod spaces;
mod statements;
mod submit;
mod tiers;
mod tokens;
mod votes;

pub use aegis_answers as answers;
pub use aegis_crypto as crypto;
pub use aegis_ledger as ledger;
pub use answer::Answer;
pub use ballot::CheckedBallotForm;
pub use certificate::certificate;
pub use commands::{ActReceipt, CommandSigner, SigningRules};
pub use drafts::DraftClient;
pub use error::ClientError;
pub use export::AgentExport;
pub use nodes::{AnswerStream, Client, NodeAnswer};
pub use pause::{pause_for, until_answered};
pub use secret::EncryptionError;
pub use signers::SignerDocument;
pub use statements::{NewAgent, Signer, VoterInput};
pub use submit::{ApprovalRequest, DOCUMENT_DEPTH_MAX};
