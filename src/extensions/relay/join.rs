//! Has the seats sign a body's registration, and hands it to the parent.

use std::path::Path;
use std::time::Duration;

use aegis_answers::agents::AgentRegistration;
use aegis_answers::proposals::Proposal;
use aegis_answers::signers::{self, SignatureStatus};
use aegis_answers::tokens::TokenRequest;
use aegis_client::{Client, ClientError, Reporter, home};
use aegis_crypto::claims::AgentType;
use aegis_crypto::{Jwk, Jws, SecretKey, Typ, jws};
use aegis_files::secret;
use aegis_ledger::{AgentId, BodyRegistration, LedgerTime, Name, Outcome, ProposalNo, STATEMENT_BYTES_MAX};
use aegis_registrar::{Invitation, JoinError, RegistrarClient};
use reqwest::Url;
use tokio::time::{Instant, sleep};

use super::parent_file::{ParentAccess, ParentFile};
use super::requests::{Body, registration_in};
use crate::error::RelayError;

const POLL: Duration = Duration::from_millis(200);

/// A body that joins its parent.
pub struct Joining<'j> {
    pub client: &'j Client,
    pub name: &'j Name,
    pub body: Body<'j>,
    /// How long to wait for the members and the seats, and for an answer of the parent.
    pub timeout: Duration,
}

impl Joining<'_> {
    /// Joins with an invitation. The nodes that the parent's registrar names are used, unless `keeps_endpoints` is set.
    pub async fn with_link(
        &self,
        reporter: &mut dyn Reporter,
        link: &Url,
        mut access: ParentAccess,
        keeps_endpoints: bool,
    ) -> Result<ParentFile, RelayError> {
        let text = link.fragment().unwrap_or_default();
        let invitation = Invitation::read(text).map_err(JoinError::from)?;
        self.check_parent(invitation.aud)?;
        let registration = BodyRegistration {
            agent_id: invitation.agent_id.clone(),
            r#type: invitation.r#type,
            weight: invitation.weight,
        };
        let proof = self.proof(reporter, &registration).await?;
        let registrar = RegistrarClient::new(link, access.authority.clone().map(String::into_bytes));
        let enrolled = registrar.join_with(&invitation, text.to_owned(), proof).await?;
        if let Some(endpoint) = enrolled.cluster.endpoint.filter(|_| !keeps_endpoints) {
            access.endpoints = endpoint.split(',').map(str::to_owned).collect();
        }
        access.authority = enrolled.cluster.authority.or(access.authority.take());
        access.token = enrolled.token;
        require_endpoints(&access)?;
        Ok(self.file(enrolled.agent_id, access))
    }

    /// Joins with the key of the parent's registrar. Without `id`, the body's name is its id.
    pub async fn with_key(
        &self,
        reporter: &mut dyn Reporter,
        key_file: &Path,
        mut access: ParentAccess,
        space: Option<&Name>,
        id: Option<&AgentId>,
        weight: u32,
    ) -> Result<ParentFile, RelayError> {
        let registrar = secret::read_key(key_file).map_err(ClientError::Secret)?;
        require_endpoints(&access)?;
        let parent = access.client(self.timeout)?;
        let parent = space.map(|space| parent.in_space(space)).unwrap_or(parent);
        self.check_parent(parent.cluster_id().await?)?;
        let id = id.cloned().map_or_else(|| self.name.as_str().parse(), Ok);
        let id = id.map_err(ClientError::context("the signer's name as an id"))?;
        let registration =
            BodyRegistration { agent_id: home::new_id(&parent, Some(&id)).await?, r#type: AgentType::System, weight };
        let proof = self.proof(reporter, &registration).await?;
        register(&parent, &self.body, &registration, proof, &registrar).await?;
        // The relay keeps a token of the body, and not the one that may register agents.
        let request =
            TokenRequest { agent_id: Some(registration.agent_id.clone()), role: None, name: None, expires_at: None };
        access.token = Some(parent.issue_token(&request).await?.value.token);
        Ok(self.file(registration.agent_id, access))
    }

    fn file(&self, agent_id: AgentId, access: ParentAccess) -> ParentFile {
        ParentFile { signer: self.name.clone(), agent_id, access }
    }

    fn check_parent(&self, found: aegis_crypto::Digest) -> Result<(), RelayError> {
        let expected = self.body.settings.parent;
        if found == expected {
            Ok(())
        } else {
            Err(RelayError::OtherParent { body: self.name.clone(), expected, found })
        }
    }

    /// Returns the body's signature of its registration. An earlier run may have asked the members already.
    async fn proof(&self, reporter: &mut dyn Reporter, registration: &BodyRegistration) -> Result<String, RelayError> {
        let is_usable = |it: &Proposal| {
            let is_alive = it.state.outcome.as_ref().is_none_or(|it| *it == Outcome::Approved);
            is_alive && !self.body.has_changed_since(it) && registration_in(it).as_ref() == Some(registration)
        };
        let key = self.body.public_key()?;
        if let Some(earlier) = self.body.find(LedgerTime(0), is_usable).await? {
            let proof = self.signature(*earlier.proposal_id).await?;
            // After a restore, the body has another key.
            let signed = Jws::parse(&proof, Typ::REGISTRATION, STATEMENT_BYTES_MAX);
            if signed.is_ok_and(|signed| *signed.kid() == key.public_key().kid()) {
                return Ok(proof);
            }
        }
        let proposal = self.body.ask_to_join(registration).await?;
        reporter.report(&format!("asked the members in {proposal}"))?;
        self.signature(proposal).await
    }

    async fn signature(&self, proposal: ProposalNo) -> Result<String, RelayError> {
        let deadline = Instant::now() + self.timeout;
        loop {
            let state = self.client.proposal(proposal).await?.value.state;
            let signature = self.client.read(&signers::SIGNATURE.of(proposal)).await?.value;
            if let Some(proof) = signature.output {
                return Ok(proof);
            }
            if let Some(outcome) = state.outcome.filter(|it| *it != Outcome::Approved) {
                let outcome = outcome.to_string();
                return Err(RelayError::NotApproved { proposal, outcome });
            }
            // The seats give up after an hour.
            if state.certified && signature.status == SignatureStatus::NotStarted {
                self.body.ask_to_sign(proposal).await?;
            }
            if Instant::now() >= deadline {
                return Err(RelayError::NotSigned(proposal));
            }
            sleep(POLL).await;
        }
    }
}

