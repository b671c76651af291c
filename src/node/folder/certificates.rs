//! Creates and renews the TLS certificates in a cluster's folder.

use std::path::{Path, PathBuf};

use aegis_files::secret;
use aegis_peers::ca;

use super::authority::{self, SeenBy};
use super::error::{FolderError, FolderResult};
use super::plan::{address, split_address};
use super::register::RecordedNode;
use super::{AUTHORITY, ClusterFolder, NodeFolderInput, NodeKeys, in_new_folder};

/// The files of a node's TLS certificates and their keys.
pub(super) const FILES: [(SeenBy, &str, &str); 2] =
    [(SeenBy::Nodes, "node.pem", "node-key.pem"), (SeenBy::Clients, "api.pem", "api-key.pem")];

impl NodeFolderInput {
    /// Creates a node's TLS certificates, and their keys unless the node has its `own`.
    pub(super) fn certify(&self, dir: &Path, id: u64, hosts: &[String], own: Option<&NodeKeys>) -> FolderResult<()> {
        for (seen_by, certificate, key) in FILES {
            let public = match (own, seen_by) {
                (Some(own), SeenBy::Nodes) => own.node_key.clone(),
                (Some(own), SeenBy::Clients) => own.api_key.clone(),
                (None, _) => {
                    let private = ca::new_key().map_err(FolderError::other)?;
                    secret::create(&dir.join(key), &private)?;
                    ca::public_key_of(&private).map_err(FolderError::other)?
                }
            };
            let text = authority::certify(&self.authority, id, hosts, seen_by, &public)?;
            secret::create_public(&dir.join(certificate), text.as_bytes())?;
        }
        Ok(())
    }
}

impl RecordedNode {
    /// The name or address at which the node is reached.
    fn host(&self) -> &str {
        split_address(&self.api_address).map_or(&self.api_address, |(host, _)| host)
    }

    /// Changes the host in the node's addresses. The ports stay the same.
    fn move_to(&mut self, host: &str) {
        let moved = |before: &str| split_address(before).map(|(_, port)| address(host, port));

        if let Some(api_address) = moved(&self.api_address) {
            self.api_address = api_address;
        }
        if let Some(peer_address) = self.peer_address.as_deref().and_then(moved) {
            self.peer_address = Some(peer_address);
        }
    }
}

impl ClusterFolder {
    /// Creates a new key and certificate for the cluster's authority. The old certificate stays in the file after the
    /// new one, so that nodes still trust what it has signed.
    pub fn renew_authority(&self) -> FolderResult<PathBuf> {
        let roots = self.read_roots()?;
        let new = authority::create(roots.genesis.cluster_id(), None)?;
        let both = [new.certificate.as_str(), &roots.authority.certificate].concat();
        for path in [self.authority(), self.operator().join(AUTHORITY)] {
            secret::replace_public(&path, &both)?;
        }
        secret::replace(&self.authority_key(), &new.key)?;
        Ok(self.authority())
    }

    /// Returns the hosts in the last certificates of a node, beginning with that of its addresses.
    pub fn hosts_of(&self, id: u64) -> FolderResult<Vec<String>> {
        let unknown = || FolderError::UnknownHost { dir: self.dir().to_owned(), node: id };
        let node = self.register()?.nodes.remove(&id).ok_or_else(unknown)?;
        Ok([vec![node.host().to_owned()], node.other_hosts].concat())
    }

    /// Creates new certificates for a node, in a separate folder, and new keys unless it has its `own`. Any `names` replace
    /// the names that all nodes share.
    pub fn renew(&self, id: u64, hosts: &[String], names: &[String], own: Option<&NodeKeys>) -> FolderResult<PathBuf> {
        let roots = self.read_roots()?;
        let mut register = self.register()?;
        register.rename(names);
        if let (Some(node), [host, others @ ..]) = (register.nodes.get_mut(&id), hosts) {
            node.move_to(host);
            node.other_hosts = others.to_vec();
        }
        let dir = self.dir().join(format!("renewed-{id}"));
        in_new_folder(&dir, || {
            let authority = roots.authority.certificate.as_bytes();
            secret::create_public(&dir.join(AUTHORITY), authority)?;
            roots.certify(&dir, id, &[hosts, &register.names].concat(), own)
        })?;
        register.write(&self.operator())?;
        Ok(dir)
    }
}
