//! The kind `ballot`: the key of a body, with which it registers and votes in its parent.

use aegis_crypto::claims::{AgentType, RegistrationClaims};
use aegis_crypto::{Digest, Jwk, NumberText, PublicKey, Typ, jws};
use serde::{Deserialize, Serialize};
use serde_json::json;

use super::format::{Decided, Format, Message, Start, Submission};
use crate::documents::{Document, read_document};
use crate::federation::{BodyBallot, BodyVote};
use crate::memory::Ledger;
use crate::refusals::{FederationFault, Refusal, SignerFault};
use crate::tables::{CommandError, ProposalRecord, ThresholdSignature, Transaction};
use crate::types::{AgentId, Principal};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BallotSettings {
    /// The id of the parent's cluster.
    pub parent: Digest,
    /// The agent that submits the body's proposals.
    pub relay: AgentId,
    /// Whether the members vote with encrypted ballots.
    #[serde(default)]
    pub secret: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum BallotRequest {
    /// The signature proves to the parent's registrar that the body holds its key.
    Registration(BodyRegistration),
    Vote(Box<BodyVote>),
}

/// The agent as which a body joins its parent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct BodyRegistration {
    pub agent_id: AgentId,
    pub r#type: AgentType,
    pub weight: u32,
}

impl BodyRegistration {
    /// Returns the claims that the body and the parent's registrar sign.
    pub fn claims(&self, parent: Digest, key: Jwk) -> RegistrationClaims {
        RegistrationClaims {
            aud: parent,
            agent_id: self.agent_id.to_string(),
            agent_type: self.r#type,
            weight: NumberText::from(u64::from(self.weight)),
            jwk: key,
            iat: None,
        }
    }
}

impl From<FederationFault> for Refusal {
    fn from(fault: FederationFault) -> Self {
        Self::violation("federation", SignerFault::Body(fault).into())
    }
}

fn ballot_of(vote: &BodyVote, decided: &Decided) -> Result<BodyBallot, FederationFault> {
    let ballot = vote.ballot(&decided.statement, &decided.result).filter(|_| decided.has_support);
    ballot.ok_or(FederationFault::NoBallot)
}

/// Returns the type and the claims of the statement that the body signs.
fn payload(
    (settings, request): &(&BallotSettings, &BallotRequest),
    decided: &Decided,
    key: &PublicKey,
) -> Result<(Typ, Vec<u8>), FederationFault> {
    let (typ, claims) = match request {
        BallotRequest::Registration(registration) => {
            let claims = registration.claims(settings.parent, (*key).into());
            (Typ::REGISTRATION, serde_json::to_vec(&claims))
        }
        BallotRequest::Vote(vote) => {
            let claims = ballot_of(vote, decided)?.claims;
            (Typ::VOTE, serde_json::to_vec(&claims))
        }
    };
    Ok((typ, claims.expect("claims have only fields that JSON writes")))
}

impl Format for (&BallotSettings, &BallotRequest) {
    fn check(&self, document: &Document) -> Result<(), Refusal> {
        match self {
            (_, BallotRequest::Registration(_)) => Ok(()),
            (settings, BallotRequest::Vote(vote)) if vote.cluster != settings.parent => {
                Err(FederationFault::OtherParent(settings.parent).into())
            }
            (settings, BallotRequest::Vote(vote)) => Ok(vote.check(document, settings.secret)?),
        }
    }

    fn slot(&self) -> Option<Vec<u8>> {
        match self.1 {
            BallotRequest::Registration(_) => None,
            BallotRequest::Vote(vote) => Some(vote.slot()),
        }
    }

    fn admit(&self, submission: &Submission<'_>) -> Result<(), Refusal> {
        let (settings, request) = self;
        if *submission.author != Principal::Agent(settings.relay.clone()) {
            return Err(FederationFault::NotRelay(settings.relay.clone()).into());
        }
        match (submission.slot_taken_by, request) {
            (Some(proposal), _) => Err(Refusal::AlreadyAsked { proposal }),
            (None, BallotRequest::Vote(vote)) => Ok(vote.check_period(submission.document, submission.now)?),
            (None, BallotRequest::Registration(_)) => Ok(()),
        }
    }

    fn reports_outcome(&self) -> bool {
        matches!(self.1, BallotRequest::Vote(_))
    }

    /// The parent's deadline does not wait for appeals. The ballot of a second vote replaces the first.
    fn start(&self, decided: &Decided) -> Start {
        let has_message = match self.1 {
            BallotRequest::Registration(_) => decided.is_approved(),
            BallotRequest::Vote(vote) => ballot_of(vote, decided).is_ok(),
        };
        if has_message { Start::Certificate } else { Start::Never }
    }

    fn message(&self, decided: &Decided, key: Option<&PublicKey>) -> Result<Message, Refusal> {
        let key = key.ok_or_else(other_kind)?;
        let (typ, claims) = payload(self, decided, key)?;
        Ok(Message::Joint(jws::signed_text(typ, &key.kid(), &claims).into_bytes()))
    }

    /// Returns the proof of a registration, or the body of `POST /votes`.
    fn render(&self, decided: &Decided, signature: &ThresholdSignature) -> Result<String, Refusal> {
        let (key, signature) = signature.joint().ok_or_else(other_kind)?;
        let (typ, claims) = payload(self, decided, key)?;
        let signed = jws::assemble(typ, &key.kid(), &claims, &signature);
        let BallotRequest::Vote(vote) = self.1 else {
            return Ok(signed);
        };
        let BodyBallot { claims, report } = ballot_of(vote, decided)?;
        let body = json!({
            "proposal_id": claims.proposal, "vote": claims.said.choice(), "confidence": 1,
            "justification": report.to_string(), "signature": signed,
        });
        Ok(body.to_string())
    }
}

fn other_kind() -> Refusal {
    Refusal::invalid("content", SignerFault::OtherKind)
}

impl Ledger {
    /// Fails if the relay asks to end a body's vote. It could choose the moment at which the count suits it.
    pub(crate) fn check_relay_does_not_end(
        &self,
        tx: &Transaction<'_>,
        principal: &Principal,
        proposal: &ProposalRecord,
    ) -> Result<(), CommandError> {
        if proposal.signer_use.is_none() || *principal != proposal.author {
            return Ok(());
        }
        match BodyVote::named_in(&read_document(tx.before, proposal.no)?.content) {
            Some(_) => Err(Refusal::from(FederationFault::EndedByRelay).into()),
            None => Ok(()),
        }
    }
}
