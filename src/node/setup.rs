//! A node reads the genesis document and its certificates before it opens its data folder.

use std::path::{Path, PathBuf};
use std::sync::Arc;

use aegis_api::metrics::Exporter;
use aegis_config::{Config, certificate_digests};
use aegis_files::{secret, text};
use aegis_ledger::Genesis;
use aegis_peers::Credentials;
use anyhow::{Context, Result, ensure};
use tokio::sync::watch;

use super::api_certificate::ApiCertificate;
use crate::observe::metrics::{Observers, gauges};
use crate::observe::readings::CertificatesInUse;
use crate::observe::traces::Traces;

/// The settings of a node, and where its parts report to.
#[derive(Clone)]
pub(crate) struct NodeSetup {
    pub(super) config: Arc<Config>,
    pub(super) genesis: Arc<Genesis>,
    pub(super) api_certificate: Arc<ApiCertificate>,
    pub(super) certificates: watch::Sender<CertificatesInUse>,
    pub(super) observers: Observers,
    pub(super) metrics: Exporter,
    pub(super) traces: Option<Arc<Traces>>,
}

impl NodeSetup {
    /// Also returns the credentials for connections to other nodes.
    pub(super) fn read(config: Config, metrics: Exporter, traces: Option<Arc<Traces>>) -> Result<(Self, Credentials)> {
        let observers = Observers::new(traces.clone());
        let genesis = Arc::new(read_genesis(&config.cluster.genesis)?);
        let (credentials, certificates) = read_credentials(&config, &genesis)?;
        gauges::certificate_ends(credentials.not_after());
        gauges::settings(&config);
        let api_certificate = ApiCertificate::read(&config)?;
        api_certificate.announce()?;
        let certificates = watch::Sender::new(certificates);
        let setup =
            Self { config: Arc::new(config), genesis, api_certificate, certificates, observers, metrics, traces };
        Ok((setup, credentials))
    }
}

pub fn read_genesis(path: &Path) -> Result<Genesis> {
    let issued =
        text::read_issued(path).with_context(|| format!("cannot read the genesis document {}", path.display()))?;
    Genesis::parse(issued.into())
        .with_context(|| format!("{} is not a genesis document that this version can read", path.display()))
}

pub fn read_credentials(config: &Config, genesis: &Genesis) -> Result<(Credentials, CertificatesInUse)> {
    let read = |path: &PathBuf| text::read(path).with_context(|| format!("cannot read {}", path.display()));
    let key = secret::read_certificate_key(&config.peers.key)?;
    let (authorities, own) = (read(&config.peers.authority)?, read(&config.peers.certificate)?);
    let credentials =
        Credentials::from_pem(&authorities, &own, &key).context("the node's certificate cannot be used")?;
    let (certified, configured) = (credentials.node_id().get(), config.node.id);
    ensure!(certified == configured, "the certificate is for node {certified}, but `node.id` is {configured}");
    let (certified, configured) = (credentials.cluster_id().0, *genesis.cluster_id().as_bytes());
    ensure!(certified == configured, "the certificate and the genesis document belong to different clusters");
    let own = certificate_digests(&own).first().copied();
    Ok((credentials, CertificatesInUse { authorities: certificate_digests(&authorities), own }))
}
