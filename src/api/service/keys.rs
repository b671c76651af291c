//! Finds the keys with which signed statements are verified.
//!
//! Reading an agent can take as long as verifying a signature, so keys are cached by thumbprint. A
//! cached key cannot make the node accept a ballot or proposal that the ledger would refuse: a thumbprint always
//! identifies the same key, no two agents share a key, and the ledger compares it with the agent's current keys. Orders
//! are different: in a cluster without a committee, nobody checks their key again after this node, so it is read from
//! the ledger each time.

use aegis_crypto::{Jws, JwsError, Kid, PublicKey, Typ};
use aegis_ledger::{AgentId, Archive, ArchiveError, JTI_BYTES_MAX, Refusal, STATEMENT_BYTES_MAX, query};

use super::recent::Recent;
use super::{CallerIdentity, Service};
use crate::backend::Consistency;
use crate::problem::Problem;

/// A cache of agents' keys, by thumbprint. A key takes about 300 bytes.
#[derive(Default)]
pub(super) struct KeyCache(Recent<Kid, (AgentId, PublicKey)>);

impl KeyCache {
    /// The agent's key with this thumbprint.
    fn get(&self, agent: &AgentId, kid: &Kid) -> Option<PublicKey> {
        self.0.get(kid).and_then(|(owner, key)| (owner == *agent).then_some(key))
    }

    fn insert(&self, agent: AgentId, kid: Kid, key: PublicKey) {
        self.0.insert(kid, (agent, key));
    }
}

/// The agent and key that a signed statement names as its signer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ClaimedSigner {
    pub(super) agent: AgentId,
    pub(super) kid: Kid,
}

/// The key of a statement's signer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SignerKey {
    /// The agent has this key.
    Known(PublicKey),
    /// There is no such agent.
    UnknownAgent,
    /// The agent has no key with this thumbprint. The value is the thumbprint of its current key.
    OtherKey(Kid),
}

impl SignerKey {
    pub(super) fn read(archive: &dyn Archive, signer: &ClaimedSigner) -> Result<Self, ArchiveError> {
        Ok(match query::agent(archive, &signer.agent)? {
            None => Self::UnknownAgent,
            Some(agent) => match agent.bound_key(&signer.kid) {
                Some(bound) => Self::Known(bound.key.into()),
                None => Self::OtherKey(agent.kid),
            },
        })
    }

    /// Returns the key, or an error if the agent or the key is unknown.
    pub(super) fn known(
        self,
        signer: &ClaimedSigner,
        unknown: impl FnOnce(String) -> Refusal,
    ) -> Result<PublicKey, Refusal> {
        match self {
            Self::Known(key) => Ok(key),
            Self::UnknownAgent => Err(unknown(signer.agent.to_string())),
            Self::OtherKey(current) => Err(Refusal::other_key(signer.kid, current)),
        }
    }
}

impl Service {
    pub(super) async fn signer_key(
        &self,
        identity: &CallerIdentity,
        signer: &ClaimedSigner,
    ) -> Result<SignerKey, Problem> {
        if let Some(key) = self.keys.get(&signer.agent, &signer.kid) {
            return Ok(SignerKey::Known(key));
        }
        // Reading one agent takes less time than handing the read to another thread.
        let view = self.backend.view(Consistency::Stale).await?;
        let SignerKey::Known(key) = SignerKey::read(&*view.archive, signer)? else {
            return self.present_key(identity, signer).await;
        };
        self.keys.insert(signer.agent.clone(), signer.kid, key);
        Ok(SignerKey::Known(key))
    }

    /// The key of a signer according to the cluster's latest state.
    pub(super) async fn present_key(
        &self,
        identity: &CallerIdentity,
        signer: &ClaimedSigner,
    ) -> Result<SignerKey, Problem> {
        let found = self.look_up_in(identity, Consistency::Linearizable, vec![signer.clone()]);
        let key = found.await?.into_iter().next();
        Ok(key.unwrap_or(SignerKey::UnknownAgent))
    }

