//! Draws a group, and what its administrators and its members have set up before the search begins.

use aegis_crypto::Digest;
use aegis_ledger::*;
use aegis_testkit::room::meeting_plan;
use aegis_testkit::*;
use fastrand::Rng;
use serde_json::json;

use super::group::{Group, Proposal};
use super::moves;
use super::promise::Watch;
use crate::approval_rules::{name, rule};
use crate::seats::Seats;
use crate::signing_seats::{Signing, definition};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Setup {
    Plain,
    Deciders,
    /// The coalition is there first, and proposes before the others join.
    Newcomers,
    /// The group is a private space, with limits.
    Space,
    /// The cluster has another space.
    Neighbours,
    Meeting,
    ApprovalRule,
    SecretVotes,
    Signer,
    /// The group votes on the proposals of a federation.
    Federation,
    /// Larger amounts need higher categories.
    Tiers,
    /// Decisions need two thirds, and an honest arbiter decides after two rounds.
    Arbiter,
    /// The group uses the policy `panel`, and nobody gives the truth.
    Panel,
    /// The group uses the rules for services.
    Services,
}

impl Setup {
    /// Joint keys take long to make, so they are drawn rarely.
    fn draw(level: Level, members: u32, random: &mut Rng) -> Self {
        match random.u8(..44) {
            0..4 => Self::Space,
            4..6 => Self::Neighbours,
            6..8 => Self::Tiers,
            8..11 if members > 2 => Self::Newcomers,
            _ if members < 4 => Self::Plain,
            11 => Self::Signer,
            12 => Self::Federation,
            13..17 if members > 4 => Self::SecretVotes,
            17..19 => Self::ApprovalRule,
            19..22 => Self::Meeting,
            22..26 => Self::Deciders,
            26..29 if level.has_records() => Self::Panel,
            29..32 => Self::Arbiter,
            32..37 if level.has_versions() => Self::Services,
            _ => Self::Plain,
        }
    }

    /// In the other setups, rules of the group keep delegations from counting.
    const fn counts_delegations(self) -> bool {
        !matches!(
            self,
            Self::Deciders | Self::Neighbours | Self::Meeting | Self::ApprovalRule | Self::Signer | Self::Federation
        )
    }
}

impl Group {
    pub fn draw(level: Level, random: &mut Rng) -> Self {
        // With 4, 7 and 10 members, the coalition is just below a third. One of two or three must not decide alone either.
        let members = random.choice([2, 3, 4, 4, 5, 6, 7, 7, 8, 9, 10, 10, 10, 10]).unwrap();
        let (dishonest, setup) = (((members - 1) / 3).max(1), Setup::draw(level, members, random));
        let mut group = Self {
            world: World::with_committee_at(level, 4),
            dishonest,
            members,
            captured: dishonest,
            last_supporter: if random.bool() { members.min(2 * dishonest + 1) } else { members },
            abstainer: (random.bool() && members > 3).then_some(members),
            has_reviewer: random.bool(),
            random: random.fork(),
            story: vec![format!("{dishonest} of {members} members are dishonest; setup: {setup:?}")],
            ..Self::default()
        };
        // In a short vote, a change needs more than half of the electors themselves.
        if setup == Setup::Services {
            (group.last_supporter, group.abstainer) = (members, None);
        }
        group.admit_members(setup, random);
        group.set_up(setup, random);
        if setup.counts_delegations()
            && setup != Setup::Services
            && random.u8(..6) < if setup == Setup::SecretVotes { 4 } else { 1 }
        {
            group.let_members_stay_away(random);
        } else {
            group.draw_delegations(random);
        }
        if random.u8(..3) == 0 {
            group.draw_reputations(random);
        } else {
            group.allows_any_method = group.is_unanimous() && setup != Setup::Panel;
        }
        group.is_sleepy = group.has_minority_coalition() && setup != Setup::Services && random.u8(..3) == 0;
        group.story.extend(group.is_sleepy.then(|| "the others miss first votes, and appeal".to_owned()));
        group.watch = Watch::of(&group);
        group
    }

