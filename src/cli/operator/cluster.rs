//! `aegis cluster`: changes the leader, the nodes and the level of a cluster.

pub(crate) mod compare;
pub(crate) mod correct_time;
pub(crate) mod logs;
pub(crate) mod relocate;

use std::time::Duration;

use aegis_answers::cluster::{NewLearner, NodeAddresses, NodeNumber};
use aegis_client::Client;
use aegis_client::readings::first_status;
use clap::Subcommand;
use tokio::time::Instant;

use crate::connection::context::Context;
use crate::connection::polling::StatusPoll;
use crate::operator::membership::{Consent, MembershipChange};
use crate::operator::replace::{self, ReplaceArgs};
use crate::operator::status::render_level;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use correct_time::CorrectTimeArgs;
use logs::LogsArgs;

/// The pause between two requests for the current leader.
const LEADER_POLL: Duration = Duration::from_millis(100);

#[derive(Debug, Subcommand)]
pub(crate) enum ClusterCommand {
    /// Make another voting node the leader
    TransferLeader {
        /// The number of the new leader
        to: NodeNumber,
        /// Wait until the node at --endpoint sees the new leader
        #[arg(long)]
        wait: bool,
    },
    /// Add a node that receives the log but has no vote in Raft (a learner)
    AddLearner {
        /// The node's number, which no node of the cluster has ever had
        id: NodeNumber,
        /// The node's name
        #[arg(long)]
        name: String,
        /// The node's address for other nodes, host:port
        #[arg(long, value_name = "ADDRESS")]
        peer_address: String,
        /// The address of the node's API, host:port
        #[arg(long, value_name = "ADDRESS")]
        api_address: String,
        /// Whether the autopilot may give the node a vote; by default, whether it was created as a standby
        #[arg(long, value_name = "BOOL", num_args = 0..=1, require_equals = true, default_missing_value = "true")]
        standby: Option<bool>,
    },
    /// Make a learner a voting node
    Promote {
        /// The learner's number
        id: NodeNumber,
        #[command(flatten)]
        consent: Consent,
    },
    /// Replace a node by a new one, also in the committee; after an interruption, run it again
    Replace(Box<ReplaceArgs>),
    /// Tell the cluster a node's new address
    Move {
        /// The node's number
        id: NodeNumber,
        /// The node's address for other nodes, host:port
        #[arg(long, value_name = "ADDRESS")]
        peer_address: String,
        /// The address of the node's API, host:port
        #[arg(long, value_name = "ADDRESS")]
        api_address: String,
    },
    /// Check that all nodes have the same tables
    Compare,
    /// Follow the logs of all nodes, without a restart or a login on their machines
    Logs(LogsArgs),
    /// Set the cluster's time back to real time, after the clocks of all nodes were ahead
    CorrectTime(Box<CorrectTimeArgs>),
    /// Remove a node for good
    Remove {
        /// The node's number
        id: NodeNumber,
        #[command(flatten)]
        consent: Consent,
    },
    /// Show or change the level: the version of the cluster's rules and formats
    Level {
        #[command(subcommand)]
        decision: Option<LevelDecision>,
    },
}

#[derive(Debug, Subcommand)]
pub(crate) enum LevelDecision {
    /// Keep the current level, so that nodes can go back to an older version
    Hold,
    /// Let the level rise again, once all nodes have supported the next one for ten minutes
    Release,
    /// Raise the level now
    Raise {
        /// Raise the level although these nodes do not support the new one; they stop until they are upgraded
        #[arg(long, value_name = "ID", value_delimiter = ',')]
        without: Vec<NodeNumber>,
    },
}

