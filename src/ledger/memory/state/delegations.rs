//! Delegations: which agent votes for another.

use std::collections::{BTreeMap, BTreeSet};
use std::iter;

use serde::{Deserialize, Serialize};

use crate::memory::HOPS_MAX;
use crate::refusals::{Reason, Refusal};
use crate::tables::{Archive, ArchiveError, Record, Transaction, key, record};
use crate::types::{AgentId, AgentNo, Category, DelegationScope, LedgerTime, Level, ProposalType, codec};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct DelegationRecord {
    /// The agent that delegates its votes.
    pub from: AgentId,
    /// The votes that are delegated.
    pub scope: DelegationScope,
    /// The agent that votes instead.
    pub to: AgentId,
    /// When the delegation began.
    pub since: LedgerTime,
    /// When the delegation ends. It still applies to votes that are open at that time.
    #[serde(skip)]
    pub until: Option<LedgerTime>,
}

/// The stored form. Only a delegation with an end needs the second version.
#[derive(Serialize, Deserialize)]
enum StoredDelegation<D> {
    V1(D),
    V2(D, LedgerTime),
}

impl Record for DelegationRecord {
    record!(in Delegations, "delegation", key::delegation(agent: AgentNo, scope: DelegationScope));

    fn encode(&self) -> Vec<u8> {
        let stored = match self.until {
            None => StoredDelegation::V1(self),
            Some(until) => StoredDelegation::V2(self, until),
        };
        codec::encode(&stored, self.usual_bytes())
    }

    fn decode(bytes: &[u8]) -> Result<Self, ArchiveError> {
        Ok(match codec::decode(bytes, Self::NAME)? {
            StoredDelegation::V1(delegation) => delegation,
            StoredDelegation::V2(delegation, until) => Self { until: Some(until), ..delegation },
        })
    }
}

impl DelegationRecord {
    /// Returns true if proposals that open at this time use the delegation.
    pub fn is_valid_at(&self, now: LedgerTime) -> bool {
        self.until.is_none_or(|until| now < until)
    }
}

/// The attributes of a proposal that determine which delegation applies.
type TypeAndCategory = (ProposalType, Category);

fn types_and_categories() -> impl Iterator<Item = TypeAndCategory> {
    let with_categories = |kind| Category::ALL.map(|category| (kind, category));
    ProposalType::ALL.into_iter().flat_map(with_categories)
}

/// An agent that votes for another one.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Delegate {
    id: AgentId,
    until: Option<LedgerTime>,
}

/// All delegations, including those that have expired.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Delegations {
    by_delegator: BTreeMap<AgentId, BTreeMap<DelegationScope, Delegate>>,
    /// The agents that delegate votes to an agent.
    delegators: BTreeMap<AgentId, BTreeSet<AgentId>>,
}

impl Delegations {
    pub(crate) fn read(archive: &dyn Archive) -> Result<Self, ArchiveError> {
        let mut all = Self::default();
        DelegationRecord::each(archive, &[], None, |_, record| {
            let DelegationRecord { from, scope, to: id, until, .. } = record;
            all.set(from, scope, Delegate { id, until });
            Ok(())
        })?;
        Ok(all)
    }

    /// Adds a delegation. Refuses it if it would create a cycle or too long a chain.
    pub(crate) fn begin(
        &mut self,
        tx: &mut Transaction<'_>,
        no: AgentNo,
        delegation: &DelegationRecord,
        level: Level,
    ) -> Result<(), Refusal> {
        let DelegationRecord { from, scope, to, until, .. } = delegation;
        let (id, until) = (to.clone(), *until);
        let before = self.set(from.clone(), *scope, Delegate { id, until });
        if let Err(refusal) = self.check(from, tx.time, level) {
            match before {
                Some(before) => drop(self.set(from.clone(), *scope, before)),
                None => self.unset(from, *scope),
            }
            return Err(refusal);
        }
        tx.put((no, *scope), delegation);
        Ok(())
    }

    /// Ends an agent's delegation for a scope, if there is one.
    pub(crate) fn end(&mut self, tx: &mut Transaction<'_>, no: AgentNo, from: &AgentId, scope: DelegationScope) {
        self.unset(from, scope);
        tx.remove::<DelegationRecord>((no, scope));
    }

    /// Deletes all delegations that an agent has given.
    pub(crate) fn end_all(&mut self, tx: &mut Transaction<'_>, no: AgentNo, from: &AgentId) {
        let given = self.by_delegator.get(from).into_iter().flatten();
        let scopes: Vec<DelegationScope> = given.map(|(scope, _)| *scope).collect();
        for scope in scopes {
            self.end(tx, no, from, scope);
        }
    }

    /// Lets the delegations to an agent end now. Returns their delegators and scopes, which the caller must store.
    pub(crate) fn end_those_to(&mut self, to: &AgentId, now: LedgerTime) -> Vec<(AgentId, DelegationScope)> {
        let mut ended = Vec::new();
        for from in self.delegators.get(to).into_iter().flatten() {
            for (scope, delegate) in self.by_delegator.get_mut(from).into_iter().flatten() {
                if delegate.id == *to && delegate.until.is_none_or(|until| now < until) {
                    delegate.until = Some(now);
                    ended.push((from.clone(), *scope));
                }
            }
        }
        ended
    }

    /// Adds a delegation and returns the one that it replaces.
    fn set(&mut self, from: AgentId, scope: DelegationScope, to: Delegate) -> Option<Delegate> {
        let delegators = self.delegators.entry(to.id.clone()).or_default();
        delegators.insert(from.clone());
        let scopes = self.by_delegator.entry(from.clone()).or_default();
        let before = scopes.insert(scope, to);
        if let Some(before) = &before {
            self.forget_unless_delegator(&from, &before.id);
        }
        before
    }

