//! The pages of meetings.

mod agenda;
mod calling;
mod copies;
mod form;
mod list;
mod lots;
mod minutes;
mod note;
mod page;
mod projector;
mod proxy;
mod room;

use aegis_answers::meetings::{self, AttendeeAnswer, MeetingAnswer, MeetingStatus, MeetingSummary};
use aegis_ledger::Role;

use crate::api::{Api, ApiError, read};
use crate::following::NewsSubject;
use crate::page::HtmlPage;
use crate::request::BrowserRequest;
use crate::shell::Shell;
pub(super) use list::MeetingRow;
pub(super) use note::MeetingNote;
pub(super) use room::news;

/// Renders a page under `/meetings`. `rest` is the path after that.
pub(super) async fn respond(
    api: &dyn Api,
    mut shell: Shell,
    rest: Option<&str>,
    request: &BrowserRequest<'_>,
) -> Result<HtmlPage, ApiError> {
    let (id, page) = match rest {
        None => return list::page(api, shell, request).await,
        Some("rules") => return calling::rules(api, shell, request).await,
        Some("plan") => return calling::plan(api, shell, request).await,
        Some(rest) => rest.split_once('/').unwrap_or((rest, "")),
    };
    let meeting = read(api, meetings::READ.of(id)).await?;
    shell.visit(api, meeting.space.as_ref()).await?;
    shell.follow(NewsSubject::Meeting(meeting.meeting_id), room::stage(&meeting));
    match page {
        "" => page::page(api, shell, meeting, request).await,
        "projector" => projector::page(api, shell, meeting).await,
        "proxy" => proxy::page(api, shell, meeting, request).await,
        "copy" => copies::page(api, shell, meeting, request).await,
        "lot" => lots::page(api, shell, meeting, request).await,
        "minutes" => minutes::page(api, shell, meeting, request).await,
        _ => Err(ApiError::hidden()),
    }
}

/// The reader's part in a meeting.
#[derive(Clone, Copy, Default)]
struct ReaderRights {
    takes_part: bool,
    manages: bool,
    presides: bool,
    keeps_minutes: bool,
}

impl ReaderRights {
    fn of(shell: &Shell, meeting: &MeetingAnswer) -> Self {
        let is_here = shell.space().map(|space| &space.id) == meeting.space.as_ref();
        if !is_here || !shell.has_role(Role::Member) {
            return Self::default();
        }
        let is_reader = |id: &aegis_ledger::AgentId| shell.reader.as_deref() == Some(id.as_str());
        let presides = meeting.deputy.iter().chain([&meeting.chair]).any(is_reader);
        Self {
            takes_part: true,
            manages: shell.has_role(Role::Manager),
            presides,
            keeps_minutes: presides || is_reader(&meeting.secretary),
        }
    }
}

/// Returns the reader's attendance and proxies, if the reader has any.
async fn own_attendance(
    api: &dyn Api,
    shell: &Shell,
    meeting: &MeetingSummary,
) -> Result<Option<AttendeeAnswer>, ApiError> {
    let Some(reader) = &shell.reader else {
        return Ok(None);
    };
    let own = meetings::ATTENDANCE.of(meeting.meeting_id).with("agent", reader);
    Ok(read(api, own).await?.attendees.pop())
}

pub(super) fn goes_on(meeting: &MeetingSummary) -> bool {
    !matches!(meeting.status.known(), Some(MeetingStatus::Over | MeetingStatus::CalledOff))
}

fn address_of(meeting: &MeetingAnswer) -> String {
    format!("/meetings/{}", meeting.meeting_id)
}
