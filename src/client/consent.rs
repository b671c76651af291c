//! Describes a document before a voter signs it, and checks the signature of its requester.
//!
//! A ballot names its cluster by the digest of the genesis document. So a node that sends another genesis document gets a
//! worthless ballot, and the one that it sends can prove certificates and keys to a voter who has no copy.

use aegis_answers::bundle;
use aegis_answers::proposals::Proposal;
use aegis_crypto::Digest;
use aegis_explain::DocumentEffect;
use aegis_explain::signing::definition_in;
use aegis_ledger::{AgentId, Document, ERASED, Genesis, ProposalNo, SignerDefinition};
use aegis_verify::{AuthorFault, requester_of, verify_author};
use serde_json::Value;

use crate::answer::Answer;
use crate::ballot::CheckedBallotForm;
use crate::definitions::CertifiedDefinition;
use crate::encryption::CommitteeSource;
use crate::error::{ClientError, TrustError};
use crate::nodes::{Client, NodeAnswer};
use crate::others::with_causes;

/// A document as a voter sees it.
pub struct DescribedDocument {
    pub effect: DocumentEffect,
    /// The definition that the document replaces, if it changes a signer.
    pub replaced: Option<SignerDefinition>,
    /// Each sentence names a fact that could not be proved.
    pub doubts: Vec<String>,
}

impl DescribedDocument {
    /// Describes the document that a ballot signs.
    pub async fn of_ballot(client: &Client, ballot: &CheckedBallotForm) -> Result<Self, ClientError> {
        Self::read(client, *ballot.form.proposal, &ballot.document.body, Some(ballot.form.aud)).await
    }

    /// Describes a document that nobody is about to sign. It has another digest than its proposal if it was erased.
    pub async fn of_text(
        client: &Client,
        id: ProposalNo,
        text: &[u8],
        digest: Option<Digest>,
    ) -> Result<Self, ClientError> {
        if digest.is_some_and(|digest| digest != Digest::of(text)) {
            let effect = DocumentEffect::of(&String::from_utf8_lossy(text), None);
            return Ok(Self { effect, replaced: None, doubts: Vec::new() });
        }
        Self::read(client, id, text, None).await
    }

    async fn read(client: &Client, id: ProposalNo, text: &[u8], cluster: Option<Digest>) -> Result<Self, ClientError> {
        let (digest, text) = (Digest::of(text), String::from_utf8_lossy(text));
        let document = Document::read(&text).ok();
        let requester = document.as_ref().and_then(requester_of);
        let defined = document.as_ref().and_then(definition_in);
        let replaces = defined.and_then(|(named, _)| Some((named.definition?, named.name)));
        let (mut replaced, mut doubts) = (None, Vec::new());
        if requester.is_some() || replaces.is_some() {
            let genesis = client.genesis().await?;
            if cluster.is_some_and(|cluster| cluster != genesis.cluster_id()) {
                return Err(TrustError::Forged("the ballot is for another cluster than the node's".to_owned()).into());
            }
            if let Some(requester) = requester {
                doubts.extend(doubt_about(client, &genesis, (id, digest), &requester).await?);
            }
            if let Some((proposal, name)) = replaces {
                let source = CommitteeSource::Trusted(Box::new(genesis), Vec::new());
                match CertifiedDefinition::read(client, &source, &name, proposal).await {
                    Ok(certified) => replaced = Some(certified.definition),
                    Err(error) => doubts.push(format!(
                        "the present definition is not proved, so nothing is compared with it: {}",
                        with_causes(&error)
                    )),
                }
            }
        }
        let effect = DocumentEffect::of(&text, replaced.as_ref());
        Ok(Self { effect, replaced, doubts })
    }
}

/// Says why it is not proved that the requester has asked, or returns `None` if it is.
async fn doubt_about(
    client: &Client,
    genesis: &Genesis,
    (id, digest): (ProposalNo, Digest),
    requester: &AgentId,
) -> Result<Option<String>, ClientError> {
    let author = client.read(&bundle::AUTHOR_SIGNATURE.of(id)).await?.value.author;
    Ok(match author.map(|author| verify_author(&author, genesis, digest, Some(requester))) {
        Some(Ok(_)) => None,
        Some(Err(AuthorFault::Key(_))) => Some(format!(
            "it is not proved that {requester} has asked: only the node says whose key has signed the request"
        )),
        Some(Err(fault)) => Some(format!("not signed by {requester}: {fault}")),
        None => Some(format!(
            "not signed by {requester}, as far as the node can show: whoever has or can issue a token for {requester} may have asked"
        )),
    })
}

impl Client {
    /// Reads a proposal and its document, and fails if the node describes the proposal in other words.
    pub async fn checked_proposal(&self, id: &str) -> Result<(Answer<Proposal>, NodeAnswer), ClientError> {
        let (proposal, document) = futures::try_join!(self.proposal(id), self.document(id))?;
        let is_same = proposal.proposal_id.to_string() == id && proposal.is_of(&document.body);
        if is_same && has_digest(&document, Some(proposal.digest)) {
            Ok((proposal, document))
        } else {
            Err(TrustError::Forged(format!("the node describes {id} otherwise than its document does")).into())
        }
    }
}

/// Returns true if a document has this digest, or says that its texts were erased.
pub(crate) fn has_digest(document: &NodeAnswer, digest: Option<Digest>) -> bool {
    let is_erased = || document.read::<Value>().is_ok_and(|it| it["title"] == ERASED);
    digest.is_none_or(|digest| digest == Digest::of(&document.body)) || is_erased()
}
