//! Runs a registrar: its HTTP server and its chores.

use std::sync::Arc;
use std::time::Duration;

use aegis_client::others::with_causes;
use aegis_http::{HttpService, Security};
use aegis_probes::ServiceHealth;
use futures::FutureExt as _;
use tokio::net::TcpListener;

use crate::routes::{routes, uploads};
use crate::server::RegistrarServer;

/// The most connections at a time, from the proxy or from clients on this machine.
const CONNECTIONS_MAX: usize = 256;
const REQUEST_TIMEOUT: Duration = Duration::from_secs(10);

impl RegistrarServer {
    /// Serves until `stop` ends. `note` gets the messages for the operator.
    pub async fn serve(
        self,
        listener: TcpListener,
        security: Option<Security>,
        stop: impl Future<Output = ()> + Send + 'static,
        health: &ServiceHealth,
        note: impl Fn(String),
    ) {
        let _without_mail = self.mail.folder.prepare(&self.public_url).err().map(|error| {
            note(format!("members cannot get mail: {}", with_causes(&error)));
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
            () = service.serve_with(security) => {}
            () = registrar.watch_devices(&keys, &deletion, &note) => {}
            () = registrar.watch_invitees(&deletion, &note) => {}
            () = registrar.watch_addresses(&deletion, &note) => {}
        }
    }
}
