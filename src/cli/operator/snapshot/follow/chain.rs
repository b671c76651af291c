//! The log files that a follower has written and uploaded. Their names say where to go on after a restart.

use std::collections::VecDeque;
use std::fs::{self, File, OpenOptions, TryLockError};
use std::os::unix::fs::OpenOptionsExt as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_answers::cluster::{BackupKind, BackupReport};
use aegis_crypto::Digest;
use aegis_files::secret;
use aegis_offline::{BackupFolder, FullBackup, LogFile, LogName};
use jiff::{SignedDuration, Timestamp};
use serde::{Deserialize, Serialize};
use tokio::time::Instant;

use crate::operator::snapshot::filter::{FilteredFile, PieceSink as _};
use crate::operator::snapshot::save::TransferArgs;
use crate::terminal::failure::{Exit, Failure};

const BACKUP_AGE_MAX: SignedDuration = SignedDuration::from_hours(24);
/// A log below this size replays in seconds, however small its backup is.
const LOG_BYTES_MIN: u64 = 256 << 20;
/// A log file is small, so its program or its upload is given up after this time at the latest.
const PATIENCE_MAX: Duration = Duration::from_secs(20);

/// The log of one incarnation, without a gap.
pub(super) struct LogChain {
    pub(super) incarnation: u64,
    /// The index before its first entry.
    start: u64,
    pub(super) end: u64,
    previous: Digest,
    /// The files that are not uploaded yet.
    pub(super) backlog: VecDeque<LogName>,
    base: Option<FullBackup>,
    is_base_stored: bool,
    /// The index of the newest backup that is stored.
    stored_base: Option<u64>,
    /// The size of the log since `base`.
    bytes: u64,
}

impl LogChain {
    pub(super) fn restart_at(&mut self, index: u64) {
        (self.start, self.end, self.previous) = (index, index, Digest::ZERO);
    }

    pub(super) fn forget_removed_base(&mut self) {
        self.base.take_if(|it| !it.path.exists());
    }

    pub(super) fn unstored_base(&self) -> Option<&FullBackup> {
        self.base.as_ref().filter(|_| !self.is_base_stored)
    }

    pub(super) fn needs_backup(&self, now: Timestamp) -> bool {
        self.base.as_ref().map(|it| it.origin).is_none_or(|base| {
            base.index < self.start
                || self.bytes > base.bytes.max(LOG_BYTES_MIN)
                || base.saved_at.is_none_or(|at| now.duration_since(at).abs() > BACKUP_AGE_MAX)
        })
    }

    /// A log counts only with a backup from which it begins.
    pub(super) fn report(&self) -> BackupReport {
        let uploaded = self.backlog.front().map_or(self.end, |it| it.first - 1);
        BackupReport {
            kind: BackupKind::Log,
            incarnation: Some(self.incarnation),
            index: self.stored_base.map(|base| if base < self.start { base } else { base.max(uploaded) }),
            received: Some(self.end),
        }
    }
}

/// If this record is lost, a full backup is saved, and files are uploaded again.
#[derive(Default, Serialize, Deserialize)]
struct FollowerRecord {
    /// The digest of the program and the upload command, if a full backup and all later files were made with them. Another key
    /// or another store needs a full backup of its own.
    transfer: Option<Digest>,
    /// The last full backup that was uploaded.
    backup: Option<PathBuf>,
    /// The last entry of the last log file that was uploaded.
    log: u64,
}

pub(super) struct LogFolder {
    dir: PathBuf,
    /// The follower's own files have this path, and an extension.
    own: PathBuf,
    _lock: File,
    transfer: TransferArgs,
    record: FollowerRecord,
}

fn create(path: &Path) -> Result<File, Failure> {
    let file = OpenOptions::new().write(true).create(true).truncate(true).mode(secret::FILE_MODE).open(path);
    file.map_err(Failure::context(format!("cannot write in {}", secret::parent(path).display())))
}

fn digest_of(transfer: &TransferArgs) -> Digest {
    Digest::of(serde_json::json!([transfer.through, transfer.upload]).to_string())
}

impl LogFolder {
    pub(super) fn open(dir: &Path, cluster: Digest, transfer: &TransferArgs) -> Result<Self, Failure> {
        let own = dir.join(format!(".follower-{:.8}", cluster.to_string()));
        let lock = create(&own.with_extension("lock"))?;
        lock.try_lock().map_err(|error| match error {
            TryLockError::WouldBlock => Failure::say(
                Exit::Failed,
                format_args!("another follower of this cluster writes into {}", dir.display()),
            ),
            TryLockError::Error(error) => Failure::context(format!("cannot lock {}", dir.display()))(error),
        })?;
        let record = fs::read(own.with_extension("json")).ok().and_then(|bytes| serde_json::from_slice(&bytes).ok());
        let mut folder = Self {
            dir: dir.to_owned(),
            own,
            _lock: lock,
            transfer: transfer.clone(),
            record: record.unwrap_or_default(),
        };
        if folder.record.transfer.take_if(|it| *it != digest_of(transfer)).is_some() {
            folder.save_record()?;
        }
        Ok(folder)
    }

