//! Passes the ledger's new closings and certificates to the protocol.

use std::collections::BTreeSet;
use std::time::Instant;

use aegis_ledger::Ordinal;
use aegis_pbft::{Input, Request};
use aegis_peers::ErrorChain;
use aegis_storage::StoreView;

use super::ValidatorLoop;
use super::clock::closing_time;
use super::contest::omitted;
use crate::error::ValidatorError;
use crate::follow::CheckedClosing;
use crate::objections::{CUT_SHORT, OBJECTION_WITHDRAWN_AFTER};

impl ValidatorLoop {
    /// Reads the changes in the ledger, and checks the objections to the new closings and to those in `to_check`.
    pub(super) fn read_closings(
        &mut self,
        view: &StoreView,
        mut to_check: BTreeSet<Ordinal>,
    ) -> Result<Vec<Input>, ValidatorError> {
        let Some(session) = &mut self.session else {
            return Ok(Vec::new());
        };
        let (context, ballots) = (&self.context, &mut self.ballots);
        let (genesis, observer) = (&context.genesis, &*context.observer);
        let high = Ordinal(session.validator.status().high.0);
        let changes = session.follower.read_changes(view, session.epoch, high)?;
        let mut inputs = Vec::new();
        for closing in changes.closings {
            let request = match closing {
                CheckedClosing::Confirmed(request) => request,
                CheckedClosing::Unconfirmed { ordinal, why } => {
                    observer.miscounted();
                    let reason = ErrorChain(&why);
                    tracing::error!(ordinal = ordinal.0, %reason, "the validator cannot confirm a closing of its own ledger");
                    continue;
                }
            };
            let ordinal = Ordinal(request.sequence.0);
            let time = closing_time(view, ordinal, context, &mut self.backdating)?;
            if time.is_early {
                tracing::warn!(
                    ordinal = ordinal.0,
                    "a closing is ahead of this node's clock, so the validator does not sign it yet"
                );
                session.early.insert(ordinal);
            }
            let ballot = omitted(&self.held, view, genesis, ordinal, ballots)?;
            let reason = ballot.map(|ballot| ballot.jws.as_str()).or(time.cuts_vote_short.then_some(CUT_SHORT));
            if let Some(reason) = reason {
                let until = (!time.is_early).then(|| Instant::now() + OBJECTION_WITHDRAWN_AFTER);
                session.object(request.clone(), reason, until)?;
                observer.objected(session.me);
            }
            to_check.insert(ordinal);
            let has_objection = time.is_early || reason.is_some();
            inputs.push(Input::Request(Request { has_objection, ..request }));
        }
        for ordinal in to_check {
            if let Some(input) = session.check_objections(view, genesis, ordinal, ballots)? {
                observer.contested();
                inputs.push(input);
            }
        }
        for recorded in changes.recorded {
            session.unrecorded.remove(Ordinal(recorded.sequence.0));
            observer.recorded(recorded.read_at.elapsed());
            inputs.push(Input::Recorded { sequence: recorded.sequence, digest: recorded.digest });
        }
        Ok(inputs)
    }
}
