//! The folder of a cluster, as `aegis init` makes it.
//!
//! ```text
//! <dir>/genesis.json            the root of trust; its SHA-256 is the cluster's id
//! <dir>/ca.pem                  the certificate of the cluster's authority
//! <dir>/operator/               secrets that no node gets (0700, every secret 0600); enough to restore the
//!                               cluster from a snapshot
//!     ca-key.pem                the authority's key, which signs the nodes' certificates
//!     registrar.pem             the registrar's key, which attests agents
//!     administrator.pem         an administrator's key, which signs commands; others are administrator-2.pem ...
//!     admin.token               the administrator's bearer token
//!     genesis.json  ca.pem      copies of the public files
//!     cluster.json              the cluster's incarnation, and its nodes
//! <dir>/node-<i>/               a node's folder, to be copied to its machine (0700)
//!     node.toml  genesis.json  ca.pem  store/
//!     node.pem  node-key.pem   the certificate that other nodes see, with its key
//!     api.pem  api-key.pem     the certificate that clients see, with its key
//!     seat-key.pem              the key of the node's committee seat, if it has one (0600)
//!     validator-<n>.pem         the keys of all seats, in a cluster of `aegis dev`
//! ```

mod certificates;
mod plan;

use std::fs;
use std::io;

use std::path::{Path, PathBuf};

use aegis_config::Config;
use aegis_crypto::{Digest, Jwk, SecretKey};
use aegis_files::secret;
use aegis_ledger::{Genesis, GenesisDocument, GenesisSeat, initial_policies_digest};
use zeroize::Zeroizing;

use crate::connection::register::{NodeJob, RecordedNode, Register};
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::local::{Credential, Local, RestoreResult, SavedMember};
pub(crate) use plan::{NodePlan, NodeSeating, Ports, SeatKey, split_address};

/// The prefix of an administrator's token, so that people and secret scanners recognise it.
const TOKEN_PREFIX: &str = "aegis_admin_";
/// The name of the operator's folder inside the cluster's folder.
const OPERATOR: &str = "operator";
/// The genesis document, and the certificate of the cluster's authority.
pub(crate) const GENESIS: &str = "genesis.json";
pub(crate) const AUTHORITY: &str = "ca.pem";
/// The key of a node's seat, in the node's folder.
pub(crate) const SEAT_KEY: &str = "seat-key.pem";

/// An administrator's key, in the operator's folder.
pub(crate) const ADMINISTRATOR_KEY: &str = "administrator.pem";

/// The key files of this many administrators.
pub(crate) fn administrator_keys(operator: &Path, count: u64) -> Vec<PathBuf> {
    let others = (2..=count).map(|number| format!("administrator-{number}.pem"));
    std::iter::once(ADMINISTRATOR_KEY.to_owned())
        .chain(others)
        .map(|name| operator.join(name))
        .collect()
}

/// Whether a new node gets a data folder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum StoreFolder {
    /// The node gets an empty data folder, and joins this incarnation of the cluster.
    Make { incarnation: u64 },
    /// The node gets no data folder, because it will be restored from a snapshot.
    LeaveOut,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ClusterFolder(PathBuf);

impl ClusterFolder {
    /// The folder at `dir`, if there is one.
    pub(crate) fn find(dir: &Path) -> Option<Self> {
        let folder = Self(dir.to_owned());
        folder.genesis().exists().then_some(folder)
    }

    pub(crate) fn dir(&self) -> &Path {
        &self.0
    }

    pub(crate) fn genesis(&self) -> PathBuf {
        self.0.join(GENESIS)
    }

    pub(crate) fn authority(&self) -> PathBuf {
        self.0.join(AUTHORITY)
    }

    /// Returns the certificates of the cluster's authorities, or nothing if the file is missing.
    pub(crate) fn read_authority(&self) -> Result<String, Failure> {
        let path = self.authority();
        let text = path.exists().then(|| read_public(&path)).transpose()?;
        String::from_utf8(text.unwrap_or_default()).map_err(Failure::context(path.display()))
    }

    fn operator(&self) -> PathBuf {
        self.0.join(OPERATOR)
    }

