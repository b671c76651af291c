//! Submits ballots again that nodes have received and that the ledger lacks.

use std::sync::Arc;
use std::time::{Duration, Instant};

use aegis_crypto::SeatNo;
use aegis_crypto::merkle::leaf_hash;
use aegis_crypto::note::Note;
use aegis_ledger::query::Inclusion;
use aegis_ledger::{BATCH_MAX, Ballot, CheckedBallot, Command, Entry, query};
use aegis_peers::NodeId;

use super::ValidatorLoop;
use crate::ballots::fetch::FETCH_DELAY_MAX;
use crate::error::ValidatorError;
use crate::notice::CommitteeNotice;
use crate::observer::Dropped;
use crate::record::RecordError;

/// How long the ledger may take before a ballot is submitted again: one second, less the time until the validators
/// receive the ballot. Each seat waits longer than the one before it, so a ballot that is only a little late is
/// submitted again by only one seat.
const RESUBMIT_AFTER: Duration = Duration::from_millis(900);
/// How much longer each seat waits than the seat before it.
const RESUBMIT_DELAY_PER_SEAT: Duration = Duration::from_millis(150);
/// How often a ballot that the ledger still lacks is checked again.
const CHECK_INTERVAL: Duration = Duration::from_millis(CHECK_INTERVAL_MS);
const CHECK_INTERVAL_MS: u64 = 1_000;
/// A ballot is held for this time if the local ledger does not know its proposal or round yet. The time must pass in the
/// ledger too. Only then has this node all entries that the ballot's sender had, whatever the leader holds back.
const UNKNOWN_HELD_FOR_S: u64 = 60;
/// Maximum number of ballots that the thread checks at a time. This takes a few milliseconds.
const CHECKED_MAX: usize = 64;

impl ValidatorLoop {
    /// Handles a notice, which is a message outside the PBFT protocol.
    pub(super) fn receive_notice(&mut self, from: NodeId, bytes: &[u8]) -> Result<(), ValidatorError> {
        let observer = Arc::clone(&self.context.observer);
        match CommitteeNotice::decode(bytes) {
            None => {
                observer.dropped(Dropped::Malformed, 1);
                tracing::warn!(node = from.get(), "a node's notice was dropped");
            }
            Some(CommitteeNotice::Ballots(entries)) => self.hold(from, entries, RESUBMIT_AFTER),
            // These ballots have waited since they were announced.
            Some(CommitteeNotice::Fetched(entries)) => self.hold(from, entries, RESUBMIT_AFTER - FETCH_DELAY_MAX),
            Some(CommitteeNotice::Announced(entries)) => {
                let now = Instant::now();
                for entry in entries {
                    if !self.announced.add(from, entry, now, |leaf| self.held.needs(leaf)) {
                        observer.dropped(Dropped::Flood, 1);
                    }
                }
            }
            Some(CommitteeNotice::Objection(objection)) => {
                if let Some(session) = &mut self.session
                    && let Some(ordinal) = session.receive_objection(*objection, &*observer)
                {
                    self.to_check.insert(ordinal);
                }
            }
            Some(CommitteeNotice::Complaint(complaint)) => self.receive_complaint(from, &complaint)?,
            Some(CommitteeNotice::Contribution(command)) => {
                if !self.context.contributions.hold(Some(from), *command) {
                    observer.dropped(Dropped::Flood, 1);
                }
            }
            Some(CommitteeNotice::VerdictSignatures(signatures)) => self.context.collector.add(from, signatures),
            Some(CommitteeNotice::PostQuantumHead(note)) => match Note::parse(note.as_bytes()) {
                Ok(note) => self.receive_cosigned_head(note)?,
                Err(_) => observer.dropped(Dropped::Malformed, 1),
            },
            Some(CommitteeNotice::Head(note)) => match Note::parse(note.as_bytes()) {
                Ok(note) => self.receive_head(note),
                Err(_) => observer.dropped(Dropped::Malformed, 1),
            },
        }
        Ok(())
    }

    fn hold(&mut self, from: NodeId, entries: Vec<&[u8]>, check_after: Duration) {
        let now = Instant::now();
        let seat = self.session.as_ref().map_or(SeatNo(0), |session| session.me);
        let check_after = check_after + RESUBMIT_DELAY_PER_SEAT * u32::from(seat.0);
        let mut dropped = 0;
        for entry in entries {
            let Ok(Entry { command: Command::Cast(ballots), .. }) = Entry::decode(entry) else {
                self.context.observer.dropped(Dropped::Malformed, 1);
                continue;
            };
            for ballot in ballots {
                let leaf = leaf_hash(ballot.jws.as_bytes());
                if !self.held.needs(&leaf) {
                    continue;
                }
                // The ledger would reject a ballot whose justification does not match its signature, so there is no
                // reason to hold it.
                if !has_valid_justification(&ballot) {
                    self.context.observer.dropped(Dropped::Invalid, 1);
                    continue;
                }
                let held = self.held.hold(leaf, from, ballot, now, check_after);
                dropped += u64::from(!held);
            }
        }
        if dropped > 0 {
            self.context.observer.dropped(Dropped::Flood, dropped);
        }
    }

