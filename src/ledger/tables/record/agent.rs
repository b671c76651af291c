//! Agents, their keys, and oracles' reports about them.

use std::collections::BTreeSet;
use std::ops::ControlFlow;

use aegis_crypto::claims::AgentType;
use aegis_crypto::key::PUBLIC_KEY_LEN;
use aegis_crypto::{Jwk, Kid, PublicKey};
use serde::de::Deserializer;
use serde::{Deserialize, Serialize};

use super::{Record, key, record};
use crate::tables::{Archive, ArchiveError, ScanOrder};
use crate::types::{AgentId, AgentNo, LedgerTime, Name, Ppb, Role, Standing, codec};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AgentRecord {
    pub no: AgentNo,
    pub id: AgentId,
    /// The display name.
    pub name: String,
    pub agent_type: AgentType,
    /// The weight in votes; 0 for a guest.
    pub weight: u32,
    /// The first of the agent's keys.
    #[serde(deserialize_with = "registered_key")]
    pub key: Jwk,
    /// The thumbprint of `key`.
    pub kid: Kid,
    /// The thumbprints of former keys, at most [`RETIRED_KEYS_MAX`](crate::RETIRED_KEYS_MAX).
    pub retired: Vec<Kid>,
    /// The registrar's signed statement that `key` belongs to the agent. It has been verified.
    pub attestation: Option<String>,
    /// The agent's signed statement that it has `key`. It has been verified.
    pub proof: Option<String>,
    pub standing: Standing,
    pub registered_at: LedgerTime,
    /// The last report by an oracle.
    pub report: Option<Report>,
    /// The voting power that follows from the reports, with hysteresis.
    pub metrics_power: Ppb,
    /// The last report on the agent's stake.
    pub stake: Option<Stake>,
    /// Further keys, which can also sign for the agent.
    #[serde(skip)]
    pub more_keys: Vec<AgentKey>,
    /// The agent's role in its space.
    #[serde(skip)]
    pub role: Role,
    #[serde(skip)]
    pub groups: BTreeSet<Name>,
    /// Whether the agent is an operator of the cluster. This is independent of its role in its space.
    #[serde(skip)]
    pub is_operator: bool,
    /// Keys that somebody else gave to the agent, with the time from which they count for the cluster's decisions.
    #[serde(skip)]
    pub given_keys: Vec<TimedKey>,
    /// Keys that somebody else has revoked, with the time until which the agent can refuse with them.
    #[serde(skip)]
    pub taken_keys: Vec<TimedKey>,
}

/// A key of an agent, with the statements that prove to whom it belongs.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AgentKey {
    #[serde(deserialize_with = "registered_key")]
    pub key: Jwk,
    /// The registrar's signed statement about the key. It has been verified.
    pub attestation: Option<String>,
    /// The agent's signed statement, made with the key. It has been verified.
    pub proof: Option<String>,
}

/// A key of an agent with a time that matters for the cluster's decisions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimedKey {
    /// The key's thumbprint.
    pub kid: Kid,
    /// For a key that somebody else gave: the time from which it counts. For one that somebody else revoked: the time
    /// until which the agent can still refuse with it.
    pub at: LedgerTime,
}

impl TimedKey {
    /// A time that never comes, for keys that never count or can always be used to refuse others.
    pub(crate) const NEVER: LedgerTime = LedgerTime(u64::MAX);

    /// Returns true if a key that somebody else gave does not count yet, but will.
    pub fn is_awaited(&self, now: LedgerTime) -> bool {
        self.at > now && self.at != Self::NEVER
    }
}

/// The stored form. Newer versions are used only if the agent has data that older ones lack.
#[derive(Serialize, Deserialize)]
enum StoredAgent<A> {
    V1(A),
    V2(A, NewerAgentFields),
    V3(A, NewerAgentFields, KeyChanges),
}

/// The first byte of an agent's record that has [`KeyChanges`]: `StoredAgent::V3`.
const KEY_CHANGES_TAG: u8 = 2;

/// Changes of an agent's keys by somebody else, which are recorded from level 3 on.
#[derive(Default, PartialEq, Eq, Serialize, Deserialize)]
struct KeyChanges {
    given: Vec<TimedKey>,
    taken: Vec<TimedKey>,
}

/// The fields of an agent that level 1 does not have.
#[derive(Default, PartialEq, Eq, Serialize, Deserialize)]
struct NewerAgentFields {
    more_keys: Vec<AgentKey>,
    role: Role,
    groups: BTreeSet<Name>,
    is_operator: bool,
}

/// Decodes a key that was validated when it was registered.
pub(super) fn registered_key<'de, D, K>(deserializer: D) -> Result<K, D::Error>
where
    D: Deserializer<'de>,
    K: From<PublicKey>,
{
    let bytes = <[u8; PUBLIC_KEY_LEN]>::deserialize(deserializer)?;
    Ok(PublicKey::from_checked_bytes(bytes).into())
}

/// An agent's stake, as reported by an oracle.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stake {
    /// When the oracle read the stake, in Unix milliseconds. It increases with each report on an agent.
    pub measured_at: u64,
    /// The stake in whole units.
    pub units: u32,
}

