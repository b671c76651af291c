//! Tests that damaged or foreign data folders do not open. Each test has a different reason.

use std::fs;

use aegis_crypto::Digest;
use aegis_ledger::{Archive as _, Table};
use aegis_storage::{CreateError, FatalError, OpenError, Store};
use bytes::Bytes;

use crate::support::{DataFolder, append, applied, flip, identity, put, read_all, record, records, save_vote};

/// Creates a folder whose first entries are in table files, and whose last entries are only in the write-ahead log.
fn folder_with_history() -> DataFolder {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..50));
    store.commit_state(&[put(Table::Core, b"k", b"v")], &applied(20)).unwrap();
    drop(store);
    // When the folder is opened, the log is replayed into table files.
    let store = folder.open();
    append(&store, records(50..100));
    drop(store);
    folder
}

#[test]
fn a_missing_folder_does_not_open() {
    let folder = DataFolder::new();
    let missing = folder.beside("missing");
    assert!(matches!(Store::open(&missing, &folder.options), Err(OpenError::Missing { .. })));
    assert!(!missing.exists(), "opening a missing folder created it");
}

#[test]
fn a_store_is_not_created_in_a_used_folder() {
    let folder = DataFolder::new();
    assert!(matches!(Store::create(&folder.path(), &identity()), Err(CreateError::NotEmpty { .. })));
    assert_eq!(*folder.open().identity(), identity());
}

#[test]
fn a_folder_does_not_open_twice() {
    let folder = DataFolder::new();
    let store = folder.open();
    let view = store.view();
    assert!(matches!(folder.try_open(), Err(OpenError::Locked { .. })));
    drop(store);
    assert!(
        matches!(folder.try_open(), Err(OpenError::Locked { .. })),
        "the folder was opened twice although a view still exists"
    );
    drop(view);
    folder.open();
}

#[test]
fn a_folder_does_not_open_after_an_interrupted_creation() {
    let folder = DataFolder::new();
    fs::write(folder.path().join("incomplete"), "").unwrap();
    assert!(matches!(folder.try_open(), Err(OpenError::Incomplete { .. })));
}

#[test]
fn a_folder_opens_after_a_failed_sync_but_not_after_damage() {
    let released =
        "a sync of the log failed (EIO); the result of the last writes is unknown. Check the disk, and replace";
    let reason = || "planted".to_owned();
    for (mark, opens) in [
        (released.to_owned(), true),
        (String::new(), true),
        (FatalError::Device { reason: reason() }.to_string(), true),
        (FatalError::Damaged { reason: reason() }.to_string(), false),
    ] {
        let folder = DataFolder::new();
        fs::write(folder.path().join("failed"), &mark).unwrap();
        aegis_storage::CheckedFolder::check(&folder.path(), &aegis_storage::StoreOptions::default()).unwrap();
        assert_eq!((folder.try_open().is_ok(), folder.path().join("failed").exists()), (opens, !opens), "{mark}");
    }
}

#[test]
fn a_folder_with_a_newer_format_does_not_open() {
    let folder = DataFolder::new();
    folder.edit(|db| {
        let meta = db.cf_handle("meta").unwrap();
        db.put_cf(&meta, b"format", 2u32.to_be_bytes()).unwrap();
    });
    assert!(matches!(folder.try_open(), Err(OpenError::Newer { found: 2, supported: 1 })));
}

#[test]
fn a_folder_with_an_unknown_column_family_does_not_open() {
    let folder = DataFolder::new();
    folder.edit(|db| {
        db.create_cf("tenants", &rocksdb::Options::default()).unwrap();
    });
    let Err(OpenError::UnknownColumn { name }) = folder.try_open() else {
        panic!("opened a folder with an unknown part");
    };
    assert_eq!(name, "tenants");
}

#[test]
fn a_flipped_bit_in_the_write_ahead_log_prevents_opening() {
    let folder = folder_with_history();
    let wal = folder.db_files("log").pop().unwrap();
    let middle = fs::read(&wal).unwrap().len() / 2;
    flip(&wal, middle);
    let outcome = folder.refusal();
    assert!(matches!(outcome, OpenError::Corrupt { .. }), "{outcome:?}");
}

/// No position of the flipped bit may lead to the silent loss of a durable write.
#[test]
fn no_flipped_bit_in_the_write_ahead_log_loses_a_write_silently() {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..3));
    drop(store);
    drop(folder.open());
    let store = folder.open();
    append(&store, records(3..5));
    let expected = read_all(&store);
    let written = folder.crash_copy();
    let wal = written.db_files("log").pop().unwrap();
    let used = fs::read(&wal).unwrap().iter().rposition(|byte| *byte != 0).unwrap();
    for position in (0..=used).step_by(7) {
        let damaged = written.crash_copy();
        flip(&damaged.db_files("log").pop().unwrap(), position);
        if let Ok(store) = damaged.try_open() {
            assert_eq!(read_all(&store), expected, "a flip at {position}");
        }
    }
}

