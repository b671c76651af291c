//! Nodes that make their own keys. This machine reads the public ones, and delivers the other files.
//!
//! Neither step uses a port of the node. Whoever reached it first could give the node another cluster, or answer in its place.

use std::collections::BTreeSet;
use std::io::BufWriter;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::{Duration, Instant};
use std::{fs, thread};

use aegis_answers::quoted;
use aegis_crypto::Digest;
use aegis_node::folder::{ClusterFolder, NodeKeys, NodePlan, pack};
use clap::Args;

use super::node_options::check_one_for_each;
use crate::connection::context::Context;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

const PAUSE: Duration = Duration::from_secs(1);

#[derive(Debug, Default, Args)]
pub(crate) struct OwnKeysArgs {
    /// A further name in the certificates of all nodes, such as that of a load balancer; repeat the option for each
    ///
    /// The operator's folder remembers the names for later certificates.
    #[arg(long = "also-named", value_name = "HOST", hide_short_help = true)]
    pub(super) names: Vec<String>,
    /// Let each node make its own keys, and deliver its other files, through this shell command
    ///
    /// The command must run its further arguments in the node's folder, like `kubectl exec -i {name} --` or
    /// `ssh {host} cd /var/lib/aegis \&\&`. `{host}` stands for the node's host, and `{name}` for the part before the first dot.
    #[arg(
        long,
        value_name = "COMMAND",
        conflicts_with = "node_keys",
        hide_short_help = true
    )]
    pub(super) through: Option<String>,
    /// The file with a node's output of `aegis folder keys`, in the order of the nodes; repeat the option for each
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    node_keys: Vec<PathBuf>,
}

impl OwnKeysArgs {
    /// Adds the further names and the keys to new nodes.
    pub(super) fn complete(
        &self,
        context: &mut Context<'_>,
        nodes: &mut [NodePlan],
    ) -> Result<(), Failure> {
        check_one_for_each(nodes, self.node_keys.len(), "files of keys", "--node-keys")?;
        let mut known = BTreeSet::new();
        for (at, node) in nodes.iter_mut().enumerate() {
            node.names.clone_from(&self.names);
            node.own_keys = self.read(context, at, &node.host, None)?;
            if node
                .own_keys
                .as_ref()
                .is_some_and(|keys| !known.insert(*keys.seat_key.public_key()))
            {
                let what = format_args!("node {} has the keys of another node", node.id);
                return Err(Failure::say(Exit::Usage, what)
                    .advise("give each node a --host and a folder of its own"));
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
            (Some(through), _) => ask_for_keys(context, through, host, |_| true)?,
            (None, Some(file)) => {
                let text = fs::read(file)
                    .map_err(Failure::context(format!("cannot read {}", file.display())))?;
                parse(&text, host)?
            }
            (None, None) => return Ok(None),
        };
        match keys.member == member {
            true => Ok(Some(keys)),
            false => Err(Failure::say(
                Exit::Negative,
                format_args!("{host} {}; nothing was changed", state(&keys)),
            )),
        }
    }

    /// Waits until the old nodes on these hosts are abandoned.
    pub(super) fn await_empty(
        &self,
        context: &mut Context<'_>,
        nodes: &[NodePlan],
    ) -> Result<(), Failure> {
        if let Some(through) = &self.through {
            for node in nodes {
                ask_for_keys(context, through, &node.host, |keys| keys.member.is_none())?;
            }
        }
        Ok(())
    }

    /// Delivers the folders of new nodes. A failure does not keep the others from theirs.
    pub(super) fn deliver_all(
        &self,
        folder: &ClusterFolder,
        nodes: &[NodePlan],
    ) -> Result<(), Failure> {
        let failures = nodes
            .iter()
            .filter_map(|node| self.deliver(&folder.node(node.id), &node.host).err());
        failures
            .reduce(|all, next| all.noting(&next.to_string()))
            .map_or(Ok(()), Err)
    }

    /// With `--through`, moves a folder to its node.
    pub(super) fn deliver(&self, dir: &Path, host: &str) -> Result<(), Failure> {
        let Some(through) = &self.through else {
            return Ok(());
        };
        let line = remote_line(through, host, "take");
        let mut taker = shell(&line)
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .spawn()
            .map_err(Failure::context("cannot run sh"))?;
        let sent = pack(
            dir,
            BufWriter::new(taker.stdin.take().expect("it is a pipe")),
        );
        if !taker
            .wait()
            .map_err(Failure::context("cannot run sh"))?
            .success()
            || sent.is_err()
        {
            let again = format!("tar -C {} -c . | {line}", quoted(&dir.to_string_lossy()));
            let what = format_args!("{host} has not taken its files; deliver them with: {again}");
            return Err(Failure::say(Exit::Failed, what));
        }
        fs::remove_dir_all(dir)
            .map_err(Failure::context(format!("cannot remove {}", dir.display())))
    }
}

fn remote_line(through: &str, host: &str, command: &str) -> String {
    let name = host.split('.').next().unwrap_or(host);
    let through = through
        .replace("{host}", &quoted(host))
        .replace("{name}", &quoted(name));
    format!("{through} aegis folder {command}")
}

fn shell(line: &str) -> Command {
    let mut shell = Command::new("sh");
    shell.args(["-c", line]);
    shell
}

fn parse(text: &[u8], host: &str) -> Result<NodeKeys, Failure> {
    let what = format!("the keys of {host} are not what `aegis folder keys` prints");
    serde_json::from_slice(text).map_err(Failure::context(what))
}

fn state(keys: &NodeKeys) -> String {
    match keys.member {
        Some((cluster, id)) => format!("is node {id} of cluster {cluster}"),
        None => "has no files yet".to_owned(),
    }
}

/// Tries until `--timeout`, since the node's machine may still be starting.
fn ask_for_keys(
    context: &mut Context<'_>,
    through: &str,
    host: &str,
    fits: fn(&NodeKeys) -> bool,
) -> Result<NodeKeys, Failure> {
    let (line, mut told) = (remote_line(through, host, "keys"), None);
    let end = Instant::now() + Duration::from_secs(context.global.timeout);
    loop {
        let output = shell(&line)
            .stdin(Stdio::null())
            .output()
            .map_err(Failure::context("cannot run sh"))?;
        let keys = output
            .status
            .success()
            .then(|| parse(&output.stdout, host))
            .transpose()?;
        let reason = match keys {
            Some(keys) if fits(&keys) => return Ok(keys),
            Some(keys) => format!("it {}", state(&keys)),
            None => format!(
                "`{line}` fails: {}",
                plain(String::from_utf8_lossy(&output.stderr).trim())
            ),
        };
        if Instant::now() >= end {
            return Err(Failure::say(
                Exit::Failed,
                format_args!("{host}: {reason}; nothing was changed"),
            ));
        }
        if told.as_ref() != Some(&reason) {
            context
                .console
                .note(format_args!("Waiting for {host}: {reason}"));
        }
        told = Some(reason);
        thread::sleep(PAUSE);
    }
}
