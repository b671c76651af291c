//! Lists the decisions that an order to erase texts waits for, and the texts that it leaves.

use crate::deletions::dependent_of;
use crate::memory::{ErasureRecord, ErasureState, ErasureSubject};
use crate::reading::query::{self, ProposalFilter, ROWS_SCANNED_MAX};
use crate::refusals::DeletionFault;
use crate::signers::signer_defined_by;
use crate::tables::{
    AppealRecord, Archive, ArchiveError, BallotRecord, ProposalRecord, Record, Table, Transaction, key,
};
use crate::texts::{can_be_voted_on_again, is_document_erased, rows_after, vote_of, without_appeals};
use crate::types::{AgentId, LedgerTime, Name, Principal, ProposalNo, Status};

/// The maximum length of each list.
const LISTED_MAX: usize = 100;
/// The search of a table stops after this many pages.
const PAGES_MAX: usize = 200;
const PAGE_ROWS: usize = 1_000;

/// The texts that an order has not erased. The lists begin with the newest proposal.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ErasureRemains {
    /// The proposals whose decision must be final before the order can end.
    pub undecided: Vec<(ProposalNo, Status)>,
    /// The signer that must end before the proposal that defines it can be erased.
    pub signer: Option<Name>,
    /// The reason why a space cannot be deleted yet.
    pub dependent: Option<DeletionFault>,
    /// The proposals that the agent wrote. Each needs an order of its own.
    pub proposals: Vec<ProposalNo>,
    /// Whether the order has left reasons for overrides, because the cluster's level was too low.
    pub has_overrides: bool,
    /// Whether the search has stopped at a limit, so there may be more proposals.
    pub is_truncated: bool,
}

impl ErasureRecord {
    /// Finds the texts that the order has not erased.
    /// Fails if the archive cannot be read.
    pub fn remains(&self, archive: &dyn Archive) -> Result<ErasureRemains, ArchiveError> {
        let mut remains = ErasureRemains::default();
        match self.subject {
            ErasureSubject::Agent(_, None) => {
                remains.add_all(archive, self)?;
                let is_done = matches!(self.state, ErasureState::Done(_));
                remains.has_overrides = is_done && has_overrides(archive, self)?;
            }
            ErasureSubject::Agent(_, Some(no)) | ErasureSubject::Proposal(no) => {
                if let Some(record) = ProposalRecord::read(archive, no)? {
                    remains.add(archive, self, &record)?;
                }
            }
            ErasureSubject::Space(ref space) if self.state == ErasureState::Waiting => {
                remains.dependent = dependent_of(archive, space)?;
            }
            ErasureSubject::Ballots(_) | ErasureSubject::Space(_) => {}
        }
        if let (ErasureSubject::Proposal(no), true) = (&self.subject, self.is_open()) {
            remains.signer = signer_defined_by(&Transaction::reading(archive), *no)?;
        }
        Ok(remains)
    }
}

impl ErasureRemains {
    fn add_all(&mut self, archive: &dyn Archive, order: &ErasureRecord) -> Result<(), ArchiveError> {
        let mut before = None;
        for _ in 0..PAGES_MAX {
            let all = ProposalFilter::default();
            let page = query::proposal_records(archive, &all, before, PAGE_ROWS)?;
            for record in &page.items {
                self.add(archive, order, record)?;
            }
            before = page.next;
            if before.is_none() {
                return Ok(());
            }
        }
        self.is_truncated = true;
        Ok(())
    }

    /// Adds a proposal to the lists to which it belongs.
    fn add(
        &mut self,
        archive: &dyn Archive,
        order: &ErasureRecord,
        record: &ProposalRecord,
    ) -> Result<(), ArchiveError> {
        if waits_for(archive, order, record)? {
            self.is_truncated |= !push(&mut self.undecided, (record.no, record.status));
        }
        let is_own = matches!(&record.author, Principal::Agent(id) if order.subject.agent() == Some(id));
        if is_own && !is_document_erased(archive, record)? {
            self.is_truncated |= !push(&mut self.proposals, record.no);
        }
        Ok(())
    }
}

/// Adds an item to a list. Returns false if the list is full.
fn push<T>(list: &mut Vec<T>, item: T) -> bool {
    let has_room = list.len() < LISTED_MAX;
    list.extend(has_room.then_some(item));
    has_room
}

fn waits_for(archive: &dyn Archive, order: &ErasureRecord, record: &ProposalRecord) -> Result<bool, ArchiveError> {
    if !order.is_open() || !can_be_voted_on_again(record.status) {
        return Ok(false);
    }
    let Some(agent) = order.subject.agent() else {
        return Ok(true);
    };
    let appeal = AppealRecord::read(archive, record.no)?;
    Ok(without_appeals(appeal, Some(agent), order.at).is_some() || has_reason(archive, agent, record.no, order.at)?)
}

/// Returns true if an agent has given a reason for a vote on a proposal up to a time.
fn has_reason(archive: &dyn Archive, agent: &AgentId, no: ProposalNo, until: LedgerTime) -> Result<bool, ArchiveError> {
    let votes = key::voter_proposal(agent, no);
    for row_key in rows_after(archive, Table::VotesByVoter, &votes, &[], ROWS_SCANNED_MAX)? {
        let ballot = BallotRecord::read(archive, vote_of(&row_key))?;
        if ballot.is_some_and(|ballot| ballot.time <= until && ballot.justification.is_some()) {
            return Ok(true);
        }
    }
    Ok(false)
}

fn has_overrides(archive: &dyn Archive, order: &ErasureRecord) -> Result<bool, ArchiveError> {
    let mut before = None;
    for _ in 0..PAGES_MAX {
        let page = query::overrides(archive, before, PAGE_ROWS)?;
        let mut overrides = page.items.iter();
        if overrides.any(|(_, record)| order.has_to_erase(record)) {
            return Ok(true);
        }
        before = page.next;
        if before.is_none() {
            break;
        }
    }
    Ok(false)
}
