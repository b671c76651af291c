//! `aegis restore --plan`: the operator's step of a restore of nodes that this machine cannot reach.

use std::path::Path;

use aegis_answers::quoted;
use aegis_ledger::{Genesis, Level};
use aegis_node::folder::{ClusterFolder, Register};
use aegis_node::offline::SavedMember;
use serde_json::json;

use super::sources::RestoreSources;
use super::{KeptNodes, report};
use crate::connection::context::Context;
use crate::operator::backup_paths::settings_file;
use crate::terminal::failure::{Exit, Failure};

pub(super) fn run(
    context: &mut Context<'_>,
    args: &KeptNodes,
    (folder, genesis): (&ClusterFolder, &Genesis),
    mut sources: RestoreSources,
    file: &Path,
) -> Result<(), Failure> {
    if file.exists() {
        return Err(Failure::say(
            Exit::Failed,
            format_args!("{} exists already", file.display()),
        ));
    }
    if sources.backup.kept_in.is_none() {
        return Err(
            Failure::say(Exit::Failed, "a plan needs a file that the nodes can get")
                .advise("start the node, and run `aegis --stale snapshot save`"),
        );
    }
    let members = members(args, &sources.members, &folder.register()?)?;
    let plan = sources.plan(
        &mut context.console,
        (genesis, Level::OFFERED),
        &members,
        std::slice::from_ref(folder),
    )?;
    plan.write(file).map_err(Failure::failed)?;
    let restored = &plan.result;
    folder.restore_public_files()?;
    folder.remember_restore(&[], &[], &members, restored)?;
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
    let name = |path: &Path| quoted(&path.file_name().unwrap_or_default().to_string_lossy());
    let backup = Path::new(&sources.backup.name);
    let settings = Some(settings_file(backup)).filter(|it| it.exists());
    let beside = sources
        .files()
        .drafts
        .into_iter()
        .chain(settings.as_deref());
    let files = [file, backup]
        .into_iter()
        .chain(beside.filter(|_| sources.backup.summary.backup.is_none()));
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

/// Returns the members that the options name, or else the known ones. A node that joined after the snapshot is found in
/// the register.
fn members(
    args: &KeptNodes,
    known: &[SavedMember],
    register: &Register,
) -> Result<Vec<SavedMember>, Failure> {
    if args.voters.is_empty() {
        return Ok(known.to_vec());
    }
    let voters = args.voters.iter().map(|id| (*id, true));
    let named = voters.chain(args.learners.iter().map(|id| (*id, false)));
    let mut members: Vec<SavedMember> = Vec::new();
    for (id, voter) in named {
        if members.iter().any(|member| member.id == id) {
            return Err(Failure::say(
                Exit::Usage,
                format_args!("node {id} is named twice"),
            ));
        }
        let recorded = || {
            let node = register.nodes.get(&id)?;
            Some(SavedMember {
                id,
                name: format!("node-{id}"),
                voter,
                peer_address: node.peer_address.clone()?,
                api_address: node.api_address.clone(),
            })
        };
        let member = known.iter().find(|member| member.id == id).cloned();
        let member = member.or_else(recorded).ok_or_else(|| {
            let what =
                format_args!("neither the snapshot nor the operator's folder knows node {id}");
            Failure::say(Exit::NotFound, what)
                .advise("name newer data that has the node with --newer")
        })?;
        members.push(SavedMember { voter, ..member });
    }
    Ok(members)
}
