//! Casts ballots: each one is checked against the open proposal, and counted or refused.

use std::collections::BTreeSet;
use std::ops::ControlFlow;

use aegis_crypto::{Jws, JwsError, Kid, PublicKey};

use crate::approvals::RuleGroups;
use crate::authority::{OperationSpec, Subject, check_times};
use crate::decisions::{can_vote_with, check_standing, is_signed_with_given_key};
use crate::detection::{BallotChecks, ExaminedBallot, justification};
use crate::documents::{Ballot, CheckedBallot, PreparedBallot, SignedBallot, Stance, prepared_at};
use crate::encrypted::ChangedSums;
use crate::memory::{Ledger, OpenProposal, SpaceRecord, StatementId, Voting, state};
use crate::refusals::{CastReceipt, Ineligibility, Receipt, Refusal};
use crate::tables::{
    AfterRestore, AgentSummary, ArchiveError, BallotRecord, CommandError, CommandResult, ElectorIndex, FrozenTerms,
    ProposalRecord, ScanOrder, Table, Transaction, key, outcome_of,
};
use crate::types::{
    AgentNo, AuthorizedGroup, EventKind, EvidenceKind, LedgerTime, Level, Marks, Principal, ProposalNo, Status, VoteId,
};

pub(crate) const CAST: OperationSpec = OperationSpec::without_input(
    Level::One,
    "cast",
    "POST /votes",
    AuthorizedGroup::Voter,
    AfterRestore::Harmless,
    &["Cast a vote"],
);

/// A ballot that fits its proposal, compared with the earlier ballots of its voter.
struct NewBallot {
    elector: ElectorIndex,
    marks: Marks,
    /// The number of bytes by which the ballot adds to the size of the voter's space.
    bytes: usize,
    /// When the voter cast the ballot that counts so far.
    last_cast: Option<LedgerTime>,
    /// The ballot that counts so far, if the new one contradicts it.
    contradicted: Option<(VoteId, BallotRecord)>,
    /// Whether the new ballot may follow the earlier ones.
    order: Result<(), Refusal>,
    /// The ballot that counts so far, if the vote is secret.
    replaced: Option<BallotRecord>,
    /// Whether somebody else gave the voter the ballot's key during the vote.
    has_given_key: bool,
}

/// The earlier ballots of a voter on a proposal that matter when the voter casts a new one.
struct EarlierBallots {
    /// The ballot that has the same `jti` as the new one.
    same_id: Option<VoteId>,
    /// The ballot that counts so far.
    counted: Option<(VoteId, BallotRecord)>,
}

/// Either a new ballot, or the receipt of one that was cast before.
enum BallotCheck {
    New(Box<NewBallot>),
    Repeated(CastReceipt),
}

impl Ledger {
    /// Admits or refuses each ballot by itself, in order.
    pub(crate) fn cast(
        &mut self,
        tx: &mut Transaction<'_>,
        ballots: Vec<Ballot>,
        prepared: &[PreparedBallot],
    ) -> CommandResult {
        let mut receipts = Vec::with_capacity(ballots.len());
        let mut sums = ChangedSums::default();
        for (place, ballot) in ballots.into_iter().enumerate() {
            let prepared = prepared_at(prepared, place, &ballot);
            receipts.push(outcome_of(self.cast_one(tx, ballot, prepared, &mut sums))?);
        }
        sums.store(tx);
        let counted: BTreeSet<ProposalNo> = receipts
            .iter()
            .flatten()
            .filter(|receipt| !receipt.repeated)
            .map(|receipt| receipt.vote.proposal)
            .collect();
        for no in counted {
            self.store_tally(tx, no);
        }
        Ok(Receipt::Cast(receipts))
    }

