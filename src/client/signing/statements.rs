//! Builds and signs the statements of agents, the registrar and administrators.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use aegis_answers::agents::AgentRegistration;
use aegis_answers::proposals::BallotForm;
use aegis_answers::votes::Vote;
use aegis_crypto::claims::{AgentType, CommandClaims, OverrideClaims, ProposalClaims, RegistrationClaims, VoteClaims};
use aegis_crypto::{Digest, Jwk, Jws, NumberText, SecretKey, Typ, jws};
use aegis_ledger::{AgentId, BallotAnswer, Choice, Name, Ordered, Principal};
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;
use uuid::Uuid;

use crate::error::ClientError;

/// What a voter adds to a ballot form.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VoterInput<'a> {
    pub said: BallotAnswer,
    /// A decimal from 0 to 1, as it is signed.
    pub confidence: NumberText,
    pub justification: Option<&'a str>,
    /// Whether the ballot replaces earlier ones, if the policy allows that.
    pub again: bool,
}

impl VoterInput<'_> {
    /// A choice with full confidence and without a justification.
    pub fn plain(choice: Choice) -> Self {
        Self { said: choice.as_str().into(), confidence: NumberText::from(1), justification: None, again: false }
    }
}

/// The id and the key of the agent that signs.
#[derive(Clone, Copy)]
pub struct Signer<'a> {
    pub id: &'a AgentId,
    pub key: &'a SecretKey,
}

impl Signer<'_> {
    /// Fills in a ballot form and signs it.
    pub fn vote<'b>(&self, form: &BallotForm, answer: &VoterInput<'b>) -> Vote<'b> {
        self.ranked_vote(form, answer, None)
    }

    /// Fills in and signs a ballot form with a `seq`, which ranks the ballots of the same voter.
    pub(crate) fn ranked_vote<'b>(&self, form: &BallotForm, answer: &VoterInput<'b>, seq: Option<u64>) -> Vote<'b> {
        let claims = VoteClaims {
            aud: form.aud,
            sub: self.id.to_string(),
            proposal: form.proposal.to_string(),
            digest: form.digest,
            round: form.round,
            said: answer.said.clone(),
            confidence: answer.confidence.to_string(),
            justification_sha256: answer.justification.map(Digest::of),
            jti: Uuid::new_v4().to_string(),
            iat: now_s(),
            exp: None,
            seq,
        };
        let (mut vote, mut approvals, mut ranking, mut allocation) = (None, None, None, None);
        match answer.said.clone() {
            BallotAnswer::Choice(said) => vote = Some(said),
            BallotAnswer::Approvals(said) => approvals = Some(said),
            BallotAnswer::Ranking(said) => ranking = Some(said),
            BallotAnswer::Allocation(said) => allocation = Some(said),
            // Only the signed statement contains an encrypted ballot.
            BallotAnswer::Encrypted(_) => {}
        }
        Vote {
            proposal_id: form.proposal,
            vote,
            approvals,
            ranking,
            allocation,
            confidence: answer.confidence.clone(),
            justification: answer.justification,
            signature: sign(Typ::VOTE, self.key, &claims),
        }
    }

    /// Signs the canonical text of a proposal's document.
    pub fn proposal(&self, cluster_id: Digest, document: &str) -> String {
        self.named_proposal(cluster_id, document, Uuid::new_v4().to_string())
    }

    pub(crate) fn named_proposal(&self, cluster_id: Digest, document: &str, jti: String) -> String {
        let claims = ProposalClaims {
            aud: cluster_id,
            sub: self.id.to_string(),
            digest: Digest::of(document),
            jti,
            iat: now_s(),
            exp: None,
        };
        sign(Typ::PROPOSAL, self.key, &claims)
    }
}

impl Signer<'_> {
    /// Signs that the agent overrides a version of a rule for approvals. `digest` is that of the request.
    pub fn overriding(
        &self,
        cluster_id: Digest,
        (rule, version): (&Name, u32),
        digest: Digest,
        reason: &str,
    ) -> String {
        let claims = OverrideClaims {
            aud: cluster_id,
            sub: self.id.to_string(),
            rule: rule.to_string(),
            version,
            digest,
            reason: reason.to_owned(),
            iat: now_s(),
        };
        sign(Typ::OVERRIDE, self.key, &claims)
    }
}

/// An agent to register.
#[derive(Clone, Debug)]
pub struct NewAgent {
    pub id: AgentId,
    pub name: String,
    pub agent_type: AgentType,
    pub weight: u32,
}

impl NewAgent {
    /// The registration with the registrar's attestation and the agent's proof that it holds
    /// its key.
    pub fn attested(&self, cluster_id: Digest, registrar: &SecretKey, agent: &SecretKey) -> AgentRegistration {
        let (attestation, proof) = self.binding(cluster_id, registrar, agent);
        AgentRegistration {
            attestation: Some(attestation),
            proof: Some(proof),
            ..self.unattested(agent.public().into())
        }
    }

