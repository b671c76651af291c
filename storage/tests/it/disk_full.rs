//! Tests with a full disk. Each test mounts a small file system in namespaces of its own.

use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Command;

use aegis_crypto::Digest;
use aegis_storage::{FatalError, ReceiveError, Store};
use aegis_testkit::rights;
use tempfile::TempDir;

use crate::support::{DataFolder, committee, forget, identity, keep, read_all, record, write_committee};

/// A small file system in memory (tmpfs), which is unmounted when this value is dropped.
struct TmpfsDisk {
    path: PathBuf,
}

impl TmpfsDisk {
    fn mount(path: &Path, mib: u32) -> Self {
        let status = Command::new("mount")
            .args(["-t", "tmpfs", "-o", &format!("size={mib}m"), "tmpfs"])
            .arg(path)
            .status()
            .unwrap();
        assert!(status.success());
        Self { path: path.to_owned() }
    }

    /// Fills the disk until only `left` bytes are free.
    fn fill(&self, left: u64) -> PathBuf {
        let stat = rustix::fs::statvfs(&self.path).unwrap();
        let path = self.path.join("filler");
        let file = File::create(&path).unwrap();
        let len = (stat.f_bavail * stat.f_frsize).saturating_sub(left);
        rustix::fs::fallocate(&file, rustix::fs::FallocateFlags::empty(), 0, len).unwrap();
        path
    }
}

impl Drop for TmpfsDisk {
    fn drop(&mut self) {
        let status = Command::new("umount").arg("-l").arg(&self.path).status();
        assert!(status.unwrap().success());
    }
}

/// A store on a disk of 32 MiB.
fn small_store() -> (DataFolder, TmpfsDisk) {
    let root = TempDir::new().unwrap();
    let disk = TmpfsDisk::mount(root.path(), 32);
    let mut folder = DataFolder::without_store(root);
    folder.options.memtable_bytes = 1 << 20;
    folder.options.wal_bytes = 2 << 20;
    folder.options.ballast_bytes = 4 << 20;
    folder.options.free_floor_bytes = 4 << 20;
    Store::create(&folder.path(), &identity()).unwrap();
    (folder, disk)
}

#[test]
fn low_disk_space_is_reported_until_space_is_freed() {
    if rights::ran_in_namespaces() {
        return;
    }
    let (folder, disk) = small_store();
    let store = folder.open();
    assert!(!store.is_low_on_space());
    let filler = disk.fill(2 << 20);
    while !store.is_low_on_space() {
        std::thread::yield_now();
    }
    assert!(store.space().unwrap().below_floor);
    crate::support::append(&store, vec![record(0, "small writes still succeed")]);
    assert_eq!(read_all(&store).len(), 1);
    fs::remove_file(filler).unwrap();
    while store.is_low_on_space() {
        std::thread::yield_now();
    }
    assert!(folder.fatal.lock().unwrap().is_empty());
}

#[test]
fn a_full_disk_stops_the_store_without_losing_writes() {
    if rights::ran_in_namespaces() {
        return;
    }
    let (folder, disk) = small_store();
    let store = folder.open();
    let ballast = folder.path().join("ballast");
    assert_eq!(fs::metadata(&ballast).unwrap().len(), 4 << 20);
    let filler = disk.fill(1 << 20);
    let payload = "x".repeat(64 << 10);
    let mut acknowledged = 0;
    loop {
        let (done, answer) = std::sync::mpsc::sync_channel(1);
        let done = Box::new(move |result| done.send(result).unwrap());
        let queued = store.append(vec![record(acknowledged, &payload)], done);
        if queued.is_err() || answer.recv().unwrap().is_err() {
            break;
        }
        acknowledged += 1;
    }
    drop(store);
    let fatal = folder.fatal.lock().unwrap().clone();
    assert!(matches!(fatal[..], [FatalError::NoSpace { .. }]), "{fatal:?}");
    assert!(!folder.path().join("failed").exists());
    assert!(ballast.exists(), "the failed store has freed space, which lets RocksDB write again");

    // RocksDB has given back its reserves. The start must do with the space of the ballast file alone.
    fs::remove_file(filler).unwrap();
    let filler = disk.fill(0);
    let store = folder.open();
    assert!(read_all(&store).len() as u64 >= acknowledged);
    drop(store);
    assert!(!ballast.exists(), "the ballast file is kept although too little space is free");

    fs::remove_file(filler).unwrap();
    let store = folder.open();
    assert!(ballast.exists());
    let next = store.log_bounds().last.unwrap() + 1;
    crate::support::append(&store, vec![record(next, "goes on")]);
}

