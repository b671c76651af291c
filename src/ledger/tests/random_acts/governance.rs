//! The acts of random histories: policies of several styles, documents that change the ledger, ballots for each voting
//! method, and all governance commands.

use std::collections::BTreeMap;

use aegis_crypto::claims::{BallotAnswer, Rank};
use aegis_ledger::Act as LedgerAct;
use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;
use serde_json::{Value, json};

use super::commands::{CommandWriter, principal};
use super::generators::*;
use super::newest;

/// The change that a document asks for.
#[derive(Clone, Copy, Debug)]
pub enum RequestedChange {
    /// Sets a parameter, or removes it if there is no value.
    Parameter(u8, Option<u8>),
    /// Installs a policy with one of the styles.
    Policy(usize),
    /// Changes the policy of a category.
    Pointer(usize),
    Module(bool),
    /// Takes an action on an agent.
    Standing(usize, u32),
    /// Undoes the changes of the last decision that was carried out.
    Rollback,
}

/// A governance command and its caller.
#[derive(Clone, Copy, Debug)]
pub struct GivenAct {
    /// The number of the command.
    pub ledger_act: usize,
    pub by: u32,
    /// The other agent that the command concerns.
    pub agent: u32,
    pub yes: bool,
    /// Whether the command concerns any proposal, regardless of its status. It is usually refused then.
    pub on_any_proposal: bool,
    /// Whether the caller gives the command even if it has no permission.
    pub without_permission: bool,
}

const ACTIONS: [&str; 5] = ["quarantine", "restrict", "escalate", "release", "terminate"];

pub fn asked() -> impl Strategy<Value = RequestedChange> {
    let action = prop_oneof![3 => 0..3_usize, 3 => Just(3), 1 => Just(4)];
    prop_oneof![
        3 => (0..3_u8, proptest::option::weighted(0.8, 0..9_u8))
            .prop_map(|(name, value)| RequestedChange::Parameter(name, value)),
        2 => (0..STYLES).prop_map(RequestedChange::Policy),
        1 => (0..4_usize).prop_map(RequestedChange::Pointer),
        2 => any::<bool>().prop_map(RequestedChange::Module),
        5 => (action, 3..9_u32).prop_map(|(action, agent)| RequestedChange::Standing(action, agent)),
        2 => Just(RequestedChange::Rollback),
    ]
}

pub fn given_act() -> impl Strategy<Value = GivenAct> {
    let yes = proptest::bool::weighted(0.6);
    let rarely = || proptest::bool::weighted(0.1);
    let who = (0..7_u32, 1..9_u32);
    let ledger_act = prop_oneof![2 => Just(0), 12 => 0..LEDGER_ACTS];
    (ledger_act, who, yes, rarely(), rarely()).prop_map(
        |(ledger_act, (by, agent), yes, on_any_proposal, without_permission)| GivenAct {
            ledger_act,
            by,
            agent,
            yes,
            on_any_proposal,
            without_permission,
        },
    )
}

/// Generates the first acts of a history. Some situations would hardly ever occur by chance.
pub fn scene() -> impl Strategy<Value = Vec<RandomAct>> {
    prop_oneof![
        4 => Just(Vec::new()),
        2 => prop_oneof![Just(Ends::Early), Just(Ends::Late), Just(Ends::Contested)]
            .prop_map(deadlock),
        1 => Just(appealed_emergency()),
        1 => any::<bool>().prop_map(halt),
    ]
}

/// How the voting ends without a consensus.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Ends {
    /// All electors have voted, and an agent who is not the arbiter tries to decide.
    Early,
    /// The deadline passes.
    Late,
    /// The deadline passes, and the committee contests the closing because of an omitted ballot.
    Contested,
}

fn certified(how: CertificateQuality) -> RandomAct {
    RandomAct::Certify { closing: 0, first: 0, how }
}

fn ordered(act: RandomAct) -> RandomAct {
    RandomAct::Order { act: Box::new(act), how: OrderSignature::Good }
}

/// A command by the first agent. With `without_permission`, the caller may lack the permission.
fn by_order(ledger_act: usize, without_permission: bool) -> RandomAct {
    ordered(RandomAct::Do(GivenAct {
        ledger_act,
        by: 1,
        agent: 1,
        yes: true,
        on_any_proposal: false,
        without_permission,
    }))
}

