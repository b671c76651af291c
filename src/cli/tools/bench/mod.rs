//! `aegis bench`: measures how many signed votes a second a cluster handles, and how long decisions take.
//!
//! The agents of a measurement are guests, which are not part of the electorate of other proposals. Only approvals need
//! ordinary agents. At the end the agents are removed, and proposals that are still open are cancelled.
//!
//! All ballots are different. They are signed and written as request bodies before the measurement begins. Then a
//! number of connections send them in a closed loop: each sends its next ballot when its last one was answered. The
//! generator can share a machine with the nodes, since a request costs it little more than its system calls. The
//! latencies are not corrected for coordinated omission.

mod approvals;
mod cpu;
mod decisions;
mod federation;
mod gossip;
mod load;
mod local;
mod opened;
mod prepare;
mod report;
mod signatures;

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use aegis_answers::agents::Agent;
use aegis_answers::cluster::Member;
use aegis_answers::node::NodeReading;
use aegis_client::Client;
use aegis_crypto::claims::AgentType;
use aegis_explain::bottleneck;
use aegis_ledger::Standing;
use clap::{Args, Subcommand, ValueEnum};

use crate::connection::context::Context;
use crate::connection::orders::REGISTRAR_KEY;
use crate::connection::readings::read_nodes;
use crate::operator::registrar::Registrar;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::stop::StopSignals;
use crate::tools::temporary::{STILL_REGISTERED, TemporaryAgents};

use load::{LoadSettings, LoadTarget};
use opened::OpenedProposals;
use prepare::BallotPlan;
use report::BallotRun;

/// The prefix of the ids of a measurement's agents.
const PREFIX: &str = "bench";
/// The timeout of a request during a measurement.
const PATIENCE: Duration = Duration::from_secs(60);

#[derive(Debug, Args)]
#[command(args_conflicts_with_subcommands = true)]
pub(crate) struct BenchArgs {
    #[command(subcommand)]
    command: Option<BenchCommand>,
    #[command(flatten)]
    votes: VotesArgs,
    /// The registrar's private key (PKCS#8 PEM, 0600), which attests the agents that vote
    #[arg(long, value_name = "FILE", env = REGISTRAR_KEY, global = true)]
    registrar_key: Option<PathBuf>,
    /// Process ids of nodes on this machine, to report their CPU time
    #[arg(long, value_name = "PID", value_delimiter = ',', global = true)]
    pids: Vec<u32>,
}

/// The subcommands of `aegis bench`. Without one, votes are measured.
#[derive(Debug, Subcommand)]
enum BenchCommand {
    /// Measure the time from a proposal to its certificate
    Decisions(decisions::DecisionsArgs),
    /// Measure how long approvals take if the approvers answer at once
    Approvals(approvals::ApprovalBenchArgs),
    /// Measure threshold signatures in a new local cluster
    Signatures(signatures::SignatureBenchArgs),
    /// Measure votes in new local clusters, without and with a committee
    Local(local::LocalArgs),
    /// Measure the decisions of a federation in a new local cluster
    Federation(federation::FederationBenchArgs),
    /// Simulate gossip among mirrors, and compare it with Raft and PBFT
    Gossip(gossip::GossipBenchArgs),
}

/// The arguments of a measurement of votes.
#[derive(Debug, Args)]
struct VotesArgs {
    /// The number of connections; one run for each number
    #[arg(long, value_name = "N", value_delimiter = ',', default_value = "64",
          value_parser = clap::value_parser!(u32).range(1..=10_000))]
    connections: Vec<u32>,
    /// How long to measure in each run, in seconds
    #[arg(long, value_name = "SECONDS", default_value_t = 10, value_parser = clap::value_parser!(u64).range(1..=3600))]
    duration: u64,
    /// The warm-up time before each run, in seconds
    #[arg(long, value_name = "SECONDS", default_value_t = 1, value_parser = clap::value_parser!(u64).range(0..=600))]
    warmup: u64,
    /// The number of ballots in a request
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..=256))]
    batch: u32,
    /// Which nodes the ballots are sent to
    #[arg(long, value_enum, default_value_t = TargetChoice::Leader)]
    target: TargetChoice,
    /// The number of ballots for all runs together. A run that has used up its share ends early
    #[arg(long, value_name = "N", default_value_t = 100_000, value_parser = clap::value_parser!(u32).range(1..))]
    ballots: u32,
    /// The number of agents that vote. Each of them casts one ballot on each proposal
    #[arg(long, value_name = "N", default_value_t = 1_000, value_parser = clap::value_parser!(u32).range(1..=100_000))]
    agents: u32,
    /// Encrypt the ballots. There is only one proposal then, so --agents limits the number of ballots
    #[arg(long)]
    secret: bool,
    /// Also append the results to this Markdown file
    #[arg(long, value_name = "FILE")]
    markdown: Option<PathBuf>,
    /// Do not send the ballots, but write the request bodies to this file, one on each line
    #[arg(long, value_name = "FILE")]
    save: Option<PathBuf>,
}

