//! `aegis init --add-node`: creates the files of another node, with the settings of the running ones.

use std::collections::BTreeMap;
use std::time::SystemTime;

use aegis_answers::RemedyCommand;
use aegis_answers::cluster::{Member, NodeNumber};
use aegis_answers::node::ClusterStatus;
use aegis_crypto::Jwk;
use aegis_ledger::Genesis;
use aegis_offline::SavedMember;
use aegis_offline::folder::{
    ClusterFolder, FolderError, NodeJob, NodePlan, Ports, RecordedNode, Register, SEAT_KEY, SEAT_KEYS, SeatKey,
    StoreFolder, first_port,
};
use serde_json::json;

use super::{InitArgs, start_command};
use crate::connection::context::Context;
use crate::operator::cluster::{self, ClusterCommand};
use crate::operator::key_history::KeyHistory;
use crate::operator::machines::is_staged;
use crate::operator::old_nodes::OldNodes;
use crate::operator::replace::ReplaceArgs;
use crate::operator::running::{self, NotAsked, RunningCluster};
use crate::operator::taken_settings::{Succession, TakenSettings};
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::runtime::block_on;

pub(super) fn run(context: &mut Context<'_>, args: &InitArgs) -> Result<(), Failure> {
    check(args)?;
    let folder = args.find_folder(context)?;
    let (register, genesis) = (folder.register()?, folder.read_genesis()?);
    let mut old = OldNodes::named(&args.settings_from, genesis.cluster_id())?;
    let running = block_on(running::ask(context, &folder))?;
    if let Ok(running) = &running {
        old.add_cluster(&running.settings);
        old.known_at = Some(SystemTime::now());
    }
    let status = running.as_ref().ok().map(|running| &running.status);
    let nodes = KnownNodes::new(&register, status);
    if let (Ok(running), Some(node)) = (&running, nodes.interrupted(context, args, &folder)?) {
        check_delivery(&Ok(running), &[])?;
        context.console.note(format_args!("An earlier command has created node {}.", node.id));
        args.own.deliver(context, &folder, std::slice::from_ref(&node))?;
        return join(context, (&folder, running), &node, register.nodes[&node.id].seat_key);
    }
    let id = args.id.or(nodes.unused_id()).ok_or_else(|| unknown_numbers(&folder))?;
    let (mut node, skipped) = nodes.place(id, args)?;
    if args.own.through.is_some() {
        check_delivery(&running.as_ref(), &skipped)?;
    }
    args.own.complete(context, std::slice::from_mut(&mut node))?;
    let history = match &running {
        Ok(running) if node.own_keys.is_some() => block_on(KeyHistory::ask(&running.client.reading_stale()))?,
        _ => KeyHistory::default(),
    };
    check_seat_key(&node, &register, &genesis, &history)?;
    old.add_register(&register, |id, address| nodes.member(id).is_none_or(|it| it.api_address == address));
    (node.job, node.replaces) = (nodes.job(args, &old), args.replaces);
    node.zone = args.zones.first().cloned().or_else(|| old.facts.get(&args.replaces?)?.zone.clone());
    let mut settings = take_settings(args, &folder, &register, old, &running, &mut node)?;
    if node.zone.is_none() && nodes.has_zones() {
        settings
            .warn("other nodes have a zone, but this one has none; set `autopilot.zone` in its node.toml.".to_owned());
    }

    // The key is for a committee seat, which the agents can give to the node later.
    let has_committee = genesis.committee().is_some() || status.is_some_and(|it| it.committee.is_some());
    let key = has_committee.then(|| node.take_seat(node.name()));
    let keys = Vec::from_iter(key.transpose()?);
    let public: Vec<_> = keys.iter().map(SeatKey::public).collect();
    let known = status.map_or(register.incarnation, |status| status.incarnation);
    let incarnation = args.incarnation.unwrap_or(known);
    let new = std::slice::from_ref(&node);
    if node.own_keys.is_some() && !register.nodes.contains_key(&id) {
        folder.remove_unfinished(id)?;
    }
    let cluster_id = folder.add_nodes(folder.dir(), new, &[], keys, StoreFolder::Make { incarnation })?;
    folder.update_register(new, &public, |register| {
        if let Ok(running) = &running {
            register.incarnation = running.status.incarnation;
            register.restores = register.restores.max(running.settings.restores());
        }
    })?;
    if args.own.through.is_some() {
        context.console.note(format_args!("Created node {id}. If this command is interrupted, run it again."));
    }
    args.own.deliver(context, &folder, new)?;

    for (owner, address) in skipped {
        context.console.note(format_args!(
            "note: {} belongs to node {owner}, so node {id} gets other ports. If it replaces that node, create it with \
             --replaces {owner}.",
            plain(&address)
        ));
    }
    let seat_key = public.first().map(|(_, key)| *key);
    let joined = running.as_ref().ok().filter(|_| args.own.through.is_some());
    if joined.is_none() {
        context.console.line(format_args!(
            "Created the files of node {id} at {} in {}.",
            plain(&node.api_address()),
            folder.node(id).display()
        ));
    }
    settings.show(context);
    if context.wants_json() {
        context.console.last_json(&json!({
            "cluster_id": cluster_id,
            "id": id,
            "config": folder.node_config(id),
            "peer_address": node.peer_address(),
            "api_address": node.api_address(),
            "seat_key": seat_key,
            "incarnation": incarnation,
            "settings": settings,
        }))?;
        if joined.is_none() {
            return Ok(());
        }
    }
    if let Some(running) = joined {
        return join(context, (&folder, running), &node, seat_key);
    }
    context.console.line(next_steps(&folder, &node, args.replaces, seat_key));
    let replaced = args.replaces.and_then(|old| nodes.member(old));
    if let Some(old) = replaced.filter(|old| !old.is_silent() && old.api_address == node.api_address()) {
        context.console.line(format_args!("Stop node {} first. It still answers on these ports.", old.id));
    }
    Ok(())
}

