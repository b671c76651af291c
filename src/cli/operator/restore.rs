//! `aegis restore`: rebuilds a whole cluster from a snapshot and the operator's folder.
//!
//! It either creates every node's folder with its data and its settings, ready to be copied and started, or it writes a
//! plan for nodes that still have their other files.

pub(crate) mod in_place;
mod planned;
mod report;
mod seats;
mod successors;

use std::path::{Path, PathBuf};

use aegis_crypto::{SeatCount, SecretKey};
use aegis_ledger::Genesis;
use aegis_node::folder::{ClusterFolder, SeatKey, StoreFolder};
use aegis_node::offline::{
    RestoreInput, SavedMember, SnapshotSummary, members_in, restore, snapshot_summary,
};
use clap::Args;
use serde_json::json;

use crate::connection::context::Context;
use crate::operator::backup_paths::{drafts_file, settings_file};
use crate::operator::init::show_start;
use crate::operator::old_nodes::OldNodes;
use crate::operator::own_keys::OwnKeysArgs;
use crate::operator::taken_settings::Succession;
use crate::terminal::failure::{Exit, Failure};
use seats::RestoredSeats;
use successors::Successors;

#[derive(Debug, Args)]
pub(crate) struct RestoreArgs {
    /// The snapshot file from `aegis snapshot save`
    snapshot: PathBuf,
    /// The folder `operator` from `aegis init`; the nodes' folders are created beside it
    #[arg(long, value_name = "DIR")]
    operator: PathBuf,
    #[command(flatten)]
    new: NewNodes,
    /// Data that is newer than the snapshot: a stopped node's folder, another snapshot, or a file from `aegis audit
    /// export`. With this data, revocations and stricter rules from after the snapshot are repeated or listed
    #[arg(long, value_name = "PATH")]
    newer: Option<PathBuf>,
    /// The file with drafts, comments and shared state; by default the one beside the snapshot, if there is one
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    drafts: Option<PathBuf>,
    #[command(flatten)]
    kept: KeptNodes,
    #[command(flatten)]
    own: OwnKeysArgs,
}

/// The options for nodes whose files are all created anew.
#[derive(Debug, Default, Args)]
#[group(conflicts_with = "plan")]
struct NewNodes {
    /// The host name or IP address of the nodes; repeat the option for each node if they differ: voting nodes first,
    /// then witnesses, then standbys
    #[arg(long = "host", value_name = "HOST", required_unless_present = "plan")]
    hosts: Vec<String>,
    /// The number of voting nodes; by default as many as in the snapshot
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..=31))]
    nodes: Option<u64>,
    /// The number of witnesses; by default as many as in the snapshot
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(0..=30))]
    witnesses: Option<u64>,
    /// The number of standbys; by default as many as the backup records, or none with --witnesses
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(0..=30), hide_short_help = true)]
    standbys: Option<u64>,
    /// The zone of each node, in the order of the hosts; by default that of the node whose place it takes
    #[arg(long = "zone", value_name = "ZONE", hide_short_help = true)]
    zones: Vec<String>,
    /// The API port of the first node; the others follow as with `aegis init`
    #[arg(long, value_name = "PORT", default_value_t = 8003)]
    port: u16,
    /// A committee seat's private key, saved from its old node; repeat the option for every key that you have
    #[arg(long = "seat-key", value_name = "FILE", conflicts_with_all = ["through", "node_keys"])]
    seat_keys: Vec<PathBuf>,
    /// The configuration of an old node, whose settings the new nodes get; by default they get those in the backup
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    settings_from: Vec<PathBuf>,
}