#[test]
fn a_flipped_bit_in_a_table_file_of_the_log_prevents_opening() {
    let folder = folder_with_history();
    let largest = folder.db_files("sst").into_iter().max_by_key(|path| fs::metadata(path).unwrap().len()).unwrap();
    flip(&largest, 40);
    let outcome = folder.refusal();
    assert!(matches!(outcome, OpenError::Corrupt { .. } | OpenError::LogDamaged { .. }), "{outcome:?}");
}

#[test]
fn a_folder_without_an_older_log_file_does_not_open() {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..10));
    // Filling the memtable of one column family makes RocksDB start a new log file. The entries above are then only in
    // the old file.
    let value = vec![7; 1 << 18];
    for key in 0..6u8 {
        store.commit_state(&[put(Table::Core, &[key], &value)], &applied(9)).unwrap();
    }
    append(&store, records(10..11));
    drop(store);
    let logs = folder.db_files("log");
    assert!(logs.len() > 1, "RocksDB has not started a new log file");
    fs::remove_file(&logs[0]).unwrap();
    let outcome = folder.refusal();
    assert!(matches!(outcome, OpenError::MissingWal { .. }), "{outcome:?}");
}

#[test]
fn a_folder_without_the_newest_log_file_does_not_open() {
    let folder = folder_with_history();
    fs::remove_file(folder.db_files("log").pop().unwrap()).unwrap();
    let outcome = folder.refusal();
    assert!(matches!(outcome, OpenError::SyncedWriteMissing { .. }), "{outcome:?}");
}

#[test]
fn a_log_that_was_cut_between_two_records_does_not_open() {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..3));
    let earlier = folder.crash_copy();
    save_vote(&store, "a vote that must not be forgotten");
    drop(store);
    let wal = folder.db_files("log").pop().unwrap();
    fs::copy(earlier.db_files("log").pop().unwrap(), &wal).unwrap();
    let outcome = folder.refusal();
    assert!(matches!(outcome, OpenError::SyncedWriteMissing { synced: 2, recovered: 1 }), "{outcome:?}");
}

#[test]
fn a_half_written_last_record_does_not_prevent_opening() {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..3));
    // The changes of applied entries are written but not synced, so a power failure may cut them off.
    let synced = fs::read(folder.db_files("log").pop().unwrap()).unwrap();
    let end = synced.iter().rposition(|byte| *byte != 0).unwrap() + 1;
    store.commit_state(&[put(Table::Core, b"k", &[7; 500])], &applied(2)).unwrap();
    let torn = folder.crash_copy();
    let wal = torn.db_files("log").pop().unwrap();
    let written = fs::read(&wal).unwrap();
    fs::write(&wal, &written[..end + 100]).unwrap();
    let store = torn.open();
    assert_eq!(read_all(&store), records(0..3));
    assert_eq!(store.read_applied().unwrap(), None);

    // A file system like ext4 may have extended the file with zeros before the data were written.
    let mut zeros_behind = [&written[..end + 100], &[0; 100_000]].concat();
    let torn = folder.crash_copy();
    fs::write(torn.db_files("log").pop().unwrap(), &zeros_behind).unwrap();
    assert_eq!(read_all(&torn.open()), records(0..3));
    // Opening must still fail if a synced write is missing, and must then leave the file unchanged.
    zeros_behind[end - 20] ^= 1;
    let damaged = folder.crash_copy();
    let wal = damaged.db_files("log").pop().unwrap();
    fs::write(&wal, &zeros_behind).unwrap();
    damaged.refusal();
}

#[test]
fn a_folder_with_a_damaged_watermark_does_not_open() {
    let folder = DataFolder::new();
    fs::write(folder.path().join("synced"), [0xff; 5000]).unwrap();
    assert!(matches!(folder.try_open(), Err(OpenError::WatermarkDamaged { .. })));
    fs::remove_file(folder.path().join("synced")).unwrap();
    assert!(matches!(folder.try_open(), Err(OpenError::Io { .. })));
}

#[test]
fn a_log_with_a_missing_entry_does_not_open() {
    let folder = folder_with_history();
    folder.edit(|db| {
        let log = db.cf_handle("log").unwrap();
        db.delete_cf(&log, 42u64.to_be_bytes()).unwrap();
    });
    assert!(matches!(folder.try_open(), Err(OpenError::LogHole { index: 42 })));
}

#[test]
fn a_start_leaves_only_old_applied_entries_to_be_checked_when_they_are_read() {
    let large = "x".repeat(1 << 20);
    for (applied_index, opens) in [(0, false), (2, true)] {
        let folder = DataFolder::new();
        let store = folder.open();
        append(&store, (0..12).map(|index| record(index, &large)).collect());
        store.commit_state(&[], &applied(applied_index)).unwrap();
        drop(store);
        folder.edit(|db| db.put_cf(&db.cf_handle("log").unwrap(), 1u64.to_be_bytes(), "damaged").unwrap());
        match folder.try_open() {
            Ok(store) => {
                assert!(opens && store.log_bounds().last == Some(11) && store.read_log(0..2, usize::MAX).is_err())
            }
            Err(error) => assert!(!opens && matches!(error, OpenError::LogDamaged { index: 1, .. }), "{error}"),
        }
    }
}

