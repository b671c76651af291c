//! Random histories of everything that affects who decides for the cluster: deciders, keys, roles, groups, rules for
//! approvals, requests and overrides. They begin at level 2, and the level rises after some keys have changed.
//!
//! After each entry, the changes are compared with a naive model of `docs/governance.md` and `docs/approvals.md`. At
//! the end, the log is replayed in other ways, and it must still be possible to decide for the cluster.

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::claims::OverrideClaims;
use aegis_crypto::{Digest, Jwk, Kid, Typ, jws};
use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;
use serde_json::{Value, json};

use crate::driver::{Model, Reached, check_model};
use crate::random_acts::newest;

const DAY_MS: u64 = 86_400_000;
const WEEK_MS: u64 = 7 * DAY_MS;
/// The agents of `default` at the beginning of a history.
const FOUNDERS: u32 = 6;
/// An agent that joins `default` later.
const NEWCOMER: u32 = 7;
/// A guest in `default`.
const GUEST: u32 = 8;
/// An agent in another space.
const OUTSIDER: u32 = 9;
const ADMINISTRATORS: u32 = 3;
const FIRST_ADMINISTRATOR: CommandSigner = CommandSigner::Administrator(0);
/// The keys that an agent can get later.
const LATER_KEYS: u32 = 4;

/// The signer of a command.
#[derive(Clone, Copy, Debug, PartialEq)]
enum CommandSigner {
    Administrator(u32),
    Registrar,
    /// An agent with one of its keys.
    Agent(u32, u32),
}

/// An entry of a history.
#[derive(Clone, Debug)]
enum GovernorStep {
    Wait(u64),
    Rise,
    CreateSpace,
    Register(u32),
    Remove(CommandSigner, u32),
    Grant(CommandSigner, u32, Role),
    Name(u32, BTreeSet<u32>),
    RefuseDeciders(CommandSigner),
    AddKey(CommandSigner, u32, u32),
    EndKey(CommandSigner, u32, u32),
    ReplaceKey(u32, u32),
    RefuseKey(CommandSigner, u32, u32),
    Group { by: CommandSigner, agent: u32, joins: bool },
    SetRule { by: CommandSigner, need: u32, veto: bool },
    EndRule(CommandSigner),
    Override(CommandSigner, u32),
    Ask { by: u32, follows_rule: bool },
    Propose(CommandSigner, DecidedChange),
    Cast { by: CommandSigner, choice: Choice, seq: Option<u64> },
    Use(CommandSigner),
    Judge(u32),
    Analyse(u32),
    Certify,
    Restored,
}

