//! The statement that the committee certifies about a closing.
//!
//! A statement is a JSON object in the canonical form of RFC 8785. Every number in it is a string: an unsigned decimal
//! integer without leading zeros. Digests are SHA-256 in lowercase hexadecimal. Absent fields are left out, and are
//! never `null`.
//!
//! | field | content |
//! | --- | --- |
//! | `audit_entry` | number of the closing's audit entry, from 0 |
//! | `audit_hash` | hash of that entry; it covers every earlier entry and the record of this closing |
//! | `ballots_count` | number of accepted ballots |
//! | `ballots_root` | RFC 6962 root over the ballots in the order of their acceptance; a leaf is the exact bytes of a ballot's compact JWS |
//! | `closed_at` | ledger time of the closing, in Unix milliseconds |
//! | `cluster` | the cluster's id: SHA-256 of the genesis document |
//! | `evidence` | digest of the evidence that was recorded in the round, see below |
//! | `final_after` | when the outcome becomes final, in Unix milliseconds: `closed_at`, plus the appeal window if the proposal was approved and can be appealed |
//! | `incarnation` | the cluster's incarnation when the closing is certified: 0, or the number that the last restore from a snapshot has chosen |
//! | `index` | index of the log entry that closed the round |
//! | `next_committee` | the next committee, if this closing changes it: an object with `epoch` and `seats`, an array of objects with `name` and `public_key` (a JWK), beginning with seat 0 |
//! | `next_round` | number of the round that follows automatically because this one reached no decision; otherwise absent |
//! | `objections` | digest of the signed objections against this closing, see below; absent unless it is contested |
//! | `ordinal` | number of the closing in the whole cluster, from 1 |
//! | `outcome` | `approved`, `rejected`, `no_quorum`, `no_consensus`, `escalated`, `halted`, `expired`, `cancelled` or `contested`; or `sealed`, if the ballots of a secret vote are to be decrypted |
//! | `proposal` | the proposal's id, such as `prop_17` |
//! | `proposal_digest` | SHA-256 of the exact bytes of the proposal's document |
//! | `result` | SHA-256 of the canonical JSON of the [full result](crate::FullResult) |
//! | `round` | number of the round that closed, from 1 |
//! | `ruling` | SHA-256 of the document by which the policy's arbiter decided; otherwise absent |
//! | `supersedes` | number of the closing that this one replaces because it was contested, appealed, halted, escalated or sealed; otherwise absent |
//! | `version` | `1` |
//! | `voting` | absent if voting never opened; otherwise an object with `digest`, the voting digest that every ballot contains, `electorate_size`, and `electorate_root`, the RFC 6962 root over the electors in the order of their ids (a leaf is the length of the id in bytes as a 64-bit big-endian integer, the id, and the voting power in parts per billion as a 64-bit big-endian integer) |
//!
//! The evidence digest is SHA-256 over the tag `aegis/evidence/1` and then, for each piece of evidence: its kind, the
//! agent's id, the round, the number of the ballot concerned, 1 if that ballot is excluded because of it and otherwise
//! 0, the measured value, the text that belongs to it (for `equivocation` the JWS of the other ballot), and the ledger
//! time at which it was recorded. Each text is preceded by its length in bytes. Lengths and numbers are 64-bit
//! big-endian integers. The evidence is sorted by the length of the agent's id as a 16-bit integer, the id, and the
//! kind. Ballots are numbered from 1 in each round.
//!
//! If a closing is contested, validators have found that it omits ballots that they hold, and the proposal is voted on
//! again in another round. The statement then has the same fields as before, except `outcome`, `final_after`,
//! `next_committee`, `next_round` and `objections`. The digest of the objections is SHA-256 over the tag
//! `aegis/objections/1` and then, for each objection in the order of the seats, the seat's number and the exact JWS of
//! the omitted ballot.

use std::collections::BTreeMap;
use std::fmt;

use aegis_crypto::certificate::statement_of_verified;
use aegis_crypto::json::present;
use aegis_crypto::{Digest, Hasher, JsonError, JsonLimits, SeatNo, from_slice_strict};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

