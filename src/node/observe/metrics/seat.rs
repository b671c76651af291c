//! The metrics of a validator's seat in the committee.

use std::sync::{Arc, OnceLock};
use std::time::Duration;

use aegis_api::metrics as catalogue;
use aegis_committee::{Dropped, LeaderFault, ValidatorObserver};
use aegis_crypto::SeatNo;
use aegis_crypto::committee::SEATS_MAX;
use aegis_pbft::{Phase, ReplicaStatus, Sequence, ViewChangeReason};
use metrics::{Counter, Gauge, Histogram};

use super::values::{count, flag, value};
use crate::observe::traces::Traces;

/// Every reason for a view change. The metric ignores the closing in `Timeout`.
const REASONS: [ViewChangeReason; 5] = [
    ViewChangeReason::Timeout(Sequence(0)),
    ViewChangeReason::NewViewTimeout,
    ViewChangeReason::Equivocation,
    ViewChangeReason::Slow,
    ViewChangeReason::Joined,
];

const fn reason_name(reason: ViewChangeReason) -> &'static str {
    match reason {
        ViewChangeReason::Timeout(_) => "timeout",
        ViewChangeReason::NewViewTimeout => "new_view_timeout",
        ViewChangeReason::Equivocation => "equivocation",
        ViewChangeReason::Slow => "slow_primary",
        ViewChangeReason::Joined => "joined",
    }
}

/// Records the metrics of one seat.
pub(super) struct SeatMetrics {
    /// The seat's number if the process has several seats.
    number: Option<String>,
    view: Gauge,
    changing: Gauge,
    low: Gauge,
    high: Gauge,
    sequence: Gauge,
    buffered: Gauge,
    /// The lag of each seat, by seat number. A gauge is created when its seat is first reported.
    lags: [OnceLock<Gauge>; SEATS_MAX as usize],
    accepted: Histogram,
    prepared: Histogram,
    decided: Histogram,
    recorded: Histogram,
    dropped: [Counter; Dropped::ALL.len()],
    miscounted: Gauge,
    diverged: Gauge,
    unsafe_draft: Gauge,
    held: Gauge,
    resubmitted: Counter,
    contested: Counter,
    distrusted: Gauge,
    traces: Option<Arc<Traces>>,
}

impl SeatMetrics {
    pub(super) fn new(number: Option<usize>, traces: Option<Arc<Traces>>) -> Self {
        let number = number.map(|number| number.to_string());
        let own = || own(number.as_deref());
        let phase = |name| catalogue::COMMITTEE_PHASE_DURATION.with(own().chain([("phase", name)]));
        let alarm = |code| {
            let alarm = catalogue::COMMITTEE_ALARM.with(own().chain([("code", code)]));
            alarm.set(0.0);
            alarm
        };
        let dropped = |why: Dropped| {
            let reason = [("reason", why.as_str())];
            started(catalogue::COMMITTEE_DROPPED.with(own().chain(reason)))
        };
        for reason in REASONS {
            let reason = [("reason", reason_name(reason))];
            catalogue::COMMITTEE_VIEW_CHANGES.with(own().chain(reason)).absolute(0);
        }
        Self {
            view: catalogue::COMMITTEE_VIEW.with(own()),
            changing: catalogue::COMMITTEE_CHANGING_VIEW.with(own()),
            low: catalogue::COMMITTEE_WATERMARK_LOW.with(own()),
            high: catalogue::COMMITTEE_WATERMARK_HIGH.with(own()),
            sequence: catalogue::COMMITTEE_SEQUENCE.with(own()),
            buffered: catalogue::COMMITTEE_BUFFERED.with(own()),
            lags: std::array::from_fn(|_| OnceLock::new()),
            accepted: phase("accepted"),
            prepared: phase("prepared"),
            decided: phase("decided"),
            recorded: phase("recorded"),
            dropped: Dropped::ALL.map(dropped),
            miscounted: alarm("miscounted"),
            diverged: alarm("diverged"),
            unsafe_draft: alarm("unsafe_draft"),
            held: catalogue::COMMITTEE_HELD.with(own()),
            resubmitted: started(catalogue::COMMITTEE_RESUBMITTED.with(own())),
            contested: started(catalogue::COMMITTEE_CONTESTED.with(own())),
            distrusted: catalogue::NODES_DISTRUSTED.with(own()),
            number,
            traces,
        }
    }

