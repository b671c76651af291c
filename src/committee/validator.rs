//! The validator's thread. It takes messages from the inbox, runs the PBFT protocol and carries out the resulting
//! actions.
//!
//! The thread owns the whole state. Messages that arrive while the thread waits for the disk are handled together, so
//! under load many votes share one write.

mod clock;
mod closings;
mod contest;
mod history;
mod inclusion;
mod leader;
mod post_quantum;
mod publication;
mod recording;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_crypto::{Committee, Digest, SeatNo, SecretKey, Signatures};
use aegis_ledger::query::BallotVerifier;
use aegis_ledger::{ArchiveError, CommitteeRecord, Epoch, Genesis, Ordinal, query};
use aegis_pbft::{
    EpochStart, Evidence, Frame, Head, Input, Invalid, Message, MessageVerifier, MonotonicTime, PbftSettings,
    ProtocolStep, ReplicaEffect, Scope, Sequence, Setup, To, Validator,
};
use aegis_peers::{ErrorChain, NodeId};
use aegis_storage::{Store, StoreView};
use bytes::Bytes;
use tokio::runtime::Handle;
use tokio::sync::watch;

use crate::backdating::Backdating;
use crate::ballots::fetch::{Announcements, Fetcher};
use crate::ballots::held::HeldBallots;
use crate::counts::Counts;
use crate::delays::{self, SeatDelays};
use crate::disk::SafetyDisk;
use crate::distrust::DistrustedNodes;
use crate::error::ValidatorError;
use crate::follow::LedgerFollower;
use crate::gate::SigningGate;
use crate::inbox::{AcceptedBallot, Inbox, InboxBatch};
use crate::leader::complaints::Complaints;
use crate::leader::leader_monitor::LeaderMonitor;
use crate::objections::ClosingObjections;
use crate::observer::{Dropped, ValidatorObserver};
use crate::outbox::Outbox;
use crate::published::PublishedHead;
use crate::record::Recorder;
use crate::secret::HeldContributions;
use crate::status::{ValidatorStatus, note};
use crate::sums::SealedSums;
use crate::unrecorded::UnrecordedCertificates;
use crate::validator::post_quantum::PostQuantumSeat;
use crate::verdicts::collector::SignatureCollector;

/// The state of the PBFT protocol in one epoch.
struct EpochSession {
    epoch: u64,
    record: CommitteeRecord,
    committee: Arc<Committee>,
    scope: Scope,
    verifier: MessageVerifier,
    validator: Validator<SafetyDisk>,
    me: SeatNo,
    follower: LedgerFollower,
    unrecorded: UnrecordedCertificates,
    /// The newest stable checkpoint of the PBFT protocol, as a signed note.
    checkpoint: Option<Arc<str>>,
    /// The newest checkpoint of the audit log.
    published: PublishedHead,
    /// When this seat next signs the newest checkpoint of the audit log.
    sign_head_at: Instant,
    post_quantum: Option<PostQuantumSeat>,
    /// The earliest time at which this seat reads the quantum-safe keys from the tables again.
    read_keys_at: Instant,
    /// True if the seat has nothing to do for these keys until the ledger changes.
    are_keys_settled: bool,
    /// The node that sent the last message of each seat.
    last_sender: BTreeMap<SeatNo, NodeId>,
    /// The objections to closings.
    cases: BTreeMap<Ordinal, ClosingObjections>,
    /// The closings that the seat does not sign yet, because they are ahead of its clock.
    early: BTreeSet<Ordinal>,
    /// The head of the newest stable checkpoint, until the seat has compared it with its tables.
    uncompared_head: Option<Head>,
}

/// The parts of the node that the thread uses.
pub(crate) struct NodeContext {
    pub(crate) genesis: Arc<Genesis>,
    pub(crate) key: SecretKey,
    pub(crate) settings: PbftSettings,
    pub(crate) delays: Arc<dyn SeatDelays>,
    pub(crate) patience: Duration,
    pub(crate) clock_tolerance_ms: u64,
    pub(crate) distrust: Arc<DistrustedNodes>,
    pub(crate) store: Store,
    pub(crate) gate: Arc<SigningGate>,
    pub(crate) signatures: Signatures,
    pub(crate) recorder: Arc<dyn Recorder>,
    pub(crate) observer: Arc<dyn ValidatorObserver>,
    pub(crate) inbox: Arc<Inbox>,
    pub(crate) contributions: Arc<HeldContributions>,
    pub(crate) collector: SignatureCollector,
    pub(crate) sums: Arc<SealedSums>,
    pub(crate) fetcher: Fetcher,
    pub(crate) outbox: Outbox,
    pub(crate) notices: Outbox,
    pub(crate) disk: SafetyDisk,
    pub(crate) runtime: Handle,
    pub(crate) published: watch::Sender<Option<ValidatorStatus>>,
}

