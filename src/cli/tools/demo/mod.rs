//! `aegis demo`: starts four nodes on this machine, replays real votes and certifies the decisions.
//!
//! The demonstration
//! 1. creates the cluster's folder if it does not exist,
//! 2. starts three voting nodes and a witness as separate processes, each with a seat in the committee,
//! 3. registers the 435 members of the U.S. House of Representatives of 1984 as agents,
//! 4. lets 16 of them propose a bill each, and casts everybody's signed ballots over HTTP,
//! 5. waits for the certificate of each decision, and verifies it with the genesis document alone,
//! 6. compares all figures with the data file, and shows that the votes alone reveal the parties.
//!
//! Then the cluster keeps running until Ctrl-C. Another run continues with the same data, and skips everything that is
//! already on the ledger.

mod certified;
mod members;
mod parties;
mod ports;
mod replay;
mod report;
mod roll_calls;

use std::net::{IpAddr, SocketAddr};
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_client::{Client, Registrar};
use aegis_crypto::Digest;
use aegis_files::secret;
use aegis_ledger::{AgentId, Genesis, Ordinal};
use aegis_offline::folder::{Charter, ClusterFolder, NodeJob, NodePlan, NodeSeating, Ports};
use clap::Args;
use serde_json::json;
use tokio::sync::mpsc;
use tokio::time::Instant;

use crate::connection::context::Context;
use crate::operator::local_nodes::DemoNodes;
use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::stop::StopSignals;
use crate::tools::first_votes::{self, FirstVotes};
use crate::tools::next;
use crate::tools::trial_agents::{TRIAL_AGENTS, TrialAgent, register_newcomer, register_trial_agents};

use certified::{CertifiedBill, ClosedBill};
use members::HouseVoter;

use replay::{Bill, DecidedBill, Replay};
use roll_calls::{BILLS, HOUSE_VOTES_84, RollCalls};

/// The number of nodes: voting nodes, and one witness. A committee of four tolerates one dishonest member.
const VOTERS: u64 = 3;
const NODES: u64 = VOTERS + 1;
/// The nodes must be ready within this time.
const READY_TIMEOUT: Duration = Duration::from_secs(60);
/// After the last write, the nodes' audit logs must be equal within this time.
const CHAINS_TIMEOUT: Duration = Duration::from_secs(10);
/// The pause between two comparisons of the audit logs.
const CHAINS_POLL: Duration = Duration::from_millis(200);
/// The pause before a node is asked again whether it is ready.
const READY_POLL: Duration = Duration::from_millis(100);
/// The timeout for asking a node whether it is ready.
const READY_ASK: Duration = Duration::from_secs(5);

#[derive(Debug, Args)]
pub(crate) struct DemoArgs {
    /// The cluster's folder. If it exists, the demonstration continues with its data
    #[arg(long, value_name = "DIR", default_value = "data")]
    data: PathBuf,
    /// The address of all nodes; used only when the folder is created
    #[arg(long, value_name = "ADDRESS", default_value = "127.0.0.1")]
    host: IpAddr,
    /// The port of the first node's API; used only when the folder is created
    #[arg(long, value_name = "PORT", default_value_t = 8003)]
    port: u16,
    /// A CSV file with the roll calls to replay; by default those of the U.S. House in 1984
    #[arg(long, value_name = "FILE")]
    votes: Option<PathBuf>,
    /// Stop the cluster after the last check, instead of keeping it running
    #[arg(long)]
    once: bool,
}

/// The addresses of a node.
struct DemoAddresses {
    id: u64,
    endpoint: String,
    listeners: [SocketAddr; 3],
}

pub(crate) async fn run(context: &mut Context<'_>, args: &DemoArgs) -> Result<(), Failure> {
    let calls = read_calls(args.votes.as_deref())?;
    let folder = open_folder(context, args)?;
    let places = folder.node_ids()?.into_iter().map(|id| place(&folder, id)).collect::<Result<Vec<_>, _>>()?;
    let listeners: Vec<SocketAddr> = places.iter().flat_map(|place| place.listeners).collect();
    ports::check(&listeners)
        .map_err(|error| Failure::failed(error).advise("stop that process, then run this command again"))?;
    let mut stop = StopSignals::new()?;
    let ids: Vec<u64> = places.iter().map(|place| place.id).collect();
    let mut nodes = DemoNodes::start(&folder, &ids)?;
    let demo = Demo { folder: &folder, places: &places, calls: &calls };
    let done = tokio::select! {
        biased;
        () = stop.asked() => Err(Failure::say(Exit::Failed, "stopped before the demonstration was complete")),
        ended = nodes.ended() => Err(ended?.failure()),
        done = demo.play(&mut context.console) => done,
    };
    let left = match done {
        Ok(shown) if !args.once => demo.keep_running(&mut context.console, &mut nodes, &mut stop, &shown).await,
        Ok(_) => Ok(()),
        Err(failure) => Err(failure),
    };
    let killed = nodes.stop().await?;
    for id in killed {
        context.console.note(format_args!("node {id} did not stop in time and was killed"));
    }
    left?;
    context.console.note("stopped");
    Ok(())
}