/// With an empty data folder, a node would not know what an old key has signed, and could contradict it.
fn check_seat_key(
    node: &NodePlan,
    register: &Register,
    genesis: &Genesis,
    history: &KeyHistory,
) -> Result<(), Failure> {
    let founders = genesis.seats().iter().map(|seat| seat.public_key);
    let mut known = founders.chain(register.nodes.values().filter_map(|it| it.seat_key));
    let is_used = |key| known.any(|it| it == key) || history.seat_with(key).is_some() || history.has_dropped(key);
    match node.own_keys.as_ref().filter(|own| own.has_later_seat_keys || Some(own.seat_key).is_some_and(is_used)) {
        Some(_) => Err(Failure::say(
            Exit::Negative,
            format_args!("{} has the seat key of an earlier node; nothing was changed", node.host),
        )
        .advise(format_args!("delete {SEAT_KEY} and {SEAT_KEYS} in its folder, or give it a new volume"))),
        None => Ok(()),
    }
}

/// A node that gets its files through a command starts by itself, and joins at once.
fn check_delivery(running: &Result<&RunningCluster, &NotAsked>, skipped: &[(u64, String)]) -> Result<(), Failure> {
    match (running.as_ref().is_ok_and(|it| it.reaches_leader), skipped.first()) {
        (false, _) => Err(Failure::say(Exit::Failed, "no leader answers and accepts the token; nothing was changed")
            .advise("name the leader with --endpoint")),
        (_, Some((owner, address))) => {
            let what = format_args!("{} belongs to node {owner}; nothing was changed", plain(address));
            Err(Failure::say(Exit::Usage, what).advise(format_args!("if that node is lost, add --replaces {owner}")))
        }
        _ => Ok(()),
    }
}

fn join(
    context: &mut Context<'_>,
    (folder, running): (&ClusterFolder, &RunningCluster),
    node: &NodePlan,
    seat_key: Option<Jwk>,
) -> Result<(), Failure> {
    let (endpoints, token_file) = running.access.clone();
    context.global.ca_file.get_or_insert_with(|| folder.authority());
    (context.global.endpoint, context.global.token_file) = (endpoints, Some(token_file));
    let (id, peer_address, api_address) = (NodeNumber(node.id), node.peer_address(), node.api_address());
    let Some(old) = node.replaces else {
        let add = ClusterCommand::AddLearner {
            id,
            name: node.name(),
            peer_address,
            api_address,
            standby: Some(node.is_standby()),
        };
        return block_on(cluster::run(context, &add));
    };
    let replace = ReplaceArgs::confirmed(NodeNumber(old), node, seat_key);
    block_on(cluster::run(context, &ClusterCommand::Replace(Box::new(replace))))
}

