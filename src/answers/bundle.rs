//! The bundle: a JSON document from which anyone can recompute a decision offline, without trusting a server.
//!
//! Texts that were signed or hashed are strings that contain the exact bytes. Numbers are strings too: unsigned decimal
//! integers without leading zeros, so that no JSON reader rounds them. Digests are SHA-256 in lowercase hexadecimal,
//! keys are JWKs (RFC 8037). An absent member is left out, never `null`. Unknown members are refused.
//!
//! | member | content |
//! | --- | --- |
//! | `version` | `1` |
//! | `genesis` | the exact text of the genesis document; its SHA-256 is the cluster id |
//! | `certificate` | the exact envelope of the decision's certificate |
//! | `document` | the exact text of the proposal's document |
//! | `audit_entry` | the closing's audit entry: an object of `seq`, `index`, `time_ms`, `principal`, `kind`, `payload`, `outcome`, `previous` and `hash` |
//! | `checkpoint` | an object of `note`, the exact text of a cosigned checkpoint that covers the closing, and `proof`, the RFC 6962 inclusion proof of the audit entry, starting at the leaf's sibling; absent if there is no such checkpoint yet |
//! | `checkpoint_missing` | why there is no `checkpoint`, as a text for people; absent if there is one |
//! | `terms` | the rules, electorate and deadline that were fixed when voting opened; absent if voting never opened |
//! | `omitted` | the ballots that are missing from a contested closing, sorted by seat: objects of `seat` (the validator that objected), `jws` (the exact signed ballot) and `key` (the key that signed it); empty for other closings |
//! | `committee_changes` | the exact envelopes of the certificates that changed the committee: the first names the committee of epoch 1, the next that of epoch 2, and so on up to the epochs of the certificate and the checkpoint |
//! | `electorate` | the electors, sorted by id: objects of `id`, `power_ppb`, `credits` and `delegate` (the index, from 0, of the elector that votes for this one unless it votes itself) or `ignored_delegate`; empty if voting never opened |
//! | `ballots` | the ballots, in the order in which they were admitted: objects of `jws` (the exact signed ballot), `key` (the key that signed it) and `justification` (the text whose digest the ballot contains; absent unless it was requested, and if it was erased) |
//! | `evidence` | the evidence about ballots: objects of `kind`, `agent`, `round`, `ballot` (the number of the ballot in `ballots`, from 1), `excludes`, `figure` and `time_ms`, and for some kinds `other` and `key`; for `equivocation`, these are the contradicting signed ballot and the key that signed it |
//! | `decryption` | what proves the result of a secret vote, see `docs/secret-format.md`; absent in other votes, and if nothing was decrypted |
//! | `departures` | the electors who lost the right to vote before they voted, sorted by id: objects of `elector` and `after_ballots` (the number of ballots that the round had then); absent unless they have changed the count |
//! | `meeting` | the rules and the signed log of the vote's meeting, see `docs/formats/meetings.md`; absent in other votes, and if the vote was cancelled |
//! | `author` | an object of `statement`, with which the author has signed the document, and `key`; absent unless it was requested, and if the proposal is not signed |
//! | `ruling` | an object of `document`, `statement` and `key`; only present if the policy's arbiter decided |
//!
//! A `key` is an object of `public_key`, `attestation` (the registrar's statement that the key belongs to its agent)
//! and `proof` (the same claims, signed with the key itself).
//!
//! `terms` has `round`, `round_of_series`, `is_second`, `opened_at_ms`, `deadline_ms`, `method`, `threshold`, `power`,
//! `max_rounds`, `critical`, `options` (objects of `id` and `cost`), `budget`, `electorate_size`, `power_total_ppb`,
//! `electorate_root`, `voting_digest`, `quorum_required`, `tally_version`, `policy` and, in a secret vote, `joint_key`.
//! In a meeting it also has `meeting`.
//! The policy is a [document](aegis_ledger::Policy) of its own. Only there and in `decryption`, numbers are JSON numbers.
//!
//! # Verification, step by step
//! A bundle is valid only if every step succeeds.
//! 1. SHA-256 of `genesis` is the cluster id. The verifier must have this id from a source that it trusts. Nothing else
//!    has to be trusted. The genesis document names the registrar's key and the seats of epoch 0.
//! 2. Find the committees: each envelope in `committee_changes` is a [certificate](aegis_crypto::certificate) of an
//!    epoch that is already known, and its [statement](aegis_ledger::Statement) names the committee of the next epoch.
//! 3. `certificate` is signed by the committee of its epoch. Its statement names the cluster. The following steps
//!    compare everything with this statement.
//! 4. SHA-256 of `document` is the statement's `proposal_digest`.
//! 5. For each ballot: the registrar signed `attestation` for this cluster, the ballot's voter and `public_key`;
//!    `proof` has the same claims and is signed with `public_key`; `jws` is signed with `public_key`, and names this
//!    cluster, the proposal, the round and the terms' `voting_digest`. The voter is in `electorate` and has only one
//!    ballot.
//! 6. [Recount](aegis_ledger::Recount): the terms are consistent with each other and with the electorate. The root and
//!    number of the ballots, the full result and the outcome equal those in the statement.
//! 7. The digest over `evidence`, computed as the [statement](aegis_ledger::Statement) defines it, is the statement's
//!    `evidence`. Each `other` is verified like a ballot.
//! 8. The hash of `audit_entry`, computed from its other members, is its `hash` and the statement's `audit_hash`. Its
//!    `seq` is the statement's `audit_entry`.
//! 9. `checkpoint.note` has the origin `aegis/<cluster id>`. It is signed by a quorum of the committee whose epoch is
//!    in its line `epoch <number>`; each seat signs under the name `aegis/<cluster id>/<name of the seat>`. `proof`
//!    proves that the entry's hash is the leaf number `seq` under the note's root.
//! 10. For a contested closing, the digest over `omitted`, computed as the statement defines it, is the statement's
//!     `objections`. Each ballot in `omitted` is verified like a counted one; its voter is an elector without a ballot
//!     in `ballots`. The closing's audit entry has the outcome that the ballots give.
//!
//! The ballots do not prove the outcomes `cancelled` and `expired`; only the certificate does. The rules are those that
//! the voters signed: the voting digest covers the whole policy.

