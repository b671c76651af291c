//! Notes for the operator, for example that a receiver does not answer.

use tokio::sync::mpsc;

use crate::error::NotifyError;

/// Passes notes from the tasks to the caller of [`RunningNotifier::next_note`](crate::RunningNotifier::next_note).
#[derive(Clone)]
pub(crate) struct Notes(pub(crate) mpsc::Sender<String>);

impl Notes {
    pub(crate) async fn say(&self, note: String) -> Result<(), NotifyError> {
        let sent = self.0.send(note).await;
        sent.map_err(|_| NotifyError::NotesClosed)
    }
}
