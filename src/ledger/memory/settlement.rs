//! Settlement: how a final closing affects the conduct records of those who voted.
//!
//! Settlement updates every voter, and neither the closing's certificate nor other commands should wait for it.
//! Therefore the log entry that makes a closing final only records that it must be settled. Each of the following
//! entries begins with a few [chores](Chore); if there are no commands, the leader adds ticks to the log. Chores that
//! are still to be done are stored in a table, in order.
//!
//! At level 1, the next log entry settles a closing completely.

use std::ops::Range;

use crate::memory::{Ledger, Voting, is_contested, side_of_most};
use crate::tables::{
    Answered, AnswersRecord, Archive, ArchiveError, Chore, ClosingRecord, FrozenTerms, PART_LEN, ProposalRecord,
    ScanOrder, Table, Tally, Transaction,
};
use crate::types::{Choice, Ordinal, Outcome, ProposalNo, right_side};

/// The maximum number of chores at the beginning of a log entry. Each chore updates at most [`PART_LEN`] voters.
const CHORES_PER_ENTRY_MAX: usize = 4;

/// Returns the numbers of the chores that are still to be done.
pub(crate) fn chores_left(archive: &dyn Archive) -> Result<Range<u64>, ArchiveError> {
    let end = |order| -> Result<Option<u64>, ArchiveError> {
        let mut found = None;
        archive.scan(Table::Chores, &[], None, order, &mut |key, _| {
            found = key.first_chunk().map(|bytes| u64::from_be_bytes(*bytes));
            std::ops::ControlFlow::Break(())
        })?;
        Ok(found)
    };
    let (first, last) = (end(ScanOrder::Ascending)?, end(ScanOrder::Descending)?);
    let ends = first.zip(last);
    Ok(ends.map_or(0..0, |(first, last)| first..last.saturating_add(1)))
}

impl Ledger {
    /// Returns the answers of a round's voters in the form that is stored.
    pub(crate) fn answers_of(&self, voting: &Voting) -> Vec<Answered> {
        let answers = voting.casts().map(|(agent, cast, ballot)| Answered {
            agent,
            number: cast.number,
            choice: ballot.side,
            words: cast.words,
            excluded: ballot.excluded,
            effect: 0,
        });
        let mut answers: Vec<_> = answers.collect();
        if !self.core.level.supports_large_electorates() {
            answers.sort_by_key(|answered| self.agents.id(answered.agent));
        }
        answers
    }

    /// Settles final closings. From level 2 on, a log entry does at most [`CHORES_PER_ENTRY_MAX`] chores.
    pub(crate) fn settle(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        let most = self.chores_per_entry();
        self.settle_up_to(tx, most)
    }

    fn chores_per_entry(&self) -> usize {
        if self.core.level.supports_large_electorates() { CHORES_PER_ENTRY_MAX } else { usize::MAX }
    }

    /// Settles all final closings at once.
    pub(crate) fn settle_all(&mut self, tx: &mut Transaction<'_>) -> Result<(), ArchiveError> {
        self.settle_up_to(tx, usize::MAX)
    }

    fn settle_up_to(&mut self, tx: &mut Transaction<'_>, most: usize) -> Result<(), ArchiveError> {
        let mut left = self.do_chores(tx, most)?;
        // The patterns that a closing shows depend on the conduct after earlier closings, so their chores come first.
        while left > 0 && self.chores.is_empty() && !self.core.unsettled.is_empty() {
            let ordinal = self.core.unsettled.remove(0);
            let chores = self.chores_of(tx, ordinal)?;
            left = self.begin_chores(tx, chores, left)?;
        }
        Ok(())
    }

    /// Does up to `most` of the stored chores. Returns how many more chores this entry may do.
    fn do_chores(&mut self, tx: &mut Transaction<'_>, mut most: usize) -> Result<usize, ArchiveError> {
        while most > 0
            && let Some(next) = self.chores.next()
        {
            if self.chores.is_empty() {
                // A node that loads the ledger now gets this range, and the state of all nodes must be equal.
                self.chores = 0..0;
            }
            let chore =
                tx.read::<Chore>(next)?.ok_or_else(|| ArchiveError { reason: format!("chore {next} is missing") })?;
            tx.remove::<Chore>(next);
            self.carry_out_chore(tx, chore)?;
            most = most.saturating_sub(1);
        }
        Ok(most)
    }

    /// Does up to `most` new chores, unless older ones are left, and stores the others. Returns how many more chores
    /// this entry may do.
    fn begin_chores(
        &mut self,
        tx: &mut Transaction<'_>,
        chores: Vec<Chore>,
        mut most: usize,
    ) -> Result<usize, ArchiveError> {
        for chore in chores {
            if most > 0 && self.chores.is_empty() {
                self.carry_out_chore(tx, chore)?;
                most = most.saturating_sub(1);
            } else {
                tx.put(self.chores.end, &chore);
                self.chores.end = self.chores.end.saturating_add(1);
            }
        }
        Ok(most)
    }

