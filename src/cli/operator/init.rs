//! `aegis init`: creates the files of a new cluster, or of another node.

mod add_node;
mod renewal;
pub(crate) mod successor;

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use aegis_crypto::{Jwk, SeatCount};
use aegis_ledger::{AgentId, RuleSet};
use aegis_offline::folder::{
    Charter, ClusterFolder, ClusterSize, DEFAULT_PORT, NodeJob, NodePlan, NodeSeating, SEAT_KEY, StoreFolder,
    check_one_for_each, plan_nodes,
};
use clap::Args;
use serde_json::json;

use crate::connection::context::Context;
use crate::operator::machines::is_staged;
use crate::operator::machines::own_keys::OwnKeysArgs;
use crate::operator::old_nodes::OldNodes;
use crate::operator::taken_settings::Succession;
use crate::operator::tolerance::tolerance;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::jwk::parse_jwk;
use crate::terminal::options::rule_set;

/// With `--committee`, a cluster of this many voting nodes gets a witness. Its committee then has four seats, which tolerate
/// one dishonest member.
const VOTERS_WITH_WITNESS: u64 = 3;
/// The largest number of nodes of a new cluster.
const DEFAULT_DIR: &str = "data";

#[derive(Debug, Default, Args)]
#[command(group = clap::ArgGroup::new("existing").args(["add_node", "rebuild"]).multiple(true))]
pub(crate) struct InitArgs {
    /// The folder in which the cluster's files are created; for options that change a cluster, such as --add-node, its
    /// existing folder, which may have only `operator`, and by default is that of the token
    #[arg(long, value_name = "DIR", default_value = DEFAULT_DIR)]
    dir: PathBuf,
    /// The cluster's name
    #[arg(long, default_value = "aegis")]
    name: String,
    /// The number of voting nodes; use an odd number
    #[arg(long, value_name = "N", default_value_t = 3,
          value_parser = clap::value_parser!(u64).range(1..=31))]
    nodes: u64,
    /// Add a witness to three voting nodes, unless you name three hosts, so that the committee has four seats and
    /// tolerates a node that lies
    #[arg(long)]
    committee: bool,
    /// Create no committee: decisions get no certificates, and you trust every node
    #[arg(long, conflicts_with_all = ["committee", "witnesses", "seat_public_keys", "existing", "renew", "renew_authority"])]
    no_committee: bool,
    /// Let strangers read everything outside of private spaces, such as who voted how
    #[arg(long, conflicts_with_all = ["existing", "renew", "renew_authority"])]
    public: bool,
    /// Who votes, by default people
    ///
    /// People get a week, with appeals and a delay. Services get five minutes, and the result at once.
    #[arg(long, value_parser = rule_set(), conflicts_with_all = ["existing", "renew", "renew_authority"])]
    rules: Option<RuleSet>,
    /// The agents who vote on changes of the cluster, like ann,ben,cyd, once all of them are registered; by default all
    /// members of `default`
    #[arg(long, value_name = "IDS", value_delimiter = ',', hide_short_help = true, conflicts_with_all = ["existing", "renew", "renew_authority"])]
    deciders: Vec<AgentId>,
    /// The public key of a seat (a JWK), in the order of the nodes; repeat the option for each
    ///
    /// Run `aegis keygen seat-key.pem` on each node, so that no machine ever has the private keys of several seats.
    #[arg(long = "seat-public-key", value_name = "JWK", value_parser = parse_jwk,
          conflicts_with_all = ["existing", "renew", "renew_authority", "through", "node_keys"], hide_short_help = true)]
    seat_public_keys: Vec<Jwk>,
    /// The number of witnesses: nodes that copy the data and hold a committee seat, but have no vote in Raft
    #[arg(long, value_name = "N", conflicts_with_all = ["add_node", "renew", "renew_authority"],
          value_parser = clap::value_parser!(u64).range(0..=30))]
    witnesses: Option<u64>,
    /// The number of administrators, each with a key of its own; if the committee is lost, more than half of them must
    /// sign to appoint a new one
    #[arg(long, value_name = "N", default_value_t = 1, hide_short_help = true,
          value_parser = clap::value_parser!(u64).range(1..=31))]
    administrators: u64,
    /// The nodes' host name or IP address, by default 127.0.0.1; if they differ, repeat the option for each node
    ///
    /// With --renew, the default is the host that the running cluster names.
    #[arg(long = "host", value_name = "HOST")]
    hosts: Vec<String>,
    /// The API port of the first node
    ///
    /// By default the first node uses the ports 8003, 8004 and 8006. The next node on the same host uses 8013, 8014 and
    /// 8016. An added node gets the ports of the cluster.
    #[arg(long, value_name = "PORT")]
    port: Option<u16>,
    /// Create the files of another node of the cluster
    ///
    /// The node gets the settings of the running nodes. The command asks them at --endpoint and at the addresses in DIR.
    #[arg(long, conflicts_with_all = ["nodes", "committee", "name", "rebuild"])]
    add_node: bool,
    /// The number of the added node; by default one that no node has had
    #[arg(long, value_name = "ID", requires = "add_node",
          value_parser = clap::value_parser!(u64).range(1..))]
    id: Option<u64>,
    /// The node that the added one replaces
    ///
    /// The added node gets its host, its ports, its zone and its role.
    #[arg(long, value_name = "ID", requires = "add_node", conflicts_with = "port",
        value_parser = clap::value_parser!(u64).range(1..))]
    replaces: Option<u64>,
    /// With --add-node or --rebuild: take the settings from this backup, or this configuration of a node
    #[arg(long, value_name = "FILE", requires = "existing", hide_short_help = true)]
    settings_from: Vec<PathBuf>,
    /// Make the added node a standby, which can replace a voting node that fails
    #[arg(long, requires = "add_node")]
    standby: bool,
    /// The zone of the node, such as its data centre or rack, in the order of the nodes; repeat the option for each
    #[arg(long = "zone", value_name = "ZONE", conflicts_with_all = ["rebuild", "renew", "renew_authority"])]
    zones: Vec<String>,
    /// The incarnation number that `aegis status` shows; needed only after a restore, if no node answers
    #[arg(long, value_name = "N", requires = "add_node", hide_short_help = true)]
    incarnation: Option<u64>,
    /// Create new certificates for this node
    #[arg(long, value_name = "ID", conflicts_with_all = ["nodes", "committee", "name", "add_node", "rebuild"],
          value_parser = clap::value_parser!(u64).range(1..))]
    renew: Option<u64>,
    /// Create a new key for the certificate authority of the cluster in DIR
    ///
    /// With --through, all nodes get new certificates, and drop the old authority. Otherwise ca.pem contains the old and the new
    /// certificate, and you replace the nodes' certificates one by one.
    #[arg(long, conflicts_with_all = ["nodes", "committee", "name", "add_node", "rebuild", "renew", "node_keys", "names"])]
    renew_authority: bool,
    /// For a restore by hand: create the configuration and the certificates of all nodes again
    ///
    /// `aegis snapshot restore` then creates their data folders. `aegis restore` does both.
    #[arg(long, conflicts_with_all = ["name", "through", "node_keys"])]
    rebuild: bool,
    #[command(flatten)]
    own: OwnKeysArgs,
}

