//! Finds the data of the node that `--survivor` names.

use aegis_crypto::Digest;
use aegis_offline::aside_name;
use aegis_offline::folder::ClusterFolder;

use super::RestoreArgs;
use super::inventory::{FoundData, Inventory};
use super::site::NodeSite;
use crate::connection::context::{Context, DEFAULT_ENDPOINT};
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};

pub(super) fn find(
    context: &mut Context<'_>,
    args: &RestoreArgs,
    (folder, cluster): (&ClusterFolder, Digest),
    inventory: &mut Inventory,
) -> Result<FoundData, Failure> {
    let (named, through) = (args.survivor.as_deref().unwrap_or_default(), args.own.through.as_deref());
    let (named, aside) =
        named.split_once('/').map_or((named, None), |(node, name)| (node, Some(name.trim_end_matches('/'))));
    let missing = |what: String| {
        Failure::say(Exit::NotFound, what).advise(match through {
            Some(_) => "--survivor also takes the host of the node",
            None => "if the node is on another machine, add --through",
        })
    };
    let number = named.parse().ok();
    let site = match (number, through) {
        (Some(id), None) => NodeSite::Local(folder.node(id)),
        (Some(id), _) => {
            NodeSite::of(context, through, folder, id, &recorded_host(context, folder, id).map_err(missing)?)?
        }
        (None, Some(_)) => NodeSite::of(context, through, folder, 0, named)?,
        (None, None) => return Err(missing(format!("{named} is not the number of a node"))),
    };
    let state = inventory.require(context, &site)?;
    let all = state.data.iter().filter(|it| it.position.cluster_id == cluster);
    let data = match aside {
        Some(_) => all.clone().find(|it| aside_name(&it.dir) == aside),
        // Data that was moved aside must not pass for the node's own.
        None => state.newest(cluster).filter(|data| {
            number.is_none_or(|id| id == data.node) && state.node.as_ref().is_none_or(|node| node.data_dir == data.dir)
        }),
    };
    let data = data.ok_or_else(|| {
        let failure = missing(format!(
            "{} has no readable data {}",
            site,
            aside.map_or("of that node".to_owned(), |it| format!("in {it}"))
        ));
        let others =
            all.filter_map(|it| aside_name(&it.dir)).map(|name| format!("it has the older data {named}/{name}"));
        state.warnings.iter().cloned().chain(others).fold(failure, |failure, note| failure.noting(&plain(&note)))
    })?;
    Ok(FoundData { data: data.clone(), site })
}

/// The operator's folder may have the hosts of a copy, so `--endpoint` must not contradict it.
fn recorded_host(context: &Context<'_>, folder: &ClusterFolder, id: u64) -> Result<String, String> {
    let host = folder.hosts_of(id).map_err(|error| error.to_string())?.swap_remove(0);
    let names_host = |endpoint: &String| {
        let url = reqwest::Url::parse(endpoint.trim());
        endpoint == DEFAULT_ENDPOINT
            || url.is_ok_and(|url| url.host_str().is_some_and(|it| it.trim_matches(['[', ']']) == host))
    };
    if context.global.endpoint.iter().any(names_host) {
        Ok(host)
    } else {
        Err(format!("the operator's folder has node {id} at {host}, which --endpoint does not name"))
    }
}
