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
//!     seat-keys/                the keys that it has got later
//!     validator-<n>.pem         the keys of all seats, in a cluster of `aegis dev`
//! ```

mod archive;
mod authority;
mod certificates;
mod data;
mod error;
mod layout;
mod new_store;
mod node_keys;
mod own;
mod plan;
mod register;
mod state;

use std::collections::BTreeSet;
use std::fs;
use std::io;

use std::path::{Path, PathBuf};

use aegis_config::Config;
use aegis_crypto::succession::Succession;
use aegis_crypto::{Digest, Jwk, SecretKey};
use aegis_files::secret;
use aegis_ledger::{AgentId, Genesis, GenesisDocument, GenesisSeat, RuleSet, initial_policies_digest};
use aegis_node::stopped::{ABANDONED, STORE};
use anyhow::Context as _;
use zeroize::Zeroizing;

use crate::{RestoreResult, SavedMember};
pub use aegis_node::validators::seat_keys::{SEAT_KEY, SEAT_KEYS};
pub use archive::pack;
use authority::Credential;
pub use certificates::Authorities;
pub use data::{ConfiguredNode, ReplacedData};
use error::FolderResult;
pub use error::{FolderError, HalfMadeFolder};
pub use layout::{ClusterSize, DEFAULT_PORT, check_one_for_each, first_port, plan_nodes};
pub use node_keys::NodeKeys;
pub use own::NodeFolder;
pub use plan::{NodePlan, NodeSeating, Ports, SeatKey, split_address};
pub use register::{NodeJob, RecordedNode, Register};
pub use state::{FolderState, PresentNode, genesis_of};

/// The prefix of an administrator's token, so that people and secret scanners recognise it.
const TOKEN_PREFIX: &str = "aegis_admin_";
/// The name of the operator's folder inside the cluster's folder.
const OPERATOR: &str = "operator";
/// The genesis document, and the certificate of the cluster's authority.
pub const GENESIS: &str = "genesis.json";
pub const AUTHORITY: &str = "ca.pem";
/// The file beside a node's configuration with the number of its last restore. It outlives the data folder.
const LAST_RESTORE: &str = "last-restore";
/// The file beside a node's configuration with its incarnation, unless that is 0.
const INCARNATION: &str = "incarnation";
pub const CONFIG: &str = "node.toml";
/// A new volume has this folder.
const LOST_AND_FOUND: &str = "lost+found";

/// An administrator's key, in the operator's folder.
pub const ADMINISTRATOR_KEY: &str = "administrator.pem";
pub const REGISTRAR_KEY_FILE: &str = "registrar.pem";

/// The key files of this many administrators.
pub fn administrator_keys(operator: &Path, count: u64) -> Vec<PathBuf> {
    let others = (2..=count).map(|number| format!("administrator-{number}.pem"));
    std::iter::once(ADMINISTRATOR_KEY.to_owned()).chain(others).map(|name| operator.join(name)).collect()
}

/// Whether a new node gets a data folder.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StoreFolder {
    /// The node gets an empty data folder, and joins this incarnation of the cluster.
    Make { incarnation: u64 },
    /// The node gets no data folder, because it will be restored from a snapshot.
    LeaveOut,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ClusterFolder(PathBuf);

impl ClusterFolder {
    /// Finds the folder at `dir`, of which only the operator's folder may be left.
    pub fn find(dir: &Path) -> Option<Self> {
        let folder = Self(dir.to_owned());
        folder.public_file(GENESIS).exists().then_some(folder)
    }

    pub fn dir(&self) -> &Path {
        &self.0
    }

    pub fn genesis(&self) -> PathBuf {
        self.0.join(GENESIS)
    }

    pub fn authority(&self) -> PathBuf {
        self.0.join(AUTHORITY)
    }

    /// Returns the certificates of the cluster's authorities, or nothing if the file is missing.
    pub fn read_authority(&self) -> FolderResult<String> {
        let path = self.public_file(AUTHORITY);
        if path.exists() { read_public(&path) } else { Ok(String::new()) }
    }

    fn operator(&self) -> PathBuf {
        self.0.join(OPERATOR)
    }

    /// Finds the cluster's folder from the operator's folder, which may be all that is left of it.
    pub fn around(operator: &Path) -> FolderResult<Self> {
        let unusable = || format!("cannot use {}", operator.display());
        let found = fs::canonicalize(operator).with_context(unusable)?;
        let folder = Self(secret::parent(&found).to_owned());
        if folder.operator() != found || !folder.authority_key().exists() {
            return Err(FolderError::NotOperator(operator.to_owned()));
        }
        Self::find(folder.dir()).ok_or_else(|| FolderError::NoGenesis(folder.genesis()))
    }