mod meeting;
pub mod parts;
pub mod writer;

use aegis_crypto::json::{self, JsonError, Limits, present};
use aegis_crypto::secret::JointKey;
use aegis_crypto::{Digest, Jwk};
use aegis_ledger::{
    AgentId, Alternative, AuditEntry, BoundKey, Departure, Document, Elector, EvidenceKind, EvidenceRecord,
    FrozenTerms, LedgerTime, LogIndex, Method, OptionId, Policy, PowerSource, Ppb, ProposalNo, ProposalRecord, Ratio,
    RecountTerms, SafeguardEdition, Safeguards, VoteId, opening_tally_version,
};
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use crate::path::ApiPath;
use crate::proposals::BundleDecryption;

pub use meeting::{BundleLastCall, BundleMeeting, BundleMeetingEntry, BundleMeetingTerms, MinutesHead, SaltedText};

pub const AUTHOR_SIGNATURE: ApiPath<AuthorSignatureAnswer> = ApiPath::new("/proposals/{id}/author-signature");

/// The version of the bundle format that this code writes and reads.
pub const VERSION: u32 = 1;

/// The maximum depth of nested JSON values in a bundle.
pub const DEPTH_MAX: u8 = 9;

/// A bundle contains everything that is needed to recompute a decision offline. `docs/certificates.md` describes the
/// format.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct Bundle {
    /// The version of the bundle format: `1`. Every number in a bundle is a decimal string.
    #[serde(with = "number")]
    #[schema(value_type = String, example = "1")]
    pub version: u32,
    /// The exact text of the genesis document. Its SHA-256 is the cluster id.
    pub genesis: String,
    /// The exact envelope of the decision's certificate.
    pub certificate: String,
    /// The exact text of the proposal's document.
    pub document: String,
    /// The closing's audit entry.
    pub audit_entry: BundleAuditEntry,
    /// The newest cosigned checkpoint. Absent if it does not cover the closing yet.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub checkpoint: Option<BundleCheckpoint>,
    /// Why there is no checkpoint. Absent if there is one.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub checkpoint_missing: Option<String>,
    /// The rules, electorate and deadline that were fixed when voting opened. Absent if voting never opened.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub terms: Option<BundleTerms>,
    /// The ruling of the policy's arbiter. Absent unless the arbiter decided.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub ruling: Option<BundleRuling>,
    /// The proof of a secret vote's result. Absent in other votes, and if nothing was decrypted.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub decryption: Option<BundleDecryption>,
    /// The electors who lost the right to vote before they voted, sorted by id. Absent unless that has changed the count.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub departures: Vec<BundleDeparture>,
    /// The log of the vote's meeting. Absent in other votes, and if the vote was cancelled.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub meeting: Option<BundleMeeting>,
    /// The author's signature. Absent unless it was requested, and if the proposal is not signed.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub author: Option<BundleAuthor>,
    /// The ballots that are missing from a contested closing, sorted by the seats that objected. Empty for other
    /// closings.
    pub omitted: Vec<BundleOmission>,
    /// The exact envelopes of the certificates that changed the committee, starting with the one for epoch 1.
    pub committee_changes: Vec<String>,
    /// The agents that could vote, sorted by id.
    pub electorate: Vec<BundleElector>,
    /// The ballots, in the order in which they were admitted.
    pub ballots: Vec<BundleBallot>,
    /// The evidence about ballots, in the order in which the certificate's digest covers it.
    pub evidence: Vec<BundleEvidence>,
}

