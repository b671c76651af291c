//! Says in one sentence how a cluster is doing.

use aegis_answers::cluster::Member;
use aegis_answers::node::ClusterStatus;
use aegis_crypto::SeatCount;

/// Whether a cluster can decide, and how many more failures it survives.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterHealth {
    /// Whether the cluster can decide, and nothing needs attention.
    pub is_good: bool,
    pub headline: String,
    /// Which voting nodes answer, and what the nodes on each side of a broken network can do.
    pub detail: String,
}

/// Names the option with which commands read from a node that is cut off.
const WITH_STALE: &str = " with `--stale`";

impl ClusterHealth {
    /// The detail for people who use no command line.
    #[must_use]
    pub fn detail_without_options(&self) -> String {
        self.detail.replace(WITH_STALE, "")
    }
}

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

/// Summarises the answer of one node. `problems` is the number of things that are known to need attention.
#[must_use]
pub fn cluster_health(status: &ClusterStatus, problems: usize) -> ClusterHealth {
    health_without(status, &Unreliable::default(), problems)
}

/// Like [`cluster_health`], but does not count on some members.
pub(crate) fn health_without(
    status: &ClusterStatus,
    unreliable: &Unreliable,
    problems: usize,
) -> ClusterHealth {
    let voters = status.members.iter().filter(|member| member.votes());
    let silent = voters.clone().filter(|member| member.is_silent());
    let silent: Vec<&Member> = silent.collect();
    let voters = voters.count();
    let answering = voters - silent.len();
    let spare = answering.checked_sub(voters / 2 + 1);
    let count = format!("{answering} of {voters} voting nodes answer");
    let names: Vec<_> = silent.iter().map(|member| member.name.as_str()).collect();
    let names = names.join(", ");
    let bad = |headline: &str, detail: String| ClusterHealth {
        is_good: false,
        headline: headline.to_owned(),
        detail,
    };
    let (Some(_), Some(spare)) = (status.leader, spare) else {
        return match spare {
            None => bad(
                "Nothing can be decided now.",
                format!(
                    "Too few voting nodes answer. Silent: {names}. Nothing is lost. The nodes that answer accept no writes, and can \
                     be read{WITH_STALE}. If the silent ones are only cut off, they may go on deciding."
                ),
            ),
            Some(spare) if spare < unreliable.distrusted_voters => bad(
                "Nothing can be decided now.",
                "Nothing is lost. The election needs a node that may not lead.".to_owned(),
            ),
            Some(_) => bad(
                "The cluster is choosing a leader.",
                "Nothing is lost. This usually takes a few seconds.".to_owned(),
            ),
        };
    };
    let Some(spare) = spare.checked_sub(unreliable.unready_voters.len()) else {
        let unready = unreliable.unready_voters.join(", ");
        let headline = "Too few voting nodes can serve requests.";
        return bad(headline, format!("{count}. Not ready: {unready}."));
    };
    let spare = spare.saturating_sub(unreliable.distrusted_voters);
    let seats = spare_seats(status).map(|spare| spare.saturating_sub_unsigned(unreliable.seats));
    let detail = match silent.is_empty() {
        true => format!("{count}."),
        false => format!(
            "{count}, and accept reads and writes. Silent: {names}. A node that is only cut off accepts no writes, \
             and can be read{WITH_STALE}."
        ),
    };
    let survives = match (spare, seats) {
        (_, Some(..0)) => {
            let headline = "The cluster accepts votes, but certifies no decision, because too many seats are silent.";
            return bad(headline, detail);
        }
        _ if voters == 1 => "has only one voting node".to_owned(),
        (0, _) => "stops if another voting node fails".to_owned(),
        (_, Some(0)) => "stops certifying decisions if another node with a seat fails".to_owned(),
        (1, _) | (_, Some(1)) => "survives the loss of one node".to_owned(),
        (spare, seats) => {
            let seats = seats.map_or(spare, isize::unsigned_abs);
            format!("survives the loss of {} nodes", spare.min(seats))
        }
    };
    let is_good = problems == 0 && silent.is_empty();
    let headline = match problems {
        0 if is_good => format!("The cluster is healthy and {survives}."),
        0 => format!("The cluster works, and {survives}."),
        1 => format!("The cluster works, but one thing needs attention; it {survives}."),
        _ => format!("The cluster works, but {problems} things need attention; it {survives}."),
    };
    ClusterHealth {
        is_good,
        headline,
        detail,
    }
}

/// The number of seats that answer beyond the committee's quorum; negative if there is no quorum.
pub(crate) fn spare_seats(status: &ClusterStatus) -> Option<isize> {
    let committee = status.committee.as_ref()?;
    let seats = SeatCount::new(committee.seats?)?;
    let silent = isize::try_from(committee.silent_seats.len()).ok()?;
    Some(isize::from(seats.count()) - isize::from(seats.quorum()) - silent)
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
            (
                "Lff",
                None,
                0,
                "is healthy and survives the loss of one node.",
            ),
            (
                "Lffff",
                None,
                0,
                "is healthy and survives the loss of 2 nodes.",
            ),
            (
                "Lffff",
                Some(0),
                0,
                "is healthy and survives the loss of one node.",
            ),
            ("L", None, 0, "is healthy and has only one voting node."),
            (
                "Lfs",
                None,
                0,
                "works, and stops if another voting node fails.",
            ),
            (
                "Lfs",
                None,
                1,
                "one thing needs attention; it stops if another voting node fails.",
            ),
            (
                "Lff",
                Some(1),
                2,
                "it stops certifying decisions if another node with a seat fails.",
            ),
            (
                "Lff",
                Some(2),
                2,
                "certifies no decision, because too many seats are silent.",
            ),
            ("uss", None, 1, "Nothing can be decided now."),
            ("Lss", None, 0, "Nothing can be decided now."),
            ("uus", None, 0, "is choosing a leader."),
        ] {
            let health = cluster_health(&status(states, silent_seats), problems);
            assert!(health.headline.ends_with(expected), "{states}: {health:?}");
            assert!(!health.detail_without_options().contains("--"));
            assert_eq!(health.is_good, expected.contains("healthy"), "{health:?}");
        }
    }
}
