//! The replica: one validator's part of the protocol, as a pure function from inputs to outputs.
//!
//! A replica implements the protocol of Castro and Liskov with signatures (OSDI '99, section 4; TOCS '02, section 3).
//! The crate documentation lists the differences. A replica does not send, sign, write or read a clock. Its messages
//! leave it as a [`Draft`] and come back after the safety module has signed them. A vote of this seat therefore counts
//! only once it is on disk.

mod agree;
mod checkpoint;
#[cfg(test)]
mod model;
mod pipeline;
mod slot;
#[cfg(test)]
mod tests;
mod time;
mod view_change;

use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use std::time::Duration;

use aegis_crypto::{Committee, Digest, SeatNo, SeatSet};

use crate::draft::Draft;
use crate::effect::{ProtocolStep, ReplicaEffect, To};
use crate::ids::{MonotonicTime, Scope, Sequence, View};
use crate::message::{Message, NewView, ViewChange};
use crate::normal_case::Checkpoint;
use crate::proof::StableCheckpoint;
use crate::safety::{Phase, Safety};
use crate::settings::{PbftSettings, WINDOW};
use crate::value::Value;
use crate::verify::{VerifiedFrame, VerifiedMessage};
use slot::Slot;

/// An input of a replica.
#[derive(Clone, Debug)]
pub enum Input {
    /// The local ledger has a new closing, which is the client's request in the paper. A later request for the same
    /// sequence number replaces the earlier one. Requests above the high watermark are dropped, and the caller must
    /// repeat them after [`ReplicaEffect::Stable`] has moved the watermark.
    Request(Request),
    /// The caller's decision about the value in [`ReplicaEffect::Judge`].
    Verdict {
        sequence: Sequence,
        /// Digest of the value that was judged.
        digest: Digest,
        /// Whether this validator may accept the value.
        acceptable: bool,
    },
    /// A message of another validator.
    Received(VerifiedFrame),
    /// A message of this seat that the safety module has signed.
    Own(VerifiedFrame),
    /// The local ledger has recorded a certificate, which is the execution in the paper. Above the high watermark, this
    /// input is dropped, and the caller must repeat it like a [request](Self::Request).
    Recorded {
        sequence: Sequence,
        /// Digest of the certified value.
        digest: Digest,
    },
    /// The time that the seats of a quorum now take to sync a message and deliver it. The timeout follows it.
    Delay(Duration),
    /// Another seat has said that it is in an earlier view.
    Behind(SeatNo),
    /// The time of [`Replica::wake_at`] has come.
    Wake,
}

/// A closing in the local ledger.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    /// The ordinal of the closing.
    pub sequence: Sequence,
    /// The value that this validator has computed for the closing.
    pub value: Value,
    /// Number of entries in the transparency log at the closing.
    pub tree_size: u64,
    /// Root of the transparency log at the closing.
    pub tree_root: Digest,
    /// True if this validator objects to the closing, for example because the closing omits a ballot. The validator
    /// then accepts the value only if it was prepared in an earlier view. If it was not, the validator waits until the
    /// objection is withdrawn or the closing is contested.
    pub has_objection: bool,
}

/// An output of a replica. Outputs must be handled in order.
#[derive(Clone, Debug)]
pub enum Output {
    /// Check the draft, write it to disk and sign it, before any later output is handled.
    Sign(Draft),
    /// Carry out an action.
    Act(ReplicaEffect),
}

/// The starting point of an epoch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct EpochStart {
    /// The last sequence number of the previous epoch; 0 in the first epoch.
    pub sequence: Sequence,
    /// Hash chain of the values decided up to `sequence`; zero in the first epoch.
    pub chain: Digest,
}

/// Whether the replica is in a view or waits for a requested view to start.
#[derive(Clone, Debug)]
enum Mode {
    /// The view has started.
    Normal {
        /// The message that started the view; `None` in the first view.
        new_view: Option<Arc<NewView>>,
        /// Time at which the view started, to measure the delay of the primary's pre-prepares.
        since: MonotonicTime,
        /// Number of pre-prepares in a row that the primary has delayed.
        slow: u32,
        /// Time of the first delayed pre-prepare in this row.
        slow_since: MonotonicTime,
    },
    /// This seat has requested the view and waits for it to start.
    Changing {
        /// Time by which the view must start. It is set once a quorum of seats has requested this view or a later one.
        until: Option<MonotonicTime>,
        /// True if this seat is the primary and has started the view.
        has_started: bool,
    },
}

/// The times at which this seat sends its messages again.
#[derive(Clone, Copy, Debug, Default)]
struct Resending {
    at: Option<MonotonicTime>,
    /// How many times the interval between repetitions has been doubled.
    doublings: u32,
}

/// Kind of message that a seat has missed and that this seat sends to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum MissedMessage {
    /// The new-view message of the current view.
    View,
    /// A stable checkpoint.
    Stable,
    /// The certificate for a sequence number.
    Decided(Sequence),
}

