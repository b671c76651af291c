//! `aegis snapshot restore`: creates the data folders of nodes that still have their other files.

use std::collections::BTreeSet;
use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use aegis_config::Config;
use aegis_files::secret;
use aegis_node::folder::{ClusterFolder, INCARNATION, LAST_RESTORE};
use aegis_node::offline::{
    PlannedFiles, RestoreInput, RestoreResult, SavedMember, SnapshotSummary, follow_plan, restore,
    snapshot_summary,
};
use clap::Args;
use serde_json::json;

use super::{drafts_to_restore, newest_members, report};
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
    /// Data that is newer than the snapshot, as for `aegis restore`
    #[arg(long, value_name = "PATH")]
    newer: Option<PathBuf>,
    /// The file with drafts, comments and shared state; by default the one beside the snapshot, if there is one
    #[arg(long, value_name = "FILE", hide_short_help = true)]
    drafts: Option<PathBuf>,
}

pub(crate) fn run(context: &mut Context<'_>, args: &InPlaceArgs) -> Result<(), Failure> {
    let snapshot = snapshot_summary(&args.file)?;
    let configs = args
        .to
        .iter()
        .map(|path| Config::load(path).map_err(Failure::failed));
    let configs = configs.collect::<Result<Vec<_>, _>>()?;
    let mut old = OldNodes::default();
    old.add_backup(&args.file, &snapshot, args.newer.as_deref())?;
    let mut warnings = weaker_settings(&old, &args.to, &configs);
    warnings.append(&mut old.warnings);
    let restored = match &args.plan {
        Some(plan) => follow(args, &snapshot, plan, &mut warnings)?,
        None => restore_all(
            context,
            args,
            &snapshot,
            &configs,
            old.restores,
            &mut warnings,
        )?,
    };
    for warning in &warnings {
        context.console.note(format_args!("WARNING: {warning}"));
    }
    if context.wants_json() {
        let mut result = json!(restored);
        result["warnings"] = json!(warnings);
        return context.console.json(&result);
    }
    let console = &mut context.console;
    console.line(format_args!(
        "Restored index {} as incarnation {} into:",
        restored.index, restored.incarnation
    ));
    for folder in &restored.folders {
        console.line(format_args!("  {}", folder.display()));
    }
    if args.plan.is_some() {
        console.line(
            "\nRestore the other nodes with the same plan. Delete it here, and start the node:",
        );
    } else {
        console.line(format_args!(
            "\n{}",
            report::ended_text(&restored, args.newer.is_some())
        ));
        console.line("\nThe restored nodes refuse the old ones. Start them:");
    }
    for config in &args.to {
        console.line(format_args!("  aegis serve --config {}", config.display()));
    }
    Ok(())
}

fn weaker_settings(old: &OldNodes, paths: &[PathBuf], configs: &[Config]) -> Vec<String> {
    let lacking = paths.iter().zip(configs).flat_map(|(path, config)| {
        let lacking = old.settings.lacking_in(config).into_iter();
        lacking.map(|(key, value)| {
            format!(
                "the cluster had `{key} = {value}`, but {} lacks it",
                path.display()
            )
        })
    });
    lacking.collect()
}

fn follow(
    args: &InPlaceArgs,
    snapshot: &SnapshotSummary,
    plan: &Path,
    warnings: &mut Vec<String>,
) -> Result<RestoreResult, Failure> {
    let drafts = drafts_to_restore(&args.file, args.drafts.as_deref());
    let (mut restored, mut folders) = (RestoreResult::default(), Vec::new());
    for config in &args.to {
        let files = PlannedFiles {
            snapshot: &args.file,
            digest: snapshot.digest,
            plan,
            drafts: drafts.as_deref(),
            restores: last_restore(config)?,
        };
        restored = follow_plan(&files, config).map_err(Failure::failed)?;
        folders.append(&mut restored.folders);
        warnings.extend(record_restore(config, &restored));
    }
    Ok(RestoreResult {
        folders,
        ..restored
    })
}