/// The change that a decision of `default` makes.
#[derive(Clone, Debug)]
enum DecidedChange {
    Parameter,
    Deciders(BTreeSet<u32>),
    Standing(u32, &'static str),
    TakeBack,
}

fn by() -> impl Strategy<Value = CommandSigner> {
    prop_oneof![
        2 => (0..ADMINISTRATORS).prop_map(CommandSigner::Administrator),
        1 => Just(CommandSigner::Registrar),
        6 => by_agent(),
    ]
}

fn by_agent() -> impl Strategy<Value = CommandSigner> {
    let key = prop_oneof![4 => Just(0), 1 => 0..=LATER_KEYS];
    (1..=OUTSIDER, key).prop_map(|(agent, key)| CommandSigner::Agent(agent, key))
}

fn some_agents() -> impl Strategy<Value = BTreeSet<u32>> {
    let agent = prop_oneof![9 => 1..=FOUNDERS, 1 => 1..=OUTSIDER];
    proptest::collection::btree_set(agent, 1..4)
}

fn of_the_cluster() -> impl Strategy<Value = GovernorStep> {
    let wait = prop_oneof![4 => 1..60_000_u64, 2 => Just(DAY_MS), 2 => Just(WEEK_MS), 1 => Just(WEEK_MS + 1)];
    prop_oneof![
        8 => wait.prop_map(GovernorStep::Wait),
        1 => Just(GovernorStep::CreateSpace),
        2 => (NEWCOMER..=OUTSIDER).prop_map(GovernorStep::Register),
        1 => (by(), 1..=OUTSIDER).prop_map(|(by, agent)| GovernorStep::Remove(by, agent)),
        1 => Just(GovernorStep::Restored),
        6 => Just(GovernorStep::Certify),
        1 => (1..=FOUNDERS).prop_map(GovernorStep::Judge),
        3 => (1..=FOUNDERS).prop_map(GovernorStep::Analyse),
    ]
}

fn of_deciders() -> impl Strategy<Value = GovernorStep> {
    let asked = prop_oneof![
        3 => Just(DecidedChange::Parameter),
        2 => some_agents().prop_map(DecidedChange::Deciders),
        2 => (1..=OUTSIDER, prop_oneof![Just("quarantine"), Just("release")])
            .prop_map(|(agent, action)| DecidedChange::Standing(agent, action)),
        1 => Just(DecidedChange::TakeBack),
    ];
    // There are few different lists, so administrators often agree.
    let list = prop_oneof![2 => Just(BTreeSet::from([1, 2, 3])), 2 => Just(BTreeSet::from([4, 5])), 1 => some_agents()];
    prop_oneof![
        8 => (0..ADMINISTRATORS, list).prop_map(|(by, list)| GovernorStep::Name(by, list)),
        4 => by_agent().prop_map(GovernorStep::RefuseDeciders),
        8 => (by(), asked).prop_map(|(by, asked)| GovernorStep::Propose(by, asked)),
    ]
}

fn of_keys() -> impl Strategy<Value = GovernorStep> {
    let agent = || 1..=FOUNDERS;
    let own = (agent(), 0..=LATER_KEYS, 0..=LATER_KEYS);
    prop_oneof![
        2 => own.clone().prop_map(|(agent, by, key)| GovernorStep::AddKey(CommandSigner::Agent(agent, by), agent, key)),
        3 => (by(), agent(), 1..=LATER_KEYS).prop_map(|(by, agent, key)| GovernorStep::AddKey(by, agent, key)),
        2 => own.clone().prop_map(|(agent, by, key)| GovernorStep::EndKey(CommandSigner::Agent(agent, by), agent, key)),
        2 => (by(), agent(), 0..=LATER_KEYS).prop_map(|(by, agent, key)| GovernorStep::EndKey(by, agent, key)),
        2 => (agent(), 1..=LATER_KEYS).prop_map(|(agent, key)| GovernorStep::ReplaceKey(agent, key)),
        3 => own.prop_map(|(agent, by, key)| GovernorStep::RefuseKey(CommandSigner::Agent(agent, by), agent, key)),
    ]
}

fn of_approvals() -> impl Strategy<Value = GovernorStep> {
    let role = prop_oneof![Just(Role::Reader), Just(Role::Member), Just(Role::Manager), Just(Role::Owner)];
    prop_oneof![
        2 => (by(), 1..=OUTSIDER, role).prop_map(|(by, agent, role)| GovernorStep::Grant(by, agent, role)),
        5 => (by(), 1..=OUTSIDER, proptest::bool::weighted(0.8))
            .prop_map(|(by, agent, joins)| GovernorStep::Group { by, agent, joins }),
        4 => (by(), 0..4_u32, any::<bool>()).prop_map(|(by, need, veto)| GovernorStep::SetRule { by, need, veto }),
        2 => by().prop_map(GovernorStep::EndRule),
        2 => (by(), 1..=OUTSIDER).prop_map(|(by, agent)| GovernorStep::Override(by, agent)),
        8 => (1..=OUTSIDER, proptest::bool::weighted(0.8))
            .prop_map(|(by, follows_rule)| GovernorStep::Ask { by, follows_rule }),
        6 => by().prop_map(GovernorStep::Use),
    ]
}

fn casts() -> impl Strategy<Value = GovernorStep> {
    let choice = prop_oneof![5 => Just(Choice::For), 2 => Just(Choice::Against), 1 => Just(Choice::Abstain)];
    let seq = proptest::option::weighted(0.2, 1..3_u64);
    (by_agent(), choice, seq).prop_map(|(by, choice, seq)| GovernorStep::Cast { by, choice, seq })
}

fn steps() -> impl Strategy<Value = Vec<GovernorStep>> {
    let step = prop_oneof![
        3 => of_the_cluster(),
        3 => of_deciders(),
        3 => of_keys(),
        4 => of_approvals(),
        8 => casts(),
    ];
    let before = proptest::collection::vec(of_keys(), 0..4);
    let steps = proptest::collection::vec(step, 30..80);
    (before, any::<[bool; 3]>(), steps).prop_map(|(before, [veto, is_owned, is_new], steps)| {
        let by = FIRST_ADMINISTRATOR;
        let joins = (1..=4).map(|agent| GovernorStep::Group { by, agent, joins: true });
        let rule = GovernorStep::SetRule { by, need: 1, veto };
        let scene = std::iter::once(GovernorStep::Rise).chain(joins).chain([
            rule,
            GovernorStep::Register(GUEST),
            GovernorStep::Grant(by, 5, Role::Manager),
        ]);
        let owner = is_owned.then_some(GovernorStep::Grant(by, 6, Role::Owner));
        let proposal = (!is_new).then_some(GovernorStep::Propose(by, DecidedChange::Parameter));
        let scene = scene.chain(owner).chain(proposal);
        before.into_iter().chain(scene).chain(steps).collect()
    })
}

fn genesis(seats: u32) -> Genesis {
    let mut document = genesis_document(seats);
    let jwk = |n| serde_json::to_value(Jwk::from(secret(ADMINISTRATOR + n).public())).unwrap();
    document["administrators"] = (0..ADMINISTRATORS).map(jwk).collect();
    Genesis::parse(serde_json::to_vec(&document).unwrap()).unwrap()
}

/// The number of an agent's key. The first key is number 0.
fn seed(agent: u32, key_no: u32) -> u32 {
    match key_no {
        0 => agent,
        key_no => 1_000 + 10 * agent + key_no,
    }
}

fn kid(agent: u32, key_no: u32) -> Kid {
    secret(seed(agent, key_no)).public().kid()
}

fn name(text: &str) -> Name {
    text.parse().unwrap()
}

/// A history in progress, with the state of the naive model.
struct Game {
    world: World,
    space: Option<SpaceId>,
    /// For keys that somebody else gave to an agent: the time from which they count for the cluster's decisions.
    counts_from: BTreeMap<Kid, u64>,
    reached: Reached,
}

impl Model for Game {
    /// The size of the committee.
    type Start = u32;
    type Step = GovernorStep;