    /// Returns true if all honest members answer a good proposal themselves.
    pub fn is_unanimous(&self) -> bool {
        self.last_supporter == self.members && self.away.is_empty()
    }

    pub const fn has_minority_coalition(&self) -> bool {
        self.captured == self.dishonest || self.captured * 3 < self.members
    }

    fn administer(&mut self, act: impl Into<Act>) {
        self.world.act(Principal::Administrator, act.into()).unwrap();
    }

    fn admit_members(&mut self, setup: Setup, random: &mut Rng) {
        if setup == Setup::Space {
            let (space, open_proposals) = (name("board"), Some(2));
            self.administer(acts::CreateSpace { space: space.clone(), public: false });
            self.space = Some(query::space(&self.world.tables, &space).unwrap().unwrap().id);
            self.administer(acts::LimitSpace {
                space,
                members: None,
                open_proposals,
                ballots_a_day: random.choice([None, Some(3)]).unwrap(),
                megabytes: random.choice([None, Some(1)]).unwrap(),
            });
        }
        for member in self.everybody() {
            if setup == Setup::Newcomers && member == self.dishonest + 1 {
                let members = std::mem::replace(&mut self.members, self.dishonest);
                for _ in 0..3 {
                    moves::submit(self, 1, random, &json!({}));
                }
                self.members = members;
            }
            let registration = Registration { id: Some(self.id(member)), ..unattested(member) };
            self.world.register(vec![attest(&self.world.genesis, registration, member)]).remove(0).unwrap();
        }
    }

    fn set_up(&mut self, setup: Setup, random: &mut Rng) {
        match setup {
            Setup::Plain | Setup::Newcomers | Setup::Space => {}
            Setup::Deciders => {
                let deciders = (1..=random.u32(3 * self.dishonest + 1..=self.members)).map(id).collect();
                self.administer(acts::NameDeciders { deciders });
            }
            Setup::Neighbours => self.administer(acts::CreateSpace { space: name("club"), public: false }),
            Setup::Panel => self.administer(acts::InstallPanel { space: DEFAULT_SPACE.parse().unwrap() }),
            Setup::Services => {
                for category in Category::ALL {
                    let policies = query::policies(&self.world.tables).unwrap();
                    let policy = policies.get(&RuleSet::Services.policy_name(category)).unwrap().policy.clone();
                    self.administer(acts::InstallPolicy { policy: Box::new(policy), category: Some(category) });
                }
            }
            Setup::Meeting => self.begin_meeting(),
            Setup::ApprovalRule => {
                for member in self.everybody() {
                    self.administer(acts::JoinGroup { agent: id(member), group: name("ops") });
                }
                self.administer(acts::SetApprovalRule { overriders: None, ..rule(&["ops"], self.dishonest + 1) });
            }
            Setup::SecretVotes => {
                self.administer(acts::AllowSecretVotes {});
                self.seats.insert(Seats::default()).work(&mut self.world);
            }
            Setup::Signer => self.define_signer(random.choice([None, Some(Category::Standard)]).unwrap()),
            Setup::Federation => {
                self.relays = true;
                self.define_signer(None);
            }
            Setup::Tiers => self.administer(spending(&json!({}))),
            Setup::Arbiter => {
                let (threshold, arbiter) = (Ratio::new(2, 3).unwrap(), Some(id(self.members)));
                let policy = Policy { threshold, max_rounds: 2, arbiter, ..Policy::all_first(Level::LATEST).remove(0) };
                self.world.install(policy).unwrap();
            }
        }
        for no in (1..=self.world.ledger.core().proposals).map(ProposalNo) {
            self.proposals.entry(no).or_insert(Proposal {
                document: json!({}),
                is_good: true,
                has_honest_author: false,
            });
        }
    }

