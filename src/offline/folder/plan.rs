//! Describes a node whose files are about to be created, and makes its configuration.

use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr};
use std::path::PathBuf;

use aegis_config::{Config, MemberConfig, NodeConfig, OPEN_READS, Settings};
use aegis_crypto::{Digest, Jwk, SecretKey};
use aegis_ledger::Level;

use super::error::{FolderError, FolderResult};
use super::register::NodeJob;
use super::{NodeKeys, SEAT_KEY};
use crate::SavedMember;

/// The number of seats of an `aegis dev` process: the fewest that tolerate a dishonest one.
const TRIAL_SEATS: usize = 4;

/// The difference between the ports of two nodes on one machine.
const PORT_STEP: u16 = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ports {
    pub api: u16,
    pub peers: u16,
    pub events: u16,
}

impl Ports {
    /// The ports of the `number`th node on a machine, from 1. The first node has its API at `base`.
    pub fn of(base: u16, number: u64) -> Option<Self> {
        let step = u16::try_from(number.checked_sub(1)?).ok()?.checked_mul(PORT_STEP)?;
        let api = base.checked_add(step)?;
        Some(Self { api, peers: api.checked_add(1)?, events: api.checked_add(3)? })
    }
}

/// The committee seats that a new node gets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeSeating {
    None,
    One,
    /// One seat, whose key was made on the node's own machine.
    WithKey(Jwk),
    /// The node is a whole `aegis dev` cluster, and has all seats.
    Trial,
}

/// A seat of a new node.
pub(super) struct NewSeat {
    pub(super) name: String,
    /// The file with its key, in its node's folder.
    pub(super) file: String,
}

/// A seat with its key, and the node that gets it.
pub struct SeatKey {
    pub(super) node: u64,
    pub(super) seat: NewSeat,
    pub(super) public: Jwk,
    /// `None` if only the node has it.
    pub(super) key: Option<SecretKey>,
}

impl SeatKey {
    /// Returns the node and the public key.
    pub fn public(&self) -> (u64, Jwk) {
        (self.node, self.public)
    }

    pub fn seat_name(&self) -> &str {
        &self.seat.name
    }

    /// The key of a node's one seat.
    pub fn of(node: u64, name: String, key: SecretKey) -> Self {
        let public = key.public().into();
        Self { key: Some(key), ..Self::held(node, name, public) }
    }

