//! The side of a proxy that the model's program talks to.

use std::convert::Infallible;
use std::sync::Arc;

use aegis_locks::Mutex;
use bytes::Bytes;
use futures::future::BoxFuture;
use http::request::Parts;
use http::{HeaderMap, HeaderValue, Request, Response};
use http_body_util::Full;
use http_body_util::combinators::BoxBody;
use rmcp::model::{
    CallToolRequestParams, CallToolResponse, CallToolResult, GetPromptRequestParams, GetPromptResponse, Implementation,
    ListPromptsResult, ListResourceTemplatesResult, ListResourcesResult, ListToolsResult, PaginatedRequestParams,
    ReadResourceRequestParams, ReadResourceResponse, ServerCapabilities, ServerConfig, SubscriptionFilter, Tool,
};
use rmcp::service::{RequestContext, SubscriptionContext};
use rmcp::transport::StreamableHttpServerConfig;
use rmcp::transport::common::http_header::HEADER_SESSION_ID;
use rmcp::transport::common::server_side_http::session_id;
use rmcp::transport::streamable_http_server::StreamableHttpService;
use rmcp::transport::streamable_http_server::session::never::NeverSessionManager;
use rmcp::{ErrorData, Peer, RoleClient, RoleServer, ServerHandler, ServiceExt as _};
use serde_json::{Map, Value};
use tokio::io::AsyncReadExt as _;
use tokio_util::io::StreamReader;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

use crate::connection::ConnectError;
use crate::host_call::HostCall;
use crate::numbers;
use crate::upstream::UpstreamServer;

/// Decides which tools a host sees, and what becomes of its calls.
pub trait ToolFilter: Send + Sync + 'static {
    fn tools(&self) -> BoxFuture<'_, Result<Vec<Tool>, ErrorData>>;

    fn call(self: Arc<Self>, call: HostCall) -> BoxFuture<'static, Result<CallToolResult, ErrorData>>;
}

/// A host's session, and the id of its request.
type CallId = (Option<HeaderValue>, Value);

#[derive(Default)]
struct RunningCalls {
    tasks: TaskTracker,
    cancellations: Mutex<Vec<(CallId, CancellationToken)>>,
}

impl RunningCalls {
    fn add(&self, id: CallId, cancellation: CancellationToken) {
        let mut all = self.cancellations.lock();
        all.retain(|(_, it)| !it.is_cancelled());
        all.push((id, cancellation));
    }

    fn cancel(&self, fits: impl Fn(&CallId) -> bool) {
        let all = self.cancellations.lock();
        for (_, cancellation) in all.iter().filter(|(id, _)| fits(id)) {
            cancellation.cancel();
        }
    }
}

fn session(headers: &HeaderMap) -> Option<HeaderValue> {
    headers.get(HEADER_SESSION_ID).cloned()
}

#[derive(Clone)]
pub struct ProxyFront {
    filter: Arc<dyn ToolFilter>,
    server: Arc<UpstreamServer>,
    calls: Arc<RunningCalls>,
    pub passes_resources: bool,
    pub passes_prompts: bool,
    pub instructions: Option<String>,
}

impl ProxyFront {
    pub fn new(filter: Arc<dyn ToolFilter>, server: Arc<UpstreamServer>) -> Self {
        Self {
            filter,
            server,
            calls: Arc::default(),
            passes_resources: false,
            passes_prompts: false,
            instructions: None,
        }
    }

    /// Cancels all calls, waits for those that must run to their end, and ends the server.
    pub async fn finish(&self) -> std::io::Result<()> {
        self.calls.cancel(|_| true);
        self.calls.tasks.close();
        self.calls.tasks.wait().await;
        self.server.close().await
    }

    async fn server_if(&self, is_passed: bool) -> Result<Peer<RoleClient>, ErrorData> {
        let denied = || {
            ErrorData::new(
                rmcp::model::ErrorCode::METHOD_NOT_FOUND,
                "the proxy's policy does not allow this method",
                None,
            )
        };
        if is_passed && self.server.is_doubtful() {
            self.filter.tools().await?;
        }
        is_passed.then(|| self.server.peer()).ok_or_else(denied)
    }

