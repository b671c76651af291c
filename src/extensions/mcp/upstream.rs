//! A connection to another MCP server. That server gets no roots, no sampling and no elicitation.

use std::error::Error;
use std::process::Stdio;
use std::sync::Arc;
use std::time::Duration;

use rmcp::model::{
    CallToolRequestParams, CallToolResponse, CallToolResult, ContentBlock, ProtocolVersion,
    SubscriptionFilter, Tool,
};
use rmcp::service::{NotificationContext, RunningService};
use rmcp::transport::streamable_http_client::StreamableHttpClientTransportConfig;
use rmcp::transport::{IntoTransport, StreamableHttpClientTransport};
use rmcp::{
    ClientCacheConfig, ClientHandler, ClientLifecycleMode, ClientServiceExt as _, ErrorData, Peer,
    RoleClient, ServiceError,
};
use serde_json::{Map, Value};
use tokio::process::{Child, Command};
use tokio::sync::watch;
use tokio::time::timeout;

use crate::numbers;

/// The most pages of a list of tools.
const PAGES_MAX: usize = 100;
/// A server may first have to download itself.
const START_PATIENCE: Duration = Duration::from_secs(120);
const LIST_PATIENCE: Duration = Duration::from_secs(30);

pub type ConnectError = Box<dyn Error + Send + Sync>;

pub struct UpstreamServer {
    service: RunningService<RoleClient, ChangeListener>,
    changes: watch::Receiver<u64>,
    /// The process is killed when this is dropped.
    process: Option<Child>,
}

struct ChangeListener(watch::Sender<u64>);

impl ClientHandler for ChangeListener {
    async fn on_tool_list_changed(&self, _: NotificationContext<RoleClient>) {
        self.0.send_modify(|count| *count += 1);
    }
}

impl UpstreamServer {
    /// Starts a server that speaks on its standard input and output.
    pub async fn start(mut command: Command) -> Result<Arc<Self>, ConnectError> {
        let mut process = command
            .stdin(Stdio::piped())
            .stdout(Stdio::piped())
            .kill_on_drop(true)
            .spawn()?;
        let pipes = process
            .stdout
            .take()
            .map(numbers::wrapping)
            .zip(process.stdin.take());
        Self::connect(pipes.expect("both are pipes"), Some(process)).await
    }

    /// Connects to a server over HTTP. No request is redirected or repeated.
    pub async fn at(url: &reqwest::Url, token: Option<&str>) -> Result<Arc<Self>, ConnectError> {
        let mut http = reqwest::Client::builder()
            .redirect(reqwest::redirect::Policy::none())
            .retry(reqwest::retry::never());
        if url.scheme() == "http" {
            http = http.no_proxy().tls_certs_only([]);
        }
        let mut config = StreamableHttpClientTransportConfig::with_uri(url.as_str());
        config.auth_header = token.map(str::to_owned);
        config.reinit_on_expired_session = false;
        Self::connect(
            StreamableHttpClientTransport::with_client(http.build()?, config),
            None,
        )
        .await
    }

    async fn connect<E: Error + Send + Sync + 'static, A>(
        transport: impl IntoTransport<RoleClient, E, A>,
        process: Option<Child>,
    ) -> Result<Arc<Self>, ConnectError> {
        let (changed, changes) = watch::channel(0);
        let lifecycle = ClientLifecycleMode::Auto {
            preferred_versions: vec![ProtocolVersion::LATEST],
            legacy_version: Some(ProtocolVersion::LATEST_WITH_INITIALIZE),
        };
        let start = async {
            let service = ChangeListener(changed.clone())
                .serve_with_lifecycle(transport, lifecycle)
                .await?;
            subscribe(&service, changed).await?;
            Ok::<_, ConnectError>(service)
        };
        let service = timeout(START_PATIENCE, start)
            .await
            .map_err(|_| "it does not answer")??;
        // A cached list would hide that a tool has changed, or that the server is down.
        service
            .set_response_cache_config(ClientCacheConfig::disabled())
            .await;
        Ok(Arc::new(Self {
            service,
            changes,
            process,
        }))
    }

    /// Counts the changes of its tools that the server has announced.
    pub fn changes(&self) -> watch::Receiver<u64> {
        let mut changes = self.changes.clone();
        changes.mark_unchanged();
        changes
    }

    pub async fn tools(&self) -> Result<Vec<Tool>, ErrorData> {
        let listed = timeout(
            LIST_PATIENCE,
            self.service.list_all_tools_with_max_pages(PAGES_MAX),
        )
        .await;
        let listed = listed.unwrap_or(Err(ServiceError::Timeout {
            timeout: LIST_PATIENCE,
        }));
        Ok(listed.map_err(passed_on)?.items)
    }

    /// Sends a call once. Anything but a complete result is an error.
    pub async fn call(
        &self,
        name: &str,
        arguments: Map<String, Value>,
    ) -> Result<CallToolResult, ErrorData> {
        let call = CallToolRequestParams::new(name.to_owned()).with_arguments(arguments);
        match self.service.call_tool_once(call).await.map_err(passed_on)? {
            CallToolResponse::Complete(mut result) => {
                // An older server leaves it out, but a newer host needs it.
                result.result_type = CallToolResult::success(Vec::new()).result_type;
                // The library parses answers over HTTP before their numbers can be wrapped.
                let parsed = result
                    .structured_content
                    .as_ref()
                    .filter(|_| self.process.is_none());
                if parsed.is_some_and(numbers::may_be_rounded) {
                    let warning =
                        "The proxy may have rounded a large number in `structuredContent`.";
                    result.content.push(ContentBlock::text(warning));
                }
                Ok(result)
            }
            _ => Err(ErrorData::internal_error(
                "the server asks for more input, which the proxy does not pass on",
                None,
            )),
        }
    }

    pub(crate) fn peer(&self) -> &Peer<RoleClient> {
        &self.service
    }
}

/// From 2026-07-28 on, a server announces changes only to a subscriber.
async fn subscribe(
    server: &Peer<RoleClient>,
    changed: watch::Sender<u64>,
) -> Result<(), ServiceError> {
    let announces = server.peer_info().is_some_and(|info| {
        let tools = info.capabilities.tools.as_ref();
        info.protocol_version == ProtocolVersion::LATEST
            && tools.and_then(|it| it.list_changed) == Some(true)
    });
    if announces {
        let mut news = server
            .listen(SubscriptionFilter::builder().tools_list_changed().build())
            .await?;
        tokio::spawn(async move {
            while let Ok(Some(_)) = news.next().await {
                changed.send_modify(|count| *count += 1);
            }
        });
    }
    Ok(())
}

/// The server's own errors reach the host unchanged.
pub(crate) fn passed_on(error: ServiceError) -> ErrorData {
    match error {
        ServiceError::McpError(error) => error,
        error => ErrorData::internal_error(
            format!("the server behind the proxy does not answer: {error}"),
            None,
        ),
    }
}
