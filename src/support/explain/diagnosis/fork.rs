//! Says which of two histories to keep after a fork, and how.
//!
//! The usual findings would mislead here: the nodes of one history look cut off to those of the other.

use std::cmp::Reverse;

use aegis_answers::RemedyCommand;
use aegis_answers::node::{Alarm, ClusterStatus};
use aegis_crypto::SeatCount;
use aegis_language::t;

use super::members::replacement;
use super::{Diagnosis, Finding};
use crate::cluster::ClusterHealth;

const CODE: &str = "history_forked";

/// The status that a node has reported about itself.
#[derive(Clone, Copy, Debug)]
pub struct OwnStatus<'a> {
    pub endpoint: &'a str,
    pub status: &'a ClusterStatus,
}

impl OwnStatus<'_> {
    fn alarm(&self) -> Option<&Alarm> {
        self.status.alarms.iter().find(|alarm| alarm.code == CODE)
    }

    fn newest_certified(&self) -> Option<u64> {
        self.status.committee.as_ref()?.newest_certified
    }

    fn is_contradicted(&self) -> bool {
        self.status
            .committee
            .as_ref()
            .is_some_and(|committee| committee.contradicted)
    }

    fn has_seat(&self) -> bool {
        self.status
            .committee
            .as_ref()
            .is_some_and(|committee| committee.view.is_some())
    }

    fn seats(&self) -> Option<SeatCount> {
        SeatCount::new(self.status.committee.as_ref()?.seats?)
    }

    fn save(&self) -> RemedyCommand<'_> {
        RemedyCommand::SaveOwnState {
            id: self.status.node_id.0,
            endpoint: self.endpoint,
        }
    }
}

/// The nodes that follow the leader, or those that refuse to.
struct Side<'a>(Vec<OwnStatus<'a>>);

impl<'a> Side<'a> {
    fn newest_certified(&self) -> Option<u64> {
        self.0.iter().filter_map(OwnStatus::newest_certified).max()
    }

    fn with_newest_certificate(&self) -> Vec<OwnStatus<'a>> {
        let newest = self.newest_certified();
        self.0
            .iter()
            .copied()
            .filter(|node| node.newest_certified() == newest)
            .collect()
    }

    /// Returns true if these nodes can elect a leader and certify decisions, which a replacement needs.
    fn can_go_on(&self) -> bool {
        self.0.first().is_some_and(|first| {
            let voters = first.status.members.iter().filter(|member| member.votes());
            let own = voters
                .clone()
                .filter(|voter| self.0.iter().any(|node| node.status.node_id == voter.id));
            let seats = self.0.iter().filter(|node| node.has_seat()).count();
            own.count() > voters.count() / 2
                && first
                    .seats()
                    .is_none_or(|all| seats >= usize::from(all.quorum()))
        })
    }
}

