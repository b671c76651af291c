//! The ledger as Raft's state machine.
//!
//! Entries are applied on a single thread. The events of a batch are kept until the batch is on disk; only then are
//! they logged, counted and published.

use std::collections::VecDeque;
use std::sync::Arc;

use aegis_api::AgentChanges;
use aegis_committee::BallotOutcomes;
use aegis_ledger::codec::CodecError;
use aegis_ledger::{
    Answer, Archive, Command, Entry, Event, EventKind, Genesis, Ledger, LedgerTime, Level, LogIndex, PreparedBallot,
    Receipt, Refusal, RefusalCause, Table, query,
};
use aegis_raft::{AppliedCommand, Machine, MachineError, Position};
use tokio::sync::watch;

use super::comparison::Comparisons;
use super::preparer::{PLAIN_BALLOT_BYTES_MAX, PreparedEntry, Preparer};
use crate::observe::event_log::log_event;
use crate::observe::metrics::LedgerMetrics;
use crate::observe::targets;
use crate::observe::traces::{BatchSpans, Traces};
use crate::validators::validator_links::ValidatorLinks;

/// The largest command that is certain to be applied quickly, in bytes.
const BRIEF_BYTES_MAX: usize = 4 << 10;
/// The most agents with which a small command is certain to be applied quickly.
const BRIEF_AGENTS_MAX: u32 = 10_000;
/// Validators must learn of changes in these tables, even if there is no event.
const VALIDATOR_TABLES: [Table; 4] = [Table::Committees, Table::Certificates, Table::PostQuantumKeys, Table::KeyLists];

/// Channels that report the ledger's progress.
#[derive(Clone, Debug)]
pub(super) struct LedgerProgress {
    /// How many events the ledger has applied in total.
    pub(super) events: watch::Receiver<u64>,
    pub(super) level: watch::Receiver<Level>,
    /// The time of the ledger's next automatic step, such as the end of a vote.
    pub(super) due: watch::Receiver<Option<LedgerTime>>,
    /// The last log entry that erased texts, or 0.
    pub(super) erased: watch::Receiver<LogIndex>,
    /// The time at which the next order to erase texts is due. It changes after `erased`.
    pub(super) next_erasure: watch::Receiver<Option<LedgerTime>>,
    /// Changes when a reputation or an agent has changed.
    pub(super) reputations: watch::Receiver<()>,
    /// Changes when a verdict is given or signed.
    pub(super) verdicts: watch::Receiver<()>,
    pub(super) parameters: watch::Receiver<()>,
    pub(super) agent_changes: Arc<AgentChanges>,
}

/// The ledger, and the events and changes of the current batch that are published once the batch is on disk.
pub(super) struct LedgerMachine {
    genesis: Arc<Genesis>,
    /// The highest level that this node supports.
    known: Level,
    validators: ValidatorLinks,
    comparisons: Arc<Comparisons>,
    ledger: Option<Ledger>,
    pending: Vec<Event>,
    preparer: Preparer,
    /// The entries that are applied next, with their positions.
    prepared: VecDeque<(Position, Result<PreparedEntry, CodecError>)>,
    /// The outcomes of the batch's ballots.
    outcomes: BallotOutcomes,
    /// Whether the batch has a closing, or changes one of the [`VALIDATOR_TABLES`].
    wakes_validators: bool,
    /// Whether the batch may give the seats tasks for joint keys and secret votes.
    has_seat_tasks: bool,
    reputations: TableWatch,
    /// Whether the batch changes a head of verdicts that the seats are signing.
    has_new_heads: bool,
    verdicts: TableWatch,
    parameters: TableWatch,
    events: watch::Sender<u64>,
    level: watch::Sender<Level>,
    due: watch::Sender<Option<LedgerTime>>,
    erased: watch::Sender<LogIndex>,
    next_erasure: watch::Sender<Option<LedgerTime>>,
    agent_changes: Arc<AgentChanges>,
    metrics: LedgerMetrics,
    traces: Option<BatchSpans>,
}

/// Wakes readers once a batch that has changed one of these tables is stored.
struct TableWatch {
    tables: &'static [Table],
    is_changed: bool,
    readers: watch::Sender<()>,
}