    const UNCOUNTED: &[&str] = &["Wait", "Rise", "CreateSpace", "Judge", "Certify", "Restored"];
    const TO_REACH: &[&str] = &["a ballot for the cluster", "another ballot"];

    fn histories() -> impl Strategy<Value = (u32, Vec<GovernorStep>)> {
        (prop_oneof![Just(0), Just(4)], steps())
    }

    fn begin(seats: u32) -> Self {
        Self {
            world: World::recording(genesis(seats)).raised_to(Level::Two).and_agents(FOUNDERS),
            space: None,
            counts_from: BTreeMap::new(),
            reached: Reached::new(),
        }
    }

    fn world(&self) -> &World {
        &self.world
    }

    fn step(&mut self, step: &GovernorStep) {
        let before = self.deciders();
        match *step {
            GovernorStep::Wait(ms) => self.world.tick_at(self.world.now + ms),
            GovernorStep::Rise => {
                self.world.apply(raising(Level::LATEST)).outcome.unwrap();
            }
            GovernorStep::CreateSpace if self.space.is_none() => {
                let (space, public) = (name("board"), false);
                assert!(self.act(FIRST_ADMINISTRATOR, acts::CreateSpace { space, public }));
                let created = query::space(&self.world.tables, &name("board")).unwrap();
                self.space = created.map(|created| created.id);
            }
            GovernorStep::Register(agent) if agent != OUTSIDER || self.space.is_some() => {
                let registration = self.registration(agent, 0, u32::from(agent != GUEST));
                self.world.register(vec![registration]);
            }
            GovernorStep::CreateSpace | GovernorStep::Register(_) => {}
            GovernorStep::Remove(by, agent) => {
                let agent = self.id(agent);
                self.order(by, Ordered::RemoveAgent { agent });
            }
            GovernorStep::Grant(by, agent, role) => {
                let agent = self.id(agent);
                self.act(by, acts::GrantRole { agent, role });
            }
            GovernorStep::Name(by, ref list) => {
                let deciders = list.iter().map(|n| self.id(*n)).collect();
                self.act(CommandSigner::Administrator(by), acts::NameDeciders { deciders });
            }
            GovernorStep::RefuseDeciders(by) => self.refuse_deciders(by),
            GovernorStep::AddKey(by, agent, key_no) => self.add_key(by, agent, key_no),
            GovernorStep::EndKey(by, agent, key_no) => {
                let (agent, kid) = (self.id(agent), kid(agent, key_no));
                self.act(by, acts::EndKey { agent, kid });
            }
            GovernorStep::ReplaceKey(agent, key_no) => self.replace_key(agent, key_no),
            GovernorStep::RefuseKey(by, agent, key_no) => self.refuse_key(by, agent, key_no),
            GovernorStep::Group { by, agent, joins } => self.change_group(by, agent, joins),
            GovernorStep::SetRule { by, need, veto } => {
                let set = acts::SetApprovalRule {
                    rule: name("deploy"),
                    groups: vec![name("ops")],
                    need,
                    veto,
                    overriders: Some(vec![name("ops")]),
                };
                self.change_rule(by, set.into());
            }
            GovernorStep::EndRule(by) => {
                let rule = name("deploy");
                self.change_rule(by, acts::EndApprovalRule { rule }.into());
            }
            GovernorStep::Override(by, agent) => self.record_override(by, agent),
            GovernorStep::Ask { by, follows_rule } => self.ask(by, follows_rule),
            GovernorStep::Propose(by, ref asked) => drop(self.propose(by, &self.asked(asked))),
            GovernorStep::Cast { by, choice, seq } => self.cast(by, choice, seq),
            GovernorStep::Use(by) => self.use_approval(by),
            GovernorStep::Judge(agent) => self.judge(agent),
            GovernorStep::Analyse(agent) => self.analyse(agent),
            GovernorStep::Certify => self.world.certify_waiting(),
            GovernorStep::Restored => {
                let (incarnation, head) = (7, self.world.ledger.core().audit_head);
                let restored = self.world.run(Principal::System, Command::Restored { incarnation, head });
                // From level 7 on, only restored tables accept this entry.
                assert_eq!(restored.is_ok(), self.world.level() < Level::Seven);
            }
        }
        self.check_deciders(&before);
        let restarted = Ledger::load(&self.world.tables, &self.world.genesis).unwrap();
        assert_eq!(restarted, self.world.ledger);
    }

