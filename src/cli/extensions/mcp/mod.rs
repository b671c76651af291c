//! `aegis mcp`: gives a language model the tools to act as an agent.

mod identity;
mod proxy;

use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;

use aegis_agent::{AgentError, ModelAgent, ModelPermissions, ModelSession};
use aegis_gate::longest_wait;
use aegis_ledger::AgentId;
use clap::{Args, Subcommand};

use crate::connection::context::Context;
use crate::extensions::gate::TrustArgs;
use crate::terminal::failure::{Exit, Failure};
use identity::{ModelIdentity, check_at_start, connection_failed};

#[derive(Debug, Subcommand)]
enum McpCommand {
    /// Stand in front of another MCP server, and let calls of its dangerous tools through only with an approval
    Proxy(proxy::ProxyArgs),
}

#[derive(Debug, Args)]
#[command(subcommand_negates_reqs = true, args_conflicts_with_subcommands = true)]
pub(crate) struct McpArgs {
    #[command(subcommand)]
    command: Option<McpCommand>,
    /// The agent that the model acts as
    #[arg(long, value_name = "ID", env = "AEGIS_AGENT", required = true)]
    agent: Option<AgentId>,
    /// The agent's private key (PKCS#8 PEM, 0600)
    #[arg(long, value_name = "FILE", env = "AEGIS_KEY_FILE", required = true)]
    key: Option<PathBuf>,
    /// Let the model vote
    #[arg(long)]
    may_vote: bool,
    /// Let the model approve and refuse the requests of others
    #[arg(long)]
    may_approve: bool,
    /// Let the model work on drafts, comments and shared state
    #[arg(long)]
    may_draft: bool,
    /// List schemas for OpenAI's strict mode, in which every argument is required; Gemini refuses them
    #[arg(long, hide_short_help = true)]
    strict_schemas: bool,
    #[command(flatten)]
    trust: TrustArgs,
}

pub(crate) async fn run(context: &mut Context<'_>, args: &McpArgs) -> Result<(), Failure> {
    if let Some(McpCommand::Proxy(args)) = &args.command {
        return proxy::run(context, args).await;
    }
    let ModelIdentity { client, id, key, orderer, trust } =
        ModelIdentity::read(context, args.agent.as_ref(), args.key.as_deref(), &args.trust)?;
    let agent = ModelAgent {
        longest_wait: longest_wait(&client, Duration::from_secs(context.global.timeout)),
        client,
        id,
        key,
        orderer,
        has_strict_schemas: args.strict_schemas,
        powers: ModelPermissions { vote: args.may_vote, approve: args.may_approve, draft: args.may_draft },
        trust,
        explain: |error| Failure::from(error).to_string(),
        session: ModelSession::default(),
    };
    check_at_start(context, agent.admit()).await?;
    context.console.reserve_output()?;
    aegis_mcp::serve_pipes(Arc::new(agent)).await.map_err(connection_failed)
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
