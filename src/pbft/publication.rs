//! Publishes the state of the transparency log in the format of public log tools: without extension lines, signed in
//! the name of the log (<https://c2sp.org/tlog-checkpoint>), and cosigned by each seat as a witness
//! (<https://c2sp.org/tlog-cosignature>).
//!
//! A log must never sign two contradicting states. A seat therefore signs only its stable checkpoint: a quorum has
//! signed this checkpoint, it is on the seat's own disk, and it never goes back to an earlier state.

use aegis_crypto::note::{CheckpointBody, Note, SeatKeys, cosigned_text, log_origin};

use crate::guard::{Disk, Guard, GuardSignError};
use crate::ids::Scope;
use crate::normal_case::Head;
use crate::signature::Signature;

impl Scope {
    /// The text that the log publishes for a head.
    fn published(&self, head: &Head) -> CheckpointBody {
        let origin = log_origin(&self.cluster, self.incarnation);
        CheckpointBody::new(origin, head.tree_size, head.tree_root, Vec::new())
            .expect("the origin has only letters, digits and slashes")
    }
}

impl<D: Disk> Guard<D> {
    /// Signs the stable checkpoint for publication, if there is one: in the name of the log, and as
    /// a cosigner at the time `time_s`, in seconds since 1970.
    /// Fails if a write to disk failed before.
    pub fn publish(&self, keys: &SeatKeys, time_s: u64) -> Result<Option<Note>, GuardSignError<D::Error>> {
        if self.has_failed() {
            return Err(GuardSignError::Failed);
        }
        let Some(stable) = self.safety().stable() else {
            return Ok(None);
        };
        let text = self.safety().scope().published(stable.head()).to_text();
        let Signature(signature) = self.sign_bytes(text.as_bytes());
        let Signature(cosignature) = self.sign_bytes(cosigned_text(&text, time_s).as_bytes());
        let lines = vec![keys.log.line(&signature), keys.seat.line_at(time_s, &cosignature)];
        Ok(Some(Note::new(text, lines).expect("a checkpoint's text and two lines make a note")))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;
    use std::convert::Infallible;

    use super::*;
    use crate::draft::Draft;
    use crate::safety::SafetyWrite;
    use crate::testing::{Seat, committee, head, key, scope, stable};

    struct NoDisk;

    impl Disk for NoDisk {
        type Error = Infallible;

        fn write(&mut self, _: Vec<SafetyWrite>) -> Result<(), Infallible> {
            Ok(())
        }
    }

    #[test]
    fn a_seat_publishes_only_the_stable_checkpoint() {
        let (scope, committee) = (scope(), committee(4));
        let mut guard = Guard::open(key(1), scope, committee.clone(), &[], NoDisk).unwrap();
        let public = key(1).public();
        let keys = SeatKeys::new(&scope.cluster, scope.incarnation, "n2", public).unwrap();
        let signed = Draft::Checkpoint { head: head(9, "tree") };
        guard.sign(vec![signed]).unwrap();
        assert_eq!(guard.publish(&keys, 7).unwrap(), None, "a checkpoint was published that no quorum has signed");

        let stable = stable(&committee, Seat::signing, head(9, "tree"));
        guard.sign(vec![Draft::Stable { stable }]).unwrap();
        let note = guard.publish(&keys, 7).unwrap().unwrap();
        let body = CheckpointBody::parse(note.text()).unwrap();
        assert_eq!(body, scope.published(&head(9, "tree")));
        assert_eq!(body.extensions(), [""; 0]);
        let both = [keys.log, keys.seat];
        assert_eq!(note.verify(&both), Ok(BTreeSet::from([&both[0], &both[1]])));
    }
}