impl TableWatch {
    fn of(tables: &'static [Table]) -> (Self, watch::Receiver<()>) {
        let (readers, receiver) = watch::channel(());
        (Self { tables, is_changed: false, readers }, receiver)
    }

    fn note(&mut self, changes: &[aegis_ledger::Change]) {
        self.is_changed |= changes.iter().any(|change| self.tables.contains(&change.table));
    }

    fn publish(&mut self) {
        if std::mem::take(&mut self.is_changed) {
            self.readers.send_replace(());
        }
    }
}

impl LedgerMachine {
    /// Creates an empty machine. Raft loads the ledger's state before it applies entries.
    pub(super) fn new(
        genesis: Arc<Genesis>,
        known: Level,
        validators: ValidatorLinks,
        comparisons: Arc<Comparisons>,
        preparer: Preparer,
        metrics: LedgerMetrics,
        traces: Option<Arc<Traces>>,
    ) -> (Self, LedgerProgress) {
        let (events, events_receiver) = watch::channel(0);
        let (level, level_receiver) = watch::channel(Level::One);
        let (due, due_receiver) = watch::channel(None);
        let (erased, erased_receiver) = watch::channel(LogIndex(0));
        let (next_erasure, next_erasure_receiver) = watch::channel(None);
        let (reputations, reputations_receiver) = TableWatch::of(&[Table::Conduct, Table::Agents]);
        let (verdicts, verdicts_receiver) = TableWatch::of(&[Table::Verdicts, Table::SignedHeads]);
        let (parameters, parameters_receiver) = TableWatch::of(&[Table::ParameterValues, Table::Parameters]);
        let agent_changes = Arc::default();
        let machine = Self {
            genesis,
            known,
            validators,
            comparisons,
            ledger: None,
            pending: Vec::new(),
            preparer,
            prepared: VecDeque::new(),
            outcomes: BallotOutcomes::default(),
            wakes_validators: false,
            has_seat_tasks: false,
            reputations,
            has_new_heads: false,
            verdicts,
            parameters,
            events,
            level,
            due,
            erased,
            next_erasure,
            agent_changes: Arc::clone(&agent_changes),
            metrics,
            traces: traces.map(BatchSpans::new),
        };
        (
            machine,
            LedgerProgress {
                events: events_receiver,
                level: level_receiver,
                due: due_receiver,
                erased: erased_receiver,
                next_erasure: next_erasure_receiver,
                reputations: reputations_receiver,
                verdicts: verdicts_receiver,
                parameters: parameters_receiver,
                agent_changes,
            },
        )
    }
}

/// The cluster has reached a level whose rules this node does not know.
#[derive(Debug, thiserror::Error)]
#[error(
    "the cluster is at level {found}, but this node supports only up to {known}: install the version that \
     the other nodes run"
)]
struct UnknownLevel {
    found: Level,
    known: Level,
}

fn unreadable(error: CodecError) -> MachineError {
    tracing::error!(target: targets::PROCESS, %error, "cannot decode an entry");
    MachineError::Unreadable
}

impl LedgerMachine {
    fn check_level(&self, found: Level) -> Result<(), MachineError> {
        let known = self.known;
        if found <= known {
            return Ok(());
        }
        Err(MachineError::new(UnknownLevel { found, known }))
    }

    /// Notes for the validators what has become of the ballots of an entry. Tables that may be forged settle nothing.
    fn settle(&mut self, ballots: Vec<PreparedBallot>, answer: &Answer) {
        let (true, Ok(Receipt::Cast(receipts))) = (self.validators.are_running(), &answer.outcome) else {
            return;
        };
        if !self.comparisons.trusts_tables() {
            return;
        }
        let BallotOutcomes { settled, refused, accepted } = &mut self.outcomes;
        for (signed, receipt) in ballots.into_iter().zip(receipts) {
            let Some(signed) = signed else { continue };
            match receipt.as_ref().map_err(Refusal::cause) {
                Ok(_) | Err(RefusalCause::Ballot) => settled.push(signed.leaf()),
                Err(RefusalCause::Voter) => refused.push(signed.leaf()),
                Err(RefusalCause::Delivery) => {}
            }
            let new = receipt.as_ref().ok().filter(|receipt| !receipt.repeated);
            accepted.extend(new.map(|receipt| (receipt.vote, signed)));
        }
    }

