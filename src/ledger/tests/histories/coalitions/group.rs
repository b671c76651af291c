//! A cluster with its members. The honest ones know which proposals are good, and answer within the fair time.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use aegis_crypto::Digest;
use aegis_crypto::claims::BallotAnswer;
use aegis_ledger::*;
use aegis_testkit::*;
use fastrand::Rng;
use serde_json::Value;

use super::promise::{Breach, Watch};
use crate::seats::{SeatWorld as _, Seats};

const DAY_MS: u64 = 86_400_000;

pub struct Proposal {
    pub document: Value,
    pub is_good: bool,
    pub has_honest_author: bool,
}

#[derive(Default)]
pub struct Group {
    pub world: World,
    /// The members `a1` to `a<dishonest>` are the coalition.
    pub dishonest: u32,
    pub members: u32,
    /// The number of the dishonest members, and of those whose delegations lead to one.
    pub captured: u32,
    /// Later members ignore good proposals. The supporters are still more than the coalition.
    pub last_supporter: u32,
    pub abstainer: Option<u32>,
    /// Whether the honest members miss the first vote on a bad proposal, and only appeal.
    pub is_sleepy: bool,
    /// The delegate of each honest member who has one.
    pub delegates: BTreeMap<u32, u32>,
    pub scope: DelegationScope,
    /// These members have an honest delegate, and answer only what their delegation is not meant for.
    pub away: BTreeSet<u32>,
    /// Whether an honest administrator decides each appeal at once.
    pub has_reviewer: bool,
    /// Whether a proposal that all honest members support passes with every method.
    pub allows_any_method: bool,
    pub space: Option<SpaceId>,
    pub meeting: Option<Digest>,
    /// Whether the group is a body of a federation.
    pub relays: bool,
    /// `None` unless the committee makes joint keys.
    pub seats: Option<Seats>,
    pub proposals: BTreeMap<ProposalNo, Proposal>,
    /// The ballots and appeals that honest members will send, as time, proposal, round and member.
    pub answers: BTreeSet<(u64, ProposalNo, u32, u32)>,
    /// The honest members who have voted against a proposal, by proposal and round.
    pub opponents: BTreeSet<(ProposalNo, u32, u32)>,
    /// All members who have cast a ballot, by proposal.
    pub voters: BTreeSet<(ProposalNo, u32)>,
    pub announced: BTreeSet<(ProposalNo, u32, &'static str)>,
    pub random: Rng,
    pub watch: Watch,
    pub breaches: Vec<Breach>,
    pub story: Vec<String>,
}

impl Group {
    pub fn id(&self, member: u32) -> AgentId {
        self.space.as_ref().map_or_else(|| id(member), |space| format!("{space}.a{member}").parse().unwrap())
    }

    pub fn principal(&self, member: u32) -> Principal {
        Principal::Agent(self.id(member))
    }

    pub fn act(&mut self, member: u32, act: impl Into<Act>) -> Result<Receipt, Refusal> {
        self.world.order_by(self.principal(member), member, Ordered::Act(act.into()))
    }

    pub const fn coalition(&self) -> RangeInclusive<u32> {
        1..=self.dishonest
    }

    pub const fn honest(&self) -> RangeInclusive<u32> {
        self.dishonest + 1..=self.members
    }

    pub const fn everybody(&self) -> RangeInclusive<u32> {
        1..=self.members
    }

    pub fn supporters(&self) -> u64 {
        (self.last_supporter - self.dishonest).into()
    }

    pub fn tell(&mut self, event: &str) {
        self.story.push(format!("{:>9} s  {event}", (self.world.now - START_MS) / 1_000));
    }

    pub fn propose(&mut self, author: u32, mut document: Value, is_good: bool) -> Result<ProposalNo, Refusal> {
        let no = match &self.space {
            Some(space) => {
                document["space"] = space.to_string().into();
                self.world.propose_document(self.principal(author), &document.to_string())?
            }
            None => self.world.propose_signed(author, &document.to_string())?,
        };
        self.tell(&format!("a{author} proposes {no}, which is {}: {document}", if is_good { "good" } else { "bad" }));
        self.proposals.insert(no, Proposal { document, is_good, has_honest_author: author > self.dishonest });
        self.react();
        Ok(no)
    }

