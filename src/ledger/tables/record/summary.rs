//! Summaries of agents, which contain everything that the rules need. A summary has a twentieth of the record's size,
//! so a million of them fit into memory and can be read in about a second.

use std::collections::BTreeSet;
use std::fmt;
use std::sync::OnceLock;

use aegis_crypto::claims::AgentType;
use aegis_crypto::{Kid, PublicKey};
use serde::{Deserialize, Serialize};

use super::agent::registered_key;
use super::{AgentRecord, Report, Stake, key, record};
use crate::types::{AgentId, AgentNo, Name, Ppb, Role, Standing};

/// The parts of an [agent's record](AgentRecord) that the rules need. From level 2 on it is stored next to the record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct AgentSummary {
    pub no: AgentNo,
    pub id: AgentId,
    pub agent_type: AgentType,
    /// The weight in votes; 0 for a guest.
    pub weight: u32,
    pub standing: Standing,
    /// The agent's role in its space.
    pub role: Role,
    /// Whether the registrar attests the agent.
    pub is_attested: bool,
    /// Whether the agent looks after the cluster.
    pub is_operator: bool,
    /// The first of the agent's keys.
    pub key: HeldKey,
    /// Attributes that few agents have.
    more: Option<Box<RareAttributes>>,
}

/// Attributes that few agents have.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
struct RareAttributes {
    keys: Vec<HeldKey>,
    groups: BTreeSet<Name>,
    report: Option<Report>,
    metrics_power: Ppb,
    stake: Option<Stake>,
}

record!(AgentSummary in AgentSummaries, "agent summary", key::agent(id: &'a AgentId));

impl From<&AgentRecord> for AgentSummary {
    fn from(record: &AgentRecord) -> Self {
        let keys = record.more_keys.iter();
        let more = RareAttributes {
            keys: keys.map(|more| more.key.public_key().into()).collect(),
            groups: record.groups.clone(),
            report: record.report.clone(),
            metrics_power: record.metrics_power,
            stake: record.stake,
        };
        Self {
            no: record.no,
            id: record.id.clone(),
            agent_type: record.agent_type,
            weight: record.weight,
            standing: record.standing,
            role: record.role,
            is_attested: record.is_attested(),
            is_operator: record.is_operator,
            key: record.key.public_key().into(),
            more: (more != RareAttributes::default()).then(|| Box::new(more)),
        }
    }
}

impl AgentSummary {
    /// Returns true if the agent is a guest. A guest can vote only on proposals that name it or its host.
    pub const fn is_guest(&self) -> bool {
        self.weight == 0
    }

    /// The agent's weight in votes that count registered weights. A guest has the weight 1 in such votes.
    pub(crate) fn weight_in_votes(&self) -> u32 {
        self.weight.max(1)
    }

    pub(crate) fn keys(&self) -> impl Iterator<Item = &HeldKey> {
        let more = self.more.iter().flat_map(|more| &more.keys);
        std::iter::once(&self.key).chain(more)
    }

    /// Returns the key with this thumbprint, if the agent has it.
    pub(crate) fn key_named(&self, kid: &Kid) -> Option<&PublicKey> {
        self.keys().find(|key| key.kid() == kid).map(HeldKey::public_key)
    }

    /// Returns true if the agent is in at least one of the groups.
    pub(crate) fn is_in_any(&self, groups: &[Name]) -> bool {
        let own = self.more.as_ref().map(|more| &more.groups);
        own.is_some_and(|own| groups.iter().any(|group| own.contains(group)))
    }

    /// The last report by an oracle.
    pub(crate) fn report(&self) -> Option<&Report> {
        self.more.as_ref()?.report.as_ref()
    }

    /// The voting power that follows from the reports. `None` without a report.
    pub(crate) fn metrics_power(&self) -> Option<Ppb> {
        let more = self.more.as_ref()?;
        more.report.as_ref().map(|_| more.metrics_power)
    }

    /// The last report on the agent's stake.
    pub(crate) fn stake(&self) -> Option<Stake> {
        self.more.as_ref()?.stake
    }

    /// The last reported consciousness level; 0 without a report.
    pub fn awareness(&self) -> Ppb {
        let report = self.report();
        report.map_or(Ppb(0), |report| Ppb(report.consciousness_level_ppb))
    }

    /// Returns true if a policy's awareness floor lets the agent vote. The floor applies only to agents with a report.
    pub fn reaches(&self, floor: Ppb) -> bool {
        self.report().is_none() || self.awareness() >= floor
    }
}

/// A public key that was validated when it was registered. Its thumbprint is computed when it is first needed.
#[derive(Clone, Serialize, Deserialize)]
pub struct HeldKey {
    #[serde(deserialize_with = "registered_key")]
    key: PublicKey,
    #[serde(skip)]
    kid: OnceLock<Box<Kid>>,
}

impl HeldKey {
    pub const fn public_key(&self) -> &PublicKey {
        &self.key
    }

    pub fn kid(&self) -> &Kid {
        self.kid.get_or_init(|| Box::new(self.key.kid()))
    }
}

impl From<&PublicKey> for HeldKey {
    fn from(key: &PublicKey) -> Self {
        Self { key: *key, kid: OnceLock::new() }
    }
}

impl PartialEq for HeldKey {
    fn eq(&self, other: &Self) -> bool {
        self.key == other.key
    }
}

impl Eq for HeldKey {}

impl fmt::Debug for HeldKey {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "HeldKey({})", self.kid())
    }
}
