//! The names of a cluster's transparency log and of the committee members that sign for it, as used by public log
//! tools.

use super::{NameError, NoteKey};
use crate::digest::Digest;
use crate::key::PublicKey;

/// Returns the name of the log. A restore starts a new incarnation with its own log. The restored log may lack entries
/// that were already published, so if it had the old name, it would look like a forged version of the old log.
pub fn log_origin(cluster: &Digest, incarnation: u64) -> String {
    format!("aegis/{cluster}/incarnation/{incarnation}")
}

/// Returns the name under which a seat signs notes.
pub fn seat_key_name(cluster: &Digest, seat: &str) -> String {
    format!("aegis/{cluster}/{seat}")
}

/// The two names with which a seat signs a checkpoint, with the same key. Verifiers accept a checkpoint that is signed
/// in the name of the log. They count the cosigners to see whether a quorum has signed it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SeatKeys {
    /// The key that signs in the name of the log.
    pub log: NoteKey,
    /// The key that signs in the name of the seat, as a cosigner.
    pub seat: NoteKey,
}

impl SeatKeys {
    /// Creates the keys of the seat called `name`.
    /// Fails if `name` is not allowed in a note.
    pub fn new(cluster: &Digest, incarnation: u64, name: &str, key: PublicKey) -> Result<Self, NameError> {
        Ok(Self {
            log: NoteKey::new(log_origin(cluster, incarnation), key)?,
            seat: NoteKey::cosigner(seat_key_name(cluster, name), key)?,
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::SecretKey;
    use crate::note::{CheckpointBody, Note, VerifyNoteError, cosigned_text};

    /// A checkpoint that was signed at the time 1,766,000,000 (Unix seconds) with the key whose seed is all zeros, as
    /// the log and as a cosigner. The checkpoint and the keys were created with `aics-tlog` from PyPI.
    const CHECKPOINT: &str = "\
aegis/164cf1ca8391532e4f239c556c0c19589ae8877cb25ecfaf0b310c6c3713ba1f/incarnation/7
3
rra8/idLcKFPsGel5VeCZNsPqbUa9eC6FZFY8yngbnc=

\u{2014} aegis/164cf1ca8391532e4f239c556c0c19589ae8877cb25ecfaf0b310c6c3713ba1f/incarnation/7 \
    NAMk5iXbQOKuMkUIufFYwEejI/VIgU7XcZzJSLJyUltqgnAzv6TBEToztV6eBpWT3kmTYYY9q7vu/7vGM8MAGzXjSA8=
\u{2014} aegis/164cf1ca8391532e4f239c556c0c19589ae8877cb25ecfaf0b310c6c3713ba1f/seat-0 \
    BYkG/QAAAABpQwWAynoFMzGtmUx0jFvSFo0boNNBOoohbx5RStbLStHMOAI1M/y0yU4k28Q8lSPvVGJ7Y+X79CrlYmFw\
    ut3q0ZuPDA==
";
    const VKEYS: [&str; 2] = [
        "aegis/164cf1ca8391532e4f239c556c0c19589ae8877cb25ecfaf0b310c6c3713ba1f/incarnation/7+\
         340324e6+ATtqJ7zOtqQtYqOo0CpvDXNlMhV3HeJDpjrASKGLWdop",
        "aegis/164cf1ca8391532e4f239c556c0c19589ae8877cb25ecfaf0b310c6c3713ba1f/seat-0+\
         058906fd+BDtqJ7zOtqQtYqOo0CpvDXNlMhV3HeJDpjrASKGLWdop",
    ];

    #[test]
    fn the_bytes_of_a_published_checkpoint_are_stable() {
        let secret = SecretKey::from_seed(&[0; 32]);
        let cluster = "164cf1ca8391532e4f239c556c0c19589ae8877cb25ecfaf0b310c6c3713ba1f";
        let cluster = cluster.parse().unwrap();
        let SeatKeys { log, seat } = SeatKeys::new(&cluster, 7, "seat-0", secret.public()).unwrap();
        assert_eq!([log.vkey(), seat.vkey()], VKEYS);
        let root = "aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77";
        let body = CheckpointBody::new(log_origin(&cluster, 7), 3, root.parse().unwrap(), vec![]);
        let (text, time_s) = (body.unwrap().to_text(), 1_766_000_000);
        let signature = secret.sign(text.as_bytes());
        let cosignature = secret.sign(cosigned_text(&text, time_s).as_bytes());
        let note = |lines| Note::new(text.clone(), lines).unwrap();
        let whole = note(vec![log.line(&signature), seat.line_at(time_s, &cosignature)]);
        assert_eq!(whole.to_text(), CHECKPOINT);

        let both = [log.clone(), seat.clone()];
        assert_eq!(whole.verify(&both).unwrap().len(), 2);
        // The lines have a wrong time, no time, or one kind of signature in place of the other.
        for line in [
            seat.line_at(time_s + 1, &cosignature),
            seat.line(&cosignature),
            seat.line_at(time_s, &signature),
            log.line(&cosignature),
        ] {
            let refusal = note(vec![line]).verify(&both).unwrap_err();
            assert!(matches!(refusal, VerifyNoteError::BadSignature { .. }), "{refusal}");
        }
    }
}
