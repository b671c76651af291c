//! Finds a missing leader, and members that are silent or slow.

use aegis_answers::RemedyCommand;
use aegis_answers::cluster::{Member, NodeNumber};
use aegis_answers::node::{ClusterStatus, NodeReading};
use jiff::SignedDuration;

use super::machine::has_alarm;
use super::metrics::setting;
use super::{ApiFault, Examination, Finding};

/// The default of `raft.promote_lag_max`, for nodes that do not report it.
const LAG_MAX: f64 = 1_000.0;
const REPAIR_NETWORK: &str = "repair the network between the nodes; `aegis_peer_failures_total` and the logs show why connections fail";

pub(super) fn findings(examined: &Examination<'_>) -> Vec<Finding> {
    let members = examined.status.members.iter().flat_map(|member| {
        let reading = examined.nodes.iter().find(|node| node.id == member.id.0);
        let found = match member.is_silent() {
            true => [silent(examined, member, reading), None, None],
            false => [
                api_fault(examined, member),
                reading.and_then(|node| cut_off(examined, node)),
                behind(member, reading),
            ],
        };
        let found = found.into_iter().flatten();
        found.map(|finding| finding.on(&member.name))
    });
    no_leader(examined).into_iter().chain(members).collect()
}

fn no_leader(examined: &Examination<'_>) -> Option<Finding> {
    let since = examined.status.leaderless_since?.timestamp();
    let remedy = format!(
        "bring back more than half of the voting nodes; if their disks are lost for good, see {}",
        RemedyCommand::RestoreHelp
    );
    Some(Finding::new("no_leader", "it has no leader", remedy).since(Some(since)))
}

fn silent(
    examined: &Examination<'_>,
    member: &Member,
    reading: Option<&NodeReading>,
) -> Option<Finding> {
    let finding = match reading {
        None => Finding::new(
            "node_silent",
            "it does not answer",
            revival(examined, member),
        ),
        // The alarm is reported, and is the reason for the silence.
        Some(node) if has_alarm(node, "disk_stalled") => return None,
        Some(_) => Finding::new(
            "node_cut_off",
            "it runs, but is cut off from other nodes, so it accepts no writes and answers only stale reads",
            REPAIR_NETWORK,
        )
        .provisional(member.last_contact_ms.is_none()),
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
fn revival(examined: &Examination<'_>, member: &Member) -> String {
    let start = format!(
        "start it again, or run {} in its folder",
        RemedyCommand::ExamineNode
    );
    let (id, new) = (member.id.0, examined.unused_id);
    let remove = RemedyCommand::RemoveNode { id };
    let create = format!(
        "create a node with {} (change the host if the machine is lost too), start it",
        RemedyCommand::AddNode {
            id: new,
            host: host(member),
            zone: member.zone.as_deref().or(unknown_zone(examined.status)),
            standby: false,
        }
    );
    let mut members = examined.status.members.iter();
    let has_standby = members.any(|other| other.standby && !other.is_silent());
    let if_lost = match (member.votes(), member.witness) {
        // Without a leader, the members cannot be changed.
        _ if examined.status.leader.is_none() => return start,
        (true, _) if has_standby => {
            format!(
                "{} shows which standby can replace it",
                RemedyCommand::Autopilot
            )
        }
        (true, _) => format!(
            "{create}, and run {}",
            RemedyCommand::Replace { old: id, new }
        ),
        (false, true) => format!("{create}, add it without promoting it, and run {remove}"),
        (false, false) => format!("run {remove}"),
    };
    format!("{start}; if it is lost, {if_lost}")
}

/// Returns the command that creates a further node. Its host is known only if all members run on the same one.
#[must_use]
pub fn new_node(status: &ClusterStatus, id: Option<u64>, standby: bool) -> RemedyCommand<'_> {
    let mut hosts = status.members.iter().map(host);
    let first = hosts.next().filter(|_| status.members.len() > 1);
    let shared = first.filter(|first| hosts.all(|host| host == *first));
    RemedyCommand::AddNode {
        id,
        host: shared.unwrap_or(RemedyCommand::HOST),
        zone: unknown_zone(status),
        standby,
    }
}

fn unknown_zone(status: &ClusterStatus) -> Option<&'static str> {
    let has_zones = status.members.iter().any(|member| member.zone.is_some());
    has_zones.then_some(RemedyCommand::ZONE)
}

fn host(member: &Member) -> &str {
    let address = &member.api_address;
    let host = address
        .rsplit_once(':')
        .map_or(&**address, |(host, _)| host);
    host.trim_matches(['[', ']'])
}

fn api_fault(examined: &Examination<'_>, member: &Member) -> Option<Finding> {
    let address = &member.api_address;
    Some(match examined.api_faults.get(&member.id.0)? {
        ApiFault::Unreachable(reason) => Finding::new(
            "api_unreachable",
            format!("its API does not answer this machine: {reason}"),
            format!("check the network between this machine and {address}"),
        ),
        ApiFault::TokenRefused => Finding::new(
            "token_refused",
            "it refuses a request that other nodes accept, because of the token",
            "use the same `cluster.admin_token_sha256` and `api.open_reads` on all nodes",
        ),
        ApiFault::OtherNode => Finding::new(
            "api_address_wrong",
            format!("another node answers at its address {address}"),
            "tell the cluster the node's address; see \"Change a node's address\" in docs/operations/nodes.md",
        ),
    })
}

/// Finds broken connections of a node that answers the leader. They can stop the cluster when the leader fails.
fn cut_off(examined: &Examination<'_>, node: &NodeReading) -> Option<Finding> {
    examined.status.leader?;
    let peers = node
        .silent_peers
        .iter()
        .filter_map(|id| examined.status.member(NodeNumber(*id)));
    let running = peers.filter(|peer| !peer.is_silent());
    let names: Vec<_> = running.map(|peer| &*peer.name).collect();
    let problem = match names.as_slice() {
        _ if has_alarm(node, "no_leader") => {
            "it does not reach the leader, although other nodes do".to_owned()
        }
        [] => return None,
        names => format!(
            "it does not reach {}, although the leader does",
            names.join(", ")
        ),
    };
    Some(Finding::new("link_down", problem, REPAIR_NETWORK).provisional(true))
}

fn behind(member: &Member, reading: Option<&NodeReading>) -> Option<Finding> {
    let lag = member.lag?;
    let lag_max = reading.and_then(|node| setting(node, "raft.promote_lag_max"));
    let is_behind = f64::from(u32::try_from(lag).unwrap_or(u32::MAX)) > lag_max.unwrap_or(LAG_MAX);
    is_behind.then(|| {
        Finding::new(
            "node_behind",
            format!("it is {lag} log entries behind the leader"),
            format!(
                "if its lag in {} does not get smaller, check its disk, its clock and its network",
                RemedyCommand::Status
            ),
        )
    })
}
