//! Voting power: how it is computed, and how the electorate is determined when voting opens.

use std::collections::BTreeMap;

use aegis_crypto::claims::AgentType;
use aegis_crypto::merkle;

use crate::documents::{Document, Electorate, ElectorateFilter};
use crate::memory::{HOPS_MAX, Ledger};
use crate::refusals::{Reason, Refusal};
use crate::rules::{Policy, ReportWeights, SECRET_BALLOTS_MIN};
use crate::tables::{AgentSummary, Elector, ElectorateRecord, FrozenTerms, NoPower, Stake};
use crate::types::{AgentId, AgentNo, Category, LedgerTime, PowerSource, Ppb, ProposalType, Ratio, Role, SpaceId};

/// A report changes an agent's power only if the difference is greater than this.
const IGNORED_DIFFERENCE: u64 = 50_000_000;
const CHANGE_MAX: u64 = 100_000_000;

/// Computes the power that follows from an oracle's figures.
fn reported_power(report: &crate::tables::record::Report, weights: &ReportWeights) -> Ppb {
    let steady = Ppb::ONE.0.saturating_sub(report.divergence_ppb);
    let parts = [
        (weights.phi, report.phi_ppb),
        (weights.coherence, report.coherence_ppb),
        (weights.stability, report.stability_ppb),
        (weights.divergence, steady),
        (weights.consciousness_level, report.consciousness_level_ppb),
    ];
    let sum = parts.into_iter().fold(0_u64, |sum, (weight, ppb)| sum.saturating_add(ppb.saturating_mul(weight.0)));
    Ppb(sum / 1_000_000_000)
}

/// Returns an agent's power after a report. The first report takes effect completely. Later ones change the power by at
/// most `CHANGE_MAX`, so a single report cannot decide a vote.
pub(crate) fn power_after(before: Option<Ppb>, report: &crate::tables::record::Report, weights: &ReportWeights) -> Ppb {
    let reported = reported_power(report, weights);
    let Some(before) = before else {
        return reported;
    };
    let distance = reported.0.abs_diff(before.0);
    if distance <= IGNORED_DIFFERENCE {
        before
    } else if reported > before {
        Ppb(before.0.saturating_add(distance.min(CHANGE_MAX)))
    } else {
        Ppb(before.0.saturating_sub(distance.min(CHANGE_MAX)))
    }
}

impl Ledger {
    /// Returns true if an agent can be an elector. In a cluster with a committee, it must be attested.
    pub(crate) const fn can_be_elector(&self, agent: &AgentSummary) -> bool {
        self.committee.is_none() || agent.is_attested
    }

    pub(crate) fn can_vote(&self, agent: &AgentSummary) -> bool {
        agent.standing.may_vote() && self.can_be_elector(agent) && agent.role > Role::Reader
    }

    /// Returns the members of a space who can vote, without its guests.
    pub(crate) fn voting_members(&self, space: Option<&SpaceId>) -> impl Iterator<Item = &AgentSummary> {
        self.members_of(space).filter(|agent| !agent.is_guest() && self.can_vote(agent))
    }

    fn power_of(&self, agent: &AgentSummary, source: PowerSource, now: LedgerTime) -> (Ppb, Option<NoPower>) {
        let (power, why) = match source {
            PowerSource::Equal => (Ppb::ONE, NoPower::Reported),
            PowerSource::Weight => (Ppb::whole(agent.weight_in_votes()), NoPower::Reported),
            PowerSource::Reputation => (self.conduct.reputation(agent.no, now), NoPower::Reputation),
            PowerSource::Record => (self.conduct.power_by_record(agent.no), NoPower::Reported),
            PowerSource::Metrics => match agent.metrics_power() {
                None => (Ppb(0), NoPower::NoReport),
                Some(power) => (power, NoPower::Reported),
            },
            PowerSource::Stake => match agent.stake() {
                None => (Ppb(0), NoPower::NoStake),
                Some(Stake { units, .. }) => (Ppb::whole(units), NoPower::Reported),
            },
        };
        (power, (power == Ppb(0)).then_some(why))
    }

    /// Returns an agent and, if it is a guest, all guests that it hosts: `fair:1` and `fair:2` are guests of `fair`. So
    /// a document can name a hundred thousand voters with one id.
    fn with_hosted_guests<'a>(&'a self, host: &'a AgentSummary) -> Vec<&'a AgentSummary> {
        let mut host_and_guests = vec![host];
        if host.is_guest()
            && let Ok(first) = format!("{}:", host.id).parse::<AgentId>()
        {
            let hosted = self.agents.from(first).take_while(|agent| agent.id.is_of(&host.id));
            host_and_guests.extend(hosted.filter(|agent| agent.is_guest()));
        }
        host_and_guests
    }

