//! Reads a backup of drafts, and finds what was deleted after it.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use aegis_crypto::Digest;
use aegis_drafting::{DeletionList, DraftsBackup, FOLDER};
use anyhow::{Context as _, Result};

use super::ended::store_folder;
use crate::offline::lists::deleted_drafts;

pub(super) struct SavedDrafts {
    pub(super) backup: DraftsBackup,
    pub(super) deletions: DeletionList,
}

/// Looks for lists of deletions beside all files that the operator has named, and reads the folder of a newer node.
pub(super) fn read(
    file: &Path,
    snapshot: &Path,
    newer: Option<&Path>,
    cluster: Digest,
) -> Result<SavedDrafts> {
    let backup = open(file, cluster)?;
    let mut deletions = DeletionList::default();
    for path in [file, snapshot].into_iter().chain(newer) {
        let (source, added) = if path.is_dir() {
            let folder = store_folder(path).join(FOLDER);
            let added = deletions.add_folder(folder.clone());
            (folder, added.map_err(Into::into))
        } else {
            let list = path.with_file_name(deleted_drafts(cluster));
            let added = add_list(&mut deletions, &list);
            (list, added)
        };
        added.with_context(|| format!("cannot read {}", source.display()))?;
    }
    Ok(SavedDrafts { backup, deletions })
}

/// Reads a backup with the list of deletions that a plan has.
pub(super) fn of_plan(file: &Path, lines: &str, cluster: Digest) -> Result<SavedDrafts> {
    let (backup, mut deletions) = (open(file, cluster)?, DeletionList::default());
    deletions.add_lines(lines)?;
    Ok(SavedDrafts { backup, deletions })
}

fn open(file: &Path, cluster: Digest) -> Result<DraftsBackup> {
    DraftsBackup::open(file, cluster)
        .with_context(|| format!("cannot restore the drafts in {}", file.display()))
}

fn add_list(deletions: &mut DeletionList, path: &Path) -> Result<()> {
    match fs::read_to_string(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        lines => Ok(deletions.add_lines(&lines?)?),
    }
}
