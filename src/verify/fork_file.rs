//! Verifies the file of a fork proof check by check.

use crate::checks::{Checks, VerifyError};
use crate::committee_chain::CommitteeChain;
use crate::fork::{ForkProof, ProvenFork};

/// Verifies the file of a fork proof, and reports the checks.
///
/// # Errors
/// The file does not prove a fork, or cannot be verified with these committees.
pub fn verify_fork(checks: &mut Checks<'_>, known: &CommitteeChain, file: &[u8]) -> Result<ProvenFork, VerifyError> {
    let verified = ForkProof::parse(file).and_then(|proof| proof.verify(known));
    let fork = verified.map_err(|fault| match fault.unknown_epoch() {
        Some((epoch, newest)) => VerifyError::UnknownEpoch { epoch, newest },
        None => checks.fails("fork proof", fault),
    })?;
    let [first, other] = &fork.signers;
    checks.holds(format_args!("one history: signed by {first}"))?;
    checks.holds(format_args!("the other history: signed by {other}"))?;
    checks.holds(format_args!("both belong to incarnation {}, and differ in {}", fork.incarnation, fork.conflict))?;
    Ok(fork)
}
