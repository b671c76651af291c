//! Invitations to join a cluster. Each one holds the facts that the registrar will attest about the new agent, and is
//! signed with the registrar's key.
//!
//! An invitation names the agent's id, and the ledger never registers an id twice. So each invitation works once, even
//! if the ledger has no record of it. Released clients refuse unknown claims, so newer ones are left out where possible.

use std::time::{Duration, SystemTime, UNIX_EPOCH};

use aegis_crypto::claims::{AgentType, RegistrationClaims};
use aegis_crypto::{Digest, Jws, JwsError, Kid, NumberText, SecretKey, Typ, jws};
use aegis_language::{Text, ToText, t};
use aegis_ledger::{AgentId, LedgerTime, STATEMENT_BYTES_MAX};
use serde::{Deserialize, Serialize};

/// How long the ledger keeps a replacement open after its link has expired, in seconds: the waiting time, and a day for
/// a registrar that is down.
const REPLACEMENT_OPEN_S: i64 = 3 * 86_400;

/// The signed claims of an invitation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Invitation {
    /// The cluster's id.
    pub aud: Digest,
    /// The id of the new agent.
    pub agent_id: AgentId,
    /// The display name of the new agent.
    pub name: String,
    pub r#type: AgentType,
    /// The time when the invitation expires, in Unix seconds.
    pub exp: i64,
    /// The only key that may join with the invitation; `None` if any key may.
    pub kid: Option<Kid>,
    /// A digest of the agent's keys, if the agent is already registered. The invitation then adds a key, and is valid
    /// only while the agent has exactly these keys.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub keys: Option<Digest>,
    /// The agent's voting weight.
    #[serde(default = "one", skip_serializing_if = "is_one")]
    pub weight: u32,
    /// The owner who asked for this link, if its key replaces a lost one and has to wait.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub asked_by: Option<AgentId>,
}

const fn one() -> u32 {
    1
}

const fn is_one(weight: &u32) -> bool {
    *weight == 1
}

