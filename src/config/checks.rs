//! Finds values of a configuration that are out of range or contradict each other.

use std::collections::BTreeSet;
use std::fmt;
use std::net::Ipv6Addr;
use std::ops::RangeInclusive;

use aegis_ledger::Level;

use super::{ApiConfig, AutopilotConfig, CommitteeConfig, Config, RaftConfig, StorageConfig};
use crate::layers::{ConfigFault, Layers};

const NAME_BYTES_MAX: usize = 64;
/// Nodes send each other their zones in messages of at most 64 bytes.
const ZONE_BYTES_MAX: usize = 32;
const SEATS_MAX: usize = aegis_crypto::committee::SEATS_MAX as usize;
const MEMBERS_MAX: usize = 31;

impl Config {
    /// Returns all faults. `layers` says where each value was set.
    pub(super) fn faults(&self, layers: &Layers) -> Vec<ConfigFault> {
        let mut checks = ConfigChecks { layers, faults: Vec::new() };
        self.check(&mut checks);
        checks.faults
    }

    fn check(&self, checks: &mut ConfigChecks<'_>) {
        checks.range("node.id", self.node.id, 1..=u64::MAX);
        checks.name("node.name", &self.node.name);
        self.check_members(checks);
        let highest = Level::LATEST.number();
        let (oldest, level_max) = (Level::OLDEST_SERVED.number(), self.cluster.level_max.unwrap_or(highest));
        checks.range("cluster.level_max", level_max, oldest..=highest);
        checks.range("cluster.level", self.cluster.level.unwrap_or(oldest), 1..=level_max.clamp(oldest, highest));
        self.check_listeners(checks);
        self.api.check(checks);
        self.storage.check(checks);
        self.raft.check(checks);
        self.committee.check(checks);
        self.autopilot.check(checks);
        self.check_trial(checks);
    }

    fn check_members(&self, checks: &mut ConfigChecks<'_>) {
        let members = &self.cluster.members;
        if members.len() > MEMBERS_MAX {
            checks.fault(
                "cluster.members",
                format!("{} members are too many; the limit is {MEMBERS_MAX}", members.len()),
            );
        }
        if !members.is_empty() && members.iter().all(|member| member.witness) {
            let reason = "all members are witnesses, but at least one must be a voter";
            checks.fault("cluster.members", reason.to_owned());
        }
        let (mut ids, mut addresses) = (BTreeSet::new(), BTreeSet::new());
        for (position, member) in members.iter().enumerate() {
            let key = |field: &str| format!("cluster.members[{position}].{field}");
            checks.range(&key("id"), member.id, 1..=u64::MAX);
            checks.name(&key("name"), &member.name);
            if !ids.insert(member.id) {
                checks.fault(&key("id"), format!("another member has the id {}, too", member.id));
            }
            for (field, address) in [("peer_address", &member.peer_address), ("api_address", &member.api_address)] {
                checks.address(&key(field), address);
                if !addresses.insert(address) {
                    checks.fault(&key(field), format!("{address} is used twice"));
                }
            }
            if member.id == self.node.id && member.witness && self.autopilot.standby {
                let reason = "this node is a witness, and a witness never gets a vote";
                checks.fault("autopilot.standby", reason.to_owned());
            }
            if member.id == self.node.id && member.name != self.node.name {
                checks.fault(&key("name"), format!("it is {:?}, but `node.name` is {:?}", member.name, self.node.name));
            }
        }
    }

    /// Only a cluster that consists of one machine may have several seats in one process. In a larger cluster, one
    /// dishonest machine could then sign for more seats than the committee tolerates.
    fn check_trial(&self, checks: &mut ConfigChecks<'_>) {
        if !self.committee.is_trial() {
            return;
        }
        let seats = self.committee.trial_keys.len();
        if seats > SEATS_MAX {
            checks.fault("committee.trial_keys", format!("{seats} keys are too many; the limit is {SEATS_MAX}"));
        }
        if self.committee.key.is_some() {
            checks.fault("committee.trial_keys", "`committee.key` is set as well; set only one of the two".to_owned());
        }
        if !(self.is_founder() && self.cluster.members.len() == 1) {
            checks.fault(
                "committee.trial_keys",
                "only a cluster of one node, for trying things out, may have several seats on a node, \
                 since a dishonest machine with two seats counts as two: give every node one \
                 `committee.key`"
                    .to_owned(),
            );
        }
    }

