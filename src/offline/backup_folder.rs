//! A folder of full backups and log files. It is listed without a key, since the files may be encrypted.

use std::collections::BTreeSet;
use std::fmt;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};

use aegis_crypto::Digest;
use aegis_files::secret::{self, SecretError};
use aegis_node::stopped::LogFile;
use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::backup_file::BackupHead;
use crate::snapshot_status::position_of;

/// The extension of a backup that is one file.
pub const ONE_FILE: &str = "aegis";
pub const SNAPSHOT: &str = "snapshot";
const LOG: &str = "aegislog";

/// Where a backup came from.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct BackupOrigin {
    pub cluster_id: Digest,
    pub incarnation: u64,
    /// Whether the snapshot may lack acknowledged writes.
    pub stale: bool,
    /// The size of the file. If the file has another size now, this record does not describe it.
    pub bytes: u64,
    /// The snapshot has reached at least this log index.
    #[serde(default)]
    pub index: u64,
    #[serde(default)]
    pub saved_at: Option<Timestamp>,
}

impl BackupOrigin {
    pub fn file_of(backup: &Path) -> PathBuf {
        backup.with_extension("origin.json")
    }

    pub fn write(&self, backup: &Path) -> Result<(), SecretError> {
        secret::replace(&Self::file_of(backup), &format!("{}\n", serde_json::json!(self)))
    }

    /// A backup in one file names its own origin, unless it is encrypted. Returns `None` if the record beside any other is missing,
    /// unreadable, or describes another file.
    pub fn read(backup: &Path) -> Option<Self> {
        let bytes = fs::metadata(backup).ok()?.len();
        if let Ok(BackupHead { cluster_id, incarnation, stale, index, saved_at, .. }) = BackupHead::read(backup) {
            return Some(Self { cluster_id, incarnation, stale, bytes, index, saved_at: Some(saved_at) });
        }
        let origin: Self = serde_json::from_str(&aegis_files::text::read(Self::file_of(backup)).ok()?).ok()?;
        (bytes == origin.bytes).then_some(origin)
    }
}

#[derive(Clone, Debug)]
pub struct FullBackup {
    pub path: PathBuf,
    pub origin: BackupOrigin,
}

impl FullBackup {
    fn at(path: &Path) -> Option<Self> {
        let origin = match (BackupOrigin::read(path), position_of(path)) {
            (Some(origin), at) => BackupOrigin { index: at.map_or(origin.index, |it| it.index), ..origin },
            (None, at) => at.map(|at| BackupOrigin {
                cluster_id: at.cluster_id,
                incarnation: at.incarnation,
                stale: false,
                bytes: 0,
                index: at.index,
                saved_at: None,
            })?,
        };
        Some(Self { path: path.to_owned(), origin })
    }
}

/// The name of a log file. Names sort in the order of the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LogName {
    /// The first bytes of the cluster's id.
    cluster: [u8; 4],
    pub incarnation: u64,
    pub first: u64,
    pub last: u64,
    pub digest: Digest,
}

fn short(cluster: Digest) -> [u8; 4] {
    *cluster.as_bytes().first_chunk().expect("a digest is longer")
}

impl LogName {
    pub fn of(file: &LogFile, digest: Digest) -> Self {
        let (cluster, first) = (short(file.cluster_id), file.after.saturating_add(1));
        Self { cluster, incarnation: file.incarnation, first, last: file.last(), digest }
    }

    /// Says why a replay that has come to this index of an incarnation cannot go on with this file.
    pub fn missing_before(&self, incarnation: u64, index: u64) -> String {
        if self.incarnation == incarnation {
            format!("the entries {} to {} before {self} are missing", index + 1, self.first - 1)
        } else {
            format!("the full backup of the restored cluster before {self} is missing")
        }
    }

    fn parse(name: &str) -> Option<Self> {
        let parts = Vec::from_iter(name.strip_suffix(LOG)?.strip_suffix('.')?.split('-'));
        let ["log", cluster, incarnation, first, last, digest] = parts[..] else { return None };
        let parsed = Self {
            cluster: hex::decode(cluster).ok()?.try_into().ok()?,
            incarnation: incarnation.parse().ok()?,
            first: first.parse().ok()?,
            last: last.parse().ok()?,
            digest: digest.parse().ok()?,
        };
        (parsed.to_string() == name).then_some(parsed)
    }
}

impl fmt::Display for LogName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { cluster, incarnation, first, last, digest } = self;
        write!(f, "log-{}-{incarnation}-{first:016}-{last:016}-{digest}.{LOG}", hex::encode(cluster))
    }
}

/// The files of one cluster in a folder. The oldest come first.
#[derive(Debug, Default)]
pub struct BackupFolder {
    pub backups: Vec<FullBackup>,
    pub logs: Vec<LogName>,
    /// The files that look like backups or log files, but are of another cluster, or cannot be placed.
    pub strangers: Vec<PathBuf>,
}

impl BackupFolder {
    /// Returns the clusters that have a full backup in a folder.
    pub fn clusters(dir: &Path) -> io::Result<BTreeSet<Digest>> {
        let backups = shown_files(dir)?.into_iter().filter(|(_, name)| !name.contains(LOG));
        Ok(backups.filter_map(|(path, _)| Some(FullBackup::at(&path)?.origin.cluster_id)).collect())
    }

