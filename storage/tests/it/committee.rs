//! Tests that durable records of a committee seat survive every kind of failure.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::path::Path;
use std::process::{Child, Command, Stdio};
use std::sync::{Arc, Mutex, mpsc};
use std::thread;

use aegis_ledger::Table;
use aegis_storage::{
    COMMITTEE_BATCH_BYTES_MAX, COMMITTEE_CHANGES_MAX, COMMITTEE_KEY_BYTES_MAX, COMMITTEE_VALUE_BYTES_MAX,
    CommitteeReadError, CommitteeWrite, CommitteeWriteError, EXIT_CODE, Identity, OpenError, Stopped, Store,
    StoreOptions, restore,
};
use bytes::Bytes;

use crate::support::{
    DataFolder, HeldWriter, append, applied, committee, flip, forget, identity, keep, put, read_all, records, save,
    save_vote, unchanged, write_committee,
};

fn pair(key: &str, value: &str) -> (String, String) {
    (key.to_owned(), value.to_owned())
}

#[test]
fn a_reopened_store_has_every_record() {
    let folder = DataFolder::new();
    let store = folder.open();
    assert_eq!(committee(&store), []);
    write_committee(&store, vec![keep("b", "2"), keep("a", "1"), keep("c", "")]);
    write_committee(&store, vec![keep("b", "other"), forget("a")]);
    write_committee(&store, vec![keep("d", "first"), keep("d", "second")]);
    write_committee(&store, vec![keep("e", ""), forget("e"), forget("never there")]);
    let expected = [pair("b", "other"), pair("c", ""), pair("d", "second")];
    assert_eq!(committee(&store), expected);
    drop(store);

    let store = folder.open();
    assert_eq!(committee(&store), expected);
    assert_eq!(store.committee_record(b"b").unwrap().unwrap(), b"other");
    assert_eq!(store.committee_record(b"c").unwrap().unwrap(), b"");
    assert_eq!(store.committee_record(b"a").unwrap(), None);
}

#[test]
fn the_log_and_the_committee_records_share_a_sync() {
    let folder = DataFolder::new();
    let store = folder.open();
    let held = HeldWriter::hold(&store);
    let answers = Arc::new(Mutex::new(Vec::new()));
    let done = |name: String| -> aegis_storage::WriteCallback {
        let answers = Arc::clone(&answers);
        Box::new(move |result| answers.lock().unwrap().push((name, result)))
    };
    let mut expected = Vec::new();
    for index in 0..20 {
        let names = ["record", "entry", "deletion"].map(|kind| format!("{kind} {index}"));
        let [record, entry, deletion] = names.clone();
        store.committee_write(vec![keep(&record, "value")], done(record)).unwrap();
        store.append(records(index..index + 1), done(entry)).unwrap();
        store.committee_write(vec![forget("gone")], done(deletion)).unwrap();
        expected.extend(names.map(|name| (name, Ok(()))));
    }
    assert!(answers.lock().unwrap().is_empty(), "a callback was called before its write was durable");
    held.release();
    drop(store);

    assert_eq!(*answers.lock().unwrap(), expected);
    let reports = folder.reports.synced.lock().unwrap();
    assert_eq!(reports.len(), 2, "the waiting writes did not share one sync");
    assert_eq!((reports[1].waiters, reports[1].entries), (40, 20));
}

#[test]
fn deletions_alone_are_not_synced() {
    let folder = DataFolder::new();
    let store = folder.open();
    write_committee(&store, vec![keep("a", "1"), keep("b", "2")]);
    let syncs = folder.reports.syncs();
    write_committee(&store, vec![forget("a")]);
    write_committee(&store, vec![]);
    assert_eq!(folder.reports.syncs(), syncs);
    assert_eq!(committee(&store), [pair("b", "2")]);
    write_committee(&store, vec![forget("b"), keep("c", "3")]);
    assert_eq!(folder.reports.syncs(), syncs + 1);
    drop(store);
    assert_eq!(committee(&folder.open()), [pair("c", "3")]);
}

