//! `aegis snapshot restore`: creates the data folders of nodes that still have their other files.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use aegis_crypto::Digest;
use aegis_files::secret;
use aegis_offline::RestorePlan;
use aegis_offline::decision::{RunningNodes, configured_members};
use aegis_offline::folder::{ClusterFolder, ConfiguredNode};
use anyhow::ensure;
use clap::Args;
use serde_json::json;

use super::at_once::at_once;
use super::inventory::Inventory;
use super::report;
use super::scratch::ScratchFolder;
use super::site::PlannedData;
use super::sources::{RestoreSources, SourceArgs};
use super::survey::running_nodes;
use crate::connection::context::Context;
use crate::operator::old_nodes::OldNodes;
use crate::terminal::failure::{Exit, Failure};

#[derive(Debug, Args)]
pub(crate) struct InPlaceArgs {
    /// The snapshot
    file: PathBuf,
    /// The configuration files of all nodes, or with --plan that of this node; their data folders must not exist yet
    #[arg(long, value_name = "NODE.TOML", num_args = 1.., required = true)]
    to: Vec<PathBuf>,
    /// The file from `aegis restore --plan`, with which each node can be restored on its own machine
    #[arg(long, value_name = "FILE", conflicts_with = "newer")]
    plan: Option<PathBuf>,
    #[command(flatten)]
    sources: SourceArgs,
}

pub(crate) async fn run(context: &mut Context<'_>, args: &InPlaceArgs) -> Result<(), Failure> {
    // A wrong configuration is reported after a damaged file, which has an exit code of its own.
    let first = ConfiguredNode::load(&args.to[0]).ok();
    let scratch =
        ScratchFolder::inside(secret::parent(first.as_ref().map_or(&args.file, |node| &node.config.storage.dir)));
    let mut inventory = Inventory::new(scratch, first.and_then(|node| node.genesis().ok()), &[]);
    let backup = inventory.open(&mut context.console, &args.file)?;
    let nodes = args.to.iter().map(|file| empty_node(file, backup.summary.cluster_id));
    let nodes = nodes.collect::<Result<Vec<_>, _>>().map_err(Failure::failed)?;
    let mut sources = RestoreSources::new(&mut context.console, inventory, backup, &args.sources, OldNodes::default())?;
    let plan = match &args.plan {
        Some(file) => read_plan(file, &nodes).map_err(Failure::failed)?,
        None => make_plan(context, args, &nodes, &mut sources).await?,
    };
    let mut warnings = [weaker_settings(&sources.old, &nodes), sources.old.warnings.clone()].concat();
    let (data, mut restored) = (PlannedData { plan: &plan, files: sources.files() }, plan.result.clone());
    let installed = at_once(&nodes, |console, node| data.install(console, node));
    for (node, installed) in nodes.into_iter().zip(installed) {
        warnings.extend(installed?.warning);
        restored.folders.push(node.config.storage.dir);
    }
    for warning in &warnings {
        context.console.note(format_args!("WARNING: {warning}"));
    }
    if context.wants_json() {
        let mut result = json!(restored);
        result["warnings"] = json!(warnings);
        return context.console.json(&result);
    }
    let console = &mut context.console;
    console.line(format_args!("Restored index {} as incarnation {} into:", restored.index, restored.incarnation));
    for folder in &restored.folders {
        console.line(format_args!("  {}", folder.display()));
    }
    if args.plan.is_some() {
        console.line("\nRestore the other nodes with the same plan. Delete it here, and start the node:");
    } else {
        console.line(format_args!("\n{}", report::ended_text(&restored)));
        console.line("\nThe restored nodes refuse the old ones. Start them:");
    }
    for config in &args.to {
        console.line(format_args!("  aegis serve --config {}", config.display()));
    }
    Ok(())
}

