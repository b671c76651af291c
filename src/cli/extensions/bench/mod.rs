//! `aegis bench`: measures how many signed votes a second a cluster handles, and how long decisions take.

mod gossip;
mod local;
mod report;

use std::io::Write as _;
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_bench::{
    APPROVAL_AGENTS, ApprovalRun, BallotPlan, BallotRun, BenchError, DecisionPlan, FederationRun, LoadSettings,
    LoadTarget, Measurement, OpenedProposals, PATIENCE, PREFIX, SignatureRun, leader_of, registered,
};
use aegis_client::temporary::{STILL_REGISTERED, TemporaryAgents};
use aegis_client::{Client, Registrar};
use aegis_crypto::claims::AgentType;
use clap::{Args, Subcommand, ValueEnum};

use crate::connection::context::Context;
use crate::connection::orders::{OrderSigner, REGISTRAR_KEY};
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::options::SharedOption as _;
use crate::terminal::stop::StopSignals;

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
    Decisions(DecisionsArgs),
    /// Measure how long approvals take if the approvers answer at once
    Approvals(ApprovalBenchArgs),
    /// Measure threshold signatures in a new local cluster
    Signatures(SignatureBenchArgs),
    /// Measure votes in new local clusters, without and with a committee
    Local(local::LocalArgs),
    /// Measure the decisions of a federation in a new local cluster
    Federation(FederationBenchArgs),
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
    /// How long to measure in each run, in seconds or like 2m
    #[arg(long, seconds(1..=3600), default_value_t = 10)]
    duration: u64,
    /// The warm-up time before each run, in seconds or like 2m
    #[arg(long, seconds(0..=600), default_value_t = 1)]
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

#[derive(Debug, Args)]
struct ApprovalBenchArgs {
    /// The number of approvals to measure
    #[arg(long, value_name = "N", default_value_t = 300, value_parser = clap::value_parser!(u32).range(1..=100_000))]
    approvals: u32,
    /// The number of other approvals that are pending meanwhile; one run for each number
    #[arg(long, value_name = "N", value_delimiter = ',', default_value = "0",
          value_parser = clap::value_parser!(u32).range(0..=100_000))]
    open: Vec<u32>,
}

#[derive(Debug, Args)]
struct DecisionsArgs {
    /// The number of agents that vote; one run for each number
    #[arg(long, value_name = "N", value_delimiter = ',', default_value = "10,100",
          value_parser = clap::value_parser!(u32).range(1..=100_000))]
    agents: Vec<u32>,
    /// The number of decisions in a run
    #[arg(long, value_name = "N", default_value_t = 20, value_parser = clap::value_parser!(u32).range(1..=100_000))]
    decisions: u32,
    /// The number of ballots in a request
    #[arg(long, value_name = "N", default_value_t = 1, value_parser = clap::value_parser!(u32).range(1..=256))]
    batch: u32,
    /// Cast the last ballots of all decisions at the same time
    #[arg(long)]
    together: bool,
    /// Before the last ballots, wait until every node has applied all others
    #[arg(long)]
    settled: bool,
}

#[derive(Debug, Args)]
struct SignatureBenchArgs {
    /// The number of signatures to measure
    #[arg(long, value_name = "N", default_value_t = 200, value_parser = clap::value_parser!(u32).range(1..=100_000))]
    signatures: u32,
}

#[derive(Debug, Args)]
struct FederationBenchArgs {
    /// The number of bodies
    #[arg(long, value_name = "N", default_value_t = 20, value_parser = clap::value_parser!(u16).range(2..=100))]
    bodies: u16,
    /// The number of agents in each body
    #[arg(long, value_name = "N", default_value_t = 50, value_parser = clap::value_parser!(u16).range(2..=1_000))]
    members: u16,
    /// The number of decisions to measure
    #[arg(long, value_name = "N", default_value_t = 5, value_parser = clap::value_parser!(u16).range(1..=1_000))]
    decisions: u16,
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
        Some(BenchCommand::Signatures(args)) => {
            let run = local::with_committee(context, async |console, cluster| {
                SignatureRun::measure(console, cluster, args.signatures).await
            });
            let runs = [run.await?];
            return report::show(context, &runs);
        }
        Some(BenchCommand::Federation(args)) => {
            let runs = local::with_committee(context, async |console, cluster| {
                FederationRun::measure(console, cluster, args.bodies, args.members, args.decisions).await
            });
            let runs = runs.await?;
            return report::show(context, &runs);
        }
        Some(BenchCommand::Gossip(args)) => return gossip::run(context, args),
        _ => {}
    }
    let Some(registrar_key) = args.registrar_key.as_deref() else {
        let what = format!("--registrar-key or {REGISTRAR_KEY} is missing: this key attests the agents that vote");
        return Err(Failure::say(Exit::Usage, what));
    };
    let anyone = context.client()?;
    let (left, others) = registered(&anyone).await?;
    if !left.is_empty() {
        context.console.note(format_args!(
            "these agents are left from a measurement that was killed; remove each with `aegis agent remove`: {}",
            left.join(", ")
        ));
    }
    if others > 0 {
        let doubt = format!("the measurement will slow this cluster down for its {others} other agents");
        if !context.console.goes_on(&doubt)? {
            return Err(Failure::say(Exit::Failed, "nothing was measured"));
        }
    }
    let leader = leader_of(&anyone).await?;
    let client =
        if args.command.is_some() && anyone.has_endpoint(&leader) { anyone.only(&leader, PATIENCE)? } else { anyone };
    let count = match &args.command {
        Some(BenchCommand::Decisions(args)) => args.agents.iter().copied().max().unwrap_or(1),
        Some(BenchCommand::Approvals(_)) => APPROVAL_AGENTS,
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
    let of = Measurement { client: &client, agents: &agents, opened: &opened, pids: &args.pids };
    let mut stop = StopSignals::new()?;
    let measured = tokio::select! {
        measured = measure(context, args, of, &registrar) => measured,
        () = stop.asked() => Err(Failure::say(Exit::Failed, "interrupted")),
    };
    if measured.is_ok() && args.command.is_none() && args.votes.save.is_some() {
        context.console.note(format_args!(
            "the ballots can be cast until their proposals close; then remove the voters: `aegis agent remove {} \
             --guests`",
            agents.host()?.id
        ));
        return Ok(());
    }
    let by = OrderSigner::default().keys(context.global.token_file.as_deref());
    let cancelled = opened.cancel(&client, &by).await.map_err(Failure::from);
    let removed = tokio::select! {
        removed = agents.remove(&mut context.console, &registrar) => removed.map_err(Failure::from),
        () = stop.asked() => {
        context.console.note(STILL_REGISTERED);
        Ok(())
        }
    };
    measured.and(cancelled).and(removed)
}

