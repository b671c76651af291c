//! `aegis federation`: registers a body in its parent, and relays votes between the two.

mod join;

use std::path::PathBuf;
use std::time::Duration;

use aegis_client::{Client, Signer, home};
use aegis_crypto::SecretKey;
use aegis_files::secret;
use aegis_ledger::AgentId;
use aegis_relay::{Body, BodyRelay, ParentFile, RelayError};
use clap::{Args, Subcommand};
use futures::StreamExt as _;
use futures::stream::select_all;
use serde_json::json;

use crate::connection::context::Context;
use crate::connection::waiting;
use crate::extensions::supervision::SupervisionArgs;
use crate::terminal::console::plain;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::stop::StopSignals;

const NEW_KEY_ADVICE: &str = "if the body has got a new key, ask the parent for a link with the body's id \
                              (`aegis registrar invite --id`), and run `aegis federation join` with it";

#[derive(Debug, Subcommand)]
pub(crate) enum FederationCommand {
    /// Register a body in its parent, after its members have approved that
    Join(Box<join::FederationJoinArgs>),
    /// Open a vote of the body for each vote of its parent, and cast the result there
    Serve {
        #[command(flatten)]
        relay: RelayArgs,
        #[command(flatten)]
        supervision: SupervisionArgs,
    },
}

#[derive(Debug, Args)]
pub(crate) struct RelayArgs {
    /// The relay: the agent that submits the body's proposals
    #[arg(long, value_name = "ID", env = "AEGIS_AGENT")]
    agent: AgentId,
    /// The relay's private key (PKCS#8 PEM, mode 0600)
    #[arg(long, value_name = "FILE", env = "AEGIS_KEY_FILE")]
    key: PathBuf,
    /// The folder in which `join` notes how each body reaches its parent
    #[arg(long, value_name = "DIR", default_value = "federation")]
    dir: PathBuf,
}

impl RelayArgs {
    async fn identity(&self, client: &Client) -> Result<(AgentId, SecretKey), Failure> {
        let key = secret::read_key(&self.key).map_err(Failure::failed)?;
        Ok((home::agent(client, &self.agent).await?, key))
    }
}

pub(crate) async fn run(context: &mut Context<'_>, command: &FederationCommand) -> Result<(), Failure> {
    match command {
        FederationCommand::Join(args) => join::run(context, args).await,
        FederationCommand::Serve { relay, supervision } => {
            let mut stop = StopSignals::new()?;
            tokio::select! {
                served = serve(context, relay, supervision) => served,
                () = stop.asked() => Ok(()),
            }
        }
    }
}

async fn serve(context: &mut Context<'_>, args: &RelayArgs, supervision: &SupervisionArgs) -> Result<(), Failure> {
    let files = ParentFile::read_all(&args.dir)?;
    if files.is_empty() {
        let what = format!("{} has no bodies", args.dir.display());
        let advice = "run `aegis federation join` first, or name its folder with --dir";
        return Err(Failure::say(Exit::Usage, what).advise(advice));
    }
    let local = context.client()?;
    let mut supervision = supervision.begin(context, "relay", &local).await?;
    waiting::for_cluster(&mut context.console, &local).await?;
    let (id, key) = args.identity(&local).await?;
    let relay = Signer { id: &id, key: &key };
    let timeout = Duration::from_secs(context.global.timeout);
    let mut bodies = Vec::new();
    for file in files {
        // A wrong space or relay must show now, and not when the parent opens a vote.
        Body::read(&local, &file.signer, relay).await?;
        let (parent, name) = (file.access.client(timeout)?, &file.signer);
        context.console.show(
            &json!({"signer": name, "agent_id": file.agent_id}),
            format_args!("{name} votes in its parent as {}", file.agent_id),
        )?;
        let body = BodyRelay::new(&local, file.signer, relay, parent, file.agent_id, &supervision.health, |error| {
            Failure::from(error).to_string()
        });
        bodies.push(Box::pin(body.run()));
    }
    context.console.note(aegis_answers::signers::NOTICE);
    supervision.mark_started();
    let mut news = select_all(bodies);
    while let Some(line) = news.next().await {
        context.console.show(&json!({"message": line}), plain(&line))?;
    }
    Ok(())
}

impl From<RelayError> for Failure {
    fn from(error: RelayError) -> Self {
        match error {
            RelayError::Client(error) => error.into(),
            RelayError::Join(error) => error.into(),
            RelayError::UnknownKey(refusal) => Self::from(refusal).advise(NEW_KEY_ADVICE),
            RelayError::IdTaken { id, refusal } => Self::from(*refusal)
                .advise(format_args!("{NEW_KEY_ADVICE}; if {id} is somebody else, choose another --id")),
            RelayError::NoBody(_) | RelayError::OtherRelay { .. } | RelayError::OtherParent { .. } => {
                Self::new(Exit::Usage, error)
            }
            RelayError::NoEndpoints => Self::new(Exit::Usage, error).advise("name them with --parent-endpoint"),
            RelayError::NoKey(_) => Self::failed(error).advise("try again in a few seconds"),
            RelayError::NotApproved { .. } => Self::new(Exit::Negative, error),
            RelayError::NotSigned(_) => {
                Self::new(Exit::Negative, error).advise("run the same command again after the members have approved it")
            }
        }
    }
}
