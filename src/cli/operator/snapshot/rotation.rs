//! The names of the backups in a folder, and the removal of old ones. A backup of unknown origin is never removed.

use std::fs;
use std::io;
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_files::secret;
use aegis_offline::{BackupOrigin, ONE_FILE, SNAPSHOT};

use super::files;

/// The file name of a snapshot is this prefix, the time, and an extension. So the names sort by time.
const PREFIX: &str = "aegis-";
/// The length of the time in a file name, such as `20270131T030000Z`.
const TIME_CHARS: usize = 16;

/// Returns the path for a new snapshot. If this second has one already, it waits for the next.
pub(super) async fn next_file(folder: &Path) -> PathBuf {
    loop {
        let now = jiff::Timestamp::now().strftime("%Y%m%dT%H%M%SZ");
        let file = folder.join(format!("{PREFIX}{now}.{ONE_FILE}"));
        if [SNAPSHOT, ONE_FILE].iter().all(|it| !file.with_extension(it).exists()) {
            return file;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
}

/// What a rotation has done.
#[derive(Debug, Default)]
pub(super) struct Rotated {
    pub(super) removed: Vec<PathBuf>,
    /// The snapshots that stay because their origin is not known.
    pub(super) unknown: Vec<PathBuf>,
}

/// Keeps the `new` snapshot and the fresh ones of its cluster before it, `keep` in all, and removes the cluster's older
/// snapshots.
pub(super) fn rotate(new: &Path, origin: &BackupOrigin, keep: u16) -> io::Result<Rotated> {
    let (mut rotated, mut kept) = (Rotated::default(), 1);
    for snapshot in newest_first(secret::parent(new))? {
        let Some(found) = BackupOrigin::read(&snapshot) else {
            rotated.unknown.push(snapshot);
            continue;
        };
        // A later name comes from a clock that was ahead, and a later incarnation from the cluster after a restore.
        let is_older = snapshot.file_name() < new.file_name() && found.incarnation <= origin.incarnation;
        if found.cluster_id != origin.cluster_id || !is_older {
            continue;
        }
        if kept < keep {
            kept += u16::from(!found.stale);
        } else {
            files::remove_backup(&snapshot, found.cluster_id)?;
            rotated.removed.push(snapshot);
        }
    }
    Ok(rotated)
}

/// Returns true if the file was named by [`next_file`], and not by the operator.
pub(super) fn has_dated_name(path: &Path) -> bool {
    let parts = path.file_name().and_then(|name| name.to_str()?.strip_prefix(PREFIX)?.split_once('.'));
    parts.is_some_and(|(time, extension)| time.len() == TIME_CHARS && [SNAPSHOT, ONE_FILE].contains(&extension))
}

fn newest_first(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut snapshots = fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
    snapshots.retain(|path| has_dated_name(path));
    snapshots.sort_unstable_by(|one, other| other.cmp(one));
    Ok(snapshots)
}

#[cfg(test)]
mod tests {
    use aegis_crypto::Digest;
    use aegis_offline::erased_texts;

    use super::*;
    use crate::operator::backup_paths::drafts_file;

    const OURS: BackupOrigin =
        BackupOrigin { cluster_id: Digest::ZERO, incarnation: 1, stale: false, bytes: 4, index: 0, saved_at: None };

    /// Saves one snapshot a day, and rotates for that of the day `new`. Returns the days that were removed, and those of
    /// unknown origin.
    fn rotated(origins: &[Option<BackupOrigin>], new: usize, keep: u16) -> [Vec<usize>; 2] {
        let folder = tempfile::tempdir().unwrap();
        let in_folder = |name: &str| folder.path().join(name);
        let file = |day: usize| in_folder(&format!("aegis-2027011{day}T030000Z.snapshot"));
        for (day, origin) in origins.iter().enumerate() {
            fs::write(file(day), "data").unwrap();
            if day % 2 == 0 {
                fs::write(drafts_file(&file(day)), "drafts").unwrap();
            }
            if let Some(origin) = origin {
                origin.write(&file(day)).unwrap();
            }
        }
        let named_by_hand = in_folder("aegis-1-upgrade.snapshot");
        fs::write(&named_by_hand, "data").unwrap();
        OURS.write(&named_by_hand).unwrap();
        let shared = in_folder(&erased_texts(OURS.cluster_id));
        fs::write(&shared, "orders").unwrap();

        let Rotated { removed, unknown } = rotate(&file(new), &OURS, keep).unwrap();
        assert!(named_by_hand.exists() && shared.exists());
        for (day, file) in (0..origins.len()).map(file).enumerate() {
            assert_eq!(drafts_file(&file).exists(), file.exists() && day % 2 == 0);
            assert_eq!(file.exists(), !removed.contains(&file));
            assert!(file.exists() || !BackupOrigin::file_of(&file).exists());
        }
        [removed, unknown].map(|files| {
            let days = (0..origins.len()).filter(|day| files.contains(&file(*day)));
            days.collect()
        })
    }

    #[test]
    fn only_older_snapshots_of_the_same_cluster_are_removed() {
        let other = BackupOrigin { cluster_id: Digest::of("other"), ..OURS };
        let [earlier, later] = [0, 2].map(|incarnation| BackupOrigin { incarnation, ..OURS });
        let origins = [other, later, earlier, OURS, OURS, other, OURS, OURS, OURS];
        assert_eq!(rotated(&origins.map(Some), 6, 2), [vec![2, 3], vec![]]);
    }

    #[test]
    fn stale_and_unknown_snapshots_do_not_take_the_place_of_a_backup() {
        let stale = Some(BackupOrigin { stale: true, ..OURS });
        let changed = Some(BackupOrigin { bytes: 5, ..OURS });
        let origins = [None, stale, Some(OURS), changed, stale, Some(OURS)];
        assert_eq!(rotated(&origins, 5, 2), [vec![1], vec![0, 3]]);
    }
}