fn read_calls(file: Option<&Path>) -> Result<RollCalls, Failure> {
    let Some(path) = file else {
        return RollCalls::parse(HOUSE_VOTES_84).map_err(Failure::failed);
    };
    let text = aegis_files::text::read(path).map_err(Failure::context(format!("cannot read {}", path.display())))?;
    let calls = RollCalls::parse(&text).map_err(Failure::context(path.display()))?;
    if calls.members.len() < BILLS.len() {
        return Err(Failure::say(
            Exit::Failed,
            format_args!("{} has too few members: each bill needs an author of its own", path.display()),
        ));
    }
    Ok(calls)
}

fn open_folder(context: &mut Context<'_>, args: &DemoArgs) -> Result<ClusterFolder, Failure> {
    if let Some(folder) = ClusterFolder::find(&args.data) {
        context.console.note(format_args!("continuing with the cluster in {}", args.data.display()));
        if folder.read_genesis()?.committee().is_none() {
            return Err(Failure::say(
                Exit::Failed,
                "that cluster has no committee, so its decisions are not certified",
            )
            .advise("start over with `make clean-data`, or choose another --data"));
        }
        for id in folder.node_ids()? {
            keep_public(&folder.node_config(id))?;
        }
        return Ok(folder);
    }
    let plan = (1..=NODES)
        .map(|id| {
            let ports = Ports::of(args.port, id)?;
            Some(NodePlan {
                job: NodeJob::of_founder(id, VOTERS),
                seating: NodeSeating::One,
                ..NodePlan::new(id, &args.host.to_string(), ports).public()
            })
        })
        .collect::<Option<Vec<_>>>()
        .ok_or_else(|| {
            Failure::say(
                Exit::Usage,
                format_args!("--port {} is too high: the nodes also need the ports after it", args.port),
            )
        })?;
    let (folder, cluster_id) = ClusterFolder::create(&args.data, &Charter::named("demo"), &plan)?;
    context.console.note(format_args!("created cluster {cluster_id} in {}", args.data.display()));
    Ok(folder)
}

/// A configuration without `open_reads` is from a version in which that meant true.
fn keep_public(config: &Path) -> Result<(), Failure> {
    let text = aegis_files::text::read(config).map_err(Failure::context(config.display()))?;
    if text.contains("open_reads") {
        return Ok(());
    }
    secret::replace_public(config, text.replace("[api]\n", "[api]\nopen_reads = true\n")).map_err(Failure::failed)
}

/// Reads a node's addresses from its configuration.
fn place(folder: &ClusterFolder, id: u64) -> Result<DemoAddresses, Failure> {
    let config = folder.read_node_config(id)?;
    let (api, peers) = (config.api, config.peers);
    Ok(DemoAddresses {
        id,
        endpoint: format!("http://{}", api.listen),
        listeners: [api.listen, peers.listen, api.events_listen],
    })
}

/// The result of the demonstration.
struct DemoResult {
    /// The person who can vote in a browser.
    newcomer: AgentId,
    /// Agents that the user can act as.
    guests: Vec<TrialAgent>,
}

struct Demo<'d> {
    folder: &'d ClusterFolder,
    places: &'d [DemoAddresses],
    calls: &'d RollCalls,
}

