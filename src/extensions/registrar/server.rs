//! The state of a registrar, and how it registers agents and keys with the cluster.

pub(crate) mod busy_spaces;
pub(crate) mod mail_desk;
pub(crate) mod registered;
pub(crate) mod used_statements;

use std::time::Duration;

use aegis_answers::agents::AgentRegistration;
use aegis_answers::spaces::Space;
use aegis_answers::tokens::TokenRequest;
use aegis_client::{Client, ClientError};
use aegis_crypto::claims::{AgentType, RegistrationClaims};
use aegis_crypto::{Digest, SecretKey, Typ, jws};
use aegis_ledger::acts::AddKey;
use aegis_ledger::{AgentId, Principal, SpaceId};
use http::{HeaderValue, Method, header};
use reqwest::Url;
use tokio::sync::Mutex;
use tower_http::cors::{AllowOrigin, CorsLayer};

use crate::folder::queue::JoinQueue;
use crate::invitation::Invitation;
use crate::inviter::Inviter;
use crate::login::Logins;
use crate::messages::ClusterFacts;
use crate::refusal::{JoinRefusal, used};
use crate::server::busy_spaces::BusySpaces;
use crate::server::mail_desk::MailDesk;
use crate::server::registered::RegisteredKeys;
use crate::server::used_statements::UsedStatements;

/// A registrar that is ready to serve.
pub struct RegistrarServer {
    pub(crate) client: Client,
    pub(crate) cluster_id: Digest,
    pub(crate) key: SecretKey,
    newcomer: Option<(AgentId, SecretKey)>,
    pub(crate) space: Option<SpaceId>,
    /// The address at which people find this registrar.
    pub(crate) public_url: String,
    pub(crate) cluster: ClusterFacts,
    pub(crate) logins: Option<Logins>,
    pub(crate) mail: MailDesk,
    pub(crate) queue: JoinQueue,
    pub(crate) used_statements: UsedStatements,
    pub(crate) busy_spaces: BusySpaces,
    /// Held during an upload, since reading a list can take 500 MB.
    pub(crate) uploading: Mutex<()>,
    /// Held while a waiting key is queued, refused or registered, so that only one of these happens to it at a time.
    pub(crate) changing_waiting_keys: Mutex<()>,
    /// Held while a key is added, so that two requests cannot use the same invitation for different keys.
    adding: Mutex<()>,
}

impl RegistrarServer {
    /// Creates a registrar that people find at `public_url`. It admits only those who are invited.
    pub fn new(
        client: &Client,
        key: SecretKey,
        queue: JoinQueue,
        public_url: String,
        cluster_id: Digest,
        cluster: ClusterFacts,
    ) -> Self {
        Self {
            // With a client for one space, the invitations of others would seem to have no record, and so to be valid.
            client: client.in_all_spaces(),
            cluster_id,
            key,
            newcomer: None,
            space: None,
            public_url,
            cluster,
            logins: None,
            mail: MailDesk::new(queue.mail_folder()),
            queue,
            used_statements: UsedStatements::default(),
            busy_spaces: BusySpaces::default(),
            uploading: Mutex::default(),
            changing_waiting_keys: Mutex::default(),
            adding: Mutex::default(),
        }
    }

    /// Also invites people who log in. Their agents belong to `space`, or else to the space `default`.
    #[must_use]
    pub fn with_logins(self, logins: Option<Logins>, space: Option<SpaceId>) -> Self {
        Self { logins, space, ..self }
    }

    /// Lets the newcomer of a trial cluster add her further keys herself. With a key that the registrar has added, her
    /// ballot would close no vote early.
    #[must_use]
    pub fn with_newcomer(self, id: AgentId, key: SecretKey) -> Self {
        Self { newcomer: Some((id, key)), ..self }
    }

    /// Returns a link to the cluster's own page, on which a person joins as this agent.
    pub async fn browser_link(&self, agent: &AgentId, name: &str, lasting: Duration) -> Result<String, ClientError> {
        let (agent, name, kind) = (agent.clone(), name.to_owned(), AgentType::Human);
        let invitation = Invitation::new(self.cluster_id, agent, name, kind, lasting);
        let invitation = invitation.for_present_keys(&self.client).await?;
        let page = self.join_page().unwrap_or_default();
        let signed = self.inviter().sign_latest(invitation).await?;
        Ok(format!("{page}#{signed}"))
    }

