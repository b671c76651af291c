//! The registrar's HTTP server. It accepts invitations, and issues them to people who log in with OpenID Connect or
//! whom an operator approves.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use aegis_answers::TokenReceipt;
use aegis_client::{Client, ClientError};
use aegis_crypto::claims::{AgentType, RegistrationClaims};
use aegis_crypto::{Digest, Jwk, Kid, SecretKey, Typ, jws};
use aegis_ledger::acts::AddKey;
use aegis_ledger::{AgentId, SpaceId};
use axum::extract::{Path, Query, State};
use axum::response::{IntoResponse, Redirect, Response};
use axum::routing::{get, post};
use axum::{Json, Router};
use http::{HeaderMap, HeaderValue, Method, StatusCode, header};
use reqwest::Url;
use serde::{Deserialize, Serialize};
use serde_json::json;
use tokio::sync::Mutex;
use tower_http::cors::{AllowOrigin, CorsLayer};

use super::INVITED_BY_LOGIN;
use super::devices::devices;
use super::invitation::{Invitation, NotEnrolled};
use super::login::{LoginError, Logins, presentable};
use super::pages::{ErrorPage, LOG_IN, escaped, page};
use super::queue::{JoinQueue, JoinRequest, QueueFull, RequestRefused};
use crate::connection::orders::OrderSigner;
use crate::operator::agent;
use crate::terminal::console::plain;
use crate::terminal::failure::Failure;
use crate::voter::acts::give_with;

/// The prefix of a login cookie's name. The login's state follows it, which keeps logins in several tabs apart.
const COOKIE: &str = "aegis-login-";
/// The display name of a person whose provider sends none.
const NAMELESS: &str = "Member";
/// The statuses of agents that were removed for good.
const GONE: [&str; 2] = ["removed", "terminated"];

/// The information about the cluster that a new agent needs.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(super) struct ClusterFacts {
    /// The cluster's endpoints, separated by commas.
    pub(super) endpoint: Option<String>,
    /// The certificate of the authority that signed the nodes' certificates, in PEM.
    #[serde(default)]
    pub(super) authority: Option<String>,
    /// The cluster's genesis document.
    #[serde(default)]
    pub(super) genesis: Option<String>,
}

/// The state that all handlers of the registrar share.
pub(super) struct RegistrarState {
    pub(super) client: Client,
    pub(super) cluster_id: Digest,
    pub(super) key: SecretKey,
    /// Signs commands as the registrar.
    pub(super) orderer: OrderSigner,
    /// Signs as the newcomer of a trial cluster. With a key from the registrar, her ballot would close no vote early.
    pub(super) newcomer: Option<OrderSigner>,
    pub(super) token_file: Option<PathBuf>,
    pub(super) space: Option<SpaceId>,
    /// The address at which people find this registrar.
    pub(super) public_url: String,
    pub(super) cluster: ClusterFacts,
    pub(super) logins: Option<Logins>,
    pub(super) queue: JoinQueue,
    /// Held while a key is added, so that two requests cannot use the same invitation for different keys.
    pub(super) adding: Mutex<()>,
}

/// The request with which an invited person or program joins.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct JoinWithInvitation {
    pub(super) invitation: String,
    /// The registration for the registrar to attest, signed with the new agent's key.
    pub(super) proof: String,
}

/// The answer to an agent that has joined.
#[derive(Serialize, Deserialize)]
pub(super) struct Enrolled {
    pub(super) agent_id: AgentId,
    /// A token to read with, if the registrar may issue one.
    pub(super) token: Option<String>,
    #[serde(flatten)]
    pub(super) cluster: ClusterFacts,
}

/// A request to join without an invitation.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(super) struct JoinWithoutInvitation {
    pub(super) name: String,
    pub(super) r#type: AgentType,
    pub(super) public_key: Jwk,
}

/// The answer to a request to join. It has an invitation once an operator has approved the request.
#[derive(Serialize, Deserialize)]
pub(super) struct RequestStatus {
    pub(super) invitation: Option<String>,
}

