//! The files with the keys that a node has for a seat in the committee (ADR 85).
//!
//! ```text
//! seat-key.pem               the file that `committee.key` names
//! seat-keys/<n>.pem          further keys; a later one has a higher number
//! seat-keys/<kid>.replaced   the mark of a key that must never sign again
//! ```

use std::path::{Path, PathBuf};
use std::{fs, io};

use aegis_config::Config;
use aegis_crypto::{Jwk, PublicKey, SecretKey};
use aegis_files::secret::{self, SecretError};
use anyhow::{Context as _, Result, anyhow};

/// The first key of a node, and the folder with its later ones. Both are in the node's folder.
pub const SEAT_KEY: &str = "seat-key.pem";
pub const SEAT_KEYS: &str = "seat-keys";

#[derive(Clone)]
pub struct SeatKeyFiles {
    configured: Option<PathBuf>,
    folder: PathBuf,
}

#[derive(Clone)]
pub(crate) struct HeldKey {
    pub(crate) file: PathBuf,
    pub(crate) key: SecretKey,
    pub(crate) is_marked: bool,
}

#[derive(Default)]
pub struct HeldKeys {
    /// The newest key comes first.
    pub(crate) keys: Vec<HeldKey>,
    /// The errors of the files that cannot be read.
    pub(crate) faults: Vec<anyhow::Error>,
}

impl HeldKeys {
    pub fn usable(&self) -> Vec<Jwk> {
        self.keys.iter().filter(|it| !it.is_marked).map(|it| it.key.public().into()).collect()
    }
}

impl SeatKeyFiles {
    pub fn of(config: &Config) -> Self {
        let dir = config.file().map_or(config.storage.dir.as_path(), secret::parent);
        let folder = dir.join(SEAT_KEYS);
        Self { configured: config.committee.key.clone(), folder: std::path::absolute(&folder).unwrap_or(folder) }
    }

    /// Returns the files in a folder that has no configuration yet.
    pub fn in_folder(dir: &Path) -> Self {
        Self { configured: Some(dir.join(SEAT_KEY)).filter(|it| it.exists()), folder: dir.join(SEAT_KEYS) }
    }

    pub(crate) fn folder(&self) -> &Path {
        &self.folder
    }

    /// Fails if the key in `committee.key` cannot be read. Its file may be deleted once the node has had later keys.
    pub fn check(&self) -> Result<()> {
        self.configured().map_or(Ok(()), |file| read_key(file).map(drop))
    }

    fn configured(&self) -> Option<&PathBuf> {
        self.configured.as_ref().filter(|file| file.exists() || !self.folder.exists())
    }

    pub fn read(&self) -> HeldKeys {
        let mut held = HeldKeys::default();
        let later = self.later_files().map_err(|error| held.faults.push(error)).unwrap_or_default();
        for file in later.into_iter().chain(self.configured().cloned()) {
            match read_key(&file) {
                Ok(key) => held.keys.push(HeldKey { is_marked: self.mark_of(key.public()).exists(), file, key }),
                Err(error) => held.faults.push(error),
            }
        }
        held
    }

    pub fn later_files(&self) -> Result<Vec<PathBuf>> {
        let listed = fs::read_dir(&self.folder).and_then(|entries| entries.map(|it| Ok(it?.path())).collect());
        let mut files: Vec<PathBuf> = match listed {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
            listed => listed.with_context(|| format!("cannot list {}", self.folder.display()))?,
        };
        files.retain(|file| file.extension().is_some_and(|it| it == "pem"));
        files.sort_by_key(|file| (number_of(file), file.clone()));
        files.reverse();
        Ok(files)
    }

    pub fn create(&self) -> Result<Jwk> {
        let last = self.later_files()?.first().and_then(|file| number_of(file)).unwrap_or(0);
        let key = SecretKey::generate()?;
        self.create_folder()?;
        secret::replace(&self.folder.join(format!("{}.pem", last.saturating_add(1))), &key.to_pem())?;
        Ok(key.public().into())
    }

    /// The mark outlives the data folder, so a restore does not bring the key back.
    pub(crate) fn mark_replaced(&self, key: PublicKey) -> Result<()> {
        self.create_folder()?;
        Ok(secret::replace_public(&self.mark_of(key), "")?)
    }

    fn mark_of(&self, key: PublicKey) -> PathBuf {
        self.folder.join(format!("{}.replaced", key.kid()))
    }

    fn create_folder(&self) -> Result<(), SecretError> {
        match secret::create_folder(&self.folder) {
            Err(SecretError::Exists { .. }) => Ok(()),
            created => created,
        }
    }
}

fn number_of(file: &Path) -> Option<u64> {
    file.file_stem()?.to_str()?.parse().ok()
}

fn read_key(path: &Path) -> Result<SecretKey> {
    secret::read_key(path).map_err(|error| match error {
        SecretError::Read { source, .. } if source.kind() == io::ErrorKind::NotFound => anyhow!(
            "the key of this node's seat, {0}, is missing. If it is lost, make a new one with `aegis keygen {0}`, start the \
             node, and propose that key with `aegis committee rotate-key SEAT --public-key JWK`",
            path.display()
        ),
        error => error.into(),
    })
}
