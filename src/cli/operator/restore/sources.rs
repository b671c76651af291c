//! Collects the backup and all newer data, and makes the plan from them. Every kind of restore goes through here.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use aegis_files::secret;
use aegis_ledger::{Genesis, LearnerRecord};
use aegis_offline::decision::{Belief, RestoreDecision, RestoreSurvey, RunningNodes, SurveyedData};
use aegis_offline::folder::{ClusterFolder, FolderState};
use aegis_offline::{
    BackupFolder, FullBackup, NewerSource, ONE_FILE, RestoreInput, RestorePlan, RestoredFiles, SNAPSHOT, SavedMember,
    SnapshotSummary, UnbelievedSource, UndoneWrites, position_of, restores_before,
};
use clap::Args;

use super::at_once::at_once;
use super::backup::OpenedBackup;
use super::history::ReplayedHistory;
use super::inventory::{Extent, FoundData, Inventory};
use super::site::NodeSite;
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
    /// End the running cluster with this incarnation, although it works
    #[arg(long, value_name = "N", hide_short_help = true)]
    end_incarnation: Option<u64>,
}

pub(super) struct RestoreSources {
    pub(super) inventory: Inventory,
    pub(super) backup: OpenedBackup,
    /// The data from which `backup` was read, if `--survivor` has named it.
    pub(super) survivor: Option<FoundData>,
    pub(super) old: OldNodes,
    /// The members that `--newer` shows, or else the backup.
    pub(super) members: Vec<SavedMember>,
    /// The summaries of all newer data, apart from an export of the audit log.
    pub(super) later: Vec<SnapshotSummary>,
    /// The writes before and after the chosen moment, if a log was replayed.
    pub(super) around_cut: [Vec<String>; 2],
    newer: Vec<NewerSource>,
    unbelieved: Vec<UnbelievedSource>,
    drafts: Option<PathBuf>,
    lists: BTreeSet<PathBuf>,
    given_up: Option<u64>,
    undone: UndoneWrites,
}

