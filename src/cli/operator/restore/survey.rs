//! Asks the machines and the running nodes, so that a restore can decide.

use std::collections::BTreeSet;

use aegis_config::SettingsReport;
use aegis_offline::decision::{KnownMembers, RunningNodes, Successors};
use aegis_offline::folder::{ClusterFolder, FolderError, FolderState, NodePlan, PresentNode, Register, split_address};
use aegis_offline::{SavedMember, StoredData, restores_before};
use jiff::Timestamp;

use super::RestoreArgs;
use super::inventory::Demand;
use super::site::NodeSite;
use super::sources::RestoreSources;
use crate::connection::context::Context;
use crate::operator::machines::survey::all_answers;
use crate::operator::machines::through::NoAnswer;
use crate::operator::running::{self, AnsweringNodes};
use crate::terminal::failure::{Exit, Failure};

/// Returns the nodes of the restored cluster, and the machine of each. Adds the settings that it finds to `sources`.
pub(super) fn survey(
    context: &mut Context<'_>,
    args: &RestoreArgs,
    folder: &ClusterFolder,
    sources: &mut RestoreSources,
) -> Result<(Successors, Vec<(NodeSite, FolderState)>), Failure> {
    let (through, register) = (args.own.through.as_deref(), folder.register()?);
    let members = match args.new.hosts.is_empty() {
        true => last_members(context, args, (folder, &register), sources)?,
        false if args.from_nodes => sources.members.clone(),
        false => sources.backup.summary.members.clone(),
    };
    let is_same = |id, address: &str| members.iter().any(|it| it.id == id && it.api_address == address);
    sources.old.add_register(&register, is_same);
    let mut successors = Successors::plan(args.new.choice(), &members, &sources.old.facts)?;
    // With other hosts, the folders on this machine may be those of a cluster that is meant to stay.
    let creates_all = through.is_none()
        && !args.new.hosts.is_empty()
        && !was_interrupted(folder, &successors.members(), register.restores)?;
    let mut sites = Vec::new();
    for node in &successors.nodes {
        let site = NodeSite::of(context, through, folder, node.id, &node.host)?;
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
    }
    let known = members.iter().map(|it| it.id).chain(register.nodes.into_keys());
    successors.keep_present(&states, &members, known.max().unwrap_or(0))?;
    let genesis = folder.read_genesis()?;
    let seats = sources.backup.summary.seats.as_deref().unwrap_or(genesis.seats());
    for (node, state) in successors.nodes.iter_mut().zip(&states) {
        node.own_seat_key = state.key_among(seats);
    }
    let machines = Vec::from_iter(sites.into_iter().zip(states));
    let old = &mut sources.old;
    old.known_at = sources.backup.summary.last_write_at.parse::<Timestamp>().ok().and_then(|it| it.try_into().ok());
    old.machines.extend(machines.iter().map(|(site, state)| (site.to_string(), state.authorities.clone())));
    let reports = machines.iter().filter_map(|(site, state)| {
        let PresentNode { id, settings, admin_token_check, .. } = state.node.clone()?;
        Some(SettingsReport { node: id, source: site.to_string(), settings, admin_token_check })
    });
    old.settings.add(reports.collect());
    Ok((successors, machines))
}

/// Asks the nodes that the operator's folder knows, and those at the addresses of these members.
pub(super) async fn running_nodes(
    context: &Context<'_>,
    folder: &ClusterFolder,
    members: [&[SavedMember]; 2],
) -> Result<RunningNodes, Failure> {
    let nodes = members.into_iter().flatten().filter_map(|it| NodePlan::at(it.id, &it.api_address, None));
    let further = BTreeSet::from_iter(nodes.map(|node| node.endpoint()));
    let AnsweringNodes { statuses, refusing, .. } = running::answering(context, folder, further).await?;
    Ok(RunningNodes { statuses: statuses.into_iter().map(|it| it.value).collect(), refusing })
}

/// Returns true if the last restore has created the first of these nodes on this machine, but not the last one.
fn was_interrupted(folder: &ClusterFolder, members: &[SavedMember], restores: u64) -> Result<bool, Failure> {
    let [first, .., last] = members else {
        return Ok(false);
    };
    let state = NodeSite::Local(folder.node(first.id)).ask_state()?.unwrap_or_default();
    let is_restored = |it: &StoredData| it.members == members && restores_before(it.position.index) == restores;
    Ok(restores > 0 && !folder.node(last.id).exists() && state.data.iter().any(is_restored))
}

fn name_hosts(sites: &[NodeSite], answers: &[Result<FolderState, NoAnswer>]) -> Option<String> {
    let options = sites.iter().zip(answers).map(|(site, answer)| match site {
        NodeSite::Local(_) => None,
        NodeSite::Remote(remote) => Some(format!(" --host {}", if answer.is_ok() { &remote.host } else { "NEW" })),
    });
    Some(format!("to use other machines, name all hosts:{}", options.collect::<Option<String>>()?))
}

fn last_members(
    context: &mut Context<'_>,
    args: &RestoreArgs,
    (folder, register): (&ClusterFolder, &Register),
    sources: &mut RestoreSources,
) -> Result<Vec<SavedMember>, Failure> {
    let known =
        KnownMembers { source: &sources.backup.summary, saved: &sources.members, later: &sources.later, register };
    let sites = known.of_backups().0.iter().filter(|_| args.believes_nodes()).map(|member| {
        let (host, _) = split_address(&member.api_address).unwrap_or_default();
        NodeSite::of(context, args.own.through.as_deref(), folder, member.id, host)
    });
    let sites = sites.collect::<Result<Vec<_>, _>>()?;
    // A machine that does not answer may have been replaced.
    let states = sources.inventory.ask(context, &sites, Demand::Nothing)?;
    let (members, is_disputed) = known.at_the_end(&Vec::from_iter(states.into_iter().flatten()));
    if is_disputed {
        let warning = "the data disagrees on which nodes the cluster has. If the nodes above are wrong, restore with a --host for each.";
        sources.old.warnings.push(warning.to_owned());
    }
    Ok(members)
}
