//! The live count of a meeting: the part of its page that all readers share.

use aegis_answers::meetings::{self, CurrentVote, MeetingAnswer};
use aegis_answers::proposals::{self, Proposal};
use aegis_crypto::Digest;
use aegis_language::{Language, Text, t};
use askama::Template;
use askama::filters::HtmlSafe;

use crate::api::{Api, ApiError, read};
use crate::moment::{Moment, time_left_in_meeting};
use crate::page::HtmlPage;

/// The number of those who are present or have voted, and the time that is left.
#[derive(Template)]
#[template(
    ext = "html",
    source = r#"<div class="stack close" id="count"><p><b>{{ words }}</b></p>{% if let Some(left) = left %}<p>{{ left }}</p>{% endif %}</div>"#
)]
pub(super) struct LiveCount {
    words: Text,
    left: Option<Text>,
}

impl HtmlSafe for LiveCount {}

/// Returns the vote that has no result yet.
pub(super) fn running_vote(meeting: &MeetingAnswer) -> Option<&CurrentVote> {
    meeting.vote.as_ref().filter(|vote| !vote.is_decided)
}

impl LiveCount {
    pub(super) fn of(meeting: &MeetingAnswer) -> Self {
        let Some(vote) = running_vote(meeting) else {
            let words = t!("meeting-member-is-members-are-present-present", present = meeting.present);
            return Self { words, left: None };
        };
        Self {
            words: t!("meeting-present-voted", voted = vote.voted, present = vote.voted + u64::from(vote.awaited)),
            left: Some(match vote.is_open {
                true if let Some(end) = vote.earliest_end.filter(|_| vote.last_call_ends.is_none()) => {
                    t!("meeting-open-at-least-until", time = Moment::from(end))
                }
                true => time_left_in_meeting(vote.last_call_ends),
                false => t!("meeting-voting-ended-ballots"),
            }),
        }
    }
}

/// Differs whenever the meeting has gone on to something else.
pub(super) fn stage(meeting: &MeetingAnswer) -> String {
    let vote = (meeting.vote.as_ref())
        .map(|it| (it.proposal_id, it.round, it.is_decided, it.last_call_ends.is_some(), it.earliest_end.is_some()));
    Digest::of(format!("{} {vote:?}", meeting.status)).to_string().chars().take(16).collect()
}

/// Returns the stage of a meeting, and its count.
pub(in crate::pages) async fn news(
    api: &dyn Api,
    id: Digest,
    language: Language,
) -> Result<(String, HtmlPage), ApiError> {
    let meeting = read(api, meetings::READ.of(id).stale()).await?;
    Ok((stage(&meeting), HtmlPage::part(language, &LiveCount::of(&meeting))))
}

/// Reads the vote that a meeting has opened last.
pub(super) async fn last_vote(api: &dyn Api, meeting: &MeetingAnswer) -> Result<Option<Proposal>, ApiError> {
    match &meeting.vote {
        Some(vote) => read(api, proposals::READ.of(vote.proposal_id)).await.map(Some),
        None => Ok(None),
    }
}
