//! Answers to log entries: receipts, and refusals with their reasons.

pub(crate) mod answer;
pub(crate) mod ballot_cause;
pub(crate) mod code;
pub(crate) mod counting;
pub(crate) mod deletion;
pub(crate) mod federation;
pub(crate) mod format;
pub(crate) mod invitation;
pub(crate) mod meeting;
pub(crate) mod moment;
pub(crate) mod reason;
pub(crate) mod refusal;
pub(crate) mod signer;
pub(crate) mod standing;
pub(crate) mod tier;
pub(crate) mod zone;
