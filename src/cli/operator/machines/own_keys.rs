//! Reads the public keys of nodes that make their own keys.

use std::collections::BTreeSet;
use std::path::PathBuf;

use aegis_offline::folder::{ClusterFolder, NodeKeys, NodePlan, check_one_for_each};
use clap::Args;

use super::survey::require_all;
use super::through::RemoteFolder;
use super::{Certificates, Machines, check_member};
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};

#[derive(Debug, Default, Args)]
pub(crate) struct OwnKeysArgs {
    /// A further name in the certificates of all nodes, such as that of a load balancer; repeat the option for each
    ///
    /// The operator's folder remembers the names for later certificates.
    #[arg(long = "also-named", value_name = "HOST", hide_short_help = true)]
    pub(crate) names: Vec<String>,
    /// Reach the nodes' machines through this shell command; new nodes then make their own keys
    ///
    /// The command must run its further arguments in the node's folder, like `kubectl exec -i {name} --` or
    /// `ssh {host} cd /var/lib/aegis \&\&`. `{host}` stands for the node's host, and `{name}` for the part before the first dot.
    #[arg(long, value_name = "COMMAND", conflicts_with = "node_keys")]
    pub(crate) through: Option<String>,
    /// The file with a node's output of `aegis cluster folder keys`, in the order of the nodes; repeat the option for each
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    pub(crate) node_keys: Vec<PathBuf>,
}

impl OwnKeysArgs {
    /// Adds the further names and the keys to new nodes.
    pub(crate) fn complete(&self, context: &mut Context<'_>, nodes: &mut [NodePlan]) -> Result<(), Failure> {
        check_one_for_each(nodes, self.node_keys.len(), "files of keys", "--node-keys")?;
        let hosts = Vec::from_iter(nodes.iter().map(|node| node.host.as_str()));
        let (mut found, mut known) = (self.read(context, &hosts)?.into_iter(), BTreeSet::new());
        for node in nodes {
            node.names.clone_from(&self.names);
            let Some(keys) = found.next() else { continue };
            check_member(&keys, &node.host, None)?;
            if !known.insert(*keys.seat_key.public_key()) {
                let what = format_args!("node {} has the keys of another node", node.id);
                return Err(Failure::say(Exit::Usage, what).advise("give each node a --host and a folder of its own"));
            }
            node.own_seat_key.get_or_insert(keys.seat_key);
            node.own_keys = Some(keys);
        }
        Ok(())
    }

    /// Returns nothing if this machine makes the keys.
    pub(crate) fn read(&self, context: &mut Context<'_>, hosts: &[&str]) -> Result<Vec<NodeKeys>, Failure> {
        if let Some(through) = &self.through {
            let remotes =
                hosts.iter().map(|host| RemoteFolder::new(context, through, host)).collect::<Result<Vec<_>, _>>()?;
            return require_all(context, &remotes, |remote| remote.ask("keys"));
        }
        let keys = self.node_keys.iter().zip(hosts).map(|(file, host)| {
            let text =
                aegis_files::text::read(file).map_err(Failure::context(format!("cannot read {}", file.display())))?;
            let what = format!("the keys of {host} are not what `aegis cluster folder keys` prints");
            serde_json::from_str(&text).map_err(Failure::context(what))
        });
        keys.collect()
    }

    /// With `--through`, moves the folders of new nodes to the machines that lack them.
    pub(crate) fn deliver(
        &self,
        context: &mut Context<'_>,
        folder: &ClusterFolder,
        nodes: &[NodePlan],
    ) -> Result<(), Failure> {
        let Some(through) = &self.through else {
            return Ok(());
        };
        let nodes = nodes.iter().map(|node| (node.id, vec![node.host.clone()]));
        Machines::survey(context, folder, through, nodes.collect())?.deliver(Certificates::Keep)
    }
}
