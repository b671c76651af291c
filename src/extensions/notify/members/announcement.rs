//! Decides what members should be told about a vote at a given time.

use aegis_answers::{Extensible, Time};
use aegis_ledger::{AgentId, Outcome, Principal, ProposalType, Status};
use jiff::{SignedDuration, Timestamp};

use crate::schedule::PAUSES;
use crate::voters::RemindedVote;

/// How long after the end of voting the result is still sent, for example if the daily limit has delayed it.
const RESULT_SENT_FOR: SignedDuration = SignedDuration::from_hours(7 * 24);

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Announcement {
    Opened {
        at: Timestamp,
        until: Timestamp,
    },
    Reminder {
        until: Timestamp,
    },
    Result {
        at: Timestamp,
        outcome: Extensible<Outcome>,
    },
    /// The author's report on the effect is due.
    ReportDue,
}

impl Announcement {
    /// The name under which the announcement is recorded. Each round has its own, and so has an arbiter's decision.
    pub(super) fn name(&self, vote: &RemindedVote) -> String {
        let round = vote.0.state.round;
        match self {
            Self::Opened { .. } => format!("opened-{round}"),
            Self::Reminder { .. } => format!("reminder-{round}"),
            Self::Result { outcome, .. } => {
                let outcome = outcome.known().map_or("other", Outcome::as_str);
                format!("result-{round}-{outcome}")
            }
            Self::ReportDue => "report-due".to_owned(),
        }
    }

    pub(super) fn is_for(&self, vote: &RemindedVote, member: &AgentId) -> bool {
        let is_author = matches!(&*vote.0.author, Principal::Agent(id) if id == member);
        *self != Self::ReportDue || is_author
    }

    /// Whether this is news to a member who has confirmed an address at this time, in Unix seconds.
    pub(super) fn is_news_since(&self, confirmed_at: i64) -> bool {
        match self {
            Self::Opened { at, .. } | Self::Result { at, .. } => confirmed_at <= at.as_second(),
            Self::Reminder { .. } | Self::ReportDue => true,
        }
    }
}

/// The announcement that applies to a vote now.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct AnnouncementPlan {
    pub(super) current: Option<Announcement>,
    /// The time from which another one may apply.
    pub(super) until: Timestamp,
}

impl AnnouncementPlan {
    /// Returns `None` if nothing will be announced unless voting opens. `before` is the time between the reminder and the
    /// end of voting.
    pub(super) fn of(vote: &RemindedVote, now: Timestamp, before: SignedDuration) -> Option<Self> {
        let state = &vote.0.state;
        if vote.0.r#type == ProposalType::Approval {
            return None;
        }
        let opened_at = state.voting_opened_at.map(Time::timestamp)?;
        let (current, until) = match vote.until(now).filter(|_| vote.0.takes_ballots()) {
            // The notice has told the members when this vote takes place.
            Some(until) if state.in_meeting.is_some_and(|it| it.is_noticed) => (None, until),
            Some(until) => match vote.remind_at(until, before) {
                remind_at if now < remind_at => {
                    let at = opened_at;
                    (Some(Announcement::Opened { at, until }), remind_at)
                }
                _ => (Some(Announcement::Reminder { until }), until),
            },
            // No event says when a secret vote that has closed begins again.
            None if vote.0.status == Status::Voting => (None, now + PAUSES.0),
            None => {
                let (at, outcome) = (state.closed_at?.timestamp(), state.outcome.clone()?);
                let until = at.checked_add(RESULT_SENT_FOR).ok()?;
                (Some(Announcement::Result { at, outcome }), until)
            }
        };
        (now < until).then_some(Self { current, until })
    }
}

#[cfg(test)]
pub(super) mod tests {
    use serde_json::{from_value, json};

    use super::*;
    use crate::voters::tests::{time, vote};

    const OPENED: &str = "2027-01-01T09:00:00Z";

    pub(in crate::members) fn closed(outcome: Outcome) -> RemindedVote {
        let mut vote = vote(OPENED);
        vote.0.core.status = Status::Approved.into();
        vote.0.state.closed_at = from_value(json!("2027-01-08T09:00:00Z")).unwrap();
        vote.0.state.outcome = Some(outcome.into());
        vote
    }

    fn planned(vote: &RemindedVote, now: &str) -> Option<(String, String)> {
        let plan = AnnouncementPlan::of(vote, time(now), SignedDuration::from_hours(24))?;
        let name = plan.current.map(|current| current.name(vote));
        Some((name.unwrap_or_default(), plan.until.to_string()))
    }

    #[test]
    fn a_vote_is_announced_then_recalled_and_its_result_is_sent_for_a_week() {
        let (open, closed) = (vote(OPENED), closed(Outcome::Approved));
        for (vote, now, name, until) in [
            (&open, OPENED, "opened-1", "2027-01-07T09:00:00Z"),
            (&open, "2027-01-07T09:00:00Z", "reminder-1", "2027-01-08T09:00:00Z"),
            (&open, "2027-01-08T09:00:00Z", "", "2027-01-08T09:00:05Z"),
            (&closed, "2027-01-08T09:00:01Z", "result-1-approved", "2027-01-15T09:00:00Z"),
        ] {
            assert_eq!(planned(vote, now), Some((name.into(), until.into())));
        }
        assert_eq!(planned(&closed, "2027-01-15T09:00:00Z"), None);
    }

    #[test]
    fn approvals_and_cancelled_drafts_are_not_announced() {
        let mut approval = vote(OPENED);
        approval.0.core.r#type = ProposalType::Approval.into();
        let mut draft = closed(Outcome::Cancelled);
        draft.0.state.voting_opened_at = None;
        for vote in [approval, draft] {
            assert_eq!(planned(&vote, OPENED), None);
        }
    }
}
