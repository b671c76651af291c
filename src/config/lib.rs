//! A node's configuration: a TOML file whose values environment variables can replace. `aegis init` writes such files,
//! and `aegis serve` reads them.
//!
//! `config/aegis.example.toml` documents every key. [`Config::load`] refuses unknown keys and values that are of the
//! wrong type, out of range or contradictory, and names the file, the key and the reason. Relative paths start at the
//! folder of the file. Nothing listens beyond loopback unless a key says so.

#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod checks;
mod inheritance;
mod layers;
mod syntax;
#[cfg(test)]
mod tests;
mod web;

use std::fmt;
use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::ops::Not;
use std::path::{Path, PathBuf};

use aegis_crypto::Digest;
use aegis_ledger::Level;
use serde::{Deserialize, Deserializer, Serialize, de};

use toml::{Table, Value};

pub use inheritance::{Inheritance, LeftSetting, OPEN_READS, Settings, SettingsReport, certificate_digests};
use layers::Layers;

pub use layers::{ConfigFault, Origin, read_toml};
pub use web::{IpNetwork, PageOrigin, PublicUrl};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Config {
    pub node: NodeConfig,
    pub cluster: ClusterConfig,
    #[serde(default)]
    pub api: ApiConfig,
    #[serde(default)]
    pub peers: PeersConfig,
    #[serde(default)]
    pub storage: StorageConfig,
    #[serde(default)]
    pub raft: RaftConfig,
    #[serde(default)]
    pub committee: CommitteeConfig,
    #[serde(default)]
    pub autopilot: AutopilotConfig,
    #[serde(default)]
    pub log: LogConfig,
    /// The folder of the file that the configuration was read from.
    #[serde(skip)]
    folder: PathBuf,
    #[serde(skip)]
    file: Option<PathBuf>,
}

/// The section `[node]`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct NodeConfig {
    /// The node's id in the cluster, from 1. An id is never used again.
    pub id: u64,
    /// The node's display name.
    pub name: String,
}

/// The section `[cluster]`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ClusterConfig {
    #[serde(default = "default_genesis")]
    pub genesis: PathBuf,
    /// The founding members. A founding member forms the cluster with the others at its first start; any other node
    /// waits until it is added.
    #[serde(default)]
    pub members: Vec<MemberConfig>,
    /// SHA-256 of the administrator's token.
    pub admin_token_sha256: Digest,
    /// The level at which a new cluster begins. All founding members must support it.
    #[serde(default)]
    pub level: Option<u32>,
    /// The highest level that the node supports, if that is to be less than what the binary supports.
    #[serde(default)]
    pub level_max: Option<u32>,
}

/// A founding member, `[[cluster.members]]`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct MemberConfig {
    pub id: u64,
    pub name: String,
    /// The address for other nodes, `host:port`.
    pub peer_address: String,
    /// The address for clients, `host:port`.
    pub api_address: String,
    /// Whether the member is a Raft learner for good: it receives the log, which is all that a committee seat needs,
    /// and has no vote.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub witness: bool,
}

/// The section `[api]`: how the node serves clients.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ApiConfig {
    /// The address for REST, metrics and health checks.
    #[serde(deserialize_with = "socket_address")]
    pub listen: SocketAddr,
    /// The address for WebSocket events.
    #[serde(deserialize_with = "socket_address")]
    pub events_listen: SocketAddr,
    /// The TLS certificate that clients see, followed by its intermediate certificates. Default: the certificate in
    /// `[peers]`.
    pub certificate: Option<PathBuf>,
    /// The private key of `certificate`. Only the file's owner and a group of this process may read it.
    pub key: Option<PathBuf>,
    /// Whether clients on other machines may connect without TLS.
    pub plain_http: bool,
    /// Origins of web pages that may use the API and read its events, in addition to the node's own host.
    pub origins: Vec<PageOrigin>,
    /// The address at which users reach the cluster, no matter which node answers.
    pub public_url: Option<PublicUrl>,
    /// The registrar's address, if it is not `/registrar` below `public_url`.
    pub registrar_url: Option<PublicUrl>,
    /// Proxies that are trusted to say where a request comes from.
    pub trusted_proxies: Vec<IpNetwork>,
    /// Whether proposals, votes, results and audit entries can be read without a token.
    pub open_reads: bool,
    /// The most connections from one client address.
    pub connections_max: u32,
    /// The most bytes of a request's line and headers.
    pub header_bytes_max: u16,
    /// Time in which a client must send a request's headers. Idle connections are closed after it, too.
    pub header_timeout_ms: u64,
    /// Time in which a client must send a request's body.
    pub body_timeout_ms: u64,
    /// Time in which an answer must begin.
    pub request_timeout_ms: u64,
    /// Time after which a connection is closed if the client does not read the answer.
    pub write_timeout_ms: u64,
    /// When the node stops, time in which busy connections may send further requests.
    pub linger_ms: u64,
    /// When the node stops, time in which requests in progress may finish.
    pub drain_timeout_ms: u64,
    /// The most WebSocket subscribers from one client address.
    pub subscribers_max: u32,
    /// Time after which a subscriber is disconnected if it does not read an event.
    pub subscriber_timeout_ms: u64,
    /// The most reads of one caller in a minute. Default: no limit.
    pub reads_per_minute: Option<u32>,
    /// The most writes of one caller in a minute. Default: no limit.
    pub writes_per_minute: Option<u32>,
    /// The most writes of one caller in a minute that the ledger refuses.
    pub refusals_per_minute: u32,
}

