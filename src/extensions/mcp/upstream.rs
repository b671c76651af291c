//! The server behind a proxy. Only a list of its tools connects again, so no call reaches tools that nobody has checked.

use std::io;
use std::pin::pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use aegis_locks::RwLock;
use rmcp::model::{
    CallToolRequest, CallToolRequestParams, CallToolResult, ClientRequest, ContentBlock, ServerResult, Tool,
};
use rmcp::service::PeerRequestOptions;
use rmcp::transport::streamable_http_client::StreamableHttpError;
use rmcp::{ErrorData, Peer, RoleClient, ServiceError};
use serde_json::{Map, Value};
use tokio::sync::{Mutex, broadcast, watch};
use tokio::time::timeout;

use crate::connection::{ConnectError, Connection, ServerNews, ServerTarget};
use crate::host_call::HostCall;
use crate::numbers;

/// The most pages of a list of tools.
const PAGES_MAX: usize = 100;
const LIST_PATIENCE: Duration = Duration::from_secs(30);
/// A call whose host reads slowly misses older notices of progress.
const PROGRESS_KEPT: usize = 256;

pub struct UpstreamServer {
    connection: Mutex<(ServerTarget, Connection)>,
    peer: RwLock<Peer<RoleClient>>,
    news: ServerNews,
    is_remote: bool,
    has_failed: AtomicBool,
}

pub enum CallError {
    /// The server does not know the session, and has not read the call.
    SessionEnded,
    /// The call may have run, and its end is not known.
    Unanswered(String),
    Other(ErrorData),
}

impl From<CallError> for ErrorData {
    fn from(error: CallError) -> Self {
        match error {
            CallError::SessionEnded => Self::internal_error("Not run: the server has ended the session", None),
            CallError::Unanswered(why) => Self::internal_error(format!("the call may have run, but {why}"), None),
            CallError::Other(error) => error,
        }
    }
}

impl UpstreamServer {
    pub async fn start(mut target: ServerTarget) -> Result<Arc<Self>, ConnectError> {
        let news = ServerNews { changes: watch::Sender::new(0), progress: broadcast::Sender::new(PROGRESS_KEPT) };
        let connection = target.connect(&news).await?;
        Ok(Arc::new(Self {
            peer: RwLock::new(connection.service.peer().clone()),
            is_remote: matches!(target, ServerTarget::Http(..)),
            connection: Mutex::new((target, connection)),
            has_failed: AtomicBool::new(false),
            news,
        }))
    }

    pub async fn close(&self) -> io::Result<()> {
        self.connection.lock().await.1.close().await
    }

    /// Counts the changes of its tools that the server has announced.
    pub fn changes(&self) -> watch::Receiver<u64> {
        self.news.changes.subscribe()
    }

    pub fn instructions(&self) -> Option<String> {
        self.peer().peer_info()?.instructions.clone()
    }

    /// Returns true if the tools must be listed before the next request, since the connection may have ended.
    pub fn is_doubtful(&self) -> bool {
        self.has_failed.load(Ordering::SeqCst) || self.peer().is_transport_closed()
    }

    pub async fn tools(&self) -> Result<Vec<Tool>, ErrorData> {
        let listed = match self.list().await {
            Err(error) if self.needs_new_session(&error) => self.list_in_new_session().await,
            listed => listed.map_err(passed_on),
        };
        self.has_failed.store(listed.is_err(), Ordering::SeqCst);
        listed
    }

    /// A server that is only slow may be busy with a call. Over HTTP, servers report a lost session in many ways.
    const fn needs_new_session(&self, error: &ServiceError) -> bool {
        match error {
            ServiceError::TransportClosed | ServiceError::TransportSend(_) => true,
            ServiceError::Timeout { .. } => false,
            _ => self.is_remote,
        }
    }

    async fn list(&self) -> Result<Vec<Tool>, ServiceError> {
        let listed = timeout(LIST_PATIENCE, self.peer().list_all_tools_with_max_pages(PAGES_MAX)).await;
        Ok(listed.unwrap_or(Err(ServiceError::Timeout { timeout: LIST_PATIENCE }))?.items)
    }

