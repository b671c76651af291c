//! The errors with which the ledger refuses a command.
//!
//! A refusal is a regular outcome: every replica reaches the same one, it is audited, and the client gets it with a
//! stable [code](Refused::code) and a text that says what to do.
//!
//! The answer to a request with an idempotency key is replicated state, and so is a refusal in it. It is encoded as
//! numbers, names and a typed reason; the text is generated when it is shown, so the wording may change. Clusters at
//! [level](crate::Level) 1 store the text itself, however. So no text here comes from a library, whose next version
//! might word it differently while a cluster is half upgraded, and nothing is formatted with `{:?}`.

use std::fmt;

use aegis_crypto::{JwsError, Kid};
use serde::{Deserialize, Serialize};

use crate::refusals::code::ProblemCode;
use crate::refusals::reason::OtherKey;
use crate::refusals::{MeetingFault, Reason, TierFault};
use crate::types::{AgentId, LedgerTime, Name, Ordinal, ProposalNo, RequiredTier, SeatName, Status, TokenNo, VoteId};

/// The reason why an agent may not vote on a proposal. New variants are appended, and none are reordered, since the
/// encoding is replicated.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Ineligibility {
    /// The agent was left out of the electorate when voting opened, for a reason that no longer holds. At level 1, this
    /// stands for every reason.
    NotInElectorate,
    /// The agent has been removed.
    Removed,
    /// The agent's last reported consciousness level is under the policy's awareness floor, or none was reported.
    BelowAwarenessFloor,
    /// A decision has suspended the agent.
    Suspended,
    /// The proposal names its electors, and the agent is not one of them.
    NotNamed,
    /// The proposal's filter for electors excludes the agent.
    FilteredOut,
    /// The agent is not attested, which is required in a cluster with a committee.
    NotAttested,
    /// The agent was registered after the electorate was frozen.
    RegisteredLater,
    /// The proposal reaches beyond one space, and the agent is not one of the cluster's deciders.
    NotDecider,
    /// Somebody else gave the agent its key less than seven days ago, and the proposal reaches beyond one space.
    KeyTooNew,
    /// The vote is secret, the agent has voted, and somebody else gave it its key during the vote.
    KeyCannotReplace,
    /// The request follows a rule for approvals, and the agent is no longer in one of the rule's groups.
    LeftGroup,
}

/// A proposal keeps the status `voting` until its round has a result.
const fn after_voting(status: Status) -> &'static str {
    if matches!(status, Status::Voting) { "no result yet" } else { status.as_str() }
}

impl Ineligibility {
    const fn as_str(self) -> &'static str {
        match self {
            Self::NotInElectorate => "it is not in the electorate frozen when voting opened",
            Self::Removed => "it was removed",
            Self::BelowAwarenessFloor => "its last reported consciousness level is under the policy's floor",
            Self::Suspended => "a decision has suspended it; another can release it",
            Self::NotNamed => "the proposal names its electors, and it is none of them",
            Self::FilteredOut => {
                "the proposal's `electorate` asks for others: for a group, a type of agent, or attested ones"
            }
            Self::NotAttested => {
                "the registrar has not attested it, and where there is a committee only attested \
                 agents vote; for later votes, give it another key with `aegis agent add-key --registrar-key`, and revoke \
                 this one with `aegis agent revoke-key`"
            }
            Self::NotDecider => "it changes what all spaces share, and the agent is not one of the cluster's deciders",
            Self::KeyTooNew => {
                "it changes what all spaces share, and somebody else gave the agent this key less than seven days ago"
            }
            Self::KeyCannotReplace => {
                "it has voted already, and in a secret vote a key that somebody else added during the vote replaces no ballot"
            }
            Self::LeftGroup => "it has left the groups that the request's rule asks",
            Self::RegisteredLater => "it was registered after voting had opened; it may vote on what opens from now on",
        }
    }
}

/// A refusal by the ledger, with a typed reason.
pub type Refusal = Refused<Reason>;

