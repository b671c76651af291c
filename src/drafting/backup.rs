//! Backups of all objects.
//!
//! A backup is `MAGIC`, the cluster's id, a record with the key and one with the state of each object, an empty record,
//! and the SHA-256 of everything before it.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::File;
use std::io::{self, BufReader, Read, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use aegis_crypto::Digest;
use aegis_drafts::{Crdt, Delta};
use aegis_ledger::ProposalNo;
use futures::stream::{self, Stream};
use sha2::{Digest as _, Sha256};

use crate::deletions::DeletionList;
use crate::error::DraftingError;
use crate::files::append_object;
use crate::key::ObjectKey;
use crate::objects::Objects;
use crate::record;
use crate::service::Drafting;
use crate::summary::ObjectSummary;

const MAGIC: &[u8; 8] = b"AEGISDB1";
/// A piece of a backup ends with the first object that makes it larger than this.
const PIECE_BYTES: usize = 256 << 10;

#[derive(Debug, thiserror::Error)]
pub enum BackupError {
    #[error("it is not a backup of drafts; if it is encrypted, decrypt it first")]
    OtherFile,
    #[error("it is incomplete or damaged")]
    Damaged,
    #[error("it belongs to cluster {found}, not to cluster {expected}")]
    OtherCluster { found: Digest, expected: Digest },
    #[error(transparent)]
    Read(#[from] io::Error),
    #[error(transparent)]
    Write(#[from] DraftingError),
}

/// A backup that is being sent.
struct BackupProgress {
    /// The objects that are not sent yet.
    keys: Vec<ObjectKey>,
    piece: Vec<u8>,
    hasher: Sha256,
}

impl Drafting {
    /// Streams a backup. Writes continue meanwhile, so each object has its state at the time at which it is sent.
    pub async fn backup(
        self: Arc<Self>,
        cluster_id: Digest,
    ) -> Result<impl Stream<Item = Result<Vec<u8>, DraftingError>> + Send, DraftingError> {
        self.erase().await?;
        let begin = move |objects: &mut Objects| Ok(BackupProgress::begin(objects, cluster_id));
        let progress = self.worker.read(begin).await?;
        Ok(stream::try_unfold(Some(progress), move |progress| {
            let worker = Arc::clone(&self.worker);
            async move {
                match progress {
                    Some(progress) => worker.read(|it| progress.next_piece(it)).await.map(Some),
                    None => Ok(None),
                }
            }
        }))
    }
}

/// Writes a backup of the files of a stopped node.
pub fn write_folder_backup(dir: PathBuf, cluster_id: Digest, mut to: impl Write) -> Result<(), BackupError> {
    let mut objects = Objects::of_stopped_node(dir)?;
    let mut next = Some(BackupProgress::begin(&objects, cluster_id));
    while let Some(progress) = next {
        let (piece, rest) = progress.next_piece(&mut objects)?;
        to.write_all(&piece)?;
        next = rest;
    }
    Ok(())
}

impl BackupProgress {
    fn begin(objects: &Objects, cluster_id: Digest) -> Self {
        Self {
            keys: objects.live().map(|(key, _)| key.clone()).collect(),
            piece: [&MAGIC[..], cluster_id.as_bytes()].concat(),
            hasher: Sha256::new(),
        }
    }

    fn next_piece(mut self, objects: &mut Objects) -> Result<(Vec<u8>, Option<Self>), DraftingError> {
        let mut piece = std::mem::take(&mut self.piece);
        while piece.len() < PIECE_BYTES
            && let Some(key) = self.keys.pop()
        {
            append_object(&mut piece, &key, objects.get(&key)?);
        }
        if !self.keys.is_empty() {
            self.hasher.update(&piece);
            return Ok((piece, Some(self)));
        }
        record::append(&mut piece, &[]);
        self.hasher.update(&piece);
        piece.extend(self.hasher.finalize());
        Ok((piece, None))
    }
}

/// A file with a backup, every byte of which was checked.
pub struct DraftsBackup {
    path: PathBuf,
    cluster_id: Digest,
    /// The proposals of its threads and submitted drafts.
    pub(crate) proposals: BTreeSet<ProposalNo>,
}

impl DraftsBackup {
    /// Checks that a file is a complete backup of this cluster.
    pub fn open(path: &Path, cluster_id: Digest) -> Result<Self, BackupError> {
        let mut backup = Self { path: path.to_owned(), cluster_id, proposals: BTreeSet::new() };
        let mut proposals = BTreeSet::new();
        backup.each(|key, state| {
            let mut crdt = Crdt::default();
            crdt.merge(&state).map_err(|_| BackupError::Damaged)?;
            proposals.extend(ObjectSummary::new(&key, &crdt, 0).proposal);
            Ok(())
        })?;
        backup.proposals = proposals;
        Ok(backup)
    }

    /// Returns the objects of this backup that have changes which `saved` lacks, and that were not deleted.
    pub fn changed_since(&self, saved: Option<(&Self, &DeletionList)>) -> Result<Vec<ObjectKey>, BackupError> {
        let (mut states, mut changed) = (BTreeMap::new(), Vec::new());
        if let Some((backup, _)) = saved {
            backup.each(|key, state| {
                states.insert(key, state);
                Ok(())
            })?;
        }
        self.each(|key, state| {
            let mut crdt = Crdt::default();
            states.get(&key).map(|saved| crdt.merge(saved)).transpose().map_err(|_| BackupError::Damaged)?;
            // States that cannot be merged belong to different histories.
            let is_changed = !crdt.merge(&state).is_ok_and(|merged| !merged.changed);
            let is_deleted = saved.is_some_and(|(_, deletions)| deletions.objects.contains(&key));
            changed.extend((is_changed && !is_deleted).then_some(key));
            Ok(())
        })?;
        Ok(changed)
    }

    pub(crate) fn each(
        &self,
        mut visit: impl FnMut(ObjectKey, Delta) -> Result<(), BackupError>,
    ) -> Result<(), BackupError> {
        let mut input = HashingReader { input: BufReader::new(File::open(&self.path)?), hasher: Sha256::new() };
        if read_array(&mut input)? != Some(*MAGIC) {
            return Err(BackupError::OtherFile);
        }
        let found = Digest::from_bytes(read_array(&mut input)?.ok_or(BackupError::Damaged)?);
        if found != self.cluster_id {
            let expected = self.cluster_id;
            return Err(BackupError::OtherCluster { found, expected });
        }
        let mut next = || record::read(&mut input)?.ok_or(BackupError::Damaged);
        loop {
            let key = next()?;
            if key.is_empty() {
                break;
            }
            let key = postcard::from_bytes(&key).map_err(|_| BackupError::Damaged)?;
            let state = Delta::decode(&next()?).map_err(|_| BackupError::Damaged)?;
            visit(key, state)?;
        }
        let mut rest = Vec::new();
        input.input.take(64).read_to_end(&mut rest)?;
        if rest[..] == input.hasher.finalize()[..] { Ok(()) } else { Err(BackupError::Damaged) }
    }
}

/// Returns `None` if the input ends first.
fn read_array<const N: usize>(input: &mut impl Read) -> io::Result<Option<[u8; N]>> {
    let mut bytes = Vec::new();
    input.take(N as u64).read_to_end(&mut bytes)?;
    Ok(bytes.try_into().ok())
}

struct HashingReader {
    input: BufReader<File>,
    hasher: Sha256,
}

impl Read for HashingReader {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let count = self.input.read(buffer)?;
        self.hasher.update(&buffer[..count]);
        Ok(count)
    }
}
