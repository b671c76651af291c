//! Queries on the tables. They need no ledger in memory.
//!
//! Each function reads one consistent [`Archive`] and changes nothing, so a node can answer queries from a snapshot of
//! its disk while it applies log entries. Lists are returned in pages, each with the position of the next page. At most
//! [`ROWS_SCANNED_MAX`] rows are read for a page, but up to [`ROWS_SEARCHED_MAX`] to find its first item. Functions
//! fail only if the archive cannot be read.

mod approval_rules;
mod approvals;
mod certified;
mod closed_vote;
mod counted;
mod deciders;
mod deletions;
mod departures;
mod earlier_round;
mod elector;
mod events;
mod first_ballot;
mod governance;
mod history;
mod invitations;
mod live;
mod log;
mod meeting_steps;
mod members;
mod named;
mod panel;
mod parameters;
mod proposal_lists;
mod reasons;
mod requests;
mod rows;
mod seats;
mod signers;
mod spaces;
mod statements;
mod stored_bytes;
mod tree;
mod verdicts;

use std::ops::ControlFlow;

use aegis_crypto::{Digest, Hasher};

use crate::count::Winners;
use crate::decisions::{HiddenRounds, TruthRecord};
use crate::documents::{ProposalSettings, Repeats, ZoneOffsets};
use crate::memory::{CleanedNodeRecord, ConductRecord, ErasureRecord, Policies, RetentionRecord, SupportFigures};
use crate::results::FullResult;
use crate::rules::Policy;
use crate::schedules::ScheduleRecord;
use crate::tables::{
    AgentRecord, Archive, ArchiveError, BallotRecord, ClosingRecord, CoreRecord, DeletedBallots, EvidenceRecord,
    FrozenTerms, ProposalRecord, Record, RoundRecord, ScanOrder, Table, Tally, TokenRecord, Transaction, key,
    last_number,
};
use crate::types::{
    AgentId, AgentNo, CountingSettings, ErasureNo, LogIndex, OptionId, Ordinal, Outcome, Ppb, ProposalNo,
    SafeguardEdition, Status, TokenNo, VoteId, without_salt,
};
use rows::Rows;

