//! `aegis ui`: the pages of a cluster, served on the voter's own machine.
//!
//! No node has to be trusted here. The command asks all nodes that it knows, counts the ballots of each decision again,
//! and signs with the voter's key file. Each form contains the digest of what it shows, and nothing else is signed.
//!
//! Other programs on this machine, and web pages in the same browser, must not vote. So the address has a random name of
//! its own, since browsers send a cookie for 127.0.0.1 to every port; the link works once, for one browser; and requests
//! from other pages are refused.

mod ballot;
mod source;

use std::net::{Ipv4Addr, SocketAddr};
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use aegis_client::ClientError;
use aegis_client::proposing::document_of;
use aegis_client::{CheckedBallotForm, Client, CommandKeys, Signer, VoterInput, encryption, home};
use aegis_crypto::SecretKey;
use aegis_explain::ProblemReason;
use aegis_files::secret;
use aegis_language::Language;
use aegis_ledger::{Act, AgentId, Ordered};
use aegis_locks::Mutex;
use aegis_web::{ApiError, BrowserRequest, FormRefusal, HtmlPage, LogoFile, SignedForm};
use axum::Router;
use axum::body::{Body, to_bytes};
use axum::extract::{Request, State};
use axum::response::{IntoResponse as _, Redirect, Response};
use clap::Args;
use http::header::{CACHE_CONTROL, CONTENT_SECURITY_POLICY, CONTENT_TYPE, COOKIE, HOST, SET_COOKIE};
use http::{HeaderValue, Method, StatusCode};
use serde_json::{Map, Value, json};
use tokio::net::TcpListener;

use crate::connection::context::Context;
use crate::connection::orders::OrderSigner;
use crate::terminal::failure::Failure;
use crate::terminal::options::SharedOption as _;
use crate::terminal::stop::StopSignals;
use ballot::BallotFields;
use source::VerifiedNodes;

/// The longest form, in bytes. A reason or a proposal's text can have 64 KiB, and URL encoding triples it.
const FORM_BYTES_MAX: usize = 512 * 1024;
const COOKIE_NAME: &str = "aegis-ui";
/// The path of the link that works once.
const START: &str = "/start/";
/// The longest wait for a change of the turnout, and the interval at which the nodes are asked.
const NEWS_WAIT: Duration = Duration::from_secs(25);
const NEWS_INTERVAL: Duration = Duration::from_secs(2);

#[derive(Debug, Args)]
pub(crate) struct UiArgs {
    /// The agent that votes
    #[arg(long, value_name = "ID", env = "AEGIS_AGENT")]
    agent: AgentId,
    /// The agent's private key (PKCS#8 PEM, mode 0600)
    #[arg(long, value_name = "FILE", env = "AEGIS_KEY_FILE")]
    key: PathBuf,
    /// The cluster's genesis document, from someone you trust. Results are verified with it
    #[arg(genesis())]
    genesis: PathBuf,
    /// Only if administrators have replaced the committee: the file with which they did it, from someone you trust.
    /// Repeat the option for each file
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    accept_founding: Vec<PathBuf>,
    /// The port to listen on; any free one by default
    #[arg(long, value_name = "PORT", default_value_t = 0)]
    port: u16,
}

/// The state of the server.
struct UiServer {
    nodes: VerifiedNodes,
    agent: AgentId,
    key: SecretKey,
    orderer: CommandKeys,
    /// The `Host` of all requests.
    host: String,
    /// The secret in the link. It is removed when the link is opened.
    start: Mutex<Option<String>>,
    /// The value of the cookie.
    session: String,
}

pub(crate) async fn run(context: &mut Context<'_>, args: &UiArgs) -> Result<(), Failure> {
    let listener = TcpListener::bind(SocketAddr::from((Ipv4Addr::LOCALHOST, args.port))).await;
    let listener = listener.map_err(Failure::context("cannot listen"))?;
    let host = format!("{}.localhost:{}", home::drawn(), listener.local_addr().map_err(Failure::failed)?.port());
    let start = home::drawn();
    let server = UiServer {
        nodes: VerifiedNodes::new(context.client()?, &args.genesis, &args.accept_founding)?,
        agent: args.agent.clone(),
        key: secret::read_key(&args.key).map_err(Failure::failed)?,
        orderer: OrderSigner::of(Some(args.agent.clone()), Some(args.key.clone())).keys(None),
        host,
        start: Mutex::new(Some(start.clone())),
        session: home::drawn(),
    };
    server.nodes.check_cluster().await?;
    let link = format!("http://{}{START}{start}", server.host);
    let text = format!("open this link in your browser; it works once:\n\n  {link}\n\nCtrl-C stops the server\n");
    context.console.deliver(&json!({"link": link}), text)?;
    let app = Router::new().fallback(answer).with_state(Arc::new(server));
    let mut stop = StopSignals::new()?;
    let served = axum::serve(listener, app).with_graceful_shutdown(async move { stop.asked().await });
    served.await.map_err(Failure::context("cannot serve the pages"))
}