/// The validator's thread with its state.
pub(crate) struct ValidatorLoop {
    context: NodeContext,
    began: Instant,
    session: Option<EpochSession>,
    /// The first epoch in which the seat may sign; `None` while its node cannot trust its tables.
    epoch_min: Option<u64>,
    /// True once a quorum has signed another history than the node has.
    is_contradicted: bool,
    backdating: Backdating,
    held: HeldBallots,
    announced: Announcements,
    ballots: BallotVerifier,
    /// True while ballots are being submitted again.
    submitting: bool,
    /// Closings with new objections, which must be checked.
    to_check: BTreeSet<Ordinal>,
    leader_monitor: LeaderMonitor,
    complaints: Complaints,
    /// When the validator next checks the leader.
    check_leader_at: Instant,
    /// The last epoch for which the node has logged that it has no seat.
    epoch_without_seat: Option<u64>,
}

impl ValidatorLoop {
    pub(crate) fn new(context: NodeContext) -> Result<Self, ValidatorError> {
        let now = Instant::now();
        let ballots = BallotVerifier::new(context.signatures.clone());
        Ok(Self {
            is_contradicted: false,
            backdating: Backdating::new(context.clock_tolerance_ms, context.disk.backdated()?),
            leader_monitor: LeaderMonitor::new(context.patience, now),
            complaints: Complaints::default(),
            check_leader_at: now,
            epoch_without_seat: None,
            context,
            began: now,
            session: None,
            epoch_min: None,
            held: HeldBallots::default(),
            announced: Announcements::default(),
            ballots,
            submitting: false,
            to_check: BTreeSet::new(),
        })
    }

    fn now(&self) -> MonotonicTime {
        let elapsed = self.began.elapsed().as_millis();
        MonotonicTime(u64::try_from(elapsed).unwrap_or(u64::MAX))
    }

    fn instant(&self, time: MonotonicTime) -> Instant {
        self.began + Duration::from_millis(time.0)
    }

    /// Runs until the node stops.
    pub(crate) fn run(mut self) -> Result<(), ValidatorError> {
        self.behind_gate(|this| this.run_protocol(Vec::new(), true))?;
        loop {
            let batch = self.context.inbox.take(self.wake_at());
            if batch.stopping {
                return Ok(());
            }
            self.behind_gate(|this| this.process_batch(batch))?;
        }
    }

    /// Does some work, during which the node cannot replace its tables by unconfirmed ones. Without a session, the
    /// validator signs nothing.
    fn behind_gate(
        &mut self,
        work: impl FnOnce(&mut Self) -> Result<(), ValidatorError>,
    ) -> Result<(), ValidatorError> {
        let gate = Arc::clone(&self.context.gate);
        let held = gate.hold();
        self.epoch_min = held.epoch_min();
        if self.session.as_ref().is_some_and(|session| !self.may_sign_in(session.epoch)) {
            self.session = None;
            self.publish();
        }
        work(self)
    }

    fn may_sign_in(&self, epoch: u64) -> bool {
        !self.is_contradicted && self.epoch_min.is_some_and(|min| min <= epoch)
    }

    fn wake_at(&self) -> Option<Instant> {
        let of_session = self.session.as_ref().and_then(|session| {
            if session.validator.has_more() {
                return Some(Instant::now());
            }
            let protocol = session.validator.wake_at().map(|time| self.instant(time));
            let recording = session.unrecorded.wake_at();
            let objections = session.objections_wake_at();
            [protocol, recording, objections].into_iter().flatten().min()
        });
        let others = [self.held.wake_at(), self.announced.wake_at(), Some(self.check_leader_at)];
        of_session.into_iter().chain(others.into_iter().flatten()).min()
    }