pub use crate::approvals::rules::required::requires_rules;
pub use crate::entry::post_quantum::{key_lists, post_quantum_keys};
pub use crate::look::records::{logo, look, space_of_host};
pub use crate::meetings::tables::{attendance, attendee, meeting, meeting_log, meeting_rules, meetings, minutes_text};
pub use crate::memory::state::spaces::{space_of, space_of_agent};
pub use crate::secret::progress::{secret_progress, secret_votes};
pub use crate::secret::tasks::{joint_key_outlines, joint_keys, seat_tasks};
pub use crate::signers::decided::signer;
pub use crate::signers::revocation::is_revoked;
pub use crate::signers::subject::signer_definition;
pub use crate::signers::submission::signers;
pub use crate::tiers::demands::demands;
pub use crate::tiers::{earlier_amount, tiers};
pub use crate::verdicts::heads::{HeadTask, head_tasks};
pub use approval_rules::{approval_rule, approval_rules, approvers_under, overriders_of, overrides, space_of_event};
pub use approvals::{ApprovalEnding, ApprovalStatus, ApprovalView, approval};
pub use certified::{
    certificate, certified_digest, certified_from, committee, committee_certificate, epoch_of, first_to_certify,
    first_uncertified, founded_since, has_certificate, is_certified, newest_certified, newest_committee, omissions,
    ruling, statement, uncertified, waiting,
};
pub use closed_vote::{ClosedVote, CountResult};
pub use counted::{BallotTree, CountedBallot, counted_ballot};
pub use deciders::{deciders, deciders_are_missing, new_keys_of_deciders};
pub use deletions::{ballot_retention, decisions_without_ballots, deleted_ballots, space_deletion};
pub use departures::{counted_departures, departure, departures, ignored_delegations};
pub use earlier_round::proposal_in_round;
pub use elector::{
    ElectorWithDelegate, elector, elector_index_after, electorate, electors, electors_after, has_voted, open_votes,
};
pub use events::{EventsPage, event_number, events, events_for, events_of_proposal};
pub use first_ballot::is_first_ballot;
pub use governance::{
    KeyedPage, appeal, appellants, author_signature, delegations, delegations_to_former_members, detected,
    effectiveness, ends_appeal, policies, settings,
};
pub use history::{HISTORY_BALLOTS_MAX, health, history};
pub use invitations::{invitations, invitations_of};
pub use live::LiveResults;
pub use log::{AuditVerdict, audit, audit_entries_until, verify_audit};
pub use meeting_steps::{ItemObstacle, ItemStep, ItemSteps, item_steps};
pub use members::{invited_voters, voting_members};
pub use named::named_proposals;
pub use panel::panel;
pub use parameters::{
    ParameterEvidence, conflict_at, parameter_evidence, parameter_history, parameters, replaced_values,
};
pub use proposal_lists::{ProposalFilter, oldest_sealed_round, proposal_records, proposals};
pub use reasons::each_reason;
pub use requests::{answer, receipt};
pub use rows::{Page, ROWS_SCANNED_MAX, ROWS_SEARCHED_MAX};
pub use seats::anchor::{Anchor, is_contradicted};
pub use seats::contributions::awaits_contribution;
pub use seats::inclusion::{BallotVerifier, Inclusion, inclusion};
pub use seats::recount::{
    KnownKeys, agent_key, begin_recount, complete_recount, continue_recount, decrypted, decryption, key_certificate,
    named_key, recount, recount_next, retired_key,
};
pub use seats::signing::{
    DecisionVerifier, SignerVersion, SigningAction, SigningTask, VerifiedMessage, founded_committees,
    foundings_keep_seats, signing_tasks, unproven_committees, verified_signing_shares,
};
pub use seats::succession::{CommitteeProof, ProvenCommittee, accepted_tables, committee_proofs};
pub use seats::timing::{TimedClosing, VotingPeriod, first_time_after, is_open_by_clock, signable_from, timed_closing};
pub use signers::{
    SignatureState, all_signers, allows_signers, invalid_shares, requested_signer, seats_needing_shares, signature,
    signer_newcomers, signer_voters, signers_state, signing_key,
};
pub use spaces::{SpaceNames, is_withheld, space, spaces, undecided};
pub use statements::MeetingStatement;
pub use stored_bytes::stored_bytes;
pub use tree::{consistency_proof, inclusion_proof, tree_root};
pub use verdicts::{Finality, finality, signed_verdicts, verdict_file, verdict_page};

/// Returns the counters, the ledger time and the level.
pub fn core(archive: &dyn Archive) -> Result<CoreRecord, ArchiveError> {
    Ok(CoreRecord::read(archive, ())?.unwrap_or_default())
}

pub fn agent(archive: &dyn Archive, id: &AgentId) -> Result<Option<AgentRecord>, ArchiveError> {
    AgentRecord::read(archive, id)
}

/// Returns an agent's scores and habits; the default values if it never voted.
pub fn conduct(archive: &dyn Archive, agent: AgentNo) -> Result<ConductRecord, ArchiveError> {
    Ok(ConductRecord::read(archive, agent)?.unwrap_or_default())
}

/// Lists agents, sorted by id. The list begins after `after`.
pub fn agents(
    archive: &dyn Archive,
    after: Option<&AgentId>,
    limit: usize,
) -> Result<Page<AgentRecord, AgentId>, ArchiveError> {
    let rows = Rows::under(Table::Agents, &[], after.map(key::agent).as_deref());
    rows.page(archive, limit, |_, value| {
        let agent = AgentRecord::decode(value)?;
        Ok((agent.id.clone(), Some(agent)))
    })
}