    fn trace(&self, closing: Sequence, phase: &'static str) {
        if let Some(traces) = &self.traces {
            traces.reached(closing.0, phase);
        }
    }

    fn own(&self) -> impl Iterator<Item = (&'static str, &str)> {
        own(self.number.as_deref())
    }
}

/// Returns the label `validator` with the seat's number if the process has several seats.
fn own(number: Option<&str>) -> impl Iterator<Item = (&'static str, &str)> {
    number.map(|number| ("validator", number)).into_iter()
}

/// Sets a counter to 0, because a counter appears in the metrics only after it was set.
fn started(counter: Counter) -> Counter {
    counter.absolute(0);
    counter
}

impl ValidatorObserver for SeatMetrics {
    fn dropped(&self, why: Dropped, count: u64) {
        for (counter, known) in self.dropped.iter().zip(Dropped::ALL) {
            if known == why {
                counter.increment(count);
            }
        }
    }

    fn reports_status(&self, status: &ReplicaStatus) {
        self.view.set(value(status.view.0));
        self.changing.set(flag(status.changing_view));
        self.low.set(value(status.low.0));
        self.high.set(value(status.high.0));
        self.sequence.set(value(status.executed.0));
        self.buffered.set(count(status.buffered));
        let newest = status.committed.iter().map(|(_, sequence)| sequence.0).max();
        for (seat, sequence) in &status.committed {
            let lag = newest.unwrap_or(0).saturating_sub(sequence.0);
            if let Some(gauge) = self.lags.get(usize::from(seat.0)) {
                let create = || {
                    let seat = seat.to_string();
                    catalogue::COMMITTEE_SEAT_LAG.with(self.own().chain([("seat", &*seat)]))
                };
                gauge.get_or_init(create).set(value(lag));
            }
        }
    }

    fn reached(&self, closing: Sequence, phase: Phase, after: Duration) {
        let (histogram, name) = match phase {
            Phase::PrePrepare => (&self.accepted, "accepted"),
            Phase::Prepare => (&self.prepared, "prepared"),
            Phase::Commit => return,
        };
        histogram.record(after.as_secs_f64());
        self.trace(closing, name);
    }

    fn decided(&self, closing: Sequence, after: Duration) {
        self.decided.record(after.as_secs_f64());
        self.trace(closing, "decided");
    }

    fn recorded(&self, after: Duration) {
        self.recorded.record(after.as_secs_f64());
    }

    fn changes_view(&self, reason: ViewChangeReason) {
        catalogue::COMMITTEE_VIEW_CHANGES.with(self.own().chain([("reason", reason_name(reason))])).increment(1);
    }

    fn evidence(&self, seat: SeatNo) {
        catalogue::COMMITTEE_EVIDENCE.with(self.own().chain([("seat", &*seat.to_string())])).increment(1);
    }

    fn disagrees(&self, primary: SeatNo, field: &str) {
        let seat = primary.to_string();
        let labels = [("seat", &*seat), ("field", field)];
        catalogue::COMMITTEE_DISAGREEMENTS.with(self.own().chain(labels)).increment(1);
    }

    fn miscounted(&self) {
        self.miscounted.set(1.0);
    }

    fn diverged(&self) {
        self.diverged.set(1.0);
    }

    fn refused_to_sign(&self) {
        self.unsafe_draft.set(1.0);
    }

    fn holds(&self, ballots: usize) {
        self.held.set(count(ballots));
    }

    fn resubmitted(&self, ballots: usize) {
        self.resubmitted.increment(u64::try_from(ballots).unwrap_or(u64::MAX));
    }

    fn objected(&self, seat: SeatNo) {
        catalogue::COMMITTEE_OBJECTIONS.with(self.own().chain([("seat", &*seat.to_string())])).increment(1);
    }

    fn complained(&self, seat: SeatNo, fault: LeaderFault) {
        let seat = seat.to_string();
        let labels = [("seat", &*seat), ("grievance", fault.as_str())];
        catalogue::COMMITTEE_COMPLAINTS.with(self.own().chain(labels)).increment(1);
    }

    fn distrusts(&self, nodes: usize) {
        self.distrusted.set(count(nodes));
    }

    fn contested(&self) {
        self.contested.increment(1);
    }
}
