//! Random histories: a seed generates acts, which are played in a cluster and become log entries.

use aegis_crypto::claims::{AgentType, ProposalClaims};
use aegis_crypto::{Digest, Jwk, SeatNo, Typ, jws};
use aegis_ledger::Act as LedgerAct;
use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;
use proptest::test_runner::{Config, RngSeed, TestRunner};
use serde_json::json;

use crate::random_acts::*;

/// An act in a random history. Agent 0 is an administrator.
#[derive(Clone, Debug)]
pub enum RandomAct {
    Wait(u64),
    /// Waits until something is due, and then this many milliseconds longer.
    Await(u64),
    Register {
        agent: u32,
        form: RegistrationForm,
    },
    Remove(u32),
    ReplaceKey {
        agent: u32,
        by: u32,
        generation: u32,
        attested: bool,
    },
    Report {
        by: u32,
        agent: u32,
        ahead_s: i64,
        level_ppb: u64,
    },
    IssueToken(u32),
    RevokeToken(u64),
    Propose {
        author: u32,
        open: bool,
        method: usize,
        period_s: u64,
        category: usize,
        electorate: usize,
        signed: SignatureQuality,
    },
    Cast {
        voter: u32,
        proposal: u64,
        choice: usize,
        jti: Option<u8>,
        text: JustificationText,
        /// Whether the signature is forged.
        forged: bool,
        manner: BallotDetails,
    },
    Batch {
        from: u32,
        to: u32,
        proposal: u64,
        choice: usize,
    },
    Step {
        by: u32,
        proposal: u64,
        step: usize,
    },
    /// Proposes a document that changes the ledger.
    Ask {
        author: u32,
        open: bool,
        asked: RequestedChange,
    },
    Do(GivenAct),
    /// An administrator installs a policy for a category.
    Install {
        style: usize,
        category: usize,
    },
    /// Proposes to add or remove a seat of the committee, or to replace its key.
    ProposeChange {
        change: usize,
        seat: u32,
        key: u32,
    },
    /// Certifies one of the uncertified closings, or the next closing.
    Certify {
        closing: usize,
        first: u8,
        how: CertificateQuality,
    },
    Restored(u64),
    /// Submits an act as a signed command.
    Order {
        act: Box<RandomAct>,
        how: OrderSignature,
    },
    /// Submits an earlier entry again, as a node does that does not know whether it was applied.
    Again(usize),
}

/// The attributes of a ballot besides its choice.
#[derive(Clone, Copy, Debug, Default)]
pub struct BallotDetails {
    /// Whether the ballot is signed with the voter's first key.
    pub old_key: bool,
    /// The number of the preferred option.
    pub pick: u8,
    /// By how many tenths the confidence is below 1.
    pub doubt: u8,
    /// The signed `seq`.
    pub seq: Option<u64>,
}

/// How an agent is registered.
#[derive(Clone, Copy, Debug)]
pub enum RegistrationForm {
    Plain,
    Attested,
    /// The registered weight is greater than the attested one.
    Heavier,
}

/// The author's signature.
#[derive(Clone, Copy, Debug)]
pub enum SignatureQuality {
    Not,
    Well,
    /// The author signed another document.
    Otherwise,
    /// The signature is two days old.
    LongAgo,
}

/// The signed statement of a command.
#[derive(Clone, Copy, Debug)]
pub enum OrderSignature {
    Good,
    /// The statement's `seq` was already used.
    Late,
    /// The statement contains another order.
    Otherwise,
    /// The statement was signed with a key of somebody else.
    ByAnother,
}

/// The justification of a ballot.
#[derive(Clone, Copy, Debug)]
pub enum JustificationText {
    None,
    Signed(u8),
    /// The text differs from the one that was signed.
    Swapped(u8),
}

/// The quality of a certificate.
#[derive(Clone, Copy, Debug)]
pub enum CertificateQuality {
    Well,
    /// The committee has signed another statement.
    Otherwise,
    /// The certificate belongs to another closing.
    Elsewhere,
    /// The certificate was signed by another committee.
    ByOthers,
    /// The certificate contests the closing because of an omitted ballot.
    Contested,
}

/// An act and the idempotency key of its request.
pub type ActWithKey = (RandomAct, Option<u8>);

const STEPS: [Step; 5] = [
    Step::Review,
    Step::Open,
    Step::Cancel,
    Step::Tally,
    Step::Execute,
];
const DAY_MS: u64 = 86_400_000;
/// The number of agents with which a history begins. The fifth is an oracle.
const FOUNDERS: u32 = 6;

/// The choice of a batch in which the voters disagree.
pub const SPLIT: usize = 3;

