//! Counts the reports on the decisions of a space. A missing report never counts as a success.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use aegis_answers::advice::ForecastQuality;
use aegis_answers::outcomes::{DecisionOutcomes, OutcomeCounts, OutcomeGroup, OutcomeGrouping, OverdueReport};
use aegis_answers::proposals::PlannedReview;
use aegis_answers::{Text, Time};
use aegis_ledger::query::{self, ProposalFilter};
use aegis_ledger::{
    Archive, ArchiveError, LedgerTime, ProposalRecord, ProposalSettings, ProposalType, Record, SpaceId, Status,
};

use crate::history::space_of;
use crate::newest::newest_proposals;

/// The most groups, and the most overdue reports, that are listed.
const LISTED_MAX: usize = 100;

/// The decisions whose reports are counted.
#[derive(Clone, Debug)]
pub struct OutcomeQuery {
    /// `None` stands for `default`.
    pub space: Option<SpaceId>,
    /// The number of newest proposals.
    pub proposals: usize,
    pub by: OutcomeGrouping,
    pub now: LedgerTime,
}

/// The state of a decision that was carried out.
#[derive(Clone, Copy)]
enum ReportState {
    Worked,
    Ran,
    Failed,
    Missing { is_overdue: bool },
}

impl OutcomeQuery {
    /// Counts the reports. The answer contains `forecasts` unchanged.
    pub fn answer(&self, archive: &dyn Archive, forecasts: ForecastQuality) -> Result<DecisionOutcomes, ArchiveError> {
        let (mut analysed, mut complete) = (0, true);
        let (mut all, mut overdue) = (OutcomeCounts::default(), Vec::new());
        let mut groups = BTreeMap::<_, OutcomeCounts>::new();
        for record in newest_proposals(archive, ProposalFilter::default(), None) {
            let record = record?;
            if space_of(archive, record.no)? != self.space {
                continue;
            }
            if analysed == self.proposals {
                complete = false;
                break;
            }
            analysed += 1;
            let due_at = due_at(archive, &record)?.filter(|due_at| *due_at <= self.now);
            if is_carried_out(&record) {
                let state = ReportState::read(archive, &record, due_at.is_some())?;
                state.add_to(&mut all);
                state.add_to(groups.entry(self.group_of(archive, &record)?).or_default());
            }
            overdue.extend(due_at.map(|due_at| OverdueReport {
                proposal_id: Text(record.no),
                due_at: Time(due_at),
                carried_out: is_carried_out(&record),
                title: record.title,
                author: Text(record.author),
            }));
        }
        let groups = groups.into_iter();
        let mut groups = Vec::from_iter(groups.map(|(name, counts)| OutcomeGroup { name, counts }));
        groups.sort_by_key(|group| Reverse(group.counts.carried_out));
        groups.truncate(LISTED_MAX);
        overdue.sort_by_key(|report| report.due_at);
        overdue.truncate(LISTED_MAX);
        Ok(DecisionOutcomes { analysed: analysed as u64, complete, all, groups, overdue, forecasts })
    }

    fn group_of(&self, archive: &dyn Archive, record: &ProposalRecord) -> Result<Option<String>, ArchiveError> {
        Ok(match self.by {
            OutcomeGrouping::Category if record.kind == ProposalType::Approval => Some(record.kind.as_str().to_owned()),
            OutcomeGrouping::Category => Some(record.category.as_str().to_owned()),
            OutcomeGrouping::Author => Some(record.author.to_string()),
            OutcomeGrouping::Rule => {
                let settings = <ProposalSettings as Record>::read(archive, record.no)?;
                settings.and_then(|settings| Some(settings.rule?.name.to_string()))
            }
        })
    }
}

/// An emergency action that is under appeal, or was undone after one, does not count.
const fn is_carried_out(record: &ProposalRecord) -> bool {
    matches!(record.status, Status::Executed | Status::Monitoring | Status::Closed)
}

fn due_at(archive: &dyn Archive, record: &ProposalRecord) -> Result<Option<LedgerTime>, ArchiveError> {
    // Most proposals have reached their end, and their documents need not be read.
    let Some(closed) = record.closed.as_ref().filter(|_| !record.status.is_final()) else {
        return Ok(None);
    };
    let document = query::document(archive, record.no)?.unwrap_or_default();
    Ok(PlannedReview::of_document(&document).due_at(record.status, closed.at))
}

impl ReportState {
    fn read(archive: &dyn Archive, record: &ProposalRecord, is_overdue: bool) -> Result<Self, ArchiveError> {
        Ok(match query::effectiveness(archive, record.no)? {
            None => Self::Missing { is_overdue },
            Some(report) if !report.effective => Self::Failed,
            // `aegis gate` reports the exit code, which says nothing about the effect.
            Some(_) if record.kind == ProposalType::Approval => Self::Ran,
            Some(_) => Self::Worked,
        })
    }

    fn add_to(self, counts: &mut OutcomeCounts) {
        counts.carried_out += 1;
        match self {
            Self::Worked => counts.worked += 1,
            Self::Ran => counts.ran += 1,
            Self::Failed => counts.failed += 1,
            Self::Missing { is_overdue } => {
                counts.no_report += 1;
                counts.overdue += u64::from(is_overdue);
            }
        }
    }
}