    /// Checks that administrators can always name somebody who decides for the cluster a week later.
    fn finish(&mut self) {
        let last = 50;
        self.world.register(vec![self.world.attested(last)]);
        // An earlier decision can bring other deciders into force again.
        for _ in 0..6 {
            for by in (0..ADMINISTRATORS).map(CommandSigner::Administrator) {
                let deciders = vec![id(last)];
                assert!(self.act(by, acts::NameDeciders { deciders }));
            }
            self.step(&GovernorStep::Wait(WEEK_MS + 1));
        }
        assert_eq!(self.deciders().list(), Some(&[id(last)][..]));
        let document = self.asked(&DecidedChange::Parameter);
        let no = self.propose(FIRST_ADMINISTRATOR, &document).unwrap();
        self.world.approve(no, last..=last);
    }

    fn reached(&self) -> Reached {
        self.reached.clone()
    }
}

impl Game {
    fn id(&self, agent: u32) -> AgentId {
        match &self.space {
            Some(space) if agent == OUTSIDER => format!("{space}.a9").parse().unwrap(),
            _ => id(agent),
        }
    }

    fn record(&self, agent: u32) -> Option<AgentRecord> {
        query::agent(&self.world.tables, &self.id(agent)).unwrap()
    }

    fn principal(&self, by: CommandSigner) -> (Principal, u32) {
        match by {
            CommandSigner::Administrator(n) => (Principal::Administrator, ADMINISTRATOR + n),
            CommandSigner::Registrar => (Principal::Registrar, REGISTRAR),
            CommandSigner::Agent(agent, key_no) => (Principal::Agent(self.id(agent)), seed(agent, key_no)),
        }
    }

