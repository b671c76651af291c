//! Issues and revokes invitations, for the operator or for an owner or a manager.

use aegis_client::{Client, ClientError};
use aegis_crypto::{Digest, SecretKey};
use aegis_files::state::StateError;
use aegis_ledger::acts::{RecordInvitations, RevokeInvitation};
use aegis_ledger::{ACT_LIST_MAX, AgentId, Principal, Role, SignedInvitation};
use tokio::task::spawn_blocking;

use crate::folder::invitees::DraftInvitation;
use crate::folder::queue::JoinQueue;
use crate::invitation::Invitation;

/// Invitations cannot be issued.
#[derive(Debug, thiserror::Error)]
pub enum InviteError {
    #[error(transparent)]
    Cluster(#[from] ClientError),
    #[error(transparent)]
    Folder(#[from] StateError),
    #[error("the operating system gives no random numbers")]
    Random(#[from] getrandom::Error),
}

/// Somebody who invites with the registrar's key.
#[derive(Clone, Copy)]
pub struct Inviter<'a> {
    pub client: &'a Client,
    pub key: &'a SecretKey,
    pub queue: &'a JoinQueue,
    pub cluster_id: Digest,
    /// The address at which people find the registrar.
    pub public_url: &'a str,
    /// The owner or manager who asks, or `None` for the operator. The ledger checks what they may ask for.
    pub asker: Option<&'a AgentId>,
}

/// Runs work that takes long, or waits for the disk, on another thread.
pub(crate) async fn in_background<T: Send + 'static>(work: impl FnOnce() -> T + Send + 'static) -> T {
    match spawn_blocking(work).await {
        Ok(done) => done,
        Err(error) => std::panic::resume_unwind(error.into_panic()),
    }
}

impl Inviter<'_> {
    /// Issues an invitation, and returns its link. It ends earlier invitations with the same id. A new agent gets `role`.
    pub async fn invite(&self, invitation: Invitation, role: Role) -> Result<String, InviteError> {
        let draft = DraftInvitation { invitation, fingerprint: None };
        let links = self.invite_all(vec![draft], role).await?;
        Ok(links.concat())
    }

    /// Issues invitations, and returns their links in the same order.
    pub(crate) async fn invite_all(
        &self,
        mut drafts: Vec<DraftInvitation>,
        role: Role,
    ) -> Result<Vec<String>, InviteError> {
        // The names come first: an invitation without one could not be recognised when a list is loaded again.
        let invitees = self.queue.invitees();
        let noted = in_background(move || invitees.note(&mut drafts).map(|()| drafts));
        let invitations: Vec<_> = noted.await?.into_iter().map(|draft| draft.invitation).collect();
        let signed = self.sign_and_record(&invitations, role).await?;
        Ok(signed.iter().map(|text| self.link(text)).collect())
    }

    pub(crate) fn link(&self, signed: &str) -> String {
        format!("{}/join#{signed}", self.public_url)
    }

    /// Signs an invitation that follows a login or an approved request. It has to be recorded only if the ledger has an
    /// earlier one for its agent.
    pub async fn sign_latest(&self, invitation: Invitation) -> Result<String, ClientError> {
        match self.client.invitations_of(&invitation.agent_id).await? {
            None => Ok(invitation.sign(self.key)),
            Some(_) => Ok(self.sign_and_record(&[invitation], Role::Member).await?.concat()),
        }
    }

    async fn sign_and_record(&self, invitations: &[Invitation], role: Role) -> Result<Vec<String>, ClientError> {
        let signer = self.client.signing_rules().await?.signer(Principal::Registrar, self.key);
        // A command records one purpose and one expiry time.
        let kind = |one: &Invitation| (one.keys.is_some(), one.recorded_expiry());
        let runs = invitations.chunk_by(|a, b| kind(a) == kind(b));
        let batches: Vec<_> = runs.flat_map(|run| run.chunks(ACT_LIST_MAX)).collect();
        let (mut signed, mut is_recording) = (Vec::with_capacity(invitations.len()), true);
        for batch in batches {
            let texts: Vec<_> = batch.iter().map(|one| one.sign(self.key)).collect();
            if is_recording {
                let act = self.recording(batch, &texts, role).into();
                match self.client.act(act, Some(&signer)).await {
                    Ok(_) => {}
                    // A link works without a record, but then nobody would know who asked for it, or its role.
                    Err(error) if cannot_record(&error) && self.asker.is_none() && role == Role::Member => {
                        is_recording = false;
                    }
                    Err(error) => return Err(error),
                }
            }
            signed.extend(texts);
        }
        Ok(signed)
    }

    fn recording(&self, batch: &[Invitation], texts: &[String], role: Role) -> RecordInvitations {
        let first = batch.first().expect("a chunk is not empty");
        let invitations = batch.iter().zip(texts);
        let invitations = invitations.map(|(invitation, text)| SignedInvitation {
            agent: invitation.agent_id.clone(),
            digest: Digest::of(text),
            weight: invitation.weight,
        });
        RecordInvitations {
            invitations: invitations.collect(),
            adds_keys: first.keys.is_some(),
            asked_by: self.asker.cloned(),
            role,
            expires_at: first.recorded_expiry(),
        }
    }

    /// Revokes the open invitation of an agent.
    pub async fn revoke(&self, agent: AgentId) -> Result<(), ClientError> {
        let signer = self.client.signing_rules().await?.signer(Principal::Registrar, self.key);
        let act = RevokeInvitation { agent }.into();
        self.client.act(act, Some(&signer)).await.map(drop)
    }
}

/// Returns true if the cluster has no committee, and so would need the administrator's token to record invitations.
fn cannot_record(error: &ClientError) -> bool {
    matches!(error.refusal(), Some("unauthenticated" | "forbidden"))
}
