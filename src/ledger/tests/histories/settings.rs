//! Random histories with everything that level 3 adds to proposals: scheduled openings, recurring votes, hidden
//! answers, delegations with an end, limits of spaces, deleted guests, restores, and short entries for refused
//! proposals.
//!
//! Each history mixes these acts with those of [`crate::random_acts`]. The cluster rises from level 2 to level 3 at a
//! random position.

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::claims::{ProposalClaims, VoteClaims};
use aegis_crypto::{Digest, Signatures, Typ, jws};
use aegis_ledger::*;
use aegis_testkit::*;
use proptest::prelude::*;
use serde_json::{Value, json};

use super::any_acts::check_counters;
use crate::driver::{Model, Reached, check_model};
use crate::random_acts::*;
use crate::replay::restore_in_place;

const DAY_MS: u64 = 86_400_000;
const YEAR_MS: u64 = 365 * DAY_MS;
/// The number of hosts, and the number of guests of each host.
const PARTIES: u32 = 3;
const GUESTS: u32 = 3;
/// The number of members of the private space.
const MEMBERS: u32 = 4;

#[derive(Clone, Debug)]
enum SettingsStep {
    /// An act that level 1 knows.
    Older(ActWithKey),
    Rise,
    Propose(Planned),
    /// Several people vote on one of the newest proposals.
    Vote {
        who: VoterGroup,
        proposal: usize,
        choice: usize,
        reason_len: usize,
    },
    Delegate {
        from: u32,
        to: u32,
        scope: usize,
        lasts_s: u64,
    },
    /// Somebody takes a step with one of the newest drafts.
    Step {
        proposal: usize,
        step: Step,
    },
    Invite(u32),
    /// A guest replaces its key.
    Rekey(u32, u32),
    /// An administrator removes a host with its guests, or only one guest.
    Dismiss(u32, Option<u32>),
    Limit {
        open_proposals: Option<u32>,
        ballots_a_day: Option<u32>,
        megabytes: Option<u32>,
    },
    Rename(u32),
    Restore,
    /// From now on, all clocks are a year ahead.
    Ahead,
    Correct,
}

/// A proposal with settings.
#[derive(Clone, Debug)]
struct Planned {
    by: VoterGroup,
    opens_in_s: Option<u64>,
    /// The interval as an index into [`INTERVALS`], and the number of votes.
    repeats: Option<(usize, u32)>,
    ends_at_time: bool,
    is_hidden: bool,
    is_unknown: bool,
    method: usize,
    asks_guests: Option<u32>,
}

/// A group of people who propose or vote.
#[derive(Clone, Copy, Debug)]
enum VoterGroup {
    Agents(u32),
    Members(u32),
    Guests(u32),
}

/// An agent and the number of its key.
#[derive(Clone, Debug)]
struct AgentKeyNo {
    id: AgentId,
    key: u32,
}

fn who() -> impl Strategy<Value = VoterGroup> {
    prop_oneof![
        2 => (1..6_u32).prop_map(VoterGroup::Agents),
        2 => (1..=MEMBERS).prop_map(VoterGroup::Members),
        2 => (0..PARTIES).prop_map(VoterGroup::Guests),
    ]
}

fn planned() -> impl Strategy<Value = Planned> {
    let opens_in_s = prop_oneof![
        3 => Just(None),
        4 => prop_oneof![Just(5_u64), Just(3_600), Just(100_000)].prop_map(Some),
        1 => Just(Some(400 * 86_400)),
    ];
    let repeats = proptest::option::weighted(0.5, (0..INTERVALS.len(), 1..5_u32));
    let rarely = || proptest::bool::weighted(0.1);
    let method = prop_oneof![3 => Just(usize::MAX), 2 => 0..10_usize];
    let asks_guests = proptest::option::weighted(0.3, 0..PARTIES);
    let how = (any::<bool>(), any::<bool>(), rarely(), method, asks_guests);
    (who(), opens_in_s, repeats, how).prop_map(|(by, opens_in_s, repeats, how)| {
        let (ends_at_time, is_hidden, is_unknown, method, asks_guests) = how;
        Planned { by, opens_in_s, repeats, ends_at_time, is_hidden, is_unknown, method, asks_guests }
    })
}

