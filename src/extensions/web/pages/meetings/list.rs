//! The list of a space's meetings, with its rules.

use aegis_answers::meetings::{self, MeetingStatus, MeetingSummary};
use aegis_explain::meeting::meeting_rules;
use aegis_language::{Text, t};
use aegis_ledger::{ProposalNo, Role};
use askama::Template;
use askama::filters::HtmlSafe;

use super::own_attendance;
use crate::api::{Api, ApiError, read, visible_items};
use crate::moment::Moment;
use crate::page::HtmlPage;
use crate::pages::outcome::StateMark;
use crate::request::{BrowserRequest, link};
use crate::scripts::Script;
use crate::shell::Shell;

const SHOWN: usize = 50;

#[derive(Template)]
#[template(
    ext = "html",
    source = r#"<li><div class="margin">{{ self::mark_of(meeting) }} <span>{{ Moment::from(meeting.starts_at.to_owned()) }}</span></div><p><a href="/meetings/{{ meeting.meeting_id }}" dir="auto">{{ meeting.title }}</a><br><bdi>{{ meeting.place }}</bdi>{% if let Some(task) = task %}<br><b>{{ task }}</b>{% endif %}</p></li>"#
)]
pub(in crate::pages) struct MeetingRow {
    meeting: MeetingSummary,
    pub(in crate::pages) task: Option<Text>,
}

impl HtmlSafe for MeetingRow {}

pub(super) fn mark_of(meeting: &MeetingSummary) -> StateMark {
    match meeting.status.known() {
        Some(MeetingStatus::Planned) => StateMark::waiting(t!("meeting-no-notice-yet")),
        Some(MeetingStatus::Called | MeetingStatus::Gathering) => StateMark::waiting(t!("meeting-called")),
        Some(MeetingStatus::Running) => StateMark::waiting(t!("meeting-going")),
        Some(MeetingStatus::Over) => StateMark::good(t!("meeting-over")),
        Some(MeetingStatus::CalledOff) | None => StateMark::bad(t!("meeting-called-off")),
    }
}

impl MeetingRow {
    /// Returns the meetings of the reader's space whose titles have the words.
    pub(in crate::pages) async fn found(api: &dyn Api, shell: &Shell, words: &str) -> Result<Vec<Self>, ApiError> {
        let list = meetings::LIST.target().with("space", shell.space_name()).with("q", words);
        let found = visible_items(api, list.largest_pages().stale()).await?;
        Ok(found.into_iter().map(|meeting| Self { meeting, task: None }).collect())
    }

    /// Returns the meetings of the reader's space that were called and are not over, the next one first.
    pub(in crate::pages) async fn coming(api: &dyn Api, shell: &Shell) -> Result<Vec<Self>, ApiError> {
        let list = meetings::LIST.target().with("space", shell.space_name()).with("limit", SHOWN);
        let mut found = visible_items(api, list.stale()).await?;
        found.retain(|it| {
            matches!(it.status.known(), Some(MeetingStatus::Called | MeetingStatus::Gathering | MeetingStatus::Running))
        });
        let mut rows = Vec::new();
        for meeting in found.into_iter().rev() {
            let task = match own_attendance(api, shell, &meeting).await? {
                Some(own) if !own.offers.is_empty() => Some(t!("meeting-proxy-waits")),
                _ if meeting.status == MeetingStatus::Called || !shell.has_role(Role::Member) => None,
                _ => Some(t!("meeting-take-part-now")),
            };
            rows.push(Self { meeting, task });
        }
        Ok(rows)
    }
}

#[derive(Template)]
#[template(path = "meetings.html")]
struct MeetingsPage {
    shell: Shell,
    meetings: Vec<MeetingRow>,
    /// The address of the next page.
    older: Option<String>,
    /// The decision on the rules, and their sentences.
    rules: Option<(ProposalNo, Vec<Text>)>,
    can_propose: bool,
    can_plan: bool,
}

pub(super) async fn page(api: &dyn Api, shell: Shell, request: &BrowserRequest<'_>) -> Result<HtmlPage, ApiError> {
    let space = request.parameter("space").unwrap_or_else(|| shell.space_name().to_owned());
    let list = meetings::LIST.target().with("space", &space).with("limit", SHOWN);
    let list = read(api, list.with_some("cursor", request.parameter("cursor"))).await?;
    let is_own = space == shell.space_name();
    let page = MeetingsPage {
        meetings: list.meetings.into_iter().map(|meeting| MeetingRow { meeting, task: None }).collect(),
        older: list.next_cursor.map(|cursor| link("/meetings", &[("space", Some(&space)), ("cursor", Some(&cursor))])),
        can_propose: is_own && shell.has_role(Role::Member),
        can_plan: is_own && shell.has_role(Role::Manager) && list.rules.is_some(),
        rules: list.rules.map(|it| (*it.adopted_by, meeting_rules(&it.rules()))),
        shell,
    };
    Ok(HtmlPage::render(page.shell.language, 200, &page, Script::Reading, None))
}
