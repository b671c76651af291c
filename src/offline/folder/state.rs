//! The output of `aegis cluster folder state`, from which a restore learns what a machine has and lacks.

use std::net::SocketAddr;
use std::path::{Path, PathBuf};

use aegis_answers::RemedyCommand;
use aegis_config::Settings;
use aegis_crypto::{Digest, Jwk};
use aegis_ledger::{Genesis, SeatRecord};
use aegis_node::api_certificate::ApiCertificate;
use aegis_node::setup::{read_credentials, read_genesis};
use aegis_node::stopped::abandoned_folders;
use aegis_node::validators::seat_keys::{SEAT_KEYS, SeatKeyFiles};
use aegis_storage::{DataReplacement, has_data, is_in_use, replaced_folders};
use anyhow::{Result, ensure};
use rustix::fs::statvfs;
use serde::{Deserialize, Serialize};

use super::data::ConfiguredNode;
use super::{ABANDONED, CONFIG, GENESIS, SEAT_KEY, STORE};
use crate::{StoredData, store_folder};

#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct FolderState {
    pub node: Option<PresentNode>,
    /// The keys with which the machine may sign for a seat. The newest comes first.
    seat_keys: Vec<Jwk>,
    /// The digests of the authorities that the node trusts. The newest comes first.
    pub authorities: Vec<Digest>,
    /// The free space on the disk for the node's data.
    pub free_bytes: Option<u64>,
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
    /// The commands of 0.8.0 require this field.
    pub level_max: u32,
    pub settings: Settings,
    pub admin_token_check: u16,
}

impl FolderState {
    /// `load` reads the configuration, if the folder has one.
    pub fn read(dir: &Path, load: fn(&Path) -> Result<ConfiguredNode>) -> Result<Self> {
        let (mut state, file) = (Self::default(), dir.join(CONFIG));
        let mut stores = Vec::from_iter(abandoned_folders(dir)?.iter().map(|it| store_folder(it)));
        let (mut key_files, mut disk) = (SeatKeyFiles::in_folder(dir), dir.to_owned());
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
            let certificates =
                read_credentials(config, genesis).and_then(|(_, it)| ApiCertificate::read(config).map(|_| it));
            let certificates = state.keep(
                certificates,
                &format!(
                    "the node cannot start until {} has made its certificates",
                    RemedyCommand::Renew { id: config.node.id }
                ),
            );
            state.authorities = certificates.map(|it| it.authorities).unwrap_or_default();
            key_files = SeatKeyFiles::of(config);
            disk = config.storage.dir.ancestors().find(|it| it.exists()).unwrap_or(dir).to_owned();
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
                "the folder has data, but no {CONFIG}; move everything but {SEAT_KEY} and {SEAT_KEYS} into a new folder {ABANDONED}0 inside it"
            );
        }
        state.keep(key_files.check(), "the node cannot start");
        state.seat_keys = key_files.read().usable();
        let space = state.keep(statvfs(&disk).map_err(Into::into), "its free space is unknown");
        state.free_bytes = space.map(|it| it.f_bavail.saturating_mul(it.f_frsize));
        for store in stores {
            let genesis = own_genesis.clone().or_else(|| genesis_beside(&store));
            let data = state.keep(StoredData::read(&store, genesis.as_ref()), "its later changes are unknown");
            state.data.extend(data);
        }
        Ok(state)
    }

    pub fn seat_keys(&self) -> impl Iterator<Item = Jwk> + Clone {
        self.seat_keys.iter().copied()
    }

    /// Returns the key with which the machine would sign in a committee of these seats.
    pub fn key_among(&self, seats: &[SeatRecord]) -> Option<Jwk> {
        let seated = self.seat_keys().find(|key| seats.iter().any(|seat| seat.public_key == *key));
        seated.or(self.seat_keys().next())
    }

    fn keep<T>(&mut self, result: Result<T>, consequence: &str) -> Option<T> {
        result.map_err(|error| self.warnings.push(format!("{consequence}: {error:#}"))).ok()
    }

    /// Returns the newest data of a cluster.
    pub fn newest(&self, cluster: Digest) -> Option<&StoredData> {
        let data = self.data.iter().filter(|it| it.position.cluster_id == cluster);
        data.max_by_key(|it| it.position.index)
    }
}

/// Returns the genesis document that belongs to a data folder in the folder `dir` of a node.
pub fn genesis_of(dir: &Path, store: &Path, load: fn(&Path) -> Result<ConfiguredNode>) -> Result<Option<Genesis>> {
    let file = dir.join(CONFIG);
    if file.try_exists()? { load(&file)?.genesis().map(Some) } else { Ok(genesis_beside(store)) }
}

/// An abandoned node has taken its files along. Without the document, its log is reported as unread.
fn genesis_beside(store: &Path) -> Option<Genesis> {
    read_genesis(&store.with_file_name(GENESIS)).ok()
}
