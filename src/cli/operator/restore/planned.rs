//! `aegis restore --plan`: the operator's step of a restore of nodes that keep their machines.

use std::path::Path;

use aegis_answers::quoted;
use aegis_node::folder::Register;
use aegis_node::offline::{SavedMember, write_plan};
use serde_json::json;

use super::{KeptNodes, Preparation, RestoreArgs, newest_members, report};
use crate::connection::context::Context;
use crate::operator::backup_paths::settings_file;
use crate::terminal::failure::{Exit, Failure};

pub(super) fn run(
    context: &mut Context<'_>,
    args: &RestoreArgs,
    prepared: &Preparation,
    file: &Path,
) -> Result<(), Failure> {
    let known = newest_members(&prepared.snapshot, args.newer.as_deref())?;
    let members = members(&args.kept, &known, &prepared.folder.register()?)?;
    let input = prepared.input(args, &members)?;
    let restored = write_plan(&input, &prepared.genesis, file).map_err(Failure::failed)?;
    prepared
        .folder
        .remember_restore(&[], &[], &members, &restored)?;
    for warning in &prepared.old.warnings {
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
        prepared.genesis.name(),
        restored.index,
        restored.incarnation,
        file.display(),
        report::ended_text(&restored, args.newer.is_some()),
    ));
    console.line(report::members_text(&members));
    let name = |path: &Path| quoted(&path.file_name().unwrap_or_default().to_string_lossy());
    let settings = Some(settings_file(&args.snapshot)).filter(|it| it.exists());
    let files = [file, &args.snapshot]
        .into_iter()
        .chain(input.drafts)
        .chain(settings.as_deref());
    console.line(format_args!(
        "\nStop all nodes, and move their data folders away. Copy these files to each node: {}\n\
         Run this there as the node's user, and start the node:\n  \
         aegis snapshot restore {} --plan {} --to node.toml",
        files.map(name).collect::<Vec<_>>().join(", "),
        name(&args.snapshot),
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
