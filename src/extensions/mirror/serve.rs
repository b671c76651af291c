//! Runs the HTTP server of a mirror.

use std::time::Duration;

use aegis_http::HttpService;
use ipnet::IpNet;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

use crate::handle::MirrorHandle;
use crate::server::MirrorRoutes;

/// The most connections from one address. Behind a proxy, all come from the proxy.
const CONNECTIONS_MAX: usize = 1_024;
/// Neighbours call once a minute, and should find their connection still open.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(90);

/// Serves the copy until `stop` is cancelled, and returns once all connections are closed.
pub async fn serve(mirror: MirrorHandle, listener: TcpListener, trusted_proxies: Vec<IpNet>, stop: CancellationToken) {
    let routes = MirrorRoutes::of(mirror);
    let service = HttpService {
        name: "mirror",
        routes: routes.with_bodies,
        uploads: routes.without_bodies,
        listener,
        trusted_proxies,
        connections_max: CONNECTIONS_MAX,
        request_timeout: REQUEST_TIMEOUT,
        stop: Box::pin(stop.cancelled_owned()),
    };
    service.serve().await;
}
