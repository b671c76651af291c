//! The page for a projector: the wording of the last vote, with those who are missing or with its outcome.

use aegis_answers::meetings::{self, MeetingAnswer};
use aegis_answers::proposals::Proposal;
use aegis_explain::OptionLabels;
use aegis_explain::meeting::title_of;
use aegis_language::{Text, t};
use askama::Template;

use super::agenda::Agenda;
use super::note::{changes_of, lot_text};
use super::room::{LiveCount, last_vote, running_vote};
use crate::api::{Api, ApiError, read};
use crate::page::HtmlPage;
use crate::pages::changes::ChangedWords;
use crate::pages::count::CountView;
use crate::pages::markdown::Description;
use crate::pages::outcome::{Headline, minuted_result};
use crate::people::Names;
use crate::scripts::Script;
use crate::shell::Shell;

const MISSING_SHOWN: usize = 12;

#[derive(Template)]
#[template(path = "meeting-projector.html")]
struct ProjectorPage {
    shell: Shell,
    meeting: MeetingAnswer,
    item: Option<ShownItem>,
    missing: Option<Text>,
}

struct ShownItem {
    vote: Proposal,
    changes: Option<ChangedWords>,
    candidates: Vec<String>,
    result: Option<(Headline, CountView)>,
    lot: Option<Text>,
}

impl ShownItem {
    async fn read(api: &dyn Api, meeting: &MeetingAnswer) -> Result<Option<Self>, ApiError> {
        let Some(vote) = last_vote(api, meeting).await? else {
            return Ok(None);
        };
        let lot = Agenda(meeting).item(*vote.proposal_id).and_then(|it| it.lot.as_ref());
        let recorders = lot.iter().flat_map(|lot| lot.witness.iter().chain([&lot.chair]));
        let names = Names::read(api, Vec::from_iter(recorders)).await?;
        let labels = OptionLabels::of(&vote);
        Ok(Some(Self {
            changes: changes_of(api, &vote).await?,
            candidates: labels.names(labels.ids()),
            result: match running_vote(meeting) {
                Some(_) => None,
                None => minuted_result(api, &vote).await?,
            },
            lot: lot.map(|lot| lot_text(lot, &vote, &names)),
            vote,
        }))
    }
}

async fn missing_voters(api: &dyn Api, meeting: &MeetingAnswer) -> Result<Option<Text>, ApiError> {
    if !running_vote(meeting).is_some_and(|vote| vote.is_open && vote.awaited > 0) {
        return Ok(None);
    }
    let mut missing = read(api, meetings::ATTENDANCE.of(meeting.meeting_id)).await?.attendees;
    missing.retain(|attendee| attendee.is_present && !attendee.has_voted);
    let shown = Vec::from_iter(missing.iter().take(MISSING_SHOWN).map(|it| &it.agent_id));
    let known = Names::read(api, shown.clone()).await?;
    let names = Text::series(shown.iter().map(|id| known.of(id)));
    Ok(Some(match missing.len() - shown.len() {
        0 => t!("meeting-still-missing", names),
        unnamed => t!("meeting-still-missing-more", names, unnamed),
    }))
}

pub(super) async fn page(api: &dyn Api, shell: Shell, meeting: MeetingAnswer) -> Result<HtmlPage, ApiError> {
    let page = ProjectorPage {
        item: ShownItem::read(api, &meeting).await?,
        missing: missing_voters(api, &meeting).await?,
        meeting,
        shell,
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, Script::Reading, None))
}
