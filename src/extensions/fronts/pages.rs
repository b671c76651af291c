//! Serves the pages that people open in a browser. They read the node's own routes, like GraphQL and MCP.

mod host_names;
mod news;
mod session;

use std::sync::Arc;
use std::time::Duration;

use aegis_answers::{Raw, Target};
use aegis_api::Edge;
use aegis_api::front::{PageReader, Problem, Reply, TEXT_BODY_BYTES_MAX, problem_response};
use aegis_http::body::BodyRule;
use aegis_http::{Holder, RequestSource, body};
use aegis_language::Language;
use aegis_web::{Api, ApiError, BrowserRequest, HtmlPage, LogoFile, NewsSubject};
use axum::body::Body;
use axum::extract::Request;
use axum::response::{IntoResponse as _, Redirect, Response};
use bytes::Bytes;
use futures::FutureExt as _;
use futures::future::BoxFuture;
use http::header::{CACHE_CONTROL, CONTENT_SECURITY_POLICY, REFERRER_POLICY, VARY};
use http::request::Parts;
use http::{HeaderName, HeaderValue, Method, StatusCode, Uri};
use http_body_util::BodyExt as _;

use crate::internal_routes::{InternalRoutes, OperationError};
use news::SharedNews;
pub(crate) use session::PATHS as SESSION_PATHS;

/// The handler of all pages.
pub(crate) struct Pages {
    edge: Arc<Edge>,
    routes: InternalRoutes,
    news: SharedNews,
}

impl Pages {
    pub(crate) fn new(edge: Arc<Edge>, routes: InternalRoutes) -> Self {
        Self { edge, routes, news: SharedNews::default() }
    }

    /// Answers a request outside of the API's base paths.
    pub(crate) async fn answer(self: Arc<Self>, request: Request) -> Response {
        let (mut head, body) = request.into_parts();
        match host_names::redirect(&self.edge, &head).await {
            Ok(None) => {}
            Ok(Some(redirect)) => return respond(redirect),
            Err(problem) => return problem_response(&problem),
        }
        if let Some(headers) = Language::redirect(head.uri.path(), head.uri.query().unwrap_or_default()) {
            return (StatusCode::SEE_OTHER, headers).into_response();
        }
        let path = head.uri.path().trim_start_matches('/').to_owned();
        if let Some(registrar) = &self.edge.settings().registrar_url
            && head.uri.path_and_query().is_some_and(|it| it == "/recover")
        {
            let query = form_urlencoded::Serializer::new(String::new()).append_pair("registrar", registrar).finish();
            return Redirect::to(&format!("/recover?{query}")).into_response();
        }
        let form = match (&head.method, path.as_str()) {
            (&Method::GET | &Method::HEAD, _) => None,
            // The node only renders the proposal, for its author to check.
            (&Method::POST, "propose") => match self.receive_form(&head, body).await {
                Ok(form) => Some(form),
                Err(problem) => return problem_response(&problem),
            },
            _ => return self.no_route(head).await,
        };
        let pass = session::read_pass(&self.edge, &head).await;
        if let Some(pass) = &pass {
            head.extensions
                .insert(PageReader { agent: Some(pass.agent.clone()), read_access: pass.read_access.clone() });
        }
        if let Some(path) = api_path(&head.uri) {
            return match self.read_for_script(&head, path).await {
                Ok(response) => with_page_headers(response),
                Err(error) => problem_response(&Problem::not_found(error.detail)),
            };
        }
        if let Some((subject, seen)) = NewsSubject::asked_for(&path, head.uri.query().unwrap_or_default()) {
            let page = self.news.next(&self, &head, subject, seen);
            return match page.await {
                Ok(page) => respond(reply_of(page)),
                Err(error) => problem_response(&problem_of(error)),
            };
        }
        let mut api = OwnRoutes { routes: self.routes.clone(), head };
        if let Some(logo) = LogoFile::at(&api, &path).await {
            return logo.map_or_else(
                |error| problem_response(&problem_of(error)),
                |logo| (logo.headers(), logo.bytes).into_response(),
            );
        }
        let query = api.head.uri.query().unwrap_or_default().to_owned();
        let asked = BrowserRequest {
            path: &path,
            query: &query,
            reader: pass.as_ref().map(|pass| pass.agent.as_str()),
            signs: false,
            form: form.as_deref(),
            language: language_of(&api.head),
        };
        let mut page = aegis_web::respond(&api, asked).await;
        // The page's reads have brought this node up to date, so it may know only now that the reader has left.
        if let Some(pass) = &pass {
            match self.edge.is_revoked(pass).await {
                Ok(false) => {}
                Ok(true) => {
                    api.head.extensions.remove::<PageReader>();
                    let reader = None;
                    page = aegis_web::respond(&api, BrowserRequest { reader, ..asked }).await;
                }
                Err(problem) => return problem_response(&problem),
            }
        }
        match page {
            Some(page) => respond(reply_of(page)),
            None => self.no_route(api.head).await,
        }
    }