    fn cast_one(
        &mut self,
        tx: &mut Transaction<'_>,
        ballot: Ballot,
        prepared: Option<&SignedBallot>,
        sums: &mut ChangedSums,
    ) -> Result<CastReceipt, CommandError> {
        let level = self.core.level;
        let signed = match prepared.filter(|it| level.reaches(it.level())) {
            Some(prepared) => prepared,
            None => &SignedBallot::at(level, &ballot.jws)?,
        };
        let new_ballot = match self.check_ballot(tx, signed, &ballot)? {
            BallotCheck::New(new_ballot) => new_ballot,
            BallotCheck::Repeated(receipt) => return Ok(receipt),
        };
        let checked = signed.ballot();
        // Record the contradiction before any refusal. Otherwise a voter could hide it by using a `jti` again.
        if let Some(contradicted) = &new_ballot.contradicted {
            self.record_contradiction(tx, contradicted, checked, &ballot.jws)?;
        }
        new_ballot.order?;
        let NewBallot { elector, marks, bytes, last_cast, replaced, has_given_key, .. } = *new_ballot;
        self.check_ballot_in(&checked.voter, &ballot, bytes, last_cast, tx.time)?;
        self.add_to_sum(tx, sums, signed, replaced.as_ref())?;
        if !level.combines_votes() {
            sums.store(tx);
        }
        if has_given_key {
            self.count_given_key(tx, checked.proposal, last_cast.is_some());
        }
        Ok(self.accept(tx, elector, marks, signed, ballot, bytes)?)
    }

    /// Checks a ballot and changes nothing. Replicas have to give the same answer, so the order of the checks is fixed:
    /// it decides which refusal a ballot with several faults gets.
    fn check_ballot(
        &self,
        tx: &mut Transaction<'_>,
        signed: &SignedBallot,
        ballot: &Ballot,
    ) -> Result<BallotCheck, CommandError> {
        let checked = signed.ballot();
        let voter = self.voter_of(tx, checked)?;
        let open = self.agenda.get(checked.proposal);
        let Some(proposal) = open.filter(|open| open.record.status.is_active()) else {
            return closed_or_unknown(tx, checked, &ballot.jws).map(BallotCheck::Repeated);
        };
        let Some(voting) = &proposal.voting else {
            let (proposal, status) = (checked.proposal, proposal.record.status);
            return Err(Refusal::NotOpen { proposal, status }.into());
        };
        let elector = voting.index_of(voter.no);
        let same_id = elector.and_then(|elector| voting.ballot_with_id(elector, StatementId::of(&checked.jti)));
        let same_id = same_id.map(|number| checked.stored_as(number));
        if let Some(vote) = same_id
            && let Some(receipt) = repeated(tx, vote, &ballot.jws)?
        {
            return Ok(BallotCheck::Repeated(receipt));
        }
        let counted = elector.and_then(|elector| voting.cast_of(elector)).map(|cast| checked.stored_as(cast.number));
        let earlier = EarlierBallots::read(tx, same_id, counted)?;
        check_binding(checked, voter, proposal, voting, tx.time)?;
        let elector = self.check_elector(tx, checked, voter, proposal, voting, elector)?;
        let credits = voting.voting_rights().credits(elector);
        let marks = Marks::read(&checked.said, &voting.frozen, credits)?;
        check_times(checked.iat, checked.exp, tx.time)?;
        checked.check_justification(ballot.justification.as_deref())?;
        self.check_signer(&checked.kid, voter, |key| signed.verify(key, &self.signatures))?;

        let contradicts = earlier.is_contradicted(&voting.frozen, checked, &marks);
        let order = earlier.check_order(&voting.frozen, checked, voter, &marks, contradicts);
        let order = order.and_then(|()| voting.check_replacements(elector));
        let replaced = earlier.counted.as_ref().filter(|_| voting.frozen.joint_key.is_some());
        let replaced = replaced.map(|(_, record)| record.clone());
        let has_given_key = is_signed_with_given_key(tx.before, &proposal.record, checked)?;
        if has_given_key && replaced.is_some() {
            let reason = Ineligibility::KeyCannotReplace;
            return Err(Refusal::ineligible(&checked.voter, checked.proposal, reason).into());
        }
        Ok(BallotCheck::New(Box::new(NewBallot {
            elector,
            marks,
            bytes: self.bytes_of(ballot, voting.hides_answers),
            last_cast: earlier.counted.as_ref().map(|(_, record)| record.time),
            contradicted: earlier.counted.filter(|_| contradicts),
            order,
            replaced,
            has_given_key,
        })))
    }

