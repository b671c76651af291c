//! Finds the damage that a dishonest node has done: a fork, an unreadable entry, or a takeover.
//!
//! The usual findings would mislead here: the nodes of one history look cut off to those of the other.

use aegis_answers::RemedyCommand;
use aegis_answers::node::{Alarm, NodeReading};
use aegis_crypto::SeatCount;
use aegis_language::t;

use super::machine::has_alarm;
use super::members::replacement;
use super::{Diagnosis, Examination, Finding};
use crate::cluster::ClusterHealth;

const FORKED: &str = "history_forked";
const UNREADABLE: &str = "entry_unreadable";
const LOG_SET_BACK: &str = "log_set_back";
const SEAT_SET_BACK: &str = "seat_set_back";

/// A liar is one of several causes of these findings.
const SYMPTOMS: [&str; 4] = ["no_leader", "tables_differ", "tables_unconfirmed", "uncertified"];

fn restore() -> String {
    format!(
        "stop all nodes, run {}, with --through if they are on other machines, and start them",
        RemedyCommand::RestoreFromNodes
    )
}

/// Adds the remedy for a liar to the first finding that one can have caused.
pub(super) fn add_last_resort(findings: &mut [Finding]) {
    let waits_for_key = findings.iter().any(|it| it.code == "seat_key_replaced");
    let is_symptom = |code: &str| SYMPTOMS.contains(&code) && !(waits_for_key && code == "uncertified");
    if let Some(finding) = findings.iter_mut().find(|it| is_symptom(&it.code)) {
        finding.remedy += &format!(". If a node has lied, and the others cannot go on: {}", restore());
    }
}

/// Returns `None` unless a node reports such damage. `outsiders` are nodes that answer, but are no members any more.
pub fn diagnose_liar(examined: &Examination<'_>, outsiders: &[NodeReading]) -> Option<Diagnosis> {
    let raising = |codes: &[&str]| -> Vec<(&NodeReading, &Alarm)> {
        let nodes = examined.nodes.iter().chain(outsiders);
        nodes.filter_map(|node| Some((node, node.alarms.iter().find(|it| codes.contains(&&*it.code))?))).collect()
    };
    let (mut hit, ousted) = (raising(&[FORKED, UNREADABLE]), raising(&["vote_lost", "node_removed"]));
    hit.retain(|(node, _)| outsiders.iter().all(|it| it.id != node.id));
    let voters = Vec::from_iter(examined.status.members.iter().filter(|it| it.votes()));
    // Without a committee, an operator may well shrink a cluster to one node.
    let is_unusual = examined.committee.is_some() || ousted.iter().any(|(_, alarm)| alarm.code == "vote_lost");
    let finding = if let ([only], 2.., true) = (&voters[..], ousted.len(), is_unusual) {
        hit.extend(ousted);
        Finding::new(
            "taken_over",
            format!("{} has become the only voting node", only.name),
            format!("unless you have ordered that, {}", restore()),
        )
    } else if let Some(finding) = of_set_back(examined).filter(|_| hit.is_empty()) {
        hit = raising(&[LOG_SET_BACK, SEAT_SET_BACK]);
        finding
    } else {
        of_damaged(examined, &hit)?
    };
    let alarms = hit.iter().map(|(node, alarm)| {
        Finding::new(&alarm.code, alarm.problem(), "keep its data folder until the cluster works again")
            .on(&node.name)
            .since(alarm.since)
    });
    let detail = t!("cluster-fork-detail");
    let headline = match &*finding.code {
        FORKED => t!("cluster-forked"),
        _ => detail.clone(),
    };
    Some(Diagnosis {
        health: ClusterHealth {
            is_good: false,
            is_down: true,
            headline,
            detail_without_options: detail.clone(),
            detail,
        },
        findings: [finding].into_iter().chain(alarms).collect(),
    })
}

