//! The tools that a node serves itself; they only read. Each call becomes a request to the node's own routes with the
//! caller's token, so a tool shows nothing that the caller may not read.

use std::sync::Arc;

use aegis_mcp::{CallToolResult, HttpTools, INSTRUCTIONS, Tool, Tools, answered, failed};
use axum::body::{Body, Bytes};
use axum::extract::Request;
use axum::response::Response;
use futures::FutureExt as _;
use futures::future::BoxFuture;
use http::request::Parts;
use http_body_util::{BodyExt as _, Full};
use serde_json::{Map, Value};
use tokio_util::sync::CancellationToken;

use super::OperationTool;
use crate::internal_routes::{InternalRoutes, parse};

/// The handler of `/mcp`.
#[derive(Clone)]
pub(crate) struct NodeTools(HttpTools);

impl NodeTools {
    pub(crate) fn new(routes: InternalRoutes, stop: CancellationToken) -> Self {
        Self(HttpTools::new(Arc::new(NodeRoutes { routes }), stop))
    }

    pub(crate) async fn answer(self, request: Request) -> Response {
        let (head, body) = request.into_parts();
        // A middleware has already received the whole body and limited its size.
        let body = body.collect().await.map(|body| body.to_bytes());
        let request = Request::from_parts(head, Full::<Bytes>::new(body.unwrap_or_default()));
        self.0.answer(request).await.map(Body::new)
    }
}

/// Runs the tools with the node's own routes.
struct NodeRoutes {
    routes: InternalRoutes,
}

impl Tools for NodeRoutes {
    fn instructions(&self) -> String {
        INSTRUCTIONS.to_owned()
    }

    fn tools(&self) -> Vec<Tool> {
        OperationTool::reading().iter().map(|tool| tool.tool.clone()).collect()
    }

    fn call<'t>(
        &'t self,
        name: &'t str,
        arguments: Map<String, Value>,
        head: Option<&'t Parts>,
    ) -> BoxFuture<'t, CallToolResult> {
        async move {
            let (Some(tool), Some(head)) = (OperationTool::named(name), head) else {
                return failed("there is no such tool");
            };
            match tool.request(&arguments) {
                Ok(path) => {
                    let answer = self.routes.get(head, &path).await.and_then(|answer| parse(&answer));
                    answer.map_or_else(|error| failed(error.detail), answered)
                }
                Err(reason) => failed(reason),
            }
        }
        .boxed()
    }
}
