//! Reads the data from after a snapshot: a stopped node's folder, another snapshot, or an export of the audit log.

use std::collections::BTreeSet;
use std::fs::File;
use std::io::{BufRead, BufReader};
use std::ops::ControlFlow;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use aegis_config::Config;
use aegis_crypto::Digest;
use aegis_ledger::{
    Archive, ArchiveError, AuditEntry, CoreRecord, ErasureNo, ErasureRecord, ErasureSubject,
    Genesis, ProposalNo, ProposalRecord, Record, ScanOrder, SpaceId, Table, WithoutSpaces, query,
};
use aegis_storage::{BadSnapshot, SnapshotReader, Store, StoreOptions};
use anyhow::{Context as _, Result, bail, ensure};

use super::tables::{CopiedTables, States, Treatment, rows, treatment};
use super::{LaterChanges, approvals, audit, decided, number, rights, spaces};
use crate::offline::members;
use crate::offline::members::SavedMember;
use crate::offline::restore::proposals::is_cancelled;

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

pub(in crate::offline::restore) enum NewerData {
    State(Box<LaterState>),
    Audit(Vec<AuditEntry>),
}

/// The parts of a newer state that are compared with the snapshot.
#[derive(Default)]
pub(in crate::offline::restore) struct LaterState {
    tables: CopiedTables,
    cancelled: BTreeSet<ProposalNo>,
    /// Hashes of the audit entries, in order.
    audit: Vec<Digest>,
    /// The audit entries of the operations in [`UNCOMPARED`].
    uncompared: Vec<AuditEntry>,
    /// Orders to erase texts.
    erased: Vec<(ErasureNo, ErasureRecord)>,
    core: CoreRecord,
}

impl LaterState {
    pub(super) fn take(
        &mut self,
        table: Table,
        key: &[u8],
        value: &[u8],
    ) -> Result<(), ArchiveError> {
        if matches!(treatment(table), Treatment::Compared | Treatment::Named(_)) {
            self.tables.insert(table, key, value);
        }
        if table == Table::Proposals {
            let proposal = ProposalRecord::decode(value)?;
            self.cancelled
                .extend(is_cancelled(&proposal).then_some(proposal.no));
        } else if table == Table::Audit {
            let entry = AuditEntry::decode(value)?;
            self.audit.push(entry.hash);
            if entry.outcome == "ok" && UNCOMPARED.contains(&entry.kind.as_str()) {
                self.uncompared.push(entry);
            }
        } else if table == Table::Erasures {
            self.erased
                .push((ErasureNo(number(key)?), ErasureRecord::decode(value)?));
        } else if table == Table::Core {
            self.core = CoreRecord::decode(value)?;
        }
        Ok(())
    }

    fn deleted_spaces(&self) -> BTreeSet<SpaceId> {
        let deleted = self
            .erased
            .iter()
            .filter_map(|(_, order)| match &order.subject {
                ErasureSubject::Space(space) if order.has_taken_effect() => Some(space.clone()),
                _ => None,
            });
        deleted.collect()
    }

    fn compare(
        &self,
        before: &dyn Archive,
        genesis: &Genesis,
        found: &mut LaterChanges,
    ) -> Result<(), ArchiveError> {
        // The deletion of a space is repeated as a whole, so the changes in it do not matter.
        let spaces = &self.deleted_spaces();
        let [before, after] = &[before, &self.tables].map(|archive| WithoutSpaces {
            archive,
            owners: before,
            spaces,
        });
        let states = States { before, after };
        let core = query::core(before)?;
        found.cancelled.clone_from(&self.cancelled);
        rights::compare(states, &core, found)?;
        approvals::compare(states, core.level, found)?;
        spaces::compare(states, found)?;
        decided::compare(states, genesis, found)?;
        let later = self
            .uncompared
            .iter()
            .filter(|it| it.seq >= core.audit_entries);
        found.left.extend(audit::listed(later));
        for table in Table::ALL {
            if let Treatment::Named(words) = treatment(table)
                && rows(before, table)? != rows(after, table)?
            {
                found.left.push(words.to_owned());
            }
        }
        Ok(())
    }
}

/// Returns the data folder, whether the operator has named it or the node's folder around it.
pub(in crate::offline::restore) fn store_folder(path: &Path) -> PathBuf {
    // A configuration that cannot be read only means that the folder is taken for the data folder itself.
    let configured = Config::load_file(&path.join("node.toml")).map(|config| config.storage.dir);
    let mut inner = std::iter::once(path.join("store")).chain(configured);
    inner
        .find(|dir| dir.is_dir())
        .unwrap_or_else(|| path.into())
}

fn open_folder(dir: &Path) -> Result<Store> {
    let options = StoreOptions {
        // If the folder is damaged, this command fails with an error. No node runs here that would have to stop.
        on_fatal: Arc::new(|_| {}),
        ballast_bytes: 0,
        ..StoreOptions::default()
    };
    Store::open(dir, &options)
        .with_context(|| format!("cannot read the data folder {}", dir.display()))
}

