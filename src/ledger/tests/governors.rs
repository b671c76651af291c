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

use crate::history::{PlayedHistory, check};
use crate::replay::{ReplayInterruption, replay};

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
    Group {
        by: CommandSigner,
        agent: u32,
        joins: bool,
    },
    SetRule {
        by: CommandSigner,
        need: u32,
        veto: bool,
    },
    EndRule(CommandSigner),
    Override(CommandSigner, u32),
    Ask {
        by: u32,
        follows_rule: bool,
    },
    Propose(CommandSigner, DecidedChange),
    Cast {
        by: CommandSigner,
        choice: Choice,
        seq: Option<u64>,
    },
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
    let role = prop_oneof![
        Just(Role::Reader),
        Just(Role::Member),
        Just(Role::Manager),
        Just(Role::Owner)
    ];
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
    let choice =
        prop_oneof![5 => Just(Choice::For), 2 => Just(Choice::Against), 1 => Just(Choice::Abstain)];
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
        let by = CommandSigner::Administrator(0);
        let joins = (1..=4).map(|agent| GovernorStep::Group {
            by,
            agent,
            joins: true,
        });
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
    played: PlayedHistory,
    space: Option<SpaceId>,
    /// For keys that somebody else gave to an agent: the time from which they count for the cluster's decisions.
    counts_from: BTreeMap<Kid, u64>,
    reached: BTreeSet<&'static str>,
}

impl Game {
    fn new(seats: u32) -> Self {
        let world = World::empty(genesis(seats));
        let mut game = Self {
            played: PlayedHistory {
                world,
                log: Vec::new(),
                answers: Vec::new(),
            },
            space: None,
            counts_from: BTreeMap::new(),
            reached: BTreeSet::new(),
        };
        let to = Level::Two;
        game.run(Principal::System, Command::RaiseLevel { to })
            .unwrap();
        let founders = (1..=FOUNDERS).map(|n| game.registration(n, 0, 1)).collect();
        game.run(Principal::Administrator, Command::RegisterAgents(founders))
            .unwrap();
        game
    }

    const fn world(&self) -> &World {
        &self.played.world
    }

    fn level(&self) -> Level {
        self.world().ledger.core().level
    }

    fn run(&mut self, principal: Principal, command: Command) -> Result<Receipt, Refusal> {
        self.played.enter(Entry {
            principal,
            request: None,
            command,
        });
        self.played.answers.last().unwrap().outcome.clone()
    }

    fn id(&self, agent: u32) -> AgentId {
        match &self.space {
            Some(space) if agent == OUTSIDER => format!("{space}.a9").parse().unwrap(),
            _ => id(agent),
        }
    }

    fn record(&self, agent: u32) -> Option<AgentRecord> {
        query::agent(&self.world().tables, &self.id(agent)).unwrap()
    }

    fn principal(&self, by: CommandSigner) -> (Principal, u32) {
        match by {
            CommandSigner::Administrator(n) => (Principal::Administrator, ADMINISTRATOR + n),
            CommandSigner::Registrar => (Principal::Registrar, REGISTRAR),
            CommandSigner::Agent(agent, key_no) => {
                (Principal::Agent(self.id(agent)), seed(agent, key_no))
            }
        }
    }

    fn order(&mut self, by: CommandSigner, order: Ordered) -> Result<Receipt, Refusal> {
        let (principal, signer) = self.principal(by);
        let claims = self.world().order(&principal, &order);
        self.run(principal, signed(order, signer, &claims))
    }

    /// Acts of level 3 are added to the log only at that level.
    fn act(&mut self, by: CommandSigner, act: impl Into<Act>) -> Result<Receipt, Refusal> {
        let act = act.into();
        if act.declared().level > self.level() {
            return Err(Refusal::NoCommittee);
        }
        self.order(by, Ordered::Act(act))
    }