fn check(args: &InitArgs) -> Result<(), Failure> {
    let is_placeholder =
        args.hosts.iter().any(|it| it == RemedyCommand::HOST) || args.zones.iter().any(|it| it == RemedyCommand::ZONE);
    let fault = match (args.hosts.len(), args.zones.len()) {
        (2.., _) => "--add-node creates one node; pass only one --host",
        (_, 2..) => "--add-node creates one node; pass only one --zone",
        _ if is_placeholder => "HOST and ZONE are placeholders; replace them by the new node's host and zone",
        // A dishonest node could name a host of its own, whose keys would get a certificate.
        (0, _) if args.own.through.is_some() => "--through needs the node's --host",
        _ if args.id.is_some() && args.id == args.replaces => "a new node needs a number of its own",
        _ => return Ok(()),
    };
    Err(Failure::say(Exit::Usage, fault))
}

fn unknown_numbers(folder: &ClusterFolder) -> Failure {
    let what = format_args!(
        "cannot tell which node numbers are taken: the nodes' folders are no longer in {}",
        folder.dir().display()
    );
    Failure::say(Exit::Usage, what).advise("pass --id with a number that no node of the cluster has had")
}

/// If the cluster does not tell its settings, those in the folders that are still beside the operator's are better than
/// the defaults.
fn take_settings(
    args: &InitArgs,
    folder: &ClusterFolder,
    register: &Register,
    mut old: OldNodes,
    running: &Result<RunningCluster, NotAsked>,
    node: &mut NodePlan,
) -> Result<TakenSettings, Failure> {
    let unknown_because = match running {
        Ok(_) => "the nodes do not accept an operator's token from this machine",
        Err(NotAsked::TokenRefused) => "the nodes refuse the token",
        Err(NotAsked::NoAnswer) => "no node answers",
    };
    let is_guessed = old.settings.deciding().is_empty();
    if is_guessed {
        let configs = folder.node_ids()?.into_iter().map(|id| folder.node_config(id));
        let cluster = folder.read_genesis()?.cluster_id();
        old.add_configs(configs.filter(|config| config.exists()), cluster)?;
    }
    let members = running.iter().flat_map(|it| &it.status.members).map(|member| SavedMember {
        id: member.id.0,
        name: member.name.clone(),
        voter: member.votes(),
        peer_address: member.peer_address.clone(),
        api_address: member.api_address.clone(),
    });
    let recorded =
        register.nodes.iter().filter_map(|(id, it)| NodePlan::at(*id, &it.api_address, it.peer_address.as_deref()));
    // The node that is replaced is expected to be silent.
    old.unreported.retain(|id| Some(id.0) != args.replaces);
    let succession = Succession {
        old: &old,
        members: &members.chain(recorded.map(|it| it.saved_member())).collect::<Vec<_>>(),
        predecessors: &args.replaces.map(|old| (node.id, old)).into_iter().collect(),
        unknown_because,
    };
    let mut settings = succession.hand_over(folder, std::slice::from_mut(node))?;
    if is_guessed && !old.settings.deciding().is_empty() {
        settings.warn(format!(
            "the settings come from files that may be outdated, because {unknown_because}. Compare them with\nthose of \
             a running node. If `api.open_reads` is true, everybody who reaches the new node can read it."
        ));
    }
    if running.is_err() && args.incarnation.is_none() {
        settings.warn(format!(
            "the cluster's incarnation and members come from {}. If the cluster was restored without this\nfolder, it \
             will refuse the node. Name a running node with --endpoint.",
            folder.dir().display()
        ));
    }
    Ok(settings)
}

/// The nodes that the running cluster and the operator's folder know.
struct KnownNodes<'a> {
    register: &'a Register,
    members: &'a [Member],
    removed: &'a [NodeNumber],
}

