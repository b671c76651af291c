//! Gets the committee's certificates into the ledger.

use std::sync::Arc;
use std::time::Instant;

use aegis_crypto::certificate::Certificate;
use aegis_ledger::Ordinal;
use aegis_pbft::Sequence;

use super::{EpochSession, NodeContext, ValidatorLoop};
use crate::observer::ValidatorObserver;
use crate::record::RecordError;
use crate::unrecorded::SubmissionEnd;

impl EpochSession {
    pub(super) fn decided(&mut self, certificate: Arc<Certificate>, observer: &dyn ValidatorObserver) {
        let ordinal = Ordinal(certificate.sequence());
        if let Some(uncertified) = self.follower.uncertified(ordinal) {
            observer.decided(Sequence(ordinal.0), uncertified.read_at.elapsed());
        } else if ordinal <= self.follower.last_read() {
            return;
        }
        self.unrecorded.add(ordinal, certificate, Instant::now());
    }

    /// The seat on the leader's node has turn 0, since it need not forward a certificate. If that node has no
    /// seat, the primary has turn 0.
    fn turn(&self, context: &NodeContext) -> u8 {
        let seats = self.committee.seats();
        let of_leader = context.recorder.leading_node().and_then(|leader| {
            let other = self.last_sender.iter().find_map(|(seat, node)| (*node == leader).then_some(*seat));
            if context.outbox.nodes().contains(&leader) { other } else { Some(self.me) }
        });
        let first = of_leader.unwrap_or_else(|| seats.primary(self.validator.status().view.0));
        (seats.count() + self.me.0 - first.0) % seats.count()
    }
}

impl ValidatorLoop {
    pub(super) fn submit_certificates(&mut self) {
        let Some(session) = self.session.as_mut().filter(|session| session.unrecorded.has_unsubmitted()) else {
            return;
        };
        for (ordinal, certificate) in session.unrecorded.take_due(session.turn(&self.context), Instant::now()) {
            let envelope = certificate.to_envelope(&session.committee);
            let recording = self.context.recorder.record(ordinal, envelope, session.omitted_by(&certificate));
            let inbox = Arc::clone(&self.context.inbox);
            self.context.runtime.spawn(async move {
                let end = match recording.await {
                    Ok(()) => SubmissionEnd::Answered,
                    Err(RecordError::Refused(reason)) => {
                        tracing::error!(ordinal = ordinal.0, reason, "the ledger rejected a certificate");
                        SubmissionEnd::Answered
                    }
                    Err(error) => {
                        tracing::debug!(ordinal = ordinal.0, %error, "the certificate is not recorded yet");
                        SubmissionEnd::Failed
                    }
                };
                inbox.end_submission(ordinal, end);
            });
        }
    }
}