impl RestoreSources {
    pub(super) fn new(
        console: &mut Console,
        inventory: Inventory,
        backup: OpenedBackup,
        args: &SourceArgs,
        mut old: OldNodes,
    ) -> Result<Self, Failure> {
        let cluster = backup.summary.cluster_id;
        old.add_backup(&backup.beside, cluster)?;
        old.add_configs(&backup.config, cluster)?;
        old.warnings.extend(backup.lacks());
        let named = [&args.drafts, &args.newer].into_iter().flatten().filter(|path| path.is_file());
        let mut sources = Self {
            given_up: args.end_incarnation,
            undone: UndoneWrites::default(),
            members: backup.summary.members.clone(),
            later: Vec::new(),
            newer: Vec::new(),
            unbelieved: Vec::new(),
            survivor: None,
            around_cut: Default::default(),
            drafts: args.drafts.clone().or(backup.drafts()),
            lists: backup.lists().chain(named.map(|file| secret::parent(file).to_owned())).collect(),
            inventory,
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
        if !path.is_dir() && position_of(path).is_none() && !(self.inventory.decrypts() && has_backup_extension(path)) {
            let name = path.display().to_string();
            self.newer.push(NewerSource {
                path: path.to_owned(),
                drafts: None,
                name,
                is_required: true,
                is_final: true,
            });
            return Ok(());
        }
        let newer = self.inventory.open(console, path).map_err(|failure| failure.ending(Exit::Failed))?;
        self.members.clone_from(&newer.summary.members);
        self.add(newer, true, true)
    }

    fn add(&mut self, newer: OpenedBackup, is_required: bool, is_final: bool) -> Result<(), Failure> {
        let cluster = self.backup.summary.cluster_id;
        self.old.add_later(&newer.beside, &newer.name, cluster)?;
        self.old.add_configs(&newer.config, cluster)?;
        self.old.restores = self.old.restores.max(restores_before(newer.summary.index));
        self.lists.extend(newer.lists());
        self.old.warnings.extend(newer.lacks());
        let at = self.later.partition_point(|it| it.index <= newer.summary.index);
        self.newer.insert(
            at,
            NewerSource { drafts: newer.drafts(), path: newer.snapshot, name: newer.name, is_required, is_final },
        );
        self.later.insert(at, newer.summary);
        Ok(())
    }

    pub(super) fn add_history(&mut self, history: ReplayedHistory) -> Result<(), Failure> {
        (self.undone, self.around_cut) = (history.undone, history.around_cut);
        self.old.warnings.extend(history.warnings);
        history.later.into_iter().try_for_each(|later| self.add(later, false, false))
    }

    /// Adds the newest backup of each incarnation from the folder of this one.
    pub(super) fn add_backups(&mut self, console: &mut Console) -> Result<(), Failure> {
        let Some(folder) = &self.backup.kept_in else {
            return Ok(());
        };
        let SnapshotSummary { cluster_id, index, .. } = self.backup.summary;
        let files = BackupFolder::list(folder, cluster_id);
        let files = files.map_err(Failure::context(format!("cannot list {}", folder.display())))?;
        // The record beside an encrypted backup of version 0.7 has no index.
        let newer = files.backups.into_iter().filter(|it| it.origin.index > index || it.origin.index == 0);
        let (readable, encrypted): (Vec<_>, Vec<_>) =
            newer.partition(|it| self.inventory.decrypts() || position_of(&it.path).is_some());
        let unread =
            files.strangers.into_iter().filter(|it| has_backup_extension(it) && !self.inventory.has_opened(it));
        let unread = Vec::from_iter(unread.chain(encrypted.into_iter().map(|it| it.path)));
        let remedy = if self.inventory.decrypts() {
            "Name the newest of\nthem with --newer"
        } else {
            "Add `--` and the program that decrypts\nthem"
        };
        self.old.warnings.extend(unread.last().map(|last| {
            format!(
                "backups that are encrypted or damaged were not read: {}, such as {}. {remedy}, so that the restore knows their revocations and settings.",
                unread.len(), last.display()
            )
        }));
        for FullBackup { path, origin } in readable.into_iter().rev() {
            if !self.later.iter().any(|it| it.incarnation == origin.incarnation && it.index >= origin.index) {
                let opened = self.inventory.open(console, &path);
                if !opened.as_ref().is_ok_and(|it| it.summary.index <= index) {
                    self.add_found(opened, false);
                }
            }
        }
        Ok(())
    }

    /// Adds newer data that the operator has not named. If it is damaged, that must not stop the restore.
    fn add_found(&mut self, opened: Result<OpenedBackup, Failure>, is_final: bool) {
        if let Err(failure) = opened.and_then(|newer| self.add(newer, false, is_final)) {
            self.old.warnings.push(format!("some later changes are unknown: {failure}"));
        }
    }

    /// Decides how `members` are restored, and reads all data on the machines, since one node may lag or lie.
    pub(super) fn decide(
        &mut self,
        console: &mut Console,
        folders: &[ClusterFolder],
        (machines, believes_nodes): (&[(NodeSite, FolderState)], bool),
        running: &RunningNodes,
        members: &[SavedMember],
    ) -> Result<RestoreDecision, Failure> {
        if let Some(survivor) = self.survivor.as_ref().filter(|it| self.inventory.is_tail_overwritten(console, it)) {
            self.backup = self.inventory.fetch(console, survivor, Extent::Tables)?;
        }
        let all = self.inventory.data(self.backup.summary.cluster_id);
        let data = all.iter().map(|found| SurveyedData {
            machine: machines.iter().position(|(site, _)| *site == found.site),
            is_source: found.name() == self.backup.name,
            data: &found.data,
        });
        let survey = RestoreSurvey {
            source: &self.backup.summary,
            members: &self.members,
            later: &self.later,
            registers: &folders.iter().map(ClusterFolder::register).collect::<Result<Vec<_>, _>>()?,
            restores: self.old.restores,
            machines: &Vec::from_iter(machines.iter().map(|(site, state)| (site.to_string(), state.clone()))),
            data: &Vec::from_iter(data),
            running,
            believes_nodes,
            given_up: self.given_up,
        };
        let decision = survey.decide(members)?;
        self.old.warnings.extend_from_slice(&decision.warnings);
        let fetched = at_once(&all, |console, found| self.inventory.fetch(console, found, Extent::WithLog));
        for (fetched, belief) in fetched.into_iter().zip(&decision.beliefs) {
            match (fetched, *belief) {
                (Ok(data), _) if data.snapshot == self.backup.snapshot => {}
                (Ok(data), Belief::Doubted { may_be_newer }) => self.unbelieved.push(UnbelievedSource {
                    may_be_newer,
                    drafts: data.drafts(),
                    path: data.snapshot,
                    name: data.name,
                }),
                (fetched, _) => self.add_found(fetched, decision.knows_the_end),
            }
        }
        Ok(decision)
    }

    pub(super) fn files(&self) -> RestoredFiles<'_> {
        RestoredFiles { snapshot: &self.backup.snapshot, drafts: self.drafts.as_deref() }
    }

    /// `folders` are the copies of the cluster's folder.
    pub(super) fn plan(
        &mut self,
        console: &mut Console,
        genesis: &Genesis,
        (members, roles): (&[SavedMember], &[(u64, LearnerRecord)]),
        folders: &[ClusterFolder],
        decision: &RestoreDecision,
    ) -> Result<RestorePlan, Failure> {
        let (mut registers, mut administrator) = (Vec::new(), None);
        for folder in folders {
            registers.push(folder.register()?);
            administrator = administrator.or(folder.administrator_key()?);
        }
        self.old.warnings.extend(self.backup.unapplied().into_iter().chain(self.backup.unconfirmed_writes()));
        let tables = self.inventory.scratch.new_folder()?;
        let input = RestoreInput {
            files: self.files(),
            genesis,
            members,
            newer: &self.newer,
            unbelieved: &self.unbelieved,
            undone: &self.undone,
            roles,
            lists: &Vec::from_iter(self.lists.iter().cloned()),
            administrator: administrator.as_ref(),
            restores: decision.restores.max(self.old.restores),
            last_incarnation: registers.iter().map(|it| it.incarnation).fold(0, u64::max),
        };
        let made = console.counting("planning the restore:", |progress| RestorePlan::make(&input, &tables, progress));
        let (mut plan, ended) = (made.map_err(Failure::failed)?, decision.old_cluster.ended.clone());
        // The operator's folder has the key. Without it, the old nodes must be kept off by hand.
        if let Some(folder) = folders.first().filter(|_| !ended.is_empty()) {
            plan.set_succession(folder.sign_succession(plan.result.incarnation, ended)?);
        }
        Ok(plan)
    }
}

fn has_backup_extension(path: &Path) -> bool {
    path.extension().is_some_and(|it| it == ONE_FILE || it == SNAPSHOT)
}
