//! The output of `aegis cluster folder state`, from which a restore learns what a machine has and lacks.

use std::io;
use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use aegis_answers::RemedyCommand;
use aegis_config::{Config, Settings};
use aegis_crypto::{Digest, Jwk};
use aegis_files::secret;
use aegis_ledger::Genesis;
use aegis_storage::{DataReplacement, has_data, is_in_use, replaced_folders};
use anyhow::{Result, ensure};
use serde::{Deserialize, Serialize};

use super::data::ConfiguredNode;
use super::{ABANDONED, CONFIG, GENESIS, SEAT_KEY, STORE, entries};
use crate::api_certificate::ApiCertificate;
use crate::offline::{StoredData, store_folder};
use crate::setup::{read_credentials, read_genesis};

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct FolderState {
    pub node: Option<PresentNode>,
    pub seat_key: Option<Jwk>,
    /// The data of a stopped node, and the data that restores have moved aside.
    pub data: Vec<StoredData>,
    pub warnings: Vec<String>,
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct PresentNode {
    pub cluster_id: Digest,
    pub id: u64,
    pub name: String,
    pub is_running: bool,
    pub data_dir: PathBuf,
    pub api_listen: SocketAddr,
    pub peers_listen: SocketAddr,
    pub last_restore: u64,
    pub level_max: u32,
    pub settings: Settings,
    pub admin_token_check: u16,
}

impl FolderState {
    /// `load` reads the configuration, if the folder has one.
    pub fn read(dir: &Path, load: fn(&Path) -> Result<ConfiguredNode>) -> Result<Self> {
        let (mut state, file) = (Self::default(), dir.join(CONFIG));
        let mut stores = Vec::from_iter(abandoned_folders(dir)?.iter().map(|it| store_folder(it)));
        let mut seat_key = Some(dir.join(SEAT_KEY)).filter(|it| it.exists());
        let mut own_genesis = None;
        if file.try_exists()? {
            let node = load(&file)?;
            let (config, genesis) = (&node.config, &*own_genesis.insert(node.genesis()?));
            let is_running = is_in_use(&config.storage.dir);
            if !is_running {
                DataReplacement::finish_interrupted(&config.storage.dir)?;
                stores.extend(node.has_data()?.then(|| config.storage.dir.clone()));
            }
            stores.extend(replaced_folders(&config.storage.dir)?);
            let certificates = read_credentials(config, genesis).and_then(|_| ApiCertificate::read(config));
            state.keep(
                certificates,
                &format!(
                    "the node cannot start until {} has made its certificates",
                    RemedyCommand::Renew { id: config.node.id }
                ),
            );
            seat_key.clone_from(&config.committee.key);
            state.node = Some(PresentNode {
                cluster_id: genesis.cluster_id(),
                id: config.node.id,
                name: config.node.name.clone(),
                is_running,
                data_dir: config.storage.dir.clone(),
                api_listen: config.api.listen,
                peers_listen: config.peers.listen,
                last_restore: node.last_restore()?,
                level_max: config.known_level().number(),
                settings: config.settings(),
                admin_token_check: config.admin_token_check(),
            });
        } else {
            ensure!(
                !has_data(&dir.join(STORE))?,
                "the folder has data, but no {CONFIG}; move everything but {SEAT_KEY} into a new folder {ABANDONED}0 inside it"
            );
        }
        let seat_key =
            seat_key.and_then(|file| state.keep(secret::read_key(&file).map_err(Into::into), "the node cannot start"));
        state.seat_key = seat_key.map(|key| key.public().into());
        for store in stores {
            let genesis = own_genesis.clone().or_else(|| genesis_beside(&store));
            let data = state.keep(StoredData::read(&store, genesis.as_ref()), "its later changes are unknown");
            state.data.extend(data);
        }
        Ok(state)
    }

    fn keep<T>(&mut self, result: Result<T>, consequence: &str) -> Option<T> {
        result.map_err(|error| self.warnings.push(format!("{consequence}: {error:#}"))).ok()
    }

    /// Returns the newest data of a cluster.
    #[must_use]
    pub fn newest(&self, cluster: Digest) -> Option<&StoredData> {
        let data = self.data.iter().filter(|it| it.position.cluster_id == cluster);
        data.max_by_key(|it| it.position.index)
    }
}

/// Returns the genesis document that belongs to a data folder in the folder `dir` of a node.
pub fn genesis_of(dir: &Path, store: &Path, load: fn(&Path) -> Result<ConfiguredNode>) -> Result<Option<Genesis>> {
    let file = dir.join(CONFIG);
    match file.try_exists()? {
        true => load(&file)?.genesis().map(Some),
        false => Ok(genesis_beside(store)),
    }
}

/// An abandoned node has taken its files along. Without the document, its log is reported as unread.
fn genesis_beside(store: &Path) -> Option<Genesis> {
    read_genesis(&store.with_file_name(GENESIS)).ok()
}

fn abandoned_folders(dir: &Path) -> io::Result<Vec<PathBuf>> {
    let entries = entries(dir)?.into_iter();
    let abandoned = entries.filter(|it| it.file_name().to_string_lossy().starts_with(ABANDONED));
    abandoned.map(|it| std::path::absolute(it.path())).collect()
}

/// Returns the folders with data from before a restore or a replacement.
pub(crate) fn old_data(config: &Config) -> io::Result<Vec<PathBuf>> {
    let mut folders = replaced_folders(&config.storage.dir)?;
    // Only a node whose data is in its own folder can be abandoned.
    let own = config.file().map(secret::parent).filter(|dir| dir.join(STORE).exists());
    folders.extend(own.map(abandoned_folders).transpose()?.unwrap_or_default());
    folders.sort();
    Ok(folders)
}