pub(crate) async fn run(context: &mut Context<'_>, command: &ClusterCommand) -> Result<(), Failure> {
    let mut client = context.client()?;
    if client.endpoints().count() > 1 && !matches!(command, ClusterCommand::Move { .. }) {
        (client, _) = first_status(&client).await?;
    }
    match command {
        ClusterCommand::TransferLeader { to, wait } => transfer(context, &client, *to, *wait).await,
        ClusterCommand::AddLearner { id, name, peer_address, api_address, standby } => {
            let standby = standby.or(replace::recorded_standby(context, *id)?);
            let learner = NewLearner {
                id: *id,
                name: name.clone(),
                peer_address: peer_address.clone(),
                api_address: api_address.clone(),
            };
            let answer = client.add_learner_as(&learner, standby).await?.raw;
            if context.wants_json() {
                return context.console.json_answer(&answer);
            }
            let words = if replace::answers_soon(context, &client, *id).await? {
                let role = match standby {
                    Some(false) => "It is no standby unless you add it with --standby, so",
                    _ => "Unless it is a standby,",
                };
                format!(
                    "Added node {id}. {role} let it vote when `aegis status` shows that it has \
                     caught up: aegis cluster promote {id}"
                )
            } else {
                format!(
                    "Added node {id}, which does not answer at {} yet. Is it running? If its address \
                     is wrong, see: aegis cluster move {id} --help",
                    plain(peer_address)
                )
            };
            context.console.line(words);
            Ok(())
        }
        ClusterCommand::Promote { id, consent } => {
            MembershipChange::Promote(*id).carry_out(context, &client, *consent).await
        }
        ClusterCommand::Replace(args) => replace::run(context, &client, args).await,
        ClusterCommand::Compare => compare::run(context, &client).await,
        ClusterCommand::Logs(args) => logs::run(context, &client, args).await,
        ClusterCommand::CorrectTime(args) => correct_time::run(context, &client, args).await,
        ClusterCommand::Move { id, peer_address, api_address } => {
            let addresses = NodeAddresses { peer_address: peer_address.clone(), api_address: api_address.clone() };
            relocate::run(context, &client, *id, &addresses).await
        }
        ClusterCommand::Remove { id, consent } => {
            MembershipChange::Remove(*id).carry_out(context, &client, *consent).await
        }
        ClusterCommand::Level { decision } => level(context, &client, decision.as_ref()).await,
    }
}

async fn level(context: &mut Context<'_>, client: &Client, decision: Option<&LevelDecision>) -> Result<(), Failure> {
    let done = match decision {
        None => None,
        Some(LevelDecision::Raise { without }) => {
            client.raise_level(without.clone()).await?;
            Some("Raised the level.")
        }
        Some(LevelDecision::Hold) => {
            client.hold_level(true).await?;
            Some("The level stays the same until `aegis cluster level release`.")
        }
        Some(LevelDecision::Release) => {
            client.hold_level(false).await?;
            Some("The level is not held any more. It rises once all nodes have supported the next one for ten minutes.")
        }
    };
    let status = client.status().await?;
    let level = status.level()?;
    context.console.json(level)?;
    if let Some(done) = done {
        context.console.line(done);
    }
    context.console.line(render_level(level).trim_end());
    Ok(())
}

async fn transfer(context: &mut Context<'_>, client: &Client, to: NodeNumber, wait: bool) -> Result<(), Failure> {
    let answer = client.transfer_leader(to).await?.raw;
    if wait {
        wait_for_leader(client, to, Duration::from_secs(context.global.timeout)).await?;
    }
    context.console.show_answer(&answer, format_args!("Node {to} is the leader."))
}

/// Waits until node `to` is the leader in the eyes of a node that answers.
async fn wait_for_leader(client: &Client, to: NodeNumber, patience: Duration) -> Result<(), Failure> {
    let deadline = Instant::now() + patience;
    let mut poll = StatusPoll::new(client);
    loop {
        let status = poll.ask().await?;
        if status.leader == Some(to) {
            return Ok(());
        }
        if Instant::now() >= deadline {
            let leads = status.leader.map_or("no node".to_owned(), |id| format!("node {id}"));
            return Err(Failure::say(
                Exit::Negative,
                format_args!("after {} s {leads} is the leader, not node {to}", patience.as_secs()),
            ));
        }
        tokio::time::sleep(LEADER_POLL).await;
    }
}