    pub fn list(dir: &Path, cluster: Digest) -> io::Result<Self> {
        let mut folder = Self::default();
        for (path, name) in shown_files(dir)? {
            if name.contains(LOG) {
                match LogName::parse(&name).filter(|it| it.cluster == short(cluster)) {
                    Some(log) => folder.logs.push(log),
                    None => folder.strangers.push(path),
                }
            } else {
                match FullBackup::at(&path) {
                    Some(backup) if backup.origin.cluster_id == cluster => folder.backups.push(backup),
                    None if path.extension().is_some_and(|it| it == ONE_FILE || it == SNAPSHOT) => {
                        folder.strangers.push(path);
                    }
                    _ => {}
                }
            }
        }
        folder.backups.sort_by_key(|it| (it.origin.incarnation, it.origin.index, it.path.clone()));
        folder.logs.sort_unstable();
        folder.strangers.sort();
        Ok(folder)
    }

    /// Returns the log files of an incarnation that have entries after this index.
    pub fn logs_after(&self, incarnation: u64, index: u64) -> impl Iterator<Item = &LogName> + Clone {
        self.logs.iter().filter(move |it| it.incarnation == incarnation && it.last > index)
    }

    /// Returns the last index up to which the log files continue a backup without a gap, as their names say.
    pub fn reach_of(&self, backup: &BackupOrigin) -> u64 {
        let logs = self.logs_after(backup.incarnation, backup.index);
        logs.fold(backup.index, |reach, log| if log.first <= reach + 1 { reach.max(log.last) } else { reach })
    }

    /// Returns the first log file of any incarnation that has a later entry. Indexes also grow with each restore.
    pub fn first_beyond(&self, index: u64) -> Option<&LogName> {
        self.logs.iter().find(|it| it.last > index)
    }

    /// Returns the files that no restore to `oldest` or a later time needs.
    pub fn expired(&self, oldest: Timestamp) -> (&[FullBackup], &[LogName]) {
        let is_base = |it: &FullBackup| !it.origin.stale && it.origin.saved_at.is_some_and(|at| at <= oldest);
        let Some(place) = self.backups.iter().rposition(is_base) else {
            return (&[], &[]);
        };
        let base = &self.backups[place].origin;
        let logs = self.logs.iter().take_while(|it| (it.incarnation, it.last) <= (base.incarnation, base.index));
        (&self.backups[..place], &self.logs[..logs.count()])
    }
}

/// Unfinished downloads are hidden.
fn shown_files(dir: &Path) -> io::Result<Vec<(PathBuf, String)>> {
    let mut files = Vec::new();
    for entry in fs::read_dir(dir)? {
        let (path, name) = entry.map(|it| (it.path(), it.file_name().to_string_lossy().into_owned()))?;
        files.extend((!name.starts_with('.') && (name.contains(LOG) || path.is_file())).then_some((path, name)));
    }
    Ok(files)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(incarnation: u64, first: u64, last: u64) -> LogName {
        LogName { cluster: [0; 4], incarnation, first, last, digest: Digest::of("file") }
    }

    fn backup(incarnation: u64, index: u64, second: i64) -> FullBackup {
        let saved_at = Timestamp::from_second(second).ok();
        let origin = BackupOrigin { cluster_id: Digest::ZERO, incarnation, stale: false, bytes: 0, index, saved_at };
        FullBackup { path: PathBuf::new(), origin }
    }

    #[test]
    fn only_what_no_kept_moment_needs_expires() {
        let folder = BackupFolder {
            backups: vec![backup(0, 5, 100), backup(0, 25, 200), backup(3, 1_000, 300)],
            logs: vec![log(0, 1, 20), log(0, 21, 30), log(0, 41, 50), log(3, 1_001, 1_010)],
            strangers: Vec::new(),
        };
        for (oldest, expected) in [(99, (0, 0)), (199, (0, 0)), (200, (1, 1)), (299, (1, 1)), (9_000, (2, 3))] {
            let (backups, logs) = folder.expired(Timestamp::from_second(oldest).unwrap());
            assert_eq!((backups.len(), logs.len()), expected, "{oldest}");
        }
        assert_eq!(Vec::from_iter(folder.backups.iter().map(|it| folder.reach_of(&it.origin))), [30, 30, 1_010]);
    }

    #[test]
    fn copies_and_files_of_other_clusters_are_strangers() {
        let (dir, own) = (tempfile::tempdir().unwrap(), log(0, 1, 20));
        let others = [format!("{own} (1)"), LogName { cluster: [1; 4], ..own }.to_string(), "a.aegis".to_owned()];
        for name in others.iter().chain([&own.to_string(), &"notes.txt".to_owned()]) {
            fs::write(dir.path().join(name), "").unwrap();
        }
        let folder = BackupFolder::list(dir.path(), Digest::ZERO).unwrap();
        assert_eq!((folder.logs, folder.strangers.len()), (vec![own], 3));
    }
}
