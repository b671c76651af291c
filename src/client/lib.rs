//! A client for the nodes of a cluster. It asks them in turn, signs statements, and follows events.
//!
//! It knows neither a command line nor a console. Callers decide what a [`ClientError`] means for their users. Install a
//! rustls crypto provider before you create a [`Client`].
//!
//! The types in its signatures come from [`answers`], [`ledger`] and [`crypto`]. `examples/rust/decide.rs` is a complete
//! program.
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod answer;
pub mod answering;
mod ballot;
mod certificate;
mod certified;
pub mod committee_keys;
pub mod consent;
mod decided;
pub mod definitions;
pub mod download;
pub mod encryption;
mod error;
mod export;
pub mod follow;
pub mod home;
mod nodes;
pub mod outbound;
mod parameter_proposal;
mod pause;
pub mod proposing;
pub mod read_ahead;
mod reader;
pub mod readings;
mod reporter;
mod resources;
mod secret;
pub mod shared;
mod signing;
mod statuses;
pub mod temporary;
pub mod trusted;

pub use aegis_answers as answers;
pub use aegis_crypto as crypto;
pub use aegis_fetch as others;
pub use aegis_ledger as ledger;
pub use aegis_verify::{
    Expectation, LostVerdicts, OtherDecision, ProvenVerdict, VerdictCursor, VerdictFault, VerdictTrust,
};
pub use answer::Answer;
pub use ballot::CheckedBallotForm;
pub use certificate::{await_decision, certificate, verdict};
pub use decided::{DecidedError, DecidedParameter, ParameterWatch, TrustedSpace, VerdictFeed};
pub use error::{ClientError, CommandKeyError, ProposingError, TrustError, UnreachableCause};
pub use nodes::{AnswerStream, Client, NodeAnswer};
pub use parameter_proposal::{ChangeCondition, ParameterProposal};
pub use pause::{pause_for, until_answered};
pub use reporter::{ReportProgress, Reporter};
pub use resources::drafts::DraftClient;
pub use resources::signers::SignerDocument;
pub use secret::EncryptionError;
pub use signing::command_keys::{CommandKey, CommandKeys};
pub use signing::commands::{ActReceipt, CommandSigner, SigningRules};
pub use signing::registering::Registrar;
pub use signing::statements::{NewAgent, RegistrationRequest, Signer, VoterInput};
pub use signing::submit::{ApprovalRequest, DOCUMENT_DEPTH_MAX};