fn all_vote(to: u32, choice: usize) -> RandomAct {
    RandomAct::Batch { from: 1, to, proposal: 1, choice }
}

fn decision(method: usize) -> RandomAct {
    RandomAct::Propose {
        author: 0,
        open: true,
        method,
        period_s: 60,
        category: 0,
        electorate: usize::MAX,
        signed: SignatureQuality::Not,
    }
}

fn install(style: usize) -> RandomAct {
    ordered(RandomAct::Install { style, category: 0 })
}

/// All voters are completely sure without a justification, which counts as evidence and halts the proposal. An
/// administrator may then cancel it.
fn halt(cancelled: bool) -> Vec<RandomAct> {
    let method = Method::ALL.iter().position(|method| *method == Method::ConfidenceWeighted);
    let halted = [install(4), decision(method.unwrap()), all_vote(7, 0), certified(CertificateQuality::Well)];
    let cancel = ordered(RandomAct::Step { by: 0, proposal: 1, step: 2 });
    let cancel = cancelled.then_some(cancel);
    halted.into_iter().chain(cancel).collect()
}

/// Two rounds without a consensus, after which an arbiter must decide.
fn deadlock(ends: Ends) -> Vec<RandomAct> {
    let (round, end) = if ends == Ends::Early {
        (vec![all_vote(7, SPLIT)], by_order(4, true))
    } else {
        let closes = [RandomAct::Await(1), RandomAct::Await(INCLUSION_GRACE_MS + 1)];
        let how = match ends {
            Ends::Contested => CertificateQuality::Contested,
            _ => CertificateQuality::Well,
        };
        let round = [vec![all_vote(5, SPLIT)], closes.into()].concat();
        (round, certified(how))
    };
    let first = [install(1), decision(usize::MAX)].into_iter().chain(round.clone());
    let next = [certified(CertificateQuality::Well)].into_iter().chain(round);
    first.chain(next).chain([end]).collect()
}

/// An emergency action that is carried out at once, and then not approved again after an appeal.
fn appealed_emergency() -> Vec<RandomAct> {
    let ask = RandomAct::Ask { author: 0, open: true, asked: RequestedChange::Standing(0, 6) };
    let decided = |choice| [all_vote(7, choice), certified(CertificateQuality::Well)];
    let appealed = [by_order(0, false), by_order(0, false), by_order(3, true), by_order(3, false)];
    let first = [ask].into_iter().chain(decided(0));
    first.chain(appealed).chain(decided(1)).collect()
}

/// The number of policy styles.
pub const STYLES: usize = 7;

/// Returns a policy whose periods last seconds instead of days. It has rules that the initial policies lack.
pub fn styled(style: usize) -> Policy {
    let quick = Policy {
        name: format!("style-{style}").parse().unwrap(),
        threshold: Ratio::per_mille(501),
        method: Method::SimpleMajority,
        voting_period_s: 60,
        appeal_window_s: 40,
        review_period_s: 90,
        implementation_delay_s: 20,
        reviewers: vec![id(1), id(2)],
        ..Policy::initial(Category::Standard)
    };
    match style {
        0 => quick,
        1 => Policy {
            threshold: Ratio::per_mille(800),
            max_rounds: 2,
            arbiter: Some(id(5)),
            accuracy_when_verified: true,
            ..quick
        },
        2 => Policy { vote_change: true, tally_closes: true, max_rounds: 5, threshold: Ratio::per_mille(800), ..quick },
        3 => Policy {
            method: Method::ConfidenceWeighted,
            threshold: Ratio::per_mille(670),
            power: PowerSource::Reputation,
            max_rounds: 3,
            ..quick
        },
        4 => Policy {
            reputation_threshold: Ppb(900_000_000),
            accuracy_when_verified: true,
            tally_closes: true,
            power: PowerSource::Weight,
            ..quick
        },
        5 => Policy {
            early_close: EarlyClose::Settled,
            trusted: (1..=5).map(id).collect(),
            accuracy_when_verified: true,
            appeal_window_s: 0,
            implementation_delay_s: 0,
            ..quick
        },
        _ => Policy {
            tally_closes: true,
            early_close: EarlyClose::Never,
            power: PowerSource::Stake,
            tie: Tie::Approve,
            ..quick
        },
    }
}

