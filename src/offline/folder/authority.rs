//! Creates the cluster's certificate authority, and the certificates of nodes.

use aegis_config::certificate_digests;
use aegis_crypto::Digest;
use aegis_peers::ca::{Ca, HostName};
use aegis_peers::{ClusterId, NodeId};
use anyhow::{Context as _, Result};
use zeroize::Zeroizing;

/// The peers that check a certificate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SeenBy {
    Nodes,
    /// Clients of the API, including browsers.
    Clients,
}

/// A certificate with its private key, both as PEM.
pub(super) struct Credential {
    pub(super) certificate: String,
    /// The private key (PKCS#8).
    pub(super) key: Zeroizing<String>,
}

impl Credential {
    /// Returns the text of each certificate. An authority's file has the newest first.
    pub(super) fn certificates(&self) -> impl Iterator<Item = String> {
        let blocks = self.certificate.split_inclusive("-----END CERTIFICATE-----");
        blocks.filter_map(|block| Some(format!("{}\n", &block[block.find("-----BEGIN CERTIFICATE-----")?..])))
    }

    pub(super) fn without(&self, dropped: &[Digest]) -> String {
        self.certificates().filter(|it| certificate_digests(it).iter().all(|it| !dropped.contains(it))).collect()
    }

    /// Returns the certificate that belongs to the key.
    pub(super) fn own_certificate(&self) -> Result<String> {
        let own = self.certificates().find(|it| Ca::from_pem(it, &self.key).is_ok());
        own.context("ca.pem has no certificate for the key in ca-key.pem")
    }
}

/// Creates the authority, or renews it if there is a `key`.
pub(super) fn create(cluster_id: Digest, key: Option<&str>) -> Result<Credential> {
    let cluster = ClusterId(*cluster_id.as_bytes());
    let authority = match key {
        Some(key) => Ca::renew(cluster, key)?,
        None => Ca::generate(cluster)?,
    };
    Ok(Credential { certificate: authority.certificate_pem().to_owned(), key: authority.key_pem() })
}

pub(super) fn sign(authority: &Credential, statement: &[u8]) -> Result<Vec<u8>> {
    Ok(Ca::from_pem(&authority.certificate, &authority.key)?.sign_statement(statement)?)
}

/// Returns the certificate of a public key, both as PEM.
pub(super) fn certify(
    authority: &Credential,
    node: u64,
    hosts: &[String],
    seen_by: SeenBy,
    key: &str,
) -> Result<String> {
    let authority = Ca::from_pem(&authority.certificate, &authority.key)?;
    let node = NodeId::new(node).context("node ids start at 1")?;
    let hosts = hosts.iter().map(|host| host.parse()).collect::<Result<Vec<HostName>, _>>()?;
    Ok(match seen_by {
        SeenBy::Nodes => authority.certify_node(node, &hosts, key),
        SeenBy::Clients => authority.certify_api(node, &hosts, key),
    }?)
}