/// The fields of a registered agent that the registrar needs.
#[derive(Deserialize)]
pub(super) struct RegisteredKeys {
    pub(super) name: String,
    pub(super) r#type: AgentType,
    kid: String,
    #[serde(default)]
    more_kids: Vec<String>,
    #[serde(default)]
    retired_kids: Vec<String>,
    status: String,
}

impl RegisteredKeys {
    /// Reads the keys of an agent, even if it was removed. Returns `None` if the id was never used.
    pub(super) async fn read(client: &Client, id: &AgentId) -> Result<Option<Self>, ClientError> {
        match client.get(&agent::path(id, "")).await {
            Ok(answer) => Ok(Some(answer.read()?)),
            Err(ClientError::Refused(problem)) if problem.status == 404 => Ok(None),
            Err(error) => Err(error),
        }
    }

    pub(super) fn has(&self, kid: &Kid) -> bool {
        let mut kids = [&self.kid].into_iter().chain(&self.more_kids);
        kids.any(|known| *known == kid.to_string())
    }

    /// A digest of the agent's keys. It changes with each key that the agent gets or loses.
    pub(super) fn keys(&self) -> Digest {
        let kids = [&self.kid].into_iter().chain(&self.more_kids);
        let kids: Vec<_> = kids.chain(&self.retired_kids).map(String::as_str).collect();
        Digest::of(kids.join("\n"))
    }
}

/// An error answer, in the form of the API's problem documents.
pub(super) struct JoinRefusal {
    status: StatusCode,
    code: &'static str,
    detail: String,
}

impl JoinRefusal {
    pub(super) fn detail(&self) -> &str {
        &self.detail
    }

    /// Whether the same request would be refused again.
    pub(super) fn is_final(&self) -> bool {
        self.status.is_client_error()
    }
}

impl IntoResponse for JoinRefusal {
    fn into_response(self) -> Response {
        let body =
            json!({"status": self.status.as_u16(), "code": self.code, "detail": self.detail});
        let form = [(header::CONTENT_TYPE, "application/problem+json")];
        (self.status, form, body.to_string()).into_response()
    }
}

pub(super) fn refusal(
    status: StatusCode,
    code: &'static str,
    detail: impl ToString,
) -> JoinRefusal {
    let detail = detail.to_string();
    JoinRefusal {
        status,
        code,
        detail,
    }
}

impl From<NotEnrolled> for JoinRefusal {
    fn from(error: NotEnrolled) -> Self {
        refusal(StatusCode::FORBIDDEN, "not_invited", error)
    }
}

impl From<ClientError> for JoinRefusal {
    fn from(error: ClientError) -> Self {
        match error {
            ClientError::Refused(problem) => {
                refusal(StatusCode::CONFLICT, "refused", problem.detail)
            }
            error => refusal(StatusCode::BAD_GATEWAY, "cluster", error),
        }
    }
}

impl From<Failure> for JoinRefusal {
    fn from(error: Failure) -> Self {
        if let Some(full) = error.error::<QueueFull>() {
            return refusal(StatusCode::SERVICE_UNAVAILABLE, "queue_full", full);
        }
        if let Some(refused) = error.error::<RequestRefused>() {
            return refusal(StatusCode::FORBIDDEN, "request_refused", refused);
        }
        match error.error::<ClientError>() {
            Some(ClientError::Refused(problem)) => {
                refusal(StatusCode::CONFLICT, "refused", &problem.detail)
            }
            Some(error) => refusal(StatusCode::BAD_GATEWAY, "cluster", error),
            None => refusal(StatusCode::INTERNAL_SERVER_ERROR, "internal", error),
        }
    }
}

fn used() -> JoinRefusal {
    let detail = "the invitation has already been used; ask for another one, or log in again";
    refusal(StatusCode::CONFLICT, "used", detail)
}

