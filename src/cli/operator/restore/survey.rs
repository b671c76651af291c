//! Finds out which nodes the restored cluster gets, and what their machines still have.

use std::collections::BTreeMap;
use std::time::Duration;

use aegis_config::SettingsReport;
use aegis_offline::folder::{ClusterFolder, FolderError, FolderState, PresentNode, split_address};
use aegis_offline::{SavedMember, StoredData, restores_before};
use jiff::Timestamp;

use super::RestoreArgs;
use super::inventory::Demand;
use super::site::NodeSite;
use super::sources::RestoreSources;
use super::successors::Successors;
use crate::connection::context::Context;
use crate::operator::machines::survey::all_answers;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

/// A node may know of this many more restores than the operator's folder and the backups.
const UNKNOWN_RESTORES_MAX: u64 = 100;
/// A data folder needs this much beside its tables.
const FILES_BYTES: u64 = 4 << 20;

/// Returns the nodes with their sites, and adds the data and the settings that it finds to `sources`.
pub(super) fn survey(
    context: &mut Context<'_>,
    args: &RestoreArgs,
    folder: &ClusterFolder,
    sources: &mut RestoreSources,
) -> Result<(Successors, Vec<NodeSite>), Failure> {
    let (through, register) = (args.own.through.as_deref(), folder.register()?);
    let members = match args.new.hosts.is_empty() {
        true => last_members(context, args, folder, sources)?,
        false if args.from_nodes => sources.members.clone(),
        false => sources.backup.summary.members.clone(),
    };
    let is_same = |id, address: &str| members.iter().any(|it| it.id == id && it.api_address == address);
    sources.old.add_register(&register, is_same);
    sources.old.restores = sources.old.restores.max(register.restores);
    let mut successors = Successors::plan(&args.new, &members, &sources.old.facts)?;
    // With other hosts, the folders on this machine may be those of a cluster that is meant to stay.
    let creates_all = through.is_none()
        && !args.new.hosts.is_empty()
        && !was_interrupted(folder, &successors.members(), register.restores)?;
    let mut sites = Vec::new();
    for node in &successors.nodes {
        let site = NodeSite::of(through, folder, node.id, &node.host)?;
        if sites.contains(&site) {
            let what = format_args!("two nodes are on {}, but --through reaches one folder on each host", site);
            return Err(Failure::say(Exit::Usage, what).advise("give each node a --host of its own"));
        }
        sites.push(site);
    }
    let answers = if creates_all {
        vec![Ok(FolderState::default()); sites.len()]
    } else {
        sources.inventory.ask(context, &sites, if args.dry_run { Demand::Answer } else { Demand::Stopped })?
    };
    let advice = name_hosts(&sites, &answers);
    let states = all_answers(&sites, answers).map_err(|failure| advice.into_iter().fold(failure, Failure::advise))?;
    for (site, state) in sites.iter().zip(&states) {
        if let (NodeSite::Local(dir), None) = (site, &state.node)
            && dir.exists()
            && !args.dry_run
        {
            return Err(FolderError::Occupied(dir.clone()).into());
        }
        learn(sources, site, state)?;
    }
    let known = members.iter().map(|it| it.id).chain(register.nodes.into_keys());
    successors.keep_present(&states, &members, known.max().unwrap_or(0))?;
    let genesis = folder.read_genesis()?;
    let seats = sources.backup.summary.seats.as_deref().unwrap_or(genesis.seats());
    for (node, state) in successors.nodes.iter_mut().zip(&states) {
        node.own_seat_key = state.key_among(seats);
    }
    sources.old.known_at = sources.backup.summary.last_write_at.parse::<Timestamp>().ok().map(Into::into);
    sources.add_inventory(&mut context.console, &sites, args.believes_nodes())?;
    let reports = sites.iter().zip(states).filter_map(|(site, state)| {
        let PresentNode { id, settings, admin_token_check, .. } = state.node?;
        Some(SettingsReport { node: id, source: site.to_string(), settings, admin_token_check })
    });
    sources.old.settings.add(reports.collect());
    Ok((successors, sites))
}

/// Returns true if the last restore has created the first of these nodes on this machine, but not the last one.
fn was_interrupted(folder: &ClusterFolder, members: &[SavedMember], restores: u64) -> Result<bool, Failure> {
    let [first, .., last] = members else {
        return Ok(false);
    };
    let state = NodeSite::Local(folder.node(first.id)).ask_state(Duration::ZERO)?.unwrap_or_default();
    let is_restored = |it: &StoredData| it.members == members && restores_before(it.position.index) == restores;
    Ok(restores > 0 && !folder.node(last.id).exists() && state.data.iter().any(is_restored))
}

