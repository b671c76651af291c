//! `aegis restore --from-nodes`: reads the data of all nodes, of which one has lied, and chooses among them.

use std::collections::BTreeSet;

use aegis_crypto::Kid;
use aegis_ledger::Genesis;
use aegis_offline::decision::{CandidateTables, confirmed, members_after_lie, recorded_members};
use aegis_offline::folder::{ClusterFolder, NodePlan};
use aegis_offline::{SavedMember, StoredData, TablesScan};

use super::RestoreArgs;
use super::at_once::at_once;
use super::backup::OpenedBackup;
use super::inventory::{Demand, Extent, FoundData, Inventory};
use super::site::NodeSite;
use super::sources::RestoreSources;
use crate::connection::context::Context;
use crate::operator::old_nodes::OldNodes;
use crate::terminal::failure::{Exit, Failure};

struct FoundNode {
    id: u64,
    site: NodeSite,
    keys: Vec<Kid>,
    data: StoredData,
}

struct RestoreCandidate<'a> {
    node: &'a FoundNode,
    backup: OpenedBackup,
    scan: TablesScan,
}

pub(super) fn sources(
    context: &mut Context<'_>,
    args: &RestoreArgs,
    (folder, genesis): (&ClusterFolder, &Genesis),
    mut inventory: Inventory,
    old: OldNodes,
) -> Result<RestoreSources, Failure> {
    let register = folder.register()?;
    let recorded = recorded_members(&register);
    let nodes = find(context, args, (folder, genesis), &recorded, &mut inventory)?;
    let signed = nodes.iter().flat_map(|it| &it.data.testimony).flat_map(|it| it.signed.clone()).collect();
    let mut candidates = Vec::new();
    let read = at_once(&nodes, |console, node| {
        let found = FoundData { site: node.site.clone(), data: node.data.clone() };
        let backup = inventory.fetch(console, &found, Extent::Tables)?;
        let scan = console.counting(&format!("comparing node {}:", node.id), |progress| {
            TablesScan::of(&backup.snapshot, &signed, progress)
        });
        Ok::<_, Failure>(RestoreCandidate { node, backup, scan: scan.map_err(Failure::failed)? })
    });
    for (node, read) in nodes.iter().zip(read) {
        match read {
            Ok(candidate) => candidates.push(candidate),
            Err(failure) => context.console.warn(format_args!("node {} is left out: {failure}", node.id)),
        }
    }
    let tables = Vec::from_iter(candidates.iter().map(|it| it.tables(genesis, &nodes)));
    let lines = candidates.iter().zip(&tables).map(|(it, tables)| it.line(tables));
    context.console.note(format_args!("The nodes have these tables:{}", String::from_iter(lines)));
    let chosen = match &args.survivor {
        Some(named) => candidates
            .iter()
            .position(|it| it.node.id.to_string() == *named || it.node.site.to_string() == *named)
            .ok_or_else(|| Failure::say(Exit::NotFound, format_args!("node {named} is not among them")))?,
        None => confirmed(&tables).ok_or_else(|| {
            Failure::say(Exit::Negative, "no committee confirms any of these tables; nothing was changed").advise(
                "choose a node that you trust and that has the newest decisions, and add --survivor with its number",
            )
        })?,
    };
    let RestoreCandidate { backup, scan, .. } = candidates.remove(chosen);
    let mut sources = RestoreSources::new(&mut context.console, inventory, backup, &args.sources, old)?;
    sources.members = members_after_lie(&sources.members, &register, &Vec::from_iter(nodes.iter().map(|it| it.id)));
    sources.old.warnings.push(cause(&scan, &nodes));
    Ok(sources)
}

