//! `aegis cluster replace --through`: creates the new node on its machine, and lets it replace the old one.
//!
//! The machine shows how far an earlier run has come, so the command can be run again.

use aegis_answers::cluster::NodeNumber;
use aegis_offline::folder::PresentNode;
use serde::de::IgnoredAny;

use super::{InitArgs, add_node};
use crate::connection::context::Context;
use crate::operator::cluster::{self, ClusterCommand};
use crate::operator::machines::own_keys::OwnKeysArgs;
use crate::operator::machines::survey::require_all;
use crate::operator::machines::through::RemoteFolder;
use crate::operator::replace::ReplaceArgs;
use crate::operator::running::{self, RunningCluster};
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::runtime::block_on;

pub(crate) fn run(context: &mut Context<'_>, mut args: Box<ReplaceArgs>) -> Result<(), Failure> {
    let (old, through) = (args.old, args.through.take().unwrap_or_default());
    let folder = running::folder_of_token(context)?;
    let running = block_on(running::require(context, &folder))?;
    let recorded = folder.register()?.nodes;
    if running.status.member(old).is_none() && !running.status.removed_members.iter().flatten().any(|id| *id == old) {
        return Err(Failure::say(
            Exit::NotFound,
            format_args!("the cluster has never had a node {old}; nothing was changed"),
        ));
    }
    let host = match args.host.take().or_else(|| running.host_of(old.0).map(str::to_owned)) {
        Some(host) => host,
        None => folder.hosts_of(old.0)?.swap_remove(0),
    };
    let remote = [RemoteFolder::new(context, &through, &host)?];
    let state = require_all(context, &remote, RemoteFolder::state)
        .map_err(|failure| failure.advise("if that machine is lost, name a new one with --host"))?
        .remove(0);
    if let Some(node) = &state.node {
        let is_successor = recorded.get(&node.id).is_some_and(|it| it.replaces == Some(old.0));
        check_present(node, &running, (old, is_successor), &host)?;
        if is_successor {
            args.continue_with(NodeNumber(node.id));
            return block_on(cluster::run(context, &ClusterCommand::Replace(args)));
        }
    }
    let mut successors = recorded.iter().filter(|(_, it)| it.replaces == Some(old.0));
    if let Some((id, _)) = successors.find(|(id, _)| running.status.member(NodeNumber(**id)).is_some()) {
        let what = format_args!("node {id} has already joined in place of node {old}; nothing was changed");
        return Err(Failure::say(Exit::Failed, what).advise(format_args!(
            "finish with `aegis cluster replace {old} --with {id}`, or give it up with `aegis cluster remove {id}`"
        )));
    }
    if !context.console.confirm(&format!("Replace node {old} by a new node on {host}? Node {old} cannot come back."))? {
        return Err(Failure::not_confirmed("--yes"));
    }
    require_all(context, &remote, |it| it.ask::<IgnoredAny>(&format!("retire {old} -o json")))?;
    context.console.note(format_args!("Unless `aegis serve --wait` runs on {host}, start it there now."));
    let init = InitArgs {
        dir: folder.dir().to_owned(),
        hosts: vec![host],
        add_node: true,
        replaces: Some(old.0),
        own: OwnKeysArgs { through: Some(through), ..OwnKeysArgs::default() },
        ..InitArgs::default()
    };
    add_node::run(context, &init)
}

/// The machine may have the old node if that is stopped, or its successor.
fn check_present(
    node: &PresentNode,
    running: &RunningCluster,
    (old, is_successor): (NodeNumber, bool),
    host: &str,
) -> Result<(), Failure> {
    let what = if node.cluster_id != running.status.cluster_id {
        "has a node of another cluster".to_owned()
    } else if is_successor || (node.id == old.0 && !node.is_running) {
        return Ok(());
    } else if node.id == old.0 {
        format!("still runs node {old}, so stop it")
    } else {
        format!("has node {}", node.id)
    };
    Err(Failure::say(Exit::Failed, format_args!("{host} {what}; nothing was changed"))
        .advise("--host names another machine"))
}
