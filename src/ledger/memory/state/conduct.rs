//! Conduct: the agents' reputation, and the voting habits that detection examines.
//!
//! An agent has two scores from 0 to 1, which begin at 1. Its reputation is the smaller one. Honest dissent lowers only
//! the accuracy score.
//!
//! | score | changes when | by |
//! | --- | --- | --- |
//! | behaviour | there is penalising evidence against the agent in a round | -0.15, but not below 0.3 unless an administrator judges the case as severe |
//! | accuracy | an approval or rejection by a method with two sides becomes final | +0.05 if the agent voted for the result, otherwise -0.02 |
//! | both | a day passes | +0.01 |
//!
//! The daily recovery is computed to the millisecond, and truncated to nine decimals whenever a score changes. Excluded
//! ballots do not affect accuracy. If a decision is overturned, its effect on accuracy is undone. The module
//! `settlement` determines when scores change.

use serde::{Deserialize, Serialize};

use crate::rules::TrackRecord;
use crate::tables::{Archive, ArchiveError, Record, Transaction, key, record};
use crate::types::{AgentNo, Choice, LedgerTime, Ppb, ProposalNo, codec};

/// The penalty for a round with penalising evidence.
const PENALTY: Ppb = Ppb(150_000_000);
/// Penalties do not lower the score below this, except in severe cases.
const FLOOR: Ppb = Ppb(300_000_000);
const VOTED_WITH: Ppb = Ppb(50_000_000);
const VOTED_AGAINST: Ppb = Ppb(20_000_000);
const RECOVERED_A_DAY: u128 = 10_000_000;
const DAY_MS: u128 = 86_400_000;
/// Two agents vote in lockstep if they gave the same answers on this many contested proposals.
const LOCKSTEP_BALLOTS: usize = 20;

/// An agent's scores and voting habits.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ConductRecord {
    /// The behaviour score at the time `since`.
    pub behaviour: Ppb,
    /// The accuracy score at the time `since`.
    pub accuracy: Ppb,
    /// When the scores last changed.
    pub since: LedgerTime,
    /// The number of ballots with which the agent took a side or abstained, in closed rounds.
    pub ballots: u64,
    /// The answer, if all of these ballots gave the same.
    pub always: Option<Choice>,
    /// The agent's answers to the last contested proposals on which it voted.
    pub contested: ContestedAnswers,
    #[serde(skip)]
    pub record: TrackRecord,
}

/// The stored form. The second one is used only if the agent has a record.
#[derive(Serialize, Deserialize)]
enum StoredConduct<C, R> {
    V1(C),
    V2(C, R),
}

impl Record for ConductRecord {
    record!(in Conduct, "conduct record", key::agent_no(agent: AgentNo));

    fn encode(&self) -> Vec<u8> {
        let stored =
            if self.record.is_empty() { StoredConduct::V1(self) } else { StoredConduct::V2(self, &self.record) };
        codec::encode(&stored, self.usual_bytes())
    }

    fn decode(bytes: &[u8]) -> Result<Self, ArchiveError> {
        Ok(match codec::decode(bytes, Self::NAME)? {
            StoredConduct::V1(conduct) => conduct,
            StoredConduct::V2(conduct, record) => Self { record, ..conduct },
        })
    }
}

impl Default for ConductRecord {
    fn default() -> Self {
        Self {
            behaviour: Ppb::ONE,
            accuracy: Ppb::ONE,
            since: LedgerTime(0),
            ballots: 0,
            always: None,
            contested: ContestedAnswers::default(),
            record: TrackRecord::default(),
        }
    }
}

impl ConductRecord {
    /// Returns the behaviour score and the accuracy score at a time.
    pub fn scores(&self, now: LedgerTime) -> (Ppb, Ppb) {
        let elapsed = u128::from(now.since_ms(self.since));
        let recovered = elapsed.saturating_mul(RECOVERED_A_DAY).checked_div(DAY_MS);
        let recovered = u64::try_from(recovered.unwrap_or(0)).unwrap_or(u64::MAX);
        let at = |score: Ppb| Ppb(score.0.saturating_add(recovered)).min(Ppb::ONE);
        (at(self.behaviour), at(self.accuracy))
    }

    /// Returns the smaller of the two scores.
    pub fn reputation(&self, now: LedgerTime) -> Ppb {
        let (behaviour, accuracy) = self.scores(now);
        behaviour.min(accuracy)
    }

    fn recover(&mut self, now: LedgerTime) {
        (self.behaviour, self.accuracy) = self.scores(now);
        self.since = now;
    }

    /// Adds the agent's answer in a closed round to its habits.
    pub(crate) fn record_answer(&mut self, proposal: ProposalNo, choice: Choice, contested: bool) {
        self.always = match self.ballots {
            0 => Some(choice),
            _ => self.always.filter(|always| *always == choice),
        };
        self.ballots = self.ballots.saturating_add(1);
        if contested {
            self.contested.push(proposal, choice);
        }
    }

    pub(crate) fn penalise(&mut self, now: LedgerTime, severe: bool) {
        self.recover(now);
        let lowered = Ppb(self.behaviour.0.saturating_sub(PENALTY.0));
        self.behaviour = if severe { lowered } else { lowered.max(FLOOR.min(self.behaviour)) };
    }

