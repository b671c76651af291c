//! A leader that runs twice with one key, and gives the seats different histories (ADR 52).
//!
//! The twins have seat 0, which is the primary. They reuse log ids, so a node takes any entry after its own, and they
//! forge snapshots. The validators, the [`Anchor`] and the [`Confirmations`] are the product's; the order in which a
//! node uses them is a model of `src/node/comparison`.

mod tables;

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::claims::TablesClaims;
use aegis_crypto::{Digest, SeatNo};
use aegis_ledger::query::Anchor;
use aegis_pbft::{
    Confirmations, EpochStart, Frame, Input, Message, MessageVerifier, MonotonicTime, PbftSettings, ReplicaEffect,
    Request, Sequence, Setup, SnapshotVerdict, Testimony, Validator, Value,
};

use self::tables::AuditTables;
use crate::disk::SimDisk;
use crate::history::RunHistory;
use crate::node::key;
use crate::random::Random;
use crate::world::{committee, scope};

const SEATS: u8 = 4;
/// The first two processes are the twins, and the others have the seats 1 to 3.
const TWINS: usize = 2;
const PROCESSES: usize = 5;
const EVENTS: usize = 120;
/// In the worlds of lower seeds the clock stands still, so the twins stay the primary.
pub const FIRST_SEED_WITH_TIMEOUTS: u64 = 300;

/// A check that a run can leave out, as a planted bug.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HistoryCheck {
    /// A snapshot must have the node's anchor.
    AnchorInSnapshot,
    /// The anchor stays where it is while the node does not trust its tables.
    SavedAnchor,
    /// A snapshot is not trusted if the anchor has moved since it was checked.
    MovedAnchor,
    /// Tables must have the anchor when they become trusted.
    AnchorInReview,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum HistoryViolation {
    /// The trusted tables of an honest seat lack an entry that it had applied.
    LostEntry,
    /// Two certificates do not lie on one audit log.
    TwoHistories,
}

/// The violations and counts of one run.
#[derive(Debug, Default)]
pub struct TwinsReport {
    pub violations: BTreeSet<HistoryViolation>,
    pub certificates: usize,
    pub refused_snapshots: usize,
    pub installed_snapshots: usize,
    /// The certificates that were decided after a view change.
    pub of_later_views: usize,
}

struct CheckedSnapshot {
    tables: AuditTables,
    anchor: Option<Anchor>,
    is_confirmed: bool,
}

struct Process {
    seat: SeatNo,
    tables: AuditTables,
    /// The saved anchor, while the node does not trust its tables.
    doubt: Option<Option<Anchor>>,
    /// The last tables that the node has trusted. Only the invariants read them.
    trusted: AuditTables,
    snapshot: Option<CheckedSnapshot>,
    disk: SimDisk,
    validator: Validator<SimDisk>,
    /// The number of closings that the validator has got.
    requested: u64,
    /// The value that the twins have proposed to this process for each closing.
    proposed: BTreeMap<Sequence, Digest>,
}

impl Process {
    fn start(seat: SeatNo, tables: AuditTables, now: MonotonicTime) -> Self {
        let disk = SimDisk::default();
        let validator = open(seat, &disk, now);
        Self {
            seat,
            trusted: AuditTables::default(),
            tables,
            doubt: None,
            snapshot: None,
            disk,
            validator,
            requested: 0,
            proposed: BTreeMap::new(),
        }
    }

    fn restart(&mut self, now: MonotonicTime) {
        (self.validator, self.requested, self.snapshot) = (open(self.seat, &self.disk, now), 0, None);
    }

    fn values(&self) -> impl Iterator<Item = (Sequence, Value)> {
        let history = RunHistory::new(scope());
        let closings = (1..).map(Sequence).zip(self.tables.closings());
        closings.map(move |(sequence, entry)| (sequence, history.value(sequence, &entry.hash.to_string())))
    }
}

fn open(seat: SeatNo, disk: &SimDisk, now: MonotonicTime) -> Validator<SimDisk> {
    let setup = Setup {
        settings: PbftSettings::default(),
        scope: scope(),
        committee: committee(SEATS),
        base: EpochStart::default(),
    };
    let opened = Validator::open(setup, key(seat), &disk.read(), disk.clone(), now);
    opened.expect("no disk fails in this world").0
}

struct TwinsWorld {
    random: Random,
    now: MonotonicTime,
    omitted: Option<HistoryCheck>,
    processes: Vec<Process>,
    verifier: MessageVerifier,
    /// Messages that have not arrived yet, each with its recipient.
    in_flight: Vec<(usize, Message)>,
    /// The hash before each audit entry that any process has computed.
    parents: BTreeMap<Digest, Digest>,
    certified: BTreeSet<Digest>,
    report: TwinsReport,
}