    /// Returns the attested registration of an agent with one of its keys.
    fn registration(&self, agent: u32, key_no: u32, weight: u32) -> Registration {
        let signer = seed(agent, key_no);
        let plain = Registration {
            id: Some(self.id(agent)),
            key: secret(signer).public().into(),
            weight,
            ..unattested(agent)
        };
        let claims = self.world().claims(&plain);
        let sign = |n| Some(jws::sign(Typ::REGISTRATION, &secret(n), &claims).unwrap());
        Registration {
            attestation: sign(REGISTRAR),
            proof: sign(signer),
            ..plain
        }
    }

    fn propose(&mut self, by: CommandSigner, document: &Value) -> Result<Receipt, Refusal> {
        let (principal, _) = self.principal(by);
        let document = aegis_crypto::canonicalize(&document.to_string(), 16).unwrap();
        let signature = None;
        self.run(
            principal,
            Command::Propose {
                document,
                signature,
            },
        )
    }

    fn newest(&self, statuses: &[Status]) -> Option<ProposalRecord> {
        let no = self.played.newest(statuses)?;
        Some(self.world().view(no).record)
    }

    fn deciders(&self) -> DecidersRecord {
        self.world().ledger.deciders().clone()
    }

    fn is_for_deciders(&self, no: ProposalNo) -> bool {
        let mark = self
            .world()
            .tables
            .get(Table::ClusterProposals, &key::proposal(no));
        mark.unwrap().is_some()
    }

    fn counts(&self, kid: &Kid) -> bool {
        let from = self.counts_from.get(kid);
        from.is_none_or(|from| *from <= self.world().now)
    }