    fn ask_for_hints(&self) {
        let ledger = self.ledger.as_ref();
        let needs_hints = ledger.is_some_and(|it| it.committee().is_some());
        self.preparer.received.set_needs_hints(needs_hints);
    }
}

impl Machine for LedgerMachine {
    fn load(&mut self, archive: &dyn Archive) -> Result<(), MachineError> {
        self.agent_changes.forget();
        let ledger = Ledger::load(archive, &self.genesis).map_err(MachineError::new)?;
        let ledger = ledger.with_signatures(self.validators.signatures());
        let core = query::core(archive).map_err(MachineError::new)?;
        self.check_level(core.level)?;
        self.pending.clear();
        self.outcomes = BallotOutcomes::default();
        self.metrics.loaded(&core);
        self.metrics.show_reputations(ledger.reputations());
        self.level.send_replace(core.level);
        self.due.send_replace(ledger.next_due());
        self.erased.send_replace(ledger.last_erasure());
        self.next_erasure.send_replace(ledger.next_erasure_at());
        self.events.send_replace(core.events);
        self.ledger = Some(ledger);
        self.ask_for_hints();
        self.validators.wake();
        Ok(())
    }

    fn prepare(&mut self, entries: &[aegis_raft::CommittedEntry]) {
        if let Some(ledger) = &self.ledger {
            let positions = entries.iter().map(|entry| entry.position);
            self.prepared = positions.zip(self.preparer.prepare(ledger, entries)).collect();
        }
    }

    fn apply(
        &mut self,
        archive: &dyn Archive,
        entry: aegis_raft::CommittedEntry,
    ) -> Result<AppliedCommand, MachineError> {
        let prepared = self.prepared.pop_front().filter(|(at, _)| *at == entry.position);
        let (_, prepared) = prepared.ok_or_else(|| MachineError::new("applied before it was prepared"))?;
        let PreparedEntry { entry: command, ballots } = prepared.map_err(unreadable)?;
        if let Command::RaiseLevel { to } = command.command {
            self.check_level(to)?;
        }
        let ledger = self.ledger.as_mut().ok_or_else(|| MachineError::new("applied before it was loaded"))?;
        let (index, stamp) = (LogIndex(entry.position.index), LedgerTime(entry.stamp_ms));
        if let Some(traces) = &mut self.traces {
            traces.begin(index.0, &entry.payload, &command.command);
        }
        let (closings, certified, level) = (ledger.core().closings, ledger.core().certified, ledger.core().level);
        let incarnation = ledger.core().incarnation;
        let asks_to_compare = matches!(command.command, Command::CompareTables);
        // The answer to an entry with an idempotency key can be that of another entry.
        let has_own_answer = command.request.is_none();
        let applied = ledger.apply_prepared(archive, index, stamp, command, &ballots).map_err(MachineError::new)?;
        if let Err(refusal @ Refusal::CertificateMismatch { .. }) = &applied.answer.outcome {
            tracing::error!(
                target: targets::MACHINE, %refusal,
                "the committee's certificate contradicts this node's ledger"
            );
            if let Ok(Entry { command: Command::RecordCertificate { envelope, .. }, request: None, .. }) =
                Entry::decode(&entry.payload)
            {
                self.comparisons.examine_mismatch(archive, &envelope).map_err(MachineError::new)?;
            }
        }
        if let Some(traces) = &mut self.traces {
            traces.end(closings + 1..ledger.core().closings + 1);
        }
        self.wakes_validators |= ledger.core().closings != closings;
        self.wakes_validators |= ledger.core().incarnation != incarnation;
        self.wakes_validators |= applied.changes.iter().any(|change| VALIDATOR_TABLES.contains(&change.table));
        for watch in [&mut self.reputations, &mut self.verdicts, &mut self.parameters] {
            watch.note(&applied.changes);
        }
        self.has_seat_tasks |= ledger.gives_seat_tasks(&applied.changes);
        let changes_heads = applied.changes.iter().any(|change| change.table == Table::UnsignedHeads);
        self.has_new_heads |= changes_heads;
        self.agent_changes.record(index, &applied.changes);
        let answer = applied.answer.encode().into();
        self.pending.extend(applied.events);
        let done = AppliedCommand {
            changes: applied.changes,
            answer,
            // The committee can certify a closing only once the nodes have it, and their clients wait for its certificate.
            // The same is true of verdicts.
            urgent: ledger.core().closings != closings || ledger.core().certified != certified || changes_heads,
            // Tables that an older level has left are compared once when the level rises.
            compares: ledger.core().level.compares_tables() && (asks_to_compare || !level.compares_tables()),
        };
        if has_own_answer {
            self.settle(ballots, &applied.answer);
        }
        Ok(done)
    }

