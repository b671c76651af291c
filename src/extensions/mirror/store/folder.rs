//! The folder of a mirror: its lock, its key, its incarnations, and the proposals that its operator has removed.

use std::fs::{self, File, TryLockError};
use std::path::{Path, PathBuf};

use aegis_crypto::{Digest, SecretKey};
use aegis_files::secret::{self, SecretError};
use aegis_ledger::ProposalNo;
use aegis_verify::Epochs;
use serde::{Deserialize, Serialize};

use super::closings::ClosingRecords;
use super::disk::{self, FileResult, Incoming, MirrorFileError};
use super::incarnation::IncarnationCopy;
use super::records::ClosingContent;

/// The version of the folder's format.
const VERSION: u32 = 1;
const IDENTITY: &str = "mirror.json";
const KEY: &str = "cosigner.pem";
const INCOMING: &str = "incoming";
const INCARNATIONS: &str = "incarnations";
const FORGOTTEN: &str = "forgotten";

/// A folder cannot be used for a mirror.
#[derive(Debug, thiserror::Error)]
pub enum MirrorFolderError {
    #[error(transparent)]
    File(#[from] MirrorFileError),
    #[error(transparent)]
    Key(#[from] SecretError),
    #[error("cannot create a key")]
    NoRandomness(#[source] Box<dyn std::error::Error + Send + Sync>),
    #[error("another mirror is using {}", .0.display())]
    InUse(PathBuf),
    #[error("{} is not the folder of a mirror; name that with --dir", .0.display())]
    NoMirror(PathBuf),
    #[error("the copy has no incarnation {0} that a restore has ended")]
    NotFormer(u64),
    #[error("{} has other files; name an empty folder with --dir", .0.display())]
    NotEmpty(PathBuf),
    #[error("{} has a copy of the cluster {found}, but the genesis document is that of {expected}", path.display())]
    OtherCluster { path: PathBuf, found: Digest, expected: Digest },
    #[error("{} has the format {found}, but this program knows only format {VERSION}", path.display())]
    Version { path: PathBuf, found: u32 },
}

#[derive(Serialize, Deserialize)]
struct FolderIdentity {
    version: u32,
    cluster: Digest,
    incarnation: u64,
}

/// The folder of a mirror, which no other process uses while this value exists.
#[derive(Debug)]
pub(crate) struct MirrorFolder {
    root: PathBuf,
    cluster: Digest,
    pub(crate) incoming: Incoming,
    _lock: File,
}

impl MirrorFolder {
    /// Opens or creates the folder. Also returns the incarnation that the mirror follows.
    pub(crate) fn open(root: &Path, cluster: Digest) -> Result<(Self, u64), MirrorFolderError> {
        disk::create_folder(root)?;
        let lock = lock(root)?.ok_or_else(|| MirrorFolderError::InUse(root.to_owned()))?;
        let identity = read_identity(root)?;
        // `lost+found` is there if the folder is a file system of its own.
        let is_foreign = |name: &String| ![INCOMING, "lost+found"].contains(&name.as_str());
        match &identity {
            None if disk::names_in(root)?.iter().any(is_foreign) => {
                return Err(MirrorFolderError::NotEmpty(root.to_owned()));
            }
            Some(identity) if identity.cluster != cluster => {
                return Err(MirrorFolderError::OtherCluster {
                    path: root.to_owned(),
                    found: identity.cluster,
                    expected: cluster,
                });
            }
            _ => {}
        }
        let folder =
            Self { root: root.to_owned(), cluster, incoming: Incoming::open(&root.join(INCOMING))?, _lock: lock };
        if identity.is_none() {
            folder.follow(0)?;
        }
        disk::create_folder(&root.join(FORGOTTEN))?;
        Ok((folder, identity.map_or(0, |it| it.incarnation)))
    }

    /// Saves the incarnation that the mirror follows.
    pub(crate) fn follow(&self, incarnation: u64) -> FileResult<()> {
        let identity = FolderIdentity { version: VERSION, cluster: self.cluster, incarnation };
        let path = self.root.join(IDENTITY);
        self.incoming.write_json(&path, &identity)
    }

    /// Reads the key with which the mirror cosigns, or creates it.
    pub(crate) fn key(&self) -> Result<SecretKey, MirrorFolderError> {
        let path = self.root.join(KEY);
        if !path.exists() {
            let key = SecretKey::generate().map_err(|error| MirrorFolderError::NoRandomness(error.into()))?;
            secret::replace(&path, &key.to_pem())?;
        }
        Ok(secret::read_key(&path)?)
    }

    /// The numbers of the incarnations that have a copy here.
    pub(crate) fn incarnations(&self) -> FileResult<Vec<u64>> {
        incarnations(&self.root)
    }

    pub(crate) fn incarnation(&self, number: u64, first: &Epochs) -> FileResult<IncarnationCopy> {
        let root = incarnation_folder(&self.root, number);
        IncarnationCopy::open(root, number, &self.incoming, first)
    }

    pub(crate) fn forgotten(&self) -> ForgottenProposals {
        ForgottenProposals(self.root.join(FORGOTTEN))
    }
}

/// Returns `None` if another process has the lock.
fn lock(root: &Path) -> FileResult<Option<File>> {
    let folder = File::open(root).map_err(MirrorFileError::at(root))?;
    match folder.try_lock() {
        Ok(()) => Ok(Some(folder)),
        Err(TryLockError::WouldBlock) => Ok(None),
        Err(TryLockError::Error(error)) => Err(MirrorFileError::at(root)(error)),
    }
}

fn read_identity(root: &Path) -> Result<Option<FolderIdentity>, MirrorFolderError> {
    match disk::read_json::<FolderIdentity>(&root.join(IDENTITY))? {
        Some(identity) if identity.version != VERSION => {
            Err(MirrorFolderError::Version { path: root.to_owned(), found: identity.version })
        }
        identity => Ok(identity),
    }
}

fn incarnations(root: &Path) -> FileResult<Vec<u64>> {
    let names = disk::names_in(&root.join(INCARNATIONS))?;
    let mut numbers: Vec<u64> = names.iter().filter_map(|it| it.parse().ok()).collect();
    numbers.sort_unstable();
    Ok(numbers)
}

fn incarnation_folder(root: &Path, number: u64) -> PathBuf {
    root.join(INCARNATIONS).join(number.to_string())
}

/// The proposals whose texts the operator has removed. Another process can add to them at any time.
#[derive(Clone, Debug)]
pub(crate) struct ForgottenProposals(PathBuf);

impl ForgottenProposals {
    pub(crate) fn has(&self, no: ProposalNo) -> FileResult<bool> {
        let path = self.0.join(no.to_string());
        fs::exists(&path).map_err(MirrorFileError::at(&path))
    }

    /// Returns each proposal, with its incarnation if it is forgotten only there.
    pub(crate) fn all(&self) -> FileResult<Vec<(ProposalNo, Option<u64>)>> {
        let read = |name: &String| match name.split_once('.') {
            Some((no, former)) => Some((no.parse().ok()?, Some(former.parse().ok()?))),
            None => Some((name.parse().ok()?, None)),
        };
        Ok(disk::names_in(&self.0)?.iter().filter_map(read).collect())
    }

    fn add(&self, no: ProposalNo, former: Option<u64>) -> FileResult<()> {
        let name = former.map_or(no.to_string(), |former| format!("{no}.{former}"));
        let path = self.0.join(name);
        let created = File::create(&path).and_then(|_| secret::sync_parent(&path));
        created.map_err(MirrorFileError::at(&path))
    }
}

/// What [`forget`] has done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ForgetOutcome {
    Removed,
    /// The copy has no closing of the proposal.
    NotCopied,
    /// A mirror is running. It serves the text no more, and removes it when it syncs next.
    Hidden,
}

/// Removes the text of a proposal from the mirror in a folder, and keeps the mirror from ever fetching it again. With a
/// `former` incarnation, it removes only that one's text, since a restored cluster uses the ids of lost proposals again.
/// Fails if the folder is not that of a mirror, or cannot be written.
pub fn forget(root: &Path, no: ProposalNo, former: Option<u64>) -> Result<ForgetOutcome, MirrorFolderError> {
    read_identity(root)?.ok_or_else(|| MirrorFolderError::NoMirror(root.to_owned()))?;
    let mut numbers = incarnations(root)?;
    if let Some(former) = former {
        if !numbers.contains(&former) || numbers.last() == Some(&former) {
            return Err(MirrorFolderError::NotFormer(former));
        }
        numbers = vec![former];
    }
    ForgottenProposals(root.join(FORGOTTEN)).add(no, former)?;
    let Some(_lock) = lock(root)? else {
        return Ok(ForgetOutcome::Hidden);
    };
    let incoming = Incoming::open(&root.join(INCOMING))?;
    let mut outcome = ForgetOutcome::NotCopied;
    for number in numbers {
        let mut records = ClosingRecords::open(&incarnation_folder(root, number), &incoming)?;
        if !records.proposal(no)?.closings.is_empty() {
            records.remove_texts(no, &ClosingContent::Forgotten)?;
            outcome = ForgetOutcome::Removed;
        }
    }
    Ok(outcome)
}