use crate::tables::{
    Archive, ArchiveError, ClosingRecord, CoreRecord, Epoch, EvidenceRecord, ProposalRecord, Record, SeatRecord, Table,
    TrustRoot, epochs, key,
};
use crate::types::{AgentId, AuditEntry, LedgerTime, LogIndex, Ordinal, Outcome, ProposalNo};

/// The statement about a closing. The module's documentation describes the fields.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Statement {
    // The fields are in the canonical order, which is alphabetical.
    #[serde(with = "decimal")]
    pub audit_entry: u64,
    pub audit_hash: Digest,
    #[serde(with = "decimal")]
    pub ballots_count: u64,
    pub ballots_root: Digest,
    #[serde(with = "decimal")]
    pub closed_at: LedgerTime,
    pub cluster: Digest,
    pub evidence: Digest,
    #[serde(with = "decimal")]
    pub final_after: LedgerTime,
    #[serde(with = "decimal")]
    pub incarnation: u64,
    #[serde(with = "decimal")]
    pub index: LogIndex,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub next_committee: Option<NextCommittee>,
    #[serde(default, with = "optional", skip_serializing_if = "Option::is_none")]
    pub next_round: Option<u32>,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub objections: Option<Digest>,
    #[serde(with = "decimal")]
    pub ordinal: Ordinal,
    pub outcome: Outcome,
    #[serde(with = "text")]
    pub proposal: ProposalNo,
    pub proposal_digest: Digest,
    pub result: Digest,
    #[serde(with = "decimal")]
    pub round: u32,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub ruling: Option<Digest>,
    #[serde(default, with = "optional", skip_serializing_if = "Option::is_none")]
    pub supersedes: Option<Ordinal>,
    #[serde(with = "decimal")]
    pub version: u32,
    #[serde(default, with = "present", skip_serializing_if = "Option::is_none")]
    pub voting: Option<VotingTerms>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NextCommittee {
    #[serde(with = "decimal")]
    pub epoch: u64,
    pub seats: Vec<SeatRecord>,
}

/// The terms that were fixed when voting opened.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct VotingTerms {
    /// The voting digest, which every ballot contains.
    pub digest: Digest,
    /// RFC 6962 root over the electors and their voting power.
    pub electorate_root: Digest,
    #[serde(with = "decimal")]
    pub electorate_size: u64,
}

/// A text is not a valid statement.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum StatementError {
    /// The text is not JSON, or has other fields than a statement.
    #[error("cannot parse the statement")]
    Json(#[source] JsonError),
    #[error("the statement has {found} bytes, at most {max}")]
    TooLong {
        /// The length in bytes.
        found: usize,
        max: usize,
    },
    #[error("the statement is not in its canonical form")]
    NotCanonical,
    #[error("the statement has version {found}, but this binary supports only version {known}")]
    Version {
        /// The version of the statement.
        found: u32,
        /// The version that this binary supports.
        known: u32,
    },
}

/// The first difference between two statements.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The field that differs.
    pub field: String,
    /// The JSON value in the statement that was compared, or `absent`.
    pub found: String,
    /// The JSON value in the expected statement, or `absent`.
    pub expected: String,
}

impl Statement {
    /// The supported version of the format.
    pub const VERSION: u32 = 1;
    /// The greatest length of a statement that names no next committee, in bytes.
    pub const BYTES_MAX: usize = 4 * 1024;
    /// The greatest length of a statement that names the next committee, in bytes.
    pub const WITH_COMMITTEE_BYTES_MAX: usize = 16 * 1024;

    /// Converts the statement to the one that contests the closing because of these objections.
    #[must_use]
    pub fn contested(self, objections: Digest) -> Self {
        Self {
            final_after: self.closed_at,
            next_committee: None,
            next_round: None,
            objections: Some(objections),
            outcome: Outcome::Contested,
            ..self
        }
    }