    /// Casts the ballot that is closest to `side`. With options, somebody who opposes all of them can only abstain.
    pub fn vote(&mut self, voter: u32, no: ProposalNo, side: Choice, confidence: &str, seq: Option<u64>) {
        let Some(frozen) = self.world.view(no).record.frozen else { return };
        let first = frozen.options.first().map(|it| it.id.as_str());
        let credits = frozen.policy.credits_per_weight;
        let chosen = match (first, side) {
            (_, Choice::Abstain) | (Some(_), Choice::Against) => None,
            _ => Some(first.unwrap_or(side.as_str())),
        };
        let mut claims = self.world.vote(voter, no, side);
        claims.said = match (frozen.method, chosen) {
            _ if frozen.joint_key.is_some() => {
                BallotAnswer::Encrypted(self.world.encrypt_as(&self.id(voter), no, &[chosen.unwrap_or("abstain")]))
            }
            (_, None) => Choice::Abstain.as_str().into(),
            (Method::Quadratic, Some(chosen)) => allocation(&[(chosen, credits)]),
            (Method::Approval | Method::Budget, Some(option)) => approvals(&[option]),
            (Method::RankedChoice | Method::Condorcet, Some(option)) => ranking(&[option]),
            (_, Some(chosen)) => chosen.into(),
        };
        (claims.sub, claims.jti, claims.seq) = (self.id(voter).into(), self.world.index.to_string(), seq);
        let mut reason = None;
        if frozen.method == Method::ConfidenceWeighted {
            confidence.clone_into(&mut claims.confidence);
            let gives_reason = self.origin_of(no).has_honest_author || self.random.u8(..5) > 0;
            reason = gives_reason.then(|| format!("The reason of a{voter} is {}", Digest::of(&claims.jti)));
            claims.justification_sha256 = reason.as_ref().map(Digest::of);
        }
        let cast = self.world.cast_ballot(Ballot { justification: reason, ..self.world.sign(voter, &claims) });
        if cast.is_ok() {
            self.voters.insert((no, voter));
        }
        if cast.is_ok() && voter > self.dishonest && side == Choice::Against {
            self.opponents.insert((no, claims.round, voter));
        }
        let (answer, receipt) =
            (chosen.unwrap_or("abstain"), cast.map_or_else(|refusal| refusal.code(), |_| "counted"));
        self.tell(&format!(
            "a{voter} answers {answer} on {no}, confidence {}, seq {seq:?}: {receipt}",
            claims.confidence
        ));
        self.react();
    }

    /// Lets the committee and the honest members react to the last log entry, and checks the promise.
    pub fn react(&mut self) {
        self.check_promise();
        while let Some((_, waiting)) = query::uncertified(&self.world.tables, None, 1).unwrap().items.pop() {
            let record = self.world.view(waiting.proposal).record;
            self.tell(&format!("{} closes as {}", record.no, record.status.as_str()));
            if record.frozen.is_some() {
                self.world.recount_and_certify(record.no);
            } else {
                self.world.certify(record.closed.unwrap().ordinal.0);
            }
            if let Some(seats) = self.seats.as_mut().filter(|_| self.world.view(record.no).is_secret) {
                seats.work(&mut self.world);
            }
            self.world.settle();
            self.check_promise();
        }
        for record in self.records() {
            if self.announced.insert((record.no, record.round, record.status.as_str())) {
                self.plan_answers(&record);
            }
            if self.review(&record) {
                return self.react();
            }
        }
    }

    /// Lets the arbiter or the reviewer decide, if the proposal waits for one. A reviewer can err in favour of an appeal.
    fn review(&mut self, record: &ProposalRecord) -> bool {
        let (proposal, reason) = (record.no, "It is right".to_owned());
        if record.status == Status::Escalated {
            let approve = self.origin_of(proposal).is_good;
            self.act(self.members, acts::Rule { proposal, approve, reason }).unwrap();
            self.tell(&format!("the arbiter rules on {proposal}: {approve}"));
        } else if record.status == Status::Appealed && self.has_reviewer {
            let appeal = query::appeal(&self.world.tables, proposal).unwrap().unwrap();
            let is_sham = self.coalition().any(|member| appeal.appellants[0].agent == self.id(member));
            let revote = !is_sham || self.random.u8(..3) == 0;
            self.world.act(Principal::Administrator, acts::DecideAppeal { proposal, revote, reason }.into()).unwrap();
            self.tell(&format!("the reviewer {} the appeal", if revote { "grants" } else { "dismisses" }));
        } else {
            return false;
        }
        true
    }

    pub fn records(&self) -> Vec<ProposalRecord> {
        let read = |no| ProposalRecord::read(&self.world.tables, ProposalNo(no)).unwrap().unwrap();
        (1..=self.world.ledger.core().proposals).map(read).collect()
    }

    /// Returns the time within which honest members answer.
    pub fn fair_ms(record: &ProposalRecord) -> u64 {
        let policy = &record.frozen.as_ref().unwrap().policy;
        let period_ms = policy.voting_period_s * 1_000 / u64::from(policy.max_rounds);
        match record.effect {
            _ if record.meeting().is_some() => room::LAST_CALL_S * 1_000,
            Some(_) => period_ms,
            None => period_ms.min(DAY_MS),
        }
    }

