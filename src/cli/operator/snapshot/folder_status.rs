//! `aegis snapshot status` for a folder: checks its files, and says to which moments it can return.

use std::fs;
use std::path::{Path, PathBuf};

use aegis_crypto::Digest;
use aegis_offline::{BackupFolder, FullBackup, LogFile, LogName, snapshot_summary};
use jiff::Timestamp;
use serde::Serialize;

use super::rotation::has_dated_name;
use crate::connection::context::Context;
use crate::operator::restore::decryption::is_plain;
use crate::terminal::console::{Console, plain};
use crate::terminal::failure::{Exit, Failure};

#[derive(Default, Serialize)]
struct FolderStatus {
    backups: Vec<BackupReach>,
    log_files: usize,
    /// The number of files that are not checked, because they are encrypted or packed.
    unchecked: usize,
    problems: Vec<String>,
}

#[derive(Serialize)]
struct BackupReach {
    file: PathBuf,
    cluster_id: Digest,
    incarnation: u64,
    index: u64,
    saved_at: Option<Timestamp>,
    /// The last entry of the log after it.
    log_index: u64,
    /// The time at which the file with this entry was written.
    log_written_at: Option<Timestamp>,
}

pub(super) fn run(context: &mut Context<'_>, dir: &Path) -> Result<(), Failure> {
    let unlisted = || Failure::context(format!("cannot list {}", dir.display()));
    let (mut status, mut strangers) = (FolderStatus::default(), None::<Vec<PathBuf>>);
    for cluster in BackupFolder::clusters(dir).map_err(unlisted())? {
        let files = BackupFolder::list(dir, cluster).map_err(unlisted())?;
        status.add(&mut context.console, dir, &files);
        strangers.get_or_insert_with(|| files.strangers.clone()).retain(|it| files.strangers.contains(it));
    }
    let strangers =
        strangers.ok_or_else(|| Failure::say(Exit::NotFound, format_args!("{} has no backup", dir.display())))?;
    status
        .problems
        .extend(strangers.iter().map(|it| format!("{} is renamed, damaged, or of another cluster", it.display())));
    context.console.show(&status, status.text())?;
    if status.problems.is_empty() { Ok(()) } else { Err(Failure::quiet(Exit::Negative)) }
}

fn read_log(dir: &Path, name: LogName) -> anyhow::Result<LogFile> {
    let (file, digest) = LogFile::decode(&fs::read(dir.join(name.to_string()))?)?;
    anyhow::ensure!(LogName::of(&file, digest) == name, "it has the content of another file");
    Ok(file)
}

impl FolderStatus {
    fn add(&mut self, console: &mut Console, dir: &Path, files: &BackupFolder) {
        // A follower saves a full backup when it begins to encrypt. Without one, a file that is not plain is damaged.
        let is_encrypted = files.backups.iter().any(|it| !is_plain(&it.path));
        for (place, FullBackup { path, origin }) in files.backups.iter().enumerate() {
            self.check(path, is_encrypted, || {
                Ok(console.counting("checking:", |progress| snapshot_summary(path, progress)).map(drop)?)
            });
            let log_index = files.reach_of(origin);
            // After a purge or a restore, the log begins anew. A backup with a name of the operator outlasts its log.
            let is_cut = |next: &&LogName| {
                let has_previous = || read_log(dir, **next).is_ok_and(|it| it.previous != Digest::ZERO);
                place + 1 == files.backups.len()
                    || (next.incarnation == origin.incarnation && has_dated_name(path) && has_previous())
            };
            let missing = files.first_beyond(log_index).filter(is_cut);
            self.problems.extend(missing.map(|next| next.missing_before(origin.incarnation, log_index)));
            let last = files.logs_after(origin.incarnation, origin.index).find(|it| it.last == log_index);
            let written_at = last.and_then(|it| fs::metadata(dir.join(it.to_string())).ok()?.modified().ok());
            self.backups.push(BackupReach {
                file: path.clone(),
                cluster_id: origin.cluster_id,
                incarnation: origin.incarnation,
                index: origin.index,
                saved_at: origin.saved_at,
                log_index,
                log_written_at: written_at.and_then(|time| time.try_into().ok()),
            });
        }
        self.problems.dedup();
        self.log_files += files.logs.len();
        for name in &files.logs {
            self.check(&dir.join(name.to_string()), is_encrypted, || read_log(dir, *name).map(drop));
        }
    }

    /// An empty file is no output of a program.
    fn check(&mut self, path: &Path, is_encrypted: bool, check: impl FnOnce() -> anyhow::Result<()>) {
        if is_encrypted && !is_plain(path) && fs::metadata(path).is_ok_and(|it| it.len() > 0) {
            self.unchecked += 1;
        } else if let Err(error) = check() {
            self.problems.push(format!("{}: {error:#}", path.display()));
        }
    }

    fn text(&self) -> String {
        let time = |time: Option<Timestamp>| String::from_iter(time.map(|it| format!(" at {it:.0}")));
        let mut lines = Vec::from_iter(self.backups.iter().map(|it| {
            let log = (it.log_index > it.index)
                .then(|| format!("; the log goes on to {}{}", it.log_index, time(it.log_written_at)));
            format!(
                "backup       {}, index {}{}{}",
                it.file.display(),
                it.index,
                time(it.saved_at),
                log.unwrap_or_default()
            )
        }));
        lines.push(format!("log files    {}", self.log_files));
        lines.extend((self.unchecked > 0).then(|| {
            format!(
                "NOT CHECKED  {} files that are encrypted; `aegis restore --dry-run` reads them through a program",
                self.unchecked
            )
        }));
        lines.extend(self.problems.iter().map(|it| format!("PROBLEM      {it}")));
        Vec::from_iter(lines.iter().map(|it| plain(it))).join("\n")
    }
}
