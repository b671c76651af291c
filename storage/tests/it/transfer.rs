//! Tests of the folder with snapshots, and of receiving a snapshot.

use std::fs;
use std::ops::ControlFlow;

use aegis_crypto::Digest;
use aegis_ledger::Table;
use aegis_storage::{ReceiveError, SaveError, SnapshotFile, Store, StoreOptions, tables_digest};

use crate::support::{DataFolder, append, applied, dump, put, records};

/// Creates a store with a complete snapshot, and also returns the snapshot's bytes.
fn source() -> (DataFolder, Store, SnapshotFile, Vec<u8>) {
    let folder = DataFolder::new();
    let store = folder.open();
    append(&store, records(0..10));
    store.commit_state(&[put(Table::Core, b"k", &[7; 500])], &applied(9)).unwrap();
    let (file, info) = store.snapshots().save(&store.view()).unwrap();
    let bytes = fs::read(&file.path).unwrap();
    assert_eq!((file.index, file.digest), (9, info.digest));
    assert_eq!(file.bytes, bytes.len() as u64);
    (folder, store, file, bytes)
}

#[test]
fn an_interrupted_transfer_continues_at_its_offset() {
    let (_source_folder, source, sent, bytes) = source();
    let folder = DataFolder::new();
    let store = folder.open();
    let (first, rest) = bytes.split_at(100);
    let mut receiver = store.snapshots().receive(sent.digest, sent.bytes).unwrap();
    assert_eq!(receiver.offset(), 0);
    assert_eq!(receiver.append(0, first).unwrap(), 100);
    drop((receiver, store));

    let store = folder.open();
    let mut receiver = store.snapshots().receive(sent.digest, sent.bytes).unwrap();
    assert_eq!(receiver.offset(), 100);
    assert!(matches!(receiver.append(0, first), Err(ReceiveError::Offset { expected: 100, found: 0 })));
    receiver.append(100, rest).unwrap();
    let verified = receiver.verify(|_| ()).unwrap();
    let info = verified.info.clone();
    let file = verified.keep().unwrap();
    assert_eq!(info.digest, sent.digest);
    assert_eq!(store.snapshots().latest().unwrap(), Some(file.clone()));
    store.install(&file.path).unwrap();
    assert_eq!(dump(&store.view()), dump(&source.view()));
}

fn digest_of(store: &Store) -> Digest {
    let digest = tables_digest(&store.view(), || ControlFlow::Continue(()));
    digest.unwrap().unwrap()
}

/// Sends a snapshot of `source` to `store`, which discards it. Returns the digest of its tables.
fn received_digest(source: &Store, store: &Store) -> Digest {
    let (sent, _) = source.snapshots().save(&source.view()).unwrap();
    let mut receiver = store.snapshots().receive(sent.digest, sent.bytes).unwrap();
    assert_eq!(receiver.offset(), 0, "a discarded file was kept");
    receiver.append(0, &fs::read(sent.path).unwrap()).unwrap();
    let verified = receiver.verify(|_| ()).unwrap();
    assert_eq!(store.snapshots().list().unwrap(), [], "it may be forged");
    let digest = verified.tables;
    verified.discard().unwrap();
    digest
}

/// Nodes of different versions compare these digests.
#[test]
fn the_digest_of_tables_has_not_changed() {
    let (_folder, source, ..) = source();
    assert_eq!(digest_of(&source).to_string(), "3717a3f59e759a515c5154ab9189c1e8a83fa7a5098d5c4c73ae27bba159d315");
    let folder = DataFolder::new();
    let store = folder.open();
    for _ in 0..2 {
        assert_eq!(received_digest(&source, &store), digest_of(&source));
    }
}

#[test]
fn a_changed_row_of_any_table_changes_the_digest_of_a_snapshot() {
    let (_folder, source, ..) = source();
    let folder = DataFolder::new();
    let store = folder.open();
    let mut digests = vec![digest_of(&source)];
    for table in Table::ALL {
        for value in [b"1", b"2"] {
            let changes = [put(table, b"row", value)];
            source.commit_state(&changes, &applied(9)).unwrap();
            let digest = received_digest(&source, &store);
            assert_eq!(digest, digest_of(&source), "{table:?}");
            assert!(!digests.contains(&digest), "{table:?}");
            digests.push(digest);
        }
    }
}

