//! `aegis init --renew` and `--renew-authority`: new TLS certificates for a node, and a new authority for all nodes.

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use aegis_answers::cluster::NodeSettings;
use aegis_offline::folder::ClusterFolder;
use serde_json::json;

use crate::connection::context::Context;
use crate::operator::machines::own_keys::OwnKeysArgs;
use crate::operator::machines::{Certificates, Machine, Machines, check_member, dropped_by};
use crate::operator::running::{self, RunningCluster};
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::runtime::block_on;

/// A node reads changed certificates within this time.
const READ_WITHIN: Duration = Duration::from_secs(10);
const POLL: Duration = Duration::from_millis(500);

pub(super) fn of_node(
    context: &mut Context<'_>,
    folder: &ClusterFolder,
    id: u64,
    (hosts, own): (&[String], &OwnKeysArgs),
) -> Result<(), Failure> {
    let running = block_on(running::ask(context, folder))?.ok();
    let hosts = match hosts {
        [] => present_hosts(context, folder, running.as_ref(), id)?,
        hosts => hosts.to_vec(),
    };
    let (dir, named) = (folder.dir().join(format!("renewed-{id}")), hosts.join(", "));
    let result = json!({"id": id, "dir": dir.to_string_lossy(), "hosts": hosts});
    if let Some(through) = &own.through {
        let mut machines = Machines::survey(context, folder, through, vec![(id, hosts)])?;
        if machines.all.iter().any(|it| it.keys.authorities.is_empty()) {
            warn_of_unknown_authorities(context);
        }
        machines.deliver(Certificates::Renew { names: &own.names })?;
        let done = format_args!("Node {id} has its new certificates for {named}, and uses them within ten seconds.");
        return context.console.show(&result, done);
    }
    let keys = own.read(context, &[&hosts[0]])?.pop();
    if let Some(keys) = &keys {
        check_member(keys, &hosts[0], Some((folder.read_genesis()?.cluster_id(), id)))?;
    }
    let reported = running.iter().flat_map(|it| &it.settings.nodes).find(|it| it.node_id.0 == id);
    let mut known = keys.iter().map(|it| &it.authorities).chain(reported.map(|it| &it.authorities));
    let dropped = match known.find(|it| !it.is_empty()) {
        Some(trusted) => dropped_by(&folder.authorities()?, trusted, &format!("node {id}"))?,
        None => {
            warn_of_unknown_authorities(context);
            Vec::new()
        }
    };
    folder.renew(&folder.stage_authorities(id, &dropped)?, id, (&hosts, &own.names), keys.as_ref())?;
    context.console.show(
        &result,
        format_args!(
            "Created certificates for node {id} at {named} in {}: node.pem for other nodes (valid ten years) and api.pem for\n\
             clients (valid 825 days). Copy them over the node's old files, and send the node SIGHUP.",
            dir.display()
        ),
    )
}

fn warn_of_unknown_authorities(context: &mut Context<'_>) {
    context.console.note(
        "note: the node has not said which authority it trusts. If this copy of the operator's folder is older than the last \
         --renew-authority, its ca.pem brings the old authority back.",
    );
}

/// The running cluster knows the node's address. Only the operator's folder knows its further names.
fn present_hosts(
    context: &mut Context<'_>,
    folder: &ClusterFolder,
    running: Option<&RunningCluster>,
    id: u64,
) -> Result<Vec<String>, Failure> {
    let Some(host) = running.and_then(|it| it.host_of(id)) else {
        let hosts = folder.hosts_of(id)?;
        context.console.note(format_args!(
            "note: no running cluster names node {id}, so its host comes from the operator's folder"
        ));
        return Ok(hosts);
    };
    let further = folder.register()?.nodes.remove(&id).into_iter().flat_map(|it| it.other_hosts);
    Ok([host.to_owned()].into_iter().chain(further.filter(|it| it != host)).collect())
}

