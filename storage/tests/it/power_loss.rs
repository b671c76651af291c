//! After a power loss, each file has lost some of what was not synced, whatever the other files have kept.

use std::fs;
use std::ops::Range;

use aegis_ledger::Table;
use aegis_storage::OpenError;

use crate::support::{DataFolder, append, applied, flip, forget, put, read_all, record, records, write_committee};

/// A folder as it is right after RocksDB has begun a second log file, and before it has synced the first one.
struct TwoLogFiles {
    folder: DataFolder,
    /// The length of the first file before each entry was applied.
    lengths: Vec<usize>,
}

impl TwoLogFiles {
    fn new() -> Self {
        let original = DataFolder::new();
        let store = original.open();
        append(&store, records(0..10));
        let folder = original.crash_copy();
        let first = original.db_files("log").pop().unwrap();
        let lengths = Vec::from_iter((0..6).map(|index| {
            let length = fs::read(&first).unwrap().len();
            let change = put(Table::Core, &[index], &vec![7; 1 << 18]);
            store.commit_state(&[change], &applied(index.into())).unwrap();
            length
        }));
        drop(store);
        for stale in folder.db_files("log") {
            fs::remove_file(stale).unwrap();
        }
        for file in original.db_files("log").iter().filter(|it| **it >= first) {
            let copy = folder.path().join("db").join(file.file_name().unwrap());
            fs::copy(file, copy).unwrap();
        }
        assert_eq!(folder.db_files("log").len(), 2);
        Self { folder, lengths }
    }

    fn with_first_cut_at(&self, cut: usize, has_zeros: bool) -> DataFolder {
        let folder = self.folder.crash_copy();
        let first = &folder.db_files("log")[0];
        let mut bytes = fs::read(first).unwrap();
        if has_zeros {
            bytes[cut..].fill(0)
        } else {
            bytes.truncate(cut)
        }
        fs::write(first, bytes).unwrap();
        folder
    }
}

#[test]
fn the_tables_skip_no_entry_if_an_older_log_file_loses_its_end() {
    let files = TwoLogFiles::new();
    let whole = files.folder.crash_copy();
    assert_eq!(whole.open().read_applied().unwrap(), Some(applied(5)));
    for kept in [0, 3, 100, 40_000] {
        for has_zeros in [false, true] {
            let folder = files.with_first_cut_at(files.lengths[2] + kept, has_zeros);
            for _ in 0..2 {
                let store = folder.open();
                assert_eq!(store.read_applied().unwrap(), Some(applied(1)), "{kept} {has_zeros}");
                assert_eq!(read_all(&store), records(0..10));
            }
        }
    }
}

#[test]
fn a_half_written_record_before_an_empty_log_file_does_not_prevent_opening() {
    let files = TwoLogFiles::new();
    let folder = files.with_first_cut_at(files.lengths[2] + 100, true);
    fs::write(&folder.db_files("log")[1], []).unwrap();
    assert_eq!(folder.open().read_applied().unwrap(), Some(applied(1)));
}

#[test]
fn an_older_log_file_that_has_lost_a_synced_write_prevents_opening() {
    let files = TwoLogFiles::new();
    let folder = files.with_first_cut_at(files.lengths[0] - 20, true);
    assert!(matches!(folder.refusal(), OpenError::Corrupt { .. }));
}

#[test]
fn a_half_written_record_in_the_manifest_does_not_prevent_opening() {
    let folder = DataFolder::new();
    append(&folder.open(), records(0..3));
    let db = folder.path().join("db");
    let manifest = db.join(fs::read_to_string(db.join("CURRENT")).unwrap().trim());
    let written = fs::read(&manifest).unwrap();
    fs::write(manifest, [&written, &written[..10], &[0; 500]].concat()).unwrap();
    assert_eq!(read_all(&folder.open()), records(0..3));
}

#[test]
fn a_flipped_bit_in_the_manifest_prevents_opening() {
    let folder = DataFolder::new();
    append(&folder.open(), records(0..3));
    let db = folder.path().join("db");
    flip(&db.join(fs::read_to_string(db.join("CURRENT")).unwrap().trim()), 10);
    assert!(matches!(folder.refusal(), OpenError::Corrupt { .. }));
}

const PAGE: usize = 4 << 10;
const BLOCK: usize = 32 << 10;

fn log_length(folder: &DataFolder) -> usize {
    fs::read(folder.db_files("log").pop().unwrap()).unwrap().len()
}

/// Copies a folder, and overwrites a part of its log. The watermark is never synced, so it is lost too.
fn overwritten(folder: &DataFolder, part: Range<usize>, byte: u8) -> DataFolder {
    let copy = folder.crash_copy();
    let wal = copy.db_files("log").pop().unwrap();
    let mut bytes = fs::read(&wal).unwrap();
    bytes[part].fill(byte);
    fs::write(wal, bytes).unwrap();
    fs::copy(DataFolder::new().path().join("synced"), copy.path().join("synced")).unwrap();
    copy
}

#[test]
fn a_page_may_be_lost_until_a_later_batch_shows_that_it_was_synced() {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..3));
    let pages = [log_length(&folder)..PAGE, PAGE..2 * PAGE, BLOCK..BLOCK + PAGE];
    let change = put(Table::Core, b"k", &[7; BLOCK + 2 * PAGE]);
    store.commit_state(&[change], &applied(2)).unwrap();
    // The first batch needs no sync, and the power fails during the sync of the second.
    write_committee(&store, vec![forget("key")]);
    append(&store, records(3..4));
    for (page, byte) in pages.iter().flat_map(|page| [(page, 0), (page, 0x55)]) {
        let copy = overwritten(&folder, page.clone(), byte);
        append(&copy.open(), vec![record(3, "other")]);
        let store = copy.open();
        assert_eq!(read_all(&store)[..3], records(0..3));
        assert_eq!(read_all(&store)[3..], [record(3, "other")]);
        assert_eq!(store.read_applied().unwrap(), None);
    }
    append(&store, records(4..5));
    for page in pages {
        let error = overwritten(&folder, page, 0).refusal();
        assert!(matches!(error, OpenError::Corrupt { .. }), "{error}");
    }
}

#[test]
fn the_tables_skip_no_entry_if_a_lost_record_ends_with_its_block() {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..4));
    let apply = |index, bytes| {
        let change = put(Table::Core, b"k", &vec![7; bytes]);
        store.commit_state(&[change], &applied(index)).unwrap();
        log_length(&folder)
    };
    let (first, second) = (apply(0, 30_000), apply(1, 1_000));
    let overhead = second - first - 1_000;
    assert_eq!(apply(2, BLOCK - second - overhead), BLOCK);
    apply(3, 1);
    let copy = overwritten(&folder, second..BLOCK, 0);
    assert_eq!(copy.open().read_applied().unwrap(), Some(applied(1)));

    append(&store, records(4..5));
    append(&store, records(5..6));
    overwritten(&folder, second..BLOCK, 0).refusal();
}