/// The options for nodes that keep their configuration, their certificates and their keys.
#[derive(Debug, Args)]
struct KeptNodes {
    /// Create no nodes, but write a plan to this file, from which `aegis snapshot restore` creates the data folder of
    /// each old node on its own machine
    #[arg(long, value_name = "FILE", conflicts_with = "OwnKeysArgs")]
    plan: Option<PathBuf>,
    /// The numbers of the plan's voting nodes; by default the plan has the nodes of the snapshot, or of --newer
    #[arg(
        long,
        value_name = "ID",
        value_delimiter = ',',
        requires = "plan",
        hide_short_help = true
    )]
    voters: Vec<u64>,
    /// The numbers of the plan's witnesses, standbys and read replicas
    #[arg(
        long,
        value_name = "ID",
        value_delimiter = ',',
        requires = "voters",
        hide_short_help = true
    )]
    learners: Vec<u64>,
}

/// The checked files that both kinds of restore need.
struct Preparation {
    snapshot: SnapshotSummary,
    folder: ClusterFolder,
    genesis: Genesis,
    old: OldNodes,
    administrator: Option<SecretKey>,
    drafts: Option<PathBuf>,
}

impl Preparation {
    fn read(args: &RestoreArgs) -> Result<Self, Failure> {
        let snapshot = snapshot_summary(&args.snapshot)?;
        let folder = ClusterFolder::around(&args.operator)?;
        let genesis = folder.read_genesis()?;
        if genesis.cluster_id() != snapshot.cluster_id {
            return Err(Failure::say(
                Exit::Negative,
                format_args!(
                    "the snapshot belongs to cluster {}, but {} belongs to cluster {}",
                    snapshot.cluster_id,
                    args.operator.display(),
                    genesis.cluster_id()
                ),
            ));
        }

        let mut old = OldNodes::named(&args.new.settings_from, snapshot.cluster_id)?;
        old.add_backup(&args.snapshot, &snapshot, args.newer.as_deref())?;
        let is_same = |id, address: &str| {
            snapshot
                .members
                .iter()
                .any(|it| it.id == id && it.api_address == address)
        };
        let is_recorded = !old.facts.is_empty();
        old.add_register(&folder.register()?, is_same);
        if !is_recorded && snapshot.members.len() > 1 && args.kept.plan.is_none() {
            let warning = "the backup records no zones and no standbys. If some are missing above, restore with --zone and --standbys.";
            old.warnings.push(warning.to_owned());
        }
        Ok(Self {
            administrator: folder.administrator_key()?,
            drafts: drafts_to_restore(&args.snapshot, args.drafts.as_deref()),
            snapshot,
            folder,
            genesis,
            old,
        })
    }

    fn input<'a>(
        &'a self,
        args: &'a RestoreArgs,
        members: &'a [SavedMember],
    ) -> Result<RestoreInput<'a>, Failure> {
        Ok(RestoreInput {
            snapshot: &args.snapshot,
            members,
            newer: args.newer.as_deref(),
            drafts: self.drafts.as_deref(),
            administrator: self.administrator.as_ref(),
            restores: self.folder.register()?.restores.max(self.old.restores),
        })
    }
}

pub(crate) fn run(context: &mut Context<'_>, args: &RestoreArgs) -> Result<(), Failure> {
    let prepared = Preparation::read(args)?;
    match &args.kept.plan {
        Some(plan) => planned::run(context, args, &prepared, plan),
        None => create_nodes(context, args, &prepared),
    }
}

