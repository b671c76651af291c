//! `aegis dev`: runs a test cluster in one process, with its data in a temporary folder. It has one voting node, and
//! four validators that certify its decisions.

use std::net::{IpAddr, SocketAddr, TcpListener};
use std::sync::mpsc;
use std::time::Duration;

use aegis_client::{Client, Registrar};
use aegis_files::secret;
use aegis_ledger::acts::{AllowSecretVotes, AllowSigners};
use aegis_offline::folder::{Charter, ClusterFolder, NodePlan, NodeSeating, Ports};
use clap::Args;
use clap::builder::{PossibleValuesParser, TypedValueParser as _};
use rustix::process::{Signal, getpid, kill_process};
use serde_json::json;
use tokio_util::sync::CancellationToken;

use crate::connection::context::Context;
use crate::connection::node_files::load_config;
use crate::connection::orders::OrderSigner;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::runtime::block_on;
use crate::tools::first_votes::{self, FirstVotes};
use crate::tools::next;
use crate::tools::trial_agents::{TRIAL_AGENTS, TrialAgent, newcomer_id, register_newcomer, register_trial_agents};

/// The time limit for the first requests to the node.
const PATIENCE: Duration = Duration::from_secs(30);

#[derive(Debug, Args)]
pub(crate) struct DevArgs {
    /// The port of the API; that for events is 3 above it, and that of the link for voting 7
    #[arg(long, value_name = "PORT", default_value_t = 8003, conflicts_with = "free_ports")]
    port: u16,
    /// With 0.0.0.0, other machines reach the cluster without TLS, as the host of a container must
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1",
        value_parser = PossibleValuesParser::new(["127.0.0.1", "0.0.0.0"]).try_map(|it| it.parse::<IpAddr>()))]
    listen: IpAddr,
    /// Use any free ports
    #[arg(long)]
    free_ports: bool,
    /// The number of agents to register; a secret vote needs five
    #[arg(long, value_name = "COUNT", default_value_t = TRIAL_AGENTS, value_parser = clap::value_parser!(u8).range(1..))]
    agents: u8,
}

pub(crate) fn run(context: &mut Context<'_>, args: DevArgs) -> Result<(), Failure> {
    let temporary = tempfile::Builder::new()
        .prefix("aegis-dev-")
        .tempdir()
        .map_err(Failure::context("cannot make a temporary folder"))?;
    let ports = if args.free_ports { free_ports()? } else { fixed_ports(args.port)? };
    let node =
        NodePlan { seating: NodeSeating::Trial, log_file: Some("aegis.log"), ..NodePlan::new(1, "127.0.0.1", ports) };

    let node = node.public();
    let (folder, _) = ClusterFolder::create(temporary.path(), &Charter::named("dev"), std::slice::from_ref(&node))?;
    serve(context, &folder, &node, &args)?;
    temporary.close().map_err(Failure::context("cannot remove the temporary folder"))
}

/// Runs the node on its own thread, and prints how to use it as soon as it is ready.
fn serve(context: &mut Context<'_>, folder: &ClusterFolder, node: &NodePlan, args: &DevArgs) -> Result<(), Failure> {
    let mut config = load_config(&folder.node_config(node.id))?;
    if !args.listen.is_loopback() {
        config.api.listen.set_ip(args.listen);
        config.api.events_listen.set_ip(args.listen);
        config.api.plain_http = true;
    }
    // If the port is taken, the registrar listens on another one, which only its links name.
    let registrar_port = node.ports.api.saturating_add(super::first_votes::REGISTRAR_PORT_STEP);
    if std::net::TcpListener::bind((args.listen, registrar_port)).is_ok() {
        config.api.registrar_url = format!("http://127.0.0.1:{registrar_port}").try_into().ok();
    }
    let (ready, serving) = mpsc::channel();
    let stop = CancellationToken::new();
    std::thread::scope(|scope| {
        let server = scope.spawn(|| {
            let ready = move || ready.send(()).expect("the other end waits below");
            let served = aegis_node::serve(config, aegis_fronts::routes, Box::new(ready)).map_err(Failure::failed);
            stop.cancel();
            served
        });
        // An error means that the node ended before it was ready.
        let introduced = match serving.recv() {
            Ok(()) => introduce(context, folder, node, args, |guests, linked| {
                scope.spawn(|| {
                    block_on(offer_first_votes(
                        folder,
                        node,
                        args.listen,
                        guests,
                        linked,
                        stop.clone().cancelled_owned(),
                    ))
                });
            }),
            Err(mpsc::RecvError) => Ok(()),
        };
        if introduced.is_err() {
            kill_process(getpid(), Signal::TERM).map_err(Failure::context("cannot stop the node"))?;
        }
        match server.join() {
            Ok(served) => introduced.and(served),
            Err(panic) => std::panic::resume_unwind(panic),
        }
    })
}

/// The link for the first voter, or the reason why there is none.
type Linked = mpsc::Sender<Result<String, Failure>>;