impl Default for ApiConfig {
    fn default() -> Self {
        Self {
            listen: loopback(8003),
            events_listen: loopback(8006),
            certificate: None,
            key: None,
            plain_http: false,
            origins: Vec::new(),
            public_url: None,
            registrar_url: None,
            trusted_proxies: Vec::new(),
            open_reads: false,
            connections_max: 4_096,
            header_bytes_max: 16 * 1024,
            // Most load balancers keep idle connections for a minute. If the node closed one first, a request sent at
            // that moment would be answered with 502.
            header_timeout_ms: 90_000,
            body_timeout_ms: 30_000,
            request_timeout_ms: 30_000,
            write_timeout_ms: 30_000,
            linger_ms: 1_000,
            drain_timeout_ms: 20_000,
            subscribers_max: 1_024,
            subscriber_timeout_ms: 10_000,
            reads_per_minute: None,
            writes_per_minute: None,
            refusals_per_minute: 120,
        }
    }
}

fn socket_address<'de, D: Deserializer<'de>>(deserializer: D) -> Result<SocketAddr, D::Error> {
    let advice = "use an IP address and a port, like \"127.0.0.1:8003\"; 0.0.0.0 stands for all addresses";
    SocketAddr::deserialize(deserializer).map_err(|_| de::Error::custom(advice))
}

/// The section `[peers]`: how other nodes reach this one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct PeersConfig {
    #[serde(deserialize_with = "socket_address")]
    pub listen: SocketAddr,
    /// The certificate of the cluster's own certificate authority.
    pub authority: PathBuf,
    pub certificate: PathBuf,
    /// The private key of `certificate`. Only the file's owner and a group of this process may read it.
    pub key: PathBuf,
}

impl Default for PeersConfig {
    fn default() -> Self {
        Self {
            listen: loopback(8004),
            authority: "ca.pem".into(),
            certificate: "node.pem".into(),
            key: "node-key.pem".into(),
        }
    }
}

/// The section `[storage]`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct StorageConfig {
    pub dir: PathBuf,
    /// The size of RocksDB's cache for blocks, indexes and filters.
    pub cache_mib: u32,
    /// The total size of RocksDB's memtables.
    pub memtable_mib: u32,
    /// The size of the write-ahead log at which column families with few writes are flushed.
    pub wal_mib: u32,
    /// The size of the newest log entries that are kept in memory for replication.
    pub log_tail_mib: u32,
    /// The size of a file that is deleted when the disk is full, so the node can still start.
    pub ballast_mib: u32,
    /// Writes are refused while less space is free.
    pub free_floor_mib: u32,
    /// The number of snapshot files that are kept.
    pub snapshots_kept: u32,
    /// The largest snapshot that is accepted from another node. Default: only the free space limits it.
    pub snapshot_mib_max: Option<u32>,
    /// The shortest time between two cleanings of the files, which remove erased texts.
    pub cleaning_interval_s: u32,
    /// The time between two comparisons of all nodes' tables.
    pub comparison_interval_s: u32,
    /// Whether the data folder must be on an encrypted disk.
    pub encryption: DiskEncryptionPolicy,
}

