//! The commands in the replicated log.
//!
//! They are encoded with postcard. New variants of the enums are only appended. Every command is idempotent, ballots by
//! their signature and all others by their idempotency key, so a node can submit a command again if it does not know
//! whether it was applied.

use aegis_crypto::claims::Step;
use aegis_crypto::secret::PartialDecryption;
use aegis_crypto::{Digest, Hasher, Jwk};
use serde::{Deserialize, Serialize};

use crate::authority::{OperationSpec, RequestKey, STEPS};
use crate::decisions::{casting, proposals};
use crate::documents::{Ballot, BallotHint};
use crate::entry::members::MemberChange;
use crate::entry::post_quantum::PostQuantumStep;
use crate::entry::{Act, Ordered, founding};
use crate::people::{Registration, agents, removal, tokens};
use crate::refusals::Refusal;
use crate::tables::{OmittedBallot, Report, TokenGrant};
use crate::types::{
    AgentId, CodecError, JointKeyMessage, Level, LogIndex, Ordinal, Principal, ProposalNo, SigningMessage, TokenNo,
    codec,
};
use crate::verdicts::heads::HeadSignature;

/// A log entry: a command and its context.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    pub principal: Principal,
    /// The request's idempotency key. Ballots need none, since their signatures serve the same purpose.
    pub request: Option<RequestKey>,
    pub command: Command,
}

#[derive(Serialize, Deserialize)]
enum VersionedEntry {
    V1(Entry),
    /// An entry with a hint for each of its ballots. Known from level 6 on.
    Hinted(Entry, Vec<BallotHint>),
}

/// The usual size of a ballot's hint and lengths.
const BYTES_BESIDE_STATEMENT: usize = 72;

impl VersionedEntry {
    fn encode(&self) -> Vec<u8> {
        let (Self::V1(entry) | Self::Hinted(entry, _)) = self;
        let bytes_of = |ballot: &Ballot| ballot.jws.len().saturating_add(BYTES_BESIDE_STATEMENT);
        let ballots = if let Command::Cast(ballots) = &entry.command { ballots.iter().map(bytes_of).sum() } else { 0 };
        codec::encode(self, codec::USUAL_BYTES.saturating_add(ballots))
    }
}

impl Entry {
    pub fn encode(self) -> Vec<u8> {
        VersionedEntry::V1(self).encode()
    }

    /// Encodes an entry with a hint for each of its ballots. The rules never see the hints.
    pub fn encode_with_hints(self, hints: Vec<BallotHint>) -> Vec<u8> {
        VersionedEntry::Hinted(self, hints).encode()
    }

    /// Decodes an entry, and drops its hints.
    /// Fails if the bytes are not a valid encoding, or continue after the entry.
    pub fn decode(bytes: &[u8]) -> Result<Self, CodecError> {
        Self::decode_with_hints(bytes).map(|(entry, _)| entry)
    }

    /// Returns true if an encoded entry claims to come from the cluster itself. This is much faster than decoding it.
    pub fn is_of_system(bytes: &[u8]) -> bool {
        // Every version begins with its number and the principal.
        matches!(postcard::take_from_bytes::<(u32, Principal)>(bytes), Ok(((_, Principal::System), _)))
    }

    /// Decodes an entry and its hints.
    /// Fails like [`Entry::decode`].
    pub fn decode_with_hints(bytes: &[u8]) -> Result<(Self, Vec<BallotHint>), CodecError> {
        Ok(match codec::decode(bytes, "entry")? {
            VersionedEntry::V1(entry) => (entry, Vec::new()),
            VersionedEntry::Hinted(entry, hints) => (entry, hints),
        })
    }
}

/// The maximum number of agents or ballots in one command.
pub const BATCH_MAX: usize = 256;

/// The descriptions of all commands except [steps](STEPS) and [acts](Act::ALL).
pub const OPERATIONS: [OperationSpec; 9] = [
    proposals::PROPOSE,
    casting::CAST,
    agents::REGISTER,
    removal::REMOVE,
    agents::REPLACE_KEY,
    agents::REPORT,
    tokens::ISSUE,
    tokens::REVOKE,
    founding::FOUND,
];

impl OperationSpec {
    /// Returns all operations.
    pub fn all() -> impl Iterator<Item = &'static Self> {
        let steps = STEPS.iter().map(|(_, step)| step);
        OPERATIONS.iter().chain(steps).chain(Act::ALL)
    }
}

