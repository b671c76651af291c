//! The registrar's routes. They accept invitations, and issue them to people who log in with OpenID Connect or
//! whom an operator approves.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;

use aegis_answers::plain;
use aegis_client::ClientError;
use aegis_crypto::Kid;
use aegis_crypto::claims::AgentType;
use aegis_language::{Text, t};
use aegis_ledger::AgentId;
use askama::filters::{Html, escape};
use axum::extract::{Path, Query, State};
use axum::middleware::from_fn;
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::{get, post};
use axum::{Json, Router};
use http::{HeaderMap, HeaderValue, StatusCode, header};

use crate::folder::queue::{JoinRequest, QueueError};
use crate::invitation::Invitation;
use crate::invitations::inviting;
use crate::invitations::owners;
use crate::joining::join;
use crate::keys::devices::devices;
use crate::keys::key_list;
use crate::keys::waiting_keys::key_refused;
use crate::languages::answer_in_language;
use crate::login::pages::{CALLBACK_PATH, ErrorPage, RegistrarPage, link, log_in, paragraph};
use crate::login::{LoginError, Logins, presentable};
use crate::mail::mail_routes::{mail_forms, mail_routes};
use crate::messages::{JoinWithoutInvitation, RequestStatus};
use crate::refusal::{JoinRefusal, refusal};
use crate::server::RegistrarServer;
use crate::server::registered::RegisteredKeys;

/// How long an invitation is valid that a person gets by logging in.
const INVITED_BY_LOGIN: Duration = Duration::from_secs(3_600);
/// The prefix of a login cookie's name. The login's state follows it, which keeps logins in several tabs apart.
const COOKIE: &str = "aegis-login-";
/// The display name of a person whose provider sends none.
const NAMELESS: &str = "Member";

pub(crate) fn routes(registrar: Arc<RegistrarServer>) -> Router {
    let cors = registrar.allow_cluster_page();
    Router::new()
        .route("/", get(front))
        .route("/join", get(invited).post(join))
        .route("/login", get(login))
        .route(CALLBACK_PATH, get(callback))
        .route("/requests", post(request))
        .route("/requests/{kid}", get(requested))
        .route("/devices", post(devices))
        .route("/invitations", post(inviting::typed))
        .route("/invitations/list", post(owners::list))
        .route("/invitations/renew", post(owners::renew))
        .route("/invitations/revoke", post(owners::revoke))
        .route("/invitations/replace-key", post(owners::replace_key))
        .merge(mail_routes())
        .merge(key_list::routes())
        .fallback(async || ErrorPage::not_found())
        .layer(from_fn(answer_in_language))
        .layer(cors)
        .with_state(registrar)
}

/// The routes that read their bodies themselves. An upload is read after its signature was checked.
pub(crate) fn uploads(registrar: Arc<RegistrarServer>) -> Router {
    Router::new()
        .route("/invitations/upload", post(inviting::uploaded))
        .merge(mail_forms())
        .layer(from_fn(answer_in_language))
        .layer(registrar.allow_cluster_page())
        .with_state(registrar)
}

async fn front(State(registrar): State<Arc<RegistrarServer>>) -> RegistrarPage {
    let login = registrar.logins.iter().flat_map(|_| [paragraph(t!("registrar-take-part-log")), log_in()]);
    let invitation = t!("registrar-if-you-invitation");
    let Ok(url) = escape(&registrar.public_url, Html);
    let command = format!("aegis join '{}' --key me.pem --name 'Your name'", url.0);
    RegistrarPage::new(login.chain([paragraph(invitation)])).with_command(command)
}

/// Sends a browser to the cluster's page, on which it creates its key. The invitation itself follows the `#`, a part that
/// browsers keep and never send.
async fn invited(State(registrar): State<Arc<RegistrarServer>>) -> Result<Redirect, ErrorPage> {
    let page = registrar.join_page().ok_or_else(ErrorPage::not_found)?;
    Ok(Redirect::to(&page))
}

fn logins(registrar: &RegistrarServer) -> Result<&Logins, ErrorPage> {
    let none = t!("registrar-registrar-no-login");
    let missing = || ErrorPage::new(StatusCode::NOT_FOUND, none, None);
    registrar.logins.as_ref().ok_or_else(missing)
}

/// The cookie of the login with this state. It expires after `seconds`.
fn cookie(registrar: &RegistrarServer, state: &str, seconds: u32) -> HeaderValue {
    let secure = if registrar.public_url.starts_with("https:") { "; Secure" } else { "" };
    let cookie = format!("{COOKIE}{state}=1; HttpOnly; SameSite=Lax; Max-Age={seconds}{secure}");
    HeaderValue::try_from(cookie).expect("a state is visible ASCII")
}

/// Redirects the browser to the provider's login page.
async fn login(
    State(registrar): State<Arc<RegistrarServer>>,
    Query(query): Query<BTreeMap<String, String>>,
) -> Result<Response, ErrorPage> {
    let (url, state) = logins(&registrar)?.begin(query.contains_key("again")).await?;
    let to = Redirect::to(url.as_str());
    Ok(([(header::SET_COOKIE, cookie(&registrar, &state, 600))], to).into_response())
}