/// Whether the data folder must be on an encrypted disk.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum DiskEncryptionPolicy {
    /// The node also starts without encryption.
    #[default]
    Optional,
    /// The disk is encrypted in a way that the node cannot detect, for example by a hypervisor.
    Declared,
    /// The node only starts if it detects that the disk is encrypted.
    Required,
}

impl Default for StorageConfig {
    fn default() -> Self {
        Self {
            dir: "store".into(),
            cache_mib: 32,
            memtable_mib: 40,
            wal_mib: 64,
            log_tail_mib: 8,
            ballast_mib: 16,
            free_floor_mib: 64,
            snapshots_kept: 2,
            snapshot_mib_max: None,
            cleaning_interval_s: 86_400,
            comparison_interval_s: 86_400,
            encryption: DiskEncryptionPolicy::Optional,
        }
    }
}

/// The section `[raft]`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct RaftConfig {
    /// The interval between a leader's heartbeats.
    pub heartbeat_ms: u64,
    /// The shortest time without a leader after which a follower starts an election.
    pub election_timeout_ms_min: u64,
    /// The longest time without a leader after which a follower starts an election.
    pub election_timeout_ms_max: u64,
    /// Time without progress after which replication to a follower is restarted.
    pub replication_timeout_ms: u64,
    /// The log is purged after this many new entries.
    pub snapshot_every: u64,
    /// The number of entries that a purge keeps.
    pub log_kept: u64,
    /// The most that the kept entries take, in MiB.
    pub log_kept_mib: u32,
    /// The timeout of each step of a snapshot's transfer.
    pub snapshot_timeout_ms: u64,
    /// A follower refuses entries if the leader's clock is ahead of its own by more than this.
    pub clock_tolerance_ms: u64,
    /// How long a write is retried while there is no leader.
    pub submit_deadline_ms: u64,
    /// How long a linearizable read is retried while there is no leader.
    pub read_deadline_ms: u64,
    /// The most unanswered writes; more are refused.
    pub proposals_max: u32,
    /// The most entries that the target of a leadership transfer may lack.
    pub transfer_lag_max: u64,
    /// The most entries that a learner may lack when it is made a voter.
    pub promote_lag_max: u64,
}

impl Default for RaftConfig {
    fn default() -> Self {
        Self {
            heartbeat_ms: 100,
            election_timeout_ms_min: 300,
            election_timeout_ms_max: 850,
            replication_timeout_ms: 2_000,
            snapshot_every: 10_000,
            log_kept: 10_000,
            log_kept_mib: 256,
            snapshot_timeout_ms: 60_000,
            clock_tolerance_ms: 5_000,
            submit_deadline_ms: 5_000,
            read_deadline_ms: 5_000,
            proposals_max: 8_192,
            transfer_lag_max: 1_000,
            promote_lag_max: 1_000,
        }
    }
}

/// The section `[committee]`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct CommitteeConfig {
    /// The private key of the node's committee seat. Only the file's owner may read it. A node without a key has no
    /// seat.
    pub key: Option<PathBuf>,
    /// The private keys of several seats that this process holds. Only for trying things out with a cluster of one
    /// node, as `aegis dev` does.
    pub trial_keys: Vec<PathBuf>,
    /// How long the committee may take to agree on a decision before it changes its view.
    pub timeout_ms: u64,
    /// The limit of `timeout_ms`, which doubles with each view change that brings no progress.
    pub timeout_ms_max: u64,
    /// How long nothing may arrive before messages are sent again.
    pub resend_ms: u64,
    /// The transparency log gets an extra checkpoint after no decision has been pending for this long.
    pub quiet_ms: u64,
    /// How long a leader may delay a ballot or the end of a vote before this validator complains about it.
    pub complaint_ms: u64,
}

impl CommitteeConfig {
    pub const fn is_trial(&self) -> bool {
        !self.trial_keys.is_empty()
    }
}

impl Default for CommitteeConfig {
    fn default() -> Self {
        Self {
            key: None,
            trial_keys: Vec::new(),
            timeout_ms: 1_000,
            timeout_ms_max: 60_000,
            resend_ms: 250,
            quiet_ms: 250,
            complaint_ms: 10_000,
        }
    }
}