/// The error for a refused command, with reasons of type `T`. The ledger's reasons are typed; code that refuses a
/// command before it reaches the ledger gives them as text. New variants are appended, and none are reordered, since
/// refusals are sent between nodes and stored for idempotent requests.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, thiserror::Error)]
pub enum Refused<T> {
    #[error("there is no proposal {proposal}")]
    UnknownProposal {
        /// The id in the request.
        proposal: String,
    },
    #[error("there is no agent {agent}; register it first with POST /agents")]
    UnknownVoter {
        /// The id in the request.
        agent: String,
    },
    #[error("agent {agent} may not vote on {proposal}: {}", .reason.as_str())]
    NotEligible {
        /// The voter.
        agent: AgentId,
        proposal: ProposalNo,
        reason: Ineligibility,
    },
    /// The statement is not a valid JWS of its signer.
    #[error("the signature does not hold: {reason}")]
    BadSignature {
        /// What failed.
        reason: T,
    },
    /// The statement was signed for something else.
    #[error(
        "the signed `{field}` is {signed}, expected {expected}; what a ballot signs is at GET /proposals/{{id}}/ballot"
    )]
    StatementMismatch {
        /// The name of the claim.
        field: String,
        /// What was signed, or `absent`.
        signed: String,
        /// What would have been accepted.
        expected: String,
    },
    #[error("jti {jti} was used by this voter for {vote} with other content; sign with a fresh jti")]
    Replayed {
        /// The id of the statement.
        jti: String,
        /// The ballot that used it first.
        vote: VoteId,
    },
    #[error("the voter already has {vote} in this round{}", if *.conflicting { "; its choice differs, and both are kept as evidence" } else { "" })]
    AlreadyVoted {
        /// The ballot that counts.
        vote: VoteId,
        /// Whether the two choices differ.
        conflicting: bool,
    },
    #[error("{proposal} is in {}; voting has not been opened", .status.as_str())]
    NotOpen { proposal: ProposalNo, status: Status },
    #[error("voting on {proposal} is over ({})", after_voting(*.status))]
    VotingClosed { proposal: ProposalNo, status: Status },
    /// The statement's times do not fit ledger time.
    #[error(
        "the statement's `{field}` is {}; it must be {expected} (Unix seconds)", time_difference(*.signed, *.now_s)
    )]
    ExpiredStatement {
        /// `iat` or `exp`.
        field: String,
        /// What was signed.
        signed: i64,
        /// Ledger time in Unix seconds.
        now_s: u64,
        /// What would have been accepted.
        expected: T,
    },
    #[error("`{choice}` is not a choice here; use {expected}")]
    InvalidChoice {
        /// What was signed.
        choice: String,
        /// What would have been accepted.
        expected: T,
    },
    #[error("`{confidence}` is not a confidence: a decimal from 0 to 1 with at most 9 decimals, as a string")]
    InvalidConfidence {
        /// What was signed.
        confidence: String,
    },
    #[error("there is no agent {agent}")]
    UnknownAgent {
        /// The id in the request.
        agent: String,
    },
    #[error("agent {agent} exists already; ids are never used twice")]
    AgentExists { agent: AgentId },
    #[error("agent {agent} was removed")]
    AgentRemoved { agent: AgentId },
    #[error("key {kid} belongs to agent {agent} already; every agent has keys of its own")]
    KeyInUse {
        /// The key's thumbprint.
        kid: Kid,
        /// The agent that has or had the key.
        agent: AgentId,
    },
    /// A field of the request can never be accepted.
    #[error("`{field}`: {reason}")]
    InvalidField {
        field: String,
        /// What is wrong and what would be right.
        reason: T,
    },
    /// A rule of the policy forbids what the author chose.
    #[error("{rule}: {detail}")]
    PolicyViolation {
        rule: String,
        /// What the rule requires.
        detail: T,
    },
    #[error("{who} may not {action}")]
    Forbidden {
        who: String,
        /// The action that the principal may not do.
        action: T,
    },
    #[error("{proposal} is {}; it cannot be {action}", .status.as_str())]
    IllegalTransition {
        proposal: ProposalNo,
        status: Status,
        /// The step, as a participle.
        action: T,
    },
    #[error("{proposal} may not be {action} before {}", .until.rfc3339())]
    TooEarly {
        proposal: ProposalNo,
        /// The step, as a participle.
        action: T,
        /// The earliest time of the step.
        until: LedgerTime,
    },
    #[error("{author} has {open} open proposals of at most {limit}; close one first")]
    TooManyOpen {
        author: AgentId,
        /// The number of the author's open proposals.
        open: u64,
        /// The maximum number of open proposals that an author may have.
        limit: u64,
    },
    #[error("this idempotency key was used for another request within 24 h; use a fresh key")]
    IdempotencyMismatch { key: String },
    #[error("there is no token {token}")]
    UnknownToken { token: TokenNo },
    #[error("a report of {last} stands already; a report must be newer than the last")]
    StaleReport {
        /// The time of the last report, Unix milliseconds.
        last: u64,
    },
    #[error("the committee has no seat {name}; its seats are at GET /committee")]
    UnknownSeat { name: SeatName },
    #[error("the committee has a seat {name} already; rotate its key, or choose another name")]
    SeatExists { name: SeatName },
    #[error("key {kid} is that of {holder} already; make a new key for the seat")]
    SeatKeyInUse {
        /// The key's thumbprint.
        kid: Kid,
        /// The owner of the key.
        holder: T,
    },
    #[error("this cluster has no committee, so nothing is certified; the genesis names the seats")]
    NoCommittee,
    #[error("there was no closing {ordinal} before this entry")]
    UnknownClosing { ordinal: Ordinal },
    /// The certificate is not valid for the committee.
    #[error("the certificate of closing {ordinal} does not hold: {reason}")]
    BadCertificate {
        ordinal: Ordinal,
        /// What failed.
        reason: T,
    },
    /// The committee certified something else than this ledger holds.
    #[error(
        "the certified `{field}` of closing {ordinal} is {certified}, this ledger has {expected}; \
         compare the nodes' audit heads before anything else"
    )]
    CertificateMismatch {
        ordinal: Ordinal,
        /// The first field of the statement that differs.
        field: String,
        /// What was certified, as JSON, shortened.
        certified: String,
        /// What the ledger holds, as JSON, shortened.
        expected: String,
    },
    #[error(
        "the committee has not certified the outcome of {proposal} yet; try again once \
         GET /proposals/{proposal}/certificate answers"
    )]
    NotCertified { proposal: ProposalNo },
    /// The command needs a signature, and has none.
    #[error(
        "where there is a committee, {command} is carried out only as a statement orders it: \
         send in `signature` a compact JWS (aegis-command+jws) by {signers}"
    )]
    Unsigned {
        command: String,
        /// Who may sign the command.
        signers: T,
    },
    /// The command's `seq` is not higher than that of an earlier command by the same key.
    #[error(
        "the order's seq is {seq}, and this key has ordered with {last} before; sign it again \
         with a greater one, for example Unix time in microseconds"
    )]
    StaleSeq {
        /// What was signed.
        seq: u64,
        /// The `seq` of the key's last command.
        last: u64,
    },
    #[error("there is no policy {name}; those that there are stand at GET /policies")]
    UnknownPolicy { name: Name },
    /// The delegation would make a cycle or too long a chain.
    #[error(
        "if {from} delegated to {to}, its vote would come back to it or go on for more than 16 \
         agents; delegate to somebody else"
    )]
    DelegationCycle {
        /// The agent that delegates its vote.
        from: AgentId,
        /// The agent that would vote instead.
        to: AgentId,
    },
    #[error("{proposal} could be {action} until {}", .until.rfc3339())]
    TooLate {
        proposal: ProposalNo,
        /// The step, as a participle.
        action: T,
        /// The deadline of the step.
        until: LedgerTime,
    },
    #[error("{agent} appeals against {proposal} already; one appeal of each elector is heard")]
    AlreadyAppealed { agent: AgentId, proposal: ProposalNo },
    #[error("what {agent} did on {proposal} was judged already")]
    AlreadyJudged { agent: AgentId, proposal: ProposalNo },
    #[error("{agent} has no ballot in round {round} of {proposal}, or that round is over")]
    NoBallot { agent: AgentId, proposal: ProposalNo, round: u32 },
    /// The voter has a ballot that ranks higher.
    #[error("the voter's {vote} ranks higher and counts; {}", how_to_replace(*.seq, *.iat))]
    Outranked {
        /// The ballot that counts.
        vote: VoteId,
        seq: Option<u64>,
        /// When it was signed, in Unix seconds.
        iat: i64,
    },
    /// The ballot is not encrypted.
    #[error("This vote is secret. Update aegis to take part.")]
    SecretVote,
    #[error("{proposal} has already been used")]
    ApprovalUsed { proposal: ProposalNo },
    #[error("{}", circle(.to, *.hops))]
    DelegationCircle {
        /// The agent that would vote instead.
        to: AgentId,
        /// The number of delegations that lead from this agent to the one that delegates.
        hops: usize,
    },
    #[error("the body has already been asked about this round of its parent, in {proposal}")]
    AlreadyAsked { proposal: ProposalNo },
    #[error("{proposal} has the nonce {nonce} of this Safe")]
    NonceInUse { nonce: u64, proposal: ProposalNo },
}

