//! Checks the parts of a ballot that need no other ballot. This can run on any core, before the ballot is counted.

use aegis_answers::bundle::BundleBallot;
use aegis_crypto::claims::AgentType;
use aegis_crypto::{Fingerprint, Signatures};
use aegis_ledger::{Attested, BallotFault, FrozenTerms, Genesis, RecountError, SignedBallot};

use crate::fault::CheckFault;
use crate::memory::VerifierMemory;

/// A ballot whose key is proven to belong to the voter.
pub(crate) struct PreparedBallot {
    pub(crate) form: BundleBallot,
    pub(crate) signed: SignedBallot,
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
        memory: &VerifierMemory,
    ) -> Result<Self, CheckFault> {
        let signed = SignedBallot::parse(&form.jws)
            .map_err(|refusal| RecountError::Ballot { number, fault: Box::new(BallotFault::Form(refusal)) })?;
        let (voter, key) = (&signed.ballot().voter, &form.key);
        let input = serde_json::to_vec(&(genesis.cluster_id(), voter, key)).expect("a key has only text keys");
        let (agent_type, weight, iat) = memory.keys.or_checked(Fingerprint::of(input), || {
            key.bound().verify_for(voter, genesis).map(|attested| (attested.agent_type, attested.weight, attested.iat))
        })?;
        // An invalid signature or proof is not remembered. The count verifies it again and reports it, unless it finds
        // another fault first.
        let signatures = &Signatures::default();
        signed.verify(key.public_key.public_key(), signatures).ok();
        terms.verify_ahead(genesis.cluster_id(), &signed, None, signatures).ok();
        Ok(Self { form, signed, agent_type, weight, iat })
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