/// Adds the options that a voting method requires to a decision.
pub fn choices(document: &mut Value, method: Method, n: usize) {
    let takes = match method.takes_options() {
        TakesOptions::Never => false,
        TakesOptions::Maybe => n.is_multiple_of(2),
        TakesOptions::Always => true,
    };
    if method == Method::Budget {
        document["options"] = json!([
            {"id": "blue", "cost": 3}, {"id": "green", "cost": 5}, {"id": "red", "cost": 4},
        ]);
        document["budget"] = json!(8);
    } else if takes {
        document["options"] = json!(["red", "green", "blue"]);
    }
}

/// Returns the content of a ballot for a side, in the form that the voting method requires.
pub fn ballot_answer(frozen: &FrozenTerms, choice: Choice, pick: u8) -> BallotAnswer {
    if choice == Choice::Abstain {
        return choice.as_str().into();
    }
    let options: Vec<String> = frozen.options.iter().map(|o| o.id.to_string()).collect();
    let spent = |on: &str, credits| BallotAnswer::Allocation(BTreeMap::from([(on.to_owned(), credits)]));
    if options.is_empty() {
        return match frozen.method {
            // The greatest amounts are more credits than a voter has.
            Method::Quadratic => spent(choice.as_str(), 30 * u32::from(pick)),
            _ => choice.as_str().into(),
        };
    }
    let mut from = options.clone();
    from.rotate_left(usize::from(pick) % options.len());
    // Some ballots leave out an option.
    from.truncate(if pick < 4 { 3 } else { 2 });
    match frozen.method {
        Method::Plurality => BallotAnswer::Choice(from.swap_remove(0)),
        Method::Approval | Method::Budget => BallotAnswer::Approvals(from[1..].to_vec()),
        Method::Condorcet if pick.is_multiple_of(2) => {
            let last = from.pop().unwrap();
            BallotAnswer::Ranking(vec![Rank::Equal(from), Rank::One(last)])
        }
        Method::RankedChoice | Method::Condorcet => BallotAnswer::Ranking(from.into_iter().map(Rank::One).collect()),
        _ => {
            let shares = from.into_iter().zip([50, 30, 10]);
            BallotAnswer::Allocation(shares.collect())
        }
    }
}