/// Runs the world of a seed, and checks the invariants after each event.
pub fn run(seed: u64, omitted: Option<HistoryCheck>) -> TwinsReport {
    let seats = [0, 0, 1, 2, 3].map(SeatNo);
    let mut world = TwinsWorld {
        random: Random::new(seed),
        now: MonotonicTime(0),
        omitted,
        processes: seats.map(|seat| Process::start(seat, AuditTables::default(), MonotonicTime(0))).into(),
        verifier: MessageVerifier::new(scope(), committee(SEATS)),
        in_flight: Vec::new(),
        parents: BTreeMap::new(),
        certified: BTreeSet::new(),
        report: TwinsReport::default(),
    };
    for _ in 0..EVENTS {
        world.step();
        world.agree();
        if seed >= FIRST_SEED_WITH_TIMEOUTS && world.random.chance(100) {
            world.pass_time();
            world.agree();
        }
        world.check();
    }
    world.report.certificates = world.certified.len();
    world.report
}

impl TwinsWorld {
    fn checks(&self, check: HistoryCheck) -> bool {
        self.omitted != Some(check)
    }

    fn below(&mut self, bound: usize) -> usize {
        usize::try_from(self.random.below(bound as u64)).expect("the number is below a usize")
    }

    fn step(&mut self) {
        let (twin, node) = (self.below(TWINS), TWINS + self.below(PROCESSES - TWINS));
        match self.below(20) {
            0..4 => {
                let (is_closing, payload) = (self.random.chance(500), Digest::of(self.random.next().to_be_bytes()));
                self.apply(twin, is_closing, payload);
            }
            4..9 => self.send_entries(twin, node),
            9..13 => self.offer_snapshot(twin, node),
            13..16 => self.install(node),
            16..18 => self.review(node),
            18 => self.processes[node].restart(self.now),
            _ => {
                let source = self.below(PROCESSES);
                let len = self.below(self.processes[source].tables.entries().len() + 1);
                self.processes[twin] = Process::start(SeatNo(0), self.processes[source].tables.prefix(len), self.now);
            }
        }
    }

    /// The liar lets the timers of some processes fire.
    fn pass_time(&mut self) {
        self.now.0 += self.random.below(4 * PbftSettings::default().timeout_ms);
        for process in 0..PROCESSES {
            if self.processes[process].doubt.is_none() && self.random.chance(800) {
                self.handle(process, vec![Input::Wake]);
            }
        }
    }

    fn apply(&mut self, process: usize, is_closing: bool, payload: Digest) {
        let entry = self.processes[process].tables.apply(is_closing, payload);
        self.parents.insert(entry.hash, entry.previous);
    }

    /// Most of the time a twin sends entries only to a node that has its history, since other nodes would never agree.
    fn send_entries(&mut self, twin: usize, node: usize) {
        let (own, theirs) = (self.processes[twin].tables.clone(), &self.processes[node].tables);
        let len = theirs.entries().len();
        if own.has(theirs.anchor()) || self.random.chance(100) {
            for entry in own.entries().iter().skip(len) {
                self.apply(node, AuditTables::is_closing(entry), entry.payload);
            }
        }
    }

    fn anchor(&self, node: usize) -> Option<Anchor> {
        let node = &self.processes[node];
        let saved = node.doubt.filter(|_| self.checks(HistoryCheck::SavedAnchor));
        saved.unwrap_or_else(|| node.tables.anchor())
    }

    fn offer_snapshot(&mut self, twin: usize, node: usize) {
        let (mut tables, anchor) = (self.processes[twin].tables.clone(), self.anchor(node));
        if let Some(anchor) = anchor.filter(|_| self.random.chance(300)) {
            tables.forge(anchor);
        }
        if !tables.has(anchor) && self.checks(HistoryCheck::AnchorInSnapshot) {
            self.report.refused_snapshots += 1;
            return;
        }
        let verdict = self.verdict(node, &tables);
        if let SnapshotVerdict::Confirmed | SnapshotVerdict::Unconfirmed = verdict {
            let is_confirmed = verdict == SnapshotVerdict::Confirmed;
            self.processes[node].snapshot = Some(CheckedSnapshot { tables, anchor, is_confirmed });
        }
    }

    /// Asks the seats about some tables. The liar confirms everything, and each honest seat may be unreachable.
    fn verdict(&mut self, node: usize, tables: &AuditTables) -> SnapshotVerdict {
        let len = tables.entries().len();
        let claims = |digest| TablesClaims {
            aud: scope().cluster,
            incarnation: scope().incarnation,
            index: len as u64,
            digest,
            confirmed: true,
        };
        let committee = committee(SEATS);
        let mut confirmations = Confirmations::new(&committee, claims(tables.digest()));
        let liar = key(SeatNo(0));
        confirmations.add(&liar.public(), Testimony::Signed(&claims(tables.digest()).sign(&liar)), true);
        for other in (TWINS..PROCESSES).filter(|other| *other != node) {
            let other = &self.processes[other];
            if other.doubt.is_none() && other.tables.entries().len() >= len && self.random.chance(600) {
                let statement = claims(other.tables.prefix(len).digest()).sign(&key(other.seat));
                confirmations.add(&key(other.seat).public(), Testimony::Signed(&statement), false);
            }
        }
        confirmations.verdict()
    }

