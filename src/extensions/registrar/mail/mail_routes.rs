//! The routes with which members enter and confirm addresses, and with which anybody unsubscribes.
//!
//! `GET` changes nothing, since mail servers open the links in a mail to scan them.

use std::sync::Arc;
use std::time::Duration;

use aegis_language::{Language, Text, ToText, t};
use aegis_mailing::{ALLOW_PATH, CONFIRM_PATH, MailAddress, UNSUBSCRIBE_PATH};
use axum::body::{Body, to_bytes};
use axum::extract::{Path, State};
use axum::response::Redirect;
use axum::routing::{get, post};
use axum::{Extension, Json, Router};
use http::StatusCode;
use serde::{Deserialize, Serialize};
use tokio::time::timeout;

use crate::invitation::Invitation;
use crate::login::pages::{ErrorPage, RegistrarPage, paragraph};
use crate::refusal::{JoinRefusal, refusal};
use crate::server::RegistrarServer;
use crate::server::mail_desk::{MailError, MailQueuing};
use crate::signed::Signed;

const FORM_BYTES_MAX: usize = 4 * 1024;
const FORM_TIMEOUT: Duration = Duration::from_secs(10);

pub(crate) fn mail_routes() -> Router<Arc<RegistrarServer>> {
    Router::new().route("/mail", post(settings)).route(CONFIRM_PATH, get(to_mail_page).post(confirm))
}