    /// Returns the path of a public file, or that of its copy in the operator's folder if only this is left.
    fn public_file(&self, name: &str) -> PathBuf {
        let (place, copy) = (self.0.join(name), self.operator().join(name));
        if !place.exists() && copy.exists() { copy } else { place }
    }

    /// Gives both copies of each public file the text that counts. An operator edits only the outer one.
    pub fn sync_public_files(&self) -> FolderResult<()> {
        for name in [GENESIS, AUTHORITY].into_iter().filter(|name| self.public_file(name).exists()) {
            self.write_public(name, read_public(&self.public_file(name))?.as_bytes())?;
        }
        Ok(())
    }

    fn write_public(&self, name: &str, text: &[u8]) -> FolderResult<()> {
        for path in [self.0.join(name), self.operator().join(name)] {
            if !path.exists() || fs::read(&path).with_context(|| format!("cannot read {}", path.display()))? != text {
                secret::replace_public(&path, text)?;
            }
        }
        Ok(())
    }

    /// Reads the register of the cluster's nodes. Older versions wrote no register: then the nodes' folders are read,
    /// if they still exist.
    pub fn register(&self) -> FolderResult<Register> {
        if let Some(register) = Register::read(&self.operator())? {
            return Ok(register);
        }
        let mut register = Register::default();
        for id in self.node_ids()? {
            let config = self.read_node_config(id)?;
            let founders = config.cluster.members.into_iter().map(|founder| (founder.id, founder.api_address));
            let own = (id, config.api.listen.to_string());
            for (id, api_address) in std::iter::once(own).chain(founders) {
                let node = RecordedNode { api_address, ..RecordedNode::default() };
                register.nodes.insert(id, node);
            }
        }
        Ok(register)
    }

    /// Adds nodes to the register, with the public keys of their committee seats.
    pub fn remember(&self, nodes: &[NodePlan], seat_keys: &[(u64, Jwk)]) -> FolderResult<()> {
        self.update_register(nodes, seat_keys, |_| {})
    }

    pub fn update_register(
        &self,
        nodes: &[NodePlan],
        seat_keys: &[(u64, Jwk)],
        change: impl FnOnce(&mut Register),
    ) -> FolderResult<()> {
        let mut register = self.register()?;
        change(&mut register);
        for node in nodes {
            let made = RecordedNode {
                api_address: node.api_address(),
                peer_address: Some(node.peer_address()),
                other_hosts: Vec::new(),
                seat_key: None,
                zone: node.zone.clone(),
                job_without_vote: Some(node.job).filter(|job| *job != NodeJob::Voter),
                replaces: node.replaces,
                is_gone: false,
            };
            register.nodes.insert(node.id, made);
            register.rename(&node.names);
        }
        for (id, key) in seat_keys {
            register.nodes.entry(*id).and_modify(|node| node.seat_key = Some(*key));
        }
        register.write(&self.operator())
    }

    /// Adds a restore to the register, with the new nodes and the public keys of their committee seats.
    pub fn remember_restore(
        &self,
        nodes: &[NodePlan],
        seat_keys: &[(u64, Jwk)],
        members: &[SavedMember],
        restored: &RestoreResult,
    ) -> FolderResult<()> {
        self.update_register(nodes, seat_keys, |register| {
            register.incarnation = restored.incarnation;
            register.restores = restored.restores;
            register.ended.clone_from(&restored.ended_incarnations);
            for (id, node) in &mut register.nodes {
                node.is_gone = members.iter().all(|member| member.id != *id);
            }
        })
    }

    /// Signs that an incarnation ends these earlier ones.
    pub fn sign_succession(&self, incarnation: u64, ended: BTreeSet<u64>) -> FolderResult<Succession> {
        let (cluster, key) = (self.read_genesis()?.cluster_id(), secret::read(&self.authority_key())?);
        let signed = authority::create(cluster, Some(&key)).and_then(|authority| {
            Succession::new(&cluster, incarnation, ended, |text| authority::sign(&authority, text))
        });
        Ok(signed?)
    }

    /// Finds the cluster's folder from the administrator's token, if that is in the operator's folder.
    pub fn of_token(token: &Path) -> Option<Self> {
        let operator = secret::parent(token).canonicalize().ok()?;
        Self::find(operator.parent()?).filter(|_| operator.ends_with(OPERATOR))
    }

