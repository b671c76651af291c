//! `aegis federation join`: has the seats sign a body's registration, and hands it to the parent.

use std::path::PathBuf;
use std::time::Duration;

use aegis_answers::signers;
use aegis_client::Signer;
use aegis_files::secret;
use aegis_ledger::{AgentId, Name};
use aegis_relay::{Body, Joining, ParentAccess};
use clap::Args;
use reqwest::Url;
use serde_json::json;

use super::RelayArgs;
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};

#[derive(Debug, Args)]
pub(crate) struct FederationJoinArgs {
    /// The body: a signer of the kind ballot
    signer: Name,
    /// The link of an invitation from the parent
    #[arg(required_unless_present = "registrar_key")]
    link: Option<Url>,
    /// Instead of a link: the private key of the parent's registrar
    #[arg(long, value_name = "FILE", conflicts_with = "link")]
    registrar_key: Option<PathBuf>,
    /// With --registrar-key: the body's id in the parent; by default the signer's name
    #[arg(long, value_name = "ID", requires = "registrar_key")]
    id: Option<AgentId>,
    /// With --registrar-key: the body's voting weight
    #[arg(long, value_name = "N", default_value_t = 1, requires = "registrar_key")]
    weight: u32,
    /// With --registrar-key: the parent's space
    #[arg(long, value_name = "NAME", requires = "registrar_key")]
    parent_space: Option<Name>,
    /// The parent's nodes, if it is another cluster and its registrar does not name them
    #[arg(long, value_name = "URL", value_delimiter = ',')]
    parent_endpoint: Vec<String>,
    /// With --registrar-key: a token that may register agents in the parent; in the same cluster by default yours
    #[arg(long, value_name = "FILE", requires = "registrar_key")]
    parent_token_file: Option<PathBuf>,
    /// The certificate of the authority of the parent's cluster
    #[arg(long, value_name = "FILE")]
    parent_ca_file: Option<PathBuf>,
    #[command(flatten)]
    relay: RelayArgs,
}

pub(super) async fn run(context: &mut Context<'_>, args: &FederationJoinArgs) -> Result<(), Failure> {
    let client = context.client()?;
    let (id, key) = args.relay.identity(&client).await?;
    let body = Body::read(&client, &args.signer, Signer { id: &id, key: &key }).await?;
    let dir = &args.relay.dir;
    if !dir.is_dir() {
        secret::create_folder(dir).map_err(Failure::failed)?;
    }
    let is_same_cluster = client.cluster_id().await? == body.settings.parent;
    let access = args.access(context, is_same_cluster)?;
    let timeout = Duration::from_secs(context.global.timeout);
    let joining = Joining { client: &client, name: &args.signer, body, timeout };
    let console = &mut context.console;
    let file = match (&args.link, &args.registrar_key) {
        (Some(link), _) => {
            let keeps_endpoints = !args.parent_endpoint.is_empty();
            joining.with_link(console, link, access, keeps_endpoints).await?
        }
        (None, Some(key)) => {
            let (space, id) = (args.parent_space.as_ref(), args.id.as_ref());
            joining.with_key(console, key, access, space, id, args.weight).await?
        }
        (None, None) => return Err(Failure::say(Exit::Usage, "the link is missing")),
    };
    let (path, name, id) = (file.write(dir)?, &file.signer, &file.agent_id);
    if context.wants_json() {
        return context.console.json(&json!({"agent_id": id, "file": path}));
    }
    context.console.note(signers::NOTICE);
    context.console.line(format_args!(
        "{name} has joined its parent as {id}. Wrote {}. Start or restart the relay:\n  aegis federation serve",
        path.display()
    ));
    Ok(())
}

impl FederationJoinArgs {
    /// Returns the way to the parent, as far as the options name it.
    fn access(&self, context: &Context<'_>, is_same_cluster: bool) -> Result<ParentAccess, Failure> {
        let (endpoints, token_file, authority) = if is_same_cluster && self.parent_endpoint.is_empty() {
            (&context.global.endpoint, context.global.token_file.as_deref(), context.authority()?)
        } else {
            (&self.parent_endpoint, None, None)
        };
        let authority = self.parent_ca_file.as_deref().map(aegis_client::trusted::read).transpose()?.or(authority);
        let token = self.parent_token_file.as_deref().or(token_file).map(secret::read).transpose();
        Ok(ParentAccess {
            endpoints: endpoints.clone(),
            token: token.map_err(Failure::failed)?.map(|token| token.to_string()),
            authority: authority.map(|pem| String::from_utf8_lossy(&pem).into_owned()),
        })
    }
}
