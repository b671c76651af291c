//! Backups, and the snapshots in them.

#![no_main]

// The whole crate of the node would double the time of the build.
#[expect(dead_code, reason = "nothing is written here")]
#[path = "../../src/offline/backup_file.rs"]
mod backup_file;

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
    let Ok((mut reader, _)) = BackupReader::new(bytes) else { return };
    while let Ok(Some(part)) = reader.next_part() {
        if part == BackupPart::Snapshot {
            read_snapshot(&mut reader);
        }
    }
});
