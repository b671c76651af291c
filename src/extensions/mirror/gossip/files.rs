//! The files of the gossip: `addresses.json`, and `forks/<id>.json` or `forks/<id>.retired.json` for each proof.
//!
//! The name keeps the kind of a proof, so that a committee cannot lower the alarm by retiring after a fork.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::{fs, io};

use aegis_files::secret;
use aegis_files::state::StateError;
use aegis_gossip::SavedAddress;
use aegis_verify::{CommitteeChain, ForkProof};

use super::KnownFork;
use super::addresses::MirrorUrl;

const ADDRESSES: &str = "addresses.json";
const FORKS: &str = "forks";
const RETIRED: &str = ".retired.json";

pub(super) struct GossipFiles {
    dir: PathBuf,
    /// The addresses in the file.
    addresses: Vec<SavedAddress<MirrorUrl>>,
    forks_written: usize,
}

impl GossipFiles {
    /// Reads the files, and verifies the proofs again.
    pub(super) fn open(dir: &Path, trusted: &CommitteeChain) -> Result<(Self, Vec<KnownFork>), StateError> {
        let forks = read_forks(&dir.join(FORKS), trusted)?;
        let path = dir.join(ADDRESSES);
        let addresses = match fs::read(&path) {
            Ok(bytes) => serde_json::from_slice(&bytes).map_err(StateError::at(&path))?,
            Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
            Err(error) => return Err(StateError::at(&path)(error)),
        };
        let files = Self { dir: dir.to_owned(), addresses, forks_written: forks.len() };
        Ok((files, forks))
    }

    pub(super) fn addresses(&self) -> &[SavedAddress<MirrorUrl>] {
        &self.addresses
    }

    /// Writes the proofs that were added to the end of the list.
    pub(super) fn save_forks(&mut self, forks: &[KnownFork]) -> Result<(), StateError> {
        for KnownFork { proven, is_retired } in forks.iter().skip(self.forks_written) {
            let ending = if *is_retired { RETIRED } else { ".json" };
            let path = self.dir.join(FORKS).join(format!("{}{ending}", proven.id));
            if !write_if_room(&path, &proven.proof.to_text())? {
                break;
            }
            self.forks_written += 1;
        }
        Ok(())
    }

    pub(super) fn save_addresses(&mut self, mut addresses: Vec<SavedAddress<MirrorUrl>>) -> Result<(), StateError> {
        addresses.sort_by(|one, other| one.address.cmp(&other.address));
        if addresses == self.addresses {
            return Ok(());
        }
        let text = serde_json::to_string(&addresses).expect("an address has only text keys");
        if write_if_room(&self.dir.join(ADDRESSES), &text)? {
            self.addresses = addresses;
        }
        Ok(())
    }
}

fn read_forks(folder: &Path, trusted: &CommitteeChain) -> Result<Vec<KnownFork>, StateError> {
    let made = fs::create_dir_all(folder).and_then(|()| secret::sync_parent(folder));
    let entries = made.and_then(|()| fs::read_dir(folder));
    let mut forks = Vec::new();
    for entry in entries.map_err(StateError::at(folder))? {
        let path = entry.map_err(StateError::at(folder))?.path();
        // A crash can leave a temporary file behind.
        if path.extension().is_none_or(|ending| ending != "json") {
            continue;
        }
        let bytes = fs::read(&path).map_err(StateError::at(&path))?;
        let proven = ForkProof::parse(&bytes).and_then(|proof| proof.verify(trusted));
        forks.push(KnownFork {
            proven: proven.map_err(StateError::at(&path))?,
            is_retired: path.to_string_lossy().ends_with(RETIRED),
        });
    }
    forks.sort_by_key(|fork| (fork.is_retired, fork.proven.id));
    forks.dedup_by_key(|fork| fork.proven.id);
    Ok(forks)
}

/// Returns false if the disk is full. The mirror then goes on from memory, and writes the file later.
fn write_if_room(path: &Path, text: &str) -> Result<bool, StateError> {
    let Err(error) = secret::replace_public(path, text) else {
        return Ok(true);
    };
    let cause = error.source().and_then(|it| it.downcast_ref::<io::Error>());
    match cause.map(io::Error::kind) {
        Some(io::ErrorKind::StorageFull | io::ErrorKind::QuotaExceeded) => Ok(false),
        _ => Err(error.into()),
    }
}
