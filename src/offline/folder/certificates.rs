//! Creates and renews the TLS certificates in a cluster's folder.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use aegis_config::certificate_digests;
use aegis_crypto::Digest;
use aegis_files::secret;
use aegis_peers::ca::{self, Ca};
use anyhow::Context as _;

use super::authority::{self, SeenBy};
use super::error::{FolderError, FolderResult};
use super::plan::{address, split_address};
use super::register::RecordedNode;
use super::{AUTHORITY, ClusterFolder, NodeFolderInput, NodeKeys, in_new_folder, read_public};

pub(super) const NODE_KEY: &str = "node-key.pem";

/// The files of a node's TLS certificates and their keys.
pub(super) const FILES: [(SeenBy, &str, &str); 2] =
    [(SeenBy::Nodes, "node.pem", NODE_KEY), (SeenBy::Clients, "api.pem", "api-key.pem")];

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
        self.write_public(AUTHORITY, both.as_bytes())?;
        secret::replace(&self.authority_key(), &new.key)?;
        Ok(self.authority())
    }

    /// Removes the certificates of all authorities but the one whose key the folder has.
    pub fn drop_old_authorities(&self) -> FolderResult<()> {
        self.write_public(AUTHORITY, self.read_roots()?.authority.own_certificate()?.as_bytes())
    }

    pub fn authorities(&self) -> FolderResult<Authorities> {
        let authority = self.read_roots()?.authority;
        let own = authority.own_certificate()?;
        let created_at = Ca::from_pem(&own, &authority.key).map_err(FolderError::other)?.created_at();
        Ok(Authorities {
            all: certificate_digests(&authority.certificate),
            own: certificate_digests(&own)[0],
            created_at,
        })
    }

    /// Creates a folder with the file of the authorities for a node. It replaces the files of an earlier renewal.
    pub fn stage_authorities(&self, id: u64, dropped: &[Digest]) -> FolderResult<PathBuf> {
        let dir = self.dir().join(format!("renewed-{id}"));
        let own_files = FILES.iter().flat_map(|(_, certificate, key)| [*certificate, *key]).chain([AUTHORITY]);
        for file in own_files.map(|name| dir.join(name)).filter(|file| file.exists()) {
            fs::remove_file(&file).with_context(|| format!("cannot remove {}", file.display()))?;
        }
        let text = self.read_roots()?.authority.without(dropped);
        in_new_folder(&dir, || Ok(secret::create_public(&dir.join(AUTHORITY), text.as_bytes())?))?;
        Ok(dir)
    }

    /// Returns the hosts in the last certificates of a node, beginning with that of its addresses.
    pub fn hosts_of(&self, id: u64) -> FolderResult<Vec<String>> {
        let unknown = || FolderError::UnknownHost { dir: self.dir().to_owned(), node: id };
        let node = self.register()?.nodes.remove(&id).ok_or_else(unknown)?;
        Ok([vec![node.host().to_owned()], node.other_hosts].concat())
    }

    /// Creates new certificates for a node in `dir`, and new keys unless it has its `own`. Any `names` replace the names that
    /// all nodes share. Returns the digest of the certificate that other nodes see.
    pub fn renew(
        &self,
        dir: &Path,
        id: u64,
        (hosts, names): (&[String], &[String]),
        own: Option<&NodeKeys>,
    ) -> FolderResult<Digest> {
        let roots = self.read_roots()?;
        let mut register = self.register()?;
        register.rename(names);
        if let (Some(node), [host, others @ ..]) = (register.nodes.get_mut(&id), hosts) {
            node.move_to(host);
            node.other_hosts = others.to_vec();
        }
        roots.certify(dir, id, &[hosts, &register.names].concat(), own)?;
        register.write(&self.operator())?;
        Ok(certificate_digests(&read_public(&dir.join(FILES[0].1))?)[0])
    }
}

/// The certificate authorities in the operator's folder.
pub struct Authorities {
    /// The newest comes first.
    pub all: Vec<Digest>,
    /// The one whose key the folder has, and the time at which that was created.
    pub own: Digest,
    pub created_at: SystemTime,
}

impl Authorities {
    /// Returns the authorities that a node has dropped, or `None` if it trusts none of them. Those before the first that it
    /// trusts are new to it.
    pub fn dropped_by(&self, trusted: &[Digest]) -> Option<Vec<Digest>> {
        let first = self.all.iter().position(|it| trusted.contains(it))?;
        Some(self.all[first..].iter().copied().filter(|it| !trusted.contains(it)).collect())
    }
}