    /// A key that somebody else gave to an agent, and that does not count yet.
    fn key_to_refuse(&self) -> Option<(u32, u32)> {
        let key_nos = |agent| (0..=LATER_KEYS).map(move |key_no| (agent, key_no));
        let mut keys = (1..=FOUNDERS).flat_map(key_nos);
        keys.find(|(agent, key_no)| {
            let from = self.counts_from.get(&kid(*agent, *key_no));
            from.is_some_and(|from| *from > self.world().now && *from < u64::MAX)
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
        if !is_own && self.level() >= Level::Three {
            let from = self.world().now + WEEK_MS;
            self.counts_from.insert(kid(agent, key_no), from);
        }
    }

    fn play(&mut self, step: &GovernorStep) -> Result<(), TestCaseError> {
        let before = self.deciders();
        let owned_by = |game: &Self, by: CommandSigner| game.owns_default(by);
        let reached = match step.clone() {
            GovernorStep::Wait(ms) => {
                self.played.world.now += ms;
                self.run(Principal::System, Command::Tick).unwrap();
                None
            }
            GovernorStep::Rise => {
                let to = level_under_test().max(Level::Three);
                self.run(Principal::System, Command::RaiseLevel { to })
                    .unwrap();
                None
            }
            GovernorStep::CreateSpace if self.space.is_none() => {
                let (space, public) = (name("board"), false);
                let by = CommandSigner::Administrator(0);
                self.act(
                    by,
                    acts::CreateSpace {
                        space: space.clone(),
                        public,
                    },
                )
                .unwrap();
                let created = query::space(&self.world().tables, &space).unwrap();
                self.space = created.map(|created| created.id);
                None
            }
            GovernorStep::CreateSpace => None,
            GovernorStep::Register(agent) if agent != OUTSIDER || self.space.is_some() => {
                let registration = self.registration(agent, 0, u32::from(agent != GUEST));
                let register = Command::RegisterAgents(vec![registration]);
                self.run(Principal::Administrator, register).unwrap();
                None
            }
            GovernorStep::Register(_) => None,
            GovernorStep::Remove(by, agent) => {
                let agent = self.id(agent);
                self.order(by, Ordered::RemoveAgent { agent })
                    .ok()
                    .map(|_| "removed")
            }
            GovernorStep::Grant(by, agent, role) => {
                let agent = self.id(agent);
                self.act(by, acts::GrantRole { agent, role })
                    .ok()
                    .map(|_| "granted")
            }
            GovernorStep::Name(by, list) => {
                let deciders = list.iter().map(|n| self.id(*n)).collect();
                let named = self.act(
                    CommandSigner::Administrator(by),
                    acts::NameDeciders { deciders },
                );
                named.ok().map(|_| "named")
            }
            GovernorStep::RefuseDeciders(by) => {
                let refused = self.act(by, acts::RefuseDeciders {});
                if refused.is_ok() {
                    let CommandSigner::Agent(agent, key_no) = by else {
                        return Err(TestCaseError::fail("only agents refuse"));
                    };
                    prop_assert!(agent != OUTSIDER && agent != GUEST, "{} refuses", agent);
                    prop_assert!(self.counts(&kid(agent, key_no)), "{:?} does not count", by);
                    let deciders = self.deciders();
                    let named = deciders.list();
                    prop_assert!(named.is_none_or(|named| named.contains(&id(agent))));
                }
                refused.ok().map(|_| "refused deciders")
            }
            GovernorStep::AddKey(by, agent, key_no) => {
                let with_key = self.registration(agent, key_no, 1);
                let add = acts::AddKey {
                    agent: self.id(agent),
                    key: with_key.key,
                    attestation: with_key.attestation,
                    proof: with_key.proof,
                };
                let added = self.act(by, add);
                if added.is_ok() {
                    self.note_key(agent, key_no, by);
                }
                added.ok().map(|_| "added a key")
            }
            GovernorStep::EndKey(by, agent, key_no) => {
                let (agent, kid) = (self.id(agent), kid(agent, key_no));
                self.act(by, acts::EndKey { agent, kid })
                    .ok()
                    .map(|_| "ended a key")
            }
            GovernorStep::ReplaceKey(agent, key_no) => {
                let with_key = self.registration(agent, key_no, 1);
                let replace = Command::ReplaceKey {
                    agent: self.id(agent),
                    key: with_key.key,
                    attestation: with_key.attestation,
                    proof: with_key.proof,
                };
                let replaced = self.run(Principal::Administrator, replace);
                if replaced.is_ok() {
                    self.note_key(agent, key_no, CommandSigner::Registrar);
                }
                replaced.ok().map(|_| "replaced a key")
            }
            GovernorStep::RefuseKey(by, agent, key_no) => {
                // At random, hardly anybody would refuse a key that was added recently.
                let (by, agent, key_no) = match (self.key_to_refuse(), by) {
                    (Some((agent, key_no)), CommandSigner::Agent(_, with)) => {
                        (CommandSigner::Agent(agent, with), agent, key_no)
                    }
                    _ => (by, agent, key_no),
                };
                let refused = kid(agent, key_no);
                let refuse = acts::RefuseKey {
                    agent: self.id(agent),
                    kid: refused,
                };
                let done = self.act(by, refuse);
                if done.is_ok() {
                    let (_, signer) = self.principal(by);
                    let signer = secret(signer).public().kid();
                    prop_assert!(self.counts(&signer) && signer != refused, "{:?}", step);
                    self.counts_from.insert(refused, u64::MAX);
                }
                done.ok().map(|_| "refused a key")
            }
            GovernorStep::Group { by, agent, joins } => {
                let rule = query::approval_rule(&self.world().tables, None, &name("deploy"), None);
                let is_ruled = rule.unwrap().is_some_and(|rule| rule.ended_at.is_none());
                let is_here = agent != OUTSIDER || self.space.is_none();
                let owns = owned_by(self, by);
                let (agent, group) = (self.id(agent), name("ops"));
                let changed = match joins {
                    true => self.act(by, acts::JoinGroup { agent, group }),
                    false => self.act(by, acts::LeaveGroup { agent, group }),
                };
                prop_assert!(
                    changed.is_err() || !is_ruled || !is_here || owns,
                    "{:?}",
                    step
                );
                changed.ok().map(|_| "changed a group")
            }
            GovernorStep::SetRule { by, need, veto } => {
                let owns = owned_by(self, by);
                let is_elsewhere =
                    matches!(by, CommandSigner::Agent(OUTSIDER, _)) && self.space.is_some();
                let set = acts::SetApprovalRule {
                    rule: name("deploy"),
                    groups: vec![name("ops")],
                    need,
                    veto,
                    overriders: Some(vec![name("ops")]),
                };
                let set = self.act(by, set);
                prop_assert!(set.is_err() || owns || is_elsewhere, "{:?}", step);
                set.ok().map(|_| "set a rule")
            }
            GovernorStep::EndRule(by) => {
                let owns = owned_by(self, by);
                let is_elsewhere =
                    matches!(by, CommandSigner::Agent(OUTSIDER, _)) && self.space.is_some();
                let rule = name("deploy");
                let ended = self.act(by, acts::EndApprovalRule { rule });
                prop_assert!(ended.is_err() || owns || is_elsewhere, "{:?}", step);
                ended.ok().map(|_| "ended a rule")
            }
            GovernorStep::Override(by, agent) => {
                let claims = OverrideClaims {
                    aud: self.world().genesis.cluster_id(),
                    sub: self.id(agent).into(),
                    rule: "deploy".to_owned(),
                    version: 1,
                    digest: Digest::of("{}"),
                    reason: "It is down.".to_owned(),
                    iat: (self.world().now / 1_000) as i64,
                };
                let statement = jws::sign(Typ::OVERRIDE, &secret(seed(agent, 0)), &claims);
                let record = acts::RecordOverride {
                    statement: statement.unwrap(),
                    document: None,
                };
                self.act(by, record).ok().map(|_| "recorded an override")
            }
            GovernorStep::Ask { by, follows_rule } => self.ask(by, follows_rule)?,
            GovernorStep::Propose(by, asked) => {
                let document = self.asked(&asked);
                let proposed = self.propose(by, &document);
                proposed.ok().map(|_| "proposed")
            }
            GovernorStep::Cast { by, choice, seq } => self.cast(by, choice, seq)?,
            GovernorStep::Use(by) => self.use_approval(by)?,
            GovernorStep::Judge(agent) => {
                for proposal in 1..=self.world().ledger.core().proposals.min(6) {
                    let judge = acts::Judge {
                        proposal: ProposalNo(proposal),
                        agent: id(agent),
                        misbehaved: true,
                        severe: true,
                    };
                    drop(self.act(CommandSigner::Administrator(0), judge));
                }
                None
            }
            GovernorStep::Analyse(agent) => {
                let newest = self.newest(&[Status::Voting]);
                let analyse = newest.map(|record| acts::Analyse {
                    proposal: record.no,
                    round: record.round,
                    agent: id(agent),
                    score: Ppb::ONE,
                });
                let analysed =
                    analyse.map(|analyse| self.act(CommandSigner::Administrator(0), analyse));
                analysed.and_then(Result::ok).map(|_| "analysed")
            }
            GovernorStep::Certify => {
                let waiting = query::uncertified(&self.world().tables, None, 100).unwrap();
                for (ordinal, _) in waiting.items {
                    if self.world().statement(ordinal.0).is_some() {
                        let record = Command::RecordCertificate {
                            ordinal,
                            envelope: self.world().certificate(ordinal.0),
                            omitted: Vec::new(),
                        };
                        self.run(Principal::System, record).unwrap();
                    }
                }
                None
            }
            GovernorStep::Restored => {
                let (incarnation, head) = (7, self.world().ledger.core().audit_head);
                let restored = Command::Restored { incarnation, head };
                // From level 7 on, only restored tables accept this entry.
                let is_accepted = self.world().level() < Level::Seven;
                assert_eq!(self.run(Principal::System, restored).is_ok(), is_accepted);
                None
            }
        };
        self.reached.extend(reached);
        self.check_deciders(&before)
    }

    /// Requests an approval by the members of `ops`, or only by agent 1.
    fn ask(&mut self, by: u32, follows_rule: bool) -> Result<Option<&'static str>, TestCaseError> {
        let (tables, genesis) = (&self.world().tables, &self.world().genesis);
        let requester = self.id(by);
        let space = self.space.clone().filter(|_| by == OUTSIDER);
        let rule = query::approval_rule(tables, space.as_ref(), &name("deploy"), None).unwrap();
        let Some(rule) = rule.filter(|_| self.level() >= Level::Three) else {
            return Ok(None);
        };
        let approvers = query::approvers_under(tables, genesis, &rule, &requester).unwrap();
        let asked = match (&approvers, follows_rule) {
            (Ok(approvers), true) => approvers.clone(),
            _ => vec![id(1)],
        };
        let need = if follows_rule { rule.need as usize } else { 1 };
        let document = json!({
            "title": "Deploy", "description": "", "type": "approval", "voting_period_s": 86_400,
            "space": space, "electorate": asked, "quorum": format!("{}/{}", need.min(asked.len()), asked.len()),
            "content": {"requester": requester, "run_sha256": Digest::ZERO, "action": {}},
            "metadata": {"aegis": {"rule": {"name": "deploy", "version": rule.version, "space": space}}},
        });
        let mut document = document;
        if space.is_none() {
            document.as_object_mut().unwrap().remove("space");
        }
        let is_asked = self.propose(CommandSigner::Agent(by, 0), &document).is_ok();
        if !is_asked {
            return Ok(None);
        }
        let naive: Vec<AgentId> = (1..=OUTSIDER)
            .filter(|n| *n != by && (*n == OUTSIDER && self.space.is_some()) == space.is_some())
            .filter_map(|n| self.record(n))
            .filter(|it| it.groups.contains(&name("ops")) && it.weight > 0)
            .filter(|it| it.standing.may_vote() && it.role > Role::Reader)
            .map(|it| it.id)
            .collect();
        prop_assert_eq!(
            &asked,
            &naive,
            "the request does not ask exactly the members of `ops`"
        );
        prop_assert!(need == rule.need as usize && need <= naive.len());
        prop_assert!(rule.ended_at.is_none());
        Ok(Some("asked under a rule"))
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
                document["target"] = json!(
                    executed
                        .map_or(ProposalNo(1), |record| record.no)
                        .to_string()
                );
            }
        }
        document
    }

    fn cast(
        &mut self,
        by: CommandSigner,
        choice: Choice,
        seq: Option<u64>,
    ) -> Result<Option<&'static str>, TestCaseError> {
        let CommandSigner::Agent(agent, key_no) = by else {
            return Ok(None);
        };
        let Some(record) = self.newest(&[Status::Voting]) else {
            return Ok(None);
        };
        let no = record.no;
        self.played.world.now += 1_000;
        let mut claims = self.world().vote(agent, no, choice);
        claims.sub = self.id(agent).into();
        claims.jti = self.world().index.to_string();
        claims.seq = seq;
        // The API refuses ballots with a key that the voter does not have.
        let has_key = |game: &Self| {
            let voter = game.record(agent);
            voter.is_some_and(|voter| voter.kids().any(|held| held == kid(agent, key_no)))
        };
        if !has_key(self) {
            return Ok(None);
        }
        let statement = jws::sign(Typ::VOTE, &secret(seed(agent, key_no)), &claims).unwrap();
        let ballot = Ballot {
            jws: statement,
            justification: None,
        };
        let receipt = self
            .run(Principal::Voters, Command::Cast(vec![ballot]))
            .unwrap();
        let Receipt::Cast(receipts) = receipt else {
            return Err(TestCaseError::fail("a ballot has another receipt"));
        };
        if receipts[0].is_err() {
            return Ok(None);
        }
        if self.is_for_deciders(no) {
            prop_assert!(
                self.counts(&kid(agent, key_no)),
                "{:?} does not count yet",
                by
            );
            prop_assert!(agent < GUEST, "{} decides for the cluster", agent);
            return Ok(Some("voted for the cluster"));
        }
        self.check_veto(no)?;
        Ok(Some("voted"))
    }

    /// Checks that a refusal ends a request whose rule has a veto.
    fn check_veto(&self, no: ProposalNo) -> Result<(), TestCaseError> {
        let Some(approval) = query::approval(&self.world().tables, no).unwrap() else {
            return Ok(());
        };
        let text = query::document(&self.world().tables, no).unwrap().unwrap();
        let document: Value = serde_json::from_slice(&text).unwrap();
        let named = &document["metadata"]["aegis"]["rule"];
        let space = self.space.as_ref().filter(|_| named["space"].is_string());
        let version = named["version"]
            .as_u64()
            .and_then(|version| u32::try_from(version).ok());
        let rule = query::approval_rule(&self.world().tables, space, &name("deploy"), version);
        let sides = query::ballots(&self.world().tables, no, None, 100).unwrap();
        let last: BTreeMap<_, _> = sides
            .items
            .into_iter()
            .map(|(_, ballot)| (ballot.voter.clone(), ballot.marks.side()))
            .collect();
        let is_refused = last.values().any(|side| *side == Some(Choice::Against));
        if rule.unwrap().unwrap().veto && is_refused {
            let status = approval.record.status;
            prop_assert!(
                status == Status::Cancelled,
                "{} is {:?} after a veto",
                no,
                status
            );
        }
        Ok(())
    }

    /// Uses the newest approval that can be used.
    fn use_approval(&mut self, by: CommandSigner) -> Result<Option<&'static str>, TestCaseError> {
        let filter = query::ProposalFilter {
            statuses: vec![Status::Implementation],
            ..Default::default()
        };
        let waiting = query::proposals(&self.world().tables, &filter, None, 100).unwrap();
        let mut waiting = waiting.items.into_iter().map(|view| view.record);
        let Some(record) = waiting.find(|record| record.kind == ProposalType::Approval) else {
            return Ok(None);
        };
        let (proposal, step) = (record.no, aegis_ledger::Step::Execute);
        let before = query::approval(&self.world().tables, proposal)
            .unwrap()
            .unwrap();
        let by = match (&record.author, by) {
            (Principal::Agent(author), CommandSigner::Agent(..)) => {
                let author = (1..=OUTSIDER).find(|n| self.id(*n) == *author).unwrap();
                CommandSigner::Agent(author, 0)
            }
            _ => by,
        };
        if self.order(by, Ordered::Step { proposal, step }).is_err() {
            return Ok(None);
        }
        let valid = before.approved_by.len() - before.lapsed.len();
        prop_assert!(valid as u64 >= before.need, "{} of {}", valid, before.need);
        Ok(Some("used an approval"))
    }

    /// Checks that the list of deciders changes only as administrators and deciders have signed it.
    fn check_deciders(&self, before: &DecidersRecord) -> Result<(), TestCaseError> {
        let after = self.deciders();
        let now = LedgerTime(self.world().now);
        let signers = |naming: &DeciderList| {
            let kids = naming.statements.iter().map(|signed| signed.kid);
            kids.collect::<BTreeSet<_>>().len()
        };
        let majority = (ADMINISTRATORS / 2 + 1) as usize;
        let has_committee = self.world().ledger.committee().is_some();
        let is_agreed = |naming: &DeciderList| !has_committee || signers(naming) >= majority;
        if let Some(next) = &after.next {
            prop_assert!(is_agreed(&next.naming), "{:?}", next);
            let is_same = before.next.as_ref().is_some_and(|it| it.from == next.from);
            prop_assert!(is_same || next.from == now.plus_ms(WEEK_MS), "{:?}", next);
        }
        let pending = after.unsigned.iter().flat_map(|naming| &naming.statements);
        prop_assert!(pending.count() <= ADMINISTRATORS as usize);
        prop_assert!(
            after
                .unsigned
                .iter()
                .all(|naming| !naming.statements.is_empty())
        );
        if after.list() == before.list() {
            return Ok(());
        }
        let named = after.named.clone().unwrap();
        if let Some(no) = named.proposal {
            let record = self.world().view(no).record;
            prop_assert!(record.executed_at.is_some(), "{:?}", named);
            let restricted = before.voting_min().is_some();
            prop_assert!(self.is_for_deciders(no) || !restricted || before.named.is_none());
            return Ok(());
        }
        prop_assert!(is_agreed(&named), "{:?}", named);
        let waited = before
            .next
            .as_ref()
            .filter(|next| next.naming.deciders == named.deciders);
        let is_new = self.world().ledger.core().proposals == 0;
        prop_assert!(
            is_new || waited.is_some_and(|next| next.from < now),
            "{:?}",
            named
        );
        Ok(())
    }

    /// Checks that administrators can always name somebody who decides for the cluster a week later.
    fn check_somebody_can_decide(&mut self) -> Result<(), TestCaseError> {
        let last = 50;
        let registration = self.registration(last, 0, 1);
        let register = Command::RegisterAgents(vec![registration]);
        self.run(Principal::Administrator, register).unwrap();
        // An earlier decision can bring other deciders into force again.
        for _ in 0..6 {
            for n in 0..ADMINISTRATORS {
                let deciders = vec![id(last)];
                self.act(
                    CommandSigner::Administrator(n),
                    acts::NameDeciders { deciders },
                )
                .unwrap();
            }
            self.play(&GovernorStep::Wait(WEEK_MS + 1))?;
        }
        let deciders = self.deciders();
        prop_assert_eq!(deciders.list(), Some(&[id(last)][..]));
        let document = self.asked(&DecidedChange::Parameter);
        let proposed = self.propose(CommandSigner::Administrator(0), &document);
        let Ok(Receipt::Proposed { proposal: no, .. }) = proposed else {
            return Err(TestCaseError::fail(format!(
                "nobody can decide: {proposed:?}"
            )));
        };
        let claims = self.world().vote(last, no, Choice::For);
        let ballot = self.world().sign(last, &claims);
        self.run(Principal::Voters, Command::Cast(vec![ballot]))
            .unwrap();
        prop_assert_eq!(self.world().status(no), Status::Approved);
        Ok(())
    }
}

