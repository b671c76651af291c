//! These invariants must hold in every run. SECURITY.md is the specification.
//!
//! This module checks each fact when it is reported. `durability` and `recovery` probe the cluster during a run, and
//! `review` checks what only its end can show.

mod clients;
mod log;
mod signatures;
mod verdicts;

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::ops::RangeInclusive;

use aegis_ledger::Statement;

pub use self::clients::ClientHistory;
use self::log::LogHistory;
pub use self::signatures::Signatures;
use self::verdicts::SignedHeads;
use crate::fact::{Fact, LogLine};
use crate::world::Host;

/// A clock that is this close to the true time is right.
pub const CLOCK_ERROR_MAX_MS: u64 = 1_000;

thread_local! {
    static TESTED: RefCell<BTreeMap<Invariant, u64>> = RefCell::default();
}

/// Raft trusts its voters. So 1 to 4, 13 and 14 apply only until a voter tells a lie that can fork the log,
/// except that no node skips an entry, and that a write which an honest node has applied is kept, or named by a restore.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Invariant {
    OneLog = 1,
    SameTables,
    NothingLost,
    LinearizableReads,
    OneSignature,
    OneResult,
    BallotsCount,
    HonestNodesRun,
    Recovery,
    KeyKept,
    OrdersKept,
    Durable,
    UsedOnce,
    NoGap,
    OneVerdict,
    BackupReplays,
}

impl fmt::Display for Invariant {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let sentence = match self {
            Self::OneLog => "a term has one leader, and a committed entry never changes",
            Self::SameTables => "nodes at the same index have the same tables",
            Self::NothingLost => {
                "an acknowledged write is never lost, and takes effect once; a refused one has no effect"
            }
            Self::LinearizableReads => "a read sees every write that was acknowledged or read before it",
            Self::OneSignature => "an honest seat signs one value for a slot, and one history",
            Self::OneResult => "a round has at most one certified result, and it is right",
            Self::BallotsCount => "a ballot that the seats hold counts, or the closing is contested",
            Self::HonestNodesRun => "no node panics or ends, and no honest node is distrusted",
            Self::Recovery => "the cluster works without one node; after all faults, the doctor says so too",
            Self::KeyKept => "one seat cannot lock the signing key",
            Self::OrdersKept => "an export succeeds, and the orders to erase and delete are carried out",
            Self::Durable => "a vote is on disk before it counts",
            Self::UsedOnce => "an approval is used once",
            Self::NoGap => "a client gets every event, once and in order",
            Self::OneVerdict => "a proposal that has ended gets one verdict, the right one, and not before its time",
            Self::BackupReplays => "the follower's files replay to the cluster's tables, without a gap or an overlap",
        };
        write!(f, "invariant {} ({sentence})", *self as u8)
    }
}

impl Invariant {
    pub const COUNT: usize = Self::BackupReplays as usize;

    /// Returns how often this thread has tested each invariant since the last call.
    pub fn take_counts() -> BTreeMap<Self, u64> {
        TESTED.take()
    }

    /// This counts as a test, so call it only where the invariant could fail.
    #[track_caller]
    pub fn require(self, holds: bool, detail: impl FnOnce() -> String) {
        TESTED.with_borrow_mut(|tested| *tested.entry(self).or_default() += 1);
        assert!(holds, "{self} is violated: {}", detail());
    }
}

#[derive(Default)]
pub struct Invariants {
    liars: BTreeSet<Host>,
    /// The nodes that have no vote during the whole run.
    pub learners: BTreeSet<Host>,
    may_have_forked: bool,
    /// The nodes whose clocks were wrong at some time.
    wrong_clocks: BTreeSet<Host>,
    distrusted: BTreeSet<Host>,
    /// The digests of the tables, by node and index.
    tables: BTreeMap<(Host, u64), String>,
    last_leader: Option<Host>,
    /// The last index that the present process of each node has applied.
    applied: BTreeMap<Host, u64>,
    log: LogHistory,
    pub clients: ClientHistory,
    pub signatures: Signatures,
    pub(crate) heads: SignedHeads,
    /// For each time that the operator has set ledger time back: the true time, and the wrong one.
    pub(crate) corrections: Vec<RangeInclusive<u64>>,
    /// The statements that a quorum has signed before a restore.
    certified_earlier: Vec<Statement>,
}

impl Invariants {
    /// Forgets the cluster before a restore, except what its verdicts follow from.
    pub(crate) fn begin_anew(&mut self) {
        let Self { signatures, corrections, mut certified_earlier, .. } = std::mem::take(self);
        certified_earlier.extend(signatures.certified);
        *self = Self { corrections, certified_earlier, ..Self::default() };
    }