    /// Finds the voter, and checks that the ballot is meant for this cluster and that the voter may act on the
    /// proposal.
    fn voter_of(&self, tx: &mut Transaction<'_>, checked: &CheckedBallot) -> Result<&AgentSummary, CommandError> {
        if checked.cluster_id != self.trust.cluster_id {
            return Err(Refusal::mismatch("aud", checked.cluster_id, self.trust.cluster_id).into());
        }
        let agent = || checked.voter.to_string();
        let voter = self.agents.get(&checked.voter).ok_or_else(|| Refusal::UnknownVoter { agent: agent() })?;
        let by = Principal::Agent(checked.voter.clone());
        self.check_reader(&by, &[])?;
        self.check_space(tx, &by, &[Subject::Proposal(checked.proposal)])?;
        Ok(voter)
    }

    /// Checks that the voter may vote on the proposal, with the key that signed the ballot.
    fn check_elector(
        &self,
        tx: &Transaction<'_>,
        checked: &CheckedBallot,
        voter: &AgentSummary,
        proposal: &OpenProposal,
        voting: &Voting,
        elector: Option<ElectorIndex>,
    ) -> Result<ElectorIndex, CommandError> {
        let ineligible = |reason| Refusal::ineligible(&checked.voter, checked.proposal, reason);
        let Some(elector) = elector else {
            let reason = self.ineligibility_of(tx, &checked.voter, &proposal.record)?;
            return Err(ineligible(reason).into());
        };
        check_standing(voter, &voting.frozen).map_err(ineligible)?;
        if voting.frozen.is_approval() && !RuleGroups::of(tx, checked.proposal, self.core.level)?.admit(voter) {
            return Err(ineligible(Ineligibility::LeftGroup).into());
        }
        if !can_vote_with(tx.before, &proposal.record, checked, tx.time)? {
            return Err(ineligible(Ineligibility::KeyTooNew).into());
        }
        Ok(elector)
    }

    fn record_contradiction(
        &mut self,
        tx: &mut Transaction<'_>,
        (vote, record): &(VoteId, BallotRecord),
        checked: &CheckedBallot,
        jws: &str,
    ) -> Result<(), ArchiveError> {
        let voter = self.agents.get(&checked.voter);
        let cast = ExaminedBallot {
            vote: *vote,
            agent: voter.map_or(AgentNo(0), |voter| voter.no),
            voter: &checked.voter,
            confidence: record.confidence,
            justification: record.justification,
        };
        let (kind, other) = (EvidenceKind::Equivocation, Some(jws.to_owned()));
        self.record_evidence(tx, &cast, checked.round, kind, 2, other)?;
        self.store_tally(tx, checked.proposal);
        Ok(())
    }

    /// Verifies a signature if the cluster has a committee. In other clusters, the node that accepted the statement has
    /// already verified it.
    pub(crate) fn check_signature(&self, statement: &Jws<'_>, signer: &AgentSummary) -> Result<(), Refusal> {
        let verify = |key: &PublicKey| statement.verify_with(key, &self.signatures);
        self.check_signer(statement.kid(), signer, verify)
    }

    fn check_signer(
        &self,
        kid: &Kid,
        signer: &AgentSummary,
        verify: impl FnOnce(&PublicKey) -> Result<(), JwsError>,
    ) -> Result<(), Refusal> {
        if self.committee.is_none() {
            return Ok(());
        }
        let key = signer.key_named(kid).unwrap_or(signer.key.public_key());
        verify(key).map_err(|error| Refusal::bad_signature(&error))
    }

    /// Stores the tally of an open proposal.
    pub(crate) fn store_tally(&self, tx: &mut Transaction<'_>, no: ProposalNo) {
        if let Some((_, voting)) = self.agenda.voting(no) {
            tx.put(no, &voting.poll.tally());
        }
    }