    /// The two statements that bind a key to the agent: the registrar's, and the key's own.
    pub fn binding(&self, cluster_id: Digest, registrar: &SecretKey, key: &SecretKey) -> (String, String) {
        let claims = self.claims(cluster_id, key);
        let signed_by = |signer| sign(Typ::REGISTRATION, signer, &claims);
        (signed_by(registrar), signed_by(key))
    }

    /// The request with which the holder of a key asks an operator to register it.
    pub fn request(&self, cluster_id: Digest, key: &SecretKey) -> RegistrationRequest {
        RegistrationRequest {
            name: self.name.clone(),
            proof: sign(Typ::REGISTRATION, key, &self.claims(cluster_id, key)),
        }
    }

    fn claims(&self, cluster_id: Digest, key: &SecretKey) -> RegistrationClaims {
        RegistrationClaims {
            aud: cluster_id,
            agent_id: self.id.to_string(),
            agent_type: self.agent_type,
            weight: NumberText::from(u64::from(self.weight)),
            jwk: Jwk::from(key.public()),
            iat: Some(now_s()),
        }
    }

    /// The registration without an attestation.
    pub fn unattested(&self, public_key: Jwk) -> AgentRegistration {
        AgentRegistration {
            agent_id: self.id.clone(),
            name: self.name.clone(),
            r#type: self.agent_type,
            public_key,
            weight: self.weight,
            attestation: None,
            proof: None,
        }
    }
}

/// An agent's request to be registered. It has no secret.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RegistrationRequest {
    pub name: String,
    /// The key's statement that it belongs to the agent.
    pub proof: String,
}

impl RegistrationRequest {
    /// Verifies the request, and returns the registration. With the registrar's key, it is attested.
    pub fn accept(&self, cluster_id: Digest, registrar: Option<&SecretKey>) -> Result<AgentRegistration, ClientError> {
        const DAMAGED: &str = "the request is damaged";
        let proof =
            Jws::parse(&self.proof, Typ::REGISTRATION, self.proof.len()).map_err(ClientError::context(DAMAGED))?;
        let claims: RegistrationClaims = proof.claims().map_err(ClientError::context(DAMAGED))?;
        proof.verify(claims.jwk.public_key()).map_err(ClientError::context(DAMAGED))?;
        if claims.aud != cluster_id {
            return Err(ClientError::invalid(format!(
                "the request is for the cluster {}, not for {cluster_id}",
                claims.aud
            )));
        }
        let agent = NewAgent {
            id: claims.agent_id.parse().map_err(ClientError::context(DAMAGED))?,
            name: self.name.clone(),
            agent_type: claims.agent_type,
            weight: claims.weight.as_str().parse().map_err(ClientError::context(DAMAGED))?,
        };
        let attestation = registrar.map(|registrar| sign(Typ::REGISTRATION, registrar, &claims));
        let proof = attestation.is_some().then(|| self.proof.clone());
        Ok(AgentRegistration { attestation, proof, ..agent.unattested(claims.jwk) })
    }
}

/// The validity of a signed command, in seconds. The command can be sent again during this time.
const ORDER_VALID_S: i64 = 3_600;

/// Signs a command with a unique `jti`. Two machines may sign the same command at the same time, and only one of them
/// may be told that its command took effect. A committee needs a `seq` that is higher than the last one by this key.
pub(crate) fn sign_order(
    cluster_id: Digest,
    by: &Principal,
    key: &SecretKey,
    order: &Ordered,
    seq: Option<u64>,
) -> String {
    let iat = now_s();
    let claims = CommandClaims {
        aud: cluster_id,
        sub: by.to_string(),
        order: order.claims(),
        jti: Some(Uuid::new_v4().to_string()),
        seq,
        iat,
        exp: Some(iat.saturating_add(ORDER_VALID_S)),
    };
    sign(Typ::COMMAND, key, &claims)
}

