//! The agents in memory: by id, by number, and by their present and former keys.

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::{Digest, PublicKey};

use super::voting::half;
use crate::tables::{AgentRecord, AgentSummary, Archive, ArchiveError, Record, RetiredKeyRecord};
use crate::types::{AgentId, AgentNo, Level, LogIndex};

/// All agents ever registered, except deleted guests. No key ever belongs to two agents.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Agents {
    by_id: BTreeMap<AgentId, AgentSummary>,
    /// The ids by agent number. There is no agent 0.
    ids: Vec<Option<AgentId>>,
    /// The agents by half of the digest of their present and former keys.
    owners: BTreeMap<u128, AgentNo>,
    /// The agents that cannot vote now.
    idle: BTreeSet<AgentNo>,
    /// Guests that have revoked or replaced a key. Their records are never deleted, since there are few of them.
    rekeyed: BTreeSet<AgentNo>,
    /// Removed guests that have a host, except those in `rekeyed`. Their records can be deleted.
    removed_guests: BTreeSet<AgentNo>,
}

/// Multiplying by this prime spreads consecutive log indices evenly over the agent numbers.
const SPREAD: u64 = 2_654_435_761;

/// The first half of a key's digest, by which its owner is found.
fn tag(key: &PublicKey) -> u128 {
    half(&Digest::of(key.to_bytes()))
}

impl Agents {
    /// Reads the agents from the tables. At level 1 there are no summaries, so whole records are read.
    pub(crate) fn read(archive: &dyn Archive, level: Level) -> Result<Self, ArchiveError> {
        let mut all = Vec::new();
        if level.supports_large_electorates() {
            AgentSummary::each(archive, &[], None, |_, agent| {
                all.push(agent);
                Ok(())
            })?;
        } else {
            AgentRecord::each(archive, &[], None, |_, agent| {
                all.push(AgentSummary::from(&agent));
                Ok(())
            })?;
        }
        let mut agents = Self::of(all);
        RetiredKeyRecord::each(archive, &[], None, |_, retired| {
            if let Some(owner) = agents.by_id.get(&retired.agent) {
                agents.owners.insert(tag(retired.key.public_key()), owner.no);
                if owner.is_guest() {
                    agents.rekeyed.insert(owner.no);
                    agents.removed_guests.remove(&owner.no);
                }
            }
            Ok(())
        })?;
        Ok(agents)
    }

    /// Creates the collection from agents that have no former keys.
    pub(crate) fn of(all: Vec<AgentSummary>) -> Self {
        let mut agents = Self::default();
        let keys = |agent: &AgentSummary| {
            let no = agent.no;
            let keys = agent.keys().map(move |key| (tag(key.public_key()), no));
            keys.collect::<Vec<_>>()
        };
        // Building a map from an iterator is faster than inserting one by one.
        agents.owners = all.iter().flat_map(keys).collect();
        for agent in &all {
            agents.note(agent);
        }
        let by_id = all.into_iter().map(|agent| (agent.id.clone(), agent));
        agents.by_id = by_id.collect();
        agents
    }

    /// Adds an agent, or replaces its summary.
    pub(crate) fn keep(&mut self, agent: AgentSummary) {
        let before = self.by_id.get(&agent.id).filter(|agent| agent.is_guest());
        let has_lost_a_key = before.is_some_and(|before| {
            let mut keys_before = before.keys();
            keys_before.any(|key| agent.keys().all(|has| has != key))
        });
        if has_lost_a_key {
            self.rekeyed.insert(agent.no);
        }
        for key in agent.keys() {
            let owner = self.owners.entry(tag(key.public_key()));
            owner.or_insert(agent.no);
        }
        self.note(&agent);
        self.by_id.insert(agent.id.clone(), agent);
    }

    fn note(&mut self, agent: &AgentSummary) {
        if agent.standing.may_vote() {
            self.idle.remove(&agent.no)
        } else {
            self.idle.insert(agent.no)
        };
        let is_gone = agent.is_guest() && agent.standing.is_final() && agent.id.host().is_some();
        if is_gone && !self.rekeyed.contains(&agent.no) {
            self.removed_guests.insert(agent.no);
        }
        let index = usize::try_from(agent.no.0).unwrap_or(usize::MAX);
        if index >= self.ids.len() {
            self.ids.resize(index.saturating_add(1), None);
        }
        if let Some(id) = self.ids.get_mut(index) {
            *id = Some(agent.id.clone());
        }
    }

    /// Returns up to `count` removed guests. The choice depends on the log index, so that all of them are returned in
    /// turn.
    pub(crate) fn some_removed_guests(&self, index: LogIndex, count: usize) -> Vec<AgentId> {
        let ids = u64::try_from(self.ids.len()).unwrap_or(u64::MAX);
        let first = index.0.wrapping_mul(SPREAD).checked_rem(ids);
        let first = AgentNo(first.and_then(|no| u32::try_from(no).ok()).unwrap_or(0));
        let (before, after) = (self.removed_guests.range(..first), self.removed_guests.range(first..));
        let some = after.chain(before).take(count);
        some.filter_map(|no| self.id(*no).cloned()).collect()
    }

    /// Deletes an agent that has no former keys.
    pub(crate) fn delete(&mut self, id: &AgentId) {
        let Some(agent) = self.by_id.remove(id) else {
            return;
        };
        for key in agent.keys() {
            self.owners.remove(&tag(key.public_key()));
        }
        self.idle.remove(&agent.no);
        self.removed_guests.remove(&agent.no);
        let index = usize::try_from(agent.no.0).unwrap_or(usize::MAX);
        if let Some(known) = self.ids.get_mut(index) {
            *known = None;
        }
        // A node that loads the ledger now gets no empty entries at the end, and the state of all nodes must be equal.
        while self.ids.pop_if(|last| last.is_none()).is_some() {}
    }

    pub(crate) fn get(&self, id: &AgentId) -> Option<&AgentSummary> {
        self.by_id.get(id)
    }

    /// Returns the id of the agent with a number.
    pub(crate) fn id(&self, no: AgentNo) -> Option<&AgentId> {
        self.ids.get(usize::try_from(no.0).ok()?)?.as_ref()
    }

    /// Returns the agent that has or had this key.
    pub(crate) fn owner(&self, key: &PublicKey) -> Option<&AgentId> {
        self.id(*self.owners.get(&tag(key))?)
    }

    /// All agents, sorted by id.
    pub(crate) fn iter(&self) -> impl Iterator<Item = &AgentSummary> {
        self.by_id.values()
    }

    /// The agents from the id `first` on, sorted by id.
    pub(crate) fn from(&self, first: AgentId) -> impl Iterator<Item = &AgentSummary> {
        self.by_id.range(first..).map(|(_, agent)| agent)
    }

    /// The agents that cannot vote now.
    pub(crate) fn idle(&self) -> impl Iterator<Item = AgentNo> {
        self.idle.iter().copied()
    }
}