    /// Finds the cluster's folder from the operator's folder, which may be all that is left of it.
    pub(crate) fn around(operator: &Path) -> Result<Self, Failure> {
        let unusable = || Failure::context(format!("cannot use {}", operator.display()));
        let found = fs::canonicalize(operator).map_err(unusable())?;
        let folder = Self(found.parent().unwrap_or(&found).to_owned());
        if folder.operator() != found || !folder.authority_key().exists() {
            return Err(Failure::say(
                Exit::Usage,
                format_args!(
                    "{} is not the folder `{OPERATOR}` that `aegis init` made",
                    operator.display()
                ),
            )
            .advise("if you have renamed that folder, rename it back to `operator`"));
        }
        for name in [GENESIS, AUTHORITY] {
            let (copy, place) = (found.join(name), folder.0.join(name));
            if copy.exists() && !place.exists() {
                secret::create_public(&place, &read_public(&copy)?).map_err(Failure::failed)?;
            }
        }
        if !folder.genesis().exists() {
            return Err(Failure::say(
                Exit::NotFound,
                format_args!("there is no {}", folder.genesis().display()),
            )
            .advise(
                "copy the cluster's genesis document there; nodes serve it at `GET /genesis`",
            ));
        }
        Ok(folder)
    }

    /// Reads the register of the cluster's nodes. Older versions wrote no register: then the nodes' folders are read,
    /// if they still exist.
    pub(crate) fn register(&self) -> Result<Register, Failure> {
        if let Some(register) = Register::read(&self.operator())? {
            return Ok(register);
        }
        let mut register = Register::default();
        for id in self.node_ids()? {
            let config = self.read_node_config(id)?;
            let founders = config.cluster.members.into_iter();
            let founders = founders.map(|founder| (founder.id, founder.api_address));
            register.plain_http = config.api.plain_http;
            let own = (id, config.api.listen.to_string());
            for (id, api_address) in std::iter::once(own).chain(founders) {
                let node = RecordedNode {
                    api_address,
                    ..RecordedNode::default()
                };
                register.nodes.insert(id, node);
            }
        }
        Ok(register)
    }

    /// Adds nodes to the register, with the public keys of their committee seats.
    pub(crate) fn remember(
        &self,
        nodes: &[NodePlan],
        seat_keys: &[(u64, Jwk)],
    ) -> Result<(), Failure> {
        self.update_register(nodes, seat_keys, |_| {})
    }

    pub(crate) fn update_register(
        &self,
        nodes: &[NodePlan],
        seat_keys: &[(u64, Jwk)],
        change: impl FnOnce(&mut Register),
    ) -> Result<(), Failure> {
        let mut register = self.register()?;
        change(&mut register);
        for node in nodes {
            let seat_key = seat_keys.iter().find(|(id, _)| *id == node.id);
            let seat_key = seat_key.map(|(_, key)| *key);
            let made = RecordedNode {
                api_address: node.api_address(),
                peer_address: Some(node.peer_address()),
                seat_key,
                zone: node.zone.clone(),
                job_without_vote: Some(node.job).filter(|job| *job != NodeJob::Voter),
                is_gone: false,
            };
            register.nodes.insert(node.id, made);
        }
        register.write(&self.operator())
    }

    /// Adds a restore to the register, with the new nodes and the public keys of their committee seats.
    pub(crate) fn remember_restore(
        &self,
        nodes: &[NodePlan],
        seat_keys: &[(u64, Jwk)],
        members: &[SavedMember],
        restored: &RestoreResult,
    ) -> Result<(), Failure> {
        self.update_register(nodes, seat_keys, |register| {
            register.incarnation = restored.incarnation;
            register.restores = restored.restores;
            for (id, node) in &mut register.nodes {
                node.is_gone = members.iter().all(|member| member.id != *id);
            }
        })
    }

    /// Finds the cluster's folder from the administrator's token, if that is in the operator's folder.
    pub(crate) fn of_token(token: &Path) -> Option<Self> {
        let operator = secret::parent(token).canonicalize().ok()?;
        Self::find(operator.parent()?).filter(|_| operator.ends_with(OPERATOR))
    }

    /// Reads an administrator's key, if there is one in the operator's folder.
    pub(crate) fn administrator_key(&self) -> Result<Option<SecretKey>, Failure> {
        let count = self.read_genesis()?.administrators().len();
        let files = self.administrator_keys(u64::try_from(count).unwrap_or(u64::MAX));
        let file = files.into_iter().find(|file| file.exists());
        file.map(|file| secret::read_key(&file).map_err(Failure::failed))
            .transpose()
    }

    pub(crate) fn admin_token_digest(&self) -> Result<Digest, Failure> {
        let token = secret::read(&self.admin_token()).map_err(Failure::failed)?;
        Ok(Digest::of(token.trim().as_bytes()))
    }