/// A text is not a valid bundle.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum BundleTextError {
    /// The text is not the JSON of a bundle.
    #[error("the text is not a valid bundle")]
    Json(#[source] JsonError),
    /// The bundle has a version that this code does not know.
    #[error("the bundle has version {found}, but this program only supports version {VERSION}")]
    Version {
        /// The version of the bundle.
        found: u32,
    },
}

impl Bundle {
    /// Parses a bundle without verifying anything in it. The length is not limited: the caller must limit it.
    /// Fails if the text is not a bundle of this version.
    pub fn parse(text: &[u8]) -> Result<Self, BundleTextError> {
        let limits = Limits { depth: DEPTH_MAX, bytes: usize::MAX };
        let bundle: Self = json::from_slice_strict(text, limits).map_err(BundleTextError::Json)?;
        if bundle.version != VERSION {
            let found = bundle.version;
            return Err(BundleTextError::Version { found });
        }
        Ok(bundle)
    }

    /// The cluster id: SHA-256 of the genesis document.
    pub fn cluster_id(&self) -> Digest {
        Digest::of(&self.genesis)
    }

    /// The terms for a recount of `proposal`, or `None` if voting never opened.
    pub fn recount_terms(&self, proposal: ProposalNo, document: &Document) -> Option<RecountTerms> {
        let terms = self.terms.as_ref()?;
        Some(RecountTerms {
            cluster: self.cluster_id(),
            proposal,
            proposal_digest: Digest::of(&self.document),
            round: terms.round,
            round_of_series: terms.round_of_series,
            is_second: terms.is_second,
            earlier_ballots: 0,
            frozen: terms.frozen(document),
        })
    }
}

/// The audit entry of a closing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BundleAuditEntry {
    /// The entry's number, from 0. Its leaf in the transparency tree has the same number.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub seq: u64,
    /// The log index of the entry that closed the proposal.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub index: u64,
    /// The ledger time in Unix milliseconds.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub time_ms: u64,
    /// The id of the agent that caused the closing, or `administrator`, `registrar`, `voters` or `system`.
    pub principal: String,
    /// Always `closing`.
    pub kind: String,
    /// The digest of the closing.
    #[schema(value_type = String)]
    pub payload: Digest,
    /// The outcome of the vote.
    pub outcome: String,
    /// The hash of the previous entry.
    #[schema(value_type = String)]
    pub previous: Digest,
    /// The hash of all members above: SHA-256 over the tag `aegis/audit/1`, `seq`, `index`, `time_ms`, `principal`,
    /// `kind`, `payload`, `outcome` and `previous`. Texts are preceded by their length in bytes; lengths and numbers
    /// are 64-bit big-endian integers.
    #[schema(value_type = String)]
    pub hash: Digest,
}

impl From<AuditEntry> for BundleAuditEntry {
    fn from(entry: AuditEntry) -> Self {
        Self {
            seq: entry.seq,
            index: entry.index.0,
            time_ms: entry.time.0,
            principal: entry.principal,
            kind: entry.kind,
            payload: entry.payload,
            outcome: entry.outcome,
            previous: entry.previous,
            hash: entry.hash,
        }
    }
}

