//! The HTTP and WebSocket servers for clients.

use std::net::SocketAddr;
use std::num::NonZeroU32;
use std::sync::Arc;
use std::time::Duration;

use aegis_api::front::Fronts;
use aegis_api::{ApiSettings, Backend, Edge, EventLimits, RateLimits};
use aegis_config::{Config, PageOrigin};
use aegis_http::{HttpLimits, Security};
use anyhow::{Context, Result};
use http::HeaderValue;
use tokio::net::TcpListener;
use tokio::runtime::Handle;
use tokio::task::JoinHandle;
use tokio_util::sync::CancellationToken;

use super::address::listenable;
use crate::disk::file_budget::FileBudget;
use crate::observe::metrics;
use crate::setup::NodeSetup;

pub(crate) struct ClientServers {
    /// REST, metrics and health checks.
    api: JoinHandle<()>,
    /// WebSocket events.
    events: JoinHandle<()>,
    stop: CancellationToken,
}

impl ClientServers {
    /// Serves clients on `runtime`.
    pub(crate) async fn start(
        setup: &NodeSetup,
        backend: Arc<dyn Backend>,
        fronts: Fronts,
        runtime: &Handle,
    ) -> Result<Self> {
        let (config, exporter) = (Arc::clone(&setup.config), setup.metrics.clone());
        let certificate = Arc::clone(&setup.api_certificate);
        let traces = setup.traces.is_some();
        // A listener belongs to the runtime on which it was bound.
        let started = runtime.spawn(async move {
            let api = listen(config.api.listen, "api.listen").await?;
            let events = listen(config.api.events_listen, "api.events_listen").await?;
            let security = Security { tls: certificate.server_config()?, plain_http: config.api.plain_http };
            let settings = settings(&config, security, traces);
            let render = Box::new(move || metrics::render(&exporter));
            let stop = CancellationToken::new();
            let edge = Edge::new(backend, settings, render, stop.clone()).context("cannot serve clients")?;
            Ok(Self {
                api: tokio::spawn(Arc::clone(&edge).serve(api, fronts)),
                events: tokio::spawn(edge.serve_events(events)),
                stop,
            })
        });
        started.await.context("the task that starts the API server panicked")?
    }

    /// Completes when a server ends by itself, and returns its name.
    pub(crate) async fn ended(&mut self) -> &'static str {
        tokio::select! {
            _ = &mut self.api => "api",
            _ = &mut self.events => "events",
        }
    }

    /// Finishes the open requests, and stops.
    pub(crate) async fn stop(self) -> Result<()> {
        self.stop.cancel();
        self.api.await.context("the API's task failed")?;
        self.events.await.context("the event stream's task failed")
    }
}

pub(crate) async fn listen(address: SocketAddr, key: &str) -> Result<TcpListener> {
    TcpListener::bind(listenable(address)).await.with_context(|| format!("cannot listen at {address}; check `{key}`"))
}

fn settings(config: &Config, security: Security, traces: bool) -> ApiSettings {
    let api = &config.api;
    let files = FileBudget::granted(api);
    let ms = Duration::from_millis;
    let count = |count: u32| usize::try_from(count).unwrap_or(usize::MAX);
    ApiSettings {
        security: Some(security),
        traces,
        origins: api.origins.iter().map(header).collect(),
        public_url: api.public_url.clone().map(String::from),
        registrar_url: api.registrar_url.clone().map(String::from),
        trusted_proxies: api.trusted_proxies.iter().map(|network| network.0).collect(),
        // The rest of Raft's queue is for the node itself.
        writes_max: count(config.raft.proposals_max - config.raft.proposals_max.div_ceil(8)).max(1),
        rates: RateLimits {
            reads_per_minute: api.reads_per_minute.and_then(NonZeroU32::new),
            writes_per_minute: api.writes_per_minute.and_then(NonZeroU32::new),
            refusals_per_minute: NonZeroU32::new(api.refusals_per_minute),
        },
        reads_need_token: !api.open_reads,
        http: HttpLimits {
            connections_max: files.connections,
            header_bytes_max: api.header_bytes_max,
            header_timeout: ms(api.header_timeout_ms),
            body_timeout: ms(api.body_timeout_ms),
            request_timeout: ms(api.request_timeout_ms),
            write_timeout: ms(api.write_timeout_ms),
            linger: ms(api.linger_ms),
            drain_timeout: ms(api.drain_timeout_ms),
        },
        events: EventLimits {
            clients_max: files.subscribers,
            send_timeout: ms(api.subscriber_timeout_ms),
            ..EventLimits::default()
        },
        ..ApiSettings::new(config.cluster.admin_token_sha256)
    }
}

fn header(origin: &PageOrigin) -> HeaderValue {
    HeaderValue::from_str(origin.as_str()).expect("origins are visible ASCII")
}
