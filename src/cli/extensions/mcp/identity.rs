//! The agent that `aegis mcp` and its proxy act as, and the files that they need.

use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_client::{Client, CommandKeys};
use aegis_crypto::SecretKey;
use aegis_files::secret;
use aegis_gate::TrustedFiles;
use aegis_ledger::AgentId;
use aegis_offline::folder::{AUTHORITY, GENESIS};
use tokio::time::timeout;

use crate::connection::context::Context;
use crate::connection::orders::OrderSigner;
use crate::extensions::gate::{TrustArgs, current_folder};
use crate::terminal::failure::{Exit, Failure};

/// How long to wait for a node at the start. MCP clients give up on a server that takes long to answer.
const START_PATIENCE: Duration = Duration::from_secs(3);

pub(super) struct ModelIdentity {
    pub(super) client: Client,
    pub(super) id: AgentId,
    pub(super) key: SecretKey,
    pub(super) orderer: CommandKeys,
    pub(super) trust: TrustedFiles,
}

impl ModelIdentity {
    pub(super) fn read(
        context: &mut Context<'_>,
        agent: Option<&AgentId>,
        key: Option<&Path>,
        trust: &TrustArgs,
    ) -> Result<Self, Failure> {
        let (id, key) = agent.zip(key).ok_or_else(|| Failure::say(Exit::Usage, "--agent and --key are required"))?;
        let key = located(key, None)?;
        let mut trust = trust.files();
        let global = &mut context.global;
        let named = [&mut global.ca_file, &mut global.token_file, &mut trust.genesis];
        for file in named.into_iter().flatten().chain(&mut trust.foundings) {
            *file = located(file, Some(&key))?;
        }
        if context.authority()?.is_none() {
            context.global.ca_file = beside(&key, AUTHORITY);
        }
        if trust.genesis.is_none() {
            trust.genesis = beside(&key, GENESIS);
        }
        Ok(Self {
            client: context.client()?,
            id: id.clone(),
            key: secret::read_key(&key).map_err(Failure::failed)?,
            orderer: OrderSigner::of(Some(id.clone()), Some(key)).keys(None),
            trust,
        })
    }
}

/// Fails if a node refuses the check. If none answers, the server starts all the same.
pub(super) async fn check_at_start<E: Into<Failure>>(
    context: &mut Context<'_>,
    check: impl Future<Output = Result<(), E>>,
) -> Result<(), Failure> {
    match timeout(START_PATIENCE, check)
        .await
        .map(|checked| checked.map_err(Into::into))
    {
        Ok(Ok(())) => Ok(()),
        Ok(Err(failure)) if failure.refusal() == Some("unknown_agent") => Err(failure.advise(
            "in a private space, add --token-file with the agent's token from `aegis token create`, and give its full id",
        )),
        Ok(Err(failure)) if failure.exit() != Exit::Unreachable => Err(failure),
        Ok(Err(failure)) => {
            context.console.note(format_args!(
                "{failure}\nthe tools are available, but return this error until a node answers"
            ));
            Ok(())
        }
        Err(_) => {
            context.console.note(
                "no node answers yet; the tools are available, but return an error until one does",
            );
            Ok(())
        }
    }
}

pub(super) fn connection_failed(error: impl std::fmt::Display) -> Failure {
    Failure::say(Exit::Failed, format_args!("the connection to the model's program failed: {error}"))
}

/// Finds a file next to the key. `aegis join` names it after the key, and people after its usual name.
fn beside(key: &Path, name: &str) -> Option<PathBuf> {
    let names = [key.with_extension(name), secret::parent(key).join(name)];
    names.into_iter().find(|file| file.exists())
}

/// Finds a file in the current folder, or else next to the key. MCP clients start `aegis mcp` in a folder of their
/// choice, often in `/`.
pub(super) fn located(file: &Path, key: Option<&Path>) -> Result<PathBuf, Failure> {
    if file.is_absolute() || file.exists() {
        return Ok(file.to_owned());
    }
    let beside = key.map(|key| secret::parent(key).join(file));
    if let Some(found) = beside.filter(|file| file.exists()) {
        return Ok(found);
    }
    let folder = current_folder()?;
    let what = format!("the file {} does not exist in {}", file.display(), folder.display());
    Err(Failure::say(Exit::Failed, what)
        .advise("`aegis mcp` was started in that folder: write the full path, like /home/ann/model.pem"))
}