    /// The keys of several signers, in order.
    pub(super) async fn signer_keys(
        &self,
        identity: &CallerIdentity,
        signers: Vec<ClaimedSigner>,
    ) -> Result<Vec<SignerKey>, Problem> {
        let mut keys: Vec<Option<SignerKey>> = signers
            .iter()
            .map(|signer| self.keys.get(&signer.agent, &signer.kid))
            .map(|key| key.map(SignerKey::Known))
            .collect();
        let missing: Vec<ClaimedSigner> =
            signers.into_iter().zip(&keys).filter(|(_, key)| key.is_none()).map(|(signer, _)| signer).collect();
        if !missing.is_empty() {
            let found = self.look_up(identity, missing).await?;
            for (slot, key) in keys.iter_mut().filter(|key| key.is_none()).zip(found) {
                *slot = Some(key);
            }
        }
        let keys = keys.into_iter().map(|key| key.unwrap_or(SignerKey::UnknownAgent));
        Ok(keys.collect())
    }

    /// Looks up signers in the state of this node. If some are missing, looks up all in the cluster's latest state:
    /// they may have just been registered on another node.
    async fn look_up(&self, identity: &CallerIdentity, signers: Vec<ClaimedSigner>) -> Result<Vec<SignerKey>, Problem> {
        let found = self.look_up_in(identity, Consistency::Stale, signers.clone()).await?;
        if found.iter().all(|key| matches!(key, SignerKey::Known(_))) {
            return Ok(found);
        }
        self.look_up_in(identity, Consistency::Linearizable, signers).await
    }

    async fn look_up_in(
        &self,
        identity: &CallerIdentity,
        consistency: Consistency,
        signers: Vec<ClaimedSigner>,
    ) -> Result<Vec<SignerKey>, Problem> {
        let view = self.backend.view(consistency).await?;
        let found = self.off_thread(identity.holder(), view, move |archive| {
            let look_up = |signer: ClaimedSigner| {
                let key = SignerKey::read(archive, &signer)?;
                Ok((signer, key))
            };
            signers.into_iter().map(look_up).collect::<Result<Vec<_>, _>>()
        });
        let keys = found.await?.into_iter().map(|(signer, key)| {
            if let SignerKey::Known(key) = key {
                self.keys.insert(signer.agent, signer.kid, key);
            }
            key
        });
        Ok(keys.collect())
    }
}

/// Parses a signed statement.
pub(super) fn parse(jws: &str, typ: Typ) -> Result<Jws<'_>, Refusal> {
    Jws::parse(jws, typ, STATEMENT_BYTES_MAX).map_err(bad_signature)
}

/// Checks the length of a `jti`, which identifies a request.
pub(super) fn check_jti(jti: &str) -> Result<(), Problem> {
    if (1..=JTI_BYTES_MAX).contains(&jti.len()) {
        return Ok(());
    }
    let reason = format!("it has {} bytes, but it must have 1 to {JTI_BYTES_MAX}", jti.len());
    Err(Problem::invalid_field("jti", reason))
}

/// The refusal of a statement that is malformed or has a wrong signature.
pub(super) fn bad_signature(error: JwsError) -> Refusal {
    Refusal::bad_signature(&error)
}

#[cfg(test)]
mod tests {
    use aegis_crypto::SecretKey;

    use super::*;

    fn key(seed: u32) -> PublicKey {
        let mut bytes = [0; 32];
        bytes[..4].copy_from_slice(&seed.to_be_bytes());
        SecretKey::from_seed(&bytes).public()
    }

    #[test]
    fn a_cached_key_belongs_to_one_agent() {
        let known = KeyCache::default();
        let (alice, bob): (AgentId, AgentId) = ("alice".parse().unwrap(), "bob".parse().unwrap());
        let key = key(1);
        assert_eq!(known.get(&alice, &key.kid()), None);
        known.insert(alice.clone(), key.kid(), key);
        assert_eq!(known.get(&alice, &key.kid()), Some(key));
        assert_eq!(known.get(&bob, &key.kid()), None);
    }
}
