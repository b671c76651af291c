//! Conditions that must hold after every event. Each has a name.

mod honesty;
mod progress;
mod truth;

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::sync::Arc;

use aegis_crypto::certificate::Certificate;
use aegis_crypto::{Committee, Digest, SeatNo, SeatSet};
use aegis_pbft::{Draft, Evidence, Head, Phase, ProtocolStep, Scope, Sequence, StableCheckpoint, UnsafeDraft, View};

use crate::history::RunHistory;
use crate::node::SimulatedNode;
use crate::packet::Packet;

/// A violated invariant.
#[derive(Clone, Debug)]
pub struct Violation {
    pub invariant: &'static str,
    pub detail: String,
}

/// The effects of a single event.
#[derive(Debug, Default)]
pub(crate) struct EventFacts {
    /// Valid messages, each with its sender. The signer may be another seat.
    pub(crate) sent: Vec<(SeatNo, Rc<Packet>)>,
    pub(crate) decided: Vec<(SeatNo, Arc<Certificate>)>,
    pub(crate) submitted: Vec<(SeatNo, Vec<u8>)>,
    pub(crate) stable: Vec<(SeatNo, StableCheckpoint)>,
    pub(crate) evidence: Vec<(SeatNo, Box<Evidence>)>,
    pub(crate) diverged: Vec<(SeatNo, Head, Head)>,
    pub(crate) refused: Vec<(SeatNo, Box<Draft>, UnsafeDraft)>,
    pub(crate) notes: Vec<(SeatNo, ProtocolStep)>,
    /// The values that a seat's node has accepted.
    pub(crate) accepted: Vec<(SeatNo, Sequence, Digest)>,
    pub(crate) opened: Vec<SeatNo>,
    pub(crate) touched: Vec<SeatNo>,
    pub(crate) woken: Vec<SeatNo>,
    pub(crate) to_self: Vec<SeatNo>,
}

/// The state of the simulated world after the event.
#[derive(Debug)]
pub(crate) struct Stage<'a> {
    pub(crate) scope: &'a Scope,
    pub(crate) committee: &'a Arc<Committee>,
    pub(crate) history: &'a RunHistory,
    pub(crate) nodes: &'a [SimulatedNode],
    pub(crate) honest: SeatSet,
    pub(crate) now_ms: u64,
}

impl Stage<'_> {
    fn node(&self, seat: SeatNo) -> Option<&SimulatedNode> {
        self.nodes.get(usize::from(seat.0))
    }

    /// Returns the honest seats among `seats`, without repetitions.
    fn honest_of(&self, seats: &[SeatNo]) -> impl Iterator<Item = SeatNo> {
        let seats: SeatSet = seats.iter().copied().collect();
        let honest = self.honest;
        seats.iter().filter(move |seat| honest.contains(*seat))
    }
}

/// The votes of one seat, with a single value for each view, sequence number and phase.
type Votes = BTreeMap<(View, Sequence, Phase), Digest>;

/// The messages that an honest seat has sent, including those from before restarts.
#[derive(Debug, Default)]
struct SentMessages {
    votes: Votes,
    heads: BTreeMap<Sequence, Digest>,
    view_changes: BTreeMap<View, Digest>,
    new_views: BTreeMap<View, Digest>,
    /// The highest view that the seat has requested or, as its primary, started.
    promised: View,
    /// The newest commit for each sequence number.
    committed: BTreeMap<Sequence, (View, Digest)>,
}

/// The invariants, with everything that they have observed.
#[derive(Debug, Default)]
pub struct Invariants {
    /// The signers of each commit, including faulty seats.
    commits: BTreeMap<(Sequence, View, Digest), SeatSet>,
    /// The values for which there is a quorum of commits or a certificate.
    certifiable: BTreeMap<Sequence, BTreeSet<Digest>>,
    /// The values that the node of an honest seat has accepted.
    accepted: BTreeSet<(Sequence, Digest)>,
    certificates: BTreeSet<Digest>,
    sent: BTreeMap<SeatNo, SentMessages>,
    /// The honest seats that have sent a new message in this event.
    fresh: BTreeSet<SeatNo>,
    marks: BTreeMap<SeatNo, ReplicaMarks>,
    stable: BTreeMap<Sequence, Head>,
    convicted: BTreeSet<SeatNo>,
    /// The decisions of each validator since its last start.
    decided: BTreeSet<(SeatNo, Sequence)>,
    views_entered: u64,
    refusals: u64,
    events: u64,
}

#[derive(Clone, Copy, Debug, Default)]
struct ReplicaMarks {
    low: Sequence,
    view: View,
    executed: Sequence,
}

type InvariantCheck = fn(&mut Invariants, &EventFacts, &Stage<'_>) -> Result<(), String>;

/// All invariants, in the order in which they are checked.
const ALL: [(&str, InvariantCheck); 17] = [
    ("NoContradiction", Invariants::no_contradiction),
    ("Durability", Invariants::durability),
    ("NothingLeftOut", Invariants::nothing_left_out),
    ("CertificatesVerify", Invariants::certificates_verify),
    ("Agreement", Invariants::agreement),
    ("Validity", Invariants::validity),
    ("NothingForged", Invariants::nothing_forged),
    ("DecidedOnce", Invariants::decided_once),
    ("StableIsRecorded", Invariants::stable_is_recorded),
    ("OneHistory", Invariants::one_history),
    ("WatermarksMonotone", Invariants::watermarks_monotone),
    ("ExecutedInOrder", Invariants::executed_in_order),
    ("BoundedBuffers", Invariants::bounded_buffers),
    ("WakesAdvance", Invariants::wakes_advance),
    ("NothingRefused", Invariants::nothing_refused),
    ("HonestNotConvicted", Invariants::honest_not_convicted),
    ("NoneToOneself", Invariants::none_to_oneself),
];

impl Invariants {
    /// Checks all invariants after an event.
    pub(crate) fn check(&mut self, facts: &EventFacts, stage: &Stage<'_>) -> Result<(), Violation> {
        self.events += 1;
        for (invariant, rule) in ALL {
            rule(self, facts, stage).map_err(|detail| Violation { invariant, detail })?;
        }
        Ok(())
    }

    /// The seats that evidence has convicted.
    pub const fn convicted(&self) -> &BTreeSet<SeatNo> {
        &self.convicted
    }

    /// Returns true if a seat has decided a sequence number since its last start.
    pub fn has_decided(&self, seat: u8, sequence: Sequence) -> bool {
        self.decided.contains(&(SeatNo(seat), sequence))
    }

    /// How often a validator has entered a view.
    pub const fn views_entered(&self) -> u64 {
        self.views_entered
    }

    /// The number of events so far.
    pub const fn events(&self) -> u64 {
        self.events
    }

    /// The values for which there is a quorum of commits or a certificate.
    pub fn certifiable(&self, sequence: Sequence) -> Vec<Digest> {
        let values = self.certifiable.get(&sequence);
        values.into_iter().flatten().copied().collect()
    }
}
