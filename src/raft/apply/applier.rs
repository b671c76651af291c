//! Owns the state machine: applies committed batches, and sends the results to the submitters.

use std::sync::Arc;
use std::time::Instant;
use std::{io, vec};

use aegis_crypto::Digest;
use aegis_ledger::Archive;
use aegis_storage::Store;
use bytes::Bytes;
use openraft::EntryPayload;
use openraft::storage::ApplyResponder;
use tokio::sync::watch;

use crate::apply::overlay::{Overlay, PendingChanges};
use crate::apply::roster::Roster;
use crate::log::commits::UrgentCommits;
use crate::log::disk::{AppliedState, read_applied};
use crate::machine::{self, AppliedCommand, Committed, Machine, MachineError, Position};
use crate::observer::Observer;
use crate::record::{self, EntryRecordError};
use crate::snapshot::Snapshots;
use crate::types::{LogId, RaftCommand, RaftEntry, Types};

const LOG_TARGET: &str = "aegis_raft::applier";

/// An entry, with the channel to its submitter if the submitter waits on this node.
pub(crate) type ApplierItem = (RaftEntry, Option<ApplyResponder<Types>>);

/// The maximum number of entries in a brief batch.
const BRIEF_ENTRIES_MAX: usize = 4;
/// The machine prepares entries together until they have this size.
const PREPARED_BYTES: usize = 2 << 20;

/// The size of the entries that this process has applied, up to an index.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct AppliedVolume {
    pub(crate) index: u64,
    pub(crate) bytes: u64,
}

impl AppliedVolume {
    /// Returns true for each further MiB.
    const fn add(&mut self, index: u64, bytes: u64) -> bool {
        let before = self.bytes;
        *self = Self { index, bytes: before + bytes };
        self.bytes >> 20 > before >> 20
    }
}

/// Owns the state machine, and applies entries to it.
pub(crate) struct Applier {
    machine: Box<dyn Machine>,
    store: Store,
    snapshots: Snapshots,
    state: AppliedState,
    roster: Arc<Roster>,
    applied: watch::Sender<Option<u64>>,
    /// The index of an entry that the machine cannot read. Nothing is applied from there on.
    pub(crate) unreadable: watch::Sender<Option<u64>>,
    pub(crate) volume: watch::Sender<AppliedVolume>,
    urgent: UrgentCommits,
    observer: Arc<dyn Observer>,
}

impl Applier {
    /// Creates an applier that has not loaded the machine yet. Also returns a channel with the last applied index,
    /// which is `None` before the first entry.
    pub(crate) fn new(
        machine: Box<dyn Machine>,
        store: Store,
        snapshots: Snapshots,
        roster: Arc<Roster>,
        urgent: UrgentCommits,
        observer: Arc<dyn Observer>,
    ) -> (Self, watch::Receiver<Option<u64>>) {
        let (applied, applied_watch) = watch::channel(None);
        let this = Self {
            machine,
            store,
            snapshots,
            state: AppliedState::default(),
            roster,
            applied,
            unreadable: watch::Sender::default(),
            volume: watch::Sender::default(),
            urgent,
            observer,
        };
        (this, applied_watch)
    }

    /// Rebuilds the machine's memory from the data on disk.
    pub(crate) fn load(&mut self) -> io::Result<()> {
        self.state = read_applied(&self.store)?;
        self.machine.load(&self.store.tables()).map_err(io::Error::other)?;
        self.roster.applied(&self.state);
        self.applied.send_replace(self.state.last.map(|last| last.index));
        Ok(())
    }

    /// Returns the machine's answer if it would refuse a command with this timestamp now. Returns `None` if it might
    /// accept the command.
    pub(crate) fn refusal(&self, stamp_ms: u64, payload: Bytes) -> io::Result<Option<Committed>> {
        let Some(last) = self.state.last else {
            return Ok(None);
        };
        let position = position(last);
        let entry = machine::CommittedEntry { position, stamp_ms, payload };
        let answer = self.machine.refusal(&self.store.tables(), &entry).map_err(io::Error::other)?;
        Ok(answer.map(|answer| Committed { position, answer }))
    }

    pub(crate) fn refresh_metrics(&self) {
        self.machine.refresh_metrics();
    }

    /// Returns true if a submitter waits for the batch on this node, and if applying the batch certainly takes much
    /// less time than a heartbeat interval and never blocks. Such a batch is applied at once, because passing it to
    /// another thread would take longer.
    pub(crate) fn is_brief(&self, items: &[ApplierItem]) -> bool {
        let is_brief = |entry: &RaftEntry| match &entry.payload {
            EntryPayload::Blank => true,
            EntryPayload::Membership(_) => false,
            EntryPayload::Normal(command) => {
                machine_entry(entry.log_id, command).is_ok_and(|entry| self.machine.is_brief(&entry))
            }
        };
        items.len() <= BRIEF_ENTRIES_MAX
            && items.iter().any(|(_, responder)| responder.is_some())
            && items.iter().all(|(entry, _)| is_brief(entry))
            && items.last().is_some_and(|(last, _)| self.store.is_written(last.log_id.index))
    }

    /// Applies the entries in order.
    pub(crate) fn apply(&mut self, items: Vec<ApplierItem>) -> io::Result<()> {
        let mut items = items.into_iter();
        while items.len() > 0 && self.unreadable.borrow().is_none() {
            self.apply_batch(&mut items)?;
        }
        Ok(())
    }

