//! Collects the backup and all newer data, and makes the plan from them. Every kind of restore goes through here.

use std::cmp::Reverse;
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use aegis_files::secret;
use aegis_ledger::{Genesis, LearnerRecord, Level};
use aegis_node::folder::ClusterFolder;
use aegis_node::offline::{
    NewerSource, RestoreInput, RestorePlan, RestoredFiles, SavedMember, SnapshotSummary, position_of, restores_before,
};
use clap::Args;

use super::backup::OpenedBackup;
use super::scratch::ScratchFolder;
use crate::operator::backup_paths::{ONE_FILE, SNAPSHOT, drafts_file};
use crate::operator::old_nodes::OldNodes;
use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};

#[derive(Debug, Args)]
pub(super) struct SourceArgs {
    /// Further data from after the backup: a stopped node's folder, another backup, or a file from `aegis audit export`
    ///
    /// The restore repeats the erasures, revocations and stricter rules that it shows.
    #[arg(long, value_name = "PATH", hide_short_help = true)]
    newer: Option<PathBuf>,
    /// Take no later changes from the nodes' data and from other backups, as after a node has lied
    ///
    /// The lists of erased texts beside the backup, and --newer, still count.
    #[arg(long, hide_short_help = true)]
    pub(super) only_backup: bool,
    /// The file with drafts, comments and shared state; by default that of the backup
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    drafts: Option<PathBuf>,
}

pub(super) struct RestoreSources {
    pub(super) scratch: ScratchFolder,
    pub(super) backup: OpenedBackup,
    pub(super) old: OldNodes,
    /// The members that `--newer` shows, or else the backup.
    pub(super) members: Vec<SavedMember>,
    /// The summaries of all newer data, apart from an export of the audit log.
    pub(super) later: Vec<SnapshotSummary>,
    /// The highest level that all nodes accept.
    pub(super) level_max: Level,
    pub(super) roles: Vec<(u64, LearnerRecord)>,
    newer: Vec<NewerSource>,
    doubted: Vec<(String, PathBuf)>,
    drafts: Option<PathBuf>,
    lists: BTreeSet<PathBuf>,
}

impl RestoreSources {
    pub(super) fn new(
        console: &mut Console,
        scratch: ScratchFolder,
        backup: OpenedBackup,
        args: &SourceArgs,
        mut old: OldNodes,
    ) -> Result<Self, Failure> {
        let cluster = backup.summary.cluster_id;
        old.add_backup(&backup.snapshot, cluster)?;
        old.add_configs(&backup.config, cluster)?;
        old.warnings.extend(backup.lacks().chain(backup.unapplied()));
        let beside = Some(drafts_file(&backup.snapshot)).filter(|file| file.exists());
        let named = [&args.drafts, &args.newer].into_iter().flatten().filter(|path| path.is_file());
        let mut sources = Self {
            members: backup.summary.members.clone(),
            later: Vec::new(),
            level_max: Level::LATEST,
            newer: Vec::new(),
            doubted: Vec::new(),
            roles: Vec::new(),
            drafts: args.drafts.clone().or(beside),
            lists: backup.lists().chain(named.map(|file| secret::parent(file).to_owned())).collect(),
            scratch,
            backup,
            old,
        };
        if let Some(path) = &args.newer {
            sources.add_named(console, path)?;
        }
        if let Some(folder) = &sources.backup.kept_in {
            sources.old.add_newest_in(folder, &sources.backup.summary)?;
        }
        Ok(sources)
    }

    fn add_named(&mut self, console: &mut Console, path: &Path) -> Result<(), Failure> {
        if !path.is_dir() && position_of(path).is_none() {
            let name = path.display().to_string();
            self.newer.push(NewerSource { path: path.to_owned(), name, is_required: true, is_final: true });
            return Ok(());
        }
        let newer =
            OpenedBackup::open(console, &mut self.scratch, path).map_err(|failure| failure.ending(Exit::Failed))?;
        self.members.clone_from(&newer.summary.members);
        self.add(newer, true, true)
    }

