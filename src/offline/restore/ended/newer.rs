//! Reads the data from after a snapshot: another snapshot, or an export of the audit log.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::BufReader;
use std::path::Path;

use aegis_crypto::Digest;
use aegis_ledger::duties::LaterRows;
use aegis_ledger::{
    Archive, ArchiveError, AuditEntry, CoreRecord, ErasureNo, ErasureRecord, ErasureSubject, Genesis, LedgerTime,
    ProposalNo, ProposalRecord, Record, SpaceId, Table, WithoutSpaces, query,
};
use aegis_storage::{BadSnapshot, SnapshotReader};
use anyhow::{Context as _, Result, ensure};

use super::tables::{CopiedTables, States, rows};
use super::{LaterChanges, approvals, audit, decided, number, rights, spaces};
use crate::restore::losses::Losses;
use crate::restore::proposals::is_cancelled;

/// The operations whose effects no comparison of tables shows. A restore lists them from the audit log.
const UNCOMPARED: [&str; 11] = [
    "rule",
    "resume",
    "reset_reputations",
    "correct_time",
    "refuse_deciders",
    "allow_secret_votes",
    "allow_signers",
    "set_logo",
    "give_proxy",
    "record_lot",
    "end_meeting",
];

pub(in crate::restore) enum NewerData {
    State(Box<LaterState>),
    Audit(Vec<AuditEntry>),
}

/// The parts of a newer state that are compared with the snapshot.
#[derive(Default)]
pub(in crate::restore) struct LaterState {
    tables: CopiedTables,
    cancelled: BTreeSet<ProposalNo>,
    /// The hash of the last audit entry whose number the snapshot has too.
    shared_audit_head: Option<Digest>,
    /// The later audit entries of the operations in [`UNCOMPARED`].
    uncompared: Vec<AuditEntry>,
    pub(in crate::restore) losses: Losses,
    pub(in crate::restore) erased: Vec<(ErasureNo, ErasureRecord)>,
    pub(in crate::restore) core: CoreRecord,
}

impl LaterState {
    /// Takes the next row. `before` is the snapshot.
    pub(super) fn take(
        &mut self,
        (table, key, value): (Table, &[u8], &[u8]),
        before: &dyn Archive,
    ) -> Result<(), ArchiveError> {
        match table.restore() {
            LaterRows::Compared | LaterRows::Named(_) | LaterRows::ComparedAndCounted(_) => {
                self.tables.insert(table, key, value)
            }
            LaterRows::Counted(_) => {}
            LaterRows::Implied => return Ok(()),
        }
        let is_new = self.losses.take((table, key, value), before)?;
        match table {
            Table::Proposals => {
                let proposal = ProposalRecord::decode(value)?;
                self.cancelled.extend(is_cancelled(&proposal).then_some(proposal.no));
            }
            Table::Audit if is_new => {
                let entry = AuditEntry::decode(value)?;
                if entry.outcome == "ok" && UNCOMPARED.contains(&entry.kind.as_str()) {
                    self.uncompared.push(entry);
                }
            }
            Table::Audit => self.shared_audit_head = Some(AuditEntry::decode(value)?.hash),
            Table::Erasures => self.erased.push((ErasureNo(number(key)?), ErasureRecord::decode(value)?)),
            Table::Core => self.core = CoreRecord::decode(value)?,
            _ => {}
        }
        Ok(())
    }

    fn deleted_spaces(&self) -> BTreeSet<SpaceId> {
        let deleted = self.erased.iter().filter_map(|(_, order)| match &order.subject {
            ErasureSubject::Space(space) if order.has_taken_effect() => Some(space.clone()),
            _ => None,
        });
        deleted.collect()
    }