/// The reason why an invitation was not accepted.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("{}", self.to_text())]
pub enum NotEnrolled {
    Invitation(#[source] JwsError),
    OtherCluster,
    Ended,
    OtherKey,
    Proof(#[source] JwsError),
    OtherClaims,
}

impl ToText for NotEnrolled {
    fn to_text(&self) -> Text {
        match self {
            Self::Invitation(_) => t!("registrar-invitation-incomplete-changed"),
            Self::OtherCluster => t!("registrar-invitation-another-cluster"),
            Self::Ended => t!("registrar-invitation-expired-ask"),
            Self::OtherKey => t!("registrar-invitation-another-key"),
            Self::Proof(_) => t!("registrar-registration-damaged-not"),
            Self::OtherClaims => t!("registrar-registration-does-not"),
        }
    }
}

impl Invitation {
    /// Invites a new agent, with any key.
    pub fn new(cluster_id: Digest, agent_id: AgentId, name: String, r#type: AgentType, lasting: Duration) -> Self {
        Self {
            aud: cluster_id,
            agent_id,
            name,
            r#type,
            exp: Self::until(lasting),
            kid: None,
            keys: None,
            weight: 1,
            asked_by: None,
        }
    }

    /// The expiry time of an invitation that is valid for this long from now, in Unix seconds.
    pub(crate) fn until(lasting: Duration) -> i64 {
        let since = SystemTime::now().duration_since(UNIX_EPOCH);
        let end = since.unwrap_or_default().saturating_add(lasting);
        i64::try_from(end.as_secs()).unwrap_or(i64::MAX)
    }

    /// The time from which the ledger refuses the invitation.
    pub(crate) fn recorded_expiry(&self) -> LedgerTime {
        let wait_s = self.asked_by.as_ref().map_or(0, |_| REPLACEMENT_OPEN_S);
        let end_s = self.exp.saturating_add(wait_s).unsigned_abs();
        LedgerTime(end_s.saturating_mul(1_000))
    }

    /// Signs the invitation with the registrar's key. The result is the text of the invitation's link.
    pub(crate) fn sign(&self, registrar: &SecretKey) -> String {
        jws::sign(Typ::INVITATION, registrar, self).expect("an invitation has only members that serialize")
    }

    /// Reads an invitation without verifying its signature. Only the registrar can verify it.
    pub fn read(text: &str) -> Result<Self, NotEnrolled> {
        let statement = Jws::parse(text, Typ::INVITATION, STATEMENT_BYTES_MAX);
        let claims = statement.and_then(|statement| statement.claims());
        claims.map_err(NotEnrolled::Invitation)
    }

    /// The claims that the new agent signs with its own key, and that the registrar attests.
    pub(crate) fn claims(&self, key: &aegis_crypto::Jwk) -> RegistrationClaims {
        RegistrationClaims {
            aud: self.aud,
            agent_id: self.agent_id.to_string(),
            agent_type: self.r#type,
            weight: NumberText::from(u64::from(self.weight)),
            jwk: *key,
            iat: None,
        }
    }

    /// Verifies an invitation, and the proof that the new agent holds its key. Returns the invitation, and the claims
    /// for the registrar to attest.
    pub(crate) fn accept(
        text: &str,
        proof: &str,
        registrar: &SecretKey,
        cluster_id: Digest,
        now: i64,
    ) -> Result<(Self, RegistrationClaims), NotEnrolled> {
        let statement = Jws::parse(text, Typ::INVITATION, STATEMENT_BYTES_MAX).map_err(NotEnrolled::Invitation)?;
        statement.verify(&registrar.public()).map_err(NotEnrolled::Invitation)?;
        let invitation: Self = statement.claims().map_err(NotEnrolled::Invitation)?;
        if invitation.aud != cluster_id {
            return Err(NotEnrolled::OtherCluster);
        }
        if invitation.exp <= now {
            return Err(NotEnrolled::Ended);
        }
        let proof = Jws::parse(proof, Typ::REGISTRATION, STATEMENT_BYTES_MAX).map_err(NotEnrolled::Proof)?;
        let claims: RegistrationClaims = proof.claims().map_err(NotEnrolled::Proof)?;
        let key = *claims.jwk.public_key();
        proof.verify(&key).map_err(NotEnrolled::Proof)?;
        if invitation.kid.is_some_and(|kid| kid != key.kid()) {
            return Err(NotEnrolled::OtherKey);
        }
        let expected = invitation.claims(&claims.jwk);
        let found = RegistrationClaims { iat: None, ..claims };
        if found != expected {
            return Err(NotEnrolled::OtherClaims);
        }
        Ok((invitation, expected))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn key(seed: u8) -> SecretKey {
        SecretKey::from_seed(&[seed; 32])
    }

    fn invitation() -> Invitation {
        Invitation {
            aud: Digest::of("cluster"),
            agent_id: "ann".parse().unwrap(),
            name: "Ann".to_owned(),
            r#type: AgentType::Human,
            exp: 1_000,
            kid: None,
            keys: None,
            weight: 1,
            asked_by: None,
        }
    }

    /// A proof for the key `named`, signed with the key `holder`.
    fn proof(of: &Invitation, named: u8, holder: u8) -> String {
        let claims = of.claims(&key(named).public().into());
        jws::sign(Typ::REGISTRATION, &key(holder), &claims).unwrap()
    }

    fn accept(given: &Invitation, proof: &str, now: i64) -> Result<AgentId, NotEnrolled> {
        let text = given.sign(&key(1));
        let accepted = Invitation::accept(&text, proof, &key(1), Digest::of("cluster"), now);
        accepted.map(|(invitation, _)| invitation.agent_id)
    }

    #[test]
    fn an_invitation_needs_proof_that_the_new_agent_holds_its_key() {
        let given = invitation();
        assert_eq!(accept(&given, &proof(&given, 2, 2), 999), Ok("ann".parse().unwrap()));
        let stolen = accept(&given, &proof(&given, 2, 3), 999);
        assert!(matches!(stolen, Err(NotEnrolled::Proof(_))), "{stolen:?}");
    }

    #[test]
    fn an_invitation_of_weight_1_has_the_claims_of_released_versions() {
        let names = |invitation: Invitation| {
            let claims = serde_json::to_value(invitation).unwrap();
            let mut names: Vec<_> = claims.as_object().unwrap().keys().cloned().collect();
            names.sort();
            names.join(" ")
        };
        assert_eq!(names(invitation()), "agent_id aud exp kid name type");
        let heavy = Invitation { weight: 3, ..invitation() };
        let light = proof(&invitation(), 2, 2);
        assert_eq!(accept(&heavy, &light, 1), Err(NotEnrolled::OtherClaims));
        assert_eq!(names(heavy), "agent_id aud exp kid name type weight");
    }

    #[test]
    fn an_invitation_names_agent_expiry_and_cluster() {
        let given = invitation();
        let good = proof(&given, 2, 2);
        assert_eq!(accept(&given, &good, 1_000), Err(NotEnrolled::Ended));
        let other = Invitation { aud: Digest::of("other"), ..given.clone() };
        assert_eq!(accept(&other, &good, 1), Err(NotEnrolled::OtherCluster));
        let bob = Invitation { agent_id: "bob".parse().unwrap(), ..given.clone() };
        assert_eq!(accept(&given, &proof(&bob, 2, 2), 1), Err(NotEnrolled::OtherClaims));
        let bound = Invitation { kid: Some(key(2).public().kid()), ..given.clone() };
        assert_eq!(accept(&bound, &proof(&bound, 3, 3), 1), Err(NotEnrolled::OtherKey));
        assert!(accept(&bound, &proof(&bound, 2, 2), 1).is_ok());
        let forged = given.sign(&key(9));
        let refused = Invitation::accept(&forged, &good, &key(1), given.aud, 1);
        assert!(matches!(refused, Err(NotEnrolled::Invitation(_))), "{refused:?}");
    }
}
