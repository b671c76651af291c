//! An HTTP server for programs that are not nodes, like the registrar. It has the same limits as a node's listener.

#[cfg(test)]
mod tests;

use std::time::Duration;

use axum::Router;
use axum::body::Body;
use axum::middleware::from_fn;
use futures::FutureExt as _;
use futures::future::BoxFuture;
use ipnet::IpNet;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;
use tower::ServiceExt as _;

use crate::body::BODY_BYTES_MAX;
use crate::connection::{HttpServer, Protocols};
use crate::limits::HttpLimits;
use crate::listener::ConnectionCounts;
use crate::problem::HttpRefusal;
use crate::receive::receive;
use crate::secure::Security;
use crate::shares::LimitedResource;

/// Routes, and how they are served. Each request has the client's address as an extension of the type
/// [`IpAddr`](std::net::IpAddr).
pub struct HttpService {
    /// The listener's name in logs.
    pub name: &'static str,
    /// These routes get a request after its whole body has arrived, which must be JSON of at most 64 KiB.
    pub routes: Router,
    /// These routes get the body as it arrives, and must limit its size and its time themselves.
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

impl HttpService {
    /// Serves until `stop` ends, and returns once all connections are closed.
    // The code of an `async fn` would be compiled in the caller's crate, which may not be optimised.
    pub fn serve(self) -> BoxFuture<'static, ()> {
        self.serve_with(None)
    }

    /// Like [`serve`](Self::serve), with TLS if there is `security`.
    pub fn serve_with(self, security: Option<Security>) -> BoxFuture<'static, ()> {
        let limits = HttpLimits {
            connections_max: self.connections_max,
            header_timeout: self.request_timeout,
            body_timeout: self.request_timeout,
            ..HttpLimits::default()
        };
        // Enough memory for one body on each connection.
        let memory = LimitedResource::per_holder(limits.connections_max.saturating_mul(BODY_BYTES_MAX));
        let receive = from_fn(move |request, next| {
            let answered = receive(limits, memory.clone(), request, next);
            answered.map(|answer| answer.unwrap_or_else(|refusal| refusal.answer().map(Body::from)))
        });
        let app = self.routes.layer(receive).merge(self.uploads);
        let http = HttpServer {
            name: self.name,
            handler: Box::new(move |mut request, source, _| {
                request.extensions_mut().insert(source);
                request.extensions_mut().insert(source.client);
                app.clone().oneshot(request).map(|Ok(answer)| answer).boxed()
            }),
            counts: ConnectionCounts { open: metrics::Gauge::noop(), refused: metrics::Counter::noop() },
            limits,
            protocols: Protocols::new(&limits),
            security,
            trusted_proxies: self.trusted_proxies,
            refusal: Box::new(HttpRefusal::answer),
        };
        Box::pin(async move {
            let stopping = CancellationToken::new();
            let stopped = self.stop.map(|()| stopping.cancel());
            tokio::join!(http.serve(self.listener, stopping.clone()), stopped);
        })
    }
}