impl Refusal {
    /// Returns true if a space with the requested name already exists. This is an `InvalidField`, since there is no
    /// separate variant for it.
    pub const fn is_space_taken(&self) -> bool {
        matches!(self, Self::InvalidField { reason: Reason::SpaceExists(_), .. })
    }

    /// Creates the refusal of a statement that is not a valid JWS of its signer.
    pub fn bad_signature(error: &JwsError) -> Self {
        Self::BadSignature { reason: Reason::Statement(Box::new(error.clone())) }
    }

    /// Creates the refusal of a request that names an unknown proposal.
    pub fn unknown_proposal(named: impl fmt::Display) -> Self {
        let proposal = named.to_string().chars().take(80).collect();
        Self::UnknownProposal { proposal }
    }

    /// Creates the refusal of a request that names an unknown agent.
    pub fn unknown_agent(named: impl fmt::Display) -> Self {
        let agent = named.to_string().chars().take(80).collect();
        Self::UnknownAgent { agent }
    }

    /// Creates the refusal of a statement that names another key than its agent has.
    pub fn other_key(named: Kid, current: Kid) -> Self {
        Self::BadSignature { reason: Reason::OtherKey(Box::new(OtherKey { named, current })) }
    }

    /// Creates the refusal of a statement that was signed for something else.
    pub fn mismatch(field: &str, signed: impl ToString, expected: impl ToString) -> Self {
        Self::StatementMismatch { field: field.to_owned(), signed: signed.to_string(), expected: expected.to_string() }
    }