    fn check_listeners(&self, checks: &mut ConfigChecks<'_>) {
        let listeners = [
            ("api.listen", self.api.listen),
            ("peers.listen", self.peers.listen),
            ("api.events_listen", self.api.events_listen),
        ];
        for (position, (key, listen)) in listeners.iter().enumerate() {
            let earlier = listeners.iter().take(position);
            // Port 0 asks the operating system for a free one.
            for (other, _) in earlier.filter(|(_, taken)| taken == listen && listen.port() != 0) {
                checks.fault(key, format!("{listen} is also the address of `{other}`"));
            }
        }
    }
}

impl CommitteeConfig {
    fn check(&self, checks: &mut ConfigChecks<'_>) {
        for (key, value) in [
            ("committee.timeout_ms", self.timeout_ms),
            ("committee.resend_ms", self.resend_ms),
            ("committee.quiet_ms", self.quiet_ms),
        ] {
            checks.range(key, value, 10..=600_000);
        }
        checks.range("committee.complaint_ms", self.complaint_ms, 2_000..=600_000);
        checks.range("committee.timeout_ms_max", self.timeout_ms_max, self.timeout_ms..=3_600_000);
    }
}

impl AutopilotConfig {
    fn check(&self, checks: &mut ConfigChecks<'_>) {
        checks.range("autopilot.wait_s", self.wait_s, 5..=604_800);
        if let Some(zone) = &self.zone {
            checks.word("autopilot.zone", zone, ZONE_BYTES_MAX);
        }
    }
}

impl ApiConfig {
    fn check(&self, checks: &mut ConfigChecks<'_>) {
        checks.range("api.connections_max", self.connections_max, 1..=1_000_000);
        checks.range("api.header_bytes_max", self.header_bytes_max, 8_192..=u16::MAX);
        for (key, value) in [
            ("api.header_timeout_ms", self.header_timeout_ms),
            ("api.body_timeout_ms", self.body_timeout_ms),
            ("api.request_timeout_ms", self.request_timeout_ms),
            ("api.write_timeout_ms", self.write_timeout_ms),
            ("api.drain_timeout_ms", self.drain_timeout_ms),
            ("api.subscriber_timeout_ms", self.subscriber_timeout_ms),
        ] {
            checks.range(key, value, 100..=3_600_000);
        }
        if self.certificate.is_some() != self.key.is_some() {
            let reason = "api.certificate and api.key belong together: set both, or none";
            checks.fault("api.certificate", reason.to_owned());
        }
        checks.range("api.linger_ms", self.linger_ms, 0..=60_000);
        checks.range("api.subscribers_max", self.subscribers_max, 1..=1_000_000);
        for (key, rate) in [
            ("api.reads_per_minute", self.reads_per_minute),
            ("api.writes_per_minute", self.writes_per_minute),
            ("api.refusals_per_minute", Some(self.refusals_per_minute)),
        ] {
            if let Some(rate) = rate {
                checks.range(key, rate, 1..=u32::MAX);
            }
        }
    }
}

impl StorageConfig {
    fn check(&self, checks: &mut ConfigChecks<'_>) {
        checks.range("storage.cache_mib", self.cache_mib, 8..=1_048_576);
        checks.range("storage.memtable_mib", self.memtable_mib, 8..=65_536);
        checks.range("storage.wal_mib", self.wal_mib, 8..=65_536);
        checks.range("storage.log_tail_mib", self.log_tail_mib, 1..=65_536);
        checks.range("storage.ballast_mib", self.ballast_mib, 0..=65_536);
        checks.range("storage.free_floor_mib", self.free_floor_mib, 0..=1_048_576);
        checks.range("storage.snapshots_kept", self.snapshots_kept, 1..=1_000);
        checks.range("storage.cleaning_interval_s", self.cleaning_interval_s, 1..=2_592_000);
        checks.range("storage.comparison_interval_s", self.comparison_interval_s, 1..=2_592_000);
        if let Some(mib) = self.snapshot_mib_max {
            checks.range("storage.snapshot_mib_max", mib, 1..=u32::MAX);
        }
    }
}

