//! `aegis restore`: returns a whole cluster to a backup, or to the data of a node that has survived (ADR 71).

mod at_once;
mod backup;
mod cluster;
pub(super) mod decryption;
mod from_nodes;
mod history;
pub(crate) mod in_place;
mod inventory;
mod needs;
mod old_data;
mod planned;
mod refusal;
mod report;
mod scratch;
mod site;
mod sources;
mod survey;
mod survivor;

use std::path::PathBuf;

use aegis_files::secret;
use aegis_offline::decision::NodeChoice;
use aegis_offline::folder::ClusterFolder;
use clap::Args;

use crate::connection::context::Context;
use crate::operator::machines::own_keys::OwnKeysArgs;
use crate::operator::old_nodes::OldNodes;
use crate::terminal::failure::{Exit, Failure};
use history::{HistoryReader, MomentArgs, ReplayedHistory};
use inventory::{Extent, Inventory};
use scratch::ScratchFolder;
use sources::{RestoreSources, SourceArgs};

#[derive(Debug, Args)]
pub(crate) struct RestoreArgs {
    /// The file from `aegis snapshot save`, the folder of `aegis snapshot follow`, or the folder of a stopped node
    #[arg(required_unless_present_any = ["survivor", "from_nodes"])]
    backup: Option<PathBuf>,
    /// Restore from the data of this stopped node: its number, or with --through its host
    ///
    /// For data that an earlier restore has moved aside, add the name of its folder, as in 3/replaced-1.
    #[arg(long, value_name = "NODE", conflicts_with_all = ["backup", "plan"])]
    survivor: Option<String>,
    /// After a node has lied: restore from the data of the stopped nodes that the committee's seats confirm
    ///
    /// If they confirm none, the command lists the data, and you choose with --survivor.
    #[arg(long, conflicts_with_all = ["backup", "plan"])]
    from_nodes: bool,
    /// Check the backup and the keys, say what a restore would do, and change nothing
    #[arg(long, conflicts_with = "plan")]
    dry_run: bool,
    /// The folder `operator` from `aegis init`; by default that of the token
    ///
    /// Without --through, the nodes' folders are beside it.
    #[arg(long, value_name = "DIR")]
    operator: Option<PathBuf>,
    #[command(flatten)]
    moment: MomentArgs,
    #[command(flatten)]
    new: NewNodes,
    #[command(flatten)]
    sources: SourceArgs,
    #[command(flatten)]
    kept: KeptNodes,
    #[command(flatten)]
    own: OwnKeysArgs,
    /// A program that decrypts each file, such as `-- age -d -i key.txt`
    #[arg(last = true, value_name = "PROGRAM", conflicts_with = "plan")]
    program: Vec<String>,
}

impl RestoreArgs {
    const fn believes_nodes(&self) -> bool {
        !self.sources.only_backup && !self.from_nodes
    }
}

/// The options for nodes whose files are created anew.
#[derive(Debug, Args)]
#[group(conflicts_with = "plan")]
struct NewNodes {
    /// The host of each node, if some differ from those in the backup; repeat the option for each
    ///
    /// Name the voting nodes first, then witnesses, then standbys.
    #[arg(long = "host", value_name = "HOST")]
    hosts: Vec<String>,
    /// The number of voting nodes; by default as many as in the snapshot
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=31), requires = "hosts", hide_short_help = true)]
    nodes: Option<u64>,
    /// The number of witnesses; by default as many as in the snapshot
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(0..=30), requires = "hosts", hide_short_help = true)]
    witnesses: Option<u64>,
    /// The number of standbys; by default as many as the backup records, or none with --witnesses
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(0..=30), requires = "hosts", hide_short_help = true)]
    standbys: Option<u64>,
    /// The zone of each node, in the order of the hosts; by default that of the node whose place it takes
    #[arg(long = "zone", value_name = "ZONE", requires = "hosts", hide_short_help = true)]
    zones: Vec<String>,
    /// The API port of the first node, by default as in the backup; the others follow as with `aegis init`
    #[arg(long, value_name = "PORT", requires = "hosts", hide_short_help = true)]
    port: Option<u16>,
    /// A committee seat's private key, saved from its old node; repeat the option for every key that you have
    #[arg(long = "seat-key", value_name = "FILE", conflicts_with_all = ["through", "node_keys"], hide_short_help = true)]
    seat_keys: Vec<PathBuf>,
    /// Another backup, or the configuration of an old node, whose settings the new nodes get
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    settings_from: Vec<PathBuf>,
}