pub fn token(archive: &dyn Archive, no: TokenNo) -> Result<Option<TokenRecord>, ArchiveError> {
    TokenRecord::read(archive, no)
}

/// Lists tokens, sorted by number. The list begins after `after`.
pub fn tokens(
    archive: &dyn Archive,
    after: Option<TokenNo>,
    limit: usize,
) -> Result<Page<(TokenNo, TokenRecord), TokenNo>, ArchiveError> {
    let rows = Rows::under(Table::Tokens, &[], after.map(key::token).as_deref());
    rows.page(archive, limit, |row_key, value| {
        let no = TokenNo(last_number(row_key, "token")?);
        Ok((no, Some((no, TokenRecord::decode(value)?))))
    })
}

/// A proposal with its tally and other data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ProposalView {
    pub record: ProposalRecord,
    /// The current tally, or the final one.
    pub tally: Tally,
    /// The policy that was fixed when voting opened. Before that, the policy that would apply now.
    pub policy: Policy,
    /// What the ledger did automatically with a scheduled or recurring proposal.
    pub schedule: ScheduleRecord,
    /// The interval and the end of the series, if the vote recurs.
    pub repeats: Option<Repeats>,
    pub time_zone: Option<ZoneOffsets>,
    /// Whether the voters' answers are hidden until voting ends.
    pub is_hidden: bool,
    /// Whether the ballots are encrypted, or will be when voting opens.
    pub is_secret: bool,
    pub counting: CountingSettings,
    /// The options that have won, and those that are tied. Both are empty until voting has ended.
    pub winners: Winners<OptionId>,
    /// The options for a run-off, if a seat stays empty for lack of a majority.
    pub run_off: Vec<OptionId>,
    /// `None` unless the last round has failed for lack of supporters.
    pub lacking_support: Option<SupportFigures>,
    /// Whether a suspension is approved only because the ballot of its target does not count.
    pub is_target_overruled: bool,
    pub deleted_ballots: Option<DeletedBallots>,
    pub truth: Option<TruthRecord>,
    /// The decision because of which this one changes nothing, although it is approved.
    pub conflict: Option<ProposalNo>,
}

impl ProposalView {
    /// The winning option, if there is one.
    pub fn winner(&self) -> Option<&OptionId> {
        self.record.closed.as_ref()?.winner.as_ref()
    }

    /// Returns true if the decision is still to come: voting is open or goes on, or the result waits for its certificate, an
    /// arbiter, an administrator or the end of an appeal. `certified_from` comes from [`first_to_certify`].
    pub fn is_pending(&self, certified_from: Option<Ordinal>) -> bool {
        let (record, rules) = (&self.record, self.record.rules());
        record.closed.as_ref().is_none_or(|closed| {
            let is_repeated = record.next_at.is_some() && record.status == Status::Cancelled;
            is_repeated
                || record.status == Status::Appealed
                || certified_from.is_some_and(|first| record.awaits_certificate(first))
                || matches!(closed.outcome, Outcome::Sealed | Outcome::Halted | Outcome::Escalated)
                || rules.is_some_and(|rules| closed.outcome.is_followed(&rules))
        })
    }

    /// Returns true if a program may act on the proposal: the group has said yes, nothing is pending, and there is no conflict.
    pub fn is_carried(&self, document: &crate::Document, certified_from: Option<Ordinal>) -> bool {
        self.record.closed.as_ref().is_some_and(|closed| document.is_carried_by(closed.outcome))
            && self.record.status != Status::Cancelled
            && !self.is_pending(certified_from)
            && self.conflict.is_none()
    }

    /// The share of electors who have voted, regardless of their voting power.
    pub fn participation(&self) -> Ppb {
        let electorate = self.record.frozen.as_ref().map_or(0, |frozen| frozen.electorate_size);
        Ppb::fraction(u128::from(self.tally.heads_cast()), u128::from(electorate))
    }
}

