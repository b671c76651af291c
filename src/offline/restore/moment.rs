//! Replays the log after a backup, and keeps the tables of one moment (ADR 94).

use std::collections::BTreeSet;
use std::fs::File;
use std::io::BufWriter;
use std::path::Path;

use aegis_ledger::{AuditEntry, Genesis, LedgerTime, Record as _, query};
use aegis_node::stopped::{LogFile, LogReplay, is_write};
use aegis_storage::{LogRecord, StoreView, write_snapshot};
use anyhow::{Context as _, Result, ensure};

use super::ended::UndoneWrites;
use crate::counted::{ByteProgress, CountedBytes};

/// So many writes are listed on each side of the cut.
const WRITES_SHOWN: usize = 5;
/// They are looked for among so many audit entries.
const ENTRIES_SEARCHED: u64 = 1_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moment {
    /// The cut lies before the first log entry that is later.
    Until(LedgerTime),
    /// The cut lies before the log entry that has made this entry of the audit log.
    Before(u64),
}

pub struct MomentReplay<'g> {
    replay: LogReplay,
    genesis: &'g Genesis,
    moment: Option<Moment>,
    /// The audit entries whose effects the restore must not repeat, and that the replay has not reached yet.
    skipped: BTreeSet<u64>,
    cut: Option<StoreView>,
    undone: UndoneWrites,
}

impl<'g> MomentReplay<'g> {
    /// `scratch` is a temporary folder that is missing or empty.
    pub fn begin(
        (snapshot, progress): (&Path, ByteProgress<'_>),
        genesis: &'g Genesis,
        (moment, skipped): (Option<Moment>, &[u64]),
        scratch: &Path,
    ) -> Result<Self> {
        let file = File::open(snapshot).with_context(|| format!("cannot read {}", snapshot.display()))?;
        let replay = LogReplay::begin(CountedBytes::new(file, progress), genesis, scratch)?;
        let mut skipped = BTreeSet::from_iter(skipped.iter().copied());
        if let Some(Moment::Before(entry)) = moment {
            skipped.insert(entry);
        }
        Ok(Self { replay, genesis, moment, skipped, cut: None, undone: UndoneWrites::default() })
    }

    pub fn index(&self) -> u64 {
        self.replay.index()
    }

    /// The time of the last write so far.
    pub fn time(&self) -> LedgerTime {
        self.replay.core().time
    }

    pub const fn has_cut(&self) -> bool {
        self.cut.is_some()
    }

    /// Returns an audit entry that was named, but not found after the cut so far.
    pub fn unreached(&self) -> Option<u64> {
        self.skipped.first().copied()
    }

    /// Applies the entries of a file that come next. Fails unless the audit log then has the head that the cluster had.
    pub fn apply(&mut self, file: &LogFile) -> Result<()> {
        let (index, view) = (self.index(), self.replay.view());
        let identity = view.identity();
        ensure!(
            (file.cluster_id, file.incarnation) == (identity.cluster_id, identity.incarnation),
            "it belongs to another cluster or incarnation"
        );
        ensure!(file.after <= index, "the entries {} to {} before it are missing", index + 1, file.after);
        file.records.iter().filter(|it| it.index > index).try_for_each(|record| self.step(record.clone()))?;
        let replayed = LogFile::of(&self.replay.view(), file.last(), Vec::new())?;
        ensure!(replayed.audit_head == file.audit_head, "its entries do not give the audit log that the cluster had");
        Ok(())
    }

    fn step(&mut self, record: LogRecord) -> Result<()> {
        let (before, first) = (self.replay.view(), self.replay.core().audit_entries);
        let stamp = self.replay.apply(record)?;
        let audited = first..self.replay.core().audit_entries;
        let is_later = |moment| match moment {
            Moment::Until(time) => stamp > Some(time),
            Moment::Before(entry) => audited.contains(&entry),
        };
        if self.cut.is_none() && self.moment.is_some_and(is_later) {
            self.cut = Some(before.clone());
        }
        if let Some(cut) = &self.cut
            && self.skipped.extract_if(audited, |_| true).count() > 0
        {
            self.undone.add([cut, &before, &self.replay.view()], self.genesis)?;
        }
        Ok(())
    }

    /// Describes the last writes before the cut, and the first ones after it.
    pub fn writes_around_cut(&self) -> Result<[Vec<String>; 2]> {
        let view = self.replay.view();
        let (cut, end) =
            (query::core(self.cut.as_ref().unwrap_or(&view))?.audit_entries, self.replay.core().audit_entries);
        let describe = |numbers: &mut dyn Iterator<Item = u64>| {
            let entries = numbers.filter_map(|number| AuditEntry::read(&view, number).transpose());
            let writes = entries.filter(|it| it.as_ref().map_or(true, is_write)).take(WRITES_SHOWN);
            let line = |it: AuditEntry| format!("{}: {} by {} at {}", it.seq, it.kind, it.principal, it.time.rfc3339());
            writes.map(|it| it.map(line)).collect::<Result<Vec<_>, _>>()
        };
        let mut kept = describe(&mut (cut.saturating_sub(ENTRIES_SEARCHED)..cut).rev())?;
        kept.reverse();
        Ok([kept, describe(&mut (cut..end.min(cut + ENTRIES_SEARCHED)))?])
    }

    /// Writes a snapshot of the tables at the cut, or else after the last entry so far.
    pub fn save_cut(&self, path: &Path) -> Result<()> {
        save(self.cut.as_ref().unwrap_or(&self.replay.view()), path)
    }

    pub fn save_end(&self, path: &Path) -> Result<()> {
        save(&self.replay.view(), path)
    }

    pub fn into_undone(self) -> UndoneWrites {
        self.undone
    }
}

fn save(view: &StoreView, path: &Path) -> Result<()> {
    let write = || -> Result<()> {
        let mut file = BufWriter::new(File::create_new(path)?);
        write_snapshot(view, &mut file)?;
        Ok(file.into_inner().map(drop)?)
    };
    write().with_context(|| format!("cannot write {}", path.display()))
}
