//! `aegis restore --plan`: the operator's step of a restore of nodes that this machine cannot reach.

use std::path::Path;

use aegis_answers::quoted;
use aegis_ledger::Genesis;
use aegis_offline::decision::named_members;
use aegis_offline::folder::ClusterFolder;
use serde_json::json;

use super::sources::RestoreSources;
use super::survey::running_nodes;
use super::{KeptNodes, report};
use crate::connection::context::Context;
use crate::operator::backup_paths::settings_file;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::runtime::block_on;

pub(super) fn run(
    context: &mut Context<'_>,
    args: &KeptNodes,
    (folder, genesis): (&ClusterFolder, &Genesis),
    mut sources: RestoreSources,
    file: &Path,
) -> Result<(), Failure> {
    if file.exists() {
        return Err(Failure::say(Exit::Failed, format_args!("{} exists already", file.display())));
    }
    if sources.backup.is_copied {
        return Err(Failure::say(Exit::Failed, "a plan needs a file that the nodes can get")
            .advise("start the node, and run `aegis --stale snapshot save`"));
    }
    let voters = args.voters.iter().map(|id| (*id, Some(true)));
    let learners = args.learners.iter().map(|id| (*id, Some(false)));
    let members = if args.voters.is_empty() {
        sources.members.clone()
    } else {
        named_members(voters.chain(learners), &sources.members, &folder.register()?)?
    };
    let running = block_on(running_nodes(context, folder, [&members, &sources.members]))?;
    let folders = std::slice::from_ref(folder);
    let decision = sources.decide(&mut context.console, folders, (&[], false), &running, &members)?;
    let plan = sources.plan(&mut context.console, genesis, (&members, &[]), folders, &decision)?;
    plan.write(file).map_err(Failure::failed)?;
    let restored = &plan.result;
    folder.sync_public_files()?;
    if !decision.old_cluster.is_copy {
        folder.remember_restore(&[], &[], &members, restored)?;
    }
    for warning in &sources.old.warnings {
        context.console.note(format_args!("WARNING: {warning}"));
    }
    if context.wants_json() {
        let mut result = json!(restored);
        result["plan"] = json!(file);
        result["members"] = json!(members);
        return context.console.json(&result);
    }

    let console = &mut context.console;
    console.line(format_args!(
        "Wrote the plan to restore {} up to index {} as incarnation {} to {}.\n\
         Changes that were made after the snapshot are lost.\n{}\n\n\
         The cluster will have these nodes. If they are wrong, make a new plan with --voters and --learners.",
        genesis.name(),
        restored.index,
        restored.incarnation,
        file.display(),
        report::ended_text(restored),
    ));
    console.line(report::members_text(&members));
    if let Some(text) = report::left_behind_text(&decision.old_cluster.left_behind, restored) {
        console.line(text);
    }
    let name = |path: &Path| quoted(&path.file_name().unwrap_or_default().to_string_lossy());
    let backup = Path::new(&sources.backup.name);
    let settings = Some(settings_file(backup)).filter(|it| it.exists());
    let beside = sources.files().drafts.into_iter().chain(settings.as_deref());
    let files = [file, backup].into_iter().chain(beside.filter(|_| sources.backup.summary.backup.is_none()));
    console.line(format_args!(
        "\nStop all nodes, and move their data folders away. Copy these files to each node: {}\n\
         Run this there as the node's user, and start the node:\n  \
         aegis snapshot restore {} --plan {} --to node.toml",
        files.map(name).collect::<Vec<_>>().join(", "),
        name(backup),
        name(file),
    ));
    Ok(())
}