/// The answer to a request that is not from the browser that opened the link.
fn refuse(why: &'static str) -> Response {
    (StatusCode::FORBIDDEN, why).into_response()
}

fn refusal_of(failure: &Failure) -> FormRefusal {
    let reason = match failure.cause() {
        Some(ClientError::Refused(problem)) => ProblemReason::of_problem(problem),
        _ => None,
    };
    FormRefusal { detail: failure.to_string(), reason }
}

fn failed(error: ApiError) -> Response {
    let status = StatusCode::from_u16(error.status).unwrap_or(StatusCode::BAD_GATEWAY);
    (status, error.detail).into_response()
}

fn respond(page: HtmlPage) -> Response {
    let mut response = Response::new(Body::from(page.body));
    *response.status_mut() = StatusCode::from_u16(page.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let policy = HeaderValue::try_from(page.policy).expect("policies are visible ASCII");
    response.headers_mut().extend([
        (CONTENT_TYPE, HeaderValue::from_static(page.content_type)),
        (CONTENT_SECURITY_POLICY, policy),
        (CACHE_CONTROL, HeaderValue::from_static("no-store")),
    ]);
    response
}

async fn answer(State(server): State<Arc<UiServer>>, request: Request) -> Response {
    let (head, body) = request.into_parts();
    let header = |name: &str| head.headers.get(name).and_then(|value| value.to_str().ok());
    if header(HOST.as_str()) != Some(server.host.as_str()) {
        return refuse("open the link that `aegis ui` has printed");
    }
    let path = head.uri.path();
    if let Some(secret) = path.strip_prefix(START) {
        return server.begin_session(secret);
    }
    let expected = format!("{COOKIE_NAME}={}", server.session);
    let cookies = header(COOKIE.as_str()).unwrap_or_default();
    if !cookies.split("; ").any(|cookie| cookie == expected) {
        return refuse("this browser has not opened the link of `aegis ui`; run the command again");
    }
    let language = Language::of_request(head.headers.iter().map(|(name, value)| (name.as_str(), value.as_bytes())));
    if head.method != Method::POST {
        let query = head.uri.query().unwrap_or_default();
        return match Language::redirect(path, query) {
            Some(headers) => (StatusCode::SEE_OTHER, headers).into_response(),
            None => server.read(language, path, query).await,
        };
    }
    // Browsers name the page that sends a form, and no script can change this header.
    if header("sec-fetch-site") != Some("same-origin") {
        return refuse("only the pages of `aegis ui` can send forms");
    }
    let Ok(form) = to_bytes(body, FORM_BYTES_MAX).await else {
        return refuse("the form is too long");
    };
    let form = String::from_utf8_lossy(&form).into_owned();
    if let Some(asked) = SignedForm::parse(path, &form) {
        return match server.send(asked).await {
            Ok(next) => Redirect::to(&next).into_response(),
            Err(failure) => {
                let form = SignedForm::with_refusal(&form, &refusal_of(&failure));
                server.show(language, path, head.uri.query().unwrap_or_default(), Some(&form)).await
            }
        };
    }
    let done = match path {
        "/vote" => server.vote(&form).await,
        "/act" => server.act(&form).await,
        _ => return server.show(language, path, head.uri.query().unwrap_or_default(), Some(&form)).await,
    };
    match done {
        Ok(next) => Redirect::to(&next).into_response(),
        Err(failure) => {
            let request = server.request(language, "", "", Some(&form));
            respond(aegis_web::refused(&server.nodes, request, &refusal_of(&failure)).await)
        }
    }
}

impl UiServer {
    /// Sets the cookie, if the link is opened for the first time.
    fn begin_session(&self, secret: &str) -> Response {
        let mut start = self.start.lock();
        if start.as_deref() != Some(secret) {
            return refuse("this link was opened before; run `aegis ui` again");
        }
        *start = None;
        let cookie = format!("{COOKIE_NAME}={}; Path=/; HttpOnly; SameSite=Strict", self.session);
        let cookie = HeaderValue::try_from(cookie).expect("the session is hexadecimal");
        // With a redirect, the browser would not send the new cookie, since another program has opened the link.
        let page = "<!doctype html><meta http-equiv=\"refresh\" content=\"0;url=/\"><a href=\"/\">Continue</a>";
        let headers = [(SET_COOKIE, cookie), (CONTENT_TYPE, HeaderValue::from_static("text/html"))];
        (headers, page).into_response()
    }

    fn request<'r>(
        &'r self,
        language: Language,
        path: &'r str,
        query: &'r str,
        form: Option<&'r str>,
    ) -> BrowserRequest<'r> {
        BrowserRequest {
            path: path.trim_start_matches('/'),
            query,
            reader: Some(self.agent.as_str()),
            signs: true,
            form,
            language,
        }
    }

    async fn show(&self, language: Language, path: &str, query: &str, form: Option<&str>) -> Response {
        let page = aegis_web::respond(&self.nodes, self.request(language, path, query, form)).await;
        page.map_or_else(|| (StatusCode::NOT_FOUND, "there is no such page").into_response(), respond)
    }

    async fn read(&self, language: Language, path: &str, query: &str) -> Response {
        if let Some(logo) = LogoFile::at(&self.nodes, path.trim_start_matches('/')).await {
            return logo.map_or_else(failed, |logo| (logo.headers(), logo.bytes).into_response());
        }
        let Some((subject, seen)) = aegis_web::NewsSubject::asked_for(path.trim_start_matches('/'), query) else {
            return self.show(language, path, query, None).await;
        };
        let deadline = tokio::time::Instant::now() + NEWS_WAIT;
        let mut interval = tokio::time::interval(NEWS_INTERVAL);
        loop {
            interval.tick().await;
            match subject.news(&self.nodes, language, 1).await {
                Ok((version, _)) if version == seen && tokio::time::Instant::now() < deadline => {}
                Ok((_, page)) => return respond(page),
                Err(error) => return failed(error),
            }
        }
    }

    fn client(&self) -> &Client {
        self.nodes.client()
    }

    /// Signs a ballot for exactly the text and the rules that the page shows. Returns the page to show next.
    async fn vote(&self, form: &str) -> Result<String, Failure> {
        let fields = BallotFields::parse(form)?;
        let ballot = CheckedBallotForm::read(self.client(), &fields.proposal).await?;
        if ballot.form.digest.to_string() != fields.digest {
            return Err(Failure::say(
                crate::terminal::failure::Exit::Failed,
                "the node shows another text or other rules now, so nothing was signed; read the proposal again",
            ));
        }
        let signer = Signer { id: &self.agent, key: &self.key };
        let confidence = fields.confidence.as_str();
        encryption::check_plain(&ballot, fields.reason.as_deref(), confidence)?;
        let source = || Ok(self.nodes.committee_source());
        let said = encryption::to_sign(self.client(), &ballot, &self.agent, fields.answer, source);
        let reason = ballot.reason(fields.reason.as_deref());
        let input = VoterInput {
            said: said.await?,
            confidence: fields.confidence,
            justification: reason.as_deref(),
            again: true,
        };
        signer.cast(self.client(), &ballot.form, &input).await?;
        Ok(format!("/{}#recorded", fields.proposal))
    }

    async fn remove(&self, agent: AgentId) -> Result<(), Failure> {
        let command = aegis_ledger::Ordered::RemoveAgent { agent: agent.clone() };
        let key = self.orderer.key_for(self.client(), &command).await?;
        let signer = key.signer();
        self.client().remove_agent(&agent, signer.as_ref()).await?;
        Ok(())
    }

    /// Signs a governance command. The fields of the form are the members of its document.
    async fn act(&self, form: &str) -> Result<String, Failure> {
        let mut members: Map<String, Value> = form_urlencoded::parse(form.as_bytes())
            // An empty field stands for a member that is left out.
            .map(|(name, value)| {
                if value.is_empty() {
                    (name.into_owned(), Value::Null)
                } else {
                    (name.into_owned(), Value::from(value.into_owned()))
                }
            })
            .collect();
        let name = members.remove("act");
        let name = name.as_ref().and_then(Value::as_str).unwrap_or_default();
        let page = match members.get("agent").and_then(Value::as_str) {
            Some(agent) => format!("/members/{agent}"),
            None if members.contains_key("space") => "/look?saved".to_owned(),
            None => "/members".to_owned(),
        };
        if name == "remove_agent" {
            let agent = members.remove("agent").unwrap_or_default();
            self.remove(serde_json::from_value(agent).map_err(Failure::context("the form"))?).await?;
            return Ok(page);
        }
        let document = Map::from_iter([(name.to_owned(), members.into())]);
        let act: Act = serde_json::from_value(document.into()).map_err(Failure::context("the form"))?;
        self.orderer.act(self.client(), act).await?;
        Ok(page)
    }

    /// Signs a proposal, one of its steps, or an act about an appeal. Returns the page to show next.
    async fn send(&self, form: SignedForm) -> Result<String, Failure> {
        let client = self.client();
        match form {
            SignedForm::Proposal(document) => {
                let signer = Signer { id: &self.agent, key: &self.key };
                let document = document_of(client, Some(&self.agent), &document).await?;
                let answer = client.submit_signed(&document, signer).await?;
                Ok(format!("/{}", answer.proposal_id))
            }
            SignedForm::Step { proposal, step, next } => {
                let command = Ordered::Step { proposal, step };
                let key = self.orderer.key_for(client, &command).await?;
                client.step(proposal, step, key.signer().as_ref()).await?;
                Ok(next)
            }
            SignedForm::Act { act, next } => {
                self.orderer.act(client, *act).await?;
                Ok(next)
            }
        }
    }
}
