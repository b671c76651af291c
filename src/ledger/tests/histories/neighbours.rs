//! Random histories with several spaces, compared with a naive model of permissions. Nobody can do anything in another
//! space, and the counters of each space are right.

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::claims::VoteClaims;
use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;
use serde_json::json;

use crate::driver::{Model, check_model};

/// An agent: the number of its space, where 0 is `default`, and its number in that space.
type SpaceAgent = (usize, u32);

const SPACES: usize = 3;
const AGENTS: u32 = 5;
const DAY_MS: u64 = 86_400_000;
const OPEN_MAX: usize = 10;

#[derive(Clone, Debug)]
enum NeighbourStep {
    Wait(u64),
    Join(SpaceAgent),
    Leave(SpaceAgent),
    Limit {
        space: usize,
        quota: Quota,
    },
    Grant {
        by: SpaceAgent,
        to: SpaceAgent,
        role: Role,
    },
    Propose {
        by: SpaceAgent,
        space: usize,
    },
    /// Votes on the newest proposal, or on an earlier one.
    Vote {
        by: SpaceAgent,
        back: usize,
    },
    Cancel {
        by: SpaceAgent,
        back: usize,
    },
}

/// The expected state of a space.
#[derive(Default)]
struct ExpectedSpace {
    id: Option<SpaceId>,
    members: BTreeMap<u32, Role>,
    gone: BTreeSet<u32>,
    quota: Quota,
    bytes: usize,
    ballots: BTreeMap<u64, u32>,
}

struct ExpectedProposal {
    no: ProposalNo,
    space: usize,
    author: SpaceAgent,
    electors: BTreeSet<u32>,
}

struct Neighbours {
    world: World,
    spaces: [ExpectedSpace; SPACES],
    proposals: Vec<ExpectedProposal>,
}

fn name(space: usize) -> Name {
    format!("space-{space}").parse().unwrap()
}

fn has_room(most: Option<u32>, found: usize) -> bool {
    most.is_none_or(|most| found < most as usize)
}

/// Returns the number of an agent's key.
fn key((space, n): SpaceAgent) -> u32 {
    1 + n + AGENTS * u32::try_from(space).unwrap()
}

/// Checks that the ledger has accepted a command if and only if the model permits it.
#[track_caller]
fn expecting<T: std::fmt::Debug>(may: bool, done: Result<T, Refusal>) -> Option<T> {
    assert_eq!(done.is_ok(), may, "{done:?}");
    done.ok()
}

impl Model for Neighbours {
    type Start = ();
    type Step = NeighbourStep;

    const UNCOUNTED: &[&str] = &["Wait", "Limit"];

    fn histories() -> impl Strategy<Value = ((), Vec<NeighbourStep>)> {
        let who = || (0..SPACES, 0..AGENTS);
        let role = (0..Role::ALL.len()).prop_map(|n| Role::ALL[n]);
        let most = || proptest::option::of(1..6_u32);
        let quota = (most(), most(), most()).prop_map(|(members, open_proposals, ballots_a_day)| Quota {
            members,
            open_proposals,
            ballots_a_day,
            megabytes: None,
        });
        let step = prop_oneof![
            1 => (0..3 * DAY_MS).prop_map(NeighbourStep::Wait),
            3 => who().prop_map(NeighbourStep::Join),
            1 => who().prop_map(NeighbourStep::Leave),
            1 => (1..SPACES, quota).prop_map(|(space, quota)| NeighbourStep::Limit { space, quota }),
            3 => (who(), who(), role).prop_map(|(by, to, role)| NeighbourStep::Grant { by, to, role }),
            4 => (who(), 0..SPACES).prop_map(|(by, space)| NeighbourStep::Propose { by, space }),
            12 => (who(), 0..4_usize).prop_map(|(by, back)| NeighbourStep::Vote { by, back }),
            3 => (who(), 0..2_usize).prop_map(|(by, back)| NeighbourStep::Cancel { by, back }),
        ];
        (Just(()), proptest::collection::vec(step, 20..100))
    }

