//! A server for the Model Context Protocol, over pipes and over HTTP.
//!
//! The protocol's library generates much code for each server. So this crate compiles one server that works with any
//! set of tools.

mod common;
pub mod connection;
pub mod front;
pub mod host_call;
mod numbers;
pub mod upstream;

use std::error::Error;
use std::sync::Arc;
use std::time::{Duration, Instant};

use bytes::Bytes;
use futures::future::BoxFuture;
use http::header::ACCEPT;
use http::request::Parts;
use http::{HeaderMap, HeaderValue, Method, Request, Response};
use http_body_util::Full;
use http_body_util::combinators::BoxBody;
use rmcp::model::{
    CallToolRequestParams, CallToolResponse, Implementation, ListToolsResult, PaginatedRequestParams,
    ServerCapabilities, ServerConfig,
};
use rmcp::service::RequestContext;
use rmcp::transport::StreamableHttpServerConfig;
use rmcp::transport::streamable_http_server::StreamableHttpService;
use rmcp::transport::streamable_http_server::session::never::NeverSessionManager;
use rmcp::{RoleServer, ServerHandler, ServiceExt as _};
use serde_json::{Map, Value};
use tokio_util::sync::CancellationToken;

pub use common::{INSTRUCTIONS, READ_TOOLS, UNTRUSTED, answered, failed, said};
pub use rmcp::handler::server::common::schema_for_input;
pub use rmcp::model::{CallToolResult, Tool, ToolAnnotations};
pub use rmcp::{ErrorData, schemars};

/// A set of tools that a server offers.
pub trait Tools: Send + Sync + 'static {
    /// Instructions for the model about all the tools.
    fn instructions(&self) -> String;

    /// The tools that the server lists.
    fn tools(&self) -> Vec<Tool>;

    /// Returns true if a tool may be called. By default, only the listed tools may.
    fn has(&self, name: &str) -> bool {
        self.tools().iter().any(|tool| tool.name == name)
    }

    /// Calls a tool. `head` is the head of the HTTP request; `None` if the call came over a pipe.
    fn call<'t>(
        &'t self,
        name: &'t str,
        arguments: Map<String, Value>,
        head: Option<&'t Parts>,
    ) -> BoxFuture<'t, CallToolResult>;

    /// Returns true if a call may be dropped at any point when the client gives up.
    fn can_cancel(&self, _name: &str) -> bool {
        true
    }

    /// Notes that the client has given up on a call after this time. The call has been dropped.
    fn cancelled(&self, _name: &str, _after: Duration) {}
}

#[derive(Clone)]
struct McpServer(Arc<dyn Tools>);

impl ServerHandler for McpServer {
    fn get_info(&self) -> ServerConfig {
        ServerConfig::new(ServerCapabilities::builder().enable_tools().build())
            .with_server_info(Implementation::new("aegis", env!("CARGO_PKG_VERSION")))
            .with_instructions(self.0.instructions())
    }

    async fn list_tools(
        &self,
        _: Option<PaginatedRequestParams>,
        _: RequestContext<RoleServer>,
    ) -> Result<ListToolsResult, ErrorData> {
        Ok(ListToolsResult::with_all_items(self.0.tools()))
    }

    fn get_tool(&self, name: &str) -> Option<Tool> {
        self.0.tools().into_iter().find(|tool| tool.name == name)
    }

    async fn call_tool(
        &self,
        call: CallToolRequestParams,
        context: RequestContext<RoleServer>,
    ) -> Result<CallToolResponse, ErrorData> {
        if !self.0.has(&call.name) {
            let unknown = format!("there is no tool {}", call.name);
            return Err(ErrorData::invalid_params(unknown, None));
        }
        let head = context.extensions.get::<Parts>();
        let arguments = call.arguments.unwrap_or_default();
        let began = Instant::now();
        let running = self.0.call(&call.name, arguments, head);
        if !self.0.can_cancel(&call.name) {
            return Ok(running.await.into());
        }
        match context.ct.run_until_cancelled(running).await {
            Some(result) => Ok(result.into()),
            None => {
                self.0.cancelled(&call.name, began.elapsed());
                Ok(failed("the call was cancelled").into())
            }
        }
    }
}

/// Serves a client over standard input and output until it disconnects.
/// Fails if the client does not speak the protocol.
pub async fn serve_pipes(tools: Arc<dyn Tools>) -> Result<(), Box<dyn Error + Send + Sync>> {
    let server = McpServer(tools).serve(numbers::stdio()).await?;
    server.waiting().await?;
    Ok(())
}

/// Serves tools over HTTP. There are no sessions, so any node can answer any call.
#[derive(Clone)]
pub struct HttpTools(StreamableHttpService<McpServer, NeverSessionManager>);

impl HttpTools {
    /// Serves the tools until `stop` is cancelled. The caller must check the `Host` and the `Origin` of each request.
    pub fn new(tools: Arc<dyn Tools>, stop: CancellationToken) -> Self {
        let config = StreamableHttpServerConfig::default()
            .with_legacy_session_mode(false)
            .with_json_response(true)
            .with_cancellation_token(stop)
            .disable_allowed_hosts();
        let sessions = Arc::new(NeverSessionManager::default());
        let server = move || Ok(McpServer(Arc::clone(&tools)));
        Self(StreamableHttpService::new(server, sessions, config))
    }

    pub async fn answer(
        &self,
        mut request: Request<Full<Bytes>>,
    ) -> Response<BoxBody<Bytes, std::convert::Infallible>> {
        // The protocol asks clients to accept event streams as well, and the library refuses clients that do not.
        // Answers are always JSON, so accepting JSON is enough here.
        if request.method() == Method::POST && accepts_json(request.headers()) {
            let both = HeaderValue::from_static("application/json, text/event-stream");
            request.headers_mut().insert(ACCEPT, both);
        }
        numbers::unwrapping(self.0.handle(request).await)
    }
}

/// Returns true if a client accepts JSON. A client without an `Accept` header accepts anything (RFC 9110, section
/// 12.5.1).
fn accepts_json(headers: &HeaderMap) -> bool {
    let accepted = headers.get_all(ACCEPT).iter();
    let mut ranges = accepted.flat_map(|value| value.to_str().unwrap_or_default().split(','));
    let is_json = |range: &str| {
        let range = range.split(';').next().unwrap_or_default().trim();
        let known = ["application/json", "application/*", "*/*"];
        known.iter().any(|known| range.eq_ignore_ascii_case(known))
    };
    !headers.contains_key(ACCEPT) || ranges.any(is_json)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clients_that_accept_json_are_served() {
        let accepts = |values: &[&'static str]| {
            let values = values.iter().map(|value| (ACCEPT, HeaderValue::from_static(value)));
            accepts_json(&values.collect())
        };
        for accepted in [
            &[][..],
            &["*/*"],
            &["application/*;q=0.8"],
            &["text/html, Application/JSON ; charset=utf-8"],
            &["text/event-stream", "application/json"],
        ] {
            assert!(accepts(accepted), "{accepted:?}");
        }
        for refused in [&["text/html"][..], &["text/event-stream"], &[""]] {
            assert!(!accepts(refused), "{refused:?}");
        }
    }
}