fn wait() -> impl Strategy<Value = RandomAct> {
    prop_oneof![
        6 => 1..40_000_u64,
        // Long enough for answers to requests to expire, or for the appeal window and the delay to pass.
        1 => DAY_MS..DAY_MS + 5_000,
        1 => 4 * DAY_MS..4 * DAY_MS + 5_000,
    ]
    .prop_map(RandomAct::Wait)
}

/// Waits until something is due, or until shortly after it.
fn wait_for_what_is_due() -> impl Strategy<Value = RandomAct> {
    prop_oneof![1 => Just(0), 3 => Just(1), 3 => Just(INCLUSION_GRACE_MS + 1)]
        .prop_map(RandomAct::Await)
}

fn of_agents() -> impl Strategy<Value = RandomAct> {
    let form = prop_oneof![
        Just(RegistrationForm::Plain),
        Just(RegistrationForm::Attested),
        Just(RegistrationForm::Heavier)
    ];
    let by = prop_oneof![Just(0), Just(5), 1..10_u32];
    // Some reports are several days old.
    let ahead_s = prop_oneof![4 => -100..100_i64, 1 => Just(-500_000)];
    let level_ppb = prop_oneof![Just(0), Just(700_000_000), Just(1_000_000_001)];
    prop_oneof![
        2 => (1..14_u32, form).prop_map(|(agent, form)| RandomAct::Register { agent, form }),
        1 => (1..10_u32).prop_map(RandomAct::Remove),
        1 => (1..10_u32, 0..3_u32, 1..4_u32, any::<bool>()).prop_map(
            |(agent, by, generation, attested)| RandomAct::ReplaceKey {
                agent,
                // In most cases the agent replaces its own key.
                by: if by == 1 { 0 } else { agent },
                generation,
                attested,
            }
        ),
        2 => (by, 1..4_u32, ahead_s, level_ppb).prop_map(
            |(by, agent, ahead_s, level_ppb)| RandomAct::Report { by, agent, ahead_s, level_ppb }
        ),
        1 => (1..10_u32).prop_map(RandomAct::IssueToken),
        1 => (1..4_u64).prop_map(RandomAct::RevokeToken),
    ]
}

fn of_proposals() -> impl Strategy<Value = RandomAct> {
    let signed = prop_oneof![
        6 => Just(SignatureQuality::Not),
        2 => Just(SignatureQuality::Well),
        1 => Just(SignatureQuality::Otherwise),
        1 => Just(SignatureQuality::LongAgo),
    ];
    let by = prop_oneof![2 => Just(0), 1 => 1..4_u32];
    // The indices of `STEPS`.
    let step =
        prop_oneof![2 => Just(0_usize), 2 => Just(1), 2 => Just(2), 2 => Just(3), 4 => Just(4)];
    let method = prop_oneof![3 => 0..10_usize, 2 => Just(usize::MAX)];
    let category = prop_oneof![3 => Just(0), 3 => 0..4_usize];
    let what = (method, 10..120_u64, category, 0..7_usize);
    prop_oneof![
        3 => (0..3_u32, proptest::bool::weighted(0.6), what, signed).prop_map(
            |(author, open, (method, period_s, category, electorate), signed)| RandomAct::Propose {
                author,
                open,
                method,
                period_s,
                category,
                electorate,
                signed,
            }
        ),
        3 => (0..3_u32, proptest::bool::weighted(0.9), asked())
            .prop_map(|(author, open, asked)| RandomAct::Ask { author, open, asked }),
        3 => (by, 0..20_u64, step)
            .prop_map(|(by, proposal, step)| RandomAct::Step { by, proposal, step }),
    ]
}

fn of_ballots() -> impl Strategy<Value = RandomAct> {
    let text = prop_oneof![
        3 => Just(JustificationText::None),
        2 => (0..3_u8).prop_map(JustificationText::Signed),
        1 => (0..3_u8).prop_map(JustificationText::Swapped),
    ];
    let choice = prop_oneof![3 => Just(0_usize), 1 => Just(1), 1 => Just(2)];
    let jti = proptest::option::weighted(0.6, 0..2_u8);
    let forged = proptest::bool::weighted(0.1);
    let how = (forged, manner());
    let minds = prop_oneof![6 => Just(0_usize), 1 => Just(1), 1 => Just(2), 3 => Just(SPLIT)];
    prop_oneof![
        4 => (1..8_u32, 0..20_u64, choice.clone(), jti, text, how).prop_map(
            |(voter, proposal, choice, jti, text, (forged, manner))| RandomAct::Cast {
                voter,
                proposal,
                choice,
                jti,
                text,
                forged,
                manner,
            }
        ),
        4 => (1..4_u32, 4..9_u32, 0..20_u64, minds).prop_map(
            |(from, to, proposal, choice)| RandomAct::Batch { from, to, proposal, choice }
        ),
    ]
}

