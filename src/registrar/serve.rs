//! Runs a registrar on an HTTP server that the caller provides.

use std::sync::Arc;
use std::time::Duration;

use aegis_probes::ServiceHealth;
use axum::Router;
use futures::FutureExt as _;
use futures::future::BoxFuture;
use ipnet::IpNet;
use tokio::net::TcpListener;

use crate::provider::chain;
use crate::routes::{routes, uploads};
use crate::server::RegistrarServer;

/// The most connections at a time, from the proxy or from clients on this machine.
const CONNECTIONS_MAX: usize = 256;
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

/// Serves HTTP, and ends once all connections are closed. The program passes in the server of its nodes, so the
/// registrar has the same limits on heads and bodies without depending on the API.
pub type ServeHttp = fn(HttpService) -> BoxFuture<'static, ()>;

/// The input of an HTTP server.
pub struct HttpService {
    /// The listener's name in logs.
    pub name: &'static str,
    pub routes: Router,
    /// Routes that read their bodies themselves.
    pub uploads: Router,
    pub listener: TcpListener,
    /// The proxies whose headers name the client.
    pub trusted_proxies: Vec<IpNet>,
    pub connections_max: usize,
    /// A client must send a request's head within this time, and then its body within the same time.
    pub request_timeout: Duration,
    /// The server stops when this future ends.
    pub stop: BoxFuture<'static, ()>,
}

impl RegistrarServer {
    /// Serves until `stop` ends. `note` gets the messages for the operator.
    pub async fn serve(
        self,
        serve_http: ServeHttp,
        listener: TcpListener,
        stop: impl Future<Output = ()> + Send + 'static,
        health: &ServiceHealth,
        note: impl Fn(String),
    ) {
        let _without_mail = self
            .mail
            .folder
            .prepare(&self.public_url)
            .err()
            .map(|error| {
                note(format!("members cannot get mail: {}", chain(&error)));
                health.chore("mail_folder").setback()
            });
        let (keys, deletion) = (health.chore("waiting_keys"), health.chore("deletion"));
        let registrar = Arc::new(self);
        let service = HttpService {
            name: "registrar",
            routes: routes(Arc::clone(&registrar)),
            uploads: uploads(Arc::clone(&registrar)),
            listener,
            trusted_proxies: Vec::new(),
            connections_max: CONNECTIONS_MAX,
            request_timeout: REQUEST_TIMEOUT,
            stop: stop.boxed(),
        };
        tokio::select! {
            () = serve_http(service) => {}
            () = registrar.watch_devices(&keys, &deletion, &note) => {}
            () = registrar.watch_invitees(&deletion, &note) => {}
            () = registrar.watch_addresses(&deletion, &note) => {}
        }
    }
}