    /// Finds the cluster's folder from a node's configuration, if the node's folder is still inside it.
    pub(crate) fn of_node(config: &Path) -> Option<Self> {
        let cluster = config.parent().and_then(Path::parent);
        let folder = Self(cluster?.to_owned());
        folder.authority_key().exists().then_some(folder)
    }

    fn authority_key(&self) -> PathBuf {
        self.operator().join("ca-key.pem")
    }

    pub(crate) fn registrar_key(&self) -> PathBuf {
        self.operator().join("registrar.pem")
    }

    /// The first key of the person who votes in a browser in a trial cluster.
    pub(crate) fn newcomer_key(&self) -> PathBuf {
        self.operator().join("demo-voter.pem")
    }

    /// The key files of this many administrators.
    pub(crate) fn administrator_keys(&self, count: u64) -> Vec<PathBuf> {
        administrator_keys(&self.operator(), count)
    }

    pub(crate) fn admin_token(&self) -> PathBuf {
        self.operator().join("admin.token")
    }

    pub(crate) fn node(&self, id: u64) -> PathBuf {
        self.0.join(format!("node-{id}"))
    }

    pub(crate) fn node_config(&self, id: u64) -> PathBuf {
        self.node(id).join("node.toml")
    }

    pub(crate) fn read_node_config(&self, id: u64) -> Result<Config, Failure> {
        Config::load_file(&self.node_config(id)).map_err(Failure::failed)
    }

    /// Returns the ids of the nodes whose folders are inside the cluster's folder, in order.
    pub(crate) fn node_ids(&self) -> Result<Vec<u64>, Failure> {
        let unreadable =
            |error| Failure::context(format!("cannot list {}", self.0.display()))(error);
        let mut ids = Vec::new();
        for entry in fs::read_dir(&self.0).map_err(unreadable)? {
            let name = entry.map_err(unreadable)?.file_name();
            ids.extend(
                name.to_str()
                    .and_then(|name| name.strip_prefix("node-")?.parse::<u64>().ok()),
            );
        }
        ids.sort_unstable();
        Ok(ids)
    }

    /// Creates the folder of a new cluster. It overwrites nothing, and removes what it created if it fails.
    pub(crate) fn create(
        local: &dyn Local,
        dir: &Path,
        name: &str,
        administrators: u64,
        nodes: &[NodePlan],
    ) -> Result<(Self, Digest), Failure> {
        let folder = Self(dir.to_owned());
        let cluster_id = in_new_folder(dir, || {
            let roots = folder.make_roots(local, name, administrators, nodes)?;
            for node in nodes {
                roots.make(node, nodes, StoreFolder::Make { incarnation: 0 })?;
            }
            folder.remember(nodes, &[])?;
            Ok(roots.genesis.cluster_id())
        })?;
        Ok((folder, cluster_id))
    }

    /// Creates the folders of more nodes. Their configurations name `founders` as the first members.
    pub(crate) fn add_nodes(
        &self,
        local: &dyn Local,
        nodes: &[NodePlan],
        founders: &[NodePlan],
        seat_keys: Vec<SeatKey>,
        store: StoreFolder,
    ) -> Result<Digest, Failure> {
        let mut roots = self.read_roots(local)?;
        roots.seat_keys = seat_keys;
        for node in nodes {
            let dir = self.node(node.id);
            if dir.exists() {
                return Err(occupied(&dir));
            }
        }
        for node in nodes {
            roots.make(node, founders, store)?;
        }
        Ok(roots.genesis.cluster_id())
    }

    /// Removes the folders of new nodes after a failure.
    pub(crate) fn remove_new_nodes(&self, nodes: &[NodePlan], failure: Failure) -> Failure {
        let mut folders = nodes.iter().map(|node| self.node(node.id));
        let left = folders.find_map(|dir| Some((fs::remove_dir_all(&dir).err()?, dir)));
        match left {
            None => failure,
            Some((error, dir)) => failure.advise(half_made(&dir, &error)),
        }
    }

    /// Reads the cluster's genesis document.
    pub(crate) fn read_genesis(&self) -> Result<Genesis, Failure> {
        let path = self.genesis();
        Genesis::parse(read_public(&path)?).map_err(Failure::context(path.display()))
    }