#[test]
fn random_histories_follow_the_model_and_replicas_agree() {
    let reached = std::cell::RefCell::new(BTreeSet::new());
    check(
        || (prop_oneof![Just(0), Just(4)], steps(), 2..9_usize),
        |(seats, steps, batch)| {
            let mut game = Game::new(seats);
            for step in &steps {
                game.play(step)?;
                let again = Ledger::load(&game.world().tables, &game.world().genesis).unwrap();
                prop_assert_eq!(&again, &game.world().ledger, "restarted after {:?}", step);
            }
            game.check_somebody_can_decide()?;
            reached.borrow_mut().extend(game.reached.iter().copied());
            let Game { played, .. } = game;
            let first = replay(
                &played.world.genesis,
                &played.log,
                1,
                ReplayInterruption::Nothing,
            );
            prop_assert_eq!(&first.tables, &played.world.tables);
            prop_assert_eq!(&first.answers, &played.answers);
            for between in [
                ReplayInterruption::Nothing,
                ReplayInterruption::Restart,
                ReplayInterruption::Snapshot,
            ] {
                let again = replay(&played.world.genesis, &played.log, batch, between);
                prop_assert_eq!(&again, &first, "{:?} after each {}", between, batch);
            }
            Ok(())
        },
    );
    let all = [
        "added a key",
        "analysed",
        "asked under a rule",
        "changed a group",
        "ended a key",
        "ended a rule",
        "granted",
        "named",
        "proposed",
        "recorded an override",
        "refused a key",
        "refused deciders",
        "removed",
        "replaced a key",
        "set a rule",
        "used an approval",
        "voted",
        "voted for the cluster",
    ];
    if std::env::var(crate::history::SEED).is_err() {
        let missed: Vec<_> = all
            .iter()
            .filter(|it| !reached.borrow().contains(*it))
            .collect();
        assert!(missed.is_empty(), "missed {missed:?}");
    }
}
