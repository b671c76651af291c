//! The genesis document: the file with which a cluster begins, and which everybody has to trust.
//!
//! It is a JSON file on every node. Its SHA-256 is the cluster's id. Every signed statement contains the id, so a
//! statement for one cluster is invalid in another.

use std::collections::BTreeSet;

use aegis_crypto::committee::SEATS_MAX;
use aegis_crypto::{Committee, CommitteeError, Digest, JsonError, JsonLimits, Jwk, Kid, from_slice_strict};
use serde::{Deserialize, Serialize};

use crate::rules::initial_policies_digest;
use crate::tables::{CommitteeRecord, SeatRecord};
use crate::types::{AgentId, IdError, Ordinal, RuleSet, SeatName};

/// The parsed genesis document.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GenesisDocument {
    /// The version of the format: 1.
    pub version: u32,
    /// The cluster's display name.
    pub name: String,
    /// When the document was created, in RFC 3339 format.
    pub created_at: String,
    /// 32 random bytes, which make the cluster's id unique.
    pub nonce: Digest,
    /// The registrar's key, which attests agents.
    pub registrar: Jwk,
    /// The keys of the administrators.
    pub administrators: Vec<Jwk>,
    /// The digest of the policies with which the cluster begins.
    pub policies: Digest,
    /// The committee's first seats. Empty if there is no committee.
    pub committee: Vec<GenesisSeat>,
    /// The rules with which the cluster begins, unless they are those for people.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub rules: Option<RuleSet>,
    /// The agents that become the deciders once they are registered.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub deciders: BTreeSet<AgentId>,
}

/// A seat of the committee.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct GenesisSeat {
    pub seat: u32,
    /// The validator's name: 1 to 64 of `A-Z a-z 0-9 . _ : / -`.
    pub name: String,
    /// The validator's public key.
    pub public_key: Jwk,
}