    /// Returns true if the closing decides the proposal, so that no other round or closing has to follow.
    pub(crate) const fn is_decisive(&self) -> bool {
        use Outcome::{Contested, Escalated, Halted, Sealed};
        self.next_round.is_none() && !matches!(self.outcome, Contested | Escalated | Halted | Sealed)
    }

    /// Returns the canonical JSON, which the certificate contains.
    pub fn to_canonical(&self) -> String {
        serde_json::to_string(self).expect("a statement has only fields that JSON can write")
    }

    /// Parses a statement.
    /// Fails unless the text could be the output of [`Statement::to_canonical`].
    pub fn parse(text: &str) -> Result<Self, StatementError> {
        let too_long = |max| {
            let found = text.len();
            Err(StatementError::TooLong { found, max })
        };
        if text.len() > Self::WITH_COMMITTEE_BYTES_MAX {
            return too_long(Self::WITH_COMMITTEE_BYTES_MAX);
        }
        let statement: Self =
            from_slice_strict(text.as_bytes(), JsonLimits::default()).map_err(StatementError::Json)?;
        if statement.version != Self::VERSION {
            return Err(StatementError::Version { found: statement.version, known: Self::VERSION });
        }
        if statement.next_committee.is_none() && text.len() > Self::BYTES_MAX {
            return too_long(Self::BYTES_MAX);
        }
        if statement.to_canonical() != text {
            return Err(StatementError::NotCanonical);
        }
        Ok(statement)
    }

    /// Returns the first field in which a canonical JSON object differs from this statement.
    pub fn differs_from(&self, found: &str) -> Option<Difference> {
        let expected = self.to_canonical();
        if found == expected {
            return None;
        }
        let (mut found, expected) = (members(found), members(&expected));
        let absent = || "absent".to_owned();
        for (field, expected) in expected {
            let found = found.remove(&field).unwrap_or_else(absent);
            if found != expected {
                return Some(Difference { field, found, expected });
            }
        }
        let (field, found) = found.pop_first().unwrap_or_default();
        Some(Difference { field, found, expected: absent() })
    }
}

/// Returns the JSON text of each field of an object. Returns an empty map for other texts.
fn members(text: &str) -> BTreeMap<String, String> {
    let members: BTreeMap<String, &RawValue> =
        from_slice_strict(text.as_bytes(), JsonLimits::default()).unwrap_or_default();
    members.into_iter().map(|(name, value)| (name, value.get().to_owned())).collect()
}

fn corrupt(ordinal: Ordinal, why: impl fmt::Display) -> ArchiveError {
    ArchiveError { reason: format!("the certificate of closing {ordinal}: {why}") }
}

/// Reads the text that the certificate of a closing certifies. The certificate was verified when it was recorded.
fn certified_text(archive: &dyn Archive, ordinal: Ordinal) -> Result<Option<String>, ArchiveError> {
    let envelope = archive.get(Table::Certificates, &key::number(ordinal.0))?;
    envelope.map(|it| statement_of_verified(&it).ok_or_else(|| corrupt(ordinal, "it has no statement"))).transpose()
}

/// Returns the digest of the certified statement about a closing, or `None` without a certificate.
pub(crate) fn certified_digest(archive: &dyn Archive, ordinal: Ordinal) -> Result<Option<Digest>, ArchiveError> {
    Ok(certified_text(archive, ordinal)?.map(Digest::of))
}

/// Returns the certified statement about a closing, or `None` without a certificate.
pub(crate) fn certified(archive: &dyn Archive, ordinal: Ordinal) -> Result<Option<Statement>, ArchiveError> {
    let statement = certified_text(archive, ordinal)?.map(|text| Statement::parse(&text));
    statement.transpose().map_err(|error| corrupt(ordinal, error))
}

