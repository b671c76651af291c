//! Collects the backup and all newer data, and makes the plan from them. Every kind of restore goes through here.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::{fs, iter};

use aegis_files::secret;
use aegis_ledger::{Genesis, LearnerRecord};
use aegis_offline::folder::{ClusterFolder, Register};
use aegis_offline::{
    NewerSource, RestoreInput, RestorePlan, RestoredFiles, SavedMember, SnapshotSummary, UnbelievedSource, position_of,
    restores_before,
};
use clap::Args;

use super::backup::OpenedBackup;
use super::inventory::{Extent, FoundData, Inventory};
use super::site::NodeSite;
use super::working;
use crate::connection::context::Context;
use crate::operator::backup_paths::{ONE_FILE, SNAPSHOT};
use crate::operator::old_nodes::OldNodes;
use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};

/// A statement ends at most twice this many incarnations, since it is sent in a header.
const ENDED_MAX: usize = 100;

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
    pub(super) roles: Vec<(u64, LearnerRecord)>,
    newer: Vec<NewerSource>,
    unbelieved: Vec<UnbelievedSource>,
    drafts: Option<PathBuf>,
    lists: BTreeSet<PathBuf>,
    given_up: Option<u64>,
    /// The incarnations that work on other machines.
    spared: BTreeSet<u64>,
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
        old.add_backup(&backup.snapshot, cluster)?;
        old.add_configs(&backup.config, cluster)?;
        old.warnings.extend(backup.lacks());
        let named = [&args.drafts, &args.newer].into_iter().flatten().filter(|path| path.is_file());
        let mut sources = Self {
            given_up: args.end_incarnation,
            spared: BTreeSet::new(),
            members: backup.summary.members.clone(),
            later: Vec::new(),
            newer: Vec::new(),
            unbelieved: Vec::new(),
            survivor: None,
            roles: Vec::new(),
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
        if !path.is_dir() && position_of(path).is_none() {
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
        self.old.add_later(&newer.snapshot, &newer.name, cluster)?;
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
                let opened = self.inventory.open(console, &file);
                self.add_found(opened, false);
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

    /// Adds all data on the machines. Every node is read, since one may lag or lie.
    pub(super) fn add_inventory(
        &mut self,
        console: &mut Console,
        sites: &[NodeSite],
        believes_nodes: bool,
    ) -> Result<(), Failure> {
        if let Some(survivor) = self.survivor.as_ref().filter(|it| self.inventory.is_tail_overwritten(console, it)) {
            self.backup = self.inventory.fetch(console, survivor, Extent::Tables)?;
        }
        let SnapshotSummary { cluster_id, index, .. } = self.backup.summary;
        let all = self.inventory.data(cluster_id);
        // Drafts change without a log entry, so data with the backup's index can be newer.
        let may_be_newer = |found: &FoundData| found.data.last_index() >= index;
        let with_newer = sites.iter().filter(|site| all.iter().any(|it| it.site == **site && may_be_newer(it)));
        let has_majority = 2 * with_newer.count() > sites.len();
        for found in &all {
            let is_source = found.name() == self.backup.name;
            let is_believed = believes_nodes && may_be_newer(found) && sites.contains(&found.site) && !is_source;
            match self.inventory.fetch(console, found, Extent::WithLog) {
                Ok(data) if data.snapshot == self.backup.snapshot => {}
                Ok(data) if !is_believed => self.unbelieved.push(UnbelievedSource {
                    // The indexes of two histories of one incarnation say nothing about their order.
                    may_be_newer: !believes_nodes
                        && (may_be_newer(found) || found.data.position.incarnation == self.backup.summary.incarnation),
                    drafts: data.drafts(),
                    path: data.snapshot,
                    name: data.name,
                }),
                fetched => self.add_found(fetched, has_majority),
            }
        }
        Ok(())
    }

    /// Fails if these members would take the place of a cluster that works. Returns true if the cluster works on other
    /// machines. The restored one is then a copy, and the operator's folder must stay as it is.
    pub(super) async fn spare_working(
        &mut self,
        context: &Context<'_>,
        folder: &ClusterFolder,
        members: &[SavedMember],
    ) -> Result<bool, Failure> {
        self.spared = working::elsewhere(context, folder, (members, &self.members), self.given_up).await?;
        let present = folder.register()?.incarnation;
        Ok(self.spared.last().is_some_and(|newest| *newest >= present))
    }

    /// Returns the incarnations that have had one of these addresses. A copy on other machines ends none.
    fn displaced(&self, members: &[SavedMember], registers: &[Register]) -> BTreeSet<u64> {
        let is_taken = |address: &String| members.iter().any(|it| it.peer_address == *address);
        let found = self.inventory.data(self.backup.summary.cluster_id);
        let registers = registers.iter().filter(|register| {
            register.nodes.values().any(|it| !it.is_gone && it.peer_address.as_ref().is_some_and(is_taken))
        });
        let recorded = registers.flat_map(|it| iter::once(it.incarnation).chain(it.ended.iter().rev().copied()));
        let of_backups = iter::once(&self.backup.summary).chain(&self.later).map(|it| (it.incarnation, &it.members));
        let known = of_backups.chain(found.iter().map(|it| (it.data.position.incarnation, &it.data.members)));
        let known = known.filter(|(_, old)| old.iter().any(|it| is_taken(&it.peer_address)));
        let displaced = recorded.take(ENDED_MAX).chain(known.map(|(number, _)| number).take(ENDED_MAX));
        displaced.chain(self.given_up).filter(|it| !self.spared.contains(it)).collect()
    }

    /// Returns the old nodes whose addresses none of these members has.
    pub(super) fn left_behind(&self, members: &[SavedMember]) -> Vec<SavedMember> {
        let old = self.later.last().map(|it| &it.members).into_iter().chain([&self.members]).flatten();
        let left = old.filter(|old| members.iter().all(|it| it.api_address != old.api_address));
        BTreeMap::from_iter(left.map(|it| (&it.api_address, it.clone()))).into_values().collect()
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
            roles: &self.roles,
            lists: &Vec::from_iter(self.lists.iter().cloned()),
            administrator: administrator.as_ref(),
            restores: registers.iter().map(|it| it.restores).fold(self.old.restores, u64::max),
            last_incarnation: registers.iter().map(|it| it.incarnation).fold(0, u64::max),
        };
        let made = console.counting("planning the restore:", |progress| RestorePlan::make(&input, &tables, progress));
        let (mut plan, ended) = (made.map_err(Failure::failed)?, self.displaced(members, &registers));
        // The operator's folder has the key. Without it, the old nodes must be kept off by hand.
        if let Some(folder) = folders.first().filter(|_| !ended.is_empty()) {
            plan.set_succession(folder.sign_succession(plan.result.incarnation, ended)?);
        }
        Ok(plan)
    }
}
