//! Finds a missing leader, and members that are silent or slow.

use aegis_answers::{ClusterNode, NodeReading};
use jiff::SignedDuration;

use super::metrics::setting;
use super::{Examination, Finding};

/// The default of `raft.promote_lag_max`, for nodes that do not report it.
const LAG_MAX: f64 = 1_000.0;

pub(super) fn findings(examined: &Examination<'_>) -> Vec<Finding> {
    let members = examined.status.members.iter().flat_map(|member| {
        let reading = examined.nodes.iter().find(|node| node.id == member.id);
        let found = match member.is_silent() {
            true => [silent(examined, member, reading), None],
            false => [unreachable(examined, member), behind(member, reading)],
        };
        let found = found.into_iter().flatten();
        found.map(|finding| finding.on(&member.name))
    });
    no_leader(examined).into_iter().chain(members).collect()
}

fn no_leader(examined: &Examination<'_>) -> Option<Finding> {
    let since = examined.status.leaderless_since?;
    let remedy = "bring back more than half of the voting nodes; if their disks are lost for good, see \
                  `aegis restore --help`";
    Some(Finding::new("no_leader", "it has no leader", remedy).since(Some(since)))
}

fn silent(
    examined: &Examination<'_>,
    member: &ClusterNode,
    reading: Option<&NodeReading>,
) -> Option<Finding> {
    let finding = match reading {
        None => Finding::new(
            "node_silent",
            "it does not answer",
            revival(examined, member),
        ),
        // The alarm is reported, and is the reason for the silence.
        Some(node) if node.alarms.iter().any(|alarm| alarm.code == "disk_stalled") => return None,
        Some(_) => Finding::new(
            "node_cut_off",
            "it runs, but is cut off from other nodes, so it accepts no writes and answers only stale reads",
            "repair the network between the nodes; `aegis_peer_failures_total` and the logs show why connections fail",
        ),
    };
    // Only a leader knows the last contact, and only if that was in its term.
    let silent_ms = member
        .last_contact_ms
        .filter(|_| examined.status.leader.is_some());
    let silent_for =
        silent_ms.and_then(|ms| Some(SignedDuration::from_millis(ms.try_into().ok()?)));
    let since = silent_for.and_then(|length| examined.now.checked_sub(length).ok());
    Some(finding.since(since.or(member.silent_since)))
}

/// Says how to get a silent member back, or to do without it.
fn revival(examined: &Examination<'_>, member: &ClusterNode) -> String {
    let start = "start it again, or run `aegis doctor --config node.toml` on its machine";
    let id = member.id;
    let mut members = examined.status.members.iter();
    let has_standby = members.any(|other| other.standby && !other.is_silent());
    let if_lost = match (member.votes(), member.witness) {
        // Without a leader, the members cannot be changed.
        _ if examined.status.leader.is_none() => return start.to_owned(),
        (true, _) if has_standby => {
            "`aegis autopilot` shows which standby can replace it".to_owned()
        }
        (false, false) => format!("run `aegis cluster remove {id}`"),
        _ => format!(
            "create a node with `aegis init --add-node`, and run `aegis cluster replace {id} --with NUMBER`"
        ),
    };
    format!("{start}; if it is lost, {if_lost}")
}

fn unreachable(examined: &Examination<'_>, member: &ClusterNode) -> Option<Finding> {
    let reason = examined.unreachable.get(&member.id)?;
    Some(Finding::new(
        "api_unreachable",
        format!("its API does not answer this machine: {reason}"),
        format!(
            "check the network between this machine and {}",
            member.api_address
        ),
    ))
}

fn behind(member: &ClusterNode, reading: Option<&NodeReading>) -> Option<Finding> {
    let lag = member.lag?;
    let lag_max = reading.and_then(|node| setting(node, "raft.promote_lag_max"));
    let is_behind = f64::from(u32::try_from(lag).unwrap_or(u32::MAX)) > lag_max.unwrap_or(LAG_MAX);
    is_behind.then(|| {
        Finding::new(
            "node_behind",
            format!("it is {lag} log entries behind the leader"),
            "if `aegis status --watch` does not show it catching up, check its disk, its clock and its network",
        )
    })
}