#[test]
fn a_log_without_its_first_entries_does_not_open() {
    let folder = folder_with_history();
    folder.edit(|db| {
        let log = db.cf_handle("log").unwrap();
        db.delete_cf(&log, 0u64.to_be_bytes()).unwrap();
    });
    assert!(matches!(folder.try_open(), Err(OpenError::LogHole { index: 0 })));
}

#[test]
fn a_log_entry_under_a_wrong_index_prevents_opening() {
    let folder = folder_with_history();
    folder.edit(|db| {
        let log = db.cf_handle("log").unwrap();
        let other = db.get_cf(&log, 41u64.to_be_bytes()).unwrap().unwrap();
        db.put_cf(&log, 42u64.to_be_bytes(), other).unwrap();
    });
    assert!(matches!(folder.try_open(), Err(OpenError::LogDamaged { index: 42, .. })));
}

#[test]
fn a_folder_with_tables_ahead_of_the_log_does_not_open() {
    let folder = folder_with_history();
    folder.edit(|db| {
        let ledger = db.cf_handle("ledger@0").unwrap();
        db.put_cf(&ledger, [0xff], 100u64.to_be_bytes()).unwrap();
    });
    assert!(matches!(folder.try_open(), Err(OpenError::AppliedAhead { applied: 100, last: Some(99) })));
}

#[test]
fn a_log_that_was_purged_beyond_the_tables_does_not_open() {
    let folder = folder_with_history();
    let store = folder.open();
    store.purge(30, Bytes::from_static(b"thirty")).unwrap();
    drop(store);
    assert!(matches!(folder.try_open(), Err(OpenError::AppliedBehind { applied: Some(20), purged: 30 })));
}

#[test]
fn a_folder_without_a_required_record_does_not_open() {
    for key in ["format", "identity", "generation", "batch"] {
        let folder = DataFolder::new();
        folder.edit(|db| {
            let meta = db.cf_handle("meta").unwrap();
            db.delete_cf(&meta, key).unwrap();
        });
        let Err(OpenError::MissingRecord { record }) = folder.try_open() else {
            panic!("opened a folder without its {key}");
        };
        assert_eq!(record, key);
    }
}

/// A damaged block is found when it is read. The store must then stop, and every later start must fail with the advice
/// to replace the node.
#[test]
fn a_folder_with_a_damaged_table_file_never_opens_again() {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..10));
    // Digests cannot be compressed, so this table has the largest file.
    let keys = 0..2_000u16;
    let ballots: Vec<_> = keys
        .clone()
        .map(|key| {
            let value = Digest::of(key.to_be_bytes()).to_string();
            put(Table::Ballots, &key.to_be_bytes(), value.as_bytes())
        })
        .collect();
    store.commit_state(&ballots, &applied(9)).unwrap();
    drop(store);
    // When the folder is opened, the log is replayed into table files.
    drop(folder.open());
    let size = |path: &std::path::PathBuf| fs::metadata(path).unwrap().len();
    let largest = folder.db_files("sst").into_iter().max_by_key(size).unwrap();
    flip(&largest, usize::try_from(size(&largest) / 2).unwrap());

    let store = folder.open();
    let view = store.view();
    let mut read = keys.map(|key| view.get(Table::Ballots, &key.to_be_bytes()).is_err());
    assert!(read.any(|is_damaged| is_damaged), "the damaged file is not part of the tables");
    let fatal = folder.fatal.lock().unwrap().clone();
    assert!(matches!(fatal[..], [FatalError::Damaged { .. }]), "{fatal:?}");
    drop((view, store));
    // Without a mark, a start does not read the tables.
    for mark in [fs::read_to_string(folder.path().join("failed")).unwrap(), "a sync of the log failed".to_owned()] {
        fs::write(folder.path().join("failed"), mark).unwrap();
        let refusal = folder.try_open().err().unwrap().to_string();
        assert!(refusal.contains("damaged") && refusal.contains("aegis cluster replace"), "{refusal}");
    }
}

#[test]
fn each_table_file_that_is_cut_or_missing_is_named() {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..1));
    for key in 0..40 {
        store.commit_state(&[put(Table::Ballots, &[key], b"ballot")], &applied(0)).unwrap();
        store.clean(0, &[aegis_ledger::RowRange::under(Table::Ballots, &[key])]).unwrap();
    }
    drop(store);
    let files = folder.db_files("sst");
    assert!(files.len() >= 40, "{files:?}");
    for file in files {
        let (bytes, name) = (fs::read(&file).unwrap(), file.file_name().unwrap().to_str().unwrap());
        fs::write(&file, &bytes[..bytes.len() / 2]).unwrap();
        let cut = folder.refusal().to_string();
        fs::remove_file(&file).unwrap();
        for refusal in [cut, folder.refusal().to_string()] {
            assert!(refusal.contains(name) && refusal.contains("aegis cluster replace"), "{name}: {refusal}");
        }
        fs::write(&file, bytes).unwrap();
    }
    folder.open();
}