impl From<BundleAuditEntry> for AuditEntry {
    fn from(entry: BundleAuditEntry) -> Self {
        Self {
            seq: entry.seq,
            index: LogIndex(entry.index),
            time: LedgerTime(entry.time_ms),
            principal: entry.principal,
            kind: entry.kind,
            payload: entry.payload,
            outcome: entry.outcome,
            previous: entry.previous,
            hash: entry.hash,
        }
    }
}

/// A cosigned checkpoint, and proof that its tree contains the closing's audit entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BundleCheckpoint {
    /// The exact text of the signed note.
    pub note: String,
    /// The sibling hashes on the path from the entry's leaf to the root, starting at the leaf.
    #[schema(value_type = Vec<String>)]
    pub proof: Vec<Digest>,
}

/// The rules, electorate and deadline that were fixed when voting opened.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BundleTerms {
    /// The round that decided.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub round: u32,
    /// The number of the round among those that count towards `max_rounds`, from 1.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub round_of_series: u32,
    /// Whether this is a new vote after an appeal.
    pub is_second: bool,
    /// When voting opened, in Unix milliseconds.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub opened_at_ms: u64,
    /// The deadline of the round, in Unix milliseconds.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub deadline_ms: u64,
    /// The voting method.
    #[schema(value_type = String)]
    pub method: Method,
    /// The share that `for` had to reach.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub threshold: Ratio,
    /// The source of voting power.
    #[schema(value_type = String)]
    pub power: PowerSource,
    /// The maximum number of rounds.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub max_rounds: u32,
    /// Whether a majority of the trusted agents had to vote for the proposal too.
    pub critical: bool,
    /// The options, sorted by id.
    pub options: Vec<BundleOption>,
    /// The maximum total cost of the winning options.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub budget: u64,
    /// The number of agents that could vote.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub electorate_size: u64,
    /// The total voting power of the electorate, in parts per billion.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub power_total_ppb: u128,
    /// The RFC 6962 root over the electors and their voting power.
    #[schema(value_type = String)]
    pub electorate_root: Digest,
    /// The voting digest, which every ballot contains.
    #[schema(value_type = String)]
    pub voting_digest: Digest,
    /// The number of ballots needed for a quorum.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub quorum_required: u64,
    /// The version of the counting rules.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub tally_version: u32,
    /// The policy with all its rules, as `GET /policies` returns it.
    #[schema(value_type = super::schema::PolicyRules)]
    pub policy: Policy,
    /// The joint key to which the ballots are encrypted. Absent unless the vote is secret.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub joint_key: Option<JointKey>,
    /// The attendance and the last call. Absent unless the vote took place in a meeting.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub meeting: Option<BundleMeetingTerms>,
}

impl BundleTerms {
    /// `tally_version` is the one that the round's result names.
    pub fn new(record: &ProposalRecord, frozen: FrozenTerms, tally_version: u32) -> Self {
        Self {
            round: record.round,
            round_of_series: record.round_of_series(),
            is_second: record.is_second,
            opened_at_ms: frozen.opened_at.0,
            deadline_ms: frozen.deadline.0,
            method: frozen.method,
            threshold: frozen.threshold,
            power: frozen.power,
            max_rounds: frozen.max_rounds,
            critical: frozen.critical,
            options: frozen.options.into_iter().map(|Alternative { id, cost }| BundleOption { id, cost }).collect(),
            budget: frozen.budget,
            electorate_size: frozen.electorate_size,
            power_total_ppb: frozen.power_total,
            electorate_root: frozen.electorate_root,
            voting_digest: frozen.voting_digest,
            quorum_required: frozen.quorum_required,
            tally_version,
            policy: frozen.policy,
            joint_key: frozen.joint_key,
            meeting: frozen.meeting.map(Into::into),
        }
    }

