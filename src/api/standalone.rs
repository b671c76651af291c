//! An HTTP server for programs that are not nodes, like the registrar. It has the same limits as a node's listener.

use axum::middleware::from_fn;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

use crate::problem::Problem;
use crate::server::body::BODY_BYTES_MAX;
use crate::server::connection::{HttpServer, Protocols};
use crate::server::receive::receive;
use crate::server::reply::{CommonHeaders, problem_bytes};
use crate::settings::HttpLimits;
use crate::shares::LimitedResource;

/// Serves `app` until `stop` ends, and returns once all connections are closed. Request bodies must be JSON of at most
/// 64 KiB. The app gets a request after its whole body has arrived. The routes of `uploads` get the body as it arrives,
/// and must limit its size and its time themselves.
pub async fn serve_standalone(
    name: &'static str,
    app: axum::Router,
    uploads: axum::Router,
    limits: HttpLimits,
    listener: TcpListener,
    stop: impl Future<Output = ()>,
) {
    // Enough memory for one body on each connection.
    let memory = LimitedResource::per_holder(limits.connections_max.saturating_mul(BODY_BYTES_MAX));
    let receive = from_fn(move |request, next| receive(limits, memory.clone(), request, next));
    let http = HttpServer {
        shortcut: None,
        name,
        app: app.layer(receive).merge(uploads),
        limits,
        protocols: Protocols::new(&limits),
        security: None,
        trusted_proxies: Vec::new(),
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
