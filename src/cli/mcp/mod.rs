//! `aegis mcp`: gives a language model the tools to act as an agent.
//!
//! It runs on the same machine as the model's program, speaks the Model Context Protocol on its standard input and
//! output, and signs with the agent's key, which the model never sees. By default the model can read and make requests.
//! Voting and approving each need a flag, because any text that a model reads may make it call any tool that it has.

mod agent;
mod arguments;
mod drafts;
mod reading;
mod run;
mod tools;
mod views;

use std::env;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use aegis_files::secret;
use aegis_ledger::AgentId;
use aegis_node::folder::{AUTHORITY, GENESIS};
use clap::Args;
use tokio::sync::OnceCell;
use tokio::time::timeout;

use crate::connection::context::Context;
use crate::connection::orders::OrderSigner;
use crate::gate::TrustArgs;
use crate::terminal::failure::{Exit, Failure};
use agent::ModelAgent;
use tools::ModelPermissions;

/// How long to wait for a node at the start. MCP clients give up on a server that takes long to answer.
const START_PATIENCE: Duration = Duration::from_secs(3);
/// The longest time that a node may delay an answer until something changes (long polling), in seconds.
const WAIT_MAX_S: u64 = 20;

#[derive(Debug, Args)]
pub(crate) struct McpArgs {
    /// The agent that the model acts as
    #[arg(long, value_name = "ID", env = "AEGIS_AGENT")]
    agent: AgentId,
    /// The agent's private key (PKCS#8 PEM, 0600)
    #[arg(long, value_name = "FILE", env = "AEGIS_KEY_FILE")]
    key: PathBuf,
    /// Let the model vote
    #[arg(long)]
    may_vote: bool,
    /// Let the model approve and refuse the requests of others
    #[arg(long)]
    may_approve: bool,
    /// Let the model work on drafts, comments and shared state
    #[arg(long)]
    may_draft: bool,
    #[command(flatten)]
    trust: TrustArgs,
}

pub(crate) async fn run(context: &mut Context<'_>, args: &McpArgs) -> Result<(), Failure> {
    let key = located(&args.key, None)?;
    let mut trust = args.trust.clone();
    let global = &mut context.global;
    let named = [
        &mut global.ca_file,
        &mut global.token_file,
        &mut trust.genesis,
    ];
    for file in named
        .into_iter()
        .flatten()
        .chain(&mut trust.accept_founding)
    {
        *file = located(file, Some(&key))?;
    }
    if context.authority()?.is_none() {
        context.global.ca_file = beside(&key, AUTHORITY);
    }
    if trust.genesis.is_none() {
        trust.genesis = beside(&key, GENESIS);
    }
    let client = context.client()?;
    // The client divides its timeout among the nodes, and an answer has to come within one share.
    let shares = client.endpoints().fold(1, |shares, _| shares + 1);
    let agent = ModelAgent {
        client,
        id: args.agent.clone(),
        key: secret::read_key(&key).map_err(Failure::failed)?,
        orderer: OrderSigner::of(Some(args.agent.clone()), Some(key)),
        powers: ModelPermissions {
            vote: args.may_vote,
            approve: args.may_approve,
            draft: args.may_draft,
        },
        trust,
        wait_s: (context.global.timeout / shares).clamp(1, WAIT_MAX_S),
        admitted: OnceCell::new(),
        shown: std::sync::Mutex::default(),
    };
    match timeout(START_PATIENCE, agent.admit()).await {
        Ok(Ok(())) => {}
        Ok(Err(failure)) if failure.exit() != Exit::Unreachable => return Err(failure),
        Ok(Err(failure)) => context.console.note(format_args!(
            "{failure}\nthe tools are available, but return this error until a node answers"
        ))?,
        Err(_) => context.console.note(
            "no node answers yet; the tools are available, but return an error until one does",
        )?,
    }
    let served = aegis_mcp::serve_pipes(Arc::new(agent)).await;
    served.map_err(|error| {
        Failure::say(
            Exit::Failed,
            format_args!("the connection to the model's program failed: {error}"),
        )
    })
}

/// Finds a file next to the key. `aegis join` names it after the key, and people after its usual name.
fn beside(key: &Path, name: &str) -> Option<PathBuf> {
    let names = [key.with_extension(name), secret::parent(key).join(name)];
    names.into_iter().find(|file| file.exists())
}

/// Finds a file in the current folder, or else next to the key. MCP clients start `aegis mcp` in a folder of their
/// choice, often in `/`.
fn located(file: &Path, key: Option<&Path>) -> Result<PathBuf, Failure> {
    if file.is_absolute() || file.exists() {
        return Ok(file.to_owned());
    }
    let beside = key.map(|key| secret::parent(key).join(file));
    if let Some(found) = beside.filter(|file| file.exists()) {
        return Ok(found);
    }
    let folder = env::current_dir()?;
    let what = format!(
        "the file {} does not exist in {}",
        file.display(),
        folder.display()
    );
    Err(Failure::say(Exit::Failed, what).advise(
        "`aegis mcp` was started in that folder: write the full path, like /home/ann/model.pem",
    ))
}