fn manner() -> impl Strategy<Value = BallotDetails> {
    let old_key = proptest::bool::weighted(0.2);
    let seq = proptest::option::weighted(0.4, 0..4_u64);
    (old_key, 0..8_u8, 0..4_u8, seq).prop_map(|(old_key, pick, doubt, seq)| BallotDetails {
        old_key,
        pick,
        doubt,
        seq,
    })
}

fn of_the_committee() -> impl Strategy<Value = RandomAct> {
    let how = prop_oneof![
        6 => Just(CertificateQuality::Well),
        1 => Just(CertificateQuality::Otherwise),
        1 => Just(CertificateQuality::Elsewhere),
        1 => Just(CertificateQuality::ByOthers),
        3 => Just(CertificateQuality::Contested),
    ];
    // Closings are mostly certified in order.
    let closing = prop_oneof![4 => Just(0_usize), 1 => 0..4_usize];
    prop_oneof![
        1 => (0..3_usize, 0..6_u32, 0..16_u32)
            .prop_map(|(change, seat, key)| RandomAct::ProposeChange { change, seat, key }),
        3 => (closing, 0..8_u8, how)
            .prop_map(|(closing, first, how)| RandomAct::Certify { closing, first, how }),
    ]
}

/// Converts acts to signed commands. Most of them are valid.
fn mostly_ordered(acts: impl Strategy<Value = RandomAct>) -> impl Strategy<Value = RandomAct> {
    let how = prop_oneof![
        3 => Just(None),
        10 => Just(Some(OrderSignature::Good)),
        1 => Just(Some(OrderSignature::Late)),
        1 => Just(Some(OrderSignature::Otherwise)),
        1 => Just(Some(OrderSignature::ByAnother)),
    ];
    (acts, how).prop_map(|(act, how)| match (act, how) {
        (
            act @ (RandomAct::Remove(_)
            | RandomAct::ReplaceKey {
                attested: false, ..
            }
            | RandomAct::Report { .. }
            | RandomAct::Do(_)
            | RandomAct::Install { .. }
            | RandomAct::Step { .. }),
            Some(how),
        ) => RandomAct::Order {
            act: Box::new(act),
            how,
        },
        (act, _) => act,
    })
}

fn act() -> impl Strategy<Value = RandomAct> {
    prop_oneof![
        5 => wait(),
        8 => wait_for_what_is_due(),
        8 => mostly_ordered(of_agents()),
        16 => mostly_ordered(of_proposals()),
        28 => of_ballots(),
        20 => mostly_ordered(given_act().prop_map(RandomAct::Do)),
        1 => mostly_ordered(install()),
        16 => of_the_committee(),
        1 => (1..9_u64).prop_map(RandomAct::Restored),
        6 => (0..12_usize).prop_map(RandomAct::Again),
    ]
}

fn install() -> impl Strategy<Value = RandomAct> {
    // Votes that need an arbiter or the `tally` command are rare, so their policies are chosen more often.
    let style = prop_oneof![1 => Just(1), 1 => Just(6), 4 => 0..STYLES];
    let category = prop_oneof![2 => Just(0), 3 => 0..4_usize];
    (style, category).prop_map(|(style, category)| RandomAct::Install { style, category })
}

/// Generates histories. They may begin by installing policies.
pub fn acts(count: std::ops::Range<usize>) -> impl Strategy<Value = Vec<ActWithKey>> {
    let key = proptest::option::weighted(0.2, 0..8_u8);
    let installed = install().prop_map(|act| RandomAct::Order {
        act: Box::new(act),
        how: OrderSignature::Good,
    });
    let policies = proptest::collection::vec(installed, 0..5);
    let acts = proptest::collection::vec((act(), key), count);
    (policies, scene(), acts).prop_map(|(policies, scene, acts)| {
        let first = policies.into_iter().chain(scene);
        first.map(|act| (act, None)).chain(acts).collect()
    })
}

/// Generates histories of few different requests with few idempotency keys, over several days.
pub fn requests() -> impl Strategy<Value = Vec<ActWithKey>> {
    let day = (0..2_u64).prop_map(|ms| (RandomAct::Wait(DAY_MS + ms), None));
    let request = (1..3_u32, 0..16_u8).prop_map(|(n, key)| (RandomAct::Remove(n), Some(key)));
    proptest::collection::vec(prop_oneof![1 => day, 12 => request], 1..100)
}