    /// Returns the agents of a space, sorted by id.
    pub(crate) fn members_of(&self, space: Option<&SpaceId>) -> Box<dyn Iterator<Item = &AgentSummary> + '_> {
        match space.cloned() {
            Some(space) => {
                let from = self.agents.from(space.first_agent());
                Box::new(from.take_while(move |agent| agent.id.space().as_ref() == Some(&space)))
            }
            None => {
                let mut rest: Box<dyn Iterator<Item = &AgentSummary>> = Box::new(self.agents.iter());
                Box::new(std::iter::from_fn(move || {
                    loop {
                        let agent = rest.next()?;
                        match self.spaces.space_of(&agent.id) {
                            Some(other) => rest = Box::new(self.agents.from(other.id.after_agents())),
                            None => return Some(agent),
                        }
                    }
                }))
            }
        }
    }

    /// Returns the electors of a proposal, sorted by id, with their present power, credits and delegates. They are the
    /// agents that the document names or that pass its filter, as far as they can vote. The type and the category
    /// select the delegations.
    pub(crate) fn electorate(
        &self,
        document: &Document,
        (kind, category): (ProposalType, Category),
        policy: &Policy,
        source: PowerSource,
        now: LedgerTime,
    ) -> Result<ElectorateRecord, Refusal> {
        let residents = self.members_of(document.space.as_ref()).filter(|agent| !agent.is_guest());
        let members: Vec<&AgentSummary> = match &document.electorate {
            None => residents.collect(),
            Some(Electorate::Agents(ids)) => {
                let named = ids.iter().filter_map(|id| self.agents.get(id));
                let members = named.flat_map(|agent| self.with_hosted_guests(agent));
                let members: BTreeMap<&AgentId, _> = members.map(|agent| (&agent.id, agent)).collect();
                members.into_values().collect()
            }
            Some(Electorate::Filter(filter)) => residents.filter(|agent| filter.matches(agent)).collect(),
        };
        let members: Vec<_> = members.into_iter().filter(|agent| self.can_vote(agent)).collect();
        let max = self.core.level.electorate_max();
        if members.len() > max {
            let found = members.len();
            let detail = Reason::ElectorateTooLarge { found, max };
            return Err(Refusal::violation("electorate_max", detail));
        }
        // The members are sorted by id.
        let index_of = |id: &AgentId| {
            let index = members.binary_search_by(|agent| agent.id.cmp(id)).ok()?;
            u32::try_from(index).ok()
        };
        let delegate = |agent: &AgentSummary| {
            // A removal below level 7 has not ended the delegations to the agent.
            let is_present = |id: &&AgentId| !self.core.level.records_departures() || self.present_agent(id).is_ok();
            let of = |id| self.delegations.delegate_of(id, kind, category, now).filter(is_present);
            let mut delegate = of(&agent.id)?;
            if self.core.level.passes_delegated_votes_on() {
                // A delegate who is not an elector passes the votes on to its own delegate.
                for _ in 1..HOPS_MAX {
                    if index_of(delegate).is_some() {
                        break;
                    }
                    delegate = of(delegate)?;
                }
            }
            index_of(delegate).filter(|_| *delegate != agent.id)
        };
        let electors = members.iter().map(|agent| {
            let (power, zero) = self.power_of(agent, source, now);
            Elector {
                agent: agent.no,
                id: agent.id.clone(),
                power,
                zero,
                credits: agent.weight_in_votes().saturating_mul(policy.credits_per_weight),
                delegate: if document.is_approval() { None } else { delegate(agent) },
                ignored_delegate: None,
            }
        });
        Ok(ElectorateRecord { electors: electors.collect() })
    }
}

impl Ledger {
    /// Removes the electors who are not attested. The others keep their power and their delegates.
    pub(crate) fn only_attested(&self, electorate: ElectorateRecord) -> ElectorateRecord {
        let is_attested = |elector: &Elector| {
            let agent = self.agents.get(&elector.id);
            agent.is_some_and(|agent| agent.is_attested)
        };
        let new_indices: BTreeMap<u32, u32> = (0..)
            .zip(&electorate.electors)
            .filter(|(_, elector)| is_attested(elector))
            .map(|(before, _)| before)
            .zip(0..)
            .collect();
        let electors = (0..).zip(electorate.electors).filter(|(before, _)| new_indices.contains_key(before));
        ElectorateRecord {
            electors: electors
                .map(|(_, elector)| Elector {
                    delegate: elector.delegate.and_then(|index| new_indices.get(&index).copied()),
                    ignored_delegate: elector.ignored_delegate.and_then(|index| new_indices.get(&index).copied()),
                    ..elector
                })
                .collect(),
        }
    }
}

