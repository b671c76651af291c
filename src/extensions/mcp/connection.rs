//! Starts and ends one session with another MCP server. That server gets no roots, no sampling and no elicitation.

use std::error::Error;
use std::io;
use std::process::Stdio;
use std::time::Duration;

use rmcp::model::{ProgressNotificationParam, ProtocolVersion, SubscriptionFilter};
use rmcp::service::{NotificationContext, RunningService};
use rmcp::transport::StreamableHttpClientTransport;
use rmcp::transport::streamable_http_client::StreamableHttpClientTransportConfig;
use rmcp::{
    ClientCacheConfig, ClientHandler, ClientLifecycleMode, ClientServiceExt as _, Peer, RoleClient, ServiceError,
};
use rustix::process::{Pid, Signal, kill_process};
use tokio::process::{Child, Command};
use tokio::sync::{broadcast, watch};
use tokio::time::{Instant, timeout};
use zeroize::Zeroizing;

use crate::numbers;

/// A server may first have to download itself.
const START_PATIENCE: Duration = Duration::from_secs(120);
/// After this time, the library takes a silent server for an older one.
const PROBE_PATIENCE: Duration = Duration::from_secs(10);
const END_PATIENCE: Duration = Duration::from_secs(5);

pub type ConnectError = Box<dyn Error + Send + Sync>;

pub enum ServerTarget {
    /// It speaks on its standard input and output.
    Program(Box<Command>),
    /// A URL and its token. No request is redirected or repeated.
    Http(reqwest::Url, Option<Zeroizing<String>>),
}

#[derive(Clone)]
pub(crate) struct ServerNews {
    pub(crate) changes: watch::Sender<u64>,
    pub(crate) progress: broadcast::Sender<ProgressNotificationParam>,
}

impl ClientHandler for ServerNews {
    async fn on_tool_list_changed(&self, _: NotificationContext<RoleClient>) {
        self.changes.send_modify(|count| *count += 1);
    }

    async fn on_progress(&self, progress: ProgressNotificationParam, _: NotificationContext<RoleClient>) {
        // This fails if no call runs.
        self.progress.send(progress).ok();
    }
}

pub(crate) struct Connection {
    pub(crate) service: RunningService<RoleClient, ServerNews>,
    process: Option<Child>,
}

impl ServerTarget {
    /// A slow server gets both handshakes, and an older one may exit at the newer. So a second start uses only one.
    pub(crate) async fn connect(&mut self, news: &ServerNews) -> Result<Connection, ConnectError> {
        let (began, preferred_versions) = (Instant::now(), vec![ProtocolVersion::LATEST]);
        let either = ClientLifecycleMode::Auto {
            preferred_versions: preferred_versions.clone(),
            legacy_version: Some(ProtocolVersion::LATEST_WITH_INITIALIZE),
        };
        let first = match self.attempt(news, either).await? {
            Ok(connection) => return Ok(connection),
            Err(error) => error,
        };
        if began.elapsed() >= PROBE_PATIENCE
            && let Ok(connection) = self.attempt(news, ClientLifecycleMode::Discover { preferred_versions }).await?
        {
            return Ok(connection);
        }
        self.attempt(news, ClientLifecycleMode::Initialize).await?.or(Err(first))
    }

    /// Fails if the server stays silent, since another handshake would not help then.
    async fn attempt(
        &mut self,
        news: &ServerNews,
        mode: ClientLifecycleMode,
    ) -> Result<Result<Connection, ConnectError>, &'static str> {
        timeout(START_PATIENCE, self.open(news, mode)).await.map_err(|_| "it does not answer")
    }

    async fn open(&mut self, news: &ServerNews, mode: ClientLifecycleMode) -> Result<Connection, ConnectError> {
        let (service, process) = match self {
            Self::Program(command) => {
                let mut process = command.stdin(Stdio::piped()).stdout(Stdio::piped()).kill_on_drop(true).spawn()?;
                let pipes = process.stdout.take().map(numbers::wrapping).zip(process.stdin.take());
                (news.clone().serve_with_lifecycle(pipes.expect("both are pipes"), mode).await?, Some(process))
            }
            Self::Http(url, token) => {
                let mut http = reqwest::Client::builder()
                    .redirect(reqwest::redirect::Policy::none())
                    .retry(reqwest::retry::never());
                if url.scheme() == "http" {
                    http = http.no_proxy().tls_certs_only([]);
                }
                let mut config = StreamableHttpClientTransportConfig::with_uri(url.as_str());
                config.auth_header = token.as_ref().map(|token| token.to_string());
                config.reinit_on_expired_session = false;
                let transport = StreamableHttpClientTransport::with_client(http.build()?, config);
                (news.clone().serve_with_lifecycle(transport, mode).await?, None)
            }
        };
        subscribe(&service, news.changes.clone()).await?;
        // A cached list would hide that a tool has changed, or that the server is down.
        service.set_response_cache_config(ClientCacheConfig::disabled()).await;
        Ok(Connection { service, process })
    }
}

impl Connection {
    /// Ends the session, or closes the program's input. A program that does not exit gets SIGTERM, and then SIGKILL.
    pub(crate) async fn close(&mut self) -> io::Result<()> {
        self.service.close_with_timeout(END_PATIENCE).await?;
        let Some(process) = &mut self.process else {
            return Ok(());
        };
        for signal in [Signal::TERM, Signal::KILL] {
            if timeout(END_PATIENCE, process.wait()).await.is_err()
                && let Some(id) = process.id().and_then(|id| Pid::from_raw(id.cast_signed()))
            {
                kill_process(id, signal)?;
            }
        }
        process.wait().await.map(drop)
    }
}

/// From 2026-07-28 on, a server announces changes only to a subscriber.
async fn subscribe(server: &Peer<RoleClient>, changed: watch::Sender<u64>) -> Result<(), ServiceError> {
    let announces = server.peer_info().is_some_and(|info| {
        let tools = info.capabilities.tools.as_ref();
        info.protocol_version == ProtocolVersion::LATEST && tools.and_then(|it| it.list_changed) == Some(true)
    });
    if announces {
        let mut news = server.listen(SubscriptionFilter::builder().tools_list_changed().build()).await?;
        tokio::spawn(async move {
            while let Ok(Some(_)) = news.next().await {
                changed.send_modify(|count| *count += 1);
            }
        });
    }
    Ok(())
}