/// Generates histories in which few voters vote on two proposals with few different `jti`s.
pub fn conflicting_votes() -> impl Strategy<Value = Vec<ActWithKey>> {
    let propose = RandomAct::Propose {
        author: 0,
        open: true,
        method: 0,
        period_s: 60,
        category: 0,
        electorate: usize::MAX,
        signed: SignatureQuality::Not,
    };
    let cast =
        (1..4_u32, 1..3_u64, 0..3_usize, 0..3_u8).prop_map(|(voter, proposal, choice, jti)| {
            RandomAct::Cast {
                voter,
                proposal,
                choice,
                jti: Some(jti),
                text: JustificationText::None,
                forged: false,
                manner: BallotDetails::default(),
            }
        });
    proptest::collection::vec(cast, 1..12).prop_map(move |casts| {
        let proposals = [propose.clone(), propose.clone()];
        let acts = proposals.into_iter().chain(casts);
        acts.map(|act| (act, None)).collect()
    })
}

/// Creates a test runner that generates the same values for the same seed.
fn runner(seed: u64) -> TestRunner {
    TestRunner::new(Config {
        cases: 1,
        rng_seed: RngSeed::Fixed(seed),
        failure_persistence: None,
        ..Config::default()
    })
}

/// Returns the history with `count` acts that a seed generates.
pub fn drawn(seed: u64, count: usize) -> Vec<ActWithKey> {
    let tree = acts(count..count + 1).new_tree(&mut runner(seed)).unwrap();
    proptest::strategy::ValueTree::current(&tree)
}

/// The environment variable that selects a single seed, for debugging.
pub const SEED: &str = "AEGIS_LEDGER_SEED";
const SEEDS: u64 = 48;

/// Returns the seeds of a test run, or the selected one.
pub fn seeds() -> Vec<u64> {
    match std::env::var(SEED) {
        Ok(seed) => vec![seed.parse().unwrap()],
        Err(_) => (1..=SEEDS).collect(),
    }
}

/// Checks a property of random histories, and shows the seed of a failure.
pub fn check<S: Strategy>(
    values: impl Fn() -> S,
    property: impl Fn(S::Value) -> Result<(), TestCaseError>,
) {
    check_first(usize::MAX, values, property);
}

/// Like [`check`], with only `count` seeds, for histories that take long.
pub fn check_first<S: Strategy>(
    count: usize,
    values: impl Fn() -> S,
    property: impl Fn(S::Value) -> Result<(), TestCaseError>,
) {
    for seed in seeds().into_iter().take(count) {
        if let Err(error) = runner(seed).run(&values(), &property) {
            panic!("seed {seed}, which {SEED}={seed} runs alone: {error}");
        }
    }
}

/// A history that was played in a cluster.
pub struct PlayedHistory {
    pub world: World,
    pub log: Log,
    pub answers: Vec<Answer>,
}

/// The committee and the level with which a random history starts.
#[derive(Clone, Copy, Debug)]
pub struct Beginning {
    /// The size of the committee; 0 means that there is none.
    pub seats: u32,
    pub level: Level,
}

const SEATS: [u32; 3] = [0, 1, 4];

/// Generates the size of the committee.
pub fn seats() -> impl Strategy<Value = u32> {
    prop::sample::select(&SEATS)
}

/// Generates the newest level for more than half of the histories.
pub fn levels() -> impl Strategy<Value = Level> {
    prop_oneof![Just(Level::LATEST), prop::sample::select(&Level::ALL)]
}

pub fn beginnings() -> impl Strategy<Value = Beginning> {
    (seats(), levels()).prop_map(|(seats, level)| Beginning { seats, level })
}

/// Consecutive seeds go through all combinations of a committee and a level.
pub fn beginning_of(seed: u64) -> Beginning {
    let seed = usize::try_from(seed).unwrap();
    Beginning {
        seats: SEATS[seed % SEATS.len()],
        level: Level::ALL[seed % Level::ALL.len()],
    }
}

/// Plays acts in a new cluster, and records the log entries. Statements are signed for the state at that moment.
pub fn play(beginning: Beginning, acts: &[ActWithKey]) -> PlayedHistory {
    play_with(beginning, acts, |_, _| {})
}

/// Like [`play`], but calls `before` before each act.
pub fn play_with(
    Beginning { seats, level }: Beginning,
    acts: &[ActWithKey],
    mut before: impl FnMut(&mut PlayedHistory, usize),
) -> PlayedHistory {
    let mut played = PlayedHistory {
        world: World::empty(genesis_with(seats)),
        log: Vec::new(),
        answers: Vec::new(),
    };
    played.enter(raising(level));
    let founders = (1..=FOUNDERS)
        .map(|n| played.registration(n, RegistrationForm::Attested))
        .collect();
    played.enter(Entry {
        principal: Principal::Administrator,
        request: None,
        command: Command::RegisterAgents(founders),
    });
    for category in [Category::Significant, Category::Critical] {
        played.hasten(category);
    }
    for (position, (act, key)) in acts.iter().enumerate() {
        before(&mut played, position);
        match act {
            RandomAct::Wait(ms) => played.world.now += ms,
            RandomAct::Await(ms) => {
                let due = played.world.ledger.next_due();
                let due = due.map_or(0, |due| due.0 + ms);
                played.world.now = due.max(played.world.now);
            }
            _ => {}
        }
        let entry = match act {
            RandomAct::Again(back) => played.again(*back),
            act => played.command(act).map(|(principal, command)| Entry {
                principal,
                request: key.map(|key| RequestKey {
                    key: format!("k{key}"),
                    body: command.digest(),
                }),
                command,
            }),
        };
        if let Some(entry) = entry {
            played.enter(entry);
        }
    }
    played
}