    /// Creates the spaces, each with an owner.
    fn begin((): ()) -> Self {
        let mut all = Self {
            world: World::recording(genesis_with(0)).raised_to(Level::LATEST),
            spaces: Default::default(),
            proposals: Vec::new(),
        };
        for number in 0..SPACES {
            if number > 0 {
                let (space, public) = (name(number), false);
                all.administer(acts::CreateSpace { space, public });
                let created = query::space(&all.world.tables, &name(number)).unwrap();
                all.spaces[number].id = created.map(|space| space.id);
            }
            all.join((number, 0));
            let (agent, role) = (all.id((number, 0)), Role::Owner);
            all.administer(acts::GrantRole { agent, role });
            all.spaces[number].members.insert(0, role);
        }
        all
    }

    fn world(&self) -> &World {
        &self.world
    }

    fn step(&mut self, step: &NeighbourStep) {
        match *step {
            NeighbourStep::Wait(ms) => {
                // A vote closes only after the time for late ballots has passed.
                for ms in [ms, INCLUSION_GRACE_MS + 1] {
                    self.world.tick_at(self.world.now + ms);
                }
            }
            NeighbourStep::Join(who) => self.join(who),
            NeighbourStep::Leave(who) => {
                let (may, agent) = (self.role(who).is_some(), self.id(who));
                if expecting(may, self.world.admin(Command::RemoveAgent { agent })).is_some() {
                    let space = &mut self.spaces[who.0];
                    space.members.remove(&who.1);
                    space.gone.insert(who.1);
                }
            }
            NeighbourStep::Limit { space, quota } => {
                self.administer(acts::LimitSpace {
                    space: name(space),
                    members: quota.members,
                    open_proposals: quota.open_proposals,
                    ballots_a_day: quota.ballots_a_day,
                    megabytes: quota.megabytes,
                });
                self.spaces[space].quota = quota;
            }
            NeighbourStep::Grant { by, to, role } => {
                let is_owner = self.role(by) == Some(Role::Owner);
                let may = is_owner && by.0 == to.0 && self.role(to).is_some();
                let (by, agent) = (self.principal(by), self.id(to));
                let done = self.world.act(by, acts::GrantRole { agent, role }.into());
                if expecting(may, done).is_some() {
                    self.spaces[to.0].members.insert(to.1, role);
                }
            }
            NeighbourStep::Propose { by, space } => self.propose(by, space),
            NeighbourStep::Vote { by, back } => self.vote(by, back),
            NeighbourStep::Cancel { by, back } => self.cancel(by, back),
        }
        self.check_accounts();
    }

    /// Checks that there are no ballots of agents from other spaces.
    fn finish(&mut self) {
        for proposal in &self.proposals {
            let ballots = query::ballots(&self.world.tables, proposal.no, None, 1_000).unwrap();
            for (_, ballot) in ballots.items {
                assert_eq!(ballot.voter.space(), self.spaces[proposal.space].id);
            }
        }
    }
}

impl Neighbours {
    fn administer(&mut self, act: impl Into<Act>) {
        self.world.admin(Command::Act(act.into())).unwrap();
    }

    fn id(&self, (space, n): SpaceAgent) -> AgentId {
        let id = match &self.spaces[space].id {
            Some(space) => format!("{space}.a{n}"),
            None => format!("a{n}"),
        };
        id.parse().unwrap()
    }

    fn principal(&self, who: SpaceAgent) -> Principal {
        Principal::Agent(self.id(who))
    }

    fn role(&self, (space, n): SpaceAgent) -> Option<Role> {
        self.spaces[space].members.get(&n).copied()
    }

    /// Returns true if an agent is a member of a space and not only a reader.
    fn takes_part(&self, who: SpaceAgent, space: usize) -> bool {
        who.0 == space && self.role(who) > Some(Role::Reader)
    }

    fn newest(&self, back: usize) -> Option<&ExpectedProposal> {
        self.proposals.iter().rev().nth(back)
    }

    fn is_open(&self, proposal: &ExpectedProposal) -> bool {
        self.world.status(proposal.no) == Status::Voting
    }

