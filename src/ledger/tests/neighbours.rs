//! Random histories with several spaces, compared with a naive model of permissions. Nobody can do anything in another
//! space, and the counters of each space are right.

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::claims::VoteClaims;
use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;
use serde_json::json;

use crate::history::check;
use crate::replay::{ReplayInterruption, replay};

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

fn steps() -> impl Strategy<Value = Vec<NeighbourStep>> {
    let who = || (0..SPACES, 0..AGENTS);
    let role = (0..Role::ALL.len()).prop_map(|n| Role::ALL[n]);
    let most = || proptest::option::of(1..6_u32);
    let quota =
        (most(), most(), most()).prop_map(|(members, open_proposals, ballots_a_day)| Quota {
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
        1 => (who(), 0..4_usize).prop_map(|(by, back)| NeighbourStep::Cancel { by, back }),
    ];
    proptest::collection::vec(step, 20..100)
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
    log: Log,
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

impl Neighbours {
    /// Creates the spaces, each with an owner.
    fn new() -> Self {
        let mut all = Self {
            world: World::empty(genesis_with(0)),
            log: Log::new(),
            spaces: Default::default(),
            proposals: Vec::new(),
        };
        let raise = Command::RaiseLevel { to: Level::LATEST };
        all.enter(Principal::System, raise).unwrap();
        for number in 0..SPACES {
            if number > 0 {
                let (space, public) = (name(number), false);
                let create = acts::CreateSpace { space, public };
                all.act(Principal::Administrator, create).unwrap();
                let created = query::space(&all.world.tables, &name(number)).unwrap();
                all.spaces[number].id = created.map(|space| space.id);
            }
            let (owner, role) = ((number, 0), Role::Owner);
            all.join(owner).unwrap();
            let agent = all.id(owner);
            let grant = acts::GrantRole { agent, role };
            all.act(Principal::Administrator, grant).unwrap();
            all.spaces[number].members.insert(0, role);
        }
        all
    }

    fn enter(&mut self, principal: Principal, command: Command) -> Result<Receipt, Refusal> {
        let entry = Entry {
            principal,
            request: None,
            command,
        };
        self.log.push((self.world.now, entry.clone()));
        match self.world.apply(entry).outcome? {
            Receipt::Agents(mut receipts) => receipts.remove(0).map(|_| Receipt::Done),
            Receipt::Cast(mut receipts) => receipts.remove(0).map(|_| Receipt::Done),
            receipt => Ok(receipt),
        }
    }

    fn act(&mut self, by: Principal, act: impl Into<Act>) -> Result<Receipt, Refusal> {
        self.enter(by, Command::Act(act.into()))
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

    fn join(&mut self, who: SpaceAgent) -> Result<Receipt, Refusal> {
        let registration = Registration {
            id: Some(self.id(who)),
            ..unattested(key(who))
        };
        let register = Command::RegisterAgents(vec![registration]);
        self.enter(Principal::Administrator, register)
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

    /// Takes a step. Returns the result, and whether the model permits the step.
    fn step(&mut self, step: &NeighbourStep) -> (Result<Receipt, Refusal>, bool) {
        match step {
            NeighbourStep::Wait(ms) => {
                // A vote closes only after the time for late ballots has passed.
                for ms in [*ms, INCLUSION_GRACE_MS + 1] {
                    self.world.now += ms;
                    self.enter(Principal::System, Command::Tick).unwrap();
                }
                (Ok(Receipt::Done), true)
            }
            NeighbourStep::Join(who) => {
                let space = &self.spaces[who.0];
                let is_new = !space.members.contains_key(&who.1) && !space.gone.contains(&who.1);
                let may = is_new && has_room(space.quota.members, space.members.len());
                let done = self.join(*who);
                if done.is_ok() {
                    let space = &mut self.spaces[who.0];
                    space.members.insert(who.1, Role::Member);
                }
                (done, may)
            }
            NeighbourStep::Leave(who) => {
                let may = self.role(*who).is_some();
                let agent = self.id(*who);
                let remove = Command::RemoveAgent { agent };
                let done = self.enter(Principal::Administrator, remove);
                if done.is_ok() {
                    let space = &mut self.spaces[who.0];
                    space.members.remove(&who.1);
                    space.gone.insert(who.1);
                }
                (done, may)
            }
            NeighbourStep::Limit { space, quota } => {
                let limit = acts::LimitSpace {
                    space: name(*space),
                    members: quota.members,
                    open_proposals: quota.open_proposals,
                    ballots_a_day: quota.ballots_a_day,
                    megabytes: quota.megabytes,
                };
                self.spaces[*space].quota = *quota;
                (self.act(Principal::Administrator, limit), true)
            }
            NeighbourStep::Grant { by, to, role } => {
                let is_owner = self.role(*by) == Some(Role::Owner);
                let may = is_owner && by.0 == to.0 && self.role(*to).is_some();
                let (agent, role) = (self.id(*to), *role);
                let done = self.act(self.principal(*by), acts::GrantRole { agent, role });
                if done.is_ok() {
                    self.spaces[to.0].members.insert(to.1, role);
                }
                (done, may)
            }
            NeighbourStep::Propose { by, space } => self.propose(*by, *space),
            NeighbourStep::Vote { by, back } => self.vote(*by, *back),
            NeighbourStep::Cancel { by, back } => {
                let Some(proposal) = self.newest(*back) else {
                    return (Ok(Receipt::Done), true);
                };
                let is_his = proposal.author == *by || self.role(*by) >= Some(Role::Manager);
                let takes_part = self.takes_part(*by, proposal.space);
                let may = takes_part && is_his && self.is_open(proposal);
                let cancel = Command::Step {
                    proposal: proposal.no,
                    step: aegis_ledger::Step::Cancel,
                };
                (self.enter(self.principal(*by), cancel), may)
            }
        }
    }

    fn propose(&mut self, author: SpaceAgent, space: usize) -> (Result<Receipt, Refusal>, bool) {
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
        let bytes = document.len();
        let propose = Command::Propose {
            document,
            signature: None,
        };
        let done = self.enter(self.principal(author), propose);
        if let Ok(Receipt::Proposed { proposal: no, .. }) = &done {
            let members = self.spaces[space].members.iter();
            let electors = members.filter(|(_, role)| **role > Role::Reader);
            self.proposals.push(ExpectedProposal {
                no: *no,
                space,
                author,
                electors: electors.map(|(n, _)| *n).collect(),
            });
            self.spaces[space].bytes += bytes;
        }
        (done, may)
    }

    fn vote(&mut self, voter: SpaceAgent, back: usize) -> (Result<Receipt, Refusal>, bool) {
        let Some(proposal) = self.newest(back) else {
            return (Ok(Receipt::Done), true);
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
        let done = self.enter(Principal::Voters, Command::Cast(vec![ballot]));
        if done.is_ok() {
            let space = &mut self.spaces[voter.0];
            space.bytes += bytes;
            *space.ballots.entry(today).or_default() += 1;
        }
        (done, may)
    }

    /// Checks that the counters of each space are right.
    fn check_accounts(&self) -> Result<(), TestCaseError> {
        for space in &self.spaces[1..] {
            let records = query::spaces(&self.world.tables, None, SPACES).unwrap();
            let mut records = records.items.into_iter();
            let record = records.find(|record| Some(&record.id) == space.id.as_ref());
            let record = record.unwrap();
            prop_assert_eq!(record.members as usize, space.members.len());
            prop_assert_eq!(record.bytes, space.bytes as u64);
            let newest = space.ballots.last_key_value();
            let counted = newest.map(|(day, count)| (*day, *count));
            prop_assert_eq!((record.day, record.ballots), counted.unwrap_or_default());
        }
        Ok(())
    }

    /// Checks that there are no ballots of agents from other spaces.
    fn check_ballots(&self) -> Result<(), TestCaseError> {
        for proposal in &self.proposals {
            let ballots = query::ballots(&self.world.tables, proposal.no, None, 1_000).unwrap();
            for (_, ballot) in ballots.items {
                prop_assert_eq!(&ballot.voter.space(), &self.spaces[proposal.space].id);
            }
        }
        Ok(())
    }
}

#[test]
fn spaces_do_not_affect_each_other() {
    check(steps, |steps| {
        let mut all = Neighbours::new();
        for step in &steps {
            let (done, may) = all.step(step);
            prop_assert_eq!(done.is_ok(), may, "{:?}: {:?}", step, done);
            all.check_accounts()?;
        }
        all.check_ballots()?;
        let Neighbours { world, log, .. } = all;
        for between in [
            ReplayInterruption::Nothing,
            ReplayInterruption::Restart,
            ReplayInterruption::Snapshot,
        ] {
            let again = replay(&world.genesis, &log, 7, between);
            prop_assert_eq!(&again.tables, &world.tables);
            prop_assert_eq!(&again.ledger, &world.ledger);
        }
        Ok(())
    });
}