/// The section `[autopilot]`: how the cluster replaces voting nodes that fail.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct AutopilotConfig {
    /// Whether the node, when it leads, replaces dead voting nodes by standbys.
    pub replace: bool,
    /// How long a voting node must be silent before it is replaced.
    pub wait_s: u64,
    /// Whether the node is a standby: while it has no vote, it can replace a voting node.
    pub standby: bool,
    /// The place whose nodes fail together, such as a data centre or a rack.
    pub zone: Option<String>,
}

impl Default for AutopilotConfig {
    fn default() -> Self {
        Self { replace: false, wait_s: 1_800, standby: false, zone: None }
    }
}

/// The section `[log]`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct LogConfig {
    /// The lowest severity that is logged.
    pub level: LogLevel,
    pub format: LogFormat,
    /// The file that lines are appended to. Default: standard error.
    pub file: Option<PathBuf>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum LogLevel {
    Error,
    Warn,
    #[default]
    Info,
    Debug,
    Trace,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum LogFormat {
    /// `<time> <EVENT> <principal> key=value ...`.
    #[default]
    Text,
    Json,
}

const fn loopback(port: u16) -> SocketAddr {
    SocketAddr::new(std::net::IpAddr::V4(Ipv4Addr::LOCALHOST), port)
}

fn default_genesis() -> PathBuf {
    "genesis.json".into()
}

/// An error while reading the configuration.
#[derive(Debug, thiserror::Error)]
pub enum ConfigError {
    #[error("cannot read {}", path.display())]
    Read { path: PathBuf, source: io::Error },
    #[error("environment variable {name} is not UTF-8")]
    Variable {
        /// The variable's name, with U+FFFD in place of bytes that are not UTF-8.
        name: String,
    },
    /// Keys are unknown, missing, or have values that they cannot have.
    #[error("{}{}", path.display(), FaultList(faults))]
    Keys {
        path: PathBuf,
        /// All errors that were found; at least one.
        faults: Vec<ConfigFault>,
    },
}

/// Formats one fault on the line of the file name, and several on a line each.
struct FaultList<'f>(&'f [ConfigFault]);

impl fmt::Display for FaultList<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            [fault] => write!(f, ": {fault}"),
            faults => faults.iter().try_for_each(|fault| write!(f, "\n  {fault}")),
        }
    }
}

/// The size limit of a configuration: twenty times what a cluster of 31 nodes needs.
const CONFIG_BYTES_MAX: usize = 128 << 10;

fn decoded(bytes: Vec<u8>) -> io::Result<String> {
    if bytes.len() > CONFIG_BYTES_MAX {
        let reason = format!("it has {} bytes, but a configuration may have at most {CONFIG_BYTES_MAX}", bytes.len());
        return Err(io::Error::new(io::ErrorKind::InvalidData, reason));
    }
    Ok(aegis_files::text::decode(&bytes, None)?)
}

/// The keys without a default value.
const ALWAYS_WRITTEN: [&str; 3] = ["id", "name", "admin_token_sha256"];

impl Config {
    /// Creates a configuration in which all other keys have their default values.
    pub fn new(node: NodeConfig, admin_token_sha256: Digest) -> Self {
        Self {
            node,
            cluster: ClusterConfig {
                genesis: default_genesis(),
                members: Vec::new(),
                admin_token_sha256,
                level: None,
                level_max: None,
            },
            api: ApiConfig::default(),
            peers: PeersConfig::default(),
            storage: StorageConfig::default(),
            raft: RaftConfig::default(),
            committee: CommitteeConfig::default(),
            autopilot: AutopilotConfig::default(),
            log: LogConfig::default(),
            folder: PathBuf::new(),
            file: None,
        }
    }

    /// Reads a file and the environment, and makes relative paths absolute.
    pub fn load(path: &Path) -> Result<Self, ConfigError> {
        Self::read(path, environment()?)
    }

    /// Checks the names and types of the variables for a file that does not exist yet.
    pub fn check_environment(path: &Path) -> Result<(), ConfigError> {
        let required = format!("node = {{id = 1, name = 'a'}}\ncluster.admin_token_sha256 = '{}'", Digest::ZERO);
        let variables = environment()?;
        let read = Layers::parse(&required).and_then(|layers| layers.overlay(variables)?.read::<Self>());
        read.map(drop).map_err(|fault| ConfigError::Keys { path: path.to_owned(), faults: vec![fault] })
    }

