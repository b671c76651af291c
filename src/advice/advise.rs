//! Puts the advice for a proposal together.

use aegis_answers::Text;
use aegis_answers::advice::{Advice, ForecastQuality};
use aegis_ledger::{
    AgentId, Archive, ArchiveError, Genesis, LedgerTime, ProposalNo, ProposalRecord, SpaceId, Status, query,
};

use crate::cache::AdviceCache;
use crate::changes::{last_approved, request_changes};
use crate::history::{ComparedProposal, SpaceHistory, newest_records, records_before, space_of};
use crate::numbers::count;
use crate::open_vote::{ForecastSubject, ReaderPart, quality};
use crate::past_votes::past_votes;
use crate::precedents::{PRECEDENTS_MAX, Rollbacks, precedent, similar};
use crate::warnings::WarningChecks;

/// Gives advice to one reader.
pub struct Adviser<'a> {
    /// The tables as the reader sees them.
    pub archive: &'a dyn Archive,
    pub genesis: &'a Genesis,
    pub cache: &'a AdviceCache,
    /// The agent who asks, if that is known.
    pub reader: Option<&'a AgentId>,
    pub now: LedgerTime,
}

impl Adviser<'_> {
    /// Returns `None` if the archive does not show the proposal.
    /// Fails if the archive cannot be read.
    pub fn advise(&self, no: ProposalNo) -> Result<Option<Advice>, ArchiveError> {
        let archive = self.archive;
        let Some(view) = query::proposal(archive, no)? else {
            return Ok(None);
        };
        let space = space_of(archive, no)?;
        let subject = ComparedProposal::read(archive, view.record.clone())?;
        // A proposal that was decided is compared only with earlier ones.
        let records = if subject.status().is_active() {
            newest_records(archive, space.as_ref(), self.cache)?
        } else {
            records_before(archive, space.as_ref(), no)?
        };
        let mut advice = self.facts(&subject, &records)?;
        if let Some(frozen) = &view.record.frozen
            && subject.status() == Status::Voting
            && !subject.is_approval()
        {
            let vote = ForecastSubject {
                archive,
                view: &view,
                frozen,
                past: &past_votes(archive, space.as_ref(), &records, self.cache)?,
            };
            let (turnout, outcome) = vote.advise(self.reader_part(&view.record)?, self.now)?;
            (advice.turnout, advice.outcome) = (Some(turnout), Some(outcome));
        }
        Ok(Some(advice))
    }

    /// Returns the advice without forecasts.
    fn facts(&self, subject: &ComparedProposal, records: &[ProposalRecord]) -> Result<Advice, ArchiveError> {
        let archive = self.archive;
        let history = SpaceHistory::read(archive, subject, records)?;
        let (similar, rollbacks) = (similar(subject, &history), Rollbacks::among(records));
        let last_approved = last_approved(subject, &history);
        let checks = WarningChecks {
            archive,
            subject,
            history: &history,
            similar: &similar,
            last_approved: last_approved.map(|(request, _)| request),
            rollbacks: &rollbacks,
            now: self.now,
        };
        let precedents = similar.iter().take(PRECEDENTS_MAX).map(|other| precedent(archive, other, &rollbacks));
        let changed = last_approved.map(|last| request_changes(archive, subject, last));
        Ok(Advice {
            proposal_id: Text(subject.no()),
            title: subject.record.title.clone(),
            compared: count(history.proposals.len()),
            changed: changed.transpose()?,
            warnings: checks.run()?,
            precedents: precedents.collect::<Result<_, _>>()?,
            turnout: None,
            outcome: None,
        })
    }

    fn reader_part(&self, record: &ProposalRecord) -> Result<ReaderPart, ArchiveError> {
        let Some(reader) = self.reader else {
            return Ok(ReaderPart::Unknown);
        };
        if query::agent(self.archive, reader)?.is_none() {
            return Ok(ReaderPart::Unknown);
        }
        let is_elector = query::elector(self.archive, self.genesis, record.no, reader)?.is_ok();
        if is_elector && !query::has_voted(self.archive, reader, record)? {
            Ok(ReaderPart::Awaited)
        } else {
            Ok(ReaderPart::Done)
        }
    }
}

/// Replays the forecasts on the last votes of a space. `None` stands for `default`.
/// Fails if the archive cannot be read.
pub fn forecast_quality(
    archive: &dyn Archive,
    space: Option<&SpaceId>,
    cache: &AdviceCache,
) -> Result<ForecastQuality, ArchiveError> {
    let records = newest_records(archive, space, cache)?;
    Ok(quality(&past_votes(archive, space, &records, cache)?))
}
