//! Chooses the settings of a node that joins a cluster, or that takes the place of a lost node.
//!
//! The settings come from the reports of other nodes. One of them may be wrong or may lie, so a value needs a majority.

use std::collections::{BTreeMap, BTreeSet};

use aegis_crypto::Digest;
use serde_json::{Value, json};

use crate::{Config, NodeConfig};

/// Values by their keys, such as `api.open_reads`. A missing key has its default.
pub type Settings = BTreeMap<String, Value>;

pub const OPEN_READS: &str = "api.open_reads";

/// The part of a cluster to which a key belongs.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Scope {
    /// A new node gets the value that most nodes have.
    Cluster,
    /// The key protects the data. A new node gets this strict value if any node has it.
    Protection(Value),
    /// A new node gets the value of the node whose place it takes, or else the one that most nodes have.
    Node,
    /// The key names a file or an address of one machine, so it is never copied.
    Machine,
    /// The key says who the node is. The command that creates the node sets it.
    Identity,
}

fn scope(key: &str) -> Option<Scope> {
    Some(match key {
        OPEN_READS | "api.plain_http" => Scope::Protection(json!(false)),
        "storage.encryption" => Scope::Protection(json!("required")),
        "cluster.level_max"
        | "api.origins"
        | "api.public_url"
        | "api.registrar_url"
        | "api.trusted_proxies"
        | "api.connections_max"
        | "api.header_bytes_max"
        | "api.header_timeout_ms"
        | "api.body_timeout_ms"
        | "api.request_timeout_ms"
        | "api.write_timeout_ms"
        | "api.linger_ms"
        | "api.drain_timeout_ms"
        | "api.subscribers_max"
        | "api.subscriber_timeout_ms"
        | "api.reads_per_minute"
        | "api.writes_per_minute"
        | "api.refusals_per_minute"
        | "storage.snapshot_mib_max"
        | "storage.cleaning_interval_s"
        | "storage.comparison_interval_s"
        | "raft.heartbeat_ms"
        | "raft.election_timeout_ms_min"
        | "raft.election_timeout_ms_max"
        | "raft.replication_timeout_ms"
        | "raft.snapshot_every"
        | "raft.log_kept"
        | "raft.log_kept_mib"
        | "raft.snapshot_timeout_ms"
        | "raft.clock_tolerance_ms"
        | "raft.submit_deadline_ms"
        | "raft.read_deadline_ms"
        | "raft.proposals_max"
        | "raft.transfer_lag_max"
        | "raft.promote_lag_max"
        | "committee.timeout_ms"
        | "committee.timeout_ms_max"
        | "committee.resend_ms"
        | "committee.quiet_ms"
        | "committee.complaint_ms"
        | "autopilot.replace"
        | "autopilot.wait_s" => Scope::Cluster,
        "storage.cache_mib"
        | "storage.memtable_mib"
        | "storage.wal_mib"
        | "storage.log_tail_mib"
        | "storage.ballast_mib"
        | "storage.free_floor_mib"
        | "storage.snapshots_kept"
        | "log.level"
        | "log.format" => Scope::Node,
        "cluster.genesis"
        | "api.listen"
        | "api.events_listen"
        | "api.certificate"
        | "api.key"
        | "peers.listen"
        | "peers.authority"
        | "peers.certificate"
        | "peers.key"
        | "storage.dir"
        | "committee.key"
        | "committee.trial_keys"
        | "log.file" => Scope::Machine,
        "node.id"
        | "node.name"
        | "cluster.members"
        | "cluster.level"
        | "cluster.admin_token_sha256"
        | "autopilot.standby"
        | "autopilot.zone" => Scope::Identity,
        _ => return None,
    })
}

fn blank() -> Config {
    let name = "node".to_owned();
    Config::new(NodeConfig { id: 1, name }, Digest::of([]))
}