fn of_level_3() -> impl Strategy<Value = SettingsStep> {
    let reason_len = prop_oneof![4 => Just(0_usize), 1 => Just(30), 1 => Just(1_000), 2 => Just(40_000)];
    let vote = (who(), 0..4_usize, 0..4_usize, reason_len);
    let step = prop_oneof![2 => Just(Step::Open), 1 => Just(Step::Cancel), 1 => Just(Step::Review)];
    let limit = (proptest::option::of(0..4_u32), proptest::option::of(0..4_u32), proptest::option::of(0..2_u32));
    prop_oneof![
        16 => planned().prop_map(SettingsStep::Propose),
        24 => vote.prop_map(|(who, proposal, choice, reason_len)| SettingsStep::Vote {
            who,
            proposal,
            choice,
            reason_len,
        }),
        6 => (1..7_u32, 1..7_u32, 0..3_usize, prop_oneof![Just(0_u64), 1..90_000_u64]).prop_map(
            |(from, to, scope, lasts_s)| SettingsStep::Delegate { from, to, scope, lasts_s }
        ),
        4 => (0..4_usize, step).prop_map(|(proposal, step)| SettingsStep::Step { proposal, step }),
        3 => (0..PARTIES).prop_map(SettingsStep::Invite),
        1 => (0..PARTIES, 1..=GUESTS).prop_map(|(party, guest)| SettingsStep::Rekey(party, guest)),
        3 => (0..PARTIES, proptest::option::weighted(0.3, 1..=GUESTS))
            .prop_map(|(party, guest)| SettingsStep::Dismiss(party, guest)),
        3 => limit.prop_map(|(open_proposals, ballots_a_day, megabytes)| SettingsStep::Limit {
            open_proposals,
            ballots_a_day,
            megabytes,
        }),
        1 => (1..6_u32).prop_map(SettingsStep::Rename),
        1 => Just(SettingsStep::Restore),
        1 => Just(SettingsStep::Ahead),
        2 => Just(SettingsStep::Correct),
    ]
}

const INTERVALS: [(&str, u32, u64); 5] = [
    ("minutes", 2, 120),
    ("hours", 1, 3_600),
    ("days", 1, 86_400),
    ("weeks", 2, 14 * 86_400),
    ("months", 1, 31 * 86_400),
];

/// Lets guests vote on a proposal that names their host.
fn election() -> [SettingsStep; 2] {
    let planned = Planned {
        by: VoterGroup::Agents(1),
        opens_in_s: None,
        repeats: None,
        ends_at_time: false,
        is_hidden: false,
        is_unknown: false,
        method: usize::MAX,
        asks_guests: Some(0),
    };
    let vote = SettingsStep::Vote { who: VoterGroup::Guests(0), proposal: 0, choice: SPLIT, reason_len: 0 };
    [SettingsStep::Propose(planned), vote]
}

fn steps() -> impl Strategy<Value = Vec<SettingsStep>> {
    let position = any::<prop::sample::Index>;
    let newer = proptest::collection::vec((position(), of_level_3()), 20..60);
    (acts(1..40), newer, position(), any::<bool>()).prop_map(|(acts, newer, raised_at, at_once)| {
        let (count, mut steps) = (acts.len(), Vec::new());
        let raised_at = if at_once { 0 } else { raised_at.index(count) };
        for (position, act) in acts.into_iter().enumerate() {
            steps.extend((position == raised_at).then_some(SettingsStep::Rise));
            // This comes late, since policies can be installed only before the first proposal.
            if position == 5 {
                steps.extend(election());
            }
            let here = newer.iter().filter(|(at, _)| at.index(count) == position);
            steps.extend(here.map(|(_, step)| step.clone()));
            steps.push(SettingsStep::Older(act));
        }
        steps.extend([SettingsStep::Correct, SettingsStep::Dismiss(0, None)]);
        steps
    })
}

struct Player {
    world: World,
    is_ahead: bool,
    reached: Reached,
}

impl Model for Player {
    /// The size of the committee.
    type Start = u32;
    type Step = SettingsStep;

    const UNCOUNTED: &[&str] = &["Rise", "Limit", "Rename", "Restore", "Ahead", "Correct"];
    const TO_REACH: &[&str] = &[
        "a ballot on a vote that outlived a restore",
        "a ballot without room",
        "a guest that is forgotten",
        "a hidden answer",
        "a series that ended early",
        "a shortened refusal",
        "a vote that could not open",
        "a vote that recurs",
        "a vote with a delegate for a time",
        "time that was set right",
    ];