    /// The path from which the configuration was read.
    pub fn file(&self) -> Option<&Path> {
        self.file.as_deref()
    }

    /// Reads a file without the environment, which may be meant for another node. Makes relative paths absolute.
    pub fn load_file(path: &Path) -> Result<Self, ConfigError> {
        Self::read(path, [])
    }

    /// Returns the text of a configuration file. It leaves out the keys that have their default values.
    pub fn to_toml(&self) -> Result<String, toml::ser::Error> {
        let defaults = Self::new(self.node.clone(), self.cluster.admin_token_sha256);
        let defaults = Table::try_from(defaults)?;
        let mut sections = Table::try_from(self)?;
        sections.retain(|name, section| {
            let (Value::Table(keys), Some(defaults)) = (section, defaults.get(name)) else {
                return true;
            };
            keys.retain(|key, value| ALWAYS_WRITTEN.contains(&key) || defaults.get(key) != Some(value));
            !keys.is_empty()
        });
        toml::to_string(&sections)
    }

    fn read(path: &Path, variables: impl IntoIterator<Item = (String, String)>) -> Result<Self, ConfigError> {
        let unreadable = |source| ConfigError::Read { path: path.to_owned(), source };
        let text = std::fs::read(path).and_then(decoded).map_err(unreadable)?;
        let file = std::path::absolute(path).map_err(unreadable)?;
        let mut config =
            Self::parse(&text, variables).map_err(|faults| ConfigError::Keys { path: path.to_owned(), faults })?;
        config.resolve(file.parent().unwrap_or(Path::new("/")));
        Ok(Self { file: Some(path.to_owned()), ..config })
    }

    /// Parses and checks a configuration. Relative paths stay as they are.
    fn parse(text: &str, variables: impl IntoIterator<Item = (String, String)>) -> Result<Self, Vec<ConfigFault>> {
        let layers = Layers::parse(text).and_then(|layers| layers.overlay(variables)).map_err(|fault| vec![fault])?;
        let config: Self = layers.clone().read().map_err(|fault| vec![fault])?;
        let faults = config.faults(&layers);
        if faults.is_empty() { Ok(config) } else { Err(faults) }
    }

    fn resolve(&mut self, folder: &Path) {
        for path in self.paths() {
            // `join` keeps paths that are absolute already.
            *path = folder.join(&*path);
        }
        folder.clone_into(&mut self.folder);
    }

    fn paths(&mut self) -> impl Iterator<Item = &mut PathBuf> {
        let paths = [
            &mut self.cluster.genesis,
            &mut self.peers.authority,
            &mut self.peers.certificate,
            &mut self.peers.key,
            &mut self.storage.dir,
        ];
        let committee = &mut self.committee;
        let keys = committee.key.iter_mut().chain(&mut committee.trial_keys);
        let api_files = self.api.certificate.iter_mut().chain(&mut self.api.key);
        let optional = self.log.file.iter_mut().chain(keys).chain(api_files);
        paths.into_iter().chain(optional)
    }

    /// The highest level that the node supports.
    pub fn known_level(&self) -> Level {
        self.cluster.level_max.and_then(Level::from_number).unwrap_or(Level::LATEST)
    }

    /// The level at which the node founds its cluster.
    pub fn founding_level(&self) -> Level {
        self.cluster.level.and_then(Level::from_number).unwrap_or_default().max(Level::OLDEST_SERVED)
    }

    /// Whether the node founds the cluster, as one of its voters, at its first start.
    pub fn is_founder(&self) -> bool {
        self.own_entry().is_some_and(|member| !member.witness)
    }

    /// Whether the node is among the founding members.
    pub fn is_founding_member(&self) -> bool {
        self.own_entry().is_some()
    }

    fn own_entry(&self) -> Option<&MemberConfig> {
        let own = self.node.id;
        self.cluster.members.iter().find(|member| member.id == own)
    }
}

/// The environment variables that may set keys.
fn environment() -> Result<Vec<(String, String)>, ConfigError> {
    std::env::vars_os()
        .filter(|(name, _)| name.as_encoded_bytes().starts_with(b"AEGIS__"))
        .map(|(name, value)| match (name.to_str(), value.to_str()) {
            (Some(name), Some(value)) => Ok((name.to_owned(), value.to_owned())),
            _ => Err(ConfigError::Variable { name: name.to_string_lossy().into_owned() }),
        })
        .collect()
}