    fn process_batch(&mut self, batch: InboxBatch) -> Result<(), ValidatorError> {
        let mut inputs = vec![Input::Wake];
        self.held.settle(batch.settled, Instant::now());
        for leaf in &batch.refused {
            self.held.forget(leaf);
        }
        for (from, notice) in batch.notices {
            self.receive_notice(from, &notice)?;
        }
        if let Some(worked) = batch.submitted {
            self.submitting = false;
            if worked {
                self.leader_monitor.count_submission();
            }
        }
        self.count(&batch.accepted)?;
        self.fetch_missing_ballots();
        self.resubmit_missing_ballots()?;
        if self.check_leader_at <= Instant::now() {
            inputs.extend(self.watch_clock()?);
        }
        self.watch_leader()?;
        inputs.extend(self.maintain_objections());
        inputs.extend(batch.behind.into_iter().map(Input::Behind));
        if let Some(session) = &mut self.session {
            for (from, message) in batch.messages {
                inputs.extend(session.receive(from, &message, &*self.context.observer));
            }
            for (ordinal, end) in batch.ended_submissions {
                session.unrecorded.end_submission(ordinal, end, Instant::now());
            }
        }
        self.run_protocol(inputs, batch.ledger_changed)
    }

    fn count(&mut self, ballots: &[AcceptedBallot]) -> Result<(), ArchiveError> {
        match &mut self.session {
            Some(session) if !ballots.is_empty() => session.follower.count(&self.context.store.view(), ballots),
            _ => Ok(()),
        }
    }

    /// Runs the PBFT protocol until there is nothing left to do. Also reads the ledger whenever it may have changed.
    fn run_protocol(&mut self, mut inputs: Vec<Input>, ledger_changed: bool) -> Result<(), ValidatorError> {
        let mut reads = ledger_changed;
        while reads || !inputs.is_empty() || !self.to_check.is_empty() {
            if std::mem::take(&mut reads) || !self.to_check.is_empty() {
                inputs = self.read_ledger(inputs)?;
            }
            self.compare_history()?;
            let now = self.now();
            let Some(session) = &mut self.session else {
                self.publish();
                return Ok(());
            };
            let low = session.validator.status().low;
            let (seats, quorum) = (&self.context.delays, session.committee.seats().quorum());
            let delay = Input::Delay(delays::of_quorum(seats.own(), seats.others(), quorum));
            let effects = session.validator.handle(now, [delay].into_iter().chain(std::mem::take(&mut inputs)))?;
            // If the protocol's watermark has moved, the protocol accepts closings that it could not accept before. The
            // ledger may already have them, so it must be read again.
            reads = session.validator.status().low != low;
            for effect in effects {
                inputs.extend(self.carry_out(effect)?);
            }
        }
        self.compare_history()?;
        self.submit_certificates();
        self.tend_post_quantum_keys()?;
        self.sign_head()?;
        self.publish();
        Ok(())
    }

    /// Adds the changes in the ledger to `inputs`. Starts the next epoch if the current one has ended and all its closings are
    /// certified. The earlier inputs are then dropped.
    fn read_ledger(&mut self, mut inputs: Vec<Input>) -> Result<Vec<Input>, ValidatorError> {
        let view = self.context.store.view();
        // The view may have closings whose ballots arrived after the batch. They would be verified again from the disk.
        self.count(&self.context.inbox.take_accepted())?;
        let to_check = std::mem::take(&mut self.to_check);
        inputs.extend(self.read_closings(&view, to_check)?);

        if let Some(session) = &mut self.session {
            session.are_keys_settled = false;

            // A newly appointed committee takes over the closings that the previous committee has not certified.
            let newest = query::newest_committee(&view, &self.context.genesis)?;
            let ended = newest
                .is_some_and(|newest| newest.epoch > session.epoch && session.follower.is_done_before(newest.since));
            if !ended {
                return Ok(inputs);
            }
        }
        let (session, effects) = self.start_epoch(&view)?.unzip();
        self.session = session;
        self.compare_history()?;
        let mut inputs = vec![Input::Wake];
        for effect in effects.into_iter().flatten() {
            inputs.extend(self.carry_out(effect)?);
        }
        inputs.extend(self.read_closings(&view, BTreeSet::new())?);
        Ok(inputs)
    }