    /// Returns whether the ledger accepts the command.
    fn order(&mut self, by: CommandSigner, order: Ordered) -> bool {
        let (principal, signer) = self.principal(by);
        self.world.order_by(principal, signer, order).is_ok()
    }

    /// Acts of level 3 are added to the log only at that level.
    fn act(&mut self, by: CommandSigner, act: impl Into<Act>) -> bool {
        let act = act.into();
        act.declared().level <= self.world.level() && self.order(by, Ordered::Act(act))
    }

    /// Returns the attested registration of an agent with one of its keys.
    fn registration(&self, agent: u32, key_no: u32, weight: u32) -> Registration {
        let signer = seed(agent, key_no);
        let plain =
            Registration { id: Some(self.id(agent)), key: secret(signer).public().into(), weight, ..unattested(agent) };
        attest(&self.world.genesis, plain, signer)
    }

    fn propose(&mut self, by: CommandSigner, document: &Value) -> Result<ProposalNo, Refusal> {
        let (principal, _) = self.principal(by);
        self.world.propose_document(principal, &document.to_string())
    }

    fn newest(&self, statuses: &[Status]) -> Option<ProposalRecord> {
        newest(&self.world, statuses, 0).map(|no| self.world.view(no).record)
    }

    fn deciders(&self) -> DecidersRecord {
        self.world.ledger.deciders().clone()
    }

    fn is_for_deciders(&self, no: ProposalNo) -> bool {
        let mark = self.world.tables.get(Table::ClusterProposals, &key::proposal(no));
        mark.unwrap().is_some()
    }

    fn counts(&self, kid: &Kid) -> bool {
        let from = self.counts_from.get(kid);
        from.is_none_or(|from| *from <= self.world.now)
    }

    /// A key that somebody else gave to an agent, and that does not count yet.
    fn key_to_refuse(&self) -> Option<(u32, u32)> {
        let key_nos = |agent| (0..=LATER_KEYS).map(move |key_no| (agent, key_no));
        let mut keys = (1..=FOUNDERS).flat_map(key_nos);
        keys.find(|(agent, key_no)| {
            let from = self.counts_from.get(&kid(*agent, *key_no));
            from.is_some_and(|from| *from > self.world.now && *from < u64::MAX)
        })
    }

    /// Returns true if somebody owns `default`, or is an administrator and `default` has no owner.
    fn owns_default(&self, by: CommandSigner) -> bool {
        let is_owner = |agent: u32| {
            let record = self.record(agent);
            record.is_some_and(|it| it.role == Role::Owner && !it.standing.is_final())
        };
        let mut of_default = (1..=OUTSIDER).filter(|n| *n != OUTSIDER || self.space.is_none());
        match by {
            CommandSigner::Administrator(_) => !of_default.any(is_owner),
            CommandSigner::Registrar => false,
            CommandSigner::Agent(agent, _) => of_default.any(|n| n == agent) && is_owner(agent),
        }
    }

    /// Records a new key of an agent.
    fn note_key(&mut self, agent: u32, key_no: u32, by: CommandSigner) {
        let is_own = match by {
            CommandSigner::Agent(giver, with) => giver == agent && self.counts(&kid(giver, with)),
            _ => false,
        };
        if !is_own && self.world.level() >= Level::Three {
            let from = self.world.now + WEEK_MS;
            self.counts_from.insert(kid(agent, key_no), from);
        }
    }

    fn refuse_deciders(&mut self, by: CommandSigner) {
        if !self.act(by, acts::RefuseDeciders {}) {
            return;
        }
        let CommandSigner::Agent(agent, key_no) = by else {
            panic!("only agents refuse");
        };
        assert!(agent != OUTSIDER && agent != GUEST);
        assert!(self.counts(&kid(agent, key_no)));
        assert!(self.deciders().list().is_none_or(|named| named.contains(&id(agent))));
    }

