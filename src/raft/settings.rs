//! The settings of a Raft node.

use std::sync::Arc;
use std::time::Duration;

use openraft::{Config, SnapshotPolicy, StepDownPolicy};

/// The settings of a Raft node. The defaults are the recommended values.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RaftSettings {
    /// The interval between a leader's heartbeats. Default: 100 ms.
    pub heartbeat_interval: Duration,
    /// The shortest time without a leader after which a follower starts an election. Default: 300 ms.
    pub election_timeout_min: Duration,
    /// The longest time without a leader after which a follower starts an election. For the same time after a
    /// heartbeat, followers vote for no other node (the leader's lease). So a silent leader is replaced after this time
    /// plus a random time between the two limits. Two round trips and two heartbeats must fit into it. Default: 850 ms.
    pub election_timeout_max: Duration,
    /// A replication stream that does not advance for this time is closed and opened again. It must be longer than the
    /// slowest disk sync of a follower. Default: 2 s.
    pub replication_timeout: Duration,
    /// A snapshot is taken, and the log is purged, after this many entries since the last snapshot. Default: 10,000.
    pub snapshot_every: u64,
    /// The number of entries that stay in the log although a snapshot contains them. A follower that lacks more entries
    /// gets a snapshot. Default: 10,000.
    pub log_kept: u64,
    /// Fewer entries stay if they take more than this. Default: 256 MiB.
    pub log_kept_bytes: u64,
    /// The timeout of each step of a snapshot transfer: sending a chunk, or installing the snapshot at the end.
    /// Default: 60 s.
    pub snapshot_timeout: Duration,
    /// How far a leader's timestamps may be ahead of a follower's clock. A leader also transfers leadership if its
    /// clock differs from the other nodes' clocks by more than this. Default: 5 s.
    pub clock_tolerance: Duration,
    /// How long a submitted command is held and retried while there is no leader. Default: 5 s.
    pub submit_deadline: Duration,
    /// How long a linearizable read is held and retried while there is no leader. Default: 5 s.
    pub read_deadline: Duration,
    /// The maximum number of submitted commands without a result on a node. Further commands are refused at once.
    /// Default: 8,192.
    pub proposals_max: u32,
    /// The maximum number of log entries that the target of a leadership transfer may lack. Default: 1,000.
    pub transfer_lag_max: u64,
    /// The maximum number of log entries that a learner may lack when it is made a voter. Default: 1,000.
    pub promote_lag_max: u64,
}

impl Default for RaftSettings {
    fn default() -> Self {
        Self {
            heartbeat_interval: Duration::from_millis(100),
            election_timeout_min: Duration::from_millis(300),
            election_timeout_max: Duration::from_millis(850),
            replication_timeout: Duration::from_secs(2),
            snapshot_every: 10_000,
            log_kept: 10_000,
            log_kept_bytes: 256 << 20,
            snapshot_timeout: Duration::from_secs(60),
            clock_tolerance: Duration::from_secs(5),
            submit_deadline: Duration::from_secs(5),
            read_deadline: Duration::from_secs(5),
            proposals_max: 8_192,
            transfer_lag_max: 1_000,
            promote_lag_max: 1_000,
        }
    }
}

/// A setting is out of range or contradicts another.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
pub enum SettingsError {
    /// A time or number is outside its range.
    #[error("`{key}` is {value}, but must be {expected}")]
    OutOfRange { key: &'static str, value: String, expected: String },
}

impl RaftSettings {
    /// Checks every value against its range and against the others.
    pub fn validate(&self) -> Result<(), SettingsError> {
        let heartbeat = self.heartbeat_interval;
        at_least("heartbeat_interval", heartbeat, Duration::from_millis(10))?;
        // One missing heartbeat must not be enough for a follower to start an election.
        at_least("election_timeout_min", self.election_timeout_min, heartbeat * 2)?;
        at_least("election_timeout_max", self.election_timeout_max, self.election_timeout_min + heartbeat)?;
        at_most("election_timeout_max", self.election_timeout_max, Duration::from_secs(60))?;
        at_least("replication_timeout", self.replication_timeout, heartbeat)?;
        at_least("snapshot_timeout", self.snapshot_timeout, Duration::from_secs(10))?;
        at_least("clock_tolerance", self.clock_tolerance, Duration::from_millis(100))?;
        at_least("submit_deadline", self.submit_deadline, Duration::from_millis(100))?;
        at_least("read_deadline", self.read_deadline, Duration::from_millis(100))?;
        at_least("snapshot_every", self.snapshot_every, 1)?;
        at_least("proposals_max", self.proposals_max, 1)?;
        at_most("proposals_max", self.proposals_max, 1 << 20)?;
        Ok(())
    }

