//! Serves pages, GraphQL and MCP on the listener of a node's API. All three read through the API's routes (ADR 23).
#![cfg_attr(test, allow(clippy::unwrap_used, clippy::panic))]

mod api_document;
mod dns_rebinding;
mod graphql;
mod internal_routes;
pub mod mcp;
mod pages;

use std::sync::Arc;

use aegis_api::Edge;
use aegis_api::front::{Problem, problem_response};
use aegis_http::{HttpLimits, LimitedResource};
use axum::Router;
use axum::extract::Request;
use axum::middleware::{Next, from_fn};
use axum::response::Response;
use axum::routing::{any, post};

use crate::dns_rebinding::may_be_dns_rebinding;
use crate::graphql::GraphqlEndpoint;
use crate::internal_routes::InternalRoutes;
use crate::mcp::NodeTools;
use crate::pages::{Pages, SESSION_PATHS, session};

/// The path of the tools for language models.
const TOOLS_PATH: &str = "/mcp";
const GRAPHQL_PATH: &str = "/graphql";

/// Returns the routes of all [fronts](aegis_api::front::Fronts).
pub fn routes(edge: &Arc<Edge>, api: Router) -> Router {
    let routes = InternalRoutes(api);
    pages(edge, routes.clone()).merge(graphql_and_mcp(edge, routes))
}

async fn receive(limits: HttpLimits, memory: LimitedResource, request: Request, next: Next) -> Response {
    let answered = aegis_http::receive(limits, memory, request, next).await;
    answered.unwrap_or_else(|refusal| problem_response(&refusal.into()))
}

/// The routes of GraphQL and of the tools for language models. Both use the operations of the REST API.
fn graphql_and_mcp(edge: &Edge, routes: InternalRoutes) -> Router {
    let (limits, memory) = (edge.settings().http, edge.body_memory().clone());
    let public_host: Option<Arc<str>> = edge.settings().public_host().map(Arc::from);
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
    let tools = NodeTools::new(routes, edge.stop_token().clone());
    Router::new()
        .route(TOOLS_PATH, any(move |request| tools.clone().answer(request)))
        .route(GRAPHQL_PATH, any(move |request| graph.clone().answer(request)))
        .layer(receive)
}

/// The pages for browsers. They are at all paths with one or two parts that are not taken. Their scripts read the API
/// at `/read`, with the rights of the reader's cookie.
fn pages(edge: &Arc<Edge>, routes: InternalRoutes) -> Router {
    let pages = Arc::new(Pages::new(Arc::clone(edge), routes));
    let session = SESSION_PATHS.into_iter().fold(Router::new(), |router, path| {
        let edge = Arc::clone(edge);
        router.route(path, post(move |request| session(Arc::clone(&edge), request)))
    });
    let (limits, memory) = (edge.settings().http, edge.body_memory().clone());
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