    /// The last member is the chair. Everybody is there from the start.
    fn begin_meeting(&mut self) {
        let chair = self.members;
        self.administer(acts::GrantRole { agent: id(chair), role: Role::Manager });
        self.world.adopt_rules(self.everybody(), &json!({"quorum_members": self.dishonest + 1}));
        let plan = meeting_plan(&self.world, id(chair), id(chair - 1));
        let Ok(Receipt::MeetingPlanned(meeting)) = self.act(chair, plan.clone()) else { panic!("no meeting") };
        self.act(chair, acts::GiveNotice { meeting, proposals: Vec::new(), agenda: Some("Anything".to_owned()) })
            .unwrap();
        self.world.tick_at(plan.starts_at.0);
        for member in self.everybody() {
            self.act(member, acts::Attend { meeting, leave: false }).unwrap();
        }
        self.meeting = Some(meeting);
    }

    fn define_signer(&mut self, category: Option<Category>) {
        self.administer(acts::AllowSigners {});
        let people = Vec::from_iter(self.everybody());
        let mut definition = definition(self.dishonest + 1, &people, category);
        definition.people.sort();
        if self.relays {
            let settings = BallotSettings { parent: Digest::of("parent"), relay: id(1), secret: false };
            definition.kind = SignerKind::Ballot(settings);
        }
        let mut cluster =
            Signing { world: std::mem::take(&mut self.world), seats: Seats::default(), nonces: [].into() };
        let no = cluster.submit(Principal::Administrator, &SignerSubject::DefineSigner(definition)).unwrap();
        cluster.seats.work(&mut cluster.world);
        cluster.decide(no, &"f".repeat(people.len()));
        assert_eq!(cluster.signer().created_by, no);
        self.world = cluster.world;
    }

    fn draw_delegations(&mut self, random: &mut Rng) {
        let mut captured = Vec::from_iter(self.coalition());
        for from in (self.dishonest + 1..=self.last_supporter).filter(|_| random.u8(..6) == 0).collect::<Vec<_>>() {
            let to = random.u32(1..from);
            if self.delegate(from, to) {
                captured.extend(captured.contains(&to).then_some(from));
            }
        }
        self.captured = captured.len().try_into().unwrap();
    }

    /// The first honest members answer for the others.
    fn let_members_stay_away(&mut self, random: &mut Rng) {
        let last_present = self.dishonest + random.u32(1..=2);
        self.last_supporter = self.members;
        let scopes = [DelegationScope::Type(ProposalType::Decision), DelegationScope::Category(Category::Standard)];
        self.scope = if random.bool() { DelegationScope::All } else { random.choice(scopes).unwrap() };
        for from in
            (last_present + 1..=self.members).filter(|member| self.abstainer != Some(*member)).collect::<Vec<_>>()
        {
            assert!(self.delegate(from, random.u32(self.dishonest + 1..=last_present)));
            self.away.insert(from);
        }
        self.story.push("those who have delegated stay away".to_owned());
    }

    fn delegate(&mut self, from: u32, to: u32) -> bool {
        let is_accepted = self.act(from, acts::Delegate { scope: self.scope, to: self.id(to) }).is_ok();
        if is_accepted {
            self.story.push(format!("a{from} delegates to a{to}: {:?}", self.scope));
            self.delegates.insert(from, to);
        }
        is_accepted
    }

    fn draw_reputations(&mut self, random: &mut Rng) {
        for member in self.everybody() {
            let accuracy = Ppb(random.choice([0, 100_000_000, 500_000_000, 1_000_000_000]).unwrap());
            let conduct = ConductRecord { accuracy, since: LedgerTime(self.world.now), ..ConductRecord::default() };
            self.world.tables.write(vec![conduct.put(AgentNo(member))]);
            self.story.push(format!("a{member} has the accuracy {accuracy}"));
        }
        self.world.ledger = Ledger::load(&self.world.tables, &self.world.genesis).unwrap();
    }
}