    /// Applies entries up to the next comparison, and writes all changes in one atomic batch. Then sends the results to
    /// the submitters, and tells the machine that the batch is committed.
    fn apply_batch(&mut self, items: &mut vec::IntoIter<ApplierItem>) -> io::Result<()> {
        let began = Instant::now();
        let waiting = items.len();
        let tables = self.store.tables();
        let mut pending = PendingChanges::default();
        let mut answers = Vec::with_capacity(waiting);
        let (mut membership_changed, mut compares) = (false, false);
        let (mut prepared, mut bytes) = (0, 0);
        while !compares && items.len() > 0 {
            if prepared == 0 {
                prepared = self.prepare(items.as_slice());
            }
            prepared -= 1;
            let (entry, responder) = items.next().expect("an item is left");
            membership_changed |= matches!(entry.payload, EntryPayload::Membership(_));
            if let EntryPayload::Normal(command) = &entry.payload {
                bytes += machine_entry(entry.log_id, command).map_or(0, |it| it.payload.len() as u64);
            }
            let at = entry.log_id;
            let applied = match self.apply_entry(&tables, &pending, entry) {
                Err(MachineError::Unreadable) => {
                    tracing::error!(target: LOG_TARGET, index = at.index, "cannot read an entry of the log, so this node leaves Raft");
                    self.unreadable.send_replace(Some(at.index));
                    break;
                }
                applied => applied.map_err(io::Error::other)?,
            };
            self.state.last = Some(at);
            pending.extend(applied.changes);
            compares = applied.compares;
            answers.extend(responder.map(|responder| (responder, applied.answer)));
        }
        let Some(applied) = self.state.encode() else {
            return Ok(());
        };
        self.store.commit_state(&pending.into_changes(), &applied).map_err(io::Error::other)?;
        if compares {
            self.snapshots.compare();
        }

        self.applied.send_replace(Some(applied.index));
        self.volume.send_if_modified(|volume| volume.add(applied.index, bytes));
        for (responder, answer) in answers {
            responder.send(answer);
        }
        if membership_changed {
            self.roster.applied(&self.state);
        }
        if let Some(last) = self.state.last {
            self.machine.committed(position(last));
        }
        self.observer.applied(waiting - items.len(), began.elapsed());
        Ok(())
    }

    /// Lets the machine prepare the first items, and returns their number. Damaged entries fail when they are applied.
    fn prepare(&mut self, items: &[ApplierItem]) -> usize {
        let (mut entries, mut count, mut bytes) = (Vec::new(), 0, 0);
        while bytes < PREPARED_BYTES
            && let Some((entry, _)) = items.get(count)
        {
            count += 1;
            if let EntryPayload::Normal(command) = &entry.payload
                && let Ok(entry) = machine_entry(entry.log_id, command)
            {
                bytes += entry.payload.len();
                entries.push(entry);
            }
        }
        self.machine.prepare(&entries);
        count
    }

    fn apply_entry(
        &mut self,
        tables: &dyn Archive,
        pending: &PendingChanges,
        entry: RaftEntry,
    ) -> Result<AppliedCommand, MachineError> {
        let at = entry.log_id;
        if let Some(last) = self.state.last.filter(|last| at.index <= last.index) {
            return Err(MachineError::new(AppliedTwice { last: last.index, found: at.index }));
        }
        tracing::trace!(
            target: LOG_TARGET,
            index = at.index,
            term = at.leader_id.term,
            digest = %Digest::of(record::encode(&entry.payload)),
            "applying an entry"
        );
        match entry.payload {
            EntryPayload::Blank => Ok(AppliedCommand::default()),
            EntryPayload::Membership(membership) => {
                // A joint membership has two sets of voters, and needs a majority of each.
                let voters = membership.get_joint_config();
                let members: Vec<_> = membership.nodes().map(|(id, _)| id).collect();
                tracing::info!(target: LOG_TARGET, index = at.index, ?voters, ?members, "membership changed");
                self.state.set_membership(at, membership);
                Ok(AppliedCommand::default())
            }
            EntryPayload::Normal(command) => self.apply_command(tables, pending, at, &command),
        }
    }

    fn apply_command(
        &mut self,
        tables: &dyn Archive,
        pending: &PendingChanges,
        at: LogId,
        command: &RaftCommand,
    ) -> Result<AppliedCommand, MachineError> {
        let entry = machine_entry(at, command).map_err(MachineError::new)?;
        let archive = Overlay { base: tables, pending };
        let applied = self.machine.apply(&archive, entry)?;
        if applied.urgent {
            self.urgent.add(at.index);
        }
        Ok(applied)
    }
}

#[derive(Debug, thiserror::Error)]
#[error("cannot apply entry {found}: entry {last} was applied already")]
struct AppliedTwice {
    last: u64,
    found: u64,
}

pub(crate) fn machine_entry(at: LogId, command: &RaftCommand) -> Result<machine::CommittedEntry, EntryRecordError> {
    let (stamp_ms, payload) = record::split_command(command)?;
    Ok(machine::CommittedEntry { position: position(at), stamp_ms, payload })
}

fn position(id: LogId) -> Position {
    Position { index: id.index, term: id.leader_id.term }
}