impl CommandWriter<'_> {
    /// Returns the document that asks for a change.
    pub fn asked(&self, asked: &RequestedChange) -> Option<Value> {
        let (kind, content) = match asked {
            RequestedChange::Parameter(name, value) => {
                ("configuration_change", json!({format!("limit-{name}"): value, "mode": "strict"}))
            }
            RequestedChange::Policy(style) => ("policy_update", json!({"policy": styled(*style)})),
            RequestedChange::Pointer(category) => {
                ("policy_update", json!({"category": Category::ALL[*category], "policy": "safety"}))
            }
            RequestedChange::Module(enabled) => ("module_management", json!({"module": "search", "enabled": enabled})),
            RequestedChange::Standing(..) | RequestedChange::Rollback => ("emergency_action", json!({})),
        };
        let mut document = json!({
            "title": "T", "description": "", "type": kind, "content": content,
            "voting_period_s": 60,
        });
        match asked {
            RequestedChange::Standing(action, agent) => {
                document["action"] = json!(ACTIONS[*action]);
                document["target"] = json!(id(*agent));
            }
            RequestedChange::Rollback => {
                let done = [Status::Executed, Status::Monitoring, Status::Closed];
                document["action"] = json!("rollback");
                document["target"] = json!(newest(self.world, &done, 0)?.to_string());
            }
            _ => {}
        }
        Some(document)
    }

    /// Returns a governance command and its caller. Usually both are chosen so that the command is permitted.
    pub fn given_act(&self, given_act: &GivenAct) -> (Principal, LedgerAct) {
        let by = given_act.by;
        let mut ledger_act = given_act.ledger_act;
        let mut found = None;
        while let Some(statuses) = subjects(ledger_act).filter(|_| !given_act.on_any_proposal) {
            found = newest(self.world, statuses, 0);
            if found.is_some() {
                break;
            }
            ledger_act += 1;
        }
        let proposal = found.unwrap_or_else(|| self.proposal(given_act.agent.into()));
        let act = self.ledger_act(ledger_act, proposal, given_act);
        let by = match &act {
            _ if given_act.without_permission => principal(by),
            LedgerAct::Delegate(..) | LedgerAct::Revoke(..) | LedgerAct::Appeal(..) => agent(by),
            LedgerAct::Rule(..) => agent(5),
            LedgerAct::ReviewAppeal(..) | LedgerAct::ReportEffect(..) if given_act.yes => agent(by),
            _ => Principal::Administrator,
        };
        (by, act)
    }

    fn ledger_act(&self, ledger_act: usize, proposal: ProposalNo, given_act: &GivenAct) -> LedgerAct {
        let (agent, yes) = (given_act.agent, given_act.yes);
        let said = format!("because {agent} says so");
        match ledger_act {
            0 => LedgerAct::Appeal(acts::Appeal { proposal, grounds: said }),
            1 => LedgerAct::ReviewAppeal(acts::ReviewAppeal { proposal, findings: said }),
            2 => LedgerAct::HearAppeal(acts::HearAppeal { proposal, minutes: said }),
            3 => LedgerAct::DecideAppeal(acts::DecideAppeal { proposal, revote: yes, reason: said }),
            4 => LedgerAct::Rule(acts::Rule { proposal, approve: yes, reason: said }),
            5 => LedgerAct::Resume(acts::Resume { proposal }),
            6 => LedgerAct::ReportEffect(acts::ReportEffect { proposal, effective: yes, report: said }),
            7 => LedgerAct::VerifyOutcome(acts::VerifyOutcome { proposal, right: yes }),
            8 => LedgerAct::Judge(acts::Judge {
                proposal,
                agent: id(agent % 3 + 1),
                misbehaved: yes,
                severe: agent == 1,
            }),
            9 => self.analysis(proposal, agent, yes),
            10 | 11 => LedgerAct::Delegate(acts::Delegate { scope: scope(agent), to: id(agent) }),
            12 => LedgerAct::Revoke(acts::Revoke { scope: scope(agent) }),
            _ if agent == 8 => LedgerAct::ResetReputations(acts::ResetReputations {}),
            _ => LedgerAct::ReportStake(acts::ReportStake {
                agent: id(agent),
                measured_at: LedgerTime(self.world.now),
                units: given_act.by,
            }),
        }
    }

    /// Returns an analyser's report on an agent who has voted, if there is one.
    fn analysis(&self, proposal: ProposalNo, n: u32, suspicious: bool) -> LedgerAct {
        let view = query::proposal(&self.world.tables, proposal).unwrap();
        let (round, earlier) = view.map_or((1, 0), |view| (view.record.round, view.record.earlier_ballots));
        let ballots = query::ballots(&self.world.tables, proposal, Some(earlier), 9).unwrap();
        let voters = ballots.items.into_iter().map(|(_, ballot)| ballot.voter);
        LedgerAct::Analyse(acts::Analyse {
            proposal,
            round,
            agent: voters.cycle().nth(n as usize).unwrap_or_else(|| id(n)),
            score: Ppb(if suspicious { 800_000_000 } else { 100_000_000 }),
        })
    }
}

/// The number of different governance commands.
const LEDGER_ACTS: usize = 14;

/// Returns the statuses in which a proposal allows a command. Returns `None` for commands that do not concern a
/// proposal.
fn subjects(ledger_act: usize) -> Option<&'static [Status]> {
    Some(match ledger_act {
        0 => &[Status::Approved, Status::Executed, Status::Appealed],
        1..=3 => &[Status::Appealed],
        4 => &[Status::Escalated],
        5 => &[Status::Halted],
        6 => &[Status::Monitoring],
        7 | 8 => &[Status::Rejected, Status::Implementation, Status::Closed],
        9 => &[Status::Voting],
        _ => return None,
    })
}

fn scope(n: u32) -> DelegationScope {
    match n % 3 {
        0 => DelegationScope::Type(ProposalType::Decision),
        1 => DelegationScope::Category(Category::Standard),
        _ => DelegationScope::All,
    }
}
