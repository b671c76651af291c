//! Answers votes without axum's router, which takes a noticeable part of their time.

use std::sync::Arc;

use aegis_answers::votes::CAST;
use aegis_http::RequestSource;
use axum::extract::Request;
use axum::response::Response;
use futures::future::BoxFuture;
use http::Method;

use super::dispatch::{RouteTarget, dispatch};
use super::route::{MeasuredRoute, Route};
use crate::edge::Edge;

pub(crate) struct VoteShortcut {
    edge: Arc<Edge>,
    path: String,
    operation: Arc<MeasuredRoute>,
}

impl VoteShortcut {
    /// Returns `None` if answers need the headers for other origins, which the router adds.
    pub(crate) fn new(edge: &Arc<Edge>, routes: Vec<Route>) -> Option<Self> {
        let is_cast = |route: &Route| route.method == Method::POST && route.path == CAST.template();
        let route = routes.into_iter().find(is_cast)?;
        edge.settings.origins.is_empty().then(|| Self {
            edge: Arc::clone(edge),
            path: route.documented_path(),
            operation: Arc::new(MeasuredRoute::new(route)),
        })
    }

    pub(crate) fn matches(&self, request: &Request) -> bool {
        request.method() == Method::POST && request.uri().path() == self.path
    }

    pub(crate) fn answer(&self, request: Request, source: RequestSource) -> BoxFuture<'static, Response> {
        let target = RouteTarget::Found(Arc::clone(&self.operation), None);
        Box::pin(dispatch(Arc::clone(&self.edge), target, request, source))
    }
}