    fn histories() -> impl Strategy<Value = (u32, Vec<SettingsStep>)> {
        (prop_oneof![Just(0), Just(1), Just(4)], steps())
    }

    /// Creates a private space with a few members, and the first guests.
    fn begin(seats: u32) -> Self {
        let level = Level::One;
        let mut world = play(Beginning { seats, level }, &[]).raised_to(Level::Two);
        let (space, public) = (board(), false);
        administer(&mut world, Ordered::Act(acts::CreateSpace { space, public }.into()));
        let members = people(&world, VoterGroup::Members(MEMBERS));
        register(&mut world, &members, 1);
        invite(&mut world, 0);
        Self { world, is_ahead: false, reached: Reached::new() }
    }

    fn world(&self) -> &World {
        &self.world
    }

    fn step(&mut self, step: &SettingsStep) {
        let world = &mut self.world;
        let is_level_three = world.level() >= Level::Three;
        match step {
            SettingsStep::Older(act) => play_act(world, act),
            SettingsStep::Rise => drop(world.apply(raising(Level::Three))),
            SettingsStep::Propose(planned) => self.propose(planned),
            SettingsStep::Vote { who, proposal, choice, reason_len } => {
                let open = newest(world, &[Status::Voting], *proposal);
                let people = people(world, *who);
                let ballots = people.iter().zip(0..).filter_map(|(person, n)| {
                    let choice = Choice::ALL[if *choice == SPLIT { n % 2 } else { *choice }];
                    Some(ballot(world, person, open?, choice, *reason_len))
                });
                let ballots = ballots.collect();
                drop(world.run(Principal::Voters, Command::Cast(ballots)));
            }
            SettingsStep::Delegate { from, to, scope, lasts_s } if is_level_three => {
                let delegate = acts::DelegateUntil {
                    scope: [
                        DelegationScope::All,
                        DelegationScope::Category(Category::Standard),
                        DelegationScope::Type(ProposalType::Decision),
                    ][*scope],
                    to: id(*to),
                    until: LedgerTime(world.now).plus_s(*lasts_s),
                };
                drop(world.act(agent(*from), delegate.into()));
            }
            SettingsStep::Step { proposal, step } => {
                let drafts = [Status::Draft, Status::Review];
                if let Some(proposal) = newest(world, &drafts, *proposal) {
                    let step = *step;
                    administer(world, Ordered::Step { proposal, step });
                }
            }
            SettingsStep::Invite(party) => invite(world, *party),
            SettingsStep::Rekey(party, n) => {
                let guest = guest(*party, *n);
                let other = AgentKeyNo { key: guest.key + 1_000, ..guest.clone() };
                let Registration { key, attestation, proof, .. } = registration(world, &other, 0);
                let replace = Command::ReplaceKey { agent: guest.id.clone(), key, attestation, proof };
                drop(world.run(Principal::Agent(guest.id), replace));
            }
            SettingsStep::Dismiss(party, only) => {
                let guests = match only {
                    Some(n) => *n..=*n,
                    None => 0..=GUESTS,
                };
                for n in guests {
                    let agent = guest(*party, n).id;
                    administer(world, Ordered::RemoveAgent { agent });
                }
            }
            SettingsStep::Limit { open_proposals, ballots_a_day, megabytes } => {
                let limit = acts::LimitSpace {
                    space: board(),
                    members: None,
                    open_proposals: *open_proposals,
                    ballots_a_day: *ballots_a_day,
                    megabytes: *megabytes,
                };
                administer(world, Ordered::Act(limit.into()));
            }
            SettingsStep::Rename(n) if is_level_three => {
                let rename = acts::RenameAgent { agent: id(*n), name: format!("Agent {n} of {}", world.index) };
                administer(world, Ordered::Act(rename.into()));
            }
            SettingsStep::Restore => restore_in_place(world),
            SettingsStep::Ahead if !self.is_ahead => {
                self.is_ahead = true;
                world.now += YEAR_MS;
            }
            SettingsStep::Correct if self.is_ahead => {
                self.is_ahead = false;
                world.now -= YEAR_MS;
                let ledger_time = world.ledger.core().time;
                administer(world, Ordered::Act(acts::CorrectTime { ledger_time }.into()));
                self.reached.insert("time that was set right");
            }
            SettingsStep::Delegate { .. } | SettingsStep::Rename(_) | SettingsStep::Ahead | SettingsStep::Correct => {}
        }
    }