pub(crate) fn run(context: &mut Context<'_>, args: &InitArgs) -> Result<(), Failure> {
    if args.renew_authority {
        let folder = args.find_folder(context)?;
        renewal::of_authority(context, &folder, args.own.through.as_deref())
    } else if let Some(id) = args.renew {
        let folder = args.find_folder(context)?;
        renewal::of_node(context, &folder, id, (&args.hosts, &args.own))
    } else if args.add_node {
        add_node::run(context, args)
    } else if args.rebuild {
        rebuild(context, args)
    } else {
        create(context, args)
    }
}

fn create(context: &mut Context<'_>, args: &InitArgs) -> Result<(), Failure> {
    let size = ClusterSize { voters: args.nodes, witnesses: args.witnesses_of_new() };
    let mut plan = plan_nodes(size, &args.hosts(), args.port.unwrap_or(DEFAULT_PORT))?;
    if args.public {
        plan = plan.into_iter().map(NodePlan::public).collect();
    }
    check_one_for_each(&plan, args.zones.len(), "zones", "--zone")?;
    check_one_for_each(&plan, args.seat_public_keys.len(), "keys", "--seat-public-key")?;
    let begun = ClusterFolder::find(&args.dir).filter(|folder| args.was_interrupted(folder, &plan));
    if begun.is_none() {
        args.own.complete(context, &mut plan)?;
    }
    for (at, node) in plan.iter_mut().enumerate() {
        if !args.no_committee {
            let key = node.own_seat_key.or(args.seat_public_keys.get(at).copied());
            node.seating = key.map_or(NodeSeating::One, NodeSeating::WithKey);
        }
        node.zone = args.zones.get(at).cloned();
    }
    let (count, rules) = (args.administrators, args.rules.unwrap_or(RuleSet::People));
    let charter = Charter {
        name: args.name.clone(),
        administrators: count,
        rules,
        deciders: args.deciders.iter().cloned().collect(),
    };
    let (folder, cluster_id) = match begun {
        Some(folder) => (folder.clone(), folder.read_genesis()?.cluster_id()),
        None => ClusterFolder::create(&args.dir, &charter, &plan)?,
    };
    let administrators = folder.administrator_keys(count);
    warn(context, &plan);
    args.own.deliver(context, &folder, &plan)?;
    if context.wants_json() {
        let nodes: Vec<_> = plan
            .iter()
            .map(|node| {
                json!({
                    "id": node.id,
                    "config": folder.node_config(node.id),
                    "endpoint": node.endpoint(),
                    "witness": node.is_witness(),
                    "seat": node.has_seat(),
                })
            })
            .collect();
        return context.console.json(&json!({
            "cluster_id": cluster_id,
            "dir": folder.dir(),
            "genesis": folder.genesis(),
            "registrar_key": folder.registrar_key(),
            "administrator_key": administrators.first(),
            "administrator_keys": administrators,
            "admin_token": folder.admin_token(),
            "committee": seats(&plan).map(|seats| json!({
                "seats": seats.count(),
                "faults_max": seats.faults_max(),
                "quorum": seats.quorum(),
            })),
            "nodes": nodes,
        }));
    }
    let console = &mut context.console;
    console.line(format_args!("Created cluster {cluster_id} ({}) in {}:", args.name, folder.dir().display()));
    let mut files = vec![
        (folder.genesis(), "the cluster's root of trust; publish it"),
        (folder.registrar_key(), "the registrar's key, which attests agents; keep it off the nodes"),
        (folder.admin_token(), "the administrator's API token"),
    ];
    let mut administrators = administrators.into_iter();
    files.extend(administrators.next().map(|own| {
        let what = "the administrator's key, which signs commands; keep it off the nodes";
        (own, what)
    }));
    let what = "another administrator's key; give it to them, and keep no copy";
    files.extend(administrators.map(|other| (other, what)));
    let files = files.into_iter().map(|(path, what)| (path, what.to_owned()));
    let nodes = plan.iter().filter(|node| folder.node(node.id).exists()).map(|node| {
        let part = if node.is_witness() { ", a witness" } else { "" };
        let what = format!("node {}{part}; move it to {}", node.id, node.host);
        (folder.node(node.id), what)
    });
    let rows: Vec<_> = files.chain(nodes).map(|(path, what)| (path.display().to_string(), what)).collect();
    let width = rows.iter().map(|(path, _)| path.chars().count()).max().unwrap_or(0);
    for (path, what) in rows {
        console.line(format_args!("  {path:<width$}  {what}"));
    }
    if let Some(seats) = seats(&plan) {
        let keys = if args.seat_public_keys.is_empty() {
            format!(
                "Keep a copy of each node's {SEAT_KEY}, apart from the others. No backup has the keys of the seats."
            )
        } else {
            format!("On each node, move the seat's private key to {SEAT_KEY} in the node's folder.")
        };
        console.line(format_args!("\n{}\n{keys}", tolerance(seats)));
    }
    console.line(format_args!("\n{}", describe_rules(rules)));
    if matches!(rules, RuleSet::People) {
        console.line(
            "From the first proposal on, only a vote can change them. For programs, create the cluster with --rules services instead.",
        );
    }
    show_start(context, &folder, &plan, &args.own);
    Ok(())
}

