//! `aegis bench local`: measures votes in two clusters on this machine, without and with a committee.

use std::net::TcpListener;
use std::ops::Range;
use std::process::Stdio;
use std::time::Duration;

use aegis_bench::{BallotRun, BenchError, MeasuredRun as _, NewCluster};
use aegis_client::Client;
use aegis_offline::folder::{Charter, ClusterFolder, NodeJob, NodePlan, NodeSeating, Ports};
use clap::Args;
use serde::Serialize;
use tokio::process::Command;
use tokio::time::{Instant, sleep};

use super::report;
use crate::connection::context::Context;
use crate::connection::orders::OrderSigner;
use crate::operator::local_nodes::DemoNodes;
use crate::terminal::console::Console;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::options::SharedOption as _;

/// How long the nodes may take to become ready.
const READY_TIMEOUT: Duration = Duration::from_secs(60);
const READY_POLL: Duration = Duration::from_millis(100);
const VOTERS: u64 = 3;
const HOST: &str = "127.0.0.1";
/// The kernel does not use these ports for outgoing connections, so a node that has started cannot take the port of one
/// that has not.
const PORTS: Range<u16> = 20_000..32_000;

#[derive(Debug, Args)]
pub(super) struct LocalArgs {
    /// The number of connections; one run for each number
    #[arg(long, value_name = "N", value_delimiter = ',', default_value = "64",
          value_parser = clap::value_parser!(u32).range(1..=10_000))]
    connections: Vec<u32>,
    /// How long to measure in each run, in seconds or like 2m
    #[arg(long, seconds(1..=3600), default_value_t = 10)]
    duration: u64,
    /// The number of ballots for all runs in one cluster. A run that has used up its share ends early
    #[arg(long, value_name = "N", default_value_t = 100_000, value_parser = clap::value_parser!(u32).range(1..))]
    ballots: u32,
}

/// A run in one of the two clusters.
#[derive(Serialize)]
struct LocalRun {
    committee: bool,
    #[serde(flatten)]
    run: BallotRun,
}

impl LocalRun {
    const fn cluster(&self) -> &'static str {
        if self.committee { "Raft and committee" } else { "Raft alone" }
    }

    fn row(&self) -> String {
        format!("| {} {}", self.cluster(), self.run.row())
    }
}

/// Starts a cluster without a committee and then one with a committee, and measures both.
pub(super) async fn run(context: &mut Context<'_>, args: &LocalArgs) -> Result<(), Failure> {
    let mut runs = Vec::new();
    for committee in [false, true] {
        context.console.note(if !committee {
            "Measuring three voting nodes without a committee."
        } else {
            "Measuring three voting nodes and a witness, each with a committee seat."
        });
        let measured =
            in_new_cluster(committee, async |folder, endpoints, pids| bench(args, folder, endpoints, pids).await);
        let measured = measured.await?.into_iter();
        runs.extend(measured.map(|run| LocalRun { committee, run }));
    }
    let heading = format!("| cluster {}", BallotRun::HEADING.replace('\n', "\n| --- "));
    report::show_rows(context, &heading, &runs, LocalRun::row)?;
    for local in &runs {
        if let Some(line) = local.run.bottleneck_line() {
            context.console.note(format_args!("{}, {line}", local.cluster()));
        }
    }
    Ok(())
}

/// Runs a measurement in a new cluster with a committee.
pub(super) async fn with_committee<T>(
    context: &mut Context<'_>,
    measure: impl AsyncFnOnce(&mut Console, &NewCluster) -> Result<T, BenchError>,
) -> Result<T, Failure> {
    let console = &mut context.console;
    let measured = in_new_cluster(true, async |folder, endpoints, _| {
        let admin_token = folder.admin_token();
        let cluster = NewCluster {
            endpoints: endpoints.to_vec(),
            administrator: OrderSigner::default().keys(Some(&admin_token)),
            admin_token,
            registrar_key: folder.registrar_key(),
        };
        Ok(measure(console, &cluster).await?)
    });
    measured.await
}

