//! All data that a restore finds on the nodes' machines (ADR 81).
//!
//! Each machine is asked once, and each folder is read once. The source, the named losses and the advice to delete all come from here.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::Instant;

use aegis_crypto::Digest;
use aegis_ledger::Genesis;
use aegis_locks::Mutex;
use aegis_offline::folder::FolderState;
use aegis_offline::{StoredData, TablesScan};

use super::backup::OpenedBackup;
use super::scratch::ScratchFolder;
use super::site::NodeSite;
use crate::connection::context::Context;
use crate::operator::machines::survey::{all_answers, ask_all};
use crate::operator::machines::through::NoAnswer;
use crate::terminal::console::Console;
use crate::terminal::failure::Failure;

/// A data folder, and its machine.
#[derive(Clone)]
pub(super) struct FoundData {
    pub(super) site: NodeSite,
    pub(super) data: StoredData,
}

impl FoundData {
    pub(super) fn name(&self) -> String {
        self.site.name_of(&self.data)
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Extent {
    /// Only what the node has known to be committed.
    Tables,
    WithLog,
}

/// The condition for which a restore waits on each machine.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Demand {
    Nothing,
    Answer,
    Stopped,
}

pub(super) struct Inventory {
    pub(super) scratch: ScratchFolder,
    /// No log can be applied without it.
    genesis: Option<Genesis>,
    /// The program that decrypts backups.
    program: Vec<String>,
    opened: BTreeMap<PathBuf, OpenedBackup>,
    states: BTreeMap<NodeSite, FolderState>,
    /// The machines that have refused, or have used up their `--timeout`.
    silent: BTreeMap<NodeSite, NoAnswer>,
    /// By their machine, their folder, and the index up to which they were read.
    fetched: Mutex<BTreeMap<(NodeSite, PathBuf, u64), OpenedBackup>>,
}

impl Inventory {
    pub(super) fn new(scratch: ScratchFolder, genesis: Option<Genesis>, program: &[String]) -> Self {
        Self {
            scratch,
            genesis,
            program: program.to_vec(),
            opened: BTreeMap::new(),
            states: BTreeMap::new(),
            silent: BTreeMap::new(),
            fetched: Mutex::default(),
        }
    }

    /// Opens a backup, a snapshot, or a folder that the operator has named.
    pub(super) fn open(&mut self, console: &mut Console, path: &Path) -> Result<OpenedBackup, Failure> {
        if let Some(opened) = self.opened.get(path) {
            return Ok(opened.clone());
        }
        let opened = OpenedBackup::open(console, &self.scratch, path, self.genesis.as_ref(), &self.program)?;
        Ok(self.opened.entry(path.to_owned()).or_insert(opened).clone())
    }

    pub(super) fn has_opened(&self, path: &Path) -> bool {
        path.canonicalize().is_ok_and(|real| self.opened.keys().any(|it| it.canonicalize().is_ok_and(|it| it == real)))
    }

    pub(super) const fn decrypts(&self) -> bool {
        !self.program.is_empty()
    }

    /// Asks machines at once. Those that do not answer, or whose node must stop, get `--timeout` for that.
    pub(super) fn ask(
        &mut self,
        context: &mut Context<'_>,
        sites: &[NodeSite],
        demand: Demand,
    ) -> Result<Vec<Result<FolderState, NoAnswer>>, Failure> {
        let began = Instant::now();
        let waits = |site: &NodeSite| {
            demand != Demand::Nothing && matches!(site, NodeSite::Remote(_)) && !self.silent.contains_key(site)
        };
        let answers = ask_all(context, sites, waits, |site| {
            let known = self.states.get(site).cloned().map(Ok).or_else(|| self.silent.get(site).cloned().map(Err));
            Ok(known.map_or_else(|| site.ask_state(), Ok)?.and_then(|state| match &state.node {
                Some(node) if node.is_running && demand == Demand::Stopped => {
                    Err(NoAnswer { reason: format!("node {} still runs, so stop it", node.id), is_final: false })
                }
                _ => Ok(state),
            }))
        })?;
        for (site, answer) in sites.iter().zip(&answers) {
            match answer {
                Ok(state) if state.node.as_ref().is_none_or(|node| !node.is_running) => {
                    self.states.insert(site.clone(), state.clone());
                }
                Err(reason) if reason.is_final || began.elapsed().as_secs() >= context.global.timeout => {
                    self.silent.insert(site.clone(), reason.clone());
                }
                _ => {}
            }
        }
        Ok(answers)
    }

    /// Fails unless the machine answers, and its node is stopped.
    pub(super) fn require(&mut self, context: &mut Context<'_>, site: &NodeSite) -> Result<FolderState, Failure> {
        let sites = std::slice::from_ref(site);
        Ok(all_answers(sites, self.ask(context, sites, Demand::Stopped)?)?.remove(0))
    }

    /// Returns the data of a cluster on all machines that were asked.
    pub(super) fn data(&self, cluster: Digest) -> Vec<FoundData> {
        let all = self.states.iter().flat_map(|(site, state)| state.data.iter().map(move |data| (site, data)));
        let own = all.filter(|(_, data)| data.position.cluster_id == cluster);
        own.map(|(site, data)| FoundData { site: site.clone(), data: data.clone() }).collect()
    }

    /// The folder in which the node of a machine has its data.
    pub(super) fn data_dir(&self, site: &NodeSite) -> Option<&Path> {
        Some(&self.states.get(site)?.node.as_ref()?.data_dir)
    }

    pub(super) fn fetch(
        &self,
        console: &mut Console,
        found: &FoundData,
        extent: Extent,
    ) -> Result<OpenedBackup, Failure> {
        let FoundData { site, data } = found;
        let index = if extent == Extent::WithLog { data.last_index() } else { data.position.index };
        let key = (site.clone(), data.dir.clone(), index);
        if let Some(opened) = self.fetched.lock().get(&key) {
            return Ok(opened.clone());
        }
        let opened = site.fetch(console, &self.scratch, data, index)?;
        Ok(self.fetched.lock().entry(key).or_insert(opened).clone())
    }

    /// Returns true if all writes of a folder were fetched.
    pub(super) fn has_all_of(&self, FoundData { site, data }: &FoundData) -> bool {
        let key = (site.clone(), data.dir.clone(), data.last_index());
        self.fetched.lock().get(&key).is_some_and(|it| it.unapplied().is_none() && it.summary.lacks.is_empty())
    }

    /// Returns true if a leader of a later term has replaced writes that `found` has only in its log. They were never acknowledged.
    pub(super) fn is_tail_overwritten(&self, console: &mut Console, found: &FoundData) -> bool {
        let (position, end) = (found.data.position, &found.data.log_end);
        if end.writes.is_empty() {
            return false;
        }
        let is_later =
            |it: &FoundData| it.data.position.incarnation == position.incarnation && it.data.log_end.term > end.term;
        let marks = end.head.into_iter().collect();
        // Data that cannot be fetched shows nothing, and is reported when the losses are collected.
        self.data(position.cluster_id).into_iter().filter(is_later).any(|later| {
            let scan = self.fetch(console, &later, Extent::WithLog).ok().and_then(|opened| {
                console
                    .counting(&format!("comparing {}:", opened.name), |progress| {
                        TablesScan::of(&opened.snapshot, &marks, progress)
                    })
                    .ok()
            });
            scan.is_some_and(|scan| !scan.contained.is_superset(&marks))
        })
    }
}