impl Demo<'_> {
    /// Runs the demonstration, from waiting for the nodes to the last check.
    async fn play(&self, console: &mut Console) -> Result<DemoResult, Failure> {
        let began = Instant::now();
        let genesis = self.folder.read_genesis()?;
        let clients = self.clients()?;
        self.wait_until_ready(console, &clients).await?;
        let first = clients.first().ok_or_else(|| Failure::say(Exit::Failed, "the folder has no nodes"))?;
        let keys = self.folder.dir().join("demo");
        if !keys.exists() {
            secret::create_folder(&keys).map_err(Failure::failed)?;
        }
        let voters = members::voters(&keys.join("members.keys"), self.calls.members.len())?;
        let registrar = Registrar::new(first, &self.folder.registrar_key()).await?;
        let registered = registrar.register(&members::agents(&voters, self.calls)).await?;
        let before = voters.len().saturating_sub(registered);
        console.note(format_args!("{registered} agents registered, {before} were registered before"));
        let replay = Replay { calls: self.calls, voters: &voters, cluster_id: registrar.cluster_id, clients: &clients };
        let (decided, certified) = vote(console, &replay, &voters).await?;
        console.line(report::table(&decided));
        self.check(console, &decided, &clients).await?;
        parties::show(console, first, &voters, self.calls).await?;
        let newest = self.check_certificates(console, &genesis, &certified)?;
        replay.covered(&genesis, newest).await?;
        let guests = register_trial_agents(&registrar, &keys, TRIAL_AGENTS).await?;
        let newcomer = register_newcomer(&registrar, &self.folder.newcomer_key()).await?;
        console.note(format_args!("the demonstration took {:.1} s", began.elapsed().as_secs_f32()));
        Ok(DemoResult { newcomer, guests })
    }

    /// Verifies the certificates with the genesis document alone, and returns the newest certified closing.
    fn check_certificates(
        &self,
        console: &mut Console,
        genesis: &Genesis,
        certified: &[CertifiedBill],
    ) -> Result<Ordinal, Failure> {
        let newest = certified::verify(genesis, certified, self.calls)?;
        console.line(format_args!(
            "{} certificates are valid, verified with {} alone",
            certified.len(),
            self.folder.genesis().display()
        ));
        Ok(newest)
    }

    /// Creates a client for each node. If its node does not answer, a client asks the others.
    fn clients(&self) -> Result<Vec<Client>, Failure> {
        let token = secret::read(&self.folder.admin_token()).map_err(Failure::failed)?;
        let endpoints: Vec<String> = self.places.iter().map(|place| place.endpoint.clone()).collect();
        (0..endpoints.len())
            .map(|first| {
                let mut endpoints = endpoints.clone();
                endpoints.rotate_left(first);
                Ok(Client::new(&endpoints, Some(&token), None, Duration::from_secs(30))?)
            })
            .collect()
    }

    async fn wait_until_ready(&self, console: &mut Console, clients: &[Client]) -> Result<(), Failure> {
        let deadline = Instant::now() + READY_TIMEOUT;
        let total = u64::try_from(self.places.len()).unwrap_or(u64::MAX);
        let mut progress = console.progress("nodes ready", total);
        progress.at(0);
        for (place, done) in self.places.iter().zip(1..) {
            let client = clients.first().ok_or_else(|| Failure::say(Exit::Failed, "there are no nodes"))?;
            let node = client.only(&place.endpoint, READY_ASK)?;
            while let Err(error) = node.readiness().await {
                if Instant::now() >= deadline {
                    let late = format!("node {} was not ready after {} s", place.id, READY_TIMEOUT.as_secs());
                    return Err(Failure::new(Exit::Unreachable, anyhow::Error::new(error).context(late)));
                }
                tokio::time::sleep(READY_POLL).await;
            }
            progress.at(done);
        }
        Ok(())
    }

    /// Compares the figures with the data file, and the nodes' audit logs with each other.
    async fn check(&self, console: &mut Console, decided: &[DecidedBill], clients: &[Client]) -> Result<(), Failure> {
        let differences = report::differences(decided, self.calls);
        if !differences.is_empty() {
            return Err(Failure::say(Exit::Negative, "the cluster's figures differ from the file")
                .advise(differences.join("\n")));
        }
        let deadline = Instant::now() + CHAINS_TIMEOUT;
        let (entries, head) = loop {
            let heads = self.heads(clients).await?;
            match heads.as_slice() {
                [same] => break *same,
                // If two committee members send the same certificate, the log has a second entry without effect. That
                // entry may arrive while the nodes are asked.
                _ if Instant::now() < deadline => tokio::time::sleep(CHAINS_POLL).await,
                _ => {
                    return Err(Failure::say(Exit::Negative, format_args!("the nodes' audit logs differ: {heads:?}")));
                }
            }
        };
        console.line(format_args!(
            "\nAll figures match the file, and the {} nodes have the same audit log:\n{entries} entries, head {head}",
            self.places.len()
        ));
        Ok(())
    }

    /// Returns the length and the head of each node's audit log. Equal neighbours are returned only once.
    async fn heads(&self, clients: &[Client]) -> Result<Vec<(u64, Digest)>, Failure> {
        let mut heads = Vec::new();
        for (place, client) in self.places.iter().zip(clients) {
            let node = client.only(&place.endpoint, READY_TIMEOUT)?;
            let verdict = node.verify_audit().await?.value;
            if !verdict.valid {
                return Err(Failure::say(
                    Exit::Negative,
                    format_args!("the audit log of node {} is not valid", place.id),
                ));
            }
            heads.push((verdict.entries, verdict.head));
        }
        heads.dedup();
        Ok(heads)
    }

    /// Opens votes for a newcomer, runs a registrar in the background, and returns the link for the newcomer.
    async fn offer_first_votes(&self, played: &DemoResult) -> Result<String, Failure> {
        let client = self.clients()?.into_iter().next();
        let (Some(client), Some(place)) = (client, self.places.first()) else {
            return Err(Failure::say(Exit::Failed, "the folder has no nodes"));
        };
        let api = ([127, 0, 0, 1], place.listeners[0].port()).into();
        let (newcomer, guests) = (&played.newcomer, &played.guests);
        let opened = FirstVotes::open(client, self.folder, &place.endpoint, api, newcomer, guests).await?;
        tokio::spawn(opened.registrar.serve(std::future::pending()));
        Ok(opened.link)
    }

    /// Prints commands to try, and waits for Ctrl-C. If a node ends, a note is printed and the others continue.
    async fn keep_running(
        &self,
        console: &mut Console,
        nodes: &mut DemoNodes,
        stop: &mut StopSignals,
        played: &DemoResult,
    ) -> Result<(), Failure> {
        let endpoints: Vec<&str> = self.places.iter().map(|place| place.endpoint.as_str()).collect();
        let link = self.offer_first_votes(played).await?;
        let running = json!({
            "endpoints": endpoints,
            "token_file": self.folder.admin_token().to_string_lossy(),
            "genesis": self.folder.genesis().to_string_lossy(),
            "link": link,
        });
        // The last node is the witness. It never leads, so its page shows the election when somebody kills the leader.
        let watched = endpoints.last().copied().unwrap_or_default();
        console.show(&running, first_votes::offer(&link, watched))?;
        console.line(next::after_demo(self.folder, &endpoints, &played.guests[0]));
        console.line("\nPress Ctrl-C to stop the cluster. The next run continues with the same data.");
        while !nodes.is_empty() {
            let ended = tokio::select! {
                biased;
                () = stop.asked() => return Ok(()),
                ended = nodes.ended() => ended?,
            };
            console.note(format_args!(
                "{}; start it again with:\n  {} serve --config {}",
                ended.how(),
                next::program(),
                ended.config.display()
            ));
        }
        Err(Failure::say(Exit::Failed, "all nodes have ended"))
    }
}

