//! The files that belong to a backup.

use std::path::{Path, PathBuf};
use std::{fs, io};

use aegis_crypto::Digest;
use aegis_offline::{BackupOrigin, deleted_drafts, erased_texts};

use crate::operator::backup_paths::{drafts_file, settings_file};

pub(super) struct BackupFile {
    pub(super) path: PathBuf,
    /// True if the file serves all backups of the cluster. It stays when one of them is removed.
    pub(super) is_shared: bool,
}

/// Returns the existing files of the backup with this snapshot, in the order in which they are uploaded and removed.
///
/// The snapshot comes after the files that a restore reads with it. So an uploaded snapshot never lacks them, and an
/// interrupted removal leaves the snapshot, by which the next one finds them.
pub(super) fn of_backup(snapshot: &Path, cluster: Digest) -> io::Result<Vec<BackupFile>> {
    let own = |path| BackupFile { path, is_shared: false };
    let shared = |name| BackupFile { path: snapshot.with_file_name(name), is_shared: true };
    let mut existing = Vec::new();
    for file in [
        shared(erased_texts(cluster)),
        shared(deleted_drafts(cluster)),
        own(drafts_file(snapshot)),
        own(settings_file(snapshot)),
        own(snapshot.to_owned()),
        own(BackupOrigin::file_of(snapshot)),
    ] {
        if file.path.try_exists()? {
            existing.push(file);
        }
    }
    Ok(existing)
}

pub(super) fn remove_backup(snapshot: &Path, cluster: Digest) -> io::Result<()> {
    of_backup(snapshot, cluster)?.into_iter().filter(|it| !it.is_shared).try_for_each(|it| fs::remove_file(it.path))
}