    fn add_key(&mut self, by: CommandSigner, agent: u32, key_no: u32) {
        let with_key = self.registration(agent, key_no, 1);
        let add = acts::AddKey {
            agent: self.id(agent),
            key: with_key.key,
            attestation: with_key.attestation,
            proof: with_key.proof,
        };
        if self.act(by, add) {
            self.note_key(agent, key_no, by);
        }
    }

    fn replace_key(&mut self, agent: u32, key_no: u32) {
        let with_key = self.registration(agent, key_no, 1);
        let replace = Command::ReplaceKey {
            agent: self.id(agent),
            key: with_key.key,
            attestation: with_key.attestation,
            proof: with_key.proof,
        };
        if self.world.admin(replace).is_ok() {
            self.note_key(agent, key_no, CommandSigner::Registrar);
        }
    }

    fn refuse_key(&mut self, by: CommandSigner, agent: u32, key_no: u32) {
        // At random, hardly anybody would refuse a key that was added recently.
        let (by, agent, key_no) = match (self.key_to_refuse(), by) {
            (Some((agent, key_no)), CommandSigner::Agent(_, with)) => {
                (CommandSigner::Agent(agent, with), agent, key_no)
            }
            _ => (by, agent, key_no),
        };
        let (agent, kid) = (self.id(agent), kid(agent, key_no));
        if self.act(by, acts::RefuseKey { agent, kid }) {
            let signer = secret(self.principal(by).1).public().kid();
            assert!(self.counts(&signer) && signer != kid);
            self.counts_from.insert(kid, u64::MAX);
        }
    }

    fn change_group(&mut self, by: CommandSigner, agent: u32, joins: bool) {
        let rule = query::approval_rule(&self.world.tables, None, &name("deploy"), None);
        let is_ruled = rule.unwrap().is_some_and(|rule| rule.ended_at.is_none());
        let is_here = agent != OUTSIDER || self.space.is_none();
        let may = !is_ruled || !is_here || self.owns_default(by);
        let (agent, group) = (self.id(agent), name("ops"));
        let is_changed = if joins {
            self.act(by, acts::JoinGroup { agent, group })
        } else {
            self.act(by, acts::LeaveGroup { agent, group })
        };
        assert!(!is_changed || may);
    }

    fn change_rule(&mut self, by: CommandSigner, act: Act) {
        let is_elsewhere = matches!(by, CommandSigner::Agent(OUTSIDER, _)) && self.space.is_some();
        let may = self.owns_default(by) || is_elsewhere;
        assert!(!self.act(by, act) || may);
    }

    fn record_override(&mut self, by: CommandSigner, agent: u32) {
        let claims = OverrideClaims {
            aud: self.world.genesis.cluster_id(),
            sub: self.id(agent).into(),
            rule: "deploy".to_owned(),
            version: 1,
            digest: Digest::of("{}"),
            reason: "It is down.".to_owned(),
            iat: (self.world.now / 1_000) as i64,
        };
        let record = acts::RecordOverride {
            statement: jws::sign(Typ::OVERRIDE, &secret(seed(agent, 0)), &claims).unwrap(),
            document: None,
        };
        self.act(by, record);
    }

    fn judge(&mut self, agent: u32) {
        for proposal in 1..=self.world.ledger.core().proposals.min(6) {
            let judge =
                acts::Judge { proposal: ProposalNo(proposal), agent: id(agent), misbehaved: true, severe: true };
            self.act(FIRST_ADMINISTRATOR, judge);
        }
    }

    fn analyse(&mut self, agent: u32) {
        if let Some(record) = self.newest(&[Status::Voting]) {
            let analyse = acts::Analyse { proposal: record.no, round: record.round, agent: id(agent), score: Ppb::ONE };
            self.act(FIRST_ADMINISTRATOR, analyse);
        }
    }