pub fn principal(n: u32) -> Principal {
    if n == 0 {
        Principal::Administrator
    } else {
        agent(n)
    }
}

impl PlayedHistory {
    pub fn enter(&mut self, entry: Entry) {
        self.log.push((self.world.now, entry.clone()));
        self.answers.push(self.world.apply(entry));
    }

    /// Gives a command as an administrator, signed if necessary.
    pub fn administer(&mut self, ledger_act: LedgerAct) {
        let principal = Principal::Administrator;
        let command = if self.world.ledger.committee().is_some() {
            let order = Ordered::Act(ledger_act);
            let claims = self.world.order(&principal, &order);
            signed(order, ADMINISTRATOR, &claims)
        } else {
            Command::Act(ledger_act)
        };
        self.enter(Entry {
            principal,
            request: None,
            command,
        });
    }

    /// Installs a policy with which decisions of a category take only seconds.
    fn hasten(&mut self, category: Category) {
        let policy = Box::new(Policy {
            voting_period_min_s: VOTING_PERIOD_MIN_S,
            ..Policy::initial(category)
        });
        self.administer(LedgerAct::InstallPolicy(acts::InstallPolicy {
            policy,
            category: None,
        }));
    }

    fn again(&self, back: usize) -> Option<Entry> {
        let position = self.log.len().checked_sub(back + 1)?;
        Some(self.log[position].1.clone())
    }

    /// Returns one of the newest proposals, or the next one.
    pub fn proposal(&self, n: u64) -> ProposalNo {
        let next = query::core(&self.world.tables).unwrap().proposals + 1;
        ProposalNo(next - n % next.min(5))
    }

    /// Returns the newest proposal with one of these statuses, since a random choice would hardly ever find one.
    pub fn newest(&self, statuses: &[Status]) -> Option<ProposalNo> {
        let filter = query::ProposalFilter {
            statuses: statuses.to_vec(),
            ..Default::default()
        };
        let page = query::proposals(&self.world.tables, &filter, None, 1).unwrap();
        page.items.first().map(|view| view.record.no)
    }

    /// Returns the newest proposal whose policy lets `tally` close the voting.
    fn counted_on_demand(&self) -> Option<ProposalNo> {
        let page = query::proposals(&self.world.tables, &Default::default(), None, 20).unwrap();
        let mut records = page.items.into_iter().map(|view| view.record);
        let found = records.find(|record| {
            let frozen = record.frozen.as_ref();
            frozen.is_some_and(|frozen| frozen.policy.tally_closes)
        });
        found.map(|record| record.no)
    }

    /// Returns the newest proposal with one of these statuses in most cases, and otherwise any of the newest ones.
    fn steered(&self, n: u64, statuses: &[Status]) -> ProposalNo {
        let found = self.newest(statuses).filter(|_| !n.is_multiple_of(4));
        found.unwrap_or_else(|| self.proposal(n))
    }

