//! `aegis federation join`: has the seats sign a body's registration, and hands it to the parent.

use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

use aegis_answers::agents::AgentRegistration;
use aegis_answers::proposals::Proposal;
use aegis_answers::signers::{self, SignatureStatus};
use aegis_answers::tokens::TokenRequest;
use aegis_client::{Client, Signer};
use aegis_crypto::claims::AgentType;
use aegis_crypto::{Jwk, Jws, SecretKey, Typ, jws};
use aegis_files::secret;
use aegis_ledger::{
    AgentId, BodyRegistration, LedgerTime, Name, Outcome, ProposalNo, STATEMENT_BYTES_MAX,
};
use aegis_registrar::{Invitation, JoinError, RegistrarClient};
use clap::Args;
use reqwest::Url;
use serde_json::json;
use tokio::time::{Instant, sleep};

use super::parent_file::{ParentAccess, ParentFile};
use super::requests::{Body, registration_in};
use super::{NEW_KEY_ADVICE, RelayArgs};
use crate::connection::context::Context;
use crate::connection::home;
use crate::terminal::failure::{Exit, Failure};

const POLL: Duration = Duration::from_millis(200);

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
    #[arg(
        long,
        value_name = "N",
        default_value_t = 1,
        requires = "registrar_key"
    )]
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

pub(super) async fn run(
    context: &mut Context<'_>,
    args: &FederationJoinArgs,
) -> Result<(), Failure> {
    let client = context.client()?;
    let (id, key) = args.relay.identity(&client).await?;
    let body = Body::read(&client, &args.signer, Signer { id: &id, key: &key }).await?;
    let dir = &args.relay.dir;
    if !dir.is_dir() {
        secret::create_folder(dir).map_err(Failure::failed)?;
    }
    let is_same_cluster = client.cluster_id().await? == body.settings.parent;
    let access = args.access(context, is_same_cluster)?;
    let joining = Joining {
        args,
        client: &client,
        body,
    };
    let file = match (&args.link, &args.registrar_key) {
        (Some(link), _) => joining.with_link(context, link, access).await?,
        (None, Some(key)) => joining.with_key(context, key, access).await?,
        (None, None) => return Err(Failure::say(Exit::Usage, "the link is missing")),
    };
    let (path, name, id) = (file.write(dir)?, &file.signer, &file.agent_id);
    if context.wants_json() {
        return context.console.json(&json!({"agent_id": id, "file": path}));
    }
    context.console.note(signers::NOTICE)?;
    context.console.line(format_args!(
        "{name} has joined its parent as {id}. Wrote {}. Start or restart the relay:\n  aegis federation serve",
        path.display()
    ))
}

impl FederationJoinArgs {
    /// Returns the way to the parent, as far as the options name it.
    fn access(
        &self,
        context: &Context<'_>,
        is_same_cluster: bool,
    ) -> Result<ParentAccess, Failure> {
        let read =
            |path: &Path| fs::read(path).map_err(Failure::context(path.display().to_string()));
        let (endpoints, token_file, authority) =
            match is_same_cluster && self.parent_endpoint.is_empty() {
                true => (
                    &context.global.endpoint,
                    context.global.token_file.as_deref(),
                    context.authority()?,
                ),
                false => (&self.parent_endpoint, None, None),
            };
        let authority = self
            .parent_ca_file
            .as_deref()
            .map(read)
            .transpose()?
            .or(authority);
        let token = self
            .parent_token_file
            .as_deref()
            .or(token_file)
            .map(secret::read)
            .transpose();
        Ok(ParentAccess {
            endpoints: endpoints.clone(),
            token: token
                .map_err(Failure::failed)?
                .map(|token| token.to_string()),
            authority: authority.map(|pem| String::from_utf8_lossy(&pem).into_owned()),
        })
    }
}

struct Joining<'j> {
    args: &'j FederationJoinArgs,
    client: &'j Client,
    body: Body<'j>,
}

