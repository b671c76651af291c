//! The live count of a meeting: the part of its page that all readers share.

use std::time::Duration;

use aegis_answers::meetings::{self, CurrentVote, MeetingAnswer, MeetingStatus};
use aegis_answers::proposals::{self, Proposal};
use aegis_crypto::Digest;
use aegis_language::{Language, Text, t};
use askama::Template;
use askama::filters::HtmlSafe;

use crate::api::{Api, ApiError, read};
use crate::moment::{Moment, time_left_in_meeting};
use crate::page::HtmlPage;
use crate::pages::live::{Live, PageStage, PartsFeed};

pub(super) const PAUSE: Duration = Duration::from_millis(500);

/// The number of those who are present or have voted, and the time that is left.
#[derive(Template)]
#[template(
    ext = "html",
    source = r#"<div class="stack close" id="count" data-part><p><b>{{ words }}</b></p>{% if let Some(left) = left %}<p>{{ left }}</p>{% endif %}</div>"#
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

    /// Returns the version of the part, and the notice that keeps a page up to date. The page loads again for each new stage.
    pub(super) fn live(&self, meeting: &MeetingAnswer) -> (String, Live) {
        let short = |text: String| Digest::of(text).to_string().chars().take(16).collect::<String>();
        let vote = meeting.vote.as_ref().map(|it| {
            (it.proposal_id, it.round, it.is_decided, it.last_call_ends.is_some(), it.earliest_end.is_some())
        });
        let items = Vec::from_iter(
            meeting
                .items
                .iter()
                .map(|it| (it.proposal_id, &it.lot, it.replaced_by, super::note::mark_of(meeting, it).to_string())),
        );
        let stage = short(format!("{} {vote:?} {items:?} {:?}", meeting.status, meeting.minutes));
        let version = short(format!("{stage}{self}"));
        let goes_on = meeting.status != MeetingStatus::CalledOff
            && meeting.minutes.as_ref().is_none_or(|it| it.signers.len() < 2);
        let live = Live {
            pause: goes_on.then_some(PAUSE),
            feed: Some(PartsFeed { address: format!("/{}/progress", meeting.meeting_id), version: version.clone() }),
            stage: Some(PageStage { name: stage, news: t!("meeting-meeting-gone"), link: t!("meeting-see-what-new") }),
        };
        (version, live)
    }
}

#[derive(Template)]
#[template(ext = "html", source = "{{ live }}{{ count }}")]
struct SharedParts {
    live: Live,
    count: LiveCount,
}

/// Renders the parts that change, and returns them with their version.
pub(in crate::pages) async fn progress(
    api: &dyn Api,
    id: Digest,
    language: Language,
) -> Result<(String, HtmlPage), ApiError> {
    let meeting = read(api, meetings::READ.of(id).stale()).await?;
    let count = LiveCount::of(&meeting);
    let (version, live) = count.live(&meeting);
    Ok((version, HtmlPage::part(language, &SharedParts { live, count })))
}

/// Reads the vote that a meeting has opened last.
pub(super) async fn last_vote(api: &dyn Api, meeting: &MeetingAnswer) -> Result<Option<Proposal>, ApiError> {
    match &meeting.vote {
        Some(vote) => read(api, proposals::READ.of(vote.proposal_id)).await.map(Some),
        None => Ok(None),
    }
}