impl RegistrarState {
    /// The address of the cluster for browsers: the first of its endpoints.
    fn cluster_page(&self) -> Option<&str> {
        let endpoints = self.cluster.endpoint.as_deref()?;
        Some(endpoints.split(',').next()?.trim_end_matches('/'))
    }

    /// The page of the cluster on which people join.
    pub(super) fn join_page(&self) -> Option<String> {
        let mut page = Url::parse(self.cluster_page()?).ok()?.join("/join").ok()?;
        page.query_pairs_mut()
            .append_pair("registrar", &self.public_url);
        Some(page.into())
    }

    /// Allows the cluster's page to ask the registrar.
    fn allow_cluster_page(&self) -> CorsLayer {
        let page = self.cluster_page().and_then(|page| Url::parse(page).ok());
        let origin = page.map(|page| page.origin().ascii_serialization());
        let origin = origin.and_then(|origin| HeaderValue::try_from(origin).ok());
        CorsLayer::new()
            .allow_origin(AllowOrigin::list(origin))
            .allow_methods([Method::GET, Method::POST])
            .allow_headers([header::CONTENT_TYPE])
    }
    /// Issues a token for an agent, if the registrar may do so.
    async fn token_for(&self, agent: &AgentId) -> Result<Option<String>, ClientError> {
        let request = json!({"agent_id": agent, "name": "enrolled"});
        match self.client.post("/tokens", &request).await {
            Ok(answer) => Ok(Some(answer.read::<TokenReceipt>()?.token)),
            Err(ClientError::Refused(_)) => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// The agent with this id, even if it was removed; `None` if the id was never used.
    pub(super) async fn registered(
        &self,
        id: &AgentId,
    ) -> Result<Option<RegisteredKeys>, ClientError> {
        RegisteredKeys::read(&self.client, id).await
    }

    /// Registers an invited agent, or gives a registered agent another key. Returns false if the agent had the key
    /// already, for example because the first answer was lost.
    pub(super) async fn register(
        &self,
        invitation: &Invitation,
        claims: &RegistrationClaims,
        proof: String,
    ) -> Result<bool, JoinRefusal> {
        let attestation = jws::sign(Typ::REGISTRATION, &self.key, claims);
        let attestation = attestation.expect("claims have only members that serialize");
        let id = &invitation.agent_id;
        let body = json!({
            "agent_id": id, "name": invitation.name, "type": invitation.r#type, "public_key": claims.jwk,
            "weight": 1, "attestation": attestation, "proof": proof,
        });
        match self.client.post_once("/agents", &body).await {
            Ok(_) => return Ok(true),
            Err(error) if error.refusal() == Some("agent_exists") => {}
            Err(error) => return Err(error.into()),
        }
        let _turn = self.adding.lock().await;
        let registered = self.registered(id).await?.ok_or_else(used)?;
        if registered.has(&claims.jwk.public_key().kid()) {
            return Ok(false);
        }
        if invitation.keys != Some(registered.keys()) {
            return Err(used());
        }
        let act = AddKey {
            agent: id.clone(),
            key: claims.jwk,
            attestation: Some(attestation),
            proof: Some(proof),
        };
        let token_file = self.token_file.as_deref();
        // The newcomer may have revoked her first key. Then only the registrar can add another.
        if let Some(own) = self.newcomer.as_ref().filter(|own| own.agent() == Some(id))
            && give_with(token_file, &self.client, own, act.clone().into())
                .await
                .is_ok()
        {
            return Ok(true);
        }
        give_with(token_file, &self.client, &self.orderer, act.into()).await?;
        Ok(true)
    }
}

pub(super) fn routes(desk: Arc<RegistrarState>) -> Router {
    let cors = desk.allow_cluster_page();
    Router::new()
        .route("/", get(front))
        .route("/join", get(invited).post(join))
        .route("/login", get(login))
        .route("/callback", get(callback))
        .route("/requests", post(request))
        .route("/requests/{kid}", get(requested))
        .route("/devices", post(devices))
        .fallback(async || ErrorPage::not_found())
        .layer(cors)
        .with_state(desk)
}

async fn front(State(desk): State<Arc<RegistrarState>>) -> Response {
    let login = match desk.logins {
        Some(_) => format!("<p>To take part, log in:</p>\n{LOG_IN}"),
        None => String::new(),
    };
    let url = escaped(&desk.public_url);
    page(
        StatusCode::OK,
        &format!(
            "{login}\n<p>If you have an invitation, open its link. To ask an operator for one, run this on the \
             machine where you want to keep your key:</p>\n<pre>aegis join '{url}' --key me.pem --name 'Your \
             name'</pre>"
        ),
    )
}

/// Sends a browser to the cluster's page, on which it creates its key. The invitation itself follows the `#`, a part that
/// browsers keep and never send.
async fn invited(State(desk): State<Arc<RegistrarState>>) -> Result<Redirect, ErrorPage> {
    let page = desk.join_page().ok_or_else(ErrorPage::not_found)?;
    Ok(Redirect::to(&page))
}

/// Lets an agent join with an invitation.
async fn join(
    State(desk): State<Arc<RegistrarState>>,
    Json(coming): Json<JoinWithInvitation>,
) -> Result<(StatusCode, Json<Enrolled>), JoinRefusal> {
    let now = Invitation::until(Duration::ZERO);
    let JoinWithInvitation { invitation, proof } = coming;
    let accepted = Invitation::accept(&invitation, &proof, &desk.key, desk.cluster_id, now);
    let (invitation, claims) = accepted?;
    let is_new = desk.register(&invitation, &claims, proof).await?;
    desk.queue.forget(&claims.jwk.public_key().kid())?;
    // Everybody can read the proof of a registered key, so it must not be enough to get a token.
    let token = match is_new {
        true => desk.token_for(&invitation.agent_id).await?,
        false => None,
    };
    let enrolled = Enrolled {
        agent_id: invitation.agent_id,
        token,
        cluster: desk.cluster.clone(),
    };
    Ok((StatusCode::CREATED, Json(enrolled)))
}

fn logins(desk: &RegistrarState) -> Result<&Logins, ErrorPage> {
    let none = "This registrar has no login. Ask an operator to invite you.";
    let missing = || ErrorPage::new(StatusCode::NOT_FOUND, none, "");
    desk.logins.as_ref().ok_or_else(missing)
}

/// The cookie of the login with this state. It expires after `seconds`.
fn cookie(desk: &RegistrarState, state: &str, seconds: u32) -> HeaderValue {
    let secure = match desk.public_url.starts_with("https:") {
        true => "; Secure",
        false => "",
    };
    let cookie = format!("{COOKIE}{state}=1; HttpOnly; SameSite=Lax; Max-Age={seconds}{secure}");
    HeaderValue::try_from(cookie).expect("a state is visible ASCII")
}

/// Redirects the browser to the provider's login page.
async fn login(
    State(desk): State<Arc<RegistrarState>>,
    Query(query): Query<BTreeMap<String, String>>,
) -> Result<Response, ErrorPage> {
    let (url, state) = logins(&desk)?.begin(query.contains_key("again")).await?;
    let to = Redirect::to(url.as_str());
    Ok(([(header::SET_COOKIE, cookie(&desk, &state, 600))], to).into_response())
}

/// Whether this browser began the login with this state. If the provider leaves out the state, any login counts.
fn has_begun(headers: &HeaderMap, state: Option<&String>) -> bool {
    let is_expected = |cookie: &str| match state {
        Some(state) => cookie == format!("{COOKIE}{state}=1"),
        None => cookie.starts_with(COOKIE),
    };
    let cookies = headers.get_all(header::COOKIE).iter();
    let mut cookies = cookies.filter_map(|value| value.to_str().ok());
    cookies.any(|cookies| cookies.split("; ").any(is_expected))
}

/// Handles the browser's return from the provider, and shows an invitation.
async fn callback(
    State(desk): State<Arc<RegistrarState>>,
    headers: HeaderMap,
    Query(back): Query<BTreeMap<String, String>>,
) -> Result<Response, ErrorPage> {
    let logins = logins(&desk)?;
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
    let tag = person.tag(&desk.key);
    let id = match &desk.space {
        Some(space) => format!("{space}.{tag}"),
        None => format!("p-{tag}"),
    };
    let id: AgentId = id.parse().expect("hexadecimal digits make an id");
    let away = |error: ClientError| ErrorPage::new(StatusCode::BAD_GATEWAY, error, LOG_IN);
    let registered = desk.registered(&id).await.map_err(away)?;
    if registered
        .as_ref()
        .is_some_and(|agent| GONE.contains(&agent.status.as_str()))
    {
        let gone = format!(
            "You took part as {id} and were removed. Only an operator can invite you again."
        );
        return Err(ErrorPage::new(StatusCode::FORBIDDEN, gone, ""));
    }
    let invitation = Invitation {
        aud: desk.cluster_id,
        agent_id: id.clone(),
        name: person.name.unwrap_or_else(|| NAMELESS.to_owned()),
        r#type: AgentType::Human,
        exp: Invitation::until(INVITED_BY_LOGIN),
        kid: None,
        keys: registered.as_ref().map(RegisteredKeys::keys),
    };
    let greeting = match registered {
        None => format!("You are invited, {}.", plain(&invitation.name)),
        Some(_) => format!(
            "You take part already, as {id}. You can add a key for another device, or to replace a lost one. \
             Revoke a lost key with `aegis agent end-key`."
        ),
    };
    let link = format!("{}/join#{}", desk.public_url, invitation.sign(&desk.key));
    let shown = page(
        StatusCode::OK,
        &format!(
            "<p>{}</p>\n<p><a href=\"{link}\">Join in this browser</a></p>\n\
             <p>Or run this within an hour on the machine where you want to keep the key:</p>\n\
             <pre>aegis join '{link}' --key me.pem</pre>",
            escaped(&greeting)
        ),
    );
    Ok(([(header::SET_COOKIE, cookie(&desk, state, 0))], shown).into_response())
}

/// Queues a request to join without an invitation, for an operator to approve.
async fn request(
    State(desk): State<Arc<RegistrarState>>,
    Json(request): Json<JoinWithoutInvitation>,
) -> Result<(StatusCode, Json<RequestStatus>), JoinRefusal> {
    let kid = request.public_key.public_key().kid();
    let asking = JoinRequest {
        name: presentable(&request.name),
        r#type: request.r#type,
        device: None,
    };
    desk.queue.ask(&kid, &asking)?;
    let invitation = desk.queue.invitation(&kid)?;
    Ok((StatusCode::ACCEPTED, Json(RequestStatus { invitation })))
}

async fn requested(
    State(desk): State<Arc<RegistrarState>>,
    Path(kid): Path<String>,
) -> Result<Json<RequestStatus>, JoinRefusal> {
    let missing = || {
        refusal(
            StatusCode::NOT_FOUND,
            "unknown_request",
            "there is no request to join with this key",
        )
    };
    let kid: Kid = kid.parse().map_err(|_| missing())?;
    let asked = desk.queue.asked(&kid)?;
    if let Some(device) = asked.as_ref().and_then(|asked| asked.device.as_ref()) {
        desk.register_waiting_devices(Some(&device.agent)).await?;
        return Ok(Json(RequestStatus { invitation: None }));
    }
    let invitation = desk.queue.invitation(&kid)?;
    if invitation.is_none() && asked.is_none() {
        return match desk.queue.refused(&kid)? {
            Some(request) if request.device.is_some() => Err(refusal(
                StatusCode::FORBIDDEN,
                "request_refused",
                "this key was refused, on another device or by an operator; create another link",
            )),
            Some(_) => Err(Failure::failed(RequestRefused).into()),
            None => Err(missing()),
        };
    }
    Ok(Json(RequestStatus { invitation }))
}
