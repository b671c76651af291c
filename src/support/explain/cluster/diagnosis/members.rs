//! Finds a missing leader, and members that are silent or slow.

use aegis_answers::cluster::{Member, NodeNumber};
use aegis_answers::node::{ClusterStatus, NodeReading};
use aegis_answers::{Condition, RemedyCommand};
use jiff::SignedDuration;

use super::readiness::{behind_s, excessive_lag, is_distrusted};
use super::{ApiFault, Examination, Finding, restore};

const REPAIR_NETWORK: &str = "repair the network between the nodes, or correct a wrong address of a node; `aegis_peer_failures_total` and the logs show why connections fail";

pub(super) fn findings(examined: &Examination) -> Vec<Finding> {
    let members = examined.status.members.iter().flat_map(|member| {
        let found = match (member.is_silent(), examined.reading(member)) {
            (true, reading) => {
                let fault = api_fault(examined, member).filter(|it| it.code == Condition::IncarnationDiffers);
                [fault, Some(silent(examined, member, reading)), None]
            }
            (false, None) => [api_fault(examined, member).or_else(|| Some(unexamined())), behind(member, None), None],
            (false, Some(node)) => [
                api_fault(examined, member),
                cut_off(examined, node),
                behind(member, Some(node)).or_else(|| not_ready(examined, node)),
            ],
        };
        found.into_iter().flatten().map(|finding| finding.on(&member.name))
    });
    no_leader(examined).or_else(|| unreachable_leader(examined)).into_iter().chain(members).collect()
}

fn unexamined() -> Finding {
    let problem = "it has not reported its alarms and metrics, so it may have problems";
    Finding::new(Condition::NotExamined, problem, format!("run {} in its folder", RemedyCommand::ExamineNode))
        .provisional(true)
}

/// A node that has kept its data ends when it reaches a restored one, and that data may be the newest.
fn after_restore(examined: &Examination) -> String {
    let others = examined.status.members.iter().filter(|it| it.votes() && it.id != examined.status.node_id);
    let silent = Vec::from_iter(others.filter(|it| examined.reading(it).is_none()));
    let Some(first) = silent.first() else {
        return "the nodes were restored; wait until they have elected a leader".to_owned();
    };
    let names = Vec::from_iter(silent.iter().map(|it| it.name.as_str())).join(", ");
    let command = RemedyCommand::RestoreSurvivor { id: first.id.0 };
    format!(
        "this node was restored; start the other restored nodes: {names}. If they still have their old data, the restore has \
         ended them, as their logs say. To return to that data, stop all nodes, and run {command}"
    )
}

fn no_leader(examined: &Examination) -> Option<Finding> {
    let since = examined.status.leaderless_since?.timestamp();
    let remedy = match examined.status.applied_index {
        0 => "start more than half of the voting nodes; if the command that created them was interrupted, run it again"
            .to_owned(),
        _ if examined.status.restore_is_pending => after_restore(examined),
        _ => format!(
            "bring back more than half of the voting nodes; if their disks are lost for good, {}",
            // A witness could claim the longest log, and so get its own tables restored.
            restore::from_newest(examined, examined.voters().filter_map(|voter| examined.reading(voter)))
        ),
    };
    let voters = examined.status.members.iter();
    let distrusted: Vec<_> = voters
        .filter(|member| member.votes() && !member.is_silent() && is_distrusted(examined, member))
        .map(|member| RemedyCommand::Trust { id: member.id.0 }.to_string())
        .collect();
    let remedy = if distrusted.is_empty() {
        remedy
    } else {
        format!(
            "a node that may not lead may be the only one that can win: check it, then run {}; otherwise {remedy}",
            distrusted.join(" and ")
        )
    };
    // The node's own alarm names the voters that must come back.
    let alarm = examined.status.alarms.iter().find(|alarm| alarm.code == Condition::NoLeader);
    let told = alarm.map(|it| format!(". {} says: {}", examined.status.node_name, it.problem()));
    Some(
        Finding::new(Condition::NoLeader, format!("it has no leader{}", told.unwrap_or_default()), remedy)
            .since(Some(since)),
    )
}

/// Finds a leader that no other voter can call. If only one node fails to call it, the fault may be on either side.
fn unreachable_leader(examined: &Examination) -> Option<Finding> {
    let leader = examined.status.member(examined.status.leader?)?;
    let others = examined.status.members.iter().filter(|member| member.id != leader.id && !member.is_silent());
    let (failing, calling): (Vec<_>, Vec<_>) = others
        .filter_map(|member| Some((member, examined.reading(member)?)))
        .partition(|(_, node)| node.raises(Condition::NoLeader));
    let is_unreachable = failing.len() > 1 && !calling.iter().any(|(member, _)| member.votes());
    is_unreachable.then(|| {
        Finding::new(
            Condition::LeaderUnreachable,
            "it leads, but no other voting node can call it, so they accept no writes and answer only stale reads",
            format!("repair the way to its address {}, or stop it", leader.peer_address),
        )
        .on(&leader.name)
        .provisional(true)
    })
}

fn silent(examined: &Examination, member: &Member, reading: Option<&NodeReading>) -> Finding {
    let finding = match reading {
        None => Finding::new(Condition::NodeSilent, "it does not answer", revival(examined, member)),
        Some(_) => Finding::new(
            Condition::NodeCutOff,
            "it runs, but is cut off from other nodes, so it accepts no writes and answers only stale reads",
            REPAIR_NETWORK,
        )
        .provisional(member.last_contact_ms.is_none()),
    };
    // Only a leader knows the last contact, and only if that was in its term.
    let silent_ms = member.last_contact_ms.filter(|_| examined.status.leader.is_some());
    let silent_for = silent_ms.and_then(|ms| Some(SignedDuration::from_millis(ms.try_into().ok()?)));
    let since = silent_for.and_then(|length| examined.now.checked_sub(length).ok());
    finding.since(since.or(member.silent_since))
}