    async fn list_in_new_session(&self) -> Result<Vec<Tool>, ErrorData> {
        let (target, connection) = &mut *self.connection.lock().await;
        // Another call may have connected in the meantime.
        match self.list().await {
            Err(error) if self.needs_new_session(&error) => self.has_failed.store(true, Ordering::SeqCst),
            listed => return listed.map_err(passed_on),
        }
        let connected = async {
            connection.close().await?;
            target.connect(&self.news).await
        };
        *connection = connected.await.map_err(|error| ErrorData::internal_error(error.to_string(), None))?;
        *self.peer.write() = connection.service.peer().clone();
        self.list().await.map_err(passed_on)
    }

    /// Sends a call once, and passes its progress on. Anything but a complete result is an error.
    pub async fn call(
        &self,
        host: &HostCall,
        arguments: Map<String, Value>,
        cancelled: impl Future<Output = ()>,
    ) -> Result<CallToolResult, CallError> {
        let answer = self.send(host, arguments, cancelled).await;
        let mut result = match answer.inspect_err(|_| self.has_failed.store(true, Ordering::SeqCst)) {
            Ok(ServerResult::CallToolResult(result)) => result,
            Ok(ServerResult::InputRequiredResult(_) | ServerResult::CreateTaskResult(_)) => {
                let why = "the server asks for more input, which the proxy does not pass on";
                return Err(CallError::Unanswered(why.to_owned()));
            }
            Ok(ServerResult::EmptyResult(_) | ServerResult::TaskAckResult(_)) => CallToolResult::default(),
            Ok(_) => {
                return Err(CallError::Unanswered("the server's answer is no result of a tool".to_owned()));
            }
            Err(ServiceError::McpError(error)) => return Err(CallError::Other(error)),
            Err(ServiceError::TransportSend(sent))
                if matches!(sent.error.downcast_ref(), Some(StreamableHttpError::<reqwest::Error>::SessionExpired)) =>
            {
                return Err(CallError::SessionEnded);
            }
            Err(error) => {
                return Err(CallError::Unanswered(format!("the server behind the proxy does not answer: {error}")));
            }
        };
        // An older server leaves it out, but a newer host needs it.
        result.result_type = CallToolResult::success(Vec::new()).result_type;
        // The library parses answers over HTTP before their numbers can be wrapped.
        if self.is_remote && result.structured_content.as_ref().is_some_and(numbers::may_be_rounded) {
            result
                .content
                .push(ContentBlock::text("The proxy may have rounded a large number in `structuredContent`."));
        }
        Ok(result)
    }

    async fn send(
        &self,
        host: &HostCall,
        arguments: Map<String, Value>,
        cancelled: impl Future<Output = ()>,
    ) -> Result<ServerResult, ServiceError> {
        let call = CallToolRequestParams::new(host.name.clone()).with_arguments(arguments);
        let request = ClientRequest::CallToolRequest(CallToolRequest::new(call));
        let (mut progress, mut cancelled) = (self.news.progress.subscribe(), pin!(cancelled));
        if host.cancelled.is_cancelled() {
            return Err(ServiceError::McpError(ErrorData::internal_error("Not run: the call was cancelled", None)));
        }
        let mut sent = self.peer().send_cancellable_request(request, PeerRequestOptions::no_options()).await?;
        loop {
            tokio::select! {
                answer = &mut sent.rx => return answer.unwrap_or(Err(ServiceError::TransportClosed)),
                () = &mut cancelled => break,
                news = progress.recv() => if let Some(news) = news.ok().filter(|it| it.progress_token == sent.progress_token) {
                    host.pass_on(news).await;
                },
            }
        }
        sent.cancel(None).await?;
        Err(ServiceError::Cancelled { reason: None })
    }

    pub(crate) fn peer(&self) -> Peer<RoleClient> {
        self.peer.read().clone()
    }

    /// Like [`passed_on`], and has the connection checked before the next request.
    pub(crate) fn failure(&self, error: ServiceError) -> ErrorData {
        self.has_failed.store(true, Ordering::SeqCst);
        passed_on(error)
    }
}

/// The server's own errors reach the host unchanged.
fn passed_on(error: ServiceError) -> ErrorData {
    match error {
        ServiceError::McpError(error) => error,
        error => ErrorData::internal_error(format!("the server behind the proxy does not answer: {error}"), None),
    }
}
