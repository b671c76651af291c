//! `aegis registrar invite` and `invited`: invites one person or a whole list, and shows who has joined.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_answers::invitations::AgentInvitations;
use aegis_client::home;
use aegis_explain::time::{local, parse_seconds};
use aegis_ledger::{AgentId, Role};
use aegis_registrar::{Invitation, Inviter, JoinQueue, base_url};
use clap::Args;
use reqwest::Url;
use serde_json::json;

use super::list::InviteListArgs;
use super::{DEFAULT_URL, RegistrarKey, id_of, serve};
use crate::connection::context::Context;
use crate::operator::agent::AgentKind;
use crate::terminal::failure::Failure;
use crate::terminal::table::TextTable;

#[derive(Debug, Args)]
pub(crate) struct InviteArgs {
    #[command(flatten)]
    key: RegistrarKey,
    /// The URL at which people reach the registrar; by default the one that `aegis registrar serve` was given
    #[arg(long, value_name = "URL")]
    public_url: Option<Url>,
    /// The folder in which the registrar keeps requests to join
    #[arg(long, value_name = "FOLDER", default_value = "registrar")]
    dir: PathBuf,
    /// The id of the new agent; generated at random by default. With the id of an agent that exists, the link gives it
    /// another key
    #[arg(long, conflicts_with = "file")]
    id: Option<AgentId>,
    /// The display name of the new agent
    #[arg(long, required_unless_present = "file")]
    name: Option<String>,
    /// Invite everybody in this list, and print a table (CSV) with a link for each. The list is an Excel workbook or CSV
    /// with a column `name` and perhaps `email`, `weight` and `id`, or has a name on each line. Nobody is invited twice
    #[arg(long, value_name = "FILE", conflicts_with = "name")]
    file: Option<PathBuf>,
    /// The type of the new agent
    #[arg(long = "type", value_enum, default_value_t = AgentKind::Human)]
    kind: AgentKind,
    /// The new agent's role in its space: reader, member, manager or owner. Needs --space
    #[arg(long, default_value = "member", conflicts_with = "file")]
    role: Role,
    /// How long the link works, like 12h or 7d
    #[arg(long = "for", value_name = "DURATION", value_parser = parse_seconds, default_value = "7d")]
    seconds: u64,
    #[command(flatten)]
    list: InviteListArgs,
}

impl InviteArgs {
    pub(super) async fn run(&self, context: &mut Context<'_>) -> Result<(), Failure> {
        let list = self.file.as_deref().map(|file| self.list.read(file)).transpose()?;
        let client = context.client()?;
        let url = match &self.public_url {
            Some(url) => base_url(url),
            None => JoinQueue::address(&self.dir)?.unwrap_or_else(|| DEFAULT_URL.to_owned()),
        };
        if self.public_url.is_none() && serve::is_local(&url) {
            context.console.note(
                "this link works only on this machine; to invite others, set --public-url of `aegis registrar serve`",
            );
        }
        let cluster_id = client.cluster_id().await?;
        let inviter = Inviter {
            client: &client,
            key: &self.key.read()?,
            queue: &JoinQueue::open(&self.dir)?,
            cluster_id,
            public_url: &url,
            asker: None,
        };
        let (kind, lasting) = (self.kind.into(), Duration::from_secs(self.seconds));
        if let Some(list) = list {
            let space = home::current(&client).await?;
            let roster = inviter.roster(space.as_ref()).await?;
            let Some(plan) = self.list.confirmed_plan(context, list, &roster.known(), space)? else {
                return Ok(());
            };
            let links = inviter.invite_list(&plan, &roster, kind, lasting).await?;
            return self.list.write(context, &plan, &links);
        }
        let name = self.name.clone().unwrap_or_default();
        let id = id_of(&client, self.id.as_ref()).await?;
        let invitation = Invitation::new(cluster_id, id.clone(), name, kind, lasting).for_present_keys(&client).await?;
        let link = inviter.invite(invitation, self.role).await?;
        context.console.deliver(&json!({"agent_id": id, "link": link}), format!("{link}\n"))
    }
}

/// Lists everybody who was invited, and whether they have joined.
pub(super) async fn invited(context: &mut Context<'_>, dir: &Path) -> Result<(), Failure> {
    let invitees = JoinQueue::open(dir)?.invitees().all().map_err(Failure::failed)?;
    let client = context.client()?;
    let (agents, recorded) = (client.agents().await?, client.invitations().await?);
    let revoked = recorded.into_iter().filter(AgentInvitations::is_revoked);
    let revoked: BTreeSet<_> = revoked.map(|recorded| recorded.agent_id).collect();
    let agents: BTreeMap<_, _> = agents.into_iter().map(|agent| (agent.agent_id, agent.registered_at)).collect();
    let (mut table, mut rows) = (TextTable::new(&["AGENT", "NAME", "STATE"]), Vec::new());
    for (id, invitee) in invitees {
        let joined = agents.get(&id).copied();
        let state = match joined {
            Some(at) => format!("joined {}", local(at.timestamp())),
            None if revoked.contains(&id) => "not joined; the invitation was revoked".to_owned(),
            None if invitee.has_expired() => "not joined; the invitation has expired".to_owned(),
            None => "not joined yet".to_owned(),
        };
        table.row(&[&id, &invitee.name, &state]);
        rows.push(json!({"agent_id": id, "name": invitee.name, "has_joined": joined.is_some()}));
    }
    context.console.show(&rows, table)
}