    fn add(&mut self, newer: OpenedBackup, is_required: bool, is_final: bool) -> Result<(), Failure> {
        let cluster = self.backup.summary.cluster_id;
        self.old.add_later(&newer.snapshot, &newer.name, cluster)?;
        self.old.add_configs(&newer.config, cluster)?;
        self.old.restores = self.old.restores.max(restores_before(newer.summary.index));
        self.lists.extend(newer.lists());
        self.old.warnings.extend(newer.lacks());
        let at = self.later.partition_point(|it| it.index <= newer.summary.index);
        self.newer.insert(at, NewerSource { path: newer.snapshot, name: newer.name, is_required, is_final });
        self.later.insert(at, newer.summary);
        Ok(())
    }

    /// Adds the newest backup of each incarnation from the folder of this one.
    pub(super) fn add_backups(&mut self, console: &mut Console) -> Result<(), Failure> {
        let Some(folder) = &self.backup.kept_in else {
            return Ok(());
        };
        let entries = fs::read_dir(folder).and_then(Iterator::collect::<Result<Vec<_>, _>>);
        let entries = entries.map_err(Failure::context(format!("cannot list {}", folder.display())))?;
        // Unfinished downloads are hidden.
        let shown = entries.iter().filter(|it| !it.file_name().to_string_lossy().starts_with('.'));
        let files = BTreeSet::from_iter(shown.map(fs::DirEntry::path).filter(|path| path.is_file()));
        let SnapshotSummary { cluster_id, index, .. } = self.backup.summary;
        let (mut found, mut unread) = (Vec::new(), Vec::new());
        for file in files {
            match position_of(&file) {
                Some(at) => found.extend((at.cluster_id == cluster_id && at.index > index).then_some((at, file))),
                None => {
                    unread.extend(file.extension().is_some_and(|it| it == ONE_FILE || it == SNAPSHOT).then_some(file))
                }
            }
        }
        self.old.warnings.extend(unread.last().map(|last| {
            format!(
                "backups that are encrypted or damaged were not read: {}, such as {}. Decrypt the newest one into this folder, so that\nthe restore knows its revocations and settings.",
                unread.len(), last.display()
            )
        }));
        found.sort_by_key(|(at, _)| Reverse(at.index));
        for (at, file) in found {
            if !self.later.iter().any(|it| it.incarnation == at.incarnation && it.index >= at.index) {
                let opened = OpenedBackup::open(console, &mut self.scratch, &file);
                self.add_found(opened, false);
            }
        }
        Ok(())
    }

    /// Adds newer data that the operator has not named. If it is damaged, that must not stop the restore.
    pub(super) fn add_found(&mut self, opened: Result<OpenedBackup, Failure>, is_final: bool) {
        if let Err(failure) = opened.and_then(|newer| self.add(newer, false, is_final)) {
            self.old.warnings.push(format!("some later changes are unknown: {failure}"));
        }
    }

    pub(super) fn add_doubted(&mut self, data: OpenedBackup) {
        self.doubted.push((data.name, data.snapshot));
    }

    pub(super) fn files(&self) -> RestoredFiles<'_> {
        RestoredFiles { snapshot: &self.backup.snapshot, drafts: self.drafts.as_deref() }
    }

    /// `folders` are the copies of the cluster's folder.
    pub(super) fn plan(
        &mut self,
        console: &mut Console,
        genesis: &Genesis,
        members: &[SavedMember],
        folders: &[ClusterFolder],
    ) -> Result<RestorePlan, Failure> {
        let (mut restores, mut administrator) = (self.old.restores, None);
        for folder in folders {
            restores = restores.max(folder.register()?.restores);
            administrator = administrator.or(folder.administrator_key()?);
        }
        let tables = self.scratch.new_folder()?;
        let input = RestoreInput {
            files: self.files(),
            genesis,
            members,
            known: self.level_max,
            newer: &self.newer,
            doubted: &self.doubted,
            roles: &self.roles,
            lists: &Vec::from_iter(self.lists.iter().cloned()),
            administrator: administrator.as_ref(),
            restores,
        };
        let made = console.counting("planning the restore:", |progress| RestorePlan::make(&input, &tables, progress));
        made.map_err(Failure::failed)
    }
}