async fn measure(
    context: &mut Context<'_>,
    args: &BenchArgs,
    of: Measurement<'_>,
    registrar: &Registrar<'_>,
) -> Result<(), Failure> {
    let (console, kind) = (&mut context.console, AgentType::System);
    match &args.command {
        // Guests cannot approve.
        Some(BenchCommand::Approvals(_)) => {
            of.agents.register_with(console, registrar, kind, 1).await?;
        }
        _ => of.agents.register(console, registrar, kind).await?,
    }
    match &args.command {
        Some(BenchCommand::Decisions(args)) => decisions(context, of, args).await,
        Some(BenchCommand::Approvals(args)) => {
            let runs = ApprovalRun::measure(console, of, args.approvals, &args.open).await?;
            report::show(context, &runs)
        }
        Some(
            BenchCommand::Local(_)
            | BenchCommand::Federation(_)
            | BenchCommand::Signatures(_)
            | BenchCommand::Gossip(_),
        )
        | None => votes(context, of, &args.votes).await,
    }
}

async fn decisions(context: &mut Context<'_>, of: Measurement<'_>, args: &DecisionsArgs) -> Result<(), Failure> {
    let settled = context.global.endpoint.iter().filter(|_| args.settled).map(|endpoint| context.client_of(endpoint));
    let plan = DecisionPlan {
        agents: &args.agents,
        decisions: args.decisions,
        batch: args.batch,
        together: args.together,
        settled: &settled.collect::<Result<Vec<_>, _>>()?,
    };
    let runs = plan.measure(&mut context.console, of).await?;
    report::show(context, &runs)
}

async fn votes(context: &mut Context<'_>, of: Measurement<'_>, args: &VotesArgs) -> Result<(), Failure> {
    let Measurement { client, agents, opened, pids } = of;
    let ballots = BallotPlan {
        ballots: usize::try_from(args.ballots).map_err(Failure::failed)?,
        batch: usize::try_from(args.batch).map_err(Failure::failed)?,
        is_secret: args.secret,
    };
    let bodies = ballots.prepare(&mut context.console, client, agents, opened).await?;
    if let Some(path) = &args.save {
        return save(path, &bodies);
    }
    let targets = targets(context, client, args.target).await?;
    let members = client.status().await?.value.members;
    let share = bodies.len().div_ceil(args.connections.len().max(1)).max(1);
    let mut runs = Vec::new();
    for (connections, bodies) in args.connections.iter().zip(bodies.chunks(share)) {
        context.console.note(format_args!("{connections} connections"));
        let load = LoadSettings {
            targets: &targets,
            connections: *connections,
            warmup: Duration::from_secs(args.warmup),
            duration: Duration::from_secs(args.duration),
            batch: args.batch,
            pids,
        };
        runs.push(BallotRun::measure(client, &members, &load, bodies).await?);
    }
    if let Some(path) = &args.markdown {
        report::append_markdown(path, &runs)?;
    }
    report::show(context, &runs)?;
    let lines = runs.iter().filter_map(BallotRun::bottleneck_line);
    lines.for_each(|line| context.console.note(line));
    Ok(())
}

/// The addresses that the ballots go to.
async fn targets(context: &Context<'_>, client: &Client, choice: TargetChoice) -> Result<Vec<LoadTarget>, Failure> {
    let authority = context.authority()?;
    let target = |endpoint: &str| Ok(LoadTarget::parse(endpoint, authority.as_deref())?);
    if choice == TargetChoice::Spread {
        return client.endpoints().map(target).collect();
    }
    Ok(vec![target(&leader_of(client).await?)?])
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

impl From<BenchError> for Failure {
    fn from(error: BenchError) -> Self {
        let text = error.to_string();
        match error {
            BenchError::Client(error) => error.into(),
            BenchError::Relay(error) => error.into(),
            BenchError::StayOpen { source, .. } => Self::from(*source).noting(&text),
            BenchError::Settings(_) => Self::new(Exit::Usage, error),
            BenchError::Unexpected(_) => Self::failed(error),
            BenchError::NoLeader | BenchError::Connect { .. } => Self::new(Exit::Unreachable, error),
        }
    }
}
