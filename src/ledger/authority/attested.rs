//! Verifies that a key belongs to an agent. In a cluster with a committee, a voter's key counts only if the registrar
//! attests it and the agent has proved that it has the key. Anyone can check this with the genesis document.

use aegis_crypto::claims::{AgentType, RegistrationClaims};
use aegis_crypto::{Jwk, Jws, JwsError, PublicKey, Signatures, Typ, UncheckedJwk};

use crate::authority::STATEMENT_BYTES_MAX;
use crate::tables::Genesis;
use crate::types::AgentId;

/// A key with the two statements that prove to whom it belongs.
#[derive(Clone, Copy, Debug)]
pub struct BoundKey<'k> {
    pub key: &'k Jwk,
    /// The registrar's signed statement about the key.
    pub attestation: Option<&'k str>,
    /// The same claims, signed with the key itself.
    pub proof: Option<&'k str>,
}

/// A key that belongs to an agent, with further attributes that the registrar attests.
#[derive(Clone, Debug)]
pub struct Attested<'k> {
    pub key: &'k PublicKey,
    pub agent_type: AgentType,
    /// The agent's weight, as the registrar has written it.
    pub weight: String,
    /// The time of the registrar's signature in Unix seconds, if the attestation has one.
    pub iat: Option<i64>,
}

/// The proof that a key belongs to an agent is missing or invalid.
#[derive(Debug, thiserror::Error)]
#[error("the key of {agent} is not shown to be the agent's")]
pub struct UnprovenKey {
    agent: AgentId,
    #[source]
    fault: Box<KeyFault>,
}

#[derive(Debug, thiserror::Error)]
enum KeyFault {
    #[error("there is no {0}")]
    Missing(&'static str),
    #[error("the {what} does not hold")]
    Statement { what: &'static str, source: JwsError },
    #[error("the {what} has {found} as its `{claim}`, expected {expected}")]
    Claim { what: &'static str, claim: &'static str, found: String, expected: String },
}

impl<'k> BoundKey<'k> {
    /// Verifies that the registrar attests this key for the agent, and that the agent has proved that it has the key.
    /// Fails with the first statement that is missing or invalid.
    pub fn verify_for(self, agent: &AgentId, genesis: &Genesis) -> Result<Attested<'k>, UnprovenKey> {
        self.verify_for_with(agent, genesis, &Signatures::default())
    }

    /// Like [`BoundKey::verify_for`], but uses a cache of verified signatures.
    /// Fails in the same cases as [`BoundKey::verify_for`].
    pub(crate) fn verify_for_with(
        self,
        agent: &AgentId,
        genesis: &Genesis,
        signatures: &Signatures,
    ) -> Result<Attested<'k>, UnprovenKey> {
        check(genesis, agent, self, signatures)
            .map_err(|fault| UnprovenKey { agent: agent.clone(), fault: Box::new(fault) })
    }
}

fn check<'k>(
    genesis: &Genesis,
    agent: &AgentId,
    bound: BoundKey<'k>,
    signatures: &Signatures,
) -> Result<Attested<'k>, KeyFault> {
    let public = bound.key.public_key();
    let attestation = claims("attestation", bound.attestation, genesis.registrar(), signatures)?;
    let proof = claims("proof", bound.proof, public, signatures)?;
    let agrees = |what, claim, found: String, expected: String| {
        if found == expected {
            return Ok(());
        }
        Err(KeyFault::Claim { what, claim, found, expected })
    };
    let cluster = genesis.cluster_id().to_string();
    for (what, claims) in [("attestation", &attestation), ("proof", &proof)] {
        agrees(what, "aud", claims.aud.to_string(), cluster.clone())?;
        agrees(what, "agent_id", claims.agent_id.clone(), agent.to_string())?;
        if claims.jwk != *public {
            let (found, expected) = (claims.jwk.kid(), public.kid());
            agrees(what, "jwk", found.to_string(), expected.to_string())?;
        }
    }
    let of = |claims: &RegistrationClaims<UncheckedJwk>| {
        let kind = claims.agent_type.as_str().to_owned();
        (kind, claims.weight.to_string())
    };
    let ((kind, weight), (proved_kind, proved_weight)) = (of(&attestation), of(&proof));
    agrees("proof", "type", proved_kind, kind)?;
    agrees("proof", "weight", proved_weight, weight.clone())?;
    Ok(Attested { key: public, agent_type: attestation.agent_type, weight, iat: attestation.iat })
}

/// Verifies one of the two statements about a key, and returns its claims. The caller must check that the claims name
/// the same key.
fn claims(
    what: &'static str,
    jws: Option<&str>,
    signer: &PublicKey,
    signatures: &Signatures,
) -> Result<RegistrationClaims<UncheckedJwk>, KeyFault> {
    let bad = |source| KeyFault::Statement { what, source };
    let jws = jws.ok_or(KeyFault::Missing(what))?;
    let statement = Jws::parse(jws, Typ::REGISTRATION, STATEMENT_BYTES_MAX).map_err(bad)?;
    statement.verify_with(signer, signatures).map_err(bad)?;
    statement.claims().map_err(bad)
}
