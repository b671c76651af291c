//! Draws a group, and what its administrators and its members have set up before the search begins.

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
    /// The group is a private space, with a limit on its open proposals.
    Space,
    /// The cluster has another space.
    Neighbours,
    Meeting,
    ApprovalRule,
    SecretVotes,
    Signer,
    /// The group uses the policy `panel`, and nobody gives the truth.
    Panel,
}

impl Setup {
    /// Joint keys take long to make, so they are drawn rarely.
    fn draw(level: Level, random: &mut Rng) -> Self {
        match random.u8(..40) {
            0 => Self::Signer,
            1..3 => Self::SecretVotes,
            3..5 => Self::ApprovalRule,
            5..8 => Self::Meeting,
            8..10 => Self::Neighbours,
            10..14 => Self::Space,
            14..17 => Self::Newcomers,
            17..22 => Self::Deciders,
            22..26 if level.has_records() => Self::Panel,
            _ => Self::Plain,
        }
    }
}

impl Group {
    pub fn draw(level: Level, random: &mut Rng) -> Self {
        // With 4, 7 and 10 members, the coalition is just below a third.
        let (members, setup) =
            (random.choice([4, 4, 5, 6, 7, 7, 8, 9, 10, 10, 10]).unwrap(), Setup::draw(level, random));
        let dishonest = (members - 1) / 3;
        let mut group = Self {
            world: World::with_committee_at(level, 4),
            dishonest,
            members,
            captured: dishonest,
            last_supporter: if random.bool() { 2 * dishonest + 1 } else { members },
            abstainer: random.bool().then_some(members),
            random: random.fork(),
            story: vec![format!("{dishonest} of {members} members are dishonest; setup: {setup:?}")],
            ..Self::default()
        };
        group.admit_members(setup, random);
        group.set_up(setup, random);
        group.draw_delegations(random);
        if random.u8(..3) == 0 {
            group.draw_reputations(random);
        }
        group.is_sleepy = group.captured * 3 < members && random.u8(..4) == 0;
        group.story.extend(group.is_sleepy.then(|| "the others miss first votes, and appeal".to_owned()));
        group.watch = Watch::of(&group);
        group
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
                ballots_a_day: None,
                megabytes: None,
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
            if self.act(from, acts::Delegate { scope: DelegationScope::All, to: self.id(to) }).is_ok() {
                self.story.push(format!("a{from} delegates to a{to}"));
                captured.extend(captured.contains(&to).then_some(from));
            }
        }
        self.captured = captured.len().try_into().unwrap();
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