    /// Creates the files that all nodes of a new cluster share, and the operator's secrets.
    fn make_roots<'r>(
        &'r self,
        local: &'r dyn Local,
        name: &str,
        administrators: u64,
        nodes: &[NodePlan],
    ) -> Result<NodeFolderInput<'r>, Failure> {
        secret::create_folder(&self.operator()).map_err(Failure::failed)?;
        let registrar = new_key(&self.registrar_key())?;
        let administrators = self.administrator_keys(administrators);
        let administrators = administrators.iter().map(|path| new_key(path));
        let administrators = administrators.collect::<Result<Vec<_>, _>>()?;
        let token = new_token()?;
        secret::create(&self.admin_token(), &token).map_err(Failure::failed)?;
        let (seats, seat_keys) = seats(nodes)?;
        let genesis = genesis(name, &registrar, &administrators, seats)?;
        let authority = local.new_authority(genesis.cluster_id(), None)?;
        let certificate = authority.certificate.as_bytes();
        for (name, text) in [(GENESIS, genesis.bytes()), (AUTHORITY, certificate)] {
            for folder in [&self.0, &self.operator()] {
                secret::create_public(&folder.join(name), text).map_err(Failure::failed)?;
            }
        }
        secret::create(&self.authority_key(), &authority.key).map_err(Failure::failed)?;
        Ok(NodeFolderInput {
            local,
            folder: self,
            genesis,
            authority,
            admin_token: Digest::of(token.as_bytes()),
            plain_http: false,
            seat_keys,
        })
    }

    fn read_roots<'r>(&'r self, local: &'r dyn Local) -> Result<NodeFolderInput<'r>, Failure> {
        let (genesis, path) = (self.read_genesis()?, self.authority());
        let key = secret::read(&self.authority_key()).map_err(Failure::failed)?;
        let authority = if path.exists() {
            let certificate =
                String::from_utf8(read_public(&path)?).map_err(Failure::context(path.display()))?;
            Credential { certificate, key }
        } else {
            // `ca.pem` is missing, so the certificate is created again from the authority's key.
            let authority = local.new_authority(genesis.cluster_id(), Some(&key))?;
            secret::create_public(&path, authority.certificate.as_bytes())
                .map_err(Failure::failed)?;
            authority
        };
        Ok(NodeFolderInput {
            local,
            folder: self,
            genesis,
            authority,
            admin_token: self.admin_token_digest()?,
            plain_http: self.register()?.plain_http,
            seat_keys: Vec::new(),
        })
    }
}

/// Everything that is needed to create a node's folder.
struct NodeFolderInput<'r> {
    local: &'r dyn Local,
    folder: &'r ClusterFolder,
    genesis: Genesis,
    authority: Credential,
    admin_token: Digest,
    plain_http: bool,
    /// The seats in a new genesis document, each with its node and key. Empty for an existing cluster, where only the
    /// nodes have these keys.
    seat_keys: Vec<SeatKey>,
}

impl NodeFolderInput<'_> {
    fn make(
        &self,
        node: &NodePlan,
        founders: &[NodePlan],
        store: StoreFolder,
    ) -> Result<(), Failure> {
        let dir = self.folder.node(node.id);
        in_new_folder(&dir, || self.fill(&dir, node, founders, store))
    }

    fn fill(
        &self,
        dir: &Path,
        node: &NodePlan,
        founders: &[NodePlan],
        store: StoreFolder,
    ) -> Result<(), Failure> {
        let hosts = std::slice::from_ref(&node.host);
        self.certify(dir, node.id, hosts)?;
        let config = node.config(self.admin_token, self.plain_http, founders);
        let config = config
            .to_toml()
            .map_err(Failure::context("cannot write the node's configuration"))?;
        let config = format!(
            "# Node {} of a cluster made by `aegis init`. Every key is explained in\n\
             # aegis.example.toml; what is not set here has its default.\n\n{config}",
            node.id
        );
        for (name, text) in [
            (GENESIS, self.genesis.bytes()),
            (AUTHORITY, self.authority.certificate.as_bytes()),
            ("node.toml", config.as_bytes()),
        ] {
            secret::create_public(&dir.join(name), text).map_err(Failure::failed)?;
        }
        for SeatKey { seat, key, .. } in self.seat_keys.iter().filter(|key| key.node == node.id) {
            secret::create(&dir.join(&seat.file), &key.to_pem()).map_err(Failure::failed)?;
        }
        match store {
            StoreFolder::Make { incarnation } => {
                let cluster_id = self.genesis.cluster_id();
                self.local
                    .create_store(&dir.join("store"), cluster_id, node.id, incarnation)
            }
            StoreFolder::LeaveOut => Ok(()),
        }
    }
}