    /// Invites in the operator's name.
    pub(crate) fn inviter(&self) -> Inviter<'_> {
        Inviter {
            client: &self.client,
            key: &self.key,
            queue: &self.queue,
            cluster_id: self.cluster_id,
            public_url: &self.public_url,
            asker: None,
        }
    }

    pub(crate) fn attest(&self, claims: &RegistrationClaims) -> String {
        let attestation = jws::sign(Typ::REGISTRATION, &self.key, claims);
        attestation.expect("claims have only members that serialize")
    }

    /// The address of the cluster for browsers: the first of its endpoints.
    fn cluster_page(&self) -> Option<&str> {
        let endpoints = self.cluster.endpoint.as_deref()?;
        Some(endpoints.split(',').next()?.trim_end_matches('/'))
    }

    /// The page of the cluster on which people join.
    pub(crate) fn join_page(&self) -> Option<String> {
        self.page_for_registrar("/join")
    }

    /// The address of a page of the cluster whose script asks this registrar.
    pub(crate) fn page_for_registrar(&self, path: &str) -> Option<String> {
        let mut page = Url::parse(self.cluster_page()?).ok()?.join(path).ok()?;
        page.query_pairs_mut().append_pair("registrar", &self.public_url);
        Some(page.into())
    }

    /// Allows the cluster's page to ask the registrar.
    pub(crate) fn allow_cluster_page(&self) -> CorsLayer {
        let page = self.cluster_page().and_then(|page| Url::parse(page).ok());
        let origin = page.map(|page| page.origin().ascii_serialization());
        let origin = origin.and_then(|origin| HeaderValue::try_from(origin).ok());
        CorsLayer::new()
            .allow_origin(AllowOrigin::list(origin))
            .allow_methods([Method::GET, Method::POST])
            .allow_headers([header::CONTENT_TYPE, header::AUTHORIZATION, header::ACCEPT_LANGUAGE])
    }

    /// Issues a token for an agent, if the registrar may do so.
    pub(crate) async fn token_for(&self, agent: &AgentId) -> Result<Option<String>, ClientError> {
        let request = TokenRequest {
            agent_id: Some(agent.clone()),
            name: Some("enrolled".to_owned()),
            ..TokenRequest::default()
        };
        match self.client.issue_token(&request).await {
            Ok(answer) => Ok(Some(answer.value.token)),
            Err(ClientError::Refused(_)) => Ok(None),
            Err(error) => Err(error),
        }
    }

    /// The agent with this id, even if it was removed; `None` if the id was never used.
    pub(crate) async fn registered(&self, id: &AgentId) -> Result<Option<RegisteredKeys>, ClientError> {
        RegisteredKeys::read(&self.client, id).await
    }

    /// The space of an agent; `None` for the space `default`, in which an id may also look as if it had a space.
    pub(crate) async fn space_of(&self, agent: &AgentId) -> Result<Option<Space>, ClientError> {
        let Some(id) = agent.space() else {
            return Ok(None);
        };
        let spaces = self.client.spaces().await?;
        Ok(spaces.into_iter().find(|space| space.id == id))
    }

    /// Registers an agent or another key without a recorded invitation. Returns false if the agent had the key
    /// already, for example because the first answer was lost.
    pub(crate) async fn register(
        &self,
        invitation: &Invitation,
        claims: &RegistrationClaims,
        proof: String,
    ) -> Result<bool, JoinRefusal> {
        let id = &invitation.agent_id;
        let registration = AgentRegistration {
            agent_id: id.clone(),
            name: invitation.name.clone(),
            r#type: invitation.r#type,
            public_key: claims.jwk,
            weight: invitation.weight,
            attestation: Some(self.attest(claims)),
            proof: Some(proof),
        };
        match self.client.register(&registration).await {
            Ok(_) => return Ok(true),
            Err(error) if error.refusal() == Some("agent_exists") => {}
            Err(error) => return Err(error.into()),
        }
        let _turn = self.adding.lock().await;
        let registered = self.registered(id).await?.ok_or_else(used)?;
        if registered.has(&claims.jwk.public_key().kid()) {
            return Ok(false);
        }
        if invitation.keys != Some(registered.keys()) {
            return Err(used());
        }
        let act = AddKey {
            agent: id.clone(),
            key: claims.jwk,
            attestation: registration.attestation,
            proof: registration.proof,
        };
        self.add_key(act).await?;
        Ok(true)
    }

    async fn add_key(&self, act: AddKey) -> Result<(), ClientError> {
        let rules = self.client.signing_rules().await?;
        // The newcomer may have revoked her first key. Then only the registrar can add another.
        if let Some((id, key)) = self.newcomer.as_ref().filter(|(id, _)| *id == act.agent) {
            let newcomer = rules.signer(Principal::Agent(id.clone()), key);
            let added = self.client.act(act.clone().into(), Some(&newcomer)).await;
            if added.is_ok() {
                return Ok(());
            }
        }
        let registrar = rules.signer(Principal::Registrar, &self.key);
        self.client.act(act.into(), Some(&registrar)).await?;
        Ok(())
    }
}