impl Config {
    /// Returns the settings that matter to other nodes: those that differ from their defaults, and all protections,
    /// files and addresses. They contain no secret.
    pub fn settings(&self) -> Settings {
        let (mut settings, defaults) = (self.values(), blank().values());
        settings.retain(|key, value| match scope(key) {
            Some(Scope::Identity) => false,
            Some(Scope::Protection(_)) => true,
            Some(Scope::Machine) => !value.is_null(),
            _ => defaults.get(key) != Some(value),
        });
        settings
    }

    /// Returns a number that differs for almost any two tokens of the administrator. It is too short to find a token.
    pub fn admin_token_check(&self) -> u16 {
        let digest = Digest::of(self.cluster.admin_token_sha256.as_bytes());
        let [first, second, ..] = *digest.as_bytes();
        u16::from_be_bytes([first, second])
    }

    /// Replaces values by these settings. Returns `None` if a key is unknown, or if a value has the wrong type.
    pub fn with_settings(&self, settings: &Settings) -> Option<Self> {
        let mut sections = serde_json::to_value(self).ok()?;
        for (key, value) in settings {
            let (section, name) = key.split_once('.')?;
            sections.get_mut(section)?.get_mut(name)?.clone_from(value);
        }
        let mut config: Self = serde_json::from_value(sections).ok()?;
        if let (Some(level), Some(max)) = (&mut config.cluster.level, config.cluster.level_max) {
            *level = max.min(*level);
        }
        Some(config)
    }

    pub fn differing_keys(&self, other: &Self) -> BTreeSet<String> {
        let (own, other) = (self.values(), other.values());
        let keys = own.keys().chain(other.keys());
        keys.filter(|key| own.get(*key) != other.get(*key)).cloned().collect()
    }

    /// Returns the values of all keys. Paths in the folder of the configuration are relative.
    fn values(&self) -> Settings {
        let mut config = self.clone();
        for path in config.paths() {
            let relative = path.strip_prefix(&self.folder).unwrap_or(path);
            *path = relative.to_string_lossy().into_owned().into();
        }
        let sections: BTreeMap<String, Settings> = serde_json::to_value(config)
            .and_then(serde_json::from_value)
            .expect("a configuration consists of sections, and its paths are UTF-8");
        let values = sections.into_iter().flat_map(|(section, values)| {
            let values = values.into_iter();
            values.map(move |(name, value)| (format!("{section}.{name}"), value))
        });
        values.collect()
    }
}

/// Returns the digests of the certificates in a file such as `ca.pem`.
pub fn certificate_digests(pem: &str) -> Vec<Digest> {
    let certificates = pem.split("-----BEGIN CERTIFICATE-----").skip(1).filter_map(|rest| rest.split_once("-----END"));
    certificates.map(|(base64, _)| Digest::of(base64.split_whitespace().collect::<String>())).collect()
}

/// The settings of one node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SettingsReport {
    pub node: u64,
    /// The name of the node or file that the settings come from.
    pub source: String,
    pub settings: Settings,
    pub admin_token_check: u16,
}

/// All that is known about the settings of a cluster's nodes.
#[derive(Clone, Debug, Default)]
pub struct Inheritance {
    /// The reports from which the values are chosen.
    deciding: Vec<SettingsReport>,
    /// Reports from other times. They can only make a protection stricter.
    others: Vec<SettingsReport>,
}

/// A setting of old nodes that a new node does not get.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize)]
pub struct LeftSetting {
    pub key: String,
    pub value: Value,
    pub sources: Vec<String>,
    /// True if the key names a file or an address.
    pub is_of_machine: bool,
}

impl Inheritance {
    /// Adds the reports of one source. The first source that has any decides.
    pub fn add(&mut self, reports: Vec<SettingsReport>) {
        if self.deciding.is_empty() { self.deciding = reports } else { self.others.extend(reports) }
    }

    pub fn deciding(&self) -> &[SettingsReport] {
        &self.deciding
    }

    pub fn reports(&self) -> impl Iterator<Item = &SettingsReport> {
        self.deciding.iter().chain(&self.others)
    }

