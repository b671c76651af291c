//! The errors of this crate.

use std::path::PathBuf;
use std::{fmt, io};

use aegis_answers::approvals::ApprovalDetails;
use aegis_answers::plain;
use aegis_client::ClientError;
use aegis_crypto::Digest;
use aegis_explain::approval::{describe_ending, standing};
use aegis_explain::time::local;
use aegis_ledger::{AgentId, Name, Outcome, ProposalNo};
use jiff::Timestamp;

/// A command cannot be prepared or run.
#[derive(Debug, thiserror::Error)]
pub enum ActionError {
    /// The command cannot run as it was written.
    #[error("{reason}{}", advice.as_ref().map_or_else(String::new, |advice| format!("\n{advice}")))]
    Unfit { reason: String, advice: Option<String> },
    /// Something differs from what approvers saw.
    #[error("{0}")]
    Changed(String),
    #[error("{what}")]
    Io { what: String, source: io::Error },
}

impl ActionError {
    pub(crate) fn unfit(reason: impl fmt::Display) -> Self {
        Self::unfit_with(reason, None::<&str>)
    }

    pub(crate) fn unfit_with(reason: impl fmt::Display, advice: Option<impl Into<String>>) -> Self {
        Self::Unfit { reason: reason.to_string(), advice: advice.map(Into::into) }
    }

    pub(crate) fn context(what: impl fmt::Display) -> impl FnOnce(io::Error) -> Self {
        move |source| Self::Io { what: what.to_string(), source }
    }
}

/// An approval cannot be asked for, was not given, or cannot be used.
#[derive(Debug, thiserror::Error)]
pub enum GateError {
    #[error(transparent)]
    Client(#[from] ClientError),
    #[error("--group {0}: no agent is in this group")]
    EmptyGroup(Name),
    #[error("the node's answer is not a request under the rule {0}")]
    OtherRule(Name),
    #[error("{agent} may not override the rule {rule}")]
    MayNotOverride { agent: AgentId, rule: Name },

    #[error("--genesis is missing: the cluster's genesis document, which is needed to verify the approval")]
    NoGenesis,
    #[error("this cluster has no committee, so nothing would prove that an approval is genuine")]
    NoCommittee,
    #[error(
        "name {0} different nodes with --endpoint, since a dishonest one could let this run twice; or add --accept-fewer-nodes"
    )]
    TooFewNodes(usize),
    #[error("{} belongs to the cluster {expected}, but --endpoint leads to the cluster {found}", genesis.display())]
    OtherCluster { genesis: PathBuf, expected: Digest, found: Digest },
    #[error("the receipt is for another request")]
    OtherReceipt,
    #[error("by its receipt, the request was {}", .0.as_str())]
    Contradicted(Outcome),

    #[error("{}", standing(.0))]
    Undecided(Box<ApprovalDetails>),
    #[error("{}", describe_ending(.0))]
    NotGiven(Box<ApprovalDetails>),
    #[error("these nodes have another request as {0}")]
    OtherRequest(ProposalNo),
    #[error("the time to answer {0} is over, but there is no result")]
    NoResult(ProposalNo),
    #[error("{0} has already been used")]
    Used(ProposalNo),
    #[error("the command could start only until {}, and this machine's clock is past that", local(*.0))]
    Late(Timestamp),

    #[error("{} is empty: the `aegis gate --detach` that created it did not finish", .0.display())]
    EmptyTicket(PathBuf),
    #[error("the ticket is damaged: its number does not belong to its request")]
    DamagedTicket,
    #[error("the ticket belongs to another cluster, {0}")]
    ForeignTicket(Digest),
    #[error("{} has asked for {id}, but you are {now}", plain(asked))]
    OtherRequester { id: ProposalNo, asked: String, now: String },
}