    /// Requests an approval by the members of `ops`, or only by agent 1.
    fn ask(&mut self, by: u32, follows_rule: bool) {
        let (tables, genesis) = (&self.world.tables, &self.world.genesis);
        let requester = self.id(by);
        let space = self.space.clone().filter(|_| by == OUTSIDER);
        let rule = query::approval_rule(tables, space.as_ref(), &name("deploy"), None).unwrap();
        let Some(rule) = rule.filter(|_| self.world.level() >= Level::Three) else {
            return;
        };
        let approvers = query::approvers_under(tables, genesis, &rule, &requester).unwrap();
        let asked = match (&approvers, follows_rule) {
            (Ok(approvers), true) => approvers.clone(),
            _ => vec![id(1)],
        };
        let need = if follows_rule { rule.need as usize } else { 1 };
        let mut document = json!({
            "title": "Deploy", "description": "", "type": "approval", "voting_period_s": 86_400,
            "space": space, "electorate": asked, "quorum": format!("{}/{}", need.min(asked.len()), asked.len()),
            "content": {"requester": requester, "run_sha256": Digest::ZERO, "action": {}},
            "metadata": {"aegis": {"rule": {"name": "deploy", "version": rule.version, "space": space}}},
        });
        if space.is_none() {
            document.as_object_mut().unwrap().remove("space");
        }
        if self.propose(CommandSigner::Agent(by, 0), &document).is_err() {
            return;
        }
        let naive: Vec<AgentId> = (1..=OUTSIDER)
            .filter(|n| *n != by && (*n == OUTSIDER && self.space.is_some()) == space.is_some())
            .filter_map(|n| self.record(n))
            .filter(|it| it.groups.contains(&name("ops")) && it.weight > 0)
            .filter(|it| it.standing.may_vote() && it.role > Role::Reader)
            .map(|it| it.id)
            .collect();
        assert_eq!(&asked, &naive, "the request does not ask exactly the members of `ops`");
        assert!(need == rule.need as usize && need <= naive.len());
        assert!(rule.ended_at.is_none());
    }

    /// Returns a document that asks for a change of the cluster.
    fn asked(&self, asked: &DecidedChange) -> Value {
        let mut document = json!({
            "title": "T", "description": "", "open": true, "type": "configuration_change", "content": {"limit": 7},
        });
        match asked {
            DecidedChange::Parameter => {}
            DecidedChange::Deciders(list) => {
                let list: Vec<AgentId> = list.iter().map(|n| self.id(*n)).collect();
                // At level 2 this would be a parameter with an impossible value.
                document["content"] = json!({"deciders": list});
            }
            DecidedChange::Standing(agent, action) => {
                document["type"] = json!("emergency_action");
                document["action"] = json!(action);
                document["target"] = json!(self.id(*agent));
            }
            DecidedChange::TakeBack => {
                let executed = self.newest(&[Status::Executed, Status::Monitoring]);
                document["type"] = json!("emergency_action");
                document["action"] = json!("rollback");
                document["target"] = json!(executed.map_or(ProposalNo(1), |record| record.no).to_string());
            }
        }
        document
    }

    fn cast(&mut self, by: CommandSigner, choice: Choice, seq: Option<u64>) {
        let CommandSigner::Agent(agent, key_no) = by else {
            return;
        };
        let Some(record) = self.newest(&[Status::Voting]) else {
            return;
        };
        let no = record.no;
        self.world.now += 1_000;
        let mut claims = self.world.vote(agent, no, choice);
        claims.sub = self.id(agent).into();
        claims.jti = self.world.index.to_string();
        claims.seq = seq;
        // The API refuses ballots with a key that the voter does not have.
        let voter = self.record(agent);
        let has_key = voter.is_some_and(|voter| voter.kids().any(|held| held == kid(agent, key_no)));
        let ballot = self.world.sign(seed(agent, key_no), &claims);
        if !has_key || self.world.cast_ballot(ballot).is_err() {
            return;
        }
        if self.is_for_deciders(no) {
            assert!(self.counts(&kid(agent, key_no)), "{by:?} does not count yet");
            assert!(agent < GUEST, "{agent} decides for the cluster");
            self.reached.insert("a ballot for the cluster");
        } else {
            self.check_veto(no);
            self.reached.insert("another ballot");
        }
    }