/// A command. New variants are appended, and none are reordered.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Command {
    /// Does nothing itself. Like every entry, it moves ledger time and triggers the automatic steps that are due.
    Tick,
    /// Registers up to [`BATCH_MAX`] agents. Each can fail separately.
    RegisterAgents(Vec<Registration>),
    /// Removes an agent permanently.
    RemoveAgent { agent: AgentId },
    /// Replaces an agent's key. Ballots signed with the old key stay valid.
    ReplaceKey {
        agent: AgentId,
        key: Jwk,
        /// The registrar's signed statement about the new key. Without it, the agent is no longer attested.
        attestation: Option<String>,
        /// The agent's signed statement, made with the new key.
        proof: Option<String>,
    },
    /// Records an oracle's report on an agent.
    Report { agent: AgentId, report: Report },
    /// Issues a bearer token to an agent.
    IssueToken {
        agent: AgentId,
        /// SHA-256 of the token's secret. The secret itself is never stored.
        secret: Digest,
    },
    /// Revokes a bearer token.
    RevokeToken { token: TokenNo },
    /// Submits a proposal.
    Propose {
        /// The canonical document. Its exact bytes are stored and hashed.
        document: String,
        /// The author's signature over the document's digest, if there is one.
        signature: Option<String>,
    },
    /// Changes a proposal's status, for example by opening its voting.
    Step { proposal: ProposalNo, step: Step },
    /// Casts up to [`BATCH_MAX`] ballots. Each can fail separately.
    Cast(Vec<Ballot>),
    /// Records that the cluster was restored from a snapshot.
    Restored {
        /// The number of the new incarnation.
        incarnation: u64,
        /// The head of the audit log in the snapshot.
        head: Digest,
    },
    /// Records the committee's certificate of a closing. Recording it again has no effect.
    RecordCertificate {
        /// The closing's number.
        ordinal: Ordinal,
        /// The exact bytes of the certificate (a DSSE envelope).
        envelope: String,
        /// If the certificate contests the closing, the omitted ballots. Empty if the submitter does not know them.
        omitted: Vec<OmittedBallot>,
    },
    /// Carries out a signed command.
    Signed {
        order: Ordered,
        /// The signed statement (compact JWS). Every replica verifies it.
        statement: String,
    },
    /// Carries out a governance command.
    Act(Act),
    /// Raises the cluster's level. Nodes that do not know the new level cannot decode this entry, and stop.
    RaiseLevel {
        /// The new level, which applies from the next entry on.
        to: Level,
    },
    /// Appoints a committee on behalf of the administrators.
    FoundCommittee {
        /// The administrators' signed statements (compact JWS). Every replica verifies them.
        statements: Vec<String>,
    },
    /// Issues a bearer token for a role, or one with a name or an expiry.
    GrantToken {
        /// The token's owner and limits.
        grant: TokenGrant,
        /// SHA-256 of the token's secret. The secret itself is never stored.
        secret: Digest,
    },
    /// Records that a proposal was refused, without storing its document. The leader's ledger had already refused it
    /// when a node submitted it.
    RefuseProposal {
        /// The [digest](Command::digest) of the refused command.
        digest: Digest,
        refusal: Box<Refusal>,
    },
    /// Reports that a node's files contain no text that was erased up to a log entry.
    ReportCleaning { node: u64, index: LogIndex },
    /// A seat's message about a joint key.
    JointKey(Box<JointKeyMessage>),
    /// A seat's partial decryption of a secret vote.
    Decrypt { proposal: ProposalNo, partial_decryption: Box<PartialDecryption> },
    /// Does nothing in the ledger. Every node hashes its tables after this entry.
    CompareTables,
    /// A seat's contribution to a threshold signature.
    Sign(Box<SigningMessage>),
    /// Starts quantum-safe checkpoints, or adds a seat's key or signature.
    PostQuantum(PostQuantumStep),
    /// Records an order to change a node, before Raft carries it out.
    ChangeMember {
        node: u64,
        change: MemberChange,
        /// The caller's token, if it has only a role. The audit log then names it instead of the principal.
        token: Option<TokenNo>,
    },
    /// Up to [`BATCH_MAX`] signatures of heads of verdicts, by any seats.
    SignVerdicts(Vec<HeadSignature>),
}

