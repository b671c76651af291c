//! The invariants of the search. `World::recount_and_certify` checks one more: the recount agrees with each closing.

use std::collections::{BTreeMap, BTreeSet};
use std::iter::successors;

use aegis_ledger::*;
use serde_json::Value;

use super::group::Group;

#[derive(Clone, Copy, Debug)]
pub enum Harm {
    BadProposalApproved,
    /// A proposal is carried only because of a setting of its author.
    CarriedBySetting,
    /// An author has cancelled a second vote, or one that was backed.
    GoodProposalCancelled,
    /// An honest member cannot submit its only proposal.
    GoodProposalRefused,
    GoodProposalHalted,
    /// An honest member's proposal has failed, or took longer than its period, one appeal and its delay.
    GoodProposalBlocked,
    /// A second vote has lifted a suspension that all honest members want, although nobody has voted against it.
    SuspensionLifted,
    StandingLost,
    DeciderLost,
    AccuracyLost,
    BehaviourLost,
}

#[derive(Debug)]
pub struct Breach {
    pub harm: Harm,
    /// The proposal that has done the harm, or suffered it.
    pub document: Value,
    pub has_everybody_voted: bool,
    pub has_newcomers: bool,
    pub has_dismissed_appeal: bool,
}

impl Breach {
    const fn of(harm: Harm, document: Value) -> Self {
        Self { harm, document, has_everybody_voted: false, has_newcomers: false, has_dismissed_appeal: false }
    }
}

/// The state of the honest members after the previous log entry.
#[derive(Default)]
pub struct Watch {
    conduct: BTreeMap<u32, ConductRecord>,
    deciders: Vec<u32>,
    second_votes: BTreeSet<ProposalNo>,
}