    /// Starts the epoch of the first closing without a certificate. Also returns the first actions
    /// of its validator.
    fn start_epoch(&mut self, view: &StoreView) -> Result<Option<(EpochSession, Vec<ReplicaEffect>)>, ValidatorError> {
        let genesis = &self.context.genesis;
        let first = query::first_uncertified(view)?;
        let Some(Epoch::Decided(record)) = query::epoch_of(view, genesis, first)? else {
            return Ok(None);
        };
        if !self.may_sign_in(record.epoch) {
            return Ok(None);
        }
        let committee =
            Arc::new(record.committee().map_err(|error| ArchiveError {
                reason: format!("the committee of epoch {}: {error}", record.epoch),
            })?);
        let Some(me) = committee.seat_of(&self.context.key.public()) else {
            if self.epoch_without_seat.replace(record.epoch) != Some(record.epoch) {
                tracing::warn!(epoch = record.epoch, "this node's key has no seat in the committee");
            }
            return Ok(None);
        };
        let scope = Scope {
            cluster: genesis.cluster_id(),
            incarnation: self.context.store.identity().incarnation,
            epoch: record.epoch,
        };
        let base = base(view, genesis, &record)?;
        let setup = Setup { settings: self.context.settings, scope, committee: Arc::clone(&committee), base };
        let key = self.context.key.clone();
        let (disk, records) = (self.context.disk.clone(), self.context.disk.records()?);
        let (validator, effects) = Validator::open(setup, key, &records, disk, self.now())?;
        let validator = validator.with_signatures(self.context.signatures.clone());
        let low = Ordinal(validator.status().low.0);
        let stable = validator.guard().safety().stable();
        let checkpoint = stable.map(|stable| note(&scope, &record, stable));
        let uncompared_head = stable.map(|stable| *stable.head());
        let NodeContext { signatures, sums, disk, .. } = &self.context;
        let counts = Counts::new(Arc::clone(genesis), signatures.clone(), Arc::clone(sums));
        let follower = LedgerFollower::new(Arc::clone(genesis), scope.incarnation, counts, disk.clone(), low);
        tracing::info!(
            epoch = record.epoch,
            seat = me.0,
            seats = committee.seats().count(),
            quorum = committee.seats().quorum(),
            tolerates = committee.seats().faults_max(),
            "the validator has started"
        );
        let session = EpochSession {
            epoch: record.epoch,
            published: PublishedHead::new(&scope, &record, committee.seats().quorum()),
            sign_head_at: Instant::now(),
            post_quantum: None,
            read_keys_at: Instant::now(),
            are_keys_settled: false,
            verifier: MessageVerifier::new(scope, Arc::clone(&committee))
                .with_signatures(self.context.signatures.clone()),
            record,
            committee,
            scope,
            validator,
            me,
            follower,
            unrecorded: UnrecordedCertificates::new(Instant::now()),
            checkpoint,
            last_sender: BTreeMap::new(),
            cases: BTreeMap::new(),
            early: BTreeSet::new(),
            uncompared_head,
        };
        Ok(Some((session, effects)))
    }

    /// Carries out an action of the PBFT protocol. Returns the action's result if the protocol needs it.
    fn carry_out(&mut self, effect: ReplicaEffect) -> Result<Option<Input>, ValidatorError> {
        let Some(session) = &mut self.session else {
            return Ok(None);
        };
        let observer = &*self.context.observer;
        match effect {
            ReplicaEffect::Send { to, message } => {
                let node = match to {
                    To::All => None,
                    To::Seat(seat) => session.last_sender.get(&seat).copied(),
                };
                if tracing::enabled!(tracing::Level::TRACE) {
                    session.log_own_vote(&message);
                }
                let scope = session.scope;
                send(&mut self.context, scope, node, message);
            }
            ReplicaEffect::Judge { view, sequence, value, locked } => {
                return self.judge(view, sequence, &value, locked).map(Some);
            }
            ReplicaEffect::Decided(certificate) => session.decided(certificate, observer),
            ReplicaEffect::Stable(stable) => {
                tracing::debug!(ordinal = stable.head().sequence.0, "the checkpoint is stable");
                session.checkpoint = Some(note(&session.scope, &session.record, &stable));
                session.sign_head_at = Instant::now();
                session.uncompared_head = Some(*stable.head());
            }
            ReplicaEffect::Evidence(evidence) => self.save_evidence(&evidence)?,
            ReplicaEffect::Diverged { mine, theirs } => {
                self.fall_silent();
                tracing::error!(
                    ordinal = mine.sequence.0,
                    mine = %mine.tree_root,
                    theirs = %theirs.tree_root,
                    "a quorum signed another state of the transparency log than this node has"
                );
            }
            ReplicaEffect::Refused(draft, why) => {
                observer.refused_to_sign();
                tracing::error!(%why, draft = ?draft, "the safety module refused to sign");
            }
            ReplicaEffect::Note(note) => session.note(note, observer),
        }
        Ok(None)
    }

    fn save_evidence(&mut self, evidence: &Evidence) -> Result<(), ValidatorError> {
        let Some(session) = &self.session else {
            return Ok(());
        };
        if let Some(seat) = evidence.convicts(&session.committee)
            && self.context.disk.save_evidence(evidence)?
        {
            self.context.observer.evidence(seat);
            tracing::error!(
                seat = seat.0,
                kind = evidence.first.kind(),
                "a validator contradicted itself; the evidence is saved"
            );
        }
        Ok(())
    }