#[test]
fn writes_above_the_limits_are_refused() {
    let folder = DataFolder::new();
    let store = folder.open();
    let write = |changes: Vec<CommitteeWrite>| {
        store.committee_write(changes, Box::new(|_| panic!("a write above the limits was queued")))
    };
    let bytes = |len| Bytes::from(vec![7; len]);
    let key = |number: usize| Bytes::from(number.to_be_bytes().to_vec());

    let found = COMMITTEE_KEY_BYTES_MAX + 1;
    let error = Err(CommitteeWriteError::Key { found });
    assert_eq!(write(vec![keep("a", "1"), (bytes(found), None)]), error);
    let found = COMMITTEE_VALUE_BYTES_MAX + 1;
    let error = Err(CommitteeWriteError::Value { found });
    assert_eq!(write(vec![(key(0), Some(bytes(found)))]), error);
    let found = COMMITTEE_CHANGES_MAX + 1;
    let error = Err(CommitteeWriteError::Changes { found });
    assert_eq!(write((0..found).map(|n| (key(n), None)).collect()), error);
    let values = COMMITTEE_BATCH_BYTES_MAX / COMMITTEE_VALUE_BYTES_MAX;
    let largest = bytes(COMMITTEE_VALUE_BYTES_MAX);
    let changes = (0..values).map(|n| (key(n), Some(largest.clone())));
    let found = COMMITTEE_BATCH_BYTES_MAX + values * size_of::<usize>();
    let error = Err(CommitteeWriteError::Batch { found });
    assert_eq!(write(changes.collect()), error);
    assert_eq!(committee(&store), []);

    let longest = bytes(COMMITTEE_KEY_BYTES_MAX);
    write_committee(&store, vec![(longest.clone(), Some(largest.clone()))]);
    let many = (0..COMMITTEE_CHANGES_MAX).map(|n| (key(n), Some(bytes(1000))));
    write_committee(&store, many.collect());
    drop(store);
    let store = folder.open();
    assert_eq!(store.committee_record(&longest).unwrap().unwrap(), largest);
    let all = store.committee_records(&[]).unwrap();
    assert_eq!(all.len(), COMMITTEE_CHANGES_MAX + 1);
}

#[test]
fn a_stopped_store_acknowledges_no_writes() {
    let folder = DataFolder::new();
    let store = folder.open();
    let (release, released) = mpsc::sync_channel::<()>(1);
    store
        .append(
            records(0..1),
            Box::new(move |_| {
                released.recv().unwrap();
                panic!("a planted panic");
            }),
        )
        .unwrap();
    let (done, answer) = mpsc::sync_channel(1);
    let done = Box::new(move |result| done.send(result).unwrap());
    // These writes must not be in the same batch as the write whose callback panics.
    while folder.reports.syncs() == 0 {
        thread::yield_now();
    }
    store.committee_write(vec![keep("a", "1")], done).unwrap();
    release.send(()).unwrap();
    assert_eq!(answer.recv().unwrap(), Err(Stopped));
    assert_eq!(
        store.committee_write(vec![keep("b", "2")], Box::new(|_| {})),
        Err(CommitteeWriteError::Stopped(Stopped))
    );
    assert_eq!(committee(&store), []);
}

/// If a power failure interrupts a write that is not durable yet, either the whole write remains or nothing of it. All
/// durable writes remain.
#[test]
fn a_torn_write_is_kept_completely_or_not_at_all() {
    let folder = DataFolder::new();
    let store = folder.open();
    let before = vec![keep("a", "1"), keep("b", "1"), keep("gone", "1")];
    write_committee(&store, before);
    let acknowledged = folder.crash_copy();
    let start = used_bytes(&acknowledged);
    write_committee(&store, vec![keep("a", "2"), keep("c", "2"), forget("gone")]);
    drop(store);
    let wal = fs::read(folder.db_files("log").pop().unwrap()).unwrap();
    let end = used_bytes(&folder);
    assert!(start < end, "the last write has not made the log file longer");

    for cut in (start..end).step_by(3).chain([end]) {
        let torn = acknowledged.crash_copy();
        fs::write(torn.db_files("log").pop().unwrap(), &wal[..cut]).unwrap();
        let expected = if cut < end {
            [pair("a", "1"), pair("b", "1"), pair("gone", "1")]
        } else {
            [pair("a", "2"), pair("b", "1"), pair("c", "2")]
        };
        assert_eq!(committee(&torn.open()), expected, "a cut at {cut}");
    }
    for cut in [start - 1, start / 2, 0] {
        let torn = acknowledged.crash_copy();
        fs::write(torn.db_files("log").pop().unwrap(), &wal[..cut]).unwrap();
        assert!(torn.try_open().is_err(), "a cut at {cut} loses a record");
    }
}

