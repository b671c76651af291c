//! Gives restored data to a node that has its other files.

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use aegis_config::Config;
use aegis_files::secret;
use aegis_ledger::Genesis;
use aegis_node::disk::ownership;
use aegis_node::setup::read_genesis;
use aegis_raft::restores_before;
use aegis_storage::DataReplacement;
use anyhow::{Context as _, Result, ensure};
use serde::{Deserialize, Serialize};

use super::{INCARNATION, LAST_RESTORE};
use crate::StoredData;

pub struct ConfiguredNode {
    pub config: Config,
    /// The file of the configuration.
    pub file: PathBuf,
}

#[derive(Debug, Serialize, Deserialize)]
pub struct ReplacedData {
    /// The folders with the data that the node had before this restore and earlier ones.
    pub old_data: Vec<PathBuf>,
    /// The one of these folders that this restore has made.
    pub moved_to: Option<PathBuf>,
    pub warning: Option<String>,
}

impl ConfiguredNode {
    /// Reads the configuration as the node does, with the environment.
    pub fn load(file: &Path) -> Result<Self> {
        Ok(Self { config: Config::load(file)?, file: file.to_owned() })
    }

    /// Reads the configuration without the environment, which may be meant for another node.
    pub fn load_file(file: &Path) -> Result<Self> {
        Ok(Self { config: Config::load_file(file)?, file: file.to_owned() })
    }

    pub fn genesis(&self) -> Result<Genesis> {
        read_genesis(&self.config.cluster.genesis)
    }

    pub fn has_data(&self) -> Result<bool> {
        let dir = &self.config.storage.dir;
        aegis_storage::has_data(dir).with_context(|| format!("cannot read the folder {}", dir.display()))
    }

    /// Returns the number of the node's last restore, or 0.
    pub fn last_restore(&self) -> Result<u64> {
        read_number(&self.file.with_file_name(LAST_RESTORE))
    }

    /// Lets `fill` write a data folder, checks it, and puts it in place of the node's data.
    pub fn replace_data(&self, fill: impl FnOnce(&Path) -> Result<()>) -> Result<ReplacedData> {
        let dir = &self.config.storage.dir;
        let failed = || format!("cannot replace the data in {}", dir.display());
        let replacement = DataReplacement::begin(dir).with_context(failed)?;
        let incoming = replacement.incoming();
        let filled = fill(&incoming).and_then(|()| self.check(&incoming));
        if filled.is_err() {
            replacement.clear().with_context(failed)?;
        }
        let position = filled?.position;
        let earlier = aegis_storage::replaced_folders(dir).with_context(failed)?;
        replacement.commit().with_context(failed)?;
        let old_data = aegis_storage::replaced_folders(dir).with_context(failed)?;
        ownership::hand_over(&self.config)?;
        // The configuration may be in a folder that only root can change.
        let numbers = [(LAST_RESTORE, restores_before(position.index)), (INCARNATION, position.incarnation)];
        let recorded = numbers.into_iter().try_for_each(|(name, number)| {
            secret::replace_public(&self.file.with_file_name(name), format!("{number}\n"))
        });
        let warning = recorded
            .err()
            .map(|error| format!("{error}, so nothing keeps this node from using the same plan or numbers again"));
        let moved_to = old_data.iter().find(|it| !earlier.contains(it)).cloned();
        Ok(ReplacedData { old_data, moved_to, warning })
    }

    fn check(&self, incoming: &Path) -> Result<StoredData> {
        let data = StoredData::read(incoming, None)?;
        ensure!(
            (data.position.cluster_id, data.node) == (self.genesis()?.cluster_id(), self.config.node.id),
            "the data is for another node or cluster"
        );
        let (last, new) = (self.last_restore()?, restores_before(data.position.index));
        ensure!(
            new > last,
            "this node has already taken part in restore {last}, and the plan is for restore {new}.\nIf the node has used this plan \
             before, it could now vote and sign twice: replace it, or remove its file `last-restore`\nif it has not run since. If the \
             plan is new, the operator's folder was outdated: make another plan for all nodes."
        );
        Ok(data)
    }
}

/// A missing file stands for 0.
pub(super) fn read_number(path: &Path) -> Result<u64> {
    let unreadable = || format!("cannot read {}", path.display());
    match fs::read_to_string(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(0),
        text => text.with_context(unreadable)?.trim().parse().with_context(unreadable),
    }
}
