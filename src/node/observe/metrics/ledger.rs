//! The metrics of votes, proposals and decisions.

use std::time::Duration;

use aegis_api::metrics as catalogue;
use aegis_ledger::{CoreRecord, Event, EventKind, EvidenceKind, Outcome, Ppb, Status};
use metrics::{Counter, Gauge, Histogram};

use super::values::value;

/// The label `range` for each fifth of the scale of reputations. Only the last range includes its upper end.
const REPUTATION_RANGES: [&str; 5] = ["0-0.2", "0.2-0.4", "0.4-0.6", "0.6-0.8", "0.8-1"];
const REPUTATION_RANGE: Ppb = Ppb(200_000_000);

/// Counts the events of the ledger as this node applies them.
pub(crate) struct LedgerMetrics {
    votes: Counter,
    reputation: Gauge,
    reputation_ranges: [Gauge; REPUTATION_RANGES.len()],
    statuses: [Gauge; Status::ALL.len()],
    participation: Histogram,
    latency: Histogram,
    achieved: Counter,
}

impl LedgerMetrics {
    pub(super) fn new() -> Self {
        let this = Self {
            votes: catalogue::VOTES.with([]),
            reputation: catalogue::AVERAGE_REPUTATION.with([]),
            reputation_ranges: REPUTATION_RANGES.map(|range| catalogue::REPUTATION_AGENTS.with([("range", range)])),
            statuses: Status::ALL.map(|status| catalogue::PROPOSALS.with([("status", status.as_str())])),
            participation: catalogue::PARTICIPATION.with([]),
            latency: catalogue::CONSENSUS_LATENCY.with([]),
            achieved: catalogue::CONSENSUS_ACHIEVED.with([]),
        };
        for counter in [&this.votes, &this.achieved] {
            counter.absolute(0);
        }
        for kind in EvidenceKind::ALL {
            if !kind.is_for_review() {
                detected(kind).absolute(0);
            }
        }
        this
    }

    /// Starts from a ledger that was loaded from disk.
    pub(crate) fn loaded(&self, core: &CoreRecord) {
        self.count_statuses(&core.statuses);
    }

    /// Shows how many proposals have each status.
    pub(crate) fn count_statuses(&self, statuses: &[u64; Status::ALL.len()]) {
        for (gauge, count) in self.statuses.iter().zip(statuses) {
            gauge.set(value(*count));
        }
    }

    pub(crate) fn count_event(&self, event: &Event) {
        match &event.kind {
            EventKind::VoteCast { .. } => self.votes.increment(1),
            EventKind::EvidenceFound { kind, .. } => {
                if !kind.is_for_review() {
                    detected(*kind).increment(1);
                }
            }
            EventKind::ConsensusReached { outcome, participation, deciding_ms, .. } => {
                self.decided(*outcome, *participation, Duration::from_millis(*deciding_ms));
            }
            EventKind::ProposalCreated { .. }
            | EventKind::ProposalUpdated { .. }
            | EventKind::HabitsFound { .. }
            | EventKind::ErasureOrdered { .. }
            | EventKind::KeyAdded { .. }
            | EventKind::KeyRequested { .. }
            | EventKind::MeetingCalled { .. }
            | EventKind::TextsErased { .. }
            | EventKind::ClusterRestored { .. }
            | EventKind::CommitteeFounded { .. }
            | EventKind::SignatureMade { .. }
            | EventKind::ApprovalOverridden { .. } => {}
        }
    }

    /// Shows the mean and the distribution of reputations. Without any agent, the mean is 1.
    pub(crate) fn show_reputations(&self, reputations: impl Iterator<Item = Ppb>) {
        let (mut sum, mut counts) = (0, [0; REPUTATION_RANGES.len()]);
        for Ppb(reputation) in reputations {
            sum += reputation;
            let range = usize::try_from(reputation / REPUTATION_RANGE.0).unwrap_or(usize::MAX);
            counts[range.min(REPUTATION_RANGES.len() - 1)] += 1;
        }
        let mean = sum.checked_div(counts.iter().sum()).unwrap_or(Ppb::ONE.0);
        self.reputation.set(value(mean) / value(Ppb::ONE.0));
        for (gauge, count) in self.reputation_ranges.iter().zip(counts) {
            gauge.set(value(count));
        }
    }

    fn decided(&self, outcome: Outcome, participation: Ppb, deciding: Duration) {
        let seconds = deciding.as_secs_f64();
        catalogue::DECISION_DURATION.with([("outcome", outcome.as_str())]).record(seconds);
        if matches!(outcome, Outcome::Approved | Outcome::Rejected | Outcome::NoQuorum) {
            self.participation.record(value(participation.0) / value(Ppb::ONE.0));
        }
        if matches!(outcome, Outcome::Approved | Outcome::Rejected) {
            self.latency.record(seconds);
            self.achieved.increment(1);
        }
    }
}

fn detected(kind: EvidenceKind) -> Counter {
    catalogue::BYZANTINE_AGENTS.with([("kind", kind.as_str())])
}
