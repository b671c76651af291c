//! The HTTP listener of a node.

use std::sync::Arc;
use std::time::Duration;

use aegis_http::listener::ShutdownStages;
use aegis_http::{
    HttpLimits, HttpServer, LimitedResource, Protocols, RequestHandler, RequestSource,
};
use axum::extract::Request;
use axum::middleware::{Next, from_fn};
use axum::response::Response;
use axum::routing::{any, post};
use axum::{Extension, Router};
use futures::FutureExt as _;
use http::HeaderValue;
use tokio::net::TcpListener;
use tower::ServiceExt as _;
use tower_http::cors::{AllowHeaders, AllowMethods, AllowOrigin, Any, CorsLayer};

use crate::compression::{compress, forbid_if_unsafe};
use crate::edge::Edge;
use crate::events::{self, EVENTS_PATH};
use crate::graphql::GraphqlEndpoint;
use crate::internal_routes::InternalRoutes;
use crate::mcp::NodeTools;
use crate::metrics::connection_counts;
use crate::pages::{Pages, SESSION_PATHS, session};
use crate::problem::Problem;
use crate::routes;
use crate::server::dns_rebinding::may_be_dns_rebinding;
use crate::server::reply::problem_response;
use crate::server::router;
use crate::server::shortcut::VoteShortcut;

/// The path of the tools for language models.
const TOOLS_PATH: &str = "/mcp";
const GRAPHQL_PATH: &str = "/graphql";

impl Edge {
    /// Serves the API until it is stopped, and returns once all connections are closed.
    pub async fn serve(self: Arc<Self>, listener: TcpListener) {
        let edge = Arc::clone(&self);
        let subscribe = move |Extension(stages): Extension<ShutdownStages>,
                              Extension(source): Extension<RequestSource>,
                              request: Request| {
            events::subscribe(Arc::clone(&edge), stages, source, request)
        };
        let app = router::app(Arc::clone(&self), routes::table());
        let app = app
            .clone()
            .route(EVENTS_PATH, any(subscribe))
            .merge(self.pages(InternalRoutes(app.clone())))
            .merge(self.other_interfaces(InternalRoutes(app)));
        let (settings, stop) = (&self.settings, self.stop.clone());
        let shortcut = VoteShortcut::new(&self, routes::table());
        let http = HttpServer {
            name: "api",
            handler: handler(allow_origins(&settings.origins, compress(app)), shortcut),
            counts: connection_counts("api"),
            limits: settings.http,
            protocols: Protocols::new(&settings.http),
            security: settings.security.clone(),
            trusted_proxies: settings.trusted_proxies.clone(),
            refusal: Box::new(move |refusal| self.refusal(refusal)),
        };
        http.serve(listener, stop).await;
    }
}

fn handler(app: Router, shortcut: Option<VoteShortcut>) -> Box<RequestHandler> {
    Box::new(move |mut request, source, stages| match &shortcut {
        Some(shortcut) if shortcut.matches(&request) => shortcut.answer(request, source),
        _ => {
            forbid_if_unsafe(&mut request);
            request.extensions_mut().insert(source);
            if request.uri().path() == EVENTS_PATH {
                request.extensions_mut().insert(stages.clone());
            }
            app.clone()
                .oneshot(request)
                .map(|Ok(answer)| answer)
                .boxed()
        }
    })
}

async fn receive(
    limits: HttpLimits,
    memory: LimitedResource,
    request: Request,
    next: Next,
) -> Response {
    let answered = aegis_http::receive(limits, memory, request, next).await;
    answered.unwrap_or_else(|refusal| problem_response(&refusal.into()))
}

impl Edge {
    /// The routes of GraphQL and of the tools for language models. Both use the operations of the REST API.
    fn other_interfaces(&self, routes: InternalRoutes) -> Router {
        let (limits, memory) = (self.settings.http, self.body_memory.clone());
        let public_host: Option<Arc<str>> = self.settings.public_host().map(Arc::from);
        let receive = from_fn(move |request: Request, next| {
            let (memory, public_host) = (memory.clone(), public_host.clone());
            async move {
                let (head, body) = request.into_parts();
                if may_be_dns_rebinding(&head, public_host.as_deref()) {
                    return problem_response(&Problem::foreign_host());
                }
                receive(limits, memory, Request::from_parts(head, body), next).await
            }
        });
        let graph = GraphqlEndpoint::new(routes.clone(), limits.request_timeout);
        let tools = NodeTools::new(routes, self.stop.clone());
        Router::new()
            .route(
                TOOLS_PATH,
                any(move |request| tools.clone().answer(request)),
            )
            .route(
                GRAPHQL_PATH,
                any(move |request| graph.clone().answer(request)),
            )
            .layer(receive)
    }
}

impl Edge {
    /// The pages for browsers. They are at all paths with one or two parts that are not taken. Their scripts read the API
    /// at `/read`, with the rights of the reader's cookie.
    fn pages(self: &Arc<Self>, routes: InternalRoutes) -> Router {
        let pages = Arc::new(Pages::new(Arc::clone(self), routes));
        let session = SESSION_PATHS
            .into_iter()
            .fold(Router::new(), |router, path| {
                let edge = Arc::clone(self);
                router.route(
                    path,
                    post(move |request| session(Arc::clone(&edge), request)),
                )
            });
        let (limits, memory) = (self.settings.http, self.body_memory.clone());
        let receive = from_fn(move |request, next| receive(limits, memory.clone(), request, next));
        let answer = any(move |request| Arc::clone(&pages).answer(request));
        Router::new()
            .route("/", answer.clone())
            .route("/{page}", answer.clone())
            .route("/{page}/{part}", answer.clone())
            .route("/members/{id}/{step}", answer.clone())
            .route("/drafts/{id}/{part}", answer.clone())
            .route("/meetings/{id}/{part}", answer.clone())
            .route("/read/{*path}", answer)
            .merge(session.layer(receive))
    }
}

/// How long a browser may cache that a page has access to the API.
const CORS_MAX_AGE: Duration = Duration::from_secs(600);

/// Allows web pages of these origins to use the API from a browser (CORS). They need a token or signatures like other
/// clients, since cookies are never used.
fn allow_origins(origins: &[HeaderValue], app: Router) -> Router {
    if origins.is_empty() {
        return app;
    }
    let allowed = if origins.iter().any(|origin| origin == "*") {
        AllowOrigin::any()
    } else {
        AllowOrigin::list(origins.iter().cloned())
    };
    let cors = CorsLayer::new()
        .allow_origin(allowed)
        .allow_methods(AllowMethods::mirror_request())
        .allow_headers(AllowHeaders::mirror_request())
        .expose_headers(Any)
        .max_age(CORS_MAX_AGE);
    app.layer(cors)
}