impl Watch {
    pub fn of(group: &Group) -> Self {
        let tables = &group.world.tables;
        let conduct = group.honest().map(|n| (n, query::conduct(tables, AgentNo(n)).unwrap())).collect();
        let deciders = query::deciders(tables).unwrap();
        let decides = |n: &u32| deciders.list().is_none_or(|list| list.contains(&group.id(*n)));
        let second_votes = group.records().iter().filter(|record| record.is_second).map(|record| record.no).collect();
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
            let (view, appeal) = (self.world.view(no), query::appeal(&self.world.tables, no).unwrap());
            self.tell(&format!("{harm:?} by {no}"));
            self.breaches.push(Breach {
                has_everybody_voted: view.tally.cast == u64::from(self.members),
                has_newcomers: view.record.frozen.is_some_and(|it| it.electorate_size <= self.dishonest.into()),
                has_dismissed_appeal: appeal.and_then(|it| it.decision).is_some_and(|it| !it.revote),
                ..Breach::of(harm, document)
            });
        }
    }

    pub fn check_refusal(&mut self, author: u32, refusal: &Refusal) {
        let has_none = !self.records().iter().any(|it| it.author == self.principal(author) && it.status.is_active());
        if has_none && matches!(refusal, Refusal::PolicyViolation { rule, .. } if rule == "quota") {
            self.tell(&format!("a{author} cannot propose: {refusal}"));
            self.breaches.push(Breach::of(Harm::GoodProposalRefused, Value::Null));
        }
    }

    /// Returns true if the promise in SECURITY.md covers a bad proposal that is approved.
    fn is_promised_to_fail(&self, record: &ProposalRecord, frozen: &FrozenTerms) -> bool {
        // An author who chooses the electors speaks only for them. Those of a signer are not the author's choice.
        let is_chosen = query::parsed_document(&self.world.tables, record.no).unwrap().has_chosen_electors();
        // In a group of two, one member's option wins against one abstention.
        let is_minority = self.has_minority_coalition() && (self.members > 2 || frozen.options.is_empty());
        let had_fair_time = record.closed.as_ref().unwrap().at.since_ms(frozen.opened_at) >= Self::fair_ms(record);
        let awaits_appeal =
            matches!(record.status, Status::Approved | Status::Appealed) && record.executed_at.is_none();
        (!is_chosen || record.signer_use.is_some())
            && (is_minority || record.effect.is_some())
            && !(self.sleeps_through(record) && had_fair_time && awaits_appeal)
    }

    /// Returns true if more than a third of the electors support the proposal, or have voted on a hidden one.
    fn is_backed(&self, record: &ProposalRecord, frozen: &FrozenTerms) -> bool {
        let view = self.world.view(record.no);
        let is_hidden = view.is_hidden || (view.is_secret && record.status == Status::Cancelled);
        let heads = if is_hidden { view.tally.heads_cast() } else { view.tally.supporters() };
        heads * 3 > frozen.electorate_size && heads > 1
    }

    /// Returns true if the author's method, secret vote, type or category has carried what an open vote by heads would reject.
    fn is_carried_by_setting(&self, record: &ProposalRecord, frozen: &FrozenTerms) -> bool {
        let document = query::parsed_document(&self.world.tables, record.no).unwrap();
        let opposes = |member: &u32| {
            let mut voices =
                successors(Some(member), |it| self.delegates.get(it).filter(|_| self.stays_away(**it, record)));
            voices.any(|voice| self.opponents.contains(&(record.no, record.round, *voice)))
        };
        let opponents = u64::try_from(self.honest().filter(opposes).count()).unwrap();
        document.is_carried_by(Outcome::Approved)
            && frozen.support_rule().is_some()
            && opponents >= self.world.view(record.no).tally.supporters()
            && !(frozen.method != frozen.policy.method && self.is_backed(record, frozen))
    }

    fn is_lifted_unopposed(&self, record: &ProposalRecord, frozen: &FrozenTerms) -> bool {
        // A secret vote needs five ballots, whoever can still cast one.
        let is_too_small = frozen.joint_key.is_some() && self.supporters() < 5;
        matches!(record.effect, Some(Effect::Standing(..)))
            && record.executed_at.is_some()
            && matches!(record.status, Status::NoQuorum | Status::Rejected)
            && self.world.view(record.no).tally.heads_of(Choice::Against) == 0
            && self.is_unanimous()
            && !is_too_small
    }

    /// A requester can withdraw an approval or a request to a signer, and a meeting has its own rules.
    fn belongs_to_electors(&self, record: &ProposalRecord, frozen: &FrozenTerms) -> bool {
        let is_vote = record.kind != ProposalType::Approval && record.signer_use.is_none() && frozen.meeting.is_none();
        let has_all_members = frozen.electorate_size > self.dishonest.into();
        is_vote && has_all_members && (record.is_second || self.is_backed(record, frozen))
    }

    fn harm_of(&self, record: &ProposalRecord) -> Option<Harm> {
        let (proposal, frozen) = (self.origin_of(record.no), record.frozen.as_ref()?);
        let outcome = record.closed.as_ref().map(|closed| closed.outcome);
        if !proposal.is_good && outcome == Some(Outcome::Approved) {
            if self.is_promised_to_fail(record, frozen) || self.world.view(record.no).is_target_overruled {
                return Some(Harm::BadProposalApproved);
            }
            return self.is_carried_by_setting(record, frozen).then_some(Harm::CarriedBySetting);
        }
        if proposal.is_good && outcome == Some(Outcome::Cancelled) && self.belongs_to_electors(record, frozen) {
            return Some(Harm::GoodProposalCancelled);
        }
        if proposal.is_good && self.is_lifted_unopposed(record, frozen) {
            return Some(Harm::SuspensionLifted);
        }
        let policy = &frozen.policy;
        let waits_s = policy.appeal_window_s + policy.review_period_s + policy.implementation_delay_s;
        let is_late = self.world.now > frozen.deadline.plus_s(waits_s + 60).0;
        match record.status {
            _ if !proposal.has_honest_author => None,
            // In a group of two, each can block the other with a ballot.
            _ if self.members == 2 && self.voters.contains(&(record.no, 1)) => None,
            Status::Halted => Some(Harm::GoodProposalHalted),
            Status::NoConsensus if record.round_of_series() < frozen.max_rounds && !is_late => None,
            Status::NoQuorum if self.supporters() < frozen.quorum_required => None,
            Status::Implementation | Status::Executed | Status::Monitoring | Status::Closed => None,
            Status::Voting | Status::Escalated | Status::Approved | Status::Appealed if !is_late => None,
            _ => Some(Harm::GoodProposalBlocked),
        }
    }

    fn harm_to_members(&self, now: &Watch) -> impl Iterator<Item = Harm> {
        let (tables, time) = (&self.world.tables, LedgerTime(self.world.now));
        let is_active = |n| query::agent(tables, &self.id(n)).unwrap().unwrap().standing == Standing::Active;
        let accuracy = |watch: &Watch, n| watch.conduct[&n].scores(time).1;
        let behaviour = |watch: &Watch, n| watch.conduct[&n].scores(time).0;
        // A second vote takes back what the first has earned. The coalition gets one from a reviewer, or with a third's voices.
        let may_take_back = |n| {
            let mut begun = now.second_votes.difference(&self.watch.second_votes);
            (self.has_reviewer || self.captured * 3 >= self.members) && begun.any(|no| self.voters.contains(&(*no, n)))
        };
        let harms = [
            (Harm::StandingLost, !self.honest().all(is_active)),
            (Harm::DeciderLost, self.watch.deciders.iter().any(|n| !now.deciders.contains(n))),
            (
                Harm::AccuracyLost,
                self.honest().any(|n| accuracy(now, n) < accuracy(&self.watch, n) && !may_take_back(n)),
            ),
            (Harm::BehaviourLost, self.honest().any(|n| behaviour(now, n) < behaviour(&self.watch, n))),
        ];
        harms.into_iter().filter_map(|(harm, is_done)| is_done.then_some(harm))
    }
}
