//! Lets people and programs join with an invitation, unless the ledger says that it has ended.

use std::sync::Arc;
use std::time::Duration;

use aegis_answers::invitations::{InvitationEntry, InvitationState};
use aegis_client::ClientError;
use aegis_crypto::Digest;
use aegis_crypto::claims::RegistrationClaims;
use aegis_language::t;
use aegis_ledger::acts::UseInvitation;
use aegis_ledger::{AgentId, Principal, Role};
use axum::Json;
use axum::extract::State;
use http::StatusCode;

use crate::folder::queue::ReplacementLink;
use crate::invitation::{Invitation, NotEnrolled};
use crate::messages::{Enrolled, JoinAnswer, JoinWithInvitation};
use crate::refusal::{JoinRefusal, refusal, used};
use crate::server::RegistrarServer;
use crate::server::registered::RegisteredKeys;

/// What the ledger says about an invitation that has not been revoked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum LinkState {
    Open,
    Used,
    /// It was made below level 6 or after a login, and no newer one is recorded.
    Unrecorded,
}

impl LinkState {
    /// Finds an invitation among the recorded ones of its agent. Fails if it has ended without being used.
    fn among(recorded: &[InvitationEntry], digest: Digest) -> Result<Self, JoinRefusal> {
        let Some(last) = recorded.last() else {
            return Ok(Self::Unrecorded);
        };
        let is_used = |entry: &InvitationEntry| entry.state == InvitationState::Used;
        if recorded.iter().any(|entry| entry.digest == digest && is_used(entry)) {
            return Ok(Self::Used);
        }
        let ended = |code, detail| Err(refusal(StatusCode::FORBIDDEN, code, detail));
        match (last.state.known(), last.digest == digest) {
            (Some(InvitationState::Open), true) => Ok(Self::Open),
            (Some(InvitationState::Expired), true) => Err(NotEnrolled::Ended.into()),
            // Using an invitation changes the agent's keys, which ends all earlier ones.
            (Some(InvitationState::Used), _) => Ok(Self::Unrecorded),
            (Some(InvitationState::Open | InvitationState::Expired), false) => {
                ended("superseded", t!("registrar-newer-invitation-replaced"))
            }
            _ => ended("revoked", t!("registrar-invitation-revoked-ask")),
        }
    }
}

/// Lets an agent join with an invitation. The key of a replacement link has to wait.
pub(crate) async fn join(
    State(registrar): State<Arc<RegistrarServer>>,
    Json(coming): Json<JoinWithInvitation>,
) -> Result<(StatusCode, Json<JoinAnswer>), JoinRefusal> {
    let JoinWithInvitation { invitation, proof } = coming;
    let (digest, now) = (Digest::of(&invitation), Invitation::until(Duration::ZERO));
    let (key, cluster_id) = (&registrar.key, registrar.cluster_id);
    let (invitation, claims) = Invitation::accept(&invitation, &proof, key, cluster_id, now)?;
    let state = registrar.link_state(&invitation.agent_id, digest).await?;
    if state == LinkState::Open {
        let registered = registrar.registered(&invitation.agent_id).await?;
        let keys = registered.as_ref().map(RegisteredKeys::keys);
        // Another request may have used the invitation since its state was read.
        if keys != invitation.keys {
            registrar.check_has_key(&invitation, &claims).await?;
            return Ok(registrar.enrolled(invitation, None));
        }
    }
    let is_new = match (state, invitation.asked_by.clone()) {
        (LinkState::Open, Some(asked_by)) => {
            let link = ReplacementLink { digest, asked_by };
            let from = registrar.queue_replacement(link, invitation.agent_id, &claims, proof).await?;
            return Ok((StatusCode::ACCEPTED, Json(JoinAnswer::Waiting { from })));
        }
        (LinkState::Open, None) => {
            let used = registrar.use_invitation(&invitation, digest, &claims, proof);
            used.await?
        }
        (LinkState::Unrecorded, None) => {
            registrar.check_space_exists(&invitation).await?;
            registrar.register(&invitation, &claims, proof).await?
        }
        // A replacement link never works without its record, which a restore can lose.
        (LinkState::Used, _) | (LinkState::Unrecorded, Some(_)) => {
            registrar.check_has_key(&invitation, &claims).await?;
            false
        }
    };
    registrar.queue.forget(&claims.jwk.public_key().kid())?;
    // Everybody can read the proof of a registered key, so it must not be enough to get a token.
    let token = if is_new { registrar.token_for(&invitation.agent_id).await? } else { None };
    Ok(registrar.enrolled(invitation, token))
}

