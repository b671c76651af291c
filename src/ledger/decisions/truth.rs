//! The truth about a decision, and what the ledger learns from it about the voters.

use serde::{Deserialize, Serialize};

use crate::authority::{Caller, Operation, OperationSpec, PermissionSubject, input};
use crate::documents::read_document;
use crate::memory::Ledger;
use crate::refusals::{OracleTask, Reason, Receipt, Refusal};
use crate::tables::{
    AfterRestore, ArchiveError, BallotRecord, CommandError, CommandResult, FrozenTerms, ProposalRecord, Record,
    Transaction, key, record,
};
use crate::types::{
    AgentId, Alternative, AuthorizedGroup, Choice, LedgerTime, Level, Marks, OptionId, OptionNo, Outcome, Principal,
    ProposalNo, Status,
};

/// One log entry changes the records of all voters, so larger votes change none.
const PANEL_MAX: u64 = 1_000;

/// The right answer to a proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum TrueAnswer {
    Side(Choice),
    Option(OptionId),
    /// Somebody has judged a vote on options without naming the right one.
    Unnamed,
}

/// The truth that was given last for a proposal.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TruthRecord {
    pub answer: TrueAnswer,
    pub by: Principal,
    pub at: LedgerTime,
    /// Whether it counts in the records of the voters.
    pub is_in_records: bool,
}

record!(TruthRecord in Truths, "truth", key::proposal(no: ProposalNo));

input! {
    /// Record whether a decision proved right, so that the ledger learns which voters to believe
    ///
    /// This changes the voters' records. If the policy has `accuracy_when_verified`, it also changes their accuracy
    /// scores. A proposal without a consensus counts as rejected. Repeat this to correct a mistake.
    VerifyOutcome {
        /// The proposal.
        #[serde(with = "crate::tables::statement::text")]
        proposal: ProposalNo,
        /// Whether the decision proved right.
        right: bool,
    }
}

impl Operation for VerifyOutcome {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::One,
        "verify_outcome",
        "POST /proposals/{id}/verification",
        AuthorizedGroup::Oracle,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let refused = ledger.only_oracles(OracleTask::VerifyOutcomes);
        Self::admit(ledger, tx, caller, PermissionSubject::Nothing, refused)?;
        let record = ledger.proposal_with_truth(tx, self.proposal)?;
        let closed = record.closed.as_ref();
        let is_approved = closed.is_some_and(|closed| closed.outcome == Outcome::Approved);
        let has_one_seat = record.frozen.as_ref().is_some_and(|it| it.counting.seats == 1 && it.budget == 0);
        let answer = match closed.and_then(|closed| closed.winner.clone()) {
            _ if options_of(&record).is_empty() => {
                TrueAnswer::Side(if is_approved == self.right { Choice::For } else { Choice::Against })
            }
            Some(winner) if self.right && has_one_seat => TrueAnswer::Option(winner),
            Some(_) | None => TrueAnswer::Unnamed,
        };
        ledger.record_truth(tx, caller.by, record, answer)
    }
}

input! {
    /// Record the right answer to a proposal, so that the ledger learns which voters to believe
    ///
    /// Repeat this to correct a mistake.
    GiveTruth {
        /// The proposal.
        #[serde(with = "crate::tables::statement::text")]
        proposal: ProposalNo,
        /// The right answer: `for`, `against`, or the id of an option.
        answer: String,
    }
}

impl Operation for GiveTruth {
    const DECLARED: OperationSpec = OperationSpec::new::<Self>(
        Level::Nine,
        "give_truth",
        "POST /proposals/{id}/truth",
        AuthorizedGroup::Oracle,
        AfterRestore::Reported,
    );

    fn carry_out(self, ledger: &mut Ledger, tx: &mut Transaction<'_>, caller: Caller<'_>) -> CommandResult {
        let refused = ledger.only_oracles(OracleTask::VerifyOutcomes);
        Self::admit(ledger, tx, caller, PermissionSubject::Nothing, refused)?;
        let record = ledger.proposal_with_truth(tx, self.proposal)?;
        let ids = || options_of(&record).iter().map(|option| option.id.clone());
        let answer = match options_of(&record) {
            [] => Choice::parse(&self.answer).filter(|side| *side != Choice::Abstain).map(TrueAnswer::Side),
            _ => ids().find(|id| id.as_str() == self.answer).map(TrueAnswer::Option),
        };
        let answer = answer.ok_or_else(|| Refusal::invalid("answer", Reason::NoPossibleTruth(ids().collect())))?;
        ledger.record_truth(tx, caller.by, record, answer)
    }
}

fn options_of(record: &ProposalRecord) -> &[Alternative] {
    record.frozen.as_ref().map_or(&[], |frozen| &frozen.options)
}

