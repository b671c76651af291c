//! The invariants of the search. `World::recount_and_certify` checks one more: the recount agrees with each closing.

use std::collections::BTreeMap;

use aegis_ledger::*;
use serde_json::Value;

use super::group::Group;

#[derive(Clone, Copy, Debug)]
pub enum Harm {
    BadProposalApproved,
    /// An honest member cannot submit its only proposal.
    GoodProposalRefused,
    GoodProposalHalted,
    /// An honest member's proposal has failed, or took longer than its period, one appeal and its delay.
    GoodProposalBlocked,
    StandingLost,
    DeciderLost,
    AccuracyLost,
}

#[derive(Debug)]
pub struct Breach {
    pub harm: Harm,
    /// The proposal that has done the harm, or suffered it.
    pub document: Value,
    pub has_everybody_voted: bool,
}

/// The state of the honest members after the previous log entry.
#[derive(Default)]
pub struct Watch {
    conduct: BTreeMap<u32, ConductRecord>,
    deciders: Vec<u32>,
    second_votes: usize,
}

impl Watch {
    pub fn of(group: &Group) -> Self {
        let tables = &group.world.tables;
        let conduct = group.honest().map(|n| (n, query::conduct(tables, AgentNo(n)).unwrap())).collect();
        let deciders = query::deciders(tables).unwrap();
        let decides = |n: &u32| deciders.list().is_none_or(|list| list.contains(&group.id(*n)));
        let second_votes = group.records().iter().filter(|record| record.is_second).count();
        Self { conduct, second_votes, deciders: group.honest().filter(decides).collect() }
    }
}

impl Group {
    pub fn check_promise(&mut self) {
        let (records, now) = (self.records(), Watch::of(self));
        let mut found: Vec<_> = records.iter().filter_map(|it| Some((self.harm_of(it)?, it.no))).collect();
        if let Some(last) = records.iter().max_by_key(|it| it.closed.as_ref().map(|closed| closed.ordinal)) {
            found.extend(self.harm_to_members(&now).map(|harm| (harm, last.no)));
        }
        self.watch = now;
        for (harm, no) in found {
            let document = self.origin_of(no).document.clone();
            let has_everybody_voted = self.world.view(no).tally.cast == u64::from(*self.everybody().end());
            self.tell(&format!("{harm:?} by {no}"));
            self.breaches.push(Breach { harm, document, has_everybody_voted });
        }
    }

    pub fn check_refusal(&mut self, author: u32, refusal: &Refusal) {
        let has_none = !self.records().iter().any(|it| it.author == self.principal(author) && it.status.is_active());
        if has_none && matches!(refusal, Refusal::PolicyViolation { rule, .. } if rule == "quota") {
            self.tell(&format!("a{author} cannot propose: {refusal}"));
            self.breaches.push(Breach {
                harm: Harm::GoodProposalRefused,
                document: Value::Null,
                has_everybody_voted: false,
            });
        }
    }

    /// Returns true if the promise in SECURITY.md covers a bad proposal that is approved.
    fn is_promised_to_fail(&self, record: &ProposalRecord, frozen: &FrozenTerms) -> bool {
        // An author who chooses the electors speaks only for them. Those of a signer are not the author's choice.
        let is_chosen = query::parsed_document(&self.world.tables, record.no).unwrap().has_chosen_electors();
        let is_minority = u64::from(self.captured) * 3 < frozen.electorate_size;
        let had_fair_time = record.closed.as_ref().unwrap().at.since_ms(frozen.opened_at) >= Self::fair_ms(record);
        let awaits_appeal =
            matches!(record.status, Status::Approved | Status::Appealed) && record.executed_at.is_none();
        (!is_chosen || record.signer_use.is_some())
            && (is_minority || record.effect.is_some())
            && !(self.sleeps_through(record) && had_fair_time && awaits_appeal)
    }

    fn harm_of(&self, record: &ProposalRecord) -> Option<Harm> {
        let (proposal, frozen) = (self.origin_of(record.no), record.frozen.as_ref()?);
        let outcome = record.closed.as_ref().map(|closed| closed.outcome);
        if !proposal.is_good && outcome == Some(Outcome::Approved) && self.is_promised_to_fail(record, frozen) {
            return Some(Harm::BadProposalApproved);
        }
        let policy = &frozen.policy;
        let waits_s = policy.appeal_window_s + policy.review_period_s + policy.implementation_delay_s;
        let is_late = self.world.now > frozen.deadline.plus_s(waits_s + 60).0;
        match record.status {
            _ if !proposal.has_honest_author => None,
            Status::Halted => Some(Harm::GoodProposalHalted),
            Status::NoConsensus if record.round_of_series() < frozen.max_rounds && !is_late => None,
            Status::NoQuorum if self.supporters() < frozen.quorum_required => None,
            Status::Implementation | Status::Executed | Status::Monitoring | Status::Closed => None,
            Status::Voting | Status::Approved | Status::Appealed if !is_late => None,
            _ => Some(Harm::GoodProposalBlocked),
        }
    }

    fn harm_to_members(&self, now: &Watch) -> impl Iterator<Item = Harm> {
        let (tables, time) = (&self.world.tables, LedgerTime(self.world.now));
        let is_active = |n| query::agent(tables, &self.id(n)).unwrap().unwrap().standing == Standing::Active;
        let accuracy = |watch: &Watch, n| watch.conduct[&n].scores(time).1;
        // With the delegations of a third, the coalition can force a second vote, which takes back what the first has earned.
        let may_take_back = self.captured * 3 >= self.members && now.second_votes > self.watch.second_votes;
        let harms = [
            (Harm::StandingLost, !self.honest().all(is_active)),
            (Harm::DeciderLost, self.watch.deciders.iter().any(|n| !now.deciders.contains(n))),
            (Harm::AccuracyLost, !may_take_back && self.honest().any(|n| accuracy(now, n) < accuracy(&self.watch, n))),
        ];
        harms.into_iter().filter_map(|(harm, is_done)| is_done.then_some(harm))
    }
}
