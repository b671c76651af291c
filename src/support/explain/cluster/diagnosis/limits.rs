//! Finds limits that a node has nearly reached.

use aegis_answers::Condition;
use aegis_answers::node::NodeReading;

use super::machine::{MIB, MORE_SPACE};
use super::{Finding, metrics};

/// A limit is reported once this share of it is used. The alert `AegisLimitNear` has the same threshold.
const WARNING_SHARE: f64 = 0.8;

pub(super) fn findings(node: &NodeReading) -> impl Iterator<Item = Finding> {
    metrics::labelled(node, metrics::LIMIT_USED, "limit").filter_map(|(name, used)| {
        let mut limits = metrics::labelled(node, metrics::LIMIT, "limit");
        let (_, limit) = limits.find(|(other, _)| *other == name)?;
        (used >= WARNING_SHARE * limit).then(|| finding(name, used / MIB, limit / MIB))
    })
}

fn finding(name: &str, used_mib: f64, limit_mib: f64) -> Finding {
    let (used, limit) = (format!("{used_mib:.1} MiB"), format!("{limit_mib:.1} MiB"));
    match name {
        "snapshot_space" if used_mib > limit_mib => Finding::new(
            Condition::NoRoomForSnapshot,
            format!(
                "it could not catch up after an outage, because receiving a snapshot needs about {used}, and only {limit} are free"
            ),
            MORE_SPACE,
        ),
        "snapshot_space" => Finding::new(
            Condition::LimitNear,
            format!("receiving a snapshot would need about {used} of the {limit} that are free"),
            MORE_SPACE,
        ),
        "snapshot_size" => Finding::new(
            Condition::LimitNear,
            format!("a snapshot may have up to {used} by now, and it accepts at most {limit}"),
            "raise or remove `storage.snapshot_mib_max`, and restart the node",
        ),
        "drafts" => Finding::new(
            Condition::LimitNear,
            format!("its drafts, comments and shared state use {used} of at most {limit}"),
            "delete those that are no longer needed",
        ),
        _ => Finding::new(
            Condition::LimitNear,
            format!("it uses {used} of its limit `{name}`, which is {limit}"),
            "ask again with the version that the node runs",
        ),
    }
}
