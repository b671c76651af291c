//! A node's folder on its own machine. The node makes its keys there, and takes the other files from the operator.
//!
//! Those files are useless without the keys. So a copy of them cannot give an empty disk an old identity.

use std::fs::{self, File};
use std::io::Read;
use std::path::{Path, PathBuf};

use aegis_config::{Config, certificate_digests};
use aegis_crypto::{Digest, Jwk, SecretKey};
use aegis_files::{secret, text};
use aegis_ledger::Genesis;
use aegis_node::api_certificate;
use aegis_node::validators::seat_keys::{SEAT_KEYS, SeatKeyFiles};
use aegis_peers::{Credentials, ca};
use anyhow::{Context as _, Result, bail, ensure};

use super::certificates::FILES;
use super::data::{ConfiguredNode, ReplacedData, read_number};
use super::state::FolderState;
use super::{
    ABANDONED, AUTHORITY, CONFIG, GENESIS, INCARNATION, LAST_RESTORE, NodeKeys, SEAT_KEY, STORE, archive, entries,
};

/// Files arrive in the first folder. It is renamed to the second once they are checked, and they leave that one by one.
const INCOMING: &str = "incoming";
const CHECKED: &str = "checked";
/// The file with the value of `--abandon` at the last start.
const OBEYED: &str = ".abandon";

pub struct NodeFolder(PathBuf);

impl NodeFolder {
    pub fn at(dir: &Path) -> Self {
        Self(dir.to_owned())
    }

    /// Keeps other commands out of the folder until the file is closed.
    fn lock(&self) -> Result<File> {
        let locked = File::open(&self.0).and_then(|folder| folder.lock().map(|()| folder));
        locked.with_context(|| format!("cannot use {}", self.0.display()))
    }

    /// Makes the keys that are missing.
    pub fn keys(&self) -> Result<NodeKeys> {
        let _lock = self.lock()?;
        let [node_key, api_key] = FILES.map(|(_, _, name)| {
            let path = self.0.join(name);
            if !path.try_exists()? {
                secret::replace(&path, &ca::new_key()?)?;
            }
            anyhow::Ok(ca::public_key_of(&secret::read_certificate_key(&path)?)?)
        });
        let first = self.0.join(SEAT_KEY);
        if !first.try_exists()? && !self.0.join(SEAT_KEYS).try_exists()? {
            secret::replace(&first, &SecretKey::generate()?.to_pem())?;
        }
        let files = SeatKeyFiles::in_folder(&self.0);
        files.check()?;
        let authority = self.0.join(AUTHORITY);
        let authorities = authority.try_exists()?.then(|| text::read(authority)).transpose()?;
        Ok(NodeKeys {
            node_key: node_key?,
            api_key: api_key?,
            seat_key: files.read().usable().pop().map_or_else(|| files.create(), Ok)?,
            has_later_seat_keys: !files.later_files()?.is_empty(),
            authorities: certificate_digests(&authorities.unwrap_or_default()),
            member: member(&self.0)?,
        })
    }

    /// Makes another key for a seat. The node uses it when the committee names it.
    pub fn new_seat_key(&self) -> Result<Jwk> {
        let _lock = self.lock()?;
        ensure!(member(&self.0)?.is_some(), "{} is not the folder of a node", self.0.display());
        SeatKeyFiles::in_folder(&self.0).create()
    }

    /// Takes a node's files from a tar stream, and returns the node's number. After that, it takes only certificates.
    pub fn take(&self, from: impl Read) -> Result<u64> {
        let (_lock, incoming) = (self.lock()?, self.0.join(INCOMING));
        self.install()?;
        if incoming.try_exists()? {
            fs::remove_dir_all(&incoming)?;
        }
        secret::create_folder(&incoming)?;
        let checked = archive::unpack(from, &incoming).and_then(|()| self.check(&incoming));
        match checked {
            Ok(_) => fs::rename(&incoming, self.0.join(CHECKED))?,
            Err(_) => fs::remove_dir_all(&incoming)?,
        }
        self.install()?;
        checked
    }

    pub fn state(&self) -> Result<FolderState> {
        let _lock = self.lock()?;
        self.install()?;
        FolderState::read(&self.0, ConfiguredNode::load)
    }

    /// Takes a restored data folder from a tar stream, in place of the stopped node's data.
    pub fn take_data(&self, from: impl Read) -> Result<ReplacedData> {
        let _lock = self.lock()?;
        ConfiguredNode::load(&self.0.join(CONFIG))?.replace_data(|incoming| archive::unpack(from, incoming))
    }

    /// Moves the checked files into place, also after an interruption.
    fn install(&self) -> Result<()> {
        let checked = self.0.join(CHECKED);
        if !checked.try_exists()? {
            return Ok(());
        }
        let mut entries = entries(&checked)?;
        // The node starts as soon as its configuration is there.
        entries.sort_by_key(|entry| entry.file_name() == CONFIG);
        for entry in entries {
            let path = self.0.join(entry.file_name());
            fs::rename(entry.path(), &path)?;
            secret::sync_parent(&path)?;
        }
        Ok(fs::remove_dir_all(checked)?)
    }

