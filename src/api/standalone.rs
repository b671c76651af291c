//! An HTTP server for programs that are not nodes, like the registrar. It has the same limits as a node's listener.

use axum::extract::Request;
use axum::middleware::{from_fn, map_request};
use ipnet::IpNet;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

use crate::problem::Problem;
use crate::server::body::BODY_BYTES_MAX;
use crate::server::connection::{HttpServer, Protocols};
use crate::server::dispatch::RequestSource;
use crate::server::receive::receive;
use crate::server::reply::{CommonHeaders, problem_bytes};
use crate::settings::HttpLimits;
use crate::shares::LimitedResource;

/// Serves `app` until `stop` ends, and returns once all connections are closed. Request bodies must be JSON of at most
/// 64 KiB. The app gets a request after its whole body has arrived. The routes of `uploads` get the body as it arrives,
/// and must limit its size and its time themselves. Each request has the client's address as an extension of the type
/// [`IpAddr`](std::net::IpAddr).
pub async fn serve_standalone(
    name: &'static str,
    app: axum::Router,
    uploads: axum::Router,
    limits: HttpLimits,
    trusted_proxies: Vec<IpNet>,
    listener: TcpListener,
    stop: impl Future<Output = ()>,
) {
    // Enough memory for one body on each connection.
    let memory = LimitedResource::per_holder(limits.connections_max.saturating_mul(BODY_BYTES_MAX));
    let receive = from_fn(move |request, next| receive(limits, memory.clone(), request, next));
    let http = HttpServer {
        shortcut: None,
        name,
        app: app
            .layer(receive)
            .merge(uploads)
            .layer(map_request(name_client)),
        limits,
        protocols: Protocols::new(&limits),
        security: None,
        trusted_proxies,
        refusal: Box::new(|problem: &Problem| {
            problem_bytes(
                problem,
                CommonHeaders {
                    closes_connection: true,
                    ..CommonHeaders::default()
                },
            )
        }),
    };
    let stopping = CancellationToken::new();
    let stopped = async {
        stop.await;
        stopping.cancel();
    };
    tokio::join!(http.serve(listener, stopping.clone()), stopped);
}

async fn name_client(mut request: Request) -> Request {
    let source = request.extensions().get::<RequestSource>();
    if let Some(client) = source.map(|source| source.client) {
        request.extensions_mut().insert(client);
    }
    request
}