    fn finish(&mut self) {
        run_down(&mut self.world);
        check_counters(&self.world);
        for check in [check_series, check_hidden, check_quotas, check_ballots] {
            check(&self.world, &mut self.reached);
        }
    }

    fn reached(&self) -> Reached {
        self.reached.clone()
    }
}

impl Player {
    fn propose(&mut self, planned: &Planned) {
        let world = &self.world;
        let Some(author) = people(world, planned.by).into_iter().next() else {
            return;
        };
        // While clocks are ahead, this end would be a year late, and the series would have too many votes.
        let planned = Planned { ends_at_time: planned.ends_at_time && !self.is_ahead, ..planned.clone() };
        let document = document(world, &planned, &author);
        let document = aegis_crypto::canonicalize(&document.to_string(), 16).unwrap();
        let claims = ProposalClaims {
            aud: world.genesis.cluster_id(),
            sub: author.id.to_string(),
            digest: Digest::of(&document),
            jti: world.index.to_string(),
            iat: (world.now / 1_000) as i64,
            exp: None,
        };
        let signature = jws::sign(Typ::PROPOSAL, &secret(author.key), &claims).ok();
        let mut entry = Entry {
            principal: Principal::Agent(author.id),
            request: None,
            command: Command::Propose { document, signature },
        };
        let (index, now) = (LogIndex(world.index + 1), LedgerTime(world.now));
        let refused = world.ledger.refusal_of(&world.tables, index, now, &entry);
        let short = refused.unwrap().and_then(|it| entry.shortened(&it));
        if let Some(short) = short {
            let mut other = world.again();
            let as_whole = other.apply(entry);
            assert_eq!(as_whole, world.again().apply(short.clone()));
            self.reached.insert("a shortened refusal");
            entry = short;
        }
        if let Ok(Receipt::Proposed { proposal, .. }) = self.world.apply(entry).outcome {
            self.check_delegates(proposal);
        }
    }

    /// Checks that every elector with a delegate has given a delegation whose end has not passed.
    fn check_delegates(&mut self, no: ProposalNo) {
        let world = &self.world;
        let electorate = query::electorate(&world.tables, no).unwrap();
        let electors = electorate.into_iter().flat_map(|all| all.electors);
        for elector in electors.filter(|elector| elector.delegate.is_some()) {
            let now = world.ledger.core().time;
            let delegations = query::delegations(&world.tables, Some(&elector.id), None, now, None, 20);
            let delegations = delegations.unwrap().items;
            assert!(!delegations.is_empty(), "{elector:?}");
            if delegations.iter().any(|(_, delegations)| delegations.until.is_some()) {
                self.reached.insert("a vote with a delegate for a time");
            }
        }
    }
}

/// Certifies all closings, and lets time pass until no automatic step is left.
fn run_down(world: &mut World) {
    for _ in 0..2_000 {
        let waiting = query::uncertified(&world.tables, None, 1).unwrap();
        let waiting = waiting.items.first().map(|(ordinal, _)| ordinal.0);
        match (waiting, world.ledger.next_due()) {
            (Some(ordinal), _) if world.statement(ordinal).is_some() => world.certify(ordinal),
            (_, Some(due)) => world.tick_at(world.now.max(due.0 + 1)),
            (_, None) => return,
        }
    }
    panic!("something goes on for ever: {:?}", world.ledger.next_due());
}

/// Gives a command that the ledger may refuse. It is signed if the cluster has a committee.
fn administer(world: &mut World, order: Ordered) {
    drop(match world.ledger.committee() {
        Some(_) => world.administer(order),
        None => world.admin(order.into()),
    });
}

fn board() -> Name {
    "board".parse().unwrap()
}

fn member(world: &World, n: u32) -> Option<AgentKeyNo> {
    let space = query::space(&world.tables, &board()).unwrap()?;
    let id = format!("{}.a{n}", space.id).parse().unwrap();
    let key = 500 + n;
    Some(AgentKeyNo { id, key })
}

