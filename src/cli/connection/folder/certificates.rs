//! Creates and renews the TLS certificates in a cluster's folder.

use std::path::{Path, PathBuf};

use aegis_files::secret;

use super::plan::{address, split_address};
use super::{AUTHORITY, ClusterFolder, NodeFolderInput, in_new_folder};
use crate::connection::register::RecordedNode;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::local::{Local, SeenBy};

/// The files of a node's TLS certificates and their keys.
const FILES: [(SeenBy, &str, &str); 2] = [
    (SeenBy::Nodes, "node.pem", "node-key.pem"),
    (SeenBy::Clients, "api.pem", "api-key.pem"),
];

impl NodeFolderInput<'_> {
    /// Creates a node's TLS certificates and their keys.
    pub(super) fn certify(&self, dir: &Path, id: u64, hosts: &[String]) -> Result<(), Failure> {
        for (seen_by, certificate, key) in FILES {
            let credential = self
                .local
                .issue_certificate(&self.authority, id, hosts, seen_by)?;
            secret::create_public(&dir.join(certificate), credential.certificate.as_bytes())
                .map_err(Failure::failed)?;
            secret::create(&dir.join(key), &credential.key).map_err(Failure::failed)?;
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
    pub(crate) fn renew_authority(&self, local: &dyn Local) -> Result<PathBuf, Failure> {
        let roots = self.read_roots(local)?;
        let new = local.new_authority(roots.genesis.cluster_id(), None)?;
        let both = [new.certificate.as_str(), &roots.authority.certificate].concat();
        for path in [self.authority(), self.operator().join(AUTHORITY)] {
            secret::replace_public(&path, &both).map_err(Failure::failed)?;
        }
        secret::replace(&self.authority_key(), &new.key).map_err(Failure::failed)?;
        Ok(self.authority())
    }

    /// Creates new certificates and keys for a node, in a separate folder. The certificates name these hosts, or by
    /// default the node's last host.
    pub(crate) fn renew(
        &self,
        local: &dyn Local,
        id: u64,
        hosts: &[String],
    ) -> Result<PathBuf, Failure> {
        let roots = self.read_roots(local)?;
        let mut register = self.register()?;
        let known = register.nodes.get_mut(&id);
        let hosts = match (hosts, known) {
            ([], None) => {
                let unknown = format_args!(
                    "{} has no record of the address of node {id}",
                    self.dir().display()
                );
                return Err(Failure::say(Exit::Usage, unknown)
                    .advise("pass the node's host name or IP address with --host"));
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
            secret::create_public(&dir.join(AUTHORITY), authority).map_err(Failure::failed)?;
            roots.certify(&dir, id, &hosts)
        })?;
        register.write(&self.operator())?;
        Ok(dir)
    }
}
