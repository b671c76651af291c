//! Finds problems of one node and its machine.

use aegis_answers::node::NodeReading;
use aegis_answers::{Condition, RemedyCommand};
use jiff::{SignedDuration, Timestamp};

use super::{DAY_S, Finding, metrics};

/// The certificate for other nodes should be renewed this many days before it expires. The one for clients has an alarm.
const CERTIFICATE_DAYS: f64 = 30.0;
pub(super) const MIB: f64 = 1_048_576.0;
const FREE_BYTES_MIN: f64 = 1_024.0 * MIB;
/// A disk should not become full within this many days.
const DISK_FULL_DAYS: f64 = 7.0;
const MEMORY_MIN: f64 = 128.0 * MIB;
/// Enough for the connections of a single busy client address and for the database.
const OPEN_FILES_MIN: f64 = 8_192.0;
/// Synced writes should not regularly take longer than this many seconds.
const SYNC_S: f64 = 0.1;
/// The default timeouts allow syncs of this many seconds.
const DEFAULT_TIMEOUTS_SYNC_S: f64 = 1.0;
pub(super) const MORE_SPACE: &str = "enlarge the disk, or remove other files from it";

pub(super) fn findings(node: &NodeReading, now: Timestamp) -> Vec<Finding> {
    let measured = [
        clock(node),
        certificate(node, now),
        free_space(node),
        filling(node, now),
        slow_syncs(node),
        memory(node),
        open_files(node),
    ];
    measured.into_iter().flatten().collect()
}

fn days_until(time_s: f64, now: Timestamp) -> f64 {
    (time_s - now.as_duration().as_secs_f64()) / DAY_S
}

/// Finds a clock that has drifted by half of the tolerance, before the node refuses entries or the leadership.
fn clock(node: &NodeReading) -> Option<Finding> {
    let ahead_s = *node.metrics.get(metrics::CLOCK_OFFSET)?;
    let tolerance_s = metrics::setting(node, "raft.clock_tolerance_ms")? / 1e3;
    let direction = if ahead_s < 0.0 { "behind" } else { "ahead of" };
    let off_s = ahead_s.abs();
    (off_s > tolerance_s / 2.0).then(|| {
        Finding::new(
            Condition::ClockDrifts,
            format!("its clock is {off_s:.1} s {direction} the other nodes, which tolerate {tolerance_s:.1} s"),
            "synchronise the clock with NTP (`chronyc tracking` shows why it is off)",
        )
    })
}

fn certificate(node: &NodeReading, now: Timestamp) -> Option<Finding> {
    let end_s = *node.metrics.get(metrics::CERTIFICATE_ENDS)?;
    let days = days_until(end_s, now);
    let problem = match days {
        ..0.0 => "its certificate for other nodes has expired".to_owned(),
        ..CERTIFICATE_DAYS => format!("its certificate for other nodes expires in {days:.0} days"),
        _ => return None,
    };
    let remedy = format!("run {} on the machine with the operator's folder", RemedyCommand::Renew { id: node.id });
    let end = SignedDuration::try_from_secs_f64(end_s).ok();
    let end = end.and_then(|end| Timestamp::from_duration(end).ok());
    Some(Finding::new(Condition::PeerCertificateEnds, problem, remedy).since(end.filter(|end| *end < now)))
}

fn free_space(node: &NodeReading) -> Option<Finding> {
    let free = *node.metrics.get(metrics::DISK_FREE)?;
    (free < FREE_BYTES_MIN).then(|| {
        let problem = format!("only {:.0} MiB are free on its disk", free / MIB);
        Finding::new(Condition::DiskNearlyFull, problem, MORE_SPACE)
    })
}

fn filling(node: &NodeReading, now: Timestamp) -> Option<Finding> {
    let full_s = *node.metrics.get(metrics::DISK_FULL)?;
    let days = days_until(full_s, now).max(0.0);
    (full_s > 0.0 && days < DISK_FULL_DAYS).then(|| {
        let problem = format!("if its disk keeps filling as fast, it is full in {days:.1} days");
        Finding::new(Condition::DiskFilling, problem, MORE_SPACE)
    })
}

fn slow_syncs(node: &NodeReading) -> Option<Finding> {
    let sync_s = *node.metrics.get(metrics::RECENT_SYNC)?;
    (sync_s > SYNC_S).then(|| {
        let mut remedy = "use a faster disk, or one that other programs do not use".to_owned();
        if sync_s > DEFAULT_TIMEOUTS_SYNC_S {
            let advised_ms = 1e3 * (8.0 * sync_s).ceil().min(60.0);
            remedy += &format!(
                "; until then, all nodes need at least {advised_ms:.0} for `raft.replication_timeout_ms`, \
                 `raft.submit_deadline_ms` and `raft.read_deadline_ms`"
            );
        }
        Finding::new(Condition::DiskSlow, format!("its synced writes take up to {:.0} ms", sync_s * 1e3), remedy)
    })
}

fn memory(node: &NodeReading) -> Option<Finding> {
    let free = *node.metrics.get(metrics::MEMORY_AVAILABLE)?;
    (free < MEMORY_MIN).then(|| {
        Finding::new(
            Condition::MemoryLow,
            format!("its machine has only {:.0} MiB of memory left", free / MIB),
            "give the machine more memory, or stop other programs on it",
        )
    })
}

fn open_files(node: &NodeReading) -> Option<Finding> {
    let files = *node.metrics.get(metrics::OPEN_FILES_MAX)?;
    (files < OPEN_FILES_MIN).then(|| {
        Finding::new(
            Condition::OpenFilesLow,
            format!("it may open only {files:.0} files and connections"),
            "raise the limit, with `LimitNOFILE=65536` in its systemd unit or `ulimit -Hn`",
        )
    })
}
