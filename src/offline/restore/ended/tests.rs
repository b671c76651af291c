//! Checks what each operation declares about restores.

use aegis_ledger::duties::AfterRestore;
use aegis_ledger::{AuditEntry, Record as _, Table};
use aegis_testkit::Tables;
use aegis_testkit::samples::{Played, played};

use super::NewerData;
use super::newer::LaterState;

/// Returns the tables after the operation, and the export of their audit log.
fn newer_data(played: &Played) -> [NewerData; 2] {
    let (mut state, mut entries) = (LaterState::default(), Vec::new());
    for (table, key, value) in played.after.world.tables.written_since(&Tables::default()) {
        state.take((table, key, value), &played.before.world.tables).unwrap();
        if table == Table::Audit {
            entries.push(AuditEntry::decode(value).unwrap());
        }
    }
    [NewerData::State(Box::new(state)), NewerData::Audit(entries)]
}

/// Returns what a restore from before the operation does about it.
fn treated(played: &Played, newer: &NewerData) -> AfterRestore {
    let (before, undecided) = (&played.before.world, [played.before.proposal]);
    let found = newer.ended_since(&before.tables, &before.genesis, &undecided);
    let found = found.unwrap();
    let erasures = played.after.world.tables.changed_since(&before.tables);
    let repeats_erasures = erasures.contains(&Table::Erasures) && matches!(newer, NewerData::State(_));
    let repeats = found.endings.len() + found.rows.len() + found.cancelled.len() > 0;
    match (repeats || repeats_erasures, found.left.is_empty()) {
        (true, _) => AfterRestore::Repeated,
        (false, false) => AfterRestore::Reported,
        (false, true) => AfterRestore::Harmless,
    }
}

#[test]
fn a_restore_treats_each_operation_as_declared() {
    let mut wrong = Vec::new();
    for played in played() {
        let (kind, declared) = (played.operation.kind, played.operation.after_restore);
        let [tables, audit] = newer_data(&played).map(|newer| treated(&played, &newer));
        if tables != declared {
            wrong.push(format!("{kind}: {tables:?} with tables, not {declared:?}"));
        }
        // The audit log has only digests, so a restore may have to report what it cannot repeat.
        if declared != AfterRestore::Harmless && audit == AfterRestore::Harmless {
            wrong.push(format!("{kind}: ignored in the audit log"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}