#[test]
fn another_snapshot_replaces_a_partial_one() {
    let (_folder, store, sent, bytes) = source();
    let dir = store.snapshots();
    let other = Digest::of("other");
    let mut receiver = dir.receive(other, 10).unwrap();
    receiver.append(0, b"12345").unwrap();
    assert!(matches!(dir.receive(sent.digest, 10), Err(ReceiveError::Busy)));
    drop(receiver);

    let mut receiver = dir.receive(sent.digest, sent.bytes).unwrap();
    receiver.append(0, &bytes[..50]).unwrap();
    drop(receiver);
    let receiver = dir.receive(other, 10).unwrap();
    assert_eq!(receiver.offset(), 0, "the partial file of the other snapshot was kept");
}

#[test]
fn a_transfer_with_a_wrong_size_or_digest_is_refused() {
    let (_folder, store, sent, bytes) = source();
    let dir = store.snapshots();
    fs::remove_file(&sent.path).unwrap();

    let mut receiver = dir.receive(sent.digest, sent.bytes).unwrap();
    let longer = [&bytes[..], &[0]].concat();
    assert!(matches!(receiver.append(0, &longer), Err(ReceiveError::Overrun { .. })));
    assert!(matches!(receiver.verify(|_| ()), Err(ReceiveError::Incomplete { found: 0, .. })));

    let mut receiver = dir.receive(Digest::of("other"), sent.bytes).unwrap();
    receiver.append(0, &bytes).unwrap();
    assert!(matches!(receiver.verify(|_| ()), Err(ReceiveError::OtherDigest { .. })));

    let mut damaged = bytes.clone();
    damaged[200] ^= 1;
    let mut receiver = dir.receive(sent.digest, sent.bytes).unwrap();
    receiver.append(0, &damaged).unwrap();
    assert!(matches!(receiver.verify(|_| ()), Err(ReceiveError::Bad(_))));
    let receiver = dir.receive(sent.digest, sent.bytes).unwrap();
    assert_eq!(receiver.offset(), 0, "the damaged bytes were kept");
    assert_eq!(dir.latest().unwrap(), None);
}

#[test]
fn only_free_space_limits_a_snapshot_unless_a_limit_is_configured() {
    let mut folder = DataFolder::new();
    let receive = |folder: &DataFolder, bytes| {
        let store = folder.open();
        store.snapshots().receive(Digest::of("it"), bytes).map(drop)
    };
    assert!(matches!(receive(&folder, 1 << 60), Err(ReceiveError::NoSpace { .. })));
    folder.options.snapshot_bytes_max = Some(1_000);
    receive(&folder, 1_000).unwrap();
    assert!(matches!(receive(&folder, 1_001), Err(ReceiveError::TooLarge { .. })));
}

#[test]
fn snapshots_do_not_use_the_reserved_disk_space() {
    let mut folder = DataFolder::new();
    folder.options.free_floor_bytes = u64::MAX / 2;
    let store = folder.open();
    assert!(matches!(store.snapshots().receive(Digest::of("large"), 10), Err(ReceiveError::NoSpace { .. })));
    append(&store, records(0..1));
    store.commit_state(&[], &applied(0)).unwrap();
    let outcome = store.snapshots().save(&store.view());
    assert!(matches!(outcome, Err(SaveError::Io(_))), "{outcome:?}");
    assert_eq!(store.snapshots().list().unwrap(), []);
}

#[test]
fn only_the_newest_snapshots_are_kept() {
    let (folder, store, _, _) = source();
    append(&store, records(10..20));
    for index in 10..15 {
        store.commit_state(&[], &applied(index)).unwrap();
        store.snapshots().save(&store.view()).unwrap();
    }
    let indices = |store: &Store| -> Vec<_> {
        let files = store.snapshots().list().unwrap();
        files.iter().map(|file| file.index).collect()
    };
    assert_eq!(folder.options.snapshots_kept, StoreOptions::default().snapshots_kept);
    assert_eq!(indices(&store), [13, 14]);
    drop(store);
    let snapshots = folder.path().join("snapshots");
    fs::write(snapshots.join(".abc.saving"), "left by a crash").unwrap();
    assert_eq!(indices(&folder.open()), [13, 14]);
    assert_eq!(fs::read_dir(snapshots).unwrap().count(), 2);
}
