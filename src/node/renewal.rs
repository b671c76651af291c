//! Reloads the certificates of a running node.

use std::sync::Arc;

use aegis_config::Config;
use aegis_ledger::Genesis;
use aegis_peers::Endpoint;
use anyhow::{Context, Result};
use tokio::sync::watch;

use super::api_certificate::ApiCertificate;
use super::setup::{NodeSetup, read_credentials};
use crate::observe::metrics::gauges;
use crate::observe::readings::CertificatesInUse;

#[derive(Clone)]
pub(super) struct Renewal {
    config: Arc<Config>,
    genesis: Arc<Genesis>,
    endpoint: Arc<Endpoint>,
    api_certificate: Arc<ApiCertificate>,
    certificates: watch::Sender<CertificatesInUse>,
}

impl Renewal {
    pub(super) fn new(setup: &NodeSetup, endpoint: Arc<Endpoint>) -> Self {
        Self {
            config: Arc::clone(&setup.config),
            genesis: Arc::clone(&setup.genesis),
            endpoint,
            api_certificate: Arc::clone(&setup.api_certificate),
            certificates: setup.certificates.clone(),
        }
    }

    /// Reads the certificates for other nodes and for clients again. New connections use them, and connections with
    /// nodes that are no longer trusted are closed. If one of them cannot be used, both old ones stay in use.
    pub(super) fn renew(&self) -> Result<()> {
        let (credentials, in_use) = read_credentials(&self.config, &self.genesis)?;
        let for_clients = self.api_certificate.successor()?;
        let until = credentials.not_after();
        self.endpoint.renew(credentials).context("the new certificate belongs to another node")?;
        gauges::certificate_ends(until);
        self.api_certificate.replace(for_clients);
        self.certificates.send_replace(in_use);
        Ok(())
    }
}
