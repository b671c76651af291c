//! The report after a failure: which nodes were away, and which votes ended meanwhile.

use aegis_answers::cluster::{Absence, Member};
use aegis_answers::node::ClusterStatus;
use aegis_answers::results::{Decision, DecisionList};
use aegis_client::readings::EndpointStatuses;
use aegis_client::{Client, ClientError};
use aegis_explain::time::local;
use aegis_ledger::Level;
use jiff::{SignedDuration, Timestamp};

use crate::terminal::console::plain;

/// The time after which an absence is no longer shown.
const SHOWN_FOR: SignedDuration = SignedDuration::from_hours(24);
/// The number of newest decisions in which votes that ended during an absence are looked up.
const DECISIONS_READ: usize = 500;
const VOTES_NAMED_MAX: usize = 10;

/// Returns a paragraph about the absences of the last day, or an empty text.
pub(super) async fn describe(client: &Client, statuses: &EndpointStatuses) -> Result<String, ClientError> {
    let best = statuses.of_leader();
    let (client, status) = (client.preferring(&best.raw.endpoint), &best.value);
    // A node that has just started remembers nothing.
    let others = statuses
        .all()
        .filter(|other| away(status).is_empty() && status.member(other.node_id).is_some_and(|it| !it.is_silent()));
    // A node that was cut off has missed all others, so the shortest list is that of the majority.
    let observers = others.filter(|other| !away(other).is_empty());
    let status = observers.min_by_key(|other| away(other).len()).unwrap_or(status);
    let away = away(status);
    if away.is_empty() || !Level::reported(status.level()?.number).is_served() {
        return Ok(String::new());
    }
    // The status must also be shown while there is no leader.
    let decisions = client.reading_stale().decisions(DECISIONS_READ, None).await?;
    let lines = away.iter().map(|(member, absence)| {
        format!(
            "{} did not answer node {} from {} to {}; {}",
            plain(&member.name),
            status.node_id,
            local(absence.from),
            local(absence.until),
            ended_during(*absence, &decisions)
        )
    });
    Ok(format!("\n\n{}", lines.collect::<Vec<_>>().join("\n")))
}

fn away(status: &ClusterStatus) -> Vec<(&Member, Absence)> {
    let oldest = Timestamp::now() - SHOWN_FOR;
    let members = status.members.iter();
    let away = members.filter_map(|member| Some((member, member.last_absence?)));
    away.filter(|(_, absence)| absence.until > oldest).collect()
}

/// Names the votes that ended during an absence. `decisions` has the newest ones first.
fn ended_during(absence: Absence, decisions: &DecisionList) -> String {
    let during = |vote: &&Decision| (absence.from..=absence.until).contains(&vote.closed_at.timestamp());
    let ended: Vec<_> = decisions.decisions.iter().filter(during).collect();
    let oldest = decisions.decisions.last().filter(|_| decisions.next_cursor.is_some());
    let is_complete = oldest.is_none_or(|oldest| oldest.closed_at.timestamp() < absence.from);
    let named = ended.iter().take(VOTES_NAMED_MAX);
    let named = named.map(|vote| format!("{} {}", vote.proposal_id, plain(&vote.outcome.to_string())));
    let named = named.collect::<Vec<_>>().join(", ");
    let more = ended.len().saturating_sub(VOTES_NAMED_MAX);
    match (ended.is_empty(), is_complete) {
        (true, true) => "no vote ended meanwhile".to_owned(),
        (true, false) => "too many votes have ended since then to look up those that ended meanwhile".to_owned(),
        (false, true) if more == 0 => format!("these votes ended meanwhile: {named}"),
        (false, true) => format!("these votes ended meanwhile: {named}, and {more} more"),
        (false, false) => format!("these votes ended meanwhile: {named}, and more"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_list_that_is_cut_short_says_so() {
        let second = |second| Timestamp::from_second(second).unwrap();
        let (from, until) = (second(10), second(30));
        let text = |closed: std::ops::Range<i64>, has_older: bool| {
            let decisions = closed.rev().map(|at| {
                serde_json::json!({
                    "ordinal": at, "proposal_id": format!("prop_{at}"), "title": "", "outcome": "approved", "round": 1,
                    "closed_at": second(at), "index": at, "certified": true,
                    "votes": {"for": 1, "against": 0, "abstain": 0, "total": 1},
                })
            });
            let page = DecisionList {
                decisions: serde_json::from_value(decisions.collect()).unwrap(),
                next_cursor: has_older.then(String::new),
            };
            ended_during(Absence { from, until }, &page)
        };
        assert_eq!(text(31..40, false), "no vote ended meanwhile");
        assert!(text(31..40, true).starts_with("too many votes"));
        assert!(text(0..11, true).ends_with("meanwhile: prop_10 approved"));
        assert!(text(0..40, true).ends_with("prop_21 approved, and 11 more"));
        assert!(text(30..40, true).ends_with("prop_30 approved, and more"));
    }
}
