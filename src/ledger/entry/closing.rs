//! Closings: the end of a round of voting, by its deadline, early, or by a command. Each closing happens once, and has
//! a number and an audit entry.

use aegis_crypto::Digest;
use aegis_crypto::merkle::Frontier;

use crate::entry::apply::{CLOSINGS_PER_ENTRY_MAX, closing_digest};
use crate::memory::{Ledger, OpenProposal, Support};
use crate::results::{FullResult, RoundResult};
use crate::tables::{
    AnswersRecord, ArchiveError, Change, ClosedVoting, ClosingRecord, FrozenTerms, ProposalRecord, Record, RoundRecord,
    Table, Tally, Transaction, UncertifiedRecord, evidence_digest, key,
};
use crate::types::{EventKind, LedgerTime, Ordinal, Outcome, Ppb, ProposalNo, Status, released_tally_version};

impl Ledger {
    /// Carries out the automatic steps that are due, in the order of their time and proposal number.
    ///
    /// The first log entry after a deadline or a hold only marks the proposal. Voting closes
    /// [`INCLUSION_GRACE_MS`](crate::INCLUSION_GRACE_MS) of ledger time later. Ballots that were signed in time but
    /// arrive late are therefore still accepted, even if the cluster had no leader at the deadline.
    pub(crate) fn close_due(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        for _ in 0..CLOSINGS_PER_ENTRY_MAX {
            let Some(record) = self.first_due(tx.time) else {
                return Ok(());
            };
            let no = record.no;
            match record.status {
                // Opening a vote with a large electorate takes long, so the next entry continues with the remaining
                // steps.
                Status::Draft | Status::Review if record.next_at.is_some() => {
                    return self.open_by_itself(tx, no);
                }
                Status::Draft | Status::Review => self.close(tx, no, Outcome::Expired)?,
                Status::Voting if record.closing_since.is_some() => self.close_round(tx, no)?,
                Status::Voting => {
                    let record = ProposalRecord { closing_since: Some(tx.time), ..record.clone() };
                    self.agenda.update_record(tx, record);
                }
                Status::Halted
                | Status::Escalated
                | Status::Approved
                | Status::Rejected
                | Status::NoQuorum
                | Status::NoConsensus
                | Status::Expired
                | Status::Cancelled
                | Status::Appealed
                | Status::Implementation
                | Status::Executed
                | Status::Monitoring
                | Status::Closed => self.advance_proposal(tx, no)?,
            }
        }
        Ok(())
    }

    /// Returns the proposal with the earliest automatic step that is due before `time`.
    pub(crate) fn first_due(&self, time: LedgerTime) -> Option<&ProposalRecord> {
        let (_, no) = self.agenda.first_due().filter(|(due, _)| *due < time)?;
        self.agenda.get(no).map(|open| &open.record)
    }

    /// Closes a round before its deadline if the policy allows that and no more votes are needed, unless it has a
    /// ballot with a [given key](crate::decisions::given_keys). Tallies of open proposals are normally written only at the
    /// end of a log entry, so this function writes the tally first.
    pub(crate) fn close_early(&mut self, tx: &mut Transaction<'_>, no: ProposalNo) -> Result<(), ArchiveError> {
        let Some((record, voting)) = self.agenda.voting(no) else {
            return Ok(());
        };
        if voting.frozen.is_approval() && self.core.level.ignores_lapsed_approvals() {
            return self.close_approval(tx, no);
        }
        if voting.frozen.is_standing() {
            self.watch_hold(tx, no);
            return Ok(());
        }
        if record.given_keys.is_some_and(|given| given.ballots > 0) {
            return Ok(());
        }
        if voting.poll.can_close_early(&voting.frozen.rules(record.round_of_series()), voting.hides_answers) {
            self.store_tally(tx, no);
            self.close_round(tx, no)?;
        }
        Ok(())
    }

    /// Closes a round with the outcome that follows from its ballots.
    pub(crate) fn close_round(&mut self, tx: &mut Transaction<'_>, no: ProposalNo) -> Result<(), ArchiveError> {
        self.count_silent_attendees(tx, no)?;
        let Some((record, voting)) = self.agenda.voting(no) else {
            return Ok(());
        };
        let mut counted = voting.count(record.round_of_series());
        if voting.frozen.is_approval() && self.core.level.ignores_lapsed_approvals() {
            counted = self.without_lapsed_approvals(tx, no, voting, counted)?;
        }
        let counted = self.cancelled_if_overtaken(tx, record, counted)?;
        self.end_proposal(tx, no, counted)
    }

