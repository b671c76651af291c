//! Finds the SSH certificates that have not expired.

use aegis_answers::proposals::{Proposal, ProposalQuery};
use aegis_client::{Client, ClientError};
use aegis_explain::signing::signer_of;
use aegis_explain::time::local;
use aegis_ledger::{AgentId, ERASED, Name, Principal, ProposalNo, SignatureRequest, SignerSubject, SpaceId};
use jiff::{SignedDuration, Timestamp};
use serde_json::Value;

use crate::connection::context::Context;
use crate::terminal::failure::Failure;

/// No signer can allow a longer lifetime.
const LIFETIME_MAX: SignedDuration = SignedDuration::from_hours(366 * 24);

/// An approved request for an SSH certificate.
pub(crate) struct IssuedCertificate {
    /// The proposal, whose id is also the certificate's.
    pub(crate) id: ProposalNo,
    signer: Name,
    space: Option<SpaceId>,
    pub(crate) requester: Principal,
    /// `None` if the request's text was erased.
    pub(crate) login: Option<String>,
    /// The certificate expires by this time.
    pub(crate) until: Timestamp,
}

impl IssuedCertificate {
    fn of(proposal: &Proposal) -> Option<Self> {
        let content: Value = serde_json::from_str(proposal.content.get()).ok()?;
        let (login, lifetime) = match serde_json::from_str(&content.get("action").unwrap_or(&content).to_string()) {
            Ok(SignerSubject::Sign(SignatureRequest::Ssh(ssh))) => {
                (Some(ssh.login), SignedDuration::from_secs(ssh.lifetime_s.into()))
            }
            Err(_) if proposal.title == ERASED => (None, LIFETIME_MAX),
            _ => return None,
        };
        Some(Self {
            id: *proposal.proposal_id,
            signer: signer_of(proposal)?,
            space: proposal.space.clone(),
            requester: (*proposal.author).clone(),
            login,
            until: proposal.state.executed_at?.timestamp().checked_add(lifetime).ok()?,
        })
    }

    pub(crate) async fn of_signer(client: &Client, name: &Name) -> Result<Vec<Self>, ClientError> {
        let signer = client.signer(name).await?.value;
        let mut all = Self::read_all(client, None).await?;
        all.retain(|it| (&it.signer, &it.space) == (name, &signer.space) && it.id > *signer.created_by);
        Ok(all)
    }

    async fn read_all(client: &Client, requester: Option<&AgentId>) -> Result<Vec<Self>, ClientError> {
        let query = ProposalQuery { author: requester.map(AgentId::as_str), ..ProposalQuery::default() };
        let (proposals, now) = (client.all_proposals(&query).await?, Timestamp::now());
        Ok(proposals.iter().filter_map(Self::of).filter(|it| it.until > now).collect())
    }
}

/// Names the certificates with which a removed agent can still log in.
pub(crate) async fn warn_of_valid(context: &mut Context<'_>, client: &Client, agent: &AgentId) -> Result<(), Failure> {
    let found = match IssuedCertificate::read_all(client, Some(agent)).await {
        Ok(found) => found,
        // The user may be allowed to remove an agent, but not to read proposals.
        Err(error) => {
            context.console.note(format_args!("cannot list the SSH certificates of {agent}: {error}"));
            return Ok(());
        }
    };
    found.iter().filter(|it| it.login.is_some()).try_for_each(|IssuedCertificate { id, signer, until, .. }| {
        context.console.warn(format_args!(
            "{agent} can log in with the SSH certificate {id} until {}; to shut it out: aegis signer certificates {signer} \
             --revocation-list FILE",
            local(*until)
        ));
        Ok(())
    })
}
