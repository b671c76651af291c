//! Finds settings that do not fit each other, the members, or the measured network.

use std::collections::BTreeSet;

use aegis_answers::cluster::{Member, NodeNumber};
use aegis_answers::node::NodeReading;
use aegis_answers::{Condition, RemedyCommand};

use super::{Examination, Finding, differences, metrics};

const SWITCHES: [&str; 2] = ["api.open_reads", "autopilot.replace"];
/// A large write that a follower forwards takes up to ten round trips.
const DEFAULT_DEADLINES_ROUND_TRIP_MS: f64 = 500.0;
const SAME_VALUE: &str =
    "use the same value in the configuration of all nodes, and restart the changed ones one by one";

pub(super) fn findings(examined: &Examination) -> Vec<Finding> {
    let voters = Vec::from_iter(examined.voters());
    let mut findings = differing(&examined.nodes);
    findings.extend(differing_tokens(&examined.nodes));
    findings.extend(election_timeout(examined));
    findings.extend(even_voters(examined, &voters));
    findings.extend(no_standby(examined));
    findings.extend(missing_zones(examined));
    findings.extend(dominant_zone(examined, &voters));
    findings.extend(encryption(&examined.nodes));
    findings
}

fn differing(nodes: &[NodeReading]) -> Vec<Finding> {
    let settings = nodes.iter().flat_map(|node| metrics::labelled(node, metrics::SETTING, "key"));
    let keys: BTreeSet<&str> = settings.map(|(key, _)| key).collect();
    let findings = keys.into_iter().filter_map(|key| {
        let values = nodes.iter().filter_map(|node| {
            let value = metrics::setting(node, key)?;
            let text = if SWITCHES.contains(&key) { (value > 0.0).to_string() } else { value.to_string() };
            Some((text, node))
        });
        Some(Finding::new(Condition::SettingsDiffer, format!("`{key}` is {}", differences(values)?), SAME_VALUE))
    });
    findings.collect()
}

fn differing_tokens(nodes: &[NodeReading]) -> Option<Finding> {
    let tokens: BTreeSet<u64> = nodes.iter().filter_map(|node| node.same_token_as).collect();
    let values = nodes.iter().filter_map(|node| {
        let number = tokens.range(..=node.same_token_as?).count();
        Some((format!("token {number}"), node))
    });
    let problem = format!("`cluster.admin_token_sha256` is that of {}", differences(values)?);
    Some(Finding::new(Condition::SettingsDiffer, problem, SAME_VALUE))
}

/// Finds an election timeout that is too short for the network: the leader's lease would end between two answers.
fn election_timeout(examined: &Examination) -> Option<Finding> {
    // A distant node without a vote delays no election.
    let votes = |id| examined.status.member(NodeNumber(id)).is_some_and(Member::votes);
    let voters = examined.nodes.iter().filter(|node| votes(node.id));
    let timeouts = voters.clone().filter_map(|node| metrics::setting(node, "raft.election_timeout_ms_max"));
    let timeout_ms = timeouts.min_by(f64::total_cmp)?;
    let round_trips = voters
        .clone()
        .flat_map(|node| metrics::labelled(node, metrics::ROUND_TRIP, "peer"))
        .filter(|(peer, _)| peer.parse().is_ok_and(votes));
    let round_trip_ms = 1e3 * round_trips.map(|(_, seconds)| seconds).fold(0.0, f64::max);
    let heartbeats = voters.filter_map(|node| metrics::setting(node, "raft.heartbeat_ms"));
    let heartbeat_ms = heartbeats.fold(0.0, f64::max);
    (timeout_ms < 2.0 * (round_trip_ms + heartbeat_ms)).then(|| {
        let advised_ms = 100.0 * (3.0 * (round_trip_ms + heartbeat_ms) / 100.0).ceil();
        let mut remedy = format!("set `raft.election_timeout_ms_max` to {advised_ms:.0} on all nodes");
        if round_trip_ms > DEFAULT_DEADLINES_ROUND_TRIP_MS {
            let deadline_ms = 1e3 * (round_trip_ms / 100.0).ceil().min(60.0);
            remedy += &format!(", `raft.submit_deadline_ms` and `raft.read_deadline_ms` to at least {deadline_ms:.0}");
        }
        Finding::new(
            Condition::ElectionTimeoutShort,
            format!("its election timeout of {timeout_ms:.0} ms is too short for round trips of {round_trip_ms:.0} ms"),
            remedy + ", and restart them one by one",
        )
        .cause_if(examined.all_voters_answer())
    })
}

