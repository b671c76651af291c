//! Creates and renews the TLS certificates in a cluster's folder.

use std::path::{Path, PathBuf};

use aegis_files::secret;

use super::authority::{self, SeenBy};
use super::error::{FolderError, FolderResult};
use super::plan::{address, split_address};
use super::register::RecordedNode;
use super::{AUTHORITY, ClusterFolder, NodeFolderInput, in_new_folder};

/// The files of a node's TLS certificates and their keys.
const FILES: [(SeenBy, &str, &str); 2] = [
    (SeenBy::Nodes, "node.pem", "node-key.pem"),
    (SeenBy::Clients, "api.pem", "api-key.pem"),
];

impl NodeFolderInput<'_> {
    /// Creates a node's TLS certificates and their keys.
    pub(super) fn certify(&self, dir: &Path, id: u64, hosts: &[String]) -> FolderResult<()> {
        for (seen_by, certificate, key) in FILES {
            let credential = authority::issue_certificate(&self.authority, id, hosts, seen_by)?;
            secret::create_public(&dir.join(certificate), credential.certificate.as_bytes())?;
            secret::create(&dir.join(key), &credential.key)?;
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

    /// Creates new certificates and keys for a node, in a separate folder. The certificates name these hosts, or by
    /// default the node's last host.
    pub fn renew(&self, id: u64, hosts: &[String]) -> FolderResult<PathBuf> {
        let roots = self.read_roots()?;
        let mut register = self.register()?;
        let known = register.nodes.get_mut(&id);
        let hosts = match (hosts, known) {
            ([], None) => {
                let dir = self.dir().to_owned();
                return Err(FolderError::UnknownHost { dir, node: id });
            }
            ([], Some(node)) => vec![node.host().to_owned()],
            (hosts, known) => {
                if let (Some(node), Some(host)) = (known, hosts.first()) {
                    node.move_to(host);
                }
                hosts.to_vec()
            }
        };
        let dir = self.dir().join(format!("renewed-{id}"));
        in_new_folder(&dir, || {
            let authority = roots.authority.certificate.as_bytes();
            secret::create_public(&dir.join(AUTHORITY), authority)?;
            roots.certify(&dir, id, &hosts)
        })?;
        register.write(&self.operator())?;
        Ok(dir)
    }
}