/// The size of the newest file of the write-ahead log, without the zeros at its end.
fn used_bytes(folder: &DataFolder) -> usize {
    let wal = fs::read(folder.db_files("log").pop().unwrap()).unwrap();
    wal.iter().rposition(|byte| *byte != 0).unwrap() + 1
}

#[test]
fn a_truncated_committee_log_does_not_open() {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..3));
    let earlier = folder.crash_copy();
    write_committee(&store, vec![keep("signed", "must not be forgotten")]);
    drop(store);
    let wal = folder.db_files("log").pop().unwrap();
    fs::copy(earlier.db_files("log").pop().unwrap(), &wal).unwrap();
    let outcome = folder.try_open();
    assert!(matches!(outcome, Err(OpenError::SyncedWriteMissing { synced: 2, recovered: 1 })), "{outcome:?}");
}

/// RocksDB deletes a log file once it has flushed every column family that has data in it.
#[test]
fn records_survive_the_deletion_of_old_log_files() {
    let mut folder = DataFolder::new();
    folder.options.wal_bytes = 1 << 20;
    let store = folder.open();
    append(&store, records(0..10));
    write_committee(&store, vec![keep("a", "1"), keep("b", "2")]);
    write_committee(&store, vec![forget("b")]);
    let first = folder.db_files("log").pop().unwrap();
    let value = vec![7; 1 << 18];
    while first.exists() {
        store.commit_state(&[put(Table::Core, b"k", &value)], &applied(9)).unwrap();
    }
    assert_eq!(committee(&store), [pair("a", "1")]);
    let killed = folder.crash_copy();
    assert_eq!(committee(&killed.open()), [pair("a", "1")]);
    drop(store);
    assert_eq!(committee(&folder.open()), [pair("a", "1")]);
}

#[test]
fn snapshots_neither_contain_nor_replace_committee_records() {
    let source = DataFolder::new();
    let store = source.open();
    append(&store, records(0..10));
    store.commit_state(&[put(Table::Core, b"k", b"v")], &applied(9)).unwrap();
    let path = source.beside("state.snapshot");
    let without = save(&store, &path);
    write_committee(&store, vec![keep("source", "1")]);
    let with = save(&store, &path);
    assert_eq!(with, without);

    let folder = DataFolder::new();
    let store = folder.open();
    write_committee(&store, vec![keep("a", "1")]);
    let unwritten = HeldWriter::hold(&store);
    store.committee_write(vec![keep("b", "2")], Box::new(|_| {})).unwrap();
    store.install(&path).unwrap();
    unwritten.release();
    write_committee(&store, vec![keep("c", "3")]);
    let expected = [pair("a", "1"), pair("b", "2"), pair("c", "3")];
    assert_eq!(committee(&store), expected);
    let killed = folder.crash_copy();
    drop(store);
    assert_eq!(committee(&folder.open()), expected);
    assert_eq!(committee(&killed.open()), expected);

    let restored = DataFolder::without_store(tempfile::tempdir().unwrap());
    let identity = Identity { incarnation: 1, ..identity() };
    let applied = with.header.applied;
    restore(std::fs::File::open(&path).unwrap(), &restored.path(), &identity, &applied, b"purged", unchanged).unwrap();
    let store = restored.open();
    assert_eq!(committee(&store), []);
    write_committee(&store, vec![keep("new", "1")]);
    drop(store);
    assert_eq!(committee(&restored.open()), [pair("new", "1")]);
}