    /// Nothing undoes a change of the committee or a body's ballot, and a meeting and an approval have no appeal.
    pub fn sleeps_through(&self, record: &ProposalRecord) -> bool {
        let can_appeal = record.frozen.as_ref().is_some_and(|it| it.policy.appeal_window_s > 0) && !record.is_second;
        let is_final = !can_appeal || matches!(record.effect, Some(Effect::Committee(_))) || self.relays;
        self.is_sleepy && !is_final && !self.origin_of(record.no).is_good
    }

    /// Returns true if a member leaves a proposal to its delegate. What the proposal does matters, and not its type.
    pub fn stays_away(&self, member: u32, record: &ProposalRecord) -> bool {
        let is_delegated = match (self.scope, &record.effect) {
            (DelegationScope::All, _) => true,
            (DelegationScope::Category(_), Some(Effect::Standing(_, Standing::Terminated | Standing::Escalated))) => {
                false
            }
            (_, effect) => matches!(effect, None | Some(Effect::Standing(..) | Effect::Rollback(_))),
        };
        is_delegated && self.away.contains(&member)
    }

    fn plan_answers(&mut self, record: &ProposalRecord) {
        let (is_good, sleeps) = (self.origin_of(record.no).is_good, self.sleeps_through(record));
        let within_ms = match record.status {
            Status::Voting => Self::fair_ms(record),
            Status::Approved if !is_good => record.frozen.as_ref().unwrap().policy.appeal_window_s.max(1) * 1_000,
            _ => return,
        };
        // Nobody can vote in the seconds in which the simulated seats decrypt.
        let last_ms = within_ms.saturating_sub(if self.seats.is_some() { 60_000 } else { 1_000 });
        let present = self.honest().filter(|member| !self.stays_away(*member, record));
        for member in Vec::from_iter(present.filter(|member| !is_good || *member <= self.last_supporter)) {
            let is_target = matches!(&record.effect, Some(Effect::Standing(target, _)) if *target == self.id(member));
            let delay_ms = self.random.choice([0, 2_000, 60_000, within_ms / 2, within_ms]).unwrap().min(last_ms);
            if !sleeps || is_target || (record.status == Status::Voting) == (self.abstainer == Some(member)) {
                self.answers.insert((self.world.now + delay_ms, record.no, record.round, member));
            }
        }
    }

    /// Returns a proposal, or the first of its series.
    pub fn origin_of(&self, no: ProposalNo) -> &Proposal {
        self.proposals.get(&no).unwrap_or_else(|| &self.proposals[&self.world.view(no).schedule.series.unwrap().first])
    }

    /// Moves to the next honest answer or automatic step. Returns false if there is none.
    pub fn wait_for_next_event(&mut self) -> bool {
        let due = self.world.ledger.next_due().map(|due| due.0 + 1);
        match self.answers.first().copied() {
            Some((at, no, round, member)) if due.is_none_or(|due| at < due) => {
                self.answers.pop_first();
                self.world.now = self.world.now.max(at);
                let record = self.world.view(no).record;
                if (record.status, record.round) == (Status::Voting, round) {
                    let side = if self.origin_of(no).is_good { Choice::For } else { Choice::Against };
                    let side = if self.abstainer == Some(member) { Choice::Abstain } else { side };
                    let confidence = self.random.choice(["0.2", "0.5", "0.8"]).unwrap();
                    let confidence = if self.origin_of(no).has_honest_author { "0.8" } else { confidence };
                    self.vote(member, no, side, confidence, None);
                } else if record.round == round && !self.origin_of(no).is_good {
                    let appeal = self.act(member, acts::Appeal { proposal: no, grounds: "It is bad".to_owned() });
                    self.tell(&format!(
                        "a{member} appeals against {no}: {}",
                        appeal.map_or_else(|it| it.code(), |_| "counted")
                    ));
                    self.react();
                }
            }
            _ => {
                let Some(due) = due else { return false };
                self.world.tick_at(due.max(self.world.now));
                self.react();
            }
        }
        true
    }

    /// Waits until a round has closed, or nothing is left to happen.
    pub fn wait_for_next_closing(&mut self) {
        let closings = self.world.ledger.core().closings;
        while self.world.ledger.core().closings == closings && self.wait_for_next_event() {}
    }

    /// Lets everything run to its end.
    pub fn finish(&mut self) {
        while self.breaches.is_empty() && self.wait_for_next_event() {}
    }
}