fn name_hosts(sites: &[NodeSite], answers: &[Result<FolderState, String>]) -> Option<String> {
    let options = sites.iter().zip(answers).map(|(site, answer)| match site {
        NodeSite::Local(_) => None,
        NodeSite::Remote(remote) => Some(format!(" --host {}", if answer.is_ok() { &remote.host } else { "NEW" })),
    });
    Some(format!("to use other machines, name all hosts:{}", options.collect::<Option<String>>()?))
}

fn learn(sources: &mut RestoreSources, site: &NodeSite, state: &FolderState) -> Result<(), Failure> {
    let (old, cluster, name) = (&mut sources.old, sources.backup.summary.cluster_id, site.to_string());
    old.warnings.extend(state.warnings.iter().map(|it| format!("{name}: {}", plain(it))));
    let of_data = state.newest(cluster).map(|it| restores_before(it.position.index));
    let restores = of_data.max(state.node.as_ref().map(|it| it.last_restore)).unwrap_or(0);
    if restores > old.restores.saturating_add(UNKNOWN_RESTORES_MAX) {
        let what = format_args!("{name} claims {restores} earlier restores; nothing was changed");
        return Err(Failure::say(Exit::Negative, what).advise("move its files away, so that it gets a new node"));
    }
    old.restores = old.restores.max(restores);
    let needed = sources.backup.summary.bytes + FILES_BYTES;
    if let Some(free) = state.free_bytes.filter(|free| *free < needed) {
        let (free, needed) = (free >> 20, needed.div_ceil(1 << 20));
        let what = format_args!(
            "{name} has {free} MiB free, but the restored data needs about {needed} MiB; nothing was changed"
        );
        return Err(Failure::say(Exit::Failed, what).advise("free some space there, or enlarge the disk"));
    }
    old.machines.push((name.clone(), state.authorities.clone()));
    let Some(node) = &state.node else {
        return Ok(());
    };
    if node.cluster_id != cluster {
        let what = format_args!(
            "{name} has node {} of cluster {}, not of {cluster}; nothing was changed",
            node.id, node.cluster_id
        );
        return Err(Failure::say(Exit::Failed, what));
    }
    if node.is_running {
        old.warnings.push(format!("node {} runs, so its data was not compared. Stop it before a restore.", node.id));
    }
    Ok(())
}

/// Returns the members that the cluster had at its end. The operator's folder must confirm those that the backup lacks,
/// since a dishonest node could name a machine of its own.
fn last_members(
    context: &mut Context<'_>,
    args: &RestoreArgs,
    folder: &ClusterFolder,
    sources: &mut RestoreSources,
) -> Result<Vec<SavedMember>, Failure> {
    let (register, summary) = (folder.register()?, &sources.backup.summary);
    let is_confirmed = |member: &SavedMember| {
        let place = (&member.api_address, Some(&member.peer_address));
        let mut saved = sources.members.iter().filter(|it| it.id == member.id);
        saved.any(|it| (&it.api_address, Some(&it.peer_address)) == place)
            || register.nodes.get(&member.id).is_some_and(|it| (&it.api_address, it.peer_address.as_ref()) == place)
    };
    let confirmed = sources.later.iter().rfind(|it| it.members.iter().all(is_confirmed));
    let (members, index) = confirmed.map_or((&sources.members, summary.index), |it| (&it.members, it.index));
    let mut reports = BTreeMap::<_, usize>::new();
    let sites = members.iter().filter(|_| args.believes_nodes()).map(|member| {
        let (host, _) = split_address(&member.api_address).unwrap_or_default();
        NodeSite::of(args.own.through.as_deref(), folder, member.id, host)
    });
    // A machine that does not answer may have been replaced.
    for state in
        sources.inventory.ask(context, &sites.collect::<Result<Vec<_>, _>>()?, Demand::Nothing)?.into_iter().flatten()
    {
        if let Some(data) = state.newest(summary.cluster_id).filter(|it| it.position.index >= index) {
            *reports.entry(data.members.clone()).or_default() += 1;
        }
    }
    let total: usize = reports.values().sum();
    // A single node must not make itself the only voter.
    let voters = |members: &[SavedMember]| members.iter().filter(|it| it.voter).count();
    let agreed = reports.iter().find(|(reported, count)| {
        2 * **count > total && (**count > 1 || voters(reported) >= voters(members)) && reported.iter().all(is_confirmed)
    });
    if agreed.is_none() && total > 0 {
        let warning = "the data disagrees on which nodes the cluster has. If the nodes above are wrong, restore with a --host for each.";
        sources.old.warnings.push(warning.to_owned());
    }
    Ok(agreed.map_or(members, |(reported, _)| reported).clone())
}