impl Command {
    /// The kind of the command in the audit log.
    pub const fn kind(&self) -> &'static str {
        match self {
            Self::Tick => "tick",
            Self::RegisterAgents(_) => agents::REGISTER.kind,
            Self::RemoveAgent { .. } => removal::REMOVE.kind,
            Self::ReplaceKey { .. } => agents::REPLACE_KEY.kind,
            Self::Report { .. } => agents::REPORT.kind,
            Self::IssueToken { .. } | Self::GrantToken { .. } => tokens::ISSUE.kind,
            Self::RevokeToken { .. } => tokens::REVOKE.kind,
            Self::Propose { .. } | Self::RefuseProposal { .. } => proposals::PROPOSE.kind,
            Self::Step { step, .. } => step.kind(),
            Self::Cast(_) => casting::CAST.kind,
            Self::Restored { .. } => "restored",
            Self::RecordCertificate { .. } => "record_certificate",
            Self::Signed { order, .. } => order.kind(),
            Self::Act(act) => act.declared().kind,
            Self::RaiseLevel { .. } => "raise_level",
            Self::FoundCommittee { .. } => founding::FOUND.kind,
            Self::ReportCleaning { .. } => "report_cleaning",
            Self::JointKey(_) => "joint_key",
            Self::Decrypt { .. } => "decrypt",
            Self::CompareTables => "compare_tables",
            Self::Sign(_) => "sign",
            Self::SignVerdicts(_) => "sign_verdicts",
            Self::PostQuantum(_) => "post_quantum",
            Self::ChangeMember { change, .. } => change.kind(),
        }
    }

    /// The first level at which all nodes can decode the command.
    pub fn level(&self) -> Level {
        match self {
            Self::Tick | Self::Restored { .. } | Self::RecordCertificate { .. } | Self::RaiseLevel { .. } => Level::One,
            Self::RegisterAgents(_) => agents::REGISTER.level,
            Self::RemoveAgent { .. } | Self::Signed { order: Ordered::RemoveAgent { .. }, .. } => removal::REMOVE.level,
            Self::ReplaceKey { .. } | Self::Signed { order: Ordered::ReplaceKey { .. }, .. } => {
                agents::REPLACE_KEY.level
            }
            Self::Report { .. } | Self::Signed { order: Ordered::Report { .. }, .. } => agents::REPORT.level,
            Self::Step { step, .. } | Self::Signed { order: Ordered::Step { step, .. }, .. } => {
                OperationSpec::of_step(*step).level
            }
            Self::Act(act) | Self::Signed { order: Ordered::Act(act), .. } => act.level(),
            Self::IssueToken { .. } => tokens::ISSUE.level,
            Self::RevokeToken { .. } => tokens::REVOKE.level,
            Self::Propose { .. } => proposals::PROPOSE.level,
            Self::Cast(_) => casting::CAST.level,
            Self::FoundCommittee { .. } => founding::FOUND.level,
            Self::GrantToken { .. } => Level::first(Level::has_named_tokens),
            Self::RefuseProposal { .. } => Level::first(Level::shortens_refused_proposals),
            Self::ReportCleaning { .. } => Level::first(Level::erases_texts),
            Self::JointKey(_) | Self::Decrypt { .. } => Level::first(Level::has_secret_votes),
            Self::CompareTables => Level::first(Level::compares_tables),
            Self::Sign(_) => Level::first(Level::has_signers),
            Self::PostQuantum(PostQuantumStep::Start | PostQuantumStep::Announce(_) | PostQuantumStep::SignList(_)) => {
                Level::first(Level::has_post_quantum_checkpoints)
            }
            Self::PostQuantum(PostQuantumStep::Prove(..)) => Level::first(Level::proves_post_quantum_keys),
            Self::ChangeMember { .. } => Level::first(Level::doubts_members),
            Self::SignVerdicts(_) => Level::first(Level::has_verdicts),
        }
    }

    /// Returns the digest for the audit log. It covers the whole command, except texts that can be erased. The signed
    /// statements in the command contain the digests of these texts. From level 6 on, the audit log has the digest
    /// of the leaf hashes for ballots instead, and from level 7 on that of their outcomes too.
    pub fn digest(&self) -> Digest {
        if let Self::RefuseProposal { digest, .. } = self {
            return *digest;
        }
        let hasher = Hasher::tagged("aegis/command/1").bytes(self.kind().as_bytes());
        if let Self::Cast(ballots) = self {
            return ballots.iter().fold(hasher, |hasher, ballot| hasher.bytes(ballot.jws.as_bytes())).finish();
        }
        hasher.bytes(&postcard::to_vec(self).expect("a command has only encodable fields")).finish()
    }
}

impl From<Ordered> for Command {
    /// Converts an order to the command that does the same without a signature.
    fn from(order: Ordered) -> Self {
        match order {
            Ordered::Step { proposal, step } => Self::Step { proposal, step },
            Ordered::RemoveAgent { agent } => Self::RemoveAgent { agent },
            Ordered::ReplaceKey { agent, key } => Self::ReplaceKey { agent, key, attestation: None, proof: None },
            Ordered::Report { agent, report } => Self::Report { agent, report },
            Ordered::Act(act) => Self::Act(act),
        }
    }
}
