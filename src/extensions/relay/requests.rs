//! Submits and finds the proposals with which a relay asks a body for a signature.

use aegis_answers::proposals::{Proposal, ProposalQuery};
use aegis_answers::signers::{self, SignerAnswer};
use aegis_client::{Client, ClientError, Signer, home};
use aegis_crypto::{Digest, Jwk};
use aegis_ledger::acts::RequestSignature;
use aegis_ledger::{
    BallotRequest, BallotSettings, BodyRegistration, BodyVote, Category, CopiedFields, JsonFields, LedgerTime, Name,
    NamedSigner, Principal, ProposalNo, SignatureRequest, SignerDefinition, SignerKind, SignerProposal, SignerSubject,
};
use serde::Serialize;
use serde_json::value::{RawValue, to_raw_value};
use serde_json::{Value, json};

use crate::error::RelayError;

const PAGE: usize = 50;

/// A signer of the kind `ballot`, as its relay sees it.
pub struct Body<'b> {
    client: &'b Client,
    relay: Signer<'b>,
    definition: SignerDefinition,
    pub settings: BallotSettings,
    pub(crate) signer: SignerAnswer,
}

fn raw(value: &impl Serialize) -> Result<Box<RawValue>, ClientError> {
    to_raw_value(value).map_err(ClientError::invalid)
}

fn subject(request: BallotRequest) -> SignerSubject {
    SignerSubject::Sign(SignatureRequest::Ballot(request))
}

impl<'b> Body<'b> {
    pub async fn read(client: &'b Client, name: &Name, relay: Signer<'b>) -> Result<Self, RelayError> {
        let signer = client.read(&signers::READ.of(name)).await?.value;
        let definition = signer.parsed_definition();
        let definition = definition.map_err(ClientError::context("the signer's definition"))?;
        let SignerKind::Ballot(settings) = definition.kind.clone() else {
            return Err(RelayError::NoBody(name.clone()));
        };
        if settings.relay != *relay.id {
            return Err(RelayError::OtherRelay {
                body: name.clone(),
                expected: settings.relay,
                found: relay.id.clone(),
            });
        }
        Ok(Self { client, relay, definition, settings, signer })
    }

    pub(crate) fn public_key(&self) -> Result<Jwk, RelayError> {
        self.signer.public_key.ok_or_else(|| RelayError::NoKey(self.signer.name.clone()))
    }

    /// Asks the members whether the body should join its parent as this agent.
    pub async fn ask_to_join(&self, registration: &BodyRegistration) -> Result<ProposalNo, ClientError> {
        let request = BallotRequest::Registration(registration.clone());
        let mut fields = self.fields(&self.definition, request)?;
        let BodyRegistration { agent_id, weight, .. } = registration;
        let (name, parent) = (&self.signer.name, self.settings.parent);
        let description = format!("{name} gets the id {agent_id} and the weight {weight} in the cluster {parent}.");
        fields.insert("title".to_owned(), raw(&format!("Let {name} join its parent"))?);
        fields.insert("description".to_owned(), raw(&description)?);
        self.submit(fields).await
    }

    /// Opens the members' vote on a proposal of the parent.
    pub(crate) async fn ask_to_vote(&self, vote: &BodyVote, copied: CopiedFields) -> Result<ProposalNo, ClientError> {
        let by_vote = SignerDefinition {
            category: self.definition.category.or(Some(Category::Standard)),
            ..self.definition.clone()
        };
        let request = BallotRequest::Vote(Box::new(vote.clone()));
        let mut fields = self.fields(&by_vote, request.clone())?;
        let mut content: JsonFields =
            serde_json::from_str(raw(&subject(request))?.get()).map_err(ClientError::invalid)?;
        content.extend(copied.content);
        fields.extend(copied.document);
        fields.insert("content".to_owned(), raw(&content)?);
        if self.settings.secret {
            let metadata = json!({"aegis": {"signer": self.named(), "results": "secret"}});
            fields.insert("metadata".to_owned(), raw(&metadata)?);
        }
        self.submit(fields).await
    }

    /// Has the seats sign for a decided proposal, unless they are doing so or have signed with the present key.
    pub(crate) async fn ask_to_sign(&self, proposal: ProposalNo) -> Result<(), ClientError> {
        let (signer, by) = (self.signer.name.clone(), self.relay.id.clone());
        let rules = self.client.signing_rules().await?;
        let relay = rules.signer(Principal::Agent(by), self.relay.key);
        let act = RequestSignature { proposal, signer };
        self.client.act(act.into(), Some(&relay)).await?;
        Ok(())
    }

    fn named(&self) -> NamedSigner {
        NamedSigner { name: self.signer.name.clone(), definition: Some(*self.signer.defined_by) }
    }

    fn fields(&self, definition: &SignerDefinition, request: BallotRequest) -> Result<JsonFields, ClientError> {
        let proposal = SignerProposal {
            signer: self.named(),
            definition,
            voters: &self.signer.voters,
            requester: &Principal::Agent(self.relay.id.clone()),
            run_sha256: Digest::of(home::drawn()),
            subject: &subject(request),
        };
        proposal.fields().map_err(ClientError::invalid)
    }

    async fn submit(&self, mut fields: JsonFields) -> Result<ProposalNo, ClientError> {
        if let Some(space) = &self.signer.space {
            fields.insert("space".to_owned(), raw(space)?);
        }
        let submitted = self.client.submit_signed(raw(&fields)?.get(), self.relay).await?;
        Ok(*submitted.proposal_id)
    }

    /// Returns the relay's newest proposal for this body that is wanted. It looks no further back than `since`.
    pub(crate) async fn find(
        &self,
        since: LedgerTime,
        is_wanted: impl Fn(&Proposal) -> bool,
    ) -> Result<Option<Proposal>, ClientError> {
        let query = ProposalQuery { author: Some(self.relay.id.as_str()), ..ProposalQuery::default() };
        let mut cursor = None;
        loop {
            let page = self.client.proposals(&query, PAGE, cursor.as_deref()).await?.value;
            for proposal in page.proposals {
                if proposal.created_at.0 < since {
                    return Ok(None);
                }
                let is_own = named_by(&proposal).is_some_and(|it| it.name == self.signer.name);
                if is_own && is_wanted(&proposal) {
                    return Ok(Some(proposal));
                }
            }
            cursor = page.next_cursor;
            if cursor.is_none() {
                return Ok(None);
            }
        }
    }

    /// Returns true if the signer has been changed since the proposal was submitted.
    pub(crate) fn has_changed_since(&self, proposal: &Proposal) -> bool {
        named_by(proposal) != Some(self.named())
    }
}

fn named_by(proposal: &Proposal) -> Option<NamedSigner> {
    let mut metadata: Value = serde_json::from_str(proposal.metadata.as_ref()?.get()).ok()?;
    serde_json::from_value(metadata.pointer_mut("/aegis/signer")?.take()).ok()
}

/// Returns the registration that a proposal asks for. An approval has its subject in `action`.
pub(super) fn registration_in(proposal: &Proposal) -> Option<BodyRegistration> {
    let content: Value = serde_json::from_str(proposal.content.get()).ok()?;
    let subject = content.get("action").unwrap_or(&content);
    serde_json::from_value(subject.pointer("/sign/ballot/registration")?.clone()).ok()
}
