//! Finds the members that answer, but on which the cluster cannot count. Each node's own reading decides, since a leader
//! knows only what a node has once acknowledged.

use aegis_answers::Condition;
use aegis_answers::cluster::Member;
use aegis_answers::node::NodeReading;

use super::{Examination, metrics};
use crate::cluster::health::Unreliable;

/// A node is not ready if it has lacked committed entries for this many seconds.
const BEHIND_S: f64 = 3.0;
/// The default of `raft.promote_lag_max`, for nodes that do not report it.
const LAG_MAX: f64 = 1_000.0;

pub(super) fn unreliable(examined: &Examination) -> Unreliable {
    let mut unreliable = Unreliable::default();
    for member in examined.status.members.iter().filter(|it| !it.is_silent()) {
        let reading = examined.reading(member);
        let is_out_of_date = excessive_lag(member, reading).is_some()
            || reading.is_some_and(|node| {
                behind_s(node).is_some()
                    || node.raises(Condition::HistoryForked)
                    || node.raises(Condition::FilesLost)
                    || Condition::SNAPSHOT_REFUSALS.into_iter().any(|it| node.raises(it))
            });
        let misses_leader =
            examined.status.leader.is_some() && reading.is_some_and(|node| node.raises(Condition::NoLeader));
        if member.votes() && (is_out_of_date || misses_leader) {
            unreliable.unready_voters.push(member.name.clone());
        } else if member.votes() && is_distrusted(examined, member) {
            unreliable.distrusted_voters += 1;
        }
        if is_out_of_date && has_signing_seat(examined, member) {
            unreliable.seats += 1;
        }
    }
    unreliable
}

/// Returns for how many seconds the node has lacked committed entries, if that is too long.
pub(super) fn behind_s(node: &NodeReading) -> Option<f64> {
    let behind_s = *node.metrics.get(metrics::BEHIND)?;
    (behind_s >= BEHIND_S).then_some(behind_s)
}

/// Returns how many entries the leader knows the member to lack, if these are too many.
pub(super) fn excessive_lag(member: &Member, reading: Option<&NodeReading>) -> Option<u64> {
    let lag_max = reading.and_then(|node| metrics::setting(node, "raft.promote_lag_max"));
    member.lag.filter(|lag| f64::from(u32::try_from(*lag).unwrap_or(u32::MAX)) > lag_max.unwrap_or(LAG_MAX))
}

/// Returns true if a node does not accept this member as its leader.
pub(super) fn is_distrusted(examined: &Examination, member: &Member) -> bool {
    let mut alarms = examined.nodes.iter().flat_map(|node| &node.alarms);
    alarms.any(|alarm| alarm.code == Condition::DistrustedNode && alarm.about_node == Some(member.id))
}

fn has_signing_seat(examined: &Examination, member: &Member) -> bool {
    let committee = examined.status.committee.as_ref();
    let is_silent = |name| committee.is_some_and(|it| it.silent_seats.contains(name));
    let mut seats = examined.committee.iter().flat_map(|it| &it.members);
    seats.any(|seat| seat.node == Some(member.id) && !is_silent(&seat.name))
}