    /// Closes an open proposal with an outcome that does not follow from its ballots.
    pub(crate) fn close(
        &mut self,
        tx: &mut Transaction<'_>,
        no: ProposalNo,
        outcome: Outcome,
    ) -> Result<(), ArchiveError> {
        let counted = match self.agenda.voting(no) {
            Some((_, voting)) => {
                let counted = voting.count(1);
                RoundResult { result: counted.cancelled(&voting.frozen), ..counted }
            }
            None => RoundResult::nothing(),
        };
        let counted = RoundResult { outcome, winner: None, ..counted };
        self.end_proposal(tx, no, counted)
    }

    /// Closes an open proposal with the given result, and removes it from the agenda. `close` and `close_round` call
    /// this.
    pub(crate) fn end_proposal(
        &mut self,
        tx: &mut Transaction<'_>,
        no: ProposalNo,
        mut counted: RoundResult,
    ) -> Result<(), ArchiveError> {
        let Some(proposal) = self.agenda.remove_proposal(tx, no) else {
            return Ok(());
        };
        if let Some(voting) = proposal.voting.as_ref().filter(|it| it.poll.departures_change_count()) {
            let departures = tx.departures(no, proposal.record.round)?;
            counted = counted.with_departures(&voting.poll, &departures);
        }
        let closing = self.closing(tx, &proposal, &counted)?;
        let OpenProposal { mut record, voting } = proposal;
        record.next_at = None;
        if let Some(frozen) = &record.frozen {
            // If ledger time was set back to before the opening of this round, the round must be repeated. `next_at`
            // tells `follow_closing` to do this.
            record.next_at = (frozen.opened_at > tx.time).then_some(tx.time);
            let watched = voting.as_ref().filter(|_| self.core.level.records_departed_electors());
            let round = RoundRecord {
                departed: watched.map_or(0, |voting| voting.poll.departed()),
                closing: Ordinal(self.core.closings.saturating_add(1)),
                opened_at: frozen.opened_at,
                deadline: frozen.deadline,
                voting_digest: frozen.voting_digest,
                earlier_ballots: record.earlier_ballots,
                joint_key: frozen.joint_key,
                meeting: frozen.meeting,
            };
            tx.put((no, record.round), &round);
        }
        if let Some(voting) = &voting {
            // The answers of the previous round are about to be replaced, so the conduct records of its voters must be
            // updated first (see `settlement`). At level 1, each closing first does this for all earlier closings.
            if record.round > 1 || !self.core.level.supports_large_electorates() {
                self.settle_all(tx)?;
            }
            // Without this key, nobody can decrypt the ballots any more.
            if counted.outcome != Outcome::Sealed {
                self.release_key(tx, Some(&voting.frozen));
            }
            let answers = self.answers_of(voting);
            tx.put_list::<AnswersRecord>(no, &answers, self.core.level)?;
        }
        self.record_closing(tx, record, closing, counted)
    }

    /// Closes a proposal whose last round is already closed: because the arbiter has ruled or has not ruled in time,
    /// because the proposal is cancelled, or because the closing of an approval was contested. The count does not
    /// change.
    pub(crate) fn close_again(
        &mut self,
        tx: &mut Transaction<'_>,
        mut record: ProposalRecord,
        outcome: Outcome,
        ruling: Option<Digest>,
    ) -> Result<(), ArchiveError> {
        let no = record.no;
        let missing =
            |what: &str| ArchiveError { reason: format!("{no} is {} and has no {what}", record.status.as_str()) };
        let last = record.closed.as_ref().ok_or_else(|| missing("closing"))?.ordinal;
        let closing = tx.read::<ClosingRecord>(last)?;
        let closing = closing.ok_or_else(|| missing("record of its closing"))?;
        let result = tx.full_result(last, &closing, record.frozen.as_ref())?;
        let closing = ClosingRecord {
            outcome,
            ruling,
            at: tx.time,
            index: tx.index,
            supersedes: Some(last),
            audit_entry: self.core.audit_entries,
            ..closing
        };
        let counted = RoundResult { tally: closing.tally, outcome, result, ..RoundResult::nothing() };
        self.agenda.remove_proposal(tx, no);
        record.next_at = None;
        self.record_closing(tx, record, closing, counted)
    }