pub fn proposal(archive: &dyn Archive, no: ProposalNo) -> Result<Option<ProposalView>, ArchiveError> {
    ProposalRecord::read(archive, no)?.map(|record| with_tally(archive, record)).transpose()
}

fn with_tally(archive: &dyn Archive, record: ProposalRecord) -> Result<ProposalView, ArchiveError> {
    let tally = Tally::read(archive, record.no)?.unwrap_or_default();
    let policy = match &record.frozen {
        Some(frozen) => frozen.policy.clone(),
        None => {
            let space = space_of(archive, record.no)?;
            let policies = Policies::read(archive)?;
            policies.chosen(space.as_ref(), record.category).clone()
        }
    };
    let schedule = ScheduleRecord::read(archive, record.no)?;
    let is_hidden = HiddenRounds::of(archive, record.no)?.is_some();
    // Once voting has opened, the settings matter here only for a series.
    let settings = if record.frozen.is_none() || schedule.is_some() {
        <ProposalSettings as Record>::read(archive, record.no)?
    } else {
        None
    };
    let settings = settings.unwrap_or_default();
    let (is_secret, counting) = match &record.frozen {
        Some(frozen) => (frozen.joint_key.is_some(), frozen.counting),
        None => (settings.is_secret(), settings.counting),
    };
    let (winners, run_off) = winners(archive, &record)?;
    let deleted_ballots = match record.closed {
        Some(_) => deleted_ballots(archive, record.no)?,
        None => None,
    };
    Ok(ProposalView {
        lacking_support: lacking_support(archive, &record)?,
        is_target_overruled: is_target_overruled(archive, &record)?,
        truth: if record.is_verified || record.is_second { TruthRecord::read(archive, record.no)? } else { None },
        conflict: parameters::conflict(archive, &record)?,
        deleted_ballots,
        record,
        tally,
        policy,
        schedule: schedule.unwrap_or_default(),
        repeats: settings.repeats,
        time_zone: settings.time_zone,
        is_hidden,
        is_secret,
        counting,
        winners,
        run_off,
    })
}

fn lacking_support(archive: &dyn Archive, record: &ProposalRecord) -> Result<Option<SupportFigures>, ArchiveError> {
    let Some(closed) = record.closed.as_ref().filter(|it| matches!(it.outcome, Outcome::Rejected | Outcome::NoQuorum))
    else {
        return Ok(None);
    };
    let result = archive.get(Table::Results, &key::number(closed.ordinal.0))?.map(FullResult::kept);
    Ok(result.and_then(|result| FullResult::lacking_support_in(result.as_canonical())))
}

fn is_target_overruled(archive: &dyn Archive, record: &ProposalRecord) -> Result<bool, ArchiveError> {
    let has_target = record.frozen.as_ref().is_some_and(|frozen| frozen.target().is_some());
    let Some(closed) = record.closed.as_ref().filter(|it| has_target && it.outcome == Outcome::Approved) else {
        return Ok(false);
    };
    let result = archive.get(Table::Results, &key::number(closed.ordinal.0))?;
    Ok(result.is_some_and(|result| FullResult::kept(result).edition() == SafeguardEdition::Rights))
}

/// Returns the option that had won a proposal by the log entry `index`, even if the electors have voted again since.
pub fn winner_at(archive: &dyn Archive, no: ProposalNo, index: LogIndex) -> Result<Option<OptionId>, ArchiveError> {
    let last = ProposalRecord::read(archive, no)?.and_then(|record| record.closed);
    if let Some(closed) = last.filter(|closed| closed.index <= index) {
        return Ok(closed.winner);
    }
    for (_, round) in rounds(archive, no, None, usize::MAX)?.items.into_iter().rev() {
        if ClosingRecord::read(archive, round.closing)?.is_some_and(|closing| closing.index <= index) {
            let result = archive.get(Table::Results, &key::number(round.closing.0))?;
            let winner = result.map(|result| FullResult::kept(result).winner()).transpose();
            return winner
                .map(Option::flatten)
                .map_err(|error| ArchiveError { reason: format!("the result of {no}: {error}") });
        }
    }
    Ok(None)
}