/// Runs a measurement in a cluster of its own. `measure` gets its folder, its endpoints and the nodes' process ids.
async fn in_new_cluster<T>(
    has_committee: bool,
    measure: impl AsyncFnOnce(&ClusterFolder, &[String], &str) -> Result<T, Failure>,
) -> Result<T, Failure> {
    let temporary = tempfile::Builder::new()
        .prefix("aegis-bench-")
        .tempdir()
        .map_err(Failure::context("cannot make a temporary folder"))?;
    let plan = plan(has_committee)?;
    let dir = temporary.path().join("cluster");
    let (folder, _) = ClusterFolder::create(&dir, &Charter::named("bench"), &plan)?;
    let ids: Vec<u64> = plan.iter().map(|node| node.id).collect();
    let mut nodes = DemoNodes::start(&folder, &ids)?;
    let pids = ids.iter().filter_map(|id| nodes.pid(*id)).map(|pid| pid.to_string()).collect::<Vec<_>>().join(",");
    let endpoints: Vec<String> = plan.iter().map(NodePlan::endpoint).collect();
    let measuring = async {
        for endpoint in &endpoints {
            wait_until_ready(endpoint).await?;
        }
        measure(&folder, &endpoints, &pids).await
    };
    let measured = tokio::select! {
        measured = measuring => measured,
        ended = nodes.ended() => Err(ended?.failure()),
    };
    nodes.stop().await?;
    measured
}

fn plan(has_committee: bool) -> Result<Vec<NodePlan>, Failure> {
    let nodes = VOTERS + u64::from(has_committee);
    // Two of these commands that run at the same time begin at different ports.
    let first = usize::try_from(std::process::id() % 500).map_err(Failure::failed)? * 20;
    let mut free = PORTS.skip(first).filter(|port| TcpListener::bind((HOST, *port)).is_ok());
    let mut port = || free.next().ok_or_else(|| Failure::say(Exit::Failed, "cannot find free ports"));
    let node = |id| {
        let ports = Ports { api: port()?, peers: port()?, events: port()? };
        Ok(NodePlan {
            job: NodeJob::of_founder(id, VOTERS),
            seating: if has_committee { NodeSeating::One } else { NodeSeating::None },

            ..NodePlan::new(id, HOST, ports)
        })
    };
    (1..=nodes).map(node).collect()
}

/// Runs `aegis bench` in a process of its own, so that its CPU time is not mixed with that of this program.
async fn bench(
    args: &LocalArgs,
    folder: &ClusterFolder,
    endpoints: &[String],
    pids: &str,
) -> Result<Vec<BallotRun>, Failure> {
    let connections: Vec<String> = args.connections.iter().map(u32::to_string).collect();
    let binary = std::env::current_exe().map_err(Failure::context("cannot find the file of this program"))?;
    let output = Command::new(binary)
        .args(["-o", "json", "--endpoint", &endpoints.join(",")])
        .arg("--token-file")
        .arg(folder.admin_token())
        .args(["bench", "--pids", pids, "--duration", &args.duration.to_string()])
        .args(["--connections", &connections.join(","), "--registrar-key"])
        .arg(folder.registrar_key())
        .args(["--ballots", &args.ballots.to_string()])
        .stderr(Stdio::inherit())
        .kill_on_drop(true)
        .output()
        .await
        .map_err(Failure::context("cannot start the measurement"))?;
    if !output.status.success() {
        return Err(Failure::say(Exit::Failed, "the measurement failed"));
    }
    serde_json::from_slice(&output.stdout).map_err(Failure::context("the measurement's output"))
}

async fn wait_until_ready(endpoint: &str) -> Result<(), Failure> {
    let client = Client::new(&[endpoint.to_owned()], None, None, READY_TIMEOUT)?;
    let deadline = Instant::now() + READY_TIMEOUT;
    while let Err(error) = client.readiness().await {
        if Instant::now() >= deadline {
            return Err(error.into());
        }
        sleep(READY_POLL).await;
    }
    Ok(())
}