/// Opens one bill after the other and casts its ballots, while waiting for the certificates of earlier bills. Then
/// reads the outcomes.
async fn vote(
    console: &mut Console,
    replay: &Replay<'_>,
    voters: &[HouseVoter],
) -> Result<(Vec<DecidedBill>, Vec<CertifiedBill>), Failure> {
    let (closed, to_certify) = mpsc::unbounded_channel();
    let casting = cast(console, replay, voters, closed);
    let (bills, certified) = tokio::try_join!(casting, certified::collect(replay, to_certify))?;
    if let Some(took) = certified::took(&certified) {
        console.note(took);
    }
    let mut decided = Vec::new();
    for bill in bills {
        decided.push(replay.decided(bill).await?);
    }
    Ok((decided, certified))
}

/// Casts the ballots of one bill after the other.
async fn cast(
    console: &mut Console,
    replay: &Replay<'_>,
    voters: &[HouseVoter],
    closed: mpsc::UnboundedSender<ClosedBill>,
) -> Result<Vec<Bill>, Failure> {
    let began = Instant::now();
    let ballots = u64::try_from(BILLS.len().saturating_mul(voters.len())).unwrap_or(u64::MAX);
    let mut progress = console.progress("ballots", ballots);
    progress.at(0);
    let (mut bills, mut cast, mut done) = (Vec::new(), 0_u64, 0_u64);
    for column in 0..BILLS.len() {
        let bill = replay.propose(column).await?;
        let cast_now = replay.cast(&bill, &mut progress, &mut done).await?;
        cast = cast.saturating_add(cast_now);
        let next = ClosedBill { bill: bill.clone(), now: cast_now > 0 };
        if closed.send(next).is_err() {
            // The task that collects the certificates has failed. Its error ends the demonstration.
            break;
        }
        bills.push(bill);
    }
    let took = began.elapsed();
    if cast > 0 {
        let took_ms = u64::try_from(took.as_millis()).unwrap_or(u64::MAX).max(1);
        let rate = cast.saturating_mul(1_000).checked_div(took_ms).unwrap_or(0);
        console.note(format_args!("{cast} signed ballots in {:.3} s, {rate} a second", took.as_secs_f32()));
    } else {
        console.note("every ballot was cast in an earlier run");
    }
    Ok(bills)
}