impl AgentRecord {
    /// The thumbprints of all keys that the agent has now.
    pub fn kids(&self) -> impl Iterator<Item = Kid> {
        let more = self.more_keys.iter();
        std::iter::once(self.kid).chain(more.map(|more| more.key.public_key().kid()))
    }

    /// Returns the key with this thumbprint, if the agent has it now.
    pub fn bound_key(&self, kid: &Kid) -> Option<AgentKey> {
        if self.kid == *kid {
            return Some(AgentKey { key: self.key, attestation: self.attestation.clone(), proof: self.proof.clone() });
        }
        let mut more = self.more_keys.iter();
        more.find(|more| more.key.public_key().kid() == *kid).cloned()
    }

    /// Reads the agents to whom somebody else gave keys, or from whom somebody else took keys. Only their records are
    /// decoded.
    pub(crate) fn with_key_changes(archive: &dyn Archive) -> Result<Vec<AgentId>, ArchiveError> {
        let mut found = Vec::new();
        let mut failed = Ok(());
        archive.scan(Self::TABLE, &[], None, ScanOrder::Ascending, &mut |_, value| {
            if value.first() != Some(&KEY_CHANGES_TAG) {
                return ControlFlow::Continue(());
            }
            match Self::decode(value) {
                Ok(agent) => {
                    found.push(agent.id);
                    ControlFlow::Continue(())
                }
                Err(error) => {
                    failed = Err(error);
                    ControlFlow::Break(())
                }
            }
        })?;
        failed.map(|()| found)
    }

    /// Returns true if the registrar attests the agent.
    pub const fn is_attested(&self) -> bool {
        self.attestation.is_some()
    }
}

impl Record for AgentRecord {
    record!(in Agents, "agent record", key::agent(id: &'a AgentId));

    fn encode(&self) -> Vec<u8> {
        let later = NewerAgentFields {
            more_keys: self.more_keys.clone(),
            role: self.role,
            groups: self.groups.clone(),
            is_operator: self.is_operator,
        };
        let changes = KeyChanges { given: self.given_keys.clone(), taken: self.taken_keys.clone() };
        let stored = if changes != KeyChanges::default() {
            StoredAgent::V3(self, later, changes)
        } else if later != NewerAgentFields::default() {
            StoredAgent::V2(self, later)
        } else {
            StoredAgent::V1(self)
        };
        codec::encode(&stored, self.usual_bytes())
    }

    fn decode(bytes: &[u8]) -> Result<Self, ArchiveError> {
        let (agent, later, changes): (Self, NewerAgentFields, KeyChanges) = match codec::decode(bytes, Self::NAME)? {
            StoredAgent::V1(agent) => return Ok(agent),
            StoredAgent::V2(agent, later) => (agent, later, KeyChanges::default()),
            StoredAgent::V3(agent, later, changes) => (agent, later, changes),
        };
        Ok(Self {
            more_keys: later.more_keys,
            role: later.role,
            groups: later.groups,
            is_operator: later.is_operator,
            given_keys: changes.given,
            taken_keys: changes.taken,
            ..agent
        })
    }
}

/// A former key of an agent. It still verifies the ballots that were signed with it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RetiredKeyRecord {
    pub agent: AgentId,
    pub key: Jwk,
    /// The registrar's signed statement about the key. It has been verified.
    pub attestation: Option<String>,
    /// The agent's signed statement, made with the key. It has been verified.
    pub proof: Option<String>,
    /// When the key was replaced or revoked.
    pub retired_at: LedgerTime,
    /// Whether the key was revoked without a replacement. Approvals signed with it are no longer valid then. Always
    /// false up to level 2.
    #[serde(skip)]
    pub is_ended: bool,
}

/// The stored form.
#[derive(Serialize, Deserialize)]
enum StoredRetired<K> {
    V1(K),
    /// A key that was replaced or revoked.
    V2(K),
}

impl Record for RetiredKeyRecord {
    record!(in RetiredKeys, "retired key", key::kid(kid: &'a Kid));

    fn encode(&self) -> Vec<u8> {
        let stored = if !self.is_ended { StoredRetired::V1(self) } else { StoredRetired::V2(self) };
        codec::encode(&stored, self.usual_bytes())
    }

    fn decode(bytes: &[u8]) -> Result<Self, ArchiveError> {
        Ok(match codec::decode(bytes, Self::NAME)? {
            StoredRetired::V1(key) => key,
            StoredRetired::V2(key) => Self { is_ended: true, ..key },
        })
    }
}

/// The `seq` of the last command that a key has signed. The next command must have a higher one. Keys that have signed
/// no command have no such record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct OrderSeqRecord {
    pub seq: u64,
}

record!(OrderSeqRecord in OrderSeqs, "order seq record", key::kid(kid: &'a Kid));

/// A report by an oracle. Each figure is from 0 to 1, in parts per billion.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Report {
    /// When the oracle measured, in Unix milliseconds. It increases with each report on an agent, and is at most
    /// [`LEEWAY_S`](crate::LEEWAY_S) ahead of ledger time.
    pub measured_at: u64,
    pub phi_ppb: u64,
    pub coherence_ppb: u64,
    pub stability_ppb: u64,
    pub divergence_ppb: u64,
    pub consciousness_level_ppb: u64,
}