/// Runs `make` in a folder that is empty or new, and removes the results if it fails.
fn in_new_folder<T>(dir: &Path, make: impl FnOnce() -> Result<T, Failure>) -> Result<T, Failure> {
    let was_there = match fs::read_dir(dir).map(Iterator::count) {
        Ok(0) => true,
        Ok(_) => return Err(occupied(dir)),
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            secret::create_folder(dir).map_err(Failure::failed)?;
            false
        }
        Err(error) => {
            return Err(Failure::context(format!("cannot use {}", dir.display()))(
                error,
            ));
        }
    };
    make().map_err(|failure| match remove(dir, was_there) {
        Ok(()) => failure,
        Err(error) => failure.advise(half_made(dir, &error)),
    })
}

fn half_made(dir: &Path, error: &io::Error) -> String {
    format!(
        "{} is incomplete and cannot be removed ({error}); remove it yourself",
        dir.display()
    )
}

/// Removes everything in a folder, and the folder itself unless `stays` is set.
fn remove(dir: &Path, stays: bool) -> io::Result<()> {
    if !stays {
        return fs::remove_dir_all(dir);
    }
    for entry in fs::read_dir(dir)? {
        let entry = entry?;
        if entry.file_type()?.is_dir() {
            fs::remove_dir_all(entry.path())?;
        } else {
            fs::remove_file(entry.path())?;
        }
    }
    Ok(())
}

fn occupied(dir: &Path) -> Failure {
    Failure::say(
        Exit::Failed,
        format_args!(
            "{} exists already and is not empty; nothing was changed",
            dir.display()
        ),
    )
    .advise("choose another folder, or remove this one if its cluster is not needed any more")
}

fn read_public(path: &Path) -> Result<Vec<u8>, Failure> {
    fs::read(path).map_err(Failure::context(format!("cannot read {}", path.display())))
}

fn new_key(path: &Path) -> Result<SecretKey, Failure> {
    let key = SecretKey::generate().map_err(Failure::failed)?;
    secret::create(path, &key.to_pem()).map_err(Failure::failed)?;
    Ok(key)
}

fn new_token() -> Result<Zeroizing<String>, Failure> {
    let secret = Zeroizing::new(random()?);
    let digits = Zeroizing::new(hex::encode(secret.as_slice()));
    Ok(Zeroizing::new([TOKEN_PREFIX, digits.as_str()].concat()))
}

fn random() -> Result<[u8; 32], Failure> {
    let mut bytes = [0; 32];
    getrandom::fill(&mut bytes).map_err(Failure::context(
        "the operating system returned no random numbers",
    ))?;
    Ok(bytes)
}

/// Returns the seats for a new genesis document, in the order of the nodes, and new keys for those that have none.
fn seats(nodes: &[NodePlan]) -> Result<(Vec<GenesisSeat>, Vec<SeatKey>), Failure> {
    let planned = nodes
        .iter()
        .flat_map(|node| node.seats().into_iter().map(move |seat| (node, seat)));
    let (mut seats, mut keys) = (Vec::new(), Vec::new());
    for (number, (node, seat)) in (0..).zip(planned) {
        let name = seat.name.clone();
        let public_key = match node.seating {
            NodeSeating::WithKey(public_key) => public_key,
            _ => {
                let key = SecretKey::generate().map_err(Failure::failed)?;
                let (node, public_key) = (node.id, key.public().into());
                keys.push(SeatKey { node, seat, key });
                public_key
            }
        };
        seats.push(GenesisSeat {
            seat: number,
            name,
            public_key,
        });
    }
    Ok((seats, keys))
}

/// Creates a new genesis document.
fn genesis(
    name: &str,
    registrar: &SecretKey,
    administrators: &[SecretKey],
    committee: Vec<GenesisSeat>,
) -> Result<Genesis, Failure> {
    let document = GenesisDocument {
        version: Genesis::VERSION,
        name: name.to_owned(),
        created_at: format!("{:.0}", jiff::Timestamp::now()),
        nonce: Digest::from_bytes(random()?),
        registrar: Jwk::from(registrar.public()),
        administrators: administrators
            .iter()
            .map(|key| Jwk::from(key.public()))
            .collect(),
        policies: initial_policies_digest(),
        committee,
    };
    let mut bytes = serde_json::to_vec_pretty(&document)
        .map_err(Failure::context("cannot write the genesis document"))?;
    bytes.push(b'\n');
    Genesis::parse(bytes).map_err(Failure::failed)
}
