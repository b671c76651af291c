//! Connects the table of routes with axum's router.
//!
//! Axum finds the operation. [`dispatch`] then receives the body, runs the handler and records the result.

use std::collections::BTreeMap;
use std::sync::Arc;

use aegis_answers::agents;
use aegis_http::RequestSource;
use axum::Extension;
use axum::extract::rejection::RawPathParamsRejection;
use axum::extract::{RawPathParams, Request, State};
use axum::response::Response;
use axum::routing::{MethodFilter, MethodRouter};

use super::dispatch::{RouteTarget, dispatch};
use super::route::{BASES, MeasuredRoute, PathBase, Route};
use crate::edge::Edge;

/// Creates the router with all operations at all their paths.
pub(crate) fn app(edge: Arc<Edge>, routes: Vec<Route>) -> axum::Router {
    let mut paths: BTreeMap<(PathBase, &'static str), MethodRouter<Arc<Edge>>> = BTreeMap::new();
    for route in routes {
        let operation = Arc::new(MeasuredRoute::new(route));
        let Route { under, path, .. } = operation.route;
        // Axum chooses a path before a method, so the path of the batch would hide the agent that is called `batch`.
        let hidden = (path == agents::READ.template()).then_some((agents::REGISTER_BATCH.template(), Some("batch")));
        for (path, param) in [(path, None)].into_iter().chain(hidden) {
            let methods = paths.remove(&(under, path)).unwrap_or_default();
            paths.insert((under, path), serve_operation(methods, Arc::clone(&operation), param));
        }
    }
    let mut app = axum::Router::new();
    for ((under, path), methods) in paths {
        let bases: &[&str] = match under {
            PathBase::Base => &BASES,
            PathBase::Root => &[""],
        };
        for base in bases {
            app = app.route(&format!("{base}{path}"), methods.clone());
        }
    }
    app.fallback(unknown_route).method_not_allowed_fallback(other_method).with_state(edge)
}

/// Adds an operation to the methods of a path. Axum and hyper also answer HEAD requests, like GET without the body (RFC
/// 9110, section 9.3.2).
fn serve_operation(
    methods: MethodRouter<Arc<Edge>>,
    operation: Arc<MeasuredRoute>,
    fixed_param: Option<&'static str>,
) -> MethodRouter<Arc<Edge>> {
    let filter = MethodFilter::try_from(operation.route.method.clone()).expect("the table names common methods");
    methods.on(
        filter,
        move |State(edge): State<Arc<Edge>>,
              Extension(source): Extension<RequestSource>,
              params: Result<RawPathParams, RawPathParamsRejection>,
              request: Request| async move {
            match params {
                Ok(params) => {
                    let param = params.iter().next().map(|(_, text)| text).or(fixed_param).map(str::to_owned);
                    dispatch(edge, RouteTarget::Found(operation, param), request, source).await
                }
                // No route has a path that is not UTF-8.
                Err(_) => dispatch(edge, RouteTarget::Nothing, request, source).await,
            }
        },
    )
}

async fn unknown_route(
    State(edge): State<Arc<Edge>>,
    Extension(source): Extension<RequestSource>,
    request: Request,
) -> Response {
    dispatch(edge, RouteTarget::Nothing, request, source).await
}

async fn other_method(
    State(edge): State<Arc<Edge>>,
    Extension(source): Extension<RequestSource>,
    request: Request,
) -> Response {
    dispatch(edge, RouteTarget::OtherMethod, request, source).await
}