    /// Returns valid settings for a new node. They always name all protections, unless nothing is known.
    pub fn for_node(&self, predecessor: Option<u64>) -> Settings {
        if self.deciding.is_empty() {
            return Settings::new();
        }
        let mut reports = self.deciding.iter();
        let own = reports.find(|report| Some(report.node) == predecessor);
        let mut sections: BTreeMap<String, Settings> = BTreeMap::new();
        let mut chosen = Settings::new();
        for (key, default) in blank().values() {
            let value = match (scope(&key), own) {
                (Some(Scope::Protection(strict)), _) => {
                    let value = if self.has(&key, &strict) { Some(&strict) } else { self.majority(&key) };
                    let value = value.filter(|value| is_valid(&[(key.clone(), (*value).clone())].into()));
                    chosen.insert(key, value.cloned().unwrap_or(default));
                    continue;
                }
                (Some(Scope::Node), Some(own)) => own.settings.get(&key),
                (Some(Scope::Node | Scope::Cluster), _) => self.majority(&key),
                (Some(Scope::Machine | Scope::Identity) | None, _) => None,
            };
            if let (Some(value), Some((section, _))) = (value, key.split_once('.')) {
                let section = sections.entry(section.to_owned()).or_default();
                section.insert(key, value.clone());
            }
        }
        // The keys of a section must fit each other, and may come from different nodes.
        chosen.extend(sections.into_values().filter(is_valid).flatten());
        chosen
    }

    /// Returns the protections that a node had, and that this configuration lacks.
    pub fn lacking_in(&self, config: &Config) -> Settings {
        let lacking = config.values().into_iter().filter_map(|(key, value)| {
            let Some(Scope::Protection(strict)) = scope(&key) else {
                return None;
            };
            (value != strict && self.has(&key, &strict)).then_some((key, strict))
        });
        lacking.collect()
    }

    /// Returns the reported settings that the new nodes lack. `expected` returns the configuration of a node's successor,
    /// as it would be at the node's own address.
    pub fn left_out(&self, expected: impl Fn(u64) -> Config) -> Vec<LeftSetting> {
        let (mut left, defaults) = (Vec::<LeftSetting>::new(), blank().values());
        for (at, report) in self.reports().enumerate() {
            let expected = expected(report.node).values();
            let keys: BTreeSet<_> = report.settings.keys().chain(defaults.keys()).collect();
            for key in keys {
                let (scope, reported) = (scope(key), report.settings.get(key));
                let value = match scope {
                    Some(Scope::Identity) => None,
                    Some(Scope::Machine) => reported,
                    _ => reported.or(defaults.get(key)),
                };
                let Some(value) = value.filter(|value| expected.get(key) != Some(value)) else {
                    continue;
                };
                let mut earlier = left.iter_mut();
                match earlier.find(|it| it.key == *key && it.value == *value) {
                    Some(_) if at >= self.deciding.len() => {}
                    Some(same) => same.sources.push(report.source.clone()),
                    None => left.push(LeftSetting {
                        key: key.clone(),
                        value: value.clone(),
                        sources: vec![report.source.clone()],
                        is_of_machine: scope == Some(Scope::Machine),
                    }),
                }
            }
        }
        left.sort_by(|one, other| one.key.cmp(&other.key));
        left
    }

    fn has(&self, key: &str, value: &Value) -> bool {
        self.reports().any(|report| report.settings.get(key) == Some(value))
    }

    fn majority(&self, key: &str) -> Option<&Value> {
        let values = self.deciding.iter().filter_map(|report| report.settings.get(key));
        let count = |value: &Value| values.clone().filter(|other| *other == value).count();
        values.clone().find(|value| 2 * count(value) > self.deciding.len())
    }
}

fn is_valid(settings: &Settings) -> bool {
    let text = blank().with_settings(settings).map(|it| it.to_toml());
    matches!(text, Some(Ok(text)) if Config::parse(&text, []).is_ok())
}

#[cfg(test)]
mod tests;