fn require_endpoints(access: &ParentAccess) -> Result<(), RelayError> {
    if access.endpoints.is_empty() { Err(RelayError::NoEndpoints) } else { Ok(()) }
}

/// Registers a body with the key of the parent's registrar, unless it is registered with its present key.
pub async fn register(
    parent: &Client,
    body: &Body<'_>,
    registration: &BodyRegistration,
    proof: String,
    registrar: &SecretKey,
) -> Result<(), RelayError> {
    let public_key: Jwk = body.public_key()?;
    let claims = registration.claims(body.settings.parent, public_key);
    let attestation = jws::sign(Typ::REGISTRATION, registrar, &claims).map_err(ClientError::invalid)?;
    let id = &registration.agent_id;
    let agent = AgentRegistration {
        agent_id: id.clone(),
        name: body.signer.name.to_string(),
        r#type: registration.r#type,
        public_key,
        weight: registration.weight,
        attestation: Some(attestation),
        proof: Some(proof),
    };
    match parent.register(&agent).await {
        Err(error) if error.refusal() == Some("agent_exists") => {
            if parent.agent(id).await?.kid == public_key.public_key().kid() {
                Ok(())
            } else {
                Err(RelayError::IdTaken { id: id.clone(), refusal: Box::new(error) })
            }
        }
        registered => Ok(registered.map(drop)?),
    }
}