/// Returns `None` unless a node reports that the history has forked. `unused_id` is a number that no node has had.
#[must_use]
pub fn diagnose_fork(nodes: &[OwnStatus<'_>], unused_id: Option<u64>) -> Option<Diagnosis> {
    let alarms = nodes.iter().filter_map(|node| {
        let alarm = node.alarm()?;
        let finding = Finding::new(
            CODE,
            alarm.problem(),
            "keep its data folder until the fork is resolved",
        );
        Some(finding.on(&node.status.node_name).since(alarm.since))
    });
    let alarms: Vec<_> = alarms.collect();
    if alarms.is_empty() {
        return None;
    }
    let (contradicted, others): (Vec<_>, Vec<_>) =
        nodes.iter().copied().partition(OwnStatus::is_contradicted);
    let (refusing, following) = others.iter().partition(|node| node.alarm().is_some());
    let (refusing, following) = (Side(refusing), Side(following));
    // A side that can go on has a quorum of seats, so the other one has no certificate of its own, whatever it claims. If
    // the sides are equal, the history that came first is kept.
    let rank = |side: &Side<'_>| (side.can_go_on(), side.newest_certified());
    let (kept, mut other) = match refusing.0.is_empty() || rank(&following) > rank(&refusing) {
        true => (following, refusing),
        false => (refusing, following),
    };
    other.0.extend(contradicted);
    let finding = Finding::new(
        CODE,
        problem(&kept, nodes),
        remedy(&kept, &other, unused_id),
    );
    let detail = t!("cluster-fork-detail");
    Some(Diagnosis {
        health: ClusterHealth {
            is_good: false,
            headline: t!("cluster-forked"),
            detail_without_options: detail.clone(),
            detail,
        },
        findings: [finding].into_iter().chain(alarms).collect(),
    })
}

fn problem(kept: &Side<'_>, nodes: &[OwnStatus<'_>]) -> String {
    let holders = kept.with_newest_certificate();
    let mut text = "a node has lied, or was set back to an older copy of its data".to_owned();
    if let Some(newest) = kept.newest_certified() {
        text += &format!(
            "; the newest certificate, of closing {newest}, is on {}",
            names(&holders)
        );
    }
    let members = holders
        .iter()
        .chain(nodes)
        .take(1)
        .flat_map(|node| &node.status.members);
    for silent in members.filter(|member| nodes.iter().all(|node| node.status.node_id != member.id))
    {
        text += &format!(
            "; {} does not answer and may know more, so start it first",
            silent.name
        );
    }
    text
}

fn remedy(kept: &Side<'_>, other: &Side<'_>, unused_id: Option<u64>) -> String {
    if kept.0.is_empty() {
        return "no node that answers has the certified history; start the others, and ask again"
            .to_owned();
    }
    let (sources, is_confirmed) = sources(kept);
    let steps = match kept.can_go_on() && !other.0.is_empty() {
        true => replacements(other, unused_id),
        false => restore(&sources),
    };
    let warning = match is_confirmed {
        true => "",
        false => {
            ". Warning: too few seats confirm this history, so it may be that of the liar; first check with the \
                  members which certificates they have"
        }
    };
    format!("keep the history of {}: {steps}{warning}", names(&kept.0))
}

/// Returns the nodes to restore from, and whether f + 1 of them have a seat and the same log index. One of those is
/// honest, so the tables are true if their snapshots are equal.
fn sources<'a>(kept: &Side<'a>) -> (Vec<OwnStatus<'a>>, bool) {
    let mut holders = kept.with_newest_certificate();
    holders.sort_by_key(|node| Reverse(node.status.applied_index));
    let Some(seats) = holders.first().and_then(OwnStatus::seats) else {
        return (holders.into_iter().take(1).collect(), true);
    };
    let needed = usize::from(seats.one_honest());
    let seated: Vec<_> = holders
        .iter()
        .copied()
        .filter(OwnStatus::has_seat)
        .collect();
    let mut same =
        seated.chunk_by(|one, other| one.status.applied_index == other.status.applied_index);
    match same.find_map(|same| same.get(..needed)) {
        Some(same) => (same.to_vec(), true),
        None => (
            holders.into_iter().take(1).collect(),
            kept.can_go_on() && seated.len() >= needed,
        ),
    }
}

fn replacements(other: &Side<'_>, unused_id: Option<u64>) -> String {
    let steps = (0..).zip(&other.0).map(|(turn, node)| {
        format!(
            "save the writes that only {} has with {}, stop it, {}",
            node.status.node_name,
            node.save(),
            replacement(node.status.node_id.0, unused_id.map(|id| id + turn))
        )
    });

    steps.collect::<Vec<_>>().join("; then ")
}

