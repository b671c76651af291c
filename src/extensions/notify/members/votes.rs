//! Tells the members of a space that a vote is open, that their vote is missing, and how it has ended. Tells the author
//! that a report is due.

use aegis_answers::meetings::{MeetingAnswer, MeetingStatus};
use aegis_answers::{Extensible, Time, looks};
use aegis_client::{Client, ClientError, until_answered};
use aegis_crypto::Digest;
use aegis_ledger::{AgentId, Outcome, SpaceId, Standing};
use aegis_mailing::{MailFolder, SpaceMail};
use jiff::{SignedDuration, Timestamp};

use super::announcement::{Announcement, AnnouncementPlan};
use super::letters::LetterRecipient;
use super::post::{Allowance, Post, PostResult, TURN_MAX};
use super::records::MemberRecords;
use crate::error::NotifyError;
use crate::schedule::PAUSES;
use crate::voters::{RemindedVote, is_awaited, read_vote};

pub(super) struct VoteAnnouncer {
    pub(super) folder: MailFolder,
    pub(super) records: MemberRecords,
    /// The time between the reminder and the end of voting.
    pub(super) before: SignedDuration,
}

/// The name of the announcement of a meeting.
pub(super) const NOTICE: &str = "notice";

/// The subject of a mail to all members.
#[derive(Clone, Copy)]
enum News<'n> {
    Vote(&'n RemindedVote, &'n Announcement),
    Meeting(&'n MeetingAnswer),
}

impl News<'_> {
    /// Returns the id of the vote or the meeting, and the name of the announcement.
    fn names(self) -> (String, String) {
        match self {
            Self::Vote(vote, announcement) => (vote.0.proposal_id.to_string(), announcement.name(vote)),
            Self::Meeting(meeting) => (meeting.meeting_id.to_string(), NOTICE.to_owned()),
        }
    }

    fn is_for(self, member: &AgentId) -> bool {
        !matches!(self, Self::Vote(vote, announcement) if !announcement.is_for(vote, member))
    }

    /// A notice is news until its meeting starts.
    fn is_news_since(self, confirmed_at: i64) -> bool {
        !matches!(self, Self::Vote(_, announcement) if !announcement.is_news_since(confirmed_at))
    }
}

impl VoteAnnouncer {
    /// Sends the notice of a meeting that is still to come. Returns the time of the next turn.
    async fn call_members(
        &self,
        client: &Client,
        id: Digest,
        post: &mut Post,
    ) -> Result<Option<Timestamp>, NotifyError> {
        let meeting = match client.meeting(id).await {
            Err(ClientError::Refused(problem)) if problem.status == 404 => return Ok(None),
            meeting => meeting?.value,
        };
        if matches!(meeting.status.known(), Some(MeetingStatus::Over | MeetingStatus::CalledOff)) {
            return Ok(None);
        }
        let space = self.folder.space(meeting.space.clone());
        let again = self.send(client, News::Meeting(&meeting), &space, post).await?;
        Ok(Some(again.min(meeting.ends_at.timestamp())))
    }

    /// Records that a vote's outcome is final. Only then it is announced, since the committee may still contest it.
    pub(super) async fn record_result(
        &self,
        client: &Client,
        id: &str,
        outcome: &Extensible<Outcome>,
    ) -> Result<(), NotifyError> {
        let Some(vote) = until_answered(|| read_vote(client, id)).await? else {
            return Ok(());
        };
        let plan = AnnouncementPlan::of(&vote, Timestamp::now(), self.before);
        if let Some(result @ Announcement::Result { .. }) = plan.and_then(|plan| plan.current)
            && vote.0.state.outcome.as_ref() == Some(outcome)
            && self.folder.space(vote.0.space.clone()).limit()? > 0
        {
            self.records.journal(id, &result.name(&vote))?;
        }
        Ok(())
    }

    /// Takes one turn for a vote. Returns the time of its next turn; `None` if it needs none.
    pub(super) async fn announce(
        &self,
        client: &Client,
        id: &str,
        post: &mut Post,
    ) -> Result<Option<Timestamp>, NotifyError> {
        match self.take_turn(client, id, post).await {
            Ok(None) => {
                post.retries.forget(id);
                self.records.forget_vote(id)?;
                Ok(None)
            }
            Err(NotifyError::Client(error)) if !matches!(error, ClientError::Refused(_)) => {
                if !error.is_unanswered() {
                    let note = format!("{id}: cannot tell the members yet: {error}");
                    post.notes.say(note).await?;
                }
                Ok(Some(Timestamp::now() + PAUSES.0))
            }
            next => next,
        }
    }

    async fn take_turn(&self, client: &Client, id: &str, post: &mut Post) -> Result<Option<Timestamp>, NotifyError> {
        if let Ok(meeting) = id.parse() {
            return self.call_members(client, meeting, post).await;
        }
        let Some(vote) = read_vote(client, id).await? else {
            return Ok(None);
        };
        let for_members = self.tell_members(client, id, &vote, post).await?;
        let for_author = self.remind_author(client, id, &vote, post).await?;
        Ok(for_members.into_iter().chain(for_author).min())
    }