    fn command(&self, act: &RandomAct) -> Option<(Principal, Command)> {
        let by_admin = |command| Some((Principal::Administrator, command));
        match act {
            RandomAct::Wait(_) | RandomAct::Await(_) => Some((Principal::System, Command::Tick)),
            RandomAct::Register { agent, form } => by_admin(Command::RegisterAgents(vec![
                self.registration(*agent, *form),
            ])),
            RandomAct::Remove(n) => by_admin(Command::RemoveAgent { agent: id(*n) }),
            RandomAct::ReplaceKey {
                agent,
                by,
                generation,
                attested,
            } => Some((
                principal(*by),
                self.replace_key(*agent, *generation, *attested),
            )),
            RandomAct::Report {
                by,
                agent,
                ahead_s,
                level_ppb,
            } => Some((
                principal(*by),
                Command::Report {
                    agent: id(*agent),
                    report: self.report(*ahead_s, *level_ppb),
                },
            )),
            RandomAct::IssueToken(n) => by_admin(Command::IssueToken {
                agent: id(*n),
                secret: Digest::of(format!("secret {}", self.log.len())),
            }),
            RandomAct::RevokeToken(no) => by_admin(Command::RevokeToken {
                token: TokenNo(*no),
            }),
            RandomAct::Propose { author, signed, .. } => {
                let document =
                    aegis_crypto::canonicalize(&self.document(act).to_string(), 16).unwrap();
                let signature = self.signature(*author, &document, *signed);
                let propose = Command::Propose {
                    document,
                    signature,
                };
                Some((principal(*author), propose))
            }
            RandomAct::Ask {
                author,
                open,
                asked,
            } => {
                let mut document = self.asked(asked)?;
                document["open"] = json!(open);
                let document = aegis_crypto::canonicalize(&document.to_string(), 16).unwrap();
                let signature = None;
                let propose = Command::Propose {
                    document,
                    signature,
                };
                Some((principal(*author), propose))
            }
            RandomAct::Do(given_act) => {
                let (by, ledger_act) = self.given_act(given_act);
                Some((by, Command::Act(ledger_act)))
            }
            RandomAct::Install { style, category } => by_admin(Command::Act(
                LedgerAct::InstallPolicy(acts::InstallPolicy {
                    policy: Box::new(styled(*style)),
                    category: Some(Category::ALL[*category]),
                }),
            )),
            RandomAct::Cast {
                voter,
                proposal,
                choice,
                jti,
                text,
                forged,
                manner,
            } => {
                let no = self.steered(*proposal, &[Status::Voting]);
                let mut ballot = self.ballot(*voter, no, *choice, *jti, *text, *manner)?;
                // In a cluster without a committee, the API would have refused the forged signature.
                if *forged && self.world.ledger.committee().is_some() {
                    ballot.jws = forge(&ballot.jws);
                }
                Some((Principal::Voters, Command::Cast(vec![ballot])))
            }
            RandomAct::Batch {
                from,
                to,
                proposal,
                choice,
            } => {
                let no = self.steered(*proposal, &[Status::Voting]);
                let text = match proposal % 3 {
                    0 => JustificationText::Signed(0),
                    _ => JustificationText::None,
                };
                let ballot = |n: u32| {
                    let manner = BallotDetails {
                        pick: (n % 3) as u8,
                        ..BallotDetails::default()
                    };
                    let side = if *choice == SPLIT {
                        n as usize % 2
                    } else {
                        *choice
                    };
                    self.ballot(n, no, side, None, text, manner)
                };
                let ballots = (*from..*to).filter_map(ballot).collect();
                Some((Principal::Voters, Command::Cast(ballots)))
            }
            RandomAct::Step { by, proposal, step } => Some((
                principal(*by),
                Command::Step {
                    proposal: match STEPS[*step] {
                        Step::Review => self.steered(*proposal, &[Status::Draft]),
                        Step::Open => self.steered(*proposal, &[Status::Draft, Status::Review]),
                        Step::Cancel => self.steered(*proposal, &[Status::Halted, Status::Review]),
                        Step::Tally => self
                            .counted_on_demand()
                            .unwrap_or_else(|| self.proposal(*proposal)),
                        Step::Execute if proposal % 3 == 0 => {
                            self.steered(*proposal + 1, &[Status::Approved])
                        }
                        Step::Execute => self.steered(*proposal, &[Status::Implementation]),
                    },
                    step: STEPS[*step],
                },
            )),
            RandomAct::ProposeChange { change, seat, key } => by_admin(Command::Propose {
                document: change_document(*change, *seat, *key),
                signature: None,
            }),
            RandomAct::Certify {
                closing,
                first,
                how,
            } => {
                let waiting = query::uncertified(&self.world.tables, None, 8).unwrap();
                let next = query::core(&self.world.tables).unwrap().closings + 1;
                let waiting = waiting.items.get(*closing).map(|(ordinal, _)| *ordinal);
                let ordinal = waiting.unwrap_or(Ordinal(next));
                let record = Command::RecordCertificate {
                    ordinal,
                    envelope: self.certificate(ordinal, *first, *how),
                    omitted: match how {
                        CertificateQuality::Contested => vec![omitted()],
                        _ => Vec::new(),
                    },
                };
                Some((Principal::System, record))
            }
            RandomAct::Restored(incarnation) => Some((
                Principal::System,
                Command::Restored {
                    incarnation: *incarnation,
                    head: query::core(&self.world.tables).unwrap().audit_head,
                },
            )),
            RandomAct::Order { act, how } => {
                let (principal, command) = self.command(act)?;
                let command = self.statement(&principal, ordered(command), *how);
                Some((principal, command))
            }
            RandomAct::Again(_) => None,
        }
    }

