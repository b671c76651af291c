//! Verifies the checkpoint for other tools (`GET /tlog/checkpoint`). Seats sign it again every few seconds, each with the
//! time, so it shows how old a history is.

use aegis_crypto::Digest;
use aegis_crypto::note::{CheckpointBody, Note, NoteKey, SeatKeys, SignatureLine, log_origin};
use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use jiff::Timestamp;

use crate::checkpoint::CheckpointFault;
use crate::epochs::Epochs;

/// A checkpoint that a quorum has cosigned.
#[derive(Clone, Debug)]
pub struct CosignedCheckpoint {
    pub size: u64,
    pub root: Digest,
    /// A quorum of the seats has signed at this time or later, so no minority can make an old checkpoint look new.
    pub signed_at: Timestamp,
    /// The note, with the signatures of seats only.
    pub note: Note,
}

/// Reads a checkpoint of this incarnation's log, and checks that a quorum of the newest committee has cosigned it.
///
/// # Errors
/// The text is not a checkpoint of this log, or no quorum has cosigned it.
pub fn verify_cosigned(epochs: &Epochs, incarnation: u64, text: &[u8]) -> Result<CosignedCheckpoint, CheckpointFault> {
    let note = Note::parse(text).map_err(CheckpointFault::Note)?;
    let body = CheckpointBody::parse(note.text()).map_err(CheckpointFault::Body)?;
    let (cluster, newest) = (epochs.cluster(), epochs.newest());
    let expected = log_origin(&cluster, incarnation);
    if body.origin() != expected {
        let found = body.origin().to_owned();
        return Err(CheckpointFault::Origin { found, expected });
    }
    let (mut keys, mut lines, mut times) = (Vec::new(), Vec::new(), Vec::new());
    for seat in &newest.seats {
        let (name, key) = (seat.name.clone(), *seat.public_key.public_key());
        let SeatKeys { log, seat } = SeatKeys::new(&cluster, incarnation, name.as_str(), key)
            .map_err(|source| CheckpointFault::SeatName { name, source })?;
        times.extend(line_of(&note, &seat).and_then(time_of));
        lines.extend([&log, &seat].map(|key| line_of(&note, key).cloned()));
        keys.extend([log, seat]);
    }
    note.verify(&keys).map_err(CheckpointFault::Signatures)?;
    times.sort_unstable();
    let quorum = newest.committee.seats().quorum();
    let signed_at = times.iter().rev().take(quorum.into()).next_back();
    let Some(&signed_at) = signed_at.filter(|_| times.len() >= quorum.into()) else {
        return Err(CheckpointFault::Quorum { found: times.len(), epoch: newest.committee.epoch(), quorum });
    };
    let lines = lines.into_iter().flatten().collect();
    Ok(CosignedCheckpoint {
        size: body.size(),
        root: *body.root(),
        signed_at,
        note: Note::new(note.text().to_owned(), lines).map_err(CheckpointFault::Note)?,
    })
}

fn line_of<'n>(note: &'n Note, key: &NoteKey) -> Option<&'n SignatureLine> {
    note.signatures().iter().find(|line| line.name() == key.name() && line.key_id() == key.id())
}

/// A cosignature begins with 4 bytes of the key's id, and 8 bytes of the time in Unix seconds.
fn time_of(line: &SignatureLine) -> Option<Timestamp> {
    let bytes = STANDARD.decode(line.to_string().rsplit(' ').next()?).ok()?;
    let seconds = i64::from_be_bytes(*bytes.get(4..)?.first_chunk()?);
    Timestamp::from_second(seconds).ok()
}

#[cfg(test)]
mod tests {
    use aegis_crypto::note::cosigned_text;
    use aegis_testkit::{MadeLog, secret};

    use super::*;

    /// A checkpoint of incarnation 7 that each of these seats has cosigned at a time. Seat 9 is a stranger.
    fn signed_at(signers: &[(u8, u64)], incarnation: u64) -> Result<(i64, usize), CheckpointFault> {
        let genesis = MadeLog::new(4).genesis;
        let cluster = genesis.cluster_id();
        let body = CheckpointBody::new(log_origin(&cluster, 7), 1, Digest::ZERO, Vec::new());
        let text = body.unwrap().to_text();
        let lines = signers.iter().map(|&(seat, time_s)| {
            let key = secret(seat.into());
            let keys = SeatKeys::new(&cluster, 7, &format!("node-{seat}"), key.public()).unwrap();
            let signature = key.sign(cosigned_text(&text, time_s).as_bytes());
            keys.seat.line_at(time_s, &signature)
        });
        let note = Note::new(text.clone(), lines.collect()).unwrap().to_text();
        let epochs = Epochs::of(&genesis, Vec::new()).unwrap();
        let head = verify_cosigned(&epochs, incarnation, note.as_bytes())?;
        Ok((head.signed_at.as_second(), head.note.signatures().len()))
    }

    #[test]
    fn only_a_quorum_can_make_a_checkpoint_newer() {
        let all = [(1, 900), (2, 30), (3, 20), (4, 10), (9, 900)];
        assert_eq!(signed_at(&all, 7).unwrap(), (20, 4));
        let repeated = signed_at(&[(1, 5), (1, 6), (2, 5), (9, 5)], 7);
        assert!(matches!(repeated, Err(CheckpointFault::Quorum { found: 2, .. })));
        assert!(matches!(signed_at(&all, 8), Err(CheckpointFault::Origin { .. })));
    }
}