impl RaftConfig {
    fn check(&self, checks: &mut ConfigChecks<'_>) {
        const MINUTE_MS: u64 = 60_000;
        checks.range("raft.heartbeat_ms", self.heartbeat_ms, 10..=MINUTE_MS / 4);
        // A follower misses two heartbeats before it doubts its leader.
        let least = self.heartbeat_ms.saturating_mul(2);
        checks.at_least(
            "raft.election_timeout_ms_min",
            self.election_timeout_ms_min,
            least,
            "twice `raft.heartbeat_ms`",
        );
        let least = self.election_timeout_ms_min.saturating_add(self.heartbeat_ms);
        checks.at_least(
            "raft.election_timeout_ms_max",
            self.election_timeout_ms_max,
            least,
            "`raft.election_timeout_ms_min` plus a heartbeat",
        );
        checks.range("raft.election_timeout_ms_max", self.election_timeout_ms_max, 0..=MINUTE_MS);
        checks.at_least(
            "raft.replication_timeout_ms",
            self.replication_timeout_ms,
            self.heartbeat_ms,
            "`raft.heartbeat_ms`",
        );
        checks.range("raft.snapshot_every", self.snapshot_every, 1..=u64::MAX);
        checks.range("raft.log_kept_mib", self.log_kept_mib, 8..=u32::MAX);
        checks.range("raft.snapshot_timeout_ms", self.snapshot_timeout_ms, 10_000..=60 * MINUTE_MS);
        for (key, value) in [
            ("raft.clock_tolerance_ms", self.clock_tolerance_ms),
            ("raft.submit_deadline_ms", self.submit_deadline_ms),
            ("raft.read_deadline_ms", self.read_deadline_ms),
        ] {
            checks.range(key, value, 100..=MINUTE_MS);
        }
        checks.range("raft.proposals_max", self.proposals_max, 1..=1 << 20);
    }
}

/// Collects the faults of a configuration.
struct ConfigChecks<'c> {
    layers: &'c Layers,
    faults: Vec<ConfigFault>,
}

impl ConfigChecks<'_> {
    fn fault(&mut self, key: &str, reason: String) {
        self.faults.push(ConfigFault { key: key.to_owned(), origin: self.layers.origin(key).cloned(), reason });
    }

    fn range<T: PartialOrd + fmt::Display>(&mut self, key: &str, value: T, range: RangeInclusive<T>) {
        if !range.contains(&value) {
            let (least, most) = range.into_inner();
            self.fault(key, format!("{value} is outside {least} to {most}"));
        }
    }

    fn at_least(&mut self, key: &str, value: u64, least: u64, what: &str) {
        if value < least {
            self.fault(key, format!("{value} is less than {least}, which is {what}"));
        }
    }

    fn name(&mut self, key: &str, name: &str) {
        self.word(key, name, NAME_BYTES_MAX);
    }

    fn word(&mut self, key: &str, word: &str, bytes_max: usize) {
        let plain = word.bytes().all(|byte| byte.is_ascii_graphic());
        if word.is_empty() || word.len() > bytes_max || !plain {
            self.fault(key, format!("{word:?} is not 1 to {bytes_max} visible ASCII characters without spaces"));
        }
    }

    fn address(&mut self, key: &str, address: &str) {
        if let Some((host, port)) = address.rsplit_once(':')
            && host.parse::<Ipv6Addr>().is_ok()
        {
            let reason = format!("an IPv6 address has brackets before its port: [{host}]:{port}");
            return self.fault(key, reason);
        }
        let port = address
            .rsplit_once(':')
            .filter(|(host, _)| !host.is_empty())
            .and_then(|(_, port)| port.parse::<u16>().ok());
        if port.is_none_or(|port| port == 0) {
            self.fault(key, format!("{address:?} is not a host and a port like 10.0.0.1:8004"));
        }
    }
}