/// The test checks the exact bytes on disk, so they do not change by accident.
#[test]
fn the_encoding_of_committee_records_is_stable() {
    let folder = DataFolder::new();
    let store = folder.open();
    write_committee(&store, vec![keep("commit/7", "a signed statement")]);
    write_committee(&store, vec![keep("", "")]);
    drop(store);
    let mut found = Vec::new();
    folder.edit(|db| {
        let column = db.cf_handle("committee").unwrap();
        let all = db.iterator_cf(&column, rocksdb::IteratorMode::Start);
        found = all.map(Result::unwrap).collect();
    });
    // The expected value is a version, the CRC-32C of the key's length (8 bytes), the key and the payload, and then the
    // payload.
    let expected = [
        (b"".to_vec(), b"\x01\x8c\x28\xb2\x8a".to_vec()),
        (b"commit/7".to_vec(), b"\x01\xe3\x2a\x91\x31a signed statement".to_vec()),
    ];
    let found: Vec<_> = found.into_iter().map(|(key, value)| (key.into_vec(), value.into_vec())).collect();
    assert_eq!(found, expected);
}

/// Creates a folder with two records, and changes the second one with `damage`.
fn damaged(damage: impl Fn(&mut Vec<u8>)) -> DataFolder {
    let folder = DataFolder::new();
    let store = folder.open();
    write_committee(&store, vec![keep("a", "1"), keep("b", "2")]);
    drop(store);
    folder.edit(|db| {
        let column = db.cf_handle("committee").unwrap();
        let mut value = db.get_cf(&column, "b").unwrap().unwrap();
        damage(&mut value);
        db.put_cf(&column, "b", value).unwrap();
    });
    folder
}

#[test]
fn a_folder_with_a_damaged_record_does_not_open() {
    type Damage = fn(&mut Vec<u8>);
    let damages: [(&str, Damage); 6] = [
        ("a flipped bit", |value| *value.last_mut().unwrap() ^= 1),
        ("another checksum", |value| value[1] ^= 1),
        ("a newer version", |value| value[0] += 1),
        ("a byte too few", |value| {
            value.pop();
        }),
        ("a byte too many", |value| value.push(0)),
        ("nothing", Vec::clear),
    ];
    for (name, damage) in damages {
        let Err(error) = damaged(damage).try_open() else {
            panic!("opened a folder whose record has {name}");
        };
        let text = error.to_string();
        let OpenError::CommitteeDamaged { key, .. } = error else {
            panic!("{name}: {text}");
        };
        assert_eq!(key, b"b");
        assert!(text.contains("new key"), "the message does not say what to do: {text}");
    }
    damaged(|_| {}).open();
}

#[test]
fn a_folder_with_a_record_under_a_wrong_key_does_not_open() {
    let folder = damaged(|_| {});
    folder.edit(|db| {
        let column = db.cf_handle("committee").unwrap();
        let value = db.get_cf(&column, "a").unwrap().unwrap();
        db.put_cf(&column, "c", value).unwrap();
    });
    let outcome = folder.try_open();
    assert!(matches!(&outcome, Err(OpenError::CommitteeDamaged { key, .. }) if key == b"c"), "{outcome:?}");
}

#[test]
fn reading_a_damaged_record_fails() {
    let folder = DataFolder::new();
    let store = folder.open();
    write_committee(&store, vec![keep("a", "a record to be damaged")]);
    drop(store);
    // Opening replays the log into table files.
    drop(folder.open());
    let wanted = b"a record to be damaged";
    let (table, position) = folder
        .db_files("sst")
        .into_iter()
        .find_map(|path| {
            let bytes = fs::read(&path).unwrap();
            let mut windows = bytes.windows(wanted.len());
            let position = windows.position(|window| window == wanted)?;
            Some((path, position))
        })
        .unwrap();
    let store = folder.open();
    flip(&table, position);
    assert!(matches!(store.committee_records(&[]), Err(CommitteeReadError::Engine { .. })));
    assert!(matches!(store.committee_record(b"a"), Err(CommitteeReadError::Engine { .. })));
    drop(store);
    let outcome = folder.try_open();
    assert!(matches!(outcome, Err(OpenError::Corrupt { .. })), "{outcome:?}");
}

/// Creates a folder without the column family for committee records. If `mark` is true, the folder also has no record
/// that it ever had this column family.
fn without_committee(mark: bool) -> DataFolder {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..3));
    drop(store);
    folder.edit(|db| {
        db.drop_cf("committee").unwrap();
        if mark {
            let meta = db.cf_handle("meta").unwrap();
            db.delete_cf(&meta, "committee").unwrap();
        }
    });
    folder
}

