//! Files disappear while the store is open.

use std::fs;
use std::sync::mpsc;

use aegis_ledger::Table;
use aegis_storage::Stopped;

use crate::support::{DataFolder, append, applied, put, records};

#[test]
fn each_needed_file_is_missed_until_it_is_back() {
    let folder = DataFolder::new();
    let store = folder.open();
    let current = folder.path().join("db/CURRENT");
    let manifest = current.with_file_name(fs::read_to_string(&current).unwrap().trim());
    let [wal, table] = ["log", "sst"].map(|kind| folder.db_files(kind).pop().unwrap());
    let paths = [current, manifest, wal, table, folder.path().join("synced"), folder.path()];
    for (index, path) in (0..).zip(paths) {
        fs::rename(&path, folder.beside("away")).unwrap();
        store.check_files().unwrap();
        assert!(store.lost_file().unwrap().starts_with(&path), "{path:?}");
        assert!(!store.space().unwrap().below_floor);
        fs::rename(folder.beside("away"), path).unwrap();
        store.check_files().unwrap();
        assert_eq!(store.lost_file(), None);
        append(&store, records(index..index + 1));
    }
}

#[test]
fn nothing_is_acknowledged_after_a_copy_has_replaced_the_log() {
    let folder = DataFolder::new();
    let store = folder.open();
    let wal = folder.db_files("log").pop().unwrap();
    fs::copy(&wal, folder.beside("copy")).unwrap();
    fs::rename(folder.beside("copy"), wal).unwrap();
    store.check_files().unwrap();
    let (done, answer) = mpsc::channel();
    store.append(records(0..1), Box::new(move |result| done.send(result).unwrap())).unwrap();
    drop(store);
    assert_eq!(answer.recv().unwrap(), Err(Stopped));
}

#[test]
fn files_that_the_store_deletes_itself_are_not_missed() {
    let folder = DataFolder::new();
    for index in 0..3 {
        let store = folder.open();
        append(&store, records(index..index + 1));
        for key in 0..20 {
            let change = put(Table::Core, &[key], &vec![7; 1 << 18]);
            store.commit_state(&[change], &applied(index)).unwrap();
            if key == 10 {
                store.request_committee_cleaning();
                store.clean_committee().unwrap();
            }
            store.check_files().unwrap();
            assert_eq!(store.lost_file(), None);
        }
    }
}