pub(super) fn of_authority(
    context: &mut Context<'_>,
    folder: &ClusterFolder,
    through: Option<&str>,
) -> Result<(), Failure> {
    let file = folder.authority();
    let (result, file) = (json!({"authority": file.to_string_lossy()}), file.display());
    let Some(through) = through else {
        folder.renew_authority()?;
        return context.console.show(
            &result,
            format_args!(
                "Created a new certificate authority. {file} now contains its certificate and the old one.\n\
                 1. Copy that file to every node, over the node's own, and send the node SIGHUP.\n\
                 2. Create new certificates for each node: aegis init --renew ID\n\
                 3. When all nodes have them, remove the second certificate from that file, and repeat step 1."
            ),
        );
    };
    let mut machines = survey_all(context, folder, through)?;
    let before = folder.authorities()?;
    let trusts_old = |it: &Machine| it.keys.authorities.iter().any(|it| *it != before.own);
    if before.all.len() > 1 && before.all[0] == before.own && machines.all.iter().any(trusts_old) {
        context.console.note("This command finishes the renewal that an earlier one has begun.");
    } else {
        folder.drop_old_authorities()?;
        folder.renew_authority()?;
    }
    let renewed = Certificates::Renew { names: &[] };
    step(context, folder, &mut machines, Certificates::Keep, "All nodes trust the new authority.")?;
    let question =
        format!("Next, the nodes get new certificates. Do all clients, and Prometheus, have the new {file}?");
    if !context.console.confirm(&question)? {
        return Err(Failure::say(Exit::Failed, "not confirmed; the nodes still have their old certificates")
            .advise(format_args!("give {file} to all clients, and run this command again with --yes")));
    }
    step(context, folder, &mut machines, renewed, "All nodes have new certificates.")?;
    folder.drop_old_authorities()?;
    step(context, folder, &mut machines, Certificates::Keep, "All nodes have dropped the old authority.")?;
    context.console.show(
        &result,
        format_args!(
            "Renewed the authority. Give {file} to all clients again, and renew your copy of the operator's folder."
        ),
    )
}

fn survey_all<'a>(
    context: &mut Context<'_>,
    folder: &'a ClusterFolder,
    through: &str,
) -> Result<Machines<'a>, Failure> {
    let running = block_on(running::ask(context, folder))?.ok();
    let ids: BTreeSet<_> = match &running {
        Some(running) => running.status.members.iter().map(|it| it.id.0).collect(),
        None => folder.register()?.nodes.into_iter().filter(|(_, it)| !it.is_gone).map(|(id, _)| id).collect(),
    };
    let nodes = ids.into_iter().map(|id| Ok((id, present_hosts(context, folder, running.as_ref(), id)?)));
    let nodes = nodes.collect::<Result<_, Failure>>()?;
    let machines = Machines::survey(context, folder, through, nodes)?;
    match machines.all.iter().find(|it| it.keys.authorities.is_empty()) {
        Some(Machine { id, .. }) => Err(Failure::say(
            Exit::Failed,
            format_args!("node {id} does not say which authority it trusts; nothing was changed"),
        )
        .advise("renew its certificates first, or leave out --through")),
        None => Ok(machines),
    }
}

/// Delivers, and waits until the nodes that run have read their files. Nodes would otherwise refuse each other in the next step.
fn step(
    context: &mut Context<'_>,
    folder: &ClusterFolder,
    machines: &mut Machines<'_>,
    certificates: Certificates<'_>,
    done: &str,
) -> Result<(), Failure> {
    machines.deliver(certificates)?;
    let end = Instant::now() + READ_WITHIN + Duration::from_secs(context.global.timeout);
    let has_read = |node: &&NodeSettings| {
        let mut own = machines.all.iter().filter(|it| it.id == node.node_id.0);
        own.all(|it| {
            it.keys.authorities == node.authorities && it.certificate.is_none_or(|it| Some(it) == node.certificate)
        })
    };
    while let Ok(running) = block_on(running::ask(context, folder))?
        && let Some(late) = running.settings.nodes.iter().find(|node| !has_read(node))
    {
        if Instant::now() >= end {
            return Err(Failure::say(Exit::Failed, format_args!("node {} does not use its new files", late.node_id))
                .advise("its log says why; then run this command again"));
        }
        std::thread::sleep(POLL);
    }
    context.console.note(done);
    Ok(())
}