    /// Creates the refusal of a field that can never be accepted.
    pub(crate) fn invalid(field: &str, reason: impl Into<Reason>) -> Self {
        Self::InvalidField { field: field.to_owned(), reason: reason.into() }
    }

    /// Returns the tier of a proposal that was refused because it asks for too little.
    pub fn required_tier(&self) -> Option<&RequiredTier> {
        let Self::PolicyViolation { detail: Reason::Tier(fault), .. } = self else {
            return None;
        };
        if let TierFault::Unmet { required, .. } = &**fault { Some(required) } else { None }
    }

    /// Creates the refusal of a choice of the author that a rule of the policy forbids.
    pub(crate) fn violation(rule: &str, detail: Reason) -> Self {
        Self::PolicyViolation { rule: rule.to_owned(), detail }
    }
}

/// Describes how far a statement's time is from ledger time.
fn time_difference(signed: i64, now_s: u64) -> String {
    let now = i64::try_from(now_s).unwrap_or(i64::MAX);
    match signed.saturating_sub(now) {
        ahead if ahead > 0 => {
            format!("{ahead} s ahead of ledger time: the clock that signed is fast")
        }
        behind => format!("{} s behind ledger time", behind.saturating_neg()),
    }
}

fn circle(to: &AgentId, hops: usize) -> String {
    let through = match hops.checked_sub(1) {
        None => return "you cannot delegate to yourself".to_owned(),
        Some(0) => String::new(),
        Some(1) => " through somebody else".to_owned(),
        Some(others) => format!(" through {others} others"),
    };
    format!("{to} has delegated to you{through}; this would be a circle")
}

/// Explains what a new ballot needs in order to replace the one that counts.
fn how_to_replace(seq: Option<u64>, iat: i64) -> String {
    match seq {
        Some(seq) => format!("sign the new one with a `seq` above {seq}, for example Unix time in microseconds"),
        None => format!(
            "it was signed at {iat} (Unix seconds), later than this one: set the clock that signs, or \
             sign with a `seq`"
        ),
    }
}