/// Returns the members that a folder or a snapshot shows, or `None` for another file.
pub fn members_in(path: &Path) -> Result<Option<Vec<SavedMember>>> {
    let applied = if path.is_dir() {
        open_folder(&store_folder(path))?.view().applied()?
    } else {
        let file = File::open(path).with_context(|| format!("cannot read {}", path.display()))?;
        // `NewerData::read` explains why a file is no snapshot.
        SnapshotReader::new(file)
            .ok()
            .map(|it| it.header().applied.clone())
    };
    applied.as_ref().map(members::at).transpose()
}

impl NewerData {
    /// Reads the data folder of a stopped node, a snapshot, or an export of the audit log.
    pub(in crate::offline::restore) fn read(path: &Path) -> Result<Self> {
        if path.is_dir() {
            return Self::of_folder(&store_folder(path));
        }

        let open = || File::open(path).with_context(|| format!("cannot read {}", path.display()));
        match SnapshotReader::new(open()?) {
            Ok(reader) => Self::of_snapshot(reader)
                .with_context(|| format!("{} is not a complete snapshot", path.display())),
            Err(error)
                if let Some(advice) = crate::offline::packing::how_to_unpack(path, &error) =>
            {
                Err(anyhow::Error::msg(advice))
            }
            Err(BadSnapshot::Magic { .. } | BadSnapshot::Truncated { .. }) => {
                Self::of_export(BufReader::new(open()?)).with_context(|| {
                    format!(
                        "{} is neither a snapshot nor an export of the audit log",
                        path.display()
                    )
                })
            }
            Err(error) => Err(error).with_context(|| format!("cannot read {}", path.display())),
        }
    }

    fn of_folder(dir: &Path) -> Result<Self> {
        let store = open_folder(dir)?;

        let (view, mut state) = (store.view(), LaterState::default());
        let tables = Table::ALL.into_iter();
        for table in tables.filter(|table| treatment(*table) != Treatment::History) {
            let mut taken = Ok(());
            view.scan(table, &[], None, ScanOrder::Ascending, &mut |key, value| {
                taken = state.take(table, key, value);
                match taken {
                    Ok(()) => ControlFlow::Continue(()),
                    Err(_) => ControlFlow::Break(()),
                }
            })?;
            taken?;
        }
        Ok(Self::State(Box::new(state)))
    }

    fn of_snapshot(reader: SnapshotReader<File>) -> Result<Self> {
        let mut state = LaterState::default();
        reader.read::<anyhow::Error>(|chunk| {
            for record in chunk.records() {
                state.take(record.table, record.key, record.value)?;
            }
            Ok(())
        })?;
        Ok(Self::State(Box::new(state)))
    }

    fn of_export(lines: impl BufRead) -> Result<Self> {
        let entries = aegis_verify::read_audit_export(lines)?;
        ensure!(!entries.is_empty(), "the export of the audit log is empty");
        Ok(Self::Audit(entries))
    }

    /// The greatest number that a proposal or a token has, as far as this data shows it.
    pub(in crate::offline::restore) fn greatest_number(&self) -> u64 {
        match self {
            Self::State(state) => state.core.proposals.max(state.core.tokens),
            Self::Audit(_) => 0,
        }
    }

    /// Returns the number of restores that this data records. An export of the audit log records none.
    pub(in crate::offline::restore) fn restores(&self) -> u64 {
        match self {
            Self::State(state) => state.core.restores.into(),
            Self::Audit(_) => 0,
        }
    }

    /// Returns the orders to erase texts, as far as this data shows them.
    pub(in crate::offline::restore) fn erased(&self) -> &[(ErasureNo, ErasureRecord)] {
        match self {
            Self::State(state) => &state.erased,
            Self::Audit(_) => &[],
        }
    }

    /// The hash of an audit entry; `None` if this data does not have the entry.
    fn audit_hash(&self, seq: u64) -> Option<Digest> {
        match self {
            Self::State(state) => state.audit.get(usize::try_from(seq).ok()?).copied(),
            Self::Audit(entries) => {
                let entry = entries.iter().find(|entry| entry.seq == seq)?;
                Some(entry.hash)
            }
        }
    }

    /// Returns the changes after the snapshot `before` that matter to a restore.
    /// `undecided` are the proposals that can be cancelled in the snapshot.
    pub(in crate::offline::restore) fn ended_since(
        &self,
        before: &dyn Archive,
        genesis: &Genesis,
        undecided: &[ProposalNo],
    ) -> Result<LaterChanges> {
        let core = &query::core(before)?;
        if let Some(last) = core.audit_entries.checked_sub(1)
            && self.audit_hash(last) != Some(core.audit_head)
        {
            bail!(
                "it does not continue the history of the snapshot: it is older, or of another cluster"
            );
        }
        let mut found = LaterChanges::default();
        match self {
            Self::State(state) => state.compare(before, genesis, &mut found)?,
            Self::Audit(entries) => audit::look_up(before, core, undecided, entries, &mut found)?,
        }
        Ok(found)
    }
}