    /// Serves a host over standard input and output until it disconnects.
    pub async fn serve_pipes(self) -> Result<(), ConnectError> {
        let mut changes = self.server.changes();
        let ((input, output), calls) = (numbers::stdio(), Arc::clone(&self.calls));
        // The library lets calls go on after the end of the input, but their host has gone.
        let end = futures::stream::poll_fn(move |_| {
            calls.cancel(|_| true);
            std::task::Poll::Ready(None::<std::io::Result<Bytes>>)
        });
        let service = self.serve((input.chain(StreamReader::new(end)), output)).await?;
        let host = service.peer().clone();
        let announce = tokio::spawn(async move {
            while changes.changed().await.is_ok() && host.notify_tool_list_changed().await.is_ok() {}
        });
        let ended = service.waiting().await;
        announce.abort();
        Ok(ended.map(drop)?)
    }

    /// Serves hosts over HTTP. The `Host` must be a loopback address; the caller checks the rest.
    pub fn over_http(self, stop: CancellationToken) -> HttpFront {
        let config =
            StreamableHttpServerConfig::default().with_legacy_session_mode(false).with_cancellation_token(stop);
        let sessions = Arc::new(NeverSessionManager::default());
        HttpFront {
            calls: Arc::clone(&self.calls),
            service: StreamableHttpService::new(move || Ok(self.clone()), sessions, config),
        }
    }
}

#[derive(Clone)]
pub struct HttpFront {
    service: StreamableHttpService<ProxyFront, NeverSessionManager>,
    calls: Arc<RunningCalls>,
}

impl HttpFront {
    /// Before 2026-07-28, a host cancels a call with a request of its own. So it gets a session id, which only tells its calls
    /// from those of other hosts, and survives a restart.
    pub async fn answer(&self, head: Parts, body: Bytes) -> Response<BoxBody<Bytes, Infallible>> {
        let message: Value = serde_json::from_slice(&body).unwrap_or_default();
        if message["method"] == "notifications/cancelled" {
            let cancelled = (session(&head.headers), message["params"]["requestId"].clone());
            self.calls.cancel(|id| *id == cancelled);
        }
        let mut response = self.service.handle(Request::from_parts(head, Full::new(numbers::wrap(body)))).await;
        if message["method"] == "initialize" {
            let id = HeaderValue::from_str(&session_id()).expect("a UUID is plain ASCII");
            response.headers_mut().insert(HEADER_SESSION_ID, id);
        }
        numbers::unwrapping(response)
    }
}

/// Keeps only the cursor of a request for a page.
fn page(request: Option<PaginatedRequestParams>) -> Option<PaginatedRequestParams> {
    request.map(|request| PaginatedRequestParams::default().with_cursor(request.cursor))
}

impl ServerHandler for ProxyFront {
    fn get_info(&self) -> ServerConfig {
        let mut capabilities = ServerCapabilities::builder().enable_tools().enable_tool_list_changed().build();
        capabilities.resources = self.passes_resources.then(Default::default);
        capabilities.prompts = self.passes_prompts.then(Default::default);
        let mut config = ServerConfig::new(capabilities);
        config.instructions.clone_from(&self.instructions);
        config.with_server_info(Implementation::new("aegis-proxy", env!("CARGO_PKG_VERSION")))
    }

    async fn list_tools(
        &self,
        _: Option<PaginatedRequestParams>,
        _: RequestContext<RoleServer>,
    ) -> Result<ListToolsResult, ErrorData> {
        Ok(ListToolsResult::with_all_items(self.filter.tools().await?))
    }