fn restore(sources: &[OwnStatus<'_>]) -> String {
    let saves: Vec<_> = sources.iter().map(|node| node.save().to_string()).collect();
    let check = if saves.len() > 1 {
        ", and check that they print the same digest"
    } else {
        ""
    };
    let from = sources.first().map_or(0, |node| node.status.node_id.0);
    format!(
        "too few nodes have it to go on, so run {}{check}; then stop all nodes, run {}, with --through if they are on other machines, and start them",
        saves.join(" and "),
        RemedyCommand::RestoreOwnState { from }
    )
}

fn names(nodes: &[OwnStatus<'_>]) -> String {
    let names: Vec<_> = nodes
        .iter()
        .map(|node| node.status.node_name.as_str())
        .collect();
    names.join(", ")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// Each node is given by its newest certified closing, and by whether it has the alarm.
    fn finding(nodes: &[(u64, bool)]) -> Option<Finding> {
        finding_with(nodes, &[])
    }

    fn finding_with(nodes: &[(u64, bool)], contradicted: &[u64]) -> Option<Finding> {
        let members: Vec<_> = (1..=4)
            .map(|id| {
                json!({"id": id, "name": format!("node-{id}"), "role": if id < 4 { "voter" } else { "learner" },
                    "state": "following", "peer_address": "h:2", "api_address": "h:1"})
            })
            .collect();
        let status = |(id, (newest, has_alarm)): (u64, &(u64, bool))| {
            let alarms = Vec::from_iter(has_alarm.then(|| Alarm::new(CODE, "forked")));
            let committee = json!({"epoch": 0, "view": 0, "certified": newest, "uncertified": 0, "seats": 4,
                "newest_certified": newest, "contradicted": contradicted.contains(&id)});
            let status = json!({
                "cluster_id": aegis_crypto::Digest::ZERO, "cluster_name": "demo", "incarnation": 0, "node_id": id,
                "node_name": format!("node-{id}"), "role": "follower", "committed_index": 1, "free_bytes": 1, "term": 1,
                "last_index": 1, "applied_index": 1, "members": members, "proposals": {}, "version": "1",
                "alarms": alarms, "committee": committee,
            });
            serde_json::from_value(status).unwrap()
        };
        let statuses: Vec<ClusterStatus> = (1..).zip(nodes).map(status).collect();
        let nodes: Vec<_> = statuses
            .iter()
            .map(|status| OwnStatus {
                endpoint: "http://h:1",
                status,
            })
            .collect();
        Some(diagnose_fork(&nodes, Some(5))?.findings.remove(0))
    }

    #[test]
    fn nodes_without_the_alarm_have_no_fork() {
        assert_eq!(
            finding(&[(1, false), (2, false), (2, false), (2, false)]),
            None
        );
    }

    #[test]
    fn the_newest_certificate_is_kept_even_against_the_majority() {
        let Finding {
            problem, remedy, ..
        } = finding(&[(1, false), (2, true), (1, false), (2, true)]).unwrap();
        assert!(
            problem.ends_with("closing 2, is on node-2, node-4"),
            "{problem}"
        );
        assert!(
            remedy.contains("aegis restore node-2.snapshot") && remedy.contains("same digest"),
            "{remedy}"
        );
        assert!(!remedy.contains("Warning"), "{remedy}");
    }

    #[test]
    fn a_history_that_the_committee_contradicts_is_never_kept() {
        let remedy = finding_with(&[(1, true); 4], &[1, 3]).unwrap().remedy;
        assert!(
            remedy.starts_with("keep the history of node-2, node-4:"),
            "{remedy}"
        );
        let remedy = finding_with(&[(1, true); 2], &[1, 2]).unwrap().remedy;
        assert!(remedy.contains("start the others"), "{remedy}");
    }

    #[test]
    fn a_single_node_is_replaced_if_the_others_can_go_on() {
        let remedy = finding(&[(2, false), (9, true), (2, false), (2, false)])
            .unwrap()
            .remedy;
        assert!(
            remedy.contains("cluster replace 2 --with 5") && !remedy.contains("Warning"),
            "{remedy}"
        );
    }

    #[test]
    fn the_word_of_one_seat_comes_with_a_warning() {
        for nodes in [
            &[(9, true), (2, false), (2, false)][..],
            &[(9, false), (2, true), (1, false), (2, true)],
        ] {
            let remedy = finding(nodes).unwrap().remedy;
            assert!(remedy.contains("Warning"), "{remedy}");
        }
        let problem = finding(&[(1, false), (2, true), (1, false)])
            .unwrap()
            .problem;
        assert!(problem.contains("node-4 does not answer"), "{problem}");
    }
}