/// `restores` is the number of earlier restores that the backups show.
fn restore_all(
    context: &Context<'_>,
    args: &InPlaceArgs,
    snapshot: &SnapshotSummary,
    configs: &[Config],
    mut restores: u64,
    warnings: &mut Vec<String>,
) -> Result<RestoreResult, Failure> {
    let known = newest_members(snapshot, args.newer.as_deref())?;
    let members = members(configs, &known)?;
    warnings.extend(unnamed_members(configs, &members, &known));
    warnings.extend(changed_members(&members, &known));

    let beside = args
        .to
        .iter()
        .filter_map(|config| ClusterFolder::of_node(config));
    let of_token = context
        .global
        .token_file
        .as_deref()
        .and_then(ClusterFolder::of_token);
    let is_own = |folder: &ClusterFolder| {
        folder
            .read_genesis()
            .is_ok_and(|it| it.cluster_id() == snapshot.cluster_id)
    };
    let folders: BTreeSet<_> = beside.chain(of_token).filter(is_own).collect();
    let mut administrator = None;
    for folder in &folders {
        restores = restores.max(folder.register()?.restores);
        administrator = administrator.or(folder.administrator_key()?);
    }
    for config in &args.to {
        restores = restores.max(last_restore(config)?);
    }
    if folders.is_empty() {
        warnings.push(
            "the operator's folder was not found, so it does not learn of this restore. Restoring this snapshot \
             with that folder\nwould give out the same numbers again. Prefer `aegis restore --plan`."
                .to_owned(),
        );
    }
    let drafts = drafts_to_restore(&args.file, args.drafts.as_deref());
    let input = RestoreInput {
        snapshot: &args.file,
        members: &members,
        newer: args.newer.as_deref(),
        drafts: drafts.as_deref(),
        administrator: administrator.as_ref(),
        restores,
    };
    let restored = restore(&input, &args.to).map_err(Failure::failed)?;
    for folder in &folders {
        folder.remember_restore(&[], &[], &members, &restored)?;
    }
    warnings.extend(
        args.to
            .iter()
            .filter_map(|config| record_restore(config, &restored)),
    );
    Ok(restored)
}

/// If all nodes are founding members, returns the founding members that are left, since `aegis init --rebuild` may have
/// changed them. Otherwise returns the named nodes, with the roles that they had.
fn members(configs: &[Config], known: &[SavedMember]) -> Result<Vec<SavedMember>, Failure> {
    if let [first, ..] = configs
        && configs.iter().all(Config::is_founding_member)
    {
        if configs
            .iter()
            .any(|it| it.cluster.members != first.cluster.members)
        {
            return Err(Failure::say(
                Exit::Failed,
                "the configurations have different `cluster.members`",
            ));
        }
        let is_left =
            |id| configs.iter().any(|it| it.node.id == id) || known.iter().any(|it| it.id == id);
        let founders = first
            .cluster
            .members
            .iter()
            .filter(|founder| is_left(founder.id));
        let founders = founders.map(|founder| SavedMember {
            id: founder.id,
            name: founder.name.clone(),
            voter: !founder.witness,
            peer_address: founder.peer_address.clone(),
            api_address: founder.api_address.clone(),
        });
        return Ok(founders.collect());
    }
    let members = configs.iter().map(|config| {
        let id = config.node.id;
        let member = known.iter().find(|member| member.id == id);
        member.cloned().ok_or_else(|| {
            let what =
                format_args!("node {id} is not among the founding members, nor in the snapshot");
            Failure::say(Exit::Failed, what)
                .advise("restore with `aegis restore --plan`, and name the nodes with --voters")
        })
    });
    members.collect()
}

/// Warns if not all members get a data folder, or if the cluster had further ones.
fn unnamed_members(
    configs: &[Config],
    members: &[SavedMember],
    known: &[SavedMember],
) -> Option<String> {
    let all: BTreeSet<_> = members
        .iter()
        .chain(known)
        .map(|member| member.id)
        .collect();
    let missing = all
        .into_iter()
        .filter(|id| configs.iter().all(|config| config.node.id != *id));
    let missing: Vec<_> = missing.map(|id| format!("node {id}")).collect();
    (!missing.is_empty()).then(|| {
        format!(
            "--to does not name {}. Nodes that are restored by separate commands refuse each other.\nIf the nodes \
             are on several machines, delete the new data folders, and use `aegis restore --plan`.",
            missing.join(", ")
        )
    })
}

/// Names the members that `cluster.members` describes in another way than the snapshot.
fn changed_members(members: &[SavedMember], known: &[SavedMember]) -> Vec<String> {
    let changed = members.iter().filter(|member| !known.contains(member));
    let changed = changed.map(|member| {
        let before = known.iter().find(|it| it.id == member.id);
        format!(
            "node {} is now {}, as `cluster.members` says. Before, it was {}. `aegis restore --plan` keeps the members.",
            member.id,
            report::place(member),
            before.map_or("no member".to_owned(), report::place)
        )
    });
    changed.collect()
}

fn last_restore(config: &Path) -> Result<u64, Failure> {
    let path = config.with_file_name(LAST_RESTORE);
    let unreadable = format!("cannot read {}", path.display());
    match fs::read_to_string(&path) {
        Ok(text) => text.trim().parse().map_err(Failure::context(unreadable)),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(0),
        Err(error) => Err(Failure::context(unreadable)(error)),
    }
}

/// Returns a warning if the file cannot be written. The configuration may be in a folder that only root can change.
pub(super) fn record_restore(config: &Path, restored: &RestoreResult) -> Option<String> {
    let write = |name, number: u64| {
        secret::replace_public(&config.with_file_name(name), format!("{number}\n"))
    };
    let error = write(LAST_RESTORE, restored.restores)
        .and_then(|()| write(INCARNATION, restored.incarnation))
        .err()?;
    Some(format!(
        "{error}, so nothing keeps this node from using the same plan or numbers again"
    ))
}