#[test]
fn a_full_disk_loses_no_committee_records() {
    if rights::ran_in_namespaces() {
        return;
    }
    let (mut folder, disk) = small_store();
    // With a large memtable, the write to the log reaches the full disk first, and not a flush in the background.
    folder.options.memtable_bytes = 32 << 20;
    let store = folder.open();
    let filler = disk.fill(2 << 20);
    while !store.is_low_on_space() {
        std::thread::yield_now();
    }
    write_committee(&store, vec![keep("below the floor", "still taken")]);
    fs::remove_file(filler).unwrap();
    let filler = disk.fill(1 << 20);
    let value = "x".repeat(64 << 10);
    let mut expected = vec![("below the floor".to_owned(), "still taken".to_owned())];
    loop {
        let key = format!("record {:03}", expected.len());
        let (done, answer) = std::sync::mpsc::sync_channel(1);
        let done = Box::new(move |result| done.send(result).unwrap());
        let queued = store.committee_write(vec![keep(&key, &value)], done);
        if queued.is_err() || answer.recv().unwrap().is_err() {
            break;
        }
        expected.push((key, value.clone()));
    }
    drop(store);
    let fatal = folder.fatal.lock().unwrap().clone();
    assert!(matches!(fatal[..], [FatalError::NoSpace { .. }]), "{fatal:?}");
    assert!(expected.len() > 1, "no record was written before the disk was full");

    // Only the space of the deleted ballast file is free.
    let store = folder.open();
    assert!(committee(&store).starts_with(&expected));
    write_committee(&store, vec![forget("below the floor")]);
    fs::remove_file(filler).unwrap();
}

#[test]
fn receiving_a_snapshot_needs_space_for_its_tables() {
    if rights::ran_in_namespaces() {
        return;
    }
    let (folder, disk) = small_store();
    let store = folder.open();
    let _filler = disk.fill(14 << 20);
    let snapshots = store.snapshots();
    // 4 MiB must stay free. The file itself would fit on the disk, but its tables need twice its size.
    let outcome = snapshots.receive(Digest::of("large"), 6 << 20);
    assert!(matches!(outcome, Err(ReceiveError::NoSpace { .. })), "{outcome:?}");
    drop(outcome);
    snapshots.receive(Digest::of("small"), 2 << 20).unwrap();
}

#[test]
fn a_start_needs_no_more_space_than_the_memtables_have() {
    if rights::ran_in_namespaces() {
        return;
    }
    let (mut folder, disk) = small_store();
    (folder.options.memtable_bytes, folder.options.wal_bytes, folder.options.ballast_bytes) = (8 << 20, 8 << 20, 0);
    let store = folder.open();
    crate::support::append(&store, Vec::from_iter((0..16).map(|index| record(index, &"x".repeat(64 << 10)))));
    drop(store);
    let filler = disk.fill(512 << 10);
    let refusal = folder.try_open().unwrap_err().to_string();
    assert!(refusal.contains("free at least `storage.memtable_mib`"), "{refusal}");
    fs::remove_file(filler).unwrap();
    disk.fill(8 << 20);
    assert_eq!(read_all(&folder.open()).len(), 16);
}