/// Prints how to use the cluster. `offer` starts the registrar on a thread of its own, which sends a link.
fn introduce(
    context: &mut Context<'_>,
    folder: &ClusterFolder,
    node: &NodePlan,
    args: &DevArgs,
    offer: impl FnOnce(Option<Vec<TrialAgent>>, Linked),
) -> Result<(), Failure> {
    let endpoint = node.endpoint();
    let guests = block_on(set_up(folder, &endpoint, args.agents))?;
    let events = format!("ws://{}/consensus", node.events_address());
    let (linked, link) = mpsc::channel();
    // A program gets no proposals and no electors that it has not asked for.
    offer((!context.wants_json()).then(|| guests.clone()), linked);
    let link = link.recv().map_err(Failure::context("the registrar has ended"))??;
    if context.wants_json() {
        let agents: Vec<_> = guests.iter().map(|guest| json!({"id": guest.id, "key": guest.key_file})).collect();
        return context.console.json(&json!({
            "endpoint": endpoint,
            "docs": format!("{endpoint}{}", aegis_answers::node::DOCS.template()),
            "events": events,
            "link": link,
            "dir": folder.dir(),
            "token_file": folder.admin_token(),
            "genesis": folder.genesis(),
            "registrar_key": folder.registrar_key(),
            "agents": agents,
        }));
    }
    let token = secret::read(&folder.admin_token()).map_err(Failure::failed)?;
    let console = &mut context.console;
    console.line(format_args!(
        "api     {endpoint}\ndocs    {endpoint}/docs\nevents  {events}\nfolder  {} (removed at the end)\ntoken   {}",
        folder.dir().display(),
        token.as_str()
    ));
    console.line(first_votes::offer(&link, &endpoint));
    console.line(
        "\nThis process holds every seat of the committee, so its certificates prove nothing to others,\n\
         and its secret votes are not secret from you.\n\
         `aegis init` creates a cluster in which each node has its own seat.",
    );
    if !args.listen.is_loopback() {
        console.line("\nIn a container, `docker exec -it NAME bash` opens the terminal for the commands below.");
    }
    console.line(next::after_dev(folder, &endpoint, &guests[0]));
    console.line("Ctrl-C stops it and removes everything.");
    Ok(())
}

fn client(folder: &ClusterFolder, endpoint: &str) -> Result<Client, Failure> {
    let token = secret::read(&folder.admin_token()).map_err(Failure::failed)?;
    Ok(Client::new(&[endpoint.to_owned()], Some(&token), None, PATIENCE)?)
}

/// Allows secret votes and signers, and registers agents.
async fn set_up(folder: &ClusterFolder, endpoint: &str, agents: u8) -> Result<Vec<TrialAgent>, Failure> {
    let client = client(folder, endpoint)?;
    let registrar = Registrar::new(&client, &folder.registrar_key()).await?;
    let guests = register_trial_agents(&registrar, folder.dir(), agents).await?;
    let token = folder.admin_token();
    for allow in [AllowSecretVotes {}.into(), AllowSigners {}.into()] {
        OrderSigner::default().keys(Some(&token)).act(&client, allow).await?;
    }
    Ok(guests)
}

/// Opens votes for a newcomer if there are `guests`, sends the link, and runs the registrar until `stop` ends.
async fn offer_first_votes(
    folder: &ClusterFolder,
    node: &NodePlan,
    listen: IpAddr,
    guests: Option<Vec<TrialAgent>>,
    linked: Linked,
    stop: impl Future<Output = ()> + Send + 'static,
) -> Result<(), Failure> {
    let endpoint = node.endpoint();
    let opened = async {
        let (client, api) = (client(folder, &endpoint)?, SocketAddr::new(listen, node.ports.api));
        let Some(guests) = guests else {
            return FirstVotes::link_only(client, folder, &endpoint, api, &newcomer_id()).await;
        };
        let registrar = Registrar::new(&client, &folder.registrar_key()).await?;
        let newcomer = register_newcomer(&registrar, &folder.newcomer_key()).await?;
        FirstVotes::open(client, folder, &endpoint, api, &newcomer, &guests).await
    };
    let (link, registrar) = match opened.await {
        Ok(FirstVotes { link, registrar }) => (Ok(link), Some(registrar)),
        Err(failure) => (Err(failure), None),
    };
    linked.send(link).expect("the other end waits until there is a link");
    if let Some(registrar) = registrar {
        registrar.serve(stop).await;
    }
    Ok(())
}

fn fixed_ports(port: u16) -> Result<Ports, Failure> {
    Ports::of(port, 1).ok_or_else(|| {
        Failure::say(Exit::Usage, format_args!("there are not enough ports above {port}; choose a lower --port"))
    })
}

/// Three ports that nothing listens on at the moment.
pub(crate) fn free_ports() -> Result<Ports, Failure> {
    let listen = || TcpListener::bind("127.0.0.1:0");
    let free = || {
        // All three are open at the same time, so they differ.
        let listeners = [listen()?, listen()?, listen()?];
        let [api, peers, events] = &listeners;
        Ok::<_, std::io::Error>(Ports {
            api: api.local_addr()?.port(),
            peers: peers.local_addr()?.port(),
            events: events.local_addr()?.port(),
        })
    };
    free().map_err(Failure::context("cannot find free ports"))
}