fn weaker_settings(old: &OldNodes, nodes: &[ConfiguredNode]) -> Vec<String> {
    let lacking = nodes.iter().flat_map(|ConfiguredNode { config, file }| {
        let lacking = old.settings.lacking_in(config).into_iter();
        lacking.map(|(key, value)| format!("the cluster had `{key} = {value}`, but {} lacks it", file.display()))
    });
    lacking.collect()
}

/// Reads the configuration of a node of this cluster that has no data.
fn empty_node(file: &Path, cluster: Digest) -> anyhow::Result<ConfiguredNode> {
    let node = ConfiguredNode::load(file)?;
    let own = node.genesis()?.cluster_id();
    ensure!(
        own == cluster,
        "the snapshot belongs to cluster {cluster}, but {} is for cluster {own}",
        node.config.cluster.genesis.display()
    );
    ensure!(
        !node.has_data()?,
        "{} is not empty; `aegis restore` moves old data aside",
        node.config.storage.dir.display()
    );
    Ok(node)
}

fn read_plan(file: &Path, nodes: &[ConfiguredNode]) -> anyhow::Result<RestorePlan> {
    let plan = RestorePlan::read(file)?;
    let ids = Vec::from_iter(plan.members()?.iter().map(|member| member.id));
    for id in nodes.iter().map(|node| node.config.node.id) {
        ensure!(
            ids.contains(&id),
            "the plan has the nodes {ids:?}, but this is node {id}; make a new plan with --voters or --learners, and use it on all nodes"
        );
    }
    Ok(plan)
}

async fn make_plan(
    context: &mut Context<'_>,
    args: &InPlaceArgs,
    nodes: &[ConfiguredNode],
    sources: &mut RestoreSources,
) -> Result<RestorePlan, Failure> {
    if !args.sources.only_backup {
        sources.add_backups(&mut context.console)?;
    }
    let configs = Vec::from_iter(nodes.iter().map(|it| &it.config));
    let (old, known) = (&mut sources.old, &sources.members);
    let members = configured_members(&configs, known).map_err(|it| Failure::from(it).ending(Exit::Failed))?;
    for id in known.iter().map(|it| it.id) {
        if configs.iter().all(|it| it.node.id != id) {
            old.warnings.push(format!("--to does not name node {id}. Nodes that are restored by separate commands refuse each other, so use `aegis restore`."));
        }
    }
    if members.iter().any(|it| !known.contains(it)) {
        let members = report::members_text(&members);
        old.warnings.push(format!(
            "`cluster.members` differs from the snapshot, so the cluster now has these nodes:
{members}"
        ));
    }
    for node in nodes {
        old.restores = old.restores.max(node.last_restore().map_err(Failure::failed)?);
    }
    let genesis = nodes[0].genesis().map_err(Failure::failed)?;
    let beside = args.to.iter().filter_map(|config| ClusterFolder::of_node(config));
    let of_token = context.global.token_file.as_deref().and_then(ClusterFolder::of_token);
    let is_own = |folder: &ClusterFolder| folder.read_genesis().is_ok_and(|it| it.cluster_id() == genesis.cluster_id());
    let folders = Vec::from_iter(BTreeSet::from_iter(beside.chain(of_token).filter(is_own)));
    if folders.is_empty() {
        old.warnings.push(
            "the operator's folder was not found, so it does not learn of this restore. Restoring this snapshot \
             with that folder\nwould give out the same numbers again. Prefer `aegis restore`."
                .to_owned(),
        );
    }
    let running = match folders.first() {
        Some(folder) => running_nodes(context, folder, [&members, &sources.members]).await?,
        None => RunningNodes::default(),
    };
    let decision = sources.decide(&mut context.console, &folders, (&[], false), &running, &members)?;
    let plan = sources.plan(&mut context.console, &genesis, (&members, &[]), &folders, &decision)?;
    for folder in folders.iter().filter(|_| !decision.old_cluster.is_copy) {
        folder.remember_restore(&[], &[], &members, &plan.result)?;
    }
    Ok(plan)
}
