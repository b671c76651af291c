//! Serves the health checks and metrics of `registrar serve`, `notify serve` and `federation serve`.

use std::net::SocketAddr;
use std::pin::pin;
use std::time::Duration;

use aegis_client::Client;
use aegis_http::HttpService;
use aegis_probes::{ServiceHealth, Setback, WatchedTask};
use axum::Router;
use clap::Args;
use futures::FutureExt as _;
use tokio::net::TcpListener;
use tokio::task::JoinSet;
use tokio::time::{sleep, timeout};

use crate::connection::context::Context;
use crate::terminal::console::note_for_operator;
use crate::terminal::failure::Failure;

const CONNECTIONS_MAX: usize = 64;
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);
/// The pause between two checks of the cluster.
const CHECK_PAUSE: Duration = Duration::from_secs(5);
/// The service is not ready while a check takes longer than this. An election takes less.
const CHECK_TIME_MAX: Duration = Duration::from_secs(5);

#[derive(Debug, Args)]
pub(crate) struct SupervisionArgs {
    /// Serve /livez, /readyz and /metrics on this address, over plain HTTP and without a token
    #[arg(long, value_name = "ADDRESS", hide_short_help = true)]
    metrics_listen: Option<SocketAddr>,
}

/// The health of a service. It is served until this value is dropped.
pub(crate) struct Supervision {
    pub(crate) health: ServiceHealth,
    starting: Option<Setback>,
    tasks: JoinSet<()>,
}

impl SupervisionArgs {
    /// Begins to serve and to check the cluster, if there is an address. Call it before waiting for the cluster.
    pub(crate) async fn begin(
        &self,
        context: &mut Context<'_>,
        service: &'static str,
        client: &Client,
    ) -> Result<Supervision, Failure> {
        let health = ServiceHealth::default();
        let mut supervision = Supervision {
            starting: Some(health.task("start").setback()),
            health: health.clone(),
            tasks: JoinSet::new(),
        };
        let Some(address) = self.metrics_listen else {
            return Ok(supervision);
        };
        let unusable = Failure::context(format!("cannot listen on {address}"));
        let listener = TcpListener::bind(address)
            .await
            .map_err(|error| unusable(error).advise("choose another address with --metrics-listen"))?;
        let address = listener.local_addr().map_err(Failure::failed)?;
        context.console.note(format_args!("health checks and metrics are at http://{address}"));
        let cluster = health.task("cluster");
        let checks = check_cluster(client.in_all_spaces(), cluster.setback(), cluster);
        supervision.tasks.spawn(checks);
        let service = HttpService {
            name: "metrics",
            routes: aegis_probes::routes(service, health),
            uploads: Router::new(),
            listener,
            trusted_proxies: Vec::new(),
            connections_max: CONNECTIONS_MAX,
            request_timeout: REQUEST_TIMEOUT,
            stop: std::future::pending().boxed(),
        };
        supervision.tasks.spawn(service.serve());
        Ok(supervision)
    }
}

impl Supervision {
    /// Reports that the service has begun its work. Until then it is not ready.
    pub(crate) fn mark_started(&mut self) {
        self.starting.take();
    }
}

/// Keeps checking that a node allows reads and reaches a leader. A service without work would not notice otherwise.
async fn check_cluster(client: Client, unchecked: Setback, task: WatchedTask) {
    let (mut setback, mut had_failed) = (Some(unchecked), false);
    loop {
        let mut check = pin!(client.linearizable_status());
        let answer = match timeout(CHECK_TIME_MAX, &mut check).await {
            Ok(answer) => answer,
            // The check goes on, so that the client can try the other nodes.
            Err(_) => {
                task.record(&mut setback, true);
                check.await
            }
        };
        match (&answer, had_failed) {
            (Err(error), false) => note_for_operator(format!("cannot read the cluster: {error}")),
            (Ok(_), true) => note_for_operator("the cluster answers again".to_owned()),
            _ => {}
        }
        had_failed = answer.is_err();
        task.record(&mut setback, had_failed);
        sleep(CHECK_PAUSE).await;
    }
}
