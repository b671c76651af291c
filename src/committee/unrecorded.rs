//! The certificates that the ledger lacks, and when a seat submits them.
//!
//! Every seat has every certificate, and the leader sends each copy that it gets to all nodes. So the seats take turns,
//! and each has few submissions in progress. Otherwise a backlog on a narrow link would grow through its own copies.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_crypto::certificate::Certificate;
use aegis_ledger::Ordinal;

/// The seat with turn 0 submits a certificate at once. The others follow at this interval.
const TURN: Duration = Duration::from_millis(150);
/// The pause after a submission has failed.
const RETRY_AFTER: Duration = Duration::from_millis(500);
/// The seat with turn 0 submits up to this many certificates at a time. Every other seat submits one at a time.
const SUBMISSIONS_MAX: usize = 16;

struct Waiting<C> {
    certificate: C,
    decided_at: Instant,
    is_compared: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SubmissionEnd {
    /// The ledger has recorded or rejected the certificate.
    Answered,
    Failed,
}

pub(crate) struct UnrecordedCertificates<C = Arc<Certificate>> {
    waiting: BTreeMap<Ordinal, Waiting<C>>,
    unsubmitted: BTreeSet<Ordinal>,
    in_progress: BTreeSet<Ordinal>,
    paused_until: Instant,
    turn: u8,
}

impl<C: Clone> UnrecordedCertificates<C> {
    pub(crate) const fn new(now: Instant) -> Self {
        Self {
            waiting: BTreeMap::new(),
            unsubmitted: BTreeSet::new(),
            in_progress: BTreeSet::new(),
            paused_until: now,
            turn: 0,
        }
    }

    pub(crate) fn add(&mut self, ordinal: Ordinal, certificate: C, now: Instant) {
        self.waiting.insert(ordinal, Waiting { certificate, decided_at: now, is_compared: false });
        self.unsubmitted.insert(ordinal);
    }

    /// Forgets a certificate that the ledger has recorded. This seat's submission of it counts until it ends.
    pub(crate) fn remove(&mut self, ordinal: Ordinal) {
        self.waiting.remove(&ordinal);
        self.unsubmitted.remove(&ordinal);
    }

    pub(crate) fn end_submission(&mut self, ordinal: Ordinal, end: SubmissionEnd, now: Instant) {
        if self.in_progress.remove(&ordinal) && end == SubmissionEnd::Failed && self.waiting.contains_key(&ordinal) {
            self.unsubmitted.insert(ordinal);
            self.paused_until = now + RETRY_AFTER;
        }
    }

    pub(crate) fn has_unsubmitted(&self) -> bool {
        !self.unsubmitted.is_empty()
    }

    /// Returns the certificates that a seat with this turn must submit now.
    pub(crate) fn take_due(&mut self, turn: u8, now: Instant) -> Vec<(Ordinal, C)> {
        self.turn = turn;
        let mut taken = Vec::new();
        while let Some((ordinal, certificate, _)) = self.next().filter(|(_, _, due)| *due <= now) {
            taken.push((ordinal, certificate.clone()));
            self.unsubmitted.remove(&ordinal);
            self.in_progress.insert(ordinal);
        }
        taken
    }

    pub(crate) fn wake_at(&self) -> Option<Instant> {
        self.next().map(|(_, _, due)| due)
    }

    fn next(&self) -> Option<(Ordinal, &C, Instant)> {
        let limit = if self.turn == 0 { SUBMISSIONS_MAX } else { 1 };
        let ordinal = *self.unsubmitted.first().filter(|_| self.in_progress.len() < limit)?;
        let Waiting { certificate, decided_at, .. } = self.waiting.get(&ordinal)?;
        Some((ordinal, certificate, self.paused_until.max(*decided_at + TURN * u32::from(self.turn))))
    }

    /// Returns each certificate up to `last` once, so that the seat can compare it with its own history.
    pub(crate) fn take_uncompared(&mut self, last: Ordinal) -> Vec<(Ordinal, C)> {
        let uncompared = self.waiting.range_mut(..=last).filter(|(_, it)| !it.is_compared);
        Vec::from_iter(uncompared.map(|(ordinal, it)| {
            it.is_compared = true;
            (*ordinal, it.certificate.clone())
        }))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn backlog(count: u64) -> (UnrecordedCertificates<()>, Instant) {
        let now = Instant::now();
        let mut unrecorded = UnrecordedCertificates::new(now);
        (1..=count).for_each(|ordinal| unrecorded.add(Ordinal(ordinal), (), now));
        (unrecorded, now)
    }

    fn take(unrecorded: &mut UnrecordedCertificates<()>, turn: u8, now: Instant) -> Vec<u64> {
        Vec::from_iter(unrecorded.take_due(turn, now).into_iter().map(|(ordinal, ())| ordinal.0))
    }

    #[test]
    fn the_first_seat_has_sixteen_submissions_in_progress() {
        let (unrecorded, now) = &mut backlog(40);
        assert_eq!(take(unrecorded, 0, *now), Vec::from_iter(1..=16));
        assert_eq!(unrecorded.wake_at(), None);
        unrecorded.end_submission(Ordinal(2), SubmissionEnd::Answered, *now);
        assert_eq!(take(unrecorded, 0, *now), [17]);
    }

    #[test]
    fn another_seat_waits_for_its_turn_and_for_the_end_of_its_last_copy() {
        let (unrecorded, now) = &mut backlog(40);
        assert!(take(unrecorded, 2, *now).is_empty());
        let due = *now + Duration::from_millis(300);
        assert_eq!(unrecorded.wake_at(), Some(due));
        assert_eq!(take(unrecorded, 2, due), [1]);
        (1..=16).for_each(|ordinal| unrecorded.remove(Ordinal(ordinal)));
        assert!(take(unrecorded, 2, due).is_empty());
        unrecorded.end_submission(Ordinal(1), SubmissionEnd::Failed, due);
        assert_eq!(take(unrecorded, 2, due), [17]);
    }

    #[test]
    fn a_failed_submission_is_repeated_after_a_pause() {
        let (unrecorded, now) = &mut backlog(2);
        assert_eq!(take(unrecorded, 0, *now), [1, 2]);
        unrecorded.end_submission(Ordinal(1), SubmissionEnd::Answered, *now);
        unrecorded.end_submission(Ordinal(2), SubmissionEnd::Failed, *now);
        assert!(take(unrecorded, 0, *now).is_empty());
        assert_eq!(take(unrecorded, 0, *now + Duration::from_millis(500)), [2]);
    }

    #[test]
    fn the_seat_of_a_new_leader_takes_over_the_backlog() {
        let (unrecorded, now) = &mut backlog(3);
        assert!(take(unrecorded, 5, *now).is_empty());
        assert_eq!(take(unrecorded, 0, *now), [1, 2, 3]);
    }
}