    fn statement(&self, by: &Principal, order: Ordered, how: OrderSignature) -> Command {
        let mut claims = self.world.order(by, &order);
        match how {
            OrderSignature::Good | OrderSignature::ByAnother => {}
            OrderSignature::Late => claims.seq = Some(0),
            OrderSignature::Otherwise => {
                claims.order = Ordered::RemoveAgent { agent: id(99) }.claims();
            }
        }
        let signer = match by {
            _ if matches!(how, OrderSignature::ByAnother) => REGISTRAR,
            Principal::Agent(id) => {
                let n = id.as_str().trim_start_matches('a').parse().unwrap();
                self.key_of(n)
            }
            _ => ADMINISTRATOR,
        };
        signed(order, signer, &claims)
    }

    fn certificate(&self, ordinal: Ordinal, first: u8, how: CertificateQuality) -> String {
        let world = &self.world;
        let newest = query::newest_committee(&world.tables, &world.genesis).unwrap();
        let Some(newest) = newest else {
            return "{}".to_owned();
        };
        let committee = match world.epoch_of(ordinal.0) {
            Epoch::Decided(record) => record,
            Epoch::Undecided { .. } => newest,
        };
        let committee = committee.committee().unwrap();
        let mut statement = world.statement(ordinal.0);
        if matches!(how, CertificateQuality::Contested) {
            let OmittedBallot { seat, jws } = omitted();
            let objections = objections_digest([(seat, jws.as_str())]);
            statement = statement.map(|statement| statement.contested(objections));
        }
        let statement = statement.map_or("{}".to_owned(), |s| s.to_canonical());
        let sign = |committee: &_, ordinal, statement: &str| {
            certificate(committee, first, first.into(), ordinal, statement)
        };
        match how {
            CertificateQuality::Well | CertificateQuality::Contested => {
                sign(&committee, ordinal.0, &statement)
            }
            CertificateQuality::Otherwise => {
                let other = statement.replace("approved", "rejected");
                sign(&committee, ordinal.0, &other)
            }
            CertificateQuality::Elsewhere => sign(&committee, ordinal.0 + 1, &statement),
            CertificateQuality::ByOthers => {
                let others = genesis_with(7).committee().unwrap().clone();
                sign(&others, ordinal.0, &statement)
            }
        }
    }

    fn registration(&self, n: u32, form: RegistrationForm) -> Registration {
        let mut registration = unattested(n);
        if n.is_multiple_of(5) {
            registration.agent_type = AgentType::Oracle;
        }
        if !matches!(form, RegistrationForm::Plain) {
            (registration.attestation, registration.proof) = self.attestation(&registration, n);
        }
        if matches!(form, RegistrationForm::Heavier) {
            registration.weight = 2;
        }
        registration
    }

    /// Returns the registrar's statement, and the statement signed with the key number `holder`.
    fn attestation(
        &self,
        registration: &Registration,
        holder: u32,
    ) -> (Option<String>, Option<String>) {
        let claims = self.world.claims(registration);
        let sign = |n| Some(jws::sign(Typ::REGISTRATION, &secret(n), &claims).unwrap());
        (sign(REGISTRAR), sign(holder))
    }

    fn replace_key(&self, n: u32, generation: u32, attested: bool) -> Command {
        let seed = n + 100 * generation;
        let mut registration = self.registration(n, RegistrationForm::Plain);
        registration.key = Jwk::from(secret(seed).public());
        if attested {
            (registration.attestation, registration.proof) = self.attestation(&registration, seed);
        }
        Command::ReplaceKey {
            agent: id(n),
            key: registration.key,
            attestation: registration.attestation,
            proof: registration.proof,
        }
    }

    /// Returns the number of an agent's present key.
    fn key_of(&self, n: u32) -> u32 {
        let record = query::agent(&self.world.tables, &id(n)).unwrap();
        (0..4)
            .map(|generation| n + 100 * generation)
            .find(|seed| {
                record
                    .as_ref()
                    .is_some_and(|record| record.kid == secret(*seed).public().kid())
            })
            .unwrap_or(n)
    }

    fn report(&self, ahead_s: i64, level_ppb: u64) -> Report {
        Report {
            measured_at: self.world.now.saturating_add_signed(ahead_s * 1_000),
            phi_ppb: 1,
            coherence_ppb: 2,
            stability_ppb: 3,
            divergence_ppb: 4,
            consciousness_level_ppb: level_ppb,
        }
    }