/// Returns the winners, and the options for a run-off.
fn winners(archive: &dyn Archive, record: &ProposalRecord) -> Result<(Winners<OptionId>, Vec<OptionId>), ArchiveError> {
    let frozen = record.frozen.as_ref();
    let has_options = frozen.is_some_and(|frozen| !frozen.options.is_empty());
    let closed = record
        .closed
        .as_ref()
        .filter(|closed| has_options && matches!(closed.outcome, Outcome::Approved | Outcome::NoConsensus));
    let Some(closed) = closed else {
        return Ok(Default::default());
    };
    // Readers do not see this row while the answers are hidden.
    let Some(result) = archive.get(Table::Results, &key::number(closed.ordinal.0))? else {
        return Ok(Default::default());
    };
    let result = FullResult::kept(result);
    let run_off = if frozen.is_some_and(|frozen| frozen.counting.later.majority.is_some()) {
        result.run_off()
    } else {
        Ok(Vec::new())
    };
    let winners = result.winners(closed.winner.as_ref()).and_then(|winners| Ok((winners, run_off?)));
    winners.map_err(|error| ArchiveError { reason: format!("the result of {}: {error}", record.no) })
}

/// Returns the exact bytes of a proposal's document.
pub fn document(archive: &dyn Archive, no: ProposalNo) -> Result<Option<Vec<u8>>, ArchiveError> {
    archive.get(Table::Documents, &key::proposal(no))
}

/// Returns the document of a proposal that exists.
pub fn parsed_document(archive: &dyn Archive, no: ProposalNo) -> Result<crate::Document, ArchiveError> {
    crate::documents::document::read_document(archive, no)
}

/// Returns the full result of a proposal's last closing, or of its ballots so far. Returns `None` before voting opens.
/// To read results repeatedly, use [`LiveResults`].
pub fn result(archive: &dyn Archive, no: ProposalNo) -> Result<Option<FullResult>, ArchiveError> {
    LiveResults::default().result_of(archive, no)
}

/// Returns the full result of a closing with these terms.
pub fn full_result(
    archive: &dyn Archive,
    ordinal: Ordinal,
    closing: &ClosingRecord,
    frozen: Option<&FrozenTerms>,
) -> Result<FullResult, ArchiveError> {
    Transaction::reading(archive).full_result(ordinal, closing, frozen)
}

pub fn ballot(archive: &dyn Archive, vote: VoteId) -> Result<Option<BallotRecord>, ArchiveError> {
    BallotRecord::read(archive, vote)
}

/// Lists the ballots on a proposal in the order of their acceptance. The list begins after `after`.
pub fn ballots(
    archive: &dyn Archive,
    no: ProposalNo,
    after: Option<u64>,
    limit: usize,
) -> Result<Page<(VoteId, BallotRecord), u64>, ArchiveError> {
    let vote = |number| VoteId { proposal: no, number };
    let after = after.map(|number| key::vote(vote(number)));
    let rows = Rows::under(Table::Ballots, &key::proposal(no), after.as_deref());
    rows.page(archive, limit, |row_key, value| {
        let number = last_number(row_key, "ballot")?;
        Ok((number, Some((vote(number), BallotRecord::decode(value)?))))
    })
}