/// The nodes to which ballots are sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum TargetChoice {
    /// Only the leader
    Leader,
    /// All nodes of --endpoint in turn
    Spread,
}

pub(crate) async fn run(context: &mut Context<'_>, args: &BenchArgs) -> Result<(), Failure> {
    match &args.command {
        Some(BenchCommand::Local(args)) => return local::run(context, args).await,
        Some(BenchCommand::Signatures(args)) => return signatures::run(context, args).await,
        Some(BenchCommand::Federation(args)) => return federation::run(context, args).await,
        Some(BenchCommand::Gossip(args)) => return gossip::run(context, args),
        _ => {}
    }
    let Some(registrar_key) = args.registrar_key.as_deref() else {
        let what = format!(
            "--registrar-key or {REGISTRAR_KEY} is missing: this key attests the agents that vote"
        );
        return Err(Failure::say(Exit::Usage, what));
    };
    let anyone = context.client()?;
    let (left, others) = registered(&anyone).await?;
    if !left.is_empty() {
        context.console.note(format_args!(
            "these agents are left from a measurement that was killed; remove each with `aegis agent remove`: {}",
            left.join(", ")
        ))?;
    }
    if others > 0 {
        let doubt =
            format!("the measurement will slow this cluster down for its {others} other agents");
        if !context.console.goes_on(&doubt)? {
            return Err(Failure::say(Exit::Failed, "nothing was measured"));
        }
    }
    let client = match args.command {
        Some(_) => anyone.only(&leader_of(&anyone).await?, PATIENCE)?,
        None => anyone,
    };
    let count = match &args.command {
        Some(BenchCommand::Decisions(args)) => args.agents_max(),
        Some(BenchCommand::Approvals(_)) => approvals::AGENTS,
        Some(
            BenchCommand::Local(_)
            | BenchCommand::Federation(_)
            | BenchCommand::Signatures(_)
            | BenchCommand::Gossip(_),
        )
        | None => args.votes.agents,
    };
    let agents = TemporaryAgents::new(&client, PREFIX, count.into()).await?;
    let registrar = Registrar::new(&client, registrar_key).await?;
    let opened = OpenedProposals::default();
    let mut stop = StopSignals::new()?;
    let measured = tokio::select! {
        measured = measure(context, args, &client, &agents, &opened, &registrar) => measured,
        () = stop.asked() => Err(Failure::say(Exit::Failed, "interrupted")),
    };
    if measured.is_ok() && args.command.is_none() && args.votes.save.is_some() {
        return context.console.note(format_args!(
            "the ballots can be cast until their proposals close; then remove the voters: `aegis agent remove {} \
             --guests`",
            agents.host()?.id
        ));
    }
    let cancelled = opened.cancel(context, &client).await;
    let removed = tokio::select! {
        removed = agents.remove(&mut context.console) => removed,
        () = stop.asked() => context.console.note(STILL_REGISTERED),
    };
    measured.and(cancelled).and(removed)
}

async fn measure(
    context: &mut Context<'_>,
    args: &BenchArgs,
    client: &Client,
    agents: &TemporaryAgents<'_>,
    opened: &OpenedProposals,
    registrar: &Registrar<'_>,
) -> Result<(), Failure> {
    let (console, kind) = (&mut context.console, AgentType::System);
    match &args.command {
        // Guests cannot approve.
        Some(BenchCommand::Approvals(_)) => {
            agents.register_with(console, registrar, kind, 1).await?;
        }
        _ => agents.register(console, registrar, kind).await?,
    }
    let pids = &args.pids[..];
    match &args.command {
        Some(BenchCommand::Decisions(args)) => {
            decisions::run(context, client, agents, opened, pids, args).await
        }
        Some(BenchCommand::Approvals(args)) => {
            approvals::run(context, client, agents, opened, pids, args).await
        }
        Some(
            BenchCommand::Local(_)
            | BenchCommand::Federation(_)
            | BenchCommand::Signatures(_)
            | BenchCommand::Gossip(_),
        )
        | None => votes(context, client, agents, opened, pids, &args.votes).await,
    }
}