/// Says how to get a silent member back, or to do without it.
fn revival(examined: &Examination, member: &Member) -> String {
    let start = format!("start it again, or run {} in its folder", RemedyCommand::ExamineNode);
    let (id, new) = (member.id.0, examined.unused_id);
    let mut members = examined.status.members.iter();
    let has_standby = members.any(|other| other.standby && !other.is_silent());
    let if_lost = match (member.votes(), member.witness) {
        // Without a leader, the members cannot be changed.
        _ if examined.status.leader.is_none() => return start,
        (true, _) if has_standby => {
            format!("{} shows which standby can replace it", RemedyCommand::Autopilot)
        }
        (true, _) | (_, true) => replacement(id, new),
        (false, false) => format!("run {}", RemedyCommand::RemoveNode { id }),
    };

    format!("{start}; if it is lost, {if_lost}")
}

/// Says how to replace node `old` by a node with the number `new`.
pub(super) fn replacement(old: u64, new: Option<u64>) -> String {
    format!(
        "create a node with {} (add --host if the machine is lost too), start it, and run {} (with --through in place of --with, it creates the node itself)",
        RemedyCommand::AddSuccessor { old, id: new },
        RemedyCommand::Replace { old, new }
    )
}

/// Returns the command that creates a further node. Its host is known only if all members run on the same one.
pub fn new_node(status: &ClusterStatus, id: Option<u64>, standby: bool) -> RemedyCommand<'_> {
    let mut hosts = status.members.iter().map(host);
    let first = hosts.next().filter(|_| status.members.len() > 1);
    let shared = first.filter(|first| hosts.all(|host| host == *first));
    RemedyCommand::AddNode { id, host: shared.unwrap_or(RemedyCommand::HOST), zone: unknown_zone(status), standby }
}

fn unknown_zone(status: &ClusterStatus) -> Option<&'static str> {
    let has_zones = status.members.iter().any(|member| member.zone.is_some());
    has_zones.then_some(RemedyCommand::ZONE)
}

fn host(member: &Member) -> &str {
    let address = &member.api_address;
    let host = address.rsplit_once(':').map_or(&**address, |(host, _)| host);
    host.trim_matches(['[', ']'])
}

fn api_fault(examined: &Examination, member: &Member) -> Option<Finding> {
    let address = &member.api_address;
    Some(match examined.api_faults.get(&member.id.0)? {
        ApiFault::Unreachable(reason) => Finding::new(
            Condition::ApiUnreachable,
            format!("its API does not answer this machine: {reason}"),
            format!("check the network between this machine and {address}"),
        ),
        ApiFault::TokenRefused => Finding::new(
            Condition::TokenRefused,
            "it refuses a request that other nodes accept, because of the token",
            "use the same `cluster.admin_token_sha256` and `api.open_reads` on all nodes",
        ),
        ApiFault::OtherIncarnation(incarnation) => Finding::new(
            Condition::IncarnationDiffers,
            format!(
                "it belongs to incarnation {incarnation}, but {} to incarnation {}, so they refuse each other",
                examined.status.node_name, examined.status.incarnation
            ),
            match examined.status.leader {
                Some(_) => {
                    format!("it has missed a restore; stop it, {}", replacement(member.id.0, examined.unused_id))
                }
                None => {
                    let command = RemedyCommand::RestoreSurvivor { id: examined.status.node_id.0 };
                    format!("stop all nodes, and run {command}, with --through if they are on other machines")
                }
            },
        ),
        ApiFault::OtherNode => Finding::new(
            Condition::ApiAddressWrong,
            format!("another node answers at its address {address}"),
            "tell the cluster the node's address; see \"Change a node's address\" in docs/operations/nodes.md",
        ),
    })
}

/// Finds broken connections of a node that answers the leader. They can stop the cluster when the leader fails.
fn cut_off(examined: &Examination, node: &NodeReading) -> Option<Finding> {
    examined.status.leader?;
    let peers = node.silent_peers.iter().filter_map(|id| examined.status.member(NodeNumber(*id)));
    let running = peers.filter(|peer| !peer.is_silent());
    let names: Vec<_> = running.map(|peer| &*peer.name).collect();
    let problem = match names.as_slice() {
        _ if node.raises(Condition::NoLeader) => "it does not reach the leader, although other nodes do".to_owned(),
        [] => return None,
        names => format!("it does not reach {}, although the leader does", names.join(", ")),
    };
    Some(Finding::new(Condition::LinkDown, problem, REPAIR_NETWORK).provisional(true))
}

fn behind(member: &Member, reading: Option<&NodeReading>) -> Option<Finding> {
    let lag = excessive_lag(member, reading)?;
    Some(Finding::new(
        Condition::NodeBehind,
        format!("it is {lag} log entries behind the leader"),
        format!(
            "if its lag in {} does not get smaller, check its disk, its clock and its network",
            RemedyCommand::Status
        ),
    ))
}

fn not_ready(examined: &Examination, node: &NodeReading) -> Option<Finding> {
    let since = examined.ago(behind_s(node)?);
    let finding = Finding::new(
        Condition::NodeNotReady,
        "it has not applied entries that are committed, so it answers only stale reads",
        "if it does not catch up, check its disk, its clock and its log",
    );
    Some(finding.since(since).provisional(true))
}
