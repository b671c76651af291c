//! The folder of a node, on this machine or on its own.

use std::io::Write;
use std::path::{Path, PathBuf};
use std::{fmt, fs};

use aegis_files::secret;
use aegis_offline::folder::{CONFIG, ClusterFolder, ConfiguredNode, FolderState, ReplacedData, genesis_of};
use aegis_offline::{RestorePlan, RestoredFiles, StoredData, back_up_folder, export_log};
use serde::de::IgnoredAny;

use super::backup::OpenedBackup;
use super::scratch::ScratchFolder;
use crate::connection::context::Context;
use crate::operator::machines::through::{NoAnswer, RemoteAnswer, RemoteFolder};
use crate::terminal::console::{Console, plain};
use crate::terminal::failure::{Exit, Failure};

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum NodeSite {
    Local(PathBuf),
    Remote(RemoteFolder),
}

impl fmt::Display for NodeSite {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Local(dir) => dir.display().fmt(f),
            Self::Remote(remote) => remote.fmt(f),
        }
    }
}

impl NodeSite {
    pub(super) fn of(
        context: &Context<'_>,
        through: Option<&str>,
        folder: &ClusterFolder,
        id: u64,
        host: &str,
    ) -> Result<Self, Failure> {
        Ok(match through {
            Some(through) => Self::Remote(RemoteFolder::new(context, through, host)?),
            None => Self::Local(folder.node(id)),
        })
    }

    /// Returns the words that follow a path of this site in a message.
    pub(super) fn on_host(&self) -> String {
        match self {
            Self::Local(_) => String::new(),
            Self::Remote(remote) => format!(" on {}", remote.host),
        }
    }

    pub(super) fn ask_state(&self) -> RemoteAnswer<FolderState> {
        match self {
            Self::Local(dir) if !dir.exists() => Ok(Ok(FolderState::default())),
            Self::Local(dir) => Ok(FolderState::read(dir, ConfiguredNode::load_file)
                .map_err(|error| NoAnswer { reason: format!("{error:#}"), is_final: false })),
            Self::Remote(remote) => remote.state(),
        }
    }

    pub(super) fn name_of(&self, data: &StoredData) -> String {
        format!("node {} ({}{})", data.node, plain(&data.dir.to_string_lossy()), self.on_host())
    }

    /// Reads the data up to `index`, which is the end of its tables or of its log.
    pub(super) fn fetch(
        &self,
        console: &mut Console,
        scratch: &ScratchFolder,
        data: &StoredData,
        index: u64,
    ) -> Result<OpenedBackup, Failure> {
        let with_log = index > data.position.index;
        let opened = OpenedBackup::of_stream(console, scratch, self.name_of(data), |to| match self {
            Self::Local(dir) => genesis_of(dir, &data.dir, ConfiguredNode::load_file)
                .and_then(|genesis| back_up_folder(&data.dir, genesis.as_ref().filter(|_| with_log), to))
                .map_err(Failure::failed),
            Self::Remote(remote) => remote
                .receive(&format!("backup {}{}", data.position.index, if with_log { " --with-log" } else { "" }), to),
        })?;
        if (opened.summary.cluster_id, opened.summary.index) == (data.position.cluster_id, index) {
            let writes = data.log_end.writes.iter().filter(|_| with_log);
            Ok(OpenedBackup { unconfirmed: writes.map(|it| plain(it).to_string()).collect(), ..opened })
        } else {
            Err(Failure::say(Exit::Negative, format_args!("{} has sent other data than it had announced", opened.name)))
        }
    }

    /// Writes the committed entries after an index as a series of log files.
    pub(super) fn export_log(&self, data: &StoredData, after: u64, to: &mut dyn Write) -> Result<(), Failure> {
        match self {
            Self::Local(_) => export_log(&data.dir, after, to).map_err(Failure::failed),
            Self::Remote(remote) => remote.receive(&format!("log {} {after}", data.position.index), to),
        }
    }

    /// Gives the node `id` that is there its new data. `staged` is a free path on this machine.
    pub(super) fn give_data(
        &self,
        console: &mut Console,
        data: PlannedData<'_>,
        id: u64,
        staged: &Path,
    ) -> Result<ReplacedData, Failure> {
        match self {
            Self::Local(dir) => data.install_in(console, dir),
            Self::Remote(remote) => {
                data.create(console, id, staged).map_err(Failure::failed)?;
                deliver(console, remote, "take-data", staged)
            }
        }
    }

    /// Moves the folder of a new node there.
    pub(super) fn give_node(&self, console: &mut Console, staged: &Path) -> Result<(), Failure> {
        match self {
            Self::Local(dir) => {
                let moved = fs::rename(staged, dir).and_then(|()| secret::sync_parent(dir));
                moved.map_err(Failure::context(format!("cannot create {}", dir.display())))?;
            }
            Self::Remote(remote) => _ = deliver::<IgnoredAny>(console, remote, "take", staged)?,
        }
        Ok(())
    }
}

fn deliver<T: serde::de::DeserializeOwned>(
    console: &mut Console,
    remote: &RemoteFolder,
    command: &str,
    dir: &Path,
) -> Result<T, Failure> {
    let answer =
        console.counting(&format!("sending to {}:", remote.host), |progress| remote.send(command, dir, progress))?;
    fs::remove_dir_all(dir).map_err(Failure::context(format!("cannot remove {}", dir.display())))?;
    Ok(answer)
}

/// Everything from which the data of a node is created.
#[derive(Clone, Copy)]
pub(super) struct PlannedData<'a> {
    pub(super) plan: &'a RestorePlan,
    pub(super) files: RestoredFiles<'a>,
}

impl PlannedData<'_> {
    fn create(self, console: &mut Console, id: u64, dir: &Path) -> anyhow::Result<()> {
        console
            .counting(&format!("restoring node {id}:"), |progress| self.plan.create_data(self.files, id, dir, progress))
    }

    pub(super) fn install(self, console: &mut Console, node: &ConfiguredNode) -> Result<ReplacedData, Failure> {
        node.replace_data(|dir| self.create(console, node.config.node.id, dir)).map_err(Failure::failed)
    }

    pub(super) fn install_in(self, console: &mut Console, dir: &Path) -> Result<ReplacedData, Failure> {
        self.install(console, &ConfiguredNode::load_file(&dir.join(CONFIG)).map_err(Failure::failed)?)
    }
}
