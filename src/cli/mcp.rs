//! `aegis mcp`: gives a language model the tools to act as an agent.

use std::env;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use aegis_agent::{AgentError, ModelAgent, ModelPermissions, ModelSession};
use aegis_files::secret;
use aegis_gate::longest_wait;
use aegis_ledger::AgentId;
use aegis_node::folder::{AUTHORITY, GENESIS};
use clap::Args;
use tokio::time::timeout;

use crate::connection::context::Context;
use crate::connection::orders::OrderSigner;
use crate::gate::TrustArgs;
use crate::terminal::failure::{Exit, Failure};

/// How long to wait for a node at the start. MCP clients give up on a server that takes long to answer.
const START_PATIENCE: Duration = Duration::from_secs(3);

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
    let mut trust = args.trust.files();
    let global = &mut context.global;
    let named = [
        &mut global.ca_file,
        &mut global.token_file,
        &mut trust.genesis,
    ];
    for file in named.into_iter().flatten().chain(&mut trust.foundings) {
        *file = located(file, Some(&key))?;
    }
    if context.authority()?.is_none() {
        context.global.ca_file = beside(&key, AUTHORITY);
    }
    if trust.genesis.is_none() {
        trust.genesis = beside(&key, GENESIS);
    }
    let client = context.client()?;
    let agent = ModelAgent {
        longest_wait: longest_wait(&client, Duration::from_secs(context.global.timeout)),
        client,
        id: args.agent.clone(),
        key: secret::read_key(&key).map_err(Failure::failed)?,
        orderer: OrderSigner::of(Some(args.agent.clone()), Some(key)).keys(None),
        powers: ModelPermissions {
            vote: args.may_vote,
            approve: args.may_approve,
            draft: args.may_draft,
        },
        trust,
        tool_request: aegis_api::mcp::tool_request,
        explain: |error| Failure::from(error).to_string(),
        session: ModelSession::default(),
    };
    let admitted = timeout(START_PATIENCE, agent.admit()).await;
    match admitted.map(|admitted| admitted.map_err(Failure::from)) {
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

impl From<AgentError> for Failure {
    fn from(error: AgentError) -> Self {
        match error {
            AgentError::Client(error) => error.into(),
            AgentError::Gate(error) => error.into(),
            AgentError::Wrong(_) => Self::new(Exit::Usage, error),
            AgentError::Inactive { .. } => Self::failed(error),
            AgentError::Person(_) => Self::new(Exit::Usage, error).advise(
                "the model needs an agent of its own:\n  \
                 aegis keygen model.pem\n  \
                 aegis agent register model --type llm --key model.pem --registrar-key registrar.pem",
            ),
        }
    }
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
