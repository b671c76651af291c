//! Brings the machines of nodes to a goal: it surveys all of them, compares, and delivers what is missing (ADR 86).
//!
//! Neither step uses a port of a node. Whoever reached it first could give the node another cluster, or answer in its place.

pub(crate) mod own_keys;
mod runner;
pub(crate) mod signs;
pub(crate) mod survey;
pub(crate) mod through;

use std::fs;
use std::path::Path;

use aegis_crypto::Digest;
use aegis_offline::folder::{Authorities, ClusterFolder, NodeKeys};
use serde::de::IgnoredAny;

use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};
use survey::require_all;
use through::RemoteFolder;

/// The goal of each machine is to have its node, and to trust the authorities in the operator's folder.
pub(super) struct Machines<'a> {
    folder: &'a ClusterFolder,
    pub(super) all: Vec<Machine>,
}

pub(super) struct Machine {
    pub(super) id: u64,
    /// The names in the node's certificates. The first is that of the machine.
    pub(super) hosts: Vec<String>,
    pub(super) keys: NodeKeys,
    /// The digest of the certificate that this command has delivered.
    pub(super) certificate: Option<Digest>,
    remote: RemoteFolder,
}

/// Says whether nodes that have their files get new certificates.
#[derive(Clone, Copy)]
pub(super) enum Certificates<'a> {
    Keep,
    /// Any `names` replace the further names that all nodes share.
    Renew {
        names: &'a [String],
    },
}

impl<'a> Machines<'a> {
    /// Fails, before anything is changed, unless every machine can reach its goal.
    pub(super) fn survey(
        context: &mut Context<'_>,
        folder: &'a ClusterFolder,
        through: &str,
        nodes: Vec<(u64, Vec<String>)>,
    ) -> Result<Self, Failure> {
        let remotes = nodes.iter().map(|(_, hosts)| RemoteFolder::new(context, through, &hosts[0]));
        let remotes = remotes.collect::<Result<Vec<_>, _>>()?;
        let found = require_all(context, &remotes, |remote| remote.ask("keys"))?;
        let all = nodes.into_iter().zip(remotes).zip(found);
        let all = all.map(|(((id, hosts), remote), keys)| Machine { id, hosts, keys, certificate: None, remote });
        let machines = Self { folder, all: all.collect() };
        let (cluster, authorities) = (folder.read_genesis()?.cluster_id(), folder.authorities()?);
        for Machine { id, keys, remote, .. } in &machines.all {
            let awaits_files = keys.member.is_none() && is_staged(folder, *id);
            check_member(keys, &remote.host, (!awaits_files).then_some((cluster, *id)))?;
            dropped_by(&authorities, &keys.authorities, &remote.host)?;
        }
        Ok(machines)
    }

    /// A failure does not keep the other machines from their goal.
    pub(super) fn deliver(&mut self, certificates: Certificates<'_>) -> Result<(), Failure> {
        let authorities = self.folder.authorities()?;
        let failures = self.all.iter_mut().filter_map(|it| it.deliver(self.folder, &authorities, certificates).err());
        let mut failures = Vec::from_iter(failures).into_iter();
        let last = failures.next_back().map(|it| it.advise("run this command again; it delivers what is missing"));
        last.map_or(Ok(()), |last| Err(failures.fold(last, |all, other| all.noting(&other.to_string()))))
    }
}

impl Machine {
    fn deliver(
        &mut self,
        folder: &ClusterFolder,
        authorities: &Authorities,
        certificates: Certificates<'_>,
    ) -> Result<(), Failure> {
        if self.keys.member.is_none() {
            return self.send(&folder.node(self.id));
        }
        // A command was interrupted after the machine had taken this folder.
        if is_staged(folder, self.id) {
            remove(&folder.node(self.id))?;
        }
        let dropped = dropped_by(authorities, &self.keys.authorities, &self.remote.host)?;
        let trusted = Vec::from_iter(authorities.all.iter().copied().filter(|it| !dropped.contains(it)));
        let is_current = self.keys.authorities.is_empty() || self.keys.authorities == trusted;
        if is_current && matches!(certificates, Certificates::Keep) {
            return Ok(());
        }
        let dir = folder.stage_authorities(self.id, &dropped)?;
        if let Certificates::Renew { names } = certificates {
            self.certificate = Some(folder.renew(&dir, self.id, (&self.hosts, names), Some(&self.keys))?);
        }
        self.send(&dir)?;
        self.keys.authorities = trusted;
        Ok(())
    }

    fn send(&self, dir: &Path) -> Result<(), Failure> {
        self.remote.send::<IgnoredAny>("take", dir, &mut drop)?;
        remove(dir)
    }
}

/// Returns true if the folder of a node that has made its own keys is still on this machine.
pub(super) fn is_staged(folder: &ClusterFolder, id: u64) -> bool {
    folder.read_node_config(id).is_ok_and(|config| !config.peers.key.exists())
}

/// Fails unless the machine is this `member`, or waits for its files.
pub(super) fn check_member(keys: &NodeKeys, host: &str, member: Option<(Digest, u64)>) -> Result<(), Failure> {
    let state = match keys.member {
        found if found == member => return Ok(()),
        Some((cluster, id)) => format!("is node {id} of cluster {cluster}"),
        None => "has no files yet".to_owned(),
    };
    Err(Failure::say(Exit::Negative, format_args!("{host} {state}; nothing was changed")))
}

/// Returns the authorities of the operator's folder that a node must not get back. Fails if the node has a newer one.
pub(super) fn dropped_by(authorities: &Authorities, trusted: &[Digest], node: &str) -> Result<Vec<Digest>, Failure> {
    let Some(newest) = trusted.first() else {
        return Ok(Vec::new());
    };
    authorities.dropped_by(trusted).filter(|_| authorities.all.contains(newest)).ok_or_else(|| {
        let what = format_args!("{node} trusts an authority that the operator's folder lacks; nothing was changed");
        Failure::say(Exit::Negative, what).advise(
            "use the folder with which the authority was last renewed. If this is that folder, copy its ca.pem to the node",
        )
    })
}

fn remove(dir: &Path) -> Result<(), Failure> {
    fs::remove_dir_all(dir).map_err(Failure::context(format!("cannot remove {}", dir.display())))
}
