//! `aegis registrar` and `aegis join`: how people and programs join a cluster.

mod invite;
mod join;
mod list;
mod mail;
mod revoke;
mod serve;

use std::path::{Path, PathBuf};

use aegis_client::{Client, home};
use aegis_crypto::{Kid, SecretKey};
use aegis_files::secret;
use aegis_ledger::AgentId;
use aegis_registrar::{InviteError, Inviter, JoinQueue, QueueError};
use clap::{Args, Subcommand};
use serde_json::json;

use crate::connection::context::Context;
use crate::connection::orders::REGISTRAR_KEY;
use crate::terminal::failure::{Exit, Failure};
use crate::terminal::table::TextTable;
use crate::terminal::thumbprint;
use invite::InviteArgs;
pub(crate) use join::{JoinArgs, join};
use mail::MailArgs;
use revoke::RevokeArgs;
use serve::EnrolmentServeArgs;

/// The registrar's address if none was configured.
const DEFAULT_URL: &str = "http://127.0.0.1:8010";

#[derive(Debug, Subcommand)]
pub(crate) enum RegistrarCommand {
    /// Run the registrar, which registers people who were invited or who log in
    Serve(Box<EnrolmentServeArgs>),
    /// Print a link with which one person or program can join once, or links for a whole list
    Invite(InviteArgs),
    /// Revoke an invitation, so that its link fails at every registrar
    Revoke(RevokeArgs),
    /// List everybody who was invited, and whether they have joined
    Invited {
        /// The folder in which the registrar keeps requests to join
        #[arg(long, value_name = "FOLDER", default_value = "registrar")]
        dir: PathBuf,
    },
    /// Turn mail to the members of a space on or off, or show its state
    Mail(MailArgs),
    /// List pending requests to join
    Pending {
        /// The folder in which the registrar keeps requests to join
        #[arg(long, value_name = "FOLDER", default_value = "registrar")]
        dir: PathBuf,
    },
    /// Approve a request to join
    Approve {
        /// The id of the requester's key, from `aegis registrar pending`
        #[arg(value_parser = thumbprint::parse)]
        kid: Kid,
        /// The folder in which the registrar keeps requests to join
        #[arg(long, value_name = "FOLDER", default_value = "registrar")]
        dir: PathBuf,
        #[command(flatten)]
        key: RegistrarKey,
        /// The agent's id; generated at random by default
        #[arg(long)]
        id: Option<AgentId>,
    },
    /// Refuse a request to join
    Refuse {
        /// The id of the requester's key, from `aegis registrar pending`
        #[arg(value_parser = thumbprint::parse)]
        kid: Kid,
        /// The folder in which the registrar keeps requests to join
        #[arg(long, value_name = "FOLDER", default_value = "registrar")]
        dir: PathBuf,
    },
}

/// The registrar's key, which attests the keys of agents.
#[derive(Debug, Args)]
pub(crate) struct RegistrarKey {
    /// The registrar's private key (PKCS#8 PEM, 0600)
    #[arg(long, value_name = "FILE", env = REGISTRAR_KEY)]
    registrar_key: PathBuf,
}

impl RegistrarKey {
    fn read(&self) -> Result<SecretKey, Failure> {
        secret::read_key(&self.registrar_key).map_err(Failure::failed)
    }
}

pub(crate) async fn run(context: &mut Context<'_>, command: &RegistrarCommand) -> Result<(), Failure> {
    match command {
        RegistrarCommand::Serve(args) => args.serve(context).await,
        RegistrarCommand::Invite(args) => args.run(context).await,
        RegistrarCommand::Revoke(args) => args.run(context).await,
        RegistrarCommand::Invited { dir } => invite::invited(context, dir).await,
        RegistrarCommand::Mail(args) => args.run(context).await,
        RegistrarCommand::Pending { dir } => pending(context, dir),
        RegistrarCommand::Approve { kid, dir, key, id } => {
            let queue = JoinQueue::open(dir)?;
            let asking = queue.approvable(kid)?;
            if let Some(device) = asking.device {
                let words = format!("approved; the new key of {} works in a few seconds", device.agent);
                let approved = json!({"kid": kid, "agent_id": device.agent});
                queue.approve_device(kid, device)?;
                return context.console.show(&approved, words);
            }
            let client = context.client()?;
            let id = id_of(&client, id.as_ref()).await?;
            let cluster_id = client.cluster_id().await?;
            let inviter = Inviter {
                client: &client,
                key: &key.read()?,
                queue: &queue,
                cluster_id,
                public_url: DEFAULT_URL,
                asker: None,
            };
            let invitation = asking.invitation(*kid, cluster_id, id.clone());
            queue.invite(kid, &inviter.sign_latest(invitation).await?)?;
            let words = format!("approved; {id} joins when the requester runs `aegis join` again");
            context.console.show(&json!({"kid": kid, "agent_id": id}), words)
        }
        RegistrarCommand::Refuse { kid, dir } => {
            let queue = JoinQueue::open(dir)?;
            queue.asked(kid)?.ok_or(QueueError::UnknownRequest(*kid))?;
            queue.refuse(kid)?;
            context.console.show(&json!({"kid": kid}), format_args!("refused the request with the key {kid}"))
        }
    }
}

/// Returns the id for an invited agent, with its space. A generated id says nothing about the person.
async fn id_of(client: &Client, given: Option<&AgentId>) -> Result<AgentId, Failure> {
    if let Some(id) = given.filter(|id| id.space().is_some()) {
        return Ok(id.clone());
    }
    if given.is_some() || home::current(client).await?.is_some() {
        return Ok(home::new_id(client, given).await?);
    }
    let id = format!("p-{}", home::drawn());
    id.parse().map_err(Failure::failed)
}

impl From<QueueError> for Failure {
    fn from(error: QueueError) -> Self {
        match error {
            QueueError::UnknownRequest(_) => {
                Self::new(Exit::NotFound, error).advise("`aegis registrar pending` lists all requests")
            }
            error => Self::failed(error),
        }
    }
}

impl From<InviteError> for Failure {
    fn from(error: InviteError) -> Self {
        match error {
            InviteError::Cluster(error) => error.into(),
            error => Self::failed(error),
        }
    }
}

fn pending(context: &mut Context<'_>, dir: &Path) -> Result<(), Failure> {
    let waiting = JoinQueue::open(dir)?.waiting()?;
    let mut table = TextTable::new(&["KEY", "TYPE", "NAME"]);
    for (kid, asking) in &waiting {
        let name = match &asking.device {
            Some(device) => match &device.replacement {
                Some(link) => format!("{} (a replacement, asked for by {})", device.agent, link.asked_by),
                None => format!("{} (another device)", device.agent),
            },
            None => asking.name.clone(),
        };
        table.row(&[&kid, &asking.r#type.as_str(), &name]);
    }
    let rows = waiting.iter().map(|(kid, asking)| {
        let device = asking.device.as_ref();
        let agent = device.map(|device| &device.agent);
        let asked_by = device.and_then(|device| Some(&device.replacement.as_ref()?.asked_by));
        json!({
            "kid": kid, "name": asking.name, "type": asking.r#type, "adds_key_to": agent,
            "asked_by": asked_by,
        })
    });
    context.console.show(&rows.collect::<Vec<_>>(), table)
}
