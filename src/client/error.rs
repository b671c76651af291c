//! Errors of requests to the cluster.

use std::error::Error;
use std::path::PathBuf;
use std::{fmt, io};

use aegis_answers::cluster::LevelUnknown;
use aegis_answers::{ItemRefused, ProblemDocument};
use aegis_crypto::JsonError;
use aegis_crypto::key::GenerateKeyError;
use aegis_files::secret::SecretError;
use aegis_ledger::{AgentId, Category, GenesisError, IdError};
use aegis_verify::{EpochError, VerifyError};
use rustls::CertificateError;

use crate::secret::EncryptionError;

type AnyError = Box<dyn Error + Send + Sync>;

/// A request to the cluster failed.
#[derive(Debug, thiserror::Error)]
pub enum ClientError {
    #[error("{text:?} is not a valid endpoint: {reason}; write it like http://127.0.0.1:8003")]
    Endpoint { text: String, reason: String },
    #[error("the token contains characters that are not allowed in an HTTP header")]
    Token,
    #[error("cannot set up the HTTP client")]
    Setup(#[source] reqwest::Error),
    #[error("no node can be reached: {}{}", FailedEndpoints(tried), cause.addition())]
    Unreachable { tried: Vec<(String, String)>, cause: UnreachableCause },
    #[error(
        "too few nodes have confirmed the request to rule out that one lies; the others cannot be reached: {}",
        FailedEndpoints(tried)
    )]
    TooFew { tried: Vec<(String, String)> },
    #[error("no node could serve the request; the last answer, from {endpoint}, was: {problem}")]
    Unserved { endpoint: String, problem: Box<ProblemDocument> },
    #[error("{endpoint} did not answer ({reason}), so the request may or may not have taken effect")]
    Unknown { endpoint: String, reason: String },
    #[error(
        "the endpoints belong to clusters that a restore has separated, so none of them was used: {}",
        FailedEndpoints(endpoints)
    )]
    RivalIncarnations { endpoints: Vec<(String, String)> },
    #[error("a client that reads any node's own data cannot make changes")]
    OnlyReads,
    #[error("{0}")]
    Refused(Box<ProblemDocument>),
    #[error("{endpoint} sent an unexpected answer: {reason}")]
    Answer { endpoint: String, reason: String },
    #[error("the node's genesis document")]
    Genesis(#[source] GenesisError),
    /// No function returns this error.
    #[error("{0}")]
    NoBallotForm(Box<ProblemDocument>),
    /// The ballot form does not belong to the proposal. The node is faulty or dishonest.
    #[error("{endpoint}: {reason}; nothing was signed")]
    WrongBallotForm { endpoint: String, reason: String },
    #[error("the document")]
    Document(#[source] JsonError),
    #[error("the document is not a JSON object")]
    NotAnObject,
    #[error("an approver is named twice")]
    RepeatedApprover,
    #[error("{need} approvals are required, but only {named} approvers are named")]
    TooFewApprovers { need: u32, named: usize },
    #[error(transparent)]
    Encryption(#[from] EncryptionError),
    #[error("this vote is secret, so a ballot has neither a reason nor a confidence; leave both out")]
    RevealingBallot,
    /// The committee that has made the key of a secret vote cannot be found, so no ballot was signed.
    #[error(transparent)]
    UncheckedKey(Box<Self>),
    #[error("the node describes another request than the one that it asks you to sign; nothing was signed")]
    OtherApproval,
    #[error("the agent needs an id")]
    NoAgentId,
    #[error("the id with its space")]
    IdInSpace(#[source] IdError),
    #[error("the operating system returned no random numbers")]
    NewKey(#[source] GenerateKeyError),
    #[error("there are no voters")]
    NoVoters,
    /// A shared object does not exist, and cannot be created without a type.
    #[error(transparent)]
    Untyped(Box<Self>),
    /// The value does not fit the type of the shared object.
    #[error("{0}")]
    NotAddable(&'static str),
    #[error("this command cannot write to `-`; name a file")]
    DownloadToOutput,
    #[error("{endpoint} sent {received} of {len} bytes; nothing was saved")]
    Incomplete { endpoint: String, received: u64, len: u64 },
    #[error(transparent)]
    Proposing(#[from] ProposingError),
    #[error(transparent)]
    CommandKey(#[from] CommandKeyError),
    #[error(transparent)]
    Trust(#[from] TrustError),
    #[error(transparent)]
    Secret(#[from] SecretError),
    #[error(transparent)]
    ItemRefused(#[from] ItemRefused),
    #[error(transparent)]
    LevelUnknown(#[from] LevelUnknown),
    /// A [`Reporter`](crate::Reporter) has failed.
    #[error(transparent)]
    Unreported(io::Error),
    /// Reading, writing or converting something has failed.
    #[error("{what}")]
    Unusable { what: String, source: AnyError },
    /// Like [`Self::Unusable`], if the cause says enough.
    #[error(transparent)]
    Invalid(AnyError),
}

/// The reason why no node has answered. If the nodes fail for different reasons, the error has the greatest variant.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum UnreachableCause {
    #[default]
    Network,
    UntrustedCertificate,
    /// The node's certificate has expired, or is not valid yet.
    CertificateTime,
    /// The node's certificate is for another name or address.
    CertificateName,
    /// A node may have received a write, which may take effect.
    LostAnswer,
}

impl UnreachableCause {
    pub(crate) fn of(error: &reqwest::Error) -> Self {
        // An `io::Error` does not return the error that it wraps as its source.
        let first: &(dyn Error + 'static) = error;
        let mut causes = std::iter::successors(Some(first), |it| match (*it).downcast_ref::<io::Error>() {
            Some(wrapper) => wrapper.get_ref().map(|inner| inner as &(dyn Error + 'static)),
            None => (*it).source(),
        });
        let Some(rustls::Error::InvalidCertificate(fault)) = causes.find_map(|it| it.downcast_ref()) else {
            return Self::Network;
        };
        match fault {
            CertificateError::NotValidForName | CertificateError::NotValidForNameContext { .. } => {
                Self::CertificateName
            }
            CertificateError::Expired
            | CertificateError::ExpiredContext { .. }
            | CertificateError::NotValidYet
            | CertificateError::NotValidYetContext { .. } => Self::CertificateTime,
            _ => Self::UntrustedCertificate,
        }
    }

    fn addition(self) -> &'static str {
        if self == Self::LostAnswer { "; a node may have received the request" } else { "" }
    }
}

/// The document of a proposal cannot be made.
#[derive(Debug, thiserror::Error)]
pub enum ProposingError {
    #[error("the document")]
    Json { text: String, source: JsonError },
    #[error(
        "the document has {found} bytes, but at most {allowed} are allowed; publish long texts elsewhere, and put their \
         SHA-256 into `content`"
    )]
    TooLong { found: usize, allowed: usize },
    /// No function returns this error.
    #[error("the cluster is at level {level}, but the proposal needs level {needed}")]
    LevelTooLow { level: u32, needed: u32, settings: Vec<String> },
    #[error("the node names no policy for the category {}", .0.as_str())]
    NoPolicy(Category),
    /// The text says why a draft cannot be submitted.
    #[error("{0}")]
    Draft(String),
}

/// The given keys do not fit a command.
#[derive(Debug, thiserror::Error)]
pub enum CommandKeyError {
    #[error("the cluster has no committee, so {command} needs a token, not a signature of {agent}")]
    NeedsToken { command: String, agent: AgentId },
    #[error("{command} must be signed by {signers}")]
    Missing { command: String, signers: String },
}

/// The documents that a user trusts do not prove something.
#[derive(Debug, thiserror::Error)]
pub enum TrustError {
    #[error("{}", path.display())]
    Founding { path: PathBuf, source: AnyError },
    #[error("the key belongs to a committee that administrators have replaced")]
    ReplacedCommittee,
    /// A node's answer contradicts a certificate, a signed text, or the answer of another node.
    #[error("{0}")]
    Forged(String),
    #[error(transparent)]
    UnknownCommittee(EpochError),
    #[error("{}", bundle.display())]
    Bundle { bundle: PathBuf, genesis: PathBuf, source: Box<VerifyError> },
}

impl ClientError {
    /// Whether the trusted documents do not lead to the committee that has signed something.
    #[must_use]
    pub const fn is_unknown_committee(&self) -> bool {
        matches!(self, Self::Trust(TrustError::UnknownCommittee(_)))
    }

    /// Puts `what` before the message of an error. For use with `map_err`.
    pub fn context<E: Into<AnyError>>(what: impl fmt::Display) -> impl FnOnce(E) -> Self {
        move |error| Self::Unusable { what: what.to_string(), source: error.into() }
    }

    pub fn invalid(error: impl Into<AnyError>) -> Self {
        Self::Invalid(error.into())
    }

    /// The error code, if a node refused the request.
    pub fn refusal(&self) -> Option<&str> {
        match self {
            Self::Refused(problem) => Some(&problem.code),
            _ => None,
        }
    }

    /// Whether no node could be reached, or none could serve the request. It may succeed later.
    pub fn is_unanswered(&self) -> bool {
        matches!(self, Self::Unreachable { .. } | Self::Unserved { .. })
    }

    /// Whether the write that has failed with this error has taken effect, or may still do so.
    pub fn may_take_effect(&self) -> bool {
        match self {
            Self::Unreachable { cause, .. } => *cause == UnreachableCause::LostAnswer,
            Self::Unserved { problem, .. } | Self::Refused(problem) => problem.may_take_effect == Some(true),
            Self::Unknown { .. } | Self::TooFew { .. } | Self::Answer { .. } => true,
            _ => false,
        }
    }

    /// The last answer to a write speaks only of the last attempt. `is_in_doubt` says whether any may take effect.
    pub(crate) fn of_write(mut self, is_in_doubt: bool) -> Self {
        let is_untold = is_in_doubt && !self.may_take_effect();
        match &mut self {
            Self::Unreachable { cause, .. } if is_untold => *cause = UnreachableCause::LostAnswer,
            Self::Unserved { problem, .. } | Self::Refused(problem) if is_untold => {
                if !problem.leaves_write_open() {
                    problem.detail =
                        format!("an earlier attempt may still take effect. The last one: {}", problem.detail);
                }
                problem.may_take_effect = Some(true);
            }
            _ => {}
        }
        self
    }
}

struct FailedEndpoints<'t>(&'t [(String, String)]);

impl fmt::Display for FailedEndpoints<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        for (position, (endpoint, reason)) in self.0.iter().enumerate() {
            let separator = if position == 0 { "" } else { ", " };
            write!(f, "{separator}{endpoint} ({reason})")?;
        }
        Ok(())
    }
}