/// Asks the machines that the operator's folder names, since the liar may have changed the members.
fn find(
    context: &mut Context<'_>,
    args: &RestoreArgs,
    (folder, genesis): (&ClusterFolder, &Genesis),
    recorded: &[(NodePlan, SavedMember)],
    inventory: &mut Inventory,
) -> Result<Vec<FoundNode>, Failure> {
    let mut found: Vec<FoundNode> = Vec::new();
    let sites = recorded
        .iter()
        .map(|(plan, _)| NodeSite::of(context, args.own.through.as_deref(), folder, plan.id, &plan.host));
    let sites = sites.collect::<Result<Vec<_>, _>>()?;
    let states = inventory.ask(context, &sites, Demand::Nothing)?;
    for (((plan, _), site), state) in recorded.iter().zip(sites).zip(states) {
        let state = match state {
            Ok(state) if state.node.as_ref().is_some_and(|it| it.is_running) => inventory.require(context, &site)?,
            Ok(state) => state,
            Err(reason) => {
                context.console.warn(format_args!("node {} is left out: {reason}", plan.id));
                continue;
            }
        };
        let keys = state.seat_keys().map(|key| key.public_key().kid()).collect();
        // The data of an interrupted restore has never run, and the data that it has moved aside counts.
        let own = state
            .data
            .into_iter()
            .filter(|it| it.position.cluster_id == genesis.cluster_id() && it.node == plan.id && it.has_run);
        if let Some(data) = own.max_by_key(|it| it.position.index)
            && found.iter().all(|it| it.site != site)
        {
            found.push(FoundNode { id: plan.id, site, keys, data });
        }
    }
    if found.is_empty() {
        return Err(Failure::say(Exit::NotFound, "no data of a node was found")
            .advise("if the nodes are on other machines, add --through"));
    }
    Ok(found)
}

impl RestoreCandidate<'_> {
    fn tables(&self, genesis: &Genesis, nodes: &[FoundNode]) -> CandidateTables {
        let seats = self.backup.summary.seats.as_deref().unwrap_or(genesis.seats());
        let covered = nodes
            .iter()
            .filter(|it| it.data.testimony.as_ref().is_some_and(|it| it.signed.is_subset(&self.scan.contained)));
        let committee: BTreeSet<_> = seats.iter().map(|seat| seat.public_key.public_key().kid()).collect();
        // A machine counts as one seat, however many keys it names.
        let seat = |node: &FoundNode| node.keys.iter().copied().find(|key| committee.contains(key));
        CandidateTables {
            digest: self.scan.digest,
            audit_entries: self.scan.core.audit_entries,
            vouched_by: seat(self.node)
                .filter(|_| self.node.data.testimony.as_ref().is_some_and(|it| it.trusts_tables)),
            covers: covered.filter_map(seat).collect(),
            committee,
        }
    }

    fn line(&self, tables: &CandidateTables) -> String {
        let (core, digest) = (&self.scan.core, tables.digest.to_string());
        let covered = match tables.committee.len() {
            0 => String::new(),
            seats => format!(
                ", with all that {} of {seats} seats have signed",
                tables.committee.intersection(&tables.covers).count()
            ),
        };
        format!(
            "\n  node {}: digest {digest:.12}, closings {}, ballots {}, last write at {}{covered}",
            self.node.id,
            core.closings,
            core.votes,
            core.time.rfc3339()
        )
    }
}

/// A liar could report an accident too, so only the operator can say that there was one.
fn cause(scan: &TablesScan, nodes: &[FoundNode]) -> String {
    let set_back = BTreeSet::from_iter(nodes.iter().flat_map(|it| &it.data.set_back));
    let set_back = Vec::from_iter(set_back.iter().map(|id| format!("node {id}"))).join(", ");
    let accident = if set_back.is_empty() {
        "if you have set a node back to an older copy of its data".to_owned()
    } else {
        format!("{set_back} was set back to an older copy of its data. If you know how")
    };
    let tokens = String::from_iter(scan.tokens.iter().map(|token| format!("\n  aegis token revoke {token}")));
    format!(
        "{accident}, that explains the fork: start all nodes, and you are done.\n\
         Otherwise a node has lied. It still has its keys, and may have seen or issued any token. Then start only the others, and replace it\n\
         with `aegis cluster replace`, which also replaces the key of its seat. Then replace the administrator's token, as\n\
         SECURITY.md describes, and all other tokens.{tokens}"
    )
}
