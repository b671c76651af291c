//! Applies the ledger's orders to erase texts to drafts and threads.

use std::collections::{BTreeMap, BTreeSet};

use aegis_ledger::{
    AgentId, Archive, ArchiveError, ErasureRecord, ErasureSubject, ProposalNo, ProposalSpace, Record as _, SpaceId,
};

use crate::key::ObjectKey;
use crate::summary::ObjectSummary;

/// The comments, suggestions, threads and drafts that must be in no file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ErasedComments {
    /// The time up to which an agent's texts are erased, for one proposal or for all.
    authors: BTreeMap<(AgentId, Option<ProposalNo>), u64>,
    proposals: BTreeSet<ProposalNo>,
    spaces: BTreeSet<SpaceId>,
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
        })?;
        if self.spaces.is_empty() {
            return Ok(());
        }
        ProposalSpace::each(archive, &[], None, |row_key, ProposalSpace(space)| {
            let no = row_key.first_chunk().map(|bytes| ProposalNo(u64::from_be_bytes(*bytes)));
            self.proposals.extend(no.filter(|_| self.spaces.contains(&space)));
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
            ErasureSubject::Space(space) => {
                self.spaces.insert(space.clone());
            }
            ErasureSubject::Ballots(_) => {}
        }
    }

    /// Returns true if the whole object must be deleted.
    pub(crate) fn ends(&self, key: &ObjectKey, object: &ObjectSummary) -> bool {
        let is_erased = |proposal| self.proposals.contains(&proposal);
        let space = match key {
            ObjectKey::Shared(space, _) => space.clone(),
            ObjectKey::Draft(_) | ObjectKey::Thread(_) => object.owner.as_ref().and_then(AgentId::space),
        };
        object.is_live && (object.proposal.is_some_and(is_erased) || space.is_some_and(|it| self.spaces.contains(&it)))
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