    /// Counts and stores a ballot that passed every check. The caller stores the tally, once for the whole entry.
    fn accept(
        &mut self,
        tx: &mut Transaction<'_>,
        elector: ElectorIndex,
        marks: Marks,
        signed: &SignedBallot,
        ballot: Ballot,
        bytes: usize,
    ) -> Result<CastReceipt, ArchiveError> {
        let checked = signed.ballot();
        let no = checked.proposal;
        let level = self.core.level;
        let words = ballot.justification.as_deref().map(|text| justification(text, level));
        let number = self.next_ballot(no);
        let voting = self.agenda.voting_mut(no);
        let voting = voting.expect("the ballot was checked against this voting");
        let vote = checked.stored_as(number);
        voting.ballots.push(signed.leaf());
        let cast = state::voting::RecordedBallot {
            number: vote.number,
            statement: StatementId::of(&checked.jti),
            seq: checked.seq,
            words: words.map(|words| state::voting::half(&words.normal)),
        };
        let power = voting.voting_rights().power(elector);
        let is_first = voting.cast_of(elector).is_none();
        let counts = voting.count_ballot(elector, cast, marks.clone(), checked.confidence);
        let checks = BallotChecks::under(&voting.frozen);
        let hides_answers = voting.hides_answers;

        if let Some((digest, text)) = checked.justification.zip(ballot.justification) {
            let (table, key) = if self.core.level.erases_texts() {
                (Table::Texts, key::vote(vote))
            } else {
                (Table::Justifications, digest.as_bytes().to_vec())
            };
            tx.changes.push(crate::Change { table, key, value: Some(text.into_bytes()) });
        }
        tx.mark(Table::VotesByVoter, key::voter_vote(&checked.voter, vote));
        let agent = self.agents.get(&checked.voter).map_or(AgentNo(0), |agent| agent.no);
        self.core.votes = self.core.votes.saturating_add(1);
        let now = tx.time;
        let space = |space: &mut SpaceRecord| space.take_ballot(now, bytes);
        self.spaces.account(tx, &checked.voter, space);
        let record = BallotRecord {
            voter: checked.voter.clone(),
            round: checked.round,
            marks,
            confidence: checked.confidence,
            power,
            jti: checked.jti.clone(),
            time: tx.time,
            index: tx.index,
            seq: checked.seq,
            justification: words,
            jws: ballot.jws,
        };
        tx.put(vote, &record);
        let marks = if hides_answers { Marks::Hidden } else { record.marks.clone() };
        let voter = record.voter.clone();
        self.add_event(tx, EventKind::VoteCast { vote, voter, marks });
        if counts {
            let cast = ExaminedBallot {
                vote,
                agent,
                voter: &record.voter,
                confidence: record.confidence,
                justification: words,
            };
            self.inspect(tx, checks, record.round, &cast)?;
        }
        if is_first {
            self.stop_awaiting_voter(tx, no, &record.voter)?;
        }
        self.close_early(tx, no)?;
        Ok(CastReceipt { vote, time: tx.time, repeated: false })
    }
}

impl EarlierBallots {
    fn read(tx: &Transaction<'_>, same_id: Option<VoteId>, counted: Option<VoteId>) -> Result<Self, ArchiveError> {
        let counted = match counted {
            Some(vote) => Some((vote, tx.ballot(vote)?)),
            None => None,
        };
        Ok(Self { same_id, counted })
    }

    fn is_contradicted(&self, frozen: &FrozenTerms, checked: &CheckedBallot, marks: &Marks) -> bool {
        self.counted.as_ref().is_some_and(|(_, counted)| {
            let counted = Stance { marks: &counted.marks, confidence: counted.confidence, seq: counted.seq };
            frozen.contradict(&counted, &checked.stance(marks))
        })
    }

