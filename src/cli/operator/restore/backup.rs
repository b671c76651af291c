//! Brings each kind of source into one form: a checked snapshot, with the other files of its backup beside it.

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use aegis_files::secret;
use aegis_ledger::Genesis;
use aegis_offline::folder::CONFIG;
use aegis_offline::{
    BackupPart, BackupReader, ByteProgress, CountedBytes, SnapshotSummary, StoredData, back_up_folder, deleted_drafts,
    erased_texts, snapshot_summary, store_folder,
};

use super::decryption;
use super::scratch::ScratchFolder;
use crate::operator::backup_paths::{drafts_file, settings_file};
use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};

#[derive(Clone)]
pub(super) struct OpenedBackup {
    /// The name in messages.
    pub(super) name: String,
    pub(super) snapshot: PathBuf,
    /// The path after which the other files of the backup are named.
    pub(super) beside: PathBuf,
    pub(super) summary: SnapshotSummary,
    /// The folder in which the operator keeps the backup. `None` for the data of a node.
    pub(super) kept_in: Option<PathBuf>,
    /// Whether the tables are not those of a file that the operator could carry to a node.
    pub(super) is_copied: bool,
    /// The configuration of the node, if its folder is on this machine.
    pub(super) config: Option<PathBuf>,
    /// The writes that a node had only in its log.
    pub(super) unconfirmed: Vec<String>,
}

impl OpenedBackup {
    /// Opens a backup, a snapshot, or the folder of a stopped node.
    pub(super) fn open(
        console: &mut Console,
        scratch: &ScratchFolder,
        path: &Path,
        genesis: Option<&Genesis>,
        program: &[String],
    ) -> Result<Self, Failure> {
        let name = path.display().to_string();
        if !path.is_dir() {
            // The check of a file says best why it is no backup.
            if decryption::is_plain(path) || (program.is_empty() && (path.is_file() || !path.exists())) {
                return Self::of_file(console, scratch, path, name);
            }
            let opened = Self::of_stream(console, scratch, name, |to| decryption::copy(path, program, to))?;
            return Ok(Self { kept_in: path.is_file().then(|| secret::parent(path).to_owned()), ..opened });
        }
        if is_folder_of_backups(path) {
            return Err(Failure::say(Exit::Failed, format_args!("{name} is a folder without the data of a node"))
                .advise("if it has backups, name one of its files"));
        }
        let node = path.parent().filter(|_| path.ends_with("store")).unwrap_or(path);
        let write = |to: &mut dyn Write| back_up_folder(&store_folder(path), genesis, to).map_err(Failure::failed);
        let end = StoredData::read(&store_folder(path), genesis).map_err(Failure::failed)?.log_end;
        Ok(Self {
            unconfirmed: end.writes,
            config: Some(node.join(CONFIG)).filter(|file| file.exists()),
            ..Self::of_stream(console, scratch, name, write)?
        })
    }

    /// `write` writes a backup, such as one of a node's data.
    pub(super) fn of_stream(
        console: &mut Console,
        scratch: &ScratchFolder,
        name: String,
        write: impl FnOnce(&mut dyn Write) -> Result<(), Failure>,
    ) -> Result<Self, Failure> {
        let path = scratch.new_folder()?.join("node");
        let unwritten = || Failure::context(format!("cannot write {}", path.display()));
        let file = File::create_new(&path).map_err(unwritten())?;
        console.counting(&format!("reading {name}:"), |progress| write(&mut CountedBytes::new(file, progress)))?;
        let origin = format!("this file is a copy of what was read from {name}");
        let opened = Self::of_file(console, scratch, &path, name).map_err(|it| it.noting(&origin))?;
        fs::remove_file(&path).map_err(unwritten())?;
        Ok(Self { kept_in: None, is_copied: true, ..opened })
    }

