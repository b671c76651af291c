//! `aegis registrar revoke`.

use std::path::PathBuf;

use aegis_answers::invitations::InvitationState;
use aegis_client::Client;
use aegis_ledger::acts::RevokeInvitation;
use aegis_ledger::{AgentId, Principal};
use aegis_mailing::MailFolder;
use aegis_registrar::JoinQueue;
use clap::Args;
use serde_json::json;

use super::{RegistrarKey, id_of};
use crate::connection::context::Context;
use crate::terminal::failure::{Exit, Failure};

#[derive(Debug, Args)]
pub(crate) struct RevokeArgs {
    /// The id of the person or program, from `aegis registrar invited`
    id: AgentId,
    #[command(flatten)]
    key: RegistrarKey,
    /// The folder in which the registrar keeps requests to join
    #[arg(long, value_name = "FOLDER", default_value = "registrar")]
    dir: PathBuf,
}

impl RevokeArgs {
    pub(super) async fn run(&self, context: &mut Context<'_>) -> Result<(), Failure> {
        let client = context.client()?;
        let id = id_of(&client, Some(&self.id)).await?;
        match self.state(&client, &id).await? {
            Some(InvitationState::Used) => {
                let text = format_args!("the invitation of {id} has already been used");
                return Err(Failure::say(Exit::Negative, text)
                    .advise(format!("if the wrong person has joined, run: aegis agent remove {id}")));
            }
            Some(InvitationState::Revoked | InvitationState::Refused) => {}
            _ => {
                let (key, agent) = (self.key.read()?, id.clone());
                let signer = client.signing_rules().await?.signer(Principal::Registrar, &key);
                client.act(RevokeInvitation { agent }.into(), Some(&signer)).await?;
            }
        }
        let outbox = MailFolder::of_registrar(&self.dir).space_of(&id).outbox();
        outbox.withdraw_invitation(&id).map_err(Failure::failed)?;
        context.console.show(&json!({"agent_id": id}), format_args!("revoked the invitation of {id}"))
    }

    /// The state of the latest invitation; `None` if this version does not know it.
    async fn state(&self, client: &Client, id: &AgentId) -> Result<Option<InvitationState>, Failure> {
        let recorded = client.invitations_of(id).await?;
        if let Some(latest) = recorded.and_then(|mut recorded| recorded.invitations.pop()) {
            return Ok(latest.state.known());
        }
        // Only the folder knows of invitations that were made below level 6.
        let invitees = JoinQueue::open(&self.dir)?.invitees().all();
        if !invitees.map_err(Failure::failed)?.contains_key(id) {
            let failure = Failure::say(Exit::NotFound, format_args!("{id} was not invited"));
            return Err(failure.advise("`aegis registrar invited` lists all invitations"));
        }
        match client.agent(id).await {
            Ok(_) => Ok(Some(InvitationState::Used)),
            Err(error) if error.refusal() == Some("unknown_agent") => Ok(Some(InvitationState::Open)),
            Err(error) => Err(error.into()),
        }
    }
}