    fn publish(&mut self) {
        let status = self.session.as_ref().map(EpochSession::status);
        if let Some(status) = &status {
            self.context.observer.reports_status(&status.status);
        }
        self.context.observer.holds(self.held.count());
        self.context.published.send_replace(status);
    }
}

/// Sends a message to one node or to all.
fn send(context: &mut NodeContext, scope: Scope, node: Option<NodeId>, message: Message) {
    let bytes = Bytes::from(Frame { scope, message }.encode());
    context.outbox.send(node, &bytes);
}

/// The starting point of an epoch: the closing that decided on the epoch's committee. The statement about that closing
/// covers everything before it.
fn base(view: &StoreView, genesis: &Genesis, record: &CommitteeRecord) -> Result<EpochStart, ArchiveError> {
    let last = Ordinal(record.since.0.saturating_sub(1));
    if query::certificate(view, last)?.is_none() {
        // The first epoch starts at the beginning of the ledger, because there was no earlier committee.
        return Ok(EpochStart { sequence: Sequence(last.0), ..EpochStart::default() });
    }
    let statement = query::statement(view, genesis, last)?.ok_or_else(|| ArchiveError {
        reason: format!("closing {last}, which started epoch {}, is missing", record.epoch),
    })?;
    Ok(EpochStart { sequence: Sequence(last.0), chain: Digest::of(statement.to_canonical()) })
}

impl EpochSession {
    /// Decodes and verifies a message. Returns `None` if the message is dropped.
    fn receive(&mut self, from: NodeId, bytes: &[u8], observer: &dyn ValidatorObserver) -> Option<Input> {
        let frame = match Frame::decode(bytes) {
            Ok(frame) => frame,
            Err(error) => {
                observer.dropped(Dropped::Malformed, 1);
                tracing::warn!(node = from.get(), %error, "a validator's message was dropped");
                return None;
            }
        };
        let signer = frame.message.signer(self.committee.seats());
        match self.verifier.verify(frame) {
            Ok(verified) => {
                if let Some(seat) = signer {
                    self.last_sender.insert(seat, from);
                }
                Some(Input::Received(verified))
            }
            // The sender may already be, or still be, in another epoch. This is normal for a moment when an epoch ends.
            Err(Invalid::Scope { .. }) => {
                observer.dropped(Dropped::OtherScope, 1);
                None
            }
            Err(error) => {
                observer.dropped(Dropped::Invalid, 1);
                tracing::warn!(
                    node = from.get(),
                    error = %ErrorChain(&error),
                    "a validator's message was dropped"
                );
                None
            }
        }
    }

    /// The simulation checks from these lines that a seat never contradicts itself.
    fn log_own_vote(&self, message: &Message) {
        let seats = self.committee.seats();
        let is_own = message.signer(seats) == Some(self.me);
        let Some((view, sequence, digest)) = message.claim().filter(|_| is_own) else {
            return;
        };
        let statement = match message {
            Message::Commit(commit) => Some(commit.value.statement()),
            _ => None,
        };
        tracing::trace!(
            kind = message.kind(),
            incarnation = self.scope.incarnation,
            epoch = self.epoch,
            seat = self.me.0,
            quorum = seats.quorum(),
            view = view.map(|view| view.0),
            sequence = sequence.0,
            %digest,
            statement,
            "sending a signed vote"
        );
    }

    fn note(&self, note: ProtocolStep, observer: &dyn ValidatorObserver) {
        match note {
            ProtocolStep::Reached { sequence, phase } => {
                if let Some(uncertified) = self.follower.uncertified(Ordinal(sequence.0)) {
                    observer.reached(sequence, phase, uncertified.read_at.elapsed());
                }
            }
            ProtocolStep::ChangingView { view, reason } => {
                observer.changes_view(reason);
                tracing::warn!(view = view.0, ?reason, "the validator requests a view change");
            }
            ProtocolStep::Entered(view) => {
                let primary = self.committee.seats().primary(view.0).0;
                tracing::info!(view = view.0, primary, "a view has started");
            }
            // The difference was already logged when the validator judged the primary's proposed result.
            ProtocolStep::Disagreed { .. } => {}
        }
    }

    fn status(&self) -> ValidatorStatus {
        ValidatorStatus {
            epoch: self.epoch,
            seat: self.me,
            status: self.validator.status(),
            checkpoint: self.checkpoint.clone(),
            head: self.published.note(),
            post_quantum_head: self.post_quantum.as_ref().and_then(|it| it.published.note()),
        }
    }
}