    /// Reads an administrator's key, if there is one in the operator's folder.
    pub fn administrator_key(&self) -> FolderResult<Option<SecretKey>> {
        let count = self.read_genesis()?.administrators().len();
        let files = self.administrator_keys(u64::try_from(count).unwrap_or(u64::MAX));
        let file = files.into_iter().find(|file| file.exists());
        Ok(file.map(|file| secret::read_key(&file)).transpose()?)
    }

    pub fn admin_token_digest(&self) -> FolderResult<Digest> {
        let token = secret::read(&self.admin_token())?;
        Ok(Digest::of(token.as_bytes()))
    }

    /// Finds the cluster's folder from a node's configuration, if the node's folder is still inside it.
    pub fn of_node(config: &Path) -> Option<Self> {
        let cluster = config.parent().and_then(Path::parent);
        let folder = Self(cluster?.to_owned());
        folder.authority_key().exists().then_some(folder)
    }

    fn authority_key(&self) -> PathBuf {
        self.operator().join("ca-key.pem")
    }

    pub fn registrar_key(&self) -> PathBuf {
        self.operator().join(REGISTRAR_KEY_FILE)
    }

    /// The first key of the person who votes in a browser in a trial cluster.
    pub fn newcomer_key(&self) -> PathBuf {
        self.operator().join("demo-voter.pem")
    }

    /// The key files of this many administrators.
    pub fn administrator_keys(&self, count: u64) -> Vec<PathBuf> {
        administrator_keys(&self.operator(), count)
    }

    pub fn admin_token(&self) -> PathBuf {
        self.operator().join("admin.token")
    }

    pub fn node(&self, id: u64) -> PathBuf {
        self.0.join(format!("node-{id}"))
    }

    pub fn node_config(&self, id: u64) -> PathBuf {
        self.node(id).join(CONFIG)
    }

    pub fn read_node_config(&self, id: u64) -> FolderResult<Config> {
        Config::load_file(&self.node_config(id)).map_err(FolderError::other)
    }

    /// Returns the ids of the nodes whose folders are inside the cluster's folder, in order.
    pub fn node_ids(&self) -> FolderResult<Vec<u64>> {
        let unreadable = || format!("cannot list {}", self.0.display());
        let mut ids = Vec::new();
        for entry in fs::read_dir(&self.0).with_context(unreadable)? {
            let name = entry.with_context(unreadable)?.file_name();
            ids.extend(name.to_str().and_then(|name| name.strip_prefix("node-")?.parse::<u64>().ok()));
        }
        ids.sort_unstable();
        Ok(ids)
    }

    /// Creates the folder of a new cluster. It overwrites nothing, and removes what it created if it fails.
    pub fn create(dir: &Path, charter: &Charter, nodes: &[NodePlan]) -> FolderResult<(Self, Digest)> {
        let folder = Self(dir.to_owned());
        let cluster_id = in_new_folder(dir, || {
            secret::create_public(&dir.join(".gitignore"), b"# This folder has private keys.\n*\n")?;
            let roots = folder.make_roots(charter, nodes)?;
            for node in nodes {
                roots.make(&folder.node(node.id), node, nodes, StoreFolder::Make { incarnation: 0 })?;
            }
            folder.remember(nodes, &[])?;
            Ok(roots.genesis.cluster_id())
        })?;
        Ok((folder, cluster_id))
    }

    /// Creates the folders of more nodes in `parent`. Their configurations name `founders` as the first members.
    pub fn add_nodes(
        &self,
        parent: &Path,
        nodes: &[NodePlan],
        founders: &[NodePlan],
        seat_keys: Vec<SeatKey>,
        store: StoreFolder,
    ) -> FolderResult<Digest> {
        let mut roots = self.read_roots()?;
        roots.seat_keys = seat_keys;
        for node in nodes {
            let dir = parent.join(node.name());
            if dir.exists() {
                return Err(FolderError::Occupied(dir));
            }
        }
        for node in nodes {
            roots.make(&parent.join(node.name()), node, founders, store)?;
        }
        Ok(roots.genesis.cluster_id())
    }

    /// Removes the folder that an interrupted command has left for a node, unless it has the node's private key.
    pub fn remove_unfinished(&self, id: u64) -> FolderResult<()> {
        let dir = self.node(id);
        if dir.exists() && !dir.join(certificates::NODE_KEY).exists() {
            fs::remove_dir_all(&dir).with_context(|| format!("cannot remove {}", dir.display()))?;
        }
        Ok(())
    }