    fn today(&self) -> u64 {
        self.world.now / DAY_MS
    }

    fn join(&mut self, who: SpaceAgent) {
        let registration = Registration { id: Some(self.id(who)), ..unattested(key(who)) };
        let space = &mut self.spaces[who.0];
        let is_new = !space.members.contains_key(&who.1) && !space.gone.contains(&who.1);
        let may = is_new && has_room(space.quota.members, space.members.len());
        if expecting(may, self.world.register(vec![registration]).remove(0)).is_some() {
            space.members.insert(who.1, Role::Member);
        }
    }

    fn cancel(&mut self, by: SpaceAgent, back: usize) {
        let Some(proposal) = self.newest(back) else {
            return;
        };
        let is_his = proposal.author == by || self.role(by) >= Some(Role::Manager);
        let may = self.takes_part(by, proposal.space) && is_his && self.is_open(proposal);
        let (by, proposal, step) = (self.principal(by), proposal.no, Step::Cancel);
        expecting(may, self.world.run(by, Command::Step { proposal, step }));
    }

    fn propose(&mut self, author: SpaceAgent, space: usize) {
        let open = self.proposals.iter().filter(|one| self.is_open(one));
        let open: Vec<_> = open.map(|one| (one.space, one.author)).collect();
        let in_space = open.iter().filter(|(one, _)| *one == space).count();
        let own = open.iter().filter(|(_, one)| *one == author).count();
        let quota = self.spaces[space].quota.open_proposals;
        let may = self.takes_part(author, space) && has_room(quota, in_space) && own < OPEN_MAX;
        let mut document = json!({
            "title": "T", "description": "D", "type": "decision", "content": {}, "open": true,
        });
        if let Some(id) = &self.spaces[space].id {
            document["space"] = json!(id);
        }
        let document = aegis_crypto::canonicalize(&document.to_string(), 16).unwrap();
        let done = self.world.propose_document(self.principal(author), &document);
        if let Some(no) = expecting(may, done) {
            let members = self.spaces[space].members.iter();
            let electors = members.filter(|(_, role)| **role > Role::Reader);
            self.proposals.push(ExpectedProposal { no, space, author, electors: electors.map(|(n, _)| *n).collect() });
            self.spaces[space].bytes += document.len();
        }
    }

    fn vote(&mut self, voter: SpaceAgent, back: usize) {
        let Some(proposal) = self.newest(back) else {
            return;
        };
        let (space, today) = (&self.spaces[voter.0], self.today());
        let ballots_before = space.ballots.get(&today).copied().unwrap_or(0);
        let may = self.takes_part(voter, proposal.space)
            && proposal.electors.contains(&voter.1)
            && self.is_open(proposal)
            && has_room(space.quota.ballots_a_day, ballots_before as usize);
        let number = self.world.index;
        let claims = VoteClaims {
            sub: self.id(voter).into(),
            jti: number.to_string(),
            seq: Some(number),
            ..self.world.vote(1, proposal.no, Choice::For)
        };
        let ballot = self.world.sign(key(voter), &claims);
        let bytes = ballot.jws.len();
        if expecting(may, self.world.cast_ballot(ballot)).is_some() {
            let space = &mut self.spaces[voter.0];
            space.bytes += bytes;
            *space.ballots.entry(today).or_default() += 1;
        }
    }

    /// Checks that the counters of each space are right.
    fn check_accounts(&self) {
        for space in &self.spaces[1..] {
            let records = query::spaces(&self.world.tables, None, SPACES).unwrap();
            let mut records = records.items.into_iter();
            let record = records.find(|record| Some(&record.id) == space.id.as_ref());
            let record = record.unwrap();
            assert_eq!(record.members as usize, space.members.len());
            assert_eq!(record.bytes, space.bytes as u64);
            let newest = space.ballots.last_key_value();
            let counted = newest.map(|(day, count)| (*day, *count));
            assert_eq!((record.day, record.ballots), counted.unwrap_or_default());
        }
    }
}

#[test]
fn spaces_do_not_affect_each_other() {
    check_model::<Neighbours>();
}
