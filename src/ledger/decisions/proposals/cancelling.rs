//! An author cannot cancel a vote that the electors have made their own.

use crate::authority::PermissionSubject;
use crate::memory::Ledger;
use crate::refusals::Reason;
use crate::rules::more_than_a_third;
use crate::tables::{
    ArchiveError, ClosingRecord, CommandError, ProposalRecord, RoundRecord, SignerUse, Tally, Transaction,
};
use crate::types::{AuthorizedGroup, Outcome, Permission, Principal, Role, Status};

impl Ledger {
    /// Fails if the vote belongs to its electors, unless an administrator or a manager cancels it.
    pub(super) fn check_may_cancel(
        &self,
        tx: &Transaction<'_>,
        by: &Principal,
        record: &ProposalRecord,
    ) -> Result<(), CommandError> {
        if !self.belongs_to_electors(tx, record)? {
            return Ok(());
        }
        let managers = Permission { by: AuthorizedGroup::Administrator, role: Some(Role::Manager) };
        self.require(tx, by, managers, PermissionSubject::Proposal(record), Reason::CancelVoteOfElectors(record.no))
    }

    fn belongs_to_electors(&self, tx: &Transaction<'_>, record: &ProposalRecord) -> Result<bool, ArchiveError> {
        let no = record.no;
        let is_undecided = matches!(record.status, Status::Voting | Status::Halted) || self.key_stock.is_awaited_by(no);
        // A requester can always withdraw a request to a signer.
        let applies = is_undecided && record.signer_use != Some(SignerUse::Sign);
        let Some(frozen) = record.frozen.as_ref().filter(|it| applies && it.elector_rights().is_some()) else {
            return Ok(false);
        };
        if record.is_second || record.closed.as_ref().is_some_and(|closed| closed.outcome == Outcome::Approved) {
            return Ok(true);
        }
        let changes_cluster = frozen.safeguards.as_ref().is_some_and(|it| it.changes_cluster);
        let hides_answers = self.hides_answers(tx, no)?;
        let is_theirs = |tally: &Tally| {
            // A refusal must say nothing about hidden answers.
            if hides_answers {
                tally.heads_cast() >= more_than_a_third(frozen.electorate_size)
            } else {
                tally.supporters() >= frozen.backers(changes_cluster, true)
            }
        };
        for round in 1..=record.round {
            if let Some(round) = tx.read::<RoundRecord>((no, round))?
                && tx.read::<ClosingRecord>(round.closing)?.is_some_and(|closing| is_theirs(&closing.tally))
            {
                return Ok(true);
            }
        }
        Ok(self.agenda.voting(no).is_some_and(|(_, voting)| {
            is_theirs(&if changes_cluster && !hides_answers { voting.poll.own_tally() } else { voting.poll.tally() })
        }))
    }
}