    /// Converts the terms to the ledger's type. The counting settings are only in the document.
    pub fn frozen(&self, document: &Document) -> FrozenTerms {
        let tally_version = opening_tally_version(self.tally_version);
        let frozen = FrozenTerms {
            opened_at: LedgerTime(self.opened_at_ms),
            deadline: LedgerTime(self.deadline_ms),
            policy: self.policy.clone(),
            method: self.method,
            threshold: self.threshold,
            power: self.power,
            max_rounds: self.max_rounds,
            critical: self.critical,
            options: self
                .options
                .iter()
                .map(|option| Alternative { id: option.id.clone(), cost: option.cost })
                .collect(),
            budget: self.budget,
            electorate_size: self.electorate_size,
            power_total: self.power_total_ppb,
            electorate_root: self.electorate_root,
            voting_digest: self.voting_digest,
            quorum_required: self.quorum_required,
            tally_version,
            joint_key: self.joint_key,
            meeting: self.meeting.map(Into::into),
            counting: document.counting_in(tally_version),
            safeguards: None,
        };
        let safeguards = Safeguards::of(document, &frozen, SafeguardEdition::of_tally(self.tally_version));
        FrozenTerms { safeguards, ..frozen }
    }
}

/// An option of the vote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BundleOption {
    /// The option's name.
    #[schema(value_type = String)]
    pub id: OptionId,
    /// The option's cost.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub cost: u64,
}

/// An agent that could vote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BundleElector {
    /// The agent's id.
    #[schema(value_type = String)]
    pub id: AgentId,
    /// The agent's voting power, in parts per billion.
    #[serde(with = "number")]
    #[schema(value_type = String, example = "1000000000")]
    pub power_ppb: u64,
    /// The agent's credits for quadratic voting.
    #[serde(with = "number")]
    #[schema(value_type = String, example = "100")]
    pub credits: u32,
    /// The index in `electorate`, from 0, of the agent whose ballot counts for this agent if this agent does not vote.
    /// Absent if there is no such agent.
    #[serde(default, with = "optional", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub delegate: Option<u32>,
    /// The index of the delegate that the author's settings have kept from voting for this agent. Absent if there is none,
    /// and if the `tally_version` is below 200.
    #[serde(default, with = "optional", skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<String>)]
    pub ignored_delegate: Option<u32>,
}

impl From<Elector> for BundleElector {
    fn from(Elector { id, power, credits, delegate, ignored_delegate, .. }: Elector) -> Self {
        Self { id, power_ppb: power.0, credits, delegate, ignored_delegate }
    }
}

impl BundleElector {
    /// Converts the elector to the ledger's type.
    pub fn elector(&self) -> Elector {
        let power = Ppb(self.power_ppb);
        Elector::of_bundle(self.id.clone(), power, self.credits, [self.delegate, self.ignored_delegate])
    }
}

/// A ballot, with the key that signed it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BundleBallot {
    /// The exact signed ballot: a compact JWS of type `aegis-vote+jws`.
    pub jws: String,
    /// The key that signed the ballot.
    pub key: BundleKey,
    /// The voter's reason. The ballot contains its SHA-256 as `justification_sha256`. Absent unless it was requested,
    /// and if it was erased.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub justification: Option<String>,
}

/// A ballot that is missing from a contested closing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BundleOmission {
    /// The number of the seat that objected.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub seat: u8,
    /// The exact signed ballot: a compact JWS of type `aegis-vote+jws`.
    pub jws: String,
    /// The key that signed the ballot.
    pub key: BundleKey,
}

impl BundleKey {
    /// The key with its attestation and proof. Once they are verified, these two statements prove who owns the key.
    pub fn bound(&self) -> BoundKey<'_> {
        BoundKey { key: &self.public_key, attestation: self.attestation.as_deref(), proof: self.proof.as_deref() }
    }
}

/// A voter's key, with the statements that bind it to the voter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BundleKey {
    /// The Ed25519 key.
    #[schema(value_type = super::schema::PublicJwk)]
    pub public_key: Jwk,
    /// The registrar's attestation: a compact JWS of type `aegis-registration+jws`. In a cluster with a committee,
    /// every voter's key has one.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub attestation: Option<String>,
    /// The claims of the attestation, signed with the key itself.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub proof: Option<String>,
}