impl NewNodes {
    fn choice(&self) -> NodeChoice<'_> {
        let Self { hosts, zones, .. } = self;
        NodeChoice {
            hosts,
            nodes: self.nodes,
            witnesses: self.witnesses,
            standbys: self.standbys,
            zones,
            port: self.port,
        }
    }
}

/// The options for nodes that this machine cannot reach.
#[derive(Debug, Args)]
struct KeptNodes {
    /// Create no nodes, but write a plan to this file, from which `aegis snapshot restore` creates the data folder of
    /// each old node on its own machine
    #[arg(long, value_name = "FILE", conflicts_with = "OwnKeysArgs", hide_short_help = true)]
    plan: Option<PathBuf>,
    /// The numbers of the plan's voting nodes; by default the plan has the nodes of the snapshot, or of --newer
    #[arg(long, value_name = "ID", value_delimiter = ',', requires = "plan", hide_short_help = true)]
    voters: Vec<u64>,
    /// The numbers of the plan's witnesses, standbys and read replicas
    #[arg(long, value_name = "ID", value_delimiter = ',', requires = "voters", hide_short_help = true)]
    learners: Vec<u64>,
}

pub(crate) fn run(context: &mut Context<'_>, args: &RestoreArgs) -> Result<(), Failure> {
    let of_token = context.global.token_file.as_deref().map(secret::parent);
    let operator = args.operator.as_deref().or(of_token);
    let operator = operator.ok_or_else(|| Failure::say(Exit::Usage, "name the folder `operator` with --operator"))?;
    let folder = ClusterFolder::around(operator)?;
    let genesis = folder.read_genesis()?;
    let cluster = genesis.cluster_id();
    let scratch = ScratchFolder::inside(args.kept.plan.as_deref().map_or(folder.dir(), secret::parent));
    let mut inventory = Inventory::new(scratch, Some(genesis.clone()), &args.program);
    let old = || OldNodes::named(&args.new.settings_from, cluster);
    if args.from_nodes {
        let sources = from_nodes::sources(context, args, (&folder, &genesis), inventory, old()?)?;
        return cluster::run(context, args, (&folder, &genesis), sources);
    }
    let ((backup, history), survivor) = match &args.backup {
        Some(path) => (HistoryReader::read(context, args, (&folder, &genesis), &mut inventory, path)?, None),
        None => {
            let found = survivor::find(context, args, (&folder, cluster), &mut inventory)?;
            ((inventory.fetch(&mut context.console, &found, Extent::WithLog)?, ReplayedHistory::default()), Some(found))
        }
    };
    if backup.summary.cluster_id != cluster {
        let what = format_args!(
            "the snapshot belongs to cluster {}, but {} belongs to cluster {cluster}",
            backup.summary.cluster_id,
            folder.dir().display(),
        );
        return Err(Failure::say(Exit::Negative, what));
    }
    let old = old()?;
    let mut sources = RestoreSources::new(&mut context.console, inventory, backup, &args.sources, old)?;
    sources.survivor = survivor;
    sources.add_history(history)?;
    if !args.sources.only_backup {
        sources.add_backups(&mut context.console)?;
    }
    match &args.kept.plan {
        Some(plan) => planned::run(context, &args.kept, (&folder, &genesis), sources, plan),
        None => cluster::run(context, args, (&folder, &genesis), sources),
    }
}