/// The routes that get forms instead of JSON. They read their bodies themselves.
pub(crate) fn mail_forms() -> Router<Arc<RegistrarServer>> {
    Router::new().route(UNSUBSCRIBE_PATH, get(ask_to_unsubscribe).post(unsubscribe)).route(ALLOW_PATH, post(allow))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct MailRequest {
    command: MailCommand,
}

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum MailCommand {
    Show,
    /// Enters this address.
    Enter(String),
    /// Chooses and confirms the address in this token.
    Confirm(String),
    Remove,
}

#[derive(Serialize)]
struct MailSettings {
    /// Whether the operator has enabled mail for the member's space.
    enabled: bool,
    address: Option<MailAddress>,
    pending: Option<MailAddress>,
    /// What has become of the confirmation, after an address was entered.
    mail: Option<MailQueuing>,
}

async fn settings(
    State(registrar): State<Arc<RegistrarServer>>,
    Extension(language): Extension<Language>,
    Signed { member, body }: Signed<MailRequest>,
) -> Result<Json<MailSettings>, JoinRefusal> {
    let (desk, member) = (&registrar.mail, &member.agent_id);
    let now = Invitation::until(Duration::ZERO);
    let mut mail = None;
    match body.command {
        MailCommand::Show => desk.set_language(member, language)?,
        MailCommand::Enter(address) => mail = desk.enter(member, &address, language, now)?,
        MailCommand::Confirm(token) => drop(desk.confirm(&token, Some(member), language, now)?),
        MailCommand::Remove => desk.remove(member)?,
    }
    let space = desk.folder.space_of(member);
    let subscription = space.subscription(member)?;
    Ok(Json(MailSettings {
        enabled: space.limit()? > 0,
        address: subscription.confirmed,
        pending: subscription.pending,
        mail,
    }))
}

/// Sends a browser to the cluster's page, which has the member's key. The browser keeps the token after the `#`.
async fn to_mail_page(State(registrar): State<Arc<RegistrarServer>>) -> Result<Redirect, ErrorPage> {
    let page = registrar.page_for_registrar("/mail");
    Ok(Redirect::to(&page.ok_or_else(ErrorPage::not_found)?))
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct MailConfirmation {
    token: String,
}

#[derive(Serialize)]
struct ConfirmedAddress {
    address: MailAddress,
}

/// Confirms an address in a browser without a key, such as that of a mail program.
async fn confirm(
    State(registrar): State<Arc<RegistrarServer>>,
    Extension(language): Extension<Language>,
    Json(body): Json<MailConfirmation>,
) -> Result<Json<ConfirmedAddress>, JoinRefusal> {
    let now = Invitation::until(Duration::ZERO);
    let address = registrar.mail.confirm(&body.token, None, language, now)?;
    Ok(Json(ConfirmedAddress { address }))
}

fn mail_page(heading: Text, body: Text) -> RegistrarPage {
    let body = Text::joined([heading.clone().within("h1", &[]), body], "\n");
    RegistrarPage::titled(heading, body.within("main", &[]))
}

fn form(explanation: Text, button: Text, attributes: &[(&'static str, &str)]) -> Text {
    let parts = [explanation, button.within("button", &[])].map(paragraph);
    Text::joined(parts, "\n").within("form", attributes)
}

/// The form that ends the block of a mailbox. Its address is relative, since a proxy may add a prefix to all paths.
fn allow_form(token: &str) -> Text {
    let action = format!("../..{}", ALLOW_PATH.replace("{token}", token));
    form(t!("registrar-address-gets-no"), t!("registrar-allow-mail-again"), &[("method", "post"), ("action", &action)])
}

async fn ask_to_unsubscribe(
    State(registrar): State<Arc<RegistrarServer>>,
    Path(token): Path<String>,
) -> Result<RegistrarPage, ErrorPage> {
    let (_, mailbox) = registrar.mail.subscriber(&token)?;
    let is_blocked = registrar.mail.folder.is_blocked(mailbox);
    let allow = is_blocked.map_err(MailError::from)?.then(|| allow_form(&token));
    let question = form(t!("registrar-you-will-get"), t!("registrar-unsubscribe"), &[("method", "post")]);
    let body = Text::joined([Some(question), allow], "\n");
    Ok(mail_page(t!("registrar-stop-these-mails"), body))
}

/// Receives a form whose fields do not matter. A proxy that is still sending it would otherwise lose the answer.
async fn skip_form(body: Body) -> Result<(), ErrorPage> {
    match timeout(FORM_TIMEOUT, to_bytes(body, FORM_BYTES_MAX)).await {
        Ok(Ok(_)) => Ok(()),
        _ => {
            let reason = t!("registrar-form-too-large");
            Err(ErrorPage::new(StatusCode::BAD_REQUEST, reason, None))
        }
    }
}

/// Answers the form, and also the requests of mail providers (RFC 8058).
async fn unsubscribe(
    State(registrar): State<Arc<RegistrarServer>>,
    Path(token): Path<String>,
    form: Body,
) -> Result<RegistrarPage, ErrorPage> {
    skip_form(form).await?;
    let (member, mailbox) = registrar.mail.subscriber(&token)?;
    registrar.mail.unsubscribe(&member, mailbox)?;
    Ok(mail_page(t!("registrar-you-unsubscribed"), allow_form(&token)))
}

async fn allow(
    State(registrar): State<Arc<RegistrarServer>>,
    Path(token): Path<String>,
    form: Body,
) -> Result<RegistrarPage, ErrorPage> {
    skip_form(form).await?;
    let (_, mailbox) = registrar.mail.subscriber(&token)?;
    let unblocked = registrar.mail.folder.unblock(mailbox);
    unblocked.map_err(MailError::from)?;
    let page = registrar.page_for_registrar("/mail").unwrap_or_default();
    let body = paragraph(t!("registrar-get-mail-about").link(page));
    Ok(mail_page(t!("registrar-mail-allowed-again"), body))
}

impl MailError {
    const fn status_and_code(&self) -> (StatusCode, &'static str) {
        match self {
            Self::Off => (StatusCode::CONFLICT, "mail_off"),
            Self::Address(_) => (StatusCode::BAD_REQUEST, "invalid_address"),
            Self::TooMany | Self::LimitReached => (StatusCode::TOO_MANY_REQUESTS, "limit_reached"),
            Self::Link => (StatusCode::FORBIDDEN, "invalid_link"),
            Self::NotEntered => (StatusCode::FORBIDDEN, "not_entered"),
            Self::State(_) => (StatusCode::INTERNAL_SERVER_ERROR, "internal"),
        }
    }
}

impl From<MailError> for JoinRefusal {
    fn from(error: MailError) -> Self {
        let (status, code) = error.status_and_code();
        refusal(status, code, error.to_text())
    }
}

impl From<MailError> for ErrorPage {
    fn from(error: MailError) -> Self {
        Self::new(error.status_and_code().0, error.to_text(), None)
    }
}