    async fn call_tool(
        &self,
        call: CallToolRequestParams,
        context: RequestContext<RoleServer>,
    ) -> Result<CallToolResponse, ErrorData> {
        // Input can carry roots, which change what the same arguments do.
        if call.input_responses.is_some() || call.request_state.is_some() {
            return Err(ErrorData::invalid_params(
                "the proxy passes on neither `inputResponses` nor `requestState`",
                None,
            ));
        }
        if let Err(why) = numbers::refuse_wrapped(call.arguments.iter().flat_map(Map::values)) {
            return Ok(crate::failed(format!("Not run: {why}")).into());
        }
        let cancelled = context.ct.child_token();
        let head = context.extensions.get::<Parts>();
        let id = (head.and_then(|head| session(&head.headers)), context.id.into_json_value());
        self.calls.add(id, cancelled.clone());
        let _ends = cancelled.clone().drop_guard();
        let call = HostCall {
            name: call.name.into_owned(),
            arguments: call.arguments.unwrap_or_default(),
            progress: context.meta.get_progress_token().map(|token| (context.peer, token)),
            cancelled,
            reports: 0.into(),
        };
        // In a task of its own, a call can run to its end, whatever becomes of the host.
        let ended = self.calls.tasks.spawn(Arc::clone(&self.filter).call(call)).await;
        let answer = ended.map_err(|error| ErrorData::internal_error(error.to_string(), None))?;
        Ok(answer?.into())
    }

    fn accepted_subscription_filter(&self, _: &SubscriptionFilter) -> Option<SubscriptionFilter> {
        Some(SubscriptionFilter::builder().tools_list_changed().build())
    }

    async fn listen(&self, context: SubscriptionContext) -> Result<(), ErrorData> {
        let announce = async {
            let mut changes = self.server.changes();
            while changes.changed().await.is_ok() && context.sink().notify_tool_list_changed().await.is_ok() {}
        };
        context.request_context().ct.run_until_cancelled(announce).await;
        Ok(())
    }

    async fn list_resources(
        &self,
        request: Option<PaginatedRequestParams>,
        _: RequestContext<RoleServer>,
    ) -> Result<ListResourcesResult, ErrorData> {
        let listed = self
            .server_if(self.passes_resources)
            .await?
            .list_resources(page(request))
            .await
            .map_err(|error| self.server.failure(error))?;
        Ok(ListResourcesResult {
            next_cursor: listed.next_cursor,
            ..ListResourcesResult::with_all_items(listed.resources)
        })
    }

    async fn list_resource_templates(
        &self,
        request: Option<PaginatedRequestParams>,
        _: RequestContext<RoleServer>,
    ) -> Result<ListResourceTemplatesResult, ErrorData> {
        let listed = self
            .server_if(self.passes_resources)
            .await?
            .list_resource_templates(page(request))
            .await
            .map_err(|error| self.server.failure(error))?;
        Ok(ListResourceTemplatesResult {
            next_cursor: listed.next_cursor,
            ..ListResourceTemplatesResult::with_all_items(listed.resource_templates)
        })
    }

    async fn read_resource(
        &self,
        request: ReadResourceRequestParams,
        _: RequestContext<RoleServer>,
    ) -> Result<ReadResourceResponse, ErrorData> {
        let read = self
            .server_if(self.passes_resources)
            .await?
            .read_resource(ReadResourceRequestParams::new(request.uri))
            .await;
        Ok(rmcp::model::ReadResourceResult::new(read.map_err(|error| self.server.failure(error))?.contents).into())
    }

    async fn list_prompts(
        &self,
        request: Option<PaginatedRequestParams>,
        _: RequestContext<RoleServer>,
    ) -> Result<ListPromptsResult, ErrorData> {
        let listed = self
            .server_if(self.passes_prompts)
            .await?
            .list_prompts(page(request))
            .await
            .map_err(|error| self.server.failure(error))?;
        Ok(ListPromptsResult { next_cursor: listed.next_cursor, ..ListPromptsResult::with_all_items(listed.prompts) })
    }

    async fn get_prompt(
        &self,
        request: GetPromptRequestParams,
        _: RequestContext<RoleServer>,
    ) -> Result<GetPromptResponse, ErrorData> {
        let mut wanted = GetPromptRequestParams::new(request.name);
        let arguments = request.arguments.iter().flat_map(Map::values);
        numbers::refuse_wrapped(arguments).map_err(|why| ErrorData::invalid_params(why, None))?;
        wanted.arguments = request.arguments;
        let found = self
            .server_if(self.passes_prompts)
            .await?
            .get_prompt(wanted)
            .await
            .map_err(|error| self.server.failure(error))?;
        let mut prompt = rmcp::model::GetPromptResult::new(found.messages);
        prompt.description = found.description;
        Ok(prompt.into())
    }
}