    pub(crate) fn record_closing(
        &mut self,
        tx: &mut Transaction<'_>,
        mut record: ProposalRecord,
        closing: ClosingRecord,
        counted: RoundResult,
    ) -> Result<(), ArchiveError> {
        let (no, outcome) = (record.no, closing.outcome);
        self.core.closings = self.core.closings.saturating_add(1);
        let ordinal = Ordinal(self.core.closings);
        let change = closing.put(ordinal);
        let digest = closing_digest(change.value.as_deref().unwrap_or_default());
        tx.changes.push(change);
        let needs_own_row = record.frozen.as_ref().is_some_and(|it| {
            !it.options.is_empty() || counted.result.tally_version() != Some(released_tally_version(it.tally_version))
        });
        if needs_own_row {
            tx.changes.push(Change {
                table: Table::Results,
                key: key::number(ordinal.0),
                value: Some(counted.result.into_canonical().into_bytes()),
            });
        }
        let space = tx.space_of(no)?;
        self.add_audit_entry(tx, "system", "closing", digest, outcome.as_str(), space);
        record.closed = Some(ClosedVoting {
            ordinal,
            at: tx.time,
            outcome,
            index: tx.index,
            certified_at: None,
            winner: counted.winner,
        });
        if outcome == Outcome::Sealed {
            // The proposal has the status `voting` until its ballots are decrypted.
            tx.put(no, &record);
        } else {
            self.move_to(tx, &mut record, outcome.status());
        }
        if self.committee.is_none() {
            return self.follow_closing(tx, record, ordinal, &closing, false);
        }
        let change = record.committee_change().cloned().filter(|_| outcome == Outcome::Approved);
        let decides = u64::from(change.is_some());
        self.core.changes_waiting = self.core.changes_waiting.saturating_add(decides);
        let waiting = UncertifiedRecord { proposal: no, change, tree_root: self.tree.root() };
        tx.put(ordinal, &waiting);
        Ok(())
    }

    /// Creates the record of a closing. The record contains the number of the next audit entry, so the caller must add
    /// the closing's audit entry before any other.
    fn closing(
        &self,
        tx: &Transaction<'_>,
        proposal: &OpenProposal,
        counted: &RoundResult,
    ) -> Result<ClosingRecord, ArchiveError> {
        let record = &proposal.record;
        let no_ballots = Frontier::default();
        let ballots = proposal.voting.as_ref().map(|voting| &voting.ballots).unwrap_or(&no_ballots);
        let evidence = match proposal.voting {
            Some(_) => tx.round_evidence(record.no, record.round)?,
            None => Vec::new(),
        };
        let rules = record.rules();
        Ok(ClosingRecord {
            proposal: record.no,
            round: record.round,
            outcome: counted.outcome,
            at: tx.time,
            index: tx.index,
            tally: counted.tally,
            result: counted.result.digest(),
            followed: rules.is_some_and(|rules| counted.outcome.is_followed(&rules)),
            ruling: None,
            ballots_root: ballots.root(),
            ballots: ballots.size(),
            evidence: evidence_digest(&evidence, record.earlier_ballots),
            supersedes: record.supersedes,
            audit_entry: self.core.audit_entries,
        })
    }

    /// Adds the event that a decision is final.
    pub(crate) fn add_consensus_event(
        &mut self,
        tx: &mut Transaction<'_>,
        closing: &ClosingRecord,
        frozen: Option<&FrozenTerms>,
        certified: bool,
    ) {
        let opened_at = frozen.map_or(closing.at, |frozen| frozen.opened_at);
        let participation = frozen.map_or(Ppb(0), |frozen| {
            let electorate = u128::from(frozen.electorate_size);
            Ppb::fraction(u128::from(closing.tally.heads_cast()), electorate)
        });
        self.add_event(
            tx,
            EventKind::ConsensusReached {
                proposal: closing.proposal,
                outcome: closing.outcome,
                certified,
                participation,
                deciding_ms: closing.at.since_ms(opened_at),
            },
        );
    }
}

impl Transaction<'_> {
    /// Returns the full result of a closing, from the results table if it is stored there.
    pub(crate) fn full_result(
        &self,
        ordinal: Ordinal,
        closing: &ClosingRecord,
        frozen: Option<&FrozenTerms>,
    ) -> Result<FullResult, ArchiveError> {
        match self.before.get(Table::Results, &key::number(ordinal.0))? {
            Some(text) => Ok(FullResult::kept(text)),
            None => Ok(FullResult::new(&closing.tally, frozen)),
        }
    }
}

impl RoundResult {
    fn nothing() -> Self {
        Self {
            tally: Tally::default(),
            support: Support::default(),
            outcome: Outcome::Expired,
            result: FullResult::new(&Tally::default(), None),
            usual_result: None,
            winner: None,
        }
    }
}
