//! Answers the probes of a node that still waits for its files.

use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use aegis_answers::node::LIVEZ;
use aegis_http::{HttpService, Security};
use aegis_peers::ca::Ca;
use aegis_peers::{ClusterId, NodeId};
use anyhow::{Context as _, Result};
use axum::Router;
use axum::routing::get;
use futures::FutureExt as _;
use futures::future::{BoxFuture, pending};
use http::StatusCode;
use rustls::ServerConfig;
use rustls::pki_types::pem::PemObject as _;
use rustls::pki_types::{CertificateDer, PrivateKeyDer};

use crate::servers::listen;

const CONNECTIONS_MAX: usize = 16;
const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);
const WAITS: &str = "this node waits for its files\n";

/// Answers `/livez` with 200 and all else with 503, until it is dropped. Probes check no certificate, so it shows one that
/// nobody trusts.
pub async fn answer_probes(address: SocketAddr) -> Result<BoxFuture<'static, ()>> {
    let node = NodeId::new(1).context("node ids start at 1")?;
    let issued = Ca::generate(ClusterId([0; 32]))?.issue_for_clients(node, &[])?;
    let tls = ServerConfig::builder_with_provider(rustls::crypto::aws_lc_rs::default_provider().into());
    let tls = tls.with_safe_default_protocol_versions()?.with_no_client_auth().with_single_cert(
        vec![CertificateDer::from_pem_slice(issued.certificate_pem.as_bytes())?],
        PrivateKeyDer::from_pem_slice(issued.key_pem.as_bytes())?,
    )?;
    let service = HttpService {
        name: "waiting",
        routes: Router::new(),
        uploads: Router::new()
            .route(LIVEZ.template(), get(async || WAITS))
            .fallback(async || (StatusCode::SERVICE_UNAVAILABLE, WAITS)),
        listener: listen(address, "--wait-listen").await?,
        trusted_proxies: Vec::new(),
        connections_max: CONNECTIONS_MAX,
        request_timeout: REQUEST_TIMEOUT,
        stop: pending().boxed(),
    };
    Ok(service.serve_with(Some(Security { tls: Arc::new(tls), plain_http: true })))
}