    /// Checks that the new ballot may follow the earlier ones.
    fn check_order(
        &self,
        frozen: &FrozenTerms,
        checked: &CheckedBallot,
        voter: &AgentSummary,
        marks: &Marks,
        conflicting: bool,
    ) -> Result<(), Refusal> {
        if let Some(vote) = self.same_id {
            let jti = checked.jti.clone();
            return Err(Refusal::Replayed { jti, vote });
        }
        let Some((vote, counted)) = &self.counted else {
            return Ok(());
        };
        let already_voted = Refusal::AlreadyVoted { vote: *vote, conflicting };
        if conflicting || !frozen.policy.vote_change {
            return Err(already_voted);
        }
        if !frozen.ranks_ballots() {
            // A change with a lower `seq` is admitted, but does not count.
            return if counted.seq == checked.seq { Err(already_voted) } else { Ok(()) };
        }
        let before = CheckedBallot::parse(&counted.jws)?.rank();
        let is_later = if voter.key_named(&before.kid).is_some() {
            checked.rank().comes_after(&before)
        } else {
            checked.rank().outranks(&before)
        };
        if !is_later {
            return Err(Refusal::Outranked { vote: *vote, seq: before.seq, iat: before.iat });
        }
        if frozen.allows_change(counted.marks.side(), marks.side()) { Ok(()) } else { Err(already_voted) }
    }
}

/// Checks that the ballot names this voter's key, the frozen rules and the current round, and is not late.
fn check_binding(
    checked: &CheckedBallot,
    voter: &AgentSummary,
    proposal: &OpenProposal,
    voting: &Voting,
    now: LedgerTime,
) -> Result<(), Refusal> {
    if voter.key_named(&checked.kid).is_none() {
        return Err(Refusal::other_key(checked.kid, *voter.key.kid()));
    }
    let late = now > voting.frozen.ends() && !checked.is_signed_by(voting.frozen.ends());
    if late {
        return Err(Refusal::VotingClosed { proposal: checked.proposal, status: Status::Voting });
    }
    if checked.digest != voting.frozen.voting_digest {
        return Err(Refusal::mismatch("digest", checked.digest, voting.frozen.voting_digest));
    }
    if checked.round != proposal.record.round {
        return Err(Refusal::mismatch("round", checked.round, proposal.record.round));
    }
    Ok(())
}

/// Returns the receipt of a stored ballot if it is the same signed statement.
fn repeated(tx: &Transaction<'_>, vote: VoteId, jws: &str) -> Result<Option<CastReceipt>, ArchiveError> {
    let ballot = tx.ballot(vote)?;
    Ok((ballot.jws == jws).then_some(CastReceipt { vote, time: ballot.time, repeated: true }))
}

/// Returns the result for a ballot on a proposal that is not open: the earlier receipt if the same ballot was cast
/// before, otherwise a refusal.
fn closed_or_unknown(tx: &Transaction<'_>, checked: &CheckedBallot, jws: &str) -> Result<CastReceipt, CommandError> {
    let record =
        tx.read::<ProposalRecord>(checked.proposal)?.ok_or_else(|| Refusal::unknown_proposal(checked.proposal))?;
    let closed = Refusal::VotingClosed { proposal: checked.proposal, status: record.status };
    stored_receipt(tx, checked, jws, usize::MAX)?.ok_or_else(|| closed.into())
}

/// Looks for a ballot among the newest `ballots_max` that its voter has cast on the proposal.
pub(crate) fn stored_receipt(
    tx: &Transaction<'_>,
    checked: &CheckedBallot,
    jws: &str,
    ballots_max: usize,
) -> Result<Option<CastReceipt>, ArchiveError> {
    let prefix = key::voter_proposal(&checked.voter, checked.proposal);
    let end = key::after_prefix(&prefix);
    let mut numbers = Vec::new();
    tx.before.scan(Table::VotesByVoter, &prefix, end.as_deref(), ScanOrder::Descending, &mut |row_key, _| {
        numbers.extend(row_key.last_chunk::<8>().map(|number| u64::from_be_bytes(*number)));
        if numbers.len() < ballots_max { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    })?;
    // The archive still lists ballots that this log entry has deleted.
    if numbers.is_empty() || tx.deleted_ballots(checked.proposal)?.is_some() {
        return Ok(None);
    }
    let mut receipts = numbers.into_iter().map(|number| repeated(tx, checked.stored_as(number), jws));
    receipts.find_map(Result::transpose).transpose()
}