    /// A folder without files of this incarnation begins after `applied`.
    pub(super) fn resume(&self, files: &BackupFolder, incarnation: u64, applied: u64) -> LogChain {
        let base = files.backups.iter().rfind(|it| it.origin.incarnation == incarnation && !it.origin.stale);
        let base = base.filter(|_| self.record.transfer.is_some()).cloned();
        let base_index = base.as_ref().map(|it| it.origin.index);
        let last = files.logs_after(incarnation, 0).max_by_key(|it| it.last);
        let end = last.map(|it| it.last).or(base_index).unwrap_or(applied);
        let uploads = self.transfer.upload.is_some();
        let is_base_stored = !uploads
            || base.as_ref().is_some_and(|it| self.record.backup.as_deref() == it.path.file_name().map(Path::new));
        let later = files.logs_after(incarnation, base_index.unwrap_or(end));
        LogChain {
            incarnation,
            start: base.as_ref().filter(|it| files.reach_of(&it.origin) >= end).map_or(end, |it| it.origin.index),
            end,
            previous: last.map_or(Digest::ZERO, |it| it.digest),
            backlog: files.logs.iter().filter(|it| uploads && it.last > self.record.log).copied().collect(),
            stored_base: base_index.filter(|_| is_base_stored),
            bytes: later.filter_map(|it| fs::metadata(self.dir.join(it.to_string())).ok()).map(|it| it.len()).sum(),
            base,
            is_base_stored,
        }
    }

    fn patience(&self) -> Duration {
        self.transfer.patience().min(PATIENCE_MAX)
    }

    /// The file gets its name only when it is complete and on the disk.
    pub(super) async fn append(&self, chain: &mut LogChain, file: LogFile) -> Result<(), Failure> {
        let file = LogFile { previous: chain.previous, ..file };
        let ((bytes, digest), partial) = (file.encode(), self.own.with_extension("partial"));
        let (name, written) = (LogName::of(&file, digest), create(&partial)?);
        let mut filtered = FilteredFile::start(&written, &self.transfer.through, self.patience())?;
        filtered.put(&bytes).await?;
        filtered.finish().await?;
        if written.metadata().is_ok_and(|it| it.len() == 0) {
            return Err(Failure::say(Exit::Failed, "the program after -- has written nothing to standard output"));
        }
        let path = self.dir.join(name.to_string());
        let kept =
            written.sync_all().and_then(|()| fs::rename(&partial, &path)).and_then(|()| secret::sync_parent(&path));
        kept.map_err(Failure::context(format!("cannot write in {}", self.dir.display())))?;
        (chain.end, chain.previous) = (name.last, digest);
        chain.bytes += bytes.len() as u64;
        chain.backlog.extend(self.transfer.upload.as_ref().map(|_| name));
        Ok(())
    }

    /// Uploads in the order of the log, so that the store has no gap. It begins no file after `time`.
    pub(super) async fn upload(&mut self, chain: &mut LogChain, time: Duration) -> Result<(), Failure> {
        let end = Instant::now() + time;
        while let (Some(command), Some(name), true) =
            (&self.transfer.upload, chain.backlog.front(), Instant::now() < end)
        {
            command.upload(None, &self.dir.join(name.to_string()), self.patience()).await?;
            self.record.log = name.last;
            chain.backlog.pop_front();
            self.save_record()?;
        }
        Ok(())
    }

    pub(super) fn add_backup(
        &mut self,
        chain: &mut LogChain,
        backup: FullBackup,
        is_stored: bool,
    ) -> Result<(), Failure> {
        if backup.origin.incarnation != chain.incarnation {
            return Ok(());
        }
        if chain.unstored_base().is_none() {
            chain.bytes = 0;
        }
        let name = backup.path.file_name().map(PathBuf::from);
        chain.stored_base = is_stored.then_some(backup.origin.index).or(chain.stored_base);
        (chain.base, chain.is_base_stored) = (Some(backup), is_stored);
        if is_stored && self.transfer.upload.is_some() {
            self.record.backup = name;
        }
        self.record.transfer = Some(digest_of(&self.transfer));
        self.save_record()
    }

    fn save_record(&self) -> Result<(), Failure> {
        let text = serde_json::to_string(&self.record).map_err(Failure::failed)?;
        secret::replace(&self.own.with_extension("json"), &text).map_err(Failure::failed)
    }
}