pub(super) const fn describe_rules(rules: RuleSet) -> &'static str {
    match rules {
        RuleSet::People => "The rules are for people: a vote lasts a week, and a yes is final after four more days.",
        RuleSet::Services => {
            "The rules are for services: a vote lasts five minutes at most, and is final as soon as it is settled, without an\n\
             appeal. It needs more than a third of its electors as supporters, and more than half for a parameter."
        }
    }
}

/// Prints the commands that start the nodes and show their state.
pub(crate) fn show_start(context: &mut Context<'_>, folder: &ClusterFolder, plan: &[NodePlan], own: &OwnKeysArgs) {
    let console = &mut context.console;
    let starts = Vec::from_iter(plan.iter().filter_map(|node| start_command(folder, node)));
    if own.through.is_some() {
        console.line("\nAll nodes have their files, and those that wait start now. Start the others.")
    } else {
        console.line(format_args!("\nStart each node on its machine:\n  {}", starts.join("\n  ")))
    }
    // Endpoints see tokens, and a witness may belong to an outsider.
    let voters = plan.iter().filter(|node| node.job == NodeJob::Voter);
    let endpoints = Vec::from_iter(voters.map(NodePlan::endpoint));
    console.line(format_args!(
        "\nThen check their state:\n  export AEGIS_ENDPOINT={}\n  export AEGIS_TOKEN_FILE={}\n  aegis status",
        endpoints.join(","),
        folder.admin_token().display(),
    ));
}