    fn install(&mut self, node: usize) {
        let (anchor, checks_move) = (self.anchor(node), self.checks(HistoryCheck::MovedAnchor));
        let node = &mut self.processes[node];
        let len = node.tables.entries().len();
        let Some(snapshot) = node.snapshot.take().filter(|it| it.tables.entries().len() > len) else {
            return;
        };
        let is_trusted = snapshot.is_confirmed && (snapshot.anchor == anchor || !checks_move);
        node.doubt = (!is_trusted).then_some(anchor);
        node.tables = snapshot.tables;
        node.restart(self.now);
        self.report.installed_snapshots += 1;
    }

    fn review(&mut self, node: usize) {
        let tables = self.processes[node].tables.clone();
        let has_anchor = tables.has(self.anchor(node)) || !self.checks(HistoryCheck::AnchorInReview);
        if has_anchor && self.verdict(node, &tables) == SnapshotVerdict::Confirmed {
            self.processes[node].doubt = None;
        }
    }

    /// Lets the validators exchange messages until none is left that its recipient would accept.
    fn agree(&mut self) {
        loop {
            let mut is_idle = true;
            for process in 0..PROCESSES {
                if self.processes[process].doubt.is_some() {
                    continue;
                }
                let inputs = self.inputs(process);
                if !inputs.is_empty() || self.processes[process].validator.has_more() {
                    is_idle = false;
                    self.handle(process, inputs);
                }
            }
            if is_idle {
                return;
            }
        }
    }

    /// The liar controls the network. In the first view, it shows a seat only the values that this seat agrees with, and only
    /// one for each closing, so that it is not convicted.
    fn inputs(&mut self, recipient: usize) -> Vec<Input> {
        let process = &mut self.processes[recipient];
        let values: Vec<_> = process.values().collect();
        let new = values.iter().filter(|(sequence, _)| sequence.0 > process.requested);
        let request = |(sequence, value): &(Sequence, Value)| {
            let (tree_size, tree_root) = RunHistory::tree(*sequence);
            Input::Request(Request {
                sequence: *sequence,
                value: value.clone(),
                tree_size,
                tree_root,
                has_objection: false,
            })
        };
        let mut inputs: Vec<_> = new.map(request).collect();
        process.requested = values.len() as u64;
        let has = |digest: Digest| {
            values.iter().any(|(sequence, value)| {
                value.full_digest() == digest && process.proposed.get(sequence).is_none_or(|first| *first == digest)
            })
        };
        let arrives = |(to, message): &mut (usize, Message)| {
            *to == recipient
                && match message {
                    Message::PrePrepare(message) => message.view.0 > 0 || has(message.value.full_digest()),
                    Message::Prepare(message) => message.view.0 > 0 || has(message.digest),
                    Message::Commit(message) => message.view.0 > 0 || has(message.value.full_digest()),
                    _ => true,
                }
        };
        let arrived: Vec<_> = self.in_flight.extract_if(.., arrives).collect();
        for (_, message) in arrived {
            if let Message::PrePrepare(proposal) = &message {
                process.proposed.insert(proposal.sequence, proposal.value.full_digest());
            }
            let verified = self.verifier.verify(Frame { scope: scope(), message });
            inputs.extend(verified.ok().map(Input::Received));
        }
        inputs
    }

    fn handle(&mut self, process: usize, inputs: Vec<Input>) {
        let sender = &mut self.processes[process];
        let (seat, effects) = (sender.seat, sender.validator.handle(self.now, inputs));
        for effect in effects.expect("no disk fails in this world") {
            match effect {
                ReplicaEffect::Send { message, .. } => {
                    let others = (0..PROCESSES).filter(|other| self.processes[*other].seat != seat);
                    let sent = Vec::from_iter(others.map(|other| (other, message.clone())));
                    self.in_flight.retain(|it| !sent.contains(it));
                    self.in_flight.extend(sent);
                }
                ReplicaEffect::Judge { sequence, value, .. } => {
                    let acceptable = self.processes[process].values().any(|own| own == (sequence, value.clone()));
                    self.handle(process, vec![Input::Verdict { sequence, digest: value.digest(), acceptable }]);
                }
                ReplicaEffect::Decided(certificate) => {
                    self.report.of_later_views += usize::from(certificate.view() > 0);
                    let named = |hash: &&Digest| certificate.statement().contains(&hash.to_string());
                    self.certified.extend(self.parents.keys().find(named));
                }
                _ => {}
            }
        }
    }

    fn check(&mut self) {
        for node in self.processes.iter_mut().skip(TWINS).filter(|node| node.doubt.is_none()) {
            if !node.tables.entries().starts_with(node.trusted.entries()) {
                self.report.violations.insert(HistoryViolation::LostEntry);
            }
            node.trusted = node.tables.clone();
        }
        let log = |last: &Digest| -> BTreeSet<Digest> {
            std::iter::successors(Some(*last), |hash| self.parents.get(hash).copied()).collect()
        };
        let longest = self.certified.iter().map(log).max_by_key(BTreeSet::len);
        if !self.certified.is_subset(&longest.unwrap_or_default()) {
            self.report.violations.insert(HistoryViolation::TwoHistories);
        }
    }
}