    /// Returns the chores that a final closing requires.
    fn chores_of(&mut self, tx: &mut Transaction<'_>, ordinal: Ordinal) -> Result<Vec<Chore>, ArchiveError> {
        let missing = |what: &str| ArchiveError { reason: format!("closing {} is final and has no {what}", ordinal.0) };
        let closing = tx.read::<ClosingRecord>(ordinal)?.ok_or_else(|| missing("record"))?;
        let no = closing.proposal;
        let record = tx.read::<ProposalRecord>(no)?;
        let frozen = record.and_then(|record| record.frozen);
        let frozen = frozen.ok_or_else(|| missing("frozen rules"))?;
        let mut chores = Vec::new();
        let mut contested = None;
        if !tx.closes_again(&closing)? {
            let is_not_final = closing.followed || closing.outcome == Outcome::Cancelled;
            // Suspicious patterns and penalties would reveal hidden answers.
            let stays_hidden = is_not_final && self.hides_answers(tx, no)?;
            if !stays_hidden {
                let answers = tx.answers(no)?;
                chores.extend(self.find_patterns(tx, &closing, &answers));
                contested = Some(is_contested(&closing.tally));
            }
            let penalised =
                tx.penalised(no, closing.round, stays_hidden || frozen.forgives_missing_reasons())?.into_iter();
            let penalised = penalised.filter_map(|agent| self.agents.get(&agent));
            let penalised: Vec<_> = penalised.map(|agent| agent.no).collect();
            let parts = penalised.chunks(PART_LEN);
            chores.extend(parts.map(|agents| Chore::Penalise(agents.to_vec())));
        }
        let decides = !closing.followed && !frozen.policy.accuracy_when_verified;
        let right = match right_side(closing.outcome).filter(|_| decides) {
            Some(_) if frozen.safeguards.is_some() => self.side_of_members(tx, no, &frozen)?,
            // Without safeguards the outcome is right, unless the author's settings have asked for more than a majority.
            Some(Choice::Against) if !frozen.counting.is_default() => (closing.tally.power_of(Choice::For)
                <= closing.tally.power_of(Choice::Against))
            .then_some(Choice::Against),
            side => side,
        };
        if contested.is_some() || right.is_some() {
            let parts = 0..tx.parts::<AnswersRecord>(no)?;
            chores.extend(parts.map(|part| Chore::Answers { proposal: no, part, contested, right }));
        }
        Ok(chores)
    }

    /// Returns the side for which most members have voted themselves, if they are more than a third of their space's voters.
    /// The author chooses the method and the electors, so the outcome says nothing about who is right.
    fn side_of_members(
        &self,
        tx: &Transaction<'_>,
        no: ProposalNo,
        frozen: &FrozenTerms,
    ) -> Result<Option<Choice>, ArchiveError> {
        let is_member =
            |agent| self.agents.id(agent).and_then(|id| self.agents.get(id)).is_some_and(|it| !it.is_guest());
        let answers = tx.answers(no)?.into_iter().filter(|answered| !answered.excluded && is_member(answered.agent));
        let Some((side, heads)) = side_of_most(answers.filter_map(|answered| answered.choice)) else {
            return Ok(None);
        };
        let (space, too_many) = (tx.space_of(no)?, heads.saturating_mul(3));
        // A side does not become a third because members, perhaps its own, have been suspended since.
        if frozen.elector_rights().is_some() && usize::try_from(frozen.electorate_size).is_ok_and(|all| all >= too_many)
        {
            return Ok(None);
        }
        Ok((self.voting_members(space.as_ref()).take(too_many).count() < too_many).then_some(side))
    }

    fn carry_out_chore(&mut self, tx: &mut Transaction<'_>, chore: Chore) -> Result<(), ArchiveError> {
        match chore {
            Chore::Find { proposal, round, found, tells } => self.record_patterns(tx, proposal, round, found, tells),
            Chore::Penalise(agents) => {
                for agent in agents {
                    self.penalise(tx, agent);
                }
                Ok(())
            }
            Chore::Answers { proposal, part, contested, right } => {
                let mut answers = tx.answers_in(proposal, part)?;
                for answered in &mut answers {
                    self.update_conduct(tx, proposal, answered, contested, right);
                }
                if right.is_some() {
                    tx.put((proposal, part), &AnswersRecord { answers });
                }
                Ok(())
            }
            Chore::TakeBack { proposal, part } => {
                let now = tx.time;
                for answered in tx.answers_in(proposal, part)? {
                    if answered.effect != 0 && self.agents.id(answered.agent).is_some() {
                        self.conduct.change(answered.agent, |conduct| {
                            conduct.undo_accuracy_change(now, answered.effect);
                        });
                    }
                }
                tx.remove::<AnswersRecord>((proposal, part));
                Ok(())
            }
        }
    }