    fn held(node: u64, name: String, public: Jwk) -> Self {
        let seat = NewSeat { name, file: SEAT_KEY.to_owned() };
        Self { node, seat, public, key: None }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodePlan {
    pub id: u64,
    /// The name or address at which other nodes reach this one.
    pub host: String,
    pub ports: Ports,
    pub job: NodeJob,
    /// The node's seats in the committee.
    pub seating: NodeSeating,
    /// A file in the node's folder to log to, instead of standard error.
    pub log_file: Option<&'static str>,

    pub zone: Option<String>,
    /// The settings that the node takes over from other nodes.
    pub settings: Settings,
    /// Further names for the certificates. Without any, the node gets those in the register.
    pub names: Vec<String>,
    /// The keys that the node has made itself.
    pub own_keys: Option<NodeKeys>,
    /// The key of a seat that the node's machine has.
    pub own_seat_key: Option<Jwk>,
    pub replaces: Option<u64>,
    /// The authorities in the operator's folder that the cluster no longer trusts.
    pub dropped_authorities: Vec<Digest>,
}

impl NodePlan {
    /// Plans a voting node without a seat.
    pub fn new(id: u64, host: &str, ports: Ports) -> Self {
        Self {
            id,
            host: host.to_owned(),
            ports,
            job: NodeJob::Voter,
            seating: NodeSeating::None,
            log_file: None,
            zone: None,
            settings: Settings::new(),
            names: Vec::new(),
            own_keys: None,
            own_seat_key: None,
            replaces: None,
            dropped_authorities: Vec::new(),
        }
    }

    /// Lets strangers read.
    #[must_use]
    pub fn public(mut self) -> Self {
        self.settings.insert(OPEN_READS.to_owned(), true.into());
        self
    }

    /// Gives the node a seat, with its own key or else a new one.
    pub fn take_seat(&mut self, name: String) -> FolderResult<SeatKey> {
        self.seating = NodeSeating::One;
        Ok(match self.own_seat_key {
            Some(own) => SeatKey::held(self.id, name, own),
            None => SeatKey::of(self.id, name, SecretKey::generate().map_err(FolderError::other)?),
        })
    }

    /// Plans a node with the addresses of an existing one. Returns `None` if an address has no port.
    pub fn at(id: u64, api_address: &str, peer_address: Option<&str>) -> Option<Self> {
        let (host, api) = split_address(api_address)?;
        let mut ports = Ports::of(api, 1)?;
        if let Some(peer_address) = peer_address {
            (_, ports.peers) = split_address(peer_address)?;
        }
        Some(Self::new(id, host, ports))
    }

    pub fn saved_member(&self) -> SavedMember {
        SavedMember {
            id: self.id,
            name: self.name(),
            voter: self.job == NodeJob::Voter,
            peer_address: self.peer_address(),
            api_address: self.api_address(),
        }
    }
    pub fn name(&self) -> String {
        format!("node-{}", self.id)
    }

    pub fn is_witness(&self) -> bool {
        self.job == NodeJob::Witness
    }

    pub fn is_standby(&self) -> bool {
        self.job == NodeJob::Standby
    }

    pub fn has_seat(&self) -> bool {
        self.seating != NodeSeating::None
    }

    pub(super) fn seats(&self) -> Vec<NewSeat> {
        match self.seating {
            NodeSeating::None => Vec::new(),
            NodeSeating::One | NodeSeating::WithKey(_) => {
                vec![NewSeat { name: self.name(), file: SEAT_KEY.to_owned() }]
            }
            NodeSeating::Trial => (1..=TRIAL_SEATS)
                .map(|number| {
                    let name = format!("validator-{number}");
                    let file = format!("{name}.pem");
                    NewSeat { name, file }
                })
                .collect(),
        }
    }

    fn address(&self, port: u16) -> String {
        address(&self.host, port)
    }

    pub fn api_address(&self) -> String {
        self.address(self.ports.api)
    }

    pub fn peer_address(&self) -> String {
        self.address(self.ports.peers)
    }

    pub fn events_address(&self) -> String {
        self.address(self.ports.events)
    }

    pub fn endpoint(&self) -> String {
        let scheme = if self.listens_on_loopback() { "http" } else { "https" };
        format!("{scheme}://{}", self.api_address())
    }

    /// The address at which the node listens. If `host` is a name other than `localhost`, the node listens at all IPv4
    /// and IPv6 addresses of its machine.
    fn listen(&self, port: u16) -> SocketAddr {
        let ip = if self.host == "localhost" {
            IpAddr::V4(Ipv4Addr::LOCALHOST)
        } else {
            self.host.parse().unwrap_or(IpAddr::V6(Ipv6Addr::UNSPECIFIED))
        };
        SocketAddr::new(ip, port)
    }

    /// The address of the port for events. It has no encryption, so only the node's own machine can reach it.
    fn listen_for_events(&self) -> SocketAddr {
        if self.listens_on_loopback() {
            self.listen(self.ports.events)
        } else {
            SocketAddr::new(Ipv4Addr::LOCALHOST.into(), self.ports.events)
        }
    }

    /// Whether only the node's own machine can reach the node's API.
    pub fn listens_on_loopback(&self) -> bool {
        self.listen(self.ports.api).ip().is_loopback()
    }

    /// The node as a founding member.
    fn member(&self) -> MemberConfig {
        MemberConfig {
            id: self.id,
            name: self.name(),
            peer_address: self.peer_address(),
            api_address: self.api_address(),
            witness: self.is_witness(),
        }
    }

    /// The node's configuration. The files of its folder have the default names, except those that are set here.
    pub fn config(&self, admin_token: Digest, founders: &[Self]) -> Config {
        let (id, name) = (self.id, self.name());
        let mut config = Config::new(NodeConfig { id, name }, admin_token);
        if founders.iter().any(|founder| founder.id == self.id) {
            config.cluster.level = Some(Level::LATEST.number());
            config.cluster.members = founders.iter().map(Self::member).collect();
        }
        config.api.listen = self.listen(self.ports.api);
        config.api.events_listen = self.listen_for_events();
        config.api.certificate = Some("api.pem".into());
        config.api.key = Some("api-key.pem".into());
        config.peers.listen = self.listen(self.ports.peers);
        let mut keys = self.seats().into_iter().map(|seat| seat.file.into());
        match self.seating {
            NodeSeating::Trial => config.committee.trial_keys = keys.collect(),
            _ => config.committee.key = keys.next(),
        }
        config.autopilot.standby = self.is_standby();
        config.autopilot.zone.clone_from(&self.zone);
        config.log.file = self.log_file.map(PathBuf::from);
        let config = config.with_settings(&self.settings);
        config.expect("only valid settings are taken over")
    }
}

/// `host:port`, as nodes and clients write it.
pub(super) fn address(host: &str, port: u16) -> String {
    match host.parse() {
        Ok(ip) => SocketAddr::new(ip, port).to_string(),
        Err(_) => format!("{host}:{port}"),
    }
}

/// Returns the host and the port of an address.
pub fn split_address(address: &str) -> Option<(&str, u16)> {
    let (host, port) = address.rsplit_once(':')?;
    Some((host.trim_matches(['[', ']']), port.parse().ok()?))
}