/// Returns the statement about a closing. Returns `None` if the closing does not exist, or if it changes the committee
/// and its own epoch is still undecided.
pub(crate) fn statement(
    archive: &dyn Archive,
    trust: &TrustRoot,
    ordinal: Ordinal,
) -> Result<Option<Statement>, ArchiveError> {
    let Some(closing) = ClosingRecord::read(archive, ordinal)? else {
        return Ok(None);
    };
    if let Some(certified) = certified(archive, ordinal)? {
        return Ok(Some(certified));
    }
    let missing = |what: &str| ArchiveError { reason: format!("closing {ordinal} has no {what}") };
    let Some(proposal) = ProposalRecord::read(archive, closing.proposal)? else {
        // A closing from before the first committee has no certificate, and its space may be deleted.
        let is_early = ordinal < epochs::certified_from(archive, trust)?;
        return if is_early { Ok(None) } else { Err(missing("proposal")) };
    };
    let audit = AuditEntry::read(archive, closing.audit_entry)?.ok_or_else(|| missing("audit entry"))?;
    let next_committee = match next_committee(archive, trust, ordinal, &closing, &proposal)? {
        CommitteeEffect::None => None,
        CommitteeEffect::Decided(next) => Some(next),
        CommitteeEffect::Undecided => return Ok(None),
    };
    let frozen = proposal.frozen.as_ref();
    Ok(Some(Statement {
        audit_entry: closing.audit_entry,
        audit_hash: audit.hash,
        ballots_count: closing.ballots,
        ballots_root: closing.ballots_root,
        closed_at: closing.at,
        cluster: trust.cluster_id,
        evidence: closing.evidence,
        final_after: if closing.outcome == Outcome::Approved { proposal.final_after(closing.at) } else { closing.at },
        incarnation: CoreRecord::read(archive, ())?.unwrap_or_default().incarnation,
        index: closing.index,
        next_committee,
        next_round: closing.followed.then(|| closing.round.saturating_add(1)),
        objections: None,
        ordinal,
        outcome: closing.outcome,
        proposal: closing.proposal,
        proposal_digest: proposal.digest,
        result: closing.result,
        round: closing.round,
        ruling: closing.ruling,
        supersedes: closing.supersedes,
        version: Statement::VERSION,
        voting: frozen.map(|frozen| VotingTerms {
            digest: frozen.voting_digest,
            electorate_root: frozen.electorate_root,
            electorate_size: frozen.electorate_size,
        }),
    }))
}

/// The effect of a closing on the committee.
enum CommitteeEffect {
    None,
    Decided(NextCommittee),
    Undecided,
}

fn next_committee(
    archive: &dyn Archive,
    trust: &TrustRoot,
    ordinal: Ordinal,
    closing: &ClosingRecord,
    proposal: &ProposalRecord,
) -> Result<CommitteeEffect, ArchiveError> {
    let change = match (closing.outcome, proposal.committee_change()) {
        (Outcome::Approved, Some(change)) => change,
        _ => return Ok(CommitteeEffect::None),
    };
    let record = match epochs::of_ordinal(archive, trust, ordinal)? {
        Some(Epoch::Decided(record)) => record,
        Some(Epoch::Undecided { .. }) => return Ok(CommitteeEffect::Undecided),
        None => return Ok(CommitteeEffect::None),
    };
    let seats = record.changed(change, trust).ok();
    Ok(seats.map_or(CommitteeEffect::None, |seats| {
        CommitteeEffect::Decided(NextCommittee { epoch: record.epoch.saturating_add(1), seats })
    }))
}

/// Returns the digest of objections. Each consists of a seat and an omitted ballot, and they must be in the order of
/// the seats.
pub fn objections_digest<'a>(objections: impl IntoIterator<Item = (SeatNo, &'a str)>) -> Digest {
    let tagged = Hasher::tagged("aegis/objections/1");
    objections
        .into_iter()
        .fold(tagged, |hasher, (seat, ballot)| hasher.u64(u64::from(seat.0)).bytes(ballot.as_bytes()))
        .finish()
}

/// Returns the digest of a round's evidence, which must be in the order of the agents' keys. `earlier` is the number of
/// the last ballot before the round.
pub fn evidence_digest(evidence: &[(AgentId, EvidenceRecord)], earlier: u64) -> Digest {
    let tagged = Hasher::tagged("aegis/evidence/1");
    evidence.iter().fold(tagged, |hasher, (agent, piece)| piece.hash(hasher, agent.as_str(), earlier)).finish()
}

