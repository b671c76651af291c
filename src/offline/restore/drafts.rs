//! Reads a backup of drafts, and finds what was deleted after it.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use aegis_crypto::Digest;
use aegis_drafting::{DeletionList, DraftsBackup};
use anyhow::{Context as _, Result};

use crate::lists::deleted_drafts;

pub(super) struct SavedDrafts {
    pub(super) backup: DraftsBackup,
    pub(super) deletions: DeletionList,
}

/// Reads a backup, and the lists of deletions in these folders.
pub(super) fn read(file: &Path, lists: &[PathBuf], cluster: Digest) -> Result<SavedDrafts> {
    let (backup, mut deletions) = (open(file, cluster)?, DeletionList::default());
    for list in lists.iter().map(|folder| folder.join(deleted_drafts(cluster))) {
        add_list(&mut deletions, &list).with_context(|| format!("cannot read {}", list.display()))?;
    }
    Ok(SavedDrafts { backup, deletions })
}

/// Reads a backup with the list of deletions that a plan has.
pub(super) fn of_plan(file: &Path, lines: &str, cluster: Digest) -> Result<SavedDrafts> {
    let (backup, mut deletions) = (open(file, cluster)?, DeletionList::default());
    deletions.add_lines(lines)?;
    Ok(SavedDrafts { backup, deletions })
}

/// Names the drafts, threads and shared objects of which another backup has changes that the saved one lacks.
pub(super) fn lost(other: &Path, saved: Option<&SavedDrafts>, cluster: Digest) -> Result<Vec<String>> {
    let changed = open(other, cluster)?.changed_since(saved.map(|it| (&it.backup, &it.deletions)))?;
    Ok(changed.iter().map(ToString::to_string).collect())
}

fn open(file: &Path, cluster: Digest) -> Result<DraftsBackup> {
    DraftsBackup::open(file, cluster).with_context(|| format!("cannot restore the drafts in {}", file.display()))
}

fn add_list(deletions: &mut DeletionList, path: &Path) -> Result<()> {
    match aegis_files::text::read(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        lines => Ok(deletions.add_lines(&lines?)?),
    }
}
