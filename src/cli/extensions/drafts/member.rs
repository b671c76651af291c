//! The member as which a command acts.

use std::path::PathBuf;

use aegis_client::{Client, DraftClient, Signer, home};
use aegis_crypto::SecretKey;
use aegis_files::secret;
use aegis_ledger::AgentId;
use clap::Args;

use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};

#[derive(Debug, Args)]
pub(crate) struct MemberArgs {
    /// Act as this agent; by default the owner of the token acts
    #[arg(long, global = true, value_name = "ID", env = "AEGIS_AGENT")]
    agent: Option<AgentId>,
    /// The agent's private key (PKCS#8 PEM, mode 0600)
    #[arg(long, global = true, value_name = "FILE", env = "AEGIS_KEY_FILE")]
    key: Option<PathBuf>,
}

pub(super) struct ActingMember {
    pub(super) client: Client,
    agent: Option<(AgentId, SecretKey)>,
}

impl MemberArgs {
    pub(super) async fn connect(&self, context: &Context<'_>) -> Result<ActingMember, Failure> {
        let client = context.client()?;
        let agent = match (&self.agent, &self.key) {
            (Some(id), Some(key)) => {
                Some((home::agent(&client.reading_stale(), id).await?, secret::read_key(key).map_err(Failure::failed)?))
            }
            (None, None) if context.global.token_file.is_some() => None,
            _ => {
                let what = "only members can use drafts, comments and shared state";
                let advice = "give both --agent and --key, or an agent's --token-file";
                return Err(Failure::say(Exit::Usage, what).advise(advice));
            }
        };
        Ok(ActingMember { client, agent })
    }
}

impl ActingMember {
    pub(super) async fn drafts(&self) -> Result<DraftClient<'_>, Failure> {
        Ok(match &self.agent {
            Some((id, key)) => self.client.drafts_as(Signer { id, key }).await?,
            None => self.client.drafts(),
        })
    }

    /// Completes the ids of other members with their space. This needs no majority.
    pub(super) async fn others(&self, typed: &[AgentId]) -> Result<Vec<AgentId>, Failure> {
        let space = self.agent.as_ref().and_then(|(id, _)| id.space());
        let mut ids = Vec::new();
        for id in typed {
            ids.push(match &space {
                Some(space) if id.space().is_none() => {
                    format!("{space}.{id}").parse().map_err(Failure::context("the id with its space"))?
                }
                _ => home::agent(&self.client.reading_stale(), id).await?,
            });
        }
        Ok(ids)
    }
}
