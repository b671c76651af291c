//! The live count of a meeting: the part of its page that all readers share, and the page for a projector.

use std::time::Duration;

use aegis_answers::meetings::{self, CurrentVote, MeetingAnswer, MeetingStatus};
use aegis_answers::proposals::{self, Proposal};
use aegis_crypto::Digest;
use aegis_language::{Language, Text, t};
use askama::Template;
use askama::filters::HtmlSafe;

use crate::api::{Api, ApiError, read};
use crate::moment::time_left_in_meeting;
use crate::page::HtmlPage;
use crate::pages::count::{CountView, VoteCount};
use crate::pages::live::{Live, PageStage, PartsFeed};
use crate::pages::outcome::ProposalRow;
use crate::people::{Names, Person};
use crate::scripts::Script;
use crate::shell::Shell;

const PAUSE: Duration = Duration::from_millis(500);
/// The most names of missing voters that a projector shows.
const MISSING_SHOWN: usize = 40;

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
            let words = t!(
                "meeting-member-is-members-are-present-present",
                present = meeting.present
            );
            return Self { words, left: None };
        };
        Self {
            words: t!(
                "meeting-present-voted",
                voted = vote.voted,
                present = vote.voted + u64::from(vote.awaited)
            ),
            left: Some(match vote.is_open {
                true => time_left_in_meeting(vote.last_call_ends),
                false => t!("meeting-voting-ended-ballots"),
            }),
        }
    }

    /// Returns the version of the part, and the notice that keeps a page up to date. The page loads again for each new stage.
    pub(super) fn live(&self, meeting: &MeetingAnswer) -> (String, Live) {
        let short = |text: String| {
            Digest::of(text)
                .to_string()
                .chars()
                .take(16)
                .collect::<String>()
        };
        let vote = meeting.vote.as_ref().map(|it| {
            (
                it.proposal_id,
                it.round,
                it.is_decided,
                it.last_call_ends.is_some(),
            )
        });
        let items = Vec::from_iter(meeting.items.iter().map(|it| {
            (
                it.proposal_id,
                &it.lot,
                it.replaced_by,
                super::note::mark_of(it).to_string(),
            )
        }));
        let stage = short(format!(
            "{} {vote:?} {items:?} {:?}",
            meeting.status, meeting.minutes
        ));
        let version = short(format!("{stage}{self}"));
        let goes_on = meeting.status != MeetingStatus::CalledOff
            && meeting
                .minutes
                .as_ref()
                .is_none_or(|it| it.signers.len() < 2);
        let live = Live {
            pause: goes_on.then_some(PAUSE),
            feed: Some(PartsFeed {
                address: format!("/{}/progress", meeting.meeting_id),
                version: version.clone(),
            }),
            stage: Some(PageStage {
                name: stage,
                news: t!("meeting-meeting-gone"),
                link: t!("meeting-see-what-new"),
            }),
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
    Ok((
        version,
        HtmlPage::part(language, &SharedParts { live, count }),
    ))
}

/// Reads the vote that a meeting has opened last.
pub(super) async fn last_vote(
    api: &dyn Api,
    meeting: &MeetingAnswer,
) -> Result<Option<Proposal>, ApiError> {
    match &meeting.vote {
        Some(vote) => read(api, proposals::READ.of(vote.proposal_id))
            .await
            .map(Some),
        None => Ok(None),
    }
}

#[derive(Template)]
#[template(path = "meeting-projector.html")]
struct ProjectorPage {
    shell: Shell,
    meeting: MeetingAnswer,
    /// The title of the vote that has no result yet.
    item: Option<String>,
    result: Vec<ProposalRow>,
    /// The count of that result, if it is one of an election.
    figures: Option<CountView>,
    lot: Option<Text>,
    count: LiveCount,
    missing: Vec<Person>,
    /// The number of further missing voters.
    unnamed: usize,
    live: Live,
}

pub(super) async fn projector(
    api: &dyn Api,
    shell: Shell,
    meeting: MeetingAnswer,
) -> Result<HtmlPage, ApiError> {
    let (vote, is_running) = (
        last_vote(api, &meeting).await?,
        running_vote(&meeting).is_some(),
    );
    let mut missing = Vec::new();
    if running_vote(&meeting).is_some_and(|vote| vote.is_open) {
        missing = read(api, meetings::ATTENDANCE.of(meeting.meeting_id))
            .await?
            .attendees;
        missing.retain(|attendee| attendee.is_present && !attendee.has_voted);
    }
    let unnamed = missing.len().saturating_sub(MISSING_SHOWN);
    let missing: Vec<_> = missing
        .into_iter()
        .take(MISSING_SHOWN)
        .map(|attendee| attendee.agent_id)
        .collect();
    let decided = vote
        .as_ref()
        .filter(|it| !is_running && !it.options().is_empty());
    let item = meeting
        .items
        .iter()
        .find(|item| Some(item.proposal_id) == decided.map(|it| it.proposal_id));
    let lot = item.and_then(|item| item.lot.as_ref());
    let recorders = lot
        .iter()
        .flat_map(|lot| lot.witness.iter().chain([&lot.chair]));
    let names = Names::read(api, Vec::from_iter(missing.iter().chain(recorders))).await?;
    let mut figures = None;
    if let Some(vote) = decided
        && let Some(count) = VoteCount::read(api, vote).await?
    {
        figures = Some(CountView::read(api, vote, &count).await?);
    }
    let page = ProjectorPage {
        figures,
        lot: lot
            .zip(decided)
            .map(|(lot, vote)| super::note::lot_text(lot, vote, &names)),
        item: vote
            .as_ref()
            .filter(|_| is_running)
            .map(|vote| vote.title.clone()),
        result: ProposalRow::read_all(api, Vec::from_iter(vote.filter(|_| !is_running))).await?,
        count: LiveCount::of(&meeting),
        missing: missing.iter().map(|id| names.of(id)).collect(),
        unnamed,
        live: Live {
            pause: matches!(
                meeting.status.known(),
                Some(MeetingStatus::Called | MeetingStatus::Gathering | MeetingStatus::Running)
            )
            .then_some(2 * PAUSE),
            ..Live::default()
        },
        meeting,
        shell,
    };
    Ok(HtmlPage::render(
        page.shell.language,
        200,
        &page,
        Script::Reading,
        None,
    ))
}
