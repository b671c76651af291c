//! The HTTP listener of a node.

use std::sync::Arc;
use std::time::Duration;

use aegis_http::listener::ShutdownStages;
use aegis_http::{HttpServer, Protocols, RequestHandler, RequestSource};
use axum::extract::Request;
use axum::routing::any;
use axum::{Extension, Router};
use futures::FutureExt as _;
use http::HeaderValue;
use tokio::net::TcpListener;
use tower::ServiceExt as _;
use tower_http::cors::{AllowHeaders, AllowMethods, AllowOrigin, Any, CorsLayer};

use crate::compression::{compress, limit_encodings};
use crate::edge::Edge;
use crate::events::{self, EVENTS_PATH};
use crate::front::Fronts;
use crate::metrics::connection_counts;
use crate::routes;
use crate::server::router;
use crate::server::shortcut::VoteShortcut;

impl Edge {
    /// Serves the API until it is stopped, and returns once all connections are closed.
    pub async fn serve(self: Arc<Self>, listener: TcpListener, fronts: Fronts) {
        let edge = Arc::clone(&self);
        let subscribe =
            move |Extension(stages): Extension<ShutdownStages>,
                  Extension(source): Extension<RequestSource>,
                  request: Request| { events::subscribe(Arc::clone(&edge), stages, source, request) };
        let app = router::app(Arc::clone(&self), routes::table());
        let app = app.clone().route(EVENTS_PATH, any(subscribe)).merge(fronts(&self, app));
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
            limit_encodings(&mut request);
            request.extensions_mut().insert(source);
            if request.uri().path() == EVENTS_PATH {
                request.extensions_mut().insert(stages.clone());
            }
            app.clone().oneshot(request).map(|Ok(answer)| answer).boxed()
        }
    })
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