    /// Updates the accuracy score after a decision. Returns the change, with which [`Self::undo_accuracy_change`] can undo it.
    pub(crate) fn update_accuracy(&mut self, now: LedgerTime, agreed: bool) -> i64 {
        self.recover(now);
        let before = self.accuracy;
        self.accuracy = if agreed {
            Ppb(before.0.saturating_add(VOTED_WITH.0)).min(Ppb::ONE)
        } else {
            Ppb(before.0.saturating_sub(VOTED_AGAINST.0))
        };
        let (after, before) = (self.accuracy.0.cast_signed(), before.0.cast_signed());
        after.saturating_sub(before)
    }

    /// Undoes the effect of a decision on the accuracy score.
    pub(crate) fn undo_accuracy_change(&mut self, now: LedgerTime, effect: i64) {
        self.recover(now);
        let before = self.accuracy.0;
        self.accuracy = Ppb(before.saturating_add_signed(effect.saturating_neg())).min(Ppb::ONE);
    }
}

/// An agent's answers to the last contested proposals on which it voted: at most 20, oldest first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ContestedAnswers {
    /// Two bits for each answer, so the answers of two agents can be compared as numbers.
    answers: u64,
    proposals: Vec<ProposalNo>,
}

impl ContestedAnswers {
    fn push(&mut self, proposal: ProposalNo, choice: Choice) {
        if self.proposals.len() == LOCKSTEP_BALLOTS {
            self.proposals.remove(0);
        }
        self.proposals.push(proposal);
        self.answers = with_last(self.answers, choice);
    }

    /// Returns the last answers, including the answer in the closing round if that round is contested. Returns `None`
    /// if there are fewer than [`LOCKSTEP_BALLOTS`], since agents are compared only from that number on.
    fn latest(&self, last: Option<Choice>) -> Option<LatestAnswers<'_>> {
        let before = LOCKSTEP_BALLOTS.saturating_sub(usize::from(last.is_some()));
        let from = self.proposals.len().checked_sub(before)?;
        Some(LatestAnswers {
            answers: last.map_or(self.answers, |last| with_last(self.answers, last)),
            before: self.proposals.get(from..)?,
        })
    }
}

/// Appends an answer and drops the oldest.
const fn with_last(answers: u64, choice: Choice) -> u64 {
    let mask = (1 << (2 * LOCKSTEP_BALLOTS)) - 1;
    ((answers << 2) | choice as u64) & mask
}

/// An agent's answers to the last [`LOCKSTEP_BALLOTS`] contested proposals on which it voted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct LatestAnswers<'a> {
    answers: u64,
    /// The last contested proposals, without the proposal whose round is closing.
    before: &'a [ProposalNo],
}

/// The conduct records of all agents.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Conduct {
    /// By agent number, up to the last agent with a record.
    records: Vec<ConductRecord>,
    /// The agents whose records the present log entry has changed. An agent can occur more than once.
    changed: Vec<AgentNo>,
}

impl Conduct {
    pub(crate) fn read(archive: &dyn Archive) -> Result<Self, ArchiveError> {
        let mut all = Self::default();
        ConductRecord::each(archive, &[], None, |row_key, record| {
            let no = row_key.first_chunk().map(|bytes| u32::from_be_bytes(*bytes));
            all.change_record(AgentNo(no.unwrap_or_default()), |slot| *slot = record);
            Ok(())
        })?;
        Ok(all)
    }

    fn record_of(&self, agent: AgentNo) -> Option<&ConductRecord> {
        self.records.get(usize::try_from(agent.0).ok()?)
    }

    fn change_record(&mut self, agent: AgentNo, change: impl FnOnce(&mut ConductRecord)) {
        let index = usize::try_from(agent.0).unwrap_or(usize::MAX);
        if index >= self.records.len() {
            let len = index.saturating_add(1);
            self.records.resize_with(len, ConductRecord::default);
        }
        if let Some(record) = self.records.get_mut(index) {
            change(record);
        }
    }

    pub(crate) fn reputation(&self, agent: AgentNo, now: LedgerTime) -> Ppb {
        self.record_of(agent).map_or(Ppb::ONE, |record| record.reputation(now))
    }

    pub(crate) fn power_by_record(&self, agent: AgentNo) -> Ppb {
        self.record_of(agent).map_or(Ppb::ONE, |conduct| conduct.record.power())
    }

    /// Returns an agent's behaviour score.
    pub(crate) fn behaviour(&self, agent: AgentNo, now: LedgerTime) -> Ppb {
        self.record_of(agent).map_or(Ppb::ONE, |record| record.scores(now).0)
    }