/// Returns the agents of earlier measurements, without guests, and the number of all other agents.
async fn registered(client: &Client) -> Result<(Vec<String>, usize), Failure> {
    let agents = client.agents().await?.into_iter();
    let agents = agents.filter(|agent| agent.status != Standing::Removed);
    let is_temporary = |agent: &Agent| agent.agent_id.as_str().starts_with(PREFIX);
    let (left, others): (Vec<_>, Vec<_>) = agents.partition(is_temporary);
    let left = left.into_iter().filter(|agent| agent.weight > 0);
    Ok((
        left.map(|agent| agent.agent_id.into()).collect(),
        others.len(),
    ))
}

async fn votes(
    context: &mut Context<'_>,
    client: &Client,
    agents: &TemporaryAgents<'_>,
    opened: &OpenedProposals,
    pids: &[u32],
    args: &VotesArgs,
) -> Result<(), Failure> {
    let ballots = BallotPlan {
        ballots: usize::try_from(args.ballots).map_err(Failure::failed)?,
        batch: usize::try_from(args.batch).map_err(Failure::failed)?,
        is_secret: args.secret,
    };
    let bodies = ballots
        .prepare(&mut context.console, client, agents, opened)
        .await?;
    if let Some(path) = &args.save {
        return save(path, &bodies);
    }
    let targets = targets(context, client, args.target).await?;
    let members = client.status().await?.value.members;
    let share = bodies.len().div_ceil(args.connections.len().max(1)).max(1);
    let mut runs = Vec::new();
    for (connections, bodies) in args.connections.iter().zip(bodies.chunks(share)) {
        context
            .console
            .note(format_args!("{connections} connections"))?;
        let load = LoadSettings {
            targets: &targets,
            connections: *connections,
            warmup: Duration::from_secs(args.warmup),
            duration: Duration::from_secs(args.duration),
            batch: args.batch,
            pids,
        };
        let began = Instant::now();
        let before = readings(client, &members).await;
        let mut run = BallotRun::new(args.batch, load.fire(bodies).await?);
        let after = readings(client, &members).await;
        run.bottleneck = bottleneck(&before, &after, began.elapsed().as_secs_f64());
        runs.push(run);
    }
    if let Some(path) = &args.markdown {
        report::append_markdown(path, &runs)?;
    }
    report::show(context, report::HEADING, &runs, BallotRun::row)?;
    let mut lines = runs.iter().filter_map(BallotRun::bottleneck_line);
    lines.try_for_each(|line| context.console.note(line))
}

async fn readings(client: &Client, members: &[Member]) -> Vec<NodeReading> {
    let reports = read_nodes(client, members).await.into_iter();
    // A node that does not answer is not among the busy ones.
    reports.flatten().map(|report| report.reading()).collect()
}

/// The addresses that the ballots go to.
async fn targets(
    context: &Context<'_>,
    client: &Client,
    choice: TargetChoice,
) -> Result<Vec<LoadTarget>, Failure> {
    let authority = context.authority()?;
    let target = |endpoint: &str| LoadTarget::parse(endpoint, authority.as_deref());
    if choice == TargetChoice::Spread {
        return client.endpoints().map(target).collect();
    }
    Ok(vec![target(&leader_of(client).await?)?])
}

/// The URL of the leader's API.
async fn leader_of(client: &Client) -> Result<String, Failure> {
    let status = client.status().await?.value;
    let leader = status.leader.and_then(|leader| status.member(leader));
    let leader =
        leader.ok_or_else(|| Failure::say(Exit::Unreachable, "the cluster has no leader"))?;
    Ok(client.endpoint_of(&leader.api_address))
}

/// A time in whole microseconds.
fn us(duration: Duration) -> u64 {
    u64::try_from(duration.as_micros()).unwrap_or(u64::MAX)
}

fn save(path: &Path, bodies: &[bytes::Bytes]) -> Result<(), Failure> {
    let write = || {
        let mut file = std::io::BufWriter::new(std::fs::File::create(path)?);
        for body in bodies {
            file.write_all(body)?;
            file.write_all(b"\n")?;
        }
        file.flush()
    };
    write().map_err(Failure::context(format!("cannot write {}", path.display())))
}