/// Puts the signature into a proposal's document, which makes it the body of
/// `POST /proposals`.
pub(crate) fn signed_document(document: &str, signature: &str) -> Box<RawValue> {
    let inner = document.strip_suffix('}').expect("a document is an object");
    let comma = if inner.ends_with('{') { "" } else { "," };
    RawValue::from_string(format!(r#"{inner}{comma}"signature":"{signature}"}}"#))
        .expect("an object with one more member is JSON, and a compact JWS needs no escapes")
}

fn sign(typ: Typ, key: &SecretKey, claims: &impl Serialize) -> String {
    jws::sign(typ, key, claims).expect("claims have only members that serialize")
}

/// Whole seconds since the Unix epoch.
fn now_s() -> i64 {
    now_in(|since| i64::try_from(since.as_secs()).ok())
}

/// Microseconds since the Unix epoch.
pub(crate) fn now_us() -> u64 {
    now_in(|since| u64::try_from(since.as_micros()).ok())
}

fn now_in<T>(unit: impl FnOnce(Duration) -> Option<T>) -> T {
    let since = SystemTime::now().duration_since(UNIX_EPOCH);
    since.ok().and_then(unit).expect("the clock is past 1970 and far from the end of time")
}

#[cfg(test)]
mod tests {
    use aegis_answers::Text;
    use aegis_crypto::{JsonLimits, Jws, from_slice_strict};
    use aegis_ledger::{CheckedBallot, CheckedOrder, LedgerTime, ProposalNo};
    use serde_json::{Value, json};

    use super::*;

    fn signer() -> (AgentId, SecretKey) {
        ("member-001".parse().unwrap(), SecretKey::from_seed(&[7; 32]))
    }

    fn form() -> BallotForm {
        BallotForm {
            aud: Digest::of("cluster"),
            proposal: Text(ProposalNo(12)),
            digest: Digest::of("voting"),
            round: 1,
        }
    }

    #[test]
    fn a_signed_ballot_matches_its_request_body() {
        let (id, key) = signer();
        let answer = VoterInput {
            said: "against".into(),
            confidence: "0.90".parse().unwrap(),
            justification: Some("weil \"nein\""),
            again: false,
        };
        let form = form();
        let body = Signer { id: &id, key: &key }.vote(&form, &answer);
        let statement = Jws::parse(&body.signature, Typ::VOTE, 8_192).unwrap();
        statement.verify(&key.public()).unwrap();
        let checked = CheckedBallot::parse(&body.signature).unwrap();
        assert_eq!((checked.voter, checked.said), (id, "against".into()));
        assert_eq!(checked.confidence.0, 900_000_000);
        assert_eq!(checked.justification, Some(Digest::of("weil \"nein\"")));
        assert_eq!((checked.cluster_id, checked.digest), (form.aud, form.digest));

        let text = serde_json::to_string(&body).unwrap();
        assert!(text.contains(r#""confidence":0.90,"#), "{text}");
        assert_eq!(serde_json::from_str::<Value>(&text).unwrap()["vote"], "against");
    }

    #[test]
    fn repeated_ballots_of_a_voter_are_different() {
        let (id, key) = signer();
        let form = form();
        let sign = || {
            let answer = VoterInput::plain(Choice::For);
            Signer { id: &id, key: &key }.vote(&form, &answer).signature
        };
        assert_ne!(sign(), sign());
    }

    #[test]
    fn a_signed_order_names_the_command_the_signer_and_the_cluster() {
        let (id, key) = signer();
        let by = Principal::Agent(id.clone());
        let cluster = Digest::of("cluster");
        let ordered = Ordered::RemoveAgent { agent: id };
        let [first, second] = [(); 2].map(|()| sign_order(cluster, &by, &key, &ordered, Some(7)));
        assert_ne!(first, second, "two machines have signed identical statements");
        let checked = CheckedOrder::parse(&first).unwrap();
        checked.statement.verify(&key.public()).unwrap();
        assert_eq!(checked.signer.principal(), by);
        let now = LedgerTime(u64::try_from(now_s()).unwrap() * 1_000);
        checked.check(cluster, &ordered, now).unwrap();
        let day = LedgerTime(now.0 + 86_400_000);
        assert!(checked.check(cluster, &ordered, day).is_err());
        assert_eq!(checked.required_seq().unwrap(), 7);
    }

    #[test]
    fn both_statements_of_a_registration_agree() {
        let (id, key) = signer();
        let registrar = SecretKey::from_seed(&[8; 32]);
        let agent = NewAgent { id: id.clone(), name: "One".into(), agent_type: AgentType::Human, weight: 3 };
        let cluster = Digest::of("cluster");
        let body = agent.attested(cluster, &registrar, &key);
        let claims = |jws: &Option<String>, signer: &SecretKey| {
            let jws = jws.as_deref().unwrap();
            let statement = Jws::parse(jws, Typ::REGISTRATION, 8_192).unwrap();
            statement.verify(&signer.public()).unwrap();
            statement.claims::<RegistrationClaims>().unwrap()
        };
        let attested = claims(&body.attestation, &registrar);
        assert_eq!(attested, claims(&body.proof, &key));
        assert_eq!(attested.aud, cluster);
        assert_eq!(attested.weight.as_str(), "3");
        let value = serde_json::to_value(agent.unattested(Jwk::from(key.public()))).unwrap();
        assert_eq!(
            value,
            json!({
                "agent_id": "member-001", "name": "One", "type": "human", "weight": 3,
                "public_key": key.public(),
            })
        );
    }

    #[test]
    fn a_signed_document_contains_the_document_and_its_signature() {
        let (id, key) = signer();
        let document = r#"{"title":"x"}"#;
        let jws = Signer { id: &id, key: &key }.proposal(Digest::of("c"), document);
        let statement = Jws::parse(&jws, Typ::PROPOSAL, 8_192).unwrap();
        statement.verify(&key.public()).unwrap();
        let claims: ProposalClaims = statement.claims().unwrap();
        assert_eq!(claims.digest, Digest::of(document));
        let body = signed_document(document, &jws);
        let body: Value = from_slice_strict(body.get().as_bytes(), JsonLimits::default()).unwrap();
        assert_eq!(body, json!({"title": "x", "signature": jws}));
        assert_eq!(signed_document("{}", "s").get(), r#"{"signature":"s"}"#);
    }
}