impl<T> Refused<T> {
    /// The stable `code` of the problem document.
    pub const fn code(&self) -> &'static str {
        self.problem_code().as_str()
    }

    pub const fn problem_code(&self) -> ProblemCode {
        match self {
            Self::UnknownProposal { .. } => ProblemCode::UnknownProposal,
            Self::UnknownVoter { .. } => ProblemCode::UnknownVoter,
            Self::NotEligible { .. } => ProblemCode::NotEligible,
            Self::BadSignature { .. } => ProblemCode::BadSignature,
            Self::StatementMismatch { .. } => ProblemCode::StatementMismatch,
            Self::Replayed { .. } => ProblemCode::Replayed,
            Self::AlreadyVoted { .. } | Self::Outranked { .. } => ProblemCode::AlreadyVoted,
            Self::NotOpen { .. } => ProblemCode::NotOpen,
            Self::VotingClosed { .. } => ProblemCode::VotingClosed,
            Self::ExpiredStatement { .. } => ProblemCode::ExpiredStatement,
            Self::InvalidChoice { .. } => ProblemCode::InvalidChoice,
            Self::InvalidConfidence { .. } => ProblemCode::InvalidConfidence,
            Self::UnknownAgent { .. } => ProblemCode::UnknownAgent,
            Self::AgentExists { .. } => ProblemCode::AgentExists,
            Self::AgentRemoved { .. } => ProblemCode::AgentRemoved,
            Self::KeyInUse { .. } => ProblemCode::KeyInUse,
            Self::InvalidField { .. } => ProblemCode::InvalidField,
            Self::PolicyViolation { .. } => ProblemCode::PolicyViolation,
            Self::Forbidden { .. } => ProblemCode::Forbidden,
            Self::IllegalTransition { .. } | Self::ApprovalUsed { .. } => ProblemCode::IllegalTransition,
            Self::TooEarly { .. } => ProblemCode::TooEarly,
            Self::TooManyOpen { .. } => ProblemCode::TooManyOpen,
            Self::IdempotencyMismatch { .. } => ProblemCode::IdempotencyMismatch,
            Self::UnknownToken { .. } => ProblemCode::UnknownToken,
            Self::StaleReport { .. } => ProblemCode::StaleReport,
            Self::UnknownSeat { .. } => ProblemCode::UnknownSeat,
            Self::SeatExists { .. } => ProblemCode::SeatExists,
            Self::SeatKeyInUse { .. } => ProblemCode::KeyInUse,
            Self::NoCommittee => ProblemCode::NoCommittee,
            Self::UnknownClosing { .. } => ProblemCode::UnknownClosing,
            Self::BadCertificate { .. } => ProblemCode::BadCertificate,
            Self::CertificateMismatch { .. } => ProblemCode::CertificateMismatch,
            Self::NotCertified { .. } => ProblemCode::NotCertified,
            Self::Unsigned { .. } => ProblemCode::SignatureRequired,
            Self::StaleSeq { .. } => ProblemCode::StaleSeq,
            Self::UnknownPolicy { .. } => ProblemCode::UnknownPolicy,
            Self::DelegationCycle { .. } | Self::DelegationCircle { .. } => ProblemCode::DelegationCycle,
            Self::TooLate { .. } => ProblemCode::TooLate,
            Self::AlreadyAsked { .. } => ProblemCode::AlreadyAsked,
            Self::NonceInUse { .. } => ProblemCode::NonceInUse,
            Self::AlreadyAppealed { .. } => ProblemCode::AlreadyAppealed,
            Self::AlreadyJudged { .. } => ProblemCode::AlreadyJudged,
            Self::NoBallot { .. } => ProblemCode::NoBallot,
            Self::SecretVote => ProblemCode::SecretVote,
        }
    }
}

impl MeetingFault {
    /// Returns the refusal of a command by `who`.
    pub(crate) fn refuse(self, who: &impl ToString) -> Refusal {
        if matches!(self, Self::TakePart | Self::Call | Self::Preside | Self::KeepMinutes) {
            Refusal::Forbidden { who: who.to_string(), action: self.into() }
        } else if self == Self::Unknown {
            Refusal::invalid("meeting", self)
        } else {
            self.violation()
        }
    }

    pub(crate) fn violation(self) -> Refusal {
        Refusal::violation("meeting", self.into())
    }
}