    fn check(&self, incoming: &Path) -> Result<u64> {
        let present = member(&self.0)?;
        for entry in entries(incoming)? {
            let name = &entry.file_name();
            let is_certificate = name == AUTHORITY || FILES.iter().any(|(_, certificate, _)| name == certificate);
            match present {
                Some((_, id)) => {
                    ensure!(is_certificate, "this is node {id} already, which takes only new certificates")
                }
                None if name == SEAT_KEY || FILES.iter().any(|(.., key)| name == key) => {
                    bail!("these files were not made for this node's keys")
                }
                None => ensure!(!self.0.join(name).try_exists()?, "{} exists already", self.0.join(name).display()),
            }
        }
        let arrived = member(incoming)?.filter(|_| incoming.join(STORE).is_dir());
        let (cluster, id) = present.or(arrived).context("the archive is not a node's whole folder")?;
        self.check_certificates(incoming, cluster, id)
            .context("the certificates are not for this node and its keys")?;
        Ok(id)
    }

    fn check_certificates(&self, incoming: &Path, cluster: Digest, id: u64) -> Result<()> {
        let newest = |name| Some(incoming.join(name)).filter(|path| path.exists()).unwrap_or_else(|| self.0.join(name));
        let [(_, node, node_key), (_, api, api_key)] = FILES;
        let credentials = Credentials::from_pem(
            &text::read(newest(AUTHORITY))?,
            &text::read(newest(node))?,
            &secret::read_certificate_key(&self.0.join(node_key))?,
        )?;
        let certified = (credentials.cluster_id().0, credentials.node_id().get());
        ensure!(certified == (*cluster.as_bytes(), id), "they name another node or cluster");
        api_certificate::check_pair(&newest(api), &self.0.join(api_key))
    }

    /// If the node belongs to this incarnation, moves its files but the seat's keys into a folder, and returns that.
    ///
    /// An order is obeyed once. So one that stays in a chart's values spares the nodes of a later cluster.
    pub fn abandon(&self, order: Option<u64>) -> Result<Option<PathBuf>> {
        let obeyed = self.0.join(OBEYED);
        let last = obeyed.try_exists()?.then(|| read_number(&obeyed)).transpose()?;
        if last == order {
            return Ok(None);
        }
        let _lock = self.lock()?;
        let Some(incarnation) = order else {
            fs::remove_file(obeyed)?;
            return Ok(None);
        };
        // The data folder knows the incarnation too, but may be too damaged to open.
        let is_meant = read_number(&self.0.join(INCARNATION))? == incarnation;
        let moved = self.move_aside(&incarnation.to_string(), is_meant, &[])?;
        secret::replace_public(&obeyed, format!("{incarnation}\n"))?;
        Ok(moved)
    }

    /// If this is node `id`, moves all its files into a folder, and returns that.
    pub fn retire(&self, id: u64) -> Result<Option<PathBuf>> {
        let _lock = self.lock()?;
        let is_meant = member(&self.0)?.is_some_and(|(_, own)| own == id);
        self.move_aside(&format!("node-{id}"), is_meant, &[SEAT_KEY, SEAT_KEYS])
    }

    /// Also finishes a move with this label that was interrupted.
    fn move_aside(&self, label: &str, is_meant: bool, further: &[&str]) -> Result<Option<PathBuf>> {
        let done = self.0.join(format!("{ABANDONED}{label}"));
        let (begun, store, config) = (done.with_extension("part"), self.0.join(STORE), self.0.join(CONFIG));
        if !begun.try_exists()? {
            if !is_meant || !config.try_exists()? {
                return Ok(None);
            }
            ensure!(
                store.is_dir() || Config::load(&config)?.storage.dir == std::path::absolute(&store)?,
                "the node's data is not in {}; move its files away yourself",
                store.display()
            );
            ensure!(!aegis_storage::is_in_use(&store), "a node still runs in {}", self.0.display());
            secret::create_folder(&begun)?;
        }
        let certificates = FILES.into_iter().flat_map(|(_, certificate, key)| [certificate, key]);
        let names = [STORE, CONFIG, GENESIS, AUTHORITY, INCARNATION, LAST_RESTORE];
        for name in names.into_iter().chain(certificates).chain(further.iter().copied()) {
            if self.0.join(name).try_exists()? {
                fs::rename(self.0.join(name), begun.join(name))?;
            }
        }
        fs::rename(&begun, &done).with_context(|| format!("cannot create {}", done.display()))?;
        secret::sync_parent(&done)?;
        Ok(Some(done))
    }
}

/// Returns the cluster and the number of the node whose files are in a folder.
fn member(dir: &Path) -> Result<Option<(Digest, u64)>> {
    if !dir.join(CONFIG).try_exists()? {
        return Ok(None);
    }
    let genesis = Genesis::parse(text::read_issued(dir.join(GENESIS)).context(GENESIS)?.into())?;
    Ok(Some((genesis.cluster_id(), Config::load_file(&dir.join(CONFIG))?.node.id)))
}