/// Finds a cluster that cannot go on by itself, because several of its nodes were set back.
fn of_set_back(examined: &Examination<'_>) -> Option<Finding> {
    let raising = |code| examined.nodes.iter().filter(|node| has_alarm(node, code)).count();
    let seats = examined.committee.and_then(|it| SeatCount::new(it.members.len()));
    let lacks_seats = seats.is_some_and(|seats| raising(SEAT_SET_BACK) > usize::from(seats.count() - seats.quorum()));
    let all_answer = examined.status.members.iter().all(|it| !it.votes() || examined.reading(it).is_some());
    let lacks_leader = raising(LOG_SET_BACK) > 0 && all_answer && examined.status.leaderless_since.is_some();
    let newest = examined.nodes.iter().max_by_key(|node| node.last_index).filter(|_| lacks_seats || lacks_leader)?;
    let command = RemedyCommand::RestoreSurvivor { id: newest.id };
    let remedy = format!("stop all nodes, run {command}, with --through if they are on other machines, and start them");
    let problem = "too many nodes were set back to older copies of their data";
    Some(Finding::new("cluster_set_back", problem, remedy).provisional(!lacks_seats))
}

fn of_damaged(examined: &Examination<'_>, hit: &[(&NodeReading, &Alarm)]) -> Option<Finding> {
    let (code, mut problem) = match hit.iter().any(|(_, alarm)| alarm.code == FORKED) {
        true => (FORKED, "a node has lied, or was set back to an older copy of its data".to_owned()),
        // The alarm itself advises an upgrade.
        false if hit.is_empty() || examined.versions().is_some() => return None,
        false => (UNREADABLE, "a leader has written an entry that nodes cannot read".to_owned()),
    };
    let mut alarms = examined.nodes.iter().flat_map(|node| node.alarms.iter().map(move |alarm| (node, alarm)));
    if let Some((node, alarm)) =
        alarms.find(|(_, it)| code == FORKED && ["node_set_back", SEAT_SET_BACK].contains(&&*it.code))
    {
        problem = format!("the history has forked, and {} reports an accident: {}", node.name, alarm.problem());
    }
    for silent in examined.status.members.iter().filter(|it| examined.reading(it).is_none()) {
        problem += &format!("; {} does not answer and may know more, so start it first", silent.name);
    }
    let is_sound = |id| examined.nodes.iter().any(|it| it.id == id) && hit.iter().all(|(it, _)| it.id != id);
    if !can_go_on(examined, is_sound) {
        return Some(Finding::new(code, problem, restore()));
    }
    let steps = (0..).zip(hit).map(|(turn, (node, _))| {
        format!("stop {}, {}", node.name, replacement(node.id, examined.unused_id.map(|id| id + turn)))
    });
    let mut remedy = format!("the other nodes can go on: {}", Vec::from_iter(steps).join("; then "));
    if let Some((node, _)) = hit.first().filter(|_| code == FORKED) {
        let restore = RemedyCommand::RestoreSurvivor { id: node.id };
        remedy += &format!(
            ". That loses the writes that only {} has. To keep those instead, stop all nodes, and run {restore}",
            node.name
        );
    }
    Some(Finding::new(code, problem, remedy))
}

/// Returns true if the sound nodes can elect a leader and certify decisions, which a replacement needs. The others then
/// have no certificate of their own.
fn can_go_on(examined: &Examination<'_>, is_sound: impl Fn(u64) -> bool) -> bool {
    let voters = examined.status.members.iter().filter(|it| it.votes());
    let seats = examined.committee.iter().flat_map(|it| &it.members);
    // For a while after a start, only a node itself knows that it has a seat.
    let holders = Vec::from_iter(seats.clone().filter_map(|seat| Some(seat.node?.0)));
    let signing = examined.nodes.iter().filter(|it| is_sound(it.id) && (it.has_seat || holders.contains(&it.id)));
    let quorum = SeatCount::new(seats.count()).map_or(0, SeatCount::quorum);
    2 * voters.clone().filter(|it| is_sound(it.id.0)).count() > voters.count() && signing.count() >= usize::from(quorum)
}