impl AgentId {
    /// Returns true if this is the id of `host`, or of a guest that `host` hosts.
    pub fn is_of(&self, host: &Self) -> bool {
        let rest = self.as_str().strip_prefix(host.as_str());
        rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(':'))
    }
}

impl FrozenTerms {
    /// Sets the terms that depend on the electorate. `quorum` is the share of electors for which the author asks.
    pub fn set_electorate(&mut self, electorate: &ElectorateRecord, quorum: Option<Ratio>) {
        let electors = &electorate.electors;
        self.electorate_size = u64::try_from(electors.len()).unwrap_or(u64::MAX);
        self.power_total =
            electors.iter().fold(0, |sum, elector| u128::saturating_add(sum, u128::from(elector.power.0)));
        self.electorate_root = electorate.root();
        self.quorum_required = self.quorum_of(quorum);
    }

    /// Returns the number of voters that make a quorum. `asked` is the share of electors for which the author asks.
    pub(crate) fn quorum_of(&self, asked: Option<Ratio>) -> u64 {
        let of_policy = self.policy.quorum_of(self.electorate_size, asked);
        match self.joint_key {
            Some(_) => of_policy.max(SECRET_BALLOTS_MIN),
            None => of_policy,
        }
    }
}

impl ElectorateFilter {
    /// Returns true if the filter allows this type of agent.
    pub(crate) fn allows_type(&self, agent_type: AgentType) -> bool {
        let types = self.types.as_ref();
        types.is_none_or(|types| types.contains(&agent_type))
    }

    pub(crate) fn matches(&self, agent: &AgentSummary) -> bool {
        self.allows_type(agent.agent_type)
            && self.attested.is_none_or(|attested| attested == agent.is_attested)
            && self.groups.as_ref().is_none_or(|groups| agent.is_in_any(groups))
    }
}

impl ElectorateRecord {
    /// Marks the delegates that the author's settings keep from counting. `by_default` has the same electors under the
    /// document's [plain form](Document::plain_form), if the author has chosen another one.
    pub(crate) fn mark_ignored_delegates(&mut self, by_default: Option<Self>, is_secret: bool) {
        let mut by_default = by_default.into_iter().flat_map(|it| it.electors);
        for elector in &mut self.electors {
            let delegate = elector.delegate.or(by_default.next().and_then(|it| it.delegate));
            elector.ignored_delegate = delegate.filter(|_| is_secret || elector.delegate.is_none());
        }
    }

    /// Returns the RFC 6962 root over the [leaves](Elector::leaf) of the electors.
    pub fn root(&self) -> aegis_crypto::Digest {
        merkle::root(self.electors.iter().map(Elector::leaf))
    }
}

impl Elector {
    /// Returns the elector's leaf in the Merkle tree, which every ballot signs: the length of the id in bytes, the id,
    /// the power, the credits, and the index of the delegate counted from 1, or 0 without a delegate. Numbers are
    /// 64-bit big-endian integers.
    pub fn leaf(&self) -> Vec<u8> {
        let id = self.id.as_str().as_bytes();
        let len = u64::try_from(id.len()).unwrap_or(u64::MAX);
        let delegate = self.delegate.map_or(0, |index| u64::from(index).saturating_add(1));
        [
            &len.to_be_bytes()[..],
            id,
            &self.power.0.to_be_bytes(),
            &u64::from(self.credits).to_be_bytes(),
            &delegate.to_be_bytes(),
        ]
        .concat()
    }

    /// Creates an elector from a bundle. Bundles contain ids, but no agent numbers.
    pub const fn of_bundle(
        id: AgentId,
        power: Ppb,
        credits: u32,
        [delegate, ignored_delegate]: [Option<u32>; 2],
    ) -> Self {
        Self { agent: AgentNo(0), id, power, zero: None, credits, delegate, ignored_delegate }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tables::Report;

    fn report(all: u64) -> Report {
        Report {
            measured_at: 0,
            phi_ppb: all,
            coherence_ppb: all,
            stability_ppb: all,
            divergence_ppb: Ppb::ONE.0 - all,
            consciousness_level_ppb: all,
        }
    }

    #[test]
    fn a_report_changes_power_by_a_limited_amount() {
        let half = power_after(None, &report(500_000_000), &ReportWeights::default());
        assert_eq!(half, Ppb(500_000_000), "the first report did not take full effect");
        let after = |level| power_after(Some(half), &report(level), &ReportWeights::default());
        assert_eq!(after(550_000_000), half, "a small difference changed the power");
        assert_eq!(after(450_000_000), half);
        assert_eq!(after(560_000_000), Ppb(560_000_000));
        assert_eq!(after(1_000_000_000), Ppb(600_000_000));
        assert_eq!(after(0), Ppb(400_000_000));
    }
}
