//! Applies the ledger's orders to erase texts to drafts and threads.

use std::collections::{BTreeMap, BTreeSet};

use aegis_ledger::{
    AgentId, Archive, ArchiveError, ErasureRecord, ErasureSubject, ProposalNo, Record as _,
};

use crate::summary::ObjectSummary;

/// The comments, suggestions, threads and drafts that must be in no file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ErasedComments {
    /// The time up to which an agent's texts are erased, for one proposal or for all.
    authors: BTreeMap<(AgentId, Option<ProposalNo>), u64>,
    proposals: BTreeSet<ProposalNo>,
}

impl ErasedComments {
    /// Collects the orders of a ledger.
    pub(crate) fn read(archive: &dyn Archive) -> Result<Self, ArchiveError> {
        let mut erased = Self::default();
        erased.add_all(archive)?;
        Ok(erased)
    }

    pub(crate) fn add_all(&mut self, archive: &dyn Archive) -> Result<(), ArchiveError> {
        ErasureRecord::each(archive, &[], None, |_, order| {
            self.add(&order);
            Ok(())
        })
    }

    /// Adds an order, if it has taken effect.
    pub(crate) fn add(&mut self, order: &ErasureRecord) {
        if order.has_taken_effect() {
            self.add_even_if_waiting(order);
        }
    }

    pub(crate) fn add_even_if_waiting(&mut self, order: &ErasureRecord) {
        match &order.subject {
            ErasureSubject::Agent(agent, proposal) => {
                let until_ms = self.authors.entry((agent.clone(), *proposal)).or_default();
                *until_ms = order.at.0.max(*until_ms);
            }
            ErasureSubject::Proposal(proposal) => {
                self.proposals.insert(*proposal);
            }
        }
    }

    /// Returns true if the whole object must be deleted.
    pub(crate) fn ends(&self, object: &ObjectSummary) -> bool {
        let is_erased = |proposal| self.proposals.contains(&proposal);
        object.is_live && object.proposal.is_some_and(is_erased)
    }

    /// Returns the authors whose texts in an object are erased, each with the time up to which they are.
    pub(crate) fn authors_in(&self, object: &ObjectSummary) -> Vec<(AgentId, u64)> {
        let until_ms = |author: &AgentId| {
            let orders = [None, object.proposal].map(|proposal| (author.clone(), proposal));
            let times = orders.iter().filter_map(|order| self.authors.get(order));
            Some((author.clone(), *times.max()?))
        };
        object.authors.iter().filter_map(until_ms).collect()
    }
}