/// Lists a voter's ballots, sorted by proposal. The list begins after `after`. If `proposal` is set, the list contains
/// only the ballots on this proposal.
pub fn voter_ballots(
    archive: &dyn Archive,
    voter: &AgentId,
    proposal: Option<ProposalNo>,
    after: Option<VoteId>,
    limit: usize,
) -> Result<Page<(VoteId, BallotRecord), VoteId>, ArchiveError> {
    let after = after.map(|vote| key::voter_vote(voter, vote));
    let prefix = match proposal {
        Some(proposal) => key::voter_proposal(voter, proposal),
        None => key::voter(voter),
    };
    let rows = Rows::under(Table::VotesByVoter, &prefix, after.as_deref());
    let found = rows.page(archive, limit, |row_key, _| {
        let vote = VoteId { proposal: ProposalNo(number_before_last(row_key)?), number: last_number(row_key, "vote")? };
        Ok((vote, Some(vote)))
    })?;
    let mut items = Vec::with_capacity(found.items.len());
    for vote in found.items {
        let record = ballot(archive, vote)?
            .ok_or_else(|| ArchiveError { reason: format!("{vote} is indexed but not on disk") })?;
        items.push((vote, record));
    }
    Ok(Page { items, next: found.next })
}

/// Returns the reason that a voter gave, exactly as it was signed. It can begin with a salt. `None` if there is none, or
/// if it was erased.
pub fn signed_reason(
    archive: &dyn Archive,
    vote: VoteId,
    ballot: &BallotRecord,
) -> Result<Option<String>, ArchiveError> {
    let Some(reason) = ballot.justification else {
        return Ok(None);
    };
    let text = match archive.get(Table::Texts, &key::vote(vote))? {
        Some(text) => Some(text),
        // Up to level 3, reasons are stored by their digest.
        None => archive.get(Table::Justifications, reason.digest.as_bytes())?,
    };
    let text = text.map(String::from_utf8).transpose();
    text.map_err(|error| ArchiveError { reason: format!("the reason of {vote}: {error}") })
}

/// Returns the reason that a voter gave, or `None` if there is none, or if it was erased.
pub fn reason(archive: &dyn Archive, vote: VoteId, ballot: &BallotRecord) -> Result<Option<String>, ArchiveError> {
    let signed = signed_reason(archive, vote, ballot)?;
    Ok(signed.map(|signed| without_salt(&signed).to_owned()))
}

/// Returns an order to erase texts.
pub fn erasure(archive: &dyn Archive, no: ErasureNo) -> Result<Option<ErasureRecord>, ArchiveError> {
    ErasureRecord::read(archive, no)
}

/// Lists orders to erase texts, newest first. The list begins before `before`. With `agent`, it has only the orders
/// that concern the texts of this agent.
pub fn erasures(
    archive: &dyn Archive,
    agent: Option<&AgentId>,
    before: Option<ErasureNo>,
    limit: usize,
) -> Result<Page<(ErasureNo, ErasureRecord), ErasureNo>, ArchiveError> {
    let before = before.map(|no| key::number(no.0));
    Rows::before(Table::Erasures, before).page(archive, limit, |row_key, value| {
        let no = ErasureNo(last_number(row_key, "erasure")?);
        let order = ErasureRecord::decode(value)?;
        let is_listed = agent.is_none_or(|agent| order.subject.agent() == Some(agent));
        Ok((no, is_listed.then_some((no, order))))
    })
}

/// Returns the nodes that have reported that their files contain no erased texts, up to a log entry each.
pub fn cleaned_nodes(archive: &dyn Archive) -> Result<Vec<(u64, CleanedNodeRecord)>, ArchiveError> {
    let mut nodes = Vec::new();
    CleanedNodeRecord::each(archive, &[], None, |row_key, record| {
        nodes.push((last_number(row_key, "node")?, record));
        Ok(())
    })?;
    Ok(nodes)
}

/// Lists the rules that erase texts automatically.
pub fn retention_rules(archive: &dyn Archive) -> Result<Vec<RetentionRecord>, ArchiveError> {
    RetentionRecord::all(archive)
}

/// Returns for how many days the space of an agent keeps the texts of standard proposals, if it has such a rule.
pub fn retention_days(archive: &dyn Archive, agent: &AgentId) -> Result<Option<u32>, ArchiveError> {
    let space = space_of_agent(archive, agent)?.map(|space| space.id);
    Ok(RetentionRecord::read(archive, (space.as_ref(), crate::types::Category::Standard))?.map(|rule| rule.days))
}