    /// Reads the cluster's genesis document.
    pub fn read_genesis(&self) -> FolderResult<Genesis> {
        let path = self.public_file(GENESIS);
        Ok(Genesis::parse(read_public(&path)?.into()).context(path.display().to_string())?)
    }

    /// Creates the files that all nodes of a new cluster share, and the operator's secrets.
    fn make_roots(&self, charter: &Charter, nodes: &[NodePlan]) -> FolderResult<NodeFolderInput> {
        secret::create_folder(&self.operator())?;
        let registrar = new_key(&self.registrar_key())?;
        let administrators = self.administrator_keys(charter.administrators);
        let administrators = administrators.iter().map(|path| new_key(path)).collect::<Result<Vec<_>, _>>()?;
        let token = new_token()?;
        secret::create(&self.admin_token(), &token)?;
        let (seats, seat_keys) = seats(nodes)?;
        let genesis = genesis(charter, &registrar, &administrators, seats)?;
        let authority = authority::create(genesis.cluster_id(), None)?;
        self.write_public(GENESIS, genesis.bytes())?;
        self.write_public(AUTHORITY, authority.certificate.as_bytes())?;
        secret::create(&self.authority_key(), &authority.key)?;
        Ok(NodeFolderInput {
            genesis,
            authority,
            admin_token: Digest::of(token.as_bytes()),
            names: Vec::new(),
            seat_keys,
        })
    }

    fn read_roots(&self) -> FolderResult<NodeFolderInput> {
        let (genesis, path) = (self.read_genesis()?, self.public_file(AUTHORITY));
        let key = secret::read(&self.authority_key())?;
        let authority = if path.exists() {
            Credential { certificate: read_public(&path)?, key }
        } else {
            // `ca.pem` is missing, so the certificate is created again from the authority's key.
            let authority = authority::create(genesis.cluster_id(), Some(&key))?;
            secret::create_public(&path, authority.certificate.as_bytes())?;
            authority
        };
        Ok(NodeFolderInput {
            genesis,
            authority,
            admin_token: self.admin_token_digest()?,
            names: self.register()?.names,
            seat_keys: Vec::new(),
        })
    }
}

/// Everything that is needed to create a node's folder.
struct NodeFolderInput {
    genesis: Genesis,
    authority: Credential,
    admin_token: Digest,
    names: Vec<String>,
    /// The seats in a new genesis document, each with its node and key. Empty for an existing cluster, where only the
    /// nodes have these keys.
    seat_keys: Vec<SeatKey>,
}

impl NodeFolderInput {
    fn make(&self, dir: &Path, node: &NodePlan, founders: &[NodePlan], store: StoreFolder) -> FolderResult<()> {
        in_new_folder(dir, || self.fill(dir, node, founders, store))
    }

    fn fill(&self, dir: &Path, node: &NodePlan, founders: &[NodePlan], store: StoreFolder) -> FolderResult<()> {
        let names = if node.names.is_empty() { &self.names } else { &node.names };
        let hosts = [std::slice::from_ref(&node.host), names].concat();
        self.certify(dir, node.id, &hosts, node.own_keys.as_ref())?;
        let config = node.config(self.admin_token, founders);
        let config = config.to_toml().context("cannot write the node's configuration")?;
        let config = format!(
            "# Node {} of a cluster made by `aegis init`. Every key is explained in\n\
             # aegis.example.toml; what is not set here has its default.\n\n{config}",
            node.id
        );
        for (name, text) in [
            (GENESIS, self.genesis.bytes()),
            (AUTHORITY, self.authority.without(&node.dropped_authorities).as_bytes()),
            (CONFIG, config.as_bytes()),
        ] {
            secret::create_public(&dir.join(name), text)?;
        }
        for SeatKey { seat, key, .. } in self.seat_keys.iter().filter(|key| key.node == node.id) {
            if let Some(key) = key {
                secret::create(&dir.join(&seat.file), &key.to_pem())?;
            }
        }
        if let StoreFolder::Make { incarnation } = store {
            let cluster_id = self.genesis.cluster_id();
            new_store::create(&dir.join(STORE), cluster_id, node.id, incarnation)?;
            if incarnation > 0 {
                secret::replace_public(&dir.join(INCARNATION), format!("{incarnation}\n"))?;
            }
        }
        Ok(())
    }
}

