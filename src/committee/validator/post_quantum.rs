//! Announces the seat's quantum-safe key, signs the lists of these keys, and cosigns checkpoints with it.

use std::time::{Duration, Instant};

use aegis_crypto::note::{CheckpointBody, Note, PostQuantumCosigner, PostQuantumSecret};
use aegis_ledger::{Command, query};
use tokio::task::JoinHandle;

use super::ValidatorLoop;
use crate::error::ValidatorError;
use crate::notice::CommitteeNotice;
use crate::published::PublishedHead;

/// The shortest time between two looks at the keys in the tables.
const READ_EVERY: Duration = Duration::from_millis(250);

/// The state of a seat after an operator has started quantum-safe checkpoints.
pub(super) struct PostQuantumSeat {
    secret: PostQuantumSecret,
    /// The key of each seat, in the order of the seats.
    cosigners: Vec<Option<PostQuantumCosigner>>,
    pub(super) published: PublishedHead,
    /// The task that submits the seat's last message.
    submission: Option<JoinHandle<()>>,
}

impl PostQuantumSeat {
    /// Replaces the Ed25519 cosignature of the seat's own checkpoint by a quantum-safe one.
    fn cosign(&self, seat: u8, head: &Note, time_s: u64) -> Option<Note> {
        let cosigner = self.cosigners.get(usize::from(seat))?.as_ref()?;
        let body = CheckpointBody::parse(head.text()).ok()?;
        let cosignature = self.secret.cosign(cosigner, &body, time_s)?;
        let lines = vec![head.signatures().first()?.clone(), cosignature];
        Note::new(head.text().to_owned(), lines).ok()
    }
}

impl ValidatorLoop {
    /// Reads the announced keys after a change of the ledger, and submits what the ledger still lacks from this seat.
    pub(super) fn tend_post_quantum_keys(&mut self) -> Result<(), ValidatorError> {
        let (now, context) = (Instant::now(), &self.context);
        let session = self.session.as_mut();
        let Some(session) = session.filter(|it| !it.are_keys_settled && it.read_keys_at <= now) else {
            return Ok(());
        };
        session.read_keys_at = now + READ_EVERY;
        let view = context.store.view();
        let Some(keys) = query::post_quantum_keys(&view)? else {
            session.are_keys_settled = true;
            return Ok(());
        };
        let (cluster, record) = (&session.scope.cluster, &session.record);
        let seat = session.post_quantum.get_or_insert_with(|| PostQuantumSeat {
            secret: PostQuantumSecret::derive(&context.key, cluster),
            cosigners: Vec::new(),
            published: PublishedHead::new(&session.scope, record, session.committee.seats().quorum()),
            submission: None,
        });
        let cosigners: Vec<_> = record.seats.iter().map(|it| keys.cosigner(cluster, it)).collect();
        if cosigners != seat.cosigners {
            seat.cosigners = cosigners;
            session.sign_head_at = now;
        }
        if seat.submission.as_ref().is_some_and(|it| !it.is_finished()) {
            return Ok(());
        }
        let Some(step) = keys.next_step(&view, cluster, record, (&context.key, &seat.secret))? else {
            session.are_keys_settled = true;
            return Ok(());
        };
        let submitted = context.recorder.contribute(Command::PostQuantum(step));
        seat.submission = Some(context.runtime.spawn(async move {
            if let Err(error) = submitted.await {
                tracing::debug!(%error, "a message about quantum-safe keys is not recorded yet");
            }
        }));
        Ok(())
    }

    /// Cosigns a checkpoint that this seat has just signed. Released nodes and mirrors expect exactly two lines of each
    /// seat, so the result is a note of its own.
    pub(super) fn cosign_head(&mut self, head: &Note, time_s: u64) -> Result<(), ValidatorError> {
        let session = self.session.as_ref();
        let cosigned = session.and_then(|it| it.post_quantum.as_ref()?.cosign(it.me.0, head, time_s));
        if let Some(note) = cosigned {
            let notice = CommitteeNotice::PostQuantumHead(&note.to_text()).encode();
            self.context.notices.send(None, &notice);
            self.receive_cosigned_head(note)?;
        }
        Ok(())
    }

    /// Handles a checkpoint with a seat's quantum-safe cosignature.
    pub(super) fn receive_cosigned_head(&mut self, note: Note) -> Result<(), ValidatorError> {
        let Some(session) = &mut self.session else {
            return Ok(());
        };
        // The sender may have announced its key since the last look at the tables.
        let seat = session.post_quantum.as_ref();
        if seat.is_none_or(|seat| seat.cosigners.contains(&None)) {
            (session.read_keys_at, session.are_keys_settled) = (Instant::now(), false);
            self.tend_post_quantum_keys()?;
        }
        let session = self.session.as_mut();
        if let Some(seat) = session.and_then(|session| session.post_quantum.as_mut())
            && let Err(why) = seat.published.add_cosigned(note, &seat.cosigners)
        {
            self.context.observer.dropped(why, 1);
        }
        Ok(())
    }
}