/// The genesis document is invalid.
#[derive(Debug, thiserror::Error)]
pub enum GenesisError {
    /// The document is not valid JSON, or lacks a field.
    #[error("cannot parse the genesis document")]
    Json(#[source] JsonError),
    #[error("the genesis document has version {found}, but this binary supports only version {known}")]
    Version { found: u32, known: u32 },
    /// The document requires other initial policies.
    #[error("the genesis document has the policy digest {found}, but that of this binary is {known}")]
    Policies {
        /// The digest in the document.
        found: Digest,
        /// The digest of this binary's policies.
        known: Digest,
    },
    #[error("the genesis document has {found} seats, but a committee can have at most {SEATS_MAX}")]
    Seats { found: usize },
    #[error("seat {index} of the genesis document has the number {found}; seats are numbered from 0 in order")]
    SeatNumber {
        /// The number that was expected.
        index: usize,
        /// The number in the document.
        found: u32,
    },
    /// A seat's name is invalid.
    #[error("seat {index} of the genesis document has an invalid name")]
    SeatName {
        /// The number of the seat.
        index: usize,
        source: IdError,
    },
    #[error("two seats of the genesis document have the name {name}")]
    SharedName { name: SeatName },
    /// The keys are not a valid committee.
    #[error("the committee in the genesis document is invalid")]
    Committee(#[source] CommitteeError),
    /// A seat has the key of the registrar or an administrator.
    #[error("seat {name} of the genesis document has the key {kid}, which belongs to {holder}")]
    AuthorityKey {
        name: SeatName,
        /// The thumbprint of the key.
        kid: Kid,
        /// The owner of the key.
        holder: String,
    },
}

/// A valid genesis document.
#[derive(Clone, Debug)]
pub struct Genesis {
    bytes: Vec<u8>,
    name: String,
    trust: TrustRoot,
    committee: Option<Committee>,
}

impl Genesis {
    /// The supported version of the format.
    pub const VERSION: u32 = 1;

    /// Parses and validates a document.
    /// Fails if a cluster of this version cannot begin with the document.
    pub fn parse(bytes: Vec<u8>) -> Result<Self, GenesisError> {
        let document: GenesisDocument = from_slice_strict(&bytes, JsonLimits::default()).map_err(GenesisError::Json)?;
        if document.version != Self::VERSION {
            return Err(GenesisError::Version { found: document.version, known: Self::VERSION });
        }
        let known = initial_policies_digest();
        if document.policies != known {
            return Err(GenesisError::Policies { found: document.policies, known });
        }
        let mut trust = TrustRoot {
            cluster_id: Digest::of(&bytes),
            registrar: *document.registrar.public_key(),
            administrators: document.administrators.iter().map(|jwk| *jwk.public_key()).collect(),
            committee: None,
            rules: document.rules.unwrap_or(RuleSet::People),
            deciders: document.deciders.into_iter().collect(),
        };
        trust.committee = check_seats(document.committee, &trust)?;
        let committee = trust.committee.as_ref().map(CommitteeRecord::committee);
        Ok(Self {
            bytes,
            name: document.name,
            committee: committee.transpose().map_err(GenesisError::Committee)?,
            trust,
        })
    }

    /// The exact bytes, which `GET /genesis` returns.
    pub fn bytes(&self) -> &[u8] {
        &self.bytes
    }

    /// The cluster's id: SHA-256 of the exact bytes.
    pub const fn cluster_id(&self) -> Digest {
        self.trust.cluster_id
    }

    /// The cluster's display name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// The key that attests agents.
    pub const fn registrar(&self) -> &aegis_crypto::PublicKey {
        &self.trust.registrar
    }

    /// The keys of the administrators.
    pub fn administrators(&self) -> &[aegis_crypto::PublicKey] {
        &self.trust.administrators
    }

    /// The committee of epoch 0, if the cluster has one.
    pub const fn committee(&self) -> Option<&Committee> {
        self.committee.as_ref()
    }

    /// The seats of epoch 0, in the order of their numbers.
    pub fn seats(&self) -> &[SeatRecord] {
        let committee = self.trust.committee.as_ref();
        committee.map_or(&[], |committee| &committee.seats)
    }

    pub(crate) const fn trust(&self) -> &TrustRoot {
        &self.trust
    }
}

/// Validates the seats of epoch 0. Returns `None` if there are none.
fn check_seats(seats: Vec<GenesisSeat>, trust: &TrustRoot) -> Result<Option<CommitteeRecord>, GenesisError> {
    if seats.is_empty() {
        return Ok(None);
    }
    if seats.len() > usize::from(SEATS_MAX) {
        return Err(GenesisError::Seats { found: seats.len() });
    }
    let mut checked: Vec<SeatRecord> = Vec::with_capacity(seats.len());
    for (index, seat) in seats.into_iter().enumerate() {
        let found = seat.seat;
        if usize::try_from(found) != Ok(index) {
            return Err(GenesisError::SeatNumber { index, found });
        }
        let name: SeatName = seat.name.parse().map_err(|source| GenesisError::SeatName { index, source })?;
        if checked.iter().any(|other| other.name == name) {
            return Err(GenesisError::SharedName { name });
        }
        let key = seat.public_key.public_key();
        if let Some(holder) = trust.authority_of(key) {
            let (kid, holder) = (key.kid(), holder.to_string());
            return Err(GenesisError::AuthorityKey { name, kid, holder });
        }
        checked.push(SeatRecord { name, public_key: seat.public_key });
    }
    Ok(Some(CommitteeRecord { epoch: 0, since: Ordinal(1), seats: checked }))
}

/// The parts of the genesis document that the rules need.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct TrustRoot {
    pub(crate) cluster_id: Digest,
    pub(crate) registrar: aegis_crypto::PublicKey,
    pub(crate) administrators: Vec<aegis_crypto::PublicKey>,
    /// The committee of epoch 0.
    pub(crate) committee: Option<CommitteeRecord>,
    pub(crate) rules: RuleSet,
    pub(crate) deciders: Vec<AgentId>,
}