/// Runs `make` in a folder that is empty or new, and removes the results if it fails.
fn in_new_folder<T>(dir: &Path, make: impl FnOnce() -> FolderResult<T>) -> FolderResult<T> {
    let was_there = match entries(dir).map(|found| found.len()) {
        Ok(0) => true,
        Ok(_) => return Err(FolderError::Occupied(dir.to_owned())),
        Err(error) if error.kind() == io::ErrorKind::NotFound => {
            secret::create_folder(dir)?;
            false
        }
        Err(error) => {
            let unusable = format!("cannot use {}", dir.display());
            return Err(anyhow::Error::new(error).context(unusable).into());
        }
    };
    make().map_err(|failure| match remove(dir, was_there) {
        Ok(()) => failure,
        Err(error) => {
            FolderError::HalfMade { left: HalfMadeFolder { dir: dir.to_owned(), error }, source: Box::new(failure) }
        }
    })
}

/// Lists a folder, without what the file system has put there.
fn entries(dir: &Path) -> io::Result<Vec<fs::DirEntry>> {
    let mut entries = fs::read_dir(dir)?.collect::<io::Result<Vec<_>>>()?;
    entries.retain(|entry| entry.file_name() != LOST_AND_FOUND);
    Ok(entries)
}

/// Removes everything in a folder, and the folder itself unless `stays` is set.
fn remove(dir: &Path, stays: bool) -> io::Result<()> {
    if !stays {
        return fs::remove_dir_all(dir);
    }
    for entry in entries(dir)? {
        if entry.file_type()?.is_dir() {
            fs::remove_dir_all(entry.path())?;
        } else {
            fs::remove_file(entry.path())?;
        }
    }
    Ok(())
}

fn read_public(path: &Path) -> FolderResult<String> {
    Ok(aegis_files::text::read_issued(path).with_context(|| format!("cannot read {}", path.display()))?)
}

fn new_key(path: &Path) -> FolderResult<SecretKey> {
    let key = SecretKey::generate().map_err(FolderError::other)?;
    secret::create(path, &key.to_pem())?;
    Ok(key)
}

fn new_token() -> FolderResult<Zeroizing<String>> {
    let secret = Zeroizing::new(random()?);
    let digits = Zeroizing::new(hex::encode(secret.as_slice()));
    Ok(Zeroizing::new([TOKEN_PREFIX, digits.as_str()].concat()))
}

fn random() -> FolderResult<[u8; 32]> {
    let mut bytes = [0; 32];
    getrandom::fill(&mut bytes).context("the operating system returned no random numbers")?;
    Ok(bytes)
}

/// Returns the seats for a new genesis document, in the order of the nodes, and new keys for those that have none.
fn seats(nodes: &[NodePlan]) -> FolderResult<(Vec<GenesisSeat>, Vec<SeatKey>)> {
    let planned = nodes.iter().flat_map(|node| node.seats().into_iter().map(move |seat| (node, seat)));
    let (mut seats, mut keys) = (Vec::new(), Vec::new());
    for (number, (node, seat)) in (0..).zip(planned) {
        let name = seat.name.clone();
        let public_key = match node.seating {
            NodeSeating::WithKey(public_key) => public_key,
            _ => {
                let key = SecretKey::generate().map_err(FolderError::other)?;
                let (node, public_key) = (node.id, key.public().into());
                keys.push(SeatKey { node, seat, public: public_key, key: Some(key) });
                public_key
            }
        };
        seats.push(GenesisSeat { seat: number, name, public_key });
    }
    Ok((seats, keys))
}

/// What the founder of a cluster chooses for its genesis document.
pub struct Charter {
    pub name: String,
    pub administrators: u64,
    pub rules: RuleSet,
    pub deciders: BTreeSet<AgentId>,
}

impl Charter {
    pub fn named(name: &str) -> Self {
        Self { name: name.to_owned(), administrators: 1, rules: RuleSet::People, deciders: BTreeSet::new() }
    }
}

/// Creates a new genesis document.
fn genesis(
    charter: &Charter,
    registrar: &SecretKey,
    administrators: &[SecretKey],
    committee: Vec<GenesisSeat>,
) -> FolderResult<Genesis> {
    let document = GenesisDocument {
        version: Genesis::VERSION,
        name: charter.name.clone(),
        created_at: format!("{:.0}", jiff::Timestamp::now()),
        nonce: Digest::from_bytes(random()?),
        registrar: Jwk::from(registrar.public()),
        administrators: administrators.iter().map(|key| Jwk::from(key.public())).collect(),
        policies: initial_policies_digest(),
        committee,
        rules: Some(charter.rules).filter(|rules| *rules != RuleSet::People),
        deciders: charter.deciders.clone(),
    };
    let mut bytes = serde_json::to_vec_pretty(&document).context("cannot write the genesis document")?;
    bytes.push(b'\n');
    Genesis::parse(bytes).map_err(FolderError::other)
}