/// Returns `None` if the node's folder is delivered.
fn start_command(folder: &ClusterFolder, node: &NodePlan) -> Option<String> {
    let dir = Some(folder.node(node.id)).filter(|dir| dir.exists())?;
    Some(match node.own_keys {
        Some(_) => format!("tar -C {} -c . | aegis cluster folder take && aegis serve", dir.display()),
        None => format!("aegis serve --config {}", folder.node_config(node.id).display()),
    })
}

/// Returns the size of the committee, or `None` if no node has a seat.
fn seats(plan: &[NodePlan]) -> Option<SeatCount> {
    SeatCount::new(plan.iter().filter(|node| node.has_seat()).count())
}

impl InitArgs {
    /// Finds the folder of an existing cluster: at `--dir`, around it if it names `operator`, or around the token.
    fn find_folder(&self, context: &Context<'_>) -> Result<ClusterFolder, Failure> {
        let token = context.global.token_file.as_deref().filter(|_| self.dir == Path::new(DEFAULT_DIR));
        let found = ClusterFolder::around(&self.dir).ok().or_else(|| ClusterFolder::find(&self.dir));
        let folder = found.or_else(|| ClusterFolder::of_token(token?)).ok_or_else(|| {
            Failure::say(Exit::NotFound, format_args!("there is no cluster in {}", self.dir.display()))
                .advise("pass the cluster's folder with --dir, or create a cluster with `aegis init`")
        })?;
        if folder.admin_token().exists() {
            folder.sync_public_files()?;
        }
        Ok(folder)
    }

    /// Returns true if the same command has created this folder, but has not delivered the files of all nodes.
    fn was_interrupted(&self, folder: &ClusterFolder, plan: &[NodePlan]) -> bool {
        let (Ok(genesis), Ok(register), Some(_)) = (folder.read_genesis(), folder.register(), &self.own.through) else {
            return false;
        };
        let recorded = register.nodes.values().map(|it| (it.api_address.clone(), it.job_without_vote.is_some()));
        recorded.eq(plan.iter().map(|node| (node.api_address(), node.is_witness())))
            && (genesis.name(), genesis.committee().is_some()) == (&self.name, !self.no_committee)
            && u64::try_from(genesis.administrators().len()) == Ok(self.administrators)
            && plan.iter().any(|node| is_staged(folder, node.id))
    }

    /// The hosts of new nodes.
    fn hosts(&self) -> Vec<String> {
        if self.hosts.is_empty() { vec!["127.0.0.1".to_owned()] } else { self.hosts.clone() }
    }

