//! Checks the parts of a ballot that need no other ballot. This can run on any core, before the ballot is counted.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use aegis_answers::bundle::BundleBallot;
use aegis_crypto::claims::AgentType;
use aegis_crypto::{Fingerprint, Signatures, VerifiedSignatures};
use aegis_ledger::{Attested, BallotFault, FrozenTerms, Genesis, RecountError, SignedBallot};

use crate::fault::CheckFault;

/// A ballot whose key is proven to belong to the voter.
pub(crate) struct PreparedBallot {
    pub(crate) form: BundleBallot,
    agent_type: AgentType,
    weight: String,
    iat: Option<i64>,
}

impl PreparedBallot {
    pub(crate) fn new(
        number: u64,
        form: BundleBallot,
        genesis: &Genesis,
        terms: &FrozenTerms,
        signatures: &Signatures,
    ) -> Result<Self, CheckFault> {
        let signed = SignedBallot::parse(&form.jws).map_err(|refusal| RecountError::Ballot {
            number,
            fault: Box::new(BallotFault::Form(refusal)),
        })?;
        let attested = form
            .key
            .bound()
            .verify_for(&signed.ballot().voter, genesis)?;
        // An invalid signature or proof is not remembered. The count verifies it again and reports it, unless it finds
        // another fault first.
        signed
            .statement()
            .verify_with(attested.key, signatures)
            .ok();
        terms
            .verify_ahead(genesis.cluster_id(), signed.ballot(), signatures)
            .ok();
        let (agent_type, weight, iat) = (attested.agent_type, attested.weight, attested.iat);
        Ok(Self {
            form,
            agent_type,
            weight,
            iat,
        })
    }

    pub(crate) fn attested(&self) -> Attested<'_> {
        Attested {
            key: self.form.key.public_key.public_key(),
            agent_type: self.agent_type,
            weight: self.weight.clone(),
            iat: self.iat,
        }
    }
}

/// A store of verified signatures. Each one is remembered until the count asks for it once.
pub(crate) fn verified_ahead() -> Signatures {
    Signatures::of(Arc::new(VerifiedAhead::default()))
}

#[derive(Default)]
struct VerifiedAhead(Mutex<BTreeSet<Fingerprint>>);

impl VerifiedAhead {
    // No operation can leave the set incomplete, so a poisoned lock does no harm.
    fn lock(&self) -> MutexGuard<'_, BTreeSet<Fingerprint>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl VerifiedSignatures for VerifiedAhead {
    fn is_verified(&self, signature: &Fingerprint) -> bool {
        self.lock().remove(signature)
    }

    fn remember(&self, signature: Fingerprint) {
        self.lock().insert(signature);
    }
}
