//! A cluster with its members. The honest ones know which proposals are good, and answer within the fair time.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use aegis_ledger::*;
use aegis_testkit::*;
use fastrand::Rng;
use serde_json::Value;

use super::promise::{Breach, Watch};

const DAY_MS: u64 = 86_400_000;

pub struct Proposal {
    pub document: Value,
    pub is_good: bool,
    pub has_honest_author: bool,
}

pub struct Group {
    pub world: World,
    /// The members `a1` to `a<dishonest>` are the coalition.
    dishonest: u32,
    members: u32,
    /// Later members ignore good proposals. The supporters are still more than the coalition.
    last_supporter: u32,
    abstainer: Option<u32>,
    pub proposals: BTreeMap<ProposalNo, Proposal>,
    /// The answers that honest members will give, as time, proposal, round and member.
    answers: BTreeSet<(u64, ProposalNo, u32, u32)>,
    announced_rounds: BTreeSet<(ProposalNo, u32)>,
    random: Rng,
    pub watch: Watch,
    pub breaches: Vec<Breach>,
    pub story: Vec<String>,
}

impl Group {
    pub fn draw(level: Level, random: &mut Rng) -> Self {
        // With 4, 7 and 10 members, the coalition is just below a third.
        let members = random.choice([4, 4, 5, 6, 7, 7, 8, 9, 10, 10, 10]).unwrap();
        let dishonest = (members - 1) / 3;
        let mut group = Self {
            world: World::with_committee_at(level, 4).and_agents(members),
            dishonest,
            members,
            last_supporter: if random.bool() { 2 * dishonest + 1 } else { members },
            abstainer: (random.u8(..3) == 0).then_some(members),
            proposals: BTreeMap::new(),
            answers: BTreeSet::new(),
            announced_rounds: BTreeSet::new(),
            random: random.fork(),
            watch: Watch::default(),
            breaches: Vec::new(),
            story: vec![format!("{dishonest} of {members} members are dishonest")],
        };
        if random.u8(..3) == 0 {
            let deciders = (1..=random.u32(3 * dishonest + 1..=members)).map(id).collect();
            group.world.act(Principal::Administrator, acts::NameDeciders { deciders }.into()).unwrap();
        }
        for from in (dishonest + 1..=group.last_supporter).filter(|_| random.u8(..5) == 0).collect::<Vec<_>>() {
            let (scope, to) = (DelegationScope::All, id(random.u32(1..from)));
            group.story.push(format!("a{from} delegates to {to}"));
            group.world.act(agent(from), acts::Delegate { scope, to }.into()).ok();
        }
        if random.u8(..3) == 0 {
            group.draw_reputations(random);
        }
        group.watch = Watch::of(&group);
        group
    }

    fn draw_reputations(&mut self, random: &mut Rng) {
        for member in 1..=self.members {
            let accuracy = Ppb(random.choice([0, 100_000_000, 500_000_000, 1_000_000_000]).unwrap());
            let conduct = ConductRecord { accuracy, since: LedgerTime(self.world.now), ..ConductRecord::default() };
            self.world.tables.write(vec![conduct.put(key::agent_no(AgentNo(member)))]);
            self.story.push(format!("a{member} has the accuracy {accuracy}"));
        }
        self.world.ledger = Ledger::load(&self.world.tables, &self.world.genesis).unwrap();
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

    pub fn propose(&mut self, author: u32, document: Value, is_good: bool) -> Result<ProposalNo, Refusal> {
        let no = self.world.propose_document(agent(author), &document.to_string())?;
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
        let said = match (frozen.method, first, side) {
            (_, _, Choice::Abstain) | (_, Some(_), Choice::Against) => Choice::Abstain.as_str().into(),
            (Method::Quadratic, _, _) => allocation(&[(first.unwrap_or(side.as_str()), credits)]),
            (Method::Approval | Method::Budget, Some(option), _) => approvals(&[option]),
            (Method::RankedChoice | Method::Condorcet, Some(option), _) => ranking(&[option]),
            _ => first.unwrap_or(side.as_str()).into(),
        };
        let (jti, event) = (self.world.index.to_string(), format!("a{voter} answers {said:?} on {no}, seq {seq:?}"));
        let cast = self.world.cast_altered(voter, no, |claims| {
            (claims.said, claims.confidence, claims.jti, claims.seq) = (said, confidence.to_owned(), jti, seq);
        });
        self.tell(&format!("{event}: {}", cast.map_or_else(|refusal| refusal.code(), |_| "counted")));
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
            self.world.settle();
            self.check_promise();
        }
        for record in self.records() {
            if record.status == Status::Voting && self.announced_rounds.insert((record.no, record.round)) {
                self.plan_answers(&record);
            }
        }
    }

    pub fn records(&self) -> Vec<ProposalRecord> {
        let read = |no| ProposalRecord::read(&self.world.tables, &key::proposal(ProposalNo(no))).unwrap().unwrap();
        (1..=self.world.ledger.core().proposals).map(read).collect()
    }

    fn plan_answers(&mut self, record: &ProposalRecord) {
        let policy = &record.frozen.as_ref().unwrap().policy;
        let period_ms = policy.voting_period_s * 1_000 / u64::from(policy.max_rounds);
        let fair_ms = if record.effect.is_some() { period_ms } else { period_ms.min(DAY_MS) };
        let is_good = self.origin_of(record.no).is_good;
        for member in self.honest().filter(|member| !is_good || *member <= self.last_supporter) {
            let delay_ms = self.random.choice([0, 2_000, 60_000, fair_ms / 2, fair_ms - 1_000]).unwrap();
            self.answers.insert((self.world.now + delay_ms, record.no, record.round, member));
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
                    self.vote(member, no, side, confidence, None);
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

    /// Lets everything run to its end.
    pub fn finish(&mut self) {
        while self.breaches.is_empty() && self.wait_for_next_event() {}
    }
}
