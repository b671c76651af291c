//! Describes to an operator since when there is no leader, and which voting nodes must run again.

use std::collections::BTreeSet;
use std::fmt::Display;

use aegis_peers::NodeId;
use aegis_raft::{Leaderless, RaftStatus};
use jiff::Timestamp;
use jiff::tz::TimeZone;

pub(super) const REMOVED: &str = "this node was removed from the cluster";
const MEANWHILE: &str = "Meanwhile this node accepts no writes, and answers only stale reads.";

/// Returns the leader, or a message for operators if there is none.
pub(super) fn leader(status: &RaftStatus) -> Result<NodeId, String> {
    if let Some(index) = status.unreadable {
        return Err(left_raft(index));
    }
    match &status.leaderless {
        Some(leaderless) => Err(describe(leaderless, Timestamp::now())),
        None => status.leader.ok_or_else(|| "No leader is known yet: the voters are electing one.".to_owned()),
    }
}

pub(crate) fn left_raft(unreadable: u64) -> String {
    format!("this node cannot read entry {unreadable} of the log, so it has left Raft, and answers only stale reads")
}

/// Returns a text like "No leader since 13:27 UTC. Of 3 voters only node 1 answers: bring back node 2 or 3." It also says
/// what still works.
pub(crate) fn describe(leaderless: &Leaderless, now: Timestamp) -> String {
    if leaderless.is_removed {
        return REMOVED.to_owned();
    }
    let since = clock_time(leaderless.since_ms, now);
    let Leaderless { answering, silent, .. } = leaderless;
    let voters = answering.len() + silent.len();
    if voters == 0 {
        return format!("No leader since {since}. This node is not a member of the cluster yet.");
    }
    let majority = voters / 2 + 1;
    let Some(missing) = majority.checked_sub(answering.len()).filter(|missing| *missing > 0) else {
        return format!(
            "No leader since {since}, although {} of {voters} voters answer: look for the reason in their logs. \
             {MEANWHILE}",
            answering.len()
        );
    };
    let who_answers = match answering.len() {
        0 => format!("None of {voters} voters answers"),
        1 => format!("Of {voters} voters only {} answers", nodes(answering, "and")),
        _ => format!("Of {voters} voters only {} answer", nodes(answering, "and")),
    };
    let to_bring_back = if missing == silent.len() {
        nodes(silent, "and")
    } else if missing == 1 {
        format!("node {}", join_list(silent, "or"))
    } else {
        format!("{missing} of the {}", nodes(silent, "and"))
    };
    format!("No leader since {since}. {who_answers}: bring back {to_bring_back}. {MEANWHILE}")
}

/// Formats the time of day in UTC, with the date unless it is today.
fn clock_time(unix_ms: u64, now: Timestamp) -> String {
    let time = i64::try_from(unix_ms).ok().and_then(|ms| Timestamp::from_millisecond(ms).ok()).unwrap_or(now);
    let (time, now) = (time.to_zoned_datetime(TimeZone::UTC), now.to_zoned_datetime(TimeZone::UTC));
    let format = if time.date() == now.date() { "%H:%M UTC" } else { "%Y-%m-%d %H:%M UTC" };
    time.strftime(format).to_string()
}

/// For example "node 1" or "nodes 1, 2 and 3".
fn nodes(ids: &BTreeSet<NodeId>, conjunction: &str) -> String {
    let noun = if ids.len() == 1 { "node" } else { "nodes" };
    format!("{noun} {}", join_list(ids, conjunction))
}

/// For example "1, 2 or 3".
fn join_list(items: &BTreeSet<impl Display>, conjunction: &str) -> String {
    let items: Vec<_> = items.iter().map(ToString::to_string).collect();
    match items.split_last() {
        Some((last, [])) => last.clone(),
        Some((last, others)) => format!("{} {conjunction} {last}", others.join(", ")),
        None => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_description_names_the_missing_voters() {
        let now: Timestamp = "2027-01-31T14:00:00Z".parse().unwrap();
        let description = |since: &str, answering: &[u64], silent: &[u64]| {
            let since: Timestamp = since.parse().unwrap();
            let ids = |ids: &[u64]| ids.iter().map(|id| NodeId::new(*id).unwrap()).collect();
            let since_ms = u64::try_from(since.as_millisecond()).unwrap();
            describe(&Leaderless::new(since_ms, ids(answering), ids(silent)), now)
        };
        let today = "2027-01-31T13:27:59Z";
        for (answering, silent, expected) in [
            (&[1][..], &[2, 3][..], "Of 3 voters only node 1 answers: bring back node 2 or 3."),
            (&[], &[1, 2, 3], "None of 3 voters answers: bring back 2 of the nodes 1, 2 and 3."),
            (&[1, 4], &[2, 3, 5], "Of 5 voters only nodes 1 and 4 answer: bring back node 2, 3 or 5."),
            (&[2], &[1], "Of 2 voters only node 2 answers: bring back node 1."),
            (&[], &[], "This node is not a member of the cluster yet."),
        ] {
            let described = description(today, answering, silent);
            let begin = format!("No leader since 13:27 UTC. {expected}");
            assert!(described.starts_with(&begin), "{described}");
        }
        assert_eq!(
            description("2027-01-30T23:59:00Z", &[1, 2], &[3]),
            "No leader since 2027-01-30 23:59 UTC, although 2 of 3 voters answer: look for the \
             reason in their logs. Meanwhile this node accepts no writes, and answers only stale reads."
        );
    }
}