    /// The vote's records stay until the report is given, so that the reminder survives a restart and is sent once.
    async fn remind_author(
        &self,
        client: &Client,
        id: &str,
        vote: &RemindedVote,
        post: &mut Post,
    ) -> Result<Option<Timestamp>, NotifyError> {
        if !vote.0.plans_report() || !self.records.has_vote(id) {
            return Ok(None);
        }
        // Until the decision is final, only an event can change anything.
        let due_at = vote.0.report_due_at().map_or(Timestamp::MAX, Time::timestamp);
        if Timestamp::now() < due_at {
            return Ok(Some(due_at));
        }
        let space = self.folder.space(vote.0.space.clone());
        let reminder = News::Vote(vote, &Announcement::ReportDue);
        self.send(client, reminder, &space, post).await.map(Some)
    }

    async fn tell_members(
        &self,
        client: &Client,
        id: &str,
        vote: &RemindedVote,
        post: &mut Post,
    ) -> Result<Option<Timestamp>, NotifyError> {
        let Some(plan) = AnnouncementPlan::of(vote, Timestamp::now(), self.before) else {
            return Ok(None);
        };
        let Some(announcement) = plan.current else {
            return Ok(Some(plan.until));
        };
        let is_result = matches!(announcement, Announcement::Result { .. });
        if is_result && !self.records.has_journal(id, &announcement.name(vote)) {
            return Ok(self.records.has_vote(id).then_some(plan.until));
        }
        let space = self.folder.space(vote.0.space.clone());
        let again = self.send(client, News::Vote(vote, &announcement), &space, post).await?;
        Ok(Some(again.min(plan.until)))
    }

    /// Sends an announcement to the next members who need it. Returns when to continue.
    async fn send(
        &self,
        client: &Client,
        news: News<'_>,
        space: &SpaceMail,
        post: &mut Post,
    ) -> Result<Timestamp, NotifyError> {
        let (now, mut again) = (Timestamp::now(), Timestamp::MAX);
        let limit = space.limit()?;
        if limit == 0 {
            return Ok(again);
        }
        let (id, name) = news.names();
        let attempt = |member: &AgentId| (id.clone(), format!("{name} {member}"));
        let mut journal = self.records.journal(&id, &name)?;
        let (mut members, done) = (space.members()?, journal.members());
        members.retain(|member| news.is_for(member) && !done.contains(member.as_str()));
        members.retain(|member| {
            let at = post.retries.at(&attempt(member));
            again = if at > now { again.min(at) } else { again };
            at <= now
        });
        if members.is_empty() {
            return Ok(again);
        }
        let group = group_name(client, space.id.as_ref()).await?.unwrap_or_else(|| post.cluster.name.clone());
        let writer = post.writer(&self.folder)?;
        let allowance = Allowance::Space(space, limit);
        for member in members.iter().take(TURN_MAX) {
            let subscription = space.subscription(member)?;
            let is_news = news.is_news_since(subscription.confirmed_at);
            let to = match LetterRecipient::subscribed(member, subscription) {
                Some(to) if is_news && concerns(client, news, member).await? => to,
                _ => {
                    journal.add(member)?;
                    continue;
                }
            };
            if let Some(at) = post.delay(&allowance).await? {
                return Ok(at);
            }
            let letter = match news {
                News::Vote(vote, announcement) => writer.about_vote((vote, announcement), &group, &to),
                News::Meeting(meeting) => writer.about_meeting(meeting, &group, &to),
            };
            journal.add(member)?;
            if let PostResult::Failed(at) = post.send(attempt(member), &allowance, &letter).await? {
                journal.undo()?;
                again = again.min(at);
            }
        }
        // The other votes that are due get their turns first.
        Ok(if members.len() > TURN_MAX { Timestamp::now() } else { again })
    }
}

/// The name by which members know their space; `None` for the space `default`.
async fn group_name(client: &Client, id: Option<&SpaceId>) -> Result<Option<String>, ClientError> {
    let Some(id) = id else {
        return Ok(None);
    };
    let look = client.read(&looks::READ.of(id)).await?.value.into_own();
    Ok(Some(look.title.unwrap_or_else(|| look.space.to_string())))
}

/// Asks the cluster just before a mail is sent, since the member may have voted or left a moment ago.
async fn concerns(client: &Client, news: News<'_>, member: &AgentId) -> Result<bool, ClientError> {
    let standing = match client.agent(member).await {
        Ok(agent) => agent.value.status,
        Err(ClientError::Refused(problem)) if problem.status == 404 => return Ok(false),
        Err(error) => return Err(error),
    };
    if standing.known().is_some_and(Standing::is_final) {
        return Ok(false);
    }
    let News::Vote(vote, announcement) = news else {
        return Ok(true);
    };
    match announcement {
        Announcement::Opened { .. } => match client.elector(*vote.0.proposal_id, member).await {
            Err(ClientError::Refused(_)) => Ok(false),
            elector => elector.map(|_| true),
        },
        Announcement::Reminder { .. } => is_awaited(client, &vote.0, member).await,
        Announcement::Result { .. } | Announcement::ReportDue => Ok(true),
    }
}