    /// The number of witnesses of a new cluster.
    fn witnesses_of_new(&self) -> u64 {
        let has_three_machines = self.hosts.len() == 3 && BTreeSet::from_iter(&self.hosts).len() == 3;
        let standard = self.committee && self.nodes == VOTERS_WITH_WITNESS && !has_three_machines;
        self.witnesses.unwrap_or(u64::from(standard))
    }
}

/// Warns if the cluster tolerates less than the number of its nodes suggests.
fn warn(context: &mut Context<'_>, plan: &[NodePlan]) {
    let seats_on = |host: &str| plan.iter().filter(|node| node.has_seat() && node.host == host).count();
    let faults_max = seats(plan).map_or(0, |seats| usize::from(seats.faults_max()));
    let hosts = BTreeSet::from_iter(plan.iter().map(|node| node.host.as_str()));
    for host in hosts.iter().filter(|host| hosts.len() > 1 && seats_on(host) > faults_max.max(1)) {
        context.console.note(format_args!(
            "warning: {host} has {} seats, so the committee tolerates neither a failure nor a lie of that machine. Give each \
             node a host of its own; three hosts make a committee of three.",
            seats_on(host)
        ));
    }
    let voters = plan.iter().filter(|node| !node.is_witness()).count();
    if voters.is_multiple_of(2) {
        context.console.note(format_args!(
            "note: {voters} voting nodes tolerate no more failures than {} would",
            voters.saturating_sub(1)
        ));
    }
}

fn rebuild(context: &mut Context<'_>, args: &InitArgs) -> Result<(), Failure> {
    let folder = args.find_folder(context)?;
    let genesis = folder.read_genesis()?;
    if args.committee && genesis.committee().is_none() {
        return Err(Failure::say(
            Exit::Usage,
            "the cluster's genesis document names no committee; leave out --committee",
        ));
    }
    let seats = genesis.seats();
    let others = u64::try_from(seats.len()).unwrap_or(u64::MAX).saturating_sub(args.nodes);
    let size = ClusterSize { voters: args.nodes, witnesses: args.witnesses.unwrap_or(others) };
    let old = OldNodes::named(&args.settings_from, genesis.cluster_id())?;
    let mut plan: Vec<_> = plan_nodes(size, &args.hosts(), args.port.unwrap_or(DEFAULT_PORT))?
        .into_iter()
        .map(|node| NodePlan {
            seating: if seats.iter().any(|seat| seat.name.as_str() == node.name()) {
                NodeSeating::One
            } else {
                NodeSeating::None
            },
            names: args.own.names.clone(),
            zone: old.facts.get(&node.id).and_then(|facts| facts.zone.clone()),
            ..node
        })
        .collect();
    let succession = Succession {
        old: &old,
        members: &[],
        predecessors: &plan.iter().map(|node| (node.id, node.id)).collect(),
        unknown_because: "this command reads no backup",
    };
    let settings = succession.hand_over(&folder, &mut plan)?;
    let cluster_id = folder.add_nodes(folder.dir(), &plan, &plan, Vec::new(), StoreFolder::LeaveOut)?;
    folder.remember(&plan, &[])?;
    let configs: Vec<String> = plan.iter().map(|node| folder.node_config(node.id).display().to_string()).collect();
    if context.wants_json() {
        let made = json!({"cluster_id": cluster_id, "configs": configs, "settings": settings});
        context.console.json(&made)?;
    }
    context.console.line(format_args!(
        "Created the files of the nodes 1 to {} of cluster {cluster_id} in {}, without data folders.\n\n\
         Restore the data folders from a snapshot, all at once:\n  aegis snapshot restore FILE --to {}",
        plan.len(),
        folder.dir().display(),
        configs.join(" "),
    ));
    if plan.iter().any(NodePlan::has_seat) {
        context.console.line(format_args!(
            "\nCopy {SEAT_KEY} from each node's old folder to its new one. If a key is lost, remove the\n\
             section [committee] from that node's node.toml, and give its seat a new key when the cluster\n\
             runs (`aegis committee rotate-key`)."
        ));
    }
    settings.show(context);
    Ok(())
}