#[test]
fn an_old_folder_gets_a_column_family_for_the_committee() {
    let folder = without_committee(true);
    assert!(!folder.columns().iter().any(|name| name == "committee"));
    let store = folder.open();
    assert_eq!(committee(&store), []);
    assert_eq!(read_all(&store), records(0..3));
    write_committee(&store, vec![keep("a", "1")]);
    let killed = folder.crash_copy();
    drop(store);
    assert_eq!(committee(&folder.open()), [pair("a", "1")]);
    assert_eq!(committee(&killed.open()), [pair("a", "1")]);

    // A crash between the two steps of the upgrade leaves this state.
    folder.edit(|db| {
        let meta = db.cf_handle("meta").unwrap();
        db.delete_cf(&meta, "committee").unwrap();
    });
    assert_eq!(committee(&folder.open()), [pair("a", "1")]);
    folder.edit(|db| db.drop_cf("committee").unwrap());
    assert!(folder.try_open().is_err());
}

#[test]
fn a_folder_without_its_committee_records_does_not_open() {
    let folder = without_committee(false);
    for _ in 0..2 {
        let outcome = folder.try_open();
        assert!(matches!(outcome, Err(OpenError::MissingRecord { record: "committee" })), "{outcome:?}");
    }
}

/// The environment variable with the data folder, for tests that run in a separate process.
const FOLDER: &str = "AEGIS_TEST_FOLDER";
/// The tests in a separate process print this after a write became durable.
const ACKNOWLEDGED: &str = "acknowledged ";
/// A file beside the data folder. While it exists, every sync fails.
const BROKEN: &str = "broken";

/// Runs an ignored test of this module in a separate process.
fn spawn(test: &str, folder: &DataFolder, preload: Option<&Path>) -> Child {
    let mut command = Command::new(std::env::current_exe().unwrap());
    command
        .args(["--exact", &format!("committee::{test}")])
        .args(["--ignored", "--nocapture"])
        .env(FOLDER, folder.path())
        .stdout(Stdio::null())
        .stderr(Stdio::piped());
    if let Some(library) = preload {
        command.env("LD_PRELOAD", library);
        command.env("BREAK_SYNC", folder.beside(BROKEN));
    }
    command.spawn().unwrap()
}

/// Opens the store if this process was started by another test; returns `None` if not.
fn spawned() -> Option<Store> {
    let dir = std::env::var_os(FOLDER)?;
    Some(Store::open(dir.as_ref(), &StoreOptions::default()).unwrap())
}

fn acknowledge(what: &str) {
    let _ = std::io::stderr().write_all(format!("{ACKNOWLEDGED}{what}\n").as_bytes());
}

fn acknowledged(child: &mut Child) -> impl Iterator<Item = String> + use<> {
    BufReader::new(child.stderr.take().unwrap())
        .lines()
        .filter_map(|line| Some(line.unwrap().strip_prefix(ACKNOWLEDGED)?.to_owned()))
}

const WRITERS: u64 = 4;

/// The records that a writer writes in this turn: new ones, and one that it replaces in every turn.
fn turn_of(writer: u64, turn: u64) -> Vec<CommitteeWrite> {
    let value = format!("{turn} ").repeat(100);
    vec![
        keep(&format!("{writer}/{turn}/left"), &value),
        keep(&format!("{writer}/last"), &turn.to_string()),
        keep(&format!("{writer}/{turn}/right"), &value),
    ]
}

#[test]
#[ignore = "another test spawns it and kills it"]
fn writers_that_are_killed() {
    let Some(store) = spawned() else {
        return;
    };
    thread::scope(|scope| {
        scope.spawn(|| {
            for index in 0..1_000_000 {
                append(&store, records(index..index + 1));
            }
        });
        for writer in 0..WRITERS {
            let store = &store;
            scope.spawn(move || {
                for turn in 0..1_000_000 {
                    write_committee(store, turn_of(writer, turn));
                    acknowledge(&format!("{writer} {turn}"));
                }
            });
        }
    });
}