impl Joining<'_> {
    async fn with_link(
        &self,
        context: &mut Context<'_>,
        link: &Url,
        mut access: ParentAccess,
    ) -> Result<ParentFile, Failure> {
        let text = link.fragment().unwrap_or_default();
        let invitation = Invitation::read(text).map_err(JoinError::from)?;
        self.check_parent(invitation.aud)?;
        let registration = BodyRegistration {
            agent_id: invitation.agent_id.clone(),
            r#type: invitation.r#type,
            weight: invitation.weight,
        };
        let proof = self.proof(context, &registration).await?;
        let registrar =
            RegistrarClient::new(link, access.authority.clone().map(String::into_bytes));
        let enrolled = registrar
            .join_with(&invitation, text.to_owned(), proof)
            .await?;
        if let Some(endpoint) = enrolled
            .cluster
            .endpoint
            .filter(|_| self.args.parent_endpoint.is_empty())
        {
            access.endpoints = endpoint.split(',').map(str::to_owned).collect();
        }
        access.authority = enrolled.cluster.authority.or(access.authority.take());
        access.token = enrolled.token;
        require_endpoints(&access)?;
        Ok(self.file(enrolled.agent_id, access))
    }

    async fn with_key(
        &self,
        context: &mut Context<'_>,
        key_file: &Path,
        mut access: ParentAccess,
    ) -> Result<ParentFile, Failure> {
        let (args, registrar) = (
            self.args,
            secret::read_key(key_file).map_err(Failure::failed)?,
        );
        require_endpoints(&access)?;
        let parent = access.client(context)?;
        let parent = args
            .parent_space
            .as_ref()
            .map(|space| parent.in_space(space))
            .unwrap_or(parent);
        self.check_parent(parent.cluster_id().await?)?;
        let id = args
            .id
            .clone()
            .map_or_else(|| args.signer.as_str().parse(), Ok);
        let id = id.map_err(Failure::context("the signer's name as an id"))?;
        let registration = BodyRegistration {
            agent_id: home::new_id(&parent, Some(&id)).await?,
            r#type: AgentType::System,
            weight: args.weight,
        };
        let proof = self.proof(context, &registration).await?;
        register(&parent, &self.body, &registration, proof, &registrar).await?;
        // The relay keeps a token of the body, and not the one that may register agents.
        let request = TokenRequest {
            agent_id: Some(registration.agent_id.clone()),
            role: None,
            name: None,
            expires_at: None,
        };
        access.token = Some(parent.issue_token(&request).await?.value.token);
        Ok(self.file(registration.agent_id, access))
    }

    fn file(&self, agent_id: AgentId, access: ParentAccess) -> ParentFile {
        ParentFile {
            signer: self.args.signer.clone(),
            agent_id,
            access,
        }
    }

    fn check_parent(&self, found: aegis_crypto::Digest) -> Result<(), Failure> {
        let (name, parent) = (&self.args.signer, self.body.settings.parent);
        match found == parent {
            true => Ok(()),
            false => Err(Failure::say(
                Exit::Usage,
                format!("the parent of {name} is the cluster {parent}, not {found}"),
            )),
        }
    }

    /// Returns the body's signature of its registration. An earlier run may have asked the members already.
    async fn proof(
        &self,
        context: &mut Context<'_>,
        registration: &BodyRegistration,
    ) -> Result<String, Failure> {
        let is_usable = |it: &Proposal| {
            let is_alive = it
                .state
                .outcome
                .as_ref()
                .is_none_or(|it| *it == Outcome::Approved);
            is_alive
                && !self.body.has_changed_since(it)
                && registration_in(it).as_ref() == Some(registration)
        };
        let timeout = Duration::from_secs(context.global.timeout);
        let key = self.body.public_key()?;
        if let Some(earlier) = self.body.find(LedgerTime(0), is_usable).await? {
            let proof = self.signature(*earlier.proposal_id, timeout).await?;
            // After a restore, the body has another key.
            let signed = Jws::parse(&proof, Typ::REGISTRATION, STATEMENT_BYTES_MAX);
            if signed.is_ok_and(|signed| *signed.kid() == key.public_key().kid()) {
                return Ok(proof);
            }
        }
        let proposal = self.body.ask_to_join(registration).await?;
        context
            .console
            .note(format_args!("asked the members in {proposal}"))?;
        self.signature(proposal, timeout).await
    }

    async fn signature(&self, proposal: ProposalNo, timeout: Duration) -> Result<String, Failure> {
        let deadline = Instant::now() + timeout;
        loop {
            let state = self.client.proposal(proposal).await?.value.state;
            let signature = self
                .client
                .read(&signers::SIGNATURE.of(proposal))
                .await?
                .value;
            if let Some(proof) = signature.output {
                return Ok(proof);
            }
            if let Some(outcome) = state.outcome.filter(|it| *it != Outcome::Approved) {
                return Err(Failure::say(
                    Exit::Negative,
                    format!("{proposal} is {outcome}"),
                ));
            }
            // The seats give up after an hour.
            if state.certified && signature.status == SignatureStatus::NotStarted {
                self.body.ask_to_sign(proposal).await?;
            }
            if Instant::now() >= deadline {
                let what = format!("{proposal} is not approved and signed yet");
                return Err(Failure::say(Exit::Negative, what)
                    .advise("run the same command again after the members have approved it"));
            }
            sleep(POLL).await;
        }
    }
}

fn require_endpoints(access: &ParentAccess) -> Result<(), Failure> {
    match access.endpoints.is_empty() {
        true => Err(Failure::say(Exit::Usage, "the parent's nodes are unknown")
            .advise("name them with --parent-endpoint")),
        false => Ok(()),
    }
}

/// Registers a body with the key of the parent's registrar, unless it is registered with its present key.
pub(crate) async fn register(
    parent: &Client,
    body: &Body<'_>,
    registration: &BodyRegistration,
    proof: String,
    registrar: &SecretKey,
) -> Result<(), Failure> {
    let public_key: Jwk = body.public_key()?;
    let claims = registration.claims(body.settings.parent, public_key);
    let attestation = jws::sign(Typ::REGISTRATION, registrar, &claims).map_err(Failure::failed)?;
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
            match parent.agent(id).await?.kid == public_key.public_key().kid() {
                true => Ok(()),
                false => Err(Failure::from(error).advise(format_args!(
                    "{NEW_KEY_ADVICE}; if {id} is somebody else, choose another --id"
                ))),
            }
        }
        registered => Ok(registered.map(drop)?),
    }
}