impl RegistrarServer {
    fn enrolled(&self, invitation: Invitation, token: Option<String>) -> (StatusCode, Json<JoinAnswer>) {
        let enrolled = Enrolled { agent_id: invitation.agent_id, token, cluster: self.cluster.clone() };
        (StatusCode::CREATED, Json(JoinAnswer::Enrolled(enrolled)))
    }

    pub(crate) async fn link_state(&self, agent: &AgentId, digest: Digest) -> Result<LinkState, JoinRefusal> {
        LinkState::among(&self.recorded(agent).await?, digest)
    }

    async fn recorded(&self, agent: &AgentId) -> Result<Vec<InvitationEntry>, ClientError> {
        let recorded = self.client.invitations_of(agent).await?;
        Ok(recorded.map_or_else(Vec::new, |recorded| recorded.invitations))
    }

    /// A restore can lose a space together with the records of its invitations. Their people would then join `default`.
    async fn check_space_exists(&self, invitation: &Invitation) -> Result<(), JoinRefusal> {
        let id = &invitation.agent_id;
        if invitation.keys.is_none() && id.space().is_some() && self.space_of(id).await?.is_none() {
            let detail = t!("registrar-space-invitation-does");
            return Err(refusal(StatusCode::CONFLICT, "refused", detail));
        }
        Ok(())
    }

    /// Fails unless the agent has the key already, which means that an earlier answer was lost.
    async fn check_has_key(&self, invitation: &Invitation, claims: &RegistrationClaims) -> Result<(), JoinRefusal> {
        let registered = self.registered(&invitation.agent_id).await?;
        if registered.is_some_and(|agent| agent.has(&claims.jwk.public_key().kid())) { Ok(()) } else { Err(used()) }
    }

    /// Registers a key with a recorded invitation. Returns false if the agent had the key already.
    pub(crate) async fn use_invitation(
        &self,
        invitation: &Invitation,
        digest: Digest,
        claims: &RegistrationClaims,
        proof: String,
    ) -> Result<bool, JoinRefusal> {
        let act = UseInvitation {
            agent: invitation.agent_id.clone(),
            digest,
            name: invitation.name.clone(),
            attestation: self.attest(claims),
            proof: proof.clone(),
        };
        let signer = self.client.signing_rules().await?.signer(Principal::Registrar, &self.key);
        let error = match self.client.act(act.into(), Some(&signer)).await {
            Ok(_) => return Ok(true),
            Err(error @ ClientError::Refused(_)) => error,
            Err(error) => return Err(error.into()),
        };
        let recorded = self.recorded(&invitation.agent_id).await?;
        let is_plain = |last: &InvitationEntry| last.asked_by.is_none() && last.role == Role::Member;
        match LinkState::among(&recorded, digest)? {
            LinkState::Used => self.check_has_key(invitation, claims).await.map(|()| false),
            // Without a committee the registrar's token counts, and not its key. Released versions let it be a manager's.
            LinkState::Open if error.refusal() == Some("forbidden") && recorded.last().is_some_and(is_plain) => {
                self.register(invitation, claims, proof).await
            }
            _ => Err(error.into()),
        }
    }
}

#[cfg(test)]
mod tests {
    use InvitationState::*;
    use aegis_answers::Time;
    use aegis_ledger::{InvitationPurpose, LedgerTime, Role};

    use super::*;

    /// The state of the link `a`, or the code of its refusal.
    fn state(recorded: &[(&str, InvitationState)]) -> Result<LinkState, &'static str> {
        let entry = |(link, state): &(&str, InvitationState)| InvitationEntry {
            purpose: InvitationPurpose::Join.into(),
            state: (*state).into(),
            asked_by: None,
            created_at: Time(LedgerTime(0)),
            expires_at: Time(LedgerTime(0)),
            ended_at: None,
            role: Role::Member.into(),
            weight: 1,
            digest: Digest::of(link),
        };
        let recorded: Vec<_> = recorded.iter().map(entry).collect();
        LinkState::among(&recorded, Digest::of("a")).map_err(|refusal| refusal.code())
    }

    #[test]
    fn only_the_latest_invitation_of_an_agent_is_open() {
        assert_eq!(state(&[]), Ok(LinkState::Unrecorded));
        assert_eq!(state(&[("b", Revoked), ("a", Open)]), Ok(LinkState::Open));
        assert_eq!(state(&[("a", Used), ("b", Open)]), Ok(LinkState::Used));
        assert_eq!(state(&[("a", Revoked), ("b", Open)]), Err("superseded"));
        assert_eq!(state(&[("b", Expired)]), Err("superseded"));
        assert_eq!(state(&[("a", Expired)]), Err("not_invited"));
        for end in [Revoked, Refused] {
            assert_eq!(state(&[("a", end)]), Err("revoked"));
            assert_eq!(state(&[("b", end)]), Err("revoked"));
        }
    }
}
