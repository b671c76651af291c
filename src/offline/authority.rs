//! Creates the cluster's certificate authority, and the certificates of nodes.

use aegis_cli::{Credential, Failure, SeenBy};
use aegis_crypto::Digest;
use aegis_peers::ca::{Ca, HostName};
use aegis_peers::{ClusterId, NodeId};
use anyhow::{Context as _, Result};

/// Creates the authority, or renews it if there is a `key`.
pub(crate) fn create(cluster_id: Digest, key: Option<&str>) -> Result<Credential, Failure> {
    let cluster = ClusterId(*cluster_id.as_bytes());
    let authority = match key {
        Some(key) => Ca::renew(cluster, key),
        None => Ca::generate(cluster),
    };
    let authority = authority.map_err(Failure::failed)?;
    Ok(Credential {
        certificate: authority.certificate_pem().to_owned(),
        key: authority.key_pem(),
    })
}

pub(crate) fn issue_certificate(
    authority: &Credential,
    node: u64,
    hosts: &[String],
    seen_by: SeenBy,
) -> Result<Credential, Failure> {
    let issue = || -> Result<Credential> {
        let authority = Ca::from_pem(&authority.certificate, &authority.key)?;
        let node = NodeId::new(node).context("node ids start at 1")?;
        let hosts = hosts
            .iter()
            .map(|host| host.parse())
            .collect::<Result<Vec<HostName>, _>>()?;
        let issued = match seen_by {
            SeenBy::Nodes => authority.issue(node, &hosts),
            SeenBy::Clients => authority.issue_for_clients(node, &hosts),
        }?;
        Ok(Credential {
            certificate: issued.certificate_pem,
            key: issued.key_pem,
        })
    };
    issue().map_err(Failure::failed)
}
