//! Finds damage to the cluster's history: a takeover, a fork, an unreadable entry, or too many nodes that were set back.

use aegis_answers::node::NodeReading;
use aegis_answers::{Condition, RemedyCommand};

use super::members::replacement;
use super::{Examination, Finding, restore};
use crate::cluster::quorums::{can_certify, seat_count, spare_voters};

pub(super) fn findings(examined: &Examination) -> impl Iterator<Item = Finding> {
    let damaged = damaged(examined);
    // Nodes that were set back can have caused a fork, whose remedy keeps more.
    let set_back = set_back(examined).filter(|_| damaged.is_none());
    [taken_over(examined), damaged, set_back].into_iter().flatten()
}

fn taken_over(examined: &Examination) -> Option<Finding> {
    let [only] = Vec::from_iter(examined.voters())[..] else { return None };
    let outsiders = examined.outsiders();
    let nodes = examined.nodes.iter().chain(&outsiders);
    let mut ousted = nodes.filter(|it| it.raises(Condition::VoteLost) || it.raises(Condition::NodeRemoved));
    let count = ousted.clone().count();
    // Without a committee, an operator may well shrink a cluster to one node.
    let is_unusual = examined.status.committee.is_some() || ousted.any(|it| it.raises(Condition::VoteLost));
    (count >= 2 && is_unusual).then(|| {
        let problem = format!("{} has become the only voting node", only.name);
        let remedy = format!("unless you have ordered that, {}", restore::from_nodes());
        Finding::new(Condition::TakenOver, problem, remedy).stopping_nodes()
    })
}

/// Finds a cluster that cannot go on by itself, even if all its nodes run.
fn set_back(examined: &Examination) -> Option<Finding> {
    let raising = |condition| examined.nodes.iter().filter(|node| node.raises(condition)).count();
    let lacks_seats = !can_certify(&examined.status, raising(Condition::SeatSetBack));
    let lacks_leader = raising(Condition::LogSetBack) > 0
        && examined.all_voters_answer()
        && examined.status.leaderless_since.is_some();
    (lacks_seats || lacks_leader).then(|| {
        let problem = "too many nodes were set back to older copies of their data";
        let finding = Finding::new(Condition::ClusterSetBack, problem, restore::from_newest(examined, &examined.nodes));
        finding.stopping_nodes().provisional(!lacks_seats)
    })
}

fn damaged(examined: &Examination) -> Option<Finding> {
    let is_hit = |it: &&NodeReading| it.raises(Condition::HistoryForked) || it.raises(Condition::EntryUnreadable);
    let hit = Vec::from_iter(examined.nodes.iter().filter(is_hit));
    let first = hit.first()?;
    let is_forked = hit.iter().any(|it| it.raises(Condition::HistoryForked));
    let (condition, mut problem) = match is_forked {
        true => (Condition::HistoryForked, cause_of_fork(examined)),
        // The alarm itself advises an upgrade.
        false if examined.versions().is_some() => return None,
        false => (Condition::EntryUnreadable, "a leader has written an entry that nodes cannot read".to_owned()),
    };
    for silent in examined.status.members.iter().filter(|it| examined.reading(it).is_none()) {
        problem += &format!("; {} does not answer and may know more, so start it first", silent.name);
    }
    if !can_go_on(examined, &Vec::from_iter(examined.nodes.iter().filter(|it| !is_hit(it)))) {
        return Some(Finding::new(condition, problem, restore::from_nodes()).stopping_nodes());
    }
    let steps = (0..).zip(&hit).map(|(turn, node)| {
        format!("stop {}, {}", node.name, replacement(node.id, examined.unused_id.map(|id| id + turn)))
    });
    let mut remedy = format!("the other nodes can go on: {}", Vec::from_iter(steps).join("; then "));
    if is_forked {
        let restore = RemedyCommand::RestoreSurvivor { id: first.id };
        remedy += &format!(
            ". That loses the writes that only {} has. To keep those instead, stop all nodes, and run {restore}",
            first.name
        );
    }
    Some(Finding::new(condition, problem, remedy))
}

fn cause_of_fork(examined: &Examination) -> String {
    let mut alarms = examined.nodes.iter().flat_map(|node| node.alarms.iter().map(move |alarm| (node, alarm)));
    match alarms.find(|(_, it)| it.code == Condition::NodeSetBack || it.code == Condition::SeatSetBack) {
        Some((node, alarm)) => {
            format!("the history has forked, and {} reports an accident: {}", node.name, alarm.problem())
        }
        None => "a node has lied, or was set back to an older copy of its data".to_owned(),
    }
}

/// Returns true if the sound nodes can elect a leader and certify decisions, which a replacement needs. The others then
/// have no certificate of their own.
fn can_go_on(examined: &Examination, sound: &[&NodeReading]) -> bool {
    let lost_voters = examined.voters().filter(|voter| sound.iter().all(|it| it.id != voter.id.0)).count();
    let seats = examined.committee.iter().flat_map(|it| &it.members);
    // For a while after a start, only a node itself knows that it has a seat.
    let holders = Vec::from_iter(seats.filter_map(|seat| Some(seat.node?.0)));
    let signing = sound.iter().filter(|it| it.has_seat || holders.contains(&it.id)).count();
    let status = &examined.status;
    spare_voters(status, lost_voters).is_some() && can_certify(status, seat_count(status).saturating_sub(signing))
}