    fn compare(&self, before: &dyn Archive, genesis: &Genesis, found: &mut LaterChanges) -> Result<(), ArchiveError> {
        // The deletion of a space is repeated as a whole, so the changes in it do not matter.
        let spaces = &self.deleted_spaces();
        let [before, after] = &[before, &self.tables].map(|archive| WithoutSpaces { archive, owners: before, spaces });
        found.cancelled.clone_from(&self.cancelled);
        compare_states(States { before, after }, genesis, found)?;
        found.left.extend(audit::listed(self.uncompared.iter()));
        for table in Table::ALL {
            if let LaterRows::Named(words) = table.restore()
                && rows(before, table)? != rows(after, table)?
            {
                found.left.push(words.to_owned());
            }
        }
        Ok(())
    }
}

pub(super) fn compare_states(
    states: States<'_>,
    genesis: &Genesis,
    found: &mut LaterChanges,
) -> Result<(), ArchiveError> {
    rights::compare(states, &query::core(states.before)?, found)?;
    approvals::compare(states, found)?;
    spaces::compare(states, found)?;
    decided::compare(states, genesis, found)
}

impl NewerData {
    pub(in crate::restore) fn read(path: &Path, before: &dyn Archive) -> Result<Self> {
        let file = File::open(path).with_context(|| format!("cannot read {}", path.display()))?;
        match SnapshotReader::new(file) {
            Ok(reader) => Self::of_snapshot(reader, before)
                .with_context(|| format!("{} is not a complete snapshot", path.display())),
            Err(error) if let Some(advice) = crate::packing::how_to_unpack(path, &error) => {
                Err(anyhow::Error::msg(advice))
            }
            Err(BadSnapshot::Magic { .. } | BadSnapshot::Truncated { .. }) => Self::of_export(path)
                .with_context(|| format!("{} is neither a snapshot nor an export of the audit log", path.display())),
            Err(error) => Err(error).with_context(|| format!("cannot read {}", path.display())),
        }
    }

    fn of_snapshot(reader: SnapshotReader<File>, before: &dyn Archive) -> Result<Self> {
        let mut state = LaterState::default();
        reader.read::<anyhow::Error>(|chunk| {
            for record in chunk.records() {
                state.take((record.table, record.key, record.value), before)?;
            }
            Ok(())
        })?;
        state.losses = state.losses.after_fork();
        Ok(Self::State(Box::new(state)))
    }

    fn of_export(path: &Path) -> Result<Self> {
        let entries = aegis_verify::read_audit_export(BufReader::new(aegis_files::text::open(path)?))?;
        ensure!(!entries.is_empty(), "the export of the audit log is empty");
        Ok(Self::Audit(entries))
    }

    /// Returns the time of the last entry.
    pub(in crate::restore) fn time(&self) -> LedgerTime {
        match self {
            Self::State(state) => state.core.time,
            Self::Audit(entries) => entries.last().map_or(LedgerTime(0), |entry| entry.time),
        }
    }

    /// Returns false for the data of a restore whose nodes have not started.
    pub(in crate::restore) fn has_run(&self) -> bool {
        !matches!(self, Self::State(state) if state.core.is_restored)
    }

    pub(in crate::restore) fn continues(&self, snapshot: &CoreRecord) -> bool {
        let Some(last) = snapshot.audit_entries.checked_sub(1) else {
            return true;
        };
        match self {
            Self::State(state) => state.shared_audit_head == Some(snapshot.audit_head),
            Self::Audit(entries) => entries.iter().any(|it| (it.seq, it.hash) == (last, snapshot.audit_head)),
        }
    }

    /// Returns the changes after the snapshot `before` that matter to a restore.
    /// `undecided` are the proposals that can be cancelled in the snapshot.
    pub(in crate::restore) fn ended_since(
        &self,
        before: &dyn Archive,
        genesis: &Genesis,
        undecided: &[ProposalNo],
    ) -> Result<LaterChanges> {
        let core = &query::core(before)?;
        let mut found = LaterChanges::default();
        match self {
            Self::State(state) => state.compare(before, genesis, &mut found)?,
            Self::Audit(entries) => audit::look_up(before, core, undecided, entries, &mut found)?,
        }
        Ok(found)
    }
}