fn guest(party: u32, n: u32) -> AgentKeyNo {
    let id = match n {
        0 => format!("party{party}"),
        n => format!("party{party}:{n}"),
    };
    AgentKeyNo { id: id.parse().unwrap(), key: 600 + 10 * party + n }
}

fn people(world: &World, who: VoterGroup) -> Vec<AgentKeyNo> {
    match who {
        VoterGroup::Agents(count) => (1..=count).map(|n| AgentKeyNo { id: id(n), key: n }).collect(),
        VoterGroup::Members(count) => (1..=count).filter_map(|n| member(world, n)).collect(),
        VoterGroup::Guests(party) => (0..=GUESTS).rev().map(|n| guest(party, n)).collect(),
    }
}

fn registration(world: &World, person: &AgentKeyNo, weight: u32) -> Registration {
    let registration = Registration { id: Some(person.id.clone()), weight, ..unattested(person.key) };
    attest(&world.genesis, registration, person.key)
}

fn register(world: &mut World, people: &[AgentKeyNo], weight: u32) {
    let all = people.iter().map(|it| registration(world, it, weight));
    world.register(all.collect());
}

fn invite(world: &mut World, party: u32) {
    let guests: Vec<_> = (0..=GUESTS).map(|n| guest(party, n)).collect();
    register(world, &guests, 0);
}

fn document(world: &World, planned: &Planned, author: &AgentKeyNo) -> Value {
    let now = LedgerTime(world.now);
    let mut settings = json!({});
    if let Some(opens_in_s) = planned.opens_in_s {
        settings["opens_at"] = json!(now.plus_s(opens_in_s).rfc3339());
    }
    if let Some((interval, votes)) = planned.repeats {
        let (unit, count, seconds) = INTERVALS[interval];
        settings["repeats"] = json!({"every": {unit: count}, "times": votes});
        if planned.ends_at_time {
            let until = now.plus_s(planned.opens_in_s.unwrap_or(0) + seconds * u64::from(votes));
            settings["repeats"] = json!({"every": {unit: count}, "until": until.rfc3339()});
        }
    }
    if planned.is_hidden {
        settings["results"] = json!("at_end");
    }
    if planned.is_unknown {
        settings["colour"] = json!("blue");
    }
    let mut document = json!({
        "title": "T", "description": "", "type": "decision", "content": {}, "voting_period_s": 100,
        "open": planned.opens_in_s.is_none(), "metadata": {"aegis": settings},
    });
    if let Some(space) = author.id.space() {
        document["space"] = json!(space);
    } else if let Some(party) = planned.asks_guests {
        document["electorate"] = json!(["a1", guest(party, 0).id]);
    }
    if let Some(method) = Method::ALL.get(planned.method) {
        document["method"] = json!(method.as_str());
        choices(&mut document, *method, 0);
    }
    document
}

fn ballot(world: &World, voter: &AgentKeyNo, no: ProposalNo, choice: Choice, reason_len: usize) -> Ballot {
    let record = world.view(no).record;
    let reason = (reason_len > 0).then(|| "x".repeat(reason_len));
    let said = record.frozen.map(|frozen| ballot_answer(&frozen, choice, 1));
    let claims = world.vote(voter.key, no, choice);
    let claims = VoteClaims {
        sub: voter.id.to_string(),
        said: said.unwrap_or(claims.said),
        jti: world.index.to_string(),
        justification_sha256: reason.as_ref().map(Digest::of),
        ..claims
    };
    Ballot { justification: reason, ..world.sign(voter.key, &claims) }
}

fn settings_of(world: &World, no: ProposalNo) -> ProposalSettings {
    let settings = <ProposalSettings as Record>::read(&world.tables, no);
    settings.unwrap().unwrap_or_default()
}

fn all_proposals(world: &World) -> BTreeMap<ProposalNo, query::ProposalView> {
    let page = query::proposals(&world.tables, &Default::default(), None, 10_000).unwrap();
    let all = page.items.into_iter().map(|view| (view.record.no, view));
    all.collect()
}

