//! A node reads the genesis document and its certificates before it opens its data folder.

use std::io;
use std::path::{Path, PathBuf};
use std::sync::Arc;

use aegis_api::metrics::Exporter;
use aegis_config::Config;
use aegis_crypto::SecretKey;
use aegis_files::secret::{self, SecretError};
use aegis_ledger::Genesis;
use aegis_peers::Credentials;
use anyhow::{Context, Result, bail, ensure};

use super::api_certificate::ApiCertificate;
use crate::observe::metrics::{Observers, gauges};
use crate::observe::traces::Traces;

/// The settings of a node, and where its parts report to.
pub(crate) struct NodeSetup {
    pub(super) config: Arc<Config>,
    pub(super) genesis: Arc<Genesis>,
    pub(super) api_certificate: Arc<ApiCertificate>,
    pub(super) observers: Observers,
    pub(super) metrics: Exporter,
    pub(super) traces: Option<Arc<Traces>>,
}

impl NodeSetup {
    /// Also returns the credentials for connections to other nodes.
    pub(super) fn read(config: Config, metrics: Exporter, traces: Option<Arc<Traces>>) -> Result<(Self, Credentials)> {
        let observers = Observers::new(traces.clone());
        let genesis = Arc::new(read_genesis(&config.cluster.genesis)?);
        let credentials = read_credentials(&config, &genesis)?;
        gauges::certificate_ends(credentials.not_after());
        gauges::settings(&config);
        let api_certificate = ApiCertificate::read(&config)?;
        api_certificate.announce()?;
        let setup = Self { config: Arc::new(config), genesis, api_certificate, observers, metrics, traces };
        Ok((setup, credentials))
    }
}

pub(crate) fn read_genesis(path: &Path) -> Result<Genesis> {
    let bytes = std::fs::read(path).with_context(|| format!("cannot read the genesis document {}", path.display()))?;
    Genesis::parse(bytes)
        .with_context(|| format!("{} is not a genesis document that this version can read", path.display()))
}

pub(crate) fn read_credentials(config: &Config, genesis: &Genesis) -> Result<Credentials> {
    let read =
        |path: &PathBuf| std::fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()));
    let key = secret::read_certificate_key(&config.peers.key)?;
    let credentials = Credentials::from_pem(&read(&config.peers.authority)?, &read(&config.peers.certificate)?, &key)
        .context("the node's certificate cannot be used")?;
    let (certified, configured) = (credentials.node_id().get(), config.node.id);
    ensure!(certified == configured, "the certificate is for node {certified}, but `node.id` is {configured}");
    let (certified, configured) = (credentials.cluster_id().0, *genesis.cluster_id().as_bytes());
    ensure!(certified == configured, "the certificate and the genesis document belong to different clusters");
    Ok(credentials)
}

pub(crate) fn read_seat_key(path: &Path) -> Result<SecretKey> {
    match secret::read_key(path) {
        Err(SecretError::Read { source, .. }) if source.kind() == io::ErrorKind::NotFound => bail!(
            "the key of this node's seat, {0}, is missing. If it is lost, make a new one with `aegis keygen {0}`, start the \
             node, and propose that key with `aegis committee rotate-key SEAT --public-key JWK`",
            path.display()
        ),
        key => Ok(key?),
    }
}