impl TrueAnswer {
    /// Returns whether a ballot is right. Returns `None` if it abstains, or likes the right option and another one best.
    fn judge(&self, marks: &Marks, options: &[Alternative]) -> Option<bool> {
        let favourites: Vec<OptionNo> = match marks {
            Marks::Side(Choice::Abstain) | Marks::Credits(Choice::Abstain, _) | Marks::Hidden | Marks::Encrypted => {
                return None;
            }
            Marks::Side(side) | Marks::Credits(side, _) => return Some(*self == Self::Side(*side)),
            Marks::Approved(approved) => approved.clone(),
            Marks::Ranked(ranking) => ranking.ranks().next()?.to_vec(),
            Marks::Allocated(spent) => {
                let most = spent.iter().map(|(_, credits)| *credits).max()?;
                spent.iter().filter(|(_, credits)| *credits == most).map(|(option, _)| *option).collect()
            }
        };
        let Self::Option(right) = self else { return None };
        let is_right = favourites.iter().any(|no| options.get(no.index()).is_some_and(|it| it.id == *right));
        (favourites.len() == 1 || !is_right).then_some(is_right)
    }
}

impl Ledger {
    /// Returns a proposal if its truth can be given.
    fn proposal_with_truth(&self, tx: &Transaction<'_>, no: ProposalNo) -> Result<ProposalRecord, CommandError> {
        let mut ended = vec![
            Status::Rejected,
            Status::Approved,
            Status::Implementation,
            Status::Executed,
            Status::Monitoring,
            Status::Closed,
        ];
        if self.core.level.has_records() {
            ended.extend([Status::NoConsensus, Status::NoQuorum]);
        }
        self.proposal_in_status(tx, no, &ended, Reason::Verified)
    }

    fn record_truth(
        &mut self,
        tx: &mut Transaction<'_>,
        by: &Principal,
        mut record: ProposalRecord,
        answer: TrueAnswer,
    ) -> CommandResult {
        let (no, has_records) = (record.no, self.core.level.has_records());
        let waits = record.frozen.as_ref().is_some_and(|frozen| frozen.policy.accuracy_when_verified);
        let is_awaited = waits && !record.is_verified;
        if !is_awaited && !has_records {
            return Err(Refusal::violation("accuracy_when_verified", Reason::VerifiedAlready(no)).into());
        }
        tx.require_ballots(no)?;
        let is_impartial = match by.agent() {
            Some(oracle) => has_records && !self.is_on_panel(tx, &record, oracle)?,
            None => true,
        };
        if !is_awaited && !is_impartial {
            return Err(Refusal::violation("truth", Reason::OracleOnPanel(no)).into());
        }
        if waits {
            // Ballots on options take no side, so they change no score.
            let side = if let TrueAnswer::Side(side) = answer { side } else { Choice::Against };
            self.change_accuracy(tx, no, side)?;
        }
        if has_records && (is_impartial || tx.read::<TruthRecord>(no)?.is_none()) {
            let is_in_records = is_impartial && self.is_vote_of_whole_panel(tx, &record)?;
            let was_in_records = tx.read::<TruthRecord>(no)?.is_some_and(|it| it.is_in_records);
            if is_in_records || was_in_records {
                self.judge_first_round(tx, &record, &answer)?;
            }
            let is_in_records = (is_in_records || was_in_records) && answer != TrueAnswer::Unnamed;
            tx.put(no, &TruthRecord { answer, by: by.clone(), at: tx.time, is_in_records });
        }
        record.is_verified = true;
        self.agenda.update_record(tx, record);
        Ok(Receipt::Done)
    }

    fn is_on_panel(&self, tx: &Transaction<'_>, record: &ProposalRecord, id: &AgentId) -> Result<bool, ArchiveError> {
        let is_in_space = self.spaces.space_of(id).map(|space| &space.id) == tx.space_of(record.no)?.as_ref();
        let can_vote =
            is_in_space && self.agents.get(id).is_some_and(|agent| !agent.is_guest() && self.can_vote(agent));
        Ok(can_vote || tx.elector_index(record, id)?.is_ok())
    }

    /// Returns true if all members were asked a question in the open. Otherwise an author could put easy questions to its friends.
    fn is_vote_of_whole_panel(&self, tx: &Transaction<'_>, record: &ProposalRecord) -> Result<bool, ArchiveError> {
        let document = read_document(tx.before, record.no)?;
        let is_usual =
            |it: &FrozenTerms| it.electorate_size <= PANEL_MAX && it.meeting.is_none() && it.joint_key.is_none();
        if !document.is_question() || !record.frozen.as_ref().is_some_and(is_usual) {
            return Ok(false);
        }
        if document.electorate.is_some() {
            for member in self.voting_members(document.space.as_ref()) {
                if tx.elector_index(record, &member.id)?.is_err() {
                    return Ok(false);
                }
            }
        }
        Ok(true)
    }

    /// Later rounds say little about a voter, since it has read the answers of the others.
    fn judge_first_round(
        &mut self,
        tx: &Transaction<'_>,
        record: &ProposalRecord,
        answer: &TrueAnswer,
    ) -> Result<(), ArchiveError> {
        let prefix = key::proposal(record.no);
        BallotRecord::each(tx.before, &prefix, key::after_prefix(&prefix).as_deref(), |_, ballot| {
            if let Some(voter) = self.agents.get(&ballot.voter).filter(|_| ballot.round == 1) {
                let is_right = answer.judge(&ballot.marks, options_of(record));
                self.conduct.change(voter.no, |conduct| conduct.record.set(record.no, is_right));
            }
            Ok(())
        })
    }
}