    /// Like the page that asks, the answer comes from the node's own data if no leader confirms it.
    async fn read_for_script(&self, head: &Parts, path: &str) -> Result<Response, OperationError> {
        let response = self.routes.forward(head, path).await?;
        if response.status() != StatusCode::SERVICE_UNAVAILABLE {
            return Ok(response);
        }
        let separator = if path.contains('?') { '&' } else { '?' };
        let stale = self.routes.forward(head, &format!("{path}{separator}consistency=stale")).await?;
        Ok(if stale.status().is_success() { stale } else { response })
    }

    /// Receives the fields of a form.
    async fn receive_form(&self, head: &Parts, body: Body) -> Result<String, Problem> {
        let source = head.extensions.get::<RequestSource>();
        let holder = source.map_or(Holder::Node, |source| Holder::at(source.client));
        let share = self.edge.body_memory().empty_share(vec![holder]);
        let (rule, timeout) = (BodyRule::Form(TEXT_BODY_BYTES_MAX), self.edge.settings().http.body_timeout);
        let received = body::read(rule, head, body, timeout, share).await?;
        Ok(String::from_utf8_lossy(&received.bytes).into_owned())
    }

    /// Answers a request for a path that does not exist.
    async fn no_route(&self, head: Parts) -> Response {
        let Some(source) = head.extensions.get::<RequestSource>().copied() else {
            return problem_response(&Problem::not_found("there is no such page"));
        };
        let request = Request::from_parts(head, Body::empty());
        self.edge.no_route(request, source).await
    }
}

fn language_of(head: &Parts) -> Language {
    Language::of_request(head.headers.iter().map(|(name, value)| (name.as_str(), value.as_bytes())))
}

/// The path of the API that a page's script reads, with its query.
fn api_path(uri: &Uri) -> Option<&str> {
    let path = uri.path_and_query()?.as_str().strip_prefix("/read")?;
    path.starts_with('/').then_some(path)
}

/// Answers a request to sign in or out.
pub(crate) async fn session(edge: Arc<Edge>, request: Request) -> Response {
    let (head, body) = request.into_parts();
    // A middleware has already received the whole body and limited its size.
    let body = body.collect().await.map(|body| body.to_bytes());
    match session::answer(&edge, &head, &body.unwrap_or_default()).await {
        Ok(reply) => respond(reply),
        Err(problem) => problem_response(&problem),
    }
}

/// Reads the node's own routes with the rights of a page's reader.
struct OwnRoutes {
    routes: InternalRoutes,
    head: Parts,
}

impl Api for OwnRoutes {
    fn get<'a>(&'a self, target: &'a Target<Raw>) -> BoxFuture<'a, Result<Bytes, ApiError>> {
        async move {
            let answer = self.routes.get(&self.head, target.as_str()).await;
            answer.map_err(|error| ApiError {
                status: error.status.as_u16(),
                code: error.code,
                detail: error.detail,
                reason: error.reason,
            })
        }
        .boxed()
    }
}

fn problem_of(error: ApiError) -> Problem {
    match error.status {
        404 => Problem::not_found(error.detail),
        401 | 403 => Problem::unauthenticated(error.detail),
        429 => Problem::busy(error.detail, Duration::from_secs(1)),
        _ => Problem::internal(error.detail),
    }
}

fn reply_of(page: HtmlPage) -> Reply {
    let status = StatusCode::from_u16(page.status).unwrap_or(StatusCode::INTERNAL_SERVER_ERROR);
    let policy = HeaderValue::try_from(page.policy).expect("policies are visible ASCII");
    Reply::bytes(page.content_type, page.body).status(status).header(CONTENT_SECURITY_POLICY, policy)
}

fn respond(reply: Reply) -> Response {
    with_page_headers(reply.into())
}

/// Adds the headers that all answers for pages have.
fn with_page_headers(mut response: Response) -> Response {
    let headers: [(HeaderName, &str); 4] = [
        // A page can contain what only its reader may see.
        (CACHE_CONTROL, "no-store"),
        (VARY, "cookie, authorization, accept-language"),
        (REFERRER_POLICY, "same-origin"),
        (HeaderName::from_static("cross-origin-opener-policy"), "same-origin"),
    ];
    for (name, value) in headers {
        response.headers_mut().insert(name, HeaderValue::from_static(value));
    }
    response
}
