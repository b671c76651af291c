//! Nodes that make their own keys. This machine reads the public ones, and delivers the other files.
//!
//! Neither step uses a port of the node. Whoever reached it first could give the node another cluster, or answer in its place.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use aegis_answers::quoted;
use aegis_crypto::Digest;
use aegis_node::folder::{ClusterFolder, NodeKeys, NodePlan};
use clap::Args;
use serde::de::IgnoredAny;

use super::node_options::check_one_for_each;
use super::through::RemoteFolder;
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};

#[derive(Debug, Default, Args)]
pub(crate) struct OwnKeysArgs {
    /// A further name in the certificates of all nodes, such as that of a load balancer; repeat the option for each
    ///
    /// The operator's folder remembers the names for later certificates.
    #[arg(long = "also-named", value_name = "HOST", hide_short_help = true)]
    pub(super) names: Vec<String>,
    /// Reach the nodes' machines through this shell command; new nodes then make their own keys
    ///
    /// The command must run its further arguments in the node's folder, like `kubectl exec -i {name} --` or
    /// `ssh {host} cd /var/lib/aegis \&\&`. `{host}` stands for the node's host, and `{name}` for the part before the first dot.
    #[arg(long, value_name = "COMMAND", conflicts_with = "node_keys")]
    pub(super) through: Option<String>,
    /// The file with a node's output of `aegis cluster folder keys`, in the order of the nodes; repeat the option for each
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    pub(super) node_keys: Vec<PathBuf>,
}

impl OwnKeysArgs {
    /// Adds the further names and the keys to new nodes.
    pub(super) fn complete(&self, context: &mut Context<'_>, nodes: &mut [NodePlan]) -> Result<(), Failure> {
        check_one_for_each(nodes, self.node_keys.len(), "files of keys", "--node-keys")?;
        let mut known = BTreeSet::new();
        for (at, node) in nodes.iter_mut().enumerate() {
            node.names.clone_from(&self.names);
            node.own_keys = self.read(context, at, &node.host, None)?;
            node.own_seat_key = node.own_keys.as_ref().map(|keys| keys.seat_key);
            if node.own_keys.as_ref().is_some_and(|keys| !known.insert(*keys.seat_key.public_key())) {
                let what = format_args!("node {} has the keys of another node", node.id);
                return Err(Failure::say(Exit::Usage, what).advise("give each node a --host and a folder of its own"));
            }
        }
        Ok(())
    }

    /// Returns the keys of a node that is this `member`, or that waits for its files.
    pub(super) fn read(
        &self,
        context: &mut Context<'_>,
        at: usize,
        host: &str,
        member: Option<(Digest, u64)>,
    ) -> Result<Option<NodeKeys>, Failure> {
        let keys = match (&self.through, self.node_keys.get(at)) {
            (Some(through), _) => {
                let remote = RemoteFolder::new(through, host)?;
                remote.wait_for(context, || remote.ask("keys"))?
            }
            (None, Some(file)) => {
                let text = fs::read(file).map_err(Failure::context(format!("cannot read {}", file.display())))?;
                parse(&text, host)?
            }
            (None, None) => return Ok(None),
        };
        match keys.member == member {
            true => Ok(Some(keys)),
            false => Err(Failure::say(Exit::Negative, format_args!("{host} {}; nothing was changed", state(&keys)))),
        }
    }

    /// Delivers the folders of new nodes. A failure does not keep the others from theirs.
    pub(super) fn deliver_all(&self, folder: &ClusterFolder, nodes: &[NodePlan]) -> Result<(), Failure> {
        let failures = nodes.iter().filter_map(|node| self.deliver(&folder.node(node.id), &node.host).err());
        failures.reduce(|all, next| all.noting(&next.to_string())).map_or(Ok(()), Err)
    }

    /// With `--through`, moves a folder to its node.
    pub(super) fn deliver(&self, dir: &Path, host: &str) -> Result<(), Failure> {
        let Some(through) = &self.through else {
            return Ok(());
        };
        let remote = RemoteFolder::new(through, host)?;
        remote.send::<IgnoredAny>("take", dir, &mut drop).map_err(|failure| {
            let again = format!("tar -C {} -c . | {}", quoted(&dir.to_string_lossy()), remote.line("take"));
            failure.noting(&format!("deliver them with: {again}"))
        })?;
        fs::remove_dir_all(dir).map_err(Failure::context(format!("cannot remove {}", dir.display())))
    }
}

fn parse(text: &[u8], host: &str) -> Result<NodeKeys, Failure> {
    let what = format!("the keys of {host} are not what `aegis cluster folder keys` prints");
    serde_json::from_slice(text).map_err(Failure::context(what))
}

fn state(keys: &NodeKeys) -> String {
    match keys.member {
        Some((cluster, id)) => format!("is node {id} of cluster {cluster}"),
        None => "has no files yet".to_owned(),
    }
}
