//! Signed assertions that are not votes: an objection asserts that a closing omits a ballot, and a complaint asserts
//! that a Raft leader does not do its work.
//!
//! An assertion cannot contradict a vote or another assertion, so it is not written to disk before it is signed. Each
//! kind has its own payload type, so a signature of one kind is not valid for another kind or for a vote.

use aegis_crypto::{Committee, Digest, SeatNo, dsse};

use crate::guard::{Disk, Guard, GuardSignError};
use crate::ids::Scope;
use crate::proof::verify_one;
use crate::signature::Signature;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Assertion {
    /// A closing omits a ballot that this validator has.
    Objection,
    /// The Raft leader drops ballots, delays closings or has a wrong clock.
    Complaint,
}

impl Assertion {
    const fn payload_type(self) -> &'static str {
        match self {
            Self::Objection => "application/vnd.aegis.objection.v1",
            Self::Complaint => "application/vnd.aegis.complaint.v1",
        }
    }

    const fn domain(self) -> &'static str {
        match self {
            Self::Objection => "aegis/pbft/objection/1",
            Self::Complaint => "aegis/pbft/complaint/1",
        }
    }

    /// The signature covers the scope and the digest of the subject.
    fn signed_bytes(self, scope: &Scope, subject: &Digest) -> Vec<u8> {
        let digest = scope.hasher(self.domain()).digest(subject).finish();
        dsse::pae(self.payload_type(), digest.as_bytes())
    }

    /// Returns true if the seat signed this assertion about the subject in this scope.
    pub fn is_signed(
        self,
        scope: &Scope,
        committee: &Committee,
        subject: &Digest,
        (seat, signature): (SeatNo, &Signature),
    ) -> bool {
        let bytes = self.signed_bytes(scope, subject);
        verify_one(committee, seat, &bytes, signature).is_ok()
    }
}

impl<D: Disk> Guard<D> {
    /// Signs an assertion about a subject.
    /// Fails if a write to disk failed before.
    pub fn assert(&self, assertion: Assertion, subject: &Digest) -> Result<Signature, GuardSignError<D::Error>> {
        if self.has_failed() {
            return Err(GuardSignError::Failed);
        }
        Ok(self.sign_bytes(&assertion.signed_bytes(self.safety().scope(), subject)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{Seat, committee, scope};

    #[test]
    fn a_signature_is_valid_for_one_assertion_subject_scope_and_seat() {
        let (committee, scope) = (committee(4), scope());
        let subject = Digest::of("subject");
        let sign = |scope: &Scope| Assertion::Objection.signed_bytes(scope, &subject);
        let signature = Seat::signing(1).sign(sign);
        let is_valid = |assertion: Assertion, scope: &Scope, subject: &Digest, seat| {
            assertion.is_signed(scope, &committee, subject, (SeatNo(seat), &signature))
        };
        assert!(is_valid(Assertion::Objection, &scope, &subject, 1));
        assert!(!is_valid(Assertion::Complaint, &scope, &subject, 1));
        assert!(!is_valid(Assertion::Objection, &scope, &Digest::of("other"), 1));
        assert!(!is_valid(Assertion::Objection, &scope, &subject, 2));
        assert!(!is_valid(Assertion::Objection, &scope, &subject, 9));
        let later = Scope { epoch: scope.epoch + 1, ..scope };
        assert!(!is_valid(Assertion::Objection, &later, &subject, 1));
    }
}
