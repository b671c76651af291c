//! Compares closings with the seat's own clock, since the leader chooses the timestamps (ADR 53).

use std::time::Instant;

use aegis_ledger::{LedgerTime, LogIndex, Ordinal, query};
use aegis_pbft::Input;
use aegis_storage::StoreView;

use super::{EpochSession, NodeContext, ValidatorLoop};
use crate::backdating::Backdating;
use crate::error::ValidatorError;

/// The result of comparing a closing with the seat's clock.
#[derive(Clone, Copy, Default)]
pub(super) struct ClosingTime {
    /// True if the seat must not sign before its clock gets to the closing.
    pub(super) is_early: bool,
    /// True if the seat must object.
    pub(super) cuts_vote_short: bool,
}

pub(super) fn closing_time(
    view: &StoreView,
    ordinal: Ordinal,
    context: &NodeContext,
    backdating: &mut Backdating,
) -> Result<ClosingTime, ValidatorError> {
    let Some(closing) = query::timed_closing(view, ordinal)? else {
        return Ok(ClosingTime::default());
    };
    check_timestamps(view, context, backdating)?;
    let is_early = closing.is_after(context.recorder.now().plus_ms(context.clock_tolerance_ms));
    let cuts_vote_short = closing.period.is_some_and(|period| is_early || backdating.has_shortened(&period));
    Ok(ClosingTime { is_early, cuts_vote_short })
}

/// Looks for backdated entries among the new ones.
fn check_timestamps(
    view: &StoreView,
    context: &NodeContext,
    backdating: &mut Backdating,
) -> Result<(), ValidatorError> {
    let applied = LogIndex(view.applied()?.map_or(0, |applied| applied.index));
    if backdating.check(view, applied, context.recorder.commit_report())? {
        tracing::warn!("the leader's timestamps are behind this node's clock");
        context.disk.save_backdated(backdating.spans())?;
    }
    Ok(())
}

impl EpochSession {
    /// Stops waiting for the closings that the clock has reached, or that need no signature of this seat any more.
    fn end_waits(&mut self, view: &StoreView, now: LedgerTime) -> Result<Vec<Input>, ValidatorError> {
        let mut inputs = Vec::new();
        for ordinal in std::mem::take(&mut self.early) {
            if self.is_contested(ordinal) {
                continue;
            }
            if query::timed_closing(view, ordinal)?.is_some_and(|closing| closing.is_after(now)) {
                self.early.insert(ordinal);
            } else if let Some(own) = self.cases.get_mut(&ordinal).and_then(|case| case.own.as_mut()) {
                own.until = Some(Instant::now());
            } else {
                let request = self.follower.uncertified(ordinal).and_then(|it| it.request.clone());
                inputs.extend(request.map(Input::Request));
            }
        }
        Ok(inputs)
    }
}

impl ValidatorLoop {
    /// Compares the ledger with the clock. This must happen about once a second.
    pub(super) fn watch_clock(&mut self) -> Result<Vec<Input>, ValidatorError> {
        let Some(session) = &mut self.session else {
            return Ok(Vec::new());
        };
        let view = self.context.store.view();
        check_timestamps(&view, &self.context, &mut self.backdating)?;
        session.end_waits(&view, self.context.recorder.now())
    }
}