    /// Returns the agent's habits including one more answer. `contested` is true if the round of that answer is
    /// contested.
    pub(crate) fn with_answer(&self, agent: AgentNo, choice: Choice, contested: bool) -> VotingHabits<'_> {
        let Some(record) = self.record_of(agent) else {
            return VotingHabits { same_ballots: 1, newest: None };
        };
        let is_same = record.ballots == 0 || record.always == Some(choice);
        let same = record.ballots.saturating_add(1);
        VotingHabits {
            same_ballots: if is_same { same } else { 0 },
            newest: record.contested.latest(contested.then_some(choice)),
        }
    }

    pub(crate) fn change(&mut self, agent: AgentNo, change: impl FnOnce(&mut ConductRecord)) {
        self.change_record(agent, change);
        self.changed.push(agent);
    }

    /// Deletes an agent's conduct record.
    pub(crate) fn delete(&mut self, tx: &mut Transaction<'_>, agent: AgentNo) {
        let index = usize::try_from(agent.0).unwrap_or(usize::MAX);
        let Some(record) = self.records.get_mut(index) else {
            return;
        };
        if *record != ConductRecord::default() {
            *record = ConductRecord::default();
            tx.remove::<ConductRecord>(agent);
            self.changed.retain(|changed| *changed != agent);
        }
        // A node that loads the ledger now gets no default records at the end, and the state of all nodes must be
        // equal.
        let is_empty = |last: &mut ConductRecord| *last == ConductRecord::default();
        while self.records.pop_if(is_empty).is_some() {}
    }

    /// Corrects the times of scores that changed while clocks were ahead, so they recover from `now` on.
    pub(crate) fn correct_time(&mut self, wrong_time: LedgerTime, now: LedgerTime) {
        for (agent, record) in (0..).map(AgentNo).zip(&mut self.records) {
            if record.since > now {
                record.recover(wrong_time);
                record.since = now;
                self.changed.push(agent);
            }
        }
    }

    /// Writes the records that the log entry has changed, each one once.
    pub(crate) fn write(&mut self, tx: &mut Transaction<'_>) {
        let mut changed = std::mem::take(&mut self.changed);
        changed.sort_unstable();
        changed.dedup();
        for agent in changed {
            if let Some(record) = self.record_of(agent) {
                tx.put(agent, record);
            }
        }
    }
}

/// An agent's voting habits.
pub(crate) struct VotingHabits<'a> {
    /// The number of the agent's ballots if all gave the same answer; otherwise 0.
    pub(crate) same_ballots: u64,
    /// The answers to the last contested proposals. `None` if there are too few.
    pub(crate) newest: Option<LatestAnswers<'a>>,
}

#[cfg(test)]
mod tests {
    use super::*;

    const DAY: u64 = 86_400_000;

    #[test]
    fn scores_recover_by_a_hundredth_a_day() {
        let mut conduct = ConductRecord::default();
        conduct.penalise(LedgerTime(DAY), false);
        assert_eq!(conduct.reputation(LedgerTime(DAY)), Ppb(850_000_000));
        assert_eq!(conduct.reputation(LedgerTime(2 * DAY)), Ppb(860_000_000));
        assert_eq!(conduct.reputation(LedgerTime(100 * DAY)), Ppb::ONE);
        assert_eq!(conduct.scores(LedgerTime(DAY)).1, Ppb::ONE, "the accuracy score changed");
    }

    #[test]
    fn only_severe_penalties_go_below_the_minimum() {
        let mut conduct = ConductRecord::default();
        for _ in 0..9 {
            conduct.penalise(LedgerTime(0), false);
        }
        assert_eq!(conduct.behaviour, FLOOR);
        conduct.penalise(LedgerTime(0), true);
        assert_eq!(conduct.behaviour, Ppb(150_000_000));
        conduct.penalise(LedgerTime(0), false);
        assert_eq!(conduct.behaviour, Ppb(150_000_000), "the minimum raised a lower score");
    }

    #[test]
    fn undoing_a_judgement_restores_the_score() {
        for accuracy in [0, 10_000_000, 500_000_000, 970_000_000, 1_000_000_000] {
            for agreed in [true, false] {
                let before = ConductRecord { accuracy: Ppb(accuracy), ..ConductRecord::default() };
                let mut conduct = before.clone();
                let effect = conduct.update_accuracy(LedgerTime(0), agreed);
                assert_eq!(effect != 0, conduct != before);
                conduct.undo_accuracy_change(LedgerTime(0), effect);
                assert_eq!(conduct, before);
            }
        }
    }

    #[test]
    fn the_latest_answers_are_stored() {
        let mut conduct = ConductRecord::default();
        for n in 0..25 {
            conduct.record_answer(ProposalNo(n), Choice::For, n % 2 == 0);
        }
        assert_eq!((conduct.ballots, conduct.always), (25, Some(Choice::For)));
        assert_eq!(conduct.contested.proposals.len(), 13);
        conduct.record_answer(ProposalNo(25), Choice::Against, true);
        conduct.record_answer(ProposalNo(26), Choice::For, true);
        assert_eq!(conduct.always, None);
        for n in 0..LOCKSTEP_BALLOTS as u64 {
            conduct.record_answer(ProposalNo(n), Choice::For, true);
        }
        assert_eq!(conduct.contested.proposals.len(), LOCKSTEP_BALLOTS);
        assert_eq!(conduct.contested.proposals[0], ProposalNo(0));
        assert_eq!(conduct.contested.answers, 0, "the oldest answer was not dropped");
    }
}
