//! The faults of a meeting's log and minutes.

use aegis_crypto::json::JsonError;
use aegis_ledger::meetings::LogFault;
use aegis_ledger::{ProposalNo, Refusal, UnprovenKey};

/// The reason why the log of a meeting, or its minutes, are not valid.
#[derive(Debug, thiserror::Error)]
pub enum MinutesFault {
    #[error("it is not a file with minutes")]
    File(#[source] serde_json::Error),
    #[error("the minutes have version {0}; this needs a newer aegis")]
    Version(u32),
    #[error("a text of the meeting cannot be read")]
    Json(#[from] JsonError),
    #[error("a text of the meeting is not written in the form in which it was issued")]
    Spelling,
    #[error("the rules of the meeting are impossible")]
    Rules(#[source] Refusal),
    #[error(transparent)]
    Log(#[from] LogFault),
    #[error(transparent)]
    Key(#[from] UnprovenKey),
    #[error("the bundle has the log of a meeting, but its closing needs none")]
    NeedlessLog,
    #[error("nobody has written the minutes")]
    NoDraft,
    #[error("the minutes need the signatures of two officers, and have {0}")]
    Unsigned(usize),
    #[error("the minutes leave out the vote on {0}")]
    LeftOut(ProposalNo),
    #[error("the file lacks the bundle of {0}")]
    NoBundle(ProposalNo),
    #[error("the bundle of {0} does not belong to these minutes")]
    OtherBundle(ProposalNo),
    #[error("the lot after {0} does not fill its open seats with tied options")]
    Lot(ProposalNo),
    #[error("a name, a note or a reason is not the one that was signed")]
    Text,
}