    /// Converts the settings to openraft's configuration.
    pub(crate) fn to_config(&self) -> Result<Arc<Config>, SettingsError> {
        self.validate()?;
        let lease_ms = millis(self.election_timeout_max);
        let config = Config {
            cluster_name: "aegis".to_owned(),
            heartbeat_interval: millis(self.heartbeat_interval),
            // A read waits behind a heartbeat that is under way, so a follower that has just answered gets none.
            heartbeat_min_interval: Some(millis(self.heartbeat_interval * 9 / 10)),
            election_timeout_min: millis(self.election_timeout_min),
            election_timeout_max: lease_ms,
            install_snapshot_timeout: millis(self.snapshot_timeout),
            max_payload_entries: REPLICATION_ENTRIES_MAX,
            max_append_entries: Some(APPEND_ENTRIES_MAX),
            replication_lag_threshold: self.snapshot_every.saturating_add(self.log_kept),
            snapshot_policy: SnapshotPolicy::LogsSinceLast(self.snapshot_every),
            // openraft purges nothing by itself, since only `retention` knows which entries other nodes need.
            max_in_snapshot_log_to_keep: u64::MAX,
            // Without this, a follower whose data folder was set back would never catch up. `set_back` reports it.
            allow_log_reversion: Some(true),
            api_channel_size: Some(CORE_QUEUE_MESSAGES),
            notification_channel_size: Some(CORE_QUEUE_MESSAGES),
            removed_leader_step_down: StepDownPolicy::After(millis(self.heartbeat_interval)),
            // A leader that has lost its majority sends no heartbeats for this time. It is long enough for the
            // followers' leases to end and for one full election timeout, so they can replace the leader.
            quorum_loss_probe_interval: Some(lease_ms.saturating_mul(2)),
            enable_pre_vote: Some(true),
            // A restarted leader must win an election before it leads again. Without this, it could serve an old state
            // without noticing.
            enable_leader_restore: Some(false),
            backoff: Some(RECONNECT_BACKOFF.to_owned()),
            ..Config::default()
        };
        let config = config.validate().expect("openraft accepts all settings that `validate` accepts");
        Ok(Arc::new(config))
    }
}

/// The maximum number of entries in one replication message. The log reader limits the number of bytes.
const REPLICATION_ENTRIES_MAX: u64 = 4_096;
/// The maximum number of entries in one append to the log.
const APPEND_ENTRIES_MAX: u64 = 4_096;
/// The size of openraft's two internal queues.
const CORE_QUEUE_MESSAGES: u64 = 8_192;
/// The delays before openraft contacts an unreachable peer again. They are short, because the transport itself waits
/// between attempts to connect.
const RECONNECT_BACKOFF: &str = "20ms 50ms 100ms ...500ms";

pub(crate) fn millis(duration: Duration) -> u64 {
    u64::try_from(duration.as_millis()).unwrap_or(u64::MAX)
}

fn at_least<T: PartialOrd + std::fmt::Debug>(key: &'static str, value: T, least: T) -> Result<(), SettingsError> {
    if value >= least {
        return Ok(());
    }
    Err(SettingsError::OutOfRange { key, value: format!("{value:?}"), expected: format!("at least {least:?}") })
}

fn at_most<T: PartialOrd + std::fmt::Debug>(key: &'static str, value: T, most: T) -> Result<(), SettingsError> {
    if value <= most {
        return Ok(());
    }
    Err(SettingsError::OutOfRange { key, value: format!("{value:?}"), expected: format!("at most {most:?}") })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_default_settings_are_valid() {
        let config = RaftSettings::default().to_config().unwrap();
        assert_eq!(
            (config.heartbeat_interval, config.election_timeout_min, config.election_timeout_max),
            (100, 300, 850)
        );
        assert_eq!(config.enable_pre_vote, Some(true));
        assert_eq!(config.enable_leader_restore, Some(false));
        assert_eq!(config.quorum_loss_probe_interval, Some(1_700));
    }

    #[test]
    fn invalid_settings_are_rejected_by_name() {
        let refused = |change: fn(&mut RaftSettings)| {
            let mut settings = RaftSettings::default();
            change(&mut settings);
            settings.validate().unwrap_err().to_string()
        };
        assert_eq!(
            refused(|s| s.election_timeout_min = Duration::from_millis(150)),
            "`election_timeout_min` is 150ms, but must be at least 200ms"
        );
        assert_eq!(
            refused(|s| s.election_timeout_max = Duration::from_millis(300)),
            "`election_timeout_max` is 300ms, but must be at least 400ms"
        );
        assert_eq!(
            refused(|s| s.snapshot_timeout = Duration::from_secs(1)),
            "`snapshot_timeout` is 1s, but must be at least 10s"
        );
        assert_eq!(refused(|s| s.proposals_max = 0), "`proposals_max` is 0, but must be at least 1");
    }
}