    fn refusal(
        &self,
        archive: &dyn Archive,
        entry: &aegis_raft::CommittedEntry,
    ) -> Result<Option<aegis_raft::MachineAnswer>, MachineError> {
        let (Some(ledger), Ok(command)) = (&self.ledger, Entry::decode(&entry.payload)) else {
            return Ok(None);
        };
        let (index, now) = (LogIndex(entry.position.index), LedgerTime(entry.stamp_ms));
        let refusal = ledger.refusal_of(archive, index, now, &command).map_err(MachineError::new)?;
        Ok(refusal.map(|answer| answer.encode().into()))
    }

    /// Returns true if the entry is certain to be applied quickly. The work for a small command is limited by the
    /// number of agents, unless votes end before it.
    fn is_brief(&self, entry: &aegis_raft::CommittedEntry) -> bool {
        self.ledger.as_ref().is_some_and(|ledger| {
            let bytes_max = if ledger.has_secret_vote() { PLAIN_BALLOT_BYTES_MAX } else { BRIEF_BYTES_MAX };
            entry.payload.len() <= bytes_max
                && ledger.core().agents <= BRIEF_AGENTS_MAX
                && !ledger.has_slow_count()
                && !ledger.is_due(LedgerTime(entry.stamp_ms))
        })
    }

    fn committed(&mut self, _: Position) {
        // This comes first, so that a validator hardly ever sees a closing before the round's last ballots.
        self.validators.pass_on(&std::mem::take(&mut self.outcomes));
        self.ask_for_hints();
        if let Some(traces) = &mut self.traces {
            traces.written();
        }
        let count = self.pending.len();
        let mut ballots = 0;
        for event in self.pending.drain(..) {
            ballots += usize::from(matches!(event.kind, EventKind::VoteCast { .. }));
            log_event(&event);
            self.metrics.count_event(&event);
        }
        if let Some(ledger) = &self.ledger {
            let level = ledger.core().level;
            self.level.send_if_modified(|known| std::mem::replace(known, level) != level);
            let due = ledger.next_due();
            self.due.send_if_modified(|known| std::mem::replace(known, due) != due);
            let erased = ledger.last_erasure();
            self.erased.send_if_modified(|known| std::mem::replace(known, erased) != erased);
            let next = ledger.next_erasure_at();
            self.next_erasure.send_if_modified(|known| std::mem::replace(known, next) != next);
        }
        [&mut self.reputations, &mut self.verdicts, &mut self.parameters].into_iter().for_each(TableWatch::publish);
        if std::mem::take(&mut self.wakes_validators) || ballots < count {
            self.validators.ring();
        }
        if std::mem::take(&mut self.has_seat_tasks) {
            self.validators.notify_seat_tasks();
        }
        if std::mem::take(&mut self.has_new_heads) {
            self.validators.notify_heads();
        }
        if count > 0 {
            if let Some(ledger) = &self.ledger {
                self.metrics.count_statuses(&ledger.core().statuses);
            }
            let more = u64::try_from(count).unwrap_or(u64::MAX);
            self.events.send_modify(|events| *events = events.saturating_add(more));
        }
    }

    fn refresh_metrics(&self) {
        if let Some(ledger) = &self.ledger {
            self.metrics.show_reputations(ledger.reputations());
        }
    }
}