fn even_voters(examined: &Examination, voters: &[&Member]) -> Option<Finding> {
    let count = voters.len();
    // With four voting seats, every commit reaches three of them, so one node that is set back loses nothing.
    let are_seats = count == 4 && examined.committee.as_ref().is_some_and(|it| it.members.len() == count);
    (count > 0 && count.is_multiple_of(2) && !are_seats).then(|| {
        Finding::new(
            Condition::VotersEven,
            format!("{count} voting nodes survive no more failures than {}", count - 1),
            format!("remove a voting node, or add one: {} prints the steps", examined.new_node(false)),
        )
    })
}

fn no_standby(examined: &Examination) -> Option<Finding> {
    let mut nodes = examined.nodes.iter();
    let replaces = nodes.any(|node| metrics::setting(node, "autopilot.replace") > Some(0.0));
    let mut members = examined.status.members.iter();
    let has_standby = members.any(|member| member.standby && !member.is_silent());
    // The others learn only after some seconds that a new member is a standby.
    let mut members = examined.status.members.iter();
    let may_be_one = members.any(|member| !member.votes() && !member.witness && member.silent_since.is_none());
    (replaces && !has_standby).then(|| {
        Finding::new(
            Condition::NoStandby,
            "`autopilot.replace` is true, but no standby answers, so the next node that fails is not replaced",
            format!("add one: {} prints the steps", examined.new_node(true)),
        )
        .provisional(may_be_one)
    })
}

fn missing_zones(examined: &Examination) -> Option<Finding> {
    let members = examined.status.members.iter();
    // The zone of a silent node may only be unknown.
    let placed = members.filter(|member| (member.votes() || member.standby) && !member.is_silent());
    let (with, without): (Vec<_>, Vec<_>) = placed.partition(|member| member.zone.is_some());
    let names: Vec<_> = without.iter().map(|member| &*member.name).collect();
    (!with.is_empty() && !names.is_empty()).then(|| {
        Finding::new(
            Condition::ZoneMissing,
            format!(
                "some nodes have a zone, but not {}, so the autopilot may refuse to replace a node",
                names.join(", ")
            ),
            "set `autopilot.zone` on all nodes",
        )
        .provisional(true)
    })
}

/// Finds a zone whose loss stops a cluster that is spread over several zones.
fn dominant_zone(examined: &Examination, voters: &[&Member]) -> Option<Finding> {
    let zones = voters.iter().filter_map(|voter| voter.zone.as_deref());
    let votes = |zone: &str| zones.clone().filter(|other| *other == zone).count();
    let largest = zones.clone().max_by_key(|zone| votes(zone))?;
    let is_spread = zones.clone().any(|zone| zone != largest);
    let old = voters.iter().rfind(|voter| voter.zone.as_deref() == Some(largest))?.id.0;
    let new = examined.unused_id;
    (is_spread && 2 * votes(largest) >= voters.len()).then(|| {
        Finding::new(
            Condition::ZoneDominant,
            format!(
                "it stops if zone {largest} is lost, which has {} of {} voting nodes",
                votes(largest),
                voters.len()
            ),
            format!(
                "create a node in a zone without a voting node with {}, start it, and run {}",
                examined.new_node(false),
                RemedyCommand::Replace { old, new }
            ),
        )
    })
}

/// Finds nodes without disk encryption, if others have it.
fn encryption(nodes: &[NodeReading]) -> impl Iterator<Item = Finding> {
    let mut states = nodes.iter().filter_map(|node| node.disk_encryption.as_deref());
    let is_used = states.any(|state| !matches!(state, "none" | "unknown"));
    let plain = nodes.iter().filter(move |node| is_used && node.disk_encryption.as_deref() == Some("none"));
    plain.map(|node| {
        Finding::new(
            Condition::DiskUnencrypted,
            "its disk is not encrypted, but those of other nodes are",
            "encrypt it, and set `storage.encryption` to \"required\"",
        )
        .on(&node.name)
    })
}