/// Serde functions for an unsigned integer that is a decimal string in JSON.
pub(crate) mod decimal {
    use aegis_crypto::SeatNo;
    use aegis_crypto::json::{self, OwnText};
    use serde::{Deserialize, Deserializer, Serializer};

    use crate::types::{LedgerTime, LogIndex, Ordinal};

    /// An integer, or a newtype of one.
    pub(crate) trait EncodedInteger: Copy {
        fn to_u64(self) -> u64;
        fn from_u64(number: u64) -> Option<Self>;
    }

    macro_rules! number {
        ($($newtype:ident),*) => {$(
            impl EncodedInteger for $newtype {
                fn to_u64(self) -> u64 {
                    self.0
                }
                fn from_u64(number: u64) -> Option<Self> {
                    Some(Self(number))
                }
            }
        )*};
    }
    number!(LedgerTime, LogIndex, Ordinal);

    impl EncodedInteger for u64 {
        fn to_u64(self) -> u64 {
            self
        }
        fn from_u64(number: u64) -> Option<Self> {
            Some(number)
        }
    }

    impl EncodedInteger for SeatNo {
        fn to_u64(self) -> u64 {
            self.0.into()
        }
        fn from_u64(number: u64) -> Option<Self> {
            number.try_into().ok().map(Self)
        }
    }

    impl EncodedInteger for u32 {
        fn to_u64(self) -> u64 {
            self.into()
        }
        fn from_u64(number: u64) -> Option<Self> {
            number.try_into().ok()
        }
    }

    pub(crate) fn serialize<N: EncodedInteger, S: Serializer>(number: &N, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(&number.to_u64())
    }

    pub(crate) fn deserialize<'de, N: EncodedInteger, D: Deserializer<'de>>(deserializer: D) -> Result<N, D::Error> {
        let text = String::deserialize(deserializer)?;
        let number = text.parse().ok().filter(|n: &u64| n.to_string() == text);
        number
            .and_then(N::from_u64)
            .ok_or_else(|| json::refuse(OwnText("not an unsigned integer as a string in decimal")))
    }
}

/// Serde functions for an optional integer that is a decimal string in JSON.
pub(crate) mod optional {
    use serde::{Deserializer, Serializer};

    use super::decimal::{self, EncodedInteger};

    pub(crate) fn serialize<N: EncodedInteger, S: Serializer>(
        number: &Option<N>,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        match number {
            Some(number) => decimal::serialize(number, serializer),
            None => serializer.serialize_none(),
        }
    }

    pub(crate) fn deserialize<'de, N: EncodedInteger, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Option<N>, D::Error> {
        decimal::deserialize(deserializer).map(Some)
    }
}

/// Serde functions for an optional value that is written as its text form.
pub(crate) mod optional_text {
    use std::fmt::Display;
    use std::str::FromStr;

    use aegis_crypto::json;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub(crate) fn serialize<T: Display, S: Serializer>(value: &Option<T>, serializer: S) -> Result<S::Ok, S::Error> {
        value.as_ref().map(T::to_string).serialize(serializer)
    }

    pub(crate) fn deserialize<'de, T, D>(deserializer: D) -> Result<Option<T>, D::Error>
    where
        T: FromStr<Err: Display>,
        D: Deserializer<'de>,
    {
        let text = Option::<String>::deserialize(deserializer)?;
        text.map(|text| text.parse().map_err(json::refuse)).transpose()
    }
}

/// Serde functions for a value that is written as its text form.
pub(crate) mod text {
    use std::fmt::Display;
    use std::str::FromStr;

    use aegis_crypto::json;
    use serde::{Deserialize, Deserializer, Serializer};

    pub(crate) fn serialize<T: Display, S: Serializer>(value: &T, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(value)
    }

    pub(crate) fn deserialize<'de, T, D>(deserializer: D) -> Result<T, D::Error>
    where
        T: FromStr<Err: Display>,
        D: Deserializer<'de>,
    {
        let text = String::deserialize(deserializer)?;
        text.parse().map_err(json::refuse)
    }
}
