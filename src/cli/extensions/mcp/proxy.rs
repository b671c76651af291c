//! `aegis mcp proxy`: lets calls of another MCP server's tools through only with an approval.

use std::fs;
use std::net::SocketAddr;
use std::path::PathBuf;
use std::time::Duration;

use aegis_explain::time::parse_seconds;
use aegis_files::secret;
use aegis_ledger::AgentId;
use aegis_mcp::front::ProxyFront;
use aegis_proxy::{GuardedServer, ProxyAgent, ProxyError, ProxyPolicy, policy_for};
use clap::Args;
use serde_json::json;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

use super::identity::{ModelIdentity, check_at_start, connection_failed, located};
use crate::connection::context::Context;
use crate::extensions::gate::current_folder;
use crate::extensions::gate::{NodeArgs, TrustArgs};
use crate::terminal::console::{Console, plain};
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::stop::StopSignals;

const TOKEN_CHARS_MIN: usize = 16;

#[derive(Debug, Args)]
pub(super) struct ProxyArgs {
    /// The file that names the server, the allowed tools, and the approvers of the others
    #[arg(long, value_name = "FILE", required_unless_present = "print_policy")]
    policy: Option<PathBuf>,
    /// The agent that asks for the approvals
    #[arg(long, value_name = "ID", env = "AEGIS_AGENT")]
    agent: Option<AgentId>,
    /// The agent's private key (PKCS#8 PEM, 0600)
    #[arg(long, value_name = "FILE", env = "AEGIS_KEY_FILE")]
    key: Option<PathBuf>,
    /// Print a first policy for the server after `--` or in --policy, in which every tool is guarded
    #[arg(long, requires = "of")]
    print_policy: bool,
    /// With --print-policy: the approvers, of whom one is enough
    #[arg(long, value_name = "IDS", value_delimiter = ',', requires = "print_policy")]
    of: Vec<AgentId>,
    /// How long a call waits for its approvers; keep it below the timeout of the model's program
    #[arg(long, value_name = "DURATION", default_value = "4s", value_parser = parse_seconds)]
    wait: u64,
    /// Accept that arguments go into the space `default` or a public one
    #[arg(long)]
    allow_public: bool,
    #[command(flatten)]
    nodes: NodeArgs,
    /// Serve `/mcp` over HTTP at this loopback address, instead of on standard input and output
    #[arg(long, value_name = "ADDRESS", requires = "listen_token_file", hide_short_help = true)]
    listen: Option<SocketAddr>,
    /// The file with the token that the model's program must send (0600)
    #[arg(long, value_name = "FILE", requires = "listen", hide_short_help = true)]
    listen_token_file: Option<PathBuf>,
    #[command(flatten)]
    trust: TrustArgs,
    /// With --print-policy: the server's program and its arguments
    #[arg(last = true, conflicts_with = "policy")]
    command: Vec<String>,
}

/// Returns the policy with its text. Without a file, it has only the command.
fn read_policy(args: &ProxyArgs) -> Result<(ProxyPolicy, String), Failure> {
    let Some(file) = &args.policy else {
        let text = policy_for(&args.command);
        return Ok((ProxyPolicy::parse(&text, &current_folder()?)?, text));
    };
    let unreadable = || Failure::context(format!("cannot read {}", file.display()));
    let found = fs::canonicalize(located(file, args.key.as_deref())?).map_err(unreadable())?;
    let text = aegis_files::text::read(&found).map_err(unreadable())?;
    match ProxyPolicy::parse(&text, secret::parent(&found)) {
        Ok(policy) => Ok((policy, text)),
        Err(error) => Err(Failure::say(Exit::Usage, format_args!("{}: {error}", found.display()))),
    }
}

async fn print_policy(context: &mut Context<'_>, args: &ProxyArgs) -> Result<(), Failure> {
    let (policy, text) = read_policy(args)?;
    let server = policy.address.connect().await?;
    let tools = server.tools().await;
    server.close().await.map_err(Failure::context("cannot end the MCP server"))?;
    context.console.deliver_text(policy.completed(&text, &tools.map_err(ProxyError::from)?, &args.of))
}

pub(super) async fn run(context: &mut Context<'_>, args: &ProxyArgs) -> Result<(), Failure> {
    if args.print_policy {
        return print_policy(context, args).await;
    }
    let ModelIdentity { client, id, key, orderer, trust } =
        ModelIdentity::read(context, args.agent.as_ref(), args.key.as_deref(), &args.trust)?;
    let (policy, _) = read_policy(args)?;
    let agent = ProxyAgent {
        client,
        id,
        key,
        orderer,
        trust,
        allows_public: args.allow_public,
        accepts_fewer_nodes: args.nodes.accept_fewer_nodes,
    };
    let mut unknown = Vec::new();
    let check = async {
        agent.check().await?;
        unknown = policy.unknown_names(&agent.client, &agent.id).await?;
        Ok::<_, Failure>(())
    };
    check_at_start(context, check).await?;
    unknown.iter().for_each(|reason| context.console.warn(format_args!("the policy: {}", plain(reason))));
    let server = GuardedServer {
        policy,
        agent,
        wait: Duration::from_secs(args.wait),
        explain: |error| Failure::from(error).to_string(),
        warn: |text| Console::standard().warn(plain(text)),
    };
    let front = server.start().await?;
    let (mut signals, stop) = (StopSignals::new()?, CancellationToken::new());
    let serving = async {
        match args.listen.zip(args.listen_token_file.as_ref()) {
            Some((address, token_file)) => {
                let token = secret::read(token_file).map_err(Failure::failed)?;
                listen(context, front.clone(), address, &token, stop.clone()).await
            }
            None => {
                context.console.reserve_output()?;
                front.clone().serve_pipes().await.map_err(connection_failed)
            }
        }
    };
    let served = tokio::select! {
        served = serving => served,
        () = signals.asked() => Ok(()),
    };
    // Hosts send SIGTERM soon after they have closed the pipe, so only SIGKILL ends a call whose approval is used.
    let ended = front.finish().await;
    stop.cancel();
    served.and(ended.map_err(Failure::context("cannot end the MCP server")))
}

async fn listen(
    context: &mut Context<'_>,
    front: ProxyFront,
    address: SocketAddr,
    token: &str,
    stop: CancellationToken,
) -> Result<(), Failure> {
    if !address.ip().is_loopback() {
        return Err(Failure::say(Exit::Usage, "--listen takes a loopback address, since the proxy has no TLS"));
    }
    if token.len() < TOKEN_CHARS_MIN {
        return Err(Failure::say(Exit::Usage, format_args!("the token needs at least {TOKEN_CHARS_MIN} characters")));
    }
    let listener = TcpListener::bind(address).await.map_err(Failure::context(format!("cannot listen at {address}")))?;
    let url = format!("http://{}/mcp", listener.local_addr().map_err(Failure::failed)?);
    context.console.show(&json!({"url": url}), &url)?;
    aegis_proxy::listen(front, listener, token, stop).await;
    Ok(())
}

impl From<ProxyError> for Failure {
    fn from(error: ProxyError) -> Self {
        match error {
            ProxyError::Client(error) => error.into(),
            ProxyError::Gate(error) => error.into(),
            ProxyError::Denied(_) => Self::new(Exit::Usage, error),
            ProxyError::Server(_) => Self::failed(error),
        }
    }
}
