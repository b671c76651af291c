//! Says in one sentence how a cluster is doing.

use aegis_answers::cluster::Member;
use aegis_answers::node::ClusterStatus;
use aegis_language::{Text, t};

use super::quorums::{silent_seat_count, spare_seats, spare_voters};

/// Whether a cluster can decide, and how many more failures it survives.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterHealth {
    /// Whether the cluster can decide, and nothing needs attention.
    pub is_good: bool,
    /// Whether it cannot take writes, or cannot certify.
    pub is_down: bool,
    pub headline: Text,
    /// This text names the silent voting nodes, and says what each side of a broken network can do.
    pub detail: Text,
    /// This is `detail` without the names of command-line options. Pages show it.
    pub detail_without_options: Text,
}

/// Names the option with which commands read from a node that is cut off.
const STALE_OPTION: &str = "`--stale`";

/// The members that answer, but on which the cluster cannot count.
#[derive(Debug, Default)]
pub(crate) struct Unreliable {
    /// The names of the voting nodes that cannot serve requests.
    pub(crate) unready_voters: Vec<String>,
    /// The number of further voting nodes that may not lead. They serve now, but can block the next election.
    pub(crate) distrusted_voters: usize,
    /// The number of seats that are not silent, but whose nodes are out of date.
    pub(crate) seats: usize,
}

impl ClusterHealth {
    /// The cluster has more than one history, or cannot go on with its own.
    pub(crate) fn broken(headline: Text, detail: Text) -> Self {
        Self { is_good: false, is_down: true, headline, detail_without_options: detail.clone(), detail }
    }
}

/// `problems` is the number of things that need attention.
pub(crate) fn health(status: &ClusterStatus, unreliable: &Unreliable, problems: usize) -> ClusterHealth {
    let voters = status.members.iter().filter(|member| member.votes());
    let silent: Vec<&Member> = voters.clone().filter(|member| member.is_silent()).collect();
    let voters = voters.count();
    let answering = voters - silent.len();
    let spare = spare_voters(status, silent.len());
    let count = t!("cluster-voting-nodes-answer", answering, voters);
    let names: Vec<_> = silent.iter().map(|member| member.name.as_str()).collect();
    let names = Text::series(names);
    let health = |headline, [detail, detail_without_options]: [Text; 2]| ClusterHealth {
        is_good: false,
        is_down: true,
        headline,
        detail,
        detail_without_options,
    };
    let bad = |headline, detail: Text| health(headline, [detail.clone(), detail]);
    let readings = [t!("cluster-can-read", option = STALE_OPTION), t!("cluster-can-be-read")];
    let (Some(_), Some(spare)) = (status.leader, spare) else {
        return match spare {
            None => health(
                t!("cluster-nothing-can-decided-now"),
                readings.map(|reading| t!("cluster-too-few-voting", names, reading)),
            ),
            Some(spare) if spare < unreliable.distrusted_voters => {
                bad(t!("cluster-nothing-can-decided-now"), t!("cluster-nothing-lost-election"))
            }
            Some(_) => bad(t!("cluster-cluster-choosing-leader"), t!("cluster-nothing-lost-usually")),
        };
    };
    let Some(spare) = spare.checked_sub(unreliable.unready_voters.len()) else {
        let unready = Text::series(&unreliable.unready_voters);
        let headline = t!("cluster-too-few-voting-nodes");
        return bad(headline, Text::paragraph([count, t!("cluster-not-ready", unready)]));
    };
    let spare = spare.saturating_sub(unreliable.distrusted_voters);
    let seats = spare_seats(status, silent_seat_count(status) + unreliable.seats);
    let detail = readings.map(|reading| {
        if silent.is_empty() {
            count.clone()
        } else {
            t!("cluster-voting-nodes-answer-accept", answering, voters, names, reading)
        }
    });
    let survives = match (spare, seats) {
        (_, Some(..0)) => {
            let headline = t!("cluster-cluster-accepts-votes");
            return health(headline, detail);
        }
        _ if voters == 1 => t!("cluster-only-one-voting-node"),
        (0, _) => t!("cluster-stops-if-another"),
        (_, Some(0)) => t!("cluster-stops-certifying-decisions"),
        (1, _) | (_, Some(1)) => t!("cluster-survives-loss-one-node"),
        (spare, seats) => {
            let seats = seats.map_or(spare, isize::unsigned_abs);
            t!("cluster-survives-loss-one", nodes = spare.min(seats))
        }
    };
    let is_good = problems == 0 && silent.is_empty();
    let headline = match problems {
        0 if is_good => t!("cluster-cluster-healthy", survives),
        0 => t!("cluster-cluster-works", survives),

        _ => t!("cluster-cluster-works-but", problems, survives),
    };
    ClusterHealth { is_good, is_down: false, ..health(headline, detail) }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    /// A letter for each voting node: `L` leads, `f` follows, `s` is silent, and `u` is unknown.
    fn status(states: &str, silent_seats: Option<usize>) -> ClusterStatus {
        let members = (1..).zip(states.chars()).map(|(id, state)| {
            let state = if state == 's' { "silent" } else { "following" };
            json!({"id": id, "name": format!("node-{id}"), "role": "voter", "state": state,
                "peer_address": "h:2", "api_address": "h:1", "lag": null})
        });
        let committee = silent_seats.map(|silent| {
            json!({"epoch": 0, "certified": 0, "uncertified": 0, "seats": 4, "silent_seats": vec!["x"; silent]})
        });
        let body = json!({
            "cluster_id": aegis_crypto::Digest::ZERO, "cluster_name": "demo", "incarnation": 0, "node_id": 1, "role": "leader",
            "leader": states.contains('L').then_some(1), "term": 1, "last_index": 1, "applied_index": 1,
            "members": members.collect::<Vec<_>>(), "proposals": {}, "committee": committee, "version": "1",
            "alarms": [], "node_name": "node-1", "committed_index": 1, "free_bytes": 1,
        });
        serde_json::from_value(body).unwrap()
    }

    #[test]
    fn the_headline_says_how_many_nodes_may_fail() {
        for (states, silent_seats, problems, expected) in [
            ("Lff", None, 0, "is healthy and survives the loss of one node."),
            ("Lffff", None, 0, "is healthy and survives the loss of 2 nodes."),
            ("Lffff", Some(0), 0, "is healthy and survives the loss of one node."),
            ("L", None, 0, "is healthy and has only one voting node."),
            ("Lfs", None, 0, "works, and stops if another voting node fails."),
            ("Lfs", None, 1, "one thing needs attention; it stops if another voting node fails."),
            ("Lff", Some(1), 2, "it stops certifying decisions if another node with a seat fails."),
            ("Lff", Some(2), 2, "certifies no decision, because too many seats are silent."),
            ("uss", None, 1, "Nothing can be decided now."),
            ("Lss", None, 0, "Nothing can be decided now."),
            ("uus", None, 0, "is choosing a leader."),
        ] {
            let health = health(&status(states, silent_seats), &Unreliable::default(), problems);
            assert!(health.headline.to_string().ends_with(expected), "{states}: {health:?}");
            assert!(!health.detail_without_options.to_string().contains("--"));
            assert_eq!(health.is_good, expected.contains("healthy"), "{health:?}");
        }
    }
}