/// Evidence that a ballot is suspicious.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BundleEvidence {
    /// The kind of evidence.
    #[schema(value_type = String, example = "equivocation")]
    pub kind: EvidenceKind,
    /// The id of the agent that cast the ballot.
    #[schema(value_type = String)]
    pub agent: AgentId,
    /// The round of voting.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub round: u32,
    /// The number of the ballot in `ballots`, from 1.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub ballot: u64,
    /// Whether this evidence excludes the ballot from the result. An excluded ballot still counts for the quorum.
    pub excludes: bool,
    /// The measured value: a confidence, reputation or score in parts per billion, the length of a justification in
    /// characters, or a number of ballots or agents.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub figure: u64,
    /// For `equivocation`, the exact ballot that contradicts this one; for `analysed`, the id of the agent that judged
    /// the ballot. Absent for all other kinds.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub other: Option<String>,
    /// The key that signed the contradicting ballot.
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub key: Option<BundleKey>,
    /// The ledger time at which the evidence was found, in Unix milliseconds.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub time_ms: u64,
}

impl BundleEvidence {
    /// Converts the evidence to the ledger's type. A bundle numbers the ballots of each round from 1, as if earlier
    /// rounds had no ballots.
    pub fn record(&self, proposal: ProposalNo) -> (AgentId, EvidenceRecord) {
        let record = EvidenceRecord {
            kind: self.kind,
            round: self.round,
            ballot: VoteId { proposal, number: self.ballot },
            excludes: self.excludes,
            figure: self.figure,
            other: self.other.clone(),
            time: LedgerTime(self.time_ms),
        };
        (self.agent.clone(), record)
    }
}

/// An elector who lost the right to vote before it voted. Later ballots of its delegates do not count for it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BundleDeparture {
    /// The elector's id.
    #[schema(value_type = String)]
    pub elector: AgentId,
    /// The number of ballots that the round had at that time.
    #[serde(with = "number")]
    #[schema(value_type = String)]
    pub after_ballots: u64,
}

impl From<Departure> for BundleDeparture {
    fn from(Departure { elector, after_ballots }: Departure) -> Self {
        Self { elector, after_ballots }
    }
}

impl From<BundleDeparture> for Departure {
    fn from(BundleDeparture { elector, after_ballots }: BundleDeparture) -> Self {
        Self { elector, after_ballots }
    }
}

/// Whether an agent has signed its proposal.
#[derive(Clone, Debug, Serialize, Deserialize, ToSchema)]
pub struct AuthorSignatureAnswer {
    /// The signature. Null if the proposal was submitted with a token, or before the cluster had level 7.
    pub author: Option<BundleAuthor>,
}

/// The signature of a proposal's author.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BundleAuthor {
    /// The author's signed statement: a compact JWS of type `aegis-proposal+jws`.
    pub statement: String,
    /// The key that signed the statement.
    pub key: BundleKey,
}

/// The ruling of a policy's arbiter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
pub struct BundleRuling {
    /// The exact document of the ruling. The statement contains its SHA-256.
    pub document: String,
    /// The arbiter's signed statement: a compact JWS of type `aegis-command+jws`.
    pub statement: String,
    /// The key that signed the statement.
    pub key: BundleKey,
}

/// Like the module `number`, for members that may be absent.
mod optional {
    use serde::{Deserialize, Deserializer, Serializer};

    use super::number;

    #[derive(Deserialize)]
    #[serde(transparent)]
    struct Present(#[serde(with = "number")] u32);

    pub(super) fn serialize<S: Serializer>(value: &Option<u32>, to: S) -> Result<S::Ok, S::Error> {
        match value {
            Some(value) => number::serialize(value, to),
            None => to.serialize_none(),
        }
    }

    pub(super) fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Option<u32>, D::Error> {
        Present::deserialize(from).map(|Present(value)| Some(value))
    }
}

/// Reads and writes numbers as decimal strings. Any other spelling, like `01`, is refused.
mod number {
    use std::fmt::Display;
    use std::str::FromStr;

    use aegis_crypto::json::{self, OwnText};
    use serde::{Deserialize, Deserializer, Serializer};

    pub(super) fn serialize<N: Display, S: Serializer>(number: &N, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(number)
    }

    pub(super) fn deserialize<'de, N, D>(deserializer: D) -> Result<N, D::Error>
    where
        N: FromStr + Display,
        D: Deserializer<'de>,
    {
        let text = String::deserialize(deserializer)?;
        let number = text.parse().ok().filter(|n: &N| n.to_string() == text);
        number.ok_or_else(|| json::refuse(OwnText("expected a number as a decimal string")))
    }
}
