//! Invariants about progress: views and watermarks never go back, buffers are limited, and no validator wakes itself in
//! an endless loop.

use aegis_pbft::{EARLY_PER_SEAT_MAX, ProtocolStep, ReplicaStatus, WINDOW};

use super::{EventFacts, Invariants, ReplicaMarks, Stage};

impl Invariants {
    /// The low watermark and the view of an honest validator never decrease, even after a restart.
    pub(super) fn watermarks_monotone(&mut self, facts: &EventFacts, stage: &Stage<'_>) -> Result<(), String> {
        let entered = facts.notes.iter().filter(|(_, note)| matches!(note, ProtocolStep::Entered(_)));
        self.views_entered += u64::try_from(entered.count()).unwrap_or(0);
        for seat in stage.honest_of(&facts.opened) {
            self.marks.entry(seat).or_default().executed = aegis_pbft::Sequence(0);
        }
        let seen: Vec<_> = facts.opened.iter().chain(&facts.touched).copied().collect();
        for seat in stage.honest_of(&seen) {
            let Some(status) = stage.node(seat).and_then(crate::node::SimulatedNode::status) else {
                continue;
            };
            let marks = self.marks.entry(seat).or_default();
            let ReplicaStatus { low, view, executed, .. } = status;
            if low < marks.low || view < marks.view || executed < marks.executed {
                return Err(format!("seat {seat} went back from {marks:?} to {status:?}"));
            }
            *marks = ReplicaMarks { low, view, executed };
        }
        Ok(())
    }

    /// An honest validator has executed only closings whose certificates its ledger has recorded without gaps, or that
    /// a stable checkpoint covers.
    pub(super) fn executed_in_order(&mut self, facts: &EventFacts, stage: &Stage<'_>) -> Result<(), String> {
        for seat in stage.honest_of(&facts.touched) {
            let Some(node) = stage.node(seat) else {
                continue;
            };
            let Some(status) = node.status() else {
                continue;
            };
            let may = node.recorded_above(node.recorded_upto().max(status.low));
            if status.executed > may || status.executed < status.low {
                return Err(format!("seat {seat} may have executed {may}, not {status:?}"));
            }
        }
        Ok(())
    }

    /// The buffers of an honest validator never exceed their limits.
    pub(super) fn bounded_buffers(&mut self, facts: &EventFacts, stage: &Stage<'_>) -> Result<(), String> {
        let seats = usize::from(stage.committee.seats().count());
        let window = usize::try_from(WINDOW).unwrap_or(usize::MAX);
        for seat in stage.honest_of(&facts.touched) {
            let Some(status) = stage.node(seat).and_then(crate::node::SimulatedNode::status) else {
                continue;
            };
            if status.buffered > seats * EARLY_PER_SEAT_MAX || status.undecided > window {
                return Err(format!("the buffers of seat {seat} exceed their limits: {status:?}"));
            }
        }
        Ok(())
    }

    /// After a validator was woken, it does not request to be woken again at the same moment.
    pub(super) fn wakes_advance(&mut self, facts: &EventFacts, stage: &Stage<'_>) -> Result<(), String> {
        for seat in stage.honest_of(&facts.woken) {
            let Some(node) = stage.node(seat) else {
                continue;
            };
            if node.wake_at().is_some_and(|at| at <= node.clock.shows(stage.now_ms)) {
                return Err(format!("seat {seat} requests to be woken again at the same moment"));
            }
        }
        Ok(())
    }
}