    fn of_file(console: &mut Console, scratch: &ScratchFolder, file: &Path, name: String) -> Result<Self, Failure> {
        let summary = console.counting(&format!("checking {name}:"), |progress| snapshot_summary(file, progress))?;
        let mut snapshot = file.to_owned();
        if summary.backup.is_some() {
            snapshot = scratch.new_folder()?.join("backup.snapshot");
            let unpacked =
                console.counting(&format!("unpacking {name}:"), |progress| unpack(file, &summary, &snapshot, progress));
            unpacked.map_err(Failure::context(format!("cannot unpack {name} to {}", snapshot.display())))?;
        }
        Ok(Self {
            name,
            beside: snapshot.clone(),
            snapshot,
            summary,
            is_copied: false,
            kept_in: Some(secret::parent(file).to_owned()),
            config: None,
            unconfirmed: Vec::new(),
        })
    }

    /// Returns this backup with the later tables that `save` writes to a path.
    pub(super) fn with_tables(
        &self,
        console: &mut Console,
        scratch: &ScratchFolder,
        name: String,
        save: impl FnOnce(&Path) -> anyhow::Result<()>,
    ) -> Result<Self, Failure> {
        let snapshot = scratch.new_folder()?.join("replayed.snapshot");
        save(&snapshot).map_err(Failure::failed)?;
        let tables =
            console.counting(&format!("checking {name}:"), |progress| snapshot_summary(&snapshot, progress))?;
        let summary = SnapshotSummary { backup: self.summary.backup, lacks: self.summary.lacks.clone(), ..tables };
        Ok(Self { name, snapshot, summary, is_copied: true, ..self.clone() })
    }

    pub(super) fn drafts(&self) -> Option<PathBuf> {
        Some(drafts_file(&self.beside)).filter(|file| file.exists())
    }

    /// Returns the folders that may have lists of erased texts and of deleted drafts.
    pub(super) fn lists(&self) -> impl Iterator<Item = PathBuf> {
        [secret::parent(&self.beside).to_owned()].into_iter().chain(self.kept_in.clone())
    }

    pub(super) fn lacks(&self) -> impl Iterator<Item = String> {
        self.summary.lacks.iter().map(|part| format!("{} lacks {}, which could not be saved.", self.name, part.name()))
    }

    pub(super) fn unconfirmed_writes(&self) -> Option<String> {
        let writes = self.unconfirmed.join("\n  ");
        let name = &self.name;
        (!writes.is_empty()).then(|| format!("{name} has these writes only in its log. They are restored, but may never have been acknowledged:\n  {writes}"))
    }

    pub(super) fn unapplied(&self) -> Option<String> {
        let name = &self.name;
        let unapplied = self.summary.backup.map(|head| head.unapplied).filter(|count| *count > 0);
        unapplied.map(|count| {
            format!("the last {count} log entries of {name} were not applied, so the restore lacks them. They may have been acknowledged.")
        })
    }
}

pub(super) fn is_folder_of_backups(path: &Path) -> bool {
    path.is_dir() && store_folder(path) == path && !path.join("db").exists()
}

fn unpack(file: &Path, summary: &SnapshotSummary, snapshot: &Path, progress: ByteProgress<'_>) -> io::Result<()> {
    let (mut reader, _) = BackupReader::new(CountedBytes::new(File::open(file)?, progress))?;
    while let Some(part) = reader.next_part()? {
        let path = match part {
            _ if summary.lacks.contains(&part) => continue,
            BackupPart::Snapshot => snapshot.to_owned(),
            BackupPart::Drafts => drafts_file(snapshot),
            BackupPart::Settings => settings_file(snapshot),
            BackupPart::DeletedDrafts => snapshot.with_file_name(deleted_drafts(summary.cluster_id)),
            BackupPart::ErasedTexts => snapshot.with_file_name(erased_texts(summary.cluster_id)),
        };
        io::copy(&mut reader, &mut File::create_new(path)?)?;
    }
    Ok(())
}
