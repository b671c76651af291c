//! Publishes signed checkpoints of the audit log.

use std::time::{Duration, Instant, SystemTime, UNIX_EPOCH};

use aegis_crypto::note::Note;

use super::ValidatorLoop;
use crate::error::ValidatorError;
use crate::notice::CommitteeNotice;

/// How often a seat signs the same checkpoint again. Nodes that were not running receive it then, and its new time
/// shows readers that the log is still maintained.
const SIGNED_EVERY: Duration = Duration::from_secs(10);

impl ValidatorLoop {
    /// Signs the newest stable state of the audit log as a checkpoint when this is due, and sends the checkpoint to the
    /// other seats.
    pub(super) fn sign_head(&mut self) -> Result<(), ValidatorError> {
        let now = Instant::now();
        let Some(session) = self.session.as_mut().filter(|session| session.sign_head_at <= now) else {
            return Ok(());
        };
        session.sign_head_at = now + SIGNED_EVERY;
        let Some(keys) = session.published.keys(session.me.0) else {
            return Ok(());
        };
        let since_epoch = SystemTime::now().duration_since(UNIX_EPOCH);
        let time_s = since_epoch.unwrap_or_default().as_secs();
        if let Some(note) = session.validator.guard().publish(keys, time_s)? {
            let notice = CommitteeNotice::Head(&note.to_text()).encode();
            self.context.notices.send(None, &notice);
            self.cosign_head(&note, time_s)?;
            self.receive_head(note);
        }
        Ok(())
    }

    /// Handles a checkpoint that another seat has signed.
    pub(super) fn receive_head(&mut self, note: Note) {
        if let Some(session) = &mut self.session
            && let Err(why) = session.published.add(note)
        {
            self.context.observer.dropped(why, 1);
        }
    }
}