    /// The statements that a quorum has signed, in all incarnations.
    pub(crate) fn all_certified(&self) -> impl Iterator<Item = &Statement> {
        self.certified_earlier.iter().chain(&self.signatures.certified)
    }

    pub fn add_liar(&mut self, node: Host) {
        self.may_have_forked |= !self.learners.contains(&node);
        self.liars.insert(node);
    }

    /// Adds a liar that follows Raft's protocol.
    pub(crate) fn add_liar_within_raft(&mut self, node: Host) {
        self.liars.insert(node);
    }

    pub(crate) const fn trusts_raft(&self) -> bool {
        !self.may_have_forked
    }

    pub const fn liars(&self) -> &BTreeSet<Host> {
        &self.liars
    }

    /// The nodes that an honest node has distrusted at some time.
    pub(crate) fn distrusted(&self) -> BTreeSet<Host> {
        self.distrusted.clone()
    }

    /// The leader that any node has named last.
    pub(crate) const fn last_leader(&self) -> Option<Host> {
        self.last_leader
    }

    /// The digests that the nodes have computed of their tables, by the index.
    pub(crate) fn hashed_tables(&self) -> BTreeMap<u64, String> {
        self.tables.iter().map(|((_, index), digest)| (*index, digest.clone())).collect()
    }

    pub(crate) fn note_start(&mut self, node: Host) {
        self.applied.remove(&node);
    }

    pub(crate) fn note_clock(&mut self, node: Host, offset_ms: i64) {
        if offset_ms.unsigned_abs() > CLOCK_ERROR_MAX_MS {
            self.wrong_clocks.insert(node);
        }
    }

    /// `clock_ms` is the wall clock of the host.
    pub fn check(&mut self, host: Host, clock_ms: u64, fact: &Fact) {
        let (trusts_raft, is_honest) = (self.trusts_raft(), !self.liars.contains(&host));
        let Fact::Logged(line) = fact else {
            return self.clients.check(clock_ms, fact, trusts_raft);
        };
        if line.message == "leader changed" {
            self.last_leader = line.optional("leader").or(self.last_leader);
        }
        if trusts_raft && is_honest {
            self.log.check(host, line);
        }
        self.signatures.check(host, is_honest, clock_ms, line);
        if is_honest {
            self.heads.check(host, clock_ms, line);
        }
        self.clients.note_applied(host, line);
        self.check_gaps(host, line);
        self.check_health(host, line);
    }

    /// Not even a liar can make a node skip entries.
    fn check_gaps(&mut self, node: Host, line: &LogLine) {
        let is_snapshot = line.message == "snapshot installed";
        if is_snapshot || line.message == "applying an entry" {
            let index = line.field("index");
            let last = self.applied.insert(node, index).filter(|_| !is_snapshot);
            Invariant::SameTables.require(last.is_none_or(|last| index == last + 1), || {
                format!("node {node} applies entry {index} after {}", last.unwrap())
            });
        }
    }

    /// A lying leader may have spoilt the tables of a node, so that they differ from those of most honest nodes.
    fn is_spoilt(&self, node: Host) -> bool {
        self.tables.range((node, 0)..=(node, u64::MAX)).any(|((_, index), digest)| {
            let honest = self.tables.iter().filter(|((host, at), _)| at == index && !self.liars.contains(host));
            2 * honest.clone().filter(|(_, other)| *other == digest).count() < honest.count()
        })
    }

    fn check_health(&mut self, node: Host, line: &LogLine) {
        Invariant::HonestNodesRun.require(line.target != "panic", || format!("node {node} {}", line.message));
        if line.message == "hashed the tables" {
            self.tables.insert((node, line.field("index")), line.field("digest"));
        }
        if line.message.starts_with("the leader is treated as failed") && !self.liars.contains(&node) {
            let accused = line.field("node");
            self.distrusted.insert(accused);
            let is_guilty = self.liars.contains(&accused) || self.wrong_clocks.contains(&accused);
            let is_right =
                self.is_spoilt(accused) && !self.trusts_raft() && line.field::<String>("grievance") == "wrong_tables";
            Invariant::HonestNodesRun
                .require(is_guilty || is_right, || format!("node {node} distrusts node {accused}"));
        }
    }
}

/// Records the first value for a key, and requires that each later one is the same.
#[track_caller]
fn require_same<K: Ord + fmt::Debug, V: PartialEq + fmt::Debug>(
    invariant: Invariant,
    known: &mut BTreeMap<K, (Host, V)>,
    what: &str,
    (key, node, value): (K, Host, V),
) {
    match known.get(&key) {
        None => drop(known.insert(key, (node, value))),
        Some((first, before)) => invariant.require(*before == value, || {
            format!("{what} {key:?} was {before:?} on node {first}, and is {value:?} on node {node}")
        }),
    }
}