    /// Updates a voter's habits and accuracy score from its answer.
    fn update_conduct(
        &mut self,
        tx: &Transaction<'_>,
        proposal: ProposalNo,
        answered: &mut Answered,
        contested: Option<bool>,
        right: Option<Choice>,
    ) {
        let is_known = self.agents.id(answered.agent).is_some();
        let Some(choice) = answered.choice.filter(|_| is_known) else {
            return;
        };
        if let Some(contested) = contested {
            self.conduct.change(answered.agent, |conduct| {
                conduct.record_answer(proposal, choice, contested);
            });
        }
        if let Some(right) = right.filter(|_| choice != Choice::Abstain && !answered.excluded) {
            self.conduct.change(answered.agent, |conduct| {
                // The truth may be a correction.
                conduct.undo_accuracy_change(tx.time, answered.effect);
                answered.effect = conduct.update_accuracy(tx.time, choice == right);
            });
        }
    }

    /// Updates the accuracy scores of those who took a side. `right` is the side that the decision proved right.
    pub(crate) fn change_accuracy(
        &mut self,
        tx: &mut Transaction<'_>,
        proposal: ProposalNo,
        right: Choice,
    ) -> Result<(), ArchiveError> {
        let chore = |part| Chore::Answers { proposal, part, contested: None, right: Some(right) };
        self.do_with_answers(tx, proposal, chore)
    }

    /// Undoes what a decision did to the voters' accuracy scores, because the proposal is voted on again.
    pub(crate) fn undo_accuracy_changes(
        &mut self,
        tx: &mut Transaction<'_>,
        proposal: ProposalNo,
    ) -> Result<(), ArchiveError> {
        self.do_with_answers(tx, proposal, |part| Chore::TakeBack { proposal, part })
    }

    /// Creates a chore for each part of a proposal's answers, after all earlier chores are done.
    fn do_with_answers(
        &mut self,
        tx: &mut Transaction<'_>,
        proposal: ProposalNo,
        chore: impl FnMut(u32) -> Chore,
    ) -> Result<(), ArchiveError> {
        self.settle_all(tx)?;
        let parts = tx.parts::<AnswersRecord>(proposal)?;
        if parts == 0 {
            return Err(no_answers(proposal));
        }
        let most = self.chores_per_entry();
        let chores = (0..parts).map(chore).collect();
        self.begin_chores(tx, chores, most).map(drop)
    }
}

fn no_answers(proposal: ProposalNo) -> ArchiveError {
    ArchiveError { reason: format!("{proposal} was voted on and has no record of the answers") }
}

impl Transaction<'_> {
    /// Returns true if the closing's round had already closed. A ruling, the end of the time for a ruling, and a
    /// cancellation close a round a second time.
    fn closes_again(&self, closing: &ClosingRecord) -> Result<bool, ArchiveError> {
        let Some(Ordinal(earlier)) = closing.supersedes else {
            return Ok(false);
        };
        let earlier = self.read::<ClosingRecord>(Ordinal(earlier))?;
        Ok(earlier.is_some_and(|earlier| earlier.round == closing.round))
    }

    /// Returns true if the last round, which has closed with this tally, has enough supporters or needs none.
    pub(crate) fn is_backed(&self, record: &ProposalRecord, tally: &Tally) -> Result<bool, ArchiveError> {
        let Some(rule) = record.frozen.as_ref().and_then(FrozenTerms::support_rule) else {
            return Ok(true);
        };
        if !rule.own_ballots || tally.delegated == 0 {
            return Ok(tally.supporters() >= rule.supporters);
        }
        let own = self.answers(record.no)?.into_iter().filter(|it| it.choice == Some(Choice::For) && !it.excluded);
        Ok(u64::try_from(own.count()).unwrap_or(u64::MAX) >= rule.supporters)
    }

    /// Returns the answers of a proposal's last round.
    pub(crate) fn answers(&self, proposal: ProposalNo) -> Result<Vec<Answered>, ArchiveError> {
        let answers = self.list::<AnswersRecord>(proposal)?;
        answers.ok_or_else(|| no_answers(proposal))
    }

    fn answers_in(&self, proposal: ProposalNo, part: u32) -> Result<Vec<Answered>, ArchiveError> {
        let answers = self.part::<AnswersRecord>(proposal, part)?;
        answers.ok_or_else(|| no_answers(proposal))
    }
}