/// Lists closings, newest first. The list begins before `before`.
pub fn closings(
    archive: &dyn Archive,
    before: Option<Ordinal>,
    limit: usize,
) -> Result<Page<(Ordinal, ClosingRecord), Ordinal>, ArchiveError> {
    let before = before.map(|ordinal| key::number(ordinal.0));
    Rows::before(Table::Closings, before).page(archive, limit, |row_key, value| {
        let ordinal = Ordinal(last_number(row_key, "closing")?);
        Ok((ordinal, Some((ordinal, ClosingRecord::decode(value)?))))
    })
}

pub fn closing(archive: &dyn Archive, ordinal: Ordinal) -> Result<Option<ClosingRecord>, ArchiveError> {
    ClosingRecord::read(archive, ordinal)
}

/// Returns a closed round.
pub fn round(archive: &dyn Archive, no: ProposalNo, round: u32) -> Result<Option<RoundRecord>, ArchiveError> {
    RoundRecord::read(archive, (no, round))
}

/// Lists the closed rounds of a proposal, sorted by number. The list begins after `after`.
pub fn rounds(
    archive: &dyn Archive,
    no: ProposalNo,
    after: Option<u32>,
    limit: usize,
) -> Result<Page<(u32, RoundRecord), u32>, ArchiveError> {
    let after = after.map(|round| key::round(no, round));
    let rows = Rows::under(Table::Rounds, &key::proposal(no), after.as_deref());
    rows.page(archive, limit, |row_key, value| {
        let number = row_key.last_chunk().map(|bytes| u32::from_be_bytes(*bytes)).unwrap_or_default();
        Ok((number, Some((number, RoundRecord::decode(value)?))))
    })
}

/// Returns the evidence that affects the present or last round of a proposal, sorted by agent.
pub fn round_evidence(archive: &dyn Archive, no: ProposalNo) -> Result<Vec<(AgentId, EvidenceRecord)>, ArchiveError> {
    match ProposalRecord::read(archive, no)? {
        Some(record) => Transaction::reading(archive).round_evidence(no, record.round),
        None => Ok(Vec::new()),
    }
}

/// Lists the evidence on a proposal, sorted by agent. The list begins after the key `after`.
pub fn evidence(
    archive: &dyn Archive,
    no: ProposalNo,
    after: Option<&[u8]>,
    limit: usize,
) -> Result<Page<(AgentId, EvidenceRecord), Vec<u8>>, ArchiveError> {
    let rows = Rows::under(Table::Evidence, &key::proposal(no), after);
    rows.page(archive, limit, |row_key, value| {
        let agent = key::evidence_agent(row_key).and_then(|agent| agent.parse().ok());
        let agent = agent.ok_or_else(|| ArchiveError {
            reason: format!("{no} has evidence under a key of {} bytes", row_key.len()),
        })?;
        Ok((row_key.to_vec(), Some((agent, EvidenceRecord::decode(value)?))))
    })
}

/// Returns a digest of all keys and values in all tables. Replicas that applied the same log have the same digest. It
/// reads all data, so use it only for checks.
pub fn state_digest(archive: &dyn Archive) -> Result<Digest, ArchiveError> {
    let mut hasher = Some(Hasher::tagged("aegis/state/1"));
    for table in Table::ALL {
        archive.scan(table, &[], None, ScanOrder::Ascending, &mut |key, value| {
            hasher = hasher.take().map(|hasher| hasher.u8(table.id()).bytes(key).bytes(value));
            ControlFlow::Continue(())
        })?;
    }
    Ok(hasher.map(Hasher::finish).unwrap_or(Digest::ZERO))
}

fn number_before_last(row_key: &[u8]) -> Result<u64, ArchiveError> {
    last_number(row_key.split_last_chunk::<8>().map(|(head, _)| head).unwrap_or_default(), "vote index")
}
