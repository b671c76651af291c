//! Saves the log of each [`World`](crate::World) while `make histories` runs the tests.

use std::path::PathBuf;

use aegis_crypto::Digest;
use aegis_ledger::{Entry, Genesis};

/// The recorder drops longer logs, which would fill the repository.
const LOG_BYTES_MAX: usize = 400_000;

/// Encoded entries with their times.
pub type EncodedLog = Vec<(u64, Vec<u8>)>;

/// The name of a test, a genesis document, and a log.
pub type RecordedLog = (String, Vec<u8>, EncodedLog);

pub fn folder_of_recorded_logs() -> Option<PathBuf> {
    std::env::var_os("AEGIS_RECORDED_LOGS").map(PathBuf::from)
}

/// Collects a log, and saves it when it is dropped.
#[derive(Clone)]
pub(crate) struct Recorder {
    folder: PathBuf,
    recorded: RecordedLog,
    bytes: usize,
}

impl Recorder {
    pub(crate) fn if_wanted(genesis: &Genesis) -> Option<Self> {
        let folder = folder_of_recorded_logs()?;
        let test = std::thread::current().name().unwrap_or_default().to_owned();
        let recorded = (test, genesis.bytes().to_vec(), Vec::new());
        Some(Self { folder, recorded, bytes: 0 })
    }

    pub(crate) fn add(&mut self, now: u64, entry: &Entry) {
        let entry = entry.clone().encode();
        self.bytes += entry.len();
        if self.bytes <= LOG_BYTES_MAX {
            self.recorded.2.push((now, entry));
        }
    }
}

impl Drop for Recorder {
    fn drop(&mut self) {
        if self.bytes <= LOG_BYTES_MAX {
            let bytes = postcard::to_vec(&self.recorded).unwrap();
            std::fs::write(self.folder.join(Digest::of(&bytes).to_string()), bytes).unwrap();
        }
    }
}