/// The state of one validator; see the module documentation.
#[derive(Clone, Debug)]
pub struct Replica {
    me: SeatNo,
    scope: Scope,
    committee: Arc<Committee>,
    settings: PbftSettings,
    now: MonotonicTime,
    view: View,
    mode: Mode,
    /// The low watermark: a stable checkpoint covers all sequence numbers up to this one.
    low: Sequence,
    stable: Option<StableCheckpoint>,
    /// Time at which `stable` changed.
    stable_at: MonotonicTime,
    /// The ledger has recorded all certificates up to this sequence number.
    executed: Sequence,
    /// Hash chain of the values decided up to `executed`.
    chain: Digest,
    /// Time at which the last certificate was recorded.
    executed_at: MonotonicTime,
    /// The last sequence number for which this seat has signed a checkpoint.
    checkpointed: Sequence,
    slots: BTreeMap<Sequence, Slot>,
    checkpoints: BTreeMap<SeatNo, BTreeMap<Sequence, Checkpoint>>,
    /// The newest view change of each seat.
    view_changes: BTreeMap<SeatNo, Arc<ViewChange>>,
    early_messages: BTreeMap<SeatNo, VecDeque<VerifiedMessage>>,
    delay: Duration,
    /// The number of view changes since the last progress.
    fruitless_changes: u32,
    resending: Resending,
    /// Time at which each kind of missed message was last sent to a seat.
    last_sent: BTreeMap<(SeatNo, MissedMessage), MonotonicTime>,
    /// The highest sequence number for which each seat has sent a commit.
    committed: BTreeMap<SeatNo, Sequence>,
    /// Seats for which evidence was reported. One proof for each seat is enough, because a faulty seat could produce
    /// any number of them.
    accused: SeatSet,
    out: Vec<Output>,
}

/// The state of a replica, for operators and metrics.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReplicaStatus {
    /// The current view, or the requested one during a view change.
    pub view: View,
    /// The primary of `view`.
    pub primary: SeatNo,
    /// True while `view` has not started.
    pub changing_view: bool,
    /// The low watermark.
    pub low: Sequence,
    /// The high watermark.
    pub high: Sequence,
    /// All certificates up to this sequence number are recorded.
    pub executed: Sequence,
    /// Number of closings in the ledger without a decision.
    pub undecided: usize,
    /// Number of messages that wait for a view to start or for a watermark to move.
    pub buffered: usize,
    /// The highest sequence number for which each seat has sent a commit.
    pub committed: Vec<(SeatNo, Sequence)>,
}

impl Replica {
    /// Creates a replica that continues from the messages that its safety module has signed. Also returns the first
    /// outputs.
    pub fn start(
        settings: PbftSettings,
        committee: Arc<Committee>,
        base: EpochStart,
        safety: &Safety,
        now: MonotonicTime,
    ) -> (Self, Vec<Output>) {
        let stable = safety.stable().cloned();
        let (low, chain) =
            stable.as_ref().map_or((base.sequence, base.chain), |stable| (stable.head().sequence, stable.head().chain));
        let mut replica = Self {
            me: safety.seat(),
            scope: *safety.scope(),
            committee,
            settings,
            now,
            view: safety.promised(),
            mode: Mode::Normal { new_view: safety.entered().cloned(), since: now, slow: 0, slow_since: now },
            low,
            stable,
            stable_at: now,
            executed: low,
            chain,
            executed_at: now,
            checkpointed: low,
            slots: BTreeMap::new(),
            checkpoints: BTreeMap::new(),
            view_changes: BTreeMap::new(),
            early_messages: BTreeMap::new(),
            delay: Duration::ZERO,
            fruitless_changes: 0,
            resending: Resending::default(),
            last_sent: BTreeMap::new(),
            committed: BTreeMap::new(),
            accused: SeatSet::default(),
            out: Vec::new(),
        };
        replica.resume(safety);
        let out = std::mem::take(&mut replica.out);
        (replica, out)
    }