    /// Asks for the announced ballots that the ledger should have by now. They arrive as notices.
    pub(super) fn fetch_missing_ballots(&mut self) {
        let is_missing = |leaf: &_| self.held.needs(leaf);
        for (from, numbers) in self.announced.take_due(Instant::now(), is_missing) {
            let fetcher = self.context.fetcher.clone();
            let inbox = Arc::clone(&self.context.inbox);
            let observer = Arc::clone(&self.context.observer);
            self.context.runtime.spawn(async move {
                match fetcher.fetch(from, numbers).await {
                    Ok(notice) => {
                        if notice.is_some_and(|notice| !inbox.push_notice(from, notice)) {
                            observer.dropped(Dropped::Flood, 1);
                        }
                    }
                    Err(error) => {
                        tracing::debug!(node = from.get(), %error, "cannot fetch announced ballots")
                    }
                }
            });
        }
    }

    /// Checks the ballots that the ledger should have by now, and submits the missing ones again.
    pub(super) fn resubmit_missing_ballots(&mut self) -> Result<(), ValidatorError> {
        let now = Instant::now();
        let due = self.held.due(now, CHECKED_MAX).into_iter();
        if due.len() == 0 {
            return Ok(());
        }
        let report = self.context.recorder.leader();
        let trusts_tables = self.epoch_min.is_some();
        let (overdue, early): (Vec<_>, Vec<_>) =
            due.partition(|(_, held)| trusts_tables && self.held.is_overdue(held, report.is_behind, now));
        for (leaf, _) in early {
            self.held.postpone(&leaf, now + CHECK_INTERVAL);
        }
        if overdue.is_empty() {
            return Ok(());
        }
        let view = self.context.store.view();
        // The approximate timestamp that the ledger would give to an entry that is submitted now.
        let ledger_time = query::core(&view)?.time;
        let clock = report.now.max(ledger_time);
        let mut missing: Vec<Ballot> = Vec::new();
        for (leaf, held) in overdue {
            let inclusion = query::inclusion(&view, &self.context.genesis, &held.ballot.jws, clock, &mut self.ballots)?;
            let keep = match inclusion {
                Inclusion::Castable => {
                    if !self.submitting && missing.len() < BATCH_MAX {
                        missing.push(Ballot::clone(&held.ballot));
                        self.held.submit(&leaf, report.leader, now, clock);
                    } else {
                        // A leader that answers slowly can keep the ballot waiting for ever, so it counts as missed from
                        // its next turn on.
                        self.held.miss(&leaf, clock.plus_ms(CHECK_INTERVAL_MS));
                    }
                    true
                }
                // The ballot is the reason for an objection and is needed until the closing is
                // final.
                Inclusion::Omitted(ordinal) => !query::has_certificate(&view, ordinal)?,
                Inclusion::Unknown => {
                    let missed_at = self.held.miss(&leaf, report.now);
                    report.now.min(ledger_time) < missed_at.plus_s(UNKNOWN_HELD_FOR_S)
                }
                Inclusion::Counted => false,
                Inclusion::NeverCounts => {
                    self.context.observer.dropped(Dropped::Invalid, 1);
                    false
                }
            };
            if keep {
                self.held.postpone(&leaf, now + CHECK_INTERVAL);
            } else {
                self.held.forget(&leaf);
            }
        }
        if !missing.is_empty() {
            self.submit(missing);
        }
        Ok(())
    }

    fn submit(&mut self, ballots: Vec<Ballot>) {
        let count = ballots.len();
        tracing::info!(count, "submitting ballots again that the ledger lacks");
        self.submitting = true;
        self.context.observer.resubmitted(count);
        let casting = self.context.recorder.cast(ballots);
        let is_led = self.context.recorder.is_led();
        let inbox = Arc::clone(&self.context.inbox);
        self.context.runtime.spawn(async move {
            let worked = match casting.await {
                Ok(()) => true,
                Err(RecordError::Busy) => false,
                Err(error) => {
                    tracing::debug!(%error, "ballots were not submitted again");
                    is_led.await
                }
            };
            inbox.submitted(worked);
        });
    }
}

/// Returns true if the justification that came with a ballot matches the one that the voter signed.
fn has_valid_justification(ballot: &Ballot) -> bool {
    CheckedBallot::parse(&ballot.jws)
        .and_then(|checked| checked.check_justification(ballot.justification.as_deref()))
        .is_ok()
}