    fn unset(&mut self, from: &AgentId, scope: DelegationScope) {
        let Some(scopes) = self.by_delegator.get_mut(from) else {
            return;
        };
        let before = scopes.remove(&scope);
        if scopes.is_empty() {
            self.by_delegator.remove(from);
        }
        if let Some(before) = before {
            self.forget_unless_delegator(from, &before.id);
        }
    }

    fn forget_unless_delegator(&mut self, from: &AgentId, to: &AgentId) {
        let mut scopes = self.by_delegator.get(from).into_iter().flatten();
        if !scopes.any(|(_, delegate)| delegate.id == *to)
            && let Some(delegators) = self.delegators.get_mut(to)
        {
            delegators.remove(from);
            if delegators.is_empty() {
                self.delegators.remove(to);
            }
        }
    }

    /// Returns the agent to which `from` delegates its vote on a proposal that opens now.
    pub(crate) fn delegate_of(
        &self,
        from: &AgentId,
        kind: ProposalType,
        category: Category,
        now: LedgerTime,
    ) -> Option<&AgentId> {
        let scopes = self.by_delegator.get(from)?;
        let is_valid = |delegate: &&Delegate| delegate.until.is_none_or(|until| now < until);
        let found = [DelegationScope::Type(kind), DelegationScope::Category(category), DelegationScope::All]
            .into_iter()
            .find_map(|scope| scopes.get(&scope).filter(is_valid));
        found.map(|delegate| &delegate.id)
    }

    /// Checks that no delegation of `from` leads back to it, and that no chain of delegations is too long.
    fn check(&self, from: &AgentId, now: LedgerTime, level: Level) -> Result<(), Refusal> {
        if level.names_delegation_circles() {
            self.check_circles(from, now)?;
        }
        let checks_both_ends = level.limits_whole_delegation_chains();
        let incoming = if checks_both_ends { self.longest_to(from, now) } else { BTreeMap::new() };
        for attributes @ (kind, category) in types_and_categories() {
            let mut at = from;
            let mut hops = 0_usize;
            while let Some(next) = self.delegate_of(at, kind, category, now) {
                hops = hops.saturating_add(1);
                if next == from || (hops > HOPS_MAX && !checks_both_ends) {
                    return Err(Refusal::DelegationCycle {
                        from: from.clone(),
                        to: self.delegate_of(from, kind, category, now).unwrap_or(next).clone(),
                    });
                }
                let incoming = incoming.get(&attributes).copied().unwrap_or(0);
                if hops.saturating_add(incoming) > HOPS_MAX {
                    let reason = Reason::DelegatedTooFar { max: HOPS_MAX };
                    return Err(Refusal::violation("delegation_hops", reason));
                }
                at = next;
            }
        }
        Ok(())
    }

    /// Checks that no delegation of `from` leads back to it. Otherwise a circle would be taken for an endless chain.
    fn check_circles(&self, from: &AgentId, now: LedgerTime) -> Result<(), Refusal> {
        for (kind, category) in types_and_categories() {
            let delegate_of = |agent: &&AgentId| self.delegate_of(agent, kind, category, now);
            let Some(to) = delegate_of(&from) else {
                continue;
            };
            let mut chain = (0..=HOPS_MAX).zip(iter::successors(Some(to), delegate_of));
            if let Some((hops, _)) = chain.find(|(_, agent)| *agent == from) {
                let to = to.clone();
                return Err(Refusal::DelegationCircle { to, hops });
            }
        }
        Ok(())
    }

    /// Returns the length of the longest chain of delegations that ends at `agent`, for each combination of type and
    /// category with such a chain.
    fn longest_to(&self, agent: &AgentId, now: LedgerTime) -> BTreeMap<TypeAndCategory, usize> {
        let mut longest = BTreeMap::new();
        let mut reached: Vec<(&AgentId, Vec<TypeAndCategory>)> = vec![(agent, types_and_categories().collect())];
        for hops in 1..=HOPS_MAX {
            let mut further = Vec::new();
            for (to, about) in &reached {
                for from in self.delegators.get(*to).into_iter().flatten() {
                    let is_passed_on =
                        |(kind, category): &TypeAndCategory| self.delegate_of(from, *kind, *category, now) == Some(*to);
                    let passed: Vec<_> = about.iter().copied().filter(is_passed_on).collect();
                    if !passed.is_empty() {
                        longest.extend(passed.iter().map(|attributes| (*attributes, hops)));
                        further.push((from, passed));
                    }
                }
            }
            if further.is_empty() {
                break;
            }
            reached = further;
        }
        longest
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_narrowest_scope_applies() {
        let id = |text: &str| text.parse::<AgentId>().unwrap();
        let mut all = Delegations::default();
        let of = |all: &Delegations| {
            let (kind, category) = (ProposalType::Decision, Category::Standard);
            all.delegate_of(&id("a"), kind, category, LedgerTime(5)).cloned()
        };
        assert_eq!(of(&all), None);
        for (scope, to) in [
            (DelegationScope::All, "b"),
            (DelegationScope::Category(Category::Standard), "c"),
            (DelegationScope::Type(ProposalType::Decision), "d"),
        ] {
            let to = |until| Delegate { id: id(to), until: Some(LedgerTime(until)) };
            let before = of(&all);
            all.set(id("a"), scope, to(5));
            assert_eq!(of(&all), before, "an ended delegation still applies");
            all.set(id("a"), scope, to(6));
            assert_eq!(of(&all), Some(to(6).id));
        }
    }
}