/// Checks that each vote has at most one successor, and that a series has no more votes than its author asked for.
fn check_series(world: &World, reached: &mut Reached) {
    let all = all_proposals(world);
    let mut votes: BTreeMap<ProposalNo, u32> = BTreeMap::new();
    for (no, view) in &all {
        if let Some(refusal) = &view.schedule.unopened {
            assert_eq!(view.record.status, Status::Expired, "{refusal}");
            reached.insert("a vote that could not open");
        }
        let Some(series) = &view.schedule.series else {
            continue;
        };
        let repeats = settings_of(world, *no).repeats.unwrap();
        *votes.entry(series.first).or_default() += 1;
        assert!(repeats.times.is_none_or(|times| series.place <= times));
        match series.before {
            None => assert_eq!((series.first, series.place), (*no, 1)),
            Some(before) => {
                let before = &all[&before];
                let previous = before.schedule.series.as_ref().unwrap();
                assert_eq!(previous.next, Some(*no));
                assert!(previous.place < series.place);
                assert_eq!(before.record.digest, view.record.digest);
                assert_eq!(&before.record.author, &view.record.author);
                reached.insert("a vote that recurs");
            }
        }
        if let Some(next) = series.next {
            let next = all[&next].schedule.series.as_ref();
            assert_eq!(next.and_then(|next| next.before), Some(*no));
        }
        if series.ended.is_some() {
            reached.insert("a series that ended early");
        }
    }
    assert!(votes.values().all(|votes| *votes <= 5), "{votes:?}");
}

/// Checks that events contain no hidden answers.
fn check_hidden(world: &World, reached: &mut Reached) {
    // Evidence of these kinds is found while voting is open, and says something about an answer.
    let telling = [EvidenceKind::ExtremeConfidence, EvidenceKind::ThinJustification, EvidenceKind::Analysed];
    let is_hidden = |no: ProposalNo| settings_of(world, no).results == AnswerVisibility::AtEnd;
    for event in &world.events {
        if let EventKind::EvidenceFound { proposal, kind, .. } = event {
            assert!(!telling.contains(kind) || !is_hidden(*proposal));
        }
        let EventKind::VoteCast { vote, marks, .. } = event else {
            continue;
        };
        let is_hidden = is_hidden(vote.proposal);
        assert_eq!(*marks == Marks::Hidden, is_hidden);
        if is_hidden {
            reached.insert("a hidden answer");
        }
        if vote.number > 1_000_000_000 {
            reached.insert("a ballot on a vote that outlived a restore");
        }
    }
}

/// Checks that everybody can vote once a day on each proposal, even if the space has reached its limits.
fn check_quotas(world: &World, reached: &mut Reached) {
    let mut cast = BTreeSet::new();
    for ((_, entry), answer) in world.recorded().iter().zip(&world.answers) {
        let (Command::Cast(ballots), Ok(Receipt::Cast(receipts))) = (&entry.command, &answer.outcome) else {
            continue;
        };
        for (ballot, receipt) in ballots.iter().zip(receipts) {
            let Ok(checked) = CheckedBallot::parse(&ballot.jws) else {
                continue;
            };
            let today = (checked.voter, checked.proposal, answer.time.0 / DAY_MS);
            match receipt {
                Ok(_) => {
                    cast.insert(today);
                }
                Err(Refusal::PolicyViolation { rule, .. }) if answer.level >= Level::Three => {
                    assert_eq!(rule, "quota");
                    let reason_len = ballot.justification.as_ref().map_or(0, String::len);
                    assert!(reason_len > 1_000 || cast.contains(&today), "{today:?}");
                    reached.insert("a ballot without room");
                }
                Err(_) => {}
            }
        }
    }
}

/// Checks that the key of every ballot is known, even if the voter is a deleted guest.
fn check_ballots(world: &World, reached: &mut Reached) {
    let (tables, genesis) = (&world.tables, &world.genesis);
    if tables.rows(Table::GuestKeys) > 0 {
        reached.insert("a guest that is forgotten");
    }
    for no in all_proposals(world).into_keys() {
        for (vote, ballot) in query::ballots(tables, no, None, 1_000).unwrap().items {
            let kid = CheckedBallot::parse(&ballot.jws).unwrap().kid;
            let key = query::agent_key(tables, genesis, &ballot.voter, &kid, &Signatures::default());
            assert!(key.unwrap().is_some(), "{vote} of {}", ballot.voter);
        }
    }
}

#[test]
fn replicas_agree_on_the_features_of_level_3() {
    check_model::<Player>();
}
