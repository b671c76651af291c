//! Backups, the snapshots in them, and log files.

#![no_main]

// The whole crate of the node would double the time of the build.
#[expect(dead_code, reason = "nothing is written here")]
#[path = "../../src/offline/backup_file.rs"]
mod backup_file;
#[expect(dead_code, reason = "no store is read here")]
#[path = "../../src/node/stopped/log_file.rs"]
mod log_file;

use std::io::Read;

use aegis_storage::{BadSnapshot, SnapshotReader};
use backup_file::{BackupPart, BackupReader};

fn read_snapshot(input: impl Read) {
    drop(SnapshotReader::new(input).and_then(|reader| {
        reader.read(|chunk| {
            chunk.records().for_each(drop);
            Ok::<_, BadSnapshot>(())
        })
    }));
}

libfuzzer_sys::fuzz_target!(|bytes: &[u8]| {
    read_snapshot(bytes);
    // The fuzzer cannot guess the digest at the end.
    let sealed = [bytes, aegis_crypto::Digest::of(bytes).as_bytes()].concat();
    if let Ok((file, _)) = log_file::LogFile::decode(&sealed) {
        assert_eq!(file.encode().0, sealed);
    }
    let Ok((mut reader, _)) = BackupReader::new(bytes) else { return };
    while let Ok(Some(part)) = reader.next_part() {
        if part == BackupPart::Snapshot {
            read_snapshot(&mut reader);
        }
    }
});