    /// Returns the document of [`RandomAct::Propose`].
    fn document(&self, act: &RandomAct) -> serde_json::Value {
        let RandomAct::Propose {
            open,
            method,
            period_s,
            category,
            electorate,
            ..
        } = act
        else {
            panic!("{act:?}");
        };
        let mut document = json!({
            "title": "T", "description": "", "type": "decision", "content": {},
            "open": open, "voting_period_s": period_s,
        });
        if Category::ALL[*category] == Category::Emergency {
            document["type"] = json!("emergency_action");
            document["action"] = json!("quarantine");
            document["target"] = json!("a6");
            return document;
        }
        document["category"] = json!(Category::ALL[*category].as_str());
        if let Some(method) = Method::ALL.get(*method) {
            document["method"] = json!(method.as_str());
            choices(&mut document, *method, *electorate);
        }
        match electorate {
            0 => document["electorate"] = json!(["a3", "a1", "a2"]),
            1 => document["electorate"] = json!({"attested": true, "types": ["human"]}),
            2 | 5 => {
                let deadline = LedgerTime(self.world.now).plus_s(*period_s).rfc3339();
                document["voting_deadline"] = json!(deadline);
                document["voting_period_s"] = json!(null);
            }
            _ => {}
        }
        document
    }

    fn signature(&self, author: u32, document: &str, signed: SignatureQuality) -> Option<String> {
        let now_s = (self.world.now / 1_000) as i64;
        let mut claims = ProposalClaims {
            aud: self.world.genesis.cluster_id(),
            sub: id(author).into(),
            digest: Digest::of(document),
            jti: format!("p{}", self.log.len()),
            iat: now_s,
            exp: None,
        };
        match signed {
            SignatureQuality::Not => return None,
            SignatureQuality::Well => {}
            SignatureQuality::Otherwise => claims.digest = Digest::ZERO,
            SignatureQuality::LongAgo => claims.iat -= 2 * 86_400,
        }
        let key = secret(self.key_of(author));
        Some(jws::sign(Typ::PROPOSAL, &key, &claims).unwrap())
    }

    fn ballot(
        &self,
        voter: u32,
        no: ProposalNo,
        choice: usize,
        jti: Option<u8>,
        text: JustificationText,
        manner: BallotDetails,
    ) -> Option<Ballot> {
        let view = query::proposal(&self.world.tables, no).unwrap()?;
        let mut claims = self.world.vote(voter, no, Choice::ALL[choice]);
        if let Some(frozen) = &view.record.frozen {
            claims.said = ballot_answer(frozen, Choice::ALL[choice], manner.pick);
        }
        if manner.doubt > 0 {
            claims.confidence = format!("0.{}", 10 - manner.doubt);
        }
        if let Some(seq) = manner.seq {
            claims.seq = Some(seq);
            claims.jti = format!("{}-{seq}", claims.jti);
        }
        if let Some(jti) = jti {
            claims.jti = format!("{voter}-{jti}");
        }
        let (signed, sent) = match text {
            JustificationText::None => (None, None),
            JustificationText::Signed(n) => (Some(n), Some(n)),
            JustificationText::Swapped(n) => (Some(n), Some(n + 1)),
        };
        // The first text is long enough for any confidence. The others are not.
        let because = |n: u8| match n {
            0 => "because I have read all of it, and found no fault that matters to us".to_owned(),
            n => format!("because of {n}"),
        };
        claims.justification_sha256 = signed.map(|n| Digest::of(because(n)));
        let key = if manner.old_key {
            voter
        } else {
            self.key_of(voter)
        };
        let mut ballot = self.world.sign(key, &claims);
        ballot.justification = sent.map(because);
        Some(ballot)
    }
}

/// Returns the omitted ballot that all contesting certificates of these histories name.
fn omitted() -> OmittedBallot {
    OmittedBallot {
        seat: SeatNo(0),
        jws: "a.b.c".to_owned(),
    }
}

/// Converts a command to the signed command that does the same.
fn ordered(command: Command) -> Ordered {
    match command {
        Command::Step { proposal, step } => Ordered::Step { proposal, step },
        Command::RemoveAgent { agent } => Ordered::RemoveAgent { agent },
        Command::ReplaceKey { agent, key, .. } => Ordered::ReplaceKey { agent, key },
        Command::Report { agent, report } => Ordered::Report { agent, report },
        Command::Act(act) => Ordered::Act(act),
        other => panic!("{other:?}"),
    }
}

/// Replaces the signature of a statement by an invalid one.
pub fn forge(jws: &str) -> String {
    let (signed, signature) = jws.rsplit_once('.').unwrap();
    let other = if signature.starts_with('A') { "B" } else { "A" };
    format!("{signed}.{other}{}", &signature[1..])
}

fn change_document(change: usize, seat: u32, key: u32) -> String {
    let name = format!("v{seat}");
    let key = Jwk::from(secret(VALIDATOR + key).public());
    let change = match change {
        0 => json!({"add": {"name": name, "public_key": key}}),
        1 => json!({"remove": {"name": name}}),
        _ => json!({"rotate": {"name": name, "public_key": key}}),
    };
    let document = json!({
        "title": "C", "description": "", "type": "configuration_change", "open": true,
        "voting_period_s": 30, "content": {"committee": change},
    });
    aegis_crypto::canonicalize(&document.to_string(), 16).unwrap()
}
