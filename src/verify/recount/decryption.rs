//! Checks the decryption of a secret vote.

use aegis_answers::bundle::Bundle;
use aegis_answers::proposals::{BundleDecryption, SECRET_VOTE};
use aegis_crypto::Signatures;
use aegis_ledger::{Decryption, Outcome, Recounted, Statement};

use crate::checks::{Checks, VerifyError};
use crate::epochs::{Decision, Epochs};
use crate::fault::CheckFault;

/// Returns the recount with the decrypted numbers of votes. Returns it unchanged if nothing was decrypted.
/// `outcome` is the certified one.
pub(crate) fn check(
    checks: &mut Checks<'_>,
    head: &Bundle,
    epochs: &Epochs,
    outcome: Outcome,
    recounted: Recounted,
) -> Result<Recounted, VerifyError> {
    if recounted.terms.frozen.joint_key.is_none() {
        return match head.decryption {
            None => Ok(recounted),
            Some(_) => Err(checks.fails("decryption", CheckFault::NotSecret)),
        };
    }
    if !head.evidence.is_empty() {
        return Err(checks.fails("evidence", CheckFault::SecretEvidence));
    }
    checks.holds(format_args!(
        "encryption: {} proofs show that each voter has encrypted a valid choice",
        recounted.ballots_count
    ))?;
    checks.lacks(format_args!("{SECRET_VOTE}"))?;
    let Some(decryption) = &head.decryption else {
        return Ok(recounted);
    };
    if outcome == Outcome::Contested {
        return Err(checks.fails("decryption", CheckFault::ContestedDecryption));
    }
    let sealed = epochs.verify(decryption.sealed.as_bytes());
    let sealed = checks.check("sealed ballots", sealed, Decision::signed_by)?;
    let decrypted = decrypt(decryption, sealed.statement, epochs, recounted);
    checks.check("decryption", decrypted, |_| {
        format!(
            "{} seats have proved their partial decryptions of the sum of these ballots, with a key that the \
             committee has confirmed",
            decryption.partial_decryptions.len()
        )
    })
}

fn decrypt(
    decryption: &BundleDecryption,
    sealed: Statement,
    epochs: &Epochs,
    recounted: Recounted,
) -> Result<Recounted, CheckFault> {
    let joint_key = decryption.key_certificate.clone().certificate().ok_or(CheckFault::KeySignature)?;
    let committee = &epochs.committee(joint_key.id.epoch)?.committee;
    let decryption = Decryption {
        joint_key,
        sealed,
        shares: decryption.shares.clone(),
        partial_decryptions: decryption.partial_decryptions.clone(),
    };
    Ok(recounted.decrypt(&decryption, committee, &Signatures::default())?)
}
