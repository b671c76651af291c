//! The routes with which owners and managers invite people, by typing their names or by uploading a list.
//!
//! A page sends the same request twice: first to show what was understood, and then to confirm it. So the registrar keeps
//! nothing in between.

use std::sync::Arc;
use std::time::Duration;

use aegis_crypto::claims::AgentType;
use aegis_files::state::StateError;
use aegis_language::{Language, Text, ToText, t};
use aegis_ledger::{AgentId, Role};
use axum::body::Body;
use axum::extract::{Query, State};
use axum::{Extension, Json};
use http::{HeaderMap, StatusCode, header};
use serde::{Deserialize, Serialize};
use tokio::time::timeout;

use crate::folder::invitees::INVITEES_MAX;
use crate::invitations::owners::{INVITED_FOR, SpaceManager};
use crate::invitations::roster::Roster;
use crate::inviter::in_background;
use crate::lists::{
    BYTES_MAX, KnownPerson, ListPlan, MemberList, PlanRules, PlannedRow, RowStep, TypedPerson, Understood,
};
use crate::refusal::{JoinRefusal, refusal};
use crate::server::RegistrarServer;
use crate::server::mail_desk::MailQueuing;
use crate::signed::{Signed, SignedHead};

/// How long an upload waits for the one before it.
const TURN_TIMEOUT: Duration = Duration::from_secs(5);
/// How long a file may take to arrive.
const UPLOAD_TIMEOUT: Duration = Duration::from_secs(120);
const PEOPLE_SHOWN_MAX: usize = 1_000;
const PROBLEMS_SHOWN_MAX: usize = 100;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct TypedPeople {
    people: Vec<TypedPerson>,
    confirm: bool,
    /// Whether to invite people although others with their names are known.
    #[serde(default)]
    namesakes: bool,
    /// Whether to invite people who were removed. They get new ids.
    #[serde(default)]
    returning: bool,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct UploadQuery {
    confirm: bool,
    /// The encoding of a text without a byte order mark. The default is UTF-8.
    encoding: Option<String>,
    #[serde(default)]
    language: Language,
}

#[derive(Deserialize)]
pub(crate) struct TypedQuery {
    #[serde(default)]
    language: Language,
}

/// A list with what its sender wants.
struct ListRequest {
    list: MemberList,
    confirm: bool,
    namesakes: bool,
    returning: bool,
    is_typed: bool,
    /// The language of the invitations.
    mail_language: Language,
    /// The language of the sender's page.
    page_language: Language,
}

/// What a list would do, or has done.
#[derive(Serialize)]
pub(crate) struct ListOutcome {
    understood: Vec<Text>,
    /// The sentences of `understood` in the language of the request.
    understood_messages: Vec<String>,
    problems: Vec<Text>,
    /// The sentences of `problems` in the language of the request.
    problems_messages: Vec<String>,
    problem_count: usize,
    counts: RowCounts,
    people: Vec<ShownPerson>,
    /// The confirmed list with the links, as CSV for Excel.
    table: Option<String>,
}

#[derive(Serialize)]
struct RowCounts {
    new: usize,
    invited: usize,
    member: usize,
    removed: usize,
    /// The people whose invitation goes out by mail.
    mailed: usize,
}

#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
enum RowState {
    /// The person gets an invitation.
    New,
    /// The person has an open invitation already.
    Invited,
    Member,
    Removed,
}

impl RowState {
    fn of(row: &PlannedRow, roster: &Roster) -> Self {
        match row.step {
            RowStep::Joined | RowStep::AddKey => Self::Member,
            RowStep::Removed => Self::Removed,
            RowStep::InviteAgain if roster.keeps_invitation(row) => Self::Invited,
            RowStep::Invite | RowStep::InviteAgain => Self::New,
        }
    }
}

#[derive(Serialize)]
struct ShownPerson {
    line: u64,
    name: String,
    weight: u32,
    email: Option<String>,
    state: RowState,
    agent_id: Option<AgentId>,
    link: Option<String>,
    /// `None` in a preview, and for a person without an address or a link.
    mail: Option<MailQueuing>,
}

fn unreadable(error: impl ToText) -> JoinRefusal {
    refusal(StatusCode::UNPROCESSABLE_ENTITY, "unreadable_list", error.to_text())
}

pub(crate) async fn typed(
    State(registrar): State<Arc<RegistrarServer>>,
    Extension(page_language): Extension<Language>,
    Query(query): Query<TypedQuery>,
    Signed { member, body }: Signed<TypedPeople>,
) -> Result<Json<ListOutcome>, JoinRefusal> {
    let manager = SpaceManager::of(&registrar, member).await?;
    let request = ListRequest {
        list: MemberList::typed(&body.people).map_err(unreadable)?,
        confirm: body.confirm,
        namesakes: body.namesakes,
        returning: body.returning,
        is_typed: true,
        mail_language: query.language,
        page_language,
    };
    to_the_end(async move { request.answer(&registrar, &manager).await }).await
}

pub(crate) async fn uploaded(
    State(registrar): State<Arc<RegistrarServer>>,
    signed: SignedHead,
    Extension(page_language): Extension<Language>,
    Query(query): Query<UploadQuery>,
    headers: HeaderMap,
    body: Body,
) -> Result<Json<ListOutcome>, JoinRefusal> {
    let manager = SpaceManager::of(&registrar, signed.member.clone()).await?;
    let declared = headers.get(header::CONTENT_LENGTH).and_then(|value| value.to_str().ok()?.parse::<usize>().ok());
    if declared.is_some_and(|bytes| bytes > BYTES_MAX) {
        let detail = t!("registrar-file-larger-than-mb", size = BYTES_MAX >> 20);
        return Err(refusal(StatusCode::PAYLOAD_TOO_LARGE, "too_large", detail));
    }
    to_the_end(async move {
        let turn = timeout(TURN_TIMEOUT, registrar.uploading.lock()).await;
        let _turn = turn.map_err(|_| {
            let detail = t!("registrar-another-list-being");
            refusal(StatusCode::TOO_MANY_REQUESTS, "busy", detail)
        })?;
        let bytes = timeout(UPLOAD_TIMEOUT, signed.read(body, BYTES_MAX)).await;
        let bytes = bytes.map_err(|_| {
            let detail = t!("registrar-file-did-not", seconds = UPLOAD_TIMEOUT.as_secs());
            refusal(StatusCode::REQUEST_TIMEOUT, "request_timeout", detail)
        })??;
        let list = in_background(move || MemberList::read(bytes.into(), query.encoding.as_deref())).await;
        let request = ListRequest {
            list: list.map_err(unreadable)?,
            confirm: query.confirm,
            namesakes: false,
            returning: false,
            is_typed: false,
            mail_language: query.language,
            page_language,
        };
        request.answer(&registrar, &manager).await
    })
    .await
}

/// Finishes the work even if the browser is closed. Otherwise half of a list could be invited, and an upload that is still
/// being read would give up its turn.
async fn to_the_end(
    work: impl Future<Output = Result<ListOutcome, JoinRefusal>> + Send + 'static,
) -> Result<Json<ListOutcome>, JoinRefusal> {
    match tokio::spawn(work).await {
        Ok(outcome) => outcome.map(Json),
        Err(error) => Err(refusal(StatusCode::INTERNAL_SERVER_ERROR, "internal", Text::untranslated(error))),
    }
}

impl ListRequest {
    async fn answer(self, registrar: &RegistrarServer, manager: &SpaceManager) -> Result<ListOutcome, JoinRefusal> {
        let (space, inviter) = (&manager.space, manager.inviter(registrar));
        let _turn = registrar.busy_spaces.enter(&space.id)?;
        let roster = inviter.roster(Some(&space.id)).await?;
        let mut known = if self.namesakes { Vec::new() } else { roster.known() };
        if self.returning {
            KnownPerson::forget_removed(&mut known);
        }
        let rules = PlanRules {
            space: Some(space.id.clone()),
            adds_keys: false,
            allows_ids: false,
            allows_weights: manager.agent.has_role(Role::Owner),
        };
        let plan = in_background(move || self.list.plan(&known, &rules)).await;
        check_room(manager, &roster, &plan)?;
        let links = match (self.confirm, plan.refused.len()) {
            (false, _) => Vec::new(),
            (true, 0) => {
                let invited = inviter.invite_list(&plan, &roster, AgentType::Human, INVITED_FOR);
                invited.await?
            }
            (true, _) => {
                let detail = t!("registrar-nobody-invited-correct");
                return Err(refusal(StatusCode::UNPROCESSABLE_ENTITY, "doubtful_rows", detail));
            }
        };
        let mut outcome = ListOutcome::new(&plan, &roster, &links, self.is_typed, self.page_language);
        if self.confirm {
            let queuings = mail_invitations(registrar, manager, &plan, &links, self.mail_language).await?;
            let is_queued = |queuing: &&Option<_>| **queuing == Some(MailQueuing::Queued);
            outcome.counts.mailed = queuings.iter().filter(is_queued).count();
            for (person, queuing) in outcome.people.iter_mut().zip(queuings) {
                person.mail = queuing;
            }
            outcome.table = Some(in_background(move || plan.table(&links).for_excel()).await);
        }
        Ok(outcome)
    }
}

/// Queues a mail for each row that has an address and a link. This includes people who were invited before, so that
/// loading a list again reaches those whom the daily limit has left out.
async fn mail_invitations(
    registrar: &RegistrarServer,
    manager: &SpaceManager,
    plan: &ListPlan,
    links: &[Option<(AgentId, String)>],
    language: Language,
) -> Result<Vec<Option<MailQueuing>>, StateError> {
    let space = registrar.mail.folder.space(Some(manager.space.id.clone()));
    let mut mails = registrar.mail.first_mails(space)?;
    let rows = plan.rows.iter().zip(links).map(|(row, link)| row.person.mail.clone().zip(link.clone()));
    let rows: Vec<_> = rows.collect();
    let invite = move |row: Option<(String, (AgentId, String))>| {
        let queuing = row.map(|(address, (id, link))| mails.invite(&id, &address, &link, language));
        queuing.transpose()
    };
    in_background(move || rows.into_iter().map(invite).collect()).await
}

/// Refuses a list whose new people could not all join, or whose names would not fit in the registrar's folder.
fn check_room(manager: &SpaceManager, roster: &Roster, plan: &ListPlan) -> Result<(), JoinRefusal> {
    let (space, new) = (&manager.space, plan.count(RowStep::Invite));
    let free = space.quota.members.map(|max| max.saturating_sub(space.members));
    let free = free.map_or(usize::MAX, |free| free as usize).saturating_sub(roster.awaited());
    let free = free.min(INVITEES_MAX.saturating_sub(roster.invitees.len()));
    if new <= free {
        return Ok(());
    }
    let detail = t!("registrar-space-room-more", free, new);
    Err(refusal(StatusCode::CONFLICT, "space_full", detail))
}

fn sentences(understood: &Understood) -> Vec<Text> {
    let columns = understood.columns.iter().filter(|column| !column.heading.is_empty());
    let columns = columns.map(|column| t!("registrar-column", heading = column.heading, meaning = column.meaning));
    let format = t!("registrar-file", format = understood.format);
    [format].into_iter().chain(columns).chain(understood.notes.clone()).collect()
}

impl ListOutcome {
    fn new(
        plan: &ListPlan,
        roster: &Roster,
        links: &[Option<(AgentId, String)>],
        is_typed: bool,
        language: Language,
    ) -> Self {
        let count = |state| plan.rows.iter().filter(|row| RowState::of(row, roster) == state).count();
        let problems = plan.refused.iter().take(PROBLEMS_SHOWN_MAX);
        let people = plan.rows.iter().take(PEOPLE_SHOWN_MAX).enumerate();
        let people = people.map(|(place, row)| {
            let (id, link) = links.get(place).cloned().flatten().unzip();
            let known = row.id.clone().filter(|_| row.step != RowStep::Invite);
            ShownPerson {
                line: row.person.line,
                name: row.person.name.clone(),
                weight: row.person.weight.unwrap_or(1),
                email: row.person.mail.clone(),
                state: RowState::of(row, roster),
                agent_id: id.or(known),
                link,
                mail: None,
            }
        });
        let understood = if is_typed { Vec::new() } else { sentences(&plan.understood) };
        let problems = problems.map(|row| t!("registrar-problem-in-line", line = row.line, reason = row.reason));
        let problems: Vec<_> = problems.collect();
        let translated = |texts: &[Text]| texts.iter().map(|text| text.in_language(language)).collect();
        Self {
            understood_messages: translated(&understood),
            understood,
            problems_messages: translated(&problems),
            problems,
            problem_count: plan.refused.len(),
            counts: RowCounts {
                new: count(RowState::New),
                invited: count(RowState::Invited),
                member: count(RowState::Member),
                removed: count(RowState::Removed),
                mailed: 0,
            },
            people: people.collect(),
            table: None,
        }
    }
}
