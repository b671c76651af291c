//! Finds limits that a node has nearly reached.

use aegis_answers::node::NodeReading;

use super::machine::{MIB, MORE_SPACE, has_alarm};
use super::{Finding, metrics};

/// A limit is reported once this share of it is used. The alert `AegisLimitNear` has the same threshold.
const WARNING_SHARE: f64 = 0.8;
/// The alarms of a node that refuses the snapshot which it needs.
pub const SNAPSHOT_REFUSALS: [&str; 3] = ["no_space_for_snapshot", "snapshot_too_large", "snapshot_refused"];

pub(super) fn refuses_snapshot(node: &NodeReading) -> bool {
    SNAPSHOT_REFUSALS.iter().any(|code| has_alarm(node, code))
}

pub(super) fn findings(node: &NodeReading) -> impl Iterator<Item = Finding> {
    metrics::labelled(node, metrics::LIMIT_USED, "limit").filter_map(|(name, used)| {
        let mut limits = metrics::labelled(node, metrics::LIMIT, "limit");
        let (_, limit) = limits.find(|(other, _)| *other == name)?;
        (used >= WARNING_SHARE * limit).then(|| finding(node, name, used / MIB, limit / MIB))?
    })
}

/// Returns `None` if an alarm says the same.
fn finding(node: &NodeReading, name: &str, used_mib: f64, limit_mib: f64) -> Option<Finding> {
    let (used, limit) = (format!("{used_mib:.1} MiB"), format!("{limit_mib:.1} MiB"));
    Some(match name {
        "snapshot_space" if has_alarm(node, "no_space_for_snapshot") || has_alarm(node, "low_space") => {
            return None;
        }
        "snapshot_space" if used_mib > limit_mib => Finding::new(
            "no_room_for_snapshot",
            format!(
                "it could not catch up after an outage, because receiving a snapshot needs about {used}, and only {limit} are free"
            ),
            MORE_SPACE,
        ),
        "snapshot_space" => Finding::new(
            "limit_near",
            format!("receiving a snapshot would need about {used} of the {limit} that are free"),
            MORE_SPACE,
        ),
        "snapshot_size" if has_alarm(node, "snapshot_too_large") => return None,
        "snapshot_size" => Finding::new(
            "limit_near",
            format!("a snapshot may have up to {used} by now, and it accepts at most {limit}"),
            "raise or remove `storage.snapshot_mib_max`, and restart the node",
        ),
        "drafts" => Finding::new(
            "limit_near",
            format!("its drafts, comments and shared state use {used} of at most {limit}"),
            "delete those that are no longer needed",
        ),
        _ => Finding::new(
            "limit_near",
            format!("it uses {used} of its limit `{name}`, which is {limit}"),
            "ask again with the version that the node runs",
        ),
    })
}