#[test]
fn a_killed_process_keeps_all_acknowledged_records() {
    let folder = DataFolder::new();
    for kill in 1..=3 {
        let mut child = spawn("writers_that_are_killed", &folder, None);
        let mut acknowledged = acknowledged(&mut child);
        let mut said: Vec<_> = acknowledged.by_ref().take(200 * kill).collect();
        child.kill().unwrap();
        child.wait().unwrap();
        said.extend(acknowledged);
        assert!(said.len() >= 200 * kill, "the process ended before it was killed");

        let store = folder.open();
        let found: BTreeMap<_, _> = committee(&store).into_iter().collect();
        for writer in 0..WRITERS {
            check_writer(writer, &said, &found);
        }
        let keys = found.into_keys().map(|key| forget(&key)).collect();
        write_committee(&store, keys);
        store.truncate_from(0).unwrap();
        save_vote(&store, "the next round begins anew");
    }
}

fn check_writer(writer: u64, said: &[String], found: &BTreeMap<String, String>) {
    let prefix = format!("{writer} ");
    let acknowledged: BTreeSet<u64> = said.iter().filter_map(|line| line.strip_prefix(&prefix)?.parse().ok()).collect();
    let value = |key: &str| found.get(&format!("{writer}/{key}"));
    let Some(last) = value("last") else {
        assert!(acknowledged.is_empty());
        return;
    };
    let last: u64 = last.parse().unwrap();
    assert!(acknowledged.last().is_none_or(|turn| *turn <= last));
    for turn in 0..=last {
        for (key, expected) in turn_of(writer, turn) {
            let key = std::str::from_utf8(&key).unwrap();
            if !key.ends_with("last") {
                assert_eq!(found[key].as_bytes(), expected.unwrap());
            }
        }
    }
    let half = format!("{}/left", last + 1);
    assert_eq!(value(&half), None);
}

const SHIM: &str = r#"
#define _GNU_SOURCE
#include <dlfcn.h>
#include <errno.h>
#include <stdlib.h>
#include <unistd.h>
static int broken(void) { const char *flag = getenv("BREAK_SYNC"); return flag && access(flag, F_OK) == 0; }
int fdatasync(int fd) {
    if (broken()) { errno = EIO; return -1; }
    return ((int (*)(int))dlsym(RTLD_NEXT, "fdatasync"))(fd);
}
int fsync(int fd) {
    if (broken()) { errno = EIO; return -1; }
    return ((int (*)(int))dlsym(RTLD_NEXT, "fsync"))(fd);
}
"#;

#[test]
#[ignore = "another test spawns it on a disk that fails"]
fn a_writer_whose_disk_fails() {
    let Some(store) = spawned() else {
        return;
    };
    write_committee(&store, vec![keep("before", "1")]);
    acknowledge("before");
    fs::write(store.dir().with_file_name(BROKEN), "").unwrap();
    write_committee(&store, vec![forget("a deletion needs no sync")]);
    acknowledge("deletion");
    write_committee(&store, vec![keep("after", "2")]);
    acknowledge("after");
}

#[test]
fn a_failed_sync_ends_the_process_and_acknowledges_nothing() {
    let folder = DataFolder::new();
    let source = folder.beside("shim.c");
    let shim = folder.beside("shim.so");
    fs::write(&source, SHIM).unwrap();
    let built = Command::new("cc").args(["-shared", "-fPIC", "-o"]).args([&shim, &source]).arg("-ldl").status();
    assert!(built.unwrap().success());

    let mut child = spawn("a_writer_whose_disk_fails", &folder, Some(&shim));
    let said: Vec<_> = acknowledged(&mut child).collect();
    assert_eq!(said, ["before", "deletion"]);
    assert_eq!(child.wait().unwrap().code(), Some(EXIT_CODE));
    assert!(fs::read_to_string(folder.path().join("failed")).unwrap().contains("unknown"));
    // The pages of these files may not be on the disk, although the system takes them for written.
    let logs = || folder.db_files("log");
    let (doubted, manifest) = (logs(), fs::read(folder.path().join("db/CURRENT")).unwrap());
    let store = folder.open();
    assert_eq!(store.committee_record(b"before").unwrap().as_deref(), Some(&b"1"[..]));
    drop(store);
    assert!(logs().iter().all(|file| !doubted.contains(file)), "{:?}", logs());
    assert_ne!(fs::read(folder.path().join("db/CURRENT")).unwrap(), manifest);
}