impl<'a> KnownNodes<'a> {
    fn new(register: &'a Register, status: Option<&'a ClusterStatus>) -> Self {
        let removed = status.and_then(|status| status.removed_members.as_deref());
        Self { register, members: status.map_or(&[], |status| &status.members), removed: removed.unwrap_or_default() }
    }

    fn member(&self, id: u64) -> Option<&'a Member> {
        self.members.iter().find(|member| member.id.0 == id)
    }

    /// Returns the node that the same command has created for this machine, if it has not joined the cluster.
    fn interrupted(
        &self,
        context: &mut Context<'_>,
        args: &InitArgs,
        folder: &ClusterFolder,
    ) -> Result<Option<NodePlan>, Failure> {
        let waiting = self.waiting().filter(|(_, it)| args.own.through.is_some() && it.replaces == args.replaces);
        let waiting = waiting.filter_map(|(id, it)| {
            let node = NodePlan::at(id, &it.api_address, it.peer_address.as_deref())?;
            Some(NodePlan { job: it.job_without_vote.unwrap_or(NodeJob::Voter), replaces: it.replaces, ..node })
        });
        let Some(node) =
            waiting.filter(|it| args.hosts == [it.host.as_str()] && args.id.is_none_or(|id| id == it.id)).last()
        else {
            return Ok(None);
        };
        let member = args.own.read(context, &[&node.host])?.pop().and_then(|keys| keys.member);
        Ok(member.map_or(is_staged(folder, node.id), |(_, id)| id == node.id).then_some(node))
    }

    /// Returns the nodes in the register that the cluster has never had. They may be about to join.
    fn waiting(&self) -> impl Iterator<Item = (u64, &'a RecordedNode)> {
        let nodes = self.register.nodes.iter().map(|(id, node)| (*id, node));
        nodes.filter(|(id, node)| {
            !node.is_gone && self.member(*id).is_none() && !self.removed.contains(&NodeNumber(*id))
        })
    }

    fn unused_id(&self) -> Option<u64> {
        let known = self.members.iter().map(|member| &member.id).chain(self.removed);
        let ids = known.map(|id| id.0).chain(self.register.nodes.keys().copied());
        ids.max()?.checked_add(1)
    }

    fn has_zones(&self) -> bool {
        self.members.iter().any(|member| member.zone.is_some())
    }

    fn job(&self, args: &InitArgs, old: &OldNodes) -> NodeJob {
        let replaced = args.replaces.filter(|id| !self.member(*id).is_some_and(Member::votes));
        let job = replaced.and_then(|id| old.facts.get(&id)?.job_without_vote);
        if args.standby { NodeJob::Standby } else { job.unwrap_or(NodeJob::Voter) }
    }

    /// Returns the API addresses that are in use, with the numbers of their nodes.
    fn taken(&self, counts_waiting: bool) -> BTreeMap<String, u64> {
        let waiting = self.waiting().filter(|_| counts_waiting).map(|(id, node)| (node.api_address.clone(), id));
        let members = self.members.iter().map(|it| (it.api_address.clone(), it.id.0));
        waiting.chain(members).collect()
    }

    /// Chooses the host and the ports. Also returns the addresses that it has skipped, with the numbers of their nodes.
    fn place(&self, id: u64, args: &InitArgs) -> Result<(NodePlan, Vec<(u64, String)>), Failure> {
        let Some(replaced) = args.replaces else {
            let host = args.hosts().swap_remove(0);
            let port = args.port.unwrap_or_else(|| first_port(self.taken(self.members.is_empty()).keys()));
            return first_free(id, &host, port, &self.taken(true));
        };
        let place = match (self.member(replaced), self.register.nodes.get(&replaced)) {
            (Some(it), _) => NodePlan::at(id, &it.api_address, Some(&it.peer_address)),
            (None, Some(it)) => NodePlan::at(id, &it.api_address, it.peer_address.as_deref()),
            (None, None) => None,
        };
        let mut node = place.ok_or_else(|| {
            let what = format_args!("neither the cluster nor the operator's folder knows node {replaced}");
            Failure::say(Exit::NotFound, what).advise("`aegis status` lists the nodes")
        })?;
        if let Some(host) = args.hosts.first() {
            node.host.clone_from(host);
        }
        let mut taken = self.taken(false);
        taken.retain(|_, owner| *owner != replaced);
        if taken.contains_key(&node.api_address()) {
            first_free(id, &node.host, node.ports.api, &taken)
        } else {
            Ok((node, Vec::new()))
        }
    }
}