/// Whether this browser began the login with this state. If the provider leaves out the state, any login counts.
fn has_begun(headers: &HeaderMap, state: Option<&String>) -> bool {
    let is_expected = |cookie: &str| match state {
        Some(state) => cookie == format!("{COOKIE}{state}=1"),
        None => cookie.starts_with(COOKIE),
    };
    let mut cookies = headers.get_all(header::COOKIE).iter().filter_map(|value| value.to_str().ok());
    cookies.any(|cookies| cookies.split("; ").any(is_expected))
}

/// Handles the browser's return from the provider, and shows an invitation.
async fn callback(
    State(registrar): State<Arc<RegistrarServer>>,
    headers: HeaderMap,
    Query(back): Query<BTreeMap<String, String>>,
) -> Result<Response, ErrorPage> {
    let logins = logins(&registrar)?;
    if !has_begun(&headers, back.get("state")) {
        return Err(LoginError::NoSuchLogin.into());
    }
    if let Some(error) = back.get("error") {
        let reason = back.get("error_description").unwrap_or(error);
        return Err(LoginError::Refused(plain(reason)).into());
    }
    let (Some(state), Some(code)) = (back.get("state"), back.get("code")) else {
        return Err(LoginError::NoSuchLogin.into());
    };
    let person = logins.finish(state, code.clone()).await?;
    let tag = person.tag(&registrar.key);
    let id = match &registrar.space {
        Some(space) => format!("{space}.{tag}"),
        None => format!("p-{tag}"),
    };
    let id: AgentId = id.parse().expect("hexadecimal digits make an id");
    let away = |error: ClientError| ErrorPage::new(StatusCode::BAD_GATEWAY, Text::untranslated(error), Some(log_in()));
    let registered = registrar.registered(&id).await.map_err(away)?;
    if registered.as_ref().is_some_and(RegisteredKeys::is_gone) {
        let gone = t!("registrar-you-took-part", id);
        return Err(ErrorPage::new(StatusCode::FORBIDDEN, gone, None));
    }
    let invitation = Invitation {
        aud: registrar.cluster_id,
        agent_id: id.clone(),
        name: person.name.unwrap_or_else(|| NAMELESS.to_owned()),
        r#type: AgentType::Human,
        exp: Invitation::until(INVITED_BY_LOGIN),
        kid: None,
        keys: registered.as_ref().map(RegisteredKeys::keys),
        weight: registered.as_ref().map_or(1, RegisteredKeys::weight),
        asked_by: None,
    };
    let greeting = match registered {
        None => t!("registrar-you-invited", name = plain(&invitation.name)),
        Some(_) => t!("registrar-you-take-part", id),
    };
    let inviter = registrar.inviter();
    let address = inviter.link(&inviter.sign_latest(invitation).await.map_err(away)?);
    let shown = RegistrarPage::new([
        paragraph(greeting),
        link(t!("registrar-join-browser"), &address),
        paragraph(t!("registrar-run-within-hour")),
    ]);
    let shown = shown.with_command(format!("aegis join '{address}' --key me.pem"));
    Ok(([(header::SET_COOKIE, cookie(&registrar, state, 0))], shown).into_response())
}

/// Queues a request to join without an invitation, for an operator to approve.
async fn request(
    State(registrar): State<Arc<RegistrarServer>>,
    Json(request): Json<JoinWithoutInvitation>,
) -> Result<(StatusCode, Json<RequestStatus>), JoinRefusal> {
    let kid = request.public_key.public_key().kid();
    let asking = JoinRequest { name: presentable(&request.name), r#type: request.r#type, device: None };
    registrar.queue.ask(&kid, &asking)?;
    let invitation = registrar.queue.invitation(&kid)?;
    Ok((StatusCode::ACCEPTED, Json(RequestStatus { invitation })))
}

async fn requested(
    State(registrar): State<Arc<RegistrarServer>>,
    Path(kid): Path<String>,
) -> Result<Json<RequestStatus>, JoinRefusal> {
    let missing = || refusal(StatusCode::NOT_FOUND, "unknown_request", t!("registrar-there-no-request"));
    let kid: Kid = kid.parse().map_err(|_| missing())?;
    let asked = registrar.queue.asked(&kid)?;
    if asked.is_some_and(|asked| asked.device.is_some()) {
        registrar.advance_key(&kid).await?;
        if registrar.queue.asked(&kid)?.is_some() || registrar.queue.refused(&kid)?.is_none() {
            return Ok(Json(RequestStatus { invitation: None }));
        }
    }
    let invitation = registrar.queue.invitation(&kid)?;
    if invitation.is_none() && registrar.queue.asked(&kid)?.is_none() {
        return match registrar.queue.refused(&kid)? {
            Some(request) if request.device.is_some() => Err(key_refused()),
            Some(_) => Err(QueueError::Refused.into()),
            None => Err(missing()),
        };
    }
    Ok(Json(RequestStatus { invitation }))
}