    /// Checks that a refusal ends a request whose rule has a veto.
    fn check_veto(&self, no: ProposalNo) {
        let Some(approval) = query::approval(&self.world.tables, no).unwrap() else {
            return;
        };
        let text = query::document(&self.world.tables, no).unwrap().unwrap();
        let document: Value = serde_json::from_slice(&text).unwrap();
        let named = &document["metadata"]["aegis"]["rule"];
        let space = self.space.as_ref().filter(|_| named["space"].is_string());
        let version = named["version"].as_u64().and_then(|version| u32::try_from(version).ok());
        let rule = query::approval_rule(&self.world.tables, space, &name("deploy"), version);
        let sides = query::ballots(&self.world.tables, no, None, 100).unwrap();
        let last: BTreeMap<_, _> =
            sides.items.into_iter().map(|(_, ballot)| (ballot.voter.clone(), ballot.marks.side())).collect();
        let is_refused = last.values().any(|side| *side == Some(Choice::Against));
        if rule.unwrap().unwrap().veto && is_refused {
            let status = approval.record.status;
            assert!(status == Status::Cancelled, "{no} is {status:?} after a veto");
        }
    }

    /// Uses the newest approval that can be used.
    fn use_approval(&mut self, by: CommandSigner) {
        let filter = query::ProposalFilter { statuses: vec![Status::Implementation], ..Default::default() };
        let waiting = query::proposals(&self.world.tables, &filter, None, 100).unwrap();
        let mut waiting = waiting.items.into_iter().map(|view| view.record);
        let Some(record) = waiting.find(|record| record.kind == ProposalType::Approval) else {
            return;
        };
        let (proposal, step) = (record.no, aegis_ledger::Step::Execute);
        let before = query::approval(&self.world.tables, proposal).unwrap().unwrap();
        let by = match (&record.author, by) {
            (Principal::Agent(author), CommandSigner::Agent(..)) => {
                let author = (1..=OUTSIDER).find(|n| self.id(*n) == *author).unwrap();
                CommandSigner::Agent(author, 0)
            }
            _ => by,
        };
        if !self.order(by, Ordered::Step { proposal, step }) {
            return;
        }
        let valid = before.approved_by.len() - before.lapsed.len();
        assert!(valid as u64 >= before.need, "{valid} of {}", before.need);
    }

    /// Checks that the list of deciders changes only as administrators and deciders have signed it.
    fn check_deciders(&self, before: &DecidersRecord) {
        let after = self.deciders();
        let now = LedgerTime(self.world.now);
        let signers = |naming: &DeciderList| {
            let kids = naming.statements.iter().map(|signed| signed.kid);
            kids.collect::<BTreeSet<_>>().len()
        };
        let majority = (ADMINISTRATORS / 2 + 1) as usize;
        let has_committee = self.world.ledger.committee().is_some();
        let is_agreed = |naming: &DeciderList| !has_committee || signers(naming) >= majority;
        if let Some(next) = &after.next {
            assert!(is_agreed(&next.naming), "{next:?}");
            let is_same = before.next.as_ref().is_some_and(|it| it.from == next.from);
            assert!(is_same || next.from == now.plus_ms(WEEK_MS), "{next:?}");
        }
        let pending = after.unsigned.iter().flat_map(|naming| &naming.statements);
        assert!(pending.count() <= ADMINISTRATORS as usize);
        assert!(after.unsigned.iter().all(|naming| !naming.statements.is_empty()));
        if after.list() == before.list() {
            return;
        }
        let named = after.named.clone().unwrap();
        if let Some(no) = named.proposal {
            let record = self.world.view(no).record;
            assert!(record.executed_at.is_some(), "{named:?}");
            let restricted = before.voting_min().is_some();
            assert!(self.is_for_deciders(no) || !restricted || before.named.is_none());
            return;
        }
        assert!(is_agreed(&named), "{named:?}");
        let waited = before.next.as_ref().filter(|next| next.naming.deciders == named.deciders);
        let is_new = self.world.ledger.core().proposals == 0;
        assert!(is_new || waited.is_some_and(|next| next.from < now), "{named:?}");
    }
}

#[test]
fn random_histories_follow_the_model_and_replicas_agree() {
    check_model::<Game>();
}