fn first_free(
    id: u64,
    host: &str,
    port: u16,
    taken: &BTreeMap<String, u64>,
) -> Result<(NodePlan, Vec<(u64, String)>), Failure> {
    let mut skipped = Vec::new();
    for ports in (1..).map_while(|number| Ports::of(port, number)) {
        let node = NodePlan::new(id, host, ports);
        match taken.get_key_value(&node.api_address()) {
            Some((address, owner)) => skipped.push((*owner, address.clone())),
            None => return Ok((node, skipped)),
        }
    }
    Err(FolderError::NoPorts(port).into())
}

fn join_command(node: &NodePlan, replaced: Option<u64>) -> String {
    match replaced {
        Some(old) => RemedyCommand::Replace { old, new: Some(node.id) }.line(),
        None => format!(
            "aegis cluster add-learner {} --name {} --peer-address {} --api-address {}",
            node.id,
            node.name(),
            node.peer_address(),
            node.api_address()
        ),
    }
}

fn next_steps(folder: &ClusterFolder, node: &NodePlan, replaced: Option<u64>, seat_key: Option<Jwk>) -> String {
    let (id, name) = (node.id, node.name());
    let add = join_command(node, None);
    let join = match (replaced, node.job) {
        (Some(_), _) => join_command(node, replaced),
        // A standby keeps its key for the seat of a node that it replaces.
        (None, NodeJob::Standby) => {
            format!("{add}\n\n`aegis cluster autopilot` shows when the node is ready to replace a voting node.")
        }
        (None, _) => {
            let seat = seat_key.map(|key| {
                format!(
                    "\n\nThe node has no seat in the committee until a certified decision gives it one:\n  \
                     aegis committee add {name} --public-key '{}'",
                    json!(key)
                )
            });
            format!(
                "{add}\n\nWhen `aegis status` shows that the node has caught up, let it vote:\n  aegis cluster promote {id}{}",
                seat.unwrap_or_default()
            )
        }
    };
    format!(
        "\nMove the node's folder to {}, start the node there, and add it to the cluster:\n  {}\n  {join}",
        plain(&node.host),
        start_command(folder, node).unwrap_or_default(),
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_added_node_gets_the_first_free_ports() {
        let taken = [("h:8003", 1), ("h:8023", 2), ("i:8013", 3), ("k:65530", 4)];
        let taken = taken.map(|(address, id)| (address.to_owned(), id)).into();
        for (host, expected, skips) in [("h", "h:8013", 1), ("i", "i:8003", 0), ("j", "j:8003", 0)] {
            let (node, skipped) = first_free(5, host, 8003, &taken).unwrap();
            assert_eq!((&*node.api_address(), skipped.len()), (expected, skips));
        }
        let refused = first_free(5, "k", 65_530, &taken).unwrap_err();
        assert_eq!(refused.exit(), Exit::Usage);
    }

    #[test]
    fn removed_nodes_keep_their_numbers_but_not_their_addresses() {
        let recorded =
            |id| RecordedNode { api_address: format!("h{id}:8003"), is_gone: id == 4, ..RecordedNode::default() };
        let register = Register { nodes: (1..=4).map(|id| (id, recorded(id))).collect(), ..Register::default() };
        let moved = json!([{
            "id": 1, "name": "node-1", "role": "voter", "state": "leading",
            "peer_address": "new:8004", "api_address": "new:8003",
        }]);
        let members: Vec<Member> = serde_json::from_value(moved).unwrap();
        let nodes = KnownNodes { register: &register, members: &members, removed: &[NodeNumber(2), NodeNumber(7)] };
        assert_eq!(Vec::from_iter(nodes.taken(true).into_keys()), ["h3:8003", "new:8003"]);
        assert_eq!(nodes.unused_id(), Some(8));
    }
}
