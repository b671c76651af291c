//! The agenda: the open proposals, and the time of the next automatic step of each.
//!
//! The open proposals in memory, the list of due times, and the table of open proposals must agree. Therefore they
//! change only here, and together.

use std::collections::{BTreeMap, BTreeSet};

use super::Ledger;
use super::voting::Voting;
use crate::tables::{INCLUSION_GRACE_MS, ProposalRecord, Table, Transaction, key};
use crate::types::{AgentNo, LedgerTime, Method, ProposalNo, SpaceId};

/// A proposal that can still change automatically.
#[derive(Debug, PartialEq, Eq)]
pub(crate) struct OpenProposal {
    pub(crate) record: ProposalRecord,
    pub(crate) voting: Option<Voting>,
}

/// The open proposals by number, and by the time of their next automatic step.
#[derive(Debug, Default, PartialEq, Eq)]
pub(crate) struct Agenda {
    open: BTreeMap<ProposalNo, OpenProposal>,
    due: BTreeSet<(LedgerTime, ProposalNo)>,
    /// The proposals that are not decided. Most open ones are, and wait for the end of their appeal window or delay.
    active: BTreeSet<ProposalNo>,
    /// The spaces of the open proposals outside of `default`.
    spaces: BTreeMap<ProposalNo, SpaceId>,
    /// The number of open proposals with a [slow count](OpenProposal::has_slow_count).
    slow_counts: usize,
}

impl OpenProposal {
    /// Returns true if voting is in progress, and even a few thousand ballots can take long to count.
    fn has_slow_count(&self) -> bool {
        let method = self.voting.as_ref().map(|voting| voting.frozen.method);
        matches!(method, Some(Method::RankedChoice | Method::Condorcet | Method::Budget))
    }
}

impl Ledger {
    /// Returns true if a small command can take long, because it can close a vote whose count does.
    pub const fn has_slow_count(&self) -> bool {
        self.agenda.slow_counts > 0
    }
}

impl ProposalRecord {
    /// Returns the time of the next automatic step and the proposal's number, or `None` if no such step is planned.
    fn due(&self) -> Option<(LedgerTime, ProposalNo)> {
        let due = if !self.status.is_active() {
            self.next_at
        } else if let Some(since) = self.closing_since {
            Some(since.plus_ms(INCLUSION_GRACE_MS))
        } else if let Some(frozen) = &self.frozen {
            Some(self.hold_ends().map_or(frozen.ends(), |ends| ends.min(frozen.deadline)))
        } else {
            self.next_at.or(self.asked_deadline)
        };
        due.map(|due| (due, self.no))
    }
}

impl Agenda {
    /// Adds a proposal that the table contains.
    pub(crate) fn load(&mut self, proposal: OpenProposal, space: Option<SpaceId>) {
        self.spaces.extend(space.map(|space| (proposal.record.no, space)));
        self.insert(proposal);
    }

    fn insert(&mut self, proposal: OpenProposal) {
        self.due.extend(proposal.record.due());
        self.active.extend(proposal.record.status.is_active().then_some(proposal.record.no));
        self.slow_counts = self.slow_counts.saturating_add(proposal.has_slow_count().into());
        self.open.insert(proposal.record.no, proposal);
    }

    /// Adds a proposal without a vote in progress, or replaces it.
    pub(crate) fn add(&mut self, tx: &mut Transaction<'_>, record: ProposalRecord, space: Option<SpaceId>) {
        self.spaces.extend(space.map(|space| (record.no, space)));
        tx.mark(Table::Open, key::proposal(record.no));
        self.put(record, None);
    }

    fn put(&mut self, record: ProposalRecord, voting: Option<Voting>) {
        self.forget(record.no);
        self.insert(OpenProposal { record, voting });
    }

    /// Removes a proposal that can no longer change automatically.
    pub(crate) fn remove_proposal(&mut self, tx: &mut Transaction<'_>, no: ProposalNo) -> Option<OpenProposal> {
        tx.delete(Table::Open, key::proposal(no));
        self.spaces.remove(&no);
        self.forget(no)
    }

    fn forget(&mut self, no: ProposalNo) -> Option<OpenProposal> {
        let proposal = self.open.remove(&no)?;
        self.active.remove(&no);
        self.slow_counts = self.slow_counts.saturating_sub(proposal.has_slow_count().into());
        if let Some(due) = proposal.record.due() {
            self.due.remove(&due);
        }
        Some(proposal)
    }

    /// Stores the changed record of a proposal, and updates the agenda if the proposal is open.
    pub(crate) fn update_record(&mut self, tx: &mut Transaction<'_>, record: ProposalRecord) {
        tx.put(record.no, &record);
        if let Some(open) = self.forget(record.no) {
            self.put(record, open.voting);
        }
    }

    /// Begins the voting on an open proposal.
    pub(crate) fn begin_voting(&mut self, record: ProposalRecord, voting: Voting) {
        self.put(record, Some(voting));
    }

    pub(crate) fn active(&self) -> impl Iterator<Item = &ProposalRecord> {
        self.active.iter().filter_map(|no| Some(&self.get(*no)?.record))
    }

    pub(crate) fn active_in(&self, space: &SpaceId) -> impl Iterator<Item = &ProposalRecord> {
        self.active().filter(move |record| self.spaces.get(&record.no) == Some(space))
    }

    pub(crate) fn get(&self, no: ProposalNo) -> Option<&OpenProposal> {
        self.open.get(&no)
    }

    /// Returns a proposal whose voting is in progress.
    pub(crate) fn voting(&self, no: ProposalNo) -> Option<(&ProposalRecord, &Voting)> {
        let open = self.open.get(&no)?;
        Some((&open.record, open.voting.as_ref()?))
    }

    /// Returns true if the agent is an elector of a vote in progress.
    pub(crate) fn has_elector(&self, agent: AgentNo) -> bool {
        let mut votings = self.open.values().filter_map(|open| open.voting.as_ref());
        votings.any(|voting| voting.index_of(agent).is_some())
    }

    pub(crate) fn voting_mut(&mut self, no: ProposalNo) -> Option<&mut Voting> {
        self.open.get_mut(&no)?.voting.as_mut()
    }

    /// All votes in progress.
    pub(crate) fn votings_mut(&mut self) -> impl Iterator<Item = (ProposalNo, &mut Voting)> {
        let open = self.open.iter_mut();
        open.filter_map(|(no, open)| Some((*no, open.voting.as_mut()?)))
    }

    /// The records of all open proposals, by number.
    pub(crate) fn records(&self) -> impl Iterator<Item = &ProposalRecord> {
        self.open.values().map(|open| &open.record)
    }

    /// Returns the next automatic step: its time and its proposal.
    pub(crate) fn first_due(&self) -> Option<(LedgerTime, ProposalNo)> {
        self.due.first().copied()
    }

    pub(crate) fn len(&self) -> usize {
        self.open.len()
    }
}