    /// Sends again what this seat has signed before the restart, unless a stable checkpoint or a later view has
    /// replaced it.
    fn resume(&mut self, safety: &Safety) {
        for proof in safety.prepared() {
            self.slot(proof.sequence()).prepared = Some(proof.clone());
        }
        let entered = safety.entered().map_or(View(0), |new_view| new_view.view);
        if safety.promised() > entered {
            self.mode = Mode::Changing { until: None, has_started: false };
            // The seat must repeat the view change exactly as it was signed, even if a checkpoint has become stable
            // since then.
            self.out.extend(safety.signed_view_change().map(Output::Sign));
            return;
        }
        if let Some(new_view) = safety.entered().cloned() {
            self.adopt_proposals(&new_view);
        }
        let low = self.low;
        for vote in safety.votes().filter(|vote| vote.sequence > low) {
            let draft = match vote.phase {
                Phase::PrePrepare => vote.proposed.clone().map(|value| Draft::PrePrepare {
                    view: vote.view,
                    sequence: vote.sequence,
                    value,
                }),
                Phase::Prepare => {
                    Some(Draft::Prepare { view: vote.view, sequence: vote.sequence, digest: vote.digest })
                }
                Phase::Commit => self
                    .slots
                    .get(&vote.sequence)
                    .and_then(|slot| slot.prepared.clone())
                    .filter(|proof| proof.view() == vote.view)
                    .map(|proof| Draft::Commit { proof }),
            };
            let slot = self.slot(vote.sequence);
            match vote.phase {
                Phase::PrePrepare => slot.proposing = true,
                Phase::Prepare => slot.preparing = true,
                Phase::Commit => slot.committing = true,
            }
            self.out.extend(draft.map(Output::Sign));
        }
    }

    /// Handles one input. If `now` is earlier than in the last call, the replica uses the time of the last call.
    pub fn step(&mut self, now: MonotonicTime, input: Input) -> Vec<Output> {
        self.now = self.now.max(now);
        match input {
            Input::Request(request) => self.on_request(request),
            Input::Verdict { sequence, digest, acceptable } => self.on_verdict(sequence, digest, acceptable),
            Input::Received(VerifiedFrame(verified, _)) => self.receive(verified),
            Input::Own(VerifiedFrame(verified, _)) => self.on_own(verified),
            Input::Recorded { sequence, digest } => self.on_recorded(sequence, digest),
            Input::Delay(delay) => {
                // Messages that arrive with this input must be handled before any timeout.
                self.delay = delay;
                return Vec::new();
            }
            Input::Behind(seat) => self.send_new_view(seat),
            Input::Wake => {}
        }
        self.fill_pipeline();
        self.expire();
        std::mem::take(&mut self.out)
    }

    fn receive(&mut self, verified: VerifiedMessage) {
        let signer = verified.signer(self.committee.seats());
        // The replica ignores messages of this seat that come from the network. They count only when they come from the
        // safety module.
        if signer == Some(self.me) {
            return;
        }
        match verified {
            VerifiedMessage::PrePrepare(message) => self.on_pre_prepare(message),
            VerifiedMessage::Prepare(message) => self.on_prepare(message),
            VerifiedMessage::Commit(message) => self.on_commit(message),
            VerifiedMessage::Checkpoint(message) => self.on_checkpoint(message),
            VerifiedMessage::Stable(stable) => self.stabilize(stable),
            VerifiedMessage::ViewChange(message) => self.on_view_change(message),
            VerifiedMessage::NewView(message) => self.on_new_view(&message),
            VerifiedMessage::Certificate(certificate) => self.on_certificate(certificate),
        }
    }

    /// Handles a message of this seat that the safety module has signed.
    fn on_own(&mut self, verified: VerifiedMessage) {
        match verified {
            VerifiedMessage::PrePrepare(message) => self.on_own_pre_prepare(message),
            VerifiedMessage::Prepare(message) => self.count_prepare(message),
            VerifiedMessage::Commit(message) => self.on_commit(message),
            VerifiedMessage::Checkpoint(message) => self.on_checkpoint(message),
            VerifiedMessage::ViewChange(message) => self.on_own_view_change(message),
            VerifiedMessage::NewView(message) => self.on_new_view(&message),
            VerifiedMessage::Stable(_) | VerifiedMessage::Certificate(_) => {}
        }
    }

    /// The high watermark.
    const fn high(&self) -> Sequence {
        self.low.plus(WINDOW)
    }

    fn primary(&self) -> SeatNo {
        self.committee.seats().primary(self.view.0)
    }

    const fn is_normal(&self) -> bool {
        matches!(self.mode, Mode::Normal { .. })
    }

    fn slot(&mut self, sequence: Sequence) -> &mut Slot {
        self.slots.entry(sequence).or_default()
    }

    fn sign_draft(&mut self, draft: Draft) {
        self.out.push(Output::Sign(draft));
    }

    fn act(&mut self, effect: ReplicaEffect) {
        self.out.push(Output::Act(effect));
    }

    fn send(&mut self, to: To, message: Message) {
        self.act(ReplicaEffect::Send { to, message });
    }

    fn note(&mut self, note: ProtocolStep) {
        self.act(ReplicaEffect::Note(note));
    }

    pub fn status(&self) -> ReplicaStatus {
        ReplicaStatus {
            view: self.view,
            primary: self.primary(),
            changing_view: !self.is_normal(),
            low: self.low,
            high: self.high(),
            executed: self.executed,
            undecided: self.slots.values().filter(|slot| slot.is_undecided()).count(),
            buffered: self.early_messages.values().map(VecDeque::len).sum(),
            committed: self.committed.clone().into_iter().collect(),
        }
    }
}