fn create_nodes(
    context: &mut Context<'_>,
    args: &RestoreArgs,
    prepared: &Preparation,
) -> Result<(), Failure> {
    let Preparation {
        snapshot,
        folder,
        genesis,
        old,
        ..
    } = prepared;
    let mut new = Successors::plan(&args.new, &snapshot.members, &old.facts)?;
    args.own.await_empty(context, &new.nodes)?;
    args.own.complete(context, &mut new.nodes)?;
    let succession = Succession {
        old,
        members: &snapshot.members,
        predecessors: &new.predecessors(),
        unknown_because: &format!(
            "{} is missing or has none.\nOlder versions record no settings. Otherwise put all files of the backup beside the snapshot, under their names:\nwithout them, erased texts come back too",
            settings_file(&args.snapshot).display()
        ),
    };
    let mut settings = succession.hand_over(folder, &mut new.nodes)?;
    for id in new.nodes.iter().map(|node| node.id) {
        let old_ids = || snapshot.members.iter().map(|member| member.id);
        if old_ids().all(|old| old != id) && old_ids().any(|old| old > id) {
            settings.warn(format!(
                "node {id} had been removed, but its certificate is valid for the new node {id}. If its key may have been \
                 stolen,\nreplace the authority: aegis init --renew-authority"
            ));
        }
    }

    let seats = snapshot.seats.as_deref().unwrap_or(genesis.seats());
    let RestoredSeats { keys, kept, lost } =
        seats::assign(seats, &args.new.seat_keys, &mut new.nodes)?;
    let public: Vec<_> = keys.iter().map(SeatKey::public).collect();
    let (nodes, members) = (&new.nodes, new.members());
    let input = prepared.input(args, &members)?;

    folder.add_nodes(nodes, &new.founders(), keys, StoreFolder::LeaveOut)?;
    let configs: Vec<_> = nodes
        .iter()
        .map(|node| folder.node_config(node.id))
        .collect();
    let restored =
        restore(&input, &configs).map_err(|error| match folder.remove_new_nodes(nodes) {
            Ok(()) => Failure::failed(error),
            Err(left) => Failure::failed(error).advise(left),
        })?;
    folder.remember_restore(nodes, &public, &members, &restored)?;
    for warning in configs
        .iter()
        .filter_map(|config| in_place::record_restore(config, &restored))
    {
        settings.warn(warning);
    }
    // The report must not get lost, so a failed delivery comes last.
    let delivered = args.own.deliver_all(folder, nodes);

    if context.wants_json() {
        context.console.json(&json!({
            "cluster_id": snapshot.cluster_id,
            "incarnation": restored.incarnation,
            "index": restored.index,
            "configs": configs,
            "seats": seats.len(),
            "seat_keys": kept,
            "new_seat_keys": lost,
            "ended_again": restored.ended_again,
            "to_end_again": restored.to_end_again,
            "repeated_votes": restored.repeated_votes,
            "cancelled_votes": restored.cancelled_votes,
            "overdue": restored.overdue,
            "has_signers": restored.has_signers,
            "numbers_from": restored.numbers_from,
            "restores": restored.restores,
            "drafts": restored.drafts,
            "nodes": new.places,
            "settings": settings,
        }))?;
    }
    context.console.line(format_args!(
        "Restored {} up to index {} as incarnation {}, in {}.\n\
         Changes that were made after the snapshot are lost. The new nodes refuse the old ones.",
        genesis.name(),
        restored.index,
        restored.incarnation,
        folder.dir().display()
    ));

    let console = &mut context.console;
    console.line(report::ended_text(&restored, args.newer.is_some()));
    if let Some(seats) = SeatCount::new(seats.len()).filter(|_| !lost.is_empty()) {
        console.line(seats::lost_seats_text(seats, kept, &lost));
    }
    console.line(new.text());
    settings.show(context);
    show_start(context, folder, nodes);
    delivered
}

/// Returns the members that the newer data shows, or else those of the snapshot.
fn newest_members(
    snapshot: &SnapshotSummary,
    newer: Option<&Path>,
) -> Result<Vec<SavedMember>, Failure> {
    let newer = newer.map(members_in).transpose().map_err(Failure::failed)?;
    Ok(newer.flatten().unwrap_or_else(|| snapshot.members.clone()))
}

/// Returns the file that the user has named, or else the one beside the snapshot, if there is one.
fn drafts_to_restore(snapshot: &Path, named: Option<&Path>) -> Option<PathBuf> {
    let beside = || Some(drafts_file(snapshot)).filter(|file| file.exists());
    named.map(Path::to_owned).or_else(beside)
}
